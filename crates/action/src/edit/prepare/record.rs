//! The changes that hatui has sent. Each is stored before its patch is sent, so that it can be undone after a crash too.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::edit::action_record::RecordedCluster;
use crate::model::CibVersion;
use crate::model::tools::cib::{CibDocument, CibEdit, HiddenPairs};
use crate::wire::{Exit, Stamp};

/// The exit code of `cibadmin --patch` if the epoch has risen.
const OUTDATED: u8 = 103;
/// Its exit code if the result violates the schema.
const INVALID: u8 = 78;

/// One change. Its serialized form has no secrets.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EditRecord {
    /// When it was confirmed, in microseconds since 1970. This identifies it.
    pub at: u64,
    /// The option `cluster-name`.
    cluster: String,
    /// The nodes, since many clusters have the same name.
    nodes: Vec<String>,
    pub title: String,
    /// The change that it undoes.
    pub(crate) undoes: Option<u64>,
    pub result: PatchResult,
    pub(crate) edit: CibEdit,
    /// The epoch that its patch leads to.
    pub(super) epoch: Option<RecordedEpoch>,
    /// The ids of the pairs that this or an earlier change has filled from `env:` or `prompt:`, and whose names show no secret.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(super) hidden_pairs: BTreeSet<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct RecordedEpoch {
    admin: u64,
    number: u64,
}

impl EditRecord {
    /// Its action has raised the epoch once more before its patch.
    pub(crate) fn postpone(&mut self) {
        if let Some(epoch) = &mut self.epoch {
            epoch.number = epoch.number.saturating_add(1);
        }
    }
}

impl RecordedEpoch {
    pub(super) fn of(version: CibVersion) -> Self {
        Self { admin: version.admin_epoch, number: version.epoch }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum PatchResult {
    /// The patch may have been sent. The configuration tells whether it took effect.
    Unknown,
    Applied,
    Refused,
}

impl PatchResult {
    pub fn of(exit: &Exit) -> Self {
        match exit {
            Exit::Code(0) => Self::Applied,
            Exit::Code(OUTDATED | INVALID) | Exit::NotStarted(_) => Self::Refused,
            _ => Self::Unknown,
        }
    }

    /// Why an exit code means that a patch had no effect; `None`: it does not.
    pub(crate) fn refusal(code: u8) -> Option<&'static str> {
        match code {
            OUTDATED => Some("patch refused, because the configuration has changed since the preview"),
            INVALID => Some("patch refused by the schema"),
            _ => None,
        }
    }
}

impl EditRecord {
    pub(super) fn new(title: String, undoes: Option<u64>, old: &CibDocument, new: &CibDocument) -> Self {
        Self {
            at: 0,
            cluster: cluster_name(new).to_owned(),
            nodes: node_names(new).map(str::to_owned).collect(),
            title,
            undoes,
            result: PatchResult::Unknown,
            edit: CibEdit::between(old, new),
            epoch: None,
            hidden_pairs: BTreeSet::new(),
        }
    }

    pub(super) fn hide_pairs(&mut self, ids: BTreeSet<String>) {
        self.edit.hide_pairs(&ids, &BTreeSet::new());
        self.hidden_pairs = ids;
    }

    /// Hides what earlier changes have hidden. The cluster returns such a value as plain text, so a change that replaces, moves or
    /// deletes it would store it.
    pub fn hide_as_in(&mut self, earlier: Vec<Self>) {
        let of_cluster = earlier.into_iter().filter(|record| record.cluster == self.cluster && record.at != self.at);
        let ids: BTreeSet<_> = of_cluster.flat_map(|record| record.hidden_pairs).collect();
        self.edit.hide_pairs(&self.hidden_pairs, &ids);
        self.hidden_pairs.extend(ids);
    }

    pub fn hidden(&self) -> HiddenPairs {
        let mut pairs = HiddenPairs::default();
        pairs.add(&self.cluster, &self.hidden_pairs);
        pairs
    }

    pub(crate) fn confirmed_at(&self, now: Stamp) -> Self {
        Self { at: now.micros(), ..self.clone() }
    }

    pub fn is_undo(&self) -> bool {
        self.undoes.is_some()
    }

    pub fn place(&self) -> RecordedCluster {
        RecordedCluster { cluster: self.cluster.clone(), nodes: self.nodes.clone(), entry: None }
    }

    pub(super) fn is_of(&self, cib: &CibDocument) -> bool {
        is_cluster(cib, &self.cluster, &self.nodes)
    }

    pub fn took_effect(&self, cib: &CibDocument) -> bool {
        match self.result {
            PatchResult::Applied => true,
            PatchResult::Refused => false,
            // If neither state is there, it counts as made. Its undo is then refused with the difference.
            PatchResult::Unknown => self.edit.is_in_effect(cib) || self.edit.apply(cib).is_err(),
        }
    }
}

/// Many clusters have the same name, so one node must be the same too.
pub(super) fn is_same_cluster(one: &CibDocument, other: &CibDocument) -> bool {
    is_cluster(other, cluster_name(one), &node_names(one).collect::<Vec<_>>())
}

fn is_cluster(cib: &CibDocument, name: &str, nodes: &[impl AsRef<str>]) -> bool {
    name == cluster_name(cib) && node_names(cib).any(|node| nodes.iter().any(|own| own.as_ref() == node))
}

fn cluster_name(cib: &CibDocument) -> &str {
    cib.root().option("cluster-name").unwrap_or_default()
}

fn node_names(cib: &CibDocument) -> impl Iterator<Item = &str> {
    cib.root().in_section("nodes", "node").map(|node| node.get("uname"))
}
