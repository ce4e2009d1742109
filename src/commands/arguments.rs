//! The command line as people type it from habit, translated to the one that clap knows.

use std::ffi::OsString;
use std::sync::LazyLock;

use clap::CommandFactory as _;
use clap::error::{ContextKind, ErrorKind};

use super::help::{self, HelpRequest, begins_verb};
use super::{edit_words, reading_verbs};
use crate::action::Confirmation;
use crate::app::{DETAIL_OPTIONS, shown_by};
use crate::cli::command::{Cli, CliCommand};
use crate::cli::options_with_value;
use crate::error::UserError;
use crate::grammar::mistake::{self, UsageMistake};
use crate::grammar::{near_misses, with_bare_wait};
use crate::model::units::joined;
use crate::spelling::closest;
use crate::syntax::{nearest, usage_with};

/// What other tools call `plan`.
const DRY_RUN: &str = "--dry-run";

/// The translated command line.
pub(super) struct Arguments {
    /// The program and its arguments.
    typed: Vec<OsString>,
    /// Whether the command stands where `--demo` expects its scenario.
    lacks_scenario: bool,
    /// Whether an action was typed without `run`.
    pub(super) is_run_implied: bool,
    /// Whether `plan` was typed before a verb that is a subcommand, and has become its `--dry-run`.
    pub(super) is_plan_of_subcommand: bool,
    /// What else the words can mean.
    pub(super) tip: Option<&'static str>,
    /// The help that is asked for, unless it is that of a subcommand, which clap prints.
    pub(super) help: Option<HelpRequest>,
}

/// Parses a command line as the program does. It is public for the tests of the examples.
pub fn parse_command_line(typed: Vec<OsString>) -> Result<Cli, clap::Error> {
    Arguments::new(typed).parse()
}

impl Arguments {
    pub(super) fn new(mut typed: Vec<OsString>) -> Self {
        lower_command(&mut typed);
        // The wizard has a scenario of its own in the demo.
        if typed.get(1..).is_some_and(|words| words == ["provision", "--demo"]) {
            typed.splice(1.., ["demo", "provision"].map(OsString::from));
        }
        let mut help = HelpRequest::asked(&operand_text(&typed), &typed);
        if let Some(subcommand) = help.as_ref().and_then(HelpRequest::subcommand) {
            let flag = if typed.iter().any(|word| word == "-h") { "-h" } else { "--help" };
            typed.splice(1.., [subcommand, flag].map(OsString::from));
            help = None;
        }
        let is_plan = first_operand(&typed).is_some_and(|command| command.word == "plan");
        let is_subcommand_verb = translate_subcommand_verb(&mut typed);
        // The user's own command follows `--`, and is not translated.
        let end = is_subcommand_verb.then(|| typed.iter().position(|word| word == "--")).flatten();
        let own_command = typed.split_off(end.unwrap_or(typed.len()));
        let tip = reading_verbs::tip(&operand_text(&typed));
        let is_restore = translate_backup_verb(&mut typed);
        translate_to_config(&mut typed);
        translate_reading_verb(&mut typed);
        let help = help.or_else(|| HelpRequest::for_bare_noun(&operand_text(&typed)));

        let command = first_operand(&typed);
        let is_run_implied = is_restore || command.as_ref().is_some_and(|command| begins_verb(&command.word));
        let demo = typed.iter().position(|word| word.to_string_lossy().split('=').next() == Some("--demo"));
        let lacks_scenario = demo.is_some_and(|demo| {
            command.as_ref().is_none_or(|command| demo < command.position) && takes_command_as_scenario(&typed, demo)
        });
        match (command, demo) {
            _ if is_run_implied && typed.iter().any(|word| word == DRY_RUN) => {
                typed.retain(|word| word != DRY_RUN);
                typed.insert(1, "plan".into());
            }
            _ if is_run_implied => typed.insert(1, "run".into()),
            (Some(command), _) if command.word == "version" => typed.insert(1, "--version".into()),
            // A command that has no such option then refuses it: it never runs on a real cluster instead.
            (Some(command), Some(demo)) if demo < command.position => {
                let name = typed.remove(command.position);
                typed.insert(1, name);
            }
            (None, Some(demo)) => {
                let option = typed.remove(demo);
                typed.insert(demo, "demo".into());
                typed.extend(option.to_string_lossy().strip_prefix("--demo=").map(OsString::from));
            }
            _ => {}
        }
        let typed = [edit_words::after_options(&typed).unwrap_or(typed), own_command].concat();
        Self { typed, lacks_scenario, is_run_implied, is_plan_of_subcommand: is_plan && is_subcommand_verb, tip, help }
    }

    /// The error for a command line that `parse` has refused. Its words can be a command of pcs or crmsh that hatui lacks.
    pub(super) fn explain(&self, error: &clap::Error) -> UserError {
        let operands = operand_text(&self.typed);
        let command = operands.strip_prefix("run ").unwrap_or(&operands);
        let help = help::command_for(if self.is_run_implied { command } else { &operands });
        super::native::lacking_command(command).unwrap_or_else(|| {
            let UsageMistake { what, fix } = mistake::describe(error, &help);
            UserError::usage(what, fix)
        })
    }

    pub(super) fn is_check(&self) -> bool {
        Cli::is_check(&self.typed)
    }

    pub(super) fn parse(&self) -> Result<Cli, clap::Error> {
        let mut root = help::with_examples(help::command())
            .mut_subcommands(|command| if help::takes_action(&command) { with_bare_wait(command) } else { command });
        if self.lacks_scenario {
            let error = root.error(ErrorKind::InvalidValue, "--demo needs a scenario here");
            let fix = "put --demo last, or name a scenario from `hatui demo --list`";
            return Err(mistake::with_fix(error, fix.to_owned()));
        }
        let parsed = near_misses::parse_in_any_case(&self.typed, |typed| Cli::parse_in_scope(root.clone(), typed));
        let mut cli = parsed.map_err(|error| near_misses::with_tip(self.with_action_tip(error), &self.typed))?;
        // As for an action, one `--confirm` can have several names. clap knows only one separator.
        if let Some(CliCommand::Rebuild(args)) = &mut cli.command {
            args.confirm = Confirmation::names_in(&args.confirm.join(" ")).into_iter().collect();
        }
        Ok(cli)
    }

    /// Gives the error for a mistyped action, such as `hatui start web`, that action as its fix.
    fn with_action_tip(&self, error: clap::Error) -> clap::Error {
        match error.get(ContextKind::InvalidSubcommand).and_then(|_| self.similar_action()) {
            Some(usage) => mistake::with_fix(error, format!("hatui {usage}")),
            None => error,
        }
    }

    /// The usage of the action that was probably meant; `None`: none is similar, or a subcommand is more so.
    fn similar_action(&self) -> Option<String> {
        let command = first_operand(&self.typed)?;
        if let Some(usage) = usage_with(&command.word) {
            return Some(usage);
        }
        let known = help::TASKS.iter().flat_map(help::CommandGroup::names);
        let first = closest(&command.word, known).filter(|word| begins_verb(word))?;
        let second = first_operand(self.typed.get(command.position..)?).map_or_default(|verb| verb.word);
        let meant = format!("{first} {second}");
        let verb = reading_verbs::similar(&meant).map(str::to_owned).or_else(|| nearest(&meant));
        Some(verb.unwrap_or_else(|| first.to_owned()))
    }
}

/// Lets the command have any letter case. What follows it can be a name.
fn lower_command(typed: &mut [OsString]) {
    let Some(position) = operand_positions(typed).first().copied() else { return };
    let lower = typed[position].to_ascii_lowercase();
    if help::TASKS.iter().flat_map(help::CommandGroup::names).any(|name| lower == name) {
        typed[position] = lower;
    }
}

/// Replaces a verb such as `cluster rolling` with its subcommand. Returns whether the command is one of these.
fn translate_subcommand_verb(typed: &mut Vec<OsString>) -> bool {
    let positions = operand_positions(typed);
    let operands: Vec<&str> = positions.iter().map(|position| typed[*position].to_str().unwrap_or_default()).collect();
    let before = usize::from(matches!(operands.first(), Some(&("plan" | "run"))));
    let (is_preview, verb) = (
        operands.first() == Some(&"plan"),
        operands.get(before..before + 2).unwrap_or_default().join(" ").to_lowercase(),
    );
    let Some(subcommand) = help::subcommand_of(&verb) else {
        return operands.first() == Some(&"rolling");
    };
    typed[positions[before + 1]] = subcommand.into();
    if is_preview {
        typed.insert(positions[before + 1] + 1, DRY_RUN.into());
    }
    for position in positions[..=before].iter().rev() {
        typed.remove(*position);
    }
    true
}

/// Makes an option of the word in `config backup FILE`. Returns whether the command is `config restore FILE`, which is an action.
fn translate_backup_verb(typed: &mut Vec<OsString>) -> bool {
    let positions = operand_positions(typed);
    let tool = positions.first().copied().filter(|first| typed[*first] == "pcs");
    let Some(&[config, verb, _, ..]) = positions.get(usize::from(tool.is_some())..) else { return false };
    if typed[config] != "config" {
        return false;
    }

    let is_restore = typed[verb] == "restore";
    if typed[verb] == "backup" {
        typed[verb] = "--backup".into();
        if let Some(tool) = tool {
            typed.remove(tool);
        }
    }
    is_restore
}

/// Replaces a command of pcs or crmsh that shows the configuration with `config`. The options stay.
fn translate_to_config(typed: &mut Vec<OsString>) {
    let Some(first) = first_operand(typed).map(|operand| operand.position) else { return };
    let rest = typed.iter().skip(first).map(|argument| argument.to_string_lossy().into_owned());
    let operands: Vec<String> = rest.take_while(|argument| !argument.starts_with('-')).collect();
    let tokens: Vec<&str> = operands.iter().flat_map(|operand| operand.split_whitespace()).collect();
    let end = first + operands.len();
    // An operand after an option can make it a change: `resource defaults --yes priority=1`.
    if let Some(names) = shown_by(&tokens).filter(|_| typed.get(end - 1..).and_then(first_operand).is_none()) {
        typed.splice(first..end, ["config"].into_iter().chain(names).map(OsString::from));
        typed.retain(|argument| !DETAIL_OPTIONS.iter().any(|option| argument == option));
    }
}

/// Replaces a verb that only prints, such as `resource status`, with its subcommand. The options stay.
fn translate_reading_verb(typed: &mut Vec<OsString>) {
    let text = operand_text(typed);
    let Some(command) = reading_verbs::translate(&text) else { return };
    let positions = operand_positions(typed);
    let Some(&first) = positions.first() else { return };

    for position in positions.into_iter().rev() {
        typed.remove(position);
    }
    let has_full_form = command == ["status"];
    typed.splice(first..first, command.into_iter().map(OsString::from));
    typed.retain(|argument| has_full_form || argument != "--full");
}

fn is_action_at(typed: &[OsString], position: usize) -> bool {
    typed.get(position).is_some_and(|word| begins_verb(&word.to_string_lossy()))
}

/// Whether a command or an action follows `--demo` directly. `provision` is also the name of a scenario.
fn takes_command_as_scenario(typed: &[OsString], demo: usize) -> bool {
    let Some([option, value, ..]) = typed.get(demo..) else { return false };
    let is_command = value != "provision" && Cli::command().find_subcommand(value).is_some();
    option == "--demo" && (is_command || is_action_at(typed, demo + 1))
}

/// An argument that is neither an option nor the value of one.
struct Operand {
    position: usize,
    /// Only its first word, because a whole action can be one quoted argument.
    word: String,
}

/// The argument that stands in the place of the command.
fn first_operand(typed: &[OsString]) -> Option<Operand> {
    let position = *operand_positions(typed).first()?;
    let word = typed.get(position)?.to_string_lossy().split_whitespace().next().unwrap_or_default().to_owned();
    Some(Operand { position, word })
}

/// The command line without the program and the options.
fn operand_text(typed: &[OsString]) -> String {
    let operands = operand_positions(typed).into_iter().filter_map(|position| typed.get(position));
    joined(operands.map(|operand| operand.to_string_lossy()), " ")
}

fn operand_positions(typed: &[OsString]) -> Vec<usize> {
    static WITH_VALUE: LazyLock<Vec<String>> = LazyLock::new(|| {
        let root = Cli::command();
        root.find_subcommand("run").into_iter().chain([&root]).flat_map(options_with_value).collect()
    });

    let mut positions = Vec::new();
    let mut arguments = typed.iter().enumerate().skip(1);
    while let Some((position, argument)) = arguments.next() {
        if !argument.as_encoded_bytes().starts_with(b"-") {
            positions.push(position);
        } else if WITH_VALUE.iter().any(|option| argument == option.as_str()) {
            arguments.next();
        }
    }
    positions
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_action_hides_a_command() {
        for command in Cli::command().get_subcommands() {
            assert!(!begins_verb(command.get_name()), "{command}");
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
            ("hatui -c a pcs constraint --full --json", "hatui -c a config constraints --json"),
            ("hatui crm configure show web", "hatui config web"),
            ("hatui resource defaults --yes priority=1", "hatui run --yes -- resource defaults priority=1"),
            ("hatui pcs config backup --force a", "hatui config --backup --force a"),
            ("hatui config restore a --yes", "hatui run config restore a --yes"),
            ("hatui config backup", "hatui config backup"),
            ("hatui config show restore a", "hatui config restore a"),
            ("hatui crm resource list", "hatui status resources"),
            ("hatui pcs resource list ipaddr", "hatui agents ipaddr"),
            ("hatui resource list ocf:heartbeat", "hatui agents ocf:heartbeat"),
            ("hatui -c a cluster rolling --yes -- x --demo run", "hatui -c a rolling --yes -- x --demo run"),
            ("hatui plan cluster rolling -- x", "hatui rolling --dry-run -- x"),
            ("hatui --demo two-nodes node may-go a", "hatui may-go --demo two-nodes a"),
            ("hatui why version", "hatui why version"),
            ("hatui -n node", "hatui -n node"),
            ("hatui plan node standby a", "hatui plan node standby a"),
        ] {
            let arguments = Arguments::new(typed.split(' ').map(OsString::from).collect());
            assert_eq!(arguments.typed, meant.split(' ').collect::<Vec<_>>());
        }
    }
}
