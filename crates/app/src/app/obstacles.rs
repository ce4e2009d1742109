//! Why a command or an action is not possible now. Keys, tabs, the menu and the footer ask here.

use super::App;
use super::command::Command;
use crate::action::catalog::plan;
use crate::action::intent::Intent;
use crate::model::{ConnectionError, ConnectionErrorKind, Contact, Feed};
use crate::session::effect::Effect;
use crate::situation::remark::RemarkLevel;
use crate::wire::{NodeKey, SudoRefusal};

/// Whether only a prompt of ssh or for sudo's password can end a refusal.
fn awaits_prompt(error: &ConnectionError) -> bool {
    error.needs_login() || error.is_unknown_host() || error.sudo_refusal() == Some(SudoRefusal::Password)
}

impl App {
    /// What the key for logins does now. sudo runs only if no login waits for a prompt, because the key may be meant for that.
    pub(super) fn login_effect(&self) -> Option<Effect> {
        let mut denied: Vec<NodeKey> = Vec::new();
        let mut has_refused_key = false;
        for (key, view) in self.session.live().views() {
            match &view.contact.value {
                Contact::Refused(error) if awaits_prompt(error) => return Some(Effect::LogIn),
                Contact::Refused(error) if error.kind == ConnectionErrorKind::Login => has_refused_key = true,
                _ if view.denial(&Feed::ALL).is_some() && !self.session.is_simulated() => denied.push(key.clone()),
                _ => {}
            }
        }
        if denied.is_empty() { has_refused_key.then_some(Effect::LogIn) } else { Some(Effect::UseSudo(denied)) }
    }

    /// Whether there is a menu of faults.
    pub(super) fn has_faults(&self) -> bool {
        self.session.is_simulated() || self.session.is_drill_on_stage()
    }

    /// What prevents a command, whatever is selected.
    pub fn obstacle(&self, command: Command) -> Option<&'static str> {
        Some(match command {
            _ if self.session.is_read_only() && command.changes_cluster() => "read-only: nothing can be changed",
            _ if self.session.live().is_recorded() && !self.has_command(command) => "this needs a live cluster",
            Command::Faults if !self.has_faults() => "only `hatui demo` and `hatui drill --stage` can break things",
            Command::Action if self.session.actions.current().is_none() => "no action running",
            Command::Cancel if self.session.is_drilling() => "this is a drill: cancel it on its page (V)",
            Command::Cancel if self.session.is_patching() => "this is a rolling maintenance: stop it on its page (R)",
            Command::Cancel if !self.can_cancel() => "nothing to cancel now",
            Command::Apply if self.session.collected_edits().is_empty() => {
                "no collected changes: Ctrl-S in a form collects one"
            }
            Command::LeftOver if self.session.actions.left_over_offers(&self.session.context).is_empty() => {
                "nothing left over"
            }
            Command::Rolling | Command::Patch | Command::Drill if self.session.live().state().status.is_none() => {
                "no cluster status yet"
            }
            Command::Drill if self.session.is_drill_on_stage() => "this monitor is a drill already: ! lists its faults",
            Command::StageDetails if self.current_view() != Command::Stage && !self.is_action_on_stage() => {
                "first open the stage (S)"
            }
            Command::Clusters if self.session.is_simulated() => "the demo has one cluster",
            Command::LogIn if self.login_effect().is_none() => "no node needs a login",
            Command::Raw if self.session.feeds.raw.is_empty() => "no output yet",
            _ => return None,
        })
    }

    /// Why the key of an action offers nothing for the selection.
    pub(super) fn why_no_offer(&self, command: Command) -> &'static str {
        match command {
            _ if self.session.live().state().status.is_none() => "no cluster status yet",
            Command::Drbd if self.cluster().state().replicas.is_empty() => "no DRBD resource",
            Command::Drbd => "select a DRBD resource (3)",
            Command::Fence | Command::Standby => "select a node (1)",
            Command::Promote => "select a promotable clone (2)",
            _ => "select a resource (2)",
        }
    }

    /// The first reason for which the planner refuses an action.
    pub(super) fn refusal_of(&self, intent: &Intent) -> Option<String> {
        let reason = match plan(intent, self.session.situation()) {
            Ok(plan) => plan.remarks.into_iter().find(|remark| remark.level == RemarkLevel::Refuse),
            Err(refusal) => refusal.reasons.into_iter().next(),
        };
        reason.map(|remark| remark.text)
    }
}
