//! The forecast for the steps of a provisioning plan.

use super::{ModelChange, NO_NODE, NodeQuery};
use crate::forecast::impact::{self, Impact};
use crate::forecast::preview::PreviewStep;
use crate::session::Session;
use crate::session::context::SessionContext;
use crate::session::effect::Effect;
use crate::session::forecast::ForecastRun;
use crate::session::runs::CommandResult;
use crate::wire::RunId;

#[derive(Debug, Default)]
pub(super) enum ImpactQuery {
    #[default]
    Idle,
    Running(Box<ForecastRun>),
    Answered(Box<Impact>),
}

impl NodeQuery for ImpactQuery {
    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) -> ModelChange {
        if let Self::Running(running) = self
            && let Some(settled) = running.on_run_ended(run, ended, context)
        {
            *self = Self::Answered(Box::new(Impact::of(&settled.forecast, context.situation())));
        }
        ModelChange::None
    }
}

impl Session {
    /// Starts the forecast for these steps on a copy of the CIB.
    pub fn forecast_impact(&mut self, steps: Vec<PreviewStep>) -> Vec<Effect> {
        let situation = self.context.situation();
        let inputs = impact::inputs(&steps, situation);
        self.queries.impact = match situation.command_node(&[]) {
            Some((node, _)) => {
                ImpactQuery::Running(Box::new(ForecastRun::start(node, steps, inputs, &mut self.context)))
            }
            None => ImpactQuery::Answered(Box::new(Impact::unknown(NO_NODE))),
        };
        self.take_effects()
    }

    /// Its result; `None`: there is none yet.
    pub fn impact(&self) -> Option<&Impact> {
        if let ImpactQuery::Answered(impact) = &self.queries.impact { Some(impact) } else { None }
    }
}
