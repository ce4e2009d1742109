//! A completion with fence devices that may be faulty; then the drills with an edit after each, each printed fix, and a split.
//!
//! Either exactly one node serves, or hatui has said beforehand that the device cannot be trusted. A sound device ends
//! verified, and a faulty one never is.

use std::fmt::Write as _;
use std::time::Duration;

use hatui_model::model::tools::fencing::platforms::PlatformLimit;
use hatui_provision::spec::Spec;
use hatui_sim::{Fault, FaultTarget, FencePlatform, PluggedMachine, Scenario, Sim};
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use proptest::test_runner::{RngSeed, TestRunner};

use super::super::deployment::{Deployment, End};
use super::super::{START, cases_of};
use super::judge::Judge;
use super::platforms::{Flaw, Wiring, user};
use super::{Site, fixes, machines, plan_text, running};
use crate::fence_evidence::workstation::{NODES, Standing, Workstation};

/// The faults that use a device: by the fencer for each node, and by hatui's own calls.
const FENCING_FAULTS: &str = "fence-passive,fence-active,power";

/// What the owner changes in a device. None of these selects another machine.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Edit {
    Timeout,
    DefaultPort,
    HostByName,
    /// As the devices of release 0.9.0 were. The fencer then passes the node's name too.
    NoHostArgument,
}

#[derive(Debug, Clone)]
struct Case {
    site: Site,
    wiring: Wiring,
    /// Shorter or longer than a drill waits for a device to follow a shutdown.
    owners_patience: Duration,
    /// Whether the owner corrects the plugs and the rights before running the printed commands.
    heeds_advice: bool,
    /// One after each drill, with the node of its device.
    edits: [(Edit, usize); 2],
}

fn case(flaw: Flaw) -> impl Strategy<Value = Case> {
    let traits = subsequence(vec!["knet", "two_node", "fstab", "ignore", "stray"], 0..=5);
    let victims = subsequence(vec![0, 1], 1..=2);
    let edit =
        || (select(vec![Edit::Timeout, Edit::DefaultPort, Edit::HostByName, Edit::NoHostArgument]), 0..NODES.len());
    (traits, select(flaw.hypervisors()), victims, select(vec![2, 7]), any::<(bool, u64)>(), [edit(), edit()]).prop_map(
        move |(traits, hypervisor, victims, minutes, (heeds_advice, order), edits)| Case {
            site: Site { order, ..Site::with(&[&traits[..], &["disabled", "service"]].concat()) },
            wiring: Wiring { hypervisor, flaw, victims },
            owners_patience: Duration::from_mins(minutes),
            heeds_advice,
            edits,
        },
    )
}

impl Case {
    fn deploy(&self, platform: FencePlatform) -> Deployment {
        let mut world = self.site.hand_made().build(START);
        *world.platform() = platform;
        let mut draft = self.site.draft(&mut world);
        self.wiring.answer(&mut draft);
        let mut deployment = self.site.deploy(world);
        deployment.spec = Spec::of(&draft).unwrap();
        deployment
    }

    /// Returns the completed cluster, and the review of its completion.
    fn complete(&self) -> (Scenario, String) {
        let mut platform = self.wiring.platform();
        if self.wiring.flaw == Flaw::OldMachine {
            let mut deployment = self.deploy(platform.clone());
            assert_ne!(deployment.apply(None), End::Done, "a device that calls its node off is accepted");
            assert!(!machines(&mut deployment.world)[0].cib.as_deref().unwrap().contains(self.wiring.agent()));
            // So the old machine still runs during the completion, and is turned off afterwards.
            for machine in platform.plugs.values_mut() {
                if let PluggedMachine::Other { is_on } = machine {
                    *is_on = true;
                }
            }
        }
        let mut deployment = self.deploy(platform);
        let review = plan_text(&mut deployment);
        assert_eq!(deployment.apply(None), End::Done, "{review}");
        (running::scenario(&mut deployment.world, self.site.volume), review)
    }
}

struct Play {
    workstation: Workstation,
    judge: Judge,
    /// What was typed and printed.
    transcript: String,
    /// What hatui has printed since its fixes were last run.
    unheeded: String,
}

impl Play {
    #[track_caller]
    fn require(&self, holds: bool, law: &str) {
        assert!(holds, "{law}\n{}\n{}", self.transcript, self.workstation.status());
    }

    fn judge_moment(&self) {
        let workstation = &self.workstation;
        if let Some(law) = self.judge.broken_law(workstation).or_else(|| self.judge.forgotten_evidence(workstation)) {
            self.require(false, &law);
        }
    }

    /// Returns whether it has passed.
    async fn drill(&mut self, faults: &str) -> bool {
        let mut broken = None;
        let watch = |workstation: &Workstation| broken = broken.take().or_else(|| self.judge.broken_law(workstation));
        let end = self.workstation.drill(faults, watch).await;
        let _ = writeln!(self.transcript, "$ hatui drill --only {faults}\n{}", end.text);
        self.unheeded.extend([&end.text, "\n"]);
        self.require(broken.is_none(), &broken.unwrap_or_default());
        self.judge.has_drilled = true;
        self.judge_moment();
        end.has_passed
    }

    /// The commands of the fixes that were printed since the last call, and of those that `status` has now.
    fn printed_commands(&mut self) -> Vec<String> {
        let findings = self.workstation.session.app.session.live().findings();
        self.unheeded.extend(findings.iter().flat_map(hatui_model::model::Finding::fix).map(|fix| format!("{fix}\n")));
        let commands = fixes::commands_in(&std::mem::take(&mut self.unheeded));
        for node in (0..NODES.len()).filter(|node| self.workstation.standing(*node) == Some(Standing::Refuted)) {
            let using = commands.iter().find(|command| fixes::uses_device(command, NODES[node]));
            self.require(using.is_none(), &format!("a fix starts or uses a refuted device: {using:?}"));
        }
        commands
    }

    async fn run(&mut self, command: &str) {
        if let Some(faults) = command.strip_prefix("hatui drill --only ") {
            self.drill(faults).await;
            return;
        }
        let _ = writeln!(self.transcript, "$ {command}");
        if let Some(action) = command.strip_prefix("hatui ") {
            self.workstation.run(action).await;
        } else {
            self.workstation.run_tool(command).await;
        }
        self.judge_moment();
    }

    /// Runs each printed command once, also those that the fixes themselves lead to.
    async fn run_fixes(&mut self, mut commands: Vec<String>) {
        let mut done = Vec::new();
        while !commands.is_empty() {
            for command in &commands {
                self.run(command).await;
            }
            done.append(&mut commands);
            commands = self.printed_commands();
            commands.retain(|command| !done.contains(command));
        }
    }

    /// No edit is evidence: what was refuted stays so, or a warning if its host has another name.
    async fn edit(&mut self, edit: Edit, node: usize) {
        let before = self.workstation.standing(node);
        let change = match edit {
            Edit::Timeout => "-p power_wait -v 1",
            Edit::DefaultPort => "-p ipport -v 22",
            Edit::HostByName => "-p ip -v platform",
            Edit::NoHostArgument => "-d pcmk_host_argument",
        };
        let command = format!("crm_resource -r fence-{} {change}", NODES[node]);
        let _ = writeln!(self.transcript, "$ {command}");
        self.workstation.run_tool(&command).await;
        self.workstation.restart().await;
        let cib = self.workstation.session.app.session.live().whole_cib().unwrap();
        let name = change.split(' ').nth(1).unwrap();
        let value = cib.configuration().find(&format!("fence-{}", NODES[node])).unwrap().parameter(name);
        self.require(value == change.split(' ').nth(3), "the edit has taken effect");
        if edit == Edit::HostByName {
            self.judge.calls_at_old_host[node] = self.workstation.sim(|sim| sim.fence_calls().len());
        }
        let after = self.workstation.standing(node);
        if before == Some(Standing::Refuted) {
            let is_found =
                self.workstation.session.finding("fence-refuted").is_some() && !self.workstation.is_healthy();
            let expected = if edit == Edit::HostByName { after != Some(Standing::Verified) } else { after == before };
            self.require(is_found && expected, "an edit has ended a refutation");
        }
        self.judge_moment();
    }

    /// What the owner of sound devices does after an edit: the printed fixes, and a new verification.
    async fn verify_again(&mut self) {
        let commands = self.printed_commands();
        self.run_fixes(commands).await;
        self.workstation.restart().await;
        if (0..NODES.len()).any(|node| self.workstation.standing(node) != Some(Standing::Verified)) {
            self.drill("shutdown").await;
        }
    }

    async fn correct_devices(&mut self) {
        for node in self.judge.faulty.clone() {
            if self.judge.wiring.flaw == Flaw::ReadOnlyUser {
                self.workstation.sim(|sim| sim.platform().read_only_users.remove(&user(node)));
            } else {
                let update = format!(
                    "stonith update fence-{} plug={} pcmk_host_argument=plug",
                    NODES[node],
                    self.judge.wiring.right_plug(node)
                );
                let is_done = self.workstation.run(&update).await;
                let _ = writeln!(self.transcript, "$ hatui {update}");
                self.require(is_done, "the plug can be corrected");
            }
        }
        self.judge.faulty.clear();
        self.workstation.restart().await;
    }

    /// Whether hatui says that the device of a node cannot be trusted.
    async fn distrusts(&mut self, node: usize) -> bool {
        let answer = self.workstation.what_if_down(node).await;
        let _ = writeln!(self.transcript, "$ hatui what-if node-down {}\n{answer}", NODES[node]);
        let device = format!("fence-{}", NODES[node]);
        match self.workstation.standing(node) {
            Some(Standing::Refuted) => {
                let is_found = self.workstation.status().contains("[fence-refuted]") && !self.workstation.is_healthy();
                self.require(is_found && answer.contains(&device), "status and what-if name a refuted device");
                true
            }
            Some(Standing::NotVerified) => answer.contains(&format!("{device} is not verified")),
            Some(Standing::Verified) | None => false,
        }
    }

    /// The most nodes that have served at once in the next minutes, and how many serve at their end.
    async fn count_servers(&mut self) -> [usize; 2] {
        let serving = |sim: &mut Sim| {
            let runs_server = |node| sim.node_truth(node).serves.iter().any(|id| id.ends_with("nginx"));
            sim.copies(0).iter().filter(|copy| copy.may_write && runs_server(copy.node)).count()
        };
        // Nobody watches, which is cheaper.
        let (demo, mut most, mut last) = (self.workstation.session.demo.clone(), 0, 0);
        for _ in 0..150 {
            tokio::time::sleep(Duration::from_secs(1)).await;
            last = demo.with_sim(serving);
            most = most.max(last);
        }
        [most, last]
    }

    async fn split(&mut self) {
        let mut warned = Vec::new();
        for node in self.judge.faulty.clone() {
            warned.push(self.distrusts(node).await);
        }
        self.workstation.sim(|sim| sim.inject(&Fault { what: FaultTarget::Split, repairs: false }));
        let servers = self.count_servers().await;
        let is_announced = !warned.is_empty() && warned.iter().all(|has_warned| *has_warned);
        self.require(servers == [1, 1] || is_announced, &format!("{servers:?} nodes serve, and hatui has not warned"));
    }

    /// The node that serves loses its host, so that its peer cannot fence it.
    async fn lose_host(&mut self, review: &str) {
        let node = self.workstation.sim(|sim| sim.copies(0).iter().find(|copy| copy.is_primary).unwrap().node);
        let answer = self.workstation.what_if_down(node).await;
        let limits = self.workstation.device(node).unwrap().target.limits;
        let limit = limits.iter().find(|limit| matches!(limit, PlatformLimit::DeadHost(_)));
        self.workstation.sim(|sim| sim.kill_host(node));
        let [_, servers] = self.count_servers().await;
        for (text, subject) in [(review, "a node"), (&answer, NODES[node])] {
            let is_named = limit.is_some_and(|limit| text.contains(&limit.description(subject)));
            self.require(
                servers == 1 || is_named,
                &format!("no node serves, and this does not name the limit:\n{text}"),
            );
        }
    }
}

#[tokio::main(flavor = "current_thread", start_paused = true)]
async fn play(case: &Case) {
    let (scenario, review) = case.complete();
    let mut workstation = Workstation::at(&scenario, case.wiring.platform()).await;
    workstation.owners_patience = case.owners_patience;
    let judge = Judge {
        wiring: case.wiring.clone(),
        faulty: case.wiring.faulty_nodes(),
        has_drilled: false,
        calls_at_old_host: [0; 2],
    };
    let mut play = Play { workstation, judge, transcript: String::new(), unheeded: String::new() };
    play.judge_moment();

    for (faults, (edit, node)) in ["shutdown", FENCING_FAULTS].into_iter().zip(case.edits) {
        let has_passed = play.drill(faults).await;
        play.require(has_passed || !play.judge.faulty.is_empty(), "sound devices pass a drill");
        play.edit(edit, node).await;
        if play.judge.faulty.is_empty() {
            play.verify_again().await;
        }
    }
    let commands = play.printed_commands();
    if case.heeds_advice && !play.judge.faulty.is_empty() {
        play.correct_devices().await;
    }
    play.run_fixes(commands).await;
    if play.judge.faulty.is_empty() && case.edits.iter().any(|(edit, _)| *edit != Edit::Timeout) {
        play.verify_again().await;
    }

    if play.judge.faulty.is_empty() {
        let are_verified = (0..NODES.len()).all(|node| play.workstation.standing(node) == Some(Standing::Verified));
        play.require(are_verified && play.workstation.is_healthy(), "sound devices end verified and HEALTHY");
    }
    if case.wiring.flaw == Flaw::DeadHost {
        play.lose_host(&review).await;
    } else {
        play.split().await;
    }
}

fn check(flaw: Flaw) {
    let mut config = ProptestConfig { max_shrink_iters: 0, ..cases_of(hatui_test_harness::case_count(1, 2), 60) };
    // With one seed, each flaw would meet the same hypervisor and the same owner.
    if let RngSeed::Fixed(seed) = &mut config.rng_seed {
        *seed += flaw as u64;
    }
    let outcome = TestRunner::new(config).run(&case(flaw), |case| {
        play(&case);
        Ok(())
    });
    if let Err(failure) = outcome {
        panic!("{failure}");
    }
}

#[test]
fn sound_devices_end_verified_and_one_node_serves() {
    check(Flaw::None);
}

#[test]
fn plug_of_an_old_machine_is_not_trusted() {
    check(Flaw::OldMachine);
}

#[test]
fn read_only_user_is_not_trusted() {
    check(Flaw::ReadOnlyUser);
}

#[test]
fn plug_of_a_namesake_is_not_trusted() {
    check(Flaw::Namesake);
}

#[test]
fn swapped_plugs_are_not_trusted() {
    check(Flaw::SwappedPlugs);
}

#[test]
fn dead_host_is_named_beforehand() {
    check(Flaw::DeadHost);
}
