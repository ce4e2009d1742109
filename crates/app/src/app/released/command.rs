//! The released commands and their table, which is a part of the working one.

use crate::app::command::{self as working, Command as WorkingCommand};
use crate::app::{App, Offer, Pane};
use crate::model::states;
use crate::text::Key;
use crate::wire::released::convert;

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

/// The table of commands.
pub const COMMANDS: &[CommandEntry] = &released_entries::<60>(working::KEYS[0].entries);

/// The rows of the released commands. The build fails if their number is another one.
const fn released_entries<const N: usize>(mut rows: &[working::CommandEntry]) -> [CommandEntry; N] {
    let blank =
        CommandEntry { command: Command::Quit, keys: &[], word: "", doc: "", group: HelpGroup::Act, footer: "" };
    let mut entries = [blank; N];
    let mut count = 0;

    while let [row, rest @ ..] = rows {
        if let Some(command) = Command::of_working(row.command) {
            let group = match row.group {
                working::HelpGroup::Act | working::HelpGroup::Configure => HelpGroup::Act,
                working::HelpGroup::Look => HelpGroup::Look,
                working::HelpGroup::Move | working::HelpGroup::Page => HelpGroup::Move,
                working::HelpGroup::Program => HelpGroup::Program,
            };
            entries[count] =
                CommandEntry { command, keys: row.keys, word: row.word, doc: row.doc, group, footer: row.footer };
            count += 1;
        }
        rows = rest;
    }

    assert!(count == N, "a released command has no row");
    entries
}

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

impl Command {
    /// `None`: the command is newer than the release.
    pub(super) const fn of_working(command: WorkingCommand) -> Option<Self> {
        Some(convert!(command, WorkingCommand => Self:
            NextPane, PreviousPane, Up, Down, Left, Right, PageUp, PageDown, First, Last, Open, Back, Zoom, Filter,
            NextMatch, PreviousMatch, Palette, Help, Mark, Pause, Raw, CommandLog, Copy, Why, PerNode, Logs, Events,
            Failover, Promote, Fence, Standby, Maintenance, Cleanup, StartStop, Unmove, Drbd, Compare, Action,
            Times, Matrix, Reboots, Fencing, Rolling, LeftOver, Faults, Redraw, Suspend, Quit, Stage, Clusters,
            Stack, History, Earlier, Later;
            WorkingCommand::Focus(pane) => Self::Focus(pane),
            _ => return None))
    }
}

impl From<Command> for WorkingCommand {
    fn from(command: Command) -> Self {
        convert!(command, Command => Self: Focus(pane),
            NextPane, PreviousPane, Up, Down, Left, Right, PageUp, PageDown, First, Last, Open, Back, Zoom, Filter,
            NextMatch, PreviousMatch, Palette, Help, Mark, Pause, Raw, CommandLog, Copy, Why, PerNode, Logs, Events,
            Failover, Promote, Fence, Standby, Maintenance, Cleanup, StartStop, Unmove, Drbd, Compare, Action,
            Times, Matrix, Reboots, Fencing, Rolling, LeftOver, Faults, Redraw, Suspend, Quit, Stage, Clusters,
            Stack, History, Earlier, Later)
    }
}

impl App {
    /// The actions of a key for the current target; empty in read-only mode, or if there are none.
    pub fn offers(&self, command: Command) -> Vec<Offer> {
        self.offers_of(command.into()).into_iter().map(Into::into).collect()
    }

    /// Whether a key has an action for the current target that is not refused: only then the footer shows it.
    pub fn is_offered(&self, command: Command) -> bool {
        self.has_offer(command.into())
    }

    /// The commands that the footer does not show for the current target; their keys still work.
    pub fn not_advertised(&self) -> Vec<Command> {
        let keys = self.footer_keys().chain(self.program_keys());
        let shown: Vec<Command> = keys.filter_map(|key| Command::of_working(key.command)).collect();
        let labelled = COMMANDS.iter().filter(|entry| !entry.footer.is_empty()).map(|entry| entry.command);
        labelled.filter(|command| !shown.contains(command)).collect()
    }
}
