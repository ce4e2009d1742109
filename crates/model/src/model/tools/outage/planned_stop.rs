//! Tells a cluster that `cluster stop` has stopped from one that has crashed.

use crate::model::values::fixes::FixReader;
use crate::model::values::ids::CibVersion;
use crate::wire::{NodeKey, Stamp};

/// The last CIB of a node on which Pacemaker does not run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LastCib {
    pub(crate) version: CibVersion,
    pub(crate) has_stop_mark: bool,
    /// Its `cib-last-written`.
    pub(crate) written: Option<Stamp>,
}

/// Who reads the texts about a cluster.
#[derive(Debug, Clone, Copy, Default)]
pub struct Audience {
    /// How far local time is ahead of UTC, in seconds.
    pub utc_offset_s: i32,
    pub(crate) reader: FixReader,
}

impl Audience {
    /// `at 15:59`; for another day `on 2026-01-05 at 15:59`.
    pub(in crate::model) fn moment(self, at: Stamp, now: Stamp) -> Option<String> {
        let local = self.local_time(at);
        let (day, time) = local.split_once(' ')?;
        let minute = time.get(..5)?;
        Some(if self.local_time(now).starts_with(day) {
            format!("at {minute}")
        } else {
            format!("on {day} at {minute}")
        })
    }

    fn local_time(self, at: Stamp) -> String {
        Stamp::from_secs(at.secs().saturating_add_signed(self.utc_offset_s.into())).utc()
    }
}

/// A stop of the whole cluster by hatui.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlannedStop {
    /// The node with the newest CIB.
    pub(crate) source: NodeKey,
    /// `stopped by hatui at 15:59; O starts it`, or what is missing for that.
    pub(crate) description: String,
    /// Whether Corosync has stopped too.
    pub(crate) is_complete: bool,
}
