//! `hatui node may-go` and `hatui cluster wait`: the gates of a rolling maintenance, for tools that do the work themselves.

use core::time::Duration;
use std::process::ExitCode;

use super::{Context, send};
use crate::cli::GateArgs;
use crate::error::UserError;
use crate::forecast::whatif::{Matrix, Question};
use crate::model::NodeName;
use crate::model::claim::ClaimWord;
use crate::model::units::joined;
use crate::report::rolling::gate_json;
use crate::runtime::clock::instant;
use crate::runtime::headless::HeadlessSession;
use crate::runtime::stream::print_notice;
use crate::secrets::Outgoing;
use crate::sequence::departure;
use crate::sequence::rolling::by_hand::in_turn;
use crate::session::{CheckScope, QueryKind};
use crate::situation::gaps::{self, GapKind, GapTolerance, NotWhole, SlowAnswer, WholeCluster};
use crate::spelling::no_such;
use crate::text::{Line, Tone};

/// The time between two looks at the cluster, and between two simulations.
const PAUSE: Duration = Duration::from_secs(1);
const SIMULATION_PAUSE: Duration = Duration::from_secs(5);

/// An answer that is only slow may come after the timeout, so that a short one still gives a result.
const SLOW_LIMIT: Duration = Duration::from_mins(1);

/// With a shorter timeout, nobody could type a password.
const SHORTEST_PROMPT: Duration = Duration::from_secs(20);

type GateAnswer = Result<WholeCluster, NotWhole>;

/// Waits until this node may go, or without one until the cluster is whole.
pub(super) async fn wait(context: &Context, node: Option<&str>, args: &GateArgs) -> Result<ExitCode, UserError> {
    let gate = GateQuestion { node: node.map(NodeName::new), allowed: GapTolerance::of(&args.allow) };
    let (timeout, began) = (Duration::from_secs(args.timeout), instant());
    let context = &Context { prompt_limit: Some(timeout.max(SHORTEST_PROMPT)), ..context.clone() };
    let mut session = context.session(&args.query, false).await?;
    session.give_way();
    let answer = gate.await_open(&mut session, timeout.saturating_sub(instant() - began), context.ellipsis()).await;
    let text = answer.map(|answer| {
        let claim = answer.as_ref().map_or_else(NotWhole::claim, |whole| whole.claim().clone());
        let json = args.query.json.then(|| gate_json(&session.inner, node, answer.as_ref().err(), &claim));
        (claim.exit_code(), json.map_or_else(|| context.render(verdict(node, &answer)), Outgoing::from))
    });
    session.stop().await;
    let (code, text) = text?;
    send(&text).map(|_| ExitCode::from(code))
}

fn verdict(node: Option<&str>, answer: &GateAnswer) -> Vec<Line> {
    let missing = match answer {
        Ok(whole) => {
            return vec![Line::of(
                Tone::Good,
                whole.claim().statement(node.map_or(ClaimWord::Whole, ClaimWord::MayGo)),
            )];
        }
        Err(missing) => missing,
    };
    let closed =
        node.map_or_else(|| "the cluster is not fully redundant".to_owned(), |node| format!("{node} may not go"));
    let names = gaps::lines(missing.gaps()).into_iter().flat_map(|line| line.names);
    let options = joined(names.map(|name| format!("--allow {name}")), " ");
    let hint = (!options.is_empty()).then(|| Line::of(Tone::Dim, format!("  to accept that: {options}")));
    [Line::of(Tone::Bad, format!("{closed}: {missing}"))].into_iter().chain(hint).collect()
}

struct GateQuestion {
    /// The node that is to leave.
    node: Option<NodeName>,
    allowed: GapTolerance,
}

impl GateQuestion {
    async fn await_open(
        &self,
        session: &mut HeadlessSession,
        timeout: Duration,
        ellipsis: &str,
    ) -> Result<GateAnswer, UserError> {
        let (end, mut shown) = (session.inner.now() + timeout, None);
        session.inner.await_failover();
        session.check(CheckScope::Failover).await;
        loop {
            let missing = match self.ask(session).await? {
                Ok(whole) => return Ok(Ok(whole)),
                Err(missing) => missing,
            };
            let now = session.inner.now();
            let end = if missing == NotWhole::Slow(SlowAnswer::Failover) { end + SLOW_LIMIT } else { end };
            if now >= end {
                return Ok(Err(missing));
            }
            if shown.is_none_or(|at| now.since(at) >= Duration::from_secs(30)) {
                print_notice(&format!("waiting: {missing} {ellipsis}"));
                shown = Some(now);
            }
            let has_simulated = missing.gaps().iter().any(|gap| gap.kind >= GapKind::Return);
            session
                .wait_while(if has_simulated { SIMULATION_PAUSE } else { PAUSE }.min(end.since(now)), |_| true)
                .await;
        }
    }

    async fn ask(&self, session: &mut HeadlessSession) -> Result<GateAnswer, UserError> {
        let members = in_turn(session.inner.situation(), &[]);
        if let Some(node) = self.node.as_ref().filter(|node| !members.is_empty() && !members.contains(node)) {
            let what = no_such("cluster node", node, members.iter().map(NodeName::as_str));
            return Err(UserError::usage(what, "`hatui status` lists the nodes"));
        }
        let answer = departure::gate(self.node.as_ref(), None, &self.allowed, session.inner.situation());
        let Some(node) = self.node.as_ref().filter(|_| answer.is_ok()) else { return Ok(answer) };

        let effects = session.inner.simulate(QueryKind::Check, vec![Question::Reboot(node.clone())]);
        session.perform(effects);
        session.wait_while(SLOW_LIMIT, |session| !session.queries().is_over(QueryKind::Check)).await;
        let unasked = Matrix::new(Vec::new());
        let checks = session.inner.queries().of(QueryKind::Check).map_or(&unasked, |query| &query.matrix);
        Ok(departure::gate(Some(node), Some(checks), &self.allowed, session.inner.situation()))
    }
}
