//! What the engine of drills asks the failover test.

use core::time::Duration;

use super::client::Client;
use super::order::TestOrder;
use super::parts::TestCase;
use super::{DrillOutcome, FailoverTest, PassedTest, RunningTest, health, steps};
use crate::action::Stopwatch;
use crate::model::ResourceId;
use crate::model::tools::fencing::evidence::{Refutation, Sighting};
use crate::plan::fencing;
use crate::sequence::drill::engine::{DrillCourse, DrillScript, DrillWait, EndedFault, ExpectedLoss, POWER_ON_DELAY};
use crate::sequence::drill::evidence::{survival_text, survivors};
use crate::sequence::drill::records::VolumeRecords;
use crate::sequence::guard::{RunBudget, RunGuard};
use crate::situation::Situation;
use crate::situation::gaps::{ClusterGap, ClusterGaps, GapKind, WholeCluster};
use crate::wire::Stamp;

impl FailoverTest {
    /// Since when the network card is cut; `None`: another test runs, or none.
    fn card_cut_since(&self) -> Option<Stamp> {
        self.course.current.as_ref().filter(|current| current.fault.test == TestCase::Card).map(|current| current.began)
    }

    /// Each service may move away and back, with one false start of that return.
    fn budget(&self, loss: &ExpectedLoss, situation: Situation<'_>) -> RunBudget {
        let services = situation.status().into_iter().flat_map(|status| &status.resources);
        let victims = match loss {
            ExpectedLoss::None => Vec::new(),
            ExpectedLoss::Node(node) => vec![node.clone()],
            ExpectedLoss::AnyNode => self.course.nodes.clone(),
        };
        RunBudget {
            interruptions: services.map(|item| (item.id().clone(), 3)).collect(),
            victims,
            ..RunBudget::default()
        }
    }

    /// A node may fail until it is fenced, so only [`health::whole`] judges failures.
    pub(super) fn watch(&mut self, situation: Situation<'_>, stopwatch: &Stopwatch) {
        let DrillCourse { current: Some(current), nodes, .. } = &mut self.course else { return };
        let is_cut = current.fault.test == TestCase::Card;
        let is_accepted = |gap: &ClusterGap| {
            is_cut || gap.kind == GapKind::Failure || gap.nodes.iter().any(|node| !nodes.contains(node))
        };
        current.fault.guard.watch(ClusterGaps::of(situation).gaps, &is_accepted, situation, stopwatch);
    }

    /// Records what the fence devices do. A node that survives its fencing or its power cut ends the test.
    pub(super) fn watch_devices(&mut self, situation: Situation<'_>) {
        let Some(current) = &self.course.current else { return };
        self.evidence.record_fencings(current.began, situation);
        if let Some(node) = survivors(current.began, situation).first() {
            return self.course.fail(format!("{}: {}", current.description, survival_text(node)));
        }
        let is_by_device = matches!(current.fault.test, TestCase::Power(_)) && self.spec.machines.is_none();
        let Some(node) = self.course.survivor(situation.now).filter(|_| is_by_device) else { return };
        let id = self
            .course
            .nodes
            .iter()
            .position(|own| own == node)
            .and_then(|index| fencing::power_switch_id(&self.spec, &self.facts, index));
        if let Some(device) = id.and_then(|id| situation.cluster.device_state(&ResourceId::new(&id), node)) {
            let sighting = Sighting::Refuted(Refutation::NotReset);
            self.evidence.record(&device.target, sighting);
            self.course.fail(format!("{}: {}", current.description, device.target.describe(sighting)));
        }
    }

    /// The downtime of other services on the target is part of the result, so the description names them.
    fn description(&self, test: TestCase, target: usize, situation: Situation<'_>) -> String {
        let mut description = test.description(&self.spec, self.volume(), target);
        let others = self.spec.volumes.iter().filter(|other| test.restarts() && other.name != self.volume().name);
        for other in others.filter(|other| health::active_node(&self.spec, &other.name, situation) == Some(target)) {
            description = format!("{description}, with the service on {}", other.name);
        }
        description
    }
}

impl DrillScript for FailoverTest {
    type Fault = RunningTest;
    type Order = TestOrder;
    const NOUN: &str = "test";
    const CHECK: TestOrder = TestOrder::Check;

    fn course(&mut self) -> &mut DrillCourse<RunningTest> {
        &mut self.course
    }

    fn whole(&mut self, situation: Situation<'_>) -> Result<WholeCluster, DrillWait> {
        health::whole(&self.spec, situation)
    }

    /// Without its network, the address and the fence devices of a node fail. That test cleans them up.
    fn is_final(&self, missing: &DrillWait, _: Situation<'_>) -> bool {
        matches!(missing, DrillWait::Refusal(_)) && self.card_cut_since().is_none()
    }

    fn repair(&mut self, situation: Situation<'_>) -> Option<TestOrder> {
        let is_late = situation.now.since(self.course.since) >= POWER_ON_DELAY;
        self.power_on.take_if(|_| is_late).map(TestOrder::Run)
    }

    fn ready_clients(&mut self, situation: Situation<'_>) -> Result<Option<TestOrder>, DrillWait> {
        if self.course.current.is_none()
            && !self.course.nodes.iter().all(|node| situation.cluster.are_devices_judged(node))
        {
            return Err("the configuration and the reports of the machines".to_owned().into());
        }
        let (active, mount) = (self.active(situation)?, &self.spec.volumes[self.volume].mount);
        if self.records.needs_writer(&self.course.nodes[active], mount, situation.now)? {
            return Ok(Some(TestOrder::Write(active)));
        }
        Ok(self.ensure_clients(situation)?)
    }

    fn awaited(&self, now: Stamp) -> Option<String> {
        let is_cut = now.since(self.card_cut_since()?) < Duration::from_secs(steps::CARD_SECONDS + 30);
        is_cut.then(|| "the end of the cut".to_owned())
    }

    fn conclude(&mut self, ended: EndedFault<RunningTest>, situation: Situation<'_>, stopwatch: &Stopwatch) {
        let (RunningTest { test, active: before, guard }, description) =
            (&ended.running.fault, &ended.running.description);
        self.clients.iter_mut().for_each(Client::verify);
        if let Some(surprise) = guard.surprise() {
            return self.course.fail(format!("{description}: {}", surprise.cause));
        }
        match self.active(situation).ok().filter(|active| active != before) {
            None if test.moves() => {
                return self.course.fail(format!("{description}: the service did not start on another node"));
            }
            Some(active) if !test.moves() => {
                self.warn(format!("{description}: the service moved to {}", self.course.nodes[active]));
            }
            _ => {}
        }
        if ended.has_extra_restarts() {
            self.warn(format!("{description}: a node restarted that should not"));
        }
        let pause = core::mem::take(&mut self.records.pause);
        let down = stopwatch.down_since(ended.running.began, situation.now);
        self.passed.push(PassedTest { description: description.clone(), down, pause, test: *test });
    }

    fn begin_next(&mut self, _: WholeCluster, situation: Situation<'_>) -> Option<TestOrder> {
        let active = self.active(situation).ok()?;
        let Some((volume, test)) = self.remaining.pop_front() else {
            if self.passed.is_empty() {
                self.course.fail("no test was possible".to_owned());
            }
            self.course.outcome.get_or_insert(DrillOutcome::Proved);
            return None;
        };
        if volume != self.volume {
            // The writer on the next volume starts first.
            self.remaining.push_front((volume, test));
            (self.volume, self.earlier_records, self.records) = (volume, self.records(), VolumeRecords::default());
            return None;
        }

        let target = test.target(&self.spec, self.volume(), active);
        let description = self.description(test, target, situation);
        let order = match self.order(test, target, situation, active) {
            Ok(order) => order,
            Err(why) => {
                // The next test can need the clients on other nodes.
                self.warn(format!("not tested: {description}: {why}"));
                return None;
            }
        };
        let loss = match test {
            TestCase::Fence(_) | TestCase::Power(_) => ExpectedLoss::Node(self.course.nodes[target].clone()),
            TestCase::Links => ExpectedLoss::AnyNode,
            TestCase::Move | TestCase::Card => ExpectedLoss::None,
        };
        let guard = RunGuard::new(self.budget(&loss, situation), situation);
        let Some(clearance) = guard.clearance(situation) else {
            self.course.fail(format!("not begun: {description}"));
            return None;
        };
        if loss == ExpectedLoss::AnyNode {
            // Either node can be fenced, so no client is waited for.
            self.clients.iter_mut().for_each(Client::verify);
        }
        let power_on = matches!(test, TestCase::Power(_)).then(|| steps::power_on(&self.spec, &self.facts, target));
        self.power_on = power_on.flatten().map(Box::new);
        self.records.pause = Duration::ZERO;
        self.course.begin(clearance, RunningTest { test, active, guard }, description, loss, situation.now);
        Some(order)
    }
}
