//! The program that reads the records of a node, and its output. `collect.sh` describes the format.

use hatui_parsers::cib::SECRET_WORDS;
use hatui_parsers::history::{meaning, secret_pattern};
use hatui_parsers::xml::MAX_DOCUMENT_BYTES;
use jiff::tz::TimeZone;

pub use super::blocks::KnownBlocks;
use super::blocks::{ArrivingBlock, KnownInput, RecordBlock};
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

/// `known`: the blocks that the node need not send. With `None` it makes no blocks.
pub fn argv(nonce: &str, sudo: bool, period: Period, known: Option<&KnownBlocks>) -> Argv {
    let times = [period.first_record(), period.last_record()].map(|at| at.secs().to_string());
    let program = root_program("hatui-history", concat!(include_str!("prelude.sh"), include_str!("collect.sh")), sudo);
    let filter = [[meaning::phrases(), OF_AGENTS.to_vec()].concat().join("\n"), meaning::programs().join("|")];
    let known = known.map(KnownBlocks::checksums);
    program.arg(nonce).args(times).args(filter).arg(SECRET_WORDS.join("|")).arg(secret_pattern()).args(known)
}

/// Reads the output of one node as it arrives.
pub struct Collector<'a> {
    mark: String,
    node: NodeName,
    hello: NodeRecords,
    part: CollectedPart,
    document: String,
    /// The distinct lines of the CIBs.
    lines: Vec<Box<str>>,
    unfinished: Vec<u8>,
    received: usize,
    known: Option<&'a KnownBlocks>,
    block: Option<ArrivingBlock>,
    blocks: KnownBlocks,
}

enum CollectedPart {
    Nothing,
    Cib(String),
    Log(String),
    Fencings,
    End,
}

impl<'a> Collector<'a> {
    /// `name` stands for the node until it tells its own.
    pub fn new(nonce: &str, name: &str, known: Option<&'a KnownBlocks>) -> Self {
        Self {
            mark: format!("@hatui {nonce} "),
            node: NodeName::new(name),
            hello: NodeRecords::default(),
            part: CollectedPart::Nothing,
            document: String::new(),
            lines: Vec::new(),
            unfinished: Vec::new(),
            received: 0,
            known,
            block: None,
            blocks: KnownBlocks::default(),
        }
    }

    pub fn is_complete(&self) -> bool {
        matches!(self.part, CollectedPart::End)
    }

    /// The blocks of this reading, without the known ones that the node has not named again.
    pub fn into_blocks(self) -> KnownBlocks {
        self.blocks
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
                let line = String::from_utf8_lossy(&line);
                match line.strip_prefix(&self.mark) {
                    Some(head) => self.read_head(head, now, records)?,
                    None => self.read_line(&line, records),
                }
            }
        }
        Ok(())
    }

    fn read_line(&mut self, line: &str, records: &mut Records) {
        if let Some(block) = &mut self.block {
            block.lines.extend([line, "\n"]);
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

    fn add_cib(&mut self, name: &str, text: &str, records: &mut Records) {
        let members = records.add_cib(Some(&self.node), name, text, self.hello.now);
        if let (Some(block), Some(members), Some(cib)) = (&mut self.block, members, records.cibs.last())
            && cib.is_input
        {
            block.inputs.push(KnownInput { cib: cib.share(&records.documents, &mut self.blocks.documents), members });
        } else {
            // The next reading may be able to unpack the input.
            self.block = None;
        }
    }

    /// Reads a known block as if the node had sent it.
    fn repeat_block(&mut self, checksum: &str, records: &mut Records) -> Result<(), String> {
        let (Some(known), Some(block)) = (self.known, self.known.and_then(|known| known.get(checksum))) else {
            return Err("unknown checksum in the output".to_owned());
        };
        match block {
            RecordBlock::Lines(lines) => {
                let text = lines.text().map_err(|error| error.to_string())?;
                self.received += text.len();
                for line in text.split_terminator('\n') {
                    self.read_line(line, records);
                }
                self.blocks.add(checksum, RecordBlock::Lines(lines.clone()));
            }
            RecordBlock::Inputs(inputs) => {
                let mut kept = Vec::new();
                for input in inputs {
                    records.add_known_input(input, &known.documents);
                    kept.push(input.share(&known.documents, &mut self.blocks.documents));
                }
                self.blocks.add(checksum, RecordBlock::Inputs(kept));
            }
        }
        Ok(())
    }

    fn read_head(&mut self, head: &str, now: Stamp, records: &mut Records) -> Result<(), String> {
        let (word, rest) = head.split_once(' ').unwrap_or((head, ""));
        let has_line_blocks = match &self.part {
            CollectedPart::Cib(name) => name == "CIB",
            part => matches!(part, CollectedPart::Log(_)),
        };
        if !(has_line_blocks && matches!(word, "block" | "done" | "same")) {
            let document = core::mem::take(&mut self.document);
            match core::mem::replace(&mut self.part, CollectedPart::Nothing) {
                CollectedPart::Cib(name) => self.add_cib(&name, &document, records),
                CollectedPart::Fencings => records.add_fence_history(&self.node, &document),
                _ => {}
            }
        }
        match (word, rest) {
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
            ("block", checksum) => self.block = ArrivingBlock::new(checksum),
            ("done", _) => {
                if let Some(block) = self.block.take() {
                    block.finish(&mut self.blocks);
                }
            }
            ("same", checksum) => self.repeat_block(checksum, records)?,
            ("fencings", _) => self.part = CollectedPart::Fencings,
            ("gap", text) => records.add_gap(&format!("{}: {text}", self.node)),
            ("bye", _) => self.part = CollectedPart::End,
            _ => {}
        }
        Ok(())
    }
}
