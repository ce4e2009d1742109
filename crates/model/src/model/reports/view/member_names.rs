//! The names of the members of a node's ring.

use std::collections::BTreeMap;

use super::View;
use crate::model::tools::corosync::Voter;
use crate::model::values::ids::{NodeId, NodeName, RingId};

/// What Corosync has printed for a member, without the scope of an IPv6 address, which differs at each call.
pub(super) fn printed_name(voter: &Voter) -> Option<(NodeId, NodeName)> {
    let name = voter.name.split('%').next().filter(|name| !name.is_empty())?;
    Some((voter.id, NodeName::new(name)))
}

impl View {
    /// The names by node id that this node knows: its own host name, then those of Pacemaker, which count more.
    pub(in crate::model) fn names_by_id(&self) -> impl Iterator<Item = (NodeId, &NodeName)> {
        let own = self.quorum.as_ref().and_then(|quorum| quorum.value.local).zip(self.host.as_ref());
        let members =
            self.status().into_iter().flat_map(|status| &status.members).filter(|member| !member.name.is_empty());
        own.into_iter().chain(members.filter_map(|member| Some((member.id?, &member.name))))
    }

    /// The names by node id that its Pacemaker reports, with the ring for which they hold.
    pub(in crate::model) fn pacemaker_names(&self) -> Option<(RingId, BTreeMap<NodeId, NodeName>)> {
        let quorum = &self.quorum.as_ref()?.value;
        let own = quorum.local.zip(self.identity.as_ref().and_then(|identity| identity.name.clone()));
        let members = self.status().into_iter().flat_map(|status| &status.members);
        let members = members.filter_map(|member| Some((member.id?, member.name.clone())));
        let members = members.filter(|(_, name)| !name.is_empty());
        Some((quorum.ring.clone()?, members.chain(own).collect()))
    }

    /// A member's name or address as Corosync prints it, or else its node name. Scripts and time series get this one, because
    /// it does not depend on whether Pacemaker runs.
    pub fn corosync_name<'a>(&'a self, voter: &'a Voter) -> &'a NodeName {
        self.printed_names.get(&voter.id).unwrap_or(&voter.name)
    }

    /// Names the members as Pacemaker does in the same ring. `others` serve for those that Corosync prints without a name.
    /// Returns whether it renamed any.
    pub(in crate::model) fn name_members(
        &mut self,
        by_ring: &[(RingId, BTreeMap<NodeId, NodeName>)],
        others: &BTreeMap<NodeId, NodeName>,
    ) -> bool {
        // Another cluster can have the same ring id, but does not know this node under its name.
        let own = self.identity.as_ref().and_then(|identity| identity.name.as_ref()).or(self.host.as_ref());
        let Some(quorum) = self.quorum.as_mut().map(|quorum| &mut quorum.value) else { return false };
        let is_own = |(ring, names): &&(RingId, BTreeMap<NodeId, NodeName>)| {
            Some(ring) == quorum.ring.as_ref() && quorum.local.is_some_and(|id| own.is_some() && names.get(&id) == own)
        };
        for (_, names) in by_ring.iter().filter(is_own) {
            self.member_names.extend(names.clone());
        }
        let mut has_named = false;
        for voter in &mut quorum.members {
            let unknown = NodeName::new(&format!("node {}", voter.id));
            // The scope of an IPv6 address differs at each call.
            let is_nameless = voter.name.is_empty() || voter.name == unknown || voter.name.contains('%');
            let name = match self.member_names.get(&voter.id) {
                Some(name) => name.clone(),
                None if is_nameless => others.get(&voter.id).cloned().unwrap_or(unknown),
                None => continue,
            };
            has_named |= name != voter.name;
            voter.name = name;
        }
        has_named
    }
}
