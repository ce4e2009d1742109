//! The record of a rolling run, as text, Markdown and JSON, and the answer of a gate.

use serde_json::{Value, json};

use super::JsonError;
use super::run_record::{self, RecordContext, RecordSection, RunRecord, SummaryRow, row, section};
use crate::model::claim::Claim;
use crate::model::units::{joined, millis, span};
use crate::model::{NodeName, Text};
use crate::pages::patching::{client_text, headline, interruption, node_state, title};
use crate::sequence::drill::requests::ClientPause;
use crate::sequence::rolling::client::ClientStanding;
use crate::sequence::rolling::record::{CommandState, NodeStage};
use crate::sequence::rolling::run::{PatchPhase, Patching};
use crate::session::Session;
use crate::situation::Switch;
use crate::situation::gaps::NotWhole;
use crate::text::clock::{rfc3339, time, unseen_text};

const VERSION: u32 = 1;

pub fn rolling_record(session: &Session, patching: &Patching, context: &RecordContext) -> RunRecord {
    let began = patching.confirmed_at.unwrap_or(session.now());
    let mut facts = vec![row("order", title(patching))];
    facts.extend(run_record::circumstances(session, began, context.operator.as_deref(), &patching.listed));
    facts.extend(
        patching
            .run
            .order
            .limits
            .pause
            .map(|limit| row("limit", format!("no service is down for over {}", span(limit, 0)))),
    );
    facts.extend(patching.client.aim().map(|aim| row("client", client_text(aim))));
    let by_client = if patching.client.state == ClientStanding::Answered {
        "beside it, each pause of the client"
    } else {
        "no client has measured it"
    };
    facts.push(row("downtime", format!("each interruption of a service, by the cluster's reports; {by_client}")));
    let (cluster, simulated) =
        (session.title().map_or("the cluster", Text::as_str), if session.is_simulated() { " (SIMULATED)" } else { "" });
    let mut sections = vec![context.cluster.section(), section("The run", facts)];
    sections.extend(patching.run.order.nodes.iter().map(|node| node_section(session, patching, node)));
    RunRecord {
        verdict: format!("Rolling run on {cluster}{simulated} {}", headline(patching)),
        exit_code: patching.exit_code(),
        subject: "node",
        summary: patching.run.order.nodes.iter().map(|node| summary_row(session, patching, node)).collect(),
        sections,
    }
}

fn node_section(session: &Session, patching: &Patching, node: &NodeName) -> RecordSection {
    let mut rows = Vec::new();
    if let Some(turn) = patching.turns.get(node) {
        let [from, to] = [turn.began, turn.ended.unwrap_or(session.now())].map(|at| time(at, session.utc_offset_s()));
        rows.push(row("turn", format!("{from} to {to}")));
        rows.extend(turn.fencing.iter().map(|attempt| row("fencing", attempt.to_string())));
    }
    if let Some(record) = patching.records.get(node) {
        for (name, versions) in [("before", &record.versions_before), ("after", &record.versions_after)] {
            rows.extend((!versions.is_empty()).then(|| row(name, joined(versions, ", "))));
        }
    }
    if let (CommandState::Exited(code), false) = (patching.command_on(node), patching.run.order.command.is_empty()) {
        let origin = if patching.has_started_command(node) { "" } else { "that of the run before this resume; " };
        rows.push(row("command", format!("{origin}exit code {code}")));
    }
    if patching.command_on(node) == CommandState::Skipped {
        rows.push(row("command", "it did not succeed, and counts as done by --skip-command"));
    }
    rows.extend(patching.last_lines(node).iter().map(|line| row("output", line.as_str())));
    section(node.as_str(), rows)
}

/// `None`: there was none.
fn pauses_text(pauses: &[ClientPause]) -> Option<String> {
    let length = |pause: &ClientPause| match pause.until {
        Some(until) => span(pause.length(until), 60),
        None => "a pause whose end was not seen".to_owned(),
    };
    (!pauses.is_empty()).then(|| format!("client {}", joined(pauses.iter().map(length), " + ")))
}

fn summary_row(session: &Session, patching: &Patching, node: &NodeName) -> SummaryRow {
    let or = |text: String, other: &str| if text.is_empty() { other.to_owned() } else { text };
    let announced = patching.run.interruptions.iter().filter(|one| one.node == *node && !one.is_implied);
    let (_, happened) = node_state(patching, node, session.live());
    let (announced, turn) = (joined(announced.map(|one| interruption(one, patching)), "; "), patching.turns.get(node));
    let measured = turn.iter().flat_map(|turn| &turn.downtimes).map(run_record::downtime_text);
    // A service can fail each request while the cluster reports it as running.
    let of_client = turn.and_then(|turn| pauses_text(&patching.client.pauses_in(turn)?));
    let downtimes = joined(measured.chain(of_client).chain(turn.and_then(|turn| unseen_text(turn.unseen))), ", ");
    let is_measured = turn.is_some_and(|turn| !turn.began_in_outage);
    let downtime = or(downtimes, if is_measured && announced.is_empty() { "none" } else { "not measured" });
    let expected = or(announced, &patching.without_interruption(node));
    let is_in_turn = matches!(&patching.phase, PatchPhase::Working(current, _) if current == node);
    let is_as_expected = patching.stage_of(node) == NodeStage::Done && !is_in_turn;
    SummaryRow { subject: node.to_string(), expected, happened, downtime, is_as_expected }
}

pub fn rolling_json(session: &Session, context: &RecordContext, error: Option<JsonError<'_>>) -> String {
    let patching = session.patching();
    let order = patching.map(|patching| &patching.run.order);
    let (state, stop) = match patching.map(|patching| &patching.phase) {
        Some(PatchPhase::Refused) => ("refused", None),
        Some(PatchPhase::Ready) => ("ready", None),
        Some(PatchPhase::Done) => ("done", None),
        Some(PatchPhase::Stopped(surprise)) => ("stopped", Some(surprise)),
        _ => ("unknown", None),
    };
    let nodes =
        patching.iter().flat_map(|patching| patching.run.order.nodes.iter().map(|node| node_json(patching, node)));
    let place = patching.and_then(|patching| patching.stopped_at.as_ref());
    let outage = patching.and_then(|patching| patching.outage.as_ref());
    let remarks = patching.iter().flat_map(|patching| &patching.remarks);
    let json = json!({
        "hatui_rolling": VERSION,
        "simulated": session.is_simulated(),
        "cluster": session.title(),
        "state": state,
        "headline": patching.map(headline),
        "claim": patching.and_then(Patching::final_claim),
        "exit_code": patching.map_or(3, Patching::exit_code),
        "command": order.map(|order| order.command.shown()),
        "reboot": order.map(|order| order.reboot_policy().word()),
        "client": patching.and_then(|patching| patching.client.aim()).map(|aim| aim.target.to_string()),
        "nodes": nodes.collect::<Value>(),
        "remarks": remarks
            .map(|remark| json!({ "level": remark.level.word(), "text": remark.text, "fix": remark.fix }))
            .collect::<Value>(),
        "began": patching.and_then(|patching| patching.confirmed_at).map(rfc3339),
        "ended": rfc3339(session.now()),
        "operator": context.operator,
        "max_pause_ms": order.and_then(|order| order.limits.pause).map(millis),
        "known_gaps": run_record::gaps_json(patching.map_or(&[], |patching| &patching.listed)),
        "description": context.cluster.json(),
        "stop": stop.map(|stop| json!({
            "node": place.map(|(node, _)| node),
            "step": place.map(|(_, step)| step.word()),
            "text": stop.cause,
            "fix": stop.fix,
        })),
        "outage": outage,
        "error": error,
    });
    format!("{json:#}\n")
}

fn node_json(patching: &Patching, node: &NodeName) -> Value {
    let interruptions =
        patching.run.interruptions.iter().filter(|one| one.node == *node && !one.is_implied).map(|one| {
            let cause = if one.standby == Switch::On { "standby" } else { "online" };
            json!({ "service": one.service, "cause": cause, "to": one.to })
        });
    let turn = patching.turns.get(node);
    let pauses = turn.and_then(|turn| patching.client.pauses_in(turn)).map(|pauses| {
        let of_pause = |pause: &ClientPause| {
            let length = pause.until.map(|until| millis(pause.length(until)));
            json!({ "began": rfc3339(pause.from), "length_ms": length, "failed_requests": pause.failed_requests })
        };
        pauses.iter().map(of_pause).collect::<Value>()
    });
    json!({
        "name": node,
        "stage": patching.stage_of(node).word(),
        "command_exit_code": if let CommandState::Exited(code) = patching.command_on(node) { Some(code) } else { None },
        "output_end": patching.last_lines(node),
        "versions_before": patching.records.get(node).map(|record| &record.versions_before),
        "versions_after": patching.records.get(node).map(|record| &record.versions_after),
        "fencing": turn.map(|turn| run_record::fencing_json(&turn.fencing)),
        "rebooted": patching.records.get(node).is_some_and(|record| record.has_rebooted),
        "interruptions": interruptions.collect::<Value>(),
        "began": turn.map(|turn| rfc3339(turn.began)),
        "ended": turn.and_then(|turn| turn.ended).map(rfc3339),
        "downtimes": turn.map(|turn| run_record::downtimes_json(&turn.downtimes)),
        "client_pauses": pauses,
        "soak_ms": patching.soaks.get(node).copied().map(millis),
        "unknown_ms": turn.map(|turn| millis(turn.unseen)),
    })
}

/// The answer of a gate. `missing`: `None` if it is open.
pub fn gate_json(session: &Session, node: Option<&str>, missing: Option<&NotWhole>, claim: &Claim) -> String {
    let json = json!({
        "hatui_gate": VERSION,
        "simulated": session.is_simulated(),
        "cluster": session.title(),
        "node": node,
        "open": missing.is_none(),
        "obstacles": missing.map_or_default(NotWhole::texts),
        "gaps": run_record::gaps_json(missing.map_or(&[], NotWhole::gaps)),
        "claim": claim,
        "exit_code": claim.exit_code(),
    });
    format!("{json:#}\n")
}
