//! The combined cluster state: its sources, and the age of its data.

use std::sync::Arc;
use std::time::Duration;

use crate::support::cases::play::{Order, Outcome, play};
use crate::support::cases::situation::{Case, File};
use hatui_base::wire::{NodeKey, Stamp};
use hatui_model::model::reports::observation::{Observation, Observed};
use hatui_model::model::{ConnectionState, DiskState, FactKey, Freshness, NodeConnection, NodeName, NodeState, RingId};

/// The result of a situation; `toml` contains only the fields of a case.
fn play_toml(toml: &str) -> Outcome {
    let text = format!("[[case]]\nname = \"here\"\nfindings = []\n{toml}");
    let file: File = toml::from_str(&text).unwrap_or_else(|error| panic!("{error}"));
    let case: Case = file.case.into_iter().next().expect("a case");
    play(&case, Order::Named)
}

const SPLIT: &str = r#"
at = 9
[[case.step]]
at = 1
by = ["ha-node-1", "ha-node-2"]
nodes = { ha-node-3 = "unclean" }
quorum = { ring = "1.4b", members = ["ha-node-1", "ha-node-2"] }
[[case.step]]
at = 1
by = ["ha-node-3"]
dc = "ha-node-3"
with_quorum = false
nodes = { ha-node-1 = "unclean", ha-node-2 = "unclean" }
quorum = { ring = "3.4b", members = ["ha-node-3"], quorate = false, flags = [], blocked = true }
"#;

fn node(name: &str) -> NodeName {
    NodeName::new(name)
}

#[test]
fn a_split_has_two_partitions_and_shows_the_quorate_one() {
    let outcome = play_toml(SPLIT);
    let state = outcome.cluster.state();
    assert!(state.is_partitioned());
    let rings: Vec<_> = state.partitions.iter().map(|partition| partition.ring.clone()).collect();
    assert_eq!(rings, [Some(RingId::new("1.4b")), Some(RingId::new("3.4b"))]);
    let quorate: Vec<_> = state.partitions.iter().map(|partition| partition.quorate).collect();
    assert_eq!(quorate, [Some(true), Some(false)]);
    let dcs: Vec<_> = state.partitions.iter().map(|partition| partition.dc.clone()).collect();
    assert_eq!(dcs, [Some(node("ha-node-1")), Some(node("ha-node-3"))]);
    let side = |name: &str| state.node(&node(name)).and_then(|row| row.partition);
    assert_eq!([side("ha-node-1"), side("ha-node-2"), side("ha-node-3")], [Some(0), Some(0), Some(1)]);
}

#[test]
fn in_a_split_the_lost_node_is_unclean_but_still_sends_data() {
    let outcome = play_toml(SPLIT);
    let row = outcome.cluster.state().node(&node("ha-node-3")).expect("the node");
    assert_eq!(row.state, NodeState::UncleanOffline);
    assert!(matches!(row.sight, NodeConnection::Connected(Freshness::Live, _)), "{:?}", row.sight);
}

#[test]
fn a_split_is_a_disagreement_at_once() {
    let outcome = play_toml(&SPLIT.replace("at = 9", "at = 1"));
    let keys: Vec<&FactKey> = outcome.cluster.disagreements(outcome.now).map(|(key, _)| key).collect();
    assert!(keys.contains(&&FactKey::Ring) && keys.contains(&&FactKey::Members), "{keys:?}");
    assert!(!keys.contains(&&FactKey::Dc), "an update in transit counts only after a while: {keys:?}");
    let later = play_toml(SPLIT);
    assert!(later.cluster.disagreements(later.now).any(|(key, _)| *key == FactKey::Dc));
}

#[test]
fn fail_count_finding_starts_when_threshold_is_reached() {
    let counts =
        |at: u64, count: u64| format!("[[case.step]]\nat = {at}\nfail_counts = [\"web-ip ha-node-2 {count}/3\"]\n");
    let outcome = play_toml(&format!("at = 12\n{}{}", counts(1, 2), counts(9, 3)));
    let finding = outcome.raw.iter().find(|finding| finding.rule.id() == "fail-count-reached").expect("the finding");
    assert_eq!(outcome.now.since(finding.since), Duration::from_secs(3));
}

#[test]
fn a_source_without_current_data_is_replaced() {
    let outcome = play_toml("at = 1");
    assert_eq!(outcome.cluster.state().source.as_ref().map(|(key, _)| key.as_str()), Some("ha-node-1"));
    let later = play_toml("at = 9\n[[case.step]]\nat = 1\nby = [\"ha-node-1\"]\nsilent = true");
    let (key, freshness) = later.cluster.state().source.clone().expect("a source");
    assert_ne!(key.as_str(), "ha-node-1");
    assert_eq!(freshness, Freshness::Live);
}

#[test]
fn a_newer_status_is_preferred_to_that_of_the_dc_until_that_answers() {
    let update = "[[case.step]]\nat = 5\nby = [\"ha-node-2\"]\nnodes = { ha-node-3 = \"standby\" }";
    let source = |toml: &str| {
        let outcome = play_toml(toml);
        outcome.cluster.state().source.clone().map(|(key, _)| key.as_str().to_owned())
    };
    assert_eq!(
        source(&format!("at = 6\n{update}")).as_deref(),
        Some("ha-node-2"),
        "the DC still reports the old state"
    );
    let mut later = play_toml(&format!("at = 9\n{update}"));
    let woken: Vec<_> = later.cluster.contradictions(later.now).into_iter().map(|found| found.node).collect();
    assert_eq!(woken, [NodeKey::new("ha-node-1")]);
    let seen = Observed::Answered(hatui_model::model::reports::answers::AnsweredQuery::Status, Duration::ZERO);
    later.cluster.observe(&Observation { node: woken[0].clone(), at: later.now, seen });
    later.cluster.refresh(later.now);
    assert_eq!(later.cluster.state().source.as_ref().unwrap().0, woken[0], "in a lasting difference the DC is right");
    let both = update.replace("[\"ha-node-2\"]", "[\"ha-node-1\", \"ha-node-2\"]");
    assert_eq!(source(&format!("at = 6\n{both}")).as_deref(), Some("ha-node-1"), "the same status is not newer");
    let old = "[[case.step]]\nat = 2\nby = [\"ha-node-1\"]\nupdates = 31\n";
    assert_eq!(source(&format!("at = 6\n{old}{update}")).as_deref(), Some("ha-node-1"), "an older CIB is not newer");
}

#[test]
fn an_older_status_never_replaces_a_newer_one() {
    let mut outcome =
        play_toml("at = 6\n[[case.step]]\nat = 5\nby = [\"ha-node-2\"]\nnodes = { ha-node-3 = \"standby\" }");
    let at = |ms: u64| outcome.now + Duration::from_millis(ms);
    let times = [at(0), at(100), at(200), at(300)];
    let node_3 = |cluster: &hatui_model::model::Cluster| {
        let members = &cluster.state().status.as_ref().expect("a status").members;
        members.iter().find(|member| member.name.as_str() == "ha-node-3").expect("a member").state()
    };
    assert_eq!(node_3(&outcome.cluster), NodeState::Standby, "the newer status of the second node");
    // The query of the DC, with its duration, and a change that the second node has already reported.
    let send_dc_status = |cluster: &mut hatui_model::model::Cluster, at: Stamp, took: u64, running: u32| {
        let key = NodeKey::new("ha-node-1");
        let mut status =
            (**cluster.views()[&key].pacemaker.as_ref().expect("said").value.as_ref().expect("a status")).clone();
        for member in &mut status.members {
            if member.name.as_str() == "ha-node-3" {
                member.standby = Some(false);
                member.resources_running = Some(running);
            }
        }
        for outcome in [Observed::Took(Duration::from_millis(took)), Observed::Pacemaker(Arc::new(status))] {
            cluster.observe(&Observation { node: key.clone(), at, seen: outcome });
        }
        cluster.refresh(at);
    };
    // The DC's query began before that of the second node: its status is older, although it arrives later.
    send_dc_status(&mut outcome.cluster, times[1], 2000, 7);
    assert_eq!(node_3(&outcome.cluster), NodeState::Standby, "an older status arrives late");
    // The CIB header of the status that is shown may arrive after that of the DC.
    let key = NodeKey::new("ha-node-1");
    let mut header = outcome.cluster.views()[&key].cib.as_ref().expect("a header").value;
    header.version.num_updates += 1;
    outcome.cluster.observe(&Observation { node: key, at: times[2], seen: Observed::Cib(header) });
    outcome.cluster.refresh(times[2]);
    assert_eq!(node_3(&outcome.cluster), NodeState::Standby, "a newer header arrives first");
    let mut later = outcome.cluster.clone();
    later.refresh(times[2] + Duration::from_secs(2));
    assert_eq!(node_3(&later), NodeState::Standby, "a slow DC needs more than two seconds for its next status");
    // A query that began later wins.
    send_dc_status(&mut outcome.cluster, times[3], 100, 8);
    assert_eq!(node_3(&outcome.cluster), NodeState::Online, "a newer status of the DC");
}

#[test]
fn without_data_the_last_source_is_shown_with_its_age() {
    let outcome = play_toml("at = 30\n[[case.step]]\nat = 1\nsilent = true");
    let (_, freshness) = outcome.cluster.state().source.clone().expect("a source");
    assert_eq!(freshness, Freshness::Silent);
    assert!(!outcome.cluster.state().nodes.is_empty(), "the last known state stays visible");
}

#[test]
fn peers_without_names_in_drbd_8_4_are_matched() {
    let outcome = play_toml("base = \"two84\"\nat = 2");
    let replica = &outcome.cluster.state().replicas[0];
    assert_eq!(replica.ties.len(), 1);
    let connection = &replica.ties[0];
    assert_eq!((connection.a.as_str(), connection.b.as_str()), ("ha-node-1", "ha-node-2"));
    assert_eq!(
        (&connection.a_report, &connection.b_report),
        (&Some(ConnectionState::Connected), &Some(ConnectionState::Connected))
    );
    assert_eq!((replica.volumes[0].up_to_date(), replica.volumes[0].wanted()), (2, 2));
}

#[test]
fn a_peer_without_name_and_data_is_still_a_copy() {
    let outcome = play_toml("base = \"two84\"\nunwatched = [\"ha-node-2\"]\nat = 2");
    let volume = &outcome.cluster.state().replicas[0].volumes[0];
    let copies: Vec<_> =
        volume.copies.iter().map(|copy| (copy.node.as_str(), copy.disk.clone(), copy.self_reported)).collect();
    let good = Some(DiskState::UpToDate);
    assert_eq!(copies, [("ha-node-1", good.clone(), true), ("ha-node-2", good, false)]);
}

#[test]
fn an_unknown_peer_state_is_no_disagreement() {
    let outcome = play_toml(
        "base = \"two\"\nat = 9\n[[case.step]]\nat = 1\ndrbd.store = { connection = \"Connecting\", peer_disk = \"DUnknown\", \
         peer_role = \"Unknown\", replication = \"Off\" }",
    );
    assert_eq!(outcome.cluster.disagreements(outcome.now).count(), 0);
}

const STANDBY: &str = "[[case.step]]\nat = 3\nnodes = { ha-node-2 = \"standby\" }\n";

#[test]
fn a_finding_keeps_its_start_while_other_facts_change() {
    let first = play_toml(&format!("at = 3\n{STANDBY}"));
    let later =
        play_toml(&format!("at = 40\n{STANDBY}[[case.step]]\nat = 20\nfail_counts = [\"db ha-node-3 1/INFINITY\"]"));
    let start_times = |outcome: &Outcome| {
        let found = outcome.raw.iter().find(|finding| finding.rule.id() == "node-standby").expect("standby").clone();
        (found.since, found.evidence[0].at)
    };
    assert_eq!(start_times(&first), start_times(&later));
}

#[test]
fn transient_problem_settles_before_becoming_finding() {
    let pending = |at: u64| {
        let outcome = play_toml(&format!("at = {at}\n[[case.step]]\nat = 1\nnodes = {{ ha-node-3 = \"pending\" }}"));
        (outcome.cluster.is_settling(), outcome.findings.len())
    };
    assert_eq!([pending(0), pending(3), pending(8)], [(false, 0), (true, 0), (false, 1)]);
}

#[test]
fn a_finding_that_returns_has_a_new_start() {
    let again = format!(
        "at = 30\n{STANDBY}[[case.step]]\nat = 10\nnodes = {{ ha-node-2 = \"online\" }}\n[[case.step]]\nat = 20\nnodes = {{ ha-node-2 = \"standby\" }}"
    );
    let (first, again) = (play_toml(&format!("at = 3\n{STANDBY}")), play_toml(&again));
    assert_eq!(again.since[0], first.since[0] + Duration::from_secs(17));
}

#[test]
fn complete_new_data_ends_the_finding_about_unreadable_output() {
    let unreadable = "[[case.step]]\nat = 1\nby = [\"ha-node-2\"]\nunreadable = { pacemaker = \"line 3\" }\n";
    let outcome = play_toml(&format!("at = 2\n{unreadable}"));
    assert_eq!(outcome.findings.len(), 1, "{:?}", outcome.findings);
    let later = play_toml(&format!(
        "at = 4\n{unreadable}[[case.step]]\nat = 3\nby = [\"ha-node-2\"]\nfail_counts = []\nmixed = true"
    ));
    assert!(!later.findings.iter().any(|line| line.contains("unreadable")), "{:?}", later.findings);
}

#[test]
fn a_node_without_data_is_silent_since_its_last_update() {
    let outcome = play_toml("at = 12\n[[case.step]]\nat = 3\nby = [\"ha-node-3\"]\nsilent = true");
    let found = outcome.raw.iter().find(|finding| finding.rule.id() == "node-silent").expect("silence");
    assert_eq!(outcome.now.since(found.since), Duration::from_secs(9));
}

/// The fix by hand after both ends of the DRBD connection became StandAlone.
fn fix(out_of_sync: u64, policies: &str) -> Vec<String> {
    let alone = "connection = \"StandAlone\", peer_disk = \"DUnknown\", peer_role = \"Unknown\", replication = \"Off\"";
    let step = format!("policies = {{ {policies} }}\ndrbd.store = {{ {alone}, out_of_sync = {out_of_sync} }}");
    let outcome = play_toml(&format!("base = \"two\"\nat = 5\n[[case.step]]\n{step}"));
    let mut help = outcome.raw.first().expect("a finding").fix().into_iter().map(|step| step.to_string());
    assert!(help.next().is_some_and(|guided| guided.contains("hatui plan drbd resolve store --keep")));
    help.collect()
}

#[test]
fn standalone_ends_are_first_connected_again_where_drbd_discards_nothing() {
    let discard = [
        "to keep the data of ha-node-1, or swap the nodes (all changes on ha-node-2 since the disconnect are lost):",
        "ha-node-2# drbdadm secondary store",
        "ha-node-2# drbdadm connect --discard-my-data store",
        "ha-node-1# drbdadm connect store",
    ];
    let connect = [
        "or by hand: connect again; DRBD refuses if both copies changed:",
        "ha-node-1# drbdadm connect store",
        "ha-node-2# drbdadm connect store",
        "if a node is StandAlone again, both copies changed:",
    ];
    assert_eq!(fix(4096, "after-sb-1pri = \"disconnect\""), [connect, discard].concat());
    let policy = "after-sb-1pri = \"discard-secondary\"";
    assert_eq!(fix(4096, policy), discard);
    let unchanged = fix(0, policy);
    assert!(unchanged[0].starts_with("no changes reported") && unchanged[0].contains("ha-node-2"), "{unchanged:?}");
    assert_eq!(unchanged[1..], [&connect[1..], &discard[..]].concat());
}

#[test]
fn a_short_stop_is_moving_and_changes_no_verdict() {
    let stopping = |second: u64| {
        play_toml(&format!(
            "at = {second}\n[[case.step]]\nat = 1\nresources = {{ \"web/web-ip\" = \"Stopping ha-node-1\" }}"
        ))
        .cluster
    };
    for (second, word, verdict) in [(1, "MOVING", "HEALTHY"), (15, "MOVING", "HEALTHY"), (16, "CRITICAL", "CRITICAL")] {
        let cluster = stopping(second);
        assert_eq!(
            (hatui_model::model::cluster::headline::verdict_word(&cluster), cluster.verdict().word()),
            (word, verdict),
            "{second} s"
        );
    }
}

#[test]
fn new_token_of_one_node_wakes_the_others() {
    let woken = |by: &str| {
        let steps = format!("[[case.step]]\ntoken_ms = 3000\n[[case.step]]\nat = 2\nby = [{by}]\ntoken_ms = 5000");
        let outcome = play_toml(&format!("at = 2\n{steps}"));
        outcome.cluster.contradictions(outcome.now).into_iter().map(|found| found.node).collect::<Vec<_>>()
    };
    assert_eq!(woken("\"ha-node-2\""), [NodeKey::new("ha-node-1"), NodeKey::new("ha-node-3")]);
    assert_eq!(woken(""), []);
}
