//! The released constructors that hatui itself does not call.

use crate::model::{
    Evidence, Finding, FindingKey, Member, NodeKind, NodeName, Primitive, ResourceId, Role, Severity, Text,
};
use crate::wire::{NodeKey, Stamp};

impl Finding {
    /// A finding without evidence and fix, which begins when it is first found.
    pub fn new(rule: &'static str, subject: &str, severity: Severity, title: impl AsRef<str>) -> Self {
        Self {
            key: FindingKey { rule, subject: Text::new(subject) },
            severity,
            words: Text::new(title.as_ref()),
            meaning: None,
            evidence: Vec::new(),
            since: Stamp::from_micros(u64::MAX),
            help: Vec::new(),
        }
    }

    /// Sets the moment at which it began, where that is known.
    #[must_use]
    pub fn since(self, since: Stamp) -> Self {
        Self { since, ..self }
    }

    /// Adds a fact that a node has reported since `at`.
    #[must_use]
    pub fn evidence(mut self, node: &NodeKey, at: Stamp, text: impl AsRef<str>) -> Self {
        self.evidence.push(Evidence { node: node.clone(), at, words: Text::new(text.as_ref()) });
        self
    }

    /// Sets the consequence.
    #[must_use]
    pub fn meaning(mut self, text: impl AsRef<str>) -> Self {
        self.meaning = Some(Text::new(text.as_ref()));
        self
    }

    /// Adds a line to the fix.
    #[must_use]
    pub fn help(mut self, line: impl AsRef<str>) -> Self {
        self.help.push(Text::new(line.as_ref()));
        self
    }

    /// Adds several lines to the fix.
    #[must_use]
    pub fn steps(self, steps: impl IntoIterator<Item = String>) -> Self {
        steps.into_iter().fold(self, Self::help)
    }
}

impl Member {
    /// A node of which only the name is known.
    pub fn named(name: &str) -> Self {
        Self {
            name: NodeName::new(name),
            id: None,
            kind: NodeKind::Member,
            online: None,
            standby: None,
            standby_on_fail: None,
            maintenance: None,
            pending: None,
            unclean: None,
            health: None,
            shutdown: None,
            expected_up: None,
            resources_running: None,
            feature_set: None,
        }
    }
}

impl Primitive {
    /// A stopped resource with only an id and an agent.
    pub fn named(id: &str, agent: &str) -> Self {
        Self {
            id: ResourceId::new(id),
            agent: Text::new(agent),
            role: Role::Stopped,
            target: None,
            on: Vec::new(),
            pending: None,
            managed: Some(true),
            blocked: Some(false),
            failed: Some(false),
            failure_ignored: Some(false),
            orphaned: Some(false),
            maintenance: None,
            locked_to: None,
        }
    }
}
