//! The output of one run of `crm_simulate` → a `Simulation`.

use std::collections::{BTreeMap, BTreeSet};

use hatui_parsers::{ParseError, crm_mon, simulate};

use super::after;
use crate::model::{
    Change, ChangeKind, NodeName, NodeScore, ResourceId, Score, SimulatedStatus, SimulatedStep, Simulation, Text,
};
use crate::observe::pacemaker;
use crate::secrets::cleaned_status;

/// The primitive of an instance: `store` for `store:1`.
pub(super) fn base(id: &str) -> ResourceId {
    match id.rsplit_once(':') {
        Some((name, number)) if !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit()) => {
            ResourceId::new(name)
        }
        _ => ResourceId::new(id),
    }
}

/// The nodes and resources in the output of `crm_mon` for the copy.
pub(super) fn read_state(output: &[u8]) -> Result<Option<SimulatedStatus>, ParseError> {
    // The errors of the parser quote the document.
    let cleaned = cleaned_status(output);
    let status = crm_mon::parse(&cleaned)?.cluster().map(pacemaker::status);
    Ok(status.map(|status| SimulatedStatus { members: status.members, resources: status.resources }))
}

/// `state` replaces the one that only XML has: before the plan in the mode `brief`, else after it.
pub(super) fn read_plan(
    output: &[u8],
    mode: Option<&str>,
    state: Option<SimulatedStatus>,
) -> Result<Simulation, String> {
    let is_brief = mode == Some("brief");
    let parsed = if is_brief { simulate::parse_with_initial_status(output) } else { simulate::parse(output) };
    let found = parsed.map_err(|error| error.to_string())?;
    // The rest of the plan would look like all of it.
    if let Some(line) = found.unread.first() {
        return Err(Text::foreign(line).to_string());
    }

    let mut result = simulation(&found, mode);
    result.after = result.after.or(state);
    match (&mut result.after, &result.changes) {
        (Some(status), Some(changes)) if is_brief => after::apply(status, changes),
        (status, None) if is_brief => *status = None,
        _ => {}
    }
    Ok(result)
}

/// Converts the output of `crm_simulate` in the given mode. Only the mode `simulate` prints the resulting state.
fn simulation(found: &simulate::Simulation<'_>, mode: Option<&str>) -> Simulation {
    let mut result = Simulation { status_stays: mode != Some("simulate"), ..Simulation::default() };
    if let Some(status) = &found.status {
        result.troubles.extend(status.errors.iter().map(|error| Text::foreign(error)));
    }
    result.changes = found.plan().map(|plan| {
        let mut changes = Vec::new();
        for action in plan {
            match action {
                simulate::Action::Node(action) => {
                    let Some(node) = &action.node else { continue };
                    // `Fence (reboot)`
                    let task = match action.task.as_deref() {
                        Some("Shutdown") => Text::new("shutdown"),
                        Some(task) => Text::from(task.replacen("Fence", "fencing", 1)),
                        None => Text::new("unknown action"),
                    };
                    let reason = action.reason.as_ref().map(|reason| Text::new(reason));
                    result.nodes.push((NodeName::new(node), task, reason));
                }
                simulate::Action::Resource(action) => changes.extend(change(action)),
            }
        }
        changes
    });
    result.steps = found.transition.as_ref().map(|steps| steps.iter().filter_map(step).collect());
    if let Some((changes, steps)) = result.changes.as_mut().zip(result.steps.as_ref()) {
        add_unlisted_stops(changes, steps);
    }
    result.scores = found.scores.as_deref().map(scores);
    result.after = found.revised.as_ref().map(|after| SimulatedStatus {
        members: after.nodes.iter().flatten().filter_map(pacemaker::member).collect(),
        resources: after.resources.iter().flatten().filter_map(pacemaker::item).collect(),
    });
    result
}

/// Of a resource that is active on several nodes, the summary of a plan names only one. Its operations have the others.
fn add_unlisted_stops(changes: &mut Vec<Change>, steps: &[SimulatedStep]) {
    let instances = |wanted: &str| -> BTreeSet<_> {
        let own = steps.iter().filter_map(|step| match step {
            SimulatedStep::Operation { task, resource, node: Some(node), .. } if *task == wanted => {
                Some((resource.clone(), node.clone()))
            }
            _ => None,
        });
        own.collect()
    };
    let (mut stops, starts) = (instances("stop"), instances("start"));
    for change in changes.iter() {
        if let Some(node) = change.from.as_ref().or(change.to.as_ref()) {
            stops.remove(&(change.resource.clone(), node.clone()));
        }
    }

    for instance in stops {
        let restarts = starts.contains(&instance);
        let (resource, node) = instance;
        changes.push(Change {
            kind: if restarts { ChangeKind::Restart } else { ChangeKind::Stop },
            resource,
            to: restarts.then(|| node.clone()),
            from: Some(node),
            roles: None,
            reason: None,
            blocked: false,
        });
    }
}

/// The last printed score of each instance; of several instances, the highest.
fn scores(found: &[simulate::NodeScore<'_>]) -> Vec<NodeScore> {
    let mut last: BTreeMap<(&str, &str, bool), Score> = BTreeMap::new();
    for entry in found {
        if let (Some(resource), Some(node), Some(score)) =
            (entry.resource.as_deref(), entry.node.as_deref(), entry.score)
        {
            last.insert((resource, node, entry.promotion), Score::new(score));
        }
    }
    let mut highest: BTreeMap<(ResourceId, NodeName, bool), Score> = BTreeMap::new();
    for ((resource, node, promotion), score) in last {
        let kept = highest.entry((base(resource), NodeName::new(node), promotion)).or_insert(score);
        *kept = score.max(*kept);
    }
    let node_score = |((resource, node, promotion), score)| NodeScore { resource, node, score, promotion };
    highest.into_iter().map(node_score).collect()
}

fn change(action: &simulate::ResourceAction<'_>) -> Option<Change> {
    let kind = action.action.as_deref()?.into();
    let node = |name: Option<&str>| name.map(NodeName::new);
    let roles = action.role.as_deref().zip(action.next_role.as_deref());
    Some(Change {
        kind,
        resource: base(action.resource.as_ref()?),
        from: node(action.from()),
        to: node(action.to()),
        roles: roles.map(|(before, after)| (before.into(), after.into())),
        reason: action.reason.as_ref().map(|reason| Text::new(reason)),
        blocked: action.is_blocked(),
    })
}

fn step(step: &simulate::Step<'_>) -> Option<SimulatedStep> {
    match step {
        simulate::Step::Resource { resource, operation, node, interval_ms } => Some(SimulatedStep::Operation {
            task: Text::new(operation.as_ref()?),
            resource: base(resource.as_ref()?),
            node: node.as_ref().map(|node| NodeName::new(node)),
            interval_ms: interval_ms.unwrap_or(0),
        }),
        simulate::Step::Fencing { operation, target } => {
            let action = operation.as_deref().unwrap_or("fence");
            Some(SimulatedStep::Fence(Text::new(action), NodeName::new(target.as_ref()?)))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn planned_fencing_is_found_and_an_unfencing_is_none() {
        let output = include_str!(
            "../../../../../parsers/fixtures/pacemaker-2.1.5-simulated/node-fails-and-is-fenced/crm_simulate.xml"
        );
        let fencing = read_plan(output.as_bytes(), None, None).unwrap();
        assert_eq!(fencing.fenced_nodes().collect::<Vec<_>>(), [&NodeName::new("node-3")]);
        let unfencing = read_plan(output.replace("(reboot)", "(on)").as_bytes(), None, None).unwrap();
        assert_eq!(unfencing.fenced_nodes().count(), 0);
    }
}
