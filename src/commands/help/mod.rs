//! The help. Nouns and verbs are no subcommands, so clap cannot list them by itself.
//!
//! `table` is the one source of `pages`, of `completion`, and of the manual page, which a test writes.

mod completion;
mod exit_codes;
mod pages;
mod subcommand_verbs;
mod table;

use std::ffi::OsString;
use std::process::ExitCode;

use clap::builder::StyledStr;
use clap::{Command, CommandFactory as _};

pub(super) use completion::{cluster_names, completion_script};
pub use exit_codes::exit_codes;
pub(super) use pages::with_examples;
pub(super) use subcommand_verbs::subcommand_of;
pub use table::{CommandGroup, TASKS, VERBS, examples, summary};

use crate::cli::command::Cli;
use crate::provision::completion::Answers;
use crate::runtime::stream::Stream;
use crate::syntax::without_tool;

/// The command line, with the parts of its help that other layers provide.
pub fn command() -> Command {
    let with_keys = |answers: clap::Arg| {
        let help = answers.get_long_help().map_or_default(ToString::to_string);
        answers.long_help(format!("{help}\n\n{}", Answers::describe_keys()))
    };
    // `mut_subcommand` and `mut_arg` would change the order.
    Cli::command().mut_subcommands(|command| {
        command
            .mut_subcommands(|task| task.mut_args(|own| if own.get_id() == "answers" { with_keys(own) } else { own }))
    })
}

/// A page of the help.
pub(super) enum HelpRequest {
    /// `hatui -h`.
    Summary,
    /// `hatui --help`.
    Whole,
    /// A noun or a verb.
    Topic(String),
    /// A noun without its verb, which is a usage error.
    MissingVerb(String),
}

impl HelpRequest {
    /// The page that `-h`, `--help` or the word `help` asks for.
    pub(super) fn asked(operands: &str, arguments: &[OsString]) -> Option<Self> {
        let mut options = arguments.iter().take_while(|argument| *argument != "--");
        let flag = options.find(|argument| *argument == "-h" || *argument == "--help");
        let mut tokens = without_tool(operands);
        let position = usize::from(tokens.first().is_some_and(|first| table::is_noun(first)));
        if tokens.get(position) == Some(&"help") {
            tokens.remove(position);
        } else if flag.is_none() {
            return None;
        }

        match &tokens[..] {
            [] if flag.is_some_and(|flag| flag == "-h") => Some(Self::Summary),
            [] => Some(Self::Whole),
            ["plan" | "run", action @ ..] | action => topic(&action.join(" ")).map(Self::Topic),
        }
    }

    /// The subcommand whose page is meant, if the topic is a verb that stands for one.
    pub(super) fn subcommand(&self) -> Option<&'static str> {
        if let Self::Topic(name) = self { subcommand_of(name) } else { None }
    }

    pub(super) fn for_bare_noun(operands: &str) -> Option<Self> {
        let name = without_tool(operands).join(" ");
        (table::is_noun(&name) && table::verb(&name).is_none()).then_some(Self::MissingVerb(name))
    }

    pub(super) fn answer(&self) -> ExitCode {
        let root = Cli::command();
        // The reader can quit before the end.
        let _ = match self {
            Self::Summary => print_styled(pages::first_screen(&root)),
            Self::Whole => pages::with_tasks(root).print_help(),
            Self::Topic(name) => print_styled(pages::topic(&root, name)),
            Self::MissingVerb(name) => {
                Stream::Error.write(&StyledStr::from(pages::topic(&root, name)).to_string().into())
            }
        };
        ExitCode::from(if matches!(self, Self::MissingVerb(_)) { 64 } else { 0 })
    }
}

/// Prints through clap, which removes the styles where they are not wanted.
fn print_styled(text: String) -> std::io::Result<()> {
    Command::new("hatui").override_help(text).print_help()
}

/// The longest noun or verb that a command begins with.
fn topic(command: &str) -> Option<String> {
    let tokens = without_tool(command);
    let mut beginnings = (1..=tokens.len()).rev().map(|length| tokens[..length].join(" "));
    beginnings.find(|name| table::is_noun(name) || table::verb(name).is_some())
}

/// The command that prints the help for the known words at the start of a command.
pub(super) fn command_for(typed: &str) -> String {
    let root = Cli::command();
    let subcommands = typed.split_whitespace().scan(&root, |parent, word| {
        *parent = parent.find_subcommand(word)?;
        Some(word.to_owned())
    });
    let names: Vec<_> = topic(typed).map_or_else(|| subcommands.collect(), |name| vec![name]);
    [vec!["hatui".to_owned()], names, vec!["-h".to_owned()]].concat().join(" ")
}

/// Lets each command that is printed from now on address this scenario. Those that need no cluster stay as they are.
pub(super) fn keep_commands_in_demo(scenario: &str) {
    const WITHOUT_CLUSTER: [&str; 6] = ["demo", "help", "man", "version", "completions", "sudoers"];
    let mut first_words: Vec<&str> = TASKS.iter().flat_map(CommandGroup::names).collect();
    first_words.retain(|word| !WITHOUT_CLUSTER.contains(word));
    crate::runtime::demo_commands::begin(scenario, &first_words);
}

/// Whether a verb can begin with this word.
pub(super) fn begins_verb(word: &str) -> bool {
    matches!(word, "crm" | "pcs") || topic(word).is_some()
}

pub(super) fn takes_action(command: &Command) -> bool {
    matches!(command.get_name(), "plan" | "run")
}
