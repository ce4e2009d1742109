//! The keys on the page of the history.

use std::sync::Arc;

use super::layout::HistoryPanel::{self, CloseUp, List, Story, Timeline};
use super::list::ENTRY_HEIGHT;
use super::{DAYS, HistoryEntry, HistoryState};
use crate::app::App;
use crate::app::command::{Command, KeyLabel, KeyPage};
use crate::app::navigate::delta;
use crate::app::screen::Overlay;
use crate::pages::history::ReportRow;
use crate::session::effect::{Effect, ReportFormat, ReportRequest};

impl App {
    /// The keys for the footer, the likeliest first.
    pub fn history_keys(&self) -> Vec<KeyLabel> {
        use Command::{
            Back, Copy, Down, Filter, Help, Left, NextPane, NextPeriod, Open, Refresh, Right, SaveMarkdown, Up, Zoom,
        };

        let page = KeyPage::History;
        let focus = self.history_focus();
        let incident = page.label(&[Left, Right], "incident");
        let save = page.label(&[SaveMarkdown], "save");
        let mut keys = match focus {
            Story | CloseUp => vec![Open.label("past state"), incident, save],
            List => vec![Open.label("details"), Filter.label("search"), save],
            Timeline => vec![incident, page.label(&[Up, Down], "lanes")],
        };

        let can_read = focus != Story && self.past.shown.is_none();
        keys.extend(can_read.then(|| page.label(&[NextPeriod], ["week", "month", "day"][self.past.period])));
        keys.extend([Help.label("help"), NextPane.label("panel"), Zoom.label("zoom")]);
        keys.extend(can_read.then(|| page.label(&[Refresh], "refresh")));
        let clears = focus != Story && !self.screen().page_filter.is_empty();
        keys.extend([Copy.label("copy"), Back.label(if clears { "clear" } else { "back" })]);
        keys
    }

    /// The node or resource with which the selected incident began.
    pub(in crate::app) fn incident_subject(&self) -> Option<String> {
        Some(self.history_view()?.incident()?.cause.subject.as_ref()?.to_string())
    }

    /// Runs a command on the page; `false`: it has its usual meaning.
    pub(in crate::app) fn run_on_history(&mut self, command: Command) -> bool {
        let is_reading = matches!(self.past.state, Some(HistoryState::Reading(_)));
        self.remember_history_view();
        match command {
            Command::Back | Command::Quit if is_reading => {
                self.cancel_history();
                return false;
            }
            Command::Refresh | Command::NextPeriod if is_reading => {}
            Command::Refresh | Command::NextPeriod if self.past.shown.is_some() => {
                self.session.context.notify("this needs a live cluster");
            }
            Command::Refresh => self.open_history(),
            Command::NextPeriod => {
                self.past.period = (self.past.period + 1) % DAYS.len();
                self.open_history();
            }
            Command::SaveMarkdown => self.save_report(ReportFormat::Markdown),
            Command::SaveText => self.save_report(ReportFormat::Text),
            Command::SaveJson => self.save_report(ReportFormat::Json),
            _ => return self.run_on_panels(command),
        }
        true
    }

    /// Runs a command that moves in the panels, or between them; `false`: it has its usual meaning.
    fn run_on_panels(&mut self, command: Command) -> bool {
        let Some(view) = self.history_view() else { return false };
        let focus = view.focus;
        let rows = view.place(focus).unwrap_or_default().rows();
        let position = view.position;
        let oldest = view.entries.len() - 1;
        match (command, focus) {
            (Command::Open, Story) => self.open_selected_state(),
            (Command::Open, _) | (Command::NextPane, List) | (Command::PreviousPane, Timeline) => {
                self.focus_panel(Story);
            }
            (Command::NextPane, Story) | (Command::PreviousPane, List) => self.focus_panel(Timeline),
            (Command::NextPane | Command::PreviousPane, _) => self.focus_panel(List),
            (Command::Earlier, Story) => self.move_in_panel(Story, -1),
            (Command::Later, Story) => self.move_in_panel(Story, 1),
            (Command::Left | Command::Earlier, _) => self.select_entry(position + 1),
            (Command::Right | Command::Later, _) => self.select_entry(position.saturating_sub(1).max(1)),
            (Command::NextMatch, _) => self.select_entry(if position < oldest { position + 1 } else { 1 }),
            (Command::PreviousMatch, _) => self.select_entry(if position > 1 { position - 1 } else { oldest }),
            (Command::Zoom, _) => self.past.is_zoomed = !self.past.is_zoomed,
            (Command::Back, List | Timeline) if !self.screen().page_filter.is_empty() => {
                self.screen.page_filter.clear();
            }
            (Command::Back, _) if self.past.is_zoomed => self.past.is_zoomed = false,
            (Command::Filter, _) => {
                self.focus_panel(List);
                self.select_entry(position.max(1));
                return false;
            }
            _ => {
                let page = if focus == List { rows / ENTRY_HEIGHT } else { rows.saturating_sub(2) };
                let Some(rows) = delta(command, page.max(1)) else { return false };
                self.move_in_panel(focus, rows);
            }
        }
        true
    }

    /// Stores what is selected and visible now, which a filter or a new size can have changed. The next step begins there.
    pub(super) fn remember_history_view(&mut self) {
        let Some(view) = self.history_view() else { return };
        let selected = view.entry();
        let first_lane = view.place(Timeline).map_or(0, |place| view.first_lane(place));
        let first_entry = view.place(List).map_or(self.past.first_entry, |place| view.first_entry(place));
        self.past.first_story_row = view.place(Story).map_or(0, |place| view.first_story_row(place));
        self.past.first_entry = first_entry;
        self.past.first_lane = first_lane;
        self.past.selected = selected;
    }

    /// The story is a page above the list, so that Esc and `q` lead from it to the list.
    pub(super) fn focus_panel(&mut self, panel: HistoryPanel) {
        if self.history_focus() != Story {
            self.past.rewind_story();
        }
        let screen = &mut self.screen;
        screen.close(|overlay| matches!(overlay, Overlay::Incident { .. }));
        screen.overlays.extend((panel == Story).then_some(Overlay::Incident { scroll: 0 }));
        self.past.is_on_timeline = panel == Timeline;
    }

    pub(super) fn select_entry(&mut self, position: usize) {
        let entry = self.history_view().and_then(|view| view.entries.get(position).or(view.entries.last()).copied());
        if let Some(entry) = entry.filter(|entry| *entry != self.past.selected) {
            self.past.select(entry);
        }
    }

    pub(super) fn move_in_panel(&mut self, panel: HistoryPanel, rows: isize) {
        let Some(view) = self.history_view() else { return };
        match panel {
            Timeline => self.past.first_lane = self.past.first_lane.saturating_add_signed(rows),
            List => self.select_entry(view.position.saturating_add_signed(rows)),
            Story | CloseUp => {
                let row = view.story_row().saturating_add_signed(rows);
                let skips_heading = rows < 0 && view.story.get(row).is_some_and(ReportRow::is_heading);
                self.past.story_row = row.saturating_sub(skips_heading.into());
            }
        }
    }

    fn open_selected_state(&mut self) {
        if self.session.actions.is_running() {
            return self.session.context.notify("not opened: action still running (press a)");
        }
        let Some(view) = self.history_view() else { return };
        let at = view.story.get(view.story_row()).and_then(ReportRow::at);
        let at = at.or(view.incident().map(|incident| incident.began)).unwrap_or(view.history.since);
        self.past.wanted = view.history.state_at(at);
        if self.past.wanted.is_none() {
            self.session.context.notify("the records have no scheduler input");
        }
    }

    /// Saves the story if it has the focus, else the whole history.
    fn save_report(&mut self, format: ReportFormat) {
        let incident = match self.past.selected {
            HistoryEntry::Incident(index) if self.history_focus() == Story => Some(index),
            _ => None,
        };
        let history = self.past.history().map(Arc::clone);
        self.session
            .context
            .effects
            .extend(history.map(|history| Effect::SaveReport(ReportRequest { history, incident, format })));
    }
}
