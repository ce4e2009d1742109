//! The examples of the manual: each is a valid command line, and those that the demo can run do so.

use std::path::Path;
use std::process::{Command, Stdio};

use clap::CommandFactory as _;
use hatui::cli::Cli;

/// The pages, each with the scenario of its examples.
const PAGES: &[(&str, &str)] = &[
    ("README.md", "two-nodes"),
    ("docs/actions.md", "two-nodes"),
    ("docs/connecting.md", "two-nodes"),
    ("docs/demo.md", "two-nodes"),
    ("docs/first-cluster.md", "two-nodes"),
    ("docs/history.md", "last-night"),
    ("docs/outage.md", "two-nodes"),
    ("docs/json.md", "two-nodes"),
    ("docs/logs.md", "two-nodes"),
    ("docs/monitoring.md", "two-nodes"),
    ("docs/split-brain.md", "split-brain"),
    ("docs/what-if.md", "two-nodes"),
];

/// The commands that take `--demo`. No other one is run: it could connect to the hosts of its example.
const SIMULATED: &[&str] =
    &["status", "check", "metrics", "events", "plan", "run", "what-if", "why", "logs", "history"];

/// The words of a command line, without its comment. Text in double quotes is one word.
fn words(line: &str) -> Vec<String> {
    let parts = line.split(" #").next().unwrap().split('"').enumerate();
    let words = parts.flat_map(|(at, part)| if at % 2 == 1 { vec![part] } else { part.split_whitespace().collect() });
    words.map(str::to_owned).collect()
}

/// The calls of hatui in the shell blocks of a page.
fn examples(page: &str) -> Vec<Vec<String>> {
    let text = std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(page)).unwrap();
    let lines = text.split("```").filter_map(|block| block.strip_prefix("sh\n")).flat_map(str::lines);
    let found: Vec<_> = lines.filter(|line| line.starts_with("hatui ")).map(words).collect();
    assert!(!found.is_empty(), "{page} has no example");
    found
}

/// Runs an example on a scenario, unless it names its own.
fn assert_runs(example: &[String], scenario: &str) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_hatui"));
    command.arg(&example[1]);
    if !example.iter().any(|word| word == "--demo") {
        command.args(["--demo", scenario]);
    }
    // With `--follow` it would not end.
    command.args(example[2..].iter().filter(|word| *word != "--follow"));
    command.env("XDG_CONFIG_HOME", "/nonexistent").env_remove("HATUI_CONFIG").stdin(Stdio::null());
    let output = command.output().unwrap();
    // The exit code of what-if is its answer.
    let worst = if example[1] == "what-if" { 2 } else { 0 };
    let succeeded = output.status.code().is_some_and(|code| code <= worst);
    assert!(succeeded && !output.stdout.is_empty(), "{example:?}: {output:?}");
}

#[test]
fn every_example_is_a_valid_command_line() {
    for (page, _) in PAGES {
        for example in examples(page) {
            let error = Cli::command().try_get_matches_from(&example).err().map(|error| error.to_string());
            assert_eq!(error, None, "{page}: {example:?}");
        }
    }
}

#[test]
fn examples_run_on_the_demo() {
    // All at once: the actions mostly wait for the simulated cluster.
    std::thread::scope(|scope| {
        for &(page, scenario) in PAGES {
            for example in examples(page) {
                if example.get(1).is_some_and(|command| SIMULATED.contains(&command.as_str())) {
                    scope.spawn(move || assert_runs(&example, scenario));
                }
            }
        }
    });
}
