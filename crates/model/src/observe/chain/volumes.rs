//! Which primitives use the devices of a DRBD resource, and whether they follow its promotion.

use std::collections::{BTreeMap, BTreeSet};

use super::ChainReader;
use super::ties::{TieEnd, TieWay};
use crate::model::DrbdName;
use crate::model::tools::chain::agents::{AgentProfile, AgentPurpose, is_cloned};
use crate::model::tools::chain::{DeviceHolder, DeviceName, LinkFlaw, VolumeChain};
use crate::model::tools::cib::CibElement;
use crate::observe::setup::constraints_between;

/// A primitive that names a device.
struct DeviceUser<'r, 'c> {
    profile: &'r AgentProfile<'c>,
    device: DeviceName<'c>,
}

/// The primitives that name a DRBD device.
#[derive(Default)]
struct DrbdUsers<'r, 'c> {
    by_resource: BTreeMap<&'c str, Vec<&'r AgentProfile<'c>>>,
    /// Those whose device belongs to an unknown resource.
    unassigned: Vec<&'r AgentProfile<'c>>,
    /// Their places in that list, by the ids of their services and of all parts of these.
    places: BTreeMap<&'c str, Vec<usize>>,
    has_several_volumes: bool,
}

impl<'r, 'c> DrbdUsers<'r, 'c> {
    fn of(users: &[DeviceUser<'r, 'c>], volumes: usize) -> Self {
        let mut all = Self { has_several_volumes: volumes > 1, ..Self::default() };
        for user in users {
            match user.device {
                DeviceName::DrbdResource(name) => all.by_resource.entry(name).or_default().push(user.profile),
                DeviceName::Drbd => {
                    for part in user.profile.primitive.top_resource().tree().filter(|part| part.is_resource()) {
                        all.places.entry(part.id()).or_default().push(all.unassigned.len());
                    }
                    all.unassigned.push(user.profile);
                }
                DeviceName::Alias | DeviceName::Disk | DeviceName::Other => {}
            }
        }
        all
    }
}

impl<'c> ChainReader<'c> {
    /// A clone that is not promotable has no chain, because DRBD 9 promotes a copy by itself when it is mounted.
    pub(super) fn volumes(&self) -> Vec<VolumeChain> {
        let users = self
            .profiles
            .iter()
            .filter_map(|profile| Some(DeviceUser { profile, device: self.facts.device(profile.device?) }));
        let users: Vec<_> = users.collect();
        let of_drbd = DrbdUsers::of(&users, self.with_purpose(AgentPurpose::Drbd).count());

        let agents = self.with_purpose(AgentPurpose::Drbd).map(|profile| profile.primitive);
        let volumes = agents.filter(|agent| agent.top_resource().is_promotable()).map(|agent| {
            let mut holders = self.named_holders(agent, &of_drbd);
            if holders.is_empty() {
                holders = self.likely_holders(agent, &users);
            }
            VolumeChain {
                primitive: agent.id().into(),
                clone: agent.top_resource().id().into(),
                name: agent.parameter("drbd_resource").map(DrbdName::new),
                holders: holders.into_iter().map(|holder| self.holder(holder, agent.id())).collect(),
            }
        });
        volumes.collect()
    }

    /// Only the nodes have the minor numbers. Without them, a device belongs to the resource that it has a constraint with.
    fn named_holders<'r>(&self, agent: CibElement<'c>, users: &DrbdUsers<'r, 'c>) -> Vec<&'r AgentProfile<'c>> {
        let name = agent.parameter("drbd_resource").unwrap_or_default();
        let named = users.by_resource.get(name).cloned().unwrap_or_default();
        if !named.is_empty() || self.facts.volume(name).is_some_and(|volume| !volume.minors.is_empty()) {
            return named;
        }

        let holders: Vec<_> = if users.unassigned.len() > 1 || users.has_several_volumes {
            let constraints = ["rsc_colocation", "rsc_order"]
                .map(|kind| constraints_between(self.cib, kind, &[agent.top_resource()]));
            let ids = constraints.iter().flatten().flat_map(|one| one.constrained_ids());
            let places: BTreeSet<usize> = ids.filter_map(|id| users.places.get(id)).flatten().copied().collect();
            places.into_iter().map(|place| users.unassigned[place]).collect()
        } else {
            users.unassigned.clone()
        };
        // Of several candidates, those that follow the promotion are meant.
        let mut tied = holders.clone();
        tied.retain(|user| self.holder(user, agent.id()).is_tied());
        if tied.is_empty() { holders } else { tied }
    }

    /// The configuration does not say what is below a volume group or a label. It is this resource if they follow its promotion.
    fn likely_holders<'r>(&'r self, agent: CibElement<'c>, users: &[DeviceUser<'r, 'c>]) -> Vec<&'r AgentProfile<'c>> {
        let aliases = users.iter().filter(|user| user.device == DeviceName::Alias).map(|user| user.profile);
        let mut holders: Vec<_> = self.with_purpose(AgentPurpose::VolumeGroup).chain(aliases).collect();
        holders.retain(|holder| self.ties().follows_promotion(holder.id(), agent.id()));
        if holders.iter().any(|holder| self.holder(holder, agent.id()).is_tied()) {
            holders.retain(|holder| self.holder(holder, agent.id()).is_tied());
        }

        let mut above: Vec<_> = users.iter().map(|user| user.profile).collect();
        above.retain(|user| {
            holders.iter().any(|group| group.purpose == AgentPurpose::VolumeGroup && user.need_of(group).is_some())
        });
        [holders, above].concat()
    }

    fn holder(&self, profile: &AgentProfile<'c>, agent: &'c str) -> DeviceHolder {
        let ties = self.ties();
        let own = TieEnd::started(profile.id());
        let primary = TieEnd::promoted(agent);

        let order = ties.starts_after.way(own, primary);
        let order_flaw = match order {
            Some(way) => optional(way)
                .or_else(|| ties.stops_before.way(own, primary).is_none().then_some(LinkFlaw::OnlyForStart)),
            None => ties.starts_after.way(primary, own).and_then(|way| way.first).map(contrary),
        };

        let colocation = ties.runs_with.way(own, primary);
        let reversed = ties.runs_with.way(primary, own).filter(|_| colocation.is_none()).and_then(|way| way.first);
        let wrong = ties.separation(own.id, primary).or(reversed).map(contrary);
        let is_colocated = wrong.is_none() && self.share_node(own, primary);

        DeviceHolder {
            primitive: own.id.into(),
            service: profile.primitive.top_resource().id().into(),
            directory: profile.directory().cloned(),
            is_ordered: order.is_some() && order_flaw.is_none(),
            is_colocated,
            order_flaw,
            colocation_flaw: wrong.or(colocation.and_then(optional)).filter(|_| !is_colocated),
        }
    }

    /// Whether one must run with the other, or both with something that is on one node only.
    pub(super) fn share_node(&self, one: TieEnd<'c>, other: TieEnd<'c>) -> bool {
        let [own, theirs] = [one, other].map(|end| self.ties().runs_with.reach(end));
        own.iter().any(|(end, way)| {
            way.is_mandatory()
                && theirs.get(end).is_some_and(|way| way.is_mandatory())
                && (end.is_promoted || self.cib.lookup("primitive", end.id).is_some_and(|leader| !is_cloned(leader)))
        })
    }
}

fn optional(way: TieWay<'_>) -> Option<LinkFlaw> {
    let constraint = way.optional?;
    Some(LinkFlaw::Optional { id: constraint.id().into(), has_score: constraint.attribute("score").is_some() })
}

fn contrary(constraint: CibElement<'_>) -> LinkFlaw {
    LinkFlaw::Contrary(constraint.id().into())
}
