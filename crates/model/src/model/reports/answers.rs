//! When the tools of a node have last answered. The beat of a watcher shows only that its connection works.

use core::time::Duration;
use std::collections::BTreeMap;

use super::connection::{ConnectionErrorKind, Feed, Freshness};
use super::observation::{DrbdMode, Observed};
use super::view::View;
use crate::wire::Stamp;

/// A query is overdue after these multiples of the duration and of the processor time of the node's last status query.
const DURATION_FACTOR: u32 = 3;
const PRICE_FACTOR: u32 = 20;

/// How often a watcher that uses sudo asks for the version of the CIB.
const POLLING_INTERVAL: Duration = Duration::from_secs(2);

/// A query whose answer vouches for earlier data.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AnsweredQuery {
    Status,
    /// The constraints, the options and the node attributes.
    Sections,
    Votes,
}

/// Whether the frames of this kind have the state of their feed. The others have details, and a slow one makes no state old.
pub(crate) fn has_state(kind: &str) -> bool {
    matches!(
        kind,
        "cib" | "document" | "constraints" | "options" | "attributes" | "quorum" | "links" | "now" | "status"
    )
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(in crate::model) struct ToolAnswers {
    /// The start of the query that a feed waits for.
    awaited: BTreeMap<Feed, Stamp>,
    /// When the last answer with the state of a feed has arrived.
    pub(in crate::model) arrived: BTreeMap<Feed, Stamp>,
    /// The start of the last query for the status that was answered.
    status_asked: Option<Stamp>,
    /// The epochs of the CIB whose sections the node has sent last.
    pub(in crate::model) sections: Option<(u64, u64)>,
    pub(in crate::model) lacks_triggers: bool,
    has_broad_sudo: bool,
    /// When another node has reported a newer status, if this one has not answered since.
    pub(in crate::model) overtaken: Option<Stamp>,
    /// When a peer has last reported the whole node as lost, and when only its DRBD.
    lost_at: Option<Stamp>,
    drbd_lost_at: Option<Stamp>,
    /// When it has last answered after a silence.
    pub(super) resumed_at: Option<Stamp>,
}

impl View {
    /// Call it when the observation has been applied.
    pub(super) fn note_answer(&mut self, seen: &Observed, at: Stamp) {
        let answered = match seen {
            Observed::Pacemaker(_) | Observed::Answered(AnsweredQuery::Status, _) => Some(Feed::Pacemaker),
            Observed::Quorum(_) | Observed::Answered(AnsweredQuery::Votes, _) => Some(Feed::Corosync),
            Observed::Drbd(_) => Some(Feed::Drbd),
            _ => None,
        };
        if let Some(feed) = answered {
            self.answers.awaited.remove(&feed);
            self.answers.arrived.insert(feed, at);
            self.answers.overtaken.take_if(|_| feed == Feed::Pacemaker);
        }
        self.answers.lacks_triggers &= !matches!(seen, Observed::Hello(..));
        match *seen {
            Observed::WithoutTriggers => self.answers.lacks_triggers = true,
            Observed::BroadSudo => self.answers.has_broad_sudo = true,
            Observed::Answered(AnsweredQuery::Status, took) => self.answers.status_asked = Some(at.before(took)),
            Observed::Answered(AnsweredQuery::Sections, _) => {
                self.answers.sections = self.cib.as_ref().map(|header| header.value.version.epochs());
            }
            Observed::Waiting(feed, waited) => drop(self.answers.awaited.entry(feed).or_insert(at.before(waited))),
            // A new stream owes its dump.
            Observed::DrbdMode(DrbdMode::Events) => drop(self.answers.awaited.insert(Feed::Drbd, at)),
            Observed::Beat(Feed::Drbd) if self.drbd_mode == Some(DrbdMode::Events) => {}
            Observed::Beat(feed) | Observed::Hello(feed, _) if !self.has_timed_out(feed) => {
                self.answers.awaited.remove(&feed);
            }
            _ => {}
        }
    }

    /// Notes that a feed of a peer has reported this node as lost. DRBD has its own network, and tells only about DRBD.
    pub(in crate::model) fn note_loss(&mut self, by: Feed, at: Stamp) {
        self.answers.drbd_lost_at = self.answers.drbd_lost_at.max(Some(at));
        if by != Feed::Drbd {
            self.answers.lost_at = self.answers.lost_at.max(Some(at));
        }
    }

    /// When a peer has reported it as lost, if it has sent nothing since. Any data is an answer, because its watchers run then.
    pub(in crate::model) fn lost_since(&self, feed: Feed) -> Option<Stamp> {
        let lost = if feed == Feed::Drbd { self.answers.drbd_lost_at } else { self.answers.lost_at }?;
        (self.last_update()? < lost).then_some(lost)
    }

    /// Whether it had just answered after a silence at this time. A node that thaws reports the timeouts of its own freeze.
    pub(in crate::model) fn has_just_resumed(&self, at: Stamp) -> bool {
        self.answers.resumed_at.is_some_and(|resumed| at.since(resumed) < Freshness::LATE)
    }

    /// Whether the data of a feed is from before a peer has reported the node as lost.
    pub(in crate::model) fn is_past(&self, feed: Feed) -> bool {
        self.lost_since(feed).is_some()
    }

    /// Whether the last query for the state of a feed was killed.
    pub(in crate::model) fn has_timed_out(&self, feed: Feed) -> bool {
        let mut own = self.failing.iter().filter(|((failing, _), _)| *failing == feed).map(|(_, failure)| failure);
        own.any(|failure| {
            failure.value.kind == ConnectionErrorKind::TimedOut
                && failure.missing_frames.iter().any(|kind| has_state(kind))
        })
    }

    /// The start of the query that the data of a feed waits for. Without data, there is nothing that could get old.
    fn awaited_since(&self, feed: Feed) -> Option<Stamp> {
        let has_data = match feed {
            Feed::Pacemaker => self.status().is_some(),
            Feed::Corosync => self.quorum.is_some(),
            Feed::Drbd => self.drbd.is_some(),
        };
        self.answers.awaited.get(&feed).copied().filter(|_| has_data)
    }

    /// From when the age of a feed counts: its last update, or the moment at which its tool became overdue.
    pub(super) fn vouched_until(&self, feed: Feed) -> Option<Stamp> {
        let update = *self.updated.get(&feed)?;
        let usual = (self.status_time * DURATION_FACTOR).max(self.status_price * PRICE_FACTOR);
        Some(self.awaited_since(feed).map_or(update, |began| update.min(began + usual)))
    }

    /// The last update of a feed; while its tool is overdue, the start of that query.
    pub fn last_answer(&self, feed: Feed) -> Option<Stamp> {
        let update = *self.updated.get(&feed)?;
        let overdue = self.awaited_since(feed).filter(|_| self.vouched_until(feed) < Some(update));
        Some(overdue.unwrap_or(update))
    }

    /// The last moment at which its status is known to have been the state of its Pacemaker.
    pub fn status_confirmed_at(&self) -> Option<Stamp> {
        self.looked.max(self.answers.status_asked)
    }

    /// The freshness of its status. One that is known to be outdated is never live.
    pub(in crate::model) fn status_freshness(&self, now: Stamp) -> Freshness {
        let outdated_since = self.answers.overtaken.or(self.lost_since(Feed::Pacemaker));
        let outdated = outdated_since.map(|since| Freshness::of(Some(since), now).max(Freshness::Late));
        self.feed_freshness(Feed::Pacemaker, now).max(outdated.unwrap_or(Freshness::Live))
    }

    /// Whether its tools run with `sudo -n`, by rules for single commands.
    pub fn has_sudo_rules(&self) -> bool {
        self.answers.lacks_triggers && !self.answers.has_broad_sudo
    }

    /// For how long a change can have gone unnoticed before the query for its status.
    pub fn polling_delay(&self) -> Duration {
        if self.answers.lacks_triggers { POLLING_INTERVAL } else { Duration::ZERO }
    }

    /// Whether the query for its status is overdue, or was killed.
    pub fn has_hung_status(&self) -> bool {
        self.has_timed_out(Feed::Pacemaker)
            || self.last_answer(Feed::Pacemaker) < self.updated.get(&Feed::Pacemaker).copied()
    }
}
