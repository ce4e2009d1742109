//! With two links, Corosync survives the loss of the network card for the clients, and so does the agent of the address. A monitor
//! of its carrier moves the service.

use core::net::IpAddr;

use crate::Machine;
use crate::model::tools::cib::CibXml;
use crate::model::tools::known_agents::KnownAgent;
use crate::plan::{Planner, cib};
use crate::spec::Volume;

/// The id of the monitor for a volume, and the name of its node attribute. No name of a volume contains a dot.
pub(crate) fn id(volume: &str) -> String {
    format!("{volume}.card")
}

/// The card of a machine in the network of an address.
pub(crate) fn card_for(machine: &Machine, address: IpAddr) -> Option<&str> {
    machine.addresses.iter().find(|own| own.net.contains(&address)).map(|own| own.device.as_str())
}

/// The names of the nodes with a copy, each with its card for the service address; `None`: no monitor is needed, because a node
/// without that card would be fenced.
pub(in crate::plan) fn monitored<'p>(planner: &'p Planner<'_>, volume: &Volume) -> Option<Vec<(&'p str, &'p str)>> {
    let address = volume.service.address.filter(|_| planner.upgrades())?.addr();
    let card = |index: &usize| {
        let (node, machine) = (&planner.spec.nodes[*index], &planner.machines[*index]);
        let has_two = card_for(machine, node.address)? != card_for(machine, node.link?)?;
        Some((node.name.as_str(), card_for(machine, address).filter(|_| has_two)?))
    };
    volume.nodes.iter().map(card).collect()
}

/// The XML for the monitor.
#[derive(Default)]
pub(super) struct CardXml {
    pub(super) clone: Option<CibXml>,
    pub(super) constraints: Vec<CibXml>,
}

pub(super) fn configuration(planner: &Planner<'_>, volume: &Volume) -> CardXml {
    let Some(cards) = monitored(planner, volume) else { return CardXml::default() };
    let (id, group) = (id(&volume.name), volume.group_id());
    // The carrier is read twice, 5 s apart: a short flap moves nothing.
    let mut common =
        vec![("name", id.as_str()), ("link_status_only", "true"), ("repeat_count", "2"), ("repeat_interval", "5")];
    let mut by_node = Vec::new();
    if cards.iter().all(|(_, card)| *card == cards[0].1) {
        common.push(("interface", cards[0].1));
    } else {
        for (node, card) in &cards {
            let set = format!("{id}-on-{node}");
            let rule = rule(&set, "0", equality(&format!("{set}-name"), "#uname", node));
            by_node.push(CibXml::with_id("instance_attributes", &set).child(rule).child(CibXml::pair(
                &set,
                "interface",
                card,
            )));
        }
    }
    let operations = [
        cib::operation(&id, "start", "0s", 60),
        cib::operation(&id, "stop", "0s", 60),
        cib::operation(&id, "monitor", "10s", 60),
    ];
    let monitor = cib::ocf_primitive(&id, KnownAgent::Ethmonitor)
        .child(cib::parameters(&id, common))
        .children(by_node)
        .child(CibXml::new("operations").children(operations));
    let clone_id = format!("{id}-clone");
    let clone =
        CibXml::with_id("clone", &clone_id).children(cib::failure_settings(planner, &clone_id, false)).child(monitor);
    // A node without the attribute is not banned: adding the monitor moves nothing.
    let needed = format!("{id}-needed");
    let is_down = rule(&needed, "-INFINITY", equality(&format!("{needed}-down"), &id, "0"));
    let mut constraints = vec![CibXml::with_id("rsc_location", &needed).attribute("rsc", &group).child(is_down)];
    for node in planner.spec.nodes.iter().filter(|node| cards.iter().all(|(name, _)| *name != node.name)) {
        constraints.push(cib::ban_without_probe(&format!("{id}-not-on-{}", node.name), &clone_id, &node.name));
    }
    CardXml { clone: Some(clone), constraints }
}

/// The rule of the set or constraint `owner`.
fn rule(owner: &str, score: &str, condition: CibXml) -> CibXml {
    CibXml::with_id("rule", &format!("{owner}-rule")).attribute("score", score).child(condition)
}

/// The condition that a node attribute has a value.
fn equality(id: &str, attribute: &str, value: &str) -> CibXml {
    CibXml::with_id("expression", id)
        .attribute("attribute", attribute)
        .attribute("operation", "eq")
        .attribute("value", value)
}
