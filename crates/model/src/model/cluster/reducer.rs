//! The reducer: it combines observations to one cluster.
//!
//! A cluster changes only by `observe`, `observe_answer`, `observe_condition` and `refresh`.

mod answers;
pub(in crate::model) mod contradictions;
pub(in crate::model) mod inputs;
mod logging;
mod losses;

use core::time::Duration;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use super::copies::sets::Databases;
use super::drbd::agents::VolumeAgents;
use super::findings::{Finding, FindingKey, FindingOutline, FindingPattern, Rule, Topic};
use crate::model::cluster::event_log::events::EventLog;
use crate::model::cluster::event_log::gaps::DataGaps;
use crate::model::cluster::event_log::memberships::Memberships;
use crate::model::cluster::failure_details::FailureDetails;
use crate::model::cluster::fencing::reset::{SurvivedFencing, SurvivedFencings};
use crate::model::cluster::findings;
use crate::model::cluster::own_host::OwnHost;
use crate::model::cluster::planned_work::PlannedWork;
use crate::model::cluster::readiness::Readiness;
use crate::model::cluster::tables::ClusterTables;
use crate::model::reports::cluster_identity::cluster_name;
use crate::model::reports::connection::{ConnectionErrorKind, Contact, Feed, Freshness};
use crate::model::reports::facts::{Fact, FactKey, PerNodeView, Reported, facts_of, per_node};
use crate::model::reports::facts::{FactsByNode, differing, side_by_side};
use crate::model::reports::observation::{Observation, Observed};
use crate::model::reports::peer_names::{PeerNames, learn_drbd_ids};
use crate::model::reports::view::View;
use crate::model::state::ClusterState;
use crate::model::state::lost_primaries::LostPrimaries;
use crate::model::state::replicas::ReplicaSet;
use crate::model::state::replication_history::ReplicationHistory;
use crate::model::state::traffic::Traffic;
use crate::model::state::traffic::{Meters, ResyncRates};
use crate::model::tools::cib::CibStore;
use crate::model::tools::outage::downtime::TimeRange;
use crate::model::tools::outage::planned_stop::{Audience, PlannedStop};
use crate::model::tools::outage::stored::{Forecasts, StoredReport};
use crate::model::tools::pacemaker::agents::Agents;
use crate::model::tools::pacemaker::status::Dc;
use crate::model::tools::pacemaker::status::PacemakerStatus;
use crate::model::values::claim::Verdict;
use crate::model::values::ids::{DrbdName, NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::wire::{NodeKey, Stamp};

/// How long a difference between nodes must last to count as a disagreement: an update takes a moment. Until then the data of
/// a node that was lost is no longer live.
const PROPAGATION: Duration = Freshness::LATE;

type NodeFacts = Arc<BTreeMap<FactKey, Fact>>;

/// Which of the facts of the nodes count. While this and those facts stay the same, so does all that follows from them.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
struct FactSources {
    /// For each node and feed.
    freshness: Vec<Freshness>,
    are_past: Vec<bool>,
    source: Option<NodeKey>,
    /// The nodes of the partition that is shown.
    shown: Option<Vec<NodeKey>>,
}

/// All data of one cluster.
#[derive(Debug, Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "facts that are independent of each other")]
pub struct Cluster {
    views: BTreeMap<NodeKey, View>,
    facts: BTreeMap<NodeKey, NodeFacts>,
    fact_sources: FactSources,
    current_facts: BTreeMap<FactKey, Reported>,
    differing: BTreeMap<FactKey, Stamp>,
    is_working: bool,
    since: BTreeMap<FindingKey, Stamp>,
    due: Vec<Stamp>,
    state: ClusterState,
    volume_agents: VolumeAgents,
    progress: ReplicationHistory,
    loss_reports: losses::LossReports,
    lost_primaries: LostPrimaries,
    meters: Meters,
    resync_rates: ResyncRates,
    /// When the first Pacemaker status arrived.
    first_status: Option<Stamp>,
    findings: Vec<Finding>,
    outline: FindingOutline,
    unknown: Vec<(FindingKey, Text)>,
    /// The latest DC changes, oldest first.
    dc_changes: VecDeque<(Stamp, NodeName)>,
    /// The last known DC, and the one before the last of these changes.
    dc: Option<NodeName>,
    dc_before: Option<NodeName>,
    /// When a short DC change that was reverted was last ignored.
    dc_returned: Option<Stamp>,
    log: EventLog,
    memberships: Memberships,
    gaps: DataGaps,
    /// The last status whose events the log has.
    logged_status: Option<Arc<PacemakerStatus>>,
    /// The start of a gap whose events the log still lacks.
    unlogged_since: Option<Stamp>,
    /// For each clone, the stopped instances that the status lists although no node may run them.
    surplus_instances: BTreeMap<ResourceId, Vec<usize>>,
    readiness: Readiness,
    survived_fencings: SurvivedFencings,
    ignored: Vec<FindingPattern>,
    planned_stop: Option<PlannedStop>,
    planned_work: PlannedWork,
    /// The services that are down only for a moment, as far as is known yet.
    moving: Vec<ResourceId>,
    audience: Audience,
    is_recorded: bool,
    needs_complete_data: bool,
    is_out_of_time: bool,
    stored: BTreeMap<NodeName, StoredReport>,
    forecasts: Forecasts,
    cib_store: CibStore,
    agents: Agents,
    has_terminal: bool,
    own_host: OwnHost,
    hidden_pairs: crate::model::tools::cib::HiddenPairs,
    databases: Databases,
    tables: ClusterTables,
    failure_details: FailureDetails,
    past: Option<Arc<crate::model::cluster::open_incident::PastIncidents>>,
}

impl Cluster {
    /// A cluster with nodes at these addresses.
    pub fn new(nodes: impl IntoIterator<Item = NodeKey>, at: Stamp) -> Self {
        let mut cluster = Self::default();
        for key in nodes {
            cluster.add(key, at);
        }
        cluster
    }

    /// Adds a node to monitor.
    fn add(&mut self, key: NodeKey, at: Stamp) {
        self.views.entry(key).or_insert_with(|| View::new(Contact::Connecting, at));
    }

    /// The data of each node.
    pub fn views(&self) -> &BTreeMap<NodeKey, View> {
        &self.views
    }

    /// The combined cluster state, as of the last [`refresh`](Self::refresh).
    pub fn state(&self) -> &ClusterState {
        &self.state
    }

    pub fn volume_agents(&self) -> &VolumeAgents {
        &self.volume_agents
    }

    /// What is known about the next failover.
    pub fn readiness(&self) -> &Readiness {
        &self.readiness
    }

    /// The traffic of a DRBD volume on a node, oldest first: a point every 2 s for the last 2 minutes.
    pub fn traffic(&self, node: &NodeName, name: &DrbdName, volume: u32) -> &[Traffic] {
        self.meters.trail(node, name, volume)
    }

    /// The rates of a running resync in KiB/s, oldest first: a point every 2 s.
    pub fn resync_rates(&self, name: &DrbdName, target: &NodeName) -> &[u64] {
        self.resync_rates.trail(name, target)
    }

    /// When the first Pacemaker status arrived; `None`: not yet. The state before is unknown.
    pub fn first_status(&self) -> Option<Stamp> {
        self.first_status
    }

    /// The findings, worst first; ignored ones last.
    pub fn findings(&self) -> &[Finding] {
        &self.findings
    }

    /// The findings by their causes.
    pub fn outline(&self) -> &FindingOutline {
        &self.outline
    }

    /// The findings in the order of the outline: each cause before what follows from it.
    pub fn findings_by_cause(&self) -> impl Iterator<Item = &Finding> {
        self.outline.groups.iter().flat_map(findings::FindingGroup::positions).filter_map(|at| self.findings.get(at))
    }

    pub fn finding(&self, key: &FindingKey) -> Option<&Finding> {
        self.findings.iter().find(|finding| finding.key == *key)
    }

    /// What stands against the return of a node after a reboot, ignored or not.
    pub fn boot_findings<'a>(&'a self, node: &'a NodeName) -> impl Iterator<Item = &'a Finding> {
        self.findings.iter().filter(move |problem| problem.rule.shows_at_boot() && problem.subject.host() == Some(node))
    }

    pub fn has_finding(&self, rule: Rule) -> bool {
        self.findings.iter().any(|problem| problem.rule == rule)
    }

    pub fn findings_about(&self, is_wanted: impl Fn(&Topic) -> bool) -> Vec<&Finding> {
        self.findings.iter().filter(|finding| is_wanted(&finding.subject)).collect()
    }

    /// Whether this is one CIB of the past, without data of Corosync and DRBD.
    pub fn is_recorded(&self) -> bool {
        self.is_recorded
    }

    /// The patterns of ignored findings that match none of the current ones.
    pub fn unmatched_patterns(&self) -> impl Iterator<Item = &FindingPattern> {
        self.ignored.iter().filter(|pattern| !self.findings.iter().any(|finding| pattern.matches(&finding.key)))
    }

    /// The findings that are not ignored, worst first.
    pub fn counted_findings(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(|finding| !finding.is_ignored)
    }

    pub fn ignored_findings(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(|finding| finding.is_ignored)
    }

    /// A DRBD resource whose copies are not all connected and UpToDate, unless the finding about that is ignored.
    pub(crate) fn out_of_sync(&self) -> Option<&ReplicaSet> {
        let ignored = self.findings.iter().filter(|problem| problem.is_ignored && problem.rule != Rule::FailoverHangs);
        let accepted: Vec<_> = ignored.filter_map(|problem| problem.subject.drbd()).collect();
        self.state.replicas.iter().find(|replica| !replica.is_in_sync() && !accepted.contains(&&replica.name))
    }

    /// Whether a problem was found that is no finding yet, since it may pass, or the status is being collected.
    pub fn is_settling(&self) -> bool {
        self.since.len() > self.findings.len()
            || self.has_refuted_votes()
            || self.source().and_then(View::collected_since).is_some()
            || self.state.status.as_ref().is_some_and(|status| status.is_blank())
    }

    /// Whether a problem of this kind was found that is no finding yet.
    pub fn is_about_to_find(&self, rule: Rule) -> bool {
        let shown = self.findings.iter().filter(|problem| problem.rule == rule).count();
        self.since.keys().filter(|key| key.rule == rule).count() > shown
    }

    /// When the problems that are not shown yet, and the differences between nodes, count as findings.
    pub(super) fn findings_due(&self) -> impl Iterator<Item = Stamp> {
        let differences = self.differing.values().filter(|_| !self.state.is_partitioned());
        self.due.iter().copied().chain(differences.map(|since| *since + PROPAGATION))
    }

    /// The findings that could not be checked, with the missing data.
    pub fn unknown(&self) -> &[(FindingKey, Text)] {
        &self.unknown
    }

    /// The latest DC changes with the new DC, oldest first. The first DC is no change.
    pub(crate) fn dc_changes(&self) -> impl Iterator<Item = (Stamp, &NodeName)> {
        self.dc_changes.iter().map(|(at, name)| (*at, name))
    }

    /// The current facts, each from its best source.
    pub fn current_facts(&self) -> &BTreeMap<FactKey, Reported> {
        &self.current_facts
    }

    /// The event log.
    pub fn log(&self) -> &EventLog {
        &self.log
    }

    /// The last period in which no node reported.
    pub fn last_gap(&self) -> Option<TimeRange> {
        self.gaps.last
    }

    /// Whether the states that arrive now can be those of a gap that has just ended. They give no event and no downtime.
    pub fn is_catching_up(&self, now: Stamp) -> bool {
        self.gaps.is_catching_up(self.source(), now)
    }

    /// The positions of the instances of a clone that no node may run. The status lists one for each node.
    pub fn surplus_instances(&self, clone: &ResourceId) -> &[usize] {
        self.surplus_instances.get(clone).map_or(&[], Vec::as_slice)
    }

    /// When a node was last seen to join the cluster.
    pub(super) fn last_join(&self, node: &NodeName) -> Option<Stamp> {
        self.memberships.last_join(node)
    }

    /// Whether Pacemaker is known to run on no node: it is stopped, or not installed.
    pub fn is_without_pacemaker(&self) -> bool {
        let is_absent = |view: &View| {
            matches!(view.no_status(), Some(ConnectionErrorKind::NotRunning | ConnectionErrorKind::Missing))
        };
        let has_finding = self.has_finding(Rule::ClusterDown) || self.has_finding(Rule::WithoutPacemaker);
        // It may run on a node that hatui does not see: a member of Corosync, or a peer of DRBD.
        let views = self.views().values().filter(|view| view.is_connected() && is_absent(view)).count();
        let members = self.state().quorum.iter().map(|quorum| quorum.members.len());
        let resources =
            self.views().values().flat_map(|view| &view.drbd).flat_map(|status| status.value.resources.values());
        let peers = resources.map(|resource| resource.peers.len().max(1) + 1);
        has_finding && members.chain(peers).chain([self.views().len()]).all(|nodes| nodes <= views)
    }

    /// Whether the cluster is split. While a membership changes, the cluster state also has several partitions for a moment.
    pub fn is_split(&self) -> bool {
        self.has_finding(Rule::SplitCluster)
    }

    /// Facts that differ between the nodes for longer than an update takes, or that mean a cluster split.
    pub fn disagreements(&self, now: Stamp) -> impl Iterator<Item = (&FactKey, Stamp)> {
        self.differing
            .iter()
            .filter(move |(key, since)| key.is_membership() || now.since(**since) >= PROPAGATION)
            .map(|(key, since)| (key, *since))
    }

    /// The per-node view: the facts of all nodes, side by side.
    pub fn per_node(&self, now: Stamp) -> PerNodeView {
        // Otherwise a node that has reported since the last refresh would be missing.
        let mut facts = self.facts.clone();
        add_missing_facts(&mut facts, &self.views);
        per_node(&facts, &self.views, now)
    }

    /// The per-node view with only these facts.
    pub fn per_node_of(&self, keys: &[FactKey], now: Stamp) -> PerNodeView {
        let is_reported = |key: &&FactKey| self.facts.values().any(|facts| facts.contains_key(*key));
        side_by_side(keys.iter().filter(is_reported).collect(), &self.facts, &self.views, now)
    }

    /// The stop by hatui that the cluster is in, as of the last [`refresh`](Self::refresh).
    pub fn planned_stop(&self) -> Option<&PlannedStop> {
        self.planned_stop.as_ref()
    }

    pub(super) fn planned_work(&self) -> &PlannedWork {
        &self.planned_work
    }

    /// Adds an observation. The cluster state changes with the next [`refresh`](Self::refresh).
    pub fn observe(&mut self, observation: &Observation) {
        let view = self
            .views
            .entry(observation.node.clone())
            .or_insert_with(|| View::new(Contact::Connecting, observation.at));
        view.is_recorded = self.is_recorded;
        // Only a current status shows what ran a moment ago.
        let current = self.state.has_fresh_status();
        if let Observed::Pacemaker(next) = &observation.seen
            && !view.headers_only
        {
            let shown = self.state.status.as_deref();
            let is_collected = current && shown.is_some_and(|shown| shown.is_collected_again(next, view.name()));
            // After a gap, there is no status to compare it with.
            let is_emptied = self.first_status.is_some()
                && next.is_blank()
                && shown.is_none_or(|shown| !shown.operations.is_empty());
            let is_first_incomplete = shown.is_none() && !self.is_recorded && next.lacks_history_during_join();
            if is_collected || is_emptied || is_first_incomplete {
                view.hold_back(next, observation.at);
                return;
            }
        }
        view.observe(observation);
        if let Some(gap) = view.last_update().and_then(|at| self.gaps.note_report(at)) {
            self.log.add_gap(gap, &observation.node);
            self.unlogged_since.get_or_insert(gap.earliest);
        }
        if !matches!(observation.seen, Observed::Beat(_) | Observed::Waiting(..) | Observed::Answered(..)) {
            self.facts.remove(&observation.node);
        }
        if matches!(observation.seen, Observed::Quorum(_) | Observed::Pacemaker(_)) {
            let names = self.views.values().flat_map(View::names_by_id).map(|(id, name)| (id, name.clone())).collect();
            let by_ring: Vec<_> = self.views.values().filter_map(View::pacemaker_names).collect();
            for (key, view) in &mut self.views {
                if view.name_members(&by_ring, &names) {
                    self.facts.remove(key);
                }
            }
        }
    }

    /// Updates everything derived: after observations, and regularly, since data also gets old.
    pub fn refresh(&mut self, now: Stamp) {
        for (key, view) in &mut self.views {
            if view.accept_held(now) {
                self.facts.remove(key);
            }
        }
        let has_new_facts = self.collect_facts();
        if has_new_facts {
            self.note_losses();
        }
        self.state = ClusterState::of(&self.views, self.state.source.as_ref().map(|(key, _)| key), now);
        self.note_overtaken_statuses();
        let fencings = self.last_fencings(self.views.values());
        self.lost_primaries.update(&mut self.state.replicas, &self.views, &fencings, now);
        self.volume_agents = self.find_volume_agents();
        self.databases.sets = self.find_databases(now);
        self.planned_stop = PlannedStop::of(self, now);
        self.progress.update(&mut self.state.replicas, now);
        self.meters.read(&self.views, now);
        self.resync_rates.read(&self.state.replicas, now);
        self.first_status = self.first_status.or(self.state.status.as_ref().map(|_| now));
        let sources = self.fact_sources(now);
        if has_new_facts || sources != self.fact_sources || self.unlogged_since.is_some() {
            self.fact_sources = sources;
            if !self.is_catching_up(now) {
                self.log_changes(now);
            }
            self.track_differences(now);
        }
        self.surplus_instances = findings::surplus_instances(self, now);
        let results = findings::run_rules(self, now);
        let settled = findings::settle(results, &mut self.since, &self.findings, now);
        self.findings = settled.findings;
        for problem in &mut self.findings {
            problem.is_ignored = self.ignored.iter().any(|pattern| pattern.matches(&problem.key));
        }
        self.findings.sort_by_key(|problem| problem.is_ignored);
        self.survived_fencings = self.survived_fencings.updated(self, now);
        self.unknown = settled.unknown;
        self.due = settled.due;
        self.address_findings();
        self.outline = FindingOutline::of(self, now);
        self.mark_planned_findings(now);
        self.moving = self.find_moving_services(now);
        if self.newest_trouble().is_none() && !self.is_settling() && !self.may_be_in_fencing_loop(now) {
            self.past = None;
        }
    }

    fn mark_planned_findings(&mut self, now: Stamp) {
        let mut work = core::mem::take(&mut self.planned_work);
        work.update(self, now);
        self.planned_work = work;
        for position in findings::planned_findings(self, now) {
            self.findings[position].is_planned = true;
        }
    }

    /// A service that stays down without a finding does so by the operator's will.
    fn find_moving_services(&self, now: Stamp) -> Vec<ResourceId> {
        let Some(status) = self.state.status.as_ref().filter(|_| !self.is_recorded) else { return Vec::new() };
        let absent = self.absent_nodes(now);
        let is_passing = self.since.len() > self.findings.len()
            || status
                .primitives()
                .any(|part| part.role.is_moving() || part.on.iter().any(|node| absent.contains(node)));
        let is_interrupted = |service: &&crate::model::tools::pacemaker::resource::Item| {
            service.is_down(&absent) || service.primitives().any(|part| self.is_stopped_temporarily(&part.id))
        };
        status
            .resources
            .iter()
            .filter(|_| is_passing)
            .filter(is_interrupted)
            .map(|service| service.id().clone())
            .collect()
    }

    /// The services that are down while the verdict is still healthy, as in a short move.
    pub fn moving_services(&self) -> &[ResourceId] {
        if !self.moving.is_empty() && self.verdict() == Verdict::Healthy { &self.moving } else { &[] }
    }

    /// The services that should run and do not by the last status, each by the id of its whole group or clone.
    pub fn services_down(&self, now: Stamp) -> Vec<&ResourceId> {
        let absent = self.absent_nodes(now);
        let services = self.state.status.iter().flat_map(|status| &status.resources);
        services
            .filter(|item| item.is_down(&absent) || self.left_stopped(item).is_some())
            .map(crate::model::tools::pacemaker::resource::Item::id)
            .collect()
    }

    /// The fencings that nodes have survived while hatui watched, and of which the cluster has no record.
    pub fn survived_fencings(&self) -> &[SurvivedFencing] {
        &self.survived_fencings.open
    }

    pub(super) fn may_have_fenced_with(
        &self,
        device: &crate::model::tools::fencing::evidence::DeviceTarget,
        at: Stamp,
    ) -> bool {
        self.survived_fencings.may_have_used(device, at)
    }

    /// Since when a problem has been found, also one that is no finding yet.
    pub(super) fn found_since(&self, key: &FindingKey) -> Option<Stamp> {
        self.since.get(key).copied()
    }

    /// Collects the facts of the nodes that have sent new data; `false`: none has.
    fn collect_facts(&mut self) -> bool {
        if self.facts.keys().eq(self.views.keys()) {
            return false;
        }
        // The facts of each node have the names of its peers.
        if learn_drbd_ids(&mut self.views) {
            self.facts.clear();
        }
        add_missing_facts(&mut self.facts, &self.views);
        true
    }

    fn fact_sources(&self, now: Stamp) -> FactSources {
        let freshness = self.views.values().flat_map(|view| Feed::ALL.map(|feed| view.feed_freshness(feed, now)));
        FactSources {
            freshness: freshness.collect(),
            are_past: self.views.values().flat_map(|view| Feed::ALL.map(|feed| view.is_past(feed))).collect(),
            source: self.state.source.as_ref().map(|(key, _)| key.clone()),
            shown: self.state.partitions.first().map(|partition| partition.sources.clone()),
        }
    }

    fn address_findings(&mut self) {
        for finding in &mut self.findings {
            finding.reader = self.audience.reader;
        }
    }

    /// The version of a component on a node.
    pub fn version_on(&self, node: &NodeName, component: &str) -> Option<&Text> {
        self.views.values().find(|view| view.name() == Some(node))?.version_of(component)
    }

    /// Converts a time by the clock of a node, in seconds since 1970, to hatui's clock.
    pub fn by_clock_of(&self, node: &NodeName, second: u64) -> Stamp {
        let view = self.views.values().find(|view| view.name() == Some(node));
        let ahead = view.and_then(|view| view.clock_ahead_ms).unwrap_or(0);
        let by = Duration::from_millis(ahead.unsigned_abs());
        match ahead {
            // A smaller difference can be the delay of the connection.
            -1999..=1999 => Stamp::from_secs(second),
            2000.. => Stamp::from_secs(second).before(by),
            _ => Stamp::from_secs(second) + by,
        }
    }

    /// Records since when facts differ between the nodes.
    fn track_differences(&mut self, now: Stamp) {
        let mut differing = differing(&self.facts, &self.views, now);
        differing.retain(|key| !key.is_own());
        let may_lag = |key: &FactKey| self.is_working && key.feed() == Feed::Pacemaker && !key.is_membership();
        self.differing.retain(|key, _| differing.contains(key) && !may_lag(key));
        for key in differing {
            self.differing.entry(key).or_insert(now);
        }
    }

    /// The data of the node whose Pacemaker status is shown.
    pub fn source(&self) -> Option<&View> {
        self.state.source.as_ref().and_then(|(key, _)| self.views.get(key))
    }

    /// Whether the status has a start, a stop, a probe or another single operation without a result.
    pub fn has_running_operations(&self) -> bool {
        self.source().is_some_and(|view| !view.running_operations().is_empty())
    }

    /// Whether a primitive is stopped only for a restart or a deletion, by any session of hatui.
    pub fn is_stopped_temporarily(&self, id: &crate::model::values::ids::ResourceId) -> bool {
        self.state.status.as_ref().is_some_and(|status| status.temporary_stops.contains(id))
    }

    /// What must be started if a temporary stop keeps this service down: the service, or a member of its group.
    pub(crate) fn left_stopped<'a>(
        &self,
        service: &'a crate::model::tools::pacemaker::resource::Item,
    ) -> Option<&'a crate::model::values::ids::ResourceId> {
        let marked = || service.primitives().filter(|part| !part.is_enabled() && self.is_stopped_temporarily(&part.id));
        let first = marked().next()?;
        // While a part still stops, the action is under way.
        if marked().any(|part| !part.on.is_empty()) || service.service_parts().is_empty() {
            return None;
        }
        let is_member =
            matches!(service, crate::model::tools::pacemaker::resource::Item::Group(_)) && !service.is_disabled();
        Some(if is_member { &first.id } else { service.id() })
    }

    /// The cluster name from the configuration.
    pub fn name(&self) -> Option<&Text> {
        self.source().into_iter().chain(self.views.values()).find_map(cluster_name).map(|(name, _)| name)
    }

    /// Whether the cluster options are known, and with them whether the cluster has a name.
    pub fn has_options(&self) -> bool {
        self.views.values().any(|view| view.options.is_some())
    }

    /// Whether any node reports its votes now. The watcher of a stopped Corosync is current too, but reports none.
    pub fn has_current_quorum(&self, now: Stamp) -> bool {
        self.views.values().any(|view| view.is_fresh(Feed::Corosync, now) && view.quorum.is_some())
            && !self.has_refuted_votes()
    }

    /// Whether the partition that is shown has quorum, by Corosync or else by Pacemaker; `None`: neither has current data.
    pub fn has_quorum(&self, now: Stamp) -> Option<bool> {
        let votes = self.state.quorum.as_ref().filter(|_| self.has_current_quorum(now));
        let status = self.state.status.as_ref().filter(|_| self.state.has_fresh_status());
        votes.and_then(|votes| votes.quorate).or_else(|| match status?.dc {
            Dc::Node { with_quorum, .. } => with_quorum,
            Dc::Unknown | Dc::None => None,
        })
    }

    /// Whether any node sends current data of a feed.
    pub fn is_fresh(&self, feed: Feed, now: Stamp) -> bool {
        self.views.values().any(|view| view.is_fresh(feed, now))
    }
}

fn add_missing_facts(facts: &mut FactsByNode, views: &BTreeMap<NodeKey, View>) {
    let names = PeerNames::new(views);
    for (key, view) in views {
        facts.entry(key.clone()).or_insert_with(|| Arc::new(facts_of(view, &names)));
    }
}
