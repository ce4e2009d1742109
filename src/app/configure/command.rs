//! The keys for the configuration. They have a table of their own, because the released `Command` can gain no variant.

use crate::app::Key;

/// What such a key does.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ConfigCommand {
    Show,
    Edit,
    Add,
    Delete,
    Undo,
    Send,
}

/// A row of the table.
#[doc(hidden)]
#[derive(Debug, Clone, Copy)]
pub struct ConfigKey {
    pub(crate) command: ConfigCommand,
    pub key: char,
    /// Its name in the palette.
    pub word: &'static str,
    pub doc: &'static str,
}

const fn row(command: ConfigCommand, key: char, word: &'static str, doc: &'static str) -> ConfigKey {
    ConfigKey { command, key, word, doc }
}

#[doc(hidden)]
pub const CONFIG_KEYS: [ConfigKey; 6] = [
    row(ConfigCommand::Show, 'o', "config", "show the configuration"),
    row(ConfigCommand::Edit, 'E', "edit", "edit the selection, or fix a finding"),
    row(ConfigCommand::Add, '+', "add", "add a resource, a constraint …"),
    row(ConfigCommand::Delete, '-', "delete", "delete the selection"),
    row(ConfigCommand::Undo, 'Z', "undo", "undo the last change of the configuration"),
    row(ConfigCommand::Send, 'A', "apply", "preview the collected changes, as one"),
];

impl ConfigCommand {
    pub(crate) fn of_key(key: Key) -> Option<Self> {
        CONFIG_KEYS.iter().find(|row| key == Key::Char(row.key)).map(|row| row.command)
    }

    pub(crate) fn of_word(word: &str) -> Option<Self> {
        CONFIG_KEYS.iter().find(|row| word == row.word).map(|row| row.command)
    }

    pub(crate) fn key(self) -> Option<Key> {
        CONFIG_KEYS.iter().find(|row| row.command == self).map(|row| Key::Char(row.key))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::command::Command;

    #[test]
    fn no_key_or_name_is_also_in_the_table_of_commands() {
        for row in CONFIG_KEYS {
            assert_eq!(Command::of_key(Key::Char(row.key)).or(Command::of_word(row.word)), None);
        }
    }
}
