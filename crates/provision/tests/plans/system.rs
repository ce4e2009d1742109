//! Checks, packages, files, Corosync, fence devices and Pacemaker.

use std::time::Duration;

use hatui_base::wire::Argv;
use hatui_provision::spec::{Secret, Spec, Value};
use hatui_provision::{Domain, Facts, File, Input, Job, Machine, MachineId, Phase, Plan, Probe, Step, plan};
use ipnet::IpNet;

use crate::support::fixtures::{blank, existing, facts, golden, host, libvirt_spec};

const COROSYNC: &str = "/etc/corosync/corosync.conf";

/// The default `corosync.conf` of Debian's package.
const DEFAULT: &str = "totem {\n\tversion: 2\n\tcluster_name: debian\n\tcrypto_cipher: none\n}\n\nnodelist {\n\t# Change it.\n\t\
                       node {\n\t\tname: node1\n\t\tnodeid: 1\n\t\tring0_addr: 127.0.0.1\n\t\t#ring1_addr: 192.168.1.1\n\t}\n}\n";

/// The steps of the phases System and Cluster.
fn system_steps(plan: &Plan) -> impl Iterator<Item = &Step> {
    plan.steps.iter().filter(|step| matches!(step.phase, Phase::System | Phase::Cluster))
}

/// The checks and the steps of these phases.
fn describe(plan: &Plan) -> String {
    let steps: Vec<_> = system_steps(plan).map(|step| format!("{}\n", step.description)).collect();
    checks(plan) + &steps.concat()
}

fn checks(plan: &Plan) -> String {
    let check = |check: &hatui_provision::Check| {
        let node = check.node.as_ref().map_or_else(String::new, |node| format!("{node}: "));
        format!("{:?}: {node}{}\n  fix: {}\n", check.level, check.what, check.fix)
    };
    plan.checks.iter().map(check).collect::<Vec<_>>().concat()
}

fn bare(spec: &Spec) -> Facts {
    facts([blank(spec, 0), blank(spec, 1)])
}

fn machine(facts: &mut Facts, at: usize) -> &mut Machine {
    let Probe::Read(machine) = &mut facts.nodes[at] else { panic!("node {at} has no report") };
    machine
}

fn file(content: &Input) -> File {
    let sum = format!("{content:?}");
    let text = if let Input::Text(text) = content { Some(text.clone()) } else { None };
    File { written: Some(sum.clone()), sum, text, ..File::default() }
}

/// Changes the facts as a step does, as far as the phases System and Cluster depend on them.
fn apply_step(facts: &mut Facts, step: &Step) {
    let MachineId::Node(at) = step.place else { return };
    match &step.job {
        Job::Install(names) => install(machine(facts, at), names),
        Job::Write { path, content, .. } => {
            let (machine, file) = (machine(facts, at), file(content));
            if path == "/etc/hosts" {
                let text = file.text.clone().unwrap();
                for (name, found) in &mut machine.names {
                    let lines = text.lines().filter(|line| line.split_whitespace().skip(1).any(|word| word == name));
                    *found = lines.map(|line| line.split_whitespace().next().unwrap().parse().unwrap()).collect();
                }
            }
            machine.files.insert(path.clone(), file);
        }
        Job::Fetch { from, path, .. } | Job::Carry { from, path, .. } => {
            let found = match from {
                MachineId::Node(from) => machine(facts, *from).files[path].clone(),
                _ => file(&Input::Text("192.168.122.1 ssh-ed25519 AAAAhost\n".to_owned())),
            };
            machine(facts, at).files.insert(path.clone(), found);
        }
        Job::Remove(paths) => machine(facts, at).files.retain(|path, _| !paths.contains(path)),
        Job::Run(argv, input) => run(facts, at, argv, input),
        Job::Erase(..) | Job::Await(..) | Job::Connect => {}
    }
    update_membership(facts);
}

fn install(machine: &mut Machine, names: &[String]) {
    machine.packages_broken = false;
    for name in names {
        machine.packages.insert(name.clone(), "1.0-1".to_owned());
        let unit = match name.as_str() {
            "corosync" | "pacemaker" => format!("{name}.service"),
            "drbd-utils" => "drbd.service".to_owned(),
            _ => continue,
        };
        machine.units.entry(unit).or_default().enabled = true;
    }
    let text = Some(DEFAULT.to_owned());
    machine.files.entry(COROSYNC.to_owned()).or_insert(File { sum: "default".to_owned(), text, ..File::default() });
}

fn run(facts: &mut Facts, at: usize, argv: &Argv, input: &Input) {
    let args: Vec<&str> = argv.as_slice().iter().map(String::as_str).collect();
    match (args.as_slice(), input) {
        (["systemctl", verb, units @ ..], _) => {
            for unit in units {
                let name = format!("{}.service", unit.trim_end_matches(".service"));
                let unit = machine(facts, at).units.entry(name).or_default();
                match *verb {
                    "enable" => unit.enabled = true,
                    "disable" => unit.enabled = false,
                    "start" | "restart" => unit.active = true,
                    "stop" => unit.active = false,
                    other => panic!("systemctl {other}"),
                }
            }
        }
        (["find", ..], _) => machine(facts, at).cib = None,
        (["cibadmin", ..], Input::Text(xml)) => {
            for at in [0, 1] {
                machine(facts, at).cib = Some(xml.clone());
            }
        }
        _ => {}
    }
}

/// Updates the membership of both nodes. The default cluster of the package has one node.
fn update_membership(facts: &mut Facts) {
    let runs = |machine: &Machine, unit: &str| machine.units.get(unit).is_some_and(|unit| unit.active);
    let is_ours = |machine: &Machine| machine.files.get(COROSYNC).is_some_and(|file| file.written.is_some());
    let mut members = Vec::new();
    let mut online = Vec::new();
    for at in [0, 1] {
        let machine = machine(facts, at);
        if runs(machine, "corosync.service") && is_ours(machine) {
            members.push(u32::try_from(at).unwrap() + 1);
            if runs(machine, "pacemaker.service") {
                online.push(machine.name.clone());
            }
        }
    }
    for at in [0, 1] {
        let machine = machine(facts, at);
        if !runs(machine, "corosync.service") {
            (machine.members, machine.online, machine.quorate) = (Vec::new(), Vec::new(), false);
        } else if is_ours(machine) {
            machine.quorate |= members.len() == 2;
            machine.members.clone_from(&members);
            machine.online = if runs(machine, "pacemaker.service") { online.clone() } else { Vec::new() };
        }
    }
}

/// Plans again after each step that changes something, as after a crash there, until nothing is left.
fn finish(spec: &Spec, facts: &mut Facts) {
    for _ in 0..100 {
        let plan = plan(spec, facts);
        assert!(!plan.is_refused(), "{}", checks(&plan));
        let is_changed = system_steps(&plan).any(|step| {
            let before = facts.clone();
            apply_step(facts, step);
            *facts != before
        });
        if !is_changed {
            assert_eq!(system_steps(&plan).map(|step| step.description.as_str()).collect::<Vec<_>>(), [""; 0]);
            return;
        }
    }
    panic!("no end:\n{}", describe(&plan(spec, facts)));
}

fn finished(spec: &Spec) -> Facts {
    let mut facts = bare(spec);
    finish(spec, &mut facts);
    facts
}

/// A machine on which the packages started their own cluster.
fn with_default_cluster(machine: &mut Machine) {
    install(machine, &["corosync", "pacemaker"].map(str::to_owned));
    for unit in ["corosync.service", "pacemaker.service"] {
        machine.units.entry(unit.to_owned()).or_default().active = true;
    }
    (machine.members, machine.quorate, machine.online) = (vec![1], true, vec!["node1".to_owned()]);
    machine.cib = Some("<configuration><nodes><node id=\"1\" uname=\"node1\"/></nodes></configuration>".to_owned());
}

#[test]
fn module_build_installs_libc_headers() {
    let sum = "0".repeat(64);
    let tarball = format!("tarball = '/srv/drbd.tar.gz'\nsha256 = '{sum}'");
    for source in ["git = '/srv/drbd'", &tarball, "packages = ['drbd-dkms']"] {
        let spec =
            Spec::parse(&format!("{}[drbd]\nversion = '9.3.3'\n{source}", crate::support::fixtures::EXISTING)).unwrap();
        let plan = hatui_provision::plan(&spec, &facts([blank(&spec, 0), blank(&spec, 1)]));
        let installs = |step: &&hatui_provision::Step| matches!(&step.job, Job::Install(packages) if packages.iter().any(|name| name == "libc6-dev"));
        assert_eq!(plan.steps.iter().filter(installs).count(), 2, "{source}");
    }
}

#[test]
fn a_run_that_is_killed_after_each_step_reaches_the_end() {
    for spec in [existing(), Spec { corosync: udpu(&existing()), ..existing() }] {
        finish(&spec, &mut bare(&spec));
        let mut defaults = bare(&spec);
        with_default_cluster(machine(&mut defaults, 0));
        with_default_cluster(machine(&mut defaults, 1));
        finish(&spec, &mut defaults);
        assert!(!machine(&mut defaults, 0).cib.as_ref().unwrap().contains("node1\""));
    }
    let spec = libvirt_spec();
    finish(&spec, &mut on_libvirt(&spec));
}

/// The machines as hatui made them.
fn on_libvirt(spec: &Spec) -> Facts {
    let mut host = host();
    host.machine.is_root = true;
    let mut facts = bare(spec);
    let public = facts.fresh.fence_key.public.clone();
    for node in &spec.nodes {
        let domain = Domain {
            running: true,
            cluster: Some(spec.name.clone()),
            host_key: "ssh-ed25519 AAAA".to_owned(),
            disks: [("vdb".to_owned(), format!("{}-store.qcow2", node.name))].into(),
            ..Domain::default()
        };
        host.domains.insert(node.name.clone(), domain);
        host.volumes.insert(format!("{}.qcow2", node.name), 20 << 30);
        host.volumes.insert(format!("{}-store.qcow2", node.name), 4 << 30);
        host.keys.insert(node.name.clone(), public.clone());
    }
    crate::support::fixtures::install_fence_program(&mut host);
    let first = &mut machine(&mut facts, 0).files;
    first.insert("/etc/hatui/fence_key".to_owned(), file(&Input::Hidden(vec![1])));
    first.insert("/etc/hatui/fence_key.pub".to_owned(), file(&Input::Text(public)));
    facts.hosts = vec![Probe::Read(Box::new(host))];
    facts
}

fn udpu(spec: &Spec) -> hatui_provision::spec::Corosync {
    hatui_provision::spec::Corosync { udpu: true, ..spec.corosync.clone() }
}

#[test]
fn plan_for_half_installed_machines_matches_golden() {
    let spec = existing();
    let mut facts = bare(&spec);
    install(machine(&mut facts, 0), &["corosync", "drbd-utils"].map(str::to_owned));
    machine(&mut facts, 0).packages_broken = true;
    with_default_cluster(machine(&mut facts, 1));
    for package in ["needrestart", "unattended-upgrades", "lvm2"] {
        machine(&mut facts, 1).packages.insert(package.to_owned(), "1-1".to_owned());
    }
    golden("system-half-installed", describe(&plan(&spec, &facts)));
}

#[test]
fn foreign_cluster_is_refused() {
    let spec = existing();
    let mut facts = bare(&spec);
    let text = DEFAULT.replace("debian", "payroll").replace("127.0.0.1", "192.168.122.220");
    let foreign = File { sum: "x".to_owned(), text: Some(text), ..File::default() };
    machine(&mut facts, 0).files.insert(COROSYNC.to_owned(), foreign);
    assert!(plan(&spec, &facts).is_refused());
    // A foreign cluster with the default name and address is refused too.
    let mut facts = bare(&spec);
    with_default_cluster(machine(&mut facts, 0));
    machine(&mut facts, 0).cib =
        Some("<configuration><resources><primitive id=\"ip\"/></resources></configuration>".to_owned());
    assert!(plan(&spec, &facts).is_refused());
}

#[test]
fn drift_is_reported_and_undone() {
    let spec = existing();
    let mut facts = finished(&spec);
    let changed = machine(&mut facts, 1).files.get_mut(COROSYNC).unwrap();
    changed.text = changed.text.as_ref().map(|text| text.replace("token: 5000", "token: 1000"));
    changed.sum = "changed".to_owned();
    for at in [0, 1] {
        let cib = machine(&mut facts, at).cib.as_mut().unwrap();
        *cib = cib.replace("name=\"stonith-enabled\" value=\"true\"", "name=\"stonith-enabled\" value=\"false\"");
    }
    let planned = plan(&spec, &facts);
    golden("system-drift", describe(&planned));
    // A running cluster is not restarted.
    assert!(
        !system_steps(&planned)
            .any(|step| matches!(&step.job, Job::Run(argv, _) if argv.as_slice().contains(&"restart".to_owned())))
    );
    finish(&spec, &mut facts);
}

#[test]
fn transport_change_stops_corosync() {
    let spec = existing();
    let mut facts = finished(&spec);
    let mut other = spec.clone();
    other.corosync.token = Duration::from_secs(10);
    finish(&other, &mut facts.clone());
    other.nodes.swap(0, 1);
    facts.nodes.swap(0, 1);
    finish(&other, &mut facts.clone());
    other.corosync.udpu = true;
    assert!(plan(&other, &facts).steps.iter().any(|step| step.description == "ha-node-1: stop Corosync"));
}

#[test]
fn a_replaced_node_joins_without_a_restart_of_the_other() {
    let spec = existing();
    let mut facts = finished(&spec);
    facts.nodes[0] = Probe::Read(Box::new(blank(&spec, 0)));
    let survivor = machine(&mut facts, 1);
    (survivor.members, survivor.online) = (vec![2], vec![spec.nodes[1].name.clone()]);
    let planned = plan(&spec, &facts);
    golden("system-replaced-node", describe(&planned));
    let restarts = |step: &Step| {
        step.place == MachineId::Node(1) && matches!(&step.job, Job::Run(argv, _) if argv.program() == "systemctl")
    };
    assert!(!system_steps(&planned).any(restarts));
    finish(&spec, &mut facts);
}

#[test]
fn loopback_node_names_are_fixed_in_hosts_file() {
    let spec = existing();
    let mut facts = bare(&spec);
    let text = "127.0.0.1 localhost # ha-node-1\n127.0.1.1 ha-node-1.example.org ha-node-1\n10.0.0.9 ha-node-2\n10.0.0.8 printer\n";
    let machine = machine(&mut facts, 0);
    machine.names.insert("ha-node-1".to_owned(), vec!["127.0.1.1".parse().unwrap()]);
    machine.files.insert("/etc/hosts".to_owned(), File { text: Some(text.to_owned()), ..File::default() });
    let plan = plan(&spec, &facts);
    let written = system_steps(&plan).find_map(|step| match &step.job {
        Job::Write { path, content: Input::Text(text), .. } if path == "/etc/hosts" => Some(text.as_str()),
        _ => None,
    });
    let expected = "127.0.0.1 localhost # ha-node-1\n127.0.1.1 ha-node-1.example.org\n10.0.0.8 printer\n\
                    192.168.122.220 ha-node-1\n192.168.122.222 ha-node-2\n";
    assert_eq!(written, Some(expected));
}

#[test]
fn other_hosts_entries_are_preserved() {
    let mut spec = existing();
    "HA-Node-1".clone_into(&mut spec.nodes[0].name);
    let mut facts = bare(&spec);
    let hosts = |text: Option<&str>| File { text: text.map(str::to_owned), ..File::default() };
    machine(&mut facts, 0).names.insert("HA-Node-1".to_owned(), vec!["127.0.1.1".parse().unwrap()]);
    // Host names are case-insensitive.
    machine(&mut facts, 0)
        .files
        .insert("/etc/hosts".to_owned(), hosts(Some("127.0.1.1 ha-node-1\n10.0.0.8 printer\n")));
    let planned = plan(&spec, &facts);
    let written =
        system_steps(&planned).find(|step| step.description.contains("/etc/hosts")).map(|step| step.job.input());
    let expected = "10.0.0.8 printer\n192.168.122.220 HA-Node-1\n192.168.122.222 ha-node-2\n";
    assert_eq!(written, Some(&Input::Text(expected.to_owned())));
    // The content of the file is unknown.
    machine(&mut facts, 0).files.insert("/etc/hosts".to_owned(), hosts(None));
    let refused = plan(&spec, &facts);
    assert!(
        refused.is_refused() && !system_steps(&refused).any(|step| step.description.contains("/etc/hosts")),
        "{}",
        checks(&refused)
    );
}

#[test]
fn passwords_reach_neither_arguments_nor_the_configuration() {
    let spec = existing();
    let plan = plan(&spec, &bare(&spec));
    let secret = Input::Secret(Secret::File("/root/ipmi".to_owned()));
    let written = system_steps(&plan)
        .filter(|step| matches!(&step.job, Job::Write { mode: 0o600, content, .. } if *content == secret));
    // Each node has the password for the device of the other one.
    let written: Vec<_> = written.map(|step| step.description.as_str()).collect();
    let expected = [
        "ha-node-1: write /etc/hatui/fence-ha-node-2.password",
        "ha-node-2: write /etc/hatui/fence-ha-node-1.password",
    ];
    assert_eq!(written, expected);
}

#[test]
fn corrected_password_is_written_by_next_run() {
    let spec = existing();
    let path = "/etc/hatui/fence-ha-node-1.password";
    let is_written = |facts: &Facts| {
        let plan = plan(&spec, facts);
        system_steps(&plan).any(|step| matches!(&step.job, Job::Write { path: written, .. } if written == path))
    };
    // The last run ended at the test of the fence device.
    let mut facts = bare(&spec);
    machine(&mut facts, 1).files.insert(path.to_owned(), file(&Input::Secret(Secret::File("/root/ipmi".to_owned()))));
    facts.secrets.insert(Secret::File("/root/ipmi".to_owned()), "corrected".to_owned());
    assert!(is_written(&facts));
    assert!(!is_written(&finished(&spec)));
}

#[test]
fn record_of_the_fence_devices_is_private_and_an_exposed_one_is_written_again() {
    let path = "/etc/hatui/cib-fencing.xml";
    let spec = existing();
    let modes = |facts: &Facts| -> Vec<u32> {
        let mode = |step: &Step| match &step.job {
            Job::Write { path: own, mode, .. } | Job::Fetch { path: own, mode, .. } if own == path => Some(*mode),
            _ => None,
        };
        plan(&spec, facts).steps.iter().filter_map(mode).collect()
    };
    assert_eq!(modes(&bare(&spec)), [0o600, 0o600]);
    let mut facts = finished(&spec);
    assert!(modes(&facts).is_empty());
    machine(&mut facts, 1).files.get_mut(path).unwrap().is_public = true;
    assert_eq!(modes(&facts), [0o600]);
}

/// A change of the file and of the second machine.
type Change = fn(&mut Spec, &mut Machine);

const REFUSED: [(&str, Change); 18] = [
    ("Debian 11", |_, machine| "11".clone_into(&mut machine.version)),
    ("RHEL", |_, machine| (machine.system, machine.version) = ("rhel".to_owned(), "8.10".to_owned())),
    ("no root", |_, machine| machine.is_root = false),
    ("other host name", |_, machine| "localhost".clone_into(&mut machine.name)),
    ("address translation", |_, machine| machine.addresses[0].net = "10.0.2.15/24".parse().unwrap()),
    ("cloned machine", |_, machine| machine.id = "0".repeat(32)),
    ("cloned network card", |_, machine| "52:54:00:00:00:00".clone_into(&mut machine.addresses[0].mac)),
    ("other system", |_, machine| "13".clone_into(&mut machine.version)),
    ("other version", |_, machine| drop(machine.packages.insert("pacemaker".to_owned(), "3.0.0-2".to_owned()))),
    ("LINSTOR", |_, machine| drop(machine.packages.insert("linstor-satellite".to_owned(), "1.29.0-1".to_owned()))),
    ("other cluster", |_, machine| {
        let record = Input::Text(r#"{"version":1,"cluster":"payroll"}"#.to_owned());
        machine.files.insert("/etc/hatui/cluster.json".to_owned(), file(&record));
    }),
    ("service address in use", |_, machine| machine.taken.push("192.168.122.230".parse().unwrap())),
    ("busy", |_, machine| machine.busy = Some("ha-node-2: install packages".to_owned())),
    ("unreadable", |_, machine| machine.unread.push(("units".to_owned(), "no answer within 5 s".to_owned()))),
    ("file of someone else", |_, machine| {
        machine.packages.insert("needrestart".to_owned(), "3.6-4".to_owned());
        let file = File { text: Some("1;\n".to_owned()), ..File::default() };
        machine.files.insert("/etc/needrestart/conf.d/hatui.conf".to_owned(), file);
    }),
    ("udpu with two links", |spec, _| {
        spec.corosync.udpu = true;
        spec.nodes[1].link = Some("192.168.122.223".parse().unwrap());
    }),
    ("long token", |spec, _| spec.corosync.token = Duration::from_secs(40)),
    ("secret without script", |spec, _| {
        let secret = Value::Secret(Secret::Env("COMMUNITY".to_owned()));
        spec.fencing.as_mut().unwrap().parameters.insert("community".to_owned(), secret);
    }),
];

const REPORTED: [(&str, Change); 11] = [
    ("Ubuntu", |_, machine| (machine.system, machine.version) = ("ubuntu".to_owned(), "24.04".to_owned())),
    ("clock", |_, machine| machine.clock = Some((Duration::from_millis(3200), Duration::from_millis(20)))),
    ("firewalld", |_, machine| machine.units.entry("firewalld.service".to_owned()).or_default().active = true),
    ("iptables", |_, machine| {
        machine.units.entry("netfilter-persistent.service".to_owned()).or_default().active = true;
    }),
    ("ufw", |_, machine| machine.units.entry("ufw.service".to_owned()).or_default().active = true),
    ("multipath", |_, machine| machine.disks[0].used.push("/dev/mapper/mpatha".to_owned())),
    ("LVM", |_, machine| drop(machine.packages.insert("lvm2".to_owned(), "2.03.16-2".to_owned()))),
    ("AppArmor", |spec, machine| {
        spec.volumes[0].service.units.push("mariadb.service".to_owned());
        machine.packages.insert("apparmor".to_owned(), "3.0.8-3".to_owned());
    }),
    ("udpu", |spec, _| spec.corosync.udpu = true),
    ("service address elsewhere", |spec, _| spec.volumes[0].service.address = "10.7.7.7/24".parse::<IpNet>().ok()),
    ("automatic upgrades", |_, machine| {
        machine.packages.insert("unattended-upgrades".to_owned(), "2.9.1".to_owned());
    }),
];

/// The checks after a change that are not there without it.
fn new_checks_after(change: Change) -> (Plan, String) {
    let mut spec = existing();
    let mut facts = bare(&spec);
    for at in [0, 1] {
        machine(&mut facts, at).packages.insert("pacemaker".to_owned(), "2.1.5-1+deb12u1".to_owned());
    }
    let usual = plan(&spec, &facts).checks;
    change(&mut spec, machine(&mut facts, 1));
    let plan = plan(&spec, &facts);
    let new = plan.checks.iter().filter(|check| !usual.contains(check)).cloned().collect();
    let new = checks(&Plan { checks: new, ..Plan::default() });
    (plan, new)
}

#[test]
fn unsupported_systems_and_settings_are_refused() {
    let mut text = String::new();
    for (name, change) in REFUSED {
        let (plan, new) = new_checks_after(change);
        assert!(plan.is_refused() && !new.is_empty(), "{name}: {}", describe(&plan));
        text.extend(["# ", name, "\n", &new]);
    }
    golden("system-refused", &text);
}

#[test]
fn site_specific_risks_are_reported() {
    let mut text = String::new();
    for (name, change) in REPORTED {
        let (plan, new) = new_checks_after(change);
        assert!(!new.is_empty(), "{name}: {}", describe(&plan));
        text.extend(["# ", name, "\n", &new]);
    }
    golden("system-named", &text);
}

#[test]
fn both_links_in_one_network_are_reported() {
    let mut spec = existing();
    let mut facts = bare(&spec);
    for (at, link) in ["192.168.122.120", "192.168.122.122"].iter().enumerate() {
        let link = link.parse().unwrap();
        spec.nodes[at].link = Some(link);
        let mut second = machine(&mut facts, at).addresses[0].clone();
        (second.net, second.mac) = (IpNet::new(link, 24).unwrap(), format!("52:54:00:00:01:0{at}"));
        machine(&mut facts, at).addresses.push(second);
    }
    golden("system-links", describe(&plan(&spec, &facts)));
}

#[test]
fn nothing_is_planned_for_machines_that_cannot_be_read() {
    let spec = existing();
    let mut facts = bare(&spec);
    facts.nodes[1] = Probe::Unread("connection refused".to_owned());
    let plan = plan(&spec, &facts);
    assert!(plan.steps.is_empty());
    golden("system-unreadable", describe(&plan));
}

/// `-base` and `-extra` are from the documentation of Ubuntu Server. From 24.10 on, the names of Debian 13 are assumed.
#[test]
fn each_system_gets_its_own_packages() {
    let (spec, mut text) = (existing(), String::new());
    for (system, version) in
        [("debian", "12"), ("debian", "13"), ("ubuntu", "22.04"), ("ubuntu", "24.04"), ("ubuntu", "24.10")]
    {
        let mut facts = bare(&spec);
        for at in [0, 1] {
            let machine = machine(&mut facts, at);
            (machine.system, machine.version) = (system.to_owned(), version.to_owned());
        }
        for step in plan(&spec, &facts).steps.iter().filter(|step| step.description == "ha-node-1: install packages") {
            text.extend([system, " ", version, ": ", &format!("{:?}\n", step.job)]);
        }
    }
    golden("system-packages", text);
}
