//! Reads the disks of the nodes while the cluster is to be stopped or started, again after each change of a node.
//! For a start, it then passes the questions of the planner to the scheduler.

use core::time::Duration;
use std::collections::{BTreeMap, VecDeque};

use super::{ModelChange, NodeQuery};
use crate::action::intent::Intent;
use crate::model::tools::outage::stored::{ForecastQuestion, StoredBasis, StoredReport, StoredState};
use crate::model::{NodeName, QueryAnswer, ResourceId, Text};
use crate::observe::stored::StoredOutput;
use crate::observe::{PreviewReading, database, stored};
use crate::session::Session;
use crate::session::actions::Stage;
use crate::session::context::SessionContext;
use crate::session::effect::NodeJob;
use crate::session::runs::CommandResult;
use crate::situation::StackTask;
use crate::situation::remark::Refusal;
use crate::wire::{Argv, RunId};

/// When a valid report is read again: the power of other nodes changes without a sign.
const REPEAT: Duration = Duration::from_secs(30);

/// How long an action waits for the daemons of a node that is booting.
const BOOT_DELAY: Duration = Duration::from_mins(1);

#[derive(Debug, Default)]
pub(super) struct StoredQuery {
    running: BTreeMap<RunId, StoredReading>,
    asking: BTreeMap<RunId, ForecastQuestion>,
}

#[derive(Debug)]
struct StoredReading {
    node: NodeName,
    basis: StoredBasis,
    with_peers: bool,
    with_databases: bool,
    /// What is known so far; `None`: the first command runs.
    disks: Option<StoredState>,
    /// The commands that follow from the CIB. The first of them runs.
    follow_ups: VecDeque<FollowUp>,
}

#[derive(Debug)]
struct FollowUp {
    command: Argv,
    /// The database whose control data it prints; `None`: it asks the fence devices.
    database: Option<ResourceId>,
}

impl StoredReading {
    /// Adds the result of the command that has ended.
    fn read(&mut self, ended: &CommandResult) -> Result<StoredState, Text> {
        let output = if ended.exit.success() { Ok(&ended.stdout) } else { Err(Text::from(ended.error_message())) };
        let (Some(mut state), Some(asked)) = (self.disks.take(), self.follow_ups.pop_front()) else {
            let output = stored::read(ended.nonce.as_deref().unwrap_or_default(), output?, self.with_peers)?;
            self.plan_follow_ups(&output);
            return Ok(output.state);
        };
        match asked.database {
            Some(name) => drop(state.control.insert(name, output.and_then(|stdout| database::read_control(stdout)))),
            None => state.peers.get_or_insert_default().power = stored::read_power(output?),
        }
        Ok(state)
    }

    fn plan_follow_ups(&mut self, output: &StoredOutput) {
        for (name, stored) in output.state.cib.iter().flat_map(|cib| &cib.databases) {
            if let Some(marks) = stored.marks.as_ref().filter(|_| self.with_databases) {
                let command = database::argv(marks.question.clone(), 0);
                self.follow_ups.push_back(FollowUp { command, database: Some(name.clone()) });
            }
        }
        if let Some(cib) = output.cib.as_ref().filter(|_| self.with_peers)
            && let Some(command) = crate::observe::stored::power::power_command(cib.configuration(), &self.node)
        {
            self.follow_ups.push_back(FollowUp { command, database: None });
        }
    }
}

impl StoredQuery {
    fn read_disks(&mut self, task: &StackTask, context: &mut SessionContext) {
        let with_peers = matches!(task, StackTask::Survive(_));
        let is_due = |node: &NodeName| {
            let is_old = context.cluster.stored(node).is_none_or(|report| context.now.since(report.at) >= REPEAT);
            is_old && self.running.values().all(|reading| reading.node != *node)
        };
        let due = context.cluster.connected().filter(|(node, _)| is_due(node));
        let due: Vec<_> = due
            .map(|(node, view)| StoredReading {
                node: node.clone(),
                basis: view.stored_basis(),
                with_peers,
                with_databases: with_peers || matches!(task, StackTask::Start(_)),
                disks: None,
                follow_ups: VecDeque::new(),
            })
            .collect();
        for reading in due {
            if let Some(key) = context.situation().key_of(&reading.node) {
                self.running.insert(context.run_query(key, NodeJob::Stored { with_peers }, stored::LIMIT), reading);
            }
        }
    }

    /// One question at a time: the next one depends on the answer.
    fn ask_scheduler(&mut self, refusal: &Refusal, context: &mut SessionContext) {
        if self.asking.is_empty()
            && let Some(question) = refusal.open_question()
            && let Some(key) = context.situation().key_of(&question.node)
        {
            self.asking.insert(
                context.run_check(key, NodeJob::preview_of(question.args.clone()), context.preview_limit()),
                question.clone(),
            );
        }
    }
}

impl NodeQuery for StoredQuery {
    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) -> ModelChange {
        if let Some(question) = self.asking.remove(&run) {
            let PreviewReading { mut output, open_end, .. } = ended.preview_reading();
            if let Some(end) = open_end.filter(|end| end.never_settles()) {
                output.failed.get_or_insert_with(|| Text::new(end.description()));
            }
            context.cluster.observe_answer(QueryAnswer::Forecast(question, output));
            return ModelChange::Changed;
        }
        let Some(mut reading) = self.running.remove(&run) else { return ModelChange::None };
        let state = reading.read(ended);
        if let (Ok(disks), Some(next)) = (&state, reading.follow_ups.front()) {
            if let Some(key) = context.situation().key_of(&reading.node) {
                let run = context.run_query(key, NodeJob::Ask(next.command.clone()), stored::LIMIT);
                reading.disks = Some(disks.clone());
                self.running.insert(run, reading);
            }
            return ModelChange::None;
        }
        context.cluster.observe_answer(QueryAnswer::Stored(
            reading.node,
            StoredReport { basis: reading.basis, at: context.now, state },
        ));
        ModelChange::Changed
    }
}

impl Session {
    /// A new action relies on no earlier report.
    pub(in crate::session) fn forget_stored(&mut self) {
        self.queries.stored = StoredQuery::default();
        self.context.cluster.observe_answer(QueryAnswer::NewStackPlan(self.context.now));
    }

    /// Reads what the current action needs: for its plan, and at the end of a stop to compare the copies.
    pub(in crate::session) fn poll_stored(&mut self) {
        let is_stopped = || self.context.cluster.connected().all(|(_, view)| view.runs_pacemaker() != Some(true));
        let has_dc = || self.context.cluster.state().status.as_ref().is_some_and(|status| status.dc.name().is_some());
        let stage = self.actions.current().map(|current| &current.stage);
        let intent = match stage {
            Some(Stage::Refused { intent, .. }) => &**intent,
            Some(Stage::Ready { plan, .. }) => &plan.intent,
            Some(Stage::Running { execution, .. }) if execution.plan().intent.stops_cluster() && is_stopped() => {
                &execution.plan().intent
            }
            // The election takes long enough for a dead node to return. Later, a reading would lock DRBD's metadata.
            Some(Stage::Running { execution, .. })
                if matches!(execution.plan().intent, Intent::Stack(StackTask::Survive(_))) && !has_dc() =>
            {
                &execution.plan().intent
            }
            _ => return,
        };
        if let Intent::Stack(task) = intent {
            self.queries.stored.read_disks(task, &mut self.context);
            if let Some(Stage::Refused { refusal, .. }) = stage {
                self.queries.stored.ask_scheduler(refusal, &mut self.context);
            }
        }
    }

    fn is_action_refused(&self) -> bool {
        self.actions.current().is_some_and(|current| matches!(current.stage, Stage::Refused { .. }))
    }

    /// Whether the plan of the current action waits for a reading of the nodes.
    pub fn is_reading_for_action(&self) -> bool {
        let is_missing = |reading: &StoredReading| self.context.cluster.stored(&reading.node).is_none();
        let query = &self.queries.stored;
        let is_young =
            self.context.cluster.forecasts().asked_at.is_some_and(|at| self.context.now.since(at) < BOOT_DELAY);
        let is_booting = is_young
            && !self.context.cluster.stored_reports().is_empty()
            && self.context.situation().missing_stack_state().is_some();
        self.is_action_refused() && (is_booting || !query.asking.is_empty() || query.running.values().any(is_missing))
    }
}
