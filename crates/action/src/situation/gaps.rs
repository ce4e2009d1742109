//! What keeps a cluster from being whole. An ignored finding changes nothing here.

use core::fmt;
use std::collections::{BTreeMap, BTreeSet};

use crate::model::claim::{Claim, ClaimCondition, ClaimEvidence, ClaimKind, ClaimStanding};
use crate::model::cluster::votes::QdeviceFault;
use crate::model::phrases::NOT_CHECKED;
use crate::model::tools::copies::{CopySet, DataCopy};
use crate::model::units::joined;
use crate::model::{
    ConnectionState, DiskState, Failovers, Failure, Feed, Fix, Freshness, HANDLER_PREFIX, LinkState, NodeConnection,
    NodeName, NodeState, ObstacleKind, PacemakerStatus, ReplicaSet, ResourceId, Rule, Takeover, Text, fix, shell,
    states,
};
use crate::situation::{Situation, progress_suffix};

states! {
    /// What is missing. Causes come before their consequences.
    GapKind {
        /// A full member is not online.
        Node = "node",
        /// A daemon of its stack does not run.
        Stack = "stack",
        /// A copy does not follow; of DRBD, it is not connected and UpToDate.
        Copy = "copy",
        /// A node lacks the vote of the quorum device.
        Vote = "vote",
        /// A link of Corosync is down.
        Link = "link",
        /// An operation has failed, and was not cleaned up.
        Failure = "failure",
        /// A clone lacks an instance, or a node contradicts what the cluster reports of one.
        Instance = "instance",
        /// A service is down.
        Service = "service",
        /// A service would not fail over.
        Failover = "failover",
        /// Its failover cannot be checked.
        Answer = "answer",
        /// The copies of a database cannot be checked.
        Data = "data",
        /// A node would not come back as it is.
        Return = "return",
        /// The cluster needs a node.
        Departure = "departure",
    }
}

impl GapKind {
    fn condition(self) -> ClaimCondition {
        match self {
            Self::Node | Self::Stack | Self::Return | Self::Departure => ClaimCondition::Nodes,
            Self::Copy | Self::Data => ClaimCondition::Copies,
            Self::Vote | Self::Link => ClaimCondition::Quorum,
            Self::Failure | Self::Instance | Self::Service => ClaimCondition::Services,
            Self::Failover | Self::Answer => ClaimCondition::Failover,
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClusterGap {
    pub kind: GapKind,
    /// The parts of its name after the kind, the most general first. They stay the same when a service moves.
    subject: Vec<Text>,
    /// What tells it from a later gap with the same name.
    occasion: Option<String>,
    pub nodes: Vec<NodeName>,
    pub(crate) resource: Option<ResourceId>,
    /// Whether it changes no exit code: a failure that is over, or a copy that cannot be checked.
    pub(crate) is_minor: bool,
    cause: String,
}

impl ClusterGap {
    pub(crate) fn new(kind: GapKind, subject: &[&str], cause: impl Into<String>) -> Self {
        let subject = subject.iter().map(|part| Text::new(part)).collect();
        Self { kind, subject, occasion: None, nodes: Vec::new(), resource: None, is_minor: false, cause: cause.into() }
    }

    pub(crate) fn on(mut self, node: &NodeName) -> Self {
        self.nodes.push(node.clone());
        self
    }

    fn at(self, occasion: impl fmt::Display) -> Self {
        Self { occasion: Some(occasion.to_string().to_lowercase().replace(' ', "-")), ..self }
    }

    fn of_node(kind: GapKind, node: &NodeName, cause: String) -> Self {
        Self::new(kind, &[node], cause).on(node)
    }

    fn of_resource(kind: GapKind, id: &ResourceId, cause: String) -> Self {
        Self { resource: Some(id.clone()), ..Self::new(kind, &[id], cause) }
    }

    pub(crate) fn of_standby(node: &NodeName) -> Self {
        Self::of_node(GapKind::Node, node, format!("{node} is in standby, and stays so")).at(NodeState::Standby.word())
    }

    pub(crate) fn of_vote(node: &NodeName) -> Self {
        Self::of_node(GapKind::Vote, node, "no vote from the quorum device".to_owned())
    }

    pub(crate) fn of_service(id: &ResourceId) -> Self {
        Self::of_resource(GapKind::Service, id, format!("{id} is down"))
    }

    /// The cluster has no quorum without this node.
    pub(crate) fn of_needed_vote(node: &NodeName, cause: String) -> Self {
        Self::of_node(GapKind::Departure, node, cause).at("quorum")
    }

    pub(crate) fn of_needed_node(node: &NodeName, cause: String) -> Self {
        Self::of_node(GapKind::Departure, node, cause).at("redundancy")
    }

    /// `link:0:ha-node-1:ha-node-2`.
    pub(crate) fn name(&self) -> String {
        joined([self.kind.word()].into_iter().chain(self.subject.iter().map(Text::as_str)), ":")
    }

    pub(crate) fn identity(&self) -> String {
        joined([self.name()].into_iter().chain(self.occasion.clone()), ":")
    }

    /// A node that is to leave may be in standby already, and then no service fails over to it.
    pub(crate) fn is_due_to_standby(&self, node: &NodeName, situation: Situation<'_>) -> bool {
        situation.state(node) == Some(NodeState::Standby)
            && (self.kind == GapKind::Failover || (self.kind == GapKind::Node && self.nodes.contains(node)))
    }

    /// Whether a service would not fail over because its node cannot be fenced.
    pub(crate) fn is_of_fencing(&self) -> bool {
        let obstacle =
            self.occasion.as_deref().and_then(ObstacleKind::named).filter(|_| self.kind == GapKind::Failover);
        obstacle.is_some_and(|kind| kind.condition() == ClaimCondition::Fencing)
    }

    /// Whether it shows that this node has not fully taken its place.
    pub(crate) fn keeps_out(&self, node: &NodeName) -> bool {
        self.kind <= GapKind::Copy && self.nodes.contains(node)
    }
}

/// One cause, with the names of the gaps that have it.
#[derive(Debug)]
pub struct GapLine {
    pub(crate) first: ClusterGap,
    pub text: String,
    pub names: Vec<String>,
}

impl GapLine {
    pub(crate) fn kind(&self) -> GapKind {
        self.first.kind
    }
}

/// The fix for gaps with these names.
pub(crate) fn allowing(names: &[String]) -> Fix {
    let options = joined(names.iter().map(|name| format!("--allow {name}")), " ");
    fix!["repair it, as ", shell!["status"], format!(" says; or accept it with {options}")]
}

/// The gaps for people: each cause once.
pub fn lines(gaps: &[ClusterGap]) -> Vec<GapLine> {
    let mut groups: Vec<Vec<&ClusterGap>> = Vec::new();
    let mut positions: BTreeMap<(GapKind, &str), usize> = BTreeMap::new();
    for gap in gaps {
        let position = *positions.entry((gap.kind, &gap.cause)).or_insert(groups.len());
        match groups.get_mut(position) {
            Some(group) => group.push(gap),
            None => groups.push(vec![gap]),
        }
    }
    groups.iter().map(|group| line(group)).collect()
}

fn line(group: &[&ClusterGap]) -> GapLine {
    let services: BTreeSet<&ResourceId> = group.iter().filter_map(|gap| gap.resource.as_ref()).collect();
    let (services, cause) = (joined(services, ", "), &group[0].cause);
    let text = match group[0].kind {
        GapKind::Failover => format!("no failover for {services}: {cause}"),
        GapKind::Answer if services.is_empty() => format!("next failover not checked: {cause}"),
        GapKind::Answer => format!("failover of {services} not checked: {cause}"),
        _ => cause.clone(),
    };
    let names: BTreeSet<String> = group.iter().map(|gap| gap.name()).collect();
    GapLine { first: group[0].clone(), text, names: names.into_iter().collect() }
}

/// The gaps that a confirmed preview has listed, or that the operator has named. The start of a name covers all that follows.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct GapTolerance(BTreeSet<String>);

impl GapTolerance {
    /// Checks a name from the command line.
    pub fn check_name(name: &str) -> Result<String, String> {
        let kinds = || joined(GapKind::ALL.map(GapKind::word), ", ");
        let kind = name.split(':').next().and_then(GapKind::named);
        kind.map(|_| name.to_owned()).ok_or_else(|| format!("the name of a gap begins with one of: {}", kinds()))
    }

    /// Also reads the keys that release 0.5.0 has stored. Its sentences are kept, and cover nothing.
    pub fn of(names: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        let migrated = |name: &str| match name.split(' ').collect::<Vec<_>>()[..] {
            ["down", id] => vec![format!("service:{id}")],
            ["failover", id] => vec![format!("failover:{id}"), format!("answer:{id}")],
            ["unchecked"] => vec!["answer".to_owned()],
            _ => vec![name.to_owned()],
        };
        Self(names.into_iter().flat_map(|name| migrated(name.as_ref())).collect())
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &String> {
        self.0.iter()
    }

    pub(crate) fn add(&mut self, gaps: &[ClusterGap]) {
        self.0.extend(gaps.iter().map(ClusterGap::identity));
    }

    pub(crate) fn has_listed(&self, gap: &ClusterGap) -> bool {
        self.0.contains(&gap.identity())
    }

    pub(crate) fn covers(&self, gap: &ClusterGap) -> bool {
        let identity = gap.identity();
        let mut rests = self.0.iter().filter_map(|name| identity.strip_prefix(name.as_str()));
        rests.any(|rest| rest.is_empty() || rest.starts_with(':'))
    }
}

/// An answer that is still to come. It is waited for, and is no gap.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SlowAnswer {
    Status,
    NodeData,
    Transition(Vec<ResourceId>),
    Copies,
    Failover,
}

/// The evidence that no gap is open. Its claim names each one that was tolerated.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WholeCluster {
    claim: Claim,
}

impl WholeCluster {
    pub fn claim(&self) -> &Claim {
        &self.claim
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NotWhole {
    Slow(SlowAnswer),
    Gaps(Vec<ClusterGap>),
}

impl NotWhole {
    /// Only without a status is the answer unknown.
    pub fn claim(&self) -> Claim {
        let evidence = match self {
            Self::Slow(SlowAnswer::Status) => vec![ClaimCondition::Nodes.is(ClaimStanding::Unknown, self.to_string())],
            Self::Slow(_) => vec![ClaimCondition::Services.refuted(self.to_string())],
            Self::Gaps(gaps) => {
                lines(gaps).into_iter().map(|line| line.first.kind.condition().refuted(line.text)).collect()
            }
        };
        Claim::of(ClaimKind::Whole, evidence)
    }

    pub fn gaps(&self) -> &[ClusterGap] {
        if let Self::Gaps(gaps) = self { gaps } else { &[] }
    }

    pub fn texts(&self) -> Vec<String> {
        let text = match self {
            Self::Gaps(gaps) => return lines(gaps).into_iter().map(|line| line.text).collect(),
            Self::Slow(SlowAnswer::Status) => "no current Pacemaker status".to_owned(),
            Self::Slow(SlowAnswer::Transition(ids)) if ids.is_empty() => "the cluster status is changing".to_owned(),
            Self::Slow(SlowAnswer::Transition(ids)) => format!("resources in transition: {}", joined(ids, ", ")),
            Self::Slow(SlowAnswer::NodeData) => "no current data of Corosync or DRBD from a node".to_owned(),
            Self::Slow(SlowAnswer::Copies) => "the copies of a database are not checked yet".to_owned(),
            Self::Slow(SlowAnswer::Failover) => "the next failover is not checked yet".to_owned(),
        };
        vec![text]
    }
}

impl fmt::Display for NotWhole {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.texts().join("; "))
    }
}

#[derive(Debug)]
pub struct ClusterGaps {
    pub gaps: Vec<ClusterGap>,
    /// While there is one, the gaps are not complete.
    pub slow: Option<SlowAnswer>,
    /// What the checks that had their data show, apart from the gaps.
    checked: Vec<ClaimEvidence>,
}

impl ClusterGaps {
    pub fn of(situation: Situation<'_>) -> Self {
        let Some(status) = situation.status().filter(|_| situation.is_fresh()) else {
            return Self { gaps: Vec::new(), slow: Some(SlowAnswer::Status), checked: Vec::new() };
        };
        let mut gaps = node_gaps(situation);
        let mut checked = vec![ClaimCondition::Nodes.shown("each is online, with its whole stack")];
        gaps.extend(situation.cluster.state().replicas.iter().flat_map(|replica| copy_gaps(situation, replica)));
        gaps.extend(handler_gaps(situation, &gaps));
        gaps.extend(vote_gaps(situation));
        gaps.extend(link_gaps(situation));
        gaps.extend(unreached_gaps(situation));
        gaps.extend(failure_gaps(situation, status));

        let moving = status.primitives().filter(|part| part.role.is_moving());
        let moving: Vec<ResourceId> = moving.map(|part| part.id.clone()).collect();
        let slow = if !situation.cluster.is_recorded() && lacks_data(situation) {
            Some(SlowAnswer::NodeData)
        } else if !situation.is_cluster_idle() || situation.cluster.is_about_to_find(Rule::ResourceStopped) {
            Some(SlowAnswer::Transition(moving))
        } else if situation.cluster.databases().sets.iter().any(|set| set.is_pending) {
            Some(SlowAnswer::Copies)
        } else {
            gaps.extend(situation.cluster.databases().sets.iter().flat_map(database_gaps));
            gaps.extend(service_gaps(situation));
            gaps.extend(failover_gaps(situation));
            checked.extend(settled_evidence(situation));
            situation.cluster.awaits_failover().then_some(SlowAnswer::Failover)
        };
        gaps.sort_by_key(|gap| gap.kind);
        Self { gaps, slow, checked }
    }

    /// The evidence if all gaps are tolerated.
    pub(crate) fn evidence(&self) -> Vec<ClaimEvidence> {
        let mut evidence = self.checked.clone();
        for GapLine { first, text, .. } in lines(&self.gaps) {
            let condition = first.kind.condition();
            evidence.push(match (first.kind, first.subject.first()) {
                (GapKind::Data, Some(name)) => ClaimEvidence::of_unchecked_copies(&ResourceId::new(name), text),
                (GapKind::Answer, _) => condition.not_checked(NOT_CHECKED).because(text),
                _ => condition.is(ClaimStanding::Accepted, format!("but {text}")),
            });
        }
        let slow = self.slow.clone().map(|slow| NotWhole::Slow(slow).to_string());
        evidence
            .extend(slow.map(|why| ClaimCondition::Failover.not_checked(format!("{NOT_CHECKED} yet")).because(why)));
        evidence
    }

    /// The cluster is whole if each gap is tolerated, and no answer is still to come.
    pub fn judge(self, is_tolerated: impl Fn(&ClusterGap) -> bool) -> Result<WholeCluster, NotWhole> {
        let mut open: Vec<ClusterGap> = self.gaps.iter().filter(|gap| !is_tolerated(gap)).cloned().collect();
        if open.iter().any(|gap| gap.kind < GapKind::Service) {
            open.retain(|gap| !matches!(gap.kind, GapKind::Failover | GapKind::Answer));
        }
        match self.slow {
            _ if !open.is_empty() => Err(NotWhole::Gaps(open)),
            Some(slow) => Err(NotWhole::Slow(slow)),
            None => Ok(WholeCluster { claim: Claim::with_open_conditions(ClaimKind::Whole, self.evidence()) }),
        }
    }
}

/// What the data of an idle cluster shows where it has no gap. A condition whose data is missing gets no evidence.
fn settled_evidence(situation: Situation<'_>) -> Vec<ClaimEvidence> {
    let state = situation.cluster.state();
    let mut evidence = vec![ClaimCondition::Services.shown("each runs, without a failure")];
    evidence.extend(state.reported_copies());
    if state.quorum.is_some() {
        let text = if state.links.is_empty() { "no vote is missing" } else { "no vote and no link is missing" };
        evidence.push(ClaimCondition::Quorum.shown(text));
    }
    if let Failovers::Checked(_) = situation.cluster.readiness().failovers {
        evidence.push(match situation.cluster.unchecked_failover() {
            Some(why) => ClaimCondition::Failover.not_checked(NOT_CHECKED).because(why),
            None => ClaimCondition::Failover.shown("the loss of each node was simulated"),
        });
        evidence.extend(situation.cluster.failover_limits());
    }
    evidence
}

/// What a node lacks because it is away is no gap of its own.
fn is_up(situation: Situation<'_>, node: &NodeName) -> bool {
    situation.state(node).is_some_and(NodeState::is_up)
}

/// Whether a connected node has not reported its links, votes or copies yet. What is not reported shows no gap.
fn lacks_data(situation: Situation<'_>) -> bool {
    let is_late = |node: &NodeName| {
        let has_copy = situation.primitives().any(|part| part.is_drbd() && part.on.contains(node));
        let mut feeds = [Feed::Corosync].into_iter().chain(has_copy.then_some(Feed::Drbd));
        let Some(view) = situation.cluster.connected_view(node) else { return false };
        feeds.any(|feed| view.feed_freshness(feed, situation.now) > Freshness::Late)
    };
    situation.nodes().into_iter().any(|node| is_up(situation, node) && is_late(node))
}

/// A node that hatui was not asked to monitor is judged by what the others report of it.
fn unreached_gaps(situation: Situation<'_>) -> Vec<ClusterGap> {
    let rows = situation.cluster.state().nodes.iter();
    let lost = rows.filter(|row| matches!(row.sight, NodeConnection::Lost { .. } | NodeConnection::Refused(_)));
    let names = lost.map(|row| &row.name).filter(|node| is_up(situation, node));
    names.map(|node| ClusterGap::of_node(GapKind::Answer, node, format!("{node} is not connected"))).collect()
}

fn node_gaps(situation: Situation<'_>) -> Vec<ClusterGap> {
    let state = situation.cluster.state();
    let is_outside = |node: &NodeName| {
        let id = state.node(node).and_then(|row| row.id);
        let quorum = state.quorum.as_ref();
        quorum.is_some_and(|own| own.members.iter().all(|voter| voter.name != *node && Some(voter.id) != id))
    };
    let gap_of = |node: &NodeName| {
        let state = situation.state(node)?;
        let (kind, cause) = match state {
            NodeState::Online if !is_outside(node) => return None,
            NodeState::Online => (GapKind::Stack, format!("{node} is not in the Corosync membership")),
            other => (GapKind::Node, format!("{node} is {}", other.phrase())),
        };
        Some(ClusterGap::of_node(kind, node, cause).at(state.word()))
    };
    situation.nodes().into_iter().filter(|node| situation.is_member(node)).filter_map(gap_of).collect()
}

/// A node in standby runs no DRBD.
fn copy_gaps(situation: Situation<'_>, replica: &ReplicaSet) -> Vec<ClusterGap> {
    let runs_copies =
        |node: &NodeName| matches!(situation.state(node), Some(NodeState::Online | NodeState::Maintenance));
    let (name, mut gaps) = (&replica.name, Vec::<ClusterGap>::new());
    let nodes = || situation.nodes().into_iter().filter(|node| runs_copies(node));
    // A copy may show UpToDate before it is connected, although it is outdated.
    for node in nodes() {
        for end in replica.ends(node).filter(|end| !end.tie.is_connected() && runs_copies(end.peer)) {
            if !gaps.iter().any(|gap| gap.nodes.contains(node) && gap.nodes.contains(end.peer)) {
                let word = end.tie.state().map_or("unknown", ConnectionState::word);
                let cause = format!("{name}: connection from {node} to {} {word}", end.peer);
                let [first, second] = if node < end.peer { [node, end.peer] } else { [end.peer, node] };
                gaps.push(ClusterGap::new(GapKind::Copy, &[name, first, second], cause).on(node).on(end.peer));
            }
        }
    }
    for node in nodes() {
        let bad = replica
            .volumes
            .iter()
            .find_map(|volume| Some((volume, volume.copy(node).filter(|copy| !copy.client && !copy.is_good())?)));
        if let Some((volume, copy)) = bad.filter(|_| gaps.iter().all(|gap| !gap.nodes.contains(node))) {
            let resync = volume.resyncs().find(|resync| resync.target == *node);
            let (word, progress) = (copy.disk.as_ref().map_or("unknown", DiskState::word), resync.map(progress_suffix));
            let cause = format!("the copy of {name} on {node} is {word}{}", progress.unwrap_or_default());
            gaps.push(ClusterGap::new(GapKind::Copy, &[name, node, "disk"], cause).on(node));
        }
    }
    gaps
}

/// One gap stands for all copies that are not checked, because each becomes a replica in turn.
fn database_gaps(set: &CopySet) -> Vec<ClusterGap> {
    let name = &set.name;
    let bad = set.bad_copies().map(|copy| {
        let cause = format!("{name} on {} is not replicating ({})", copy.node, copy.trouble());
        ClusterGap::new(GapKind::Copy, &[name, &copy.node], cause).on(&copy.node)
    });
    let unchecked = set.unchecked().map(DataCopy::trouble).or(set.limit().map(str::to_owned)).map(|why| {
        let cause = format!("the copies of {name} are not checked: {why}");
        ClusterGap { is_minor: true, ..ClusterGap::new(GapKind::Data, &[name], cause) }
    });
    let stall = set.stall.iter().map(|why| format!("commits of {name} hang: {why}"));
    let stall = stall.map(|cause| ClusterGap::of_resource(GapKind::Service, &set.service, cause));
    bad.chain(unchecked).chain(stall).collect()
}

/// DRBD's handler removes its constraint a moment after the resync.
fn handler_gaps(situation: Situation<'_>, known: &[ClusterGap]) -> Vec<ClusterGap> {
    let ids = situation.location_ids().into_iter().flatten().filter(|id| id.starts_with(HANDLER_PREFIX));
    let gap_of = |id: Text| ClusterGap::new(GapKind::Copy, &[&id], format!("constraint {id} is not removed yet"));
    ids.filter(|_| known.is_empty()).map(gap_of).collect()
}

fn vote_gaps(situation: Situation<'_>) -> Vec<ClusterGap> {
    let gap_of = |(node, fault): (&NodeName, QdeviceFault)| match fault {
        QdeviceFault::NotRunning => ClusterGap::of_node(GapKind::Stack, node, fault.description(node)),
        QdeviceFault::NoVote => ClusterGap::of_vote(node),
    };
    situation.cluster.qdevice_faults().into_iter().filter(|(node, _)| is_up(situation, node)).map(gap_of).collect()
}

fn link_gaps(situation: Situation<'_>) -> Vec<ClusterGap> {
    let mut gaps = Vec::new();
    for link in &situation.cluster.state().links {
        let (number, a, b) = (link.number.to_string(), &link.a, &link.b);
        if link.state().is_some_and(|state| *state != LinkState::Connected)
            && is_up(situation, a)
            && is_up(situation, b)
        {
            let cause = format!("link {number} between {a} and {b} is down");
            gaps.push(ClusterGap::new(GapKind::Link, &[&number, a, b], cause).on(a).on(b));
        }
    }
    gaps
}

fn failure_gaps(situation: Situation<'_>, status: &PacemakerStatus) -> Vec<ClusterGap> {
    let plain = |id: &ResourceId| ResourceId::new(id.without_instance());
    let gap_of = |id: ResourceId, node: &NodeName, cause: String| {
        let gap = ClusterGap::new(GapKind::Failure, &[&id, node], cause).on(node);
        ClusterGap { resource: Some(id), ..gap }
    };
    let barring = || status.fail_counts.iter().filter(|count| count.is_reached());
    let barred: BTreeSet<_> = barring().map(|count| (count.resource.without_instance(), &count.node)).collect();
    let broken: BTreeSet<_> =
        status.primitives().filter(|part| part.has_failed()).map(|part| part.id.without_instance()).collect();
    let of_failure = |failure: &Failure| {
        let (id, node) = (plain(&failure.resource), &failure.node);
        let cause = format!("{id} has failed on {node} ({})", failure.description());
        ClusterGap {
            occasion: failure.epoch().map(|at| at.to_string()),
            is_minor: !barred.contains(&(id.as_str(), node)) && !broken.contains(id.as_str()),
            ..gap_of(id, node, cause)
        }
    };
    let mut gaps: Vec<ClusterGap> = status.failures.iter().map(of_failure).collect();
    let mut known: BTreeSet<_> =
        status.failures.iter().map(|failure| (failure.resource.without_instance(), &failure.node)).collect();
    for count in barring().filter(|count| known.insert((count.resource.without_instance(), &count.node))) {
        let (id, node) = (plain(&count.resource), &count.node);
        gaps.push(gap_of(id.clone(), node, format!("the fail count of {id} bars it from {node}")));
    }
    gaps.retain(|gap| gap.nodes.iter().all(|node| is_up(situation, node)));
    gaps
}

fn service_gaps(situation: Situation<'_>) -> Vec<ClusterGap> {
    let down = situation.services_down().unwrap_or_default();
    let stopped = situation.cluster.findings().iter().filter(|problem| problem.rule == Rule::ResourceStopped);
    let of_instances = stopped.filter_map(|problem| {
        let id = problem.subject.resource().filter(|id| !down.contains(id))?;
        let parts = situation.find(id)?.root.primitives();
        let stopped = parts.filter(|part| part.on.is_empty()).count();
        Some(ClusterGap::of_resource(GapKind::Instance, id, problem.title.to_string()).at(stopped))
    });
    let of_services = down.iter().map(ClusterGap::of_service);
    let mut gaps: Vec<ClusterGap> = of_instances.chain(of_services).collect();
    for problem in situation.cluster.findings().iter().filter(|problem| problem.rule.is_of_tables()) {
        let gap = problem
            .subject
            .resource()
            .map(|id| ClusterGap::of_resource(GapKind::Instance, id, problem.title.to_string()));
        gaps.extend(gap.map(|gap| gap.at(problem.rule)));
    }
    gaps
}

fn failover_gaps(situation: Situation<'_>) -> Vec<ClusterGap> {
    let failovers = &situation.cluster.readiness().failovers;
    match failovers {
        Failovers::NotWanted => return vec![ClusterGap::new(GapKind::Answer, &["all"], "it was not asked for")],
        Failovers::Unchecked(why) => return vec![ClusterGap::new(GapKind::Answer, &["all"], why.as_str())],
        Failovers::Pending | Failovers::Checked(_) => {}
    }
    let gap_of = |(_, id, takeover): (&NodeName, &ResourceId, &Takeover)| match takeover {
        Takeover::On(_) | Takeover::Confined => None,
        Takeover::Impossible(obstacle) => Some(
            ClusterGap::of_resource(GapKind::Failover, id, obstacle.description.to_string()).at(obstacle.kind.word()),
        ),
        Takeover::NotChecked(why) => Some(ClusterGap::of_resource(GapKind::Answer, id, why.to_string())),
    };
    let of_commits = |set: &CopySet| {
        Some(ClusterGap { is_minor: true, ..ClusterGap::of_resource(GapKind::Failover, &set.name, set.lacks_spare()?) })
    };
    failovers
        .answers()
        .filter_map(gap_of)
        .chain(situation.cluster.databases().sets.iter().filter_map(of_commits))
        .collect()
}

/// Whether a resync is making progress, so that waiting has an end.
pub(crate) fn is_resyncing(situation: Situation<'_>) -> bool {
    let mut resyncs = situation.cluster.state().replicas.iter().flat_map(ReplicaSet::resyncs);
    resyncs.any(|resync| resync.stalls_at().is_some_and(|at| situation.now < at))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn failure(at: u64) -> ClusterGap {
        ClusterGap { occasion: Some(at.to_string()), ..ClusterGap::new(GapKind::Failure, &["web", "a"], "") }
    }

    #[test]
    fn listed_failure_does_not_cover_the_next_one() {
        let mut listed = GapTolerance::default();
        listed.add(&[failure(10)]);
        assert!(listed.covers(&failure(10)) && !listed.covers(&failure(100)));
    }

    #[test]
    fn listed_departure_does_not_cover_a_loss_of_quorum() {
        let node = NodeName::new("a");
        let mut listed = GapTolerance::default();
        listed.add(&[ClusterGap::of_needed_node(&node, String::new())]);
        assert!(!listed.covers(&ClusterGap::of_needed_vote(&node, String::new())));
    }

    #[test]
    fn name_covers_whole_parts_only() {
        let covers = |name: &str| GapTolerance::of([name]).covers(&failure(10));
        assert!(covers("failure") && covers("failure:web") && covers("failure:web:a"));
        assert!(!covers("failure:we") && !covers("failure:web:b") && !covers("failover:web") && !covers(""));
    }

    #[test]
    fn one_cause_of_several_services_is_one_line() {
        let gaps =
            ["db", "web"].map(|id| ClusterGap::of_resource(GapKind::Failover, &ResourceId::new(id), "why".to_owned()));
        assert_eq!(NotWhole::Gaps(gaps.into()).texts(), ["no failover for db, web: why"]);
    }
}
