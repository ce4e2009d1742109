//! What only an edit is warned of. A running cluster with the same configuration may be as it is meant to be.

use super::ChainReader;
use super::ties::TieEnd;
use crate::model::tools::chain::agents::{AgentProfile, AgentPurpose, doubtful_clone, drbd, stop_requirement};
use crate::model::tools::chain::{DeviceName, Hazard};

/// A file system on DRBD, or a bind mount from one.
pub(super) struct ReplicatedMount<'r, 'c> {
    pub(super) profile: &'r AgentProfile<'c>,
    /// The primitive of the DRBD resource.
    agent: &'c str,
}

impl<'c> ChainReader<'c> {
    /// The hazards of the step from `old` to this configuration.
    pub(in crate::observe) fn hazards_since(&self, old: &Self) -> Vec<Hazard> {
        let known = old.doubts();
        let mut hazards = self.lost_mounts(old);
        hazards.extend(old.replicated_mounts().iter().filter_map(|mount| self.new_alias(mount.profile)));
        hazards.extend(self.doubts().into_iter().filter(|doubt| !known.contains(doubt)));
        hazards
    }

    fn new_alias(&self, old: &AgentProfile<'c>) -> Option<Hazard> {
        let device = self.profile(old.id())?.device?;
        let is_new_alias = Some(device) != old.device && self.facts.device(device) == DeviceName::Alias;
        is_new_alias.then(|| Hazard::DeviceUnchecked { mount: old.id().into(), device: device.into() })
    }

    fn doubts(&self) -> Vec<Hazard> {
        let mut doubts = self.second_starts(&self.profiles.iter().collect::<Vec<_>>());
        for agent in self.with_purpose(AgentPurpose::Drbd).filter(|agent| drbd::promotes_two(agent.primitive)) {
            let volume = agent.primitive.parameter("drbd_resource").and_then(|name| self.facts.volume(name));
            if agent.fault.is_none() && volume.is_none_or(|volume| volume.allows_two_primaries.is_none()) {
                doubts.push(Hazard::TwoPrimariesUnchecked { resource: agent.id().into() });
            }
        }
        for profile in &self.profiles {
            doubts.extend(doubtful_clone(profile.primitive));
            let requirement = stop_requirement(profile.primitive);
            doubts.extend(
                requirement.map(|requirement| Hazard::StopValidates { resource: profile.id().into(), requirement }),
            );
        }
        doubts
    }

    pub(super) fn replicated_mounts(&self) -> Vec<ReplicatedMount<'_, 'c>> {
        let mut mounts = Vec::new();
        for volume in self.volumes() {
            let Some(agent) = self.profile(&volume.primitive).map(AgentProfile::id) else { continue };
            let holders = volume.holders.iter().filter_map(|holder| self.profile(&holder.primitive));
            mounts.extend(
                holders.filter(|one| one.directory().is_some()).map(|profile| ReplicatedMount { profile, agent }),
            );
        }
        for profile in self.bind_mounts() {
            let has_source = |mount: &&ReplicatedMount<'_, 'c>| profile.need_of(mount.profile) == profile.device;
            let agent = mounts.iter().find(has_source).map(|mount| mount.agent);
            mounts.extend(agent.map(|agent| ReplicatedMount { profile, agent }));
        }
        mounts
    }

    /// Few applications name their paths, so the earlier configuration is the best evidence of where their data is.
    fn lost_mounts(&self, old: &Self) -> Vec<Hazard> {
        let mounts = old.replicated_mounts();
        let mut hazards = Vec::new();
        for before in old.profiles.iter().filter(|one| one.is_application() && !mounts.is_empty()) {
            let Some(application) = self.profile(before.id()) else { continue };
            let awaited = old.ties().starts_after.reach(TieEnd::started(before.id()));
            let own = mounts.iter().filter(|mount| awaited.contains_key(&TieEnd::started(mount.profile.id())));
            let own: Vec<_> = own.filter(|mount| old.runs_beside(before, mount.profile)).collect();
            let devices = own.iter().filter(|mount| !mount.profile.is_bind_mount()).count();
            let losses = own
                .iter()
                .filter_map(|mount| self.loss(application, mount, devices == 1 && !mount.profile.is_bind_mount()));
            hazards.extend(losses.min_by_key(|loss| matches!(loss, Hazard::MountLeft { .. })));
        }
        if hazards.is_empty() {
            hazards.extend(mounts.iter().filter_map(|mount| self.loss_without_application(mount.profile)));
        }
        hazards
    }

    /// A program outside the cluster can use a mount too.
    fn loss_without_application(&self, old: &AgentProfile<'c>) -> Option<Hazard> {
        let directory = old.directory()?.clone();
        let mut mounts = self.with_purpose(AgentPurpose::Mount);
        if let Some(new) = mounts.find(|new| new.id() == old.id() || new.claim == old.claim) {
            return (!self.may_have_same_data(old, new))
                .then(|| Hazard::MountLost { application: new.id().into(), directory });
        }

        let group = self.cib.lookup("group", old.primitive.top_resource().id())?;
        Some(Hazard::MountLeft { application: group.id().into(), directory })
    }

    fn loss(&self, user: &AgentProfile<'c>, old: &ReplicatedMount<'_, 'c>, was_only_one: bool) -> Option<Hazard> {
        let has_path = user.need_of(old.profile).is_some();
        let successor = self.with_purpose(AgentPurpose::Mount).find(|new| {
            let has_place = new.claim == old.profile.claim || (!has_path && user.need_of(new).is_some());
            has_place && self.may_have_same_data(old.profile, new)
        });
        if successor.is_some_and(|new| self.waits_for(user, new) && self.runs_beside(user, new)) {
            return None;
        }

        let application = user.id().into();
        let directory = old.profile.directory()?.clone();
        let has_left = successor.is_some() && !self.ties().follows_promotion(user.id(), old.agent);
        Some(if has_path || (was_only_one && !has_left) {
            Hazard::MountLost { application, directory }
        } else {
            Hazard::MountLeft { application, directory }
        })
    }

    fn may_have_same_data(&self, old: &AgentProfile<'c>, new: &AgentProfile<'c>) -> bool {
        let Some((before, after)) = old.device.zip(new.device) else { return true };
        match [before, after].map(|device| self.facts.device(device)) {
            [DeviceName::DrbdResource(one), DeviceName::DrbdResource(other)] => one == other,
            [_, DeviceName::DrbdResource(_) | DeviceName::Drbd | DeviceName::Alias] => true,
            _ => {
                let mut groups = self.with_purpose(AgentPurpose::VolumeGroup);
                before == after || groups.any(|group| old.need_of(group).and(new.need_of(group)).is_some())
            }
        }
    }
}
