//! What the overview needs room for. Its layout follows this shape, and never the state of the moment.
//!
//! While the cluster is not at rest, the shape only grows: a row that is gone keeps its room until the trouble is over.

use core::time::Duration;
use std::sync::Arc;

use super::{App, Pane, Row, Subject};
use crate::model::claim::Verdict;
use crate::model::{Cluster, Item, LinkRow, PacemakerStatus, ReplicaSet};
use crate::text::columns;
use crate::wire::Stamp;

/// Trouble is over once the cluster was at rest for this long. A recovery can pass through a healthy moment.
const REST: Duration = Duration::from_secs(5);

/// The columns beside the title of a finding: margins, sign and age.
const BESIDE_FINDING: usize = 12;

/// No screen shows more findings.
const MAX_FINDINGS: usize = 100;

/// How much room trouble has asked for, from the least.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub enum TroubleRoom {
    /// None: there is no trouble.
    #[default]
    None,
    /// Rows for findings.
    Findings,
    /// Also the whole width for the copies or the links.
    WideRows,
}

/// The rows of the panes, and their charts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct OverviewShape {
    /// The rows of the nodes.
    pub nodes: usize,
    /// The rows of the resources, as their branches are open.
    pub resources: usize,
    /// The rows of the replication, without resyncs.
    pub replication: usize,
    /// The rows of the votes and the links, without partitions.
    pub quorum: usize,
    /// The lines of the findings.
    pub findings: usize,
    /// Whether there is DRBD, which has a chart and can resync.
    pub has_volumes: bool,
    /// Whether the links have a chart.
    pub has_latency: bool,
    /// What trouble has asked for.
    pub trouble: TroubleRoom,
}

impl OverviewShape {
    fn of(app: &App) -> Self {
        let cluster = app.cluster();
        let state = cluster.state();
        let replication = app.unfiltered_rows(Pane::Replication);
        let has_votes = state.quorum.is_some() || state.is_partitioned();
        Self {
            nodes: state.nodes.len(),
            resources: app.unfiltered_rows(Pane::Resources).len(),
            replication: replication.iter().filter(|row| !matches!(row.subject, Subject::Sync(..))).count(),
            quorum: usize::from(has_votes) + state.links.len(),
            findings: finding_lines(cluster, &app.unfiltered_rows(Pane::Findings), app.screen().size.0.into()),
            has_volumes: !state.replicas.is_empty(),
            has_latency: state.links.iter().any(|link| !link.trail.is_empty()),
            trouble: trouble_room(app),
        }
    }

    /// The shape that has room for both.
    fn union(self, other: Self) -> Self {
        Self {
            nodes: self.nodes.max(other.nodes),
            resources: self.resources.max(other.resources),
            replication: self.replication.max(other.replication),
            quorum: self.quorum.max(other.quorum),
            findings: self.findings.max(other.findings),
            has_volumes: self.has_volumes || other.has_volumes,
            has_latency: self.has_latency || other.has_latency,
            trouble: self.trouble.max(other.trouble),
        }
    }
}

fn finding_lines(cluster: &Cluster, rows: &[Row], width: usize) -> usize {
    let mut lines = 0;
    for row in rows.iter().take(MAX_FINDINGS) {
        let Subject::Finding(key) = &row.subject else { continue };
        let Some(position) = cluster.findings().iter().position(|finding| finding.key == *key) else { continue };
        let group = row.open.and_then(|_| cluster.outline().group_of(position));
        let title = group.map_or_else(|| cluster.findings()[position].description(), |group| group.title.clone());
        lines += columns(&title).div_ceil(width.saturating_sub(BESIDE_FINDING).max(1));
    }
    lines
}

fn trouble_room(app: &App) -> TroubleRoom {
    let state = app.cluster().state();
    let is_sound = |replica: &ReplicaSet| replica.is_in_sync() && replica.suspended.is_empty();
    if app.cluster().verdict() == Verdict::Healthy {
        TroubleRoom::None
    } else if !state.replicas.iter().all(is_sound) || !state.links.iter().all(LinkRow::is_up) || state.is_partitioned()
    {
        TroubleRoom::WideRows
    } else if app.planned_downtime().is_some() {
        TroubleRoom::None
    } else {
        TroubleRoom::Findings
    }
}

/// What the overview remembers of earlier frames.
#[derive(Debug, Default)]
pub(super) struct ShapeMemory {
    shape: OverviewShape,
    /// When the cluster was last seen in trouble or in a move.
    unrest: Option<Stamp>,
    /// Until then, hatui is still starting, and a lack of data is no trouble to wait out.
    has_seen_rest: bool,
    status: Option<Arc<PacemakerStatus>>,
}

impl App {
    /// What the overview needs room for.
    pub fn overview_shape(&self) -> OverviewShape {
        let (now, memory) = (OverviewShape::of(self), &self.shape_memory);
        let has_rested = memory.unrest.is_none_or(|at| self.shown_at().since(at) >= REST);
        if has_rested && self.is_at_rest() { now } else { now.union(memory.shape) }
    }

    /// The top-level resources: of the cluster status, or of the last one. `None`: there never was a status.
    pub fn known_resources(&self) -> Option<&[Item]> {
        let status = self.cluster().state().status.as_ref().or(self.shape_memory.status.as_ref())?;
        Some(&status.resources)
    }

    /// The number of services among them.
    pub fn known_service_count(&self) -> usize {
        self.known_resources().unwrap_or_default().iter().filter(|item| item.has_clients()).count()
    }

    fn is_at_rest(&self) -> bool {
        let cluster = self.cluster();
        cluster.verdict() == Verdict::Healthy
            && cluster.moving_services().is_empty()
            && !self.session.actions.is_running()
    }

    pub(super) fn remember_shape(&mut self) {
        let (shape, is_at_rest, now) = (self.overview_shape(), self.is_at_rest(), self.shown_at());
        let status = self.cluster().state().status.clone();
        let memory = &mut self.shape_memory;
        memory.shape = shape;
        memory.has_seen_rest |= is_at_rest;
        if !is_at_rest && memory.has_seen_rest {
            memory.unrest = Some(now);
        }
        if status.is_some() {
            memory.status = status;
        }
    }
}
