//! One configuration with its entries, and what a name selects of them.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::model::tools::cib::{CibDocument, CibReading};
use crate::model::tools::listing::{
    ConfigEntry, ConfigHeading, ConfigKind, EntryKey, NeedDirection, NeedGraph, ResourceNeed, RuleScope, entries,
};
use crate::model::{Cluster, ResourceId, Text};
use crate::observe::{location_index, resource_needs};
use crate::spelling::no_such;
use crate::wire::Stamp;

pub struct ConfigListing {
    /// With the values hidden that must not be shown.
    pub document: Arc<CibDocument>,
    /// The document that it was made of.
    pub(crate) source: Arc<CibDocument>,
    pub entries: Vec<ConfigEntry>,
    pub denied: Option<DeniedSections>,
    needs: Vec<ResourceNeed>,
    /// The time for which the rules are evaluated.
    pub(crate) at: Stamp,
}

/// The sections of the CIB that the user may not read.
pub struct DeniedSections {
    pub names: Vec<&'static str>,
    pub why: Text,
}

impl ConfigListing {
    pub fn new(source: Arc<CibDocument>, cluster: &Cluster, at: Stamp) -> Self {
        let document = cluster.hidden_pairs().shown(&source);
        let top = document.configuration();
        let scope = RuleScope::new(top, cluster.state().status.as_deref(), (!cluster.is_recorded()).then_some(at));
        let denied = match cluster.cib() {
            CibReading::Partial { denied, why, .. } => {
                Some(DeniedSections { names: denied.clone(), why: why.description.clone() })
            }
            _ => None,
        };
        Self { entries: entries(top, &scope), needs: resource_needs(top), denied, at, document, source }
    }

    pub(crate) fn entry(&self, key: &EntryKey) -> Option<&ConfigEntry> {
        self.entries.iter().find(|entry| entry.key == *key)
    }

    pub(crate) fn resource(&self, id: &str) -> Option<&ConfigEntry> {
        self.named(id).into_iter().find(|entry| entry.key.kind.is_resource())
    }

    /// The id of the group that an entry is, or is a member of.
    pub(crate) fn group_of(&self, key: &EntryKey) -> Option<String> {
        let mut keys = [key].into_iter().chain(&self.entry(key)?.parent);
        keys.find(|key| key.kind == ConfigKind::Group).map(|group| group.id.to_string())
    }

    /// The entries with this id. The status names an instance of a clone `ID:NUMBER`.
    pub fn named(&self, name: &str) -> Vec<&ConfigEntry> {
        let id = name.split(':').next().unwrap_or(name);
        self.entries.iter().filter(|entry| entry.key.id == name || entry.key.id == id).collect()
    }

    /// The entries that a section such as `fencing`, or a kind of constraint, selects; `None`: the name is neither.
    pub fn section(&self, name: &str) -> Option<Vec<&ConfigEntry>> {
        if let Some(heading) = ConfigHeading::named(name) {
            return Some(self.entries.iter().filter(|entry| entry.heading == heading).collect());
        }
        let kind = ConfigKind::named(name).filter(|kind| kind.is_constraint())?;
        Some(self.entries.iter().filter(|entry| entry.key.kind == kind).collect())
    }

    /// Why a name selects nothing; `None`: it is an id or a section.
    pub fn unknown(&self, name: &str) -> Option<String> {
        if self.section(name).is_some() || !self.named(name).is_empty() {
            return None;
        }
        if self.denied.is_some() {
            return Some(format!("{name} is not in the sections that were read"));
        }
        let ids = self.entries.iter().map(|entry| entry.key.id.as_str());
        Some(no_such("id or section", name, ids.chain(ConfigHeading::ALL.map(ConfigHeading::word))))
    }

    /// An entry, and all entries within it.
    pub fn with_members<'l>(&'l self, entry: &'l ConfigEntry) -> impl Iterator<Item = &'l ConfigEntry> {
        let following = self.entries.iter().skip_while(|other| other.key != entry.key).skip(1);
        [entry].into_iter().chain(following.take_while(|inner| inner.depth > entry.depth))
    }

    /// The entries around one, from the inside out.
    pub(crate) fn outer<'l>(&'l self, entry: &'l ConfigEntry) -> impl Iterator<Item = &'l ConfigEntry> {
        core::iter::successors(Some(entry), |inner| self.entry(inner.parent.as_ref()?)).skip(1).take(entry.depth)
    }

    /// The entries that name this one, a member or a resource around it: directly, or by a tag, a template or a pattern.
    pub fn referring(&self, entry: &ConfigEntry) -> Vec<&ConfigEntry> {
        let family: Vec<&ConfigEntry> = self.with_members(entry).chain(self.outer(entry)).collect();
        let ids: BTreeSet<&Text> = family.iter().map(|one| &one.key.id).collect();
        let tags = self.entries.iter().filter(|tag| tag.key.kind == ConfigKind::Tag && names_any(tag, &ids));
        let templates = family.iter().filter(|one| one.key.kind.is_resource()).flat_map(|one| &one.references);
        let indirect: BTreeSet<&Text> = tags.map(|tag| &tag.key.id).chain(templates).collect();
        let index = location_index(self.document.configuration());
        let locations = ids.iter().filter_map(|id| index.0.get(&ResourceId::new(id))).flatten();
        let locations: BTreeSet<&Text> = locations.map(|usage| &usage.constraint).collect();
        let referring = self.entries.iter().filter(|other| {
            names_any(other, &ids)
                || (other.key.kind.is_constraint()
                    && (names_any(other, &indirect) || locations.contains(&other.key.id)))
        });
        referring.collect()
    }

    pub fn graph(&self, direction: NeedDirection) -> NeedGraph<'_> {
        NeedGraph::new(&self.entries, &self.needs, direction)
    }
}

fn names_any(entry: &ConfigEntry, ids: &BTreeSet<&Text>) -> bool {
    entry.references.iter().any(|id| ids.contains(id))
}
