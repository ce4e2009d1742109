//! Fencing: configuration, devices and history.

use super::context::{RuleContext, in_maintenance};
use super::{Finding, RuleResult, Severity, critical, info, raise, raise_after, unknown, warning};
use crate::model::{FenceStatus, Member, NodeName, PacemakerStatus, Primitive, Role, Score, is_nonzero};

pub(crate) const ADD_FENCE_DEVICE: &str =
    "configure a fence device for each node; check: stonith_admin --list-registered";

/// Whether the cluster fences at all.
pub(super) fn available(context: &RuleContext<'_>) -> Vec<RuleResult> {
    let Some(options) = context.status_options() else { return Vec::new() };
    let Some(enabled) = options.fencing_enabled else {
        return vec![unknown("fencing-disabled", "cluster", "stonith-enabled missing in the cluster status")];
    };
    let nodes = context.full_members().count();
    // A single node has no other node that could run its resources too.
    let is_unfenced = !enabled && context.members().len() > 1;
    if !is_unfenced && !context.cluster.lacks_fence_device() {
        return Vec::new();
    }
    let (title, meaning, help, evidence) = if enabled {
        (
            "no fence device: no resource starts or recovers",
            "With fencing enabled, Pacemaker starts nothing until a fence device is configured",
            ADD_FENCE_DEVICE,
            "no stonith resource",
        )
    } else {
        let title = match nodes {
            2 if context.has_drbd() => "fencing disabled: a cluster split can cause a DRBD split brain",
            _ => "fencing disabled: resources of a lost node can run twice",
        };
        (
            title,
            "Only fencing ensures that the resources of a lost node have stopped",
            "configure a fence device for each node, then: crm_attribute -n stonith-enabled -v true",
            "stonith-enabled=false",
        )
    };
    let (rule, severity) = match nodes {
        2 if context.has_drbd() => ("two-without-fencing", Severity::Critical),
        2 => ("two-without-fencing", Severity::Warning),
        _ if enabled => ("no-fence-device", Severity::Warning),
        _ => ("fencing-disabled", Severity::Warning),
    };
    let finding = Finding::new(rule, "cluster", severity, title).meaning(meaning).help(help);
    vec![raise(context.with_status_evidence(finding, evidence))]
}

/// Watchdog fencing without a watchdog.
pub(super) fn watchdog(context: &RuleContext<'_>) -> Vec<RuleResult> {
    let Some((key, _)) = context.options() else { return Vec::new() };
    let Some(timeout) = context.option("stonith-watchdog-timeout").filter(|value| is_nonzero(value)) else {
        return Vec::new();
    };
    match context.option("have-watchdog").map(crate::model::Text::as_str) {
        Some("true") => Vec::new(),
        None => vec![unknown("no-watchdog", "cluster", "have-watchdog missing in the CIB")],
        Some(_) => vec![raise(
            warning("no-watchdog", "cluster", "watchdog fencing configured, but no watchdog active")
                .evidence(key, context.now, format!("stonith-watchdog-timeout={timeout}, have-watchdog=false"))
                .meaning("The cluster treats a lost node as fenced although the node does not reset itself")
                .help("on each node: systemctl status sbd; ls -l /dev/watchdog"),
        )],
    }
}

/// Fence devices that failed, are stopped or unmanaged.
pub(super) fn devices(context: &RuleContext<'_>) -> Vec<RuleResult> {
    // Disabled fencing, stop-all-resources and lost quorum have findings of their own.
    let Some(options) = context.status_options() else { return Vec::new() };
    let quiet = options.fencing_enabled == Some(false) || options.stop_all_resources == Some(true);
    if quiet || context.has_quorum() == Some(false) {
        return Vec::new();
    }
    let mut results = Vec::new();
    for device in context.fence_devices() {
        let id = &device.id;
        let has_failed = device.failed == Some(true);
        let stopped = device.role == Role::Stopped || device.on.is_empty();
        let failure = context.failures().iter().find(|failure| failure.resource == device.id);
        let (finding, evidence) = if has_failed || (failure.is_some() && stopped) {
            let what = failure.map_or_else(String::new, |failure| format!(": {}", failure.summary()));
            let finding = warning("fence-device-failed", id, format!("fence device {id} failed{what}"))
                .meaning("Fencing with this device may fail")
                .help(format!("repair the cause, then press c, or: crm_resource --cleanup -r {id}"));
            (finding, if has_failed { format!("{} failed", device.role) } else { device.role.to_string() })
        } else if let Some(failure) = failure {
            let what = failure.task.as_deref().unwrap_or("operation");
            let title = format!("fence device {id} runs again after a failure ({what} on {})", failure.node);
            let finding =
                warning("fence-device-failed", id, title).help(format!("press c, or: crm_resource --cleanup -r {id}"));
            (finding, "failure not cleaned up".to_owned())
        } else if stopped && device.target == Some(Role::Stopped) {
            let title = format!("fence device {id} disabled (target-role=Stopped)");
            let finding = warning("fence-device-stopped", id, title)
                .meaning("A disabled device is never used for fencing")
                .help(format!("crm_resource -r {id} --meta -d target-role"));
            (finding, "Stopped, target-role Stopped".to_owned())
        } else if stopped {
            let title = format!("fence device {id} stopped: not monitored");
            let finding = warning("fence-device-stopped", id, title).help(super::resources::why_fix(id));
            let delay = context.delay(&finding, 5);
            if !waits_for_node(context, device) {
                results.push(raise_after(context.with_status_evidence(finding, "Stopped"), delay));
            }
            continue;
        } else if device.managed == Some(false)
            && options.maintenance_mode != Some(true)
            && !in_maintenance(context, &device.on)
        {
            let title = format!("fence device {id} unmanaged: not restarted after a failure");
            let help = format!("crm_resource -r {id} --meta -d is-managed");
            (warning("fence-device-unwatched", id, title).help(help), "unmanaged".to_owned())
        } else {
            continue;
        };
        results.push(raise(context.with_status_evidence(finding, evidence)));
    }
    results
}

/// Whether a device may run only on nodes that are gone: they have findings of their own.
fn waits_for_node(context: &RuleContext<'_>, device: &Primitive) -> bool {
    let bans = context.status().map(|status| status.bans.as_slice()).unwrap_or_default();
    let may_run = |member: &Member| {
        !bans.iter().any(|ban| {
            ban.resource == device.id && ban.node == member.name && Score::new(ban.weight) == Score::MinusInfinity
        })
    };
    let mut eligible = context.full_members().filter(|member| may_run(member)).peekable();
    eligible.peek().is_some() && eligible.all(|member| context.is_gone(&member.name))
}

/// The fix if the cluster cannot fence a node, one step per line.
pub(crate) fn manual_fencing_steps(node: &NodeName) -> [String; 3] {
    [
        format!("if fencing fails, find the cause: stonith_admin --history {node} --verbose"),
        format!("then retry: press F, or: stonith_admin --reboot {node}"),
        format!(
            "only if {node} is powered off, else data can be corrupted: press F, or: stonith_admin --confirm {node}"
        ),
    ]
}

/// Pending and failed fencing, by node.
pub(super) fn history(context: &RuleContext<'_>) -> Vec<RuleResult> {
    let Some(status) = context.status() else { return Vec::new() };
    let Some(events) = &status.fencing else {
        return vec![unknown("fencing-failed", "cluster", "fence history missing in the cluster status")];
    };
    let mut targets: Vec<&NodeName> = events.iter().map(|event| &event.target).collect();
    targets.sort_unstable();
    targets.dedup();
    targets.into_iter().filter_map(|target| target_finding(context, status, target)).collect()
}

fn target_finding(context: &RuleContext<'_>, status: &PacemakerStatus, target: &NodeName) -> Option<RuleResult> {
    let failed = status.failed_fencing(target);
    let mut events = status.fencing.iter().flatten();
    if let Some(event) = events.find(|event| event.target == *target && event.status == FenceStatus::Pending) {
        let (severity, details) = match (failed, &event.origin) {
            (Some(failed), _) => (Severity::Critical, format!("); last attempt {}", failed.outcome())),
            (None, Some(origin)) => (Severity::Warning, format!(", requested by {origin})")),
            (None, None) => (Severity::Warning, ")".to_owned()),
        };
        let title = format!("fencing of {target} pending ({}{details}", event.action);
        let finding = Finding::new("fencing-pending", target, severity, title)
            .meaning("Resources of the node recover only after it")
            .help(format!("wait; progress: stonith_admin --history {target} --verbose"));
        return Some(raise(context.with_status_evidence(finding, format!("{} pending", event.action))));
    }
    let failed = failed?;
    let why = failed.reason.as_ref().map_or_else(String::new, |why| format!(": {why}"));
    let finding = if context.node_state(target).is_up() {
        info("fencing-failed", target, format!("earlier fencing of {target} failed{why}; node is back"))
            .help(format!("stonith_admin --cleanup --history {target}"))
    } else {
        critical("fencing-failed", target, format!("fencing of {target} failed ({}){why}", failed.action))
            .meaning("Resources of the node recover only after fencing")
            .steps(manual_fencing_steps(target))
    };
    let by = failed.delegate.as_ref().map_or_else(String::new, |by| format!(" by {by}"));
    Some(raise(context.with_status_evidence(finding, format!("{} failed{by}", failed.action))))
}
