//! The output of the preview program → the model's types.

mod after;
pub(super) mod graph;

use core::time::Duration;
use std::collections::BTreeMap;

use hatui_parsers::frame::{Bounds, Item as FrameItem, Nonce, WatchFrames};
use hatui_parsers::simulate;

use super::cleaned_text;
use super::errors::read_permission_hint;
use super::sources::{program, tool_path};
use super::{pacemaker, read_cib, skeleton};
use crate::model::{
    Change, NodeName, NodeScore, PreviewOutput, ResourceId, Score, SimulatedStatus, SimulatedStep, Simulation, Text,
};
use crate::wire::Argv;

/// The timeout of the whole program on the node.
pub const PREVIEW_LIMIT: Duration = Duration::from_mins(1);

/// The command that runs the preview program `text` with these items.
pub fn preview_argv(text: &'static str, nonce: &str, sudo: bool, items: &[String]) -> Argv {
    preview_argv_within(PREVIEW_LIMIT, text, nonce, sudo, items)
}

/// That command with another timeout. The node needs its own, because it may not notice a lost connection.
pub(crate) fn preview_argv_within(
    limit: Duration,
    text: &'static str,
    nonce: &str,
    sudo: bool,
    items: &[String],
) -> Argv {
    let sudo = if sudo { "sudo" } else { "-" };
    let limit = limit.as_secs().max(1).to_string();
    let shell = tool_path("timeout").arg(limit).arg("sh");
    program(shell, "hatui-preview", text.len(), text).arg(nonce).arg(sudo).args(items.iter().cloned())
}

/// Reads the whole output of the program. `ended`: its exit, if it failed. `nonce`: the one given to the program; with an
/// invalid one, the output is ignored.
pub fn read_preview(nonce: &str, output: &[u8], ended: Option<&str>) -> PreviewOutput {
    let mut preview = PreviewOutput::default();
    let Ok(nonce) = Nonce::new(nonce) else {
        preview.failed = Some(Text::from(ended.unwrap_or("not started")));
        return preview;
    };
    let mut done = false;
    let fail = |preview: &mut PreviewOutput, message: String| {
        preview.failed.get_or_insert_with(|| Text::from(message));
    };
    let mut frames = WatchFrames::new(&nonce, Bounds::default());
    frames.push(output);
    while let Some(item) = frames.next() {
        let frame = match item {
            FrameItem::Frame(frame) => frame,
            FrameItem::Raw(_) => continue,
            FrameItem::Error(error) => {
                fail(&mut preview, format!("unreadable output: {error}"));
                continue;
            }
        };
        let payload = frame.payload.as_deref().unwrap_or_default();
        let (rc, message) = (frame.number("rc").unwrap_or(-1), || cleaned_text(&String::from_utf8_lossy(payload)));
        match (frame.kind.as_str(), rc) {
            ("cib", 0) => match read_cib(payload) {
                Ok(document) => {
                    preview.revision = document.version();
                    preview.skeleton = skeleton::of(document.configuration());
                }
                Err(error) => fail(&mut preview, format!("unreadable CIB: {error}")),
            },
            ("cib", _) => {
                let (stderr, fix) = (message(), read_permission_hint(payload));
                fail(&mut preview, format!("cibadmin could not read the CIB (exit {rc}): {stderr}{fix}"));
            }
            // Only the program of release 0.2.0 and before sends this frame.
            ("skeleton", _) => match skeleton::read(payload) {
                Ok(found) => preview.skeleton = found,
                Err(error) => fail(&mut preview, format!("unreadable configuration: {error}")),
            },
            ("tried", 0) => {}
            ("tried", _) => fail(&mut preview, format!("change failed on the copy (exit {rc}): {}", message())),
            ("plan", 0) => match read_plan(payload, frame.text("how")) {
                Ok(found) => preview.simulations.push(found),
                Err(error) => fail(&mut preview, format!("unreadable output of crm_simulate: {error}")),
            },
            ("plan", _) => fail(&mut preview, format!("crm_simulate failed (exit {rc}): {}", message())),
            ("bye", _) => done = true,
            _ => {}
        }
    }
    if !done {
        fail(&mut preview, ended.map_or_else(|| "the preview program ended early".to_owned(), ToOwned::to_owned));
    }
    preview
}

/// The primitive of an instance: `store` for `store:1`.
fn base(id: &str) -> ResourceId {
    match id.rsplit_once(':') {
        Some((name, number)) if !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit()) => {
            ResourceId::new(name)
        }
        _ => ResourceId::new(id),
    }
}

fn read_plan(output: &[u8], mode: Option<&str>) -> Result<Simulation, hatui_parsers::ParseError> {
    if mode != Some("brief") {
        return Ok(simulation(&simulate::parse(output)?, mode));
    }
    let mut result = simulation(&simulate::parse_with_initial_status(output)?, mode);
    match (&mut result.after, &result.changes) {
        (Some(status), Some(changes)) => after::apply(status, changes),
        (status, _) => *status = None,
    }
    Ok(result)
}

/// Converts the output of `crm_simulate` in the given mode. Only the mode `simulate` prints the resulting state.
fn simulation(found: &simulate::Simulation<'_>, mode: Option<&str>) -> Simulation {
    let mut result = Simulation { status_stays: mode != Some("simulate"), ..Simulation::default() };
    if mode == Some("text") {
        result.troubles.push(Text::new("this version of crm_simulate prints only text: resulting state unknown"));
    }
    if let Some(status) = &found.status {
        result.troubles.extend(status.errors.iter().map(|error| cleaned_text(error)));
    }
    result.troubles.extend(found.unread.iter().map(|line| cleaned_text(line)));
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
    result.scores = found.scores.as_deref().map(scores);
    result.after = found.revised.as_ref().map(|after| SimulatedStatus {
        members: after.nodes.iter().flatten().filter_map(pacemaker::member).collect(),
        resources: after.resources.iter().flatten().filter_map(pacemaker::item).collect(),
    });
    result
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
        let output =
            include_str!("../../parsers/fixtures/pacemaker-2.1.5-simulated/node-fails-and-is-fenced/crm_simulate.xml");
        let fencing = read_plan(output.as_bytes(), None).unwrap();
        assert_eq!(fencing.fenced_nodes().collect::<Vec<_>>(), [&NodeName::new("node-3")]);
        let unfencing = read_plan(output.replace("(reboot)", "(on)").as_bytes(), None).unwrap();
        assert_eq!(unfencing.fenced_nodes().count(), 0);
    }
}
