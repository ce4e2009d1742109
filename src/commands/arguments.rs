//! The command line as people type it from habit, translated to the one that clap knows.

use std::ffi::OsString;
use std::fmt::Write as _;

use clap::CommandFactory as _;
use clap::error::{ContextKind, ContextValue};

use crate::action::{begins_action, usage_with, usages};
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
        let demo = words.iter().position(|word| word.to_string_lossy().split('=').next() == Some("--demo"));
        match (command, demo) {
            _ if is_run_implied => words.insert(1, "run".into()),
            (Some(command), _) if command.word == "version" => words.insert(1, "--version".into()),
            // A command that has no such option then refuses it: it never runs on a real cluster instead.
            (Some(command), Some(demo)) if demo < command.position => {
                let name = words.remove(command.position);
                words.insert(1, name);
            }
            (None, Some(demo)) => {
                let option = words.remove(demo);
                words.insert(demo, "demo".into());
                words.extend(option.to_string_lossy().strip_prefix("--demo=").map(OsString::from));
            }
            _ => {}
        }
        Self { words, is_run_implied }
    }

    pub(super) fn is_check(&self) -> bool {
        Cli::is_check(&self.words)
    }

    pub(super) fn parse(&self) -> Result<(Cli, Extras), clap::Error> {
        let root = Cli::command().mut_subcommands(with_action_list);
        Cli::parse_in_scope(root, &self.words).map_err(|error| self.with_action_tip(error))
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

/// Lists the actions in the help of the commands that take one.
fn with_action_list(command: clap::Command) -> clap::Command {
    if !matches!(command.get_name(), "plan" | "run") {
        return command;
    }
    let heading = command.get_styles().get_header();
    let mut text = format!("{heading}Actions:{heading:#}\n");
    for action in usages() {
        let _ = writeln!(text, "  {:<38}  {}", action.usage, action.description);
    }
    command.after_help(text)
}

/// An argument that is neither an option nor the value of one.
struct Operand {
    position: usize,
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
            return Some(Operand { position, word });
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
            ("hatui --ascii --demo two-nodes why web", "hatui why --ascii --demo two-nodes web"),
            ("hatui --demo=two-nodes status", "hatui status --demo=two-nodes"),
            ("hatui --demo three-nodes --stage", "hatui demo three-nodes --stage"),
            ("hatui --demo=three-nodes", "hatui demo three-nodes"),
            ("hatui why version", "hatui why version"),
            ("hatui -n node", "hatui -n node"),
            ("hatui plan node standby a", "hatui plan node standby a"),
        ] {
            let arguments = Arguments::new(typed.split(' ').map(OsString::from).collect());
            assert_eq!(arguments.words, meant.split(' ').collect::<Vec<_>>());
        }
    }
}
