//! What the operator wants done on each node.

use core::time::Duration;

use crate::model::{NodeName, Remedy, own, states};
use crate::observe::read_milliseconds;
use crate::sequence::user_command::{self, UserCommand};
use crate::situation::gaps::GapTolerance;
use crate::syntax::split_command;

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

fn time_after(option: &str, word: Option<String>) -> Result<Duration, String> {
    let milliseconds = word.and_then(|word| read_milliseconds(&word)).filter(|time| *time > 0);
    milliseconds.map(Duration::from_millis).ok_or_else(|| format!("{option} needs a time, such as 30s or 2min"))
}

impl PatchOrder {
    pub const VERB: &str = "cluster rolling";

    /// The command with an option, for a fix.
    pub(crate) fn with(option: &str) -> Remedy {
        own!["cluster", "rolling", option]
    }

    /// Reads a line of the palette; `None`: it is another command.
    pub fn parse(line: &str) -> Option<Result<Self, String>> {
        let rest = line.trim().strip_prefix(Self::VERB).filter(|rest| rest.starts_with(' '))?;
        Some(
            split_command(rest)
                .map_err(|_| "one command expected, with closed quotes; for several, use `sh -c '…'`".to_owned())
                .and_then(Self::of_arguments),
        )
    }

    fn of_arguments(arguments: Vec<String>) -> Result<Self, String> {
        let (mut order, mut arguments) = (Self::default(), arguments.into_iter());
        let mut allowed = Vec::new();
        while let Some(word) = arguments.next() {
            match word.as_str() {
                "--" => order.command = arguments.by_ref().collect(),
                "--reboot" => {
                    let policy = arguments.next().and_then(|policy| RebootPolicy::named(&policy));
                    order.reboot = Some(policy.ok_or("--reboot needs never, if-needed or always")?);
                }
                "--allow" => allowed.push(GapTolerance::check_name(&arguments.next().unwrap_or_default())?),
                "--max-pause" => order.limits.pause = Some(time_after(&word, arguments.next())?),
                "--soak" => {
                    let time = arguments.next();
                    let is_none = time.as_deref() == Some("0");
                    order.limits.soak = Some(if is_none { Duration::ZERO } else { time_after(&word, time)? });
                }
                "--command-timeout" => order.limits.command_time = Some(time_after(&word, arguments.next())?),
                "--resume" => order.continuation = Continuation::Resume,
                "--retry" => order.continuation = Continuation::Retry,
                "--skip-command" => order.continuation = Continuation::SkipCommand,
                "--abandon" => order.continuation = Continuation::Abandon,
                option if option.starts_with('-') => return Err(format!("unknown option {option}")),
                node => order.nodes.push(NodeName::new(node)),
            }
        }
        order.limits.allowed = GapTolerance::of(allowed);
        order.check().map(|()| order)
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn options_end_before_the_command() {
        let order = PatchOrder::parse("cluster rolling a --reboot always -- sh -c 'x --resume'").unwrap().unwrap();
        assert_eq!(order.command.whole(), ["sh", "-c", "x --resume"]);
        assert_eq!((order.nodes.len(), order.reboot), (1, Some(RebootPolicy::Always)));
        assert!(PatchOrder::parse("cluster rolling --reboot if-needed --").unwrap().is_err());
        assert!(PatchOrder::parse("cluster rolling -- 'A=b apt-get upgrade'").unwrap().is_err());
        assert_eq!(PatchOrder::parse("cluster stop"), None);
    }
}
