//! What keeps a resource from starting, or off a node, as far as status and configuration show it without the scheduler.
//!
//! The plans of actions only decide whether an obstacle refuses or warns, and `why` takes its fixes from here.

use super::findings::{Rule, SHOW_HEALTH, Topic, drbd_fence_removal};
use crate::model::cluster::reducer::Cluster;
use crate::model::cluster::resource_index::ResourceTies;
use crate::model::tools::pacemaker::config::{LeftoverKind, REBUILD_BAN_PREFIX, Score};
use crate::model::tools::pacemaker::member::{Health, NodeState};
use crate::model::tools::pacemaker::resource::{Item, Primitive, Role};
use crate::model::tools::pacemaker::restrictions::{Restriction, RestrictionOrigin};
use crate::model::values::fixes::{Fix, Premise, Remedy, fix};
use crate::model::values::ids::{Count, NodeName, ResourceId};
use crate::model::values::text::Text;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StartObstacle {
    MaintenanceMode,
    StopAll,
    NoQuorum,
    Node {
        node: NodeName,
        state: NodeState,
    },
    ShuttingDown(NodeName),
    NodeHealth(NodeName),
    Restricted {
        restriction: Restriction,
        origin: RestrictionOrigin,
    },
    /// The resource is active on a node that is in maintenance.
    HeldByMaintenance {
        resource: ResourceId,
        node: NodeName,
    },
    Blocked(ResourceId),
    /// The resource has lost a ticket with `loss-policy=freeze`.
    Frozen {
        resource: ResourceId,
        cause: String,
        fix: Fix,
    },
    Locked {
        resource: ResourceId,
        node: NodeName,
    },
    /// `is_obsolete`: DRBD's handler has set it, and all copies are in sync again.
    Ban {
        node: NodeName,
        constraint: Text,
        is_obsolete: bool,
    },
    FailCount {
        resource: ResourceId,
        node: NodeName,
        count: Count,
    },
}

impl StartObstacle {
    pub fn description(&self) -> String {
        match self {
            Self::MaintenanceMode => "the cluster is in maintenance mode: it moves nothing".to_owned(),
            Self::StopAll => "all resources are stopped (stop-all-resources=true)".to_owned(),
            Self::NoQuorum => "no quorum: the cluster will not start or move anything".to_owned(),
            Self::Node { node, state } => format!("{node} is {}", state_label(*state)),
            Self::ShuttingDown(node) => format!("{node} is shutting down"),
            Self::NodeHealth(node) => format!("{node}: node health red"),
            Self::Restricted { restriction, origin } => {
                let id = origin.resource();
                let by = if matches!(origin, RestrictionOrigin::Defaults(_)) { " by rsc_defaults" } else { "" };
                match restriction {
                    Restriction::Stopped => format!("{id} is disabled{by} (target-role=Stopped)"),
                    Restriction::Unpromoted => format!("promotion of {id} is disabled{by} (target-role)"),
                    Restriction::Unmanaged => format!("{id} is unmanaged{by}: the cluster neither starts nor stops it"),
                    Restriction::Maintenance => format!("{id} is in maintenance{by}"),
                }
            }
            Self::HeldByMaintenance { resource, node } => {
                format!("{node} is in maintenance: the cluster neither starts nor stops {resource} there")
            }
            Self::Blocked(resource) => format!("{resource} is blocked until a cleanup"),
            Self::Frozen { resource, cause, .. } => format!("{resource} is blocked: {cause}"),
            Self::Locked { resource, node } => {
                format!("{resource} is locked to {node}, which was shut down (shutdown-lock)")
            }
            Self::Ban { node, constraint, .. } if LeftoverKind::of(constraint) == Some(LeftoverKind::DrbdHandler) => {
                format!("DRBD has banned it from {node}, whose copy had missed writes (constraint {constraint})")
            }
            Self::Ban { node, constraint, .. } => format!("banned from {node} by constraint {constraint}"),
            Self::FailCount { resource, node, count } => {
                format!("{resource} failed too often on {node}: fail count {count}")
            }
        }
    }

    /// The fix of the finding about the same obstacle, where that knows more: who has stopped the cluster, which votes are missing,
    /// and what kind of node is offline.
    pub fn fix_in(&self, cluster: &Cluster) -> Fix {
        let (rule, subject) = match self {
            Self::StopAll => (Rule::StopAllResources, Topic::Cluster),
            Self::NoQuorum => (Rule::NoQuorum, Topic::Cluster),
            Self::Node { node, state } if state.is_gone() && !state.is_unclean() => (Rule::NodeOffline, node.into()),
            _ => return cluster.safe_fix(self.fix()),
        };
        let of_finding =
            cluster.findings().iter().find(|problem| problem.is(rule, &subject)).and_then(|one| one.steps.first());
        of_finding.map_or_else(|| self.fix(), |fix| fix.clone().without_keys())
    }

    /// It names no key, because a key would act on the selection, and the obstacle can be elsewhere.
    pub fn fix(&self) -> Fix {
        let fix = match self {
            Self::MaintenanceMode => Fix::end_cluster_maintenance(),
            Self::StopAll => Fix::unset_option("stop-all-resources"),
            Self::NoQuorum => Fix::start_missing_nodes().implying(Premise::NodeIsStopped),
            Self::Node { node, state } => node_fix(node, *state),
            Self::ShuttingDown(node) => fix!["when it is down: ", Fix::start_node(node, "corosync pacemaker")],
            Self::NodeHealth(_) => Fix::advice(SHOW_HEALTH),
            Self::Restricted { restriction, origin } => lifting(*restriction, origin),
            Self::HeldByMaintenance { node, .. } => Fix::end_node_maintenance(node),
            Self::Blocked(resource) => Fix::cleanup(resource).after_repair(Remedy::Logs(resource.clone())),
            Self::Frozen { fix, .. } => fix.clone(),
            Self::Locked { resource, node } => {
                fix![format!("start {node}, or release the lock: "), Fix::refresh_on(resource, node)]
            }
            Self::Ban { constraint, is_obsolete: true, .. } => drbd_fence_removal(constraint),
            Self::Ban { constraint, node, .. } if constraint.starts_with(REBUILD_BAN_PREFIX) => {
                super::findings::end_of_rebuild(node)
            }
            Self::Ban { constraint, .. } => {
                let removal = Fix::either(
                    Remedy::RemoveConstraint(constraint.clone()),
                    Fix::deletion("rsc_location", constraint),
                );
                match LeftoverKind::of(constraint) {
                    Some(LeftoverKind::DrbdHandler) => {
                        Fix::advice("wait until all DRBD copies are UpToDate: its handler then removes the constraint")
                    }
                    Some(_) => removal,
                    None => fix!["if the constraint is not needed: ", removal],
                }
            }
            Self::FailCount { resource, node, .. } => {
                Fix::cleanup_on(resource, node).after_repair(Remedy::Logs(resource.clone()))
            }
        };
        fix.without_keys()
    }
}

fn state_label(state: NodeState) -> &'static str {
    match state {
        NodeState::Standby => "in standby",
        NodeState::StandbyOnFail => "in standby after a failure (on-fail=standby)",
        NodeState::Offline | NodeState::OfflineStandby | NodeState::OfflineMaintenance => "offline",
        NodeState::Maintenance => "in maintenance",
        NodeState::Pending => "not a member yet (pending)",
        state if state.is_unclean() => state.word(),
        _ => "in an unknown state",
    }
}

fn node_fix(node: &NodeName, state: NodeState) -> Fix {
    match state {
        NodeState::Standby => Fix::end_standby(node),
        NodeState::StandbyOnFail => Fix::cleanup_node(node).after_repair_of_node(node),
        NodeState::Maintenance => Fix::end_node_maintenance(node),
        NodeState::Offline | NodeState::OfflineStandby | NodeState::OfflineMaintenance => {
            fix!["once it is up: ", Fix::start_node(node, "corosync pacemaker")]
        }
        NodeState::Pending => fix!["if it stays pending: ", Fix::start_node(node, "pacemaker")],
        state if state.is_unclean() => Fix::advice("wait until it is fenced"),
        _ => Fix::advice("wait until a node reports"),
    }
}

fn lifting(restriction: Restriction, origin: &RestrictionOrigin) -> Fix {
    let (id, command) = (origin.resource().clone(), restriction.fix(origin));
    match restriction {
        // hatui's actions cannot lift that.
        _ if matches!(origin, RestrictionOrigin::Contested { .. }) => command.into(),
        Restriction::Unpromoted => command.into(),
        Restriction::Stopped => Fix::either(Remedy::Start(id), command),
        Restriction::Unmanaged => Fix::either(Remedy::Manage(id), command),
        Restriction::Maintenance => Fix::either(Remedy::EndResourceMaintenance(id), command),
    }
}

impl Cluster {
    /// `None`: the node can run resources, or is not in the cluster.
    pub fn node_obstacle(&self, node: &NodeName) -> Option<StartObstacle> {
        let row = self.state().node(node)?;
        if row.state.is_up() && row.member.as_ref().is_some_and(|member| member.shutdown == Some(true)) {
            return Some(StartObstacle::ShuttingDown(node.clone()));
        }
        (row.state != NodeState::Online).then(|| StartObstacle::Node { node: node.clone(), state: row.state })
    }

    /// Why the cluster neither starts nor stops these parts of the resource `id`. Its own maintenance mode is left to the caller.
    pub fn management_obstacle(&self, root: &Item, id: &ResourceId, parts: &[&Primitive]) -> Option<StartObstacle> {
        // The status shows a blocked resource as unmanaged too.
        if let Some(blocked) = self.blocked(parts) {
            return Some(blocked);
        }
        let part = parts.iter().find(|part| part.managed == Some(false) || part.maintenance == Some(true))?;
        let mut nodes = parts.iter().flat_map(|part| &part.on).filter_map(|node| self.state().node(node));
        if let Some(row) = nodes.find(|row| matches!(row.state, NodeState::Maintenance | NodeState::OfflineMaintenance))
        {
            return Some(StartObstacle::HeldByMaintenance { resource: id.clone(), node: row.name.clone() });
        }
        if self.state().status.as_ref()?.options.maintenance_mode == Some(true) {
            return None;
        }
        let of_root = match root {
            Item::Group(group) => group.maintenance,
            Item::Clone(set) => set.maintenance,
            Item::Bundle(bundle) => bundle.maintenance,
            Item::Primitive(_) => None,
        };
        // Before 2.1.6 the status does not show the maintenance of a resource.
        let is_configured = self.meta().is_some_and(|meta| meta.origin(&part.id, Restriction::Maintenance).is_some());
        Some(if is_configured || of_root == Some(true) || part.maintenance == Some(true) {
            self.restricted(Restriction::Maintenance, part, root.id())
        } else {
            self.restricted(Restriction::Unmanaged, part, id)
        })
    }

    fn blocked(&self, parts: &[&Primitive]) -> Option<StartObstacle> {
        let resource = parts.iter().find(|part| part.blocked == Some(true))?.id.clone();
        Some(match self.freeze_of(&resource) {
            Some(freeze) => StartObstacle::Frozen { cause: freeze.cause, fix: freeze.fix, resource },
            None => StartObstacle::Blocked(resource),
        })
    }

    /// A restriction of a part, with the place where it is set. Without the configuration, that is taken to be `owner`.
    pub fn restricted(&self, restriction: Restriction, part: &Primitive, owner: &ResourceId) -> StartObstacle {
        let origin = match self.meta().and_then(|meta| meta.origin(&part.id, restriction)) {
            Some(origin) => origin,
            None => RestrictionOrigin::Resource(owner.clone()),
        };
        StartObstacle::Restricted { restriction, origin }
    }

    /// What keeps a top-level resource off one node besides the state of that node. Only the health can pass by itself.
    pub fn obstacles_on(&self, root: &Item, node: &NodeName) -> Vec<StartObstacle> {
        self.obstacles_among(&self.all_restraints(), root, node)
    }

    /// The first obstacle of each node; empty if a node has none.
    pub fn obstacles_everywhere(&self, root: &Item) -> Vec<StartObstacle> {
        self.first_obstacles_among(&self.all_restraints(), root)
    }

    /// The bans, locations and fail counts of all resources. A single question is not worth an index.
    fn all_restraints(&self) -> ResourceTies<'_> {
        let status = self.state().status.as_deref();
        ResourceTies {
            bans: status.into_iter().flat_map(|status| &status.bans).collect(),
            locations: self.locations().into_iter().flat_map(|all| &all.value).collect(),
            fail_counts: status.into_iter().flat_map(|status| &status.fail_counts).collect(),
            ..ResourceTies::default()
        }
    }

    pub(super) fn obstacles_among(&self, ties: &ResourceTies<'_>, root: &Item, node: &NodeName) -> Vec<StartObstacle> {
        let Some(status) = self.state().status.as_deref() else { return Vec::new() };
        let is_own = |id: &ResourceId| root.has_part(id);
        let mut found = self.bans(ties, root, node);
        let mut counts = ties.fail_counts.iter().filter(|entry| entry.node == *node && is_own(&entry.resource));
        found.extend(counts.find(|entry| entry.is_reached()).map(|entry| StartObstacle::FailCount {
            resource: entry.resource.clone(),
            node: node.clone(),
            count: entry.count,
        }));
        found.extend(
            root.primitives().find_map(|part| {
                Some(StartObstacle::Locked { resource: part.id.clone(), node: part.locked_to.clone()? })
            }),
        );
        let is_red = status.member(node).is_some_and(|member| member.health == Some(Health::Red));
        found.extend(is_red.then(|| StartObstacle::NodeHealth(node.clone())));
        found
    }

    pub(super) fn first_obstacles_among(&self, ties: &ResourceTies<'_>, root: &Item) -> Vec<StartObstacle> {
        let first = |node: &NodeName| {
            self.node_obstacle(node).or_else(|| self.obstacles_among(ties, root, node).into_iter().next())
        };
        let members = self.state().status.iter().flat_map(|status| &status.members);
        let mut found: Vec<StartObstacle> =
            members.map(|member| first(&member.name)).collect::<Option<_>>().unwrap_or_default();
        found.dedup();
        found
    }

    /// The bans that name the node, and DRBD's. Any other rule is left to the scheduler.
    fn bans(&self, ties: &ResourceTies<'_>, root: &Item, node: &NodeName) -> Vec<StartObstacle> {
        let is_own = |id: &ResourceId| root.has_part(id);
        let ban = |constraint: &Text, is_obsolete| StartObstacle::Ban {
            node: node.clone(),
            constraint: constraint.clone(),
            is_obsolete,
        };
        let shown: Vec<_> = ties.bans.iter().filter(|ban| ban.node == *node && is_own(&ban.resource)).collect();
        if self.locations().is_none() {
            let counted = shown.iter().filter(|shown| !shown.promoted_only || root.has_roles());
            return counted.map(|shown| ban(&shown.id, false)).collect();
        }
        let mut found = Vec::new();
        for location in ties.locations.iter().filter(|location| location.resource.as_ref().is_some_and(is_own)) {
            let is_of_promoted = location.role.as_ref().is_some_and(|role| Role::from(role.as_str()) == Role::Promoted);
            if location.left_by_move() == Some(LeftoverKind::DrbdHandler) {
                let applies = shown.iter().any(|shown| shown.id == location.id);
                found.extend(applies.then(|| ban(&location.id, self.is_obsolete_drbd_fence(location))));
            } else if location.score == Some(Score::MinusInfinity)
                && location.node.as_ref() == Some(node)
                && (!is_of_promoted || root.has_roles())
            {
                found.push(ban(&location.id, false));
            }
        }
        found
    }

    /// Whether this is a fence constraint of DRBD that its handler should have removed. That of a survival has its own way out.
    pub fn is_obsolete_drbd_fence(&self, location: &crate::model::tools::pacemaker::config::Location) -> bool {
        self.state().is_in_sync_for(location)
            && self.findings().iter().all(|problem| problem.rule != super::findings::Rule::Survived)
    }
}
