//! Tests of the behaviour of the simulated cluster. `format_tests` tests the format of its output.

use core::time::Duration;

use crate::pacemaker::xml::Element;
use crate::wire::{Argv, Exit, NodeKey, Output, RunId, Stamp};
use crate::{Fault, FaultTarget, Scenario, Sim};

/// The indexes of the nodes in the scenarios.
pub(crate) const NODE_1: usize = 0;
pub(crate) const NODE_2: usize = 1;
pub(crate) const NODE_3: usize = 2;

const START: Stamp = Stamp::from_secs(1_795_418_384);

/// A simulated cluster, with a log of its output.
pub(crate) struct Bench {
    pub(crate) sim: Sim,
    pub(crate) now: Stamp,
    runs: u64,
    outputs: Vec<(Stamp, RunId, Output)>,
}

impl Bench {
    pub(crate) fn new(scenario: &str, seed: u64) -> Self {
        let scenario = Scenario::named(scenario).unwrap();
        Self { sim: Sim::new(&scenario, seed, START), now: START, runs: 0, outputs: Vec::new() }
    }

    pub(crate) fn start(&mut self, node: &str, args: &[&str]) -> RunId {
        self.runs += 1;
        let argv = Argv::new(args[0]).args(args[1..].iter().copied());
        self.sim.start(RunId(self.runs), &NodeKey::new(node), &argv);
        RunId(self.runs)
    }

    pub(crate) fn watch(&mut self, node: &str, feed: &str) -> RunId {
        self.start(
            node,
            &["env", "LC_ALL=C", "sh", "-c", "…", "hatui-watch", "0123456789abcdef", feed, "-", "document"],
        )
    }

    pub(crate) fn wait(&mut self, milliseconds: u64) {
        self.now = self.now + Duration::from_millis(milliseconds);
        self.outputs.extend(self.sim.advance(self.now));
    }

    /// Runs a command, and returns its output and its end.
    pub(crate) fn run(&mut self, node: &str, args: &[&str]) -> (String, Exit) {
        let run = self.start(node, args);
        for _ in 0..40 {
            self.wait(100);
            if let Some(exit) = self.exit(run) {
                return (self.printed(run), exit);
            }
        }
        panic!("waited 4 s for the end of {args:?} on {node}");
    }

    pub(crate) fn printed(&self, run: RunId) -> String {
        let bytes = self.outputs.iter().filter(|(_, id, _)| *id == run).filter_map(|(_, _, output)| match output {
            Output::Stdout(bytes) => Some(bytes.as_slice()),
            _ => None,
        });
        String::from_utf8(bytes.collect::<Vec<_>>().concat()).unwrap()
    }

    pub(crate) fn exit(&self, run: RunId) -> Option<Exit> {
        self.outputs.iter().find_map(|(_, id, output)| match output {
            Output::Exit(exit) if *id == run => Some(exit.clone()),
            _ => None,
        })
    }

    /// What `crm_mon` shows on a node.
    pub(crate) fn mon(&mut self, node: &str) -> String {
        let (text, _) = self.run(node, &["crm_mon", "-1", "--output-as=xml"]);
        let mut lines = Vec::new();
        // A node that is off prints nothing.
        summarize(&Element::parse(&text).unwrap_or_default(), &mut lines);
        lines.join("\n")
    }

    /// Waits until `crm_mon` on the node shows `text`, and returns the time that took.
    pub(crate) fn wait_until(&mut self, node: &str, text: &str, seconds: u64) -> Duration {
        let began = self.now;
        let mut last = String::new();
        while self.now.since(began).as_secs() < seconds {
            last = self.mon(node);
            if last.contains(text) {
                return self.now.since(began);
            }
        }
        panic!("waited {seconds} s for {text:?} on {node}; last was\n{last}");
    }

    pub(crate) fn inject_fault(&mut self, what: FaultTarget) {
        self.sim.inject(&Fault { what, repairs: false });
    }

    pub(crate) fn repair(&mut self, what: FaultTarget) {
        self.sim.inject(&Fault { what, repairs: true });
    }

    pub(crate) fn fault(&mut self, key: char) {
        let offers = self.sim.fault_menu();
        let offer = offers.iter().find(|offer| offer.key == key);
        let offer = offer.unwrap_or_else(|| panic!("no fault on {key}: {offers:?}"));
        self.sim.inject(&offer.fault.clone());
    }
}

/// A line for each node, each place where a resource runs, each failure and each fencing.
fn summarize(element: &Element, lines: &mut Vec<String>) {
    let attribute = |key: &str| element.get(key).unwrap_or_default();
    let is = |key: &str| element.get(key) == Some("true");
    match element.name.as_str() {
        "current_dc" if !is("present") => lines.push("no DC".to_owned()),
        "current_dc" if !is("with_quorum") => lines.push("without quorum".to_owned()),
        "node" if element.get("online").is_some() => {
            let state = match (is("online"), is("unclean")) {
                (false, true) => "UNCLEAN",
                (false, false) => "offline",
                _ if is("pending") => "pending",
                _ if is("standby") => "standby",
                _ => "online",
            };
            lines.push(format!("{} {state}", attribute("name")));
        }
        "resource" => {
            let failed = if is("failed") { " FAILED" } else { "" };
            let nodes = element.children.iter().filter_map(|node| node.get("name"));
            lines.extend(nodes.map(|node| format!("{}{failed} {} {node}", attribute("id"), attribute("role"))));
        }
        "failure" => lines.push(format!("failed {}", attribute("op_key"))),
        "fence_event" => lines.push(format!("fencing {} {}", attribute("target"), attribute("status"))),
        _ => element.children.iter().for_each(|child| summarize(child, lines)),
    }
}

#[test]
fn healthy_cluster_runs_services_with_one_promoted() {
    let text = Bench::new("two-nodes", 1).mon("ha-node-1");
    assert!(text.contains("ha-node-1 online\nha-node-2 online"), "{text}");
    assert!(text.contains("store Promoted ha-node-1") && text.contains("store Unpromoted ha-node-2"), "{text}");
    assert!(text.contains("web-app Started ha-node-1"), "{text}");
    let text = Bench::new("three-nodes", 1).mon("ha-node-3");
    assert!(text.contains("ping Started ha-node-1\nping Started ha-node-2\nping Started ha-node-3"), "{text}");
    assert!(text.contains("batch Started ha-node-3"), "{text}");
}

#[test]
fn recovery_waits_for_fencing_then_promotes() {
    let mut bench = Bench::new("two-nodes", 1);
    bench.wait(5000);
    bench.inject_fault(FaultTarget::Power(NODE_1));
    let lost = bench.wait_until("ha-node-2", "ha-node-1 UNCLEAN", 10);
    assert!((2..=5).contains(&lost.as_secs()), "{lost:?}");
    bench.wait_until("ha-node-2", "fencing ha-node-1 pending", 5);
    for _ in 0..20 {
        let text = bench.mon("ha-node-2");
        if !text.contains("fencing ha-node-1 pending") {
            break;
        }
        assert!(
            text.contains("store Promoted ha-node-1")
                && text.contains("ha-node-1 UNCLEAN")
                && !text.contains("Starting"),
            "{text}"
        );
    }
    bench.wait_until("ha-node-2", "store Promoted ha-node-2", 5);
    assert!(!bench.mon("ha-node-2").contains("Started ha-node-1"));
    bench.wait_until("ha-node-2", "web-app Started ha-node-2", 8);
}

#[test]
fn group_starts_in_order() {
    let mut bench = Bench::new("two-nodes", 3);
    bench.run("ha-node-1", &["crm_standby", "-N", "ha-node-1", "-v", "on"]);
    let mut started = Vec::new();
    for _ in 0..200 {
        let text = bench.mon("ha-node-2");
        for id in ["store-fs", "web-ip", "web-app"] {
            if text.contains(&format!("{id} Started ha-node-2")) && !started.contains(&id) {
                started.push(id);
            }
        }
    }
    assert_eq!(started, ["store-fs", "web-ip", "web-app"]);
    assert!(bench.mon("ha-node-2").contains("ha-node-1 standby"));
}

#[test]
fn start_on_new_node_waits_for_promotion() {
    let mut bench = Bench::new("two-nodes", 2);
    bench.inject_fault(FaultTarget::Stack(NODE_1));
    for _ in 0..60 {
        let text = bench.mon("ha-node-2");
        if text.contains("store-fs Starting ha-node-2") {
            assert!(text.contains("store Promoted ha-node-2"), "{text}");
        }
        assert!(!text.contains("UNCLEAN"), "{text}");
    }
    bench.wait_until("ha-node-2", "ha-node-1 offline", 5);
}

#[test]
fn the_fenced_node_boots_rejoins_and_is_resynced() {
    let mut bench = Bench::new("two-nodes", 1);
    let feed = bench.watch("ha-node-2", "drbd");
    bench.inject_fault(FaultTarget::Power(NODE_1));
    for _ in 0..80 {
        bench.wait(1000);
        bench.sim.stdin(feed, b"k\n");
    }
    let text = bench.printed(feed);
    let at = |what: &str| text.find(what).unwrap_or_else(|| panic!("no {what} in\n{text}"));
    let order = [
        at("connection:Connecting role:Unknown"),
        at("role:Primary may_promote:no promotion_score:10101"),
        at("replication:WFBitMapS peer-disk:Outdated"),
        at("replication:SyncSource peer-disk:Inconsistent"),
        at("replication:Established peer-disk:UpToDate peer-client:no received:0"),
    ];
    assert!(order.is_sorted(), "{order:?}\n{text}");
    let done = text.lines().filter_map(|line| line.split(" done:").nth(1)?.split(' ').next()?.parse::<f64>().ok());
    let done: Vec<f64> = done.collect();
    assert!(done.len() > 3 && done.is_sorted(), "{done:?}");
    assert!(bench.mon("ha-node-1").contains("ha-node-1 online\nha-node-2 online"));
}

#[test]
fn starting_node_is_alone_then_without_dc_then_member() {
    let mut bench = Bench::new("two-nodes", 1);
    bench.inject_fault(FaultTarget::Stack(NODE_2));
    bench.wait_until("ha-node-1", "ha-node-2 offline", 20);
    bench.repair(FaultTarget::Stack(NODE_2));
    let mut phases = Vec::new();
    for _ in 0..60 {
        let (quorum, _) = bench.run("ha-node-2", &["corosync-quorumtool", "-s"]);
        let text = quorum + &bench.mon("ha-node-2");
        for phase in ["Nodes:            1", "no DC", "ha-node-1 online\nha-node-2 online"] {
            if text.contains(phase) && !phases.contains(&phase) {
                phases.push(phase);
            }
        }
    }
    assert_eq!(phases, ["Nodes:            1", "no DC", "ha-node-1 online\nha-node-2 online"]);
}

#[test]
fn resources_briefly_show_stopped_when_node_joins() {
    let mut bench = Bench::new("two-nodes", 1);
    bench.inject_fault(FaultTarget::Stack(NODE_2));
    bench.wait_until("ha-node-1", "ha-node-2 offline", 20);
    bench.repair(FaultTarget::Stack(NODE_2));
    bench.wait_until("ha-node-1", "ha-node-2 online", 30);
    let text = bench.mon("ha-node-1");
    assert!(text.contains("ha-node-1 online") && !text.contains("web-app"), "{text}");
    bench.wait_until("ha-node-1", "web-app Started ha-node-1", 3);
}

#[test]
fn nodes_starting_together_wait_for_dc_deadtime() {
    let mut bench = Bench::new("two-nodes", 1);
    for node in [NODE_1, NODE_2] {
        bench.inject_fault(FaultTarget::Power(node));
    }
    for node in [NODE_1, NODE_2] {
        bench.repair(FaultTarget::Power(node));
    }
    bench.wait_until("ha-node-2", "no DC", 60);
    let text = bench.mon("ha-node-2");
    for node in ["ha-node-1", "ha-node-2"] {
        assert!(text.contains(&format!("{node} UNCLEAN")), "{text}");
    }
    let waited = bench.wait_until("ha-node-2", "ha-node-1 online\nha-node-2 online", 60);
    assert!(waited.as_secs() >= 10, "{waited:?}");
}

#[test]
fn failing_fencing_keeps_node_unclean_and_logs_attempts() {
    let mut bench = Bench::new("two-nodes", 1);
    bench.inject_fault(FaultTarget::Fencing(NODE_1));
    bench.inject_fault(FaultTarget::Power(NODE_1));
    bench.wait(40_000);
    let text = bench.mon("ha-node-2");
    assert!(text.contains("store-fs Started ha-node-1") && text.contains("ha-node-1 UNCLEAN"), "{text}");
    assert!(text.matches("fencing ha-node-1 failed").count() >= 3, "{text}");
    bench.repair(FaultTarget::Fencing(NODE_1));
    bench.wait_until("ha-node-2", "store Promoted ha-node-2", 20);
    assert!(bench.mon("ha-node-2").contains("fencing ha-node-1 success"));
}

#[test]
fn two_node_split_has_one_fence_race_winner() {
    for seed in 1..6 {
        let mut bench = Bench::new("two-nodes", seed);
        bench.fault('s');
        bench.wait(5000);
        let one = bench.run("ha-node-1", &["corosync-quorumtool", "-s"]).0;
        let two = bench.run("ha-node-2", &["corosync-quorumtool", "-s"]).0;
        let ring = |text: &str| text.lines().find(|line| line.starts_with("Ring ID")).unwrap().to_owned();
        assert_ne!(ring(&one), ring(&two));
        bench.wait(12_000);
        let off = bench.sim.world.machines.iter().filter(|machine| !machine.pacemaker).count();
        assert_eq!(off, 1, "seed {seed}");
    }
}

#[test]
fn a_minority_stops_its_services_and_is_fenced_by_the_majority() {
    let mut bench = Bench::new("three-nodes", 1);
    bench.inject_fault(FaultTarget::Fencing(NODE_3));
    bench.fault('s');
    bench.wait(20_000);
    let (text, exit) = bench.run("ha-node-3", &["corosync-quorumtool", "-s"]);
    assert_eq!(exit, Exit::Code(2));
    assert!(text.contains("Quorate:          No") && text.contains("2 Activity blocked"), "{text}");
    let text = bench.mon("ha-node-3");
    assert!(text.contains("without quorum"), "{text}");
    assert!(text.contains("ha-node-1 UNCLEAN"), "{text}");
    assert!(!text.contains("Started ha-node-3") && !text.contains("romoted ha-node-3"), "{text}");
    bench.repair(FaultTarget::Fencing(NODE_3));
    bench.wait_until("ha-node-1", "batch Started ha-node-2", 20);
}

#[test]
fn crashed_resource_restarts_then_moves_after_three_failures() {
    let mut bench = Bench::new("three-nodes", 1);
    for count in 1..=3 {
        bench.inject_fault(FaultTarget::Resource("batch".to_owned()));
        bench.wait(25_000);
        let (text, _) = bench.run("ha-node-1", &["crm_mon", "-1", "--output-as=xml"]);
        assert!(text.contains(&format!("migration-threshold=\"3\" fail-count=\"{count}\"")), "{text}");
        assert!(text.contains("exitreason=\"batch.service: out of memory, killed\""), "{text}");
        let text = bench.mon("ha-node-1");
        let line = text.lines().find(|line| line.starts_with("batch ")).unwrap();
        assert!(line.contains(" Started "), "{line}");
        assert_eq!(line.contains("ha-node-3"), count < 3, "{line}");
    }
}

#[test]
fn cut_link_shows_on_both_nodes_and_keeps_membership() {
    let mut bench = Bench::new("two-nodes", 1);
    let ring = bench.run("ha-node-1", &["corosync-quorumtool", "-s"]).0;
    bench.fault('l');
    bench.wait(6000);
    for node in ["ha-node-1", "ha-node-2"] {
        let text = bench.run(node, &["sudo", "-n", "/usr/sbin/corosync-cfgtool", "-s"]).0;
        assert_eq!((text.matches("disconnected").count(), text.matches("\tconnected").count()), (1, 1), "{text}");
    }
    let after = bench.run("ha-node-1", &["corosync-quorumtool", "-s"]).0;
    assert_eq!(ring.lines().nth(5), after.lines().nth(5));
    bench.fault('L');
    bench.wait_until("ha-node-2", "UNCLEAN", 10);
}

#[test]
fn drbd_standalone_causes_no_pacemaker_failure() {
    let mut bench = Bench::new("two-nodes", 1);
    bench.fault('d');
    bench.wait(3000);
    let one = bench.run("ha-node-1", &["drbdsetup", "events2", "--now", "--statistics"]).0;
    let two = bench.run("ha-node-2", &["drbdsetup", "events2", "--now", "--statistics"]).0;
    assert!(one.contains("connection:Connecting") && two.contains("connection:StandAlone"), "{one}{two}");
    let text = bench.mon("ha-node-1");
    assert!(text.contains("store Unpromoted ha-node-2") && !text.contains("failed"), "{text}");
    bench.fault('c');
    bench.wait(60_000);
    let two = bench.run("ha-node-2", &["drbdsetup", "events2", "--now", "--statistics"]).0;
    assert!(two.contains("replication:Established peer-disk:UpToDate") && two.contains("out-of-sync:0 "), "{two}");
}

#[test]
fn drbd_prints_file_and_running_configuration() {
    let mut bench = Bench::new("two-nodes", 1);
    let file = bench.run("ha-node-2", &["drbdadm", "dump"]).0;
    let in_force = bench.run("ha-node-2", &["drbdsetup", "show", "--show-defaults"]).0;
    for text in [&file, &in_force] {
        assert!(text.contains("10.10.3.12:") && text.contains("shared-secret") && text.ends_with("}\n\n"), "{text}");
        assert!(!text.contains(char::is_uppercase), "{text}");
    }
    assert!(in_force.contains("node-id\t\t\t1;") && in_force.contains("\"ha-node-1\""), "{in_force}");
}

#[test]
fn split_brain_leaves_both_nodes_standalone_and_up_to_date() {
    let mut bench = Bench::new("two-nodes", 1);
    bench.fault('b');
    bench.wait(1000);
    for node in ["ha-node-1", "ha-node-2"] {
        let text = bench.run(node, &["drbdsetup", "events2", "--now"]).0;
        assert!(text.contains("connection:StandAlone") && text.contains("disk:UpToDate"), "{text}");
    }
    bench.fault('c');
    bench.wait(40_000);
    let text = bench.run("ha-node-2", &["drbdsetup", "events2", "--now"]).0;
    assert!(text.contains("replication:Established peer-disk:UpToDate"), "{text}");
}

#[test]
fn frozen_node_sends_nothing_and_resumes_after_unfreeze() {
    let mut bench = Bench::new("two-nodes", 1);
    let feed = bench.watch("ha-node-2", "pacemaker");
    bench.wait(2000);
    bench.inject_fault(FaultTarget::Hang(NODE_2));
    bench.wait(500);
    let before = bench.printed(feed).len();
    bench.wait(2000);
    assert_eq!(bench.printed(feed).len(), before);
    bench.repair(FaultTarget::Hang(NODE_2));
    bench.wait(4000);
    assert!(bench.printed(feed).len() > before);
    assert!(bench.mon("ha-node-1").contains("ha-node-1 online\nha-node-2 online"));
}

#[test]
fn powered_off_node_refuses_commands_and_loses_streams() {
    let mut bench = Bench::new("two-nodes", 1);
    let feed = bench.watch("ha-node-1", "corosync");
    bench.wait(1000);
    bench.inject_fault(FaultTarget::Fencing(NODE_1));
    bench.inject_fault(FaultTarget::Power(NODE_1));
    bench.wait(8900);
    assert_eq!(bench.exit(feed), None);
    bench.wait(200);
    assert_eq!(bench.exit(feed), Some(Exit::Lost));
    let (_, exit) = bench.run("ha-node-1", &["true"]);
    assert_eq!(exit, Exit::NotStarted("connect to host ha-node-1 port 22: No route to host".into()));
}

#[test]
fn cib_versions_diverge_between_partitions() {
    let mut bench = Bench::new("three-nodes", 1);
    let ask = |bench: &mut Bench, node: &str| bench.run(node, &["cibadmin", "-Q", "-n"]).0;
    assert_eq!(ask(&mut bench, "ha-node-1"), ask(&mut bench, "ha-node-3"));
    bench.inject_fault(FaultTarget::Fencing(NODE_3));
    bench.fault('s');
    bench.wait(15_000);
    bench.run("ha-node-1", &["crm_standby", "-N", "ha-node-1", "-v", "on"]);
    bench.wait(8000);
    assert_ne!(ask(&mut bench, "ha-node-1"), ask(&mut bench, "ha-node-3"));
    assert!(ask(&mut bench, "ha-node-1").contains("epoch=\"25\""));
    assert!(ask(&mut bench, "ha-node-3").contains("have-quorum=\"0\""));
}

#[test]
fn the_same_seed_and_calls_give_the_same_bytes() {
    let play = |seed| {
        let mut bench = Bench::new("three-nodes", seed);
        for feed in ["pacemaker", "corosync", "drbd"] {
            bench.watch("ha-node-1", feed);
        }
        bench.wait(3000);
        bench.fault('k');
        bench.wait(15_000);
        bench.outputs
    };
    assert_eq!(play(5), play(5));
    assert_ne!(play(5), play(6));
}

#[test]
fn nothing_is_started_anywhere_while_a_node_waits_to_be_fenced() {
    let mut bench = Bench::new("three-nodes", 1);
    bench.inject_fault(FaultTarget::Fencing(NODE_1));
    bench.inject_fault(FaultTarget::Power(NODE_1));
    bench.wait_until("ha-node-3", "UNCLEAN", 10);
    bench.inject_fault(FaultTarget::Resource("batch".to_owned()));
    bench.wait(20_000);
    let text = bench.mon("ha-node-3");
    assert!(text.contains("failed batch_monitor_10000") && !text.contains("\nbatch "), "{text}");
    bench.repair(FaultTarget::Fencing(NODE_1));
    bench.wait_until("ha-node-3", "batch Started ha-node-3", 20);
}

#[test]
fn output_is_independent_of_time_step() {
    let play = |step: u64| {
        let mut bench = Bench::new("two-nodes", 9);
        bench.watch("ha-node-2", "pacemaker");
        bench.inject_fault(FaultTarget::Power(NODE_1));
        (0..12_000 / step).for_each(|_| bench.wait(step));
        bench.outputs
    };
    assert_eq!(play(10), play(12_000));
}

#[test]
fn clean_stop_moves_services_without_fencing() {
    let mut bench = Bench::new("three-nodes", 1);
    bench.inject_fault(FaultTarget::Stack(NODE_1));
    bench.wait_until("ha-node-2", "ha-node-1 offline", 20);
    bench.wait_until("ha-node-2", "nfs-ip Started ha-node-2", 20);
    assert!(!bench.mon("ha-node-2").contains("fencing"));
    bench.repair(FaultTarget::Stack(NODE_1));
    bench.wait_until("ha-node-1", "ha-node-1 online\nha-node-2 online\nha-node-3 online", 20);
}

#[test]
fn offered_faults_have_unique_keys_and_follow_state() {
    let mut bench = Bench::new("three-nodes", 1);
    let keys = |bench: &Bench| bench.sim.faults().iter().map(|offer| offer.key).collect::<Vec<char>>();
    let mut sorted = keys(&bench);
    sorted.sort_unstable();
    sorted.dedup();
    assert_eq!(sorted.len(), keys(&bench).len());
    assert!(keys(&bench).contains(&'s') && !keys(&bench).contains(&'h'));
    bench.fault('s');
    assert!(keys(&bench).contains(&'h') && !keys(&bench).contains(&'s'));
}
