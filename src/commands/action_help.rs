//! The actions in the help and in the completions. They are no subcommands, so clap does not list them by itself.

use std::fmt::Write as _;

use clap::Command;

use crate::action::{action_names, usages};

const EXAMPLES: &str = concat!(
    "  hatui demo                      Try hatui on a simulated cluster\n",
    "  hatui --node ha-node-1          Monitor the cluster of this node\n",
    "  hatui resource move web         Preview an action, ask, and run it\n",
    "  hatui plan -h                   List all actions\n",
);

pub(super) fn takes_action(command: &Command) -> bool {
    matches!(command.get_name(), "plan" | "run")
}

pub(super) fn with_actions_in_help(root: Command) -> Command {
    let examples = heading(&root, "Examples") + EXAMPLES;
    root.after_help(examples).mut_subcommands(with_action_list)
}

fn with_action_list(command: Command) -> Command {
    if !takes_action(&command) {
        return command;
    }
    let mut text = heading(&command, "Actions");
    // Two columns would not fit into 80.
    for action in usages() {
        let _ = writeln!(text, "  {}\n          {}", action.usage, action.description);
    }
    command.after_help(text)
}

fn heading(command: &Command, title: &str) -> String {
    let style = command.get_styles().get_header();
    format!("{style}{title}:{style:#}\n")
}

/// Adds each action of two words, such as `resource move`, as a subcommand. The result is only for completions.
pub(super) fn with_actions_as_subcommands(mut root: Command) -> Command {
    let actions = action_names().filter_map(|name| name.split_once(' ')).filter(|(_, verb)| !verb.contains(' '));
    for (group, verb) in actions {
        if root.find_subcommand(group).is_none() {
            root = root.subcommand(Command::new(group).disable_help_subcommand(true));
        }
        root = root.mut_subcommand(group, |group| group.subcommand(Command::new(verb)));
    }
    root
}
