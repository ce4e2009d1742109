//! What stands against the return of a node: the questions to a spare node, and the cause of its last fencing.
//!
//! Previews and fixes both ask here. What could not be read is no obstacle.

use super::findings::network::NetworkFault;
use super::tables::{DifferenceKind, PathUse};
use super::{Cluster, Fix, Item, Member, NodeName, NodeState, Primitive, Rule, StartObstacle, argv, fix, shell};
use crate::wire::Stamp;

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

/// The end of a standby that brings a service back.
pub struct WayBack {
    pub(crate) node: NodeName,
    pub fix: Fix,
}

impl Cluster {
    /// Whether DRBD or a database keeps copies on several nodes, so that a node can return with old data.
    #[doc(hidden)]
    pub fn has_copies(&self) -> bool {
        let mut parts = self.state().status.iter().flat_map(|status| status.primitives());
        parts.any(Primitive::is_drbd) || !self.databases.sets.is_empty()
    }

    /// For a service that no node can run: a node whose only obstacle is its standby.
    #[doc(hidden)]
    pub fn way_back(&self, service: &Item, now: Stamp) -> Option<WayBack> {
        let obstacles = self.obstacles_everywhere(service);
        // With several nodes away, any of them can have the newest data.
        let away = obstacles.iter().filter(|own| matches!(own, StartObstacle::Node { .. }));
        if away.count() > 1 && self.has_copies() {
            return None;
        }
        for obstacle in obstacles {
            if let StartObstacle::Node { node, state: NodeState::Standby } = &obstacle
                && self.obstacles_on(service, node).is_empty()
                && self.locations_allow(service.id(), node, now) != Some(false)
                && self.lack_on(node, service.id()).is_none()
                && self.state().replicas.iter().all(|replica| replica.split().is_none())
            {
                return Some(WayBack { node: node.clone(), fix: obstacle.fix_in(self) });
            }
        }
        None
    }

    /// The worst first. A node in standby has been probed already.
    #[doc(hidden)]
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
        for one in self.readiness().inspection.standbys.iter().filter(|one| one.standby == *node) {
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
        for one in self.tables.differences.iter().filter(|one| one.node == *node) {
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
        let tables = self.tables.nodes.get(node)?;
        let roots = self.state().status.iter().flat_map(|status| &status.resources);
        for part in roots.filter(|root| matches!(root, Item::Primitive(_) | Item::Group(_))).flat_map(Item::primitives)
        {
            let Some(active) = part.on.first().filter(|active| *active != node) else { continue };
            let of_active = self.tables.nodes.get(active).into_iter().flat_map(|own| own.listeners_of(&part.agent));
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
        let tables = self.tables.nodes.get(node)?;
        if self.connected_view(node)?.runs_corosync() == Some(true) {
            return None;
        }
        if let Some(name) = tables.unresolved_name() {
            return Some(NetworkFault::of_name(node, name));
        }
        for (owner, tables) in &self.tables.nodes {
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
        self.state().node(node).filter(|row| !row.state.is_up() || self.has_problem(Rule::ClusterDown))?;
        let incident = self.past.as_ref()?.all.iter().rfind(|incident| incident.fenced.contains(node))?;
        let unrepaired = || incident.failures.iter().filter(|past| past.failure.node == *node && !past.is_repaired);
        let stop = unrepaired().find(|past| past.failure.task.as_deref() == Some("stop"));
        let id = &stop.or(unrepaired().next())?.failure.resource;
        // A service that runs elsewhere stays there, and a node that has joined since has passed its probes.
        let is_loop = incident.fenced.iter().filter(|own| *own == node).count() > 1;
        let will_repeat = (is_loop || (stop.is_some() && self.is_down(id, now))) && !incident.returned.contains(node);
        Some(ReturnObstacle {
            harm: if will_repeat { ReturnHarm::SameFailure } else { ReturnHarm::Unknown },
            cause: format!("{node} was fenced {} {id} failed there", if stop.is_some() { "because" } else { "after" }),
            fix: fix!["repair what made ", id.as_str(), " fail; the timeline: ", shell!["history"]],
        })
    }
}
