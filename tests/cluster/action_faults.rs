//! Problems during an action: a failed node, a changed configuration, a lost connection, a killed hatui.

use std::process::Command;
use std::time::{Duration, Instant};

use super::leftovers::{constraints, running_node};
use super::placement::{Placement, crm_mon_attribute, foretold};
use hatui_test_harness::lab::{Lab, NODES};
use hatui_test_harness::operator::{Operator, VERDICT, folder};

/// The preview of a move of `slow`, which needs two seconds to stop and two to start.
struct PreparedMove {
    hand: Operator,
    to: &'static str,
    title: String,
}

fn prepared(lab: &Lab) -> PreparedMove {
    let to = Placement::settled(lab).elsewhere("slow");
    let title = format!("move slow to {to}");
    let mut hand = Operator::on(lab);
    hand.select(2, "slow");
    hand.choose("f", &format!("move slow to {to}"));
    hand.ready(&title);
    PreparedMove { hand, to, title }
}

/// Waits for the temporary constraint of the move.
fn leased(lab: &Lab) {
    let start = Instant::now();
    while constraints(lab) != ["hatui-move-slow"] {
        assert!(start.elapsed() < Duration::from_secs(30), "waited 30 s for hatui-move-slow");
    }
}

/// The target node loses power: the verdict shows it, and the temporary constraint is removed.
pub(super) fn target_dies(lab: &Lab) {
    let PreparedMove { mut hand, to, title } = prepared(lab);
    hand.confirm();
    leased(lab);
    lab.run(&["power", "off", to]);
    let verdict = hand.verdict(&title, VERDICT);
    eprintln!("       {}", verdict.first);
    assert!(verdict.first.contains(": failed after"), "{}", verdict.page);
    assert!(verdict.contains(&format!("target node {to} is ")), "{}", verdict.page);
    assert!(verdict.contains("temporary changes were undone"), "{}", verdict.page);
    let audit = hand.audit();
    assert!(audit.len() == 2 && audit[1].contains("--delete"), "{audit:?}");
    hand.terminal.wait("the verdict to stay", VERDICT, |screen| screen.contains(": failed after"));
    lab.run(&["wait-online", to, "90"]);
    lab.run(&["settle", "60"]);
    assert_eq!(constraints(lab), Vec::<String>::new());
    assert_eq!(crm_mon_attribute(lab, "resource", "slow", "role").as_deref(), Some("Started"));
}

/// No command runs; the preview is refreshed with a reason, and can be confirmed.
pub(super) fn changed_meanwhile(lab: &Lab) {
    let PreparedMove { mut hand, to, title } = prepared(lab);
    let before = Placement::settled(lab);
    hand.press("\t", "\"Run it\" selected", |screen| screen.contains("▸[ Run it ]"));
    let change = ["crm_attribute", "-t", "crm_config", "-n", "cluster-recheck-interval"];
    lab.run(&[&["exec", running_node(lab)], &change[..], &["-v", "14min"]].concat());
    // At once: hatui must not run the action, whether it has seen the change or not.
    // (If the page is refreshed already, "Cancel" is selected and Enter would close the page.)
    if hand.terminal.screen().contains("▸[ Run it ]") {
        hand.terminal.keys("\r");
    }
    hand.terminal.wait("the refreshed preview", VERDICT, |screen| {
        screen.contains("preview refreshed") && screen.contains("▸[ Cancel ]")
    });
    assert!(hand.audit().is_empty() && constraints(lab).is_empty(), "something was run");
    assert_eq!(Placement::settled(lab), before);
    // A second change, without a key press: the preview is refreshed automatically.
    hand.press("\x1b", "the page closed", |screen| !screen.contains("[ Run it ]"));
    hand.choose("f", &format!("move slow to {to}"));
    hand.ready(&title);
    lab.run(&[&["exec", running_node(lab)], &change[..], &["-D"]].concat());
    hand.terminal.wait("the refreshed preview again", VERDICT, |screen| {
        screen.contains("preview refreshed: configuration changed") && screen.contains("▸[ Cancel ]")
    });
    hand.confirm();
    let verdict = hand.verdict(&title, VERDICT);
    assert!(verdict.first.contains(": done"), "{}", verdict.page);
    assert_eq!(Placement::settled(lab).serves("slow"), to);
}

/// Kills all sshd processes on a node except the listening one.
const CUT: &str = r#"main=$(cat /run/sshd.pid)
for p in /proc/[0-9]*; do
  pid=${p#/proc/}
  read -r name <"$p/comm" || continue
  case $name in sshd*) [ "$pid" = "$main" ] || kill -KILL "$pid" ;; esac
done 2>/dev/null
true"#;

/// Installs a slow `cibadmin` on each node: it waits before or after it creates something.
fn dawdling(lab: &Lab, before: bool) {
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
        lab.feed(
            node,
            &["install", "-m", "755", "/dev/stdin", "/usr/sbin/cibadmin.new"],
            std::fs::File::open(&path).unwrap().into(),
        );
        lab.run(&["exec", node, "mv", "/usr/sbin/cibadmin.new", "/usr/sbin/cibadmin"]);
    }
}

/// Restores `cibadmin`, also after a failed scene.
pub(super) fn no_dawdling(lab: &Lab) {
    for node in NODES {
        let undo =
            "rm -f /run/dawdles; ! [ -e /usr/local/sbin/cibadmin ] || mv /usr/local/sbin/cibadmin /usr/sbin/cibadmin";
        lab.run(&["exec", node, "sh", "-c", undo]);
    }
}

/// Waits until the slow `cibadmin` runs; returns its node.
fn dawdles(lab: &Lab) -> &'static str {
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
    let PreparedMove { mut hand, to, title } = prepared(lab);
    dawdling(lab, false);
    hand.confirm();
    let asked = dawdles(lab);
    lab.run(&["exec", asked, "sh", "-c", CUT]);
    let verdict = hand.verdict(&title, VERDICT);
    no_dawdling(lab);
    eprintln!("       {}", verdict.first);
    assert!(verdict.first.contains(": done, with warnings"), "{}", verdict.page);
    assert!(verdict.contains("; it took effect"), "{}", verdict.page);
    assert_eq!(Placement::settled(lab).serves("slow"), to);
    let audit = hand.audit();
    let count = |word: &str| audit.iter().filter(|line| line.contains(word)).count();
    assert_eq!((count("--create"), count("--delete")), (1, 1), "{audit:?}");
}

/// The command had no effect: hatui does not run it again either.
pub(super) fn connection_lost_in_vain(lab: &Lab) {
    let PreparedMove { mut hand, title, .. } = prepared(lab);
    let before = Placement::settled(lab);
    dawdling(lab, true);
    hand.confirm();
    let asked = dawdles(lab);
    lab.run(&["link", "down", asked, "mgmt"]);
    no_dawdling(lab);
    let verdict = hand.verdict(&title, VERDICT);
    lab.run(&["link", "up", asked, "mgmt"]);
    eprintln!("       {}", verdict.first);
    assert!(verdict.first.contains(": failed after"), "{}", verdict.page);
    assert!(verdict.contains("it did not take effect, and was not repeated"), "{}", verdict.page);
    assert_eq!(Placement::settled(lab), before);
    let audit = hand.audit();
    assert_eq!(audit.iter().filter(|line| line.contains("--create")).count(), 1, "{audit:?}");
}

/// hatui is killed before it removes its temporary constraint: the next session offers to remove it.
pub(super) fn killed(lab: &Lab) {
    let state = folder(lab);
    let to = Placement::settled(lab).elsewhere("slow");
    let title = format!("move slow to {to}");
    let mut hand = Operator::with(lab, &state, &[]);
    hand.select(2, "slow");
    hand.choose("f", &format!("move slow to {to}"));
    hand.ready(&title);
    hand.confirm();
    leased(lab);
    let pid = hand.terminal.pid().to_string();
    assert!(Command::new("kill").args(["-KILL", &pid]).status().unwrap().success());
    hand.terminal.child.wait().unwrap();
    assert_eq!(hand.lines("journal.jsonl").len(), 1, "no journal entry for the constraint");
    drop(hand);
    lab.run(&["settle", "60"]);
    assert_eq!(constraints(lab), ["hatui-move-slow"]);
    let foretold = foretold(lab, &["constraint", "remove", "hatui-move-slow"]);
    let mut hand = Operator::with(lab, &state, &[]);
    hand.terminal.wait("the menu of left-over changes", VERDICT, |screen| {
        screen.contains("remove hatui-move-slow") && screen.contains(&title)
    });
    hand.terminal.moment();
    hand.terminal.keys("\r");
    hand.ready("remove constraint hatui-move-slow");
    foretold.is_shown(&hand.terminal.screen());
    hand.confirm();
    let verdict = hand.verdict("remove constraint hatui-move-slow", VERDICT);
    assert!(verdict.first.contains(": done"), "{}", verdict.page);
    foretold.came(lab);
    assert_eq!(constraints(lab), Vec::<String>::new());
    assert!(hand.lines("journal.jsonl").is_empty());
}
