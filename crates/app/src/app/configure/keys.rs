//! The keys on the pages of the configuration.

use super::ConfigPage;
use super::form_page::FormOutcome;
use super::menu::MenuOutcome;
use crate::app::command::{Command, KeyPage};
use crate::app::form::FormSpot;
use crate::app::navigate::delta;
use crate::app::{App, Subject};
use crate::model::tools::listing::ConfigKind;
use crate::model::{NodeName, ResourceId};
use crate::text::{Key, LineEdit};

impl App {
    /// Handles a key on the list, in a menu or in a form.
    pub(in crate::app) fn press_config(&mut self, key: Key) {
        self.config.waiting = None;
        self.config.is_submitted = false;
        // A search can be typed before the configuration has arrived.
        if let Some(ConfigPage::List(list)) = self.config.pages.last_mut()
            && list.input.is_some()
        {
            return list.type_search(key, self.config.listing.as_ref());
        }

        let usual = Command::of_key(key);
        let has_commands = self.config.list().is_some() || matches!(usual, Some(Command::Redraw | Command::Suspend));
        if self.shows_run_form() && !has_commands {
            return self.press_run_form(key);
        }
        let Some(listing) = self.config.listing.as_ref().filter(|_| !has_commands) else {
            let own = KeyPage::Configuration.command(key).filter(|_| self.config.listing.is_some());
            if let Some(command) = own.or(usual) {
                self.run(command);
            }
            return;
        };

        match self.config.pages.last_mut() {
            Some(ConfigPage::List(_) | ConfigPage::Run(_)) | None => {}
            Some(ConfigPage::Menu(menu)) => match menu.press(key, self.session.context.cluster.agents()) {
                Some(MenuOutcome::Leave) => self.close_config_page(),
                Some(MenuOutcome::Open(subject)) => self.open_form(subject, None),
                Some(MenuOutcome::Agents(kind)) => {
                    let agents = menu.agents(kind);
                    self.open_config_page(ConfigPage::Menu(agents));
                }
                Some(MenuOutcome::Run(arguments)) => self.submit_arguments(&arguments),
                None => {}
            },
            Some(ConfigPage::Form(form)) => match form.press(key, listing, &self.session.context.cluster) {
                Some(FormOutcome::Leave) => self.close_config_page(),
                Some(FormOutcome::Notice(text)) => self.session.context.notify(text),
                Some(FormOutcome::Submit(commands)) => self.submit_or_collect(commands),
                Some(FormOutcome::Collect(commands)) => self.collect_from_form(commands),
                None => {}
            },
        }
    }

    /// Handles a click in a menu or in a form.
    pub(in crate::app) fn click_form(&mut self, spot: FormSpot) {
        let keys = match (self.config.pages.last_mut(), &self.config.listing) {
            (Some(ConfigPage::Menu(menu)), _) => menu.form.point_at(spot),
            (Some(ConfigPage::Run(page)), _) => page.form.point_at(spot),
            (Some(ConfigPage::Form(form)), Some(listing)) => {
                form.point_at(spot, listing, &self.session.context.cluster)
            }
            _ => return,
        };
        for key in keys {
            self.press_config(*key);
        }
    }

    /// Selects a row of the list, or opens the selected one.
    pub(in crate::app) fn click_config_row(&mut self, row: usize) {
        let size = self.list_size();
        let Some(ConfigPage::List(list)) = self.config.pages.last_mut() else { return };
        list.keep_scroll(size);
        if list.point_at(row) {
            self.press_config(Key::Enter);
        }
    }

    /// Runs a command of the monitor on the list; `false`: it has its usual meaning.
    pub(in crate::app) fn run_on_config(&mut self, command: Command) -> bool {
        let is_searched = self.config.list().is_some_and(|list| !list.selection.search.is_empty());
        if command == Command::Quit || (command == Command::Back && !is_searched) {
            self.close_config_page();
            return true;
        }

        if command == Command::Undo && self.drop_last_collected() {
            return true;
        }

        let size = self.list_size();
        let Some(ConfigPage::List(list)) = self.config.pages.last_mut() else { return false };
        match command {
            Command::Back => {
                list.selection.search.clear();
                self.fill_list();
            }
            Command::Left | Command::Right => {
                list.selection.is_outline = command == Command::Left;
                self.fill_list();
            }
            Command::NextPane => list.move_by_section(1),
            Command::PreviousPane => list.move_by_section(-1),
            Command::Filter => list.input = Some(LineEdit::new(&list.selection.search)),
            Command::Open => self.open_row(),
            _ => return delta(command, size.height.saturating_sub(2)).is_some_and(|rows| self.scroll_config(rows)),
        }
        true
    }

    /// Moves the selection of the list on top; `false`: there is none.
    pub(in crate::app) fn scroll_config(&mut self, rows: isize) -> bool {
        let size = self.list_size();
        let Some(ConfigPage::List(list)) = self.config.pages.last_mut() else { return false };
        list.keep_scroll(size);
        list.move_by(rows);
        true
    }

    fn fill_list(&mut self) {
        if let (Some(ConfigPage::List(list)), Some(listing)) = (self.config.pages.last_mut(), &self.config.listing) {
            list.fill(listing);
        }
    }

    /// The entry that Enter leads to: the selected one, or the one that sets the selected value.
    pub(super) fn linked_entry(&self) -> Option<String> {
        let list = self.config.list()?;
        let target = list.target()?;
        let holder =
            target.value.as_ref().and_then(|value| value.inherited_from.as_ref().or(value.shared_with.as_ref()));
        Some(holder.unwrap_or(&target.entry).id.to_string()).filter(|id| list.selection.names != [id.as_str()])
    }

    fn open_row(&mut self) {
        if let Some(id) = self.linked_entry() {
            self.open_config(vec![id], None);
        }
    }

    /// The resource or node of the selected row, on which the keys of the monitor act.
    pub(in crate::app) fn config_subject(&self) -> Option<Subject> {
        let entry = &self.config.list()?.target()?.entry;
        match entry.kind {
            ConfigKind::Node => Some(Subject::Node(NodeName::new(&entry.id))),
            kind if kind.is_resource() => self.resource_row(&ResourceId::new(&entry.id)),
            _ => None,
        }
    }
}
