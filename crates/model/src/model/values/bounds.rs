//! Limits for the data of one node, so that a faulty node cannot fill the memory.

/// The most failing tools of a node.
pub(crate) const TOOLS: usize = 64;

/// The most DRBD resources of a node.
pub(crate) const RESOURCES: usize = 4096;

/// The most volumes of a DRBD resource on one node.
pub(crate) const VOLUMES: usize = 4096;

/// The most peers of a DRBD resource; DRBD 9 itself supports 31.
pub(crate) const PEERS: usize = 64;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::reports::connection::{ConnectionError, ConnectionErrorKind, Contact, Feed};
    use crate::model::reports::observation::{Observation, Observed};
    use crate::model::reports::view::View;
    use crate::model::tools::drbd::replication::{DrbdResource, DrbdStatus, DrbdVolume, Peer};
    use crate::model::values::ids::DrbdName;
    use crate::model::values::text::Text;
    use crate::wire::{NodeKey, Stamp};

    #[test]
    fn drbd_status_is_limited_in_size() {
        let status_with = |names: core::ops::Range<usize>, resource: &DrbdResource| DrbdStatus {
            values: Vec::new(),
            resources: names.map(|number| (DrbdName::new(&format!("r{number}")), resource.clone())).collect(),
        };
        let (mut status, empty) = (DrbdStatus::default(), DrbdResource::default());
        assert!(!status.update(status_with(0..RESOURCES + 10, &empty)));
        assert_eq!(status.resources.len(), RESOURCES);
        assert!(status.update(status_with(7..8, &empty)) && !status.update(status_with(9000..9001, &empty)));
        let full = DrbdResource {
            volumes: (0..10_000).map(|number| (number, DrbdVolume::default())).collect(),
            peers: (0..10_000).map(|id| (id, Peer::default())).collect(),
            ..DrbdResource::default()
        };
        assert!(!status.update(status_with(7..8, &full)));
        let known = DrbdName::new("r7");
        let resource = &status.resources[&known];
        assert_eq!((resource.volumes.len(), resource.peers.len()), (VOLUMES, PEERS));
        // A removed resource makes room for another.
        status.resources.remove(&known);
        assert!(status.update(status_with(9000..9001, &empty)));
    }

    #[test]
    fn failing_tools_above_the_limit_are_reported() {
        let at = Stamp::from_secs(9);
        let mut view = View::new(Contact::Connected, at);
        let error = ConnectionError {
            kind: ConnectionErrorKind::Failed,
            cause: Text::new("x"),
            hint: Text::new("y"),
            obstacle: None,
        };
        for number in 0..TOOLS + 5 {
            let observed = Observed::ToolFailed(
                Feed::Corosync,
                Text::from(format!("tool-{number}")),
                Text::new("links"),
                error.clone(),
            );
            view.observe(&Observation { node: NodeKey::new("ha-node-1"), at, seen: observed });
        }
        assert_eq!(view.failing.len(), TOOLS);
        assert!(view.unreadable[&Feed::Corosync].value.contains("more than 64 failing tools"));
    }
}
