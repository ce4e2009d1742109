//! The menu: what can be done now with the selection, the page and the cluster. A search finds all else, with its obstacle.
//!
//! An entry does what its key does, or previews one of the actions that the key offers. So the menu has no checks of its own: a
//! dim entry can be chosen, and then gives its whole refusal. The entries stay as they were opened, so none moves under a key.

mod entries;

use super::App;
use super::command::{Command, KeyPage};
use super::navigate::delta;
use super::screen::Overlay;
use crate::action::intent::Intent;
use crate::text::{Key, LineEdit};

/// The open menu.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Menu {
    pub entries: Vec<MenuEntry>,
    pub chosen: usize,
    /// The search that is being typed.
    search: Option<LineEdit>,
    all: Vec<MenuEntry>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MenuEntry {
    /// The heading above it, if it is the first of a section.
    pub heading: Option<String>,
    /// Whether the menu has it without a search.
    is_listed: bool,
    key: Key,
    /// Its digit in the list that its key opens; `None`: the key alone does it.
    pick: Option<Key>,
    pub label: String,
    /// What else the action means; may be empty.
    pub note: String,
    /// Why it is not possible now.
    pub obstacle: Option<String>,
    /// `None`: it presses its key.
    intent: Option<Intent>,
}

impl MenuEntry {
    /// The keys that do the same without the menu.
    pub fn keys_label(&self) -> String {
        let key = self.key.label();
        self.pick.map_or_else(|| key.clone(), |digit| format!("{key} {}", digit.label()))
    }

    fn matches(&self, typed: &str) -> bool {
        let entry = Command::of_key(self.key).and_then(Command::entry);
        // `failover` finds the entry whose name in the palette is `fail-over`.
        let names = entry.map(|entry| format!("{} {} {}", entry.footer, entry.word, entry.word.replace('-', "")));
        let text = format!("{} {} {}", self.label, self.note, names.unwrap_or_default()).to_lowercase();
        typed.split_whitespace().all(|word| text.contains(word))
    }
}

impl Menu {
    pub(super) fn move_by(&mut self, rows: isize) {
        self.chosen = self.chosen.saturating_add_signed(rows).min(self.entries.len().saturating_sub(1));
    }

    pub fn search_text(&self) -> Option<&str> {
        self.search.as_ref().map(LineEdit::text)
    }

    /// Handles a key of the search; `false`: it has its usual meaning in the menu.
    fn press_search(&mut self, key: Key) -> bool {
        let Some(search) = &mut self.search else { return false };
        if key == Key::Esc {
            *self = Self::of(core::mem::take(&mut self.all));
            return true;
        }
        if !search.press(key) {
            return false;
        }

        let typed = search.text().to_lowercase();
        let found = self.all.iter().filter(|entry| entry.matches(&typed));
        self.entries = found.map(|entry| MenuEntry { heading: None, ..entry.clone() }).collect();
        self.entries.sort_by_key(|entry| entry.obstacle.is_some());
        self.chosen = 0;
        true
    }

    fn of(all: Vec<MenuEntry>) -> Self {
        Self { entries: all.iter().filter(|entry| entry.is_listed).cloned().collect(), chosen: 0, search: None, all }
    }

    /// How many entries only a search finds; none during one.
    pub fn unlisted(&self) -> usize {
        if self.search.is_some() { 0 } else { self.all.len() - self.entries.len() }
    }

    fn entry_of(&self, key: Key) -> Option<usize> {
        self.entries.iter().position(|entry| entry.key == key && entry.pick.is_none())
    }

    fn next_section(&mut self) {
        let mut later = self.entries.iter().enumerate().skip(self.chosen + 1);
        self.chosen = later.find(|(_, entry)| entry.heading.is_some()).map_or(0, |(index, _)| index);
    }
}

impl App {
    pub(super) fn open_menu(&mut self) {
        self.screen.close(|overlay| matches!(overlay, Overlay::Help { .. }));
        if self.can_navigate() {
            let entries = self.menu_entries();
            self.screen.open(Overlay::Menu(Menu::of(entries)));
        }
    }

    pub(super) fn press_menu(&mut self, key: Key) {
        let page = self.screen().page_height();
        let Some(Overlay::Menu(menu)) = self.screen.overlays.last_mut() else { return };
        if menu.press_search(key) {
            return;
        }
        let chosen = menu.chosen;

        match KeyPage::Menu.command(key) {
            Some(Command::Open) => self.run_menu_entry(chosen),
            Some(Command::NextPane) => menu.next_section(),
            Some(Command::Filter) => menu.search = Some(LineEdit::default()),
            Some(Command::Back) => drop(self.screen.overlays.pop()),
            _ if let Some(rows) = Command::of_key(key).and_then(|command| delta(command, page)) => menu.move_by(rows),
            // The service may have moved since the menu named its node.
            _ if let Some(index) = menu.entry_of(key) => self.run_menu_entry(index),
            _ => {
                self.screen.overlays.pop();
                self.press(key);
            }
        }
    }

    pub(super) fn run_menu_entry(&mut self, index: usize) {
        let Some(Overlay::Menu(menu)) = self.screen().overlays.last() else { return };
        let Some(entry) = menu.entries.get(index).cloned() else { return };
        self.screen.overlays.pop();

        match entry.intent {
            Some(intent) if self.paused_since().is_none() => self.session.begin_action(&intent),
            _ => self.press(entry.key),
        }
    }
}
