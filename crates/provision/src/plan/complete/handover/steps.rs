//! The resources and constraints of a handover, and the steps that add and manage them.

use std::collections::BTreeMap;

use super::{Handover, MountResource};
use crate::completion::Part;
use crate::model::argv;
use crate::model::tools::cib::{CibXml, SetKind};
use crate::model::tools::known_agents::KnownAgent;
use crate::model::units::joined;
use crate::observe::setup::{HANDOVER_SET, is_pending};
use crate::plan::cib;
use crate::plan::complete::Completer;
use crate::plan::complete::edits::outline;
use crate::plan::service::resources;
use crate::{Job, MachineId};

/// The options of a mount that only repeat a default, or that are meant for the boot.
const NEEDLESS_OPTIONS: [&str; 9] =
    ["defaults", "rw", "relatime", "seclabel", "attr2", "auto", "noauto", "nofail", "_netdev"];

impl Completer<'_, '_> {
    fn colocation(&self, follower: &str, leader: Leader<'_>) -> CibXml {
        let xml = CibXml::with_id("rsc_colocation", &format!("{follower}-with-{}", leader.id()));
        let xml = xml.attribute("rsc", follower).attribute("with-rsc", leader.id()).attribute("score", "INFINITY");
        match leader {
            Leader::Promoted(_) => xml.attribute("with-rsc-role", resources::role_names(self.planner)[0]),
            Leader::Started(_) => xml,
        }
    }

    /// Ties the owner's mounts to the owner's clones. A constraint that is wrong stays a finding.
    pub(in crate::plan::complete) fn add_missing_constraints(&mut self) {
        let mut constraints: Vec<CibXml> = Vec::new();
        for volume in &self.setup.chains.volumes {
            let leader = Leader::Promoted(&volume.clone);
            for (position, holder) in volume.holders.iter().enumerate() {
                if volume.holders[..position].iter().any(|earlier| earlier.service == holder.service) {
                    continue;
                }
                if !holder.is_colocated && holder.colocation_flaw.is_none() {
                    constraints.push(self.colocation(&holder.service, leader));
                }
                if !holder.is_ordered && holder.order_flaw.is_none() {
                    constraints.push(order(&holder.service, leader));
                }
            }
        }
        if !constraints.is_empty() && self.offer_with_fencing(Part::Drbd) {
            self.add_constraints("add the missing constraints", constraints);
        }
    }

    fn add_constraints(&mut self, description: &str, constraints: Vec<CibXml>) {
        let ids = cib::ids(&cib::part(constraints.clone()));
        self.create(description, Vec::new(), constraints);
        let undo = argv!["hatui", "constraint", "delete"].args(&ids);
        self.record(Part::Drbd, format!("add the constraints {}", ids.join(", ")), undo.to_string());
    }

    pub(in crate::plan::complete) fn add_unmanaged(&mut self, handovers: &[Handover<'_>]) {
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
            if !ids.is_empty() {
                let mut parts: Vec<String> =
                    Vec::from_iter(handover.clone.is_none().then(|| format!("DRBD {}", volume.name)));
                parts.extend(matches!(handover.mount, MountResource::New(_)).then(|| volume.mount.clone()));
                parts.extend(handover.address.map(|net| net.to_string()));
                parts.extend(handover.units.iter().copied().cloned());
                let what = format!("let Pacemaker manage {}, as {}", parts.join(", "), ids.join(" and "));
                let mut undo = format!("{}; that stops them", argv!["hatui", "resource", "delete"].args(&ids));
                if handover.clone.is_none() {
                    let name = &volume.name;
                    undo = format!(
                        "{undo}; on each node: drbdadm up {name}; on one: drbdadm primary {name}, and mount it"
                    );
                }
                self.create(
                    &format!("add the resources of {}, unmanaged", volume.name),
                    new,
                    self.own_constraints(handover),
                );
                self.record(Part::Drbd, what, undo);
            }
            // Before the probes, the scheduler would stop what follows the new resources.
            let ties = self.ties_of_owned(handover);
            if !ties.is_empty() {
                self.add_constraints(&format!("tie the other resources to {}", volume.name), ties);
            }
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
            let id = handover.mount_id();
            let options = mount
                .options
                .split(',')
                .filter(|option| !NEEDLESS_OPTIONS.contains(option) && !option.starts_with("x-"));
            let options = joined(options, ",");
            let mut parameters =
                vec![("device", &*mount.device), ("directory", &mount.directory), ("fstype", &mount.filesystem)];
            if !options.is_empty() {
                parameters.push(("options", &options));
            }
            let operations = resources::start_and_stop(&id, 120, 60).child(cib::operation(&id, "monitor", "20s", 40));
            group = group.child(
                cib::ocf_primitive(&id, KnownAgent::Filesystem)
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

    fn tie(&self, follower: &str, leader: Leader<'_>) -> [CibXml; 2] {
        [self.colocation(follower, leader), order(follower, leader)]
    }

    /// The constraints that make the owner's resources follow. They name the mount, because the start of its group would restart them.
    fn ties_of_owned(&self, handover: &Handover<'_>) -> Vec<CibXml> {
        let mut all: Vec<CibXml> = Vec::new();
        if let (None, MountResource::Configured(mount)) = (handover.clone, &handover.mount) {
            all.extend(self.tie(mount.top_resource().id(), Leader::Promoted(&handover.clone_id())));
        }
        for follower in &handover.followers {
            all.extend(self.tie(follower.id(), Leader::Started(&handover.mount_id())));
        }
        all
    }

    fn own_constraints(&self, handover: &Handover<'_>) -> Vec<CibXml> {
        let volume = handover.volume;
        let group = handover.group_id();
        let mut all: Vec<CibXml> = match (&group, &handover.mount) {
            (None, _) => Vec::new(),
            (Some(group), MountResource::New(_)) => self.tie(group, Leader::Promoted(&handover.clone_id())).into(),
            (Some(group), MountResource::Configured(mount)) => self.tie(group, Leader::Started(mount.id())).into(),
        };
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
    pub(in crate::plan::complete) fn manage(&mut self, handovers: &[Handover<'_>]) {
        let mut all: BTreeMap<String, CibXml> = BTreeMap::new();
        for resource in self.cib.resources() {
            if is_pending(resource) {
                all.insert(resource.id().to_owned(), outline(resource));
            }
        }
        if !all.is_empty() {
            if !self.offer_with_fencing(Part::Drbd) {
                return;
            }
            if self.outline.open.contains(&Part::Boot) && !self.wants(Part::Boot) {
                return self.leave_out(Part::Drbd, "the boot would start its resources too", "select the part boot");
            }
        }
        let pending = joined(all.keys(), " ");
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
        if !pending.is_empty() {
            let undo = format!("hatui resource delete {pending}; that stops them");
            self.record(Part::Drbd, format!("let Pacemaker manage {pending}"), undo);
        }
        self.begin_change();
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
