//! Remote and guest nodes that are not online. Their state follows from a resource: the connection, or the virtual machine.

use super::context::RuleContext;
use super::finding::Finding;
use super::resources::has_failure;
use super::rules::Rule;
use super::{critical, warning};
use crate::model::tools::pacemaker::member::{Member, NodeKind};
use crate::model::tools::pacemaker::resource::Primitive;
use crate::model::values::fixes::{Fix, argv, fix};
use crate::model::values::ids::ResourceId;

/// `fenced`: the last fencing of the node, if it explains the state. A bundle has a finding for its replicas instead.
pub(super) fn offline(context: &RuleContext<'_>, member: &Member, fenced: Option<String>) -> Option<Finding> {
    let name = &member.name;
    let status = context.status().filter(|status| status.bundle_of(name).is_none())?;
    let connection = ResourceId::new(name);
    let id = status.resource_of_guest(name).unwrap_or(&connection);
    let resource = context.primitives().find(|part| part.id == *id);
    let state = resource.map_or("not configured", |resource| resource_state(context, resource));
    let is_disabled = resource.is_some_and(|resource| !resource.is_enabled());
    let word = member.state().word();
    let is_remote = member.kind == NodeKind::Remote;
    let title = match fenced {
        Some(fenced) if is_remote && !is_disabled => format!("remote node {name} {word}: {fenced}"),
        _ if is_remote => format!("remote node {name} {word}: connection {state}"),
        _ => format!("guest node {name} {word}: {id} {state}"),
    };
    let lacks_daemon = !is_disabled && (is_remote || resource.is_some_and(|resource| !resource.on.is_empty()));
    let help = if resource.is_none() {
        fix!["if the node is gone for good: ", argv!["crm_node", "--force", "--remove", name]]
    } else if lacks_daemon {
        Fix::advice(format!("once it is up, on {name}: systemctl start pacemaker_remote"))
    } else {
        Fix::ask_why(id).without_keys()
    };
    Some(warning(Rule::NodeOffline, name, title).help(help))
}

/// No fence device is used for a guest node.
pub(super) fn unclean_guest(member: &Member, resource: &ResourceId) -> Finding {
    let name = &member.name;
    let title = format!("guest node {name} {}: recovered by a restart of {resource}", member.state().word());
    critical(Rule::NodeUnclean, name, title).help(Fix::ask_why(resource).without_keys())
}

fn resource_state(context: &RuleContext<'_>, resource: &Primitive) -> &'static str {
    if !resource.is_enabled() {
        "disabled"
    } else if resource.on.iter().any(|host| context.node_state(host).is_unclean()) {
        "on a lost node"
    } else if resource.has_failed() || (resource.on.is_empty() && has_failure(context, resource)) {
        "failed"
    } else if resource.on.is_empty() {
        "stopped"
    } else {
        "started, but the node has not joined"
    }
}
