//! An action in words: as an order, in progress, and in the past.

use super::Intent;
use crate::situation::operands::{DrbdTask, FenceAction, ResyncAtStop, StackTask, Switch, list};

/// The form in which an action is named.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Tense {
    /// `move web to ha-node-2`. Files and JSON have this form.
    Order,
    /// `moving web to ha-node-2`.
    Progress,
    /// `moved web to ha-node-2`, only for an action that is done.
    Past,
}

impl Tense {
    fn pick<T>(self, order: T, progress: T, past: T) -> T {
        match self {
            Self::Order => order,
            Self::Progress => progress,
            Self::Past => past,
        }
    }
}

impl Intent {
    /// The action as an order: `move web to ha-node-2`.
    pub fn title(&self) -> String {
        self.phrase(Tense::Order)
    }

    /// The action in one of its forms.
    pub fn phrase(&self, tense: Tense) -> String {
        let verb = |order: &'static str, progress, past| tense.pick(order, progress, past);
        let (moves, removes) = (verb("move", "moving", "moved"), verb("remove", "removing", "removed"));
        let (starts, stops) = (verb("start", "starting", "started"), verb("stop", "stopping", "stopped"));
        let (ends, keeps) = (verb("end", "ending", "ended"), verb("keep", "keeping", "kept"));
        match self {
            Self::Move { resource, to, keep: false } => format!("{moves} {resource} to {to}"),
            Self::Move { resource, to, keep: true } => format!("{moves} {resource} to {to} and {keeps} the constraint"),
            Self::Standby(nodes, Switch::On) if tense == Tense::Order => format!("standby {}", list(nodes)),
            Self::Standby(nodes, Switch::On) => format!("{} {} in standby", verb("put", "putting", "put"), list(nodes)),
            Self::Standby(nodes, Switch::Off) => format!("{ends} standby of {}", list(nodes)),
            Self::Fence(node, FenceAction::Confirm) => {
                format!("{} that {node} is powered off", verb("confirm", "confirming", "confirmed"))
            }
            Self::Fence(node, FenceAction::On) => format!("{} on {node}", verb("power", "powering", "powered")),
            Self::Fence(node, action) => format!("{} {node} ({})", verb("fence", "fencing", "fenced"), action.word()),
            Self::Maintenance(targets, Switch::On) => format!("{starts} maintenance of {}", list(targets)),
            Self::Maintenance(targets, Switch::Off) => format!("{ends} maintenance of {}", list(targets)),
            Self::Cleanup(targets) => {
                format!("{} up failures of {}", verb("clean", "cleaning", "cleaned"), list(targets))
            }
            Self::Refresh(target) => format!("{} {target}", verb("refresh", "refreshing", "refreshed")),
            Self::Start(resource) => format!("{starts} {resource}"),
            Self::Stop(resource) => format!("{stops} {resource}"),
            Self::Restart(resource) => format!("re{starts} {resource}"),
            Self::Demote(resource) => format!("{} {resource}", verb("demote", "demoting", "demoted")),
            Self::PutBack { resource, role: None } => format!("{removes} target-role of {resource}"),
            Self::PutBack { resource, role: Some(role) } => {
                format!("{} target-role of {resource} back to {role}", verb("set", "setting", "set"))
            }
            Self::Manage(resource, Switch::On) => format!("{} {resource}", verb("manage", "managing", "managed")),
            Self::Manage(resource, Switch::Off) => {
                format!("{} {resource}", verb("unmanage", "unmanaging", "unmanaged"))
            }
            Self::Ban { resource, node, promoted_only } => {
                let role = if *promoted_only { " (Promoted)" } else { "" };
                format!("{} {resource}{role} from {node}", verb("ban", "banning", "banned"))
            }
            Self::Vacate { node, services } => format!("{moves} {} off {node}", list(services)),
            Self::Clear(ids) if ids.is_empty() => format!("{removes} left-over constraints"),
            Self::Clear(ids) => format!("{removes} constraint {}", list(ids)),
            Self::Drbd { resource, node, task } => format!("{} {resource} on {node}", drbd_verb(*task, tense)),
            Self::Resolve { resource, keep, .. } => format!("{ends} the split brain of {resource}, {keeps} {keep}"),
            Self::Stack(StackTask::StopAll(ResyncAtStop::Await)) => format!("{stops} the whole cluster"),
            Self::Stack(StackTask::StopAll(ResyncAtStop::Interrupt)) => format!("{stops} the whole cluster at once"),
            Self::Stack(StackTask::Stop(node)) => format!("{stops} the cluster stack on {node}"),
            Self::Stack(StackTask::Start(nodes)) if nodes.is_empty() => format!("{starts} the whole cluster"),
            Self::Stack(StackTask::Start(nodes)) => format!("{starts} the cluster stack on {}", list(nodes)),
            Self::Stack(StackTask::Survive(node)) if tense == Tense::Order => {
                format!("run the cluster on {node} alone")
            }
            // The plan takes all nodes that are left, and the intent names one.
            Self::Stack(StackTask::Survive(_)) => format!("{starts} the cluster without the dead nodes"),
            // The title is the user's own command.
            Self::Edit(edit) => format!("{}{}", verb("", "applying ", "applied "), edit.title),
        }
    }
}

/// The order is the command, as in the palette.
fn drbd_verb(task: DrbdTask, tense: Tense) -> String {
    let (progress, past) = match task {
        DrbdTask::Connect => ("connecting", "connected"),
        DrbdTask::Disconnect => ("disconnecting", "disconnected"),
        DrbdTask::Primary => ("promoting", "promoted"),
        DrbdTask::Secondary => ("demoting", "demoted"),
        DrbdTask::PauseSync => ("pausing the resync of", "paused the resync of"),
        DrbdTask::ResumeSync => ("resuming the resync of", "resumed the resync of"),
        DrbdTask::Verify => ("verifying", "verified"),
        DrbdTask::Invalidate => ("invalidating", "invalidated"),
        DrbdTask::Attach => ("attaching", "attached"),
        DrbdTask::Resize => ("resizing", "resized"),
        DrbdTask::FirstSync => ("running the initial sync of", "ran the initial sync of"),
    };
    tense.pick(format!("drbd {}", task.word()), progress.to_owned(), past.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{DrbdName, NodeName, ResourceId};

    #[test]
    fn an_action_has_an_order_a_progress_and_a_past() {
        let (node, web) = (NodeName::new("n1"), ResourceId::new("web"));
        for (intent, forms) in [
            (
                Intent::Move { resource: web.clone(), to: node.clone(), keep: false },
                ["move web to n1", "moving web to n1", "moved web to n1"],
            ),
            (Intent::Restart(web), ["restart web", "restarting web", "restarted web"]),
            (
                Intent::Standby(vec![node.clone()], Switch::On),
                ["standby n1", "putting n1 in standby", "put n1 in standby"],
            ),
            (Intent::Fence(node.clone(), FenceAction::Off), ["fence n1 (off)", "fencing n1 (off)", "fenced n1 (off)"]),
            (
                Intent::Drbd { resource: DrbdName::new("r0"), node, task: DrbdTask::Attach },
                ["drbd attach r0 on n1", "attaching r0 on n1", "attached r0 on n1"],
            ),
        ] {
            assert_eq!([Tense::Order, Tense::Progress, Tense::Past].map(|tense| intent.phrase(tense)), forms);
        }
    }
}
