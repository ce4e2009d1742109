//! The stream of hatui's watcher and preview on the nodes: protocol version 1 → frames and raw lines.
//!
//! ```text
//! frame-line = "@hatui " NONCE " " KIND *(" " KEY "=" VALUE) LF
//! NONCE      = 8*32 (0-9 / a-f)
//! KIND, KEY  = a-z *(a-z / 0-9 / "_" / "-")
//! VALUE      = *(any byte but space and LF)
//! ```
//!
//! With `bytes=N` a payload of N bytes follows, and a line feed. The stream arrives in parts of any size; the result
//! does not depend on them. The memory for incomplete lines and payloads is limited.

use std::collections::{BTreeMap, VecDeque};

use memchr::{memchr, memmem};
use nom::bytes::complete::{take_till, take_while};
use nom::character::complete::{char, satisfy};
use nom::combinator::recognize;
use nom::sequence::{preceded, separated_pair};
use nom::{IResult, Parser};

use crate::ParseError;
use crate::error::Expected;

const FORMAT: &str = "hatui watcher";

/// The number that marks the lines of one watcher, so that other output cannot imitate them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Nonce(String);

impl Nonce {
    /// Accepts 8 to 32 characters of `0-9a-f`.
    pub fn new(text: &str) -> Result<Self, ParseError> {
        let is_valid = (8..=32).contains(&text.len()) && text.bytes().all(|b| matches!(b, b'0'..=b'9' | b'a'..=b'f'));
        if is_valid {
            Ok(Self(text.to_owned()))
        } else {
            Err(ParseError::at(FORMAT, text.as_bytes(), 0, "a nonce of 8 to 32 hexadecimal digits"))
        }
    }

    /// The digits.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

/// The limits for lines and payloads.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Bounds {
    /// The longest line, in bytes without its `\n`.
    pub line: usize,
    /// The largest payload of a frame, in bytes.
    pub payload: usize,
}

impl Default for Bounds {
    /// 64 KiB for lines (the longest known line has less than 1 KiB), 16 MiB for payloads.
    fn default() -> Self {
        Self { line: 64 * 1024, payload: 16 * 1024 * 1024 }
    }
}

/// A message of the watcher or the preview.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Frame {
    /// The word after the nonce.
    pub kind: String,
    /// Keys and values, without `bytes`; values may be empty.
    fields: BTreeMap<String, String>,
    /// The payload, if the line has `bytes=`; `bytes=0` is an empty payload.
    pub payload: Option<Vec<u8>>,
}

impl Frame {
    /// The value of `key`; invalid UTF-8 is U+FFFD.
    pub fn text(&self, key: &str) -> Option<&str> {
        self.fields.get(key).map(String::as_str)
    }

    /// The value of `key` as a number.
    pub fn number(&self, key: &str) -> Option<i64> {
        self.text(key)?.parse().ok()
    }
}

/// An item of the stream. Lines before the first `hello` frame come from login scripts and are dropped.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Item {
    /// A message with the nonce of this watcher.
    Frame(Frame),
    /// Another line: output of a tool, for example `drbdsetup events2`.
    Raw(Vec<u8>),
    /// An error; the stream continues.
    Error(String),
}

#[derive(Debug, Clone)]
enum State {
    /// In a line, or before one.
    Line,
    /// In a payload, or before the `\n` that ends it. Of a payload that is too large only the last byte is kept.
    Payload { frame: Frame, announced: u64, received: u64, last: u8 },
    /// After a payload with a wrong size: searching for the next line with the nonce.
    /// `at_start`: the next byte is at the start of a line.
    Resync { skipped: u64, at_start: bool },
}

/// Splits the stream into [`Item`]s.
#[derive(Debug, Clone)]
pub struct WatchFrames {
    /// The start of every line of this watcher.
    prefix: Vec<u8>,
    bounds: Bounds,
    /// The incomplete line, and its length. A line that is too long is not kept.
    partial: Vec<u8>,
    length: usize,
    state: State,
    greeted: bool,
    items: VecDeque<Item>,
}

impl WatchFrames {
    /// A reader for a stream with this nonce.
    pub fn new(nonce: &Nonce, bounds: Bounds) -> Self {
        Self {
            prefix: format!("@hatui {} ", nonce.0).into_bytes(),
            bounds,
            partial: Vec::new(),
            length: 0,
            state: State::Line,
            greeted: false,
            items: VecDeque::new(),
        }
    }

    /// Adds the next bytes of the stream. [`next`](Self::next) returns the complete items.
    pub fn push(&mut self, mut bytes: &[u8]) {
        while !bytes.is_empty() {
            let available = bytes.len();
            self.state = match std::mem::replace(&mut self.state, State::Line) {
                State::Line => match self.line(&mut bytes) {
                    Some(Ok(line)) if line.starts_with(&self.prefix) => self.begin_frame(&line),
                    Some(Ok(line)) if self.greeted => self.emit(Item::Raw(line)),
                    Some(Err(length)) => self.emit(Item::Error(format!("line too long: {length} bytes"))),
                    Some(Ok(_)) | None => State::Line,
                },
                State::Payload { frame, announced, received, last } => {
                    self.payload(&mut bytes, frame, announced, received, last)
                }
                State::Resync { skipped, at_start } => match self.line(&mut bytes) {
                    Some(Ok(line)) if at_start && line.starts_with(&self.prefix) => self.begin_frame(&line),
                    line => State::Resync {
                        skipped: skipped + (available - bytes.len()) as u64,
                        at_start: at_start || line.is_some(),
                    },
                },
            };
        }
    }

    /// The next complete item.
    #[expect(clippy::should_implement_trait, reason = "no end: after None more may come with the next push")]
    pub fn next(&mut self) -> Option<Item> {
        self.items.pop_front()
    }

    /// The error at the end of the stream, if its last part is incomplete or unreadable.
    pub fn finish(&self) -> Option<String> {
        match &self.state {
            State::Line => None,
            State::Payload { frame: Frame { kind, .. }, announced, received, .. } => {
                Some(format!("stream ended within {kind}: {received} of {announced} bytes"))
            }
            State::Resync { skipped, .. } => Some(format!("stream ended after {skipped} unreadable bytes")),
        }
    }

    /// Adds an item; a line follows.
    fn emit(&mut self, item: Item) -> State {
        self.items.push_back(item);
        State::Line
    }

    /// Consumes bytes up to the next `\n`. Returns the line without its end, or its length if it is too long. `None`:
    /// the line is incomplete.
    fn line(&mut self, bytes: &mut &[u8]) -> Option<Result<Vec<u8>, usize>> {
        let end = memchr(b'\n', bytes);
        let (part, rest) = bytes.split_at(end.unwrap_or(bytes.len()));
        *bytes = rest.get(1..).unwrap_or_default();
        self.length = self.length.saturating_add(part.len());
        if self.length > self.bounds.line {
            self.partial.clear();
        } else {
            self.partial.extend_from_slice(part);
        }
        end?;
        let (mut line, length) = (std::mem::take(&mut self.partial), std::mem::take(&mut self.length));
        if length > self.bounds.line {
            return Some(Err(length));
        }
        line.pop_if(|last| *last == b'\r');
        Some(Ok(line))
    }

    /// Handles a line with the nonce.
    fn begin_frame(&mut self, line: &[u8]) -> State {
        match read(line, self.prefix.len()) {
            Ok((frame, None)) => self.deliver(frame),
            Ok((frame, Some(announced))) => {
                if announced > self.bounds.payload as u64 {
                    self.emit(Item::Error(format!("{} too large: {announced} bytes", frame.kind)));
                }
                State::Payload { frame, announced, received: 0, last: b'\n' }
            }
            Err(error) => {
                let next = self.emit(Item::Error(error.to_string()));
                // The size of its payload is unknown.
                let payload_follows = memmem::find(line, b" bytes=").is_some();
                if payload_follows { State::Resync { skipped: 0, at_start: true } } else { next }
            }
        }
    }

    fn deliver(&mut self, frame: Frame) -> State {
        self.greeted |= frame.kind == "hello";
        self.emit(Item::Frame(frame))
    }

    fn payload(&mut self, bytes: &mut &[u8], mut frame: Frame, announced: u64, received: u64, last: u8) -> State {
        let left = usize::try_from(announced - received).unwrap_or(usize::MAX);
        let (part, rest) = bytes.split_at(bytes.len().min(left));
        let fits = announced <= self.bounds.payload as u64;
        if fits {
            frame.payload.get_or_insert_default().extend_from_slice(part);
        }
        let last = part.last().copied().unwrap_or(last);
        *bytes = rest.strip_prefix(b"\n").unwrap_or(rest);
        match rest.first() {
            None => State::Payload { frame, announced, received: received + part.len() as u64, last },
            Some(b'\n') if fits => self.deliver(frame),
            Some(b'\n') => State::Line,
            Some(_) => {
                self.emit(Item::Error(format!("{} not terminated after {announced} bytes", frame.kind)));
                State::Resync { skipped: 0, at_start: last == b'\n' }
            }
        }
    }
}

/// Parses a line after its prefix: the frame, and the size of its payload.
fn read(line: &[u8], prefix: usize) -> Result<(Frame, Option<u64>), ParseError> {
    let text = String::from_utf8_lossy(line.get(prefix..).unwrap_or_default());
    let fail =
        |rest: &str, expected: Expected| ParseError::at(FORMAT, line, line.len().saturating_sub(rest.len()), expected);
    let (mut rest, kind) = name(&text).map_err(|_| fail(&text, "a frame kind"))?;
    let mut frame = Frame { kind: kind.to_owned(), fields: BTreeMap::new(), payload: None };
    while !rest.is_empty() {
        let (after, (key, value)) = field(rest).map_err(|_| fail(rest, "` key=value`"))?;
        if frame.fields.insert(key.to_owned(), value.to_owned()).is_some() {
            return Err(fail(rest, "each key only once"));
        }
        rest = after;
    }
    let announced = frame.fields.remove("bytes").map(|size| size.parse());
    Ok((frame, announced.transpose().map_err(|_| fail("", "`bytes=` and a number"))?))
}

fn name(input: &str) -> IResult<&str, &str> {
    let is_name_char = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || matches!(c, '_' | '-');
    recognize((satisfy(|c| c.is_ascii_lowercase()), take_while(is_name_char))).parse(input)
}

fn field(input: &str) -> IResult<&str, (&str, &str)> {
    preceded(char(' '), separated_pair(name, char('='), take_till(|c: char| c == ' '))).parse(input)
}
