//! Changes of the configuration. `tests/lab/edits.py` has many more.

use hatui_test_harness::lab::{Lab, NODES};

pub(super) fn configuration(lab: &Lab) -> String {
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

/// Someone else changes the same value after hatui's last check, so only Pacemaker can refuse the patch.
pub(super) fn second_writer(lab: &Lab) {
    let set = "crm_resource -r batch --meta -p priority -v";
    lab.run(&["exec", NODES[0], "sh", "-c", &format!("{set} 1")]);
    let stub = format!("#!/bin/sh\n[ \"$CIB_file$1\" != --patch ] || {set} 2 </dev/null\nexec /usr/sbin/saved \"$@\"");
    let install = "cd /usr/sbin; mv cibadmin saved; echo \"$0\" >cibadmin; chmod +x cibadmin";
    for node in lab.nodes {
        lab.run(&["exec", node, "sh", "-ec", install, &stub]);
    }
    let (code, text) = lab.run_hatui(&["resource", "meta", "batch", "priority=3", "--yes", "-n", NODES[0]]);
    for node in lab.nodes {
        lab.run(&["exec", node, "mv", "/usr/sbin/saved", "/usr/sbin/cibadmin"]);
    }

    let priority = lab.run(&["exec", NODES[0], "crm_resource", "-r", "batch", "--meta", "-g", "priority"]);
    assert!(code != 0 && priority.trim() == "2", "exit {code}, priority {priority}\n{text}");
}
