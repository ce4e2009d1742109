//! Gives Pacemaker a DRBD resource, its mount, an address and units, while they keep running.
//!
//! The new resources begin unmanaged, so that their probes find what runs. One change then manages all of them.

use super::Completer;
use super::edits::outline;
use crate::model::cib::{CibElement, CibXml, SetKind};
use crate::model::{DrbdName, Rule, argv};
use crate::observe::setup::{constraints_between, mount_of, with_agent};
use crate::provision::completion::Part;
use crate::provision::facts::{Mount, PathContent};
use crate::provision::inventory::ConfiguredResource;
use crate::provision::os::Need;
use crate::provision::plan::service::resources;
use crate::provision::plan::{Level, cib};
use crate::provision::spec::{Volume, is_system_unit};
use crate::provision::{Job, MachineId, Net};

/// How the id of the set ends that keeps a new resource unmanaged. An interrupted run continues from it.
pub(super) const HANDOVER_SET: &str = ".handover";

/// The options of a mount that only repeat a default, or that are meant for the boot.
const NEEDLESS_OPTIONS: [&str; 9] =
    ["defaults", "rw", "relatime", "seclabel", "attr2", "auto", "noauto", "nofail", "_netdev"];

/// What Pacemaker gets of one volume.
pub(super) struct Handover<'a> {
    pub(super) volume: &'a Volume,
    /// The owner's clone; `None`: it is new.
    clone: Option<CibElement<'a>>,
    mount: MountResource<'a>,
    address: Option<Net>,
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

    fn clone_id(&self) -> String {
        self.clone.map_or_else(|| format!("{}-clone", self.volume.name), |clone| clone.id().to_owned())
    }
}

impl<'a> Completer<'_, 'a> {
    /// Decides what is handed over, and prepares the nodes for it.
    pub(super) fn prepare_handovers(&mut self) -> Vec<Handover<'a>> {
        let mut all: Vec<Handover<'a>> = Vec::new();
        for file in self.planner.inventory.distinct_resources() {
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

    /// `None`: Pacemaker has all of it, or hatui cannot hand it over.
    fn handover_of(&mut self, file: &ConfiguredResource) -> Option<Handover<'a>> {
        let name = &file.name;
        let agents = with_agent(self.cib, "drbd");
        let clone = agents
            .iter()
            .find(|agent| agent.parameter("drbd_resource") == Some(name))
            .map(|agent| agent.top_resource());
        let volume = self.planner.spec.volumes.iter().find(|volume| volume.name == *name);
        let mounts = self.planner.inventory.mounts_of(file);
        // The owner's resource can name the device in a way that only the node resolves.
        let mut by_directory = with_agent(self.cib, "Filesystem");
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
            match self.planner.cib().resource_of_address(net.address) {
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
            let details = self.planner.machines[index].details.clone();
            match details.paths.get(directory) {
                _ if details.mounts.contains(mount) => {
                    let mut holders = details.holders.get(directory).cloned().unwrap_or_default();
                    holders.retain(|name| !handover.volume.service.units.contains(name));
                    if !holders.is_empty() {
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
                if let Some(parts) = machine.details.umbrellas.get(*unit) {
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
        let Some(net @ Net { address, .. }) = handover.address else { return };
        let is_in_cluster = self.planner.machines.iter().any(|machine| machine.has(address));
        for index in self.planner.spec.node_indexes() {
            let machine = &self.planner.machines[index];
            let first = machine.addresses.iter().map(|card| card.net).find(|own| own.contains(address));
            let has_copy = handover.volume.nodes.contains(&index);
            let mut files = self.planner.inventory.distinct_resources().into_iter();
            let objection = match first {
                _ if files.any(|file| file.address(&machine.name) == Some(address)) => "is its address for DRBD",
                Some(own) if own.address == address => "is its own address",
                _ if machine.has(address) && !self.is_primary(index, handover.volume) => {
                    "is here, but the volume is not"
                }
                _ if machine.taken.contains(&address) && !is_in_cluster => "belongs to another machine",
                _ if has_copy && first.is_none_or(|own| ![own.prefix, 32].contains(&net.prefix)) => {
                    "is in none of its networks"
                }
                _ if machine.addresses.iter().any(|card| card.net.address == address && card.net != net) => {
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

    fn colocation(&self, follower: &str, leader: Leader<'_>) -> CibXml {
        let xml = CibXml::with_id("rsc_colocation", &format!("{follower}-with-{}", leader.id()));
        let xml = xml.attribute("rsc", follower).attribute("with-rsc", leader.id()).attribute("score", "INFINITY");
        match leader {
            Leader::Promoted(_) => xml.attribute("with-rsc-role", resources::role_names(self.planner)[0]),
            Leader::Started(_) => xml,
        }
    }

    /// Ties the owner's mounts to the owner's clones. A constraint that is wrong stays a finding.
    pub(super) fn add_missing_constraints(&mut self) {
        let mut constraints: Vec<CibXml> = Vec::new();
        let mut ends = vec![Rule::NoColocation, Rule::NoOrder];
        for volume in &self.setup.chains.volumes {
            let leader = Leader::Promoted(&volume.clone);
            for (position, holder) in volume.holders.iter().enumerate() {
                if volume.holders[..position].iter().any(|earlier| earlier.service == holder.service) {
                    continue;
                }
                if holder.colocation_flaw.is_some() || holder.order_flaw.is_some() {
                    ends.clear();
                }
                if !holder.is_colocated && holder.colocation_flaw.is_none() {
                    constraints.push(self.colocation(&holder.service, leader));
                }
                if !holder.is_ordered && holder.order_flaw.is_none() {
                    constraints.push(order(&holder.service, leader));
                }
            }
        }
        if !constraints.is_empty() && self.offer(Part::Drbd) {
            self.record_constraints(&constraints, &ends);
            self.create("add the missing constraints", Vec::new(), constraints);
        }
    }

    fn record_constraints(&mut self, constraints: &[CibXml], ends: &[Rule]) {
        let ids = cib::ids(&cib::part(constraints.to_vec()));
        let undo = argv!["hatui", "constraint", "delete"].args(&ids);
        self.record(Part::Drbd, format!("add the constraints {}", ids.join(", ")), undo.to_string(), ends);
    }

    pub(super) fn add_unmanaged(&mut self, handovers: &[Handover<'_>]) {
        for handover in handovers {
            let volume = handover.volume;
            self.prepare_probes(handover);
            let [promoted, unpromoted] = resources::role_names(self.planner);
            let mut new: Vec<CibXml> = Vec::new();
            let mut ids: Vec<String> = Vec::new();
            if handover.clone.is_none() {
                let id = handover.clone_id();
                new.push(resources::drbd_clone(self.planner, volume, promoted, unpromoted).child(managed(&id, false)));
                ids.push(id);
            }
            if let Some(id) = handover.group_id() {
                new.push(self.group(&id, handover));
                ids.insert(0, id);
            }
            let constraints = self.constraints(handover);
            if ids.is_empty() {
                self.record_constraints(&constraints, &[]);
            } else {
                let mut parts: Vec<String> =
                    Vec::from_iter(handover.clone.is_none().then(|| format!("DRBD {}", volume.name)));
                parts.extend(matches!(handover.mount, MountResource::New(_)).then(|| volume.mount.clone()));
                parts.extend(handover.address.map(|net| net.to_string()));
                parts.extend(handover.units.iter().copied().cloned());
                let what = format!("let Pacemaker manage {}, as {}", parts.join(", "), ids.join(" and "));
                let undo = format!(
                    "{}; that stops them, so start them by hand",
                    argv!["hatui", "resource", "delete"].args(&ids)
                );
                self.record(Part::Drbd, what, undo, &[Rule::DrbdUnmanaged]);
            }
            self.create(&format!("add the resources of {}, unmanaged", volume.name), new, constraints);
        }
    }

    /// Leaves the probes one place for each resource.
    fn prepare_probes(&mut self, handover: &Handover<'_>) {
        let name = &handover.volume.name;
        for &index in &handover.volume.nodes {
            let place = MachineId::Node(index);
            if !self.is_primary(index, handover.volume) {
                for unit in &handover.units {
                    if self.planner.machines[index].unit(unit).active {
                        self.planner.step(place, format!("stop {unit}"), Job::run("systemctl", &["stop", unit]), 3);
                    }
                }
            } else if handover.clone.is_none() && self.planner.machines[index].drbd.module.starts_with('9') {
                // A Primary by `auto-promote` would become Secondary with the unmount, which Pacemaker takes for a failure.
                self.planner.step(place, format!("keep {name} Primary"), Job::run("drbdadm", &["primary", name]), 1);
            }
        }
    }

    fn group(&self, id: &str, handover: &Handover<'_>) -> CibXml {
        let volume = handover.volume;
        let mut group = CibXml::with_id("group", id).child(managed(id, false)).children(cib::failure_settings(
            self.planner,
            id,
            true,
        ));
        if let MountResource::New(mount) = &handover.mount {
            let id = format!("{}-fs", volume.name);
            let options = mount
                .options
                .split(',')
                .filter(|option| !NEEDLESS_OPTIONS.contains(option) && !option.starts_with("x-"));
            let options = Vec::from_iter(options).join(",");
            let mut parameters =
                vec![("device", &*mount.device), ("directory", &mount.directory), ("fstype", &mount.filesystem)];
            if !options.is_empty() {
                parameters.push(("options", &options));
            }
            let operations = resources::start_and_stop(&id, 120, 60).child(cib::operation(&id, "monitor", "20s", 40));
            group = group.child(
                cib::ocf_primitive(&id, "heartbeat", "Filesystem")
                    .child(cib::parameters(&id, parameters))
                    .child(operations),
            );
        }
        group = group.children(handover.address.map(|net| resources::address(volume, net)));
        // The unit may be a database that must recover from a crash.
        let timeout = resources::RECOVERY_TIMEOUT;
        group.children(
            handover
                .units
                .iter()
                .map(|unit| resources::systemd_unit(&resources::unit_id(volume, unit), unit, timeout, timeout)),
        )
    }

    fn constraints(&self, handover: &Handover<'_>) -> Vec<CibXml> {
        let volume = handover.volume;
        let clone = handover.clone_id();
        let group = handover.group_id();
        let service = match handover.mount {
            MountResource::Configured(mount) => mount.top_resource().id().to_owned(),
            MountResource::New(_) => volume.group_id(),
        };
        let mut all: Vec<CibXml> = Vec::new();
        if handover.clone.is_none() || group.as_ref() == Some(&service) {
            all.extend([
                self.colocation(&service, Leader::Promoted(&clone)),
                order(&service, Leader::Promoted(&clone)),
            ]);
        }
        for follower in group.as_deref().into_iter().chain(handover.followers.iter().map(|one| one.id())) {
            if follower != service {
                all.extend([
                    self.colocation(follower, Leader::Started(&service)),
                    order(follower, Leader::Started(&service)),
                ]);
            }
        }
        for (index, node) in
            self.planner.spec.nodes.iter().enumerate().filter(|(index, _)| !volume.nodes.contains(index))
        {
            let node = &node.name;
            all.extend(
                group.iter().map(|group| cib::ban_without_probe(&format!("{group}-not-on-{node}"), group, node)),
            );
            if handover.clone.is_none() {
                all.push(resources::clone_ban(volume, index, node, resources::role_names(self.planner)[0]));
            }
        }
        all
    }

    /// Manages what this run or an interrupted one has added.
    pub(super) fn manage(&mut self, handovers: &[Handover<'_>]) {
        let mut all: std::collections::BTreeMap<String, CibXml> = std::collections::BTreeMap::new();
        for resource in self.cib.resources() {
            if resource.children().any(|set| set.id().ends_with(HANDOVER_SET)) {
                all.insert(resource.id().to_owned(), outline(resource));
            }
        }
        if !all.is_empty() {
            if !self.offer_with_fencing(Part::Drbd) {
                return;
            }
            let ids = Vec::from_iter(all.keys().cloned()).join(" ");
            self.record(
                Part::Drbd,
                format!("let Pacemaker manage {ids}"),
                format!("hatui resource delete {ids}; that stops them"),
                &[],
            );
        }
        for handover in handovers {
            if handover.clone.is_none() {
                all.insert(handover.clone_id(), CibXml::with_id("clone", &handover.clone_id()));
            }
            if let Some(id) = handover.group_id() {
                all.insert(id.clone(), CibXml::with_id("group", &id));
            }
        }
        if all.is_empty() {
            return;
        }
        let changed = all.iter().map(|(id, xml)| xml.clone().child(managed(id, true)));
        self.reconfigure("manage the new resources", vec![CibXml::new("resources").children(changed)]);
        cib::wait(self.planner, "the new resources are running", 10);
        for id in all.keys() {
            let job = cib::delete("meta_attributes", &format!("{id}{HANDOVER_SET}"));
            self.planner.step(self.planner.leader_place(), format!("remove is-managed from {id}"), job, 1);
        }
        self.planner.barrier();
    }
}

/// What a resource follows.
#[derive(Clone, Copy)]
enum Leader<'i> {
    Promoted(&'i str),
    Started(&'i str),
}

impl<'i> Leader<'i> {
    fn id(self) -> &'i str {
        let (Self::Promoted(id) | Self::Started(id)) = self;
        id
    }
}

fn order(follower: &str, leader: Leader<'_>) -> CibXml {
    CibXml::with_id("rsc_order", &format!("{follower}-after-{}", leader.id()))
        .attribute("first", leader.id())
        .attribute("first-action", if let Leader::Promoted(_) = leader { "promote" } else { "start" })
        .attribute("then", follower)
        .attribute("then-action", "start")
}

fn managed(id: &str, is_managed: bool) -> CibXml {
    CibXml::set(
        SetKind::Meta,
        &format!("{id}{HANDOVER_SET}"),
        [("is-managed", if is_managed { "true" } else { "false" })],
    )
}
