//! The cluster file as release 0.2.0 has it, without `[packages]`, and the released functions that take or return it.
#![expect(missing_docs, reason = "the fields are those of the working type")]

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::provision::draft::{Draft as WorkingDraft, ServiceDraft as WorkingService};
use crate::provision::spec::Spec as WorkingSpec;
use crate::provision::{
    CorosyncDraft, DrbdDraft, Facts, FailoverDraft, FenceDraft, FencingDraft, MachinesDraft, NodeDraft, SbdDraft, Spec,
    SpecError, VolumeDraft, describe_cluster,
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

    /// Leaves out what has no field.
    fn part_of(draft: WorkingDraft) -> Self {
        Self {
            name: draft.name,
            adopted: draft.adopted,
            machines: draft.machines,
            nodes: draft.nodes,
            volumes: draft.volumes,
            services: draft.services.into_iter().map(ServiceDraft::part_of).collect(),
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
        whole(Self::part_of(draft.clone()), &draft, "file")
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
            services: draft.services.into_iter().map(Into::into).collect(),
            failover: draft.failover,
            corosync: draft.corosync,
            fencing: draft.fencing,
            fences: draft.fences,
            sbd: draft.sbd,
            drbd: draft.drbd,
            other: draft.other,
            packages: None,
            completion: None,
        }
    }
}

/// A service that runs on the node with the mounted volume.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "WorkingService", try_from = "WorkingService")]
pub struct ServiceDraft {
    /// Its volume; needed if there are several.
    pub volume: Option<String>,
    /// The service address with its prefix length: `192.168.122.230/24`.
    pub address: Option<String>,
    /// systemd units, in the order of their start.
    pub units: Vec<String>,
    /// The packages of these units.
    pub packages: Vec<String>,
    /// The timeout for starting and stopping its file system, address and units, in seconds.
    pub timeout: Option<u32>,
}

impl ServiceDraft {
    /// Leaves out what has no field.
    fn part_of(service: WorkingService) -> Self {
        let WorkingService { volume, address, units, packages, timeout, .. } = service;
        Self { volume, address, units, packages, timeout }
    }
}

impl TryFrom<WorkingService> for ServiceDraft {
    type Error = SpecError;

    fn try_from(service: WorkingService) -> Result<Self, SpecError> {
        whole(Self::part_of(service.clone()), &service, "service")
    }
}

impl From<ServiceDraft> for WorkingService {
    fn from(ServiceDraft { volume, address, units, packages, timeout }: ServiceDraft) -> Self {
        Self { volume, address, units, packages, timeout, ..Self::default() }
    }
}

/// A released value, unless it has lost something of the working one.
fn whole<Released: Clone + Into<Working>, Working: PartialEq>(
    released: Released,
    working: &Working,
    key: &str,
) -> Result<Released, SpecError> {
    if released.clone().into() == *working {
        return Ok(released);
    }
    let why = "`Draft` has no field for one of its keys: use `Spec::parse`".to_owned();
    Err(SpecError { key: key.to_owned(), node: String::new(), why })
}

/// Describes a running cluster as a cluster file.
pub fn adopt(facts: &Facts) -> Draft {
    Draft::part_of(describe_cluster(facts))
}

impl Spec {
    /// Checks a draft, and reports everything that is wrong.
    pub fn of(draft: &Draft) -> Result<Self, Vec<SpecError>> {
        WorkingSpec::from_draft(&draft.clone().into()).map(Self::from_working)
    }
}
