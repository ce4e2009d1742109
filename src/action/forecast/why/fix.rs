//! What removes each cause.

use super::cause::{Cause, Reason, reason};
use super::requirements::FATAL_CODE;
use crate::action::command::native::is_id;
use crate::model::cib::CibXml;
use crate::model::drbd::stranded::StrandedVolume;
use crate::model::findings::{ADD_FENCE_DEVICE, SHOW_HEALTH, drbd_fence_removal, manual_fencing_steps};
use crate::model::{
    Fix, FixReader, LeftoverKind, NodeName, NodeState, Remedy, ResourceId, Restriction, RestrictionOrigin, argv, fix,
};

impl Reason {
    /// The command or the steps that remove the reason on a node; `None`: another node is only preferred, or it is unknown.
    pub(crate) fn fix(&self, node: &NodeName) -> Option<String> {
        self.way_out(node).map(|fix| fix.with_tools_only().render(FixReader::Shell))
    }

    /// The fix with hatui's own command first. It names no key, because the cause can be at another resource or node.
    pub(crate) fn fix_in_hatui(&self, node: &NodeName) -> Option<Fix> {
        self.way_out(node).map(Fix::without_keys)
    }

    fn way_out(&self, node: &NodeName) -> Option<Fix> {
        if let Some(end) = self.behind.last() {
            return end.reason.way_out(&end.node);
        }
        let Some(volume) = &self.stranded else { return self.removal(node) };
        let next = match self.cause {
            Cause::BadCopy { .. }
            | Cause::NoPromotionScore
            | Cause::Ban { origin: Some(LeftoverKind::DrbdHandler), .. } => volume.survival(),
            _ => Some(StrandedVolume::afterwards(self.removal(node)?)),
        };
        Some(next.into_iter().fold(volume.safe_way(), |first, next| fix![first, "; ", next]))
    }

    fn removal(&self, node: &NodeName) -> Option<Fix> {
        let id = &self.resource;
        let lift = |restriction: Restriction| restriction.fix(&RestrictionOrigin::Resource(id.clone()));
        Some(match &self.cause {
            Cause::StopAll => Fix::from("crm_attribute -n stop-all-resources -D"),
            Cause::MaintenanceMode => Fix::end_cluster_maintenance(),
            Cause::Stopped => Fix::either(Remedy::Start(id.clone()), lift(Restriction::Stopped)),
            Cause::NotToPromote => lift(Restriction::Unpromoted).into(),
            Cause::Unmanaged => Fix::either(Remedy::Manage(id.clone()), lift(Restriction::Unmanaged)),
            Cause::Maintenance => {
                Fix::either(Remedy::EndResourceMaintenance(id.clone()), lift(Restriction::Maintenance))
            }
            Cause::Default { name, .. } | Cause::Override { name, .. } => {
                let restriction = Restriction::ALL.into_iter().find(|restriction| *name == restriction.attribute())?;
                Fix::from(restriction.fix(&RestrictionOrigin::Defaults(id.clone())))
            }
            // The failure can be on another node.
            Cause::Blocked => Fix::cleanup(id),
            Cause::OnFail { .. } => Fix::cleanup(id).after_repair(),
            Cause::Failures { .. } => Fix::cleanup_on(id, node),
            Cause::HeldByMaintenance(holder) => Fix::end_node_maintenance(holder),
            // The same failure on any other node would still exclude all.
            Cause::HardFailure(failure) if failure.code == Some(FATAL_CODE) => Fix::refresh(id).after_repair(),
            // Only a refresh repeats a probe.
            Cause::HardFailure(failure) => Fix::refresh_on(id, &failure.node).after_repair(),
            Cause::ActiveTwice(nodes) if nodes.contains(node) => {
                let others: Vec<_> = nodes.iter().filter(|other| *other != node).map(NodeName::as_str).collect();
                let others = others.join(" and ");
                fix![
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
                format!("if it stays offline, on {node}: systemctl start pacemaker_remote").into()
            }
            Cause::AwaitsUnfencing(unfencing) => unfencing.fix(),
            Cause::AwaitsFencing(target) => manual_fencing_steps(target).into_iter().next()?,
            Cause::AwaitsResult { resource, .. } => fix!["if it does not end, see: ", Remedy::Logs(resource.clone())],
            Cause::Misconfigured { fix, .. } => fix.clone(),
            Cause::Circle => fix!["delete one of the constraints: ", argv!["crm_resource", "--stack", "-r", id]],
            Cause::InnerFailures { inner, .. } => Fix::cleanup_on(inner, node).after_repair(),
            Cause::Locked(locked) => Fix::refresh_on(id, locked),
            Cause::Promotion(cause) => return reason(id, (**cause).clone()).way_out(node),
            Cause::Follower { because, .. } => return because.way_out(node),
            Cause::With { with: other, .. }
            | Cause::SameAttribute { with: other, .. }
            | Cause::After { first: other, .. }
            | Cause::NoConnection(other) => Fix::ask_why(other),
            Cause::TooFewInstances { first, .. } => Fix::from(format!("bring more instances of {first} up")),
            Cause::NoPromotionScore => {
                fix!["repair what its agent waits for, such as replication; see: ", Remedy::Logs(id.clone())]
            }
            Cause::Attribute { name, constraint, .. } => {
                Fix::from(format!("repair what sets {name} on {node}, or correct {constraint}"))
            }
            Cause::NodeHealth | Cause::NodeHealthYellow => Fix::from(SHOW_HEALTH),
            Cause::NoFenceDevice => Fix::from(ADD_FENCE_DEVICE),
            Cause::NoQuorum => Fix::start_missing_nodes(),
            Cause::ShuttingDown => fix!["when it is down: ", Fix::start_node(node, "corosync pacemaker")],
            Cause::Node(state) => return of_node(*state, node),
            cause => return of_configuration(cause, id, node),
        })
    }
}

fn of_node(state: NodeState, node: &NodeName) -> Option<Fix> {
    Some(match state {
        NodeState::Standby => Fix::end_standby(node),
        NodeState::StandbyOnFail => Fix::cleanup_node(node).after_repair(),
        NodeState::Maintenance => Fix::end_node_maintenance(node),
        NodeState::Offline | NodeState::OfflineStandby | NodeState::OfflineMaintenance => {
            fix!["once it is up: ", Fix::start_node(node, "corosync pacemaker")]
        }
        NodeState::Pending => fix!["if it stays pending: ", Fix::start_node(node, "pacemaker")],
        // For an UNCLEAN node, the answer names the steps of the fencing.
        _ => return None,
    })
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
        Cause::Ban { constraint, origin: Some(LeftoverKind::Ban | LeftoverKind::Lease), .. }
        | Cause::Prefers { constraint, origin: Some(LeftoverKind::Prefer | LeftoverKind::Lease), .. } => {
            Fix::either(Remedy::Clear(id.clone()), Fix::deletion("rsc_location", constraint))
        }
        Cause::Ban { constraint, is_obsolete: true, .. } => drbd_fence_removal(constraint),
        Cause::Ban { origin: Some(LeftoverKind::DrbdHandler), .. } => {
            Fix::from("wait until all DRBD copies are UpToDate: its handler then removes the constraint")
        }
        Cause::Ban { constraint, .. } | Cause::Rule { constraint, .. } => {
            fix!["if the constraint is not needed: ", Fix::deletion("rsc_location", constraint)]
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
