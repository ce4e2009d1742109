//! The lock of a run, as a repair holds it: from its first change until its end, but not while it only waits for a resync.
//!
//! The planner decides whether a repair may begin beside another mark (`provision/plan/lock.rs`). So a step arrives here only if the
//! mark of the last reading is no obstacle.

use crate::model::tools::run_mark::{EXISTS, NO_SUCH_ELEMENT, RunKind, RunMark};
use crate::provision::LockSite;
use crate::wire::{Argv, Exit};

/// Runs a command that writes the mark on the node with this index.
pub(super) trait MarkWriter {
    fn write(&self, node: usize, command: Argv) -> impl Future<Output = Exit> + Send;
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Holding {
    No,
    Yes,
    /// The write has failed, or its result is unknown. Only an urgent repair goes on.
    Perhaps,
    /// Someone has removed it, or has taken it over.
    Lost,
}

#[derive(Debug)]
pub(super) struct RepairLock {
    mark: RunMark,
    /// The name of this workstation in the ids of its marks.
    workstation: String,
    site: LockSite,
    holding: Holding,
}

impl RepairLock {
    pub(super) fn new(mark: RunMark, workstation: &str, site: LockSite) -> Self {
        Self { mark, workstation: workstation.to_owned(), site, holding: Holding::No }
    }

    /// Takes note of a new reading of the nodes.
    pub(super) fn see(&mut self, site: LockSite) {
        let has_own = site.mark.as_ref().is_some_and(|mark| mark.id == self.mark.id);
        if self.holding == Holding::Yes && site.node.is_some() && !has_own {
            self.holding = Holding::Lost;
        }
        self.site = site;
    }

    /// The error says why the repair must not go on.
    pub(super) async fn take(&mut self, writer: &impl MarkWriter) -> Result<(), String> {
        let is_urgent = self.mark.kind.is_some_and(RunKind::is_urgent);
        match self.holding {
            Holding::Yes => return Ok(()),
            Holding::Perhaps if is_urgent => return Ok(()),
            Holding::Perhaps => return Err("the lock of the run was not written".to_owned()),
            Holding::Lost => return Err("someone has removed the lock of this run, or has taken it over".to_owned()),
            Holding::No => {}
        }
        let Some(node) = self.site.node else { return Ok(()) };
        match self.site.mark.take_if(|mark| mark.is_repair()) {
            Some(dead) => drop(writer.write(node, RunMark::deletion(&dead.id)).await),
            // A drill or a rolling run needs its mark to be resumed, and that mark keeps other runs away too.
            None if self.site.mark.is_some() => return Ok(()),
            None => {}
        }

        let mut exit = writer.write(node, self.mark.creation()).await;
        if exit == Exit::Code(EXISTS) {
            writer.write(node, RunMark::sweep()).await;
            exit = writer.write(node, self.mark.creation()).await;
        }
        if exit == Exit::Code(EXISTS) {
            return Err("another run has begun; hatui status names it".to_owned());
        }
        self.holding = if exit.success() { Holding::Yes } else { Holding::Perhaps };
        if exit.success() || is_urgent {
            return Ok(());
        }
        Err(format!("the lock of the run cannot be written: {exit}"))
    }

    /// Whether the cluster may have a mark that is this workstation's to remove.
    pub(super) fn is_set(&self) -> bool {
        self.removable().is_some()
    }

    /// A hatui that was killed before its last write leaves its mark to the next one, which may have nothing else to do.
    fn removable(&self) -> Option<&RunMark> {
        match self.holding {
            Holding::Yes | Holding::Perhaps => Some(&self.mark),
            Holding::No | Holding::Lost => self.site.mark_of(&self.workstation),
        }
    }

    /// Returns whether the mark is gone.
    pub(super) async fn release(&mut self, writer: &impl MarkWriter) -> bool {
        let Some(mark) = self.removable() else { return true };
        let Some(node) = self.site.node else { return false };
        let exit = writer.write(node, RunMark::deletion(&mark.id)).await;
        let is_gone = matches!(exit, Exit::Code(0 | NO_SUCH_ELEMENT));
        if is_gone {
            self.holding = Holding::No;
            self.site.mark = None;
        }
        is_gone
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Mutex;

    use super::*;
    use crate::sim::machines::{HandMade, SimulatedMachines};
    use crate::wire::Stamp;

    const NOW: Stamp = Stamp::from_secs(1_800_000_000);

    struct Pair(Mutex<SimulatedMachines>);

    impl MarkWriter for Pair {
        fn write(&self, node: usize, command: Argv) -> impl Future<Output = Exit> + Send {
            core::future::ready(self.0.lock().unwrap().run(HandMade::NODES[node], &command, b"").0)
        }
    }

    impl Pair {
        fn new() -> Self {
            Self(Mutex::new(HandMade::default().build(NOW)))
        }

        fn has(&self, mark: &RunMark) -> bool {
            let (_, cib) = self.0.lock().unwrap().run(HandMade::NODES[1], &Argv::new("cibadmin").arg("-Q"), b"");
            String::from_utf8_lossy(&cib).contains(&mark.to_string())
        }
    }

    fn site(mark: Option<&RunMark>) -> LockSite {
        LockSite { node: Some(0), mark: mark.cloned(), ..LockSite::default() }
    }

    fn lock(kind: RunKind, id: &str, seen: Option<&RunMark>) -> RepairLock {
        RepairLock::new(RunMark::new(kind, id, "root@desk", NOW), id.split('-').next().unwrap(), site(seen))
    }

    #[tokio::test]
    async fn of_two_repairs_that_saw_no_lock_the_second_is_refused_and_leaves_the_first() {
        let pair = Pair::new();
        let (mut first, mut second) = (lock(RunKind::Token, "a-1", None), lock(RunKind::Disk, "b-1", None));
        assert_eq!(first.take(&pair).await, Ok(()));
        assert!(second.take(&pair).await.unwrap_err().contains("another run has begun"));
        assert!(second.release(&pair).await && pair.has(&first.mark));

        assert!(first.release(&pair).await && !pair.has(&first.mark));
        assert_eq!(second.take(&pair).await, Ok(()));
    }

    #[tokio::test]
    async fn mark_of_a_dead_repair_is_replaced_and_that_of_a_rolling_run_stays() {
        for (kind, stays) in [(RunKind::Token, false), (RunKind::Rolling, true)] {
            let pair = Pair::new();
            let earlier = RunMark::new(kind, "b-1", "root@laptop", NOW);
            pair.write(0, earlier.creation()).await;
            let mut disk = lock(RunKind::Disk, "a-2", Some(&earlier));
            assert_eq!(disk.take(&pair).await, Ok(()));
            assert_eq!((pair.has(&earlier), pair.has(&disk.mark)), (stays, !stays));
            assert!(disk.release(&pair).await);
            assert_eq!((pair.has(&earlier), pair.has(&disk.mark)), (stays, false));
        }
    }

    #[tokio::test]
    async fn run_without_steps_removes_only_the_dead_mark_of_its_workstation() {
        for (id, stays) in [("a-1", false), ("b-1", true)] {
            let pair = Pair::new();
            let earlier = RunMark::new(RunKind::Token, id, "root@desk", NOW);
            pair.write(0, earlier.creation()).await;
            lock(RunKind::Token, "a-2", Some(&earlier)).release(&pair).await;
            assert_eq!(pair.has(&earlier), stays);
        }
    }

    #[tokio::test]
    async fn repair_whose_lock_was_removed_makes_no_further_change() {
        let pair = Pair::new();
        let mut rebuild = lock(RunKind::Rebuild, "a-1", None);
        assert_eq!(rebuild.take(&pair).await, Ok(()));
        // A completion stops Pacemaker for a while.
        rebuild.see(LockSite::default());
        assert_eq!(rebuild.take(&pair).await, Ok(()));
        rebuild.see(site(None));
        assert!(rebuild.take(&pair).await.unwrap_err().contains("removed the lock"));
    }

    #[tokio::test]
    async fn lock_that_cannot_be_written_stops_only_a_repair_that_can_wait() {
        let pair = Pair::new();
        pair.0.lock().unwrap().cut_power(HandMade::NODES[0]);
        let mut token = lock(RunKind::Token, "a-1", None);
        for step in ["on the first node", "on the second one"] {
            assert!(token.take(&pair).await.is_err(), "{step}");
        }
        assert_eq!(lock(RunKind::Disk, "a-2", None).take(&pair).await, Ok(()));
    }
}
