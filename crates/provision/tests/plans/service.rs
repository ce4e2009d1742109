//! The resources of the service in Pacemaker.

use std::fmt::Write as _;

use hatui_provision::spec::Spec;
use hatui_provision::{Facts, File, Input, Job, Level, Machine, Phase, Plan, Probe, Unit};

use crate::storage::describe_phase;
use crate::support::fixtures::{blank, existing, facts, golden, host, libvirt_spec};
use crate::support::volumes::{set_copy, with_files};

/// A cluster with a web server and a finished volume.
fn ready() -> (Spec, [Machine; 2]) {
    let mut spec = existing();
    spec.volumes[0].service.units = vec!["nginx.service".to_owned()];
    let mut machines = with_files(&spec, [blank(&spec, 0), blank(&spec, 1)]);
    for machine in &mut machines {
        set_copy(machine, "ext4 Secondary UpToDate Connected");
        machine.packages.insert("pacemaker".to_owned(), "2.1.5-1+deb12u1".to_owned());
        machine.units.insert("nginx.service".to_owned(), Unit { enabled: true, active: true });
    }
    (spec, machines)
}

/// The plan with only those checks that are about the service.
fn plan(spec: &Spec, machines: [Machine; 2]) -> Plan {
    let mut plan = hatui_provision::plan(spec, &facts(machines));
    plan.checks.retain(|check| check.what.contains("service does") || check.what.contains("fstab"));
    plan
}

/// The part of the CIB that a plan writes for the service.
pub(crate) fn configuration(plan: &Plan) -> String {
    let mut inputs = plan.steps.iter().filter(|step| step.phase == Phase::Service).filter_map(|step| match &step.job {
        Job::Run(argv, Input::Text(text)) if argv.program() == "cibadmin" => Some(text.clone()),
        _ => None,
    });
    inputs.next().unwrap()
}

/// Lets the service be configured in a running Pacemaker.
fn configure(machine: &mut Machine, xml: &str) {
    (machine.cib, machine.online) = (Some(xml.to_owned()), existing().names());
    machine
        .files
        .insert("/etc/hatui/cib-service-store.xml".to_owned(), File { text: Some(xml.to_owned()), ..File::default() });
}

#[test]
fn a_service_follows_the_promoted_copy() {
    let (spec, machines) = ready();
    let plan = plan(&spec, machines);
    let text = format!("{}\n{}", describe_phase(&spec, &plan, Phase::Service), configuration(&plan));
    golden("service", text);
}

#[test]
fn a_configured_service_is_only_checked() {
    let (spec, mut machines) = ready();
    let wanted = configuration(&plan(&spec, machines.clone()));
    for machine in &mut machines {
        configure(machine, &wanted);
        machine.units.insert("nginx.service".to_owned(), Unit { enabled: false, active: false });
    }
    let mut text = String::new();
    let mut add = |name: &str, machines: &[Machine; 2]| {
        let plan = plan(&spec, machines.clone());
        let _ = writeln!(text, "{name}\n{}", describe_phase(&spec, &plan, Phase::Service));
        assert!(plan.steps.iter().all(|step| step.phase != Phase::Storage), "{name}: Pacemaker manages the volume");
    };
    add("stopped", &machines);
    set_copy(&mut machines[0], "ext4 Primary UpToDate Connected");
    machines[0].units.insert("nginx.service".to_owned(), Unit { enabled: false, active: true });
    add("running", &machines);
    machines[0].units.insert("nginx.service".to_owned(), Unit { enabled: true, active: true });
    add("also started at boot", &machines);
    let fstab = "# <device> <mount point>\n/dev/drbd0 /srv/store ext4 noauto 0 0\n";
    let fstab = File { text: Some(fstab.to_owned()), ..File::default() };
    machines[1].files.insert("/etc/fstab".to_owned(), fstab);
    add("also mounted at boot", &machines);
    golden("service-configured", text);
}

/// How serious it is that the unit does not exist, for each node.
fn missing(spec: &Spec, facts: &Facts) -> Vec<Level> {
    let checks = hatui_provision::plan(spec, facts).checks.into_iter();
    checks.filter(|check| check.what.contains("nginx.service does not exist")).map(|check| check.level).collect()
}

#[test]
fn missing_unit_is_refused_unless_package_provides_it() {
    let (mut spec, mut machines) = ready();
    for machine in &mut machines {
        machine.units.remove("nginx.service");
    }
    assert_eq!(missing(&spec, &facts(machines.clone())), [Level::Refused; 2]);
    spec.volumes[0].service.packages = vec!["nginx".to_owned()];
    assert!(missing(&spec, &facts(machines.clone())).is_empty());
    let plan = hatui_provision::plan(&spec, &facts(machines.clone()));
    let installs = |job: &Job| matches!(job, Job::Install(names) if names.iter().any(|name| name == "nginx"));
    assert_eq!(plan.steps.iter().filter(|step| installs(&step.job)).count(), 2);
    // What is recorded is purged when the cluster is destroyed.
    let mut inputs = plan.steps.iter().map(|step| step.job.input());
    assert!(
        !inputs.any(
            |input| matches!(input, Input::Text(text) if text.contains(r#""packages""#) && text.contains("nginx"))
        )
    );
    for machine in &mut machines {
        machine.packages.insert("nginx".to_owned(), "1.22.1-9".to_owned());
    }
    assert_eq!(missing(&spec, &facts(machines)), [Level::Refused; 2]);

    let mut spec = libvirt_spec();
    spec.volumes[0].service.units = vec!["nginx.service".to_owned()];
    let mut new = facts([blank(&spec, 0), blank(&spec, 1)]);
    new.nodes = vec![Probe::Absent, Probe::Absent];
    new.hosts = vec![Probe::Read(Box::new(host()))];
    assert_eq!(missing(&spec, &new), [Level::Warning; 2]);
    spec.volumes[0].service.packages = vec!["nginx".to_owned()];
    assert!(missing(&spec, &new).is_empty());
}

#[test]
fn replaced_disk_under_pacemaker_is_resynced() {
    let (spec, mut machines) = ready();
    let wanted = configuration(&plan(&spec, machines.clone()));
    for machine in &mut machines {
        configure(machine, &wanted);
    }
    set_copy(&mut machines[0], "ext4 Primary UpToDate Connecting");
    machines[1].disks = blank(&spec, 1).disks;
    machines[1].drbd = blank(&spec, 1).drbd;
    let plan = plan(&spec, machines);
    golden(
        "service-new-disk",
        describe_phase(&spec, &plan, Phase::Storage) + &describe_phase(&spec, &plan, Phase::Service),
    );
}

#[test]
fn older_versions_of_pacemaker_get_the_older_names_of_the_roles() {
    let (spec, mut machines) = ready();
    for machine in &mut machines {
        machine.packages.insert("pacemaker".to_owned(), "2.0.3-3ubuntu4".to_owned());
    }
    let text = configuration(&plan(&spec, machines));
    assert!(text.contains(r#"with-rsc-role="Master""#) && text.contains(r#"role="Slave""#), "{text}");
    assert!(!text.contains(r#"romoted"/>"#), "{text}");
}
