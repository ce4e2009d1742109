//! The operations of resource agents.

use hatui_parsers::history::meaning::{Meaning, WarningKind};

use super::super::occurrence::{AgentCall, CallResult, OccurrenceKind};
use super::super::timeline::SAME_TIME;
use super::LogReader;

impl<'a> LogReader<'a> {
    pub(super) fn read_operation(&mut self, meaning: Meaning<'a>) {
        match meaning {
            Meaning::Requested { task, resource, node } => {
                self.requests.insert([task, resource, node], self.at);
            }
            Meaning::Result { task, resource, node, result } => self.read_result(task, resource, node, result),
            Meaning::LocalResult { task, resource, result } => {
                self.read_result(task, resource, self.own_node(), result);
            }
            _ => {}
        }
    }

    /// The reason that the agent has given since its last result. That result can be logged before its own reason.
    fn exit_reason_of(&self, failed: &str) -> Option<&'a str> {
        let mut found = None;
        for line in self.before(SAME_TIME) {
            match line {
                Meaning::ExitReason { resource, reason } if resource == failed => found = found.or(Some(reason)),
                Meaning::Result { resource, result, .. } | Meaning::LocalResult { resource, result, .. }
                    if resource == failed =>
                {
                    return found.filter(|reason| !result.contains(reason));
                }
                _ => {}
            }
        }
        found
    }

    fn read_result(&mut self, task: &'a str, resource: &'a str, node: &'a str, text: &str) {
        // A monitor finds what has failed at some time before.
        let earliest = self.requests.remove(&[task, resource, node]).filter(|_| task != "monitor");
        let earliest = earliest.or((task == "asyncmon").then_some(self.at));
        let status = text.to_lowercase();
        let Some(mut result) = call_result(&status, text) else { return };
        if matches!(result, CallResult::Failed(_))
            && !text.contains('(')
            && let Some(reason) = self.exit_reason_of(resource)
        {
            result = CallResult::failed(&format!("{text} ({reason})"));
        }
        // A probe fails in this way on each node that is not meant to run the resource.
        let is_expected = task == "probe" && status.starts_with("not installed");
        let has_failed = matches!(result, CallResult::Failed(_)) && !is_expected;
        let call = AgentCall::new(task, resource, node, result);
        let is_in_story = call.as_ref().is_some_and(AgentCall::is_failure);
        if is_degraded(&status) || (has_failed && !is_in_story) {
            let text = format!("the {task} of {resource} on {node} returned: {text}");
            self.add_remark("pacemaker-controld", WarningKind::Unknown, &text);
        }
        if let Some(call) = call {
            self.add_since(earliest, OccurrenceKind::Operation(call));
        }
    }
}

/// `status` is `text` in lower case. `None`: the operation was cancelled, or has not ended.
fn call_result(status: &str, text: &str) -> Option<CallResult> {
    let name = status.split(" (").next()?;
    let is_promoted = name.contains("promoted") || name.contains("master");
    Some(match name {
        _ if is_degraded(status) && is_promoted => CallResult::Promoted,
        _ if is_degraded(status) => CallResult::Ok,
        "ok" => CallResult::Ok,
        "promoted" | "master" if !status.contains("(failed)") => CallResult::Promoted,
        "not running" => CallResult::NotRunning,
        "cancelled" | "pending" | "ocf_cancelled" | "ocf_pending" => return None,
        _ => CallResult::failed(text),
    })
}

/// Whether the status is one of the names of the exit codes 190 and 191, which Pacemaker counts as a success.
fn is_degraded(status: &str) -> bool {
    const NAMES: [&str; 5] = [
        "ocf_degraded",
        "promoted (degraded)",
        "master (degraded)",
        "service is active but",
        "service is promoted but",
    ];
    NAMES.iter().any(|name| status.starts_with(name))
}
