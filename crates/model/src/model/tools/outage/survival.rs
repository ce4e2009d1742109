//! The record that `cluster survive` leaves in a cluster option, until `cluster start` has undone all of it, and the smaller
//! one of a start without some nodes.

use core::fmt;
use std::collections::{BTreeMap, BTreeSet};

use super::stored::{FORCED_MARK, HELD};
use crate::model::tools::pacemaker::config::LeftoverKind;
use crate::model::values::ids::{CibVersion, DrbdName, NodeName};
use crate::model::values::units::joined;
use crate::wire::Stamp;

/// The cluster option with the record.
pub const SURVIVAL_OPTION: &str = "hatui-survived";

/// The cluster option with the [`DisabledUnits`] of a start without some nodes. Such a start forces nothing, so it is no survival.
pub const BOOT_OPTION: &str = "hatui-boot-off";

/// Follows a quorum option that `survive` has turned off in a DRBD resource file, before its old value.
pub const SUSPENDED_MARK: &str = "# hatui-survive: was";

/// The minutes from 1970 to 2026. No counter that people raise is that high.
const FIRST_MINUTE: u64 = 29_453_760;

/// The units that start Corosync at boot, and so must all be disabled to keep a node out.
const STACK_UNITS: [&str; 3] = ["corosync", "corosync-qdevice", "pacemaker"];

/// Some of these units.
pub type StackUnits = BTreeSet<&'static str>;

/// `None`: it is none of these units. Names come from the nodes and go to `systemctl`, so no other one is kept.
pub(crate) fn stack_unit(name: &str) -> Option<&'static str> {
    STACK_UNITS.into_iter().find(|unit| *unit == name)
}

/// The units that hatui has disabled at boot, by their nodes.
pub type DisabledUnits = BTreeMap<NodeName, StackUnits>;

/// Reads `NODE:UNIT,NODE:UNIT`.
pub(crate) fn parse_disabled_units(list: &str) -> DisabledUnits {
    let mut disabled = DisabledUnits::new();
    for (node, unit) in list.split(',').filter_map(|item| item.rsplit_once(':')) {
        if let Some(unit) = stack_unit(unit) {
            disabled.entry(NodeName::new(node)).or_default().insert(unit);
        }
    }
    disabled
}

/// Writes `NODE:UNIT,NODE:UNIT`.
pub fn format_disabled_units(disabled: &DisabledUnits) -> String {
    let mut items = Vec::new();
    for (node, units) in disabled {
        items.extend(units.iter().map(|unit| format!("{node}:{unit}")));
    }
    items.join(",")
}

/// Who survived, when, and what was forced. Later releases may add keys, which this one passes over.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Survival {
    pub at: Option<Stamp>,
    pub nodes: BTreeSet<NodeName>,
    pub dead: BTreeSet<NodeName>,
    /// The volumes that only the survivors may promote, with what was known of their copy.
    pub copies: BTreeMap<DrbdName, CopyAge>,
    /// The volumes whose DRBD quorum is off in the files of the survivors.
    pub without_quorum: BTreeSet<DrbdName>,
    pub disabled_units: DisabledUnits,
}

/// What is known of a copy, compared with those that cannot be read. The worst is the greatest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum CopyAge {
    Current,
    PossiblyOld,
    Old,
}

impl CopyAge {
    pub fn description(self) -> &'static str {
        match self {
            Self::Current => "current",
            Self::PossiblyOld => "possibly old",
            Self::Old => "OLD",
        }
    }

    fn key(self) -> &'static str {
        match self {
            Self::Current => "current",
            Self::PossiblyOld => "possibly-old",
            Self::Old => "old",
        }
    }

    fn parse(key: &str) -> Self {
        [Self::Current, Self::Old].into_iter().find(|age| age.key() == key).unwrap_or(Self::PossiblyOld)
    }
}

impl Survival {
    /// Reads the value of the option.
    pub fn parse(value: &str) -> Self {
        let mut survival = Self::default();
        for (key, list) in value.split_whitespace().filter_map(|pair| pair.split_once('=')) {
            let items = list.split(',').filter(|item| !item.is_empty());
            match key {
                "at" => survival.at = list.parse::<u32>().ok().map(|seconds| Stamp::from_secs(seconds.into())),
                "nodes" => survival.nodes = items.map(NodeName::new).collect(),
                "dead" => survival.dead = items.map(NodeName::new).collect(),
                "copies" => {
                    let pairs = items.filter_map(|item| item.rsplit_once(':'));
                    survival.copies = pairs.map(|(name, age)| (DrbdName::new(name), CopyAge::parse(age))).collect();
                }
                "drbd-quorum-off" => survival.without_quorum = items.map(DrbdName::new).collect(),
                "boot-off" => survival.disabled_units = parse_disabled_units(list),
                _ => {}
            }
        }
        survival
    }

    /// What release 0.2.0 has left, which wrote no record: a raised `admin_epoch`, and its rule in the constraint of DRBD's fence
    /// handler. `allowed`: the nodes that the rule lets promote. An unknown `admin_epoch` counts as raised.
    pub(crate) fn unrecorded(admin_epoch: Option<u64>, rule_id: &str, allowed: BTreeSet<NodeName>) -> Option<Self> {
        let is_forced = LeftoverKind::of(rule_id) == Some(LeftoverKind::DrbdHandler) && rule_id.ends_with(FORCED_MARK);
        let has_survivor = allowed.iter().any(|node| node.as_str() != HELD);
        let at = match admin_epoch {
            Some(admin_epoch) => Some(CibVersion { admin_epoch, epoch: 0, num_updates: 0 }.raised_at()?),
            None => None,
        };
        (is_forced && has_survivor).then(|| Self { at, nodes: allowed, ..Self::default() })
    }

    /// Who and when: `ha-node-1 survived without ha-node-2 at 2026-12-27 03:00:00Z`.
    pub fn summary(&self) -> String {
        let who = if self.nodes.is_empty() { "a node".to_owned() } else { joined(&self.nodes, ", ") };
        let without = if self.dead.is_empty() { "the others".to_owned() } else { joined(&self.dead, ", ") };
        let when = self.at.map_or_else(String::new, |at| format!(" at {}", at.utc()));
        format!("{who} survived without {without}{when}")
    }
}

impl fmt::Display for Survival {
    /// The value of the option.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(at) = self.at {
            write!(f, "at={} ", at.secs())?;
        }
        write!(f, "nodes={} dead={}", joined(&self.nodes, ","), joined(&self.dead, ","))?;
        if !self.copies.is_empty() {
            let copies = self.copies.iter().map(|(name, age)| format!("{name}:{}", age.key()));
            write!(f, " copies={}", joined(copies, ","))?;
        }
        if !self.without_quorum.is_empty() {
            write!(f, " drbd-quorum-off={}", joined(&self.without_quorum, ","))?;
        }
        if !self.disabled_units.is_empty() {
            write!(f, " boot-off={}", format_disabled_units(&self.disabled_units))?;
        }
        Ok(())
    }
}

impl CibVersion {
    /// When hatui let this CIB outrank those of absent nodes: it sets `admin_epoch` to the minutes since 1970.
    pub fn raised_at(self) -> Option<Stamp> {
        (FIRST_MINUTE..2 * FIRST_MINUTE).contains(&self.admin_epoch).then(|| Stamp::from_secs(self.admin_epoch * 60))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn record_is_read_as_written_and_later_keys_are_passed_over() {
        let value = "at=1798340400 nodes=a,b dead=c copies=db:current,store:old drbd-quorum-off=store \
                     boot-off=a:corosync,a:pacemaker,b:pacemaker";
        assert_eq!(Survival::parse("boot-off=a:ssh,a:--now").disabled_units, BTreeMap::new());
        assert_eq!(Survival::parse(&format!("{value} later=1")).to_string(), value);
        assert_eq!(Survival::parse("copies=store:later").copies[&DrbdName::new("store")], CopyAge::PossiblyOld);
        assert_eq!(Survival::parse("at=99999999999999999999").summary(), "a node survived without the others");
    }
}
