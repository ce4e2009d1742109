//! The cluster file of a running cluster.

use core::net::IpAddr;
use std::collections::{BTreeMap, BTreeSet};

use crate::draft::{Draft, FencingDraft, NodeDraft, ServiceDraft, VolumeDraft};
use crate::input::is_secret;
use crate::inventory::CorosyncConf;
use crate::model::tools::cib::{CibDocument, CibElement, SetKind};
use crate::model::tools::known_agents::{KnownAgent, KnownFenceAgent};
use crate::model::{FenceSetup, NodeName};
use crate::observe::setup::{constraints_between, mount_of, with_agent};
use crate::observe::{fence_setup, read_cib};
use crate::spec::Spec;
use crate::wire::without_domain;
use crate::{CorosyncDraft, Facts, FenceDraft, Machine, Probe, SbdDraft};

/// What stands for a value that the file must not have. It matches any value of the cluster.
pub(crate) const HIDDEN: &str = "(hidden)";

/// The cluster file of a running cluster. What the cluster lacks is missing there too; secrets are left out.
pub fn describe_cluster(facts: &Facts) -> Draft {
    describe_cluster_hiding(facts, &BTreeSet::new())
}

/// The same, without the values of the pairs with these ids.
pub fn describe_cluster_hiding(facts: &Facts, pairs: &BTreeSet<String>) -> Draft {
    let with_cib = facts.nodes.iter().filter_map(Probe::read).filter(|machine| machine.cib.is_some());
    let text = with_cib.max_by_key(|machine| machine.online.len()).and_then(|machine| machine.cib.as_deref());
    let mut document = text.and_then(|text| read_cib(text.as_bytes()).ok());
    if let Some(document) = &mut document {
        document.replace_values(pairs, HIDDEN);
    }
    describe_with(facts, document.as_ref().map(CibDocument::configuration))
}

/// The cluster file of these machines with this configuration.
pub(crate) fn describe_with(facts: &Facts, cib: Option<CibElement<'_>>) -> Draft {
    let machines: Vec<&Machine> = facts.nodes.iter().filter_map(Probe::read).collect();
    let corosync = machines.iter().find_map(|machine| machine.corosync_conf()).unwrap_or_default();
    let name = Some(corosync.option("cluster_name")).filter(|name| name.starts_with(|c: char| c.is_ascii_alphabetic()));
    let name =
        format!("{:.32}", name.unwrap_or("cluster")).replace(|c: char| !c.is_ascii_alphanumeric() && c != '-', "_");
    let nodes = machines.iter().map(|machine| node(machine, &corosync)).collect();
    let mut found = PartialDraft(Draft { name, adopted: true, nodes, ..Draft::default() }, Vec::new());
    let option = |key: &str| corosync.options.get(key).cloned();
    // Corosync's default is not that of the file.
    let token =
        option("token").map_or(Some(3000), |token| token.parse().ok()).filter(|token| (1000..=60_000).contains(token));
    let qdevice = option("host").filter(|host| host.parse::<IpAddr>().is_ok());
    found.0.corosync =
        Some(CorosyncDraft { transport: option("transport").filter(|name| name == "udpu"), token, qdevice });
    found.add(Vec::new(), |draft| draft.sbd = machines.iter().find_map(|machine| sbd(machine)));
    if let Some(cib) = cib {
        for drbd in with_agent(cib, KnownAgent::Drbd) {
            add_volume(&mut found, &machines, cib, drbd);
        }
        add_fencing(&mut found, cib);
        // Fence devices are compared for each node.
        let others =
            super::configured(cib).filter(|one| !one.is_fence_device() && !found.1.iter().any(|id| id == one.id()));
        found.0.other = others.map(|one| (one.id().to_owned(), summary(one))).collect();
        let timed = cib.all("primitive").into_iter().filter(|one| !one.operations().is_empty());
        found.0.other.extend(timed.map(|one| (format!("{}-operations", one.id()), operations(one))));
    }
    found.0
}

/// A resource or constraint in one line, without secrets and without the meta attributes that operators set.
fn summary(entry: CibElement<'_>) -> String {
    let mut tokens = Vec::new();
    if entry.name() == "primitive" {
        tokens.push([entry.class(), entry.provider(), entry.agent()].join(":").replace("::", ":"));
        // Any other value, such as a command line or a URL, can contain a password.
        let is_plain = |value: &str| value.chars().all(|c| c.is_ascii_alphanumeric() || "-_./:".contains(c));
        tokens.extend(
            parameters(entry)
                .iter()
                .map(|(name, value)| format!("{name}={}", if is_plain(value) { value } else { HIDDEN })),
        );
        tokens.extend(
            Some(entry.top_resource())
                .filter(|outer| outer.name() != "primitive")
                .map(|outer| format!("in {}", outer.id())),
        );
    } else {
        for part in entry.tree() {
            let attributes: BTreeMap<_, _> =
                part.attributes().filter(|(name, _)| *name != "id" || part.name() == "resource_ref").collect();
            tokens.extend(
                [part.name().to_owned()]
                    .into_iter()
                    .chain(attributes.iter().map(|(name, value)| format!("{name}={value}"))),
            );
        }
    }
    tokens.join(" ")
}

/// The operations of a resource in one line: `monitor interval=10s, stop timeout=60s`.
fn operations(primitive: CibElement<'_>) -> String {
    let describe = |op: CibElement<'_>| {
        let keys = ["role", "interval", "timeout", "on-fail"].into_iter().filter(|key| !op.get(key).is_empty());
        keys.fold(op.get("name").to_owned(), |text, key| format!("{text} {key}={}", op.get(key)))
    };
    let mut all: Vec<_> = primitive.operations().into_iter().map(describe).collect();
    all.sort();
    all.join(", ")
}

/// The file so far, and the ids that it describes.
struct PartialDraft(Draft, Vec<String>);

impl PartialDraft {
    /// Adds a part, unless a cluster file cannot express it.
    fn add(&mut self, entries: Vec<CibElement<'_>>, part: impl FnOnce(&mut Draft)) {
        let mut draft = self.0.clone();
        part(&mut draft);
        if Spec::of(&draft).is_ok() {
            self.0 = draft;
            self.1.extend(entries.into_iter().map(|entry| entry.id().to_owned()));
        }
    }
}

/// Whether an entry in the node list of Corosync is this machine.
pub(crate) fn is_same_node(node: &BTreeMap<String, String>, machine: &Machine) -> bool {
    let is_own = |text: &String| {
        text.parse().map_or_else(|_| without_domain(text) == without_domain(&machine.name), |ip| machine.has(ip))
    };
    ["name", "ring0_addr"].iter().any(|key| node.get(*key).is_some_and(is_own))
}

fn node(machine: &Machine, corosync: &CorosyncConf) -> NodeDraft {
    let node = corosync.nodes.iter().find(|node| is_same_node(node, machine));
    let address = |key: &str| node?.get(key).filter(|text| text.parse::<IpAddr>().is_ok()).cloned();
    let first = machine.addresses.first().map(|own| own.net.addr().to_string());
    NodeDraft {
        name: node.and_then(|node| node.get("name")).unwrap_or(&machine.name).clone(),
        address: address("ring0_addr").or(first).unwrap_or_default(),
        link: address("ring1_addr"),
        ..NodeDraft::default()
    }
}

fn sbd(machine: &Machine) -> Option<SbdDraft> {
    let text = machine.text(machine.sbd_config()).filter(|_| machine.unit("sbd").enabled)?;
    let value = |key: &str| {
        text.lines().rev().find_map(|line| line.strip_prefix(key)).unwrap_or_default().trim_matches(['"', '\''])
    };
    let devices = value("SBD_DEVICE=").split_terminator(';').map(str::to_owned).collect();
    let softdog = machine.watchdog.as_deref() == Some("Software Watchdog");
    Some(SbdDraft { devices, timeout: value("SBD_WATCHDOG_TIMEOUT=").parse().ok(), softdog })
}

/// Adds a volume with the service on it: the group of its file system, and what is colocated with that.
fn add_volume(
    found: &mut PartialDraft,
    machines: &[&Machine],
    cib: CibElement<'_>,
    drbd: CibElement<'_>,
) -> Option<()> {
    let name = drbd.parameter("drbd_resource")?;
    let file = machines
        .iter()
        .find_map(|machine| machine.configured_resource(name))
        .filter(|file| !file.has_several_volumes())?;
    let mount = mount_of(cib, &file)?;
    let (clone, group) = (drbd.top_resource(), mount.top_resource());
    let constraints =
        ["rsc_colocation", "rsc_order"].into_iter().flat_map(|kind| constraints_between(cib, kind, &[clone, group]));
    let is_outside = |ban: &CibElement<'_>| ban.get("score") == "-INFINITY" && file.disk(ban.get("node")).is_none();
    let bans =
        [clone, group].into_iter().flat_map(|one| constraints_between(cib, "rsc_location", &[one])).filter(is_outside);
    found.add(constraints.chain(bans).chain([drbd, mount]).collect(), |draft| {
        let (filesystem, mount) =
            (mount.parameter("fstype").map(str::to_owned), mount.parameter("directory").unwrap_or_default());
        let mut volume = VolumeDraft {
            name: name.to_owned(),
            mount: mount.trim_end_matches('/').to_owned(),
            filesystem,
            ..VolumeDraft::default()
        };
        for (node, machine) in draft.nodes.iter_mut().zip(machines) {
            if let Some(disk) = file.disk(&machine.name) {
                node.disks.insert(name.to_owned(), disk.to_owned());
                volume.nodes.push(node.name.clone());
            } else if file.hosts().any(|host| host == machine.name) {
                volume.tiebreaker = Some(node.name.clone());
            }
        }
        draft.volumes.push(volume);
    });
    let follows = |one: &CibElement<'_>| {
        group.find(one.id()).is_some()
            || !constraints_between(cib, "rsc_colocation", &[group, one.top_resource()]).is_empty()
    };
    let address = with_agent(cib, KnownAgent::IpAddr2)
        .into_iter()
        .filter(follows)
        .find_map(|one| Some((one, address(machines, one)?)));
    let units: Vec<_> =
        cib.all("primitive").into_iter().filter(|one| one.class() == "systemd").filter(follows).collect();
    let names = units.iter().map(|one| format!("{}.service", one.agent().trim_end_matches(".service"))).collect();
    let (primitive, address) = address.unzip();
    let entries: Vec<_> = units.into_iter().chain(primitive).collect();
    if !entries.is_empty() && found.0.volumes.iter().any(|volume| volume.name == name) {
        let service = ServiceDraft { volume: Some(name.to_owned()), address, units: names, ..ServiceDraft::default() };
        found.add(entries, |draft| draft.services.push(service));
    }
    Some(())
}

fn address(machines: &[&Machine], primitive: CibElement<'_>) -> Option<String> {
    let ip: IpAddr = primitive.parameter("ip")?.parse().ok()?;
    // Without a prefix length the agent takes that of the network.
    let mut networks = machines.iter().flat_map(|machine| &machine.addresses).map(|address| address.net);
    let prefix = primitive.parameter("cidr_netmask").and_then(|text| text.parse::<u8>().ok());
    Some(format!("{ip}/{}", prefix.or_else(|| networks.find(|net| net.contains(&ip)).map(|net| net.prefix_len()))?))
}

/// The devices that fence a node, in their order and each with its level. That of SBD is described by `[sbd]`.
pub(crate) fn devices_of<'c>(cib: CibElement<'c>, setup: &FenceSetup, node: &str) -> Vec<(u8, CibElement<'c>)> {
    let levels = setup.fence_methods(&NodeName::new(node)).into_iter().zip(1..=9);
    let all = levels.flat_map(|((level, devices), position)| {
        devices.into_iter().map(move |device| (level.unwrap_or(position), device))
    });
    all.filter(|(_, device)| device.agent != KnownFenceAgent::Sbd.name())
        .filter_map(|(level, device)| Some((level, cib.find(device.id.as_str())?)))
        .collect()
}

/// Adds the fence devices, as far as all nodes have one with the same agent at the same place in their order.
fn add_fencing(found: &mut PartialDraft, cib: CibElement<'_>) {
    let setup = fence_setup(cib);
    let names: Vec<_> = found.0.nodes.iter().map(|node| node.name.clone()).collect();
    let lists: Vec<_> = names.iter().map(|name| devices_of(cib, &setup, name)).collect();
    let devices = setup.devices.iter().filter_map(|device| cib.find(device.id.as_str()));
    found.add(devices.flat_map(|device| constraints_between(cib, "rsc_location", &[device])).collect(), |_| ());
    for index in 0..lists.iter().map(Vec::len).min().unwrap_or_default() {
        let (level, devices): (_, Vec<_>) = (lists[0][index].0, lists.iter().map(|list| list[index].1).collect());
        let agent = devices[0].agent().to_owned();
        if devices.iter().any(|device| device.agent() != agent)
            || found.0.fencing.iter().count() + found.0.fences.len() < index
        {
            break;
        }
        let mut per_node: Vec<_> = devices.iter().map(|device| parameters(*device)).collect();
        let mut parameters = per_node[0].clone();
        parameters.retain(|name, value| per_node.iter().all(|one| one.get(name) == Some(value)));
        for one in &mut per_node {
            one.retain(|name, _| !parameters.contains_key(name));
        }
        found.add(devices, |draft| {
            if index == 0 {
                draft.nodes.iter_mut().zip(per_node).for_each(|(node, per_node)| node.fence = per_node);
                draft.fencing = Some(FencingDraft { agent, parameters });
            } else {
                let (name, nodes) = (format!("device-{}", index + 1), names.iter().cloned().zip(per_node).collect());
                draft.fences.push(FenceDraft { name, level: Some(level), agent, parameters, nodes });
            }
        });
    }
}

/// The parameters of a fence device, without secrets.
pub(crate) fn parameters(device: CibElement<'_>) -> BTreeMap<String, String> {
    let settings = device.usual_settings(SetKind::Instance).into_iter();
    let pairs = settings.filter_map(|setting| Some((setting.name.to_owned(), setting.text()?.to_owned())));
    // These would refer to secrets on the host of hatui.
    let is_reference = |value: &str| value.starts_with("file:") || value.starts_with("env:");
    pairs
        .filter(|(name, value)| {
            !is_secret(name)
                && !is_reference(value)
                && !["pcmk_host_list", "name", "level", "agent", "node"].contains(&name.as_str())
        })
        .collect()
}
