//! What Corosync's tools print, in every layout since 2.3.

use crate::support_lines::{compact, fixture, fixtures, golden};
use hatui_parsers::cfgtool::{self, NodeRef};
use hatui_parsers::cmap;
use hatui_parsers::quorumtool::{self, Member};

#[test]
fn corosync_recordings_match_goldens() {
    for (name, input) in fixtures(|name| name.contains("cfgtool-s") || name.contains("cfgtool_s")) {
        golden(&format!("{name}.facts"), &compact(&format!("{:#?}", cfgtool::status(&input).unwrap())));
    }
    for (name, input) in fixtures(|name| name.contains("cfgtool-n") || name.contains("cfgtool_n")) {
        golden(&format!("{name}.facts"), &compact(&format!("{:#?}", cfgtool::neighbours(&input).unwrap())));
    }
    for (name, input) in fixtures(|name| name.contains("quorumtool")) {
        golden(&format!("{name}.facts"), &compact(&format!("{:#?}", quorumtool::status(&input).unwrap())));
    }
    for (name, input) in fixtures(|name| name.contains("cmapctl")) {
        golden(&format!("{name}.facts"), &compact(&format!("{:#?}", cmap::parse(&input).unwrap())));
    }
}

#[test]
fn cfgtool_status_and_neighbours_parse_with_link_down() {
    let status = cfgtool::status(&fixture("corosync-3.1.7/knet-link0-down/node-1/corosync-cfgtool_s.txt")).unwrap();
    assert_eq!(status.links[0].nodes[1], (NodeRef::Id(2), "disconnected".to_owned()));
    let neighbours =
        cfgtool::neighbours(&fixture("corosync-3.1.7/knet-link0-down/node-2/corosync-cfgtool_n.txt")).unwrap();
    let links = neighbours[0].links.iter().map(|link| (link.id, link.mtu));
    assert_eq!(links.collect::<Vec<_>>(), [(0, Some(1397)), (1, Some(1397))]);
}

#[test]
fn corosync_2_rings_report_active_problem_or_faulty() {
    let status = cfgtool::status(&fixture("hand-made/cfgtool-s-2.4-rrp.txt")).unwrap();
    assert_eq!(status.local_node, 16_777_226);
    let state = |link: usize| status.links[link].whole.as_deref().unwrap();
    assert_eq!(state(0), "connected");
    assert!(state(1).contains("FAULTY") && state(2).contains("problem counter"), "{status:?}");
    assert_eq!(status.links[2].addr.as_deref(), Some("172.17.0.1"));
}

#[test]
fn corosync_3_0_link_states_parse_by_position_or_node_id() {
    let states = |name: &str| {
        let status = cfgtool::status(&fixture(name)).unwrap();
        status.links[0].nodes.clone()
    };
    let entry = |node: NodeRef, state: &str| (node, state.to_owned());
    assert_eq!(
        states("hand-made/cfgtool-s-3.0.2.txt"),
        [
            entry(NodeRef::Place(0), "connected"),
            entry(NodeRef::Place(1), "disconnected"),
            entry(NodeRef::Place(2), "not enabled"),
        ]
    );
    assert_eq!(
        states("hand-made/cfgtool-s-3.0.4.txt"),
        [
            entry(NodeRef::Id(1), "connected"),
            entry(NodeRef::Id(2), "localhost"),
            entry(NodeRef::Id(3), "disconnected"),
            entry(NodeRef::Id(4), "not enabled"),
            entry(NodeRef::Id(5), "knet error"),
            entry(NodeRef::Id(6), "can't decode status character 'x'"),
        ]
    );
}

#[test]
fn neighbour_links_have_addresses_and_mtu() {
    let neighbours = cfgtool::neighbours(&fixture("hand-made/cfgtool-n-3.1.8-onwire.txt")).unwrap();
    let ends = |node: usize, link: usize| {
        let link = &neighbours[node].links[link];
        (link.from.as_str(), link.to.as_deref(), link.mtu)
    };
    assert_eq!(ends(0, 0), ("192.168.1.101", Some("192.168.1.102"), Some(1397)));
    assert_eq!(ends(0, 1), ("fe80::1", Some("fe80::2"), None));
    assert_eq!((neighbours[1].reachable, ends(1, 0)), (true, ("192.168.1.101", None, Some(1500))));
}

#[test]
fn split_partitions_differ_in_ring_and_quorum() {
    let side = |node| {
        quorumtool::status(&fixture(&format!("corosync-3.1.7/split-2-1-nostonith/{node}/corosync-quorumtool_s.txt")))
            .unwrap()
    };
    let (majority, minority) = (side("node-1"), side("node-3"));
    assert_ne!(majority.ring, minority.ring);
    assert_eq!(minority.ring, "3.5d");
    assert_eq!((majority.quorate, minority.quorate), (true, false));
    let blocked = |status: &quorumtool::Status| status.votes.as_ref().map(|votes| votes.blocked);
    assert_eq!((blocked(&majority), blocked(&minority)), (Some(false), Some(true)));
    assert_eq!(minority.members.iter().map(|member| member.node).collect::<Vec<_>>(), [3]);
}

#[test]
fn member_names_may_be_addresses() {
    let status = quorumtool::status(&fixture("hand-made/quorumtool-s-2.3.txt")).unwrap();
    assert_eq!((status.members[1].name.as_str(), status.members[1].node), ("fd00::125:16", 1_084_783_376));
}

#[test]
fn unknown_quorum_flags_are_kept() {
    let votes = quorumtool::status(&fixture("hand-made/quorumtool-s-2.4.txt")).unwrap().votes.unwrap();
    assert_eq!(votes.flags, ["Quorate", "WaitForAll", "LastManStanding", "Downgraded"]);
    let two = quorumtool::status(&fixture("corosync-3.1.7/healthy-2node/node-1/corosync-quorumtool_s.txt")).unwrap();
    assert_eq!(two.votes.unwrap().flags, ["2Node", "Quorate", "WaitForAll"]);
}

#[test]
fn qdevice_row_and_column_are_parsed() {
    let status = quorumtool::status(&fixture("hand-made/quorumtool-s-3.1-qdevice.txt")).unwrap();
    let names: Vec<_> = status.members.iter().map(|member| member.name.as_str()).collect();
    assert_eq!((names, status.qdevice), (vec!["alpha", "beta", "gamma"], Some(1)));
    let status = quorumtool::status(&fixture("hand-made/quorumtool-s-3.1-qdevice-no-vote.txt")).unwrap();
    assert_eq!(status.members, [Member { node: 1, votes: Some(1), name: "alpha".to_owned() }]);
    assert_eq!(status.qdevice, Some(0));
}

#[test]
fn without_votequorum_there_are_no_votes() {
    let status = quorumtool::status(&fixture("hand-made/quorumtool-s-3.1-no-votequorum.txt")).unwrap();
    assert_eq!((&status.votes, status.quorate), (&None, true));
    assert_eq!((status.members[1].name.as_str(), status.members[1].votes), ("beta", None));
}

#[test]
fn foreign_or_incomplete_output_is_error() {
    assert!(cfgtool::status(b"").is_err() && cfgtool::neighbours(b"Could not initialize").is_err());
    assert!(cmap::parse(b"Failed to initialize the cmap API. Error CS_ERR_LIBRARY\n").is_err());
    let whole = fixture("corosync-3.1.7/healthy/node-2/corosync-quorumtool_s.txt");
    for key in ["Quorate:", "Ring ID:", "Node ID:", "Expected votes:", "Total votes:", "Quorum:  "] {
        let text = String::from_utf8(whole.clone()).unwrap();
        let without: String = text.split_inclusive('\n').filter(|line| !line.starts_with(key)).collect();
        let error = quorumtool::status(without.as_bytes()).unwrap_err();
        assert!(error.expected.contains(key.trim_end()), "{key}: {error}");
    }
}

#[test]
fn latency_without_samples_is_unknown() {
    let input = fixture("corosync-3.1.7/healthy/node-2/corosync-cmapctl_stats.txt");
    let links = cmap::parse(&input).unwrap();
    let (peer, itself) = (&links[0], links.iter().find(|link| link.node == 2).unwrap());
    assert_eq!((peer.node, peer.link), (1, 0));
    assert_eq!((peer.latency_ave, peer.latency_max), (Some(131), Some(277)));
    assert_eq!((peer.down_count, peer.latency_samples), (Some(1), Some(354)));
    assert_eq!((itself.latency_ave, itself.latency_max), (None, None));
}
