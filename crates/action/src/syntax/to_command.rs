//! Intents → typed commands.

use super::parse;
use crate::action::intent::Intent;
use crate::model::units::joined;
use crate::situation::Situation;
use crate::situation::operands::{ActionTarget, FenceAction, ResyncAtStop, StackTask, Switch};

/// The command for an intent; `None`: no command means it in this situation.
pub fn to_command(intent: &Intent, situation: Situation<'_>) -> Option<String> {
    // No command sets these target roles. Each allows the promotion, as a clone without a target role does.
    if let Intent::PutBack { resource, role: Some(role) } = intent
        && ["started", "promoted", "master"].contains(&role.to_lowercase().as_str())
    {
        return to_command(&Intent::PutBack { resource: resource.clone(), role: None }, situation);
    }
    let command = spell(intent)?.trim_end().to_owned();
    // A name such as `on` would be read as a word of the command.
    (parse(&command, situation).as_ref() == Ok(intent)).then_some(command)
}

fn spell(intent: &Intent) -> Option<String> {
    Some(match intent {
        Intent::Move { resource, to, keep: false } => format!("resource move {resource} {to}"),
        Intent::Move { resource, to, keep: true } => format!("resource move-with-constraint {resource} {to}"),
        Intent::Standby(nodes, Switch::On) => format!("node standby {}", joined(nodes, " ")),
        Intent::Standby(nodes, Switch::Off) => format!("node online {}", joined(nodes, " ")),
        Intent::Fence(node, FenceAction::Confirm) => format!("stonith confirm {node}"),
        Intent::Fence(node, action) => format!("node fence {node} {}", action.word()),
        Intent::Maintenance(targets, switch) => maintenance(targets, *switch),
        Intent::Cleanup(targets) => format!("resource cleanup {}", operands(targets.first()?)),
        Intent::Refresh(target) => format!("resource refresh {}", operands(target)),
        Intent::Start(resource) => format!("resource start {resource}"),
        Intent::Stop(resource) => format!("resource stop {resource}"),
        Intent::Restart(resource) => format!("resource restart {resource}"),
        Intent::Demote(resource) => format!("resource demote {resource}"),
        Intent::PutBack { resource, .. } => format!("resource promote {resource}"),
        Intent::Manage(resource, Switch::On) => format!("resource manage {resource}"),
        Intent::Manage(resource, Switch::Off) => format!("resource unmanage {resource}"),
        Intent::Ban { resource, node, promoted_only: false } => format!("resource ban {resource} {node}"),
        Intent::Ban { resource, node, promoted_only: true } => format!("resource ban {resource} {node} --promoted"),
        Intent::Clear(ids) => format!("constraint remove {}", joined(ids, " ")),
        Intent::Drbd { resource, node, task } => format!("drbd {} {resource} {node}", task.word()),
        Intent::Resolve { resource, keep, snapshot: true } => format!("drbd resolve {resource} --keep {keep}"),
        Intent::Resolve { resource, keep, .. } => format!("drbd resolve {resource} --keep {keep} --no-snapshot"),
        Intent::Stack(StackTask::StopAll(ResyncAtStop::Await)) => "cluster stop".to_owned(),
        Intent::Stack(StackTask::StopAll(ResyncAtStop::Interrupt)) => "cluster stop --no-wait".to_owned(),
        Intent::Stack(StackTask::Stop(node)) => format!("cluster stop {node}"),
        Intent::Stack(StackTask::Start(nodes)) => format!("cluster start {}", joined(nodes, " ")),
        Intent::Stack(StackTask::Survive(node)) => format!("cluster survive {node}"),
        Intent::Edit(_) | Intent::Vacate { .. } => return None,
    })
}

fn maintenance(targets: &[ActionTarget], switch: Switch) -> String {
    let state = if switch == Switch::On { "on" } else { "off" };
    match targets {
        [ActionTarget::Cluster] => format!("cluster maintenance {state}"),
        [ActionTarget::Resource(resource)] => format!("resource maintenance {resource} {state}"),
        nodes if switch == Switch::On => format!("node maintenance {}", joined(nodes, " ")),
        nodes => format!("node ready {}", joined(nodes, " ")),
    }
}

fn operands(target: &ActionTarget) -> String {
    match target {
        ActionTarget::Cluster => String::new(),
        ActionTarget::Node(_) | ActionTarget::Resource(_) => target.to_string(),
        ActionTarget::ResourceOn(resource, node) => format!("{resource} {node}"),
    }
}
