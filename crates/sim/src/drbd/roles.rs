//! What is asked of one copy: up, down, Primary, Secondary, Outdated. The caller reports the change with `drbd_changed`.

use core::time::Duration;

use super::fence_peer::HandlerResult;
use super::replication::{SimConnectionState, SimCopy, SimDiskState};
use crate::pacemaker::status::Ix;
use crate::world::{SimEvent, World};

/// Why DRBD refuses something.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DrbdError {
    TwoPrimaries,
    NoGoodData,
    ConnectedOutdates,
    PeerNotOutdated,
    RefusedByPeer,
    HeldOpen,
    NeedsConnection,
    LowerThanOutdated,
    NoQuorum,
    Down,
}

impl DrbdError {
    pub(crate) const fn message(self) -> &'static str {
        match self {
            Self::TwoPrimaries => "State change failed: (-1) Multiple primaries not allowed by config",
            Self::NoGoodData => "State change failed: (-2) Need access to UpToDate data",
            Self::ConnectedOutdates => "State change failed: (-6) Refusing to be Outdated while Connected",
            Self::PeerNotOutdated => "State change failed: (-7) Refusing to be Primary while peer is not outdated",
            Self::RefusedByPeer => "State change failed: (-10) State change was refused by peer node",
            Self::HeldOpen => "State change failed: (-12) Device is held open by someone",
            Self::NeedsConnection => "State change failed: (-15) Need a connection to start verify or resync",
            Self::LowerThanOutdated => "State change failed: (-16) Disk state is lower than outdated",
            Self::NoQuorum => "State change failed: (-25) No quorum",
            Self::Down => "Failure: (158) Unknown resource",
        }
    }

    /// The exit code of `drbdadm`.
    pub(crate) const fn code(self) -> u8 {
        match self {
            Self::NoGoodData => 17,
            Self::LowerThanOutdated => 5,
            Self::Down => 10,
            // `drbdadm` then tries `drbdmeta`, which finds the device in use.
            Self::ConnectedOutdates => 20,
            _ => 11,
        }
    }
}

/// Who asks for a promotion.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Promotion {
    /// The agent, which has tried for this long. It alone waits for the fence handler.
    ByAgent(Duration),
    ByHand,
    Forced,
}

impl SimCopy {
    /// Forgets what only the kernel knows.
    fn unload(&mut self) {
        self.up = false;
        self.primary = false;
        self.is_mounted_by_hand = false;
        self.is_busy = false;
        self.fences_since = None;
        for peer in &mut self.peers {
            peer.connection = SimConnectionState::Connecting;
            peer.discards = false;
            peer.is_outvoted = false;
            peer.was_up_to_date = false;
        }
    }
}

impl World {
    /// `drbdadm adjust`: attaches the disk, puts the file in force, and connects.
    pub(crate) fn adjust(&mut self, index: usize, end: usize) {
        let disk = self.disk(index);
        let peers: Vec<usize> = disk.others(end).collect();
        let is_unsure = disk.has_handlers() && disk.unknown_to(end).next().is_some();
        let copy = &mut disk.copies[end];
        copy.quorum_in_force = copy.quorum_in_file;
        if copy.up {
            return self.connect(index, end, &peers);
        }
        copy.up = true;
        if copy.data >= SimDiskState::Consistent {
            copy.data = if is_unsure { SimDiskState::Consistent } else { SimDiskState::UpToDate };
        }
        self.soon(700, SimEvent::DrbdConnect(index));
    }

    /// `drbdadm down`.
    pub(crate) fn take_down(&mut self, index: usize, end: usize) -> Result<(), DrbdError> {
        let disk = self.disk(index);
        let peers: Vec<usize> = disk.others(end).collect();
        if disk.is_lenient() {
            disk.copies[end].primary = false;
            peers.iter().try_for_each(|peer| disk.negotiate_parting(end, *peer))?;
        } else if disk.copies[end].up {
            self.check_drbd_connection(index);
            self.demote(index, end)?;
            let lost = self.disks[index].lost;
            self.disconnect(index, end, &peers)?;
            self.disks[index].lost = lost;
            self.disks[index].write_metadata(end);
        }
        self.disks[index].copies[end].unload();
        self.soon(60, SimEvent::DrbdConnect(index));
        Ok(())
    }

    /// Updates the copies on a machine that lost its power.
    pub(crate) fn drbd_power_lost(&mut self, node: Ix) {
        for index in 0..self.disks.len() {
            let disk = self.disk(index);
            let Some(end) = disk.end(node) else { continue };
            let copy = &mut disk.copies[end];
            copy.crashed |= copy.primary;
            copy.unload();
        }
    }

    /// `drbdadm primary`, with the checks of `drbd_set_role` in their order.
    pub(crate) fn promote(&mut self, index: usize, end: usize, how: Promotion) -> Result<(), DrbdError> {
        // DRBD asks a Primary that it still counts as connected, and so notices its death.
        let disk = self.disk(index);
        if !disk.is_lenient() || disk.seen_by(end).any(|peer| !disk.copies[peer].up) {
            self.check_drbd_connection(index);
        }
        let disk = &self.disks[index];
        let copy = &disk.copies[end];
        if !copy.up {
            return Err(DrbdError::Down);
        }
        if copy.primary {
            return Ok(());
        }
        if disk.reaches_primary(end) || disk.is_cut_off(end) {
            return Err(DrbdError::TwoPrimaries);
        }
        let lacks_data = if disk.is_lenient() { copy.data != SimDiskState::UpToDate } else { !disk.has_good_data(end) };
        if lacks_data && how != Promotion::Forced {
            if copy.data != SimDiskState::Consistent {
                return Err(DrbdError::NoGoodData);
            }
            self.fence_for_promotion(index, end, how, DrbdError::NoGoodData)?;
        }
        let before = self.disks[index].copies[end].clone();
        let disk = &mut self.disks[index];
        if lacks_data {
            disk.copies[end].data = SimDiskState::UpToDate;
        }
        let skips_handler = lacks_data && disk.has_handlers() && !disk.is_84;
        if how == Promotion::Forced && (skips_handler || !disk.has_quorum(end)) {
            disk.outdate_absent_peers(end);
        }
        if !disk.has_quorum(end) {
            disk.copies[end] = before;
            return Err(DrbdError::NoQuorum);
        }
        if disk.has_handlers() && disk.unknown_to(end).next().is_some() {
            // The handler still sees the disk as it was.
            let data = core::mem::replace(&mut disk.copies[end].data, before.data);
            self.fence_for_promotion(index, end, how, DrbdError::PeerNotOutdated)?;
            self.disks[index].copies[end].data = data;
        }
        let disk = &mut self.disks[index];
        disk.copies[end].primary = true;
        if lacks_data {
            disk.declare_newest(end);
        } else if disk.is_lenient() && !disk.has_connection() {
            disk.start_generation(end);
        }
        Ok(())
    }

    fn fence_for_promotion(
        &mut self,
        index: usize,
        end: usize,
        how: Promotion,
        failure: DrbdError,
    ) -> Result<(), DrbdError> {
        let waited = if let Promotion::ByAgent(waited) = how { waited } else { Duration::MAX };
        match self.fence_peers(index, end, waited) {
            HandlerResult::Waits => Err(DrbdError::PeerNotOutdated),
            HandlerResult::Failed if how != Promotion::Forced => Err(failure),
            HandlerResult::Failed | HandlerResult::PeersExcluded => {
                self.disks[index].outdate_absent_peers(end);
                Ok(())
            }
        }
    }

    /// `drbdadm secondary`.
    pub(crate) fn demote(&mut self, index: usize, end: usize) -> Result<(), DrbdError> {
        if self.disks[index].copies[end].primary && self.is_mounted(index, end) {
            return Err(DrbdError::HeldOpen);
        }
        self.disk(index).copies[end].primary = false;
        Ok(())
    }

    /// `drbdadm outdate`, which writes to the metadata of a copy that is down.
    pub(crate) fn outdate(&mut self, index: usize, end: usize) -> Result<(), DrbdError> {
        let disk = &mut self.disks[index];
        let is_held = disk.reaches_primary(end) || (disk.is_84 && disk.has_connection());
        let copy = &mut disk.copies[end];
        match copy.data {
            SimDiskState::Inconsistent => Err(DrbdError::LowerThanOutdated),
            _ if copy.primary => Err(DrbdError::NoGoodData),
            SimDiskState::UpToDate if is_held => Err(DrbdError::ConnectedOutdates),
            _ => {
                copy.outdate();
                Ok(())
            }
        }
    }
}
