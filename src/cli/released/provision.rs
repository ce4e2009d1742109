//! The tasks of `hatui provision` as release 0.3.0 has them.

use std::path::PathBuf;

use crate::cli::provision::Provision as WorkingProvision;
use crate::cli::{ClusterFile, UsedDisks};

/// A task of `hatui provision`.
#[derive(Debug, Clone)]
pub enum Provision {
    /// Write a commented example. Never overwrites a file.
    Init {
        /// File to write; `-`: standard output.
        file: PathBuf,
    },
    /// Write the file of a running cluster, and list what will break its next failover. Changes nothing on the nodes.
    Adopt {
        /// File to write; `-`: standard output, without the list.
        file: PathBuf,
    },
    /// Print what is wrong and what `apply` would do, and change nothing.
    Plan {
        /// Cluster file.
        file: ClusterFile,
        /// Print JSON, as described in docs/reference/json/provision.md.
        json: bool,
        /// Write the files of the plan and its parts of the CIB to this directory, without secrets, instead of printing it.
        /// Existing machines are read for that; machines that hatui makes need no connection.
        out: Option<PathBuf>,
        /// Disks that are not blank.
        disks: UsedDisks,
    },
    /// Do what `plan` prints, after a confirmation.
    Apply {
        /// Cluster file.
        file: ClusterFile,
        /// Do not ask for a confirmation.
        yes: bool,
        /// Do not test the failover of a new cluster.
        no_proof: bool,
        /// Disks that are not blank.
        disks: UsedDisks,
        /// Rebuild this dead node on a new machine or disk, with the data of the other node. Its old virtual machine is deleted; its data disk after the resync.
        replace: Option<String>,
    },
    /// Test the failover: move the service, fence nodes, cut power and links. The service is interrupted several times.
    Test {
        /// Cluster file.
        file: ClusterFile,
        /// Confirm with the name of the cluster.
        confirm: Option<String>,
        /// Run only these parts, separated by commas. `fence` stands for both fencings.
        only: Vec<String>,
        /// Also write the report to this file, as Markdown.
        report: Option<PathBuf>,
        /// Print JSON, as described in docs/reference/json/provision.md.
        json: bool,
    },
    /// Remove what hatui made. Data stays, unless --delete-data names its volume.
    Destroy {
        /// Cluster file.
        file: ClusterFile,
        /// Confirm with the name of the cluster.
        confirm: Option<String>,
        /// Also delete the data of this volume.
        delete_data: Vec<String>,
    },
}

impl Provision {
    /// `None`: there is no variant for the task.
    pub(super) fn of(task: WorkingProvision) -> Option<Self> {
        Some(match task {
            WorkingProvision::Complete(_) => return None,
            WorkingProvision::Init { file } => Self::Init { file },
            WorkingProvision::Adopt { file } => Self::Adopt { file },
            WorkingProvision::Plan { file, json, out, disks, .. } => Self::Plan { file, json, out, disks },
            WorkingProvision::Apply { file, yes, no_proof, disks, replace } => {
                Self::Apply { file, yes, no_proof, disks, replace }
            }
            WorkingProvision::Test { file, confirm, only, report, json } => {
                Self::Test { file, confirm, only, report, json }
            }
            WorkingProvision::Destroy { file, confirm, delete_data } => Self::Destroy { file, confirm, delete_data },
        })
    }

    pub(crate) fn working(&self) -> WorkingProvision {
        match self.clone() {
            Self::Init { file } => WorkingProvision::Init { file },
            Self::Adopt { file } => WorkingProvision::Adopt { file },
            Self::Plan { file, json, out, disks } => WorkingProvision::Plan { file, json, out, disks, details: false },
            Self::Apply { file, yes, no_proof, disks, replace } => {
                WorkingProvision::Apply { file, yes, no_proof, disks, replace }
            }
            Self::Test { file, confirm, only, report, json } => {
                WorkingProvision::Test { file, confirm, only, report, json }
            }
            Self::Destroy { file, confirm, delete_data } => WorkingProvision::Destroy { file, confirm, delete_data },
        }
    }
}
