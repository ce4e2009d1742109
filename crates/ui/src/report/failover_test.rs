//! The result of a failover test, as text, Markdown and JSON (`docs/reference/json/provision.md`).

use core::time::Duration;
use std::fmt::Write as _;

use serde_json::{Value, json};

use super::provision::{checks_json, checks_text, clean, level};
use crate::model::claim::ClaimWord;
use crate::model::units::{count, millis};
use crate::provision::failover_test::TestPart;
use crate::provision::failover_test::client::ClientResult;
use crate::provision::failover_test::{FailoverTest, PassedTest};
use crate::provision::spec::Spec;
use crate::sequence::drill::engine::DrillOutcome;
use crate::text::clock::{date, span};
use crate::wire::Stamp;

/// The version of the format; it rises when a key is removed or changes its meaning.
const VERSION: u32 = 1;

/// A shorter time without a write is normal.
const SHORT: Duration = Duration::from_secs(2);

/// What a failover test with these parts does to the service.
pub fn outages_text(spec: &Spec, parts: &[TestPart]) -> String {
    let mut text = format!("The failover test of {} interrupts its service:\n", spec.name);
    for part in parts {
        let _ = writeln!(text, "  {}: {}", part.word(), part.outage());
    }
    if parts.contains(&TestPart::Links) && spec.has_two_links() {
        text.push_str(
            "  With two network cards, the Primary first loses that of the service address: the service moves.\n",
        );
    }
    if spec.volumes.iter().any(|volume| volume.service.kind.is_some()) {
        text.push_str("  A client uses each ready service, with a table or folder of its own. A move is followed by the move back.\n");
    }
    if spec.volumes.len() > 1 {
        text.push_str("  Each service is tested. A node that is fenced or turned off takes all its services down.\n");
    }
    text
}

/// The passed tests with their downtimes, what was not as expected or not tested, and what to improve.
pub fn failover_test_text(spec: &Spec, failover_test: &FailoverTest, now: Stamp, is_markdown: bool) -> String {
    let (title, item) = if is_markdown { ("# ", "- ") } else { ("", "  ") };
    let mut text = format!("{title}{}, {}: {}\n", spec.name, date(now, 0), headline(failover_test));
    if is_markdown {
        text.push('\n');
    }
    if failover_test.has_tested_devices() {
        let except = if spec.sbd.is_some() { ", except SBD" } else { "" };
        let _ = writeln!(text, "{item}fence devices: tested when they were configured{except}");
    }
    for line in passed_lines(failover_test) {
        let _ = writeln!(text, "{item}{line}");
    }
    if failover_test.outcome() == Some(&DrillOutcome::Proved) {
        let _ =
            writeln!(text, "{item}data: no record lost, {} written", count_records(failover_test.records(), "record"));
        for (volume, result) in failover_test.client_results() {
            let _ = writeln!(text, "{item}service on {volume}: {}", client_text(&result));
        }
    }
    if !failover_test.untested().is_empty() {
        let _ = writeln!(text, "{item}not tested: {}", untested(failover_test).join(", "));
    }
    if is_markdown {
        for check in failover_test.checks() {
            let fix = if check.fix.is_empty() { String::new() } else { format!("; fix: {}", check.fix) };
            let _ = writeln!(text, "- {}: {}{fix}", level(check.level), check.what);
        }
    } else {
        text.push_str(&checks_text(&failover_test.checks()));
    }
    clean(&text)
}

/// The passed tests with their downtimes.
pub(crate) fn passed_lines(failover_test: &FailoverTest) -> Vec<String> {
    failover_test.passed().iter().map(|test| format!("{}: {}", test.description, result(test))).collect()
}

fn untested(failover_test: &FailoverTest) -> Vec<&'static str> {
    failover_test.untested().into_iter().map(TestPart::word).collect()
}

fn count_records(number: u64, noun: &str) -> String {
    count(usize::try_from(number).unwrap_or(usize::MAX), noun)
}

fn client_text(result: &ClientResult) -> String {
    match result {
        ClientResult::Proved { record, writes, acknowledged, longest_pause } => {
            let outcome = if *writes { "acknowledged, none lost" } else { "answered from the volume" };
            format!("{} {outcome}, longest pause {}", count_records(*acknowledged, record), span(*longest_pause))
        }
        ClientResult::OnlyVolume(why) => format!("only the volume was proved: {why}"),
    }
}

fn client_json((volume, result): (&str, ClientResult)) -> Value {
    match result {
        ClientResult::Proved { acknowledged, longest_pause, .. } => {
            json!({ "volume": volume, "acknowledged": acknowledged, "longest_pause_ms": millis(longest_pause), "why_not": null })
        }
        ClientResult::OnlyVolume(why) => {
            json!({ "volume": volume, "acknowledged": null, "longest_pause_ms": null, "why_not": why })
        }
    }
}

fn result(test: &PassedTest) -> String {
    match (test.down, (test.pause >= SHORT).then(|| span(test.pause))) {
        (None, None) => "no downtime".to_owned(),
        (None, Some(pause)) => format!("kept running; writes paused for {pause}"),
        (Some(down), None) => format!("down {down}"),
        (Some(down), Some(pause)) => format!("down {down}, no write for {pause}"),
    }
}

fn headline(failover_test: &FailoverTest) -> String {
    let passed = if failover_test.has_failed_over() { ClaimWord::FailoverProved } else { ClaimWord::TestsPassed };
    match failover_test.outcome() {
        Some(DrillOutcome::Proved) => failover_test.proof().statement(passed),
        Some(DrillOutcome::Failed(why)) => format!("failover test failed: {why}"),
        Some(DrillOutcome::Unknown(why)) => format!("failover test stopped: {why}"),
        Some(DrillOutcome::Cancelled) => "failover test cancelled".to_owned(),
        None => "failover test left while it was running".to_owned(),
    }
}

/// The result of a failover test as JSON.
pub fn failover_test_json(spec: &Spec, failover_test: &FailoverTest, now: Stamp) -> String {
    let test = |test: &PassedTest| {
        json!({
            "words": test.description,
            "down": test.down.map(|down| json!({ "least_ms": millis(down.least()), "most_ms": millis(down.most()) })),
            "pause_ms": millis(test.pause),
        })
    };
    let (state, why) = match failover_test.outcome() {
        Some(DrillOutcome::Proved) => ("proved", None),
        Some(DrillOutcome::Failed(why)) => ("failed", Some(why)),
        Some(DrillOutcome::Unknown(why)) => ("unknown", Some(why)),
        Some(DrillOutcome::Cancelled) => ("cancelled", None),
        None => ("unknown", None),
    };
    let json = json!({
        "hatui_proof": VERSION,
        "cluster": spec.name,
        "claim": failover_test.proof(),
        "date": date(now, 0),
        "state": state,
        "why": why,
        "fence_devices_tested": failover_test.has_tested_devices(),
        "tests": failover_test.passed().iter().map(test).collect::<Value>(),
        "not_tested": untested(failover_test),
        "records": failover_test.records(),
        "clients": failover_test.client_results().map(client_json).collect::<Value>(),
        "checks": checks_json(&failover_test.checks()),
    });
    format!("{json:#}\n")
}
