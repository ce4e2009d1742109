//! The result of a failover test, as text, Markdown and JSON (`docs/provision-json.md`).

use core::time::Duration;
use std::fmt::Write as _;

use serde_json::{Value, json};

use super::provision::{checks_json, checks_text, clean, level};
use crate::app::clock::{date, span};
use crate::app::units::{count, millis};
use crate::provision::{Part, Passed, Proof, ProofOutcome, Spec};
use crate::wire::Stamp;

/// The version of the format; it rises when a key is removed or changes its meaning.
const VERSION: u32 = 1;

/// A shorter time without a write is normal.
const SHORT: Duration = Duration::from_secs(2);

/// What a failover test with these parts does to the service.
pub fn outages_text(spec: &Spec, parts: &[Part]) -> String {
    let mut text = format!("The failover test of {} interrupts its service:\n", spec.name);
    for part in parts {
        let _ = writeln!(text, "  {}: {}", part.word(), part.outage());
    }
    if spec.volumes.len() > 1 {
        text.push_str("  Each service is tested. A node that is fenced or turned off takes all its services down.\n");
    }
    text
}

/// The passed tests with their downtimes, what was not as expected or not tested, and what to improve.
pub fn proof_text(spec: &Spec, proof: &Proof, now: Stamp, is_markdown: bool) -> String {
    let (title, item) = if is_markdown { ("# ", "- ") } else { ("", "  ") };
    let mut text = format!("{title}{}, {}: {}\n", spec.name, date(now, 0), headline(proof));
    if is_markdown {
        text.push('\n');
    }
    if proof.has_tested_devices() {
        let except = if spec.sbd.is_some() { ", except SBD" } else { "" };
        let _ = writeln!(text, "{item}fence devices: tested when they were configured{except}");
    }
    for line in passed_lines(proof) {
        let _ = writeln!(text, "{item}{line}");
    }
    if proof.outcome() == Some(&ProofOutcome::Proved) {
        let _ = writeln!(text, "{item}data: no record lost, {} written", count_records(proof.records()));
    }
    if !proof.untested().is_empty() {
        let _ = writeln!(text, "{item}not tested: {}", untested(proof).join(", "));
    }
    if is_markdown {
        for check in proof.checks() {
            let fix = if check.fix.is_empty() { String::new() } else { format!("; fix: {}", check.fix) };
            let _ = writeln!(text, "- {}: {}{fix}", level(check.level), check.what);
        }
    } else {
        text.push_str(&checks_text(&proof.checks()));
    }
    clean(&text)
}

/// The passed tests with their downtimes.
pub fn passed_lines(proof: &Proof) -> Vec<String> {
    proof.passed().iter().map(|test| format!("{}: {}", test.words, result(test))).collect()
}

fn untested(proof: &Proof) -> Vec<&'static str> {
    proof.untested().into_iter().map(Part::word).collect()
}

fn count_records(number: u64) -> String {
    count(usize::try_from(number).unwrap_or(usize::MAX), "record")
}

fn result(test: &Passed) -> String {
    let down = test.down.map_or_else(|| "no downtime".to_owned(), |down| format!("down {down}"));
    if test.pause < SHORT { down } else { format!("{down}, no write for {}", span(test.pause)) }
}

fn headline(proof: &Proof) -> String {
    let passed = if proof.has_failed_over() { "failover proved" } else { "tests passed" };
    match proof.outcome() {
        Some(ProofOutcome::Proved) if proof.exit_code() == 0 => passed.to_owned(),
        Some(ProofOutcome::Proved) => format!("{passed}, with warnings"),
        Some(ProofOutcome::Failed(why)) => format!("failover test failed: {why}"),
        Some(ProofOutcome::Unknown(why)) => format!("failover test stopped: {why}"),
        Some(ProofOutcome::Cancelled) => "failover test cancelled".to_owned(),
        None => "failover test left while it was running".to_owned(),
    }
}

/// The result of a failover test as JSON.
pub fn proof_json(spec: &Spec, proof: &Proof, now: Stamp) -> String {
    let test = |test: &Passed| {
        json!({
            "words": test.words,
            "down": test.down.map(|down| json!({ "least_ms": millis(down.least()), "most_ms": millis(down.most()) })),
            "pause_ms": millis(test.pause),
        })
    };
    let (state, why) = match proof.outcome() {
        Some(ProofOutcome::Proved) => ("proved", None),
        Some(ProofOutcome::Failed(why)) => ("failed", Some(why)),
        Some(ProofOutcome::Unknown(why)) => ("unknown", Some(why)),
        Some(ProofOutcome::Cancelled) => ("cancelled", None),
        None => ("unknown", None),
    };
    let json = json!({
        "hatui_proof": VERSION,
        "cluster": spec.name,
        "date": date(now, 0),
        "state": state,
        "why": why,
        "fence_devices_tested": proof.has_tested_devices(),
        "tests": proof.passed().iter().map(test).collect::<Value>(),
        "not_tested": untested(proof),
        "records": proof.records(),
        "checks": checks_json(&proof.checks()),
    });
    format!("{json:#}\n")
}
