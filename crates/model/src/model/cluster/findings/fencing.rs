//! Fencing: configuration, devices and history.

use super::context::{RuleContext, in_maintenance, span};
use super::failures::with_quotes;
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, Severity, UNFENCE, Unfencing, critical, info, raise, raise_after, unknown, warning};
use crate::model::cluster::fencing::fenceability::FenceObstacle;
use crate::model::cluster::fencing::reason::FencingSeries;
use crate::model::tools::fencing::fence_setup::is_nonzero;
use crate::model::tools::pacemaker::config::Score;
use crate::model::tools::pacemaker::member::Member;
use crate::model::tools::pacemaker::quotations::{AgentSubject, LogKey, RunEnd};
use crate::model::tools::pacemaker::resource::{Primitive, Role};
use crate::model::tools::pacemaker::restrictions::Restriction;
use crate::model::tools::pacemaker::status::{FenceEvent, FenceStatus, PacemakerStatus};
use crate::model::values::fixes::{Fix, Premise, Remedy, argv, fix};
use crate::model::values::ids::NodeName;

pub const ADD_FENCE_DEVICE: &str = "configure a fence device for each node; check: stonith_admin --list-registered";

/// Whether the cluster fences at all.
pub(super) fn available(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let Some(options) = context.status_options() else { return Vec::new() };
    let Some(enabled) = options.fencing_enabled else {
        return vec![unknown(Rule::FencingDisabled, Topic::Cluster, "stonith-enabled missing in the cluster status")];
    };
    let nodes = context.full_members().count();
    // A single node has no other node that could run its resources too.
    let is_unfenced = !enabled && context.members().len() > 1;
    if !is_unfenced && !context.cluster.lacks_fence_device() {
        return Vec::new();
    }
    let option = context.cluster.option_name("stonith-enabled");
    let unfenced = UnfencedCluster { nodes, has_drbd: context.has_drbd() };
    vec![raise(if enabled {
        context.with_status_evidence(unfenced.without_device(), "no stonith resource")
    } else {
        context
            .with_status_evidence(unfenced.disabled_by(option, context.fence_devices.len()), format!("{option}=false"))
    })]
}

/// A cluster that fences no node.
pub(super) struct UnfencedCluster {
    pub(super) nodes: usize,
    pub(super) has_drbd: bool,
}

impl UnfencedCluster {
    pub(super) fn without_device(&self) -> Finding {
        self.problem(Rule::NoFenceDevice, "no fence device: no resource starts or recovers")
            .meaning("With fencing enabled, Pacemaker starts nothing until a fence device is configured")
            .help(Fix::advice(ADD_FENCE_DEVICE))
            .completable()
    }

    pub(super) fn disabled_by(&self, option: &str, devices: usize) -> Finding {
        let title = match self.nodes {
            2 if self.has_drbd => "fencing disabled: a cluster split can cause a DRBD split brain",
            _ => "fencing disabled: resources of a lost node can run twice",
        };
        let first = if devices == 0 {
            "configure a fence device for each node, then: "
        } else {
            "when all nodes are online, and each has a fence device that works: "
        };
        let problem = self
            .problem(Rule::FencingDisabled, title)
            .meaning("Only fencing ensures that the resources of a lost node have stopped")
            .help(fix![first, Fix::set_option(option, "true")].implying(Premise::NoStopHasFailed));
        if devices == 0 { problem.completable() } else { problem }
    }

    /// Two nodes have a rule of their own, because both keep the quorum in a split.
    fn problem(&self, rule: Rule, title: &str) -> Finding {
        match self.nodes {
            2 if self.has_drbd => critical(Rule::TwoWithoutFencing, Topic::Cluster, title),
            2 => warning(Rule::TwoWithoutFencing, Topic::Cluster, title),
            _ => warning(rule, Topic::Cluster, title),
        }
    }
}

/// Watchdog fencing without a watchdog.
pub(super) fn watchdog(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let Some((key, _)) = context.options() else { return Vec::new() };
    let Some(timeout) = context.option("stonith-watchdog-timeout").filter(|value| is_nonzero(value)) else {
        return Vec::new();
    };
    match context.option("have-watchdog").map(crate::model::values::text::Text::as_str) {
        Some("true") => Vec::new(),
        None => vec![unknown(Rule::NoWatchdog, Topic::Cluster, "have-watchdog missing in the CIB")],
        Some(_) => vec![raise(
            warning(Rule::NoWatchdog, Topic::Cluster, "watchdog fencing configured, but no watchdog active")
                .evidence(key, context.now, format!("stonith-watchdog-timeout={timeout}, have-watchdog=false"))
                .meaning("The cluster treats a lost node as fenced although the node does not reset itself")
                .help(Fix::advice("on each node: systemctl status sbd; ls -l /dev/watchdog")),
        )],
    }
}

/// Fence devices that failed, are stopped or unmanaged.
pub(super) fn devices(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    // Disabled fencing, stop-all-resources and lost quorum have findings of their own.
    let Some(options) = context.status_options() else { return Vec::new() };
    let quiet = options.fencing_enabled == Some(false) || options.stop_all_resources == Some(true);
    if quiet || context.has_quorum() == Some(false) {
        return Vec::new();
    }
    let mut results = Vec::new();
    for device in &context.fence_devices {
        let id = &device.id;
        let has_failed = device.failed == Some(true);
        // Of a cloned device, one running instance is enough.
        let stopped = context
            .primitives()
            .filter(|part| part.id == *id)
            .all(|part| part.role == Role::Stopped || part.on.is_empty());
        let failures: Vec<_> = context.failures().iter().filter(|failure| failure.resource == device.id).collect();
        let failure = failures.first();
        let (finding, evidence) = if has_failed || (failure.is_some() && stopped) {
            let what = failure.map_or_else(String::new, |failure| format!(": {}", failure.summary()));
            let finding = warning(Rule::FenceDeviceFailed, id, format!("fence device {id} failed{what}"))
                .meaning("Fencing with this device may fail")
                .help(Fix::cleanup_after_repair(id));
            (finding, if has_failed { format!("{} failed", device.role) } else { device.role.to_string() })
        } else if let Some(failure) = failure {
            let what = failure.task.as_deref().unwrap_or("operation");
            let title = format!("fence device {id} runs again after a failure ({what} on {})", failure.node);
            let finding = warning(Rule::FenceDeviceFailed, id, title).help(Fix::cleanup(id));
            (finding, "failure not cleaned up".to_owned())
        } else if stopped && device.target == Some(Role::Stopped) {
            let title = format!("fence device {id} disabled (target-role=Stopped)");
            let finding = warning(Rule::FenceDeviceStopped, id, title)
                .meaning("A disabled device is never used for fencing")
                .help(Fix::either(Remedy::Start(id.clone()), context.cluster.lifting_of(id, Restriction::Stopped)));
            (finding, "Stopped, target-role Stopped".to_owned())
        } else if stopped {
            let title = format!("fence device {id} stopped: not monitored");
            let finding = warning(Rule::FenceDeviceStopped, id, title).help(Fix::ask_why(id));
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
            let help = Fix::either(Remedy::Manage(id.clone()), context.cluster.lifting_of(id, Restriction::Unmanaged));
            (warning(Rule::FenceDeviceUnwatched, id, title).help(help), "unmanaged".to_owned())
        } else {
            continue;
        };
        results.push(raise(super::failures::with_failures(context, finding, &evidence, &failures)));
    }
    results
}

/// Whether a device may run only on nodes that are gone: they have findings of their own.
fn waits_for_node(context: &RuleContext<'_>, device: &Primitive) -> bool {
    let bans = context.status().map_or_default(|status| status.bans.as_slice());
    let may_run = |member: &Member| {
        !bans.iter().any(|ban| {
            ban.resource == device.id && ban.node == member.name && Score::new(ban.weight) == Score::MinusInfinity
        })
    };
    let mut eligible = context.full_members().filter(|member| may_run(member)).peekable();
    eligible.peek().is_some() && eligible.all(|member| context.is_gone(&member.name))
}

/// The fix if the cluster cannot fence a node, one step per line.
pub fn manual_fencing_steps(node: &NodeName) -> [Fix; 3] {
    let fails = Premise::FencingFails(node.clone());
    let retry = Fix::either(Remedy::Fence(node.clone()), argv!["stonith_admin", "--reboot", node]);
    [
        fix!["find the cause: ", argv!["stonith_admin", "--history", node, "--verbose"]].assuming(fails.clone()),
        fix!["then retry: ", retry].implying(fails),
        Fix::confirm_off(node).assuming(Premise::NodeIsOff(node.clone())),
    ]
}

/// Pending, failed and repeated fencing, by node.
pub(super) fn history(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let Some(status) = context.status() else { return Vec::new() };
    let Some(events) = &status.fencing else {
        return vec![unknown(Rule::FencingFailed, Topic::Cluster, "fence history missing in the cluster status")];
    };
    let mut targets: Vec<&NodeName> = events.iter().map(|event| &event.target).collect();
    targets.sort();
    targets.dedup();
    let mut results = Vec::new();
    for target in targets {
        results.extend(target_finding(context, status, target));
        results.extend(repeated(context, target).map(raise));
    }
    results
}

/// Between the rounds of a fencing loop, the status shows nothing else.
fn repeated(context: &RuleContext<'_>, node: &NodeName) -> Option<Finding> {
    let FencingSeries { count, first, last, resource, over_at } = context.cluster.fencing_series(node, context.now)?;
    let (period, rest) = (span(last.since(first).as_secs()), span(over_at.since(last).as_secs()));
    let title = format!("{node} was fenced {count} times within {period}, last because {resource} failed there");
    let finding = warning(Rule::FencingRepeats, node, title)
        .since(last)
        .meaning(format!("A fencing erases the failure, so it can repeat. This ends {rest} after the last fencing"));
    Some(finding.help(Fix::repair_of(&resource)))
}

fn target_finding(context: &RuleContext<'_>, status: &PacemakerStatus, target: &NodeName) -> Option<RuleOutcome> {
    let failed = status.failed_fencing(target);
    let mut events = status.fencing.iter().flatten();
    let pending = events.find(|event| event.target == *target && event.status == FenceStatus::Pending);
    if let Some(event) = pending.or(failed).filter(|event| event.action == UNFENCE)
        && context.node_state(target).is_up()
    {
        let finding = Unfencing::of(context.cluster, target).problem();
        return Some(raise(context.with_status_evidence(finding, event.description().as_str())));
    }
    if let Some(event) = pending {
        let (severity, details) = match (failed, &event.origin) {
            (Some(failed), _) => (Severity::Critical, format!("); last attempt {}", failed.outcome())),
            (None, Some(origin)) => (Severity::Warning, format!(", requested by {origin})")),
            (None, None) => (Severity::Warning, ")".to_owned()),
        };
        let title = format!("fencing of {target} pending ({}{details}", event.action);
        let finding = Finding::new(Rule::FencingPending, target, severity, title)
            .meaning("Resources of the node recover only after it")
            .help(fix!["wait; progress: ", argv!["stonith_admin", "--history", target, "--verbose"]]);
        let finding = failed.into_iter().fold(finding, |finding, failed| with_agent_lines(context, finding, failed));
        return Some(raise(context.with_status_evidence(finding, format!("{} pending", event.action))));
    }
    let failed = failed?;
    let why = failed.reason.as_ref().map_or_else(String::new, |why| format!(": {why}"));
    let is_up = context.node_state(target).is_up();
    let finding = if is_up && context.cluster.standing_fence_failure(target).is_some() {
        warning(Rule::FencingFailed, target, format!("the last fencing of {target} failed{why}"))
            .meaning("Until one succeeds, expect that its resources stay down if it is lost")
            .help(FenceObstacle::LastFailed.fix(target))
    } else if is_up {
        failed_earlier(target, &why)
    } else if status.member(target).is_none() {
        old_failure(target, &format!("{why}; the cluster has no such node"))
    } else if !context.node_state(target).is_unclean() {
        old_failure(target, &format!("{why}; the cluster does not wait for it"))
    } else {
        failed_now(target, &format!(" ({}){why}", failed.action))
    };
    let by = failed.delegate.as_ref().map_or_else(String::new, |by| format!(" by {by}"));
    let finding = with_agent_lines(context, finding, failed);
    Some(raise(context.with_status_evidence(finding, format!("{} failed{by}", failed.action))))
}

fn with_agent_lines(context: &RuleContext<'_>, finding: Finding, failed: &FenceEvent) -> Finding {
    let Some(node) = &failed.delegate else { return finding };
    let key = LogKey { subject: AgentSubject::Fencing(failed.target.clone()), node: node.clone() };
    let lines = context.cluster.quotation(&key, |run| run.end == RunEnd::Failed);
    with_quotes(context, finding, node, context.cluster.time_of_fencing(failed).unwrap_or(context.now), lines)
}

/// A fencing has failed, and its node is a member.
pub(super) fn failed_earlier(target: &NodeName, details: &str) -> Finding {
    old_failure(target, &format!("{details}; it is a member"))
}

fn old_failure(target: &NodeName, details: &str) -> Finding {
    info(Rule::FencingFailed, target, format!("earlier fencing of {target} failed{details}")).help(argv![
        "stonith_admin",
        "--cleanup",
        "--history",
        target
    ])
}

/// A fencing has failed, and its node is still missing.
pub(super) fn failed_now(target: &NodeName, details: &str) -> Finding {
    critical(Rule::FencingFailed, target, format!("fencing of {target} failed{details}"))
        .meaning("Resources of the node recover only after fencing")
        .steps(manual_fencing_steps(target))
}
