//! What a copy or an installation leaves in the pool if the host crashes meanwhile.

use super::{Guest, virsh};
use crate::plan::{Level, Planner};
use crate::{Host, Input, Job, MachineId, pool};

/// Refuses to use an image or a system disk whose copy has not ended.
pub(super) fn check(planner: &mut Planner<'_>, guest: &Guest<'_>) {
    let Guest { machines, host, name, .. } = *guest;
    if !guest.is_new || guest.is_running() || host.machine.busy.is_some() {
        return;
    }
    for (volume, suffix) in [(&machines.image, "new"), (&pool::system(name), "hatui-new")] {
        if host.volumes.contains_key(volume) && host.unfinished.contains(&format!("{volume}.{suffix}")) {
            let what = format!("volume {volume} is incomplete: its copy was interrupted");
            let fix = virsh(&["vol-delete", "--pool", &machines.pool, volume]).to_string();
            planner.check(Level::Refused, Some(name), what, fix);
        }
    }
}

/// Deletes the temporary volumes that belong to a volume.
pub(super) fn remove(planner: &mut Planner<'_>, host_index: usize, host: &Host, volume: &str) {
    let Some(machines) = &planner.spec.machines else { return };
    let belongs = |name: &&String| name.rsplit_once('.').is_some_and(|(stem, _)| stem == volume);
    for name in host.unfinished.iter().filter(belongs) {
        let job = Job::Run(virsh(&["vol-delete", "--pool", &machines.pool, name]), Input::Empty);
        planner.step(MachineId::Host(host_index), format!("delete the temporary volume {name}"), job, 1);
    }
}
