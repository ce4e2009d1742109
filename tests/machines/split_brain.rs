//! A real split brain under Pacemaker, and its resolution.

use std::time::Duration;

use super::{active, other, shell, until, user};
use hatui_test_harness::lab::Lab;
use hatui_test_harness::operator::Operator;

const SOON: Duration = Duration::from_mins(3);

/// The checksums of all files in a directory.
const SUMS: &str = "find . -type f | sort | xargs sha256sum";

/// Prints the configuration, which the resolution must not change.
const CONFIGURATION: &str = "cibadmin -Q -o resources; cibadmin -Q -o constraints; cat /etc/drbd.d/store.res";

/// Resolves a split brain by keys, and keeps the data of the node that does not run the service.
pub(super) fn service_moves(lab: &Lab) {
    let mut hand = user(lab);
    let victim = active(lab);
    let kept = other(lab, victim);
    let before = shell(lab, kept, CONFIGURATION);
    let [_, sums] = make(lab, &hand, victim);
    let audited = hand.audit().len();

    hand.terminal.keys("6g");
    hand.terminal.moment();
    hand.terminal.keys("d");
    hand.terminal.wait("the evidence", SOON, |screen| {
        ["each choice loses data", "Promoted, runs web", "/srv/store", "were both Primary"]
            .iter()
            .all(|text| screen.contains(text))
    });
    hand.terminal.keys("f");
    hand.terminal.wait("the newest files of each copy", SOON, |screen| {
        let first = |node: &str| screen.split_once(&format!("Newest files on {node}:"))?.1.lines().nth(1);
        lab.nodes.iter().all(|node| first(node).is_some_and(|line| line.contains(&format!("only-on-{node}"))))
    });
    hand.terminal.keys(if kept == lab.nodes[0] { "\t\r" } else { "\t\t\r" });
    hand.type_name(victim, kept);
    assert_eq!(hand.audit().len(), audited, "the wrong name was accepted");
    hand.type_name(victim, victim);
    let verdict = hand.verdict(&format!("end the split brain of store, keep {kept}"), SOON * 2);
    assert!(verdict.first.contains(": done in"), "{}", verdict.page);
    eprintln!("       {}", verdict.first);
    check(lab, &hand, kept, &sums, &before);
}

/// Resolves a split brain by a command, and keeps the data of the node that runs the service.
pub(super) fn service_stays(lab: &Lab) {
    let hand = user(lab);
    let kept = active(lab);
    let victim = other(lab, kept);
    let before = shell(lab, kept, CONFIGURATION);
    let [sums, _] = make(lab, &hand, kept);
    let resolve = |confirmed: &str| {
        // An emulated node can need more than the usual 10 s for its first report.
        let args =
            format!("run -n {kept} -n {victim} --wait 60 --yes --confirm {confirmed} drbd resolve store --keep {kept}");
        lab.status(&args.split(' ').collect::<Vec<_>>())
    };
    assert_eq!(resolve(kept).0, 64);
    assert_eq!(shell(lab, victim, "drbdadm cstate store").trim(), "StandAlone");
    let (code, text) = resolve(victim);
    assert!(code == 0 && !text.contains("web"), "exit {code}\n{text}");
    check(lab, &hand, kept, &sums, &before);
}

/// Cuts the replication link, and writes to both copies. Returns their checksums, first those of the node with the service.
fn make(lab: &Lab, hand: &Operator, runs: &str) -> [String; 2] {
    let forced = other(lab, runs);
    lab.run(&["link", "down", forced, "1"]);
    hand.terminal.wait("the cut link", SOON, |screen| {
        assert!(!screen.contains("split brain"), "{screen}");
        screen.contains("ha-node-1 Connecting ⇔ ha-node-2 Connecting") && screen.contains("not replicated for")
    });
    let write = |node: &str, at: &str| format!("cd {at}; head -c 2M /dev/urandom >only-on-{node}; sync; {SUMS}; cd /");
    // The write waits for DRBD's fence handler.
    let first = shell(lab, runs, &write(runs, "/srv/store"));
    let maintenance = format!("crm_attribute --node {forced} --name maintenance");
    shell(lab, forced, &format!("{maintenance} --update true; crm_resource --wait"));
    let mounted = "drbdadm primary --force store; mount /dev/drbd0 /mnt";
    let second =
        shell(lab, forced, &format!("{mounted}; {}; umount /mnt; drbdadm secondary store", write(forced, "/mnt")));
    lab.run(&["link", "up", forced, "1"]);
    shell(lab, forced, &format!("{maintenance} --delete; crm_resource --wait"));
    hand.terminal.wait("the split brain", SOON, |screen| screen.contains("split brain, do not fail over"));
    [first, second]
}

/// The service runs on the kept data, the discarded data is in a snapshot, and nothing else has changed.
fn check(lab: &Lab, hand: &Operator, kept: &str, sums: &str, configuration: &str) {
    let victim = other(lab, kept);
    assert_eq!(shell(lab, kept, "drbdadm dstate store").trim(), "UpToDate/UpToDate");
    assert_eq!(shell(lab, kept, &format!("cd /srv/store; {SUMS}")), sums);
    assert_eq!(shell(lab, kept, CONFIGURATION), configuration);
    let saved =
        "mount -t ext4 -o ro /dev/lab/store-before-* /mnt; ls /mnt; umount /mnt; lvremove -y /dev/lab/store-before-*";
    assert!(shell(lab, victim, saved).contains(&format!("only-on-{victim}")));
    for node in lab.nodes {
        until("no snapshot", SOON, || shell(lab, node, "ls /dev/lab") == "store\n");
    }
    hand.terminal.wait_for("HEALTHY", 60);
}
