//! Which daemons run on a node, by its own reports.

use crate::model::reports::connection::{ConnectionErrorKind, Feed};
use crate::model::reports::view::View;
use crate::model::tools::outage::stored::StoredBasis;

impl View {
    /// Whether Pacemaker runs on this node; `None`: unknown.
    pub fn runs_pacemaker(&self) -> Option<bool> {
        match self.no_status() {
            Some(ConnectionErrorKind::NotRunning) => Some(false),
            Some(ConnectionErrorKind::Starting) => Some(true),
            _ if self.status().is_some() || (self.headers_only && self.cib.is_some()) => Some(true),
            _ => self.is_not_running(Feed::Pacemaker).then_some(false),
        }
    }

    /// Whether Corosync runs on this node; `None`: unknown.
    pub fn runs_corosync(&self) -> Option<bool> {
        if self.quorum.is_some() { Some(true) } else { self.is_not_running(Feed::Corosync).then_some(false) }
    }

    fn is_not_running(&self, feed: Feed) -> bool {
        self.failing
            .iter()
            .any(|((own, _), failure)| *own == feed && failure.value.kind == ConnectionErrorKind::NotRunning)
    }

    pub fn stored_basis(&self) -> StoredBasis {
        let resources = || self.drbd.iter().flat_map(|status| status.value.resources.values());
        let own = resources().flat_map(|resource| resource.volumes.values()).map(|volume| volume.disk.clone());
        let peers = resources().flat_map(|resource| resource.peers.values()).flat_map(|peer| peer.volumes.values());
        StoredBasis {
            connected_since: self.contact.since,
            runs_pacemaker: self.runs_pacemaker(),
            epochs: self.cib.as_ref().map(|cib| cib.value.version.epochs().into()),
            roles: resources().map(|resource| resource.role.clone()).collect(),
            disks: own.chain(peers.map(|volume| volume.disk.clone())).collect(),
        }
    }
}
