//! The configuration in the monitor: its pages, and the forms that change it.
//!
//! Together they are one overlay, [`Overlay::Config`]. The help, the palette and the preview of an edit open above it, so a form
//! is still there when its preview is closed. The forms of a drill and of a rolling run use the same overlay.

mod aliases;
mod changes;
mod form_page;
mod forms;
mod keys;
mod list;
mod menu;
mod run_form;
mod view;

use core::fmt;
use core::time::Duration;
use std::sync::Arc;

pub(crate) use aliases::only_in_shell;
pub use aliases::{DETAIL_OPTIONS, shown_by};
pub use view::ConfigView;
use view::{PageSize, ViewInput};

use super::App;
use super::command::Command;
use super::screen::Overlay;
use crate::model::tools::cib::{CibDocument, CibReading};
use crate::pages::config_listing::ConfigListing;
use form_page::FormPage;
use list::ListPage;
use menu::MenuPage;
use run_form::RunForm;

/// How often the rules are evaluated again. They depend on the time, and on node attributes.
const RULE_INTERVAL: Duration = Duration::from_secs(10);

#[derive(Default)]
pub(super) struct ConfigScreen {
    /// The last one is shown.
    pages: Vec<ConfigPage>,
    /// With the collected changes.
    listing: Option<ConfigListing>,
    /// A command that waits for the configuration. Any key cancels it.
    waiting: Option<Command>,
    /// Whether the current action comes from the form or menu on top.
    is_submitted: bool,
}

enum ConfigPage {
    List(ListPage),
    Menu(MenuPage),
    Form(Box<FormPage>),
    Run(Box<RunForm>),
}

/// A form can contain a password.
impl fmt::Debug for ConfigScreen {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ConfigScreen").field("pages", &self.pages.len()).finish_non_exhaustive()
    }
}

impl ConfigScreen {
    fn list(&self) -> Option<&ListPage> {
        if let Some(ConfigPage::List(list)) = self.pages.last() { Some(list) } else { None }
    }

    /// Shows another configuration. If it has a new entry, that is selected after a change by the user.
    fn show(&mut self, listing: ConfigListing, follows_change: bool) {
        let before =
            self.listing.as_ref().filter(|before| follows_change && before.entries.len() < listing.entries.len());
        // The ban that stops a resource for its deletion is no change by the user.
        let mut own = listing.entries.iter().filter(|entry| !entry.key.id.starts_with(crate::model::BAN_PREFIX));
        let added = before.and_then(|before| own.find(|entry| before.entry(&entry.key).is_none()));
        for page in &mut self.pages {
            if let ConfigPage::List(list) = page {
                list.follow(self.listing.as_ref(), &listing);
            }
        }
        if let (Some(ConfigPage::List(list)), Some(entry)) = (self.pages.last_mut(), added) {
            list.reveal(&entry.key, &listing);
        }
        self.listing = Some(listing);
    }
}

impl App {
    /// Whether the configuration is open.
    pub(crate) fn shows_config(&self) -> bool {
        !self.config.pages.is_empty()
    }

    /// Whether it also gets the keys.
    pub(super) fn is_config_on_top(&self) -> bool {
        self.screen().overlays.last() == Some(&Overlay::Config)
    }

    /// Whether its page is the form of a drill or a rolling run, which needs no configuration and belongs to no tab.
    pub(super) fn shows_run_form(&self) -> bool {
        matches!(self.config.pages.last(), Some(ConfigPage::Run(_)))
    }

    /// Whether its page is a list in which letters are commands.
    pub(super) fn is_on_config_list(&self) -> bool {
        self.config.list().is_some_and(|list| list.input.is_none())
    }

    /// Whether its page has a search or a form, in which no letter is a command.
    pub(super) fn config_takes_text(&self) -> bool {
        match self.config.pages.last() {
            Some(ConfigPage::List(list)) => list.input.is_some(),
            Some(ConfigPage::Menu(_)) => self.config.listing.is_some(),
            Some(ConfigPage::Form(form)) => self
                .config
                .listing
                .as_ref()
                .is_some_and(|listing| form.takes_text(listing, &self.session.context.cluster)),
            Some(ConfigPage::Run(form)) => form.takes_text(),
            None => false,
        }
    }

    /// Lists these ids and sections; without any, everything.
    pub(super) fn open_config(&mut self, names: Vec<String>, selected: Option<String>) {
        self.update_listing();
        let mut list = ListPage::new(names, selected);
        if let Some(listing) = &self.config.listing {
            list.fill(listing);
        }
        if self.config.list().is_some_and(|top| top.selection.names == list.selection.names) {
            self.screen.close(|_| true);
        } else {
            self.open_config_page(ConfigPage::List(list));
        }
    }

    fn open_config_page(&mut self, page: ConfigPage) {
        if self.shows_config() {
            self.screen.close(|_| true);
        } else {
            self.screen.close(|overlay| matches!(overlay, Overlay::Help { .. } | Overlay::Action { .. }));
            self.screen.open(Overlay::Config);
        }
        self.config.pages.push(page);
    }

    fn close_config_page(&mut self) {
        self.config.pages.pop();
        if !self.shows_config() {
            self.config = ConfigScreen::default();
            self.screen.overlays.retain(|overlay| *overlay != Overlay::Config);
        }
    }

    /// Closes the forms and menus on top.
    fn close_forms(&mut self) {
        self.config.is_submitted = false;
        while self.shows_config() && self.config.list().is_none() {
            self.close_config_page();
        }
    }

    /// Goes to the overview.
    pub(super) fn close_all_pages(&mut self) {
        self.cancel_history();
        self.config = ConfigScreen::default();
        self.screen.overlays.clear();
    }

    /// Keeps the open pages current, and asks for what they lack.
    pub(super) fn poll_config(&mut self) {
        if self.config.is_submitted && self.session.actions.is_running() {
            self.close_forms();
        }
        if !self.shows_config() || self.shows_run_form() {
            return;
        }
        self.session.context.want_cib();
        self.update_listing();
        let Some(listing) = &self.config.listing else { return };
        let question = match self.config.pages.last_mut() {
            Some(ConfigPage::Form(form)) => form.follow(listing, &self.session.context.cluster),
            Some(ConfigPage::Menu(menu)) => menu.question(),
            _ => None,
        };
        if let Some(question) = question {
            self.session.context.want_agent(question);
        }
        if let Some(command) = self.config.waiting.take() {
            self.run_config_command(command);
        }
    }

    fn listed_document(&self) -> Option<Arc<CibDocument>> {
        match self.session.live().cib() {
            CibReading::Whole(document) => {
                self.session.document_with_collected().or_else(|| Some(Arc::clone(document)))
            }
            CibReading::Partial { document, .. } => Some(Arc::clone(document)),
            CibReading::Unread | CibReading::Failed(_) => None,
        }
    }

    fn update_listing(&mut self) {
        let Some(document) = self.listed_document() else { return };
        let is_current = self.config.listing.as_ref().is_some_and(|listing| {
            let is_same =
                Arc::ptr_eq(&listing.source, &document) && self.session.now().since(listing.at) < RULE_INTERVAL;
            is_same || self.paused_since().is_some()
        });
        if !is_current {
            let listing = ConfigListing::new(document, self.session.live(), self.session.now());
            let has_action = self.screen().shows_action() || self.action_in_rows().is_some();
            let follows_change = has_action || !self.session.collected_edits().is_empty();
            self.config.show(listing, follows_change);
            self.session.changed = true;
        }
    }
}
