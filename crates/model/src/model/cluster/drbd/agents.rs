//! Which agent of Pacemaker manages which DRBD resource. The configuration decides; without it, the status may tell.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::cluster::reducer::Cluster;
use crate::model::tools::pacemaker::resource::{Primitive, Role};
use crate::model::values::ids::{DrbdName, ResourceId};

/// Each agent with its DRBD resource; `None`: unknown.
#[derive(Debug, Clone, Default)]
pub struct VolumeAgents(BTreeMap<ResourceId, Option<DrbdName>>);

impl VolumeAgents {
    pub fn volume_of(&self, agent: &ResourceId) -> Option<&DrbdName> {
        self.0.get(agent)?.as_ref()
    }

    pub fn agent_of(&self, name: &DrbdName) -> Option<&ResourceId> {
        self.0.iter().find(|(_, volume)| volume.as_ref() == Some(name)).map(|(agent, _)| agent)
    }

    /// Its agent, or else one whose DRBD resource is unknown. `None`: Pacemaker does not manage it.
    pub fn possible_agent_of(&self, name: &DrbdName) -> Option<&ResourceId> {
        self.agent_of(name).or_else(|| self.0.iter().find(|(_, volume)| volume.is_none()).map(|(agent, _)| agent))
    }
}

impl Cluster {
    pub(in crate::model) fn find_volume_agents(&self) -> VolumeAgents {
        let configured = self.readiness().rules().into_iter().flat_map(|rules| &rules.drbd_resources);
        let mut table: BTreeMap<_, _> = configured.map(|(id, name)| (id.clone(), Some(name.clone()))).collect();
        let all = self.state().status.iter().flat_map(|status| status.primitives());
        let others: Vec<_> = all.filter(|part| part.is_drbd() && !table.contains_key(&part.id)).collect();
        for instance in &others {
            let guess = self
                .guess_volume(&instance.id, &others)
                .filter(|name| !table.values().flatten().any(|own| own == name));
            table.entry(instance.id.clone()).or_insert(guess);
        }
        VolumeAgents(table)
    }

    /// The DRBD resource with the name of the agent, else the only one of the only agent, else the only Primary on its node.
    fn guess_volume(&self, agent: &ResourceId, instances: &[&Primitive]) -> Option<DrbdName> {
        let replicas = &self.state().replicas;
        let agents: BTreeSet<_> = instances.iter().map(|instance| instance.id.as_str()).collect();
        if replicas.iter().any(|replica| replica.name.as_str() == agent.as_str()) {
            return Some(DrbdName::new(agent));
        }
        let mut free: Vec<_> = replicas.iter().filter(|replica| !agents.contains(replica.name.as_str())).collect();
        if agents.len() > 1 || free.len() > 1 {
            let promoted = instances.iter().find(|instance| instance.id == *agent && instance.role == Role::Promoted);
            let node = promoted?.on.first()?;
            free.retain(|replica| replica.is_primary(node));
        }
        if let [only] = free.as_slice() { Some(only.name.clone()) } else { None }
    }
}
