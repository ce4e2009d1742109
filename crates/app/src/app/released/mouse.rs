//! The released mouse events. While the history covers the overview, a pane stands for each of its panels.

use super::Command;
use crate::app::event as working;
use crate::app::history::HistoryPanel;
use crate::app::{App, Event, Pane};

/// A mouse event, with what is at the pointer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mouse {
    /// A click of the left button.
    Click(Hit),
    /// The wheel: rows down, negative for up.
    Wheel(Hit, i8),
}

/// What is at the pointer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Hit {
    /// A pane, and the row among its rows; `None`: its frame, or below the last row.
    Pane(Pane, Option<usize>),
    /// A page or box over the panes.
    Overlay,
    /// A key of the footer.
    Footer(Command),
    /// Nothing that can be clicked.
    Nothing,
}

const PANES: [(HistoryPanel, Pane); 4] = [
    (HistoryPanel::Timeline, Pane::Resources),
    (HistoryPanel::List, Pane::Findings),
    (HistoryPanel::CloseUp, Pane::Nodes),
    (HistoryPanel::Story, Pane::Events),
];

impl From<working::Hit> for Hit {
    fn from(hit: working::Hit) -> Self {
        match hit {
            working::Hit::Pane(pane, row) => Self::Pane(pane, row),
            working::Hit::History(panel, row) => {
                PANES.iter().find(|(own, _)| *own == panel).map_or(Self::Nothing, |(_, pane)| Self::Pane(*pane, row))
            }
            working::Hit::Overlay | working::Hit::Key(_) | working::Hit::Entry(_) | working::Hit::Form(_) => {
                Self::Overlay
            }
            working::Hit::Footer(command) | working::Hit::Tab(command) => {
                Command::of_working(command).map_or(Self::Nothing, Self::Footer)
            }
            working::Hit::Nothing => Self::Nothing,
        }
    }
}

impl From<Hit> for working::Hit {
    fn from(hit: Hit) -> Self {
        match hit {
            Hit::Pane(pane, row) => Self::Pane(pane, row),
            Hit::Overlay => Self::Overlay,
            Hit::Footer(command) => Self::Footer(command.into()),
            Hit::Nothing => Self::Nothing,
        }
    }
}

impl From<working::Mouse> for Mouse {
    fn from(mouse: working::Mouse) -> Self {
        match mouse {
            working::Mouse::Click(hit) => Self::Click(hit.into()),
            working::Mouse::Wheel(hit, rows) => Self::Wheel(hit.into(), rows),
        }
    }
}

impl From<Mouse> for working::Mouse {
    fn from(mouse: Mouse) -> Self {
        match mouse {
            Mouse::Click(hit) => Self::Click(hit.into()),
            Mouse::Wheel(hit, rows) => Self::Wheel(hit.into(), rows),
        }
    }
}

/// A click on a command that is newer than the release is the key of that command.
impl From<working::Mouse> for Event {
    fn from(mouse: working::Mouse) -> Self {
        if let working::Mouse::Click(working::Hit::Footer(command) | working::Hit::Tab(command)) = mouse
            && Command::of_working(command).is_none()
            && let Some(key) = command.entry().and_then(|entry| entry.keys.first())
        {
            return Self::Key(*key);
        }
        // The footer of a page has keys, and begins with that of the menu.
        if let working::Mouse::Click(working::Hit::Key(key)) = mouse
            && crate::app::command::Command::of_key(key) == Some(crate::app::command::Command::Menu)
        {
            return Self::Key(key);
        }
        Self::Mouse(mouse.into())
    }
}

impl Mouse {
    /// The working event on the present screen of an app, which decides whether a pane stands for a panel.
    pub(super) fn on_screen_of(self, app: &App) -> working::Mouse {
        let mut mouse = working::Mouse::from(self);
        let (working::Mouse::Click(hit) | working::Mouse::Wheel(hit, _)) = &mut mouse;

        if let working::Hit::Pane(pane, row) = *hit
            && app.is_history_on_top()
        {
            let panel = PANES.iter().find(|(_, own)| *own == pane);
            *hit = panel.map_or(working::Hit::Nothing, |(panel, _)| working::Hit::History(*panel, row));
        }
        mouse
    }
}
