//! `hatui config backup`: saves the configuration as a CIB without its status.

use std::io::ErrorKind;
use std::process::ExitCode;

use super::config::read_configuration;
use super::{Context, print};
use crate::cli::ConfigArgs;
use crate::error::UserError;
use crate::model::Text;
use crate::model::tools::cib::{CibDocument, CibElement, CibRevision, CibXml};
use crate::model::tools::run_mark::RUN_MARK;
use crate::model::units::count;
use crate::runtime::backup_file;
use crate::runtime::headless::HeadlessSession;
use crate::runtime::start_folder;
use crate::secrets::{Exception, Outgoing};
use crate::syntax::help::{HelpTerm, VerbHelp, VerbKind, term};

const NOT_SAVED: &str = "no backup written";

pub(super) async fn backup(context: &Context, args: &ConfigArgs) -> Result<ExitCode, UserError> {
    let usage = "hatui config backup FILE; to print a resource named backup with others: hatui config show backup ID";
    let path = match &args.names[..] {
        [path] if path != "-" => path,
        _ => return Err(UserError::usage("one file name expected", usage)),
    };
    if !context.files.paths.is_empty() {
        return Err(UserError::usage("--from cannot be used with `hatui config backup`", "copy that file"));
    }

    let mut session = context.session(&args.query, false).await?;
    let saved = save(&mut session, context, path, args).await;
    session.stop().await;
    print(&saved?).map(|_| ExitCode::SUCCESS)
}

/// Writes the file, and returns what to tell about it.
async fn save(
    session: &mut HeadlessSession,
    context: &Context,
    path: &str,
    args: &ConfigArgs,
) -> Result<String, UserError> {
    read_configuration(session, &args.query).await?;
    let document = match session.inner.live().current_cib() {
        Some(Ok(document)) => document,
        Some(Err(why)) => {
            let fix = "use root, a user of the group haclient, or the rules of `hatui sudoers --preview`";
            return Err(UserError::unknown(NOT_SAVED, format!("whole configuration not readable: {why}"), fix));
        }
        None => return Err(UserError::unknown(NOT_SAVED, "the configuration is changing", "run the command again")),
    };

    let text = Outgoing::whole(text_of(document)?, Exception::Backup);
    let write = if args.force { backup_file::overwrite } else { backup_file::create };
    write(&start_folder::resolve(path), &text).map_err(|error| match error.kind() {
        ErrorKind::AlreadyExists if !args.force => UserError::usage(
            format!("{NOT_SAVED}: {path} exists"),
            "choose another name, or add --force to overwrite it",
        ),
        _ => {
            UserError::outside(NOT_SAVED, format!("cannot write {path}: {error}"), "check the path and its permissions")
        }
    })?;

    let name = Text::new(document.root().option("cluster-name").unwrap_or("the cluster"));
    let resources = count(document.configuration().all("primitive").len(), "resource");
    let constraints =
        count(document.root().section("constraints").map_or(0, |all| all.children().count()), "constraint");
    let restore = context.call_on_same_cluster(args.query.demo.as_deref()).args(["config", "restore", path]);
    let secrets = secrets_notice(document).map_or_default(|notice| format!("{notice} Only you can read it.\n"));
    Ok(format!(
        "Saved the configuration of {name} to {path}: {resources}, {constraints}.\n{secrets}To restore it: {restore}\n"
    ))
}

fn secrets_notice(document: &CibDocument) -> Option<String> {
    let secrets = document.configuration().tree().filter(|element| CibElement::has_secret_value(*element)).count();
    (secrets > 0).then(|| format!("This file contains {} in plain text.", count(secrets, "secret")))
}

/// The schema requires the status, so that Pacemaker's own tools accept the file too.
fn text_of(document: &CibDocument) -> Result<String, UserError> {
    let mark = document.root().in_section("crm_config", "cluster_property_set").filter(|set| set.id() == RUN_MARK);
    let document = &CibRevision::default().remove(mark).apply(document);
    let cib = CibXml::copy_of(document.root()).map_err(|withheld| {
        let cause = format!("{} has stars in place of a secret", Text::new(&withheld.element));
        UserError::unknown(NOT_SAVED, cause, "set the real value, or save the output of `cibadmin -Q` on a node")
    })?;
    let secrets = secrets_notice(document).map_or_default(|notice| format!(" {notice}"));
    Ok(format!("<!-- Written by `hatui config backup`.{secrets} -->\n{}", cib.child(CibXml::new("status")).into_text()))
}

/// Its row in the table of the verbs.
pub(super) fn help() -> VerbHelp {
    const TERMS: &[HelpTerm] =
        &[term("FILE", "A new file on this machine, which only you can read"), term("--force", "Overwrite the file")];
    VerbHelp {
        kind: VerbKind::Saving,
        names: vec!["config backup"],
        arguments: "FILE".to_owned(),
        description: "save the configuration, with its secrets",
        examples: &["shop.xml"],
        terms: TERMS,
    }
}

#[cfg(test)]
mod tests {
    use core::time::Duration;

    use hatui_test_harness::TempFolder;

    use super::*;
    use crate::cli::Options;
    use crate::cli::query::{QueryArgs, WaitOption};
    use crate::commands::edit_input::complete_preview;
    use crate::report::{plain, plan_lines};
    use crate::runtime::state::StateDir;
    use crate::syntax::parse_request;
    use crate::wire::Stamp;

    async fn run(session: &mut HeadlessSession, line: &str) {
        session.catch_up().await;
        let effects = session.inner.plan_edit(parse_request(line, session.inner.situation()).unwrap().unwrap());
        session.perform(effects);
        complete_preview(session).await.unwrap();
        let effects = session.inner.confirm_action("", true);
        session.perform(effects);
        while session.inner.actions().current().unwrap().stage.is_running() {
            session.step().await;
        }
    }

    #[tokio::test(start_paused = true)]
    async fn restore_of_a_backup_is_undone_like_an_edit() {
        let context = Context::new(Options::default());
        let demo = context.scenario("two-nodes", 1, Stamp::from_secs(1_800_000_000)).unwrap();
        let mut session = HeadlessSession::start(demo.session, demo.selection.nodes, demo.clock, StateDir::nowhere());
        session.gather(Duration::from_secs(10)).await;
        let folder = TempFolder::new("backup");
        let path = folder.join("a.xml").display().to_string();
        let query = QueryArgs { json: false, demo: None, wait: WaitOption { seconds: 10, is_given: false } };
        let args = ConfigArgs { names: Vec::new(), backup: true, force: false, query };
        save(&mut session, &context, &path, &args).await.unwrap();

        let restore = format!("config restore {path}");
        for (line, is_set) in [("property set stonith-timeout=77s", true), (restore.as_str(), false), ("undo", true)] {
            run(&mut session, line).await;
            let result = plain(plan_lines(&session.inner, 200), false);
            session.wait_while(Duration::from_secs(10), |session| session.live().current_cib().is_some()).await;
            read_configuration(&mut session, &args.query).await.unwrap();
            let cib = session.inner.live().current_cib().unwrap().unwrap();
            assert_eq!(cib.root().option("stonith-timeout") == Some("77s"), is_set, "{line}: {result}");
        }
    }
}
