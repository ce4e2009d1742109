//! The mistakes that show only between resources, or between a resource and the options of the cluster.

use std::collections::BTreeMap;

use super::ChainReader;
use super::ties::TieEnd;
use crate::model::tools::chain::agents::{AgentProfile, AgentPurpose, HeldThing, is_cloned};
use crate::model::tools::chain::{DeviceName, Hazard, MissingTie, VolumeChain};
use crate::model::tools::cib::{CibElement, parse_bool};
use crate::model::tools::known_agents::AgentJob;
use crate::observe::setup::constraints_between;

impl<'c> ChainReader<'c> {
    pub(super) fn hazards(&self, volumes: &[VolumeChain]) -> Vec<Hazard> {
        let mut hazards: Vec<_> = self.profiles.iter().filter_map(|profile| profile.hazard.clone()).collect();
        hazards.extend(self.claimed_twice());
        hazards
            .extend(volumes.iter().filter(|volume| volume.holders.is_empty()).filter_map(|volume| self.unused(volume)));

        // What a clone provides is on each node, and often mounted long before its users start.
        let providers: Vec<_> =
            self.profiles.iter().filter(|one| one.is_storage() && !is_cloned(one.primitive)).collect();
        hazards.extend(self.profiles.iter().filter_map(|user| self.untied(user, &providers)));
        hazards.extend(self.profiles.iter().filter_map(|mount| self.without_locks(mount)));
        hazards.extend(self.second_starts(&self.profiles.iter().filter(|one| one.is_storage()).collect::<Vec<_>>()));
        hazards
    }

    /// The settings with which one of these primitives can start while it still runs on another node.
    pub(super) fn second_starts(&self, profiles: &[&AgentProfile<'c>]) -> Vec<Hazard> {
        let careless =
            profiles.iter().filter(|one| !one.primitive.is_fence_device() && ignores_failed_stop(one.primitive));
        let mut hazards: Vec<_> =
            careless.map(|one| Hazard::StopFailureIgnored { resource: one.id().into() }).collect();
        if !profiles.is_empty() && self.is_off("startup-fencing") && !self.is_off("stonith-enabled") {
            hazards.push(Hazard::NoStartupFencing);
        }
        hazards
    }

    fn is_off(&self, option: &str) -> bool {
        self.cib.option(option).and_then(parse_bool) == Some(false)
    }

    fn claimed_twice(&self) -> Vec<Hazard> {
        let mut owners = BTreeMap::new();
        let mut hazards = Vec::new();
        for profile in &self.profiles {
            let Some(claim) = &profile.claim else { continue };
            let Some(other) = owners.insert(claim, profile.primitive) else { continue };
            if matches!(claim, HeldThing::Address(_)) || !self.may_be_apart(profile.primitive, other) {
                hazards.push(Hazard::ClaimedTwice {
                    resource: profile.id().into(),
                    other: other.id().into(),
                    claim: claim.clone(),
                });
            }
        }
        hazards
    }

    /// Whether two primitives seem to be meant for different nodes.
    fn may_be_apart(&self, one: CibElement<'c>, other: CibElement<'c>) -> bool {
        let services = [one, other].map(CibElement::top_resource);
        let are_located =
            services.iter().all(|service| !constraints_between(self.cib, "rsc_location", &[*service]).is_empty());
        (are_located && !services[0].is_same(services[1]))
            || self.ties().separation(one.id(), TieEnd::started(other.id())).is_some()
            || self.ties().separation(other.id(), TieEnd::started(one.id())).is_some()
    }

    /// A volume without holders is unused only if none of its followers can open it in a way that the configuration hides.
    fn unused(&self, volume: &VolumeChain) -> Option<Hazard> {
        let agent = self.profile(&volume.primitive)?.id();
        let device = DeviceName::DrbdResource(volume.name.as_ref()?);
        if self.facts.mounts.iter().any(|mount| self.facts.device(&mount.device) == device) {
            return None;
        }

        let mut followers: Vec<_> =
            self.profiles.iter().filter(|one| one.purpose != AgentPurpose::WithoutData).collect();
        followers.retain(|one| self.ties().follows_promotion(one.id(), agent));
        let on_disk = followers.iter().find(|one| self.mounts_disk(one));
        let may_open_it = followers.iter().any(|one| match one.purpose {
            AgentPurpose::Application => false,
            AgentPurpose::Unknown => on_disk.is_none(),
            AgentPurpose::Mount => {
                !self.mounts_disk(one) && one.device.is_none_or(|device| device.starts_with("/dev/"))
            }
            _ => true,
        });
        let user = followers.iter().find(|one| one.is_application()).or(on_disk).filter(|_| !may_open_it)?;
        Some(Hazard::UnusedVolume { application: user.id().into(), clone: volume.clone.clone() })
    }

    fn mounts_disk(&self, profile: &AgentProfile<'c>) -> bool {
        profile.purpose == AgentPurpose::Mount
            && profile.device.is_some_and(|device| self.facts.device(device) == DeviceName::Disk)
    }

    fn untied(&self, user: &AgentProfile<'c>, providers: &[&AgentProfile<'c>]) -> Option<Hazard> {
        let needed: Vec<_> = providers.iter().filter(|provider| user.need_of(provider).is_some()).collect();
        let provider = needed.iter().rev().find(|provider| {
            let mut alike = needed.iter().filter(|other| other.claim == provider.claim);
            !alike.any(|other| self.waits_for(user, other) && self.runs_beside(user, other))
        })?;

        let own = user.primitive.top_resource();
        let service = provider.primitive.top_resource();
        let is_loose =
            own.name() == "primitive" && !self.waits_for(user, provider) && !self.runs_beside(user, provider);
        let missing = if service.name() == "group" && (own.is_same(service) || is_loose) {
            MissingTie::PlaceIn(service.id().into())
        } else if self.waits_for(user, provider) {
            MissingTie::Colocation
        } else {
            MissingTie::Order
        };
        Some(Hazard::Untied {
            user: user.id().into(),
            path: user.need_of(provider)?.into(),
            provider: provider.id().into(),
            missing,
        })
    }

    /// GFS2 cannot be mounted before the lock manager runs, and blocks its stop.
    fn without_locks(&self, mount: &AgentProfile<'c>) -> Option<Hazard> {
        mount.primitive.parameter("fstype").filter(|fstype| *fstype == "gfs2")?;
        let manager = self.profiles.iter().find(|one| one.primitive.job() == Some(AgentJob::Locks))?;
        (!self.waits_for(mount, manager)).then(|| Hazard::Untied {
            user: mount.primitive.top_resource().id().into(),
            path: "DLM".into(),
            provider: manager.primitive.top_resource().id().into(),
            missing: MissingTie::Order,
        })
    }

    /// Beside a mandatory colocation, an optional order is enough.
    pub(super) fn waits_for(&self, user: &AgentProfile<'c>, provider: &AgentProfile<'c>) -> bool {
        self.ties().starts_after.way(TieEnd::started(user.id()), TieEnd::started(provider.id())).is_some()
    }

    pub(super) fn runs_beside(&self, user: &AgentProfile<'c>, provider: &AgentProfile<'c>) -> bool {
        self.share_node(TieEnd::started(user.id()), TieEnd::started(provider.id()))
    }
}

fn ignores_failed_stop(primitive: CibElement<'_>) -> bool {
    let stop = primitive.operations().into_iter().find(|operation| operation.get("name") == "stop");
    let policy = stop.and_then(|stop| stop.operation_property("on-fail"));
    policy.or_else(|| primitive.operation_default("on-fail")) == Some("ignore")
}
