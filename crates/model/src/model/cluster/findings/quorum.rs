//! Quorum, membership and DC.
//!
//! Different rings count as a split at once only if their memberships do not overlap, otherwise after 6 s: each node
//! that leaves causes two rings for a moment.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::context::{RuleContext, count, list};
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, critical, raise, raise_after, warning};
use crate::model::cluster::votes::QdeviceFault;
use crate::model::reports::connection::{Feed, Freshness};
use crate::model::reports::view::Stamped;
use crate::model::state::Partition;
use crate::model::tools::corosync::{QuorumStatus, Voter};
use crate::model::tools::pacemaker::resource::{Item, Primitive, Role};
use crate::model::tools::pacemaker::status::Dc;
use crate::model::values::fixes::{Fix, Premise, Remedy, fix};
use crate::model::values::ids::{NodeName, ResourceId, RingId};
use crate::wire::NodeKey;

pub(super) const COPY_COROSYNC_FILES: &str = "copy the right corosync.conf and authkey to /etc/corosync of all nodes; restart Corosync where it runs with other ones";

pub(super) fn set_two_node() -> Fix {
    fix!["set two_node: 1 in corosync.conf on both nodes, then: ", Fix::reload_corosync()]
}

/// A cluster split: nodes in different memberships.
pub(super) fn partitioned(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let rings: Vec<&Partition> = context.state.partitions.iter().filter(|partition| partition.ring.is_some()).collect();
    if rings.len() < 2 {
        return Vec::new();
    }
    let sides: Vec<String> = rings.iter().map(|partition| describe_partition(context, partition)).collect();
    let sources = rings.iter().flat_map(|partition| &partition.sources);
    let reports: Vec<(&NodeKey, &Stamped<QuorumStatus>)> =
        sources.filter_map(|key| Some((key, context.cluster.views().get(key)?.quorum.as_ref()?))).collect();
    let (with_quorum, others): (Vec<&Partition>, Vec<&Partition>) =
        rings.iter().partition(|partition| partition.quorate == Some(true));
    let cut_off: Vec<&str> = others.iter().flat_map(|partition| names_in(context, partition)).collect();
    let title = match (with_quorum.len(), cut_off.len()) {
        (1, 1) => format!("cluster split: {} is cut off", list(&cut_off)),
        (1, _) => format!("cluster split: {} are cut off", list(&cut_off)),
        _ => "cluster split: the nodes cannot see each other".to_owned(),
    };
    let quorate = reports
        .iter()
        .filter(|(_, stamped)| stamped.value.quorate == Some(true))
        .map(|(_, stamped)| &stamped.value.ring);
    let meaning = if quorate.collect::<BTreeSet<_>>().len() > 1 {
        "Each side sees the other as lost, and has quorum. Only fencing keeps them from running the same resources"
    } else {
        "Each side sees the other as lost. Only a side with quorum may run resources, and only fencing ensures that the \
         other side has stopped"
    };
    let repair = if context.fresh(Feed::Corosync).any(|(_, view)| super::links::loopback_address(view).is_some()) {
        "bind Corosync to an address of the network; check with: corosync-cfgtool -s"
    } else if context.has_other_corosync_files() {
        COPY_COROSYNC_FILES
    } else {
        "repair the network between the partitions; check with: corosync-cfgtool -s"
    };
    // While a membership changes, nodes report different rings for a moment: then the members overlap. The last ring of
    // a lost node counts until its data is old.
    let overlap = rings.iter().enumerate().any(|(at, one)| {
        rings.iter().skip(at + 1).any(|other| one.members.intersection(&other.members).next().is_some())
    });
    let confirm = fix![
        "if fencing fails, power off all nodes on one side, and confirm that: ",
        Remedy::ConfirmOff("NODE".into())
    ];
    let twice = if overlap { Vec::new() } else { services_on_several_sides(context, &rings) };
    let mut finding = critical(Rule::SplitCluster, Topic::Cluster, title)
        .since(reports.iter().map(|(_, stamped)| stamped.since).max().unwrap_or(context.now))
        .meaning(format!("{meaning}. The sides are {}", list(&sides)))
        .help(Fix::advice(repair))
        .help(if context.fencing_is_enabled() {
            confirm.without_keys()
        } else {
            Fix::advice("nothing is fenced, so until then only one side may run: stop the stack on the other nodes")
        });
    if !twice.is_empty() {
        let verb = if twice.len() == 1 { "runs" } else { "run" };
        finding.extend_title(&format!("{} {verb} on more than one side", list(&twice)));
    }
    for (key, stamped) in reports {
        let ring = stamped.value.ring.as_ref().map_or("unknown", RingId::as_str);
        let names: Vec<&str> = stamped.value.members.iter().map(|voter| voter.name.as_str()).collect();
        finding = finding.evidence(key, stamped.since, format!("ring id {ring}: {}", names.join(" ")));
    }
    for row in &context.state.links {
        let mut ends = [(&row.a, &row.b, &row.a_report), (&row.b, &row.a, &row.b_report)].into_iter();
        let down = ends.find(|(.., report)| report.as_ref().is_some_and(|state| state.word() != "connected"));
        let title = down.map(|(from, to, _)| (from, format!("link {} {from} to {to} down", row.number)));
        finding = context.with_evidence(Feed::Corosync, finding, title);
    }
    if !overlap {
        return vec![raise(finding)];
    }
    // A ring whose tool is overdue may be the past already.
    let mut views = rings.iter().flat_map(|ring| &ring.sources).filter_map(|key| context.cluster.views().get(key));
    if views.any(|view| view.feed_freshness(Feed::Corosync, context.now) != Freshness::Live) {
        return Vec::new();
    }
    vec![raise_after(finding, Freshness::SILENT.as_secs())]
}

/// The services for one node that the status of several sides shows as started on a member of that side.
fn services_on_several_sides<'a>(context: &RuleContext<'a>, sides: &[&Partition]) -> Vec<&'a ResourceId> {
    let mut counts: BTreeMap<&ResourceId, usize> = BTreeMap::new();
    for side in sides {
        let mut views = context.fresh(Feed::Pacemaker).filter(|(key, _)| side.sources.contains(key));
        let Some(status) = views.find_map(|(_, view)| view.status()) else { continue };
        let is_started_here = |part: &Primitive| {
            part.role == Role::Started
                && !part.is_fence_device()
                && part.on.iter().any(|node| side.members.contains(node))
        };
        for service in status.resources.iter().filter(|item| matches!(item, Item::Primitive(_) | Item::Group(_))) {
            *counts.entry(service.id()).or_default() += usize::from(service.primitives().any(is_started_here));
        }
    }
    counts.into_iter().filter(|(_, sides)| *sides > 1).map(|(id, _)| id).collect()
}

fn names_in<'a>(context: &'a RuleContext<'_>, partition: &'a Partition) -> Vec<&'a str> {
    if partition.members.is_empty() {
        partition.sources.iter().map(|key| context.name_of(key)).collect()
    } else {
        partition.members.iter().map(NodeName::as_str).collect()
    }
}

fn describe_partition(context: &RuleContext<'_>, partition: &Partition) -> String {
    let names = names_in(context, partition);
    let quorum = match partition.quorate {
        Some(true) => "quorum",
        Some(false) => "no quorum",
        None => "quorum unknown",
    };
    format!("{} ({quorum})", names.join(" "))
}

/// Nodes of one membership that report different facts for longer than an update takes.
pub(super) fn views_differ(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    if context.state.is_partitioned() {
        return Vec::new();
    }
    let differing = || context.cluster.disagreements(context.now).filter(|(key, _)| !key.is_membership());
    let Some((first, since)) = differing().min_by_key(|(_, since)| *since) else { return Vec::new() };
    let more = match differing().count() {
        1 => String::new(),
        all => format!(" and {} more", all - 1),
    };
    let mut finding = warning(Rule::ViewsDiffer, Topic::Cluster, format!("nodes disagree on {first}{more}"))
        .since(since)
        .meaning("The nodes are in one membership, but at least one of them reports an old state")
        .help(fix!["compare the nodes: ", Remedy::PerNodeView]);
    let per_node = context.cluster.per_node_of(core::slice::from_ref(first), context.now);
    if let Some(row) = per_node.rows.first() {
        for ((node, _), cell) in per_node.nodes.iter().zip(&row.cells) {
            if let Some(fact) = cell {
                finding = finding.evidence(node, since, fact.to_string());
            }
        }
    }
    vec![raise(finding)]
}

/// A cluster without quorum.
pub(super) fn no_quorum(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    // If only one side of a split has quorum, the finding of the split contains it.
    let quorate_side = context.state.partitions.iter().any(|partition| partition.quorate == Some(true));
    if (context.state.is_partitioned() && quorate_side) || context.has_quorum() != Some(false) {
        return Vec::new();
    }
    let effect = match context.status_options().and_then(|options| options.no_quorum_policy.as_deref()) {
        Some("ignore") => "resources keep running",
        Some("freeze") => "resources keep running, none starts or moves",
        Some("stop") | None => "resources stop",
        Some("demote") => "promoted resources are demoted, others stop",
        Some("fence" | "suicide") => "all nodes without quorum are fenced",
        Some(_) => "resources may stop",
    };
    let report = context.fresh(Feed::Corosync).find_map(|(key, view)| {
        let stamped = view.quorum.as_ref().filter(|stamped| stamped.value.quorate == Some(false))?;
        Some((key, stamped))
    });
    let Some((key, stamped)) = report else {
        let finding = critical(Rule::NoQuorum, Topic::Cluster, format!("no quorum: {effect}"))
            .help(Fix::start_missing_nodes().implying(Premise::NodeIsStopped));
        return vec![raise(context.with_status_evidence(finding, "DC with_quorum=false"))];
    };
    let quorum = &stamped.value;
    let enough = matches!((quorum.total_votes, quorum.quorum), (Some(total), Some(needed)) if total >= needed);
    if quorum.has_flag("WaitForAll") && enough {
        let present = quorum.total_votes.unwrap_or_default();
        let expected = quorum.expected_votes.map_or_else(String::new, |votes| format!(" of {votes}"));
        let title = format!("no quorum until all nodes have joined (wait_for_all): {present}{expected} votes");
        let finding = critical(Rule::WaitsForAll, Topic::Cluster, title)
            .since(stamped.since)
            .evidence(key, stamped.since, "Quorate: No, Flags: WaitForAll")
            .meaning("After a full stop the cluster starts no resources until every node has joined once")
            .help(if context.has_other_corosync_files() {
                Fix::advice(COPY_COROSYNC_FILES)
            } else {
                fix!["start the missing nodes: ", Remedy::StartCluster].implying(Premise::NodeIsStopped)
            })
            .help(Fix::from(Remedy::Survive).assuming(Premise::NodesAreDead));
        return vec![raise(finding)];
    }
    let votes = match (quorum.total_votes, quorum.quorum) {
        (Some(total), Some(needed)) => format!(" ({total} of {needed} needed votes)"),
        _ => String::new(),
    };
    let blocked = if quorum.blocked { "Quorate: No, activity blocked" } else { "Quorate: No" };
    vec![raise(
        critical(Rule::NoQuorum, Topic::Cluster, format!("no quorum{votes}: {effect}"))
            .since(stamped.since)
            .evidence(key, stamped.since, blocked)
            .help(regain_votes(context)),
    )]
}

/// Quorum that the loss of one more node ends.
pub(super) fn fragile(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let Some((key, stamped)) = context.fresh(Feed::Corosync).find_map(|(key, view)| {
        let shown = context.state.partitions.first().is_none_or(|partition| partition.sources.contains(key));
        Some((key, view.quorum.as_ref().filter(|_| shown)?))
    }) else {
        return Vec::new();
    };
    let quorum = &stamped.value;
    let (Some(true), Some(total), Some(needed)) = (quorum.quorate, quorum.total_votes, quorum.quorum) else {
        return Vec::new();
    };
    let total_without =
        |lost: &Voter| context.cluster.least_total(quorum.members.iter().filter(|own| own.id != lost.id));
    let is_fatal =
        |lost: &&Voter| total_without(lost).unwrap_or(total).saturating_sub(lost.votes.unwrap_or(1)) < needed;
    let fatal: Vec<&str> = quorum.members.iter().filter(is_fatal).map(|voter| voter.name.as_str()).collect();
    let total = context.cluster.least_total(&quorum.members).unwrap_or(total);
    let expected = quorum.expected_votes.unwrap_or(total);
    let pair = quorum.has_flag("2Node");
    // With one expected vote, or with two_node, one node is enough.
    if pair || expected <= 1 || fatal.is_empty() {
        return Vec::new();
    }
    let missing = expected.saturating_sub(total) > 0;
    let votes = if missing { format!("{total} of {expected} votes") } else { format!("{total} votes") };
    // With last_man_standing, Corosync no longer expects the votes of the nodes that have left.
    let has_left = context.full_members().count() > quorum.members.len();
    let any = if has_left || missing && !context.cluster.lacks_only_qdevice() { "one more node" } else { "any node" };
    let which = if fatal.len() < quorum.members.len() { fatal.join(" or ") } else { any.to_owned() };
    let title = format!("quorum at risk: lost if {which} fails ({votes}, {needed} needed)");
    // Corosync ignores two_node beside the tie breaker, and a watchdog relies on the loss of the quorum.
    let allows_two_node = !quorum.has_flag("AutoTieBreaker") && !context.cluster.has_watchdog_fencing();
    let is_pair = allows_two_node && context.full_members().count() == 2 && unknown_voters(context).is_empty();
    let problem = warning(Rule::QuorumFragile, Topic::Cluster, title).since(stamped.since).evidence(
        key,
        stamped.since,
        format!("total votes {total}, quorum {needed}"),
    );
    vec![raise(if missing || has_left {
        problem.help(regain_votes(context))
    } else if expected == 2 && is_pair {
        problem.help(set_two_node()).completable()
    } else {
        problem.help(Fix::advice("add a node or a quorum device, or give all nodes the same votes"))
    })]
}

/// The fix for missing votes, by their cause.
fn regain_votes(context: &RuleContext<'_>) -> Fix {
    if context.cluster.lacks_only_qdevice() {
        context.cluster.qdevice_fix()
    } else if context.state.is_partitioned() && context.has_other_corosync_files() {
        Fix::advice(COPY_COROSYNC_FILES)
    } else if context.cluster.readiness().inspection.corosync_nodes.is_some()
        && !context.state.is_partitioned()
        && (1..=context.state.quorum.as_ref().map_or(0, |quorum| quorum.members.len()))
            .contains(&context.full_members().count())
    {
        drop_votes(context)
    } else {
        Fix::start_missing_nodes().implying(Premise::NodeIsStopped)
    }
}

/// The nodes in corosync.conf that Pacemaker does not have.
fn unknown_voters<'a>(context: &RuleContext<'a>) -> Vec<&'a NodeName> {
    let listed = context.cluster.readiness().inspection.corosync_nodes.iter().flatten();
    listed.filter(|name| context.members().iter().all(|member| member.name != **name)).collect()
}

/// The fix for votes that are missing although each node of Pacemaker votes.
fn drop_votes(context: &RuleContext<'_>) -> Fix {
    let advice = match unknown_voters(context).as_slice() {
        [] => "all nodes run, but Corosync expects more votes. Compare the node list and expected_votes in corosync.conf with them".to_owned(),
        names => format!("corosync.conf gives a vote to {}. Start Corosync there; or if it is switched off for good, remove it from that file on all nodes", list(names)),
    };
    fix![advice, ", then reload it: ", Fix::reload_corosync()]
}

/// A quorum device that gives no vote, to all nodes or to some. In a split it rightly gives none to the losing side.
pub(super) fn silent_qdevice(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let is_current = context.cluster.has_current_quorum(context.now) && !context.state.is_partitioned();
    let faults = if is_current { context.cluster.qdevice_faults() } else { Vec::new() };
    if !faults.is_empty() && context.state.quorum.as_ref().is_some_and(|quorum| quorum.members.len() == faults.len()) {
        return vec![raise(without_qdevice_vote(Topic::Cluster))];
    }
    let of_node = |(node, fault): (&NodeName, QdeviceFault)| {
        let finding = warning(Rule::QdeviceNoVote, node, fault.description(node))
            .meaning("Each node counts only the vote of its own corosync-qdevice, so this one can lose the quorum")
            .help(fault.fix(node));
        // The qdevice starts after Corosync, and the watcher asks for it every 5 s.
        let delay = context.delay(&finding, 10);
        raise_after(finding, delay)
    };
    faults.into_iter().map(of_node).collect()
}

pub(super) fn without_qdevice_vote(subject: Topic) -> Finding {
    warning(Rule::QdeviceNoVote, subject, "no vote from the quorum device: the loss of a node can cost the quorum")
        .help(Fix::repair_qdevice())
}

/// The fragile quorum of two nodes, as their corosync.conf shows it.
pub(super) fn without_two_node(has_watchdog: bool) -> Finding {
    let title = "two nodes without two_node: when one fails, the other loses quorum and stops everything";
    let problem = warning(Rule::QuorumFragile, Topic::Cluster, title);
    if has_watchdog {
        problem.help(Fix::advice("add a quorum device"))
    } else {
        problem.help(set_two_node()).completable()
    }
}

/// A cluster without a DC.
pub(super) fn no_dc(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let Some(status) = context.status().filter(|_| context.status_is_fresh()) else { return Vec::new() };
    if status.dc != Dc::None {
        return Vec::new();
    }
    let finding = warning(Rule::NoDc, Topic::Cluster, "no DC: no resource starts, moves or recovers")
        .meaning("An election normally takes 1 to 2 s")
        .help(Fix::advice("on each node: journalctl -u pacemaker"));
    vec![raise(context.with_status_evidence(finding, "current_dc present=false"))]
}

/// The DC changes too often if it changes [`DC_CHANGE_LIMIT`] times in this span.
const DC_SPAN: Duration = Duration::from_mins(10);
const DC_CHANGE_LIMIT: usize = 3;

/// A DC that changes too often.
pub(super) fn dc_flapping(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let recent: Vec<_> = context.cluster.dc_changes().filter(|(at, _)| context.now.since(*at) <= DC_SPAN).collect();
    let Some((first, _)) = recent.first().filter(|_| recent.len() >= DC_CHANGE_LIMIT) else { return Vec::new() };
    let mut names: Vec<&str> = recent.iter().map(|(_, name)| name.as_str()).collect();
    names.sort_unstable();
    names.dedup();
    let title = format!("DC changed {} in 10 min: {}", count(recent.len(), "time"), list(&names));
    let finding = warning(Rule::DcRestless, Topic::Cluster, title)
        .since(*first)
        .meaning("Usual causes are an overloaded node and packet loss")
        .help(Fix::advice("check load and link latency; on these nodes: journalctl -u corosync -u pacemaker"));
    vec![raise(finding)]
}
