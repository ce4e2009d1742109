//! Which resources and constraints one change can read or alter. It is applied to a document with only those, so that the time
//! of a line does not grow with the lines before it.

use std::collections::BTreeSet;

use super::editor::remote_node_of;
use super::references::{RESOURCE_ATTRIBUTES, is_constraint};
use super::values::cib_value;
use super::{Assignment, ConfigEdit, SettingTarget};
use crate::model::tools::cib::{CibDocument, CibElement, CibEntries};
use crate::model::tools::pacemaker::agents::Agents;

/// What an entry of the configuration is found by.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum ScopeKey {
    /// The entry is tied to others by a template, a tag, an `id-ref` or a remote node, so each change gets it.
    Shared,
    /// The id of an element in it.
    Defines(String),
    /// The resource or pattern that a constraint names.
    Constrains(String),
    Parameter {
        name: String,
        value: String,
    },
    /// These come last, so that they can be listed.
    Group(String),
}

/// The entries that the present change has not got.
pub(super) struct SetAside {
    entries: CibEntries<ScopeKey>,
    /// The ids that an `id-ref` names. No change adds one.
    referenced: BTreeSet<String>,
}

impl SetAside {
    pub(super) fn all_of(document: &CibDocument) -> Self {
        let references = document.configuration().tree().filter_map(|element| element.attribute("id-ref"));
        let referenced = references.map(str::to_owned).collect();
        Self { entries: CibEntries::of(document, |entry| keys_of(entry, &referenced)), referenced }
    }

    pub(super) fn has_id(&self, id: &str) -> bool {
        !self.entries.places_with(&ScopeKey::Defines(id.to_owned())).is_empty()
    }

    pub(super) fn groups(&self) -> impl Iterator<Item = &str> {
        let keys = self.entries.keys_from(ScopeKey::Group(String::new()));
        keys.filter_map(|key| if let ScopeKey::Group(id) = key { Some(id.as_str()) } else { None })
    }

    /// The document with the entries that a change needs.
    pub(super) fn take_for(&mut self, edit: &ConfigEdit, agents: &Agents) -> CibDocument {
        let ids = edit.named_ids();
        let mut places = self.places_with(ids.iter().map(|id| ScopeKey::Defines((*id).to_owned())));
        places.extend(match edit {
            ConfigEdit::Create(resource) => self.with_same_unique_value(&resource.parameters, agents),
            ConfigEdit::Set { target: SettingTarget::Parameters(_), values } => {
                self.with_same_unique_value(values, agents)
            }
            ConfigEdit::Set { .. } | ConfigEdit::Operation { .. } | ConfigEdit::Enable { .. } => BTreeSet::new(),
            // A constraint that it repeats or replaces names each of its resources, so also the one with the fewest.
            ConfigEdit::Constrain(_) => {
                let each = ids.iter().map(|id| self.entries.places_with(&ScopeKey::Constrains((*id).to_owned())));
                each.min_by_key(|constraints| constraints.len()).cloned().unwrap_or_default()
            }
            _ => self.constraints_of(&places),
        });
        places.extend(self.entries.places_with(&ScopeKey::Shared));
        self.entries.take(places)
    }

    pub(super) fn take_all(&mut self) -> CibDocument {
        self.entries.take_all()
    }

    pub(super) fn put_back(&mut self, document: &CibDocument) {
        self.entries.put_back(document, |entry| keys_of(entry, &self.referenced));
    }

    fn places_with(&self, keys: impl Iterator<Item = ScopeKey>) -> BTreeSet<usize> {
        keys.flat_map(|key| self.entries.places_with(&key)).copied().collect()
    }

    /// The constraints that name anything within these places.
    fn constraints_of(&self, places: &BTreeSet<usize>) -> BTreeSet<usize> {
        let keys = places.iter().flat_map(|place| self.entries.keys_at(*place));
        self.places_with(keys.filter_map(|key| match key {
            ScopeKey::Defines(id) => Some(ScopeKey::Constrains(id.clone())),
            _ => None,
        }))
    }

    fn with_same_unique_value(&self, values: &[Assignment], agents: &Agents) -> BTreeSet<usize> {
        let unique = values.iter().filter(|value| {
            let mut described = agents.described.values().flatten().filter_map(|agent| agent.parameter(&value.name));
            described.any(|parameter| parameter.unique_group.is_some())
        });
        self.places_with(unique.filter_map(|assignment| {
            let value = cib_value(assignment).ok()??.public()?.to_owned();
            Some(ScopeKey::Parameter { name: assignment.name.clone(), value })
        }))
    }
}

fn keys_of(entry: CibElement<'_>, referenced: &BTreeSet<String>) -> Vec<ScopeKey> {
    let mut keys = Vec::new();
    for element in entry.tree() {
        let id = element.id().to_owned();
        if referenced.contains(&id) || is_shared(element) {
            keys.push(ScopeKey::Shared);
        }
        match element.name() {
            "group" => keys.push(ScopeKey::Group(id.clone())),
            "nvpair" => keys
                .push(ScopeKey::Parameter { name: element.get("name").to_owned(), value: element.get("value").into() }),
            _ => {}
        }
        keys.push(if element.name() == "resource_ref" { ScopeKey::Constrains(id) } else { ScopeKey::Defines(id) });
    }
    let sides = RESOURCE_ATTRIBUTES.into_iter().chain(["rsc-pattern"]).filter_map(|name| entry.attribute(name));
    keys.extend(sides.map(|id| ScopeKey::Constrains(id.to_owned())));
    keys
}

fn is_shared(element: CibElement<'_>) -> bool {
    let names: &[&str] = if element.name() == "resource_ref" { &["id"] } else { &RESOURCE_ATTRIBUTES };
    if names.iter().filter_map(|name| element.attribute(name)).any(|id| element.lookup("tag", id).is_some()) {
        return true;
    }
    if let Some(node) = element.attribute("node").filter(|_| is_constraint(element)) {
        return !element.in_section("nodes", "node").any(|one| one.get("uname") == node && one.get("type") != "remote");
    }
    element.name() == "template"
        || element.attribute("template").or(element.attribute("id-ref")).is_some()
        || (element.name() == "primitive" && remote_node_of(element).is_some())
}
