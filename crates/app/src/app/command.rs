//! Commands, and the one table that gives each key its command on each page.
//!
//! Handlers match on commands, never on letters. The menu, the help, the palette, the footer, the fixes and the manual take
//! their keys from the table. Only the editing keys of text fields and forms are not in it.
//!
//! To add a key: give it a [`Command`] and a row in `command/table.rs`, and handle it in `App::run_global`, or in the handler of
//! its page.

mod table;

pub use table::KEYS;

use super::Pane;
use crate::model::{Remedy, states};
use crate::text::Key;

/// A command: what a key or a word in the palette does. Its rows in [`KEYS`] describe it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Command {
    Focus(Pane),
    NextPane,
    PreviousPane,
    Up,
    Down,
    Left,
    Right,
    PageUp,
    PageDown,
    First,
    Last,
    Open,
    Back,
    Zoom,
    Filter,
    NextMatch,
    PreviousMatch,
    Palette,
    Help,
    Mark,
    Pause,
    Raw,
    CommandLog,
    Copy,
    Why,
    PerNode,
    Logs,
    Events,
    Failover,
    Promote,
    Fence,
    Standby,
    Maintenance,
    Cleanup,
    StartStop,
    Unmove,
    Drbd,
    Compare,
    Action,
    Times,
    Matrix,
    Reboots,
    Fencing,
    Rolling,
    LeftOver,
    Faults,
    Redraw,
    Suspend,
    Quit,
    Stage,
    Clusters,
    Stack,
    History,
    Earlier,
    Later,
    Config,
    Edit,
    Add,
    Delete,
    Undo,
    Apply,
    Ban,
    Restart,
    Menu,
    Overview,
    NextTab,
    PreviousTab,
    LogIn,
    StageDetails,
    Drill,
    Patch,

    // The following commands exist only on pages.
    QuitAtOnce,
    Refresh,
    Cancel,
    Skip,
    NextNode,
    PreviousNode,
    NextTool,
    PreviousTool,
    Differences,
    Files,
    NextPeriod,
    SaveMarkdown,
    SaveText,
    SaveJson,
    Toggle,
    ChooseRun,
    KeepConstraint,
    Pick,
    Complete,
    Collect,
    FindField,
    ClearField,
}

/// Where a key has a meaning.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum KeyPage {
    /// The overview, and each page that gives the key no other meaning.
    Any,
    /// Before any page, box or field gets the key.
    AllInput,
    /// The list of the configuration.
    Configuration,
    /// The history, and the story of an incident.
    History,
    /// The raw output of a tool.
    Raw,
    /// The per-node view.
    PerNode,
    /// Why a resource runs where it does.
    Why,
    /// The last log lines.
    Logs,
    /// The copies of a DRBD resource.
    Copies,
    /// What if nodes are lost, or resources fail.
    Matrix,
    /// Which nodes are safe to reboot.
    Reboots,
    /// Who can fence whom.
    Fencing,
    /// Rolling maintenance.
    Rolling,
    /// A drill. Until it is confirmed, letters are the name of the cluster.
    Drill,
    /// The list of clusters.
    Clusters,
    /// The list of one's own changes.
    Changes,
    /// A preview that is confirmed by a choice.
    Preview,
    /// A preview that is confirmed by typing a name.
    PreviewWithName,
    /// An action that runs.
    RunningAction,
    /// An action that has ended, is refused, or still waits for its preview.
    ActionResult,
    /// The menu. Any other key closes it, and has its usual meaning.
    Menu,
    /// The actions of one key.
    Choice,
    /// The menu of faults in the demo. Each fault brings its own letter.
    Faults,
    /// The message that a part of hatui failed.
    Failure,
    /// The command palette.
    Palette,
    /// A form of the configuration.
    Form,
}

/// The rows of the table for one page.
#[derive(Debug, Clone, Copy)]
pub struct PageKeys {
    /// The page.
    pub page: KeyPage,
    /// Its rows.
    pub entries: &'static [CommandEntry],
}

/// A row of the table.
#[derive(Debug, Clone, Copy)]
pub struct CommandEntry {
    /// The command.
    pub command: Command,
    /// Its keys; the footer shows the first one. Empty: those that the command has on [`KeyPage::Any`].
    pub keys: &'static [Key],
    /// Its name in the palette; empty in the rows of a page.
    pub word: &'static str,
    /// What it does: an imperative, without a full stop.
    pub doc: &'static str,
    /// The heading in the help.
    pub group: HelpGroup,
    /// Its label in the footer; empty: not shown there.
    pub footer: &'static str,
}

states! {
    /// Headings of the help.
    HelpGroup {
        /// Changes to the cluster.
        Act = "Actions",
        /// The configuration, and changes to it.
        Configure = "Configuration",
        /// Views.
        Look = "Views",
        /// Navigation.
        Move = "Navigation",
        /// hatui itself.
        Program = "Program",
        /// Keys of single pages.
        Page = "On pages",
    }
}

/// Keys as the footer or the help writes them, with their purpose.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KeyLabel {
    /// The keys, separated by spaces.
    pub keys: String,
    /// Their purpose.
    pub label: &'static str,
}

impl From<(&str, &'static str)> for KeyLabel {
    fn from((keys, label): (&str, &'static str)) -> Self {
        Self { keys: keys.to_owned(), label }
    }
}

impl KeyPage {
    /// The rows of this page.
    pub fn entries(self) -> &'static [CommandEntry] {
        KEYS.iter().find(|section| section.page == self).map_or(&[], |section| section.entries)
    }

    /// The keys of a command here: those of its row, else its usual ones.
    pub fn keys(self, command: Command) -> &'static [Key] {
        let own = self.entries().iter().find(|entry| entry.command == command && !entry.keys.is_empty());
        own.or_else(|| command.entry()).map_or(&[], |entry| entry.keys)
    }

    /// The command of a key, if this page has a row for it.
    pub fn command(self, key: Key) -> Option<Command> {
        let has_key = |entry: &&CommandEntry| match entry.keys {
            [] => self.keys(entry.command).contains(&key),
            keys => keys.contains(&key),
        };
        self.entries().iter().find(has_key).map(|entry| entry.command)
    }

    /// The first key of each of these commands, with their common purpose.
    pub fn label(self, commands: &[Command], label: &'static str) -> KeyLabel {
        let keys: Vec<String> = commands.iter().filter_map(|command| self.key_name(*command)).collect();
        KeyLabel { keys: keys.join(" "), label }
    }

    pub(crate) fn key_name(self, command: Command) -> Option<String> {
        self.keys(command).first().map(|key| key.label())
    }

    /// The lines of the help for this page.
    pub fn help(self) -> Vec<KeyLabel> {
        let lines = self.entries().chunk_by(|_, next| next.doc == table::AS_ABOVE);
        let lines = lines.filter_map(|rows| {
            let commands: Vec<Command> = rows.iter().map(|row| row.command).collect();
            Some(self.label(&commands, rows.first()?.doc))
        });
        lines.collect()
    }
}

impl Command {
    /// The row of this command on any page; `None`: it exists only on single pages.
    pub fn entry(self) -> Option<&'static CommandEntry> {
        KeyPage::Any.entries().iter().find(|entry| entry.command == self)
    }

    /// The usual command of a key.
    pub fn of_key(key: Key) -> Option<Self> {
        KeyPage::Any.command(key)
    }

    /// The command with this name in the palette.
    pub(crate) fn of_word(word: &str) -> Option<Self> {
        KeyPage::Any.entries().iter().find(|entry| entry.word == word).map(|entry| entry.command)
    }

    /// Its usual key, with a purpose.
    pub fn label(self, label: &'static str) -> KeyLabel {
        KeyPage::Any.label(&[self], label)
    }

    pub(crate) fn is_in(self, group: HelpGroup) -> bool {
        self.entry().is_some_and(|entry| entry.group == group)
    }

    /// Whether read-only mode forbids it.
    pub(crate) fn changes_cluster(self) -> bool {
        self.is_in(HelpGroup::Act) || (self.is_in(HelpGroup::Configure) && self != Self::Config)
    }
}

/// The key that offers a remedy while its subject is selected.
pub(super) fn remedy_key(remedy: &Remedy) -> Option<String> {
    KeyPage::Any.key_name(Command::of_remedy(remedy)?)
}

impl Command {
    /// The command that offers a remedy while its subject is selected.
    pub(super) fn of_remedy(remedy: &Remedy) -> Option<Self> {
        Some(match remedy {
            Remedy::Cleanup(_) | Remedy::CleanupOn { .. } | Remedy::CleanupNode => Self::Cleanup,
            Remedy::Start(_) | Remedy::Manage(_) => Self::StartStop,
            Remedy::EndResourceMaintenance(_) | Remedy::EndNodeMaintenance(_) | Remedy::EndClusterMaintenance => {
                Self::Maintenance
            }
            Remedy::Clear(_) | Remedy::RemoveConstraint(_) => Self::Unmove,
            Remedy::Online(_) => Self::Standby,
            Remedy::Fence(_) | Remedy::ConfirmOff(_) => Self::Fence,
            Remedy::StartCluster | Remedy::Survive | Remedy::SurviveOn(_) => Self::Stack,
            Remedy::Resolve(_) => Self::Compare,
            Remedy::Edit(_) | Remedy::Complete => Self::Edit,
            Remedy::Why(_) => Self::Why,
            Remedy::Logs(_) => Self::Logs,
            Remedy::WhatIfLost(_) => Self::Matrix,
            Remedy::LogIn(_) => Self::LogIn,
            Remedy::PerNodeView => Self::PerNode,
            Remedy::RawOutput => Self::Raw,
            Remedy::Action(_) | Remedy::Shell(_) | Remedy::Refresh(_) | Remedy::Watch(_) | Remedy::Pane(_) => {
                return None;
            }
        })
    }
}

impl Key {
    /// The key that is written so.
    pub fn of_label(label: &str) -> Option<Self> {
        use Key::{BackTab, Backspace, Delete, Down, End, Enter, Esc, Home, Left, PageDown, PageUp, Right, Tab, Up};
        let last = label.chars().next_back()?;
        let named = [Enter, Esc, Tab, BackTab, Backspace, Delete, Up, Down, Left, Right, PageUp, PageDown, Home, End];
        let typed = [Self::Char(' '), Self::Char(last), Self::Ctrl(last.to_ascii_lowercase())];
        named.into_iter().chain(typed).find(|key| last.is_ascii() && key.label() == label)
    }

    /// How a key is written in the footer, the help and the manual.
    pub fn label(self) -> String {
        match self {
            Self::Char(' ') => "Space".to_owned(),
            Self::Char(c) => c.to_string(),
            Self::Ctrl(c) => format!("Ctrl-{}", c.to_ascii_uppercase()),
            Self::BackTab => "Shift-Tab".to_owned(),
            Self::PageUp => "PgUp".to_owned(),
            Self::PageDown => "PgDn".to_owned(),
            // The others have the name that is on the keyboard.
            other => format!("{other:?}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::{BTreeSet, HashSet};

    #[test]
    fn no_key_or_command_is_twice_on_one_page() {
        for PageKeys { page, entries } in KEYS {
            assert_eq!(KEYS.iter().filter(|section| section.page == *page).count(), 1, "{page:?}");

            let mut keys = HashSet::new();
            let mut commands = BTreeSet::new();
            for CommandEntry { command, .. } in *entries {
                assert!(commands.insert(command), "{command:?} is twice on {page:?}");
                for key in page.keys(*command) {
                    assert!(keys.insert(key), "{} is twice on {page:?}", key.label());
                }
            }
        }
    }

    #[test]
    fn each_command_of_the_palette_has_a_description_and_its_own_name() {
        for entry in KeyPage::Any.entries() {
            assert!(!entry.word.is_empty() && !entry.doc.is_empty(), "{:?}", entry.command);
            assert_eq!(Command::of_word(entry.word), Some(entry.command));
        }
    }

    #[test]
    fn every_command_has_a_key_that_all_terminals_send() {
        for PageKeys { page, entries } in KEYS {
            for CommandEntry { command, .. } in *entries {
                let mut keys = page.keys(*command).iter();
                assert!(keys.any(|key| !matches!(key, Key::Home | Key::End | Key::Delete)), "{command:?} on {page:?}");
            }
        }
    }
}
