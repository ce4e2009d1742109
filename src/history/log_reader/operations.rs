//! The operations of resource agents and of the fencer.

use hatui_parsers::history::meaning::{Meaning, WarningKind};

use super::super::occurrence::{AgentCall, CallResult, NodeNews, OccurrenceKind, program_of};
use super::LogReader;
use crate::model::Text;
use crate::observe::cleaned_text;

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
            Meaning::WillBeFenced { target, reason } => {
                self.add_news(
                    target,
                    NodeNews::WillBeFenced { reason: cleaned_text(reason.trim_start_matches("because ")) },
                );
            }
            Meaning::FenceAsked { target, client } => {
                self.add_news(target, NodeNews::FenceAsked { program: program_of(client) });
            }
            Meaning::FenceAgent { target, device, failure } => {
                self.add_news(target, NodeNews::FenceAgent { device: Text::new(device), is_done: failure.is_none() });
                if let Some(failure) = failure {
                    self.add_remark("pacemaker-fenced", WarningKind::Unknown, &format!("{device} {failure}"));
                }
            }
            Meaning::Fenced { target, delegate, client, failure } => {
                self.add(OccurrenceKind::fenced(target, delegate, client, failure.is_none()));
                if let Some(failure) = failure {
                    let text = format!("the fencing of {target} failed: {failure}");
                    self.add_remark("pacemaker-fenced", WarningKind::Unknown, &text);
                }
            }
            _ => {}
        }
    }

    fn read_result(&mut self, task: &'a str, resource: &'a str, node: &'a str, text: &str) {
        // A monitor finds what has failed at some time before.
        let earliest = self.requests.remove(&[task, resource, node]).filter(|_| task != "monitor");
        let status = text.to_lowercase();
        let Some(result) = call_result(&status, text) else { return };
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
