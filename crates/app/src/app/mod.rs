//! The screen of a session: focus, selection, pages and keys. One event in, effects out; no I/O, no clock, no colours.
//!
//! `App` is a `Session` with its screen, and dereferences to that session. The screen states what it shows, and follows the news of the
//! session (`news.rs`).
//!
//! - **One way in** (`update.rs`), and **one table of keys** (`command/table.rs`). Handlers match on commands, never on
//!   letters.
//! - **Tabs and the menu only run commands** (`tabs.rs`, `menu.rs`), and `obstacles.rs` says why one is not possible.
//! - **Pages are text.** `pages` creates lines with tones; the screen and the tests read the same lines.
//! - **A form only writes commands of pcs** (`configure`), which then go the way of typed ones.
//! - **The history is a page of panels** (`history`). It computes their places itself, because its keys scroll by them.
//!   The story is a list of rows (`crate::pages::history`) that the screen, text and Markdown share.
//! - **The footer asks the planner** (`footer`), so it has no rules of its own about what is refused. It keeps the answers
//!   until the cluster changes. The menu asks when it opens.
//! - **The app needs no layout of the overview.** Drawing records what is where, so a mouse event names its target.
//!   The app only remembers what needs room (`shape.rs`), so that the screen holds still. ASCII is a translation of the finished screen.
//! - **Text is harmless.** A key that changes, cancels or ends something only requests an `Act` (`acts.rs`).
//! - **Pasted text is no keys** (`paste.rs`). In a field, `runtime/unmarked_paste.rs` recognises lines on a terminal
//!   that does not mark them.

mod actions;
mod acts;
mod answers;
mod clusters;
pub mod command;
mod configure;
mod drill_menu;
mod drill_page;
pub mod event;
mod filter_text;
mod folding;
mod footer;
pub mod form;
mod history;
mod joined_key;
mod keys;
pub mod menu;
mod mouse;
mod navigate;
mod news;
mod obstacles;
pub mod pages;
mod palette;
mod paste;
mod rolling;
pub mod screen;
mod service;
mod shape;
mod stage;
mod subject;
pub mod tabs;
mod update;

pub use actions::StatusLine;
pub use clusters::NextScreen;
pub use configure::{ConfigView, DETAIL_OPTIONS, shown_by};
use event::FaultOffer;
pub use footer::FooterKey;
pub use history::{HistoryState, PanelPlace, PanelView};
pub use palette::{MAX_COMPLETIONS, completions};
pub use shape::{OverviewShape, TroubleRoom};
pub use stage::{ClientPicture, NodeTrouble, PlacedService, Presence, Recovery, RequestSign, StackPart, StageFigure};
pub use subject::{Pane, Row, Subject};

use crate::model::{Cluster, Text};
use crate::session::ledger::OutageLedger;
use crate::session::{CheckScope, ClusterKind, Session};
use crate::wire::{NodeKey, Stamp};

/// What is shown while the display is paused.
#[derive(Debug)]
struct PausedDisplay {
    cluster: Cluster,
    ledger: OutageLedger,
    since: Stamp,
}

/// The state of hatui: a session, and its screen.
#[derive(Debug)]
pub struct App {
    pub session: Box<Session>,
    screen: screen::Screen,
    paused: Option<Box<PausedDisplay>>,
    rolling: Option<crate::sequence::rolling::by_hand::Rolling>,
    faults: Vec<FaultOffer>,
    caused_fault: Option<stage::CausedFault>,
    has_stage_details: bool,
    drill_page: drill_page::DrillPage,
    /// The record of the last run, as the runtime has written it.
    run_record: Vec<crate::text::Line>,
    covered_filter: Option<screen::CoveredFilter>,
    folds: folding::FoldChoices,
    shape_memory: shape::ShapeMemory,
    page_memo: pages::memo::PageMemo,
    planned: footer::PlannedActions,
    clusters: clusters::ClusterList,
    config: configure::ConfigScreen,
    past: history::HistoryBrowser,
    /// Whether the first service is still to be selected.
    awaits_service: bool,
    /// Whether an action was confirmed here, and its end is still to be followed.
    awaits_result: bool,
    /// The pasted lines before the one in the palette.
    held_lines: String,
    guard: acts::MonitorGuard,
}

impl App {
    /// A new session at `now`, for the nodes with these keys.
    pub fn new(source: ClusterKind, title: Option<&str>, nodes: &[NodeKey], now: Stamp) -> Self {
        Self::showing(Session::new(source, title, nodes, now))
    }

    /// A screen for a session.
    pub fn showing(session: Session) -> Self {
        Self {
            session: Box::new(session),
            screen: screen::Screen { size: (80, 24), ..screen::Screen::default() },
            paused: None,
            rolling: None,
            faults: Vec::new(),
            caused_fault: None,
            has_stage_details: false,
            drill_page: drill_page::DrillPage::default(),
            run_record: Vec::new(),
            covered_filter: None,
            folds: folding::FoldChoices::new(),
            shape_memory: shape::ShapeMemory::default(),
            page_memo: pages::memo::PageMemo::default(),
            planned: footer::PlannedActions::default(),
            clusters: clusters::ClusterList::default(),
            config: configure::ConfigScreen::default(),
            past: history::HistoryBrowser::default(),
            awaits_service: false,
            awaits_result: false,
            held_lines: String::new(),
            guard: acts::MonitorGuard::new(1),
        }
    }

    /// Sets read-only mode: no action is possible.
    #[must_use]
    pub fn read_only(mut self, read_only: bool) -> Self {
        *self.session = self.session.read_only(read_only);
        self.planned.forget();
        self
    }

    /// Sets how far local time is ahead of UTC, in seconds; the default is 0.
    #[must_use]
    pub fn utc_offset(mut self, seconds: i32) -> Self {
        *self.session = self.session.utc_offset(seconds);
        self
    }

    /// Sets what a session that has not begun will check by itself.
    #[must_use]
    pub fn checking(mut self, scope: CheckScope) -> Self {
        self.session.context.check_scope = scope;
        self
    }

    /// Sets the cluster, for tests.
    #[must_use]
    pub fn with_cluster(mut self, cluster: Cluster) -> Self {
        self.session.context.cluster = cluster;
        self.planned.forget();
        self
    }

    /// The cluster that is shown: while the display is paused, as it was then.
    pub fn cluster(&self) -> &Cluster {
        self.paused.as_ref().map_or(&self.session.context.cluster, |paused| &paused.cluster)
    }

    /// The outages that are shown: while the display is paused, as they were then.
    pub fn ledger(&self) -> &OutageLedger {
        self.paused.as_ref().map_or(self.session.ledger(), |paused| &paused.ledger)
    }

    /// When the display was paused; `None`: it is live.
    pub fn paused_since(&self) -> Option<Stamp> {
        self.paused.as_ref().map(|paused| paused.since)
    }

    /// The time that is shown: of the last event, or of the pause.
    pub fn shown_at(&self) -> Stamp {
        self.paused_since().unwrap_or(self.session.context.now)
    }

    /// The state of the screen.
    pub fn screen(&self) -> &screen::Screen {
        &self.screen
    }

    /// The name of the cluster: as the user gave it, else `cluster-name` from its configuration.
    pub fn title(&self) -> Option<&Text> {
        self.session.context.title.as_ref().or_else(|| self.cluster().name())
    }

    /// The faults that the demo offers now.
    pub fn faults(&self) -> &[FaultOffer] {
        &self.faults
    }
}
