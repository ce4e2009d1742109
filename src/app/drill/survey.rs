//! Runs the survey before a fault: a report from each node, the status of the power switch, and the what-if answers.

use core::time::Duration;
use std::collections::BTreeMap;
use std::sync::Arc;

use crate::action::plan::ActionPlan;
use crate::action::{Situation, catalog};
use crate::app::actions::PreviewQueries;
use crate::app::context::AppContext;
use crate::app::event::NodeJob;
use crate::app::runs::CommandResult;
use crate::app::{App, QueryKind};
use crate::model::{NodeName, ResourceId, Takeover, Text};
use crate::observe::stored::{SwitchOrder, read_answer_time, read_power, switch_command};
use crate::observe::sudo_refused;
use crate::sequence::drill::guards::can_power_on;
use crate::sequence::drill::plan::{move_intent, moved_too, questions, unit_of};
use crate::sequence::drill::survey::{DrillSurvey, MachineSurvey, PowerSwitch, node_call};
use crate::sequence::drill::{service_item, serving_node};
use crate::wire::{Argv, Exit, RunId};

const REPORT_TIMEOUT: Duration = Duration::from_mins(1);

#[derive(Debug)]
pub(super) struct SurveyRun {
    survey: DrillSurvey,
    reports: BTreeMap<RunId, NodeName>,
    switch_check: Option<RunId>,
    moving: Option<(ActionPlan, PreviewQueries)>,
    error: Option<String>,
}

/// Whether the fence agent has succeeded for each plug.
pub(super) fn has_switch_succeeded(ended: &CommandResult) -> bool {
    let reports = read_power(&ended.stdout);
    ended.exit.success() && !reports.is_empty() && reports.iter().all(|report| report.is_on == Some(true))
}

/// The switch of a node, and the command that checks it. Of two devices in one level, each leaves the node on.
fn power_switch(situation: Situation<'_>, node: &NodeName, users: &[NodeName]) -> Option<(PowerSwitch, Argv)> {
    let cib = situation.cluster.whole_cib().filter(|_| can_power_on(node, situation))?.configuration();
    situation.cluster.readiness().fence_setup()?.fence_methods(node).into_iter().find_map(|(_, devices)| {
        let [device] = devices[..] else { return None };
        let user = users.iter().find(|user| *user != node && device.serves(user))?.clone();
        let command = |order| switch_command(cib.find(&device.id)?, node, order);
        Some((
            PowerSwitch {
                device: device.id.clone(),
                user,
                off: command(SwitchOrder::Off)?,
                answer_time: Duration::ZERO,
            },
            command(SwitchOrder::Check)?,
        ))
    })
}

impl SurveyRun {
    pub(super) fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut AppContext) {
        if let Some((plan, queries)) = &mut self.moving {
            queries.on_run_ended(plan, run, ended, context);
        }
        if let Some((plan, mut queries)) = self.moving.take_if(|(_, queries)| !queries.is_running()) {
            let (situation, forecast) = (context.situation(), queries.forecast.take().map(Arc::new));
            let plan = ActionPlan { forecast, ..plan }.previewed(&queries.preview, situation);
            self.survey.moved_too = moved_too(&plan, &queries.preview, situation);
        }
        if self.switch_check.take_if(|own| *own == run).is_some()
            && let Ok(switch) = &mut self.survey.switch
        {
            switch.answer_time = read_answer_time(&ended.stdout);
            if !has_switch_succeeded(ended) {
                let (device, active) = (&switch.device, &self.survey.active);
                self.survey.switch = Err(format!("{device} does not report {active} as on, or cannot power it on"));
            }
        }
        let Some(node) = self.reports.remove(&run) else { return };
        match MachineSurvey::read(&ended.stdout) {
            Some(machine) => drop(self.survey.machines.insert(node, machine)),
            None if ended.exit == Exit::Code(77) || sudo_refused(&ended.stderr) => {
                self.error = Some(format!(
                    "a drill needs root on {node}: log in as root, or use --sudo with a rule for all commands"
                ));
            }
            None => self.error = Some(format!("{node} does not answer: {}", ended.error_message())),
        }
    }
}

impl App {
    /// `Err`: what is missing.
    pub(super) fn start_survey(
        &mut self,
        service: &ResourceId,
        nodes: &[NodeName],
        own_identity: &[Text],
    ) -> Result<SurveyRun, String> {
        let situation = self.context.situation();
        let (item, active) =
            service_item(situation, service).zip(serving_node(situation, service)).ok_or("no current status")?;
        if !nodes.contains(active) {
            return Err(format!("{service} runs on {active}, which is no full member"));
        }
        let Some(Takeover::On(successors)) = self.live().readiness().failovers.of_service(item) else {
            return Err(format!("{service} has no node to fail over to"));
        };
        let passive = successors.iter().find(|node| nodes.contains(node)).ok_or("the next node is no full member")?;
        let key_of = |node: &NodeName| {
            situation.key_of(node).ok_or_else(|| format!("{node} is not connected; --node must name each node"))
        };
        let keys = nodes.iter().map(key_of).collect::<Result<Vec<_>, _>>()?;
        let (switch, check) = power_switch(situation, active, nodes).unzip();
        let check = check.zip(switch.as_ref().and_then(|switch| situation.key_of(&switch.user)));
        let survey = DrillSurvey {
            service: service.clone(),
            active: active.clone(),
            passive: passive.clone(),
            machines: BTreeMap::new(),
            answers: Vec::new(),
            moved_too: Err("no preview of the move".to_owned()),
            switch: switch.ok_or_else(|| format!("no single fence device cuts and restores the power of {active}")),
            own_identity: own_identity.iter().cloned().chain(self.own_host.clone()).collect(),
            downtimes: self.expected_downtimes(item),
        };
        let report = node_call("report", item.primitives().filter_map(unit_of).map(str::to_owned));
        let questions = questions(situation, &survey);

        let move_plan = catalog::plan(&move_intent(&survey), situation).ok();

        let context = &mut self.context;
        let moving = move_plan.map(|plan| (plan.clone(), PreviewQueries::start(&plan, context)));
        let runs = keys.into_iter().map(|key| context.run_check(key, NodeJob::Ask(report.clone()), REPORT_TIMEOUT));
        let reports = runs.zip(nodes.iter().cloned()).collect();
        let switch_check = check.map(|(argv, key)| context.run_check(key, NodeJob::Ask(argv), REPORT_TIMEOUT));
        self.queries.series.start(QueryKind::Check, questions, context);
        Ok(SurveyRun { survey, reports, switch_check, moving, error: None })
    }

    /// `None`: it has not ended.
    pub(super) fn survey_result(&self, run: &SurveyRun) -> Option<Result<DrillSurvey, String>> {
        let matrix = &self.queries.of(QueryKind::Check)?.matrix;
        if !run.reports.is_empty() || run.switch_check.is_some() || run.moving.is_some() || !matrix.is_over() {
            return None;
        }
        let busy = matrix.busy().first().map(|change| format!("the cluster is still working: {change}"));
        let answers = matrix.rows().iter().filter_map(|row| row.answer.clone()).collect();
        Some(run.error.clone().or(busy).map_or_else(|| Ok(DrillSurvey { answers, ..run.survey.clone() }), Err))
    }
}
