//! Corosync, fence devices and Pacemaker.

use core::time::Duration;

use super::corosync_conf::{self, Conf, PATH};
use super::{Level, Planner, cib, fencing};
use crate::provision::{Input, Job, Machine, Node, Place};
use crate::wire::Argv;

const AUTHKEY: &str = "/etc/corosync/authkey";
/// This file exists from the first change of `corosync.conf` on a running cluster until Corosync has read it again.
const RELOAD: &str = "/etc/hatui/corosync-reload";

/// The longest wait for both nodes. Pacemaker alone waits 20 s for others before its first election.
const PATIENCE: Duration = Duration::from_mins(3);

pub(super) fn steps(planner: &mut Planner<'_>) {
    let Some(started) = corosync(planner) else { return };
    fencing::share_key(planner);
    let (Some(first), Some(second)) = (fencing::device(planner, 0), fencing::device(planner, 1)) else { return };
    let devices = [first, second];
    let wanted = fencing::configuration(planner.spec, &devices);
    let mut cibs = planner.machines.iter().filter_map(|machine| machine.cib.as_deref());
    let is_configured = cibs.any(|cib| cib::holds(cib, &wanted));
    let mut tests = Vec::new();
    for (at, device) in devices.iter().enumerate() {
        // Before Pacemaker relies on it.
        let is_tested = !is_configured || planner.machines[1 - at].online.is_empty();
        fencing::prepare(planner, at, device, is_tested);
        if is_tested {
            tests.push(fencing::test(planner, at, device));
        }
    }
    pacemaker(planner, started, &tests);
    if !is_configured {
        let own = format!("id=\"{}\"", fencing::id(&planner.spec.nodes[0].name));
        if planner.machines.iter().any(|machine| machine.cib.as_ref().is_some_and(|cib| cib.contains(&own))) {
            let what = "fence devices or cluster options were changed: the change will be lost";
            planner.check(Level::Warning, None, what, "compare them with the plan");
        }
        let argv = Argv::new("cibadmin").args(["--modify", "--allow-create", "--xml-pipe"]);
        planner.step(Place::Node(0), "configure the fence devices", Job::Run(argv, Input::Text(wanted)), 1);
        let argv = Argv::new("crm_resource").args(["--wait", "--timeout=120s"]);
        planner.step(Place::Node(0), "wait until the fence devices run", Job::Run(argv, Input::Empty), 15);
    }
}

fn run(program: &str, arguments: &[&str]) -> Job {
    Job::Run(Argv::new(program).args(arguments.iter().copied()), Input::Empty)
}

/// Deletes the configuration of a Pacemaker that does not run.
pub(super) fn delete_cib() -> Job {
    run("find", &["/var/lib/pacemaker/cib", "-type", "f", "-delete"])
}

/// Configures and starts Corosync. Returns on which nodes it starts; `None`: it cannot become what it shall be.
fn corosync(planner: &mut Planner<'_>) -> Option<[bool; 2]> {
    let (spec, facts) = (planner.spec, planner.facts);
    for at in [0, 1] {
        remove_default(planner, at);
    }
    let text = corosync_conf::text(spec, &planner.machines);
    let wanted = Conf::read(&text);
    for (node, machine) in spec.nodes.iter().zip(planner.machines.clone()) {
        if !machine.members.is_empty() && Conf::on(&machine).is_some_and(|now| !now.can_become(&wanted)) {
            let what = "Corosync cannot change cluster name, transport, nodes or addresses while it runs";
            let fix = "on both nodes: systemctl stop pacemaker corosync";
            planner.check(Level::Refused, Some(&node.name), what, fix);
            return None;
        }
    }
    let is_encrypted = !spec.corosync.udpu;
    let has_other_key = if is_encrypted { planner.share(AUTHKEY, 0o400, &facts.fresh.authkey) } else { [false; 2] };
    configure(planner, &text);
    let mut starts = Vec::new();
    let started = [0, 1].map(|at| {
        let machine = &planner.machines[at];
        let is_enabled = ["corosync.service", "pacemaker.service"]
            .iter()
            .all(|unit| machine.units.get(*unit).is_some_and(|unit| unit.enabled));
        // With quorum, a service may run here.
        let must_start = machine.members.is_empty() || (has_other_key[at] && !machine.quorate);
        if !is_enabled {
            // For their unused init scripts, systemd would be reloaded four more times.
            let job = run("env", &["SYSTEMCTL_SKIP_SYSV=1", "systemctl", "enable", "corosync", "pacemaker"]);
            planner.step(Place::Node(at), "start Corosync and Pacemaker at boot", job, 1);
        }
        if must_start {
            let job = run("systemctl", &["restart", "corosync"]);
            starts.push(planner.step(Place::Node(at), "start Corosync", job, 3));
        }
        must_start
    });
    if !planner.machines.iter().all(|machine| machine.members.len() == 2 && machine.quorate) {
        for at in [0, 1] {
            let job = Job::Await(PATIENCE, Argv::new("corosync-quorumtool").arg("-s"));
            let quorum = planner.step(Place::Node(at), "wait for quorum", job, 5);
            planner.after(quorum, &starts);
        }
    }
    Some(started)
}

/// Stops the cluster that Debian's packages start, and forgets it. Its node would stay in the CIB.
fn remove_default(planner: &mut Planner<'_>, at: usize) {
    let machine = &mut planner.machines[at];
    let is_used = machine.cib.as_ref().is_some_and(|cib| cib.contains("<primitive"));
    if is_used || !Conf::on(machine).is_some_and(|ring| ring.is_default()) {
        return;
    }
    machine.files.remove(PATH);
    let runs = ["corosync.service", "pacemaker.service"]
        .iter()
        .any(|unit| machine.units.get(*unit).is_some_and(|unit| unit.active));
    let has_configuration = machine.cib.take().is_some();
    machine.members.clear();
    machine.online.clear();
    machine.quorate = false;
    if runs {
        let words = "stop the cluster that came with the packages";
        planner.step(Place::Node(at), words, run("systemctl", &["stop", "pacemaker", "corosync"]), 2);
    }
    if runs || has_configuration {
        planner.step(Place::Node(at), "delete its configuration", delete_cib(), 1);
    }
}

/// Writes `corosync.conf` on both nodes. A running Corosync reads it again.
fn configure(planner: &mut Planner<'_>, text: &str) {
    let is_marked = |machine: &Machine| machine.files.contains_key(RELOAD);
    let is_stale = |machine: &Machine| {
        let file = machine.files.get(PATH);
        !machine.members.is_empty() && file.is_some_and(|file| file.text.as_deref() != Some(text))
    };
    let marked = planner.machines.iter().position(is_marked);
    let stale = planner.machines.iter().position(is_stale);
    if let (None, Some(at)) = (marked, stale) {
        planner.file(at, RELOAD, "corosync-cfgtool -R\n");
    }
    let written = [0, 1].map(|at| planner.file(at, PATH, text));
    let Some(at) = marked.or(stale) else { return };
    if !planner.machines[at].members.is_empty() {
        let job = run("corosync-cfgtool", &["-R"]);
        let reload = planner.step(Place::Node(at), "let Corosync read its configuration again", job, 1);
        planner.after(reload, &written.into_iter().flatten().collect::<Vec<_>>());
    }
    planner.step(Place::Node(at), format!("remove {RELOAD}"), Job::Remove(vec![RELOAD.to_owned()]), 1);
}

/// Starts Pacemaker after the tests of the fence devices.
fn pacemaker(planner: &mut Planner<'_>, started: [bool; 2], tests: &[usize]) {
    let spec = planner.spec;
    let mut starts = Vec::new();
    for (at, is_started) in started.into_iter().enumerate() {
        let unit = planner.machines[at].units.get("pacemaker.service");
        if is_started || unit.is_none_or(|unit| !unit.active) {
            let start = planner.step(Place::Node(at), "start Pacemaker", run("systemctl", &["start", "pacemaker"]), 3);
            planner.after(start, tests);
            starts.push(start);
        }
    }
    let sees_both = |machine: &Machine| spec.nodes.iter().all(|node| machine.online.contains(&node.name));
    if !starts.is_empty() || !planner.machines.iter().all(sees_both) {
        let online = |node: &Node| format!("node_state[@uname='{}'][@join='member']", node.name);
        let query = format!("//status[{}]", spec.nodes.each_ref().map(online).join(" and "));
        let job = Job::Await(PATIENCE, Argv::new("cibadmin").args(["--query", "--xpath", &query]));
        let both = planner.step(Place::Node(0), "wait until both nodes are online", job, 25);
        planner.after(both, &starts);
    }
}
