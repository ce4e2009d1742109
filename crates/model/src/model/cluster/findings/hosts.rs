//! Hosts: clocks that differ, `drbd.service` enabled beside Pacemaker, a next kernel without DRBD, and snapshots that are kept.

use super::context::{RuleContext, span};
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, info, raise, unknown, warning};
use crate::model::reports::connection::Feed;
use crate::model::reports::observation::{DrbdMode, KernelMismatch};
use crate::model::values::fixes::{Fix, argv, fix};
use crate::wire::NodeKey;

/// How far the clocks of nodes may differ, in milliseconds: less can be the delay of the connection.
const MAX_NODE_SKEW_MS: i64 = 5_000;

/// How far the clock of this machine may differ from the clocks of the nodes, in milliseconds.
const MAX_LOCAL_SKEW_MS: i64 = 60_000;

/// The difference between two clocks: `12 s ahead of n1`.
fn ahead_of(ms: i64, reference: &str) -> String {
    let difference = span(ms.unsigned_abs().div_ceil(1000));
    format!("{difference} {} {reference}", if ms < 0 { "behind" } else { "ahead of" })
}

/// Clocks that differ between the nodes, or between the nodes and this machine.
pub(super) fn clocks(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut offsets: Vec<(i64, &NodeKey)> =
        context.fresh(Feed::Corosync).filter_map(|(key, view)| Some((view.clock_ahead_ms?, key))).collect();
    offsets.sort_by_key(|(ahead, _)| *ahead);
    let fastest = offsets.last().map(|(ahead, _)| *ahead);
    let (Some(&(slowest, slow)), Some(&(fastest, fast))) =
        (offsets.first(), offsets.iter().find(|(ahead, _)| Some(*ahead) == fastest))
    else {
        let missing = "no current time from any node";
        return vec![
            unknown(Rule::ClocksApart, Topic::Cluster, missing),
            unknown(Rule::OwnClock, Topic::Hatui, missing),
        ];
    };
    let mut found = Vec::new();
    let with_evidence = |mut finding: Finding| {
        for (ahead, key) in &offsets {
            finding = finding.evidence(key, context.now, format!("clock {}", ahead_of(*ahead, "this machine")));
        }
        finding
    };
    if fastest - slowest > MAX_NODE_SKEW_MS {
        let title =
            format!("clocks differ: {} {}", context.name_of(fast), ahead_of(fastest - slowest, context.name_of(slow)));
        let finding = warning(Rule::ClocksApart, Topic::Cluster, title)
            .meaning("The logs of the nodes cannot be compared, and constraints expire at different times")
            .help(Fix::advice("use one time source for all nodes; on each node: chronyc tracking, or timedatectl"));
        found.push(raise(with_evidence(finding)));
    } else if offsets.len() < 2 && context.cluster.views().len() > 1 {
        found.push(unknown(Rule::ClocksApart, Topic::Cluster, "current time from one node only"));
    }
    // If all nodes differ from this machine in the same direction, its own clock is wrong.
    let local_skew =
        if slowest > MAX_LOCAL_SKEW_MS { Some(-slowest) } else { (fastest < -MAX_LOCAL_SKEW_MS).then_some(-fastest) };
    if let Some(local_skew) = local_skew {
        let title = format!("clock of this machine {}", ahead_of(local_skew, "the nodes"));
        let finding = info(Rule::OwnClock, Topic::Hatui, title)
            .meaning("hatui shows times by this clock, but temporary constraints expire by the clocks of the nodes")
            .help(Fix::advice("on this machine: timedatectl set-ntp true"));
        found.push(raise(with_evidence(finding)));
    }
    found
}

/// `drbd.service` enabled where Pacemaker manages DRBD.
pub(super) fn drbd_service(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    if !context.manages_drbd() {
        return Vec::new();
    }
    let uses_drbd = |mode: Option<DrbdMode>| matches!(mode, Some(DrbdMode::Events | DrbdMode::Polled));
    let results = context.fresh(Feed::Corosync).filter_map(|(key, view)| {
        let name = context.name_of(key);
        let Some(word) = view.drbd_service.as_ref().map(|stamped| &stamped.value) else {
            return uses_drbd(view.drbd_mode)
                .then(|| unknown(Rule::DrbdService, Topic::of_node(name), "state of drbd.service unknown"));
        };
        if !word.starts_with("enabled") {
            return None;
        }
        let finding =
            drbd_service_enabled(name).evidence(key, context.now, format!("systemctl is-enabled drbd.service: {word}"));
        Some(raise(finding))
    });
    results.collect()
}

pub(super) fn drbd_service_enabled(name: &str) -> Finding {
    let title = format!("drbd.service enabled on {name}, but Pacemaker manages DRBD");
    warning(Rule::DrbdService, Topic::of_node(name), title)
        .meaning("systemd starts DRBD at boot and stops it at shutdown, without Pacemaker")
        .help(Fix::advice(format!("on {name}: systemctl disable drbd.service")))
        .completable()
}

/// A kernel for the next boot without the DRBD that is loaded.
pub(super) fn next_kernel(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let results = context.fresh(Feed::Corosync).filter_map(|(key, view)| {
        let (name, report) = (context.name_of(key), view.kernel_mismatch.as_ref()?);
        let mismatch @ KernelMismatch { kernel, loaded, module } = report.value.as_ref()?;
        let version = module.as_deref().unwrap_or("not found");
        let finding = kernel_mismatch(name, mismatch)
            .evidence(key, report.since, format!("/proc/drbd: version {loaded}"))
            .evidence(key, report.since, format!("modinfo -k {kernel} -F version drbd: {version}"));
        Some(raise(finding))
    });
    results.collect()
}

pub(super) fn kernel_mismatch(name: &str, mismatch: &KernelMismatch) -> Finding {
    let KernelMismatch { kernel, loaded, module } = mismatch;
    let (has, meaning) = module.as_ref().map_or_else(
        || ("no DRBD module".to_owned(), "After a reboot or fencing, the node returns without DRBD"),
        |version| {
            let meaning = "After a reboot or fencing, the node loads that version: its resources may not start";
            (format!("DRBD {version}, not {loaded}"), meaning)
        },
    );
    warning(Rule::DrbdNextKernel, Topic::of_node(name), format!("{name}: newest kernel {kernel} has {has}"))
        .meaning(meaning)
        .help(fix![format!("on {name}"), module_fix(mismatch)])
}

/// The fix for a mismatch, after the name of the node. Kernels come with DRBD 8.4, except those of RHEL; DRBD 9 is added.
fn module_fix(KernelMismatch { kernel, loaded, module }: &KernelMismatch) -> Fix {
    let dkms = fix![argv!["dkms", "autoinstall", "-k", kernel]];
    match (loaded.starts_with("8."), module) {
        (true, Some(_)) => Fix::advice(": complete the upgrade of DRBD, or remove the package of the new module"),
        _ if kernel.contains(".el") => fix![", with ELRepo: dnf upgrade 'kmod-drbd*'; with dkms: ", dkms],
        (true, None) => {
            fix![", with Ubuntu before 25.10: ", argv!["apt-get", "install", format!("linux-modules-extra-{kernel}")]]
        }
        (false, _) => fix![": install the headers of that kernel, then: ", dkms],
    }
}

/// The snapshots that the end of a split brain has left.
pub(super) fn snapshots(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    for (key, view) in context.fresh(Feed::Corosync) {
        let (name, Some(report)) = (context.name_of(key), &view.snapshots) else { continue };
        for volume in &report.value {
            let title = format!("{name}: snapshot {volume} left from a split brain");
            let finding =
                info(Rule::SnapshotKept, Topic::Snapshot { volume: volume.clone(), node: name.into() }, title)
                    .meaning("It keeps the discarded copy. It slows down writes to DRBD, and is lost when it is full")
                    .help(fix![format!("when its data is no longer needed, on {name}: "), argv!["lvremove", volume]])
                    .evidence(key, report.since, format!("/dev/{volume}"));
            results.push(raise(finding));
        }
    }
    results
}
