//! What there is to pick from before a cluster is described: the pools, media and networks of a libvirt host, and the addresses
//! that are in use.
//!
//! A survey only suggests values. It sends nothing into a network, and the plan checks whatever is picked.

use core::net::{IpAddr, Ipv4Addr};
use std::collections::BTreeSet;

use hatui_parsers::xml;
use ipnet::IpNet;

use super::is_image;
use crate::model::Text;

/// What a libvirt host, or the first of the existing servers, reports.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Survey {
    /// The active storage pools.
    pub pools: Vec<String>,
    pub media: Vec<PoolMedium>,
    /// The active libvirt networks.
    pub networks: Vec<HostNetwork>,
    /// The addresses of neighbours, and those that DHCP has leased or reserved.
    pub(crate) used_addresses: BTreeSet<IpAddr>,
    /// Why a part is missing.
    pub failure: Option<String>,
}

/// A cloud image or an ISO in a pool.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct PoolMedium {
    pub pool: String,
    pub name: String,
    pub path: String,
}

/// A libvirt network.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HostNetwork {
    pub name: String,
    /// The addresses of the host in this network.
    pub addresses: Vec<IpNet>,
}

/// Whether a file is an ISO, by its name.
pub fn is_iso(name: &str) -> bool {
    name.rsplit_once('.').is_some_and(|(_, ending)| ending.eq_ignore_ascii_case("iso"))
}

/// The names in the output of `virsh pool-list --name` or `net-list --name`.
pub fn listed_names(output: &str) -> Vec<String> {
    output.lines().map(str::trim).filter(|name| !name.is_empty()).map(|name| Text::new(name).to_string()).collect()
}

impl Survey {
    /// Adds a pool with the output of `virsh vol-list`. The disks of machines, and what hatui made, are no media.
    pub fn add_pool(&mut self, pool: &str, volumes: &str) {
        self.pools.push(pool.to_owned());
        for (name, path) in volumes.lines().filter_map(|line| line.split_once(" /")) {
            let name = Text::new(name.trim()).to_string();
            if (is_iso(&name) || is_image(&name)) && !name.starts_with("hatui_") {
                let path = format!("/{}", Text::new(path.trim()));
                self.media.push(PoolMedium { pool: pool.to_owned(), name, path });
            }
        }
        // Images come first, because they need no installation.
        self.media.sort_by_key(|medium| is_iso(&medium.name));
    }

    /// Adds a network with the output of `virsh net-dumpxml`, and that of `ip -o addr show` for its bridge.
    pub fn add_network(&mut self, name: &str, definition: &str, cards: &str) {
        let definition = xml::tree(definition);
        let mut bridge = None;
        for element in definition.iter().flat_map(|tree| tree.descendants()) {
            match element.tag_name().name() {
                "bridge" => bridge = element.attribute("name"),
                "host" => self.add_used(element.attribute("ip").unwrap_or_default()),
                _ => {}
            }
        }
        let addresses = cards
            .lines()
            .filter(|line| line.split_whitespace().nth(1) == bridge && !line.contains("scope link"))
            .filter_map(|line| line.split_whitespace().nth(3)?.parse().ok())
            .collect();
        self.networks.push(HostNetwork { name: name.to_owned(), addresses });
    }

    /// Adds the output of `ip neigh show`. An entry without a hardware address is a question that no machine answered.
    pub fn add_neighbours(&mut self, output: &str) {
        for neighbour in output.lines().filter(|line| line.contains(" lladdr ")) {
            self.add_used(neighbour);
        }
    }

    /// Marks each address in a text as used, such as those of `virsh net-dhcp-leases`.
    pub fn add_used(&mut self, text: &str) {
        self.used_addresses.extend(text.split([' ', '\n', '/']).filter_map(|token| token.parse::<IpAddr>().ok()));
    }

    /// The unused addresses of an IPv4 network, from `start` upwards and then from its beginning.
    pub fn free_addresses(&self, network: IpNet, start: IpAddr) -> impl Iterator<Item = IpAddr> {
        let hosts = match network {
            // The first address is usually that of a router, and the last one is for broadcasts.
            IpNet::V4(network) => network.network().to_bits().saturating_add(2)..network.broadcast().to_bits(),
            IpNet::V6(_) => 0..0,
        };
        let start = match start {
            IpAddr::V4(start) if hosts.contains(&start.to_bits()) => start.to_bits(),
            _ => hosts.start,
        };
        (start..hosts.end)
            .chain(hosts.start..start)
            .map(|bits| IpAddr::from(Ipv4Addr::from_bits(bits)))
            .filter(move |address| *address != network.addr() && !self.used_addresses.contains(address))
    }
}
