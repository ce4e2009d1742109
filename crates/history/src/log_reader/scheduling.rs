//! The triggers, findings and plans of transitions.

use hatui_parsers::history::meaning::{Meaning, PlanLine, WarningKind};

use super::super::changes::InputChange;
use super::super::inputs::{attribute_change, failure_expired};
use super::super::occurrence::{AbortTrigger, LoggedAction, OccurrenceKind, SchedulingNews};
use super::super::story::IncidentKind;
use super::{LogReader, MOST_NEIGHBOURS};
use crate::model::{LeftoverKind, NodeName, Text};
use crate::observe::shown_value;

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
        if let Some(change) = self.change_in(meaning) {
            self.add(OccurrenceKind::Scheduling(SchedulingNews::Trigger(change)));
        }
        let news = match meaning {
            Meaning::Aborted { trigger, .. } => SchedulingNews::Aborted(trigger),
            Meaning::ThresholdReached { resource, node } if self.findings.insert(meaning) => {
                let text = format!("{resource} has reached its migration-threshold on {node}");
                self.add_remark("pacemaker-schedulerd", WarningKind::Echo, &text);
                SchedulingNews::ThresholdReached { resource: primitive(resource), node: NodeName::new(node) }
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

    fn change_in(&mut self, meaning: Meaning<'a>) -> Option<InputChange> {
        Some(match meaning {
            Meaning::AttributeSet { name, node, to, .. } => {
                attribute_change(node, name, to.map(|value| shown_value(name, value)).as_deref())?
            }
            Meaning::Aborted { trigger: AbortTrigger::Configuration, change, .. } => {
                let detail = change.map_or_default(|change| format!(": {}", public_change(change)));
                let is_own = detail.contains("last-lrm-refresh")
                    || detail.split([' ', '.', '\'']).any(|id| LeftoverKind::of(id) == Some(LeftoverKind::DrbdHandler));
                let change = InputChange::of_configuration(format!("the configuration changed{detail}"));
                if is_own { change.by_cluster() } else { change }
            }
            Meaning::Aborted { trigger: AbortTrigger::Ticket, .. } => {
                InputChange::new(IncidentKind::TicketChanged, None, "a ticket was granted or revoked".to_owned())
            }
            Meaning::Planned(PlanLine { resource, reason: Some("resource definition change"), .. }) => {
                InputChange::of_configuration(format!("the definition of {} changed", primitive(resource)))
            }
            Meaning::RecheckTimer => {
                let text = "the recheck timer ran out, probably at the date of a rule".to_owned();
                InputChange::new(IncidentKind::DateReached, None, text).by_cluster()
            }
            Meaning::FailureExpired { resource, node } if self.findings.insert(meaning) => {
                failure_expired(&primitive(resource), node)
            }
            Meaning::HistoryErased(instance) => {
                let text = format!("{} was cleaned up on {}", primitive(instance), self.source.node);
                InputChange::new(IncidentKind::FailureCleared, Some(&primitive(instance)), text)
            }
            Meaning::ActiveTwice(instance) if self.findings.insert(meaning) => {
                let text = format!("{} was active on more than one node", primitive(instance));
                InputChange::new(IncidentKind::ActiveTwice, Some(&primitive(instance)), text)
            }
            _ => return None,
        })
    }
}

fn planned_action(line: PlanLine<'_>) -> LoggedAction {
    LoggedAction {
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

/// Pacemaker prints the value of a changed name-value pair without quotes, also that of a password.
fn public_change(change: &str) -> Text {
    match change.split_once('=').filter(|(pair, _)| pair.contains(" doing ") || pair.contains(", ")) {
        Some((pair, value)) => {
            Text::from(format!("{pair}={}", shown_value(pair.rsplit(' ').next().unwrap_or(pair), value)))
        }
        None => Text::new(change),
    }
}
