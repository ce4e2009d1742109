//! Ordinary mistakes, one at a time: what hatui answers. The laws only show that nothing is lost.

use std::sync::Arc;

use hatui_base::wire::{Argv, Exit};
use hatui_provision::draft::Draft;
use hatui_provision::spec::Spec;
use hatui_provision::{
    Apply, ApplyOrder, ApplyOutcome, Facts, File, Input, Job, Level, Plan, PlanState, destroy, plan, plan_erasing,
};
use hatui_sim::machines::{HOST, ReadFault};
use hatui_ui::report::overview_text;
use hatui_ui::report::provision::{checks_text, provision_text};

use super::START;
use super::changes::{apply_and_check, draft, node, replanned, simulate};
use super::deployment::{End, Interruption, Task};
use super::operator::{Mishap, Move, Operator, Round, Slip, Transcript};

/// The first node is the subject.
fn play(features: &str, mishap: Mishap, slip: Slip, command: Move) -> Transcript {
    Operator::of(features).play(Round { subject: 0, mishap, slip, command, runs_fixes: false })
}

#[track_caller]
pub(super) fn assert_has(plan: &Plan, level: Level, text: &str) {
    let is_there =
        plan.checks.iter().any(|check| check.level == level && format!("{} {}", check.what, check.fix).contains(text));
    assert!(is_there, "no {level:?} with `{text}`:\n{}", checks_text(&plan.checks));
}

/// The plan for a running cluster, after an edit of its file.
fn plan_after(features: &str, edit: impl FnOnce(&mut Draft)) -> Plan {
    let (mut deployment, mut file) = (Operator::of(features).deployment, draft(features));
    edit(&mut file);
    deployment.spec = Spec::of(&file).unwrap();
    let facts = deployment.read();
    plan(&deployment.spec, &facts)
}

/// All that the steps write or send, except secrets.
fn written(features: &str, edit: impl FnOnce(&mut Draft)) -> String {
    let (mut deployment, mut file) = (simulate("-", features, 0), draft(features));
    edit(&mut file);
    let (spec, facts) = (Spec::of(&file).unwrap(), deployment.read());
    let steps = plan(&spec, &facts).steps;
    steps
        .iter()
        .filter_map(|step| if let Input::Text(text) = step.job.input() { Some(text.as_str()) } else { None })
        .collect()
}

#[test]
fn survivor_of_a_quorum_must_be_shown_to_be_current() {
    for (mishap, command) in
        [(Mishap::NewestCopyDies, Move::ReplaceSubject), (Mishap::NewestCopyIsSwapped, Move::Apply)]
    {
        let transcript = play("made third nine tiebreaker", mishap, Slip::None, command);
        assert!(transcript.plan.is_refused(), "{}", checks_text(&transcript.plan.checks));
    }
}

#[test]
fn old_disk_of_a_replaced_node_is_deleted_only_after_the_resync() {
    let Transcript { ran, outcome, plan } = play("made", Mishap::NodeDies, Slip::None, Move::ReplaceSubject);
    assert_eq!(outcome, Some(ApplyOutcome::Done), "{}", checks_text(&plan.checks));
    let position = |text: &str| ran.iter().position(|step| step.description.contains(text)).expect(text);
    let order = ["aside as ha-node-1-store.replaced-", "start the machine", "delete its old disk"].map(position);
    assert!(order.is_sorted(), "{order:?}");
}

#[test]
fn old_disk_that_another_machine_uses_stays() {
    let mut deployment = Operator::of("made").deployment;
    deployment.world.cut_power("ha-node-1");
    deployment.world.advance(std::time::Duration::from_mins(1));
    deployment.renew_keys();
    deployment.task = Task::Replace(0);
    assert_eq!(deployment.apply(Some((20, Interruption::Killed))), End::Interrupted);
    let facts = deployment.read();
    let aside = facts.host(0).unwrap().volumes.keys().find(|name| name.contains(".replaced-")).unwrap();
    let path = format!("/var/lib/libvirt/images/{aside}");
    let attach = Argv::new("virsh").args(["-c", "qemu:///system", "attach-disk", "ha-node-2", &path, "vdx"]);
    let attach = attach.args(["--subdriver", "qcow2", "--serial", "look", "--persistent"]);
    assert_eq!(deployment.world.run(HOST, &attach, b"").0, Exit::Code(0));
    deployment.task = Task::Apply;
    let end = deployment.apply(None);
    assert!(deployment.history(&end).contains("stays: ha-node-2 uses it"), "{}", deployment.history(&end));
    assert!(deployment.read().host(0).unwrap().volumes.contains_key(aside));
}

#[test]
fn confirmed_downtime_covers_no_other() {
    let mut first = replanned("", "mount", |_| ());
    first.steps.truncate(1);
    let second = replanned("", "moved", |_| ());
    let mut apply = Apply::new(
        Vec::new(),
        Arc::new(move |facts| if facts.nodes.is_empty() { first.clone() } else { second.clone() }),
    );
    let [ApplyOrder::Run { tag, .. }] = apply.read(&Facts::default(), START)[..] else { panic!("one step runs") };
    apply.ended(tag, &Exit::Code(0), "", START);
    apply.read(&simulate("-", "", 0).read(), START);
    let Some(ApplyOutcome::Refused(checks)) = apply.outcome() else { panic!("{:?}", apply.outcome()) };
    assert!(checks_text(checks).contains("this downtime was not in the plan"));
}

#[test]
fn second_file_with_the_same_names_destroys_nothing() {
    for mishap in [Mishap::Nothing, Mishap::AllAreOff] {
        let plan = play("made", mishap, Slip::SecondFile, Move::Destroy).plan;
        assert_has(&plan, Level::Refused, "has the address 192.168.122.220, not 192.168.122.120");
    }
}

/// The removal by another file, on the host of a running cluster.
fn removal_by(edit: impl FnOnce(&mut Draft)) -> Plan {
    let (mut deployment, mut file) = (Operator::of("made").deployment, draft("made third"));
    file.nodes.iter_mut().for_each(|node| node.address = node.address.replace(".22", ".12"));
    edit(&mut file);
    deployment.spec = Spec::of(&file).unwrap();
    let facts = deployment.read();
    destroy(&deployment.spec, &facts, &[])
}

#[test]
fn file_of_another_cluster_leaves_the_fencing_of_this_one() {
    assert_eq!(removal_by(|file| file.name.push('2')).steps, []);
}

#[test]
fn removed_node_is_not_known_by_its_name_alone() {
    let plan = removal_by(|file| {
        file.nodes[0].remove = true;
        file.nodes[1].name.push('b');
    });
    assert_has(&plan, Level::Refused, "has the address 192.168.122.220, not 192.168.122.120");
}

#[test]
fn dead_disk_does_not_keep_a_cluster_from_being_destroyed() {
    for features in ["", "made"] {
        let mut deployment = Operator::of(features).deployment;
        let mut facts = deployment.read();
        node(&mut facts, 1).unread.push(("replica-store".to_owned(), "/dev/vdb: unreadable".to_owned()));
        assert!(plan(&deployment.spec, &facts).is_refused());
        let removal = destroy(&deployment.spec, &facts, &[]);
        assert!(!removal.is_refused(), "{}", checks_text(&removal.checks));
    }
}

#[test]
fn files_of_a_new_package_do_not_stop_the_run() {
    let mut deployment = simulate("-", "unit", 0);
    let facts = deployment.read();
    let steps = plan(&deployment.spec, &facts).steps;
    for step in steps.iter().filter(|step| step.description.ends_with("write /etc/hatui/due-mount-store")) {
        deployment.run(step);
    }
    deployment.world.fill_folder("ha-node-1", "/srv/store");
    let facts = deployment.read();
    let plan = plan(&deployment.spec, &facts);
    assert_has(&plan, Level::Warning, "hides the files that the new packages have put into /srv/store");
    assert!(!plan.is_refused());
}

#[test]
fn failover_test_follows_only_new_machines_with_a_new_file_system() {
    for (features, is_tested) in [("made", true), ("", false), ("import", false)] {
        let mut deployment = simulate("-", features, 0);
        let facts = deployment.read();
        let plan = plan_erasing(&deployment.spec, &facts, &deployment.allowed);
        let summary = overview_text(&deployment.spec, &facts, &plan, plan.is_new);
        assert_eq!((plan.is_new, summary.contains("by its failover test")), (is_tested, is_tested), "{summary}");
    }
}

#[test]
fn new_machine_needs_an_address_and_a_gateway_that_work() {
    let (mut deployment, mut file) = (simulate("-", "made", 0), draft("made"));
    "192.168.122.255".clone_into(&mut file.nodes[0].address);
    file.machines.as_mut().unwrap().gateway = Some("10.9.9.9".to_owned());
    let plan = plan(&Spec::of(&file).unwrap(), &deployment.read());
    assert_has(&plan, Level::Refused, "192.168.122.255 is the address of the network or its broadcast");
    assert_has(&plan, Level::Refused, "the gateway 10.9.9.9 is not in the network");
}

#[test]
fn volume_is_not_mounted_over_files() {
    let plan = play("", Mishap::Nothing, Slip::MountOnFiles, Move::Apply).plan;
    assert_has(&plan, Level::Refused, "/var/lib/mysql is not empty");
    assert_has(&plan, Level::Refused, "mv /var/lib/mysql /var/lib/mysql.old");
}

#[test]
fn unit_that_runs_already_is_a_downtime() {
    let plan = replanned("", "unit", |facts| {
        let machine = node(facts, 0);
        let running = machine.units["ssh.service"];
        machine.units.insert("nginx.service".to_owned(), running);
        machine.packages.insert("nginx".to_owned(), "1.22".to_owned());
    });
    assert_has(&plan, Level::Downtime, "nginx.service runs");
}

#[test]
fn unit_that_runs_on_a_joining_node_is_stopped_first() {
    let plan = replanned("third nine unit", "third nine unit copies", |facts| {
        let machine = node(facts, 2);
        let running = machine.units["ssh.service"];
        machine.units.insert("nginx.service".to_owned(), running);
        machine.packages.insert("nginx".to_owned(), "1.22".to_owned());
        machine.online.clear();
    });
    assert_has(&plan, Level::Downtime, "nginx.service runs");
    let stops = Job::Run(Argv::new("systemctl").args(["disable", "--now", "nginx.service"]), Input::Empty);
    assert!(plan.steps.iter().any(|step| step.job == stops));
}

#[test]
fn drbd_service_stays_for_a_foreign_resource() {
    let text = "resource old { device /dev/drbd5; disk /dev/vdx; on ha-node-1 { address 10.1.1.1:7000; } }";
    let plan = replanned("-", "", |facts| {
        let file = File { text: Some(text.to_owned()), ..File::default() };
        node(facts, 0).files.insert("/etc/drbd.d/old.res".to_owned(), file);
    });
    assert_has(&plan, Level::Warning, "drbd.service stays enabled for old");
    let disabled: Vec<_> =
        plan.steps.iter().filter_map(|step| step.description.strip_suffix(": leave DRBD to Pacemaker")).collect();
    assert_eq!(disabled, ["ha-node-2"]);
}

#[test]
fn three_copies_write_only_to_two_complete_ones() {
    let option = "quorum-minimum-redundancy 2";
    assert!(written("third nine copies", |_| ()).contains(option));
    assert!(!written("third nine tiebreaker", |_| ()).contains(option));
    // With one complete copy, the service could not start before the end of the first resync.
    let mut deployment = simulate("-", "third nine copies import", 0);
    let facts = deployment.read();
    let first = plan_erasing(&deployment.spec, &facts, &deployment.allowed);
    assert!(!provision_text(&deployment.spec, &facts, &first).contains(option));
    apply_and_check(&mut deployment);
    assert!(node(&mut deployment.read(), 0).files["/etc/drbd.d/store.res"].text.as_ref().unwrap().contains(option));
}

#[test]
fn machine_with_a_snapshot_keeps_its_backing_files() {
    let applied = play("made", Mishap::Overlays, Slip::None, Move::Apply).plan;
    assert_eq!(applied.state(), PlanState::Done, "{}", checks_text(&applied.checks));
    let destroyed = play("made", Mishap::Overlays, Slip::None, Move::Destroy).plan;
    assert_has(&destroyed, Level::Refused, "virsh blockcommit ha-node-1 vda");
    assert!(!checks_text(&[applied.checks, destroyed.checks].concat()).contains("vol-delete"));
}

#[test]
fn machines_do_not_need_the_image() {
    let plan = play("made", Mishap::ImageIsDeleted, Slip::None, Move::Apply).plan;
    assert_eq!(plan.state(), PlanState::Done, "{}", checks_text(&plan.checks));
}

#[test]
fn resource_file_keeps_the_stable_name_that_was_given() {
    let stable = "/dev/disk/by-partuuid/0fc63daf-01";
    let mut deployment = simulate("-", "", 0);
    let (mut facts, mut file) = (deployment.read(), draft(""));
    for index in [0, 1] {
        let disk = node(&mut facts, index).disks.iter_mut().find(|disk| disk.path == "/dev/vdb").unwrap();
        (disk.link, disk.aliases) = (String::new(), [stable.to_owned()].into_iter().skip(index).collect());
    }
    (file.nodes[0].disk, file.nodes[1].disk) = (Some(stable.to_owned()), Some("/dev/vdb".to_owned()));
    let spec = Spec::of(&file).unwrap();
    let plan = plan(&spec, &facts);
    assert!(provision_text(&spec, &facts, &plan).contains(&format!("{stable};")));
    assert_has(&plan, Level::Warning, "store is on /dev/vdb, a name that a reboot can give to another disk");
}

#[test]
fn copies_that_differ_are_not_converted() {
    let mut operator = Operator::of("");
    operator.play(Round {
        subject: 0,
        mishap: Mishap::NewestCopyDies,
        slip: Slip::None,
        command: Move::Apply,
        runs_fixes: false,
    });
    let round = Round {
        subject: 0,
        mishap: Mishap::ServiceIsStopped,
        slip: Slip::Drbd9,
        command: Move::Apply,
        runs_fixes: false,
    };
    let transcript = operator.play(round);
    assert!(
        transcript.ran.iter().all(|step| !step.description.contains("convert")),
        "{}",
        checks_text(&transcript.plan.checks)
    );
    assert!(transcript.plan.is_refused());
}

#[test]
fn other_pool_is_refused_while_the_machines_are_off() {
    let plan = play("made", Mishap::AllAreOff, Slip::OtherPool, Move::Apply).plan;
    assert_has(&plan, Level::Refused, "set `pool` to the pool with its disks");
}

#[test]
fn failed_read_allows_no_step() {
    for fault in [ReadFault::Corosync, ReadFault::Cib, ReadFault::Drbd, ReadFault::Disks, ReadFault::Units] {
        let plan = play("", Mishap::ReadFails(fault), Slip::None, Move::Apply).plan;
        assert_eq!((plan.state(), plan.steps.len()), (PlanState::Unknown, 0), "{fault:?}");
    }
}

#[test]
fn order_of_the_file_means_nothing_to_a_cluster_that_exists() {
    let reversed = play("made", Mishap::Nothing, Slip::NodesReversed, Move::Apply).plan;
    assert_eq!(reversed.state(), PlanState::Done, "{:#?}", reversed.steps);
    let on_top = play("made", Mishap::Nothing, Slip::VolumeOnTop, Move::Apply).plan;
    assert!(on_top.checks.iter().all(|check| check.level != Level::Downtime), "{}", checks_text(&on_top.checks));
}

#[test]
fn growth_needs_room_and_is_named_as_final() {
    let plan = play("made", Mishap::Nothing, Slip::WrongUnit, Move::Apply).plan;
    assert_has(&plan, Level::Refused, "check the unit of `size`");
    let mut deployment = simulate("made", "made larger", 0);
    let facts = deployment.read();
    let summary = overview_text(&deployment.spec, &facts, &hatui_provision::plan(&deployment.spec, &facts), false);
    assert!(summary.contains("cannot undo: ha-node-1: enlarge the disk for store to 6.0 GiB"), "{summary}");
}

#[test]
fn address_in_a_description_is_not_that_of_the_cluster() {
    let plan = replanned("", "service-address", |facts| {
        for index in [0, 1] {
            let machine = node(facts, index);
            let described = r#"<primitive description="192.168.122.240" "#;
            machine.cib = machine.cib.as_ref().map(|cib| cib.replacen("<primitive ", described, 1));
            machine.taken.push([192, 168, 122, 240].into());
        }
    });
    assert_has(&plan, Level::Refused, "192.168.122.240");
}

#[test]
fn old_permission_erases_nothing() {
    let Transcript { ran, .. } =
        play("used", Mishap::ServiceIsStopped, Slip::None, Move::RepeatFirst { has_uuids: true });
    assert!(ran.iter().all(|step| !matches!(step.job, Job::Erase(..))));
}

#[test]
fn new_cluster_has_the_settings_for_production() {
    let text = written("", |_| ());
    for setting in [
        r#"name="migration-threshold" value="3""#,
        r#"name="failure-timeout" value="900s""#,
        "cram-hmac-alg sha256",
        r#"shared-secret "(in /etc/hatui/drbd-secret)""#,
    ] {
        assert!(text.contains(setting), "{setting}\n{text}");
    }
    assert!(!text.contains("OCF_CHECK_LEVEL"), "a full volume would stop the service on each node");
    assert!(!text.contains("<alert") && !text.contains("split-brain \""));
}

#[test]
fn failover_settings_are_changed_without_downtime() {
    let settings = "[failover]\nmigration-threshold = 1\nfailure-timeout = '1h'\nwrite-check = true\nalert = '/usr/local/bin/page'";
    let edit = |file: &mut Draft| file.failover = Draft::parse(settings).unwrap().failover;
    let text = written("", edit);
    for setting in
        [r#"threshold" value="1""#, "3600s", r#"path="/usr/local/bin/page""#, r#"split-brain "/usr/local/bin/page""#]
    {
        assert!(text.contains(setting), "{setting}\n{text}");
    }
    assert!(text.contains(r#"name="OCF_CHECK_LEVEL" value="20""#));
    assert_has(&plan_after("", edit), Level::Warning, "/usr/local/bin/page is no program here");

    let (mut deployment, mut file) = (Operator::of("").deployment, draft(""));
    let outages = deployment.world.outages();
    edit(&mut file);
    for file in [file, draft("")] {
        deployment.spec = Spec::of(&file).unwrap();
        apply_and_check(&mut deployment);
    }
    assert_eq!(deployment.world.outages(), outages);
}

#[test]
fn first_screen_of_a_new_cluster_fits_a_terminal() {
    let mut deployment = simulate("-", "made", 0);
    let facts = deployment.read();
    let summary = overview_text(&deployment.spec, &facts, &plan(&deployment.spec, &facts), true);
    let rows: usize = summary.lines().map(|line| line.chars().count().div_ceil(80).max(1)).sum();
    assert!(rows <= 24 && !summary.contains('<'), "{rows} rows:\n{summary}");
    crate::support::provision_fixtures::golden("first-screen", summary);
}

/// The facts of three copies, of which those on these nodes are being filled.
fn filling(nodes: &[usize], facts: &mut Facts) {
    for at in nodes {
        "Inconsistent".clone_into(&mut node(facts, *at).drbd.replicas.get_mut("store").unwrap().disk);
    }
}

#[test]
fn second_complete_copy_of_three_is_not_removed() {
    let (before, after) = ("third nine copies", "third nine without-third copies");
    assert_has(&replanned(before, after, |facts| filling(&[1], facts)), Level::Refused, "needs two UpToDate copies");
    assert!(!checks_text(&replanned(before, after, |_| ()).checks).contains("needs two UpToDate copies"));
}

#[test]
fn quorum_that_is_in_force_again_is_a_downtime() {
    let plan = replanned("third nine copies", "third nine copies", |facts| {
        filling(&[1, 2], facts);
        node(facts, 0).files.get_mut("/etc/drbd.d/store.res").unwrap().text.as_mut().unwrap().push_str("# by hand\n");
    });
    assert_has(&plan, Level::Downtime, "store down until a second copy is UpToDate");
}
