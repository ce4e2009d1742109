//! A daemon that exits after its start. `systemctl start` has succeeded by then.

use core::fmt;
use core::time::Duration;
use std::collections::BTreeMap;

use super::super::expect::{Expect, ExpectResult};
use super::super::plan::ActionStep;
use super::super::stack_state::StackState;
use crate::model::{NodeName, Text};
use crate::situation::Situation;
use crate::wire::{Argv, Stamp};

/// How long a slow node may take to report a daemon that has just started.
const REPORT_DELAY: Duration = Duration::from_secs(30);

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ExitedDaemon {
    unit: &'static str,
    pub(super) node: NodeName,
}

/// A daemon that these steps have started, and that does not run although they have been waited for since `since`.
pub(super) fn exited_daemon<'a>(
    steps: impl Iterator<Item = &'a ActionStep>,
    since: Stamp,
    situation: Situation<'_>,
) -> Option<ExitedDaemon> {
    if situation.now.since(since) < REPORT_DELAY {
        return None;
    }
    let mut has_exited = BTreeMap::new();
    for effect in steps.flat_map(|step| &step.effect) {
        let (daemon, is_started) = match effect {
            Expect::Stack(StackState::Corosync(node, on)) => {
                (ExitedDaemon { unit: "corosync", node: node.clone() }, *on)
            }
            Expect::Stack(StackState::Pacemaker(node, on)) => {
                (ExitedDaemon { unit: "pacemaker", node: node.clone() }, *on)
            }
            _ => continue,
        };
        has_exited.insert(daemon, is_started && matches!(effect.holds(situation), ExpectResult::No(_)));
    }
    has_exited.into_iter().find_map(|(daemon, has_exited)| has_exited.then_some(daemon))
}

impl ExitedDaemon {
    /// The query for its last errors.
    pub(super) fn query(&self) -> Argv {
        Argv::new("sh").args(["-c", include_str!("exit_reason.sh"), "hatui-exit-reason", self.unit])
    }

    /// The output of that query, as notes of the verdict.
    pub(super) fn reasons(&self, output: &[u8]) -> Vec<String> {
        String::from_utf8_lossy(output)
            .lines()
            .take(5)
            .map(|line| format!("{} logged: {}", self.unit, Text::new(line)))
            .collect()
    }
}

impl fmt::Display for ExitedDaemon {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} has exited on {} after its start", self.unit, self.node)
    }
}
