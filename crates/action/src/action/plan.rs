//! A plan: the commands in order, the facts that each step relies on, and the expected result.

use core::time::Duration;
use std::collections::BTreeSet;
use std::sync::Arc;

use super::basis::Basis;
use super::danger::Confirmation;
use super::expect::{Expect, concerns};
use super::intent::Intent;
use super::journal::TemporaryChange;
use crate::forecast::settle::Forecast;
use crate::model::{FactKey, NodeName, ResourceId, Skeleton};
use crate::situation::Situation;
use crate::situation::change::PreviewStep;
use crate::situation::command::native::{self, TARGET_ROLE};
use crate::situation::remark::Remark;
use crate::wire::{Argv, NodeKey};

/// The plan of an action.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ActionPlan {
    /// What the operator wants to do.
    pub intent: Intent,
    /// The intent as text.
    pub title: String,
    /// The state that the plan was made for.
    pub basis: Basis,
    /// The commands, in order.
    pub steps: Vec<ActionStep>,
    /// The required result, independent of the preview.
    pub expected: Vec<Expect>,
    /// The resources that the action targets. The preview warns about others.
    pub about: Vec<ResourceId>,
    /// How to undo it.
    pub undo: Undo,
    /// How to confirm it.
    pub confirmation: Confirmation,
    /// hatui's own remarks, most important first.
    pub remarks: Vec<Remark>,
    /// How to get the preview.
    pub request: PreviewRequest,
    /// The node that runs the commands: its key and its name.
    pub asked: (NodeKey, NodeName),
    /// The nodes that must not run the commands.
    pub not_asked: Vec<NodeName>,
    /// What the operator confirms, and the verdict compares the cluster with; `None`: there is none yet.
    pub forecast: Option<Arc<Forecast>>,
}

/// How to get a preview.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PreviewRequest {
    /// On a copy of the CIB, with these steps.
    Copy(Vec<PreviewStep>),
    /// By the dry run of a tool.
    DryRun(Argv),
    /// There is no preview; the reason.
    None(String),
}

/// How to undo an action.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Undo {
    /// By another action.
    By(Intent),
    /// By a step outside hatui.
    Words(String),
    /// It cannot be undone; the reason.
    No(String),
}

/// One command, and what to wait for after it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ActionStep {
    /// The purpose, as an imperative phrase.
    pub description: String,
    /// The node that the description names as the place of the work.
    pub named_node: Option<NodeName>,
    /// The command, without environment and sudo.
    pub argv: Argv,
    /// Where it runs.
    pub at: StepNode,
    /// The timeout of the command itself.
    pub deadline: Duration,
    /// When it may run.
    pub guard: Guard,
    /// The maximum increase of the CIB's epoch. A write without effect does not increase it.
    pub bumps: u64,
    /// The states that prove its effect, also if its exit code was lost.
    pub effect: Vec<Expect>,
    /// What to wait for after it.
    pub wait: Option<Wait>,
    /// The temporary change that it makes, until a later step undoes it.
    pub leaves: Option<TemporaryChange>,
    /// Whether it undoes the temporary change of an earlier step.
    pub releases: bool,
}

impl ActionStep {
    pub(super) fn is_patch(&self) -> bool {
        !self.argv.payload().is_empty()
    }

    /// The purpose with the node that runs the command, unless it names that node already.
    pub fn description_on(&self, node: &NodeName) -> String {
        let is_named = self.named_node.as_ref() == Some(node);
        if is_named { self.description.clone() } else { format!("{} (via {node})", self.description) }
    }
}

/// Where a step runs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StepNode {
    /// On the best connected node.
    Asked,
    /// On this node, since the command works only there.
    Node(NodeName),
}

/// When a step may run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Guard {
    /// If the configuration and these facts have not changed.
    Unchanged(Vec<FactKey>),
    /// If these states hold, whatever else has changed. A step whose effect exists already is skipped.
    Holds(Vec<Expect>),
    /// Always, also after a failure or a cancel: it undoes something.
    Always,
}

/// What to wait for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Wait {
    /// The goal as text: `until web runs on ha-node-2`.
    pub description: String,
    /// The states, all of them.
    pub until: Vec<Expect>,
    /// The shortest duration: some states look the same before the command takes effect.
    pub at_least: Duration,
    /// The timeout. A running resync or verify does not count.
    pub at_most: Duration,
    /// The result of a cancel.
    pub cancel_leaves: String,
}

impl ActionPlan {
    /// The step that sends a change of the configuration; `None`: it is another action.
    pub(super) fn patch_step(&self) -> Option<usize> {
        self.steps.iter().rposition(ActionStep::is_patch)
    }

    /// Whether it stops a resource in order to delete it.
    pub(super) fn deletes(&self, id: &ResourceId) -> bool {
        self.intent.prepared_edit().is_some_and(|edit| edit.stops.iter().any(|stop| stop.resource == *id))
    }

    /// The names of the consequences that the operator must confirm.
    pub fn consequences(&self) -> BTreeSet<String> {
        self.remarks.iter().filter_map(Remark::consequence).map(ToString::to_string).collect()
    }

    /// What the name to type stands for, if the title has another: that of the copy to keep after a split brain.
    pub fn meaning_of_name(&self) -> Option<String> {
        if !self.consequences().is_empty() {
            return Some("runs only if you type the name of this consequence".to_owned());
        }
        matches!(self.intent, Intent::Resolve { .. })
            .then(|| format!("{} is the node that loses its changes", self.confirmation.name))
    }

    /// Whether the action targets a resource, or a group or clone that contains it.
    pub(super) fn is_about(&self, id: &ResourceId, situation: Situation<'_>) -> bool {
        self.about.iter().any(|about| concerns(situation, about, id))
    }

    /// The commands, in order.
    pub fn commands(&self) -> impl Iterator<Item = &Argv> {
        self.steps.iter().map(|step| &step.argv)
    }

    /// The plan with one more remark, which may require a stronger confirmation.
    #[must_use]
    pub fn with(mut self, remark: Remark) -> Self {
        if remark.raises_danger() {
            self.confirmation.danger = self.confirmation.danger.raised();
        }
        self.remarks.push(remark);
        self.remarks.sort_by_key(|remark| core::cmp::Reverse(remark.level));
        self
    }

    /// The plan, completed from the configuration: the target role to restore after a restart or a demotion. If the
    /// configuration is unknown, the one in the status stays.
    #[must_use]
    pub(crate) fn with_configuration(mut self, skeleton: &Skeleton) -> Self {
        if skeleton.resources.is_empty() {
            return self;
        }
        if let Undo::By(Intent::PutBack { resource, role }) = &mut self.undo {
            *role = skeleton.own_meta(resource, TARGET_ROLE).cloned();
        }
        let Intent::Restart(resource) = &self.intent else { return self };
        let before = skeleton.own_meta(resource, TARGET_ROLE);
        for step in &mut self.steps {
            if step.releases && matches!(step.effect[..], [Expect::ToldToStop(..)]) {
                step.argv = native::meta(resource, TARGET_ROLE, before.map(|value| &**value));
            }
            if let Some(TemporaryChange::TargetRole { before: kept, .. }) = &mut step.leaves {
                *kept = before.cloned();
            }
        }
        self
    }
}
