//! The user's permission to use a disk that is not blank: to erase it, or to import its file system.

use core::fmt;
use core::time::Duration;

use super::plan::disks::in_service;
use super::{
    Check, Disk, ExpectedDisk, Facts, Job, Level, MachineId, Plan, Probe, Section, Spec, Step, plan, signature,
};
use crate::wire::Argv;

/// The permission to erase one disk, for one plan: `NODE:DISK:SIGNATURES`. It names one content, and is void once that is gone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Erasure {
    /// The name of the node.
    pub node: String,
    /// The serial number of the disk; its path if it has none.
    pub disk: String,
    /// The signatures on it, each with its UUID if it has one: `ext4=UUID`, `gpt`.
    pub signatures: Vec<String>,
    /// Whether its file system is imported instead.
    pub keeps: bool,
}

impl Erasure {
    /// The permission that `disk` needs on `node`.
    pub fn of(node: &str, disk: &Disk) -> Self {
        let name = if disk.serial.is_empty() { &disk.path } else { &disk.serial };
        Self { node: node.to_owned(), disk: name.clone(), signatures: disk.signatures_with_uuids(), keeps: false }
    }

    fn is_for_disk_of(&self, other: &Self) -> bool {
        self.node == other.node && self.disk == other.disk
    }

    /// Whether it allows importing a disk as it is now. The import itself adds DRBD's metadata. It destroys nothing, so the
    /// UUID may be left out.
    fn imports(&self, current: &Self) -> bool {
        let [named, found] = [self, current].map(|erasure| {
            erasure.signatures.iter().filter(|signature| signature::kind(signature) != "drbd").collect::<Vec<_>>()
        });
        self.keeps && self.is_for_disk_of(current) && signatures_match(&named, &found)
    }

    /// Whether it asks to erase a disk as it is now, perhaps without the UUIDs that identify its content.
    fn asks_for(&self, current: &Self) -> bool {
        !self.keeps && self.is_for_disk_of(current) && signatures_match(&self.signatures, &current.signatures)
    }

    /// Parses `NODE:DISK:SIGNATURES`.
    pub fn parse(text: &str) -> Option<Self> {
        let (node, rest) = text.split_once(':')?;
        let (disk, signatures) = rest.rsplit_once(':')?;
        let signatures: Vec<String> = signatures.split(',').map(str::to_owned).collect();
        let is_complete = !node.is_empty() && !disk.is_empty() && signatures.iter().all(|word| !word.is_empty());
        is_complete.then(|| Self { node: node.to_owned(), disk: disk.to_owned(), signatures, keeps: false })
    }
}

/// Whether each named signature is the one that was found, with its UUID or without any.
fn signatures_match(named: &[impl AsRef<str>], found: &[impl AsRef<str>]) -> bool {
    let is_same = |named: &str, found: &str| named == found || named == signature::kind(found);
    named.len() == found.len() && named.iter().zip(found).all(|(named, found)| is_same(named.as_ref(), found.as_ref()))
}

impl fmt::Display for Erasure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}:{}", self.node, self.disk, self.signatures.join(","))
    }
}

/// The plan if these disks may be erased. A disk is erased only if the plan writes to it, and never while it is in use, has a
/// copy of a volume under Pacemaker, or cannot be read.
pub fn plan_erasing(spec: &Spec, facts: &Facts, allowed: &[Erasure]) -> Plan {
    let mut adjusted = facts.clone();
    let mut erased = Vec::new();
    let mut offers = Vec::new();
    let mut refusals = Vec::new();
    for (index, (node, probe)) in spec.nodes.iter().zip(&mut adjusted.nodes).enumerate() {
        let Probe::Read(machine) = probe else { continue };
        let copies: Vec<_> = in_service(machine).into_iter().cloned().collect();
        for disk in machine.disks.iter_mut().filter(|disk| !disk.signatures.is_empty()) {
            let erasure = Erasure::of(&node.name, disk);
            disk.is_imported = allowed.iter().any(|permission| permission.imports(&erasure));
            let is_asked_for = allowed.iter().any(|permission| permission.asks_for(&erasure));
            let is_readable = !disk.signatures.iter().any(|found| found == "unreadable");
            if copies.iter().any(|copy| copy.path == disk.path) {
                refusals.extend(is_asked_for.then(|| refuse_copy(&erasure, disk)));
            } else if disk.is_imported || !disk.used.is_empty() || !is_readable {
                // The planner reports the obstacle.
            } else if allowed.contains(&erasure) {
                erased.push((index, disk.clone()));
                disk.signatures.clear();
            } else if is_asked_for {
                refusals.push(refuse_without_uuid(&erasure, disk));
            } else if node.disks.values().any(|name| disk.is_named(name)) {
                offers.push(offer(erasure, disk));
            }
        }
    }
    let mut plan = plan(spec, &adjusted);
    for (index, disk) in erased {
        let writes = |step: &Step| {
            let Job::Erase(expected, _) = &step.job else { return false };
            step.place == MachineId::Node(index) && disk.is_named(&expected.path)
        };
        if let Some(first) = plan.steps.iter().position(writes) {
            // Before all other steps there: with a resource file, old metadata would look like a copy of this cluster.
            let (phase, place) = (plan.steps[first].phase, plan.steps[first].place);
            let first = plan.steps.iter().position(|step| step.phase == phase && step.place == place).unwrap_or(first);
            wipe(&mut plan, first, &spec.nodes[index].name, disk);
        }
    }
    plan.checks.splice(..0, refusals);
    if plan.is_refused() {
        plan.checks.extend(offers);
    }
    plan
}

fn refusal(erasure: &Erasure, what: String, fix: String) -> Check {
    Check { level: Level::Refused, section: Section::Storage, node: Some(erasure.node.clone()), what, fix }
}

/// Refuses to erase the disk of a volume under Pacemaker, also while its service is stopped.
fn refuse_copy(erasure: &Erasure, disk: &Disk) -> Check {
    let path = &disk.path;
    let what = format!("--erase: {path} is the disk of a volume of this cluster");
    // An enlarged copy shows no metadata either, so only the owner knows which it is.
    let may_be_replaced = !disk.has_metadata() && disk.used.is_empty();
    let other = format!("; if this is another disk, and nobody needs its data: wipefs --all {path}");
    refusal(erasure, what, format!("leave out --erase{}", if may_be_replaced { other.as_str() } else { "" }))
}

/// Refuses a permission that would cover any later content of the same kind too.
fn refuse_without_uuid(erasure: &Erasure, disk: &Disk) -> Check {
    let what = format!("--erase needs the UUID of the content of {}: {}", disk.path, disk.signatures.join(", "));
    refusal(erasure, what, format!("if nobody needs its present data: --erase {erasure}"))
}

/// The note with the option that allows erasing a disk of the cluster file.
fn offer(erasure: Erasure, disk: &Disk) -> Check {
    let what = format!("{} can be erased if nobody needs its data: {}", disk.path, disk.signatures.join(", "));
    let has_files = disk.signatures.iter().any(|found| matches!(found.as_str(), "ext4" | "xfs"));
    let keep = if has_files {
        format!("; to keep and replicate its files instead: --import {erasure}")
    } else {
        String::new()
    };
    let fix = format!("add --erase {erasure}{keep}");
    Check { level: Level::Note, section: Section::Storage, what, fix, node: Some(erasure.node) }
}

/// Adds a step that removes the signatures of a disk, before the first step that writes to it.
fn wipe(plan: &mut Plan, first: usize, node: &str, disk: Disk) {
    for before in plan.steps.iter_mut().flat_map(|step| &mut step.after) {
        *before += usize::from(*before >= first);
    }
    let next = &mut plan.steps[first];
    let description = format!("{node}: erase {} ({})", disk.path, disk.signatures.join(", "));
    let argv = Argv::new("wipefs").args(["--all", &disk.path]);
    let signatures = disk.signatures_with_uuids();
    let Disk { path, size, serial, .. } = disk;
    let job = Job::Erase(ExpectedDisk { path, size, serial, signatures, is_kept: false }, argv);
    let step = Step { words: description, job, lasts: Duration::from_secs(1), ..next.clone() };
    next.after.push(first);
    plan.steps.insert(first, step);
}
