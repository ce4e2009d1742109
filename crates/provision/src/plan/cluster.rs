//! Corosync, fence devices and Pacemaker.

use core::time::Duration;

use super::reload::{ReloadScope, reload, reload_timers};
use super::{Planner, cib, corosync_conf, fencing, qdevice, restart, sbd};
use crate::inventory::COROSYNC_CONF;
use crate::inventory::is_default_cluster;
use crate::spec::{Node, Spec};
use crate::wire::Argv;
use crate::{Job, Machine, MachineId};

pub(super) const AUTHKEY: &str = "/etc/corosync/authkey";

/// The longest wait for all nodes. Pacemaker alone waits 20 s for others before its first election.
pub(super) const JOIN_TIMEOUT: Duration = Duration::from_mins(3);

/// Succeeds if Corosync has the token of the argument, and each knet link a ping timeout of half of it.
const HAS_TIMERS: &str = r#"corosync-cmapctl runtime.config.totem. | awk -v token="$1" '
  $1 ~ /totem[.]token$/ { print; has_token = $NF == token }
  $1 ~ /knet_ping_timeout$/ && $NF != int(token / 2) { print; differs = 1 }
  END { exit !has_token || differs }'"#;

pub(super) fn steps(planner: &mut Planner<'_>, change: &cib::CibDiff) {
    // A node joins only a cluster that can fence it.
    let is_running =
        planner.leader().is_some_and(|index| planner.machines[index].quorate) && planner.cib().has_resources();
    if is_running {
        fencing::configure(planner, change);
    }
    planner.barrier();
    sbd::enable(planner);
    let started = start_corosync(planner);
    qdevice::start(planner, &started);
    let has_joined = start_pacemaker(planner, &started);
    if !is_running {
        fencing::configure(planner, change);
    }
    let is_resumed = restart::resume(planner);
    if (is_resumed || has_joined) && planner.spec.volumes.iter().any(|volume| planner.manages(&volume.name)) {
        cib::wait(planner, "the resources are running", 30);
    }
    qdevice::wait(planner);
}

/// Deletes the configuration of a Pacemaker that does not run.
pub(super) fn delete_cib() -> Job {
    Job::run("find", &["/var/lib/pacemaker/cib", "-type", "f", "-delete"])
}

/// Lets units start at boot. For their unused init scripts, systemd would be reloaded four more times.
pub(super) fn enable(units: &[&str]) -> Job {
    Job::run("env", &[&["SYSTEMCTL_SKIP_SYSV=1", "systemctl", "enable"], units].concat())
}

/// Configures and starts Corosync. Returns the nodes on which it starts.
fn start_corosync(planner: &mut Planner<'_>) -> Vec<usize> {
    let (spec, facts) = (planner.spec, planner.facts);
    let with_other_key =
        if spec.corosync.udpu { Vec::new() } else { planner.share(AUTHKEY, 0o400, &facts.fresh.authkey) };
    if !with_other_key.is_empty() {
        for index in spec.node_indexes() {
            planner.machines.write_file(index, AUTHKEY, None);
        }
    }
    configure(planner, &corosync_conf::text(planner));
    let mut started = Vec::new();
    for index in spec.node_indexes() {
        let machine = &planner.machines[index];
        // With quorum, a service may run here.
        let must_start = machine.members.is_empty() || (with_other_key.contains(&index) && !machine.quorate);
        if !(machine.unit("corosync").enabled && machine.unit("pacemaker").enabled) {
            planner.step(
                MachineId::Node(index),
                "start Corosync and Pacemaker at boot",
                enable(&["corosync", "pacemaker"]),
                1,
            );
        }
        if must_start {
            planner.step(MachineId::Node(index), "start Corosync", Job::run("systemctl", &["restart", "corosync"]), 3);
            started.push(index);
        }
    }
    planner.barrier();
    if spec.nodes.len() == 2 && !spec.is_pair() && !planner.machines.iter().any(|machine| machine.quorate) {
        qdevice::spare_wait(planner);
    }
    if !planner.machines.iter().all(|machine| machine.members.len() >= spec.nodes.len() && machine.quorate) {
        for index in spec.node_indexes() {
            planner.step(
                MachineId::Node(index),
                "wait for quorum",
                Job::Await(JOIN_TIMEOUT, Argv::new("corosync-quorumtool").arg("-s")),
                5,
            );
        }
    }
    started
}

/// Waits until a line of the quorum's status matches.
pub(super) fn await_status(pattern: &str) -> Job {
    Job::Await(
        JOIN_TIMEOUT,
        Argv::new("sh").args(["-c", r#"corosync-quorumtool -s | grep -E "$1""#, "quorum", pattern]),
    )
}

/// Stops the cluster that Debian's packages start, and deletes its CIB. Otherwise its node would stay in the CIB.
pub(super) fn remove_default(planner: &mut Planner<'_>, node_index: usize) {
    let Some(node) = planner.inventory.node(node_index) else { return };
    if node.cib.has_resources() || !node.corosync.as_ref().is_some_and(is_default_cluster) {
        return;
    }
    let runs = node.report.unit("corosync").active || node.report.unit("pacemaker").active;
    let has_configuration = node.report.cib.is_some();
    planner.machines.remove_stock_cluster(node_index);
    if runs {
        let description = "stop the cluster that came with the packages";
        planner.step(
            MachineId::Node(node_index),
            description,
            Job::run("systemctl", &["stop", "pacemaker", "corosync"]),
            2,
        );
    }
    if runs || has_configuration {
        planner.step(MachineId::Node(node_index), "delete its configuration", delete_cib(), 1);
    }
}

/// Writes `corosync.conf` on all nodes. A running Corosync reads it again, before a new node starts.
fn configure(planner: &mut Planner<'_>, text: &str) {
    let (spec, name) = (planner.spec, "corosync-reload");
    let is_stale = |machine: &Machine| !machine.members.is_empty() && machine.text(COROSYNC_CONF) != Some(text);
    let stale = planner.machines.iter().position(is_stale);
    // After an interruption, the files no longer show whether the token has changed.
    let token = spec.corosync.token.as_millis().to_string();
    let may_have_new_token = spec.node_indexes().any(|index| planner.is_due(index, name))
        || planner.inventory.corosync_files().any(|file| !is_default_cluster(file) && file.option("token") != token);
    if let Some(index) = stale {
        planner.mark_due(index, name);
    }
    let marked: Vec<_> = spec.node_indexes().filter(|index| planner.is_due(*index, name)).collect();
    planner.barrier();
    for index in spec.node_indexes() {
        planner.ensure_file(index, COROSYNC_CONF, text);
    }
    planner.barrier();
    let largest = spec.node_indexes().rev().max_by_key(|index| planner.machines[*index].members.len());
    if let Some(index) = largest.filter(|index| !marked.is_empty() && !planner.machines[*index].members.is_empty()) {
        if reload(planner, index, ReloadScope::WholeFile) && may_have_new_token {
            reload_timers(planner, index);
            let check =
                Argv::new("sh").args(["-c", HAS_TIMERS, "timers", &spec.token_in_force().as_millis().to_string()]);
            let job = Job::Await(Duration::from_secs(20), check);
            planner.step(MachineId::Node(index), "check the timers in force", job, 1);
        }
        planner.barrier();
    }
    for index in marked {
        planner.clear_marker(index, name);
    }
}

/// Starts Pacemaker on all nodes together: it would fence one that comes late. Returns whether a node joins.
pub(super) fn start_pacemaker(planner: &mut Planner<'_>, started: &[usize]) -> bool {
    let spec = planner.spec;
    let is_off = |index: &usize| started.contains(index) || !planner.machines[*index].unit("pacemaker").active;
    let off: Vec<_> = spec.node_indexes().filter(is_off).collect();
    planner.barrier();
    for index in &off {
        planner.step(MachineId::Node(*index), "start Pacemaker", Job::run("systemctl", &["start", "pacemaker"]), 3);
    }
    planner.barrier();
    let sees_all = |machine: &Machine| spec.nodes.iter().all(|node| machine.online.contains(&node.name));
    let is_joining = !off.is_empty() || !planner.machines.iter().all(sees_all);
    if is_joining {
        let job = Job::Await(JOIN_TIMEOUT, online_query(spec));
        planner.step(planner.leader_place(), "wait until all nodes are online", job, 25);
    }
    is_joining
}

/// Succeeds if all nodes are online in Pacemaker.
pub(super) fn online_query(spec: &Spec) -> Argv {
    let online = |node: &Node| format!("node_state[@uname='{}'][@join='member']", node.name);
    let query = format!("//status[{}]", spec.nodes.iter().map(online).collect::<Vec<_>>().join(" and "));
    Argv::new("cibadmin").args(["--query", "--xpath", &query])
}
