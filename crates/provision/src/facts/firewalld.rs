//! The zones of firewalld, as `firewall-cmd --list-all-zones` prints them.

use core::net::IpAddr;
use std::collections::BTreeMap;

use ipnet::IpNet;

/// All zones of a machine.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Zones {
    default: String,
    all: Vec<Zone>,
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct Zone {
    pub(crate) name: String,
    /// Its lists by name: `services`. Each line without a name is a rich rule.
    lists: BTreeMap<String, Vec<String>>,
    has_rich_rules: bool,
}

impl Zones {
    pub(super) fn parse(default: &str, text: &str) -> Self {
        let mut all: Vec<Zone> = Vec::new();
        for line in text.lines().filter(|line| !line.trim().is_empty()) {
            if !line.starts_with(char::is_whitespace) {
                let name = line.split(|c: char| !c.is_ascii_alphanumeric() && !"-_".contains(c)).next();
                all.push(Zone { name: name.unwrap_or_default().to_owned(), ..Zone::default() });
            } else if let Some(zone) = all.last_mut() {
                zone.has_rich_rules |= line.trim_start().starts_with("rule ");
                if let Some((name, values)) = line.trim().split_once(':') {
                    zone.lists.insert(name.to_owned(), values.split_whitespace().map(str::to_owned).collect());
                }
            }
        }
        Self { default: default.to_owned(), all }
    }

    /// The zone for packets from a peer that arrive on a network card; `None`: unknown.
    pub(crate) fn of(&self, peer: IpAddr, card: &str) -> Option<&Zone> {
        let is_peer =
            |source: &str| source.parse() == Ok(peer) || source.parse::<IpNet>().is_ok_and(|net| net.contains(&peer));
        let is_address = |source: &str| source.split('/').next().is_some_and(|text| text.parse::<IpAddr>().is_ok());
        // A set of addresses, or a hardware address, may be that of the peer.
        if !self.all.iter().flat_map(|zone| zone.list("sources")).all(is_address) {
            return None;
        }
        let by_source = self.all.iter().find(|zone| zone.list("sources").any(is_peer));
        let by_card = || self.all.iter().find(|zone| zone.list("interfaces").any(|name| name == card));
        by_source.or_else(by_card).or_else(|| self.all.iter().find(|zone| zone.name == self.default))
    }
}

impl Zone {
    fn list(&self, name: &str) -> impl Iterator<Item = &str> {
        self.lists.get(name).into_iter().flatten().map(String::as_str)
    }

    /// Whether a port is open; `None`: unknown, because a rich rule or a service of the owner may open it.
    pub(crate) fn accepts(&self, port: u32, protocol: &str) -> Option<bool> {
        let covers = |entry: &str| {
            let Some((range, _)) = entry.split_once('/').filter(|(_, own)| *own == protocol) else { return false };
            let (first, last) = range.split_once('-').unwrap_or((range, range));
            matches!((first.parse::<u32>(), last.parse::<u32>()), (Ok(first), Ok(last)) if (first..=last).contains(&port))
        };
        let is_of_cluster =
            (protocol == "udp" || port == 5403) && self.list("services").any(|name| name == "high-availability");
        let is_open = self.list("target").any(|target| target == "ACCEPT")
            || is_of_cluster
            || self.list("protocols").any(|own| own == protocol)
            || self.list("ports").any(covers);
        let known = ["ssh", "cockpit", "dhcpv6-client", "mdns", "samba-client", "http", "https", "high-availability"];
        let is_certain = !self.has_rich_rules && self.list("services").all(|name| known.contains(&name));
        (is_open || is_certain).then_some(is_open)
    }
}
