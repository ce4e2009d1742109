//! The list of all clusters, from which the monitor switches to another one.

use super::App;
use super::acts::Act;
use super::command::Command;
use super::screen::Overlay;
use crate::session::ClusterSummary;
use crate::session::effect::Effect;

#[derive(Debug, Default)]
pub(super) struct ClusterList {
    /// The clusters of `clusters.toml`.
    names: Vec<String>,
    /// Those that were read, worst first.
    pub(super) read: Vec<ClusterSummary>,
    /// By name, because the rows move while they are read.
    pub(super) selected: Option<String>,
    next: Option<NextScreen>,
    /// Whether the caller of this session can open the wizard.
    can_complete: bool,
}

/// What opens after a session.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NextScreen {
    Cluster(String),
    /// The wizard of `hatui provision complete`.
    Completion,
}

impl ClusterList {
    pub(super) fn unread(&self) -> impl Iterator<Item = &String> {
        self.names.iter().filter(|name| self.read.iter().all(|summary| summary.name != **name))
    }

    fn rows(&self) -> Vec<&String> {
        self.read.iter().map(|summary| &summary.name).chain(self.unread()).collect()
    }

    fn selected_row(&self) -> usize {
        self.rows().iter().position(|name| Some(*name) == self.selected.as_ref()).unwrap_or(0)
    }
}

impl App {
    pub fn set_cluster_names(&mut self, names: &[String]) {
        self.clusters.names = names.to_vec();
    }

    pub fn allow_completion(&mut self) {
        self.clusters.can_complete = true;
    }

    /// What the user has switched to.
    pub fn next_screen(&self) -> Option<&NextScreen> {
        self.clusters.next.as_ref()
    }

    pub(super) fn open_clusters(&mut self) {
        let list = &mut self.clusters;
        let Some(first) = list.names.first() else {
            return self.session.context.notify("clusters.toml has no cluster");
        };
        let own = list.names.iter().find(|name| self.session.context.title.as_deref() == Some(name.as_str()));
        list.selected = list.selected.take().or_else(|| Some(own.unwrap_or(first).clone()));
        list.read.clear();
        self.session.context.effects.push(Effect::ReadClusters);
        self.screen.open(Overlay::Clusters { scroll: 0 });
        self.scroll_to_row(self.clusters.selected_row());
    }

    pub(super) fn add_summary(&mut self, summary: ClusterSummary) {
        self.clusters.read.retain(|known| known.name != summary.name);
        self.clusters.read.push(summary);
        self.clusters.read.sort_by(ClusterSummary::worst_first);
        if matches!(self.screen.overlays.last(), Some(Overlay::Clusters { .. })) {
            self.scroll_to_row(self.clusters.selected_row());
        }
    }

    /// Runs a command on the list; `false`: it has its usual meaning.
    pub(super) fn run_on_clusters(&mut self, command: Command) -> bool {
        if let Some(row) = self.move_in_list(command, self.clusters.selected_row(), self.clusters.names.len()) {
            self.clusters.selected = self.clusters.rows().get(row).map(|name| (*name).clone());
            return true;
        }
        match command {
            Command::Open => self.request_stop(Act::SwitchCluster),
            Command::Refresh => self.open_clusters(),
            _ => return false,
        }
        true
    }

    pub(super) fn switch_cluster(&mut self) {
        let Some(name) = self.clusters.selected.clone() else { return };
        if self.session.context.title.as_deref() == Some(name.as_str()) {
            self.screen.overlays.pop();
        } else if self.clusters.read.iter().any(|summary| summary.name == name && summary.at.is_none()) {
            self.session.context.notify("not switched: correct this entry in clusters.toml");
        } else {
            self.leave_for(NextScreen::Cluster(name));
        }
    }

    pub(super) fn completion_obstacle(&self) -> Option<&'static str> {
        if self.session.is_read_only() {
            Some("refused: this monitor is read-only")
        } else if self.session.is_simulated() {
            Some("the demo has a cluster of its own for that: hatui demo complete")
        } else if !self.clusters.can_complete {
            Some("run it in a shell: hatui provision complete")
        } else if !self.session.collected_edits().is_empty() {
            Some("apply or drop the collected changes first")
        } else {
            None
        }
    }

    pub(super) fn open_completion(&mut self) {
        match self.completion_obstacle() {
            Some(why) => self.session.context.notify(why),
            None => self.leave_for(NextScreen::Completion),
        }
    }

    /// Ends this session, unless something is running.
    fn leave_for(&mut self, next: NextScreen) {
        let standby =
            self.rolling.as_ref().and_then(|rolling| rolling.in_standby(self.session.context.situation())).cloned();
        if self.session.actions.is_running() {
            self.session.context.notify("not switched: action still running (press a)");
        } else if self.session.is_patching() {
            self.session.context.notify("not switched: rolling maintenance still running (press R)");
        } else if self.session.is_drilling() && !self.session.is_drill_on_stage() {
            self.session.context.notify("not switched: drill still running (press V)");
        } else if let Some(node) = standby {
            self.session
                .context
                .notify(format!("not switched: {node} is in standby for rolling maintenance (press R)"));
        } else {
            self.clusters.next = Some(next);
            self.session.context.quit();
        }
    }
}
