//! A history as JSON. `docs/reference/json/history.md` lists the keys.

use serde_json::{Value, json};

use crate::history::{
    FoldedWarning, History, Incident, PastQuote, Redundancy, Sentence, ServiceDowntime, ServiceTotal,
};
use crate::model::units::millis;
use crate::text::clock::rfc3339;

const VERSION: u32 = 1;

pub(super) fn document(history: &History, incidents: &[Incident]) -> Value {
    let missing =
        history.coverage.missing.iter().map(|span| json!({ "since": rfc3339(span.from), "until": rfc3339(span.to) }));
    json!({
        "hatui_history": VERSION,
        "cluster": history.cluster,
        "simulated": history.is_simulated,
        "since": rfc3339(history.since),
        "until": rfc3339(history.until),
        "states": history.states.len(),
        "gaps": history.gaps,
        "incidents": incidents.iter().map(incident).collect::<Value>(),
        "warnings": history.warnings.iter().map(warning).collect::<Value>(),
        "services": history.services.iter().map(service).collect::<Value>(),
        "coverage": {
            "percent": history.coverage.percent(),
            "missing": missing.collect::<Value>(),
            "nodes_without_logs": history.coverage.unlogged,
        },
        "records": { "found": history.intake.found, "passed_over": history.intake.passed_over },
        "caution": super::ABOUT_SECRETS,
        "crm_report_caution": super::vendor::ABOUT_SECRETS,
    })
}

fn incident(incident: &Incident) -> Value {
    let cause = &incident.cause;
    json!({
        "began": rfc3339(incident.began),
        "ended": rfc3339(incident.ended()),
        "cause": {
            "kind": cause.kind,
            "subject": cause.subject,
            "text": cause.text(),
            "certainty": cause.certainty,
            "evidence": cause.evidence,
            "quotes": cause.quotes.iter().map(quote).collect::<Value>(),
        },
        "planned": incident.is_planned(),
        "run": cause.run.as_ref().map(|run| json!({ "kind": run.kind.word(), "by": run.by, "deviation": run.deviation })),
        "crm_report": super::vendor::command(incident),
        "downtimes": incident.downtimes.iter().map(downtime).collect::<Value>(),
        "redundancy": redundancy(incident.redundancy),
        "changes_before": incident.changes_before.iter().map(sentence).collect::<Value>(),
        "story": incident.story.iter().map(sentence).collect::<Value>(),
        "warnings": incident.warnings.iter().map(warning).collect::<Value>(),
    })
}

fn quote(quote: &PastQuote) -> Value {
    json!({ "at": rfc3339(quote.at), "node": quote.source.node, "program": quote.line.writer, "text": quote.line.text })
}

fn redundancy(redundancy: Redundancy) -> Value {
    match redundancy {
        Redundancy::Kept => json!({ "state": "kept", "at": null }),
        Redundancy::NodesBack(at) => json!({ "state": "nodes-back", "at": rfc3339(at) }),
        Redundancy::Back(at) => json!({ "state": "back", "at": rfc3339(at) }),
        Redundancy::Unknown => json!({ "state": "unknown", "at": null }),
    }
}

fn sentence(sentence: &Sentence) -> Value {
    let source = json!({ "node": sentence.source.node, "file": sentence.source.file });
    json!({ "at": rfc3339(sentence.at), "text": sentence.text, "source": source })
}

fn downtime(down: &ServiceDowntime) -> Value {
    json!({
        "service": down.service,
        "from": down.from_node,
        "to": down.back.as_ref().map(|(_, node)| node),
        "least_ms": millis(down.least()),
        "most_ms": down.most().map(millis),
        "likeliest_ms": down.likeliest().map(millis),
        "measured": down.is_measured(),
        "kind": if down.is_frozen() { "frozen" } else { "down" },
    })
}

fn warning(warning: &FoldedWarning) -> Value {
    json!({
        "first": rfc3339(warning.first),
        "last": rfc3339(warning.last),
        "count": warning.count,
        "nodes": warning.nodes,
        "program": warning.program,
        "level": warning.level,
        "topic": warning.topic,
        "text": warning.text,
        "source": { "node": warning.source.node, "file": warning.source.file },
    })
}

fn service(total: &ServiceTotal) -> Value {
    json!({
        "service": total.service,
        "outages": total.outages,
        "outages_of_unknown_length": total.unknown_outages,
        "down_ms": millis(total.down),
        "frozen_ms": millis(total.frozen),
        "planned_ms": millis(total.planned),
        "unplanned_ms": millis(total.unplanned()),
        "availability_percent": total.availability,
    })
}
