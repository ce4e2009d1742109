//! The output of `crm_simulate`: the planned actions, and the cluster afterwards.
//!
//! Parsed are the XML of `--output-as=xml` (Pacemaker 2.1.0 to 3.0) and the text of earlier releases. The text contains
//! the plan, the scores and the steps, but not the state afterwards.
//!
//! An empty plan means that nothing would change; an unknown plan is `None`: see [`Simulation::plan`].

mod actions;
mod scores;
mod steps;
mod text;

use crate::ParseError;
use crate::crm_mon::{Node, Resource, ToolStatus, node, resources, tool_status};
use crate::xml::{self, Element, Fault};

pub use actions::{Action, ResourceAction};
pub use scores::NodeScore;
pub use steps::Step;

/// The name of the format in errors.
const FORMAT: &str = "crm_simulate";

/// One run of the tool.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Simulation<'a> {
    /// The status of the tool; XML only.
    pub status: Option<ToolStatus<'a>>,
    /// The scores of the nodes, in the order of the output; only with `--show-scores`.
    pub scores: Option<Vec<NodeScore<'a>>>,
    /// The planned actions; empty if nothing would change. See [`plan`](Self::plan).
    pub actions: Option<Vec<Action<'a>>>,
    /// The simulated steps, in order; only with `--simulate`.
    pub transition: Option<Vec<Step<'a>>>,
    /// The cluster afterwards; only with `--simulate`, XML only.
    pub revised: Option<ClusterStatus<'a>>,
    /// Unreadable lines of the plan, safe to show; text only.
    pub unread: Vec<String>,
}

/// `revised_cluster_status`, in the format of `crm_mon`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClusterStatus<'a> {
    /// `nodes`.
    pub nodes: Option<Vec<Node<'a>>>,
    /// `resources`, in the order of the CIB.
    pub resources: Option<Vec<Resource<'a>>>,
}

impl<'a> Simulation<'a> {
    /// The plan: empty if nothing would change; `None` if the tool failed or printed none.
    pub fn plan(&self) -> Option<&[Action<'a>]> {
        let failed = self.status.as_ref().is_some_and(ToolStatus::failed);
        self.actions.as_deref().filter(|_| !failed)
    }
}

/// Parses the output of one run: XML if it starts with `<`, otherwise text.
pub fn parse(output: &[u8]) -> Result<Simulation<'_>, ParseError> {
    if is_xml(output) { xml::read(FORMAT, &["pacemaker-result"], output, simulation) } else { text::read(output) }
}

fn is_xml(output: &[u8]) -> bool {
    let begin = output.trim_ascii_start();
    begin.starts_with(b"<") || begin.starts_with(b"\xef\xbb\xbf<")
}

/// Parses the XML of `--run`, which has no cluster afterwards: `revised` is the cluster before the plan, in which the nodes
/// of `--node-fail` are offline.
pub fn parse_with_initial_status(output: &[u8]) -> Result<Simulation<'_>, ParseError> {
    if !is_xml(output) {
        return text::read(output);
    }
    xml::read(FORMAT, &["pacemaker-result"], output, |root| {
        let mut status = root.child("cluster_status").map(cluster_status).transpose()?;
        let events = root.each("modifications").flat_map(|all| all.each("modify_node"));
        for event in events.filter(|event| event.text("action").as_deref() == Some("Failing")) {
            let nodes = status.iter_mut().flat_map(|status| status.nodes.iter_mut().flatten());
            for node in nodes.filter(|node| node.name == event.text("node")) {
                node.online = Some(false);
            }
        }
        Ok(Simulation { revised: status, ..simulation(root)? })
    })
}

fn simulation<'a>(root: Element<'_, 'a>) -> Result<Simulation<'a>, Fault> {
    Ok(Simulation {
        status: tool_status(root)?,
        scores: root.child("allocations").map(scores::scores).transpose()?,
        actions: root.child("actions").map(actions::actions).transpose()?,
        transition: root.child("transition").map(steps::steps).transpose()?,
        revised: root.child("revised_cluster_status").map(cluster_status).transpose()?,
        unread: Vec::new(),
    })
}

fn cluster_status<'a>(e: Element<'_, 'a>) -> Result<ClusterStatus<'a>, Fault> {
    let resources = e.child("resources").map(resources).transpose()?;
    Ok(ClusterStatus { nodes: e.section("nodes", "node", node)?, resources })
}
