//! Pacemaker's messages about a transition: its trigger, the scheduler's findings and plan, and the results.

use super::fencing::fencing_planned;
use super::wording::{Parts, Wording, echo, means, notable, parts, routine, trouble};
use super::{AbortTrigger, Meaning, PlanLine, PlannedVerb, TroubleTopic};

pub(super) const CONTROLLER: &[Wording] = &[
    means("Requesting local execution of % operation for % on %", |[task, resource, node, ..]| {
        Some(Meaning::Requested { task, resource, node })
    }),
    means("Result of % operation for % on %: ~", |[task, resource, node, result, _]| {
        Some(Meaning::Result { task, resource, node, result: without_number(result) })
    }),
    // Before 1.1.15.
    means("Operation %: ~ (node=%,", |[key, result, node, ..]| result_on(key, node, result)),
    means("Operation %: ~ (node=", |[key, result, ..]| local_result(key, result)),
    means("Operation % (node=%, ~) ~", |[key, node, _, result, _]| result_on(key, node, result)),
    means("LRM operation % (~) ~", |[key, _, result, ..]| local_result(key, result)),
    // 1.1 prints no number.
    means("Transition~ aborted: ~", |[_, reason, ..]| Some(aborted(reason, None))),
    means("Transition~ aborted by ~", |[_, rest, ..]| {
        rest.rsplit_once(": ").map(|(change, reason)| aborted(reason, Some(change)))
    }),
    means("Cluster Recheck Timer ~just popped", |_| Some(Meaning::RecheckTimer)),
    means("PEngine Recheck Timer ~just popped", |_| Some(Meaning::RecheckTimer)),
    means("State transition S_IDLE ~input=I_PE_CALC cause=C_TIMER_POPPED", |_| Some(Meaning::RecheckTimer)),
    // The transition engine removes the resources that were deleted from the configuration.
    means("Removing resource % ~for %", |[resource, _, client, ..]| {
        (client != "tengine").then_some(Meaning::HistoryErased(resource))
    }),
    trouble(TroubleTopic::Load, "High CPU load detected"),
    trouble(TroubleTopic::Load, "High CIB load detected"),
    // A probe that finds a resource is a mismatch too.
    routine("Action % (%_monitor_0) on % failed"),
    routine("Transition % action % (%_monitor_0 on "),
    means("Action % (%) on % failed (target: % vs. ~)", |[_, key, node, _, result]| action_failed(key, node, result)),
    means("Transition % action ~(% on %): expected ~", |[_, _, key, node, results]| {
        action_failed(key, node, results.split_once(" but got ")?.1.trim_matches('\''))
    }),
    means("Initiating % operation % ~on %", |[_, key, _, node, _]| initiated(key, node)),
    means("Initiating action %: % % on %", |[_, _, key, node, _]| initiated(key, node)),
    means("Transition % (~, Pending=0, Fired=", |_| Some(Meaning::TransitionEnded)),
    means("Updating failcount for % on % after failed %: %", |[resource, node, task, result, _]| {
        Some(Meaning::ActionFailed { task, resource, node, result })
    }),
];

pub(super) const EXECUTOR: &[Wording] = &[
    means("%:%:stderr [ ocf-exit-reason:~ ]", exit_reason),
    means("%[%] error output [ ocf-exit-reason:~ ]", exit_reason),
    means("% process (PID %) timed out", timed_out),
    means("%[%] timed out after ", timed_out),
    means("%:% - timed out after ", timed_out),
];

pub(super) const SCHEDULER: &[Wording] = &[
    means("Calculated transition ~saving inputs in %", saved),
    means("Calculated Transition %: %", saved),
    means("Transition ~PEngine Input stored in: %", saved),
    routine("Calculated transition "),
    means("* % ~", |[verb, rest, ..]| planned(verb, rest)),
    means("Actions: % ~", |[verb, rest, ..]| planned(verb, rest)),
    // Earlier versions of 1.1 print no star.
    means("Start ~", |[rest, ..]| planned("Start", rest)),
    means("Stop ~", |[rest, ..]| planned("Stop", rest)),
    means("Move ~", |[rest, ..]| planned("Move", rest)),
    means("Migrate ~", |[rest, ..]| planned("Migrate", rest)),
    means("Recover ~", |[rest, ..]| planned("Recover", rest)),
    means("Restart ~", |[rest, ..]| planned("Restart", rest)),
    means("Promote ~", |[rest, ..]| planned("Promote", rest)),
    means("Demote ~", |[rest, ..]| planned("Demote", rest)),
    // A cleanup of a connection logs this. If the fencing is not revoked, further lines follow.
    routine("~(fencing will be revoked if "),
    means("% node % will be fenced~", |[_, target, reason, ..]| Some(will_be_fenced(target, reason))),
    means("Node % will be fenced~", |[target, reason, ..]| Some(will_be_fenced(target, reason))),
    means("Scheduling shutdown of node %", |[node, ..]| Some(Meaning::ShutdownOf(node))),
    means("Scheduling Node % for shutdown", |[node, ..]| Some(Meaning::ShutdownOf(node))),
    means("Clearing failure of % on % because it expired", |[resource, node, ..]| {
        Some(Meaning::FailureExpired { resource, node })
    }),
    means("Forcing % away from % after ", |[resource, node, ..]| Some(Meaning::ThresholdReached { resource, node })),
    means("% cannot run on % due to reaching migration threshold", |[resource, node, ..]| {
        Some(Meaning::ThresholdReached { resource, node })
    }),
    means("Resource % ~is active on % nodes", |[resource, ..]| Some(Meaning::ActiveTwice(resource))),
    means("% resource % ~ active on % nodes", |[_, resource, ..]| Some(Meaning::ActiveTwice(resource))),
    notable("Cannot fence unclean nodes until quorum"),
    notable("Unclean nodes will not be fenced until quorum"),
    echo("Preventing % from re"),
    notable("Forcing restart of "),
    notable("Forcing recovery of "),
    notable("Node % is unclean but cannot be fenced"),
    means("Unexpected result (~) was recorded for % of % on %", |[result, task, resource, node, _]| {
        Some(failure_recorded([task, resource, node, result, ""]))
    }),
    means("Processing failed % of % on %: ~", |parts| Some(failure_recorded(parts))),
    means("Processing failed op % for % on %: ~", |parts| Some(failure_recorded(parts))),
    echo("Processing failed "),
    echo("Node % is unclean"),
    echo("% is unclean"),
    echo("Marking node % unclean"),
    means("Scheduling Node % for STONITH", |[target, ..]| Some(Meaning::FencingPlanned { target, reason: None })),
    means("Scheduling node % for fencing", |[target, ..]| Some(Meaning::FencingPlanned { target, reason: None })),
    routine("~ is unrunnable ("),
    // These continue the message before them.
    echo("Resource start-up disabled since no "),
    routine("Either configure some or disable "),
    routine("NOTE: Clusters with shared data need "),
    routine("See http"),
];

pub(super) const ATTRIBUTES: &[Wording] = &[
    means("Setting %[%]~: ~ -> ~", attribute_set),
    means("Node % state is now member", |[node, ..]| (node != "(null)").then_some(Meaning::PeerStarted(node))),
];

/// In 1.1 and early versions of 2.0, a result is `7 (not running)`.
fn without_number(result: &str) -> &str {
    let numbered = result.split_once(" (").filter(|(number, _)| number.parse::<u8>().is_ok());
    numbered.and_then(|(_, name)| name.strip_suffix(')')).unwrap_or(result)
}

/// `RESOURCE_TASK_INTERVAL`. A notification has the key of the operation that it announces, with an infix.
struct OperationKey<'a> {
    task: &'a str,
    resource: &'a str,
}

impl<'a> OperationKey<'a> {
    fn of(key: &'a str) -> Option<Self> {
        let (operation, interval) = key.rsplit_once('_')?;
        let long_task = ["_migrate_to", "_migrate_from"].iter().find_map(|task| operation.strip_suffix(task));
        let resource = long_task.or_else(|| Some(operation.rsplit_once('_')?.0))?;
        let task = operation.get(resource.len() + 1..)?;
        let task = if task == "monitor" && interval == "0" { "probe" } else { task };
        let is_notification = resource.ends_with("_pre_notify") || resource.ends_with("_post_notify");
        (!is_notification).then_some(Self { task, resource })
    }
}

fn initiated<'a>(key: &'a str, node: &'a str) -> Option<Meaning<'a>> {
    let OperationKey { task, resource } = OperationKey::of(key)?;
    let is_step = matches!(task, "start" | "stop" | "promote" | "demote" | "monitor");
    is_step.then_some(Meaning::Initiated { task, resource, node })
}

fn exit_reason([key, _, reason, ..]: Parts<'_>) -> Option<Meaning<'_>> {
    OperationKey::of(key).map(|key| Meaning::ExitReason { resource: key.resource, reason })
}

fn timed_out([key, ..]: Parts<'_>) -> Option<Meaning<'_>> {
    OperationKey::of(key).map(|OperationKey { task, resource }| Meaning::TimedOut { task, resource })
}

fn local_result<'a>(key: &'a str, result: &'a str) -> Option<Meaning<'a>> {
    OperationKey::of(key).map(|OperationKey { task, resource }| Meaning::LocalResult { task, resource, result })
}

fn result_on<'a>(key: &'a str, node: &'a str, result: &'a str) -> Option<Meaning<'a>> {
    OperationKey::of(key).map(|OperationKey { task, resource }| Meaning::Result { task, resource, node, result })
}

fn action_failed<'a>(key: &'a str, node: &'a str, result: &'a str) -> Option<Meaning<'a>> {
    OperationKey::of(key).map(|OperationKey { task, resource }| Meaning::ActionFailed { task, resource, node, result })
}

fn failure_recorded([task, resource, node, result, _]: Parts<'_>) -> Meaning<'_> {
    Meaning::FailureRecorded { task, resource, node, result, is_recent: false }
}

fn aborted<'a>(reason: &'a str, change: Option<&'a str>) -> Meaning<'a> {
    let reason = reason.split(" (").next().unwrap_or(reason);
    let trigger = match reason {
        _ if change.is_some_and(|change| change.contains(" shutdown=")) => AbortTrigger::Shutdown,
        _ if reason.starts_with("Transient attribute") => AbortTrigger::Attribute,
        _ if reason.starts_with("Ticket attribute") => AbortTrigger::Ticket,
        _ if reason.ends_with(" node integrated") => AbortTrigger::Membership,
        "Configuration change" | "Non-status change" | "Non-status-only change" => AbortTrigger::Configuration,
        // Each join replaces the whole history of a node, whereas a cleanup names a resource or an operation.
        "Resource state removal" if change.is_some_and(|change| change.contains("of lrm[")) => AbortTrigger::Membership,
        "Resource state removal" | "Resource operation removal" | "Resource op removal" | "Shutdown lock cleared" => {
            AbortTrigger::HistoryErased
        }
        "Event failed"
        | "Change in recurring result"
        | "Old event"
        | "Foreign event"
        | "Unexpected event"
        | "Unknown event"
        | "Bad event"
        | "Inactive graph"
        | "Action lost" => AbortTrigger::OperationResult,
        "Node join" | "Node failure" | "Node state removal" | "Peer Halt" => AbortTrigger::Membership,
        "Quorum gained" | "Quorum lost" => AbortTrigger::Quorum,
        "Stonith failed" | "External Fencing Operation" => AbortTrigger::Fencing,
        "Node pending timed out" => AbortTrigger::Timer,
        _ => AbortTrigger::Other,
    };
    Meaning::Aborted { trigger, reason, change }
}

fn saved([number, path, ..]: Parts<'_>) -> Option<Meaning<'_>> {
    let transition = number.split([' ', ',', ':']).next()?.parse().ok();
    Some(Meaning::Saved { transition, file: path.rsplit('/').next()? })
}

fn will_be_fenced<'a>(target: &'a str, reason: &'a str) -> Meaning<'a> {
    Meaning::WillBeFenced { target, reason: reason.trim_start_matches([':', ' ']) }
}

fn planned<'a>(verb: &str, rest: &'a str) -> Option<Meaning<'a>> {
    const ROLES: [&str; 6] = ["Stopped", "Started", "Promoted", "Unpromoted", "Master", "Slave"];
    if verb == "Fence" {
        let [action, target, reason, ..] = parts("(%) % '~'", rest)?;
        return fencing_planned(action, target, Some(reason));
    }
    let [resource, places, remark, ..] = parts("~(~)~", rest)?;
    // rsyslog prints a tab as `#011`.
    let resource = Some(resource.trim().trim_end_matches("#011")).filter(|name| !name.contains(' '))?;
    let verb = match verb {
        "Start" => PlannedVerb::Start,
        "Stop" => PlannedVerb::Stop,
        "Move" => PlannedVerb::Move,
        "Migrate" => PlannedVerb::Migrate,
        "Recover" => PlannedVerb::Recover,
        "Restart" | "Re-promote" => PlannedVerb::Restart,
        "Reload" => PlannedVerb::Reload,
        "Promote" => PlannedVerb::Promote,
        "Demote" => PlannedVerb::Demote,
        _ => return None,
    };
    let mut nodes =
        places.trim_end_matches(" - blocked").split_whitespace().filter(|word| *word != "->" && !ROLES.contains(word));
    let first = nodes.next()?;
    let is_stopped = verb == PlannedVerb::Start || places.trim_start().starts_with("Stopped ");
    let remark = remark.trim();
    Some(Meaning::Planned(PlanLine {
        verb,
        resource,
        from: (!is_stopped).then_some(first),
        to: (verb != PlannedVerb::Stop).then_some(nodes.next().unwrap_or(first)),
        reason: remark.trim_end_matches(" (blocked)").strip_prefix("due to "),
        is_blocked: places.ends_with(" - blocked") || remark == "blocked" || remark.ends_with("(blocked)"),
        is_promoted: matches!(places.split_whitespace().next(), Some("Promoted" | "Master")),
    }))
}

fn attribute_set([name, node, _, from, to]: Parts<'_>) -> Option<Meaning<'_>> {
    // Early versions of 2.0 name the sender before the bar.
    let to = attribute_value(to.rsplit_once(" from ").map_or(to, |(value, _)| value));
    if name == "shutdown" {
        return to.filter(|time| *time != "0").map(|_| Meaning::ShutdownOf(node));
    }
    if name == "#attrd-protocol" {
        return to.map(|_| Meaning::PeerStarted(node));
    }
    let is_bookkeeping = ["fail-count-", "last-failure-", "#feature-set", "#attrd-", "#node-unfenced", "#digests-"]
        .iter()
        .any(|prefix| name.starts_with(prefix));
    (!is_bookkeeping).then_some(Meaning::AttributeSet { name, node, from: attribute_value(from), to })
}

fn attribute_value(text: &str) -> Option<&str> {
    Some(text).filter(|text| !matches!(*text, "(unset)" | "(null)"))
}
