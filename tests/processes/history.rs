//! `hatui history` and `--from`, on reports of real clusters and on the demo.

mod causes;
mod claims;
mod clocks;
mod drbd;
mod figure_law;
mod figures;
mod handmade;
mod intake;
mod lines;
mod partial;
mod pasted;
mod unread;

use std::path::Path;
use std::process::Command;

use hatui_test_harness::require_command;
use hatui_test_harness::terminal::Terminal;
use serde_json::Value;

use super::scripts::{Home, hatui};

const HATUI: &str = env!("CARGO_BIN_EXE_hatui");
const REPORTS: [(&str, &str); 2] = [("2.1.tar.bz2", "2.1.json"), ("3.0.tar.xz", "3.0.json")];

fn fixture(name: &str) -> String {
    format!("{}/tests/processes/incidents/{name}", env!("CARGO_MANIFEST_DIR"))
}

fn history(home: &Home, path: impl AsRef<Path>) -> Value {
    let output = hatui(home, &format!("history|--json|--from|{}", path.as_ref().display()));
    assert!(output.code == 0 && !output.out.contains("lab-fence-password"), "{}", output.err);
    serde_json::from_str(&output.out).unwrap()
}

fn truths(name: &str) -> Vec<Value> {
    serde_json::from_slice(&std::fs::read(fixture(name)).unwrap()).unwrap()
}

/// The incident that began while the driver caused this one. Its downtime contains the measured one.
fn incident_of<'a>(history: &'a Value, truth: &Value) -> &'a Value {
    let number = |key: &str| truth[key].as_f64().unwrap();
    let began =
        |incident: &Value| incident["began"].as_str().unwrap().parse::<jiff::Timestamp>().unwrap().as_second() as f64;
    let mut incidents = history["incidents"].as_array().unwrap().iter();
    let incident = incidents.find(|incident| (number("began") - 2.0..=number("ended")).contains(&began(incident)));
    let incident = incident.unwrap_or_else(|| panic!("no incident for {truth}"));
    let downtimes = incident["downtimes"].as_array().unwrap().iter().filter(|down| down["service"] == truth["service"]);
    let sum = |key: &str| downtimes.clone().map(|down| down[key].as_f64().unwrap_or(f64::MAX) / 1000.0).sum::<f64>();
    assert!(
        sum("least_ms") <= number("down_least_s") && number("down_most_s") <= sum("most_ms"),
        "{truth}\n{incident:#}"
    );
    incident
}

/// Requires the programs that `tar` calls for the recorded reports.
fn require_unpackers() -> bool {
    ["bzip2", "xz"].into_iter().all(|program| hatui_test_harness::require_command(&[program, "--help"]))
}

fn unpack(home: &Home, archive: &str, without: &str) {
    assert!(
        Command::new("tar")
            .args(["-xf", &fixture(archive), "--exclude", without])
            .current_dir(&home.0)
            .status()
            .unwrap()
            .success()
    );
}

#[test]
fn each_story_has_the_cause_and_the_downtime_that_the_driver_knows() {
    let home = Home::new("history-reports");
    for (archive, truth) in REPORTS {
        let history = history(&home, fixture(archive));
        for truth in truths(truth) {
            let incident = incident_of(&history, &truth);
            assert_eq!(
                [&incident["cause"]["kind"], &incident["cause"]["subject"]],
                [&truth["cause"], &truth["subject"]],
                "{incident:#}"
            );
            let is_narrow =
                |down: &Value| down["most_ms"].as_u64().unwrap() - down["least_ms"].as_u64().unwrap() < 15_000;
            assert!(incident["downtimes"].as_array().unwrap().iter().all(is_narrow), "{incident:#}");
        }
    }
}

#[test]
fn without_logs_the_ranges_still_hold_and_the_gap_is_said() {
    if !require_unpackers() {
        return;
    }
    for (archive, truth) in REPORTS {
        let home = Home::new("history-no-logs");
        unpack(&home, archive, "*log*");
        let history = history(&home, &home.0);
        for truth in truths(truth) {
            incident_of(&history, &truth);
        }
        assert!(history["gaps"].to_string().contains("no logs of ha-node-1"), "{}", history["gaps"]);
    }
}

#[test]
fn a_missing_node_missing_inputs_and_a_cut_archive_are_said() {
    if !require_unpackers() {
        return;
    }
    for (without, gap) in
        [("ha-node-1", "no records of ha-node-1"), ("pe-warn-*", "missing scheduler inputs of ha-node-3: 4")]
    {
        let home = Home::new("history-gaps");
        unpack(&home, "2.1.tar.bz2", without);
        let gaps = history(&home, &home.0)["gaps"].to_string();
        assert!(gaps.contains(gap), "{gaps}");
    }
    let home = Home::new("history-cut");
    let (whole, cut) = (std::fs::read(fixture("3.0.tar.xz")).unwrap(), home.0.join("cut"));
    std::fs::write(&cut, &whole[..whole.len() * 3 / 4]).unwrap();
    let history = history(&home, cut);
    assert!(
        history["gaps"].to_string().contains("cut is not read to its end") && history["incidents"][0].is_object(),
        "{history}"
    );
}

#[test]
fn status_why_and_what_if_read_a_file() {
    if !require_command(&["crm_mon", "--version"]) {
        return;
    }
    let home = Home::new("history-from");
    unpack(&home, "2.1.tar.bz2", "*log*");
    let file = |name: &str| format!("{}/crm_report/ha-node-1/{name}", home.0.display());
    for (command, file, code, text) in [
        ("status", file("pengine/pe-warn-0.bz2"), 2, "UNCLEAN"),
        ("status", fixture("3.0.tar.xz"), 0, "HEALTHY: hatui-lab: 3 nodes"),
        ("what-if|node-down|ha-node-3", fixture("3.0.tar.xz"), 0, "move web-app from ha-node-3"),
        ("why|web", fixture("2.1.tar.bz2"), 0, "ha-node-"),
        ("what-if|resource-fail|web-app", file("cib.xml.live"), 0, "recover web-app"),
        ("status", file("cib.xml"), 3, "has no status"),
        ("status", fixture("2.1.json"), 64, "no CIB in"),
        ("run|fence|ha-node-1", file("cib.xml.live"), 64, "--from cannot be used"),
        ("status|--demo|two-nodes", file("cib.xml.live"), 64, "cannot be used with --from"),
    ] {
        let output = hatui(&home, &format!("--from|{file}|{command}"));
        let all = output.out + &output.err;
        assert!(output.code == code && all.contains(text), "{command} {file}: {}\n{all}", output.code);
    }
}

#[test]
fn the_night_of_the_demo_is_told_saved_and_stepped_through() {
    let home = Home::new("history-demo");
    let program = ["env", "-C", home.0.to_str().unwrap(), HATUI, "demo", "last-night"];
    let mut terminal = Terminal::start(&program, 80, 24, &[]);
    for (keys, text) in [
        ("", "ha-node-2"),
        ("H", "ha-node-1 was lost"),
        ("jj\r", "moved from ha-node-1 to ha-node-2"),
        ("s", "saved ./incident-"),
        ("s", "-2.md"),
        ("\r", " PAST "),
        ("", "UNCLEAN"),
        ("F", "read-only"),
        ("]", "OFFLINE"),
        ("\x1b", "Incident of"),
    ] {
        terminal.keys(keys);
        terminal.wait_for(text, 60);
    }
    let files =
        std::fs::read_dir(&home.0).unwrap().filter_map(|file| std::fs::read_to_string(file.unwrap().path()).ok());
    assert_eq!(files.filter(|text| text.contains("| ha-node-2 fenced ha-node-1 | journal of ha-node-2 |")).count(), 2);
}

#[test]
fn the_demo_logs_a_night_with_certain_causes_and_a_whole_report() {
    let report = hatui(&Home::new("history-markdown"), "history|--demo|last-night|--markdown").out;
    for text in ["| began | downtime | cause |", "**Evidence:**", "**Redundancy:** back at", "memory", "| web | 99.9"] {
        assert!(report.contains(text), "{text}\n{report}");
    }
    assert!(!report.contains("probably") && !report.contains("Gaps"), "{report}");
    assert!(report.contains("No rule finds every secret"), "{report}");
}

#[test]
fn a_demo_without_faults_has_no_incident() {
    let report = hatui(&Home::new("history-quiet"), "history|--demo|two-nodes|--since|7d").out;
    assert!(report.contains(": 0 incidents, 20") && report.contains("100 %  no downtime"), "{report}");
}
