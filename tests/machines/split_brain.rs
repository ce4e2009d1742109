//! A real split brain under Pacemaker, and its resolution.

use std::time::Duration;

use super::{active_node, other_node, shell, until, user};
use hatui_test_harness::lab::Lab;
use hatui_test_harness::operator::Operator;

const TIMEOUT: Duration = Duration::from_mins(3);

/// The checksums of all files in a directory.
const SUMS: &str = "find . -type f | sort | xargs sha256sum";

/// Prints the configuration, which the resolution must not change.
const CONFIGURATION: &str = "cibadmin -Q -o resources; cibadmin -Q -o constraints; cat /etc/drbd.d/store.res";

/// Resolves a split brain by keys, and keeps the data of the node that does not run the service.
pub(super) fn service_moves(lab: &Lab) {
    let mut operator = user(lab);
    let victim = active_node(lab);
    let kept = other_node(lab, victim);
    let before = shell(lab, kept, CONFIGURATION);
    let [_, sums] = cause_split_brain(lab, &operator, victim);
    let audited = operator.audit().len();

    operator.terminal.keys("6g");
    operator.terminal.wait_for_stable_screen();
    operator.terminal.keys("d");
    operator.terminal.wait("the evidence", TIMEOUT, |screen| {
        ["either choice loses data", "Promoted, runs web", "/srv/store", "both been Primary"]
            .iter()
            .all(|text| screen.contains(text))
    });
    operator.terminal.keys("f");
    operator.terminal.wait("the newest files of each copy", TIMEOUT, |screen| {
        let first = |node: &str| screen.split_once(&format!("Newest files on {node}:"))?.1.lines().nth(1);
        lab.nodes.iter().all(|node| first(node).is_some_and(|line| line.contains(&format!("only-on-{node}"))))
    });
    operator.terminal.keys(if kept == lab.nodes[0] { "\t\r" } else { "\t\t\r" });
    operator.type_name(victim, kept);
    assert_eq!(operator.audit().len(), audited, "the wrong name was accepted");
    operator.type_name(victim, victim);
    let verdict = operator.verdict(&format!("end the split brain of store, keep {kept}"), TIMEOUT * 2);
    assert!(verdict.first.contains(": done in"), "{}", verdict.page);
    eprintln!("       {}", verdict.first);
    check(lab, &operator, kept, &sums, &before);
}

/// Resolves a split brain by a command, and keeps the data of the node that runs the service.
pub(super) fn service_stays(lab: &Lab) {
    let operator = user(lab);
    let kept = active_node(lab);
    let victim = other_node(lab, kept);
    let before = shell(lab, kept, CONFIGURATION);
    let [sums, _] = cause_split_brain(lab, &operator, kept);
    let resolve = |confirmed: &str| {
        // An emulated node can need more than the usual 10 s for its first report.
        let args =
            format!("run -n {kept} -n {victim} --wait 60 --yes --confirm {confirmed} drbd resolve store --keep {kept}");
        lab.run_hatui(&args.split(' ').collect::<Vec<_>>())
    };
    assert_eq!(resolve(kept).0, 64);
    assert_eq!(shell(lab, victim, "drbdadm cstate store").trim(), "StandAlone");
    let (code, text) = resolve(victim);
    assert!(code == 0 && !text.contains("web"), "exit {code}\n{text}");
    check(lab, &operator, kept, &sums, &before);
}

/// Cuts the replication link, and writes to both copies. Returns their checksums, first those of the node with the service.
fn cause_split_brain(lab: &Lab, operator: &Operator, primary: &str) -> [String; 2] {
    let forced = other_node(lab, primary);
    lab.run(&["link", "down", forced, "1"]);
    operator.terminal.wait("the cut link", TIMEOUT, |screen| {
        assert!(!screen.contains("split brain"), "{screen}");
        screen.contains("ha-node-1 Connecting ⇔ ha-node-2 Connecting") && screen.contains("not replicated for")
    });
    let write = |node: &str, at: &str| format!("cd {at}; head -c 2M /dev/urandom >only-on-{node}; sync; {SUMS}; cd /");
    // The write waits for DRBD's fence handler.
    let first = shell(lab, primary, &write(primary, "/srv/store"));
    let maintenance = format!("crm_attribute --node {forced} --name maintenance");
    shell(lab, forced, &format!("{maintenance} --update true; crm_resource --wait"));
    let mounted = "drbdadm primary --force store; mount /dev/drbd0 /mnt";
    let second =
        shell(lab, forced, &format!("{mounted}; {}; umount /mnt; drbdadm secondary store", write(forced, "/mnt")));
    lab.run(&["link", "up", forced, "1"]);
    shell(lab, forced, &format!("{maintenance} --delete; crm_resource --wait"));
    operator.terminal.wait("the split brain", TIMEOUT, |screen| screen.contains("split brain, do not fail over"));
    [first, second]
}

/// The service runs on the kept data, the discarded data is in a snapshot, and nothing else has changed.
fn check(lab: &Lab, operator: &Operator, kept: &str, sums: &str, configuration: &str) {
    let victim = other_node(lab, kept);
    assert_eq!(shell(lab, kept, "drbdadm dstate store").trim(), "UpToDate/UpToDate");
    assert_eq!(shell(lab, kept, &format!("cd /srv/store; {SUMS}")), sums);
    assert_eq!(shell(lab, kept, CONFIGURATION), configuration);
    let saved =
        "mount -t ext4 -o ro /dev/lab/store-before-* /mnt; ls /mnt; umount /mnt; lvremove -y /dev/lab/store-before-*";
    assert!(shell(lab, victim, saved).contains(&format!("only-on-{victim}")));
    for node in lab.nodes {
        until("no snapshot", TIMEOUT, || shell(lab, node, "ls /dev/lab") == "store\n");
    }
    operator.terminal.wait_for("HEALTHY", 60);
}
