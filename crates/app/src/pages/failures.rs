//! Failed operations, fencings, logged errors and the source of an event, as lines.

use crate::model::reports::errors::NodeError;
use crate::model::{
    Count, FailCount, Failure, FenceEvent, FenceStatus, LogEvent, NodeName, PacemakerStatus, ResourceId,
};
use crate::text::clock::moment;
use crate::text::{Line, PageBuilder, PageContext, Tone};

/// Failed operations and fail counts under a heading, if any; `label_of` returns the label of each, or `None` to leave it out.
pub fn failures(
    heading: &str,
    status: &PacemakerStatus,
    label_of: impl Fn(&ResourceId, &NodeName) -> Option<String>,
    page: &mut PageBuilder,
) {
    let failures = status.failures.iter().filter_map(|entry| Some((entry, label_of(&entry.resource, &entry.node)?)));
    let counts = status.fail_counts.iter().filter_map(|entry| Some((entry, label_of(&entry.resource, &entry.node)?)));
    let (failures, counts): (Vec<_>, Vec<_>) = (failures.collect(), counts.collect());
    if failures.is_empty() && counts.is_empty() {
        return;
    }
    page.heading(heading);
    for (entry, label_of) in failures {
        failure(entry, &label_of, page);
    }
    for (count, label_of) in counts {
        fail_count(count, &label_of, page);
    }
}

/// A failed operation in one line.
fn failure(failure: &Failure, label: &str, page: &mut PageBuilder) {
    let task = failure.task.as_deref().unwrap_or("operation");
    let every = match failure.interval_ms {
        Some(0) | None => String::new(),
        Some(ms) => format!(" (interval {} s)", ms / 1000),
    };
    let code = failure.code.map_or_else(|| "code unknown".to_owned(), |code| format!("code {code}"));
    let code_text = failure.code_words.as_ref().map_or_else(String::new, |code_text| format!(" {code_text}"));
    let op_status = failure.unusual_status();
    let op_status = op_status.map_or_else(String::new, |status| format!(", {status}"));
    let when = failure.last_change.as_ref().map_or_else(String::new, |at| format!(", at {at} (clock of that node)"));
    page.item(
        2,
        Line::of(Tone::Bad, format!("{label}: {task}{every} failed"))
            .then(format!(": {code}{code_text}{op_status}{when}")),
    );
    if let Some(reason) = failure.reason.as_ref().filter(|reason| !reason.is_empty()) {
        page.item(4, Line::of(Tone::Dim, "agent: ").then(reason.to_string()));
    }
}

/// A fail count and its threshold in one line.
fn fail_count(count: &FailCount, label: &str, page: &mut PageBuilder) {
    let limit = match count.threshold {
        None => "migration threshold unknown".to_owned(),
        Some(Count::Of(0)) => "no migration threshold".to_owned(),
        Some(limit) if count.count >= limit => format!("migration threshold {limit} reached, cannot run here"),
        Some(Count::Infinity) => "no migration threshold".to_owned(),
        Some(limit) => format!("must leave this node after {limit} failures"),
    };
    let over = count.threshold.is_some_and(|limit| limit != Count::Of(0) && count.count >= limit);
    let when =
        count.last_failure.as_ref().map_or_else(String::new, |at| format!(", last at {at} (clock of that node)"));
    let tone = if over { Tone::Bad } else { Tone::Warn };
    page.item(2, Line::of(tone, format!("{label}: fail count {}", count.count)).then(format!(": {limit}{when}")));
}

/// A fencing action in one line.
pub fn fence(event: &FenceEvent) -> (Tone, String) {
    let (tone, done) = match &event.status {
        FenceStatus::Pending => (Tone::Warn, "pending".to_owned()),
        FenceStatus::Success => (Tone::Good, "done".to_owned()),
        FenceStatus::Failed => (Tone::Bad, "failed".to_owned()),
        FenceStatus::Other(word) => (Tone::Warn, word.to_string()),
    };
    let mut parts = vec![format!("{} {done}", event.action)];
    parts.extend(event.delegate.as_ref().map(|node| format!("by {node}")));
    parts.extend(match (&event.client, &event.origin) {
        (Some(client), Some(origin)) => Some(format!("requested by {client} on {origin}")),
        (Some(client), None) => Some(format!("requested by {client}")),
        (None, Some(origin)) => Some(format!("requested on {origin}")),
        (None, None) => None,
    });
    parts.extend(event.completed.as_ref().map(|at| format!("completed at {at} (clock of that node)")));
    parts.extend(event.reason.as_ref().map(|why| format!("reason: {why}")));
    (tone, parts.join(", "))
}

/// Puts each error with the time of its last line, and its node.
pub fn put_errors(context: &PageContext<'_>, errors: &[NodeError<'_>], page: &mut PageBuilder) {
    for error in errors {
        let at = moment(error.last, context.now, context.utc_offset_s);
        page.item(2, Line::of(Tone::Dim, format!("{at} {}:", error.node)).then(format!(" {}", error.logged.quote())));
    }
}

/// The source of an event, and whether it comes from the cluster's history.
pub fn source_note(context: &PageContext<'_>, event: &LogEvent) -> String {
    let name = context.node_name(&event.source);
    if event.from_history { format!(" (history, source: {name})") } else { format!(" (source: {name})") }
}
