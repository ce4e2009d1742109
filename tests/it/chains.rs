//! The chain of a service on the simulator: the findings of a configuration, and the objections to an edit.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use crate::support::reports::plan_text;
use hatui::runtime::Clock;
use hatui::runtime::state::StateDir;
use hatui::transport::SimulatedCluster;
use hatui_app::app::App;
use hatui_app::session::CheckScope;
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use hatui_base::wire::Stamp;
use hatui_sim::{Scenario, Sim};
use regex::Regex;
use serde::Deserialize;

use crate::failover::status;
use crate::support::key_session::{Session, is_page_stable, stage};

const MINUTE: Duration = Duration::from_mins(1);

#[derive(Deserialize)]
struct Cases {
    case: Vec<Case>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Case {
    /// Replacements in the scenario.
    replace: BTreeMap<String, String>,
    /// In place of the scenario's order, and of its colocation.
    order: Option<String>,
    colocation: Option<String>,
    /// The case is about its preview; `None`: about the status.
    edit: Option<String>,
    rules: BTreeSet<String>,
    shows: String,
}

fn cases() -> Vec<Case> {
    let text = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/chains/cases.toml")).unwrap();
    toml::from_str::<Cases>(&text).unwrap().case
}

pub(crate) fn shown_rules() -> impl Iterator<Item = String> {
    cases().into_iter().flat_map(|case| case.rules)
}

impl Case {
    fn scenario(&self) -> Scenario {
        let mut text = include_str!("../../crates/sim/src/scenarios/two-nodes.toml").to_owned();
        for (element, new) in [("<rsc_order .*", &self.order), ("<rsc_colocation .*", &self.colocation)] {
            if let Some(new) = new {
                text = Regex::new(element).unwrap().replace(&text, new).into_owned();
            }
        }
        for (old, new) in &self.replace {
            assert!(text.contains(old), "no {old}");
            text = text.replace(old, new);
        }
        Scenario::from_toml(&text).unwrap()
    }

    async fn session(&self) -> Session {
        let clock = Clock::starting_at(Stamp::from_secs(1_767_621_600));
        let demo = SimulatedCluster::new(Sim::new(&self.scenario(), 7, clock.now()), move || clock.now());
        let mut session = Session::on(demo, clock, StateDir::nowhere());
        session.until_live().await;
        for effect in session.app.session.check(CheckScope::Fencing) {
            session.perform(effect);
        }
        let start = session.app.session.now();
        session.until("the reports", MINUTE, |app| app.session.now().since(start) > Duration::from_secs(2)).await;
        session
    }
}

async fn preview(session: &mut Session, edit: &str) -> String {
    session.press(&format!(":{edit}").chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
    let start = session.app.session.now();
    let is_shown = |app: &App| is_page_stable(app) && app.session.now().since(start) > Duration::from_secs(2);
    session.until(edit, MINUTE, is_shown).await;
    // The findings that the target has already are no objection to the action.
    regex::Regex::new(r"Findings about the target:\n(  .*\n)*")
        .unwrap()
        .replace(&plan_text(&session.app, 300, false), "")
        .into_owned()
}

#[tokio::test(start_paused = true)]
async fn each_case_has_its_findings_and_no_other() {
    let all: BTreeSet<_> = shown_rules().collect();
    let mut failures = Vec::new();
    for case in cases() {
        let mut session = case.session().await;
        let text = match &case.edit {
            Some(edit) => preview(&mut session, edit).await,
            None => status(&session.app)["findings"].to_string(),
        };
        if !all.iter().filter(|rule| text.contains(*rule)).eq(&case.rules) || !text.contains(&case.shows) {
            failures.push(format!("{case:?}\n{text}"));
        }
    }
    assert!(failures.is_empty(), "\n{}", failures.join("\n\n"));
}

#[tokio::test(start_paused = true)]
async fn simulated_agents_refuse_what_the_finding_names() {
    for edit in ["resource meta store-clone promoted-max=2", "resource update web-ip ip=10.10.0.999 --force"] {
        let mut session = Case::default().session().await;
        preview(&mut session, edit).await;
        session.confirm(edit).await;
        let has_failed = |app: &App| {
            let findings = status(app)["findings"].to_string();
            findings.contains("rc 6") && findings.contains("agent-refuses")
        };
        session.until(edit, MINUTE, has_failed).await;
    }
}

#[tokio::test(start_paused = true)]
async fn doubtful_clone_of_a_disk_needs_a_named_confirmation() {
    const FORCED: &str =
        r#"<instance_attributes id="p"><nvpair id="f" name="force_clones" value="true"/></instance_attributes>"#;
    for (agent, parameters, is_cloned, edit, name) in [
        ("crypt", "", false, "resource clone vault", Some("unchecked-clone:vault")),
        ("mdraid", "", false, "resource clone vault", Some("unchecked-clone:vault")),
        ("mdraid", FORCED, false, "resource clone vault", Some("data-loss:vault")),
        ("mdraid", "", true, "resource update vault force_clones=true --force", Some("data-loss:vault")),
        ("Dummy", "", false, "resource clone vault", None),
        ("crypt", "", true, "resource meta vaults interleave=true", None),
        ("mdraid", "", true, "resource meta vaults interleave=true", None),
        ("mdraid", FORCED, true, "resource meta vaults interleave=true", None),
    ] {
        let primitive = format!(
            r#"<primitive id="vault" class="ocf" provider="heartbeat" type="{agent}">{parameters}</primitive>"#
        );
        let resource = if is_cloned { format!(r#"<clone id="vaults">{primitive}</clone>"#) } else { primitive };
        let replace = BTreeMap::from([("</resources>".to_owned(), format!("{resource}</resources>"))]);
        let mut session = Case { replace, ..Case::default() }.session().await;
        let text = preview(&mut session, edit).await;
        let Some(Stage::Ready { plan, .. }) = stage(&session.app) else { panic!("{agent}: {edit}\n{text}") };
        let mut asked = Vec::new();
        for remark in &plan.remarks {
            asked.extend(remark.consequence().map(ToString::to_string));
        }
        assert_eq!(asked, name.as_slice(), "{agent}: {edit}\n{text}");
    }
}
