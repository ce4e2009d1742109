//! The transition graph of `crm_simulate --save-dotfile`: one action or one edge on each line.

/// A line of the graph.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum GraphLine<'a> {
    /// `"web_start_0 ha-node-1" [ style=bold color="green" fontcolor="black"]`
    Action { label: &'a str, is_runnable: bool, is_pseudo: bool },
    /// `"stonith 'on' ha-node-1" -> "web_start_0 ha-node-1" [ style = bold]`
    Edge { first: &'a str, then: &'a str },
}

/// What the label of an action names.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum GraphLabel<'a> {
    Fencing { action: &'a str, target: &'a str },
    Operation { resource: &'a str, task: &'a str, interval_ms: u64, node: &'a str },
}

/// Ids and tasks can both contain `_`, so only a list of tasks separates them.
const TASKS: [&str; 7] = ["start", "stop", "promote", "demote", "monitor", "migrate_to", "migrate_from"];

/// Parses a line; `None`: it is the head or the end of the graph, or unreadable.
pub fn line(text: &str) -> Option<GraphLine<'_>> {
    let (label, rest) = text.strip_prefix('"')?.split_once('"')?;
    Some(match rest.strip_prefix(" -> \"") {
        Some(target) => GraphLine::Edge { first: label, then: target.split_once('"')?.0 },
        None => GraphLine::Action {
            label,
            is_runnable: !rest.contains(" color=\"red\""),
            is_pseudo: rest.contains("fontcolor=\"orange\""),
        },
    })
}

/// Parses a label; `None`: another kind of action, such as a notification.
pub fn label(text: &str) -> Option<GraphLabel<'_>> {
    let (key, node) = text.rsplit_once(' ')?;
    if let Some(action) = key.strip_prefix("stonith '") {
        return Some(GraphLabel::Fencing { action: action.strip_suffix('\'')?, target: node });
    }
    let (name, interval) = key.rsplit_once('_').filter(|_| !key.contains(' '))?;
    TASKS.into_iter().find_map(|task| {
        let resource = name.strip_suffix(task)?.strip_suffix('_').filter(|id| !id.ends_with("_notify"))?;
        Some(GraphLabel::Operation { resource, task, interval_ms: interval.parse().ok()?, node })
    })
}
