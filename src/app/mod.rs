//! The state of hatui: one event in, effects out. No I/O, no clock, no colours.
//!
//! Feeds, actions, queries and rolling maintenance own their state and share one `AppContext`. `App` passes events to them and
//! collects the effects.
//!
//! - **One way in** (`update.rs`), and **one table of keys** (`command/table.rs`). Handlers match on commands, never on
//!   letters.
//! - **Tabs and the menu only run commands** (`tabs.rs`, `menu.rs`), and `obstacles.rs` says why one is not possible.
//! - **A query has one life cycle** (`queries`): it is polled, starts what is due, and takes its results by `RunId`.
//!   Other parts ask with `want_cib` and `want_agent`, and find the answer in the model.
//! - **Pages are text.** `pages` creates lines with tones; the screen and the tests read the same lines.
//! - **A form only writes commands of pcs** (`configure`), which then go the way of typed ones.
//! - **The history is a page of panels** (`history`). It computes their places itself, because its keys scroll by them.
//!   The story is a list of rows (`pages/history.rs`) that the screen, text and Markdown share.
//! - **The footer asks the planner** (`footer`), so it has no rules of its own about what is refused. It does so while
//!   it is drawn, for the keys that fit: an update costs nothing.
//! - **The app needs no layout of the overview.** The pure `ui::hits::hit` converts a mouse position to a pane and row.
//!   ASCII is a translation of the finished screen.
//! - **Pasted text is no keys** (`paste.rs`). In a field, `runtime/unmarked_paste.rs` recognises lines on a terminal
//!   that does not mark them.

#[doc(hidden)]
pub mod actions;
mod client;
mod clusters;
#[doc(hidden)]
pub mod command;
mod configure;
mod context;
pub(crate) mod drill;
#[doc(hidden)]
pub mod event;
mod feeds;
mod filter_text;
mod folding;
mod footer;
mod forecast;
pub(crate) mod form;
mod history;
mod keys;
mod line;
pub(crate) mod menu;
mod mouse;
mod navigate;
mod obstacles;
mod openers;
#[doc(hidden)]
pub mod pages;
mod palette;
mod paste;
mod patching;
mod queries;
mod released;
mod rolling;
mod runs;
#[doc(hidden)]
pub mod screen;
mod service;
mod stage;
mod subject;
mod summary;
pub(crate) mod tabs;
pub(crate) mod undo_list;
mod update;

pub use actions::{Actions, Audit, DurationRecord, StatusLine};
#[doc(hidden)]
pub use client::WantedClient;
pub(crate) use configure::{ConfigListing, ConfigView, DETAIL_OPTIONS, RowSelection, shown_by};
pub use event::{CommandLine, FaultOffer, Key};
pub(crate) use history::{HistoryState, PanelPlace, PanelView, ReportFormat};
pub use line::LineEdit;
pub use pages::action_to_copy;
pub(crate) use pages::history as history_page;
pub(crate) use pages::patching as patching_page;
pub(crate) use pages::{page_with_layout, result_lines, source_note};
pub use palette::{Completion, MAX_COMPLETIONS, completions};
#[doc(hidden)]
pub use queries::CheckScope;
pub use queries::{CopiesQuery, Explanation, LogSubject, Logs, Queries, Query, QueryKind};
pub use screen::{KeyTarget, MIN_SIZE};
pub(crate) use stage::{
    ClientPicture, PlacedService, Presence, Recovery, RecoveryState, RequestSign, StackPart, StageFigure,
};
pub use subject::{Branch, Pane, ResourcePath, Row, Subject};
pub(crate) use summary::{ClusterFigures, ClusterSummary, final_headline, is_unreachable};

use crate::model::findings::FindingPattern;
use crate::model::{Cluster, Text};
use crate::observe::RawOutput;
use crate::wire::{NodeKey, Stamp};
use context::AppContext;

pub use released::*;

/// The kind of cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ClusterKind {
    /// Real nodes.
    Real,
    /// A simulated cluster: the name of the scenario.
    Simulated(String),
}

/// The state of hatui.
#[derive(Debug)]
#[expect(clippy::struct_excessive_bools, reason = "facts that are independent of each other")]
pub struct App {
    context: AppContext,
    feeds: feeds::Feeds,
    actions: Actions,
    queries: Box<Queries>,
    rolling: Option<crate::sequence::rolling::by_hand::Rolling>,
    patching: Option<Box<patching::PatchSession>>,
    /// The name of the machine that hatui runs on.
    own_host: Option<Text>,
    own_user: Option<Text>,
    /// Whether the terminal is gone, and hatui ends with the rolling maintenance or the drill.
    ends_with_sequence: bool,
    /// Whether the session only waits for a whole cluster.
    is_gate: bool,
    client: Box<client::ClientSlot>,
    drill: Option<Box<drill::DrillSession>>,
    faults: Vec<FaultOffer>,
    caused_fault: Option<stage::CausedFault>,
    covered_filter: Option<screen::CoveredFilter>,
    folds: folding::FoldChoices,
    clusters: clusters::ClusterList,
    config: configure::ConfigScreen,
    past: history::HistoryBrowser,
    source: ClusterKind,
    /// How far local time is ahead of UTC, in seconds.
    utc_offset_s: i32,
    /// Whether the screen may have changed since [`App::take_changed`].
    changed: bool,
    /// Whether the first service is still to be selected.
    awaits_service: bool,
    /// The pasted lines before the one in the palette.
    held_lines: String,
}

impl App {
    /// A new session at `now`, for the nodes with these keys.
    pub fn new(source: ClusterKind, title: Option<&str>, nodes: &[NodeKey], now: Stamp) -> Self {
        let mut cluster = Cluster::new(nodes.iter().cloned(), now);
        cluster.refresh(now);
        let context = AppContext {
            cluster,
            paused: None,
            now,
            started_at: now,
            screen: screen::Screen { size: (80, 24), ..screen::Screen::default() }.into(),
            runs: runs::Runs::default(),
            effects: Vec::new(),
            title: title.map(Text::new),
            read_only: false,
            check_scope: CheckScope::Nothing,
            wanted: queries::WantedAnswers::default(),
        };
        Self {
            context,
            feeds: feeds::Feeds::new(nodes),
            actions: Actions::default(),
            queries: Box::default(),
            rolling: None,
            patching: None,
            own_host: None,
            own_user: None,
            ends_with_sequence: false,
            is_gate: false,
            client: Box::default(),
            drill: None,
            faults: Vec::new(),
            caused_fault: None,
            covered_filter: None,
            folds: folding::FoldChoices::new(),
            clusters: clusters::ClusterList::default(),
            config: configure::ConfigScreen::default(),
            past: history::HistoryBrowser::default(),
            source,
            utc_offset_s: 0,
            changed: true,
            awaits_service: false,
            held_lines: String::new(),
        }
    }

    /// Sets read-only mode: no action is possible.
    #[must_use]
    pub fn read_only(mut self, read_only: bool) -> Self {
        self.context.read_only = read_only;
        self
    }

    /// Sets how far local time is ahead of UTC, in seconds; the default is 0.
    #[must_use]
    pub fn utc_offset(mut self, seconds: i32) -> Self {
        self.utc_offset_s = seconds;
        self.context.cluster.audience.utc_offset_s = seconds;
        self
    }

    /// Sets the cluster, for tests.
    #[must_use]
    pub fn with_cluster(mut self, cluster: Cluster) -> Self {
        self.context.cluster = cluster;
        self
    }

    /// How far local time is ahead of UTC, in seconds.
    pub fn utc_offset_s(&self) -> i32 {
        self.utc_offset_s
    }

    /// Whether read-only mode is on.
    pub fn is_read_only(&self) -> bool {
        self.context.read_only
    }

    /// The cluster that is shown: while the display is paused, as it was then.
    pub fn cluster(&self) -> &Cluster {
        self.context.paused.as_ref().map_or(&self.context.cluster, |(cluster, _)| cluster)
    }

    /// The live cluster, also while the display is paused.
    pub fn live(&self) -> &Cluster {
        &self.context.cluster
    }

    /// When the display was paused; `None`: it is live.
    pub fn paused_since(&self) -> Option<Stamp> {
        self.context.paused.as_ref().map(|(_, at)| *at)
    }

    /// The time that is shown: of the last event, or of the pause.
    pub fn shown_at(&self) -> Stamp {
        self.paused_since().unwrap_or(self.context.now)
    }

    /// The time of the last event.
    pub fn now(&self) -> Stamp {
        self.context.now
    }

    /// The state of the screen.
    #[doc(hidden)]
    pub fn screen_state(&self) -> &screen::Screen {
        &self.context.screen
    }

    /// The kind of cluster.
    pub fn source(&self) -> &ClusterKind {
        &self.source
    }

    /// Whether the cluster is simulated.
    pub fn is_simulated(&self) -> bool {
        matches!(self.source, ClusterKind::Simulated(_))
    }

    /// The name of the cluster: as the user gave it, else `cluster-name` from its configuration.
    pub fn title(&self) -> Option<&Text> {
        self.context.title.as_ref().or_else(|| self.cluster().name())
    }

    /// The name that the user gave the cluster.
    pub(crate) fn given_title(&self) -> Option<&Text> {
        self.context.title.as_ref()
    }

    /// Leaves these findings out of the verdict.
    pub(crate) fn ignore(&mut self, patterns: Vec<FindingPattern>) {
        self.context.cluster.ignore(patterns);
    }

    /// Begins the charts with what another observer of the nodes has measured until now.
    pub(crate) fn continue_charts(&mut self, earlier: Cluster) {
        self.context.cluster.continue_charts(earlier);
    }

    /// The faults that the demo offers now.
    pub fn faults(&self) -> &[FaultOffer] {
        &self.faults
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
    pub fn raw_nodes(&self) -> Vec<&NodeKey> {
        let mut nodes: Vec<_> = self.feeds.raw.keys().map(|(node, _)| node).collect();
        nodes.dedup();
        nodes
    }

    /// Whether the screen may have changed since the last call.
    pub fn take_changed(&mut self) -> bool {
        core::mem::take(&mut self.changed)
    }
}
