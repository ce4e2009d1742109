//! The user's own command: the work of a rolling run, or the client of a drill.

use core::fmt;

use crate::secrets::hidden_words;
use crate::wire::shell_word;

/// A program with its arguments, which can hold a password. It prints without its secrets.
#[derive(Clone, PartialEq, Eq, Default)]
pub struct UserCommand(Vec<String>);

impl UserCommand {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn shown(&self) -> Vec<String> {
        hidden_words(&self.0)
    }

    /// Its words with their secrets, to check, run or store it.
    pub(super) fn whole(&self) -> &[String] {
        &self.0
    }
}

impl FromIterator<String> for UserCommand {
    fn from_iter<I: IntoIterator<Item = String>>(words: I) -> Self {
        Self(words.into_iter().collect())
    }
}

impl fmt::Display for UserCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.shown().iter().map(|word| shell_word(word)).collect::<Vec<_>>().join(" "))
    }
}

impl fmt::Debug for UserCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// Fails if the words are no program with its arguments. The message quotes none of them, because they can hold a password.
pub fn check(words: &[String]) -> Result<(), &'static str> {
    match words.first() {
        Some(program) if program.trim().is_empty() => Err("the command is empty: name a program after --"),
        Some(program) if program.contains('=') => {
            Err("the command begins with a variable, and no shell reads it: begin it with `env`")
        }
        Some(program) if program.contains(char::is_whitespace) && !program.starts_with(['/', '.']) => Err(
            "the command is one word with spaces, and no shell reads it: remove its quotes, or begin it with `sh -c`",
        ),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn command_must_begin_with_a_program() {
        let is_accepted = |words: &[&str]| check(&words.iter().map(ToString::to_string).collect::<Vec<_>>()).is_ok();
        for refused in [&[""][..], &[" ", "x"], &["PGPASSWORD=x", "psql"], &["apt-get upgrade"]] {
            assert!(!is_accepted(refused), "{refused:?}");
        }
        assert!(is_accepted(&[]) && is_accepted(&["env", "A=b", ""]) && is_accepted(&["/opt/my tools/run"]));
    }
}
