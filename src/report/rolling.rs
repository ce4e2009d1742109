//! A rolling maintenance and its gates as JSON.

use serde_json::{Value, json};

use super::JsonError;
use crate::action::Switch;
use crate::app::App;
use crate::app::patching::{PatchPhase, Patching};
use crate::app::patching_page::headline;
use crate::model::NodeName;
use crate::sequence::rolling::record::CommandState;

const VERSION: u32 = 1;

pub(crate) fn rolling_json(app: &App, error: Option<JsonError<'_>>) -> String {
    let patching = app.patching();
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
    let remarks = patching.iter().flat_map(|patching| &patching.remarks);
    let json = json!({
        "hatui_rolling": VERSION,
        "simulated": app.is_simulated(),
        "cluster": app.title(),
        "state": state,
        "headline": patching.map(headline),
        "exit_code": patching.map_or(3, Patching::exit_code),
        "command": order.map(|order| &order.command),
        "reboot": order.map(|order| order.reboot_policy().word()),
        "nodes": nodes.collect::<Value>(),
        "remarks": remarks
            .map(|remark| json!({ "level": remark.level.word(), "text": remark.text, "fix": remark.fix }))
            .collect::<Value>(),
        "stop": stop.map(|stop| json!({
            "node": stop.place.as_ref().map(|(node, _)| node),
            "step": stop.place.as_ref().map(|(_, step)| step.word()),
            "text": stop.cause,
            "fix": stop.fix,
        })),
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
    json!({
        "name": node,
        "stage": patching.stage_of(node).word(),
        "command_exit_code": if let CommandState::Exited(code) = patching.command_on(node) { Some(code) } else { None },
        "rebooted": patching.records.get(node).is_some_and(|record| record.has_rebooted),
        "interruptions": interruptions.collect::<Value>(),
    })
}

/// The answer of a gate. `obstacles`: empty if it is open.
pub(crate) fn gate_json(app: &App, node: Option<&str>, obstacles: &[String], exit_code: u8) -> String {
    let json = json!({
        "hatui_gate": VERSION,
        "simulated": app.is_simulated(),
        "cluster": app.title(),
        "node": node,
        "open": obstacles.is_empty(),
        "obstacles": obstacles,
        "exit_code": exit_code,
    });
    format!("{json:#}\n")
}
