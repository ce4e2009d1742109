//! Changes left over from actions: offered for undo at the next start, and by a key.

use super::{Actions, Offer};
use crate::action::Outcome;
use crate::action::intent::Intent;
use crate::action::journal::{JournalEntry, TemporaryChange};
use crate::action::plan::ActionPlan;
use crate::session::DurationRecord;
use crate::session::context::{SessionContext, SessionNews};
use crate::session::effect::Effect;

impl Actions {
    /// The left-over changes in this cluster, of earlier sessions and of this one.
    pub(super) fn leftovers(&self, context: &SessionContext) -> Vec<&JournalEntry> {
        let name = context.name();
        self.past_leftovers
            .iter()
            .chain(&self.own_leftovers)
            .filter(|entry| entry.is_of(&name, context.members()))
            .collect()
    }

    /// Removes changes from the journal that are undone or gone.
    pub(super) fn forget(&mut self, resolved: &[TemporaryChange], context: &mut SessionContext) {
        self.forget_entries(|entry| entry.left().is_some_and(|leftover| resolved.contains(&leftover)), context);
    }

    /// Writes an entry together with the next change, which is not run if that fails.
    pub(in crate::session) fn remember(&mut self, entry: JournalEntry, context: &mut SessionContext) {
        self.own_leftovers.push(entry.clone());
        context.runs.pending_entry = Some(entry);
    }

    pub(in crate::session) fn forget_entries(
        &mut self,
        is_obsolete: impl Fn(&JournalEntry) -> bool,
        context: &mut SessionContext,
    ) {
        let obsolete: Vec<JournalEntry> =
            self.leftovers(context).into_iter().filter(|entry| is_obsolete(entry)).cloned().collect();
        context.runs.pending_entry.take_if(|pending| obsolete.contains(pending));
        for list in [&mut self.past_leftovers, &mut self.own_leftovers] {
            list.retain(|entry| !obsolete.contains(entry));
        }
        context.effects.extend(obsolete.into_iter().map(Effect::Forget));
    }

    /// Removes changes from the journal that an action has undone.
    pub(super) fn forget_undone(&mut self, plan: &ActionPlan, outcome: &Outcome, context: &mut SessionContext) {
        if !matches!(outcome, Outcome::Done | Outcome::DoneWithWarnings) {
            return;
        }
        let is_undone = |leftover: &TemporaryChange| match (leftover, &plan.intent) {
            (TemporaryChange::Constraint { id }, Intent::Clear(ids)) => ids.contains(id),
            (
                TemporaryChange::TargetRole { resource, .. },
                Intent::Start(target) | Intent::Stop(target) | Intent::PutBack { resource: target, .. },
            ) => resource == target,
            _ => false,
        };
        let undone: Vec<TemporaryChange> =
            self.leftovers(context).into_iter().filter_map(JournalEntry::left).filter(is_undone).collect();
        self.forget(&undone, context);
    }

    /// Loads the state files of earlier sessions, for all clusters.
    pub(crate) fn load_history(&mut self, leftovers: Vec<JournalEntry>, times: Vec<DurationRecord>) {
        (self.past_leftovers, self.leftovers_offered) = (leftovers, false);
        self.ledger.load(times);
    }

    /// Offers to undo what earlier sessions left over, once the cluster is known. Changes that no longer exist are removed from
    /// the journal.
    pub(super) fn offer_left_over(&mut self, context: &mut SessionContext) {
        let is_past = |entry: &&JournalEntry| entry.is_past_fault(context.situation());
        let past: Vec<JournalEntry> =
            self.past_leftovers.iter().chain(&self.own_leftovers).filter(is_past).cloned().collect();
        if !past.is_empty() && !context.read_only {
            self.forget_entries(|entry| past.contains(entry), context);
        }
        let busy = context.wanted.is_user_busy || self.current.is_some();
        if self.leftovers_offered || self.past_leftovers.is_empty() || context.read_only || busy {
            return;
        }
        let situation = context.situation();
        // Name, members and constraints are needed; they may arrive one after the other.
        let named = context.title.is_some() || context.cluster.has_options();
        if !named || context.cluster.state().status.is_none() || situation.location_ids().is_none() {
            return;
        }
        self.leftovers_offered = true;
        let earlier = self.leftovers(context).into_iter().filter(|entry| self.past_leftovers.contains(entry));
        let resolved: Vec<TemporaryChange> =
            earlier.filter_map(JournalEntry::left).filter(|leftover| leftover.is_gone(situation)).collect();
        self.forget(&resolved, context);
        let offers = self.left_over_offers(context);
        if !offers.is_empty() {
            context.announce(SessionNews::LeftOver(offers));
        }
    }

    pub(crate) fn left_over_offers(&self, context: &SessionContext) -> Vec<Offer> {
        let mut offers = Vec::new();
        for entry in self.leftovers(context) {
            let doc = format!("from: {}", entry.title);
            for intent in entry.remains(context.situation()).into_iter().filter_map(|remain| remain.way_back) {
                let label =
                    if let Intent::Fence(node, _) = &intent { format!("power {node} on") } else { intent.title() };
                offers.push(Offer { intent, label, doc: doc.clone() });
            }
            let Some(leftover) = entry.left() else { continue };
            let label = match &leftover {
                TemporaryChange::Constraint { id } => format!("remove {id}"),
                TemporaryChange::TargetRole { resource, .. } => format!("start {resource} again"),
            };
            offers.push(Offer { intent: leftover.undo_intent(), label, doc });
        }
        // Stopped resources come first.
        offers.sort_by_key(|offer| matches!(offer.intent, Intent::Clear(_)));
        offers
    }
}
