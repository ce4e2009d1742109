//! The fixes that findings, `why`, previews and the plan of an adopted cluster share.

use super::{Fix, FixPart, Premise, Remedy, argv, fix, shell};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::wire::Argv;

impl Fix {
    pub fn cleanup(resource: &ResourceId) -> Self {
        Self::either(Remedy::Cleanup(resource.clone()), cleanup_command().args(["-r", resource.as_str()]))
    }

    pub fn cleanup_on(resource: &ResourceId, node: &NodeName) -> Self {
        let own = Remedy::CleanupOn { resource: resource.clone(), node: node.clone() };
        Self::either(own, cleanup_command().args(["-r", resource.as_str(), "-N", node.as_str()]))
    }

    pub fn cleanup_node(node: &NodeName) -> Self {
        Self::either(Remedy::CleanupNode, cleanup_command().args(["-N", node.as_str()]))
    }

    /// Unlike a cleanup, it repeats the probes, on all nodes.
    pub fn refresh(resource: &ResourceId) -> Self {
        Self::either(Remedy::Refresh(resource.clone()), argv!["crm_resource", "--refresh", "-r", resource])
    }

    pub fn refresh_on(resource: &ResourceId, node: &NodeName) -> Self {
        argv!["crm_resource", "--refresh", "-r", resource, "-N", node].into()
    }

    /// `more`: what shows the cause that must be repaired first.
    pub fn after_repair(self, more: Remedy) -> Self {
        fix![Self::of(FixPart::BeforeSearch), more, Self::of(FixPart::BehindSearch), "after the repair: ", self]
    }

    pub fn cleanup_after_repair(resource: &ResourceId) -> Self {
        Self::cleanup(resource).after_repair(Remedy::Why(resource.clone()))
    }

    pub fn after_repair_of_node(self, node: &NodeName) -> Self {
        self.after_repair(Remedy::Logs(ResourceId::new(node)))
    }

    /// For a failure that only the history still has.
    pub(crate) fn repair_of(resource: &ResourceId) -> Self {
        fix!["repair what made ", resource.as_str(), " fail; the timeline: ", shell!["history"]]
    }

    pub(crate) fn confirm_off(node: &NodeName) -> Self {
        Self::either(Remedy::ConfirmOff(node.clone()), argv!["stonith_admin", "--confirm", node])
    }

    pub(crate) fn end_standby(node: &NodeName) -> Self {
        Self::either(Remedy::Online(node.clone()), argv!["crm_standby", "-N", node, "-D"])
    }

    pub(crate) fn end_node_maintenance(node: &NodeName) -> Self {
        let command = argv!["crm_attribute", "-N", node, "-n", "maintenance", "-D"];
        Self::either(Remedy::EndNodeMaintenance(node.clone()), command)
    }

    pub fn end_cluster_maintenance() -> Self {
        let command = argv!["crm_attribute", "-n", "maintenance-mode", "-v", "false"];
        Self::either(Remedy::EndClusterMaintenance, command).without_keys()
    }

    pub(crate) fn set_option(name: &str, value: &str) -> Self {
        Self::edit(argv!["property", "set", format!("{name}={value}")], argv!["crm_attribute", "-n", name, "-v", value])
    }

    pub(crate) fn unset_option(name: &str) -> Self {
        Self::edit(argv!["property", "unset", name], argv!["crm_attribute", "-n", name, "-D"])
    }

    /// The only way to advise a reload, so that each such advice has its premise. One node makes all members reload.
    pub fn reload_corosync() -> Self {
        Self::from(argv!["corosync-cfgtool", "-R"]).assuming(Premise::ReloadIsSafe)
    }

    pub(crate) fn repair_qdevice() -> Self {
        Fix::advice(
            "start corosync-qnetd on its host, with TCP 5403 open, and corosync-qdevice on each node; state: corosync-qdevice-tool -s",
        )
    }

    /// It comes before each advice to unmount what two nodes may have mounted.
    pub fn check_double_mount() -> Self {
        Fix::advice(
            "compare the devices with findmnt. If both nodes have mounted one disk, even an unmount writes to it: \
            power off the node that must not serve, then stop the service and run fsck",
        )
    }

    pub fn ask_why(resource: &ResourceId) -> Self {
        fix![Self::of(FixPart::BeforeSearch), Remedy::Why(resource.clone())]
    }

    /// hatui's command comes first, because it refuses a node whose CIB would replace that of the running cluster.
    pub(crate) fn start_node(node: &NodeName, units: &str) -> Self {
        fix![Remedy::StartCluster, format!("; or, without checks, on {node}: systemctl start {units}")]
    }

    pub fn start_missing_nodes() -> Self {
        let unchecked = "; or, without checks, run on each node: systemctl start corosync pacemaker";
        fix!["reconnect the missing nodes, or ", Remedy::StartCluster, unchecked]
    }

    /// The command that deletes one element. `crm_resource --clear` would also remove constraints that others have set.
    pub fn deletion(element: &str, id: &str) -> Argv {
        argv!["cibadmin", "--delete", "--xpath", format!("//{element}[@id='{id}']")]
    }
}

fn cleanup_command() -> Argv {
    argv!["crm_resource", "--cleanup"]
}
