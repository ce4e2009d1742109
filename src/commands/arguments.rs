//! The command line as people type it from habit, translated to the one that clap knows.

use std::ffi::OsString;

use clap::CommandFactory as _;
use clap::error::{ContextKind, ContextValue};

use crate::action::{begins_action, usage_with};
use crate::cli::{Cli, Extras, options_with_value};

/// The translated command line.
pub(super) struct Arguments {
    /// The program and its arguments.
    words: Vec<OsString>,
    /// Whether an action was typed without `run`.
    pub(super) is_run_implied: bool,
}

impl Arguments {
    pub(super) fn new(mut words: Vec<OsString>) -> Self {
        let command = first_operand(&words);
        let is_run_implied = command.as_ref().is_some_and(|command| begins_action(&command.word));
        if is_run_implied {
            words.insert(1, "run".into());
        }
        Self { words, is_run_implied }
    }

    pub(super) fn is_check(&self) -> bool {
        Cli::is_check(&self.words)
    }

    pub(super) fn parse(&self) -> Result<(Cli, Extras), clap::Error> {
        Cli::parse_in_scope(Cli::command(), &self.words).map_err(|error| self.with_action_tip(error))
    }

    /// Gives the error for a verb without its group, such as `hatui move web`, a tip in place of similar subcommands.
    fn with_action_tip(&self, mut error: clap::Error) -> clap::Error {
        if error.get(ContextKind::InvalidSubcommand).is_some()
            && let Some(usage) = first_operand(&self.words).and_then(|command| usage_with(&command.word))
        {
            let tip = format!("a similar action exists: hatui {usage}");
            error.remove(ContextKind::SuggestedSubcommand);
            error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
        }
        error
    }
}

/// An argument that is neither an option nor the value of one.
struct Operand {
    /// Only its first word, because a whole action can be one quoted argument.
    word: String,
}

/// The argument that stands in the place of the command.
fn first_operand(words: &[OsString]) -> Option<Operand> {
    let root = Cli::command();
    let mut with_value = options_with_value(&root);
    with_value.extend(root.find_subcommand("run").into_iter().flat_map(options_with_value));
    let mut position = 1;
    loop {
        let argument = words.get(position)?.to_string_lossy().into_owned();
        if !argument.starts_with('-') {
            let word = argument.split_whitespace().next().unwrap_or_default().to_owned();
            return Some(Operand { word });
        }
        position += if with_value.contains(&argument) { 2 } else { 1 };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_action_hides_a_command() {
        for command in Cli::command().get_subcommands() {
            assert!(!begins_action(command.get_name()), "{command}");
        }
    }

    #[test]
    fn only_the_place_of_the_command_is_translated() {
        for (typed, meant) in [
            ("hatui node standby a", "hatui run node standby a"),
            ("hatui -c status --yes pcs cluster start", "hatui run -c status --yes pcs cluster start"),
            ("hatui --cluster drbd status", "hatui --cluster drbd status"),
            ("hatui -n node", "hatui -n node"),
            ("hatui plan node standby a", "hatui plan node standby a"),
        ] {
            let arguments = Arguments::new(typed.split(' ').map(OsString::from).collect());
            assert_eq!(arguments.words, meant.split(' ').collect::<Vec<_>>());
        }
    }
}
