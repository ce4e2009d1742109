//! `ocf:heartbeat:LVM-activate`, and its predecessor `LVM`. An active volume keeps the devices of its group open.

use super::{AgentProfile, AgentPurpose, HeldThing, given, value};
use crate::model::tools::chain::AgentFault;
use crate::model::tools::cib::CibElement;
use crate::model::tools::known_agents::KnownAgent;
use crate::model::values::text::Text;

pub(super) fn profile(primitive: CibElement<'_>) -> AgentProfile<'_> {
    let group = given(primitive, "vgname").or_else(|| given(primitive, "volgrpname"));
    let only = primitive.parameter("lvname").filter(|name| !name.is_empty()).map(Text::new);
    AgentProfile {
        claim: group.map(|group| HeldThing::Volumes { group: group.into(), only }),
        fault: fault(primitive).filter(|_| primitive.known_agent() == Some(KnownAgent::LvmActivate)),
        ..AgentProfile::new(primitive, AgentPurpose::VolumeGroup)
    }
}

/// `read_parameters` runs before a stop too, but lets a wrong access mode pass.
fn fault(primitive: CibElement<'_>) -> Option<AgentFault> {
    if value(primitive, "vgname")?.is_empty() {
        return Some(AgentFault::of_parameter(primitive, "vgname", "").with_stop());
    }
    if !matches!(value(primitive, "activation_mode")?, "" | "exclusive" | "shared") {
        return Some(AgentFault::of_parameter(primitive, "activation_mode", "is not exclusive or shared").with_stop());
    }
    (!matches!(value(primitive, "vg_access_mode")?, "system_id" | "tagging" | "lvmlockd" | "clvmd"))
        .then(|| AgentFault::of_parameter(primitive, "vg_access_mode", "is not system_id, tagging, lvmlockd or clvmd"))
}

/// Whether a device is a volume of this group. The device mapper doubles the hyphens within a name.
pub(super) fn has_device(group: &str, only: Option<&str>, device: &str) -> bool {
    let mapped = device.strip_prefix(&format!("/dev/mapper/{}-", group.replace('-', "--")));
    let volume = match mapped.filter(|rest| !rest.starts_with('-')) {
        Some(volume) => Some(volume.replace("--", "-")),
        None => device.strip_prefix(&format!("/dev/{group}/")).map(str::to_owned),
    };
    volume.is_some_and(|volume| only.is_none_or(|only| only == volume))
}
