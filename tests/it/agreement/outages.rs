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
use hatui_sim::RingTruth;
use hatui_ui::report;

use super::PAIR;
use super::mishaps::Mishap;
use super::play::{Play, START, Setting};
use super::statements::{label, samples};
use super::truth::{Moment, TrueOutage};

/// By how much a bound may miss, because the nodes report once a second or two and date their operations in seconds.
const ERROR: Duration = Duration::from_secs(3);

/// The interval of the monitors, and the time for their result.
const MONITOR: Duration = Duration::from_secs(11);

/// The longest of those intervals. A crash can have happened at any time in it.
const LONGEST_MONITOR: Duration = Duration::from_secs(21);

/// A shorter outage can lie between two reports.
const SHORTEST: Duration = Duration::from_secs(3);

/// The time that a new connection can take, once the logins work again.
const RECONNECTION: Duration = Duration::from_secs(10);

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

    fn trace_truth(&self) {
        for TrueOutage { service, from, back, noticed } in self.truth.outages() {
            let [back, noticed] = [back, noticed].map(|at| at.map(|at| at.since(START)));
            self.say(&format!("truth: {service} from {:.1?} to {back:.1?}, noticed {noticed:.1?}", from.since(START)));
        }
        self.say(&self.report().unwrap_or_default());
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

    /// For how long hatui could not know whether a service ran, around an entry: no node could report, or the service was on a
    /// node that was lost, and not fenced yet.
    fn time_without_data(&self, entry: &Entry) -> Duration {
        let is_unknown = |moment: &Moment| {
            let is_member = |node: usize| {
                let is_own = |ring: &RingTruth| ring.has_quorum && ring.dc.is_some() && ring.members.contains(&node);
                moment.nodes[node].answers_ssh && moment.rings.len() == 1 && moment.rings.iter().any(is_own)
            };
            let reports = |node: usize| {
                is_member(node)
                    && moment.hung_tools.iter().all(|hung| hung.node != node)
                    && !moment.hung_logins.contains(&node)
            };
            let hides_part = |node: usize| {
                let mut recorded = moment.rings.iter().filter_map(|ring| ring.services.get(&entry.service));
                !is_member(node) && recorded.any(|service| service.places.contains(self.nodes[node].as_str()))
            };
            !(0..moment.nodes.len()).any(reports) || (0..moment.nodes.len()).any(hides_part)
        };
        let around = entry.began.before(entry.length.most())..=entry.ended;
        let steps = self.truth.moments.windows(2).filter(|pair| around.contains(&pair[0].at) && is_unknown(&pair[0]));
        steps.map(|pair| pair[1].at.since(pair[0].at)).sum()
    }

    /// A range is no wider than the time without data, and the blur of its two ends.
    fn judge_widths(&mut self, when: &str) {
        let has_hung_login =
            self.story.iter().any(|(_, mishap)| matches!(mishap, Mishap::AllLoginsHang | Mishap::LoginHangs(_)));
        for entry in self.entries().iter().filter(|entry| !entry.is_running) {
            let is_own = |part: &str| self.item_of(part).is_some_and(|item| item.id().as_str() == entry.service);
            let has_crashed =
                self.story.iter().any(|(_, mishap)| matches!(mishap, Mishap::Crash(part) if is_own(part)));
            let blur = if has_crashed { LONGEST_MONITOR } else { self.blur() };
            let unknown = self.time_without_data(entry);
            let reconnection = if has_hung_login && !unknown.is_zero() { RECONNECTION } else { Duration::ZERO };
            if entry.length.width() > unknown + reconnection + blur + ERROR {
                let length = entry.length.with_bounds();
                self.complain(when, &format!("{} down {length}, and only {unknown:.1?} had no data", entry.service));
            }
        }
    }

    /// Each entry that is over has the length of the outages that it covers.
    fn judge_lengths(&mut self, when: &str) {
        self.judge_widths(when);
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
        self.trace_truth();
        self.ended_outages().len()
    }
}

#[tokio::test(start_paused = true)]
async fn outage_beside_hung_status_tools_has_its_length() {
    for (wait_ms, mishap) in [(0, Mishap::Crash("web-app")), (20_000, Mishap::Ban { service: "web", node: 0 })] {
        for is_hung_first in [true, false] {
            let mut play = Play::start(PAIR, 1).await;
            play.cause(Mishap::Slow { resource: "web-app", task: "start", seconds: 18 }).await;
            if !is_hung_first {
                play.cause(mishap).await;
                play.watch_ms(11_000).await;
            }
            for node in 0..2 {
                play.cause(Mishap::ToolHangs { node, tool: "crm_mon" }).await;
            }
            if is_hung_first {
                play.watch_ms(wait_ms).await;
                play.cause(mishap).await;
            }
            play.watch_ms(50_000).await;
            play.repair().await;
            assert!(play.compare_outages().await > 0);
            play.assert_agreement();
        }
    }
}

/// Plays mishaps, each with the time that follows it, and compares the outages after the repair.
async fn assert_true_outages(scenario: &'static str, story: &[(Mishap, u64)]) {
    let mut play = Play::start(Setting { scenario, ..PAIR }, 1).await;
    for (mishap, wait_ms) in story {
        play.cause(*mishap).await;
        play.watch_ms(*wait_ms).await;
    }
    play.repair().await;
    assert!(play.compare_outages().await > 0);
    play.assert_agreement();
}

#[tokio::test(start_paused = true)]
async fn old_status_of_a_thawed_node_ends_no_outage() {
    assert_true_outages("three-nodes", &[(Mishap::PowerCut(1), 12_500), (Mishap::Freeze(2), 15_000)]).await;
}

#[tokio::test(start_paused = true)]
async fn service_of_a_node_that_thaws_before_its_fencing_was_down_until_then() {
    assert_true_outages("three-nodes", &[(Mishap::Freeze(2), 2_000), (Mishap::Freeze(1), 17_500)]).await;
    assert_true_outages("two-nodes", &[(Mishap::Freeze(0), 6_500), (Mishap::PowerCut(1), 39_000)]).await;
}

#[tokio::test(start_paused = true)]
async fn loss_that_a_frozen_peer_notices_late_can_have_been_earlier() {
    assert_true_outages("two-nodes", &[(Mishap::Freeze(1), 3_000), (Mishap::PowerCut(0), 20_000)]).await;
}

#[tokio::test(start_paused = true)]
async fn start_that_a_hung_login_reports_late_has_its_own_time() {
    let story = [(Mishap::LoginHangs(0), 15_000), (Mishap::OwnMove { service: "web", node: 1 }, 3_000)];
    assert_true_outages("two-nodes", &[story[0], story[1], (Mishap::LoginHangs(1), 5_000)]).await;
}
