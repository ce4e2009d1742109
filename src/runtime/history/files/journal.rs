//! The outputs of `journalctl` that have fields: `export`, `verbose`, and all kinds of `json`.

use hatui_parsers::history::{LogLine, WrittenTime, take_time};
use serde::Deserialize;

/// The fields of one entry. JSON has them in any order.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "SCREAMING_SNAKE_CASE")]
pub(super) struct JournaldEntry {
    #[serde(rename = "__REALTIME_TIMESTAMP")]
    micros: String,
    #[serde(skip)]
    heading: Option<WrittenTime>,
    #[serde(rename = "_HOSTNAME")]
    host: Option<String>,
    syslog_identifier: String,
    priority: String,
    message: String,
}

impl JournaldEntry {
    /// Reads a line. Returns the entry that ends with it, or before it.
    pub(super) fn push(&mut self, line: &str) -> Option<Self> {
        let mut line = line.trim_start_matches("data: ").trim_start_matches('\x1e').trim_ascii().trim_end_matches(',');
        if line.starts_with('{') {
            return serde_json::from_str(line).ok();
        }
        if matches!(line, "" | "}") || line.starts_with("__CURSOR=") {
            return Some(core::mem::take(self));
        }
        if line.ends_with(']')
            && let Some(time) = take_time(&mut line)
            && line.starts_with(" [s=")
        {
            return Some(core::mem::replace(self, Self { heading: Some(time), ..Self::default() }));
        }
        let is_json = line.starts_with('"');
        let end = line.find(if is_json { ':' } else { '=' })?;
        let field = match line[..end].trim_matches(['"', ' ']) {
            "__REALTIME_TIMESTAMP" => &mut self.micros,
            "_HOSTNAME" => self.host.get_or_insert_default(),
            "SYSLOG_IDENTIFIER" => &mut self.syslog_identifier,
            "PRIORITY" => &mut self.priority,
            "MESSAGE" => &mut self.message,
            _ => return None,
        };
        let value = &line[end + 1..];
        *field = if is_json { serde_json::from_str(value).ok()? } else { value.to_owned() };
        None
    }

    pub(super) fn has_begun(&self) -> bool {
        !self.micros.is_empty() || self.heading.is_some()
    }

    pub(super) fn line(&self) -> Option<LogLine<'_>> {
        let micros = self.micros.parse::<u64>().ok().filter(|micros| u32::try_from(micros / 1_000_000).is_ok());
        let line = LogLine {
            time: micros.map(WrittenTime::Epoch).or(self.heading)?,
            host: self.host.as_deref(),
            program: &self.syslog_identifier,
            level: self.priority.parse().ok(),
            text: &self.message,
        };
        Some(line.with_bare_text())
    }
}
