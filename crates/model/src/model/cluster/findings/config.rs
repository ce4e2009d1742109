//! Configuration: maintenance mode, dangerous policies, constraints that were left over.

use std::collections::{BTreeMap, BTreeSet};

use super::context::{RuleContext, list};
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, Severity, critical, info, raise, raise_after, unknown, warning};
use crate::model::reports::connection::Feed;
use crate::model::tools::fencing::fence_setup::is_nonzero;
use crate::model::tools::pacemaker::config::{HANDLER_PREFIX, LeftoverKind, Location, REBUILD_BAN_PREFIX, Score};
use crate::model::tools::pacemaker::status::{Ban, Dc};
use crate::model::values::fixes::{Fix, Remedy, argv, fix};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::model::values::units::joined;
use crate::wire::{NodeKey, Stamp};

/// Cluster options that stop resources or put them at risk.
pub(super) fn modes(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let Some(options) = context.status_options() else { return Vec::new() };
    let mut results = Vec::new();
    if options.maintenance_mode == Some(true) {
        results.push(raise(context.with_status_evidence(maintenance_mode(), "maintenance-mode=true")));
    }
    if options.stop_all_resources == Some(true) {
        let (title, fix) = match context.cluster.option(crate::model::tools::outage::stored::STOP_MARK) {
            Some(_) if context.primitives().any(|part| !part.on.is_empty() && !part.is_fence_device()) => {
                ("`cluster stop` is stopping the services", Fix::from(Remedy::StartCluster))
            }
            Some(_) => ("services stopped by `cluster stop`", Fix::from(Remedy::StartCluster)),
            None => {
                ("stop-all-resources=true: the cluster stops all resources", Fix::unset_option("stop-all-resources"))
            }
        };
        let finding = critical(Rule::StopAllResources, Topic::Cluster, title).help(fix);
        results.push(raise(context.with_status_evidence(finding, "stop-all-resources=true")));
    }
    match options.no_quorum_policy.as_deref() {
        Some("ignore") => {
            let fences_first = options.fencing_enabled == Some(true)
                && !context.fence_devices.is_empty()
                && !context.option("stonith-watchdog-timeout").is_some_and(|timeout| is_nonzero(timeout));
            let votes = context.state.quorum.as_ref();
            let needs_two_node = votes.is_some_and(|votes| votes.expected_votes == Some(2) && !votes.has_flag("2Node"))
                && context.full_members().count() == 2
                && !context.cluster.has_watchdog_fencing();
            let finding = quorum_ignored(context.full_members().count(), fences_first, needs_two_node);
            results.push(raise(context.with_status_evidence(finding, "no-quorum-policy=ignore")));
        }
        None => {
            results.push(unknown(
                Rule::QuorumIgnored,
                Topic::Cluster,
                "no-quorum-policy missing in the cluster status",
            ));
        }
        Some(_) => {}
    }
    results
}

pub(super) fn maintenance_mode() -> Finding {
    let title = "maintenance mode on: resources are not monitored or recovered";
    warning(Rule::MaintenanceMode, Topic::Cluster, title).help(Fix::end_cluster_maintenance())
}

/// `fences_first`: a device fences the other side of a split. A watchdog does not, because it relies on the loss of quorum.
pub(super) fn quorum_ignored(nodes: usize, fences_first: bool, needs_two_node: bool) -> Finding {
    let problem = if !fences_first {
        warning(Rule::QuorumIgnored, Topic::Cluster, "no-quorum-policy=ignore: a cluster split runs resources twice")
            .meaning("Both sides of a split run all resources; with DRBD this causes a split brain")
    } else if nodes > 2 {
        warning(
            Rule::QuorumIgnored,
            Topic::Cluster,
            "no-quorum-policy=ignore: a node that is cut off can fence all others",
        )
    } else {
        info(Rule::QuorumIgnored, Topic::Cluster, "no-quorum-policy=ignore: a node that starts alone fences its peer")
            .meaning("While the link is down, the nodes can fence each other in turn")
    };
    let unset = fix!["while Corosync has quorum: ", Fix::unset_option("no-quorum-policy")];
    if needs_two_node {
        problem.help(super::quorum::set_two_node()).help(unset).completable()
    } else {
        problem.help(unset)
    }
}

/// Constraints that a move, a ban or a DRBD handler left over.
pub(super) fn left_over(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    if let Some((key, stamped)) = context.configured(|view| view.locations.as_ref()) {
        return stamped
            .value
            .iter()
            .filter_map(|location| left_over_finding(context, location, key, stamped.since))
            .collect();
    }
    // The status contains only the bans.
    let bans = context.status().map_or_default(|status| status.bans.as_slice());
    let Some((key, view)) = context.source() else { return Vec::new() };
    let at = view.pacemaker.as_ref().map_or(context.now, |stamped| stamped.since);
    let locations = bans.iter().map(|ban| Location {
        id: constraint_id(ban),
        resource: Some(ban.resource.clone()),
        node: Some(ban.node.clone()),
        score: Some(Score::new(ban.weight)),
        role: ban.promoted_only.then(|| Text::new("Promoted")),
        ends: None,
    });
    let mut results: Vec<RuleOutcome> =
        locations.filter_map(|location| left_over_finding(context, &location, key, at)).collect();
    results.push(unknown(Rule::LeftOver, Topic::Cluster, "constraints unknown, except bans"));
    results
}

/// The status names a ban by its rule. DRBD's handler gives that the id of its constraint, with one more word.
fn constraint_id(ban: &Ban) -> Text {
    match ban.id.strip_suffix(&format!("-rule-{}", ban.resource)) {
        Some(start) if start.starts_with(HANDLER_PREFIX) => Text::from(format!("{start}-{}", ban.resource)),
        _ => ban.id.clone(),
    }
}

fn left_over_finding(context: &RuleContext<'_>, location: &Location, key: &NodeKey, at: Stamp) -> Option<RuleOutcome> {
    let kind = location.left_by_move()?;
    // The finding `survived` has the fix that undoes all in the right order.
    let is_of_survival = kind == LeftoverKind::DrbdHandler && super::survival::survival(context).is_some();
    if is_of_survival || location.is_under_way(context.now) {
        return None;
    }
    let score = location.score.map_or_else(|| "by rule".to_owned(), |score| score.to_string());
    // The creation time of a constraint by hatui follows from its expiry.
    let since = location.lease_began().map_or(context.now, |began| began.min(context.now));
    let is_obsolete = if kind == LeftoverKind::DrbdHandler {
        context.state.is_in_sync_for(location)
    } else {
        location.has_ended(context.now)
    };
    let finding = left_over_constraint(location, kind, is_obsolete).since(since).evidence(
        key,
        at,
        format!("rsc_location {}, score {score}", location.id),
    );
    Some(raise_after(finding, if kind == LeftoverKind::DrbdHandler { 5 } else { 0 }))
}

/// `is_obsolete`: a temporary constraint has expired, or the copies for which DRBD's handler has set one are in sync.
pub(super) fn left_over_constraint(location: &Location, kind: LeftoverKind, is_obsolete: bool) -> Finding {
    let id = &location.id;
    let resource = location.resource.as_ref().map_or("resource", ResourceId::as_str);
    let node = location.node.as_ref().map_or_else(|| "some nodes".to_owned(), ToString::to_string);
    let role = location.role.as_ref().map_or_else(String::new, |role| format!(" ({role})"));
    let expires = if is_obsolete { "expired" } else { "expires" };
    let ends = location.ends.as_ref().map_or_else(String::new, |ends| format!("; {expires} {ends}"));
    let pinned = format!("{resource}{role} pinned to {node} by constraint {id}");
    let is_of_rebuild = id.starts_with(REBUILD_BAN_PREFIX);
    let (severity, title, meaning) = match kind {
        LeftoverKind::Ban if is_of_rebuild => (
            Severity::Warning,
            format!("{resource}{role} banned from {node} until its rebuild ends"),
            "Set by the rebuild of that node: the resource cannot fail over there until then",
        ),
        LeftoverKind::Ban | LeftoverKind::Prefer if is_obsolete => (
            Severity::Info,
            format!("{resource}{role}: expired constraint {id} left over"),
            "Left over from a move or ban: it has no effect any more",
        ),
        LeftoverKind::Ban => (
            Severity::Warning,
            format!("{resource}{role} banned from {node} by constraint {id}"),
            "Left over from a move or ban: the resource cannot fail over there until it is removed",
        ),
        LeftoverKind::Prefer => {
            (Severity::Info, pinned, "Left over from a move: the resource returns there whenever possible")
        }
        LeftoverKind::Lease if is_obsolete => (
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
        LeftoverKind::DrbdHandler if is_obsolete => (
            Severity::Warning,
            format!("{resource}: DRBD fence constraint left over, all copies UpToDate"),
            "Set by DRBD's fence-peer handler while a copy was old; its unfence handler did not remove it",
        ),
        LeftoverKind::DrbdHandler => (
            Severity::Info,
            format!("DRBD fencing limits the promotion of {resource} until the next resync"),
            "Set by DRBD's fence-peer handler; its unfence handler removes it after the resync",
        ),
    };
    let of_handler = kind == LeftoverKind::DrbdHandler;
    let remove = Fix::deletion("rsc_location", id);
    let (rule, help) = if of_handler && severity == Severity::Info {
        (Rule::HandlerConstraint, Fix::advice("it ends once all copies are connected and UpToDate"))
    } else if is_of_rebuild {
        (Rule::LeftOver, end_of_rebuild(&node))
    } else if of_handler {
        (Rule::LeftOver, drbd_fence_removal(id))
    } else {
        (Rule::LeftOver, Fix::either(Remedy::RemoveConstraint(id.clone()), remove))
    };
    Finding::new(rule, Topic::Constraint(id.clone()), severity, title).meaning(format!("{meaning}{ends}")).help(help)
}

/// The fix for the bans of a rebuild. Without them, a probe on a half-built node could stop a service.
pub(crate) fn end_of_rebuild(node: &str) -> Fix {
    fix!["wait for the end of the rebuild, or finish it: ", argv!["hatui", "node", "rebuild", node]]
}

/// The fix for a fence constraint that DRBD's unfence handler has left.
pub(crate) fn drbd_fence_removal(id: &Text) -> Fix {
    fix!["if drbdadm status shows UpToDate on all nodes: ", Fix::deletion("rsc_location", id)]
}

/// Resources that wait for a node that was shut down.
pub(super) fn shutdown_lock(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut locked_by_node: BTreeMap<&NodeName, BTreeSet<&ResourceId>> = BTreeMap::new();
    for primitive in context.primitives() {
        if let Some(node) = &primitive.locked_to {
            locked_by_node.entry(node).or_default().insert(&primitive.id);
        }
    }
    let results = locked_by_node.into_iter().map(|(node, locked)| {
        let locked: Vec<&ResourceId> = locked.into_iter().collect();
        let title = format!("{} stopped until {node} is back (shutdown-lock)", list(&locked));
        let releases = locked.iter().map(|id| fix![argv!["crm_resource", "--refresh", "-r", id, "--node", node]]);
        let release = releases.reduce(|all, next| fix![all, "; ", next]).unwrap_or_default();
        let finding = critical(Rule::ShutdownLock, node, title)
            .meaning("The node was shut down cleanly: the cluster keeps its resources for it")
            .help(fix![format!("start {node}, or start them elsewhere: "), release]);
        raise(context.with_status_evidence(finding, format!("locked_to {node}")))
    });
    results.collect()
}

/// The flags of `corosync-quorumtool` that show an option of `corosync.conf`, each with that option.
const QUORUM_OPTIONS: [(&str, &str); 5] = [
    ("2Node", "two_node"),
    ("WaitForAll", "wait_for_all"),
    ("LastManStanding", "last_man_standing"),
    ("AutoTieBreaker", "auto_tie_breaker"),
    ("AllowDownscale", "allow_downscale"),
];

/// The members disagree about quorum, or about its rules.
pub(super) fn quorum_disputed(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let of_states = quorum_states_differ(context);
    if of_states.is_empty() { quorum_options_differ(context).into_iter().collect() } else { of_states }
}

/// Each node applies its own options, and Corosync does not compare them.
fn quorum_options_differ(context: &RuleContext<'_>) -> Option<RuleOutcome> {
    let mut reports = Vec::new();
    for (key, view) in context.fresh(Feed::Corosync) {
        // Without the votes, a report has no flags either.
        if let Some(quorum) = view.quorum.as_ref().filter(|quorum| quorum.value.expected_votes.is_some()) {
            reports.push((key, quorum));
        }
    }
    // Nodes in other rings can be in the middle of a change of the configuration.
    if reports.windows(2).any(|pair| pair[0].1.value.ring != pair[1].1.value.ring) {
        return None;
    }
    for (flag, option) in QUORUM_OPTIONS {
        let with_flag = reports.iter().filter(|(_, quorum)| quorum.value.has_flag(flag));
        let nodes: Vec<&str> = with_flag.map(|(key, _)| context.name_of(key)).collect();
        if nodes.is_empty() || nodes.len() == reports.len() {
            continue;
        }
        let title = format!("quorum options differ: {option} only on {}", list(&nodes));
        let mut finding = warning(Rule::QuorumDisputed, Topic::Cluster, title)
            .meaning("After the loss of a node or a split, the nodes decide about quorum by different rules")
            .help(Fix::advice(
                "make corosync.conf equal on all nodes; then restart the cluster stack where it was wrong",
            ));
        for (key, quorum) in &reports {
            finding = finding.evidence(key, quorum.since, format!("Flags: {}", joined(&quorum.value.flags, " ")));
        }
        // The nodes report a reload of the file one after the other.
        return Some(raise_after(finding, 10));
    }
    None
}

/// Pacemaker and Corosync report different quorum states.
fn quorum_states_differ(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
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
    let finding = warning(Rule::QuorumDisputed, Topic::Cluster, title)
        .evidence(
            key,
            context.now,
            format!("corosync-quorumtool: {}, crm_mon: {}", quorum_label(by_corosync), quorum_label(*by_pacemaker)),
        )
        .help(Fix::advice(format!("on {dc}: journalctl -u pacemaker")));
    vec![raise_after(finding, 5)]
}
