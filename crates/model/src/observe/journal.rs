//! The journal of a failed unit: the program that reads it on a node, and the lines that tell most.

use hatui_parsers::log::{self, Entry};

use super::node_program;
use crate::model::cluster::failure_details::UnitJournal;
use crate::model::tools::pacemaker::quotations::LineWeight;
use crate::model::{Failure, Text};
use crate::wire::Argv;

const MOST_CHARACTERS: usize = 300;

/// All output of a program has the same level in the journal, so its words decide.
const ERROR_WORDS: [&str; 5] = ["error", "fatal", "emerg", "panic", "exception"];
const COMPLAINTS: [&str; 11] = [
    "fail",
    "cannot",
    "can't",
    "could not",
    "unable",
    "denied",
    "no such",
    "not found",
    "invalid",
    "unknown",
    "unrecognized",
];

/// Lines that follow any failure.
const CLOSING_WORDS: [&str; 5] =
    ["failed to start", "failed with result", "] aborting", "contains errors", "test failed"];

/// `None`: the time of the failure is unknown.
pub fn journal_argv(unit: &str, failure: &Failure) -> Option<Argv> {
    let period = failure.period()?;
    let program = node_program("hatui-journal", include_str!("journal.sh")).arg(unit);
    Some(program.args([period.start(), period.end()].map(ToString::to_string)))
}

fn shown(line: &str) -> String {
    Text::foreign(line.trim().trim_end_matches('.')).chars().take(MOST_CHARACTERS).collect()
}

pub fn read_journal(output: &[u8]) -> UnitJournal {
    let output = String::from_utf8_lossy(output);
    if output.trim() == "denied" {
        return UnitJournal::Unread(Text::new("the login is not in the group systemd-journal"));
    }
    let entries = log::journal(&output);
    let cause = weightiest(before_cleanup(&entries)).filter(|entry| weight(entry) >= LineWeight::Complaint);
    let Some(best) = cause.or_else(|| weightiest(&entries)) else { return UnitJournal::Empty };

    let line = shown(best.text);
    if weight(best) == LineWeight::Routine {
        return UnitJournal::LastLine(line.into());
    }
    let first = entries.iter().find(|entry| weight(entry) == weight(best)).unwrap_or(best);
    let mut lines = vec![shown(first.text).into(), line.into()];
    lines.dedup();
    UnitJournal::Errors(lines)
}

fn weightiest<'a>(entries: &'a [Entry<'a>]) -> Option<&'a Entry<'a>> {
    entries.iter().filter(|entry| !entry.text.trim().is_empty()).max_by_key(|entry| weight(entry))
}

/// After a process has failed, systemd stops the units that belong to it. Their errors are only consequences.
fn before_cleanup<'a>(entries: &'a [Entry<'a>]) -> &'a [Entry<'a>] {
    let find = |from: usize, words: &str| {
        (from..entries.len()).find(|at| entries[*at].program == "systemd" && entries[*at].text.contains(words))
    };
    let stop = find(0, "process exited").and_then(|exit| find(exit, "Stopping "));
    &entries[..stop.unwrap_or(entries.len())]
}

pub(super) fn weight(entry: &Entry<'_>) -> LineWeight {
    let text = entry.text.to_lowercase();
    let level = entry.level.unwrap_or(6);
    match entry.program {
        _ if has_any(&text, &CLOSING_WORDS) => LineWeight::Closing,
        "systemd" if (level <= 5 && !text.contains("consumed")) || text.contains("condition") => LineWeight::OfSystemd,
        "systemd" => LineWeight::Routine,
        _ if level <= 3 || has_any(&text, &ERROR_WORDS) => LineWeight::Error,
        _ if text.contains("warning") => LineWeight::Warning,
        _ if has_any(&text, &COMPLAINTS) => LineWeight::Complaint,
        _ => LineWeight::Routine,
    }
}

fn has_any(text: &str, words: &[&str]) -> bool {
    words.iter().any(|word| text.contains(word))
}
