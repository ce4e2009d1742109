//! `hatui completions`: for the shells, each noun and verb is a subcommand.
//!
//! The scenarios are part of the script. For the saved clusters, the script calls hatui, which reads only `clusters.toml`.

use clap::builder::PossibleValuesParser;
use clap::{Arg, ArgAction, Command, CommandFactory as _};
use clap_complete::Shell;

use super::subcommand_of;
use super::table::{self, VERBS};
use crate::cli::command::Cli;
use crate::commands::demo::WIZARDS;
use crate::config::file::Config;
use crate::sim::Scenario;
use crate::syntax::help::HelpTerm;

/// The only value of `--cluster` in the script of clap, and the name of the function that replaces it.
const CLUSTERS: &str = "_hatui_clusters";

pub(in crate::commands) fn completion_script(shell: Shell) -> String {
    let root = Cli::command();
    let mut command = with_names(with_verbs(&root, root.clone().arg(table::demo_option()), ""));
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut command, "hatui", &mut script);
    let script = String::from_utf8_lossy(&script);
    match shell {
        Shell::Bash => {
            let script = script.replace(CLUSTERS, &format!("$({CLUSTERS})"));
            include_str!("completion/names.bash").to_owned() + &script.replace("-F _hatui ", "-F _hatui_or_names ")
        }
        Shell::Zsh => {
            // zsh finds the script by its first line.
            let (first, rest) = script.split_once('\n').unwrap_or_default();
            let rest = rest.replace(&format!("({CLUSTERS})"), CLUSTERS);
            format!("{first}\n\n{}{rest}", include_str!("completion/names.zsh"))
        }
        Shell::Fish => {
            let script = script.replace(CLUSTERS, &format!("({CLUSTERS})"));
            let own = include_str!("completion/names.fish").replace("SCENARIOS", &Scenario::names().join(" "));
            script + &own.replace("WIZARDS", &WIZARDS.join(" "))
        }
        _ => script.into_owned(),
    }
}

/// A line for each saved cluster. bash expands what it completes, so a name with a special character is left out.
pub(in crate::commands) fn cluster_names(config: &Config) -> String {
    let is_plain = |name: &&String| name.chars().all(|c| c.is_alphanumeric() || "-_.".contains(c));
    config.clusters.keys().filter(is_plain).flat_map(|name| [name.as_str(), "\n"]).collect()
}

/// Gives each argument that names a scenario or a cluster its values.
fn with_names(command: Command) -> Command {
    let with_values = |argument: Arg| {
        let names = match argument.get_id().as_str() {
            "cluster" => vec![CLUSTERS],
            "demo" => Scenario::names().to_vec(),
            "scenario" => [Scenario::names(), &WIZARDS[..]].concat(),
            _ => return argument,
        };
        // Beside an optional value, zsh would offer files.
        argument.num_args(1).value_parser(PossibleValuesParser::new(names))
    };
    command.mut_args(with_values).mut_subcommands(with_names)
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
        if let Some(subcommand) = subcommand_of(&name).and_then(|subcommand| root.find_subcommand(subcommand)) {
            command = subcommand.clone().name(word);
        } else if let Some(verb) = table::verb(&name) {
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
