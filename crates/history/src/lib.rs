//! What happened to a cluster, from what its nodes have recorded.
//!
//! Nodes ([`collect`]) and archives fill [`Records`]. `timeline` turns inputs, logs and the fence history into one
//! sequence of occurrences on one clock. `incidents` groups them by their causes, and `uptime` follows each service.
//!
//! - **The log is the record.** Inputs fill its gaps, and tell the changes of the configuration. No tool runs for an
//!   input: `crm_mon` on each of 4,000 would take minutes, so the history does not pass through the model.
//! - **A past state does.** It is a cluster with one node, whose transport runs Pacemaker's tools on a CIB in memory
//!   (`transport/recorded.rs`). The screen, `status`, `why` and `what-if` are the ordinary ones. `recorded_time.rs`
//!   makes the tools judge at the time of the record.
//! - **A cause comes from a run of the scheduler** (`runs.rs`). `inputs` gives each run its differences, by the one
//!   diff of two CIBs with their status; the log gives its plan and triggers. `causes.rs` finds the run that first
//!   planned an operation, and says how well the records link the two. A missing record can only lower the
//!   `CauseCertainty`.
//! - **A missing record makes a figure vaguer.** `holes.rs` finds the holes in logs, `uptime/signs.rs` ends a downtime
//!   at any sign that the service ran, and `blind_spots.rs` widens or withdraws each figure that an unrecorded
//!   operation could change. `ledger_entries.rs` prefers the stopwatch, and `totals.rs` adds up.
//! - **Planned work is read from the mark of its run** (`planned.rs`).
//! - **Repeats are folded** (`repeats.rs`), after each has got its figure.
//! - **`replication`** says when the redundancy was back, and whether writes were frozen.
//! - **A wording is one row** in `parsers/src/history/meaning`; the filter on the nodes is made from the same rows.
//!   `log_reader` reads each line with its neighbours. A warning without a row is kept: `warnings.rs` folds it and
//!   gives it to an incident.
//! - **An operation is quoted by its run** (`quotations.rs`), with the reader and the selection that `status` uses.
//! - **Files are known by content.** `runtime/history/files` unpacks them and finds log lines and XML. After the last
//!   file, `intake` gives each log to its node. `calendar.rs` has the evidence for year and zone. `intake/pasted.rs`
//!   joins wrapped lines, and `intake/copies.rs` drops copies.
//! - **A clock has stretches** (`clocks`), divided by boots and steps, each with its own correction. What cannot be
//!   corrected, and a line that is cut off, becomes a `RecordDoubt`, which makes the incidents of its time vaguer.
//! - **Inputs share their lines**, on the wire (`collect.sh`) and in memory (`documents.rs`).
//! - **A repeated reading is a whole one**, in which the node sends only the checksum of each known block (`blocks.rs`).
//!
//! Begin with `incidents`.
//!
//! - **Only the history finds a first failure** (`history/open.rs`). In trouble it is read for whoever looks. The model then selects the
//!   open incident for a finding, for the check before a start, and for the comparison of a node with its peer.
//!
//! This crate is a part of `hatui`, and promises nothing by itself.
#![allow(missing_docs, reason = "most items are public only for the other crates of hatui")]

mod asked_time;
mod blind_spots;
mod blocks;
mod calendar;
mod causes;
mod changes;
mod clocks;
pub mod collect;
mod coverage;
mod documents;
mod doubts;
mod downtime;
mod gaps;
mod holes;
mod incidents;
mod inputs;
mod intake;
mod ledger_entries;
mod log_reader;
mod logs;
mod maintenance;
mod membership;
mod occurrence;
mod older_tools;
mod open;
mod period;
mod planned;
mod presence;
mod quotations;
mod recorded_time;
mod records;
mod repeats;
mod replication;
mod runs;
mod sentences;
mod story;

use hatui_base::wire;
use hatui_model::{model, observe};
use std::collections::BTreeMap;

#[cfg(test)]
mod tests;
mod time_set;
mod timeline;
mod totals;
mod uptime;
mod warnings;

use jiff::tz::TimeZone;

pub use asked_time::{AskedTime, Nearest, TimeMistake};
use coverage::Coverage;
pub use downtime::{ServiceDowntime, TimeSpan, length_text};
pub use intake::{
    FileOrigin, IntakeSummary, LineDamage, LogFile, PastedLine, UnreadContent, UnreadState, Unusable, WrapMargin,
    begins_log_line, read_pasted,
};
pub use ledger_entries::MeasuredDowntime;
pub use older_tools::CibVersions;
pub use period::{Period, moment};
pub use planned::IncidentRun;
pub use presence::{AwayReason, TimeAway};
pub use recorded_time::TimeShift;
pub use records::{Records, SavedCib};
pub use story::{CauseCertainty, Incident, PastQuote, Redundancy, Sentence};
pub use totals::{LaneState, ServiceTotal};
pub use warnings::FoldedWarning;

use crate::model::{NodeName, Text};
use crate::wire::Stamp;

/// The incidents of a period, and the states that the cluster went through.
#[derive(Debug)]
pub struct History {
    pub cluster: Option<Text>,
    pub is_simulated: bool,
    pub since: Stamp,
    pub until: Stamp,
    /// Oldest first.
    pub incidents: Vec<Incident>,
    /// The warnings and errors in the logs that belong to no incident.
    pub warnings: Vec<FoldedWarning>,
    /// Each node, with the times in which it was out of the cluster.
    pub absences: BTreeMap<NodeName, Vec<TimeAway>>,
    /// Each service of the period, by name.
    pub services: Vec<ServiceTotal>,
    pub coverage: Coverage,
    /// What the records lack.
    pub gaps: Vec<Text>,
    /// The part of that which could not be read.
    pub unread: Vec<Text>,
    pub intake: IntakeSummary,
    /// Oldest first.
    pub states: Vec<SavedCib>,
    unread_states: Vec<UnreadState>,
    documents: documents::Documents,
    changes: Vec<crate::model::cluster::open_incident::PastChange>,
    last_worked: open::LastWorked,
    starts: Vec<crate::model::cluster::open_incident::PastStart>,
    courses: totals::ServiceCourses,
    zone: TimeZone,
    /// How far the nodes' clock, which all its times are on, is ahead of this host's, in microseconds.
    ahead: i64,
}

/// From the first scheduler input, or from what the logs tell before it, to the last record.
fn recorded_span(timeline: &timeline::Timeline, incidents: &[Incident]) -> TimeSpan {
    let occurred = timeline.occurrences.iter().map(|occurrence| occurrence.at);
    let logged = timeline.logged.values().flatten().copied();
    let first_line = logged.clone().min();
    // An input also has results that are months older than all records.
    let reported =
        incidents.iter().map(|incident| incident.began).filter(|at| first_line.is_some_and(|first| first <= *at));
    let reported = reported.chain(timeline.warnings.iter().map(|warning| warning.at));
    let first = timeline.transitions.first().copied().or(first_line).into_iter().chain(reported).min();
    let from = first.or_else(|| occurred.clone().min()).unwrap_or(Stamp::from_secs(0));
    TimeSpan { from, to: occurred.chain(logged).chain(timeline.transitions.last().copied()).max().unwrap_or(from) }
}

impl History {
    /// Times are shown in `zone`.
    pub fn of(mut records: Records, period: Period, zone: TimeZone) -> Self {
        records.put_in_order(period);
        let mut timeline = timeline::Timeline::of(&mut records, period, &zone);
        let period = timeline.period;
        if timeline.services.is_empty() {
            timeline.services.push((Stamp::from_secs(0), uptime::PastService::all_logged(&timeline)));
        }
        let mut incidents = incidents::find(&timeline);
        timeline.turns.assign(&mut incidents);
        open::mark_repairs(&mut incidents, &timeline.occurrences);
        let recorded = recorded_span(&timeline, &incidents);
        let since = period.since.unwrap_or(recorded.from.min(period.until.unwrap_or(recorded.from)));
        let until = period.until.unwrap_or(recorded.to.max(since));
        let blind_spots = blind_spots::BlindSpots::of(&records, &timeline);
        for incident in &mut incidents {
            timeline.doubts.iter().for_each(|doubt| doubt.weaken(incident));
        }
        blind_spots.doubt(&mut incidents);
        let mut incidents = repeats::join_series(incidents, &timeline, TimeSpan { from: since, to: until });
        let warnings = warnings::distribute(&timeline.warnings, &mut incidents, &(since..=until));
        incidents.iter_mut().for_each(repeats::fold_story);
        let outside = incidents.extract_if(.., |incident| !incident.touches(&(since..=until))).collect();
        for incident in &mut incidents {
            timeline.agent_runs.quote(incident);
        }
        let mut history = Self {
            cluster: timeline.cluster.clone(),
            is_simulated: false,
            since,
            until,
            incidents,
            warnings,
            absences: presence::absences(&records, &timeline, until),
            services: Vec::new(),
            coverage: Coverage::of(&records, &timeline, &blind_spots, TimeSpan { from: since, to: until }),
            courses: totals::ServiceCourses::of(&timeline, outside),
            gaps: Vec::new(),
            unread: gaps::unread(&records),
            intake: records.summary().clone(),
            states: Vec::new(),
            unread_states: core::mem::take(&mut records.files.unread_states),
            changes: core::mem::take(&mut timeline.changes),
            last_worked: open::LastWorked::of(&timeline.occurrences),
            starts: open::last_starts(&timeline),
            documents: core::mem::take(&mut records.documents),
            zone,
            ahead: timeline.ahead,
        };
        history.gaps = gaps::find(&records, &timeline, &history);
        history.states = records.into_states();
        history.add_up();
        history
    }

    /// The text of a state, for tools with these versions.
    pub fn document(&self, state: &SavedCib, tools: &CibVersions) -> String {
        older_tools::adapt(&self.documents.text(&state.document), tools)
    }

    /// A file that could not be read, and may have a newer state than this one. Without a state, it is any such file.
    pub fn unread_after(&self, state: Option<&SavedCib>) -> Option<&UnreadState> {
        self.unread_states.iter().rfind(|unread| !state.is_some_and(|state| unread.is_superseded_by(state)))
    }

    /// The position of the first state that can show what happened at a time.
    pub fn state_at(&self, at: Stamp) -> Option<usize> {
        let next = self.states.iter().position(|state| state.at.is_some_and(|saved| saved.secs() >= at.secs()));
        next.or(self.states.len().checked_sub(1))
    }

    /// One of its times on the clock of this host.
    pub fn on_own_clock(&self, at: Stamp) -> Stamp {
        clocks::corrected(at, self.ahead)
    }

    /// A time that this host has measured, among its own.
    pub fn on_clock_of_nodes(&self, span: TimeSpan) -> TimeSpan {
        TimeSpan { from: clocks::corrected(span.from, -self.ahead), to: clocks::corrected(span.to, -self.ahead) }
    }

    /// The number of lines behind its warnings.
    pub fn warning_count(&self) -> usize {
        self.warnings.iter().map(|warning| warning.count).sum()
    }

    pub fn period(&self) -> String {
        format!("{} to {}", self.moment(self.since), self.time(self.until, self.since))
    }

    /// What an incident comes to, with a label for each line.
    pub fn results(&self, incident: &Incident) -> Vec<(&'static str, String)> {
        let mut lines: Vec<_> = repeats::downtime_texts(incident).map(|text| ("Downtime", text)).collect();
        if incident.has_unknown_downtime() {
            let reason = if incident.has_open_plan {
                "lack the result of the scheduler's decision"
            } else {
                "show no service that ran before"
            };
            lines.push(("Downtime", format!("unknown: the records {reason}")));
        } else if incident.downtimes.is_empty() {
            lines.push(("Downtime", "none in the records".to_owned()));
        }
        let bounds =
            incident.worst_downtime().and_then(|worst| worst.origin_of_bounds(|at| self.time(at, incident.began)));
        lines.extend(bounds.map(|text| ("Range", text)));
        match incident.redundancy {
            Redundancy::Kept => {}
            Redundancy::NodesBack(at) => lines.push((
                "Redundancy",
                format!("nodes back at {}; no resync in the records", self.time(at, incident.began)),
            )),
            Redundancy::Back(at) => lines.push(("Redundancy", format!("back at {}", self.time(at, incident.began)))),
            Redundancy::Unknown => lines.push(("Redundancy", "still reduced when the records end".to_owned())),
        }
        lines
    }

    /// `2026-10-25 02:30:00 CEST`.
    pub fn moment(&self, at: Stamp) -> String {
        moment(at, &self.zone)
    }

    /// The time of day; with date and zone where one of them is not that of `reference`.
    pub fn time(&self, at: Stamp, reference: Stamp) -> String {
        let is_alike = self.format(at, "%F %z") == self.format(reference, "%F %z");
        if is_alike { self.format(at, "%H:%M:%S") } else { self.moment(at) }
    }

    pub fn utc_offset_s(&self, at: Stamp) -> i32 {
        self.zone.to_offset(period::timestamp(at)).seconds()
    }

    /// A time as `strftime` prints it.
    pub fn format(&self, at: Stamp, format: &str) -> String {
        period::timestamp(at).to_zoned_datetime(self.zone.clone()).strftime(format).to_string()
    }
}
