//! The line beside the verdict: the worst finding in short, or the size of a healthy cluster.

use super::findings::{Finding, FindingGroup, Rule, Topic};
use crate::model::cluster::findings::Severity;
use crate::model::cluster::findings::down_title::{DownState, DownTitle};
use crate::model::cluster::reducer::Cluster;
use crate::model::reports::connection::Feed;
use crate::model::tools::pacemaker::member::NodeState;
use crate::model::tools::pacemaker::resource::{Item, Primitive};
use crate::model::values::claim::Verdict;
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::model::values::units::{count, list};
use crate::wire::Stamp;

/// The verdict in one word for people. If only some data is missing, the cluster is not degraded, but partly monitored.
/// While a service is down for a moment, it is not healthy, but moving.
pub fn verdict_word(cluster: &Cluster) -> &'static str {
    if !cluster.moving_services().is_empty() {
        return "MOVING";
    }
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
fn actionable_findings(cluster: &Cluster) -> Vec<&Finding> {
    cluster.counted_findings().filter(|finding| finding.severity > Severity::Info).collect()
}

/// The line beside the verdict at `now`. `(+2 more)`: two more warnings or critical findings have other causes.
pub fn headline(cluster: &Cluster, now: Stamp) -> Text {
    header_line(cluster, now).text()
}

/// The line beside the verdict, before it becomes text.
#[derive(Debug)]
pub enum HeaderLine {
    Down(DownTitle),
    Other(String),
}

impl HeaderLine {
    fn of(problem: &Finding) -> Self {
        match problem.down.as_deref() {
            Some(title) => Self::Down(title.clone()),
            None => Self::Other(problem.title.to_string()),
        }
    }

    fn and(mut self, end: &str) -> Self {
        match &mut self {
            Self::Down(title) => title.cause.push_str(end),
            Self::Other(text) => text.push_str(end),
        }
        self
    }

    fn after(mut self, start: &str) -> Self {
        match &mut self {
            Self::Down(title) => title.cause.insert_str(0, start),
            Self::Other(text) => text.insert_str(0, start),
        }
        self
    }

    pub fn text(&self) -> Text {
        match self {
            Self::Down(title) => Text::from(title.to_string()),
            Self::Other(text) => Text::new(text),
        }
    }
}

pub fn header_line(cluster: &Cluster, now: Stamp) -> HeaderLine {
    summary(cluster, now).and(&cluster.health().clauses())
}

fn summary(cluster: &Cluster, now: Stamp) -> HeaderLine {
    let groups = cluster.outline().groups.iter();
    let actionable =
        groups.filter(|group| group.severity > Severity::Info && !cluster.findings()[group.lead].is_ignored);
    let Some(worst) = actionable.clone().next() else {
        return HeaderLine::Other(without_findings(cluster, now).to_string());
    };
    let line = group_line(cluster, worst);
    match actionable.map(FindingGroup::causes).sum::<usize>() - 1 {
        0 => line,
        others => line.and(&format!(" (+{others} more)")),
    }
}

/// The worst state in a group of findings, and its first cause.
fn group_line(cluster: &Cluster, group: &FindingGroup) -> HeaderLine {
    let cause = &cluster.findings()[group.lead];
    let worst = &cluster.findings()[group.worst()];
    if cause.rule.is_node_lost() {
        return lost_line(cluster, &actionable_findings(cluster), cause);
    }
    if cause.rule == Rule::FirstFailure && worst.rule.is_node_lost() {
        return lost_line(cluster, &actionable_findings(cluster), worst).after(&format!("{}; now ", cause.title));
    }
    if let Some(effect) = group.failed_action(cluster) {
        let shown = if effect.severity < worst.severity { worst } else { effect };
        return HeaderLine::of(shown).and(&format!("; probable cause: {}", cause.title));
    }
    let services: Vec<_> = group.services(cluster).collect();
    match services.as_slice() {
        // Its own title names the resource that it waits for, and nothing more is known about that one.
        [one] if one.rule == Rule::ResourceDown && cause.rule.is_stop() => HeaderLine::of(one),
        _ if cause.severity == group.severity && services.is_empty() => HeaderLine::of(cause),
        _ if cause.severity == group.severity => HeaderLine::of(cause).and(&group.size_clause),
        [] if worst.rule == Rule::FencingRepeats => HeaderLine::of(cause).and("; that can repeat"),
        [] if cause.rule == Rule::FirstFailure => HeaderLine::of(worst).after(&format!("{}; now ", cause.title)),
        [] if worst.rule == Rule::NoFailover => HeaderLine::Other(format!("no failover: {}", cause.title)),
        [] => HeaderLine::of(worst).and(&format!("; cause: {}", cause.title)),
        [one] => match &one.subject {
            Topic::Resource(id) => HeaderLine::Down(DownTitle::new(id, DownState::Stopped, cause.title.as_str())),
            subject => HeaderLine::Other(format!("{subject} DOWN: {}", cause.title)),
        },
        many => HeaderLine::Other(format!("{} DOWN: {}", count(many.len(), "service"), cause.title)),
    }
}

/// One line for a lost node: its services, and the state of its fencing. Narrow screens cut the end, which the panes show too.
/// Of several nodes, one with services is shown.
fn lost_line(cluster: &Cluster, actionable: &[&Finding], worst: &Finding) -> HeaderLine {
    let has_services = |finding: &&&Finding| finding.rule.is_node_lost() && !services_on(cluster, finding).is_empty();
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
    // Such a node is still a member: a stop has failed there, for example.
    let row = node.node().and_then(|name| cluster.state().node(name));
    let state = if row.is_some_and(|row| row.state == NodeState::UncleanOnline) {
        format!("{node} UNCLEAN (online), {fencing}")
    } else if lost.severity == Severity::Critical {
        format!("{node} lost, {fencing}")
    } else {
        format!("{node} not answering")
    };
    let services: Vec<ResourceId> = services_on(cluster, lost).into_iter().cloned().collect();
    if services.is_empty() {
        return HeaderLine::Other(state);
    }
    HeaderLine::Down(DownTitle { services, state: DownState::Unknown, cause: state })
}

/// The services that ran on a lost node. DRBD disks are named only if nothing else ran there.
fn services_on<'a>(cluster: &'a Cluster, lost: &Finding) -> Vec<&'a ResourceId> {
    let Some(node) = lost.subject.node() else { return Vec::new() };
    let services = cluster.state().status.iter().flat_map(|status| status.services_only_on(node));
    let (disks, others): (Vec<&Item>, Vec<&Item>) =
        services.partition(|item| item.primitives().any(Primitive::is_drbd));
    let named = if others.is_empty() { disks } else { others };
    named.into_iter().map(Item::id).collect()
}

/// The services that are down for a moment, and the operation that runs.
pub fn moving_line(cluster: &Cluster) -> Option<String> {
    let (moving, status) = (cluster.moving_services(), cluster.state().status.as_ref()?);
    let services = status.resources.iter().filter(|service| moving.contains(service.id()));
    let has_clients = services.clone().any(Item::has_clients);
    let named: Vec<_> = services.filter(|service| service.has_clients() || !has_clients).map(Item::id).collect();
    let state = not_running(&named)?;
    let mut parts = status.primitives().filter(|part| !part.is_fence_device());
    Some(match parts.find(|part| part.role.is_moving() && !part.on.is_empty()) {
        Some(part) if named == [&part.id] => format!("{} {} on {}", part.id, part.role, list(&part.on)),
        Some(part) => format!("{state}: {} {} on {}", part.id, part.role, list(&part.on)),
        None => state,
    })
}

fn not_running(services: &[&ResourceId]) -> Option<String> {
    match services {
        [] => None,
        [one] => Some(format!("{one} is not running")),
        many => Some(format!("{} are not running", list(many))),
    }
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
    // An obstacle to a failover becomes a finding only with the next refresh.
    if let Some(objection) = cluster.health().objection().filter(|own| own.standing.verdict() != Verdict::Healthy) {
        return Text::from(objection.description());
    }
    let Some(status) = &cluster.state().status else {
        let state = cluster.findings().iter().find(|finding| finding.rule == Rule::WithoutPacemaker);
        return state.map_or_else(|| Text::from("cluster status unknown"), |finding| finding.title.clone());
    };
    // The figures beside this line count a service that is down, also before that is a finding, or if the finding is ignored.
    if let Some(line) = moving_line(cluster).or_else(|| not_running(&cluster.services_down(now))) {
        return Text::from(line);
    }
    let running = status.primitives().filter(|primitive| !primitive.on.is_empty()).count();
    let (nodes, resources) = (count(status.members.len(), "node"), count(running, "resource"));
    let fenced = status.fencing.iter().flatten().filter(|event| event.has_fenced()).count();
    let history = if fenced > 0 { format!(", {}", count(fenced, "earlier fencing")) } else { String::new() };
    Text::from(format!("{nodes}, {resources} running{history}"))
}
