//! What the menu lists, section by section.

use super::MenuEntry;
use crate::action::intent::Intent;
use crate::app::command::{Command, CommandEntry, HelpGroup, KeyPage};
use crate::app::navigate::delta;
use crate::app::screen::Overlay;
use crate::app::{App, Subject};
use crate::model::Remedy;
use crate::session::actions::Offer;

/// The commands for the selection, the likeliest first.
const OF_SELECTION: [Command; 17] = [
    Command::Failover,
    Command::Standby,
    Command::Promote,
    Command::Drbd,
    Command::Restart,
    Command::StartStop,
    Command::Ban,
    Command::Unmove,
    Command::Cleanup,
    Command::Maintenance,
    Command::Fence,
    Command::Open,
    Command::Why,
    Command::Logs,
    Command::Edit,
    Command::Delete,
    Command::Mark,
];

const OF_CLUSTER: [Command; 12] = [
    Command::LogIn,
    Command::Drill,
    Command::Patch,
    Command::Undo,
    Command::Add,
    Command::Rolling,
    Command::Stack,
    Command::Faults,
    Command::Apply,
    Command::Action,
    Command::Cancel,
    Command::LeftOver,
];

impl App {
    /// All entries. Those that are not listed are found by a search.
    pub(super) fn menu_entries(&self) -> Vec<MenuEntry> {
        let mut of_selection: Vec<_> = OF_SELECTION.into_iter().flat_map(|command| self.entries_of(command)).collect();
        // Several keys can offer one action. On a node, failover is its standby, which has a key of its own.
        let mut index = 0;
        while let Some(entry) = of_selection.get(index).cloned() {
            match of_selection[..index]
                .iter_mut()
                .find(|earlier| entry.intent.is_some() && earlier.intent == entry.intent)
            {
                Some(earlier) => {
                    if entry.pick.is_none() && entry.is_for_a_node() {
                        earlier.key = entry.key;
                    }
                    of_selection.remove(index);
                }
                None => index += 1,
            }
        }

        let mut of_cluster: Vec<_> = of_selection.extract_if(.., |entry| entry.is_for_the_whole_cluster()).collect();
        for command in OF_CLUSTER {
            let entry = self.usual_entry(command);
            of_cluster.extend(entry.map_or_else(Vec::new, |entry| self.with_offers(command, entry)));
        }
        of_cluster.sort_by_key(|entry| entry.obstacle.is_some());
        let unrelated: Vec<_> =
            of_selection.extract_if(.., |entry| entry.intent.is_none() && entry.obstacle.is_some()).collect();

        let of_node = match self.targets().as_slice() {
            [Subject::Resource(_)] => of_selection.extract_if(.., |entry| entry.is_for_a_node()).collect(),
            _ => Vec::new(),
        };

        let mut of_program = self.other_entries(&[HelpGroup::Program]);
        let is_basic = |entry: &MenuEntry| matches!(Command::of_key(entry.key), Some(Command::Help | Command::Quit));
        let mut rest = self.other_entries(&[HelpGroup::Look, HelpGroup::Configure]);
        rest.extend(of_program.extract_if(.., |entry| !is_basic(entry)).chain(unrelated));
        let sections = [
            section("This page", self.page_entries()),
            section(&self.selection_heading(), of_selection),
            section("Its node", of_node),
            section("Cluster", of_cluster),
            section(HelpGroup::Program.word(), of_program),
            rest,
        ];
        sections.concat()
    }

    fn selection_heading(&self) -> String {
        if self.screen().overlays.last() == Some(&Overlay::Stage) {
            return "Services".to_owned();
        }
        self.target().map_or_else(|| "Selection".to_owned(), |name| format!("Selection: {name}"))
    }

    /// One entry for each action that the key offers, or else one for the key.
    fn entries_of(&self, command: Command) -> Vec<MenuEntry> {
        let Some(mut entry) = self.usual_entry(command) else { return Vec::new() };
        entry.obstacle = entry.obstacle.or_else(|| self.missing_selection(command).map(str::to_owned));
        self.with_offers(command, entry)
    }

    /// A key with more actions than there are digits keeps its one entry, which opens their list.
    fn with_offers(&self, command: Command, entry: MenuEntry) -> Vec<MenuEntry> {
        let offers = self.offers(command);
        let digits = KeyPage::Choice.keys(Command::Pick);
        let is_split = command == Command::Drbd && self.selected_split_brain().is_some();
        if entry.obstacle.is_some() || is_split || !(1..=digits.len()).contains(&offers.len()) {
            return vec![entry];
        }

        let has_list = offers.len() > 1 || command == Command::Stack || offers[0].intent.is_about_the_whole_cluster();
        let entries = offers.into_iter().zip(digits).map(|(Offer { intent, label, doc }, digit)| MenuEntry {
            pick: has_list.then_some(*digit),
            // Among other actions, a plain "reboot" would seem to be an orderly one.
            label: if command == Command::Fence { intent.title() } else { label },
            note: doc,
            // A start is planned from the disks of the nodes, which are read only after the choice.
            obstacle: if command == Command::Stack { None } else { self.refusal_of(&intent) },
            intent: Some(intent),
            ..entry.clone()
        });
        entries.collect()
    }

    /// What must be selected first.
    fn missing_selection(&self, command: Command) -> Option<&'static str> {
        let target = self.targets_of(command).into_iter().next();
        match (command, &target) {
            (Command::Edit | Command::Delete, _) if self.is_config_on_top() => None,
            (Command::Logs, _) => self.log_target().is_none().then_some("select a node or a resource"),
            _ if self.hides_target_of(command) => Some("close this page first (Esc)"),
            (Command::Open | Command::Mark, _)
            | (Command::Why | Command::Edit | Command::Delete, Some(Subject::Resource(_)))
            | (Command::Edit, Some(Subject::Node(_))) => None,
            (Command::Edit, _) if self.selected_fix() == Some(Remedy::Complete) => self.completion_obstacle(),
            (Command::Edit, _) if self.selected_fix().is_some() => None,
            (Command::Drbd, _) if self.selected_split_brain().is_some() => None,
            _ => self.offers(command).is_empty().then(|| self.why_no_offer(command)),
        }
    }

    /// The entry of a key with its usual meaning; `None`: it has another meaning here, or none.
    fn usual_entry(&self, command: Command) -> Option<MenuEntry> {
        let row = command.entry().filter(|_| self.has_command(command))?;
        let entry = MenuEntry::of_row(KeyPage::Any, row)?;
        let is_taken = self.top_key_page().is_some_and(|page| page.command(entry.key).is_some());
        let needs_panes = matches!(command, Command::Open | Command::Zoom | Command::Mark | Command::Quit);
        if is_taken || (needs_panes && !self.screen().overlays.is_empty()) {
            return None;
        }

        Some(MenuEntry { obstacle: self.obstacle(command).map(str::to_owned), ..entry })
    }

    /// The commands of these groups that no other section has.
    fn other_entries(&self, groups: &[HelpGroup]) -> Vec<MenuEntry> {
        let rows = KeyPage::Any.entries().iter().filter(|row| groups.contains(&row.group));
        let commands = rows.map(|row| row.command).filter(|command| {
            *command != Command::Menu && !OF_SELECTION.contains(command) && !OF_CLUSTER.contains(command)
        });
        commands.filter_map(|command| self.usual_entry(command)).collect()
    }

    fn page_entries(&self) -> Vec<MenuEntry> {
        let Some(page) = self.top_key_page() else { return Vec::new() };
        let rows = page.entries().iter().filter(|row| delta(row.command, 1).is_none() && row.command != Command::Back);
        let entries = rows.filter_map(|row| {
            Some(MenuEntry { obstacle: self.obstacle(row.command).map(str::to_owned), ..MenuEntry::of_row(page, row)? })
        });
        entries.collect()
    }

    fn top_key_page(&self) -> Option<KeyPage> {
        self.screen().overlays.last().and_then(Overlay::key_page)
    }
}

impl MenuEntry {
    fn of_row(page: KeyPage, row: &CommandEntry) -> Option<Self> {
        let key = *page.keys(row.command).first()?;
        Some(Self {
            heading: None,
            is_listed: false,
            key,
            pick: None,
            label: row.doc.to_owned(),
            note: String::new(),
            obstacle: None,
            intent: None,
        })
    }

    fn is_for_a_node(&self) -> bool {
        matches!(self.intent, Some(Intent::Standby(..) | Intent::Fence(..)))
    }

    fn is_for_the_whole_cluster(&self) -> bool {
        self.intent.as_ref().is_some_and(Intent::is_about_the_whole_cluster)
    }
}

/// It lists what is possible.
fn section(heading: &str, mut entries: Vec<MenuEntry>) -> Vec<MenuEntry> {
    for entry in &mut entries {
        entry.is_listed = entry.obstacle.is_none();
    }
    if let Some(first) = entries.iter_mut().find(|entry| entry.is_listed) {
        first.heading = Some(heading.to_owned());
    }
    entries
}
