//! Laws 1 to 5 of provisioning, for random machines, orders and interruptions. `operator` has laws 6 to 10.
//!
//! Each run tries 32 situations, and CI 96; with `HATUI_LONG=1`, 12,000.
//!
//! Laws 4 and 5 are checked by the simulated machines after every command.

mod changes;
mod completion;
mod deployment;
mod entrances;
mod forecast;
mod mistakes;
mod operator;
mod outage;
mod rebuild;
mod repairs;
mod services;

use std::time::Duration;

use crate::support::provision_fixtures::{self, cases_of};
use deployment::{Deployment, End, HOSTS, Interruption, Task};
use hatui_base::wire::Stamp;
use hatui_provision::spec::Spec;
use hatui_provision::{Job, Machine, describe_cluster, plan};
use hatui_sim::machines::{InitialMachine, PriorCluster, SimulatedMachines, StepCompletion, StepFault};
use hatui_ui::report::provision::provision_text;
use proptest::array::uniform2;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use regex::Regex;

const START: Stamp = Stamp::from_secs(1_800_000_000);

/// Machines that a cluster can be made of.
#[derive(Debug, Clone)]
struct Situation {
    /// Whether hatui makes them. Otherwise they exist, and the rest describes them.
    is_made: bool,
    /// Whether each machine that hatui makes has its own libvirt host.
    is_spread: bool,
    packages: [Vec<&'static str>; 2],
    /// Whether the packages started a cluster of their own.
    has_default: [bool; 2],
    /// The order of the steps.
    order: u64,
}

/// Foreign state that provisioning must not change.
#[derive(Debug, Clone, Copy)]
enum Obstacle {
    /// The data disk has a signature.
    Signature(&'static str),
    /// The machine belongs to a foreign cluster.
    Cluster,
}

fn situation() -> impl Strategy<Value = Situation> {
    let packages = subsequence(vec!["corosync", "drbd-utils", "pacemaker-cli-utils", "psmisc"], 0..=4);
    (any::<(bool, bool)>(), uniform2(packages), uniform2(any::<bool>()), any::<u64>()).prop_map(
        |((is_made, is_spread), packages, has_default, order)| Situation {
            is_made,
            is_spread,
            packages,
            has_default,
            order,
        },
    )
}

/// The number of a step, and the interruption at that step.
fn interruption() -> impl Strategy<Value = (usize, Interruption)> {
    let faults = [
        StepFault::PowerCut(StepCompletion::No),
        StepFault::PowerCut(StepCompletion::Half),
        StepFault::PowerCut(StepCompletion::Yes),
        StepFault::ConnectionLost,
        StepFault::Fails,
        StepFault::Hangs,
        StepFault::FullDisk,
    ];
    let all = faults.into_iter().map(Interruption::Fault).chain([Interruption::Killed]);
    (0..80_usize, select(all.collect::<Vec<_>>()))
}

fn obstacle() -> impl Strategy<Value = Obstacle> {
    let signatures = ["ext4", "xfs", "drbd", "LVM2_member", "gpt", "dos"].map(Obstacle::Signature);
    select(signatures.into_iter().chain([Obstacle::Cluster]).collect::<Vec<_>>())
}

impl Situation {
    fn simulate(&self) -> Deployment {
        self.simulate_with(&[None, None])
    }

    fn simulate_with(&self, obstacles: &[Option<Obstacle>; 2]) -> Deployment {
        let new_keys = provision_fixtures::facts([Machine::default(), Machine::default()]).fresh;
        let spec = match (self.is_made, self.is_spread) {
            (true, true) => changes::spec("made pdus hosts"),
            (true, false) => provision_fixtures::libvirt_spec(),
            (false, _) => provision_fixtures::existing(),
        };
        let world = if self.is_made {
            let addresses = spec.nodes.iter().map(|node| (node.name.clone(), node.address)).collect();
            SimulatedMachines::with_hosts(&HOSTS, "debian-12-genericcloud-amd64.qcow2", addresses, START)
        } else {
            SimulatedMachines::new(&[0, 1].map(|at| self.before(&spec, at, obstacles[at])), START)
        };
        Deployment::new(spec, world, new_keys, self.order)
    }

    fn before(&self, spec: &Spec, at: usize, obstacle: Option<Obstacle>) -> InitialMachine {
        let (signatures, past) = match obstacle {
            Some(Obstacle::Signature(signature)) => (vec![signature.to_owned()], PriorCluster::None),
            Some(Obstacle::Cluster) => (Vec::new(), PriorCluster::Foreign),
            None if self.has_default[at] => (Vec::new(), PriorCluster::Default),
            None => (Vec::new(), PriorCluster::None),
        };
        InitialMachine {
            name: spec.nodes[at].name.clone(),
            address: spec.nodes[at].address,
            bmc: format!("10.0.0.{}", 11 + at),
            disk: 4 << 30,
            signatures,
            packages: self.packages[at].iter().map(|name| (*name).to_owned()).collect(),
            past,
        }
    }
}

/// Whether a law was kept.
fn law_holds(deployment: &Deployment, law: u8) -> bool {
    deployment.world.violations().iter().all(|breach| breach.law != law)
}

/// Turns all machines that do not answer off and on again, and those with a full disk.
fn repair(deployment: &mut Deployment, interruption: Interruption) {
    for place in deployment.machine_names() {
        let is_full = matches!(interruption, Interruption::Fault(StepFault::FullDisk));
        if is_full || !deployment.world.is_reachable(&place) {
            deployment.world.repair(&place);
            deployment.world.advance(Duration::from_mins(1));
        }
    }
}

fn cases() -> ProptestConfig {
    cases_of(hatui_test_harness::case_count(4, 12), 1500)
}

/// Simulated machines report all their packages. The program on real ones reports a selection: a package that is not in
/// it would be installed again and again.
#[test]
fn every_package_that_a_plan_installs_is_reported() {
    let program = include_str!("../../crates/provision/src/os/debian.sh");
    let lists = Regex::new(r"matter\+?='([^']*)'").unwrap();
    let names: String = lists.captures_iter(program).map(|found| found[1].to_owned()).collect();
    let is_reported = Regex::new(&format!("^({names})$")).unwrap();
    let situation = Situation {
        is_made: false,
        is_spread: false,
        packages: [Vec::new(), Vec::new()],
        has_default: [false; 2],
        order: 0,
    };
    let mut deployment = situation.simulate();
    let facts = deployment.read();
    let steps = plan(&deployment.spec, &facts).steps;
    let installed =
        steps.iter().filter_map(|step| if let Job::Install(names) = &step.job { Some(names) } else { None });
    let installed: Vec<&String> = installed.flatten().collect();
    assert!(!installed.is_empty());
    let unreported: Vec<_> = installed.into_iter().filter(|name| !is_reported.is_match(name)).collect();
    assert!(unreported.is_empty(), "debian.sh does not report {unreported:?}");
}

proptest! {
    #![proptest_config(cases())]

    #[test]
    fn law_1_after_apply_the_plan_is_empty_and_the_service_runs(situation in situation()) {
        let mut deployment = situation.simulate();
        let end = deployment.apply(None);
        prop_assert!(end == End::Done && deployment.world.service().is_ok(), "{}", deployment.history(&end));
        deployment.world.advance(Duration::from_hours(1));
        let facts = deployment.read();
        let later = plan(&deployment.spec, &facts);
        prop_assert!(later.steps.is_empty(), "{}", provision_text(&deployment.spec, &facts, &later));
    }

    #[test]
    fn law_2_an_interrupted_run_reaches_the_same_end_or_names_the_machine(
        situation in situation(),
        interruptions in vec(interruption(), 1..3),
    ) {
        let mut deployment = situation.simulate();
        for (at, interruption) in interruptions {
            deployment.apply(Some((at, interruption)));
            let down = deployment.machine_names().into_iter().find(|place| !deployment.world.is_reachable(place));
            if let Some(down) = down.filter(|down| !situation.is_made || HOSTS.contains(&down.as_str())) {
                let end = deployment.apply(None);
                prop_assert!(Deployment::is_refused_as_unreadable(&end, &down), "{down} is down: {}", deployment.history(&end));
            }
            repair(&mut deployment, interruption);
        }
        let end = deployment.apply(None);
        prop_assert!(end == End::Done && deployment.world.service().is_ok(), "{}", deployment.history(&end));
        let mut other = situation.simulate();
        other.apply(None);
        let (found, expected) = (deployment.final_state(), other.final_state());
        let more: Vec<_> = found.iter().filter(|line| !expected.contains(line)).collect();
        let less: Vec<_> = expected.iter().filter(|line| !found.contains(line)).collect();
        prop_assert!(more.is_empty() && less.is_empty(), "new: {more:#?}\nmissing: {less:#?}\n{}", deployment.history(&end));
    }

    #[test]
    fn law_3_a_running_cluster_can_be_described_without_changing_it(situation in situation(), is_own in any::<bool>()) {
        let mut deployment = situation.simulate();
        let end = deployment.apply(None);
        prop_assert!(end == End::Done, "{}", deployment.history(&end));
        if !is_own {
            deployment.world.disown();
        }
        let mut facts = deployment.read();
        facts.hosts.clear();
        let draft = describe_cluster(&facts);
        let spec = Spec::of(&draft);
        prop_assert!(spec.is_ok(), "{spec:?}\n{draft:#?}");
        let spec = spec.unwrap();
        let plan = plan(&spec, &facts);
        let text = provision_text(&spec, &facts, &plan);
        prop_assert!(!plan.is_refused() && plan.steps.is_empty(), "{draft:#?}\n{text}");
    }

    #[test]
    fn law_4_nothing_of_someone_else_is_changed(
        situation in situation(),
        obstacles in uniform2(proptest::option::of(obstacle())),
        interruption in interruption(),
    ) {
        let situation = Situation { is_made: false, ..situation };
        let mut deployment = situation.simulate_with(&obstacles);
        let end = deployment.apply(Some(interruption));
        if obstacles.iter().any(Option::is_some) {
            prop_assert!(matches!(end, End::Refused(_)), "{obstacles:?}: {}", deployment.history(&end));
        }
        repair(&mut deployment, interruption.1);
        let end = deployment.apply(None);
        prop_assert!(law_holds(&deployment, 4), "{}", deployment.history(&end));
    }

    #[test]
    fn law_5_one_complete_copy_has_every_acknowledged_write(
        situation in situation(),
        events in vec((0..2_usize, 0..4_u8, interruption()), 1..6),
    ) {
        let mut deployment = situation.simulate();
        let mut end = deployment.apply(None);
        prop_assert!(end == End::Done, "{}", deployment.history(&end));
        for (at, event, interruption) in events {
            let name = deployment.spec.nodes[at].name.clone();
            match event {
                0 => deployment.world.cut_power(&name),
                1 => {
                    deployment.world.replace_disk(&name);
                }
                2 => repair(&mut deployment, interruption.1),
                _ => end = deployment.apply(Some(interruption)),
            }
            deployment.world.advance(Duration::from_mins(1));
            // The service writes.
            deployment.read();
        }
        repair(&mut deployment, Interruption::Killed);
        deployment.apply(None);
        prop_assert!(law_holds(&deployment, 5), "{}", deployment.history(&end));
    }

    #[test]
    fn an_interrupted_replacement_and_removal_are_completed_without_loss(
        situation in situation(),
        dead in 0..2_usize,
        (first, second) in (interruption(), interruption()),
    ) {
        let mut deployment = situation.simulate();
        deployment.apply(None);
        let name = deployment.spec.nodes[dead].name.clone();
        if situation.is_made {
            deployment.world.cut_power(&name);
            deployment.world.advance(Duration::from_mins(1));
            deployment.renew_keys();
            deployment.task = Task::Replace(dead);
        } else {
            deployment.world.replace_disk(&name);
        }
        deployment.apply(Some((first.0 / 2, first.1)));
        repair(&mut deployment, first.1);
        deployment.task = Task::Apply;
        let end = deployment.apply(None);
        deployment.world.advance(Duration::from_mins(1));
        let is_whole = end == End::Done && deployment.world.service().is_ok() && deployment.world.violations().is_empty();
        // If the only good copy lost power before the resync, the plan is refused until that copy can be read.
        prop_assume!(!matches!(end, End::Refused(_)) || !deployment.world.violations().is_empty());
        prop_assert!(is_whole, "{}", deployment.history(&end));
        deployment.task = Task::Destroy;
        deployment.apply(Some((second.0 / 4, second.1)));
        repair(&mut deployment, second.1);
        let end = deployment.apply(None);
        let facts = deployment.read();
        let is_left = |machine: &Machine| machine.files.keys().any(|path| path.starts_with("/etc/hatui"));
        let is_clean = deployment.spec.machine_ids().into_iter().filter_map(|place| facts.machine(place)).all(|one| !is_left(one));
        prop_assert!(end == End::Done && is_clean && law_holds(&deployment, 4), "{}", deployment.history(&end));
    }
}
