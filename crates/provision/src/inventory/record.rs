//! `/etc/hatui/cluster.json` on a node: what hatui made there.

use serde::{Deserialize, Serialize};

use crate::Machine;
use crate::format::NODE_RECORD;

/// The path of the record.
pub(crate) const RECORD: &str = "/etc/hatui/cluster.json";

/// The record.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct NodeRecord {
    /// The version of the format.
    pub(crate) version: u64,
    /// The name of the cluster.
    pub(crate) cluster: String,
    /// The id of the cluster; `None`: written by release 0.1.0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) id: Option<String>,
    /// The name of the node.
    pub(crate) node: String,
    /// Who created the cluster: `hatui`.
    pub(crate) created: String,
    /// The packages that hatui installed.
    pub(crate) packages: Vec<String>,
    /// The disks of replicated volumes.
    pub(crate) disks: Vec<RecordedDisk>,
    /// The failover test: `due`, or the time when it passed.
    pub(crate) proof: String,
}

/// The disk of a volume.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct RecordedDisk {
    /// The name of the volume.
    pub(crate) volume: String,
    /// The path of the disk.
    pub(crate) path: String,
    /// Its serial number; empty if it has none.
    pub(crate) serial: String,
}

impl NodeRecord {
    /// The record on a machine; `None`: there is none that this release can read.
    pub(crate) fn of(machine: &Machine) -> Option<Self> {
        serde_json::from_str(machine.text(RECORD)?)
            .ok()
            .filter(|record: &Self| NODE_RECORD.check(record.version).is_ok())
    }

    /// The text of the file.
    pub(crate) fn text(&self) -> String {
        serde_json::to_string_pretty(self).unwrap_or_default() + "\n"
    }
}
