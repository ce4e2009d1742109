//! The laws for every kind of cluster and of change: a cluster is built from one file, and then changed to another one.

use std::collections::BTreeMap;
use std::sync::Mutex;
use std::time::Duration;

use hatui_base::wire::Exit;
use hatui_provision::draft::Draft;
use hatui_provision::spec::{Secret, Spec};
use hatui_provision::{
    Apply, ApplyOrder, ApplyOutcome, Erasure, Facts, File, Job, Level, Machine, Plan, PlanState, Probe, Step,
    describe_cluster, destroy, plan, plan_erasing, replace,
};
use hatui_sim::machines::{InitialMachine, PriorCluster, SimulatedMachines, StepCompletion, StepFault};
use hatui_ui::report::provision::{provision_summary, provision_text};
use proptest::prelude::*;

use super::deployment::{Deployment, End, HOSTS, Interruption};
use super::{START, interruption, provision_fixtures, repair};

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
    ("add-node-and-host", "made pdus hosts", "made pdus third hosts", false),
    ("remove-node-and-host", "made pdus third hosts", "made pdus third hosts without-third", false),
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
    ("to-nine-from-a-tarball", "", "nine-tarball", true),
    ("to-nine-from-packages", "", "nine-packages", true),
    ("add-xvm", "", "xvm", false),
    ("add-scsi", "", "scsi", true),
    ("pdus-before-the-watchdog", "-", "third pdus diskless", false),
    ("erase", "-", "erase", false),
    ("grow-xfs", "made xfs", "made xfs larger", false),
    ("mount-point", "", "mount", true),
    ("service-address", "", "service-address", true),
    ("transport-and-service-address", "udpu", "service-address", true),
    ("password", "", "password", false),
    ("software-watchdog", "-", "third diskless softdog", false),
    ("add-unit", "", "unit", false),
    ("remove-unit", "unit", "", true),
    ("add-service-address", "unit no-address", "unit", true),
];

fn parse_draft(text: &str) -> Draft {
    Draft::parse(text).unwrap()
}

pub(super) fn spec(features: &str) -> Spec {
    Spec::parse(&draft(features).text()).unwrap()
}

pub(super) fn draft(features: &str) -> Draft {
    let is_made = features.contains("made");
    let mut file =
        parse_draft(if is_made { include_str!("../../libvirt/cluster.toml") } else { provision_fixtures::EXISTING });
    let text = |text: &str| Some(text.to_owned());
    for feature in features.split_whitespace() {
        match feature {
            "made" | "password" | "used" => {}
            "softdog" => file.sbd.get_or_insert_default().softdog = true,
            "third" | "fourth" => {
                let n = file.nodes.len() + 1;
                let node = format!(
                    "[[node]]\nname = 'ha-node-{n}'\naddress = '192.168.122.{}'\nfence.ip = '10.0.0.1{n}'",
                    218 + 2 * n
                );
                file.nodes.extend(parse_draft(&node).nodes);
            }
            "hosts" => {
                let machines = file.machines.as_mut().unwrap();
                (machines.network, machines.gateway) = (text("lan"), text("192.168.122.254"));
                for (node, host) in file.nodes.iter_mut().zip(HOSTS).skip(1) {
                    node.libvirt = Some(format!("qemu+ssh://{host}/system"));
                }
            }
            "without-first" => file.nodes[0].remove = true,
            "without-third" => file.nodes[2].remove = true,
            "volume" => {
                let mut more = parse_draft(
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
            "xfs" => file.volumes[0].filesystem = text("xfs"),
            "mount" => "/srv/other".clone_into(&mut file.volumes[0].mount),
            "service-address" => file.services[0].address = text("192.168.122.240/24"),
            "nine-tarball" => {
                file.drbd = parse_draft(&format!(
                    "[drbd]\nversion = '9.2.12'\ntarball = '/srv/drbd.tgz'\nsha256 = '{:064}'",
                    0
                ))
                .drbd;
            }
            "nine-packages" => file.drbd = parse_draft("[drbd]\nversion = '9.2.12'\npackages = ['drbd-dkms']").drbd,
            "xvm" => {
                file.fences =
                    parse_draft("[[fence]]\nname = 'xvm'\nagent = 'fence_xvm'\nkey_file = 'file:/xvm.key'").fences;
            }
            "scsi" => file.fences = parse_draft("[[fence]]\nname = 'san'\nlevel = 1\nagent = 'fence_scsi'").fences,
            "diskless" => file.sbd = parse_draft("[sbd]").sbd,
            "import" | "erase" => file.nodes[1].disk = text("/dev/vdb"),
            "copies" => {
                file.volumes[0].nodes =
                    file.nodes.iter().filter(|node| !node.remove).map(|node| node.name.clone()).collect();
            }
            "tiebreaker" => file.volumes[0].tiebreaker = text("ha-node-3"),
            "nine" => {
                file.drbd = parse_draft("[drbd]\nversion = '9.2.12'\ngit = 'https://github.com/LINBIT/drbd'").drbd;
            }
            "installer" => {
                file.machines = parse_draft(
                    "[machines]\nlibvirt = 'qemu:///system'\ninstaller = '/var/lib/libvirt/images/debian-12.iso'",
                )
                .machines;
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
                file.fences = parse_draft(&["pdu-a", "pdu-b"].map(pdu).concat()).fences;
            }
            "sbd" => file.sbd = parse_draft("sbd.devices = ['/dev/disk/by-id/virtio-shared']").sbd,
            "watchdog" => (file.sbd, file.fencing) = (parse_draft("[sbd]").sbd, None),
            "unit" => {
                (file.services[0].units, file.services[0].packages) =
                    (vec!["nginx.service".to_owned()], vec!["nginx".to_owned()]);
            }
            "no-address" => file.services[0].address = None,
            other => panic!("no feature {other}"),
        }
    }
    file
}

/// Edits the file, and gives the machines the addresses and disks that it names.
pub(super) fn edit(deployment: &mut Deployment, features: &str) {
    deployment.spec = spec(features);
    for node in &deployment.spec.nodes {
        for address in node.link.into_iter().chain([node.address]) {
            deployment.world.add_address(&node.name, address);
        }
        for disk in node.disks.values().chain(deployment.spec.sbd.iter().flat_map(|sbd| &sbd.devices)) {
            if let Some((_, serial)) = disk.split_once("virtio-") {
                deployment.world.add_disk(&node.name, serial, 1 << 30);
            }
        }
    }
    if features.contains("password") {
        deployment.secret = b"another secret";
    }
    if features.contains("softdog") {
        deployment.world.remove_watchdogs();
    }
    if features.contains("erase") {
        deployment.world.add_signature("ha-node-2", "/dev/vdb", "gpt");
        deployment.world.confirm("ha-node-2", "/dev/vdb");
        deployment.allowed.extend(Erasure::parse("ha-node-2:data-ha-node-2:gpt"));
    }
    if features.contains("import") {
        deployment.world.add_files("ha-node-2", "store");
        deployment.world.confirm("ha-node-2", "/dev/vdb");
        deployment.allowed = vec![Erasure { keeps: true, ..Erasure::parse("ha-node-2:data-ha-node-2:ext4").unwrap() }];
    }
}

/// The machines with the cluster of one file, and another file.
pub(super) fn simulate(before: &str, after: &str, order: u64) -> Deployment {
    /// Many fixed cases begin with the same cluster. Each random one has its own order.
    static BUILT: Mutex<BTreeMap<Origin, Deployment>> = Mutex::new(BTreeMap::new());

    let image = if after.contains("installer") { "debian-12.iso" } else { "debian-12-genericcloud-amd64.qcow2" };
    let origin = Origin { features: before.to_owned(), image: after.contains("made").then_some(image), order };
    let known = BUILT.lock().unwrap().get(&origin).map(Deployment::copy);
    let mut deployment = known.unwrap_or_else(|| {
        let built = build(&origin);
        if order == 0 {
            BUILT.lock().unwrap().insert(origin, built.copy());
        }
        built
    });
    edit(&mut deployment, after);
    deployment.copy()
}

/// What decides the cluster before a change.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Origin {
    /// `-`: no cluster yet.
    features: String,
    /// The file on the libvirt hosts; `None`: the machines exist.
    image: Option<&'static str>,
    order: u64,
}

fn build(origin: &Origin) -> Deployment {
    let machine = |(name, n): (&str, u8)| InitialMachine {
        name: name.to_owned(),
        address: [192, 168, 122, 218 + 2 * n].into(),
        bmc: format!("10.0.0.1{n}"),
        disk: 4 << 30,
        signatures: Vec::new(),
        packages: Vec::new(),
        past: PriorCluster::None,
    };
    let machines: Vec<_> =
        ["ha-node-1", "ha-node-2", "ha-node-3", "ha-node-4", "qnetd"].into_iter().zip(1..).map(machine).collect();
    let world = if let Some(image) = origin.image {
        let addresses = machines.into_iter().map(|one| (one.name, one.address)).collect();
        SimulatedMachines::with_hosts(&HOSTS, image, addresses, START)
    } else {
        SimulatedMachines::new(&machines, START)
    };
    let mut deployment = Deployment::new(spec(""), world, provision_fixtures::facts([]).fresh, origin.order);
    if origin.features != "-" {
        edit(&mut deployment, &origin.features);
        apply_and_check(&mut deployment);
    }
    deployment
}

/// Applies the file; then laws 1, 3, 4 and 5 hold.
pub(super) fn apply_and_check(deployment: &mut Deployment) {
    let end = deployment.apply(None);
    deployment.world.advance(Duration::from_mins(2));
    assert!(
        end == End::Done && deployment.world.service().is_ok() && deployment.world.violations().is_empty(),
        "{}",
        deployment.history(&end)
    );
    let facts = deployment.read();
    for spec in [&deployment.spec, &Spec::parse(&describe_cluster(&facts).text()).unwrap()] {
        let plan = plan(spec, &facts);
        assert!(
            plan.state() == PlanState::Done && spec.volumes.len() == deployment.spec.volumes.len(),
            "{}",
            provision_text(spec, &facts, &plan)
        );
    }
    for volume in &deployment.spec.volumes {
        assert!(
            deployment.world.filesystem_size(&volume.name) > volume.size.map(|size| size / 100 * 99),
            "{}",
            deployment.history(&end)
        );
    }
}

#[test]
fn plan_announces_downtime_of_each_change() {
    for (name, before, after, is_down) in CHANGES {
        let mut deployment = simulate(before, after, 0);
        let (facts, outages) = (deployment.read(), deployment.world.outages());
        let plan = plan_erasing(&deployment.spec, &facts, &deployment.allowed);
        provision_fixtures::golden(&format!("change-{name}"), provision_summary(&deployment.spec, &facts, &plan));
        apply_and_check(&mut deployment);
        assert_eq!(plan.checks.iter().any(|check| check.level == Level::Downtime), *is_down, "{name}");
        assert!(*is_down || deployment.world.outages() == outages, "{name}: a service was stopped");
    }
}

#[test]
fn implicit_or_unsafe_change_is_refused() {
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
        let mut deployment = simulate(before, after, 0);
        deployment.world.cut_power(lost);
        let facts = deployment.read();
        let mut plan = plan(&deployment.spec, &facts);
        plan.checks.retain(|check| check.level <= Level::Refused);
        assert!(plan.is_refused(), "{before} to {after}");
        text.push(format!("[{before}] to [{after}]\n{}", hatui_ui::report::provision::checks_text(&plan.checks)));
    }
    provision_fixtures::golden("change-refused", text.join("\n"));
}

/// Law 2: interrupts a change at one of its steps, and completes it.
fn assert_resumed(before: &str, after: &str, order: u64, step: usize, interruption: Interruption) {
    let mut deployment = simulate(before, after, order);
    let mut other = deployment.copy();
    apply_and_check(&mut other);
    deployment.apply(Some((step % other.steps(), interruption)));
    repair(&mut deployment, interruption);
    // Until the copy of a restarted node is connected again, some changes are refused. A minute later none may be.
    let end = deployment.apply(None);
    assert!(matches!(end, End::Done | End::Refused(_)), "{}", deployment.history(&end));
    deployment.world.advance(Duration::from_mins(1));
    apply_and_check(&mut deployment);
    let (found, expected) = (deployment.final_state(), other.final_state());
    // SBD that is not wanted any more runs until the next boot.
    let differs = |line: &&String| {
        !(found.contains(line) && expected.contains(line) || line.contains("sbd.service: enabled: false"))
    };
    let different: Vec<_> = found.iter().chain(&expected).filter(differs).collect();
    assert!(different.is_empty(), "{}\n{different:#?}", deployment.history(&End::Done));
}

/// An interrupted run: the node that also loses power, the step, and the interruption.
type Accident = (Option<usize>, (usize, Interruption));

/// Laws 4 and 5: a change with accidents, in which one of the new disks may be used by someone else.
fn assert_no_loss(before: &str, after: &str, order: u64, disk: Option<usize>, accidents: &[Accident]) {
    let mut deployment = simulate(before, after, order);
    let facts = deployment.read();
    let steps = plan_erasing(&deployment.spec, &facts, &deployment.allowed).steps;
    let disks: Vec<_> = steps
        .iter()
        .filter_map(|step| match &step.job {
            Job::Erase(blank, _) => Some((step.place.name(&deployment.spec).to_owned(), blank.path.as_str())),
            _ => None,
        })
        .collect();
    let used = disk.and_then(|at| disks.get(at.checked_rem(disks.len())?));
    if used.is_some_and(|(node, path)| deployment.world.add_signature(node, path, "LVM2_member")) {
        let end = deployment.apply(None);
        assert!(matches!(end, End::Refused(_)), "{used:?}: {}", deployment.history(&end));
    }
    for &(node, (step, interruption)) in accidents {
        deployment.apply(Some((step % steps.len(), interruption)));
        if let Some(at) = node {
            deployment.world.cut_power(&deployment.spec.nodes[at % deployment.spec.nodes.len()].name);
        }
        // The service writes.
        deployment.world.advance(Duration::from_mins(1));
        deployment.read();
        repair(&mut deployment, interruption);
    }
    let end = deployment.apply(None);
    assert!(deployment.world.violations().is_empty(), "{}", deployment.history(&end));
}

proptest! {
    #![proptest_config(ProptestConfig { max_shrink_iters: 0, ..super::cases() })]

    #[test]
    fn law_2_an_interrupted_change_reaches_the_same_end(
        (_, before, after, _) in proptest::sample::select(CHANGES),
        (order, step) in any::<(u64, usize)>(),
        (_, interruption) in interruption(),
    ) {
        assert_resumed(before, after, order, step, interruption);
    }

    #[test]
    fn laws_4_and_5_hold_in_a_change_with_a_used_disk_and_power_cuts(
        (_, before, after, _) in proptest::sample::select(CHANGES),
        (order, disk) in any::<(u64, Option<usize>)>(),
        accidents in proptest::collection::vec((any::<Option<usize>>(), interruption()), 1..3),
    ) {
        assert_no_loss(before, after, order, disk, &accidents);
    }
}

#[test]
fn conversion_goes_on_after_a_failure_while_the_cluster_is_stopped() {
    for (order, step, fault) in [
        (3_274_858_481_549_480_883, 8_901_681_576_053_898_800, StepFault::Fails),
        (9_379_813_649_514_622_644, 11_149_798_546_833_151_952, StepFault::FullDisk),
    ] {
        assert_resumed("", "nine-tarball", order, step, Interruption::Fault(fault));
    }
}

/// Both complete copies lose power, one after the other, and the older one returns first.
#[test]
fn incomplete_third_copy_gives_no_quorum() {
    let cut = |completion| Interruption::Fault(StepFault::PowerCut(completion));
    let accidents =
        [(Some(1_617_444_970_439_996_800), (21, cut(StepCompletion::No))), (None, (61, cut(StepCompletion::Half)))];
    assert_no_loss("third nine", "third nine copies", 5_832_844_642_045_817_941, None, &accidents);
}

/// The plan after a change of the facts instead of the file.
pub(super) fn replanned(before: &str, after: &str, change: impl FnOnce(&mut Facts)) -> Plan {
    let mut deployment = simulate(before, after, 0);
    let mut facts = deployment.read();
    change(&mut facts);
    plan(&deployment.spec, &facts)
}

pub(super) fn node(facts: &mut Facts, at: usize) -> &mut Machine {
    let Probe::Read(machine) = &mut facts.nodes[at] else { panic!("it was read") };
    machine
}

#[test]
fn only_first_service_marks_cluster_as_new() {
    let is_new = |before, after| replanned(before, after, |_| ()).is_new;
    assert_eq!([is_new("-", "made"), is_new("", "volume")], [true, false]);
}

#[test]
fn a_changed_password_is_tested_before_it_replaces_the_old_one() {
    let with = |is_same: bool| {
        replanned("", "", |facts| {
            let old = node(facts, 0).files["/etc/hatui/fence-ha-node-2.password"].sum.clone();
            node(facts, 0).failed.push("fence-ha-node-2".to_owned());
            facts.secrets.insert(Secret::File("/root/ipmi".to_owned()), if is_same { old } else { "new".to_owned() });
        })
    };
    assert_eq!(with(true).state(), PlanState::Done);
    let plan = with(false);
    let steps: Vec<_> = plan.steps.iter().filter_map(|step| step.description.strip_prefix("ha-node-1: ")).collect();
    let (path, test) = ("/etc/hatui/fence-ha-node-2.password", "test the fence device fence-ha-node-2");
    let (cleanup, wait) = ("clean up fence-ha-node-2", "wait until fence-ha-node-2 runs");
    let [new, old, remove] = [format!("write {path}-new"), format!("write {path}"), format!("remove {path}-new")];
    let mark = "/etc/hatui/due-cleanup-fence-ha-node-2";
    let [due, settled] = [format!("write {mark}"), format!("remove {mark}")];
    assert_eq!(steps, [&due, &new, test, &old, &remove, cleanup, wait, &settled]);
    assert!(format!("{:?}", plan.steps[2].job).contains(&format!("password_script=cat {path}-new")));
    let resumed = replanned("", "", |facts| drop(node(facts, 0).files.insert(mark.to_owned(), File::default())));
    assert!(resumed.steps[0].description.ends_with(cleanup), "{resumed:?}");
}

#[test]
fn service_that_cannot_start_refuses_apply() {
    let plan =
        replanned("unit", "unit", |facts| node(facts, 0).failed = ["store-nginx", "other"].map(str::to_owned).into());
    let critical: Vec<_> = plan.checks.iter().filter(|check| check.level == Level::Critical).collect();
    assert!(matches!(critical[..], [check] if check.what.starts_with("store-nginx Stopped")), "{plan:?}");
    let mut apply = Apply::new(Vec::new(), std::sync::Arc::new(move |_| plan.clone()));
    apply.read(&Facts::default(), START);
    assert!(matches!(apply.outcome(), Some(ApplyOutcome::Refused(_))));
}

#[test]
fn connection_timeout_names_required_ports() {
    for (description, port) in [("wait for quorum", "UDP 5405"), ("wait until store is connected", "TCP from 7788")] {
        let mut plan = replanned("-", "", |_| ());
        plan.steps.retain(|step| step.description.ends_with(description));
        plan.steps.truncate(1);
        plan.steps[0].after.clear();
        let mut apply = Apply::new(Vec::new(), std::sync::Arc::new(move |_| plan.clone()));
        let [ApplyOrder::Run { tag, .. }] = apply.read(&Facts::default(), START)[..] else { panic!("{description}") };
        apply.ended(tag, &Exit::Code(1), "", START);
        assert!(
            matches!(apply.outcome(), Some(ApplyOutcome::Failed(why)) if why.contains(port)),
            "{:?}",
            apply.outcome()
        );
    }
}

#[test]
fn foreign_disk_is_neither_attached_nor_deleted() {
    let mut deployment = simulate("made", "made volume", 0);
    let mut facts = deployment.read();
    let Probe::Read(host) = &mut facts.hosts[0] else { panic!("it was read") };
    host.volumes.insert("ha-node-1-db.qcow2".to_owned(), 1 << 30);
    for plan in [plan(&deployment.spec, &facts), destroy(&deployment.spec, &facts, &["db".to_owned()])] {
        let is_touched = |step: &Step| format!("{:?}", step.job).contains("ha-node-1-db.qcow2");
        assert!(plan.is_refused() && !plan.steps.iter().any(is_touched), "{plan:?}");
    }
}

#[test]
fn an_old_machine_stays_if_the_new_one_would_be_refused() {
    let mut deployment = simulate("made", "made", 0);
    deployment.world.cut_power("ha-node-2");
    deployment.renew_keys();
    let mut facts = deployment.read();
    assert_eq!(replace(&deployment.spec, &facts, "ha-node-2").unwrap().state(), PlanState::Due);
    "StandAlone".clone_into(&mut node(&mut facts, 0).drbd.replicas.get_mut("store").unwrap().connection);
    assert_eq!(replace(&deployment.spec, &facts, "ha-node-2").unwrap().state(), PlanState::Refused);
}

#[test]
fn a_new_machine_is_made_before_it_needs_the_disk_of_sbd() {
    let plan = replanned("-", "made sbd", |_| ());
    assert!(!plan.is_refused() && plan.checks.iter().any(|check| check.what.contains("no disk")), "{plan:?}");
}

#[test]
fn foreign_resources_refuse_plan() {
    let plan = replanned("-", "", |facts| {
        node(facts, 0).cib = Some("<configuration><primitive id='x'/></configuration>".to_owned());
    });
    assert!(plan.is_refused() && plan.checks[0].what.contains("hatui did not configure"), "{plan:?}");
}

#[test]
fn the_service_stops_before_its_copies_are_disconnected() {
    let mut deployment = simulate("", "", 0);
    let mut facts = deployment.read();
    assert_eq!(destroy(&deployment.spec, &facts, &[]).steps[2].description, "ha-node-1: stop all services");
    node(&mut facts, 1).drbd.replicas.clear();
    let warning = &destroy(&deployment.spec, &facts, &[]).checks[0];
    assert!(warning.node.as_deref() == Some("ha-node-1") && warning.what.contains("newest data"), "{warning:?}");
}
