//! Log lines and resource parameters. Both are read on demand.

use std::collections::BTreeMap;

use crate::model::values::state_macros::states;
use crate::model::{ResourceId, Text};
use crate::wire::Stamp;

/// A message in a log.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LogLine {
    /// The time of the message.
    pub at: Stamp,
    /// The program; for a resource agent with the resource: `Filesystem(web-fs)`.
    pub program: Text,
    /// The level.
    pub level: LogLevel,
    /// The message.
    pub text: Text,
}

states! {
    /// The level of a message, as in syslog.
    LogLevel {
        /// Normal operation.
        Info = "info",
        /// A significant normal event.
        Notice = "notice",
        /// A possible problem.
        Warning = "warning",
        /// A failure.
        Error = "error",
        /// Critical, alert or emergency.
        Critical = "critical",
    }
}

impl LogLevel {
    /// The level for a syslog number from 0 (emergency) to 7 (debug).
    pub fn of(number: u8) -> Self {
        match number {
            0..=2 => Self::Critical,
            3 => Self::Error,
            4 => Self::Warning,
            5 => Self::Notice,
            _ => Self::Info,
        }
    }
}

/// The latest relevant log lines of a node.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct NodeLog {
    /// The lines, oldest first, by the clock of the node.
    pub lines: Vec<LogLine>,
    /// The logs without read permission: `pacemaker`, `corosync`, `kernel`.
    pub denied: Vec<Text>,
}

/// The parameters of each primitive, by name. The value of a secret is `None`.
pub type Parameters = BTreeMap<ResourceId, Vec<(Text, Option<Text>)>>;
