//! The quorum of DRBD 9, as `calc_quorum` of its kernel module counts it.

use core::fmt;

use serde::Deserialize;

use super::replication::{SimDiskState, SimDrbd};

/// A value of `quorum` or `quorum-minimum-redundancy`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Deserialize)]
#[serde(try_from = "String")]
pub(crate) enum QuorumSize {
    #[default]
    Off,
    Majority,
    All,
    Copies(usize),
}

impl TryFrom<String> for QuorumSize {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        match text.as_str() {
            "off" => Ok(Self::Off),
            "majority" => Ok(Self::Majority),
            "all" => Ok(Self::All),
            number => {
                number.parse().map(Self::Copies).map_err(|_| format!("not off, majority, all or a number: {text}"))
            }
        }
    }
}

impl fmt::Display for QuorumSize {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Off => f.write_str("off"),
            Self::Majority => f.write_str("majority"),
            Self::All => f.write_str("all"),
            Self::Copies(number) => write!(f, "{number}"),
        }
    }
}

impl QuorumSize {
    const fn of(self, voters: usize) -> usize {
        match self {
            Self::Off => 0,
            Self::Majority => voters / 2 + 1,
            Self::All => voters,
            Self::Copies(number) => number,
        }
    }
}

/// Whether the quorum options of the scenario apply, in a node's file or in its kernel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum QuorumOptions {
    #[default]
    Configured,
    SwitchedOff,
}

impl SimDrbd {
    pub(crate) fn uses_quorum(&self, end: usize) -> bool {
        self.spec.quorum != QuorumSize::Off && self.copies[end].quorum_in_force == QuorumOptions::Configured
    }

    pub(crate) fn has_quorum(&self, end: usize) -> bool {
        self.has_quorum_without(end, &[])
    }

    /// Whether a copy has quorum after these peers have left it in order, which outdates them.
    pub(crate) fn has_quorum_without(&self, end: usize, leaving: &[usize]) -> bool {
        if !self.uses_quorum(end) {
            return true;
        }
        let staying = || self.seen_by(end).filter(|peer| !leaving.contains(peer)).chain([end]);
        let present = staying().count();
        let good = staying().filter(|copy| self.copies[*copy].data == SimDiskState::UpToDate).count();
        let all = self.copies.len();
        let absent_are_too_few = all - present < self.spec.quorum.of(all);
        // The absent copies lose their votes if none of them can be promoted.
        let are_harmless =
            self.unknown_to(end).all(|peer| absent_are_too_few && self.copies[end].peers[peer].is_outvoted);
        let voters = if are_harmless { present } else { all };
        present >= self.spec.quorum.of(voters) && good >= self.spec.quorum_minimum_redundancy.of(voters)
    }
}
