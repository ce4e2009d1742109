//! The logs of a node: the journal as `journalctl -o export` prints it, the files of Pacemaker, Corosync and syslog, and `dmesg -r`.
//!
//! Lines that do not match the format of their log are skipped.

/// A log message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entry<'a> {
    /// The time of the message.
    pub when: When,
    /// The program; for a resource agent with the resource: `Filesystem(web-fs)`.
    pub program: &'a str,
    /// The syslog level, from 0 (emergency) to 7 (debug); `None`: unknown.
    pub level: Option<u8>,
    /// The message without its level. Empty if it has several lines, which the journal prints in another format.
    pub text: &'a str,
}

/// The time of a message, by the clock of the node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum When {
    /// Microseconds since 1970-01-01 00:00 UTC.
    Epoch(u64),
    /// Microseconds since the node started.
    Boot(u64),
    /// Local time of the node, without the year.
    Wall {
        /// 1 to 12.
        month: u8,
        /// 1 to 31.
        day: u8,
        /// Microseconds since midnight.
        micros: u64,
    },
}

/// The months in syslog format.
const MONTHS: [&str; 12] = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/// Parses the output of `journalctl -o export`. Each entry starts with its time; other fields can be missing.
pub fn journal(log: &str) -> Vec<Entry<'_>> {
    let mut entries: Vec<Entry<'_>> = Vec::new();
    for (name, value) in log.lines().filter_map(|line| line.split_once('=')) {
        if name == "__REALTIME_TIMESTAMP" {
            let when = When::Epoch(value.parse().unwrap_or_default());
            entries.push(Entry { when, program: "", level: None, text: "" });
            continue;
        }
        let Some(entry) = entries.last_mut() else { continue };
        match name {
            "SYSLOG_IDENTIFIER" => entry.program = value,
            "PRIORITY" => entry.level = entry.level.or(value.parse().ok()),
            "MESSAGE" => {
                let (level, text) = split_level(value);
                (entry.level, entry.text) = (level.or(entry.level), text);
            }
            _ => {}
        }
    }
    entries
}

/// Parses a log file of Pacemaker, Corosync or syslog.
pub fn file(log: &str) -> Vec<Entry<'_>> {
    log.lines().filter_map(file_entry).collect()
}

/// Parses the output of `dmesg -r`.
pub fn dmesg(log: &str) -> Vec<Entry<'_>> {
    log.lines().filter_map(dmesg_entry).collect()
}

fn dmesg_entry(line: &str) -> Option<Entry<'_>> {
    let (number, rest) = line.strip_prefix('<')?.split_once('>')?;
    let (micros, text) = split_boot_time(rest)?;
    // The higher bits are the facility.
    let level = number.parse::<u8>().ok().map(|number| number % 8);
    Some(Entry { when: When::Boot(micros), program: "kernel", level, text })
}

pub(crate) fn file_entry(line: &str) -> Option<Entry<'_>> {
    let Some((when, rest)) = split_wall_time(line) else { return entry_with_name_first(line) };
    if let Some(rest) = rest.strip_prefix('[') {
        // Corosync: `[301] node-1 corosync notice  [QUORUM] text`. Pacemaker 1.1: `[301] node-1       crmd:   notice: text`.
        let (_, rest) = rest.split_once("] ")?;
        let (_, rest) = rest.split_once(' ')?;
        let (program, rest) = rest.trim_start().split_once(' ')?;
        let rest = rest.trim_start();
        if let Some(program) = program.strip_suffix(':') {
            let (level, text) = split_level(rest);
            return Some(Entry { when, program, level, text });
        }
        let (level, text) = rest.split_once(' ')?;
        return Some(Entry { when, program, level: level_number(level), text: text.trim_start() });
    }
    // Two spaces: an agent that writes to the file itself omits the host.
    let rest = if rest.starts_with(' ') { rest } else { rest.split_once(' ')?.1 };
    let rest = rest.trim_start();
    let (program, rest) = rest.split_at_checked(rest.find(['[', ':', ' '])?)?;
    // `     [81] (function) \tnotice: text`, `[410]:    INFO: text`, `: [  171.429301] text`.
    let rest = if rest.starts_with(':') { rest } else { rest.split_once(']')?.1 };
    let rest = rest.trim_start_matches([':', ' ']);
    let message = rest.strip_prefix('(').and_then(|message| Some(without_details(message.split_once(')')?.1)));
    let rest = message.unwrap_or(rest);
    let (level, text) = split_level(split_boot_time(rest).map_or(rest, |(_, text)| text));
    Some(Entry { when, program, level, text })
}

/// Agents in Perl and Python write `pgsqlms(db)[410]:\tJan 01 09:03:32 ERROR: text`.
fn entry_with_name_first(line: &str) -> Option<Entry<'_>> {
    let (name, rest) = line.split_once("]:\t")?;
    let (program, _) = name.rsplit_once('[')?;
    let (when, rest) = split_wall_time(rest)?;
    let (level, text) = split_level(rest);
    Some(Entry { when, program, level, text })
}

/// A message without the details that Pacemaker writes after `| `, and does not send to syslog. Within brackets, the bar is
/// part of what an agent has printed.
pub fn without_details(message: &str) -> &str {
    let mut depth = 0_usize;
    for (at, byte) in message.bytes().enumerate() {
        match byte {
            b'(' | b'[' => depth += 1,
            b')' | b']' => depth = depth.saturating_sub(1),
            b'|' if depth == 0 && message[at..].starts_with("| ") => return message[..at].trim_end(),
            _ => {}
        }
    }
    message
}

/// Parses the time at the start of a line, `Dec 17 09:03:32.264 ` or `2026-12-17T09:03:32.264322+00:00 `, and returns the rest.
fn split_wall_time(line: &str) -> Option<(When, &str)> {
    let (month, day, rest) = if let Some(at) = MONTHS.iter().position(|month| line.starts_with(month)) {
        let (day, rest) = line.get(3..)?.trim_start().split_once(' ')?;
        (u8::try_from(at + 1).ok()?, day, rest)
    } else {
        let (date, rest) = line.split_once('T')?;
        let (_, date) = date.split_once('-')?;
        let (month, day) = date.split_once('-')?;
        (month.parse().ok()?, day, rest)
    };
    let (clock, rest) = rest.split_once(' ')?;
    let (clock, part) = clock.split(['+', '-', 'Z']).next()?.split_once('.').unwrap_or((clock, ""));
    let mut parts = clock.split(':').map(|part| part.get(..2)?.parse::<u8>().ok().map(u64::from));
    let seconds = parts.next()?? * 3600 + parts.next()?? * 60 + parts.next()??;
    let micros = seconds * 1_000_000 + fraction(part)?;
    Some((When::Wall { month, day: day.parse().ok()?, micros }, rest))
}

/// Parses the timestamp of a kernel message, `[  171.429301] text`, in microseconds since the boot, and returns the rest.
fn split_boot_time(text: &str) -> Option<(u64, &str)> {
    let (stamp, text) = text.strip_prefix('[')?.split_once("] ")?;
    let (seconds, part) = stamp.trim_start().split_once('.')?;
    Some((u64::from(seconds.parse::<u32>().ok()?) * 1_000_000 + fraction(part)?, text))
}

/// Parses the digits after a decimal point, in millionths.
fn fraction(digits: &str) -> Option<u64> {
    format!("{digits:0<6}").get(..6)?.parse().ok()
}

/// Parses the level at the start of a text, `notice: text`, if there is one, and returns the rest.
fn split_level(text: &str) -> (Option<u8>, &str) {
    let text = text.trim_start();
    let prefix = text.split_once(':').and_then(|(word, rest)| Some((level_number(word)?, rest.trim_start())));
    prefix.map_or((None, text), |(level, rest)| (Some(level), rest))
}

/// The syslog number of a level, as spelled by Pacemaker, Corosync and resource agents.
pub(crate) fn level_number(word: &str) -> Option<u8> {
    const LEVELS: [&str; 9] = ["emerg", "alert", "crit", "error", "warning", "notice", "info", "debug", "trace"];
    let at = LEVELS.iter().position(|known| word.eq_ignore_ascii_case(known))?;
    u8::try_from(at.min(7)).ok()
}
