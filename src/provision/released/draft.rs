//! The cluster file as release 0.2.0 has it, without `[packages]`, and the released functions that take or return it.
#![expect(missing_docs, reason = "the fields are those of the working type")]

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::provision::draft::Draft as WorkingDraft;
use crate::provision::{
    CorosyncDraft, DrbdDraft, Facts, FailoverDraft, FenceDraft, FencingDraft, MachinesDraft, NodeDraft, SbdDraft,
    ServiceDraft, Spec, SpecError, VolumeDraft, describe_cluster,
};

/// The cluster file, with a field for each of its tables except `[packages]`. Missing values have defaults.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "WorkingDraft", try_from = "WorkingDraft")]
pub struct Draft {
    pub name: String,
    pub adopted: bool,
    pub machines: Option<MachinesDraft>,
    pub nodes: Vec<NodeDraft>,
    pub volumes: Vec<VolumeDraft>,
    pub services: Vec<ServiceDraft>,
    pub failover: Option<FailoverDraft>,
    pub corosync: Option<CorosyncDraft>,
    pub fencing: Option<FencingDraft>,
    pub fences: Vec<FenceDraft>,
    pub sbd: Option<SbdDraft>,
    pub drbd: Option<DrbdDraft>,
    pub other: BTreeMap<String, String>,
}

impl Draft {
    /// Parses the text of a cluster file. A file with `[packages]` is an error; [`Spec::parse`] reads it.
    pub fn parse(text: &str) -> Result<Self, SpecError> {
        WorkingDraft::parse(text)?.try_into()
    }

    /// The text of the cluster file. A secret that was typed in place of a reference is left out.
    pub fn text(&self) -> String {
        WorkingDraft::from(self.clone()).text()
    }

    fn without_packages(draft: WorkingDraft) -> Self {
        Self {
            name: draft.name,
            adopted: draft.adopted,
            machines: draft.machines,
            nodes: draft.nodes,
            volumes: draft.volumes,
            services: draft.services,
            failover: draft.failover,
            corosync: draft.corosync,
            fencing: draft.fencing,
            fences: draft.fences,
            sbd: draft.sbd,
            drbd: draft.drbd,
            other: draft.other,
        }
    }
}

impl TryFrom<WorkingDraft> for Draft {
    type Error = SpecError;

    fn try_from(draft: WorkingDraft) -> Result<Self, SpecError> {
        if draft.packages.is_some() {
            let why = "`Draft` has no field for this table: use `Spec::parse`".to_owned();
            return Err(SpecError { key: "packages".to_owned(), node: String::new(), why });
        }
        Ok(Self::without_packages(draft))
    }
}

impl From<Draft> for WorkingDraft {
    fn from(draft: Draft) -> Self {
        Self {
            name: draft.name,
            adopted: draft.adopted,
            machines: draft.machines,
            nodes: draft.nodes,
            volumes: draft.volumes,
            services: draft.services,
            failover: draft.failover,
            corosync: draft.corosync,
            fencing: draft.fencing,
            fences: draft.fences,
            sbd: draft.sbd,
            drbd: draft.drbd,
            other: draft.other,
            packages: None,
        }
    }
}

/// Describes a running cluster as a cluster file.
pub fn adopt(facts: &Facts) -> Draft {
    Draft::without_packages(describe_cluster(facts))
}

impl Spec {
    /// Checks a draft, and reports everything that is wrong.
    pub fn of(draft: &Draft) -> Result<Self, Vec<SpecError>> {
        Self::from_draft(&draft.clone().into())
    }
}
