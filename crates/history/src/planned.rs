//! The incidents of drills and rolling runs. Each scheduler input holds the mark of a run, so its turns have the nodes' times.

use core::time::Duration;

use super::downtime::NEVER;
use super::story::IncidentKind;
use super::{Incident, TimeSpan};
use crate::model::Text;
use crate::model::tools::run_mark::{LONGEST_PAUSE, RunKind, RunMark, TURN_LIMIT};
use crate::model::units::joined;
use crate::wire::Stamp;

/// An input has the time of its file, in seconds, and the first step follows at once.
const INPUT_DELAY: Duration = Duration::from_secs(2);

/// The turn of a run in which an incident began.
#[derive(Debug, Clone)]
pub struct IncidentRun {
    pub kind: RunKind,
    /// `USER@HOST`.
    pub by: Text,
    /// Why the incident is unplanned all the same; `None`: it is planned.
    pub deviation: Option<String>,
}

#[derive(Debug)]
struct PastTurn {
    mark: RunMark,
    span: TimeSpan,
    has_stopped: bool,
}

/// Oldest first.
#[derive(Debug, Default)]
pub(super) struct PastTurns(Vec<PastTurn>);

impl IncidentRun {
    /// `drill by root@desk`.
    pub(super) fn name(&self) -> String {
        format!("{} by {}", self.kind.noun(), self.by)
    }
}

impl Incident {
    pub fn is_planned(&self) -> bool {
        self.cause.run.as_ref().is_some_and(|run| run.deviation.is_none())
    }
}

impl PastTurn {
    fn deviation(&self, incident: &Incident) -> Option<String> {
        // A mark without a turn does not say what its drill causes.
        let (turn, is_drill) = (self.mark.turn.as_ref(), self.mark.kind == Some(RunKind::Drill));
        let has_fencing = turn.map_or(is_drill, |turn| turn.has_fencing);
        let is_ordered = |node: &str| has_fencing && self.mark.nodes.iter().any(|own| own.as_str() == node);
        let others: Vec<_> = incident.fenced.iter().map(|(node, _)| node).filter(|node| !is_ordered(node)).collect();
        if !others.is_empty() {
            return Some(format!("it had not ordered the fencing of {}", joined(others, ", ")));
        }
        // A node that a rolling run has emptied, and that nobody had to fence, has left as planned.
        let has_left = |node: &str| {
            let is_own = self.mark.nodes.iter().any(|own| own.as_str() == node);
            is_own && self.mark.kind == Some(RunKind::Rolling) && incident.downtimes.is_empty()
        };
        let is_expected = incident.cause.subject.as_deref().is_some_and(|node| is_ordered(node) || has_left(node));
        let is_other_loss = incident.cause.kind == IncidentKind::NodeLost && !is_expected;
        if is_other_loss || incident.cause.kind == IncidentKind::AllNodesLost {
            return Some("it had not ordered this loss".to_owned());
        }
        let mut failed = incident.failures.iter().map(|past| &past.failure.resource);
        if let Some(id) = failed.find(|id| !turn.map_or(is_drill, |turn| turn.expects_failure_of(id))) {
            return Some(format!("{id} failed"));
        }
        if self.has_stopped {
            return Some("the run stopped".to_owned());
        }
        let lasting = incident.downtimes.iter().find(|down| {
            let has_no_end = down.back.is_none() && !down.is_frozen();
            has_no_end || down.span().to.since(down.span().from) >= LONGEST_PAUSE
        })?;
        Some(format!("{} stayed down", lasting.service))
    }
}

impl PastTurns {
    /// Takes the mark that the inputs have from this time on.
    pub(super) fn note(&mut self, mark: Option<RunMark>, at: Stamp) {
        let mark = mark.filter(|mark| mark.kind.is_some() && !mark.is_repair() && !mark.nodes.is_empty());
        if let Some(open) = self.0.last_mut().filter(|last| last.span.to == NEVER) {
            let is_same =
                |new: &&RunMark| (&new.id, &new.nodes, &new.turn) == (&open.mark.id, &open.mark.nodes, &open.mark.turn);
            let same = mark.as_ref().filter(is_same);
            if same.is_some_and(|same| !same.has_stopped) {
                return;
            }
            open.has_stopped = mark.as_ref().is_some_and(|new| new.has_stopped && new.id == open.mark.id);
            open.span.to = at;
        }
        if let Some(mark) = mark.filter(|mark| !mark.has_stopped) {
            // The first input can be much younger than the turn that it shows.
            let from = if at.secs() == 0 { mark.turn.as_ref().map_or(mark.since, |turn| turn.began) } else { at };
            self.0.push(PastTurn { mark, span: TimeSpan { from, to: NEVER }, has_stopped: false });
        }
    }

    /// Gives each incident the turn in which it began.
    pub(super) fn assign(&self, incidents: &mut [Incident]) {
        for incident in incidents {
            let begun = self.0.partition_point(|turn| turn.span.from.before(INPUT_DELAY) <= incident.began);
            let Some(turn) = self.0[..begun].last() else { continue };
            let is_within = incident.began <= turn.span.to.min(turn.span.from + TURN_LIMIT);
            if let Some(kind) = turn.mark.kind.filter(|_| is_within) {
                let deviation = turn.deviation(incident);
                incident.cause.run = Some(IncidentRun { kind, by: turn.mark.by.clone(), deviation });
            }
        }
    }
}
