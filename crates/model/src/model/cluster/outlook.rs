//! What Pacemaker will do next about a resource that has failed on a node, and when.

use super::reducer::Cluster;
use super::resource_index::ResourceIndex;
use crate::model::tools::chain::agents::NOT_CONFIGURED;
use crate::model::tools::cib::parse_bool;
use crate::model::tools::cib::rule_dates::printed_time;
use crate::model::tools::pacemaker::status::{FailCount, Failure};
use crate::model::values::fixes::{Fix, argv, fix};
use crate::model::values::ids::{Count, ResourceId};
use crate::model::values::units::{count, format_seconds};
use crate::wire::Stamp;

/// From this fail count on, restarts on the same node count as a loop.
const LOOP: u32 = 3;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FailureOutlook {
    /// Whole sentences, without the last full stop.
    pub text: String,
    /// What ends a loop of restarts.
    pub fix: Option<Fix>,
}

impl Cluster {
    /// `None`: the failure has no fail count, or Pacemaker does not decide by it.
    pub fn outlook(&self, index: &ResourceIndex<'_>, failure: &Failure, now: Stamp) -> Option<FailureOutlook> {
        let (id, node) = (&failure.resource, &failure.node);
        let root = index.root(id)?;
        let entry =
            index.ties(root).fail_counts.iter().find(|entry| failure.is_of(&entry.resource) && entry.node == *node)?;
        let part = root.primitives().find(|part| failure.is_of(&part.id))?;
        let task = failure.task.as_deref()?;
        let on_fail = self.readiness().rules().and_then(|rules| rules.on_fail_of(&part.id, task));
        let is_left_alone = part.blocked == Some(true) || part.managed == Some(false) || !part.is_enabled();
        if is_left_alone
            || task == "stop"
            || on_fail.is_some_and(|policy| !matches!(policy.as_str(), "restart" | "demote"))
        {
            return None;
        }
        if entry.is_reached() {
            let is_fatal = self.option("start-failure-is-fatal").and_then(|value| parse_bool(value)) != Some(false);
            let ban = if failure.code == Some(NOT_CONFIGURED.into()) {
                "A wrong configuration (rc 6) bans it from all nodes".to_owned()
            } else if task == "start" && is_fatal {
                format!("One failed start bans it from {node} (start-failure-is-fatal)")
            } else {
                format!("Its fail count on {node} has reached migration-threshold")
            };
            return Some(FailureOutlook { text: format!("{ban}, {}", self.end_of_ban(entry, now)), fix: None });
        }
        let Count::Of(failures) = entry.count else { return None };
        let so_far = format!("It has failed {} on {node}", count(failures as usize, "time"));
        Some(match entry.threshold? {
            Count::Of(threshold @ 1..) => {
                let left = count(threshold.saturating_sub(failures) as usize, "more failure");
                FailureOutlook {
                    text: format!("{so_far}, and must leave it after {left} (migration-threshold)"),
                    fix: None,
                }
            }
            _ if failures < LOOP => return None,
            _ => {
                // A threshold that it has reached already would stop it at once.
                let next = failures.saturating_add(1);
                let command = argv!["crm_resource", "-r", id, "--meta", "-p", "migration-threshold", "-v", next];
                let edit = Fix::edit(argv!["resource", "meta", id, format!("migration-threshold={next}")], command);
                let fix = fix!["to let it leave after the next failure (it stops if no other node can run it): ", edit];
                let is_single = root.primitives().filter(|part| failure.is_of(&part.id)).count() == 1;
                FailureOutlook {
                    text: format!("{so_far}. Without a migration-threshold, Pacemaker keeps restarting it there"),
                    fix: is_single.then_some(fix),
                }
            }
        })
    }

    fn end_of_ban(&self, entry: &FailCount, now: Stamp) -> String {
        let Some(timeouts) = self.readiness().timeouts() else {
            return "until a cleanup or its failure-timeout".to_owned();
        };
        let timeout = timeouts.failures.get(&ResourceId::new(entry.resource.without_instance()));
        let Some(&timeout) = timeout else { return "until a cleanup".to_owned() };
        let setting = format!("failure-timeout {}", format_seconds(timeout.as_secs()));
        let last = entry.last_failure.as_deref().and_then(printed_time).filter(|_| !self.is_recorded());
        match last.map(|second| (self.by_clock_of(&entry.node, second) + timeout).since(now).as_secs()) {
            Some(0) => format!("until Pacemaker next checks the failure, which has expired ({setting})"),
            Some(left) => format!("until the failure expires in {} min ({setting})", left.div_ceil(60)),
            None => format!("until the failure expires ({setting})"),
        }
    }
}
