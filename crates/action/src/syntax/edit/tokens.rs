//! Text ↔ arguments, with the quoting of a shell. Nothing is expanded, and what a shell would expand is a fault.

use core::mem::take;
use core::str::Chars;

use super::Parsed;
use super::prompts::{Prompt, without_second_prompt};
use super::typography::{is_typographic, typographic};
use crate::wire::shell_word;

/// The program that reads a line.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LineReader {
    Shell,
    /// It has the quotes of a shell, but no variables and no operators.
    Crmsh,
}

/// A line with its continuation lines.
#[derive(Default)]
pub(super) struct ContinuedLine {
    pub(super) commands: Vec<ShellCommand>,
    /// Why its words may differ from those that their program would get.
    pub(super) fault: Option<String>,
    /// A quote that begins a word is not closed, so the next lines can be its text.
    pub(super) has_open_quote: bool,
}

#[derive(Default)]
pub(super) struct ShellCommand {
    pub(super) words: Vec<String>,
    pub(super) input: Option<ShellInput>,
    /// The file after `>`, unless the output is discarded.
    pub(super) output: Option<String>,
    /// It follows `&&`.
    pub(super) is_conditional: bool,
}

pub(super) enum ShellInput {
    /// The output of the command before.
    Pipe,
    File(String),
    HereDocument {
        end: String,
        is_quoted: bool,
    },
}

/// What the next word is.
#[derive(Clone, Copy, Default)]
enum WordUse {
    #[default]
    Argument,
    Input,
    Output,
    HereDocumentEnd {
        is_quoted: bool,
    },
}

/// A line while it is read.
#[derive(Default)]
struct OpenLine {
    line: ContinuedLine,
    command: ShellCommand,
    word: Option<String>,
    word_use: WordUse,
}

impl OpenLine {
    fn push(&mut self, c: char) {
        self.word.get_or_insert_default().push(c);
    }

    fn fail(&mut self, fault: String) {
        self.line.fault.get_or_insert(fault);
    }

    /// After `&&`, `||` and `|`, a shell goes on in the next line.
    fn awaits_command(&self) -> bool {
        let follows_operator = self.command.is_conditional || matches!(self.command.input, Some(ShellInput::Pipe));
        follows_operator && self.word.is_none() && self.command.words.is_empty()
    }

    fn end_word(&mut self) {
        let Some(word) = self.word.take() else { return };
        match take(&mut self.word_use) {
            WordUse::Argument => self.command.words.push(word),
            WordUse::Input => self.command.input = Some(ShellInput::File(word)),
            WordUse::Output if matches!(word.as_str(), "/dev/null" | "&1" | "&2") => {}
            WordUse::Output => self.command.output = Some(word),
            WordUse::HereDocumentEnd { is_quoted } => {
                self.command.input = Some(ShellInput::HereDocument { end: word, is_quoted });
            }
        }
    }

    fn end_command(&mut self) {
        self.end_word();
        if !matches!(take(&mut self.word_use), WordUse::Argument) {
            self.fail("missing file name after < or >".to_owned());
        }
        let command = take(&mut self.command);
        if !command.words.is_empty() {
            self.line.commands.push(command);
        } else if command.input.is_some() || command.output.is_some() {
            self.fail("missing command beside <, > or |".to_owned());
        }
    }
}

/// Reads the lines of a text, one after the other.
pub(super) struct Tokenizer<'t> {
    rest: Chars<'t>,
    /// The line of the next character, from 1.
    pub(super) line: usize,
}

impl<'t> Tokenizer<'t> {
    pub(super) fn new(text: &'t str, first_line: usize) -> Self {
        Self { rest: text.chars(), line: first_line }
    }

    pub(super) fn is_at_end(&self) -> bool {
        self.rest.as_str().is_empty()
    }

    /// The rest of the present line.
    pub(super) fn peek_line(&self) -> &'t str {
        self.rest.as_str().split('\n').next().unwrap_or_default()
    }

    pub(super) fn peek_next_line(&self) -> &'t str {
        self.rest.as_str().split('\n').nth(1).unwrap_or_default()
    }

    /// Goes on to `end`, with which the present line ends.
    pub(super) fn skip_to(&mut self, end: &str) {
        self.rest = self.rest.as_str().get(self.peek_line().len() - end.len()..).unwrap_or_default().chars();
    }

    pub(super) fn skip_line(&mut self) {
        self.rest.find(|c| *c == '\n');
        self.line += 1;
    }

    pub(super) fn command_line(&mut self, reader: LineReader) -> ContinuedLine {
        let mut open = OpenLine::default();
        loop {
            self.read_to_line_end(reader, &mut open);
            self.skip_line();
            if !open.awaits_command() || self.is_at_end() {
                break;
            }
            self.skip_to(without_second_prompt(self.peek_line()));
        }
        open.end_command();
        open.line
    }

    fn read_to_line_end(&mut self, reader: LineReader, open: &mut OpenLine) {
        while let Some(c) = self.peek().filter(|c| *c != '\n') {
            self.rest.next();
            let is_first = open.word.is_none() && open.command.words.is_empty();
            match c {
                // In a rule, `#uname` is a name.
                '#' if open.word.is_none() && (is_first || !self.is_before(char::is_alphabetic)) => break,
                '\\' if self.is_at_line_end() => self.continue_line(),
                // Continuation lines that were joined have kept their backslash.
                '\\' if open.word.is_none() && self.is_before(char::is_whitespace) => {}
                '\\' => open.word.get_or_insert_default().extend(self.rest.next()),
                '\'' | '"' => self.quoted(c, reader, open),
                '^' if self.peek_line().trim_end() == "C" => open.fail("aborted with ^C: remove this line".to_owned()),
                _ if c.is_whitespace() => open.end_word(),
                _ if is_typographic(c) => {
                    open.fail(typographic(c));
                    open.push(c);
                }
                _ if reader == LineReader::Shell => self.shell_character(c, open),
                _ => open.push(c),
            }
        }
    }

    fn shell_character(&mut self, c: char, open: &mut OpenLine) {
        let is_in_value = open.word.as_ref().is_some_and(|word| word.contains('='));
        match c {
            // Without a space after it, it may be meant as part of a value.
            ';' if self.peek().is_none_or(char::is_whitespace) => open.end_command(),
            '&' if open.word.is_none() && self.accept('&') => {
                open.end_command();
                open.command.is_conditional = true;
            }
            '&' if self.is_before(|next| next == '>') || matches!(open.word_use, WordUse::Output) => open.push(c),
            '|' if !is_in_value => {
                open.end_command();
                if self.accept('|') {
                    open.fail("shell syntax is not supported: ||".to_owned());
                }
                open.command.input = Some(ShellInput::Pipe);
            }
            '<' | '>' if !is_in_value => {
                open.word.take_if(|word| matches!(word.as_str(), "1" | "2" | "&"));
                open.end_word();
                open.word_use = self.redirection(c);
            }
            '$' if open.word.is_none() && is_crmsh_name(self.rest.as_str()) => open.push(c),
            _ => {
                if c == '<' && open.word.as_ref().is_some_and(|word| word.ends_with('=')) {
                    open.fail("a placeholder in <...>: put your value in its place".to_owned());
                } else if ";&|<>".contains(c) || begins_expansion(c, self.rest.as_str()) {
                    open.fail(needs_shell(c));
                }
                open.push(c);
            }
        }
    }

    fn redirection(&mut self, c: char) -> WordUse {
        match (c, self.accept(c)) {
            ('>', _) => WordUse::Output,
            (_, false) => WordUse::Input,
            (_, true) => {
                self.accept('-');
                let end = self.rest.as_str().trim_start_matches(' ');
                WordUse::HereDocumentEnd { is_quoted: end.starts_with(['\'', '"', '\\']) }
            }
        }
    }

    fn quoted(&mut self, quote: char, reader: LineReader, open: &mut OpenLine) {
        let escaped = if reader == LineReader::Shell { "\"\\$`" } else { "\"\\" };
        let begins_word = open.word.get_or_insert_default().chars().last().is_none_or(|c| c == '=');
        while let Some(c) = self.peek().filter(|c| *c != '\n') {
            self.rest.next();
            match c {
                _ if c == quote => return,
                _ if quote == '\'' => open.push(c),
                '\\' if self.is_at_line_end() => self.continue_line(),
                '\\' if self.is_before(|next| escaped.contains(next)) => {
                    open.word.get_or_insert_default().extend(self.rest.next());
                }
                _ => {
                    if reader == LineReader::Shell && begins_expansion(c, self.rest.as_str()) {
                        open.fail(needs_shell(c));
                    }
                    open.push(c);
                }
            }
        }
        open.line.has_open_quote = begins_word;
        let in_its_place = open.word.iter().flat_map(|word| word.chars()).find(|c| is_typographic(*c));
        open.fail(in_its_place.map_or_else(|| format!("missing closing quote: {quote}"), typographic));
    }

    /// Goes on after a backslash at the end of a line, unless a prompt or a comment shows that the command is complete.
    fn continue_line(&mut self) {
        self.skip_to("");
        let next = self.peek_next_line();
        let is_comment = next.trim_start().starts_with("# ");
        if without_second_prompt(next) != next || !(is_comment || Prompt::of(next).is_some()) {
            self.skip_line();
            self.skip_to(without_second_prompt(next));
        }
    }

    fn peek(&self) -> Option<char> {
        self.rest.clone().next()
    }

    fn accept(&mut self, wanted: char) -> bool {
        self.is_before(|next| next == wanted) && self.rest.next().is_some()
    }

    fn is_before(&self, is_wanted: impl FnOnce(char) -> bool) -> bool {
        self.peek().is_some_and(is_wanted)
    }

    /// Spaces after a backslash are invisible, and lines that are copied from a guide have them.
    fn is_at_line_end(&self) -> bool {
        self.rest.clone().find(|c| *c == '\n' || !c.is_whitespace()).is_none_or(|c| c == '\n')
    }
}

fn is_crmsh_name(after_dollar: &str) -> bool {
    ["id=", "id-ref=", "role="].iter().any(|name| after_dollar.starts_with(name))
}

fn begins_expansion(c: char, rest: &str) -> bool {
    c == '`' || (c == '$' && rest.starts_with(|next: char| next.is_alphanumeric() || "_{('".contains(next)))
}

fn needs_shell(c: char) -> String {
    format!("shell syntax is not supported: {c} (write it in single quotes if it is part of a value)")
}

/// A line of a here-document without quotes around its end, as the shell passes it on. Quotes in the line protect nothing.
pub(super) fn unescaped(line: &str) -> Parsed<String> {
    let mut text = String::new();
    let mut rest = line.chars();
    while let Some(c) = rest.next() {
        if c == '\\' && rest.as_str().starts_with(['\\', '$', '`']) {
            text.extend(rest.next());
        } else if begins_expansion(c, rest.as_str()) && !(c == '$' && is_crmsh_name(rest.as_str())) {
            return Err(format!("shell syntax is not supported: {c} (write \\{c} if it is part of a value)"));
        } else {
            text.push(c);
        }
    }
    Ok(text)
}

impl ShellCommand {
    pub(super) fn require_no_redirection(&self) -> Parsed<()> {
        match (&self.input, &self.output) {
            (Some(ShellInput::File(_)), _) => Err("a placeholder in <...>, or input from a file".to_owned()),
            (Some(ShellInput::Pipe), _) => Err(needs_shell('|')),
            (Some(ShellInput::HereDocument { .. }), _) => Err(needs_shell('<')),
            (None, Some(_)) => Err(needs_shell('>')),
            (None, None) => Ok(()),
        }
    }
}

/// The arguments of one command.
pub fn split_command(text: &str) -> Result<Vec<String>, String> {
    let mut tokenizer = Tokenizer::new(text.trim(), 1);
    let ContinuedLine { mut commands, fault, .. } = tokenizer.command_line(LineReader::Shell);
    fault.map_or(Ok(()), Err)?;
    let last = commands.pop().unwrap_or_default();
    last.require_no_redirection()?;
    if commands.is_empty() && tokenizer.is_at_end() {
        Ok(last.words)
    } else {
        Err("several commands: write them into a file".to_owned())
    }
}

/// An argument as [`split_command`] and a shell read it.
pub(super) fn quoted(token: &str) -> String {
    match token.split_once('=') {
        Some((name, value)) if shell_word(name) == name && !value.is_empty() => format!("{name}={}", shell_word(value)),
        _ => shell_word(token),
    }
}
