//! Drops the lines that the files of a node have twice. Reports have copies and excerpts of their logs, and a paste can
//! join files that overlap.

use core::cmp::Reverse;
use std::collections::{HashMap, HashSet};

use super::HostLines;
use crate::calendar::rough_seconds;
use crate::logs::{KeptLine, RecordedLog};

impl HostLines {
    /// Whether a report tool has made it from the other logs. In a supportconfig, the name ends with that of a section.
    fn is_excerpt(&self) -> bool {
        matches!(self.name.rsplit(':').next(), Some("events.txt" | "analysis.txt" | "grep" | "systemctl"))
    }

    fn lines(&self) -> impl Iterator<Item = &KeptLine> {
        self.host.log.lines.iter().filter(|line| line.has_meaning())
    }
}

/// Returns the logs that add nothing. One that adds a line keeps the others too, because a line is read with its neighbours.
pub(super) fn remove(logs: &mut Vec<HostLines>) -> Vec<HostLines> {
    for log in &mut *logs {
        remove_within(&mut log.host.log);
    }
    logs.sort_by_cached_key(|log| (log.is_excerpt(), Reverse(log.lines().count())));
    let mut answers = repeated(logs).into_iter();
    logs.extract_if(.., |_| answers.next() == Some(true)).collect()
}

/// Each of several joined files begins where the time jumps back. Within one file, equal lines are no copies.
fn remove_within(log: &mut RecordedLog) {
    let mut answers = Vec::with_capacity(log.lines.len());
    {
        let mut known = HashSet::new();
        for file in log.lines.chunk_by(|one, next| rough_seconds(one.time) <= rough_seconds(next.time) + 1) {
            answers.extend(file.iter().map(|line| line.has_meaning() && known.contains(&line.content())));
            if answers.len() < log.lines.len() {
                known.extend(file.iter().map(KeptLine::content));
            }
        }
    }
    log.has_copies = answers.contains(&true);
    let mut answers = answers.into_iter();
    log.lines.retain(|_| answers.next() == Some(false));
}

/// For each log, whether those before it have all its lines, with the same times. Another format can be more exact,
/// but that does not make up for the neighbours that an excerpt lacks.
fn repeated(logs: &[HostLines]) -> Vec<bool> {
    let has_kernel_log = logs.iter().any(|log| !log.is_hostless && log.lines().any(|line| &*line.program == "kernel"));
    let mut known: HashMap<_, HashSet<_>> = HashMap::new();
    let answers = logs.iter().filter(|_| logs.len() > 1).map(|log| {
        // The times of `dmesg` drift, so that its lines would count twice.
        let is_dmesg = log.is_hostless && log.lines().all(|line| &*line.program == "kernel");
        let is_excerpt = !known.is_empty() && log.is_excerpt();
        let mut has_news = false;
        for line in log.lines() {
            let times = known.entry(line.content()).or_default();
            let can_be_new = times.is_empty() || !is_excerpt;
            has_news |= times.insert(line.time) && can_be_new;
        }
        (is_excerpt || log.lines().next().is_some()) && (!has_news || (is_dmesg && has_kernel_log))
    });
    answers.collect()
}
