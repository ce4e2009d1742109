//! The states of `drbdsetup events2`, in DRBD 8.4 and 9.

use std::collections::BTreeMap;

use hatui_parsers::events2::{self, Event, Object};

use super::{StateField, ToolTable};
use crate::model::tools::tool_value::Soundness::{Passing, Ruled, Sound, Trouble};
use crate::model::tools::tool_value::{ToolValue, ValueSubject};
use crate::model::{ConnectionState, DiskState, DrbdName, DrbdStatus, Peer, Replication, Text};

const BAD_DISKS: &str = "Diskless Attaching Detaching Failed Negotiating Inconsistent Outdated DUnknown Consistent";
const LOST_CONNECTIONS: &str =
    "StandAlone Disconnecting Unconnected Timeout BrokenPipe NetworkFailure ProtocolError TearDown Connecting";
const RESYNCS: &str = "StartingSyncS StartingSyncT WFBitMapS WFBitMapT WFSyncUUID SyncSource SyncTarget PausedSyncS \
                       PausedSyncT Ahead Behind";

/// What a node reports about a peer counts only while they are connected.
pub const TABLE: ToolTable = ToolTable {
    states: &[
        StateField::new("role", &[(Sound, "Primary Secondary"), (Passing, "Unknown")]),
        StateField::new("suspended", &[(Sound, "no"), (Ruled, "user no-data fencing quorum")]).with_open_rule(),
        StateField::new("force-io-failures", &[(Sound, "no"), (Trouble, "yes")])
            .meaning("DRBD fails all I/O on this node, until each process has closed the device"),
        StateField::new("disk", &[(Sound, "UpToDate"), (Ruled, BAD_DISKS)]).with_open_rule(),
        StateField::new("client", &[(Sound, "no yes unknown")]),
        StateField::new("quorum", &[(Sound, "yes"), (Ruled, "no")]),
        StateField::new("blocked", &[(Sound, "no"), (Passing, "upper lower upper,lower")]),
        StateField::new("connection", &[(Sound, "Connected"), (Ruled, LOST_CONNECTIONS)]).with_open_rule(),
        StateField::new("congested", &[(Sound, "no"), (Passing, "yes")]),
        StateField::new("replication", &[(Sound, "Established VerifyS VerifyT"), (Ruled, RESYNCS), (Trouble, "Off")])
            .meaning("The nodes are connected, but do not replicate this volume. One of them may lack it"),
        StateField::new("peer-disk", &[(Sound, "UpToDate"), (Ruled, BAD_DISKS)]),
        StateField::new("peer-client", &[(Sound, "no yes unknown")]),
        // During a resync, the rules of that resync judge it. Two targets of one source suspend the resync between them.
        StateField::new("resync-suspended", &[(Sound, "no peer dependency max-parallel"), (Trouble, "user")])
            .meaning("The next resync will not run before a drbdadm resume-sync on this node"),
    ],
    // Of several paths, only one is `established`. `al-suspended` is an optimisation while a whole volume is out of sync.
    other_fields: "name new_name volume minor backing_dev peer-node-id conn-name local peer established helper status open \
                   may_promote promotion_score write-ordering size read written al-writes bm-writes al-suspended upper-pending \
                   lower-pending ap-in-flight rs-in-flight done received sent out-of-sync pending unacked dbdt1 eta",
};

/// The states whose words the status does not keep.
const ONLY_IN_LINES: [&str; 6] = ["force-io-failures", "client", "quorum", "blocked", "congested", "peer-client"];

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Place {
    name: DrbdName,
    volume: Option<u32>,
    peer: Option<u32>,
}

impl Place {
    fn of(object: &Object<'_>) -> Option<Self> {
        let (name, volume, peer) = match object {
            Object::Resource(own) => (own.name, None, None),
            Object::Device(own) => (own.name, Some(own.volume), None),
            Object::Connection(own) => (own.name, None, Some(own.peer_node_id.unwrap_or_default())),
            Object::PeerDevice(own) => (own.name, Some(own.volume), Some(own.peer_node_id.unwrap_or_default())),
            Object::Helper(_) | Object::Other(_) => return None,
        };
        Some(Self { name: DrbdName::new(name), volume, peer })
    }

    fn is_in(&self, status: &DrbdStatus) -> bool {
        status.resources.get(&self.name).is_some_and(|resource| {
            self.volume.is_none_or(|number| resource.volumes.contains_key(&number))
                && self.peer.is_none_or(|id| resource.peers.contains_key(&id))
        })
    }

    fn subject(&self, status: &DrbdStatus) -> ValueSubject {
        let peer = self.peer.and_then(|id| status.resources.get(&self.name)?.peers.get(&id)?.name.clone());
        ValueSubject::Drbd { name: self.name.clone(), volume: self.volume, peer }
    }
}

/// The values of one node that only the lines of `events2` have.
#[derive(Debug, Default)]
pub(in crate::observe) struct LineValues(BTreeMap<(Place, &'static str), ToolValue>);

impl LineValues {
    /// Takes the values of a line, after `status` has got its event.
    pub(in crate::observe) fn update(&mut self, line: &[u8], event: &Event<'_>, status: &DrbdStatus) {
        let Some(place) = Place::of(&event.object) else { return };
        for (key, word) in events2::pairs(&String::from_utf8_lossy(line)) {
            let Some(field) = ONLY_IN_LINES.into_iter().find(|field| *field == key) else { continue };
            match TABLE.judge(field, word, || place.subject(status)) {
                Some(value) => self.0.insert((place.clone(), field), value),
                None => self.0.remove(&(place.clone(), field)),
            };
        }
        self.0.retain(|(place, _), _| place.is_in(status));
    }

    /// DRBD 8.4 reports those only together with a change of state, so they would stay for minutes.
    pub(in crate::observe) fn forget_passing(&mut self) {
        self.0.retain(|_, value| value.soundness != Passing);
    }

    /// These values, and those of the status.
    pub(in crate::observe) fn with_those_of(&self, status: &DrbdStatus) -> Vec<ToolValue> {
        let mut values: Vec<ToolValue> = self.0.values().cloned().collect();
        for (name, resource) in &status.resources {
            let subject = || ValueSubject::Drbd { name: name.clone(), volume: None, peer: None };
            values.extend(resource.role.as_ref().and_then(|role| TABLE.judge("role", role.word(), subject)));
            for peer in resource.peers.values().filter(|peer| peer.connection == Some(ConnectionState::Connected)) {
                add_of_peer(name, peer, &mut values);
            }
        }
        values
    }
}

fn add_of_peer(name: &DrbdName, peer: &Peer, values: &mut Vec<ToolValue>) {
    let subject = |volume: Option<u32>| ValueSubject::Drbd { name: name.clone(), volume, peer: peer.name.clone() };
    for (&number, volume) in peer.volumes.iter().filter(|(_, own)| own.replication == Some(Replication::Established)) {
        // These words contradict no other node, so the copy's own UpToDate would hide them.
        if let Some(disk @ (DiskState::Consistent | DiskState::DUnknown)) = &volume.disk {
            values.push(ToolValue {
                subject: subject(Some(number)),
                field: "peer-disk",
                word: Text::new(disk.word()),
                soundness: Trouble,
                meaning: Some("The nodes replicate, but this one does not count the other copy as UpToDate"),
            });
        }
    }

    let mut add =
        |volume: Option<u32>, field: &str, word: &str| values.extend(TABLE.judge(field, word, || subject(volume)));
    if let Some(role) = &peer.role {
        add(None, "role", role.word());
    }
    for (&number, volume) in &peer.volumes {
        if let Some(state) = &volume.replication {
            add(Some(number), "replication", state.word());
        }
        if let Some(disk) = &volume.disk {
            add(Some(number), "peer-disk", disk.word());
        }
        if !volume.replication.as_ref().is_some_and(Replication::lacks_data) {
            for reason in volume.resync_suspended.iter().flatten() {
                add(Some(number), "resync-suspended", reason);
            }
        }
    }
}
