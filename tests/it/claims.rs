//! The reassuring words: only a claim prints them, and no view says yes where another says no, unless it names that gap.

use std::path::Path;
use std::time::Duration;

use hatui_action::forecast::whatif::{self, Question};
use hatui_action::sequence::departure::gate_obstacles;
use hatui_app::app::App;
use hatui_app::session::QueryKind;
use hatui_app::session::actions::Stage;
use hatui_model::model::{NodeName, ResourceId};
use hatui_test_harness::random_cib::Rng;
use hatui_test_harness::{case_count, seeds};
use hatui_ui::report;
use hatui_ui::ui::Appearance;
use regex::Regex;
use serde_json::Value;

use crate::failover::{checked, status};
use crate::support::key_session::{Session, stage};
use crate::support::paint::{painted, screen_text};
use crate::support::sources::source_folders;

const PHRASES: &str = concat!(
    r#"HEALTHY|can take over|recovers on|"recovers"|spare: |\(spare\)|safe to reboot|can be rebooted|no service (is )?interrupted"#,
    r#"|interrupts nothing|loses nothing|cluster is (whole|fully redundant)|\} may go|"passed"|tests passed|failover proved"#
);

/// Questions, denials and the name of a step, which claim nothing.
const NO_CLAIM: &str = r#"(not|which nodes are|which node|no other node|until the|Check = ") ?$"#;

const LIMIT: Duration = Duration::from_mins(3);

fn find_phrases(folder: &Path, [phrase, no_claim]: [&Regex; 2], found: &mut Vec<String>) {
    for path in std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        if path.is_dir() && !path.ends_with("model/values/claim") && !path.ends_with("model/cluster/claims") {
            find_phrases(&path, [phrase, no_claim], found);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            let source = std::fs::read_to_string(&path).unwrap();
            let code = source.split("#[cfg(test)]").next().unwrap().lines();
            for line in code.filter(|line| line.contains('"') && !line.trim_start().starts_with("//")) {
                if phrase.find_iter(line).any(|own| !no_claim.is_match(&line[..own.start()])) {
                    found.push(format!("{}: {}", path.display(), line.trim()));
                }
            }
        }
    }
}

#[test]
fn phrases_of_the_claims_stand_nowhere_else() {
    let mut found = Vec::new();
    let patterns = [PHRASES, NO_CLAIM].map(|pattern| Regex::new(pattern).unwrap());
    for src in source_folders() {
        find_phrases(&src, patterns.each_ref(), &mut found);
    }
    assert!(found.is_empty(), "{found:#?}");
}

fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

#[tokio::test(start_paused = true)]
async fn sound_cluster_shows_each_condition() {
    for scenario in ["two-nodes", "three-nodes"] {
        let status = status(&checked(scenario).await.app);
        for claim in items(&status["failover"]).iter().map(|answer| &answer["claim"]).chain([&status["claim"]]) {
            let conditions = items(&claim["conditions"]);
            assert!(conditions.len() > 3 && conditions.iter().all(|own| own["state"] == "shown"), "{claim}");
        }
    }
}

/// Whether the verdict follows from the conditions, and no condition is shown against a finding.
fn has_true_conditions(status: &Value) -> bool {
    let conditions = items(&status["claim"]["conditions"]);
    let is_shown = |name: &str| conditions.iter().any(|own| own["condition"] == name && own["state"] == "shown");
    let is_found = |rule: &str| items(&status["findings"]).iter().any(|finding| finding["rule"] == rule);
    let refuting = [
        ("resource-down", "services"),
        ("node-silent", "status"),
        ("copy-behind", "copies"),
        ("drbd-split-brain", "copies"),
        ("no-failover", "failover"),
    ];
    let is_refuted = conditions.iter().any(|own| own["state"] == "refuted");
    refuting.iter().all(|(rule, condition)| !(is_found(rule) && is_shown(condition)))
        && (status["exit_code"] == 3 || is_refuted == (status["exit_code"] != 0))
}

async fn what_if(session: &mut Session, kind: QueryKind, question: Question) -> Value {
    for effect in session.app.session.simulate(kind, vec![question]) {
        session.perform(effect);
    }
    session.until("the what-if", LIMIT, |app| app.session.queries().is_over(kind)).await;
    serde_json::from_str::<Value>(&report::what_if_json(&session.app.session, Ok(kind))).unwrap()["answers"][0].take()
}

async fn preview(session: &mut Session, action: &str) -> Value {
    let Ok(intent) = hatui_action::syntax::parse(action, session.app.session.situation()) else { return Value::Null };
    for effect in session.app.preview_action(&intent) {
        session.perform(effect);
    }
    let is_over = |app: &App| matches!(stage(app), Some(Stage::Ready { .. } | Stage::Refused { .. }));
    session.until(action, LIMIT, is_over).await;
    serde_json::from_str(&hatui_ui::report::plan_json(&session.app.session, None)).unwrap()
}

async fn why(session: &mut Session, service: &str) -> String {
    for effect in session.app.session.explain(&ResourceId::new(service)) {
        session.perform(effect);
    }
    session
        .until("why", LIMIT, |app| app.session.explanation().is_some_and(hatui_app::session::Explanation::is_over))
        .await;
    crate::support::reports::why_text(&session.app, 400, false)
}

/// Asks each view about one node. Returns the contradictions.
async fn contradictions(session: &mut Session, node: &NodeName) -> Vec<String> {
    let mut found = Vec::new();
    let mut require = |is_so: bool, what: &str| found.extend((!is_so).then(|| format!("{node}: {what}")));
    let status = status(&session.app);
    let answers: Vec<&Value> = items(&status["failover"]).iter().filter(|own| own["node"] == node.as_str()).collect();
    let screen = screen_text(&painted(&mut session.app, Appearance::default(), 240, 40));
    let header = screen.lines().next().unwrap();
    let loss = what_if(session, QueryKind::Matrix, Question::NodesDown(vec![node.clone()])).await;
    let loss_text = crate::support::reports::what_if_text(&session.app, QueryKind::Matrix, 400, false);
    require(header.contains("HEALTHY") == (status["claim"]["holds"] == true), header);

    for answer in &answers {
        let (service, is_yes) = (answer["service"].as_str().unwrap(), answer["answer"] == "yes");
        let row =
            loss_text.lines().find(|line| line.trim_start().starts_with(&format!("{service} "))).unwrap_or_default();
        require(is_yes == (row.contains("recovers on") || row.contains("promoted on")), row);
        require(is_yes == why(session, service).await.contains("can take over"), "why differs from status");
        if answer["answer"] == "no" {
            require(!header.contains("HEALTHY") && !header.contains("can take over"), header);
            require(loss["claim"]["holds"] == false, "what-if says yes, and status no");
        } else if let Some(next) = answer["to"][0].as_str() {
            let moved = preview(session, &format!("resource move {service} {next}")).await;
            require(!moved["consequences"].to_string().contains("data-loss"), "the move to the spare loses data");
        }
    }
    if preview(session, &format!("node fence {node}")).await["preview"]["claim"]["holds"] == true {
        require(answers.is_empty(), "its fencing interrupts nothing, and its loss does");
    }

    let standby = preview(session, &format!("node standby {node}")).await;
    let reboot = what_if(session, QueryKind::Reboots, Question::Reboot(node.clone())).await;
    let text = crate::support::reports::what_if_text(&session.app, QueryKind::Reboots, 2000, false);
    let checks = &session.app.session.queries().of(QueryKind::Reboots).unwrap().matrix;
    let obstacles = gate_obstacles(node, checks, session.app.session.situation());
    if let Some(yes) = text.lines().find(|line| line.contains(&format!("{node}: yes"))) {
        require(items(&standby["consequences"]).is_empty(), "it is safe to reboot, and its standby is not");
        for gap in &obstacles {
            require(yes.contains(gap) || yes.contains("failover not checked"), &format!("{yes} lacks {gap}"));
        }
    } else {
        require(!obstacles.is_empty(), &format!("its gate is open, against {}", reboot["headline"]));
    }
    found
}

/// Returns how many nodes were compared in a state that did not change meanwhile.
async fn play(seed: u64) -> usize {
    let mut rng = Rng::new(seed);
    let session = &mut checked(["two-nodes", "postgresql", "three-nodes"][usize::try_from(seed % 3).unwrap()]).await;
    let (mut story, mut compared) = (Vec::new(), 0);
    for _ in 0..4 {
        for node in whatif::members(session.app.session.situation()) {
            let state = |app: &App| (app.session.live().findings().len(), status(app)["failover"].take());
            let before = state(&session.app);
            if !before.1.is_array() {
                continue;
            }
            let found = contradictions(session, &node).await;
            if state(&session.app) == before {
                assert!(found.is_empty(), "seed {seed}, after {story:?}: {found:#?}");
                compared += 1;
            }
        }
        let faults = session.demo.faults();
        story.push(session.demo.inject(faults[rng.below(faults.len())].key).unwrap().description);
        for _ in 0..15 + rng.below(45) {
            session.pass(Duration::from_secs(1)).await;
            let status = status(&session.app);
            assert!(has_true_conditions(&status), "seed {seed}, after {story:?}: {:#}", status["claim"]);
        }
    }
    compared
}

#[tokio::test(start_paused = true)]
async fn no_view_says_yes_where_another_says_no() {
    for seed in seeds(case_count(3, 18).into()) {
        assert!(play(seed).await > 1, "seed {seed}");
    }
}
