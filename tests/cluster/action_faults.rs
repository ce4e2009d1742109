//! Problems during an action: a failed node, a changed configuration, a lost connection, a killed hatui.

use std::time::{Duration, Instant};

use super::leftovers::{constraints, running_node};
use super::placement::{Placement, crm_mon_attribute, predict};
use hatui_test_harness::lab::{Lab, NODES};
use hatui_test_harness::operator::{Operator, VERDICT_TIMEOUT, new_state_dir};

/// The preview of a move of `slow`, which needs two seconds to stop and two to start.
struct PreparedMove {
    hand: Operator,
    to: &'static str,
    title: String,
}

fn prepare_move(lab: &Lab) -> PreparedMove {
    let to = Placement::settled(lab).other_node("slow");
    let title = format!("move slow to {to}");
    let mut operator = Operator::on(lab);
    operator.select(2, "slow");
    operator.choose("f", &format!("move slow to {to}"));
    operator.wait_for_preview(&title);
    PreparedMove { hand: operator, to, title }
}

/// Waits for the temporary constraint of the move.
fn wait_for_constraint(lab: &Lab) {
    let start = Instant::now();
    while constraints(lab) != ["hatui-move-slow"] {
        assert!(start.elapsed() < Duration::from_secs(30), "waited 30 s for hatui-move-slow");
    }
}

/// The target node loses power: the verdict shows it, and the temporary constraint is removed.
pub(super) fn target_dies(lab: &Lab) {
    let PreparedMove { hand: mut operator, to, title } = prepare_move(lab);
    operator.confirm();
    wait_for_constraint(lab);
    lab.run(&["power", "off", to]);
    let verdict = operator.verdict(&title, VERDICT_TIMEOUT);
    eprintln!("       {}", verdict.first);
    assert!(verdict.first.contains(": failed after"), "{}", verdict.page);
    assert!(verdict.contains(&format!("target node {to} is ")), "{}", verdict.page);
    assert!(verdict.contains("temporary changes were undone"), "{}", verdict.page);
    let audit = operator.audit();
    assert!(audit.len() == 2 && audit[1].contains("--delete"), "{audit:?}");
    operator.terminal.wait("the verdict to stay", VERDICT_TIMEOUT, |screen| screen.contains(": failed after"));
    lab.run(&["wait-online", to, "90"]);
    lab.run(&["settle", "60"]);
    assert_eq!(constraints(lab), Vec::<String>::new());
    assert_eq!(crm_mon_attribute(lab, "resource", "slow", "role").as_deref(), Some("Started"));
}

/// No command runs; the preview is refreshed with a reason, and can be confirmed.
pub(super) fn changed_before_confirmation(lab: &Lab) {
    let PreparedMove { hand: mut operator, to, title } = prepare_move(lab);
    let before = Placement::settled(lab);
    operator.press("\t", "\"Run it\" selected", |screen| screen.contains("▸[ Run it ]"));
    let change = ["crm_attribute", "-t", "crm_config", "-n", "cluster-recheck-interval"];
    lab.run(&[&["exec", running_node(lab)], &change[..], &["-v", "14min"]].concat());
    // At once: hatui must not run the action, whether it has seen the change or not.
    // (If the page is refreshed already, "Cancel" is selected and Enter would close the page.)
    if operator.terminal.screen().contains("▸[ Run it ]") {
        operator.terminal.keys("\r");
    }
    operator.terminal.wait("the refreshed preview", VERDICT_TIMEOUT, |screen| {
        screen.contains("this preview is new") && screen.contains("▸[ Cancel ]")
    });
    assert!(operator.audit().is_empty() && constraints(lab).is_empty(), "something was run");
    assert_eq!(Placement::settled(lab), before);
    // A second change, without a key press: the preview is refreshed automatically.
    operator.press("\x1b", "the page closed", |screen| !screen.contains("[ Run it ]"));
    operator.choose("f", &format!("move slow to {to}"));
    operator.wait_for_preview(&title);
    lab.run(&[&["exec", running_node(lab)], &change[..], &["-D"]].concat());
    operator.terminal.wait("the refreshed preview again", VERDICT_TIMEOUT, |screen| {
        screen.contains("this preview is new (configuration changed") && screen.contains("▸[ Cancel ]")
    });
    operator.confirm();
    let verdict = operator.verdict(&title, VERDICT_TIMEOUT);
    assert!(verdict.first.contains(": done"), "{}", verdict.page);
    assert_eq!(Placement::settled(lab).active_node("slow"), to);
}

/// Kills all sshd processes on a node except the listening one.
const KILL_SESSIONS: &str = r#"main=$(cat /run/sshd.pid)
for p in /proc/[0-9]*; do
  pid=${p#/proc/}
  read -r name <"$p/comm" || continue
  case $name in sshd*) [ "$pid" = "$main" ] || kill -KILL "$pid" ;; esac
done 2>/dev/null
true"#;

/// Installs a slow `cibadmin` on each node: it waits before or after it creates something.
fn install_slow_cibadmin(lab: &Lab, before: bool) {
    let (first, second) = if before { ("wait_here; exit 1", "") } else { ("", "wait_here") };
    let script = format!(
        "#!/bin/sh\nwait_here() {{ : >/run/dawdles; while [ -e /run/dawdles ]; do sleep 0.1; done; }}\n\
         case \" $* \" in *' --create '*) create=yes ;; *) create=no ;; esac\n\
         if [ $create = yes ]; then :; {first}\nfi\n/usr/local/sbin/cibadmin \"$@\"\nrc=$?\n\
         if [ $create = yes ]; then :; {second}\nfi\nexit $rc\n"
    );
    let path = lab.home().join("dawdling");
    std::fs::write(&path, script).unwrap();
    for node in NODES {
        lab.run(&["exec", node, "cp", "-p", "/usr/sbin/cibadmin", "/usr/local/sbin/cibadmin"]);
        lab.exec_with_stdin(
            node,
            &["install", "-m", "755", "/dev/stdin", "/usr/sbin/cibadmin.new"],
            std::fs::File::open(&path).unwrap().into(),
        );
        lab.run(&["exec", node, "mv", "/usr/sbin/cibadmin.new", "/usr/sbin/cibadmin"]);
    }
}

/// Restores `cibadmin`, also after a failed scene.
pub(super) fn restore_cibadmin(lab: &Lab) {
    for node in NODES {
        let undo =
            "rm -f /run/dawdles; ! [ -e /usr/local/sbin/cibadmin ] || mv /usr/local/sbin/cibadmin /usr/sbin/cibadmin";
        lab.run(&["exec", node, "sh", "-c", undo]);
    }
}

/// Waits until the slow `cibadmin` runs; returns its node.
fn wait_for_slow_cibadmin(lab: &Lab) -> &'static str {
    let start = Instant::now();
    loop {
        let is_waiting = |node: &&str| lab.output(&["exec", node, "test", "-e", "/run/dawdles"]).status.success();
        if let Some(node) = NODES.into_iter().find(is_waiting) {
            return node;
        }
        assert!(start.elapsed() < Duration::from_secs(30), "waited 30 s for the command to run on any node");
    }
}

/// The command had taken effect: hatui finds out and does not run it again.
pub(super) fn connection_lost(lab: &Lab) {
    let PreparedMove { hand: mut operator, to, title } = prepare_move(lab);
    install_slow_cibadmin(lab, false);
    operator.confirm();
    let node = wait_for_slow_cibadmin(lab);
    lab.run(&["exec", node, "sh", "-c", KILL_SESSIONS]);
    let verdict = operator.verdict(&title, VERDICT_TIMEOUT);
    restore_cibadmin(lab);
    eprintln!("       {}", verdict.first);
    assert!(verdict.first.contains(": done, with warnings"), "{}", verdict.page);
    assert!(verdict.contains("; it took effect"), "{}", verdict.page);
    assert_eq!(Placement::settled(lab).active_node("slow"), to);
    let audit = operator.audit();
    let count = |word: &str| audit.iter().filter(|line| line.contains(word)).count();
    assert_eq!((count("--create"), count("--delete")), (1, 1), "{audit:?}");
}

/// The command had no effect: hatui does not run it again either.
pub(super) fn connection_lost_without_effect(lab: &Lab) {
    let PreparedMove { hand: mut operator, title, .. } = prepare_move(lab);
    let before = Placement::settled(lab);
    install_slow_cibadmin(lab, true);
    operator.confirm();
    let node = wait_for_slow_cibadmin(lab);
    lab.run(&["link", "down", node, "mgmt"]);
    restore_cibadmin(lab);
    let verdict = operator.verdict(&title, VERDICT_TIMEOUT);
    lab.run(&["link", "up", node, "mgmt"]);
    eprintln!("       {}", verdict.first);
    assert!(verdict.first.contains(": failed after"), "{}", verdict.page);
    assert!(verdict.contains("it did not take effect, and was not repeated"), "{}", verdict.page);
    assert_eq!(Placement::settled(lab), before);
    let audit = operator.audit();
    assert_eq!(audit.iter().filter(|line| line.contains("--create")).count(), 1, "{audit:?}");
}

/// hatui is killed before it removes its temporary constraint: the next session offers to remove it.
pub(super) fn killed(lab: &Lab) {
    let state = new_state_dir(lab);
    let to = Placement::settled(lab).other_node("slow");
    let title = format!("move slow to {to}");
    let mut operator = Operator::with(lab, &state, &[]);
    operator.select(2, "slow");
    operator.choose("f", &format!("move slow to {to}"));
    operator.wait_for_preview(&title);
    install_slow_cibadmin(lab, false);
    operator.confirm();
    wait_for_slow_cibadmin(lab);
    let pid = operator.terminal.pid().to_string();
    assert!(hatui_test_harness::kill_command().args(["-KILL", &pid]).status().unwrap().success());
    operator.terminal.child.wait().unwrap();
    restore_cibadmin(lab);
    assert_eq!(operator.state_lines("journal.jsonl").len(), 1, "no journal entry for the constraint");
    drop(operator);
    lab.run(&["settle", "60"]);
    assert_eq!(constraints(lab), ["hatui-move-slow"]);
    let prediction = predict(lab, &["constraint", "remove", "hatui-move-slow"]);
    let mut operator = Operator::with(lab, &state, &[]);
    operator.terminal.wait("the menu of left-over changes", VERDICT_TIMEOUT, |screen| {
        screen.contains("remove hatui-move-slow") && screen.contains(&title)
    });
    operator.terminal.wait_for_stable_screen();
    operator.terminal.keys("\r");
    operator.wait_for_preview("remove constraint hatui-move-slow");
    prediction.assert_shown(&mut operator);
    operator.confirm();
    let verdict = operator.verdict("remove constraint hatui-move-slow", VERDICT_TIMEOUT);
    assert!(verdict.first.contains(": done"), "{}", verdict.page);
    prediction.assert_result(lab);
    assert_eq!(constraints(lab), Vec::<String>::new());
    assert!(operator.state_lines("journal.jsonl").is_empty());
}
