//! Cluster files, and machines as they report themselves.

use std::collections::BTreeMap;
use std::time::Duration;

use hatui_provision::spec::Spec;
use hatui_provision::{Address, Disk, Drbd, Facts, File, Host, Input, KeyPair, Machine, NewKeys, Probe, Unit};
use ipnet::IpNet;
use proptest::test_runner::{Config as ProptestConfig, RngSeed};

/// Compares a text with its golden file in `snapshots/provision`.
pub(crate) fn golden(name: &str, text: impl AsRef<str>) {
    let path = "../../../../../snapshots/provision";
    insta::with_settings!({ snapshot_path => path, prepend_module_to_snapshot => false, omit_expression => true }, {
        insta::assert_snapshot!(name, text.as_ref());
    });
}

/// Two machines that exist, with a BMC each.
pub(crate) const EXISTING: &str = r#"
name = "my_cluster"
[[node]]
name = "ha-node-1"
address = "192.168.122.220"
fence = { ip = "10.0.0.11" }
[[node]]
name = "ha-node-2"
address = "192.168.122.222"
fence = { ip = "10.0.0.12" }
[[volume]]
name = "store"
mount = "/srv/store"
[[service]]
address = "192.168.122.230/24"
[fencing]
agent = "fence_ipmilan"
username = "admin"
password = "file:/root/ipmi"
lanplus = "1"
"#;

pub(crate) fn existing() -> Spec {
    Spec::parse(EXISTING).unwrap()
}

/// Two machines that hatui creates: the file of the tutorial.
pub(crate) fn libvirt_spec() -> Spec {
    Spec::parse(include_str!("../../../../../tests/libvirt/cluster.toml")).unwrap()
}

/// A Debian 12 without a cluster, with a blank disk of 4 GiB.
pub(crate) fn blank(spec: &Spec, at: usize) -> Machine {
    blank_with(spec, at, Machine::default())
}

/// The same, with what else a machine has reported.
pub(crate) fn blank_with(spec: &Spec, at: usize, reported: Machine) -> Machine {
    let node = &spec.nodes[at];
    let disk = |path: &str, size| Disk {
        path: path.to_owned(),
        link: format!("/dev/disk/by-id/virtio-{}{at}", &path[5..]),
        serial: format!("{}{at}", &path[5..]),
        size,
        kind: "disk".to_owned(),
        ..Disk::default()
    };
    let mut system = disk("/dev/vda", 20 << 30);
    (system.signatures, system.used) = (vec!["gpt".to_owned()], vec!["/".to_owned()]);
    Machine {
        system: "debian".to_owned(),
        version: "12".to_owned(),
        kernel: "6.1.0-28-cloud-amd64".to_owned(),
        name: node.name.clone(),
        id: format!("{at}").repeat(32),
        boot: format!("boot-{at}"),
        is_root: true,
        clock: Some((Duration::from_millis(2), Duration::from_millis(5))),
        addresses: vec![Address {
            device: "eth0".to_owned(),
            mac: format!("52:54:00:00:00:0{at}"),
            net: IpNet::new(node.address, 24).unwrap(),
        }],
        names: spec.nodes.iter().map(|node| (node.name.clone(), vec![node.address])).collect(),
        disks: vec![system, disk("/dev/vdb", 4 << 30)],
        units: BTreeMap::from([("ssh.service".to_owned(), Unit { enabled: true, active: true })]),
        drbd: Drbd { module: "8.4.11".to_owned(), ..Drbd::default() },
        ..reported
    }
}

/// The facts for machines that already exist.
pub(crate) fn facts(machines: impl IntoIterator<Item = Machine>) -> Facts {
    let pair = |name: &str| KeyPair {
        private: Input::Hidden(format!("PRIVATE {name}\n").into_bytes()),
        public: format!("ssh-ed25519 AAAA{name}"),
    };
    Facts {
        hosts: Vec::new(),
        others: BTreeMap::new(),
        secrets: BTreeMap::new(),
        nodes: machines.into_iter().map(|machine| Probe::Read(Box::new(machine))).collect(),
        fresh: NewKeys {
            logins: vec!["ssh-ed25519 AAAAlogin admin@desk".to_owned()],
            host_keys: (0..4).map(|at| (format!("ha-node-{}", at + 1), pair(&format!("host{at}")))).collect(),
            fence_key: pair("fence"),
            authkey: Input::Hidden(vec![7; 256]),
        },
    }
}

/// A libvirt host without machines.
pub(crate) fn host() -> Host {
    Host {
        machine: Machine { is_root: true, ..Machine::default() },
        kvm: true,
        volumes: BTreeMap::from([("debian-12-genericcloud-amd64.qcow2".to_owned(), 3 << 30)]),
        pool: "/var/lib/libvirt/images".to_owned(),
        network: vec!["192.168.122.1/24".parse::<IpNet>().unwrap()],
        ..Host::default()
    }
}

pub(crate) const FENCE_PROGRAM: &str = include_str!("../../../src/plan/machines/fence.sh");

/// Adds `hatui-fence` to the report of a host.
pub(crate) fn install_fence_program(host: &mut Host) {
    let file = File { text: Some(FENCE_PROGRAM.to_owned()), ..Default::default() };
    host.machine.files.insert("/usr/local/sbin/hatui-fence".to_owned(), file);
}

pub(crate) fn cases_of(quick: u32, long: u32) -> ProptestConfig {
    let is_long = std::env::var_os("HATUI_LONG").is_some_and(|value| value == "1");
    // Each commit is tested with the same situations; the long form takes `PROPTEST_RNG_SEED`, or draws a seed.
    let (cases, rng_seed) =
        if is_long { (long, ProptestConfig::default().rng_seed) } else { (quick, RngSeed::Fixed(1)) };
    ProptestConfig { cases, rng_seed, failure_persistence: None, max_shrink_iters: 500, ..ProptestConfig::default() }
}
