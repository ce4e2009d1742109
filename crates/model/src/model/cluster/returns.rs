//! What stands against the return of a node: the questions to a spare node, and the cause of its last fencing.
//!
//! Previews and fixes both ask here. What could not be read is no obstacle.

use super::findings::{Rule, chain_of};
use super::tables::{DifferenceKind, PathUse};
use crate::model::cluster::findings::network::NetworkFault;
use crate::model::cluster::obstacles::StartObstacle;
use crate::model::cluster::reducer::Cluster;
use crate::model::cluster::resource_index::ResourceIndex;
use crate::model::state::VolumeCopy;
use crate::model::state::replicas::ReplicaSet;
use crate::model::tools::pacemaker::config::{LeftoverKind, REBUILD_BAN_PREFIX};
use crate::model::tools::pacemaker::member::{Member, NodeState};
use crate::model::tools::pacemaker::resource::{Item, Primitive};
use crate::model::tools::pacemaker::status::Failure;
use crate::model::values::fixes::{Fix, Remedy, argv, fix, own};
use crate::model::values::ids::{Count, NodeName, ResourceId};
use crate::wire::Stamp;

const NOT_CONFIGURED: u32 = 6;

/// What the return would lead to, the worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReturnHarm {
    /// A probe fails, and then the stop.
    FailedStop,
    /// A probe finds a resource active twice.
    Restart,
    NoJoin,
    /// The node could not run a service.
    NoSpare,
    /// The operation for which it was fenced would run again.
    SameFailure,
    /// Nothing shows whether the cause of its fencing is repaired.
    Unknown,
}

pub struct ReturnObstacle {
    pub harm: ReturnHarm,
    pub cause: String,
    pub fix: Fix,
}

/// The steps that bring a service back.
pub struct WayBack {
    pub(crate) node: NodeName,
    pub fix: Fix,
}

impl WayBack {
    /// Whether a step of a fix has all of it. One with a cleanup does not count, because that waits for a repair.
    pub(crate) fn is_in(&self, step: &Fix) -> bool {
        let is_missing = |remedy: &Remedy| {
            !matches!(remedy, Remedy::Online(_) | Remedy::RemoveConstraint(_)) || !step.names(|own| own == remedy)
        };
        *step == self.fix || !self.fix.names(is_missing)
    }
}

impl Cluster {
    /// Whether DRBD or a database keeps copies on several nodes, so that a node can return with old data.
    pub fn has_copies(&self) -> bool {
        let mut parts = self.state().status.iter().flat_map(|status| status.primitives());
        parts.any(Primitive::is_drbd) || !self.databases().sets.is_empty()
    }

    /// For a service that no node can run: all steps that let a node run it, if none of them risks data or a fencing.
    pub fn way_back<'a>(&self, index: &ResourceIndex<'a>, service: &'a Item, now: Stamp) -> Option<WayBack> {
        let members = &self.state().status.as_ref()?.members;
        let away = members.iter().filter_map(|member| self.node_obstacle(&member.name));
        // With several nodes away, any of them can have the newest data.
        if away.filter(|own| matches!(own, StartObstacle::Node { .. })).count() > 1 && self.has_copies() {
            return None;
        }
        let fatal: Vec<&Failure> =
            index.ties(service).failures.iter().copied().filter(|own| own.code == Some(NOT_CONFIGURED)).collect();
        let obstacles = self.first_obstacles_among(index.ties(service), service);
        let has_split = self.state().replicas.iter().any(|replica| replica.split().is_some());
        if (obstacles.is_empty() && fatal.is_empty()) || has_split {
            return None;
        }
        for obstacle in &obstacles {
            if let StartObstacle::Ban { node, constraint, .. } = obstacle
                && constraint.starts_with(crate::model::tools::pacemaker::config::BAN_PREFIX)
                && !constraint.starts_with(REBUILD_BAN_PREFIX)
                && self.stranded_volumes(now).is_empty()
                && let Some(all) = self.own_bans(service, node)
            {
                return Some(WayBack { node: node.clone(), fix: all });
            }
        }
        let ways = members.iter().filter_map(|member| {
            let mut steps = self.steps_past(service, &fatal, &member.name)?;
            steps.extend(self.steps_onto(index, service, &member.name, now)?);
            let is_safe =
                matches!(steps.as_slice(), [Remedy::Online(_)]) || self.has_current_data(index, service, member, now);
            (!steps.is_empty() && is_safe).then_some((&member.name, steps))
        });
        // The cause of a failure is the more likely to be there still, the younger that failure is.
        let last_failure = |node: &NodeName| {
            let own = index.ties(service).failures.iter().filter(|failure| failure.node == *node);
            own.filter_map(|failure| self.time_of_failure(failure)).max()
        };
        let (node, steps) = ways.min_by_key(|(node, steps)| (last_failure(node), steps.len()))?;
        let fix = if matches!(steps.as_slice(), [Remedy::Online(_)]) {
            self.node_obstacle(node)?.fix_in(self)
        } else {
            let all = Fix::joined(steps.into_iter().map(Fix::from));
            self.safe_fix(fix![format!("to run {} on {node} now: ", service.id()), all].without_keys())
        };
        Some(WayBack { node: node.clone(), fix })
    }

    /// Whether a service would have the newest data on a node. Only its agent can tell that of a database.
    fn has_current_data<'a>(&self, index: &ResourceIndex<'a>, service: &'a Item, target: &Member, now: Stamp) -> bool {
        let chain = chain_of(index, service);
        let has_database = chain.iter().any(|root| self.databases().of(root.id()).is_some());
        let is_volume = |root: &Item| root.primitives().any(Primitive::is_drbd);
        if has_database || is_volume(service) {
            return false;
        }
        let is_current = |replica: &ReplicaSet| {
            // The copy of a node in standby is down, and gets the writes of the running ones when it connects.
            let copies = replica.volumes.iter().flat_map(|volume| &volume.copies);
            let mut others = copies.filter(|copy| copy.node != target.name && !copy.client).peekable();
            replica.is_in_sync()
                || (target.state() == NodeState::Standby && others.peek().is_some() && others.all(VolumeCopy::is_good))
        };
        let replicas = &self.state().replicas;
        !chain.iter().any(|root| is_volume(root))
            || (!replicas.is_empty() && replicas.iter().all(is_current) && self.stranded_volumes(now).is_empty())
    }

    /// Pacemaker keeps a resource off all nodes after one has called it "not configured". Another node can run it if the fault is local.
    fn steps_past(&self, service: &Item, fatal: &[&Failure], target: &NodeName) -> Option<Vec<Remedy>> {
        let mut steps = Vec::new();
        for failure in fatal {
            let mut troubles = self.readiness().inspection.troubles.iter();
            let is_local = troubles.any(|own| {
                own.troubled.node == failure.node
                    && own.troubled.resource.as_ref().is_some_and(|id| failure.is_of(id))
                    && own.peer.as_ref() == Some(target)
                    && own.differs
            });
            let is_stopped = service.primitives().all(|part| part.blocked != Some(true) && part.failed != Some(true));
            if !is_local || !is_stopped || fatal.iter().any(|own| own.node == *target) {
                return None;
            }
            steps.push(own!["resource", "ban", service.id(), failure.node]);
            steps.push(Remedy::Cleanup(ResourceId::new(failure.resource.without_instance())));
        }
        Some(steps)
    }

    /// What removes the obstacles of a service on a node, and of all that it needs; `None`: one has no safe remedy.
    fn steps_onto<'a>(
        &self,
        index: &ResourceIndex<'a>,
        service: &'a Item,
        node: &NodeName,
        now: Stamp,
    ) -> Option<Vec<Remedy>> {
        let mut steps = Vec::new();
        let absent = self.absent_nodes(now);
        // A resource that runs must not move, and a volume keeps its constraints.
        let needs_steps = |root: &&Item| root.is_down(&absent) && !root.primitives().any(Primitive::is_drbd);
        for root in chain_of(index, service).into_iter().filter(|root| root.id() == service.id() || needs_steps(root)) {
            let obstacles = self.obstacles_among(index.ties(root), root, node);
            let is_banned = obstacles.iter().any(|own| matches!(own, StartObstacle::Ban { .. }));
            let is_excluded =
                !is_banned && root.id() == service.id() && self.locations_allow(root.id(), node, now) == Some(false);
            if is_excluded || self.lack_on(node, root.id()).is_some() {
                return None;
            }
            for obstacle in obstacles {
                match obstacle {
                    StartObstacle::Ban { constraint, .. }
                        if LeftoverKind::of(&constraint) == Some(LeftoverKind::Ban) =>
                    {
                        steps.push(Remedy::RemoveConstraint(constraint));
                    }
                    StartObstacle::FailCount { resource, .. } if has_only_crashed(index, root, node) => {
                        steps.push(Remedy::CleanupOn { resource, node: node.clone() });
                    }
                    // What it needs may run on another node.
                    _ if root.id() != service.id() => {}
                    _ => return None,
                }
            }
        }
        match self.node_obstacle(node) {
            Some(StartObstacle::Node { state: NodeState::Standby, .. }) => steps.push(Remedy::Online(node.clone())),
            Some(_) => return None,
            None => {}
        }
        Some(steps)
    }

    /// The removal of all bans of a run from a node, if nothing else keeps the service off it. Its volume has a ban too.
    fn own_bans(&self, service: &Item, node: &NodeName) -> Option<Fix> {
        let is_own = |own: &StartObstacle| matches!(own, StartObstacle::Ban { constraint, .. } if constraint.starts_with(crate::model::tools::pacemaker::config::BAN_PREFIX));
        let locations = &self.locations()?.value;
        let bans = locations.iter().filter(|own| {
            own.id.starts_with(crate::model::tools::pacemaker::config::BAN_PREFIX) && own.node.as_ref() == Some(node)
        });
        let removal = Remedy::Action(argv!["constraint", "remove"].args(bans.map(|ban| ban.id.as_str())));
        self.obstacles_on(service, node).iter().all(is_own).then(|| removal.into())
    }

    /// The worst first. A node in standby has been probed already.
    pub fn return_obstacles(&self, node: &NodeName, now: Stamp) -> Vec<ReturnObstacle> {
        let mut found = Vec::new();
        let member = self.state().status.as_ref().and_then(|status| status.member(node));
        if self.connected_view(node).is_some_and(|view| view.runs_pacemaker() != Some(true))
            && member.is_none_or(Member::is_cluster_node)
        {
            found.extend(self.probe_obstacles(node));
            found.extend(self.join_fault(node).map(|NetworkFault { cause, fix }| ReturnObstacle {
                harm: ReturnHarm::NoJoin,
                cause,
                fix,
            }));
        }
        if !found.is_empty() {
            return found;
        }
        for one in self.readiness().inspection.spares.iter().filter(|one| one.spare == *node) {
            if let Some(lack) = one.obstacle()
                && self.locations_allow(&one.service, node, now) != Some(false)
            {
                let cause = format!("{}, which {} needs", lack.description, one.service);
                found.push(ReturnObstacle { harm: ReturnHarm::NoSpare, cause, fix: lack.fix.unwrap_or_default() });
            }
        }
        let is_news = |cause: &ReturnObstacle| found.is_empty() || cause.harm == ReturnHarm::SameFailure;
        found.extend(self.fence_cause(node, now).filter(is_news));
        found
    }

    fn probe_obstacles(&self, node: &NodeName) -> Vec<ReturnObstacle> {
        let mut found = Vec::new();
        // Pacemaker takes a missing agent for a stopped resource.
        for agent in self.readiness().inspection.unusable_agents.get(node).into_iter().flatten() {
            let fix = match agent.name.strip_prefix("ocf:") {
                Some(name) => Fix::at_prompt(
                    node,
                    argv!["chmod", "+x", format!("/usr/lib/ocf/resource.d/{}", name.replace(':', "/"))],
                ),
                None => Fix::advice(format!("make {agent} executable on {node}")),
            };
            found.push(ReturnObstacle {
                harm: ReturnHarm::FailedStop,
                cause: format!("{agent} is not executable on {node}"),
                fix,
            });
        }
        for one in self.tables().differences.iter().filter(|one| one.node == *node) {
            if let DifferenceKind::Stray { thing, also_on: Some(other) } = &one.kind {
                let cause = format!("{node} still has {thing}, which is on {other} too");
                found.push(ReturnObstacle { harm: ReturnHarm::Restart, cause, fix: self.stray_fix(one, other) });
            }
        }
        if found.is_empty() {
            found.extend(self.stray_server(node));
        }
        found
    }

    /// A server that listens on a node as it does where the cluster runs it. A package upgrade starts one.
    fn stray_server(&self, node: &NodeName) -> Option<ReturnObstacle> {
        let tables = self.tables().nodes.get(node)?;
        let roots = self.state().status.iter().flat_map(|status| &status.resources);
        for part in roots.filter(|root| matches!(root, Item::Primitive(_) | Item::Group(_))).flat_map(Item::primitives)
        {
            let Some(active) = part.on.first().filter(|active| *active != node) else { continue };
            let of_active = self.tables().nodes.get(active).into_iter().flat_map(|own| own.listeners_of(&part.agent));
            let served: Vec<_> = of_active.collect();
            let is_twin =
                served.iter().all(|port| tables.listeners_of(&part.agent).any(|own| own.conflicts_with(port)));
            if let Some(first) = served.first().filter(|_| is_twin) {
                return Some(ReturnObstacle {
                    harm: ReturnHarm::Restart,
                    cause: format!("{node} runs {}, which the cluster runs on {active}", first.program),
                    fix: Fix::advice(format!("stop {} on {node} by hand", first.program)),
                });
            }
        }
        None
    }

    fn join_fault(&self, node: &NodeName) -> Option<NetworkFault> {
        let tables = self.tables().nodes.get(node)?;
        if self.connected_view(node)?.runs_corosync() == Some(true) {
            return None;
        }
        if let Some(name) = tables.unresolved_name() {
            return Some(NetworkFault::of_name(node, name));
        }
        for (owner, tables) in &self.tables().nodes {
            let mut links = tables.ends.iter().filter(|(purpose, _)| matches!(purpose, PathUse::Link(_)));
            let is_needed = owner == node || self.state().node(owner).is_some_and(|row| row.state.is_up());
            if is_needed
                && links.clone().all(|(_, end)| end.blocked_by.is_some())
                && let Some((purpose, end)) = links.next()
            {
                return Some(NetworkFault::of_firewall(owner, &purpose.port_name(end)));
            }
        }
        None
    }

    /// The failure for which a node was fenced, until that resource has run there again.
    fn fence_cause(&self, node: &NodeName, now: Stamp) -> Option<ReturnObstacle> {
        self.state().node(node).filter(|row| !row.state.is_up() || self.has_finding(Rule::ClusterDown))?;
        let incident = self.past()?.all.iter().rfind(|incident| incident.fenced.contains(node))?;
        let unrepaired = || incident.failures.iter().filter(|past| past.failure.node == *node && !past.is_repaired);
        let stop = unrepaired().find(|past| past.failure.task.as_deref() == Some("stop"));
        let id = &stop.or(unrepaired().next())?.failure.resource;
        // A service that runs elsewhere stays there, and a node that has joined since has passed its probes.
        let is_loop = incident.fenced.iter().filter(|own| *own == node).count() > 1;
        let will_repeat = (is_loop || (stop.is_some() && self.is_down(id, now))) && !incident.returned.contains(node);
        Some(ReturnObstacle {
            harm: if will_repeat { ReturnHarm::SameFailure } else { ReturnHarm::Unknown },
            cause: format!("{node} was fenced {} {id} failed there", if stop.is_some() { "because" } else { "after" }),
            fix: Fix::repair_of(id),
        })
    }
}

/// Whether only monitors have failed on a node. A start or a stop that has failed would fail again.
fn has_only_crashed(index: &ResourceIndex<'_>, root: &Item, node: &NodeName) -> bool {
    let ties = index.ties(root);
    let mut counts = ties.fail_counts.iter().filter(|own| own.node == *node);
    let mut failures = ties.failures.iter().filter(|own| own.node == *node);
    counts.all(|own| matches!(own.count, Count::Of(_))) && failures.all(|own| own.task.as_deref() == Some("monitor"))
}
