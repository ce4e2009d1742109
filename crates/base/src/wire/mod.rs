//! The types that all layers share: node keys, commands, their output, and timestamps.
//!
//! Imports no other layer.

mod argv;
mod checksum;
mod error;
mod host;
mod stamp;
mod stepwise;
mod sudo;

use core::fmt;
use std::sync::Arc;

pub use argv::Argv;
pub use argv::shell_word;
pub use checksum::sha256_hex;
pub use error::{TransportError, UNKNOWN_HOST_KEY};
pub use host::without_domain;
pub use stamp::{Stamp, civil};
pub use stepwise::Stepwise;
pub use sudo::SudoRefusal;

/// The address of a node: the host as given by the user, `clusters.toml` or the cluster's node list.
///
/// Not the cluster's own name of the node, which `crm_node -n` prints and the model's `NodeName` holds.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeKey(Arc<str>);

impl NodeKey {
    /// The key of the host `host`.
    pub fn new(host: &str) -> Self {
        Self(Arc::from(host))
    }

    /// The host, as given.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for NodeKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.0)
    }
}

impl fmt::Debug for NodeKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}", &*self.0)
    }
}

/// The id of one run of a command on a node, unique in a session.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RunId(pub u64);

/// A piece of output of a run, or its end.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Output {
    /// Bytes from standard output, split at any place.
    Stdout(Vec<u8>),
    /// Bytes from standard error, split at any place.
    Stderr(Vec<u8>),
    /// The end; nothing follows.
    Exit(Exit),
}

/// How a run ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Exit {
    /// The program exited with this code, 0 to 255.
    Code(u8),
    /// The program was killed or the connection was lost; over ssh the two look the same.
    Lost,
    /// The program was not started, with the reason.
    NotStarted(TransportError),
    /// The program exceeded its timeout.
    TimedOut,
    /// hatui cancelled the run.
    Cancelled,
}

impl Exit {
    /// Whether the exit code is 0.
    pub fn success(&self) -> bool {
        matches!(self, Self::Code(0))
    }
}

impl fmt::Display for Exit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Code(code) => write!(f, "exit {code}"),
            Self::Lost => f.write_str("killed or connection lost"),
            Self::NotStarted(why) => write!(f, "not started: {why}"),
            Self::TimedOut => f.write_str("timed out"),
            Self::Cancelled => f.write_str("cancelled"),
        }
    }
}
