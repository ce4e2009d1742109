//! Reads a line of the palette with the declarations of the command line.
//!
//! The monitor has its own cluster, output and confirmation. So each command lists the options that the palette obeys, and all others
//! are refused by name: a new option is never accepted without an effect.

use std::ffi::OsString;

use clap::parser::ValueSource;
use clap::{Arg, Args, Command};

use super::mistake::{self, UsageMistake};
use super::query::QueryArgs;
use super::{ActionArgs, ConfirmArgs, DrillArgs, LogsArgs, RollingArgs, WhyArgs, near_misses, with_bare_wait};
use crate::sequence::drill::DrillFault;
use crate::sequence::rolling::order::PatchOrder;
use crate::syntax::{names_action, split_command};

/// The options of the whole program that the declarations refer to, or that the manual shows beside these commands.
const GLOBAL_OPTIONS: [&str; 4] = ["node", "cluster", "from", "client"];

/// What a line of the palette asks for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PaletteCommand {
    Rolling(PatchOrder),
    Drill(Vec<DrillFault>),
    /// With a resource or a node.
    Why(Option<String>),
    /// With a node or a resource.
    Logs(String),
    /// With its words, as `syntax::parse` takes them.
    Action(String),
}

/// All that `hatui run` takes.
#[derive(Args)]
struct RunArgs {
    #[command(flatten)]
    action: ActionArgs,
    #[command(flatten)]
    _confirming: ConfirmArgs,
    #[command(flatten)]
    _query: QueryArgs,
}

/// Reads a line that is no change of the configuration. `None`: it is none of these commands.
pub fn parse(line: &str) -> Option<Result<PaletteCommand, String>> {
    let after = |name| arguments_after(name, line);
    Some(if let Some(arguments) = after(PatchOrder::VERB).or_else(|| after("rolling")) {
        patch_order(arguments).map(PaletteCommand::Rolling)
    } else if let Some(arguments) = after("drill") {
        read(DrillArgs::augment_args(Command::new("drill")), arguments, &["only"])
            .map(|args: DrillArgs| PaletteCommand::Drill(args.faults()))
    } else if let Some(arguments) = after("why") {
        read(WhyArgs::augment_args(Command::new("why")), arguments, &["resource"])
            .map(|args: WhyArgs| PaletteCommand::Why(args.resource))
    } else if let Some(arguments) = after("logs") {
        read(LogsArgs::augment_args(Command::new("logs")), arguments, &["name"])
            .map(|args: LogsArgs| PaletteCommand::Logs(args.name))
    } else if names_action(line) || line.starts_with("--") {
        // The options of an action can also stand before its words.
        action_words(line).map(PaletteCommand::Action)
    } else {
        return None;
    })
}

/// Reads what follows `cluster rolling`.
pub(crate) fn patch_order(arguments: &str) -> Result<PatchOrder, String> {
    const OBEYED: &[&str] = &[
        "names",
        "reboot",
        "resume",
        "retry",
        "skip_command",
        "abandon",
        "allow",
        "max_pause",
        "soak",
        "command_timeout",
        "command",
    ];
    read::<RollingArgs>(RollingArgs::augment_args(Command::new(PatchOrder::VERB)), arguments, OBEYED)?.order()
}

fn action_words(line: &str) -> Result<String, String> {
    let of_action = ActionArgs::augment_args(Command::new("run"));
    // pcs has `--wait`, and the monitor always waits for the result.
    let obeyed: Vec<&str> = of_action.get_arguments().map(|own| own.get_id().as_str()).chain(["wait"]).collect();
    let args: RunArgs = read(with_bare_wait(RunArgs::augment_args(Command::new("run"))), line, &obeyed)?;
    Ok(args.action.words().join(" "))
}

/// The rest of a line that begins with the words of this name, in any letter case.
fn arguments_after<'a>(name: &str, line: &'a str) -> Option<&'a str> {
    let mut rest = line;
    for word in name.split(' ') {
        rest = rest.trim_start();
        let (typed, after) = rest.split_once(char::is_whitespace).unwrap_or((rest, ""));
        if !typed.eq_ignore_ascii_case(word) {
            return None;
        }
        rest = after;
    }
    Some(rest)
}

/// Parses the arguments of a command. `obeyed` has the ids of those that the palette carries out.
fn read<T: Args>(command: Command, arguments: &str, obeyed: &[&str]) -> Result<T, String> {
    let help = format!("in a shell, hatui {} -h", command.get_name());
    let describe = |error: clap::Error| {
        let UsageMistake { what, fix } = mistake::describe(&error, &help);
        format!("{what}; fix: {fix}")
    };
    let globals = GLOBAL_OPTIONS.map(|name| Arg::new(name).long(name));
    let command = command.args(globals).no_binary_name(true).disable_help_flag(true);
    let words = split_command(arguments)
        .map_err(|_| "one command expected, with closed quotes; for several, use `sh -c '…'`".to_owned())?;
    let words: Vec<OsString> = words.into_iter().map(OsString::from).collect();
    let matches = near_misses::parse_in_any_case(&words, |words| command.clone().try_get_matches_from(words));
    let matches = matches.map_err(describe)?;

    for argument in command.get_arguments() {
        let id = argument.get_id().as_str();
        if matches.value_source(id) == Some(ValueSource::CommandLine) && !obeyed.contains(&id) {
            return Err(format!("{} works only in a shell; fix: leave it out here", label(argument)));
        }
    }
    T::from_arg_matches(&matches).map_err(describe)
}

/// `--json`, or `the argument SERVICE`.
fn label(argument: &Arg) -> String {
    match (argument.get_long(), argument.get_value_names()) {
        (Some(long), _) => format!("--{long}"),
        (None, Some([name, ..])) => format!("the argument {name}"),
        (None, _) => "this argument".to_owned(),
    }
}
