//! The triggers, findings and plans of transitions.

use hatui_parsers::cib::is_secret;
use hatui_parsers::history::meaning::{Meaning, PlanLine, WarningKind};

use super::super::occurrence::{AttributeWrite, OccurrenceKind, PlannedAction, SchedulingNews};
use super::{LogReader, MOST_NEIGHBOURS};
use crate::model::{NodeName, Text};
use crate::observe::cleaned_text;

/// What the scheduler has found in this run and in the one before. It logs a finding for as long as that holds.
#[derive(Default)]
pub(super) struct SchedulerFindings<'a> {
    previous: Vec<Meaning<'a>>,
    current: Vec<Meaning<'a>>,
}

impl<'a> SchedulerFindings<'a> {
    /// Returns whether the finding is new.
    fn insert(&mut self, finding: Meaning<'a>) -> bool {
        if self.current.contains(&finding) {
            return false;
        }
        if self.current.len() < MOST_NEIGHBOURS {
            self.current.push(finding);
        }
        !self.previous.contains(&finding)
    }
}

impl<'a> LogReader<'a> {
    pub(super) fn read_scheduling(&mut self, meaning: Meaning<'a>) {
        let news = match meaning {
            Meaning::AttributeSet { name, node, from, to } => {
                return self.add(OccurrenceKind::AttributeSet(Box::new(AttributeWrite {
                    node: NodeName::new(node),
                    name: Text::new(name),
                    from: from.map(|value| public_value(name, value)),
                    to: to.map(|value| public_value(name, value)),
                })));
            }
            Meaning::Aborted { trigger, reason, change } => {
                SchedulingNews::Aborted { trigger, reason: cleaned_text(reason), change: change.map(public_change) }
            }
            Meaning::RecheckTimer => SchedulingNews::RecheckTimer,
            Meaning::HistoryErased(resource) => {
                SchedulingNews::FailureCleared { resource: primitive(resource), node: self.source.node.clone() }
            }
            Meaning::FailureExpired { resource, node } if self.findings.insert(meaning) => {
                SchedulingNews::FailureExpired { resource: primitive(resource), node: NodeName::new(node) }
            }
            Meaning::ThresholdReached { resource, node } if self.findings.insert(meaning) => {
                let text = format!("{resource} has reached its migration-threshold on {node}");
                self.add_remark("pacemaker-schedulerd", WarningKind::Echo, &text);
                SchedulingNews::ThresholdReached { resource: primitive(resource), node: NodeName::new(node) }
            }
            Meaning::ActiveTwice(resource) if self.findings.insert(meaning) => {
                SchedulingNews::ActiveTwice { resource: primitive(resource) }
            }
            Meaning::Planned(line) => SchedulingNews::Planned(Box::new(planned_action(line))),
            Meaning::Saved { transition, file } => {
                self.findings.previous = core::mem::take(&mut self.findings.current);
                SchedulingNews::Saved { transition, file: Text::new(file) }
            }
            _ => return,
        };
        self.add(OccurrenceKind::Scheduling(news));
    }
}

fn planned_action(line: PlanLine<'_>) -> PlannedAction {
    PlannedAction {
        verb: line.verb,
        resource: primitive(line.resource),
        from: line.from.map(NodeName::new),
        to: line.to.map(NodeName::new),
        reason: line.reason.map(Text::new),
        is_blocked: line.is_blocked,
        is_promoted: line.is_promoted,
        is_instance: line.resource.contains(':'),
    }
}

/// The resource of an instance such as `store:1`.
pub(super) fn primitive(instance: &str) -> Text {
    Text::new(instance.split(':').next().unwrap_or(instance))
}

fn public_value(name: &str, value: &str) -> Text {
    if is_secret(name) { Text::new("****") } else { cleaned_text(value) }
}

/// Pacemaker prints the value of a changed name-value pair without quotes, also that of a password.
fn public_change(change: &str) -> Text {
    match change.split_once('=').filter(|(pair, _)| pair.contains(" doing ") || pair.contains(", ")) {
        Some((pair, value)) => {
            Text::from(format!("{pair}={}", public_value(pair.rsplit(' ').next().unwrap_or(pair), value)))
        }
        None => Text::new(change),
    }
}
