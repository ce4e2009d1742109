//! A session with a cluster: its feeds, its queries, its action and its runs. It knows no screen, and does no I/O.
//!
//! Each part owns its state, and all share one `SessionContext`.
//!
//! | part | does |
//! |---|---|
//! | `event.rs`, `intake.rs` | pass each event to the part that it concerns |
//! | `feeds.rs` | turns the output of the watchers into the model |
//! | `runs.rs`, `effect.rs` | starts commands on the nodes, and keeps their log and their audit |
//! | `queries` | asks what the feeds lack. A query is polled, starts what is due, and takes its results by `RunId` |
//! | `actions` | takes one action at a time from its intent to its verdict |
//! | `ledger` | keeps each outage, with its best evidence |
//! | `messages.rs` | decides when `hatui notify` has news |
//! | `drill`, `patching.rs`, `client.rs` | carry out the orders of `sequence` |
//!
//! A screen states what it shows (`WantedAnswers`), and gets `SessionNews`. Other parts ask with `want_cib` and `want_agent`, and find the
//! answer in the model.

pub mod actions;
mod budget;
pub(crate) mod client;
pub(crate) mod context;
pub(crate) mod drill;
pub mod effect;
mod event;
pub(crate) mod feeds;
mod forecast;
mod intake;
pub mod ledger;
pub mod messages;
mod openers;
mod patching;
pub(crate) mod queries;
pub(crate) mod runs;
mod summary;
pub mod undo_list;
mod update;

use actions::Actions;
pub use actions::audit::{Audit, DurationRecord};
pub use client::WantedClient;
use effect::CommandLine;
pub use event::ClusterEvent;
pub use intake::Recipient;
use queries::Queries;
pub(crate) use queries::Query;
pub use queries::{CheckScope, CopiesQuery, Explanation, Logs, QueryKind};
pub use summary::{ClusterFigures, ClusterSummary, final_headline, is_unreachable};

use crate::model::cluster::findings::FindingPattern;
use crate::model::{Cluster, Text, WatchCondition};
use crate::observe::RawOutput;
use crate::wire::{NodeKey, Stamp};
use context::SessionContext;

/// The kind of cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ClusterKind {
    /// Real nodes.
    Real,
    /// A simulated cluster: the name of the scenario.
    Simulated(String),
}

/// All that hatui knows of a cluster, and does to it.
#[derive(Debug)]
pub struct Session {
    pub context: SessionContext,
    pub(crate) feeds: Box<feeds::Feeds>,
    pub(crate) actions: Actions,
    pub(crate) queries: Box<Queries>,
    pub(crate) patching: Option<Box<patching::PatchSession>>,
    own_user: Option<Text>,
    /// Whether the terminal is gone, and hatui ends with the rolling maintenance or the drill.
    ends_with_sequence: bool,
    /// Whether the session only waits for a whole cluster.
    is_gate: bool,
    pub(crate) client: Box<client::ClientSlot>,
    pub(crate) drill: Option<Box<drill::DrillSession>>,
    source: ClusterKind,
    /// Whether anything may have changed since [`Session::take_changed`].
    pub(crate) changed: bool,
}

impl Session {
    /// A new session at `now`, for the nodes with these keys.
    pub fn new(source: ClusterKind, title: Option<&str>, nodes: &[NodeKey], now: Stamp) -> Self {
        let mut cluster = Cluster::new(nodes.iter().cloned(), now);
        cluster.refresh(now);
        let context = SessionContext {
            cluster,
            now,
            started_at: now,
            news: Vec::new(),
            runs: runs::Runs::default(),
            budget: budget::NodeBudget::default(),
            effects: Vec::new(),
            title: title.map(Text::new),
            read_only: false,
            check_scope: CheckScope::Nothing,
            wanted: queries::WantedAnswers::default(),
        };
        Self {
            context,
            feeds: Box::new(feeds::Feeds::new(nodes)),
            actions: Actions::default(),
            queries: Box::default(),
            patching: None,
            own_user: None,
            ends_with_sequence: false,
            is_gate: false,
            client: Box::default(),
            drill: None,
            source,
            changed: true,
        }
    }

    /// Sets read-only mode: no action is possible.
    pub fn read_only(mut self, read_only: bool) -> Self {
        self.context.read_only = read_only;
        self
    }

    /// Sets how far local time is ahead of UTC, in seconds.
    pub fn utc_offset(mut self, seconds: i32) -> Self {
        self.set_utc_offset(seconds);
        self
    }

    pub fn set_utc_offset(&mut self, seconds: i32) {
        self.context.cluster.observe_condition(WatchCondition::UtcOffset(seconds));
    }

    /// The name of the cluster: as the user gave it, else `cluster-name` from its configuration.
    pub fn title(&self) -> Option<&Text> {
        self.given_title().or_else(|| self.live().name())
    }

    /// How far local time is ahead of UTC, in seconds.
    pub fn utc_offset_s(&self) -> i32 {
        self.context.cluster.audience().utc_offset_s
    }

    /// Whether read-only mode is on.
    pub fn is_read_only(&self) -> bool {
        self.context.read_only
    }

    /// The live cluster, also while the display is paused.
    pub fn live(&self) -> &Cluster {
        &self.context.cluster
    }

    /// The time of the last event.
    pub fn now(&self) -> Stamp {
        self.context.now
    }

    /// The kind of cluster.
    pub fn source(&self) -> &ClusterKind {
        &self.source
    }

    /// Whether the cluster is simulated.
    pub fn is_simulated(&self) -> bool {
        matches!(self.source, ClusterKind::Simulated(_))
    }

    /// The name that the user gave the cluster.
    pub fn given_title(&self) -> Option<&Text> {
        self.context.title.as_ref()
    }

    /// Leaves these findings out of the verdict.
    pub fn ignore(&mut self, patterns: Vec<FindingPattern>) {
        self.context.cluster.observe_condition(WatchCondition::Ignored(patterns));
    }

    /// Begins the charts with what another observer of the nodes has measured until now.
    pub fn continue_charts(&mut self, earlier: Cluster) {
        self.context.cluster.observe_condition(WatchCondition::EarlierCharts(Box::new(earlier)));
    }

    /// The commands that hatui ran, newest first.
    pub fn commands(&self) -> impl Iterator<Item = &(Stamp, CommandLine)> {
        self.context.runs.log.iter().rev()
    }

    /// The stored tool outputs of a node, in order.
    pub fn raw_of<'a>(&'a self, node: &'a NodeKey) -> impl Iterator<Item = &'a RawOutput> {
        self.feeds.raw.iter().filter(move |((owner, _), _)| owner == node).map(|(_, raw)| raw)
    }

    /// The nodes with stored tool output, in order.
    pub(crate) fn raw_nodes(&self) -> Vec<&NodeKey> {
        let mut nodes: Vec<_> = self.feeds.raw.keys().map(|(node, _)| node).collect();
        nodes.dedup();
        nodes
    }

    /// Whether the screen may have changed since the last call.
    pub fn take_changed(&mut self) -> bool {
        core::mem::take(&mut self.changed)
    }
}
