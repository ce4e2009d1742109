//! The state that all parts of the app share: cluster, time, screen, and effects to perform.
//!
//! It also has the running commands. Each part recognises its own by their `RunId`.

use super::KeyTarget;
use super::event::Effect;
use super::queries::{CheckScope, WantedAnswers};
use super::released::StoredScreen;
use super::runs::Runs;
use crate::model::{CibVersion, Cluster, NodeName, Text};
use crate::situation::Situation;
use crate::wire::Stamp;

/// The state shared by all parts of the app. Each part owns the rest of its state.
#[derive(Debug)]
pub(super) struct AppContext {
    /// The cluster as it is now, paused or not.
    pub(super) cluster: Cluster,
    /// While the display is paused: the cluster that is shown, and when it was paused.
    pub(super) paused: Option<(Box<Cluster>, Stamp)>,
    /// The time of the last event.
    pub(super) now: Stamp,
    /// When the session began.
    pub(super) started_at: Stamp,
    pub(super) screen: StoredScreen,
    pub(super) runs: Runs,
    /// What the runtime has to do, in order.
    pub(super) effects: Vec<Effect>,
    /// The name that the user gave the cluster.
    pub(super) title: Option<Text>,
    pub(super) read_only: bool,
    pub(super) check_scope: CheckScope,
    pub(super) wanted: WantedAnswers,
}

impl AppContext {
    /// The cluster for actions: live, also while the display is paused.
    pub(super) fn situation(&self) -> Situation<'_> {
        Situation { cluster: &self.cluster, now: self.now }
    }

    /// The name of the cluster: as the user gave it, else `cluster-name`; empty if there is none.
    pub(super) fn name(&self) -> String {
        self.title.as_ref().or_else(|| self.cluster.name()).map(ToString::to_string).unwrap_or_default()
    }

    /// The nodes that Pacemaker reports.
    pub(super) fn members(&self) -> impl Iterator<Item = &NodeName> {
        let members = self.cluster.state().status.iter().flat_map(|status| &status.members);
        members.map(|member| &member.name)
    }

    /// The same, for the journal.
    pub(super) fn member_names(&self) -> Vec<String> {
        self.members().map(ToString::to_string).collect()
    }

    /// The version of the CIB.
    pub(super) fn cib(&self) -> Option<CibVersion> {
        // A user who may not ask Corosync sees no partitions.
        let of_source = || Some(self.cluster.source()?.cib.as_ref()?.value.version);
        self.cluster.state().partitions.first().and_then(|partition| partition.cib).or_else(of_source)
    }

    /// Whether the configuration has changed since this version.
    pub(super) fn is_reconfigured(&self, since: Option<CibVersion>) -> bool {
        let epoch = |version: CibVersion| (version.admin_epoch, version.epoch);
        self.cib().zip(since).is_some_and(|(now, then)| epoch(now) > epoch(then))
    }

    /// Whether nothing may be changed. Shows a notice then.
    pub(super) fn refuse_read_only(&mut self) -> bool {
        if self.read_only {
            self.notify("read-only: nothing can be changed");
        }
        self.read_only
    }

    /// Shows a notice until the next key.
    pub(super) fn notify(&mut self, message: impl Into<String>) {
        self.screen.notice = Some(message.into());
    }

    /// Whether a key comes too soon after a change of the screen: it may be aimed at the previous content. Shows a notice
    /// then.
    pub(super) fn is_too_soon(&mut self, target: KeyTarget) -> bool {
        let too_soon = !self.screen.is_stable(target, self.now);
        if too_soon {
            self.notify(match target {
                KeyTarget::Row => "the selected row just changed: check it, then press again",
                KeyTarget::Box => "this box just appeared: read it, then press again",
                KeyTarget::Action => "this page just changed, nothing was run: check it, then press again",
            });
        }
        too_soon
    }
}
