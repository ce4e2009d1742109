//! Which applications have a file system on DRBD, and which directories move with a service.

use super::ChainReader;
use crate::model::Text;
use crate::model::tools::chain::agents::{AgentProfile, AgentPurpose, is_cloned};
use crate::model::tools::chain::{DataClue, DataLayout, VolumeUser};
use crate::model::tools::known_agents::AgentJob;

impl<'c> ChainReader<'c> {
    pub(super) fn data_layout(&self) -> DataLayout {
        let replicated = self.replicated_mounts();
        let volumes: Vec<_> = replicated.iter().map(|mount| mount.profile).filter(|one| !one.is_bind_mount()).collect();
        if volumes.is_empty() {
            return DataLayout::default();
        }

        let mounts = self.with_purpose(AgentPurpose::Mount).filter(|mount| !mount.is_bind_mount());
        let applications = self.profiles.iter().filter(|one| one.is_application() && !is_cloned(one.primitive));
        let mut layout = DataLayout {
            users: applications.filter_map(|application| self.volume_user(application, &volumes)).collect(),
            mounts: mounts.filter_map(AgentProfile::directory).cloned().collect(),
            aliases: Vec::new(),
        };
        for profile in &self.profiles {
            let names = match profile.primitive.job() {
                Some(AgentJob::Link) => ["link", "target"],
                _ if profile.is_bind_mount() => ["directory", "device"],
                _ => continue,
            };
            if let [Some(alias), Some(source)] = names.map(|name| profile.primitive.parameter(name))
                && layout.follows_service(source)
            {
                layout.aliases.push(Text::new(alias.trim_end_matches('/')));
            }
        }
        layout
    }

    fn volume_user(&self, application: &AgentProfile<'c>, volumes: &[&AgentProfile<'c>]) -> Option<VolumeUser> {
        let source = DataClue::of(application.primitive)?;
        let volume = volumes.iter().find(|volume| self.runs_beside(application, volume))?;
        let service = application.primitive.top_resource();
        let has_place = service.name() == "group" && self.waits_for(application, volume);
        Some(VolumeUser {
            resource: application.id().into(),
            volume: volume.directory()?.clone(),
            group: has_place.then(|| service.id().into()),
            source,
        })
    }
}
