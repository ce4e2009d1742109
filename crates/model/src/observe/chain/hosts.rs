//! The reports and the watchers of the nodes → what the agents meet there.

use core::net::IpAddr;
use std::collections::{BTreeMap, BTreeSet};

use crate::model::cluster::findings::setup::NodeFault;
use crate::model::tools::chain::agents::drbd;
use crate::model::tools::chain::{HostFacts, PresentMount};
use crate::model::tools::cib::CibElement;
use crate::model::tools::known_agents::KnownAgent;
use crate::model::{Cluster, NodeName, Text};
use crate::observe::EquipmentReport;
use crate::observe::setup::{ConfiguredResource, CorosyncConf, with_agent};

/// The mounts and addresses of a node, as `hosts.sh` prints them.
#[derive(Debug, Clone, Default)]
pub struct HostReport {
    mounts: Vec<PresentMount>,
    /// The first address of each card. That of a service is added behind it.
    addresses: BTreeMap<Text, IpAddr>,
}

impl HostReport {
    pub(in crate::observe) fn add(&mut self, fields: &[&str]) {
        match *fields {
            ["mount", device, directory, fstype] => self.add_mount(device, directory, fstype),
            ["address", card, address] if let Ok(address) = address.parse() => self.add_address(card, address),
            _ => {}
        }
    }

    pub fn add_mount(&mut self, device: &str, directory: &str, fstype: &str) {
        self.mounts.push(PresentMount { device: device.into(), directory: directory.into(), fstype: fstype.into() });
    }

    /// In the kernel's order.
    pub fn add_address(&mut self, card: &str, address: IpAddr) {
        if card != "lo" && address.is_ipv4() {
            self.addresses.entry(Text::new(card)).or_insert(address);
        }
    }
}

/// What a node contributes to the [`HostFacts`]. The monitor and the plans both fill it, so neither can lack a fact of the other.
pub struct HostSource<'r> {
    pub name: NodeName,
    pub host: HostReport,
    pub corosync: Option<&'r CorosyncConf>,
    pub drbd_files: &'r [ConfiguredResource],
    pub drbd_version: Option<&'r str>,
    pub faults: &'r [NodeFault],
}

/// The facts of the last inspection, with what the watchers report now.
pub(in crate::observe) fn host_facts(cluster: &Cluster) -> HostFacts {
    with_watchers(cluster.readiness().inspection.hosts.clone(), cluster)
}

pub fn facts_of_nodes(cib: Option<CibElement<'_>>, nodes: &[HostSource<'_>]) -> HostFacts {
    let mut facts = HostFacts::default();
    let of_services = service_addresses(cib);
    for HostSource { name, host, corosync, drbd_files, drbd_version, faults } in nodes {
        for file in *drbd_files {
            let volume = facts.volumes.entry(file.name.as_str().into()).or_default();
            volume.minors.extend(file.minors());
            volume.disks.extend(file.hosts().filter_map(|host| file.disk(host)).map(Text::new));
            volume.allows_two_primaries = volume.allows_two_primaries.max(Some(file.allows_two_primaries()));
        }
        facts.has_drbd_8 |= drbd_version.is_some_and(|version| version.starts_with("8."));
        facts.mounts.extend(host.mounts.iter().cloned());
        facts.without_sbd.extend(faults.contains(&NodeFault::NoSbd).then(|| name.clone()));

        for (card, address) in host.addresses.iter().filter(|(_, address)| !of_services.contains(address)) {
            // A card that has an address on one node only can be there just for services.
            let is_usual = nodes.iter().all(|other| other.host.addresses.len() >= host.addresses.len())
                || nodes.iter().all(|other| other.host.addresses.contains_key(card));
            facts.addresses.extend(is_usual.then(|| (*address, name.clone())));
        }
        for member in corosync.iter().flat_map(|file| &file.nodes) {
            let Some(name) = member.get("name") else { continue };
            let addresses = member.values().filter_map(|value| value.parse::<IpAddr>().ok());
            facts.addresses.extend(addresses.map(|address| (address, NodeName::new(name))));
        }
    }
    facts
}

pub(in crate::observe) fn reported_facts(
    cluster: &Cluster,
    reports: &BTreeMap<&NodeName, &EquipmentReport>,
) -> HostFacts {
    let nodes = reports.iter().map(|(&name, report)| HostSource {
        name: name.clone(),
        host: report.host.clone(),
        corosync: report.corosync.as_ref(),
        drbd_files: report.drbd_files.as_deref().unwrap_or_default(),
        drbd_version: report.drbd_version.as_deref(),
        faults: &report.faults,
    });
    let cib = cluster.whole_cib().map(|document| document.configuration());
    with_watchers(facts_of_nodes(cib, &nodes.collect::<Vec<_>>()), cluster)
}

fn service_addresses(cib: Option<CibElement<'_>>) -> BTreeSet<IpAddr> {
    let primitives = cib.into_iter().flat_map(|cib| cib.all("primitive"));
    primitives.filter(|one| !one.is_fence_device()).filter_map(|one| one.parameter("ip")?.parse().ok()).collect()
}

fn with_watchers(mut facts: HostFacts, cluster: &Cluster) -> HostFacts {
    for view in cluster.views().values() {
        for (name, resource) in view.drbd.iter().flat_map(|status| &status.value.resources) {
            let minors = resource.volumes.values().filter_map(|volume| volume.minor);
            facts.volumes.entry(name.clone()).or_default().minors.extend(minors);
        }
        for name in view.drbd_policies.iter().flat_map(|policies| policies.value.keys()) {
            facts.volumes.entry(name.clone()).or_default();
        }

        let links = view.links.iter().flat_map(|links| &links.value);
        let addresses = links.filter_map(|link| link.address.as_ref()?.parse::<IpAddr>().ok());
        facts.addresses.extend(addresses.filter_map(|address| Some((address, view.name()?.clone()))));
    }
    facts.has_all_volumes = !facts.volumes.is_empty() && has_each_drbd_configuration(cluster);
    facts
}

fn has_each_drbd_configuration(cluster: &Cluster) -> bool {
    let Some(cib) = cluster.whole_cib().map(|document| document.configuration()) else { return false };
    let views = cluster.views().values().filter(|view| view.drbd_policies.is_some());
    let answered: BTreeSet<_> = views.filter_map(|view| Some(view.name()?.as_str())).collect();
    cib.in_section("nodes", "node").all(|node| answered.contains(node.get("uname")))
        && with_agent(cib, KnownAgent::Drbd).into_iter().all(drbd::has_usual_file)
}
