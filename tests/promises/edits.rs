//! The changes that a release stored in `edits.jsonl` can still be undone, and its backups restored.

use std::collections::BTreeSet;

use hatui_model::model::tools::cib::{CibDocument, CibEdit, CibXml};
use hatui_model::observe::read_cib;
use hatui_test_harness::require_command;
use serde_json::Value;

use crate::{Home, RELEASE_0_3, RELEASE_0_4, RELEASE_0_10, released};

const STATE: &str = ".local/state/hatui";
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

#[test]
fn inverse_of_the_edit_of_release_0_10_removes_what_it_has_added() {
    let lines = json_documents(&released(RELEASE_0_10, "edits.jsonl"));
    let applied = lines.iter().find(|line| line["result"] == "applied").unwrap();
    let edit: CibEdit = serde_json::from_value(applied["edit"].clone()).unwrap();
    let after = read_cib(released(RELEASE_0_10, "cib-after-edits.xml").as_bytes()).unwrap();
    let restored = edit.inverted().apply(&after).unwrap();
    let has_attribute = |cib: &CibDocument| configuration(cib).unwrap().contains("migration-threshold");
    assert_eq!([has_attribute(&after), has_attribute(&restored)], [true, false]);
}

/// The JSON of a command with these stored changes, on the CIB that those of the release have led to.
///
/// `--from` reads no state directory. So this host acts as the node, and Pacemaker's tools read the CIB from a file.
fn answer(home: &Home, release: &str, edits: &str, arguments: &str) -> Value {
    let state = home.0.join(STATE);
    std::fs::create_dir_all(&state).unwrap();
    std::fs::write(state.join("edits.jsonl"), edits).unwrap();
    let cib = home.0.join("cib.xml");
    std::fs::write(&cib, released(release, "cib-after-edits.xml")).unwrap();
    let host = std::fs::read_to_string("/proc/sys/kernel/hostname").unwrap();
    let mut command = home.command(&format!("{arguments} --json --node {} --wait 60", host.trim()));
    // With this variable, `crm_node -n` needs no daemon.
    command.env("OCF_RESKEY_CRM_meta_on_node", "ha-node-1");
    let output = command.env("CIB_file", cib).env("SECRET", OLD_SECRET).output().unwrap();
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"))
}

fn undo_plan(home: &Home, edits: &str, number: usize) -> Value {
    answer(home, RELEASE_0_3, edits, &format!("plan undo {number} passwd=env:SECRET"))
}

fn assert_same_plan(plan: &Value, promised: &Value) {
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
        assert_same_plan(&undo_plan(&home, &edits, index + 1), plan);
    }
    // After a kill, a change has only the line from before its patch.
    let without_results: String = edits.split_inclusive('\n').step_by(2).collect();
    assert_same_plan(&undo_plan(&home, &without_results, 1), &promised[0]);
}

#[test]
fn actions_and_edits_of_release_0_4_are_listed_with_their_undo() {
    if !require_command(&["crm_simulate", "--version"]) {
        return;
    }
    let home = Home::new("changes");
    std::fs::create_dir_all(home.0.join(STATE)).unwrap();
    std::fs::write(home.0.join(STATE).join("audit.jsonl"), released(RELEASE_0_4, "audit.jsonl")).unwrap();
    let edits = released(RELEASE_0_4, "edits.jsonl");
    let list = answer(&home, RELEASE_0_4, &edits, "undo --list");
    let rows = list["changes"].as_array().unwrap().iter().map(|change| {
        // The first words are `hatui --node HOST`.
        let words = change["undo"].as_array().into_iter().flatten().skip(3).filter_map(Value::as_str);
        let undo = if change["undo"].is_null() { "-".to_owned() } else { words.collect::<Vec<_>>().join(" ") };
        format!("{} {} {undo}", change["at"].as_str().unwrap(), change["result"].as_str().unwrap())
    });
    assert_eq!(rows.collect::<Vec<_>>(), released(RELEASE_0_4, "changes.txt").lines().collect::<Vec<_>>(), "{list:#}");
    for (index, plan) in json_documents(&released(RELEASE_0_4, "undo-plans.json")).iter().enumerate() {
        assert_same_plan(&answer(&home, RELEASE_0_4, &edits, &format!("plan undo {}", index + 1)), plan);
    }
}

#[test]
fn actions_of_release_0_10_are_all_listed() {
    if !require_command(&["crm_simulate", "--version"]) {
        return;
    }
    let edits = released(RELEASE_0_10, "edits.jsonl");
    // Pacemaker 2 cannot read the CIB of that lab. That of 0.4.0 has the same cluster name and nodes.
    let list = answer(&Home::new("changes-of-runs"), RELEASE_0_4, &edits, "undo --list");
    let row = |change: &Value| format!("{} {}", change["title"], change["result"]);
    let lines = json_documents(&edits);
    let stored: Vec<String> = lines.iter().rev().filter_map(|line| line.get("action")).map(row).collect();
    assert_eq!(list["changes"].as_array().unwrap().iter().map(row).collect::<Vec<_>>(), stored, "{list:#}");
}

#[test]
fn backup_of_release_0_4_opens_whole_and_is_restored_as_by_the_release() {
    let backup = released(RELEASE_0_4, "backup.xml");
    let copy = configuration(&read_cib(backup.as_bytes()).unwrap()).unwrap();
    let elements = |xml: &str| -> Vec<String> {
        let document = roxmltree::Document::parse(xml).unwrap();
        let section = document.descendants().find(|node| node.has_tag_name("configuration")).unwrap();
        let elements = section.descendants().filter(roxmltree::Node::is_element);
        let describe = |element: roxmltree::Node<'_, '_>| {
            let attributes: Vec<_> =
                element.attributes().map(|attribute| (attribute.name(), attribute.value())).collect();
            format!("{} {attributes:?}", element.tag_name().name())
        };
        elements.map(describe).collect()
    };
    assert_eq!(elements(&copy), elements(&backup));

    if require_command(&["crm_simulate", "--version"]) {
        let home = Home::new("restore");
        std::fs::write(home.0.join("backup.xml"), backup).unwrap();
        let plan = answer(&home, RELEASE_0_4, "", "plan config restore backup.xml");
        assert_same_plan(&plan, &json_documents(&released(RELEASE_0_4, "restore-plan.json"))[0]);
    }
}
