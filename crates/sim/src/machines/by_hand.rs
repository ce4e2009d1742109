//! A cluster that its owner has made by hand on two libvirt machines, and the commands that complete it.

use core::net::IpAddr;
use core::time::Duration;
use std::collections::BTreeMap;

use super::config::ConfigSection;
use super::machine::{COROSYNC, SimMachine, sum};
use super::replica::{CopyData, usable};
use super::service::{resources, value};
use super::{CommandOutput, HOST, InitialMachine, PriorCluster, SimulatedMachines};
use crate::pacemaker::xml::Element;
use crate::wire::Stamp;

const TUTORIAL_COROSYNC: &str = "totem {
  version: 2
  secauth: off
  cluster_name: my_cluster
  transport: udpu
}

nodelist {
  node {
    ring0_addr: 192.168.122.220
    nodeid: 1
  }
  node {
    ring0_addr: 192.168.122.222
    nodeid: 2
  }
}

quorum {
  provider: corosync_votequorum
}
";

const TUTORIAL_RESOURCE: &str = "resource store {
  protocol C;
  device /dev/drbd0;
  disk /dev/vdb;
  meta-disk internal;
  on ha-node-1 {
    address 192.168.122.220:7788;
  }
  on ha-node-2 {
    address 192.168.122.222:7788;
  }
}
";

/// What the owner has written. The default is the end of the classic tutorial.
#[derive(Debug, Clone)]
pub struct HandMade {
    pub corosync: String,
    /// The name of the DRBD resource, its file, and where the first node has it mounted.
    pub volume: String,
    pub resource: String,
    pub mount: String,
    pub fstab: String,
    /// The mode of those three files.
    pub mode: u32,
    /// A copy of the resource file that `drbd.conf` does not include.
    pub unused_file: Option<&'static str>,
    /// The sections of the CIB.
    pub configuration: String,
    pub disabled_units: Vec<&'static str>,
}

impl Default for HandMade {
    fn default() -> Self {
        Self {
            corosync: TUTORIAL_COROSYNC.to_owned(),
            volume: "store".to_owned(),
            resource: TUTORIAL_RESOURCE.to_owned(),
            mount: "/mnt/store".to_owned(),
            fstab: "/dev/vda1 / ext4 defaults 0 1\n".to_owned(),
            mode: 0o644,
            unused_file: None,
            configuration: String::new(),
            disabled_units: vec!["nginx"],
        }
    }
}

/// A machine that its owner has made under libvirt.
#[derive(Debug, Clone)]
pub(super) struct OwnersMachine {
    pub(super) domain: String,
    pub(super) uuid: String,
    /// The mount points of the volumes that are mounted by hand.
    pub(super) mounts: BTreeMap<String, String>,
}

impl HandMade {
    pub const NODES: [&str; 2] = ["ha-node-1", "ha-node-2"];

    pub fn build(&self, now: Stamp) -> SimulatedMachines {
        let age = Duration::from_hours(1);
        let mut world = SimulatedMachines::with_hosts(&[HOST], "", BTreeMap::new(), now.before(age));
        for (number, name) in (1..).zip(Self::NODES) {
            world.machines.push(self.machine(number, name, now.before(2 * age)));
            world.systemctl(number.into(), &["start", "drbd", "pacemaker"]);
            world.systemctl(number.into(), &[&["disable"], &self.disabled_units[..]].concat());
        }
        world.advance(age);
        world.set_role(1, &self.volume, true);
        world.machines[1].folders.insert(self.mount.clone());
        world.mount(1, "/dev/drbd0", &self.mount);
        world.cibadmin(1, &["-M", "-c"], format!("<configuration>{}</configuration>", self.configuration).as_bytes());
        world.settle();
        world
    }

    fn machine(&self, number: u8, name: &str, since: Stamp) -> SimMachine {
        let size: u64 = 4 << 30;
        let initial = InitialMachine {
            name: name.to_owned(),
            address: IpAddr::from([192, 168, 122, 218 + 2 * number]),
            bmc: format!("203.0.113.1{number}"),
            disk: size,
            signatures: Vec::new(),
            packages: ["pacemaker", "crmsh", "drbd-utils", "nginx"].map(str::to_owned).into(),
            past: PriorCluster::None,
        };
        let mut machine = SimMachine::from_spec(&initial, since);
        let uuid = format!("6f1c52e0-7d3a-4b8e-9c41-00000000000{number}");
        machine.by_hand = Some(OwnersMachine { domain: format!("node-{number}"), uuid, mounts: BTreeMap::new() });
        machine.put(COROSYNC, self.mode, self.corosync.as_bytes());
        if self.corosync.contains("aes256") {
            machine.put("/etc/corosync/authkey", 0o400, &[1; 256]);
        }
        machine.put(&format!("/etc/drbd.d/{}.res", self.volume), self.mode, self.resource.as_bytes());
        if let Some(path) = self.unused_file {
            machine.put(path, self.mode, self.resource.as_bytes());
        }
        machine.put("/etc/fstab", self.mode, self.fstab.as_bytes());
        if let Some(disk) = machine.disks.last_mut() {
            let filesystem = Some("ext4".to_owned());
            disk.data = Some(CopyData {
                is_complete: true,
                filesystem,
                uuid: 1,
                end: size,
                size: usable(size, 1),
                filled: usable(size, 1),
                ..CopyData::default()
            });
        }
        machine
    }
}

impl SimMachine {
    /// The volumes that are mounted by hand, with their mount points.
    pub(super) fn hand_mounts(&self) -> impl Iterator<Item = (&String, &String)> {
        self.by_hand.iter().flat_map(|own| &own.mounts)
    }

    /// `amend PATH SUM`, with a unified diff.
    pub(super) fn amend(&mut self, path: &str, expected: &str, diff: &[u8]) -> CommandOutput {
        let Some(file) = self.files.get(path).filter(|file| sum(&file.content) == expected).cloned() else {
            return CommandOutput::failed(76, format!("{path} has changed since the plan\n"));
        };
        let diff = String::from_utf8_lossy(diff);
        let mut old = self.text(path).lines().zip(1_usize..).peekable();
        let mut new: Vec<&str> = Vec::new();
        for line in diff.lines() {
            if let Some(range) = line.strip_prefix("@@ -") {
                let first: usize = range.split([',', ' ']).next().and_then(|first| first.parse().ok()).unwrap_or(1);
                while let Some((kept, _)) = old.next_if(|(_, number)| *number < first) {
                    new.push(kept);
                }
            } else if let Some(added) = line.strip_prefix('+') {
                new.push(added);
            } else if let Some((kept, _)) = old.next()
                && !line.starts_with('-')
            {
                new.push(kept);
            }
        }
        new.extend(old.map(|(kept, _)| kept));
        let text = new.join("\n") + "\n";
        if self.is_full || ConfigSection::parse(&text, '\n').is_none() {
            return CommandOutput::failed(1, format!("{path}: no space left, or a parse error\n"));
        }
        self.put(path, file.mode, text.as_bytes());
        self.files.entry(format!("{path}.before-hatui")).or_insert(file);
        CommandOutput::ok("", 1)
    }
}

impl SimulatedMachines {
    /// `mount DEVICE DIRECTORY`.
    pub(super) fn mount(&mut self, at: usize, device: &str, directory: &str) -> CommandOutput {
        let machine = &mut self.machines[at];
        let volume = machine.replicas.iter().find(|(_, up)| up.device == device && up.is_primary);
        let (Some((name, _)), Some(own)) = (volume, &mut machine.by_hand) else {
            return CommandOutput::failed(32, "mount(2) system call failed: Wrong medium type.\n");
        };
        own.mounts.insert(name.clone(), directory.to_owned());
        CommandOutput::ok("", 1)
    }

    /// `reconfigure`, which refuses a change after which Pacemaker would fence a node or stop a service.
    pub(super) fn reconfigure(&mut self, at: usize, xml: &[u8]) -> CommandOutput {
        let mut copy = self.clone();
        let output = copy.cibadmin(at, &["-M", "-c"], xml);
        copy.settle();
        // Until the agent has set its promotion score, Pacemaker demotes a Primary that it finds.
        let known = self.machines[at].cib.as_ref();
        let update = Element::parse(&String::from_utf8_lossy(xml));
        let demotes = update.iter().flat_map(resources).any(|clone| {
            let is_new = known.is_none_or(|cib| cib.find_id(clone.id()).is_none());
            is_new && value(clone, "drbd_resource").is_some() && value(clone, "is-managed") != Some("false")
        });
        if demotes || copy.outages > self.outages || copy.unclean_node(at).is_some() {
            return CommandOutput::failed(1, "not changed, because the cluster would then stop or fence something\n");
        }
        *self = copy;
        output
    }

    /// `lift_bans`, which keeps them if a service would stop.
    pub(super) fn lift_bans(&mut self, at: usize, ids: &[&str]) -> CommandOutput {
        let mut copy = self.clone();
        for id in ids {
            copy.cibadmin(at, &["-D"], Element::new("rsc_location", &[("id", id)]).to_string().as_bytes());
        }
        copy.settle();
        if copy.outages > self.outages {
            return CommandOutput::failed(1, "the bans stay, because the cluster would then stop something\n");
        }
        *self = copy;
        CommandOutput::ok("", 1)
    }

    fn node_id(&self, at: usize, node: &str) -> Option<&str> {
        let nodes = self.machines[at].cib.as_ref()?.child("configuration")?.child("nodes")?;
        nodes.children.iter().find(|entry| entry.get("uname") == Some(node)).map(Element::id)
    }

    pub(super) fn delete_node_attribute(&mut self, at: usize, node: &str, name: &str) -> CommandOutput {
        let Some(id) = self.node_id(at, node) else {
            return CommandOutput::failed(105, "Could not map name to a UUID\n");
        };
        let pair = Element::new("nvpair", &[("id", &format!("nodes-{id}-{name}"))]);
        self.cibadmin(at, &["-D"], pair.to_string().as_bytes())
    }

    pub(super) fn set_node_attribute(&mut self, at: usize, node: &str, name: &str, value: &str) -> CommandOutput {
        let Some(id) = self.node_id(at, node) else {
            return CommandOutput::failed(105, "Could not map name to a UUID\n");
        };
        let pair = Element::new("nvpair", &[("id", &format!("nodes-{id}-{name}")), ("name", name), ("value", value)]);
        let set = Element::new("instance_attributes", &[("id", &format!("nodes-{id}"))]).with(pair);
        let update = Element::new("nodes", &[]).with(Element::new("node", &[("id", id)]).with(set));
        self.cibadmin(at, &["-M", "-c"], update.to_string().as_bytes())
    }

    /// `is_powered`, with the orders for one fence device.
    pub(super) fn ask_device(&mut self, at: usize, action: &str, input: &[u8]) -> CommandOutput {
        let orders = String::from_utf8_lossy(input);
        let mut agent = "";
        let mut options = format!("action={action}\n");
        for line in orders.lines() {
            match line.split_once(' ') {
                Some(("agent", name)) => agent = name,
                Some(("set" | "usual", option)) => options.extend([option, "\n"]),
                _ => {}
            }
        }
        self.fence(at, agent, options.as_bytes())
    }

    /// The machine with this UUID, if the libvirt host at an address has a key for it.
    pub(super) fn guest_for_key(&self, address: &str, uuid: &str) -> Option<usize> {
        let (at, host) = self.hosts.first_key_value()?;
        let guest =
            self.machines.iter().position(|other| other.by_hand.as_ref().is_some_and(|own| own.uuid == uuid))?;
        (self.is_up(*at) && self.machines[*at].address.to_string() == address && host.keys.contains_key(uuid))
            .then_some(guest)
    }
}
