//! Text ↔ arguments, with the quoting of a shell. Nothing is expanded, and what a shell would expand is refused.

use core::str::Chars;

use super::Parsed;
use crate::wire::shell_word;

/// Reads the commands of a text, one after the other.
pub(super) struct Tokenizer<'t> {
    rest: Chars<'t>,
    /// The line of the next character, from 1.
    pub(super) line: usize,
}

impl<'t> Tokenizer<'t> {
    pub(super) fn new(text: &'t str) -> Self {
        Self { rest: text.chars(), line: 1 }
    }

    pub(super) fn is_at_end(&self) -> bool {
        self.rest.as_str().is_empty()
    }

    /// The arguments of the next line and of its continuation lines.
    pub(super) fn command(&mut self) -> Parsed<Vec<String>> {
        let mut tokens = Vec::new();
        let mut token: Option<String> = None;
        while let Some(c) = self.rest.next() {
            match c {
                '\n' => {
                    self.line += 1;
                    break;
                }
                // In a rule, `#uname` is a name.
                '#' if token.is_none() && (tokens.is_empty() || !self.is_before(char::is_alphabetic)) => {
                    self.skip_line();
                    break;
                }
                '\\' if self.is_at_line_end() => self.skip_line(),
                '\\' => token.get_or_insert_default().extend(self.rest.next()),
                '\'' | '"' => self.quoted(c, token.get_or_insert_default())?,
                '$' if token.is_none() && self.is_before_crmsh_name() => token = Some(c.into()),
                ';' | '|' | '&' => return Err(needs_shell(c)),
                _ if self.begins_expansion(c) => return Err(needs_shell(c)),
                _ if c.is_whitespace() => tokens.extend(token.take()),
                _ => token.get_or_insert_default().push(c),
            }
        }
        tokens.extend(token);
        Ok(tokens)
    }

    fn quoted(&mut self, quote: char, token: &mut String) -> Parsed<()> {
        loop {
            match self.rest.next() {
                None | Some('\n') => return Err(format!("missing closing quote: {quote}")),
                Some(c) if c == quote => return Ok(()),
                Some(c) if quote == '\'' => token.push(c),
                Some('\\') if self.is_at_line_end() => self.skip_line(),
                Some('\\') if self.is_before(|c| "\"\\$`".contains(c)) => token.extend(self.rest.next()),
                Some(c) if self.begins_expansion(c) => return Err(needs_shell(c)),
                Some(c) => token.push(c),
            }
        }
    }

    fn is_before(&self, is_wanted: fn(char) -> bool) -> bool {
        self.rest.as_str().starts_with(is_wanted)
    }

    fn is_before_crmsh_name(&self) -> bool {
        ["id=", "id-ref=", "role="].iter().any(|name| self.rest.as_str().starts_with(name))
    }

    fn begins_expansion(&self, c: char) -> bool {
        c == '`' || (c == '$' && self.is_before(|next| next.is_alphanumeric() || "_{('".contains(next)))
    }

    /// Spaces after a backslash are invisible, and lines that are copied from a guide have them.
    fn is_at_line_end(&self) -> bool {
        matches!(self.rest.clone().find(|c| !matches!(c, ' ' | '\t' | '\r')), None | Some('\n'))
    }

    fn skip_line(&mut self) {
        self.line += usize::from(self.rest.any(|c| c == '\n'));
    }
}

fn needs_shell(c: char) -> String {
    format!("shell syntax is not supported: {c} (write it in single quotes if it is part of a value)")
}

/// The arguments of one command.
pub(crate) fn split_command(text: &str) -> Parsed<Vec<String>> {
    let mut tokenizer = Tokenizer::new(text.trim());
    let tokens = tokenizer.command()?;
    if tokenizer.is_at_end() { Ok(tokens) } else { Err("several commands: write them into a file".to_owned()) }
}

/// An argument as [`split_command`] and a shell read it.
pub(super) fn quoted(token: &str) -> String {
    match token.split_once('=') {
        Some((name, value)) if shell_word(name) == name && !value.is_empty() => format!("{name}={}", shell_word(value)),
        _ => shell_word(token),
    }
}
