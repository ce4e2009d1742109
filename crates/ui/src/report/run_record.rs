//! What the records of a drill and of a rolling run share: their form as text and Markdown, and the description of the cluster.

use serde_json::{Value, json};

use super::markdown::{MarkdownText, escaped};
use crate::action::{Downtime, ServiceInterruption};
use crate::model::cluster::fencing::attempts::DeviceAttempt;
use crate::model::tools::cib::CibElement;
use crate::model::tools::run_mark::RunKind;
use crate::model::units::{joined, millis, span};
use crate::model::{Cluster, Item, NodeName, Text};
use crate::sequence::downtimes::RunDowntime;
use crate::session::Session;
use crate::situation::delays::token;
use crate::situation::gaps::{self, ClusterGap};
use crate::text::clock::{date, rfc3339, time, zone};
use crate::text::{Line, PageBuilder, Tone};
use crate::wire::Stamp;

/// A name with its value.
#[derive(Debug, Clone)]
pub(super) struct RecordRow {
    name: String,
    value: String,
    tone: Tone,
}

pub(super) fn row(name: impl Into<String>, value: impl Into<String>) -> RecordRow {
    RecordRow { name: name.into(), value: value.into(), tone: Tone::Plain }
}

impl RecordRow {
    pub(super) fn bad(self) -> Self {
        Self { tone: Tone::Bad, ..self }
    }
}

/// One fault or node in the table at the top.
#[derive(Debug)]
pub(super) struct SummaryRow {
    pub(super) subject: String,
    pub(super) expected: String,
    pub(super) happened: String,
    pub(super) downtime: String,
    pub(super) is_as_expected: bool,
}

#[derive(Debug)]
pub(super) struct RecordSection {
    pub(super) title: String,
    pub(super) rows: Vec<RecordRow>,
}

pub(super) fn section(title: impl Into<String>, rows: impl IntoIterator<Item = RecordRow>) -> RecordSection {
    RecordSection { title: title.into(), rows: rows.into_iter().collect() }
}

#[derive(Debug)]
pub struct RunRecord {
    pub(super) verdict: String,
    pub(super) exit_code: u8,
    /// The head of the first column.
    pub(super) subject: &'static str,
    pub(super) summary: Vec<SummaryRow>,
    /// An empty one is left out.
    pub(super) sections: Vec<RecordSection>,
}

impl RunRecord {
    fn columns(&self) -> [&'static str; 4] {
        [self.subject, "expected", "happened", "downtime"]
    }

    fn sections(&self) -> impl Iterator<Item = &RecordSection> {
        self.sections.iter().filter(|section| !section.rows.is_empty())
    }

    /// The first line of the text.
    pub fn put_verdict(&self, page: &mut PageBuilder) {
        let tone = [Tone::Good, Tone::Warn].get(usize::from(self.exit_code)).copied().unwrap_or(Tone::Bad);
        page.put(Line::of(tone, &self.verdict));
    }

    pub fn put_text(&self, page: &mut PageBuilder) {
        self.put_verdict(page);
        if !self.summary.is_empty() {
            page.blank();
            self.put_summary(page);
        }
        for section in self.sections() {
            page.heading(&section.title);
            for RecordRow { name, value, tone } in &section.rows {
                page.hanging(Line::of(Tone::Dim, format!("  {name}: ")), Line::of(*tone, value));
            }
        }
    }

    /// A table, or a block for each row if that would be too wide.
    fn put_summary(&self, page: &mut PageBuilder) {
        let head = self.columns().map(|name| (Tone::Dim, name.to_owned())).to_vec();
        let rows: Vec<_> = [head].into_iter().chain(self.summary.iter().map(SummaryRow::toned_cells)).collect();
        if page.has_room_for_table(2, &rows) {
            return page.table(2, rows);
        }
        for row in &self.summary {
            page.item(2, Line::of(Tone::Title, &row.subject));
            for (name, (tone, text)) in self.columns().into_iter().zip(row.toned_cells()).skip(1) {
                page.hanging(Line::of(Tone::Dim, format!("    {name}: ")), Line::of(tone, text));
            }
        }
    }

    pub fn markdown(&self) -> String {
        let mut text = MarkdownText::default();
        text.heading(1, &self.verdict);
        for row in &self.summary {
            text.table_row(self.columns(), row.cells().map(String::as_str));
        }
        for section in self.sections() {
            text.heading(2, &section.title);
            for RecordRow { name, value, .. } in &section.rows {
                text.item(&format!("**{}:** {}", escaped(name), escaped(value)));
            }
        }
        text.heading(2, "Accepted");
        for field in ["Name", "Date", "Signature"] {
            text.item(&format!("**{field}:**"));
        }
        text.lines.iter().flat_map(|line| [Text::new(line).to_string(), "\n".to_owned()]).collect()
    }
}

impl SummaryRow {
    fn cells(&self) -> [&String; 4] {
        [&self.subject, &self.expected, &self.happened, &self.downtime]
    }

    fn toned_cells(&self) -> Vec<(Tone, String)> {
        let tones = [Tone::Plain, Tone::Plain, if self.is_as_expected { Tone::Good } else { Tone::Bad }, Tone::Plain];
        tones.into_iter().zip(self.cells().map(String::clone)).collect()
    }
}

pub(super) fn downtime_json(down: Downtime) -> Value {
    json!({ "least_ms": millis(down.least()), "most_ms": millis(down.most()) })
}

pub(super) fn downtimes_json(downtimes: &[RunDowntime]) -> Value {
    let of_service = |own: &RunDowntime| {
        let each = interruptions_json(&own.interruptions);
        json!({ "service": own.service, "down": downtime_json(own.down), "each": each })
    };
    downtimes.iter().map(of_service).collect()
}

pub(super) fn interruptions_json(all: &[ServiceInterruption]) -> Value {
    let of = |own: &ServiceInterruption| {
        let down = downtime_json(Downtime::of(own.from, own.back));
        json!({ "began": rfc3339(own.from.latest), "down": down, "still_down": own.is_open })
    };
    all.iter().map(of).collect()
}

pub(super) fn interruptions_text(all: &[ServiceInterruption]) -> String {
    let lengths = joined(all.iter().map(|own| Downtime::of(own.from, own.back).with_bounds()), " + ");
    if all.iter().any(|own| own.is_open) { format!("{lengths}, and still down") } else { lengths }
}

pub(super) fn fencing_json(attempts: &[DeviceAttempt]) -> Value {
    let of = |own: &DeviceAttempt| {
        let at = rfc3339(own.at);
        json!({ "at": at, "node": own.target, "device": own.device, "level": own.level, "failed": own.has_failed })
    };
    attempts.iter().map(of).collect()
}

pub(super) fn downtime_text(own: &RunDowntime) -> String {
    format!("{} {}", own.service, interruptions_text(&own.interruptions))
}

pub(super) fn gaps_json(gaps: &[ClusterGap]) -> Value {
    gaps::lines(gaps).iter().map(|line| json!({ "names": line.names, "text": line.text })).collect()
}

/// When a run took place, who ran it, and what was wrong before it.
pub(super) fn circumstances(
    session: &Session,
    began: Stamp,
    operator: Option<&str>,
    listed: &[ClusterGap],
) -> Vec<RecordRow> {
    let offset = session.utc_offset_s();
    let (start, end) = (time(began, offset), time(session.now(), offset));
    let operator = operator.map_or_default(|operator| format!(", run by {operator}"));
    let mut rows = vec![
        row("time", format!("{} {start} to {end} {}", date(began, offset), zone(offset))),
        row("hatui", format!("{}{operator}", env!("CARGO_PKG_VERSION"))),
    ];
    rows.extend(gaps::lines(listed).into_iter().map(|line| row("known before", line.text)));
    rows
}

pub(super) fn versions_on<'a>(cluster: &'a Cluster, node: &NodeName) -> &'a [(Text, Text)] {
    cluster.views().values().find(|view| view.name() == Some(node)).map_or(&[], |view| &view.versions)
}

/// What a record has besides the state of its run.
#[derive(Debug, Clone, Default)]
pub struct RecordContext {
    /// How hatui is called for this cluster.
    pub hatui: String,
    /// The user and the host.
    pub operator: Option<String>,
    pub cluster: ClusterDescription,
}

/// The cluster before a run: versions, fence devices, timeouts, and the parts of its services. It has no parameter of an agent.
#[derive(Debug, Clone, Default)]
pub struct ClusterDescription(Vec<RecordRow>);

impl ClusterDescription {
    /// A drill lists only the parts of its client's service.
    pub fn of(session: &Session, kind: RunKind) -> Self {
        let client = if kind == RunKind::Drill { session.client() } else { None };
        let is_wanted = |item: &Item| client.is_none_or(|client| *item.id() == client.service);
        let cluster = session.live();
        let mut rows = Vec::new();
        for node in crate::sequence::rolling::by_hand::in_turn(session.situation(), &[]) {
            let versions =
                joined(versions_on(cluster, &node).iter().map(|(name, version)| format!("{name} {version}")), ", ");
            rows.push(row(node.as_str(), if versions.is_empty() { "versions unknown" } else { &versions }));
        }
        rows.sort_by(|one, other| one.name.cmp(&other.name));
        for device in cluster.readiness().fence_setup().iter().flat_map(|setup| &setup.devices) {
            let targets = device.targets.as_ref().map(|nodes| format!(" for {}", joined(nodes, ", ")));
            let delay = device.fixed_delay.as_ref().map(|delay| format!(", delay {delay} s"));
            rows.push(row(
                device.id.as_str(),
                format!("{}{}{}", device.agent, targets.unwrap_or_default(), delay.unwrap_or_default()),
            ));
        }
        let token = token(session.situation()).map_or_else(|| "unknown".to_owned(), |token| span(token, 60));
        let fencing = cluster.option("stonith-timeout").map_or("60s, Pacemaker's default", Text::as_str);
        rows.push(row("timeouts", format!("Corosync's token {token}; fencing {fencing}")));

        let services = cluster.state().status.iter().flat_map(|status| &status.resources);
        for part in services.filter(|item| item.has_clients() && is_wanted(item)).flat_map(Item::primitives) {
            let id = part.id.without_instance();
            let element = cluster.whole_cib().and_then(|cib| cib.configuration().find(id));
            let operations = element.into_iter().flat_map(|element| element.all("op")).filter_map(operation_text);
            if rows.iter().all(|known| known.name != id) {
                rows.push(row(id, joined([part.agent.to_string()].into_iter().chain(operations), ", ")));
            }
        }
        Self(rows)
    }

    pub(super) fn section(&self) -> RecordSection {
        section("The cluster at the start", self.0.clone())
    }

    pub(super) fn json(&self) -> Value {
        self.0.iter().map(|own| json!({ "name": own.name, "text": own.value })).collect()
    }
}

/// `monitor every 10s`, `start within 60s`.
fn operation_text(operation: CibElement<'_>) -> Option<String> {
    let name = operation.get("name");
    let (word, value) = match name {
        "monitor" => ("every", operation.attribute("interval")?),
        "start" | "stop" | "promote" | "demote" => ("within", operation.attribute("timeout")?),
        _ => return None,
    };
    Some(format!("{name} {word} {}", Text::new(value)))
}
