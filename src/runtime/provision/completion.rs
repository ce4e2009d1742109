//! Reads a cluster that was made by hand, for `hatui provision complete`.

use std::sync::Arc;

use super::{Connections, Purpose};
use crate::error::UserError;
use crate::model::units::joined;
use crate::provision::complete::Outline;
use crate::provision::completion::{LOCAL_LIBVIRT, describe_for_completion, is_on_host};
use crate::provision::draft::Draft;
use crate::provision::spec::Spec;
use crate::provision::{Facts, describe_cluster};
use crate::wizard::event::Discovery;

/// The nodes of a cluster, and its description with the answers so far.
pub(crate) struct RunningCluster<'c> {
    nodes: &'c Connections,
    facts: Facts,
    pub(crate) draft: Draft,
}

impl<'c> RunningCluster<'c> {
    pub(crate) fn describe(nodes: &'c Connections, facts: &Facts) -> Self {
        Self { nodes, facts: facts.clone(), draft: describe_for_completion(facts) }
    }

    pub(crate) fn spec(&self) -> Result<Arc<Spec>, UserError> {
        match Spec::of(&self.draft) {
            Ok(spec) => Ok(Arc::new(spec)),
            Err(errors) => Err(UserError::outside(
                "cannot complete this cluster",
                joined(&errors, "; "),
                "follow the fixes of hatui status by hand",
            )),
        }
    }

    /// Proposes fencing over the libvirt of this host, if that runs all nodes.
    pub(crate) async fn find_host(&mut self) -> Result<(), UserError> {
        let outline = Outline::of(self.spec()?.as_ref(), &self.facts);
        if !outline.needs_devices && !outline.has_fence_key {
            return Ok(());
        }
        self.draft.completion.get_or_insert_default().libvirt = Some(LOCAL_LIBVIRT.to_owned());
        self.facts.hosts = self.nodes.described_by(&self.spec()?, Purpose::Read)?.read_hosts().await;
        if !is_on_host(&self.facts) {
            self.draft.completion.get_or_insert_default().libvirt = None;
        }
        Ok(())
    }

    /// Reads the machines again, with all that the description names.
    pub(crate) async fn read(&self, purpose: Purpose) -> Result<(Arc<Connections>, Discovery), UserError> {
        let spec = self.spec()?;
        let connections = self.nodes.described_by(&spec, purpose)?;
        let mut facts = connections.read().await;
        connections.add_new_keys(&mut facts).await?;
        Ok((Arc::new(connections), Discovery { spec: Spec::clone(&spec), facts, images: Vec::new() }))
    }
}

/// A completed cluster as `adopt` describes it, for the failover test; `None`: that test has no volume to write to.
pub(super) async fn as_adopted(connections: &Connections) -> Option<(Arc<Spec>, Arc<Connections>)> {
    let spec = Arc::new(Spec::of(&describe_cluster(&connections.read().await)).ok()?);
    spec.volumes.first()?;
    let adopted = connections.described_by(&spec, Purpose::Change).ok()?;
    Some((spec, Arc::new(adopted)))
}
