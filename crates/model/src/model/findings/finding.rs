//! Findings as text: for the screen, the reports and users of the library.

use super::{Rule, Severity, Topic};
use crate::model::Text;
use crate::wire::{NodeKey, Stamp};

/// The identity of a finding over time.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FindingKey {
    /// The name of the rule: words joined by `-` (`no-quorum`).
    pub rule: &'static str,
    /// The node, resource or link; `cluster` for the whole cluster.
    pub subject: Text,
}

impl FindingKey {
    pub(super) fn of(rule: Rule, subject: &Topic) -> Self {
        Self { rule: rule.id(), subject: Text::from(subject.to_string()) }
    }
}

/// A problem of the cluster, or information about it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Finding {
    /// The rule and its subject.
    pub key: FindingKey,
    /// The severity.
    pub severity: Severity,
    /// The title: state and cause in one line, without a full stop.
    pub description: Text,
    /// The consequence, unless the title contains it.
    pub meaning: Option<Text>,
    /// The facts it is based on, with their sources.
    pub evidence: Vec<Evidence>,
    /// Since when, by hatui's clock.
    pub since: Stamp,
    /// The fix: commands that work as written, or steps, one per line; empty: none. A command without a node runs on any
    /// node of the cluster, `ha-node-1# command` on this one.
    pub help: Vec<Text>,
}

/// A fact that a finding is based on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Evidence {
    /// The source: the node that reports it.
    pub node: NodeKey,
    /// Since when it reports it, by hatui's clock.
    pub at: Stamp,
    /// The fact, in the words of the tool.
    pub description: Text,
}
