//! Fencing, and the manual confirmation that a node is off.

use core::time::Duration;

use super::super::danger::{Danger, Statement};
use super::{
    ActionPlan, ActionStep, Departure, Expect, Guard, NodeName, PlanDraft, PreviewRequest, Refusal, RemarkLevel, Undo,
    Votes, warn_of_copies,
};
use crate::forecast::whatif::{self};
use crate::model::FenceObstacle;
use crate::model::claim::Verdict;
use crate::model::tools::run_mark::RunKind;
use crate::model::{FactKey, Feed, FenceStatus, Fenceability, Fix, Freshness, NodeState, Remedy, fix, own};
use crate::situation::change::PreviewStep;
use crate::situation::command::native;
use crate::situation::operands::FenceAction;
use crate::situation::remark::{Consequence, Remark, RemarkMessage};

/// Fences a node.
pub(super) fn plan(mut draft: PlanDraft<'_>, node: &NodeName, action: FenceAction) -> Result<ActionPlan, Refusal> {
    let situation = draft.situation;
    draft.name = node.to_string();
    draft.danger = Danger::Name;
    draft.keys.extend(situation.disk_keys());
    draft.excluded_nodes = vec![node.clone()];
    let state = situation.state(node);
    let Some(state) = state else {
        draft.no_such_node(node);
        return draft.finish(Undo::No(String::new()));
    };
    if !situation.is_fresh() {
        draft.refuse("no current Pacemaker status", Fix::advice("wait until a node reports"));
    }
    if !situation.is_member(node) {
        draft.warn(format!("{node} is a remote or guest node: Pacemaker restarts it when its connection fails"));
    }
    if action == FenceAction::Confirm {
        return confirm(draft, node, state);
    }
    let options = situation.status().map(|status| &status.options);
    if options.and_then(|options| options.fencing_enabled) == Some(false) {
        let option = situation.cluster.option_name("stonith-enabled");
        draft.refuse(
            format!("fencing is disabled ({option}=false)"),
            Fix::advice(format!("power the node off by hand, or test the fence devices and set {option}=true")),
        );
    }
    check_devices(&mut draft, node);
    // The status can show a node as online for a while after it was powered off.
    if action == FenceAction::On && state.is_up() && situation.cluster.standing_fencing(node).is_none() {
        draft.refuse_needless(&format!("{node} is {}: already powered on", state.phrase()));
    }
    if is_fencing_pending(situation, node) {
        draft.warn(format!("fencing of {node} already pending"));
    }
    let others: Vec<&NodeName> = situation.available_nodes().into_iter().filter(|other| *other != node).collect();
    if action != FenceAction::On && others.is_empty() {
        draft.remark(
            RemarkLevel::Raise,
            format!("no other node can take over the resources of {node}"),
            situation.cluster.bring_online_first("another node"),
        );
    }
    if action != FenceAction::On {
        warn_if_online(&mut draft, node, action);
        warn_of_copies(&mut draft, node);
        let votes = Votes::without(situation, core::slice::from_ref(node));
        if situation.has_quorum() == Some(false) {
            draft.remark(
                RemarkLevel::Raise,
                "no quorum here: the other partition may run the services",
                fix!["first compare the nodes: ", Remedy::PerNodeView],
            );
        } else if votes.stops_recovery() && state.is_up() {
            draft.remark(
                RemarkLevel::Raise,
                "quorum lost without this node",
                situation.cluster.bring_online_first("more nodes"),
            );
        } else if votes.reason().level == Verdict::Unknown && state.is_up() && situation.is_member(node) {
            draft.note(format!("quorum without {node} not checked: {}", votes.why));
        }
        if matches!(state, NodeState::Offline | NodeState::OfflineStandby) {
            draft.warn(format!("{node} is already offline, and not UNCLEAN"));
        }
        if action == FenceAction::Off && situation.is_member(node) {
            draft.note(format!("{node} stays off until it is powered on"));
        }
    }
    let expect = Expect::Fenced(node.clone(), situation.last_switched(node));
    let limit = situation.fencing_limit();
    let description = match action {
        FenceAction::Reboot => format!("power-cycle {node}"),
        FenceAction::Off => format!("power {node} off"),
        _ => format!("power {node} on"),
    };
    let guard = Guard::Unchanged(draft.keys.clone());
    let fence = ActionStep::new(description, native::fence(node, action, limit), guard, vec![expect.clone()]);
    // With levels, Pacemaker gives each device a fifth more than the limit. At most four count: a BMC, two PDUs and SBD.
    let devices = situation.primitives().filter(|primitive| primitive.is_fence_device()).take(4);
    let longest = devices.map(|_| limit * 6 / 5).sum::<Duration>().max(limit);
    draft.steps.push(ActionStep { deadline: longest + Duration::from_secs(20), ..fence });
    let leaves = "fencing cannot be undone";
    let description = match action {
        FenceAction::On => format!("until the fencing history shows that {node} was powered on"),
        _ => format!("until {node} is fenced and its services are recovered"),
    };
    draft.wait(description, vec![expect.clone()], leaves);
    draft.expected.push(expect);
    draft.request = match action {
        FenceAction::On => PreviewRequest::None("no preview for powering a node on".to_owned()),
        _ => PreviewRequest::Copy(whatif::loss_steps(situation, core::slice::from_ref(node))),
    };
    let undo = match action {
        FenceAction::Off => Undo::By(super::Intent::Fence(node.clone(), FenceAction::On)),
        FenceAction::On => Undo::By(super::Intent::Fence(node.clone(), FenceAction::Off)),
        _ => Undo::No("data not yet written to disk is lost".to_owned()),
    };
    draft.finish(undo)
}

/// Warns if the node is online: it could be emptied and rebooted without fencing.
fn warn_if_online(draft: &mut PlanDraft<'_>, node: &NodeName, action: FenceAction) {
    let situation = draft.situation;
    if situation.state(node) != Some(NodeState::Online) {
        return;
    }
    let is_dc = situation.status().is_some_and(|status| status.dc.name() == Some(node));
    let dc = if is_dc { " and the DC" } else { "" };
    let then = if action == FenceAction::Off { "shut it down" } else { "reboot it" };
    let fix = fix!["to avoid cutting its power: ", own!["node", "standby", node], ", then ", then];
    draft.remark(RemarkLevel::Warn, format!("{node} is online{dc}, and gets no clean shutdown"), fix);
}

/// Warns if the last fencing of a node failed, with the reason.
fn warn_if_fencing_failed(draft: &mut PlanDraft<'_>, node: &NodeName) {
    let mut events = draft.situation.status().and_then(|status| status.fencing.as_ref()).into_iter().flatten();
    // Newest first.
    let Some(last) = events.find(|event| event.target == *node && event.status != FenceStatus::Pending) else { return };
    if last.status == FenceStatus::Failed {
        let why = last.reason.as_ref().map(ToString::to_string).or_else(|| failed_device(draft.situation, node));
        let why = why.unwrap_or_else(|| "cause unknown".to_owned());
        let fix = format!("check the fence device, then try again: fence {node}");
        draft.remark(RemarkLevel::Warn, format!("fencing of {node} failed: {why}"), Fix::advice(fix));
    }
}

/// The failure of the fence device for a node: the only one, or one with the name of the node in its own.
fn failed_device(situation: super::Situation<'_>, node: &NodeName) -> Option<String> {
    let devices: Vec<_> =
        situation.primitives().filter(|primitive| primitive.is_fence_device()).map(|primitive| &primitive.id).collect();
    let is_for_node = |id: &str| devices.len() == 1 || id.contains(node.as_str());
    let mut failures = situation.status()?.failures.iter().filter(|failure| devices.contains(&&failure.resource));
    let failure = failures.find(|failure| is_for_node(failure.resource.as_str()))?;
    Some(format!("fence device {} failed: {}", failure.resource, failure.summary()))
}

/// Checks the fence devices.
fn check_devices(draft: &mut PlanDraft<'_>, node: &NodeName) {
    let cluster = draft.situation.cluster;
    let by_watchdog = cluster.has_watchdog_fencing();
    let fenceability = cluster.fenceability(node, &[]);
    let is_possible = matches!(fenceability, Fenceability::Possible { .. });
    let devices: Vec<_> = draft.situation.primitives().filter(|primitive| primitive.is_fence_device()).collect();
    let enabled = |primitive: &&crate::model::Primitive| primitive.is_enabled();
    if by_watchdog {
        draft.note("watchdog fencing: the node resets itself");
    } else if devices.is_empty() {
        draft.refuse("no fence device configured", Fix::advice("configure one for each node"));
    } else if let (Some(first), None) = (devices.first(), devices.iter().copied().find(enabled)) {
        draft.refuse("all fence devices are disabled (target-role=Stopped)", own!["resource", "start", first.id]);
    } else if fenceability == Fenceability::Impossible(FenceObstacle::LastFailed) {
        draft.warn(format!("the last fencing of {node} failed"));
    } else if let Some(obstacle) = fenceability.device_obstacle() {
        let (message, fix) = (obstacle.description(node), obstacle.fix(node));
        if obstacle.reports_success() {
            draft.remark(RemarkLevel::Raise, message, Fix::advice(format!("turn {node} off by hand instead")));
        } else {
            draft.remark(RemarkLevel::Raise, format!("fencing would fail: {message}"), fix);
        }
    } else if !is_possible
        && !devices.iter().any(|device| device.failed != Some(true) && device.on.iter().any(|on| on != node))
    {
        draft.remark(
            RemarkLevel::Raise,
            format!("no working fence device on any node other than {node}: fencing may fail"),
            Fix::advice("check the fence devices first"),
        );
    }
    for device in cluster.device_states(node).unwrap_or_default() {
        if !device.is_sound() && !device.target.is_disabled {
            let level = if device.state.is_refuted() { RemarkLevel::Raise } else { RemarkLevel::Warn };
            draft.remark(level, device.description(), device.fix());
        }
    }
}

/// Whether fencing of the node is pending.
fn is_fencing_pending(situation: super::Situation<'_>, node: &NodeName) -> bool {
    situation.being_fenced().contains(&node)
}

/// The nodes that report `node` as a member of their Corosync now, itself left out; `None`: no other node reports its members.
fn nodes_reporting_member<'a>(situation: super::Situation<'a>, node: &NodeName) -> Option<Vec<&'a NodeName>> {
    let id = situation.member(node).and_then(|member| member.id);
    let views = situation.cluster.views().values();
    let fresh = views.filter(|view| view.feed_freshness(Feed::Corosync, situation.now) <= Freshness::Late);
    let others = fresh.filter_map(|view| Some((view.name()?, &view.quorum.as_ref()?.value)));
    let mut reports = others.filter(|(name, _)| *name != node).peekable();
    reports.peek()?;
    let listing = reports.filter(|(_, quorum)| {
        quorum.members.iter().any(|voter| voter.name == *node || (id.is_some() && Some(voter.id) == id))
    });
    Some(listing.map(|(name, _)| name).collect())
}

/// Confirms to the cluster that a node is powered off.
fn confirm(mut draft: PlanDraft<'_>, node: &NodeName, state: NodeState) -> Result<ActionPlan, Refusal> {
    draft.danger = Danger::Statement;
    draft.statement = Statement::SeenPoweredOff(node.clone());
    if !state.is_unclean() {
        draft.refuse_needless(&format!("{node} is {}: only an UNCLEAN node needs this", state.phrase()));
    } else if state != NodeState::UncleanOffline {
        draft.refuse(
            format!("{node} is {}: it may still run its resources", state.phrase()),
            Fix::advice(format!("fence {node}, or power it off and wait until it is UNCLEAN (offline)")),
        );
    }
    if draft.situation.is_member(node) {
        draft.keys.push(FactKey::Members);
        match nodes_reporting_member(draft.situation, node) {
            None => draft.refuse(
                "Corosync membership unknown",
                fix!["wait until a node reports it; see ", Remedy::Pane("nodes")],
            ),
            Some(reporters) if !reporters.is_empty() => draft.refuse(
                format!(
                    "{node} is still in the Corosync membership of {}",
                    crate::situation::operands::list(&reporters)
                ),
                Fix::advice(format!("fence {node}, or power it off and wait until it has left")),
            ),
            Some(_) => {}
        }
    }
    if is_fencing_pending(draft.situation, node) {
        draft.remark(
            RemarkLevel::Warn,
            format!("fencing of {node} already pending"),
            Fix::advice("wait until it is finished"),
        );
    }
    if draft.situation.cluster.state().node(node).is_some_and(|row| row.sight.is_fresh()) {
        draft.refuse(format!("{node} still reports to hatui: it is not powered off"), Fix::advice("fence it instead"));
    }
    draft.remark(
        RemarkLevel::Warn,
        RemarkMessage::lost_data(format!(
            "if {node} is still running, services would run on two nodes and destroy data"
        )),
        Fix::advice("check its power on site, or switch it off by hand"),
    );
    if draft.situation.has_quorum() == Some(false) {
        let message = "no quorum: the confirmation alone recovers no service";
        draft.remark(RemarkLevel::Warn, message, Fix::start_missing_nodes());
    }
    warn_if_fencing_failed(&mut draft, node);
    guard_against_drill(&mut draft, node);
    for copies in whatif::data::reasons_without(draft.situation, core::slice::from_ref(node), Departure::Loss) {
        // The preview warns about the others.
        if copies.level == Verdict::Healthy {
            draft.note(copies.description);
        }
    }
    let expect = Expect::NotUnclean(node.clone());
    let description = format!("confirm to the cluster that {node} is off");
    let argv = native::fence(node, FenceAction::Confirm, Duration::ZERO);
    draft.steps.push(ActionStep::new(description, argv, Guard::Unchanged(draft.keys.clone()), vec![expect.clone()]));
    draft.wait(format!("until {node} is no longer UNCLEAN"), vec![expect.clone()], "the cluster continues");
    draft.expected.push(expect);
    draft.request = PreviewRequest::Copy(vec![PreviewStep::Plan(vec!["--node-down".to_owned(), node.to_string()])]);
    draft.finish(Undo::No("the cluster recovers its services on other nodes at once".to_owned()))
}

/// A drill powers its node on if the fencing fails, so a look at the machine proves nothing for long. This is no refusal, because the
/// hatui of that drill may have died.
fn guard_against_drill(draft: &mut PlanDraft<'_>, node: &NodeName) {
    let Some(mark) = draft.situation.cluster.run_mark() else { return };
    let is_in_fault = mark.nodes.contains(node) && mark.turn.as_ref().is_some_and(|turn| turn.has_fencing);
    if mark.kind == Some(RunKind::Drill) && is_in_fault && !mark.has_stopped {
        let text = format!("a drill can power {node} on again at any moment");
        draft.remarks.push(Remark::of_consequence(Consequence::PowerOn(node.clone()), text).help(mark.way_on()));
    }
}
