//! The state that all parts of a session share: cluster, time, effects to perform, and news for a screen.
//!
//! It also has the running commands. Each part recognises its own by their `RunId`.

use super::budget::{ClusterActivity, ClusterLoad, NodeBudget, NodeLoad};
use super::effect::Effect;
use super::queries::{CheckScope, WantedAnswers};
use super::runs::Runs;
use crate::model::{CibVersion, Cluster, Feed, Freshness, NodeName, NodeState, Rule, Text, View, WatchCondition};
use crate::session::actions::Offer;
use crate::situation::Situation;
use crate::wire::Stamp;

/// What a session tells its screen, if it has one.
#[derive(Debug)]
pub(crate) enum SessionNews {
    Notice(String),
    /// A part of hatui has failed.
    Failed(Text),
    /// A new action replaces the last one.
    ActionBegun,
    ActionPlanned {
        is_refresh: bool,
    },
    /// The action has reached another stage without a key.
    ActionChanged,
    /// It has begun to run, or has ended.
    ActionAdvanced,
    ActionConfirmed,
    /// The user must deal with the running action first.
    ActionInTheWay,
    /// The action is dropped, or is a step of a run.
    ActionHidden,
    /// What earlier sessions have left over.
    LeftOver(Vec<Offer>),
    RollingRunWanted,
    /// A drill has caused the fault with this caption.
    FaultCaused(String),
}

/// The state shared by all parts of a session. Each part owns the rest of its state.
#[derive(Debug)]
pub struct SessionContext {
    pub cluster: Cluster,
    /// The time of the last event.
    pub(crate) now: Stamp,
    /// When the session began.
    pub(crate) started_at: Stamp,
    pub(crate) news: Vec<SessionNews>,
    pub(crate) runs: Runs,
    pub(super) budget: NodeBudget,
    /// What the runtime has to do, in order.
    pub(crate) effects: Vec<Effect>,
    /// The name that the user gave the cluster.
    pub(crate) title: Option<Text>,
    pub(crate) read_only: bool,
    pub check_scope: CheckScope,
    pub wanted: WantedAnswers,
}

impl SessionContext {
    /// The cluster for actions: live, also while the display is paused.
    pub(crate) fn situation(&self) -> Situation<'_> {
        Situation { cluster: &self.cluster, now: self.now }
    }

    /// The name of the cluster: as the user gave it, else `cluster-name`; empty if there is none.
    pub(crate) fn name(&self) -> String {
        self.title.as_ref().or_else(|| self.cluster.name()).map_or_default(ToString::to_string)
    }

    /// The nodes that Pacemaker reports.
    pub(crate) fn members(&self) -> impl Iterator<Item = &NodeName> {
        let members = self.cluster.state().status.iter().flat_map(|status| &status.members);
        members.map(|member| &member.name)
    }

    /// The same, for the journal.
    pub(crate) fn member_names(&self) -> Vec<String> {
        self.members().map(ToString::to_string).collect()
    }

    /// The version of the CIB.
    pub(crate) fn cib(&self) -> Option<CibVersion> {
        // A user who may not ask Corosync sees no partitions.
        let of_source = || Some(self.cluster.source()?.cib.as_ref()?.value.version);
        self.cluster.state().partitions.first().and_then(|partition| partition.cib).or_else(of_source)
    }

    /// Whether the configuration has changed since this version.
    pub(crate) fn is_reconfigured(&self, since: Option<CibVersion>) -> bool {
        self.cib().zip(since).is_some_and(|(now, then)| now.epochs() > then.epochs())
    }

    /// Tells the budget what the nodes report now, and the watchers what follows from it.
    pub(super) fn observe_load(&mut self, has_action: bool, has_run: bool) {
        let query_time = self.cluster.views().values().map(|view| view.status_time).max().unwrap_or_default();
        let status_since = self.cluster.source().and_then(|view| Some(view.pacemaker.as_ref()?.since));
        let load = ClusterLoad { cib: self.cib(), status_since, activity: self.activity(), query_time };
        self.budget.observe(load, self.now);
        self.cluster.observe_condition(WatchCondition::Working(self.budget.gives_way(self.now)));
        let is_large = self.is_large_cluster();
        for (key, view) in self.cluster.views().iter().filter(|(_, view)| view.freshness(self.now) <= Freshness::Late) {
            // A run takes nodes away, and its guard would take the step back to a listener's status for a second outage.
            let is_answered_by_dc = !has_run && self.is_answered_by_dc(view);
            let node =
                NodeLoad { price: view.status_price, is_answered_by_dc, has_action: has_action || has_run, is_large };
            if let Some(budget) = self.budget.renew(key, node, self.now) {
                self.effects.push(Effect::Budget { node: key.clone(), budget });
            }
        }
    }

    fn activity(&self) -> ClusterActivity {
        let (situation, cluster) = (self.situation(), &self.cluster);
        let Some(status) = situation.status().filter(|_| situation.is_fresh()) else { return ClusterActivity::Nothing };
        let awaits_loss = cluster.has_finding(Rule::NodeUnreachable) || cluster.is_about_to_find(Rule::NodeUnreachable);
        if cluster.has_finding(Rule::FencingFailed) {
            ClusterActivity::Nothing
        } else if awaits_loss || !situation.being_fenced().is_empty() {
            ClusterActivity::Fencing
        } else if status.dc.name().is_none() || situation.has_running_operation() {
            ClusterActivity::Operation
        } else if !situation.is_cluster_idle() || situation.services_down().is_some_and(|down| !down.is_empty()) {
            ClusterActivity::ServiceDown
        } else {
            ClusterActivity::Nothing
        }
    }

    /// A split has two truths, and so can a silence. A DC in standby or in its shutdown may be gone in a moment.
    fn is_answered_by_dc(&self, view: &View) -> bool {
        let dc_of = |view: &View| view.status()?.dc.name().cloned();
        let Some(dc) = dc_of(view).filter(|dc| Some(dc) != view.name()) else { return false };
        let answers = |other: &View| {
            other.name() == Some(&dc)
                && dc_of(other).as_ref() == Some(&dc)
                && other.feed_freshness(Feed::Pacemaker, self.now) == Freshness::Live
        };
        let state = self.cluster.state();
        let member = state.status.as_ref().and_then(|status| status.member(&dc));
        let stays = member.is_some_and(|member| member.state() == NodeState::Online && member.shutdown != Some(true));
        stays && !state.is_partitioned() && self.cluster.views().values().any(answers)
    }

    /// Whether the session goes on after its first answer.
    pub(crate) fn is_watching(&self) -> bool {
        self.wanted.has_screen || self.wanted.is_continuous
    }

    /// Whether what can wait is left out. A command that answers once has seen no progress, so it goes by the age of the operations.
    /// One that was asked for a cause, or for a plan, defers nothing.
    pub fn defers_checks(&self) -> bool {
        if self.is_watching() {
            return self.budget.gives_way(self.now);
        }
        self.check_scope == CheckScope::Failover && self.cluster.is_making_progress(self.now)
    }

    /// Whether the cluster has work, and has made no progress with it for a long time.
    pub(super) fn has_stalled(&self) -> bool {
        self.is_watching() && self.situation().is_fresh() && !self.budget.gives_way(self.now)
    }

    /// Whether nothing may be changed. Shows a notice then.
    pub(crate) fn refuse_read_only(&mut self) -> bool {
        if self.read_only {
            self.notify("read-only: nothing can be changed");
        }
        self.read_only
    }

    /// Shows a notice until the next key.
    pub(crate) fn notify(&mut self, message: impl Into<String>) {
        self.announce(SessionNews::Notice(message.into()));
    }

    pub(crate) fn announce(&mut self, news: SessionNews) {
        self.news.push(news);
    }
}
