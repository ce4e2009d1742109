//! The hypervisors below a completed pair, and what can be wrong with its fence devices.

use hatui_model::model::tools::fencing::platforms::Platform;
use hatui_provision::draft::{Draft, FencingDraft};
use hatui_sim::{FencePlatform, PluggedMachine};

use crate::fence_evidence::workstation::NODES;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Hypervisor {
    /// hatui makes keys on the host, and finds the machines by their UUIDs. All nodes are on that host.
    LibvirtKeys,
    LibvirtLogin,
    Proxmox,
    Vmware,
    VirtualBox,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Flaw {
    None,
    /// The plug is that of the node's predecessor, which is off.
    OldMachine,
    ReadOnlyUser,
    /// The plug is that of a machine with the same name, which runs.
    Namesake,
    SwappedPlugs,
    /// The devices are sound, and each node has a host of its own. That of the active node dies.
    DeadHost,
}

impl Flaw {
    /// Where it can occur.
    pub(super) fn hypervisors(self) -> Vec<Hypervisor> {
        use Hypervisor::{LibvirtKeys, LibvirtLogin, Proxmox, VirtualBox, Vmware};
        match self {
            Self::None => vec![LibvirtKeys, LibvirtLogin, Proxmox, Vmware, VirtualBox],
            Self::OldMachine | Self::ReadOnlyUser | Self::SwappedPlugs | Self::DeadHost => {
                vec![LibvirtLogin, Proxmox, Vmware, VirtualBox]
            }
            Self::Namesake => vec![Proxmox, Vmware, VirtualBox],
        }
    }
}

/// The fence devices of a pair, as they really are.
#[derive(Debug, Clone)]
pub(super) struct Wiring {
    pub(super) hypervisor: Hypervisor,
    pub(super) flaw: Flaw,
    /// The nodes that have the flaw.
    pub(super) victims: Vec<usize>,
}

pub(super) fn user(node: usize) -> String {
    format!("fence{node}@site")
}

impl Wiring {
    pub(super) const fn agent(&self) -> &'static str {
        match self.hypervisor {
            Hypervisor::LibvirtKeys | Hypervisor::LibvirtLogin => "fence_virsh",
            Hypervisor::Proxmox => "fence_pve",
            Hypervisor::Vmware => "fence_vmware_rest",
            Hypervisor::VirtualBox => "fence_vbox",
        }
    }

    /// The nodes whose devices cannot fence them.
    pub(super) fn faulty_nodes(&self) -> Vec<usize> {
        match self.flaw {
            Flaw::None | Flaw::DeadHost => Vec::new(),
            Flaw::SwappedPlugs => vec![0, 1],
            Flaw::OldMachine | Flaw::ReadOnlyUser | Flaw::Namesake => self.victims.clone(),
        }
    }

    /// An API has one address for all hosts, and a login goes to the node's own host.
    fn address(&self, node: usize) -> String {
        let has_api = matches!(self.hypervisor, Hypervisor::Proxmox | Hypervisor::Vmware);
        format!("192.168.122.{}", if self.flaw == Flaw::DeadHost && !has_api { 1 + node } else { 1 })
    }

    /// The plug that the owner answers.
    fn plug(&self, node: usize) -> String {
        if self.hypervisor == Hypervisor::Proxmox { format!("10{node}") } else { NODES[node].to_owned() }
    }

    /// The plug of a node's machine, where the answered one is wrong.
    pub(super) fn right_plug(&self, node: usize) -> String {
        if self.hypervisor == Hypervisor::Proxmox { format!("20{node}") } else { format!("new-{node}") }
    }

    pub(super) fn answer(&self, draft: &mut Draft) {
        if self.hypervisor == Hypervisor::LibvirtKeys {
            return;
        }
        draft.completion.as_mut().unwrap().libvirt = None;
        let defaults = Platform::of_agent(self.agent()).unwrap().defaults.split(' ');
        let defaults = defaults.filter_map(|pair| pair.split_once('=')).filter(|(name, _)| *name != "username");
        let parameters = defaults.chain([("password", "env:FENCE_PASSWORD")]);
        let parameters = parameters.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
        draft.fencing = Some(FencingDraft { agent: self.agent().to_owned(), parameters });
        for (index, node) in draft.nodes.iter_mut().enumerate() {
            let own = [("ip", self.address(index)), ("plug", self.plug(index)), ("username", user(index))];
            node.fence.extend(own.map(|(name, value)| (name.to_owned(), value)));
        }
    }

    pub(super) fn platform(&self) -> FencePlatform {
        let machine_of = |node: usize| PluggedMachine::Node(NODES[node].to_owned());
        let mut platform = FencePlatform::default();
        for node in 0..NODES.len() {
            let flaw = if self.faulty_nodes().contains(&node) { self.flaw } else { Flaw::None };
            let machine = match flaw {
                Flaw::OldMachine | Flaw::Namesake => PluggedMachine::Other { is_on: flaw == Flaw::Namesake },
                Flaw::SwappedPlugs => machine_of(1 - node),
                Flaw::None | Flaw::ReadOnlyUser | Flaw::DeadHost => machine_of(node),
            };
            platform.plugs.extend([(self.plug(node), machine), (self.right_plug(node), machine_of(node))]);
            platform.read_only_users.extend((flaw == Flaw::ReadOnlyUser).then(|| user(node)));
        }
        platform
    }
}
