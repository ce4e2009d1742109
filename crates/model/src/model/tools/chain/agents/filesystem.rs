//! `ocf:heartbeat:Filesystem`. Its `validate-all` checks next to nothing, so a mistake shows only at the next start.

use super::{
    AgentProfile, AgentPurpose, GENERIC_ERROR, HeldThing, NOT_INSTALLED, given, is_cloned, is_on, unclone, value,
};
use crate::model::tools::chain::facts::{DeviceName, HostFacts};
use crate::model::tools::chain::hazard::Hazard;
use crate::model::tools::chain::{AgentFault, KilledPrograms};
use crate::model::tools::cib::CibElement;
use crate::model::values::fixes::{Fix, argv};

/// The types that write to their journal even if they are mounted read-only.
const JOURNALED: [&str; 7] = ["ext3", "ext4", "ext4dev", "jfs", "reiser4", "reiserfs", "xfs"];

/// Further types for one node. The agent lists those for several nodes instead, but that list grows with its versions.
const LOCAL: [&str; 6] = ["", "auto", "btrfs", "ext2", "vfat", "zfs"];

pub(super) fn profile<'c>(primitive: CibElement<'c>, facts: &HostFacts) -> AgentProfile<'c> {
    let device = primitive.parameter("device");
    let fault =
        wrong_place(primitive, facts).or_else(|| refused_clone(primitive)).or_else(|| wrong_type(primitive, facts));
    AgentProfile {
        claim: directory(primitive).map(|directory| HeldThing::MountPoint(directory.into())),
        device,
        // The source of a bind mount, and a mount point within another one.
        paths: device.into_iter().chain(directory(primitive)).map(str::to_owned).collect(),
        fault: fault.filter(|_| primitive.provider() == "heartbeat"),
        hazard: hazard(primitive, facts),
        ..AgentProfile::new(primitive, AgentPurpose::Mount)
    }
}

fn directory(primitive: CibElement<'_>) -> Option<&str> {
    Some(value(primitive, "directory")?.trim_end_matches('/')).filter(|directory| !directory.is_empty())
}

pub(super) fn has_option(primitive: CibElement<'_>, names: &[&str]) -> bool {
    primitive.parameter("options").is_some_and(|options| options.split(',').any(|option| names.contains(&option)))
}

/// By `force_unmount`, which is true by default. The agent then asks `fuser -Mm`.
pub(super) fn killed_programs(primitive: CibElement<'_>) -> KilledPrograms {
    match given(primitive, "force_unmount") {
        Some("safe" | "move") => KilledPrograms::OfMount,
        Some(_) if !is_on(primitive, "force_unmount") => KilledPrograms::None,
        _ => KilledPrograms::OfFileSystem,
    }
}

fn wrong_place(primitive: CibElement<'_>, facts: &HostFacts) -> Option<AgentFault> {
    let device = value(primitive, "device")?;
    if device.is_empty() {
        Some(AgentFault::of_parameter(primitive, "device", "").with_monitor().with_stop())
    } else if facts.lacks_device(device) {
        Some(AgentFault::of_parameter(primitive, "device", "belongs to no DRBD resource").with_code(NOT_INSTALLED))
    } else {
        value(primitive, "directory")?.is_empty().then(|| AgentFault::of_parameter(primitive, "directory", ""))
    }
}

fn refused_clone(primitive: CibElement<'_>) -> Option<AgentFault> {
    let fstype = value(primitive, "fstype").filter(|_| is_cloned(primitive))?;
    let is_refused = if JOURNALED.contains(&fstype) {
        !is_on(primitive, "force_clones")
    } else {
        LOCAL.contains(&fstype) && !has_option(primitive, &["ro"])
    };
    is_refused.then(|| match fstype {
        "" => AgentFault::of_parameter(primitive, "fstype", ""),
        _ => AgentFault::of(
            primitive,
            format!("it is cloned, but {fstype} is no cluster file system"),
            unclone(primitive),
        ),
    })
}

fn wrong_type(primitive: CibElement<'_>, facts: &HostFacts) -> Option<AgentFault> {
    let fstype = given(primitive, "fstype")?;
    let device = given(primitive, "device")?;
    let directory = directory(primitive)?;
    let mut mounts = facts.mounts.iter();
    let present =
        &mounts.find(|mount| mount.directory == directory && facts.is_same_device(&mount.device, device))?.fstype;
    if fstype.split(',').any(|one| may_mount(one, present)) {
        return None;
    }

    let id = primitive.id();
    let edit = argv!["resource", "update", id, format!("fstype={present}")];
    let fix = Fix::edit(edit, argv!["crm_resource", "-r", id, "-p", "fstype", "-v", present]);
    Some(
        AgentFault::of(primitive, format!("fstype={fstype}, but {device} has {present}"), fix).with_code(GENERIC_ERROR),
    )
}

/// One driver serves all versions of ext, and the kernel has one name for all that FUSE mounts.
fn may_mount(configured: &str, present: &str) -> bool {
    [present, "auto", "none"].contains(&configured)
        || present.starts_with("fuse")
        || [configured, present].iter().all(|fstype| matches!(*fstype, "ext2" | "ext3" | "ext4"))
}

fn hazard(primitive: CibElement<'_>, facts: &HostFacts) -> Option<Hazard> {
    let mount = primitive.id().into();
    let device = given(primitive, "device")?;
    if let Some((name, _)) = facts.volumes.iter().find(|(_, volume)| volume.disks.contains(device)) {
        return Some(Hazard::BackingDisk { mount, disk: device.into(), volume: name.clone() });
    }

    let fstype = value(primitive, "fstype").filter(|fstype| JOURNALED.contains(fstype))?;
    let is_forced = is_cloned(primitive) && is_on(primitive, "force_clones");
    // Any other device can be a disk of each node's own.
    let is_shared = matches!(facts.device(device), DeviceName::DrbdResource(_) | DeviceName::Drbd);
    (is_forced && is_shared).then(|| Hazard::ForcedClone { mount, fstype: fstype.into(), fix: unclone(primitive) })
}
