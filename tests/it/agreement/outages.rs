//! Each outage: in the list of its service, in the header, the metrics and the history, and as it really was.

use std::sync::Arc;
use std::time::Duration;

use hatui_app::app::HistoryState;
use hatui_app::app::event::Event;
use hatui_app::session::DurationRecord;
use hatui_base::wire::Stamp;
use hatui_history::History;
use hatui_model::model::tools::outage::downtime::{Downtime, DowntimeSource};
use hatui_model::model::{Item, ResourceId};
use hatui_ui::report;

use super::mishaps::Mishap;
use super::play::{Play, START};
use super::statements::{label, samples};
use super::truth::TrueOutage;

/// By how much a bound may miss, because the nodes report once a second or two and date their operations in seconds.
const ERROR: Duration = Duration::from_secs(3);

/// The interval of the monitors, and the time for their result.
const MONITOR: Duration = Duration::from_secs(11);

/// A shorter outage can lie between two reports.
const SHORTEST: Duration = Duration::from_secs(3);

/// An entry of the list.
#[derive(Debug)]
struct Entry {
    service: String,
    began: Stamp,
    ended: Stamp,
    length: Downtime,
    is_running: bool,
}

impl Entry {
    /// A crash is noticed only by the next monitor, so the entry can begin that much later.
    fn covers(&self, outage: &TrueOutage) -> bool {
        self.service == outage.service
            && outage.from <= self.ended + ERROR
            && outage.back.is_none_or(|back| back + ERROR >= self.began)
    }
}

impl Play {
    fn item_of(&self, part: &str) -> Option<&Item> {
        let items = &self.open.app.session.live().state().status.as_ref()?.resources;
        items.iter().find(|item| item.has_part(&ResourceId::new(part)))
    }

    fn entries(&self) -> Vec<Entry> {
        let mut entries = Vec::new();
        for entry in self.open.app.ledger().entries() {
            let record = &entry.record;
            let Some((part, figure)) = record.service.as_ref().zip(entry.figure()) else { continue };
            let Some(item) = self.item_of(part) else { continue };
            let began = Stamp::from_micros(record.at);
            entries.push(Entry {
                service: item.id().to_string(),
                began,
                ended: began + Duration::from_millis(record.took_ms),
                length: figure.length,
                is_running: figure.is_running,
            });
        }
        entries
    }

    fn trace_entries(&self) {
        for record in self.open.app.ledger().entries().map(|entry| &entry.record) {
            let DurationRecord { title, kind, service, took_ms, phases, .. } = record;
            let (began, down) = (Stamp::from_micros(record.at).since(START), record.down.map(Downtime::with_bounds));
            self.say(&format!("entry at {began:.1?}: {title} ({kind}), {took_ms} ms, {service:?} {down:?} {phases:?}"));
        }
    }

    /// How far a single figure can be from the truth, because nothing shows when the service ended.
    fn blur(&self) -> Duration {
        let of_mishap = |mishap: &Mishap| match mishap {
            Mishap::Crash(_) => MONITOR,
            Mishap::PowerCut(_) | Mishap::Freeze(_) | Mishap::Split | Mishap::Slow { .. } => Duration::from_secs(5),
            _ => Duration::ZERO,
        };
        ERROR + self.story.iter().map(|(_, mishap)| of_mishap(mishap)).max().unwrap_or_default()
    }

    /// The interval of a monitor, if another mishap can have stopped a service before that saw its crash.
    fn unseen_crash(&self, entry: &Entry) -> Duration {
        let is_own = |part: &str| self.item_of(part).is_some_and(|item| item.id().as_str() == entry.service);
        let mut crashes = self.story.iter().filter(|(_, mishap)| matches!(mishap, Mishap::Crash(part) if is_own(part)));
        let is_near =
            |crash: Stamp, other: Stamp| crash != other && crash.since(other).max(other.since(crash)) <= MONITOR;
        let is_hidden = crashes.any(|(crash, _)| self.story.iter().any(|(other, _)| is_near(*crash, *other)));
        if is_hidden { MONITOR } else { Duration::ZERO }
    }

    /// Whether a fault has kept the status from the monitor.
    fn was_blind(&self) -> bool {
        self.story.iter().any(|(_, mishap)| {
            matches!(mishap, Mishap::AllLoginsHang | Mishap::LoginHangs(_) | Mishap::ToolHangs { tool: "crm_mon", .. })
        })
    }

    /// Each entry that is over has the length of the outages that it covers.
    fn judge_lengths(&mut self, when: &str) {
        let outages = self.truth.outages();
        for entry in self.entries().iter().filter(|entry| !entry.is_running) {
            let covered = outages.iter().filter(|outage| entry.covers(outage));
            let lengths: Option<Vec<_>> = covered.map(|outage| Some(outage.back?.since(outage.from))).collect();
            let Some(lengths) = lengths else { continue };
            let sum: Duration = lengths.iter().sum();
            let unseen = self.unseen_crash(entry);
            let fits = |real: &Duration| {
                let is_within = entry.length.least() <= *real + ERROR && *real <= entry.length.most() + ERROR + unseen;
                let figure = entry.length.as_shown().unwrap_or(*real);
                // The middle of a gap is no figure.
                let may_be_guessed = self.was_blind() && entry.length.source() != DowntimeSource::Records;
                is_within && (!may_be_guessed || figure.abs_diff(*real) <= self.blur() + unseen)
            };
            if !lengths.iter().chain([&sum]).any(fits) {
                let length = entry.length.with_bounds();
                self.complain(when, &format!("{} down {length}, and really {lengths:.1?}", entry.service));
            }
        }
    }

    /// The services that have a list: all with clients.
    fn ended_outages(&self) -> Vec<TrueOutage> {
        let mut outages = self.truth.outages();
        outages.retain(|outage| self.item_of(&outage.service).is_some_and(Item::has_clients));
        outages.retain(|outage| {
            outage.back.zip(outage.noticed).is_some_and(|(back, noticed)| back.since(noticed) >= SHORTEST)
        });
        outages
    }

    fn judge_completeness(&mut self, when: &str) {
        let entries = self.entries();
        for outage in self.ended_outages() {
            if !entries.iter().any(|entry| entry.covers(&outage)) {
                let length = outage.back.unwrap().since(outage.from);
                self.complain(when, &format!("no entry for {length:.1?} of {}", outage.service));
            }
        }
    }

    fn judge_header_and_metrics(&mut self) {
        let entries = self.entries();
        let screen = self.screen();
        if let Some((_, rest)) = screen.split_once("last downtime ")
            && !entries.iter().any(|entry| rest.starts_with(&entry.length.to_string()))
        {
            self.complain("header", &format!("{} is not in {entries:?}", rest.lines().next().unwrap().trim()));
        }
        let metrics = report::metrics::text(&self.open.app.session, "test");
        for (labels, seconds) in samples(&metrics, "hatui_last_downtime_seconds") {
            let last = entries.iter().find(|entry| entry.service == label(labels, "service") && !entry.is_running);
            let bound = |entry: &Entry| {
                if label(labels, "bound") == "lower" { entry.length.least() } else { entry.length.most() }
            };
            if last.is_none_or(|entry| (bound(entry).as_secs_f64() - seconds).abs() > 0.01) {
                self.complain("metrics", &format!("{labels} {seconds}, and the list has {last:?}"));
            }
        }
    }

    /// Reads the records as the key `H` does, and returns them with the monitor's measurements.
    async fn history(&mut self) -> Option<Arc<History>> {
        self.open.app.read_history();
        let state = self.open.read_history().await;
        self.note_truth();
        self.open.handle(Event::History(state));
        if let Some(HistoryState::Read(history)) = self.open.app.history_state() {
            Some(Arc::clone(history))
        } else {
            None
        }
    }

    fn judge_history(&mut self, history: &History) {
        let entries = self.entries();
        for downtime in history.incidents.iter().flat_map(|incident| &incident.downtimes) {
            let span = downtime.span();
            let (from, to) = (span.from.since(START), span.to.since(START));
            let length = (downtime.of_records().map(Downtime::with_bounds), downtime.is_measured());
            self.say(&format!("history from {from:.1?} to {to:.1?}: {} {length:?}", downtime.service));
            let has_clients = self.item_of(&downtime.service).is_some_and(Item::has_clients);
            let Some(length) = downtime.shown_length().filter(|_| has_clients && !downtime.is_frozen()) else {
                continue;
            };
            let outage = TrueOutage {
                service: downtime.service.to_string(),
                from: span.from,
                back: Some(span.to),
                noticed: None,
            };
            let is_same = |entry: &Entry| {
                let shown = entry.length.as_shown();
                // An action has the sum of its interruptions.
                shown.is_some_and(|shown| {
                    shown.abs_diff(length) <= Duration::from_secs(1) || (!downtime.is_measured() && shown > length)
                })
            };
            if !entries.iter().any(|entry| entry.covers(&outage) && is_same(entry)) {
                self.complain("history", &format!("{} is not in {entries:?}", downtime.short()));
            }
        }
    }

    /// Returns the number of outages that have ended.
    pub(super) async fn compare_outages(&mut self) -> usize {
        let has = |play: &Self, is_wanted: fn(&Mishap) -> bool| play.story.iter().any(|(_, mishap)| is_wanted(mishap));
        self.trace_entries();
        self.judge_lengths("list");
        if !self.was_blind() {
            self.judge_completeness("list");
        }
        self.judge_header_and_metrics();
        if !self.setting.has_sudo_rules && !self.truth.outages().is_empty() {
            if has(self, |mishap| matches!(mishap, Mishap::RecordsMissing(_))) {
                self.history().await;
                self.judge_lengths("list with some records");
                (0..self.nodes.len()).for_each(|node| self.open.demo.with_sim(|sim| sim.hide_records(node, false)));
            }
            if let Some(history) = self.history().await {
                self.judge_history(&history);
            }
            self.trace_entries();
            self.judge_lengths("list with the records");
            self.judge_completeness("list with the records");
            self.judge_header_and_metrics();
        }
        self.ended_outages().len()
    }
}
