//! What a stopped service waits for, by its constraints and the present status.

use std::collections::BTreeSet;

use super::context::RuleContext;
use super::context::on;
use super::resources::has_started;
use crate::model::cluster::resource_index::{Prerequisites, ResourceIndex};
use crate::model::tools::pacemaker::config::Score;
use crate::model::tools::pacemaker::resource::{Item, Primitive, Role};
use crate::model::values::ids::ResourceId;

/// A resource that must run, or be promoted, before another one.
#[derive(Clone, Copy)]
pub(super) struct NeededResource<'a> {
    pub(super) id: &'a ResourceId,
    must_be_promoted: bool,
}

impl NeededResource<'_> {
    /// The primitives that are in the needed role on no node.
    pub(super) fn missing_parts<'i>(self, index: &ResourceIndex<'i>) -> Vec<&'i Primitive> {
        let parts: Vec<&Primitive> = match index.root(self.id) {
            Some(Item::Bundle(bundle)) if bundle.id == *self.id => bundle.payloads().collect(),
            _ => index.parts(self.id).to_vec(),
        };
        let ready = parts.iter().filter(|part| self.is_ready(part)).map(|part| part.id.without_instance());
        let ready: BTreeSet<&str> = ready.collect();
        let is_one_enough = self.must_be_promoted || matches!(index.root(self.id), Some(Item::Bundle(_)));
        if is_one_enough && !ready.is_empty() {
            return Vec::new();
        }
        parts.iter().copied().filter(|part| !ready.contains(part.id.without_instance())).collect()
    }

    fn is_ready(self, part: &Primitive) -> bool {
        let has_role = if self.must_be_promoted { part.role == Role::Promoted } else { has_started(part) };
        has_role && part.is_enabled() && !part.has_failed()
    }
}

/// The constraints that matter now: those of the promotion only once an instance runs.
pub(super) fn prerequisites<'i, 'a>(
    index: &'i ResourceIndex<'a>,
    service: &Item,
) -> impl Iterator<Item = &'i Prerequisites<'a>> + use<'i, 'a> {
    let ties = index.ties(service);
    let awaits_promotion = service.primitives().any(|part| part.role == Role::Unpromoted)
        && service.primitives().all(|part| part.role != Role::Promoted);
    core::iter::once(&ties.for_start).chain(awaits_promotion.then_some(&ties.for_promotion))
}

/// The other resources that a service depends on, orders first. Of each list, one is enough.
pub(super) fn needed<'a>(index: &ResourceIndex<'a>, service: &Item) -> Vec<Vec<NeededResource<'a>>> {
    let mut all: Vec<Vec<NeededResource<'a>>> = Vec::new();
    for needs in prerequisites(index, service) {
        for any in &needs.orders {
            all.push(any.iter().map(|one| NeededResource { id: &one.first, must_be_promoted: one.promoted }).collect());
        }
        let by_attribute = index.ties(service).by_attribute.iter().map(|found| &found.rule);
        for rule in needs.colocations.iter().copied().chain(by_attribute).filter(|rule| rule.score == Score::Infinity) {
            all.push(vec![NeededResource { id: &rule.with, must_be_promoted: rule.with_role == Some(Role::Promoted) }]);
        }
    }
    all.retain(|any| any.iter().all(|one| !index.is_in(one.id, service)));
    all
}

pub(super) fn unmet<'a>(index: &ResourceIndex<'a>, service: &Item) -> Vec<NeededResource<'a>> {
    let lists = needed(index, service).into_iter();
    lists.filter(|any| any.iter().all(|one| !one.missing_parts(index).is_empty())).flatten().collect()
}

/// The resource that must be started or promoted before a stopped service, with its state: `store (Promoting on a)`.
pub(super) fn waits_for(context: &RuleContext<'_>, index: &ResourceIndex<'_>, service: &ResourceId) -> Option<String> {
    let missing = unmet(index, index.root(service)?).first()?.missing_parts(index);
    let part = missing.into_iter().min_by_key(|part| (!part.role.is_moving(), part.on.is_empty()))?;
    let state = if part.has_failed() { "FAILED" } else { part.role.word() };
    let was =
        if part.on.iter().any(|node| context.is_gone(node) || context.is_unreachable(node)) { "was " } else { "" };
    Some(format!("{} ({was}{state}{})", part.id, on(&part.on)))
}
