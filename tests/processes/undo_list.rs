//! `hatui undo --list` on the files that release 0.3.0 has stored. Pacemaker's tools read the CIB from a file.

use std::path::Path;
use std::process::Command;

use hatui_test_harness::{TempFolder, require_command};
use serde_json::Value;

const BAN: &str = r#"<rsc_location id="mail-ban" rsc="mail" node="ha-node-2" score="-INFINITY"/></constraints>"#;

fn hatui(home: &Path, arguments: &str) -> Value {
    let host = std::fs::read_to_string("/proc/sys/kernel/hostname").unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_hatui"));
    command.args(arguments.split(' ')).args(["--json", "--wait", "60", "--node", host.trim()]);
    command.env("XDG_STATE_HOME", home).env("XDG_CONFIG_HOME", home).env("CIB_file", home.join("cib.xml"));
    // With this variable, `crm_node -n` needs no daemon.
    let output = command.env("OCF_RESKEY_CRM_meta_on_node", "ha-node-1").output().unwrap();
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"))
}

#[test]
fn stored_changes_of_a_release_are_listed_once_with_the_numbers_of_undo() {
    if !require_command(&["crm_simulate", "--version"]) {
        return;
    }
    let home = TempFolder::new("undo-list");
    let released = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/promises/released/a49fdaa");
    std::fs::create_dir(home.join("hatui")).unwrap();
    for name in ["audit.jsonl", "edits.jsonl"] {
        std::fs::copy(released.join(name), home.join("hatui").join(name)).unwrap();
    }
    let cib = std::fs::read_to_string(released.join("cib-after-edits.xml")).unwrap();
    std::fs::write(home.join("cib.xml"), cib.replace("</constraints>", BAN)).unwrap();

    let list = hatui(&home, "undo --list --read-only");
    let changes = list["changes"].as_array().unwrap();
    assert_eq!(changes.len(), 10, "{list:#}");
    assert_eq!(changes[2]["no_undo"], "already undone");
    assert!(changes[6]["no_undo"].as_str().unwrap().contains("mail-ban"), "{list:#}");
    assert_eq!(changes[9]["title"], "move web to ha-node-1");

    let number = changes[7]["undo"].as_array().unwrap().last().unwrap().as_str().unwrap();
    let plan = hatui(&home, &format!("plan undo {number}"));
    assert_eq!(plan["title"], format!("undo {}", changes[7]["title"].as_str().unwrap()));

    std::fs::write(home.join("hatui/edits.jsonl"), "{\"version\":2}\n").unwrap();
    assert_eq!(hatui(&home, "undo --list")["error"]["helps"], "upgrade hatui");
}
