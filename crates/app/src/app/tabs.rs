//! The tabs, and the views within them. They have no state: the open pages decide which one is current.

use super::App;
use super::command::Command;
use super::screen::{Overlay, Screen};
use crate::model::claim::REBOOT_TITLE;

/// A tab or a view, with the command that opens it.
#[derive(Debug, Clone, Copy)]
pub struct TabLabel {
    pub command: Command,
    pub title: &'static str,
}

#[derive(Debug)]
pub struct Tab {
    pub label: TabLabel,
    /// Empty if the tab has only one view.
    pub views: &'static [TabLabel],
}

const fn label(command: Command, title: &'static str) -> TabLabel {
    TabLabel { command, title }
}

pub const TABS: [Tab; 6] = [
    Tab { label: label(Command::Overview, "Overview"), views: &[] },
    Tab { label: label(Command::Stage, "Stage"), views: &[] },
    Tab {
        label: label(Command::Matrix, "What if"),
        views: &[
            label(Command::Matrix, "failures"),
            label(Command::Reboots, REBOOT_TITLE),
            label(Command::Fencing, "fencing"),
        ],
    },
    Tab { label: label(Command::Config, "Config"), views: &[] },
    Tab {
        label: label(Command::History, "History"),
        views: &[
            label(Command::History, "incidents"),
            label(Command::Events, "events and fencings"),
            label(Command::Times, "times"),
            label(Command::Logs, "logs"),
            label(Command::Undo, "changes and undo"),
        ],
    },
    Tab {
        label: label(Command::PerNode, "More"),
        views: &[
            label(Command::PerNode, "per-node view"),
            label(Command::Raw, "raw output"),
            label(Command::CommandLog, "commands"),
            label(Command::Clusters, "clusters"),
        ],
    },
];

impl Tab {
    pub fn has(&self, view: Command) -> bool {
        self.label.command == view || self.views.iter().any(|own| own.command == view)
    }
}

impl Overlay {
    /// The command of its view; `None`: it belongs to the view below it.
    fn view(&self) -> Option<Command> {
        Some(match self {
            Self::Stage => Command::Stage,
            Self::Matrix { .. } => Command::Matrix,
            Self::Reboots { .. } => Command::Reboots,
            Self::Fencing { .. } => Command::Fencing,
            Self::Config => Command::Config,
            Self::History { .. } => Command::History,
            Self::Events { .. } => Command::Events,
            Self::Times { .. } => Command::Times,
            Self::Changes { .. } => Command::Undo,
            Self::Logs { .. } => Command::Logs,
            Self::PerNode { .. } => Command::PerNode,
            Self::Raw { .. } => Command::Raw,
            Self::CommandLog { .. } => Command::CommandLog,
            Self::Clusters { .. } => Command::Clusters,
            _ => return None,
        })
    }
}

impl Screen {
    /// The rows of the verdict and the tabs, and that of the views if the tab has several.
    pub fn header_height(&self) -> u16 {
        let view = self.overlays.iter().rev().find_map(Overlay::view);
        let has_views = view.is_some_and(|view| TABS.iter().any(|tab| tab.has(view) && !tab.views.is_empty()));
        2 + u16::from(has_views)
    }
}

impl App {
    /// The command of the view that is shown.
    pub fn current_view(&self) -> Command {
        let mut views = self.screen().overlays.iter().rev().filter_map(Overlay::view);
        views.find(|view| *view != Command::Config || !self.shows_run_form()).unwrap_or(Command::Overview)
    }

    /// Whether the tabs and the menu work now. A preview, a form and a box must be answered or closed first.
    pub fn can_navigate(&self) -> bool {
        match self.screen().overlays.last() {
            Some(Overlay::Config) => self.is_on_config_list(),
            // Until then, letters are the name that confirms it.
            Some(Overlay::Drill { .. }) => self.session.drill().is_some_and(|drill| drill.is_confirmed),
            top => top.is_none_or(Overlay::is_page),
        }
    }

    /// Goes to the next tab that can be opened, to the right or, with a negative step, to the left.
    pub(super) fn step_tab(&mut self, step: isize) {
        let current = TABS.iter().position(|tab| tab.has(self.current_view())).unwrap_or(0);
        let others = TABS.iter().cycle().skip(current + 1).take(TABS.len() - 1).map(|tab| tab.label.command);
        let mut usable = others.filter(|command| self.obstacle(*command).is_none());

        if let Some(view) = if step < 0 { usable.last() } else { usable.next() } {
            self.switch_view(view);
        }
    }

    /// Shows a view in place of all open pages. Its letter opens it above them, so that Esc leads back.
    pub(super) fn switch_view(&mut self, view: Command) {
        if self.obstacle(view).is_none() {
            self.close_all_pages();
        }
        self.run(view);
    }
}
