//! Checks the next failover by itself: asks the fencer of each node, and simulates the loss of each node.
//!
//! A round starts when the cluster is idle and has changed since the last one. Votes, copies and fence devices can change
//! without that: then the answers are derived again from the same simulations.
//!
//! One simulation runs on each node, and the results are stored in `model::Readiness`. The header, the findings, the
//! resources pane and `hatui status` only read them. A session opts in with a `CheckScope`.

use core::time::Duration;
use std::collections::BTreeMap;
use std::sync::Arc;

use super::{ModelChange, NodeQuery};
use crate::forecast::whatif::{self, AnswerReason};
use crate::model::cluster::equipment::Inspection;
use crate::model::{
    CibVersion, Configuration, Failovers, FencePair, Fix, NodeName, NodeState, PacemakerStatus, PreviewOutput,
    QueryAnswer, Text, UnusableTool, placements_of, shell,
};
use crate::observe::{PreviewReading, is_denied, read_fence_devices};
use crate::sequence::follower::MOST_FAILED_PREVIEWS;
use crate::session::Session;
use crate::session::context::SessionContext;
use crate::session::effect::{Effect, NodeJob};
use crate::session::runs::CommandResult;
use crate::situation::{Situation, native};
use crate::wire::{NodeKey, RunId, Stamp};

/// The pause before a round whose simulation has failed is repeated, while its answer is awaited.
const SHORT_RETRY: Duration = Duration::from_secs(2);

/// The pause after a round, as a multiple of its duration. There is none while the answer is awaited.
const PAUSE_FACTOR: u32 = 10;

/// The same while the last answers no longer apply.
const PENDING_PAUSE_FACTOR: u32 = 1;

/// When a round is repeated without a change: rules can depend on the time, and devices on what they list.
const REPEAT: Duration = Duration::from_mins(15);

/// When a round is repeated if it failed, or found no device for a node.
const RETRY: Duration = Duration::from_mins(1);

/// The timeout of `stonith_admin --list`, which may log in to a device.
const LIST_TIMEOUT: Duration = Duration::from_secs(20);

/// How many simulations of a recorded state run at once.
const RECORDED_AT_ONCE: usize = 2;

const NOT_PERMITTED: &str = "no permission to read the whole configuration";

/// What a session checks by itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum CheckScope {
    /// Nothing.
    #[default]
    Nothing,
    /// The configuration, and the programs and files of each node.
    Equipment,
    /// These, and the devices that each fencer lists.
    Fencing,
    /// These, and the loss of each node.
    Failover,
}

/// The state of the check.
#[derive(Debug, Default)]
pub(super) struct FailoverCheck {
    /// Whether the session gives one answer. A node then gets all its lists at once, because its reader queues them, lists that are
    /// the same on all nodes are asked once, and the scheduler only plans, which takes half the time.
    has_readers: bool,
    running: Option<CheckRound>,
    /// The last complete round, and when it ended.
    last: Option<(CheckRound, Stamp)>,
    /// What was refused once is not asked again: each attempt adds a line to a log of the node.
    denied: DeniedQueries,
    /// The inputs of the present answers besides the simulations; `None`: they must be derived again.
    derived_from: Option<LiveInputs>,
    /// How many rounds in a row had a simulation that failed.
    failed_rounds: u8,
}

#[derive(Debug, Default)]
struct DeniedQueries {
    lists: bool,
    simulations: bool,
    /// The nodes that refused a simulation while another one ran them.
    helpers: Vec<NodeName>,
}

/// What the simulations depend on.
#[derive(Debug, PartialEq, Eq)]
struct RoundBasis {
    cib: Option<CibVersion>,
    /// The arguments of the preview program for the loss of each node.
    losses: BTreeMap<NodeName, Vec<String>>,
}

#[derive(Debug, PartialEq, Eq)]
struct LiveInputs {
    reasons: Vec<AnswerReason>,
    configuration: Option<Arc<Configuration>>,
    inspection: Arc<Inspection>,
}

/// The queries for one state of the cluster. A node gets one of each kind at a time.
#[derive(Debug)]
struct CheckRound {
    basis: RoundBasis,
    began: Stamp,
    has_readers: bool,
    /// The latest status in which nodes and resources are as they were simulated.
    status: Arc<PacemakerStatus>,
    waiting_lists: Vec<FencePair>,
    running_lists: BTreeMap<RunId, FencePair>,
    /// The lists that are asked only if the first ones leave a doubt.
    further_lists: Vec<FencePair>,
    waiting_losses: Vec<NodeName>,
    running_losses: BTreeMap<RunId, RunningLoss>,
    simulations: BTreeMap<NodeName, PreviewOutput>,
    unusable_tool: Option<UnusableTool>,
}

/// The simulation of the loss of one node.
#[derive(Debug)]
struct RunningLoss {
    lost: NodeName,
    on: NodeName,
    /// Whether it runs on another node than the best one.
    is_on_helper: bool,
}

impl RoundBasis {
    fn of(context: &SessionContext) -> Self {
        let situation = context.situation();
        let with_arguments = |node: NodeName| {
            let arguments = whatif::loss_arguments(situation, &node);
            (node, arguments)
        };
        Self { cib: context.cib(), losses: whatif::machines(situation).into_iter().map(with_arguments).collect() }
    }

    /// Whether a version of the CIB has the configuration that was simulated.
    fn has_configuration(&self, cib: Option<CibVersion>) -> bool {
        self.cib.map(CibVersion::epochs) == cib.map(CibVersion::epochs)
    }

    /// Whether the same devices would be listed.
    fn has_same_fencers(&self, other: &Self) -> bool {
        self.has_configuration(other.cib) && self.losses.keys().eq(other.losses.keys())
    }
}

impl CheckRound {
    fn start_queries(&mut self, denied: &DeniedQueries, context: &mut SessionContext) {
        if self.waiting_lists.is_empty() && self.running_lists.is_empty() {
            self.waiting_lists = core::mem::take(&mut self.further_lists);
            let readiness = context.cluster.readiness();
            self.waiting_lists.retain(|pair| !denied.lists && !readiness.is_list_known(pair));
        }
        for pair in core::mem::take(&mut self.waiting_lists) {
            if !self.has_readers && self.running_lists.values().any(|running| running.user == pair.user) {
                self.waiting_lists.push(pair);
            } else if let Some(key) = context.situation().key_of(&pair.user) {
                let job = NodeJob::Ask(native::fence_devices(&pair.target));
                self.running_lists.insert(context.run_query(key, job, LIST_TIMEOUT), pair);
            } else {
                context.cluster.observe_answer(QueryAnswer::FenceDevices(pair, None));
            }
        }
        while let Some((key, on)) = self.free_node(denied, context)
            && let Some(lost) = self.waiting_losses.pop()
        {
            let mut arguments = self.basis.losses.get(&lost).cloned().unwrap_or_default();
            if self.has_readers {
                arguments.insert(0, "brief".to_owned());
            }
            let is_on_helper = whatif::command_node(context.situation()).is_some_and(|(best, _)| best != key);
            self.running_losses.insert(context.run_preview(key, arguments), RunningLoss { lost, on, is_on_helper });
        }
    }

    /// A node for the next simulation that runs none. Beside the best one, only those count whose CIB is known to be the same.
    fn free_node(&self, denied: &DeniedQueries, context: &SessionContext) -> Option<(NodeKey, NodeName)> {
        let busy: Vec<&NodeName> = self.running_losses.values().map(|running| &running.on).collect();
        let has_same_cib = |key: &NodeKey| {
            let header = context.cluster.views().get(key).and_then(|view| view.cib.as_ref());
            header.map(|header| header.value.version) == context.cib()
        };
        let situation = context.situation();
        let mut excluded = situation.wrong_schedulers(core::slice::from_ref(self.waiting_losses.last()?));
        excluded.extend(&denied.helpers);
        // A recorded state has only one node, which is this host and serves no cluster.
        if busy.is_empty() || (context.cluster.is_recorded() && busy.len() < RECORDED_AT_ONCE) {
            return situation.command_node(&excluded).or_else(|| whatif::command_node(situation));
        }
        excluded.extend(busy);
        situation.command_node(&excluded).filter(|(key, _)| has_same_cib(key))
    }

    fn open_queries(&self) -> usize {
        let lists = self.waiting_lists.len() + self.running_lists.len() + self.further_lists.len();
        lists + self.waiting_losses.len() + self.running_losses.len()
    }

    fn time_out(&mut self, limit: Duration) {
        let why = Text::from(format!("timed out: no answer within {} s", limit.as_secs()));
        let running = core::mem::take(&mut self.running_losses).into_values().map(|running| running.lost);
        for node in running.chain(self.waiting_losses.drain(..)) {
            self.simulations.insert(node, PreviewOutput { failed: Some(why.clone()), ..PreviewOutput::default() });
        }
        self.waiting_lists.clear();
        self.running_lists.clear();
        self.further_lists.clear();
    }

    /// Whether nodes and resources are still as they were simulated.
    fn applies_to(&mut self, status: &Arc<PacemakerStatus>) -> bool {
        let states = |status: &PacemakerStatus| -> Vec<(NodeName, NodeState)> {
            status.members.iter().map(|member| (member.name.clone(), member.state())).collect()
        };
        let applies = Arc::ptr_eq(&self.status, status)
            || (states(&self.status) == states(status)
                && placements_of(&self.status.resources) == placements_of(&status.resources));
        if applies {
            self.status = Arc::clone(status);
        }
        applies
    }
}

impl FailoverCheck {
    /// A sequence or a gate would take a simulation that has timed out for a gap, so it gets its answer a moment later.
    fn tries_again(&self, context: &SessionContext) -> bool {
        context.wanted.is_failover_awaited && (1..=MOST_FAILED_PREVIEWS).contains(&self.failed_rounds)
    }

    fn is_due(&self, context: &SessionContext) -> bool {
        let Some((round, ended)) = &self.last else {
            return context.wanted.is_failover_awaited || !context.defers_checks();
        };
        let age = context.now.since(*ended);
        let is_pending = context.cluster.readiness().failovers == Failovers::Pending;
        let pause = ended.since(round.began) * if is_pending { PENDING_PAUSE_FACTOR } else { PAUSE_FACTOR };
        // A command with one answer ends as soon as nothing is checked.
        let is_awaited = context.wanted.is_failover_awaited || (is_pending && !context.is_watching());
        let is_pausing = !is_awaited && age < pause;
        if context.budget.gives_way(context.now) || is_pausing {
            return false;
        }
        if self.tries_again(context) {
            return age >= SHORT_RETRY;
        }
        let is_in_doubt = self.failed_rounds > 0 || round.basis.losses.keys().any(|node| is_unfenceable(context, node));
        age >= if is_in_doubt { RETRY } else { REPEAT } || round.basis != RoundBasis::of(context)
    }

    fn start_what_is_due(&mut self, context: &mut SessionContext) {
        if self.running.is_none() && self.is_due(context) {
            self.running = self.new_round(context);
        }
        if let Some(round) = &mut self.running {
            round.start_queries(&self.denied, context);
        }
    }

    fn new_round(&self, context: &SessionContext) -> Option<CheckRound> {
        let basis = RoundBasis::of(context);
        let are_lists_current = self
            .last
            .as_ref()
            .is_some_and(|(round, ended)| round.basis.has_same_fencers(&basis) && context.now.since(*ended) < REPEAT);
        let nodes = || basis.losses.keys();
        // A fencer that has just started lists nothing yet.
        let targets =
            nodes().filter(|target| !self.denied.lists && (!are_lists_current || is_unfenceable(context, target)));
        let users = whatif::members(context.situation());
        let pairs = targets.flat_map(|target| {
            users
                .iter()
                .filter(move |user| *user != target)
                .map(|user| FencePair { user: user.clone(), target: target.clone() })
        });
        let simulates = context.check_scope == CheckScope::Failover && !self.denied.simulations;
        // Each node asks about the one before it, so that each fencer answers once.
        let next_user = |target: &NodeName| users.iter().filter(|user| *user > target).min().or(users.iter().min());
        let is_first = |pair: &FencePair| next_user(&pair.target) == Some(&pair.user);
        let (waiting_lists, further_lists) = pairs.partition(|pair| !self.has_readers || is_first(pair));
        let waiting_losses = nodes().rev().filter(|_| simulates).cloned().collect();
        Some(CheckRound {
            began: context.now,
            has_readers: self.has_readers,
            status: context.cluster.state().status.clone()?,
            waiting_lists,
            running_lists: BTreeMap::new(),
            further_lists,
            waiting_losses,
            running_losses: BTreeMap::new(),
            simulations: BTreeMap::new(),
            unusable_tool: None,
            basis,
        })
    }

    /// The answers; `None`: they are as before.
    fn new_answers(&mut self, context: &SessionContext) -> Option<Failovers> {
        if context.check_scope != CheckScope::Failover {
            return None;
        }
        if self.denied.simulations {
            let rules = Fix::from(shell!["sudoers", "--preview"]);
            return Some(Failovers::Unchecked(Text::from(format!("{NOT_PERMITTED}: see {rules}"))));
        }
        let (situation, status) = (context.situation(), context.cluster.state().status.as_ref());
        let tries_again = self.tries_again(context);
        let round = self.last.as_mut().map(|(round, _)| round).filter(|_| !tries_again);
        let is_current = situation.is_fresh() && !context.cluster.awaits_lost_node(context.now);
        let round = round.filter(|round| is_current && round.basis.has_configuration(context.cib()));
        // The simulations were told whether the other nodes keep their quorum.
        let round = round.filter(|round| round.basis.losses == RoundBasis::of(context).losses);
        let Some(round) = round.zip(status).and_then(|(round, status)| round.applies_to(status).then_some(round))
        else {
            self.derived_from = None;
            return Some(Failovers::Pending);
        };
        let inputs = LiveInputs {
            reasons: round.simulations.keys().flat_map(|node| whatif::live_reasons(situation, node)).collect(),
            configuration: context.cluster.readiness().configuration.clone(),
            inspection: Arc::clone(&context.cluster.readiness().inspection),
        };
        if self.derived_from.as_ref() == Some(&inputs) {
            return None;
        }
        self.derived_from = Some(inputs);
        Some(derive(situation, &round.simulations))
    }
}

fn is_unfenceable(context: &SessionContext, node: &NodeName) -> bool {
    context.cluster.fenceability(node, &[]).device_obstacle().is_some()
}

fn derive(situation: Situation<'_>, simulations: &BTreeMap<NodeName, PreviewOutput>) -> Failovers {
    let of_node = |(node, output): (&NodeName, _)| (node.clone(), whatif::takeovers(situation, node, output));
    Failovers::Checked(simulations.iter().map(of_node).collect())
}

impl NodeQuery for FailoverCheck {
    fn poll(&mut self, context: &mut SessionContext) -> ModelChange {
        if matches!(context.check_scope, CheckScope::Nothing | CheckScope::Equipment) {
            return ModelChange::None;
        }
        let situation = context.situation();
        let has_no_node = whatif::command_node(situation).is_none() && !situation.is_delayed();
        // The parameters of a database, which arrive with the CIB, can change what is simulated.
        if !context.cluster.databases().sets.is_empty() {
            let is_outdated = |round: &CheckRound| round.basis.losses != RoundBasis::of(context).losses;
            self.running.take_if(|round| is_outdated(round));
            self.last.take_if(|(round, _)| situation.is_cluster_idle() && is_outdated(round));
        }
        let can_ask = situation.is_cluster_idle() && !has_no_node;
        self.running.take_if(|_| !can_ask);
        if can_ask {
            self.start_what_is_due(context);
        }
        if let Some(round) = self.running.take_if(|round| round.open_queries() == 0) {
            context.cluster.observe_answer(QueryAnswer::UnusableTool(round.unusable_tool.clone()));
            let has_failed = round.simulations.values().any(|output| output.failed.is_some());
            self.failed_rounds = if has_failed { self.failed_rounds.saturating_add(1) } else { 0 };
            (self.last, self.derived_from) = (Some((round, context.now)), None);
        }
        let Some(failovers) = self.new_answers(context) else { return ModelChange::None };
        let change = ModelChange::when(failovers != context.cluster.readiness().failovers);
        let is_outdated = failovers == Failovers::Pending;
        context.cluster.observe_answer(QueryAnswer::Failovers(failovers));
        if can_ask && is_outdated && self.running.is_none() {
            self.start_what_is_due(context);
        }
        change
    }

    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) -> ModelChange {
        let Some(round) = &mut self.running else { return ModelChange::None };
        if let Some(pair) = round.running_lists.remove(&run) {
            let devices = ended.exit.success().then(|| read_fence_devices(&ended.stdout));
            self.denied.lists |= devices.is_none() && is_denied(&ended.stderr);
            context.cluster.observe_answer(QueryAnswer::FenceDevices(pair, devices));
            round.waiting_lists.retain(|_| !self.denied.lists);
            return ModelChange::Changed;
        }
        let Some(RunningLoss { lost: node, on, is_on_helper }) = round.running_losses.remove(&run) else {
            return ModelChange::None;
        };
        let PreviewReading { output, unusable, .. } = ended.preview_reading();
        let is_refused = output.failed.as_ref().is_some_and(|why| is_denied(why.as_bytes()));
        if is_refused && is_on_helper {
            self.denied.helpers.push(on);
            round.waiting_losses.extend((!self.denied.simulations).then_some(node));
            return ModelChange::Changed;
        }
        if let Some(tool) = unusable.filter(|_| !is_refused) {
            let version = tool.version.or_else(|| context.cluster.version_on(&on, "pacemaker").cloned());
            round.unusable_tool = Some(UnusableTool { version, ..tool });
        }
        self.denied.simulations |= is_refused;
        round.waiting_losses.retain(|_| !self.denied.simulations);
        round.simulations.insert(node, output);
        ModelChange::Changed
    }

    fn is_checking(&self) -> bool {
        self.running.is_some()
    }
}

impl Session {
    /// Lets the session check this by itself from now on.
    pub fn check(&mut self, scope: CheckScope) -> Vec<Effect> {
        self.context.check_scope = scope;
        let cluster = &self.context.cluster;
        // An earlier check has read a configuration that has changed since.
        if scope != CheckScope::Nothing && cluster.whole_cib().is_some() && cluster.current_cib().is_none() {
            self.context.want_cib();
        }
        self.refresh();
        self.take_effects()
    }

    /// Checks the next failover without the usual pauses, for a gate.
    pub fn await_failover(&mut self) {
        (self.context.check_scope, self.is_gate) = (CheckScope::Failover, true);
    }

    pub fn check_with_readers(&mut self) {
        self.queries.failover.has_readers = true;
    }

    /// The number of lists and simulations that the check still waits for.
    pub fn open_checks(&self) -> usize {
        self.queries.failover.running.as_ref().map_or(0, CheckRound::open_queries)
    }

    /// Ends the running round, if there is one, with the answers that it has.
    pub fn time_out_check(&mut self, limit: Duration) -> Vec<Effect> {
        if let Some(round) = &mut self.queries.failover.running {
            round.time_out(limit);
            self.refresh();
        }
        self.take_effects()
    }
}
