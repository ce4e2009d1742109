//! A cluster with hostile texts: escape sequences, invisible, wide and long ones.

use std::collections::BTreeMap;
use std::sync::Arc;

use hatui_model::model::Relations;
use hatui_model::model::reports::observation::Observed;
use hatui_model::model::*;

use crate::support::situations::{Situation, named};

/// A resync situation with hostile text in the names and messages of one node.
pub(crate) fn cluster() -> Situation {
    let mut situation = named("a resync with the time to redundancy");
    let evil = |salt: &str| {
        let heart = "\u{2764}\u{fe0f}".repeat(30);
        format!(
            "\x1b[2J\x1b]0;{salt}\x07\u{202e}日本語の名前{heart}e\u{301}\u{301}\u{200b}{}\r\n\u{9b}31m",
            "x".repeat(3000)
        )
    };
    let name = NodeName::new(&evil("node"));
    let id = ResourceId::new(&evil("resource"));
    let mut primitive = Primitive::named(id.as_str(), &evil("agent"));
    primitive.on = vec![name.clone(), NodeName::new("ha-node-1")];
    primitive.role = Role::Other(evil("role").into());
    primitive.pending = Some(evil("pending").into());
    let failure = Failure {
        resource: id.clone(),
        task: Some(evil("task").into()),
        interval_ms: Some(u64::MAX),
        node: NodeName::new("ha-node-1"),
        code: Some(u32::MAX),
        code_words: Some(evil("code").into()),
        status: Some(evil("status").into()),
        reason: Some(evil("reason").into()),
        last_change: Some(evil("time").into()),
        exec_ms: None,
    };
    let status = PacemakerStatus {
        dc: Dc::Node { name: name.clone(), with_quorum: None },
        version: Some(evil("version").into()),
        members: vec![Member::named(name.as_str()), Member::named("ha-node-1")],
        resources: vec![Item::Group(Group {
            id: ResourceId::new(&evil("group")),
            members: vec![primitive],
            managed: None,
            disabled: None,
            maintenance: None,
        })],
        failures: vec![failure],
        attributes: vec![(NodeName::new("ha-node-1"), evil("attribute").into(), evil("value").into())],
        ..PacemakerStatus::default()
    };
    let location = Location {
        id: evil("cli-ban-").into(),
        resource: Some(id),
        node: Some(name.clone()),
        score: None,
        role: Some(evil("as").into()),
        ends: Some(evil("ends").into()),
    };
    let quorum = QuorumStatus {
        local: Some(NodeId(1)),
        ring: Some(RingId::new(&evil("ring"))),
        flags: vec![evil("flag").into()],
        members: vec![Voter { id: NodeId(2), votes: None, name }],
        ..QuorumStatus::default()
    };
    let error = ConnectionError {
        kind: ConnectionErrorKind::Failed,
        cause: evil("cause").into(),
        hint: evil("hint").into(),
        obstacle: None,
    };
    let volume = PeerVolume {
        replication: Some(Replication::Other(evil("replication").into())),
        disk: Some(DiskState::Other(evil("disk").into())),
        out_of_sync_kib: Some(u64::MAX),
        ..PeerVolume::default()
    };
    let peer = Peer {
        name: Some(NodeName::new(&evil("peer"))),
        connection: Some(ConnectionState::Other(evil("state").into())),
        volumes: BTreeMap::from([(0, volume)]),
        ..Peer::default()
    };
    let resource = DrbdResource { peers: BTreeMap::from([(1, peer)]), ..DrbdResource::default() };
    let known = situation.cluster.views().values().find_map(|view| view.drbd.as_ref());
    let mut drbd = known.map_or_default(|reported| DrbdStatus::clone(&reported.value));
    drbd.resources.insert(DrbdName::new(&evil("drbd")), resource);
    situation.observe(
        "ha-node-1",
        [
            Observed::Pacemaker(Arc::new(status)),
            Observed::Constraints { locations: vec![location], relations: Relations::default() },
            Observed::Quorum(quorum),
            Observed::Drbd(Arc::new(drbd)),
            Observed::ToolFailed(Feed::Drbd, evil("tool").into(), evil("kind").into(), error),
            Observed::Unreadable(Feed::Corosync, evil("unreadable").into()),
            Observed::Versions(vec![(evil("component").into(), evil("version").into())]),
        ],
    );
    situation.observe("\x1b[2Jevil host\x07", [Observed::Beat(Feed::Pacemaker)]);
    situation
}
