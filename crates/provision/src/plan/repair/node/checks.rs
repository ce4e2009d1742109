//! Why a machine may not become the partner, and what it lacks beside its peer.

use core::net::IpAddr;
use std::collections::BTreeSet;

use super::files::agent_path;
use super::{NodeRebuild, Pair};
use crate::Machine;
use crate::adopt::describe::is_same_node;
use crate::inventory::is_default_cluster;
use crate::model::cluster::findings::setup::Voting;
use crate::model::tools::cib::CibElement;
use crate::model::tools::run_mark::RunKind;
use crate::model::{Version, argv};
use crate::plan::{Level, Planner, lock};

const BY_HAND: &str = "on the new machine: install the peer's packages; copy its corosync.conf, authkey, /etc/drbd.d and the files of \
     the fencing; empty /var/lib/pacemaker/cib; test the fencing in both directions; drbdadm create-md all; systemctl start pacemaker";

/// The packages without which a node cannot join.
const STACK_PACKAGES: [&str; 4] = ["corosync", "pacemaker", "pacemaker-cli-utils", "drbd-utils"];

/// Returns whether the rebuild may go on.
pub(super) fn check(planner: &mut Planner<'_>, pair: &Pair<'_>, rebuild: &NodeRebuild) -> bool {
    if pair.survivor.is_own() {
        let fix = argv!["hatui", "provision", "apply", "--replace", pair.target_name].to_string();
        planner.check(Level::Refused, None, "hatui has made this cluster from a cluster file", fix);
    } else if let Some(kind) = unsupported(planner, pair) {
        planner.check(Level::Refused, None, format!("hatui does not rebuild a node {kind}"), BY_HAND);
    } else {
        check_survivor(planner, pair);
    }
    if !planner.is_refused() {
        check_identity(planner, pair, rebuild);
        check_software(planner, pair);
    }
    !planner.is_refused()
}

fn unsupported(planner: &Planner<'_>, pair: &Pair<'_>) -> Option<&'static str> {
    let (survivor, corosync) = (pair.survivor.report, pair.survivor.corosync.as_ref()?);
    let hosts = [&survivor.name, &pair.target.report.name];
    let files = || pair.survivor.resources.iter();
    let has_sbd =
        survivor.unit("sbd").active || survivor.unit("sbd").enabled || pair.cib.option("have-watchdog") == Some("true");
    let kinds = [
        ("of a cluster that is not a pair", corosync.nodes.len() != 2 || files().any(|file| file.hosts().count() > 2)),
        ("with a qdevice", corosync.voting() == Voting::Qdevice),
        ("with SBD", has_sbd),
        ("with LINSTOR", survivor.linstor_package().is_some() || survivor.unit("linstor-satellite").active),
        ("with DRBD 9", files().next().is_some() && !survivor.drbd.module.starts_with('8')),
        ("with external metadata", files().any(|file| hosts.iter().any(|host| !file.has_internal_metadata(host)))),
        (
            "with several volumes in a DRBD resource",
            files().any(crate::inventory::ConfiguredResource::has_several_volumes),
        ),
        ("with floating DRBD peers", files().any(|file| file.hosts().next().is_none())),
        ("with LVM on DRBD", files().any(|file| survivor.replica(&file.name).filesystem == "LVM2_member")),
        ("after `cluster survive`", planner.inventory.survival().is_some()),
    ];
    kinds.into_iter().find(|(_, applies)| *applies).map(|(kind, _)| kind)
}

fn check_survivor(planner: &mut Planner<'_>, pair: &Pair<'_>) {
    let (survivor, index, target) = (pair.survivor.report, pair.survivor_index, pair.target_name);
    if !survivor.online.iter().any(|name| name == pair.survivor_name) {
        return planner.refuse(
            index,
            "is not online in this cluster, so it cannot be the survivor",
            "name the new machine as NODE",
        );
    }
    lock::check(planner, RunKind::Rebuild);
    if pair.survivor.cib.has_unmanaged() || pair.survivor.cib.stop_marks().stops_all {
        planner.check(
            Level::Refused,
            None,
            "a maintenance or a stop of all services has not ended",
            "end that first; hatui status shows how",
        );
    }
    if survivor.unclean.iter().any(|name| name == target) {
        let fix = format!(
            "wait until it is fenced; if that fails and the old machine is off: stonith_admin --confirm {target}"
        );
        planner.refuse(pair.target_index, "is UNCLEAN: the old machine is not proved to be off", fix);
    }
    for file in &pair.survivor.resources {
        let (name, copy) = (&file.name, survivor.replica(&file.name));
        let is_whole = pair.has_joined() && copy.is_connected() && pair.target.report.replica(name).is_up_to_date();
        if is_whole {
            continue;
        }
        if !copy.is_primary() || !copy.is_up_to_date() || pair.survivor.cib.pins(name, target) {
            let what = format!(
                "is not Primary and UpToDate for {name}, or DRBD's constraint is against it: {target} may have had the newest data"
            );
            planner.refuse(index, what, "hatui status");
        } else if copy.is_standalone() {
            planner.refuse(
                index,
                format!("{name} is StandAlone"),
                argv!["hatui", "drbd", "connect", name, pair.survivor_name].to_string(),
            );
        } else if copy.is_connected() && !pair.target.report.replica(name).is_up() {
            planner.refuse(
                index,
                format!("{name} is connected to another machine"),
                "turn the old machine off for good",
            );
        }
    }
}

fn check_identity(planner: &mut Planner<'_>, pair: &Pair<'_>, rebuild: &NodeRebuild) {
    let (machine, index, name) = (pair.target.report, pair.target_index, pair.target_name);
    if pair.has_joined() {
        // Only the bans show that an earlier run has proved the fencing, and has set the CIB aside.
        if machine.online.is_empty() && !pair.has_all_bans() {
            planner.refuse(
                index,
                "runs Corosync with its peer, but no rebuild has prepared it",
                "there: systemctl stop corosync",
            );
        }
        return;
    }
    if pair.survivor.report.members.len() > 1 {
        return planner.refuse(
            index,
            "another machine is a member under its name",
            "turn the old machine off for good",
        );
    }
    if !machine.is_root {
        planner.refuse(index, "not root", "use root@HOST, or USER@HOST with sudo for all commands");
    }
    if let Some(host) = &planner.request.workstation
        && (host.namesakes.iter().any(|own| own == name)
            || (host.machine_id.as_ref() == Some(&machine.id) && machine.id != pair.survivor.report.id))
    {
        planner.refuse(index, "is this host, and the test of its fencing shuts it down", "run hatui on another host");
    }

    let cluster_name = |node: &crate::inventory::MachineInventory<'_>| {
        node.corosync
            .as_ref()
            .filter(|file| !is_default_cluster(file))
            .map(|file| file.option("cluster_name").to_owned())
    };
    let is_foreign = cluster_name(pair.target).is_some_and(|own| Some(own) != cluster_name(pair.survivor));
    if is_foreign || (!machine.online.is_empty() && pair.target.cib.has_resources()) {
        planner.refuse(
            index,
            "belongs to another cluster, or runs resources by itself",
            "if it is the right machine: stop Pacemaker there, and remove its corosync.conf",
        );
    }

    let entries = pair
        .survivor
        .corosync
        .iter()
        .flat_map(|file| &file.nodes)
        .filter(|entry| !is_same_node(entry, pair.survivor.report));
    let rings = entries
        .flatten()
        .filter(|(key, _)| key.starts_with("ring"))
        .filter_map(|(_, value)| value.parse::<IpAddr>().ok());
    let addresses: BTreeSet<IpAddr> =
        rings.chain(pair.resources().filter_map(|file| file.address(&machine.name))).collect();
    for address in addresses.into_iter().filter(|address| !machine.has(*address)) {
        planner.refuse(
            index,
            format!("lacks the address {address} of the old machine"),
            "give it all addresses of the old machine",
        );
    }
    if !pair.cib.all("node").iter().any(|node| node.get("uname") == name) {
        planner.refuse(index, "is not a node of this cluster", "give the new machine the host name of the old one");
    }
    for file in pair.survivor.resources.iter().filter(|file| !file.hosts().any(|host| host == machine.name)) {
        planner.refuse(
            index,
            format!("the file of {} does not have the host name {}", file.name, machine.name),
            "give the new machine the host name of the old one",
        );
    }
    if !rebuild.is_old_machine_gone {
        let what = "the old machine has the same key and id: if it ever starts again, two machines claim this node";
        planner.demand_confirmation(
            Some(name),
            what,
            format!("if it is gone for good, add --confirm {}", NodeRebuild::gone(&rebuild.node)),
        );
    }
}

fn version_of(machine: &Machine, package: &str) -> Option<Version> {
    let text = machine.packages.get(package)?;
    Version::parse(text.split_once(':').map_or(text, |(_, version)| version))
}

fn check_software(planner: &mut Planner<'_>, pair: &Pair<'_>) {
    let (survivor, machine, index) = (pair.survivor.report, pair.target.report, pair.target_index);
    let is_lacking = |name: &&str| survivor.packages.contains_key(*name) && !machine.packages.contains_key(*name);
    let mut packages: BTreeSet<&str> = STACK_PACKAGES.into_iter().filter(is_lacking).collect();
    let needed = pair.cib.all("primitive").into_iter().filter(|part| part.is_fence_device() || super::is_drbd(*part));
    let agents: Vec<String> = needed.filter_map(agent_path).collect();
    for (path, file) in survivor.carried.iter().filter(|(path, _)| !machine.carried.contains_key(*path)) {
        match &file.package {
            Some(package) if agents.contains(path) || !super::files::is_agent(path) && !path.starts_with("/etc/") => {
                packages.insert(package);
            }
            None if agents.contains(path) => {
                planner.refuse(
                    index,
                    format!("lacks the agent {path}"),
                    format!("copy it from {}", pair.survivor_name),
                );
            }
            _ => {}
        }
    }
    if !packages.is_empty() {
        let names = Vec::from_iter(packages).join(" ");
        let tool = if machine.os().installs() { "apt-get install" } else { "install" };
        return planner.refuse(
            index,
            format!("lacks packages that {} has: {names}", pair.survivor_name),
            format!("there: {tool} {names}"),
        );
    }

    // The DC rejects a node with an older or another major feature set.
    for package in ["pacemaker", "corosync"] {
        let Some((own, peer)) = version_of(machine, package).zip(version_of(survivor, package)) else { continue };
        if own.0 != peer.0 || (package == "pacemaker" && own < peer) {
            let what = format!(
                "has {package} {}, and {} has {}",
                machine.packages[package], pair.survivor_name, survivor.packages[package]
            );
            planner.refuse(index, what, "install the version of the survivor");
        }
    }
    if pair.resources().next().is_some() && !machine.drbd.module.starts_with('8') {
        let own = if machine.drbd.module.is_empty() {
            "no module of DRBD".to_owned()
        } else {
            format!("DRBD {}", machine.drbd.module)
        };
        planner.refuse(
            index,
            format!("has {own}, and {} has {}", pair.survivor_name, survivor.drbd.module),
            "install the version of the survivor",
        );
    }
    let others: Vec<&str> = survivor.packages.keys().map(String::as_str).filter(is_lacking).collect();
    if !others.is_empty() && !pair.has_joined() {
        planner.check(
            Level::Note,
            Some(pair.target_name),
            format!("{} also has these packages: {}", pair.survivor_name, others.join(" ")),
            "",
        );
    }
}

/// What the services need on the target. The node joins without it, and stays banned.
pub(super) fn service_lacks(pair: &Pair<'_>) -> Vec<String> {
    let (survivor, machine) = (pair.survivor.report, pair.target.report);
    let mut lacks = BTreeSet::new();
    for path in
        pair.services().flat_map(CibElement::tree).filter(|part| part.name() == "primitive").filter_map(agent_path)
    {
        if let Some(file) = survivor.carried.get(&path).filter(|_| !machine.carried.contains_key(&path)) {
            lacks.insert(file.package.as_ref().map_or(path, |package| format!("the package {package}")));
        }
    }
    for unit in pair.cib.all("primitive").into_iter().filter(|part| matches!(part.class(), "systemd" | "service")) {
        let name = format!("{}.service", unit.agent().trim_end_matches(".service"));
        if survivor.units.contains_key(&name) && !machine.units.contains_key(&name) {
            lacks.insert(format!("the unit {name}"));
        } else if machine.unit(&name).enabled && !survivor.unit(&name).enabled
            || machine.unit(&name).active && pair.bans().len() + usize::from(!pair.has_joined()) > 0
        {
            // Pacemaker would find it active twice, and restart it on the survivor.
            lacks.insert(format!("a stopped and disabled {name}"));
        }
    }
    lacks.into_iter().collect()
}
