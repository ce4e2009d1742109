//! The recent warnings and errors in the logs of the nodes. They answer where no rule does.

use core::time::Duration;

use crate::model::tools::pacemaker::quotations::LoggedLine;
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::wire::{NodeKey, Stamp};

/// The lines of one program on one node that differ only in their numbers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LoggedError {
    pub program: Text,
    /// `false`: it is a warning.
    pub is_error: bool,
    /// The newest of the lines, without secrets.
    pub text: Text,
    /// The time of each line, oldest first, in seconds since 1970 by the clock of the node.
    pub epochs: Vec<u64>,
    /// The time from the newest line to the reading of the log.
    pub(crate) silence: Duration,
}

/// An error with its node, and its times by hatui's clock.
#[derive(Debug, Clone, Copy)]
pub struct NodeError<'a> {
    pub(crate) key: &'a NodeKey,
    pub node: &'a NodeName,
    pub logged: &'a LoggedError,
    pub first: Stamp,
    pub last: Stamp,
}

impl LoggedError {
    /// `pacemaker-based: error: Disabling CIB disk writes (3 times)`.
    pub fn quote(&self) -> String {
        self.line().quote()
    }

    pub(in crate::model) fn line(&self) -> LoggedLine {
        let times = if self.epochs.len() > 1 { format!(" ({} times)", self.epochs.len()) } else { String::new() };
        LoggedLine::of_daemon(&self.program, self.is_error, &format!("{}{times}", self.text))
    }

    /// The resource, if its agent has logged this.
    pub(crate) fn resource(&self) -> Option<ResourceId> {
        let (_, instance) = self.program.strip_suffix(')')?.split_once('(')?;
        Some(ResourceId::new(instance))
    }

    pub fn mentions(&self, name: &str) -> bool {
        crate::model::tools::logs::mentions(&self.program, name)
            || crate::model::tools::logs::mentions(&self.text, name)
    }
}
