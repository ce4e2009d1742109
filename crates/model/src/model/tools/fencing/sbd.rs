//! What SBD's settings and disks mean for a fencing. `fence_sbd` writes a message to the disks, and waits `msgwait` for the reset.

use crate::model::values::fixes::{Fix, argv, fix};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::model::values::units::joined;

/// SBD's default for `SBD_WATCHDOG_TIMEOUT`.
pub(crate) const DEFAULT_WATCHDOG_S: u32 = 5;

/// What one node has of SBD.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct SbdReport {
    /// `None`: the node has no settings that the user may read.
    pub watchdog_s: Option<u32>,
    /// Whether the node stays out after a fencing until its slot is cleared.
    pub(crate) needs_clear_slot: bool,
    pub disks: Vec<SbdDisk>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SbdDisk {
    pub path: Text,
    /// `None`: the user may not read it. `Err`: SBD cannot, with its message.
    pub header: Option<Result<SbdHeader, Text>>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SbdHeader {
    pub(crate) uuid: Option<Text>,
    pub watchdog_s: u32,
    pub msgwait_s: u32,
    /// The nodes whose slots have an order to reset or to power off.
    pub(crate) fenced: Vec<NodeName>,
}

/// Why a node cannot fence with SBD's disks.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SbdObstacle {
    LostDisks {
        user: NodeName,
        paths: Vec<Text>,
    },
    /// Pacemaker gives up before the message counts as delivered.
    Timeout {
        device: ResourceId,
        parameter: &'static str,
        timeout_s: u64,
        msgwait_s: u32,
    },
}

impl SbdReport {
    pub fn headers(&self) -> impl Iterator<Item = (&Text, &SbdHeader)> {
        self.disks.iter().filter_map(|disk| Some((&disk.path, disk.header.as_ref()?.as_ref().ok()?)))
    }

    /// The disks that cannot be read, each with SBD's message.
    pub(crate) fn lost_disks(&self) -> impl Iterator<Item = (&Text, &Text)> {
        self.disks.iter().filter_map(|disk| Some((&disk.path, disk.header.as_ref()?.as_ref().err()?)))
    }

    /// A message must reach more than half of the disks.
    pub(crate) fn lacks_majority(&self) -> bool {
        !self.disks.is_empty() && 2 * self.lost_disks().count() >= self.disks.len()
    }
}

impl SbdObstacle {
    pub(crate) fn description(&self) -> String {
        match self {
            Self::LostDisks { user, paths } => format!("{user} cannot read the SBD disk {}", joined(paths, ", ")),
            Self::Timeout { device, timeout_s, msgwait_s, .. } => {
                format!("{device} times out after {timeout_s} s, but SBD waits {msgwait_s} s (msgwait)")
            }
        }
    }

    pub(crate) fn fix(&self) -> Fix {
        match self {
            Self::LostDisks { user, paths } => paths.first().map_or_default(|path| restore_disk(user, path)),
            Self::Timeout { device, parameter, msgwait_s, .. } => {
                let timeout = format!("{}s", u64::from(*msgwait_s) * 3 / 2);
                let command = argv!["crm_resource", "-r", device, "-p", parameter, "-v", timeout];
                Fix::edit(argv!["stonith", "update", device, format!("{parameter}={timeout}")], command)
            }
        }
    }
}

pub(in crate::model) fn restore_disk(node: &NodeName, path: &Text) -> Fix {
    fix!["bring the disk back; check it with: ", Fix::at_prompt(node, argv!["sbd", "-d", path, "dump"])]
}
