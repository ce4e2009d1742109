//! What speaks against promoting a DRBD copy. Pacemaker does not track the state of the copies.

use std::collections::BTreeSet;

use crate::model::{
    Change, ChangeKind, ConnectionState, DiskState, DrbdName, Fix, NodeName, PromotionRisk, ReplicaSet, argv, fix, own,
};
use crate::situation::remark::{Remark, RemarkLevel};
use crate::situation::{Situation, progress_suffix};

/// The remarks against the promotions among these changes, with the DRBD resource if it is known. Their level is the one
/// for a copy that the operator chose.
pub(crate) fn promotions<'a>(
    changes: impl IntoIterator<Item = &'a Change>,
    situation: Situation<'_>,
) -> Vec<(Option<DrbdName>, Remark)> {
    let mut remarks = Vec::new();
    for change in changes.into_iter().filter(|change| change.kind == ChangeKind::Promote) {
        let Some(node) = change.to.as_ref().or(change.from.as_ref()) else { continue };
        let Some(primitive) = situation.primitives().find(|primitive| primitive.id == change.resource) else {
            continue;
        };
        if let Some(replica) = situation.replica_of(primitive) {
            remarks.extend(copy_remark(situation, replica, node).map(|remark| (Some(replica.name.clone()), remark)));
        } else if primitive.is_drbd() {
            let message = format!("{} would be promoted on {node}: its DRBD resource is unknown", change.resource);
            remarks.push((None, Remark::new(RemarkLevel::Warn, message)));
        }
    }
    remarks
}

/// The remarks against the copies on `to` of the DRBD resources in use on these nodes.
pub(crate) fn copies_in_use(situation: Situation<'_>, on: &BTreeSet<NodeName>, to: &NodeName) -> Vec<Remark> {
    let used = |replica: &&ReplicaSet| {
        on.iter().any(|node| replica.is_primary(node)) && replica.copies_on(to).next().is_some()
    };
    let replicas = situation.cluster.state().replicas.iter().filter(used);
    replicas.filter_map(|replica| copy_remark(situation, replica, to)).collect()
}

/// The remark against a copy that is StandAlone while its peer is unknown: the peer may have newer data, but this copy may be
/// the only one left.
fn standalone_remark(replica: &ReplicaSet, node: &NodeName) -> Option<Remark> {
    let mut ends = replica.ends(node).filter(|_| !replica.is_primary(node));
    let end = ends.find(|end| {
        let is_alone = end.report == Some(&ConnectionState::StandAlone) && end.peer_report.is_none();
        is_alone && replica.older_end(end.tie).is_none()
    })?;
    let message = format!("{} on {node}: StandAlone, may be older than the copy on {}", replica.name, end.peer);
    let fix = fix!["connect it first: ", own!["drbd", "connect", replica.name, node]];
    Some(Remark::new(RemarkLevel::Raise, crate::situation::remark::RemarkMessage::lost_data(message)).help(fix))
}

/// The remark on promoting the copy on a node that the operator chose.
pub(crate) fn chosen_copy_remark(situation: Situation<'_>, replica: &ReplicaSet, node: &NodeName) -> Option<Remark> {
    let is_diskless = || replica.copies_on(node).any(|copy| copy.client);
    let message = || format!("{} on {node}: diskless, reads and writes go over the network", replica.name);
    copy_remark(situation, replica, node).or_else(|| is_diskless().then(|| Remark::new(RemarkLevel::Warn, message())))
}

/// The remark against promoting the copy on `node`; `None`: nothing is known against it.
fn copy_remark(situation: Situation<'_>, replica: &ReplicaSet, node: &NodeName) -> Option<Remark> {
    let name = &replica.name;
    let Some(doubt) = replica.promotion_risk(node) else { return standalone_remark(replica, node) };
    let (message, fix) = match doubt {
        PromotionRisk::New => (
            format!("{name} was never synchronized: no copy has valid data"),
            fix!["on the node with the right data: ", argv!["drbdadm", "primary", "--force", name]],
        ),
        PromotionRisk::NoData => (
            format!("{name} on {node} is diskless, and not connected to an UpToDate copy"),
            way_to_connect(replica, node, "connect it"),
        ),
        PromotionRisk::NotUpToDate(disk, resync) => {
            let progress = resync.map_or_else(String::new, |sync| format!(", SyncTarget{}", progress_suffix(sync)));
            let word = disk.map_or("unknown", DiskState::word);
            let is_cut_off = disk.is_some() && !replica.replicates(node);
            let to_connect = || is_cut_off.then(|| way_to_connect(replica, node, "connect it"));
            let fix = ways_of_stranded(name, situation).or_else(to_connect).filter(|_| resync.is_none());
            (
                format!("the copy of {name} on {node} is {word}{progress}"),
                fix.unwrap_or_else(|| Fix::advice("wait until it is UpToDate")),
            )
        }
        PromotionRisk::Split(connection) => {
            (format!("the copies of {name} differ (split brain)"), replica.way_out_of_split_brain(connection))
        }
        PromotionRisk::Apart(used) => (
            format!("{name} on {node} may be outdated, because it is not connected to the copy in use on {used}"),
            way_to_connect(replica, node, "connect it and wait until it is UpToDate"),
        ),
    };
    Some(Remark::new(RemarkLevel::Refuse, message).help(fix))
}

/// `drbd connect` helps only on an end that is StandAlone. The others try to connect already.
fn way_to_connect(replica: &ReplicaSet, node: &NodeName, advice: &str) -> Fix {
    let is_standalone = matches!(replica.connection(node), None | Some(ConnectionState::StandAlone));
    match is_standalone.then_some(node).or_else(|| replica.standalone_peers(node).next()) {
        Some(end) => fix![advice, ": ", own!["drbd", "connect", replica.name, end]],
        None => Fix::advice("check the network between the nodes, and wait for the resync"),
    }
}

/// The fixes that the findings have for a volume whose newest copy is on a node that is down.
pub(crate) fn ways_of_stranded(name: &DrbdName, situation: Situation<'_>) -> Option<Fix> {
    let volume = situation.cluster.stranded_volumes(situation.now).into_iter().find(|volume| volume.name == *name)?;
    let ways = [volume.safe_way()].into_iter().chain(volume.survival());
    Some(Fix::joined(ways))
}
