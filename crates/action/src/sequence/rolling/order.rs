//! What the operator wants done on each node.

use core::time::Duration;

use crate::model::{NodeName, Remedy, own, states};
use crate::sequence::user_command::{self, UserCommand};
use crate::situation::gaps::GapTolerance;

states! {
    /// When a node is rebooted after the command.
    RebootPolicy {
        /// Never.
        Never = "never",
        /// If its packages ask for it, or it has a newer kernel.
        IfNeeded = "if-needed",
        /// Always.
        Always = "always",
    }
}

/// How an order relates to an earlier run that has not ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Continuation {
    /// There must be none.
    #[default]
    New,
    Resume,
    /// Resume, and run the command again where it has failed.
    Retry,
    /// Resume, and take its work as done where it has failed.
    SkipCommand,
    /// Delete its records.
    Abandon,
}

/// A rolling maintenance with its work.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct PatchOrder {
    /// Empty: all full members.
    pub nodes: Vec<NodeName>,
    /// `None`: as in the earlier run, or else never.
    pub reboot: Option<RebootPolicy>,
    /// Empty: as in the earlier run, or else none.
    pub command: UserCommand,
    pub continuation: Continuation,
    pub limits: PatchLimits,
}

/// What holds for one call of hatui. Only the soak time is stored with the run.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct PatchLimits {
    /// How long the run waits for the command on one node.
    pub command_time: Option<Duration>,
    /// The longest downtime of a service in the turn of one node.
    pub pause: Option<Duration>,
    /// How long the resources must work on the finished nodes, before the next turn; `None`: by their monitors.
    pub soak: Option<Duration>,
    /// The gaps that the operator has named.
    pub allowed: GapTolerance,
}

impl PatchOrder {
    pub const VERB: &str = "cluster rolling";

    /// The command with an option, for a fix.
    pub(crate) fn with(option: &str) -> Remedy {
        own!["cluster", "rolling", option]
    }

    /// Fails if the parts of the order do not fit together.
    pub fn check(&self) -> Result<(), String> {
        user_command::check(self.command.whole())?;
        let verb =
            self.command.whole().iter().filter_map(|word| word.rsplit('/').next()).find(|word| *word != "systemctl");
        if matches!(verb, Some("reboot" | "shutdown" | "poweroff")) {
            return Err("such a command leaves no exit code: use --reboot always in its place".to_owned());
        }
        match self.continuation {
            Continuation::New if self.command.is_empty() && self.reboot != Some(RebootPolicy::Always) => {
                Err("no command: name one after --, or use --reboot always".to_owned())
            }
            Continuation::New => Ok(()),
            _ if !self.nodes.is_empty() => Err("a run that has begun keeps its nodes: name none".to_owned()),
            _ => Ok(()),
        }
    }

    pub fn reboot_policy(&self) -> RebootPolicy {
        self.reboot.unwrap_or(RebootPolicy::Never)
    }

    /// The command as typed in a shell; `None`: there is none.
    pub fn command_line(&self) -> Option<String> {
        (!self.command.is_empty()).then(|| self.command.to_string())
    }
}
