//! The lists of the fields, from what the machines report.

use core::net::IpAddr;

use ipnet::IpNet;

use super::Wizard;
use super::answers::{CERTIFICATE, EXISTING_SERVERS, NEW_MACHINES, OWN_UNITS};
use super::fencing::BOARD_AGENTS;
use super::fields::Field;
use crate::app::form::{ChoiceRisk, FieldChoice};
use crate::model::units::{joined, size};
use crate::provision::draft::DrbdDraft;
use crate::provision::spec::ServiceKind;
use crate::provision::survey::{HostNetwork, PoolMedium, is_iso};
use crate::provision::{Disk, DrbdWay, Machine, MachineId, Medium};

/// The most addresses in a list.
const MAX_ADDRESSES: usize = 20;

impl Wizard {
    /// The values that a field offers.
    pub(super) fn choices(&self, field: Field) -> Vec<FieldChoice> {
        match field {
            Field::Kind => kinds(),
            Field::System => self.survey.media.iter().map(|medium| self.medium_choice(medium)).collect(),
            Field::NodeCount => plain(&["2", "3"]),
            Field::Pool => plain(&self.survey.pools),
            Field::Network => self.survey.networks.iter().map(network_choice).collect(),
            Field::NodeAddress(_) | Field::ServiceAddress => plain(&self.free_addresses(field)),
            Field::Service => services(),
            Field::Link(index) => self.link_choices(index),
            Field::ThirdVote => self.vote_choices(),
            Field::Filesystem => plain(&["ext4", "xfs"]),
            Field::Disk(index) => {
                let mut disks: Vec<_> =
                    self.machine(index).iter().flat_map(|machine| &machine.disks).map(disk_choice).collect();
                disks.sort_by_key(|choice| choice.risk == ChoiceRisk::Unavailable);
                disks
            }
            Field::Drbd => (self.drbd_ways().into_iter())
                .map(|way| FieldChoice { explanation: Some(way.explanation), ..FieldChoice::new(way.title, "") })
                .collect(),
            Field::PatchServer | Field::Part(_) => plain(&["no", "yes"]),
            Field::FenceWay => self.fence_ways(),
            Field::Certificate => plain(&CERTIFICATE),
            Field::Plug(index) => self.plug_choices(index),
            Field::Agent => BOARD_AGENTS.map(|(agent, devices)| FieldChoice::new(agent, devices)).into(),
            _ => Vec::new(),
        }
    }

    /// The report of a node.
    pub(super) fn machine(&self, index: usize) -> Option<&Machine> {
        self.found.as_ref()?.facts.machine(MachineId::Node(index))
    }

    /// The cluster file names an image in the pool of the machines by its name, and any other medium by its path.
    pub(super) fn medium_choice(&self, medium: &PoolMedium) -> FieldChoice {
        let is_named = !is_iso(&medium.name) && medium.pool == Field::Pool.get(&self.draft);
        let kind = if is_iso(&medium.name) { "ISO" } else { "image" };
        let system = Medium::named(&medium.name).title().unwrap_or_else(|| "unknown".to_owned());
        let value = if is_named { &medium.name } else { &medium.path };
        FieldChoice { label: medium.name.clone(), ..FieldChoice::new(value, format!("{system} {kind}")) }
    }

    /// The system of the nodes: as it was read, or by the name of a medium that was chosen since.
    pub(super) fn medium(&self) -> Medium {
        let chosen = Field::System.get(&self.draft);
        let current = self.found.as_ref().filter(|found| {
            found.spec.machines.as_ref().is_none_or(|read| *read.installer.as_ref().unwrap_or(&read.image) == chosen)
        });
        current.map_or_else(|| Medium::named(&chosen), |found| Medium::of(&found.spec, &found.facts))
    }

    pub(super) fn drbd_ways(&self) -> Vec<DrbdWay> {
        self.medium().drbd_ways()
    }

    /// The way to DRBD that has the same kind of source as the answers.
    fn drbd_way(&self) -> Option<DrbdWay> {
        self.drbd_ways().into_iter().find(|way| way.draft.as_ref().map(source) == self.draft.drbd.as_ref().map(source))
    }

    /// What the user must agree to for the chosen DRBD.
    pub(super) fn drbd_consent(&self) -> Option<&'static str> {
        self.drbd_way()?.consent
    }

    pub(super) fn drbd_title(&self) -> String {
        match (self.drbd_way(), &self.draft.drbd) {
            (Some(DrbdWay { title, draft: Some(offered), .. }), Some(own)) => {
                title.replace(&offered.version, &own.version)
            }
            (Some(way), _) => way.title,
            (None, Some(own)) => format!("{}, from {}", own.version, source(own)),
            (None, None) => "the module of the kernel".to_owned(),
        }
    }

    /// The disk for the copy of a node: the chosen one, or else the only free one, as in the plan.
    pub(super) fn disk(&self, index: usize) -> Option<&Disk> {
        let machine = self.machine(index)?;
        if let Some(name) = &self.draft.nodes.get(index)?.disk {
            return machine.disk(name);
        }
        if let Some(copy) = machine.disks.iter().find(|disk| disk.has_metadata()) {
            return Some(copy);
        }
        let mut free = machine.disks.iter().filter(|disk| disk.is_free() && disk.kind == "disk");
        free.next().filter(|_| free.next().is_none())
    }

    pub(super) fn node_address(&self, index: usize) -> Option<IpAddr> {
        address_of(&self.draft.nodes.get(index)?.address)
    }

    /// The network of the nodes, as an address of the libvirt host or of the first server.
    pub(super) fn network(&self) -> Option<IpNet> {
        let found = self.found.as_ref()?;
        let Some(machines) = &found.spec.machines else {
            let first = self.node_address(0)?;
            return self.machine(0)?.addresses.iter().map(|own| own.net).find(|net| net.contains(&first));
        };
        let name = Field::Network.get(&self.draft);
        let addresses = if machines.network == name {
            &found.facts.host(0)?.network
        } else {
            &self.survey.networks.iter().find(|network| network.name == name)?.addresses
        };
        addresses.iter().find(|net| net.addr().is_ipv4()).copied()
    }

    /// Free addresses for a node or for the service, near those of the nodes.
    pub(super) fn free_addresses(&self, field: Field) -> Vec<String> {
        let Some(network) = self.network() else { return Vec::new() };
        let nodes = 0..self.draft.nodes.len();
        let others =
            nodes.clone().map(Field::NodeAddress).chain([Field::ServiceAddress]).filter(|other| *other != field);
        let mut used: Vec<IpAddr> = others.filter_map(|other| address_of(&other.get(&self.draft))).collect();
        let cards = nodes.clone().filter_map(|index| self.machine(index)).flat_map(|machine| &machine.addresses);
        used.extend(cards.map(|card| card.net.addr()));
        let start = match field.node() {
            Some(index) => self.node_address(index),
            None => nodes.filter_map(|index| self.node_address(index)).max(),
        };
        let suffix = if field.node().is_some() { String::new() } else { format!("/{}", network.prefix_len()) };
        (self.survey.free_addresses(network, start.unwrap_or(network.addr())))
            .filter(|address| !used.contains(address))
            .take(MAX_ADDRESSES)
            .map(|address| format!("{address}{suffix}"))
            .collect()
    }

    /// The libvirt host, if it runs all nodes.
    fn vote_choices(&self) -> Vec<FieldChoice> {
        let Some(found) = self.found.as_ref().filter(|found| found.spec.hosts().len() == 1) else { return Vec::new() };
        let of_host = found.facts.host(0).into_iter().flat_map(|host| host.network.iter().copied());
        let mut networks = self.network().filter(|_| !self.is_completing()).into_iter().chain(of_host);
        let Some(own) = networks.find(|net| self.node_address(0).is_some_and(|node| net.contains(&node))) else {
            return Vec::new();
        };
        let none = FieldChoice { label: "none".to_owned(), ..FieldChoice::default() };
        vec![none, FieldChoice::new(own.addr().to_string(), "the libvirt host")]
    }

    /// The addresses of a server outside the network of the first link.
    fn link_choices(&self, index: usize) -> Vec<FieldChoice> {
        let cards = self.machine(index).into_iter().flat_map(|machine| &machine.addresses);
        let mut choices: Vec<_> = cards
            .filter(|card| self.node_address(index).is_some_and(|first| !card.net.contains(&first)))
            .map(|card| FieldChoice::new(card.net.addr().to_string(), format!("{}, {}", card.device, card.net.trunc())))
            .collect();
        if !choices.is_empty() {
            choices.push(FieldChoice { label: "none".to_owned(), ..FieldChoice::default() });
        }
        choices
    }
}

/// An address, with or without a prefix length.
fn address_of(text: &str) -> Option<IpAddr> {
    text.split('/').next()?.parse().ok()
}

fn source(drbd: &DrbdDraft) -> &'static str {
    match (&drbd.git, &drbd.tarball) {
        (Some(_), _) => "git",
        (None, Some(_)) => "a tarball",
        (None, None) => "packages",
    }
}

fn plain(values: &[impl AsRef<str>]) -> Vec<FieldChoice> {
    values.iter().map(|value| FieldChoice::new(value.as_ref(), "")).collect()
}

fn kinds() -> Vec<FieldChoice> {
    vec![
        FieldChoice {
            label: "New virtual machines".to_owned(),
            explanation: Some(
                "You need libvirt on this host or on another one. Each further question has a default. Nothing is made \
                 before you confirm the plan.",
            ),
            ..FieldChoice::new(NEW_MACHINES, "hatui makes them, from a cloud image or an ISO")
        },
        FieldChoice {
            label: "Servers you have".to_owned(),
            explanation: Some(
                "You need ssh, a spare disk, and a login that can turn each server off. Nothing is changed before \
                 you confirm the plan.",
            ),
            ..FieldChoice::new(EXISTING_SERVERS, "physical or virtual, with Linux installed")
        },
    ]
}

fn services() -> Vec<FieldChoice> {
    let explanation = |kind| match kind {
        ServiceKind::Web => {
            "A web site, served by nginx from the volume. Its first page names the node that serves it."
        }
        ServiceKind::Postgresql => {
            "A PostgreSQL server with its data on the volume. hatui makes a database and its password."
        }
        ServiceKind::Nfs => "An NFS share on the volume. In a failover, its clients wait and then continue.",
    };
    let own = "Any systemd units, or only the mounted volume. Left and Right choose a ready service: a web site, PostgreSQL or an \
               NFS share.";
    let ready = ServiceKind::ALL.map(|kind| (kind.word(), explanation(kind)));
    let choice = |(value, explanation)| FieldChoice { explanation: Some(explanation), ..FieldChoice::new(value, "") };
    ready.into_iter().chain([(OWN_UNITS, own)]).map(choice).collect()
}

fn network_choice(network: &HostNetwork) -> FieldChoice {
    if network.addresses.is_empty() {
        return FieldChoice {
            risk: ChoiceRisk::Unavailable,
            ..FieldChoice::new(&network.name, "the host has no address in it")
        };
    }
    FieldChoice::new(&network.name, joined(network.addresses.iter().map(ipnet::IpNet::trunc), ", "))
}

fn disk_choice(disk: &Disk) -> FieldChoice {
    let is_unreadable = disk.signatures.iter().any(|signature| signature == "unreadable");
    let risk = if disk.is_free() {
        ChoiceRisk::Harmless
    } else if disk.used.is_empty() && !disk.has_metadata() && !is_unreadable {
        ChoiceRisk::Destructive
    } else {
        ChoiceRisk::Unavailable
    };
    let content = match risk {
        ChoiceRisk::Harmless => "blank".to_owned(),
        ChoiceRisk::Destructive => format!("ERASE {}", disk.signatures.join(", ")),
        ChoiceRisk::Unavailable if disk.used.is_empty() => disk.signatures.join(", "),
        ChoiceRisk::Unavailable => format!("in use: {}", disk.used.join(", ")),
    };
    let serial = if disk.serial.is_empty() { String::new() } else { format!(", serial {}", disk.serial) };
    let detail = format!("{:>9}  {content}{serial}", size(disk.size / 1024));
    FieldChoice { label: disk.path.clone(), risk, ..FieldChoice::new(disk.lasting_name(), detail) }
}
