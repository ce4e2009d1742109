//! The queries behind the preview of the current action.

use core::time::Duration;

use crate::action::intent::Intent;
use crate::action::plan::{ActionPlan, PreviewRequest, StepNode};
use crate::forecast::preview::Preview;
use crate::forecast::settle::Forecast;
use crate::model::tools::drbd::openers::Openers;
use crate::model::{NodeState, Text};
use crate::session::context::SessionContext;
use crate::session::effect::NodeJob;
use crate::session::forecast::{ForecastRun, ReturnRun};
use crate::session::openers::OpenerReading;
use crate::session::runs::CommandResult;
use crate::situation::{FenceAction, native};
use crate::wire::{Argv, RunId, Stamp};

/// The time limit of a dry run.
const DRY_RUN_TIMEOUT: Duration = Duration::from_secs(10);

/// How often the mounts are read again while a preview is shown. A mount leaves no trace in the cluster.
const MOUNT_INTERVAL: Duration = Duration::from_secs(10);

/// How long the preview of a fencing waits for the databases, and in trouble for the forecast of the return. The node to be fenced may hang.
const FENCING_PATIENCE: Duration = Duration::from_secs(3);

#[derive(Debug, Default)]
pub(in crate::session) struct PreviewQueries {
    dry_run: Option<RunId>,
    running: Option<ForecastRun>,
    returning: Option<ReturnRun>,
    began: Stamp,
    /// Whether it is that of a fencing.
    is_urgent: bool,
    pub(crate) preview: Preview,
    pub(crate) forecast: Option<Forecast>,
    /// The mounts for which the forecast was made.
    openers: Openers,
    last_reading: OpenerReading,
}

impl PreviewQueries {
    pub(crate) fn start(plan: &ActionPlan, context: &mut SessionContext) -> Self {
        let mut queries = Self::default();
        if let PreviewRequest::DryRun(argv) = &plan.request {
            queries.dry_run = Some(start_dry_run(plan, argv, context));
        }
        context.want_copies();
        queries.began = context.now;
        queries.is_urgent = matches!(plan.intent, Intent::Fence(..));
        if let Some(steps) = plan.forecast_steps(context.situation()) {
            let inputs = plan.forecast_inputs(context.situation());
            let (situation, leaving) = (context.situation(), plan.intent.leaving());
            let is_wrong = situation.wrong_schedulers(leaving).contains(&&plan.asked.1);
            let node = if is_wrong { situation.simulation_node(leaving) } else { None };
            queries.running =
                Some(ForecastRun::start(node.unwrap_or_else(|| plan.asked.clone()).0, steps, inputs, context));
        }
        queries
    }

    pub(crate) fn is_running(&self) -> bool {
        self.dry_run.is_some() || self.running.is_some()
    }

    /// Whether its own commands have ended, and the databases have answered.
    pub(super) fn is_complete(&self, context: &SessionContext) -> bool {
        let has_copies = !context.cluster.databases().await_answers(self.began) || self.has_waited(context);
        !self.is_running() && has_copies && (self.returning.is_none() || !self.has_time_for_return(context))
    }

    /// Nothing is urgent while no service or node is in trouble, and each node reports.
    fn has_time_for_return(&self, context: &SessionContext) -> bool {
        let all_report = context.cluster.state().nodes.iter().all(|row| row.sight.is_fresh());
        !self.has_waited(context) || (all_report && context.cluster.newest_trouble().is_none())
    }

    fn has_waited(&self, context: &SessionContext) -> bool {
        self.is_urgent && !context.cluster.is_recorded() && context.now.since(self.began) >= FENCING_PATIENCE
    }

    /// Asks what the return of a member does that is rebooted while it is online, if there is time for that.
    fn ask_about_return(&mut self, plan: &ActionPlan, context: &mut SessionContext) {
        let Intent::Fence(node, FenceAction::Reboot) = &plan.intent else { return };
        let situation = context.situation();
        if !situation.is_member(node) || situation.state(node) != Some(NodeState::Online) {
            return;
        }
        if situation.is_cluster_idle() && !context.is_large_cluster() && self.has_time_for_return(context) {
            self.returning = Some(ReturnRun::after_fencing(plan.asked.0.clone(), node, context));
        }
        if let Some(forecast) = &mut self.forecast {
            forecast.after_reboot = Some(Err(Text::new("that would delay the fencing")));
        }
    }

    pub(crate) fn on_run_ended(
        &mut self,
        plan: &ActionPlan,
        run: RunId,
        ended: &CommandResult,
        context: &mut SessionContext,
    ) {
        self.last_reading.on_run_ended(run, ended, context);
        if self.dry_run.take_if(|own| *own == run).is_some() {
            self.preview = dry_run(ended);
        }

        if let Some((returning, forecast)) = self.returning.as_mut().zip(self.forecast.as_mut())
            && let Some(answer) = returning.on_run_ended(run, ended, context)
        {
            forecast.after_reboot = Some(answer);
            self.returning = None;
        }

        let Some(running) = &mut self.running else { return };
        let Some(settled) = running.on_run_ended(run, ended, context) else { return };
        if let PreviewRequest::Copy(_) = plan.request {
            self.preview = Preview::of(settled.output).with_fence_action(&plan.intent);
        }
        self.forecast = Some(self.preview.completed(settled.forecast, context.situation()));
        self.last_reading = core::mem::take(&mut running.openers);
        self.openers.clone_from(&self.last_reading.found);
        self.running = None;
        self.ask_about_return(plan, context);
    }

    /// Whether a mount, or the programs that use it, have changed since the forecast. Starts the next reading if it is due.
    pub(super) fn have_mounts_changed(&mut self, context: &mut SessionContext) -> bool {
        if self.openers.is_empty() || self.last_reading.is_running() {
            return false;
        }
        let mut read =
            self.last_reading.found.iter().filter_map(|(node, now)| self.openers.get(node).zip(now.as_ref().ok()));
        if read.any(|(before, now)| before.as_ref().ok().is_none_or(|before| now.differs_from(before))) {
            return true;
        }

        if context.now.since(self.last_reading.since) >= MOUNT_INTERVAL {
            self.last_reading = OpenerReading::start(&[], context);
        }
        false
    }
}

fn start_dry_run(plan: &ActionPlan, argv: &Argv, context: &mut SessionContext) -> RunId {
    let dry_run_step = plan.steps.iter().find(|step| native::dry_run(&step.argv) == *argv);
    let node = match dry_run_step.or(plan.steps.first()).map(|step| &step.at) {
        Some(StepNode::Node(name)) => context.cluster.state().node(name).and_then(|row| row.key.clone()),
        _ => None,
    };
    context.run_check(node.unwrap_or_else(|| plan.asked.0.clone()), NodeJob::Ask(argv.clone()), DRY_RUN_TIMEOUT)
}

/// The result of a dry run.
fn dry_run(ended: &CommandResult) -> Preview {
    if !ended.exit.success() {
        let stderr = Text::from_bytes(&ended.stderr);
        return Preview::missing(format!("dry run of drbdadm failed ({}): {stderr}", ended.exit));
    }
    let lines = String::from_utf8_lossy(&ended.stdout);
    Preview { dry_run: lines.lines().take(40).map(Text::new).collect(), ..Preview::default() }
}
