//! Runs the survey before a fault: a report from each node, the status of its power switch, and the what-if answers.

use core::time::Duration;
use std::collections::BTreeMap;
use std::sync::Arc;

use crate::action::catalog;
use crate::action::plan::ActionPlan;
use crate::forecast::whatif;
use crate::forecast::whatif::Matrix;
use crate::model::tools::fencing::evidence::{DeviceTarget, FailedCall, Refutation, Sighting, SwitchOrder};
use crate::model::{Fix, NodeName, NodeState, ObstacleKind, ResourceId, Takeover, Text};
use crate::observe::stored::SwitchAnswer;
use crate::observe::sudo_refused;
use crate::sequence::drill::engine::DrillWait;
use crate::sequence::drill::measured::Measurements;
use crate::sequence::drill::plan::{move_intent, moved_too, questions, unit_of};
use crate::sequence::drill::script::Drill;
use crate::sequence::drill::survey::{DrillSurvey, MachineSurvey, PowerSwitch, node_call};
use crate::sequence::drill::{devices, service_item, serving_node};
use crate::sequence::surprise::Surprise;
use crate::session::actions::PreviewQueries;
use crate::session::context::SessionContext;
use crate::session::effect::NodeJob;
use crate::session::forecast::ReturnRun;
use crate::session::runs::CommandResult;
use crate::session::{QueryKind, Session};
use crate::wire::{Exit, RunId};

const REPORT_TIMEOUT: Duration = Duration::from_mins(1);

#[derive(Debug)]
pub(super) struct SurveyRun {
    survey: DrillSurvey,
    reports: BTreeMap<RunId, NodeName>,
    /// The switches that are still to be asked. One is asked at a time, because a platform may allow only one login.
    unasked: Vec<PowerSwitch>,
    switch_check: Option<(RunId, SwitchCheck)>,
    refuted: Vec<DeviceTarget>,
    moving: Option<(ActionPlan, PreviewQueries)>,
    /// The nodes whose return is still to be simulated. One simulation runs at a time, after all else, to spare a slow node.
    returning: Vec<NodeName>,
    return_preview: Option<ReturnRun>,
    error: Option<DrillWait>,
}

#[derive(Debug)]
enum SwitchCheck {
    Status(DeviceTarget),
    /// The device has reported its node as off. That refutes it if the node still answers afterwards.
    NodeRuns(DeviceTarget),
}

pub(super) fn switch_answer(order: SwitchOrder, ended: &CommandResult) -> SwitchAnswer {
    if ended.exit.success() { SwitchAnswer::read(order, &ended.stdout) } else { SwitchAnswer::Unknown }
}

impl SurveyRun {
    fn ask_next_switch(&mut self, context: &mut SessionContext) {
        while self.switch_check.is_none()
            && let Some(switch) = self.unasked.pop()
        {
            match context.situation().key_of(&switch.user) {
                Some(key) => {
                    let run = context.run_check(key, NodeJob::Ask(switch.check), REPORT_TIMEOUT);
                    self.switch_check = Some((run, SwitchCheck::Status(switch.target)));
                }
                None => self.error = Some(format!("{} is not connected", switch.user).into()),
            }
        }
    }

    fn on_switch_checked(
        &mut self,
        check: SwitchCheck,
        ended: &CommandResult,
        drill: &mut Drill,
        context: &mut SessionContext,
    ) {
        match check {
            SwitchCheck::Status(target) => {
                let answer = switch_answer(SwitchOrder::Check, ended);
                drill.note_call(&target, SwitchOrder::Check, answer);
                let is_needed = self.survey.switch.as_ref().is_ok_and(|switch| switch.target.is_same_switch(&target));
                let failure = target.describe(Sighting::Failed(FailedCall::Status));
                if answer == SwitchAnswer::Failed
                    && context.cluster.device_states(&target.node).is_some_and(|all| all.len() == 1)
                {
                    self.survey.without_switch.insert(target.node.clone(), failure.clone());
                }
                if is_needed && answer == SwitchAnswer::Failed {
                    self.survey.switch = Err(failure);
                } else if is_needed && answer != SwitchAnswer::On {
                    self.survey.switch = Err(format!("{} does not report {} as on", target.id, target.node));
                }
                if let Some(key) = context.situation().key_of(&target.node).filter(|_| answer == SwitchAnswer::Off) {
                    let run = context.run_check(key, NodeJob::Ask(node_call("report", [])), REPORT_TIMEOUT);
                    self.switch_check = Some((run, SwitchCheck::NodeRuns(target)));
                }
            }
            SwitchCheck::NodeRuns(target) => {
                let earlier = self.survey.machines.get(&target.node);
                match MachineSurvey::read(&ended.stdout) {
                    Some(now) if earlier.is_none_or(|earlier| earlier.boot_id == now.boot_id) => {
                        self.refuted.push(target);
                    }
                    _ => self.error = Some(format!("{} does not run", target.node).into()),
                }
            }
        }
        self.ask_next_switch(context);
        // A refutation ends the drill, so it waits for the other devices, which can be wrong too.
        if self.switch_check.is_none() {
            for target in self.refuted.drain(..) {
                drill.refute(&target, Refutation::CallsRunningOff);
            }
        }
    }

    pub(super) fn on_run_ended(
        &mut self,
        run: RunId,
        ended: &CommandResult,
        drill: &mut Drill,
        context: &mut SessionContext,
    ) {
        if let Some((plan, queries)) = &mut self.moving {
            queries.on_run_ended(plan, run, ended, context);
        }
        if let Some((plan, mut queries)) = self.moving.take_if(|(_, queries)| !queries.is_running()) {
            let (situation, forecast) = (context.situation(), queries.forecast.take().map(Arc::new));
            let plan = ActionPlan { forecast, ..plan }.previewed(&queries.preview, situation);
            self.survey.moved_too = moved_too(&plan, &queries.preview, situation);
        }
        if let Some((_, check)) = self.switch_check.take_if(|(own, _)| *own == run) {
            self.on_switch_checked(check, ended, drill, context);
        }
        if let Some(answer) = self.return_preview.as_mut().and_then(|own| own.on_run_ended(run, ended, context))
            && let Some(node) = self.returning.pop()
        {
            self.return_preview = None;
            self.survey.returns.insert(node, answer);
        }
        let Some(node) = self.reports.remove(&run) else { return };
        match MachineSurvey::read(&ended.stdout) {
            Some(machine) => drop(self.survey.machines.insert(node, machine)),
            None if ended.exit == Exit::Code(77) || sudo_refused(&ended.stderr) => {
                let refusal = Surprise::new(format!("a drill needs root on {node}"));
                self.error = Some(DrillWait::Refusal(
                    refusal.help(Fix::advice("log in as root, or use --sudo with a rule for all commands")),
                ));
            }
            None => self.error = Some(format!("{node} does not answer: {}", ended.error_message()).into()),
        }
    }
}

impl Session {
    /// `Err`: what is missing.
    pub(super) fn start_survey(
        &mut self,
        service: &ResourceId,
        nodes: &[NodeName],
        turn: Option<NodeName>,
        own_identity: &[Text],
    ) -> Result<SurveyRun, DrillWait> {
        if nodes.iter().any(|node| !self.live().readiness().inspection.identities.contains_key(node))
            && self.tables_read_at().is_none()
        {
            return Err("the reports of the machines".to_owned().into());
        }
        let agents = self.context.cluster.agents();
        if devices::questions(self.context.situation()).iter().any(|question| !agents.has_answer(question)) {
            return Err("the metadata of the fence agents".to_owned().into());
        }
        let refusal = |why: String| DrillWait::Refusal(Surprise::new(why));
        let situation = self.context.situation();
        let (item, active) = service_item(situation, service)
            .zip(serving_node(situation, service))
            .ok_or_else(|| "no current status".to_owned())?;
        if !nodes.contains(active) {
            return Err(refusal(format!(
                "{service} runs on {active}, which is no full member, so it cannot be drilled"
            )));
        }
        let successors: Vec<&NodeName> = match self.live().readiness().failovers.of_service(item) {
            Some(Takeover::On(next)) => next.nodes.iter().collect(),
            // Only a drill that verifies the devices gets here. The preview of its move judges the node.
            Some(Takeover::Impossible(obstacle))
                if matches!(obstacle.kind, ObstacleKind::Fencing | ObstacleKind::FalseFencing) =>
            {
                nodes
                    .iter()
                    .filter(|node| *node != active && situation.state(node) == Some(NodeState::Online))
                    .collect()
            }
            _ => return Err(refusal(format!("{service} has no node to fail over to"))),
        };
        let passive = successors
            .into_iter()
            .find(|node| nodes.contains(node))
            .ok_or_else(|| refusal("the next node is no full member".to_owned()))?;
        let key_of = |node: &NodeName| match situation.key_of(node) {
            Some(key) => Ok(key),
            None if situation.cluster.state().node(node).is_some_and(|row| row.key.is_some()) => {
                Err(format!("{node} is not connected").into())
            }
            None => Err(refusal(format!("{node} is not connected; --node must name each node"))),
        };
        let keys = nodes.iter().map(key_of).collect::<Result<Vec<_>, _>>()?;
        let resting = turn.map(|node| if node == *active { passive.clone() } else { node });
        let switch = devices::power_switch(resting.as_ref().unwrap_or(active), nodes, situation);
        let unasked =
            nodes.iter().rev().filter_map(|node| devices::power_switch(node, nodes, situation).ok()).collect();
        let survey = DrillSurvey {
            service: service.clone(),
            active: active.clone(),
            passive: passive.clone(),
            resting,
            machines: BTreeMap::new(),
            answers: Matrix::new(Vec::new()),
            moved_too: Err("no preview of the move".to_owned()),
            switch,
            without_switch: BTreeMap::new(),
            own_host: situation.cluster.own_host().with_ids(own_identity),
            returns: BTreeMap::new(),
            measured: Measurements::default(),
            will_time_devices: false,
        };
        let report = node_call("report", item.primitives().filter_map(unit_of).map(str::to_owned));
        let (questions, returning) = (questions(situation, &survey), survey.nodes_at_risk());

        let move_plan = catalog::plan(&move_intent(&survey), situation).ok();

        let context = &mut self.context;
        let moving = move_plan.map(|plan| (plan.clone(), PreviewQueries::start(&plan, context)));
        let runs = keys.into_iter().map(|key| context.run_check(key, NodeJob::Ask(report.clone()), REPORT_TIMEOUT));
        let reports = runs.zip(nodes.iter().cloned()).collect();
        let mut run = SurveyRun {
            survey,
            reports,
            unasked,
            switch_check: None,
            refuted: Vec::new(),
            moving,
            returning,
            return_preview: None,
            error: None,
        };
        run.ask_next_switch(context);
        self.queries.series.start(QueryKind::Check, questions, context);
        Ok(run)
    }

    /// `None`: it has not ended.
    pub(super) fn survey_result(&mut self, run: &mut SurveyRun) -> Option<Result<DrillSurvey, DrillWait>> {
        let matrix = &self.queries.of(QueryKind::Check)?.matrix;
        if !run.reports.is_empty() || run.switch_check.is_some() || run.moving.is_some() || !matrix.is_over() {
            return None;
        }
        let busy = matrix.busy().first().map(|change| format!("the cluster is still working: {change}").into());
        if let Some(missing) = run.error.clone().or(busy) {
            return Some(Err(missing));
        }
        let Some(node) = run.returning.last() else {
            return Some(Ok(DrillSurvey { answers: matrix.clone(), ..run.survey.clone() }));
        };
        if run.return_preview.is_none() && !self.situation().is_delayed() {
            let Some((key, _)) = whatif::command_node(self.situation()) else {
                return Some(Err("no current status".to_owned().into()));
            };
            run.return_preview = Some(ReturnRun::after_fencing(key, node, &mut self.context));
        }
        None
    }
}
