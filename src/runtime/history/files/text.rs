//! Reads a text line by line, and takes from it what it has: log lines, XML, and the date of a report.

use std::borrow::Cow;
use std::io::{self, BufRead as _, BufReader, Read};

use encoding_rs_io::DecodeReaderBytesBuilder;
use hatui_parsers::history::{LogLine, take_time};
use hatui_parsers::xml::MAX_DOCUMENT_BYTES;
use quoted_printable::ParseMode;

use super::journal::JournaldEntry;
use super::meter::over_limit;
use super::xml::EmbeddedXml;
use crate::history::{
    FileOrigin, LineDamage, LogFile, PastedLine, Records, UnreadContent, Unusable, WrapMargin, begins_log_line,
    read_pasted,
};

/// A file in a folder or an archive is skipped if so many bytes at its start have nothing that hatui reads.
const SEARCHED_BYTES: usize = 256 << 10;

/// The rows that are compared to find the margin of a wrapped log, in bytes.
const BLOCK_BYTES: usize = 32 << 10;

/// A supportconfig has many files and outputs in one text. The line after this mark names the next one.
const SECTION_MARK: &str = "#==[";

/// A power loss leaves one run of NUL bytes in a line. A line with more runs than this has them between its characters.
const MOST_NUL_RUNS: usize = 4;

/// The lines of a text that have the same flaw.
#[derive(Clone, Copy, Default)]
struct FlawedLines {
    count: usize,
    first: usize,
}

impl FlawedLines {
    fn add(&mut self, number: usize) {
        if self.count == 0 {
            self.first = number;
        }
        self.count += 1;
    }

    /// `None`: there are none.
    fn place(self) -> Option<String> {
        match self.count {
            0 => None,
            1 => Some(format!("line {}", self.first)),
            count => Some(format!("{count} lines, from line {} on", self.first)),
        }
    }
}

/// What the line before has announced.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Announced {
    Nothing,
    SectionName,
    Date,
}

#[expect(clippy::struct_excessive_bools, reason = "each is an independent fact about the text")]
struct TextScanner<'a> {
    records: &'a mut Records,
    origin: &'a FileOrigin,
    /// The rows that are not read yet.
    block: String,
    margin: Option<WrapMargin>,
    log: LogFile,
    journal: JournaldEntry,
    xml: Option<EmbeddedXml>,
    announced: Announced,
    /// Whether it has lines or sections for which the rest is read too.
    is_promising: bool,
    is_used: bool,
    has_xml: bool,
    /// Whether the last header of a mail has announced that encoding.
    is_quoted_printable: bool,
    lines_with_nul: usize,
    /// Those with bytes that the decoder has refused. They are read with U+FFFD in that place.
    damaged: FlawedLines,
    /// Those with NUL bytes between their characters. They are not read.
    wide: FlawedLines,
    /// What it is if nothing in it is used.
    kind: Unusable,
}

pub(super) fn read(content: &mut dyn Read, origin: &FileOrigin, records: &mut Records) -> io::Result<()> {
    let mut scanner = TextScanner {
        records,
        origin,
        block: String::new(),
        margin: None,
        log: LogFile::new(origin.clone()),
        journal: JournaldEntry::default(),
        xml: None,
        announced: if origin.name() == "date" { Announced::Date } else { Announced::Nothing },
        is_promising: origin.is_named,
        is_used: false,
        has_xml: false,
        is_quoted_printable: false,
        lines_with_nul: 0,
        damaged: FlawedLines::default(),
        wide: FlawedLines::default(),
        kind: Unusable::Other,
    };
    let result = scanner.read_lines(content);
    scanner.read_block();
    scanner.end_section(origin.clone());
    if scanner.is_used {
        scanner.name_flaws();
    } else if result.is_ok() {
        let has_nul = scanner.kind == Unusable::Other && scanner.lines_with_nul > 0;
        scanner.records.pass_over(origin, if has_nul { Unusable::NulBytes } else { scanner.kind });
    }
    result
}

/// Without what terminals and browsers add: colours, titles, byte order marks, and spaces that do not break.
fn plain(line: &str) -> Cow<'_, str> {
    if line.is_ascii() && !line.contains('\x1b') {
        return Cow::Borrowed(line);
    }
    let plain = anstream::adapter::strip_str(line).to_string();
    Cow::Owned(plain.replace('\u{feff}', "").replace('\u{a0}', " "))
}

fn mail_encoding(line: &[u8]) -> Option<&[u8]> {
    const HEADER: &[u8] = b"Content-Transfer-Encoding:";
    let (name, value) = line.split_at_checked(HEADER.len())?;
    name.eq_ignore_ascii_case(HEADER).then(|| value.trim_ascii())
}

impl TextScanner<'_> {
    fn read_lines(&mut self, content: &mut dyn Read) -> io::Result<()> {
        // UTF-8 passes unchanged, with or without a byte order mark, so that its damage shows below.
        let mut lines =
            BufReader::new(DecodeReaderBytesBuilder::new().utf8_passthru(true).strip_bom(true).build(content));
        let mut bytes = Vec::new();
        let mut searched = 0;
        let mut number = 0;
        // A whole CIB can be one line.
        while lines.by_ref().take(MAX_DOCUMENT_BYTES as u64 + 1).read_until(b'\n', &mut bytes)? > 0 {
            number += 1;
            while bytes.pop_if(|byte| matches!(byte, b'\n' | b'\r')).is_some() {}
            if self.is_quoted_printable {
                if bytes.len() < BLOCK_BYTES && bytes.pop_if(|byte| *byte == b'=').is_some() {
                    continue;
                }
                bytes = quoted_printable::decode(&bytes, ParseMode::Robust).map_err(io::Error::other)?;
            }
            if let Some(encoding) = mail_encoding(&bytes) {
                self.is_quoted_printable = encoding.eq_ignore_ascii_case(b"quoted-printable");
            }
            let rest = self.without_nul(&bytes, number);
            let text = str::from_utf8(rest).map_or_else(
                |_| {
                    self.damaged.add(number);
                    String::from_utf8_lossy(rest)
                },
                Cow::Borrowed,
            );
            for line in text.split('\r') {
                self.records.check_room().map_err(over_limit)?;
                self.add_row(&plain(line));
            }
            searched += rest.len();
            if searched > SEARCHED_BYTES && !self.is_promising && self.xml.is_none() {
                break;
            }
            bytes.clear();
        }
        Ok(())
    }

    /// The part of a line that can be read. A power loss leaves a part of a line and NUL bytes before the next line.
    fn without_nul<'b>(&mut self, line: &'b [u8], number: usize) -> &'b [u8] {
        let line = line.strip_suffix(&[0]).unwrap_or(line);
        if !line.contains(&0) {
            return line;
        }
        self.lines_with_nul += 1;
        let mut parts = line.split(|byte| *byte == 0);
        if parts.clone().filter(|part| !part.is_empty()).count() > MOST_NUL_RUNS + 1 {
            self.wide.add(number);
            return &[];
        }
        parts.next_back().unwrap_or_default()
    }

    /// Says which lines of a text that is used were not read as they are.
    fn name_flaws(&mut self) {
        let name = self.origin.short_path();
        if let Some(place) = self.damaged.place() {
            self.records.add_gap(&format!("{name} is not UTF-8 in {place}: the damaged characters are replaced"));
        }
        if let Some(place) = self.wide.place() {
            let cause =
                format!("{name} has NUL bytes as in UTF-16 in {place}: save that part as UTF-8, to have it read");
            if self.has_xml {
                // What was appended to a CIB is probably a newer one.
                self.records.add_unread_file(self.origin, UnreadContent::Cib(""), &cause);
            } else {
                self.records.add_gap(&cause);
            }
        }
    }

    fn add_row(&mut self, row: &str) {
        let size = self.block.len();
        if size > 2 * BLOCK_BYTES || (size > BLOCK_BYTES && begins_log_line(row)) || row.starts_with(SECTION_MARK) {
            self.read_block();
        }
        self.block.extend([row, "\n"]);
        if row.len() > BLOCK_BYTES {
            self.read_block();
        }
    }

    fn read_block(&mut self) {
        let mut block = core::mem::take(&mut self.block);
        self.margin = read_pasted(&block, self.margin, |line| match line {
            PastedLine::Log(line, damage) => self.add_log_line(line, damage),
            PastedLine::Other(line) => self.read_line(line),
        });
        block.clear();
        self.block = block;
    }

    fn read_line(&mut self, line: &str) {
        let announced = core::mem::replace(&mut self.announced, Announced::Nothing);
        if line.starts_with(SECTION_MARK) {
            self.is_promising = true;
            self.announced = Announced::SectionName;
            return;
        }
        if let Some(name) = line.strip_prefix("# ").filter(|_| announced == Announced::SectionName) {
            let name = name.split(' ').next().and_then(|path| path.rsplit('/').next()).unwrap_or_default();
            self.end_section(FileOrigin { path: format!("{}:{name:.100}", self.origin.path), ..self.origin.clone() });
        }
        if self.xml.as_ref().is_some_and(|xml| xml.is_replaced_by(line)) {
            self.end_xml();
        }
        match &mut self.xml {
            Some(xml) => xml.push(line),
            None => self.read_other_line(line, announced),
        }
        if self.xml.as_ref().is_some_and(|xml| xml.is_closed) {
            self.end_xml();
        }
    }

    fn read_other_line(&mut self, line: &str, announced: Announced) {
        if let Some(line) = self.journal.push(line).as_ref().and_then(JournaldEntry::line) {
            return self.add_log_line(line, LineDamage::None);
        }
        if line.contains('<') && !line.contains("MESSAGE") {
            self.xml = EmbeddedXml::begin(line);
        }
        if self.xml.is_none() && !self.journal.has_begun() {
            self.log.add_unread(line);
        }
        if ["/date", "# date", "$ date"].iter().any(|command| line.ends_with(command)) {
            self.announced = Announced::Date;
        }
        if self.kind == Unusable::Other {
            self.kind = Unusable::of_line(line);
        }
        self.read_date(line, announced);
    }

    /// The time of a report: from `date`, from the heading of `journalctl`, from `crm report` or from `crm_mon`.
    fn read_date(&mut self, line: &str, announced: Announced) {
        let date = match announced {
            Announced::Date => Some(line),
            _ if line.starts_with("-- Logs begin") || line.starts_with("-- Journal begins") => {
                line.rsplit(" at ").next()
            }
            _ if line.starts_with("Date: ") && self.origin.name() == "description.txt" => line.strip_prefix("Date: "),
            _ => line.trim_start_matches([' ', '*']).strip_prefix("Last updated: "),
        };
        if let Some(time) = date.and_then(|date| take_time(&mut date.trim_end_matches(['.', ' ', '-']))) {
            self.records.add_report_date(time);
            self.is_used |= announced == Announced::Date;
        }
    }

    fn add_log_line(&mut self, line: LogLine<'_>, damage: LineDamage) {
        self.announced = Announced::Nothing;
        self.is_promising = true;
        self.kind = Unusable::OtherLog;
        self.records.add_file_line(&mut self.log, line, damage);
    }

    fn end_xml(&mut self) {
        if let Some(xml) = self.xml.take() {
            self.has_xml |= xml.add_to(self.records, &self.log.origin);
            self.is_used |= self.has_xml;
            self.is_promising |= self.is_used;
        }
    }

    fn end_section(&mut self, next: FileOrigin) {
        self.end_xml();
        if let Some(line) = core::mem::take(&mut self.journal).line() {
            self.add_log_line(line, LineDamage::None);
        }
        self.is_used |= self.records.add_log_file(core::mem::replace(&mut self.log, LogFile::new(next)));
    }
}
