//! Corosync, fence devices and Pacemaker.

use core::time::Duration;

use super::corosync_conf::{self, CorosyncConf, PATH};
use super::{Planner, cib, fencing, qdevice, restart, sbd};
use crate::provision::{Job, Machine, MachineId, Node};
use crate::wire::Argv;

const AUTHKEY: &str = "/etc/corosync/authkey";

/// The longest wait for all nodes. Pacemaker alone waits 20 s for others before its first election.
pub(super) const PATIENCE: Duration = Duration::from_mins(3);

pub(super) fn steps(planner: &mut Planner<'_>, change: &cib::CibDiff) {
    // A node joins only a cluster that can fence it.
    let is_running =
        planner.leader().is_some_and(|at| planner.machines[at].quorate) && planner.cib().contains("<primitive");
    if is_running {
        fencing::configure(planner, change);
    }
    planner.barrier();
    sbd::enable(planner);
    let started = corosync(planner);
    qdevice::start(planner, &started);
    let has_joined = pacemaker(planner, &started);
    if !is_running {
        fencing::configure(planner, change);
    }
    let is_resumed = restart::resume(planner);
    if (is_resumed || has_joined) && planner.spec.volumes.iter().any(|volume| planner.manages(&volume.name)) {
        cib::wait(planner, "the resources run", 30);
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
fn corosync(planner: &mut Planner<'_>) -> Vec<usize> {
    let (spec, facts) = (planner.spec, planner.facts);
    let with_other_key =
        if spec.corosync.udpu { Vec::new() } else { planner.share(AUTHKEY, 0o400, &facts.fresh.authkey) };
    configure(planner, &corosync_conf::text(spec, &planner.machines));
    let mut started = Vec::new();
    for at in spec.each() {
        let machine = &planner.machines[at];
        // With quorum, a service may run here.
        let must_start = machine.members.is_empty() || (with_other_key.contains(&at) && !machine.quorate);
        if !(machine.unit("corosync").enabled && machine.unit("pacemaker").enabled) {
            planner.step(
                MachineId::Node(at),
                "start Corosync and Pacemaker at boot",
                enable(&["corosync", "pacemaker"]),
                1,
            );
        }
        if must_start {
            planner.step(MachineId::Node(at), "start Corosync", Job::run("systemctl", &["restart", "corosync"]), 3);
            started.push(at);
        }
    }
    planner.barrier();
    if !planner.machines.iter().all(|machine| machine.members.len() >= spec.nodes.len() && machine.quorate) {
        for at in spec.each() {
            planner.step(
                MachineId::Node(at),
                "wait for quorum",
                Job::Await(PATIENCE, Argv::new("corosync-quorumtool").arg("-s")),
                5,
            );
        }
    }
    started
}

/// Stops the cluster that Debian's packages start, and deletes its CIB. Otherwise its node would stay in the CIB.
pub(super) fn remove_default(planner: &mut Planner<'_>, at: usize) {
    let machine = &mut planner.machines[at];
    let is_used = machine.cib.as_ref().is_some_and(|cib| cib.contains("<primitive"));
    if is_used || !CorosyncConf::on(machine).is_some_and(|file| file.is_default()) {
        return;
    }
    machine.files.remove(PATH);
    let runs = machine.unit("corosync").active || machine.unit("pacemaker").active;
    let has_configuration = machine.cib.take().is_some();
    set_stopped(machine);
    if runs {
        let description = "stop the cluster that came with the packages";
        planner.step(MachineId::Node(at), description, Job::run("systemctl", &["stop", "pacemaker", "corosync"]), 2);
    }
    if runs || has_configuration {
        planner.step(MachineId::Node(at), "delete its configuration", delete_cib(), 1);
    }
}

/// Changes the report of a machine to what it is without Corosync and Pacemaker.
pub(super) fn set_stopped(machine: &mut Machine) {
    machine.members.clear();
    machine.online.clear();
    (machine.quorate, machine.has_vote) = (false, false);
}

/// Writes `corosync.conf` on all nodes. A running Corosync reads it again, before a new node starts.
fn configure(planner: &mut Planner<'_>, text: &str) {
    let (spec, name) = (planner.spec, "corosync-reload");
    let is_stale = |machine: &Machine| !machine.members.is_empty() && machine.text(PATH) != Some(text);
    let stale = planner.machines.iter().position(is_stale);
    let marked: Vec<_> = spec.each().filter(|at| planner.is_due(*at, name, stale == Some(*at))).collect();
    planner.barrier();
    for at in spec.each() {
        planner.file(at, PATH, text);
    }
    planner.barrier();
    let largest = spec.each().rev().max_by_key(|at| planner.machines[*at].members.len());
    if let Some(at) = largest.filter(|at| !marked.is_empty() && !planner.machines[*at].members.is_empty()) {
        planner.step(
            MachineId::Node(at),
            "let Corosync read its configuration again",
            Job::run("corosync-cfgtool", &["-R"]),
            1,
        );
        planner.barrier();
    }
    for at in marked {
        planner.settle(at, name);
    }
}

/// Starts Pacemaker on all nodes together: it would fence one that comes late. Returns whether a node joins.
fn pacemaker(planner: &mut Planner<'_>, started: &[usize]) -> bool {
    let spec = planner.spec;
    let is_off = |at: &usize| started.contains(at) || !planner.machines[*at].unit("pacemaker").active;
    let off: Vec<_> = spec.each().filter(is_off).collect();
    planner.barrier();
    for at in &off {
        planner.step(MachineId::Node(*at), "start Pacemaker", Job::run("systemctl", &["start", "pacemaker"]), 3);
    }
    planner.barrier();
    let sees_all = |machine: &Machine| spec.nodes.iter().all(|node| machine.online.contains(&node.name));
    let is_joining = !off.is_empty() || !planner.machines.iter().all(sees_all);
    if is_joining {
        let online = |node: &Node| format!("node_state[@uname='{}'][@join='member']", node.name);
        let query = format!("//status[{}]", spec.nodes.iter().map(online).collect::<Vec<_>>().join(" and "));
        let job = Job::Await(PATIENCE, Argv::new("cibadmin").args(["--query", "--xpath", &query]));
        planner.step(planner.lead(), "wait until all nodes are online", job, 25);
    }
    is_joining
}
