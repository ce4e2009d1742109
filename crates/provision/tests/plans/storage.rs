//! The replicated volume: every state in which an earlier run can have left it, and what is refused.

use std::fmt::Write as _;

use hatui_provision::spec::Spec;
use hatui_provision::{Disk, File, Job, Machine, MachineId, Phase, Plan};

use crate::support::fixtures::{blank, existing, golden};
use crate::support::volumes::{plan, set_copy, with_files};

/// The checks, and the steps of a phase with their commands.
pub(crate) fn describe_phase(spec: &Spec, plan: &Plan, phase: Phase) -> String {
    let mut text = String::new();
    for check in &plan.checks {
        let node = check.node.as_deref().unwrap_or(&spec.name);
        let _ = writeln!(text, "  {:?}, {node}: {} [{}]", check.level, check.what, check.fix);
    }
    for step in plan.steps.iter().filter(|step| step.phase == phase) {
        let job = match &step.job {
            Job::Run(argv, _) => argv.to_string(),
            Job::Erase(blank, argv) => format!("{argv}; only if {} has: {:?}", blank.path, blank.signatures),
            Job::Await(limit, argv) => format!("{argv}, for at most {limit:?}"),
            Job::Write { mode, .. } => format!("mode {mode:o}"),
            Job::Remove(paths) => paths.join(" "),
            other => format!("{other:?}"),
        };
        let _ = writeln!(text, "  {}: {job}", step.description);
    }
    if text.is_empty() { "  nothing\n".to_owned() } else { text }
}

/// The states of both copies after the files were written. Empty: no metadata.
const COPIES: &[(&str, &str, &str)] = &[
    ("killed after the files", "", ""),
    ("killed between the disks", "new", ""),
    ("killed before the start", "new", "new"),
    ("killed before the connection", "new Secondary Inconsistent Connecting", "new"),
    ("killed before the first data", "new Secondary Inconsistent Connected", "new Secondary Inconsistent Connected"),
    ("killed before the file system", "Secondary UpToDate Connected", "Secondary UpToDate Connected"),
    ("killed after the file system", "ext4 Primary UpToDate Connected", "ext4 Secondary UpToDate Connected"),
    ("power cut before the file system", "data", "data"),
    ("finished", "ext4 Secondary UpToDate Connected", "ext4 Secondary UpToDate Connected"),
    ("both rebooted", "ext4", "ext4"),
    ("new disk beside a complete copy", "", "ext4 Primary UpToDate Connecting"),
    ("new disk beside a copy that may be old", "ext4 Secondary Consistent Connecting", ""),
    ("new disk beside a copy that is down", "ext4", ""),
    ("split brain", "ext4 Primary UpToDate StandAlone", "ext4 Secondary UpToDate Connecting"),
    ("no complete copy", "Secondary Inconsistent Connected", "Secondary Inconsistent Connected"),
    ("another file system", "xfs Secondary UpToDate Connected", "xfs Secondary UpToDate Connected"),
];

/// Asserts that a plan writes to a disk only if it is blank.
fn assert_only_blank_disks(plan: &Plan, machines: &[Machine; 2], name: &str) {
    for step in &plan.steps {
        let (MachineId::Node(at), Job::Erase(blank, _)) = (step.place, &step.job) else { continue };
        let disk = machines[at].disks.iter().find(|disk| disk.path == blank.path || disk.link == blank.path);
        assert!(disk.is_none_or(Disk::is_free), "{name}: {}", step.description);
        assert!(disk.is_some() || blank.path == "/dev/drbd0", "{name}: {}", step.description);
        assert!(blank.signatures.is_empty(), "{name}: {}", step.description);
    }
}

#[test]
fn a_run_continues_where_the_last_one_ended() {
    let spec = existing();
    let files = with_files(&spec, [blank(&spec, 0), blank(&spec, 1)]);
    let mut text = String::new();
    for (name, first, second) in COPIES {
        let mut machines = files.clone();
        for (machine, state) in machines.iter_mut().zip([first, second]) {
            if !state.is_empty() {
                set_copy(machine, state);
            }
        }
        let plan = plan(&spec, machines.clone());
        assert_only_blank_disks(&plan, &machines, name);
        let _ = writeln!(text, "{name}\n{}", describe_phase(&spec, &plan, Phase::Storage));
    }
    golden("storage-continued", text);
}

type Change = fn(&mut Spec, &mut [Machine; 2]);

/// Conditions that are refused before anything is written.
const REFUSED: &[(&str, Change)] = &[
    ("a disk with data", |_, machines| machines[0].disks[1].signatures = vec!["ext4".to_owned()]),
    ("a named disk with data", |spec, machines| {
        spec.nodes[0].disks = [("store".to_owned(), "/dev/vdb".to_owned())].into();
        machines[0].disks[1].signatures = vec!["LVM2_member".to_owned()];
    }),
    ("a disk that does not exist", |spec, _| {
        spec.nodes[1].disks = [("store".to_owned(), "/dev/sdx".to_owned())].into();
    }),
    ("a disk that is too small", |spec, _| spec.volumes[0].size = Some(8 << 30)),
    ("two free disks", |_, machines| {
        let mut disk = machines[0].disks[1].clone();
        (disk.path, disk.link) = ("/dev/vdc".to_owned(), String::new());
        machines[0].disks.push(disk);
    }),
    ("only a partition is free", |_, machines| "part".clone_into(&mut machines[1].disks[1].kind)),
    ("a resource file of someone else", |_, machines| {
        let file = File { text: Some("resource store {}\n".to_owned()), ..File::default() };
        machines[0].files.insert("/etc/drbd.d/store.res".to_owned(), file);
    }),
    ("disks cannot be read", |_, machines| {
        (machines[1].disks, machines[1].unread) = (Vec::new(), vec![("disks".to_owned(), "no answer".to_owned())]);
    }),
    ("DRBD cannot be read", |_, machines| machines[1].unread = vec![("drbd".to_owned(), "timeout".to_owned())]),
];

#[test]
fn nothing_is_written_to_a_disk_that_may_be_in_use() {
    let mut text = String::new();
    for (name, change) in REFUSED {
        let mut spec = existing();
        let mut machines = [blank(&spec, 0), blank(&spec, 1)];
        change(&mut spec, &mut machines);
        let plan = plan(&spec, machines);
        assert!(plan.is_refused(), "{name}");
        let checks = Plan { steps: Vec::new(), ..plan };
        let _ = writeln!(text, "{name}\n{}", describe_phase(&spec, &checks, Phase::Storage));
    }
    golden("storage-refused", text);
}

#[test]
fn one_disk_is_not_used_by_both_nodes() {
    let spec = existing();
    for (link, is_shared) in [("scsi-3600a098038303053", true), ("virtio-data", false), ("dm-name-vg-store", false)] {
        let mut machines = [blank(&spec, 0), blank(&spec, 1)];
        for machine in &mut machines {
            machine.disks[1].link = format!("/dev/disk/by-id/{link}");
        }
        assert_eq!(plan(&spec, machines).is_refused(), is_shared, "{link}");
    }
}

#[test]
fn plan_reports_volume_choices() {
    let mut spec = existing();
    spec.nodes[0].disks = [("store".to_owned(), "/dev/vdb".to_owned())].into();
    let mut machines = [blank(&spec, 0), blank(&spec, 1)];
    machines[0].disks[1].kind = "part".to_owned();
    machines[1].disks[1].size = 8 << 30;
    for machine in &mut machines {
        machine.drbd.module = "9.2.18".to_owned();
    }
    golden("storage-choices", describe_phase(&spec, &plan(&spec, machines), Phase::Storage));
}

#[test]
fn a_changed_resource_file_is_written_again_and_applied() {
    let spec = existing();
    let mut machines = with_files(&spec, [blank(&spec, 0), blank(&spec, 1)]);
    for machine in &mut machines {
        set_copy(machine, "ext4 Secondary UpToDate Connected");
    }
    let file = machines[0].files.get_mut("/etc/drbd.d/store.res").unwrap();
    let text = file.text.take().unwrap();
    (file.sum, file.text) = ("2".to_owned(), Some(text.replace("resource-and-stonith", "dont-care")));
    let plan = plan(&spec, machines);
    let steps = plan.steps.iter().filter(|step| step.phase == Phase::Storage);
    let steps: Vec<&str> = steps.map(|step| step.description.as_str()).collect();
    assert_eq!(
        steps,
        [
            "write /etc/hatui/due-adjust-store",
            "write /etc/drbd.d/store.res",
            "apply the configuration of store",
            "remove /etc/hatui/due-adjust-store"
        ]
        .map(|description| format!("ha-node-1: {description}"))
    );
}
