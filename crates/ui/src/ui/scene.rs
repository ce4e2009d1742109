//! The input for drawing: the app, the cluster and the time that are shown.

use core::cell::{RefCell, RefMut};

use super::hits::HitMap;
use super::theme::{ScreenPart, Theme};
use super::{Appearance, Symbols, symbols};
use crate::app::App;
use crate::model::{Cluster, ClusterState, Feed, Freshness, NodeConnection, NodeName, NodeRow, NodeState, units};
use crate::text::clock::moment;
use crate::text::{Shortener, Tone};
use crate::wire::Stamp;
use ratatui::style::Style;
use ratatui::symbols::border;

/// The input for drawing.
pub(super) struct Scene<'a> {
    pub(super) app: &'a App,
    pub(super) cluster: &'a Cluster,
    pub(super) state: &'a ClusterState,
    /// The time that is shown.
    pub(super) now: Stamp,
    pub(super) theme: Theme,
    pub(super) symbols: Symbols,
    /// How far local time is ahead of UTC, in seconds.
    pub(super) utc_offset_s: i32,
    hits: RefCell<HitMap>,
}

impl From<&Scene<'_>> for Theme {
    fn from(scene: &Scene<'_>) -> Self {
        scene.theme
    }
}

impl<'a> Scene<'a> {
    pub(super) fn new(app: &'a App, appearance: Appearance) -> Self {
        let cluster = app.cluster();
        Self {
            app,
            cluster,
            state: cluster.state(),
            now: app.shown_at(),
            theme: appearance.theme,
            symbols: appearance.symbols,
            utc_offset_s: appearance.clock,
            hits: RefCell::default(),
        }
    }

    /// Where whatever takes a click is recorded as it is drawn.
    pub(super) fn hits(&self) -> RefMut<'_, HitMap> {
        self.hits.borrow_mut()
    }

    pub(super) fn into_hits(self) -> HitMap {
        self.hits.into_inner()
    }

    pub(super) fn shortener(&self) -> Shortener<'a> {
        Shortener::of(self.cluster)
    }

    pub(super) fn tone(&self, tone: Tone) -> Style {
        self.theme.tone(tone)
    }

    pub(super) fn part(&self, part: ScreenPart) -> Style {
        self.theme.part(part)
    }

    /// The frame of a pane and its style: they show the focus and a paused display.
    pub(super) fn frame(&self, focused: bool) -> (border::Set<'static>, Style) {
        let set = match (focused, self.app.paused_since().is_some()) {
            (false, false) => symbols::FRAME,
            (true, false) => symbols::FOCUS,
            (false, true) => symbols::PAUSED,
            (true, true) => symbols::PAUSED_FOCUS,
        };
        (set, self.part(if focused { ScreenPart::Focus } else { ScreenPart::Frame }))
    }

    /// The age of something: `0.4 s`, `12 s`.
    pub(super) fn age(&self, at: Stamp) -> String {
        units::span(self.now.since(at), 3)
    }

    /// The time of an event, with the day if it was not today.
    pub(super) fn event_time(&self, at: Stamp) -> String {
        moment(at, self.now, self.utc_offset_s)
    }

    /// Whether the cluster status is up to date.
    pub(super) fn status_is_fresh(&self) -> bool {
        self.state.has_fresh_status()
    }

    /// The last update of a kind of feed, if it is old; `None`: it is up to date, or there was none yet.
    pub(super) fn old_since(&self, feed: Feed) -> Option<Stamp> {
        if self.cluster.is_fresh(feed, self.now) {
            return None;
        }
        self.cluster.views().values().filter_map(|view| view.last_answer(feed)).max()
    }

    /// Whether a node is lost, and no longer reports: its last data is still there.
    pub(super) fn is_silent(&self, node: &NodeName) -> bool {
        let is_live = |row: &NodeRow| matches!(row.sight, NodeConnection::Connected(Freshness::Live, _));
        self.app.is_lost(node) && !self.state.node(node).is_some_and(is_live)
    }

    /// Whether a node was fenced, and the cluster status still has its state from before.
    pub(super) fn is_just_fenced(&self, node: &NodeName) -> bool {
        self.cluster.is_fenced_unrecorded(node, self.now)
    }

    /// The state of a node in the cluster status.
    pub(super) fn node_state(&self, name: &NodeName) -> NodeState {
        self.state.node(name).map_or(NodeState::Unknown, |row| row.state)
    }
}
