//! `hatui completions`: for the shells, each noun and verb is a subcommand.

use clap::{Arg, ArgAction, Command, CommandFactory as _};
use clap_complete::Shell;

use super::table::{self, VERBS};
use crate::cli::command::Cli;
use crate::syntax::help::HelpTerm;

pub(in crate::commands) fn completion_script(shell: Shell) -> String {
    let root = Cli::command();
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut with_verbs(&root, root.clone(), ""), "hatui", &mut script);
    String::from_utf8_lossy(&script).into_owned()
}

/// Adds each word that can follow `prefix`, and what can follow that word.
fn with_verbs(root: &Command, mut parent: Command, prefix: &str) -> Command {
    let names = VERBS.iter().flat_map(|verb| &verb.names).filter(|name| !name.contains('='));
    for word in names.filter_map(|name| name.strip_prefix(prefix)?.split(' ').next()) {
        if parent.find_subcommand(word).is_some() {
            // `config` is a subcommand with verbs.
            if prefix.is_empty() && root.find_subcommand(word).is_some() {
                parent = parent.mut_subcommand(word, |command| with_verbs(root, command, &format!("{word} ")));
            }
            continue;
        }
        let name = format!("{prefix}{word}");
        let summary = table::summary(root, &name).unwrap_or_default();
        let mut command = Command::new(word).about(summary).disable_help_subcommand(true);
        if let Some(verb) = table::verb(&name) {
            let shared = table::shared_options(root, verb.kind).map(|option| option.clone().hide(false));
            command = command.args(verb.terms.iter().filter_map(option)).args(shared);
        }
        parent = parent.subcommand(with_verbs(root, command, &format!("{name} ")));
    }
    parent
}

/// `None`: the term is an argument.
fn option(term: &HelpTerm) -> Option<Arg> {
    let mut parts = term.spelling.strip_prefix("--")?.split(' ');
    let long = parts.next()?;
    let option = Arg::new(long).long(long).help(term.description);
    Some(match parts.next() {
        Some(value) => option.value_name(value),
        None => option.action(ArgAction::SetTrue),
    })
}
