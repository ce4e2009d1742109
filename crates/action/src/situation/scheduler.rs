//! Which version of Pacemaker plans a change. During an upgrade the nodes have several, and these can read one CIB differently.
//!
//! The DC plans. If it leaves, the node with the oldest feature set wins the election.

use super::Situation;
use crate::model::{Member, NodeName, Version};
use crate::wire::NodeKey;

impl<'a> Situation<'a> {
    fn active_members(&self) -> impl Iterator<Item = &'a Member> {
        let members = self.status().into_iter().flat_map(|status| &status.members);
        members.filter(|member| member.state().is_up() && self.is_member(&member.name))
    }

    fn release_of(&self, member: &Member) -> Option<Version> {
        Version::parse(self.cluster.version_on(&member.name, "pacemaker")?)
    }

    fn have_other_versions(&self, one: &Member, other: &Member) -> bool {
        let releases = self.release_of(one).zip(self.release_of(other));
        releases.or_else(|| feature_set(one).zip(feature_set(other))).is_some_and(|(one, other)| one != other)
    }

    fn staying_dc(&self, leaving: &[NodeName]) -> Option<&'a Member> {
        self.member(self.status()?.dc.name().filter(|dc| !leaving.contains(dc))?)
    }

    fn next_dc(&self, leaving: &[NodeName]) -> Option<&'a Member> {
        let candidates = self.active_members().filter(|member| !leaving.contains(&member.name));
        self.staying_dc(leaving)
            .or_else(|| candidates.min_by_key(|member| (feature_set(member), self.release_of(member))))
    }

    fn nodes_unlike(&self, dc: &Member) -> Vec<&'a NodeName> {
        self.active_members().filter(|member| self.have_other_versions(member, dc)).map(|member| &member.name).collect()
    }

    /// The nodes that must not simulate the cluster without these nodes. Empty also if no other node can.
    pub fn wrong_schedulers(&self, leaving: &[NodeName]) -> Vec<&'a NodeName> {
        let wrong = self.next_dc(leaving).map_or_default(|dc| self.nodes_unlike(dc));
        if self.command_node(&wrong).is_some() { wrong } else { Vec::new() }
    }

    /// The best node for that simulation.
    pub fn simulation_node(&self, leaving: &[NodeName]) -> Option<(NodeKey, NodeName)> {
        self.command_node(&self.wrong_schedulers(leaving))
    }

    /// Why another version can decide than the one that has simulated.
    pub(crate) fn scheduler_doubt(&self, leaving: &[NodeName]) -> Option<String> {
        let dc = self.next_dc(leaving)?;
        let unlike = self.nodes_unlike(dc);
        if unlike.is_empty() {
            return None;
        }
        if self.cluster.is_recorded() || self.command_node(&unlike).is_none() {
            return Some(format!("not checked with the Pacemaker of {}, which would decide", dc.name));
        }
        let mut rivals =
            self.active_members().filter(|own| unlike.contains(&&own.name) && !leaving.contains(&own.name));
        let rival = rivals.find(|own| self.staying_dc(leaving).is_none() && feature_set(own) == feature_set(dc))?;
        Some(format!("not checked with the Pacemaker of {}, which can decide too", rival.name))
    }
}

/// `<3.15.1` stands for a node that reports none.
fn feature_set(member: &Member) -> Option<Version> {
    Version::parse(member.feature_set.as_ref().filter(|set| !set.starts_with('<'))?)
}
