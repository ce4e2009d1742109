//! Tests that the output of the simulated tools has the format of the real ones; and the frames of the watcher.

use std::collections::BTreeMap;

use super::world::{Bench, NODE_2};
use crate::pacemaker::xml::Element;
use crate::wire::{Exit, RunId};
use crate::{FaultTarget, Scenario};

/// Elements of `crm_mon --output-as=xml` with the attributes they were seen with, in this order; `?` may be absent.
/// From documents of a three-node cluster with Pacemaker 2.1.5 on Debian 12, healthy and with 34 kinds of faults.
const CRM_MON: [(&str, &str); 27] = [
    ("pacemaker-result", "api-version request"),
    ("pacemakerd", "sys_from state last_updated"),
    ("stack", "type"),
    ("current_dc", "present version? name? id? with_quorum? mixed_version?"),
    ("last_update", "time"),
    ("last_change", "time user client origin"),
    ("nodes_configured", "number"),
    ("resources_configured", "number disabled blocked"),
    (
        "cluster_options",
        "stonith-enabled symmetric-cluster no-quorum-policy maintenance-mode stop-all-resources stonith-timeout-ms \
         priority-fencing-delay-ms",
    ),
    (
        "nodes/node",
        "name id online standby standby_onfail maintenance pending unclean health feature_set? shutdown expected_up is_dc \
         resources_running type",
    ),
    ("group", "id number_resources managed disabled"),
    ("clone", "id multi_state unique managed disabled failed failure_ignored"),
    (
        "resource",
        "id resource_agent role target_role? active orphaned blocked managed failed failure_ignored nodes_running_on",
    ),
    ("resource/node", "name id cached"),
    ("node_attributes/node", "name"),
    ("attribute", "name value expected?"),
    ("node_history/node", "name"),
    ("resource_history", "id orphan migration-threshold fail-count? last-failure?"),
    ("operation_history", "call task rc rc_text interval? last-rc-change exec-time queue-time"),
    ("failure", "op_key node exitstatus exitreason exitcode call status last-rc-change queued exec interval task"),
    ("fence_event", "action target client origin status extended-status? delegate? completed?"),
    ("ban", "id resource node weight promoted-only master_only"),
    ("status", "code message"),
    ("error", ""),
    ("nodes", ""),
    ("resources", ""),
    ("summary", ""),
];

/// The sections of the document in the order in which they are emitted.
const SECTIONS: [&str; 10] = [
    "pacemakerd",
    "summary",
    "nodes",
    "resources",
    "node_attributes",
    "node_history",
    "failures",
    "fence_history",
    "bans",
    "status",
];

/// Checks the attributes of an element, and all below it.
fn check(parent: &str, element: &Element) {
    let long = format!("{parent}/{}", element.name);
    let known = CRM_MON.iter().find(|(name, _)| *name == long || *name == element.name);
    let mut given = element.attributes.iter().map(|(key, _)| key.as_str()).peekable();
    for key in known.map_or("", |(_, known)| *known).split_whitespace() {
        let (key, optional) = key.strip_suffix('?').map_or((key, false), |key| (key, true));
        let present = given.next_if_eq(&key).is_some();
        assert!(present || optional, "{long}: {key} missing or out of place in {element}");
    }
    assert_eq!(given.next(), None, "{long}: {element}");
    element.children.iter().for_each(|child| check(&element.name, child));
}

fn check_crm_mon(text: &str) {
    let document = Element::parse(text).unwrap();
    check("", &document);
    let position = |section: &Element| SECTIONS.iter().position(|name| *name == section.name).unwrap();
    assert!(document.children.iter().map(position).is_sorted(), "{text}");
}

#[test]
fn crm_mon_xml_matches_real_format_under_faults() {
    // One after the other, the scenarios would run on alone after all other tests.
    std::thread::scope(|scope| {
        for name in Scenario::names() {
            scope.spawn(move || check_documents_under_faults(name));
        }
    });
}

fn check_documents_under_faults(name: &str) {
    for keys in ["", "k", "s", "zs", "a", "1k", "2a", "3s", "x", "l", "d", "b"] {
        let mut bench = Bench::new(name, 4);
        for key in keys.chars() {
            if bench.sim.faults().iter().any(|offer| offer.key == key) {
                bench.fault(key);
            }
            bench.wait(300);
        }
        // The same document passes the same checks.
        let mut checked = std::collections::BTreeSet::new();
        for _ in 0..12 {
            for node in bench.sim.nodes() {
                let mon =
                    bench.start(node.as_str(), &["crm_mon", "-1", "--output-as=xml", "-r", "-R", "--fence-history=3"]);
                let cib = bench.start(node.as_str(), &["cibadmin", "-Q"]);
                bench.wait(150);
                let (shown, cib) = (bench.printed(mon), bench.printed(cib));
                if !shown.is_empty() && checked.insert(shown.clone()) {
                    check_crm_mon(&shown);
                }
                if !cib.is_empty() && checked.insert(cib.clone()) {
                    assert_eq!(Element::parse(&cib).unwrap().name, "cib", "{cib}");
                }
            }
            bench.wait(2600);
        }
    }
}

#[test]
fn tools_fail_like_real_ones_when_stack_is_stopped() {
    let mut bench = Bench::new("two-nodes", 1);
    bench.inject_fault(FaultTarget::Stack(NODE_2));
    bench.wait(10_000);
    let (text, exit) = bench.run("ha-node-2", &["crm_mon", "-1", "--output-as=xml"]);
    assert_eq!(exit, Exit::Code(102));
    let expected = "<pacemaker-result api-version=\"2.25\" request=\"crm_mon -1 --output-as=xml\">\n  \
        <status code=\"102\" message=\"Not connected\">\n    <errors>\n      \
        <error>error: Could not connect to launcher: Connection refused</error>\n      \
        <error>crm_mon: Connection to cluster failed: Connection refused</error>\n    \
        </errors>\n  </status>\n</pacemaker-result>\n";
    assert_eq!(text, expected);
    assert_eq!(bench.run("ha-node-2", &["corosync-cfgtool", "-s"]).1, Exit::Code(1));
    assert_eq!(bench.run("ha-node-2", &["cibadmin", "-Q", "-n"]).1, Exit::Code(102));
}

#[test]
fn corosync_output_matches_real_tools() {
    let mut bench = Bench::new("two-nodes", 1);
    // Corosync 3.1.7, two_node, knet with two links; names, addresses and ring are the scenario's.
    let quorum = "Quorum information\n------------------\nDate:             Mon Nov 23 07:19:44 2026\n\
        Quorum provider:  corosync_votequorum\nNodes:            2\nNode ID:          1\nRing ID:          1.1f\n\
        Quorate:          Yes\n\nVotequorum information\n----------------------\nExpected votes:   2\n\
        Highest expected: 2\nTotal votes:      2\nQuorum:           1  \nFlags:            2Node Quorate WaitForAll \n\n\
        Membership information\n----------------------\n    Nodeid      Votes Name\n         1          1 ha-node-1 (local)\n         \
        2          1 ha-node-2\n";
    assert_eq!(bench.run("ha-node-1", &["corosync-quorumtool", "-s"]).0, quorum);
    let links = "Local node ID 1, transport knet\nLINK ID 0 udp\n\taddr\t= 10.10.1.11\n\tstatus:\n\t\tnodeid:          1:\tlocalhost\n\
        \t\tnodeid:          2:\tconnected\nLINK ID 1 udp\n\taddr\t= 10.10.2.11\n\tstatus:\n\t\tnodeid:          1:\tlocalhost\n\
        \t\tnodeid:          2:\tconnected\n";
    assert_eq!(bench.run("ha-node-1", &["corosync-cfgtool", "-s"]).0, links);
    let reach = "Local node ID 1, transport knet\nnodeid: 2 reachable\n   \
        LINK: 0 udp (10.10.1.11->10.10.1.12) enabled connected mtu: 1397\n   \
        LINK: 1 udp (10.10.2.11->10.10.2.12) enabled connected mtu: 1397\n\n";
    assert_eq!(bench.run("ha-node-1", &["corosync-cfgtool", "-n"]).0, reach);
    let stats = bench.run("ha-node-1", &["corosync-cmapctl", "-m", "stats", "stats.knet."]).0;
    let values = stats.lines().filter_map(|line| line.strip_prefix("stats.knet.node2.link0."));
    let keys: Vec<&str> = values.map(|line| line.split(" = ").next().unwrap()).collect();
    let known =
        "connected (u8), down_count (u32), latency_ave (u32), latency_max (u32), latency_samples (u32), mtu (u32)";
    assert_eq!(keys.join(", "), known);
}

#[test]
fn events2_has_the_keys_of_drbd_9() {
    let mut bench = Bench::new("two-nodes", 1);
    let text = bench.run("ha-node-1", &["sudo", "-n", "/usr/sbin/drbdsetup", "events2", "--now", "--statistics"]).0;
    let keys = |line: &str| {
        line.split(' ').skip(2).map(|field| field.split(':').next().unwrap().to_owned()).collect::<Vec<_>>()
    };
    // DRBD 9.2.18 with drbd-utils 9.22, one volume, established.
    let known = [
        "name role suspended force-io-failures write-ordering may_promote promotion_score",
        "name peer-node-id conn-name connection role congested ap-in-flight rs-in-flight",
        "name volume minor backing_dev disk client quorum size read written al-writes bm-writes upper-pending lower-pending \
         al-suspended blocked",
        "name peer-node-id conn-name volume replication peer-disk peer-client resync-suspended received sent out-of-sync \
         pending unacked",
        "name peer-node-id conn-name local peer established",
    ];
    let lines: Vec<&str> = text.lines().collect();
    assert_eq!(lines.last(), Some(&"exists -"));
    for (line, known) in lines.iter().zip(known) {
        assert_eq!(keys(line), known.split(' ').collect::<Vec<_>>(), "{line}");
    }
}

/// The frames of a feed in order: kind and payload; lines between frames are of the kind `""`.
fn frames(text: &str) -> Vec<(String, String)> {
    let mut frames = Vec::new();
    let mut rest = text;
    while let Some((line, after)) = rest.split_once('\n') {
        rest = after;
        let Some(head) = line.strip_prefix("@hatui 0123456789abcdef ") else {
            frames.push((String::new(), line.to_owned()));
            continue;
        };
        let mut payload = String::new();
        if let Some((_, bytes)) = head.split_once(" bytes=") {
            let (body, after) = rest.split_at(bytes.parse().unwrap());
            payload = body.to_owned();
            rest = after.strip_prefix('\n').unwrap();
        }
        frames.push((head.split(' ').next().unwrap().to_owned(), payload));
    }
    assert_eq!(rest, "");
    frames
}

fn counts(text: &str) -> BTreeMap<String, usize> {
    let mut counts = BTreeMap::new();
    for (kind, _) in frames(text) {
        *counts.entry(kind).or_insert(0) += 1;
    }
    counts
}

fn send_each_second(bench: &mut Bench, run: RunId, line: &str, seconds: u64) {
    for _ in 0..seconds {
        bench.wait(1000);
        bench.sim.stdin(run, format!("{line}\n").as_bytes());
    }
}

#[test]
fn idle_cluster_sends_one_document_then_only_beats() {
    let mut bench = Bench::new("three-nodes", 1);
    let run = bench.watch("ha-node-2", "pacemaker");
    send_each_second(&mut bench, run, "k", 60);
    let counts = counts(&bench.printed(run));
    for kind in ["hello", "cib", "document", "constraints", "options", "attributes"] {
        assert_eq!(counts.get(kind), Some(&1), "{kind}: {counts:?}");
    }
    assert!(counts["beat"] >= 58, "{counts:?}");
    assert_eq!(counts.len(), 7, "{counts:?}");
}

#[test]
fn consecutive_documents_differ() {
    let mut bench = Bench::new("two-nodes", 1);
    let run = bench.watch("ha-node-2", "pacemaker");
    send_each_second(&mut bench, run, "k", 3);
    bench.fault('k');
    send_each_second(&mut bench, run, "k", 60);
    let documents: Vec<String> =
        frames(&bench.printed(run)).into_iter().filter(|(kind, _)| kind == "document").map(|(_, text)| text).collect();
    assert!(documents.len() > 10, "{}", documents.len());
    let stable = |text: &str| {
        let lines = text.lines().filter(|line| !line.contains("<last_update") && !line.contains("<pacemakerd"));
        lines.collect::<String>()
    };
    assert!(documents.windows(2).all(|pair| stable(&pair[0]) != stable(&pair[1])));
}

#[test]
fn header_feed_sends_documents_on_request() {
    let mut bench = Bench::new("two-nodes", 1);
    let args = ["env", "sh", "-c", "…", "hatui-watch", "0123456789abcdef", "pacemaker", "-", "header"];
    let run = bench.start("ha-node-1", &args);
    send_each_second(&mut bench, run, "k", 3);
    assert_eq!(counts(&bench.printed(run)).get("document"), None);
    send_each_second(&mut bench, run, "d", 1);
    bench.wait(500);
    assert_eq!(counts(&bench.printed(run)).get("document"), Some(&1));
}

#[test]
fn watcher_exits_after_20_s_without_keepalive() {
    for feed in ["pacemaker", "corosync", "drbd"] {
        let mut bench = Bench::new("two-nodes", 1);
        let run = bench.watch("ha-node-1", feed);
        bench.wait(10_000);
        bench.sim.stdin(run, b"k\n");
        bench.wait(19_900);
        assert_eq!(bench.exit(run), None);
        bench.wait(200);
        assert_eq!(bench.exit(run), Some(Exit::Code(0)));
        assert!(bench.printed(run).ends_with("bye why=keepalive\n"));
    }
}

#[test]
fn corosync_feed_reports_cut_link_once() {
    let mut bench = Bench::new("two-nodes", 1);
    let run = bench.watch("ha-node-1", "corosync");
    send_each_second(&mut bench, run, "k", 3);
    bench.fault('l');
    send_each_second(&mut bench, run, "k", 10);
    let counts = counts(&bench.printed(run));
    assert_eq!((counts["links"], counts["reach"], counts["quorum"]), (2, 2, 1), "{counts:?}");
}

#[test]
fn drbd_feed_sends_statistics_only_on_request() {
    let mut bench = Bench::new("two-nodes", 1);
    let run = bench.watch("ha-node-1", "drbd");
    send_each_second(&mut bench, run, "k", 5);
    send_each_second(&mut bench, run, "w", 2);
    let text = bench.printed(run);
    assert!(!text.contains("change "), "{text}");
    assert_eq!(counts(&text)["mode"], 1);
    send_each_second(&mut bench, run, "n", 1);
    bench.wait(100);
    let text = bench.printed(run);
    assert!(text.contains("change device name:store volume:0 minor:0 size:4194304 read:"), "{text}");
}

#[test]
fn node_without_drbd_reports_absent_mode() {
    let mut bench = Bench::new("three-nodes", 1);
    let run = bench.watch("ha-node-3", "drbd");
    send_each_second(&mut bench, run, "k", 2);
    assert!(bench.printed(run).contains(" mode mode=absent bytes=0\n"));
}

#[test]
fn an_unknown_program_ends_with_127() {
    let mut bench = Bench::new("two-nodes", 1);
    assert_eq!(bench.run("ha-node-1", &["no-such-tool", "-x"]).1, Exit::Code(127));
    assert_eq!(bench.run("ha-node-1", &["env", "LC_ALL=C", "crm_node", "-n"]).0, "ha-node-1\n");
}
