//! The machines below the nodes.

use super::{Exposition, families};
use crate::model::Cluster;
use crate::model::reports::machine::NodeMachine;

pub(super) fn add(metrics: &mut Exposition<'_>, cluster: &Cluster, machine: NodeMachine<'_>) {
    let NodeMachine { name, report, .. } = machine;
    let bytes = |kib: u64| kib as f64 * 1024.0;
    if let Some(usage) = report.usage {
        metrics.add(&families::LOAD, [name], f64::from(usage.load) / 100.0);
        metrics.add(&families::CPUS, [name], usage.cpus);
        metrics.add(&families::MEMORY, [name, &"total"], bytes(usage.memory_kib));
        metrics.add(&families::MEMORY, [name, &"available"], bytes(usage.available_kib));
        metrics.add(&families::UPTIME, [name], usage.uptime.as_secs_f64());
    }
    for level in cluster.fill_levels(machine) {
        metrics.add(&families::FILE_SYSTEM, [name, &level.mount_point, &"size"], bytes(level.size_kib));
        metrics.add(&families::FILE_SYSTEM, [name, &level.mount_point, &"free"], bytes(level.free_kib));
    }
    metrics.add_known(&families::STALL, [name], report.stalls.first().map(|stall| stall.epoch as f64));
    for disk in &report.sbd.disks {
        metrics.add_known(&families::SBD_DISK, [name, &disk.path], disk.header.as_ref().map(Result::is_ok));
    }
}
