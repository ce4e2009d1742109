//! The XML of `crm_mon`: `pacemaker-result` of Pacemaker 2.0.3 to 3.0, and the older root `crm_mon`.
//!
//! Every section and attribute is optional, since each is missing in some release or situation. A missing value is
//! `None`, never a default. `(null)` in legacy documents and empty booleans and numbers count as missing too. States are the
//! words of the tool, unchanged.
//! Only the data that hatui uses is parsed.

mod history;
mod nodes;
mod resources;
mod time;

use crate::ParseError;
use crate::xml::{self, Element, Fault, Text};

pub use history::{Failure, FenceEvent, Operation, ResourceHistory};
pub use nodes::PoorConnectivity;
pub use nodes::{Ban, Node, NodeAttribute};
pub use resources::Resource;
pub use time::Time;

pub(crate) use nodes::node;
pub(crate) use resources::resources;
pub(crate) use time::score;

/// A document of `crm_mon`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Document<'a> {
    /// The status of the tool; missing in legacy documents.
    pub status: Option<ToolStatus<'a>>,
    /// The cluster status. `None` without a summary, so that an empty document does not look like a cluster without
    /// nodes and resources; [`Document::status`] may contain the reason.
    body: Option<Status<'a>>,
    /// The number of resource instances in the summary.
    counted: Option<usize>,
    poor_connectivity: Option<Vec<PoorConnectivity<'a>>>,
}

impl<'a> Document<'a> {
    /// The cluster status, if the document has one and the tool did not fail.
    ///
    /// The exit code is not enough: `crm_mon` 2.1.5 returns 0 also for a CIB that it cannot read.
    pub fn cluster(&self) -> Option<&Status<'a>> {
        let failed = self.status.as_ref().is_some_and(ToolStatus::failed);
        self.body.as_ref().filter(|_| !failed)
    }

    pub fn poor_connectivity(&self) -> &[PoorConnectivity<'a>] {
        self.poor_connectivity.as_deref().unwrap_or_default()
    }

    /// How many resources the summary counts and the list lacks, as without `--inactive` or with `--group-by-node`.
    pub fn unlisted_resources(&self) -> usize {
        let listed = self.body.iter().flat_map(|status| &status.resources).flatten().map(instances).sum();
        self.counted.map_or(0, |counted| counted.saturating_sub(listed))
    }
}

fn instances(resource: &Resource<'_>) -> usize {
    usize::from(resource.element == "resource") + resource.members.iter().map(instances).sum::<usize>()
}

/// The status of a tool.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ToolStatus<'a> {
    /// Its exit code (`crm_exit_t`); 102: not connected.
    pub code: Option<i32>,
    /// The exit code in words.
    pub message: Option<Text<'a>>,
    /// Its errors; possible also with code 0.
    pub errors: Vec<Text<'a>>,
}

impl ToolStatus<'_> {
    pub(crate) fn failed(&self) -> bool {
        self.code.is_some_and(|code| code != 0)
    }
}

/// The status of a cluster, as one node reports it. `None`: the section is missing or empty.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Status<'a> {
    /// `current_dc`.
    pub current_dc: Option<Dc<'a>>,
    /// `last_change`.
    pub last_change: Option<LastChange<'a>>,
    /// `cluster_options`.
    pub cluster_options: Option<ClusterOptions<'a>>,
    /// `nodes`.
    pub nodes: Option<Vec<Node<'a>>>,
    /// `resources`, in the order of the CIB.
    pub resources: Option<Vec<Resource<'a>>>,
    /// `node_attributes`.
    pub node_attributes: Option<Vec<NodeAttribute<'a>>>,
    /// `node_history`: by node and resource.
    pub node_history: Option<Vec<ResourceHistory<'a>>>,
    /// `failures`.
    pub failures: Option<Vec<Failure<'a>>>,
    /// `fence_history`, newest first. Since 2.1.3 only printed on request.
    pub fence_history: Option<Vec<FenceEvent<'a>>>,
    /// `bans`: negative location scores.
    pub bans: Option<Vec<Ban<'a>>>,
}

/// `current_dc`: the designated controller (DC).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Dc<'a> {
    /// Whether there is one.
    pub present: Option<bool>,
    /// Its Pacemaker version; may be empty.
    pub version: Option<Text<'a>>,
    /// Its name.
    pub name: Option<Text<'a>>,
    /// Whether its partition has quorum.
    pub with_quorum: Option<bool>,
    /// Whether the nodes have different feature sets (2.1.5 and later).
    pub mixed_version: Option<bool>,
}

/// `last_change`: the last change of the CIB; any part may be empty.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LastChange<'a> {
    /// The time, by the clock and in the time zone of that node.
    pub time: Option<Time<'a>>,
    /// The user.
    pub user: Option<Text<'a>>,
    /// The program.
    pub client: Option<Text<'a>>,
    /// The node.
    pub origin: Option<Text<'a>>,
}

/// `cluster_options` (1.1.14 and later).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClusterOptions<'a> {
    /// Whether fencing is enabled: `fencing-enabled` (3.0.2 and later), else `stonith-enabled`.
    pub fencing_enabled: Option<bool>,
    /// Whether resources can run on any node by default.
    pub symmetric_cluster: Option<bool>,
    /// The policy of a partition without quorum: `stop`, `freeze`, `ignore`, `demote` or `fence` (`suicide` before 3.0).
    pub no_quorum_policy: Option<Text<'a>>,
    /// Whether the cluster is in maintenance mode.
    pub maintenance_mode: Option<bool>,
    /// Whether the cluster stops all resources (2.0.5 and later).
    pub stop_all_resources: Option<bool>,
}

/// Parses a document.
pub fn parse(document: &[u8]) -> Result<Document<'_>, ParseError> {
    xml::read("crm_mon", &["pacemaker-result", "crm_mon"], document, |root| {
        let summary = root.child("summary");
        let count = summary.and_then(|summary| summary.child("resources_configured")?.text("number"));
        Ok(Document {
            status: tool_status(root)?,
            body: summary.map(|e| status(root, e)).transpose()?,
            counted: count.and_then(|number| number.parse().ok()),
            poor_connectivity: root.child("node_attributes").and_then(nodes::poor_connectivity),
        })
    })
}

fn status<'a>(root: Element<'_, 'a>, summary: Element<'_, 'a>) -> Result<Status<'a>, Fault> {
    Ok(Status {
        current_dc: summary.child("current_dc").map(current_dc).transpose()?,
        last_change: summary.child("last_change").map(last_change),
        cluster_options: summary.child("cluster_options").map(cluster_options).transpose()?,
        nodes: root.section("nodes", "node", node)?,
        resources: root.child("resources").map(resources).transpose()?,
        node_attributes: root.child("node_attributes").map(nodes::attributes),
        node_history: root.child("node_history").map(history::resources).transpose()?,
        failures: root.section("failures", "failure", history::failure)?,
        fence_history: root.child("fence_history").map(|e| e.each("fence_event").map(history::fence_event).collect()),
        bans: root.section("bans", "ban", nodes::ban)?,
    })
}

/// Parses `status`, which all tools print.
pub(crate) fn tool_status<'a>(root: Element<'_, 'a>) -> Result<Option<ToolStatus<'a>>, Fault> {
    let Some(status) = root.child("status") else { return Ok(None) };
    let errors = status.each("errors").flat_map(|errors| errors.each("error")).map(Element::content).collect();
    Ok(Some(ToolStatus { code: status.number("code")?, message: status.text("message"), errors }))
}

fn current_dc<'a>(e: Element<'_, 'a>) -> Result<Dc<'a>, Fault> {
    Ok(Dc {
        present: e.boolean("present")?,
        version: e.text("version"),
        name: e.text("name"),
        with_quorum: e.boolean("with_quorum")?,
        mixed_version: e.boolean("mixed_version")?,
    })
}

fn last_change<'a>(e: Element<'_, 'a>) -> LastChange<'a> {
    LastChange { time: e.time("time"), user: e.text("user"), client: e.text("client"), origin: e.text("origin") }
}

fn cluster_options<'a>(e: Element<'_, 'a>) -> Result<ClusterOptions<'a>, Fault> {
    Ok(ClusterOptions {
        fencing_enabled: e.boolean("fencing-enabled")?.or(e.boolean("stonith-enabled")?),
        symmetric_cluster: e.boolean("symmetric-cluster")?,
        no_quorum_policy: e.text("no-quorum-policy"),
        maintenance_mode: e.boolean("maintenance-mode")?,
        stop_all_resources: e.boolean("stop-all-resources")?,
    })
}
