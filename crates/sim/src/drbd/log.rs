//! What the kernel module of DRBD 9 logs: each change of a state as `field( Old -> New )`.

use super::replication::{SimConnectionState, SimDrbd};
use super::resync::Comparison;
use crate::answers::drbd::{peer_disk, peer_role, replication, role};
use crate::wire::Stamp;
use crate::world::World;

const SPLIT_BRAIN: &str = " Split-Brain detected but unresolved, dropping connection!";

/// The states of one copy, as its log has them so far.
#[derive(Debug)]
pub(crate) struct LoggedCopy {
    role: &'static str,
    suspension: &'static str,
    disk: &'static str,
    /// One for each end; its own is not used.
    peers: Vec<LoggedPeer>,
}

#[derive(Debug, Clone)]
struct LoggedPeer {
    connection: SimConnectionState,
    role: &'static str,
    disk: &'static str,
    replication: &'static str,
    is_split: bool,
    resync: Option<LoggedResync>,
}

#[derive(Debug, Clone, Copy)]
struct LoggedResync {
    began: Stamp,
    kib: u64,
}

/// Stores the new state of a field. Returns its part of a line, which is empty without a change.
fn change(field: &str, logged: &mut &'static str, new: &'static str) -> String {
    let old = core::mem::replace(logged, new);
    if old == new { String::new() } else { format!(" {field}( {old} -> {new} )") }
}

/// The lines with which an end refuses each of its peers.
pub(crate) fn split_brain_lines(disk: &SimDrbd, end: usize) -> Vec<String> {
    let spec = &disk.spec;
    let peers = disk.others(end).map(|peer| &spec.nodes[peer]);
    peers.map(|peer| format!("drbd {}/0 drbd{} {peer}:{SPLIT_BRAIN}", spec.name, spec.minor)).collect()
}

impl LoggedCopy {
    /// A resource that is not configured in the kernel.
    pub(crate) fn down(disk: &SimDrbd) -> Self {
        let peer = LoggedPeer {
            connection: SimConnectionState::StandAlone,
            role: "Unknown",
            disk: "DUnknown",
            replication: "Off",
            is_split: false,
            resync: None,
        };
        Self { role: "Secondary", suspension: "no", disk: "Diskless", peers: vec![peer; disk.copies.len()] }
    }

    /// The lines that lead to the present state of an end.
    pub(crate) fn catch_up(&mut self, world: &World, disk: &SimDrbd, end: usize) -> Vec<String> {
        let own = &disk.copies[end];
        let resource = format!("drbd {}", disk.spec.name);
        let device = format!("{resource}/0 drbd{}", disk.spec.minor);
        let suspension = if disk.is_suspended(end) { "fencing" } else { "no" };
        let changes = [
            change("role", &mut self.role, role(own.up && own.primary)),
            change("susp-io", &mut self.suspension, suspension),
        ];
        let mut lines = vec![format!("{resource}:{}", changes.concat())];
        if own.up && self.disk == "Diskless" {
            for state in ["Attaching", own.data.name()] {
                lines.push(format!("{device}:{}", change("disk", &mut self.disk, state)));
            }
        }
        for peer in disk.others(end) {
            let name = &disk.spec.nodes[peer];
            let logged = &mut self.peers[peer];
            let of_connection = logged.follow_connection(world, disk, end, peer);
            lines.extend(of_connection.iter().map(|text| format!("{resource} {name}:{text}")));
            let of_volume = logged.follow_volume(world.now, disk, end, peer);
            lines.extend(of_volume.iter().map(|text| format!("{device} {name}:{text}")));
        }
        if !own.up && self.disk != "Diskless" {
            lines.push(format!("{device}:{}", change("disk", &mut self.disk, "Detaching")));
        }
        let state = if own.up { own.data.name() } else { "Diskless" };
        lines.push(format!("{device}:{}", change("disk", &mut self.disk, state)));
        lines.retain(|line| !line.ends_with(':'));
        lines
    }
}

impl LoggedPeer {
    fn follow_connection(&mut self, world: &World, disk: &SimDrbd, end: usize, peer: usize) -> Vec<String> {
        use SimConnectionState::{Connected, Connecting, StandAlone};
        let own = &disk.copies[end];
        let other = &disk.copies[peer];
        let new = if own.up { own.peers[peer].connection } else { StandAlone };
        let has_parted = world.machines[other.node].runs() && (!other.up || other.peers[end].connection == StandAlone);
        let mut lines = Vec::new();
        let states: &[&'static str] = match (self.connection, new) {
            (Connected | Connecting, StandAlone) => &["Disconnecting", "StandAlone"],
            (Connected, Connecting) if has_parted => &["TearDown", "Unconnected", "Connecting"],
            (Connected, Connecting) => {
                lines.push(" PingAck did not arrive in time.".to_owned());
                &["NetworkFailure", "Unconnected", "Connecting"]
            }
            (StandAlone, Connecting) => &["Unconnected", "Connecting"],
            (StandAlone, Connected) => &["Unconnected", "Connecting", "Connected"],
            _ => &[new.name()],
        };
        let mut logged = core::mem::replace(&mut self.connection, new).name();
        for &state in states {
            let role = if state == "Connected" { peer_role(disk, end, peer) } else { "Unknown" };
            lines.push([change("conn", &mut logged, state), change("peer", &mut self.role, role)].concat());
        }
        lines
    }

    fn follow_volume(&mut self, now: Stamp, disk: &SimDrbd, end: usize, peer: usize) -> Vec<String> {
        let mut lines = Vec::new();
        let is_split = disk.copies[end].is_standalone()
            && disk.copies[peer].is_standalone()
            && disk.compare(end, peer) == Comparison::SplitBrain;
        if !core::mem::replace(&mut self.is_split, is_split) && is_split {
            lines.push(SPLIT_BRAIN.to_owned());
        }
        // This end has not noticed yet that its peer is gone.
        if disk.sees(end, peer) && !disk.connected(end, peer) {
            return lines;
        }
        let state = replication(disk, end, peer);
        let running = disk.resync(end, peer).filter(|resync| !resync.verify && !resync.exchanging);
        if let Some(ended) = self.resync.take_if(|_| running.is_none()).filter(|_| state == "Established") {
            let seconds = now.since(ended.began).as_secs().max(1);
            lines.push(format!(" Resync done (total {seconds} sec; paused 0 sec; {} K/sec)", ended.kib / seconds));
        }
        let of_disk = change("pdsk", &mut self.disk, peer_disk(disk, end, peer));
        lines.push([of_disk, change("repl", &mut self.replication, state)].concat());
        if let Some(kib) = running.map(|resync| resync.total).filter(|_| self.resync.is_none()) {
            self.resync = Some(LoggedResync { began: now, kib });
            lines.push(format!(" Began resync as {state} (will sync {kib} KB [{} bits set]).", kib / 4));
        }
        lines
    }
}
