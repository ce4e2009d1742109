//! Asks a running cluster what a plan would do to it.

use core::time::Duration;

use super::Connections;
use crate::forecast::impact::Impact;
use crate::provision::{Facts, Plan, forecast_steps};
use crate::runtime::state::StateDir;

/// The longest wait. The forecast has shorter limits of its own.
const LIMIT: Duration = Duration::from_mins(2);

impl Connections {
    /// Adds the forecast for a plan to its facts. The machines of the demo have no scheduler.
    pub(crate) async fn add_forecast(&self, facts: &mut Facts, plan: &Plan) {
        let Some(spec) = self.spec().filter(|_| !self.is_simulated()) else { return };
        let Some(steps) = forecast_steps(spec, facts, plan) else { return };

        let mut session = Box::new(Box::pin(self.monitor(&spec.name, StateDir::nowhere())).await);
        let effects = session.inner.session.forecast_impact(steps);
        session.perform(effects);
        session.wait_while(LIMIT, |app| app.impact().is_none()).await;

        facts.add_impact(session.inner.session.impact().unwrap_or(&Impact::unknown("timed out")));
        Box::pin(session.stop()).await;
    }
}
