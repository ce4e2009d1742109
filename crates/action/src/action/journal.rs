//! Temporary changes of an action. They are recorded before they are made, so that they can be undone after a crash.
//!
//! Such a change is a temporary constraint, or the stop during a restart. Its undo step runs after success, failure and
//! cancellation; quitting and signals wait for it (`session/actions/quit.rs`). After SIGKILL the next session offers it.

use core::time::Duration;

use serde::{Deserialize, Serialize};

use super::expect::{Expect, ExpectResult};
use super::intent::Intent;
use crate::model::{NodeName, ResourceId, Text};
use crate::situation::Situation;
use crate::situation::command::native;
use crate::situation::operands::{ActionTarget, FenceAction, StackTask};
use crate::wire::{Argv, Stamp};

/// For so long after a fault of a drill, a node that is up can still be fenced for it.
const FAULT_TIME: Duration = Duration::from_mins(3);

/// A temporary change, to be undone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TemporaryChange {
    /// hatui's own location constraint.
    Constraint {
        /// Its id.
        id: Text,
    },
    /// A resource stopped for a restart.
    TargetRole {
        /// The resource.
        resource: ResourceId,
        /// Its own target role before; `None`: it had none.
        before: Option<Text>,
    },
}

impl TemporaryChange {
    /// The command that undoes it.
    pub fn undo(&self) -> Argv {
        match self {
            Self::Constraint { id } => native::remove_constraint(id),
            Self::TargetRole { resource, before } => native::meta(resource, native::TARGET_ROLE, before.as_deref()),
        }
    }

    /// The action that undoes it after its own action has ended.
    pub fn undo_intent(&self) -> Intent {
        match self.clone() {
            Self::Constraint { id } => Intent::Clear(vec![id]),
            Self::TargetRole { resource, before } => Intent::PutBack { resource, role: before },
        }
    }

    /// Whether the change was undone already, by someone else. If unknown, it counts as not undone.
    pub fn is_gone(&self, situation: Situation<'_>) -> bool {
        match self {
            Self::Constraint { id } => situation.location_ids().is_some_and(|ids| !ids.contains(id)),
            Self::TargetRole { resource, .. } => {
                matches!(Expect::ToldToStop(resource.clone(), true).holds(situation), ExpectResult::No(_))
            }
        }
    }

    /// The change as a noun phrase.
    pub fn description(&self) -> String {
        match self {
            Self::Constraint { id } => format!("constraint {id}"),
            Self::TargetRole { resource, .. } => format!("{resource} stopped for a restart"),
        }
    }
}

/// A line of the journal.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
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
    /// The nodes that a fault of a drill can have left off.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub nodes_off: Vec<String>,
    /// The resource that it has killed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub killed: Option<String>,
}

/// What a fault of a drill has left.
#[derive(Debug)]
pub struct FaultRemain {
    pub description: String,
    /// `None`: only a person can end it, as its description says.
    pub way_back: Option<Intent>,
}

impl FaultRemain {
    /// A node that is off, and whose device would start another machine.
    pub fn by_hand(node: &NodeName) -> Self {
        Self { description: format!("{node} is down, and must be started by hand"), way_back: None }
    }
}

impl JournalEntry {
    /// The line for a temporary change.
    pub fn new(cluster: (&str, Vec<String>), title: &str, at: u64, leftover: &TemporaryChange) -> Self {
        let mut entry = Self::blank(cluster, title, at);
        match leftover {
            TemporaryChange::Constraint { id } => entry.constraint = Some(id.to_string()),
            TemporaryChange::TargetRole { resource, before } => {
                entry.resource = Some(resource.to_string());
                entry.before = before.as_ref().map(ToString::to_string);
            }
        }
        entry
    }

    /// A line without a change.
    pub fn blank((cluster, nodes): (&str, Vec<String>), title: &str, at: u64) -> Self {
        Self { cluster: cluster.to_owned(), nodes, title: title.to_owned(), at, ..Self::default() }
    }

    /// The nodes that its fault has left down, and the failure that it has left in the status.
    pub fn remains(&self, situation: Situation<'_>) -> Vec<FaultRemain> {
        let nodes = self.nodes_off.iter().map(|node| NodeName::new(node));
        let down = nodes.filter(|node| situation.state(node).is_some_and(|state| !state.is_up()));
        let of_node = |node: NodeName| {
            let description = format!("{node} is down");
            if situation.cluster.not_reset(&node).is_some() {
                FaultRemain {
                    description: format!("{node} runs outside the cluster, and must be turned off by hand"),
                    way_back: None,
                }
            } else if situation.is_back_without_stack(&node, Stamp::from_micros(self.at)) {
                FaultRemain { description, way_back: Some(Intent::Stack(StackTask::Start(vec![node]))) }
            } else if situation.cluster.refuted_devices().iter().any(|device| device.target.node == node) {
                FaultRemain::by_hand(&node)
            } else {
                FaultRemain { description, way_back: Some(Intent::Fence(node, FenceAction::On)) }
            }
        };
        let has_failed =
            |id: &ResourceId| situation.status().is_some_and(|own| own.failed_resources().any(|own| own == id));
        let of_resource = self.killed.as_deref().map(ResourceId::new).filter(has_failed).map(|id| FaultRemain {
            description: format!("{id} has a fail count"),
            way_back: Some(Intent::Cleanup(vec![ActionTarget::Resource(id)])),
        });
        down.map(of_node).chain(of_resource).collect()
    }

    /// Whether it is of a fault that is over, and has left nothing.
    pub fn is_past_fault(&self, situation: Situation<'_>) -> bool {
        let is_of_fault = !self.nodes_off.is_empty() || self.killed.is_some();
        let is_over = situation.now.since(Stamp::from_micros(self.at)) >= FAULT_TIME;
        is_of_fault && is_over && situation.is_fresh() && self.remains(situation).is_empty()
    }

    /// Whether the entry belongs to the cluster with this name and these members. If a name is missing, the members decide: the
    /// name may become known only after the start of an action.
    pub fn is_of<'a>(&self, cluster: &str, members: impl IntoIterator<Item = &'a NodeName>) -> bool {
        let known = |member: &NodeName| self.nodes.iter().any(|node| node == member.as_str());
        let nameless = (self.cluster.is_empty() || cluster.is_empty()) && !self.nodes.is_empty();
        (self.cluster == cluster || nameless) && (self.nodes.is_empty() || members.into_iter().any(known))
    }

    /// The temporary change; `None`: the line contains none.
    pub fn left(&self) -> Option<TemporaryChange> {
        if let Some(id) = &self.constraint {
            return Some(TemporaryChange::Constraint { id: Text::new(id) });
        }
        let resource = ResourceId::new(self.resource.as_ref()?);
        Some(TemporaryChange::TargetRole { resource, before: self.before.as_deref().map(Text::new) })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn journal_entry_round_trips() {
        let leftovers = [
            TemporaryChange::Constraint { id: Text::new("hatui-move-web") },
            TemporaryChange::TargetRole { resource: ResourceId::new("web"), before: Some(Text::new("Started")) },
            TemporaryChange::TargetRole { resource: ResourceId::new("web"), before: None },
        ];
        for leftover in leftovers {
            let line = serde_json::to_string(&JournalEntry::new(
                ("shop", vec!["ha-node-1".to_owned()]),
                "move web",
                5,
                &leftover,
            ))
            .unwrap();
            let read: JournalEntry = serde_json::from_str(&line).unwrap();
            assert_eq!(read.left(), Some(leftover));
        }
    }

    #[test]
    fn entry_matches_cluster_by_name_and_node() {
        let leftover = TemporaryChange::Constraint { id: Text::new("hatui-move-web") };
        let with_nodes = JournalEntry::new(
            ("hacluster", vec!["ha-node-1".to_owned(), "ha-node-2".to_owned()]),
            "move web",
            5,
            &leftover,
        );
        let without_nodes = JournalEntry::new(("hacluster", Vec::new()), "move web", 5, &leftover);
        let (ours, others) = ([NodeName::new("ha-node-2"), NodeName::new("ha-node-3")], [NodeName::new("db-1")]);
        assert!(with_nodes.is_of("hacluster", &ours) && without_nodes.is_of("hacluster", &others));
        assert!(
            !with_nodes.is_of("hacluster", &others)
                && !with_nodes.is_of("shop", &ours)
                && !with_nodes.is_of("hacluster", [])
        );
        let early =
            JournalEntry::new(("", vec!["ha-node-1".to_owned(), "ha-node-2".to_owned()]), "move web", 5, &leftover);
        assert!(early.is_of("hacluster", &ours) && !early.is_of("hacluster", &others));
        assert!(with_nodes.is_of("", &ours) && !without_nodes.is_of("", &ours));
    }
}
