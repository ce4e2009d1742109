//! A dead node on a new machine: what is refused, and how the old machine is removed.

use std::fmt::Write as _;

use hatui_provision::spec::Spec;
use hatui_provision::{
    Domain, Facts, File, Job, Machine, Phase, Probe, is_tested, plan, record_failover_test, replace,
};

use crate::storage::describe_phase;
use crate::support::fixtures::{blank, existing, facts, golden, host, libvirt_spec};
use crate::support::volumes::{set_copy, with_files};

/// The constraint with which DRBD allows a promotion on one node only.
fn constraint(node: &str) -> String {
    format!(
        r##"<configuration><constraints><rsc_location rsc="store-clone" id="drbd-fence-by-handler-store-store-clone">
        <rule role="Promoted" score="-INFINITY" id="r"><expression attribute="#uname" operation="ne" value="{node}" id="e"/>
        </rule></rsc_location></constraints></configuration>"##
    )
}

/// The first node is dead, the second one runs the service. `running`: the state of the old virtual machine.
fn lost(spec: &Spec, running: Option<bool>) -> Facts {
    let [_, mut survivor] = with_files(&existing(), [blank(spec, 0), blank(spec, 1)]);
    set_copy(&mut survivor, "ext4 Primary UpToDate Connecting");
    (survivor.cib, survivor.online) = (Some(constraint("ha-node-2")), vec!["ha-node-2".to_owned()]);
    let mut facts = facts([blank(spec, 0), survivor]);
    if spec.machines.is_some() {
        let mut host = host();
        if let Some(running) = running {
            let (cluster, host_key) = (Some(spec.name.clone()), "ssh-ed25519 AAAAold ha-node-1".to_owned());
            host.domains.insert(
                "ha-node-1".to_owned(),
                Domain {
                    running,
                    cluster,
                    host_key,
                    disks: [("vdb".to_owned(), "ha-node-1-store.qcow2".to_owned())].into(),
                    ..Domain::default()
                },
            );
            for volume in ["ha-node-1.qcow2", "ha-node-1-store.qcow2"] {
                host.volumes.insert(volume.to_owned(), 4 << 30);
            }
        }
        facts.hosts = vec![Probe::Read(Box::new(host))];
        facts.nodes[0] = Probe::Absent;
    }
    facts
}

fn survivor(facts: &mut Facts) -> &mut Machine {
    let Probe::Read(machine) = &mut facts.nodes[1] else { panic!("it was read") };
    machine
}

#[test]
fn a_dead_node_is_replaced_only_if_no_data_can_be_lost() {
    let (spec, virtual_spec) = (existing(), libvirt_spec());
    let mut text = String::new();
    let mut add = |name: &str, spec: &Spec, facts: &Facts, node: &str| {
        let plan = replace(spec, facts, node);
        let summary = plan
            .as_ref()
            .map_or("  the ordinary plan\n".to_owned(), |plan| describe_phase(spec, plan, Phase::Machines));
        let _ = writeln!(text, "{name}\n{summary}");
        plan
    };
    assert_eq!(add("new machine", &spec, &lost(&spec, None), "ha-node-1"), None);
    assert_eq!(add("virtual machine deleted", &virtual_spec, &lost(&virtual_spec, None), "ha-node-1"), None);
    let off = lost(&virtual_spec, Some(false));
    let plan = add("virtual machine off", &virtual_spec, &off, "ha-node-1").unwrap();
    assert!(
        !plan.is_refused() && plan.steps.iter().all(|step| step.description.starts_with("ha-node-1: ")),
        "{plan:?}"
    );

    let mut refused = |name: &str, spec: &Spec, change: &dyn Fn(&mut Facts), node: &str| {
        let mut facts = lost(spec, Some(true));
        change(&mut facts);
        let plan = add(name, spec, &facts, node).unwrap();
        assert!(plan.is_refused() && plan.steps.is_empty(), "{name}");
    };
    refused("virtual machine runs", &virtual_spec, &|_| (), "ha-node-1");
    refused("unknown node", &spec, &|_| (), "ha-node-3");
    refused("old copy", &spec, &|facts| set_copy(survivor(facts), "ext4 Secondary Consistent Connecting"), "ha-node-1");
    refused("no service", &spec, &|facts| set_copy(survivor(facts), "ext4 Secondary UpToDate Connecting"), "ha-node-1");
    refused("constraint", &spec, &|facts| survivor(facts).cib = Some(constraint("ha-node-1")), "ha-node-1");
    refused("not fenced", &spec, &|facts| survivor(facts).unclean.push("ha-node-1".to_owned()), "ha-node-1");
    refused("no Pacemaker", &spec, &|facts| survivor(facts).online.clear(), "ha-node-1");
    refused("unreadable", &spec, &|facts| facts.nodes[1] = Probe::Unread("timeout".to_owned()), "ha-node-1");
    golden("replace", text);
}

#[test]
fn a_new_node_has_its_copy_before_pacemaker_starts_and_is_resynced() {
    let spec = existing();
    let mut facts = lost(&spec, None);
    survivor(&mut facts).cib = Some(
        r#"<configuration><resources><primitive id="d"><instance_attributes id="i">
        <nvpair id="n" name="drbd_resource" value="store"/></instance_attributes></primitive></resources></configuration>"#
            .to_owned(),
    );
    let steps = plan(&spec, &facts).steps;
    let position = |description: &str| {
        steps.iter().position(|step| step.description.starts_with(&format!("ha-node-1: {description}"))).unwrap()
    };
    assert!(
        ["create DRBD metadata", "start Corosync", "start Pacemaker", "wait for the resync"].map(position).is_sorted()
    );
    survivor(&mut facts).drbd.replicas.get_mut("store").unwrap().size = 4 << 30;
    assert!(plan(&spec, &facts).checks[0].what.starts_with("/dev/vdb is too small for store"));
}

#[test]
fn a_blank_disk_is_not_filled_from_an_older_copy_without_replace_either() {
    let spec = existing();
    let refusal = |change: fn(&mut Machine)| {
        let mut facts = lost(&spec, None);
        change(survivor(&mut facts));
        let plan = plan(&spec, &facts);
        if plan.is_refused() { plan.checks[0].what.clone() } else { String::new() }
    };
    assert_eq!(refusal(|_| ()), "");
    assert!(refusal(|survivor| survivor.cib = Some(constraint("ha-node-1"))).contains("it has the newest data"));
    assert!(refusal(|survivor| survivor.unclean.push("ha-node-1".to_owned())).contains("not proved to be off"));
}

#[test]
fn the_new_machine_is_not_removed_again() {
    let spec = libvirt_spec();
    let mut facts = lost(&spec, Some(false));
    let Some(Probe::Read(host)) = facts.hosts.first_mut() else { panic!("it was read") };
    let domain = host.domains.get_mut("ha-node-1").unwrap();
    domain.host_key.clone_from(&facts.fresh.host_keys["ha-node-1"].public);
    assert_eq!(replace(&spec, &facts, "ha-node-1"), None);
}

#[test]
fn passed_failover_test_is_recorded() {
    let spec = existing();
    let record = |result: &str| {
        let text = format!(r#"{{"version":1,"cluster":"my_cluster","created":"hatui","proof":"{result}"}}"#);
        File { text: Some(text), ..File::default() }
    };
    let with = |results: [&str; 2]| {
        let mut machines = [blank(&spec, 0), blank(&spec, 1)];
        for (machine, result) in machines.iter_mut().zip(results) {
            machine.files.insert("/etc/hatui/cluster.json".to_owned(), record(result));
        }
        facts(machines)
    };
    assert!(!is_tested(&with(["due", "skipped"])));
    assert!(is_tested(&with(["due", "2027-01-15T08:00:00Z"])), "one node was replaced");
    let steps = record_failover_test(&spec, &with(["due", "due"]), "2027-01-15T08:00:00Z");
    let texts = steps
        .iter()
        .map(|step| if let Job::Write { content, .. } = &step.job { format!("{content:?}") } else { String::new() });
    assert_eq!(texts.filter(|text| text.contains("2027") && !text.contains("due")).count(), 2);
}
