//! The commands for which a global option has no meaning. Their `--help` does not list it.

use clap::parser::ValueSource;
use clap::{Arg, ArgMatches, Command};

/// The global options that have no meaning for one command, by their ids.
struct Scope {
    /// The words of the command.
    command: &'static str,
    /// Accepted without an effect: no result depends on them, and a shell alias may add them to every command.
    unused: &'static [&'static str],
    /// Usage errors: the command would act on another cluster than the one that they name.
    refused: &'static [&'static str],
}

/// The options of the full screen.
const SCREEN: &[&str] = &["theme", "no_mouse", "stage"];

/// The options of the full screen that have no effect on coloured text.
const SCREEN_BUT_THEME: &[&str] = &["no_mouse", "stage"];

/// The options of commands that connect to a cluster or draw a screen.
const CLUSTER_AND_SCREEN: &[&str] =
    &["node", "cluster", "sudo", "read_only", "config", "ssh_config", "theme", "ascii", "no_mouse", "stage"];

/// The options that only `hatui --help` lists. The help of a command has its own.
const RARE: &[&str] = &["config", "ssh_config", "log", "theme", "ascii", "no_mouse"];

const SCOPES: &[Scope] = &[
    Scope { command: "demo", unused: &["node", "cluster", "sudo", "ssh_config"], refused: &[] },
    Scope { command: "status", unused: SCREEN_BUT_THEME, refused: &[] },
    Scope { command: "check", unused: SCREEN, refused: &[] },
    Scope { command: "metrics", unused: SCREEN, refused: &[] },
    Scope { command: "notify", unused: SCREEN, refused: &[] },
    Scope { command: "events", unused: SCREEN_BUT_THEME, refused: &[] },
    Scope { command: "plan", unused: SCREEN_BUT_THEME, refused: &[] },
    Scope { command: "run", unused: SCREEN_BUT_THEME, refused: &[] },
    Scope { command: "what-if", unused: SCREEN_BUT_THEME, refused: &[] },
    Scope { command: "why", unused: SCREEN_BUT_THEME, refused: &[] },
    Scope { command: "logs", unused: SCREEN_BUT_THEME, refused: &[] },
    Scope { command: "history", unused: SCREEN_BUT_THEME, refused: &[] },
    Scope { command: "provision", unused: &[], refused: &["node", "cluster"] },
    Scope { command: "provision init", unused: CLUSTER_AND_SCREEN, refused: &[] },
    Scope { command: "provision adopt", unused: SCREEN, refused: &[] },
    Scope { command: "provision complete", unused: &[], refused: &[] },
    Scope { command: "provision plan", unused: SCREEN, refused: &[] },
    Scope { command: "provision apply", unused: SCREEN, refused: &[] },
    Scope { command: "provision test", unused: SCREEN, refused: &[] },
    Scope { command: "provision destroy", unused: SCREEN, refused: &[] },
    Scope { command: "connect", unused: &["theme", "no_mouse", "stage"], refused: &[] },
    Scope { command: "sudoers", unused: CLUSTER_AND_SCREEN, refused: &[] },
    Scope {
        command: "completions",
        unused: &["node", "cluster", "sudo", "read_only", "ssh_config", "theme", "ascii", "no_mouse", "stage"],
        refused: &[],
    },
    Scope { command: "man", unused: CLUSTER_AND_SCREEN, refused: &[] },
    Scope { command: "config", unused: SCREEN_BUT_THEME, refused: &[] },
    Scope { command: "agents", unused: SCREEN_BUT_THEME, refused: &[] },
    Scope { command: "rolling", unused: SCREEN_BUT_THEME, refused: &[] },
    Scope { command: "wait", unused: SCREEN_BUT_THEME, refused: &[] },
    Scope { command: "may-go", unused: SCREEN_BUT_THEME, refused: &[] },
    Scope { command: "corosync-conf", unused: SCREEN, refused: &[] },
    Scope { command: "token", unused: SCREEN_BUT_THEME, refused: &[] },
    Scope { command: "replace-disk", unused: SCREEN_BUT_THEME, refused: &[] },
    Scope { command: "rebuild", unused: SCREEN_BUT_THEME, refused: &[] },
    Scope { command: "drill", unused: &[], refused: &[] },
];

/// The commands that can read a file in place of a cluster; the first is the monitor.
const WITH_FILE: &[&str] = &["", "status", "config", "why", "what-if", "plan", "history"];

/// The commands that can have a client.
const WITH_CLIENT: &[&str] = &["", "demo", "drill", "rolling"];

fn scope(command: &str) -> Option<&'static Scope> {
    SCOPES.iter().find(|scope| scope.command == command)
}

/// Hides in each subcommand the global options that have no meaning there.
pub(super) fn hide_unused(root: Command) -> Command {
    let globals: Vec<Arg> = root.get_arguments().filter(|option| option.is_global_set()).cloned().collect();
    hide_below(root, "", &globals)
}

/// A subcommand that has its own copy of a global option does not inherit that of its parent.
fn hide_below(parent: Command, path: &str, globals: &[Arg]) -> Command {
    parent.mut_subcommands(|command| {
        let path = format!("{path} {}", command.get_name());
        let mut hidden = scope(path.trim_start()).map_or_default(|scope| [scope.unused, scope.refused].concat());
        hidden.extend((!WITH_FILE.contains(&path.trim_start())).then_some("from"));
        hidden.extend((!WITH_CLIENT.contains(&path.trim_start())).then_some("client"));
        let copies = globals.iter().map(|option| {
            let id = option.get_id().as_str();
            option.clone().hide(hidden.contains(&id) || RARE.contains(&id))
        });
        hide_below(command.args(copies), &path, globals)
    })
}

/// The long and short spellings of the options of a command that take a value.
pub(crate) fn options_with_value(command: &Command) -> Vec<String> {
    let mut spellings = Vec::new();
    for option in command.get_arguments().filter(|option| option.get_action().takes_values()) {
        spellings.extend(option.get_long().map(|long| format!("--{long}")));
        spellings.extend(option.get_short().map(|short| format!("-{short}")));
    }
    spellings
}

/// The first word that names a command, and is not the value of a global option.
pub(super) fn command_name(root: &Command, mut words: impl Iterator<Item = String>) -> Option<String> {
    let options = options_with_value(root);
    while let Some(word) = words.next() {
        if root.find_subcommand(&word).is_some() {
            return Some(word);
        }
        if options.contains(&word) {
            words.next();
        }
    }
    None
}

/// Why the options cannot be used with their command; `None`: they can.
pub(super) fn misuse(matches: &ArgMatches) -> Option<String> {
    let mut path = Vec::new();
    let mut innermost = matches;
    while let Some((name, below)) = innermost.subcommand() {
        path.push(name);
        innermost = below;
    }
    let path = path.join(" ");
    let is_given = |id: &&&str| {
        innermost.try_contains_id(id).unwrap_or(false) && innermost.value_source(id) != Some(ValueSource::DefaultValue)
    };
    if is_given(&&"from") && !WITH_FILE.contains(&path.as_str()) {
        return Some(format!(
            "--from cannot be used with `hatui {path}`, only with the monitor{}",
            WITH_FILE.join(", ")
        ));
    }
    if is_given(&&"client") && (!WITH_CLIENT.contains(&path.as_str()) || is_given(&&"from")) {
        return Some(
            "--client can be used only with the monitor of a live cluster, with demo, drill and cluster rolling"
                .to_owned(),
        );
    }
    if let Some(option) = scope(&path).and_then(|scope| scope.refused.iter().find(is_given)) {
        return Some(format!("--{option} cannot be used with `hatui {path}`: the cluster file names the cluster"));
    }
    // clap finds these conflicts only if both options are on the same side of the command.
    let selectors: Vec<&&str> =
        ["node", "cluster", "demo", "all", "hostname", "from"].iter().filter(is_given).collect();
    match selectors[..] {
        [first, second, ..] => Some(format!("--{first} cannot be used with --{second}")),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory as _;

    use super::*;
    use crate::cli::command::Cli;

    #[test]
    fn every_command_has_a_scope_of_existing_options() {
        let root = Cli::command();
        let mut commands = Vec::new();
        for command in root.get_subcommands() {
            commands.push(command.get_name().to_owned());
            commands
                .extend(command.get_subcommands().map(|task| format!("{} {}", command.get_name(), task.get_name())));
        }
        assert_eq!(commands, SCOPES.iter().map(|scope| scope.command).collect::<Vec<_>>());
        for id in SCOPES.iter().flat_map(|scope| scope.unused.iter().chain(scope.refused)) {
            assert!(root.get_arguments().any(|option| option.get_id() == id), "{id}");
        }
    }
}
