//! Machines that libvirt runs: making them, what is refused, and removing them.

use std::process::Command;

use hatui_provision::spec::Spec;
use hatui_provision::{Domain, Facts, Host, Input, Job, Level, MachineId, Phase, Plan, Probe, plan, removal};
use hatui_test_harness::{TempFolder, require};
use ipnet::IpNet;

use super::plan_text;
use crate::support::provision_fixtures::{blank, facts, golden, host, libvirt_spec};

const VOLUMES: [&str; 2] = ["ha-node-1.qcow2", "ha-node-1-store.qcow2"];

/// The facts of a libvirt host before the first run, with a change applied.
fn facts_with(change: impl FnOnce(&mut Host)) -> Facts {
    let spec = libvirt_spec();
    let mut host = host();
    change(&mut host);
    let mut facts = facts([blank(&spec, 0), blank(&spec, 1)]);
    facts.nodes = vec![Probe::Absent, Probe::Absent];
    facts.hosts = vec![Probe::Read(Box::new(host))];
    facts
}

fn domain(running: bool) -> Domain {
    Domain {
        running,
        cluster: Some("my_cluster".to_owned()),
        host_key: "ssh-ed25519 AAAAold".to_owned(),
        ..Domain::default()
    }
}

/// Both machines exist and run; their first boot is over.
fn finished(host: &mut Host) {
    crate::support::provisioning::fixtures::install_fence_program(host);
    for node in ["ha-node-1", "ha-node-2"] {
        let disks = [("vdb".to_owned(), format!("{node}-store.qcow2"))].into();
        host.domains.insert(node.to_owned(), Domain { disks, ..domain(true) });
        host.volumes.insert(format!("{node}.qcow2"), 20 << 30);
        host.volumes.insert(format!("{node}-store.qcow2"), 4 << 30);
        host.keys.insert(node.to_owned(), "ssh-ed25519 AAAAfence".to_owned());
    }
}

/// The steps of the phase, without those on the nodes if `on_host`.
fn descriptions(plan: &Plan, on_host: bool) -> Vec<&str> {
    let steps = plan.steps.iter().filter(|step| step.phase == Phase::Machines);
    steps.filter(|step| !on_host || step.place == MachineId::Host(0)).map(|step| step.description.as_str()).collect()
}

fn refusals(spec: &Spec, facts: &Facts) -> String {
    let plan = plan(spec, facts);
    assert!(
        descriptions(&plan, false).is_empty(),
        "a refused machine is not touched: {:?}",
        descriptions(&plan, false)
    );
    let refused = plan.checks.into_iter().filter(|check| check.level <= Level::Refused);
    refused.map(|check| format!("{}\n  fix: {}\n", check.what, check.fix)).collect::<Vec<_>>().concat()
}

#[test]
fn foreign_machines_and_volumes_are_not_touched() {
    let spec = libvirt_spec();
    let foreign = facts_with(|host| drop(host.domains.insert("ha-node-1".to_owned(), Domain::default())));
    assert!(refusals(&spec, &foreign).contains("that hatui did not make"));
    let other = Domain { cluster: Some("other".to_owned()), ..Domain::default() };
    let other = facts_with(|host| drop(host.domains.insert("ha-node-2".to_owned(), other)));
    assert!(refusals(&spec, &other).contains("belongs to the cluster other"));
    for volume in VOLUMES {
        let orphan = facts_with(|host| host.volumes.extend([(volume.to_owned(), 1)]));
        assert!(refusals(&spec, &orphan).contains(&format!("volume {volume} exists, but no machine of hatui uses it")));
        assert!(removal(&spec, &orphan, &["store".to_owned()]).steps.is_empty());
    }
    assert!(removal(&spec, &foreign, &["store".to_owned()]).steps.is_empty());
}

#[test]
fn domain_xml_refers_to_disks_by_path() {
    let spec = libvirt_spec();
    let plan = plan(&spec, &facts_with(|_| {}));
    let Job::Run(_, Input::Text(xml)) = &plan.steps[0].job else { panic!("no description") };
    for file in ["ha-node-1.qcow2", "ha-node-1-store.qcow2", "ha-node-1-seed.iso"] {
        assert!(xml.contains(&format!("<source file=\"/var/lib/libvirt/images/{file}\"/>")), "{xml}");
    }
    assert!(
        refusals(&spec, &facts_with(|host| host.pool.clear())).contains("the libvirt pool default is missing or off")
    );
}

#[test]
fn machines_start_with_their_host() {
    let starts = |facts: &Facts| {
        let plan = plan(&libvirt_spec(), facts);
        descriptions(&plan, true)
            .iter()
            .filter(|description| description.ends_with("start it when its host boots"))
            .count()
    };
    assert_eq!([starts(&facts_with(|_| {})), starts(&facts_with(finished))], [2, 0]);
}

#[test]
fn a_running_machine_without_its_disk_is_left_on() {
    let lost = facts_with(|host| {
        finished(host);
        host.volumes.remove("ha-node-1-store.qcow2");
    });
    let refused = refusals(&libvirt_spec(), &lost);
    assert!(
        refused.contains("ha-node-1-store.qcow2 is not in the libvirt pool default, but the machine runs"),
        "{refused}"
    );
    assert!(!refused.contains("virsh destroy"), "{refused}");
}

#[test]
fn unusable_libvirt_host_is_refused() {
    let mut all = String::new();
    let mut add = |spec: &Spec, facts: &Facts| all += &refusals(spec, facts);
    let spec = libvirt_spec();
    add(&spec, &facts_with(|host| host.volumes.clear()));
    add(&spec, &facts_with(|host| host.network.clear()));
    add(&spec, &facts_with(|host| host.network = vec!["10.0.0.1/24".parse::<IpNet>().unwrap()]));
    add(&spec, &facts_with(|host| host.network = vec!["192.168.122.220/24".parse::<IpNet>().unwrap()]));
    add(&spec, &facts_with(|host| host.machine.taken = vec![libvirt_spec().nodes[1].address]));
    add(&spec, &facts_with(|host| host.machine.is_root = false));
    add(&spec, &facts_with(|host| host.volumes.extend([("debian-12-genericcloud-amd64.qcow2".to_owned(), 30 << 30)])));
    let mut no_key = facts_with(|_| {});
    no_key.fresh.logins.clear();
    add(&spec, &no_key);
    let mut unread = facts_with(|_| {});
    unread.hosts = vec![Probe::Unread("connection refused".to_owned())];
    add(&spec, &unread);
    let mut linked = libvirt_spec();
    linked.nodes[0].link = Some(linked.nodes[1].address);
    add(&linked, &facts_with(|_| {}));
    golden("machines-refused", all);
}

#[test]
fn interrupted_machine_creation_is_resumed() {
    let spec = libvirt_spec();
    // Killed after the description: the host key in it is made again, together with the seed.
    let described = facts_with(|host| drop(host.domains.insert("ha-node-1".to_owned(), domain(false))));
    let (again, all) = (plan(&spec, &described), plan(&spec, &facts_with(|_| {})));
    assert_eq!(descriptions(&again, true), descriptions(&all, true));
    // Killed before the start: the seed belongs to the description.
    let unstarted = facts_with(|host| {
        finished(host);
        host.domains.get_mut("ha-node-1").unwrap().running = false;
        host.volumes.insert("ha-node-1-seed.iso".to_owned(), 1 << 18);
    });
    let plan = plan(&spec, &unstarted);
    assert_eq!(descriptions(&plan, true)[0], "ha-node-1: start the machine");
    let Job::Run(_, Input::Text(xml)) =
        &plan.steps.iter().find(|step| step.description.contains("without")).unwrap().job
    else {
        panic!("no description");
    };
    assert!(xml.contains(r#"host-key="ssh-ed25519 AAAAold""#) && !xml.contains("seed"), "{xml}");
}

#[test]
fn a_machine_that_is_off_is_started_and_read_before_more_is_planned() {
    let spec = libvirt_spec();
    let mut off = facts_with(|host| {
        finished(host);
        host.domains.get_mut("ha-node-2").unwrap().running = false;
        for (domain, node) in host.domains.values_mut().zip(&spec.nodes) {
            (domain.id, domain.address) = (Some("1f".to_owned()), Some(node.address));
        }
    });
    off.nodes[0] = Probe::Read(Box::new(blank(&spec, 0)));
    golden("machines-off", plan_text(&spec, &off));
    assert_eq!(plan(&spec, &off).steps.len(), 2);
}

#[test]
fn removal_leaves_the_data_unless_it_is_named() {
    let spec = libvirt_spec();
    let all = facts_with(|host| {
        finished(host);
        host.domains.insert("other".to_owned(), Domain::default());
    });
    let text = |data: &[String]| {
        let plan = removal(&spec, &all, data);
        descriptions(&plan, true).join("\n")
    };
    assert!(!text(&[]).contains("disk for store"));
    assert!(!text(&["other".to_owned()]).contains("disk for store"));
    golden("machines-removed", text(&["store".to_owned()]));
    assert!(removal(&spec, &facts_with(|_| {}), &[]).steps.is_empty());
}

/// The disk for the first boot of the first machine.
fn seed() -> Vec<u8> {
    let plan = plan(&libvirt_spec(), &facts_with(|_| {}));
    let upload = plan.steps.into_iter().find_map(|step| match step.job {
        Job::Run(argv, Input::Hidden(content)) if argv.as_slice().contains(&"vol-upload".to_owned()) => Some(content),
        _ => None,
    });
    upload.unwrap()
}

/// The output of a tool; `None`: it is not installed.
fn output(tool: &str, arguments: &[&str]) -> Option<String> {
    let output = Command::new(tool).args(arguments).output();
    require(output.is_ok(), tool);
    let output = output.ok()?;
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    assert!(output.status.success(), "{tool}: {text}{}", String::from_utf8_lossy(&output.stderr));
    Some(text)
}

#[test]
fn seed_iso_is_valid_for_cloud_init() {
    let folder = TempFolder::new("seed");
    let image = folder.join("seed.iso");
    let image = image.to_str().unwrap();
    let content = seed();
    std::fs::write(image, &content).unwrap();
    if let Some(found) = output("blkid", &["-p", "-o", "export", image]) {
        assert!(found.contains("TYPE=iso9660") && found.contains("LABEL=CIDATA"), "{found}");
    }
    if let Some(files) = output("isoinfo", &["-f", "-i", image]) {
        assert_eq!(files, "/META-DATA.;1\n/NETWORK-CONFIG.;1\n/USER-DATA.;1\n");
    }
    // Files begin at a sector, and end with zeros.
    let user = content.chunks(2048).position(|sector| sector.starts_with(b"#cloud-config\n")).unwrap() * 2048;
    let user = content[user..].split(|byte| *byte == 0).next().unwrap();
    let parsed: serde_json::Value = serde_json::from_slice(&user[b"#cloud-config\n".len()..]).unwrap();
    assert_eq!(parsed["ssh_keys"]["ed25519_private"], "PRIVATE host0\n");
    golden("machines-user-data", String::from_utf8_lossy(user));
}
