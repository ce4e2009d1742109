//! `hatui status`: text, JSON and exit code.

use std::collections::BTreeSet;

use crate::support::golden::assert_golden;
use crate::support::hostile;
use crate::support::situations::{Situation, all, named};
use hatui_model::model::cluster::headline::headline;
use hatui_model::model::reports::observation::Observed;
use hatui_model::model::*;
use hatui_ui::report::{TextOptions, VERSION, json, line, text};
use serde_json::Value;
use unicode_width::UnicodeWidthStr;

macro_rules! golden {
    ($name:expr, $text:expr) => {
        assert_golden("report", $name, &$text);
    };
}

fn status_text(situation: &Situation, options: &TextOptions) -> String {
    text(&situation.cluster, Some("my_cluster"), situation.now, options)
}

fn status_json(situation: &Situation) -> Value {
    let written = json(&situation.cluster, Some("my_cluster"), false, situation.now);
    assert!(written.ends_with("}\n"));
    serde_json::from_str(&written).expect("JSON")
}

#[test]
fn the_text_starts_with_the_verdict() {
    let plain = TextOptions::default();
    for (name, start) in [
        ("well", "two nodes with DRBD 9, healthy"),
        ("lost-node", "a lost node is UNCLEAN"),
        ("split", "a split that both sides tell of"),
        ("resync", "a resync with the time to redundancy"),
        ("unheard", "nobody has said a word yet"),
        ("refused", "a node refuses the login"),
        ("left-over", "constraints that moves left behind"),
    ] {
        let situation = named(start);
        let text = status_text(&situation, &plain);
        golden!(format!("text-{name}"), text);
        let verdict = situation.cluster.verdict().word();
        assert!(text.starts_with(verdict), "{name}");
    }
}

#[test]
fn the_text_fits_the_width_and_can_be_ascii() {
    for situation in all() {
        for width in [20, 60, 80, 132] {
            let ascii = TextOptions { ascii: true, width, utc_offset_s: 5400, simulated: true };
            let text = status_text(&situation, &ascii);
            assert!(text.is_ascii(), "{}", situation.name);
            assert!(text.lines().all(|line| line.len() <= width), "{}: {width}:\n{text}", situation.name);
            assert!(text.contains("SIMULATED") || width < 40, "{}", situation.name);
            let text = status_text(&situation, &TextOptions { width, ..TextOptions::default() });
            assert!(text.lines().all(|line| line.width() <= width), "{}: {width}", situation.name);
            assert!(!text.contains(|c: char| c.is_control() && c != '\n'), "{}", situation.name);
        }
    }
}

#[test]
fn the_text_shows_the_time_zone() {
    let situation = named("three nodes, healthy");
    let east = TextOptions { utc_offset_s: 7200, ..TextOptions::default() };
    assert!(status_text(&situation, &east).contains(" 10:00:") && status_text(&situation, &east).contains("+02:00"));
    assert!(status_text(&situation, &TextOptions::default()).contains("UTC"));
}

fn line_of(situation: &Situation, title: &str, options: &TextOptions) -> String {
    let state = hatui_action::situation::Situation { cluster: &situation.cluster, now: situation.now };
    line(state, Some(title), options)
}

#[test]
fn the_line_for_a_ticket_has_verdict_worst_finding_nodes_quorum_services_and_time() {
    for (start, rest) in [
        ("two nodes with DRBD 9, healthy", "2 of 2 nodes online, quorum yes, no service down; 2027-01-15 08:00:30 UTC"),
        (
            "a lost node is UNCLEAN",
            "2 of 3 nodes online, quorum yes, 2 services down: web db-clone; 2027-01-15 08:00:10 UTC",
        ),
        ("all nodes fall silent", "status unknown; 2027-01-15 08:00:20 UTC"),
    ] {
        let situation = named(start);
        let cluster = &situation.cluster;
        let worst = headline(cluster, situation.now);
        let wanted = format!("{}: {worst}; my_cluster: {rest}\n", cluster.verdict());
        assert_eq!(line_of(&situation, "my_cluster", &TextOptions::default()), wanted);
    }
}

#[test]
fn the_line_for_a_ticket_is_one_line_of_200_characters_at_most() {
    let options = TextOptions { ascii: true, utc_offset_s: 5400, simulated: true, ..TextOptions::default() };
    let evil = "\x1b[2J\u{202e}é".repeat(99);
    for situation in all().iter().chain([&hostile::cluster()]) {
        for title in ["my_cluster", evil.as_str()] {
            for options in [&options, &TextOptions::default()] {
                let line = line_of(situation, title, options);
                let text = line.strip_suffix('\n').expect("a line");
                assert!(
                    text.chars().count() <= 200 && !text.contains(char::is_control),
                    "{}: {line:?}",
                    situation.name
                );
                assert!(!options.ascii || (text.is_ascii() && text.ends_with("+01:30")), "{line}");
            }
        }
    }
}

#[test]
fn status_json_matches_goldens() {
    for (name, start) in [
        ("resync", "a resync with the time to redundancy"),
        ("split", "a split that both sides tell of"),
        ("unheard", "nobody has said a word yet"),
    ] {
        let situation = named(start);
        golden!(format!("json-{name}"), json(&situation.cluster, Some("my_cluster"), false, situation.now));
    }
}

/// Every key of a value, as `nodes[].sight.word`; nested members count once.
fn keys(value: &Value, path: &str, found: &mut BTreeSet<String>) {
    match value {
        Value::Object(map) => {
            for (key, value) in map {
                let path = if path.is_empty() { key.clone() } else { format!("{path}.{key}") };
                let path =
                    path.replace("members[].members", "members").replace("resources[].members[].", "resources[].");
                found.insert(path.clone());
                keys(value, &path, found);
            }
        }
        Value::Array(list) => {
            for value in list {
                keys(value, &format!("{path}[]"), found);
            }
        }
        _ => {}
    }
}

#[tokio::test(start_paused = true)]
async fn the_documentation_lists_exactly_the_keys() {
    let mut written = BTreeSet::new();
    let mut checked = crate::failover::checked("two-nodes").await;
    crate::machines::log(&mut checked, "pacemaker-attrd", "error: no peer", &[1]).await;
    keys(&crate::failover::status(&checked.app), "", &mut written);
    let mut situations = all();
    let mut more = named("a split that both sides tell of");
    let status = more.cluster.state().status.clone().expect("a status");
    let change = LastChange { user: Some("root".into()), ..LastChange::default() };
    let status = PacemakerStatus { last_change: Some(change), ..(*status).clone() };
    more.observe("ha-node-1", [Observed::Pacemaker(status.into())]);
    situations.push(more);
    for situation in &situations {
        keys(&status_json(situation), "", &mut written);
    }
    let document = include_str!("../../docs/reference/json/status.md");
    let documented: BTreeSet<String> = document
        .lines()
        .filter_map(|line| line.strip_prefix("| `")?.split("` |").next())
        .flat_map(|keys| keys.split("`, `"))
        .map(ToOwned::to_owned)
        .collect();
    // `claims.md` has the keys within a claim.
    written.retain(|path| !path.contains("claim."));
    let missing: Vec<_> = written.difference(&documented).collect();
    assert!(missing.is_empty(), "not in the document: {missing:#?}");
    let stale: Vec<_> = documented.difference(&written).collect();
    assert!(stale.is_empty(), "only in the document: {stale:#?}");
}

#[test]
fn json_keys_are_present_without_data() {
    let (healthy, silent) =
        (status_json(&named("two nodes with DRBD 9, healthy")), status_json(&named("nobody has said a word yet")));
    let names = |value: &Value| value.as_object().expect("an object").keys().cloned().collect::<Vec<_>>();
    assert_eq!(names(&healthy), names(&silent));
    assert_eq!(healthy["hatui-status"], VERSION);
    for key in
        ["cluster", "resources", "failures", "fencing", "constraints", "quorum", "source", "links", "replication"]
    {
        assert!(silent[key].is_null(), "{key}: unknown data is null");
        assert!(!healthy[key].is_null(), "{key}");
    }
}

#[test]
fn the_json_contains_the_exit_code() {
    for situation in all() {
        let value = status_json(&situation);
        assert_eq!(value["exit_code"], situation.cluster.verdict().exit_code(), "{}", situation.name);
        let verdict = situation.cluster.verdict().word().to_lowercase();
        assert_eq!(value["verdict"], verdict, "{}", situation.name);
    }
}

#[test]
fn control_characters_reach_neither_text_nor_json() {
    let situation = hostile::cluster();
    let title = Some("\x1b[2J\u{9b}31m\u{202e}");
    let wide = TextOptions { width: 100, ..TextOptions::default() };
    let plain = text(&situation.cluster, title, situation.now, &wide);
    let written = json(&situation.cluster, title, false, situation.now);
    for output in [plain, written] {
        let is_control = |c: char| (c.is_control() && c != '\n') || ('\u{202a}'..='\u{202e}').contains(&c);
        let line = output.lines().find(|line| line.contains(is_control));
        assert!(line.is_none(), "{line:?}");
        assert!(!output.contains("\\u00"), "no escaped control characters");
    }
    assert!(status_json(&situation)["nodes"].as_array().is_some_and(|nodes| nodes.len() > 2));
}

#[test]
fn old_data_is_marked_before_it_is_shown() {
    let situation = named("all nodes fall silent");
    let text = status_text(&situation, &TextOptions::default());
    golden!("text-silent", text);
    let (note, nodes) = (text.find("NO CURRENT STATUS"), text.find("\nNODES"));
    assert!(note.is_some() && note < nodes, "{text}");
}

#[test]
fn disagreements_name_the_sources() {
    let value = status_json(&named("a split that both sides tell of"));
    let list = value["disagreements"].as_array().expect("a list");
    let ring = list.iter().find(|entry| entry["fact"] == "ring").expect("the ring");
    let values: BTreeSet<_> =
        ring["reports"].as_array().expect("a list").iter().map(|report| report["value"].to_string()).collect();
    assert!(values.len() > 1, "{ring}");
}
