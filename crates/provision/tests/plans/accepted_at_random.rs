//! Whatever `plan` accepts, `drbdadm`, `corosync` and `crm_verify` accept: cluster files with awkward names and values.

use std::cell::Cell;

use hatui_base::wire::Argv;
use hatui_provision::spec::Spec;
use hatui_provision::{Address, Disk, Facts, Input, Job, Unit, plan};
use hatui_test_harness::{Sandbox, require_command};
use ipnet::IpNet;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use proptest::test_runner::TestRunner;

use crate::support::fixtures::cases_of;
use crate::support::fixtures::{blank, facts};
use crate::support::in_sandbox::InSandbox as _;

const NODES: [&str; 12] =
    ["a", "A-1", "n2", "N2", "n.example.org", "net", "on", "host", "group", "fs", "b-level-1", "watchdog"];
/// Some begin like the ids of others.
const VOLUMES: [&str; 12] =
    ["v", "v-fs", "v-drbd", "v-ip", "V", "fence", "fence-a", "cib", "r_0", "path", "size", "hatui"];
const UNITS: [&str; 9] = ["fs", "ip", "group", "clone", "fs-fs", "php8.2-fpm", "pg@15-main", "pg_15-main", "a:b"];
const MOUNTS: [&str; 3] = ["/srv/", "/mnt/a+b@c=d:", "/var/lib/x.y/"];
const MORE: [&str; 5] = [
    "",
    "[drbd]\nversion = '9.2.12'\npackages = ['drbd-dkms']",
    "[failover]\nalert = '/opt/a+b/page'\nmigration-threshold = 0\nfailure-timeout = '1d'",
    "[failover]\nwrite-check = true\nreplication = 'address'",
    "[corosync]\ntoken = '60s'",
];

fn cluster_file() -> impl Strategy<Value = String> {
    let names = (select(&VOLUMES[..]), subsequence(&NODES[..], 2), subsequence(&VOLUMES[..], 1..=2));
    let service = (subsequence(&UNITS[..], 0..=2), select(&MOUNTS[..]));
    let network = (select(&["10.0.0.", "fd00::"][..]), any::<bool>());
    (names, service, network, select(&MORE[..])).prop_map(|((name, nodes, volumes), (units, mount), (net, has_link), more)| {
        let mut parts = vec![format!("name = '{name}'\n[fencing]\nagent = 'fence_ipmilan'\n{more}\n")];
        for (node, n) in nodes.iter().zip(1..) {
            let link = if has_link { format!("link = '10.0.1.{n}'") } else { String::new() };
            let disks: Vec<_> = volumes.iter().zip(["b", "c"]).map(|(name, disk)| format!("{name} = '/dev/vd{disk}'")).collect();
            let disks = disks.join(", ");
            parts.push(format!("[[node]]\nname = '{node}'\naddress = '{net}{n}'\nfence.ip = 'bmc-{n}'\ndisks = {{ {disks} }}\n{link}\n"));
        }
        for (volume, n) in volumes.iter().zip(1..) {
            let units = if n == 1 { &units[..] } else { &[] };
            parts.push(format!("[[volume]]\nname = '{volume}'\nmount = '{mount}{n}'\n"));
            parts.push(format!("[[service]]\nvolume = '{volume}'\naddress = '{net}1{n}/24'\nunits = {units:?}\n"));
        }
        parts.concat()
    })
}

/// Blank machines with all that a file names.
fn machines(spec: &Spec) -> Facts {
    facts([0, 1].map(|at| {
        let mut machine = blank(spec, at);
        let name = |text: &str| text.replace("vdb", "vdc");
        let first = machine.disks[1].clone();
        machine.disks.push(Disk {
            path: name(&first.path),
            link: name(&first.link),
            serial: name(&first.serial),
            ..first
        });
        let card = |address| Address {
            device: "eth1".to_owned(),
            mac: format!("52:54:00:00:01:0{at}"),
            net: IpNet::new(address, 24).unwrap(),
        };
        machine.addresses.extend(spec.nodes[at].link.map(card));
        let units = spec.volumes.iter().flat_map(|volume| &volume.service.units);
        machine.units.extend(units.map(|unit| (unit.clone(), Unit::default())));
        machine
    }))
}

#[test]
fn real_tools_accept_whatever_the_plan_accepts() {
    let Some(sandbox) = Sandbox::start()
        .filter(|_| require_command(&["crm_verify", "--version"]) && require_command(&["drbdadm", "--version"]))
    else {
        return;
    };
    sandbox.shell(
        "mkdir -p /etc/hatui; echo 0123abcd >/etc/hatui/drbd-secret; head -c 256 /dev/urandom >/etc/corosync/authkey",
    );
    let config = cases_of(hatui_test_harness::case_count(16, 40), 2000);
    let fewest = config.cases.min(40) / 8;
    let accepted = Cell::new(0);
    let check = |text: String| {
        let Ok(spec) = Spec::parse(&text) else { return Ok(()) };
        let plan = plan(&spec, &machines(&spec));
        if plan.is_refused() {
            return Ok(());
        }
        accepted.set(accepted.get() + 1);
        sandbox.shell("cibadmin --empty >/run/cib.xml; rm -f /etc/drbd.d/*.res");
        for step in &plan.steps {
            let (job, Input::Text(text)) = (&step.job, step.job.input()) else { continue };
            let (code, output) = match job {
                Job::Write { path, .. } if path.contains("corosync.conf") || path.contains("drbd.d") => {
                    sandbox.step(job, text)
                }
                Job::Run(argv, _) if argv.program() == "cibadmin" => {
                    let on_file = Argv::new("env").arg("CIB_file=/run/cib.xml").args(argv.as_slice().iter().cloned());
                    sandbox.run(&on_file, text.as_bytes())
                }
                _ => continue,
            };
            prop_assert_eq!(code, Some(0), "{}: {}", step.description, output);
        }
        let (node, module) = (&spec.nodes[0], if spec.module.is_some() { "9.2.12" } else { "8.4.11" });
        let (name, addresses) = (&node.name, node.link.into_iter().chain([node.address]));
        let addresses =
            addresses.map(|address| format!("ip address add {address} dev lo; ")).collect::<Vec<_>>().concat();
        sandbox.shell(&format!(
            "export __DRBD_NODE__={name} DRBD_DRIVER_VERSION_OVERRIDE={module}; \
             unshare -n sh -ec 'ip link set lo up; {addresses} corosync -t; drbdadm dump all' && crm_verify -V -x /run/cib.xml"
        ));
        Ok(())
    };
    if let Err(failure) = TestRunner::new(config).run(&cluster_file(), check) {
        panic!("{failure}");
    }
    assert!(accepted.get() >= fewest, "only {} files were accepted", accepted.get());
}
