//! What is stored of an ended action: its result, and how it is undone.

use serde::{Deserialize, Serialize};

use crate::model::{Cluster, Text};
use crate::wire::NodeKey;

/// One action that has sent a command.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ActionRecord {
    /// Its id in the audit log.
    pub plan: String,
    /// When it was confirmed, in microseconds since 1970. The record of an edit has the same time.
    pub at: u64,
    #[serde(flatten)]
    pub place: RecordedCluster,
    pub title: String,
    pub result: ChangeResult,
    pub undo: RecordedUndo,
}

/// The cluster of a record.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordedCluster {
    /// The option `cluster-name`; empty: unknown. The audit log prefers the name in `clusters.toml`.
    pub cluster: String,
    /// The nodes, since many clusters have the same name.
    pub nodes: Vec<String>,
    /// The name in `clusters.toml`, which tells a cluster from its copy; `None`: it was opened without one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub entry: Option<String>,
}

impl RecordedCluster {
    pub fn of(cluster: &Cluster, title: Option<&str>) -> Self {
        Self {
            entry: title.map(str::to_owned),
            cluster: cluster.name().map_or_default(Text::to_string),
            nodes: cluster.state().nodes.iter().map(|row| row.name.to_string()).collect(),
        }
    }

    /// `title`: the name in `clusters.toml`. A stopped cluster reports no name, so then the nodes decide.
    pub fn is(&self, cluster: &Cluster, title: Option<&str>) -> bool {
        if self.entry.as_deref().zip(title).is_some_and(|(own, present)| own != present) {
            return false;
        }

        let is_named = self.cluster.is_empty()
            || title == Some(self.cluster.as_str())
            || cluster.name().is_none_or(|name| name.as_str() == self.cluster);
        let names = cluster.state().nodes.iter().map(|row| row.name.as_str());
        let mut known = names.chain(cluster.views().keys().map(NodeKey::as_str));
        is_named && known.any(|node| self.nodes.iter().any(|own| own == node))
    }
}

/// How a change ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ChangeResult {
    Done,
    DoneWithWarnings,
    Failed,
    Cancelled,
    Unknown,
    /// Its commands succeeded, but no verdict is stored: hatui ended first, or was an earlier release.
    Sent,
    /// A temporary change is still there.
    LeftOver,
}

impl ChangeResult {
    pub fn word(self) -> &'static str {
        match self {
            Self::Done => "done",
            Self::DoneWithWarnings => "done, with warnings",
            Self::Failed => "failed",
            Self::Cancelled => "cancelled",
            Self::Unknown => "unknown",
            Self::Sent => "sent",
            Self::LeftOver => "left over",
        }
    }
}

/// The undo of an action, as its plan had it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RecordedUndo {
    /// A command of hatui. It is parsed and planned like a typed one, so nothing stored is ever run as it is.
    Command(String),
    /// A command of hatui that only a shell takes. The list prints it, and never runs it.
    ShellCommand(String),
    /// What to do by hand.
    Advice(String),
    /// Why there is none.
    Impossible(String),
    /// The record of the edit has it.
    Edit,
    /// Only the audit log has the action.
    Unrecorded,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wire::Stamp;

    #[test]
    fn clusters_with_equal_nodes_differ_by_their_entry() {
        let cluster = Cluster::new([NodeKey::new("a")], Stamp::default());
        let record = RecordedCluster { nodes: vec!["a".to_owned()], ..RecordedCluster::of(&cluster, Some("test")) };

        assert_eq!([Some("test"), None, Some("prod")].map(|title| record.is(&cluster, title)), [true, true, false]);
    }
}
