//! Simulations in short form.
//!
//! A stage is a list of changes, `; ` between them: `move web-ip ha-node-1 ha-node-2`, `stop web-ip ha-node-1`,
//! `promote store ha-node-2`, `fence ha-node-1`, with ` blocked` or ` because WORDS` at the end. `nothing`: no changes.
//! `untold`: no plan.
//! A stage that starts with `only ` has changes but no resulting state. `may WEB, ` enables the resource WEB before the
//! stage.

use hatui_model::model::{
    Change, ChangeKind, Item, NodeName, PreviewOutput, Primitive, ResourceId, Role, SimulatedStatus, Simulation, Text,
};

use crate::support::world::World;

fn change(text: &str) -> Change {
    let (text, reason) = match text.split_once(" because ") {
        Some((text, reason)) => (text, Some(Text::new(reason))),
        None => (text, None),
    };
    let (text, blocked) = text.strip_suffix(" blocked").map_or((text, false), |text| (text, true));
    let text: Vec<&str> = text.split(' ').collect();
    let [kind, resource, nodes @ ..] = text.as_slice() else { panic!("no change: {text:?}") };
    let kind = match *kind {
        "start" => ChangeKind::Start,
        "stop" => ChangeKind::Stop,
        "move" => ChangeKind::Move,
        "restart" => ChangeKind::Restart,
        "recover" => ChangeKind::Recover,
        "promote" => ChangeKind::Promote,
        "demote" => ChangeKind::Demote,
        other => panic!("no change: {other}"),
    };
    let node = |at: usize| nodes.get(at).map(|name| NodeName::new(name));
    let (from, to) = if kind == ChangeKind::Start { (None, node(0)) } else { (node(0), node(1).or_else(|| node(0))) };
    let to = if kind == ChangeKind::Stop { None } else { to };
    Change { kind, resource: ResourceId::new(resource), from, to, roles: None, reason, blocked }
}

fn instances<'a>(item: &'a mut Item, found: &mut Vec<&'a mut Primitive>) {
    match item {
        Item::Primitive(primitive) => found.push(primitive),
        Item::Group(group) => found.extend(&mut group.members),
        Item::Clone(set) => set.instances.iter_mut().for_each(|instance| instances(instance, found)),
        Item::Bundle(_) => {}
    }
}

/// Applies a change to the resources.
fn apply_change(resources: &mut [Item], change: &Change) {
    if change.blocked {
        return;
    }
    let mut all = Vec::new();
    for item in resources.iter_mut() {
        instances(item, &mut all);
    }
    all.retain(|primitive| primitive.id == change.resource);
    let to = change.to.clone();
    let at = all.iter().position(|primitive| match &change.from {
        Some(from) => primitive.on.contains(from),
        None => primitive.on.is_empty(),
    });
    let Some(primitive) = at.map(|at| &mut *all[at]) else { return };
    match change.kind {
        ChangeKind::Promote => primitive.role = Role::Promoted,
        ChangeKind::Demote => primitive.role = Role::Unpromoted,
        _ => {
            primitive.role = if to.is_some() { Role::Started } else { Role::Stopped };
            primitive.on = to.into_iter().collect();
        }
    }
}

/// Enables a resource.
fn enable(resources: &mut [Item], id: &str) {
    let mut all = Vec::new();
    for item in resources.iter_mut() {
        instances(item, &mut all);
    }
    all.into_iter().filter(|primitive| primitive.id.as_str() == id).for_each(|primitive| primitive.target = None);
}

/// The output of the preview program for these stages, from the current state of the resources.
pub(crate) fn preview_output(stages: &str, world: &World) -> PreviewOutput {
    let revision = world.nodes.values().map(|data| data.cib).max();
    let mut resources = world.situation().cluster.state().status.as_ref().expect("a status").resources.clone();
    let mut output = PreviewOutput { revision, ..PreviewOutput::default() };
    if let Some(why) = stages.strip_prefix("failed: ") {
        output.failed = Some(Text::new(why));
        return output;
    }
    for stage in stages.split(" | ") {
        let only = stage.strip_prefix("only ");
        let mut simulation = Simulation { status_stays: only.is_some(), ..Simulation::default() };
        let stage = only.unwrap_or(stage);
        if stage != "untold" {
            let mut changes = Vec::new();
            let stage =
                stage.strip_prefix("may ").and_then(|rest| rest.split_once(", ")).map_or(stage, |(id, rest)| {
                    enable(&mut resources, id);
                    rest
                });
            for item in stage.split("; ").filter(|item| *item != "nothing") {
                if let Some(node) = item.strip_prefix("fence ") {
                    simulation.nodes.push((NodeName::new(node), Text::new("fencing (reboot)"), None));
                } else {
                    changes.push(change(item));
                }
            }
            if only.is_none() {
                for change in &changes {
                    apply_change(&mut resources, change);
                }
                simulation.after = Some(SimulatedStatus { members: Vec::new(), resources: resources.clone() });
            }
            simulation.changes = Some(changes);
        }
        output.simulations.push(simulation);
    }
    output
}
