//! Compares the tables of the nodes with the cluster status.
//!
//! The status can be seconds behind. So a difference counts only if the DC is idle afterwards, and a new status is still the same.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::model::cluster::tables::{ClusterTables, DifferenceKind, TableDifference, differences};
use crate::model::{Cluster, PacemakerStatus, QueryAnswer, ResourceId};
use crate::observe::setup::EquipmentReports;
use crate::observe::{is_denied, read_is_idle, read_status};
use crate::session::context::SessionContext;
use crate::session::effect::NodeJob;
use crate::session::runs::CommandResult;
use crate::situation::native;
use crate::wire::{Argv, RunId};

#[derive(Debug, Default)]
pub(super) struct TableCheck {
    /// The status before the tables were read.
    basis: Option<Arc<PacemakerStatus>>,
    suspected: Vec<TableDifference>,
    running: Option<(RunId, TableProof)>,
    /// Whether the tables must be read again soon.
    pub(super) is_outdated: bool,
}

#[derive(Debug, Clone, Copy)]
enum TableProof {
    IdleDc,
    SameStatus,
}

impl TableCheck {
    /// `basis`: the status before the reading, if it showed an idle cluster.
    pub(super) fn compare(
        &mut self,
        reports: &EquipmentReports,
        basis: Option<Arc<PacemakerStatus>>,
        context: &mut SessionContext,
    ) {
        let mut own = ClusterTables { nodes: BTreeMap::new(), ..context.cluster.tables().clone() };
        for (node, report) in reports {
            let tables = report.iter().map(|report| &report.equipment.tables).find(|own| !own.addresses.is_empty());
            own.nodes.extend(tables.map(|tables| (node.clone(), tables.clone())));
        }
        context.cluster.observe_answer(QueryAnswer::Tables(own.clone()));
        self.is_outdated = basis.is_none();
        let Some(basis) = basis.filter(|_| context.cluster.whole_cib().is_some()) else { return };

        self.suspected = differences(&basis, &context.cluster, context.now);
        own.differences.retain(|known| self.suspected.contains(known));
        if own.differences == self.suspected {
            own.is_compared = own.nodes.len() == reports.len();
        } else if let Some(dc) = basis.dc.name() {
            self.ask(native::controller_state(dc), TableProof::IdleDc, context);
        }
        context.cluster.observe_answer(QueryAnswer::Tables(own));
        self.basis = Some(basis);
    }

    fn ask(&mut self, command: Argv, proof: TableProof, context: &mut SessionContext) {
        let source = context.cluster.state().source.clone();
        self.running = source.map(|(node, _)| (context.run_query(node, NodeJob::Ask(command), super::TIMEOUT), proof));
    }

    pub(super) fn is_running(&self) -> bool {
        self.running.is_some()
    }

    /// Returns whether the command was one of these.
    pub(super) fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) -> bool {
        let Some((_, proof)) = self.running.take_if(|(own, _)| *own == run) else { return false };
        let is_still = match proof {
            // The sudo rules of earlier releases do not allow that question.
            TableProof::IdleDc => read_is_idle(&ended.stdout).unwrap_or_else(|| is_denied(&ended.stderr)),
            TableProof::SameStatus => read_status(&ended.stdout)
                .is_some_and(|status| self.suspected.iter().all(|one| self.still_holds(one, &status))),
        };
        let mut tables = context.cluster.tables().clone();
        match proof {
            _ if !is_still => {
                self.is_outdated = true;
                tables.is_compared = false;
            }
            TableProof::IdleDc => self.ask(native::status(), TableProof::SameStatus, context),
            TableProof::SameStatus => {
                tables.differences = core::mem::take(&mut self.suspected);
                tables.is_compared = true;
            }
        }
        context.cluster.observe_answer(QueryAnswer::Tables(tables));
        true
    }

    /// Drops what the cluster has changed since, and what a node can no longer confirm. Returns whether there was any.
    pub(super) fn drop_outdated(&mut self, cluster: &mut Cluster) -> bool {
        let known = cluster.tables();
        if known.differences.is_empty() && known.nodes.keys().all(|node| cluster.connected_view(node).is_some()) {
            return false;
        }
        let mut tables = known.clone();
        let before = tables.differences.len();
        let status = cluster.state().status.as_deref();
        tables.nodes.retain(|node, _| cluster.connected_view(node).is_some());
        tables.differences.retain(|one| {
            tables.nodes.contains_key(&one.node) && status.is_some_and(|status| self.still_holds(one, status))
        });
        let has_dropped = tables.differences.len() < before;
        tables.is_compared &= !has_dropped;
        cluster.observe_answer(QueryAnswer::Tables(tables));
        self.is_outdated |= has_dropped;
        has_dropped
    }

    fn still_holds(&self, difference: &TableDifference, status: &PacemakerStatus) -> bool {
        let Some(basis) = self.basis.as_deref() else { return false };
        let is_meant = |id: &ResourceId| {
            *id == difference.resource
                || matches!(&difference.kind, DifferenceKind::Apart { address, .. } if address == id)
        };
        let [before, now] = [basis, status].map(|own| own.primitives().filter(|part| is_meant(&part.id)));
        let [done_before, done_now] =
            [basis, status].map(|own| own.operations.iter().filter(|done| is_meant(&done.resource)));
        before.eq(now) && done_before.eq(done_now)
    }
}
