//! Log lines and resource parameters. Both are read on demand.

use std::collections::BTreeMap;

use crate::model::values::ids::ResourceId;
use crate::model::values::state_macros::states;
use crate::model::values::text::Text;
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

/// What Pacemaker writes before and after the name of a resource within a longer word.
const PREFIXES: [&str; 4] = ["fail-count-", "last-failure-", "master-", "promotion-"];
const SUFFIXES: [&str; 11] = [
    "start",
    "stop",
    "monitor",
    "promote",
    "demote",
    "notify",
    "pre_notify",
    "post_notify",
    "migrate",
    "reload",
    "probe",
];

/// Whether a text names a resource, as a separate word or within one of Pacemaker's: `web_monitor_10000`, `fail-count-web`.
pub fn mentions(text: &str, name: &str) -> bool {
    let is_name_char = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
    text.match_indices(name).any(|(at, _)| {
        let before = text.get(..at).unwrap_or("");
        let after = text.get(at + name.len()..).unwrap_or("");
        let task = |task: &&str| after.strip_prefix('_').is_some_and(|rest| rest.starts_with(*task));
        (!before.ends_with(is_name_char) || PREFIXES.iter().any(|word| before.ends_with(*word)))
            && (!after.starts_with(is_name_char) || SUFFIXES.iter().any(task))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mentions_matches_resource_name_and_operation_keys() {
        for text in [
            "Result of monitor operation for web on n1: ok",
            "web_monitor_10000 on n1",
            "Initiating notify operation web_pre_notify_demote_0 locally",
            "Setting fail-count-web#monitor_10000[n1]: (unset) -> 1",
            "Actions: Promote    web:1         ( Unpromoted -> Promoted n1 )",
            "Filesystem(web) Couldn't find device",
            "status-1-master-web",
        ] {
            assert!(mentions(text, "web"), "{text}");
        }
        for text in ["web-fs_start_0 on n1", "my-web started", "web_2 started", "webserver", "fail-count-web-fs"] {
            assert!(!mentions(text, "web"), "{text}");
        }
    }
}
