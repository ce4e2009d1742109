//! The history in the monitor: its page with timeline, incidents and story, and the recorded states.

mod axis;
mod entries;
mod keys;
mod lanes;
mod layout;
mod list;
mod mouse;
mod outlook;
mod readings;
mod story;
mod timeline;
mod view;

use std::collections::BTreeSet;
use std::sync::Arc;

use lanes::TimeLane;
pub(crate) use layout::HistoryPanel;
pub use layout::PanelPlace;
pub use view::PanelView;
pub(super) use view::listed;

use super::App;
use super::command::Command;
use super::screen::Overlay;
use crate::history::{History, Incident, Period, SavedCib};
use crate::session::effect::Effect;
use crate::wire::{NodeKey, Stamp};

/// The periods that the list offers, in days.
const DAYS: [u32; 3] = [1, 7, 30];

#[derive(Debug, Clone)]
pub enum HistoryState {
    /// This many CIBs are read so far.
    Reading(usize),
    Failed(String),
    Read(Arc<History>),
}

/// A row of the list.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum HistoryEntry {
    /// The totals, and what the records lack.
    #[default]
    Period,
    Incident(usize),
}

impl HistoryEntry {
    pub(super) fn incident(self, history: &History) -> Option<&Incident> {
        if let Self::Incident(index) = self { history.incidents.get(index) } else { None }
    }
}

#[derive(Debug, Default)]
pub(super) struct HistoryBrowser {
    pub(super) state: Option<HistoryState>,
    /// When the last reading began.
    read_at: Option<Stamp>,
    /// The start of the newest outage that had only an estimate then.
    read_for: Option<Stamp>,
    /// The nodes that have been without a status at some time since.
    absent_since_reading: BTreeSet<NodeKey>,
    /// The last history that was read. It stays during the next reading.
    last: Option<Arc<History>>,
    /// The position in [`DAYS`].
    period: usize,
    lanes: Vec<TimeLane>,
    pub(super) selected: HistoryEntry,
    story_row: usize,
    /// How far each panel is scrolled.
    first_lane: usize,
    first_entry: usize,
    first_story_row: usize,
    is_on_timeline: bool,
    is_zoomed: bool,
    /// The recorded state that this app shows.
    shown: Option<usize>,
    /// The one that the user has asked for.
    wanted: Option<usize>,
    /// Whether the end of this app leads back to another one.
    is_nested: bool,
}

impl HistoryBrowser {
    pub(super) fn history(&self) -> Option<&Arc<History>> {
        if let Some(HistoryState::Read(history)) = &self.state { Some(history) } else { None }
    }

    fn select(&mut self, entry: HistoryEntry) {
        self.selected = entry;
        self.first_lane = 0;
        self.rewind_story();
    }

    fn rewind_story(&mut self) {
        self.story_row = 0;
        self.first_story_row = 0;
    }
}

impl App {
    /// Makes this the app of a recorded state.
    pub fn show_recorded(&mut self, history: Arc<History>, position: usize) {
        let second = history.states.get(position).and_then(|state| state.at).map(Stamp::secs);
        let incident = history
            .incidents
            .iter()
            .rposition(|incident| second.is_none_or(|second| incident.began.secs() <= second))
            .unwrap_or(0);
        self.past = HistoryBrowser {
            lanes: TimeLane::all(&history),
            state: Some(HistoryState::Read(history)),
            shown: Some(position),
            selected: HistoryEntry::Incident(incident),
            ..HistoryBrowser::default()
        };
        if self.has_only_logs() {
            self.open_history();
        }
    }

    pub fn set_nested(&mut self) {
        self.past.is_nested = true;
    }

    pub(crate) fn is_nested(&self) -> bool {
        self.past.is_nested
    }

    /// Whether a command has a meaning for this kind of cluster: live, simulated or recorded.
    pub(crate) fn has_command(&self, command: Command) -> bool {
        match command {
            Command::Earlier | Command::Later => self.session.live().is_recorded(),
            Command::Faults => self.has_faults() && !self.session.live().is_recorded(),
            Command::Clusters
            | Command::Logs
            | Command::Fencing
            | Command::Compare
            | Command::Stage
            | Command::StageDetails
            | Command::Times
            | Command::Undo
            | Command::LogIn
            | Command::Pause => !self.session.live().is_recorded(),
            _ => true,
        }
    }

    fn recorded(&self) -> Option<(&History, &SavedCib)> {
        let history = self.past.history()?;
        Some((history, history.states.get(self.past.shown?)?))
    }

    /// The time of the recorded state; `None`: the cluster is live.
    pub fn recorded_moment(&self) -> Option<String> {
        self.recorded()
            .map(|(history, state)| state.at.map_or_else(|| "time unknown".to_owned(), |at| history.moment(at)))
    }

    /// Whether the records are logs without any state of the cluster.
    pub fn has_only_logs(&self) -> bool {
        self.past.shown.is_some() && self.recorded().is_none()
    }

    /// The file of the recorded state.
    pub fn recorded_file(&self) -> Option<String> {
        self.recorded().map(|(_, state)| state.source.file.to_string())
    }

    pub fn take_wanted_state(&mut self) -> Option<(Arc<History>, usize)> {
        let position = self.past.wanted.take()?;
        Some((Arc::clone(self.past.history()?), position))
    }

    pub(super) fn step_state(&mut self, by: isize) {
        let Some((history, shown)) = self.past.history().zip(self.past.shown) else {
            return self.session.context.notify("this is the present: H opens the past");
        };
        self.past.wanted = shown.checked_add_signed(by).filter(|next| *next < history.states.len());
        if self.past.wanted.is_none() {
            self.session.context.notify(if by < 0 {
                "this is the first recorded state"
            } else {
                "this is the last recorded state"
            });
        }
    }

    pub(super) fn open_history(&mut self) {
        self.screen.close(|overlay| matches!(overlay, Overlay::Incident { .. }));
        self.screen.open(Overlay::History { scroll: 0 });
        self.past.is_on_timeline = false;
        self.past.is_zoomed = false;
        self.read_history();
    }

    pub fn history_state(&self) -> Option<&HistoryState> {
        self.past.state.as_ref()
    }

    /// Starts to read the records of the nodes.
    pub fn read_history(&mut self) {
        if self.past.shown.is_none() && !matches!(self.past.state, Some(HistoryState::Reading(_))) {
            self.past.state = Some(HistoryState::Reading(0));
            self.past.read_at = Some(self.session.now());
            self.past.read_for = self.newest_estimate();
            self.past.absent_since_reading.clear();
            self.session
                .context
                .effects
                .push(Effect::ReadHistory(Period::days_before(self.session.now(), DAYS[self.past.period])));
        }
    }

    pub(super) fn cancel_history(&mut self) {
        if self.past.state.take_if(|state| matches!(state, HistoryState::Reading(_))).is_some() {
            self.past.read_at = None;
            self.session.context.effects.push(Effect::CancelHistory);
        }
    }

    pub(super) fn set_history(&mut self, mut state: HistoryState) {
        if let HistoryState::Read(history) = &mut state
            && let Some(history) = Arc::get_mut(history)
        {
            self.session.enter_history(history, entries::of_history);
        }
        match &state {
            HistoryState::Read(history) => self.session.take_history(Ok(history)),
            HistoryState::Failed(why) => self.session.take_history(Err(why)),
            HistoryState::Reading(_) => {}
        }
        if matches!(self.past.state, Some(HistoryState::Reading(_))) {
            if let HistoryState::Read(history) = &state {
                self.past.lanes = TimeLane::all(history);
                self.past.last = Some(Arc::clone(history));
            }
            self.past.state = Some(state);
            let newest = self.past.history().and_then(|history| history.incidents.len().checked_sub(1));
            self.past.select(newest.map_or(HistoryEntry::Period, HistoryEntry::Incident));
            self.past.first_entry = 0;
        }
    }
}
