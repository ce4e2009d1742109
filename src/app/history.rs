//! The history in the monitor: the list of incidents, the story of one, and the recorded states.

use std::sync::Arc;

use super::background::BackgroundJob;
use super::pages::history::sentence_row;
use super::{App, Command, Key, Overlay};
use crate::history::{History, Incident, Period, SavedCib};

/// The periods that the list offers, in days.
const DAYS: [u32; 3] = [1, 7, 30];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ReportFormat {
    Text,
    Markdown,
    Json,
}

#[derive(Debug, Clone)]
pub(crate) enum HistoryState {
    /// This many CIBs are read so far.
    Reading(usize),
    Failed(String),
    Read(Arc<History>),
}

#[derive(Debug, Default)]
pub(super) struct HistoryBrowser {
    pub(super) state: Option<HistoryState>,
    /// The position in [`DAYS`].
    period: usize,
    pub(super) incident: usize,
    pub(super) sentence: usize,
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

    pub(super) fn selected(&self) -> Option<(&History, &Incident)> {
        let history = self.history()?;
        Some((history, history.incidents.get(self.incident)?))
    }
}

impl App {
    /// Makes this the app of a recorded state.
    pub(crate) fn show_recorded(&mut self, history: Arc<History>, position: usize) {
        let second = history.states.get(position).and_then(|state| state.at).map(crate::wire::Stamp::secs);
        let incident =
            history.incidents.iter().rposition(|incident| Some(incident.began.secs()) <= second).unwrap_or(0);
        self.past = HistoryBrowser {
            state: Some(HistoryState::Read(history)),
            shown: Some(position),
            incident,
            ..HistoryBrowser::default()
        };
        self.context.cluster.mark_recorded();
    }

    pub(crate) fn set_nested(&mut self) {
        self.past.is_nested = true;
    }

    pub(crate) fn is_nested(&self) -> bool {
        self.past.is_nested
    }

    /// Whether a command has a meaning for this kind of cluster: live, simulated or recorded.
    pub(crate) fn has_command(&self, command: Command) -> bool {
        match command {
            Command::Earlier | Command::Later => self.live().is_recorded(),
            Command::Faults => self.is_simulated() && !self.live().is_recorded(),
            Command::Clusters
            | Command::Logs
            | Command::Fencing
            | Command::Compare
            | Command::Stage
            | Command::Times
            | Command::Pause => !self.live().is_recorded(),
            _ => true,
        }
    }

    fn recorded(&self) -> Option<(&History, &SavedCib)> {
        let history = self.past.history()?;
        Some((history, history.states.get(self.past.shown?)?))
    }

    /// The time of the recorded state; `None`: the cluster is live.
    pub(crate) fn recorded_moment(&self) -> Option<String> {
        self.recorded()
            .map(|(history, state)| state.at.map_or_else(|| "time unknown".to_owned(), |at| history.moment(at)))
    }

    /// Its file.
    pub(crate) fn recorded_file(&self) -> Option<String> {
        self.recorded().map(|(_, state)| state.source.file.to_string())
    }

    pub(crate) fn take_wanted_state(&mut self) -> Option<(Arc<History>, usize)> {
        let position = self.past.wanted.take()?;
        Some((Arc::clone(self.past.history()?), position))
    }

    pub(super) fn step_state(&mut self, by: isize) {
        let Some((history, shown)) = self.past.history().zip(self.past.shown) else {
            return self.context.notify("this is the present: H opens the past");
        };
        self.past.wanted = shown.checked_add_signed(by).filter(|next| *next < history.states.len());
        if self.past.wanted.is_none() {
            self.context.notify(if by < 0 {
                "this is the first recorded state"
            } else {
                "this is the last recorded state"
            });
        }
    }

    pub(super) fn open_history(&mut self) {
        self.context.screen.overlays.retain(|overlay| !matches!(overlay, Overlay::Incident { .. }));
        self.context.screen.open(Overlay::History { scroll: 0 });
        if self.past.shown.is_some() {
            self.scroll_to_row(self.past.incident);
        } else if !matches!(self.past.state, Some(HistoryState::Reading(_))) {
            self.past.state = Some(HistoryState::Reading(0));
            self.jobs.push(BackgroundJob::ReadHistory(Period::days_before(self.now(), DAYS[self.past.period])));
        }
    }

    pub(super) fn set_history(&mut self, state: HistoryState) {
        if matches!(self.past.state, Some(HistoryState::Reading(_))) {
            self.past.state = Some(state);
            self.past.incident = self.past.history().map_or(0, |history| history.incidents.len().saturating_sub(1));
            if matches!(self.context.screen.overlays.last(), Some(Overlay::History { .. })) {
                self.scroll_to_row(self.past.incident);
            }
        }
    }

    /// Handles a key on the list; `false`: it has its usual meaning.
    pub(super) fn press_history(&mut self, key: Key) -> bool {
        if matches!(self.past.state, Some(HistoryState::Reading(_))) {
            if matches!(key, Key::Esc | Key::Char('q')) {
                self.past.state = None;
                self.jobs.push(BackgroundJob::CancelHistory);
            }
            return matches!(key, Key::Enter | Key::Char('r' | '+' | 's' | 't' | 'J'));
        }
        let count = self.past.history().map_or(0, |history| history.incidents.len());
        // The gaps follow the last row.
        if self.past.incident + 1 >= count && matches!(key, Key::Down | Key::Char('j') | Key::PageDown) {
            return false;
        }
        if let Some(row) = self.move_in_list(key, self.past.incident, count) {
            self.past.incident = row;
            return true;
        }
        match key {
            Key::Enter if count > 0 => {
                self.past.sentence = 0;
                self.context.screen.overlays.push(Overlay::Incident { scroll: 0 });
            }
            Key::Enter => {}
            Key::Char('r' | '+') => {
                self.past.period = (self.past.period + usize::from(key == Key::Char('+'))) % DAYS.len();
                self.open_history();
            }
            _ => return self.save_report(key, None),
        }
        true
    }

    /// Handles a key on the page of one incident; `false`: the key has no meaning there.
    pub(super) fn press_incident(&mut self, key: Key) -> bool {
        let Some((history, incident)) = self.past.selected() else { return false };
        match key {
            Key::Char(bracket @ ('[' | ']')) => {
                let next = self.past.sentence.saturating_add_signed(if bracket == '[' { -1 } else { 1 });
                self.past.sentence = next.min(incident.story.len().saturating_sub(1));
                self.scroll_to_row(sentence_row(self, usize::from(self.screen().size.0.saturating_sub(4))));
            }
            Key::Enter if self.actions.is_running() => {
                self.context.notify("not opened: action still running (press a)");
            }
            Key::Enter => {
                self.past.wanted =
                    incident.story.get(self.past.sentence).and_then(|sentence| history.state_at(sentence.at));
                if self.past.wanted.is_none() {
                    self.context.notify("the records have no scheduler input");
                }
            }
            _ => return self.save_report(key, Some(self.past.incident)),
        }
        true
    }

    fn save_report(&mut self, key: Key, incident: Option<usize>) -> bool {
        let format = match key {
            Key::Char('s') => ReportFormat::Markdown,
            Key::Char('t') => ReportFormat::Text,
            Key::Char('J') => ReportFormat::Json,
            _ => return false,
        };
        self.jobs.extend(self.past.history().map(|history| BackgroundJob::SaveReport {
            history: Arc::clone(history),
            incident,
            format,
        }));
        true
    }
}
