//! Gives a blank disk the copy of a DRBD resource. Only that disk is written, and fresh metadata is always the target of the resync.

use core::time::Duration;

use crate::inventory::{ConfiguredResource, MachineInventory, UnknownFact};
use crate::model::argv;
use crate::model::tools::run_mark::RunKind;
use crate::model::units::joined;
use crate::plan::forecast::{self, PlanReach};
use crate::plan::storage::{await_resync, capacity};
use crate::plan::{Level, Phase, Planner, Section};
use crate::wire::Argv;
use crate::{Disk, DrbdCopy, Erasure, ExpectedDisk, Job, Machine, MachineId};

/// Succeeds once a copy exchanges data with a peer.
const IS_CONNECTED: &str =
    r#"state=$(drbdadm cstate "$1") && echo "$state" && echo "$state" | grep -qE 'Connected|Sync'"#;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DiskReplacement {
    pub resource: String,
    pub node: String,
}

/// The copy that is to be filled.
pub(super) struct TargetCopy<'a> {
    pub(super) index: usize,
    pub(super) machine: &'a Machine,
    /// All resources of its node.
    pub(super) files: &'a [ConfiguredResource],
    pub(super) file: &'a ConfiguredResource,
    pub(super) disk: &'a Disk,
    pub(super) copy: DrbdCopy,
}

pub(super) struct Refusal {
    pub(super) what: String,
    pub(super) fix: String,
}

fn refusal<T>(what: impl Into<String>, fix: impl Into<String>) -> Result<T, Refusal> {
    Err(Refusal { what: what.into(), fix: fix.into() })
}

pub(super) fn replace(planner: &mut Planner<'_>, DiskReplacement { resource, node }: &DiskReplacement) {
    planner.name_purpose(format!("fill the disk of {resource} on {node}"));
    planner.enter(Section::Storage);
    if !super::check_cluster(planner, RunKind::Disk) {
        return;
    }
    let Some(index) = planner.spec.nodes.iter().position(|own| own.name == *node) else {
        return planner.check(
            Level::Refused,
            None,
            format!("no node {node}"),
            format!("use {}", planner.spec.names().join(" or ")),
        );
    };
    if let Err(Refusal { what, fix }) = plan_copy(planner, index, resource) {
        planner.refuse(index, what, fix);
    }
}

fn plan_copy(planner: &mut Planner<'_>, index: usize, name: &str) -> Result<(), Refusal> {
    let Some(node) = planner.inventory.node(index) else { return Ok(()) };
    let (file, path) = configured_disk(node, name)?;
    let is_needed = |about: &UnknownFact| match about {
        UnknownFact::Copy(own) => own == name,
        other => matches!(other, UnknownFact::Storage | UnknownFact::DrbdConfiguration),
    };
    let Some(disk) = node.report.disk(path) else {
        if !super::check_gaps(planner, |about| *about == UnknownFact::Storage) {
            return Ok(());
        }
        return refusal(
            format!("has no disk {path}, which its file names for {name}"),
            "add that disk, or correct the file on each node",
        );
    };
    if !super::check_gaps(planner, is_needed) {
        return Ok(());
    }

    let target =
        TargetCopy { index, machine: node.report, files: &node.resources, file, disk, copy: node.report.replica(name) };
    if target.copy.is_up_to_date() {
        planner.check(
            Level::Note,
            Some(&planner.spec.nodes[index].name),
            format!("its copy of {name} is UpToDate"),
            "",
        );
        return Ok(());
    }
    let source = source(planner, &target)?;
    planner.begin(Phase::Storage);
    if !target.copy.is_inconsistent() {
        ensure_metadata(planner, &target, &source)?;
        if !start(planner, &target) {
            return Ok(());
        }
    }
    await_copy(planner, &target);
    forecast::report(planner, PlanReach::Whole);
    Ok(())
}

pub(super) fn await_copy(planner: &mut Planner<'_>, target: &TargetCopy<'_>) {
    let name = target.file.name.as_str();
    let job = Job::Await(Duration::from_mins(3), Argv::new("sh").args(["-c", IS_CONNECTED, "connected", name]));
    planner.step(MachineId::Node(target.index), format!("wait until {name} is connected"), job, 5);
    await_resync(planner, target.index, name, target.disk.size);
}

/// The resource on a node, and the path of its disk.
fn configured_disk<'a>(
    node: &'a MachineInventory<'_>,
    name: &str,
) -> Result<(&'a ConfiguredResource, &'a str), Refusal> {
    let Some(file) = node.resource(name) else {
        let known = joined(node.resources.iter().map(|file| &file.name), " or ");
        let fix = if known.is_empty() {
            "copy the files in /etc/drbd.d from its peer".to_owned()
        } else {
            format!("use {known}")
        };
        return refusal(format!("has no DRBD resource {name}"), fix);
    };
    let host = &node.report.name;
    let Some(path) = file.disk(host) else {
        return refusal(format!("the file of {name} names no disk for it"), "choose a node that has a copy");
    };
    if file.has_several_volumes() {
        let fix =
            format!("for the volume with the new disk: drbdadm create-md {name}/NUMBER; drbdadm attach {name}/NUMBER");
        return refusal(format!("{name} has several volumes"), fix);
    }
    if !file.has_internal_metadata(host) {
        let fix = format!("there: drbdadm create-md {name}; drbdadm adjust {name}; drbdadm invalidate {name}");
        return refusal(
            format!("the metadata of {name} is on another disk, and can still vouch for the lost data"),
            fix,
        );
    }
    Ok((file, path))
}

/// A copy that has the latest data for certain, and that the target would reach.
fn source(planner: &Planner<'_>, target: &TargetCopy<'_>) -> Result<DrbdCopy, Refusal> {
    let (name, node) = (target.file.name.as_str(), planner.spec.nodes[target.index].name.as_str());
    if planner.cib().pins(name, node) {
        let what =
            format!("a constraint of DRBD allows {name} to be promoted only here: its old disk has the newest data");
        return refusal(what, "put the old disk back; hatui status shows how to give up these writes");
    }
    let peers = planner.spec.node_indexes().filter(|index| *index != target.index);
    let copies: Vec<_> =
        peers.map(|index| (&planner.spec.nodes[index].name, planner.machines[index].replica(name))).collect();
    let connect = |node: &str| argv!["hatui", "drbd", "connect", name, node].to_string();
    let Some((peer, copy)) = copies.iter().find(|(_, copy)| copy.is_current()) else {
        let states = copies.iter().map(|(peer, copy)| format!("{} on {peer}", copy.disk_word()));
        let what = format!(
            "no peer is UpToDate and either Primary or connected ({}): the old disk may have the newest data",
            joined(states, ", ")
        );
        return refusal(what, "hatui status");
    };
    if copy.is_standalone() {
        return refusal(format!("{name} is StandAlone on {peer}"), connect(peer));
    }
    if target.copy.is_standalone() {
        return refusal(format!("{name} is StandAlone here"), connect(node));
    }
    if target.copy.is_primary() && !target.copy.is_connected() {
        return refusal(format!("{name} is Primary here, and not connected"), "hatui status");
    }
    Ok(copy.clone())
}

pub(super) fn ensure_metadata(
    planner: &mut Planner<'_>,
    target: &TargetCopy<'_>,
    source: &DrbdCopy,
) -> Result<(), Refusal> {
    let (name, disk, place) = (target.file.name.as_str(), target.disk, MachineId::Node(target.index));
    // Metadata that was never used is that of an interrupted run.
    if target.copy.is_new && disk.signatures == ["drbd"] && capacity(disk.size, target.copy.peers) >= source.size {
        return Ok(());
    }
    if let Some(peer) = sharing_peer(planner, target) {
        let what = format!("{} has the very metadata of the copy on {peer}: it may be the same disk", disk.path);
        return refusal(what, "give this node a disk of its own; if it is a clone, clear it by hand: wipefs --all");
    }
    let erasure = Erasure::of(&planner.spec.nodes[target.index].name, disk);
    check_disk(target, source, &erasure, planner.request.permissions.contains(&erasure))?;
    if !disk.signatures.is_empty() {
        let job = Job::Erase(ExpectedDisk::of(disk), Argv::new("wipefs").args(["--all", disk.lasting_name()]));
        planner.step(place, format!("erase {} ({})", disk.path, disk.signatures.join(", ")), job, 1);
    }

    // With the path of the file, each step checks the very disk that drbdadm opens.
    let path = target.file.disk(&target.machine.name).unwrap_or(&disk.path).to_owned();
    let blank = ExpectedDisk { path, signatures: Vec::new(), ..ExpectedDisk::of(disk) };
    // `create-md` asks about any byte at the start of the disk, and `--force` would also override its exclusive open.
    let clear = Argv::new("dd").args([
        "if=/dev/zero",
        &format!("of={}", blank.path),
        "bs=1M",
        "count=1",
        "conv=fsync,nocreat",
        "status=none",
    ]);
    planner.step(place, format!("clear the first MiB of {}", disk.path), Job::Erase(blank.clone(), clear), 1);
    let peers = target.machine.drbd.module.starts_with('9').then(|| format!("--max-peers={}", source.peers));
    let create = Argv::new("drbdadm").arg("create-md").args(peers).arg(name);
    planner.step(place, format!("create DRBD metadata on {}", disk.path), Job::Erase(blank, create), 2);
    Ok(())
}

/// The other node whose disk has the same UUID of DRBD, which each `create-md` draws.
fn sharing_peer<'a>(planner: &Planner<'a>, target: &TargetCopy<'_>) -> Option<&'a str> {
    let uuid = target.disk.uuids.get("drbd")?;
    let mut peers = planner.spec.node_indexes().filter(|index| *index != target.index);
    let peer =
        peers.find(|index| planner.machines[*index].disks.iter().any(|disk| disk.uuids.get("drbd") == Some(uuid)))?;
    Some(&planner.spec.nodes[peer].name)
}

fn check_disk(target: &TargetCopy<'_>, source: &DrbdCopy, erasure: &Erasure, may_erase: bool) -> Result<(), Refusal> {
    let (name, disk, machine) = (target.file.name.as_str(), target.disk, target.machine);
    let path = &disk.path;
    if !disk.used.is_empty() {
        return refusal(format!("{path} is in use: {}", disk.used.join(", ")), "check the disks: lsblk --fs");
    }
    let is_named =
        |other: &Disk| target.files.iter().filter_map(|file| file.disk(&machine.name)).any(|own| other.is_named(own));
    let stray = machine.disks.iter().find(|other| other.has_metadata() && other.used.is_empty() && !is_named(other));
    if let Some(other) = stray.filter(|_| target.file.disk(&machine.name).is_some_and(|own| disk.is_kernel_name(own))) {
        let what =
            format!("{} has DRBD metadata, and no file names it: the disks may have other numbers now", other.path);
        return refusal(what, format!("in the file of {name}, name the right disk by its path in /dev/disk/by-id"));
    }
    if target
        .files
        .iter()
        .any(|file| file.name != name && file.disk(&machine.name).is_some_and(|own| disk.is_named(own)))
    {
        return refusal(format!("{path} is also the disk of another resource"), "correct the files in /etc/drbd.d");
    }
    if source.size == 0 || source.peers == 0 {
        return refusal(
            format!("the size or the metadata of {name} on its peer is unknown"),
            format!("there: drbdadm status {name}"),
        );
    }
    let room = capacity(disk.size, source.peers);
    if room < source.size {
        return refusal(
            format!("{path} is too small: it has room for {room} of the {} bytes of {name}", source.size),
            "use a larger disk",
        );
    }
    if !disk.signatures.is_empty() && !may_erase {
        let attach = argv!["hatui", "drbd", "attach", name, erasure.node];
        let keep = if disk.has_metadata() && target.copy.is_up() {
            format!("if it is the copy: {attach}; ")
        } else {
            String::new()
        };
        let what = format!("{path} is not blank: {}", disk.signatures.join(", "));
        return refusal(what, format!("{keep}if nobody needs its data, add --erase {erasure}"));
    }
    Ok(())
}

/// Returns whether the copy starts now. One that Pacemaker manages is never started behind its back.
pub(super) fn start(planner: &mut Planner<'_>, target: &TargetCopy<'_>) -> bool {
    let (name, machine, place) = (target.file.name.as_str(), target.machine, MachineId::Node(target.index));
    let node = planner.spec.nodes[target.index].name.as_str();
    let primitives = planner.cib().all("primitive");
    let agent = primitives.iter().find(|primitive| primitive.parameter("drbd_resource") == Some(name));
    let (verb, job) = match agent {
        _ if target.copy.is_up() => ("attach", Job::run("drbdadm", &["attach", name])),
        None => ("start", Job::run("drbdadm", &["up", name])),
        Some(agent) => {
            let waits_for = if !machine.online.iter().any(|own| own == node) {
                Some(argv!["hatui", "cluster", "start", node].to_string())
            } else if machine.standby.iter().any(|own| own == node) {
                Some(argv!["hatui", "node", "online", node].to_string())
            } else {
                planner.cib().has_unmanaged().then(|| "end the maintenance; hatui status shows how".to_owned())
            };
            if let Some(fix) = waits_for {
                let what = format!("the resync of {name} begins only when Pacemaker starts it here");
                planner.check(Level::Warning, Some(node), what, fix);
                return false;
            }
            // Pacemaker has given up while there was no metadata.
            ("let Pacemaker start", Job::run("crm_resource", &["--refresh", "--resource", agent.id(), "--node", node]))
        }
    };
    planner.step(place, format!("{verb} {name}"), job, 2);
    true
}
