//! The log lines of `hatui logs`.

use serde_json::json;

use super::lines::plain;
use crate::model::NodeName;
use crate::model::tools::logs::LogLine;
use crate::session::{Logs, Session};
use crate::text::clock::{date, rfc3339, time};
use crate::text::{Line, Tone, labels};

/// The version of the format; it rises when a key is removed or changes its meaning.
const VERSION: u32 = 1;

/// The lines, oldest first, as JSON (`docs/reference/json/logs.md`).
pub fn logs_json(logs: &Logs) -> String {
    plain(logs.lines.iter().map(|(node, line)| Line::plain(json_line(node, line))), false)
}

pub fn log_lines(session: &Session, logs: &Logs) -> Vec<Line> {
    logs.lines.iter().map(|(node, line)| text_line(node, line, session.utc_offset_s())).collect()
}

fn json_line(node: &NodeName, line: &LogLine) -> String {
    let entry = json!({
        "hatui-logs": VERSION,
        "at": rfc3339(line.at),
        "node": node,
        "program": line.program,
        "level": line.level,
        "text": line.text,
    });
    entry.to_string()
}

fn text_line(node: &NodeName, line: &LogLine, utc_offset_s: i32) -> Line {
    Line::of(Tone::Dim, format!("{} {} ", date(line.at, utc_offset_s), time(line.at, utc_offset_s)))
        .and(Tone::Accent, node.as_str())
        .and(labels::log_tone(line.level), format!(" {}: {}: {}", line.program, line.level, line.text))
}
