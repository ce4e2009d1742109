//! The examples of the manual.
//!
//! A `console` block has one command, and what that prints on a terminal; `HATUI_BLESS=1` writes the output again. In an `sh`
//! block, each call of hatui is a valid command line, and those that the demo can run do so.

mod paused;
mod transcript;

use std::path::{Path, PathBuf};

use clap::CommandFactory as _;
use hatui::cli::command::Cli;
use transcript::Transcript;

const FENCE: &str = "```";

/// The commands that take `--demo`. No other one is run: it could connect to the hosts of its example.
const SIMULATED: &[&str] =
    &["status", "check", "metrics", "notify", "events", "plan", "run", "what-if", "why", "logs", "history"];

/// The options that select a cluster. The demo cannot stand in for an example that has one.
const SELECTING: &[&str] = &["--node", "-n", "-H", "--cluster", "-c", "--all", "--demo"];

fn pages() -> Vec<PathBuf> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let folders = ["docs/start", "docs/guide", "docs/reference", "docs/reference/json"];
    let files =
        folders.iter().flat_map(|folder| root.join(folder).read_dir().unwrap()).map(|entry| entry.unwrap().path());
    files.filter(|path| path.extension().is_some_and(|end| end == "md")).chain([root.join("README.md")]).collect()
}

/// The scenario for the `sh` blocks of a page.
fn scenario(page: &Path) -> &'static str {
    if page.ends_with("split-brain.md") { "split-brain" } else { "two-nodes" }
}

/// The arguments of a command line. Text in double quotes is one argument.
fn arguments(line: &str) -> Vec<&str> {
    let parts = line.split('"').enumerate();
    parts.flat_map(|(at, part)| if at % 2 == 1 { vec![part] } else { part.split_whitespace().collect() }).collect()
}

/// The calls of hatui in the `sh` blocks of a page, without their comments.
fn calls(page: &Path) -> Vec<String> {
    let text = std::fs::read_to_string(page).unwrap();
    let lines = text.split(FENCE).filter_map(|block| block.strip_prefix("sh\n")).flat_map(str::lines);
    lines.filter(|line| line.starts_with("hatui ")).map(|line| line.split(" #").next().unwrap().to_owned()).collect()
}

fn can_run_on_demo(call: &str) -> bool {
    let arguments = arguments(call);
    // The program of `notify` is real in the demo too. `notify.rs` runs these examples against servers on loopback.
    let has_program = call.starts_with("hatui notify") && arguments.contains(&"--");
    arguments.get(1).is_some_and(|command| SIMULATED.contains(command))
        && !has_program
        && !arguments.iter().any(|argument| SELECTING.contains(argument))
}

fn assert_runs(call: &str, scenario: &str) {
    // With `--follow` it would not end.
    let mut terminal = paused::shell(&format!("{} --demo {scenario} </dev/null", call.replace("--follow", "")));
    // The exit code of what-if is its answer.
    let worst = if call.starts_with("hatui what-if") { 2 } else { 0 };
    assert!(terminal.wait_for_exit(paused::TIMEOUT_S) <= worst, "{call}");
    assert!(!terminal.screen().trim().is_empty(), "{call} prints nothing");
}

/// The text of a page, with the current output in each `console` block.
fn with_current_outputs(text: &str) -> String {
    let parts = text.split(FENCE).map(|part| Transcript::parse(part).map_or_else(|| part.to_owned(), |it| it.record()));
    parts.collect::<Vec<_>>().join(FENCE)
}

#[test]
fn every_example_is_a_valid_command_line() {
    let mut command = Cli::command();
    for page in pages() {
        for call in calls(&page) {
            let mut arguments = arguments(&call);
            // The program adds the subcommand of a verb.
            if arguments.get(1) == Some(&"resource") {
                arguments.insert(1, "run");
            }
            let error = if matches!(arguments.get(1), Some(&("node" | "drbd" | "corosync"))) {
                hatui::commands::parse_command_line(arguments.iter().map(Into::into).collect()).err()
            } else {
                command.try_get_matches_from_mut(arguments).err()
            };
            let error = error.map(|error| error.to_string());
            assert_eq!(error, None, "{}: {call}", page.display());
        }
    }
}

#[test]
fn examples_run_on_the_demo() {
    let mut count = 0;
    for page in pages() {
        for call in calls(&page).iter().filter(|call| can_run_on_demo(call)) {
            assert_runs(call, scenario(&page));
            count += 1;
        }
    }
    assert!(count > 0, "no example was found");
}

#[test]
fn outputs_are_those_of_the_demo() {
    paused::act_as_hatui_if_called();
    let mut differences = Vec::new();
    for page in pages() {
        let text = std::fs::read_to_string(&page).unwrap();
        let current = with_current_outputs(&text);
        if current == text {
            continue;
        }
        if std::env::var_os("HATUI_BLESS").is_some() {
            std::fs::write(&page, current).unwrap();
        } else {
            let difference = similar::TextDiff::from_lines(&text, &current);
            differences.push(difference.unified_diff().header(&page.to_string_lossy(), "the demo").to_string());
        }
    }
    assert!(
        differences.is_empty(),
        "{}fix: HATUI_BLESS=1 cargo test --test processes examples::",
        differences.concat()
    );
}

#[test]
fn a_drill_that_fills_the_terminal_ends_with_its_verdict() {
    for (rows, verdicts) in [(24, 2), (150, 1)] {
        let drill = "hatui drill --only power --confirm my_cluster --demo two-nodes";
        let mut terminal = paused::shell(&format!("stty rows {rows}; {drill}"));
        assert_eq!(terminal.wait_for_exit(paused::TIMEOUT_S), 0);
        let screen = terminal.screen();
        let is_verdict = |line: &str| line.starts_with("Drill of web on my_cluster (SIMULATED) passed");
        assert_eq!(screen.lines().filter(|line| is_verdict(line)).count(), verdicts, "{screen}");
        assert_eq!(screen.trim_end().lines().last().is_some_and(is_verdict), verdicts == 2, "{screen}");
    }
}
