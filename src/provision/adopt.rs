//! Clusters that hatui did not make: they can be described, and are never changed.

use core::net::IpAddr;
use std::collections::BTreeMap;

use hatui_parsers::cib::{Parameters, Value, parameters};

use super::plan::corosync_conf::{Conf, PATH};
use super::plan::disks::{resource_path, setting};
use super::plan::{Level, Planner};
use super::{CorosyncDraft, Draft, Facts, FencingDraft, Machine, NodeDraft, Seen, ServiceDraft, Spec, VolumeDraft};

/// The cluster file of a running cluster. What the cluster lacks is missing there too; secrets are left out.
pub fn adopt(facts: &Facts) -> Draft {
    let machines: Vec<&Machine> = facts.nodes.iter().filter_map(Seen::read).collect();
    let corosync = machines.iter().find_map(|machine| Conf::on(machine)).unwrap_or_default();
    let cib = machines.iter().find_map(|machine| machine.cib.as_deref()).unwrap_or_default();
    let primitives = parameters(cib.as_bytes()).unwrap_or_default();
    let devices: Vec<_> = primitives.iter().filter(|one| one.class.as_deref() == Some("stonith")).collect();
    let mut shared = devices.first().map(|device| own_parameters(device)).unwrap_or_default();
    shared.retain(|name, text| devices.iter().all(|device| value(device, name) == Some(text.as_str())));
    let nodes = machines.iter().map(|machine| {
        let is_target = |names: &str| names.split([' ', ',', ';']).any(|name| name == machine.name);
        let device = devices.iter().find(|device| value(device, "pcmk_host_list").is_some_and(is_target));
        let mut fence = device.map(|device| own_parameters(device)).unwrap_or_default();
        fence.retain(|name, _| !shared.contains_key(name));
        NodeDraft { fence, ..node(machine, &corosync) }
    });
    let nodes = nodes.collect();
    let agent = devices.iter().find_map(|device| device.agent.as_deref());
    Draft {
        name: corosync.options.get("cluster_name").cloned().unwrap_or_default(),
        machines: None,
        nodes,
        volumes: volumes(&machines, &primitives),
        services: services(&machines, &primitives),
        corosync: options(&corosync),
        fencing: agent.map(|agent| FencingDraft { agent: agent.to_owned(), parameters: shared }),
    }
}

/// Whether a machine belongs to a cluster that hatui did not make. The package of Corosync brings one on the loopback address.
pub(super) fn is_foreign(machine: &Machine) -> bool {
    let is_real =
        |node: &BTreeMap<String, String>| node.get("ring0_addr").is_some_and(|address| address != "127.0.0.1");
    machine.files.get(PATH).is_some_and(|file| file.written.is_none())
        && Conf::on(machine).is_some_and(|corosync| corosync.nodes.iter().any(is_real))
}

/// Checks a cluster that hatui did not make. It is refused, unless the cluster file describes it.
pub(super) fn check(planner: &mut Planner<'_>) {
    let parts = |spec: &Spec| {
        let names = spec.nodes.each_ref().map(|node| node.name.clone());
        (spec.name.clone(), names, spec.volume.name.clone(), spec.volume.mount.clone(), spec.service.clone())
    };
    let found = Spec::of(&adopt(planner.facts)).ok();
    let Some(found) = found.filter(|found| parts(found) == parts(planner.spec)) else {
        let what = "a cluster that hatui did not make is configured here, and it is not the one in the file";
        planner.check(
            Level::Refused,
            None,
            what,
            "use other machines, or describe it: hatui provision init --node NAME --node NAME",
        );
        return;
    };
    planner.check(Level::Note, None, "hatui did not make this cluster, and does not change it", "");
    if found.fencing.is_none() {
        let what = "no fence device: the service of a failed node cannot be recovered safely";
        planner.check(Level::Warning, None, what, "create a fence device for each node, then set stonith-enabled=true");
    }
}

/// The options of Corosync that a cluster file can express.
fn options(corosync: &Conf) -> Option<CorosyncDraft> {
    let transport = corosync.options.get("transport").filter(|transport| *transport == "udpu").cloned();
    let token = corosync.options.get("token").and_then(|token| token.parse::<u32>().ok());
    let token = token.filter(|token| (1000..=60_000).contains(token));
    (transport.is_some() || token.is_some()).then_some(CorosyncDraft { transport, token })
}

/// The value of a parameter, unless it is a secret.
fn value<'p>(primitive: &'p Parameters<'_>, name: &str) -> Option<&'p str> {
    let pair = primitive.properties.iter().find(|pair| pair.name.as_deref() == Some(name))?;
    pair.value.as_ref().and_then(Value::plain)
}

/// The parameters of a fence device for its agent.
fn own_parameters(device: &Parameters<'_>) -> BTreeMap<String, String> {
    let names = device.properties.iter().filter_map(|pair| pair.name.as_deref());
    let names = names.filter(|name| !name.starts_with("pcmk_"));
    names.filter_map(|name| Some((name.to_owned(), value(device, name)?.to_owned()))).collect()
}

fn node(machine: &Machine, corosync: &Conf) -> NodeDraft {
    let is_own = |text: &String| machine.addresses.iter().any(|own| own.net.address.to_string() == *text);
    let node = corosync
        .nodes
        .iter()
        .find(|node| node.get("name") == Some(&machine.name) || node.get("ring0_addr").is_some_and(is_own));
    let address = |key: &str| {
        let text = node.and_then(|node| node.get(key));
        text.filter(|text| text.parse::<IpAddr>().is_ok()).cloned()
    };
    let first = machine.addresses.first().map(|own| own.net.address.to_string());
    let mut files = machine.files.iter().filter(|(path, _)| path.starts_with("/etc/drbd.d/"));
    let disk = files.find_map(|(_, file)| setting(file.text.as_deref()?, &machine.name, "disk"));
    NodeDraft {
        name: machine.name.clone(),
        address: address("ring0_addr").or(first).unwrap_or_default(),
        link: address("ring1_addr"),
        disk: disk.map(str::to_owned),
        ..NodeDraft::default()
    }
}

/// The primitives with an agent.
fn with_agent<'p, 'a>(
    primitives: &'p [Parameters<'a>],
    agent: &'static str,
) -> impl Iterator<Item = &'p Parameters<'a>> {
    primitives.iter().filter(move |one| one.agent.as_deref() == Some(agent))
}

/// The replicated volumes with their file systems.
fn volumes(machines: &[&Machine], primitives: &[Parameters<'_>]) -> Vec<VolumeDraft> {
    let volume = |drbd: &Parameters<'_>| {
        let name = value(drbd, "drbd_resource")?;
        let device = machines.iter().find_map(|machine| {
            let text = machine.files.get(&resource_path(name))?.text.as_deref()?;
            setting(text, &machine.name, "device")
        });
        let mounts = || with_agent(primitives, "Filesystem");
        let mount = mounts().find(|mount| device.is_some() && value(mount, "device") == device);
        let mount = mount.or_else(|| mounts().next());
        let of_mount = |name: &str| mount.and_then(|mount| value(mount, name)).map(str::to_owned);
        let (mount, filesystem) = (of_mount("directory").unwrap_or_default(), of_mount("fstype"));
        Some(VolumeDraft { name: name.to_owned(), size: None, mount, filesystem })
    };
    with_agent(primitives, "drbd").filter_map(volume).collect()
}

/// The service addresses and units. A cluster file has room for one address.
fn services(machines: &[&Machine], primitives: &[Parameters<'_>]) -> Vec<ServiceDraft> {
    let address = |one: &Parameters<'_>| {
        let ip: IpAddr = value(one, "ip")?.parse().ok()?;
        // Without a prefix length the agent takes that of the network.
        let networks = || machines.iter().flat_map(|machine| &machine.addresses).map(|address| address.net);
        let prefix = value(one, "cidr_netmask").and_then(|text| text.parse::<u8>().ok());
        let prefix = prefix.or_else(|| networks().find(|net| net.contains(ip)).map(|net| net.prefix))?;
        Some(format!("{ip}/{prefix}"))
    };
    let mut addresses = with_agent(primitives, "IPaddr2").filter_map(address);
    let units = primitives.iter().filter(|one| one.class.as_deref() == Some("systemd"));
    let units = units.filter_map(|one| Some(format!("{}.service", one.agent.as_deref()?.trim_end_matches(".service"))));
    let first = ServiceDraft { address: addresses.next(), units: units.collect(), packages: Vec::new() };
    let more = addresses.map(|address| ServiceDraft { address: Some(address), ..ServiceDraft::default() });
    core::iter::once(first).chain(more).filter(|service| *service != ServiceDraft::default()).collect()
}
