//! The program that reads the records of a node, and its output. `collect.sh` describes the format.

use hatui_parsers::cib::SECRET_WORDS;
use hatui_parsers::history::{meaning, secret_pattern};
use hatui_parsers::xml::MAX_DOCUMENT_BYTES;
use jiff::tz::TimeZone;

use super::clocks::difference;
use super::records::NodeRecords;
use super::{Period, Records};
use crate::model::NodeName;
use crate::observe::root_program;
use crate::wire::{Argv, Stamp};

/// The most output of a node, in bytes.
const MOST_OUTPUT: usize = 256 << 20;

/// One of these is in each line of an agent whose level is no phrase already.
const OF_AGENTS: [&str; 3] = ["INFO:", "output [ ", "stderr [ "];

/// `known`: the time of the node before which its scheduler inputs are not needed.
pub fn argv(nonce: &str, sudo: bool, period: Period, known: Option<Stamp>) -> Argv {
    let times = [period.first_record(), period.last_record()].map(|at| at.secs().to_string());
    let program = root_program("hatui-history", concat!(include_str!("prelude.sh"), include_str!("collect.sh")), sudo);
    let filter = [[meaning::phrases(), OF_AGENTS.to_vec()].concat().join("\n"), meaning::programs().join("|")];
    let known = known.map(|at| at.secs().to_string());
    program.arg(nonce).args(times).args(filter).arg(SECRET_WORDS.join("|")).arg(secret_pattern()).args(known)
}

/// Reads the output of one node as it arrives.
pub struct Collector {
    mark: String,
    node: NodeName,
    hello: NodeRecords,
    part: CollectedPart,
    document: String,
    /// The distinct lines of the CIBs.
    lines: Vec<Box<str>>,
    unfinished: Vec<u8>,
    received: usize,
}

enum CollectedPart {
    Nothing,
    Cib(String),
    Log(String),
    Fencings,
    End,
}

impl Collector {
    /// `name` stands for the node until it tells its own.
    pub fn new(nonce: &str, name: &str) -> Self {
        Self {
            mark: format!("@hatui {nonce} "),
            node: NodeName::new(name),
            hello: NodeRecords::default(),
            part: CollectedPart::Nothing,
            document: String::new(),
            lines: Vec::new(),
            unfinished: Vec::new(),
            received: 0,
        }
    }

    pub fn is_complete(&self) -> bool {
        matches!(self.part, CollectedPart::End)
    }

    /// The clock of the node when it began.
    pub fn node_time(&self) -> Option<Stamp> {
        self.hello.now
    }

    /// An error: the rest cannot be read.
    pub fn push(&mut self, bytes: &[u8], now: Stamp, records: &mut Records) -> Result<(), String> {
        for piece in bytes.split_inclusive(|byte| *byte == b'\n') {
            self.received += piece.len();
            self.unfinished.extend_from_slice(piece);
            if self.received + self.lines.len() * 32 > MOST_OUTPUT {
                return Err(format!("more than {} MiB of output: choose a shorter period", MOST_OUTPUT >> 20));
            }
            if self.unfinished.pop_if(|byte| *byte == b'\n').is_some() {
                records.check_room()?;
                let line = core::mem::take(&mut self.unfinished);
                self.read_line(&String::from_utf8_lossy(&line), now, records);
            }
        }
        Ok(())
    }

    fn read_line(&mut self, line: &str, now: Stamp, records: &mut Records) {
        if let Some(head) = line.strip_prefix(&self.mark) {
            return self.read_head(head, now, records);
        }
        let text = match (&self.part, line.strip_prefix('+')) {
            (CollectedPart::Log(name), _) => return records.add_log_line(&self.node, name, line),
            (CollectedPart::Fencings, _) => line,
            (_, Some(new)) => {
                self.lines.push(new.into());
                new
            }
            (_, None) => {
                let earlier = line.parse::<usize>().ok().and_then(|number| self.lines.get(number.checked_sub(1)?));
                earlier.map_or("<", AsRef::as_ref)
            }
        };
        if self.document.len() <= MAX_DOCUMENT_BYTES {
            self.document.extend([text, "\n"]);
        }
    }

    fn read_head(&mut self, head: &str, now: Stamp, records: &mut Records) {
        match core::mem::replace(&mut self.part, CollectedPart::Nothing) {
            CollectedPart::Cib(name) => records.add_cib(Some(&self.node), &name, &self.document, self.hello.now),
            CollectedPart::Fencings => records.add_fence_history(&self.node, &self.document),
            _ => {}
        }
        self.document.clear();
        match head.split_once(' ').unwrap_or((head, "")) {
            ("hello", rest) => {
                let (seconds, zone) = rest.split_once(' ').unwrap_or_default();
                let seconds = seconds.parse::<f64>().ok().filter(|seconds| (0.0..=u32::MAX.into()).contains(seconds));
                self.hello.now = seconds.map(|seconds| Stamp::from_micros((seconds * 1e6) as u64));
                self.hello.ahead = self.hello.now.map(|own| difference(own, now));
                self.hello.zone = TimeZone::posix(zone).ok();
            }
            ("node", name) => {
                self.node = NodeName::new(name);
                let node = records.nodes.entry(self.node.clone()).or_default();
                (node.now, node.ahead, node.zone) = (self.hello.now, self.hello.ahead, self.hello.zone.clone());
            }
            ("cib", name) => self.part = CollectedPart::Cib(name.to_owned()),
            ("log", name) => self.part = CollectedPart::Log(name.to_owned()),
            ("fencings", _) => self.part = CollectedPart::Fencings,
            ("gap", text) => records.add_gap(&format!("{}: {text}", self.node)),
            ("bye", _) => self.part = CollectedPart::End,
            _ => {}
        }
    }
}
