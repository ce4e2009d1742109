//! The palette: text → commands. Takes the names in the table of commands, node and resource names, and commands of crmsh
//! and pcs.

use std::collections::BTreeSet;

use super::command::{Command, HelpGroup, KeyPage};
use super::navigate::delta;
use super::screen::Overlay;
use super::{App, Pane, Row, Subject, shown_by};
use crate::grammar::palette::{self, PaletteCommand};
use crate::model::{NodeConnection, NodeName, ResourceId};
use crate::sequence::drill::DrillFault;
use crate::sequence::rolling::order::PatchOrder;
use crate::session::effect::Effect;
use crate::session::undo_list;
use crate::syntax;
use crate::text::LineEdit;
use crate::wire::NodeKey;

/// The largest number of completions.
pub const MAX_COMPLETIONS: usize = 50;

/// A completion.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Completion {
    /// The completed text.
    pub description: String,
    /// What it does.
    pub doc: String,
}

/// The largest number of suggestions for an unknown command.
const MAX_SUGGESTIONS: usize = 3;

const COMPLETE: &str = "provision complete";

/// Another name of a command.
#[derive(Clone, Copy)]
struct Alias {
    description: &'static str,
    command: Command,
    /// The filter of the page that the command opens.
    filter: Option<&'static str>,
    /// Whether any arguments may follow, because none makes it change something.
    takes_arguments: bool,
}

impl Alias {
    const fn filtered(self, filter: &'static str) -> Self {
        Self { filter: Some(filter), ..self }
    }

    const fn with_arguments(self) -> Self {
        Self { takes_arguments: true, ..self }
    }

    fn matches(self, input: &str) -> bool {
        let mut typed = input.split_whitespace();
        self.description.split(' ').all(|word| typed.next().is_some_and(|own| own.eq_ignore_ascii_case(word)))
            && (self.takes_arguments || typed.next().is_none())
    }
}

const fn alias(description: &'static str, command: Command) -> Alias {
    Alias { description, command, filter: None, takes_arguments: false }
}

/// Commands of the cluster's tools that only show something, and `q` of vi.
const ALIASES: &[Alias] = &[
    alias("status", Command::Focus(Pane::Nodes)),
    alias("crm status", Command::Focus(Pane::Nodes)),
    alias("pcs status", Command::Focus(Pane::Nodes)),
    alias("node list", Command::Focus(Pane::Nodes)),
    alias("node status", Command::Focus(Pane::Nodes)),
    alias("pcs node status", Command::Focus(Pane::Nodes)),
    alias("resource list", Command::Focus(Pane::Resources)),
    alias("resource status", Command::Focus(Pane::Resources)),
    alias("pcs resource status", Command::Focus(Pane::Resources)),
    alias("resource failcount", Command::Focus(Pane::Findings)),
    alias("quorum status", Command::Focus(Pane::Quorum)),
    alias("corosync status", Command::Focus(Pane::Quorum)),
    alias("pcs quorum status", Command::Focus(Pane::Quorum)),
    alias("corosync link", Command::Focus(Pane::Quorum)),
    alias("stonith history", Command::Events).filtered("fencing"),
    alias("pcs stonith history", Command::Events).filtered("fencing"),
    alias("cluster health", Command::Focus(Pane::Findings)),
    alias("history", Command::Events),
    alias("q", Command::Quit),
    alias("crm_mon", Command::Focus(Pane::Nodes)).with_arguments(),
    alias("drbdadm status", Command::Focus(Pane::Replication)).with_arguments(),
    alias("drbdsetup status", Command::Focus(Pane::Replication)).with_arguments(),
];

/// The line after a completion was taken. A value follows its `=` directly.
pub(super) fn continued(completion: &str) -> LineEdit {
    let completion = completion.trim_end();
    LineEdit::new(&format!("{completion}{}", if completion.ends_with('=') { "" } else { " " }))
}

fn alias_of(input: &str) -> Option<Alias> {
    ALIASES.iter().copied().find(|alias| alias.matches(input))
}

/// The command with this name; `None`: an action, or unknown.
fn command_of(input: &str) -> Option<Command> {
    Command::of_word(&input.to_lowercase()).or_else(|| Some(alias_of(input)?.command))
}

/// The completions on the screen, best first.
pub fn completions(app: &App) -> Vec<Completion> {
    let Some(Overlay::Palette { offered, .. }) = app.screen().overlays.last() else { return Vec::new() };
    offered.clone()
}

/// All possible completions, before the match with the typed text.
fn candidates(app: &App, typed: &str) -> Vec<Completion> {
    let offer = |text: String, doc: &str| Completion { description: text, doc: doc.to_owned() };
    let builtin = KeyPage::Any.entries().iter().filter(|entry| {
        let allowed = !entry.command.changes_cluster() || !app.session.is_read_only();
        app.has_command(entry.command) && allowed && !is_key_only(entry.command)
    });
    let mut offers: Vec<Completion> = builtin.map(|entry| offer(entry.word.to_owned(), entry.doc)).collect();
    let aliases =
        ALIASES.iter().filter_map(|alias| Some(offer(alias.description.to_owned(), alias.command.entry()?.doc)));
    offers.extend(aliases);
    if !app.session.is_read_only() {
        let mut actions = syntax::completions(&typed.to_lowercase(), app.session.situation());
        actions.extend(syntax::edit_completions(
            typed,
            app.session.document_with_collected().as_deref(),
            app.session.context.cluster.agents(),
        ));
        offers.extend(actions.into_iter().map(|(text, doc)| offer(text, doc)));
    }
    if typed.starts_with("drill") && !app.session.is_read_only() {
        offers.extend(DrillFault::ALL.map(|fault| offer(format!("drill --only {}", fault.word()), fault.label())));
    }
    if typed.starts_with("prov") && !app.session.is_read_only() {
        offers.push(offer(COMPLETE.to_owned(), "add what a cluster that was made by hand lacks"));
    }
    if typed.starts_with(PatchOrder::VERB) {
        offers.push(offer(typed.to_owned(), "the program to run follows --"));
    }
    offers.extend(app.unmonitored().map(|name| offer(format!("watch {name}"), &format!("monitor node {name}"))));
    let (mut shown, mut questions) = (BTreeSet::new(), Vec::new());
    for row in NAMED_PANES.into_iter().flat_map(|pane| app.rows(pane)) {
        let Some((kind, name)) = name_of(&row.subject) else { continue };
        // The instances of a clone have one name: only the first is listed.
        if shown.insert(name.to_owned()) {
            offers.push(offer(format!("show {name}"), &format!("show details of this {kind}")));
            if kind == "resource" {
                questions.push(offer(format!("config {name}"), "show its configuration, and what it needs"));
                questions.push(offer(format!("why {name}"), "show why it runs where it does"));
            }
            questions.push(offer(format!("logs {name}"), "show its last log lines"));
        }
    }
    offers.extend(questions);
    offers
}

/// The panes whose rows `show NAME` finds.
const NAMED_PANES: [Pane; 3] = [Pane::Nodes, Pane::Resources, Pane::Replication];

/// The kind and the name of a subject.
fn name_of(subject: &Subject) -> Option<(&'static str, &str)> {
    match subject {
        Subject::Node(name) => Some(("node", name.as_str())),
        Subject::Resource(path) => Some(("resource", path.id.as_str())),
        Subject::Replica(name) => Some(("replication", name.as_str())),
        _ => None,
    }
}

/// Whether a command is only useful as a key.
fn is_key_only(command: Command) -> bool {
    use Command::{Back, Left, NextPane, Open, Palette, PreviousPane, Right};
    delta(command, 1).is_some()
        || matches!(command, Command::NextTab | Command::PreviousTab)
        || matches!(command, Left | Right | Back | NextPane | PreviousPane | Palette | Open)
}

/// How well `word` matches the typed text, smaller is better; `None`: not at all.
fn rank(word: &str, typed: &str) -> Option<usize> {
    if word.starts_with(typed) {
        return Some(0);
    }
    if word.contains(typed) {
        return Some(1);
    }
    // Scattered letters count from the start of a word on, or `theme` would find `stonith remove`.
    let starts_word = |at: &usize| *at == 0 || word[..*at].ends_with([' ', '-', '_']);
    let start = word.match_indices(typed.chars().next()?).map(|(at, _)| at).find(starts_word)?;
    let mut rest = word[start..].chars();
    typed.chars().filter(|c| *c != ' ').all(|c| rest.by_ref().any(|other| other == c)).then_some(2)
}

/// The edit distance between a command and the typed text with its arguments; `None`: too far.
fn distance(command: &str, typed: &str) -> Option<usize> {
    if command.starts_with(typed) || command.split(' ').any(|word| word == typed) {
        return Some(0);
    }
    let tokens: Vec<&str> = typed.split_whitespace().collect();
    let (verb, rest) = tokens.split_at(command.split(' ').count().min(tokens.len()));
    let verb = verb.join(" ");
    let edits = strsim::levenshtein(&verb, command);
    (edits * 2 <= verb.chars().count()).then_some(edits + rest.len())
}

/// The completions that a measure accepts, best first.
fn ranked(app: &App, typed: &str, measure: fn(&str, &str) -> Option<usize>) -> Vec<(usize, Completion)> {
    let all = candidates(app, typed.trim_start()).into_iter();
    let typed = typed.trim_start().to_lowercase();
    let mut ranked: Vec<_> =
        all.filter_map(|offer| Some((measure(&offer.description.to_lowercase(), &typed)?, offer))).collect();
    ranked.sort_by_key(|(rank, _)| *rank);
    ranked
}

impl App {
    /// Opens the palette with this text. The completions stay as shown until the text changes.
    pub(super) fn open_palette(&mut self, line: LineEdit) {
        if !matches!(self.screen.overlays.last(), Some(Overlay::Palette { .. })) {
            self.held_lines.clear();
        }
        if !self.session.is_read_only() && syntax::is_edit(line.text()) {
            self.session.context.want_cib();
            if let Some(question) =
                syntax::completion_question(line.text(), self.session.document_with_collected().as_deref())
            {
                self.session.context.want_agent(question);
            }
        }
        let offered =
            ranked(self, line.text(), rank).into_iter().map(|(_, offer)| offer).take(MAX_COMPLETIONS).collect();
        self.screen.open(Overlay::Palette { line, offered, chosen: None });
    }

    /// Runs a typed or chosen command.
    pub(super) fn run_input(&mut self, input: &str) {
        if self.run_held_lines(input) {
            return;
        }
        // A command can be copied from the manual or from a shell.
        let input = input.strip_prefix("hatui ").map_or(input, str::trim_start);
        // In a shell, that word is optional too.
        let input = input.strip_prefix("run ").map_or(input, str::trim_start);
        if let Some(names) = shown_by(&input.split_whitespace().collect::<Vec<_>>())
            && !names.iter().any(|name| name.starts_with('-'))
        {
            return self.open_config(names.into_iter().map(str::to_owned).collect(), None);
        }
        match command_of(input) {
            _ if input.is_empty() => return,
            // As a typed command, quit ends hatui, not only the page below.
            Some(Command::Quit) => return self.request_stop(super::acts::Act::Quit),
            Some(Command::Undo) if self.drop_last_collected() => return,
            // Typed, it means the same as on the command line.
            Some(Command::Undo) => {}
            _ if input == COMPLETE => return self.request_stop(super::acts::Act::OpenCompletion),
            _ if undo_list::asks_for_list(input) => return self.open_changes(),
            Some(command) if let Some(filter) = alias_of(input).and_then(|alias| alias.filter) => {
                self.run(command);
                self.covered_filter = self.screen.filter_for_page(filter);
                return;
            }
            Some(command) => return self.run(command),
            None => {}
        }
        if input == PatchOrder::VERB {
            return self.run(Command::Rolling);
        }
        if self.session.run_edit_input(input) {
            return;
        }
        match palette::parse(input) {
            Some(Ok(command)) => return self.run_palette_command(command),
            Some(Err(mistake)) => return self.session.context.notify(mistake),
            None => {}
        }
        match input.split_once(' ').map(|(verb, name)| (verb, name.trim())) {
            Some(("watch", name)) => return self.watch(name),
            Some(("show", name)) if self.show(name) => return,
            _ => {}
        }
        if let Some(notice) = super::configure::only_in_shell(&input.split_whitespace().collect::<Vec<_>>()) {
            return self.session.context.notify(notice);
        }
        if let Some(refusal) = syntax::refused_edit(input) {
            return self.session.context.notify(refusal);
        }
        let near = ranked(self, input, distance);
        let best = near.first().map_or(0, |(distance, _)| *distance);
        let near = near.into_iter().filter(|(distance, _)| *distance <= best + 1).map(|(_, offer)| offer.description);
        let near = near.take(MAX_SUGGESTIONS).collect::<Vec<_>>().join(", ");
        let near = if near.is_empty() { near } else { format!("; nearest: {near}") };
        self.session.context.notify(format!("unknown command `{input}`{near}"));
    }

    fn run_palette_command(&mut self, command: PaletteCommand) {
        match command {
            PaletteCommand::Rolling(order) => self.preview_patching(order),
            PaletteCommand::Drill(faults) => self.open_drill(faults),
            PaletteCommand::Why(Some(name)) => self.show_why(&ResourceId::new(&name)),
            PaletteCommand::Why(None) => self.run(Command::Why),
            PaletteCommand::Logs(name) => match self.session.logs_of(&name) {
                Some(subject) => self.show_logs(subject),
                None => self.session.context.notify(self.session.situation().no_such_node_or_resource(&name)),
            },
            PaletteCommand::Action(words) => match syntax::parse(&words, self.session.situation()) {
                Ok(intent) => self.session.begin_action(&intent),
                Err(error) => self.session.context.notify(error.to_string()),
            },
        }
    }

    /// Whether the input is an action without all its arguments.
    pub(super) fn needs_arguments(&self, input: &str) -> bool {
        // `edit` is a command, and also the beginning of `edit FILE`.
        if command_of(input).is_some_and(|command| !command.is_in(HelpGroup::Configure)) {
            return false;
        }
        if let Some(request) = syntax::parse_request(input, self.session.situation()) {
            return request.is_err() || input.ends_with('=');
        }
        matches!(syntax::parse(input, self.session.situation()), Err(syntax::SyntaxError::Wrong { .. }))
    }

    /// The members that are not monitored.
    fn unmonitored(&self) -> impl Iterator<Item = &NodeName> {
        let rows = self.cluster().state().nodes.iter();
        rows.filter(|row| row.sight == NodeConnection::NotMonitored && !self.session.live().is_recorded())
            .map(|row| &row.name)
    }

    /// Monitors a member that was not named by the user. The name must work as an ssh destination.
    fn watch(&mut self, name: &str) {
        if !self.unmonitored().any(|known| known.as_str() == name) {
            return self.session.context.notify(format!("already monitored, or no such node: {name}"));
        }
        self.session.context.effects.push(Effect::Watch(NodeKey::new(name)));
    }

    /// Shows the details of a node or resource by name.
    fn show(&mut self, name: &str) -> bool {
        let has_name = |row: &Row| name_of(&row.subject).is_some_and(|(_, known)| known == name);
        let found = NAMED_PANES.into_iter().find_map(|pane| Some((pane, self.rows(pane).into_iter().find(has_name)?)));
        let Some((pane, row)) = found else { return false };
        self.screen.focus = pane;
        self.select(pane, Some(&row));
        self.screen.open(Overlay::Details { subject: row.subject, scroll: 0 });
        true
    }
}
