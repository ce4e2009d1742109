//! The preview of removing a left-over constraint, for its details page.

use super::{ModelChange, NodeQuery, ShownAnswer};
use crate::action::catalog::plan;
use crate::action::intent::Intent;
use crate::action::plan::PreviewRequest;
use crate::forecast::preview::{Preview, PreviewStep};
use crate::model::{CibVersion, Finding, Simulation, Text};
use crate::session::Session;
use crate::session::context::SessionContext;
use crate::session::runs::CommandResult;
use crate::wire::RunId;

/// The preview for one constraint.
#[derive(Debug)]
pub(super) struct RemovalPreview {
    id: Text,
    run: RunId,
    /// The CIB version of the preview.
    revision: Option<CibVersion>,
    /// The preview, or why there is none; `None`: still running.
    outcome: Option<Result<Simulation, Text>>,
}

impl NodeQuery for Option<RemovalPreview> {
    /// Starts the preview when the details of a left-over constraint are open, and again after a change of the configuration.
    fn poll(&mut self, context: &mut SessionContext) -> ModelChange {
        let ShownAnswer::Finding(key) = &context.wanted.shown else {
            return ModelChange::None;
        };
        let Some(id) = context.cluster.finding(key).and_then(Finding::left_over).cloned() else {
            return ModelChange::None;
        };
        let removal = self.as_ref().filter(|removal| removal.id == id);
        let outdated = removal.is_none_or(|removal| context.is_reconfigured(removal.revision));
        let running = removal.is_some_and(|removal| removal.outcome.is_none());
        if context.read_only || running || !outdated {
            return ModelChange::None;
        }
        let Ok(plan) = plan(&Intent::Clear(vec![id.clone()]), context.situation()) else { return ModelChange::None };
        let PreviewRequest::Copy(items) = plan.request else { return ModelChange::None };
        let run = context.run_preview(plan.asked.0, items.iter().flat_map(PreviewStep::args).collect());
        *self = Some(RemovalPreview { id, run, revision: None, outcome: None });
        ModelChange::None
    }

    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, _: &mut SessionContext) -> ModelChange {
        let Some(removal) = self.as_mut().filter(|removal| removal.run == run) else { return ModelChange::None };
        let preview = Preview::of(ended.preview_output());
        removal.revision = preview.revision;
        removal.outcome = Some(match (preview.missing, preview.simulation) {
            (None, Some(simulation)) => Ok(simulation),
            (missing, _) => Err(missing.unwrap_or_else(|| Text::new("no output"))),
        });
        ModelChange::None
    }
}

impl Session {
    /// Starts a new preview for details that were just opened.
    pub(crate) fn renew_removal_preview(&mut self) {
        self.queries.removal.take_if(|removal| removal.outcome.is_some());
        self.queries.removal.poll(&mut self.context);
    }

    /// The preview of removing a constraint; `None`: not started, or still running.
    pub(crate) fn clear_preview(&self, id: &Text) -> Option<&Result<Simulation, Text>> {
        self.queries.removal.as_ref().filter(|removal| removal.id == *id)?.outcome.as_ref()
    }
}
