//! The turns of drills and rolling runs, and whether they go as planned. Alerts and messages are silent only about those that do.
//!
//! The mark of a run never expires, so its turn does. What has ended the silence of a turn ends it for good.

use core::time::Duration;

use super::findings::{Finding, Rule};
use super::reducer::Cluster;
use crate::model::tools::pacemaker::status::{FenceStatus, UNFENCE};
use crate::model::tools::run_mark::{LONGEST_PAUSE, RunMark, RunTurn, TURN_LIMIT};
use crate::model::values::ids::NodeName;
use crate::wire::Stamp;

/// How far the clock of the run's workstation may be ahead. A later start would stretch the limit.
const CLOCK_LEAD: Duration = Duration::from_mins(5);

/// An outage is dated from the last report before it, which can be older than the mark.
const DATING_ERROR: Duration = Duration::from_secs(5);

/// The stopwatch concludes an outage within a few turns.
const MOST_TURNS: usize = 16;

#[derive(Debug, Clone)]
struct SeenTurn {
    mark: RunMark,
    turn: RunTurn,
    /// On this host's clock.
    began: Stamp,
    /// The last moment at which the mark had it.
    seen_at: Stamp,
    has_gone_wrong: bool,
}

#[derive(Debug, Clone, Default)]
pub(super) struct PlannedWork {
    /// Oldest first.
    turns: Vec<SeenTurn>,
    /// Since when any service has been down or frozen in a turn.
    down_since: Option<Stamp>,
    refreshed_at: Stamp,
}

impl Finding {
    pub(super) fn is_expected_failure(&self, turn: &RunTurn) -> bool {
        let is_failure = self.rule.is_failure() || self.rule == Rule::FailCount;
        is_failure && self.subject.resource().is_some_and(|id| turn.expects_failure_of(id))
    }
}

impl SeenTurn {
    fn is_planned_at(&self, at: Stamp) -> bool {
        let end = self.seen_at.min(self.began + TURN_LIMIT);
        !self.has_gone_wrong && (self.began.before(DATING_ERROR)..=end).contains(&at)
    }

    fn orders_fencing(&self, node: &NodeName) -> bool {
        self.turn.has_fencing && self.mark.nodes.contains(node)
    }

    fn has_other_fencing(&self, cluster: &Cluster) -> bool {
        let events = cluster.state().status.iter().flat_map(|status| status.fencing.iter().flatten());
        for event in events.filter(|event| event.action != UNFENCE) {
            let is_new = event.status == FenceStatus::Pending || cluster.time_of_fencing(event) >= Some(self.began);
            if is_new && !self.orders_fencing(&event.target) {
                return true;
            }
        }
        false
    }

    fn has_other_failure(&self, cluster: &Cluster) -> bool {
        let mut failures = cluster.counted_findings().filter(|finding| finding.rule.is_failure());
        failures.any(|finding| finding.since >= self.began && !finding.is_expected_failure(&self.turn))
    }
}

impl PlannedWork {
    /// Call it when the findings are known.
    pub(super) fn update(&mut self, cluster: &Cluster, now: Stamp) {
        self.refreshed_at = now;
        let mark = cluster.run_mark().filter(|mark| mark.kind.is_some() && !mark.nodes.is_empty());
        let Some(mark) = mark else { return };
        let Some(turn) = mark.turn.clone().filter(|turn| turn.began <= now + CLOCK_LEAD) else { return };

        let known = self.turns.iter().position(|seen| seen.mark.id == mark.id && seen.turn == turn);
        let position = known.unwrap_or_else(|| {
            self.turns.drain(..self.turns.len().saturating_sub(MOST_TURNS - 1));
            let began = turn.began.min(now);
            self.turns.push(SeenTurn { mark: mark.clone(), turn, began, seen_at: now, has_gone_wrong: false });
            self.down_since = None;
            self.turns.len() - 1
        });
        if cluster.state().has_fresh_status() {
            let is_frozen = cluster.counted_findings().any(|finding| finding.rule == Rule::DrbdSuspended);
            let is_down = is_frozen || !cluster.services_down(now).is_empty();
            self.down_since = is_down.then(|| self.down_since.unwrap_or(now));
        }

        let stays_down = self.down_since.is_some_and(|since| now.since(since) >= LONGEST_PAUSE);
        // Then no status may ever show that the services have stopped.
        let is_lasting_halt = |finding: &Finding| {
            matches!(finding.rule, Rule::NoQuorum | Rule::ClusterDown) && now.since(finding.since) >= DATING_ERROR
        };
        let sees_other_node = cluster.connected().any(|(node, _)| !mark.nodes.contains(node));
        let is_halted = sees_other_node && cluster.counted_findings().any(is_lasting_halt);
        let seen = &mut self.turns[position];
        seen.seen_at = now;
        seen.has_gone_wrong |= mark.has_stopped
            || stays_down
            || is_halted
            || seen.has_other_fencing(cluster)
            || seen.has_other_failure(cluster);
    }

    fn turn_at(&self, at: Stamp) -> Option<&SeenTurn> {
        // The margin of a turn must not excuse the end of the one before it.
        let last = self.turns.iter().rfind(|seen| seen.began <= at && at <= seen.seen_at);
        last.or_else(|| self.turns.iter().find(|seen| seen.began > at)).filter(|seen| seen.is_planned_at(at))
    }
}

impl Cluster {
    /// The mark of the run whose turn goes as planned, as of the last refresh.
    pub fn planned_turn(&self) -> Option<&RunMark> {
        let work = self.planned_work();
        work.turn_at(work.refreshed_at).map(|seen| &seen.mark)
    }

    /// Whether an outage that began then belongs to a turn that has gone as planned so far.
    pub fn is_planned_outage(&self, began: Stamp) -> bool {
        self.planned_work().turn_at(began).is_some()
    }

    /// Whether a drill has ordered the fencing that ended then.
    pub fn is_planned_fencing(&self, node: &NodeName, at: Stamp) -> bool {
        let work = self.planned_work();
        work.turn_at(at.min(work.refreshed_at)).is_some_and(|seen| seen.orders_fencing(node))
    }
}
