//! What each resource cannot do without: its mandatory constraints, its tickets, and the member before it in its group.

use super::dependencies::{by_attribute, is_promoted, named_resources, of_promotions, of_sets, relations};
use crate::model::tools::cib::CibElement;
use crate::model::tools::listing::ResourceNeed;
use crate::model::{Colocation, Dependencies, Role, Score, StartOrder, Text};

const FOR_PROMOTION: &str = " for the promotion";

pub fn resource_needs(cib: CibElement<'_>) -> Vec<ResourceNeed> {
    let plain = relations(cib);
    let of_pairs = Dependencies::new(plain.colocations, plain.orders.into_iter().map(|order| vec![order]).collect());
    let mut needs = [&of_pairs, &of_sets(cib)].map(of_dependencies).concat();
    let promotions = of_dependencies(&of_promotions(cib)).into_iter();
    needs.extend(promotions.map(|need| ResourceNeed { reason: need.reason + FOR_PROMOTION, ..need }));
    needs.extend(by_attribute(cib).iter().map(|one| of_colocation(&one.rule, &one.attribute)));
    needs.extend(cib.in_section("constraints", "rsc_ticket").flat_map(of_ticket));
    needs.extend(cib.all("group").into_iter().flat_map(of_group));
    needs
}

fn of_dependencies(dependencies: &Dependencies) -> Vec<ResourceNeed> {
    let mandatory = dependencies.colocations.iter().filter(|rule| rule.score == Score::Infinity);
    let orders = dependencies.orders.iter().flat_map(|any| any.iter().map(|order| of_order(order, any.len())));
    mandatory.map(|rule| of_colocation(rule, "node")).chain(orders).collect()
}

fn of_colocation(rule: &Colocation, place: &str) -> ResourceNeed {
    let reason = match &rule.with_role {
        None | Some(Role::Started) => format!("same {place}"),
        Some(role) => format!("same {place} as the {role} instance"),
    };
    ResourceNeed {
        dependent: Text::new(&rule.resource),
        needed: Text::new(&rule.with),
        reason,
        source: rule.id.clone(),
    }
}

fn of_order(order: &StartOrder, alternatives: usize) -> ResourceNeed {
    let event = if order.promoted { "the promotion" } else { "the start" };
    let choice = if alternatives > 1 { format!(" of one of {alternatives}") } else { String::new() };
    ResourceNeed {
        dependent: Text::new(&order.then),
        needed: Text::new(&order.first),
        reason: format!("after {event}{choice}"),
        source: order.id.clone(),
    }
}

fn of_ticket(constraint: CibElement<'_>) -> impl Iterator<Item = ResourceNeed> {
    let purpose = if is_promoted(constraint.get("rsc-role")) { FOR_PROMOTION } else { "" };
    named_resources(constraint).into_iter().map(move |resource| ResourceNeed {
        dependent: Text::new(&resource),
        needed: format!("ticket {}", constraint.get("ticket")).into(),
        reason: format!("granted{purpose}"),
        source: Text::new(constraint.id()),
    })
}

fn of_group(group: CibElement<'_>) -> impl Iterator<Item = ResourceNeed> {
    group.each("primitive").zip(group.each("primitive").skip(1)).map(move |(earlier, later)| ResourceNeed {
        dependent: Text::new(later.id()),
        needed: Text::new(earlier.id()),
        reason: "order of the group".to_owned(),
        source: Text::new(group.id()),
    })
}
