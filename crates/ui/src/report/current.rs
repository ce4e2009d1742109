//! Whether there is current data: an empty list without data means unknown, not none.

use crate::model::reports::observation::DrbdMode;
use crate::model::{Cluster, Feed, Freshness, View};
use crate::wire::Stamp;

fn any_current_view(cluster: &Cluster, feed: Feed, now: Stamp, has_data: impl Fn(&View) -> bool) -> bool {
    cluster.views().values().any(|view| view.feed_freshness(feed, now) <= Freshness::Late && has_data(view))
}

/// Whether any node reports its links.
pub(super) fn links(cluster: &Cluster, now: Stamp) -> bool {
    any_current_view(cluster, Feed::Corosync, now, |view| view.links.is_some())
}

/// Whether any node reports its replication, or that it has none.
pub(super) fn replication(cluster: &Cluster, now: Stamp) -> bool {
    any_current_view(cluster, Feed::Drbd, now, |view| view.drbd.is_some() || view.drbd_mode == Some(DrbdMode::Absent))
}
