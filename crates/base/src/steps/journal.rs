//! The journal of a run, and how an interrupted run resumes from it.

use core::time::Duration;

use serde::{Deserialize, Serialize};

use super::run::TrackedStep;
use super::{Run, RunStep, RunTag, StepStage, UnsureCause};
use crate::wire::Stamp;

/// A line of the journal. A step is identified by its description.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "record", rename_all = "kebab-case")]
pub enum JournalRecord {
    /// A step is about to start.
    Begins {
        /// The step.
        step: String,
        /// The time, in microseconds since 1970.
        at: u64,
        /// Whether its effect existed before.
        held_before: bool,
    },
    /// The step took effect, and its wait ended.
    Done {
        /// The step.
        step: String,
    },
    /// The step has no effect: it did not take effect, or was undone.
    Gone {
        /// The step.
        step: String,
    },
}

impl<J: Clone> Run<J> {
    /// Resumes an interrupted run from its journal. A step that may have run is checked first, and repeated only if it did not
    /// take effect. If an undo was interrupted, only that is finished.
    pub fn resume(steps: Vec<RunStep<J>>, journal: &[JournalRecord], now: Stamp) -> Self {
        let mut run = Self::new(steps);
        for record in journal {
            let (JournalRecord::Begins { step: description, .. }
            | JournalRecord::Done { step: description }
            | JournalRecord::Gone { step: description }) = record;
            let Some(part) = run.parts.iter_mut().find(|part| part.step.description == *description) else {
                if let JournalRecord::Begins { .. } = record {
                    run.notes.push(format!("unknown step in the journal: \"{description}\""));
                }
                continue;
            };
            match record {
                JournalRecord::Begins { at, held_before, .. } => {
                    let left = part.step.deadline.saturating_sub(now.since(Stamp::from_micros(*at)));
                    let under_way = if part.step.lingers { left } else { Duration::ZERO };
                    part.begin(*held_before);
                    part.stage =
                        StepStage::unsure(RunTag(0), now, "hatui ended".to_owned(), UnsureCause::CutOff, under_way);
                }
                JournalRecord::Done { .. } => part.succeed(),
                JournalRecord::Gone { .. } if part.stage == StepStage::Over => part.needs_undo = false,
                JournalRecord::Gone { .. } => *part = TrackedStep::new(part.step.clone()),
            }
        }
        let is_early = |(at, part): (usize, &TrackedStep<J>)| {
            part.step.undoes.is_some() && part.has_begun() && !run.is_unblocked(at)
        };
        if run.parts.iter().enumerate().any(is_early) {
            run.failed = Some("hatui ended during the undo: start again".to_owned());
        }
        run
    }
}
