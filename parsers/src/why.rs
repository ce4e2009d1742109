//! `crm_resource --why --output-as=xml` (Pacemaker 2.1.0 and later): settings that prevent a resource from running.
//!
//! The tool checks only settings, not constraints or failures: without a reason in the output there may still be one.

use crate::ParseError;
use crate::xml::{self, Element, Fault, Text};

/// `reason`: the answer for one resource, or for all resources of a node or the cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Reason<'a> {
    /// The result for the requested resource.
    pub check: Option<Check<'a>>,
    /// The results for all resources, if none was requested.
    pub resources: Option<Vec<ResourceReason<'a>>>,
}

/// `resource`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ResourceReason<'a> {
    /// Its id, with `:N` for an instance of a clone.
    pub id: Option<Text<'a>>,
    /// The result.
    pub check: Option<Check<'a>>,
}

/// `check`: the settings that prevent the resource from running. `None`: not found.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Check<'a> {
    /// The outermost group, clone or bundle of the resource, or the resource itself.
    pub id: Option<Text<'a>>,
    /// Whether its target role is Stopped.
    pub remain_stopped: Option<bool>,
    /// `false` if its target role prevents a promotion.
    pub promotable: Option<bool>,
    /// Whether it is unmanaged.
    pub unmanaged: Option<bool>,
    /// Whether the health of the node, or of all nodes, prevents it (2.1.5 and later).
    pub unhealthy: Option<bool>,
    /// The node that it waits for after a clean shutdown (2.1.0 and later).
    pub locked_to: Option<Text<'a>>,
}

/// Parses a document; `None`: the tool has no answer.
pub fn parse(document: &[u8]) -> Result<Option<Reason<'_>>, ParseError> {
    xml::read("crm_resource", &["pacemaker-result"], document, |root| {
        let Some(reason) = root.child("reason") else { return Ok(None) };
        Ok(Some(Reason { check: check(reason)?, resources: reason.section("resources", "resource", resource)? }))
    })
}

fn resource<'a>(e: Element<'_, 'a>) -> Result<ResourceReason<'a>, Fault> {
    Ok(ResourceReason { id: e.text("id"), check: check(e)? })
}

fn check<'a>(within: Element<'_, 'a>) -> Result<Option<Check<'a>>, Fault> {
    let Some(e) = within.child("check") else { return Ok(None) };
    Ok(Some(Check {
        id: e.text("id"),
        remain_stopped: e.boolean("remain_stopped")?,
        promotable: e.boolean("promotable")?,
        unmanaged: e.boolean("unmanaged")?,
        unhealthy: e.boolean("unhealthy")?,
        locked_to: e.text("locked-to"),
    }))
}
