//! The record of a drill, as text, Markdown and JSON (`docs/reference/json/drill.md`).

use core::time::Duration;

use serde_json::{Value, json};

use super::JsonError;
use super::run_record::{self, RecordContext, RecordRow, RecordSection, RunRecord, SummaryRow, row, section};
use crate::forecast::whatif::timing::FailoverTime;
use crate::model::claim::{ClaimEvidence, ClaimKind, ClaimWord};
use crate::model::units::{count, joined, millis, span};
use crate::model::{NodeName, ResourceId, Text};
use crate::pages::drill as texts;
use crate::sequence::drill::client::ServiceClient;
use crate::sequence::drill::engine::DrillOutcome;
use crate::sequence::drill::measured::{MeasuredFault, Measurements, SwitchTime};
use crate::sequence::drill::plan::FaultPlan;
use crate::sequence::drill::records::record_file;
use crate::sequence::drill::requests::REQUEST_INTERVAL;
use crate::sequence::drill::script::Drill;
use crate::sequence::drill::{ClientFigure, DrillFault, FaultResult};
use crate::session::Session;
use crate::text::clock::{rfc3339, time, unseen_text};
use crate::text::{Line, PageBuilder, Tone};
use crate::wire::Stamp;

/// The version of the format; it rises when a key is removed or changes its meaning.
const VERSION: u32 = 1;

const NOT_ASKED: &str = "not asked for";

pub struct DrillReport<'a> {
    session: &'a Session,
    drill: &'a Drill,
    client: &'a ServiceClient,
    context: &'a RecordContext,
}

/// What was not tested, and why.
struct Untested {
    /// `None`: it is no fault.
    fault: Option<DrillFault>,
    subject: &'static str,
    /// `None`: it was not asked for.
    reason: Option<String>,
}

impl<'a> DrillReport<'a> {
    pub fn of(session: &'a Session, context: &'a RecordContext) -> Option<Self> {
        Some(Self { session, drill: session.drill()?, client: session.client()?, context })
    }

    /// 0: all as forecast, or possible. 1: the same, but a fault was left out or the client proves nothing. 2: refused, a surprise,
    /// or cancelled. 3: unknown.
    pub fn exit_code(&self) -> u8 {
        self.drill.proof(self.client).exit_code()
    }

    /// The word for scripts, and the reason.
    fn state(&self) -> (&'static str, Option<String>) {
        let objection = self.drill.proof(self.client).objection().map(ClaimEvidence::description);
        match &self.drill.course.outcome {
            _ if objection.is_none() => (ClaimKind::Passed.word(), None),
            None if self.drill.is_ready() => ("previewed", None),
            None => ("unknown", objection),
            Some(DrillOutcome::Proved) => ("unproved", objection),
            Some(DrillOutcome::Cancelled) => {
                ("cancelled", self.drill.course.outage.as_ref().map(|outage| outage.with_fix(self.session.live())))
            }
            Some(DrillOutcome::Unknown(why)) => ("unknown", Some(why.clone())),
            Some(DrillOutcome::Failed(why)) => match self.drill.refusal() {
                Some(refusal) => ("refused", Some(refusal.cause)),
                None => ("failed", Some(why.clone())),
            },
        }
    }

    fn began(&self) -> Stamp {
        let first = self.drill.results.first().map(|result| result.began);
        first.or(self.drill.course.current.as_ref().map(|running| running.began)).unwrap_or(self.session.now())
    }

    fn headline(&self) -> String {
        let (state, why) = self.state();
        let cluster = self.session.title().map_or("the cluster", Text::as_str);
        let simulated = if self.session.is_simulated() { " (SIMULATED)" } else { "" };
        let proof = self.drill.proof(self.client);
        let result = match why {
            Some(why) => format!("{state}: {why}"),
            None if proof.holds() => {
                let limit = self.drill.terms.max_pause.map(|limit| format!(", no pause over {}", span(limit, 0)));
                let faults = count(self.drill.results.len(), "fault");
                proof.statement_with(
                    ClaimWord::Passed,
                    &format!(": {faults}, as predicted{}", limit.unwrap_or_default()),
                )
            }
            None => state.to_owned(),
        };
        format!("Drill of {} on {cluster}{simulated} {result}", self.client.service)
    }

    fn records(&self) -> Option<u64> {
        self.client.writing.as_ref()?.records.last_number()
    }

    /// The rows about the whole drill.
    fn circumstances(&self) -> Vec<RecordRow> {
        let mut rows =
            run_record::circumstances(self.session, self.began(), self.context.operator.as_deref(), &self.drill.listed);
        rows.push(row("client", texts::client_description(self.session, self.client, self.began()).text()));
        let records = self.records().map(|number| format!(", the last is number {number}"));
        rows.push(row("writes", texts::writes_description(self.client) + &records.unwrap_or_default()));
        let limit = self.drill.terms.max_pause.map(|limit| format!(", no pause was longer than {}", span(limit, 0)));
        let meaning = format!(
            "each fault went as expected{}, and the cluster was fully redundant again",
            limit.unwrap_or_default()
        );
        rows.push(row("to pass", meaning));
        rows.push(row(
            "downtime",
            "each pause of the client; for other services and without a client, the sum by the cluster's reports",
        ));
        if self.client.requests.has_answer() {
            let limit = self.client.requests.answer_limit().as_secs_f32();
            rows.push(row("pause", format!("requests fail, or none is answered within {limit:.1} s")));
        }
        rows.push(row("phases", "the steps of the first interruption; they add up to its length"));
        rows
    }

    fn untested(&self) -> Vec<Untested> {
        let is_run = |fault: DrillFault| {
            let mut previewed = self.drill.preview.iter().flatten().filter(|_| self.drill.is_ready());
            self.drill.results.iter().any(|result| result.plan.fault == fault)
                || previewed.any(|plan| plan.fault == fault)
        };
        let of_fault = |fault: DrillFault| {
            let omitted = self.drill.omitted.iter().find(|omitted| omitted.fault == fault);
            let is_open = self.drill.preview.iter().flatten().any(|plan| plan.fault == fault);
            let reason =
                omitted.map(|omitted| omitted.reason.clone()).or(is_open.then(|| "it has no result".to_owned()));
            Untested { fault: Some(fault), subject: fault.label(), reason }
        };
        let mut all: Vec<Untested> = DrillFault::usual().filter(|fault| !is_run(*fault)).map(of_fault).collect();
        let turns = self.drill.omitted.iter().filter(|omitted| omitted.fault == DrillFault::Shutdown);
        all.extend(turns.take(1).map(|omitted| of_fault(omitted.fault)));
        let mut add =
            |subject, reason: &str| all.push(Untested { fault: None, subject, reason: Some(reason.to_owned()) });
        if self.client.target.is_none() {
            add("the pause of a client", "there was none");
        }
        if self.client.writing.is_none() {
            add("lost writes", "no records were written");
        }
        all
    }

    pub fn put_leftovers(&self, page: &mut PageBuilder) {
        for (index, leftover) in self.session.drill_leftovers(&self.context.hatui).into_iter().enumerate() {
            if index == 0 {
                page.heading("Left over:");
            }
            page.unwrapped(Line::of(Tone::Warn, format!("  {leftover}")));
        }
    }

    pub fn record(&self) -> RunRecord {
        let (service, results) = (&self.client.service, &self.drill.results);
        let of_fault = |(number, result): (usize, &FaultResult)| {
            let began = row("began", time(result.began, self.session.utc_offset_s()));
            section(format!("{number}. {}", result.plan.description), [began].into_iter().chain(rows_of(result)))
        };
        let mut sections = vec![self.context.cluster.section(), section("The drill", self.circumstances())];
        sections.extend((1..).zip(results).map(of_fault));
        sections.push(self.untested_section());
        RunRecord {
            verdict: self.headline(),
            exit_code: self.exit_code(),
            subject: "fault",
            summary: (1..).zip(results).map(|(number, result)| summary_row(number, result, service)).collect(),
            sections,
        }
    }

    /// On a terminal, a command must not be wrapped, so [`Self::put_leftovers`] prints these.
    pub fn markdown(&self) -> String {
        let mut record = self.record();
        let leftovers = self.session.drill_leftovers(&self.context.hatui).into_iter();
        record.sections.push(section("Left over", leftovers.map(|leftover| row("left", leftover))));
        record.markdown()
    }

    fn untested_section(&self) -> RecordSection {
        let untested = self.untested();
        let unasked = untested.iter().filter(|own| own.reason.is_none()).filter_map(|own| own.fault);
        let unasked = Some(joined(unasked.map(DrillFault::label), "; ")).filter(|words| !words.is_empty());
        let rows = untested.iter().filter_map(|own| Some(row(own.subject, own.reason.clone()?)));
        section("Not tested", rows.chain(unasked.map(|words| row(NOT_ASKED, words))))
    }

    pub fn json(&self) -> String {
        let node = |name: &NodeName| {
            let versions = run_record::versions_on(self.session.live(), name)
                .iter()
                .map(|(component, version)| json!({ "component": component, "version": version }));
            json!({ "name": name, "versions": versions.collect::<Value>() })
        };
        let untested = self.untested().into_iter();
        let untested = untested
            .map(|own| json!({ "fault": own.fault.map(DrillFault::word), "subject": own.subject, "why": own.reason.as_deref().unwrap_or(NOT_ASKED) }));
        let (state, why) = self.state();
        let json = json!({
            "hatui_drill": VERSION,
            "hatui": env!("CARGO_PKG_VERSION"),
            "simulated": self.session.is_simulated(),
            "cluster": self.session.title(),
            "service": self.client.service,
            "began": rfc3339(self.began()),
            "ended": rfc3339(self.session.now()),
            "operator": self.context.operator,
            "state": state,
            "why": why,
            "outage": self.drill.course.outage,
            "claim": self.drill.proof(self.client),
            "nodes": self.drill.course.nodes.iter().map(node).collect::<Value>(),
            "client": self.client.target.as_ref().map(ToString::to_string),
            "client_error": self.client.requests.last_result(self.began()).and_then(Result::err),
            "answer_limit_ms": millis(self.client.requests.answer_limit()),
            "record_file": self.client.writing.as_ref().map(|writing| record_file(&writing.mount)),
            "records": self.records(),
            "preview": self.drill.preview.iter().flatten().map(plan_json).collect::<Value>(),
            "faults": self.drill.results.iter().map(result_json).collect::<Value>(),
            "not_tested": untested.collect::<Value>(),
            "left_over": self.session.drill_leftovers(&self.context.hatui),
            "max_pause_ms": self.drill.terms.max_pause.map(millis),
            "known_gaps": run_record::gaps_json(&self.drill.listed),
            "description": self.context.cluster.json(),
            "exit_code": self.exit_code(),
        });
        format!("{json:#}\n")
    }
}

pub fn drill_error_json(error: JsonError<'_>) -> String {
    format!("{:#}\n", json!({ "hatui_drill": VERSION, "error": error }))
}

pub fn abandon_json(text: &str, exit_code: u8) -> String {
    let state = if exit_code == 0 { "cancelled" } else { "refused" };
    format!("{:#}\n", json!({ "hatui_drill": VERSION, "state": state, "why": text, "exit_code": exit_code }))
}

fn summary_row(number: usize, result: &FaultResult, service: &ResourceId) -> SummaryRow {
    let plan = &result.plan;
    let places = joined(&plan.places, " or ");
    let expected = match &plan.returns_to {
        Some(home) => format!("on {places}, then {home}"),
        None if plan.interrupts => format!("on {places}"),
        None => plan.stay.statement(ClaimWord::KeepsRunning),
    };
    let own = match result.unexplained_downtime() {
        Some(_) if result.pauses.is_empty() => Some(run_record::interruptions_text(&result.interruptions)),
        Some(down) => Some(format!("{}, but {down} by the cluster's reports", texts::pauses_text(result))),
        None if !result.pauses.is_empty() => Some(texts::pauses_text(result)),
        None => (plan.fault == DrillFault::Move).then(|| "too short to measure".to_owned()),
    };
    let target = if plan.fault == DrillFault::Move { service.as_str() } else { plan.target.as_str() };
    let others = result.other_downtimes.iter().map(run_record::downtime_text).chain(unseen_text(result.unseen));
    let downtime = joined(own.map(|own| format!("{service} {own}")).into_iter().chain(others), ", ");
    SummaryRow {
        subject: format!("{number}. {} {target}", plan.fault.word()),
        expected,
        happened: if result.surprise.is_some() { "UNEXPECTED" } else { "as expected" }.to_owned(),
        downtime: if downtime.is_empty() {
            if plan.stay.holds() { "none" } else { "none seen" }.to_owned()
        } else {
            downtime
        },
        is_as_expected: result.surprise.is_none(),
    }
}

fn rows_of(result: &FaultResult) -> Vec<RecordRow> {
    // Either node can lose a split, and the settings are those for the loss of the active one.
    let mut time = result.plan.time.clone().filter(|_| result.down.is_some());
    if let Some(switched) = &result.switched {
        time = time.map(|time| time.with_switch(switched.took));
    }
    if let Some((_, downtime)) = texts::first_interruption(result) {
        time = time.map(|time| time.with_rest_of(downtime));
    }
    let rows = [
        ("forecast", Some(texts::forecast_text(&result.plan))),
        ("outcome", Some(texts::outcome_text(result))),
        ("fencing", fencing_text(result)),
        ("client", texts::client_text(result)),
        ("phases", texts::phases_text(result)),
        ("settings", time.as_ref().map(settings_text)),
        ("longest", time.filter(FailoverTime::is_complete).and_then(|time| time.lever())),
    ];
    let rows = rows.into_iter().filter_map(|(name, value)| Some(row(name, value?)));
    rows.chain(result.surprise.iter().map(|why| row("UNEXPECTED", why).bad())).collect()
}

fn settings_text(time: &FailoverTime) -> String {
    joined(time.phases.iter().map(|phase| format!("{} {} ({})", phase.kind, phase.length_text(), phase.basis)), ", ")
}

fn fencing_text(result: &FaultResult) -> Option<String> {
    if result.fencing.is_empty() {
        return (!result.plan.victims.is_empty()).then(|| "no log names the device".to_owned());
    }
    Some(joined(&result.fencing, "; "))
}

fn plan_json(plan: &FaultPlan) -> Value {
    let times = plan.downtime.as_ref();
    json!({
        "fault": plan.fault.word(),
        "description": plan.description,
        "forecast": plan.forecast,
        "also_interrupts": plan.others,
        "returns_to": plan.returns_to,
        "forecast_ms": times.map(|times| millis((*times.start() + *times.end()) / 2)),
        "forecast_range": times.map(|times| json!({ "least_ms": millis(*times.start()), "most_ms": millis(*times.end()) })),
    })
}

fn result_json(result: &FaultResult) -> Value {
    let (pause_ms, failed_requests) = match result.client {
        ClientFigure::Unknown => (None, None),
        ClientFigure::Uninterrupted => (Some(0), Some(0)),
        ClientFigure::Paused(pause) => (Some(millis(pause.length(result.ended))), Some(pause.failed_requests)),
    };
    let phases = result.phases.iter().map(|(phase, at)| json!({ "phase": phase.word(), "after_ms": millis(*at) }));
    let pauses = result.pauses.iter().map(|pause| {
        let (after, length) = (pause.from.since(result.began), pause.length(result.ended));
        json!({ "after_ms": millis(after), "length_ms": millis(length), "failed_requests": pause.failed_requests })
    });
    let measured = json!({
        "began": rfc3339(result.began),
        "took_ms": millis(result.ended.since(result.began)),
        "outcome": result.outcome,
        "surprise": result.surprise,
        "down": result.down.map(run_record::downtime_json),
        "each": run_record::interruptions_json(&result.interruptions),
        "fencing": run_record::fencing_json(&result.fencing),
        "other_downtimes": run_record::downtimes_json(&result.other_downtimes),
        "unknown_ms": millis(result.unseen),
        "phases": phases.collect::<Value>(),
        "client_pause_ms": pause_ms,
        "failed_requests": failed_requests,
        "client_pauses": pause_ms.map(|_| pauses.collect::<Value>()),
        "switched": result.switched.as_ref().map(|own| json!({ "node": own.node, "took_ms": millis(own.took) })),
        "writes_lost": result.has_lost_writes,
        "write_pause_ms": result.write_pause.map(millis),
    });
    let keys = [plan_json(&result.plan), measured].into_iter().filter_map(|own| own.as_object().cloned());
    Value::Object(keys.flatten().collect())
}

/// The times in the JSON of earlier drills of the same service on the same nodes. What cannot be read has none.
pub fn measurements(records: &[String], session: &Session, service: &ResourceId) -> Measurements {
    let is_known_node = |node: &Value| {
        node["name"].as_str().is_some_and(|name| session.live().state().node(&NodeName::new(name)).is_some())
    };
    let is_of_service = |record: &Value| {
        record["hatui_drill"] == VERSION
            && record["service"] == service.as_str()
            && record["cluster"].as_str() == session.title().map(Text::as_str)
            && record["nodes"]
                .as_array()
                .is_some_and(|nodes| nodes.len() == session.fencers().len() && nodes.iter().all(is_known_node))
    };
    let records = records.iter().filter_map(|text| serde_json::from_str::<Value>(text).ok()).filter(is_of_service);
    let faults = records.filter_map(|record| record["faults"].as_array().cloned()).flatten();
    Measurements(faults.filter_map(|fault| measured_fault(&fault)).collect())
}

fn measured_fault(fault: &Value) -> Option<MeasuredFault> {
    let time =
        |value: &Value| value.as_u64().and_then(|ms| u32::try_from(ms).ok()).map(|ms| Duration::from_millis(ms.into()));
    let pause = time(&fault["client_pause_ms"]).filter(|pause| !pause.is_zero()).map(|pause| pause..=pause);
    let down = || Some(time(&fault["down"]["least_ms"])?..=time(&fault["down"]["most_ms"])?);
    // Release 0.6.0 could record a pause that is too short for its failed requests, and slow answers as a downtime.
    let is_too_short = |pause: &Value| {
        let intervals = pause["failed_requests"].as_u64().unwrap_or_default().saturating_sub(2);
        pause["length_ms"].as_u64() < Some(intervals.saturating_mul(millis(REQUEST_INTERVAL)))
    };
    let is_sound = !fault["client_pauses"].as_array().is_some_and(|pauses| pauses.iter().any(is_too_short));
    let pause = pause.filter(|_| is_sound && (down().is_some() || fault["fault"] == DrillFault::Move.word()));
    let switched = fault["switched"]["node"].as_str().zip(time(&fault["switched"]["took_ms"]));
    Some(MeasuredFault {
        fault: DrillFault::named(fault["fault"].as_str().filter(|_| fault["surprise"].is_null())?)?,
        down: pause.or_else(down),
        took: time(&fault["took_ms"])?,
        switched: switched.map(|(node, took)| SwitchTime { node: NodeName::new(node), took }),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pause_that_its_evidence_refutes_feeds_no_forecast() {
        let down_of = |failed: u64, down: Value| {
            let pauses = json!([{ "length_ms": 3200, "failed_requests": failed }]);
            let mut fault = json!({ "fault": "split", "took_ms": 1, "client_pause_ms": 3200, "client_pauses": pauses });
            fault["down"] = down;
            measured_fault(&fault).unwrap().down.map(|down| down.end().as_secs())
        };
        let reported = json!({ "least_ms": 20_000, "most_ms": 21_000 });
        assert_eq!(
            [down_of(12, reported.clone()), down_of(84, reported), down_of(0, Value::Null)],
            [Some(3), Some(21), None]
        );
    }

    #[test]
    fn times_in_a_record_of_release_0_6_are_read_whole() {
        let text = include_str!("../../../../tests/promises/released/01fcd7b/records/2027-01-01T102104734Z-drill.json");
        let record: Value = serde_json::from_str(text).unwrap();
        let faults: Vec<_> = record["faults"].as_array().unwrap().iter().filter_map(measured_fault).collect();
        let ms = Duration::from_millis;
        let moved = MeasuredFault {
            fault: DrillFault::named("move").unwrap(),
            down: Some(ms(1776)..=ms(1776)),
            took: ms(25_079),
            switched: None,
        };
        let fenced = MeasuredFault {
            fault: DrillFault::named("fence-passive").unwrap(),
            down: None,
            took: ms(44_568),
            switched: Some(SwitchTime { node: NodeName::new("ha-node-2"), took: ms(2361) }),
        };
        assert_eq!(faults, [moved, fenced]);
    }
}
