//! The mistakes that no agent refuses.

use core::net::IpAddr;

use super::agents::HeldThing;
use crate::model::values::fixes::Fix;
use crate::model::values::ids::{DrbdName, NodeName, ResourceId};
use crate::model::values::text::Text;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Hazard {
    AddressOfNode {
        resource: ResourceId,
        address: IpAddr,
        node: NodeName,
    },
    UnitOfNode {
        resource: ResourceId,
        unit: Text,
    },
    ClaimedTwice {
        resource: ResourceId,
        other: ResourceId,
        claim: HeldThing,
    },
    /// A file system for one node, in a clone on DRBD.
    ForcedClone {
        mount: ResourceId,
        fstype: Text,
        fix: Fix,
    },
    BackingDisk {
        mount: ResourceId,
        disk: Text,
        volume: DrbdName,
    },
    /// An application follows the promotion of a volume that nothing uses.
    UnusedVolume {
        application: ResourceId,
        clone: ResourceId,
    },
    /// A resource can run without the mount or volume group that has one of its paths.
    Untied {
        user: ResourceId,
        path: Text,
        provider: ResourceId,
        missing: MissingTie,
    },
    StopFailureIgnored {
        resource: ResourceId,
    },
    NoStartupFencing,
    Unsafe(UnsafeSetting),
    /// An edit takes a replicated mount from an application that has its data there.
    MountLost {
        application: ResourceId,
        directory: Text,
    },
    /// The same for an application that may have its data elsewhere.
    MountLeft {
        application: ResourceId,
        directory: Text,
    },
    /// An edit gives a replicated mount a label, a UUID or a link as its device.
    DeviceUnchecked {
        mount: ResourceId,
        device: Text,
    },
    /// An edit gives new values to an agent that cannot stop if they are wrong.
    StopValidates {
        resource: ResourceId,
        /// What the agent requires.
        requirement: Text,
    },
    /// An edit asks for two Primaries, and DRBD's file was not read.
    TwoPrimariesUnchecked {
        resource: ResourceId,
    },
    /// An edit clones a primitive whose agent may refuse that.
    CloneUnchecked {
        resource: ResourceId,
        unless: &'static str,
        fails_stop: bool,
    },
    /// An edit forces a clone of a device that may not be made for several nodes.
    CloneMayCorrupt {
        resource: ResourceId,
        unless: &'static str,
    },
}

/// A setting with which an agent runs, but no longer keeps a guarantee.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UnsafeSetting {
    pub resource: ResourceId,
    /// Such as `bmc has method=cycle`.
    pub setting: Text,
    pub harm: &'static str,
    pub fix: Fix,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MissingTie {
    /// A place in this group, behind the provider.
    PlaceIn(ResourceId),
    Order,
    Colocation,
}

/// What a server lacks, although it runs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Omission {
    /// A recurring monitor. A promotable resource needs one for each role.
    Monitor { server: ResourceId, is_promotable: bool },
    /// A monitor for the promoted role. Pacemaker runs one without that role only on the other instances.
    PromotedMonitor {
        server: ResourceId,
        /// In seconds. Pacemaker tells monitors apart by their intervals, so no other one has it.
        interval: u32,
        is_drbd: bool,
    },
    /// An order after the replicated mount beside which it runs.
    Order { server: ResourceId, mount: ResourceId, directory: Text, missing: MissingTie },
}

impl Omission {
    /// The interval and the timeout of a new monitor, in seconds. The timeout is the one that Pacemaker suggests for units.
    pub const MONITOR_INTERVAL: u32 = 30;
    pub const MONITOR_TIMEOUT: u32 = 100;
}
