//! One change of the configuration. `tests/lab/edits.py` has many more.

use hatui_test_harness::lab::{Lab, NODES};

fn configuration(lab: &Lab) -> String {
    lab.run(&["exec", NODES[0], "cibadmin", "-Q", "-o", "resources"])
}

pub(super) fn change_and_undo(lab: &Lab) {
    let before = configuration(lab);
    let (code, text) = lab.run_hatui(&["resource", "meta", "batch", "migration-threshold=7", "--yes", "-n", NODES[0]]);
    assert!(code == 0 && configuration(lab) != before, "exit {code}\n{text}");
    let (code, text) = lab.run_hatui(&["undo", "--yes", "-n", NODES[1]]);
    assert_eq!(code, 0, "{text}");
    assert_eq!(configuration(lab), before);
}
