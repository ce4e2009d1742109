//! Terms that must not be used, with their replacements.
//!
//! Searched in strings and comments of the code, in shell programs, in the documents and in the golden screens.

mod demo_texts;
mod sentences;

use std::path::{Path, PathBuf};

use clap::{CommandFactory as _, Parser as _};
use hatui::cli::command::{Cli, CliCommand};
use hatui::commands::parse_command_line;
use hatui_action::syntax::{SyntaxError, parse, parse_edit_file};
use regex::Regex;

use crate::support::sources::{layer_folder, source_folder_of};

/// Terms, in lower case, and what to write instead.
const TERMS: &[(&str, &str)] = &[
    // What nodes report.
    ("by the word of", "source: NODE; reported by NODE"),
    ("by its word", "reported by NODE"),
    ("own word", "reported by the node itself"),
    ("witness", "source"),
    ("holds to be true", "reports"),
    ("hold to be true", "report"),
    ("held to be true", "reported"),
    ("truth", "per-node view"),
    ("says nothing", "no data"),
    ("no word of", "no data from NODE; unknown"),
    ("heard", "last update; no data yet"),
    ("hears", "receives; has data"),
    ("not watched", "not monitored"),
    ("not-watched", "not-monitored"),
    ("the feed of", "the watcher; the connection"),
    // What is unknown.
    ("is not known", "unknown"),
    ("not known yet", "unknown yet"),
    ("is not told", "unknown"),
    ("is told", "gets; is reported"),
    ("are told", "get; are reported"),
    ("nobody can tell", "unknown"),
    ("nobody knows", "unknown"),
    ("nobody tells", "unknown; no data"),
    // States.
    ("all well", "healthy"),
    ("fine (service moves)", "recovers on NODE"),
    ("so they do", "services keep running"),
    ("brings it over", "KiB changed since the connection was lost"),
    ("on its way", "running"),
    ("it goes on", "still running"),
    ("gone without leaving", "lost"),
    ("worse than it has to be", "redundancy reduced"),
    ("away for", "down"),
    ("mend", "repair"),
    ("mends", "repairs"),
    ("mended", "repaired"),
    // Actions.
    ("take back", "undo"),
    ("takes back", "undoes"),
    ("takes it back", "undoes it"),
    ("taken back", "undone"),
    ("the cluster says", "the cluster would"),
    ("for an hour at most", "expires in 1 h"),
    ("draws it to", "pinned to NODE by CONSTRAINT"),
    ("keep it or not", "keep the constraint"),
    ("time-out", "timeout"),
    ("time-outs", "timeouts"),
    ("helps:", "fix:"),
    ("hint:", "fix:"),
    ("nothing is to be done", "refused: REASON"),
    ("is no action", "unknown command"),
    ("are no action", "unknown command"),
    ("is no command", "unknown command"),
    ("nothing is called so", "no such NAME"),
    // The screen.
    ("anew", "again; refresh; redraw"),
    ("something moved", "preview refreshed: REASON"),
    ("hold the picture", "pause the display"),
    ("is out of sight", "close this page first"),
];

/// Comments and strings of Rust code. Characters are listed so that `'"'` does not start a string.
const CODE: &str = r##"(?s)r#".*?"#|//[^\n]*|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])'"##;

/// The searched text of a file: lower case, without line breaks, comment signs and frames, so that a term can span two lines.
fn searchable_text(file: &str, code: Option<&Regex>) -> String {
    let parts = code.map(|code| code.find_iter(file).map(|part| part.as_str()).collect::<Vec<_>>().join(" "));
    let text = parts.as_deref().unwrap_or(file).to_lowercase();
    let tokens = text
        .split(|c: char| c.is_whitespace() || matches!(c, '/' | '!' | '#' | '\\' | '┃' | '│'))
        .filter(|word| !word.is_empty());
    tokens.collect::<Vec<_>>().join(" ")
}

/// The text from the first use of `term` on; part of a longer word is no use.
fn find<'a>(text: &'a str, term: &str) -> Option<&'a str> {
    let is_word = |c: char| c.is_alphanumeric() || c == '_';
    let mut uses = text.match_indices(term).map(|(at, _)| text.split_at(at));
    uses.find(|(before, rest)| !before.ends_with(is_word) && !rest[term.len()..].starts_with(is_word))
        .map(|(_, rest)| rest)
}

/// The files in `folder` and below whose names end with `extension`.
fn files(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in folder.read_dir().unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            found.extend(files(&path, extension));
        } else if path.extension().is_some_and(|end| end == extension) {
            found.push(path);
        }
    }
    found
}

/// Such as `hatui corosync show`. The shell hands the words of an action on unread, so that proves nothing for an action.
fn is_verb_of_subcommand(command: &str) -> bool {
    let parsed = parse_command_line(command.split_whitespace().map(Into::into).collect());
    parsed.is_ok_and(|cli| !matches!(cli.command, Some(CliCommand::Run { .. } | CliCommand::Plan { .. })))
}

#[test]
fn commands_in_golden_files_are_accepted_by_the_command_line() {
    let world = crate::support::world::World::named("plans: a resource failed at its threshold");
    let marked = "`(hatui [^`\n│┃╎]+)`";
    let at_the_end = r"[:(] ?(hatui (?:resource|node|cluster|drbd|constraint|why) [\w -]+)\)?$";
    let commands = Regex::new(&format!("(?m){marked}|{at_the_end}")).unwrap();
    let mut checked = 0;
    for path in files(&Path::new(env!("CARGO_MANIFEST_DIR")).join("snapshots"), "snap") {
        for (_, [command]) in commands.captures_iter(&std::fs::read_to_string(&path).unwrap()).map(|it| it.extract()) {
            let arguments = command.trim_start_matches("hatui ");
            let action = match parse(arguments, world.situation()) {
                // The names and the states are those of other clusters.
                Err(SyntaxError::Wrong { what, .. }) if what.starts_with("no such") || what.starts_with("several") => {
                    Ok(())
                }
                parsed => parsed.map(drop),
            };
            let is_command = Cli::try_parse_from(command.split_whitespace()).is_ok()
                || is_verb_of_subcommand(command)
                || parse_edit_file(arguments).is_ok()
                || arguments.ends_with("--help");
            assert!(is_command || action.is_ok(), "{}: {command}: {action:?}", path.display());
            checked += 1;
        }
    }
    assert!(checked > 50, "{checked}");
}

#[test]
fn no_text_uses_a_replaced_term() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let code = Regex::new(CODE).unwrap();
    let code_folders =
        [("src", "rs"), ("crates", "rs"), ("parsers/src", "rs"), ("src", "sh"), ("crates", "sh"), ("tests", "sh")];
    let text_folders = [("crates", "md"), ("docs", "md"), ("docs", "1"), ("snapshots", "snap")];
    let folders = code_folders.into_iter().chain(text_folders);
    let mut paths: Vec<PathBuf> = folders.flat_map(|(folder, end)| files(&root.join(folder), end)).collect();
    let documents = [
        "README.md",
        "CHANGELOG.md",
        "BENCHMARKS.md",
        "CONTRIBUTING.md",
        "ARCHITECTURE.md",
        "SECURITY.md",
        "tests/README.md",
    ];
    // It lists the old terms.
    paths.retain(|path| !path.ends_with("docs/reference/upgrading.md"));
    paths.extend(documents.map(|name| root.join(name)));
    let mut found = Vec::new();
    for path in paths {
        let mut file = std::fs::read_to_string(&path).unwrap();
        if path.ends_with("CHANGELOG.md") {
            // Its tables lead from old keys to new ones.
            file = file.split_inclusive('\n').filter(|line| !line.trim_start().starts_with('|')).collect();
        }
        let text = searchable_text(&file, path.extension().is_some_and(|end| end == "rs").then_some(&code));
        for (term, instead) in TERMS {
            if let Some(rest) = find(&text, term) {
                let place: String = rest.chars().take(60).collect();
                found.push(format!(
                    "{}: \"{place} …\": write \"{instead}\"",
                    path.strip_prefix(root).unwrap().display()
                ));
            }
        }
    }
    assert!(found.is_empty(), "{} texts use replaced terms:\n{}", found.len(), found.join("\n"));
}

#[test]
fn strings_and_comments_are_searched_and_code_is_not() {
    let code = Regex::new(CODE).unwrap();
    let text = searchable_text("let anew = '\"'; // drawn\n/// Anew\nf(\"by the \\\n   word of\", mend);", Some(&code));
    assert!(find(&text, "drawn anew").is_some() && find(&text, "by the word of").is_some(), "{text}");
    assert!(find(&text, "mend").is_none() && find(&text, "dr").is_none(), "{text}");
}

/// The layers whose fixes are read in a shell and on the screen.
const BELOW_THE_SCREEN: [&str; 10] =
    ["model", "observe", "situation", "edit", "forecast", "action", "sequence", "history", "session", "pages"];

/// The first words of actions and edits, which are no subcommands for clap.
const ACTION_WORDS: &str = "cluster|node|resource|drbd|stonith|constraint|property|config|edit|undo";

/// The commands that a string may spell, each once in its file.
const SPELLED_COMMANDS: [&str; 6] = [
    // Not a fix: it names the cause.
    "edit/prepare/cluster_file.rs: hatui provision",
    // It is of the type `&'static str`.
    "model/reports/connection.rs: hatui sudoers",
    // Not a fix: it is a comment in the CIB.
    "model/tools/cib/edit/branch.rs: hatui undo",
    // It prints the typed commands.
    "model/values/fixes/remedy.rs: hatui plan",
    "model/values/fixes/remedy.rs: hatui status",
    // It is of the type `&'static str`.
    "observe/errors.rs: hatui sudoers",
];

#[test]
fn no_string_below_the_screen_spells_a_command_of_hatui() {
    let cli = Cli::command();
    let subcommands: Vec<&str> = cli.get_subcommands().map(clap::Command::get_name).collect();
    let command = Regex::new(&format!(r"\bhatui[\s\\]+({ACTION_WORDS}|{})\b", subcommands.join("|"))).unwrap();
    let code = Regex::new(CODE).unwrap();
    let mut found = Vec::new();
    for layer in BELOW_THE_SCREEN {
        let root = source_folder_of(layer);
        for path in files(&layer_folder(layer), "rs") {
            if path.ends_with("tests.rs") {
                continue;
            }
            let file = std::fs::read_to_string(&path).unwrap();
            let without_tests = file.split("\nmod tests {").next().unwrap();
            for part in code.find_iter(without_tests) {
                if part.as_str().starts_with("//") {
                    continue;
                }
                for spelled in command.captures_iter(part.as_str()) {
                    found.push(format!("{}: hatui {}", path.strip_prefix(&root).unwrap().display(), &spelled[1]));
                }
            }
        }
    }
    found.sort();
    assert_eq!(found, SPELLED_COMMANDS, "name a command with own![…], shell![…] or a Remedy");
}

#[test]
fn no_forecast_says_will() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let future = Regex::new(r#"(?m)^[^/\n]*"[^"\n]*\bwill\b.*"#).unwrap();
    let mut folders = ["forecast", "action/catalog", "action/review", "edit"]
        .map(|name| root.join("crates/action/src").join(name))
        .to_vec();
    while let Some(folder) = folders.pop() {
        for path in folder.read_dir().unwrap().map(|entry| entry.unwrap().path()) {
            match std::fs::read_to_string(&path) {
                Ok(code) => assert_eq!(future.find(&code).map(|line| line.as_str()), None, "{}", path.display()),
                Err(_) => folders.push(path),
            }
        }
    }
}
