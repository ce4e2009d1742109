//! What the agents wrote in the operations that failed in an incident, or that the end of their node interrupted.

use std::collections::{BTreeMap, BTreeSet};

use hatui_parsers::agent_runs::{self, Run};
use hatui_parsers::log::{Entry, When};

use super::logs::DatedLine;
use super::occurrence::RecordName;
use super::story::{Incident, IncidentKind, PastQuote};
use super::timeline::{SAME_TIME, SCHEDULER_DELAY};
use crate::model::tools::pacemaker::quotations::{AgentRun, AgentSubject, RunEnd, heaviest};
use crate::model::{NodeName, ResourceId, Text};
use crate::observe::agent_run;
use crate::observe::messages::shape;
use crate::wire::Stamp;

/// The most lines of one incident.
const MOST_QUOTES: usize = 6;

/// The most runs of one subject that are kept of one log. The search for secrets is slow.
const MOST_RUNS: usize = 500;

/// The runs of all logs.
#[derive(Default)]
pub(super) struct PastRuns(BTreeMap<AgentSubject, Vec<PastRun>>);

struct PastRun {
    run: AgentRun,
    began: Stamp,
    ended: Stamp,
    source: RecordName,
}

impl PastRuns {
    pub(super) fn add_log(&mut self, lines: &[DatedLine<'_, Stamp>], source: &RecordName) {
        let entries: Vec<Entry<'_>> = lines.iter().filter_map(DatedLine::entry).collect();
        if !entries.iter().any(agent_runs::is_of_agent) {
            return;
        }
        for (target, runs) in agent_runs::by_target(&entries) {
            self.add(AgentSubject::Fencing(NodeName::new(target)), &runs, source);
        }
        for (resource, runs) in agent_runs::by_resource(entries) {
            self.add(AgentSubject::Resource(ResourceId::new(resource)), &runs, source);
        }
    }

    /// A good run counts only if it has a line that no earlier one has.
    fn add(&mut self, subject: AgentSubject, runs: &[Run<'_>], source: &RecordName) {
        let mut usual: BTreeSet<String> = BTreeSet::new();
        let telling = runs.iter().rev().filter(|run| {
            let before = usual.len();
            if run.end != agent_runs::RunEnd::Good {
                return !run.lines.is_empty();
            }
            usual.extend(run.lines.iter().map(|line| shape(run.task, line.text)));
            usual.len() > before
        });
        let past = telling.take(MOST_RUNS).map(|run| PastRun {
            run: agent_run(run),
            began: stamp(run.began),
            ended: stamp(run.ended),
            source: source.clone(),
        });
        self.0.entry(subject).or_default().extend(past);
    }

    pub(super) fn quote(&self, incident: &mut Incident) {
        let mut quotes: Vec<PastQuote> = Vec::new();
        for (subject, all) in &self.0 {
            for past in all {
                let was_interrupted = past.was_under_way(incident);
                if !was_interrupted && !past.has_failed_in(incident, subject) {
                    continue;
                }
                if let AgentSubject::Resource(id) = subject
                    && was_interrupted
                    && incident.cause.kind == IncidentKind::NodeShutdown
                {
                    incident.cause.clauses.asked_to_stop.clear();
                    let (node, task) = (&past.source.node, &past.run.task);
                    incident.cause.statement =
                        Text::from(format!("Pacemaker on {node} ended during the {task} of {id}"));
                }
                let lines = past.run.unusual_lines(all.iter().map(|other| &other.run));
                quotes.extend(lines.into_iter().map(|line| PastQuote {
                    at: past.began,
                    line,
                    source: past.source.clone(),
                }));
            }
        }
        quotes.sort_by_key(|quote| quote.at);
        let mut known: BTreeSet<String> = BTreeSet::new();
        quotes.retain(|quote| known.insert(quote.line.shape.clone()));
        incident.cause.quotes = heaviest(quotes, MOST_QUOTES, |quote| quote.line.weight);
    }
}

impl PastRun {
    fn has_failed_in(&self, incident: &Incident, subject: &AgentSubject) -> bool {
        self.run.end == RunEnd::Failed
            && incident.failed.contains(subject)
            && (incident.began.before(SAME_TIME)..=incident.ended() + SAME_TIME).contains(&self.ended)
    }

    /// Whether it ran when its node went down or began to stop, and has not ended well.
    fn was_under_way(&self, incident: &Incident) -> bool {
        use IncidentKind::{DaemonFailed, NodeLost, NodeShutdown};
        let goes_on = match self.run.end {
            RunEnd::Good => false,
            RunEnd::Failed => self.ended > incident.began,
            RunEnd::Open => incident.began.since(self.began) <= SCHEDULER_DELAY,
        };
        goes_on
            && self.began < incident.began
            && matches!(incident.cause.kind, DaemonFailed | NodeLost | NodeShutdown)
            && incident.cause.subject.as_deref() == Some(self.source.node.as_str())
    }
}

/// The entries of a history have no other kind of time.
fn stamp(when: When) -> Stamp {
    Stamp::from_micros(if let When::Epoch(micros) = when { micros } else { 0 })
}
