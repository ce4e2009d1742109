//! Scripts, read-only mode, and login users without root.

use std::fs::File;
use std::process::Command;

use super::leftovers::running_node;
use super::placement::{Placement, crm_mon_attribute, predict};
use hatui_test_harness::lab::{Lab, NODES};
use hatui_test_harness::operator::{Operator, footer, new_state_dir};

const ALL_NODES: [&str; 6] = ["-n", NODES[0], "-n", NODES[1], "-n", NODES[2]];

/// The CIB's `admin_epoch.epoch`.
fn epoch(lab: &Lab) -> String {
    let text = lab.run(&["exec", running_node(lab), "cibadmin", "-Q", "--scope", "crm_config", "-n"]);
    assert!(!text.is_empty());
    let header = lab.run(&["exec", running_node(lab), "cibadmin", "-Q", "-n"]);
    let value = |name: &str| header.split(&format!(" {name}=\"")).nth(1).unwrap().split('"').next().unwrap().to_owned();
    format!("{}.{}", value("admin_epoch"), value("epoch"))
}

/// The next key must show its own notice. It would be dropped if it arrived together with the Esc.
fn dismiss_notice(operator: &mut Operator) {
    operator.press("\x1b", "no notice", |screen| footer(screen).contains("? help"));
}

/// No key runs an action, and no page mentions one.
pub(super) fn read_only(lab: &Lab) {
    let before = epoch(lab);
    let mut operator = Operator::with(lab, &new_state_dir(lab), &["--read-only"]);
    for (pane, name) in [(1, NODES[0]), (2, "web"), (2, "store-clone")] {
        operator.select(pane, name);
        let screen = operator.terminal.screen();
        let footer = footer(&screen);
        assert!(footer.contains("help"), "{screen}");
        for word in
            ["fail over", "promote", "fence", "standby", "maintenance", "cleanup", "start/stop", "clear", "undo"]
        {
            assert!(!footer.contains(word), "{word} is in the footer:\n{screen}");
        }
        for key in ["f", "p", "F", "s", "m", "c", "t", "u", "d", "R", "U"] {
            operator.press(key, &format!("the refusal of {key}"), |screen| {
                screen.contains("read-only: nothing can be changed")
                    || (key == "U" && screen.contains("nothing left over"))
            });
            dismiss_notice(&mut operator);
        }
    }
    operator.press("?", "the help", |screen| screen.contains("Views") && screen.contains("Navigation"));
    let help = operator.terminal.screen();
    for phrase in ["fence a node", "move the selected resources", "put nodes in standby"] {
        assert!(!help.contains(phrase), "{phrase} is in the help:\n{help}");
    }
    operator.press("\x1b", "the panes", |screen| screen.contains("1 Nodes"));
    for phrase in ["resource move slow", "node standby", "stonith fence", "fence-node"] {
        operator.press(&format!(":{phrase}"), "the typed text", |screen| screen.contains(phrase));
        let screen = operator.terminal.screen();
        for doc in ["move a resource to a node", "put nodes in standby", "fence a node"] {
            assert!(!screen.contains(doc), "{doc} is offered:\n{screen}");
        }
        operator.press("\r", "the refusal", |screen| !screen.contains(" Command ") && footer(screen).contains('▲'));
        let screen = operator.terminal.screen();
        assert!(!screen.contains("Run it") && !screen.contains("to confirm"), "{screen}");
        dismiss_notice(&mut operator);
    }
    assert!(operator.audit().is_empty() && operator.state_lines("journal.jsonl").is_empty());
    let (code, text) =
        lab.run_hatui(&[&["run", "--read-only", "--yes", "node", "standby", NODES[0]], &ALL_NODES[..]].concat());
    assert!(code != 0 && code != 1, "exit {code}: {text}");
    assert_eq!(epoch(lab), before, "something was changed");
}

/// The exit codes of `plan` and `run`; `plan` changes nothing.
pub(super) fn exit_codes(lab: &Lab) {
    let run = |args: &[&str]| lab.run_hatui(&[args, &ALL_NODES].concat());
    let placement = Placement::settled(lab);
    let (to, from) = (placement.other_node("slow"), placement.active_node("slow").to_owned());
    let before = epoch(lab);
    let prediction = predict(lab, &["resource", "move", "slow", to]);
    let (code, text) = run(&["plan", "node", "standby", &from]);
    assert!(code == 0 && text.contains("crm_standby"), "exit {code}\n{text}");
    let (code, text) = run(&["plan", "resource", "move", "slow", &from]);
    assert!(code == 0 && text.contains("already"), "exit {code}\n{text}");
    let (code, _) = run(&["run", "resource", "move", "slow", to]);
    assert_eq!(code, 64, "without --yes");
    let (code, _) = run(&["run", "--yes", "stonith", "fence", &from]);
    assert_eq!(code, 64, "without --confirm");
    let (code, _) = run(&["run", "--yes", "--confirm", "ha-node-9", "stonith", "fence", &from]);
    assert_eq!(code, 64, "with the wrong name");
    let (code, text) = run(&["run", "--yes", "resource", "move", "slow", &from]);
    assert!(code == 0 && text.contains("already"), "exit {code}\n{text}");
    assert_eq!(epoch(lab), before, "something was changed");
    let (code, text) = run(&["run", "--yes", "--json", "resource", "move", "slow", to]);
    assert_eq!(code, 0, "{text}");
    let json: serde_json::Value = serde_json::from_str(&text).unwrap();
    assert_eq!(json["verdict"]["outcome"].as_str(), Some("done"), "{text}");
    prediction.assert_result(lab);
    assert_eq!(crm_mon_attribute(lab, "node", &from, "online").as_deref(), Some("true"));
}

/// A member of haclient can run actions; a user with sudo needs only the rules of `hatui sudoers --act`.
pub(super) fn without_root(lab: &Lab) {
    // Before 1.9.10, sudo has no regular expressions, and so the rules allow only a few actions.
    let version = lab.run(&["exec", NODES[0], "dpkg-query", "-W", "-f=${Version}", "sudo"]);
    let has_old_sudo =
        lab.output(&["exec", NODES[0], "dpkg", "--compare-versions", &version, "lt", "1.9.10"]).status.success();
    let mut rules = Command::new(env!("CARGO_BIN_EXE_hatui"));
    rules.args(["sudoers", "--act", "--user", "sudoer"]).args(has_old_sudo.then_some("--for=old-sudo"));
    let rules = rules.output().unwrap();
    let file = lab.home().join("sudoers");
    std::fs::write(&file, &rules.stdout).unwrap();
    let install = "install -m 440 /dev/stdin /etc/sudoers.d/hatui-act && visudo -qcf /etc/sudoers.d/hatui-act";
    for node in NODES {
        lab.exec_with_stdin(node, &["sh", "-c", install], File::open(&file).unwrap().into());
    }
    for (user, more) in [("operator", &[][..]), ("sudoer", &["--sudo"][..])] {
        let nodes = NODES.map(|node| format!("{node}.{user}"));
        let node_args = ["-n", &nodes[0], "-n", &nodes[1], "-n", &nodes[2]];
        let outcome = |args: &[&str]| lab.run_hatui(&[&["run", "--yes"], more, args, &node_args].concat());
        let run = |args: &[&str]| {
            let (code, text) = outcome(args);
            assert_eq!(code, 0, "{user}, {args:?}: {text}");
        };
        run(&["cluster", "maintenance", "on"]);
        run(&["cluster", "maintenance", "off"]);
        if has_old_sudo && user == "sudoer" {
            continue;
        }
        let placement = Placement::settled(lab);
        let (to, node) = (placement.other_node("slow"), placement.active_node("slow").to_owned());
        let moved = predict(lab, &["resource", "move", "slow", to]);
        run(&["resource", "move", "slow", to]);
        moved.assert_result(lab);
        run(&["node", "standby", &node]);
        assert_eq!(crm_mon_attribute(lab, "node", &node, "standby").as_deref(), Some("true"), "{user}");
        run(&["node", "online", &node]);
        assert_eq!(crm_mon_attribute(lab, "node", &node, "standby").as_deref(), Some("false"), "{user}");
        run(&["resource", "maintenance", "slow", "on"]);
        run(&["resource", "maintenance", "slow", "off"]);
        run(&["resource", "restart", "slow"]);
        run(&["resource", "refresh", "batch"]);
        // The fencer accepts root and haclient.
        // The node is back in seconds and may have its services again: then the verdict has a warning.
        let (code, text) = outcome(&["--confirm", NODES[2], "stonith", "fence", NODES[2]]);
        assert!(code <= 1 && text.contains("fence ha-node-3 (reboot): done"), "{user}, exit {code}: {text}");
        lab.run(&["wait-online", NODES[2], "60"]);
        lab.run(&["settle", "60"]);
    }
    for node in NODES {
        lab.run(&["exec", node, "rm", "/etc/sudoers.d/hatui-act"]);
    }
}

/// The cluster is described, and then compared with its file.
pub(super) fn adopt(lab: &Lab) {
    let file = lab.home().join("adopted.toml");
    let provision = |task: &str| {
        lab.run_hatui(&[
            "provision",
            task,
            file.to_str().unwrap(),
            "-n",
            "ha-node-1",
            "-n",
            "ha-node-2",
            "-n",
            "ha-node-3",
        ])
    };
    let (code, text) = provision("adopt");
    assert!(code == 0 && text.contains("as in its file\n"), "{text}");
    std::fs::write(&file, std::fs::read_to_string(&file).unwrap().replace("plug = \"ha-node-2\"", "plug = \"2\""))
        .unwrap();
    let (code, text) = provision("plan");
    assert!(
        code == 1 && text.contains("drift: fence device 1 of ha-node-2: fence_hatuilab plug=ha-node-2 in"),
        "{text}"
    );
    assert_eq!(provision("apply").0, 2);
    let node = lab.run(&["exec", "ha-node-1", "crm_resource", "-W", "-r", "web-ip", "-Q"]).trim().to_owned();
    let rule = format!(
        "<rule id='r' score='-INFINITY'><expression id='e' attribute='#uname' operation='ne' value='{node}'/></rule>"
    );
    let pin = |verb| {
        lab.run(&[
            "exec",
            "ha-node-1",
            "cibadmin",
            verb,
            "-o",
            "constraints",
            "-X",
            &format!("<rsc_location id='pin' rsc='web'>{rule}</rsc_location>"),
        ])
    };
    pin("--create");
    let (_, text) = provision("plan");
    pin("--delete");
    assert!(
        text.contains(&format!("critical: if {node} is lost: ")) && text.contains("drift: configuration of pin"),
        "{text}"
    );
}
