//! Commands, options, exit codes, JSON keys, finding ids, metrics and performance data that the releases have promised.
//!
//! `released/ORIGIN.md` describes the lists in `surface`.

use std::collections::BTreeSet;

use clap::CommandFactory as _;
use regex::Regex;
use serde_json::Value;

use crate::{Home, RELEASE_0_7, released, shape};

/// Adds a line for a command, each spelling of its options and each of their values, and does the same for its subcommands.
fn describe(path: &str, command: &clap::Command, lines: &mut BTreeSet<String>) {
    lines.insert(format!("command {path}"));
    for option in command.get_arguments() {
        let position = || format!("#{}", option.get_index().unwrap());
        let name = option.get_long().map_or_else(position, |long| format!("--{long}"));
        let mut forms = vec![name.clone()];
        forms.extend(option.get_short().map(|short| format!("-{short}")));
        forms.extend(option.get_env().map(|variable| format!("{name} ${}", variable.display())));
        if option.get_action().takes_values() {
            forms.push(format!("{name} VALUE"));
            forms.extend(option.get_possible_values().iter().map(|value| format!("{name} {}", value.get_name())));
        }
        lines.extend(forms.iter().map(|form| format!("option {path} {form}")));
    }
    for subcommand in command.get_subcommands() {
        describe(&format!("{path} {}", subcommand.get_name()), subcommand, lines);
    }
}

#[test]
fn commands_options_findings_and_scenarios_of_the_release_exist() {
    let mut command = hatui::cli::command::Cli::command();
    command.build();
    let mut present = BTreeSet::new();
    describe("hatui", &command, &mut present);
    present.extend(hatui_model::model::cluster::findings::rule_names().map(|id| format!("finding {id}")));
    present.extend(hatui_sim::Scenario::names().iter().map(|name| format!("scenario {name}")));
    let promised = include_str!("surface/names.txt");
    let gone: Vec<&str> = promised.lines().filter(|line| !present.contains(*line)).collect();
    assert!(gone.is_empty() && promised.lines().count() >= 1000, "gone: {gone:#?}");
}

/// `metric NAME LABEL,LABEL` for each sample. One more label would make it another series.
fn metrics(output: &str) -> Vec<String> {
    let label = Regex::new(r#"(\w+)="[^"]*""#).unwrap();
    let samples = output.lines().filter_map(|line| line.split_once('{'));
    samples
        .map(|(name, rest)| {
            let labels: BTreeSet<_> = label.captures_iter(rest).map(|found| found[1].to_owned()).collect();
            format!("metric {name} {}", Vec::from_iter(labels).join(","))
        })
        .collect()
}

/// `performance LABEL UNIT` for each value in the first line of a check.
fn performance_data(output: &str) -> Vec<String> {
    let value = Regex::new(r"(\w+)=(?:U|[\d.]+)([a-z%]*)").unwrap();
    let data = output.lines().next().and_then(|line| line.split(" | ").nth(1)).unwrap_or_default();
    value
        .captures_iter(data)
        .map(|found| format!("performance {} {}", &found[1], &found[2]).trim_end().to_owned())
        .collect()
}

/// Each recorded call is `$ ARGUMENTS`, its exit code if that is promised, and the shape of its output.
#[test]
fn calls_keep_their_exit_codes_json_keys_and_metrics() {
    let home = Home::new("calls");
    std::fs::write(home.0.join("invalid.toml"), "name = ").unwrap();
    std::fs::write(home.0.join("unreachable.toml"), "[cluster.shop]\nnodes = ['127.0.0.1:1']").unwrap();
    let recorded = include_str!("surface/calls.txt");
    let mut calls: Vec<&str> = recorded.split("$ ").skip(1).collect();
    assert!(calls.len() > 100);
    // Without ssh, `check` cannot tell that a node is unreachable.
    calls.retain(|call| !call.starts_with("check -H ") || hatui_test_harness::require_ssh());
    let assert_call = |call: &str| {
        let (arguments, promised) = call.split_once('\n').unwrap();
        let output = home.hatui(arguments);
        let documents = serde_json::Deserializer::from_slice(&output.stdout).into_iter::<Value>().map_while(Result::ok);
        let mut present: BTreeSet<String> = documents.flat_map(|document| shape(&document)).collect();
        match arguments.split(' ').next() {
            Some("metrics") => present.extend(metrics(&String::from_utf8_lossy(&output.stdout))),
            Some("check") => present.extend(performance_data(&String::from_utf8_lossy(&output.stdout))),
            _ => {}
        }
        present.insert(format!("exit {}", output.status.code().unwrap()));
        let gone: Vec<&str> = promised.lines().filter(|line| !present.contains(*line)).collect();
        assert!(gone.is_empty(), "hatui {arguments}: {}: gone: {gone:#?}", output.status);
    };
    // The calls on a simulated cluster wait for it, and do not depend on each other. All at once, they would exceed their timeouts.
    let simulated: Vec<_> = calls.extract_if(.., |call| call.contains(" --demo ")).collect();
    std::thread::scope(|scope| {
        for share in simulated.chunks(simulated.len().div_ceil(12)) {
            scope.spawn(|| share.iter().copied().for_each(assert_call));
        }
        calls.into_iter().for_each(assert_call);
    });
}

/// The simulator does not print every key. Other tests hold these documents to the output for all situations.
#[test]
fn documented_json_keys_of_the_release_are_still_documented() {
    let promised = include_str!("surface/documented-keys.txt");
    assert!(promised.lines().count() > 300);
    for line in promised.lines() {
        let (page, key) = line.split_once(' ').unwrap();
        let text =
            std::fs::read_to_string(format!("{}/docs/reference/json/{page}", env!("CARGO_MANIFEST_DIR"))).unwrap();
        let mut first_cells = text.lines().filter_map(|row| row.strip_prefix("| ")?.split(" |").next());
        assert!(first_cells.any(|cell| cell.contains(&format!("`{key}`"))), "{line}");
    }
}

/// The simulator has no sample of some metrics. Another test holds this document to the code.
#[test]
fn documented_metrics_keep_their_names_and_labels() {
    let promised = include_str!("surface/documented-metrics.txt");
    let gone: Vec<&str> =
        promised.lines().filter(|row| !include_str!("../../docs/reference/metrics.md").contains(row)).collect();
    assert!(gone.is_empty() && promised.lines().count() > 40, "gone: {gone:#?}");
}

/// The nodes keep the rules that a release has printed, so hatui must need no further one.
#[test]
fn sudo_rules_of_release_0_7_are_still_enough() {
    let home = Home::new("sudoers");
    for sudo in ["sudo", "old-sudo", "sudo-rs"] {
        for (name, option) in [("watch", ""), ("preview", " --preview"), ("act", " --act"), ("edit", " --edit")] {
            let installed = released(RELEASE_0_7, &format!("sudoers/{sudo}-{name}.txt"));
            let today = String::from_utf8(home.hatui(&format!("sudoers --for {sudo}{option}")).stdout).unwrap();
            assert!(today.contains("NOPASSWD"), "{today}");
            for rule in today.lines().filter(|line| !line.starts_with('#')) {
                // The released rule allows any name for a snapshot, and so also those with this end.
                let rule = rule.replace("-before-[12][0-9]{9}", "");
                assert!(installed.lines().any(|line| line == rule), "{sudo}{option}: {rule}");
            }
        }
    }
}

#[test]
fn every_json_document_has_its_version() {
    let home = Home::new("versions");
    for (arguments, key) in [
        ("status --json --demo two-nodes", "hatui-status"),
        ("events --json --demo split-brain", "hatui-events"),
        ("logs web --json --demo two-nodes", "hatui-logs"),
        ("why web --json --demo two-nodes", "hatui-why"),
        ("what-if link-down 0 --json --demo two-nodes", "hatui-what-if"),
        ("plan resource cleanup --json --demo two-nodes", "hatui_plan"),
        ("config --json --demo two-nodes", "hatui_config"),
        ("agents --json --demo two-nodes", "hatui_agents"),
        ("undo --list --json --demo two-nodes", "hatui_changes"),
        ("provision plan --json", "hatui_provision"),
    ] {
        let stdout = home.hatui(arguments).stdout;
        let first = serde_json::Deserializer::from_slice(&stdout).into_iter::<Value>().next();
        assert!(first.unwrap().unwrap()[key].is_u64(), "{arguments}");
    }
}

#[test]
fn version_names_the_commit_of_a_checkout() {
    let version = String::from_utf8(Home::new("version").hatui("--version").stdout).unwrap();
    let commit = version.strip_prefix(concat!("hatui ", env!("CARGO_PKG_VERSION"))).unwrap().trim_end();
    let git = |arguments: &[&str]| {
        let output = std::process::Command::new("git").args(arguments).current_dir(env!("CARGO_MANIFEST_DIR")).output();
        output.map_or_default(|output| String::from_utf8_lossy(&output.stdout).into_owned())
    };
    assert!(Regex::new(r"^( \([0-9a-f]{7,}\))?$").unwrap().is_match(commit), "{version}");
    // The prefix is empty in hatui's own repository. git refuses that of another user.
    if git(&["rev-parse", "--show-prefix"]) == "\n" {
        assert_eq!(git(&["cat-file", "-t", commit.trim_matches([' ', '(', ')'])]), "commit\n", "{version}");
    }
}
