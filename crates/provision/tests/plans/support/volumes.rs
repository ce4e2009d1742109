//! Machines with a copy of the replicated volume.

use hatui_provision::spec::Spec;
use hatui_provision::{DrbdCopy, File, Input, Job, Machine, MachineId, Plan};

use super::fixtures::facts;

/// The plan with only those checks that are about the volume.
pub(crate) fn plan(spec: &Spec, machines: [Machine; 2]) -> Plan {
    let mut plan = hatui_provision::plan(spec, &facts(machines));
    plan.checks.retain(|check| ["store", "disk", "DRBD", "drbd"].iter().any(|word| check.what.contains(word)));
    plan
}

/// The machines with all files that the plan writes.
pub(crate) fn with_files(spec: &Spec, mut machines: [Machine; 2]) -> [Machine; 2] {
    for step in plan(spec, machines.clone()).steps.into_iter().filter(|step| !step.description.contains("/cib-")) {
        if let (MachineId::Node(at), Job::Write { path, content: Input::Text(text), .. }) = (step.place, step.job) {
            let file = File { sum: "1".to_owned(), written: Some("1".to_owned()), text: Some(text), ..File::default() };
            machines[at].files.insert(path, file);
        }
    }
    machines
}

/// Gives a machine a copy, in DRBD's terms: `new` or `data`, its file system, and if it is up its role, disk and connection.
pub(crate) fn set_copy(machine: &mut Machine, state: &str) {
    let pick = |known: &[&str]| state.split(' ').find(|word| known.contains(word)).map_or_default(str::to_owned);
    let replica = DrbdCopy {
        format: 8,
        peers: 1,
        is_new: pick(&["new"]) == "new",
        role: pick(&["Primary", "Secondary"]),
        disk: pick(&["UpToDate", "Consistent", "Inconsistent"]),
        connection: pick(&["Connected", "Connecting", "StandAlone"]),
        filesystem: pick(&["ext4", "xfs"]),
        size: 0,
    };
    let disk = &mut machine.disks[1];
    disk.signatures = vec!["drbd".to_owned()];
    disk.signatures.extend(Some(replica.filesystem.clone()).filter(|found| !found.is_empty()));
    disk.used = if replica.disk.is_empty() { Vec::new() } else { vec!["/dev/drbd0".to_owned()] };
    machine.drbd.replicas.insert("store".to_owned(), replica);
}
