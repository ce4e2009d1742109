//! `crm_resource --why -r R [-N NODE] --output-as=xml` of Pacemaker 2.1.5.

use super::super::pacemaker::edit::value;
use super::super::pacemaker::status::{Ix, SimRole};
use super::super::world::World;
use super::{ToolOutput, document, failed, pacemaker};

/// The reasons that this tool reports for a running or stopped resource.
pub(super) fn answer(world: &World, node: Ix, args: &[&str]) -> ToolOutput {
    let request = format!("crm_resource {}", args.join(" "));
    let Some(partition) = pacemaker(world, node) else {
        let error = "crm_resource: Could not connect to the CIB: Transport endpoint is not connected\n\
                     Error performing operation: Not connected";
        return failed(&request, 102, "Not connected", &[error]);
    };
    let rsc = value(args, &["-r", "--resource"]).unwrap_or_default();
    let Some((top, _)) =
        partition.configuration.primitives().find(|(top, member)| top.id() == rsc || member.id() == rsc)
    else {
        let error = format!("crm_resource: Resource '{rsc}' not found\nError performing operation: No such object");
        return failed(&request, 105, "No such object", &[&error]);
    };
    let runs =
        |index: &&Ix| top.members().any(|member| partition.status.role(member.id(), **index) != SimRole::Stopped);
    let mut active_nodes = partition.status.nodes.keys().filter(runs);
    let reason = match value(args, &["-N", "--node"]) {
        Some(name) if active_nodes.any(|index| world.name(*index) == name) => format!(" running_on='{name}'"),
        Some(_) => String::new(),
        None => format!(" running='{}'", active_nodes.next().is_some()),
    };
    let stopped = if top.is_disabled() { " remain_stopped='true'" } else { "" };
    let unmanaged = if top.pair("is-managed") == Some("false") { " unmanaged='true'" } else { "" };
    let body = format!("<reason{reason}><check id='{}'{stopped}{unmanaged}/></reason>", top.id());
    ToolOutput::text(document(&request, &body), 24)
}
