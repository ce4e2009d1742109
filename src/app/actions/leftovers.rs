//! Changes left over from actions: offered for undo at the next start, and by a key.

use super::{Actions, Offer};
use crate::action::{ActionPlan, Intent, JournalEntry, Outcome, TemporaryChange};
use crate::app::context::AppContext;
use crate::app::{DurationRecord, Effect, Overlay};

impl Actions {
    /// The left-over changes in this cluster, of earlier sessions and of this one.
    pub(super) fn left_behind(&self, context: &AppContext) -> Vec<&JournalEntry> {
        let name = context.name();
        self.left.iter().chain(&self.own).filter(|entry| entry.is_of(&name, context.members())).collect()
    }

    /// Removes changes from the journal that are undone or gone.
    pub(super) fn forget(&mut self, gone: &[TemporaryChange], context: &mut AppContext) {
        let is_gone = |entry: &&JournalEntry| entry.left().is_some_and(|left| gone.contains(&left));
        let void: Vec<JournalEntry> = self.left_behind(context).into_iter().filter(is_gone).cloned().collect();
        for list in [&mut self.left, &mut self.own] {
            list.retain(|entry| !void.contains(entry));
        }
        context.effects.extend(void.into_iter().map(Effect::Forget));
    }

    /// Removes changes from the journal that an action has undone.
    pub(super) fn forget_undone(&mut self, plan: &ActionPlan, outcome: &Outcome, context: &mut AppContext) {
        if !matches!(outcome, Outcome::Done | Outcome::DoneWithWarnings) {
            return;
        }
        let done = |left: &TemporaryChange| match (left, &plan.intent) {
            (TemporaryChange::Constraint { id }, Intent::Clear(ids)) => ids.contains(id),
            (
                TemporaryChange::TargetRole { resource, .. },
                Intent::Start(target) | Intent::Stop(target) | Intent::PutBack { resource: target, .. },
            ) => resource == target,
            _ => false,
        };
        let void: Vec<TemporaryChange> =
            self.left_behind(context).into_iter().filter_map(JournalEntry::left).filter(done).collect();
        self.forget(&void, context);
    }

    /// Loads the state files of earlier sessions, for all clusters.
    pub(in crate::app) fn remember(&mut self, left: Vec<JournalEntry>, times: Vec<DurationRecord>) {
        (self.left, self.times, self.offered) = (left, times.into(), false);
    }

    /// Offers to undo what earlier sessions left over, once the cluster is known. Changes that no longer exist are removed from
    /// the journal.
    pub(super) fn offer_left_over(&mut self, context: &mut AppContext) {
        // The menu does not cover a page, nor text that is being typed.
        let busy = !context.screen.overlays.is_empty() || self.current.is_some();
        if self.offered || self.left.is_empty() || context.read_only || busy {
            return;
        }
        let situation = context.situation();
        // Name, members and constraints are needed; they may arrive one after the other.
        let named = context.title.is_some() || context.cluster.has_options();
        if !named || context.cluster.state().status.is_none() || situation.location_ids().is_none() {
            return;
        }
        self.offered = true;
        let earlier = self.left_behind(context).into_iter().filter(|entry| self.left.contains(entry));
        let gone: Vec<TemporaryChange> =
            earlier.filter_map(JournalEntry::left).filter(|left| left.is_gone(situation)).collect();
        self.forget(&gone, context);
        let offers = self.left_over_offers(context);
        if !offers.is_empty() {
            let title = "left over from an earlier session".to_owned();
            context.screen.pop_up(Overlay::Choose { title, offers, chosen: 0 }, context.now);
        }
    }

    fn left_over_offers(&self, context: &AppContext) -> Vec<Offer> {
        let mut offers = Vec::new();
        for entry in self.left_behind(context) {
            let (label, intent) = match entry.left() {
                Some(TemporaryChange::Constraint { id }) => (format!("remove {id}"), Intent::Clear(vec![id])),
                Some(TemporaryChange::TargetRole { resource, before }) => {
                    (format!("start {resource} again"), Intent::PutBack { resource, role: before })
                }
                None => continue,
            };
            offers.push(Offer { intent, words: label, doc: format!("from: {}", entry.title) });
        }
        // Stopped resources come first.
        offers.sort_by_key(|offer| matches!(offer.intent, Intent::Clear(_)));
        offers
    }

    /// Opens the menu of left-over changes; each one is undone by its own command.
    pub(in crate::app) fn show_left_over(&self, context: &mut AppContext) {
        let offers = self.left_over_offers(context);
        if offers.is_empty() {
            return context.notify("nothing left over");
        }
        let title = "left over".to_owned();
        context.screen.lay(Overlay::Choose { title, offers, chosen: 0 });
    }
}
