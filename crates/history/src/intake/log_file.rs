//! The lines of one file, by the host that has written them.

use std::collections::BTreeMap;

use hatui_parsers::history::LogLine;
use hatui_parsers::history::meaning::{Meaning, meaning};

use super::{FileOrigin, LineDamage};
use crate::calendar::{Anchors, add_anchor, time_within};
use crate::logs::RecordedLog;
use crate::model::Text;
use crate::observe::messages::public_message;
use crate::wire::Stamp;

/// How the programs of a cluster begin.
const CLUSTER_PROGRAMS: [&str; 10] =
    ["pacemaker", "corosync", "crmd", "pengine", "stonith", "lrmd", "attrd", "cib", "sbd", "booth"];

/// What a host or an anchor costs, in bytes.
const ENTRY_OVERHEAD: usize = 512;

#[derive(Debug)]
pub struct LogFile {
    pub origin: FileOrigin,
    pub(super) hosts: BTreeMap<String, HostLog>,
    pub(super) is_wrapped: bool,
    pub(super) unread: Option<UnreadRows>,
    /// Agents write lines without a host into the file of Pacemaker.
    last_host: String,
}

/// The rows after the first log line that are none themselves.
#[derive(Debug)]
pub(super) struct UnreadRows {
    pub(super) count: usize,
    pub(super) first: Text,
}

#[derive(Debug, Default)]
pub(super) struct HostLog {
    pub(super) log: RecordedLog,
    pub(super) has_cluster_lines: bool,
    pub(super) offsets: Anchors,
    /// The last time in a message that agrees with the head of its line.
    pub(super) dated: Option<Stamp>,
}

impl LogFile {
    pub fn new(origin: FileOrigin) -> Self {
        Self { origin, hosts: BTreeMap::new(), is_wrapped: false, unread: None, last_host: String::new() }
    }

    pub fn add_unread(&mut self, row: &str) {
        if !self.hosts.is_empty()
            && row.contains(char::is_alphanumeric)
            && !row.starts_with("-- ")
            && !row.contains("__CURSOR")
        {
            self.unread.get_or_insert_with(|| UnreadRows { count: 0, first: public_message(row) }).count += 1;
        }
    }

    /// Returns the bytes that the line costs.
    pub(super) fn add(&mut self, line: LogLine<'_>, damage: LineDamage) -> usize {
        self.is_wrapped |= damage == LineDamage::Wrapped && is_of_cluster(line);
        let line = LogLine { program: program_of_unit(line).unwrap_or(line.program), ..line };
        if let Some(host) = line.host.filter(|host| *host != self.last_host) {
            self.last_host = format!("{host:.255}");
        }
        match self.hosts.get_mut(&self.last_host) {
            Some(host) => host.add(line, damage),
            None => {
                ENTRY_OVERHEAD
                    + self.origin.path.len()
                    + self.hosts.entry(self.last_host.clone()).or_default().add(line, damage)
            }
        }
    }
}

fn is_of_cluster(line: LogLine<'_>) -> bool {
    CLUSTER_PROGRAMS.iter().any(|start| line.program.starts_with(start))
        || (line.program == "kernel" && line.text.contains("drbd") && !line.text.starts_with("drbd:"))
}

impl HostLog {
    fn add(&mut self, line: LogLine<'_>, damage: LineDamage) -> usize {
        self.has_cluster_lines = self.has_cluster_lines || is_of_cluster(line);
        if damage == LineDamage::Cut && is_of_cluster(line) {
            return self.log.add(line) + self.log.note_cut(line);
        }
        let within = time_within(line.text).filter(|at| self.dated.is_none_or(|last| at.secs() > last.secs() + 600));
        if within.and_then(|at| add_anchor(&mut self.offsets, line.time, at)).is_some() {
            self.dated = within;
            return ENTRY_OVERHEAD + self.log.add(line);
        }
        self.log.add(line)
    }
}

/// `journalctl -o with-unit` has one name for all daemons of Pacemaker, so the message must tell which it is.
fn program_of_unit(line: LogLine<'_>) -> Option<&str> {
    const DAEMONS: [&str; 5] =
        ["pacemaker-controld", "pacemaker-schedulerd", "pacemaker-fenced", "pacemakerd", "pacemaker-attrd"];
    match line.program {
        "init.scope" => Some("systemd"),
        "pacemaker.service" => {
            let daemon = DAEMONS.into_iter().find(|program| {
                !matches!(meaning(&LogLine { program, ..line }.entry()), None | Some(Meaning::Warning(_)))
            });
            daemon.or(Some("pacemakerd"))
        }
        unit => unit.strip_suffix(".service"),
    }
}
