//! The data of one node, kept apart from that of other nodes.
//!
//! A failing tool invalidates its earlier data. So does a silence of 6 s once the node is back, because it may have
//! been fenced. Each watcher has its own freshness: with old DRBD data, a node can still be the source of the status.

mod member_names;
mod tool_failures;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::connection::{ConnectionError, ConnectionErrorKind, Contact, Feed, Freshness};
use super::machine::{MachineFact, MachineReport, MachineUpdate};
use super::observation::{CibHeader, DrbdMode, Identity, KernelMismatch, Observation, Observed, TotemTimers};
use super::status_refresh::MAX_HOLD;
use crate::model::tools::corosync::{Latencies, Link, QuorumStatus, ReachablePeers};
use crate::model::tools::drbd::replication::{DrbdPolicies, DrbdStatus};
use crate::model::tools::drbd::split::CopyReport;
use crate::model::tools::pacemaker::config::{ClusterOption, Location, NodeAttribute, Relations};
use crate::model::tools::pacemaker::status::{PacemakerStatus, RunningOperation};
use crate::model::values::ids::{DrbdName, NodeId, NodeName};
use crate::model::values::text::Text;
use crate::wire::Stamp;

/// A value, and since when it has this value.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Stamped<T> {
    /// The value.
    pub value: T,
    /// Since when, by hatui's clock.
    pub since: Stamp,
}

/// A failing tool.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ToolFailure {
    /// The reason.
    pub value: ConnectionError,
    /// Since when it fails for this reason, by hatui's clock.
    pub since: Stamp,
    /// The kinds of frames that are missing. Other frames may still arrive.
    pub(super) missing_frames: BTreeSet<Text>,
}

/// All data of one node. A value that is `None` is unknown.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts about a node")]
pub struct View {
    /// The connection, and since when it has this state.
    pub contact: Stamped<Contact>,
    /// The identity of the node.
    pub identity: Option<Identity>,
    /// The host name of its identity.
    host: Option<NodeName>,
    /// The last update of each feed.
    pub updated: BTreeMap<Feed, Stamp>,
    /// Feeds that ended, with the reason.
    pub ended: BTreeMap<Feed, Stamped<Text>>,
    /// Failing tools.
    pub failing: BTreeMap<(Feed, Text), ToolFailure>,
    /// The latest unreadable output of each feed.
    pub unreadable: BTreeMap<Feed, Stamped<Text>>,
    /// The Pacemaker status, or why there is none.
    pub pacemaker: Option<Stamped<Result<Arc<PacemakerStatus>, ConnectionError>>>,
    /// Whether it sends only the CIB header, because another node of its partition sends the status.
    pub headers_only: bool,
    /// Whether it runs Pacemaker Remote. It then sends no header either.
    pub is_remote: bool,
    /// When it was last reached by a login that has needed a password or a code.
    pub prompted_login: Option<Stamp>,
    /// The user that ssh logs in as.
    pub(crate) login_user: Option<Text>,
    /// The way that ssh takes to it.
    pub(crate) route: Option<super::route::SshRoute>,
    /// When the query for the current Pacemaker status began, by hatui's clock.
    pub looked: Option<Stamp>,
    /// The duration of the query for the next Pacemaker status.
    query_duration: Option<core::time::Duration>,
    /// How long its last status query took.
    pub status_time: core::time::Duration,
    /// The processor time of that query.
    pub status_price: core::time::Duration,
    /// The Pacemaker status that is held back while the cluster collects it again, and since when.
    held_status: Option<Stamped<Arc<PacemakerStatus>>>,
    /// The version of the CIB.
    pub cib: Option<Stamped<CibHeader>>,
    /// All location constraints.
    pub locations: Option<Stamped<Vec<Location>>>,
    /// All constraints between resources.
    pub relations: Option<Stamped<Relations>>,
    /// All cluster options in the CIB.
    pub options: Option<Stamped<Vec<ClusterOption>>>,
    /// All permanent node attributes.
    pub node_attributes: Option<Stamped<Vec<NodeAttribute>>>,
    /// Quorum and membership.
    pub quorum: Option<Stamped<QuorumStatus>>,
    /// The links of this node.
    pub links: Option<Stamped<Vec<Link>>>,
    /// The reachable peers, with their addresses.
    pub reach: Option<Stamped<ReachablePeers>>,
    /// The latency of the links.
    pub latency: Option<Stamped<Latencies>>,
    /// The node ids by the addresses in Corosync's node list.
    pub node_list: Option<Stamped<BTreeMap<Text, NodeId>>>,
    /// The state of `drbd.service` in systemd (`enabled`, `disabled`, `masked`, …).
    pub drbd_service: Option<Stamped<Text>>,
    /// The configuration of all DRBD resources.
    pub drbd_policies: Option<Stamped<BTreeMap<DrbdName, DrbdPolicies>>>,
    /// The LVM snapshots that keep the copy which the end of a split brain has discarded: `GROUP/VOLUME`.
    pub snapshots: Option<Stamped<Vec<Text>>>,
    /// The kernel of the next boot, if it lacks the DRBD that is loaded.
    pub kernel_mismatch: Option<Stamped<Option<KernelMismatch>>>,
    /// The DRBD status.
    pub drbd: Option<Stamped<Arc<DrbdStatus>>>,
    /// Its node id in each DRBD resource, as far as the reports of its peers show it.
    pub(in crate::model) drbd_ids: BTreeMap<DrbdName, u32>,
    /// A record does not get old, however long hatui takes to read it.
    pub(in crate::model) is_recorded: bool,
    /// When the last Pacemaker status and the last votes arrived. The times stay when a stopped daemon invalidates the data.
    pub(in crate::model) last_state_at: BTreeMap<Feed, Stamp>,
    pub(in crate::model) answers: super::answers::ToolAnswers,
    pub(in crate::model) changes: crate::model::reports::status_changes::StatusChanges,
    /// Its CIB while Pacemaker does not run.
    pub(in crate::model) last_cib: Option<crate::model::tools::outage::planned_stop::LastCib>,
    /// The names that Pacemaker has given to the members of its rings. Corosync prints what an address resolves to.
    member_names: BTreeMap<NodeId, NodeName>,
    /// The names or addresses that Corosync has printed for the members, before Pacemaker's names replaced them.
    printed_names: BTreeMap<NodeId, NodeName>,
    /// Whether its status is from a watcher that has ended.
    pub(in crate::model) awaits_status: bool,
    pub(crate) machine: MachineReport,
    pub timers: Option<TotemTimers>,
    /// When it has reported other timers than before. The first report is no change.
    pub(crate) timers_changed_at: Option<Stamp>,
    /// The latest latency averages, oldest first, by peer and link, for a chart.
    pub latency_trail: BTreeMap<(crate::model::values::ids::NodeId, u32), Vec<u32>>,
    /// When the latest of those averages arrived.
    pub(in crate::model) latency_times: Vec<Stamp>,
    /// How far its clock is ahead of hatui's, in milliseconds: of the last two reports the one with the smaller delay.
    pub clock_ahead_ms: Option<i64>,
    /// The last report of its clock, and when it arrived.
    last_clock_report: Option<(Stamp, i64)>,
    /// How the node is queried for DRBD.
    pub drbd_mode: Option<DrbdMode>,
    /// The copies of DRBD resources, read on request.
    pub copies: BTreeMap<DrbdName, Arc<CopyReport>>,
    /// Versions of components.
    pub versions: Vec<(Text, Text)>,
}

/// How long unreadable output is shown on a feed with several tools.
const UNREADABLE_SHOWN: core::time::Duration = core::time::Duration::from_secs(10);

/// How many latency averages are kept.
const TRAIL_LENGTH: usize = 60;

impl View {
    /// A node without data.
    pub fn new(contact: Contact, at: Stamp) -> Self {
        Self { contact: Stamped { value: contact, since: at }, ..Self::default() }
    }

    /// Its cluster node name, from Pacemaker, or from Corosync if Pacemaker is not running. Without both it is the host name.
    pub fn name(&self) -> Option<&NodeName> {
        let by_corosync = || {
            let quorum = &self.quorum.as_ref()?.value;
            quorum.members.iter().find(|voter| Some(voter.id) == quorum.local).map(|voter| &voter.name)
        };
        let has_no_stack = match self.no_status() {
            Some(ConnectionErrorKind::NotRunning | ConnectionErrorKind::Missing) => true,
            // Pacemaker's first daemon outlives Corosync, and waits for its return.
            Some(ConnectionErrorKind::Failed) => self.runs_corosync() == Some(false),
            _ => false,
        };
        let by_host = || self.host.as_ref().filter(|_| has_no_stack || self.is_remote);
        self.identity.as_ref().and_then(|identity| identity.name.as_ref()).or_else(by_corosync).or_else(by_host)
    }

    pub fn host(&self) -> Option<&NodeName> {
        self.host.as_ref()
    }

    /// Why there is no Pacemaker status; `None`: there is one, or no answer yet.
    pub fn no_status(&self) -> Option<ConnectionErrorKind> {
        Some(self.pacemaker.as_ref()?.value.as_ref().err()?.kind)
    }

    pub(in crate::model) fn version_of(&self, component: &str) -> Option<&Text> {
        self.versions.iter().find(|(known, _)| *known == component).map(|(_, version)| version)
    }

    /// Whether a component (`pacemaker`, `corosync`) is installed; `None`: no versions reported.
    pub(crate) fn has_installed(&self, component: &str) -> Option<bool> {
        (!self.versions.is_empty()).then(|| self.version_of(component).is_some())
    }

    /// Whether hatui has a connection to the node.
    pub fn is_connected(&self) -> bool {
        self.contact.value == Contact::Connected
    }

    /// The last update of any feed.
    pub fn last_update(&self) -> Option<Stamp> {
        self.updated.values().max().copied()
    }

    /// The freshness of its data.
    pub fn freshness(&self, now: Stamp) -> Freshness {
        self.freshness_since(self.last_update(), now)
    }

    /// The freshness of the data of a feed.
    pub fn feed_freshness(&self, feed: Feed, now: Stamp) -> Freshness {
        self.freshness_since(self.vouched_until(feed), now)
    }

    fn freshness_since(&self, update: Option<Stamp>, now: Stamp) -> Freshness {
        Freshness::of(update.map(|at| if self.is_recorded { now } else { at }), now)
    }

    /// Whether the data of a feed is current: it is recent, and no peer has reported the node as lost since.
    pub fn is_fresh(&self, feed: Feed, now: Stamp) -> bool {
        self.feed_freshness(feed, now) <= Freshness::Late && !self.is_past(feed)
    }

    /// The Pacemaker status, if there is one.
    pub fn status(&self) -> Option<&Arc<PacemakerStatus>> {
        self.pacemaker.as_ref().and_then(|stamped| stamped.value.as_ref().ok())
    }

    /// The operations without a result. Those of a status that is held back count: the cluster is not idle meanwhile.
    pub(in crate::model) fn running_operations(&self) -> &[RunningOperation] {
        let newest = self.held_status.as_ref().map(|held| &held.value).or(self.status());
        newest.map_or(&[], |status| &status.running_operations)
    }

    /// Whether its Pacemaker has not joined the cluster: it is not running, or has found no DC since its start.
    pub fn is_starting(&self) -> bool {
        match self.pacemaker.as_ref().map(|stamped| &stamped.value) {
            Some(Ok(_)) => false,
            Some(Err(error)) => matches!(error.kind, ConnectionErrorKind::NotRunning | ConnectionErrorKind::Starting),
            None => self.cib.is_none(),
        }
    }

    /// Sets whether it sends only the CIB header from now on. Then its status is dropped, since it gets old.
    pub(crate) fn set_headers_only(&mut self, headers_only: bool) {
        self.headers_only = headers_only;
        if headers_only {
            (self.pacemaker, self.held_status) = (None, None);
            if self.is_remote {
                self.cib = None;
                self.clear_failures(Feed::Pacemaker, |_, _| true);
            }
        }
    }

    /// Since when the cluster collects its status again, for example because a node joins; `None`: it does not. Meanwhile the
    /// status from before stays.
    pub fn collected_since(&self) -> Option<Stamp> {
        self.held_status.as_ref().map(|held| held.since)
    }

    /// Holds back a status. The last one stays.
    pub(in crate::model) fn hold_back(&mut self, status: &Arc<PacemakerStatus>, at: Stamp) {
        self.updated.insert(Feed::Pacemaker, at);
        self.query_duration = None;
        let since = self.collected_since().unwrap_or(at);
        self.held_status = Some(Stamped { value: Arc::clone(status), since });
    }

    /// Accepts a status that was held back for too long: it is real. Returns whether there was one.
    pub(in crate::model) fn accept_held(&mut self, now: Stamp) -> bool {
        let Some(held) = self.held_status.take_if(|held| now.since(held.since) >= MAX_HOLD) else { return false };
        store(&mut self.pacemaker, Ok(held.value), held.since);
        self.looked = Some(held.since);
        self.answers.overtaken = None;
        self.note_status_changes(now);
        true
    }

    fn note_arrival(&mut self, seen: &Observed, at: Stamp) {
        if let Some(feed) = seen.feed() {
            if self.last_update().is_some_and(|last| at.since(last) > Freshness::LATE) {
                self.answers.resumed_at = Some(at);
            }
            self.updated.insert(feed, at);
            if matches!(seen, Observed::Pacemaker(_) | Observed::Quorum(_)) {
                self.last_state_at.insert(feed, at);
            }
        }
        match seen {
            Observed::Hello(Feed::Pacemaker, _) | Observed::Ended(Feed::Pacemaker, _) => self.awaits_status = true,
            Observed::Pacemaker(_) | Observed::NoPacemaker(_) => self.awaits_status = false,
            _ => {}
        }
    }

    /// Applies an observation of this node.
    pub fn observe(&mut self, observation: &Observation) {
        let at = observation.at;
        if matches!(observation.seen, Observed::Hello(..)) {
            self.forget_silent(at);
        }
        self.note_arrival(&observation.seen, at);
        self.clear_unreadable(&observation.seen, at);
        match &observation.seen {
            Observed::Contact(contact) if self.contact.value == *contact => {}
            Observed::Contact(contact) => self.contact = Stamped { value: contact.clone(), since: at },
            Observed::Hello(feed, identity) => self.start_feed(*feed, identity),
            Observed::Beat(_)
            | Observed::Waiting(..)
            | Observed::Answered(..)
            | Observed::WithoutTriggers
            | Observed::BroadSudo => {}
            Observed::Ended(feed, why) if self.ended.get(feed).is_some_and(|stamped| stamped.value == *why) => {}
            Observed::Ended(feed, why) => {
                self.ended.insert(*feed, Stamped { value: why.clone(), since: at });
            }
            // This status was sent before the node switched to headers.
            Observed::Pacemaker(_) | Observed::NoPacemaker(_) if self.headers_only => {}
            Observed::Pacemaker(status) => self.take_status(status, at),
            Observed::Took(took) => (self.query_duration, self.status_time) = (Some(*took), *took),
            Observed::Price(price) => self.status_price = *price,
            Observed::NoPacemaker(error) => {
                self.held_status = None;
                store(&mut self.pacemaker, Err(error.clone()), at);
            }
            Observed::Clock(ahead) => self.take_clock(*ahead, at),
            Observed::Machine(update) => self.machine.add(update, at),
            Observed::Timers(timers) => {
                if self.timers.replace(*timers).is_some_and(|old| old != *timers) {
                    self.timers_changed_at = Some(at);
                }
            }
            Observed::LastCib(cib) => self.last_cib = *cib,
            Observed::Remote => self.is_remote = true,
            Observed::PromptedLogin => self.prompted_login = Some(at),
            Observed::LoginUser(user) => self.login_user = Some(user.clone()),
            Observed::Route(route) => self.route = Some(route.clone()),
            Observed::DrbdLost => self.drbd = None,
            Observed::DrbdMode(mode) => {
                self.drbd_mode = Some(*mode);
                // Another query is used now.
                self.clear_failures(Feed::Drbd, |tool, _| tool == "drbdsetup");
                if *mode == DrbdMode::Absent {
                    self.drbd = None;
                }
            }
            Observed::Versions(versions) => self.versions.clone_from(versions),
            Observed::ToolFailed(feed, tool, kind, error) => self.take_failure(*feed, tool, kind, error, at),
            Observed::ToolWorks(feed, tool, kind) => {
                self.clear_failures(*feed, |failed_tool, detail| failed_tool == &**tool && detail == &**kind);
            }
            Observed::Unreadable(feed, detail) => {
                self.unreadable.insert(*feed, Stamped { value: detail.clone(), since: at });
            }
            Observed::Copies(name, report) => {
                self.copies.insert(name.clone(), Arc::clone(report));
            }
            Observed::Latency(latencies) => {
                self.extend_trails(latencies, at);
                store(&mut self.latency, latencies.clone(), at);
            }
            Observed::Quorum(quorum) => {
                self.printed_names = quorum.members.iter().filter_map(member_names::printed_name).collect();
                store(&mut self.quorum, quorum.clone(), at);
            }
            Observed::Constraints { locations, relations } => {
                store(&mut self.locations, locations.clone(), at);
                store(&mut self.relations, relations.clone(), at);
            }
            Observed::Cib(header) => store(&mut self.cib, *header, at),
            Observed::Drbd(status) => store(&mut self.drbd, Arc::clone(status), at),
            Observed::Options(options) => store(&mut self.options, options.clone(), at),
            Observed::NodeAttributes(attributes) => store(&mut self.node_attributes, attributes.clone(), at),
            Observed::Links(links) => store(&mut self.links, links.clone(), at),
            Observed::Reach(peers) => store(&mut self.reach, peers.clone(), at),
            Observed::NodeList(list) => store(&mut self.node_list, list.clone(), at),
            Observed::DrbdService(state) => store(&mut self.drbd_service, state.clone(), at),
            Observed::DrbdPolicies(policies) => store(&mut self.drbd_policies, policies.clone(), at),
            Observed::Snapshots(snapshots) => store(&mut self.snapshots, snapshots.clone(), at),
            Observed::KernelMismatch(mismatch) => store(&mut self.kernel_mismatch, mismatch.clone(), at),
        }
        self.note_answer(&observation.seen, at);
        if matches!(observation.seen, Observed::Pacemaker(_) | Observed::NoPacemaker(_)) {
            self.note_status_changes(at);
        }
    }

    fn take_status(&mut self, status: &Arc<PacemakerStatus>, at: Stamp) {
        let was_collected = self.held_status.take().is_some();
        self.clear_failures(Feed::Pacemaker, |tool, _| tool == "crm_mon");
        let took = self.query_duration.take().unwrap_or_default();
        store(&mut self.pacemaker, Ok(Arc::clone(status)), at);
        if was_collected || self.pacemaker.as_ref().is_some_and(|stamped| stamped.since == at) {
            self.looked = Some(at.before(took));
        }
    }

    fn take_clock(&mut self, ahead: i64, at: Stamp) {
        let before = self.last_clock_report.filter(|(reported_at, _)| *reported_at != at).map(|(_, before)| before);
        self.clock_ahead_ms = Some(before.or(self.clock_ahead_ms).map_or(ahead, |known| known.max(ahead)));
        self.last_clock_report = Some((at, ahead));
    }

    /// Whether an observation only continues a measurement: a heartbeat, a further latency, or more traffic of DRBD.
    pub fn is_only_measurement(&self, seen: &Observed) -> bool {
        match seen {
            _ if self.is_past(Feed::Drbd) => false,
            Observed::Beat(_) | Observed::Waiting(..) => true,
            Observed::Machine(MachineUpdate(MachineFact::Usage(_))) => self.machine.usage.is_some(),
            Observed::Latency(_) => self.latency.is_some(),
            Observed::Drbd(new) => {
                self.drbd.as_ref().is_some_and(|old| old.value.without_traffic() == new.without_traffic())
            }
            _ => false,
        }
    }

    /// Drops what the last run of a feed has left.
    fn start_feed(&mut self, feed: Feed, identity: &Identity) {
        self.host = Some(NodeName::new(&identity.host)).filter(|host| !host.is_empty());
        self.ended.remove(&feed);
        self.unreadable.remove(&feed);
        // A new watcher reports only the snapshots and the mismatch that exist.
        self.kernel_mismatch.take_if(|_| feed == Feed::Corosync);
        self.snapshots.take_if(|_| feed == Feed::Corosync);
        if feed == Feed::Corosync {
            self.machine = MachineReport::default();
            self.member_names.clear();
        }
        if feed == Feed::Pacemaker {
            self.last_cib = None;
        }
        self.clear_failures(feed, |_, _| true);
        self.identity = Some(self.identity.take().map_or_else(
            || identity.clone(),
            |old| Identity { name: identity.name.clone().or(old.name), ..identity.clone() },
        ));
    }

    /// Drops unreadable output when complete new data arrives.
    fn clear_unreadable(&mut self, observed: &Observed, at: Stamp) {
        match observed {
            Observed::Pacemaker(_) => self.unreadable.remove(&Feed::Pacemaker),
            Observed::ToolWorks(Feed::Drbd, ..) => self.unreadable.remove(&Feed::Drbd),
            // Several tools share this feed: by then the tool has sent new output.
            Observed::Quorum(_) | Observed::Links(_)
                if self
                    .unreadable
                    .get(&Feed::Corosync)
                    .is_some_and(|stamped| at.since(stamped.since) >= UNREADABLE_SHOWN) =>
            {
                self.unreadable.remove(&Feed::Corosync)
            }
            _ => None,
        };
    }

    /// Drops the data of feeds without recent updates. The node may have been fenced since, and the start of a feed
    /// must not make its old data look current.
    fn forget_silent(&mut self, at: Stamp) {
        for feed in Feed::ALL {
            if self.feed_freshness(feed, at) != Freshness::Silent {
                continue;
            }
            match feed {
                Feed::Pacemaker => (self.pacemaker, self.cib) = (None, None),
                Feed::Corosync => {
                    (self.quorum, self.links, self.reach) = (None, None, None);
                }
                Feed::Drbd => self.drbd = None,
            }
        }
    }

    /// Adds the latency averages to the charts.
    fn extend_trails(&mut self, latencies: &Latencies, at: Stamp) {
        if self.latency_times.len() >= TRAIL_LENGTH {
            self.latency_times.remove(0);
        }
        self.latency_times.push(at);
        for (key, latency) in latencies {
            let Some(average) = latency.average_us else { continue };
            let trail = self.latency_trail.entry(*key).or_default();
            if trail.len() >= TRAIL_LENGTH {
                trail.remove(0);
            }
            trail.push(average);
        }
        self.latency_trail.retain(|key, _| latencies.contains_key(key));
    }
}

/// Stores a value. Its age restarts only if the value changes.
pub(in crate::model) fn store<T: PartialEq>(old: &mut Option<Stamped<T>>, value: T, at: Stamp) {
    if old.as_ref().is_none_or(|old| old.value != value) {
        *old = Some(Stamped { value, since: at });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::tools::drbd::replication::{DiskState, DrbdResource, DrbdVolume};

    fn apply(view: &mut View, second: u64, observed: Observed) {
        view.observe(&Observation {
            node: crate::wire::NodeKey::new("a"),
            at: Stamp::from_secs(second),
            seen: observed,
        });
    }

    fn tool_failed(feed: Feed, tool: &str, kind: &str, error_kind: ConnectionErrorKind) -> Observed {
        let error_kind =
            ConnectionError { kind: error_kind, cause: Text::new(tool), hint: Text::new("haclient"), obstacle: None };
        Observed::ToolFailed(feed, Text::new(tool), Text::new(kind), error_kind)
    }

    #[test]
    fn traffic_is_only_a_measurement_while_no_state_changes() {
        let drbd = |disk, written_kib| {
            let volume = DrbdVolume { disk: Some(disk), written_kib: Some(written_kib), ..DrbdVolume::default() };
            let resource = DrbdResource { volumes: [(0, volume)].into(), ..DrbdResource::default() };
            Observed::Drbd(Arc::new(DrbdStatus {
                resources: [(DrbdName::new("store"), resource)].into(),
                values: Vec::new(),
            }))
        };
        let mut view = View::default();
        for seen in [drbd(DiskState::UpToDate, 4), Observed::Latency(Latencies::default())] {
            assert!(!view.is_only_measurement(&seen), "the first {seen:?}");
            apply(&mut view, 1, seen.clone());
            assert!(view.is_only_measurement(&seen), "{seen:?}");
        }
        assert!(view.is_only_measurement(&drbd(DiskState::UpToDate, 8)));
        assert!(!view.is_only_measurement(&drbd(DiskState::Failed, 8)));
    }

    #[test]
    fn a_record_stays_fresh() {
        for is_recorded in [false, true] {
            let mut view = View { is_recorded, ..View::default() };
            apply(&mut view, 1, Observed::Pacemaker(Arc::new(PacemakerStatus::default())));
            assert_eq!(view.is_fresh(Feed::Pacemaker, Stamp::from_secs(600)), is_recorded);
            assert!(!view.is_fresh(Feed::Drbd, Stamp::from_secs(1)));
        }
    }

    #[test]
    fn headers_only_node_keeps_no_status() {
        let mut view = View::new(Contact::Connected, Stamp::from_secs(1));
        let status = Observed::Pacemaker(Arc::new(PacemakerStatus::default()));
        apply(&mut view, 1, status.clone());
        assert!(view.status().is_some());
        view.set_headers_only(true);
        assert!(view.status().is_none(), "it would get old and contradict");
        apply(&mut view, 1, status.clone());
        assert!(view.status().is_none(), "it was in transit");
        view.set_headers_only(false);
        apply(&mut view, 1, status);
        assert!(view.status().is_some());
    }

    #[test]
    fn stale_data_is_dropped_when_feed_restarts() {
        let name = Some(NodeName::new("ha-node-1"));
        let hello =
            |feed: Feed| Observed::Hello(feed, Identity { host: Text::new("a"), name: name.clone(), uid: None });
        let mut view = View::new(Contact::Connected, Stamp::from_secs(1));
        for observed in [
            Observed::Pacemaker(Arc::new(PacemakerStatus::default())),
            Observed::Quorum(QuorumStatus::default()),
            Observed::Drbd(Arc::default()),
        ] {
            apply(&mut view, 1, observed);
        }
        // A short loss of the connection: the feeds restart, and no data is dropped.
        apply(&mut view, 4, hello(Feed::Corosync));
        assert!(view.status().is_some() && view.quorum.is_some() && view.drbd.is_some());
        // The node was off: with the first feed all old data is dropped.
        apply(&mut view, 30, hello(Feed::Corosync));
        assert!(view.status().is_none() && view.quorum.is_none() && view.drbd.is_none());
        assert!(view.is_starting() && view.name().is_some());
    }

    #[test]
    fn denied_crm_mon_marks_cibadmin_denied() {
        let failed = |tool: &str, kind: ConnectionErrorKind| tool_failed(Feed::Pacemaker, tool, "cib", kind);
        let mut failures =
            [failed("cibadmin", ConnectionErrorKind::NotRunning), failed("crm_mon", ConnectionErrorKind::Denied)];
        for _ in 0..2 {
            let mut view = View::new(Contact::Connected, Stamp::from_secs(1));
            for observed in &failures {
                apply(&mut view, 1, observed.clone());
            }
            assert!(
                view.failing.values().all(|failures| failures.value.kind == ConnectionErrorKind::Denied),
                "{:?}",
                view.failing
            );
            failures.reverse();
        }
        // Without a permission problem the kind stays unchanged.
        let mut view = View::new(Contact::Connected, Stamp::from_secs(1));
        apply(&mut view, 1, failed("cibadmin", ConnectionErrorKind::NotRunning));
        assert!(view.failing.values().all(|failures| failures.value.kind == ConnectionErrorKind::NotRunning));
    }

    #[test]
    fn tool_failure_is_tracked_per_frame_kind() {
        let mut view = View::new(Contact::Connected, Stamp::from_secs(1));
        let failed = |feed: Feed, tool: &str, kind: &str| tool_failed(feed, tool, kind, ConnectionErrorKind::Failed);
        let works = |feed: Feed, tool: &str, kind: &str| Observed::ToolWorks(feed, Text::new(tool), Text::new(kind));
        apply(&mut view, 1, Observed::Links(Vec::new()));
        apply(&mut view, 1, Observed::Reach(ReachablePeers::default()));
        apply(&mut view, 1, failed(Feed::Corosync, "corosync-cfgtool", "links"));
        assert!(view.links.is_none() && view.reach.is_some(), "other data stays");
        apply(&mut view, 1, failed(Feed::Corosync, "corosync-cfgtool", "reach"));
        apply(&mut view, 1, works(Feed::Corosync, "corosync-cfgtool", "links"));
        assert!(view.reach.is_none() && view.failing.len() == 1, "one of two works again: {:?}", view.failing);
        apply(&mut view, 1, works(Feed::Corosync, "corosync-cfgtool", "reach"));
        assert!(view.failing.is_empty(), "{:?}", view.failing);
        // Another query for DRBD, or new data.
        for recovery in [Observed::DrbdMode(DrbdMode::Polled), works(Feed::Drbd, "drbdsetup", "poll")] {
            apply(&mut view, 1, failed(Feed::Drbd, "drbdsetup", "poll"));
            assert_eq!(view.failing.len(), 1);
            apply(&mut view, 1, recovery);
            assert!(view.failing.is_empty(), "{:?}", view.failing);
        }
    }
}
