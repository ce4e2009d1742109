//! What the keys for edit, add and delete do with the selection.

use super::forms::{FormSubject, level_deletion, setting_verb, unsupported};
use super::{ConfigPage, FormPage, MenuPage};
use crate::app::acts::Act;
use crate::app::command::Command;
use crate::app::screen::{KeyTarget, Overlay};
use crate::app::{App, Subject};
use crate::edit::apply::EditCommand;
use crate::model::tools::listing::{ConfigKind, ConfigValue, EntryKey, ValueKind};
use crate::model::units::count;
use crate::model::{Remedy, Text};
use crate::pages::config_listing::ConfigListing;
use crate::pages::config_rows::RowTarget;
use crate::syntax::{LiteralSecrets, parse_edit};

impl App {
    /// Runs a command of the group "Configuration", which `App::run` has allowed.
    pub(in crate::app) fn run_config_command(&mut self, command: Command) {
        match command {
            Command::Config => self.show_selection(),
            _ if self.session.actions.is_running() => self.session.context.notify("action still running (press a)"),
            _ if self.paused.take().is_some() => {
                self.session.context.notify("display resumed: check the current state, then press again");
            }
            Command::Apply => self.session.send_collected_edits(),
            _ => self.change_selection(command),
        }
    }

    /// Drops the last collected change, and says so; `false`: there is none, or they are being applied.
    pub(in crate::app) fn drop_last_collected(&mut self) -> bool {
        let Some(last) = self.session.collected_edits().last().filter(|_| !self.session.actions.is_running()) else {
            return false;
        };
        let notice = format!("dropped: {last}");
        self.session.drop_collected_edit();
        self.session.context.notify(notice);
        true
    }

    /// The key that the footer of the overview offers before all others, with its label.
    pub fn likely_config_key(&self) -> Option<(Command, String)> {
        match self.session.collected_edits().len() {
            _ if self.session.is_read_only() || self.session.actions.is_running() || self.paused_since().is_some() => {
                None
            }
            0 if self.selected_fix() == Some(Remedy::Complete) && self.completion_obstacle().is_some() => None,
            0 => self.selected_fix().map(|_| (Command::Edit, "fix".to_owned())),
            changes => Some((Command::Apply, format!("apply {}", count(changes, "change")))),
        }
    }

    /// The edit or the wizard that fixes a finding.
    pub(in crate::app) fn fix_of(&self, subject: &Subject) -> Option<Remedy> {
        let Subject::Finding(key) = subject else { return None };
        let problem = self.cluster().finding(key)?;
        if problem.is_completable() { Some(Remedy::Complete) } else { problem.edit().cloned().map(Remedy::Edit) }
    }

    pub(in crate::app) fn selected_fix(&self) -> Option<Remedy> {
        self.fix_of(self.targets().first()?)
    }

    /// The resource or node that is selected in the monitor, or that the selected finding is about.
    fn selected_name(&self) -> Option<String> {
        match self.targets_of(Command::Why).first()? {
            Subject::Resource(path) => path.id.split(':').next().map(str::to_owned),
            Subject::Node(name) => Some(name.to_string()),
            _ => None,
        }
    }

    /// The details of something lead to its own configuration, and the overview leads to the whole one.
    fn show_selection(&mut self) {
        let name = self.selected_name();
        if let Some(Overlay::Details { .. } | Overlay::Why { .. }) = self.screen().overlays.last() {
            return self.open_config(name.into_iter().collect(), None);
        }
        let has_moved = self.screen().selected.contains_key(&self.screen().focus);
        self.open_config(Vec::new(), name.filter(|_| has_moved));
    }

    fn change_target(&self) -> Option<RowTarget> {
        if self.is_config_on_top() {
            return self.config.list()?.target().cloned();
        }
        match self.targets().as_slice() {
            [Subject::Resource(path)] => self.config.listing.as_ref()?.resource(&path.id).map(RowTarget::of),
            [Subject::Node(name)] => {
                Some(RowTarget { entry: EntryKey { kind: ConfigKind::Node, id: Text::new(name) }, value: None })
            }
            _ => None,
        }
    }

    fn change_selection(&mut self, command: Command) {
        if self.screen().overlays.is_empty() && self.screen.is_too_soon(KeyTarget::Row, &mut self.session.context) {
            return;
        }
        match (command, self.selected_fix()) {
            (Command::Edit, Some(Remedy::Edit(edit))) => return self.submit_arguments(edit.as_slice()),
            (Command::Edit, Some(Remedy::Complete)) => return self.request_stop(Act::OpenCompletion),
            _ => {}
        }
        if let Some(Err(why)) = self.session.live().cib().whole() {
            return self.session.context.notify(format!("cannot read the configuration: {why}"));
        }
        self.update_listing();
        if self.config.listing.is_none() {
            let name = self.selected_name();
            self.config.waiting = (name.is_some() || command == Command::Add).then_some(command);
            return self.open_config(name.into_iter().collect(), None);
        }
        match self.change_target() {
            target if command == Command::Add => {
                let group = target.as_ref().and_then(|target| self.config.listing.as_ref()?.group_of(&target.entry));
                self.open_config_page(ConfigPage::Menu(MenuPage::to_add(target.as_ref(), group.unwrap_or_default())));
            }
            Some(target) if command == Command::Edit => self.edit_row(target),
            Some(target) => self.delete_row(&target),
            None => self.session.context.notify("select one resource or node, or a row of the configuration (o)"),
        }
    }

    fn edit_row(&mut self, target: RowTarget) {
        let Some(value) = &target.value else { return self.open_form(FormSubject::Existing(target.entry), None) };
        // The form of the entry overrides an inherited setting. An operation is changed only where it is written.
        let is_setting = setting_verb(&target.entry, value.kind).is_some();
        match obstacle(value).filter(|_| !(is_setting && value.inherited_from.is_some())) {
            Some(obstacle) => self.session.context.notify(obstacle),
            None if value.kind == ValueKind::Operation && target.entry.kind.is_resource() => {
                let resource = target.entry.id.to_string();
                self.open_form(FormSubject::Operation { resource, id: Some(value.id.to_string()) }, None);
            }
            None => self.open_form(FormSubject::Existing(target.entry), Some(value.name.to_string())),
        }
    }

    /// Opens a form, at the field with this label.
    pub(super) fn open_form(&mut self, subject: FormSubject, label: Option<String>) {
        let Some(listing) = &self.config.listing else { return };
        match FormPage::new(subject, label, listing, self.session.live()) {
            Ok(form) => self.open_config_page(ConfigPage::Form(Box::new(form))),
            Err(why) => self.session.context.notify(why),
        }
    }

    fn delete_row(&mut self, target: &RowTarget) {
        let Some(listing) = &self.config.listing else { return };
        if target.value.is_none() && matches!(target.entry.kind, ConfigKind::Group | ConfigKind::Clone) {
            return self.open_config_page(ConfigPage::Menu(MenuPage::to_delete(&target.entry)));
        }
        match deletion(target, listing) {
            Ok(arguments) => self.submit_arguments(&arguments),
            Err(why) => self.session.context.notify(why),
        }
    }

    pub(super) fn submit_arguments(&mut self, arguments: &[String]) {
        match parse_edit(arguments, LiteralSecrets::Refused) {
            Ok(command) => self.submit_or_collect(vec![command]),
            Err(error) => self.session.context.notify(error.to_string()),
        }
    }

    /// A change can depend on the collected ones, so it joins them.
    pub(super) fn submit_or_collect(&mut self, commands: Vec<EditCommand>) {
        if self.session.collected_edits().is_empty() {
            self.config.is_submitted = self.shows_config() && !self.session.actions.is_running();
            self.session.submit_edit(commands);
        } else {
            self.collect_from_form(commands);
        }
    }

    pub(super) fn collect_from_form(&mut self, commands: Vec<EditCommand>) {
        self.session.collect_edit(commands);
        self.follow_news();
        if !self.session.are_collected_edits_refused() {
            // The page says the same, and its keys are needed next.
            self.screen.notice = None;
        }
        self.close_forms();
        if !self.shows_config() {
            self.open_config(Vec::new(), None);
        }
    }
}

/// Why a value cannot be changed in the entry that lists it.
fn obstacle(value: &ConfigValue) -> Option<String> {
    match value.inherited_from.as_ref().or(value.shared_with.as_ref()) {
        Some(holder) => Some(format!("{} is set in {}: Enter goes there", value.name, holder.title())),
        None => {
            value.condition.as_ref().map(|_| "hatui cannot change a value with a rule: use pcs or crmsh".to_owned())
        }
    }
}

/// The command that deletes a row, or why there is none.
pub(super) fn deletion(target: &RowTarget, listing: &ConfigListing) -> Result<Vec<String>, String> {
    let EntryKey { kind, id } = &target.entry;
    if let Some(value) = &target.value {
        return obstacle(value).map_or_else(|| value_deletion(&target.entry, value), Err);
    }
    let subject = match kind {
        ConfigKind::FenceLevel => {
            return listing.document.root().find(id).map(level_deletion).ok_or_else(|| unsupported(&target.entry));
        }
        ConfigKind::FenceDevice => "stonith",
        _ if kind.is_resource() => "resource",
        _ if kind.is_constraint() => "constraint",
        _ if kind.is_single() => return Err("select the value to delete".to_owned()),
        _ => return Err(format!("hatui cannot delete {}: use pcs or crmsh", target.entry.title())),
    };
    Ok([subject, "delete", id].map(str::to_owned).to_vec())
}

fn value_deletion(entry: &EntryKey, value: &ConfigValue) -> Result<Vec<String>, String> {
    if value.kind == ValueKind::Operation && entry.kind.is_resource() {
        return Ok(["resource", "op", "delete", &value.id].map(str::to_owned).to_vec());
    }
    let verb = setting_verb(entry, value.kind);
    let verb =
        verb.ok_or_else(|| format!("hatui cannot delete {} of {}: use pcs or crmsh", value.name, entry.title()))?;
    Ok(verb.into_iter().map(str::to_owned).chain([format!("{}=", value.name)]).collect())
}
