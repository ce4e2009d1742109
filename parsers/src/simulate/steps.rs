//! `transition`: the simulated steps of a plan, in order.

use crate::xml::{Element, Fault, Text};

/// A step, without pseudo actions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Step<'a> {
    /// `rsc_action`: an operation of an agent.
    Resource {
        /// The resource; without `:N` for an anonymous clone.
        resource: Option<Text<'a>>,
        /// The operation, such as `start`, `monitor` (a probe, or recurring), `notify` or `migrate_to`.
        operation: Option<Text<'a>>,
        /// The node.
        node: Option<Text<'a>>,
        /// Its interval, in ms; `None`: it runs once.
        interval_ms: Option<u64>,
    },
    /// `fencing_action`.
    Fencing {
        /// `reboot`, `off` or `on`.
        operation: Option<Text<'a>>,
        /// The node to be fenced.
        target: Option<Text<'a>>,
    },
}

pub(super) fn steps<'a>(e: Element<'_, 'a>) -> Result<Vec<Step<'a>>, Fault> {
    e.children().filter(|e| matches!(e.name(), "rsc_action" | "fencing_action")).map(step).collect()
}

fn step<'a>(e: Element<'_, 'a>) -> Result<Step<'a>, Fault> {
    if e.name() == "fencing_action" {
        return Ok(Step::Fencing { operation: e.text("op"), target: e.text("target") });
    }
    Ok(Step::Resource {
        resource: e.text("resource"),
        operation: e.text("op"),
        node: e.text("node"),
        interval_ms: e.milliseconds("interval")?,
    })
}

/// Parses a step of the text output: `Resource action: web monitor=10000 on n1`, `Fencing n2 (reboot)`. `None`: another line.
pub(super) fn line(body: &str) -> Option<Step<'_>> {
    match body.split_whitespace().collect::<Vec<_>>()[..] {
        ["Resource", "action:", resource, task, "on", node] => {
            let (operation, interval) = task.split_once('=').unwrap_or((task, ""));
            Some(Step::Resource {
                resource: Some(resource.into()),
                operation: Some(operation.into()),
                node: Some(node.into()),
                interval_ms: interval.parse().ok(),
            })
        }
        ["Fencing", target, operation] => Some(Step::Fencing {
            operation: Some(operation.trim_matches(['(', ')']).into()),
            target: Some(target.into()),
        }),
        _ => None,
    }
}
