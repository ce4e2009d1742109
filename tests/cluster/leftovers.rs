//! Checks for left-over constraints, files, processes and journal entries after an action.

use std::time::Duration;

use super::action_faults::restore_cibadmin;
use hatui_test_harness::lab::{Lab, NODES};

/// The first running node.
pub(super) fn running_node(lab: &Lab) -> &'static str {
    NODES.into_iter().find(|node| lab.output(&["exec", node, "crmadmin", "-D"]).status.success()).unwrap()
}

/// The IDs of constraints left over from moves and bans.
pub(super) fn constraints(lab: &Lab) -> Vec<String> {
    let text = lab.run(&["exec", running_node(lab), "cibadmin", "-Q", "--scope", "constraints"]);
    let document = roxmltree::Document::parse(&text).unwrap();
    let ids = document.descendants().filter(|node| node.has_tag_name("rsc_location"));
    let ids =
        ids.filter_map(|node| node.attribute("id")).filter(|id| id.starts_with("cli-") || id.starts_with("hatui-"));
    ids.map(str::to_owned).collect()
}

/// Checks that nothing is left over.
pub(super) fn assert_no_leftovers(lab: &Lab) {
    assert_eq!(constraints(lab), Vec::<String>::new(), "left-over constraints");
    for entry in std::fs::read_dir(lab.home()).unwrap().flatten() {
        let journal = entry.path().join("hatui/journal.jsonl");
        let text = std::fs::read_to_string(&journal).unwrap_or_default();
        assert_eq!(text, "", "{} is not empty", journal.display());
    }
    let running: Vec<&str> =
        NODES.into_iter().filter(|node| lab.output(&["exec", node, "true"]).status.success()).collect();
    if running.len() == NODES.len() {
        lab.wait_no_strays(Duration::from_secs(30));
    }
    // No other program writes files on these nodes, except libqb for the connections of the cluster.
    for node in running {
        let find = "find /tmp /var/tmp /dev/shm /root -mindepth 1; find /home -type f; find /run -name '*hatui-*'";
        let found = lab.run(&["exec", node, "sh", "-c", find]);
        let files: Vec<&str> =
            found.lines().filter(|path| !path.contains("/qb-") && *path != "/run/hatui-lab").collect();
        assert!(files.is_empty(), "left-over files on {node}: {files:?}");
    }
}

/// Restores the initial state of the cluster, also after a failed scene.
pub(super) fn heal(lab: &Lab) {
    lab.heal();
    restore_cibadmin(lab);
    let on = running_node(lab);
    let exec = |args: &[&str]| drop(lab.output(&[&["exec", on], args].concat()));
    exec(&["crm_attribute", "-t", "crm_config", "-n", "maintenance-mode", "-D"]);
    exec(&["crm_resource", "-r", "slow", "--meta", "-d", "maintenance"]);
    exec(&["cibadmin", "--delete", "--scope", "resources", "--xml-text", "<primitive id=\"stubborn\"/>"]);
    for node in NODES {
        exec(&["crm_attribute", "-N", node, "-n", "maintenance", "-D"]);
        drop(lab.output(&["exec", node, "rm", "-f", "/run/Stubborn-stubborn.holds", "/etc/sudoers.d/hatui-act"]));
    }
    for id in constraints(lab) {
        let xml = format!("<rsc_location id=\"{id}\"/>");
        let _ = lab.output(&["exec", on, "cibadmin", "--delete", "--scope", "constraints", "--xml-text", &xml]);
    }
    for entry in std::fs::read_dir(lab.home()).unwrap().flatten() {
        let _ = std::fs::remove_file(entry.path().join("hatui/journal.jsonl"));
    }
    lab.run(&["settle", "90"]);
}
