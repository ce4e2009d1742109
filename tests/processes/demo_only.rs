//! With `--demo`, no command touches what the user has stored, or prints a command that would address a real cluster.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use clap::CommandFactory as _;
use hatui::cli::command::Cli;
use hatui::commands::help::{CommandGroup, TASKS};
use regex::Regex;

use crate::scripts::{Home, hatui};

/// The calls of each subcommand that takes `--demo`. Most scenarios have a trouble, so that fixes are printed.
const CALLS: &[&str] = &[
    "status --demo split-brain",
    "status --json --demo last-night",
    "why --demo not-ready",
    "what-if reboot --demo not-ready",
    "history --demo last-night",
    "logs web --demo last-night",
    "events --demo split-brain",
    "config --demo two-nodes",
    "agents --demo two-nodes",
    "check --demo last-night",
    "metrics --demo two-nodes",
    "notify --test --demo two-nodes",
    "plan undo --list --demo two-nodes",
    "plan cluster stop --demo split-brain",
    "run --yes resource meta web priority=3 --demo two-nodes",
    "run --yes node standby ha-node-2 --demo two-nodes",
    "rolling --dry-run --demo split-brain -- true",
    "drill --dry-run --demo split-brain",
    "wait --timeout 1 --demo split-brain",
    "may-go ha-node-1 --timeout 1 --demo split-brain",
    "corosync-conf --demo",
    "token 5000 --yes --demo",
    "token 2000 --yes --demo",
    "replace-disk store ha-node-2 --yes --demo",
    "rebuild ha-node-2 --dry-run --demo",
    "rebuild ha-node-2 --yes --confirm gone:ha-node-2,untested-fencing --demo",
];

/// The state of a real cluster with the names of the demo. No output may have this word.
const REAL: &str = "REAL-CHANGE";

fn store_real_state(home: &Home) -> std::fs::File {
    let state = home.0.join("state/hatui");
    std::fs::create_dir_all(state.join("provision")).unwrap();
    let audited = format!(
        r#"{{"version":2,"time":"2026-01-05T13:00:00.000Z","cluster":"my_cluster","node":"ha-node-1","exit":"exit 0","plan":"1","title":"{REAL}"}}"#
    );
    std::fs::write(state.join("audit.jsonl"), audited + "\n").unwrap();
    // Another hatui is changing that cluster.
    let log = std::fs::File::create(state.join("provision/my_cluster.log")).unwrap();
    log.lock().unwrap();
    log
}

fn files(folder: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let mut all = BTreeMap::new();
    for entry in folder.read_dir().unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            all.extend(files(&path));
        }
        all.insert(path.clone(), std::fs::read(&path).unwrap_or_default());
    }
    all
}

#[test]
fn each_command_with_the_option_is_called() {
    for command in Cli::command().get_subcommands() {
        let name = command.get_name();
        let has_option = command.get_arguments().any(|option| option.get_long() == Some("demo"));
        assert_eq!(CALLS.iter().any(|call| call.split(' ').next() == Some(name)), has_option, "{name}");
    }
}

#[test]
fn no_command_leaves_the_demo() {
    let home = Home::new("demo-only");
    let _held_lock = store_real_state(&home);
    let before = files(&home.0);
    let words = TASKS.iter().flat_map(CommandGroup::names).filter(|word| !["demo", "sudoers"].contains(word));
    let bare = Regex::new(&format!(r"hatui\s+({})\b.*", Vec::from_iter(words).join("|"))).unwrap();

    let check = |call: &str| {
        let output = hatui(&home, &call.replace(' ', "|"));
        let text = format!("{}{}", output.out, output.err);
        assert!(output.code <= 3 && !text.is_empty() && !text.contains(REAL), "{call}: {text}");
        assert_eq!(bare.find(&text).map(|found| found.as_str()), None, "{call}");
        text.matches("hatui --demo ").count()
    };
    let printed: usize = std::thread::scope(|scope| {
        let shares: Vec<_> =
            CALLS.chunks(7).map(|share| scope.spawn(|| share.iter().map(|call| check(call)).sum::<usize>())).collect();
        shares.into_iter().map(|share| share.join().unwrap()).sum()
    });
    assert!(printed >= 8, "only {printed} commands were printed");
    assert_eq!(files(&home.0), before);
}

#[test]
fn printed_commands_run_on_the_demo() {
    let home = Home::new("demo-printed");
    for (call, printed, result) in [
        ("token|5000|--yes|--demo", "undo: hatui ", "SIMULATED"),
        ("status|--demo|not-ready", "all causes: hatui ", "web would stay down"),
    ] {
        let output = hatui(&home, call).out;
        let command = output.split_once(printed).unwrap().1.lines().next().unwrap();
        let next = hatui(&home, &command.replace(' ', "|"));
        assert!(
            format!("{}{}", next.out, next.err).contains(result) && next.code <= 2,
            "{command}: {}{}",
            next.out,
            next.err
        );
    }
}
