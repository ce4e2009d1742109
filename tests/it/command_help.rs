//! The help: it has every command, and each example is valid.

use std::collections::BTreeSet;
use std::process::Command;

use clap::CommandFactory as _;
use hatui::cli::command::{Cli, CliCommand};
use hatui::commands::help::{CommandGroup, TASKS, VERBS, examples, summary};
use hatui::commands::parse_command_line;
use hatui_action::syntax::help::VerbKind;
use hatui_action::syntax::{parse, parse_edit_file};
use hatui_provision::completion::Answers;

use crate::support::world::World;

fn parsed(example: &str) -> CliCommand {
    let arguments = example.split_whitespace().filter(|argument| *argument != "\\").map(Into::into).collect();
    parse_command_line(arguments).unwrap_or_else(|error| panic!("{example}: {error}")).command.unwrap()
}

#[test]
fn every_first_word_has_one_task_and_a_summary() {
    let root = Cli::command();
    let nouns = VERBS.iter().flat_map(|verb| &verb.names).map(|name| name.split(' ').next().unwrap());
    let mut all: BTreeSet<&str> = nouns.collect();
    all.extend(root.get_subcommands().map(clap::Command::get_name));

    for name in TASKS.iter().flat_map(CommandGroup::names) {
        assert!(all.remove(name) && summary(&root, name).is_some(), "{name}");
    }
    assert!(all.is_empty(), "without a task: {all:?}");
}

#[test]
fn every_subcommand_has_valid_examples() {
    for command in Cli::command().get_subcommands() {
        for name in command.get_subcommands().map(|task| format!("{command} {task}")).chain([command.to_string()]) {
            assert!(!examples(&name).is_empty(), "{name}");
        }
        for example in examples(command.get_name()) {
            parsed(&example);
        }
    }
}

#[test]
fn every_spelling_of_every_verb_has_valid_examples() {
    let worlds = ["two nodes with DRBD 9, healthy", "plans: constraints of all kinds"].map(World::named);
    for verb in VERBS.iter() {
        assert!(!verb.examples.is_empty(), "{:?}", verb.names);
        for example in verb.names.iter().flat_map(|name| verb.example_lines(name)) {
            match (verb.kind, parsed(&example)) {
                (VerbKind::Action, CliCommand::Run { action, .. }) => {
                    let line = action.words().join(" ");
                    assert!(worlds.iter().any(|world| parse(&line, world.situation()).is_ok()), "{example}");
                }
                (VerbKind::Edit, CliCommand::Run { action, .. }) => {
                    assert_eq!(parse_edit_file(&action.words().join(" ")).map(|edits| edits.len()), Ok(1), "{example}");
                }
                // The tests of the program run these.
                (VerbKind::Reading, CliCommand::Status { .. } | CliCommand::Config(_) | CliCommand::Agents(_))
                | (
                    VerbKind::Subcommand(_),
                    CliCommand::CorosyncConf(_)
                    | CliCommand::Token(_)
                    | CliCommand::ReplaceDisk(_)
                    | CliCommand::Rebuild(_)
                    | CliCommand::Rolling(_)
                    | CliCommand::Wait(_)
                    | CliCommand::MayGo { .. },
                )
                | (VerbKind::Saving, CliCommand::Config(_))
                | (VerbKind::StoredEdit, CliCommand::Run { .. }) => {}
                (_, other) => panic!("{example}: {other:?}"),
            }
        }
    }
}

/// What the program prints for a call.
fn page(call: &str) -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_hatui")).args(call.split_whitespace()).output().unwrap();
    assert!(!output.stdout.is_empty(), "{call}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn help_of_a_completion_names_each_key_of_the_answers_file() {
    let help = page("provision complete --help");
    for table in ["", "[changes]", "[[node]]", "[[service]]"] {
        let error = format!("{:?}", Answers::read(&format!("{table}\nnonsense = 1")).err());
        let (keys, _) = error.split_once("here are: ").unwrap().1.split_once('"').unwrap();
        assert!(keys.split(", ").all(|key| help.contains(&format!("`{key}`"))), "{keys}\n{help}");
    }
}

#[test]
fn first_pages_show_how_to_begin() {
    for call in ["-h", "--help"] {
        let page = page(call);
        assert!(page.contains("\n  connect ") && page.contains("\n      --demo "), "{page}");
    }
    assert!(page("--help").contains("\n  run "), "the page of each verb refers to it");
}

/// Each page of the help, short and long.
pub(crate) fn pages() -> Vec<String> {
    let root = Cli::command();
    let mut names = BTreeSet::from([String::new()]);
    names.extend(TASKS.iter().flat_map(CommandGroup::names).map(str::to_owned));
    for command in root.get_subcommands() {
        names.extend(command.get_subcommands().map(|task| format!("{command} {task}")));
    }
    let mut calls: Vec<_> = names.iter().flat_map(|name| [format!("{name} -h"), format!("{name} --help")]).collect();
    // All spellings of a verb have the same sentences.
    calls.extend(VERBS.iter().map(|verb| format!("{} --help", verb.names[0])));
    calls.iter().map(|call| page(call)).collect()
}

#[test]
fn provision_with_the_option_of_the_demo_is_the_demo_of_the_wizard() {
    let parsed = |line: &str| {
        let cli = hatui::commands::parse_command_line(line.split(' ').map(Into::into).collect()).unwrap();
        format!("{:?}", cli.command)
    };
    assert_eq!(parsed("hatui provision --demo"), parsed("hatui demo provision"));
}
