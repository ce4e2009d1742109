//! Commands that change nothing. All have the life cycle of [`NodeQuery`]: a new one is a file here, and a line in `queries!`.

mod addresses;
mod agents;
mod attempts;
mod cib;
mod copies;
mod databases;
mod drbd;
mod equipment;
mod failover;
mod failures;
pub(crate) mod fencing;
mod impact;
mod logs;
mod pings;
mod placement;
mod removal_preview;
mod series;
mod stored;
mod verify;
mod why;

use std::collections::BTreeSet;

use super::context::SessionContext;
use super::runs::CommandResult;
use crate::history::History;
use crate::model::cluster::findings::explanation::ExplanationScope;
use crate::model::cluster::open_incident::PastIncidents;
use crate::model::tools::pacemaker::agents::AgentQuestion;
use crate::model::{DrbdName, FindingKey, QueryAnswer};
use crate::session::Session;
use crate::wire::{RunId, Stamp};

pub use copies::CopiesQuery;
pub use failover::CheckScope;
pub(crate) use logs::LogReading;
pub(crate) use logs::LogSubject;
pub use logs::Logs;
pub(crate) use series::Query;
pub use series::QueryKind;
pub use why::Explanation;

/// Why no simulation was run.
const NO_NODE: &str = "no connected node has a current Pacemaker status";

/// Declares [`Queries`] with these fields. They are polled in this order.
macro_rules! queries {
    ($($visibility:vis $name:ident: $query:ty,)*) => {
        /// The state of all queries.
        #[derive(Debug, Default)]
        pub struct Queries {
            $($visibility $name: $query,)*
        }

        impl Queries {
            fn each(&mut self) -> impl Iterator<Item = &mut dyn NodeQuery> {
                [$(&mut self.$name as &mut dyn NodeQuery),*].into_iter()
            }

            fn is_checking(&self) -> bool {
                $(NodeQuery::is_checking(&self.$name))||*
            }
        }
    };
}

queries! {
    cib: cib::CibQuery,
    agents: agents::AgentQuery,
    equipment: equipment::EquipmentQuery,
    databases: databases::DatabaseQuery,
    failover: failover::FailoverCheck,
    failures: failures::FailureQuery,
    pings: pings::PingQuery,
    placement: placement::PlacementQuery,
    removal: Option<removal_preview::RemovalPreview>,
    addresses: addresses::AddressQuery,
    drbd: Option<drbd::DrbdOptionsQuery>,
    fencing: fencing::FencingQuery,
    attempts: attempts::AttemptQuery,
    copies: Option<CopiesQuery>,
    pub(crate) series: series::SeriesQuery,
    why: Option<Explanation>,
    logs: Option<Logs>,
    stored: stored::StoredQuery,
    impact: impact::ImpactQuery,
    verify: verify::VerifyQuery,
}

/// The life cycle of a query.
trait NodeQuery {
    /// Starts what is due. It is called after each change of the cluster, and at each tick.
    fn poll(&mut self, _context: &mut SessionContext) -> ModelChange {
        ModelChange::None
    }

    /// Takes the result of a command, if it is one of its own.
    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) -> ModelChange;

    /// Whether a command with one answer, such as `hatui status`, must still wait for it.
    fn is_checking(&self) -> bool {
        false
    }
}

/// Whether a query has changed what findings or plans are derived from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ModelChange {
    None,
    Changed,
}

impl ModelChange {
    fn when(is_changed: bool) -> Self {
        if is_changed { Self::Changed } else { Self::None }
    }
}

/// What the user looks at, and the session therefore keeps current.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) enum ShownAnswer {
    #[default]
    Nothing,
    Reboots,
    Why,
    Fencing,
    /// The details of any resource.
    Resource,
    Finding(FindingKey),
    Replica(DrbdName),
    /// The copies after a split brain.
    Copies(DrbdName),
    Changes,
    /// The end of the logs.
    Logs,
}

/// What other parts of the session and its screen wait for. The answers appear in the model.
#[derive(Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "wishes that are independent of each other")]
pub struct WantedAnswers {
    cib: bool,
    file_texts: bool,
    agents: BTreeSet<AgentQuestion>,
    /// Whether a rolling run or a drill needs the next failover checked before its next step.
    pub(super) is_failover_awaited: bool,
    /// Whether the failover test of a provisioning uses this session.
    pub is_failover_tested: bool,
    /// An action needs answers of the databases that are no older than this.
    copies_since: Option<Stamp>,
    pub(crate) shown: ShownAnswer,
    /// What the page of `why` is about, unless that is a resource.
    pub(crate) why_scope: ExplanationScope,
    pub(crate) has_screen: bool,
    /// Whether a session without a screen goes on watching.
    pub is_continuous: bool,
    /// Whether the user reads a page or types, so that nothing is offered unasked.
    pub(crate) is_user_busy: bool,
}

impl SessionContext {
    /// Asks for the configuration of the present epoch. Asking again costs nothing.
    pub(crate) fn want_cib(&mut self) {
        self.wanted.cib = true;
    }

    /// Asks the instances of the databases again.
    pub(super) fn want_copies(&mut self) {
        self.wanted.copies_since = Some(self.now);
    }

    /// Asks about the agents of the nodes. Asking again costs nothing.
    pub(crate) fn want_agent(&mut self, question: AgentQuestion) {
        self.wanted.agents.insert(question);
    }
}

impl Queries {
    pub(super) fn poll(&mut self, context: &mut SessionContext) -> ModelChange {
        self.each().map(|query| query.poll(context)).fold(ModelChange::None, Ord::max)
    }

    pub(super) fn on_run_ended(
        &mut self,
        run: RunId,
        ended: &CommandResult,
        context: &mut SessionContext,
    ) -> ModelChange {
        self.each().map(|query| query.on_run_ended(run, ended, context)).fold(ModelChange::None, Ord::max)
    }

    /// Starts what was asked for since the last poll, so that it does not wait for a tick.
    pub(super) fn start_wanted(&mut self, context: &mut SessionContext) {
        if context.wanted.copies_since == Some(context.now) {
            self.databases.poll(context);
        }
        if context.wanted.cib {
            self.cib.poll(context);
        }
        self.agents.poll(context);
    }
}

impl Session {
    /// The state of all queries.
    pub fn queries(&self) -> &Queries {
        &self.queries
    }

    /// Takes the history for the present trouble, or why there is none.
    pub fn take_history(&mut self, history: Result<&History, &str>) {
        if self.live().newest_trouble().is_none() {
            return;
        }
        let unread =
            |why| PastIncidents { unread: Some(format!("history not read: {why}").into()), ..PastIncidents::default() };
        self.context.cluster.observe_answer(QueryAnswer::History(history.map_or_else(unread, History::past_incidents)));
        self.refresh();
    }

    /// Lets the comparison of a node with its peer fetch the files that differ.
    pub fn want_file_texts(&mut self) {
        self.context.wanted.file_texts = true;
    }

    /// Whether a query of the checks runs.
    pub fn is_checking(&self) -> bool {
        self.queries.is_checking()
    }
}
