//! How two configurations differ, entry by entry.

use core::fmt;
use std::collections::{BTreeMap, BTreeSet};

use super::{ConfigEntry, ConfigValue, EntryKey, RuleScope, entries};
use crate::model::tools::cib::{CibChange, CibElement, changes};
use crate::model::values::state_macros::states;
use crate::model::values::text::Text;

states! {
    /// What happens to an entry or a value.
    DifferenceKind {
        Added = "added",
        Removed = "removed",
        Changed = "changed",
    }
}

/// One line of a difference. It contains no secret.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConfigDifference {
    pub kind: DifferenceKind,
    /// 1 for the values of an entry that is added or removed, otherwise 0.
    pub depth: usize,
    /// The id of the entry.
    pub entry: Text,
    pub text: Text,
}

impl DifferenceKind {
    pub fn sign(self) -> char {
        match self {
            Self::Added => '+',
            Self::Removed => '-',
            Self::Changed => '~',
        }
    }
}

impl fmt::Display for ConfigDifference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{} {}", "  ".repeat(self.depth), self.kind.sign(), self.text)
    }
}

/// What makes `new` of `old`. It is empty only if the two trees are the same.
pub fn differences(old: CibElement<'_>, new: CibElement<'_>) -> Vec<ConfigDifference> {
    let of_trees = changes(old, new);
    let mut comparison =
        EntryComparison { new_secrets: of_trees.iter().filter_map(changed_secret).collect(), found: Vec::new() };
    let old_entries = entries(old, &RuleScope::default());
    let mut unmatched: BTreeMap<_, _> = old_entries.iter().map(|entry| (&entry.key, entry)).collect();
    for entry in entries(new, &RuleScope::default()) {
        match unmatched.remove(&entry.key) {
            Some(before) => comparison.compare(before, &entry),
            None => comparison.put_whole(DifferenceKind::Added, &entry),
        }
    }
    for entry in old_entries.iter().filter(|entry| unmatched.contains_key(&entry.key)) {
        comparison.put_whole(DifferenceKind::Removed, entry);
    }
    if comparison.found.is_empty() { of_trees.into_iter().map(of_element).collect() } else { comparison.found }
}

/// The id of an element that has changed, although all that may be shown of it is the same.
fn changed_secret<'c>(change: &CibChange<'c>) -> Option<&'c str> {
    let CibChange::Modified { old, new } = *change else { return None };
    old.attributes().eq(new.attributes()).then(|| new.id())
}

/// A change that no entry shows, such as another id or an empty set.
fn of_element(change: CibChange<'_>) -> ConfigDifference {
    let kind = match change {
        CibChange::Added(_) => DifferenceKind::Added,
        CibChange::Removed(_) => DifferenceKind::Removed,
        CibChange::Modified { .. } | CibChange::Moved(_) => DifferenceKind::Changed,
    };
    let (CibChange::Added(element)
    | CibChange::Removed(element)
    | CibChange::Moved(element)
    | CibChange::Modified { new: element, .. }) = change;
    let remark = if matches!(change, CibChange::Moved(_)) { ": moved" } else { "" };
    let text = format!("{} {}{remark}", element.name(), element.id());
    ConfigDifference { kind, depth: 0, entry: Text::new(element.id()), text: Text::new(text.trim_end()) }
}

struct EntryComparison<'c> {
    new_secrets: BTreeSet<&'c str>,
    found: Vec<ConfigDifference>,
}

impl EntryComparison<'_> {
    fn put(&mut self, kind: DifferenceKind, depth: usize, key: &EntryKey, text: String) {
        self.found.push(ConfigDifference { kind, depth, entry: key.id.clone(), text: text.into() });
    }

    fn put_value(&mut self, kind: DifferenceKind, key: &EntryKey, text: &str) {
        let owner = if key.kind.is_resource() { key.id.to_string() } else { key.title() };
        self.put(kind, 0, key, format!("{owner}: {text}"));
    }

    fn put_whole(&mut self, kind: DifferenceKind, entry: &ConfigEntry) {
        if entry.key.kind.is_single() {
            entry.own_values().for_each(|value| self.put_value(kind, &entry.key, &value.description()));
        } else {
            self.put(kind, 0, &entry.key, entry.description());
            entry.own_values().for_each(|value| self.put(kind, 1, &entry.key, value.description()));
        }
    }

    /// The summary of a group or clone names its members, so a resource that moves needs no line of its own.
    fn compare(&mut self, old: &ConfigEntry, new: &ConfigEntry) {
        if old.summary != new.summary || self.new_secrets.contains(new.key.id.as_str()) {
            self.put(DifferenceKind::Changed, 0, &new.key, format!("{} (was {})", new.description(), old.summary));
        }
        let mut removed: Vec<&ConfigValue> = old.own_values().collect();
        let mut added: Vec<&ConfigValue> = new.own_values().collect();
        added.retain(|value| {
            self.new_secrets.contains(value.id.as_str()) || take(&mut removed, |old| old.reads_like(value)).is_none()
        });
        for value in added {
            let before = take(&mut removed, |old| old.id == value.id && old.has_name_of(value))
                .or_else(|| take(&mut removed, |old| old.has_name_of(value)));
            let Some(before) = before else {
                self.put_value(DifferenceKind::Added, &new.key, &value.description());
                continue;
            };
            let was = if before.text == value.text { "another secret" } else { before.shown() };
            self.put_value(DifferenceKind::Changed, &new.key, &format!("{} (was {was})", value.description()));
        }
        for value in removed {
            self.put_value(DifferenceKind::Removed, &new.key, &value.description());
        }
    }
}

fn take<'v>(values: &mut Vec<&'v ConfigValue>, is_wanted: impl Fn(&ConfigValue) -> bool) -> Option<&'v ConfigValue> {
    values.iter().position(|value| is_wanted(value)).map(|index| values.remove(index))
}
