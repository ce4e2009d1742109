//! Asks each node for its programs, files and tables, and stores what follows from them in the model.
//!
//! All nodes are asked at once, and their answers count only together: a file that was changed on all of them must not seem
//! to differ.

mod tables;
mod validations;

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::{CheckScope, ModelChange, NodeQuery};
use crate::edit::apply::mistakes;
use crate::forecast::whatif;
use crate::model::cluster::equipment::{
    DataCheck, Equipments, ProgramCheck, ServiceNeeds, TroubleComparison, TroubledNode, compare, have_same_accounts,
    unread_members,
};
use crate::model::cluster::findings::Severity;
use crate::model::cluster::tables::programs_of;
use crate::model::tools::assets::{Asset, AssetKind};
use crate::model::tools::chain::DataLayout;
use crate::model::tools::cib::CibDocument;
use crate::model::{
    Cluster, Finding, NodeName, NodeState, PacemakerStatus, Placement, QueryAnswer, ReplicaSet, Rule, Text,
    placements_of,
};
use crate::observe::setup::{EquipmentReports, inspect, program_logs};
use crate::observe::{data_layout, equipment_argv, read_equipment};
use crate::session::Session;
use crate::session::context::SessionContext;
use crate::session::effect::{Effect, NodeJob};
use crate::session::runs::CommandResult;
use crate::wire::{RunId, Stamp};

const TIMEOUT: Duration = Duration::from_secs(20);

/// Files change without a sign in the cluster.
const REPEAT: Duration = Duration::from_mins(15);

/// While something is wrong, so that its repair shows soon.
const RETRY: Duration = Duration::from_mins(1);

/// The least time between two rounds with the same question.
const PAUSE: Duration = Duration::from_secs(10);

/// How often a doubt makes the nodes be read sooner, while nothing changes.
const EARLY_ROUNDS: u32 = 5;

/// A trouble asks for the changed files, then for their checksums, then for their lines.
const MOST_FOLLOW_UPS: u32 = 4;

#[derive(Debug, Default)]
pub(super) struct EquipmentQuery {
    document: Option<Arc<CibDocument>>,
    needs: ServiceNeeds,
    data: DataLayout,
    /// What an edit would object to in the document.
    mistakes: Vec<Finding>,
    status: Option<Arc<PacemakerStatus>>,
    layout: ServiceLayout,
    /// What the configuration and the status make worth asking for.
    assets: BTreeSet<Asset>,
    troubled_nodes: Vec<TroubledNode>,
    round: Option<EquipmentRound>,
    /// Those of the last complete round.
    reports: EquipmentReports,
    validations: validations::Validations,
    tables: tables::TableCheck,
    /// Whether the agents have yet to tell which parameters are private. No value may become an argument before that.
    awaits_agents: bool,
    /// A round that began before this moment is too old.
    wanted_since: Option<Stamp>,
}

/// Which nodes are up, and what runs on them.
#[derive(Debug, Default, PartialEq, Eq)]
struct ServiceLayout {
    nodes: Vec<NodeName>,
    placement: Placement,
}

#[derive(Debug)]
struct EquipmentRound {
    began: Stamp,
    /// How many rounds before it have had the same question, without a change of the cluster.
    repeats: u32,
    nodes: Vec<NodeName>,
    assets: BTreeSet<Asset>,
    /// What only a trouble of that moment has made worth asking for.
    of_network: BTreeSet<Asset>,
    of_trouble: BTreeSet<Asset>,
    /// How many rounds in a row the answers about a trouble have raised.
    follow_ups: u32,
    /// The status when it began, if the cluster was idle.
    idle_status: Option<Arc<PacemakerStatus>>,
    has_owners: bool,
    /// Whether a node or a service has come or gone since it began.
    is_outdated: bool,
    running: BTreeMap<RunId, NodeName>,
    reports: EquipmentReports,
}

impl NodeQuery for EquipmentQuery {
    fn poll(&mut self, context: &mut SessionContext) -> ModelChange {
        if context.check_scope == CheckScope::Nothing {
            return ModelChange::None;
        }
        self.awaits_agents = !context.cluster.cib_store().awaited_agents.is_empty()
            && !context.cluster.is_recorded()
            && whatif::command_node(context.situation()).is_some();
        if self.awaits_agents {
            context.want_cib();
        }
        let mut is_changed = self.follow_configuration(&context.cluster);
        is_changed |= self.follow_status(context);
        if is_changed {
            let parts = self.status.iter().flat_map(|status| status.primitives());
            let agents = parts.filter_map(|part| Asset::of_agent(&part.agent));
            self.assets = self.needs.assets().cloned().chain(agents).chain(self.data.assets()).collect();
            if self
                .status
                .iter()
                .flat_map(|status| status.primitives())
                .any(|part| !programs_of(&part.agent).is_empty())
            {
                self.assets.insert(AssetKind::Ports.named("all"));
            }
            if self.status.as_ref().is_some_and(|status| status.resources.is_empty()) {
                self.assets.insert(AssetKind::SavedCibs.named("all"));
            }
        }
        let troubled_nodes = context.cluster.troubled_nodes(context.now);
        is_changed |= core::mem::replace(&mut self.troubled_nodes, troubled_nodes) != self.troubled_nodes;
        if !context.cluster.is_recorded() && self.is_due(context) {
            self.start_round(context);
            is_changed |= self.finish_round();
        }
        let of_tables = ModelChange::when(self.tables.drop_outdated(&mut context.cluster));
        if is_changed { self.publish(&mut context.cluster).max(of_tables) } else { of_tables }
    }

    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) -> ModelChange {
        if self.validations.on_run_ended(run, ended, context) {
            return self.publish(&mut context.cluster);
        }
        if self.tables.on_run_ended(run, ended, context) {
            return self.poll(context).max(ModelChange::Changed);
        }
        let Some(round) = &mut self.round else { return ModelChange::None };
        let Some(node) = round.running.remove(&run) else { return ModelChange::None };
        let mut report =
            if ended.exit.success() { read_equipment(&ended.stdout) } else { Err(ended.error_message().into()) };
        if let Ok(report) = &mut report {
            report.name_stack_assets(&node);
        }
        round.reports.insert(node, report);
        let idle_status = round.idle_status.clone();
        if !self.finish_round() {
            return ModelChange::None;
        }
        self.publish(&mut context.cluster);
        self.tables.compare(&self.reports, idle_status, context);
        // The reports can raise further questions, and a command with one answer must not end before them.
        if self.is_due(context) {
            self.start_round(context);
        }
        ModelChange::Changed
    }

    fn is_checking(&self) -> bool {
        self.awaits_agents
            || self.round.as_ref().is_some_and(|round| !round.running.is_empty())
            || self.tables.is_running()
            || self.validations.are_running()
    }
}

impl EquipmentQuery {
    fn follow_configuration(&mut self, cluster: &Cluster) -> bool {
        let document =
            cluster.last_known_cib().filter(|_| cluster.cib_store().awaited_agents.is_empty() || cluster.is_recorded());
        if document.map(Arc::as_ptr) == self.document.as_ref().map(Arc::as_ptr) {
            return false;
        }
        self.needs = document.map_or_default(|document| ServiceNeeds::of(document.configuration()));
        self.data = document.map_or_default(|document| data_layout(document.configuration(), cluster));
        self.mistakes = document
            .filter(|_| cluster.whole_cib().is_some())
            .map_or_default(|document| mistakes(document, cluster.agents()));
        self.document = document.cloned();
        true
    }

    fn follow_status(&mut self, context: &SessionContext) -> bool {
        let Some(status) = &context.cluster.state().status else { return false };
        if self.status.replace(Arc::clone(status)).is_some_and(|old| Arc::ptr_eq(&old, status)) {
            return false;
        }
        let nodes = whatif::machines(context.situation());
        let layout = ServiceLayout { nodes, placement: placements_of(&status.resources) };
        if layout == self.layout {
            return false;
        }
        self.layout = layout;
        if let Some(round) = &mut self.round {
            round.is_outdated = true;
        }
        true
    }

    fn is_due(&self, context: &SessionContext) -> bool {
        let cluster = &context.cluster;
        let awaits_cib = cluster.current_cib().is_none() && whatif::command_node(context.situation()).is_some();
        // A verdict that is printed, and a gate, must not pass for want of the first round.
        let is_needed = self.round.is_none() && (!context.is_watching() || context.wanted.is_failover_awaited);
        let can_wait = !is_needed && self.wanted_since.is_none() && context.defers_checks();
        if self.is_checking() || awaits_cib || can_wait {
            return false;
        }
        let nodes = connected_nodes(cluster);
        let is_down = cluster.has_finding(Rule::ClusterDown);
        let Some(round) = &self.round else { return !nodes.is_empty() && (self.status.is_some() || is_down) };
        // One answer cannot wait for the end of a fencing loop.
        let is_awaited = !context.is_watching() && cluster.past().is_some();
        if is_awaited && self.lacks_trouble_assets(round, context) {
            return true;
        }
        // A split and a stop can last, and the nodes may show their cause.
        let is_lasting = is_down || cluster.state().is_partitioned() || context.has_stalled();
        if !context.situation().is_cluster_idle() && !is_lasting {
            return false;
        }
        context.now.since(round.began) >= self.interval_after(round, context)
            || Some(round.began) < self.wanted_since
            || round.nodes != nodes
            || round.assets != self.assets
            || self.lacks_trouble_assets(round, context)
            || !network_assets(cluster)
                .iter()
                .all(|asset| round.of_network.contains(asset) || round.assets.contains(asset))
            || (!round.has_owners && self.wants_owners(context))
    }

    /// The history is read only where someone looks at a trouble, and only that is worth these questions.
    fn trouble_assets(&self, context: &SessionContext) -> BTreeSet<Asset> {
        if context.cluster.past().is_none() {
            return BTreeSet::new();
        }
        let mut assets = TroubledNode::assets(&self.troubled_nodes, &self.needs, &self.equipments(), &context.cluster);
        let comparisons = context.cluster.readiness().inspection.troubles.iter();
        assets.extend(comparisons.filter(|_| context.wanted.file_texts).flat_map(TroubleComparison::content_assets));
        assets
    }

    /// A node whose files keep changing must not keep the rounds going.
    fn lacks_trouble_assets(&self, round: &EquipmentRound, context: &SessionContext) -> bool {
        round.follow_ups < MOST_FOLLOW_UPS && !self.trouble_assets(context).is_subset(&round.of_trouble)
    }

    fn interval_after(&self, round: &EquipmentRound, context: &SessionContext) -> Duration {
        let is_early = round.repeats < EARLY_ROUNDS;
        let has_doubt = self.tables.is_outdated && context.situation().is_cluster_idle();
        if round.is_outdated || (has_doubt && is_early) {
            PAUSE
        } else if has_doubt
            || self.has_fault(&context.cluster, context.now)
            || (is_early && !round.of_network.is_empty())
        {
            RETRY
        } else {
            REPEAT
        }
    }

    fn has_fault(&self, cluster: &Cluster, now: Stamp) -> bool {
        let inspection = &cluster.readiness().inspection;
        self.reports.values().any(Result::is_err)
            || !cluster.tables().differences.is_empty()
            || cluster.has_finding(Rule::NameUnresolved)
            || cluster
                .state()
                .nodes
                .iter()
                .any(|row| row.state != NodeState::Online && !cluster.return_obstacles(&row.name, now).is_empty())
            || inspection.problems.iter().any(|problem| problem.severity > Severity::Info)
            || inspection.programs.finds_any_missing()
            || inspection.spares.iter().any(|spare| !spare.lacks.is_empty() && spare.is_next(cluster))
    }

    /// Reading a volume delays its unmounting, and hangs while DRBD is suspended. So that is done only if it can show something.
    fn wants_owners(&self, context: &SessionContext) -> bool {
        self.assets.iter().any(|asset| asset.kind == AssetKind::MountPoint)
            && context.situation().is_cluster_idle()
            && context.cluster.state().replicas.iter().all(ReplicaSet::is_in_sync)
            && !have_same_accounts(&self.equipments())
    }

    fn start_round(&mut self, context: &mut SessionContext) {
        let of_network = network_assets(&context.cluster);
        let same = self.round.as_ref().filter(|last| !last.is_outdated && last.of_network == of_network);
        let mut round = EquipmentRound {
            repeats: same.map_or(0, |last| last.repeats + 1),
            began: context.now,
            nodes: connected_nodes(&context.cluster),
            assets: self.assets.clone(),
            of_network,
            of_trouble: self.trouble_assets(context),
            follow_ups: self
                .round
                .as_ref()
                .filter(|last| self.lacks_trouble_assets(last, context))
                .map_or(0, |last| last.follow_ups + 1),
            idle_status: if context.situation().is_cluster_idle() { self.status.clone() } else { None },
            has_owners: self.wants_owners(context),
            is_outdated: false,
            running: BTreeMap::new(),
            reports: EquipmentReports::new(),
        };
        let volumes = self.assets.iter().filter(|asset| round.has_owners && asset.kind == AssetKind::MountPoint);
        let owners = volumes.map(|volume| AssetKind::Owners.named(&volume.name));
        let command = equipment_argv(
            &self.assets.iter().chain(&round.of_network).chain(&round.of_trouble).cloned().chain(owners).collect(),
        );
        for node in &round.nodes {
            let key = context.situation().key_of(node).ok_or_else(|| Text::new("no connection"));
            match key.and_then(|key| Ok(context.run_query(key, NodeJob::Ask(command.clone()?), TIMEOUT))) {
                Ok(run) => round.running.extend([(run, node.clone())]),
                Err(why) => round.reports.extend([(node.clone(), Err(why))]),
            }
        }
        self.round = Some(round);
    }

    /// Takes the reports of the round, if it has all. Returns whether it had.
    fn finish_round(&mut self) -> bool {
        let Some(round) = self.round.as_mut().filter(|round| round.running.is_empty()) else { return false };
        self.reports = core::mem::take(&mut round.reports);
        true
    }

    fn equipments(&self) -> Equipments<'_> {
        self.reports.iter().map(|(node, report)| (node, report.as_ref().map(|report| &report.equipment))).collect()
    }

    fn publish(&self, cluster: &mut Cluster) -> ModelChange {
        let mut inspection = inspect(cluster, &self.reports, DataCheck::of(&self.data, &self.equipments()));
        if let Some(status) = self.status.as_ref().filter(|_| !cluster.is_recorded()) {
            inspection.spares = compare(status, &self.needs, &self.equipments());
            inspection.is_compared = true;
            inspection.unread = unread_members(status, &self.equipments());
        }
        inspection.programs = ProgramCheck::of(&self.needs, &self.equipments(), cluster);
        for troubled in &self.troubled_nodes {
            let earlier = &inspection.troubles;
            let comparison = TroubleComparison::of(troubled.clone(), earlier, &self.needs, &self.equipments(), cluster);
            // A node that is fenced for its failure sends no report, and still has its fault.
            let known = cluster.readiness().inspection.troubles.iter().find(|known| known.troubled == *troubled);
            inspection.troubles.extend(comparison.or_else(|| known.cloned()));
        }
        if let Some(recorded) = self.document.as_ref().filter(|_| cluster.whole_cib().is_none()) {
            inspection.chains.program_logs = program_logs(recorded.configuration(), &inspection.hosts);
        }
        self.validations.add_to(&mut inspection.spares);
        inspection.problems.extend_from_slice(&self.mistakes);
        let mounts = self.assets.iter().filter(|asset| asset.kind == AssetKind::MountPoint);
        inspection.mount_points.extend(mounts.map(|asset| asset.name.clone()));
        if *cluster.readiness().inspection == inspection {
            return ModelChange::None;
        }
        cluster.observe_answer(QueryAnswer::Inspection(Arc::new(inspection)));
        ModelChange::Changed
    }
}

/// The pings for the connections that are down, and the firewalls while one is down or still to be made.
fn network_assets(cluster: &Cluster) -> BTreeSet<Asset> {
    let mut assets = BTreeSet::new();
    for side in cluster.broken_paths().iter().flat_map(|path| &path.sides) {
        assets.insert(AssetKind::Peer.named(&side.end.address.to_string()));
    }
    let is_away = |node: &NodeName| cluster.state().node(node).is_some_and(|row| row.state.is_gone());
    if !assets.is_empty()
        || cluster.has_finding(Rule::ClusterDown)
        || cluster.connected().any(|(node, _)| is_away(node))
    {
        assets.extend([AssetKind::Ports.named("all"), AssetKind::Log.named("corosync")]);
    }
    assets
}

fn connected_nodes(cluster: &Cluster) -> Vec<NodeName> {
    cluster.connected().map(|(node, _)| node.clone()).collect()
}

impl Session {
    pub(in crate::session) fn want_tables_since(&mut self, since: Option<Stamp>) {
        self.queries.equipment.wanted_since = since;
    }

    /// When the last round began; `None`: it has not ended.
    pub(in crate::session) fn tables_read_at(&self) -> Option<Stamp> {
        let query = &self.queries.equipment;
        query.round.as_ref().filter(|_| !query.is_checking()).map(|round| round.began)
    }

    /// Lets the agents of each service check its next node, by the present answers about the next failover.
    pub fn validate_spares(&mut self) -> Vec<Effect> {
        let query = &mut self.queries.equipment;
        query.validations.start(&query.reports, &mut self.context);
        query.publish(&mut self.context.cluster);
        self.refresh();
        self.take_effects()
    }
}
