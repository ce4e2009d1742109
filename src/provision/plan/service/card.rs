//! With two links, Corosync survives the loss of the network card for the clients, and so does the agent of the address. A monitor
//! of its carrier moves the service.

use core::fmt::Write as _;
use core::net::IpAddr;

use crate::provision::plan::{Planner, cib};
use crate::provision::{Machine, Volume};

/// The id of the monitor for a volume, and the name of its node attribute. No name of a volume contains a dot.
pub(in crate::provision) fn id(volume: &str) -> String {
    format!("{volume}.card")
}

/// The card of a machine in the network of an address.
pub(in crate::provision) fn card_for(machine: &Machine, address: IpAddr) -> Option<&str> {
    machine.addresses.iter().find(|own| own.net.contains(address)).map(|own| own.device.as_str())
}

/// The names of the nodes with a copy, each with its card for the service address; `None`: no monitor is needed, because a node
/// without that card would be fenced.
pub(in crate::provision::plan) fn monitored<'p>(
    planner: &'p Planner<'_>,
    volume: &Volume,
) -> Option<Vec<(&'p str, &'p str)>> {
    let address = volume.service.address.filter(|_| planner.upgrades())?.address;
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
    pub(super) resources: String,
    pub(super) constraints: String,
}

pub(super) fn configuration(planner: &Planner<'_>, volume: &Volume) -> CardXml {
    let Some(cards) = monitored(planner, volume) else { return CardXml::default() };
    let (id, group) = (id(&volume.name), format!("{}-group", volume.name));
    let set = format!("{id}-instance_attributes");
    // The carrier is read twice, 5 s apart: a short flap moves nothing.
    let mut common =
        vec![("name", id.as_str()), ("link_status_only", "true"), ("repeat_count", "2"), ("repeat_interval", "5")];
    let mut by_node = String::new();
    if cards.iter().all(|(_, card)| *card == cards[0].1) {
        common.push(("interface", cards[0].1));
    } else {
        for (node, card) in &cards {
            let set = format!("{id}-on-{node}");
            let rule = format!(
                r##"<rule id="{set}-rule" score="0"><expression id="{set}-name" attribute="#uname" operation="eq" value="{node}"/></rule>"##
            );
            let _ = write!(
                by_node,
                "<instance_attributes id=\"{set}\">\n{rule}\n{}</instance_attributes>\n",
                cib::pairs(&set, [("interface", *card)])
            );
        }
    }
    let (common, recovery) = (cib::pairs(&set, common), cib::failure_settings(planner, &format!("{id}-clone"), false));
    let resources = format!(
        r#"<clone id="{id}-clone">
{recovery}<primitive id="{id}" class="ocf" provider="heartbeat" type="ethmonitor">
<instance_attributes id="{set}">
{common}</instance_attributes>
{by_node}<operations>
<op id="{id}-start-0s" name="start" interval="0s" timeout="60s"/>
<op id="{id}-stop-0s" name="stop" interval="0s" timeout="60s"/>
<op id="{id}-monitor-10s" name="monitor" interval="10s" timeout="60s"/>
</operations>
</primitive>
</clone>
"#
    );
    // A node without the attribute is not banned: adding the monitor moves nothing.
    let mut constraints = format!(
        r#"<rsc_location id="{id}-needed" rsc="{group}">
<rule id="{id}-needed-rule" score="-INFINITY">
<expression id="{id}-needed-down" attribute="{id}" operation="eq" value="0"/>
</rule>
</rsc_location>
"#
    );
    for node in planner.spec.nodes.iter().filter(|node| cards.iter().all(|(name, _)| *name != node.name)) {
        constraints += &cib::ban(
            &format!("{id}-not-on-{}", node.name),
            &format!("{id}-clone"),
            &node.name,
            r#" resource-discovery="never""#,
        );
    }
    CardXml { resources, constraints }
}
