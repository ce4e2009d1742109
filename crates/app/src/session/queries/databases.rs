//! Asks the instances of the databases about their replication: first each primary, and then its other copies.

use core::time::Duration;
use std::collections::BTreeMap;

use super::{CheckScope, ModelChange, NodeQuery};
use crate::model::tools::copies::answers::{DatabaseAnswers, InstanceAnswer};
use crate::model::tools::copies::{CopyRole, CopySet};
use crate::model::{NodeName, QueryAnswer, ResourceId, WatchCondition};
use crate::observe::database;
use crate::session::Session;
use crate::session::context::SessionContext;
use crate::session::effect::NodeJob;
use crate::session::runs::CommandResult;
use crate::wire::{RunId, Stamp};

/// For one instance, and for the configuration that has its parameters.
const TIMEOUT: Duration = Duration::from_secs(10);

const INTERVAL: Duration = Duration::from_mins(1);

/// While a run waits for the answers, and after a change while a copy does not follow yet.
const SHORT_INTERVAL: Duration = Duration::from_secs(5);

/// The instances to ask, with their roles.
type InstanceRoles = BTreeMap<AskedInstance, CopyRole>;

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct AskedInstance {
    database: ResourceId,
    node: NodeName,
}

#[derive(Debug, Default)]
pub(super) struct DatabaseQuery {
    /// Whether only actions and runs ask.
    is_off: bool,
    roles: InstanceRoles,
    changed_at: Stamp,
    round: Option<DatabaseRound>,
    /// The refusals, which stand for the rest of the session.
    refused: BTreeMap<AskedInstance, InstanceAnswer>,
    /// The same for the files of stopped copies, which need no login.
    unreadable: BTreeMap<AskedInstance, InstanceAnswer>,
}

#[derive(Debug)]
struct DatabaseRound {
    began: Stamp,
    waiting: InstanceRoles,
    running: BTreeMap<RunId, AskedInstance>,
    answers: BTreeMap<ResourceId, DatabaseAnswers>,
}

impl DatabaseRound {
    fn store(&mut self, instance: AskedInstance, answer: InstanceAnswer) {
        let new = || DatabaseAnswers { at: self.began, ..DatabaseAnswers::default() };
        self.answers.entry(instance.database).or_insert_with(new).by_node.insert(instance.node, answer);
    }

    fn position_of_primary(&self, database: &ResourceId) -> Option<u64> {
        Some(self.answers.get(database)?.by_node.values().find_map(InstanceAnswer::as_primary)?.position)
    }
}

/// A stopped copy is read only while its node is connected, so that its return is a change.
fn present_roles(context: &SessionContext) -> InstanceRoles {
    let mut roles = InstanceRoles::new();
    for set in context.cluster.databases().sets.iter().filter(|set| set.profile.can_be_asked()) {
        for copy in &set.copies {
            if copy.role != CopyRole::Stopped || context.cluster.connected_view(&copy.node).is_some() {
                roles.insert(AskedInstance { database: set.name.clone(), node: copy.node.clone() }, copy.role);
            }
        }
    }
    roles
}

impl DatabaseQuery {
    /// Drops the answers of the instances whose role has changed, and with a primary those of its database.
    fn follow_roles(&mut self, context: &mut SessionContext) -> bool {
        let present = present_roles(context);
        if present == self.roles {
            return false;
        }
        let old = core::mem::replace(&mut self.roles, present);
        let changed = old.iter().chain(&self.roles).filter(|(own, _)| old.get(own) != self.roles.get(own));
        for (instance, role) in changed {
            let AskedInstance { database, node } = instance.clone();
            let concerns_primary = *role == CopyRole::Primary;
            context.cluster.observe_answer(QueryAnswer::RoleChanged { database, node, concerns_primary });
        }
        // An action gets the answers that are on their way, because a cluster can keep changing.
        let awaited = context.wanted.copies_since.filter(|since| context.cluster.databases().await_answers(*since));
        self.round.take_if(|round| awaited.is_none_or(|since| since > round.began));
        self.changed_at = context.now;
        true
    }

    fn is_due(&self, context: &SessionContext) -> bool {
        let databases = context.cluster.databases();
        if context.wanted.copies_since.is_some_and(|since| databases.await_answers(since)) {
            return true;
        }
        let is_in_doubt =
            |set: &CopySet| set.stall.is_some() || set.bad_copies().next().or_else(|| set.unchecked()).is_some();
        let is_settling = context.now.since(self.changed_at) < INTERVAL && databases.sets.iter().any(is_in_doubt);
        let interval = if context.wanted.is_failover_awaited || is_settling { SHORT_INTERVAL } else { INTERVAL };
        let is_old = databases.asked_at.is_none_or(|at| at < self.changed_at || context.now.since(at) >= interval);
        let can_wait = !context.wanted.is_failover_awaited && context.defers_checks();
        databases.are_asked && is_old && !can_wait && !self.roles.is_empty() && context.situation().is_cluster_idle()
    }

    /// Asks what can be asked now. Returns whether the round has ended.
    fn advance(&mut self, context: &mut SessionContext) -> bool {
        let Some(round) = &mut self.round else { return false };
        // No parameter becomes an argument before the agents have told which ones are private.
        if context.cluster.cib().whole().is_none() && !context.cluster.is_recorded() {
            context.want_cib();
            if context.now.since(round.began) < TIMEOUT {
                return false;
            }
        }
        while round.running.is_empty() && !round.waiting.is_empty() {
            let has_primaries = round.waiting.values().any(|role| *role == CopyRole::Primary);
            let next: InstanceRoles =
                round.waiting.extract_if(.., |_, role| !has_primaries || *role == CopyRole::Primary).collect();
            for (instance, role) in next {
                let refusals = if role == CopyRole::Stopped { &self.unreadable } else { &self.refused };
                match refusals.get(&instance) {
                    Some(refusal) => round.store(instance, refusal.clone()),
                    None => ask(instance, role, round, context),
                }
            }
        }
        let Some(round) = self.round.take_if(|round| round.running.is_empty()) else { return false };
        context.cluster.observe_answer(QueryAnswer::Databases { answers: round.answers, asked_at: round.began });
        true
    }
}

fn ask(instance: AskedInstance, role: CopyRole, round: &mut DatabaseRound, context: &mut SessionContext) {
    let cluster = &context.cluster;
    let set = cluster.databases().of(&instance.database).filter(|_| !cluster.is_recorded());
    let question = set.map_or_default(|set| cluster.published(set, &instance.node).question(role));
    if question.is_empty() {
        return;
    }
    match (cluster.cib().whole(), context.situation().key_of(&instance.node)) {
        (Some(Ok(_)), Some(key)) => {
            let wanted = round.position_of_primary(&instance.database).unwrap_or_default();
            let job = NodeJob::Ask(database::argv(question, wanted));
            round.running.insert(context.run_check(key, job, TIMEOUT), instance);
        }
        (Some(Ok(_)), None) => {
            let why = format!("no connection to {}", instance.node);
            round.store(instance, InstanceAnswer::Failed(why.into()));
        }
        _ => round.store(instance, InstanceAnswer::Failed("its parameters cannot be read".into())),
    }
}

impl NodeQuery for DatabaseQuery {
    fn poll(&mut self, context: &mut SessionContext) -> ModelChange {
        let is_watched = context.check_scope == CheckScope::Failover && !self.is_off;
        let are_asked = (is_watched || context.wanted.is_failover_awaited) && !context.cluster.is_recorded();
        let was_asked = context.cluster.databases().are_asked;
        context.cluster.observe_condition(WatchCondition::AsksDatabases(are_asked));
        let is_changed = self.follow_roles(context) || (was_asked != are_asked && !self.roles.is_empty());
        if self.round.is_none() && self.is_due(context) {
            let (running, answers) = Default::default();
            self.round = Some(DatabaseRound { began: context.now, waiting: self.roles.clone(), running, answers });
        }
        ModelChange::when(self.advance(context) || is_changed)
    }

    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) -> ModelChange {
        let Some(round) = &mut self.round else { return ModelChange::None };
        let Some(instance) = round.running.remove(&run) else { return ModelChange::None };
        let answer = database::read(&ended.exit, &ended.stdout, &ended.stderr);
        if let InstanceAnswer::Refused(_) = answer {
            let is_stopped = self.roles.get(&instance) == Some(&CopyRole::Stopped);
            if is_stopped { &mut self.unreadable } else { &mut self.refused }.insert(instance.clone(), answer.clone());
        }
        round.store(instance, answer);
        ModelChange::when(self.advance(context))
    }

    fn is_checking(&self) -> bool {
        self.round.is_some()
    }
}

impl Session {
    /// Asks the databases once, for an answer that depends on their copies.
    pub fn ask_databases(&mut self) {
        self.context.want_copies();
    }

    /// Leaves the databases alone, but for actions and runs.
    pub fn stop_asking_databases(&mut self) {
        self.queries.databases.is_off = true;
    }
}
