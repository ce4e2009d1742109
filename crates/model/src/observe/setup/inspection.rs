//! The checks of the set-up for the monitor: the configuration, with the files that the user may read on the nodes.

use core::net::IpAddr;
use std::collections::{BTreeMap, BTreeSet};

use super::membership::{missing_ring_addresses, repeated_lines};
use super::{
    ConfiguredResource, CorosyncConf, configured_setup, is_pending, members, mount_of, volume_placement, with_agent,
};
use crate::model::cluster::equipment::{AssetState, DataCheck, Inspection, LocalData, ProgramCheck, UmbrellaUnit};
use crate::model::cluster::findings::setup::{
    BootState, ClusterSetup, CopyReadiness, CopySetup, CorosyncDifference, NodeSetup, VolumeSetup, Voting, stray_node,
    unfinished_completion,
};
use crate::model::cluster::reload::{FileDifference, ReloadInputs};
use crate::model::tools::assets::{Asset, AssetKind};
use crate::model::tools::chain::HostFacts;
use crate::model::tools::cib::CibElement;
use crate::model::tools::known_agents::KnownAgent;
use crate::model::{Cluster, FenceSetup, Finding, Item, NodeName, PacemakerStatus, ResourceId, Rule, Text};
use crate::observe::chain::reported_facts;
use crate::observe::{EquipmentReport, fence_setup};

const AUTHKEY: &str = "/etc/corosync/authkey";

/// The report of each node that was asked, or why there is none.
pub type EquipmentReports = BTreeMap<NodeName, Result<EquipmentReport, Text>>;

struct Inspector<'a> {
    cib: Option<CibElement<'a>>,
    status: Option<&'a PacemakerStatus>,
    reports: BTreeMap<&'a NodeName, &'a EquipmentReport>,
    unchecked: Vec<(Rule, Text)>,
}

/// The problems that no rule on the cluster status finds. The comparisons of the spares are left to the caller.
pub fn inspect(cluster: &Cluster, reports: &EquipmentReports, data: DataCheck) -> Inspection {
    let cib = cluster.whole_cib().map(|document| document.configuration());
    let mut inspector =
        Inspector { cib, status: cluster.state().status.as_deref(), reports: BTreeMap::new(), unchecked: Vec::new() };
    for (node, report) in reports {
        match report {
            Ok(report) => inspector.reports.extend([(node, report)]),
            Err(why) => inspector.skip(Rule::CorosyncConfDiffers, format!("files of {node} not read: {why}")),
        }
    }
    let fencing = cib.map_or_default(fence_setup);
    let hosts = reported_facts(cluster, &inspector.reports);
    let mut setup = inspector.setup(&fencing, &hosts);
    let mut identities = cluster.readiness().inspection.identities.clone();
    identities.extend(inspector.reports.iter().map(|(node, own)| ((*node).clone(), own.equipment.identity.clone())));
    if let Some(cib) = cib {
        super::add_identities(&mut setup, cib, &identities);
    }
    let mut problems = setup.problems();
    problems.extend(inspector.stray_nodes());
    problems.extend(inspector.reports.iter().filter_map(|(node, report)| missing_ring_addresses(node, report)));
    let is_handing_over = cib.is_some_and(|cib| cib.resources().any(is_pending));
    if is_handing_over || inspector.reports.values().any(|report| report.has_unfinished_completion) {
        problems.push(unfinished_completion());
    }
    let umbrellas = inspector.umbrellas();
    problems.extend(umbrellas.iter().map(|(resource, unit)| unit.problem(resource)));
    problems.extend(data.local.iter().map(LocalData::problem));
    inspector.unchecked.extend(data.unchecked.values().map(|why| (Rule::DataOutsideVolume, why.clone())));
    problems.retain(|problem| problem.rule.is_of_setup());
    // With a quorum device, only one side of a split can fence.
    problems.retain(|problem| problem.rule != Rule::FenceRace || setup.voting != Voting::Unknown);
    if let Some(Err(_)) = cluster.current_cib() {
        for rule in [
            Rule::FenceRace,
            Rule::NoColocation,
            Rule::NoOrder,
            Rule::SbdStopped,
            Rule::FenceLevelBroken,
            Rule::AgentRefuses,
            Rule::UnsafeSetting,
            Rule::DataOutsideVolume,
        ] {
            inspector.skip(rule, "whole configuration not read".to_owned());
        }
    }
    let repeated_lines = repeated_lines(&inspector.reports);
    let has_qdevice = setup.voting == Voting::Qdevice;
    let reload = inspector.reload_inputs();
    let mut saved_cibs = Vec::new();
    for (node, report) in &inspector.reports {
        saved_cibs.extend(report.saved_cibs.iter().map(|file| file.on(node)));
    }
    Inspection {
        problems,
        corosync_nodes: inspector.corosync_nodes(),
        unusable_agents: inspector.unusable_agents(),
        mount_points: BTreeSet::new(),
        unchecked: inspector.unchecked,
        spares: Vec::new(),
        programs: ProgramCheck::default(),
        troubles: Vec::new(),
        repeated_lines,
        is_compared: false,
        unread: BTreeMap::new(),
        has_qdevice,
        reload,
        saved_cibs,
        hosts,
        chains: setup.chains,
        data,
        identities,
        umbrellas,
    }
}

impl<'a> Inspector<'a> {
    fn skip(&mut self, rule: Rule, why: String) {
        self.unchecked.push((rule, why.into()));
    }

    fn corosync_files(&self) -> impl Iterator<Item = &'a CorosyncConf> {
        self.reports.values().filter_map(|report| report.corosync.as_ref())
    }

    fn setup<'f>(&mut self, fencing: &'f FenceSetup, hosts: &HostFacts) -> ClusterSetup<'f> {
        let mut setup = match self.cib {
            Some(cib) => configured_setup(cib, fencing, hosts),
            None => ClusterSetup::of_nodes(fencing, self.reports.keys().copied()),
        };
        setup.voting = self.corosync_files().next().map_or(Voting::Unknown, CorosyncConf::voting);
        setup.lacks_corosync_key = self.corosync_files().any(CorosyncConf::lacks_key);
        setup.lone_quorum = self.corosync_files().find_map(CorosyncConf::lone_quorum);
        for node in &mut setup.nodes {
            self.add_files(node, fencing);
        }
        if let Some(cib) = self.cib {
            for (volume, agent) in setup.volumes.iter_mut().zip(with_agent(cib, KnownAgent::Drbd)) {
                let name = agent.parameter("drbd_resource").unwrap_or_default();
                if let Some(with_file) = self.volume(name, Some(agent)) {
                    *volume = with_file;
                }
            }
        } else if self.status.is_some_and(|status| status.primitives().any(crate::model::Primitive::is_drbd)) {
            let files = self.reports.values().flat_map(|report| report.drbd_files.iter().flatten());
            let names: BTreeSet<_> = files.map(|file| file.name.as_str()).collect();
            setup.volumes = names.into_iter().filter_map(|name| self.volume(name, None)).collect();
        }
        setup
    }

    fn add_files(&mut self, node: &mut NodeSetup, fencing: &FenceSetup) {
        let name = &node.name;
        let Some(report) = self.reports.get(name).copied() else { return };
        let equipment = &report.equipment;
        if report.corosync.is_none() {
            self.skip(Rule::CorosyncConfDiffers, format!("corosync.conf of {name} not readable"));
        } else if equipment.state(&AssetKind::File.named(AUTHKEY)) == Some(AssetState::Hidden) {
            self.skip(Rule::CorosyncConfDiffers, format!("{AUTHKEY} not compared: no permission"));
        }
        if report.drbd_files.is_none() {
            self.skip(Rule::DrbdFileDiffers, format!("files in /etc/drbd.d of {name} not readable"));
        }
        node.faults.clone_from(&report.faults);
        node.differs_from = self.corosync_difference(report);
        let agents = fencing.devices.iter().filter(|device| device.serves(name)).map(|device| &device.agent);
        let missing =
            agents.filter(|agent| equipment.state(&AssetKind::Agent.named(agent)) == Some(AssetState::Missing));
        node.missing_fence_agents = missing.cloned().collect();
        // A clone runs on each node anyway.
        let services = self.status.iter().flat_map(|status| &status.resources);
        let parts =
            services.filter(|item| !matches!(item, Item::Clone(_) | Item::Bundle(_))).flat_map(Item::primitives);
        let units = parts.filter_map(|part| Asset::of_agent(&part.agent));
        let enabled = units.filter(|unit| equipment.state(unit) == Some(AssetState::Enabled));
        node.service_units = enabled.map(|unit| (unit.name, BootState::Enabled)).collect();
    }

    fn unusable_agents(&self) -> BTreeMap<NodeName, Vec<Asset>> {
        let mut found: BTreeMap<NodeName, Vec<Asset>> = BTreeMap::new();
        for (&node, report) in &self.reports {
            for (asset, state) in &report.equipment.states {
                // The probe and the stop of a fence device do not run its agent.
                if asset.is_resource_agent() && *state == AssetState::Unusable {
                    found.entry(node.clone()).or_default().push(asset.clone());
                }
            }
        }
        found
    }

    fn umbrellas(&self) -> BTreeMap<ResourceId, UmbrellaUnit> {
        let umbrellas = self.status.iter().flat_map(|status| status.primitives()).filter_map(|part| {
            let unit = Asset::of_agent(&part.agent)?;
            let umbrella = self.reports.values().find_map(|report| report.equipment.umbrella(&unit))?;
            Some((part.id.clone(), umbrella.clone()))
        });
        umbrellas.collect()
    }

    /// Compares a node with the first one of those that most others agree with.
    fn corosync_difference(&self, report: &EquipmentReport) -> Option<CorosyncDifference> {
        let readable = self.reports.iter().filter(|(_, one)| one.corosync.is_some());
        let (node, usual) = readable.min_by_key(|(_, one)| {
            self.reports.values().filter(|other| differing_part(one, other).is_some()).count()
        })?;
        Some(CorosyncDifference { node: (*node).clone(), part: differing_part(report, usual)?.into() })
    }

    fn reload_inputs(&self) -> ReloadInputs {
        let mut inputs = ReloadInputs::default();
        for (&node, report) in &self.reports {
            if has_all_for_reload(report) {
                inputs.checked.insert(node.clone());
            }
            if let Some(name) = report.equipment.tables.unresolved_name() {
                inputs.unresolved.insert(node.clone(), name.clone());
            }
            for (&other, of_other) in self.reports.iter().filter(|(other, _)| **other > node) {
                if let Some(part) = differing_part(report, of_other) {
                    inputs.differences.push(FileDifference { nodes: [node.clone(), other.clone()], part: part.into() });
                }
            }
        }
        inputs
    }

    fn volume(&mut self, name: &str, agent: Option<CibElement<'a>>) -> Option<VolumeSetup> {
        let with_file = self.reports.iter().find_map(|(node, report)| Some((*node, *report, drbd_file(report, name)?)));
        let Some((source, report, file)) = with_file else {
            if self.reports.values().any(|report| report.drbd_version.is_some() && report.drbd_files.is_some()) {
                self.skip(Rule::DrbdFileDiffers, format!("no file in /etc/drbd.d has {name}"));
            }
            return None;
        };
        let mount = self.cib.and_then(|cib| mount_of(cib, file));
        let folder = mount.and_then(|mount| mount.parameter("directory")).map(|folder| folder.trim_end_matches('/'));
        let hosts = self.reports.iter().filter(|(node, _)| file.hosts().any(|host| host == node.as_str()));
        Some(VolumeSetup::Managed {
            file: Box::new(file.checked_file(source, report.drbd_version.as_ref()?)),
            copies: hosts.map(|(node, report)| copy(node, report, file, folder)).collect(),
            placement: self.cib.zip(agent).map(|(cib, agent)| volume_placement(cib, agent, mount)),
        })
    }

    /// `None`: a file without names may mean any node.
    fn corosync_nodes(&self) -> Option<BTreeSet<NodeName>> {
        let has_names = self.corosync_files().map(|file| file.names().count() >= file.nodes.len().max(1)).min()?;
        has_names.then(|| self.corosync_files().flat_map(CorosyncConf::names).map(NodeName::new).collect())
    }

    /// The offline members that no corosync.conf has.
    fn stray_nodes(&self) -> Vec<Finding> {
        let Some(listed) = self.corosync_nodes() else { return Vec::new() };
        let mut nodes: Vec<_> = self.cib.into_iter().flat_map(members).filter(|node| !listed.contains(node)).collect();
        nodes.retain(|node| self.status.and_then(|status| status.member(node)).is_some_and(|one| !one.state().is_up()));
        nodes.iter().map(stray_node).collect()
    }
}

/// The checksum of the file with Corosync's key.
fn key_checksum(report: &EquipmentReport) -> Option<&Text> {
    let named = report.corosync.as_ref()?.option("keyfile");
    report.equipment.checksums.get(if named.is_empty() { AUTHKEY } else { named })
}

/// A key inside `corosync.conf` never leaves its node, so it cannot be compared.
fn has_all_for_reload(report: &EquipmentReport) -> bool {
    let Some(file) = &report.corosync else { return false };
    let has_key = !file.may_use_key() || (!report.has_inline_key && key_checksum(report).is_some());
    let names = &report.equipment.tables.names;
    let resolves = |name: &str| name.parse::<IpAddr>().is_ok() || names.get(name).is_some_and(Option::is_some);
    let mut rings = file.nodes.iter().flatten().filter(|(key, _)| key.ends_with("_addr"));
    has_key && rings.all(|(_, address)| resolves(address))
}

fn differing_part(one: &EquipmentReport, other: &EquipmentReport) -> Option<String> {
    let keys = key_checksum(one).zip(key_checksum(other));
    one.corosync.as_ref()?.difference(other.corosync.as_ref()?, keys.is_none_or(|(own, theirs)| own == theirs))
}

fn drbd_file<'r>(report: &'r EquipmentReport, name: &str) -> Option<&'r ConfiguredResource> {
    report.drbd_files.as_ref()?.iter().find(|file| file.name == name)
}

fn copy(node: &NodeName, report: &EquipmentReport, file: &ConfiguredResource, folder: Option<&str>) -> CopySetup {
    let disk = file.disk(node);
    let is_read = report.drbd_version.is_some() && report.drbd_files.is_some();
    CopySetup {
        node: node.clone(),
        has_same_file: !is_read || drbd_file(report, &file.name).is_some_and(|own| own.has_settings_of(file)),
        disk: disk.map(Text::new),
        stable_name: disk.and_then(|disk| report.stable_names.get(disk)).cloned(),
        readiness: CopyReadiness::Unknown,
        mounted_at_boot: folder.and_then(|folder| report.mounted_at_boot.get(folder)).cloned(),
    }
}
