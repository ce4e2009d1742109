//! The action on the screen: what a key offers, the keys of its page, and what the header and the footer say of it.

mod clipboard;
mod fix_keys;
mod headline;
mod keys;
mod offers;
mod rows;
mod stack_offers;
mod status_line;
mod target;

use super::App;
use super::screen::Overlay;
use crate::action::intent::Intent;
use crate::session::effect::Effect;

pub(super) use offers::KeyOffers;
pub use status_line::StatusLine;

impl App {
    /// Plans an action and starts its preview.
    pub fn preview_action(&mut self, intent: &Intent) -> Vec<Effect> {
        self.session.begin_action(intent);
        self.take_effects()
    }

    /// Confirms the action, for scripts: `typed` is the name to confirm, `stated` confirms the statement of the plan.
    pub fn confirm_action(&mut self, typed: &str, stated: bool) -> Vec<Effect> {
        let effects = self.session.confirm_action(typed, stated);
        self.follow_news();
        effects
    }

    /// Opens the menu of left-over changes; each one is undone by its own command.
    pub(super) fn show_left_over(&mut self) {
        let offers = self.session.actions.left_over_offers(&self.session.context);
        self.screen.open(Overlay::Choose { title: "left over".to_owned(), offers, chosen: 0 });
    }

    /// Quits; if an action runs, or rolling maintenance leaves a node in standby, only after a second press.
    pub(super) fn request_quit(&mut self) {
        if self.session.ends_after_records() {
            return;
        }
        let situation = self.session.context.situation();
        let standby_node = self.rolling.as_ref().and_then(|rolling| rolling.in_standby(situation)).cloned();
        let patched = self.session.patching().filter(|own| own.is_running()).and_then(|own| own.open_node()).cloned();
        let of_rolling = standby_node.or(patched).map(|node| format!("rolling maintenance: {node} stays in standby"));
        let of_drill = self.session.is_drilling().then(|| "drill: the cluster is not fully redundant yet".to_owned());
        self.session.actions.request_quit(of_rolling.or(of_drill), &mut self.session.context);
    }

    /// Messages for the shell after quitting: the result of the action, and what is left over, with its fix.
    pub fn exit_messages(&self) -> Vec<String> {
        let rolling = self.session.patching().and_then(crate::pages::patching::exit_message);
        [self.drill_exit_messages(), Vec::from_iter(rolling), self.session.exit_messages()].concat()
    }
}
