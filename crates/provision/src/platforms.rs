//! The platform of a machine, and the machines that a fence agent lists.

use super::Machine;
use crate::model::Text;
use crate::model::tools::fencing::identity::is_same_uuid;
pub use crate::model::tools::fencing::platforms::{PLATFORMS, Platform, PlugKind};

/// The variable that a cluster file names for a password that was typed. hatui keeps that password only in its memory.
pub const TYPED_PASSWORD: &str = "HATUI_FENCE_PASSWORD";

/// The most machines of a list that are kept.
const MOST_MACHINES: usize = 5000;

/// The platform that the firmware or the network card of a machine shows.
pub fn platform_of_machine(machine: &Machine) -> &'static Platform {
    let vendors = machine.vendors.to_ascii_lowercase();
    let has = |sign: &&str| vendors.contains(sign) || machine.addresses.iter().any(|card| card.mac.starts_with(sign));
    PLATFORMS.iter().find(|platform| platform.signs.iter().any(has)).unwrap_or(Platform::ipmi())
}

/// A machine in the list of a fence agent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListedMachine {
    pub plug: String,
    /// Its name if the plug is a number, or else its UUID; empty: none.
    pub alias: String,
}

impl ListedMachine {
    /// The name of the machine with a plug, which is its number, its name or its UUID.
    pub fn name_of<'l>(list: &'l [Self], plug: &str) -> Option<&'l str> {
        let listed = list.iter().find(|listed| listed.plug == plug || listed.alias == plug)?;
        Some(listed.name())
    }

    pub fn name(&self) -> &str {
        if self.plug.parse::<u32>().is_ok() && !self.alias.is_empty() { &self.alias } else { &self.plug }
    }

    /// Reads the output of the action `list`.
    pub fn all_in(output: &[u8]) -> Vec<Self> {
        let mut machines = Vec::new();
        for line in String::from_utf8_lossy(output).lines().take(MOST_MACHINES) {
            if let Some((plug, alias)) = Text::new(line).rsplit_once(',').filter(|(plug, _)| !plug.is_empty()) {
                machines.push(Self { plug: plug.to_owned(), alias: alias.to_owned() });
            }
        }
        machines
    }

    /// The plug of a node, by its UUID or else by its name. `None`: no single machine has either.
    pub fn plug_of<'l>(list: &'l [Self], name: &str, node: &Machine) -> Option<&'l str> {
        let has_uuid = |listed: &&Self| node.uuid.as_ref().is_some_and(|uuid| is_same_uuid(uuid, &listed.alias));
        let mut found: Vec<&Self> = list.iter().filter(has_uuid).collect();
        if found.is_empty() {
            found.extend(list.iter().filter(|listed| listed.plug == name || listed.alias == name));
        }
        let [only] = found[..] else { return None };
        // A UUID is evidence for the node, and a name of VirtualBox is not.
        Some(if has_uuid(&only) { &only.alias } else { &only.plug })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn platform_is_proposed_by_the_firmware() {
        for (vendors, title) in [
            ("Dell_Inc._Dell_Inc.", "IPMI"),
            ("QEMU_Proxmox_distribution_of_EDK_II", "Proxmox VE"),
            ("QEMU_SeaBIOS", "libvirt login"),
            ("VMware,_Inc._Phoenix_Technologies_LTD", "VMware"),
            ("innotek_GmbH_innotek_GmbH", "VirtualBox"),
        ] {
            let machine = Machine { vendors: vendors.to_owned(), ..Machine::default() };
            assert_eq!(platform_of_machine(&machine).title, title);
        }
    }

    #[test]
    fn uuid_outranks_a_name_and_two_namesakes_match_nothing() {
        let node = Machine { uuid: Some("e0521c6f-3a7d-8e4b-9c41-000000000002".to_owned()), ..Machine::default() };
        let plug = |list: &str| {
            ListedMachine::plug_of(&ListedMachine::all_in(list.as_bytes()), "web", &node).map(str::to_owned)
        };
        let uuid = "6f1c52e0-7d3a-4b8e-9c41-000000000002";
        assert_eq!(plug(&format!("web,1234\nclone of web,{uuid}\n")).as_deref(), Some(uuid));
        assert_eq!(plug("100,mail\n101,web\nWarning: old\n").as_deref(), Some("101"));
        assert_eq!(plug("100,web\n101,web\n"), None);
    }
}
