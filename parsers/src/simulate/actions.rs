//! `actions`: the planned actions on nodes and resources.

use crate::xml::{Element, Fault, Text};

/// A planned action.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Action<'a> {
    /// `node_action`: a node is fenced or shut down.
    Node(NodeAction<'a>),
    /// `rsc_action`: a resource instance is started, stopped, moved, …
    Resource(ResourceAction<'a>),
}

/// `node_action`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeAction<'a> {
    /// The node's name.
    pub node: Option<Text<'a>>,
    /// `Shutdown`, `Fence (reboot)`; old releases also print `Fence` without the operation.
    pub task: Option<Text<'a>>,
    /// The reason.
    pub reason: Option<Text<'a>>,
}

/// `rsc_action`. The action decides which of the three nodes are set: see [`from`](Self::from) and [`to`](Self::to).
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ResourceAction<'a> {
    /// `start`, `stop`, `move`, `migrate` (live), `recover` (after a failure), `restart` (because of changed parameters or
    /// dependencies), `reload` (without a stop), `promote`, `demote` or `re-promote`.
    pub action: Option<Text<'a>>,
    /// The resource, with `:N` if it is an instance of a clone.
    pub resource: Option<Text<'a>>,
    /// The node of an action on one node.
    pub node: Option<Text<'a>>,
    /// The current node.
    pub source: Option<Text<'a>>,
    /// The node afterwards.
    pub dest: Option<Text<'a>>,
    /// Its current role.
    pub role: Option<Text<'a>>,
    /// Its role afterwards, if it changes.
    pub next_role: Option<Text<'a>>,
    /// The reason.
    pub reason: Option<Text<'a>>,
    /// Whether the action is blocked; `None`: no.
    pub blocked: Option<bool>,
}

impl ResourceAction<'_> {
    /// The current node; `None`: stopped or unknown.
    pub fn from(&self) -> Option<&str> {
        // A promotion on a node where it does not run yet has only a destination.
        let nowhere = self.action.as_deref() == Some("start") || (self.source.is_none() && self.dest.is_some());
        self.source.as_deref().or(self.node.as_deref()).filter(|_| !nowhere)
    }

    /// The node afterwards, also if blocked; `None`: stopped or unknown.
    pub fn to(&self) -> Option<&str> {
        if self.dest.is_some() {
            return self.dest.as_deref();
        }
        if self.next_role.as_deref() == Some("Stopped") {
            return None;
        }
        match self.action.as_deref()? {
            "start" => self.node.as_deref(),
            "recover" | "restart" | "reload" | "promote" | "demote" | "re-promote" => {
                self.source.as_deref().or(self.node.as_deref())
            }
            _ => None,
        }
    }

    /// Whether the action is blocked.
    pub fn is_blocked(&self) -> bool {
        self.blocked == Some(true)
    }
}

/// The node name without the resource of a guest node: `g1 (resource: vm)`.
pub(super) fn node_name(named: Text<'_>) -> Text<'_> {
    match named.split_once(" (resource: ") {
        Some((node, _)) => node.trim_end().to_owned().into(),
        None => named,
    }
}

pub(super) fn actions<'a>(e: Element<'_, 'a>) -> Result<Vec<Action<'a>>, Fault> {
    e.children().map(action).collect()
}

fn action<'a>(e: Element<'_, 'a>) -> Result<Action<'a>, Fault> {
    if e.name() == "node_action" {
        let node = e.text("node").map(node_name);
        return Ok(Action::Node(NodeAction { node, task: e.text("task"), reason: e.text("reason") }));
    }
    Ok(Action::Resource(ResourceAction {
        action: e.text("action"),
        resource: e.text("resource"),
        node: e.text("node"),
        source: e.text("source"),
        dest: e.text("dest"),
        role: e.text("role"),
        next_role: e.text("next-role"),
        reason: e.text("reason"),
        blocked: e.boolean("blocked")?,
    }))
}
