//! The reports and the watchers of the nodes → what the agents meet there.

use core::net::IpAddr;
use std::collections::{BTreeMap, BTreeSet};

use crate::model::chain::agents::drbd;
use crate::model::chain::{HostFacts, PresentMount};
use crate::model::findings::setup::NodeFault;
use crate::model::{Cluster, NodeName, Text};
use crate::observe::EquipmentReport;
use crate::observe::setup::{ConfiguredResource, with_agent};

/// The output of `hosts.sh`.
#[derive(Debug, Default)]
pub(in crate::observe) struct HostReport {
    mounts: Vec<PresentMount>,
    /// The first address of each card. That of a service is added behind it.
    addresses: BTreeMap<Text, IpAddr>,
}

impl HostReport {
    pub(in crate::observe) fn add(&mut self, fields: &[&str]) {
        match *fields {
            ["mount", device, directory, fstype] => {
                self.mounts.push(PresentMount {
                    device: device.into(),
                    directory: directory.into(),
                    fstype: fstype.into(),
                });
            }
            ["address", card, address] if card != "lo" && !self.addresses.contains_key(card) => {
                self.addresses.extend(address.parse().ok().map(|address| (Text::new(card), address)));
            }
            _ => {}
        }
    }
}

/// The facts of the last inspection, with what the watchers report now.
pub(in crate::observe) fn host_facts(cluster: &Cluster) -> HostFacts {
    with_watchers(cluster.readiness().inspection.hosts.clone(), cluster)
}

pub fn facts_of_files<'f>(files: impl Iterator<Item = &'f ConfiguredResource>) -> HostFacts {
    let mut facts = HostFacts::default();
    for file in files {
        let volume = facts.volumes.entry(file.name.as_str().into()).or_default();
        volume.minors.extend(file.minors());
        volume.disks.extend(file.hosts().filter_map(|host| file.disk(host)).map(Text::new));
        volume.allows_two_primaries = volume.allows_two_primaries.max(Some(file.allows_two_primaries()));
    }
    facts
}

pub(in crate::observe) fn reported_facts(
    cluster: &Cluster,
    reports: &BTreeMap<&NodeName, &EquipmentReport>,
) -> HostFacts {
    let mut facts = facts_of_files(reports.values().flat_map(|report| report.drbd_files.iter().flatten()));
    let of_services = service_addresses(cluster);
    for (&node, report) in reports {
        facts.has_drbd_8 |= report.drbd_version.as_ref().is_some_and(|version| version.starts_with("8."));
        facts.mounts.extend(report.host.mounts.iter().cloned());
        facts.without_sbd.extend(report.faults.contains(&NodeFault::NoSbd).then(|| node.clone()));

        for (card, address) in report.host.addresses.iter().filter(|(_, address)| !of_services.contains(address)) {
            // A card that has an address on one node only can be there just for services.
            let is_usual = reports.values().all(|other| other.host.addresses.len() >= report.host.addresses.len())
                || reports.values().all(|other| other.host.addresses.contains_key(card));
            facts.addresses.extend(is_usual.then(|| (*address, node.clone())));
        }
        for member in report.corosync.iter().flat_map(|file| &file.nodes) {
            let Some(name) = member.get("name") else { continue };
            let addresses = member.values().filter_map(|value| value.parse::<IpAddr>().ok());
            facts.addresses.extend(addresses.map(|address| (address, NodeName::new(name))));
        }
    }
    with_watchers(facts, cluster)
}

fn service_addresses(cluster: &Cluster) -> BTreeSet<IpAddr> {
    let primitives = cluster.whole_cib().into_iter().flat_map(|cib| cib.configuration().all("primitive"));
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
        && with_agent(cib, "drbd").into_iter().all(drbd::has_usual_file)
}
