//! The journal of a failed unit, and the output of a failed agent: the programs that read them on a node, and the line that tells most.

use hatui_parsers::log::{self, Entry, When};

use super::node_program;
use crate::model::pacemaker::failure_details::UnitJournal;
use crate::model::{Failure, Text};
use crate::wire::Argv;

/// The seconds that are read before and after the time in which the unit must have failed.
const MARGIN_S: u64 = 5;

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

/// How much an entry tells about a failure.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum EntryWeight {
    Routine,
    Closing,
    /// How the process ended, or which assertion or dependency failed.
    OfSystemd,
    Complaint,
    Error,
}

/// Without a unit, it reads the output of the agent. `None`: the time of the failure is unknown.
pub(crate) fn journal_argv(unit: Option<&str>, failure: &Failure) -> Option<Argv> {
    let at = failure.epoch()?;
    let margin = failure.exec_ms.unwrap_or(0) / 1000 + MARGIN_S;
    // A monitor finds what has happened since the one before it.
    let from = at.saturating_sub(margin + failure.interval_ms.unwrap_or(0) / 1000);
    let period = [from, at.saturating_add(margin)].map(|second| second.to_string());
    let program = match unit {
        Some(unit) => node_program("hatui-journal", include_str!("journal.sh")).arg(unit),
        None => node_program("hatui-output", include_str!("agent_output.sh")).arg(failure.resource.as_str()),
    };
    Some(program.args(period))
}

/// The status has the exit reason already. It often names only the step that failed, and the tool of that step says why.
pub(crate) fn read_agent_output(output: &[u8], failure: &Failure) -> Option<UnitJournal> {
    let output = String::from_utf8_lossy(output);
    let is_known = |line: &str| failure.reason.as_ref().is_some_and(|reason| line.contains(reason.as_str()));
    let lines = output.lines().map(str::trim);
    let news = lines.filter(|line| !line.is_empty() && !line.starts_with("ocf-exit-reason:") && !is_known(line));
    let best = news.max_by_key(|text| weight(&Entry { when: When::Epoch(0), program: "", level: None, text }))?;
    Some(UnitJournal::Error(format!("the agent printed: {}", shown(best)).into()))
}

fn shown(line: &str) -> String {
    Text::foreign(line.trim().trim_end_matches('.')).chars().take(MOST_CHARACTERS).collect()
}

pub(crate) fn read_journal(output: &[u8]) -> UnitJournal {
    let output = String::from_utf8_lossy(output);
    if output.trim() == "denied" {
        return UnitJournal::Unread(Text::new("the login is not in the group systemd-journal"));
    }
    let entries = log::journal(&output);
    let cause = weightiest(before_cleanup(&entries)).filter(|entry| weight(entry) >= EntryWeight::Complaint);
    let Some(best) = cause.or_else(|| weightiest(&entries)) else { return UnitJournal::Empty };

    let line = shown(best.text);
    if weight(best) == EntryWeight::Routine {
        UnitJournal::LastLine(line.into())
    } else {
        UnitJournal::Error(line.into())
    }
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

fn weight(entry: &Entry<'_>) -> EntryWeight {
    let text = entry.text.to_lowercase();
    let level = entry.level.unwrap_or(6);
    match entry.program {
        _ if has_any(&text, &CLOSING_WORDS) => EntryWeight::Closing,
        "systemd" if (level <= 5 && !text.contains("consumed")) || text.contains("condition") => EntryWeight::OfSystemd,
        "systemd" => EntryWeight::Routine,
        _ if level <= 3 || has_any(&text, &ERROR_WORDS) => EntryWeight::Error,
        _ if has_any(&text, &COMPLAINTS) => EntryWeight::Complaint,
        _ => EntryWeight::Routine,
    }
}

fn has_any(text: &str, words: &[&str]) -> bool {
    words.iter().any(|word| text.contains(word))
}
