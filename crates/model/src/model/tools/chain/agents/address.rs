//! `ocf:heartbeat:IPaddr2`, with the checks of `ip_init` and `findif_check_params`. On Linux, `IPaddr` holds the same.

use core::net::{IpAddr, Ipv4Addr};

use super::{AgentProfile, AgentPurpose, HeldThing, given, is_on, value};
use crate::model::tools::chain::AgentFault;
use crate::model::tools::chain::facts::HostFacts;
use crate::model::tools::chain::hazard::Hazard;
use crate::model::tools::cib::{CibElement, is_true};
use crate::model::tools::known_agents::KnownAgent;

/// The most bytes of `CARD:LABEL`.
const LONGEST_LABEL: usize = 15;

pub(super) fn profile<'c>(primitive: CibElement<'c>, facts: &HostFacts) -> AgentProfile<'c> {
    let address = held_address(primitive);
    let owner = address.and_then(|address| facts.addresses.get_key_value(&address));
    AgentProfile {
        claim: address.map(HeldThing::Address),
        fault: wrong_address(primitive)
            .or_else(|| wrong_option(primitive))
            .filter(|_| primitive.known_agent() == Some(KnownAgent::IpAddr2)),
        hazard: owner.map(|(address, node)| Hazard::AddressOfNode {
            resource: primitive.id().into(),
            address: *address,
            node: node.clone(),
        }),
        ..AgentProfile::new(primitive, AgentPurpose::WithoutData)
    }
}

/// An address may exist again in another namespace, on the loopback of a load balancer, and on another link if it is local to that.
fn held_address(primitive: CibElement<'_>) -> Option<IpAddr> {
    let address = value(primitive, "ip")?.parse().ok()?;
    let is_apart = primitive.parameter("network_namespace").is_some() || primitive.parameter("nic") == Some("lo");
    (!is_apart && !is_link_local(address)).then_some(address)
}

fn is_link_local(address: IpAddr) -> bool {
    matches!(address, IpAddr::V6(address) if address.is_unicast_link_local())
}

fn wrong_address(primitive: CibElement<'_>) -> Option<AgentFault> {
    let text = value(primitive, "ip")?;
    let address = text.parse::<IpAddr>().ok();
    let is_v6 = address.is_some_and(|address| address.is_ipv6());
    if !is_v6 && !is_ipv4(text) {
        let fault = AgentFault::of_parameter(primitive, "ip", "is not an IP address");
        return Some(AgentFault { fails_monitor: text.is_empty(), ..fault });
    }
    if address.is_some_and(is_link_local) && value(primitive, "nic") == Some("") {
        return Some(AgentFault::of_parameter(primitive, "nic", ""));
    }

    let length = prefix_length(given(primitive, "cidr_netmask")?);
    let longest = if is_v6 { 128 } else { 32 };
    length
        .is_none_or(|length| !(1..=longest).contains(&length))
        .then(|| AgentFault::of_parameter(primitive, "cidr_netmask", "is not a netmask"))
}

/// Unlike Rust, the agent accepts a leading zero after a dot.
fn is_ipv4(text: &str) -> bool {
    !text.starts_with('0') && text.split('.').count() == 4 && text.split('.').all(|part| part.parse::<u8>().is_ok())
}

fn prefix_length(mask: &str) -> Option<u32> {
    let Ok(bits) = mask.parse().map(Ipv4Addr::to_bits) else { return mask.parse().ok() };
    (bits.leading_ones() == bits.count_ones()).then_some(bits.count_ones())
}

fn wrong_option(primitive: CibElement<'_>) -> Option<AgentFault> {
    let card = given(primitive, "nic").unwrap_or_default();
    let label = given(primitive, "iflabel").filter(|_| !card.contains(':'));
    let fault = if label.is_some_and(|label| card.len() + 1 + label.len() > LONGEST_LABEL) {
        AgentFault::of_parameter(primitive, "iflabel", "is too long: 15 characters with the name of its card")
    } else if is_on(primitive, "unique_clone_address")
        && !is_true(primitive.meta("globally-unique"))
        && primitive.meta("clone-node-max").is_none()
    {
        AgentFault::of_parameter(primitive, "unique_clone_address", "needs a clone with globally-unique=true")
    } else {
        return None;
    };
    Some(fault.with_monitor().with_stop())
}
