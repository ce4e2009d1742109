//! Queries on a DRBD resource, used by findings, plans and the screen: which copies are UpToDate, which may be old,
//! which node can be promoted, whether it is a split brain, since when copies differ.
//!
//! Split brain is derived from the connection states of both ends, the disk states, and DRBD's own report if hatui was
//! watching. The report of each end is kept. A resource without a connection counts as StandAlone, because DRBD 8.4
//! removes a connection that it gave up.
//!
//! Connected is not enough: DRBD reports it before it has compared the copies, also in a split brain. So waits end on
//! `ReplicaSet::replicates`. What only time shows is kept beside the state, in `replication_history` and `traffic`.

use core::time::Duration;

use super::ClusterState;
use super::replicas::{CopyPair, DrbdConnection, Equality, ReplicaSet, ReplicaVolume, Resync, VolumeCopy, worst};
use crate::model::tools::drbd::replication::{
    ConnectionState, DiskState, DrbdPolicies, DrbdRole, PeerVolume, Replication,
};
use crate::model::values::fixes::{Fix, FixReader, Remedy, argv, fix};
use crate::model::values::ids::{DrbdName, NodeName};
use crate::model::values::units::{joined, list};
use crate::wire::{Stamp, Stepwise};

/// A connection, seen from one end.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConnectionEnd<'a> {
    /// The connection.
    pub tie: &'a DrbdConnection,
    /// The state on this end; `None`: no current data.
    pub report: Option<&'a ConnectionState>,
    /// The node at the other end.
    pub peer: &'a NodeName,
    /// The state on the other end; `None`: no current data.
    pub peer_report: Option<&'a ConnectionState>,
}

/// The UpToDate copies of a volume that remain after the loss of nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RemainingCopies<'a> {
    /// Copies with all data.
    pub current: Vec<&'a NodeName>,
    /// Copies that may be old: not connected to the Primary that is lost.
    pub maybe_old: Vec<&'a NodeName>,
}

/// A reason not to promote a copy.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PromotionRisk<'a> {
    /// No initial sync yet.
    New,
    /// Diskless by configuration, and not connected to an UpToDate copy.
    NoData,
    /// Not UpToDate: its state, if known, and the resync to it.
    NotUpToDate(Option<&'a DiskState>, Option<&'a Resync>),
    /// A split brain on this connection.
    Split(&'a DrbdConnection),
    /// The copy may be old: not connected to the Primary on this node.
    Apart(&'a NodeName),
}

impl VolumeCopy {
    /// Whether it is reported as UpToDate.
    pub fn is_good(&self) -> bool {
        self.disk == Some(DiskState::UpToDate)
    }
}

/// A resync or verify without progress for this long is stalled. DRBD reports its progress every 3 s.
const STALL_TIMEOUT: Duration = Duration::from_secs(10);

impl Resync {
    /// Whether a node is its source or target.
    pub fn is_of(&self, node: &NodeName) -> bool {
        self.source == *node || self.target == *node
    }

    /// Whether it is paused.
    pub fn is_paused(&self) -> bool {
        self.state.is_paused() || self.state.is_congested() || !self.held_back.is_empty()
    }

    /// Whether DRBD reports the pause that `pause-sync` causes. During a congestion, its state does not show that.
    pub fn is_suspended(&self) -> bool {
        self.state.is_paused() || (self.state.is_congested() && !self.paused_on.is_empty())
    }

    /// The pause with its cause: `paused by hand on ha-node-1`.
    pub fn pause(&self) -> String {
        match (self.paused_on.as_slice(), self.held_back.as_slice()) {
            ([], _) if self.state.is_congested() => "link congested".to_owned(),
            ([], []) => "paused".to_owned(),
            ([], _) if self.waits_for_other_resync() => "waits for another resync".to_owned(),
            ([], reasons) => format!("paused by {}", joined(reasons, ", ")),
            (nodes, _) => format!("paused by hand on {}", list(nodes)),
        }
    }

    /// Whether `resync-after` or the limit for parallel resyncs holds it back.
    pub(crate) fn waits_for_other_resync(&self) -> bool {
        self.held_back.iter().any(|why| matches!(why.as_str(), "dependency" | "max-parallel"))
    }

    /// How long it has made no progress, if it is stalled.
    pub fn stalled(&self, now: Stamp) -> Option<Duration> {
        (now >= self.stalls_at()?).then_some(now.since(self.still_since?))
    }

    /// When it counts as stalled, unless it makes progress before.
    pub fn stalls_at(&self) -> Option<Stamp> {
        let still_since = self.still_since.filter(|_| !self.is_paused() && self.left_kib.is_some())?;
        // DRBD 8.4 reports a verify in steps of 0.1 %: on a large volume, one takes minutes.
        let step = || {
            let total = self.done?.total_with(self.left_kib?)?;
            (total / 1000).checked_div(self.smooth_kib_s.or(self.rate_kib_s)?).map(Duration::from_secs)
        };
        let step = step().filter(|_| self.verify).unwrap_or_default();
        Some(still_since + STALL_TIMEOUT.max(step.saturating_mul(2)))
    }
}

impl ClusterState {
    /// The resource whose copies have not been equal for the longest time; `None`: all are equal, or nothing is known.
    pub fn longest_unequal(&self) -> Option<(&DrbdName, Equality)> {
        let all = self.replicas.iter().map(|replica| (&replica.name, replica.equality()));
        all.min_by_key(|(_, equality)| *equality).filter(|(_, equality)| *equality != Equality::Equal)
    }
}

impl DrbdConnection {
    /// Whether every end with current data is Connected.
    pub fn is_connected(&self) -> bool {
        self.state() == Some(&ConnectionState::Connected)
    }

    fn end_at(&self, node: &NodeName) -> Option<ConnectionEnd<'_>> {
        let (a, b) = (self.a_report.as_ref(), self.b_report.as_ref());
        if self.a == *node {
            Some(ConnectionEnd { tie: self, report: a, peer: &self.b, peer_report: b })
        } else if self.b == *node {
            Some(ConnectionEnd { tie: self, report: b, peer: &self.a, peer_report: a })
        } else {
            None
        }
    }
}

impl ReplicaVolume {
    /// The copy on a node.
    pub fn copy(&self, node: &NodeName) -> Option<&VolumeCopy> {
        self.copies.iter().find(|copy| copy.node == *node)
    }

    /// The resyncs, running or paused.
    pub fn resyncs(&self) -> impl Iterator<Item = &Resync> {
        self.syncs.iter().filter(|resync| !resync.verify)
    }

    /// Whether there was no initial sync yet: all copies are completely Inconsistent, and no resync is running.
    pub fn is_new(&self) -> bool {
        let mut copies = self.copies.iter().filter(|copy| !copy.client).peekable();
        let untouched = match (self.out_of_sync_kib, self.size_kib) {
            (Some(missing), Some(size)) => missing >= size,
            _ => true,
        };
        untouched
            && self.resyncs().next().is_none()
            && copies.peek().is_some()
            && copies.all(|copy| copy.disk == Some(DiskState::Inconsistent))
    }
}

impl ReplicaSet {
    /// Whether all copies are equal, or since when not. A new volume has no data that could differ.
    pub fn equality(&self) -> Equality {
        let pairs = self.volumes.iter().filter(|volume| !volume.is_new()).flat_map(|volume| {
            let has_copy = move |node: &NodeName| volume.copy(node).is_none_or(|copy| !copy.client);
            volume.pairs.iter().filter(move |pair| has_copy(&pair.a) && has_copy(&pair.b))
        });
        pairs.map(|pair| pair.equality).min().unwrap_or(Equality::Equal)
    }

    /// Whether a node is Primary.
    pub fn is_primary(&self, node: &NodeName) -> bool {
        self.roles.get(node) == Some(&DrbdRole::Primary)
    }

    /// The Primary nodes.
    pub fn primaries(&self) -> impl Iterator<Item = &NodeName> {
        self.roles.iter().filter(|(_, role)| **role == DrbdRole::Primary).map(|(node, _)| node)
    }

    /// The copies on a node, one for each volume.
    pub fn copies_on(&self, node: &NodeName) -> impl Iterator<Item = &VolumeCopy> {
        self.volumes.iter().filter_map(move |volume| volume.copy(node))
    }

    /// The resyncs of all volumes.
    pub fn resyncs(&self) -> impl Iterator<Item = &Resync> {
        Stepwise(self.volumes.iter().flat_map(ReplicaVolume::resyncs))
    }

    /// The connections of a node, seen from this node.
    pub fn ends(&self, node: &NodeName) -> impl Iterator<Item = ConnectionEnd<'_>> {
        self.ties.iter().filter_map(move |connection| connection.end_at(node))
    }

    /// The worst state of the connections of a node; `None`: no current data.
    pub fn connection(&self, node: &NodeName) -> Option<&ConnectionState> {
        worst(self.ends(node).filter_map(|end| end.report))
    }

    /// Whether all connections of a node are StandAlone, or there are none.
    pub fn is_alone(&self, node: &NodeName) -> bool {
        self.ends(node).filter_map(|end| end.report).all(|state| *state == ConnectionState::StandAlone)
    }

    /// The peers of a node whose connection to it is StandAlone.
    pub fn standalone_peers(&self, node: &NodeName) -> impl Iterator<Item = &NodeName> {
        self.ends(node).filter(|end| end.peer_report == Some(&ConnectionState::StandAlone)).map(|end| end.peer)
    }

    /// What a node reports about the replication of its volumes.
    fn reports_of(&self, node: &NodeName) -> impl Iterator<Item = &PeerVolume> {
        let all = self.volumes.iter().flat_map(|volume| &volume.pairs).flat_map(CopyPair::reports);
        all.filter(move |(by, ..)| *by == node).map(|(.., report)| report)
    }

    /// Whether a node is connected, and DRBD has accepted the data of its peers. Before that, also a split brain is Connected.
    pub fn replicates(&self, node: &NodeName) -> bool {
        self.connection(node) == Some(&ConnectionState::Connected)
            && self.reports_of(node).all(|report| report.replication != Some(Replication::Off))
    }

    /// Whether the resync was paused on this node. Only there it can be resumed.
    pub fn is_paused_on(&self, node: &NodeName) -> bool {
        self.resyncs().any(|resync| resync.paused_on.contains(node))
    }

    /// The size of all volumes in KiB, as far as it is known.
    pub fn size_kib(&self) -> u64 {
        self.volumes.iter().filter_map(|volume| volume.size_kib).fold(0, u64::saturating_add)
    }

    /// Whether two nodes are connected.
    pub fn are_connected(&self, a: &NodeName, b: &NodeName) -> bool {
        self.ends(a).any(|end| end.peer == b && end.tie.is_connected())
    }

    /// Whether the writes of one node reach another one.
    pub fn sends_writes(&self, from: &NodeName, to: &NodeName) -> bool {
        let reports = self.volumes.iter().flat_map(|volume| &volume.pairs).flat_map(CopyPair::reports);
        let between = reports.filter(|(by, peer, _)| [(from, to), (to, from)].contains(&(by, peer)));
        let mut states = between.filter_map(|(.., report)| report.replication.as_ref());
        self.are_connected(from, to) && states.all(|state| state.is_sound() || state.is_resync())
    }

    /// Whether all nodes are connected and replicate, and all copies are UpToDate.
    pub fn is_in_sync(&self) -> bool {
        let mut reports = self.volumes.iter().flat_map(|volume| &volume.pairs).flat_map(CopyPair::reports);
        self.ties.iter().all(DrbdConnection::is_connected)
            && reports.all(|(.., report)| report.replication.as_ref().is_none_or(Replication::is_sound))
            && self.volumes.iter().all(|volume| volume.up_to_date() >= volume.wanted())
    }

    /// The UpToDate copies of a volume that remain after the loss of these nodes.
    pub fn without<'a>(&'a self, volume: &'a ReplicaVolume, lost: &[NodeName]) -> RemainingCopies<'a> {
        let good = volume.copies.iter().filter(|copy| copy.is_good() && !lost.contains(&copy.node));
        // A copy that is not connected to the Primary misses its writes.
        let current = |node: &&NodeName| {
            let mut in_use = lost.iter().filter(|primary| self.is_primary(primary));
            in_use.all(|primary| self.sends_writes(primary, node)) && !self.left_behind.contains_key(*node)
        };
        let (current, maybe_old) = good.map(|copy| &copy.node).partition(current);
        RemainingCopies { current, maybe_old }
    }

    /// The end of a connection with the older copy, and its state. If it is known, there is no split brain.
    pub fn older_end(&self, connection: &DrbdConnection) -> Option<(&NodeName, &DiskState)> {
        let old = |copy: &&VolumeCopy| {
            let behind = [DiskState::Outdated, DiskState::Inconsistent, DiskState::Diskless, DiskState::Failed];
            (copy.node == connection.a || copy.node == connection.b)
                && copy.disk.as_ref().is_some_and(|disk| behind.contains(disk))
        };
        // One volume without an older end is enough for a split brain.
        let of_each: Option<Vec<&VolumeCopy>> =
            self.volumes.iter().map(|volume| volume.copies.iter().find(old)).collect();
        let copy = of_each?.into_iter().next()?;
        Some((&copy.node, copy.disk.as_ref()?))
    }

    /// Whether a connection most likely has a split brain: one end is StandAlone, the other is StandAlone or Connecting,
    /// and DRBD reported a split brain, or no copy is known to be older. Without the report, which DRBD makes only once, a
    /// disconnect by hand looks the same.
    pub fn is_split(&self, connection: &DrbdConnection) -> bool {
        let disconnected = |report: Option<&ConnectionState>| {
            matches!(report, Some(ConnectionState::StandAlone | ConnectionState::Connecting))
        };
        let disconnected = connection.is_standalone()
            && disconnected(connection.a_report.as_ref())
            && disconnected(connection.b_report.as_ref());
        disconnected && (connection.split_reported || self.older_end(connection).is_none())
    }

    /// The connection with a split brain.
    pub fn split(&self) -> Option<&DrbdConnection> {
        self.ties.iter().find(|connection| self.is_split(connection))
    }

    /// A reason not to promote the copy on a node; `None`: none known.
    pub fn promotion_risk(&self, node: &NodeName) -> Option<PromotionRisk<'_>> {
        for volume in &self.volumes {
            if volume.is_new() {
                return Some(PromotionRisk::New);
            }
            let copy = volume.copy(node);
            if copy.is_some_and(|copy| copy.client) {
                // A diskless client can be Primary: it reads and writes over the network.
                let reaches = |copy: &VolumeCopy| copy.is_good() && self.are_connected(node, &copy.node);
                if !volume.copies.iter().any(reaches) {
                    return Some(PromotionRisk::NoData);
                }
            } else if !copy.is_some_and(VolumeCopy::is_good) {
                let resync = volume.resyncs().find(|sync| sync.target == *node);
                return Some(PromotionRisk::NotUpToDate(copy.and_then(|copy| copy.disk.as_ref()), resync));
            }
        }
        let disconnected_primary =
            || self.primaries().find(|primary| *primary != node && !self.sends_writes(primary, node));
        self.split().map(PromotionRisk::Split).or_else(|| disconnected_primary().map(PromotionRisk::Apart))
    }

    /// The ends whose data DRBD may discard by itself when it reconnects after a split brain (`after-sb-*`). Both, if
    /// the policies are unknown.
    pub fn may_discard<'a>(&'a self, connection: &'a DrbdConnection) -> Vec<&'a NodeName> {
        let ends = [&connection.a, &connection.b];
        let configured: Vec<&DrbdPolicies> = ends.into_iter().filter_map(|node| self.policies.get(node)).collect();
        if configured.len() < ends.len() {
            return ends.to_vec();
        }
        let primaries = ends.into_iter().filter(|node| self.is_primary(node)).count();
        let policies =
            configured.into_iter().filter_map(|configured| configured.after_split.get(primaries)?.as_deref());
        let discards: Vec<&str> = policies.filter(|policy| *policy != "disconnect").collect();
        let secondary = |node: &&NodeName| !discards.is_empty() && !self.is_primary(node);
        if discards.iter().all(|policy| *policy == "discard-secondary") {
            ends.into_iter().filter(secondary).collect()
        } else {
            ends.to_vec()
        }
    }

    /// Whether one of these nodes is a Primary that acknowledges writes before it has sent them. With protocol B, they are in the
    /// memory of a peer that lives on.
    pub fn loses_last_writes(&self, lost: &[NodeName]) -> bool {
        let mut policies =
            self.primaries().filter(|node| lost.contains(node)).filter_map(|node| self.policies.get(node));
        policies.any(|own| own.protocol.as_ref().is_some_and(|protocol| protocol.eq_ignore_ascii_case("a")))
    }

    /// Whether a Secondary may miss writes: those of the Primary do not reach it, or without one it is not connected to its peers.
    /// A copy that a lost Primary has left behind may miss them in any role.
    pub fn may_be_old(&self, node: &NodeName) -> bool {
        if self.left_behind.contains_key(node) {
            return true;
        }
        if self.primaries().next().is_none() {
            return self.ends(node).any(|end| !end.tie.is_connected());
        }
        !self.is_primary(node) && !self.primaries().any(|primary| self.sends_writes(primary, node))
    }

    /// The commands that connect the StandAlone ends of a connection.
    pub(crate) fn connect_commands(&self, connection: &DrbdConnection) -> Vec<String> {
        let ends = [(&connection.a, &connection.a_report), (&connection.b, &connection.b_report)];
        let standalone = ends.into_iter().filter(|(_, report)| **report == Some(ConnectionState::StandAlone));
        standalone.map(|(node, _)| self.drbdadm_on(node, &["connect"])).collect()
    }

    /// The fix of a likely split brain, one step per line: connect again where that is safe, then discard the changes of
    /// one node.
    pub(crate) fn split_brain_steps(&self, connection: &DrbdConnection) -> Vec<String> {
        let lost = self.may_discard(connection);
        let unchanged = self.volumes.iter().all(|volume| volume.out_of_sync_kib == Some(0));
        let mut steps = Vec::new();
        if lost.is_empty() {
            steps.push("or by hand: connect again; DRBD refuses if both copies changed:".to_owned());
        } else if unchanged {
            let risk = format!("if there are any, DRBD may discard those on {} (after-sb-* policy)", list(&lost));
            steps.push(format!("no changes reported: connect again; {risk}:"));
        }
        if !steps.is_empty() {
            steps.extend(self.connect_commands(connection));
            steps.push("if a node is StandAlone again, both copies changed:".to_owned());
        }
        let (choice, commands) = self.discard_commands(connection);
        steps.push(format!("{choice}:"));
        steps.extend(commands);
        steps
    }

    /// The way out of a split brain, in one line. It compares the copies, and takes a snapshot before it discards one.
    pub fn split_brain_fix(&self, connection: &DrbdConnection) -> String {
        self.way_out_of_split_brain(connection).render(FixReader::Shell)
    }

    pub fn way_out_of_split_brain(&self, connection: &DrbdConnection) -> Fix {
        let advice = format!("compare the copies of {} and {}: ", connection.a, connection.b);
        fix![advice, Remedy::Resolve(self.name.clone())].without_keys()
    }

    /// A command for this resource on a node, which reads the same on the screen and in a shell.
    fn drbdadm_on(&self, node: &NodeName, arguments: &[&str]) -> String {
        let command = argv!["drbdadm"].args(arguments.iter().copied()).arg(self.name.as_str());
        Fix::at_prompt(node, command).render(FixReader::Shell)
    }

    /// The commands that discard the changes of one node, in order, and what is lost. They keep the copy of the Primary, if
    /// there is only one. That can be the older copy, so the reverse is named too.
    fn discard_commands(&self, connection: &DrbdConnection) -> (String, Vec<String>) {
        let mut ends = [(&connection.a, &connection.a_report), (&connection.b, &connection.b_report)];
        if self.is_primary(&connection.b) && !self.is_primary(&connection.a) {
            ends.reverse();
        }
        let [(kept, kept_state), (other, other_state)] = ends;
        let policies = if self.may_discard(connection).len() > 1 {
            "first remove any after-sb-* policy (it overrides --discard-my-data); "
        } else {
            ""
        };
        let lost = format!("all changes on {other} since the disconnect are lost");
        let mut commands = Vec::new();
        // DRBD 8.4 refuses to disconnect what is StandAlone.
        if *other_state != Some(ConnectionState::StandAlone) {
            commands.push(self.drbdadm_on(other, &["disconnect"]));
        }
        commands.push(self.drbdadm_on(other, &["secondary"]));
        commands.push(self.drbdadm_on(other, &["connect", "--discard-my-data"]));
        if *kept_state == Some(ConnectionState::StandAlone) {
            commands.push(self.drbdadm_on(kept, &["connect"]));
        }
        (format!("{policies}to keep the data of {kept}, or swap the nodes ({lost})"), commands)
    }
}
