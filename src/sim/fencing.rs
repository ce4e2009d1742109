//! Fencing: requests, execution, results; power loss and boot of machines.

use core::time::Duration;

use super::status::{AgentTask, FenceAttempt, FenceState, Ix, NodeStatus, SimRole};
use super::world::{SimEvent, SimNode, World};

/// How many fence events are kept.
const HISTORY: usize = 100;

impl World {
    /// The DC requests fencing of all UNCLEAN nodes.
    pub(super) fn fence_unclean_nodes(&mut self, id: u64) {
        let now = self.now;
        let Some(partition) = self.partitions.get_mut(&id) else { return };
        let Some(dc) = partition.dc.filter(|_| partition.quorate && partition.configuration.has_fencing()) else {
            return;
        };
        for event in &mut partition.fences {
            // The node that requested it is lost, and its request with it.
            if event.state == FenceState::Pending && !partition.members.contains(&event.origin) {
                event.state = FenceState::Failed;
                event.at = now;
            }
        }
        let waiting = |target: &Ix| partition.fence_after.get(target).is_some_and(|until| *until > now);
        let is_pending = |target: &Ix| {
            partition.fences.iter().any(|event| event.state == FenceState::Pending && event.target == *target)
        };
        let unclean = partition.status.nodes.iter().filter(|(_, status)| status.unclean).map(|(node, _)| *node);
        let targets: Vec<Ix> = unclean.filter(|target| !waiting(target) && !is_pending(target)).collect();
        for target in targets {
            let pid = 1099 + 13 * dc as u64 + 211 * self.machines[dc].boot;
            self.begin_fencing(id, dc, target, ("reboot", format!("pacemaker-controld.{pid}")));
        }
    }

    /// Begins an attempt to fence `target`, and returns its number.
    pub(super) fn begin_fencing(
        &mut self,
        id: u64,
        origin: Ix,
        target: Ix,
        (action, client): (&'static str, String),
    ) -> u64 {
        let event = self.next_id();
        let device = self.scenario.fence.iter().find(|device| device.target == self.name(target));
        let Some(partition) = self.partitions.get(&id) else { return event };
        let delegate = device.and_then(|device| {
            let runs =
                partition.members.iter().find(|node| partition.status.role(&device.device, **node) != SimRole::Stopped);
            let able = |node: &&Ix| !partition.configuration.is_banned(&device.device, self.name(**node));
            runs.or_else(|| partition.members.iter().find(able)).copied()
        });
        let delay = match device {
            Some(device) if self.fence_broken.contains(&target) => device.takes_ms / 2 + 600,
            Some(device) => device.takes_ms + device.delay_ms,
            None => 1500,
        };
        if let Some(partition) = self.partitions.get_mut(&id) {
            if partition.fences.len() >= HISTORY {
                partition.fences.remove(0);
            }
            let (state, at) = (FenceState::Pending, self.now);
            partition.fences.push(FenceAttempt { id: event, target, origin, delegate, action, client, state, at });
        }
        let extra = self.rng.below(400);
        self.after(Duration::from_millis(delay + extra), SimEvent::Fenced(event, origin));
        self.touch(id);
        event
    }

    /// Why a fence device cannot be started.
    pub(super) fn device_start_error(&self, rsc: &str, task: AgentTask) -> Option<String> {
        let device = self.scenario.fence.iter().find(|device| device.device == rsc && task == AgentTask::Start)?;
        let broken = self.fence_broken.contains(&self.find(&device.target)?);
        broken.then(|| self.scenario.fails_with.get(rsc).cloned().unwrap_or_default())
    }

    /// The resource that is the fence device for a node.
    pub(super) fn device_of(&self, target: Ix) -> Option<String> {
        let device = self.scenario.fence.iter().find(|device| device.target == self.name(target));
        device.map(|device| device.device.clone())
    }

    /// The fence device for a node works again, and its failures are cleaned up.
    pub(super) fn repair_device(&mut self, target: Ix) {
        self.fence_broken.remove(&target);
        let Some(device) = self.device_of(target) else { return };
        for node in 0..self.machines.len() {
            let machine = &mut self.machines[node];
            machine.broken.remove(&device);
            let partition = machine.partition;
            let Some(instance) = machine.lrm.get_mut(&device).filter(|instance| instance.fail_count > 0) else {
                continue;
            };
            instance.forget_failures();
            self.publish(node, &device);
            if let Some(partition) = partition {
                self.soon(50, SimEvent::Schedule(partition));
            }
        }
    }

    /// Handles the end of an attempt to fence, on the node that requested it.
    pub(super) fn finish_fencing(&mut self, id: u64, origin: Ix) {
        let now = self.now;
        if self.machines[origin].frozen {
            self.after(Duration::from_secs(1), SimEvent::Fenced(id, origin));
            return;
        }
        let Some(partition_id) = self.machines[origin].partition else { return };
        let retry = Duration::from_secs(self.scenario.fence_retry_seconds);
        let Some(partition) = self.partitions.get_mut(&partition_id) else { return };
        let Some(event) = partition.fences.iter_mut().find(|e| e.id == id && e.state == FenceState::Pending) else {
            return;
        };
        let able = event.delegate.is_some_and(|d| partition.members.contains(&d) && self.machines[d].runs());
        let (target, action, is_manual) = (event.target, event.action, event.client.starts_with("stonith_admin"));
        let success = able && !self.fence_broken.contains(&target);
        event.state = if success { FenceState::Success } else { FenceState::Failed };
        event.at = now;
        if success {
            partition.fence_after.remove(&target);
            if !partition.members.contains(&target) {
                partition.status.nodes.insert(target, NodeStatus::default());
            } else if action != "on" {
                // From now on the loss of this node is expected.
                partition.status.node(target).expected_up = false;
            }
            self.switch_power(target, action);
            self.soon(250, SimEvent::Schedule(partition_id));
        } else {
            if !is_manual {
                partition.fence_after.insert(target, now + retry);
            }
            self.after(retry, SimEvent::Schedule(partition_id));
        }
        self.touch(partition_id);
        self.answer_fencing(id, target, success);
    }

    /// A machine loses its power.
    pub(super) fn power_off(&mut self, node: Ix) {
        let machine = &mut self.machines[node];
        let was_on = machine.powered;
        *machine = SimNode { boot: machine.boot + 1, calls: machine.calls, ..SimNode::default() };
        if was_on {
            self.drbd_power_lost(node);
            self.lose_streams(node);
            self.network_changed(true);
        }
    }

    pub(super) fn power_on(&mut self, node: Ix) {
        let machine = &mut self.machines[node];
        if !machine.powered {
            machine.powered = true;
            machine.boot += 1;
            let boot = machine.boot;
            self.soon(self.scenario.boot_seconds * 800, SimEvent::SshUp(node, boot));
        }
    }

    /// The machine, if it has not been powered on again since the event was planned.
    fn machine_at_boot(&mut self, node: Ix, boot: u64) -> Option<&mut SimNode> {
        Some(&mut self.machines[node]).filter(|machine| machine.boot == boot)
    }

    pub(super) fn ssh_up(&mut self, node: Ix, boot: u64) {
        let Some(machine) = self.machine_at_boot(node, boot) else { return };
        machine.ssh = true;
        self.soon(self.scenario.boot_seconds * 200, SimEvent::CorosyncUp(node, boot));
    }

    pub(super) fn corosync_up(&mut self, node: Ix, boot: u64) {
        if self.machine_at_boot(node, boot).is_some() {
            self.start_corosync(node);
            self.soon(2300, SimEvent::PacemakerUp(node, boot));
        }
    }

    pub(super) fn pacemaker_up(&mut self, node: Ix, boot: u64) {
        let Some(machine) = self.machine_at_boot(node, boot) else { return };
        machine.pacemaker = true;
        let partition = machine.partition;
        self.soon(1600, SimEvent::Joined(node));
        if let Some(id) = partition {
            self.wake_partition(id);
            let wait = self.partitions.get(&id).map_or(0, |partition| self.election_ms(&partition.members));
            self.soon(wait, SimEvent::Elect(id));
        }
    }

    /// Nodes that shut down and run no resource any more leave the ring.
    pub(super) fn remove_shut_down_nodes(&mut self, id: u64) {
        let Some(partition) = self.partitions.get(&id) else { return };
        let is_drained = |status: &NodeStatus| status.shutdown && status.active() == 0 && !status.busy();
        let leaving = partition.members.iter().filter(|node| partition.status.nodes.get(*node).is_some_and(is_drained));
        let leaving: Vec<Ix> = leaving.copied().collect();
        if leaving.is_empty() {
            return;
        }
        for node in leaving {
            self.end_pacemaker(id, node);
        }
        self.touch(id);
    }

    /// The cluster stack of a node is stopped cleanly.
    pub(super) fn stop_stack(&mut self, node: Ix) {
        let machine = &mut self.machines[node];
        if machine.runs_corosync() && machine.pacemaker {
            machine.leaving = true;
            let Some(id) = machine.partition else { return };
            if let Some(partition) = self.partitions.get_mut(&id) {
                partition.status.node(node).shutdown = true;
            }
            self.touch(id);
            self.soon(150, SimEvent::Schedule(id));
        }
    }

    /// Starts the cluster stack on a running node.
    pub(super) fn start_stack(&mut self, node: Ix) {
        let machine = &mut self.machines[node];
        if machine.powered && machine.ssh && !machine.corosync {
            machine.leaving = false;
            let boot = machine.boot;
            self.soon(900, SimEvent::CorosyncUp(node, boot));
        }
    }
}
