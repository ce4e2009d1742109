//! `ocf:linbit:drbd`. It checks its clone before each operation but a stop (`_drbd_validate_all`).

use super::clone::{CloneLimit, instances, instances_per_node, limit, primaries};
use super::{AgentProfile, AgentPurpose, HeldThing, NOT_INSTALLED, given, is_cloned, set_meta, value};
use crate::model::tools::chain::AgentFault;
use crate::model::tools::chain::facts::HostFacts;
use crate::model::tools::cib::CibElement;

pub(super) fn profile<'c>(primitive: CibElement<'c>, facts: &HostFacts) -> AgentProfile<'c> {
    let fault = wrong_limit(primitive, facts)
        .or_else(|| wrong_name(primitive, facts))
        .map(AgentFault::with_monitor)
        .or_else(|| second_primary(primitive, facts));
    AgentProfile {
        claim: given(primitive, "drbd_resource").map(|name| HeldThing::Drbd(name.into())),
        // The old agent of Heartbeat has other checks.
        fault: fault.filter(|_| primitive.original_agent().is_some()),
        ..AgentProfile::new(primitive, AgentPurpose::Drbd)
    }
}

pub(crate) fn promotes_two(primitive: CibElement<'_>) -> bool {
    primaries(primitive.top_resource()).is_some_and(|limit| limit.count == 2)
}

fn wrong_limit(primitive: CibElement<'_>, facts: &HostFacts) -> Option<AgentFault> {
    let clone = is_cloned(primitive).then(|| primitive.top_resource())?;
    let per_node = limit(clone, &["promoted-node-max", "master-node-max"]).filter(|_| clone.is_promotable());
    let wrong = instances_per_node(clone)
        .filter(|limit| limit.count > 1)
        .or(per_node.filter(|limit| limit.count != 1))
        .or(primaries(clone).filter(|limit| limit.count > 2));
    if let Some(CloneLimit { name, count }) = wrong {
        return Some(AgentFault::of(
            primitive,
            format!("its agent refuses {name}={count}"),
            set_meta(clone, name, "1"),
        ));
    }

    let instances = instances(clone);
    let condition = if facts.has_drbd_8 { "DRBD 8" } else { promotes_two(primitive).then_some("two Primaries")? };
    let reason = format!("clone-max is {instances}, but at most 2 with {condition}");
    (instances > 2).then(|| AgentFault::of(primitive, reason, set_meta(clone, "clone-max", "2")))
}

fn wrong_name(primitive: CibElement<'_>, facts: &HostFacts) -> Option<AgentFault> {
    let name = value(primitive, "drbd_resource")?;
    if name.is_empty() || !name.chars().all(|c| c.is_ascii_alphanumeric() || "-%+./:=@_".contains(c)) {
        return Some(AgentFault::of_parameter(primitive, "drbd_resource", "is not a valid name"));
    }

    (facts.has_all_volumes && has_usual_file(primitive) && facts.volume(name).is_none()).then(|| {
        AgentFault::of_parameter(primitive, "drbd_resource", "is not in DRBD's configuration").with_code(NOT_INSTALLED)
    })
}

pub(crate) fn has_usual_file(primitive: CibElement<'_>) -> bool {
    matches!(value(primitive, "drbdconf"), Some("" | "/etc/drbd.conf"))
}

/// A promotion fails too.
fn second_primary(primitive: CibElement<'_>, facts: &HostFacts) -> Option<AgentFault> {
    let clone = primitive.top_resource();
    let CloneLimit { name, count } = primaries(clone)?;
    let volume = given(primitive, "drbd_resource").filter(|_| has_usual_file(primitive))?;
    (count > 1 && !facts.volume(volume)?.allows_two_primaries?).then(|| {
        let reason = format!("{name}={count}, but DRBD {volume} lacks allow-two-primaries");
        AgentFault::of(primitive, reason, set_meta(clone, name, "1"))
    })
}
