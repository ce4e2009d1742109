//! What the verdict says when a plan for the stack has ended, or was cancelled.

use super::{ActionPlan, Expect, Intent, ResyncAtStop, Situation, StackState, StackTask, list, resync, survive};
use crate::model::phrases::FIX;
use crate::model::{Fix, NodeName, Remedy, fix, own};
use crate::situation::remark::RemarkKind;

/// What is still wrong after a start. That is no plain success, even if the preview has said so.
pub(in crate::action) fn shortfalls(plan: &ActionPlan, situation: Situation<'_>) -> Vec<String> {
    if !plan.intent.starts_stack() {
        return Vec::new();
    }
    let down = situation.services_down().filter(|down| !down.is_empty());
    let mut shortfalls = Vec::from_iter(down.map(|down| format!("still down: {}", list(&down))));
    // The plan has compared the disks. DRBD reports a split brain only when the copies meet, which can be after this verdict.
    for remark in &plan.remarks {
        if let (RemarkKind::SplitBrain { fix }, _) | (RemarkKind::KeptOut, Some(fix)) = (&remark.kind, &remark.fix) {
            shortfalls.push(format!("{}; {FIX} {}", remark.text, situation.cluster.render(fix)));
        }
    }
    shortfalls
}

/// The result of a cancel after the first step; `None`: the action is not for the stack. Only hatui stops: Pacemaker carries out
/// what it has begun.
pub(in crate::action) fn cancel_result(intent: &Intent) -> Option<String> {
    let Intent::Stack(task) = intent else { return None };
    let (state, again) = match task {
        StackTask::StopAll(at_stop) => {
            let stop = if *at_stop == ResyncAtStop::Interrupt {
                own!["cluster", "stop", "--no-wait"]
            } else {
                own!["cluster", "stop"]
            };
            ("services may stop and stay down, and it is not safe to power off".to_owned(), stop)
        }
        StackTask::Stop(node) => {
            (format!("{node} still leaves the cluster, and is not safe to power off"), own!["cluster", "stop", node])
        }
        StackTask::Start(nodes) => (
            "started daemons keep running, and services may start or stay down".to_owned(),
            Remedy::on_nodes("start", nodes.iter().map(NodeName::as_str)),
        ),
        StackTask::Survive(node) => (
            "what is forced stays forced, and services may start; keep the other nodes off".to_owned(),
            Remedy::SurviveOn(node.clone()),
        ),
    };
    let back = match task {
        StackTask::StopAll(_) => fix!["; to run them again: ", Remedy::StartCluster],
        StackTask::Stop(node) => fix!["; to bring it back: ", own!["cluster", "start", node]],
        StackTask::Start(_) | StackTask::Survive(_) => Fix::default(),
    };
    Some(format!("nothing is undone: {state}; to continue: {}{back}", Fix::from(again)))
}

/// What the operator can do after a plan has succeeded.
pub(in crate::action) fn closing_notes(plan: &ActionPlan, situation: Situation<'_>) -> Vec<String> {
    let states =
        || plan.expected.iter().filter_map(|expect| if let Expect::Stack(state) = expect { Some(state) } else { None });
    match &plan.intent {
        Intent::Stack(StackTask::StopAll(_) | StackTask::Stop(_)) => {
            let copies = states().filter_map(|state| match state {
                StackState::CopiesEqual(_) => Some(state.description()),
                StackState::CopiesRead(name) => Some(resync::after_stop(name, situation)),
                _ => None,
            });
            let stopped =
                states().filter_map(|state| if let StackState::Corosync(node, _) = state { Some(node) } else { None });
            copies.chain([format!("safe to power off: {}", list(&stopped.collect::<Vec<_>>()))]).collect()
        }
        Intent::Stack(StackTask::Survive(_)) => {
            survive::next_steps(situation).iter().map(|step| situation.cluster.render(step)).collect()
        }
        _ => Vec::new(),
    }
}
