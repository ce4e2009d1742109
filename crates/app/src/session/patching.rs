//! A rolling run in a session: performs the orders of `sequence::rolling::run`.

use core::time::Duration;
use std::collections::BTreeMap;

use super::context::SessionNews;
use super::effect::NodeJob;
use super::forecast::ReturnRun;
use super::runs::CommandResult;
use super::{CheckScope, QueryKind};
use crate::forecast::whatif::Matrix;
use crate::model::cluster::own_host::OwnHost;
use crate::model::{NodeName, Text, WatchCondition};
use crate::sequence::follower::ActionFollower;
use crate::sequence::mark::WRITE_LIMIT;
use crate::sequence::rolling::budget::StepPermit;
use crate::sequence::rolling::client::ClientOffer;
use crate::sequence::rolling::order::PatchOrder;
use crate::sequence::rolling::run::{PatchInput, Patching, RollingOrder, StopWish};
use crate::session::Session;
use crate::wire::RunId;

const CALL_LIMIT: Duration = Duration::from_mins(2);

/// The plan and the title under which the audit has its changes.
const AUDITED_AS: (u64, &str) = (0, "rolling maintenance");

#[derive(Debug)]
pub(crate) struct PatchSession {
    script: Patching,
    running: BTreeMap<RunId, PatchJob>,
    follower: Option<ActionFollower>,
    itinerary: Option<ReturnRun>,
}

#[derive(Debug)]
enum PatchJob {
    Call(NodeName),
    Mark,
}

impl Session {
    /// The running or last rolling maintenance with a command.
    pub fn patching(&self) -> Option<&Patching> {
        self.patching.as_ref().map(|session| &session.script)
    }

    pub fn is_patching(&self) -> bool {
        self.patching().is_some_and(Patching::is_running)
    }

    /// Sets the machine that hatui runs on, and the name of its user.
    pub fn set_host(&mut self, host: OwnHost, user: &str) {
        self.context.cluster.observe_condition(WatchCondition::OwnHost(host));
        self.own_user = Some(Text::new(user));
    }

    /// `USER@HOST`, for the mark of a run.
    pub(super) fn operator(&self) -> String {
        let [user, host] =
            [self.own_user.as_deref(), self.live().own_host().name()].map(|name| name.unwrap_or("unknown"));
        format!("{user}@{host}")
    }

    /// Begins the preview of an order.
    pub fn preview_patching(&mut self, order: PatchOrder, client: ClientOffer) {
        if self.context.refuse_read_only() {
            return;
        }
        self.context.announce(SessionNews::RollingRunWanted);
        if self.is_patching() {
            return self.context.notify("one rolling maintenance at a time: this one is still running");
        }
        self.cancel_patching();
        self.context.check_scope = CheckScope::Failover;
        self.context.want_cib();
        let id = self.context.plan_id(self.context.now.micros());
        let script = Patching::new(id, order, client, &self.operator(), self.context.now);
        self.patching =
            Some(Box::new(PatchSession { script, running: BTreeMap::new(), follower: None, itinerary: None }));
    }

    pub fn confirm_patching(&mut self) {
        if let Some(session) = &mut self.patching {
            session.script.confirm(self.context.situation());
        }
    }

    /// Stops the run once no action of it is running. The user's command goes on.
    pub(crate) fn cancel_patching(&mut self) {
        let trial = self.patching.take_if(|session| !session.script.is_running()).and_then(|session| session.follower);
        if trial.is_some_and(|trial| trial.has_begun() && self.actions.has_intent(&trial.intent)) {
            self.actions.discard(&mut self.context);
        }
        self.patching.iter_mut().for_each(|session| session.script.wish = StopWish::AfterAction);
    }

    /// Without a terminal, the present node is finished.
    pub(crate) fn stop_patching_after_node(&mut self) {
        if let Some(session) = &mut self.patching {
            session.script.wish = session.script.wish.max(StopWish::AfterNode);
        }
    }

    pub(super) fn on_patching_run_ended(&mut self, run: RunId, ended: &CommandResult) {
        let Some(session) = &mut self.patching else { return };
        let (script, now) = (&mut session.script, self.context.now);
        if let Some(answer) = session.itinerary.as_mut().and_then(|own| own.on_run_ended(run, ended, &mut self.context))
        {
            script.itinerary = Some(answer);
        }
        match session.running.remove(&run) {
            Some(PatchJob::Call(node)) => {
                script.call_ended(&node, &ended.exit, &ended.stdout, ended.error_message(), now);
            }
            Some(PatchJob::Mark) => script.mark.ended(&ended.exit, ended.error_message(), now),
            None => {}
        }
    }

    /// Goes on as far as the state of the cluster and of the nodes allows.
    pub(super) fn poll_patching(&mut self) {
        let Some(mut session) = self.patching.take() else { return };
        loop {
            self.follow_patching_action(&mut session);
            if session.script.awaits_client() {
                self.choose_client_of(&mut session.script);
            }
            let (before, checks) = (session.script.phase.clone(), self.checked_answers());
            let (situation, stopwatch) = (self.context.situation(), self.actions.stopwatch());
            let input = PatchInput {
                situation,
                stopwatch,
                checks,
                tables_read_at: self.tables_read_at(),
                client: self.client(),
            };
            let orders = session.script.next_orders(&input);
            let begins_action = orders.iter().any(|order| matches!(order, RollingOrder::Act(_)));
            for order in orders {
                self.perform_rolling_order(&mut session, order);
            }
            if session.script.phase == before && !begins_action {
                break;
            }
            self.changed = true;
        }
        self.want_tables_since(session.script.wants_tables_since());
        self.patching = Some(session);
    }

    /// The answers of the last check; `None`: it is running.
    fn checked_answers(&self) -> Option<&Matrix> {
        if self.queries.is_over(QueryKind::Check) { Some(&self.queries.of(QueryKind::Check)?.matrix) } else { None }
    }

    fn follow_patching_action(&mut self, session: &mut PatchSession) {
        let Some(follower) = &mut session.follower else { return };
        match session.script.action_permit() {
            StepPermit::Wait => return,
            permit => follower.is_cancelled = permit == StepPermit::Skip,
        }
        // Without a terminal, nobody can close a preview.
        if session.script.wish == StopWish::AfterNode && !follower.has_begun() {
            self.actions.discard(&mut self.context);
        }
        let end = self.follow(follower, &|plan, situation| session.script.objection(plan, situation));
        session.script.action_progress(&follower.progress);
        if let Some(end) = end {
            session.follower = None;
            session.script.action_ended(end);
        }
    }

    fn perform_rolling_order(&mut self, session: &mut PatchSession, order: RollingOrder) {
        let context = &mut self.context;
        let (run, job) = match order {
            RollingOrder::Read { node, key, argv } => {
                (context.run_check(key, NodeJob::Ask(argv), CALL_LIMIT), PatchJob::Call(node))
            }
            RollingOrder::Change { node, key, argv } => {
                (context.run_change(key, argv, CALL_LIMIT, AUDITED_AS), PatchJob::Call(node))
            }
            RollingOrder::Mark(order) => {
                (context.run_change(order.node, order.argv, WRITE_LIMIT, AUDITED_AS), PatchJob::Mark)
            }
            RollingOrder::Itinerary { key, question } => {
                session.itinerary = Some(ReturnRun::start(key, question, context));
                return;
            }
            RollingOrder::Check(questions) => return self.queries.series.check_departures(questions, context),
            RollingOrder::Act(follower) => {
                session.follower = Some(*follower);
                return;
            }
        };
        session.running.insert(run, job);
    }
}
