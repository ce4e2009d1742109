//! Gives Pacemaker a DRBD resource, its mount, an address and units, while they keep running.
//!
//! The new resources begin unmanaged, so that their probes find what runs. One change then manages all of them.

mod steps;

use ipnet::IpNet;

use super::Completer;
use crate::completion::Part;
use crate::facts::{Mount, PathContent};
use crate::inventory::ConfiguredResource;
use crate::model::DrbdName;
use crate::model::tools::cib::CibElement;
use crate::model::tools::known_agents::KnownAgent;
use crate::observe::setup::{constraints_between, is_pending, mount_of, with_agent};
use crate::os::Need;
use crate::plan::Level;
use crate::spec::{Volume, is_system_unit, network_flaw};
use crate::{Job, MachineId};

/// The users of a mount that its agent cannot kill: the name in the report, what it is, and the fix.
const KERNEL_HOLDERS: [[&str; 3]; 3] = [
    ["nfs-server.service", "an NFS export", "name nfs-server as a unit of the volume"],
    ["/dev/loop", "the file of a loop device", "detach it, or configure this volume by hand"],
    ["/proc/mounts", "another mount below it", "unmount that, or configure this volume by hand"],
];

/// What Pacemaker gets of one volume.
pub(super) struct Handover<'a> {
    pub(super) volume: &'a Volume,
    /// The owner's clone; `None`: it is new.
    clone: Option<CibElement<'a>>,
    mount: MountResource<'a>,
    address: Option<IpNet>,
    pub(super) units: Vec<&'a String>,
    /// The owner's resources for the answered address and units, as far as they do not follow the mount yet.
    followers: Vec<CibElement<'a>>,
}

enum MountResource<'a> {
    Configured(CibElement<'a>),
    New(Mount),
}

impl Handover<'_> {
    /// The group for what is new; `None`: it would be empty.
    fn group_id(&self) -> Option<String> {
        match self.mount {
            MountResource::New(_) => Some(self.volume.group_id()),
            MountResource::Configured(_) if self.address.is_none() && self.units.is_empty() => None,
            MountResource::Configured(_) => Some(format!("{}-service", self.volume.name)),
        }
    }

    fn mount_id(&self) -> String {
        match self.mount {
            MountResource::Configured(mount) => mount.id().to_owned(),
            MountResource::New(_) => format!("{}-fs", self.volume.name),
        }
    }

    fn clone_id(&self) -> String {
        self.clone.map_or_else(|| format!("{}-clone", self.volume.name), |clone| clone.id().to_owned())
    }
}

impl<'a> Completer<'_, 'a> {
    /// Decides what is handed over, and prepares the nodes for it.
    pub(super) fn prepare_handovers(&mut self) -> Vec<Handover<'a>> {
        let mut all: Vec<Handover<'a>> = Vec::new();
        for file in self.planner.inventory.distinct_resources() {
            if mount_of(self.cib, file).is_some_and(|mount| is_pending(mount.top_resource())) {
                self.outline.new_mounts.push(file.name.clone());
            }
            let Some(handover) = self.handover_of(file) else { continue };
            if let MountResource::New(_) = handover.mount {
                self.outline.new_mounts.push(file.name.clone());
            }
            if !self.offer_with_fencing(Part::Drbd) {
                continue;
            }
            if !self.wants(Part::Boot) && self.starts_at_boot(&handover) {
                self.leave_out(Part::Drbd, &format!("the boot would start {} too", file.name), "select the part boot");
                continue;
            }
            self.prepare_mount_points(&handover);
            self.check_units(&handover);
            self.check_address(&handover);
            all.push(handover);
        }
        let mut nodes: Vec<usize> = self.planner.spec.node_indexes().collect();
        nodes.retain(|index| all.iter().any(|handover| handover.volume.members().contains(index)));
        self.install(Part::Drbd, Need::Cluster, &nodes);
        all
    }

    pub(super) fn will_manage(&self, volume: &str, handovers: &[Handover<'_>]) -> bool {
        self.planner.manages(volume) || handovers.iter().any(|handover| handover.volume.name == volume)
    }

    /// `None`: Pacemaker has all of it, or hatui cannot hand it over.
    fn handover_of(&mut self, file: &ConfiguredResource) -> Option<Handover<'a>> {
        let name = &file.name;
        let agents = with_agent(self.cib, KnownAgent::Drbd);
        let clone = agents
            .iter()
            .find(|agent| agent.parameter("drbd_resource") == Some(name))
            .map(|agent| agent.top_resource());
        let volume = self.planner.spec.volumes.iter().find(|volume| volume.name == *name);
        let mounts = self.planner.inventory.mounts_of(file);
        // The owner's resource can name the device in a way that only the node resolves.
        let mut by_directory = with_agent(self.cib, KnownAgent::Filesystem);
        by_directory.retain(|resource| {
            let directory = resource.parameter("directory").unwrap_or_default().trim_end_matches('/');
            mounts.iter().any(|mount| mount.directory == directory)
        });
        let mount = match (mount_of(self.cib, file).or(by_directory.pop()), mounts.first()) {
            (Some(resource), _) => MountResource::Configured(resource),
            (None, Some(mount)) => MountResource::New(mount.clone()),
            (None, None) if clone.is_some() => return None,
            (None, None) => {
                let fix = "if it has a file system, mount it on the Primary, then run this command again";
                self.leave_out(Part::Drbd, &format!("{name} is not mounted, so its use is unknown"), fix);
                return None;
            }
        };
        let is_complete = clone.is_some() && matches!(mount, MountResource::Configured(_));
        let obstacle = if is_complete { None } else { self.volume_obstacle(file, clone, &mount, volume) };
        if let Some(why) = obstacle {
            self.leave_out(Part::Drbd, &format!("{name} {why}"), "");
            return None;
        }

        let volume = volume?;
        let mut handover = Handover { volume, clone, mount, address: None, units: Vec::new(), followers: Vec::new() };
        if let Some(net) = volume.service.address {
            match self.planner.cib().resource_of_address(net.addr()) {
                Some(resource) => self.add_follower(&mut handover, resource),
                None => handover.address = Some(net),
            }
        }
        for unit in &volume.service.units {
            match self.planner.cib().resource_of_unit(unit) {
                Some(resource) => self.add_follower(&mut handover, resource),
                None => handover.units.push(unit),
            }
        }
        (!is_complete || handover.group_id().is_some() || !handover.followers.is_empty()).then_some(handover)
    }

    fn volume_obstacle(
        &self,
        file: &ConfiguredResource,
        clone: Option<CibElement<'_>>,
        mount: &MountResource<'_>,
        volume: Option<&Volume>,
    ) -> Option<&'static str> {
        let inventory = self.planner.inventory;
        let machines = &self.planner.machines;
        let Some(volume) = volume.filter(|volume| DrbdName::other_meaning(&volume.name).is_none()) else {
            return Some("has a name, a mount point or nodes that hatui cannot use");
        };
        let is_new_mount = matches!(mount, MountResource::New(_));
        Some(if file.has_several_volumes() {
            "has several volumes"
        } else if file.hosts().count() != volume.members().len() {
            "does not name each of its nodes, or has one outside the cluster"
        } else if !inventory
            .resources(&file.name)
            .all(|other| other.minors().all(|minor| Some(minor) == file.minors().next()))
        {
            "has another device on each node"
        } else if clone.is_none() && volume.nodes.iter().any(|index| !machines[*index].replica(&file.name).is_up()) {
            "is down"
        } else if machines.iter().filter(|machine| machine.replica(&file.name).is_primary()).count() > 1 {
            "is Primary on several nodes"
        } else if is_new_mount && inventory.mounts_of(file).iter().any(|mount| mount.directory != volume.mount) {
            "is mounted in several places"
        } else if matches!(mount, MountResource::New(mount) if mount.options.split(',').any(|option| option == "ro")) {
            "is mounted read-only, perhaps after an error"
        } else if clone.is_some_and(|clone| !clone.is_promotable()) {
            "has a resource that is not a promotable clone"
        } else {
            return self.handler_obstacle(file);
        })
    }

    fn add_follower(&self, handover: &mut Handover<'a>, resource: CibElement<'a>) {
        let top = resource.top_resource();
        if let MountResource::Configured(mount) = handover.mount {
            let service = mount.top_resource();
            if service.id() == top.id() || !constraints_between(self.cib, "rsc_colocation", &[service, top]).is_empty()
            {
                return;
            }
        }
        if handover.followers.iter().all(|known| known.id() != top.id()) {
            handover.followers.push(top);
        }
    }

    fn is_primary(&self, index: usize, volume: &Volume) -> bool {
        self.planner.machines[index].replica(&volume.name).is_primary()
    }

    fn prepare_mount_points(&mut self, handover: &Handover<'_>) {
        let MountResource::New(mount) = &handover.mount else { return };
        let directory = &mount.directory;
        for &index in &handover.volume.nodes {
            let node = Some(self.planner.spec.nodes[index].name.as_str());
            let machine = self.planner.machines[index].clone();
            match machine.paths.get(directory) {
                _ if machine.mounts.contains(mount) => {
                    let mut holders = machine.holders.get(directory).cloned().unwrap_or_default();
                    holders.retain(|name| !handover.volume.service.units.contains(name));
                    if let Some([_, kind, fix]) =
                        KERNEL_HOLDERS.iter().find(|[name, ..]| holders.iter().any(|holder| holder == name))
                    {
                        self.planner.refuse(
                            index,
                            format!("{directory} has {kind}, which keeps Pacemaker from moving it"),
                            *fix,
                        );
                    } else if !holders.is_empty() {
                        let what = format!("a later move kills what uses {directory}: {}", holders.join(", "));
                        self.planner.check(
                            Level::Warning,
                            node,
                            what,
                            "name it as a unit of the volume, or end it before a move",
                        );
                    }
                }
                Some(PathContent::Empty) => {}
                None | Some(PathContent::Missing) => {
                    self.planner.step(
                        MachineId::Node(index),
                        format!("create {directory}"),
                        Job::run("mkdir", &["-p", directory]),
                        1,
                    );
                }
                Some(PathContent::Used) => {
                    let what =
                        format!("{directory} has files of its own, which the volume hides while it is mounted here");
                    self.planner.check(Level::Warning, node, what, "move them away if they matter");
                }
                Some(_) => self.planner.refuse(
                    index,
                    format!("{directory} is a file, or another mount"),
                    "make it an empty directory",
                ),
            }
        }
    }

    fn check_units(&mut self, handover: &Handover<'_>) {
        for unit in &handover.units {
            if is_system_unit(unit) {
                let what = format!("each node needs {unit}, and Pacemaker would stop it on all but one");
                self.planner.check(Level::Refused, None, what, "name only the units that use the volume");
                continue;
            }
            for &index in &handover.volume.nodes {
                let machine = &self.planner.machines[index];
                if let Some(parts) = machine.umbrellas.get(*unit) {
                    let fix = format!("name the unit that runs the server: {}", parts.join(", "));
                    self.planner.refuse(index, format!("{unit} only starts other units"), fix);
                } else if !machine.units.contains_key(*unit) {
                    self.planner.refuse(
                        index,
                        format!("{unit} does not exist"),
                        "correct its name, or install it on each node",
                    );
                } else if machine.unit(unit).active && !self.is_primary(index, handover.volume) {
                    let what = format!("{unit} stops, because the volume is not mounted here");
                    self.planner.check(Level::Downtime, Some(&self.planner.spec.nodes[index].name), what, "");
                }
            }
            let what = format!("if {unit} fails to start, Pacemaker moves {} to another node", handover.volume.name);
            self.planner.check(Level::Note, None, what, "");
        }
    }

    fn check_address(&mut self, handover: &Handover<'_>) {
        let Some(net) = handover.address else { return };
        let address = net.addr();
        if let Some(flaw) = network_flaw(net) {
            return self.planner.check(Level::Refused, None, format!("{net}: {flaw}"), "name a free address");
        }
        let is_in_cluster = self.planner.machines.iter().any(|machine| machine.has(address));
        for index in self.planner.spec.node_indexes() {
            let machine = &self.planner.machines[index];
            let first = machine.addresses.iter().map(|card| card.net).find(|own| own.contains(&address));
            let has_copy = handover.volume.nodes.contains(&index);
            let mut files = self.planner.inventory.distinct_resources().into_iter();
            let objection = match first {
                _ if files.any(|file| file.address(&machine.name) == Some(address)) => "is its address for DRBD",
                Some(own) if own.addr() == address => "is its own address",
                _ if machine.has(address) && !self.is_primary(index, handover.volume) => {
                    "is here, but the volume is not"
                }
                _ if machine.taken.contains(&address) && !is_in_cluster => "belongs to another machine",
                _ if has_copy && first.is_none_or(|own| ![own.prefix_len(), 32].contains(&net.prefix_len())) => {
                    "is in none of its networks"
                }
                _ if machine.addresses.iter().any(|card| card.net.addr() == address && card.net != net) => {
                    "is here with another prefix length"
                }
                _ => continue,
            };
            self.planner.refuse(
                index,
                format!("{net} {objection}"),
                "name a free address, with the prefix length of its network",
            );
        }
    }
}
