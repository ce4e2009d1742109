//! Converts the machines, as the steps so far will leave them, to the facts that `model::findings::setup` checks.

use std::collections::{BTreeMap, BTreeSet};

use crate::Machine;
use crate::inventory::ConfiguredResource;
use crate::model::cluster::equipment::UmbrellaUnit;
use crate::model::cluster::findings::setup::{
    BootState, ClusterSetup, CopyReadiness, CopySetup, CorosyncDifference, ManualChange, NodeFault, NodeSetup,
    VolumeFile, VolumeSetup,
};
use crate::model::reports::observation::KernelMismatch;
use crate::model::tools::chain::HostFacts;
use crate::model::tools::cib::CibElement;
use crate::model::tools::fencing::identity::MachineIdentity;
use crate::model::tools::known_agents::KnownAgent;
use crate::model::{FenceSetup, Finding, NodeName, Text};
use crate::observe::setup::{self, add_identities, configured_setup, mount_of, volume_placement, with_agent};
use crate::observe::{HostReport, HostSource, facts_of_nodes};
use crate::plan::Planner;
use crate::plan::complete::owned_units;

pub(in crate::plan) fn cluster<'a>(
    planner: &Planner<'_>,
    cib: CibElement<'_>,
    fencing: &'a FenceSetup,
) -> ClusterSetup<'a> {
    let configured = configured_setup(cib, fencing, &host_facts(planner, cib));
    let corosync = planner.machines.iter().find_map(Machine::corosync_conf).unwrap_or_default();
    let mut cluster = ClusterSetup {
        voting: corosync.voting(),
        lacks_corosync_key: corosync.lacks_key(),
        lone_quorum: planner.machines.iter().find_map(|machine| machine.corosync_conf()?.lone_quorum()),
        nodes: (0..planner.spec.nodes.len()).map(|index| node(planner, cib, index, &configured.nodes)).collect(),
        volumes: volumes(planner, cib),
        ..configured
    };
    let identities =
        cluster.nodes.iter().zip(planner.machines.iter()).map(|(node, machine)| {
            (node.name.clone(), MachineIdentity { uuid: machine.uuid.clone(), bmc: machine.bmc })
        });
    let identities = identities.collect();
    add_identities(&mut cluster, cib, &identities);
    cluster
}

fn host_facts(planner: &Planner<'_>, cib: CibElement<'_>) -> HostFacts {
    let machines = planner.machines.iter().enumerate();
    let parsed: Vec<_> = machines
        .map(|(index, one)| (one.corosync_conf(), one.configured_resources(), faults(planner, index)))
        .collect();
    let mut nodes = Vec::new();
    for (index, (corosync, drbd_files, faults)) in parsed.iter().enumerate() {
        let (machine, mut host) = (&planner.machines[index], HostReport::default());
        for mount in &machine.mounts {
            host.add_mount(&mount.device, &mount.directory, &mount.filesystem);
        }
        for card in &machine.addresses {
            host.add_address(&card.device, card.net.addr());
        }
        let (name, drbd_version) = (NodeName::new(&planner.spec.nodes[index].name), Some(machine.drbd.module.as_str()));
        nodes.push(HostSource { name, host, corosync: corosync.as_ref(), drbd_files, drbd_version, faults });
    }
    facts_of_nodes(Some(cib), &nodes)
}

/// The resources whose unit only starts other units.
pub(in crate::plan) fn umbrellas(planner: &Planner<'_>) -> Vec<Finding> {
    let units: BTreeMap<_, _> = planner.machines.iter().flat_map(|machine| &machine.umbrellas).collect();
    let problems = units.into_iter().filter_map(|(name, members)| {
        let unit = UmbrellaUnit { name: Text::new(name), members: members.iter().map(|one| Text::new(one)).collect() };
        Some(unit.problem(&planner.cib().resource_of_unit(name)?.id().into()))
    });
    problems.collect()
}

fn node(planner: &Planner<'_>, cib: CibElement<'_>, index: usize, configured: &[NodeSetup]) -> NodeSetup {
    let spec = planner.spec;
    let name = &spec.nodes[index].name;
    let machine = &planner.machines[index];
    let first = &planner.machines[0];
    let [file, first_file] = [machine, first].map(|machine| machine.corosync_conf().unwrap_or_default());
    let difference = file.difference(&first_file, authkey(machine) == authkey(first));
    let configured = configured.iter().find(|node| node.name.as_str() == name);
    let report = planner.facts.nodes[index].read();
    // A completion installs the agents of its answers.
    let agents = spec.agents().filter(|_| spec.completion().is_none());
    let missing = agents.filter(|agent| !report.is_some_and(|report| report.agents.contains_key(&agent.name)));
    let mut owned = owned_units(cib);
    // The report of a machine lacks the units that it was not asked for.
    owned.retain(|unit| machine.units.contains_key(unit));
    let units = spec.volumes_on(index).flat_map(|volume| &volume.service.units).chain(&owned);
    NodeSetup {
        name: NodeName::new(name),
        has_drbd: !machine.drbd.replicas.is_empty(),
        faults: faults(planner, index),
        differs_from: difference.map(|part| CorosyncDifference { node: NodeName::new(&first.name), part: part.into() }),
        kernel_mismatch: kernel_mismatch(machine),
        shares_fence_address_with: configured.map_or_default(|node| node.shares_fence_address_with.clone()),
        wrong_plug: None,
        devices: configured.map_or_default(|node| node.devices.clone()),
        missing_fence_agents: missing.map(|agent| Text::new(&agent.name)).collect(),
        service_units: units.filter_map(|unit| Some((Text::new(unit), boot_state(machine, unit)?))).collect(),
    }
}

fn authkey(machine: &Machine) -> Option<&str> {
    machine.files.get("/etc/corosync/authkey").map(|file| file.sum.as_str())
}

fn kernel_mismatch(machine: &Machine) -> Option<KernelMismatch> {
    let loaded = &machine.drbd.module;
    let (kernel, module) = machine.drbd.kernels.iter().find(|(_, module)| module.get(..1) != loaded.get(..1))?;
    let module = module.starts_with(|c: char| c.is_ascii_digit()).then(|| Text::new(module));
    Some(KernelMismatch { kernel: Text::new(kernel), loaded: Text::new(loaded), module })
}

/// `None`: the machine has no systemd.
fn boot_state(machine: &Machine, unit: &str) -> Option<BootState> {
    if machine.units.is_empty() {
        None
    } else if machine.unit(unit).enabled {
        Some(BootState::Enabled)
    } else if machine.units.contains_key(unit) {
        Some(BootState::Disabled)
    } else {
        Some(BootState::Missing)
    }
}

fn faults(planner: &Planner<'_>, index: usize) -> Vec<NodeFault> {
    let name = &planner.spec.nodes[index].name;
    let machine = &planner.machines[index];
    let has_systemd = !machine.units.is_empty();
    let has_qdevice = machine.corosync_conf().is_some_and(|file| file.option("model") == "net");
    let has_volumes = planner.spec.volumes_on(index).next().is_some();
    let faults = [
        (NodeFault::Offline, !machine.online.contains(name)),
        (NodeFault::FencingFailed, planner.machines.iter().any(|other| other.unfenced.contains(name))),
        (NodeFault::NoSbd, !machine.members.is_empty() && !machine.unit("sbd").active),
        (NodeFault::NoQdeviceVote, has_systemd && has_qdevice && !machine.has_vote),
        (NodeFault::DrbdAtBoot, has_volumes && machine.unit("drbd.service").enabled),
        (NodeFault::NoPacemakerAtBoot, has_systemd && !machine.unit("pacemaker").enabled),
    ];
    faults.into_iter().filter_map(|(fault, is_present)| is_present.then_some(fault)).collect()
}

fn volumes(planner: &Planner<'_>, cib: CibElement<'_>) -> Vec<VolumeSetup> {
    let files = planner.inventory.nodes().flat_map(|node| &node.resources);
    let mut unmanaged: BTreeSet<_> = files.map(|file| file.name.as_str()).collect();
    let mut volumes = Vec::new();
    for agent in with_agent(cib, KnownAgent::Drbd) {
        let name = agent.parameter("drbd_resource").unwrap_or_default();
        unmanaged.remove(name);
        let files = planner.machines.iter().filter_map(|machine| Some((machine, machine.configured_resource(name)?)));
        // One node with a handler that hangs is enough, and the versions can differ.
        let with_file = files.min_by_key(|(source, file)| !volume_file(source, file).has_hanging_handler());
        let Some((source, file)) = &with_file else {
            volumes.push(VolumeSetup::WithoutFile(name.into()));
            continue;
        };
        let mount = mount_of(cib, file);
        let folder = mount.and_then(|mount| mount.parameter("directory"));
        let members = planner.machines.iter().filter(|machine| file.hosts().any(|host| host == machine.name));
        volumes.push(VolumeSetup::Managed {
            file: Box::new(volume_file(source, file)),
            copies: members.map(|machine| copy(machine, file, folder)).collect(),
            placement: Some(volume_placement(cib, agent, mount)),
        });
    }
    volumes.extend(unmanaged.into_iter().map(|name| VolumeSetup::OutsidePacemaker(name.into())));
    volumes
}

fn volume_file(source: &Machine, file: &ConfiguredResource) -> VolumeFile {
    VolumeFile {
        utils_version: source.packages.get("drbd-utils").map(|version| Text::new(version)),
        pacemaker_version: source.packages.get("pacemaker").map(|version| Text::new(version)),
        ..file.checked_file(&NodeName::new(&source.name), &source.drbd.module)
    }
}

fn copy(machine: &Machine, file: &ConfiguredResource, folder: Option<&str>) -> CopySetup {
    let disk = file.disk(&machine.name);
    let unstable = disk.and_then(|disk| machine.disk(disk).filter(|found| found.path == disk && found.kind != "lvm"));
    let in_fstab = folder.filter(|folder| machine.fstab_line(folder).is_some_and(|line| !line.contains("noauto")));
    CopySetup {
        node: NodeName::new(&machine.name),
        has_same_file: machine.configured_resource(&file.name).is_some_and(|own| own.has_settings_of(file)),
        disk: disk.map(Text::new),
        stable_name: unstable.filter(|found| !found.link.is_empty()).map(|found| Text::new(&found.link)),
        readiness: if disk.is_some() { readiness(machine, file) } else { CopyReadiness::Unknown },
        mounted_at_boot: in_fstab.map(Text::new),
    }
}

fn readiness(machine: &Machine, file: &ConfiguredResource) -> CopyReadiness {
    let replica = machine.replica(&file.name);
    if replica.is_current() {
        return CopyReadiness::Current;
    }
    if machine.unread.iter().any(|(what, _)| what == "drbd") {
        return CopyReadiness::Unknown;
    }
    let state = if replica.is_up() { format!("{} {}", replica.disk, replica.connection) } else { "down".to_owned() };
    let state = Text::new(state.trim_end());
    // Of several connections, the report has only the worst.
    if replica.is_up_to_date() && file.hosts().count() > 2 {
        CopyReadiness::MaybeOld(state)
    } else {
        CopyReadiness::Unusable(state)
    }
}

/// The members in the CIB that neither corosync.conf nor the cluster file names.
pub(in crate::plan) fn stray_nodes(planner: &Planner<'_>, cib: CibElement<'_>) -> Vec<NodeName> {
    let spec = planner.spec;
    let Some(file) = planner.inventory.corosync_files().next() else { return Vec::new() };
    let members = cib.all("node").into_iter().filter(|node| node.get("type") != "remote");
    members
        .map(|node| node.get("uname"))
        .filter(|name| {
            file.of_node(name, "name").is_none()
                && spec.nodes.iter().chain(&spec.leaving).all(|node| node.name != *name)
        })
        .map(NodeName::new)
        .collect()
}

pub(super) fn manual_changes(planner: &Planner<'_>, cib: CibElement<'_>) -> Vec<ManualChange> {
    let in_standby: Vec<_> = planner.machines.iter().flat_map(|machine| &machine.standby).map(String::as_str).collect();
    setup::manual_changes(cib, &in_standby)
}
