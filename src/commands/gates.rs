//! `hatui node may-go` and `hatui cluster wait`: the gates of a rolling maintenance, for tools that do the work themselves.

use core::time::Duration;
use std::collections::BTreeSet;
use std::io::Write as _;
use std::process::ExitCode;

use super::{Context, print};
use crate::action::forecast::whatif::{Outlook, Question};
use crate::app::{App, CheckScope, Line, QueryKind, Tone};
use crate::cli::GateArgs;
use crate::error::UserError;
use crate::model::NodeName;
use crate::model::units::joined;
use crate::report::rolling::gate_json;
use crate::runtime::headless::HeadlessSession;
use crate::sequence::rolling::{in_turn, whole};
use crate::spelling::no_such;

/// The time between two looks at the cluster, and between two simulations.
const PAUSE: Duration = Duration::from_secs(1);
const SIMULATION_PAUSE: Duration = Duration::from_secs(5);

/// A simulation that has begun may end after the timeout, so that a short one still gives an answer.
const SIMULATION_LIMIT: Duration = Duration::from_mins(1);

/// Waits until this node may go, or without one until the cluster is whole.
pub(super) async fn wait(context: &Context, node: Option<&str>, args: &GateArgs) -> Result<ExitCode, UserError> {
    let mut session = context.session(&args.query, false).await?;
    let obstacles = await_gate(&mut session, node.map(NodeName::new).as_ref(), args, context.ellipsis()).await;
    let is_known = session.app.situation().is_fresh();
    let text = obstacles.map(|obstacles| {
        let code = if obstacles.is_empty() { 0 } else { 3 - u8::from(is_known) };
        let json = args.query.json.then(|| gate_json(&session.app, node, &obstacles, code));
        (code, json.unwrap_or_else(|| context.render(vec![verdict(node, &obstacles)])))
    });
    session.stop().await;
    let (code, text) = text?;
    print(&text).map(|_| ExitCode::from(code))
}

fn verdict(node: Option<&str>, obstacles: &[String]) -> Line {
    match (node, joined(obstacles, "; ")) {
        (Some(node), why) if why.is_empty() => Line::of(Tone::Good, format!("{node} may go")),
        (Some(node), why) => Line::of(Tone::Bad, format!("{node} may not go: {why}")),
        (None, why) if why.is_empty() => Line::of(Tone::Good, "the cluster is whole"),
        (None, why) => Line::of(Tone::Bad, format!("the cluster is not whole: {why}")),
    }
}

/// Returns what keeps the gate closed at the timeout; empty: it is open.
async fn await_gate(
    session: &mut HeadlessSession,
    node: Option<&NodeName>,
    args: &GateArgs,
    ellipsis: &str,
) -> Result<Vec<String>, UserError> {
    let (end, mut shown) = (session.app.now() + Duration::from_secs(args.timeout), None);
    session.check(CheckScope::Failover).await;
    loop {
        let (obstacles, pause) = match node {
            Some(node) => (obstacles_of(session, node).await?, SIMULATION_PAUSE),
            None => (gaps(&session.app), PAUSE),
        };
        let now = session.app.now();
        if obstacles.is_empty() || now >= end {
            return Ok(obstacles);
        }
        if shown.is_none_or(|at| now.since(at) >= Duration::from_secs(30)) {
            let _ = writeln!(std::io::stderr(), "waiting: {} {ellipsis}", joined(&obstacles, "; "));
            shown = Some(now);
        }
        session.wait_while(pause.min(end.since(now)), |_| true).await;
    }
}

fn gaps(app: &App) -> Vec<String> {
    whole::gaps(app.situation(), &in_turn(app.situation(), &[]), &BTreeSet::new())
}

async fn obstacles_of(session: &mut HeadlessSession, node: &NodeName) -> Result<Vec<String>, UserError> {
    let mut others = in_turn(session.app.situation(), &[]);
    if others.is_empty() {
        return Ok(vec!["no current Pacemaker status".to_owned()]);
    }
    if !others.contains(node) {
        let what = no_such("cluster node", node, others.iter().map(NodeName::as_str));
        return Err(UserError::usage(what, "`hatui status` lists the nodes"));
    }
    others.retain(|other| other != node);
    let missing = whole::missing_on(session.app.situation(), &others);
    if !missing.is_empty() {
        return Ok(missing);
    }

    let effects = session.app.simulate(QueryKind::Check, vec![Question::Reboot(node.clone())]);
    session.perform(effects);
    session.wait_while(SIMULATION_LIMIT, |app| !app.queries().is_over(QueryKind::Check)).await;
    let row = session.app.queries().of(QueryKind::Check).and_then(|query| query.matrix.rows().first());
    let Some(answer) = row.and_then(|row| row.answer.as_ref()) else { return Ok(vec!["no simulation".to_owned()]) };
    Ok(answer.reasons.iter().filter(|reason| reason.level > Outlook::Fine).map(|reason| reason.words.clone()).collect())
}
