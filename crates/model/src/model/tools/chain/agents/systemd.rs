//! Units of systemd. Pacemaker passes no parameter to them, and stops a unit on each node where it is not meant to run.

use super::{AgentProfile, AgentPurpose, GENERIC_ERROR, HeldThing, is_cloned, other};
use crate::model::tools::chain::AgentFault;
use crate::model::tools::chain::hazard::Hazard;
use crate::model::tools::cib::CibElement;
use crate::model::values::fixes::Fix;

/// The units without which a node leaves the cluster, or cannot be reached.
const OF_NODE: [&str; 9] =
    ["corosync", "pacemaker", "sbd", "dbus", "ssh", "sshd", "networking", "NetworkManager", "systemd-networkd"];

/// Parts of the names of units that open block devices themselves.
const WITH_DEVICES: [&str; 12] =
    ["mount", "target", "tgt", "scsi", "scst", "nvme", "virt", "qemu", "zfs", "crypt", "lvm", "cinder"];

pub(super) fn profile(primitive: CibElement<'_>) -> AgentProfile<'_> {
    let unit = primitive.agent().trim_end_matches(".service");
    let opens_devices = WITH_DEVICES.iter().any(|part| unit.contains(part));
    let is_of_node = OF_NODE.contains(&unit) && !is_cloned(primitive);
    AgentProfile {
        claim: Some(HeldThing::Unit(unit.into())),
        paths: other::usual_paths(unit),
        fault: unit.ends_with('@').then(|| {
            let fix = "create the resource again, with the name of an instance after the @";
            AgentFault::of(primitive, format!("{unit} is only a template"), Fix::advice(fix)).with_code(GENERIC_ERROR)
        }),
        hazard: is_of_node.then(|| Hazard::UnitOfNode { resource: primitive.id().into(), unit: unit.into() }),
        ..AgentProfile::new(primitive, if opens_devices { AgentPurpose::Unknown } else { AgentPurpose::Application })
    }
}
