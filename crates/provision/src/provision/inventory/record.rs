//! `/etc/hatui/cluster.json` on a node: what hatui made there.

use serde::{Deserialize, Serialize};

use crate::format::NODE_RECORD;
use crate::provision::Machine;

/// The path of the record.
pub(in crate::provision) const RECORD: &str = "/etc/hatui/cluster.json";

/// The record.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(in crate::provision) struct NodeRecord {
    /// The version of the format.
    pub(in crate::provision) version: u64,
    /// The name of the cluster.
    pub(in crate::provision) cluster: String,
    /// The id of the cluster; `None`: written by release 0.1.0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(in crate::provision) id: Option<String>,
    /// The name of the node.
    pub(in crate::provision) node: String,
    /// Who created the cluster: `hatui`.
    pub(in crate::provision) created: String,
    /// The packages that hatui installed.
    pub(in crate::provision) packages: Vec<String>,
    /// The disks of replicated volumes.
    pub(in crate::provision) disks: Vec<RecordedDisk>,
    /// The failover test: `due`, or the time when it passed.
    pub(in crate::provision) proof: String,
}

/// The disk of a volume.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(in crate::provision) struct RecordedDisk {
    /// The name of the volume.
    pub(in crate::provision) volume: String,
    /// The path of the disk.
    pub(in crate::provision) path: String,
    /// Its serial number; empty if it has none.
    pub(in crate::provision) serial: String,
}

impl NodeRecord {
    /// The record on a machine; `None`: there is none that this release can read.
    pub(in crate::provision) fn of(machine: &Machine) -> Option<Self> {
        serde_json::from_str(machine.text(RECORD)?)
            .ok()
            .filter(|record: &Self| NODE_RECORD.check(record.version).is_ok())
    }

    /// The text of the file.
    pub(in crate::provision) fn text(&self) -> String {
        serde_json::to_string_pretty(self).unwrap_or_default() + "\n"
    }
}
