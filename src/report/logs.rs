//! The log lines of `hatui logs`.

use serde_json::json;

use super::lines::plain;
use crate::app::clock::{date, rfc3339, time};
use crate::app::{App, Line, Logs};
use crate::model::{LogLine, NodeName};

/// The version of the format; it rises when a key is removed or changes its meaning.
const VERSION: u32 = 1;

/// The lines, oldest first, as JSON (`docs/logs-json.md`) or text.
pub fn logs(app: &App, logs: &Logs, json: bool, ascii: bool) -> String {
    let offset = app.utc_offset_s();
    let one_line = |(node, LogLine { at, program, level, text }): &(NodeName, LogLine)| {
        if json {
            return json!({
                "hatui-logs": VERSION,
                "at": rfc3339(*at),
                "node": node,
                "program": program,
                "level": level,
                "text": text,
            })
            .to_string();
        }
        format!("{} {} {node} {program}: {level}: {text}", date(*at, offset), time(*at, offset))
    };
    plain(logs.lines.iter().map(|line| Line::plain(one_line(line))), ascii && !json)
}
