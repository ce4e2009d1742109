//! The header and the status of a CIB, as the scheduler saves it before each decision.

use crate::ParseError;
use crate::cib::{is_secret, read};
use crate::xml::{Element, Text};

/// A scheduler input, or another CIB.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Input<'a> {
    /// When the scheduler ran, in seconds since 1970; `None`: it is no scheduler input.
    pub executed: Option<u64>,
    /// `admin_epoch`, `epoch` and `num_updates`.
    pub version: [u64; 3],
    /// Whether its partition had quorum.
    pub has_quorum: Option<bool>,
    /// The name of the DC.
    pub dc: Option<Text<'a>>,
    /// The user of the last change.
    pub user: Option<Text<'a>>,
    /// The program of the last change.
    pub client: Option<Text<'a>>,
    /// The node of the last change.
    pub origin: Option<Text<'a>>,
    /// The configured nodes, without remote nodes.
    pub members: Vec<Text<'a>>,
    /// The status; empty in a CIB from the disk.
    pub nodes: Vec<NodeState<'a>>,
}

/// An attribute of a node that lasts until the node leaves.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TransientAttribute {
    /// Its name.
    pub name: String,
    /// Its value; `None`: a secret.
    pub value: Option<String>,
}

/// The status of a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeState<'a> {
    /// Its name.
    pub name: Text<'a>,
    /// Whether it is a member whose controller runs.
    pub is_online: Option<bool>,
    /// Whether the DC expects it to be one.
    pub is_expected: bool,
    /// Its transient attributes.
    pub attributes: Vec<TransientAttribute>,
    /// The last operations of each resource.
    pub operations: Vec<Operation<'a>>,
}

/// An entry `lrm_rsc_op`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Operation<'a> {
    /// The resource.
    pub resource: Text<'a>,
    /// `start`, `monitor`.
    pub task: Text<'a>,
    /// Its number on its node.
    pub call: i64,
    /// The exit code of the agent.
    pub rc: i64,
    /// `op-status`: -1 pending, 0 done, 1 cancelled, 2 timed out; others are errors.
    pub status: i64,
    /// 0: it does not recur.
    pub interval_ms: u64,
    /// Its start in seconds since 1970; if it recurs, when its result changed.
    pub at: u64,
    /// How long it ran.
    pub exec_ms: u64,
    /// What the agent said.
    pub reason: Option<Text<'a>>,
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
            has_quorum: root.text("have-quorum").map(|value| is_true(&value)),
            dc: dc.and_then(|node| node.text("uname")),
            user: root.text("update-user"),
            client: root.text("update-client"),
            origin: root.text("update-origin"),
            members: members.filter_map(|node| node.text("uname")).collect(),
            nodes: states().filter_map(node_state).collect(),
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

/// From Pacemaker 2.1.7, membership is the time at which it began, or 0.
fn is_true(value: &str) -> bool {
    let is_word = ["true", "yes", "y", "on", "online"].iter().any(|word| value.eq_ignore_ascii_case(word));
    is_word || value.parse::<u64>().is_ok_and(|number| number > 0)
}

fn pair(element: Element<'_, '_>) -> Option<TransientAttribute> {
    let name = element.text("name")?.into_owned();
    let value = (!is_secret(&name)).then(|| element.text("value").unwrap_or_default().into_owned());
    Some(TransientAttribute { name, value })
}

fn node_state<'a>(node: Element<'_, 'a>) -> Option<NodeState<'a>> {
    let grandchildren = |name| node.each(name).flat_map(Element::children).flat_map(Element::children);
    let operations = grandchildren("lrm")
        .flat_map(|resource| resource.children().filter_map(move |entry| operation(resource, entry)));
    let has_controller = node.text("crmd").is_none_or(|value| is_true(&value));
    Some(NodeState {
        name: node.text("uname")?,
        is_online: node.text("in_ccm").map(|value| is_true(&value) && has_controller),
        is_expected: node.text("expected").as_deref() == Some("member"),
        attributes: grandchildren("transient_attributes").filter_map(pair).collect(),
        operations: operations.collect(),
    })
}

fn operation<'a>(resource: Element<'_, 'a>, entry: Element<'_, 'a>) -> Option<Operation<'a>> {
    Some(Operation {
        resource: resource.text("id")?,
        task: entry.text("operation")?,
        call: number(entry, "call-id")?,
        rc: number(entry, "rc-code")?,
        status: number(entry, "op-status")?,
        interval_ms: number::<u32>(entry, "interval")?.into(),
        at: number::<u32>(entry, "last-rc-change")?.into(),
        exec_ms: number::<u32>(entry, "exec-time")?.into(),
        reason: entry.text("exit-reason").filter(|reason| !reason.is_empty()),
    })
}
