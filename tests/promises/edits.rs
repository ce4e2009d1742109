//! The changes of the configuration that a release stored in `edits.jsonl` can still be undone.

use std::collections::BTreeSet;

use hatui::model::cib::{CibDocument, CibEdit, CibXml};
use hatui::observe::read_cib;
use hatui_test_harness::require_command;
use serde_json::Value;

use crate::{Home, RELEASE_0_3, released};

/// The password of `fence-1` before the first stored change.
const OLD_SECRET: &str = "lab-fence-password";
/// The password that the first stored change has set.
const NEW_SECRET: &str = "another-fence-password";

fn json_documents(text: &str) -> Vec<Value> {
    serde_json::Deserializer::from_str(text).into_iter().map(Result::unwrap).collect()
}

/// The XML of the configuration; `None`: it lacks the value of a secret.
fn configuration(cib: &CibDocument) -> Option<String> {
    CibXml::copy_of(cib.configuration()).ok().map(CibXml::into_text)
}

#[test]
fn inverses_of_the_stored_edits_restore_the_configuration() {
    let lines = json_documents(&released(RELEASE_0_3, "edits.jsonl"));
    let applied = lines.iter().filter(|line| line["result"] == "applied");
    let edits: Vec<CibEdit> = applied.map(|line| serde_json::from_value(line["edit"].clone()).unwrap()).collect();
    let (with_secret, later) = edits.split_first().unwrap();
    let after = read_cib(released(RELEASE_0_3, "cib-after-edits.xml").as_bytes()).unwrap();
    let restored = later.iter().rev().fold(after, |cib, edit| edit.inverted().apply(&cib).unwrap());
    let expected = released(RELEASE_0_3, "cib-before-edits.xml").replacen(OLD_SECRET, NEW_SECRET, 1);
    assert_eq!(configuration(&restored).unwrap(), configuration(&read_cib(expected.as_bytes()).unwrap()).unwrap());
    // The old password is not stored, and no other value may take its place.
    assert_eq!(configuration(&with_secret.inverted().apply(&restored).unwrap()), None);
}

/// The JSON of `hatui plan undo NUMBER` with these stored changes, on the CIB that they have led to.
///
/// `--from` reads no state directory. So this host acts as the node, and Pacemaker's tools read the CIB from a file.
fn undo_plan(home: &Home, edits: &str, number: usize) -> Value {
    let state = home.0.join(".local/state/hatui");
    std::fs::create_dir_all(&state).unwrap();
    std::fs::write(state.join("edits.jsonl"), edits).unwrap();
    let cib = home.0.join("cib.xml");
    std::fs::write(&cib, released(RELEASE_0_3, "cib-after-edits.xml")).unwrap();
    let host = std::fs::read_to_string("/proc/sys/kernel/hostname").unwrap();
    let arguments = format!("plan --json --node {} --wait 60 undo {number} passwd=env:SECRET", host.trim());
    let mut command = home.command(&arguments);
    // With this variable, `crm_node -n` needs no daemon.
    command.env("OCF_RESKEY_CRM_meta_on_node", "ha-node-1");
    let output = command.env("CIB_file", cib).env("SECRET", OLD_SECRET).output().unwrap();
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"))
}

fn assert_same_undo(plan: &Value, promised: &Value) {
    let differences = |plan: &Value| -> BTreeSet<String> {
        let lines = plan["differences"].as_array().unwrap();
        lines.iter().map(|line| format!("{} {}", line["kind"], line["id"])).collect()
    };
    for key in ["state", "danger", "confirm"] {
        assert_eq!(plan[key], promised[key], "{plan:#}");
    }
    assert_eq!(differences(plan), differences(promised), "{plan:#}");
}

#[test]
fn undo_of_each_stored_edit_is_planned_as_by_the_release() {
    if !require_command(&["crm_simulate", "--version"]) {
        return;
    }
    let home = Home::new("undo");
    let edits = released(RELEASE_0_3, "edits.jsonl");
    let promised = json_documents(&released(RELEASE_0_3, "undo-plans.json"));
    for (index, plan) in promised.iter().enumerate() {
        assert_same_undo(&undo_plan(&home, &edits, index + 1), plan);
    }
    // After a kill, a change has only the line from before its patch.
    let without_results: String = edits.split_inclusive('\n').step_by(2).collect();
    assert_same_undo(&undo_plan(&home, &without_results, 1), &promised[0]);
}
