//! The lines of a script, a guide or a terminal: which are commands, and of which program.

use core::ops::Range;
use std::collections::BTreeMap;

use super::file::{CommandEffect, CommandFile, in_level, is_change};
use super::passed::PassReason;
use super::programs::{self, begins_with_crm, is_known_program, is_subject, is_tool, program_name, without_sudo};
use super::prompts::{Prompt, begins_with_tool, without_second_prompt};
use super::tokens::{ContinuedLine, LineReader, ShellCommand, ShellInput, Tokenizer, unescaped};
use super::{LiteralSecrets, Operands, Parsed};

/// How the ambiguous lines of a text are read.
#[derive(Clone, Copy)]
pub(super) struct Reading {
    /// Whether a `#` before a command is the prompt of root, and no comment.
    pub(super) hash_is_prompt: bool,
    /// Whether the output of `crm configure show` and its like is the change.
    pub(super) takes_listings: bool,
}

/// What a line without a prompt is, by the command before it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Unprompted {
    Command,
    /// Output, unless it is clearly a command.
    Output,
    /// The output of the change in this line, which is short and begins with a capital letter.
    OutputOfChange(usize),
    /// Output that looks like commands.
    Listing,
}

/// The lines after `<<`.
struct HereDocument {
    text: String,
    lines: Range<usize>,
    is_quoted: bool,
}

/// A command with its input.
struct ProgramCall<'c> {
    /// Without `sudo`, and with the level of crmsh.
    words: &'c [String],
    command: &'c ShellCommand,
    input: Option<HereDocument>,
    place: &'c LinePlace,
}

pub(super) struct RefusedLine {
    pub(super) line: usize,
    pub(super) cause: String,
}

pub(super) struct Transcript {
    reading: Reading,
    pub(super) file: CommandFile,
    pub(super) refused: Vec<RefusedLine>,
    unprompted: Unprompted,
    /// The level of crmsh, which is empty at its top; `None`: the lines are those of a shell.
    level: Option<String>,
    /// The here-documents that were written to a file, by its name, until crmsh reads it.
    written: BTreeMap<String, HereDocument>,
    /// The line of the `exit` that has ended the script.
    exit: Option<usize>,
    /// Whether the last command lacked the name of its tool, as in a file for crmsh.
    is_bare: bool,
}

/// Whether the commands of a text follow the prompt `#`. Where others have no prompt or another one, they may be comments.
pub(super) fn has_hash_prompts(text: &str) -> bool {
    let mut has_one = false;
    let mut is_within_command = false;
    let mut is_continued = false;
    for line in text.lines().map(str::trim) {
        let was_continued = core::mem::replace(&mut is_continued, line.ends_with('\\'));
        if let Some(command) = after_hash(line).filter(|command| line.starts_with("# ") && is_tool_command(command)) {
            has_one = true;
            is_within_command = command.contains("<<") || is_listing(command) || command.ends_with("configure");
        } else if line.starts_with("#!")
            || Prompt::of(line).is_some_and(|prompt| prompt.level.is_none() && is_tool_command(prompt.command))
            || (!was_continued && !is_within_command && is_change(line))
        {
            return false;
        }
    }
    has_one
}

/// Changes succeed together, so `&&` between them decides nothing. After any other command it does.
fn require_no_condition(commands: &[ShellCommand]) -> Parsed<()> {
    let mut from_other = commands.iter().skip_while(|command| is_change(&command.words.join(" "))).skip(1);
    if from_other.any(|command| command.is_conditional && is_change(&command.words.join(" "))) {
        return Err("after &&, the change depends on a command that hatui does not run: write it alone".to_owned());
    }
    Ok(())
}

fn after_hash(line: &str) -> Option<&str> {
    line.trim_start().strip_prefix('#')
}

/// Whether a text begins as a command of pcs or crmsh does, and is no sentence about them.
fn is_tool_command(text: &str) -> bool {
    let words: Vec<_> = text.split_whitespace().collect();
    let operands = Operands::new(&words, LiteralSecrets::Refused);
    without_sudo(&words).first().is_some_and(|word| is_tool(word))
        && (is_change(text) || programs::only_shows(operands.rest()) || operands.peek().is_some_and(is_subject))
}

fn is_listing(command: &str) -> bool {
    let words: Vec<_> = command.split_whitespace().collect();
    let operands = Operands::new(&words, LiteralSecrets::Refused);
    matches!(operands.rest(), ["cat" | "show", ..] | ["configure", "show", ..]) || command.contains("--output-format")
}

impl Transcript {
    pub(super) fn read(text: &str, reading: Reading) -> Self {
        let mut transcript = Self {
            reading,
            file: CommandFile::default(),
            refused: Vec::new(),
            unprompted: Unprompted::Command,
            level: None,
            written: BTreeMap::new(),
            exit: None,
            is_bare: false,
        };
        transcript.read_lines(Tokenizer::new(text, 1), LineReader::Shell);
        for document in core::mem::take(&mut transcript.written).into_values() {
            transcript.file.passed.add(PassReason::NotRun, document.lines, "here-document");
        }
        transcript
    }

    fn read_lines(&mut self, mut tokenizer: Tokenizer<'_>, reader: LineReader) {
        while !tokenizer.is_at_end() {
            let line = tokenizer.line;
            if let Err(cause) = self.read_line(&mut tokenizer, reader) {
                self.refused.push(RefusedLine { line, cause });
            }
        }
    }

    /// Reads at least one line, also if it fails.
    fn read_line(&mut self, tokenizer: &mut Tokenizer<'_>, mut reader: LineReader) -> Parsed<()> {
        let first = tokenizer.line;
        let text = tokenizer.peek_line();
        let prompt = self.prompt_of(text).filter(|_| reader == LineReader::Shell);
        if let Some(Prompt { level, command }) = prompt {
            tokenizer.skip_to(command);
            self.level = level.map(str::to_owned);
            self.unprompted = match is_listing(command) {
                true if self.reading.takes_listings => Unprompted::Command,
                true => Unprompted::Listing,
                false => Unprompted::Output,
            };
            reader = if level.is_some() { LineReader::Crmsh } else { LineReader::Shell };
        } else if !self.is_command(text, tokenizer).inspect_err(|_| tokenizer.skip_line())? {
            tokenizer.skip_line();
            return Ok(());
        }

        let ContinuedLine { commands, fault, has_open_quote } = tokenizer.command_line(reader);
        let place = LinePlace { lines: first..tokenizer.line, has_prompt: prompt.is_some(), fault };
        let mut document = None;
        for command in &commands {
            if let Some(ShellInput::HereDocument { end, is_quoted }) = &command.input {
                document = Some(HereDocument::read(tokenizer, end, *is_quoted, place.has_prompt)?);
            }
        }
        if commands.is_empty() || has_open_quote {
            return place.require_exact();
        }
        require_no_condition(&commands)?;
        for (index, command) in commands.iter().enumerate() {
            let is_piped = commands.get(index + 1).is_some_and(|next| matches!(next.input, Some(ShellInput::Pipe)));
            // `cat <<EOF | crm configure` only hands the lines on.
            if !(is_piped && document.is_some() && command.words == ["cat"]) {
                self.read_command(command, &mut document, &place)?;
            }
        }
        Ok(())
    }

    fn prompt_of<'t>(&self, line: &'t str) -> Option<Prompt<'t>> {
        let is_command = |text: &&str| text.trim_start().starts_with(|c: char| c.is_ascii_lowercase() || c == '/');
        let after_root = after_hash(line).filter(|_| self.reading.hash_is_prompt).filter(is_command);
        let after_root = after_root.filter(|text| text.starts_with(char::is_whitespace));
        Prompt::of(line).or(after_root.map(|command| Prompt { level: None, command }))
    }

    /// Whether a line without a prompt is a command. Any other is listed, unless it is empty or a plain comment.
    fn is_command(&mut self, text: &str, tokenizer: &Tokenizer<'_>) -> Parsed<bool> {
        let Some(word) = text.split_whitespace().next() else { return Ok(false) };
        let is_clearly_one = is_change(text) || is_tool_command(text) || is_known_program(word);
        let reason = match self.unprompted {
            Unprompted::Listing => PassReason::Output,
            _ if word.starts_with("```") || word.starts_with("~~~") => PassReason::NoEffect,
            _ if word.starts_with('#') => {
                let command = text.trim_start().trim_start_matches('#');
                let is_continued =
                    command.trim_end().ends_with('\\') && after_hash(tokenizer.peek_next_line()).is_none();
                if is_continued && begins_with_tool(command) {
                    return Err("this comment ends with \\: put # before its other lines too, or remove it".to_owned());
                }
                if !is_tool_command(command) || !is_change(command) {
                    return Ok(false);
                }
                PassReason::CommentOrPrompt
            }
            _ if text.contains("commit them (y/n)? n") => {
                return Err("the changes before it were not committed: remove them, or this line".to_owned());
            }
            Unprompted::Command => return Ok(true),
            _ if is_clearly_one => return Ok(true),
            Unprompted::OutputOfChange(change)
                if text.split_whitespace().any(|word| word.eq_ignore_ascii_case("error:")) =>
            {
                return Err(format!("this error shows that line {change} has failed: remove both, or only the error"));
            }
            Unprompted::OutputOfChange(_) if matches!(word, "commit" | "exit" | "quit" | "bye") => return Ok(true),
            Unprompted::OutputOfChange(change) if !word.starts_with(char::is_uppercase) || word.contains('=') => {
                return Err(format!("neither a command nor output: if it continues line {change}, add \\ before it"));
            }
            Unprompted::Output | Unprompted::OutputOfChange(_) => PassReason::Output,
        };
        self.file.passed.add(reason, tokenizer.line..tokenizer.line + 1, "");
        Ok(false)
    }

    fn read_command(
        &mut self,
        command: &ShellCommand,
        document: &mut Option<HereDocument>,
        place: &LinePlace,
    ) -> Parsed<()> {
        let words = without_sudo(&command.words);
        let first = words.first().map_or("sudo", |word| program_name(word));
        let input = match &command.input {
            Some(ShellInput::HereDocument { .. } | ShellInput::Pipe) => document.take(),
            Some(ShellInput::File(name)) if first == "crm" => self.written.remove(name),
            _ => None,
        };
        if self.changes_level(words, input.is_some() || command.input.is_none(), place) {
            if !matches!(first, "crm" | "configure" | "resource" | "node" | "ra" | "cib") {
                self.file.passed.add(PassReason::NoEffect, place.lines.clone(), first);
            }
            if let Some(input) = input {
                self.read_document(&input);
            } else if first == "crm" && self.level.is_some() {
                self.unprompted = Unprompted::Command;
            }
            return Ok(());
        }

        let in_crmsh = in_level(words, self.level.as_deref());
        let has_sudo = words.len() < command.words.len();
        let is_of_shell = (place.has_prompt && self.level.is_none()) || has_sudo || is_known_program(first);
        // A program with the arguments of pcs is a misspelled pcs.
        let is_near_tool = !is_known_program(first) && words.get(1).is_some_and(|second| is_subject(second));
        if in_crmsh.is_none() {
            programs::require_no_control(words)?;
            if is_of_shell && !is_near_tool && !is_subject(first) {
                return self.pass_program(ProgramCall { words, command, input, place });
            }
        }
        self.is_bare = !is_tool(first);
        self.read_change(ProgramCall { words: in_crmsh.as_deref().unwrap_or(words), command, input, place })
    }

    /// Follows a command that only enters or leaves crmsh or one of its levels, or sets an option of the shell.
    fn changes_level(&mut self, words: &[String], has_known_input: bool, place: &LinePlace) -> bool {
        let is_crm = begins_with_crm(words);
        let mut operands = Operands::new(words, LiteralSecrets::Refused);
        let reads_commands = operands.option("-f").is_none_or(|file| file == "-") && has_known_input;
        let is_in_crmsh = self.level.is_some();
        let leaves_crmsh = words.len() == 1 && self.is_bare && self.file.ends_with_crmsh();
        match *operands.rest() {
            [] if is_crm && reads_commands => self.level = Some(String::new()),
            [level @ ("configure" | "resource" | "node" | "ra" | "cib")]
                if reads_commands && (is_crm || (is_in_crmsh && words.len() == 1)) =>
            {
                self.level = Some(level.to_owned());
            }
            ["up" | "end" | "back"] | ["cd", ..] if is_in_crmsh => self.level = Some(String::new()),
            ["exit", ..] if !is_in_crmsh && !place.has_prompt && !leaves_crmsh => {
                self.exit = Some(place.lines.start);
            }
            ["exit" | "quit" | "bye", ..] => self.level = None,
            ["commit", ..] if self.level.as_deref() != Some("cib") => {}
            ["up" | "end" | "back"] | ["configure", "commit", ..] => {}
            ["set", option, ..] if option.starts_with(['-', '+']) => {}
            _ => return false,
        }
        true
    }

    fn pass_program(&mut self, call: ProgramCall<'_>) -> Parsed<()> {
        let ProgramCall { words, command, input, place } = call;
        let name = words.first().map_or("sudo", |word| program_name(word));
        let reason = programs::reason_to_pass(words, command.output.is_some())?;
        self.file.passed.add(reason, place.lines.clone(), name);
        let Some(input) = input else { return Ok(()) };
        let target = match name {
            "cat" => command.output.as_ref(),
            "tee" => words.last(),
            _ if input.text.lines().any(is_tool_command) => {
                return Err(format!("`{name}` runs pcs or crmsh: write those commands alone"));
            }
            _ => None,
        };
        let unread = match target {
            Some(file) => self.written.insert(file.clone(), input),
            None => Some(input),
        };
        if let Some(unread) = unread {
            self.file.passed.add(PassReason::NotRun, unread.lines, "here-document");
        }
        Ok(())
    }

    fn read_change(&mut self, call: ProgramCall<'_>) -> Parsed<()> {
        let ProgramCall { words, command, input, place } = call;
        let mut operands = Operands::new(words, LiteralSecrets::Refused);
        let script = operands.option("-f").filter(|_| begins_with_crm(words));
        let loaded = match *operands.rest() {
            ["configure", "load", "update", "-"] => input,
            ["configure", "load", "update", name] => self.written.remove(name),
            [] | ["configure"] => script.as_ref().and_then(|name| self.written.remove(name)),
            _ => None,
        };
        if let Some(document) = loaded {
            self.level = Some(operands.peek().unwrap_or_default().to_owned());
            self.read_document(&document);
            return Ok(());
        }
        if script.is_some() || (matches!(*operands.rest(), [] | ["configure"]) && command.input.is_some()) {
            return Err("crmsh reads commands that are not in this text: put them in place of this line".to_owned());
        }

        let result = self.file.read(words, command, place);
        if matches!(result, Ok(CommandEffect::Changes) | Err(_)) && self.unprompted != Unprompted::Command {
            self.unprompted = Unprompted::OutputOfChange(place.lines.start);
        }
        match (result?, self.exit) {
            (CommandEffect::Changes | CommandEffect::Pushes, Some(exit)) => {
                Err(format!("the `exit` in line {exit} ends the script before"))
            }
            _ => Ok(()),
        }
    }

    /// Reads the input of crmsh, which is at its first level.
    fn read_document(&mut self, document: &HereDocument) {
        let mut text = String::new();
        for (line, written) in document.lines.clone().zip(document.text.lines()) {
            match if document.is_quoted { Ok(written.to_owned()) } else { unescaped(written) } {
                Ok(passed_on) => text.push_str(&passed_on),
                Err(cause) => self.refused.push(RefusedLine { line, cause }),
            }
            text.push('\n');
        }
        let unprompted = core::mem::replace(&mut self.unprompted, Unprompted::Command);
        // Without them, no document can load another one.
        let written = core::mem::take(&mut self.written);
        self.read_lines(Tokenizer::new(&text, document.lines.start), LineReader::Crmsh);
        self.written = written;
        self.unprompted = unprompted;
        self.level = None;
        self.is_bare = false;
    }
}

/// Where a command stands.
pub(super) struct LinePlace {
    pub(super) lines: Range<usize>,
    has_prompt: bool,
    fault: Option<String>,
}

impl LinePlace {
    /// Fails if the program would have got other words than those that were read.
    pub(super) fn require_exact(&self) -> Parsed<()> {
        self.fault.clone().map_or(Ok(()), Err)
    }
}

impl HereDocument {
    fn read(tokenizer: &mut Tokenizer<'_>, end: &str, is_quoted: bool, has_prompts: bool) -> Parsed<Self> {
        let first = tokenizer.line;
        let mut text = String::new();
        while !tokenizer.is_at_end() {
            let line = tokenizer.peek_line();
            let line = if has_prompts { without_second_prompt(line) } else { line };
            tokenizer.skip_line();
            if line.trim() == end {
                return Ok(Self { text, lines: first..tokenizer.line, is_quoted });
            }
            text.extend([line, "\n"]);
        }
        Err("the here-document has no line that ends it".to_owned())
    }
}
