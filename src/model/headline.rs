//! The line beside the verdict: the worst finding in short, or the size of a healthy cluster.

use super::units::{count, list};
use super::{
    Cluster, Feed, FindingGroup, Item, NodeName, Primitive, Problem, ResourceId, Rule, Severity, Text, Verdict,
};
use crate::wire::Stamp;

/// The verdict in one word for people. If only some data is missing, the cluster is not degraded, but partly monitored.
pub fn verdict_word(cluster: &Cluster) -> &'static str {
    let verdict = cluster.verdict();
    let actionable = actionable_findings(cluster);
    let is_in_sync = cluster.out_of_sync().is_none();
    if verdict == Verdict::Degraded
        && !actionable.is_empty()
        && actionable.into_iter().all(|finding| finding.rule.is_missing_data())
        && is_in_sync
    {
        return "PARTLY MONITORED";
    }
    verdict.word()
}

/// The findings that need an action, worst first.
fn actionable_findings(cluster: &Cluster) -> Vec<&Problem> {
    cluster.counted_problems().filter(|finding| finding.severity > Severity::Info).collect()
}

/// The line beside the verdict at `now`. `(+2 more)`: two more warnings or critical findings have other causes.
pub fn headline(cluster: &Cluster, now: Stamp) -> Text {
    Text::from(format!("{}{}", summary(cluster, now), cluster.health().clauses()))
}

fn summary(cluster: &Cluster, now: Stamp) -> Text {
    let groups = cluster.outline().groups.iter();
    let actionable =
        groups.filter(|group| group.severity > Severity::Info && !cluster.problems()[group.lead].is_ignored);
    let Some(worst) = actionable.clone().next() else { return without_findings(cluster, now) };
    let line = group_line(cluster, worst);
    Text::from(match actionable.map(FindingGroup::causes).sum::<usize>() - 1 {
        0 => line,
        others => format!("{line} (+{others} more)"),
    })
}

/// The worst state in a group of findings, and its first cause.
fn group_line(cluster: &Cluster, group: &FindingGroup) -> String {
    let cause = &cluster.problems()[group.lead];
    let worst = &cluster.problems()[group.worst()];
    if cause.rule.is_node_lost() {
        return lost_line(cluster, &actionable_findings(cluster), cause);
    }
    let services: Vec<_> = group.services(cluster).collect();
    match services.as_slice() {
        // Its own title names the resource that it waits for, and nothing more is known about that one.
        [one] if one.rule == Rule::ResourceDown && cause.rule.is_stop() => one.title.to_string(),
        _ if cause.severity == group.severity && services.is_empty() => cause.title.to_string(),
        _ if cause.severity == group.severity => group.title.to_string(),
        [] if worst.rule == Rule::NoFailover => format!("no failover: {}", cause.title),
        [] => format!("{}; cause: {}", worst.title, cause.title),
        [one] => format!("{} DOWN: {}", one.subject, cause.title),
        many => format!("{} DOWN: {}", count(many.len(), "service"), cause.title),
    }
}

/// One line for a lost node: its services, and the state of its fencing. Narrow screens cut the end, which the panes show too.
/// Of several nodes, one with services is shown.
fn lost_line(cluster: &Cluster, actionable: &[&Problem], worst: &Problem) -> String {
    let has_services = |finding: &&&Problem| finding.rule.is_node_lost() && !services_on(cluster, finding).is_empty();
    let lost = actionable.iter().find(has_services).copied().unwrap_or(worst);
    let has_finding = |rule: Rule| actionable.iter().any(|finding| finding.is(rule, &lost.subject));
    let disabled = cluster.state().status.as_ref().and_then(|status| status.options.fencing_enabled) == Some(false);
    let fencing = if disabled {
        "fencing disabled"
    } else if has_finding(Rule::FencingPending) {
        "fencing pending"
    } else if has_finding(Rule::FencingFailed) {
        "fencing failed"
    } else {
        "must be fenced"
    };
    let node = &lost.subject;
    let state = if lost.severity == Severity::Critical {
        format!("{node} lost, {fencing}")
    } else {
        format!("{node} not answering")
    };
    match services_on(cluster, lost).as_slice() {
        [] => state,
        services => format!("{} unknown: {state}", list(services)),
    }
}

/// The services that ran on a lost node. DRBD disks are named only if nothing else ran there.
fn services_on<'a>(cluster: &'a Cluster, lost: &Problem) -> Vec<&'a ResourceId> {
    let Some(node) = lost.subject.node() else { return Vec::new() };
    let services = cluster.state().status.iter().flat_map(|status| status.services_only_on(node));
    let (disks, others): (Vec<&Item>, Vec<&Item>) =
        services.partition(|item| item.primitives().any(Primitive::is_drbd));
    let named = if others.is_empty() { disks } else { others };
    named.into_iter().map(Item::id).collect()
}

/// The line of a cluster without warnings.
fn without_findings(cluster: &Cluster, now: Stamp) -> Text {
    if cluster.verdict() == Verdict::Unknown {
        if let Some(missing) = cluster.incomplete_data().filter(|_| cluster.state().has_fresh_status()) {
            return Text::from(missing);
        }
        let without_data: Vec<&str> = cluster
            .views()
            .iter()
            .filter(|(_, view)| view.last_update().is_none())
            .map(|(key, view)| view.name().map_or(key.as_str(), NodeName::as_str))
            .collect();
        return match without_data.as_slice() {
            [] if !cluster.is_fresh(Feed::Pacemaker, now) => Text::from("waiting for the cluster status"),
            [] => Text::from("cluster status unknown"),
            [one] => Text::from(format!("waiting for {one}")),
            many => Text::from(format!("waiting for {} nodes", many.len())),
        };
    }
    if let Some(replica) = cluster.out_of_sync() {
        return Text::from(format!("DRBD {}: not all copies connected and UpToDate", replica.name));
    }
    let Some(status) = &cluster.state().status else {
        let state = cluster.problems().iter().find(|finding| finding.rule == Rule::WithoutPacemaker);
        return state.map_or_else(|| Text::from("cluster status unknown"), |finding| finding.title.clone());
    };
    let running = status.primitives().filter(|primitive| !primitive.on.is_empty()).count();
    let (nodes, resources) = (count(status.members.len(), "node"), count(running, "resource"));
    let fenced = status.fencing.iter().flatten().filter(|event| event.has_fenced()).count();
    let history = if fenced > 0 { format!(", {}", count(fenced, "earlier fencing")) } else { String::new() };
    Text::from(format!("{nodes}, {resources} running{history}"))
}
