//! Whether a repair may begin beside the lock of another run, and where its own lock goes (`model/tools/run_mark.rs`).

use super::{Level, Planner, Step};
use crate::inventory::{Inventory, is_default_cluster, leader};
use crate::model::tools::run_mark::{RUN_MARK, RunKind, RunMark};
use crate::{Facts, Job, MachineId};

/// What comes before the id of a run in the confirmation that it has stopped or died.
pub const BESIDE_RUN: &str = "beside-run:";

/// The lock of a cluster, as its nodes have reported it.
#[derive(Debug, Clone, Default)]
pub struct LockSite {
    /// The index of a node on which Pacemaker runs for this cluster; `None`: no lock can be written.
    pub node: Option<usize>,
    pub mark: Option<RunMark>,
    /// The option `cluster-name`; empty: unknown.
    pub cluster: String,
}

impl LockSite {
    fn of(inventory: &Inventory<'_>, facts: &Facts) -> Self {
        // A new machine can run the cluster that came with its packages.
        let is_stock = |index: usize| {
            inventory.node(index).and_then(|node| node.corosync.as_ref()).is_some_and(is_default_cluster)
        };
        let read = facts.nodes.iter().enumerate().filter_map(|(index, node)| Some((index, node.read()?)));
        let node = match inventory.cib_source() {
            Some(MachineId::Node(index)) if facts.nodes[index].read().is_some_and(|node| !node.online.is_empty()) => {
                Some(index)
            }
            _ => leader(read.filter(|(index, _)| !is_stock(*index))),
        };
        let cib = node.and_then(|index| inventory.node(index)).map_or(inventory.cib(), |node| &node.cib).root();
        let option = |name: &str| cib?.option(name);
        Self {
            node,
            mark: option(RUN_MARK).map(RunMark::parse),
            cluster: option("cluster-name").unwrap_or_default().to_owned(),
        }
    }

    /// The mark of a repair that the workstation with this name has begun.
    pub fn mark_of(&self, workstation: &str) -> Option<&RunMark> {
        let is_own = |mark: &&RunMark| mark.id.split_once('-').is_some_and(|(name, _)| name == workstation);
        self.mark.as_ref().filter(|mark| mark.is_repair()).filter(is_own)
    }
}

impl Facts {
    pub fn lock_site(&self) -> LockSite {
        LockSite::of(&Inventory::of(self), self)
    }
}

impl Step {
    /// Whether it is more than a wait.
    pub fn is_change(&self) -> bool {
        !matches!(self.job, Job::Await(..) | Job::Connect)
    }
}

/// Refuses a repair beside another run. An urgent one needs only the operator's word that this run does no more work.
pub(super) fn check(planner: &mut Planner<'_>, kind: RunKind) {
    let (site, request) = (LockSite::of(planner.inventory, planner.facts), planner.request);
    let Some(mark) = &site.mark else { return };
    // A workstation runs one repair at a time, so its mark is that of this run, or of a dead one.
    if request.workstation.as_ref().is_some_and(|workstation| site.mark_of(&workstation.lock_name).is_some()) {
        return;
    }
    // Nobody can remove a lock while Pacemaker is stopped, as an interrupted completion can leave it.
    if mark.is_repair() && site.node.is_none() {
        return;
    }

    let what = mark.describe(None);
    if !kind.is_urgent() {
        return planner.check(Level::Refused, None, what, mark.way_on().to_string());
    }
    if request.beside_run.as_deref() == Some(mark.id.as_str()) {
        return planner.check(Level::Note, None, format!("{what}; you have stated that it does no more work"), "");
    }
    let wait = if mark.has_stopped { "to repair beside it" } else { "wait for its end; if its hatui has died" };
    planner.demand_confirmation(None, what, format!("{wait}, add --confirm {BESIDE_RUN}{}", mark.id));
}
