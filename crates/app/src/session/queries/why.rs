//! Why a resource runs where it does, for the why page.

use core::time::Duration;

use super::{ModelChange, NO_NODE, NodeQuery, ShownAnswer};
use crate::forecast::why::answer::{self, FurtherEvidence};
use crate::forecast::{whatif, why};
use crate::model::cluster::findings::explanation::ExplanationScope;
use crate::model::{NodeName, PreviewOutput, ResourceId, Text};
use crate::observe::{read_fail_counts, read_graph, read_why};
use crate::session::Session;
use crate::session::context::SessionContext;
use crate::session::effect::{Effect, NodeJob};
use crate::session::runs::CommandResult;
use crate::situation::native;
use crate::wire::{RunId, Stamp};

/// The time limit of `crm_resource --why` and of `cibadmin`.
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
    /// The output of `crm_resource --why`.
    pub settings: Vec<Text>,
    /// The result; `None`: none yet, or no such resource.
    pub answer: Option<answer::WhyAnswer>,
    preview_run: Option<RunId>,
    tool_run: Option<RunId>,
    second_attempt: Option<Box<SecondAttempt>>,
}

/// The reading of the CIB for an answer that has gaps, with the simulation that it is to explain.
#[derive(Debug, Clone)]
struct SecondAttempt {
    run: RunId,
    previewed: PreviewOutput,
    evidence: FurtherEvidence,
}

impl Explanation {
    /// Whether the explanation is complete.
    pub fn is_over(&self) -> bool {
        self.preview_run.is_none() && self.tool_run.is_none() && self.second_attempt.is_none()
    }

    fn on_preview_ended(&mut self, ended: &CommandResult, context: &mut SessionContext) {
        let previewed = ended.preview_output();
        let graph = read_graph(ended.nonce.as_deref().unwrap_or_default(), &ended.stdout);
        let evidence = FurtherEvidence { graph, fail_counts: Vec::new() };
        self.answer = answer::explain(context.situation(), &self.resource, &previewed, &evidence);
        if self.answer.as_ref().is_some_and(answer::WhyAnswer::has_gaps)
            && context.cluster.whole_cib().is_some()
            && let Some((key, _)) = whatif::command_node(context.situation())
        {
            let run = context.run_query(key, NodeJob::WholeCib, TIMEOUT);
            self.second_attempt = Some(Box::new(SecondAttempt { run, previewed, evidence }));
        }
    }
}

/// Explains a resource. The old result stays until the new one is there.
fn explain(last: &mut Option<Explanation>, resource: &ResourceId, context: &mut SessionContext) {
    // A repeated key must not use up the command slots of the node.
    if last.as_ref().is_some_and(|explanation| explanation.resource == *resource && !explanation.is_over()) {
        return;
    }
    let mut explanation = Explanation {
        resource: resource.clone(),
        node: None,
        since: context.now,
        settings: Vec::new(),
        answer: None,
        preview_run: None,
        tool_run: None,
        second_attempt: None,
    };
    if let Some(before) = last.take().filter(|before| before.resource == *resource) {
        explanation.answer = before.answer;
        explanation.settings = before.settings;
    }
    if let Some((key, name)) = whatif::command_node(context.situation()) {
        explanation.node = Some(name);
        explanation.preview_run = Some(context.run_preview(key.clone(), why::question()));
        explanation.tool_run =
            Some(context.run_query(key, NodeJob::Ask(native::why(&explanation.resource, None)), TIMEOUT));
    } else {
        let failed = PreviewOutput { failed: Some(Text::new(NO_NODE)), ..PreviewOutput::default() };
        explanation.answer = answer::explain(context.situation(), resource, &failed, &FurtherEvidence::default());
    }
    *last = Some(explanation);
}

impl NodeQuery for Option<Explanation> {
    /// Refreshes the open page after a change of the CIB, or if no node could run the simulation.
    fn poll(&mut self, context: &mut SessionContext) -> ModelChange {
        let is_shown = context.wanted.shown == ShownAnswer::Why;
        let Some(explanation) = self.as_ref().filter(|explanation| is_shown && explanation.is_over()) else {
            return ModelChange::None;
        };
        let then = explanation.answer.as_ref().and_then(|answer| answer.revision);
        let outdated = explanation.node.is_none() || context.cib().zip(then).is_some_and(|(now, then)| now > then);
        if outdated && context.now.since(explanation.since) >= MIN_INTERVAL {
            let resource = explanation.resource.clone();
            explain(self, &resource, context);
        }
        ModelChange::None
    }

    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) -> ModelChange {
        let Some(explanation) = self else { return ModelChange::None };
        if explanation.preview_run.take_if(|running| *running == run).is_some() {
            explanation.on_preview_ended(ended, context);
        } else if let Some(mut attempt) = explanation.second_attempt.take_if(|attempt| attempt.run == run) {
            attempt.evidence.fail_counts = read_fail_counts(&ended.stdout);
            let answer =
                answer::explain(context.situation(), &explanation.resource, &attempt.previewed, &attempt.evidence);
            explanation.answer = answer;
        } else if explanation.tool_run.take_if(|running| *running == run).is_some() {
            explanation.settings = read_why(&ended.stdout);
        }
        ModelChange::None
    }
}

impl Session {
    /// The last explanation.
    pub fn explanation(&self) -> Option<&Explanation> {
        self.queries.why.as_ref()
    }

    /// Explains a resource. The old result stays until the new one is there.
    pub fn explain(&mut self, resource: &ResourceId) -> Vec<Effect> {
        self.start_explanation(resource);
        self.take_effects()
    }

    /// Makes a node, or the whole cluster, the subject. Its incidents need no query of their own.
    pub fn explain_scope(&mut self, scope: ExplanationScope) {
        (self.queries.why, self.context.wanted.why_scope) = (None, scope);
    }

    pub fn explanation_scope(&self) -> ExplanationScope {
        match self.explanation() {
            Some(explanation) => ExplanationScope::Resource(explanation.resource.clone()),
            None => self.context.wanted.why_scope.clone(),
        }
    }

    pub(crate) fn start_explanation(&mut self, resource: &ResourceId) {
        explain(&mut self.queries.why, resource, &mut self.context);
    }
}
