//! `hatui node rebuild` on a completed pair, with an interruption at any step.

use std::time::Duration;

use hatui_provision::repair::{NodeRebuild, Repair};
use hatui_provision::{Erasure, Level, Machine};
use hatui_sim::machines::SimulatedMachines;
use proptest::prelude::*;
use proptest::sample::select;

mod fencing_test;

use super::completion::{machines, read, run};
use super::deployment::{Deployment, End, Interruption, Task};
use super::repairs::{assert_refused, completed, run_through};
use super::{cases, interruption, provision_fixtures};

const FIRST: &str = "ha-node-1";
const SECOND: &str = "ha-node-2";
pub(super) const PACKAGES: [&str; 7] =
    ["pacemaker", "crmsh", "drbd-utils", "nginx", "fence-agents", "psmisc", "pacemaker-cli-utils"];

/// More than a rebuild has.
const STEPS: usize = 40;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Circumstance {
    Fresh,
    /// Whether the owner allows erasing the data on the disk.
    Data(bool),
    Smaller,
    /// A used disk with DRBD's metadata has another name than the file says.
    Renumbered,
    OldMachineBack,
    DeviceSelectsOldMachine,
    /// The lost node had the newest data.
    StaleSurvivor,
    SwappedNames,
}

const ALL: [Circumstance; 9] = {
    use Circumstance::*;
    [
        Fresh,
        Data(true),
        Data(false),
        Smaller,
        Renumbered,
        OldMachineBack,
        DeviceSelectsOldMachine,
        StaleSurvivor,
        SwappedNames,
    ]
};

pub(super) fn confirmed(node: &str) -> NodeRebuild {
    NodeRebuild { node: node.to_owned(), is_old_machine_gone: true, accepts_untested_fencing: false }
}

pub(super) fn deploy(mut world: SimulatedMachines, rebuild: NodeRebuild, order: u64) -> Deployment {
    let keys = provision_fixtures::facts([Machine::default(), Machine::default()]).fresh;
    let mut deployment = Deployment::new(rebuild.describe(&read(&mut world)).unwrap(), world, keys, order);
    deployment.task = Task::Repair(Repair::Node(rebuild));
    deployment
}

pub(super) fn reinstalled(packages: &[&str]) -> SimulatedMachines {
    let mut world = completed();
    world.reinstall(SECOND, packages);
    run(&mut world, SECOND, "systemctl disable --now nginx");
    world.advance(Duration::from_mins(1));
    world
}

fn deployment_in(circumstance: Circumstance, order: u64) -> Deployment {
    let old = completed().save(SECOND).unwrap();
    let mut world = reinstalled(&PACKAGES);
    match circumstance {
        Circumstance::Data(_) => assert!(world.add_signature(SECOND, "/dev/vdb", "ext4")),
        Circumstance::Smaller => world.hot_swap_disk(SECOND, (4 << 30) - 4096),
        Circumstance::Renumbered => {
            assert!(world.add_signature(SECOND, "/dev/vdb", "drbd"));
            world.renumber_disks(SECOND);
        }
        Circumstance::OldMachineBack => world.bring_back(&old),
        Circumstance::DeviceSelectsOldMachine => world.change_uuid(SECOND),
        Circumstance::StaleSurvivor => {
            world = completed();
            world.cut_power(FIRST);
            world.advance(Duration::from_mins(1));
            run(&mut world, SECOND, "true");
            world.cut_power(SECOND);
            world.swap_disks(SECOND);
            world.reinstall(SECOND, &PACKAGES);
            world.repair(FIRST);
        }
        Circumstance::Fresh | Circumstance::SwappedNames => {}
    }
    world.advance(Duration::from_mins(2));

    let mut deployment =
        deploy(world, confirmed(if circumstance == Circumstance::SwappedNames { FIRST } else { SECOND }), order);
    if circumstance == Circumstance::Data(true) {
        deployment.allowed = vec![Erasure::of(SECOND, machines(&mut deployment.world)[1].disk("/dev/vdb").unwrap())];
        deployment.world.confirm(SECOND, "/dev/vdb");
    }
    deployment
}

/// The second node has all writes, and takes over.
fn assert_takes_over(deployment: &mut Deployment, history: &str) {
    let [first, second] = machines(&mut deployment.world);
    assert!(second.unit("pacemaker").enabled && !first.cib.unwrap().contains("until-rebuilt"), "{history}");
    deployment.world.cut_power(FIRST);
    deployment.world.advance(Duration::from_mins(1));
    assert_eq!(deployment.world.service(), Ok(SECOND), "{history}");
    assert!(deployment.world.replace_disk(FIRST), "{history}");
}

fn check(circumstance: Circumstance, interruption: (usize, Interruption), order: u64) {
    let mut deployment = deployment_in(circumstance, order);
    let outages = deployment.world.outages();
    let mut end = run_through(&mut deployment, interruption);
    let history = deployment.history(&end);
    assert!(deployment.world.violations().is_empty(), "{history}");
    let cause = match circumstance {
        Circumstance::Data(false) => "is not blank",
        Circumstance::Smaller => "is too small",
        Circumstance::Renumbered => "the disks may have other numbers now",
        Circumstance::OldMachineBack => "turn the old machine off",
        Circumstance::DeviceSelectsOldMachine => "still selects the machine",
        Circumstance::StaleSurvivor => "may have had the newest data",
        Circumstance::SwappedNames => "refused",
        Circumstance::Fresh | Circumstance::Data(true) => {
            // A node that has lost its power after its resync began has used metadata, which needs its confirmation.
            if matches!(interruption.1, Interruption::Fault(_)) && history.contains("is not blank: ") {
                let disk = machines(&mut deployment.world)[1].disk("/dev/vdb").unwrap().clone();
                deployment.allowed = vec![Erasure::of(SECOND, &disk)];
                end = deployment.apply(None);
            }
            let history = deployment.history(&end);
            assert_eq!(end, End::Done, "{history}");
            assert_eq!(deployment.world.outages(), outages, "{history}");
            return assert_takes_over(&mut deployment, &history);
        }
    };
    assert!(matches!(end, End::Refused(_)) && history.contains(cause) && deployment.steps() == 0, "{history}");
}

#[test]
fn node_is_rebuilt_although_hatui_is_killed_after_each_step() {
    for step in 0..=STEPS {
        check(Circumstance::Fresh, (step, Interruption::Killed), 0);
    }
}

#[test]
fn each_hazard_is_refused_before_the_first_step() {
    for circumstance in ALL {
        check(circumstance, (99, Interruption::Killed), 0);
    }
}

#[test]
fn half_built_node_that_reboots_stays_out_or_banned() {
    for step in 2..=STEPS {
        let mut deployment = deployment_in(Circumstance::Fresh, 0);
        let outages = deployment.world.outages();
        if deployment.apply(Some((step, Interruption::Killed))) == End::Done {
            break;
        }
        deployment.world.repair(SECOND);
        (0..3).for_each(|_| deployment.world.advance(Duration::from_mins(1)));
        let [first, second] = machines(&mut deployment.world);
        let may_join = second.replica("store").disk == "UpToDate" && first.cib.unwrap().contains("until-rebuilt");
        assert!(first.online.len() == 1 || may_join, "{}", deployment.history(&End::Interrupted));
        assert!(deployment.world.outages() == outages && deployment.world.violations().is_empty());
    }
}

#[test]
fn rebuild_needs_its_statement_and_the_packages_and_keeps_the_bans_without_the_server() {
    let unconfirmed = NodeRebuild { is_old_machine_gone: false, ..confirmed(SECOND) };
    assert_refused(deploy(reinstalled(&PACKAGES), unconfirmed, 0), &["--confirm gone:ha-node-2"]);
    assert_refused(
        deploy(reinstalled(&["pacemaker"]), confirmed(SECOND), 0),
        &["lacks packages", "drbd-utils", "fence-agents"],
    );

    let packages: Vec<_> = PACKAGES.into_iter().filter(|name| *name != "nginx").collect();
    let mut deployment = deploy(reinstalled(&packages), confirmed(SECOND), 0);
    assert_eq!(deployment.apply(None), End::Done);
    let last = deployment.plans().last().unwrap();
    assert!(
        last.checks.iter().any(|check| check.level == Level::Critical && check.what.contains("the unit nginx.service"))
    );
    let [first, second] = machines(&mut deployment.world);
    assert!(first.cib.unwrap().contains("until-rebuilt") && second.replica("store").disk == "UpToDate");
}

proptest! {
    #![proptest_config(cases())]

    #[test]
    fn rebuild_loses_no_write(circumstance in select(ALL.to_vec()), (at, fault) in interruption(), order: u64) {
        let mut dry = deployment_in(circumstance, order);
        dry.apply(Some((at % STEPS, Interruption::Killed)));
        // A fault of the survivor is an outage of its own, so only the new machine gets one.
        let is_on_target = dry.next_place().is_some_and(|place| place == SECOND);
        check(circumstance, (at % STEPS, if is_on_target { fault } else { Interruption::Killed }), order);
    }
}
