//! The table of keys: each key of the monitor, with its page.
//!
//! The order counts: the help, the palette and the manual list the rows as they stand here.

use super::{Command, CommandEntry, HelpGroup, KeyPage, PageKeys};
use crate::app::Pane;
use crate::text::Key::{self, BackTab, Char, Ctrl, Enter, Esc, Tab};
#[allow(clippy::enum_glob_use, reason = "the table names each command")]
use Command::*;

/// The table of keys.
#[rustfmt::skip]
pub const KEYS: &[PageKeys] = &[
    // The keys, the command, its name in the palette, and what it does.
    on(KeyPage::Any, &[
        action(&[Char('f')], Failover, "fail-over", "move the selected resources to another node").footer("fail over"),
        action(&[Char('p')], Promote, "promote-here", "promote the copy on another node").footer("promote"),
        action(&[Char('F')], Fence, "fence-node", "fence a node, or power it on").footer("fence"),
        action(&[Char('s')], Standby, "standby-node", "put nodes in standby, or back online").footer("standby"),
        action(&[Char('m')], Maintenance, "maintenance", "start or end maintenance: node, resource or cluster")
            .footer("maintenance"),
        action(&[Char('c')], Cleanup, "cleanup", "clean up failures, or refresh resource states").footer("cleanup"),
        action(&[Char('t')], StartStop, "start-stop", "start, stop, restart, demote or manage a resource")
            .footer("start/stop"),
        action(&[Char('r')], Restart, "restart-resource", "restart a resource").footer("restart"),
        action(&[Char('X')], Ban, "ban-resource", "ban a resource from a node").footer("ban"),
        action(&[Char('u')], Unmove, "unmove", "clear constraints of moves and bans; else undo").footer("clear constraint"),
        action(&[Char('d')], Drbd, "drbd", "DRBD: end a split brain, connect, verify, pause a resync …").footer("drbd"),
        view(&[Char('D')], Compare, "copies", "compare DRBD copies: generations, newest files")
            .footer("compare copies"),
        action(&[Char('a')], Action, "action", "show the running action, or its result"),
        action(&[Char('x')], Cancel, "cancel-action", "cancel the running action").footer("cancel"),
        view(&[Char('T')], Times, "times", "show how long failovers and actions took"),
        view(&[Char('W')], Matrix, "matrix", "what if: each node lost, each resource failed"),
        view(&[Char('b')], Reboots, "reboot", "show which nodes are safe to reboot"),
        view(&[Char('B')], Fencing, "board", "show who can fence whom; start a fencing test"),
        action(&[Char('V')], Drill, "drill", "prove the failover"),
        action(&[Char('K')], Patch, "patch", "patch all nodes"),
        action(&[Char('R')], Rolling, "rolling", "rolling maintenance, one node at a time"),
        action(&[Char('O')], Stack, "on-off", "stop or start the cluster; run on a survivor"),
        action(&[Char('U')], LeftOver, "left-over", "show what an interrupted session has left behind"),

        view(&[Enter], Open, "details", "show details of the selection").footer("details"),
        view(&[Char('S')], Stage, "stage", "show the cluster as a picture").footer("stage"),
        view(&[Char('i')], StageDetails, "stage-details", "show or hide the operator's details on the stage"),
        view(&[Char('w')], Why, "why", "explain a trouble, or where a resource runs").footer("why"),
        view(&[Char('L')], Logs, "logs", "show the last log lines of a node or resource").footer("logs"),
        view(&[Char('v')], PerNode, "per-node", "compare what each node reports").footer("per-node"),
        view(&[Char('e')], Events, "events", "show all events").footer("events"),
        view(&[Char('H')], History, "history", "show what happened, even while hatui was not running"),
        view(&[Char('[')], Earlier, "earlier", "in the past: go to the previous transition").footer("earlier"),
        view(&[Char(']')], Later, "later", "in the past: go to the next transition").footer("later"),
        view(&[Char('C')], Clusters, "clusters", "list all clusters; switch to another one"),
        view(&[Char('y')], Raw, "raw", "show the raw output of the cluster tools").footer("raw"),
        view(&[Char('@')], CommandLog, "commands", "show all commands run by hatui").footer("commands"),
        view(&[Char('Y'), Ctrl('y')], Copy, "copy", "copy the page, or the details of the selection"),
        view(&[Char('z')], Zoom, "zoom", "show the focused pane on the whole screen, or back").footer("zoom"),
        view(&[Char('/')], Filter, "filter", "show only lines that contain a word").footer("filter"),
        view(&[Char('P')], Pause, "pause", "pause or resume the display").footer("pause"),

        navigate(&[Char('0')], Overview, "overview", "go to the overview"),
        navigate(&[Char('>')], NextTab, "next-tab", "go to the next tab"),
        navigate(&[Char('<')], PreviousTab, "previous-tab", "go to the previous tab"),
        navigate(&[Char('1')], Focus(Pane::Nodes), "nodes", "go to the nodes"),
        navigate(&[Char('2')], Focus(Pane::Resources), "resources", "go to the resources"),
        navigate(&[Char('3')], Focus(Pane::Replication), "replication", "go to replication"),
        navigate(&[Char('4')], Focus(Pane::Quorum), "quorum", "go to quorum and links"),
        navigate(&[Char('5')], Focus(Pane::Events), "event-pane", "go to the events"),
        navigate(&[Char('6')], Focus(Pane::Findings), "findings", "go to the findings"),
        navigate(&[Tab], NextPane, "next-pane", "go to the next pane"),
        navigate(&[BackTab], PreviousPane, "previous-pane", "go to the previous pane"),
        navigate(&[Key::Up, Char('k')], Up, "up", "one line up"),
        navigate(&[Key::Down, Char('j')], Down, "down", "one line down"),
        navigate(&[Key::Left, Char('h')], Left, "left", "close a branch, or go to its parent"),
        navigate(&[Key::Right, Char('l')], Right, "right", "open a branch"),
        navigate(&[Key::PageUp, Ctrl('b')], PageUp, "page-up", "one page up"),
        navigate(&[Key::PageDown, Ctrl('f')], PageDown, "page-down", "one page down"),
        navigate(&[Char('g'), Key::Home], First, "first", "go to the first line"),
        navigate(&[Char('G'), Key::End], Last, "last", "go to the last line"),
        navigate(&[Char('n')], NextMatch, "next-match", "go to the next match of the filter"),
        navigate(&[Char('N')], PreviousMatch, "previous-match", "go to the previous match"),
        navigate(&[Esc], Back, "back", "close the page, clear the filter or end the zoom"),
        navigate(&[Char(' ')], Mark, "mark", "mark a row, to act on several at once"),

        program(&[Char('M')], Menu, "menu", "list everything that you can do here").footer("menu"),
        program(&[Char('!')], Faults, "break", "break or repair something (demo, drill)").footer("break"),
        program(&[Char(':')], Palette, "palette", "type a pcs, crmsh or hatui command").footer("command"),
        program(&[Char('?')], Help, "help", "show the help").footer("help"),
        program(&[Char('I')], LogIn, "login", "log in to the nodes that need it, or use sudo"),
        program(&[Ctrl('l')], Redraw, "redraw", "redraw the screen"),
        program(&[Ctrl('z')], Suspend, "suspend", "suspend hatui; `fg` resumes it"),
        program(&[Char('q'), Ctrl('c')], Quit, "quit", "quit hatui").footer("quit"),

        configure(&[Char('o')], Config, "config", "show the configuration").footer("config"),
        configure(&[Char('E')], Edit, "edit", "edit the selection, or fix a finding"),
        configure(&[Char('+')], Add, "add", "add a resource, a constraint …"),
        configure(&[Char('-')], Delete, "delete", "delete the selection"),
        view(&[Char('Z')], Undo, "undo", "list your changes, and undo one").footer("undo"),
        configure(&[Char('A')], Apply, "apply", "preview all collected changes together"),
    ]),
    on(KeyPage::AllInput, &[
        key(&[Ctrl('c')], QuitAtOnce, "quit hatui, also from a page or a field"),
    ]),

    // Pages. All other keys have their usual meaning there.
    on(KeyPage::Configuration, &[
        usual(Open, "show what an entry inherits and needs; go to where a value is set"),
        usual(Filter, "search for entries and values that contain each word"),
        usual(NextPane, "go to the next section (Shift-Tab: previous)"),
        usual(Left, "list only the entries, with the details beside them"),
        usual(Right, "list all values"),
        key(&[Key::Delete, Char('-')], Delete, "delete the selection"),
        usual(Undo, "drop the last collected change; without one, list your changes"),
    ]),
    on(KeyPage::History, &[
        usual(Up, "select an incident or a line of its details; scroll the timeline"),
        usual(Down, AS_ABOVE),
        usual(Left, "go to the earlier incident"),
        usual(Right, "go to the later incident"),
        usual(Open, "go to the details; there: open the cluster as it was at that line"),
        usual(NextPane, "go to the next panel (Shift-Tab: previous)"),
        usual(Zoom, "show the focused panel on the whole screen, or back"),
        usual(Filter, "search for incidents whose details contain each word"),
        key(&[Char('+')], NextPeriod, "read a week, a month or a day"),
        key(&[Char('r')], Refresh, "read the records again"),
        key(&[Char('s')], SaveMarkdown, "save as Markdown: the focused incident, or else all"),
        key(&[Char('t')], SaveText, "save as text"),
        key(&[Char('J')], SaveJson, "save as JSON"),
        usual(Copy, "copy the list, or the focused incident"),
        usual(Back, "leave the past state, the details, the search or the page"),
    ]),
    on(KeyPage::Raw, &[
        key(&[Char('h'), Key::Left], PreviousTool, "show the output of the previous tool"),
        key(&[Char('l'), Key::Right], NextTool, "show the output of the next tool"),
        key(&[Tab], NextNode, "show the output of the next node"),
        key(&[BackTab], PreviousNode, "show the output of the previous node"),
    ]),
    on(KeyPage::PerNode, &[
        key(&[Char('d')], Differences, "show only differences, or all"),
    ]),
    on(KeyPage::Why, &[
        key(&[Char('r')], Refresh, "ask the scheduler again"),
    ]),
    on(KeyPage::Logs, &[
        key(&[Char('r')], Refresh, "read the logs again"),
    ]),
    on(KeyPage::Copies, &[
        key(&[Tab, Key::Right, Char('l')], NextNode, "select the node whose data is kept"),
        key(&[BackTab, Key::Left, Char('h')], PreviousNode, "select the previous node"),
        usual(Open, "preview the end of the split brain"),
        key(&[Char('f')], Files, "list the newest files of each copy"),
        key(&[Char('r')], Refresh, "read the copies again"),
        usual(Drbd, "choose a command of drbdadm"),
    ]),
    on(KeyPage::Matrix, &[
        usual(Open, "show the selected case"),
        key(&[Char('r')], Refresh, "check all cases again"),
        key(&[Char('x')], Cancel, "stop the check"),
    ]),
    on(KeyPage::Reboots, &[
        key(&[Char('r')], Refresh, "check all nodes again"),
        key(&[Char('x')], Cancel, "stop the check"),
    ]),
    on(KeyPage::Fencing, &[
        key(&[Char('r')], Refresh, "check the fence devices"),
        usual(Fence, "start a fencing test"),
    ]),
    on(KeyPage::Rolling, &[
        usual(Open, "take the next step"),
        key(&[Char('n')], Skip, "skip this node"),
        key(&[Char('e')], Edit, "let a command do the work on each node"),
        key(&[Char('y')], Apply, "confirm that command after its preview"),
        key(&[Char('x')], Cancel, "stop the rolling maintenance"),
    ]),
    on(KeyPage::Drill, &[
        usual(Open, "start the drill, if the typed name is right"),
        key(&[Char('x')], Cancel, "begin no further fault"),
        usual(Back, "close the page; a drill that has begun continues"),
    ]),
    on(KeyPage::Changes, &[
        key(&[Enter, Char('u')], Open, "preview the undo of the selected change"),
        key(&[Char('r')], Refresh, "read the changes of other sessions again"),
    ]),
    on(KeyPage::Clusters, &[
        usual(Open, "switch to the selected cluster"),
        key(&[Char('r')], Refresh, "read all clusters again"),
    ]),

    // The page of an action, by its stage. Of the usual keys, it has only scrolling, copy, cleanup, login, the palette and help.
    on(KeyPage::Preview, &[
        key(&[Tab, BackTab, Key::Left, Key::Right, Char('h'), Char('l')], Toggle, "choose between cancel and run"),
        key(&[Char('y')], ChooseRun, "run the action"),
        usual(Open, "do what is chosen"),
        key(&[Char('p'), Ctrl('p')], KeepConstraint, "keep the constraint of a move, or make it temporary"),
        usual(CommandLog, "show or hide the exact commands"),
        key(&[Esc, Char('n'), Char('q')], Back, "cancel the action"),
    ]),
    on(KeyPage::PreviewWithName, &[
        key(&[Tab, BackTab], Toggle, "confirm the statement"),
        usual(Open, "run the action, if the typed name is right"),
        key(&[Ctrl('p')], KeepConstraint, "keep the constraint of a move, or make it temporary"),
        key(&[Key::Up], Up, "scroll"),
        key(&[Key::Down], Down, AS_ABOVE),
        key(&[Key::PageUp], PageUp, AS_ABOVE),
        key(&[Key::PageDown], PageDown, AS_ABOVE),
        usual(CommandLog, "show or hide the exact commands"),
        usual(Back, "cancel the action"),
    ]),
    on(KeyPage::RunningAction, &[
        key(&[Char('x')], Cancel, "cancel the action"),
        usual(Stage, "show the stage, or the commands"),
        usual(Action, "show the commands"),
        usual(CommandLog, "show or hide the exact commands"),
        usual(Back, "close the page; the action continues"),
        usual(Quit, AS_ABOVE),
    ]),
    on(KeyPage::ActionResult, &[
        usual(CommandLog, "show or hide the exact commands"),
        key(&[Char('Z'), Char('u')], Undo, "preview the undo"),
        usual(Open, "close the page"),
        key(&[Esc, Char('q')], Back, AS_ABOVE),
    ]),

    // Boxes and fields. They have no other commands.
    on(KeyPage::Menu, &[
        usual(Open, "do what is selected; an action shows its preview first"),
        usual(NextPane, "go to the next section"),
        usual(Filter, "search for entries that contain each word"),
        key(&[Esc, Char('q'), Char('M')], Back, "close the menu"),
    ]),
    on(KeyPage::Choice, &[
        key(DIGITS, Pick, "preview the action with this number"),
        usual(Open, "preview the selected action"),
        usual(Up, "select an action"),
        key(&[Key::Down, Char('j'), Tab], Down, AS_ABOVE),
        usual(Back, "close the menu"),
        usual(Quit, AS_ABOVE),
    ]),
    on(KeyPage::Faults, &[
        key(&[Esc, Char('q'), Char('!')], Back, "close the menu"),
    ]),
    on(KeyPage::Failure, &[
        key(&[Enter, Esc, Char('q')], Back, "close the message"),
    ]),
    on(KeyPage::Palette, &[
        usual(Open, "run the command"),
        key(&[Tab], Complete, "complete the command"),
        key(&[Key::Up], Up, "select a completion"),
        key(&[Key::Down], Down, AS_ABOVE),
        usual(Back, "close the palette"),
    ]),
    on(KeyPage::Form, &[
        key(&[Ctrl('s')], Collect, "form: collect the change, to apply it together with the next ones"),
        key(&[Ctrl('f')], FindField, "form: find a field by its name or description"),
        // Each text field handles this key itself.
        key(&[Ctrl('u')], ClearField, "form: clear a field, which removes its setting"),
    ]),
];

const DIGITS: &[Key] =
    &[Char('1'), Char('2'), Char('3'), Char('4'), Char('5'), Char('6'), Char('7'), Char('8'), Char('9')];

/// The description of a row that shares its line in the help with the row above.
pub(super) const AS_ABOVE: &str = "";

const fn on(page: KeyPage, entries: &'static [CommandEntry]) -> PageKeys {
    PageKeys { page, entries }
}

/// Keys of a page.
const fn key(keys: &'static [Key], command: Command, doc: &'static str) -> CommandEntry {
    CommandEntry { command, keys, word: "", doc, group: HelpGroup::Page, footer: "" }
}

/// What a command does on a page, where it has the same keys as on any other.
const fn usual(command: Command, doc: &'static str) -> CommandEntry {
    key(&[], command, doc)
}

const fn action(keys: &'static [Key], command: Command, word: &'static str, doc: &'static str) -> CommandEntry {
    CommandEntry { word, group: HelpGroup::Act, ..key(keys, command, doc) }
}

const fn configure(keys: &'static [Key], command: Command, word: &'static str, doc: &'static str) -> CommandEntry {
    CommandEntry { word, group: HelpGroup::Configure, ..key(keys, command, doc) }
}

const fn view(keys: &'static [Key], command: Command, word: &'static str, doc: &'static str) -> CommandEntry {
    CommandEntry { word, group: HelpGroup::Look, ..key(keys, command, doc) }
}

const fn navigate(keys: &'static [Key], command: Command, word: &'static str, doc: &'static str) -> CommandEntry {
    CommandEntry { word, group: HelpGroup::Move, ..key(keys, command, doc) }
}

const fn program(keys: &'static [Key], command: Command, word: &'static str, doc: &'static str) -> CommandEntry {
    CommandEntry { word, group: HelpGroup::Program, ..key(keys, command, doc) }
}

impl CommandEntry {
    const fn footer(self, label: &'static str) -> Self {
        Self { footer: label, ..self }
    }
}
