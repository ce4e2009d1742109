//! What SBD's settings and disks mean for a fencing. `fence_sbd` writes a message to the disks, and waits `msgwait` for the reset.

use crate::model::chain::agents::sbd::is_disk_agent;
use crate::model::units::joined;
use crate::model::{Cluster, ConfiguredTimes, Fix, NodeName, ResourceId, Text, argv, fix};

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
    pub(super) fn description(&self) -> String {
        match self {
            Self::LostDisks { user, paths } => format!("{user} cannot read the SBD disk {}", joined(paths, ", ")),
            Self::Timeout { device, timeout_s, msgwait_s, .. } => {
                format!("{device} times out after {timeout_s} s, but SBD waits {msgwait_s} s (msgwait)")
            }
        }
    }

    pub(super) fn fix(&self) -> Fix {
        match self {
            Self::LostDisks { user, paths } => paths.first().map(|path| restore_disk(user, path)).unwrap_or_default(),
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

impl Cluster {
    /// `None`: the device does not use SBD's disks, or nothing is known against it.
    pub(super) fn sbd_obstacle(&self, device: &ResourceId, user: &NodeName) -> Option<SbdObstacle> {
        let report = &self.views().values().find(|view| view.name() == Some(user))?.machine.sbd;
        let mut parts = self.state().status.as_ref().filter(|_| !report.disks.is_empty())?.primitives();
        parts.find(|part| part.id == *device && is_disk_agent(&part.agent))?;
        if report.lacks_majority() {
            let paths = report.lost_disks().map(|(path, _)| path.clone()).collect();
            return Some(SbdObstacle::LostDisks { user: user.clone(), paths });
        }
        let msgwait_s = report.headers().map(|(_, header)| header.msgwait_s).max()?;
        let timeout_s = self.readiness().timeouts()?.fencings.get(device)?.as_secs();
        let parameter = ConfiguredTimes::fencing_parameter(self.option("stonith-action").map(Text::as_str));
        (timeout_s <= msgwait_s.into()).then(|| SbdObstacle::Timeout {
            device: device.clone(),
            parameter,
            timeout_s,
            msgwait_s,
        })
    }
}
