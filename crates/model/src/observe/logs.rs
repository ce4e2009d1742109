//! The logs of a node: the program that reads them there, and its output → the model's types.

use core::time::Duration;

use hatui_parsers::agent_runs::{self, RunEnd};
use hatui_parsers::frame::{Bounds, Frame, Item, Nonce, WatchFrames};
use hatui_parsers::history::meaning::{Meaning, meaning};
use hatui_parsers::log::{self, Entry, When};

use super::sources::{program, tool_path};
use crate::model::cluster::fencing::attempts::DeviceAttempt;
use crate::model::tools::logs::{LogLevel, LogLine};
use crate::model::{Cluster, NodeLog, NodeName, ResourceId, Text};
use crate::wire::{Argv, Stamp, civil};

/// The timeout for reading the logs on a node.
pub const LOGS_LIMIT: Duration = Duration::from_secs(20);

/// The program on the node. It only reads, and contains only constants.
const PROGRAM: &str = concat!(include_str!("prelude.sh"), include_str!("logs.sh"));

/// The command that prints the last lines of a node's logs.
pub fn logs_argv(nonce: &str) -> Argv {
    let limit = LOGS_LIMIT.as_secs().to_string();
    program(tool_path("timeout").arg(limit).arg("sh"), "hatui-logs", PROGRAM.len(), PROGRAM).arg(nonce)
}

/// Reads the output of the program. With an invalid nonce, the output is ignored.
pub fn read_logs(nonce: &str, output: &[u8]) -> NodeLog {
    let mut node_log = NodeLog::default();
    let Ok(nonce) = Nonce::new(nonce) else { return node_log };
    let mut clock = QueryClock::default();
    let mut parts: Vec<LogPart> = Vec::new();
    let mut frames = WatchFrames::new(&nonce, Bounds::default());
    frames.push(output);
    while let Some(item) = frames.next() {
        match item {
            Item::Frame(frame) => match frame.kind.as_str() {
                "hello" => clock = QueryClock::from_hello(&frame),
                "part" => parts.push(LogPart { head: frame, lines: String::new() }),
                "denied" => node_log.denied.extend(frame.text("of").map(Text::new)),
                _ => {}
            },
            Item::Raw(line) => {
                if let Some(LogPart { lines, .. }) = parts.last_mut() {
                    lines.push_str(&String::from_utf8_lossy(&line));
                    lines.push('\n');
                }
            }
            // A line above the length limit.
            Item::Error(_) => {}
        }
    }
    for entry in parts.iter().flat_map(LogPart::entries) {
        node_log.lines.extend(clock.line(&entry));
    }
    node_log.lines.sort_by_key(|line| line.at);
    node_log
}

/// The results of fence agents in the log of a node.
pub fn read_fence_attempts(node_log: &NodeLog, node: &NodeName, cluster: &Cluster) -> Vec<DeviceAttempt> {
    let mut attempts = Vec::new();
    for line in &node_log.lines {
        let entry =
            Entry { when: When::Epoch(line.at.micros()), program: &line.program, level: None, text: &line.text };
        if let Some(Meaning::FenceAgent { target, device, failure }) = meaning(&entry) {
            let (at, target) = (cluster.by_clock_of(node, line.at.secs()), NodeName::new(target));
            attempts.push(DeviceAttempt::new(at, target, ResourceId::new(device), failure.is_some(), cluster));
        }
    }
    attempts
}

struct LogPart {
    head: Frame,
    lines: String,
}

impl LogPart {
    /// Those to show. An operation that has failed or hangs adds the lines that their level would hide.
    fn entries<'a>(&'a self) -> Vec<Entry<'a>> {
        let mut entries = match self.head.text("how") {
            Some("journal") => log::journal(&self.lines),
            Some("dmesg") => log::dmesg(&self.lines),
            _ => log::file(&self.lines),
        };
        if self.head.text("of") != Some("agents") {
            entries.retain(is_relevant);
            return entries;
        }
        let mut hidden = Vec::new();
        for (resource, runs) in agent_runs::by_resource(entries) {
            let lines = runs.into_iter().filter(|run| run.end != RunEnd::Good).flat_map(|run| run.lines);
            let named = |line: Entry<'a>| Entry {
                program: if line.program.is_empty() { resource } else { line.program },
                ..line
            };
            hidden.extend(lines.filter(|line| !is_relevant(line)).map(named));
        }
        hidden
    }
}

/// Whether to show a message: from level notice on, all messages of DRBD's kernel module, and link changes of Corosync, which
/// have the level info.
fn is_relevant(entry: &Entry<'_>) -> bool {
    match (entry.level.unwrap_or(6), entry.program) {
        (0..=5, _) | (6, "kernel") => true,
        (6, "corosync") => entry.text.ends_with("is up") || entry.text.ends_with("is down"),
        _ => false,
    }
}

/// The clock of the node at the time of the query.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct QueryClock {
    pub(super) now: Stamp,
    /// The offset of its time zone from UTC, in seconds.
    utc_offset_s: i64,
    booted_at: Stamp,
}

impl QueryClock {
    /// `zone`: the number in `+0100` or `-0330`.
    pub(super) fn at(seconds: u64, zone: i64) -> Self {
        let now = Stamp::from_secs(seconds);
        let zone = zone.clamp(-1400, 1400);
        Self { now, utc_offset_s: (zone / 100 * 60 + zone % 100) * 60, booted_at: now }
    }

    pub(super) fn from_hello(hello: &Frame) -> Self {
        let seconds = hello.number("now").and_then(|now| u64::try_from(now).ok()).unwrap_or_default();
        let clock = Self::at(seconds, hello.number("zone").unwrap_or_default());
        let up = hello.text("up").and_then(|up| up.parse::<f64>().ok());
        let up = up.and_then(|up| Duration::try_from_secs_f64(up).ok()).unwrap_or_default();
        Self { booted_at: clock.now.before(up), ..clock }
    }

    pub(super) fn time_of(&self, entry: &Entry<'_>) -> Option<Stamp> {
        match entry.when {
            When::Epoch(micros) => Some(Stamp::from_micros(micros)),
            When::Boot(micros) => Some(self.booted_at + Duration::from_micros(micros)),
            When::Wall { month, day, micros } => self.wall(month, day, micros),
        }
    }

    fn line(&self, entry: &Entry<'_>) -> Option<LogLine> {
        let at = self.time_of(entry)?;
        let text = if entry.text.is_empty() { "(several lines: see journalctl)" } else { entry.text };
        let level = LogLevel::of(entry.level.unwrap_or(6));
        Some(LogLine { at, program: Text::new(entry.program), level, text: Text::foreign(text.trim_end()) })
    }

    /// A time within the last year.
    fn wall(&self, month: u8, day: u8, micros: u64) -> Option<Stamp> {
        let in_year = |year: u64| {
            let midnight = Stamp::from_utc(&format!("{year:04}-{month:02}-{day:02} 00:00:00Z"))?;
            let local = midnight + Duration::from_micros(micros);
            Some(Stamp::from_micros(local.micros().saturating_add_signed(-self.utc_offset_s * 1_000_000)))
        };
        let (year, ..) = civil(self.now.secs().saturating_add_signed(self.utc_offset_s) / 86_400);
        // A date in the future belongs to the previous year.
        let this = in_year(year).filter(|at| at.since(self.now) < Duration::from_hours(24));
        this.or_else(|| in_year(year.saturating_sub(1)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NONCE: &str = "0123456789abcdef";

    fn read(lines: &str) -> NodeLog {
        read_logs(NONCE, lines.replace('@', &format!("@hatui {NONCE} ")).as_bytes())
    }

    #[test]
    fn log_file_time_uses_year_and_zone_of_node() {
        // 2027-01-01 00:10 UTC; there it is 01:10.
        let node_log = read(
            "@hello v=1 now=1798762200 zone=+0100 up=600.00\n@part of=corosync how=file\n\
             Jan  1 01:05:00 [7] n1 corosync notice  [QUORUM] Members[1]: 1\n\
             Dec 31 23:00:00 [7] n1 corosync notice  [QUORUM] Members[2]: 1 2\n\
             @part of=kernel how=dmesg\n<1>[   60.5] block drbd0: Split-Brain detected but unresolved, dropping connection!\n@bye\n",
        );
        let lines: Vec<_> = node_log.lines.iter().map(|line| (line.at.utc(), line.level.word())).collect();
        let at = |at: &str| at.to_owned();
        assert_eq!(
            lines,
            [
                (at("2026-12-31 22:00:00Z"), "notice"),
                (at("2027-01-01 00:01:00Z"), "critical"),
                (at("2027-01-01 00:05:00Z"), "notice"),
            ]
        );
    }

    #[test]
    fn failed_run_is_shown_with_its_lines_of_any_level() {
        let node_log = read(
            "@hello v=1 now=1798762200 zone=+0000 up=600.00\n@part of=agents how=file\n\
             Jan 01 00:01:00  mysql(db)[1]:    INFO: of a good monitor\n\
             Jan 01 00:05:00  mysql(db)[2]:    INFO: no answer\n\
             Jan 01 00:05:00.1 n1 pacemaker-execd[3]: info: db_monitor_10000[2] error output [ no socket ]\n\
             Jan 01 00:05:00.2 n1 pacemaker-controld[4]: notice: Result of monitor operation for db on n1: not running\n",
        );
        let lines: Vec<_> = node_log.lines.iter().map(|line| format!("{}: {}", line.program, line.text)).collect();
        assert_eq!(lines, ["mysql(db): no answer", "db: no socket"]);
    }

    #[test]
    fn secrets_in_messages_are_hidden() {
        let node_log =
            read("@hello v=1\n@part of=kernel how=dmesg\n<1>[   60.5] bad line: requirepass hunter2 in redis.conf\n");
        assert!(node_log.lines[0].text.ends_with("requirepass **** in redis.conf"), "{node_log:?}");
    }

    #[test]
    fn denied_logs_are_listed_and_wrong_nonce_is_ignored() {
        assert_eq!(read("@hello v=1 now=1 zone=+0000 up=1\n@denied of=kernel\n@bye\n").denied, [Text::new("kernel")]);
        let output = b"@hatui 0123456789abcdee hello v=1\n@hatui 0123456789abcdee denied of=kernel\n";
        assert_eq!(read_logs(NONCE, output), NodeLog::default());
        assert_eq!(read_logs("", output), NodeLog::default());
    }
}
