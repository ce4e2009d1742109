//! What guides often leave out for a server: its monitor, and its order after the mount.

use super::ChainReader;
use crate::model::tools::chain::agents::{AgentProfile, AgentPurpose, is_cloned};
use crate::model::tools::chain::{MissingTie, Omission, VolumeChain};
use crate::model::tools::cib::{CibElement, parse_bool};
use crate::model::tools::known_agents::{AgentJob, KnownAgent};
use crate::model::{Role, is_nonzero};
use crate::observe::read_milliseconds;

impl<'c> ChainReader<'c> {
    pub(super) fn omissions(&self, volumes: &[VolumeChain]) -> Vec<Omission> {
        let holders = volumes.iter().flat_map(|volume| &volume.holders);
        let mounts: Vec<_> = holders.filter_map(|holder| self.profile(&holder.primitive)).collect();
        let mut omissions = Vec::new();
        for server in self.profiles.iter().filter(|one| is_server(one)) {
            if monitors(server.primitive).next().is_none() {
                let is_promotable = server.primitive.top_resource().is_promotable();
                omissions.push(Omission::Monitor { server: server.id().into(), is_promotable });
            }
            if !is_cloned(server.primitive) {
                omissions.extend(self.missing_order(server, &mounts));
            }
        }
        omissions.extend(self.profiles.iter().filter_map(|profile| missing_promoted_monitor(profile.primitive)));
        omissions
    }

    /// Beside several volumes, a server may need only one.
    fn missing_order(&self, server: &AgentProfile<'c>, mounts: &[&AgentProfile<'c>]) -> Option<Omission> {
        let mut beside =
            mounts.iter().filter(|one| one.purpose == AgentPurpose::Mount && self.runs_beside(server, one));
        let mount = beside.next().filter(|_| !mounts.iter().any(|one| self.waits_for(server, one)))?;
        let group = server.primitive.top_resource();
        let missing = if group.is_same(mount.primitive.top_resource()) {
            MissingTie::PlaceIn(group.id().into())
        } else if self.waits_for(mount, server) {
            // The owner wants it first.
            return None;
        } else {
            MissingTie::Order
        };
        let directory = mount.directory()?.clone();
        Some(Omission::Order { server: server.id().into(), mount: mount.id().into(), directory, missing })
    }
}

/// An OCF agent that hatui does not know may only set something up.
fn is_server(profile: &AgentProfile<'_>) -> bool {
    let primitive = profile.primitive;
    match profile.purpose {
        AgentPurpose::Application => primitive.job() != Some(AgentJob::StateFile),
        AgentPurpose::Unknown => primitive.class() != "ocf",
        _ => false,
    }
}

fn monitors(primitive: CibElement<'_>) -> impl Iterator<Item = CibElement<'_>> {
    let operations = primitive.operations().into_iter();
    operations.filter(|operation| {
        matches!(operation.get("name"), "monitor" | "status") && is_nonzero(operation.get("interval"))
    })
}

fn missing_promoted_monitor(primitive: CibElement<'_>) -> Option<Omission> {
    let is_for_promoted = |monitor: CibElement<'_>| {
        Role::from(monitor.get("role")) == Role::Promoted
            && monitor.operation_property("enabled").and_then(parse_bool) != Some(false)
    };
    if !primitive.top_resource().is_promotable() || monitors(primitive).any(is_for_promoted) {
        return None;
    }
    let taken: Vec<u64> =
        monitors(primitive).filter_map(|monitor| read_milliseconds(monitor.get("interval"))).collect();
    let interval =
        (1..Omission::MONITOR_INTERVAL).rev().find(|seconds| !taken.contains(&(u64::from(*seconds) * 1000)))?;
    let is_drbd = primitive.known_agent() == Some(KnownAgent::Drbd);
    Some(Omission::PromotedMonitor { server: primitive.id().into(), interval, is_drbd })
}
