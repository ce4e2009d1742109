//! Which findings can have caused another one. Findings are named by their positions in the list.

use std::collections::{BTreeMap, BTreeSet};

use super::needs::{self, NeededResource};
use super::resources::has_started;
use super::rule::CanCause;
use super::{Finding, Rule, Severity, Topic, TroubledAction};
use crate::model::cluster::drbd::stranded::StrandedVolume;
use crate::model::cluster::fencing::fenceability::FenceObstacle;
use crate::model::cluster::readiness::{FailoverObstacle, ObstacleKind};
use crate::model::cluster::reducer::Cluster;
use crate::model::cluster::resource_index::ResourceIndex;
use crate::model::tools::fencing::sbd::SbdObstacle;
use crate::model::tools::logs::mentions;
use crate::model::tools::pacemaker::config::Score;
use crate::model::tools::pacemaker::member::{Member, NodeKind, NodeState};
use crate::model::tools::pacemaker::resource::{Item, Role};
use crate::model::tools::pacemaker::status::PacemakerStatus;
use crate::model::values::ids::{DrbdName, NodeName, ResourceId};
use crate::wire::Stamp;

/// The findings about a resource that can keep it down, the most telling first.
const KEEP_DOWN: [Rule; 6] = [
    Rule::ResourceDisabled,
    Rule::ResourceBlocked,
    Rule::ResourceFailed,
    Rule::ResourceDown,
    Rule::ResourceStopped,
    Rule::ResourceUnmanaged,
];

const NODE_OUT: [Rule; 7] = [
    Rule::NodeUnclean,
    Rule::NodeOffline,
    Rule::NodeStandby,
    Rule::NodeStandbyOnFail,
    Rule::NodeMaintenance,
    Rule::NodePending,
    Rule::NoPacemaker,
];

struct CauseSearch<'a> {
    cluster: &'a Cluster,
    status: &'a PacemakerStatus,
    now: Stamp,
    index: ResourceIndex<'a>,
    /// The findings that are not ignored, by their rules and subjects.
    positions: BTreeMap<Rule, BTreeMap<String, usize>>,
    /// The finding because of which nothing starts at all.
    standstill: Option<usize>,
    /// The fencing or unfencing that starts wait for.
    fencing: Option<usize>,
    stranded: Vec<StrandedVolume>,
    foretellers: Vec<usize>,
}

/// For each finding of the cluster, those that it follows from directly.
pub(super) fn direct_causes(cluster: &Cluster, now: Stamp) -> Vec<Vec<usize>> {
    let problems = cluster.findings();
    let status = cluster.state().status.as_deref().filter(|_| problems.len() > 1);
    let Some(status) = status else { return vec![Vec::new(); problems.len()] };
    let search = CauseSearch::new(cluster, status, now);
    let all = problems.iter().enumerate().map(|(own, problem)| {
        search.causes_of(problem).into_iter().filter(|cause| *cause != own && !problem.is_ignored).collect()
    });
    all.collect()
}

impl<'a> CauseSearch<'a> {
    fn new(cluster: &'a Cluster, status: &'a PacemakerStatus, now: Stamp) -> Self {
        let mut positions: BTreeMap<Rule, BTreeMap<String, usize>> = BTreeMap::new();
        for (position, problem) in cluster.counted_findings().enumerate() {
            positions.entry(problem.rule).or_default().insert(problem.subject.to_string(), position);
        }
        let standstill = cluster.counted_findings().position(|problem| match problem.rule {
            Rule::NoFenceDevice | Rule::TwoWithoutFencing => cluster.lacks_fence_device(),
            rule => rule == Rule::MaintenanceMode,
        });
        let fencing = cluster.counted_findings().position(|problem| {
            matches!(problem.rule, Rule::NodeUnclean | Rule::Unfencing)
                && status.options.fencing_enabled != Some(false)
                && problem.subject.node().is_some_and(|node| status.resource_of_guest(node).is_none())
        });
        Self {
            cluster,
            status,
            now,
            index: ResourceIndex::of(cluster),
            positions,
            standstill,
            fencing,
            stranded: cluster.stranded_volumes(now),
            foretellers: cluster.foretellers(),
        }
    }

    fn find(&self, rules: &[Rule], subject: &str) -> Option<usize> {
        rules.iter().find_map(|rule| self.positions.get(rule)?.get(subject).copied())
    }

    /// The finding about a failed operation of a resource.
    fn find_failure(&self, resource: &str) -> Option<usize> {
        let mut failures = self.positions.iter().filter(|(rule, _)| rule.is_failure());
        failures.find_map(|(_, subjects)| subjects.get(resource).copied())
    }

    fn first_of(&self, rule: Rule) -> Option<usize> {
        self.positions.get(&rule)?.values().min().copied()
    }

    fn causes_of(&self, problem: &Finding) -> Vec<usize> {
        if let Some(cause) = self.of_missing_copy(problem) {
            return vec![cause];
        }
        if let Some(cause) = self.of_set_up(problem) {
            return vec![cause];
        }
        let causes = self.by_rule(problem);
        if !causes.is_empty() {
            return causes;
        }
        let stopped = self.cluster.stopped_behind(problem);
        stopped.and_then(|root| self.find(&[Rule::KeptOff], root.id())).into_iter().collect()
    }

    fn by_rule(&self, problem: &Finding) -> Vec<usize> {
        let cause = match (problem.rule, &problem.subject) {
            (Rule::ResourceDown | Rule::ResourceStopped, Topic::Resource(id)) => {
                return self.index.root(id).map_or_default(|service| self.of_service(service, problem));
            }
            (Rule::FenceDeviceStopped, Topic::Resource(id)) => {
                let is_enabled = self.index.parts(id).iter().all(|part| part.is_enabled());
                let is_refutation =
                    |own: &Finding| own.rule == Rule::FenceRefuted && own.subject.resource() == Some(id);
                if is_enabled { self.standstill } else { self.cluster.counted_findings().position(is_refutation) }
            }
            (Rule::FailCount | Rule::FailCountReached, Topic::ResourceOn { resource, .. }) => {
                self.find_failure(resource)
            }
            (Rule::ResourceBlocked, Topic::Resource(id)) => {
                let of_twin = || self.find(&[Rule::ResourceTwice], &self.status.part_active_twice(id)?.id);
                self.cluster
                    .freeze_of(id)
                    .and_then(|freeze| self.find(&[Rule::TicketMissing], freeze.ticket))
                    .or_else(of_twin)
            }
            (Rule::ResourceFailed, Topic::Resource(id)) => {
                // The usual fix of a failure is a cleanup, which must wait until somebody has looked at that node.
                let is_unproven = |own: &Finding| own.rule == Rule::StopUnproven && own.subject.resource() == Some(id);
                let unproven = self.first_of(Rule::StopUnproven);
                unproven
                    .and_then(|_| self.cluster.counted_findings().position(is_unproven))
                    .or_else(|| self.of_failure(id))
            }
            (Rule::NodeOffline | Rule::NodeUnclean, Topic::Node(node)) => {
                let own = self.find(&[Rule::NotReset, Rule::NodeStray, Rule::SbdSlot], node);
                own.or_else(|| self.of_node(node)).or_else(|| self.of_fenced(node)).or_else(|| self.of_loop(node))
            }
            (Rule::FencingFailed | Rule::FencingPending, Topic::Node(node)) => {
                self.find(&[Rule::NodeStray], node).or_else(|| self.of_fenced(node))
            }
            (Rule::FencingRepeats, Topic::Node(node)) => {
                let incident = self.cluster.open_incident(self.now);
                let is_its_loop = incident.is_some_and(|own| self.cluster.is_loop_of(own, node, self.now));
                self.first_of(Rule::FirstFailure).filter(|_| is_its_loop)
            }
            (Rule::Unfenceable, Topic::Node(node)) => match self.cluster.fenceability(node, &[]).device_obstacle() {
                Some(FenceObstacle::Program(missing)) => {
                    self.find(&[Rule::FenceAgentMissing, Rule::ProgramMissing], &missing.node)
                }
                Some(FenceObstacle::Sbd(SbdObstacle::LostDisks { user, .. })) => self.find(&[Rule::SbdDisk], &user),
                _ => None,
            },
            (Rule::DrbdCopiesMissing | Rule::DrbdOutdated, Topic::Drbd { name, node, .. }) => {
                self.of_copy(name, node.as_ref())
            }
            (Rule::NoFenceDevice | Rule::TwoWithoutFencing | Rule::DrbdUnmanaged, _) => {
                self.first_of(Rule::CibDiscarded)
            }
            (Rule::QuorumFragile, _) => self.first_of(Rule::QdeviceNoVote),
            (Rule::SplitCluster, _) => self.of_split(),
            (Rule::NoQuorum | Rule::WaitsForAll, _) => self.of_split().or_else(|| self.first_of(Rule::QdeviceNoVote)),
            (Rule::NoFailover, Topic::Node(node)) => self.of_failover(node),
            _ => None,
        };
        cause.into_iter().collect()
    }

    fn of_split(&self) -> Option<usize> {
        let cause = self.cluster.counted_findings().position(|own| own.rule.row().causes == Some(CanCause::Split));
        cause.filter(|_| self.cluster.state().is_partitioned())
    }

    /// The standing finding behind an action that has failed, or hangs. A failed monitor can have any cause.
    fn of_set_up(&self, problem: &Finding) -> Option<usize> {
        let id = problem.subject.resource()?;
        let root = self.index.root(id)?;
        if problem.rule == Rule::OperationSlow {
            return self.of_hang(root);
        }
        let mut failures = self.index.ties(root).failures.iter().filter(|_| problem.rule.is_failure());
        failures.find_map(|failure| {
            let task = failure.task.as_deref().filter(|task| failure.is_of(id) && *task != "monitor")?;
            let action = TroubledAction { root, resource: id, node: &failure.node, is_promotion: task == "promote" };
            self.cluster.foretelling_among(&self.foretellers, &action)
        })
    }

    fn of_hang(&self, root: &Item) -> Option<usize> {
        let part = root.primitives().find(|part| part.role.is_moving())?;
        let is_slow =
            self.find(&[Rule::OperationSlow], &part.id).is_some() || self.cluster.has_old_operation(&part.id, self.now);
        let (node, is_promotion) = (part.on.first()?, part.role == Role::Promoting);
        self.cluster
            .foretelling_among(&self.foretellers, &TroubledAction { root, resource: &part.id, node, is_promotion })
            .filter(|_| is_slow)
    }

    fn of_service(&self, service: &Item, problem: &Finding) -> Vec<usize> {
        if service.primitives().any(|part| matches!(part.role, Role::Starting | Role::Promoting)) {
            return self.of_hang(service).into_iter().collect();
        }
        let awaited =
            self.cluster.databases().of(service.id()).and_then(|set| self.find(&[Rule::CopyAwaited], &set.name));
        if let Some(cause) =
            self.standstill.or(awaited).or_else(|| self.within(service)).or_else(|| self.of_mistake(service))
        {
            return vec![cause];
        }
        let tickets = needs::prerequisites(&self.index, service).flat_map(|needs| &needs.tickets);
        let mut causes: Vec<_> = tickets.filter_map(|rule| self.find(&[Rule::TicketMissing], &rule.ticket)).collect();
        causes.extend(needs::unmet(&self.index, service).into_iter().filter_map(|needed| self.of_needed(needed)));
        if causes.is_empty() {
            let is_partial = problem.severity < Severity::Critical;
            let partner = is_partial.then(|| self.of_missing_partner(service)).flatten();
            causes.extend(partner.or_else(|| self.of_missing_node(service)).or_else(|| self.of_fencing(service)));
        }
        causes
    }

    /// A constraint of the service that asks for a role which its other resource cannot have.
    fn of_mistake(&self, service: &Item) -> Option<usize> {
        let needs = &self.index.ties(service).for_start;
        let orders = needs.orders.iter().copied().flatten().map(|order| &order.id);
        needs.colocations.iter().map(|rule| &rule.id).chain(orders).find_map(|id| self.find(&[Rule::ConfigMistake], id))
    }

    /// The lack of a good copy explains the state of each copy, and that none is promoted.
    fn of_missing_copy(&self, problem: &Finding) -> Option<usize> {
        let name = match problem.rule {
            Rule::ResourceStopped => {
                let id = problem.subject.resource()?;
                let stranded = self.stranded.iter().find(|volume| volume.clone == *id).map(|volume| &volume.name);
                let agent = self.index.parts(id).iter().find(|part| part.is_drbd());
                stranded.or_else(|| self.cluster.volume_agents().volume_of(&agent?.id))?
            }
            Rule::DrbdOutdated | Rule::DrbdNotUpToDate => problem.subject.drbd()?,
            _ => return None,
        };
        let lacks = self.positions.get(&Rule::DrbdNoGoodCopy)?.values().copied();
        lacks.filter(|position| self.cluster.findings()[*position].subject.drbd() == Some(name)).min()
    }

    /// The finding about the agent that could not bring up a copy. Without a node, any copy counts.
    fn of_copy(&self, name: &DrbdName, node: Option<&NodeName>) -> Option<usize> {
        let nodes = self.status.members.iter().map(|member| &member.name);
        let mut nodes = nodes.filter(|one| node.is_none_or(|node| node == *one));
        self.of_stopped(&nodes.find_map(|node| self.cluster.failed_drbd_start(name, node))?.resource)
    }

    /// Only the scheduler can tell whether a service that needs capacity would start after the fencing.
    fn of_fencing(&self, service: &Item) -> Option<usize> {
        let rules = self.cluster.readiness().rules();
        let mut needs = service.primitives().filter_map(|part| rules?.needs.get(&part.id));
        self.fencing.filter(|_| needs.all(BTreeMap::is_empty))
    }

    /// The finding about a stopped part of the service itself.
    fn within(&self, service: &Item) -> Option<usize> {
        let rules = [Rule::ResourceDisabled, Rule::ResourceBlocked, Rule::ResourceFailed, Rule::ResourceUnmanaged];
        let stopped = service.primitives().filter(|part| !has_started(part) || part.has_failed() || !part.is_enabled());
        // The later members of a group only wait for the first one.
        let mut stopped = stopped.take(if matches!(service, Item::Group(_)) { 1 } else { usize::MAX });
        let of_part = stopped.find_map(|part| self.find(&rules, &part.id));
        of_part.or_else(|| self.find(&[Rule::ResourceUnmanaged], service.id()))
    }

    fn of_needed(&self, needed: NeededResource<'_>) -> Option<usize> {
        self.of_stopped(&needed.missing_parts(&self.index).first()?.id)
    }

    /// The finding that reports a primitive as stopped: its own, or one about the resource around it.
    fn of_stopped(&self, id: &ResourceId) -> Option<usize> {
        let root = self.index.root(id)?;
        let own = self.find(&[Rule::ResourceDisabled], root.id()).or_else(|| self.find(&KEEP_DOWN, id));
        own.or_else(|| self.find(&KEEP_DOWN, root.id())).or_else(|| self.within(root))
    }

    /// A clone lacks instances, and a clone that it needs runs on no further node.
    fn of_missing_partner(&self, service: &Item) -> Option<usize> {
        let needed = needs::needed(&self.index, service).into_iter().flatten();
        let partners = needed.filter_map(|one| self.index.root(one.id));
        partners
            .filter(|partner| nodes_of(partner) == nodes_of(service))
            .find_map(|partner| self.of_stopped(&partner.primitives().find(|part| !has_started(part))?.id))
    }

    /// If no node is left for a service: the finding about the first one that it could otherwise have.
    fn of_missing_node(&self, service: &Item) -> Option<usize> {
        let stopped = match service {
            Item::Bundle(bundle) => {
                bundle.replicas.iter().filter_map(|replica| replica.container()).find(|part| !has_started(part))?;
                service.id()
            }
            _ => &service.primitives().find(|part| !has_started(part))?.id,
        };
        let taken =
            if matches!(service, Item::Clone(_) | Item::Bundle(_)) { nodes_of(service) } else { BTreeSet::new() };
        let mut cause = None;
        for member in self.status.members.iter().filter(|member| !taken.contains(&member.name)) {
            if let Some(left_over) = self.left_over_ban(service, &member.name) {
                cause = cause.or(Some(left_over));
            } else if self.is_meant_for(service, stopped, member) {
                cause = cause.or(Some(self.of_unusable(service, member)?));
            }
        }
        cause
    }

    fn left_over_ban(&self, service: &Item, node: &NodeName) -> Option<usize> {
        let mut bans = self.index.ties(service).bans.iter().filter(|ban| ban.node == *node && !ban.promoted_only);
        bans.find_map(|ban| self.find(&[Rule::LeftOver], &ban.id))
    }

    fn is_meant_for(&self, service: &Item, id: &ResourceId, member: &Member) -> bool {
        if let NodeKind::Guest(resource) = &member.kind
            && self
                .index
                .root(resource)
                .is_some_and(|root| matches!(root, Item::Bundle(_)) || root.id() == service.id())
        {
            return false;
        }
        if member.kind != NodeKind::Member && self.index.parts(id).iter().all(|part| part.is_remote_connection()) {
            return false;
        }
        let mut bans = self.index.ties(service).bans.iter().filter(|ban| ban.node == member.name);
        !bans.any(|ban| !ban.promoted_only && Score::new(ban.weight) == Score::MinusInfinity)
            && self.cluster.locations_allow(id, &member.name, self.now) != Some(false)
    }

    /// `None`: no finding keeps the service off the node.
    fn of_unusable(&self, service: &Item, member: &Member) -> Option<usize> {
        if member.state() != NodeState::Online {
            return self.find(&NODE_OUT, &member.name);
        }
        let ties = self.index.ties(service);
        let mut counts = ties.fail_counts.iter().chain(&ties.inner_fail_counts);
        let Some(reached) = counts.find(|count| count.node == member.name && count.is_reached()) else {
            let is_red = member.health == Some(crate::model::tools::pacemaker::member::Health::Red);
            return self.find(&[Rule::NodeHealth], &member.name).filter(|_| is_red);
        };
        self.find(&[Rule::FailCountReached], &Topic::from(&reached.resource).on(&member.name).to_string())
    }

    /// Pacemaker marks the connection of a guest node as failed with its container, and the resources on that node too.
    fn of_failure(&self, id: &ResourceId) -> Option<usize> {
        let found = self.index.get(id)?;
        let failed = found.parts.iter().find(|part| part.has_failed())?;
        if failed.is_remote_connection() {
            let node = NodeName::new(id);
            let Some(container) = self.status.resource_of_guest(&node) else {
                return self.find(&[Rule::NodeUnclean], &node);
            };
            return self.find_failure(container);
        }
        if self.index.ties(found.root).failures.iter().any(|failure| failure.is_of(id)) {
            return None;
        }
        let node = failed.on.first()?;
        let of_container = self.status.resource_of_guest(node).and_then(|container| self.find_failure(container));
        of_container.or_else(|| self.find_failure(node))
    }

    /// The first failure, if the node was fenced for it, and that has worked. A fencing that fails is the worse news.
    fn of_fenced(&self, node: &NodeName) -> Option<usize> {
        let incident = self.cluster.open_incident(self.now)?;
        let decision =
            self.cluster.fencing_to_explain(node, self.now).and_then(|event| self.cluster.fence_decision(event));
        let has_caused_it = self.cluster.failures_that_keep_out(incident).any(|failure| {
            let is_named = decision.is_some_and(|(_, decision)| mentions(&decision.reason, &failure.resource));
            failure.node == *node && (failure.task.as_deref() == Some("stop") || is_named)
        });
        let fails_again = self.status.failures.iter().any(|failure| failure.node == *node);
        let is_for_it = has_caused_it && (fails_again || self.cluster.standing_fencing(node).is_some());
        self.first_of(Rule::FirstFailure).filter(|_| is_for_it && self.status.failed_fencing(node).is_none())
    }

    /// The series whose last fencing keeps a node out. Unlike the first failure, it needs no records of that node.
    fn of_loop(&self, node: &NodeName) -> Option<usize> {
        self.cluster.standing_fencing(node).and_then(|_| self.find(&[Rule::FencingRepeats], node))
    }

    /// The state of a Remote or guest node follows from its resource. A needed fencing is a cause in itself.
    fn of_node(&self, node: &NodeName) -> Option<usize> {
        let member = self.status.member(node)?;
        let id = match &member.kind {
            NodeKind::Guest(resource) => resource.clone(),
            NodeKind::Remote if !member.state().is_unclean() => ResourceId::new(node),
            _ => return None,
        };
        let mut hosts = self.index.parts(&id).iter().flat_map(|part| &part.on);
        let lost_host = hosts.find_map(|host| self.find(&[Rule::NodeUnclean], host));
        lost_host.or_else(|| self.of_stopped(&id)).or_else(|| self.find_failure(node))
    }

    /// The finding behind the obstacles of all services on a node, if they have the same.
    fn of_failover(&self, node: &NodeName) -> Option<usize> {
        let answers = self.cluster.readiness().failovers.answers().filter(|(lost, ..)| *lost == node);
        let mut causes =
            answers.filter_map(|(_, service, takeover)| Some(self.of_obstacle(takeover.obstacle()?, service, node)));
        let first = causes.next()??;
        causes.all(|cause| cause == Some(first)).then_some(first)
    }

    fn of_obstacle(&self, obstacle: &FailoverObstacle, service: &ResourceId, lost: &NodeName) -> Option<usize> {
        if let Some(id) = &obstacle.failing {
            let link = self.find(&[Rule::NoOrder, Rule::NoColocation], self.index.root(id)?.id());
            return self.find(&[Rule::AgentRefuses], id).or(link);
        }
        if let Some(disabled) = &obstacle.disabled {
            return self.find(&[Rule::ResourceDisabled], self.index.root(disabled)?.id());
        }
        let service = self.index.root(service).filter(|_| obstacle.kind == ObstacleKind::Placement)?;
        self.first_of(Rule::MaintenanceMode).or_else(|| {
            let others = self.status.members.iter().filter(|member| member.name != *lost);
            let failures: Option<Vec<_>> = others.map(|member| self.of_failure_on(service, &member.name)).collect();
            failures?.first().copied()
        })
    }

    /// The finding about a failure that keeps a service, or a resource that it needs, off a node.
    fn of_failure_on(&self, service: &Item, node: &NodeName) -> Option<usize> {
        let leaders =
            self.index.ties(service).for_start.colocations.iter().filter(|rule| rule.score == Score::Infinity);
        leaders.filter_map(|rule| self.index.root(&rule.with)).chain([service]).find_map(|root| {
            let ties = self.index.ties(root);
            if ties.failed_probes.iter().any(|probe| probe.node == *node) {
                return self.find(&[Rule::ResourceStopped], root.id());
            }
            let reached = ties.fail_counts.iter().find(|count| count.node == *node && count.is_reached())?;
            self.find_failure(&reached.resource)
        })
    }
}

fn nodes_of(item: &Item) -> BTreeSet<&NodeName> {
    item.primitives().flat_map(|part| &part.on).collect()
}
