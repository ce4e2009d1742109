//! Fencing: requests, execution, results; power loss and boot of machines.

use core::time::Duration;

use super::status::{AgentTask, FenceAttempt, FenceState, Ix, NodeStatus, SimRole};
use crate::platform::PowerAction;
use crate::truth::FencingTruth;
use crate::world::{SimEvent, SimNode, World};

/// How many fence events are kept.
const HISTORY: usize = 100;

/// `msgwait` of SBD: after this time a node counts as fenced, whether it has read its message or not.
const SBD_WAIT_MS: u64 = 10_000;

impl NodeStatus {
    fn has_failed_stop(&self) -> bool {
        let mut operations = self.instances.values().filter_map(|instance| instance.last.as_ref());
        self.expected_up && operations.any(|last| last.task == AgentTask::Stop && last.rc != 0)
    }
}

impl World {
    /// The DC requests fencing of all UNCLEAN nodes. Without quorum it may fence only its own members, after a failed stop.
    pub(crate) fn fence_unclean_nodes(&mut self, id: u64) {
        let now = self.now;
        let Some(partition) = self.partitions.get_mut(&id) else { return };
        let Some(dc) = partition.dc.filter(|_| partition.configuration.has_fencing()) else {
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
        let unclean = partition
            .status
            .nodes
            .iter()
            .filter(|(_, status)| if status.unclean { partition.quorate } else { status.has_failed_stop() })
            .map(|(node, _)| *node);
        let targets: Vec<Ix> = unclean.filter(|target| !waiting(target) && !is_pending(target)).collect();
        for target in targets {
            let pid = 1099 + 13 * dc as u64 + 211 * self.machines[dc].boot;
            if self.partitions.get(&id).is_some_and(|partition| !partition.members.contains(&target)) {
                let reason = "peer is no longer part of the cluster";
                let text = format!("warning: Cluster node {} will be fenced: {reason}", self.name(target));
                self.write_line(dc, "pacemaker-schedulerd", text);
            }
            self.begin_fencing(id, dc, target, ("reboot", format!("pacemaker-controld.{pid}")));
        }
    }

    /// Begins an attempt to fence `target`, and returns its number.
    pub(crate) fn begin_fencing(
        &mut self,
        id: u64,
        origin: Ix,
        target: Ix,
        (action, client): (&'static str, String),
    ) -> u64 {
        let event = self.next_id();
        let request =
            format!("notice: Client {client} wants to fence ({action}) {} using any device", self.name(target));
        self.write_line(origin, "pacemaker-fenced", request);
        let device = self.scenario.fence.iter().find(|device| device.target == self.name(target));
        let Some(partition) = self.partitions.get(&id) else { return event };
        let delegate = device.and_then(|device| {
            let runs =
                partition.members.iter().find(|node| partition.status.role(&device.device, **node) != SimRole::Stopped);
            let able = |node: &&Ix| {
                self.machines[**node].pacemaker && !partition.configuration.is_banned(&device.device, self.name(**node))
            };
            runs.or_else(|| partition.members.iter().find(able)).copied()
        });
        let delegate = if self.needs_sbd(target) { Some(origin) } else { delegate };
        let delay = match device {
            _ if self.needs_sbd(target) => SBD_WAIT_MS,
            Some(device) if self.device_fails(target, PowerAction::named(action)) => device.takes_ms / 2 + 600,
            Some(device) => device.takes_ms + device.delay_ms,
            None => 1500,
        };
        let seconds =
            |text: Option<&str>| text.and_then(|text| text.trim_end_matches('s').parse::<u64>().ok()).unwrap_or(0);
        let active = |node: Ix| partition.status.nodes.get(&node).map_or(0, super::status::NodeStatus::active);
        // Also a dead node gets its head start.
        let has_priority = !partition.members.contains(&target) && active(target) > active(origin);
        let priority = if has_priority { seconds(partition.configuration.option("priority-fencing-delay")) } else { 0 };
        let resources = partition.configuration.child("resources").into_iter().flat_map(|all| &all.children);
        let mut own = resources.filter(|resource| resource.get("id") == device.map(|device| device.device.as_str()));
        let most_random = seconds(own.next().and_then(|resource| resource.pair("pcmk_delay_max")));
        let random = if most_random > 0 { self.rng.below(most_random) } else { 0 };
        let delay = delay + (priority + random) * 1000;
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

    fn device_fails(&self, target: Ix, action: PowerAction) -> bool {
        self.fence_broken.contains(&target) || !self.platform_obeys(target, action)
    }

    /// SBD is the last level: it fences a node that has no working power device.
    fn needs_sbd(&self, target: Ix) -> bool {
        self.scenario.sbd && (self.device_of(target).is_none() || self.device_fails(target, PowerAction::Reboot))
    }

    /// Carries out a fencing. SBD runs with Corosync, and has no effect on any other node.
    fn switch_power(&mut self, target: Ix, action: PowerAction) {
        let switched = if self.needs_sbd(target) {
            Some(target).filter(|node| self.machines[*node].corosync)
        } else {
            self.call_platform(target, action, false);
            self.plugged_node(target)
        };
        let Some(node) = switched else { return };
        if action != PowerAction::On {
            self.fencings.push(FencingTruth { target: node, was_powered: self.machines[node].powered });
            self.power_off(node);
        }
        if action != PowerAction::Off {
            self.after(Duration::from_millis(400), SimEvent::PowerOn(node));
        }
    }

    /// A member that receives the notice of its own fencing ends its Pacemaker, and leaves its resources running.
    fn react_to_own_fencing(&mut self, node: Ix, partition: u64) {
        let machine = &mut self.machines[node];
        if machine.runs_corosync() && machine.pacemaker && machine.partition == Some(partition) {
            machine.keeps_corosync = true;
            self.end_pacemaker(node);
        }
    }

    /// Why a fence device cannot be started.
    pub(crate) fn device_start_error(&self, rsc: &str, task: AgentTask) -> Option<String> {
        let device = self.scenario.fence.iter().find(|device| device.device == rsc && task == AgentTask::Start)?;
        let broken = self.fence_broken.contains(&self.find(&device.target)?);
        broken.then(|| self.scenario.fails_with.get(rsc).cloned().unwrap_or_default())
    }

    /// The resource that is the fence device for a node.
    pub(crate) fn device_of(&self, target: Ix) -> Option<String> {
        let device = self.scenario.fence.iter().find(|device| device.target == self.name(target));
        device.map(|device| device.device.clone())
    }

    /// The fence device for a node works again, and its failures are cleaned up.
    pub(crate) fn repair_device(&mut self, target: Ix) {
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
    pub(crate) fn finish_fencing(&mut self, id: u64, origin: Ix) {
        let now = self.now;
        if self.machines[origin].frozen {
            self.after(Duration::from_secs(1), SimEvent::Fenced(id, origin));
            return;
        }
        let Some(partition_id) = self.machines[origin].partition else { return };
        let retry = Duration::from_secs(self.scenario.fence_retry_seconds);
        let attempt = self.partition_of(origin).and_then(|ring| ring.fences.iter().find(|event| event.id == id));
        let fails = attempt.is_some_and(|event| self.device_fails(event.target, PowerAction::named(event.action)));
        let Some(partition) = self.partitions.get_mut(&partition_id) else { return };
        let Some(event) = partition.fences.iter_mut().find(|e| e.id == id && e.state == FenceState::Pending) else {
            return;
        };
        let able = event.delegate.is_some_and(|d| partition.members.contains(&d) && self.machines[d].runs());
        let (target, action, is_manual) = (event.target, event.action, event.client.starts_with("stonith_admin"));
        let success = able && (self.scenario.sbd || !fails);
        event.state = if success { FenceState::Success } else { FenceState::Failed };
        event.at = now;
        if success {
            partition.fence_after.remove(&target);
            if !partition.members.contains(&target) {
                partition.status.nodes.insert(target, NodeStatus::default());
            } else if action != "on" {
                // From now on the loss of this node is expected.
                partition.status.node(target).expected_up = false;
                if partition.status.node(target).unclean {
                    partition.status.nodes.insert(target, NodeStatus::default());
                }
            }
            self.switch_power(target, PowerAction::named(action));
            if action != "on" {
                self.react_to_own_fencing(target, partition_id);
            }
            self.soon(250, SimEvent::Schedule(partition_id));
        } else {
            if !is_manual {
                partition.fence_after.insert(target, now + retry);
            }
            if able {
                self.call_platform(target, PowerAction::named(action), true);
            }
            self.after(retry, SimEvent::Schedule(partition_id));
        }
        self.touch(partition_id);
        self.answer_fencing(id, target, success);
    }

    /// A machine loses its power.
    pub(crate) fn power_off(&mut self, node: Ix) {
        self.save_cib(node);
        let machine = &mut self.machines[node];
        let was_on = machine.powered;
        *machine = SimNode {
            boot: machine.boot + 1,
            calls: machine.calls,
            is_enabled: machine.is_enabled,
            ..SimNode::default()
        };
        if was_on {
            self.drbd_power_lost(node);
            self.remove_policies(node);
            self.lose_streams(node);
            self.network_changed(true);
        }
    }

    /// A dead node, and its host, can run again.
    pub(crate) fn revive(&mut self, node: Ix) {
        self.dead.remove(&node);
        self.dead_hosts.remove(&node);
    }

    pub(crate) fn power_on(&mut self, node: Ix) {
        let machine = &mut self.machines[node];
        if !machine.powered && !self.dead.contains(&node) {
            machine.powered = true;
            machine.boot += 1;
            machine.booted_at = self.now;
            let boot = machine.boot;
            self.soon(self.scenario.boot_seconds * 800, SimEvent::SshUp(node, boot));
        }
    }

    /// The machine, if it has not been powered on again since the event was planned.
    fn machine_at_boot(&mut self, node: Ix, boot: u64) -> Option<&mut SimNode> {
        Some(&mut self.machines[node]).filter(|machine| machine.boot == boot)
    }

    pub(crate) fn ssh_up(&mut self, node: Ix, boot: u64) {
        let Some(machine) = self.machine_at_boot(node, boot) else { return };
        machine.ssh = true;
        if self.starts_at_boot(node) {
            self.soon(self.scenario.boot_seconds * 200, SimEvent::CorosyncUp(node, boot));
        }
    }

    pub(crate) fn corosync_up(&mut self, node: Ix, boot: u64) {
        let Some(machine) = self.machine_at_boot(node, boot) else { return };
        machine.starts_pacemaker = !machine.pacemaker;
        if !machine.corosync {
            self.start_corosync(node);
        }
        self.switch_qdevice(node, true);
        self.soon(2300, SimEvent::PacemakerUp(node, boot));
    }

    pub(crate) fn pacemaker_up(&mut self, node: Ix, boot: u64) {
        if !self.machine_at_boot(node, boot).is_some_and(|machine| machine.starts_pacemaker) {
            return;
        }
        self.bring_cib(node);
        let machine = &mut self.machines[node];
        machine.starts_pacemaker = false;
        machine.pacemaker = true;
        let partition = machine.partition;
        self.soon(1600, SimEvent::Joined(node));
        if let Some(id) = partition {
            self.wake_partition(id);
            let wait = self.partitions.get(&id).map_or(0, |partition| self.election_ms(&partition.members));
            self.soon(wait, SimEvent::Elect(id));
        }
    }

    /// Nodes that shut down and run no managed resource any more leave the ring.
    pub(crate) fn remove_shut_down_nodes(&mut self, id: u64) {
        let Some(partition) = self.partitions.get(&id) else { return };
        let is_unmanaged = partition.configuration.option("maintenance-mode") == Some("true");
        let is_drained =
            |status: &NodeStatus| status.shutdown && (is_unmanaged || status.active() == 0) && !status.busy();
        let leaving = partition.members.iter().filter(|node| partition.status.nodes.get(*node).is_some_and(is_drained));
        let leaving: Vec<Ix> = leaving.copied().collect();
        if leaving.is_empty() {
            return;
        }
        for node in leaving {
            self.end_pacemaker(node);
        }
        self.touch(id);
    }

    /// The cluster stack of a node is stopped cleanly.
    pub(crate) fn stop_stack(&mut self, node: Ix) {
        let machine = &mut self.machines[node];
        if machine.runs_corosync() && machine.pacemaker {
            machine.leaving = true;
            let Some(id) = machine.partition.filter(|_| machine.has_joined) else { return self.end_pacemaker(node) };
            if let Some(partition) = self.partitions.get_mut(&id) {
                partition.status.node(node).shutdown = true;
            }
            self.touch(id);
            self.soon(150, SimEvent::Schedule(id));
        }
    }

    /// Starts the cluster stack on a running node.
    pub(crate) fn start_stack(&mut self, node: Ix) {
        let machine = &mut self.machines[node];
        if machine.powered && machine.ssh && !machine.corosync {
            machine.leaving = false;
            let boot = machine.boot;
            self.soon(900, SimEvent::CorosyncUp(node, boot));
        }
    }
}
