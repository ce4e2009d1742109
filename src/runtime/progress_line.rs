//! The line on a terminal while one answer is prepared. It has the worst finding so far, and never a yes.

use super::provision::ProgressLines;
use crate::model::Cluster;

/// What the answer waits for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Awaited {
    Checks,
    History,
    /// Their names.
    Nodes(String),
}

#[derive(Debug)]
pub(crate) struct ProgressLine {
    lines: ProgressLines,
    ellipsis: &'static str,
    shown: Option<String>,
}

impl ProgressLine {
    /// `None`: standard error is no terminal.
    pub(crate) fn new(lines: ProgressLines, ellipsis: &'static str) -> Option<Self> {
        lines.width().map(|_| Self { lines, ellipsis, shown: None })
    }

    pub(super) fn update(&mut self, awaited: &Awaited, cluster: &Cluster) {
        let text = text(awaited, cluster, self.ellipsis);
        if text != self.shown {
            match &text {
                Some(text) => self.lines.status(text),
                None => self.lines.refresh(&[]),
            }
            self.shown = text;
        }
    }

    pub(super) fn erase(&mut self) {
        if self.shown.take().is_some() {
            self.lines.refresh(&[]);
        }
    }
}

impl Drop for ProgressLine {
    fn drop(&mut self) {
        self.erase();
    }
}

/// `None`: the checks have found nothing so far.
pub(super) fn text(awaited: &Awaited, cluster: &Cluster, ellipsis: &str) -> Option<String> {
    let worst =
        cluster.worst_so_far().map(|group| format!(" {}: {}", group.severity.word().to_uppercase(), group.title));
    let work = match awaited {
        Awaited::Checks if worst.is_none() => return None,
        Awaited::Checks => "checking".to_owned(),
        Awaited::History => "reading the history".to_owned(),
        Awaited::Nodes(names) => format!("waiting for the data of {names}"),
    };
    Some(format!("{work} {ellipsis}{}", worst.unwrap_or_default()))
}
