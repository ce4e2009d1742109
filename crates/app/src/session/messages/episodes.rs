//! The course of each trouble beside what the last message has left its reader believing. A message is due where the two differ.
//!
//! Each message shows the whole present, so it also settles the changes that were not due yet.

use core::time::Duration;
use std::collections::BTreeMap;

use super::{MessageNews, NewsKind};
use crate::model::claim::Verdict;
use crate::model::{FindingKey, ResourceId, Rule, Text};
use crate::wire::Stamp;

/// How long a service must be down. A status can be wrong for a moment, and a shorter outage is reported from the ledger.
const OUTAGE_HOLD: Duration = Duration::from_secs(3);

/// A trouble flaps from this appearance on.
const FLAPS: u32 = 3;

/// A trouble that returns within so many holding times is the same one.
const MEMORY: u32 = 15;

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Condition {
    Down(ResourceId),
    Finding(FindingKey),
    /// Any but healthy.
    Verdict(Verdict),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Presence {
    Present,
    /// It was present, and nothing shows that it has ended.
    Unknown,
    Absent,
}

/// What the reader knows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Belief {
    Absent,
    Present,
    Flapping,
}

#[derive(Debug)]
struct Episode {
    title: Text,
    presence: Presence,
    /// When it has last appeared or ended.
    since: Stamp,
    appearances: u32,
    longest_presence: Duration,
    longest_absence: Duration,
    belief: Belief,
    /// The last message that has shown it.
    told_at: Option<Stamp>,
}

#[derive(Debug)]
pub(super) struct Episodes {
    hold: Duration,
    all: BTreeMap<Condition, Episode>,
}

impl Episode {
    fn new(now: Stamp) -> Self {
        Self {
            title: Text::new(""),
            presence: Presence::Present,
            since: now,
            appearances: 1,
            longest_presence: Duration::ZERO,
            longest_absence: Duration::ZERO,
            belief: Belief::Absent,
            told_at: None,
        }
    }

    /// Whether it has been present or absent for longer than it was in its flaps.
    fn is_steady(&self, hold: Duration, now: Stamp) -> bool {
        let longest = if self.presence == Presence::Absent { self.longest_absence } else { self.longest_presence };
        now.since(self.since) >= hold.max(longest * 2)
    }

    fn is_flapping(&self, hold: Duration, now: Stamp) -> bool {
        self.appearances >= FLAPS && !self.is_steady(hold, now)
    }

    fn is_due(&self, condition: &Condition, hold: Duration, now: Stamp) -> bool {
        let lasted = now.since(self.since);
        match (self.presence, self.belief) {
            (Presence::Present, Belief::Absent) => match condition {
                Condition::Down(_) => lasted >= OUTAGE_HOLD.min(hold) || self.appearances >= FLAPS,
                // Without quorum the services stop, and a status may never show that.
                Condition::Finding(key) if key.rule == Rule::NoQuorum => {
                    lasted >= OUTAGE_HOLD.min(hold) || self.appearances >= FLAPS
                }
                Condition::Finding(_) => lasted >= hold || self.appearances >= FLAPS,
                Condition::Verdict(_) => lasted >= hold,
            },
            (Presence::Present, Belief::Flapping) | (Presence::Absent, Belief::Present | Belief::Flapping) => {
                self.is_steady(hold, now)
            }
            (Presence::Unknown, _) | (Presence::Present, Belief::Present) | (Presence::Absent, Belief::Absent) => false,
        }
    }

    /// What a message would leave its reader believing.
    fn next_belief(&self, hold: Duration, now: Stamp) -> Belief {
        match self.presence {
            Presence::Unknown => self.belief,
            Presence::Absent if self.belief == Belief::Absent => Belief::Absent,
            _ if self.is_flapping(hold, now) => Belief::Flapping,
            Presence::Present => Belief::Present,
            Presence::Absent => Belief::Absent,
        }
    }
}

impl Episodes {
    pub(super) fn new(hold: Duration) -> Self {
        Self { hold, all: BTreeMap::new() }
    }

    pub(super) fn observe(
        &mut self,
        present: BTreeMap<Condition, Text>,
        is_unknown: impl Fn(&Condition) -> bool,
        now: Stamp,
    ) {
        for (condition, episode) in &mut self.all {
            if present.contains_key(condition) || episode.presence == Presence::Absent {
                continue;
            }
            if is_unknown(condition) {
                episode.presence = Presence::Unknown;
            } else {
                episode.longest_presence = episode.longest_presence.max(now.since(episode.since).min(self.hold * 2));
                (episode.presence, episode.since) = (Presence::Absent, now);
            }
        }
        self.all.retain(|_, episode| {
            let is_settled = episode.presence == Presence::Absent && episode.belief == Belief::Absent;
            !is_settled || now.since(episode.since) < self.hold * MEMORY
        });

        for (condition, title) in present {
            let episode = self.all.entry(condition).or_insert_with(|| Episode::new(now));
            if episode.presence == Presence::Absent {
                let absence = now.since(episode.since).min(self.hold * MEMORY);
                episode.longest_absence = episode.longest_absence.max(absence);
                (episode.appearances, episode.since) = (episode.appearances.saturating_add(1), now);
            }
            (episode.presence, episode.title) = (Presence::Present, title);
        }
    }

    /// Each turn of a run passes through the same states, and that is no flapping.
    pub(super) fn forget_flaps(&mut self) {
        self.all.retain(|_, episode| episode.presence != Presence::Absent || episode.belief != Belief::Absent);
    }

    pub(super) fn is_outage_due(&self, now: Stamp) -> bool {
        self.all.iter().any(|(condition, episode)| {
            matches!(condition, Condition::Down(_))
                && episode.presence == Presence::Present
                && episode.is_due(condition, self.hold, now)
        })
    }

    pub(super) fn is_change_due(&self, now: Stamp) -> bool {
        self.all.iter().any(|(condition, episode)| episode.is_due(condition, self.hold, now))
    }

    /// Whether a message would leave anything open.
    pub(super) fn has_trouble(&self, now: Stamp) -> bool {
        self.all.values().any(|episode| episode.next_belief(self.hold, now) != Belief::Absent)
    }

    /// Whether the reader knows of a trouble that began then.
    pub(super) fn has_reported(&self, condition: &Condition, began: Stamp) -> bool {
        self.all
            .get(condition)
            .is_some_and(|episode| episode.belief != Belief::Absent || episode.told_at >= Some(began))
    }

    /// Notes that a message shows the present, and returns what that changes for its reader.
    pub(super) fn take_news(&mut self, now: Stamp) -> Vec<MessageNews> {
        let mut news = Vec::new();
        for (condition, episode) in &mut self.all {
            let belief = episode.next_belief(self.hold, now);
            if belief != Belief::Absent || episode.belief != Belief::Absent {
                episode.told_at = Some(now);
            }
            if core::mem::replace(&mut episode.belief, belief) == belief {
                continue;
            }
            let title = &episode.title;
            let (kind, text) = match (condition, belief) {
                (Condition::Verdict(_), _) => continue,
                (Condition::Down(_), Belief::Present) => (NewsKind::Down, title.to_string()),
                (Condition::Down(service), Belief::Flapping) => {
                    (NewsKind::Flapping, format!("{service} goes down again and again"))
                }
                (Condition::Down(service), Belief::Absent) => (NewsKind::Over, format!("{service} is no longer down")),
                (Condition::Finding(_), Belief::Present) => (NewsKind::New, format!("new: {title}")),
                (Condition::Finding(_), Belief::Flapping) => (NewsKind::Flapping, format!("comes and goes: {title}")),
                (Condition::Finding(_), Belief::Absent) => (NewsKind::Over, format!("over: {title}")),
            };
            news.push(MessageNews { kind, at: episode.since, text: Text::from(text) });
        }
        news
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn link() -> Condition {
        Condition::Finding(FindingKey { rule: Rule::LinkDown, subject: Text::new("link 1") })
    }

    /// The second and the news of each message in two hours. `presence`: `None` while it is unknown.
    fn messages(condition: &Condition, presence: impl Fn(u64) -> Option<bool>) -> Vec<(u64, NewsKind)> {
        let mut episodes = Episodes::new(Duration::from_mins(1));
        let mut all = Vec::new();
        for second in 0..7200 {
            let (now, state) = (Stamp::from_secs(second), presence(second));
            let present = (state == Some(true)).then(|| (condition.clone(), Text::new("title")));
            episodes.observe(present.into_iter().collect(), |_| state.is_none(), now);
            if episodes.is_change_due(now) {
                all.extend(episodes.take_news(now).into_iter().map(|news| (second, news.kind)));
            }
        }
        all
    }

    #[test]
    fn finding_and_its_end_are_told_when_they_have_held() {
        assert_eq!(messages(&link(), |at| Some(at < 59)), []);
        assert_eq!(messages(&link(), |at| Some(at < 100)), [(60, NewsKind::New), (160, NewsKind::Over)]);
    }

    #[test]
    fn finding_that_flaps_is_one_message_until_it_is_steady() {
        let ends = messages(&link(), |at| Some(at < 3000 && at % 20 < 10));
        assert_eq!(ends, [(40, NewsKind::Flapping), (3050, NewsKind::Over)]);
        let stays = messages(&link(), |at| Some(at >= 3000 || at % 20 < 10));
        assert_eq!(stays, [(40, NewsKind::Flapping), (3060, NewsKind::New)]);
    }

    #[test]
    fn slow_flapping_falls_silent_after_its_first_return() {
        let all = messages(&link(), |at| Some(at % 240 < 120));
        assert_eq!(all, [(60, NewsKind::New), (180, NewsKind::Over), (300, NewsKind::New)]);
    }

    #[test]
    fn finding_that_cannot_be_checked_has_not_ended() {
        assert_eq!(messages(&link(), |at| (at < 100).then_some(true)), [(60, NewsKind::New)]);
    }

    #[test]
    fn lost_quorum_does_not_wait() {
        let lost = Condition::Finding(FindingKey { rule: Rule::NoQuorum, subject: Text::new("cluster") });
        assert_eq!(messages(&lost, |at| Some(at < 40)), [(3, NewsKind::New), (100, NewsKind::Over)]);
    }

    #[test]
    fn outage_does_not_wait_and_a_restart_loop_is_one() {
        let down = Condition::Down(ResourceId::new("web"));
        let all = messages(&down, |at| Some(at < 3000 && at % 30 < 8));
        assert_eq!(all, [(3, NewsKind::Down), (3038, NewsKind::Over)]);
    }
}
