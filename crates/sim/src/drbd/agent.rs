//! The agent `ocf:linbit:drbd`, and the agent of a file system on its device.

use core::time::Duration;

use super::replication::{SimConnectionState, SimDiskState};
use super::roles::{DrbdError, Promotion};
use crate::answers;
use crate::pacemaker::status::{AgentTask, FinishedOperation, Instance, Ix, SimRole};
use crate::world::{SimEvent, World};

/// `wfc_timeout`: how long a start waits for the peers.
const WAIT_FOR_PEERS: Duration = Duration::from_secs(5);

/// A promotion that is refused takes this long, to slow down the loop of recoveries.
const FAILED_PROMOTION: Duration = Duration::from_secs(15);

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum AgentResult {
    Done,
    /// With the exit reason.
    Failed(String),
    /// It retries until its timeout.
    Retries,
}

impl World {
    fn disk_of_agent(&self, rsc: &str) -> Option<usize> {
        self.disks.iter().position(|disk| disk.agent.as_ref().is_some_and(|agent| agent.primitive == rsc))
    }

    /// A start attaches the disk at once. Its notification makes the running instances adjust theirs.
    pub(crate) fn begin_drbd_start(&mut self, node: Ix, rsc: &str) {
        let Some(index) = self.disk_of_agent(rsc).filter(|index| !self.disks[*index].is_lenient()) else { return };
        for end in self.disks[index].ends() {
            let machine = &self.machines[self.disks[index].copies[end].node];
            let is_notified = machine.pacemaker && machine.partition == self.machines[node].partition;
            if is_notified && machine.lrm.get(rsc).is_some_and(Instance::is_active) {
                self.adjust(index, end);
            }
        }
        self.drbd_changed(index);
    }

    /// Tries to end an operation that has run for this long. One that does not concern DRBD is done.
    pub(crate) fn run_storage_agent(&mut self, node: Ix, rsc: &str, task: AgentTask, waited: Duration) -> AgentResult {
        if let Some(index) = self.disks.iter().position(|disk| disk.filesystem.as_deref() == Some(rsc)) {
            return self.run_filesystem_agent(index, node, task);
        }
        let Some(index) = self.disk_of_agent(rsc) else { return AgentResult::Done };
        let disk = self.disk(index);
        match disk.end(node) {
            Some(end) if disk.is_lenient() => self.run_lenient_agent(index, end, task),
            Some(end) => self.run_drbd_agent(index, end, task, waited),
            None if disk.is_lenient() || task == AgentTask::Stop => AgentResult::Done,
            None => AgentResult::Failed(format!(
                "DRBD resource {} not found in configuration file /etc/drbd.conf.",
                disk.spec.name
            )),
        }
    }

    fn run_drbd_agent(&mut self, index: usize, end: usize, task: AgentTask, waited: Duration) -> AgentResult {
        let disk = &self.disks[index];
        let misses_peer =
            disk.others(end).any(|peer| disk.copies[end].peers[peer].connection == SimConnectionState::Connecting);
        let result = match task {
            AgentTask::Start if misses_peer && waited < WAIT_FOR_PEERS => return AgentResult::Retries,
            AgentTask::Start | AgentTask::Demote => self.demote(index, end),
            AgentTask::Stop => self.take_down(index, end),
            AgentTask::Promote => self.promote(index, end, Promotion::ByAgent(waited)),
            AgentTask::Monitor => Ok(()),
        };
        self.drbd_changed(index);
        match result {
            Ok(()) => AgentResult::Done,
            Err(DrbdError::NoGoodData) if task == AgentTask::Promote && waited >= FAILED_PROMOTION => {
                AgentResult::Failed("Refusing to be promoted to Primary without access to UpToDate data".to_owned())
            }
            Err(_) => AgentResult::Retries,
        }
    }

    /// It waits for nothing, and only a promotion can fail.
    fn run_lenient_agent(&mut self, index: usize, end: usize, task: AgentTask) -> AgentResult {
        let copy = &mut self.disks[index].copies[end];
        let mut result = Ok(());
        match task {
            AgentTask::Start => {
                copy.up = true;
                copy.peers.iter_mut().for_each(|peer| peer.connection = SimConnectionState::Connecting);
                self.soon(700, SimEvent::DrbdConnect(index));
            }
            AgentTask::Stop => result = self.take_down(index, end),
            AgentTask::Promote => result = self.promote(index, end, Promotion::ByHand),
            AgentTask::Demote => copy.primary = false,
            AgentTask::Monitor => {}
        }
        self.wake_drbd_watchers(index);
        match result {
            Ok(()) => AgentResult::Done,
            Err(error) => AgentResult::Failed(format!("{}: {}", self.disks[index].spec.name, error.message())),
        }
    }

    /// Mounting and unmounting write to the device, so they hang while its writes do.
    fn run_filesystem_agent(&mut self, index: usize, node: Ix, task: AgentTask) -> AgentResult {
        let disk = &self.disks[index];
        let Some(end) = disk.end(node).filter(|_| !disk.is_lenient()) else { return AgentResult::Done };
        if task == AgentTask::Stop && !self.is_mounted(index, end) {
            return AgentResult::Done;
        }
        if self.writes_hang(index, end) {
            return AgentResult::Retries;
        }
        if task == AgentTask::Stop && disk.copies[end].is_busy {
            let mount = disk.filesystem.as_deref().and_then(|id| self.configured(id));
            if mount.is_some_and(|(_, member)| member.pair("force_unmount") == Some("false")) {
                return AgentResult::Retries;
            }
            self.disks[index].copies[end].is_busy = false;
        }
        if self.disks[index].accepts_writes(end) {
            self.disks[index].prepare_write(end);
            // The agent ends each mount of its device.
            self.disks[index].copies[end].is_mounted_by_hand &= task != AgentTask::Stop;
        } else if task == AgentTask::Start {
            return AgentResult::Failed(format!("Couldn't mount device [/dev/drbd{}]", self.disks[index].spec.minor));
        }
        AgentResult::Done
    }

    /// The promotion score that the DRBD agent sets on a node, with `adjust_master_score="0 10 1000 10000"`.
    pub(crate) fn drbd_score(&self, node: Ix, name: &str) -> Option<&'static str> {
        let disk = &self.disks[self.disk_named(name)?];
        let end = disk.end(node).filter(|end| disk.has_quorum(*end))?;
        let copy = &disk.copies[end];
        match copy.data {
            SimDiskState::UpToDate if disk.is_lenient() => Some("10000"),
            SimDiskState::Outdated if disk.is_lenient() => None,
            _ if !copy.up => None,
            SimDiskState::UpToDate if copy.primary || disk.unknown_to(end).next().is_none() => Some("10000"),
            SimDiskState::UpToDate => Some("1000"),
            _ => disk.has_good_data(end).then_some("10"),
        }
    }

    pub(crate) fn has_primary_peer(&self, node: Ix, name: &str) -> bool {
        let Some(disk) = self.disk_named(name).map(|index| &self.disks[index]) else { return false };
        disk.end(node).is_some_and(|end| disk.seen_by(end).any(|peer| disk.copies[peer].primary))
    }

    /// Probes the copies of a node that have no history, and plans the monitor of those that someone has changed.
    pub(crate) fn inspect_copies(&mut self, node: Ix) {
        if !self.machines[node].has_joined {
            return;
        }
        for index in 0..self.disks.len() {
            let disk = &self.disks[index];
            let Some(end) = disk.end(node).filter(|_| !disk.is_lenient()) else { continue };
            let Some(rsc) = disk.agent.as_ref().map(|agent| agent.primitive.clone()) else { continue };
            let role = disk.copies[end].role();
            if !self.machines[node].lrm.contains_key(&rsc) {
                self.record_probe(node, &rsc, role);
            } else if self.has_unexpected_role(node, &rsc) {
                let interval = u64::from(self.monitor_interval(&rsc, SimRole::Unpromoted));
                let wait = self.rng.between(200, interval.max(400));
                self.after(wait, SimEvent::Monitor(node, rsc));
            }
        }
    }

    fn record_probe(&mut self, node: Ix, rsc: &str, role: SimRole) {
        let machine = &mut self.machines[node];
        machine.calls += 1;
        let last = Some(FinishedOperation::monitor(machine.calls, role, 0, self.now, 120));
        machine.lrm.insert(rsc.to_owned(), Instance { role, last, ..Instance::default() });
        self.update_agent_attributes(node, rsc);
        self.publish(node, rsc);
    }

    /// Whether a recurring monitor would find a copy in another role than Pacemaker gave it.
    pub(crate) fn has_unexpected_role(&self, node: Ix, rsc: &str) -> bool {
        let Some(disk) = self.disk_of_agent(rsc).map(|index| &self.disks[index]) else { return false };
        let Some(end) = disk.end(node).filter(|_| !disk.is_lenient()) else { return false };
        let Some(instance) = self.machines[node].lrm.get(rsc) else { return false };
        let Some(partition) = answers::pacemaker(self, node) else { return false };
        let is_in_maintenance = partition.configuration.option("maintenance-mode") == Some("true")
            || partition.configuration.node_is(self.name(node), "maintenance");
        let is_monitored = instance.role != SimRole::Stopped && instance.pending.is_none() && !instance.failed;
        is_monitored && !is_in_maintenance && instance.role != disk.copies[end].role()
    }
}
