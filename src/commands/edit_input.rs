//! Gets what a change of the configuration needs before its preview is complete, for `hatui plan` and `hatui run`.

use core::time::Duration;
use std::pin::pin;

use crate::edit::prepare::{EditNeed, LocalAnswer};
use crate::error::UserError;
use crate::runtime::headless::{HeadlessSession, StepResult};
use crate::runtime::prompt::{self, Echo, NoAnswer};
use crate::session::actions::Stage;
use crate::session::{ClusterEvent, Session};

/// The longest wait for the nodes: longer than the timeouts of the configuration, the metadata and the preview together.
const TIMEOUT: Duration = Duration::from_mins(2);

/// Runs the session until the current action needs nothing more for its preview.
pub(super) async fn complete_preview(session: &mut HeadlessSession) -> Result<(), UserError> {
    let mut end = session.inner.now() + TIMEOUT;
    while is_incomplete(&session.inner) {
        let need = session.inner.edit_need().cloned();
        let answer = match &need {
            Some(EditNeed::Local(question)) => {
                let reading = session.read_for_edit(question.clone());
                meanwhile(session, reading).await?.map_err(|_| no_preview())?
            }
            Some(EditNeed::Prompt(label)) => ask_secret(session, label).await?,
            _ if session.inner.now() < end && session.step().await == StepResult::Handled => continue,
            _ => return Err(no_preview()),
        };
        if let Some(need) = &need {
            session.inner.answer_edit(need, answer);
        }
        session.send(ClusterEvent::Tick);
        end = session.inner.now() + TIMEOUT;
    }
    Ok(())
}

fn is_incomplete(session: &Session) -> bool {
    let is_previewing = session.actions().current().is_some_and(|current| match current.stage {
        Stage::Previewing { .. } => true,
        // The plan is made again when the late node is back.
        Stage::Refused { .. } => session.situation().is_delayed() && session.situation().command_node(&[]).is_none(),
        _ => false,
    });
    is_previewing || session.edit_need().is_some() || session.is_checking_edit()
}

async fn ask_secret(session: &mut HeadlessSession, label: &str) -> Result<LocalAnswer, UserError> {
    // A signal must not end hatui while the echo is off.
    session.listen();
    let typed = match meanwhile(session, prompt::ask(&format!("{label}: "), Echo::Off)).await? {
        Ok(line) => String::from_utf8(line).ok(),
        Err(NoAnswer::Ended) => None,
        Err(NoAnswer::Cancelled) => return Err(no_preview()),
    };
    let fix = "type it on a terminal, or add NAME=file:PATH or NAME=env:VARIABLE";
    let missing = LocalAnswer::Failed { cause: format!("{label} needed"), fix };
    Ok(typed.filter(|text| !text.is_empty()).map_or(missing, LocalAnswer::secret))
}

/// Keeps the session running until a future is ready.
async fn meanwhile<T>(session: &mut HeadlessSession, future: impl Future<Output = T>) -> Result<T, UserError> {
    let mut future = pin!(future);
    loop {
        tokio::select! {
            output = &mut future => return Ok(output),
            step = session.step() => if step != StepResult::Handled {
                return Err(no_preview());
            },
        }
    }
}

fn no_preview() -> UserError {
    UserError::outside("no preview", "interrupted or timed out; nothing was changed", "run the command again")
}

#[cfg(test)]
#[expect(clippy::disallowed_methods, reason = "a test of files")]
mod tests {
    use hatui_test_harness::TempFolder;

    use std::path::Path;

    use super::*;
    use crate::cli::Options;
    use crate::commands::Context;
    use crate::commands::context::SelectedCluster;
    use crate::pages::config_listing::ConfigListing;
    use crate::report::config::config_lines;
    use crate::report::{plain, plan_lines};
    use crate::runtime::state::StateDir;
    use crate::session::{ClusterKind, Session};
    use crate::syntax::parse_request;
    use crate::wire::Stamp;

    /// A new session that stores its changes, with the preview of a line.
    async fn previewed(cluster: &SelectedCluster, folder: &Path, line: &str) -> HeadlessSession {
        let mut session =
            Session::new(ClusterKind::Real, None, &cluster.demo.as_ref().unwrap().nodes(), cluster.clock.now());
        session.hide_pairs(StateDir::hidden_pairs_in(folder));
        let state = StateDir::within(folder, "night", "desk").unwrap();
        let mut session = HeadlessSession::start(session, cluster.selection.nodes.clone(), cluster.clock, state);
        session.gather(Duration::from_secs(10)).await;
        let effects = session.inner.plan_edit(parse_request(line, session.inner.situation()).unwrap().unwrap());
        session.perform(effects);
        complete_preview(&mut session).await.unwrap();
        session
    }

    fn stage(session: &HeadlessSession) -> &Stage {
        &session.inner.actions().current().unwrap().stage
    }

    #[tokio::test(start_paused = true)]
    async fn command_that_still_runs_at_the_end_is_in_the_audit_log() {
        let folder = TempFolder::new("quit");
        let cluster =
            Context::new(Options::default()).scenario("two-nodes", 1, Stamp::from_secs(1_800_000_000)).unwrap();
        let mut session = previewed(&cluster, &folder, "stonith delete fence-ha-node-1").await;
        let effects = session.inner.confirm_action("fence-ha-node-1", true);
        session.perform(effects);
        while !session.inner.commands().any(|(_, line)| line.description.contains("--patch")) {
            assert!(stage(&session).is_running());
            session.step().await;
        }
        session.quit();
        session.stop().await;
        assert!(std::fs::read_to_string(folder.join("audit.jsonl")).unwrap().contains("cibadmin"));
    }

    /// Confirms the preview of a session, and ends the session after the action.
    async fn carry_out(mut session: HeadlessSession, name: &str) {
        let effects = session.inner.confirm_action(name, true);
        session.perform(effects);
        assert!(stage(&session).is_running());
        while stage(&session).is_running() {
            session.step().await;
        }
        session.stop().await;
    }

    #[tokio::test(start_paused = true)]
    async fn value_from_the_environment_is_neither_stored_nor_shown_whatever_its_name() {
        // Cargo sets this variable for a test. The value is a plain word, which the gate for all output does not hide.
        let (source, value) = ("env:CARGO_PKG_LICENSE", env!("CARGO_PKG_LICENSE"));
        let folder = TempFolder::new("sourced");
        let cluster =
            Context::new(Options::default()).scenario("two-nodes", 1, Stamp::from_secs(1_800_000_000)).unwrap();
        let device = "fence-ha-node-1";
        let set = format!("stonith update {device} username={source} delay=77");
        let undo = format!("undo username={source} password={source}");
        let replace = format!("stonith update {device} username=operator");
        for line in [&set, "undo", &set, &format!("stonith delete {device}"), &undo, &replace, &undo] {
            let session = previewed(&cluster, &folder, line).await;
            let preview = plain(plan_lines(&session.inner, 200), false);
            let plan = stage(&session).plan().unwrap_or_else(|| panic!("{line}: {preview}"));
            if line == set || line == undo {
                assert!(plan.steps.iter().any(|step| step.argv.payload().contains(value)), "{line}");
            }
            assert!(!preview.contains(value), "{line}: {preview}");
            let live = session.inner.live();
            let listing = ConfigListing::new(live.whole_cib().unwrap().clone(), live, session.inner.now());
            let config = plain(config_lines(&listing, &[], 200), false);
            assert!(!config.contains(value) && config.contains("10.10.0.100"), "before {line}: {config}");
            carry_out(session, device).await;
            for file in std::fs::read_dir(&*folder).unwrap() {
                let stored = std::fs::read_to_string(file.unwrap().path()).unwrap_or_default();
                assert!(!stored.contains(value), "{line}: {stored}");
            }
        }
        assert!(std::fs::read_to_string(folder.join("edits.jsonl")).unwrap().contains(r#""value":"77""#));
    }

    #[tokio::test(start_paused = true)]
    async fn later_session_undoes_a_deletion_with_a_secret_that_was_not_stored() {
        let folder = TempFolder::new("edits");
        let cluster =
            Context::new(Options::default()).scenario("two-nodes", 1, Stamp::from_secs(1_800_000_000)).unwrap();
        carry_out(previewed(&cluster, &folder, "stonith delete fence-ha-node-1").await, "fence-ha-node-1").await;
        let file = folder.join("edits.jsonl");
        let stored = std::fs::read_to_string(&file).unwrap();
        assert!(stored.contains("fence_virsh") && !stored.contains("demo"), "{stored}");
        // As after a kill, only the line from before the patch is left.
        std::fs::write(&file, stored.lines().next().unwrap()).unwrap();
        std::fs::write(folder.join("secret"), "hunter2\n").unwrap();
        let undo = format!("undo password=file:{}/secret", folder.display());
        let second = previewed(&cluster, &folder, &undo).await;
        assert!(stage(&second).plan().unwrap().steps[0].argv.payload().contains(r#"name="password" value="hunter2""#));
        std::fs::write(&file, stored + "{\"version\":2}\n").unwrap();
        let refused = previewed(&cluster, &folder, &undo).await;
        assert!(plain(plan_lines(&refused.inner, 200), false).contains("upgrade hatui"));
    }
}
