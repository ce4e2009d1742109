//! The programs of a drill on a node, and what a client sees.

use core::fmt::Write as _;
use core::time::Duration;
use std::collections::BTreeSet;

use super::Sim;
use super::answers::{ToolOutput, drbd_config};
use super::faults::{Fault, FaultTarget};
use super::pacemaker::status::{AgentTask, Instance, Ix, SimRole};
use super::pacemaker::xml::Element;
use super::world::{SimEvent, World};

/// That of the first link; each further one has the next.
const COROSYNC_PORT: usize = 5405;

impl Sim {
    /// Whether a request to the address of the service is answered now.
    pub fn answers_client(&self) -> bool {
        self.world.answers_client()
    }
}

impl World {
    /// A client gets an answer while the last member of the group runs.
    pub(super) fn answers_client(&self) -> bool {
        let group = self.scenario.configuration.child("resources").and_then(|resources| resources.child("group"));
        let server = group.and_then(|group| group.children.last()?.get("id")).unwrap_or_default();
        let is_started = |instance: &Instance| {
            instance.role != SimRole::Stopped && !instance.failed && instance.pending != Some(AgentTask::Stop)
        };
        let sound = self.machines.iter().enumerate().filter(|(at, _)| !self.hardships.failing_servers.contains(at));
        let mut running = sound.map(|(_, node)| node).filter(|node| node.runs() && !node.broken.contains(server));
        running.any(|node| node.lrm.get(server).is_some_and(is_started))
    }

    /// `VERB ARGUMENT…`.
    pub(super) fn drill_call(&mut self, node: Ix, args: &[&str]) -> ToolOutput {
        match args {
            ["report", units @ ..] => return ToolOutput::text(self.drill_report(node, units), 60),
            ["cut", seconds, selectors @ ..] => {
                let addresses = self.scenario.node[node].addresses.iter().enumerate();
                let is_selected = |(link, address): &(usize, &String)| {
                    let (start, end) =
                        (format!("src {address} "), format!(" udp dport {} dir out", COROSYNC_PORT + link));
                    selectors.iter().any(|selector| selector.starts_with(&start) && selector.ends_with(&end))
                };
                let links: BTreeSet<usize> = addresses.filter(is_selected).map(|(link, _)| link).collect();
                self.cut_by_policy.extend(links.into_iter().map(|link| (node, link)));
                if selectors.iter().any(|selector| selector.contains(" tcp ")) {
                    self.isolated.insert(node);
                }
                self.network_changed(true);
                let duration = Duration::from_secs(seconds.parse().unwrap_or_default());
                self.after(duration, SimEvent::PoliciesExpire(node, self.machines[node].boot));
            }
            ["lift", ..] => self.remove_policies(node),
            _ => return ToolOutput::error("", 64, 5),
        }
        ToolOutput::text("", 40)
    }

    pub(super) fn remove_policies(&mut self, node: Ix) {
        if self.cut_by_policy.iter().any(|(own, _)| *own == node) {
            self.cut_by_policy.retain(|(own, _)| *own != node);
            self.isolated.remove(&node);
            self.network_changed(false);
        }
    }

    fn drill_report(&self, node: Ix, units: &[&str]) -> String {
        let machine = &self.machines[node];
        let mut text = format!("boot {node:x}{:031x}\nmachine {node:032x}\ncan-cut\n", machine.boot);
        text.extend(self.rolling.get(&node).filter(|files| files.has_order()).map(|_| "in-rolling-run\n"));
        text.extend(self.starts_at_boot(node).then_some("starts-at-boot\n"));
        for (link, address) in self.scenario.node[node].addresses.iter().enumerate() {
            let _ = writeln!(text, "corosync {address}:{}", COROSYNC_PORT + link);
        }
        text.extend(drbd_config::in_force(self, node).lines().flat_map(|line| ["drbd ", line, "\n"]));
        for unit in units {
            let instance = self.resource_of_unit(unit).and_then(|id| machine.lrm.get(&id));
            let _ =
                writeln!(text, "unit {} {unit}", u8::from(instance.is_some_and(|own| own.role != SimRole::Stopped)));
        }
        text
    }

    fn resource_of_unit(&self, unit: &str) -> Option<String> {
        let mut members = self.scenario.configuration.resources().iter().flat_map(Element::members);
        members
            .find(|own| own.get("class") == Some("systemd") && own.get("type") == Some(unit))
            .map(|own| own.id().to_owned())
    }

    pub(super) fn kill_unit(&mut self, unit: &str) -> ToolOutput {
        let Some(id) = self.resource_of_unit(unit) else { return ToolOutput::error("Unit not loaded.\n", 1, 20) };
        self.inject(&Fault { what: FaultTarget::Resource(id), repairs: false });
        ToolOutput::text("", 20)
    }

    /// The resources of the node run on without it.
    pub(super) fn kill_corosync(&mut self, node: Ix) -> ToolOutput {
        self.save_cib(node);
        let machine = &mut self.machines[node];
        let was_running = core::mem::take(&mut machine.corosync);
        (machine.pacemaker, machine.has_joined, machine.partition) = (false, false, None);
        self.network_changed(true);
        ToolOutput::error("", u8::from(!was_running), 10)
    }
}
