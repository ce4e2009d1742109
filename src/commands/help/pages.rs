//! The text of the help. Each page but that of `--help` fits 40 lines of 80 columns.

use std::collections::BTreeSet;

use clap::builder::Styles;
use clap::{Arg, ArgAction, Command};

use super::exit_codes::exit_codes;
use super::table::{self, CommandGroup, TASKS, VERBS};
use crate::model::units::{capitalized, joined};
use crate::syntax::help::{VerbHelp, VerbKind};

const STYLES: Styles = Styles::styled();
const USAGE: &str = "hatui [OPTIONS] [COMMAND]    (no command: the full-screen monitor)";
const GLOBAL_OPTIONS: &str = "Global options: hatui --help";

/// In a list of verbs, further spellings stand beside the first one if all fit these columns.
const SPELLINGS_WIDTH: usize = 22;
const SCREEN_LINES: usize = 40;
const RARE_COMMANDS_PER_LINE: usize = 7;

struct UsageRow {
    label: String,
    description: String,
}

struct HelpList {
    title: &'static str,
    rows: Vec<UsageRow>,
}

pub(super) fn first_screen(root: &Command) -> String {
    let rare: Vec<&str> = TASKS.iter().flat_map(|task| task.rare).copied().collect();
    let rare = joined(rare.chunks(RARE_COMMANDS_PER_LINE).map(|names| names.join(", ")), ",\n      ");
    let demo =
        UsageRow { label: "    --demo [SCENARIO]".to_owned(), description: "Use a simulated cluster".to_owned() };
    paragraphs([
        format!("{}\n{} {USAGE}", root.get_about().map_or_default(ToString::to_string), heading("Usage")),
        // Without empty lines between the tasks, all fit one screen.
        commands(root, |task| task.common.to_vec()).replace("\n\n", "\n"),
        format!("{} {rare}", heading("More")),
        aligned(&[HelpList { title: "Options", rows: cluster_options(root).map(option_row).chain([demo]).collect() }]),
        "Examples: hatui COMMAND -h. All commands and options: hatui --help".to_owned(),
    ])
}

/// Replaces clap's list of the subcommands with all commands by task.
pub(super) fn with_tasks(root: Command) -> Command {
    let examples = ["hatui demo", "hatui connect root@ha-node-1", "hatui resource move web", "hatui resource move -h"];
    let template = paragraphs([
        "{about}".to_owned(),
        format!("{} {USAGE}", heading("Usage")),
        commands(&root, |task| task.listed().collect()),
        block("Examples", &examples.map(str::to_owned)),
        "{all-args}".to_owned(),
    ]);
    let about = root.get_long_about().or(root.get_about()).cloned().unwrap_or_default();
    let help = Arg::new("help").short('h').long("help").action(ArgAction::Help).help("Print help; -h prints a summary");
    root.about(about)
        .disable_help_flag(true)
        .args([table::demo_option(), help])
        .help_template(template)
        .disable_help_subcommand(true)
        .mut_subcommands(|command| command.hide(true))
}

fn commands(root: &Command, names: impl Fn(&CommandGroup) -> Vec<&'static str>) -> String {
    let lists = TASKS.iter().map(|task| {
        let rows = names(task).into_iter().map(|name| UsageRow {
            label: name.to_owned(),
            description: table::summary(root, name).unwrap_or_default(),
        });
        HelpList { title: task.title, rows: rows.collect() }
    });
    aligned(&lists.collect::<Vec<_>>())
}

/// The page of a verb, or the verbs of a noun.
pub(super) fn topic(root: &Command, name: &str) -> String {
    if let Some(verb) = table::verb(name) {
        return verb_page(root, name, verb);
    }
    let lists = TASKS.iter().map(|task| {
        let verbs = VERBS.iter().filter(|verb| table::task_of(verb.kind) == task.title);
        HelpList { title: task.title, rows: verbs.filter_map(|verb| verb_row(name, verb)).collect() }
    });
    let page = paragraphs([
        format!("{} hatui {name} VERB ...    (VERB -h shows examples)", heading("Usage")),
        aligned(&lists.collect::<Vec<_>>()),
    ]);
    if page.lines().count() > SCREEN_LINES { page.replace("\n\n", "\n") } else { page }
}

fn verb_page(root: &Command, name: &str, verb: &VerbHelp) -> String {
    let terms = verb
        .terms
        .iter()
        .map(|term| UsageRow { label: term.spelling.to_owned(), description: term.description.to_owned() });
    let (mut options, arguments): (Vec<_>, Vec<_>) = terms.partition(|row| row.label.starts_with("--"));
    options.extend(table::shared_options(root, verb.kind).chain(cluster_options(root)).map(option_row));
    let below = VERBS.iter().filter(|other| other.names != verb.names).filter_map(|other| verb_row(name, other));

    let spellings: Vec<_> =
        verb.names.iter().filter(|other| **other != name).map(|other| format!("hatui {other}")).collect();
    let more = match verb.kind {
        VerbKind::Reading => "All options: hatui status --help, hatui config --help, hatui agents --help",
        VerbKind::Saving => "To restore it: hatui config restore -h. All options: hatui config --help",
        _ => "hatui shows a preview and asks first. More options: hatui run --help",
    };
    paragraphs([
        capitalized(verb.description),
        block("Usage", &[verb.usage(name)]),
        block("Examples", &verb.example_lines(name)),
        aligned(&[HelpList { title: "Arguments", rows: arguments }]),
        aligned(&[HelpList { title: "Options", rows: options }]),
        aligned(&[HelpList { title: "Verbs", rows: below.collect() }]),
        block("Other spellings", &spellings),
        more.to_owned(),
    ])
}

/// `None`: the noun does not have this verb.
fn verb_row(noun: &str, verb: &VerbHelp) -> Option<UsageRow> {
    let spellings: Vec<_> = verb.names.iter().filter_map(|name| table::after(noun, name)).collect();
    let first = *spellings.first()?;
    let all = spellings.join(", ");
    let label = if all.len() <= SPELLINGS_WIDTH { all } else { first.to_owned() };
    Some(UsageRow { label, description: capitalized(verb.description) })
}

/// Adds the examples and exit codes to the help of each subcommand, and all actions to that of `plan` and `run`.
pub(in crate::commands) fn with_examples(root: Command) -> Command {
    with_examples_below(root, "")
}

fn with_examples_below(parent: Command, path: &str) -> Command {
    parent.mut_subcommands(|command| {
        let path = format!("{path} {}", command.get_name());
        let examples = paragraphs([block("Examples", &table::examples(path.trim_start())), GLOBAL_OPTIONS.to_owned()]);
        let long = paragraphs([exit_code_list(path.trim_start()), examples.clone()]);
        if super::takes_action(&command) {
            let short = format!("{examples}. All actions: hatui{path} --help");
            return command.after_help(short).after_long_help(paragraphs([long, all_actions()]));
        }
        let command = match table::verb_of_subcommand(path.trim_start()) {
            Some(verb) => command.override_usage(verb.usage(&format!("{} [OPTIONS]", verb.names[0]))),
            None => command,
        };
        with_examples_below(command.after_help(examples).after_long_help(long), &path)
    })
}

fn exit_code_list(name: &str) -> String {
    let rows = exit_codes(name)
        .into_iter()
        .map(|exit| UsageRow { label: exit.code.to_string(), description: exit.meaning.to_owned() });
    aligned(&[HelpList { title: "Exit codes", rows: rows.collect() }])
}

/// Each effect once, in its first spelling.
fn all_actions() -> String {
    let mut effects = BTreeSet::new();
    let changing = VERBS
        .iter()
        .filter(|verb| !matches!(verb.kind, VerbKind::Reading | VerbKind::Saving | VerbKind::Subcommand(_)));
    let verbs = changing.filter(|verb| effects.insert(verb.description));
    let usages = verbs.filter_map(|verb| Some(format!("{} {}", verb.names.first()?, verb.arguments)));
    let mut lines: Vec<_> = usages.map(|usage| usage.trim_end().to_owned()).collect();
    lines.sort();
    block("Actions", &lines)
}

fn cluster_options(root: &Command) -> impl Iterator<Item = &Arg> {
    root.get_arguments().filter(|option| matches!(option.get_id().as_str(), "node" | "cluster"))
}

fn option_row(option: &Arg) -> UsageRow {
    let short = option.get_short().map(|short| format!("-{short},"));
    let long = option.get_long().map(|long| format!("--{long}"));
    let values = option.get_value_names().filter(|_| option.get_action().takes_values()).unwrap_or_default();
    UsageRow {
        label: joined(short.into_iter().chain(long).chain(values.iter().map(ToString::to_string)), " "),
        description: option.get_help().map_or_default(ToString::to_string),
    }
}

/// Lists whose descriptions begin in the same column.
fn aligned(lists: &[HelpList]) -> String {
    let width = lists.iter().flat_map(|list| &list.rows).map(|row| row.label.len()).max().unwrap_or_default();
    let style = *STYLES.get_literal();
    paragraphs(lists.iter().map(|list| {
        let lines = list.rows.iter().map(|row| format!("{style}{:width$}{style:#}  {}", row.label, row.description));
        block(list.title, &lines.collect::<Vec<_>>())
    }))
}

/// Indented lines under a heading; nothing without lines.
fn block(title: &str, lines: &[String]) -> String {
    if lines.is_empty() { String::new() } else { format!("{}\n  {}", heading(title), lines.join("\n  ")) }
}

fn heading(title: &str) -> String {
    let style = *STYLES.get_header();
    format!("{style}{title}:{style:#}")
}

fn paragraphs(all: impl IntoIterator<Item = String>) -> String {
    joined(all.into_iter().filter(|paragraph| !paragraph.is_empty()), "\n\n")
}
