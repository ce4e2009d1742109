//! Clusters that are set up in another way than hatui would, and that are ordinary all the same.

use hatui_test_harness::lab::{Lab, NODES};
use serde_json::Value;

use crate::own_lab::{Nodes, hatui, shell, try_all, wait_until_idle};

type State = (&'static str, fn(&Lab));

const STATES: [State; 4] = [
    ("udpu, without names and two_node", udpu),
    ("Corosync on the loopback address", loopback),
    ("Corosync without Pacemaker", corosync_alone),
    ("a node that is dead at the start, named by its address", dead_at_the_start),
];

pub(super) fn all_are_shown() {
    try_all(STATES.to_vec(), 1, |(name, _)| (*name).to_owned(), |(_, play)| play(&Nodes::Two.start()));
}

fn on_each_node(lab: &Lab, command: &str) {
    for node in lab.nodes {
        lab.run(&["exec", node, "sh", "-ec", command]);
    }
}

/// The rules of the findings.
fn rules(status: &Value) -> Vec<&str> {
    status["findings"].as_array().unwrap().iter().map(|finding| finding["rule"].as_str().unwrap()).collect()
}

fn names(status: &Value) -> Vec<&str> {
    status["nodes"].as_array().unwrap().iter().map(|node| node["name"].as_str().unwrap()).collect()
}

fn wait_until_online(lab: &Lab) {
    for node in lab.nodes {
        lab.run(&["wait-online", node, "60"]);
    }
    wait_until_idle(lab, None);
}

fn udpu(lab: &Lab) {
    let edit = "sed -i -e 's/knet/udpu/' -e '/ name:\\|ring1_addr\\|two_node\\|crypto_/d' /etc/corosync/corosync.conf";
    on_each_node(lab, &format!("lab-stack stop; {edit}"));
    on_each_node(lab, "lab-stack start");
    wait_until_online(lab);
    // As if hatui had connected before Pacemaker could name the node.
    on_each_node(lab, "rm /usr/sbin/crm_node");
    let (_, status) = hatui(lab, &["status"]);
    assert_eq!(
        (rules(&status), names(&status)),
        (vec!["quorum-fragile", "corosync-without-key"], lab.nodes.to_vec()),
        "{status:#}"
    );
    let voters = status["quorum"]["members"].as_array().unwrap();
    assert_eq!(voters.iter().map(|voter| voter["node"].as_str().unwrap()).collect::<Vec<_>>(), lab.nodes);

    let fix = status["findings"][0]["help"].as_str().unwrap();
    let (_, command) = fix.split_once("set two_node: 1 in corosync.conf on both nodes, then: ").unwrap();
    on_each_node(lab, "sed -i '/provider:/a two_node: 1' /etc/corosync/corosync.conf");
    shell(lab, command);
    let (code, status) = hatui(lab, &["status"]);
    assert_eq!((code, rules(&status)), (0, vec!["corosync-without-key"]), "{status:#}");
}

fn loopback(lab: &Lab) {
    let by_name =
        "sed -i -e 's/ring0_addr: 10.77.1.1/ring0_addr: ha-node-/' -e /ring1_addr/d /etc/corosync/corosync.conf";
    let own_line = "cp /etc/hosts /root; sed -i \"s/.* $(uname -n)$/127.0.1.1 $(uname -n)/\" /etc/hosts";
    on_each_node(lab, &format!("lab-stack stop; {by_name}; {own_line}"));
    on_each_node(lab, "lab-stack start");
    on_each_node(lab, "until crm_mon -1 | grep -q 'Current DC: ha-'; do sleep 0.2; done");
    let (_, status) = hatui(lab, &["status"]);
    let findings = status["findings"].as_array().unwrap();
    let found = findings.iter().find(|finding| finding["rule"] == "link-on-loopback").unwrap();
    assert!(status["headline"].as_str().unwrap().contains("Corosync bound to 127.0.1.1"), "{status:#}");
    assert!(found["help"].as_str().unwrap().contains("/etc/hosts"), "{found:#}");
    assert!(!status.to_string().contains("power it on"), "{status:#}");

    on_each_node(lab, "cp /root/hosts /etc; lab-stack stop");
    on_each_node(lab, "lab-stack start");
    wait_until_online(lab);
    let (code, status) = hatui(lab, &["status"]);
    assert_eq!((code, rules(&status)), (0, vec![]), "{status:#}");
}

fn corosync_alone(lab: &Lab) {
    lab.expect_gaps();
    let nameless = "sed -i '/ name:\\|ring1_addr/d' /etc/corosync/corosync.conf";
    on_each_node(
        lab,
        &format!("lab-stack stop; rm /usr/sbin/crm* /usr/sbin/cibadmin /usr/sbin/pacemakerd; {nameless}"),
    );
    on_each_node(lab, "corosync");
    on_each_node(lab, "until corosync-quorumtool -s | grep -q 'Total votes: *2'; do sleep 0.2; done");
    let (code, status) = hatui(lab, &["status"]);
    assert_eq!(
        (code, rules(&status), names(&status)),
        (0, vec!["without-pacemaker"], lab.nodes.to_vec()),
        "{status:#}"
    );
    assert_eq!(status["quorum"]["quorate"], true, "{status:#}");
    assert_eq!(status["links"].as_array().unwrap().len(), 1, "{status:#}");
}

fn dead_at_the_start(lab: &Lab) {
    lab.run(&["fence-fault", NODES[0], "noboot"]);
    lab.run(&["power", "off", NODES[0]]);
    shell(lab, "until crm_mon -1 | grep -q 'OFFLINE'; do sleep 0.2; done");
    let (_, json) = lab.run_hatui(&["status", "--json", "-n", "10.77.1.11", "-n", NODES[1]]);
    let status: Value = serde_json::from_str(&json).unwrap();
    assert_eq!(names(&status), lab.nodes, "{status:#}");
    assert!(!rules(&status).contains(&"not-monitored"), "{status:#}");
}
