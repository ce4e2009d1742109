//! The states of a DRBD copy, as the types of the model.

use crate::DrbdCopy;
use crate::model::{ConnectionState, DiskState};

impl DrbdCopy {
    /// The state of its disk; `None`: it is down.
    pub(crate) fn disk_state(&self) -> Option<DiskState> {
        self.is_up().then(|| self.disk.as_str().into())
    }

    /// Whether DRBD takes it for complete and current. It can be wrong while a peer is away.
    pub(crate) fn is_up_to_date(&self) -> bool {
        self.disk_state() == Some(DiskState::UpToDate)
    }

    /// Whether it lacks a part of the data.
    pub(crate) fn is_inconsistent(&self) -> bool {
        self.disk_state() == Some(DiskState::Inconsistent)
    }

    /// Whether it has stopped trying to connect.
    pub(crate) fn is_standalone(&self) -> bool {
        ConnectionState::from(self.connection.as_str()) == ConnectionState::StandAlone
    }

    /// The state of its disk, for a message.
    pub(crate) fn disk_word(&self) -> &str {
        if self.is_up() { &self.disk } else { "down" }
    }
}
