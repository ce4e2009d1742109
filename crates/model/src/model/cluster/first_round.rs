//! Whether the nodes have sent all their data once. Until then, a missing finding means nothing.

use super::reducer::Cluster;
use crate::model::reports::connection::Feed;
use crate::model::reports::observation::DrbdMode;
use crate::model::reports::view::View;
use crate::model::values::units::count;

impl Cluster {
    /// The connected nodes from which data of the first round is still to come.
    pub fn incomplete_nodes(&self) -> Vec<&str> {
        let is_complete = |view: &View| {
            // A recorded state has only Pacemaker's data, of which the status comes last.
            if self.is_recorded() { view.pacemaker.is_some() } else { view.has_first_round() }
        };
        let connected = self.views().iter().filter(|(_, view)| view.is_connected());
        connected.filter(|(_, view)| !is_complete(view)).map(|(node, _)| node.as_str()).collect()
    }

    /// How many resources the status counts, but does not list.
    pub fn unlisted_resources(&self) -> usize {
        self.state().status.as_ref().map_or(0, |status| status.unlisted_resources)
    }

    /// What the verdict needs and lacks: resources in the status, or the data of those nodes.
    pub(in crate::model) fn incomplete_data(&self) -> Option<String> {
        if let unlisted @ 1.. = self.unlisted_resources() {
            return Some(format!(
                "{} counted, but not listed: use `crm_mon --inactive`, without `--group-by-node`",
                count(unlisted, "resource")
            ));
        }
        let nodes = self.needs_complete_data().then(|| self.incomplete_nodes())?;
        (!nodes.is_empty()).then(|| format!("data of {} incomplete", nodes.join(", ")))
    }
}

impl View {
    /// Whether each watcher has sent the last frame of its first round, or cannot: the clock for Corosync, the node attributes for
    /// Pacemaker.
    fn has_first_round(&self) -> bool {
        let corosync = self.clock_ahead_ms.is_some() || self.ended.contains_key(&Feed::Corosync);
        let drbd = self.drbd_mode == Some(DrbdMode::Absent) || self.drbd.is_some() || self.has_trouble(Feed::Drbd);
        let pacemaker = match &self.pacemaker {
            Some(status) => {
                status.value.is_err() || self.node_attributes.is_some() || self.has_trouble(Feed::Pacemaker)
            }
            // Another node of its partition sends the status.
            None if self.headers_only => self.is_remote || self.cib.is_some() || self.has_trouble(Feed::Pacemaker),
            // `cibadmin` fails before `crm_mon` says why.
            None => self.is_broken(Feed::Pacemaker),
        };
        corosync && drbd && pacemaker
    }

    fn has_trouble(&self, feed: Feed) -> bool {
        self.failing.keys().any(|(failing, _)| *failing == feed) || self.is_broken(feed)
    }

    fn is_broken(&self, feed: Feed) -> bool {
        self.ended.contains_key(&feed) || self.unreadable.contains_key(&feed)
    }
}
