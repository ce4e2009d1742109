//! Missing data: nodes without connection, feeds without data, tools that fail. Old data must not look current.

use std::collections::BTreeMap;

use super::context::{RuleContext, list, span};
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, critical, info, raise, raise_after, warning};
use crate::model::cluster::event_log::events;
use crate::model::cluster::findings::Severity;
use crate::model::reports::connection::AccessObstacle;
use crate::model::reports::connection::{ConnectionError, ConnectionErrorKind, Contact, Feed, Freshness, OUTPUT_CUT};
use crate::model::reports::facts::PerNodeRow;
use crate::model::reports::observation::DrbdMode;
use crate::model::reports::view::View;
use crate::model::state::NodeConnection;
use crate::model::tools::outage::stored::STOP_MARK;
use crate::model::tools::pacemaker::member::NodeKind;
use crate::model::values::fixes::{Fix, Remedy, argv, fix, shell};
use crate::wire::NodeKey;

/// Seconds that a node or feed has for its first data.
const FIRST_DATA_GRACE_S: u64 = 10;

const GIVE_ROLE: &str = "ACLs are enabled, and the user has no role; with that login for USER, as root: \
    cibadmin --modify -o configuration --xml-text \"<configuration><acls><acl_role id='read-all'>\
    <acl_permission id='read-all-cib' kind='read' xpath='/cib'/></acl_role>\
    <acl_target id='USER'><role id='read-all'/></acl_target></acls></configuration>\"";

/// Whether ACLs hide the whole CIB from the user. `crm_mon` then succeeds without a status, and only `cibadmin` names the cause.
fn lacks_acl_role(view: &View) -> bool {
    view.no_status() == Some(ConnectionErrorKind::Failed)
        && view
            .failing
            .iter()
            .any(|((feed, _), error)| *feed == Feed::Pacemaker && error.value.kind == ConnectionErrorKind::Denied)
}

/// The error with which `crm_mon` answers on a node that hatui may read.
pub(super) fn status_failure(view: &View) -> Option<&ConnectionError> {
    let error = view.pacemaker.as_ref()?.value.as_ref().err()?;
    let is_own_fault = error.kind == ConnectionErrorKind::Failed && error.obstacle.is_none() && !lacks_acl_role(view);
    (view.is_connected() && is_own_fault).then_some(error)
}

/// No node sends a current Pacemaker status.
pub(super) fn no_status(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    if context.cluster.views().is_empty() || context.status_is_fresh() {
        return Vec::new();
    }
    if let Some(state) = planned_stop(context).or_else(|| cluster_down(context)).or_else(|| without_pacemaker(context))
    {
        return vec![state];
    }
    // Without any data yet the verdict is UNKNOWN; for some seconds that is normal.
    let Some((_, view)) = context.source() else {
        let reasons: Vec<String> =
            context.cluster.views().iter().filter_map(|(key, view)| why_no_status(context, key, view)).collect();
        let title = match reasons.first() {
            Some(why) => format!("cluster status unknown: {why}"),
            None => "cluster status unknown: no data from any node yet".to_owned(),
        };
        let lacks_tools = |view: &View| view.no_status() == Some(ConnectionErrorKind::Missing);
        let views = || context.cluster.views().values();
        let failure = context.cluster.views().iter().find_map(|(key, view)| Some((key, status_failure(view)?)));
        let help = if views().any(lacks_acl_role) {
            Fix::advice(GIVE_ROLE)
        } else if let Some(fix) = views().find_map(|view| view.access_fix(view.unread_cause()?).if_any()) {
            fix
        } else if views().any(lacks_tools) {
            Fix::advice("install Pacemaker with its command line tools, or check that these are the cluster's nodes")
        } else if views().any(|view| view.unreadable.contains_key(&Feed::Pacemaker)) {
            Fix::advice("on a node: crm_mon -1")
        } else if let Some((key, error)) = failure {
            Fix::advice(format!("crm_mon fails on {}; {}", context.name_of(key), error.hint))
        } else if views().any(|view| view.is_connected() && view.freshness(context.now) <= Freshness::Late) {
            Fix::advice("a node is connected, but slow: wait, or ask again with --wait 60")
        } else {
            Fix::advice("restore the connection to a node, as the finding about that node says")
        };
        let may_be_off = |view: &View| matches!(&view.contact.value, Contact::Lost { trouble, .. } if trouble.kind == ConnectionErrorKind::Unreachable);
        let start =
            fix!["if the machines are off, start them; for those that hatui has made: ", shell!["provision", "apply"]];
        let finding =
            critical(Rule::Blind, Topic::Cluster, title).help(help).steps(views().all(may_be_off).then_some(start));
        let known = !reasons.is_empty() && reasons.len() == context.cluster.views().len();
        return vec![if known { raise(finding) } else { raise_after(finding, FIRST_DATA_GRACE_S) }];
    };
    let last_update = view.last_answer(Feed::Pacemaker);
    let age = last_update.map_or_else(String::new, |at| format!("{} ", span(context.now.since(at).as_secs())));
    let title = format!("cluster status {age}old: no Pacemaker data from any node");
    let finding = critical(Rule::Blind, Topic::Cluster, title)
        .since(last_update.unwrap_or(context.now))
        .meaning("Everything shown may have changed since then")
        .help(Fix::advice("on a node: crm_mon -1"));
    vec![raise(finding)]
}

/// hatui has stopped the cluster. That changes the text, but not the rule and the verdict: no service runs.
fn planned_stop(context: &RuleContext<'_>) -> Option<RuleOutcome> {
    let stop = context.cluster.planned_stop()?;
    let finding = if cluster_down(context).is_some() {
        critical(Rule::ClusterDown, Topic::Cluster, &stop.description)
            .meaning("The services stay down until then, also after a reboot")
    } else {
        critical(Rule::Blind, Topic::Cluster, &stop.description)
            .meaning("The state of the nodes without data is unknown")
    };
    let finding = finding.evidence(&stop.source, context.now, format!("{STOP_MARK}=true"));
    Some(raise(finding.help(Remedy::StartCluster)))
}

/// The cluster is down: Pacemaker is stopped on every monitored node, or starting on one and without a DC.
fn cluster_down(context: &RuleContext<'_>) -> Option<RuleOutcome> {
    if context.status_is_fresh() {
        return None;
    }
    let watched = context.cluster.views().values().filter(|view| view.contact.value != Contact::NotMonitored).count();
    let mut down_nodes = Vec::new();
    for (key, view) in context.fresh(Feed::Pacemaker) {
        let Some(pacemaker) = &view.pacemaker else { continue };
        let error = pacemaker.value.as_ref().err();
        let down =
            |kind: ConnectionErrorKind| matches!(kind, ConnectionErrorKind::NotRunning | ConnectionErrorKind::Starting);
        down_nodes.extend(error.filter(|error| down(error.kind)).map(|error| (key, pacemaker.since, error)));
    }
    let since = down_nodes.iter().map(|(_, since, _)| *since).max()?;
    let new = |title: &str| critical(Rule::ClusterDown, Topic::Cluster, title).since(since);
    let mut finding = if down_nodes.iter().any(|(.., error)| error.kind == ConnectionErrorKind::Starting) {
        new("Pacemaker starting: no DC elected yet")
            .meaning("A starting node waits up to 20 s for a DC (dc-deadtime), then the nodes elect one")
            .help(Fix::advice("wait 30 s; then on each node: journalctl -u pacemaker"))
    } else if down_nodes.len() == watched {
        new("cluster down: Pacemaker not running on any node")
            .help(Remedy::StartCluster)
            .help(Fix::advice("on each node: systemctl start corosync pacemaker"))
    } else {
        return None;
    };
    for (key, since, error) in down_nodes {
        finding = finding.evidence(key, since, &*error.cause);
    }
    Some(raise(finding))
}

/// No node that answers has Pacemaker: Corosync alone, as under Proxmox VE, or DRBD alone.
fn without_pacemaker(context: &RuleContext<'_>) -> Option<RuleOutcome> {
    let views = || context.fresh(Feed::Pacemaker).map(|(_, view)| view);
    // Debian has the tools in another package than the daemons.
    let lacks_it = |view: &View| {
        view.no_status() == Some(ConnectionErrorKind::Missing) && view.has_installed("pacemaker") == Some(false)
    };
    if context.source().is_some() || views().next().is_none() || !views().all(lacks_it) {
        return None;
    }
    let running = match (context.state.quorum.is_some(), context.has_drbd()) {
        (true, true) => "Corosync and DRBD",
        (true, false) => "Corosync",
        (false, true) => "DRBD",
        (false, false) => return None,
    };
    // The rules about lost nodes need Pacemaker's status.
    let votes = context.state.quorum.as_ref().and_then(|quorum| quorum.total_votes.zip(quorum.expected_votes));
    let finding = match votes.filter(|(total, expected)| total < expected) {
        Some((total, expected)) => warning(
            Rule::WithoutPacemaker,
            Topic::Cluster,
            format!("{running} without Pacemaker: only {total} of {expected} votes"),
        )
        .help(Fix::advice("reconnect the missing nodes, or on each of them: systemctl start corosync")),
        None => {
            info(Rule::WithoutPacemaker, Topic::Cluster, format!("{running} without Pacemaker: services not monitored"))
        }
    };
    let finding = finding.meaning("hatui shows services and their failover only under Pacemaker");
    let with_evidence = |finding: Finding, (key, _)| finding.evidence(key, context.now, "Pacemaker not installed");
    Some(raise(context.fresh(Feed::Pacemaker).fold(finding, with_evidence)))
}

/// Why a node sends no Pacemaker status, if known.
fn why_no_status(context: &RuleContext<'_>, key: &NodeKey, view: &View) -> Option<String> {
    let name = context.name_of(key);
    if let Contact::Refused(error) | Contact::Lost { trouble: error, .. } = &view.contact.value {
        return Some(format!("{name}: {}", error.word()));
    }
    if view.pacemaker.is_none() && view.unreadable.contains_key(&Feed::Pacemaker) {
        return Some(format!("{} on {name}", unreadable_output(view, Feed::Pacemaker)));
    }
    let error = view.pacemaker.as_ref()?.value.as_ref().err()?;
    let cause = if lacks_acl_role(view) { ConnectionErrorKind::Denied.word() } else { error.word() };
    // The cause first: narrow screens cut the end.
    Some(format!("{cause} (Pacemaker on {name})"))
}

/// Nodes and feeds without current data.
pub(super) fn missing_data(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    // One finding if no node sends data.
    let all_silent = context.cluster.views().values().all(|view| view.freshness(context.now) > Freshness::Late);
    let no_data_at_all = all_silent && context.state.source.is_some();
    context.cluster.views().iter().filter_map(|(key, view)| node_finding(context, key, view, no_data_at_all)).collect()
}

fn node_finding(context: &RuleContext<'_>, key: &NodeKey, view: &View, no_data_at_all: bool) -> Option<RuleOutcome> {
    let name = context.name_of(key);
    match &view.contact.value {
        Contact::NotMonitored => return None,
        Contact::Refused(failure) if failure.kind == ConnectionErrorKind::OtherCluster => {
            let title = format!("{name} belongs to another cluster: not monitored");
            let finding = warning(Rule::OtherCluster, Topic::of_node(name), title).evidence(
                key,
                view.contact.since,
                &*failure.cause,
            );
            return Some(raise(finding.help(Fix::advice("start hatui with the nodes of one cluster only"))));
        }
        Contact::Refused(failure) => {
            let mut finding = if failure.kind == ConnectionErrorKind::Denied {
                warning(Rule::NotPermitted, Topic::of_node(name), format!("{name}: {}", failure.word()))
            } else {
                warning(Rule::NodeRefused, Topic::of_node(name), format!("no connection to {name}: {}", failure.word()))
            };
            if failure.word() == failure.kind.word() {
                finding = finding.meaning(format!("Last error: {}", failure.cause));
            }
            let help = view.access_fix(failure).if_any().unwrap_or_else(|| fix![shell!["connect", key]]);
            return Some(raise(finding.help(help)));
        }
        Contact::Lost { .. } | Contact::Connecting | Contact::Connected => {}
    }
    // An offline node sends no data; it has a finding of its own.
    if no_data_at_all || context.key_is_gone(key) {
        return None;
    }
    let state =
        context.row(key).filter(|row| row.member.is_some() && context.status_is_fresh()).map(|row| row.state.word());
    let other = context.source().filter(|(by, _)| *by != key);
    let reported = state.zip(other).map(|(state, (by, _))| format!("; {} reports it {state}", context.name_of(by)));
    let reported = reported.unwrap_or_default();
    let lost = matches!(view.contact.value, Contact::Lost { .. });
    match view.freshness(context.now) {
        Freshness::Live | Freshness::Late if !lost => stale_feeds(context, key, view),
        Freshness::Live | Freshness::Late | Freshness::Silent => {
            let last_update = view.last_update().unwrap_or(context.now);
            let (why, error) = match &view.contact.value {
                Contact::Lost { trouble: failure, .. } => {
                    (format!(" ({})", failure.kind.word()), format!(". Last error: {}", failure.cause))
                }
                _ => (String::new(), String::new()),
            };
            let finding =
                warning(Rule::NodeSilent, Topic::of_node(name), format!("no data from {name}{why}{reported}"))
                    .meaning(format!("hatui cannot check its links and DRBD copies{error}"))
                    .help(fix!["hatui reconnects by itself; test: ", argv!["ssh", key, "true"]]);
            Some(raise(finding.since(last_update)))
        }
        Freshness::Never => {
            let ssh = fix![argv!["ssh", key, "true"]];
            let new = |title: String| warning(Rule::NodeSilent, Topic::of_node(name), title);
            let Contact::Lost { trouble: failure, .. } = &view.contact.value else {
                return Some(raise_after(
                    new(format!("no data from {name} yet{reported}")).help(ssh),
                    FIRST_DATA_GRACE_S,
                ));
            };
            let finding = new(format!("no connection to {name}: {}{reported}", failure.kind.word()));
            let help = view.access_fix(failure).if_any().unwrap_or(ssh);
            Some(raise(finding.meaning(format!("Last error: {}", failure.cause)).help(help)))
        }
    }
}

/// Feeds without data on a node that sends other data: one finding for each node.
fn stale_feeds(context: &RuleContext<'_>, key: &NodeKey, view: &View) -> Option<RuleOutcome> {
    // If no node sends a status, that is one finding, unless the watcher of this node ended with a reason.
    let covered = |feed: Feed| {
        feed == Feed::Pacemaker
            && !context.status_is_fresh()
            && context.source().is_some()
            && !view.ended.contains_key(&feed)
    };
    let is_silent = |feed: &Feed| view.feed_freshness(*feed, context.now) > Freshness::Late && !covered(*feed);
    let silent: Vec<Feed> = Feed::ALL.into_iter().filter(is_silent).collect();
    let first = *silent.first()?;
    let name = context.name_of(key);
    let feed_names: Vec<&str> = silent.iter().map(|feed| feed.word()).collect();
    let (why, seconds) = match view.ended.get(&first) {
        Some(ended) => (format!(": {}", ended.value), 0),
        None if view.updated.contains_key(&first) => (String::new(), 0),
        None => (String::new(), FIRST_DATA_GRACE_S),
    };
    let finding =
        warning(Rule::DataStale, Topic::of_node(name), format!("{name}: no data from {}{why}", list(&feed_names)));
    let finding = match view.last_answer(first) {
        Some(last_update) => finding.since(last_update),
        None => finding,
    };
    let finding = finding
        .meaning("Its last data is old and counts as unknown")
        .help(fix!["hatui retries by itself; for the output of the tools: ", Remedy::RawOutput]);
    Some(raise_after(finding, seconds))
}

/// A failing tool: feed, name, reason.
type FeedFailure<'a> = (Feed, &'a str, &'a ConnectionError);

/// Failing tools: one finding for each node and kind of error.
pub(super) fn tools(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    if cluster_down(context).is_some() {
        return results;
    }
    let needs_pacemaker = without_pacemaker(context).is_none();
    for (key, view) in context.cluster.views() {
        if view.freshness(context.now) > Freshness::Late || context.key_is_gone(key) {
            continue;
        }
        let mut failing: Vec<FeedFailure<'_>> =
            view.failing.iter().map(|((feed, tool), failing)| (*feed, tool.as_str(), &failing.value)).collect();
        let known = failing.iter().any(|(feed, tool, _)| *feed == Feed::Pacemaker && *tool == "crm_mon");
        if let Some(Err(error)) = view.pacemaker.as_ref().map(|stamped| &stamped.value).filter(|_| !known)
            && error.kind != ConnectionErrorKind::Starting
            && !lacks_acl_role(view)
        {
            failing.push((Feed::Pacemaker, "crm_mon", error));
        }
        let is_needed = |feed: Feed| match feed {
            Feed::Drbd => view.drbd_mode != Some(DrbdMode::Absent),
            Feed::Pacemaker => needs_pacemaker,
            Feed::Corosync => needs_pacemaker || context.state.quorum.is_some(),
        };
        failing.retain(|(feed, _, error)| is_needed(*feed) || error.kind != ConnectionErrorKind::Missing);
        failing.retain(|(.., error)| !context.cluster.is_due_to_stop(error));
        for (.., error) in failing.extract_if(.., |(_, tool, _)| *tool == "trigger") {
            let name = context.name_of(key);
            let title = format!("{name}: crm_mon reports no changes, so hatui asks once a second");
            let finding = super::info(Rule::ToolFailed, Topic::of_node(name), title);
            results.push(super::raise(finding.evidence(key, context.now, error.cause.to_string())));
        }
        let mut by_kind: BTreeMap<&str, Vec<FeedFailure<'_>>> = BTreeMap::new();
        for entry in failing {
            by_kind.entry(entry.2.kind.word()).or_default().push(entry);
        }
        for mut failing in by_kind.into_values() {
            failing.dedup_by_key(|(_, tool, _)| *tool);
            results.extend(tool_finding(context, key, &failing));
        }
    }
    results
}

fn tool_finding(context: &RuleContext<'_>, key: &NodeKey, failing: &[FeedFailure<'_>]) -> Option<RuleOutcome> {
    let first = failing.first()?.2;
    let ConnectionError { kind, hint, .. } = first;
    let view = context.cluster.views().get(key)?;
    let name = context.name_of(key);
    let names: Vec<&str> = failing.iter().map(|(_, tool, _)| *tool).collect();
    let tools = list(&names);
    let pacemaker = failing.iter().any(|(feed, ..)| *feed == Feed::Pacemaker);
    let others = failing.iter().any(|(feed, ..)| *feed != Feed::Pacemaker);
    let (rule, title, help) = match *kind {
        ConnectionErrorKind::Denied => {
            let why = first.sudo_refusal().map(|refusal| format!(" ({})", refusal.cause()));
            (
                Rule::NotPermitted,
                format!("{name}: no permission to run {tools}{}", why.unwrap_or_default()),
                String::new(),
            )
        }
        ConnectionErrorKind::Missing => {
            (Rule::ToolMissing, format!("{name}: {tools} not installed"), format!("install it on {name}"))
        }
        // Corosync without Pacemaker has a finding of its own.
        ConnectionErrorKind::NotRunning
            if context.row(key).is_some_and(|row| row.member.is_some()) && pacemaker && !others =>
        {
            return None;
        }
        // It runs without one of its daemons, as the finding about crm_mon says.
        ConnectionErrorKind::NotRunning if status_failure(view).is_some() && !others => return None,
        ConnectionErrorKind::NotRunning => {
            let what = match (pacemaker, others) {
                (true, true) => "cluster stack not running",
                (true, false) => "Pacemaker not running",
                _ => "service not running",
            };
            let help = format!("on {name}: systemctl status corosync pacemaker");
            (Rule::ServiceDown, format!("{name}: {what} ({tools})"), help)
        }
        other => (Rule::ToolFailed, format!("{name}: {tools} {}{}", other.word(), cut_note(failing)), String::new()),
    };
    let mut finding = warning(rule, Topic::of_node(name), title);
    if rule == Rule::NotPermitted && lacks_acl_role(view) {
        finding = finding.help(Fix::advice(GIVE_ROLE));
    }
    if let Some(fix) = if hint.is_empty() { Fix::advice(help) } else { view.access_fix(first) }.if_any() {
        finding = finding.help(fix);
    }
    for (_, tool, error) in failing {
        finding = finding.evidence(key, context.now, format!("{tool}: {}", error.cause));
    }
    // A tool can fail for a moment while a service starts. One that was killed has ended the finding about its old data.
    let is_lasting = matches!(kind, ConnectionErrorKind::Denied | ConnectionErrorKind::Missing)
        || failing.iter().any(|(feed, ..)| view.has_timed_out(*feed));
    let seconds = if is_lasting { 0 } else { 3 };
    Some(raise_after(finding, seconds))
}

/// The end of a title if output was cut. It names the tools, unless these are all that fail.
fn cut_note(failing: &[FeedFailure<'_>]) -> String {
    let cut: Vec<&str> = failing
        .iter()
        .filter(|(.., error)| error.obstacle == Some(AccessObstacle::OutputCut))
        .map(|(_, tool, _)| *tool)
        .collect();
    match cut.len() {
        0 => String::new(),
        count if count == failing.len() => format!(": {OUTPUT_CUT}"),
        _ => format!("; {}: {OUTPUT_CUT}", list(&cut)),
    }
}

/// Output that cannot be read: its facts are unknown.
pub(super) fn unreadable(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    for (key, view) in context.cluster.views() {
        for (feed, stamped) in &view.unreadable {
            let name = context.name_of(key);
            let title = format!("{name}: {}: {}", unreadable_output(view, *feed), stamped.value);
            results.push(raise(
                warning(Rule::Unreadable, Topic::Watcher { node: name.into(), feed: *feed }, title)
                    .since(stamped.since)
                    .evidence(key, stamped.since, &*stamped.value)
                    .help(fix!["report it with the version of the tool; for the output: ", Remedy::RawOutput]),
            ));
        }
    }
    results
}

fn unreadable_output(view: &View, feed: Feed) -> String {
    let version = view.version_of(feed.word()).map_or_default(|version| format!(" {version}"));
    format!("unreadable {feed}{version} output")
}

/// Cluster nodes without a connection, and connections without a cluster node name.
pub(super) fn unknown_nodes(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    for row in context.state.nodes.iter().filter(|row| row.sight == NodeConnection::NotMonitored) {
        let remote =
            row.member.as_ref().is_some_and(|member| matches!(member.kind, NodeKind::Remote | NodeKind::Guest(_)));
        if !remote {
            let title = format!("{} not monitored: state known from other nodes only", row.name);
            let help = Remedy::Watch(row.name.clone());
            results.push(raise(info(Rule::NotMonitored, &row.name, title).help(help)));
        }
    }
    for (key, view) in context.cluster.views() {
        let is_reporting = view.freshness(context.now) <= Freshness::Late && view.identity.is_some();
        // Without Pacemaker the name is unknown.
        let stopped = view.pacemaker.as_ref().is_some_and(|stamped| stamped.value.is_err());
        if is_reporting && view.name().is_none() && !stopped {
            let title = format!("{key}: cluster node name unknown, shown as a separate node");
            results.push(raise(
                warning(Rule::Nameless, Topic::of_node(key.as_str()), title).help(argv!["ssh", key, "crm_node", "-n"]),
            ));
        }
    }
    results
}

impl PerNodeRow {
    /// The severity of the worst state that a node reports.
    pub fn severity(&self) -> Severity {
        let severities = self.cells.iter().flatten().map(|fact| events::severity(&self.key, fact));
        severities.max().unwrap_or(Severity::Info)
    }
}
