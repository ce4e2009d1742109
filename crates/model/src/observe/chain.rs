//! The configuration → the chain of each service.
//!
//! `model::chain::agents` describes each primitive by itself, and `ties` what the constraints and groups guarantee. `volumes` and
//! `hazards` compare the two, and `edit` compares two configurations. `data` says which applications have a volume.

mod data;
mod edit;
mod hazards;
mod hosts;
mod omissions;
mod ties;
mod volumes;

use core::cell::OnceCell;
use std::collections::BTreeMap;

use crate::model::tools::chain::agents::{AgentProfile, AgentPurpose};
use crate::model::tools::chain::{Chains, DataLayout, HostFacts};
use crate::model::tools::cib::CibElement;
use crate::model::{Cluster, LeftoverKind, ResourceId, Text};
use ties::TieGraphs;

pub use hosts::{HostReport, HostSource, facts_of_nodes};
pub(super) use hosts::{host_facts, reported_facts};

/// The primitives of a configuration, with what ties them together.
pub(super) struct ChainReader<'c> {
    cib: CibElement<'c>,
    facts: &'c HostFacts,
    profiles: Vec<AgentProfile<'c>>,
    /// A configuration without storage never needs them.
    ties: OnceCell<TieGraphs<'c>>,
}

pub fn chains(cib: CibElement<'_>, cluster: &Cluster) -> Chains {
    ChainReader::new(cib, &host_facts(cluster)).chains()
}

pub fn data_layout(cib: CibElement<'_>, cluster: &Cluster) -> DataLayout {
    ChainReader::new(cib, &host_facts(cluster)).data_layout()
}

impl<'c> ChainReader<'c> {
    pub(super) fn new(cib: CibElement<'c>, facts: &'c HostFacts) -> Self {
        // A container has its own paths, units and addresses.
        let primitives = cib.all("primitive").into_iter().filter(|one| one.top_resource().name() != "bundle");
        let profiles = primitives.map(|primitive| AgentProfile::of(primitive, facts)).collect();
        Self { cib, facts, profiles, ties: OnceCell::new() }
    }

    pub(super) fn chains(&self) -> Chains {
        let volumes = self.volumes();
        let locations = self.cib.in_section("constraints", "rsc_location").map(CibElement::id);
        Chains {
            faults: self.profiles.iter().filter_map(|profile| profile.fault.clone()).collect(),
            hazards: self.hazards(&volumes),
            omissions: self.omissions(&volumes),
            volumes,
            bind_mounts: self.bind_mounts().filter_map(AgentProfile::directory).cloned().collect(),
            holdings: self.profiles.iter().filter_map(AgentProfile::holding).collect(),
            devices: self.devices(),
            program_logs: self.profiles.iter().filter_map(AgentProfile::program_log).collect(),
            fence_constraints: locations
                .filter(|id| LeftoverKind::of(id) == Some(LeftoverKind::DrbdHandler))
                .map(Text::new)
                .collect(),
        }
    }

    fn devices(&self) -> BTreeMap<Text, ResourceId> {
        let mut devices = BTreeMap::new();
        for profile in &self.profiles {
            let id = ResourceId::new(profile.id());
            devices.extend(profile.provided_devices(self.facts).into_iter().map(|path| (path.into(), id.clone())));
            if let Some(path) = profile.device.filter(|path| path.starts_with("/dev/")) {
                devices.entry(Text::new(path)).or_insert(id);
            }
        }
        devices
    }

    fn ties(&self) -> &TieGraphs<'c> {
        self.ties.get_or_init(|| TieGraphs::of(self.cib))
    }

    fn with_purpose(&self, purpose: AgentPurpose) -> impl Iterator<Item = &AgentProfile<'c>> {
        self.profiles.iter().filter(move |profile| profile.purpose == purpose)
    }

    fn bind_mounts(&self) -> impl Iterator<Item = &AgentProfile<'c>> {
        self.profiles.iter().filter(|profile| profile.is_bind_mount())
    }

    fn profile(&self, id: &str) -> Option<&AgentProfile<'c>> {
        self.profiles.iter().find(|profile| profile.id() == id)
    }
}
