//! The failover test: a drill of the cluster that a file describes. This is its script for `sequence::drill::engine`.
//!
//! A test begins only while the cluster is healthy, and its result counts when the cluster is healthy again. Meanwhile records
//! are written to the replicated volume, and a ready service is used by its own client (`client.rs`).
//!
//! The test follows `apply` only if that run made the machines and the file system (`Plan::is_new`): then nobody can be
//! using the cluster.

pub mod client;
mod estimate;
mod health;
mod improvements;
pub mod order;
mod parts;
mod script;
mod steps;

use core::time::Duration;
use std::collections::VecDeque;
use std::sync::Arc;

use self::client::{Client, ClientEvent, ClientResult};
use self::order::TestOrder;
use super::spec::{Spec, Volume};
use super::{Check, Facts, Job, Level, Section, Step, is_recorded};
use crate::action::intent::Intent;
use crate::action::{Downtime, Stopwatch};
use crate::model::claim::{Claim, ClaimCondition, ClaimKind, ClaimStanding};
use crate::model::{NodeName, NodeState};
use crate::sequence::drill::engine::{self, DrillCourse};
use crate::sequence::drill::evidence::EvidenceKeeper;
use crate::sequence::drill::records::VolumeRecords;
use crate::sequence::guard::RunGuard;
use crate::situation::{FenceAction, Situation};
use crate::wire::Stamp;

use crate::sequence::drill::engine::DrillOutcome;
pub use estimate::failover_test_estimate;
use improvements::improvements;
use parts::TestCase;
pub use parts::TestPart;
pub use steps::writer_argv;

/// An event for [`FailoverTest::handle`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TestEvent {
    /// An action or step ended: what was not as expected (empty: nothing), or why it failed.
    Ended(Result<String, String>),
    /// The boot ids of the nodes, or what is missing.
    Checked(Result<Vec<String>, String>),
    /// The writer started; this was the last record on the volume.
    Found(u64),
    /// This record is on the disk.
    Wrote(u64),
    /// The writer ended, with the reason.
    Silent(String),
}

/// A passed test.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PassedTest {
    /// What was done: `fence ha-node-1 (Primary)`.
    pub description: String,
    /// The downtime of the service; `None`: it was not down.
    pub down: Option<Downtime>,
    /// The longest time without a write to the volume, while the service stayed on its node.
    pub pause: Duration,
    test: TestCase,
}

/// The running test.
#[derive(Debug)]
pub struct RunningTest {
    test: TestCase,
    /// Where the service ran before.
    active: usize,
    guard: RunGuard,
}

/// The failover test of a cluster.
#[derive(Debug)]
pub struct FailoverTest {
    spec: Arc<Spec>,
    facts: Facts,
    /// The index of the volume that is tested, and the tests that are left, each with that of its volume.
    volume: usize,
    remaining: VecDeque<(usize, TestCase)>,
    /// The parts that were not asked for.
    omitted: Vec<TestPart>,
    /// The number of records on the volumes that were tested before.
    earlier_records: u64,
    course: DrillCourse<RunningTest>,
    /// Turns the target of the last power cut on again, if the cluster does not.
    power_on: Option<Box<Step>>,
    evidence: EvidenceKeeper,
    records: VolumeRecords,
    clients: Vec<Client>,
    passed: Vec<PassedTest>,
    checks: Vec<Check>,
}

impl FailoverTest {
    /// A failover test with these parts. `facts`: the machines of the finished cluster.
    pub fn new(spec: &Spec, facts: Facts, parts: &[TestPart], now: Stamp) -> Self {
        let spec = Arc::new(spec.anchored_by(&facts));
        let mut remaining = VecDeque::new();
        for index in 0..spec.volumes.len() {
            let tests =
                TestPart::ALL.into_iter().filter(|part| parts.contains(part)).flat_map(|part| part.tests(&spec, index));
            let has_card_monitor = steps::has_card_monitor(&facts, &spec.volumes[index]);
            remaining
                .extend(tests.filter(|test| *test != TestCase::Card || has_card_monitor).map(|test| (index, test)));
        }
        let mut course = DrillCourse::new(spec.nodes.iter().map(|node| NodeName::new(&node.name)).collect(), now);
        if spec.volumes.is_empty() {
            course.fail("no volume in the cluster file".to_owned());
        }
        Self {
            volume: 0,
            remaining,
            omitted: TestPart::ALL.into_iter().filter(|part| !parts.contains(part)).collect(),
            earlier_records: 0,
            checks: improvements(&spec),
            clients: (0..spec.volumes.len()).filter_map(|index| Client::of(&spec, &facts, index)).collect(),
            spec,
            facts,
            course,
            power_on: None,
            evidence: EvidenceKeeper::default(),
            records: VolumeRecords::default(),
            passed: Vec::new(),
        }
    }

    /// The volume that is tested.
    pub fn volume(&self) -> &Volume {
        &self.spec.volumes[self.volume]
    }

    /// Handles an event that results from an order.
    pub fn handle(&mut self, event: TestEvent, at: Stamp) {
        match event {
            TestEvent::Ended(ended) => self.on_ended(ended, at),
            TestEvent::Checked(checked) => self.course.checked(checked.map_err(Into::into)),
            // The writer on the previous volume may still report.
            TestEvent::Wrote(_) if self.volume > 0 && self.records.last_number().is_none() => {}
            TestEvent::Wrote(number) => self.records.add(number, at),
            TestEvent::Silent(why) => self.records.writer_error = why,
            TestEvent::Found(found) => self.records.find(found, at).unwrap_or_else(|why| self.course.fail(why)),
        }
    }

    /// Handles an event of the client for the volume with this index.
    pub fn handle_client(&mut self, volume: usize, event: ClientEvent, at: Stamp) {
        let Some(client) = self.clients.iter_mut().find(|client| client.volume == volume) else { return };
        let Err(why) = client.handle(event, at) else { return };
        if self.course.outcome.is_some() {
            return;
        }
        // The records are verified after a test has been counted.
        let running = self.course.current.as_ref().map(|current| current.description.clone());
        let test = running.or_else(|| self.passed.pop().map(|passed| passed.description));
        let test = test.unwrap_or_else(|| "before the first test".to_owned());
        self.course.fail(format!("{test}: data lost by the service on {}: {why}", self.spec.volumes[volume].name));
    }

    fn on_ended(&mut self, ended: Result<String, String>, at: Stamp) {
        // The second step of a test only turns its node on.
        let Some(current) = self.course.order_ended(at) else { return };
        let (test, description) = (current.fault.test, current.description.clone());
        match ended {
            Ok(remark) if remark.is_empty() => {}
            Ok(remark) => self.warn(format!("{description}: {remark}")),
            Err(why) if matches!(test, TestCase::Move | TestCase::Fence(_)) => {
                self.course.fail(format!("{description}: {why}"));
            }
            Err(why) => {
                // The power may be off all the same: `self.power_on` stays.
                self.course.current = None;
                self.warn(format!("not tested: {description}: {why}"));
            }
        }
    }

    fn warn(&mut self, what: String) {
        let (level, section) = (Level::Warning, Section::Fencing);
        self.checks.push(Check { level, section, node: None, what, fix: String::new() });
    }

    /// Starts no more tests. The running one is completed.
    pub fn cancel(&mut self) {
        self.course.is_cancelled = true;
    }

    /// Returns the next order, if any. Call it after each event, and about once a second.
    pub fn next_order(&mut self, situation: Situation<'_>, stopwatch: &Stopwatch) -> Option<TestOrder> {
        self.watch(situation, stopwatch);
        self.watch_devices(situation);
        let order = engine::next_order(self, situation, stopwatch);
        self.course.close(situation);
        order
    }

    /// The next step that stores in the cluster what a fence device was seen to do. It is due also after the outcome.
    pub fn next_evidence(&mut self, situation: Situation<'_>) -> Option<Step> {
        let member = self.course.nodes.iter().position(|node| situation.state(node) == Some(NodeState::Online))?;
        Some(steps::store(member, self.evidence.take_write()?))
    }

    /// Takes the failure of such a step.
    pub fn evidence_failed(&mut self, step: &Step, why: &str) {
        if let Job::Run(command, _) = &step.job {
            self.warn(format!("failed to {}: {why}; on a node, run: {command}", step.description));
        }
    }

    /// How the running test has exceeded its budget.
    pub fn surprise(&self) -> Option<String> {
        Some(self.course.current.as_ref()?.fault.guard.surprise()?.cause)
    }

    /// The node on which the tested volume is Primary.
    fn active(&self, situation: Situation<'_>) -> Result<usize, String> {
        let volume = &self.volume().name;
        health::active_node(&self.spec, volume, situation).ok_or_else(|| format!("{volume} is Primary on no node"))
    }

    /// Between two tests, starts each client where it survives the next one. `Ok(None)`: all get answers.
    fn ensure_clients(&mut self, situation: Situation<'_>) -> Result<Option<TestOrder>, String> {
        let (spec, now) = (&self.spec, situation.now);
        if self.course.current.is_some() || self.course.outcome.is_some() {
            return self
                .clients
                .iter()
                .find(|client| client.is_paused(now))
                .map_or(Ok(None), |client| Err(client.missing(spec)));
        }
        let active = |volume: usize| {
            let name = &spec.volumes[volume].name;
            health::active_node(spec, name, situation).ok_or_else(|| format!("{name} is Primary on no node"))
        };
        let victim = match self.remaining.front().filter(|(_, test)| *test != TestCase::Move) {
            Some((volume, test)) => Some(test.target(spec, &spec.volumes[*volume], active(*volume)?)),
            None => None,
        };
        let mut missing = None;
        for client in &mut self.clients {
            match client.ensure(spec, active(client.volume)?, victim, now) {
                Ok(Some(order)) => return Ok(Some(TestOrder::Client(order))),
                Ok(None) => {}
                Err(why) => missing = missing.or(Some(why)),
            }
        }
        missing.map_or(Ok(None), Err)
    }

    /// What a test does; `Err`: why it is not possible.
    fn order(
        &self,
        test: TestCase,
        target: usize,
        situation: Situation<'_>,
        active: usize,
    ) -> Result<TestOrder, String> {
        let node = NodeName::new(&self.spec.nodes[target].name);
        let is_cut = matches!(test, TestCase::Links | TestCase::Card);
        for victim in self.course.nodes.iter().filter(|own| is_cut || (test.restarts() && **own == node)) {
            situation.cluster.require_verified(victim)?;
        }
        Ok(match test {
            TestCase::Move => {
                let service = health::service(&self.spec, &self.facts, self.volume(), situation, active);
                let resource = service.ok_or("no resource mounts the volume")?;
                TestOrder::Act(Intent::Move { resource, to: node, keep: false })
            }
            TestCase::Fence(_) => TestOrder::Act(Intent::Fence(node, FenceAction::Reboot)),
            TestCase::Power(_) => {
                let step = steps::power_off(&self.spec, &self.facts, target)
                    .ok_or("no single fence device in the file cuts its power")?;
                TestOrder::Run(Box::new(step))
            }
            TestCase::Card => {
                let step = steps::cut_card(&self.spec, &self.facts, self.volume(), target);
                TestOrder::Run(Box::new(step.ok_or("no network card has the network of the service address")?))
            }
            TestCase::Links => TestOrder::Run(Box::new(steps::cut_links(&self.spec, &self.facts, target))),
        })
    }

    /// The result; `None`: the failover test has not ended.
    pub fn outcome(&self) -> Option<&DrillOutcome> {
        self.course.outcome.as_ref()
    }

    /// The running test, since when hatui waits for a healthy cluster, and what is missing for that.
    pub fn progress(&self) -> (&str, Stamp, &str) {
        (
            self.course.current.as_ref().map_or("", |current| current.description.as_str()),
            self.course.since,
            &self.course.missing,
        )
    }

    /// When the running test began; `None`: no test runs.
    pub fn began(&self) -> Option<Stamp> {
        self.course.current.as_ref().map(|current| current.began)
    }

    /// The passed tests, in order.
    pub fn passed(&self) -> &[PassedTest] {
        &self.passed
    }

    /// Whether all tests are passed, and the loss of a Primary was one of them.
    pub fn has_failed_over(&self) -> bool {
        let is_loss = |passed: &PassedTest| passed.test.moves() && passed.test.restarts();
        self.course.outcome == Some(DrillOutcome::Proved) && self.passed.iter().any(is_loss)
    }

    /// The parts that were not requested, or not completed.
    pub fn untested(&self) -> Vec<TestPart> {
        let open = || {
            self.remaining
                .iter()
                .map(|(_, test)| *test)
                .chain(self.course.current.iter().map(|current| current.fault.test))
        };
        let is_open = |part: &TestPart| open().any(|test| part.tests(&self.spec, 0).contains(&test));
        TestPart::ALL.into_iter().filter(|part| self.omitted.contains(part) || is_open(part)).collect()
    }

    /// What was not as expected or not tested, then what to improve.
    pub fn checks(&self) -> Vec<Check> {
        let mut checks = self.checks.clone();
        checks.sort_by_key(|check| check.level);
        checks
    }

    /// The number of records that were on the disk, and found after each test.
    pub fn records(&self) -> u64 {
        self.earlier_records + self.records.last_number().unwrap_or(0)
    }

    /// What the clients have shown, each with the name of its volume.
    pub fn client_results(&self) -> impl Iterator<Item = (&str, ClientResult)> {
        self.clients.iter().map(|client| (self.spec.volumes[client.volume].name.as_str(), client.result(&self.spec)))
    }

    /// Whether hatui configured fence devices, each after a test. SBD has no such test.
    pub fn has_tested_devices(&self) -> bool {
        is_recorded(&self.facts) && self.spec.has_fence_devices()
    }

    /// The steps that remove the records from the volume; empty: none were written. After a failed test, the volume may be on
    /// the other node.
    pub fn cleaning(&self) -> Vec<Step> {
        let written = self.spec.volumes.iter().take(self.volume + usize::from(self.records.has_writer()));
        let of_writer = written.flat_map(|volume| volume.nodes.iter().map(|index| steps::clean(volume, *index)));
        of_writer.chain(self.clients.iter().flat_map(|client| client.cleaning(&self.spec))).collect()
    }

    /// The exit code: 0 passed, 1 passed with warnings, 2 failed or cancelled, 3 unknown.
    pub fn exit_code(&self) -> u8 {
        self.proof().exit_code()
    }

    pub fn proof(&self) -> Claim {
        let mut evidence = vec![DrillOutcome::evidence(self.course.outcome.as_ref())];
        if self.checks.iter().any(|check| check.level == Level::Warning) {
            evidence.push(ClaimCondition::Faults.is(ClaimStanding::Flawed, "with warnings"));
        }
        evidence.push(if self.clients.iter().any(Client::has_failed_to_start) {
            ClaimCondition::Client.is(ClaimStanding::Flawed, "with warnings").because("a client has failed to start")
        } else {
            ClaimCondition::Client.shown("each client that the services allow was started")
        });
        Claim::of(ClaimKind::Passed, evidence)
    }
}
