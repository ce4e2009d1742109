//! The head of a line in any log: time, host, program and level.

use super::time::{WrittenTime, take_time};
use crate::log::{Entry, When, level_number};

/// A line of syslog, `journalctl`, `dmesg`, or of the files of Pacemaker and Corosync.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LogLine<'a> {
    /// By the clock of its host.
    pub time: WrittenTime,
    /// `None`: the format has none.
    pub host: Option<&'a str>,
    /// Without path and process id.
    pub program: &'a str,
    /// The syslog level.
    pub level: Option<u8>,
    /// The message without its level.
    pub text: &'a str,
}

/// Parses a line, also one that is quoted, or has the file name and the number that `grep` prints before it.
pub fn log_line(line: &str) -> Option<LogLine<'_>> {
    let mut rest = line.trim_ascii_end().trim_start_matches([' ', '\t', '>']);
    for _ in 0..3 {
        if let Some(line) = plain_line(rest).or_else(|| agent_line(rest)) {
            return Some(line);
        }
        rest = without_label(rest)?.trim_ascii_start();
    }
    None
}

/// In the file of Pacemaker, a resource agent can put its tag first: `IPaddr2(vip)[9]: Dec 27 03:00:00  ERROR: …`.
fn agent_line(line: &str) -> Option<LogLine<'_>> {
    let (tag, rest) = line.split_once(':')?;
    let program = tag.split('[').next().filter(|program| program.ends_with(')') && !program.contains(' '))?;
    let mut text = rest.trim_ascii_start();
    let time = take_time(&mut text)?;
    Some(LogLine { time, host: None, program, level: None, text }.with_bare_text())
}

/// After `messages:`, `12:`, `12-` and the `12` of `cat -n`.
fn without_label(line: &str) -> Option<&str> {
    let after_number = line.trim_start_matches(|c: char| c.is_ascii_digit());
    let numbered = after_number.strip_prefix(['-', '\t', ' ']).filter(|_| after_number.len() < line.len());
    numbered.or_else(|| line[line.find([':', ' '])?..].strip_prefix(':'))
}

/// Takes what stands between two marks at the start of a text.
fn take_between<'a>(text: &mut &'a str, open: char, close: char) -> Option<&'a str> {
    let rest = text.strip_prefix(open)?;
    let end = rest.find(close)?;
    *text = rest[end + 1..].trim_ascii_start();
    Some(&rest[..end])
}

fn first_word(text: &str) -> &str {
    &text[..text.bytes().position(|byte| byte.is_ascii_whitespace()).unwrap_or(text.len())]
}

fn take_word<'a>(text: &mut &'a str) -> &'a str {
    let word = first_word(text);
    *text = text[word.len()..].trim_ascii_start();
    word
}

/// Takes `[301]`, or the `[  171.429301]` and `[ T253]` of the kernel, but not `[TOTEM ]`.
fn take_number(text: &mut &str) -> bool {
    let mut rest = *text;
    let inner = take_between(&mut rest, '[', ']').unwrap_or_default().trim_start_matches([' ', 'T', 'C']);
    let is_number = !inner.is_empty() && inner.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
    if is_number {
        *text = rest;
    }
    is_number
}

fn level_of(word: &str) -> Option<u8> {
    match word {
        "WARN" | "warn" => Some(4),
        "err" => Some(3),
        _ => level_number(word),
    }
}

fn plain_line(mut rest: &str) -> Option<LogLine<'_>> {
    let level = match take_between(&mut rest, '<', '>') {
        Some(priority) => Some(priority.parse::<u8>().ok()? % 8),
        None => None,
    };
    if let Some(fields) = rest.strip_prefix("1 ").filter(|_| level.is_some()) {
        return rfc_5424(fields, level);
    }
    let has_iso_time_of_dmesg = matches!(rest.as_bytes().get(10..20), Some([b'T', .., b',']));
    let mut bracketed = take_between(&mut rest, '[', ']');
    let time = take_time(bracketed.as_mut().unwrap_or(&mut rest))?;
    let line = LogLine { time, host: None, program: "kernel", level, text: rest.trim_ascii_start() };
    if bracketed.is_none() && line.text.starts_with(',') {
        return with_sender_between_commas(line);
    }
    if bracketed.is_some() || has_iso_time_of_dmesg { Some(line) } else { with_sender(line) }
}

/// Reads a line from a template of syslog that has commas between its fields: `,node1,daemon,notice,crmd[7]:,text`.
fn with_sender_between_commas(mut line: LogLine<'_>) -> Option<LogLine<'_>> {
    /// The host, the facility, the level and the program.
    const MOST_FIELDS: usize = 4;

    let mut rest = line.text;
    for _ in 0..MOST_FIELDS {
        rest = rest.strip_prefix(',')?.trim_ascii_start();
        let (field, after) = rest.split_at(rest.find([',', '[', ':'])?);
        let field = field.trim_ascii_end();
        if field.is_empty() || field.contains(' ') {
            return None;
        }
        rest = after;
        let is_tag = !rest.starts_with(',');
        if !is_tag && let Some(level) = field.rsplit('.').next().and_then(level_of) {
            line.level = Some(level);
        } else if !is_tag && is_facility(field) {
            // No reader of a line needs its facility.
        } else if !is_tag && line.host.is_none() {
            line.host = Some(field);
        } else {
            take_number(&mut rest);
            let text = rest.trim_start_matches([':', ',']);
            return Some(LogLine { program: field.rsplit('/').next()?, text, ..line }.with_bare_text());
        }
    }
    None
}

/// The facilities of syslog to which the programs of a cluster write.
fn is_facility(word: &str) -> bool {
    matches!(word, "daemon" | "kern" | "user") || matches!(word.as_bytes(), [b'l', b'o', b'c', b'a', b'l', b'0'..=b'7'])
}

fn rfc_5424(mut rest: &str, level: Option<u8>) -> Option<LogLine<'_>> {
    let time = take_time(&mut take_word(&mut rest))?;
    let host = Some(take_word(&mut rest)).filter(|host| *host != "-");
    let program = take_word(&mut rest);
    let _process_id = take_word(&mut rest);
    let _message_id = take_word(&mut rest);
    let text = rest.strip_prefix('-').or_else(|| Some(rest.split_once("] ")?.1))?;
    Some(LogLine { time, host, program, level, text }.with_bare_text())
}

/// Reads host and program from the text of a line.
fn with_sender(mut line: LogLine<'_>) -> Option<LogLine<'_>> {
    let mut rest = line.text;
    // The files of Corosync and of Pacemaker 1.1 have the process id first.
    let has_leading_id = take_number(&mut rest);
    let first = first_word(rest);
    if !first.ends_with(':') && !first.contains('[') && first != "corosync" && level_of(first).is_none() {
        line.host = Some(take_word(&mut rest));
    }
    // `daemon.notice` of some templates, or the level that Corosync prints in the foreground.
    if let Some(level) = first_word(rest).trim_matches(['<', '>', '[', ']']).rsplit('.').next().and_then(level_of) {
        line.level = Some(level);
        take_word(&mut rest);
        if rest.starts_with('[') {
            return Some(LogLine { program: "corosync", text: rest, ..line });
        }
    }
    let end = rest.bytes().position(|byte| matches!(byte, b'[' | b':' | b' ' | b'\t'))?;
    line.program = rest[..end].rsplit('/').next()?;
    rest = rest[end..].trim_ascii_start();
    let has_id = take_number(&mut rest);
    let mut has_function = false;
    if let Some(text) = rest.strip_prefix(':') {
        rest = text.trim_ascii_start();
        // Early 1.1: `crmd: [5660]: WARN: function: text`.
        has_function = has_leading_id || (line.program != "kernel" && take_number(&mut rest));
        rest = rest.trim_start_matches(':');
    } else if has_id {
        take_between(&mut rest, '(', ')');
    } else if line.program != "corosync" {
        return None;
    } else if !rest.starts_with('[') {
        line.level = level_of(take_word(&mut rest));
    }
    line = LogLine { text: rest, ..line }.with_bare_text();
    let function = first_word(line.text);
    if has_function
        && function.ends_with(':')
        && (function.contains('_') || line.text.contains(":\t") || function.starts_with("Log"))
    {
        take_word(&mut line.text);
    }
    Some(line)
}

impl<'a> LogLine<'a> {
    /// Takes the level, or the time stamp of the kernel, from the start of the text.
    #[must_use]
    pub fn with_bare_text(mut self) -> Self {
        self.text = self.text.trim_ascii();
        while self.program == "kernel" && take_number(&mut self.text) {}
        if let Some(level) = first_word(self.text).strip_suffix(':').and_then(level_of) {
            self.level = Some(level);
            take_word(&mut self.text);
        }
        self
    }

    /// The line for the grammars of messages, which need no time.
    pub fn entry(&self) -> Entry<'a> {
        Entry { when: When::Epoch(0), program: self.program, level: self.level, text: self.text }
    }
}
