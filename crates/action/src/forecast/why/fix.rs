//! What removes each cause.

use super::cause::{Cause, Reason, reason};
use super::requirements::FATAL_CODE;
use crate::model::cluster::drbd::stranded::StrandedVolume;
use crate::model::cluster::findings::{ADD_FENCE_DEVICE, manual_fencing_steps};
use crate::model::tools::cib::CibXml;
use crate::model::{
    Cluster, Fix, FixReader, LeftoverKind, NodeName, Remedy, ResourceId, Restriction, RestrictionOrigin, StartObstacle,
    argv, fix,
};
use crate::situation::command::native::is_id;

impl Reason {
    /// The command or the steps that remove the reason on a node; `None`: another node is only preferred, or it is unknown.
    pub fn fix(&self, node: &NodeName) -> Option<String> {
        self.way_out(node).map(|fix| fix.with_tools_only().render(FixReader::Shell))
    }

    /// The fix with hatui's own command first. It names no key, because the cause can be at another resource or node.
    pub fn fix_in_hatui(&self, node: &NodeName, cluster: &Cluster) -> Option<Fix> {
        let plain = self.obstacle(node).filter(|_| self.behind.is_empty() && self.stranded.is_none());
        let fix = plain.map(|obstacle| obstacle.fix_in(cluster)).or_else(|| self.way_out(node))?;
        Some(cluster.safe_fix(fix))
    }

    fn way_out(&self, node: &NodeName) -> Option<Fix> {
        if let Some(end) = self.behind.last() {
            return end.reason.way_out(&end.node);
        }
        let Some(volume) = &self.stranded else { return self.removal(node) };
        let next = match self.cause {
            Cause::BadCopy { .. }
            | Cause::NoPromotionScore
            | Cause::NotRunningYet
            | Cause::Ban { origin: Some(LeftoverKind::DrbdHandler), .. } => volume.survival(),
            _ => Some(StrandedVolume::afterwards(self.removal(node)?)),
        };
        Some(next.into_iter().fold(volume.safe_way(), |first, next| fix![first, "; ", next]))
    }

    /// The obstacle that a plan would meet for the same cause.
    fn obstacle(&self, node: &NodeName) -> Option<StartObstacle> {
        let (resource, node) = (self.resource.clone(), node.clone());
        let own = |restriction| StartObstacle::Restricted {
            restriction,
            origin: RestrictionOrigin::Resource(self.resource.clone()),
        };
        Some(match &self.cause {
            Cause::StopAll => StartObstacle::StopAll,
            Cause::MaintenanceMode => StartObstacle::MaintenanceMode,
            Cause::NoQuorum => StartObstacle::NoQuorum,
            // For an UNCLEAN node, the answer names the steps of the fencing.
            Cause::Node(state) if !state.is_unclean() => StartObstacle::Node { node, state: *state },
            Cause::ShuttingDown => StartObstacle::ShuttingDown(node),
            Cause::NodeHealth | Cause::NodeHealthYellow => StartObstacle::NodeHealth(node),
            Cause::Stopped => own(Restriction::Stopped),
            Cause::NotToPromote => own(Restriction::Unpromoted),
            Cause::Unmanaged => own(Restriction::Unmanaged),
            Cause::Maintenance => own(Restriction::Maintenance),
            Cause::Default { name, value } | Cause::Override { name, value } => {
                let mut restrictions = Restriction::ALL.into_iter();
                let restriction = restrictions.find(|one| *name == one.attribute() && one.is_set_by(value))?;
                StartObstacle::Restricted { restriction, origin: RestrictionOrigin::Defaults(resource) }
            }
            Cause::HeldByMaintenance(holder) => StartObstacle::HeldByMaintenance { resource, node: holder.clone() },
            Cause::Blocked => StartObstacle::Blocked(resource),
            Cause::Locked(locked) => StartObstacle::Locked { resource, node: locked.clone() },
            Cause::Failures { count, .. } => StartObstacle::FailCount { resource, node, count: *count },
            Cause::Ban { constraint, is_obsolete, .. } => {
                StartObstacle::Ban { node, constraint: constraint.clone(), is_obsolete: *is_obsolete }
            }
            Cause::Rule { constraint, .. } => {
                StartObstacle::Ban { node, constraint: constraint.clone(), is_obsolete: false }
            }
            _ => return None,
        })
    }

    fn removal(&self, node: &NodeName) -> Option<Fix> {
        let id = &self.resource;
        if let Some(obstacle) = self.obstacle(node) {
            return Some(obstacle.fix());
        }
        Some(match &self.cause {
            Cause::OnFail { .. } => Fix::cleanup(id).after_repair(Remedy::Logs(id.clone())),
            // The same failure on any other node would still exclude all.
            Cause::HardFailure(failure) if failure.code == Some(FATAL_CODE) => {
                Fix::refresh(id).after_repair(Remedy::Logs(id.clone()))
            }
            // Only a refresh repeats a probe.
            Cause::HardFailure(failure) => Fix::refresh_on(id, &failure.node).after_repair(Remedy::Logs(id.clone())),
            Cause::ActiveTwice { nodes, is_mount } if nodes.contains(node) => {
                let others: Vec<_> = nodes.iter().filter(|other| *other != node).map(NodeName::as_str).collect();
                let others = others.join(" and ");
                fix![
                    if *is_mount { fix![Fix::check_double_mount(), "; otherwise, "] } else { Fix::default() },
                    format!("to keep it here, on {others}: "),
                    argv!["crm_resource", "--force-stop", "-r", id],
                    " && ",
                    argv!["crm_resource", "--refresh", "-r", id]
                ]
            }
            Cause::Contested { lifting, .. } => lifting.clone().into(),
            Cause::ReconnectWait { .. } => {
                fix![format!("once pacemaker_remote runs on {id}, end the wait: "), Fix::cleanup(id)]
            }
            Cause::NotConnectedYet => {
                Fix::advice(format!("if it stays offline, on {node}: systemctl start pacemaker_remote"))
            }
            Cause::AwaitsUnfencing(unfencing) => unfencing.fix(),
            Cause::AwaitsFencing(target) => manual_fencing_steps(target).into_iter().next()?,
            Cause::AwaitsResult { resource, .. } => fix!["if it does not end, see: ", Remedy::Logs(resource.clone())],
            Cause::Misconfigured { fix, .. } => fix.clone(),
            Cause::Circle => fix!["delete one of the constraints: ", argv!["crm_resource", "--stack", "-r", id]],
            Cause::InnerFailures { inner, .. } => {
                Fix::cleanup_on(inner, node).after_repair(Remedy::Logs(inner.clone()))
            }
            Cause::Promotion(cause) => return reason(id, (**cause).clone()).way_out(node),
            Cause::Follower { because, .. } => return because.way_out(node),
            Cause::With { with: other, .. }
            | Cause::SameAttribute { with: other, .. }
            | Cause::After { first: other, .. }
            | Cause::NoConnection(other) => Fix::ask_why(other),
            Cause::TooFewInstances { first, .. } => Fix::advice(format!("bring more instances of {first} up")),
            Cause::Veto { .. } => fix!["repair its replication; what its agent logs: ", Remedy::Logs(id.clone())],
            Cause::NotRunningYet => Fix::ask_why(id),
            Cause::NoPromotionScore => {
                fix![
                    "check that its Unpromoted role has a monitor, and what its agent waits for: ",
                    Remedy::Logs(id.clone())
                ]
            }
            Cause::Attribute { name, constraint, .. } => {
                Fix::advice(format!("repair what sets {name} on {node}, or correct {constraint}"))
            }
            Cause::NoFenceDevice => Fix::advice(ADD_FENCE_DEVICE),
            cause => return of_configuration(cause, id, node),
        })
    }
}

/// A constraint that lets a resource run on a node. `discovery`: its `resource-discovery`.
fn allowance(id: &ResourceId, node: &NodeName, discovery: Option<&str>) -> Fix {
    let mut location = CibXml::with_id("rsc_location", &format!("{id}-on-{node}"))
        .attribute("rsc", id.as_str())
        .attribute("node", node.as_str())
        .attribute("score", "0");
    if let Some(discovery) = discovery {
        location = location.attribute("resource-discovery", discovery);
    }
    fix!["to allow it there: ", argv!["cibadmin", "--create", "-o", "constraints", "--xml-text", location.into_line()]]
}

/// The fix for what an administrator may have configured on purpose.
fn of_configuration(cause: &Cause, id: &ResourceId, node: &NodeName) -> Option<Fix> {
    let set = |name: &str, value: usize| Fix::from(argv!["crm_resource", "-r", id, "--meta", "-p", name, "-v", value]);
    Some(match cause {
        Cause::Prefers { constraint, origin: Some(LeftoverKind::Prefer | LeftoverKind::Lease), .. } => {
            Fix::either(Remedy::Clear(id.clone()), Fix::deletion("rsc_location", constraint))
        }
        Cause::Apart { constraint, .. } => {
            fix!["if the constraint is not needed: ", Fix::deletion("rsc_colocation", constraint)]
        }
        Cause::Named { constraint } => {
            fix!["check its other resources: ", argv!["cibadmin", "-Q", "--xpath", format!("//*[@id='{constraint}']")]]
        }
        Cause::NotEnabled => allowance(id, node, None),
        Cause::Exclusive { .. } => allowance(id, node, Some("exclusive")),
        Cause::Instances { limit } => fix!["for one more: ", set("clone-max", limit.saturating_add(1))],
        Cause::ZeroLimit(name) => set(name, 1),
        Cause::Ticket { ticket, .. } if is_id(ticket) => Fix::grant_ticket(ticket),
        Cause::TicketInStandby { ticket, .. } if is_id(ticket) => Fix::activate_ticket(ticket),
        Cause::Capacity { name, needed, used, .. } if is_id(name) => {
            let total = used.saturating_add(*needed);
            fix![
                "move other resources away; only if the node has that much: ",
                argv!["crm_attribute", "--utilization", "-N", node, "-n", name, "-v", total]
            ]
        }
        _ => return None,
    })
}
