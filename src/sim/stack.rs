//! `systemctl` for Corosync and Pacemaker, and the commands that give a lone node quorum.

use super::answers::ToolOutput;
use super::status::{Ix, Join, NodeStatus};
use super::world::{SimEvent, SimNode, World};
use crate::wire::{Exit, Output, RunId};

impl World {
    /// `None`: the command ends when Pacemaker has stopped its resources.
    pub(super) fn systemctl(&mut self, run: RunId, node: Ix, args: &[&str]) -> Option<ToolOutput> {
        let machine = &mut self.machines[node];
        match args {
            ["stop", ..] if machine.pacemaker => {
                machine.stop_request = Some(run);
                machine.keeps_corosync = args.contains(&"pacemaker");
                self.stop_stack(node);
                return None;
            }
            ["stop", "corosync", ..] => self.stop_corosync(node),
            ["start", unit, ..] => {
                let (boot, needs_corosync) = (machine.boot, !machine.corosync);
                machine.leaving = false;
                if *unit == "pacemaker" && !machine.pacemaker {
                    self.soon(if needs_corosync { 2300 } else { 300 }, SimEvent::PacemakerUp(node, boot));
                }
                if needs_corosync {
                    self.start_corosync(node);
                }
            }
            _ => {}
        }
        Some(ToolOutput::text("", 400))
    }

    pub(super) fn start_corosync(&mut self, node: Ix) {
        let machine = &mut self.machines[node];
        machine.corosync = true;
        machine.has_joined = false;
        self.corosync_changes += 1;
        self.network_changed(false);
    }

    fn stop_corosync(&mut self, node: Ix) {
        let machine = &mut self.machines[node];
        let SimNode { powered, boot, ssh, frozen, calls, .. } = *machine;
        *machine = SimNode { powered, boot, ssh, frozen, calls, leaving: true, ..SimNode::default() };
        self.corosync_changes += 1;
        self.soon(60, SimEvent::Membership);
        self.soon(900, SimEvent::Knet);
    }

    /// Pacemaker ends on a node of a partition, after its resources have stopped.
    pub(super) fn end_pacemaker(&mut self, id: u64, node: Ix) {
        let machine = &mut self.machines[node];
        let (request, keeps_corosync) = (machine.stop_request.take(), core::mem::take(&mut machine.keeps_corosync));
        (machine.pacemaker, machine.has_joined) = (false, false);
        machine.lrm.clear();
        machine.attributes.clear();
        if let Some(partition) = self.partitions.get_mut(&id) {
            partition.status.nodes.insert(node, NodeStatus { join: Join::Down, ..NodeStatus::default() });
            if keeps_corosync && partition.dc.take_if(|dc| *dc == node).is_some() {
                self.soon(900, SimEvent::Elect(id));
            }
        }
        if !keeps_corosync {
            self.stop_corosync(node);
        }
        if let Some(run) = request {
            self.soon(200, SimEvent::Output(run, Output::Exit(Exit::Code(0))));
        }
    }

    /// `corosync-cmapctl -s quorum.cancel_wait_for_all` gives no vote; `corosync-quorumtool -e 1` does.
    pub(super) fn force_quorum(&mut self, node: Ix, program: &str) -> ToolOutput {
        let Some(id) = self.machines[node].partition else {
            return ToolOutput::error("Cannot initialize CMAP service\n", 1, 5);
        };
        self.machines[node].has_seen_all = true;
        if let Some(partition) = self.partitions.get_mut(&id) {
            partition.quorate |= self.scenario.two_node || program == "corosync-quorumtool";
        }
        self.corosync_changes += 1;
        self.touch(id);
        self.soon(200, SimEvent::Schedule(id));
        ToolOutput::text("", 10)
    }
}
