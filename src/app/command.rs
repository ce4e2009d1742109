//! The table of commands: keys, footer, help, palette and the manual are derived from it.

use super::{Key, Pane};
use crate::model::states;

/// A command: what a key or a word in the palette does.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Command {
    /// Focus a pane.
    Focus(Pane),
    /// The next pane.
    NextPane,
    /// The previous pane.
    PreviousPane,
    /// One line up.
    Up,
    /// One line down.
    Down,
    /// Close a branch, or go to its parent.
    Left,
    /// Open a branch.
    Right,
    /// One page up.
    PageUp,
    /// One page down.
    PageDown,
    /// To the first line.
    First,
    /// To the last line.
    Last,
    /// Details of the selection.
    Open,
    /// One step back.
    Back,
    /// The focused pane on the whole screen.
    Zoom,
    /// Show only matching lines.
    Filter,
    /// The next match.
    NextMatch,
    /// The previous match.
    PreviousMatch,
    /// Type a command.
    Palette,
    /// The help.
    Help,
    /// Mark the selection.
    Mark,
    /// Pause the display.
    Pause,
    /// Raw output of a tool.
    Raw,
    /// The log of commands that hatui ran.
    CommandLog,
    /// Copy the page to the terminal's clipboard.
    Copy,
    /// Why a resource runs where it does.
    Why,
    /// The per-node view: each fact as each node reports it.
    PerNode,
    /// The last log lines of a node or resource.
    Logs,
    /// All events.
    Events,
    /// Move a resource to another node.
    Failover,
    /// Promote a clone on a node.
    Promote,
    /// Fence a node.
    Fence,
    /// Put nodes in standby, or bring them online.
    Standby,
    /// Start or end maintenance.
    Maintenance,
    /// Clean up failures.
    Cleanup,
    /// Start, stop, restart or manage a resource.
    StartStop,
    /// Remove left-over constraints.
    Unmove,
    /// Run `drbdadm` commands.
    Drbd,
    /// The copies of a DRBD resource, side by side.
    Compare,
    /// The running or last action.
    Action,
    /// Durations of failovers and actions.
    Times,
    /// What if nodes are lost, or resources fail.
    Matrix,
    /// Which nodes are safe to reboot.
    Reboots,
    /// Show who can fence whom.
    Fencing,
    /// Rolling maintenance.
    Rolling,
    /// Undo what an earlier session left over.
    LeftOver,
    /// Break something in the demo.
    Faults,
    /// Redraw the screen.
    Redraw,
    /// Suspend hatui, as the shell's job control does.
    Suspend,
    /// Quit.
    Quit,
    /// The stage: the cluster as a picture.
    Stage,
    /// List all clusters.
    Clusters,
    /// Stop or start the cluster.
    Stack,
    /// List the incidents of the past.
    History,
    /// The recorded state before this one.
    Earlier,
    /// The recorded state after this one.
    Later,
}

/// A row of the table.
#[derive(Debug, Clone, Copy)]
pub struct CommandEntry {
    /// The command.
    pub command: Command,
    /// Its keys; the footer shows the first one.
    pub keys: &'static [Key],
    /// Its name in the palette.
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
        /// Views.
        Look = "Views",
        /// Navigation.
        Move = "Navigation",
        /// hatui itself.
        Program = "Program",
    }
}

const fn entry(
    command: Command,
    keys: &'static [Key],
    word: &'static str,
    doc: &'static str,
    group: HelpGroup,
    footer: &'static str,
) -> CommandEntry {
    CommandEntry { command, keys, word, doc, group, footer }
}

use HelpGroup::{Act, Look, Move, Program};
use Key::Char;

/// The table of commands.
pub const COMMANDS: &[CommandEntry] = &[
    entry(Command::Failover, &[Char('f')], "fail-over", "move the selected resources to another node", Act, "failover"),
    entry(Command::Promote, &[Char('p')], "promote-here", "promote a clone on a node", Act, "promote"),
    entry(Command::Fence, &[Char('F')], "fence-node", "fence the selected node", Act, "fence"),
    entry(Command::Standby, &[Char('s')], "standby-node", "put nodes in standby, or back online", Act, "standby"),
    entry(
        Command::Maintenance,
        &[Char('m')],
        "maintenance",
        "start or end maintenance: node, resource or cluster",
        Act,
        "maintenance",
    ),
    entry(Command::Cleanup, &[Char('c')], "cleanup", "clean up failures, or refresh resource states", Act, "cleanup"),
    entry(
        Command::StartStop,
        &[Char('t')],
        "start-stop",
        "start, stop, restart, demote or manage a resource",
        Act,
        "start/stop",
    ),
    entry(Command::Unmove, &[Char('u')], "unmove", "remove constraints left over from moves and bans", Act, "unmove"),
    entry(
        Command::Drbd,
        &[Char('d')],
        "drbd",
        "DRBD: end a split brain, connect, verify, pause a resync …",
        Act,
        "drbd",
    ),
    entry(
        Command::Compare,
        &[Char('D')],
        "copies",
        "compare DRBD copies: generations, newest files",
        Look,
        "compare copies",
    ),
    entry(Command::Action, &[Char('a')], "action", "show the running action", Act, ""),
    entry(Command::Times, &[Char('T')], "times", "show how long failovers and actions took", Look, ""),
    entry(Command::Matrix, &[Char('W')], "matrix", "what if: each node lost, each resource failed", Look, ""),
    entry(Command::Reboots, &[Char('b')], "reboot", "show which nodes are safe to reboot", Look, ""),
    entry(Command::Fencing, &[Char('B')], "board", "show who can fence whom; start a fencing drill", Look, ""),
    entry(Command::Rolling, &[Char('R')], "rolling", "rolling maintenance, one node at a time", Act, ""),
    entry(Command::Stack, &[Char('O')], "on-off", "stop or start the cluster; run on a survivor", Act, ""),
    entry(Command::LeftOver, &[Char('U')], "left-over", "undo what an earlier session left over", Act, ""),
    entry(Command::Open, &[Key::Enter], "details", "show details of the selection", Look, "details"),
    entry(Command::Stage, &[Char('S')], "stage", "show the cluster as a picture", Look, "stage"),
    entry(Command::Why, &[Char('w')], "why", "show why a resource runs where it does", Look, "why"),
    entry(Command::Logs, &[Char('L')], "logs", "show the last log lines of a node or resource", Look, "logs"),
    entry(Command::PerNode, &[Char('v')], "per-node", "compare what each node reports", Look, "per-node"),
    entry(Command::Events, &[Char('e')], "events", "show all events", Look, "events"),
    entry(Command::History, &[Char('H')], "history", "tell what happened, also while hatui was not running", Look, ""),
    entry(Command::Earlier, &[Char('[')], "earlier", "in the past: go to the transition before", Look, "earlier"),
    entry(Command::Later, &[Char(']')], "later", "in the past: go to the next transition", Look, "later"),
    entry(Command::Clusters, &[Char('C')], "clusters", "list all clusters; switch to another one", Look, ""),
    entry(Command::Raw, &[Char('y')], "raw", "show the raw output of the cluster tools", Look, "raw"),
    entry(Command::CommandLog, &[Char('@')], "commands", "show all commands run by hatui", Look, "commands"),
    entry(
        Command::Copy,
        &[Char('Y'), Key::Ctrl('y')],
        "copy",
        "copy the page, or the details of the selection",
        Look,
        "",
    ),
    entry(Command::Zoom, &[Char('z')], "zoom", "show the focused pane on the whole screen, or back", Look, "zoom"),
    entry(Command::Filter, &[Char('/')], "filter", "show only lines that contain a word", Look, "filter"),
    entry(Command::Pause, &[Char('P')], "pause", "pause or resume the display", Look, "pause"),
    entry(Command::Focus(Pane::Nodes), &[Char('1')], "nodes", "go to the nodes", Move, ""),
    entry(Command::Focus(Pane::Resources), &[Char('2')], "resources", "go to the resources", Move, ""),
    entry(Command::Focus(Pane::Replication), &[Char('3')], "replication", "go to replication", Move, ""),
    entry(Command::Focus(Pane::Quorum), &[Char('4')], "quorum", "go to quorum and links", Move, ""),
    entry(Command::Focus(Pane::Events), &[Char('5')], "event-pane", "go to the events", Move, ""),
    entry(Command::Focus(Pane::Findings), &[Char('6')], "findings", "go to the findings", Move, ""),
    entry(Command::NextPane, &[Key::Tab], "next-pane", "go to the next pane", Move, ""),
    entry(Command::PreviousPane, &[Key::BackTab], "previous-pane", "go to the previous pane", Move, ""),
    entry(Command::Up, &[Key::Up, Char('k')], "up", "one line up", Move, ""),
    entry(Command::Down, &[Key::Down, Char('j')], "down", "one line down", Move, ""),
    entry(Command::Left, &[Key::Left, Char('h')], "left", "close a branch, or go to its parent", Move, ""),
    entry(Command::Right, &[Key::Right, Char('l')], "right", "open a branch", Move, ""),
    entry(Command::PageUp, &[Key::PageUp, Key::Ctrl('b')], "page-up", "one page up", Move, ""),
    entry(Command::PageDown, &[Key::PageDown, Key::Ctrl('f')], "page-down", "one page down", Move, ""),
    entry(Command::First, &[Char('g'), Key::Home], "first", "go to the first line", Move, ""),
    entry(Command::Last, &[Char('G'), Key::End], "last", "go to the last line", Move, ""),
    entry(Command::NextMatch, &[Char('n')], "next-match", "go to the next match of the filter", Move, ""),
    entry(Command::PreviousMatch, &[Char('N')], "previous-match", "go to the previous match", Move, ""),
    entry(Command::Back, &[Key::Esc], "back", "close the page, clear the filter or end the zoom", Move, ""),
    entry(Command::Mark, &[Char(' ')], "mark", "mark or unmark the selection", Move, ""),
    entry(Command::Faults, &[Char('!')], "break", "break or repair something (demo only)", Program, "break"),
    entry(Command::Palette, &[Char(':')], "palette", "type a command, with completion", Program, "command"),
    entry(Command::Help, &[Char('?')], "help", "show this help", Program, "help"),
    entry(Command::Redraw, &[Key::Ctrl('l')], "redraw", "redraw the screen", Program, ""),
    entry(Command::Suspend, &[Key::Ctrl('z')], "suspend", "suspend hatui; `fg` resumes it", Program, ""),
    entry(Command::Quit, &[Char('q'), Key::Ctrl('c')], "quit", "quit hatui", Program, "quit"),
];

impl Command {
    /// The entry of this command in the table.
    pub fn entry(self) -> Option<&'static CommandEntry> {
        COMMANDS.iter().find(|entry| entry.command == self)
    }

    /// The command of a key.
    pub fn of_key(key: Key) -> Option<Self> {
        COMMANDS.iter().find(|entry| entry.keys.contains(&key)).map(|entry| entry.command)
    }

    /// The command with this name in the palette.
    pub fn of_word(word: &str) -> Option<Self> {
        COMMANDS.iter().find(|entry| entry.word == word).map(|entry| entry.command)
    }
}

impl Key {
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
    use std::collections::BTreeSet;

    #[test]
    fn keys_and_names_are_unique() {
        let mut keys = Vec::new();
        let mut names = BTreeSet::new();
        for entry in COMMANDS {
            assert!(!entry.keys.is_empty() && !entry.doc.is_empty(), "{}", entry.word);
            assert!(names.insert(entry.word), "{} is there twice", entry.word);
            for key in entry.keys {
                assert!(!keys.contains(key), "{} is there twice", key.label());
                keys.push(*key);
            }
        }
    }

    #[test]
    fn every_command_has_a_key_that_all_terminals_send() {
        for entry in COMMANDS {
            assert!(entry.keys.iter().any(|key| !matches!(key, Key::Home | Key::End | Key::Delete)), "{}", entry.word);
        }
    }
}
