//! The laws for every kind of cluster and of change: a cluster is built from one file, and then changed to another one.

use std::time::Duration;

use hatui::provision::{Draft, Erasure, Level, Spec, State, adopt, plan, plan_erasing};
use hatui::report::{provision_summary, provision_text};
use hatui::sim::machines::{Before, Past, SimulatedMachines};
use proptest::prelude::*;

use super::site::{End, Site};
use super::{START, given, interruption, repair};

/// The name, the features before (`-`: no cluster yet), the features afterwards, and whether a service is interrupted.
const CHANGES: &[(&str, &str, &str, bool)] = &[
    ("three-nodes", "-", "made third volume", false),
    ("installer", "-", "made installer udpu", false),
    ("import", "-", "import", false),
    ("three-copies", "-", "third nine copies", false),
    ("tiebreaker", "-", "third nine tiebreaker", false),
    ("diskless-sbd", "-", "qdevice watchdog", false),
    ("add-node", "made", "made third", false),
    ("add-fourth-node", "third", "third fourth", false),
    ("remove-node", "made third", "made third without-third", false),
    ("remove-node-with-copy", "third", "third without-first", true),
    ("add-copy", "third nine", "third nine copies", false),
    ("add-volume", "made", "made volume", false),
    ("add-volume-and-node", "", "third volume", false),
    ("remove-volume", "volume", "volume without-volume", true),
    ("grow", "made", "made larger", false),
    ("add-link", "", "link", false),
    ("remove-link", "link", "", false),
    ("timeouts", "", "timeouts", false),
    ("node-address", "", "moved", true),
    ("transport", "udpu", "", true),
    ("add-qdevice", "", "qdevice", true),
    ("remove-qdevice", "qdevice", "", true),
    ("remove-tiebreaker", "third nine tiebreaker", "third nine without-third", false),
    ("add-pdus", "", "pdus", false),
    ("remove-pdus", "pdus", "", false),
    ("add-sbd", "", "sbd", true),
    ("remove-sbd", "sbd", "", false),
    ("to-nine", "", "nine", true),
    ("add-unit", "", "unit", false),
    ("remove-unit", "unit", "", true),
    ("add-service-address", "unit no-address", "unit", true),
];

fn part(text: &str) -> Draft {
    Draft::parse(text).unwrap()
}

fn spec(features: &str) -> Spec {
    let is_made = features.contains("made");
    let mut file = part(if is_made { include_str!("../libvirt/cluster.toml") } else { given::EXISTING });
    let text = |text: &str| Some(text.to_owned());
    for feature in features.split_whitespace() {
        match feature {
            "made" => {}
            "third" | "fourth" => {
                let n = file.nodes.len() + 1;
                let node = format!(
                    "[[node]]\nname = 'ha-node-{n}'\naddress = '192.168.122.{}'\nfence.ip = '10.0.0.1{n}'",
                    218 + 2 * n
                );
                file.nodes.extend(part(&node).nodes);
            }
            "without-first" => file.nodes[0].remove = true,
            "without-third" => file.nodes[2].remove = true,
            "volume" => {
                let mut more = part(
                    "[[volume]]\nname = 'db'\nsize = '1 GiB'\nmount = '/srv/db'\n[[service]]\nvolume = 'db'\naddress = '192.168.122.231/24'",
                );
                for node in file.nodes.iter_mut().rev().take(2) {
                    more.volumes[0].nodes.push(node.name.clone());
                    node.disks.extend((!is_made).then(|| ("db".to_owned(), "/dev/disk/by-id/virtio-db".to_owned())));
                }
                file.volumes.extend(more.volumes);
                file.services.extend(more.services);
            }
            "without-volume" => file.volumes[1].remove = true,
            "larger" => file.volumes[0].size = text("6 GiB"),
            "import" => file.nodes[1].disk = text("/dev/vdb"),
            "copies" => file.volumes[0].nodes = file.nodes.iter().map(|node| node.name.clone()).collect(),
            "tiebreaker" => file.volumes[0].tiebreaker = text("ha-node-3"),
            "nine" => file.drbd = part("[drbd]\nversion = '9.2.12'\ngit = 'https://github.com/LINBIT/drbd'").drbd,
            "installer" => {
                file.machines =
                    part("[machines]\nlibvirt = 'qemu:///system'\ninstaller = '/srv/debian-12.iso'").machines;
            }
            "link" => file.nodes.iter_mut().zip(1..).for_each(|(node, n)| node.link = Some(format!("10.0.1.{n}"))),
            "moved" => "192.168.122.122".clone_into(&mut file.nodes[1].address),
            "udpu" => file.corosync.get_or_insert_default().transport = text("udpu"),
            "qdevice" => file.corosync.get_or_insert_default().qdevice = text("192.168.122.228"),
            "timeouts" => {
                (file.corosync.get_or_insert_default().token, file.services[0].timeout) = (Some(8000), Some(300));
            }
            "pdus" => {
                let pdu = |name| {
                    format!("[[fence]]\nname = '{name}'\nagent = 'fence_apc'\nip = '{name}'\npassword = 'env:PDU'\n")
                };
                file.fences = part(&["pdu-a", "pdu-b"].map(pdu).concat()).fences;
            }
            "sbd" => file.sbd = part("sbd.devices = ['/dev/disk/by-id/virtio-shared']").sbd,
            "watchdog" => (file.sbd, file.fencing) = (part("[sbd]").sbd, None),
            "unit" => {
                (file.services[0].units, file.services[0].packages) =
                    (vec!["nginx.service".to_owned()], vec!["nginx".to_owned()]);
            }
            "no-address" => file.services[0].address = None,
            other => panic!("no feature {other}"),
        }
    }
    Spec::parse(&file.text()).unwrap()
}

/// Edits the file, and gives the machines the addresses and disks that it names.
fn edit(site: &mut Site, features: &str) {
    site.spec = spec(features);
    for node in &site.spec.nodes {
        for address in node.link.into_iter().chain([node.address]) {
            site.world.add_address(&node.name, address);
        }
        for disk in node.disks.values().chain(site.spec.sbd.iter().flat_map(|sbd| &sbd.devices)) {
            if let Some((_, serial)) = disk.split_once("virtio-") {
                site.world.add_disk(&node.name, serial, 1 << 30);
            }
        }
    }
    if features.contains("import") {
        site.world.add_files("ha-node-2", "store");
        site.world.confirm("ha-node-2", "/dev/vdb");
        site.allowed = vec![Erasure { keeps: true, ..Erasure::parse("ha-node-2:data-ha-node-2:ext4").unwrap() }];
    }
}

/// The machines with the cluster of one file, and another file.
fn site(before: &str, after: &str, order: u64) -> Site {
    let machine = |(name, n): (&str, u8)| Before {
        name: name.to_owned(),
        address: [192, 168, 122, 218 + 2 * n].into(),
        bmc: format!("10.0.0.1{n}"),
        disk: 4 << 30,
        signatures: Vec::new(),
        packages: Vec::new(),
        past: Past::None,
    };
    let machines: Vec<_> =
        ["ha-node-1", "ha-node-2", "ha-node-3", "ha-node-4", "qnetd"].into_iter().zip(1..).map(machine).collect();
    let world = if after.contains("made") {
        let addresses = machines.into_iter().map(|one| (one.name, one.address)).collect();
        SimulatedMachines::with_host("debian-12-genericcloud-amd64.qcow2", addresses, START)
    } else {
        SimulatedMachines::new(&machines, START)
    };
    let mut site = Site::new(spec(after), world, given::facts([]).fresh, order);
    if before != "-" {
        edit(&mut site, before);
        complete(&mut site);
    }
    edit(&mut site, after);
    site.copy()
}

/// Applies the file; then laws 1, 3, 4 and 5 hold.
fn complete(site: &mut Site) {
    let end = site.apply(None);
    site.world.pass(Duration::from_mins(2));
    assert!(
        end == End::Done && site.world.service().is_ok() && site.world.breaches().is_empty(),
        "{}",
        site.story(&end)
    );
    let facts = site.read();
    for spec in [&site.spec, &Spec::parse(&adopt(&facts).text()).unwrap()] {
        let plan = plan(spec, &facts);
        assert!(
            plan.state() == State::Done && spec.volumes.len() == site.spec.volumes.len(),
            "{}",
            provision_text(spec, &facts, &plan)
        );
    }
    for volume in &site.spec.volumes {
        assert!(site.world.room(&volume.name) > volume.size.map(|size| size / 100 * 99), "{}", site.story(&end));
    }
}

#[test]
fn each_change_says_its_downtime_before() {
    for (name, before, after, is_down) in CHANGES {
        let mut site = site(before, after, 0);
        let (facts, outages) = (site.read(), site.world.outages());
        let plan = plan_erasing(&site.spec, &facts, &site.allowed);
        given::golden(&format!("change-{name}"), provision_summary(&site.spec, &facts, &plan));
        complete(&mut site);
        assert_eq!(plan.checks.iter().any(|check| check.level == Level::Downtime), *is_down, "{name}");
        assert!(*is_down || site.world.outages() == outages, "{name}: a service was stopped");
    }
}

#[test]
fn a_change_that_nobody_named_or_that_is_not_safe_is_refused() {
    let mut text = Vec::new();
    for (before, after, lost) in [
        ("third", "", ""),
        ("volume", "", ""),
        ("", "third fourth", ""),
        ("", "third without-first", ""),
        ("", "larger", ""),
        ("third", "third copies", ""),
        ("third nine copies", "third nine", ""),
        ("", "watchdog", ""),
        ("qdevice", "third", ""),
        ("made", "made larger udpu", ""),
        ("third fourth nine", "third fourth nine copies", ""),
        ("", "moved", "ha-node-2"),
        ("", "qdevice", "qnetd"),
    ] {
        let mut site = site(before, after, 0);
        site.world.cut_power(lost);
        let facts = site.read();
        let mut plan = plan(&site.spec, &facts);
        plan.checks.retain(|check| check.level <= Level::Refused);
        assert!(plan.is_refused(), "{before} to {after}");
        text.push(format!("[{before}] to [{after}]\n{}", hatui::report::checks_text(&plan.checks)));
    }
    given::golden("change-refused", text.join("\n"));
}

proptest! {
    #![proptest_config(ProptestConfig { max_shrink_iters: 0, ..super::cases() })]

    #[test]
    fn law_2_an_interrupted_change_reaches_the_same_end(
        (_, before, after, _) in proptest::sample::select(CHANGES),
        (order, step) in any::<(u64, usize)>(),
        (_, interruption) in interruption(),
    ) {
        let mut site = site(before, after, order);
        let mut other = site.copy();
        complete(&mut other);
        site.apply(Some((step % other.steps(), interruption)));
        repair(&mut site, interruption);
        // Until the copy of a restarted node is connected again, some changes are refused. A minute later none may be.
        let end = site.apply(None);
        prop_assert!(matches!(end, End::Done | End::Refused(_)), "{}", site.story(&end));
        site.world.pass(Duration::from_mins(1));
        complete(&mut site);
        let (found, expected) = (site.result(), other.result());
        // SBD that is not wanted any more runs until the next boot.
        let differs = |line: &&String| !(found.contains(line) && expected.contains(line) || line.contains("sbd.service: enabled: false"));
        let different: Vec<_> = found.iter().chain(&expected).filter(differs).collect();
        prop_assert!(different.is_empty(), "{}\n{different:#?}", site.story(&End::Done));
    }
}
