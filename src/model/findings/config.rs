//! Configuration: maintenance mode, dangerous policies, constraints that were left over.

use std::collections::{BTreeMap, BTreeSet};

use super::context::{RuleContext, list};
use super::{Finding, RuleResult, Severity, critical, raise, raise_after, unknown, warning};
use crate::model::{Dc, LeftoverKind, Location, NodeName, ReplicaSet, ResourceId, Score, Text};
use crate::wire::{NodeKey, Stamp};

/// Cluster options that stop resources or put them at risk.
pub(super) fn modes(context: &RuleContext<'_>) -> Vec<RuleResult> {
    let Some(options) = context.status_options() else { return Vec::new() };
    let mut results = Vec::new();
    if options.maintenance_mode == Some(true) {
        let title = "maintenance mode on: resources are not monitored or recovered";
        let finding = warning("maintenance-mode", "cluster", title).help("crm_attribute -n maintenance-mode -v false");
        results.push(raise(context.with_status_evidence(finding, "maintenance-mode=true")));
    }
    if options.stop_all_resources == Some(true) {
        let (title, fix) = match context.cluster.option(crate::model::stored::STOP_MARK) {
            Some(_) => ("services stopped by `cluster stop`", "press O, or: hatui run cluster start"),
            None => {
                ("stop-all-resources=true: the cluster stops all resources", "crm_attribute -n stop-all-resources -D")
            }
        };
        let finding = critical("stop-all-resources", "cluster", title).help(fix);
        results.push(raise(context.with_status_evidence(finding, "stop-all-resources=true")));
    }
    match options.no_quorum_policy.as_deref() {
        Some("ignore") => {
            let title = "no-quorum-policy=ignore: a cluster split runs resources twice";
            let finding = warning("quorum-ignored", "cluster", title)
                .meaning("Both sides of a split run all resources; with DRBD this causes a split brain")
                .help("with two nodes set two_node: 1 in corosync.conf; then: crm_attribute -n no-quorum-policy -D");
            results.push(raise(context.with_status_evidence(finding, "no-quorum-policy=ignore")));
        }
        None => results.push(unknown("quorum-ignored", "cluster", "no-quorum-policy missing in the cluster status")),
        Some(_) => {}
    }
    results
}

/// Constraints that a move, a ban or a DRBD handler left over.
pub(super) fn left_over(context: &RuleContext<'_>) -> Vec<RuleResult> {
    if let Some((key, stamped)) = context.configured(|view| view.locations.as_ref()) {
        return stamped
            .value
            .iter()
            .filter_map(|location| left_over_finding(context, location, key, stamped.since))
            .collect();
    }
    // The status contains only the bans.
    let bans = context.status().map(|status| status.bans.as_slice()).unwrap_or_default();
    let Some((key, view)) = context.source() else { return Vec::new() };
    let at = view.pacemaker.as_ref().map_or(context.now, |stamped| stamped.since);
    let locations = bans.iter().map(|ban| Location {
        id: ban.id.clone(),
        resource: Some(ban.resource.clone()),
        node: Some(ban.node.clone()),
        score: Some(Score::new(ban.weight)),
        role: ban.promoted_only.then(|| Text::new("Promoted")),
        ends: None,
    });
    let mut results: Vec<RuleResult> =
        locations.filter_map(|location| left_over_finding(context, &location, key, at)).collect();
    results.push(unknown("left-over", "cluster", "constraints unknown, except bans"));
    results
}

fn left_over_finding(context: &RuleContext<'_>, location: &Location, key: &NodeKey, at: Stamp) -> Option<RuleResult> {
    let kind = location.left_by_move()?;
    // The finding `survived` has the fix that undoes all in the right order.
    let is_of_survival = kind == LeftoverKind::DrbdHandler && super::survival::survival(context).is_some();
    if is_of_survival || location.is_under_way(context.now) {
        return None;
    }
    let id = &location.id;
    let resource = location.resource.as_ref().map_or("resource", ResourceId::as_str);
    let node = location.node.as_ref().map_or_else(|| "some nodes".to_owned(), ToString::to_string);
    let role = location.role.as_ref().map_or_else(String::new, |role| format!(" ({role})"));
    let expires = if location.is_over(context.now) { "expired" } else { "expires" };
    let ends = location.ends.as_ref().map_or_else(String::new, |ends| format!("; {expires} {ends}"));
    let pinned = format!("{resource}{role} pinned to {node} by constraint {id}");
    let (severity, title, meaning) = match kind {
        LeftoverKind::Ban => (
            Severity::Warning,
            format!("{resource}{role} banned from {node} by constraint {id}"),
            "Left over from a move or ban: the resource cannot fail over there until it is removed",
        ),
        LeftoverKind::Prefer => {
            (Severity::Info, pinned, "Left over from a move: the resource returns there whenever possible")
        }
        LeftoverKind::Lease if location.is_over(context.now) => (
            Severity::Info,
            format!("{resource}{role}: expired constraint {id} left over"),
            "Left over from an interrupted move by hatui: it has no effect any more",
        ),
        LeftoverKind::Lease if location.ends.is_some() => {
            (Severity::Info, pinned, "Temporary constraint of a move by hatui that may have been interrupted")
        }
        LeftoverKind::Lease => {
            (Severity::Info, pinned, "Kept on purpose by a move by hatui: the resource returns there whenever possible")
        }
        LeftoverKind::DrbdHandler if drbd_in_sync(context) => (
            Severity::Warning,
            format!("{resource}: DRBD fence constraint left over, all copies UpToDate"),
            "Set by DRBD's fence-peer handler while a copy was old; its unfence handler did not remove it",
        ),
        LeftoverKind::DrbdHandler => (
            Severity::Info,
            format!("{resource}: promotion limited by DRBD fencing until all copies are UpToDate"),
            "Set by DRBD's fence-peer handler; its unfence handler removes it after the resync",
        ),
    };
    let of_handler = kind == LeftoverKind::DrbdHandler;
    // `crm_resource --clear` would also remove constraints that others set on the resource.
    let remove = format!("cibadmin --delete --xpath \"//rsc_location[@id='{id}']\"");
    let (name, help) = if of_handler && severity == Severity::Info {
        ("handler-constraint", "wait for the end of the resync".to_owned())
    } else if of_handler {
        ("left-over", format!("if drbdadm status shows UpToDate on all nodes: {remove}"))
    } else {
        ("left-over", format!("press u in hatui, or: {remove}"))
    };
    let score = location.score.map_or_else(|| "by rule".to_owned(), |score| score.to_string());
    // The creation time of a constraint by hatui follows from its expiry.
    let since = location.lease_began().map_or(context.now, |began| began.min(context.now));
    let finding = Finding::new(name, id, severity, title).since(since).meaning(format!("{meaning}{ends}")).help(help);
    Some(raise_after(
        finding.evidence(key, at, format!("rsc_location {id}, score {score}")),
        if of_handler { 5 } else { 0 },
    ))
}

/// Whether every known DRBD copy is connected and UpToDate.
fn drbd_in_sync(context: &RuleContext<'_>) -> bool {
    context.has_drbd() && context.state.replicas.iter().all(ReplicaSet::is_in_sync)
}

/// Resources that wait for a node that was shut down.
pub(super) fn shutdown_lock(context: &RuleContext<'_>) -> Vec<RuleResult> {
    let mut locked_by_node: BTreeMap<&NodeName, BTreeSet<&ResourceId>> = BTreeMap::new();
    for primitive in context.primitives() {
        if let Some(node) = &primitive.locked_to {
            locked_by_node.entry(node).or_default().insert(&primitive.id);
        }
    }
    let results = locked_by_node.into_iter().map(|(node, locked)| {
        let locked: Vec<&ResourceId> = locked.into_iter().collect();
        let title = format!("{} stopped until {node} is back (shutdown-lock)", list(&locked));
        let release = locked.iter().map(|id| format!("crm_resource --refresh -r {id} --node {node}"));
        let release = release.collect::<Vec<_>>().join("; ");
        let finding = critical("shutdown-lock", node, title)
            .meaning("The node was shut down cleanly: the cluster keeps its resources for it")
            .help(format!("start {node}, or start them elsewhere: {release}"));
        raise(context.with_status_evidence(finding, format!("locked_to {node}")))
    });
    results.collect()
}

/// Pacemaker and Corosync report different quorum states.
pub(super) fn quorum_disputed(context: &RuleContext<'_>) -> Vec<RuleResult> {
    let Some((key, view)) = context.source().filter(|_| context.status_is_fresh()) else { return Vec::new() };
    let Some(Dc::Node { name: dc, with_quorum: Some(by_pacemaker) }) = context.status().map(|status| &status.dc) else {
        return Vec::new();
    };
    let Some(by_corosync) = view.quorum.as_ref().and_then(|stamped| stamped.value.quorate) else { return Vec::new() };
    if by_corosync == *by_pacemaker {
        return Vec::new();
    }
    let quorum_label = |quorate: bool| if quorate { "quorum" } else { "no quorum" };
    let title = format!("Corosync reports {}, Pacemaker {}", quorum_label(by_corosync), quorum_label(*by_pacemaker));
    let finding = warning("quorum-disputed", "cluster", title)
        .evidence(
            key,
            context.now,
            format!("corosync-quorumtool: {}, crm_mon: {}", quorum_label(by_corosync), quorum_label(*by_pacemaker)),
        )
        .help(format!("on {dc}: journalctl -u pacemaker"));
    vec![raise_after(finding, 5)]
}
