//! `node_history`, `failures` and `fence_history`.

use super::time::Time;
use crate::xml::{Element, Fault, Text};

/// `resource_history`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ResourceHistory<'a> {
    /// The node's name.
    pub node: Option<Text<'a>>,
    /// The resource's id.
    pub id: Option<Text<'a>>,
    /// The fail count at which it must leave the node.
    pub migration_threshold: Option<i64>,
    /// The fail count; missing if 0.
    pub fail_count: Option<i64>,
    /// The time of the last failure.
    pub last_failure: Option<Time<'a>>,
    /// The last operation of each kind.
    pub operations: Vec<Operation<'a>>,
}

/// `operation_history`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Operation<'a> {
    /// `start`, `stop`, `monitor`, `probe` (a monitor that runs once), …
    pub task: Option<Text<'a>>,
    /// The exit code of the agent (OCF); 193: no result yet.
    pub rc: Option<i32>,
    /// Its interval, in ms; `None`: not recurring.
    pub interval_ms: Option<u64>,
    /// When its result changed last.
    pub last_rc_change: Option<Time<'a>>,
    /// How long it ran, in ms.
    pub exec_ms: Option<u64>,
}

/// `failure`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Failure<'a> {
    /// `resource_task_interval`.
    pub op_key: Option<Text<'a>>,
    /// The id of the history entry, if it has no key.
    pub id: Option<Text<'a>>,
    /// The node.
    pub node: Option<Text<'a>>,
    /// The exit code in words, which differ between releases.
    pub exit_status: Option<Text<'a>>,
    /// The exit reason of the agent. All releases escape it twice; here it is fully unescaped.
    pub exit_reason: Option<Text<'a>>,
    /// The exit code of the agent (OCF).
    pub exit_code: Option<i32>,
    /// The status of the execution, independent of the exit code: `complete`, `Timed Out`, …
    pub status: Option<Text<'a>>,
    /// The time.
    pub last_rc_change: Option<Time<'a>>,
    /// How long it ran, in ms.
    pub exec_ms: Option<u64>,
    /// Its interval, in ms; 0: not recurring.
    pub interval_ms: Option<u64>,
    /// The operation.
    pub task: Option<Text<'a>>,
}

/// `fence_event`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FenceEvent<'a> {
    /// `success`, `failed` or `pending`: `status`, in 1.1.20, 2.0.1 and 2.0.2 `state`.
    pub status: Option<Text<'a>>,
    /// Why it failed (2.1.3 and later).
    pub exit_reason: Option<Text<'a>>,
    /// The node that executed it; missing until one is chosen.
    pub delegate: Option<Text<'a>>,
    /// `reboot`, `off` or `on`.
    pub action: Option<Text<'a>>,
    /// The node to be fenced.
    pub target: Option<Text<'a>>,
    /// The program that requested it.
    pub client: Option<Text<'a>>,
    /// The node that requested it.
    pub origin: Option<Text<'a>>,
    /// When it ended.
    pub completed: Option<Time<'a>>,
}

pub(super) fn resources<'a>(e: Element<'_, 'a>) -> Result<Vec<ResourceHistory<'a>>, Fault> {
    let node_histories = |node: Element<'_, 'a>| node.all("resource_history", |e| resource(node, e));
    e.each("node").map(node_histories).collect::<Result<Vec<_>, _>>().map(|all| all.into_iter().flatten().collect())
}

fn resource<'a>(node: Element<'_, 'a>, e: Element<'_, 'a>) -> Result<ResourceHistory<'a>, Fault> {
    Ok(ResourceHistory {
        node: node.text("name"),
        id: e.text("id"),
        migration_threshold: e.score("migration-threshold")?,
        fail_count: e.score("fail-count")?,
        last_failure: e.time("last-failure"),
        operations: e.all("operation_history", operation)?,
    })
}

fn operation<'a>(e: Element<'_, 'a>) -> Result<Operation<'a>, Fault> {
    Ok(Operation {
        task: e.text("task"),
        rc: e.number("rc")?,
        interval_ms: e.milliseconds("interval")?,
        last_rc_change: e.time("last-rc-change"),
        exec_ms: e.milliseconds("exec-time")?,
    })
}

pub(super) fn failure<'a>(e: Element<'_, 'a>) -> Result<Failure<'a>, Fault> {
    Ok(Failure {
        op_key: e.text("op_key"),
        id: e.text("id"),
        node: e.text("node"),
        exit_status: e.text("exitstatus"),
        exit_reason: e.text("exitreason").map(exit_reason),
        exit_code: e.number("exitcode")?,
        status: e.text("status"),
        last_rc_change: e.time("last-rc-change"),
        exec_ms: e.milliseconds("exec")?,
        interval_ms: e.milliseconds("interval")?,
        task: e.text("task"),
    })
}

/// Removes the second layer of escaping.
fn exit_reason(text: Text<'_>) -> Text<'_> {
    if !text.contains(['&', '\\']) {
        return text;
    }
    // Newer releases write control characters as references, older ones a line end as `\n`.
    let escaped = [
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&quot;", "\""),
        ("&apos;", "'"),
        ("\\n", "\n"),
        ("&#x0A;", "\n"),
        ("&#x09;", "\t"),
        ("&#x0D;", "\r"),
        ("&amp;", "&"),
    ];
    escaped
        .into_iter()
        .fold(text.into_owned(), |text, (reference, unescaped)| text.replace(reference, unescaped))
        .into()
}

pub(super) fn fence_event<'a>(e: Element<'_, 'a>) -> FenceEvent<'a> {
    FenceEvent {
        status: e.text("status").or_else(|| e.text("state")),
        exit_reason: e.text("exit-reason"),
        delegate: e.text("delegate"),
        action: e.text("action"),
        target: e.text("target"),
        client: e.text("client"),
        origin: e.text("origin"),
        completed: e.time("completed"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn exit_reason_is_unescaped_twice() {
        assert_eq!(exit_reason("no &quot;db&quot; &amp; &lt;x&gt;\\nline 2".into()), "no \"db\" & <x>\nline 2");
        assert_eq!(exit_reason("line 1&#x0A;line 2&#x09;&amp;#x0A;".into()), "line 1\nline 2\t&#x0A;");
        assert_eq!(exit_reason("plain".into()), "plain");
        assert_eq!(exit_reason("a & b".into()), "a & b");
    }
}
