//! Each run of the scheduler, with what its input and the log of the DC tell about it.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::causes::trigger_of;
use super::occurrence::{AbortTrigger, LoggedAction, NodeNews, Occurrence, OccurrenceKind, RecordName, SchedulingNews};
use super::story::IncidentKind;
use super::timeline::{MOST_COMPARED, SAME_TIME, SCHEDULER_DELAY};
use crate::model::NodeName;
use crate::wire::Stamp;

/// How long after its start a node learns of the members and attributes that were there before it.
const CATCHING_UP: Duration = Duration::from_secs(5);

#[derive(Default)]
pub(super) struct SchedulerRuns {
    /// Oldest first.
    pub(super) all: Vec<SchedulerRun>,
}

pub(super) struct SchedulerRun {
    pub(super) at: Stamp,
    pub(super) input: RecordName,
    /// Whether its input is among the records. A file with that name can be a later one.
    pub(super) has_input: bool,
    /// `None`: its input is missing, or is the first one.
    pub(super) comparison: Option<InputComparison>,
    pub(super) log: Option<RunLog>,
}

/// How an input differs from the last one before it in the records.
pub(super) struct InputComparison {
    pub(super) with: RecordName,
    pub(super) differences: Vec<Occurrence>,
    /// How many transitions have ordered the operations between the two.
    pub(super) transitions: usize,
}

/// What was logged since the run before.
#[derive(Default)]
pub(super) struct RunLog {
    pub(super) transition: Option<u32>,
    /// What can have led to the run.
    pub(super) triggers: Vec<Occurrence>,
    /// The kinds of triggers that the controller names as its reason.
    pub(super) reasons: Vec<AbortTrigger>,
    pub(super) plan: Vec<LoggedAction>,
}

/// The parts of the name `pe-input-12.bz2`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct InputNumber<'a> {
    pub(super) series: &'a str,
    pub(super) number: u32,
}

impl<'a> InputNumber<'a> {
    pub(super) fn of(input: &'a RecordName) -> Option<Self> {
        let stem = input.file.rsplit('/').next()?.split('.').next()?;
        stem.rsplit_once('-').and_then(|(series, number)| Some(Self { series, number: number.parse().ok()? }))
    }
}

/// An archive can have an input unpacked, under a name without `.bz2`.
pub(super) fn is_same_input(one: &RecordName, other: &RecordName) -> bool {
    one == other
        || (one.node == other.node && InputNumber::of(one).is_some_and(|own| Some(own) == InputNumber::of(other)))
}

/// Whether a node that has just started only logs what it has found in the cluster.
fn is_catching_up(trigger: &Occurrence, starts: &BTreeMap<&NodeName, Stamp>) -> bool {
    matches!(trigger.trigger_kind(), IncidentKind::NodeJoined | IncidentKind::AttributeChanged)
        && starts.get(&trigger.source.node).is_some_and(|start| trigger.at.since(*start) <= CATCHING_UP)
}

impl SchedulerRuns {
    pub(super) fn in_logs(occurrences: &[Occurrence]) -> Self {
        let mut all = Vec::new();
        let mut triggers = Vec::new();
        let mut logs: BTreeMap<&NodeName, RunLog> = BTreeMap::new();
        let mut starts = BTreeMap::new();
        for occurrence in occurrences {
            if let OccurrenceKind::Node(node, NodeNews::Started) = &occurrence.what {
                starts.insert(node, occurrence.at);
            }
            triggers.extend(trigger_of(occurrence).filter(|trigger| !is_catching_up(trigger, &starts)));
            let OccurrenceKind::Scheduling(news) = &occurrence.what else { continue };
            let log = logs.entry(&occurrence.source.node).or_default();
            match news {
                SchedulingNews::Aborted(trigger) => log.reasons.push(*trigger),
                SchedulingNews::Planned(action) => log.plan.push(LoggedAction::clone(action)),
                SchedulingNews::Saved { transition, file } => {
                    triggers.retain(|trigger| occurrence.at.since(trigger.at) <= SCHEDULER_DELAY);
                    // A node that joins logs all members and all attributes as new.
                    triggers.retain(|trigger| {
                        trigger.source.node == occurrence.source.node || trigger.trigger_kind().is_fault()
                    });
                    log.triggers = core::mem::take(&mut triggers);
                    log.transition = *transition;
                    all.push(SchedulerRun {
                        at: occurrence.earliest.unwrap_or(occurrence.at),
                        input: RecordName { node: occurrence.source.node.clone(), file: file.clone() },
                        has_input: false,
                        comparison: None,
                        log: Some(core::mem::take(log)),
                    });
                }
                _ => {}
            }
        }
        all.sort_by_key(|run| run.at);
        Self { all }
    }

    /// The runs up to a time.
    pub(super) fn until(&self, at: Stamp) -> &[SchedulerRun] {
        &self.all[..self.all.partition_point(|run| run.at <= at)]
    }

    /// The logged run that saved an input. It is logged at its end, and the input has the time of its start.
    fn logged(&self, saved: Stamp, input: &RecordName) -> Option<usize> {
        let first = self.until(saved.before(SAME_TIME)).len();
        let mut near = self.until(saved + Duration::from_secs(30))[first..].iter().take(MOST_COMPARED);
        near.position(|run| run.log.is_some() && is_same_input(&run.input, input)).map(|offset| first + offset)
    }

    pub(super) fn add_input(&mut self, at: Stamp, input: &RecordName, comparison: Option<InputComparison>) {
        self.set(self.logged(at, input), at, input, comparison);
    }

    /// When the scheduler ran again on an input; `None`: no log tells.
    pub(super) fn repeats_of(&self, saved: Stamp, input: &RecordName) -> Option<BTreeSet<Stamp>> {
        let later = &self.all[self.logged(saved, input)? + 1..];
        Some(later.iter().take_while(|run| is_same_input(&run.input, input)).map(|run| run.at).collect())
    }

    pub(super) fn add_repeat(&mut self, at: Stamp, input: &RecordName, differences: Vec<Occurrence>) {
        let last = self.until(at).len().checked_sub(1);
        let logged = last.filter(|last| self.all[*last].at == at && !self.all[*last].has_input);
        self.set(logged, at, input, Some(InputComparison { with: input.clone(), differences, transitions: 0 }));
    }

    fn set(&mut self, logged: Option<usize>, at: Stamp, input: &RecordName, comparison: Option<InputComparison>) {
        if let Some(position) = logged {
            self.all[position].has_input = true;
            self.all[position].comparison = comparison;
        } else {
            let run = SchedulerRun { at, input: input.clone(), has_input: true, comparison, log: None };
            self.all.insert(self.until(at).len(), run);
        }
    }

    /// How many inputs of its series are missing before a run, by their numbers since its node became the DC.
    pub(super) fn skipped_before(&self, position: usize) -> u32 {
        let run = &self.all[position];
        let Some(own) = InputNumber::of(&run.input) else { return 0 };
        let of_node =
            self.all[..position].iter().rev().take(MOST_COMPARED).take_while(|old| old.input.node == run.input.node);
        let last = of_node.filter_map(|old| InputNumber::of(&old.input)).find(|old| old.series == own.series);
        last.map_or(0, |last| own.number.saturating_sub(last.number).saturating_sub(1))
    }

    /// The comparison of a run, if it is with the run directly before it.
    pub(super) fn direct_comparison(&self, position: usize) -> Option<&InputComparison> {
        self.comparison_with_last_known(position)
            .filter(|_| self.skipped_before(position) == 0 && !self.follows_unknown_runs(position))
    }

    /// Whether the operations before a run show runs that the records lack, such as those of another DC.
    pub(super) fn follows_unknown_runs(&self, position: usize) -> bool {
        self.comparison_with_last_known(position).is_some_and(|comparison| comparison.transitions > 1)
    }

    fn comparison_with_last_known(&self, position: usize) -> Option<&InputComparison> {
        let before = &self.all[position.checked_sub(1)?];
        let comparison = self.all.get(position)?.comparison.as_ref()?;
        (before.has_input && is_same_input(&before.input, &comparison.with)).then_some(comparison)
    }
}
