//! Why a resource runs where it does, for the why page.

use core::time::Duration;

use super::{NOBODY, Queries};
use crate::action::why::{self, WhyAnswer};
use crate::action::{native, whatif};
use crate::app::context::AppContext;
use crate::app::runs::CommandResult;
use crate::app::{App, Effect, NodeJob, Overlay, Subject};
use crate::model::{NodeName, PreviewOutput, ResourceId, Text};
use crate::observe::read_why;
use crate::wire::{RunId, Stamp};

/// The time limit of `crm_resource --why`.
const TOOL_LIMIT: Duration = Duration::from_secs(10);

/// The shortest time between two refreshes of the open page.
const PAUSE: Duration = Duration::from_secs(5);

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
    preview: Option<RunId>,
    tool: Option<RunId>,
}

impl Explanation {
    /// Whether the explanation is complete.
    pub fn is_over(&self) -> bool {
        self.preview.is_none() && self.tool.is_none()
    }
}

impl Queries {
    /// Explains a resource. The old result stays until the new one is there.
    fn ask_why(&mut self, resource: &ResourceId, context: &mut AppContext) {
        // A repeated key must not use up the command slots of the node.
        if self.why.as_ref().is_some_and(|asked| asked.resource == *resource && !asked.is_over()) {
            return;
        }
        let before = self.why.take().filter(|before| before.resource == *resource);
        let (why, settings) = before.map(|before| (before.why, before.settings)).unwrap_or_default();
        let (resource, since) = (resource.clone(), context.now);
        let mut asked = Explanation { resource, node: None, since, why, settings, preview: None, tool: None };
        if let Some((key, name)) = whatif::asked(context.situation()) {
            asked.node = Some(name);
            asked.preview = Some(context.preview(key.clone(), why::question()));
            asked.tool = Some(context.ask(key, NodeJob::Ask(native::why(&asked.resource, None)), TOOL_LIMIT));
        } else {
            let untold = PreviewOutput { failed: Some(Text::new(NOBODY)), ..PreviewOutput::default() };
            asked.why = why::explain(context.situation(), &asked.resource, &untold);
        }
        self.why = Some(asked);
    }

    /// Handles the end of a command.
    pub(super) fn why_ended(&mut self, run: RunId, ended: &CommandResult, context: &AppContext) {
        let Some(asked) = &mut self.why else { return };
        if asked.preview.take_if(|out| *out == run).is_some() {
            asked.why = why::explain(context.situation(), &asked.resource, &ended.previewed());
        } else if asked.tool.take_if(|out| *out == run).is_some() {
            asked.settings = read_why(&ended.stdout);
        }
    }

    /// Refreshes the open page after a change of the CIB, or if no node could run the simulation.
    pub(super) fn ask_why_again(&mut self, context: &mut AppContext) {
        let Some(Overlay::Why { .. }) = context.screen.overlays.last() else { return };
        let Some(asked) = self.why.as_ref().filter(|asked| asked.is_over()) else { return };
        let then = asked.why.as_ref().and_then(|why| why.revision);
        let old = asked.node.is_none() || context.cib().zip(then).is_some_and(|(now, then)| now > then);
        if old && context.now.since(asked.since) >= PAUSE {
            let resource = asked.resource.clone();
            self.ask_why(&resource, context);
        }
    }
}

impl App {
    /// The last explanation.
    pub fn explanation(&self) -> Option<&Explanation> {
        self.queries.why.as_ref()
    }

    /// Explains a resource. The old result stays until the new one is there.
    pub fn ask_why(&mut self, resource: &ResourceId) -> Vec<Effect> {
        self.queries.ask_why(resource, &mut self.context);
        self.take_effects()
    }

    /// Opens the page for the selected resource; on the page itself, refreshes it.
    pub(in crate::app) fn open_why(&mut self) {
        let shown = self.queries.why.as_ref().map(|asked| asked.resource.clone());
        let resource = match (self.context.screen.overlays.last(), self.meant().into_iter().next()) {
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
            return self.context.notify(format!("no such resource: {resource}"));
        }
        self.context.screen.lay(Overlay::Why { scroll: 0 });
        self.queries.ask_why(resource, &mut self.context);
    }
}
