//! The change of the token and the replacement of a disk, on a pair that was made by hand, with an interruption at any step.

use std::time::Duration;

use hatui_base::wire::Argv;
use hatui_provision::repair::{DiskReplacement, Repair, TokenChange, describe_for_repair};
use hatui_provision::spec::Spec;
use hatui_provision::{Erasure, Machine};
use hatui_sim::machines::{HandMade, SimulatedMachines, StepFault};
use hatui_ui::report::provision::checks_text;
use proptest::prelude::*;
use proptest::sample::select;

use super::completion::{Site, machines, read, run};
use super::deployment::{Deployment, End, Interruption, Task};
use super::{START, cases, interruption, provision_fixtures, repair};

mod locks;
mod others;

const COROSYNC: &str = "/etc/corosync/corosync.conf";
const SIZE: u64 = 4 << 30;
const FIRST: &str = "ha-node-1";
const SECOND: &str = "ha-node-2";

fn deploy(mut world: SimulatedMachines, repair: Repair, order: u64) -> Deployment {
    let keys = provision_fixtures::facts([Machine::default(), Machine::default()]).fresh;
    let spec = Spec::of(&describe_for_repair(&read(&mut world))).unwrap();
    let mut deployment = Deployment::new(spec, world, keys, order);
    deployment.task = Task::Repair(repair);
    deployment
}

/// A pair with fencing, whose service runs under Pacemaker on the first node.
pub(super) fn completed() -> SimulatedMachines {
    let mut deployment = Site::with(&["service"]).start();
    assert_eq!(deployment.apply(None), End::Done);
    deployment.world
}

/// A pair with more lines in the section `totem`.
fn with_totem(lines: &str) -> SimulatedMachines {
    let mut made = HandMade::default();
    made.corosync = made.corosync.replace("transport: udpu", &format!("# keep me\n  transport: knet\n{lines}"));
    made.build(START)
}

fn token(token: u64) -> TokenChange {
    TokenChange { token, consensus: None, allows_lower: false }
}

fn files(world: &mut SimulatedMachines) -> [String; 2] {
    machines(world).map(|machine| machine.text(COROSYNC).unwrap().to_owned())
}

fn edit(world: &mut SimulatedMachines, node: usize, old: &str, new: &str) {
    let text = files(world)[node].replace(old, new);
    write(world, node, COROSYNC, text.as_bytes());
}

fn write(world: &mut SimulatedMachines, node: usize, path: &str, content: &[u8]) {
    let command = Argv::new("hatui-step").args(["by hand", "write", "644", path]);
    world.run(HandMade::NODES[node], &command, content);
    world.forget_written_files();
}

#[track_caller]
pub(super) fn assert_refused(mut deployment: Deployment, parts: &[&str]) {
    let end = deployment.apply(None);
    let End::Refused(checks) = &end else { panic!("{}", deployment.history(&end)) };
    let text = checks_text(checks);
    assert!(parts.iter().all(|part| text.contains(part)) && deployment.steps() == 0, "{text}");
}

#[test]
fn token_is_set_on_all_nodes_with_its_version_and_undone() {
    let mut deployment = deploy(with_totem("  config_version: 7"), Repair::Token(token(5000)), 0);
    let (before, undo) = (files(&mut deployment.world), token(5000).undo(&deployment.read()));
    assert_eq!(deployment.apply(None), End::Done);
    let preview = checks_text(&deployment.plans().next().unwrap().checks);
    assert!(preview.contains("after 11 s instead of 6.6 s"), "{preview}");
    let wanted = before[0].replace("config_version: 7", "config_version: 8\n  token: 5000");
    assert_eq!(files(&mut deployment.world), [wanted.clone(), wanted]);
    for machine in machines(&mut deployment.world) {
        assert_eq!(machine.corosync_values["runtime.config.totem.interface.0.knet_ping_timeout"], "2500");
    }

    assert_eq!(undo.unwrap(), ["3000", "--confirm", "lower-token"]);
    assert_refused(deploy(deployment.world.clone(), Repair::Token(token(3000)), 0), &["--confirm lower-token"]);
    deployment.task = Task::Repair(Repair::Token(TokenChange { allows_lower: true, ..token(3000) }));
    assert_eq!(deployment.apply(None), End::Done);
    assert_eq!(machines(&mut deployment.world)[1].corosync_report().unwrap().timers, Some([3000, 3600]));
}

#[test]
fn token_is_refused_where_a_reload_could_harm() {
    let refused = |world, change, parts: &[&str]| assert_refused(deploy(world, Repair::Token(change), 0), parts);
    for (old, new, key) in [
        ("votequorum", "votequorum\n  two_node: 1", "quorum.two_node"),
        ("  secauth: off\n", "", "totem.secauth"),
        ("nodeid: 2", "nodeid: 3", "nodelist.node.1.nodeid"),
        ("version: 2", "version: 2\n  token: 9000", "totem.token"),
    ] {
        let mut world = with_totem("");
        edit(&mut world, 1, old, new);
        refused(world, token(5000), &[SECOND, key]);
    }
    let mut world = with_totem("");
    run(&mut world, SECOND, "systemctl stop pacemaker");
    refused(world, token(5000), &["is not online"]);
    refused(with_totem("  consensus: 3600"), token(5000), &["--consensus 6000"]);
    refused(with_totem("  key: c2VjcmV0"), token(5000), &["the key of the cluster"]);
    refused(completed(), token(40_000), &["DRBD store waits only 90 s"]);
}

#[test]
fn restore_leaves_out_a_dead_node_and_reloads_no_member_that_it_cannot_read() {
    let mut deployment = deploy(with_totem(""), Repair::Token(token(5000)), 0);
    let before = deployment.read();
    assert_eq!(deployment.apply(None), End::Done);
    let restore = Repair::Token(token(5000)).after_failure(&before, &deployment.ended_steps).unwrap();
    deployment.task = Task::Repair(restore.clone());

    deployment.world.fail_reads(SECOND, Some(hatui_sim::machines::ReadFault::Truncated));
    assert!(matches!(deployment.apply(None), End::Refused(_)));
    deployment.world.cut_power(SECOND);
    assert_eq!(deployment.apply(None), End::Done);
    let facts = deployment.read();
    let Repair::RestoreToken(restore) = restore else { panic!("{restore:?}") };
    assert_eq!(restore.unrestored(&facts), [1]);
    assert_eq!(facts.nodes[0].read().unwrap().corosync_report(), before.nodes[0].read().unwrap().corosync_report());
}

/// What has happened to the node with the new disk.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Circumstance {
    /// DRBD runs without a disk.
    HotSwap,
    Rebooted,
    /// The new disk has a signature, and its owner allows erasing it, or does not.
    Data(&'static str, bool),
    Smaller,
    /// The copy is still there, under another name.
    Renumbered,
    /// The node had the newest data, and its peer has come back alone.
    StalePeer,
    /// The operator names the node with the good copy.
    SwappedNames,
}

fn circumstance() -> impl Strategy<Value = Circumstance> {
    use Circumstance::{Data, HotSwap, Rebooted, Renumbered, Smaller, StalePeer, SwappedNames};
    let with_data =
        ["ext4", "LVM2_member", "gpt", "drbd"].into_iter().flat_map(|kind| [Data(kind, true), Data(kind, false)]);
    select(with_data.chain([HotSwap, Rebooted, Smaller, Renumbered, StalePeer, SwappedNames]).collect::<Vec<_>>())
}

fn disk_deployment(circumstance: Circumstance, order: u64) -> Deployment {
    let mut world = completed();
    match circumstance {
        Circumstance::Rebooted => assert!(world.replace_disk(SECOND)),
        Circumstance::Renumbered => world.renumber_disks(SECOND),
        Circumstance::Smaller => world.hot_swap_disk(SECOND, SIZE - 4096),
        Circumstance::StalePeer => {
            world.cut_power(FIRST);
            world.advance(Duration::from_mins(1));
            run(&mut world, SECOND, "true");
            world.cut_power(SECOND);
            world.swap_disks(SECOND);
            world.repair(FIRST);
            world.repair(SECOND);
        }
        _ => world.hot_swap_disk(SECOND, SIZE),
    }
    world.advance(Duration::from_mins(2));

    let node = if circumstance == Circumstance::SwappedNames { FIRST } else { SECOND };
    let replacement = DiskReplacement { resource: "store".to_owned(), node: node.to_owned() };
    let mut deployment = deploy(world, Repair::Disk(replacement), order);
    if let Circumstance::Data(signature, is_allowed) = circumstance {
        assert!(deployment.world.add_signature(SECOND, "/dev/vdb", signature));
        if is_allowed {
            deployment.allowed =
                vec![Erasure::of(SECOND, machines(&mut deployment.world)[1].disk("/dev/vdb").unwrap())];
            deployment.world.confirm(SECOND, "/dev/vdb");
        }
    }
    deployment
}

/// Runs a repair with an interruption, and then to its end.
pub(super) fn run_through(deployment: &mut Deployment, (at, interruption): (usize, Interruption)) -> End {
    let end = deployment.apply(Some((at, interruption)));
    if end != End::Interrupted {
        return end;
    }
    repair(deployment, interruption);
    deployment.world.advance(Duration::from_mins(2));
    deployment.apply(None)
}

fn check_disk(circumstance: Circumstance, interruption: (usize, Interruption), order: u64) {
    let mut deployment = disk_deployment(circumstance, order);
    let outages = deployment.world.outages();
    let end = run_through(&mut deployment, interruption);
    let history = deployment.history(&end);
    assert!(deployment.world.violations().is_empty() && deployment.world.outages() == outages, "{history}");
    let cause = match circumstance {
        Circumstance::Data(_, false) => "is not blank",
        Circumstance::Smaller => "is too small",
        Circumstance::Renumbered => "the disks may have other numbers now",
        Circumstance::StalePeer => "may have the newest data",
        Circumstance::SwappedNames => return assert!(end == End::Done && deployment.steps() == 0, "{history}"),
        Circumstance::HotSwap | Circumstance::Rebooted | Circumstance::Data(_, true) => {
            assert_eq!(end, End::Done, "{history}");
            deployment.world.cut_power(FIRST);
            deployment.world.advance(Duration::from_mins(1));
            // The first disk goes, so only the new copy can have all writes.
            assert!(deployment.world.replace_disk(FIRST), "{history}");
            return;
        }
    };
    assert!(matches!(end, End::Refused(_)) && history.contains(cause) && deployment.steps() == 0, "{history}");
}

#[test]
fn disk_is_filled_although_hatui_is_killed_after_each_step() {
    for circumstance in [Circumstance::HotSwap, Circumstance::Rebooted, Circumstance::Data("ext4", true)] {
        for step in 0..7 {
            check_disk(circumstance, (step, Interruption::Killed), 0);
        }
    }
}

#[test]
fn no_disk_is_written_that_may_not_be() {
    use Circumstance::{Data, Renumbered, Smaller, StalePeer, SwappedNames};
    for circumstance in [Data("ext4", false), Data("drbd", false), Smaller, Renumbered, StalePeer, SwappedNames] {
        check_disk(circumstance, (99, Interruption::Killed), 0);
    }
}

proptest! {
    #![proptest_config(cases())]

    #[test]
    fn new_disk_loses_no_write(circumstance in circumstance(), (at, fault) in interruption(), order: u64) {
        check_disk(circumstance, (at % 7, fault), order);
    }

    #[test]
    fn interrupted_token_is_finished_or_restored((at, fault) in interruption(), order: u64, goes_on: bool) {
        let mut deployment = deploy(with_totem("  config_version: 7"), Repair::Token(token(5000)), order);
        let (before, texts) = (deployment.read(), files(&mut deployment.world));
        let fault = if matches!(fault, Interruption::Fault(StepFault::FullDisk)) { Interruption::Fault(StepFault::Fails) } else { fault };
        deployment.apply(Some((at % 8, fault)));
        repair(&mut deployment, fault);
        deployment.world.advance(Duration::from_mins(2));
        let next = if goes_on { Some(Repair::Token(token(5000))) } else { Repair::Token(token(5000)).after_failure(&before, &deployment.ended_steps) };
        let end = next.map_or(End::Done, |repair| {
            deployment.task = Task::Repair(repair);
            deployment.apply(None)
        });
        prop_assert_eq!(&end, &End::Done, "{}", deployment.history(&end));

        let after = files(&mut deployment.world);
        prop_assert!(after[0] == after[1] && (goes_on || after == texts), "{after:?}");
        for report in machines(&mut deployment.world).map(|machine| machine.corosync_report().unwrap()) {
            prop_assert!(report.differing_keys.is_empty());
            prop_assert_eq!(report.timers.unwrap()[0], if goes_on { 5000 } else { 3000 });
        }
    }
}
