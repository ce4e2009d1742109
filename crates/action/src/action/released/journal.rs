//! A line of the journal as released. That of a drill contains no change.

use serde::{Deserialize, Serialize};

use crate::action::TemporaryChange;
use crate::action::journal::JournalEntry as WorkingEntry;
use crate::model::NodeName;

/// A line of the journal.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JournalEntry {
    /// The name of the cluster; empty if it has none.
    pub cluster: String,
    /// Its nodes, since many clusters have the same name. Empty: unknown.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub nodes: Vec<String>,
    /// The title of the action.
    pub title: String,
    /// When, in microseconds since 1970.
    pub at: u64,
    /// The id, for a constraint.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub constraint: Option<String>,
    /// The resource, for a restart.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub resource: Option<String>,
    /// Its own target role before, if it had one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub before: Option<String>,
}

impl JournalEntry {
    /// The line for a temporary change.
    pub fn new(cluster: (&str, Vec<String>), title: &str, at: u64, leftover: &TemporaryChange) -> Self {
        WorkingEntry::new(cluster, title, at, leftover).into()
    }

    /// Whether the entry belongs to the cluster with this name and these members.
    pub fn is_of<'a>(&self, cluster: &str, members: impl IntoIterator<Item = &'a NodeName>) -> bool {
        WorkingEntry::from(self.clone()).is_of(cluster, members)
    }

    /// The temporary change; `None`: the line contains none.
    pub fn left(&self) -> Option<TemporaryChange> {
        WorkingEntry::from(self.clone()).left()
    }
}

impl From<WorkingEntry> for JournalEntry {
    fn from(WorkingEntry { cluster, nodes, title, at, constraint, resource, before, .. }: WorkingEntry) -> Self {
        Self { cluster, nodes, title, at, constraint, resource, before }
    }
}

impl From<JournalEntry> for WorkingEntry {
    fn from(JournalEntry { cluster, nodes, title, at, constraint, resource, before }: JournalEntry) -> Self {
        Self { cluster, nodes, title, at, constraint, resource, before, ..Self::default() }
    }
}
