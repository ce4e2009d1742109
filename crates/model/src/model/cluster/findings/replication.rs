//! DRBD connections, roles and quorum. Split brain is inferred: DRBD reports it only once, while it happens.

use super::context::{RuleContext, count, list};
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, Severity, copies, critical, raise, raise_after, warning};
use crate::model::reports::connection::Feed;
use crate::model::state::DrbdConnection;
use crate::model::state::replicas::ReplicaSet;
use crate::model::tools::drbd::replication::{ConnectionState, DrbdRole};
use crate::model::tools::tool_value::ValueSubject;
use crate::model::values::fixes::{Fix, Premise, Remedy, argv, fix};
use crate::model::values::ids::NodeName;
use crate::model::values::phrases::DO_NOT_FAIL_OVER;
use crate::model::values::text::Text;

/// The longest that a command which answers once waits for a finding.
const BLOCKED_DELAY_S: u64 = super::delays::LONGEST_DELAY.as_secs();

/// All findings about DRBD.
pub(super) fn replication(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    for replica in &context.state.replicas {
        results.extend(replica.ties.iter().filter_map(|connection| lost_connection(context, replica, connection)));
        results.extend(primaries(context, replica));
        results.extend(lost_primary(context, replica));
        results.extend(left_behind(context, replica));
        results.extend(suspended(context, replica).or_else(|| blocked(context, replica)));
        for volume in &replica.volumes {
            results.extend(copies::copies(context, replica, volume));
            results.extend(volume.syncs.iter().map(|sync| copies::resync(context, replica, volume, sync)));
            results.extend(copies::verified(context, replica, volume));
        }
    }
    results.extend(drbd_quorum(context));
    results
}

fn connection_evidence(connection: &DrbdConnection) -> Vec<(&NodeName, String)> {
    let ends =
        [(&connection.a, &connection.b, &connection.a_report), (&connection.b, &connection.a, &connection.b_report)];
    let reported = ends.into_iter().filter_map(|(from, to, report)| Some((from, to, report.as_ref()?)));
    reported.map(|(from, to, state)| (from, format!("connection to {to}: {}", state.word()))).collect()
}

/// Whether Pacemaker shows no problem.
fn pacemaker_is_healthy(context: &RuleContext<'_>) -> bool {
    context.status_is_fresh()
        && context.failures().is_empty()
        && !context.primitives().any(|part| part.failed == Some(true) || part.blocked == Some(true))
        && context.full_members().all(|member| member.state().is_up())
}

/// A note if Pacemaker shows no problem: many operators look there first.
fn undetected_note(context: &RuleContext<'_>) -> &'static str {
    if pacemaker_is_healthy(context) { ". Pacemaker does not detect this" } else { "" }
}

/// A lost DRBD connection.
fn lost_connection(
    context: &RuleContext<'_>,
    replica: &ReplicaSet,
    connection: &DrbdConnection,
) -> Option<RuleOutcome> {
    let name = &replica.name;
    let subject = if replica.ties.len() > 1 {
        Topic::DrbdConnection { name: name.clone(), ends: [connection.a.clone(), connection.b.clone()] }
    } else {
        Topic::from(name)
    };
    let state = connection.state()?;
    if *state == ConnectionState::Connected {
        return None;
    }
    let pair = format!("{} and {}", connection.a, connection.b);
    if connection.is_standalone() {
        let both = connection.a_report == connection.b_report;
        // One end is StandAlone for a moment whenever DRBD 8.4 starts there.
        let to_result = |finding| {
            raise_after(
                context.with_evidence(Feed::Drbd, finding, connection_evidence(connection)),
                if both || connection.split_reported { 0 } else { 2 },
            )
        };
        if replica.is_split(connection) && !context.cluster.can_reconnect(replica, connection) {
            let title = match (both, connection.split_reported) {
                (true, true) => format!("DRBD {name}: split brain, {DO_NOT_FAIL_OVER}; both ends StandAlone"),
                (true, false) => format!("DRBD {name}: split brain likely, {DO_NOT_FAIL_OVER}; both ends StandAlone"),
                (false, true) => {
                    format!("DRBD {name}: split brain, {DO_NOT_FAIL_OVER}; {} StandAlone", standalone_end(connection))
                }
                (false, false) => {
                    format!(
                        "DRBD {name}: {} StandAlone (split brain, or disconnected by hand)",
                        standalone_end(connection)
                    )
                }
            };
            let caveat =
                if connection.split_reported { "" } else { ". A disconnect by hand looks the same as a split brain" };
            let finding = critical(Rule::DrbdSplitBrain, &subject, title)
                .meaning(format!(
                    "Do not fail over the service now: each copy can have writes that the other lacks{caveat}{}. Before the \
                     changes of a node are discarded, stop its services",
                    undetected_note(context)
                ))
                .help(fix!["compare the copies and see how to recover: ", Remedy::Resolve(name.clone())])
                .steps(replica.split_brain_steps(connection).into_iter().map(Fix::advice));
            let roles = replica.roles.iter().map(|(node, role)| (node, format!("role: {}", role.word())));
            return Some(to_result(context.with_evidence(Feed::Drbd, finding, roles)));
        }
        let who = if both { "both ends" } else { standalone_end(connection).as_str() };
        let why =
            replica.older_end(connection).map_or_else(String::new, |(node, disk)| format!(", {node} {}", disk.word()));
        let finding =
            critical(Rule::DrbdStandalone, &subject, format!("DRBD {name}: not replicated, {who} StandAlone{why}"))
                .meaning(format!("A StandAlone end does not reconnect by itself{}", undetected_note(context)))
                .steps(replica.connect_commands(connection).into_iter().map(Fix::advice))
                .help(Fix::advice("cause: journalctl -k | grep drbd"));
        return Some(to_result(finding));
    }
    // A peer that is offline has a finding of its own, and so has the copy of a peer without data or with DRBD down.
    if context.is_gone(&connection.a) || context.is_gone(&connection.b) || has_copy_finding(replica, connection) {
        return None;
    }
    let finding =
        warning(Rule::DrbdDisconnected, &subject, format!("DRBD {name}: {pair} not connected ({})", state.word()))
            .meaning("Writes reach one copy only. DRBD reconnects by itself when the network is back")
            .help(Fix::advice("check the network, the firewall and the DRBD port between the nodes"));
    Some(raise(context.with_evidence(Feed::Drbd, finding, connection_evidence(connection))))
}

/// Whether one end reports nothing, and its copy has a finding of its own.
fn has_copy_finding(replica: &ReplicaSet, connection: &DrbdConnection) -> bool {
    let silent = match (&connection.a_report, &connection.b_report) {
        (None, Some(_)) => &connection.a,
        (Some(_), None) => &connection.b,
        _ => return false,
    };
    replica.copies_on(silent).any(|copy| !copy.is_good())
}

fn standalone_end(connection: &DrbdConnection) -> &NodeName {
    if connection.a_report == Some(ConnectionState::StandAlone) { &connection.a } else { &connection.b }
}

/// Primary on more than one node.
fn primaries(context: &RuleContext<'_>, replica: &ReplicaSet) -> Option<RuleOutcome> {
    let primary: Vec<&NodeName> = replica.primaries().collect();
    if primary.len() < 2 {
        return None;
    }
    let name = &replica.name;
    let disconnected = primary.iter().any(|a| primary.iter().any(|b| a != b && !replica.are_connected(a, b)));
    let agent = context.cluster.volume_agents().agent_of(name);
    let is_promoted = |node: &&NodeName| {
        context.primitives().any(|part| {
            Some(&part.id) == agent
                && part.role == crate::model::tools::pacemaker::resource::Role::Promoted
                && part.on.contains(node)
        })
    };
    // Pacemaker does that on purpose, for a cluster file system or a live migration.
    if !disconnected && primary.iter().all(is_promoted) {
        return None;
    }
    let (severity, what) = if disconnected {
        (Severity::Critical, "not connected: copies diverge")
    } else {
        (Severity::Warning, "needs a cluster file system")
    };
    let title = format!("DRBD {name}: Primary on {}, {what}", list(&primary));
    let demotion = fix!["on the node that should not use it: unmount it, then: ", argv!["drbdadm", "secondary", name]];
    // The writes of an unmount reach the other copy only through a connection.
    let steps =
        if disconnected { vec![demotion] } else { vec![Fix::check_double_mount(), fix!["otherwise, ", demotion]] };
    let finding = Finding::new(Rule::DrbdTwoPrimaries, name, severity, title).steps(steps);
    Some(raise(context.with_evidence(
        Feed::Drbd,
        finding,
        primary.into_iter().map(|node| (node, "role: Primary".to_owned())),
    )))
}

/// A Primary beside a lost node that was Primary, and was not fenced.
fn lost_primary(context: &RuleContext<'_>, replica: &ReplicaSet) -> Option<RuleOutcome> {
    let (primary, lost) = (replica.primaries().next()?, replica.lost_primaries.first()?);
    let name = &replica.name;
    let title = format!("DRBD {name}: Primary on {primary}, and perhaps still on {lost}");
    let finding = warning(Rule::DrbdLastPrimary, name, title)
        .meaning(format!(
            "{lost} was Primary, and neither answers nor is reported as fenced. If it still writes, the copies diverge"
        ))
        .help(Fix::advice(format!("power {lost} off, or restore the connection to it")));
    Some(raise(context.with_evidence(Feed::Drbd, finding, [(primary, "role: Primary".to_owned())])))
}

/// Copies that look complete, although their Primary went on without them until it was lost.
fn left_behind(context: &RuleContext<'_>, replica: &ReplicaSet) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    for (node, primary) in &replica.left_behind {
        if !replica.copies_on(node).any(|copy| copy.self_reported && copy.is_good()) {
            continue;
        }
        let name = &replica.name;
        let title = format!("DRBD {name}: copy on {node} may lack the last writes of {primary}");
        let finding = warning(Rule::DrbdMayBeOld, Topic::from(name).on(node), title)
            .meaning(format!("The copy is UpToDate, but {primary} went on as Primary after they had lost contact"))
            .help(Fix::advice(format!("bring {primary} back, and compare the copies before you write more")));
        results.push(raise(context.with_evidence(Feed::Drbd, finding, [(node, "disk: UpToDate".to_owned())])));
    }
    results
}

/// Suspended I/O.
fn suspended(context: &RuleContext<'_>, replica: &ReplicaSet) -> Option<RuleOutcome> {
    let (first, why) = replica.suspended.iter().next()?;
    let name = &replica.name;
    let nodes: Vec<&str> = replica.suspended.keys().map(NodeName::as_str).collect();
    let why: Vec<&str> = why.iter().map(Text::as_str).collect();
    let title = format!("DRBD {name}: I/O suspended on {} ({})", list(&nodes), why.join(", "));
    // `resume-io` also ends the other suspensions, which protect the data.
    let reasons = why.iter().filter(|reason| **reason != "user" || why.len() == 1);
    let steps = reasons.map(|reason| match *reason {
        "user" => fix![format!("on {first}: "), argv!["drbdadm", "resume-io", name]],
        "fencing" => {
            Fix::advice("wait for the fencing of the peer; I/O resumes after it").implying(Premise::PeerGetsFenced)
        }
        "quorum" if lacks_peer(replica, first) => Fix::advice("start the missing peers; I/O resumes with quorum"),
        _ => fix![format!("on {first}: "), argv!["drbdadm", "status", name], "; cause: journalctl -k | grep drbd"],
    });
    let finding = critical(Rule::DrbdSuspended, name, title)
        .meaning("Processes that use the device hang until I/O resumes")
        .steps(steps);
    Some(raise_after(context.with_evidence(Feed::Drbd, finding, [(first, format!("suspended: {}", why.join(",")))]), 0))
}

/// A Primary that accepts no I/O and writes nothing, although DRBD names no suspension. That is normal for a moment, during a change
/// of state or work on the bitmap.
fn blocked(context: &RuleContext<'_>, replica: &ReplicaSet) -> Option<RuleOutcome> {
    let (cluster, name) = (context.cluster, &replica.name);
    for (node, value) in cluster.tool_values(context.now) {
        let ValueSubject::Drbd { name: of, volume: Some(volume), .. } = &value.subject else { continue };
        if of != name || !value.blocks_applications() || !replica.is_primary(node) {
            continue;
        }
        // DRBD 8.4 sends no event at the end of a block.
        let may_be_over = cluster.version_on(node, "drbd").is_some_and(|version| version.starts_with("8."));
        let traffic = cluster.traffic(node, name, *volume).last();
        if may_be_over || traffic.is_none_or(|traffic| traffic.written > 0) {
            continue;
        }
        let finding = critical(Rule::DrbdSuspended, name, format!("DRBD {name}: I/O blocked on {node} ({value})"))
            .meaning("Processes that use the device hang until I/O resumes")
            .help(fix![format!("on {node}: "), argv!["drbdadm", "status", name], "; cause: journalctl -k | grep drbd"]);
        return Some(raise_after(
            context.with_evidence(Feed::Drbd, finding, [(node, value.to_string())]),
            BLOCKED_DELAY_S,
        ));
    }
    None
}

fn lacks_peer(replica: &ReplicaSet, node: &NodeName) -> bool {
    replica.connection(node) != Some(&ConnectionState::Connected)
}

/// DRBD quorum: each node reports it for itself only.
fn drbd_quorum(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    for (_, view) in context.fresh(Feed::Drbd) {
        let (Some(me), Some(drbd)) = (view.name(), &view.drbd) else { continue };
        for (name, resource) in &drbd.value.resources {
            let suspended = resource.suspended.iter().flatten().any(|why| *why == "quorum");
            let lost = resource.volumes.values().filter(|volume| volume.quorum == Some(false)).count();
            if lost > 0 && !suspended {
                let primary = resource.role == Some(DrbdRole::Primary);
                let severity = if primary { Severity::Critical } else { Severity::Warning };
                let what = if primary { "its I/O fails or hangs" } else { "it cannot be promoted" };
                let title = format!("DRBD {name}: no quorum on {me}, so {what}");
                let mut replicas = context.state.replicas.iter().filter(|replica| replica.name == *name);
                let help = if replicas.all(|replica| lacks_peer(replica, me)) {
                    fix!["start the missing peers; state: ", argv!["drbdadm", "status", name]]
                } else {
                    let show = Fix::at_prompt(me, argv!["drbdsetup", "show", name]);
                    fix!["all peers are connected, so compare the quorum options with their disks: ", show]
                };
                let finding = Finding::new(Rule::DrbdNoQuorum, Topic::from(name).on(me), severity, title).help(help);
                let evidence = [(me, format!("quorum: no ({})", count(lost, "volume")))];
                results.push(raise(context.with_evidence(Feed::Drbd, finding, evidence)));
            }
        }
    }
    results
}
