//! Series of simulations: what if, and safe to reboot. One question is simulated at a time.

use core::time::Duration;
use std::collections::BTreeMap;

use super::{ModelChange, NO_NODE, NodeQuery, Queries};
use crate::app::App;
use crate::app::command::Command;
use crate::app::context::AppContext;
use crate::app::event::Effect;
use crate::app::openers::OpenerReading;
use crate::app::runs::CommandResult;
use crate::app::screen::Overlay;
use crate::forecast::preview::PreviewStep;
use crate::forecast::whatif::{self, Matrix, Question};
use crate::model::{FindingKey, NodeName, Text};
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
}

impl Query {
    /// Whether the series has ended, and either the cluster has changed since its start or no node could run it.
    fn is_outdated(&self, context: &AppContext) -> bool {
        let changed = context.cib().zip(self.matrix.revision()).is_some_and(|(now, then)| now > then);
        self.matrix.is_over() && (changed || self.node.is_none() || self.findings != findings(context))
    }
}

/// The current findings.
fn findings(context: &AppContext) -> Vec<FindingKey> {
    context.cluster.findings().iter().map(|finding| finding.key.clone()).collect()
}

#[derive(Debug, Default)]
pub(in crate::app) struct SeriesQuery {
    all: BTreeMap<QueryKind, Query>,
    /// The running simulation and its kind; `None`: its result is not needed any more.
    running: Option<(RunId, Option<QueryKind>)>,
    /// In a large cluster, the first question runs beside the initial query, which takes as long.
    first: Option<FirstQuestion>,
    /// It runs beside the initial query.
    openers: OpenerReading,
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

    /// Whether the series of a kind has ended.
    pub fn is_over(&self, kind: QueryKind) -> bool {
        self.of(kind).is_none_or(|query| query.matrix.is_over())
    }
}

impl SeriesQuery {
    /// Runs simulations for these cases, one after the other.
    pub(in crate::app) fn start(&mut self, kind: QueryKind, questions: Vec<Question>, context: &mut AppContext) {
        if let Some((_, running_kind)) = &mut self.running
            && *running_kind == Some(kind)
        {
            *running_kind = None;
        }
        self.first.take_if(|first| first.kind == kind);
        let may_demote = questions.iter().any(|own| matches!(own, Question::Reboot(_) | Question::ResourceFails(..)));
        let (matrix, findings) = (Matrix::new(questions), findings(context));
        self.all.insert(kind, Query { matrix, since: context.now, node: None, findings });
        self.start_next(context);
        if may_demote {
            self.openers = OpenerReading::start(&[], context);
            self.pass_openers();
        }
    }

    fn pass_openers(&mut self) {
        for query in self.all.values_mut() {
            query.matrix.openers.clone_from(&self.openers.found);
        }
    }

    fn start_reboots(&mut self, context: &mut AppContext) {
        let questions = whatif::reboots(context.situation(), None).unwrap_or_default();
        self.start(QueryKind::Reboots, questions, context);
    }

    fn start_next(&mut self, context: &mut AppContext) {
        if self.running.is_some() || self.first.is_some() || self.openers.is_running() || self.all.is_empty() {
            return;
        }
        let live = whatif::command_node(context.situation());
        for (kind, query) in &mut self.all {
            // At the start, or after a lost connection, a node may become available soon.
            if live.is_none() && query.matrix.needs_a_node() && context.now.since(query.since) < NODE_WAIT {
                continue;
            }
            let Some(items) = query.matrix.next(context.situation()) else { continue };
            let Some((key, name)) = live.clone() else {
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
    fn poll(&mut self, context: &mut AppContext) -> ModelChange {
        // An old "yes" must not stay on the screen.
        let is_shown = matches!(context.screen.overlays.last(), Some(Overlay::Reboots { .. } | Overlay::Matrix { .. }));
        let shown = self.all.get(&QueryKind::Reboots).filter(|query| is_shown && !query.matrix.is_cancelled());
        if shown.is_some_and(|query| query.matrix.is_over() && query.findings != findings(context)) {
            self.start_reboots(context);
        }
        self.start_next(context);
        ModelChange::None
    }

    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut AppContext) -> ModelChange {
        if self.openers.on_run_ended(run, ended, context) {
            self.pass_openers();
            self.start_next(context);
        }
        if let Some(FirstQuestion { kind, steps, .. }) = self.first.take_if(|first| first.run == run)
            && let Some(query) = self.all.get_mut(&kind)
        {
            query.matrix.first_answered(steps, ended.preview_output(), context.situation());
            self.start_next(context);
            return ModelChange::when(kind == QueryKind::Check);
        }
        let Some((_, kind)) = self.running.take_if(|(running, _)| *running == run) else { return ModelChange::None };
        if let Some(query) = kind.and_then(|kind| self.all.get_mut(&kind)) {
            query.matrix.answered(ended.preview_output(), context.situation());
        }
        self.start_next(context);
        // Rolling maintenance waits for this answer.
        ModelChange::when(kind == Some(QueryKind::Check))
    }
}

impl App {
    /// Runs simulations for these cases, one after the other.
    #[doc(hidden)]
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

    /// Opens the matrix; runs it if there is none, or if the cluster has changed since.
    pub(in crate::app) fn open_matrix(&mut self) {
        self.context.screen.open(Overlay::Matrix { chosen: 0, scroll: 0 });
        // A matrix without rows was started before there was a cluster status.
        let is_current = |query: &Query| {
            !query.matrix.is_cancelled() && !query.matrix.rows().is_empty() && !query.is_outdated(&self.context)
        };
        if !self.queries.of(QueryKind::Matrix).is_some_and(is_current) {
            self.query_matrix();
        }
    }

    fn query_matrix(&mut self) {
        let questions = whatif::everything(self.situation());
        self.queries.series.start(QueryKind::Matrix, questions, &mut self.context);
        self.queries.series.start_reboots(&mut self.context);
    }

    /// Opens the list of nodes that are safe to reboot; always refreshes it.
    pub(in crate::app) fn open_reboots(&mut self) {
        self.context.screen.open(Overlay::Reboots { scroll: 0 });
        self.queries.series.start_reboots(&mut self.context);
    }

    /// Runs a command on the matrix; `false`: it has its usual meaning.
    pub(in crate::app) fn run_on_matrix(&mut self, command: Command) -> bool {
        let rows = self.queries.of(QueryKind::Matrix).map_or(0, |query| query.matrix.rows().len());
        let Some(&Overlay::Matrix { chosen: from, .. }) = self.context.screen.overlays.last() else { return false };
        let moved = self.move_in_list(command, from, rows);
        let Some(Overlay::Matrix { chosen, .. }) = self.context.screen.overlays.last_mut() else { return false };
        if let Some(row) = moved {
            *chosen = row;
            return true;
        }
        match command {
            Command::Open if rows > 0 => {
                let row = *chosen;
                self.context.screen.open(Overlay::Answer { row, scroll: 0 });
            }
            Command::Open => {}
            Command::Cancel => {
                self.cancel_query(QueryKind::Matrix);
                self.cancel_query(QueryKind::Reboots);
            }
            Command::Refresh => self.query_matrix(),
            _ => return false,
        }
        true
    }

    /// Runs a command on the list of reboots; `false`: it has its usual meaning.
    pub(in crate::app) fn run_on_reboots(&mut self, command: Command) -> bool {
        match command {
            Command::Refresh => self.open_reboots(),
            Command::Cancel => self.cancel_query(QueryKind::Reboots),
            _ => return false,
        }
        true
    }
}
