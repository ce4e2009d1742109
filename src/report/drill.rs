//! The record of a drill, as text, Markdown and JSON (`docs/reference/json/drill.md`).

use serde_json::{Value, json};

use super::JsonError;
use super::markdown::{MarkdownText, escaped};
use crate::app::clock::{date, rfc3339, time, zone};
use crate::app::pages::drill as texts;
use crate::app::units::{count, joined, millis};
use crate::app::{App, Line, PageBuilder, Tone};
use crate::model::{NodeName, Text};
use crate::sequence::drill::client::ServiceClient;
use crate::sequence::drill::engine::DrillOutcome;
use crate::sequence::drill::plan::FaultPlan;
use crate::sequence::drill::records::record_file;
use crate::sequence::drill::script::Drill;
use crate::sequence::drill::{ClientFigure, DrillFault, FaultResult};
use crate::wire::Stamp;

/// The version of the format; it rises when a key is removed or changes its meaning.
const VERSION: u32 = 1;

pub(crate) struct DrillReport<'a> {
    app: &'a App,
    drill: &'a Drill,
    client: &'a ServiceClient,
    /// How hatui is called for this cluster.
    hatui: String,
    /// The user and the host.
    operator: Option<String>,
}

/// What was not tested, and why.
struct Untested {
    /// `None`: it is no fault.
    fault: Option<DrillFault>,
    subject: &'static str,
    reason: String,
}

impl<'a> DrillReport<'a> {
    pub(crate) fn of(app: &'a App, hatui: String, operator: Option<String>) -> Option<Self> {
        Some(Self { app, drill: app.drill()?, client: app.client()?, hatui, operator })
    }

    /// 0: all as forecast, or possible. 1: the same, but a fault was left out or the client had no answer. 2: refused, a surprise,
    /// or cancelled. 3: unknown.
    pub(crate) fn exit_code(&self) -> u8 {
        let lacks_figure =
            self.client.target.is_some() && self.drill.results.iter().any(|own| own.client == ClientFigure::Unknown);
        match self.drill.course.outcome {
            None if !self.drill.is_ready() => 3,
            None | Some(DrillOutcome::Proved) => u8::from(!self.drill.omitted.is_empty() || lacks_figure),
            Some(DrillOutcome::Failed(_) | DrillOutcome::Cancelled) => 2,
            Some(DrillOutcome::Unknown(_)) => 3,
        }
    }

    /// The word for scripts, and the reason.
    fn state(&self) -> (&'static str, Option<&str>) {
        match &self.drill.course.outcome {
            None if self.drill.is_ready() => ("previewed", None),
            None => ("unknown", Some("hatui was ended during a fault")),
            Some(DrillOutcome::Proved) => ("passed", None),
            Some(DrillOutcome::Cancelled) => ("cancelled", None),
            Some(DrillOutcome::Unknown(why)) => ("unknown", Some(why)),
            Some(DrillOutcome::Failed(why)) => {
                texts::refusal(self.drill).map_or(("failed", Some(why)), |why| ("refused", Some(why)))
            }
        }
    }

    fn began(&self) -> Stamp {
        let first = self.drill.results.first().map(|result| result.began);
        first.or(self.drill.course.current.as_ref().map(|running| running.began)).unwrap_or(self.app.now())
    }

    fn headline(&self) -> String {
        let (state, why) = self.state();
        let cluster = self.app.title().map_or("the cluster", Text::as_str);
        let simulated = if self.app.is_simulated() { " (SIMULATED)" } else { "" };
        let passed = format!("{}, no surprise", count(self.drill.results.len(), "fault"));
        let why = why.or_else(|| (state == "passed").then_some(&passed)).map(|why| format!(": {why}"));
        format!("Drill of {} on {cluster}{simulated} {state}{}", self.client.service, why.unwrap_or_default())
    }

    fn versions(&self, node: &NodeName) -> &'a [(Text, Text)] {
        let view = self.app.live().views().values().find(|view| view.name() == Some(node));
        view.map_or(&[], |view| &view.versions)
    }

    fn records(&self) -> Option<u64> {
        self.client.writing.as_ref()?.records.last_number()
    }

    /// The rows about the whole drill.
    fn circumstances(&self) -> Vec<(String, String)> {
        let (began, offset) = (self.began(), self.app.utc_offset_s());
        let (start, end) = (time(began, offset), time(self.app.now(), offset));
        let operator = self.operator.as_ref().map(|operator| format!(", run by {operator}")).unwrap_or_default();
        let mut rows = vec![
            ("time".to_owned(), format!("{} {start} to {end} {}", date(began, offset), zone(offset))),
            ("hatui".to_owned(), format!("{}{operator}", env!("CARGO_PKG_VERSION"))),
        ];
        for node in &self.drill.course.nodes {
            let versions = joined(self.versions(node).iter().map(|(name, version)| format!("{name} {version}")), ", ");
            rows.push((node.to_string(), if versions.is_empty() { "versions unknown".to_owned() } else { versions }));
        }
        rows.push(("client".to_owned(), texts::client_description(self.app, self.client, began).text()));
        let records = self.records().map(|number| format!(", the last is number {number}"));
        rows.push(("writes".to_owned(), texts::writes_description(self.client) + &records.unwrap_or_default()));
        if self.drill.course.outcome == Some(DrillOutcome::Proved) {
            let meaning = "the service ran where forecast, and the cluster was whole again after each fault";
            rows.push(("passed".to_owned(), meaning.to_owned()));
        }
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
            let other_reason = if is_open { "hatui was ended before its result" } else { "not asked for" };
            let reason = omitted.map_or(other_reason, |omitted| &omitted.reason).to_owned();
            Untested { fault: Some(fault), subject: fault.label(), reason }
        };
        let mut all: Vec<Untested> =
            DrillFault::ALL.into_iter().filter(|fault| !is_run(*fault)).map(of_fault).collect();
        let mut add = |subject, reason: &str| all.push(Untested { fault: None, subject, reason: reason.to_owned() });
        if self.client.target.is_none() {
            add("the pause of a client", "there was none");
        }
        if self.client.writing.is_none() {
            add("lost writes", "no records were written");
        }
        all
    }

    pub(crate) fn put_leftovers(&self, page: &mut PageBuilder) {
        for (index, leftover) in self.app.drill_leftovers(&self.hatui).into_iter().enumerate() {
            if index == 0 {
                page.heading("Left over:");
            }
            page.unwrapped(Line::of(Tone::Warn, format!("  {leftover}")));
        }
    }

    pub(crate) fn put_text(&self, page: &mut PageBuilder) {
        let tone = [Tone::Good, Tone::Warn].get(usize::from(self.exit_code())).copied().unwrap_or(Tone::Bad);
        page.put(Line::of(tone, self.headline()));
        for (name, value) in self.circumstances() {
            page.hanging(Line::of(Tone::Dim, format!("  {name}: ")), Line::plain(value));
        }
        for (number, result) in (1..).zip(&self.drill.results) {
            page.heading(&format!("{number}. {}", result.plan.description));
            for (name, value) in rows_of(result) {
                page.hanging(
                    Line::of(if name == "SURPRISE" { Tone::Bad } else { Tone::Dim }, format!("   {name:10}")),
                    Line::plain(value),
                );
            }
        }
        for (index, Untested { subject, reason, .. }) in self.untested().into_iter().enumerate() {
            if index == 0 {
                page.heading("Not tested:");
            }
            page.hanging(Line::plain(format!("  {subject}: ")), Line::plain(reason));
        }
        self.put_leftovers(page);
    }

    pub(crate) fn markdown(&self) -> String {
        let mut text = MarkdownText::default();
        let item = |text: &mut MarkdownText, name: &str, value: &str| {
            text.item(&format!("**{}:** {}", escaped(name), escaped(value)));
        };
        text.heading(1, &self.headline());
        for (name, value) in self.circumstances() {
            item(&mut text, &name, &value);
        }
        for (number, result) in (1..).zip(&self.drill.results) {
            text.heading(2, &format!("{number}. {}", result.plan.description));
            item(&mut text, "began", &time(result.began, self.app.utc_offset_s()));
            for (name, value) in rows_of(result) {
                item(&mut text, name, &value);
            }
        }
        for (index, Untested { subject, reason, .. }) in self.untested().into_iter().enumerate() {
            if index == 0 {
                text.heading(2, "Not tested");
            }
            item(&mut text, subject, &reason);
        }
        for (index, leftover) in self.app.drill_leftovers(&self.hatui).iter().enumerate() {
            if index == 0 {
                text.heading(2, "Left over");
            }
            text.item(&escaped(leftover));
        }
        text.lines.join("\n") + "\n"
    }

    pub(crate) fn json(&self) -> String {
        let node = |name: &NodeName| {
            let versions = self
                .versions(name)
                .iter()
                .map(|(component, version)| json!({ "component": component, "version": version }));
            json!({ "name": name, "versions": versions.collect::<Value>() })
        };
        let untested = self.untested().into_iter();
        let untested = untested
            .map(|own| json!({ "fault": own.fault.map(DrillFault::word), "subject": own.subject, "why": own.reason }));
        let (state, why) = self.state();
        let json = json!({
            "hatui_drill": VERSION,
            "hatui": env!("CARGO_PKG_VERSION"),
            "simulated": self.app.is_simulated(),
            "cluster": self.app.title(),
            "service": self.client.service,
            "began": rfc3339(self.began()),
            "ended": rfc3339(self.app.now()),
            "operator": self.operator,
            "state": state,
            "why": why,
            "nodes": self.drill.course.nodes.iter().map(node).collect::<Value>(),
            "client": self.client.target.as_ref().map(ToString::to_string),
            "client_error": self.client.requests.last_result(self.began()).and_then(Result::err),
            "record_file": self.client.writing.as_ref().map(|writing| record_file(&writing.mount)),
            "records": self.records(),
            "preview": self.drill.preview.iter().flatten().map(plan_json).collect::<Value>(),
            "faults": self.drill.results.iter().map(result_json).collect::<Value>(),
            "not_tested": untested.collect::<Value>(),
            "left_over": self.app.drill_leftovers(&self.hatui),
            "exit_code": self.exit_code(),
        });
        format!("{json:#}\n")
    }
}

pub(crate) fn drill_error_json(error: JsonError<'_>) -> String {
    format!("{:#}\n", json!({ "hatui_drill": VERSION, "error": error }))
}

fn rows_of(result: &FaultResult) -> Vec<(&'static str, String)> {
    let rows = [
        ("forecast", Some(texts::forecast_text(&result.plan))),
        ("outcome", Some(texts::outcome_text(result))),
        ("client", texts::client_text(result)),
        ("phases", texts::phases_text(result)),
        ("SURPRISE", result.surprise.clone()),
    ];
    rows.into_iter().filter_map(|(name, value)| Some((name, value?))).collect()
}

fn plan_json(plan: &FaultPlan) -> Value {
    json!({
        "fault": plan.fault.word(),
        "description": plan.description,
        "forecast": plan.forecast,
    "also_interrupts": plan.others,
        "forecast_ms": plan.downtime.map(millis),
    })
}

fn result_json(result: &FaultResult) -> Value {
    let (pause_ms, failed_requests) = match result.client {
        ClientFigure::Unknown => (None, None),
        ClientFigure::Uninterrupted => (Some(0), Some(0)),
        ClientFigure::Paused(pause) => (Some(millis(pause.length(result.ended))), Some(pause.failed_requests)),
    };
    let phases = texts::phase_times(result)
        .into_iter()
        .map(|(phase, at)| json!({ "phase": phase.word(), "after_ms": millis(at) }));
    json!({
        "fault": result.plan.fault.word(),
        "description": result.plan.description,
        "began": rfc3339(result.began),
        "forecast": result.plan.forecast,
    "also_interrupts": result.plan.others,
        "forecast_ms": result.plan.downtime.map(millis),
        "outcome": result.outcome,
        "surprise": result.surprise,
        "down": result.down.map(|down| json!({ "least_ms": millis(down.least()), "most_ms": millis(down.most()) })),
        "phases": phases.collect::<Value>(),
        "client_pause_ms": pause_ms,
        "failed_requests": failed_requests,
        "writes_lost": result.has_lost_writes,
        "write_pause_ms": result.write_pause.map(millis),
    })
}
