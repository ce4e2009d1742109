//! The audit of changes, and the stored durations of failovers and actions.

use core::time::Duration;

use serde::{Deserialize, Deserializer, Serialize};

use super::{Actions, Stage};
use crate::action::intent::Intent;
use crate::action::{Downtime, OutageTimeline, Outcome, stored_end};
use crate::history::TimeSpan;
use crate::model::Text;
use crate::model::tools::outage::downtime::DowntimeSource;
use crate::session::context::SessionContext;
use crate::session::effect::Effect;
use crate::wire::{Argv, Exit, NodeKey, Stamp};

/// A command that changed something, for the audit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Audit {
    /// When it started.
    pub at: Stamp,
    /// The name of the cluster.
    pub cluster: String,
    /// The node.
    pub node: NodeKey,
    /// The command.
    pub argv: Argv,
    /// Its exit; `None`: hatui ended first.
    pub exit: Option<Exit>,
    /// The start of its standard error.
    pub stderr: Text,
    /// Its duration; without an exit, until hatui ended.
    pub took: Duration,
    /// The unique ID of the action: the start of the session, and a number.
    pub plan: String,
    /// The title of the action.
    pub title: String,
}

/// The stored duration of a failover or action.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DurationRecord {
    /// The name of the cluster.
    pub cluster: String,
    /// When it started, in microseconds since 1970.
    pub at: u64,
    /// The title of the action, or the first event of the failover.
    pub title: String,
    /// The kind of action, to compare with others. Empty: not by an action; `unwatched`: the same, during a gap in the data.
    pub kind: String,
    /// The duration, in milliseconds.
    pub took_ms: u64,
    /// The longest downtime of a service; `None`: no service was down.
    #[serde(default, skip_serializing_if = "Option::is_none", alias = "away_ms", deserialize_with = "any_downtime")]
    pub down: Option<Downtime>,
    /// The service with the longest downtime.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub service: Option<String>,
    /// Whether a service was still down at the end: its downtime was longer than measured.
    #[serde(default, skip_serializing_if = "core::ops::Not::not", alias = "still_away")]
    pub still_down: bool,
    /// Whether it began in a turn of a drill or a rolling run that went as planned.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub planned: bool,
    /// The outcome of the action; `None`: not by an action, or unknown.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "any_outcome")]
    pub outcome: Option<String>,
    /// The phases, each with its start in milliseconds.
    #[serde(default)]
    pub phases: Vec<(String, u64)>,
}

/// Reads a downtime of any format. Format 1 had one number, in milliseconds.
fn any_downtime<'de, D: Deserializer<'de>>(stored: D) -> Result<Option<Downtime>, D::Error> {
    #[derive(Deserialize)]
    #[serde(untagged)]
    enum StoredDowntime {
        Exact(u64),
        Range(Downtime),
    }
    Ok(Option::deserialize(stored)?.map(|downtime| match downtime {
        StoredDowntime::Exact(milliseconds) => Downtime::from_millis(milliseconds),
        StoredDowntime::Range(downtime) => downtime,
    }))
}

/// Reads an outcome of any format. Format 1 had other words for three of them.
fn any_outcome<'de, D: Deserializer<'de>>(stored: D) -> Result<Option<String>, D::Error> {
    Ok(Option::<String>::deserialize(stored)?.map(|outcome| match outcome.as_str() {
        "not done" => "failed".to_owned(),
        "not begun" => "not started".to_owned(),
        "not known" => "unknown".to_owned(),
        _ => outcome,
    }))
}

/// A duration in milliseconds.
fn ms(span: Duration) -> u64 {
    u64::try_from(span.as_millis()).unwrap_or(u64::MAX)
}

/// The kind of an outage during which no node reported for a while.
const UNWATCHED: &str = "unwatched";

const WIDEST_WATCHED_MOVE: Duration = Duration::from_secs(10);

impl DurationRecord {
    /// Its downtime with its source. Lines of 0.8 and earlier have none: a gap shows in their kind, or in the bounds of an action.
    pub(crate) fn sourced_downtime(&self) -> Option<Downtime> {
        let down = self.down?;
        let has_gap = self.kind == UNWATCHED || (self.is_move() && down.width() > WIDEST_WATCHED_MOVE);
        Some(if has_gap && down.source() == DowntimeSource::Watching { down.with_gap(Duration::ZERO) } else { down })
    }

    /// Whether hatui has not seen all of it, and the nodes' records have not told it yet.
    pub(crate) fn is_unwatched(&self) -> bool {
        self.sourced_downtime().is_some_and(|down| down.source() == DowntimeSource::Gap)
    }

    /// Whether its downtime tells what to expect the next time. A range does not.
    pub(crate) fn has_figure(&self) -> bool {
        !self.still_down && self.sourced_downtime().is_some_and(|down| down.as_shown().is_some())
    }

    pub(crate) fn is_of_action(&self) -> bool {
        !self.kind.is_empty() && self.kind != UNWATCHED
    }

    pub(crate) fn is_move(&self) -> bool {
        ["move ", "standby "].iter().any(|kind| self.kind.starts_with(kind))
    }

    /// From the first moment at which its service can have been down, until it ran again.
    pub(crate) fn period(&self) -> TimeSpan {
        let began = Stamp::from_micros(self.at);
        let to = began + stored_end(&self.phases).unwrap_or(Duration::from_millis(self.took_ms));
        let unseen =
            self.sourced_downtime().filter(|down| down.source() != DowntimeSource::Watching && !self.is_of_action());
        TimeSpan { from: unseen.map_or(began, |down| began.before(down.width())), to }
    }

    /// Whether both are the same failover or action; one may be more complete.
    pub fn is_same(&self, other: &Self) -> bool {
        (&self.cluster, self.at, &self.title) == (&other.cluster, other.at, &other.title)
    }

    /// Whether it counts as a measurement: stopped and failed actions do not.
    pub(crate) fn is_measure(&self) -> bool {
        let done = [Outcome::Done.word(), Outcome::DoneWithWarnings.word()];
        self.outcome.as_ref().is_none_or(|outcome| done.contains(&outcome.as_str()))
    }

    /// The duration of an outage measured by the stopwatch.
    pub fn of(cluster: &str, kind: &str, outage: &OutageTimeline) -> Self {
        let end = outage.ended.unwrap_or(outage.began);
        let parts = outage.down.iter().map(|(id, part)| (id, part.span(end)));
        let longest = parts.max_by_key(|(id, downtime)| (outage.down[*id].back.is_none(), downtime.most()));
        let back = longest.and_then(|(id, _)| outage.down.get(id)?.back);
        Self {
            cluster: cluster.to_owned(),
            at: outage.began.micros(),
            title: outage.title.to_string(),
            kind: kind.to_owned(),
            took_ms: ms(end.since(outage.began)),
            down: longest.map(|(_, downtime)| downtime),
            service: longest.map(|(id, _)| id.to_string()),
            still_down: outage.is_down(),
            planned: false,
            outcome: None,
            phases: outage.stored_phases(back.map(|back| back.latest)),
        }
    }
}

/// The kind of an action: what is done to which resource; the target node does not matter.
pub(in crate::session) fn kind(intent: &Intent) -> String {
    match intent {
        Intent::Move { resource, .. } => format!("move {resource}"),
        Intent::Standby(_, on) => format!("standby {on:?}"),
        Intent::Fence(_, how) => format!("fence {}", how.word()),
        Intent::Edit(_) => "edit".to_owned(),
        other => other.title(),
    }
}

impl Actions {
    /// Stores ended outages of the stopwatch; a more complete one replaces the stored one.
    pub(super) fn store_times(&mut self, context: &mut SessionContext) {
        for (timeline, entry) in self.stopwatch.take_entries() {
            self.store_time(&entry, timeline, context);
        }
    }

    /// Stores the outcome of the action with its duration, also if all services were back before the verdict.
    pub(super) fn store_outcome(&mut self, context: &mut SessionContext) {
        self.store_times(context);
        if let Some(Stage::Over { course: Some(outage), .. }) = self.current.as_ref().map(|current| &current.stage)
            && outage.ended.is_some()
        {
            let timeline = outage.began;
            for entry in outage.entries() {
                self.store_time(&entry, timeline, context);
            }
        }
    }

    fn store_time(&mut self, outage: &OutageTimeline, timeline: Stamp, context: &mut SessionContext) {
        let stage = self.current.as_ref().map(|current| &current.stage);
        let plan = stage.and_then(Stage::plan).filter(|plan| outage.by_action && *outage.title == *plan.title);
        let kind = match plan {
            Some(plan) => kind(&plan.intent),
            None if !outage.by_action && context.cluster.last_gap().is_some_and(|gap| outage.overlaps(gap)) => {
                UNWATCHED.to_owned()
            }
            None => String::new(),
        };
        let mut time = DurationRecord::of(&context.name(), &kind, outage);
        if let Some(Stage::Over { verdict, course: Some(finished), .. }) = stage
            && outage.by_action
            && (finished.began..finished.began + Duration::from_millis(100)).contains(&outage.began)
        {
            time.outcome = Some(verdict.outcome.word().to_owned());
        }
        let line = self.ledger.conclude(time, timeline, context.situation());
        context.effects.extend(line.map(Effect::KeepTime));
    }
}
