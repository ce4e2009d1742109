//! One change of the machines from its beginning to its end: read, review, read again, apply, test. A state machine without I/O.
//!
//! It owns the confirmation, the second reading and cancelling. The command line and the wizard only draw it.

use std::sync::Arc;

use super::spec::Spec;
use super::{Apply, ApplyOrder, ApplyOutcome, Facts, Plan, PlanFn};
use crate::steps::{Cancel, RunTag};
use crate::wire::{Exit, Stamp};

/// Where a session is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SessionStage {
    /// The plan waits for its confirmation.
    Review,
    /// The machines are read again: they may have changed while the user read the plan.
    Rechecking,
    Applying,
    /// The failover of the new cluster is tested.
    Testing,
    /// The run has ended, or the user has left.
    Done,
}

/// What a session is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SessionGoal {
    /// Apply the cluster file, and test the failover of a cluster that is new.
    ApplyAndTest,
    Apply,
    Destroy,
    /// One change of a running cluster.
    Repair,
}

/// An event for a session.
#[derive(Debug)]
pub enum SessionEvent {
    /// The user typed this, perhaps after a long time.
    Typed(String),
    /// An option of the command line confirms whatever the plan is.
    Confirmed,
    /// The machines were read, after either kind of order for that.
    Read(Box<Facts>),
    /// Output of a step, cut at any byte.
    Output(RunTag, Vec<u8>),
    /// A step ended. `last`: the last line of its output, without secrets.
    Ended {
        tag: RunTag,
        exit: Exit,
        last: String,
    },
    /// The failover test ended.
    Tested,
    Interrupt {
        is_key: bool,
    },
    Tick,
}

/// An order of a session.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SessionOrder {
    /// Read the machines for the second look at the plan.
    Recheck,
    /// The plan is another one now: show it, and ask again.
    ShowNewPlan,
    /// Tell the user what to type.
    AskAgain,
    Apply(ApplyOrder),
    /// Start the failover test. It follows [`ProvisionSession::cancel`].
    Test,
    /// Tell the user that what runs is waited for.
    AnnounceWait,
    /// End without waiting.
    Leave,
}

/// A change of the machines.
pub struct ProvisionSession {
    spec: Arc<Spec>,
    planner: PlanFn,
    goal: SessionGoal,
    stage: SessionStage,
    /// The plan under review, and its facts. From the confirmation on they stay as they are.
    plan: Plan,
    facts: Facts,
    apply: Apply,
    cancel: Cancel,
}

impl ProvisionSession {
    /// Begins with the review of the plan for these facts.
    pub fn new(spec: Arc<Spec>, planner: PlanFn, goal: SessionGoal, facts: Facts) -> Self {
        let (plan, apply) = (planner(&facts), Apply::new(spec.names(), PlanFn::clone(&planner)));
        let apply = if goal == SessionGoal::Repair { apply.without_waiting_for_machines() } else { apply };
        Self { spec, planner, goal, stage: SessionStage::Review, plan, facts, apply, cancel: Cancel::No }
    }

    pub fn spec(&self) -> &Spec {
        &self.spec
    }

    pub fn stage(&self) -> SessionStage {
        self.stage
    }

    pub fn plan(&self) -> &Plan {
        &self.plan
    }

    pub fn facts(&self) -> &Facts {
        &self.facts
    }

    /// The plan for a new reading, which still lacks its forecast; `None`: the cluster is to go anyway.
    pub fn plan_to_forecast(&self, facts: &Facts) -> Option<Plan> {
        (self.goal != SessionGoal::Destroy).then(|| (self.planner)(facts))
    }

    /// The run.
    pub fn apply(&self) -> &Apply {
        &self.apply
    }

    pub fn cancel(&self) -> Cancel {
        self.cancel
    }

    /// Whether the failover test follows the steps.
    pub fn tests_failover(&self) -> bool {
        self.goal == SessionGoal::ApplyAndTest && self.plan.is_new
    }

    /// What the user must type: the name of the cluster if something is destroyed.
    pub fn confirmation(&self) -> &str {
        if self.goal == SessionGoal::Destroy || self.plan.destroys() { &self.spec.name } else { "yes" }
    }

    /// Takes an event, and returns the orders.
    pub fn handle(&mut self, event: SessionEvent, now: Stamp) -> Vec<SessionOrder> {
        let orders = match (self.stage, event) {
            (_, SessionEvent::Interrupt { is_key }) => return self.interrupt(is_key, now),
            (SessionStage::Review, _) if self.plan.is_refused() => Vec::new(),
            (SessionStage::Review, SessionEvent::Typed(text)) => return vec![self.take_answer(text.trim())],
            (SessionStage::Review, SessionEvent::Confirmed) => self.start(now),
            (SessionStage::Rechecking, SessionEvent::Read(facts)) => {
                let plan = (self.planner)(&facts);
                self.facts = *facts;
                if plan != self.plan {
                    (self.plan, self.stage) = (plan, SessionStage::Review);
                    return vec![SessionOrder::ShowNewPlan];
                }
                self.start(now)
            }
            (SessionStage::Applying, SessionEvent::Read(facts)) => self.apply.read(&facts, now),
            (SessionStage::Applying, SessionEvent::Output(tag, bytes)) => {
                self.apply.push_output(tag, &bytes);
                Vec::new()
            }
            (SessionStage::Applying, SessionEvent::Ended { tag, exit, last }) => {
                self.apply.ended(tag, &exit, &last, now)
            }
            (SessionStage::Applying, SessionEvent::Tick) => self.apply.tick(now),
            (SessionStage::Testing, SessionEvent::Tested) => {
                self.stage = SessionStage::Done;
                Vec::new()
            }
            _ => Vec::new(),
        };
        self.advance(orders)
    }

    /// Starts the failover test on the user's request; `None`: the run has not succeeded, or a test is running.
    pub fn start_test(&mut self) -> Option<SessionOrder> {
        if self.stage != SessionStage::Done || self.apply.outcome() != Some(&ApplyOutcome::Done) {
            return None;
        }
        self.stage = SessionStage::Testing;
        self.cancel = Cancel::No;
        Some(SessionOrder::Test)
    }

    fn take_answer(&mut self, answer: &str) -> SessionOrder {
        if !self.plan.steps.is_empty() && answer != self.confirmation() {
            return SessionOrder::AskAgain;
        }
        self.stage = SessionStage::Rechecking;
        SessionOrder::Recheck
    }

    fn start(&mut self, now: Stamp) -> Vec<ApplyOrder> {
        self.stage = SessionStage::Applying;
        self.apply.read(&self.facts, now)
    }

    /// Passes on the orders of the run, and goes to the next stage when it has ended.
    fn advance(&mut self, orders: Vec<ApplyOrder>) -> Vec<SessionOrder> {
        match self.apply.outcome().filter(|_| self.stage == SessionStage::Applying) {
            None => orders.into_iter().map(SessionOrder::Apply).collect(),
            Some(ApplyOutcome::Done) if self.tests_failover() && self.cancel == Cancel::No => {
                self.stage = SessionStage::Testing;
                vec![SessionOrder::Test]
            }
            Some(_) => {
                self.stage = SessionStage::Done;
                Vec::new()
            }
        }
    }

    fn interrupt(&mut self, is_key: bool, now: Stamp) -> Vec<SessionOrder> {
        match (self.stage, self.cancel.interrupt(is_key)) {
            (SessionStage::Applying, Some(Cancel::Waiting)) => {
                let orders = self.apply.cancel(now);
                let orders = self.advance(orders);
                let is_waiting = self.stage == SessionStage::Applying;
                is_waiting.then_some(SessionOrder::AnnounceWait).into_iter().chain(orders).collect()
            }
            // The test ends by itself, after it has cleaned up.
            (SessionStage::Testing, _) | (SessionStage::Applying, None) => Vec::new(),
            _ => {
                self.stage = SessionStage::Done;
                vec![SessionOrder::Leave]
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{EXAMPLE, Job, MachineId, Probe, Step};

    const NOW: Stamp = Stamp::from_secs(1_800_000_000);

    /// Facts with this number of nodes. The plan has a step for each.
    fn facts(nodes: usize) -> Facts {
        Facts { nodes: vec![Probe::Absent; nodes], ..Facts::default() }
    }

    fn session(goal: SessionGoal, command: &'static [&'static str]) -> ProvisionSession {
        let step = |index| {
            Step::standalone(MachineId::Node(index), format!("step {index}"), Job::run(command[0], &command[1..]))
        };
        let planner = move |facts: &Facts| Plan {
            steps: (0..facts.nodes.len()).map(step).collect(),
            is_new: true,
            ..Plan::default()
        };
        ProvisionSession::new(Arc::new(Spec::parse(EXAMPLE).unwrap()), Arc::new(planner), goal, facts(1))
    }

    fn typed(session: &mut ProvisionSession, text: &str) -> Vec<SessionOrder> {
        session.handle(SessionEvent::Typed(text.to_owned()), NOW)
    }

    /// Confirms, and returns the event with which the step succeeds.
    fn start(session: &mut ProvisionSession) -> SessionEvent {
        let [SessionOrder::Apply(ApplyOrder::Run { tag, .. })] = session.handle(SessionEvent::Confirmed, NOW)[..]
        else {
            panic!("no step")
        };
        SessionEvent::Ended { tag, exit: Exit::Code(0), last: String::new() }
    }

    #[test]
    fn changed_plan_needs_a_new_confirmation() {
        let mut session = session(SessionGoal::Apply, &["true"]);
        assert_eq!(typed(&mut session, "y"), [SessionOrder::AskAgain]);
        assert_eq!(typed(&mut session, "yes\n"), [SessionOrder::Recheck]);
        assert_eq!(session.handle(SessionEvent::Read(Box::new(facts(2))), NOW), [SessionOrder::ShowNewPlan]);
        assert_eq!(typed(&mut session, "yes"), [SessionOrder::Recheck]);
        assert_eq!(session.handle(SessionEvent::Read(Box::new(facts(2))), NOW).len(), 2);
        assert_eq!(session.stage(), SessionStage::Applying);
    }

    #[test]
    fn plan_that_destroys_needs_the_name_of_the_cluster() {
        let mut session = session(SessionGoal::Apply, &["virsh", "-c", "qemu:///system", "undefine", "a"]);
        assert_eq!(typed(&mut session, "yes"), [SessionOrder::AskAgain]);
        assert_eq!(typed(&mut session, "my_cluster"), [SessionOrder::Recheck]);
    }

    #[test]
    fn failover_test_follows_only_if_it_is_the_goal() {
        for (goal, orders) in [(SessionGoal::ApplyAndTest, vec![SessionOrder::Test]), (SessionGoal::Apply, Vec::new())]
        {
            let mut session = session(goal, &["true"]);
            let ended = start(&mut session);
            session.handle(ended, NOW);
            assert_eq!(session.handle(SessionEvent::Read(Box::new(facts(0))), NOW), orders);
        }
    }

    #[test]
    fn first_interrupt_waits_for_the_step_and_a_second_key_leaves() {
        let interrupt =
            |session: &mut ProvisionSession, is_key| session.handle(SessionEvent::Interrupt { is_key }, NOW);
        let [mut patient, mut impatient] = [0, 1].map(|_| session(SessionGoal::ApplyAndTest, &["true"]));
        let [ended, _] = [&mut patient, &mut impatient].map(start);
        for session in [&mut patient, &mut impatient] {
            assert_eq!(interrupt(session, false), [SessionOrder::AnnounceWait]);
            assert_eq!(interrupt(session, false), []);
        }
        assert_eq!(interrupt(&mut impatient, true), [SessionOrder::Leave]);
        assert_eq!(patient.handle(ended, NOW), []);
        assert_eq!(patient.apply().outcome(), Some(&ApplyOutcome::Cancelled));
    }
}
