//! What enters a cluster besides the output of its watchers: the answers to queries, and the conditions of the watching.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::Cluster;
use crate::model::cluster::equipment::Inspection;
use crate::model::cluster::failure_details::{RecordedOperations, UnitJournal};
use crate::model::cluster::fencing::attempts::DeviceAttempt;
use crate::model::cluster::fencing::pings::PingResult;
use crate::model::cluster::findings::FindingPattern;
use crate::model::cluster::findings::placement::PlacementCause;
use crate::model::cluster::open_incident::PastIncidents;
use crate::model::cluster::own_host::OwnHost;
use crate::model::cluster::quotations::AgentLog;
use crate::model::cluster::readiness::{Configuration, Failovers, FencePair, UnusableTool};
use crate::model::cluster::tables::ClusterTables;
use crate::model::reports::connection::Contact;
use crate::model::reports::view::View;
use crate::model::tools::cib::{CibReading, CibStore, HiddenPairs};
use crate::model::tools::copies::answers::DatabaseAnswers;
use crate::model::tools::outage::stored::{ForecastQuestion, Forecasts, StoredReport};
use crate::model::tools::pacemaker::agents::{AgentFailure, AgentMetadata, AgentQuestion};
use crate::model::tools::pacemaker::quotations::LogKey;
use crate::model::tools::pacemaker::simulation::PreviewOutput;
use crate::model::tools::pacemaker::status::FailCount;
use crate::model::values::fixes::FixReader;
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::wire::{NodeKey, Stamp};

/// The result of a query, or the end of its validity. A failure is a result too.
#[derive(Debug)]
#[expect(clippy::large_enum_variant, reason = "an answer is taken at once, and never kept")]
pub enum QueryAnswer {
    /// A reading of the configuration. It counts as outdated until [`Self::CibIsCurrent`].
    Cib {
        reading: CibReading,
        configuration: Option<Arc<Configuration>>,
        fail_counts: Vec<FailCount>,
    },
    CibIsCurrent(bool),
    Agent(AgentQuestion, Result<Arc<AgentMetadata>, AgentFailure>),
    InstalledAgents(Result<Arc<[Text]>, AgentFailure>),
    Inspection(Arc<Inspection>),
    Tables(ClusterTables),
    /// The errors that `crm_verify` has found, or why it has not judged.
    Verify(Result<Vec<Text>, Text>),
    /// `None`: the fencer has not answered.
    FenceDevices(FencePair, Option<BTreeSet<ResourceId>>),
    FailedDeviceChecks(BTreeSet<(ResourceId, NodeName)>),
    FenceAttempts(NodeName, Vec<DeviceAttempt>),
    Failovers(Failovers),
    PlacementCauses(Vec<PlacementCause>),
    UnusableTool(Option<UnusableTool>),
    /// A complete round of questions to the databases.
    Databases {
        answers: BTreeMap<ResourceId, DatabaseAnswers>,
        asked_at: Stamp,
    },
    /// An instance has another role than it had at its answer. With a primary, all answers of its database end.
    RoleChanged {
        database: ResourceId,
        node: NodeName,
        concerns_primary: bool,
    },
    AgentLog(LogKey, AgentLog),
    Journal(LogKey, UnitJournal),
    /// Only these logs and journals are still about the present trouble.
    LogsInUse(BTreeSet<LogKey>),
    Operations(RecordedOperations),
    Pings(Vec<PingResult>),
    Stored(NodeName, StoredReport),
    Forecast(ForecastQuestion, PreviewOutput),
    /// A new stop or start of the cluster relies on no earlier report and no earlier forecast.
    NewStackPlan(Stamp),
    History(PastIncidents),
}

/// A fact about the session that watches.
#[derive(Debug)]
pub enum WatchCondition {
    /// Whether Pacemaker is working. The status of a node that only listens is some seconds behind then.
    Working(bool),
    /// The cluster counts as healthy only with all data of the connected nodes. A screen corrects itself; a printed verdict stays.
    NeedsCompleteData,
    /// Whether a command must answer now, although a finding may still be due.
    OutOfTime(bool),
    /// ssh can ask the user for a password.
    Terminal,
    /// How far local time is ahead of UTC, in seconds.
    UtcOffset(i32),
    Reader(FixReader),
    OwnHost(OwnHost),
    /// These values are never shown from now on.
    HiddenPairs(HiddenPairs),
    /// The data is one CIB of the past.
    Recorded,
    /// These findings do not count for the verdict.
    Ignored(Vec<FindingPattern>),
    /// Whether the session asks the databases by itself.
    AsksDatabases(bool),
    /// Whether a node sends only the CIB header from now on.
    HeadersOnly(NodeKey, bool),
    /// The data of a node is dropped, for this reason.
    Dismissed(NodeKey, Contact, Stamp),
    /// An earlier observer of the same nodes, whose charts go on.
    EarlierCharts(Box<Cluster>),
}

impl Cluster {
    /// Adds the result of a query. The findings change with the next [`refresh`](Self::refresh).
    pub fn observe_answer(&mut self, answer: QueryAnswer) {
        let (readiness, details) = (&mut self.readiness, &mut self.failure_details);
        match answer {
            QueryAnswer::Cib { reading, configuration, fail_counts } => {
                let whole = reading.whole().and_then(Result::ok);
                let awaited_agents = whole.into_iter().flat_map(|document| document.unfamiliar_agents()).collect();
                readiness.configuration = configuration;
                self.cib_store = CibStore { reading, awaited_agents, fail_counts, is_current: false };
                self.hide_private_parameters();
            }
            QueryAnswer::CibIsCurrent(is_current) => self.cib_store.is_current = is_current,
            // A lost connection must not uncover the secrets that an earlier answer has named.
            QueryAnswer::Agent(question, Err(AgentFailure::Unknown(_)))
                if self.agents.described.get(&question).is_some_and(Result::is_ok) => {}
            QueryAnswer::Agent(question, metadata) => {
                self.agents.described.insert(question, metadata);
                self.hide_private_parameters();
            }
            QueryAnswer::InstalledAgents(names) => self.agents.installed = Some(names),
            QueryAnswer::Inspection(inspection) => readiness.inspection = inspection,
            QueryAnswer::Tables(tables) => self.tables = tables,
            QueryAnswer::Verify(Ok(errors)) => (readiness.verify_errors, readiness.verify_failure) = (errors, None),
            QueryAnswer::Verify(Err(why)) => {
                (readiness.verify_errors, readiness.verify_failure) = (Vec::new(), Some(why));
            }
            QueryAnswer::FenceDevices(pair, Some(devices)) => drop(readiness.listed.insert(pair, devices)),
            QueryAnswer::FenceDevices(pair, None) => drop(readiness.listed.remove(&pair)),
            QueryAnswer::FailedDeviceChecks(failed) => readiness.failed_checks = failed,
            QueryAnswer::FenceAttempts(node, attempts) => drop(readiness.fence_attempts.insert(node, attempts)),
            QueryAnswer::Failovers(failovers) => readiness.failovers = failovers,
            QueryAnswer::PlacementCauses(causes) => readiness.placement_causes = causes,
            QueryAnswer::UnusableTool(tool) => readiness.unusable_tool = tool,
            QueryAnswer::Databases { answers, asked_at } => {
                (self.databases.answers, self.databases.asked_at) = (answers, Some(asked_at));
            }
            QueryAnswer::RoleChanged { database, node, concerns_primary } => {
                if let Some(answers) = self.databases.answers.get_mut(&database) {
                    answers.by_node.retain(|other, _| *other != node && !concerns_primary);
                }
            }
            // A failure that repeats gets its node fenced while its log is read again. What was read before then stays.
            QueryAnswer::AgentLog(key, log) => match details.logs.get_mut(&key) {
                Some(known) if log.failure.is_some() => known.failure = log.failure,
                _ => drop(details.logs.insert(key, log)),
            },
            QueryAnswer::Journal(key, journal) => {
                let known = details.journals.remove(&key).unwrap_or(UnitJournal::Empty);
                details.journals.insert(key, known.followed_by(journal));
            }
            QueryAnswer::LogsInUse(keys) => {
                details.logs.retain(|key, _| keys.contains(key));
                details.journals.retain(|key, _| keys.contains(key));
            }
            QueryAnswer::Operations(operations) => details.operations = operations,
            QueryAnswer::Pings(pings) => details.pings = pings,
            QueryAnswer::Stored(node, report) => drop(self.stored.insert(node, report)),
            QueryAnswer::Forecast(question, output) => self.forecasts.add(question, output),
            QueryAnswer::NewStackPlan(at) => (self.forecasts, self.stored) = (Forecasts::new(at), BTreeMap::new()),
            QueryAnswer::History(past) => self.past = Some(Arc::new(past.completed_by(self.past.as_deref()))),
        }
    }

    /// Releases the configuration for display, if all awaited agents have answered.
    fn hide_private_parameters(&mut self) {
        let store = &mut self.cib_store;
        if let CibReading::Whole(document) = &mut store.reading
            && !store.awaited_agents.is_empty()
            && store.awaited_agents.iter().all(|agent| self.agents.metadata(agent).is_some())
        {
            Arc::make_mut(document).hide_private_parameters(&self.agents);
            store.awaited_agents.clear();
        }
    }

    pub fn observe_condition(&mut self, condition: WatchCondition) {
        match condition {
            WatchCondition::Working(is_working) => self.is_working = is_working,
            WatchCondition::NeedsCompleteData => self.needs_complete_data = true,
            WatchCondition::OutOfTime(is_out_of_time) => self.is_out_of_time = is_out_of_time,
            WatchCondition::Terminal => self.has_terminal = true,
            WatchCondition::UtcOffset(seconds) => self.audience.utc_offset_s = seconds,
            WatchCondition::Reader(reader) => {
                if core::mem::discriminant(&self.audience.reader) != core::mem::discriminant(&reader) {
                    self.audience.reader = reader;
                    self.address_findings();
                }
            }
            WatchCondition::OwnHost(host) => self.own_host = host,
            WatchCondition::HiddenPairs(pairs) => self.hidden_pairs.extend(&pairs),
            WatchCondition::Recorded => self.is_recorded = true,
            WatchCondition::Ignored(patterns) => self.ignored.extend(patterns),
            WatchCondition::AsksDatabases(are_asked) => self.databases.are_asked = are_asked,
            WatchCondition::HeadersOnly(key, headers_only) => {
                if let Some(view) = self.views.get_mut(&key) {
                    view.set_headers_only(headers_only);
                    self.facts.remove(&key);
                }
            }
            WatchCondition::Dismissed(key, contact, at) => {
                self.facts.remove(&key);
                self.views.insert(key, View::new(contact, at));
            }
            WatchCondition::EarlierCharts(earlier) => {
                self.meters = earlier.meters;
                self.resync_rates = earlier.resync_rates;
                for (key, old) in earlier.views {
                    if let Some(view) = self.views.get_mut(&key) {
                        (view.latency_trail, view.latency_times) = (old.latency_trail, old.latency_times);
                    }
                }
            }
        }
    }
}
