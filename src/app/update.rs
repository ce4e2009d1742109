//! The one way into the app: an event in, effects out.

use super::command::remedy_key;
use super::event::{Effect, Event, NodeJob};
use super::queries::ModelChange;
use super::runs::CommandResult;
use super::screen::Overlay;
use super::{App, KeyTarget, Subject};
use crate::action::intent::Intent;
use crate::edit::prepare::EditNeed;
use crate::model::reports::observation::Observed;
use crate::model::{Feed, FixReader};
use crate::wire::{RunId, Stamp};

impl App {
    /// Handles an event at the time `at` and returns the effects.
    #[doc(hidden)]
    pub fn handle(&mut self, event: Event, at: Stamp) -> Vec<Effect> {
        self.context.now = self.context.now.max(at);
        if let Event::Contact(node, _)
        | Event::FeedStarted { node, .. }
        | Event::FeedBytes { node, .. }
        | Event::FeedEnded { node, .. } = &event
            && self.feeds.dismissed.contains(node)
        {
            return Vec::new();
        }
        // Only the stage shows the client, and nothing waits for a single request.
        if matches!(event, Event::Request(_) | Event::Writer(_)) {
            self.changed |= self.context.screen.overlays.contains(&Overlay::Stage);
            self.take_client_event(event);
            return Vec::new();
        }
        // Bytes change the screen only if they decode to new data; every other event may.
        self.changed |= !matches!(event, Event::FeedBytes { .. } | Event::Logged(_));
        self.awaits_service &= !matches!(event, Event::Key(_) | Event::Mouse(_));
        let (feeds, context) = (&mut self.feeds, &mut self.context);
        let page = context.screen.filtered_page();
        match event {
            Event::Key(key) => self.press(key),
            Event::Paste(text) => self.paste(&text),
            Event::PastedLines(lines) => self.hold_pasted_lines(&lines),
            Event::Mouse(mouse) => self.mouse(mouse),
            Event::Resize { columns, rows } => {
                context.screen.size = (columns, rows);
                context.screen.is_drawn = true;
                context.cluster.set_reader(if context.read_only {
                    FixReader::ReadOnlyScreen(remedy_key)
                } else {
                    FixReader::Screen(remedy_key)
                });
            }
            Event::Tick => feeds.tick(context),
            Event::Contact(node, contact) => feeds.observe(node, Observed::Contact(contact), context),
            Event::PromptedLogin(node) => feeds.observe(node, Observed::PromptedLogin, context),
            Event::FeedStarted { node, feed, nonce } => feeds.start(node, feed, &nonce, context),
            Event::FeedBytes { feed: Feed::Drbd | Feed::Corosync, .. } if context.cluster.is_recorded() => {}
            Event::FeedBytes { node, feed, bytes } => feeds.bytes(&(node, feed), &bytes, context),
            Event::FeedEnded { node, feed, exit } => feeds.end(node, feed, &exit, context),
            Event::Ran { run, exit, stdout, stderr, nonce } => {
                self.on_run_ended(run, &CommandResult { exit, stdout, stderr, nonce });
            }
            Event::Past { left, times } => self.actions.load_history(left, times),
            Event::Logged(line) => context.log(line),
            Event::Faults(faults) => {
                // A key may now mean another fault.
                if self.faults != faults && context.screen.overlays.last() == Some(&Overlay::Faults) {
                    context.screen.turned.insert(KeyTarget::Box, context.now);
                }
                self.faults = faults;
            }
            Event::ClusterRead(summary) => self.add_summary(summary),
            Event::History(state) => self.set_history(state),
            Event::ReadForEdit(question, answer) => self.answer_edit(&EditNeed::Local(question), answer),
            Event::Changes(stored) => self.take_stored_changes(stored),
            Event::Request(_) | Event::Writer(_) => {}
            Event::Notice(text) => context.notify(text),
            Event::Failed(message) => {
                let failure = Overlay::Failure { message: message.to_string() };
                // On a full disk, each line that cannot be written fails in the same way.
                if !context.screen.overlays.contains(&failure) {
                    context.screen.pop_up(failure, context.now);
                }
            }
            Event::Terminate => self.actions.terminate(context),
            Event::HangUp => {
                self.ends_with_sequence = true;
                self.stop_patching_after_node();
                self.cancel_drill();
            }
        }
        self.context.screen.follow_filtered_page(page, &mut self.covered_filter);
        if core::mem::take(&mut self.feeds.stale) {
            self.changed = true;
            self.refresh();
        }
        self.poll_patching();
        self.poll_client();
        self.poll_drill();
        if self.ends_with_sequence && !self.is_patching() && !self.is_drilling() && !self.ends_after_records() {
            self.ends_with_sequence = false;
            self.actions.hang_up(&mut self.context);
        }
        self.poll_config();
        self.poll_changes();
        self.poll_times();
        self.poll_outlook();
        self.take_effects()
    }

    pub(crate) fn take_effects(&mut self) -> Vec<Effect> {
        self.actions.lent.clear();
        self.actions.lent_entries.clear();
        self.queries.start_wanted(&mut self.context);
        self.hurry_fencing();
        core::mem::take(&mut self.context.effects)
    }

    fn hurry_fencing(&mut self) {
        let plan = self.actions.current_action().and_then(|current| current.stage.plan());
        let is_fencing = plan.is_some_and(|plan| matches!(plan.intent, Intent::Fence(..)));
        for effect in &mut self.context.effects {
            if let Effect::Run { job: NodeJob::Preview { is_urgent, .. }, for_action: true, .. } = effect {
                *is_urgent = is_fencing;
            }
        }
    }

    /// Handles the end of a command that hatui ran.
    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult) {
        if self.context.finish_run(run, ended) {
            self.actions.on_run_ended(run, ended, &mut self.context);
            self.on_patching_run_ended(run, ended);
            self.on_drill_run_ended(run, ended);
            self.feeds.stale |= self.queries.on_run_ended(run, ended, &mut self.context) == ModelChange::Changed;
        }
    }

    /// Rebuilds the cluster state and lets every part react to it.
    pub(super) fn refresh(&mut self) {
        let before = self.marked_or_selected();
        self.context.cluster.refresh(self.context.now);
        self.context.wanted.is_failover_awaited = self.is_gate
            || self.patching().is_some_and(|own| own.is_running() || own.is_previewing())
            || self.drill().is_some_and(|drill| drill.course.outcome.is_none());
        // The answers follow from the state, and findings from the answers.
        if self.queries.poll(&mut self.context) == ModelChange::Changed {
            self.context.cluster.refresh(self.context.now);
        }
        let now = self.marked_or_selected();
        // A resource is the same at any place in the tree.
        let same = |(before, now): (&Subject, &Subject)| match (before, now) {
            (Subject::Resource(before), Subject::Resource(now)) => before.id == now.id,
            _ => before == now,
        };
        let unchanged = before.len() == now.len() && before.iter().zip(&now).all(same);
        if !unchanged && !before.is_empty() {
            self.context.screen.turned.insert(KeyTarget::Row, self.context.now);
        }
        self.select_awaited_service();
        self.feeds.throttle(&mut self.context);
        self.actions.poll(&mut self.context);
        self.poll_stored();
        self.poll_rolling();
    }
}
