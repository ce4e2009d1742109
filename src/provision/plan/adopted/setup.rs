//! Converts the reports of the machines to the facts that `model::findings::setup` checks.

use std::collections::BTreeSet;

use crate::model::cib::{CibElement, is_true};
use crate::model::findings::setup::{
    BootState, ClusterSetup, CopyReadiness, CopySetup, ManualChange, MountConstraint, MountSetup, NodeFault, NodeSetup,
    VolumeFile, VolumePlacement, VolumeSetup, Voting,
};
use crate::model::{
    DrbdPolicies, FenceSetup, KernelMismatch, LeftoverKind, MetaAttributes, NodeName, Restriction, Text,
};
use crate::observe::locations;
use crate::provision::Machine;
use crate::provision::adopt::describe::{constraints_between, mount_of, with_agent};
use crate::provision::inventory::{ConfiguredResource, CorosyncConf};
use crate::provision::plan::Planner;

pub(super) fn cluster<'a>(planner: &Planner<'_>, cib: CibElement<'_>, fencing: &'a FenceSetup) -> ClusterSetup<'a> {
    ClusterSetup {
        fencing,
        fencing_option: planner.cib().option_name("stonith-enabled"),
        watchdog_option: planner.cib().option_name("stonith-watchdog-timeout"),
        ignores_quorum: cib.option("no-quorum-policy") == Some("ignore"),
        voting: voting(&planner.machines.iter().find_map(CorosyncConf::on).unwrap_or_default()),
        nodes: (0..planner.spec.nodes.len()).map(|index| node(planner, index)).collect(),
        volumes: volumes(planner, cib),
    }
}

fn voting(file: &CorosyncConf) -> Voting {
    match (file.option("model"), file.option("two_node")) {
        ("", "1") => Voting::TwoNode,
        ("", _) => Voting::Majority,
        _ => Voting::Qdevice,
    }
}

fn node(planner: &Planner<'_>, index: usize) -> NodeSetup {
    let spec = planner.spec;
    let name = &spec.nodes[index].name;
    let machine = &planner.machines[index];
    let first = &planner.machines[0];
    let is_like_first = CorosyncConf::on(machine) == CorosyncConf::on(first) && authkey(machine) == authkey(first);
    let report = planner.facts.nodes[index].read();
    let missing = spec.agents().filter(|agent| !report.is_some_and(|report| report.agents.contains_key(&agent.name)));
    let units = spec.volumes_on(index).flat_map(|volume| &volume.service.units);
    NodeSetup {
        name: NodeName::new(name),
        has_drbd: !machine.drbd.replicas.is_empty(),
        faults: faults(planner, index),
        differs_from: (!is_like_first).then(|| NodeName::new(&first.name)),
        kernel_mismatch: kernel_mismatch(machine),
        shares_fence_address_with: spec
            .agents()
            .filter_map(|agent| Some(NodeName::new(agent.shared_with(name)?)))
            .collect(),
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
    let has_qdevice = CorosyncConf::on(machine).is_some_and(|file| file.option("model") == "net");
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
    for agent in with_agent(cib, "drbd") {
        let name = agent.parameter("drbd_resource").unwrap_or_default();
        unmanaged.remove(name);
        let Some((source, file)) = planner.inventory.nodes().find_map(|node| Some((node.report, node.resource(name)?)))
        else {
            volumes.push(VolumeSetup::WithoutFile(name.into()));
            continue;
        };
        let mount = mount_of(cib, file);
        let folder = mount.and_then(|mount| mount.parameter("directory"));
        let members = planner.machines.iter().filter(|machine| file.hosts().any(|host| host == machine.name));
        volumes.push(VolumeSetup::Managed {
            file: Box::new(volume_file(source, file)),
            copies: members.map(|machine| copy(machine, file, folder)).collect(),
            placement: placement(cib, agent.top_resource(), mount.map(CibElement::top_resource)),
        });
    }
    volumes.extend(unmanaged.into_iter().map(|name| VolumeSetup::OutsidePacemaker(name.into())));
    volumes
}

fn volume_file(source: &Machine, file: &ConfiguredResource) -> VolumeFile {
    VolumeFile {
        name: file.name.as_str().into(),
        source: NodeName::new(&source.name),
        hosts: file.hosts().count(),
        policies: DrbdPolicies {
            fencing: file.option("fencing").map(Text::new),
            fence_peer: file.option("fence-peer").map(Text::new),
            quorum: file.option("quorum").map(Text::new),
            after_split: ["after-sb-0pri", "after-sb-1pri", "after-sb-2pri"].map(|key| file.option(key).map(Text::new)),
            minimum_redundancy: file.option("quorum-minimum-redundancy").map(Text::new),
        },
        has_unfence_handler: file.option("unfence-peer").or(file.option("after-resync-target")).is_some(),
        protocol: file.option("protocol").map(Text::new),
        module_version: Text::new(&source.drbd.module),
        utils_version: source.packages.get("drbd-utils").map(|version| Text::new(version)),
        pacemaker_version: source.packages.get("pacemaker").map(|version| Text::new(version)),
    }
}

fn copy(machine: &Machine, file: &ConfiguredResource, folder: Option<&str>) -> CopySetup {
    let disk = file.disk(&machine.name);
    let unstable = disk.and_then(|disk| machine.disk(disk).filter(|found| found.path == disk && found.kind != "lvm"));
    let in_fstab = folder.filter(|folder| machine.fstab_line(folder).is_some_and(|line| !line.contains("noauto")));
    CopySetup {
        node: NodeName::new(&machine.name),
        has_same_file: ConfiguredResource::on(machine, &file.name).as_ref() == Some(file),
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

fn placement<'a>(cib: CibElement<'a>, clone: CibElement<'a>, service: Option<CibElement<'a>>) -> VolumePlacement {
    let resources = [clone].into_iter().chain(service);
    let constraints = resources.flat_map(|resource| constraints_between(cib, "rsc_location", &[resource]));
    let ids: BTreeSet<_> = constraints.map(CibElement::id).collect();
    VolumePlacement {
        clone: clone.id().into(),
        locations: locations(cib).into_iter().filter(|location| ids.contains(location.id.as_str())).collect(),
        mount: service.map(|service| MountSetup {
            service: service.id().into(),
            colocations: constraints_between(cib, "rsc_colocation", &[clone, service])
                .into_iter()
                .map(mount_constraint)
                .collect(),
            orders: constraints_between(cib, "rsc_order", &[clone, service])
                .into_iter()
                .map(mount_constraint)
                .collect(),
        }),
    }
}

fn mount_constraint(constraint: CibElement<'_>) -> MountConstraint {
    let score = constraint.get("score");
    let is_order = constraint.name() == "rsc_order";
    let promotion: &[&str] = if is_order { &["promote"] } else { &["Promoted", "Master"] };
    MountConstraint {
        id: Text::new(constraint.id()),
        follows_promotion: constraint
            .tree()
            .flat_map(CibElement::attributes)
            .any(|(_, value)| promotion.contains(&value)),
        is_optional: if is_order {
            matches!(constraint.get("kind"), "Optional" | "Serialize") || score == "0"
        } else {
            score.parse::<i32>().is_ok_and(|score| score < 1_000_000)
        },
        has_score: !score.is_empty(),
    }
}

/// The members in the CIB that neither corosync.conf nor the cluster file names.
pub(super) fn stray_nodes(planner: &Planner<'_>, cib: CibElement<'_>) -> Vec<NodeName> {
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
    let mut changes = Vec::new();
    if is_true(cib.option("maintenance-mode")) {
        changes.push(ManualChange::MaintenanceMode);
    }
    for node in cib.all("node") {
        let name = node.get("uname");
        // A standby that lasts until the next reboot is only in the status.
        let mut in_standby = planner.machines.iter().flat_map(|machine| &machine.standby);
        if is_true(node.parameter("standby")) || in_standby.any(|other| other == name) {
            changes.push(ManualChange::Standby(name.into()));
        }
        if is_true(node.parameter("maintenance")) {
            changes.push(ManualChange::NodeMaintenance(name.into()));
        }
    }
    let meta = MetaAttributes::of(cib);
    let primitives = cib.all("primitive");
    for restriction in Restriction::ALL {
        let origins: BTreeSet<_> =
            primitives.iter().filter_map(|primitive| meta.origin(&primitive.id().into(), restriction)).collect();
        changes.extend(origins.into_iter().map(|origin| ManualChange::Restriction { origin, restriction }));
    }
    for location in locations(cib) {
        if let Some(kind @ (LeftoverKind::Ban | LeftoverKind::Prefer)) = location.left_by_move() {
            changes.push(ManualChange::Constraint { location, kind });
        }
    }
    changes
}
