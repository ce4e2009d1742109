//! Whether a virtual machine with the name of a node is that of this cluster file. Its metadata has its address and the cluster's id.

use core::net::IpAddr;

use super::{Guest, domain, virsh};
use crate::plan::{Level, Planner, identity};
use crate::spec::{Node, Spec};
use crate::{Facts, Input, MachineId, Probe};

/// The id of the cluster in the metadata of the machine of a node.
pub(in crate::plan) fn cluster_id<'a>(spec: &'a Spec, facts: &'a Facts, node: &'a Node) -> Option<&'a str> {
    Guest::of(spec, facts, node)?.domain?.id.as_deref()
}

impl Guest<'_> {
    /// The address of this machine, as far as it is known without an answer from it.
    fn known_address(&self, planner: &Planner<'_>) -> Option<IpAddr> {
        let in_cluster =
            || planner.inventory.corosync_files().find_map(|file| file.of_node(self.name, "ring0_addr")?.parse().ok());
        self.domain.and_then(|domain| domain.address).or_else(in_cluster).or(self.domain?.known_address)
    }

    /// Whether it is of another cluster with the same name.
    pub(super) fn has_other_id(&self, planner: &Planner<'_>) -> bool {
        self.domain
            .and_then(|own| own.id.as_deref())
            .zip(identity::recorded_id(planner))
            .is_some_and(|(own, id)| own != id)
    }

    /// Records the id of the cluster and the address, once the machine has answered there.
    pub(super) fn record_identity(&self, planner: &mut Planner<'_>) {
        let id = identity::id(planner);
        let is_recorded =
            self.domain.is_none_or(|own| own.id.as_ref() == Some(&id) && own.address == Some(self.node.address));
        if is_recorded || !planner.upgrades() {
            return;
        }
        let element = format!("<machine {}/>", domain::metadata(self, &id));
        let argv = virsh(&[
            "metadata",
            self.name,
            domain::NAMESPACE,
            "--key",
            "hatui",
            "--set",
            &element,
            "--live",
            "--config",
        ]);
        self.step_with(planner, "record its address and the id of the cluster", argv, Input::Empty);
    }
}

/// Refuses the machines that do not answer at the address of the file, and have another one.
pub(in crate::plan) fn check_addresses(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    let staying = spec.nodes.iter().enumerate().map(|(index, node)| (MachineId::Node(index), node));
    let leaving = spec.leaving.iter().enumerate().map(|(index, node)| (MachineId::Leaving(index), node));
    for (place, node) in staying.chain(leaving) {
        let is_silent = planner.inventory.machine(place).is_none();
        let guest = Guest::of(spec, planner.facts, node).filter(|guest| guest.domain.is_some() && is_silent);
        let Some(guest) = guest else { continue };
        let (name, address) = (guest.name, node.address);
        match guest.known_address(planner) {
            Some(known) if known != address => {
                let what = format!(
                    "the machine of this name has the address {known}, not {address}: it is that of another cluster file"
                );
                let fix = "use other names for a second cluster; to change the address, add the new one to the running machine first";
                planner.check(Level::Refused, Some(name), what, fix);
            }
            None if guest.is_made && matches!(place, MachineId::Leaving(_)) => {
                let what = format!(
                    "no answer at {address}, and no record of its address: it may be that of another cluster file"
                );
                planner.check(Level::Refused, Some(name), what, "start its machine, or delete its lines from the file");
            }
            _ => {}
        }
    }
}

/// Refuses to delete a machine that gave no report, unless it is off and known by its address, or has no system yet.
pub(in crate::plan) fn check_silent(planner: &mut Planner<'_>, node_index: usize) {
    let (spec, facts) = (planner.spec, planner.facts);
    let Some(guest) = Guest::of(spec, facts, &spec.nodes[node_index]) else { return };
    let (name, is_known) = (guest.name, guest.known_address(planner).is_some());
    if guest.is_running() || matches!(facts.nodes[node_index], Probe::Unread(_)) {
        let why = if let Probe::Unread(why) = &facts.nodes[node_index] { format!(": {why}") } else { String::new() };
        let what = format!("it runs, but cannot be read at {}{why}", guest.node.address);
        let off = if is_known {
            format!("; to lose what it has not saved, turn it off: virsh destroy {name}")
        } else {
            String::new()
        };
        planner.check(
            Level::Unread,
            Some(name),
            what,
            format!("check its address and the connection, then try again{off}"),
        );
    } else if guest.is_made && !is_known {
        let what = "it is off, and has no record of its address: it may be that of another cluster file";
        planner.check(Level::Refused, Some(name), what, format!("virsh start {name}"));
    }
}
