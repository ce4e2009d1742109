//! Series of simulations: what if, and safe to reboot. One question is simulated at a time.

use core::time::Duration;
use std::collections::BTreeMap;

use super::{ModelChange, NO_NODE, NodeQuery, Queries, ShownAnswer};
use crate::forecast::preview::PreviewStep;
use crate::forecast::returns::ReturnQuestion;
use crate::forecast::whatif::{self, AnswerClaims, Matrix, Question};
use crate::model::{FindingKey, NodeName, Text};
use crate::session::Session;
use crate::session::context::SessionContext;
use crate::session::effect::Effect;
use crate::session::forecast::ReturnRun;
use crate::session::openers::OpenerReading;
use crate::session::runs::CommandResult;
use crate::wire::{RunId, Stamp};

/// How long to wait for a node that can run simulations.
const NODE_WAIT: Duration = Duration::from_secs(5);

/// The kinds of simulations, in the order of priority.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum QueryKind {
    /// Whether the current node of rolling maintenance is safe to reboot.
    Check,
    /// Whether each node is safe to reboot.
    Reboots,
    /// Each node and pair of nodes lost, each resource failed; for scripts, the cases that they name.
    Matrix,
}

/// A series of simulations.
#[derive(Debug, Clone)]
pub struct Query {
    /// The cases, with their results.
    pub matrix: Matrix,
    /// When it started.
    pub since: Stamp,
    /// The node that ran the last simulation; `None`: none could.
    pub node: Option<NodeName>,
    /// The findings when it started.
    findings: Vec<FindingKey>,
    /// Whether the answer about a reboot includes the return of the node.
    has_returns: bool,
}

impl Query {
    /// Whether the series has ended, and either the cluster has changed since its start or no node could run it.
    pub(crate) fn is_outdated(&self, context: &SessionContext) -> bool {
        let changed = context.cib().zip(self.matrix.revision()).is_some_and(|(now, then)| now > then);
        self.matrix.is_over() && (changed || self.node.is_none() || self.findings != findings(context))
    }
}

/// The current findings.
fn findings(context: &SessionContext) -> Vec<FindingKey> {
    context.cluster.findings().iter().map(|finding| finding.key.clone()).collect()
}

#[derive(Debug, Default)]
pub(crate) struct SeriesQuery {
    all: BTreeMap<QueryKind, Query>,
    /// The running simulation and its kind; `None`: its result is not needed any more.
    running: Option<(RunId, Option<QueryKind>)>,
    /// In a large cluster, the first question runs beside the initial query, which takes as long.
    first: Option<FirstQuestion>,
    /// It runs beside the initial query.
    openers: OpenerReading,
    /// The second half of the answer about a reboot.
    returning: Option<(QueryKind, ReturnRun)>,
}

#[derive(Debug)]
struct FirstQuestion {
    run: RunId,
    kind: QueryKind,
    steps: Vec<PreviewStep>,
}

impl Queries {
    /// The series of a kind.
    pub fn of(&self, kind: QueryKind) -> Option<&Query> {
        self.series.all.get(&kind)
    }

    /// The claims behind an answer of a series.
    pub(crate) fn claims(&self, kind: QueryKind, question: &Question) -> AnswerClaims {
        self.of(kind).map_or_else(|| AnswerClaims::none(question), |query| query.matrix.claims(question).into_owned())
    }

    /// Whether the series of a kind has ended.
    pub fn is_over(&self, kind: QueryKind) -> bool {
        self.of(kind).is_none_or(|query| query.matrix.is_over())
    }
}

impl SeriesQuery {
    /// Runs simulations for these cases, one after the other.
    pub(crate) fn start(&mut self, kind: QueryKind, questions: Vec<Question>, context: &mut SessionContext) {
        if let Some((_, running_kind)) = &mut self.running
            && *running_kind == Some(kind)
        {
            *running_kind = None;
        }
        self.first.take_if(|first| first.kind == kind);
        self.returning.take_if(|(own, _)| *own == kind);
        let may_demote = questions.iter().any(|own| matches!(own, Question::Reboot(_) | Question::ResourceFails(..)));
        let (matrix, findings) = (Matrix::new(questions), findings(context));
        self.all.insert(kind, Query { matrix, since: context.now, node: None, findings, has_returns: true });
        self.start_next(context);
        if may_demote {
            self.openers = OpenerReading::start(&[], context);
            self.pass_openers();
        }
    }

    /// The check of a rolling run, which has its own question about all returns.
    pub(crate) fn check_departures(&mut self, questions: Vec<Question>, context: &mut SessionContext) {
        self.start(QueryKind::Check, questions, context);
        self.all.entry(QueryKind::Check).and_modify(|query| query.has_returns = false);
    }

    /// Asks about the return of a node whose departure has just been answered.
    fn ask_about_return(&mut self, kind: QueryKind, node: &NodeName, context: &mut SessionContext) {
        let Some(query) = self.all.get_mut(&kind).filter(|query| query.has_returns) else { return };
        if !query.matrix.await_return(node, context.situation()) {
            return;
        }
        match context.situation().simulation_node(core::slice::from_ref(node)) {
            _ if context.is_large_cluster() => {
                query.matrix.return_answered(&Err(Text::new("the cluster is large")), context.situation());
            }
            Some((key, _)) => self.returning = Some((kind, ReturnRun::start(key, ReturnQuestion::of(node), context))),
            None => query.matrix.return_answered(&Err(Text::new(NO_NODE)), context.situation()),
        }
    }

    fn pass_openers(&mut self) {
        for query in self.all.values_mut() {
            query.matrix.openers.clone_from(&self.openers.found);
        }
    }

    pub(crate) fn start_reboots(&mut self, context: &mut SessionContext) {
        let questions = whatif::reboots(context.situation(), None).unwrap_or_default();
        self.start(QueryKind::Reboots, questions, context);
    }

    fn start_next(&mut self, context: &mut SessionContext) {
        let is_simulating = self.running.is_some() || self.first.is_some() || self.returning.is_some();
        if is_simulating || self.openers.is_running() || self.all.is_empty() {
            return;
        }
        let live = whatif::command_node(context.situation());
        for (kind, query) in &mut self.all {
            // At the start, or after a lost connection, a node may become available soon.
            if live.is_none() && query.matrix.needs_a_node() && context.now.since(query.since) < NODE_WAIT {
                continue;
            }
            let Some(items) = query.matrix.next(context.situation()) else { continue };
            let leaving = query.matrix.asking().or(query.matrix.rows().first().map(|row| &row.question));
            let Some((key, name)) = context.situation().simulation_node(leaving.map_or(&[], Question::lost)) else {
                query.matrix.give_up(&Text::new(NO_NODE), context.situation());
                continue;
            };
            query.node = Some(name);
            if context.is_large_cluster()
                && let Some(steps) = query.matrix.first_input(context.situation())
            {
                let run = context.run_preview(key.clone(), steps.iter().flat_map(PreviewStep::args).collect());
                self.first = Some(FirstQuestion { run, kind: *kind, steps });
            }
            let run = context.run_preview(key, items.iter().flat_map(PreviewStep::args).collect());
            self.running = Some((run, Some(*kind)));
            return;
        }
    }
}

impl NodeQuery for SeriesQuery {
    fn poll(&mut self, context: &mut SessionContext) -> ModelChange {
        // An old "yes" must not stay on the screen.
        let is_shown = context.wanted.shown == ShownAnswer::Reboots;
        let shown = self.all.get(&QueryKind::Reboots).filter(|query| is_shown && !query.matrix.is_cancelled());
        if shown.is_some_and(|query| query.matrix.is_over() && query.findings != findings(context)) {
            self.start_reboots(context);
        }
        self.start_next(context);
        ModelChange::None
    }

    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) -> ModelChange {
        if self.openers.on_run_ended(run, ended, context) {
            self.pass_openers();
            self.start_next(context);
        }
        if let Some(FirstQuestion { kind, steps, .. }) = self.first.take_if(|first| first.run == run)
            && let Some(query) = self.all.get_mut(&kind)
        {
            query.matrix.first_answered(steps, ended.preview_output(), context.situation());
            if let Some(Question::Reboot(node)) = query.matrix.rows().first().map(|row| row.question.clone()) {
                self.ask_about_return(kind, &node, context);
            }
            self.start_next(context);
            return ModelChange::when(kind == QueryKind::Check);
        }
        if let Some(answer) = self.returning.as_mut().and_then(|(_, own)| own.on_run_ended(run, ended, context))
            && let Some((kind, _)) = self.returning.take()
        {
            self.all.entry(kind).and_modify(|query| query.matrix.return_answered(&answer, context.situation()));
            self.start_next(context);
            return ModelChange::when(kind == QueryKind::Check);
        }
        let Some((_, kind)) = self.running.take_if(|(running, _)| *running == run) else { return ModelChange::None };
        if let Some(kind) = kind
            && let Some(query) = self.all.get_mut(&kind)
        {
            let question = query.matrix.asking().cloned();
            query.matrix.answered(ended.preview_output(), context.situation());
            if let Some(Question::Reboot(node)) = question {
                self.ask_about_return(kind, &node, context);
            }
        }
        self.start_next(context);
        // Rolling maintenance waits for this answer.
        ModelChange::when(kind == Some(QueryKind::Check))
    }
}

impl Session {
    /// Runs simulations for these cases, one after the other.
    pub fn simulate(&mut self, kind: QueryKind, questions: Vec<Question>) -> Vec<Effect> {
        self.queries.series.start(kind, questions, &mut self.context);
        self.take_effects()
    }

    /// Stops a series; the running simulation ends by itself.
    pub fn cancel_query(&mut self, kind: QueryKind) {
        if let Some(query) = self.queries.series.all.get_mut(&kind) {
            query.matrix.cancel();
        }
    }

    pub(crate) fn query_matrix(&mut self) {
        let questions = whatif::everything(self.situation());
        self.queries.series.start(QueryKind::Matrix, questions, &mut self.context);
        self.queries.series.start_reboots(&mut self.context);
    }
}
