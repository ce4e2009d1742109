//! Maintenance of nodes, resources and the whole cluster; managed and unmanaged resources.

use super::{
    ActionPlan, ConfigChange, Expect, FoundResource, Intent, NodeName, PlanDraft, Refusal, RemarkLevel, ResourceId,
    Undo, refuse_guest_connection, root_id,
};
use crate::model::{Fix, Item, NodeState, Restriction, RestrictionOrigin, fix, own};
use crate::situation::operands::{ActionTarget, Switch};

/// Starts or ends maintenance.
pub(super) fn plan(mut draft: PlanDraft<'_>, targets: &[ActionTarget], on: Switch) -> Result<ActionPlan, Refusal> {
    let situation = draft.situation;
    let enable = on == Switch::On;
    if targets.is_empty() {
        draft.refuse("no target given", Fix::advice("give a node, a resource or the cluster"));
    }
    draft.name = targets.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ");
    let (mut until, mut switched) = (Vec::new(), Vec::new());
    for target in targets {
        let (expect, description, change) = match target {
            ActionTarget::Cluster => {
                "cluster".clone_into(&mut draft.name);
                let description =
                    if enable { "start maintenance of the cluster" } else { "end maintenance of the cluster" };
                (Expect::ClusterMaintenance(enable), description.to_owned(), ConfigChange::cluster_maintenance(enable))
            }
            ActionTarget::Node(node) => {
                if situation.state(node).is_none() {
                    draft.no_such_node(node);
                }
                let description =
                    if enable { format!("start maintenance of {node}") } else { format!("end maintenance of {node}") };
                (
                    Expect::NodeMaintenance(node.clone(), enable),
                    description,
                    ConfigChange::node_maintenance(node, enable),
                )
            }
            ActionTarget::Resource(id) | ActionTarget::ResourceOn(id, _) => {
                let root = root_id(&draft.find(id)?);
                let found = draft.find(&root)?;
                refuse_guest_connection(&mut draft, &root);
                if !enable {
                    refuse_if_inherited(&mut draft, &found);
                }
                if root != *id {
                    draft.note(format!("{id} is part of {root}: applies to all of {root}"));
                }
                draft.about.push(root.clone());
                draft.keys.extend(situation.keys(&[&root]));
                let description =
                    if enable { format!("start maintenance of {root}") } else { format!("end maintenance of {root}") };
                let value = if enable { Some("true") } else { draft.value_against(&root, Restriction::Maintenance) };
                let change = ConfigChange::meta(&root, "maintenance", value);
                (Expect::ResourceMaintenance(root, enable), description, change)
            }
        };
        if expect.holds(situation) == super::super::expect::ExpectResult::Yes {
            draft.skip_operand(format!("{target} {} in maintenance", if enable { "is already" } else { "is not" }));
            continue;
        }
        switched.push(target.clone());
        until.push(expect.clone());
        draft.expected.push(expect.clone());
        draft.change(description, change, vec![expect]);
    }
    draft.require_dc();
    if situation.has_quorum() == Some(false) {
        let description = "no quorum: the change may be refused, or lost when other nodes join";
        draft.remark(RemarkLevel::Warn, description, Fix::advice("bring more nodes online"));
    }
    if enable {
        draft.warn("the cluster does not recover from failures during maintenance");
    } else if situation.status().is_some_and(|status| !status.failures.is_empty()) {
        draft.warn("the cluster reacts to existing failures at once");
    }
    draft.wait(
        "until the status shows it",
        until,
        if enable { "maintenance stays on" } else { "maintenance stays off" },
    );
    draft.request = draft.preview_request();
    let opposite = if enable { Switch::Off } else { Switch::On };
    let undo = Undo::By(Intent::Maintenance(switched, opposite));
    draft.finish(undo)
}

/// Refuses if the cluster or a node in maintenance keeps the resource unmanaged.
fn refuse_if_inherited(draft: &mut PlanDraft<'_>, found: &FoundResource<'_>) {
    let situation = draft.situation;
    let options = situation.status().map(|status| &status.options);
    if options.and_then(|options| options.maintenance_mode) == Some(true) {
        draft.refuse("the cluster is in maintenance mode", fix!["end it first: ", Fix::end_cluster_maintenance()]);
    }
    let on = found.parts().iter().flat_map(|primitive| &primitive.on);
    let nodes: std::collections::BTreeSet<&NodeName> =
        on.filter(|node| situation.state(node) == Some(NodeState::Maintenance)).collect();
    for node in nodes {
        draft.refuse(format!("its node {node} is in maintenance"), fix!["end it first: ", own!["node", "ready", node]]);
    }
}

/// The members of a group that are unmanaged by their own attribute; `None`: there is another cause too. `crm_resource` fails
/// to remove the attribute from a group that does not have it.
fn unmanaged_members(draft: &PlanDraft<'_>, found: &FoundResource<'_>) -> Option<Vec<ResourceId>> {
    let meta = draft.situation.cluster.meta()?;
    if !matches!(found.root, Item::Group(_)) || meta.origin(found.root.id(), Restriction::Unmanaged).is_some() {
        return None;
    }
    let origins = found.root.primitives().filter_map(|member| meta.origin(&member.id, Restriction::Unmanaged));
    origins.map(|origin| if let RestrictionOrigin::Resource(id) = origin { Some(id) } else { None }).collect()
}

/// Manages or unmanages a resource.
pub(super) fn manage(mut draft: PlanDraft<'_>, resource: &ResourceId, on: Switch) -> Result<ActionPlan, Refusal> {
    let situation = draft.situation;
    let root = root_id(&draft.find(resource)?);
    let found = draft.find(&root)?;
    if root != *resource {
        draft.note(format!("{resource} is part of {root}: applies to all of {root}"));
    }
    draft.require_dc();
    refuse_guest_connection(&mut draft, &root);
    let enable = on == Switch::On;
    draft.name = root.to_string();
    draft.about.push(root.clone());
    draft.keys = situation.keys(&[&root]);
    let state = if enable { "managed" } else { "unmanaged" };
    let expect = Expect::Managed(root.clone(), enable);
    if expect.holds(situation) == super::super::expect::ExpectResult::Yes {
        draft.refuse_needless(&format!("{root} is already {state}"));
    }
    if enable {
        refuse_if_inherited(&mut draft, &found);
        let in_maintenance = Expect::ResourceMaintenance(root.clone(), true);
        let is_reported = found.parts().iter().any(|primitive| primitive.maintenance == Some(true));
        if is_reported && in_maintenance.holds(situation) == super::super::expect::ExpectResult::Yes {
            draft.refuse(format!("{root} is in maintenance"), own!["resource", "maintenance", root, "off"]);
        }
    }
    if !enable {
        draft.warn(format!("the cluster neither recovers nor moves {root} while it is unmanaged"));
    }
    let failed = found.primitives().iter().any(|primitive| primitive.failed == Some(true));
    if enable && failed {
        draft.remark(RemarkLevel::Warn, format!("{root} has failed: the cluster reacts at once"), Fix::cleanup(&root));
    }
    let description = format!("{} {root}", if enable { "manage" } else { "unmanage" });
    let value = if enable { draft.value_against(&root, Restriction::Unmanaged) } else { Some("false") };
    let members = unmanaged_members(&draft, &found).filter(|_| enable && value.is_none()).unwrap_or_default();
    if members.is_empty() {
        draft.change(description, ConfigChange::meta(&root, "is-managed", value), vec![expect.clone()]);
    }
    for member in members {
        let change = ConfigChange::meta(&member, "is-managed", None);
        draft.change(format!("manage {member}"), change, vec![Expect::Managed(member, true)]);
    }
    draft.wait("until the status shows it", vec![expect.clone()], format!("{root} stays {state}"));
    draft.expected.push(expect);
    draft.request = draft.preview_request();
    let opposite = if enable { Switch::Off } else { Switch::On };
    draft.finish(Undo::By(Intent::Manage(root, opposite)))
}
