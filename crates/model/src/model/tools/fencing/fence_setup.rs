//! How fencing is configured: which devices can fence a node, in which order, and who wins a race.

use std::collections::BTreeSet;

use crate::model::tools::known_agents::{FenceSwitch, FenceTraits};
use crate::model::values::fixes::{Fix, FixReader, argv};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;

/// Whether a number or a time in Pacemaker's configuration is not zero.
pub fn is_nonzero(value: &str) -> bool {
    value.contains(|c: char| c.is_ascii_digit() && c != '0')
}

/// The fencing part of the configuration.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct FenceSetup {
    /// `stonith-enabled`.
    pub is_enabled: bool,
    /// Whether a lost node counts as reset by its watchdog after a time: diskless SBD.
    pub has_watchdog: bool,
    /// Whether the node with more resources is fenced later: `priority-fencing-delay`, and a resource with a priority.
    pub has_priority: bool,
    /// The devices.
    pub devices: Vec<FenceDevice>,
    /// The levels, lowest first.
    pub levels: Vec<FenceLevel>,
}

/// A fence device.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FenceDevice {
    /// Its resource.
    pub id: ResourceId,
    /// Its agent: `fence_ipmilan`.
    pub agent: Text,
    /// The nodes that it can fence; `None`: unknown, because Pacemaker asks the device.
    pub targets: Option<Vec<NodeName>>,
    /// The nodes that must not use it, as far as the configuration decides that.
    pub banned: Vec<NodeName>,
    /// Whether its target role is Stopped: then no node uses it.
    pub is_disabled: bool,
    /// Its fixed delay as configured; `None`: none.
    pub fixed_delay: Option<Text>,
    /// Whether it waits for a random time.
    pub has_random_delay: bool,
}

/// A fencing level: all its devices must succeed, else the next level is tried.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FenceLevel {
    /// Its node; `None`: those that match a pattern that hatui cannot read.
    pub target: Option<NodeName>,
    /// Its number, 1 to 9.
    pub index: u8,
    /// Its devices.
    pub devices: Vec<ResourceId>,
}

impl FenceLevel {
    /// The id by which a level names diskless SBD.
    pub const WATCHDOG: &str = "watchdog";
}

/// Whether a fence agent, with or without its class, only checks something. It succeeds for no node that is simply dead.
pub(in crate::model) fn switches_nothing(agent: &str) -> bool {
    FenceTraits::of(agent).switches == FenceSwitch::Nothing
}

impl FenceDevice {
    /// Whether a node may use it.
    pub fn serves(&self, user: &NodeName) -> bool {
        !self.is_disabled && !self.banned.contains(user)
    }

    /// Whether it does more than check something.
    pub(crate) fn switches(&self) -> bool {
        !switches_nothing(&self.agent)
    }

    /// Whether it is configured for a node; `None`: Pacemaker asks the device.
    pub(in crate::model) fn lists(&self, target: &NodeName) -> Option<bool> {
        Some(self.targets.as_ref()?.iter().any(|name| name.eq_ignore_ascii_case(target)))
    }
}

impl FenceSetup {
    /// The devices that the fencer of `user` lists for `target`; `None`: it asks a device.
    pub(in crate::model) fn devices_for(&self, user: &NodeName, target: &NodeName) -> Option<BTreeSet<ResourceId>> {
        let mut listed = BTreeSet::new();
        for device in self.devices.iter().filter(|device| device.serves(user)) {
            listed.extend(device.lists(target)?.then(|| device.id.clone()));
        }
        Some(listed)
    }

    /// The ways to fence a node: its levels, or each device alone without a number. A level with a missing device is none.
    pub fn fence_methods(&self, target: &NodeName) -> Vec<(Option<u8>, Vec<&FenceDevice>)> {
        let capable = || self.devices.iter().filter(|device| device.lists(target) != Some(false));
        let levels: Vec<_> = self.levels_of(target).collect();
        if levels.is_empty() {
            return capable().map(|device| (None, vec![device])).collect();
        }
        let devices = |level: &FenceLevel| {
            level.devices.iter().map(|id| capable().find(|device| device.id == *id)).collect::<Option<_>>()
        };
        levels.into_iter().filter_map(|level| Some((Some(level.index), devices(level)?))).collect()
    }

    /// The devices of those ways that switch something.
    pub fn switching_methods(&self, target: &NodeName) -> Vec<Vec<&FenceDevice>> {
        let methods = self.fence_methods(target).into_iter().map(|(_, devices)| devices);
        methods.filter(|devices| devices.iter().any(|device| device.switches())).collect()
    }

    /// The levels of a node that name a device that is missing, or that cannot fence it.
    pub fn broken_levels(&self, target: &NodeName) -> Vec<u8> {
        let (methods, levels) =
            (self.fence_methods(target), self.levels_of(target).filter(|level| !self.is_watchdog(level)));
        levels.map(|level| level.index).filter(|index| methods.iter().all(|(own, _)| *own != Some(*index))).collect()
    }

    pub(in crate::model) fn levels_of<'s>(&'s self, target: &'s NodeName) -> impl Iterator<Item = &'s FenceLevel> {
        self.levels.iter().filter(move |level| level.target.as_ref() == Some(target))
    }

    fn is_watchdog(&self, level: &FenceLevel) -> bool {
        self.has_watchdog && level.devices.iter().all(|id| id.as_str() == FenceLevel::WATCHDOG)
    }

    /// Whether Pacemaker waits for the watchdog of a node if no device fences it. With levels, one of them must name it.
    pub fn relies_on_watchdog(&self, target: &NodeName) -> bool {
        let mut levels = self.levels_of(target).peekable();
        self.has_watchdog && (levels.peek().is_none() || levels.any(|level| self.is_watchdog(level)))
    }

    /// The command that gives two nodes a [`Self::race_guard`]; `None`: they have one, or `one` has no device.
    pub fn race_fix(&self, [one, other]: [&NodeName; 2]) -> Option<String> {
        Some(self.race_repair([one, other])?.with_tools_only().render(FixReader::Shell))
    }

    pub(crate) fn race_repair(&self, [one, other]: [&NodeName; 2]) -> Option<Fix> {
        let methods = self.switching_methods(one);
        let device = methods.first()?.first().filter(|_| self.race_guard([one, other]).is_none())?;
        let command = argv!["crm_resource", "-r", device.id, "-p", "pcmk_delay_max", "-v", "15s"];
        Some(Fix::edit(argv!["stonith", "update", device.id, "pcmk_delay_max=15s"], command))
    }

    /// Whether `user` is configured to fence `target` with devices.
    pub fn can_fence(&self, user: &NodeName, target: &NodeName) -> bool {
        user != target
            && self.switching_methods(target).iter().any(|devices| devices.iter().all(|device| device.serves(user)))
    }

    /// What keeps two nodes that both have quorum from fencing each other at the same time; `None`: nothing.
    pub fn race_guard(&self, pair: [&NodeName; 2]) -> Option<&'static str> {
        let first = pair.map(|node| self.switching_methods(node).into_iter().next().unwrap_or_default());
        let [one, other] =
            first.each_ref().map(|devices| devices.iter().find_map(|device| device.fixed_delay.as_ref()));
        let guards = [
            (self.has_priority, "the node with more resources wins"),
            // One device can have a delay for each node: `a:0s;b:10s`.
            (one != other || one.is_some_and(|delay| delay.contains(':')), "a fixed delay selects the winner"),
            (first.iter().flatten().any(|device| device.has_random_delay), "a random delay selects the winner"),
        ];
        guards.into_iter().find(|(applies, _)| *applies).map(|(_, description)| description)
    }
}
