//! Removing what hatui made, and nothing else.

use std::fmt::Write as _;

use hatui_provision::spec::Spec;
use hatui_provision::{Facts, File, Machine, Phase, Probe, Unit, destroy};

use crate::storage::describe_phase;
use crate::support::fixtures::{blank, existing, facts, golden, host, libvirt_spec};
use crate::support::volumes::{set_copy, with_files};

fn record(cluster: &str) -> File {
    let text = format!(
        r#"{{"version":1,"cluster":"{cluster}","node":"n","created":"hatui","packages":["corosync","pacemaker"],"disks":[{{"volume":"store","path":"/dev/vdb"}}],"proof":"due"}}"#
    );
    File { sum: "1".to_owned(), written: Some("1".to_owned()), text: Some(text), ..File::default() }
}

/// A node of a running cluster that hatui made. Its other files are left out.
fn node(spec: &Spec, at: usize) -> Machine {
    let files = with_files(spec, [blank(spec, 0), blank(spec, 1)])[at].files.clone();
    let mut machine = blank(spec, at);
    machine.files.extend(files.into_iter().filter(|(path, _)| path.contains("store.res")));
    machine.files.insert("/etc/hatui/cluster.json".to_owned(), record(&spec.name));
    for name in ["corosync", "pacemaker"] {
        machine.packages.insert(name.to_owned(), "1-1".to_owned());
        machine.units.insert(format!("{name}.service"), Unit { enabled: true, active: true });
    }
    set_copy(&mut machine, "ext4 Secondary UpToDate Connected");
    machine
}

#[test]
fn destroy_removes_own_changes_and_keeps_data() {
    let spec = existing();
    let running = [node(&spec, 0), node(&spec, 1)];
    let mut text = String::new();
    let mut add = |name: &str, machines: [Machine; 2], delete: &[String]| {
        let plan = destroy(&spec, &facts(machines), delete);
        let _ = writeln!(text, "{name}\n{}", describe_phase(&spec, &plan, Phase::System));
        plan
    };
    add("running", running.clone(), &[]);
    add("with its data", running.clone(), &["store".to_owned()]);
    let mut changed = running.clone();
    changed[0].files.insert("/etc/hosts".to_owned(), record("x"));
    changed[1].files.get_mut("/etc/drbd.d/store.res").unwrap().sum = "2".to_owned();
    add("with changed files", changed, &[]);
    // Killed before the packages were purged on the first node; the second was finished.
    let mut halfway = running;
    halfway[0].files.retain(|path, _| path == "/etc/hatui/cluster.json");
    halfway[0].units.clear();
    halfway[0].drbd.replicas.clear();
    halfway[1] = blank(&spec, 1);
    add("killed halfway", halfway, &[]);
    let end = add("finished", [blank(&spec, 0), blank(&spec, 1)], &[]);
    assert!(end.steps.is_empty() && !end.is_refused());
    golden("destroy", text);
}

#[test]
fn shared_packages_are_not_purged() {
    let spec = existing();
    let mut machines = [node(&spec, 0), node(&spec, 1)];
    let record = machines[0].files.get_mut("/etc/hatui/cluster.json").unwrap();
    record.text = record.text.as_ref().map(|text| text.replace(r#"["corosync","#, r#"["psmisc","corosync","#));
    let plan = destroy(&spec, &facts(machines), &[]);
    let purged =
        plan.steps.iter().filter(|step| step.description.contains("purge")).map(|step| step.description.as_str());
    let expected = ["ha-node-1", "ha-node-2"].map(|node| format!("{node}: purge corosync, pacemaker"));
    assert_eq!(purged.collect::<Vec<_>>(), expected);
    assert!(plan.checks.iter().any(|check| check.what.ends_with(": psmisc")));
}

#[test]
fn deleting_data_without_known_disk_is_refused() {
    let spec = existing();
    let mut machines = [node(&spec, 0), node(&spec, 1)];
    // The resource file named the disk.
    machines[0].files.remove("/etc/drbd.d/store.res");
    let facts = facts(machines);
    assert!(destroy(&spec, &facts, &["store".to_owned()]).is_refused());
    assert!(!destroy(&spec, &facts, &[]).is_refused());
}

#[test]
fn foreign_cluster_is_not_destroyed() {
    let spec = existing();
    let running = || facts([node(&spec, 0), node(&spec, 1)]);
    let with = |change: &dyn Fn(&mut Machine)| {
        let mut machine = node(&spec, 1);
        change(&mut machine);
        Facts { nodes: vec![Probe::Read(Box::new(node(&spec, 0))), Probe::Read(Box::new(machine))], ..running() }
    };
    let other = with(&|machine| drop(machine.files.insert("/etc/hatui/cluster.json".to_owned(), record("payroll"))));
    let foreign = with(&|machine| {
        let text = "nodelist {\n  node {\n    ring0_addr: 10.0.0.1\n  }\n}\n";
        machine.files.clear();
        let file = File { text: Some(text.to_owned()), ..File::default() };
        machine.files.insert("/etc/corosync/corosync.conf".to_owned(), file);
    });
    let mut unread = running();
    unread.nodes[1] = Probe::Unread("connection refused".to_owned());
    let mut off = running();
    off.nodes[1] = Probe::Absent;
    let mut text = String::new();
    let unknown_volume = ["data".to_owned()];
    let all = [("other cluster", other), ("foreign", foreign), ("unread", unread), ("off", off), ("volume", running())];
    for (name, facts) in all {
        let delete: &[String] = if name == "volume" { &unknown_volume } else { &[] };
        let plan = destroy(&spec, &facts, delete);
        assert!(plan.is_refused() && plan.steps.is_empty(), "{name}");
        let _ = writeln!(text, "{name}\n{}", describe_phase(&spec, &plan, Phase::System));
    }
    golden("destroy-refused", text);
}

#[test]
fn the_service_stops_before_its_machines_are_removed() {
    let spec = libvirt_spec();
    let mut facts = facts([node(&spec, 0), node(&spec, 1)]);
    facts.hosts = vec![Probe::Read(Box::new(host()))];
    let plan = destroy(&spec, &facts, &[]);
    let steps: Vec<&str> = plan.steps.iter().take(4).map(|step| step.description.as_str()).collect();
    let stopped = ["pacemaker", "corosync"]
        .map(|unit| ["ha-node-1", "ha-node-2"].map(|node| format!("{node}: stop and disable {unit}")));
    assert_eq!(steps, stopped.concat());
    assert!(plan.steps.iter().all(|step| step.phase == Phase::Machines));
    assert_eq!(plan.steps[3].after, [0, 1], "Corosync stops when Pacemaker has stopped on both nodes");
}
