//! Fills in the unanswered fields from the reports of the machines.

use core::net::{IpAddr, Ipv4Addr};

use super::fields::Field;
use super::{Discovery, Wizard, WizardPage};
use crate::provision::{Draft, Host, Machine, Net, NodeDraft, Probe};

impl Wizard {
    /// Fills in the draft from the report.
    pub(super) fn fill(&mut self, found: &Discovery) {
        let fields = [
            (WizardPage::Machines, Field::Image),
            (WizardPage::Network, Field::Addresses),
            (WizardPage::Network, Field::Links),
            (WizardPage::Service, Field::Address),
        ];
        let [image, addresses, links, service] = fields.map(|(page, field)| self.is_unanswered(page, field));
        let draft = &mut self.draft;
        let host = found.facts.host(0);
        if let (Some(machines), [first, ..]) = (&mut draft.machines, found.images.as_slice())
            && image
            && !machines.image.contains('/')
            && !found.images.contains(&machines.image)
        {
            machines.image.clone_from(first);
        }
        if let Some(host) = host.filter(|_| addresses) {
            move_into(&host.network, &mut draft.nodes);
        }
        let nodes = [0, 1].map(|index| found.facts.nodes.get(index).and_then(Probe::read));
        if draft.machines.is_none() {
            for (node, machine) in draft.nodes.iter_mut().zip(nodes) {
                if let Some(machine) = machine.filter(|machine| !machine.name.is_empty()) {
                    node.name.clone_from(&machine.name);
                }
            }
            let is_open = links && draft.nodes.iter().all(|node| node.link.is_none());
            if let ([Some(first), Some(second)], true) = (nodes, is_open)
                && let Some(links) = second_network(draft, first, second)
            {
                for (node, link) in draft.nodes.iter_mut().zip(links) {
                    node.link = Some(link.to_string());
                }
            }
        }
        if service
            && let Some(address) = service_address(draft, host, nodes)
            && let Some(service) = draft.services.first_mut()
        {
            service.address.get_or_insert_with(|| address.to_string());
        }
    }
}

/// Gives new machines addresses in the libvirt network, unless they have some.
fn move_into(networks: &[Net], nodes: &mut [NodeDraft]) {
    let Some(network) = networks.iter().find(|network| network.address.is_ipv4()) else { return };
    let is_inside =
        |node: &NodeDraft| node.address.parse().is_ok_and(|own| networks.iter().any(|net| net.contains(own)));
    if nodes.iter().all(is_inside) {
        return;
    }
    let mut last = network.address;
    for node in nodes {
        let Some(next) = free_after(*network, last, &[]) else { return };
        node.address = next.to_string();
        last = next;
    }
}

/// The addresses of both machines in a network that is not that of the first link.
fn second_network(draft: &Draft, first: &Machine, second: &Machine) -> Option<[IpAddr; 2]> {
    let main: IpAddr = draft.nodes.first()?.address.parse().ok()?;
    let mut others = first.addresses.iter().map(|own| own.net).filter(|net| !net.contains(main));
    others.find_map(|own| {
        let mut peers = second.addresses.iter().map(|peer| peer.net.address);
        // Bridges for virtual machines and containers have the same address on each host.
        let peer = peers.find(|peer| own.contains(*peer) && *peer != own.address)?;
        Some([own.address, peer])
    })
}

/// A free address for the service in the network of the nodes.
fn service_address(draft: &Draft, host: Option<&Host>, nodes: [Option<&Machine>; 2]) -> Option<Net> {
    let own: Vec<IpAddr> = draft.nodes.iter().filter_map(|node| node.address.parse().ok()).collect();
    let of_machines = nodes.into_iter().flatten().flat_map(|machine| &machine.addresses).map(|address| address.net);
    let mut networks = of_machines.chain(host.into_iter().flat_map(|host| host.network.iter().copied()));
    let network = networks.find(|net| own.first().is_some_and(|own| net.contains(*own)))?;
    let address = free_after(network, *own.iter().max()?, &own)?;
    Some(Net { address, prefix: network.prefix })
}

/// The next address of a network that is neither in `used` nor its last one, which is for broadcasts. Only for IPv4.
fn free_after(network: Net, address: IpAddr, used: &[IpAddr]) -> Option<IpAddr> {
    let IpAddr::V4(address) = address else { return None };
    let after = |steps: u32| IpAddr::from(Ipv4Addr::from_bits(address.to_bits().saturating_add(steps)));
    let is_free = |steps: &u32| {
        network.contains(after(*steps)) && network.contains(after(steps + 1)) && !used.contains(&after(*steps))
    };
    (1..=250).find(is_free).map(after)
}
