//! Which primitives use the devices of a DRBD resource, and whether they follow its promotion.

use super::ChainReader;
use super::ties::{TieEnd, TieWay};
use crate::model::DrbdName;
use crate::model::tools::chain::agents::{AgentProfile, AgentPurpose, is_cloned};
use crate::model::tools::chain::{DeviceHolder, DeviceName, LinkFlaw, VolumeChain};
use crate::model::tools::cib::CibElement;
use crate::observe::setup::{constraints_between, refers_to};

/// A primitive that names a device.
struct DeviceUser<'r, 'c> {
    profile: &'r AgentProfile<'c>,
    device: DeviceName<'c>,
}

impl<'c> ChainReader<'c> {
    /// A clone that is not promotable has no chain, because DRBD 9 promotes a copy by itself when it is mounted.
    pub(super) fn volumes(&self) -> Vec<VolumeChain> {
        let users = self
            .profiles
            .iter()
            .filter_map(|profile| Some(DeviceUser { profile, device: self.facts.device(profile.device?) }));
        let users: Vec<_> = users.collect();

        let agents = self.with_purpose(AgentPurpose::Drbd).map(|profile| profile.primitive);
        let volumes = agents.filter(|agent| agent.top_resource().is_promotable()).map(|agent| {
            let mut holders = self.named_holders(agent, &users);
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
    fn named_holders<'r>(&self, agent: CibElement<'c>, users: &[DeviceUser<'r, 'c>]) -> Vec<&'r AgentProfile<'c>> {
        let name = agent.parameter("drbd_resource").unwrap_or_default();
        let named = users.iter().filter(|user| user.device == DeviceName::DrbdResource(name));
        let mut holders: Vec<_> = named.map(|user| user.profile).collect();
        if !holders.is_empty() || self.facts.volume(name).is_some_and(|volume| !volume.minors.is_empty()) {
            return holders;
        }

        holders.extend(users.iter().filter(|user| user.device == DeviceName::Drbd).map(|user| user.profile));
        if holders.len() > 1 || self.with_purpose(AgentPurpose::Drbd).count() > 1 {
            let constraints = ["rsc_colocation", "rsc_order"]
                .map(|kind| constraints_between(self.cib, kind, &[agent.top_resource()]));
            holders
                .retain(|user| constraints.iter().flatten().any(|one| refers_to(*one, user.primitive.top_resource())));
        }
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
