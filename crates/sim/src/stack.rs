//! `systemctl` for Corosync and Pacemaker.

use super::answers::ToolOutput;
use super::pacemaker::status::{Ix, Join, NodeStatus};
use super::world::{SimEvent, SimNode, World};
use crate::wire::{Exit, Output, RunId};

impl World {
    /// `None`: the command ends when Pacemaker has stopped its resources.
    pub(super) fn systemctl(&mut self, run: RunId, node: Ix, args: &[&str]) -> Option<ToolOutput> {
        let machine = &mut self.machines[node];
        match args {
            [verb @ ("enable" | "disable"), ..] => machine.is_enabled = Some(*verb == "enable"),
            ["stop", "corosync-qdevice"] => self.switch_qdevice(node, false),
            ["stop", ..] if machine.pacemaker => {
                machine.stop_request = Some(run);
                machine.keeps_corosync = args.contains(&"pacemaker");
                self.stop_stack(node);
                return None;
            }
            ["poweroff"] if machine.pacemaker => {
                machine.is_shutting_down = true;
                self.stop_stack(node);
            }
            ["poweroff"] => self.power_off(node),
            ["stop", "corosync", ..] => self.stop_corosync(node),
            ["stop", "pacemaker"] => machine.starts_pacemaker = false,
            ["start", unit, ..] => {
                let (boot, needs_corosync) = (machine.boot, !machine.corosync);
                machine.leaving &= machine.pacemaker;
                if *unit == "pacemaker" && !machine.pacemaker {
                    machine.starts_pacemaker = true;
                    self.soon(if needs_corosync { 2300 } else { 300 }, SimEvent::PacemakerUp(node, boot));
                }
                if needs_corosync {
                    self.start_corosync(node);
                }
                if args.contains(&"corosync-qdevice") {
                    self.switch_qdevice(node, true);
                }
            }
            _ => {}
        }
        Some(ToolOutput::text("", 400))
    }

    pub(super) fn starts_at_boot(&self, node: Ix) -> bool {
        self.machines[node].is_enabled.unwrap_or(self.scenario.starts_at_boot)
    }

    pub(super) fn switch_qdevice(&mut self, node: Ix, runs: bool) {
        if self.scenario.qdevice {
            self.machines[node].qdevice = runs;
            self.corosync_changes += 1;
            self.soon(1000, SimEvent::DeviceVote);
        }
    }

    pub(super) fn start_corosync(&mut self, node: Ix) {
        // It exits when it meets a member with a newer file.
        let members = self.scenario.node.iter().zip(&self.machines).filter(|(_, machine)| machine.corosync);
        let newest = members.filter_map(|(spec, _)| spec.config_version).max();
        if self.scenario.node[node].config_version.is_some_and(|own| Some(own) < newest) {
            return;
        }
        let machine = &mut self.machines[node];
        machine.corosync = true;
        machine.has_joined = false;
        self.corosync_changes += 1;
        self.network_changed(false);
    }

    fn stop_corosync(&mut self, node: Ix) {
        let machine = &mut self.machines[node];
        let SimNode { powered, boot, ssh, frozen, calls, .. } = *machine;
        let lrm = core::mem::take(&mut machine.lrm);
        *machine = SimNode {
            powered,
            boot,
            booted_at: machine.booted_at,
            is_enabled: machine.is_enabled,
            ssh,
            frozen,
            calls,
            lrm,
            leaving: true,
            ..SimNode::default()
        };
        self.corosync_changes += 1;
        self.soon(60, SimEvent::Membership);
        self.soon(900, SimEvent::Knet);
    }

    /// Pacemaker ends on a node. Resources that it has not stopped keep running.
    pub(super) fn end_pacemaker(&mut self, node: Ix) {
        self.save_cib(node);
        let machine = &mut self.machines[node];
        let (request, keeps_corosync) = (machine.stop_request.take(), core::mem::take(&mut machine.keeps_corosync));
        let is_shutting_down = machine.is_shutting_down;
        (machine.pacemaker, machine.has_joined) = (false, false);
        machine.lrm.retain(|_, instance| instance.is_active());
        machine.attributes.clear();
        if let Some(id) = machine.partition
            && let Some(partition) = self.partitions.get_mut(&id)
        {
            partition.status.nodes.insert(node, NodeStatus { join: Join::Down, ..NodeStatus::default() });
            if keeps_corosync && partition.dc.take_if(|dc| *dc == node).is_some() {
                self.soon(900, SimEvent::Elect(id));
            }
        }
        if !keeps_corosync {
            self.stop_corosync(node);
        }
        if is_shutting_down {
            self.power_off(node);
        }
        if let Some(run) = request {
            self.soon(200, SimEvent::Output(run, Output::Exit(Exit::Code(0))));
        }
    }
}
