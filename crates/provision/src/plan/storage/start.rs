//! Starts a volume on its nodes, or lets the running copies take their new configuration.

use core::time::Duration;

use crate::plan::{Level, Planner, resource_file};
use crate::spec::Volume;
use crate::wire::Argv;
use crate::{Job, MachineId};

/// Succeeds if the copies are connected and all UpToDate.
const IS_IN_SYNC: &str =
    r#"drbdadm cstate "$1" | grep -qx Connected && drbdadm dstate "$1" | grep -qx UpToDate/UpToDate"#;

/// Succeeds if a TCP port answers, also with a refusal: nothing listens there yet.
const IS_REACHABLE: &str = r#"said=$(LC_ALL=C timeout 10 bash -c ': <"/dev/tcp/$0/$1"' "$1" "$2" 2>&1) && exit
case $said in *refused*) ;; *) echo "no answer from $1, port $2: check the link and the firewall, or set replication under [failover]"; exit 1 ;; esac"#;

/// The name of the marker for a copy that moves to another network.
fn network_marker(volume: &str) -> String {
    format!("reconnect-{volume}")
}

/// Before connected copies get other addresses: checks that they reach each other there.
pub(super) fn check_network(planner: &mut Planner<'_>, volume: &Volume) {
    let (name, members) = (&volume.name, volume.members());
    let is_connected = members.iter().all(|index| planner.machines[*index].replica(name).is_connected());
    if !is_connected || !resource_file::changes_network(planner, volume) {
        return;
    }
    let what = format!("{name} is replicated over another network from now on: its copies are apart for some seconds");
    planner.check(Level::Warning, None, what, "");
    for &index in &members {
        for &peer in members.iter().filter(|peer| **peer != index) {
            let endpoint = resource_file::endpoint(planner, volume, &planner.spec.nodes[peer]);
            let (address, port) = (endpoint.ip().to_string(), endpoint.port().to_string());
            let job = Job::run("sh", &["-c", IS_REACHABLE, "reachable", &address, &port]);
            planner.step(MachineId::Node(index), format!("check that {endpoint} can be reached"), job, 1);
        }
    }
    planner.barrier();
    for index in members {
        planner.mark_due(index, &network_marker(name));
    }
}

/// The name of the marker for a copy that must take its new configuration.
pub(super) fn marker(volume: &str) -> String {
    format!("adjust-{volume}")
}

pub(super) fn steps(planner: &mut Planner<'_>, volume: &Volume) {
    let (name, marker) = (volume.name.as_str(), marker(&volume.name));
    let mut members = volume.members();
    let replica = |planner: &Planner<'_>, index: usize| planner.machines[index].replica(name);
    let is_adjusted = members.iter().any(|index| planner.is_due(*index, &marker) && replica(planner, *index).is_up());
    let reconnects = members.iter().any(|index| planner.is_due(*index, &network_marker(name)));
    if reconnects {
        // A Secondary that leaves marks itself as outdated, so that the Primary writes on without a pause.
        members.sort_by_key(|index| replica(planner, *index).is_primary());
    }
    // Copies with different secrets refuse each other, so all files are there before the first one counts.
    if is_adjusted {
        planner.barrier();
    }
    for &index in &members {
        start(planner, volume, index);
        if reconnects {
            planner.barrier();
        }
    }
    let is_whole = |index: &usize| replica(planner, *index).is_up() && !replica(planner, *index).is_inconsistent();
    if reconnects && members.iter().all(is_whole) {
        let job = Job::Await(Duration::from_mins(5), Argv::new("sh").args(["-c", IS_IN_SYNC, "in-sync", name]));
        planner.step(MachineId::Node(members[0]), format!("wait until {name} is in sync again"), job, 10);
    }
    if is_adjusted || reconnects {
        planner.barrier();
    }
    for index in members {
        planner.clear_marker(index, &marker);
        planner.clear_marker(index, &network_marker(name));
    }
}

fn start(planner: &mut Planner<'_>, volume: &Volume, node_index: usize) {
    let (name, node, machine) =
        (volume.name.as_str(), &planner.spec.nodes[node_index].name, &planner.machines[node_index]);
    let is_due = planner.is_due(node_index, &marker(name));
    let (verb, job) = match (machine.replica(name).is_up(), planner.manages(name)) {
        (true, _) if is_due => ("apply the configuration of", Job::run("drbdadm", &["adjust", name])),
        (false, false) => ("start", Job::run("drbdadm", &["up", name])),
        // Pacemaker gave up while there was no metadata.
        (false, true) if is_due && !machine.online.is_empty() => (
            "let Pacemaker start",
            Job::run("crm_resource", &["--refresh", "--resource", &format!("{name}-drbd"), "--node", node]),
        ),
        _ => return,
    };
    planner.step(MachineId::Node(node_index), format!("{verb} {name}"), job, 2);
}
