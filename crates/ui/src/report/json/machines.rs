//! The machine below a node, and the errors in the logs.

use serde_json::{Value, json};

use crate::model::Cluster;
use crate::model::reports::errors::NodeError;
use crate::model::reports::machine::{FillLevel, NodeMachine};
use crate::model::tools::fencing::sbd::SbdDisk;
use crate::model::units::millis;
use crate::text::clock::rfc3339;

pub(super) fn machine(cluster: &Cluster, machine: NodeMachine<'_>) -> Value {
    let report = machine.report;
    let usage = report.usage;
    let is_read = report.file_systems.as_ref().is_some_and(Result::is_ok);
    let stalls = report.stalls.iter().map(|stall| {
        json!({ "at": rfc3339(cluster.by_clock_of(machine.name, stall.epoch)), "delay_ms": millis(stall.delay) })
    });
    json!({
        "load": usage.map(|usage| f64::from(usage.load) / 100.0),
        "cpus": usage.map(|usage| usage.cpus),
        "memory_kib": usage.map(|usage| usage.memory_kib),
        "available_kib": usage.map(|usage| usage.available_kib),
        "uptime_s": usage.map(|usage| usage.uptime.as_secs()),
        "file_systems": is_read.then(|| cluster.fill_levels(machine).map(|level| file_system(cluster, level)).collect::<Value>()),
        "stalls": stalls.collect::<Value>(),
        "sbd_disks": report.sbd.disks.iter().map(sbd_disk).collect::<Value>(),
    })
}

fn file_system(cluster: &Cluster, level: &FillLevel) -> Value {
    json!({
        "mount_point": level.mount_point,
        "device": level.device,
        "volume": cluster.is_volume(level),
        "size_kib": level.size_kib,
        "free_kib": level.free_kib,
        "used_percent": level.percent(),
    })
}

fn sbd_disk(disk: &SbdDisk) -> Value {
    let header = disk.header.as_ref().and_then(|header| header.as_ref().ok());
    json!({
        "path": disk.path,
        "readable": disk.header.as_ref().map(Result::is_ok),
        "watchdog_s": header.map(|header| header.watchdog_s),
        "msgwait_s": header.map(|header| header.msgwait_s),
    })
}

pub(in crate::report) fn errors(errors: &[NodeError<'_>]) -> Value {
    let each = errors.iter().map(|error| {
        json!({
            "node": error.node,
            "program": error.logged.program,
            "level": if error.logged.is_error { "error" } else { "warning" },
            "words": error.logged.text,
            "count": error.logged.epochs.len(),
            "first": rfc3339(error.first),
            "last": rfc3339(error.last),
        })
    });
    each.collect()
}
