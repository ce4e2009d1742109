//! The header of a CIB, as the scheduler saves it before each decision.

use crate::ParseError;
use crate::cib::read;
use crate::xml::{Element, Text};

/// A scheduler input, or another CIB.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Input<'a> {
    /// When the scheduler ran, in seconds since 1970; `None`: it is no scheduler input.
    pub executed: Option<u64>,
    /// `admin_epoch`, `epoch` and `num_updates`.
    pub version: [u64; 3],
    /// The name of the DC.
    pub dc: Option<Text<'a>>,
    /// The configured nodes, without remote nodes.
    pub members: Vec<Text<'a>>,
    /// The nodes of the status; empty in a CIB from the disk.
    pub nodes: Vec<Text<'a>>,
}

/// Parses a whole CIB. An error has no excerpt, which could contain a secret.
pub fn input(document: &[u8]) -> Result<Input<'_>, ParseError> {
    read(document, &["cib"], |root| {
        let section = |name| root.each("configuration").flat_map(move |all| all.each(name)).flat_map(Element::children);
        let states = || root.each("status").flat_map(|status| status.each("node_state"));
        let dc = root.text("dc-uuid").and_then(|id| states().find(|node| node.text("id").as_ref() == Some(&id)));
        let members = section("nodes").filter(|node| node.text("type").as_deref() != Some("remote"));
        Ok(Input {
            executed: root.number("execution-date")?,
            version: ["admin_epoch", "epoch", "num_updates"].map(|name| number(root, name).unwrap_or(0)),
            dc: dc.and_then(|node| node.text("uname")),
            members: members.filter_map(|node| node.text("uname")).collect(),
            nodes: states().filter_map(|node| node.text("uname")).collect(),
        })
    })
    .map_err(|mut error| {
        error.format = "CIB";
        error
    })
}

fn number<N: core::str::FromStr>(element: Element<'_, '_>, name: &str) -> Option<N> {
    element.text(name)?.parse().ok()
}
