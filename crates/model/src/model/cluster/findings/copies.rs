//! DRBD copies that are not UpToDate, resyncs, verifies and their results.

use core::time::Duration;
use std::collections::BTreeSet;

use super::context::{RuleContext, list, size, span};
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, Severity, critical, info, raise, raise_after, warning};
use crate::model::reports::connection::Feed;
use crate::model::reports::observation::DrbdMode;
use crate::model::state::replicas::{ReplicaSet, ReplicaVolume, Resync};
use crate::model::state::{CopyPair, VerifyResult, VolumeCopy};
use crate::model::tools::drbd::replication::{ConnectionState, DiskState, PeerVolume, Replication};
use crate::model::tools::pacemaker::member::NodeState;
use crate::model::values::fixes::{Fix, Premise, Remedy, argv, fix};
use crate::model::values::ids::NodeName;

/// How long the result of a verify without differences is shown.
const VERIFY_RESULT_SHOWN: Duration = Duration::from_hours(12);

fn subject(replica: &ReplicaSet, volume: &ReplicaVolume) -> Topic {
    let volume = (replica.volumes.len() > 1).then_some(volume.number);
    Topic::Drbd { name: replica.name.clone(), volume, node: None }
}

/// A new resource without an initial sync: DRBD cannot decide which copy to keep.
fn never_synced(context: &RuleContext<'_>, replica: &ReplicaSet, volume: &ReplicaVolume) -> RuleOutcome {
    let (id, name) = (subject(replica, volume), &replica.name);
    let title = format!("DRBD {id}: no initial sync yet, all copies Inconsistent");
    let finding = critical(Rule::DrbdNeverSynced, &id, title)
        .meaning("No copy can be used yet. The initial sync overwrites the copies on the other nodes")
        .help(fix![
            "only on the node whose data you keep: ",
            argv!["drbdadm", "primary", "--force", name],
            "; ",
            argv!["drbdadm", "secondary", name]
        ]);
    raise(context.with_evidence(Feed::Drbd, finding, disk_evidence(volume)))
}

/// A volume that some nodes lack, although the resource is up there.
fn one_sided(context: &RuleContext<'_>, replica: &ReplicaSet, volume: &ReplicaVolume) -> Option<RuleOutcome> {
    let mut lacking: Vec<&NodeName> = Vec::new();
    for (_, view) in context.fresh(Feed::Drbd) {
        let resource = view.drbd.as_ref().and_then(|status| status.value.resources.get(&replica.name));
        // A resource that is coming up has no volume at first.
        if resource.is_some_and(|own| !own.volumes.is_empty() && !own.volumes.contains_key(&volume.number)) {
            lacking.extend(view.name());
        }
    }
    if lacking.is_empty() {
        return None;
    }

    let (id, name) = (subject(replica, volume), &replica.name);
    let title = format!("DRBD {id}: volume missing on {}", list(&lacking));
    let finding = if volume.up_to_date() == 0 {
        critical(Rule::DrbdNoGoodCopy, &id, title + ", no UpToDate copy")
    } else {
        warning(Rule::DrbdCopiesMissing, &id, title)
    };
    let finding = finding
        .meaning("The resource is up there, but without this volume")
        .help(fix!["compare the resource on all nodes: ", argv!["drbdadm", "dump", name]]);
    Some(raise_after(context.with_evidence(Feed::Drbd, finding, disk_evidence(volume)), 1))
}

/// The state of each copy that its own node reports.
fn disk_evidence(volume: &ReplicaVolume) -> impl Iterator<Item = (&NodeName, String)> {
    let reported = volume.copies.iter().filter(|copy| copy.self_reported);
    reported.map(|copy| (&copy.node, format!("disk: {}", copy.disk.as_ref().map_or("unknown", DiskState::word))))
}

/// Copies that are not UpToDate, or whose state is unknown.
pub(super) fn copies(context: &RuleContext<'_>, replica: &ReplicaSet, volume: &ReplicaVolume) -> Vec<RuleOutcome> {
    let (id, name) = (subject(replica, volume), &replica.name);
    let mut results = Vec::from_iter(one_sided(context, replica, volume));
    let is_one_sided = !results.is_empty();
    if is_one_sided && volume.up_to_date() == 0 {
        return results;
    }
    if volume.is_new() {
        return vec![never_synced(context, replica, volume)];
    }
    let (good, wanted) = (volume.up_to_date(), volume.wanted());
    let synced: BTreeSet<&NodeName> = volume.resyncs().map(|resync| &resync.target).collect();
    // A Primary whose own copy is bad depends on the connection to its peers.
    let severity_on = |node: &NodeName| {
        if replica.is_primary(node) { Severity::Critical } else { Severity::Warning }
    };
    let is_away = || Premise::CopyIsAway(name.clone());
    let bring_back = || Fix::advice("first bring back a node with an UpToDate copy").assuming(is_away());
    let mut covered = 0_usize;
    let mut unknown_nodes: Vec<&NodeName> = Vec::new();
    for copy in volume.copies.iter().filter(|copy| !copy.client && !copy.is_good()) {
        let node = &copy.node;
        if synced.contains(node) {
            covered += 1;
            continue;
        }
        let Some(disk) = &copy.disk else {
            // The finding about an unreachable node is enough until the cluster has fenced it.
            if context.is_unreachable(node) {
                covered += 1;
            } else {
                unknown_nodes.push(node);
            }
            continue;
        };
        covered += 1;
        let is_connected = replica.replicates(node);
        let (rule, severity, what, help) = match disk {
            DiskState::Diskless | DiskState::Failed => {
                let help = fix![format!("repair the disk, then on {node}: "), argv!["drbdadm", "attach", name]];
                (Rule::DrbdDiskless, severity_on(node), ": disk lost or detached", help)
            }
            DiskState::Inconsistent => {
                let help = if volume.up_to_date() == 0 { bring_back() } else { reconnect(replica, node) };
                (Rule::DrbdInconsistent, severity_on(node), ", no resync running", help)
            }
            DiskState::Outdated if is_connected && good > 0 => {
                (Rule::DrbdOutdated, Severity::Warning, "", reconnect(replica, node))
            }
            DiskState::Outdated if is_connected => (Rule::DrbdOutdated, Severity::Warning, "", bring_back()),
            DiskState::Outdated => {
                let help =
                    fix!["reconnect the nodes: the resync starts by itself; state: ", argv!["drbdadm", "status", name]];
                (Rule::DrbdOutdated, Severity::Warning, "", help)
            }
            _ => {
                let first = if is_connected { "cause: journalctl -k | grep drbd" } else { "reconnect the nodes" };
                let help = fix![format!("{first}; state: "), argv!["drbdadm", "status", name]];
                (Rule::DrbdNotUpToDate, Severity::Warning, ", not UpToDate", help)
            }
        };
        let help =
            if outage_on(context, replica, node).is_some() { how_to_bring_up(context, replica, node) } else { help };
        let title = format!("DRBD {id}: copy on {node} {}{what}", disk.word());
        let finding = Finding::new(rule, id.on(node), severity, title).help(help);
        let source = copy.self_reported.then(|| (node, format!("disk: {}", disk.word())));
        results
            .push(raise_after(context.with_evidence(Feed::Drbd, finding, source), passing_time_s(disk, replica, node)));
    }
    let unknown_list = list(&unknown_nodes);
    if good == 0 && wanted > 0 {
        let title = format!("DRBD {id}: no UpToDate copy known (0 of {wanted})");
        let help =
            fix!["first start the node with the newest data; then on each node: ", argv!["drbdadm", "status", name]];
        let finding =
            critical(Rule::DrbdNoGoodCopy, &id, title).meaning("No copy is safe to use").help(help.assuming(is_away()));
        // A node that is only cut off answers within a moment.
        let is_asked = volume.copies.iter().any(|copy| context.cluster.is_unanswered(&copy.node, Feed::Drbd));
        results.push(raise_after(finding, u64::from(is_asked)));
    } else if good + covered < wanted && !is_one_sided {
        let outage = unknown_nodes.iter().map(|node| outage_on(context, replica, node)).min().flatten();
        let cause = match outage {
            Some(DrbdOutage::NoModule) => "module not loaded on",
            Some(DrbdOutage::Down) => "DRBD down on",
            None => "no data from",
        };
        let title = format!("DRBD {id}: {good} of {wanted} copies UpToDate, {cause} {unknown_list}");
        let steps = unknown_nodes.iter().map(|node| how_to_bring_up(context, replica, node));
        let finding = warning(Rule::DrbdCopiesMissing, &id, title)
            .meaning("Redundancy reduced: the next failure can stop the service and lose data")
            .steps(steps);
        results.push(raise_after(context.with_evidence(Feed::Drbd, finding, disk_evidence(volume)), 1));
    }
    results
}

/// For how long a state of a copy is normal.
fn passing_time_s(disk: &DiskState, replica: &ReplicaSet, node: &NodeName) -> u64 {
    match disk {
        DiskState::Attaching | DiskState::Detaching | DiskState::Negotiating | DiskState::Consistent => 10,
        // `drbdadm up` makes the volume before it attaches and connects it.
        DiskState::Diskless if replica.is_alone(node) && !replica.is_primary(node) => 3,
        _ => 0,
    }
}

/// Why a node that sends data has no state for its copy.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum DrbdOutage {
    Down,
    NoModule,
}

fn outage_on(context: &RuleContext<'_>, replica: &ReplicaSet, node: &NodeName) -> Option<DrbdOutage> {
    let (_, view) = context.fresh(Feed::Drbd).find(|(_, view)| view.name() == Some(node))?;
    if view.drbd_mode == Some(DrbdMode::Absent) {
        return Some(DrbdOutage::NoModule);
    }
    (!view.drbd.as_ref()?.value.resources.contains_key(&replica.name)).then_some(DrbdOutage::Down)
}

/// The fix for a copy that its node does not report.
fn how_to_bring_up(context: &RuleContext<'_>, replica: &ReplicaSet, node: &NodeName) -> Fix {
    let name = &replica.name;
    let outage = outage_on(context, replica, node);
    if let Some(failure) = context.cluster.failed_drbd_start(name, node) {
        let refresh = Fix::refresh_on(&failure.resource, node);
        return if outage == Some(DrbdOutage::NoModule) {
            fix![
                format!("on {node}: modprobe drbd; if that fails, install the module for the running kernel; then: "),
                refresh
            ]
        } else {
            refresh.after_repair_of_node(node)
        };
    }

    let agents = context.cluster.volume_agents();
    let agent = context.primitives().find(|part| agents.agent_of(name) == Some(&part.id));
    let is_connected = context.state.node(node).is_some_and(|row| row.sight.is_fresh());
    match (outage, agent) {
        (None, _) if is_connected => fix![format!("on {node}: "), argv!["drbdadm", "status", name]],
        (None, _) => Fix::advice(format!("start {node}, or restore the connection")),
        _ if !context.manages_drbd() => fix![format!("on {node}: "), argv!["drbdadm", "up", name]],
        _ if context.node_state(node) == NodeState::Standby => {
            Fix::advice(format!("Pacemaker starts it when the standby of {node} ends"))
        }
        (_, Some(agent)) => Fix::advice(format!("let Pacemaker start it on {node}"))
            .after_repair(Remedy::Why(agent.id.clone()))
            .without_keys(),
        (_, None) => Fix::advice(format!("let Pacemaker start it on {node}; what prevents it: crm_mon -1rfL")),
    }
}

/// A resync or verify: running, paused or stalled.
pub(super) fn resync(
    context: &RuleContext<'_>,
    replica: &ReplicaSet,
    volume: &ReplicaVolume,
    resync: &Resync,
) -> RuleOutcome {
    let id = subject(replica, volume);
    let key = if volume.syncs.len() > 1 { id.on(&resync.target) } else { id.clone() };
    let done = resync.done.map_or_else(String::new, |done| format!(" {done}"));
    let at = if done.is_empty() { String::new() } else { format!(" at{done}") };
    let node = &resync.target;
    if super::delays::is_stalled(resync, context.cluster, context.now) {
        let what = if resync.verify { "verify".to_owned() } else { format!("resync to {node}") };
        let (why, help) = stall_cause(context, replica, volume, resync);
        let finding =
            warning(Rule::DrbdResyncStalled, &key, format!("DRBD {id}: {what} stalled{at}: {why}")).help(help);
        return raise(context.with_evidence(Feed::Drbd, finding, resync_evidence(volume, resync)));
    }
    if resync.verify {
        let finding = info(Rule::DrbdVerify, &key, format!("DRBD {id}: online verify{at}"));
        return raise(context.with_evidence(Feed::Drbd, finding, resync_evidence(volume, resync)));
    }
    if resync.state.is_congested() && !resync.is_suspended() {
        let by =
            resync.left_kib.filter(|left| *left > 0).map_or_else(String::new, |left| format!(" by {}", size(left)));
        let finding = warning(Rule::DrbdBehind, &key, format!("DRBD {id}: {node} Behind{by}: {}", resync.pause()))
            .meaning(format!(
                "{} is Ahead, and sends no writes (on-congestion pull-ahead). A resync follows when the link is free",
                resync.source
            ))
            .help(Fix::advice("reduce the writes, or give the link more bandwidth"));
        return raise(context.with_evidence(Feed::Drbd, finding, resync_evidence(volume, resync)));
    }
    if resync.is_paused() {
        let title = format!("DRBD {id}: resync to {node} {}{at}", resync.pause());
        let on = if resync.paused_on.is_empty() { resync.source.to_string() } else { list(&resync.paused_on) };
        let finding = warning(Rule::DrbdResyncPaused, &key, title)
            .meaning(format!("The copy on {node} cannot be used alone until the resync ends"))
            .help(if resync.paused_on.is_empty() && resync.waits_for_other_resync() {
                Fix::advice("wait: another resync runs first (resync-after)")
            } else {
                fix![format!("on {on}: "), argv!["drbdadm", "resume-sync", replica.name]]
            });
        return raise(context.with_evidence(Feed::Drbd, finding, resync_evidence(volume, resync)));
    }
    let left = match (resync.eta_s, resync.left_kib) {
        (Some(eta), _) => format!(", {} left", span(eta)),
        (None, Some(left)) => format!(", {} left", size(left)),
        (None, None) => String::new(),
    };
    let (good, wanted) = (volume.up_to_date(), volume.wanted());
    // The time left comes first, so that it is visible in the header of a narrow screen.
    let to = if volume.syncs.len() > 1 { format!(" to {node}") } else { String::new() };
    let title = format!("DRBD {id}: resync{to}{done}{left}, {good} of {wanted} copies UpToDate");
    let finding = warning(Rule::DrbdResync, &key, title)
        .meaning(format!("The copy on {node} cannot be used alone until the resync ends"));
    raise(context.with_evidence(Feed::Drbd, finding, resync_evidence(volume, resync)))
}

/// What each end reports about a resync or verify.
fn resync_evidence<'a>(volume: &'a ReplicaVolume, resync: &'a Resync) -> impl Iterator<Item = (&'a NodeName, String)> {
    let pair = volume.pairs.iter().filter(move |pair| resync.is_of(&pair.a) && resync.is_of(&pair.b));
    pair.flat_map(CopyPair::reports).map(|(node, _, report)| {
        let state = report.replication.as_ref().map_or("unknown", Replication::word);
        let at = report.done.map_or_else(String::new, |done| format!(" at {done}"));
        (node, format!("replication: {state}{at}"))
    })
}

/// Starts the resync of a copy again. A Primary reads its data over that connection.
fn reconnect(replica: &ReplicaSet, node: &NodeName) -> Fix {
    let name = &replica.name;
    let first = if replica.is_primary(node) { "move the service to a node with an UpToDate copy; then " } else { "" };
    fix![format!("{first}on {node}: "), argv!["drbdadm", "disconnect", name], "; ", argv!["drbdadm", "connect", name]]
}

/// The likely reason for a stalled resync or verify, and the fix.
fn stall_cause(
    context: &RuleContext<'_>,
    replica: &ReplicaSet,
    volume: &ReplicaVolume,
    resync: &Resync,
) -> (String, Fix) {
    let name = &replica.name;
    let ends = [&resync.source, &resync.target];
    let target = &resync.target;
    let reconnect = reconnect(replica, target);
    if let Some(node) = ends.into_iter().find(|node| replica.suspended.contains_key(*node)) {
        return (format!("I/O suspended on {node}"), fix![format!("on {node}: "), argv!["drbdadm", "status", name]]);
    }
    let silent =
        |node: &NodeName| context.state.node(node).is_some_and(|row| row.key.is_some() && !row.sight.is_fresh());
    if let Some(node) = ends.into_iter().find(|node| silent(node)) {
        return (format!("no data from {node}"), Fix::advice(format!("restore the connection to {node}, or fence it")));
    }
    let is_disconnected =
        |node: &NodeName| replica.ends(node).any(|end| ends.contains(&end.peer) && is_lost(end.report));
    if ends.into_iter().any(is_disconnected) {
        return ("connection lost".to_owned(), Fix::advice("check the network between the nodes"));
    }
    if !resync.state.is_moving() {
        return ("exchange of bitmaps hangs".to_owned(), reconnect);
    }
    // A request waits for the disk of the peer, or for the network.
    let reports = volume.pairs.iter().flat_map(CopyPair::reports);
    let waits =
        reports.filter(|(node, peer, report)| resync.is_of(node) && resync.is_of(peer) && report.pending > Some(0));
    let unresponsive: Vec<&NodeName> = waits.map(|(_, peer, _)| peer).collect();
    match unresponsive[..] {
        [] => ("no progress for 10 s".to_owned(), reconnect),
        [peer] => (format!("{peer} does not answer"), fix![format!("check the disk of {peer}; then "), reconnect]),
        _ => ("no answers on either end".to_owned(), Fix::advice("check the network between the nodes")),
    }
}

/// Whether an end reports that the connection is lost.
fn is_lost(report: Option<&ConnectionState>) -> bool {
    report.is_some_and(|state| *state != ConnectionState::Connected)
}

/// The result of the last verify: differences between UpToDate copies. They can also have another cause.
pub(super) fn verified(context: &RuleContext<'_>, replica: &ReplicaSet, volume: &ReplicaVolume) -> Option<RuleOutcome> {
    let name = &replica.name;
    let number = volume.number;
    let id = Topic::Drbd { name: name.clone(), volume: Some(number), node: None };
    let is_good = |node: &NodeName| volume.copy(node).is_some_and(VolumeCopy::is_good);
    let established = |report: &PeerVolume| report.replication == Some(Replication::Established);
    let good = volume.pairs.iter().filter(|pair| is_good(&pair.a) && is_good(&pair.b));
    let reports = good.flat_map(CopyPair::reports).filter(|(.., report)| established(report));
    let differing: Vec<_> = reports.filter(|(.., report)| report.out_of_sync_kib > Some(0)).collect();
    let last = volume.pairs.iter().filter_map(|pair| pair.verified).max_by_key(|verified| verified.at);
    if let Some(kib) = differing.iter().filter_map(|(.., report)| report.out_of_sync_kib).max() {
        let title = format!("DRBD {name}: {} differ between UpToDate copies (volume {number})", size(kib));
        let found = match last {
            Some(VerifyResult { at, .. }) => {
                format!("Found by the verify that ended {} ago", span(context.now.since(at).as_secs()))
            }
            None => "Usually found by drbdadm verify".to_owned(),
        };
        let evidence = differing.iter().map(|(node, peer, report)| {
            (*node, format!("out-of-sync with {peer}: {}", size(report.out_of_sync_kib.unwrap_or_default())))
        });
        let finding = warning(Rule::DrbdDiffers, &id, title)
            .meaning(format!(
                "{found}. After a failover the service may read other data. DRBD does not resync it by itself"
            ))
            .steps(resync_commands(context, replica, number, differing.iter().map(|(node, peer, _)| [*node, *peer])));
        return Some(raise(context.with_evidence(Feed::Drbd, finding, evidence)));
    }
    let last = last.filter(|last| context.now.since(last.at) < VERIFY_RESULT_SHOWN && volume.syncs.is_empty())?;
    let title = match last.found_kib {
        Some(0) => format!("DRBD {name}: verify ended, no differences (volume {number})"),
        Some(_) => return None,
        None => format!("DRBD {name}: verify did not reach the end (volume {number})"),
    };
    Some(raise(info(Rule::DrbdVerified, &id, title).help(fix!["next verify: ", argv!["drbdadm", "verify", name]])))
}

/// The commands that resync differences between UpToDate copies, for each two nodes that differ. They keep the copy of the
/// Primary.
fn resync_commands<'a>(
    context: &RuleContext<'_>,
    replica: &ReplicaSet,
    number: u32,
    differing: impl Iterator<Item = [&'a NodeName; 2]>,
) -> Vec<Fix> {
    let name = &replica.name;
    let resources = context.fresh(Feed::Drbd).filter_map(|(_, view)| view.drbd.as_ref()?.value.resources.get(name));
    // DRBD 8.4 reports no names of peers.
    if resources.flat_map(|resource| resource.peers.values()).any(|peer| peer.name.is_none()) {
        return vec![fix![
            "on the Secondary: ",
            argv!["drbdadm", "disconnect", name],
            "; ",
            argv!["drbdadm", "connect", name]
        ]];
    }
    // If nothing was written in between, DRBD 9 clears the marks when it reconnects, and resyncs nothing.
    let mut steps = vec![Fix::advice("do not reconnect: that can clear the marks without a resync. Instead:")];
    // Each end can report the differences.
    let source_first = |[a, b]: [&'a NodeName; 2]| match (replica.is_primary(a), replica.is_primary(b)) {
        (true, false) => [a, b],
        (false, true) => [b, a],
        _ => [a.min(b), a.max(b)],
    };
    let mut pairs = Vec::from_iter(differing.map(source_first).collect::<BTreeSet<_>>());
    pairs.sort_by_key(|[node, _]| !replica.is_primary(node));
    for [node, peer] in pairs {
        if replica.is_primary(node) == replica.is_primary(peer) {
            steps.push(Fix::advice(format!("only if {node} has the right data, because {peer} is overwritten:")));
        }
        let view = context.cluster.views().values().find(|view| view.name() == Some(peer));
        let host =
            view.and_then(|view| view.identity.as_ref()).map_or(peer.as_str(), |identity| identity.host.as_str());
        steps.push(Fix::at_prompt(
            node,
            argv!["drbdadm", "invalidate-remote", "--reset-bitmap=no", format!("{name}:{host}/{number}")],
        ));
    }
    steps.push(Fix::advice("before DRBD 9.0.29: without --reset-bitmap=no, which resyncs the whole volume"));
    steps
}
