//! Votes and links.

use super::{Exposition, families};
use crate::model::{Link, LinkRow, LinkState, QuorumStatus, Text, View};

pub(super) fn add_node(metrics: &mut Exposition<'_>, reporter: &Text, view: &View) {
    let quorum = view.quorum.as_ref().map(|quorum| &quorum.value);
    if let Some(quorum) = quorum {
        add_votes(metrics, reporter, view, quorum);
    }
    let Some(links) = &view.links else { return };
    let ring = quorum.and_then(|quorum| quorum.ring.as_deref()).unwrap_or_default();
    let node_id = quorum.and_then(|quorum| quorum.local).map_or_default(|id| id.to_string());
    let is_faulty =
        |link: &&Link| link.peers.values().chain(&link.whole).any(|state| *state == LinkState::Disconnected);
    for link in &links.value {
        let address = link.address.as_deref().unwrap_or_default();
        metrics.add(&families::RINGS, [reporter, &ring, &node_id, &link.number, &address], !is_faulty(&link));
    }
    metrics.add(&families::RING_ERRORS, [reporter], links.value.iter().filter(is_faulty).count() as f64);
}

fn add_votes(metrics: &mut Exposition<'_>, reporter: &Text, view: &View, quorum: &QuorumStatus) {
    metrics.add_known(&families::QUORATE, [reporter], quorum.quorate);
    for (kind, votes) in [
        ("expected_votes", quorum.expected_votes),
        ("highest_expected", quorum.highest_expected),
        ("total_votes", quorum.total_votes),
        ("quorum", quorum.quorum),
    ] {
        metrics.add_known(&families::VOTES, [reporter, &kind], votes);
    }
    for member in &quorum.members {
        let is_local = quorum.local == Some(member.id);
        let name = view.corosync_name(member);
        metrics.add_known(&families::MEMBER_VOTES, [reporter, &member.id, name, &is_local], member.votes);
    }
    metrics.add_known(&families::MEMBER_VOTES, [reporter, &0, &"Qdevice", &false], quorum.qdevice_votes);
}

pub(super) fn add_links(metrics: &mut Exposition<'_>, links: &[LinkRow]) {
    for link @ LinkRow { a, b, number, .. } in links {
        for (reporter, peer, state) in [(a, b, &link.a_report), (b, a, &link.b_report)] {
            let is_up = state.as_ref().map(|state| *state == LinkState::Connected);
            metrics.add_known(&families::LINK, [reporter, peer, number], is_up);
        }
        let latency = link.latency.as_ref().filter(|_| link.is_up());
        let seconds = latency.and_then(|latency| latency.average_us).map(|micros| f64::from(micros) / 1e6);
        metrics.add_known(&families::LATENCY, [a, b, number], seconds);
    }
}
