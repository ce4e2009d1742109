//! The end of a program's own log → its lines, each with its time.
//!
//! Formats and time zones differ, so a line is dated by its distance from the last one, which has the time of the file.

use hatui_parsers::log::{Entry, When};

use super::agent_log::line;
use crate::model::Text;
use crate::model::tools::pacemaker::program_lines::{ProgramLine, ProgramLines};
use crate::model::tools::pacemaker::quotations::weigh_continuations;

const DAY_S: u64 = 86_400;

/// The processes of a server can write a little out of order.
const DISORDER_S: u64 = 5;

/// These lines are about one request, and can have the data of a user.
const OF_CLIENTS: [&str; 9] = [
    ", client: ",
    "[client ",
    STATEMENT,
    " statement: ",
    " execute ",
    " DETAIL: ",
    " CONTEXT: ",
    " QUERY: ",
    "Aborted connection ",
];

/// PostgreSQL logs it after the error of a client.
const STATEMENT: &str = " STATEMENT: ";

/// MariaDB ends an error of a replica with its statement.
const QUERY: &str = " Query: '";

const OF_ENDINGS: [&str; 6] =
    ["shutdown request", "normal shutdown", "requested shutdown", "sigterm", "by signal", "on signal"];

/// `output`: the time and the path of the file, and then its lines.
pub(super) fn read(output: &str) -> Option<ProgramLines> {
    let (head, text) = output.split_once('\n')?;
    let (changed, path) = head.split_once(' ')?;
    // Its lines can come from two files, which differ only in the time in their names.
    let name = path.rsplit('/').next()?;
    let writer = if name.starts_with("postgresql-") { "postgresql" } else { name };
    let mut epoch: u64 = changed.parse().ok()?;
    let mut later: Option<LineTime<'_>> = None;
    let mut lines = Vec::new();
    // Those without a time continue the line before them.
    let mut undated = Vec::new();
    let mut is_of_statement = false;
    for text in text.lines().rev() {
        let Some(time) = LineTime::of(text) else {
            // PostgreSQL indents the further lines of a statement.
            undated.extend((!text.starts_with('\t')).then_some(text));
            continue;
        };
        if text.contains(QUERY) {
            undated.clear();
        }
        undated.push(text);
        epoch = epoch.saturating_sub(later.map_or(0, |later| later.since(time)));
        later = Some(time);
        if OF_CLIENTS.iter().any(|mark| text.contains(mark)) {
            is_of_statement |= text.contains(STATEMENT);
        } else if !core::mem::take(&mut is_of_statement) || !text.contains(" ERROR: ") {
            lines.extend(undated.iter().filter_map(|text| dated(writer, text, epoch)));
        }
        undated.clear();
    }
    if later.is_none() {
        lines.extend(undated.iter().take(20).filter_map(|text| dated(writer, text, epoch)));
    }
    lines.reverse();
    weigh_continuations(lines.iter_mut().map(|own| &mut own.line));
    Some(ProgramLines { path: Text::foreign(path), has_times: later.is_some(), lines })
}

fn dated(program: &str, text: &str, epoch: u64) -> Option<ProgramLine> {
    let text = text.split(QUERY).next()?;
    let text = &match text.split_once("Duplicate entry ") {
        Some((before, rest)) => {
            format!("{before}Duplicate entry{}", rest.rfind(" for key ").map_or("", |at| &rest[at..]))
        }
        None => text.to_owned(),
    };
    let lowercase = text.to_lowercase();
    let message = LineTime::of(text).map_or(text.as_str(), |time| time.rest);
    let line = line(&Entry { when: When::Epoch(0), program, level: None, text: message })?;
    Some(ProgramLine { epoch, is_ending: OF_ENDINGS.iter().any(|mark| lowercase.contains(mark)), line })
}

#[derive(Clone, Copy)]
struct LineTime<'a> {
    /// The last digits before the time: the day, or the year.
    date: &'a str,
    second_of_day: u64,
    rest: &'a str,
}

impl<'a> LineTime<'a> {
    /// Finds `9:03:32` near the start of a line.
    fn of(text: &'a str) -> Option<Self> {
        for (colon, _) in text.match_indices(':').take_while(|(at, _)| *at < 40) {
            let Some((before, clock)) = text.split_at_checked(colon.saturating_sub(2)) else { continue };
            let numbers: Vec<u8> = clock.get(..8)?.split(':').map_while(|part| part.trim().parse().ok()).collect();
            let [hours, minutes, seconds] = numbers[..] else { continue };
            let before = before.trim_end_matches([' ', 'T']);
            let end = if text.starts_with('[') { "] " } else { " " };
            let rest = clock.get(8..)?.split_once(end).map_or("", |(_, rest)| rest);
            return Some(Self {
                date: before.get(before.len().saturating_sub(2)..).unwrap_or_default(),
                second_of_day: (u64::from(hours) * 3600 + u64::from(minutes) * 60 + u64::from(seconds)) % DAY_S,
                rest: ["UTC ", "GMT "].iter().find_map(|zone| rest.strip_prefix(zone)).unwrap_or(rest),
            });
        }
        None
    }

    fn since(self, earlier: Self) -> u64 {
        if self.date == earlier.date && earlier.second_of_day <= self.second_of_day + DISORDER_S {
            self.second_of_day.saturating_sub(earlier.second_of_day)
        } else {
            DAY_S + self.second_of_day - earlier.second_of_day
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_are_dated_from_the_end_and_have_no_statement() {
        let log = read("1000000 /var/log/db.log\n2027-01-01 23:59:50.1 UTC [7] FATAL: yesterday\n\
            2027-01-02  0:00:10 0 [ERROR] Duplicate entry 'private' for key 1\ncontinued\n2027-01-02 00:00:11 UTC [7] ERROR: private\n\
            2027-01-02 00:00:11 UTC [7] STATEMENT: insert\n\t'private'\n\
            [Sat Jan 02 00:01:10.5 2027] [core:notice] last\n").unwrap();
        let lines: Vec<_> = log.lines.iter().map(|own| (1_000_000 - own.epoch, own.line.text.as_str())).collect();
        assert_eq!(
            lines,
            [
                (80, "[7] FATAL: yesterday"),
                (60, "0 [ERROR] Duplicate entry for key 1"),
                (60, "continued"),
                (0, "[core:notice] last")
            ]
        );
    }

    #[test]
    fn error_that_is_over_gives_way_to_one_that_repeats() {
        let log = read("1000 /db.log\n10:00:01 FATAL: no route\n10:00:02 FATAL: rejected\n10:00:03 FATAL: rejected\n")
            .unwrap();
        let texts: Vec<_> = log.last_trouble().into_iter().map(|line| line.text.to_string()).collect();
        assert_eq!(texts, ["FATAL: rejected"]);
    }
}
