//! The frame `graph` of the preview program → what each planned action waits for.

use std::collections::BTreeMap;

use hatui_parsers::frame::{Bounds, Item as FrameItem, Nonce, WatchFrames};
use hatui_parsers::graph::{self, GraphLabel, GraphLine};

use crate::model::{NodeName, PlannedAction, SimulatedStep, Text, TransitionGraph};

/// The first graph in the output of the program; `None`: it has none.
pub fn read_graph(nonce: &str, output: &[u8]) -> Option<TransitionGraph> {
    let mut frames = WatchFrames::new(&Nonce::new(nonce).ok()?, Bounds::default());
    frames.push(output);
    loop {
        if let FrameItem::Frame(frame) = frames.next()?
            && frame.kind.as_str() == "graph"
        {
            return Some(transition(&String::from_utf8_lossy(frame.payload.as_deref()?)));
        }
    }
}

fn transition(text: &str) -> TransitionGraph {
    let mut positions = BTreeMap::new();
    let mut actions: Vec<PlannedAction> = Vec::new();
    for line in text.lines().filter_map(graph::line) {
        match line {
            GraphLine::Action { label, is_runnable, is_pseudo } => {
                positions.insert(label, actions.len());
                let step = graph::label(label).filter(|_| !is_pseudo).map(step);
                actions.push(PlannedAction { step, is_runnable, inputs: Vec::new() });
            }
            GraphLine::Edge { first, then } => {
                if let Some(action) = positions.get(then).and_then(|position| actions.get_mut(*position)) {
                    action.inputs.extend(positions.get(first));
                }
            }
        }
    }
    TransitionGraph { actions }
}

fn step(label: GraphLabel<'_>) -> SimulatedStep {
    match label {
        GraphLabel::Fencing { action, target } => SimulatedStep::Fence(Text::new(action), NodeName::new(target)),
        GraphLabel::Operation { resource, task, interval_ms, node } => SimulatedStep::Operation {
            task: Text::new(task),
            resource: super::base(resource),
            node: Some(NodeName::new(node)),
            interval_ms,
        },
    }
}
