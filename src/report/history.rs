//! Incidents as text, as Markdown for a ticket, and as JSON (`docs/history.md`).

use serde_json::{Value, json};

use super::lines::plain;
use crate::app::clock::rfc3339;
use crate::app::{Line, PageBuilder, ReportFormat, history_page, list_lines};
use crate::history::{History, Incident, Redundancy, Sentence, ServiceDowntime};
use crate::model::units::count;

const VERSION: u32 = 1;
const WIDTH: usize = 100;

/// The report about some or all incidents of a history.
pub(crate) fn report(history: &History, incidents: &[Incident], format: ReportFormat, ascii: bool) -> String {
    match format {
        ReportFormat::Text => plain(lines(history, incidents, WIDTH), ascii),
        ReportFormat::Markdown => plain(markdown(history, incidents).into_iter().map(Line::plain), ascii),
        ReportFormat::Json => format!("{:#}\n", json(history, incidents)),
    }
}

fn title(history: &History, incidents: &[Incident]) -> String {
    let name = history.cluster.as_deref().unwrap_or("cluster");
    let simulated = if history.is_simulated { " (SIMULATED)" } else { "" };
    let part =
        if incidents.len() < history.incidents.len() { format!("{} of ", incidents.len()) } else { String::new() };
    format!("{name}{simulated}: {part}{}, {}", count(history.incidents.len(), "incident"), history.period())
}

pub(crate) fn lines(history: &History, incidents: &[Incident], width: usize) -> Vec<Line> {
    let mut page = PageBuilder::new(width);
    page.put(Line::plain(title(history, incidents)));
    for row in list_lines(
        incidents.iter().map(|incident| history_page::cells(history, incident)).collect(),
        width.saturating_sub(2),
    ) {
        page.unwrapped(Line::plain("  ").joined(row));
    }
    history_page::gaps(history, &mut page);
    for incident in incidents {
        page.heading(&format!("INCIDENT of {}", history.moment(incident.began)));
        history_page::story(history, incident, None, &mut page);
    }
    page.into_lines()
}

/// Text from a node stays text in a ticket.
fn escaped(text: &str) -> String {
    text.chars().flat_map(|c| "\\`*_[]<>|~&#@!$".contains(c).then_some('\\').into_iter().chain([c])).collect()
}

fn markdown(history: &History, incidents: &[Incident]) -> Vec<String> {
    let heading = |text: &str| [String::new(), text.to_owned(), String::new()];
    let mut lines = vec![format!("# {}", escaped(&title(history, incidents)))];
    for incident in incidents {
        lines.extend(heading(&format!("## Incident of {}", history.moment(incident.began))));
        lines.extend(history.results(incident).iter().map(|(label, text)| format!("- **{label}:** {}", escaped(text))));
        for (what, sentences) in [("changed just before", &incident.changes_before), ("what happened", &incident.story)]
        {
            if !sentences.is_empty() {
                lines.extend([String::new(), format!("| time | {what} | source |"), "|---|---|---|".to_owned()]);
            }
            lines.extend(sentences.iter().map(|Sentence { at, text, source }| {
                format!(
                    "| {} | {} | {} |",
                    history.time(*at, incident.began),
                    escaped(text),
                    escaped(&source.to_string())
                )
            }));
        }
    }
    if !history.gaps.is_empty() {
        lines.extend(heading("## Gaps in the records"));
        lines.extend(history.gaps.iter().map(|gap| format!("- {}", escaped(gap))));
    }
    lines
}

fn json(history: &History, incidents: &[Incident]) -> Value {
    let sentence = |Sentence { at, text, source }: &Sentence| json!({ "at": rfc3339(*at), "text": text, "source": { "node": source.node, "file": source.file } });
    let downtime = |down: &ServiceDowntime| {
        json!({
            "service": down.service,
            "from": down.from_node,
            "to": down.back.as_ref().map(|(_, node)| node),
            "least_ms": down.length().map_or(0, |length| length.least().as_millis()),
            "most_ms": down.length().map(|length| length.most().as_millis()),
        })
    };
    let incident = |incident: &Incident| {
        let (state, back) = match incident.redundancy {
            Redundancy::Kept => ("kept", None),
            Redundancy::NodesBack(at) => ("nodes-back", Some(rfc3339(at))),
            Redundancy::Back(at) => ("back", Some(rfc3339(at))),
            Redundancy::Unknown => ("unknown", None),
        };
        json!({
            "began": rfc3339(incident.began),
            "ended": rfc3339(incident.ended()),
            "cause": { "kind": incident.cause.kind, "subject": incident.cause.subject, "text": incident.cause.text },
            "downtimes": incident.downtimes.iter().map(downtime).collect::<Value>(),
            "redundancy": { "state": state, "at": back },
            "changes_before": incident.changes_before.iter().map(sentence).collect::<Value>(),
            "story": incident.story.iter().map(sentence).collect::<Value>(),
        })
    };
    json!({
        "hatui_history": VERSION,
        "cluster": history.cluster,
        "simulated": history.is_simulated,
        "since": rfc3339(history.since),
        "until": rfc3339(history.until),
        "states": history.states.len(),
        "gaps": history.gaps,
        "incidents": incidents.iter().map(incident).collect::<Value>(),
    })
}
