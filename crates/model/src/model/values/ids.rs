//! Types for names and ids, so that they cannot be mixed up.

use core::fmt;

use serde::Serialize;

use super::text::Text;

macro_rules! name {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
        #[serde(transparent)]
        pub struct $name(Text);

        impl $name {
            /// Cleans a name.
            pub fn new(raw: &str) -> Self {
                Self(Text::new(raw))
            }

            /// The name as text.
            pub fn as_str(&self) -> &str {
                self.0.as_str()
            }
        }

        impl core::ops::Deref for $name {
            type Target = str;

            fn deref(&self) -> &str {
                self.as_str()
            }
        }

        impl AsRef<str> for $name {
            fn as_ref(&self) -> &str {
                self.as_str()
            }
        }

        impl From<&str> for $name {
            fn from(raw: &str) -> Self {
                Self::new(raw)
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.pad(self.0.as_str())
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, "{:?}", self.0)
            }
        }
    };
}

name! {
    /// A cluster node name, as `crm_node -n` and `crm_mon` show it.
    NodeName
}
name! {
    /// The id of a Pacemaker resource, group, clone or bundle. Instances of an anonymous clone share one id.
    ResourceId
}
name! {
    /// The name of a DRBD resource.
    DrbdName
}

impl DrbdName {
    /// What `drbdadm` takes this name for, if not for one resource.
    pub fn other_meaning(name: &str) -> Option<&'static str> {
        if name == "all" {
            Some("drbdadm reads it as all resources of the node")
        } else if name.strip_prefix("minor-").is_some_and(|number| number.parse::<u32>().is_ok()) {
            Some("drbdadm reads it as the device with that minor number")
        } else {
            name.starts_with('-').then_some("drbdadm reads it as an option")
        }
    }
}

name! {
    /// A ring id of Corosync (`1.4b`): equal on all nodes of a partition, different in other partitions.
    RingId
}

/// A Corosync node id (`nodeid`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct NodeId(pub u32);

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

/// The version of a CIB. It is equal on all nodes of a partition, apart from updates in transit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct CibVersion {
    /// Changed only by administrators, to restore a configuration.
    pub admin_epoch: u64,
    /// Increases with each change of the configuration.
    pub epoch: u64,
    /// Increases with each change of the status; 0 after each change of `epoch`.
    pub num_updates: u64,
}

impl CibVersion {
    /// The version of the configuration alone: `admin_epoch` and `epoch`.
    pub fn epochs(self) -> (u64, u64) {
        (self.admin_epoch, self.epoch)
    }
}

impl fmt::Display for CibVersion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}.{}", self.admin_epoch, self.epoch, self.num_updates)
    }
}

/// A count that can be `INFINITY` (1000000 in Pacemaker).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Count {
    /// A finite count.
    Of(u32),
    /// `INFINITY`.
    Infinity,
}

impl Count {
    /// Pacemaker's number for `INFINITY`.
    pub const INFINITY: u64 = 1_000_000;

    /// Converts a number from Pacemaker.
    pub fn new(number: u64) -> Self {
        match u32::try_from(number) {
            Ok(small) if number < Self::INFINITY => Self::Of(small),
            _ => Self::Infinity,
        }
    }
}

impl fmt::Display for Count {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Of(number) => fmt::Display::fmt(number, f),
            Self::Infinity => f.pad("INFINITY"),
        }
    }
}
