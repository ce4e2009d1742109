//! Simulations that change nothing, run one at a time: what if, safe to reboot, why.

mod copies;
mod drbd;
pub(super) mod fencing;
mod logs;
mod parameters;
mod removal_preview;
mod why;

use core::time::Duration;
use std::collections::BTreeMap;

use super::context::AppContext;
use super::navigate::delta;
use super::runs::CommandResult;
use super::{App, Command, Effect, Key, Overlay, page};
use crate::action::preview::PreviewStep;
use crate::action::whatif::{self, Matrix, Question};
use crate::model::{FindingKey, NodeName, Text};
use crate::wire::{RunId, Stamp};

pub use copies::CopiesQuery;
pub use logs::{LogSubject, Logs};
pub use why::Explanation;

/// How long to wait for a node that can run simulations.
const PATIENCE: Duration = Duration::from_secs(5);

/// Why no simulation was run.
const NOBODY: &str = "no connected node has a current Pacemaker status";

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

/// The state of all simulations.
#[derive(Debug, Default)]
pub struct Queries {
    all: BTreeMap<QueryKind, Query>,
    /// The running simulation and its kind; `None`: its result is not needed any more.
    out: Option<(RunId, Option<QueryKind>)>,
    cleared: Option<removal_preview::RemovalPreview>,
    why: Option<Explanation>,
    logs: Option<Logs>,
    copies: Option<CopiesQuery>,
    /// The parameters of all resources, for the details page.
    parameters: Option<parameters::ConfigQuery>,
    /// The parameters of the resources that manage an IP address, for the list of resources.
    addresses: Option<parameters::ConfigQuery>,
    /// The configuration of fencing, and the checks of its devices.
    fencing: fencing::FencingQuery,
    /// The options of a DRBD resource, for the details page.
    drbd: Option<drbd::DrbdOptionsQuery>,
}

impl Queries {
    /// The series of a kind.
    pub fn of(&self, asked: QueryKind) -> Option<&Query> {
        self.all.get(&asked)
    }

    /// Whether the series of a kind has ended.
    pub fn is_over(&self, asked: QueryKind) -> bool {
        self.all.get(&asked).is_none_or(|query| query.matrix.is_over())
    }

    /// Runs simulations for these cases, one after the other.
    pub(super) fn ask(&mut self, asked: QueryKind, questions: Vec<Question>, context: &mut AppContext) {
        if let Some((_, of)) = &mut self.out
            && *of == Some(asked)
        {
            *of = None;
        }
        let (matrix, findings) = (Matrix::new(questions), findings(context));
        self.all.insert(asked, Query { matrix, since: context.now, node: None, findings });
        self.ask_next(context);
    }

    fn ask_next(&mut self, context: &mut AppContext) {
        if self.out.is_some() || self.all.is_empty() {
            return;
        }
        let live = whatif::asked(context.situation());
        for (asked, query) in &mut self.all {
            // At the start, or after a lost connection, a node may become available soon.
            if live.is_none() && query.matrix.needs_a_node() && context.now.since(query.since) < PATIENCE {
                continue;
            }
            let Some(items) = query.matrix.next(context.situation()) else { continue };
            let Some((key, name)) = live.clone() else {
                query.matrix.give_up(&Text::new(NOBODY), context.situation());
                continue;
            };
            query.node = Some(name);
            let run = context.preview(key, items.iter().flat_map(PreviewStep::args).collect());
            self.out = Some((run, Some(*asked)));
            return;
        }
    }

    /// Reacts to an update of the cluster state: continues waiting simulations, refreshes outdated ones.
    pub(super) fn poll(&mut self, context: &mut AppContext) {
        self.poll_clear_preview(false, context);
        self.poll_parameters(context);
        self.poll_drbd(context);
        self.fencing.poll(context);
        self.poll_copies(context);
        self.ask_next(context);
        self.ask_why_again(context);
    }

    /// Handles the end of a command; whether it belonged to a series.
    pub(super) fn ran(&mut self, run: RunId, ended: &CommandResult, context: &mut AppContext) -> bool {
        self.cleared_ended(run, ended);
        self.why_ended(run, ended, context);
        self.logs_ended(run, ended, context);
        self.parameters_ended(run, ended);
        self.fencing.ended(run, ended, context);
        self.drbd_ended(run, ended, context);
        let Some((_, asked)) = self.out.take_if(|(out, _)| *out == run) else { return false };
        if let Some(query) = asked.and_then(|asked| self.all.get_mut(&asked)) {
            query.matrix.answered(ended.previewed(), context.situation());
        }
        self.ask_next(context);
        true
    }
}

impl App {
    /// The state of all simulations.
    pub fn queries(&self) -> &Queries {
        &self.queries
    }

    /// Runs simulations for these cases, one after the other.
    pub fn query(&mut self, asked: QueryKind, questions: Vec<Question>) -> Vec<Effect> {
        self.queries.ask(asked, questions, &mut self.context);
        self.take_effects()
    }

    /// Stops a series; the running simulation ends by itself.
    pub fn cancel_query(&mut self, asked: QueryKind) {
        if let Some(query) = self.queries.all.get_mut(&asked) {
            query.matrix.cancel();
        }
    }

    /// Opens the matrix; runs it if there is none, or if the cluster has changed since.
    pub(super) fn open_matrix(&mut self) {
        self.context.screen.lay(Overlay::Matrix { chosen: 0, scroll: 0 });
        // A matrix without rows was started before there was a cluster status.
        let stands = |query: &Query| {
            !query.matrix.is_cancelled() && !query.matrix.rows().is_empty() && !query.is_outdated(&self.context)
        };
        if !self.queries.of(QueryKind::Matrix).is_some_and(stands) {
            self.ask_matrix();
        }
    }

    fn ask_matrix(&mut self) {
        let questions = whatif::everything(self.situation());
        self.queries.ask(QueryKind::Matrix, questions, &mut self.context);
    }

    /// Opens the list of nodes that are safe to reboot; always refreshes it.
    pub(super) fn open_reboots(&mut self) {
        self.context.screen.lay(Overlay::Reboots { scroll: 0 });
        let questions = whatif::reboots(self.situation(), None).unwrap_or_default();
        self.queries.ask(QueryKind::Reboots, questions, &mut self.context);
    }

    /// Handles a key on the matrix; `false`: it has its usual meaning.
    pub(super) fn press_matrix(&mut self, key: Key) -> bool {
        let rows = self.queries.of(QueryKind::Matrix).map_or(0, |query| query.matrix.rows().len());
        let (width, height) = self.context.screen.size;
        let top = Overlay::Matrix { chosen: 0, scroll: 0 };
        let head = page(self, &top, usize::from(width.saturating_sub(4))).map_or(0, |page| page.fixed);
        // Two lines of the header, two of the frame, one of the footer, and the fixed lines of the page.
        let room = usize::from(height.saturating_sub(5)).saturating_sub(head).max(1);
        let Some(Overlay::Matrix { chosen, scroll }) = self.context.screen.overlays.last_mut() else { return false };
        if let Some(delta) = Command::of_key(key).and_then(|command| delta(command, room)) {
            *chosen = chosen.saturating_add_signed(delta).min(rows.saturating_sub(1));
            *scroll = (*scroll).clamp((*chosen + 1).saturating_sub(room), *chosen);
            return true;
        }
        match key {
            Key::Enter if rows > 0 => {
                let row = *chosen;
                self.context.screen.lay(Overlay::Answer { row, scroll: 0 });
            }
            Key::Enter => {}
            Key::Char('x') => self.cancel_query(QueryKind::Matrix),
            Key::Char('r') => self.ask_matrix(),
            _ => return false,
        }
        true
    }

    /// Handles a key on the list of reboots; `false`: it has its usual meaning.
    pub(super) fn press_reboots(&mut self, key: Key) -> bool {
        match key {
            Key::Char('r') => self.open_reboots(),
            Key::Char('x') => self.cancel_query(QueryKind::Reboots),
            _ => return false,
        }
        true
    }
}
