//! The keys that the footer offers for the selection, the likeliest first. All other keys work too.
//!
//! The state of the selection gives the candidates, and the planner removes those that it refuses. Its answers are kept until the
//! cluster changes (`planned.rs`).

mod candidates;
mod planned;

use super::App;
use super::command::{Command, KeyLabel};
use crate::action::intent::Intent;
pub(super) use planned::PlannedActions;

/// The number of actions of one key that are planned. A node can have hundreds of clones to promote.
const MAX_PLANS: usize = 16;

/// A key with its purpose in the present state.
#[derive(Debug, Clone, Copy)]
pub struct FooterKey {
    pub command: Command,
    pub label: &'static str,
    /// Whether the name of the selection can follow the label.
    pub has_target: bool,
    /// Whether names and the key of the help make room for it. Such keys come first.
    pub leads: bool,
    /// Selects the actions that the label stands for; `None`: the key opens a page or a menu that is never refused.
    actions: Option<fn(&Intent) -> bool>,
}

impl FooterKey {
    const fn action(command: Command, label: &'static str, actions: fn(&Intent) -> bool) -> Self {
        Self { command, label, has_target: true, leads: false, actions: Some(actions) }
    }

    const fn page(command: Command, label: &'static str) -> Self {
        Self { command, label, has_target: false, leads: false, actions: None }
    }

    /// A key with its label from the table of commands.
    fn of(command: Command) -> Self {
        Self::page(command, command.entry().map_or("", |entry| entry.footer))
    }
}

impl App {
    /// The keys that work now, the likeliest first.
    pub fn footer_keys(&self) -> impl Iterator<Item = FooterKey> {
        let mut offered = Vec::new();
        self.footer_candidates().into_iter().filter(move |key| {
            let is_offered = !offered.contains(&key.command) && self.is_possible(*key);
            offered.extend(is_offered.then_some(key.command));
            is_offered
        })
    }

    /// The keys of hatui itself, which end each footer.
    pub fn program_keys(&self) -> Vec<FooterKey> {
        let quit = if self.is_nested() { FooterKey::page(Command::Back, "back") } else { FooterKey::of(Command::Quit) };
        let others = [Command::Menu, Command::Undo, Command::Faults, Command::Palette, Command::Help].into_iter();
        others
            .filter(|command| self.has_command(*command) && !(*command == Command::Undo && self.session.is_read_only()))
            .map(FooterKey::of)
            .chain([quit])
            .collect()
    }

    /// Fail over, promote and fence for the footer of a page, each unless it would be refused.
    pub fn main_keys(&self) -> Vec<KeyLabel> {
        let possible = self.main_candidates().into_iter().filter(|key| self.is_possible(*key));
        possible.map(|key| key.command.label(key.label)).collect()
    }

    fn is_possible(&self, key: FooterKey) -> bool {
        let is_action = key.command.changes_cluster();
        let is_busy = self.paused_since().is_some() || self.session.actions.is_running();
        match key.command {
            command if !self.has_command(command) || self.obstacle(command).is_some() => false,
            Command::Action | Command::Cancel => true,
            Command::Logs => self.log_target().is_some(),
            _ if is_action && is_busy => false,
            command if self.lacks_service_on_stage(command) => false,
            command => key.actions.is_none_or(|is_meant| self.can_plan(command, is_meant)),
        }
    }

    fn can_plan(&self, command: Command, is_meant: fn(&Intent) -> bool) -> bool {
        let offers = self.offers_of_key(command).offers;
        let mut intents: Vec<Intent> = offers.into_iter().map(|offer| offer.intent).collect();
        intents.retain(is_meant);
        // Moves to nodes that are away must not use up the plans.
        intents.sort_by_key(|intent| matches!(intent, Intent::Move { to, .. } if !self.is_online(to)));
        intents
            .iter()
            .take(MAX_PLANS)
            .any(|intent| self.planned.is_possible(intent, || self.refusal_of(intent).is_none()))
    }
}
