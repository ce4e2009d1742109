//! A command as a list of arguments, never a shell string.

use core::fmt;
use std::sync::Arc;

use crate::secrets::hidden_words;

/// A program and its arguments.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Argv {
    words: Vec<String>,
    input: &'static str,
    /// Few commands have one, and many types contain a command.
    attachment: Option<Arc<Attachment>>,
}

/// What travels with a command. The payload can contain secrets, so `Debug` prints nothing of it.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Attachment {
    payload: String,
    undo_record: Option<String>,
    niceness: u8,
    /// How many words at the end are the user's own command.
    user_words: usize,
}

impl fmt::Debug for Attachment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("hidden")
    }
}

impl Argv {
    /// The command `program` without arguments.
    pub fn new(program: &str) -> Self {
        Self { words: vec![program.to_owned()], input: "", attachment: None }
    }

    /// The command with the first text on its standard input, for programs that are too long for `ps`.
    #[must_use]
    pub fn with_input(mut self, text: &'static str) -> Self {
        self.input = text;
        self
    }

    /// The first text on its standard input; empty for most commands.
    pub fn input(&self) -> &'static str {
        self.input
    }

    /// The command with data on its standard input, after [`Self::input`]. The data is never printed or logged.
    #[must_use]
    pub fn with_payload(mut self, data: &str) -> Self {
        if !data.is_empty() {
            data.clone_into(&mut Arc::make_mut(self.attachment.get_or_insert_default()).payload);
        }
        self
    }

    /// The command as a query that gives way to the other work of its node.
    pub fn with_niceness(mut self, niceness: u8) -> Self {
        Arc::make_mut(self.attachment.get_or_insert_default()).niceness = niceness;
        self
    }

    pub fn niceness(&self) -> u8 {
        self.attachment.as_ref().map_or(0, |own| own.niceness)
    }

    /// The data for its standard input, which can contain secrets; empty for most commands.
    pub fn payload(&self) -> &str {
        self.attachment.as_ref().map_or("", |attachment| &attachment.payload)
    }

    /// The command with what its undo needs, as JSON. It is not started unless that was stored.
    pub fn with_undo_record(mut self, record: String) -> Self {
        Arc::make_mut(self.attachment.get_or_insert_default()).undo_record = Some(record);
        self
    }

    pub fn undo_record(&self) -> Option<&str> {
        self.attachment.as_ref()?.undo_record.as_deref()
    }

    /// The command with one more argument.
    #[must_use]
    pub fn arg(mut self, argument: impl Into<String>) -> Self {
        self.words.push(argument.into());
        self
    }

    /// The command with more arguments.
    #[must_use]
    pub fn args<I: IntoIterator<Item: Into<String>>>(mut self, arguments: I) -> Self {
        self.words.extend(arguments.into_iter().map(Into::into));
        self
    }

    /// The command with the user's own command at its end, whose secrets are never shown.
    pub fn user_args(mut self, command: &[String]) -> Self {
        Arc::make_mut(self.attachment.get_or_insert_default()).user_words = command.len();
        self.args(command)
    }

    /// Its words for the screen, a record or a log.
    pub fn shown(&self) -> Vec<String> {
        let user_words = self.attachment.as_ref().map_or(0, |own| own.user_words);
        let (own, of_user) = self.words.split_at(self.words.len().saturating_sub(user_words));
        [own.to_vec(), hidden_words(of_user)].concat()
    }

    /// The program.
    pub fn program(&self) -> &str {
        self.words.first().map_or("", String::as_str)
    }

    /// The arguments after the program.
    pub fn arguments(&self) -> &[String] {
        self.words.get(1..).unwrap_or(&[])
    }

    /// The program and its arguments.
    pub fn as_slice(&self) -> &[String] {
        &self.words
    }
}

impl fmt::Display for Argv {
    /// Formats the command with shell quoting, for the screen and logs. Never run this text.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (at, word) in self.shown().iter().enumerate() {
            if at > 0 {
                f.write_str(" ")?;
            }
            f.write_str(&shell_word(word))?;
        }
        Ok(())
    }
}

/// An argument as it is typed into a shell: in single quotes, unless it needs none.
pub fn shell_word(word: &str) -> String {
    let is_plain = !word.is_empty() && word.chars().all(|c| c.is_ascii_alphanumeric() || "-_./=:,@%+".contains(c));
    if is_plain { word.to_owned() } else { format!("'{}'", word.replace('\'', r"'\''")) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn display_quotes_special_arguments() {
        let argv = Argv::new("crm_mon").arg("-1").arg("it's a *").arg("");
        assert_eq!(argv.to_string(), r"crm_mon -1 'it'\''s a *' ''");
        assert_eq!(argv.program(), "crm_mon");
        assert_eq!(argv.arguments().len(), 3);
    }

    #[test]
    fn payload_is_never_printed() {
        let argv = Argv::new("cibadmin").with_payload("hunter2");
        assert_eq!(argv.payload(), "hunter2");
        assert!(!format!("{argv} {argv:?} {:?}", argv.as_slice()).contains("hunter2"));
    }
}
