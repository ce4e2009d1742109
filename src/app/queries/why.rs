//! Why a resource runs where it does, for the why page.

use core::time::Duration;

use super::{NO_NODE, Queries};
use crate::action::why::{self, WhyAnswer};
use crate::action::{native, whatif};
use crate::app::context::AppContext;
use crate::app::runs::CommandResult;
use crate::app::{App, Command, Effect, NodeJob, Overlay, Subject};
use crate::model::{NodeName, PreviewOutput, ResourceId, Text};
use crate::observe::read_why;
use crate::wire::{RunId, Stamp};

/// The time limit of `crm_resource --why`.
const TIMEOUT: Duration = Duration::from_secs(10);

/// The shortest time between two refreshes of the open page.
const MIN_INTERVAL: Duration = Duration::from_secs(5);

/// The explanation for one resource.
#[derive(Debug, Clone)]
pub struct Explanation {
    /// The resource.
    pub resource: ResourceId,
    /// The node that ran the simulation; `None`: none could.
    pub node: Option<NodeName>,
    /// When it was started.
    pub since: Stamp,
    /// The result; `None`: none yet, or no such resource.
    pub why: Option<WhyAnswer>,
    /// The output of `crm_resource --why`.
    pub settings: Vec<Text>,
    preview_run: Option<RunId>,
    tool_run: Option<RunId>,
}

impl Explanation {
    /// Whether the explanation is complete.
    pub fn is_over(&self) -> bool {
        self.preview_run.is_none() && self.tool_run.is_none()
    }
}

impl Queries {
    /// Explains a resource. The old result stays until the new one is there.
    fn query_why(&mut self, resource: &ResourceId, context: &mut AppContext) {
        // A repeated key must not use up the command slots of the node.
        if self.why.as_ref().is_some_and(|explanation| explanation.resource == *resource && !explanation.is_over()) {
            return;
        }
        let before = self.why.take().filter(|before| before.resource == *resource);
        let (why, settings) = before.map(|before| (before.why, before.settings)).unwrap_or_default();
        let (resource, since) = (resource.clone(), context.now);
        let mut explanation =
            Explanation { resource, node: None, since, why, settings, preview_run: None, tool_run: None };
        if let Some((key, name)) = whatif::command_node(context.situation()) {
            explanation.node = Some(name);
            explanation.preview_run = Some(context.run_preview(key.clone(), why::question()));
            explanation.tool_run =
                Some(context.run_query(key, NodeJob::Ask(native::why(&explanation.resource, None)), TIMEOUT));
        } else {
            let failed = PreviewOutput { failed: Some(Text::new(NO_NODE)), ..PreviewOutput::default() };
            explanation.why = why::explain(context.situation(), &explanation.resource, &failed);
        }
        self.why = Some(explanation);
    }

    /// Handles the end of a command.
    pub(super) fn on_why_ended(&mut self, run: RunId, ended: &CommandResult, context: &AppContext) {
        let Some(explanation) = &mut self.why else { return };
        if explanation.preview_run.take_if(|running| *running == run).is_some() {
            explanation.why = why::explain(context.situation(), &explanation.resource, &ended.preview_output());
        } else if explanation.tool_run.take_if(|running| *running == run).is_some() {
            explanation.settings = read_why(&ended.stdout);
        }
    }

    /// Refreshes the open page after a change of the CIB, or if no node could run the simulation.
    pub(super) fn poll_why(&mut self, context: &mut AppContext) {
        let Some(Overlay::Why { .. }) = context.screen.overlays.last() else { return };
        let Some(explanation) = self.why.as_ref().filter(|explanation| explanation.is_over()) else { return };
        let then = explanation.why.as_ref().and_then(|why| why.revision);
        let outdated = explanation.node.is_none() || context.cib().zip(then).is_some_and(|(now, then)| now > then);
        if outdated && context.now.since(explanation.since) >= MIN_INTERVAL {
            let resource = explanation.resource.clone();
            self.query_why(&resource, context);
        }
    }
}

impl App {
    /// The last explanation.
    pub fn explanation(&self) -> Option<&Explanation> {
        self.queries.why.as_ref()
    }

    /// Explains a resource. The old result stays until the new one is there.
    pub fn query_why(&mut self, resource: &ResourceId) -> Vec<Effect> {
        self.queries.query_why(resource, &mut self.context);
        self.take_effects()
    }

    /// Opens the page for the selected resource; on the page itself, refreshes it.
    pub(in crate::app) fn open_why(&mut self) {
        let shown = self.queries.why.as_ref().map(|explanation| explanation.resource.clone());
        let resource = match (self.context.screen.overlays.last(), self.targets_of(Command::Why).into_iter().next()) {
            (Some(Overlay::Why { .. }), _) => shown,
            (_, Some(Subject::Resource(path))) => Some(path.id),
            _ => None,
        };
        match resource {
            Some(resource) => self.show_why(&resource),
            None => self.context.notify("select a resource first"),
        }
    }

    /// Opens the page for a resource.
    pub(in crate::app) fn show_why(&mut self, resource: &ResourceId) {
        if !self.situation().has_resource(resource) {
            return self.context.notify(self.situation().no_such_resource(resource));
        }
        self.context.screen.open(Overlay::Why { scroll: 0 });
        self.queries.query_why(resource, &mut self.context);
    }
}
