//! Lets a cluster live through a history.

use std::time::Duration;

use hatui_sim::{Fault, FaultTarget};

use super::Reached;
use super::action::Action;
use super::history::{Command, Occurrence};
use super::shape::Shape;
use super::site::Site;

/// Plays a history up to the first broken law. In the end all machines are repaired, and the cluster must recover.
pub(super) fn play(shape: &Shape, history: &[Occurrence], seed: u64) -> Site {
    let mut site = Site::new(shape, seed);
    site.settle();
    assert!(site.volumes().all(|volume| site.server(volume).is_some()), "{shape:?} does not begin healthy");
    let repair = [Occurrence::Qnetd { is_up: true }, Occurrence::Boot((0..shape.nodes).collect()), Occurrence::Recover];
    for occurrence in history.iter().chain(&repair) {
        if site.breach.is_none() {
            site.note(format!("{occurrence:?}"));
            site.undergo(occurrence);
        }
    }
    site
}

impl Site {
    fn undergo(&mut self, occurrence: &Occurrence) {
        match *occurrence {
            Occurrence::Configure => self.configure(),
            Occurrence::PowerCut(ref nodes) => nodes.iter().for_each(|node| self.sim.power_off(*node)),
            Occurrence::Die(ref nodes) => nodes.iter().for_each(|node| self.sim.kill_node(*node)),
            Occurrence::DieWithFenceDevice(node) => {
                self.sim.kill_node(node);
                if !self.shape.sbd {
                    self.sim.inject(&Fault { what: FaultTarget::Fencing(node), repairs: false });
                    self.broken_devices.insert(node);
                }
            }
            Occurrence::Boot(ref nodes) => nodes.iter().for_each(|node| self.boot(*node)),
            Occurrence::InterruptedBoot { node, seconds, victim } => {
                self.boot(node);
                self.pass(Duration::from_secs(seconds));
                self.sim.kill_node(victim);
            }
            Occurrence::Replace(node) => self.replace(node),
            Occurrence::Qnetd { is_up } => {
                self.is_qnetd_up = is_up;
                self.sim.set_qnetd(is_up);
            }
            Occurrence::Maintenance => {
                if let Some(node) = self.active().pop() {
                    self.shell(node, "crm_attribute -t crm_config -n maintenance-mode -v true");
                }
            }
            Occurrence::MountByHand { volume } => self.mount_by_hand(volume),
            Occurrence::Unmount => self.unmount(),
            Occurrence::StopDuringResync { volume } => self.stop_during_resync(volume),
            Occurrence::Run(..) if self.present().is_empty() => return,
            Occurrence::Run(command, interruption) => {
                let text = self.text_of(command);
                return Action::preview(self, &text).confirm(self, interruption);
            }
            Occurrence::Recover => return self.recover(),
        }
        self.settle();
    }

    fn text_of(&self, command: Command) -> String {
        let present = self.present().iter().map(|node| format!("n{node}")).collect::<Vec<_>>().join(" ");
        match command {
            Command::Standby(node) => format!("node standby n{node}"),
            Command::Stop => "cluster stop".to_owned(),
            Command::StopNode(node) => format!("cluster stop n{node}"),
            Command::Start => "cluster start".to_owned(),
            Command::StartPresent => format!("cluster start {present}"),
            Command::Survive => format!("cluster survive {present}"),
        }
    }

    fn configure(&mut self) {
        let Some(node) = self.active().pop() else { return };
        let name = format!("change{}", self.log.len());
        self.shell(node, &format!("crm_attribute -t crm_config -n {name} -v 1"));
        self.ledger.changes.insert(format!("options-{name}"));
    }

    fn stop_during_resync(&mut self, volume: usize) {
        let primary = self.sim.copies(volume).into_iter().find(|copy| copy.is_primary && copy.disk == "UpToDate");
        let Some(target) = primary.and_then(|copy| copy.connected.into_iter().next()) else { return };
        self.sim.inject(&Fault { what: FaultTarget::Resync(volume), repairs: false });
        self.shell(target, &format!("drbdadm invalidate vol{volume}"));
        self.pass(Duration::from_secs(2));

        Action::preview(self, "cluster stop --no-wait").confirm(self, None);
        self.sim.inject(&Fault { what: FaultTarget::Resync(volume), repairs: true });
    }

    /// As provisioning does it: only for a dead node, and beside a cluster that serves without it.
    fn replace(&mut self, node: usize) {
        if self.sim.node_truth(node).is_dead && self.volumes().all(|volume| self.server(volume).is_some()) {
            self.reached.insert(Reached::Replaced);
            self.sim.replace_node(node);
            self.boot(node);
            self.settle();
            let start = self.text_of(Command::StartPresent);
            Action::preview(self, &start).confirm(self, None);
        }
    }

    /// For an fsck or a restore while the cluster is stopped. The operator takes the right copy, and forces nothing.
    fn mount_by_hand(&mut self, volume: usize) {
        if self.present().into_iter().any(|node| self.sim.node_truth(node).runs_pacemaker) {
            return;
        }
        self.attach(volume);
        self.settle();
        if self.best_copy(volume).is_some_and(|copy| self.sim.mount_by_hand(volume, copy.node)) {
            self.reached.insert(Reached::MountedByHand);
        }
    }
}
