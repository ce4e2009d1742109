//! The steps of a fencing. An excerpt can have only the lines that repeat its decision or its result.

use hatui_parsers::history::meaning::{Meaning, WarningKind};

use super::super::occurrence::{NodeNews, OccurrenceKind, program_of};
use super::super::timeline::{AT_ONCE, REACTION, SCHEDULER_DELAY};
use super::{FenceFailure, LogReader};
use crate::model::{NodeName, Text};
use crate::observe::messages::public_message;

impl LogReader<'_> {
    pub(super) fn read_fencing(&mut self, meaning: Meaning<'_>) {
        match meaning {
            Meaning::WillBeFenced { target, reason } => {
                self.add_news(
                    target,
                    NodeNews::WillBeFenced {
                        reason: Text::foreign(reason.trim_start_matches("because of ").trim_start_matches("because ")),
                    },
                );
            }
            Meaning::FenceAsked { target, client } => {
                self.add_news(target, NodeNews::FenceAsked { program: program_of(client) });
            }
            Meaning::FenceDevice(device) => drop(self.content.fence_devices.insert(Text::new(device))),
            Meaning::FenceAgent { target, device, failure } => {
                self.content.fence_devices.insert(Text::new(device));
                self.add_news(target, NodeNews::FenceAgent { device: Text::new(device), is_done: failure.is_none() });
                if let Some(failure) = failure {
                    self.add_remark("pacemaker-fenced", WarningKind::Unknown, &format!("{device} {failure}"));
                }
            }
            Meaning::Fenced { target, delegate, client, failure } => {
                self.add(OccurrenceKind::fenced(target, delegate, client, failure.is_none()));
                if let Some(failure) = failure {
                    let reason = public_message(failure);
                    self.content.fence_failures.push(FenceFailure {
                        at: self.at,
                        target: NodeName::new(target),
                        reason,
                    });
                    let text = format!("the fencing of {target} failed: {failure}");
                    self.add_remark("pacemaker-fenced", WarningKind::Unknown, &text);
                }
            }
            Meaning::FencingPlanned { target, reason } => self.read_planned_fencing(target, reason),
            Meaning::FencingReported { target, delegate, client, is_done } if !self.has_fencing_result(target) => {
                self.add(OccurrenceKind::fenced(target, delegate, client, is_done));
            }
            _ => {}
        }
    }

    fn has_fencing_result(&self, node: &str) -> bool {
        self.around(REACTION).any(|line| matches!(line, Meaning::Fenced { target, .. } if target == node))
    }

    fn read_planned_fencing(&mut self, node: &str, reason: Option<&str>) {
        let is_known = self.before(SCHEDULER_DELAY).any(|line| {
            matches!(line, Meaning::WillBeFenced { target, .. } | Meaning::FencingPlanned { target, .. } if target == node)
        });
        if is_known {
            return;
        }
        let later = self.after(AT_ONCE).find_map(|line| match line {
            Meaning::FencingPlanned { target, reason } if target == node => reason,
            _ => None,
        });
        let reason = Text::foreign(reason.or(later).unwrap_or("the log has no reason"));
        self.add_news(node, NodeNews::WillBeFenced { reason });
    }
}
