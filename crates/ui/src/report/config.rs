//! The output of `hatui config`, as JSON (`docs/reference/json/config.md`) and text.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::JsonError;
use crate::model::Text;
use crate::model::tools::listing::{ConfigEntry, ConfigValue, NeedDirection, ValueForce};
use crate::pages::config_listing::ConfigListing;
use crate::pages::config_rows::RowSelection;
use crate::session::Session;
use crate::text::Line;

/// The version of the format; it rises when a key is removed or changes its meaning.
const CONFIG_VERSION: u32 = 1;

pub fn config_lines(listing: &ConfigListing, names: &[String], width: usize) -> Vec<Line> {
    let rows = listing.rows(&RowSelection { names: names.to_vec(), ..RowSelection::default() });
    rows.iter().flat_map(|row| row.lines(width)).collect()
}

pub fn config_json(session: &Session, reading: Result<&ConfigListing, JsonError<'_>>, names: &[String]) -> String {
    let listing = reading.ok();
    let denied = listing.and_then(|listing| listing.denied.as_ref());
    let json = json!({
        "hatui_config": CONFIG_VERSION,
        "title": session.title(),
        "simulated": session.is_simulated(),
        "cib": listing.and_then(|listing| listing.document.version()).map(|version| version.to_string()),
        "schema": listing.and_then(|listing| listing.document.root().attribute("validate-with")).map(Text::new),
        "denied": denied.map(|denied| json!({ "sections": denied.names, "why": denied.why })),
        "comments": listing.map(|listing| listing.document.configuration().comment_count()),
        "entries": listing.map(|listing| selected(listing, names).into_iter().map(entry).collect::<Value>()),
        "needs": listing.map(|listing| trees(listing, names, NeedDirection::Needs)),
        "needed_by": listing.map(|listing| trees(listing, names, NeedDirection::NeededBy)),
        "error": reading.err(),
    });
    format!("{json:#}\n")
}

fn selected<'l>(listing: &'l ConfigListing, names: &[String]) -> Vec<&'l ConfigEntry> {
    if names.is_empty() {
        return listing.entries.iter().collect();
    }
    let mut all = Vec::new();
    for name in names {
        all.extend(listing.section(name).unwrap_or_default());
        for named in listing.named(name) {
            all.extend(listing.with_members(named).chain(listing.referring(named)));
        }
    }
    let mut seen = BTreeSet::new();
    all.retain(|entry| seen.insert(entry.key.clone()));
    all
}

fn entry(entry: &ConfigEntry) -> Value {
    json!({
        "id": entry.key.id,
        "kind": entry.key.kind,
        "section": entry.heading,
        "parent": entry.parent.as_ref().map(|parent| &parent.id),
        "agent": entry.agent,
        "summary": entry.summary,
        "attributes": entry.attributes.iter().map(|(name, value)| json!({ "name": name, "value": value })).collect::<Value>(),
        "references": entry.references,
        "force": entry.force.as_ref().map(force),
        "values": entry.values.iter().map(|one| value(entry, one)).collect::<Value>(),
    })
}

fn value(entry: &ConfigEntry, value: &ConfigValue) -> Value {
    let holder = value.inherited_from.as_ref().or(value.shared_with.as_ref()).unwrap_or(&entry.key);
    json!({
        "kind": value.kind,
        "name": value.name,
        "value": value.text,
        "id": (!value.id.is_empty()).then_some(&value.id),
        "set_in": holder.id,
        "inherited": value.inherited_from.is_some(),
        "rule": value.condition,
        "score": value.score,
        "force": force(&value.force),
    })
}

fn force(force: &ValueForce) -> Value {
    let in_force = match force {
        ValueForce::InForce | ValueForce::OnNodes(_) => Some(true),
        ValueForce::NotInForce(_) => Some(false),
        ValueForce::Depends(_) => None,
    };
    let nodes = if let ValueForce::OnNodes(nodes) = force { Some(nodes) } else { None };
    json!({ "in_force": in_force, "nodes": nodes, "text": force.description() })
}

fn trees(listing: &ConfigListing, names: &[String], direction: NeedDirection) -> Value {
    let graph = listing.graph(direction);
    let mut all = Vec::new();
    for root in names.iter().flat_map(|name| listing.named(name)).filter(|entry| entry.key.kind.is_resource()) {
        for row in graph.tree(&root.key.id) {
            all.extend(row.needs.iter().map(|need| {
                json!({
                    "root": root.key.id,
                    "depth": row.depth,
                    "dependent": need.dependent,
                    "needed": need.needed,
                    "reason": need.reason,
                    "source": need.source,
                })
            }));
        }
    }
    all.into()
}
