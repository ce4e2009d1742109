//! Details of a resource, group, clone or bundle: state, nodes, failures, constraints.

use std::collections::BTreeSet;

use super::{Line, PageBuilder, PageContext, Tone, findings_about, flags, reported_by_nodes};
use crate::model::tools::cib::{CibReading, HiddenPairs};
use crate::model::tools::pacemaker::tree::{Branch, ResourcePath};
use crate::model::units::joined;
use crate::model::{FactKey, Item, LeftoverKind, Location, PacemakerStatus, Primitive, ResourceId};
use crate::observe::parameters_of;
use crate::pages::failures::failures;
use crate::text::labels::{self, yes_no};

/// Writes the details of a resource.
pub(super) fn write(context: &PageContext<'_>, path: &ResourcePath, cib: &CibReading, page: &mut PageBuilder) {
    let status = context.cluster.state().status.as_deref();
    let found = status.and_then(|status| Some((status, path.find(&status.resources)?)));
    let Some((status, (place, branch))) = found else {
        super::put_missing(&format!("resource {}", path.id), page);
        return;
    };
    let primitives = branch.primitives();
    let parents = parent_ids(status, &place);
    let ids: BTreeSet<&ResourceId> = primitives.iter().map(|primitive| &primitive.id).chain([branch.id()]).collect();
    kind(branch, page);
    if let Some(primitive) = branch.primitive() {
        put_primitive(context, primitive, page);
    }
    if !parents.is_empty() {
        page.field("part of", Line::plain(joined(&parents, ", ")));
    }
    members(context, branch, &primitives, page);
    parameters(&ids, cib, context.cluster.hidden_pairs(), page);
    findings_about(context, |subject| ids.iter().any(|id| context.cluster.concerns(subject, id)), page);
    failures("Failures:", status, |id, node| ids.contains(id).then(|| format!("{id} on {node}")), page);
    constraints(context, status, &ids.iter().copied().chain(parents).collect(), page);
    let keys: Vec<FactKey> = ids.iter().map(|id| FactKey::Resource((*id).clone())).collect();
    reported_by_nodes(context, &keys, page);
    let answers = context.cluster.readiness().failovers.answers();
    for (node, _, takeover) in answers.filter(|(_, service, _)| *service == branch.id()) {
        page.conditions(&format!("If {node} is lost:"), &takeover.claim());
    }
}

/// The explanation of maintenance.
const MAINTENANCE: &str = "maintenance: not started, stopped or monitored";

fn kind(branch: Branch<'_>, page: &mut PageBuilder) {
    let text = match branch {
        Branch::Member(_) | Branch::Item(Item::Primitive(_)) => return,
        Branch::Item(Item::Group(_)) => "group: members run on one node, started in this order".to_owned(),
        Branch::Item(Item::Clone(clone)) if clone.promotable => {
            "promotable clone: instances on several nodes, one or more promoted".to_owned()
        }
        Branch::Item(Item::Clone(_)) => "clone: instances on several nodes".to_owned(),
        Branch::Item(Item::Bundle(bundle)) => format!("bundle: {} containers, image {}", bundle.kind, bundle.image),
    };
    page.put(Line::plain(text));
    let [managed, disabled, maintenance] = branch.flags();
    let set = [
        (managed, false, "unmanaged: not started or stopped by the cluster"),
        (disabled, true, "disabled (target role Stopped)"),
        (maintenance, true, MAINTENANCE),
    ];
    flags(set, page);
}

fn put_primitive(context: &PageContext<'_>, primitive: &Primitive, page: &mut PageBuilder) {
    let (tone, role) = context.role(primitive);
    let mut line = Line::of(tone, role);
    if primitive.failed == Some(true) {
        line = line.and(Tone::Bad, ", FAILED");
    }
    page.put(line);
    if let Some(caveat) = context.uncertainty(primitive) {
        page.item(2, Line::of(Tone::Bad, caveat));
    }
    page.field("agent", Line::plain(primitive.agent.to_string()));
    let on = if primitive.on.is_empty() { "none".to_owned() } else { joined(&primitive.on, ", ") };
    page.field("node", Line::plain(on));
    if let Some(target) = &primitive.target {
        page.field("target role", Line::plain(target.to_string()));
    }
    if let Some(pending) = &primitive.pending {
        page.field("pending", Line::of(Tone::Warn, pending.to_string()));
    }
    // Normal values are left out: above a critical finding they would look like a verdict.
    let states = [
        ("managed", primitive.managed, true, ""),
        ("blocked", primitive.blocked, false, ": no action by the cluster until cleanup"),
        ("failed", primitive.failed, false, ""),
    ];
    for (label, state, normal, explanation) in states {
        match state {
            Some(state) if state == normal => {}
            Some(_) => page.field(label, Line::of(Tone::Bad, yes_no(state)).and(Tone::Dim, explanation)),
            None => page.field(label, Line::plain(yes_no(None))),
        }
    }
    let set = [
        (primitive.failure_ignored, true, "failures ignored"),
        (primitive.orphaned, true, "orphaned: running, but no longer configured"),
        (primitive.maintenance, true, MAINTENANCE),
    ];
    flags(set, page);
    if let Some(node) = &primitive.locked_to {
        page.item(2, Line::of(Tone::Warn, format!("locked to {node} while it is down (shutdown-lock)")));
    }
}

/// The group, clone or bundle that contains the resource.
fn parent_ids<'a>(status: &'a PacemakerStatus, place: &[usize]) -> Vec<&'a ResourceId> {
    let parents = (1..place.len()).filter_map(|depth| Branch::at(&status.resources, place.get(..depth)?));
    parents.map(Branch::id).collect()
}

/// The members of a group, clone or bundle, with their nodes.
fn members(context: &PageContext<'_>, branch: Branch<'_>, primitives: &[&Primitive], page: &mut PageBuilder) {
    if branch.primitive().is_some() {
        return;
    }
    page.heading("Members:");
    let rows = primitives.iter().map(|primitive| {
        let mut notes: Vec<&str> = primitive.problems().collect();
        notes.reverse();
        notes.push(&primitive.agent);
        let bad = primitive.failed == Some(true) || primitive.blocked == Some(true);
        vec![
            (Tone::Plain, primitive.id.to_string()),
            context.role(primitive),
            (Tone::Plain, if primitive.on.is_empty() { "-".to_owned() } else { joined(&primitive.on, " ") }),
            (if bad { Tone::Bad } else { Tone::Dim }, notes.join("  ")),
        ]
    });
    let rows: Vec<_> = rows.collect();
    if rows.is_empty() {
        page.note("none");
    }
    if let Some(caveat) = primitives.iter().find_map(|primitive| context.uncertainty(primitive)) {
        page.item(2, Line::of(Tone::Bad, caveat));
    }
    page.table(2, rows);
}

/// The parameters of the agents: IP address, device, directory.
fn parameters(ids: &BTreeSet<&ResourceId>, cib: &CibReading, hidden: &HiddenPairs, page: &mut PageBuilder) {
    let document = match cib.whole() {
        None => return,
        Some(Ok(document)) => hidden.shown(document),
        Some(Err(why)) => {
            page.heading("Parameters:");
            return page.item(2, Line::of(Tone::Warn, format!("unknown: {why}")));
        }
    };
    // The instances of a clone can have a number after their ID.
    let ids: BTreeSet<&str> = ids.iter().filter_map(|id| id.split(':').next()).collect();
    let all = parameters_of(document.configuration().resources().filter(|resource| ids.contains(resource.id())));
    for (id, pairs) in all.iter().filter(|(_, pairs)| !pairs.is_empty()) {
        let suffix = if ids.len() > 1 { format!(" of {id}") } else { String::new() };
        page.heading(&format!("Parameters{suffix}:"));
        for (name, value) in pairs {
            let hidden = || Line::of(Tone::Dim, "(hidden)");
            page.field(name, value.as_ref().map_or_else(hidden, |value| Line::plain(value.as_str())));
        }
    }
}

/// The constraints on the resource, on its parents and on its members.
fn constraints(
    context: &PageContext<'_>,
    status: &PacemakerStatus,
    ids: &BTreeSet<&ResourceId>,
    page: &mut PageBuilder,
) {
    let locations = context.cluster.locations();
    page.heading("Constraints:");
    let mut any = false;
    for location in locations.iter().flat_map(|report| &report.value) {
        if location.resource.as_ref().is_some_and(|resource| ids.contains(resource)) {
            any = true;
            put_location(location, page);
        }
    }
    for ban in status.bans.iter().filter(|ban| ids.contains(&ban.resource)) {
        if locations.is_some_and(|report| report.value.iter().any(|location| location.id == ban.id)) {
            continue;
        }
        any = true;
        let role = if ban.promoted_only { " (promoted only)" } else { "" };
        let text = format!("{}: {} not on {}{role}, score {}", ban.id, ban.resource, ban.node, ban.weight);
        page.item(2, Line::of(Tone::Warn, text));
    }
    any |= relations(context, ids, page);
    if !any {
        page.note(if locations.is_some() { "none" } else { "unknown" });
    }
    page.item(2, Line::of(Tone::Key, "w").and(Tone::Dim, ": why it runs where it does"));
}

/// Colocation, order and other constraints with other resources; returns whether there are any.
fn relations(context: &PageContext<'_>, ids: &BTreeSet<&ResourceId>, page: &mut PageBuilder) -> bool {
    let Some(relations) = context.cluster.resource_relations() else {
        return false;
    };
    let mut lines = Vec::new();
    for rule in &relations.colocations {
        if ids.contains(&rule.resource) || ids.contains(&rule.with) {
            let role = rule.with_role.as_ref().map_or_else(String::new, |role| format!(" ({role})"));
            lines.push(format!("{}: {} with {}{role}, score {}", rule.id, rule.resource, rule.with, rule.score));
        }
    }
    for rule in &relations.orders {
        if ids.contains(&rule.first) || ids.contains(&rule.then) {
            let task = if rule.promoted { "promote" } else { "start" };
            lines.push(format!("{}: {task} {}, then start {}", rule.id, rule.first, rule.then));
        }
    }
    for (id, names) in &relations.others {
        if names.iter().any(|name| ids.contains(name)) {
            lines.push(format!("{id}: {}", joined(names, ", ")));
        }
    }
    for line in &lines {
        page.item(2, Line::plain(line.as_str()));
    }
    !lines.is_empty()
}

fn put_location(location: &Location, page: &mut PageBuilder) {
    let resource = location.resource.as_ref().map_or_else(|| "pattern or set".to_owned(), ToString::to_string);
    let node = location.node.as_ref().map_or_else(|| "nodes by rule".to_owned(), ToString::to_string);
    let role = location.role.as_ref().map_or_else(String::new, |role| format!(" as {role}"));
    let ends = location.ends.as_ref().map_or_else(String::new, |ends| format!(", until {ends}"));
    let text = format!("{}: {resource}{role} on {node}, score {}{ends}", location.id, labels::score(location.score));
    match location.left_by_move() {
        None => page.item(2, Line::plain(text)),
        Some(left) => {
            page.item(2, Line::of(Tone::Warn, text));
            page.item(4, Line::of(Tone::Dim, labels::left_over(left)));
            if left != LeftoverKind::DrbdHandler {
                let text = format!("u, or :constraint remove {}", location.id);
                page.item(4, Line::fix(text));
            }
        }
    }
}
