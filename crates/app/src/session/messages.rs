//! When a user who is not looking must be told. `episodes.rs` decides when a state has held, has ended, or flaps.
//!
//! A fencing and an outage do not wait. What a run has planned is no news.

mod episodes;

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use episodes::{Condition, Episodes};

use super::Session;
use super::ledger::OutageEntry;
use crate::model::claim::Verdict;
use crate::model::cluster::findings::Severity;
use crate::model::{Cluster, Item, NodeName, Rule, Text, states};
use crate::wire::Stamp;

/// The cluster is judged at most this often, however many events arrive.
const INTERVAL: Duration = Duration::from_millis(400);

/// How far the nodes' times of one fencing can differ.
const FENCING_TIME_ERROR: Duration = Duration::from_secs(3);

/// The most events that wait for the next message. The history has all.
const MOST_EVENTS: usize = 50;

states! {
    /// The reason for a message.
    MessageKind {
        /// A node was fenced.
        Fencing = "fencing",
        /// A service is down, or was down for a moment.
        Outage = "outage",
        /// The verdict or the findings have changed.
        Change = "change",
        /// The cluster is healthy again.
        Recovery = "recovery",
        /// There has been no message for a long time.
        Heartbeat = "heartbeat",
        /// The user has asked for one.
        Test = "test",
    }
}

states! {
    /// What has happened since the last message.
    NewsKind {
        /// A node was fenced.
        Fenced = "fenced",
        /// A service is down.
        Down = "down",
        /// An outage has ended, and has a length.
        Downtime = "downtime",
        /// A finding has appeared.
        New = "new",
        /// A finding or an outage comes and goes.
        Flapping = "flapping",
        /// A finding or an outage has ended.
        Over = "over",
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MessageNews {
    pub kind: NewsKind,
    pub at: Stamp,
    pub text: Text,
}

/// A message that is due. Its verdict, cause and fix are those of the cluster at that moment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DueMessage {
    pub kind: MessageKind,
    /// Oldest first.
    pub news: Vec<MessageNews>,
}

#[derive(Debug, Clone, Copy)]
pub struct MessageTimes {
    /// How long a change must last.
    pub hold: Duration,
    /// The longest time without a message; `None`: no limit.
    pub heartbeat: Option<Duration>,
}

#[derive(Debug)]
pub struct MessageWatch {
    heartbeat: Option<Duration>,
    began: Stamp,
    judged_at: Stamp,
    sent_at: Stamp,
    episodes: Episodes,
    /// The end of the last known fencing of each node.
    fenced: BTreeMap<NodeName, Stamp>,
    /// The beginnings of the ledger's entries that have been read.
    outages: BTreeSet<u64>,
    waiting: Vec<MessageNews>,
}

impl MessageWatch {
    /// What has ended before `began` is no news.
    pub fn new(times: MessageTimes, began: Stamp) -> Self {
        Self {
            heartbeat: times.heartbeat,
            began,
            judged_at: Stamp::default(),
            sent_at: began,
            episodes: Episodes::new(times.hold),
            fenced: BTreeMap::new(),
            outages: BTreeSet::new(),
            waiting: Vec::new(),
        }
    }

    /// Call it after each event of the session.
    pub fn due(&mut self, session: &Session) -> Option<DueMessage> {
        let (cluster, now) = (session.live(), session.now());
        // After a step back of the clock, the last judgement lies in the future.
        if (self.judged_at..self.judged_at + INTERVAL).contains(&now) {
            return None;
        }
        self.judged_at = now;
        self.read_conditions(session);
        let has_fencing = self.read_fencings(cluster, now);
        let has_short_outage = self.read_outages(session);

        let kind = if has_fencing {
            MessageKind::Fencing
        } else if has_short_outage || self.episodes.is_outage_due(now) {
            MessageKind::Outage
        } else if self.episodes.is_change_due(now) {
            let is_sound = cluster.verdict() == Verdict::Healthy
                && cluster.moving_services().is_empty()
                && !self.episodes.has_trouble(now);
            if is_sound { MessageKind::Recovery } else { MessageKind::Change }
        } else if self.heartbeat.is_some_and(|longest| now.since(self.sent_at) >= longest) {
            MessageKind::Heartbeat
        } else {
            return None;
        };
        self.sent_at = now;
        let mut news = core::mem::take(&mut self.waiting);
        news.extend(self.episodes.take_news(now));
        news.sort_by_key(|own| own.at);
        Some(DueMessage { kind, news })
    }

    fn read_conditions(&mut self, session: &Session) {
        let (cluster, now) = (session.live(), session.now());
        let is_planned = cluster.planned_turn().is_some();
        let mut present = BTreeMap::new();
        let mut planned = BTreeSet::new();
        for finding in cluster.counted_findings().filter(|finding| finding.severity > Severity::Info) {
            if finding.is_planned {
                planned.insert(&finding.key);
            } else {
                present.insert(Condition::Finding(finding.key.clone()), finding.title.clone());
            }
        }

        let verdict = cluster.verdict();
        if verdict == Verdict::Unknown || (verdict != Verdict::Healthy && !is_planned) {
            present.insert(Condition::Verdict(verdict), Text::new(verdict.word()));
        }

        let down = session.situation().services_down().filter(|_| !is_planned);
        let services = cluster.state().status.iter().flat_map(|status| &status.resources);
        for service in services.filter(|item| item.has_clients()).map(Item::id) {
            if down.as_ref().is_some_and(|down| down.contains(service)) {
                present.insert(Condition::Down(service.clone()), Text::from(format!("{service} is down")));
            }
        }

        // What hatui cannot see, or what a run hides, has not ended.
        let mut unchecked: BTreeSet<Rule> = cluster.unknown().iter().map(|(key, _)| key.rule).collect();
        unchecked.extend(cluster.awaits_failover().then_some(Rule::NoFailover));
        let is_unknown = |condition: &Condition| match condition {
            Condition::Down(_) => down.is_none(),
            Condition::Finding(key) => planned.contains(key) || unchecked.contains(&key.rule),
            Condition::Verdict(earlier) => is_planned && *earlier != Verdict::Unknown && verdict != Verdict::Healthy,
        };
        self.episodes.observe(present, is_unknown, now);
        if is_planned {
            self.episodes.forget_flaps();
        }
    }

    /// Returns whether there is a new fencing that no run has ordered.
    fn read_fencings(&mut self, cluster: &Cluster, now: Stamp) -> bool {
        let events = cluster.state().status.iter().flat_map(|status| status.fencing.iter().flatten());
        let mut dated: Vec<_> = events
            .filter(|event| event.has_fenced())
            .filter_map(|event| Some((cluster.time_of_fencing(event)?, event)))
            .collect();
        dated.sort_by_key(|(at, _)| *at);

        let mut has_news = false;
        for (at, event) in dated {
            let known = self
                .fenced
                .get(&event.target)
                .map_or(self.began.before(FENCING_TIME_ERROR), |last| *last + FENCING_TIME_ERROR);
            if at <= known {
                continue;
            }
            self.fenced.insert(event.target.clone(), at);
            if !cluster.is_planned_fencing(&event.target, at) {
                let by = event.delegate.as_ref().map_or_default(|node| format!(" by {node}"));
                self.keep(NewsKind::Fenced, at.min(now), format!("{} was fenced{by}", event.target));
                has_news = true;
            }
        }
        has_news
    }

    /// Returns whether an outage has ended of which no message has told.
    fn read_outages(&mut self, session: &Session) -> bool {
        let is_ended = |entry: &&OutageEntry| !entry.record.still_down && entry.record.at >= self.began.micros();
        let ended: Vec<&OutageEntry> = session.ledger().outages().filter(is_ended).collect();
        let known = core::mem::replace(&mut self.outages, ended.iter().map(|entry| entry.record.at).collect());

        let mut is_untold = false;
        for entry in ended.into_iter().filter(|entry| !known.contains(&entry.record.at) && !entry.record.planned) {
            let Some((service, figure)) = entry.service.as_ref().zip(entry.figure()) else { continue };
            let began = Stamp::from_micros(entry.record.at);
            let text = format!("{service} was down {}: {}", figure.length.with_bounds(), entry.record.title);
            self.keep(NewsKind::Downtime, began, text);
            is_untold |= !self.episodes.has_reported(&Condition::Down(service.clone()), began);
        }
        is_untold
    }

    fn keep(&mut self, kind: NewsKind, at: Stamp, text: String) {
        self.waiting.drain(..self.waiting.len().saturating_sub(MOST_EVENTS - 1));
        self.waiting.push(MessageNews { kind, at, text: Text::from(text) });
    }
}
