use core::fmt::Write as _;

use super::*;
use crate::model::tools::outage::stored::{StoredVotes, TieRule};

const NONCE: &str = "0123456789abcdef";
const SET: &str = "0123456789ABCDEF:0000000000000000:0000000000000000:0000000000000000:1:1:0:0:0:0:0";
const THREE_HOSTS: &str = include_str!("../../../../../tests/it/outage/drbd9/dump.xml");

fn state(frames: &[(&str, &str)]) -> StoredState {
    let mut output = String::new();
    for (head, payload) in frames.iter().chain(&[("bye", "")]) {
        writeln!(output, "@hatui {NONCE} {head} bytes={}\n{payload}", payload.len()).unwrap();
    }
    read(NONCE, output.as_bytes(), false).unwrap().state
}

/// The report of ha-node-1, whose drbdadm gives a set for each question.
fn all_answers(xml: &str) -> StoredState {
    state(&[
        ("layout resource=store own=ha-node-1 disk=yes", xml),
        ("gi resource=store volume=0", SET),
        ("gi resource=store volume=0 peer=ha-node-2", SET),
        ("gi resource=store volume=0 peer=ha-node-3", SET),
    ])
}

#[test]
fn votes_follow_corosync_conf() {
    let plain = StoredVotes::default();
    let nodes = "nodelist {\n".to_owned() + &"node { # one\nring0_addr: a\nquorum_votes: 1\n}\n".repeat(3) + "}\n";
    for (quorum, votes) in [
        ("# two_node: 1\nexpected_votes: 3", plain),
        ("two_node: 1", StoredVotes { tie: TieRule::BothHalves, waits_for_all: true, ..plain }),
        ("two_node: 1\nwait_for_all: 0", StoredVotes { tie: TieRule::BothHalves, ..plain }),
        ("auto_tie_breaker:1\nwait_for_all: 1", StoredVotes { tie: TieRule::OneHalf, waits_for_all: true, ..plain }),
        ("device {\nnet {\nalgorithm: ffsplit\n}\n}", StoredVotes { qdevice: Some(1), ..plain }),
        ("device {\nnet {\nalgorithm: lms\n}\n}", StoredVotes { qdevice: Some(2), ..plain }),
        ("device{\nvotes: 3 # all\nnet {\nalgorithm: lms\n}\n}", StoredVotes { qdevice: Some(3), ..plain }),
        ("node {\nquorum_votes: 10\n}", StoredVotes { is_weighted: true, ..plain }),
        ("node {\nquorum_votes: 0\n}", StoredVotes { is_weighted: true, ..plain }),
    ] {
        assert_eq!(state(&[("corosync", &format!("quorum {{\n{quorum}\n}}\n{nodes}"))]).votes, votes, "{quorum}");
    }
}

#[test]
fn only_sets_for_peers_with_a_disk_count() {
    let (before, after) = THREE_HOSTS.rsplit_once("/dev/disk/by-id/virtio-store").unwrap();
    let two_hosts = THREE_HOSTS.replace("<connection>", "<other>").replace("</connection>", "</other>");
    for (xml, holders, peers) in [
        (THREE_HOSTS, 3, &["ha-node-2", "ha-node-3"][..]),
        (&format!("{before}none{after}"), 2, &["ha-node-2"]),
        (&two_hosts, 3, &[""]),
        (&THREE_HOSTS.replace("host name=", "host floating="), 0, &[""]),
    ] {
        let state = all_answers(xml);
        let store = DrbdName::new("store");
        let named: Vec<_> =
            state.copies[&store].all().map(|set| set.peer.as_ref().map_or("", NodeName::as_str)).collect();
        assert_eq!((state.files[&store].holders.len(), &named[..]), (holders, peers), "{xml}");
        assert!(state.unread.is_empty(), "{state:?}");
    }
}

#[test]
fn copy_is_unread_without_its_layout_or_one_of_its_sets() {
    let layout = ("layout resource=store own=ha-node-1 disk=yes", THREE_HOSTS);
    let second = ("gi resource=store volume=0 peer=ha-node-2", SET);
    for (state, reason) in [
        (all_answers(&THREE_HOSTS[..200]), "drbdadm dump-xml"),
        (state(&[layout, second]), "no answer from drbdadm get-gi"),
        (state(&[layout, second, ("gi resource=store volume=0 peer=ha-node-3", "No valid meta data")]), "No valid"),
    ] {
        assert!(state.unread[&DrbdName::new("store")].contains(reason), "{state:?}");
    }
}
