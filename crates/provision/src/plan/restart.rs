//! Changes that a running cluster cannot make. It is stopped on all nodes; the ordinary plan then starts it with the new files.
//!
//! This is the one way for all that Corosync, SBD or DRBD cannot change while they run. All that can fail is done
//! before the stop.

use super::downtime::DowntimeCause;
use super::files::marker_path;
use super::{Level, Planner, cib, corosync_conf, grow, module, resource_file, sbd, survival};
use crate::action::full_stop::{self, Daemon, StopStep};
use crate::inventory::CorosyncConf;
use crate::model::tools::outage::stored::StopMarks;
use crate::spec::Volume;
use crate::{DrbdCopy, Input, Job, MachineId, os};

/// From the stop of the services to their start, in seconds: the usual times of the steps.
pub(super) const DOWNTIME: u32 = 100;

/// The marker for a stop that provisioning has begun. In the CIB, that stop looks like one by `cluster stop`.
pub(super) const MARKER: &str = "start-services";

const MODULE: &str = "the DRBD module";

/// The change that requires the stop: `the address of a node`.
fn reason(planner: &Planner<'_>) -> Option<&'static str> {
    let spec = planner.spec;
    let wanted = CorosyncConf::read(&corosync_conf::text(planner));
    // A Primary would lose its DRBD quorum while the addresses change.
    let loses_quorum = |volume: &Volume| volume.members().len() > 2 && resource_file::changes_network(planner, volume);
    let network = spec.volumes.iter().any(loses_quorum).then_some("the network of DRBD");
    let mut members = planner.machines.iter().enumerate().filter(|(_, machine)| !machine.members.is_empty());
    members.find_map(|(index, machine)| {
        let is_used = machine.drbd.replicas.values().any(DrbdCopy::is_up);
        let module = (is_used && module::needs_change(spec, machine)).then_some(MODULE);
        let sbd = sbd::needs_restart(spec, machine).then_some("SBD");
        let file = planner.inventory.node(index)?.corosync.as_ref();
        file.and_then(|file| file.change_needing_restart(&wanted)).or(module).or(sbd).or(network)
    })
}

/// Refuses a change for which Pacemaker must stop resources, if it would not.
pub(super) fn require_managed(planner: &mut Planner<'_>) {
    if planner.cib().has_unmanaged() {
        let what = "this change stops resources, but some are in maintenance or unmanaged";
        planner.check(Level::Refused, None, what, "end that first: hatui status");
    }
}

/// Why the cluster would not start again.
fn obstacle(planner: &Planner<'_>) -> Option<String> {
    let spec = planner.spec;
    let file = planner.inventory.node(planner.leader()?)?.corosync.as_ref()?;
    if let Some(node) = spec.nodes.iter().find(|node| file.of_node(&node.name, "name").is_none()) {
        return Some(format!("{} is not a member yet", node.name));
    }
    spec.volumes.iter().filter(|volume| planner.active_node(&volume.name).is_some()).find_map(|volume| {
        let name = &volume.name;
        let is_unready = |index: &&usize| {
            let machine = &planner.machines[**index];
            let Some(copy) = machine.drbd.replicas.get(name) else { return true };
            // The conversion of metadata loses the record of what another copy lacks.
            let would_lose_bitmap = !copy.is_connected() && module::needs_change(spec, machine);
            // On a disk that has grown, the metadata is found only while DRBD runs.
            let has_grown = machine
                .disks
                .iter()
                .any(|disk| disk.has_metadata() && !disk.signatures.iter().any(|found| found == "drbd"));
            copy.is_new || copy.is_inconsistent() || would_lose_bitmap || has_grown
        };
        let unready = volume
            .nodes
            .iter()
            .find(is_unready)
            .map(|index| format!("{name} on {} is not in sync, or its disk has grown", spec.nodes[*index].name));
        grow::is_due(planner, volume).then(|| format!("{name} must grow first")).or(unready)
    })
}

/// Stops all resources in their order. Pacemaker alone would stop a Secondary while its Primary still writes.
///
/// They stay stopped after an interruption, so that no half-changed node takes over.
pub(super) fn stop_resources(planner: &mut Planner<'_>) {
    let marks = planner.cib().stop_marks();
    planner.barrier();
    planner.mark_due(planner.leader().unwrap_or_default(), MARKER);
    if !marks.stops_all {
        add_steps(planner, &full_stop::stopping(marks));
        planner.machines.stop_resources();
    }
    cib::wait(planner, "all resources have stopped", 20);
}

fn add_steps(planner: &mut Planner<'_>, steps: &[StopStep]) {
    for step in steps {
        planner.step(planner.leader_place(), step.description(), Job::Run(step.argv(), Input::Empty), 1);
    }
}

/// Pacemaker does not start again if `stonith-watchdog-timeout` is shorter than the new timeout of the watchdog.
fn raise_watchdog_timeout(planner: &mut Planner<'_>) {
    let option = planner.cib().option_name("stonith-watchdog-timeout");
    let Some(sbd) = &planner.spec.sbd else { return };
    let old = planner.cib().root().and_then(|cib| cib.option(option)?.trim_end_matches('s').parse::<u32>().ok());
    if old.is_some_and(|old| (1..sbd.reset_wait()).contains(&old)) {
        let xml = cib::options([(option, format!("{}s", sbd.reset_wait()).as_str())]).into_text();
        planner.step(planner.leader_place(), format!("raise {option}"), cib::modify(xml), 1);
    }
}

/// Whether an earlier run has begun a stop, and not ended it.
fn has_unfinished_stop(planner: &Planner<'_>) -> bool {
    let marks = planner.cib().stop_marks();
    let has_marker = planner.inventory.nodes().any(|node| node.report.files.contains_key(&marker_path(MARKER)));
    has_marker || (marks.has_provisioning_stop && !marks.is_marked)
}

/// Whether an earlier run has stopped all resources, and not let them start again.
pub(super) fn was_interrupted(planner: &Planner<'_>) -> bool {
    let marks = planner.cib().stop_marks();
    marks.stops_all && !marks.is_by_operator() && has_unfinished_stop(planner)
}

/// Reports a stop of all services. Returns `false` if the operator has stopped the cluster: work on its volumes may be going on.
pub(super) fn check_stopped(planner: &mut Planner<'_>) -> bool {
    let marks = planner.cib().stop_marks();
    if marks.stops_all && !has_unfinished_stop(planner) && (marks.is_marked || planner.leader().is_none()) {
        planner.check(
            Level::Refused,
            None,
            "the cluster was stopped, and provisioning does not start it",
            survival::START,
        );
        return false;
    }
    if marks.is_by_operator() {
        let what = "set by hand, and left so: stop-all-resources; no service runs";
        planner.check(Level::Warning, None, what, "crm_attribute -n stop-all-resources -D");
    } else if marks.stops_all {
        let what = "all resources are stopped: a change was interrupted, and this plan starts them";
        planner.check(Level::Warning, None, what, "hatui provision apply");
    }
    true
}

/// Lets the resources start again. Returns whether provisioning had stopped them.
pub(super) fn resume(planner: &mut Planner<'_>) -> bool {
    let marks = if planner.machines.are_resources_stopped() {
        StopMarks { stops_all: true, is_marked: true, has_provisioning_stop: false }
    } else if has_unfinished_stop(planner) {
        planner.cib().stop_marks()
    } else {
        StopMarks::default()
    };
    let steps = full_stop::releasing(marks);
    add_steps(planner, &steps);
    for index in planner.spec.node_indexes() {
        if planner.is_due(index, MARKER) {
            planner.barrier();
            planner.clear_marker(index, MARKER);
        }
    }
    !steps.is_empty()
}

pub(super) fn stop(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    let Some(reason) = reason(planner) else { return };
    require_managed(planner);
    let running = planner.running_volumes();
    if let Some(what) = obstacle(planner) {
        let fix = "make one change at a time, while all copies are connected and UpToDate";
        planner.check(Level::Refused, None, format!("the cluster must stop to change {reason}, but {what}"), fix);
    }
    if !running.is_empty() {
        // dkms builds the module of a vendor's package during its installation.
        let builds = reason == MODULE && !module::from_vendor(spec).is_empty() && spec.module.iter().any(os::is_built);
        let seconds = DOWNTIME + sbd::start_delay(spec) + if builds { 180 } else { 0 };
        let what = format!("{} down for about {seconds} s: the cluster stops to change {reason}", running.join(", "));
        planner.announce(DowntimeCause::ClusterStop { seconds }, &[running.as_slice(), &[reason]].concat(), what);
        if builds {
            let what = "the package builds the module while the cluster is stopped: if that fails, it stays stopped";
            planner.check(
                Level::Warning,
                None,
                what,
                "try it on another machine first, or use a `tarball` under [drbd]",
            );
        }
    }
    if planner.leader().is_some() {
        stop_resources(planner);
        raise_watchdog_timeout(planner);
    }
    for daemon in Daemon::STOP_ORDER {
        let seconds = if daemon == Daemon::Pacemaker { 5 } else { 2 };
        planner.barrier();
        for index in spec.node_indexes() {
            if planner.machines[index].unit(daemon.unit()).active {
                let job = Job::Run(daemon.stop(), Input::Empty);
                planner.step(MachineId::Node(index), format!("stop {}", daemon.name()), job, seconds);
            }
        }
    }
    planner.barrier();
    let names = spec.volumes.iter().map(|volume| volume.name.as_str());
    let managed: Vec<_> = names.filter(|name| planner.manages(name)).collect();
    planner.machines.stop_cluster(&managed);
}
