//! A permission to erase a disk names one content, and never covers a volume in service.

use hatui_base::wire::Stamp;
use hatui_provision::spec::Spec;
use hatui_provision::{Erasure, Job, Level, Machine, Plan, plan_erasing, read_machine};

use crate::support::fixtures::{blank, existing, facts};
use crate::support::volumes::{set_copy, with_files};

/// A CIB in which Pacemaker manages the volume.
const CIB: &str = r#"<configuration><resources><primitive id="store-drbd" class="ocf" provider="linbit" type="drbd">
<instance_attributes id="a"><nvpair id="b" name="drbd_resource" value="store"/></instance_attributes>
</primitive></resources></configuration>"#;

fn spec() -> Spec {
    let mut spec = existing();
    spec.nodes[0].disks = [("store".to_owned(), "/dev/vdb".to_owned())].into();
    spec
}

/// Gives the data disk of a machine this content, as the machine reports it.
fn fill(machine: &mut Machine, signatures: &str, content: &str) {
    let disk = format!(
        "disk path=/dev/vdb link=/dev/disk/by-id/virtio-vdb0 serial=vdb0 size=4294967296 kind=disk filled=1048576 \
         signatures={signatures} content={content}"
    );
    let report = format!("@hatui 00000000 {disk}\n@hatui 00000000 bye\n");
    let reported = read_machine("00000000", report.as_bytes(), Stamp::default(), Stamp::default()).unwrap();
    machine.disks[1].clone_from(&reported.disks[0]);
}

fn plan_with(machines: [Machine; 2], permission: &str) -> Plan {
    plan_erasing(&spec(), &facts(machines), &[Erasure::parse(permission).unwrap()])
}

fn foreign(signatures: &str, content: &str) -> [Machine; 2] {
    let mut machines = [blank(&spec(), 0), blank(&spec(), 1)];
    fill(&mut machines[0], signatures, content);
    machines
}

/// The content that the step with `wipefs` expects; `None`: nothing is wiped.
fn wiped(plan: &Plan) -> Option<String> {
    plan.steps.iter().find_map(|step| match &step.job {
        Job::Erase(disk, argv) if argv.program() == "wipefs" => Some(disk.signatures.join(",")),
        _ => None,
    })
}

#[test]
fn permission_covers_only_the_content_with_its_uuid() {
    let permission = "ha-node-1:vdb0:ext4=1111,drbd=2222";
    let plan = plan_with(foreign("ext4,drbd", "ext4=1111,drbd=2222"), permission);
    assert_eq!((plan.is_refused(), wiped(&plan).as_deref()), (false, Some("ext4=1111,drbd=2222")));
    for later in ["ext4=3333,drbd=2222", "ext4=1111,drbd=4444"] {
        let plan = plan_with(foreign("ext4,drbd", later), permission);
        assert_eq!((plan.is_refused(), wiped(&plan)), (true, None), "{later}");
    }
}

#[test]
fn permission_without_a_uuid_is_refused_with_the_new_form() {
    let plan = plan_with(foreign("ext4,drbd", "ext4=1111,drbd"), "ha-node-1:vdb0:ext4,drbd");
    assert_eq!((plan.checks[0].level, wiped(&plan)), (Level::Refused, None));
    assert!(plan.checks[0].fix.ends_with("--erase ha-node-1:vdb0:ext4=1111,drbd"), "{:?}", plan.checks);
}

#[test]
fn disk_of_a_stopped_service_is_never_erased() {
    for permission in ["ha-node-1:vdb0:drbd,ext4", "ha-node-1:vdb0:drbd=2222,ext4=1111"] {
        let mut machines = with_files(&spec(), [blank(&spec(), 0), blank(&spec(), 1)]);
        for machine in &mut machines {
            set_copy(machine, "ext4");
            machine.cib = Some(CIB.to_owned());
        }
        fill(&mut machines[0], "drbd,ext4", "drbd=2222,ext4=1111");
        let plan = plan_with(machines, permission);
        assert_eq!((plan.is_refused(), wiped(&plan)), (true, None), "{permission}");
        assert_eq!(plan.checks[0].fix, "leave out --erase");
        assert!(!plan.checks.iter().any(|check| check.fix.contains("ext4=1111")), "{:?}", plan.checks);
    }
}

#[test]
fn unreadable_disk_is_never_erased() {
    let plan = plan_with(foreign("unreadable", "unreadable"), "ha-node-1:vdb0:unreadable");
    assert_eq!((plan.is_refused(), wiped(&plan)), (true, None));
}

#[test]
fn import_needs_no_uuid_but_rejects_another_one() {
    for (named, is_refused) in [("ext4", false), ("ext4=1111", false), ("ext4=3333", true)] {
        let import = Erasure { keeps: true, ..Erasure::parse(&format!("ha-node-1:vdb0:{named}")).unwrap() };
        let plan = plan_erasing(&spec(), &facts(foreign("ext4", "ext4=1111")), &[import]);
        assert_eq!((plan.is_refused(), wiped(&plan)), (is_refused, None), "{named}");
    }
}

#[test]
fn replaced_disk_of_a_volume_is_left_to_its_owner() {
    let mut machines = with_files(&spec(), [blank(&spec(), 0), blank(&spec(), 1)]);
    machines[0].cib = Some(CIB.to_owned());
    fill(&mut machines[0], "xfs", "xfs=5555");
    let plan = plan_with(machines, "ha-node-1:vdb0:xfs=5555");
    assert_eq!((plan.is_refused(), wiped(&plan)), (true, None));
    assert!(plan.checks[0].fix.ends_with("nobody needs its data: wipefs --all /dev/vdb"), "{:?}", plan.checks);
}
