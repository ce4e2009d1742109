//! The released functions and methods that take or return a [`Spec`] or a [`Volume`].

use std::sync::Arc;

use super::{Spec, Volume};
use crate::provision::facts::{self as reading};
use crate::provision::plan::{self as planning};
use crate::provision::{Erasure, Facts, FailoverTest, Host, MachineId, Node, Plan, Step, TestPart};
use crate::wire::{Argv, Stamp};

/// What has to be done so that the machines are as the specification says.
pub fn plan(spec: &Spec, facts: &Facts) -> Plan {
    planning::plan(&spec.working(), facts)
}

/// The plan if these disks may be erased. A disk is erased only if the plan writes to it, and never while it is in use, has a
/// copy of a volume under Pacemaker, or cannot be read.
pub fn plan_erasing(spec: &Spec, facts: &Facts, allowed: &[Erasure]) -> Plan {
    planning::plan_erasing(&spec.working(), facts, allowed)
}

/// What comes before the ordinary plan, if the machine of a dead node is replaced; `None`: nothing.
pub fn replace(spec: &Spec, facts: &Facts, name: &str) -> Option<Plan> {
    planning::replace(&spec.working(), facts, name)
}

/// The steps that remove a cluster. `delete`: the volumes whose data is deleted too. Nothing is left to do when they ended.
pub fn destroy(spec: &Spec, facts: &Facts, delete: &[String]) -> Plan {
    planning::destroy(&spec.working(), facts, delete)
}

/// Removes the machines of a cluster, with their disks. The data disks stay, except those of the volumes in `data`.
pub fn removal(spec: &Spec, facts: &Facts, data: &[String]) -> Plan {
    planning::removal(&spec.working(), facts, data)
}

/// The steps that write the time of a failover test into the records.
pub fn record_failover_test(spec: &Spec, facts: &Facts, tested_at: &str) -> Vec<Step> {
    planning::record_failover_test(&spec.working(), facts, tested_at)
}

/// The public ssh host key that the machine of a node must show; `None`: hatui does not make it.
pub fn host_key<'a>(spec: &'a Spec, facts: &'a Facts, node: &'a Node) -> Option<&'a str> {
    planning::host_key(&spec.working(), facts, node)
}

/// Whether hatui makes the machine of a node, and its first boot is not complete.
pub fn is_new_machine(spec: &Spec, facts: &Facts, node: &Node) -> bool {
    planning::is_new_machine(&spec.working(), facts, node)
}

/// A libvirt host as it usually is: with KVM, the default folder, the image, and the first address in the network of the nodes.
pub fn expected_host(spec: &Spec) -> Host {
    planning::expected_host(&spec.working())
}

/// The command that prints the facts of a machine, with those about the names, addresses, units, packages and fence agents of
/// a specification.
pub fn facts_argv(nonce: &str, spec: Option<&Spec>) -> Argv {
    reading::facts_argv(nonce, spec.map(Spec::working).as_ref())
}

/// The command that prints the facts of a libvirt host, and what exists there for this cluster.
pub fn host_argv(nonce: &str, spec: &Spec) -> Argv {
    reading::host_argv(nonce, &spec.working())
}

impl MachineId {
    /// The name of the machine, for the screen.
    pub fn name(self, spec: &Spec) -> &str {
        match self {
            Self::Host(index) => spec.hosts().get(index).and_then(Option::as_deref).unwrap_or("libvirt"),
            _ => self.node(spec).map_or("qnetd", |node| &node.name),
        }
    }

    /// Its node, if it is one.
    pub fn node(self, spec: &Spec) -> Option<&Node> {
        match self {
            Self::Node(index) => spec.nodes.get(index),
            Self::Leaving(index) => spec.leaving.get(index),
            Self::Host(_) | Self::Qnetd => None,
        }
    }
}

impl FailoverTest {
    /// A failover test with these parts. `facts`: the machines of the finished cluster.
    #[expect(clippy::needless_pass_by_value, reason = "the signature is released")]
    pub fn new(spec: Arc<Spec>, facts: Facts, parts: &[TestPart], now: Stamp) -> Self {
        Self::with_parts(&spec.working(), facts, parts, now)
    }

    /// The volume that is tested.
    pub fn volume(&self) -> &Volume {
        self.lent_volume.get_or_init(|| Volume::take_from(&mut self.tested_volume().clone()))
    }
}
