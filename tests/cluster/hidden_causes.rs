//! Faults that look like others: the finding names the true cause, and its fix ends it.

use hatui_test_harness::lab::{Lab, NODES};
use serde_json::Value;

use crate::own_lab::{Nodes, configure, hatui, shell, try_all, wait_until_idle};

struct Fault {
    name: &'static str,
    play: fn(&Lab),
}

pub(super) fn all_are_named() {
    let faults = vec![
        Fault { name: "a quorum device without a vote", play: silent_qdevice },
        Fault { name: "another port in corosync.conf", play: other_port },
        Fault { name: "a user without an ACL role", play: acl_without_role },
        Fault { name: "a shutdown behind an unmanaged resource", play: blocked_shutdown },
        Fault { name: "a node that only the CIB has", play: stray_node },
    ];
    try_all(faults, 1, |fault| fault.name.to_owned(), |fault| (fault.play)(&Nodes::Two.start()));
}

fn assert_texts(status: &Value, right: &[&str], wrong: &[&str]) {
    let text = format!("{:#}\n{:#}\n{:#}", status["headline"], status["findings"], status["failover"]);
    assert!(right.iter().all(|part| text.contains(part)) && !wrong.iter().any(|part| text.contains(part)), "{text}");
}

fn add_service(lab: &Lab) {
    let members =
        ["fs", "app"].map(|id| format!("<primitive id='{id}' class='ocf' provider='pacemaker' type='Dummy'/>"));
    let home = "<constraints><rsc_location id='home' rsc='web' node='ha-node-1' score='10'/></constraints>";
    let resources = format!("<resources><group id='web'>{}</group></resources>", members.concat());
    configure(lab, &format!("<configuration>{resources}{home}</configuration>"));
    wait_until_idle(lab, None);
}

fn silent_qdevice(lab: &Lab) {
    let device = r"device {\nmodel: net\nvotes: 1\nnet {\nhost: 10.77.0.1\nalgorithm: ffsplit\n}\n}";
    let edit = format!("lab-stack stop; sed -i 's/two_node: 1/{device}/' /etc/corosync/corosync.conf");
    for command in [edit.as_str(), "lab-stack start corosync; lab-stack start pacemaker"] {
        for node in lab.nodes {
            lab.run(&["exec", node, "sh", "-ec", command]);
        }
    }
    for node in lab.nodes {
        lab.run(&["wait-online", node, "60"]);
    }
    add_service(lab);
    let right = ["qdevice-no-vote", "corosync-qdevice-tool -s"];
    assert_texts(&hatui(lab, &["status"]).1, &right, &["missing nodes", "more nodes"]);
}

fn other_port(lab: &Lab) {
    let edit = r"sed -i.right '/transport:/a interface {\nlinknumber: 0\nmcastport: 5415\n}\ninterface {\nlinknumber: 1\nmcastport: 5416\n}'";
    shell(lab, &format!("lab-stack stop; {edit} /etc/corosync/corosync.conf; lab-stack start"));
    shell(lab, "until crm_mon -1 | grep -q 'Current DC: ha-'; do sleep 0.2; done");
    let right = ["corosync-conf-differs", "mcastport", "ha-node-2 up, not a member"];
    assert_texts(&hatui(lab, &["status"]).1, &right, &["repair the network", "power it on"]);

    shell(lab, "lab-stack stop; cp /etc/corosync/corosync.conf.right /etc/corosync/corosync.conf; lab-stack start");
    lab.run(&["wait-online", NODES[1], "60"]);
    wait_until_idle(lab, None);
    assert_texts(&hatui(lab, &["status"]).1, &[], &["corosync-conf-differs", "split-cluster"]);
}

fn status_of_operator(lab: &Lab) -> Value {
    serde_json::from_str(&lab.run_hatui(&["status", "--json", "-n", "ha-node-2.operator"]).1).unwrap()
}

fn acl_without_role(lab: &Lab) {
    shell(lab, "crm_attribute -n enable-acl -v true");
    let status = status_of_operator(lab);
    assert_texts(&status, &["the user has no role"], &["tool-failed", "Pacemaker versions", "crm_mon: OK"]);

    let (_, command) = status["findings"][0]["help"].as_str().unwrap().split_once("as root: ").unwrap();
    shell(lab, &command.replace("USER", "operator"));
    assert_texts(&status_of_operator(lab), &[], &["blind", "no role"]);
}

fn blocked_shutdown(lab: &Lab) {
    add_service(lab);
    shell(lab, "crm_resource -r app --meta -p is-managed -v false");
    lab.run(&["exec", NODES[0], "sh", "-c", "kill $(pidof pacemakerd)"]);
    shell(lab, "until crm_mon --output-as=xml | grep -q 'shutdown=\"true\"'; do sleep 0.2; done");
    wait_until_idle(lab, None);
    let (_, status) = hatui(lab, &["status"]);
    assert_texts(&status, &["shutdown of ha-node-1 blocked: app is unmanaged", "hatui resource manage app"], &[]);
    let mut answers = status["failover"].as_array().into_iter().flatten();
    assert!(!answers.any(|answer| answer["node"] == NODES[1] && answer["answer"] == "yes"), "{:#}", status["failover"]);

    lab.run_hatui(&["run", "--yes", "-n", NODES[1], "resource manage app"]);
    shell(lab, "until crm_resource --locate -r app | grep -q ha-node-2; do sleep 0.2; done");
}

fn stray_node(lab: &Lab) {
    shell(lab, "crm_attribute -n startup-fencing -v false");
    configure(lab, "<configuration><nodes><node id='9' uname='former'/></nodes></configuration>");
    wait_until_idle(lab, None);
    assert_texts(&hatui(lab, &["status"]).1, &["node-stray", "crm_node --force --remove former"], &[]);
}
