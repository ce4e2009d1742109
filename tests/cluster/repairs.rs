//! `hatui corosync token` on a real pair: the check before its reload, its lock, and its records.

use hatui_base::wire::Stamp;
use hatui_model::model::tools::run_mark::{RunKind, RunMark};
use hatui_test_harness::lab::{Lab, NODES};

use crate::own_lab::{Nodes, hatui, shell, wait_until_idle};

/// The exit code and both outputs of a command on both nodes.
fn call(lab: &Lab, arguments: &str) -> (i32, String) {
    let arguments: Vec<&str> = arguments.split(' ').chain(["-n", NODES[0], "-n", NODES[1]]).collect();
    let output = lab.hatui_output(&lab.ssh_config(), &arguments);
    (output.status.code().unwrap(), String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned())
}

fn token(lab: &Lab) -> String {
    shell(lab, "corosync-cmapctl -g runtime.config.totem.token | sed 's/.* //'").trim().to_owned()
}

pub(super) fn token_is_an_action() {
    let lab = &Nodes::Two.start();
    lab.expect_gaps();
    let old = token(lab);

    shell(lab, "cd /etc/corosync; cp -a authkey old-key; corosync-keygen -k authkey >/dev/null");
    let (code, text) = call(lab, "corosync token 9000 --yes");
    assert!(code == 2 && text.contains("authkey differs") && token(lab) == old, "{text}");
    assert!(call(lab, "corosync show").1.contains("authkey differs"));
    shell(lab, "cd /etc/corosync; mv old-key authkey");

    let dead = RunMark::new(RunKind::Token, "0-1", "root@laptop", Stamp::from_secs(1_800_000_000));
    shell(lab, &dead.creation().to_string());
    wait_until_idle(lab, None);
    let (code, text) = call(lab, "corosync token 9000 --yes");
    assert!(code == 2 && text.contains("hatui property unset hatui-run") && token(lab) == old, "{text}");
    assert!(call(lab, "status").1.contains("RUN: a change of the token by root@laptop"));
    assert_eq!(call(lab, "run property unset hatui-run --yes").0, 0);

    let (code, text) = call(lab, "corosync token 9000 --yes");
    assert!(code == 0 && token(lab) == "9000", "{text}");
    assert!(!shell(lab, "cibadmin -Q -o crm_config").contains("hatui-run"));
    let audit = std::fs::read_to_string(lab.home().join("state/hatui/audit.jsonl")).unwrap();
    assert!(["corosync-cfgtool", "kind=token"].iter().all(|part| audit.contains(part)), "{audit}");

    let list = hatui(lab, &["undo", "--list"]).1;
    let change = &list["changes"][0];
    assert!(change["title"] == "set the token to 9000 ms" && change["result"] == "done", "{list:#}");
    let undo: Vec<&str> = change["undo"].as_array().unwrap().iter().map(|word| word.as_str().unwrap()).collect();
    let verb = undo.iter().position(|word| *word == "corosync").unwrap();
    let (code, text) = call(lab, &format!("{} --yes", undo[verb..].join(" ")));
    assert!(code == 0 && token(lab) == old, "{text}");
    assert_eq!(lab.fencings(), 0);
}
