//! The configuration and the files of the nodes → the facts that `model::findings::setup` checks.
//!
//! The checks of a CIB alone are here, so that they also judge an edit before it is sent. `inspection` adds the files of the
//! nodes for the monitor, and provisioning adds those of its own reports.

mod corosync_conf;
mod drbd_file;
mod inspection;
pub mod limits;
mod membership;
mod placement;
pub mod plugs;

use std::collections::{BTreeMap, BTreeSet};

use super::chain::{ChainReader, host_facts};
use super::{fence_setup, locations};
use crate::model::cluster::findings::setup::{ClusterSetup, ManualChange, NodeFault, NodeSetup, VolumeSetup, Voting};
use crate::model::tools::chain::{Hazard, HostFacts};
use crate::model::tools::cib::{CibDocument, CibElement, SetKind, is_true};
use crate::model::tools::fencing::identity::MachineIdentity;
use crate::model::tools::known_agents::{FenceSwitch, FenceTraits, KnownAgent};
use crate::model::{
    Cluster, FenceSetup, Finding, LeftoverKind, MetaAttributes, NodeName, Restriction, option_name_in_force,
};

pub use corosync_conf::CorosyncConf;
pub use drbd_file::ConfiguredResource;
pub use inspection::{EquipmentReports, inspect};
pub use placement::{constraints_between, mount_of, volume_placement, with_agent};

/// How the id of the set ends that keeps a new resource of a completion unmanaged. An interrupted run continues from it.
pub const HANDOVER_SET: &str = ".handover";

/// Whether a completion has added a resource, and has not finished its handover.
pub fn is_pending(resource: CibElement<'_>) -> bool {
    resource.children().any(|set| set.id().ends_with(HANDOVER_SET))
}

/// The problems that a change of the configuration would bring, the worst first.
pub fn new_problems(before: &CibDocument, after: &CibDocument, cluster: &Cluster) -> Vec<Finding> {
    let facts = host_facts(cluster);
    let [old, new] = [before, after].map(|document| ChainReader::new(document.configuration(), &facts));
    let mut problems: Vec<_> = new.hazards_since(&old).iter().map(Hazard::problem).collect();
    problems.extend(configuration_problems(after, &facts));

    let mut known: BTreeSet<_> =
        configuration_problems(before, &facts).into_iter().map(|finding| finding.key).collect();
    problems.retain(|problem| known.insert(problem.key.clone()));
    problems.sort_by_key(|problem| core::cmp::Reverse(problem.severity));
    problems
}

/// The problems that a configuration has on these nodes.
fn configuration_problems(document: &CibDocument, facts: &HostFacts) -> Vec<Finding> {
    let cib = document.configuration();
    let fencing = fence_setup(cib);
    let mut setup = configured_setup(cib, &fencing, facts);
    // A script adds these with its next command.
    setup.chains.omissions.clear();
    let mut problems = setup.problems();
    problems.extend(manual_changes(cib, &[]).iter().map(ManualChange::problem));
    problems.extend(placement::confined_services(cib));
    problems
}

/// The set-up as far as the configuration shows it.
pub fn configured_setup<'a>(cib: CibElement<'_>, fencing: &'a FenceSetup, facts: &HostFacts) -> ClusterSetup<'a> {
    let agents = with_agent(cib, KnownAgent::Drbd);
    let outlets = outlets(cib, fencing);
    let devices = plugs::DeviceReader::new(cib, fencing);
    let nodes = members(cib).map(|name| NodeSetup {
        has_drbd: !agents.is_empty(),
        faults: facts.without_sbd.contains(&name).then_some(NodeFault::NoSbd).into_iter().collect(),
        shares_fence_address_with: sharing_outlet(&outlets, &name),
        wrong_plug: devices.wrong_plug(&name, &BTreeMap::new()),
        devices: devices.targets(&name),
        ..NodeSetup::named(name)
    });
    let chains = ChainReader::new(cib, facts).chains();
    let placements = agents.iter().map(|agent| {
        let volume = chains.volumes.iter().find(|volume| volume.primitive.as_str() == agent.id());
        let holder = volume.and_then(|volume| cib.lookup("primitive", &volume.holders.first()?.primitive));
        volume_placement(cib, *agent, holder)
    });
    ClusterSetup {
        fencing,
        fencing_option: option_name(cib, "stonith-enabled"),
        watchdog_option: option_name(cib, "stonith-watchdog-timeout"),
        ignores_quorum: cib.option("no-quorum-policy") == Some("ignore"),
        voting: Voting::Unknown,
        lacks_corosync_key: false,
        lone_quorum: None,
        nodes: nodes.collect(),
        volumes: placements.map(VolumeSetup::Configured).collect(),
        chains,
    }
}

/// Compares the fence devices with what the nodes report of their machines.
pub fn add_identities(
    setup: &mut ClusterSetup<'_>,
    cib: CibElement<'_>,
    identities: &BTreeMap<NodeName, MachineIdentity>,
) {
    let devices = plugs::DeviceReader::new(cib, setup.fencing);
    for node in &mut setup.nodes {
        node.wrong_plug = devices.wrong_plug(&node.name, identities);
    }
}

fn option_name(cib: CibElement<'_>, old_name: &'static str) -> &'static str {
    option_name_in_force(old_name, |name| cib.resolve(SetKind::Options, name).usual().is_some())
}

/// Where the programs of a configuration log.
pub fn program_logs(cib: CibElement<'_>, facts: &HostFacts) -> Vec<crate::model::tools::chain::ProgramLog> {
    ChainReader::new(cib, facts).chains().program_logs
}

/// The nodes that run Corosync.
fn members(cib: CibElement<'_>) -> impl Iterator<Item = NodeName> {
    let nodes = cib.in_section("nodes", "node").filter(|node| node.get("type") != "remote");
    nodes.filter_map(|node| node.attribute("uname")).map(NodeName::new)
}

/// What a device for one node switches.
struct FenceOutlet<'c> {
    target: &'c NodeName,
    agent: &'c str,
    address: [Option<&'c str>; 7],
}

fn outlets<'c>(cib: CibElement<'c>, fencing: &'c FenceSetup) -> Vec<FenceOutlet<'c>> {
    let outlets = fencing.devices.iter().filter_map(|device| {
        let [target] = device.targets.as_deref()? else { return None };
        let primitive = cib.find(&device.id).filter(|primitive| primitive.parameter("pcmk_host_map").is_none())?;
        let address =
            ["plug", "port", "ip", "ipaddr", "ipport", "target", "systems_uri"].map(|name| primitive.parameter(name));
        // Other agents get the name of the node as their plug.
        let is_board = FenceTraits::of(&device.agent).switches == FenceSwitch::Board;
        let is_fixed = address.iter().take(if is_board { 4 } else { 2 }).any(Option::is_some);
        is_fixed.then_some(FenceOutlet { target, agent: device.agent.as_str(), address })
    });
    outlets.collect()
}

/// The nodes with a lower name that have the same outlet.
fn sharing_outlet(outlets: &[FenceOutlet<'_>], node: &NodeName) -> Vec<NodeName> {
    let shared = outlets.iter().filter(|own| own.target == node).filter_map(|own| {
        outlets.iter().find(|other| other.target < node && other.agent == own.agent && other.address == own.address)
    });
    shared.map(|other| other.target.clone()).collect()
}

/// The settings that hold the cluster back. `in_standby`: the nodes with a standby that is only in the status.
pub fn manual_changes(cib: CibElement<'_>, in_standby: &[&str]) -> Vec<ManualChange> {
    let mut changes = Vec::new();
    if is_true(cib.option("maintenance-mode")) {
        changes.push(ManualChange::MaintenanceMode);
    }
    for node in cib.all("node") {
        let name = node.get("uname");
        if is_true(node.parameter("standby")) || in_standby.contains(&name) {
            changes.push(ManualChange::Standby(name.into()));
        }
        if is_true(node.parameter("maintenance")) {
            changes.push(ManualChange::NodeMaintenance(name.into()));
        }
    }
    let meta = MetaAttributes::of(cib);
    let primitives = cib.all("primitive");
    for restriction in Restriction::ALL {
        let origins: BTreeSet<_> =
            primitives.iter().filter_map(|primitive| meta.origin(&primitive.id().into(), restriction)).collect();
        changes.extend(origins.into_iter().map(|origin| ManualChange::Restriction { origin, restriction }));
    }
    for location in locations(cib) {
        if let Some(kind @ (LeftoverKind::Ban | LeftoverKind::Prefer)) = location.left_by_move() {
            changes.push(ManualChange::Constraint { location, kind });
        }
    }
    changes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::observe::read_cib;

    const SOUND: &str = "<cib><configuration>\
        <crm_config><cluster_property_set id='set'><nvpair id='option' name='other' value='1'/></cluster_property_set></crm_config>\
        <nodes><node id='1' uname='a'/><node id='2' uname='b'/></nodes><resources>\
        <primitive id='pdu' class='stonith' type='fence_apc'><instance_attributes id='pdu-set'>\
        <nvpair id='hosts' name='pcmk_host_list' value='a b'/><nvpair id='delay' name='pcmk_delay_max' value='9'/>\
        </instance_attributes></primitive>\
        <master id='disk'><primitive id='drbd' class='ocf' provider='linbit' type='drbd'>\
        <instance_attributes id='drbd-set'><nvpair id='name' name='drbd_resource' value='r0'/></instance_attributes></primitive>\
        <meta_attributes id='disk-set'><nvpair id='notify' name='notify' value='true'/></meta_attributes></master>\
        <primitive id='ip' class='ocf' provider='heartbeat' type='Dummy'/>\
        <primitive id='fs' class='ocf' provider='heartbeat' type='Filesystem'><instance_attributes id='fs-set'>\
        <nvpair id='directory' name='directory' value='/srv'/>\
        <nvpair id='device' name='device' value='/dev/drbd0'/></instance_attributes></primitive></resources><constraints>\
        <rsc_colocation id='one' rsc='ip' with-rsc='disk' with-rsc-role='Master' score='INFINITY'/>\
        <rsc_colocation id='two' rsc='fs' with-rsc='ip' score='INFINITY'/>\
        <rsc_order id='order' first='disk' first-action='promote' then='fs' then-action='start'/>\
        <rsc_location id='home' rsc='fs' node='b' score='5'/></constraints></configuration></cib>";

    #[test]
    fn edit_brings_only_its_own_problem() {
        let sound = read_cib(SOUND.as_bytes()).unwrap();
        assert_eq!(configuration_problems(&sound, &HostFacts::default()), []);
        for [old, new, rule] in [
            ["name='other' value='1'", "name='stonith-enabled' value='no'", "two-without-fencing"],
            ["name='other' value='1'", "name='no-quorum-policy' value='ignore'", "quorum-ignored"],
            ["name='other'", "name='maintenance-mode'", "maintenance-mode"],
            ["value='a b'", "value='a'", "unfenceable"],
            ["value='9'", "value='0'", "fence-race"],
            ["with-rsc='ip'", "with-rsc='pdu'", "no-colocation"],
            ["first-action='promote'", "", "no-order"],
            ["score='5'", "score='-INFINITY'", "no-failover"],
        ] {
            let edited = read_cib(SOUND.replace(old, new).as_bytes()).unwrap();
            let rules: Vec<_> =
                new_problems(&sound, &edited, &Cluster::default()).iter().map(|problem| problem.rule.id()).collect();
            assert_eq!(rules, [rule], "{new}");
            assert_eq!(new_problems(&edited, &edited, &Cluster::default()), []);
        }
    }
}
