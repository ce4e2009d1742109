//! The order of the checks and steps that make the machines as the cluster file says.

use super::forecast::{self, PlanReach};
use super::{
    Level, Phase, Planner, Section, adopted, alert, checks, cluster, conversion, fencing, grow, identity, machines,
    module, objections, qdevice, remove, resource_file, restart, sbd, service, storage, survival, system,
};
use crate::inventory::MachineInventory;
use crate::spec::Volume;

pub(super) fn steps(planner: &mut Planner<'_>) {
    if planner.inventory.nodes().any(MachineInventory::is_foreign) {
        let fix = "use other machines, or describe it: hatui provision adopt --node NAME --node NAME";
        return planner.check(Level::Refused, None, "a cluster that hatui did not make is configured here", fix);
    }
    if !objections::check(planner) || !machines::check_hosts_readable(planner) || !identity::check(planner) {
        return;
    }
    checks::check(planner);
    planner.section(Section::Service, adopted::report_manual_changes);
    planner.section(Section::Service, survival::report);
    if !planner.is_known() || !planner.section(Section::Service, restart::check_stopped) || !survival::check(planner) {
        return;
    }
    machines::steps(planner);
    if machines::are_off(planner.spec, planner.facts) {
        return forecast::report(planner, PlanReach::UntilBoot);
    }
    steps_on_nodes(planner);
    forecast::report(planner, PlanReach::Whole);
}

fn steps_on_nodes(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    planner.begin(Phase::System);
    system::steps(planner);
    resource_file::share_secret(planner);
    planner.section(Section::Network, |planner| {
        qdevice::prepare(planner);
        let has_vote =
            planner.inventory.corosync_files().any(|file| file.votes().waits_for_all && file.votes().qdevice.is_some());
        if spec.nodes.len() == 2 && !spec.is_pair() && !has_vote && planner.adds_precautions() {
            qdevice::name_price(planner);
        }
    });
    planner.section(Section::Fencing, sbd::prepare);
    planner.section(Section::Network, remove::stop_nodes);

    // What is slow or can fail comes before the cluster stops.
    planner.begin(Phase::Cluster);
    let Some(fencing) = planner.section(Section::Network, fencing::prepare) else { return };
    planner.section(Section::Network, |planner| {
        module::build(planner);
        conversion::check(planner);
        restart::stop(planner);
        conversion::check_after_stop(planner);
        module::load(planner);
    });
    // Pacemaker starts DRBD on a joining node at once, which fails without files, metadata and constraints.
    let is_joining = planner.machines.iter().any(|machine| machine.online.is_empty());
    let is_early = |volume: &&Volume| is_joining && planner.manages(&volume.name);
    let (early, late): (Vec<_>, Vec<_>) = spec.volumes.iter().partition(is_early);
    let is_first =
        |volume: &&Volume| is_early(volume) && planner.leader().is_some() && !service::needs_data(planner, volume);
    let (first, last): (Vec<_>, Vec<_>) = spec.volumes.iter().partition(is_first);
    planner.section(Section::Storage, |planner| storage::steps(planner, &early));
    planner.section(Section::Service, |planner| service::steps(planner, &first));
    planner.section(Section::Network, |planner| cluster::steps(planner, &fencing));

    planner.begin(Phase::Storage);
    planner.section(Section::Storage, |planner| {
        remove::volumes(planner);
        storage::steps(planner, &late);
    });
    planner.section(Section::Service, service::mount_for_data);

    planner.begin(Phase::Service);
    planner.section(Section::Service, |planner| {
        service::steps(planner, &last);
        alert::steps(planner);
    });
    // A new copy starts only when the constraints allow it. An old one is given up only after that.
    planner.barrier();
    planner.section(Section::Storage, |planner| {
        for volume in &spec.volumes {
            storage::wait_for_resync(planner, volume);
            grow::steps(planner, volume);
        }
    });
    planner.barrier();
    planner.section(Section::Fencing, sbd::retire);
    remove::forget_nodes(planner);
}
