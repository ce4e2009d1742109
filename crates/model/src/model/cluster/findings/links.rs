//! Corosync links: down, disputed, slow, or with timers that do not fit the token or differ between the nodes.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::context::{RuleContext, count, list};
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, critical, raise, unknown, warning};
use crate::model::reports::connection::Feed;
use crate::model::reports::observation::TotemTimers;
use crate::model::reports::view::View;
use crate::model::state::{LinkRow, NodeConnection};
use crate::model::tools::corosync::LinkState;
use crate::model::values::fixes::{Fix, fix};
use crate::model::values::ids::NodeName;
use crate::model::values::text::Text;
use crate::wire::NodeKey;

/// The links between nodes that are up and in one partition: lost nodes and splits have findings of their own.
fn links_in_partition<'a>(context: &RuleContext<'a>) -> impl Iterator<Item = &'a LinkRow> {
    let side = |name: &NodeName| context.state.node(name).and_then(|row| row.partition);
    // A node that boots is alone in its ring, and reports its links as down, until it finds the others.
    let is_alone = |view: &&View| view.quorum.as_ref().is_some_and(|stamped| stamped.value.members.len() == 1);
    let views = context.fresh(Feed::Corosync).map(|(_, view)| view);
    let alone: BTreeSet<&NodeName> = views.filter(is_alone).filter_map(View::name).collect();
    context.state.links.iter().filter(move |row| {
        let split = context.state.is_partitioned() && side(&row.a) != side(&row.b);
        let apart = split || alone.contains(&row.a) || alone.contains(&row.b);
        !apart && !context.is_gone(&row.a) && !context.is_gone(&row.b)
    })
}

/// Whether a link is down on both ends. A node that has just lost power last reported it as connected.
fn is_down(row: &LinkRow) -> bool {
    !row.disputed() && row.state().is_some_and(|state| *state != LinkState::Connected)
}

/// Whether both ends report their state now. An end without data may have lost power.
fn both_report(context: &RuleContext<'_>, row: &LinkRow) -> bool {
    let reports = |name: &NodeName, report: Option<&LinkState>| {
        report.is_some() || context.state.node(name).is_none_or(|row| row.sight == NodeConnection::NotMonitored)
    };
    reports(&row.a, row.a_report.as_ref()) && reports(&row.b, row.b_report.as_ref())
}

/// Adds the state that each end of the links reports.
fn with_link_evidence<'r>(
    context: &RuleContext<'_>,
    finding: Finding,
    rows: impl IntoIterator<Item = &'r LinkRow>,
) -> Finding {
    let ends = |row: &'r LinkRow| {
        let ends = [(&row.a, &row.b, &row.a_report), (&row.b, &row.a, &row.b_report)];
        ends.into_iter().filter_map(move |(from, to, report)| {
            Some((from, format!("link {} to {to}: {}", row.number, report.as_ref()?.word())))
        })
    };
    context.with_evidence(Feed::Corosync, finding, rows.into_iter().flat_map(ends))
}

/// Links that are down, one finding for each link number; and pairs of nodes without any link.
pub(super) fn down(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut pairs: BTreeMap<(&NodeName, &NodeName), Vec<&LinkRow>> = BTreeMap::new();
    for row in links_in_partition(context) {
        pairs.entry((&row.a, &row.b)).or_default().push(row);
    }
    let mut results = Vec::new();
    let mut by_number: BTreeMap<u32, Vec<&LinkRow>> = BTreeMap::new();
    for ((a, b), rows) in pairs {
        if rows.iter().all(|row| is_down(row) && both_report(context, row)) {
            let what = if rows.len() == 1 { "link down" } else { "all links down" };
            let title = format!("{a} and {b}: {what}, cluster about to split");
            let finding = critical(Rule::LinksDown, Topic::AllLinksBetween([a.clone(), b.clone()]), title)
                .help(Fix::advice("check cables, switch and firewall between them; state: corosync-cfgtool -s"));
            results.push(raise(with_link_evidence(context, finding, rows)));
            continue;
        }
        for row in rows.into_iter().filter(|row| is_down(row)) {
            by_number.entry(row.number).or_default().push(row);
        }
    }
    for (number, rows) in by_number {
        let is_in_all = |name: &NodeName| rows.iter().all(|row| row.a == *name || row.b == *name);
        let common = rows.first().and_then(|row| [&row.a, &row.b].into_iter().find(|name| is_in_all(name)));
        let what = match (rows.as_slice(), common) {
            ([row], _) => format!("between {} and {}", row.a, row.b),
            (_, Some(node)) => format!("to {node}"),
            (rows, None) => format!("between {} of nodes", count(rows.len(), "pair")),
        };
        let title = format!("link {number} down {what}: redundancy reduced");
        let finding = warning(Rule::LinkDown, Topic::Link(number), title)
            .meaning("The cluster uses its other links; the next link failure can split it")
            .help(Fix::advice("check cables, switch and addresses of this network; state: corosync-cfgtool -s"));
        results.push(raise(with_link_evidence(context, finding, rows)));
    }
    results.extend(faulty(context));
    results
}

/// The loopback address to which Corosync is bound on a node, if it expects other nodes.
pub(super) fn loopback_address(view: &View) -> Option<&Text> {
    let is_loopback = |address: &&Text| address.parse::<core::net::IpAddr>().is_ok_and(|address| address.is_loopback());
    view.quorum.as_ref().filter(|quorum| quorum.value.expected_votes.is_some_and(|votes| votes > 1))?;
    view.links.as_ref()?.value.iter().filter_map(|link| link.address.as_ref()).find(is_loopback)
}

/// Links on a loopback address. Debian and Ubuntu give the host name such an address in `/etc/hosts`.
pub(super) fn on_loopback(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let results = context.fresh(Feed::Corosync).filter_map(|(key, view)| {
        let (name, address) = (context.name_of(key), loopback_address(view)?);
        let finding = critical(
            Rule::LinkOnLoopback,
            Topic::of_node(name),
            format!("{name}: Corosync bound to {address}, unreachable for other nodes"),
        )
        .meaning("Its address in corosync.conf is a loopback address, or a name that resolves to one")
        .evidence(key, context.now, format!("corosync-cfgtool -s: addr = {address}"))
        .help(Fix::advice(format!(
            "on {name}: replace {address} by the address of the node, in corosync.conf or /etc/hosts"
        )))
        .help(Fix::advice("then there: systemctl restart corosync pacemaker"));
        Some(raise(finding))
    });
    results.collect()
}

/// Faulty links of Corosync 2, which reports no state per peer.
fn faulty(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut by_number: BTreeMap<u32, Vec<(&NodeKey, &LinkState)>> = BTreeMap::new();
    for (key, view) in context.fresh(Feed::Corosync) {
        for link in view.links.iter().flat_map(|stamped| &stamped.value) {
            if let Some(state) = link.whole.as_ref().filter(|state| **state != LinkState::Connected) {
                by_number.entry(link.number).or_default().push((key, state));
            }
        }
    }
    let results = by_number.into_iter().map(|(number, reports)| {
        let nodes: Vec<&str> = reports.iter().map(|(key, _)| context.name_of(key)).collect();
        let other = reports.iter().map(|(_, state)| state.word()).find(|word| !word.contains("FAULTY"));
        let title = match other {
            Some(word) => format!("link {number} on {}: {word}", list(&nodes)),
            None => format!("link {number} FAULTY on {}: redundancy reduced", list(&nodes)),
        };
        let finding = warning(Rule::LinkDown, Topic::Link(number), title)
            .help(Fix::advice("repair the network, then: corosync-cfgtool -r"));
        raise(reports.into_iter().fold(finding, |finding, (key, state)| {
            finding.evidence(key, context.now, format!("link {number}: {}", state.word()))
        }))
    });
    results.collect()
}

/// Links whose ends report different states for longer than an update takes.
pub(super) fn disputed(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let results = links_in_partition(context).filter(|row| row.disputed()).map(|row| {
        let word = |report: &Option<LinkState>| report.as_ref().map_or("unknown", LinkState::word).to_owned();
        let (number, a, b) = (row.number, &row.a, &row.b);
        let title = format!("link {number}: {} on {a}, {} on {b}", word(&row.a_report), word(&row.b_report));
        let finding = warning(Rule::LinkDisputed, Topic::LinkBetween { number, ends: [a.clone(), b.clone()] }, title)
            .meaning(
                "Packets pass in one direction only: the cluster can lose a node although one end shows the link as up",
            )
            .help(Fix::advice("check firewall, addresses and MTU of this network on both nodes"));
        raise(with_link_evidence(context, finding, [row]))
    });
    results.collect()
}

/// A link is slow from a quarter of the token timeout on: knet marks it as down when a round trip takes half of it
/// (`knet_ping_timeout` is token / `knet_pong_count`, 2 by default).
const SLOW_DIVISOR: u64 = 4;

/// Links with a latency near the token timeout.
pub(super) fn slow(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let measured: Vec<(&LinkRow, u64)> = links_in_partition(context)
        .filter_map(|row| Some((row, u64::from(row.latency.as_ref()?.average_us?))))
        .collect();
    if measured.is_empty() {
        return Vec::new();
    }
    let token_us = context.fresh(Feed::Corosync).filter_map(|(_, view)| Some(view.timers?.token)).min();
    let Some(token_us) = token_us.and_then(|token| u64::try_from(token.as_micros()).ok()) else {
        return vec![unknown(Rule::LinkSlow, Topic::Cluster, "token timeout unknown")];
    };
    let slow = measured.into_iter().filter(|(_, average)| average.saturating_mul(SLOW_DIVISOR) >= token_us);
    let results = slow.map(|(row, average)| {
        let (latency_ms, token, number, a, b) = (average / 1000, token_us / 1000, row.number, &row.a, &row.b);
        let title = format!("link {number} {a} to {b} slow: {latency_ms} ms, token timeout {token} ms");
        let finding = warning(Rule::LinkSlow, Topic::LinkBetween { number, ends: [a.clone(), b.clone()] }, title)
            .meaning("Corosync soon marks such a link as down, and then the node as lost")
            .help(Fix::advice("reduce the load of network and hosts, or set a longer token: hatui corosync token MS"));
        raise(finding)
    });
    results.collect()
}

/// Nodes on which knet would notice a lost link only when the token is almost gone. By default it takes half of the token.
pub(super) fn timers(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    if context.state.links.iter().map(|row| row.number).collect::<BTreeSet<_>>().len() < 2 {
        return Vec::new();
    }
    for (_, view) in context.fresh(Feed::Corosync) {
        let Some(TotemTimers { token, ping_timeout: Some(ping), .. }) = view.timers else { continue };
        if ping * 4 > token * 3 {
            let (ping, token) = (ping.as_millis(), token.as_millis());
            let title = format!("knet's ping timeout of {ping} ms does not fit the token timeout of {token} ms");
            let finding = warning(Rule::LinkTimers, Topic::Cluster, title)
                .meaning(
                    "If one link fails, the token is lost before knet changes to the other, and a node can be fenced",
                )
                .help(fix![
                    "a reload keeps the timers of the token before it, so reload again: ",
                    Fix::reload_corosync()
                ])
                .help(Fix::advice("if corosync.conf sets knet_ping_timeout, first make that half of the token"));
            return vec![raise(finding)];
        }
    }
    Vec::new()
}

/// Nodes that run with different timers. Each node applies its own, and Corosync does not compare them.
pub(super) fn timers_differ(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let (mut tokens, mut consensuses) = (Vec::new(), Vec::new());
    for (key, view) in context.fresh(Feed::Corosync) {
        // The timers of a Corosync that has ended are not in force.
        if let Some(timers) = view.timers.filter(|_| view.runs_corosync() == Some(true)) {
            tokens.push((key, timers.token));
            consensuses.extend(timers.consensus.map(|consensus| (key, consensus)));
        }
    }
    for (name, values) in [("token", tokens), ("consensus", consensuses)] {
        let different: BTreeSet<Duration> = values.iter().map(|(_, value)| *value).collect();
        if different.len() < 2 {
            continue;
        }
        let each: Vec<String> = different.iter().map(|value| format!("{} ms", value.as_millis())).collect();
        let title = format!("Corosync runs with different {name} timeouts: {}", list(&each));
        let mut finding = warning(Rule::TimersDiffer, Topic::Cluster, title)
            .meaning("The node with the shortest timeout gives up a slow peer first, and can get it fenced")
            .help(fix!["put the right timeout into each corosync.conf, then twice: ", Fix::reload_corosync()]);
        for (key, value) in values {
            finding = finding.evidence(key, context.now, format!("{name} in force: {} ms", value.as_millis()));
        }
        return vec![raise(finding)];
    }
    Vec::new()
}
