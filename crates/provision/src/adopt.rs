//! Describes a running cluster, whoever made it.

pub(super) mod describe;

pub use describe::{describe_cluster, describe_cluster_hiding};

use super::inventory::COROSYNC_CONF;
use super::{Facts, Probe};
use crate::model::HANDLER_PREFIX;
use crate::model::tools::cib::CibElement;

/// Why the machines that were read cannot be described as one cluster, and the fix.
pub fn adoption_obstacle(facts: &Facts) -> Option<(String, String)> {
    let machines: Vec<_> = facts.nodes.iter().filter_map(Probe::read).collect();
    machines.iter().find_map(|machine| {
        let name = &machine.name;
        if machine.linstor_package().is_some() || machine.unit("linstor-satellite").active {
            return Some((format!("LINSTOR manages DRBD on {name}"), "use the tools of LINSTOR".to_owned()));
        }
        if !machine.is_root {
            return Some((
                format!("not root on {name}"),
                "use root@HOST, or USER@HOST with sudo for all commands".to_owned(),
            ));
        }
        let (Some(file), Some(_)) = (machine.corosync_conf(), &machine.cib) else {
            return Some((
                format!("{name} has no readable corosync.conf or CIB"),
                format!("on {name}: cibadmin -Q; ls -l {COROSYNC_CONF}"),
            ));
        };
        if let Some(other) =
            machines.iter().find(|other| !file.nodes.iter().any(|node| describe::is_same_node(node, other)))
        {
            return Some((
                format!("{} is not in the node list of {name}", other.name),
                "name only nodes of one cluster".to_owned(),
            ));
        }
        let missing =
            file.nodes.iter().find(|node| !machines.iter().any(|other| describe::is_same_node(node, other)))?;
        let missing = missing.get("name").or(missing.get("ring0_addr"))?;
        Some((
            format!("the node {missing} was not read"),
            format!("run the command again, with all nodes and --node {missing}"),
        ))
    })
}

/// The resources and constraints, without temporary constraints.
pub(super) fn configured(cib: CibElement<'_>) -> impl Iterator<Item = CibElement<'_>> {
    let constraints = cib.all("constraints").into_iter().flat_map(CibElement::children);
    let is_permanent = |constraint: &CibElement<'_>| {
        !["cli-", "hatui-", HANDLER_PREFIX].iter().any(|start| constraint.id().starts_with(start))
    };
    cib.all("primitive").into_iter().chain(constraints.filter(is_permanent))
}
