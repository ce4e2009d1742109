//! What starts at boot: the cluster, and nothing that the cluster owns.

use std::collections::BTreeSet;

use super::Completer;
use super::handover::Handover;
use crate::completion::Part;
use crate::facts::Mount;
use crate::inventory::ConfiguredResource;
use crate::model::argv;
use crate::model::tools::assets::{Asset, AssetKind};
use crate::model::tools::cib::CibElement;
use crate::model::tools::copies::profiles::CopyProfile;
use crate::observe::setup::mount_of;
use crate::plan::cluster;
use crate::spec::is_system_unit;
use crate::{Job, MachineId};

const FSTAB: &str = "/etc/fstab";
const COMMENT: &str = "# Pacemaker mounts this: ";
const DRBD_UNIT: &str = "drbd.service";

/// The units that Pacemaker runs on one node at a time.
pub(crate) fn owned_units(cib: CibElement<'_>) -> Vec<String> {
    let mut units: Vec<String> = Vec::new();
    for primitive in cib.all("primitive") {
        if let Some(asset) = Asset::of_agent(&primitive.agent_name())
            && asset.kind == AssetKind::Unit
            && matches!(primitive.top_resource().name(), "primitive" | "group")
            && !asset.name.starts_with('-')
            && !is_system_unit(&asset.name)
        {
            units.push(asset.name.to_string());
        }
    }
    units
}

/// Whether a line of `/etc/fstab` mounts one of these directories or DRBD resources without being asked.
fn mounts_by_itself(line: &str, directories: &[&str], files: &[&ConfiguredResource]) -> bool {
    let Some(mount) = Mount::parse(line) else { return false };
    let options: Vec<&str> = mount.options.split(',').collect();
    (directories.contains(&mount.directory.as_str())
        || files.iter().any(|file| !file.has_several_volumes() && file.has_device(&mount.device)))
        && (!options.contains(&"noauto") || options.contains(&"x-systemd.automount"))
}

impl Completer<'_, '_> {
    /// Whether the boot of a node starts something of a volume.
    pub(super) fn starts_at_boot(&self, handover: &Handover<'_>) -> bool {
        let files: Vec<&ConfiguredResource> = self.planner.inventory.resources(&handover.volume.name).collect();
        for machine in self.planner.machines.iter() {
            let mut lines = machine.text(FSTAB).unwrap_or_default().lines();
            if machine.unit(DRBD_UNIT).enabled
                || handover.units.iter().any(|unit| machine.unit(unit).enabled)
                || lines.any(|line| mounts_by_itself(line, &[&handover.volume.mount], &files))
            {
                return true;
            }
        }
        false
    }

    pub(super) fn leave_boot_to_cluster(&mut self, handovers: &[Handover<'_>]) {
        let mut units = owned_units(self.cib);
        units.extend(handovers.iter().flat_map(|handover| &handover.units).copied().cloned());
        let mut directories: Vec<&str> = handovers.iter().map(|handover| handover.volume.mount.as_str()).collect();
        let inventory = self.planner.inventory;
        // drbdadm also knows the resources of files that hatui does not read.
        let mut all: BTreeSet<&String> = inventory.nodes().flat_map(|node| node.report.drbd.replicas.keys()).collect();
        let mut mounted: Vec<&ConfiguredResource> = Vec::new();
        for file in inventory.distinct_resources() {
            let directory = mount_of(self.cib, file).and_then(|mount| mount.parameter("directory"));
            if directory.is_some() || handovers.iter().any(|handover| handover.volume.name == file.name) {
                mounted.push(file);
            }
            directories.extend(directory.map(|directory| directory.trim_end_matches('/')));
            all.insert(&file.name);
        }
        let mut outside: Vec<&str> = all.iter().map(|name| name.as_str()).collect();
        outside.retain(|name| !self.will_manage(name, handovers));
        if outside.len() < all.len() && !self.nodes_with(DRBD_UNIT, true).is_empty() {
            if outside.is_empty() {
                units.push(DRBD_UNIT.to_owned());
            } else {
                let why = format!("{DRBD_UNIT} also starts {}", outside.join(", "));
                self.leave_out(
                    Part::Boot,
                    &why,
                    "enable drbd@NAME.target for each such resource, then disable drbd.service",
                );
            }
        }
        units.sort();
        units.dedup();
        for unit in &units {
            self.disable(unit);
        }
        // A mount that is handed over can be in the CIB already.
        directories.sort_unstable();
        directories.dedup();
        self.comment_out_mounts(&directories, &mounted);
    }

    /// The nodes that have a unit, enabled or not.
    fn nodes_with(&self, unit: &str, is_enabled: bool) -> Vec<usize> {
        let mut nodes: Vec<usize> = self.planner.spec.node_indexes().collect();
        nodes
            .retain(|index| self.planner.machines[*index].units.get(unit).is_some_and(|own| own.enabled == is_enabled));
        nodes
    }

    /// The unit keeps running: a stop of drbd.service would take all resources down.
    fn disable(&mut self, unit: &str) {
        let mut nodes = self.nodes_with(unit, true);
        if nodes.iter().any(|index| self.planner.machines[*index].generated_units.contains(unit)) {
            let fix = "turn that off in the server's own configuration, such as start.conf of PostgreSQL";
            self.leave_out(Part::Boot, &format!("a generator of systemd enables {unit}"), fix);
            nodes.clear();
        }
        if nodes.is_empty() || !self.offer(Part::Boot) {
            return;
        }
        for &index in &nodes {
            self.planner.step(
                MachineId::Node(index),
                format!("disable {unit}"),
                Job::run("systemctl", &["disable", unit]),
                2,
            );
            self.planner.machines.set_enabled(index, unit, false);
        }
        let undo = format!("on {}: {}", self.node_names(&nodes), argv!["systemctl", "enable", unit]);
        self.record(Part::Boot, format!("disable {unit}"), undo);
    }

    fn comment_out_mounts(&mut self, directories: &[&str], files: &[&ConfiguredResource]) {
        let mut nodes: Vec<usize> = Vec::new();
        for index in self.planner.spec.node_indexes() {
            let old = self.planner.machines[index].text(FSTAB).unwrap_or_default();
            let mut new = String::new();
            for line in old.split_inclusive('\n') {
                new.extend([if mounts_by_itself(line, directories, files) { COMMENT } else { "" }, line]);
            }
            if new != old && self.offer(Part::Boot) {
                self.planner.amend(
                    index,
                    FSTAB,
                    &new,
                    "comment out the volumes",
                    &[&["is_not_mounted_at_boot"], directories].concat(),
                );
                nodes.push(index);
            }
        }
        if !nodes.is_empty() {
            let undo = format!("in {FSTAB} of {}, delete the text `{COMMENT}`", self.node_names(&nodes));
            self.record(Part::Boot, "comment out the volumes in /etc/fstab", undo);
        }
    }

    pub(super) fn start_at_boot(&mut self) {
        let nodes = self.nodes_with("pacemaker.service", false);
        // A database that replicates itself may need a repair before its fenced node returns.
        let has_database = self.cib.all("primitive").iter().any(|one| {
            CopyProfile::known(&one.agent_name()).is_some()
                && !matches!(one.top_resource().name(), "primitive" | "group")
        });
        if nodes.is_empty() || has_database || !self.offer_with_fencing(Part::StartAtBoot) {
            return;
        }
        if self.still_ignores_quorum() {
            return self.leave_out(
                Part::StartAtBoot,
                "a node that boots alone would fence the other",
                "select the part quorum",
            );
        }
        for &index in &nodes {
            // Its unit requires that of Corosync.
            self.planner.step(MachineId::Node(index), "start the cluster at boot", cluster::enable(&["pacemaker"]), 1);
            self.planner.machines.set_enabled(index, "pacemaker", true);
        }
        let undo = format!("on {}: systemctl disable pacemaker", self.node_names(&nodes));
        self.record(Part::StartAtBoot, "start Corosync and Pacemaker at boot", undo);
    }
}
