//! Reads what the status omits about failures and fencings. A cluster without any gets no command.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::cib::TIMEOUT;
use super::{CheckScope, ModelChange, NodeQuery};
use crate::forecast::whatif;
use crate::model::cluster::failure_details::UnitJournal;
use crate::model::cluster::open_incident::PastIncident;
use crate::model::cluster::quotations::AgentLog;
use crate::model::tools::assets::{Asset, AssetKind};
use crate::model::tools::chain::ProgramLog;
use crate::model::tools::pacemaker::quotations::{AgentSubject, LogKey};
use crate::model::{
    Cluster, ConnectionErrorKind, Failure, Feed, NodeName, PacemakerStatus, QueryAnswer, ResourceId, Rule, Text,
};
use crate::observe::{agent_log_argv, journal_argv, read_agent_log, read_journal, read_recorded_operations};
use crate::session::context::SessionContext;
use crate::session::effect::NodeJob;
use crate::session::runs::CommandResult;
use crate::wire::{Argv, Exit, RunId, Stamp};

/// The least time between two readings for one resource, which can fail many times a second.
const PAUSE: Duration = Duration::from_secs(5);

/// When a reading that has failed is repeated.
const RETRY: Duration = Duration::from_mins(1);

/// The exit code of a command that `timeout` has ended.
const TIMED_OUT: u8 = 124;

/// Further logs are not read, so that the other queries keep their channels.
const MOST_LOGS: usize = 8;

/// How often the lines of an operation that hangs, and those of a Pacemaker that has ended, are read, in seconds.
const REREAD_S: u64 = 30;

/// How often the log of a copy that does not follow is read, and how far back, in seconds.
const COPY_REREAD_S: u64 = 300;
const COPY_TROUBLE_S: u64 = 86_400;

#[derive(Debug, Default)]
pub(super) struct FailureQuery {
    logs: BTreeMap<LogKey, LogRequest>,
    /// What the operations were last read for.
    gaps: StatusGaps,
    operations_run: Option<RunId>,
    /// When they are read again after a failure.
    retry_at: Option<Stamp>,
}

/// A log that a finding quotes.
#[derive(Debug, PartialEq, Eq)]
struct WantedLog {
    key: LogKey,
    /// The time of the event. The log is read again when that changes.
    occasion: u64,
    /// It grows while an operation hangs.
    round: u64,
    source: LogSource,
}

#[derive(Debug, PartialEq, Eq)]
enum LogSource {
    /// With the command that reads its journal.
    Unit(Argv),
    Agent(Option<ProgramLog>),
}

#[derive(Debug)]
struct LogRequest {
    wanted: WantedLog,
    at: Stamp,
    run: Option<RunId>,
}

/// What only the operations in the CIB explain.
#[derive(Debug, Default, PartialEq, Eq)]
struct StatusGaps {
    probes: Vec<Failure>,
    /// The offline nodes that were fenced before this session, and may have been back since.
    fenced: Vec<NodeName>,
}

impl NodeQuery for FailureQuery {
    fn poll(&mut self, context: &mut SessionContext) -> ModelChange {
        if context.check_scope != CheckScope::Nothing && !context.defers_checks() {
            if let Some(status) = context.cluster.state().status.clone() {
                self.ask_for_operations(&status, context);
            }
            self.ask_for_logs(context);
        }
        ModelChange::None
    }

    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) -> ModelChange {
        if self.operations_run.take_if(|own| *own == run).is_some() {
            match read_recorded_operations(&ended.stdout) {
                Some(operations) => context.cluster.observe_answer(QueryAnswer::Operations(operations)),
                None => self.retry_at = Some(context.now + RETRY),
            }
            return ModelChange::Changed;
        }

        let own = self.logs.values_mut().find(|request| request.run == Some(run));
        let Some(request) = own else { return ModelChange::None };
        request.run = None;
        let key = request.wanted.key.clone();
        context.cluster.observe_answer(match &request.wanted.source {
            LogSource::Agent(_) => {
                let log = read_agent_log(&ended.stdout, &key.subject);
                let is_cut_off = !matches!(ended.exit, Exit::Code(code) if code != TIMED_OUT);
                let failure = is_cut_off.then(|| Text::from(ended.error_message()));
                QueryAnswer::AgentLog(key, AgentLog { read_at: context.now, failure, ..log })
            }
            LogSource::Unit(_) if ended.exit.success() => QueryAnswer::Journal(key, read_journal(&ended.stdout)),
            LogSource::Unit(_) => QueryAnswer::Journal(key, UnitJournal::Unread(ended.error_message().into())),
        });
        ModelChange::Changed
    }

    fn is_checking(&self) -> bool {
        self.operations_run.is_some() || self.logs.values().any(|request| request.run.is_some())
    }
}

impl FailureQuery {
    fn ask_for_operations(&mut self, status: &PacemakerStatus, context: &mut SessionContext) {
        // A user who may not read the CIB is not refused once more.
        if self.operations_run.is_some() || context.cluster.whole_cib().is_none() {
            return;
        }
        let gaps = StatusGaps::of(status, &context.cluster);
        let is_retry = self.retry_at.take_if(|at| context.now >= *at).is_some();
        if (gaps != self.gaps || is_retry) && gaps != StatusGaps::default() {
            let Some((node, _)) = whatif::command_node(context.situation()) else { return };
            self.operations_run = Some(context.run_query(node, NodeJob::WholeCib, TIMEOUT));
        }
        self.gaps = gaps;
    }

    fn ask_for_logs(&mut self, context: &mut SessionContext) {
        if context.cluster.is_recorded() {
            return;
        }
        let now = context.now;
        let status = context.cluster.state().status.as_deref();
        let mut wanted = status.map_or_default(|status| wanted_logs(status, &context.cluster, now));
        for past in context.cluster.open_incident(now).map_or_default(PastIncident::first_failures) {
            let log = log_of(&past.failure, &context.cluster);
            wanted.extend(log.filter(|log| wanted.iter().all(|known| known.key != log.key)));
        }
        wanted.extend(logs_of_ended_daemons(&context.cluster, now).take(MOST_LOGS.saturating_sub(wanted.len())));
        self.logs.retain(|key, request| {
            let new = wanted.iter().find(|new| new.key == *key);
            let has_failed = context.cluster.failure_details().logs.get(key).is_some_and(|log| log.failure.is_some());
            let is_current = match new {
                _ if has_failed && now.since(request.at) >= RETRY => false,
                Some(new) if new.occasion == request.wanted.occasion => *new == request.wanted,
                _ => now.since(request.at) < PAUSE,
            };
            is_current || request.run.is_some()
        });
        // The lines of an operation that hangs stay while they are read again.
        context.cluster.observe_answer(QueryAnswer::LogsInUse(wanted.iter().map(|new| new.key.clone()).collect()));

        for wanted in wanted {
            if !self.logs.contains_key(&wanted.key)
                && let Some(node) = context.situation().key_of(&wanted.key.node)
            {
                let command = match &wanted.source {
                    LogSource::Unit(command) => command.clone(),
                    LogSource::Agent(own_log) => agent_log_argv(&wanted.key.subject, wanted.occasion, own_log.as_ref()),
                };
                let run = Some(context.run_query(node, NodeJob::Ask(command), TIMEOUT));
                self.logs.insert(wanted.key.clone(), LogRequest { wanted, at: now, run });
            }
        }
    }
}

/// The most telling first. Of two with one key, the first counts.
fn wanted_logs(status: &PacemakerStatus, cluster: &Cluster, now: Stamp) -> Vec<WantedLog> {
    let plain = |key: LogKey, occasion: u64| WantedLog { key, occasion, round: 0, source: LogSource::Agent(None) };
    let mut wanted = Vec::new();
    for event in status.members.iter().filter_map(|member| cluster.standing_fence_failure(&member.name)) {
        let key = |node: &NodeName| LogKey { subject: AgentSubject::Fencing(event.target.clone()), node: node.clone() };
        wanted.extend(event.delegate.iter().map(|node| plain(key(node), event.completed_epoch.unwrap_or(0))));
    }
    let mut failed_keys = BTreeSet::new();
    let of_failures = status.failures.iter().filter_map(|failure| log_of(failure, cluster));
    let mut of_failures: Vec<_> =
        of_failures.filter(|log| failed_keys.insert(log.key.clone())).take(MOST_LOGS).collect();
    // A node on which the resource runs shows what a good start writes.
    let of_good_runs: Vec<_> = of_failures.iter().filter_map(|failed| log_of_good_run(failed, status)).collect();
    for slow in cluster.findings().iter().filter(|problem| problem.rule == Rule::OperationSlow) {
        let parts =
            status.primitives().filter(|part| slow.subject.resource() == Some(&part.id) && part.role.is_moving());
        for key in parts.filter_map(|part| Some(LogKey::of_resource(&part.id, part.on.first()?))) {
            let round = now.secs() / REREAD_S;
            match of_failures.iter_mut().find(|failed| failed.key == key) {
                Some(failed) => failed.round = round,
                None => wanted.push(WantedLog { round, ..plain(key, round * REREAD_S) }),
            }
        }
    }
    wanted.extend(of_failures);
    for set in &cluster.databases().sets {
        for copy in set.bad_copies() {
            let source = LogSource::Agent(program_log(&set.name, cluster));
            let round = now.secs() / COPY_REREAD_S;
            let occasion = (round * COPY_REREAD_S).saturating_sub(COPY_TROUBLE_S);
            wanted.push(WantedLog { key: LogKey::of_resource(&set.name, &copy.node), occasion, round, source });
        }
    }
    for event in status.members.iter().filter_map(|member| cluster.fencing_to_explain(&member.name, now)) {
        // The DC has asked for it, unless it was the victim itself.
        for node in event.origin.iter().chain([&event.target]).filter(|_| event.requester().is_none()) {
            let key = LogKey { subject: AgentSubject::Victim(event.target.clone()), node: node.clone() };
            wanted.push(plain(key, event.completed_epoch.unwrap_or(0)));
        }
    }
    wanted.extend(of_good_runs);
    let mut keys = BTreeSet::new();
    wanted.into_iter().filter(|log| keys.insert(log.key.clone())).take(MOST_LOGS).collect()
}

/// They are read again, because the last daemon can still be stopping.
fn logs_of_ended_daemons(cluster: &Cluster, now: Stamp) -> impl Iterator<Item = WantedLog> {
    let views = cluster.views().values().filter(move |view| view.is_fresh(Feed::Pacemaker, now));
    let stopped = views.filter(|view| view.no_status() == Some(ConnectionErrorKind::NotRunning));
    let round = now.secs() / REREAD_S;
    stopped.filter_map(|view| view.name()).map(move |node| WantedLog {
        key: LogKey::of_daemons(node),
        occasion: round * REREAD_S,
        round,
        source: LogSource::Agent(None),
    })
}

fn program_log(id: &ResourceId, cluster: &Cluster) -> Option<ProgramLog> {
    cluster
        .readiness()
        .inspection
        .chains
        .program_logs
        .iter()
        .find(|log| log.primitive.as_str() == id.without_instance())
        .cloned()
}

fn log_of(failure: &Failure, cluster: &Cluster) -> Option<WantedLog> {
    let source = match unit_of(failure, cluster) {
        Some(unit) => LogSource::Unit(journal_argv(&unit.name, failure)?),
        None => LogSource::Agent(program_log(&failure.resource, cluster)),
    };
    Some(WantedLog { key: cluster.log_key(failure), occasion: *failure.period()?.start(), round: 0, source })
}

fn log_of_good_run(failed: &WantedLog, status: &PacemakerStatus) -> Option<WantedLog> {
    let (AgentSubject::Resource(id), LogSource::Agent(_)) = (&failed.key.subject, &failed.source) else { return None };
    let running = status.primitives().filter(|part| part.id == *id && !part.has_failed() && !part.role.is_moving());
    let node = running.flat_map(|part| &part.on).find(|node| **node != failed.key.node)?;
    Some(WantedLog {
        key: LogKey::of_resource(id, node),
        occasion: failed.occasion,
        round: 0,
        source: LogSource::Agent(None),
    })
}

impl StatusGaps {
    fn of(status: &PacemakerStatus, cluster: &Cluster) -> Self {
        let gone = status.members.iter().filter(|member| member.state().is_gone());
        let fencings = gone.filter_map(|member| cluster.standing_fencing(&member.name));
        let earlier = fencings.filter(|event| cluster.time_of_fencing(event) < cluster.first_status());
        Self { probes: status.failed_probes.clone(), fenced: earlier.map(|event| event.target.clone()).collect() }
    }
}

fn unit_of(failure: &Failure, cluster: &Cluster) -> Option<Asset> {
    let mut parts = cluster.state().status.iter().flat_map(|status| status.primitives());
    let agent = match parts.find(|part| failure.is_of(&part.id)) {
        Some(part) => part.agent.to_string(),
        None => cluster.last_known_cib()?.configuration().find(&failure.resource)?.agent_name(),
    };
    Asset::of_agent(&agent).filter(|agent| agent.kind == AssetKind::Unit)
}
