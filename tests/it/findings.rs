//! Findings, headline and event log for each situation: the cases in `findings/`, run against the model.

mod cluster_state;
mod one_answer;

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::support::cases::cluster::node_ids;
use crate::support::cases::play::{OUTCOMES, Order, Outcome, play};
use crate::support::cases::situation::{Base, Case};

/// The cases, by file.
pub(crate) fn cases() -> Vec<(&'static str, Case)> {
    crate::support::cases::FINDINGS.clone()
}

/// The cases, each with its file and its outcome.
fn played() -> impl Iterator<Item = (&'static str, Case, Arc<Outcome>)> {
    cases().into_iter().zip(OUTCOMES.all()).map(|((file, case), outcome)| (file, case, outcome))
}

fn lines(items: &[String]) -> String {
    let quoted: Vec<String> = items.iter().map(|line| format!("    {line:?},")).collect();
    if quoted.is_empty() { "    (nothing)".to_owned() } else { quoted.join("\n") }
}

#[test]
fn every_case_has_exactly_its_findings() {
    let mut failures: Vec<String> = Vec::new();
    for (file, case, outcome) in played() {
        let mut differ = |what: &str, expected: &[String], found: &[String]| {
            if expected != found {
                let (expected, found) = (lines(expected), lines(found));
                failures.push(format!("{file}.toml: {}\n  {what} expected:\n{expected}\n  found:\n{found}", case.name));
            }
        };
        differ("findings", &case.findings, &outcome.findings);
        if let Some(fix) = &case.fix {
            let steps: Vec<String> =
                outcome.raw.iter().flat_map(hatui_model::model::Finding::fix).map(|step| step.to_string()).collect();
            if !steps.contains(fix) {
                differ("fix", std::slice::from_ref(fix), &steps);
            }
        }
        let steps = outcome.raw.iter().flat_map(hatui_model::model::Finding::fix).map(|step| step.to_string());
        let with_keys: Vec<_> = steps.filter(|step| step.contains("press ") || step.starts_with(':')).collect();
        differ("keys of the screen in a text", &[], &with_keys);
        if let Some(log) = &case.log {
            differ("log", log, &outcome.log);
        }
        if let Some(unknown) = &case.unknown {
            differ("unknown", unknown, &outcome.unknown);
        }
        if let Some(verdict) = &case.verdict {
            differ("verdict", std::slice::from_ref(verdict), std::slice::from_ref(&outcome.verdict));
        }
        if let Some(headline) = &case.headline {
            differ("headline", std::slice::from_ref(headline), std::slice::from_ref(&outcome.headline));
        }
    }
    assert!(failures.is_empty(), "\n{}", failures.join("\n"));
}

#[test]
fn the_order_of_the_nodes_changes_nothing() {
    for (file, case, first) in played() {
        // For two nodes, a rotation is the reversal.
        let orders = [Order::Reversed, Order::Rotated].into_iter().take(node_ids(case.base).len() - 1);
        for order in orders {
            let other = play(&case, order);
            assert_eq!(first.findings, other.findings, "{file}.toml: {}: {order:?}", case.name);
            assert_eq!(first.headline, other.headline, "{file}.toml: {}: {order:?}", case.name);
        }
    }
}

#[test]
fn repeated_data_changes_nothing() {
    for (file, case, once) in played() {
        let twice = play(&case, Order::Twice);
        assert_eq!(once.findings, twice.findings, "{file}.toml: {}", case.name);
        assert_eq!(once.log, twice.log, "{file}.toml: {}", case.name);
        assert_eq!(once.since, twice.since, "{file}.toml: {}", case.name);
    }
}

#[test]
fn every_rule_fires_in_some_case() {
    let fired: BTreeSet<String> = cases()
        .into_iter()
        .flat_map(|(_, case)| case.findings)
        .filter_map(|line| Some(line.split(' ').nth(1)?.to_owned()))
        .chain(crate::standby::shown_rules())
        .chain(crate::chains::shown_rules())
        .chain(crate::machines::RULES.map(str::to_owned))
        .collect();
    // These need other data than the cases have: see `causes`, `databases`, `feeds`, `hidden_causes`, `failover`, `open_incident`,
    // `ordinary_states`, `fence_evidence`, `evidence`, `explanation`, and the tests of `observe::setup::membership`.
    let elsewhere = [
        "ticket-missing",
        "unfenceable",
        "fencing-repeats",
        "fence-refuted",
        "fence-call-failed",
        "fence-plug-conflict",
        "node-stray",
        "no-failover",
        "without-pacemaker",
        "link-on-loopback",
        "commits-hang",
        "copy-awaited",
        "copy-behind",
        "old-primary",
        "unsound-state",
        "resource-unlisted",
        "first-failure",
        "kept-off",
        "ring-address-missing",
    ];
    let rules = hatui_model::model::cluster::findings::rule_names().filter(|rule| !elsewhere.contains(rule));
    let silent: Vec<&str> = rules.filter(|rule| !fired.contains(*rule)).collect();
    assert!(silent.is_empty(), "no case shows: {silent:?}");
}

#[test]
fn without_data_every_rule_is_unknown() {
    let case = Case { base: Base::Unheard, ..cases().into_iter().next().expect("a case").1 };
    let unknown: BTreeSet<String> = play(&case, Order::Named).unknown.into_iter().collect();
    // Rules about hatui's own connections need no data.
    let own = [
        "cluster-down",
        "without-pacemaker",
        "blind",
        "views-differ",
        "other-cluster",
        "node-refused",
        "node-silent",
        "data-stale",
        "not-permitted",
        "tool-missing",
        "service-down",
        "tool-failed",
        "unreadable",
        "nameless",
        "not-monitored",
    ];
    for rule in hatui_model::model::cluster::findings::rule_names().filter(|rule| !own.contains(rule)) {
        assert!(
            unknown.iter().any(|line| line.starts_with(&format!("{rule}: "))),
            "{rule} counts missing data as healthy"
        );
    }
}

#[test]
fn titles_fit_a_line_of_eighty_columns() {
    // The list needs two columns for the sign.
    for (file, case) in cases() {
        for line in &case.findings {
            let title = line.split_once(": ").expect("words").1;
            assert!(title.chars().count() <= 78, "{file}.toml: {} ({} columns)", title, title.chars().count());
        }
    }
}

#[test]
fn every_finding_has_evidence_or_a_fix() {
    for (file, case, outcome) in played() {
        for finding in &outcome.raw {
            let has_details = finding.all_evidence().next().is_some() || !finding.steps.is_empty();
            assert!(has_details, "{file}.toml: {}: {} has neither evidence nor fix", case.name, finding.rule.id());
        }
    }
}
