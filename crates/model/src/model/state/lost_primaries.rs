//! What remains dangerous when a Primary no longer reports: it may still write, and a copy may lack what it has written.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::replicas::ReplicaSet;
use crate::model::reports::connection::Feed;
use crate::model::reports::observation::DrbdMode;
use crate::model::reports::view::View;
use crate::model::tools::drbd::replication::{ConnectionState, DrbdRole};
use crate::model::values::bounds::RESOURCES;
use crate::model::values::ids::{DrbdName, NodeName};
use crate::wire::{NodeKey, Stamp};

/// By how much the time of a fencing can be too early: it has whole seconds, and the clock of another machine.
const FENCING_TIME_ERROR: Duration = Duration::from_secs(3);

/// For so long after a fencing, a peer may still report the fenced node as connected.
const DETECTION_TIME: Duration = Duration::from_secs(30);

/// The last known Primaries of each resource.
#[derive(Debug, Clone, Default)]
pub(in crate::model) struct LostPrimaries(BTreeMap<DrbdName, PrimaryHistory>);

#[derive(Debug, Clone, Default)]
struct PrimaryHistory {
    /// For each node, the time from which a fencing ends its role.
    primaries: BTreeMap<NodeName, Stamp>,
    /// The copies without which a Primary goes on, each with that Primary.
    apart: BTreeMap<NodeName, NodeName>,
    /// The same, once that Primary is lost.
    left_behind: BTreeMap<NodeName, NodeName>,
}

impl LostPrimaries {
    /// Completes the resources. `fencings` has the end of the last successful fencing of each node.
    pub(in crate::model) fn update(
        &mut self,
        replicas: &mut [ReplicaSet],
        views: &BTreeMap<NodeKey, View>,
        fencings: &BTreeMap<NodeName, Stamp>,
        now: Stamp,
    ) {
        if self.0.len() > RESOURCES {
            let known: BTreeSet<&DrbdName> = replicas.iter().map(|replica| &replica.name).collect();
            self.0.retain(|name, _| known.contains(name));
        }
        let current = views.values().filter(|view| view.is_fresh(Feed::Drbd, now));
        let with_data = current.filter(|view| view.drbd.is_some() || view.drbd_mode == Some(DrbdMode::Absent));
        let answers: BTreeMap<&NodeName, Stamp> =
            with_data.filter_map(|view| view.name().zip(view.last_update())).collect();
        for replica in replicas {
            let history = self.0.entry(replica.name.clone()).or_default();
            history.note_copies_apart(replica, &answers);
            history.note_roles(replica, &answers, now);
            history.primaries.retain(|node, since| fencings.get(node).is_none_or(|end| end < since));
            // A peer has another name until hatui knows its node, and that name is no lost node.
            let is_peer = |node: &NodeName| replica.ends(node).next().is_some();
            let lost = history.primaries.keys().filter(|node| is_peer(node) && !replica.is_primary(node));
            let left_behind = history.left_behind.iter().filter(|(node, primary)| is_peer(node) && is_peer(primary));
            (replica.lost_primaries, replica.left_behind) =
                (lost.cloned().collect(), left_behind.map(|(node, primary)| (node.clone(), primary.clone())).collect());
        }
    }
}

impl PrimaryHistory {
    fn note_roles(&mut self, replica: &ReplicaSet, answers: &BTreeMap<&NodeName, Stamp>, now: Stamp) {
        let is_secondary = |node: &NodeName| replica.roles.get(node) == Some(&DrbdRole::Secondary);
        self.primaries.retain(|node, _| !is_secondary(node) && !answers.contains_key(node));
        for node in replica.primaries() {
            let since = match answers.get(node) {
                Some(answer) => answer.before(FENCING_TIME_ERROR),
                None => now.before(DETECTION_TIME),
            };
            self.primaries.insert(node.clone(), since);
        }
    }

    fn note_copies_apart(&mut self, replica: &ReplicaSet, answers: &BTreeMap<&NodeName, Stamp>) {
        let is_present = |node: &NodeName| answers.contains_key(node);
        // A Primary that is back has lost nothing yet. One that has given up its role has findings by its generations.
        let back = self.left_behind.extract_if(.., |_, primary| is_present(primary) && replica.is_primary(primary));
        self.apart.extend(back);
        self.apart.retain(|_, primary| !is_present(primary) || replica.is_primary(primary));
        self.left_behind.extend(self.apart.extract_if(.., |_, primary| !is_present(primary)));

        // Until a Primary has noticed the loss of a peer, and while it is suspended, its writes wait.
        for primary in replica.primaries().filter(|node| !replica.suspended.contains_key(*node)) {
            for end in replica.ends(primary) {
                if end.report.is_some_and(|state| *state != ConnectionState::Connected) {
                    self.apart.insert(end.peer.clone(), primary.clone());
                }
            }
        }

        let behind: BTreeSet<NodeName> = self.apart.keys().chain(self.left_behind.keys()).cloned().collect();
        // After a takeover, each of two copies has missed writes of the other. DRBD compares them when they connect.
        let is_still_apart = |node: &NodeName, primary: &mut NodeName| {
            let mut sources = replica.ends(node).map(|end| end.peer).filter(|peer| replica.sends_writes(peer, node));
            !sources.any(|peer| peer == primary || !behind.contains(peer))
        };
        self.apart.retain(is_still_apart);
        self.left_behind.retain(is_still_apart);
    }
}
