//! The known state of the cluster at a moment, and the queries that plans need.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use crate::model::{
    Cluster, Count, Dc, DrbdName, Fact, FactKey, Feed, FenceEvent, FenceStatus, Freshness, Item, Location, Member,
    NodeName, NodeState, PacemakerStatus, Primitive, Relations, ReplicaSet, ResourceId, Resync, Role, Score, Text,
    View, VolumeCopy, placements_of,
};
use crate::wire::{NodeKey, Stamp, Stepwise};

/// The cluster at a moment.
#[derive(Debug, Clone, Copy)]
pub struct Situation<'a> {
    /// The known state.
    pub cluster: &'a Cluster,
    /// The moment.
    pub now: Stamp,
}

/// A resource in the resource tree.
#[derive(Debug, Clone)]
pub struct FoundResource<'a> {
    /// The top-level resource, which gets constraints and meta attributes.
    pub root: &'a Item,
    /// The primitive, if the resource is one.
    pub(crate) member: Option<&'a Primitive>,
    /// The primitives of the resource: of a top-level one all in it, of a cloned one every instance.
    parts: Vec<&'a Primitive>,
}

impl<'a> FoundResource<'a> {
    /// All primitives of the top-level resource.
    pub(crate) fn primitives(&self) -> Vec<&'a Primitive> {
        primitives_of(self.root)
    }

    /// The primitives of this resource only.
    pub(crate) fn parts(&self) -> &[&'a Primitive] {
        &self.parts
    }

    /// Whether the top-level resource is a promotable clone.
    pub(crate) fn is_promotable(&self) -> bool {
        self.root.is_promotable()
    }

    /// Whether the top-level resource is a clone without roles.
    pub(crate) fn is_plain_clone(&self) -> bool {
        matches!(self.root, Item::Clone(set) if !set.promotable)
    }

    /// The nodes on which it runs; of a promotable clone, where it is promoted.
    pub(crate) fn serves_on(&self) -> BTreeSet<NodeName> {
        let promotable = self.is_promotable();
        let active = self.parts.iter().filter(|primitive| !promotable || primitive.role == Role::Promoted);
        active.flat_map(|primitive| primitive.on.iter().cloned()).collect()
    }

    /// The nodes on which any part of it runs.
    pub(crate) fn runs_on(&self) -> BTreeSet<NodeName> {
        self.parts.iter().flat_map(|primitive| primitive.on.iter().cloned()).collect()
    }

    /// The parts that should run. In a group, members after a disabled one should not.
    pub(crate) fn enabled_parts(&self) -> Vec<&'a Primitive> {
        let is_enabled = |primitive: &&&Primitive| primitive.is_enabled();
        match self.root {
            Item::Group(_) => self.parts.iter().take_while(is_enabled).copied().collect(),
            _ => self.parts.iter().filter(is_enabled).copied().collect(),
        }
    }
}

/// A resource that still runs on a node in standby.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RemainingResource<'a> {
    /// The resource.
    pub id: &'a ResourceId,
    /// Why it may stay there; `None`: it is being moved.
    pub why: Option<&'static str>,
    /// Whether the cluster manages it.
    pub managed: bool,
}

impl<'a> Situation<'a> {
    /// The Pacemaker status of the source node, possibly stale.
    pub fn status(&self) -> Option<&'a PacemakerStatus> {
        self.cluster.state().status.as_deref()
    }

    /// Whether the Pacemaker status is current.
    pub fn is_fresh(&self) -> bool {
        self.cluster.state().has_fresh_status()
    }

    /// Whether the Pacemaker status was confirmed within 3 s. The status of a lost node counts as fresh for longer.
    pub(crate) fn is_live(&self) -> bool {
        self.cluster.state().source.as_ref().is_some_and(|(_, freshness)| *freshness == Freshness::Live)
    }

    /// A node in the Pacemaker status; `None`: no such node.
    pub(crate) fn member(&self, node: &NodeName) -> Option<&'a Member> {
        self.status()?.members.iter().find(|member| member.name == *node)
    }

    /// The state of a node; `None`: no such node.
    pub fn state(&self, node: &NodeName) -> Option<NodeState> {
        self.member(node).map(Member::state)
    }

    /// All nodes, in order.
    pub fn nodes(&self) -> Vec<&'a NodeName> {
        self.status().into_iter().flat_map(|status| &status.members).map(|member| &member.name).collect()
    }

    /// The nodes that can run resources now.
    pub(crate) fn available_nodes(&self) -> Vec<&'a NodeName> {
        let members = self.status().into_iter().flat_map(|status| &status.members);
        let able = members.filter(|member| member.state() == NodeState::Online && member.shutdown != Some(true));
        able.map(|member| &member.name).collect()
    }

    /// The UNCLEAN nodes. Their resources are recovered only after fencing.
    pub(crate) fn unclean(&self) -> Vec<&'a NodeName> {
        let members = self.status().into_iter().flat_map(|status| &status.members);
        members.filter(|member| member.state().is_unclean()).map(|member| &member.name).collect()
    }

    /// The nodes with pending fencing.
    pub fn being_fenced(&self) -> Vec<&'a NodeName> {
        let events = self.status().and_then(|status| status.fencing.as_ref()).into_iter().flatten();
        events.filter(|event| event.status == FenceStatus::Pending).map(|event| &event.target).collect()
    }

    /// Whether the shown partition has quorum; `None`: unknown.
    pub fn has_quorum(&self) -> Option<bool> {
        let corosync = self.cluster.state().partitions.first().and_then(|partition| partition.quorate);
        corosync.filter(|has_quorum| !has_quorum || !self.cluster.has_refuted_votes()).or_else(|| {
            match &self.status()?.dc {
                Dc::Node { with_quorum, .. } => *with_quorum,
                Dc::Unknown | Dc::None => None,
            }
        })
    }

    /// Whether there is a resource with this id, at any level.
    pub fn has_resource(&self, id: &ResourceId) -> bool {
        self.find(id).is_some()
    }

    /// A resource by its id: top-level, a member of a group, or a primitive or group in a clone.
    pub fn find(&self, id: &ResourceId) -> Option<FoundResource<'a>> {
        let roots = &self.status()?.resources;
        if let Some(root) = roots.iter().find(|root| root.id() == id) {
            let member = if let Item::Primitive(primitive) = root { Some(primitive) } else { None };
            return Some(FoundResource { root, member, parts: primitives_of(root) });
        }
        roots.iter().find_map(|root| {
            let mut parts = primitives_of(root);
            parts.retain(|primitive| primitive.id == *id);
            let member = parts.first().copied();
            if member.is_some() {
                return Some(FoundResource { root, member, parts });
            }
            // A group in a clone has its own id.
            let Item::Clone(set) = root else { return None };
            let inner: Vec<&Item> = set.instances.iter().filter(|instance| instance.id() == id).collect();
            let parts = inner.iter().flat_map(|instance| primitives_of(instance)).collect();
            (!inner.is_empty()).then_some(FoundResource { root, member: None, parts })
        })
    }

    /// Whether the status of a node is a moment late. No command goes to that node, but its next beat changes that.
    pub fn is_delayed(&self) -> bool {
        let mut with_status = self.cluster.views().values().filter(|view| view.status().is_some());
        with_status.any(|view| view.feed_freshness(Feed::Pacemaker, self.now) == Freshness::Late)
    }

    /// The best node for commands: with current data, as far as known in the partition with quorum, and not in `excluded`.
    pub fn command_node(&self, excluded: &[&NodeName]) -> Option<(NodeKey, NodeName)> {
        // Only nodes of the shown partition: others would change another partition. If the ring of a node is unknown, its
        // own quorum state decides.
        let partitions = &self.cluster.state().partitions;
        let quorum = partitions.first().is_some_and(|shown| shown.quorate == Some(true));
        let shown = partitions.first().and_then(|partition| partition.ring.as_ref());
        let rank = |view: &View| {
            let status = view.status()?;
            let name = view.name()?;
            let live = view.feed_freshness(Feed::Pacemaker, self.now) == Freshness::Live;
            if !live || excluded.contains(&name) {
                return None;
            }
            let quorate = matches!(status.dc, Dc::Node { with_quorum: Some(true), .. });
            let ring = view.quorum.as_ref().and_then(|report| report.value.ring.as_ref());
            let within = match (ring, shown) {
                (_, None) => true,
                (Some(ring), Some(shown)) => ring == shown,
                (None, Some(_)) => false,
            };
            if quorum && !within && (ring.is_some() || !quorate) {
                return None;
            }
            let is_up = status.members.iter().any(|member| member.name == *name && member.state().is_up());
            Some((within, quorate, is_up, status.dc.name() == Some(name)))
        };
        let views = self.cluster.views().iter();
        let ranked = views.filter_map(|(key, view)| Some((rank(view)?, key, view.name()?)));
        ranked.max_by(|a, b| a.0.cmp(&b.0).then(b.1.cmp(a.1))).map(|(_, key, name)| (key.clone(), name.clone()))
    }

    /// Whether a node has answered again after this time, and runs no Pacemaker.
    pub(crate) fn is_back_without_stack(&self, node: &NodeName, since: Stamp) -> bool {
        self.cluster.connected_view(node).is_some_and(|view| view.contact.since > since && view.no_status().is_some())
    }

    /// The key of a node, if it is connected.
    pub fn key_of(&self, node: &NodeName) -> Option<NodeKey> {
        let row = self.cluster.state().node(node)?;
        row.key.clone().filter(|_| row.sight.is_fresh())
    }

    /// The resources that still run on a node, each once, and why they may stay there.
    pub fn still_on(&self, node: &NodeName) -> Vec<RemainingResource<'a>> {
        let mut still: Vec<RemainingResource<'a>> = Vec::new();
        for primitive in self.primitives().filter(|primitive| primitive.on.contains(node)) {
            let why = if primitive.managed == Some(false) {
                Some("unmanaged: stays there")
            } else if primitive.blocked == Some(true) {
                Some("blocked until a cleanup")
            } else {
                None
            };
            if still.iter().all(|other| other.id != &primitive.id) {
                still.push(RemainingResource { id: &primitive.id, why, managed: primitive.managed != Some(false) });
            }
        }
        still
    }

    /// Whether no managed resource runs on a node. Unmanaged ones stay, and are no reason to wait.
    pub fn is_idle(&self, node: &NodeName) -> bool {
        self.still_on(node).iter().all(|still| !still.managed)
    }

    /// The location constraints; `None`: unknown.
    pub(crate) fn locations(&self) -> Option<&'a [Location]> {
        let views = self.cluster.views();
        let locations_of = |view: &'a View| view.locations.as_ref().map(|report| report.value.as_slice());
        let mut fresh = views.values().filter(|view| view.feed_freshness(Feed::Pacemaker, self.now) <= Freshness::Late);
        self.cluster
            .configuration_source()
            .and_then(|(_, view)| locations_of(view))
            .or_else(|| fresh.find_map(locations_of))
    }

    /// The constraints between resources; `None`: unknown.
    pub(crate) fn relations(&self) -> Option<&'a Relations> {
        self.cluster.resource_relations()
    }

    /// Whether the status is current, and shows no election, no fencing and no running operation.
    pub fn is_cluster_idle(&self) -> bool {
        self.is_fresh()
            && self.status().is_some_and(|status| status.dc.name().is_some())
            && !self.has_running_operation()
            && self.unclean().is_empty()
            && self.being_fenced().is_empty()
    }

    pub fn has_running_operation(&self) -> bool {
        let is_busy =
            |part: &Primitive| part.role.is_moving() || part.pending.as_ref().is_some_and(|task| task != "Monitoring");
        self.primitives().any(is_busy)
    }

    /// The ids of the location constraints; `None`: unknown.
    pub fn location_ids(&self) -> Option<Vec<Text>> {
        Some(self.locations()?.iter().map(|location| location.id.clone()).collect())
    }

    /// The constraints that ban a resource, or a part of it, from a node: their ids, and whether they ban only the promoted
    /// role. If the constraints are unknown, the bans in the status.
    pub(crate) fn bans(&self, found: &FoundResource<'_>, node: &NodeName) -> Vec<(&'a Text, bool)> {
        let ids: Vec<&ResourceId> = found.primitives().into_iter().map(|primitive| &primitive.id).collect();
        let applies_to = |id: &ResourceId| id == found.root.id() || ids.contains(&id);
        let promoted = |role: &Text| matches!(role.as_str(), "Promoted" | "Master");
        let Some(locations) = self.locations() else {
            let bans = self.status().into_iter().flat_map(|status| &status.bans);
            let here = bans.filter(|ban| ban.node == *node && applies_to(&ban.resource));
            return here.map(|ban| (&ban.id, ban.promoted_only)).collect();
        };
        let is_ban = |rule: &&Location| {
            rule.score == Some(Score::MinusInfinity)
                && rule.node.as_ref() == Some(node)
                && rule.resource.as_ref().is_some_and(applies_to)
        };
        locations.iter().filter(is_ban).map(|rule| (&rule.id, rule.role.as_ref().is_some_and(promoted))).collect()
    }

    /// The fail count of a part of a resource on a node, if it reached the threshold.
    pub(crate) fn exhausted_fail_count(
        &self,
        found: &FoundResource<'_>,
        node: &NodeName,
    ) -> Option<(&'a ResourceId, Count)> {
        let ids: Vec<&ResourceId> = found.parts().iter().map(|primitive| &primitive.id).collect();
        let counts = self.status().into_iter().flat_map(|status| &status.fail_counts);
        let mut reached =
            counts.filter(|count| count.node == *node && ids.contains(&&count.resource) && count.is_reached());
        reached.next().map(|count| (&count.resource, count.count))
    }

    pub(crate) fn is_obsolete_drbd_fence(self, constraint: &str) -> bool {
        let mut locations = self.locations().into_iter().flatten();
        locations.any(|location| location.id == *constraint && self.cluster.is_obsolete_drbd_fence(location))
    }

    /// The promoted role as the cluster's version spells it: `Promoted` since 2.1, before that `Master`.
    pub(crate) fn promoted_name(&self) -> &'static str {
        let version = self.status().and_then(|status| status.version.as_ref());
        let old = version.is_some_and(|version| {
            let mut parts = version.split(['.', '-']).map(|part| part.parse::<u32>().unwrap_or(u32::MAX));
            (parts.next().unwrap_or(u32::MAX), parts.next().unwrap_or(u32::MAX)) < (2, 1)
        });
        if old { "Master" } else { "Promoted" }
    }

    /// The time of the shown status: the start of the query that returned it.
    pub(crate) fn status_at(&self) -> Stamp {
        self.cluster.source().and_then(|view| view.looked).map_or(self.now, |queried_at| queried_at.min(self.now))
    }

    /// The current time of the node whose clock is furthest ahead, for expiry times. Differences below 30 s are ignored.
    pub(crate) fn now_on_nodes(&self) -> Stamp {
        let views = self.cluster.views().values();
        let fresh = views.filter(|view| view.feed_freshness(Feed::Corosync, self.now) <= Freshness::Late);
        let ahead = fresh.filter_map(|view| view.clock_ahead_ms).max().unwrap_or(0);
        let by = Duration::from_millis(ahead.unsigned_abs());
        match ahead {
            30_000.. => self.now + by,
            ..=-30_000 => self.now.before(by),
            _ => self.now,
        }
    }

    /// Whether hatui has no data from any node.
    pub fn is_cut_off(&self) -> bool {
        let is_silent = |view: &crate::model::View| Freshness::of(view.last_update(), self.now) > Freshness::Late;
        self.cluster.views().values().all(is_silent)
    }

    /// The time by the clock of the DC, which decides when a rule ends, or else by that of another node.
    pub(crate) fn now_on_dc(&self) -> Stamp {
        let dc = self.status().and_then(|status| status.dc.name());
        let view = dc.and_then(|dc| self.cluster.connected_view(dc));
        let of_others = || self.cluster.connected().find_map(|(_, view)| view.clock_ahead_ms);
        self.now_by_clock(view.and_then(|view| view.clock_ahead_ms).or_else(of_others))
    }

    /// The time by the clock of a node.
    pub(crate) fn now_on(&self, node: &NodeKey) -> Stamp {
        let ahead = self.cluster.views().get(node).and_then(|view| view.clock_ahead_ms);
        if ahead.is_some() { self.now_by_clock(ahead) } else { self.now_on_dc() }
    }

    fn now_by_clock(&self, ahead_ms: Option<i64>) -> Stamp {
        match ahead_ms {
            Some(ahead @ 0..) => self.now + Duration::from_millis(ahead.unsigned_abs()),
            Some(behind) => self.now.before(Duration::from_millis(behind.unsigned_abs())),
            None => self.now,
        }
    }

    /// The current facts with these keys.
    pub(crate) fn facts(&self, keys: &[FactKey]) -> BTreeMap<FactKey, Option<Fact>> {
        let held = self.cluster.current_facts();
        keys.iter().map(|key| (key.clone(), held.get(key).map(|reported| reported.fact.clone()))).collect()
    }

    /// The keys of the facts that a plan for these resources relies on: nodes, quorum, maintenance mode, placements, DRBD.
    pub(crate) fn keys(&self, resources: &[&ResourceId]) -> Vec<FactKey> {
        let mut keys = vec![FactKey::Quorate, FactKey::Maintenance];
        keys.extend(self.nodes().into_iter().map(|node| FactKey::Node(node.clone())));
        for id in resources {
            let parts = self.find(id).map_or_default(|found| found.primitives());
            keys.extend(parts.into_iter().map(|primitive| FactKey::Resource(primitive.id.clone())));
        }
        keys.extend(self.disk_keys());
        keys.sort();
        keys.dedup();
        keys
    }

    /// The keys of all known DRBD copies, roles and connections.
    pub(crate) fn disk_keys(&self) -> Vec<FactKey> {
        let of_drbd =
            |key: &&FactKey| matches!(key, FactKey::Disk(..) | FactKey::DrbdRole(..) | FactKey::Connection(..));
        self.cluster.current_facts().keys().filter(of_drbd).cloned().collect()
    }

    /// The primitive that manages a DRBD resource. If the assignment is unknown, any DRBD primitive.
    pub(crate) fn manager_of(&self, name: &DrbdName) -> Option<&'a ResourceId> {
        let agent = self.cluster.volume_agents().possible_agent_of(name)?;
        self.primitives().map(|primitive| &primitive.id).find(|id| *id == agent)
    }

    /// All primitives, each instance once.
    pub(crate) fn primitives(&self) -> impl Iterator<Item = &'a Primitive> + use<'a> {
        Stepwise(self.status().into_iter().flat_map(PacemakerStatus::primitives))
    }

    /// The DRBD resource of a primitive; `None`: unknown.
    pub fn replica_of(&self, primitive: &Primitive) -> Option<&'a ReplicaSet> {
        self.replica(self.cluster.volume_agents().volume_of(&primitive.id)?)
    }

    /// A DRBD resource by its name.
    pub(crate) fn replica(&self, name: &DrbdName) -> Option<&'a ReplicaSet> {
        self.cluster.state().replicas.iter().find(|replica| replica.name == *name)
    }

    /// The DRBD resources that depend on a node, why, and the next step: it has the last UpToDate copy, the source of a resync,
    /// or in a split brain the copy in use.
    pub(crate) fn dependent_replicas(&self, node: &NodeName) -> Vec<(&'a DrbdName, String, &'static str)> {
        let mut dependent = Vec::new();
        for replica in &self.cluster.state().replicas {
            let name = &replica.name;
            if replica.is_primary(node) && replica.split().is_some() {
                let why = format!("{name} has a split brain, and the copy on {node} is in use");
                dependent.push((&replica.name, why, "resolve the split brain first"));
            }
            for volume in &replica.volumes {
                let here = volume.copy(node).is_some_and(VolumeCopy::is_good);
                let others = replica.without(volume, core::slice::from_ref(node));
                if let Some(resync) = volume.resyncs().find(|resync| resync.source == *node) {
                    let why = format!("{node} is the source of a resync of {name}{}", progress_suffix(resync));
                    dependent.push((&replica.name, why, "wait for the resync"));
                } else if here && others.current.is_empty() {
                    let (why, fix) = if others.maybe_old.is_empty() {
                        (format!("{node} has the only UpToDate copy of {name}"), "wait until another copy is UpToDate")
                    } else {
                        (
                            format!("the copies of {name} other than {node}'s are not connected, and may be outdated"),
                            "connect them first",
                        )
                    };
                    if dependent.last().is_none_or(|(name, ..)| *name != &replica.name) {
                        dependent.push((&replica.name, why, fix));
                    }
                }
            }
        }
        dependent
    }

    /// The DRBD resources with a resync to a node, with the progress.
    pub(crate) fn incoming_resyncs(&self, node: &NodeName) -> Vec<(&'a DrbdName, String)> {
        let incoming = |replica: &'a ReplicaSet| {
            let resync = replica.resyncs().find(|sync| sync.target == *node)?;
            Some((&replica.name, progress_suffix(resync)))
        };
        self.cluster.state().replicas.iter().filter_map(incoming).collect()
    }

    /// The placements of all primitives.
    pub fn placements(&self) -> crate::model::Placement {
        self.status().map_or_default(|status| placements_of(&status.resources))
    }

    /// The last fencing of a node that counts, by the latest time that any node gives it. Each fencer records the end by its own
    /// clock, so the times of one fencing differ, and the source alone would show a new one whenever it changes.
    fn last_fencing(&self, node: &NodeName, counts: fn(&FenceEvent) -> bool) -> Option<&'a FenceEvent> {
        let statuses = self.cluster.views().values().filter_map(View::status);
        let events = statuses.flat_map(|status| status.fencing.iter().flatten());
        let fencings = events.filter(|event| event.target == *node && counts(event));
        fencings.max_by_key(|event| (event.completed_epoch, &event.completed))
    }

    /// An identifier of the last fencing of a node, for [`Self::is_fenced_since`].
    pub(crate) fn last_fenced(&self, node: &NodeName) -> Option<Text> {
        self.last_fencing(node, FenceEvent::has_fenced).map(fenced_at)
    }

    /// The same for any success of its fence devices, also one that has powered it on.
    pub(crate) fn last_switched(&self, node: &NodeName) -> Option<Text> {
        self.last_fencing(node, |event| event.status == crate::model::FenceStatus::Success).map(fenced_at)
    }

    /// Whether a node has been fenced since [`Self::last_fenced`] gave `before`.
    pub(crate) fn is_fenced_since(&self, node: &NodeName, before: Option<&Text>) -> bool {
        self.last_fenced(node).as_ref() > before
    }

    /// Whether a node runs Corosync. Remote and guest nodes do not, and have no vote.
    pub fn is_member(&self, node: &NodeName) -> bool {
        self.member(node).is_some_and(Member::is_cluster_node)
    }
}

/// The end time of a fencing, as in the history; a constant if the history has no time.
fn fenced_at(event: &FenceEvent) -> Text {
    let by_epoch = || event.completed_epoch.map(|epoch| Text::from(epoch.to_string()));
    event.completed.clone().or_else(by_epoch).unwrap_or_else(|| Text::new("at some time"))
}

fn primitives_of(item: &Item) -> Vec<&Primitive> {
    let mut all = Vec::new();
    item.each_primitive(&mut |primitive| all.push(primitive));
    all
}

/// The progress of a resync: ` (38 %)`; empty if unknown.
pub(crate) fn progress_suffix(resync: &Resync) -> String {
    resync.done.map_or_else(String::new, |done| format!(" ({} %)", done.whole_percent()))
}
