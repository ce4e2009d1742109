//! The rounds of a forecast as steps of the preview program, and their results as one simulation.

use super::PlacedPrimitive;
use crate::model::tools::cib::CibXml;
use crate::model::{NodeName, ResourceId, Simulation};
use crate::situation::Situation;
use crate::situation::change::PreviewStep;
use crate::wire::Argv;

pub(crate) const QUORUM: &str = "--quorum";
pub(in crate::forecast) const NODE_FAIL: &str = "--node-fail";
pub(in crate::forecast) const NODE_DOWN: &str = "--node-down";
pub const NODE_UP: &str = "--node-up";

/// One run of the scheduler.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Round {
    pub(super) kind: RoundKind,
    /// The changes of the copy before it.
    pub(super) steps: Vec<PreviewStep>,
    /// The arguments of `crm_simulate`.
    pub(super) events: Vec<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RoundKind {
    /// It follows a command of the action.
    Requested,
    /// It follows from the round before.
    Reaction,
    /// It follows when the copies have caught up.
    Deferred,
}

impl RoundKind {
    /// The kind of a round that follows from one of this kind.
    pub(super) fn of_sequel(self) -> Self {
        if self == Self::Deferred { Self::Deferred } else { Self::Reaction }
    }
}

impl Round {
    pub(super) fn new(kind: RoundKind, steps: Vec<PreviewStep>) -> Self {
        Self { kind, steps, events: Vec::new() }
    }

    pub(super) fn requested_by(steps: &[PreviewStep]) -> Vec<Self> {
        let stages = steps.split_inclusive(|step| matches!(step, PreviewStep::Plan(_)));
        let rounds = stages.filter_map(|stage| {
            let (PreviewStep::Plan(events), before) = stage.split_last()? else { return None };
            Some(Self { kind: RoundKind::Requested, steps: before.to_vec(), events: events.clone() })
        });
        rounds.collect()
    }

    /// Whether the preview program runs it unasked, because the plan before was not the last.
    pub(super) fn is_repeat(&self) -> bool {
        self.kind != RoundKind::Requested && self.is_empty()
    }

    /// The nodes that follow this option among its events.
    pub(super) fn nodes_after(&self, option: &str) -> impl Iterator<Item = NodeName> {
        self.events.array_windows().filter(move |[own, _]| own == option).map(|[_, node]| NodeName::new(node))
    }

    pub(super) fn ends_quorum(&self) -> bool {
        self.events.array_windows().any(|[option, value]| option == QUORUM && value == "0")
    }

    /// Gives an operation its result: its task with its interval, such as `stop_0`.
    pub(super) fn inject(&mut self, instance: &PlacedPrimitive, operation: &str, exit_code: u8) {
        let PlacedPrimitive { resource, node } = instance;
        self.events.extend(["--op-inject".to_owned(), format!("{resource}_{operation}@{node}={exit_code}")]);
    }

    pub(super) fn is_empty(&self) -> bool {
        self.steps.is_empty() && self.events.is_empty()
    }
}

/// The steps of the preview program for these rounds.
pub(super) fn steps_of(rounds: &[Round]) -> Vec<PreviewStep> {
    let mut steps = Vec::new();
    for round in rounds.iter().filter(|round| !round.is_repeat()) {
        steps.extend(round.steps.iter().cloned());
        steps.push(PreviewStep::Plan(round.events.clone()));
    }
    steps
}

/// The rounds that the program has run for those that were asked for. `repeats`: the positions of those that it has added.
pub(super) fn with_repeats(asked: &[Round], repeats: &[usize]) -> Vec<Round> {
    let mut rounds = Vec::new();
    for round in asked.iter().filter(|round| !round.is_repeat()) {
        rounds.push(round.clone());
        while repeats.contains(&rounds.len()) {
            rounds.push(Round::new(round.kind.of_sequel(), Vec::new()));
        }
    }
    rounds
}

/// Sets a transient attribute of a node; `None`: the status lacks the id of that node.
pub(super) fn set_attribute(situation: Situation<'_>, node: &NodeName, name: &str, value: &str) -> Option<PreviewStep> {
    let id = node_id(situation, node)?;

    // With the id that Pacemaker gives it, the pair replaces the present value.
    let set = format!("status-{id}");
    let pair = pair(&id, name);
    let pairs =
        CibXml::with_id("instance_attributes", &set).child(pair.attribute("name", name).attribute("value", value));
    let state = CibXml::with_id("node_state", &id).child(CibXml::with_id("transient_attributes", &id).child(pairs));

    let command = Argv::new("cibadmin").args(["--modify", "--scope", "status", "--xml-text"]).arg(state.into_line());
    Some(PreviewStep::Try(command))
}

pub(super) fn delete_attribute(situation: Situation<'_>, node: &NodeName, name: &str) -> Option<PreviewStep> {
    let xml = pair(&node_id(situation, node)?, name).into_line();
    Some(PreviewStep::Try(Argv::new("cibadmin").args(["--delete", "--scope", "status", "--xml-text"]).arg(xml)))
}

/// The stage in which a member joins. With `--node-up`, `crm_simulate` would also make full members of the Remote nodes.
pub(in crate::forecast) fn join(situation: Situation<'_>, node: &NodeName) -> Vec<PreviewStep> {
    let Some(id) = node_id(situation, node) else {
        return vec![PreviewStep::Plan(vec![NODE_UP.to_owned(), node.to_string()])];
    };
    let state = CibXml::with_id("node_state", &id).attribute("in_ccm", "true").attribute("crmd", "online");
    let xml = state.attribute("join", "member").attribute("expected", "member").into_line();
    let command = Argv::new("cibadmin").args(["--modify", "--scope", "status", "--xml-text"]).arg(xml);
    vec![PreviewStep::Try(command), PreviewStep::Plan(Vec::new())]
}

fn node_id(situation: Situation<'_>, node: &NodeName) -> Option<String> {
    Some(if situation.is_member(node) { situation.member(node)?.id?.to_string() } else { node.to_string() })
}

fn pair(node_id: &str, name: &str) -> CibXml {
    CibXml::with_id("nvpair", &format!("status-{node_id}-{name}").replace(['#', ':'], "."))
}

/// Sets the promotion score of an instance.
pub(super) fn set_score(
    situation: Situation<'_>,
    id: &ResourceId,
    node: &NodeName,
    score: &str,
) -> Option<PreviewStep> {
    set_attribute(situation, node, &format!("master-{id}"), score)
}

/// Sets the fail count that a failed start leaves. Before Pacemaker 3, `--op-inject` would only count to 1.
pub(super) fn fail_start(situation: Situation<'_>, resource: &ResourceId, node: &NodeName) -> Option<PreviewStep> {
    set_attribute(situation, node, &format!("fail-count-{resource}#start_0"), "INFINITY")
}

/// Adds a later round to a simulation.
pub(super) fn append(simulation: &mut Simulation, next: Simulation) {
    if let Some(changes) = &mut simulation.changes {
        // What is still blocked is in the next plan again.
        changes.retain(|change| !change.blocked);
        changes.extend(next.changes.into_iter().flatten());
    }
    simulation.steps = simulation.steps.take().zip(next.steps).map(|(first, then)| [first, then].concat());
    simulation.nodes.extend(next.nodes);
    simulation.after = next.after;
    simulation.status_stays = next.status_stays;
}
