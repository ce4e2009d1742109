//! `resources`: a tree of primitives, groups, clones and bundles.

use crate::xml::{Element, Fault, Text};

/// A resource or a part of one. `None`: its element does not have the attribute.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Resource<'a> {
    /// Its element: `resource` (one instance of a primitive), `group`, `clone`, `bundle` or `replica`.
    pub element: &'a str,
    /// Its id, with `:N` in a unique clone; the instances of an anonymous clone share one id. For a replica its number, from
    /// 0.
    pub id: Option<Text<'a>>,
    /// Its agent: `ocf:heartbeat:IPaddr2` (`ocf::` before 2.1), `stonith:…`, `systemd:…`.
    pub agent: Option<Text<'a>>,
    /// Its role: `Started`, `Promoted` (`Master` before 2.1), …
    pub role: Option<Text<'a>>,
    /// Its configured target role, in upper or lower case.
    pub target_role: Option<Text<'a>>,
    /// Whether it is active but no longer configured: `removed` (3.0.2), otherwise `orphaned`.
    pub orphaned: Option<bool>,
    /// Whether it is blocked after a failure (1.1.16 and later).
    pub blocked: Option<bool>,
    /// Whether it is in maintenance (2.1.6 and later).
    pub maintenance: Option<bool>,
    /// Whether the cluster manages it; for a group since 2.0.5.
    pub managed: Option<bool>,
    /// Whether the target role of a group or clone is Stopped (2.0.5 and later).
    pub disabled: Option<bool>,
    /// Whether it has failed.
    pub failed: Option<bool>,
    /// Whether its failure is ignored.
    pub failure_ignored: Option<bool>,
    /// Whether a clone is promotable.
    pub multi_state: Option<bool>,
    /// The running operation, such as `Starting`, `Monitoring`.
    pub pending: Option<Text<'a>>,
    /// The node that it waits for after a clean shutdown (2.1.5 and later).
    pub locked_to: Option<Text<'a>>,
    /// The technology of a bundle: `docker`, `podman` or `rkt`.
    pub technology: Option<Text<'a>>,
    /// The image of the containers of a bundle.
    pub image: Option<Text<'a>>,
    /// The nodes where it runs, or ran last if they are offline.
    pub nodes: Vec<Text<'a>>,
    /// The resources in it, in order. In a replica, each optional: address, contained resource, container, remote connection.
    pub members: Vec<Resource<'a>>,
}

/// The resources in an element, in the order of the CIB.
pub(crate) fn resources<'a>(e: Element<'_, 'a>) -> Result<Vec<Resource<'a>>, Fault> {
    let known = |e: &Element<'_, 'a>| matches!(e.name(), "resource" | "group" | "clone" | "bundle" | "replica");
    e.children().filter(known).map(resource).collect()
}

fn resource<'a>(e: Element<'_, 'a>) -> Result<Resource<'a>, Fault> {
    Ok(Resource {
        element: e.name(),
        id: e.text("id"),
        agent: e.text("resource_agent"),
        role: e.text("role"),
        target_role: e.text("target_role"),
        orphaned: e.boolean("removed")?.or(e.boolean("orphaned")?),
        blocked: e.boolean("blocked")?,
        maintenance: e.boolean("maintenance")?,
        managed: e.boolean("managed")?,
        disabled: e.boolean("disabled")?,
        failed: e.boolean("failed")?,
        failure_ignored: e.boolean("failure_ignored")?,
        multi_state: e.boolean("multi_state")?,
        pending: e.text("pending"),
        locked_to: e.text("locked_to"),
        technology: e.text("type"),
        image: e.text("image"),
        nodes: e.each("node").filter_map(|node| node.text("name")).collect(),
        members: resources(e)?,
    })
}
