//! The configuration → the chain of each service.

use super::setup::{likely_mount, volume_placement, with_agent};
use crate::model::chain::{Chains, DeviceHolder, VolumeChain};
use crate::model::cib::CibElement;
use crate::model::findings::setup::MountConstraint;
use crate::model::{Cluster, DrbdName, Text};

pub(crate) fn chains(cib: CibElement<'_>, _cluster: &Cluster) -> Chains {
    let volumes = with_agent(cib, "drbd").into_iter().map(|agent| VolumeChain {
        primitive: agent.id().into(),
        clone: agent.top_resource().id().into(),
        name: agent.parameter("drbd_resource").map(DrbdName::new),
        holders: holder(cib, agent).into_iter().collect(),
    });
    Chains { volumes: volumes.collect(), faults: Vec::new() }
}

fn holder<'c>(cib: CibElement<'c>, agent: CibElement<'c>) -> Option<DeviceHolder> {
    let mount = likely_mount(cib, agent)?;
    let setup = volume_placement(cib, agent, Some(mount)).mount?;
    Some(DeviceHolder {
        primitive: mount.id().into(),
        directory: mount.parameter("directory").map(Text::new),
        is_ordered: setup.orders.iter().any(is_binding),
        is_colocated: setup.colocations.iter().any(is_binding),
        service: setup.service,
    })
}

fn is_binding(constraint: &MountConstraint) -> bool {
    constraint.follows_promotion && !constraint.is_optional
}
