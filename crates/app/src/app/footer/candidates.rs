//! What an operator is likely to want: first what ends an unusual state, then daily work. The menu has all the rest.

use super::FooterKey;
use crate::action::intent::Intent;
use crate::app::command::Command;
use crate::app::{App, Pane, Subject};
use crate::model::tools::pacemaker::tree::ResourcePath;
use crate::model::{DrbdConnection, Finding, Item, NodeName, NodeState, Primitive, ReplicaSet, Role, Rule, Takeover};
use crate::situation::{ActionTarget, FenceAction, Switch};

const FAILOVER: FooterKey = FooterKey::action(Command::Failover, "move", |_| true);
const PROMOTE: FooterKey =
    FooterKey { has_target: false, ..FooterKey::action(Command::Promote, "move primary", |_| true) };
const UNMOVE: FooterKey =
    FooterKey { has_target: false, ..FooterKey::action(Command::Unmove, "clear constraint", |_| true) };
const DRBD: FooterKey = FooterKey::action(Command::Drbd, "drbd", |_| true);
const CLEANUP: FooterKey = FooterKey::action(Command::Cleanup, "cleanup", |it| matches!(it, Intent::Cleanup(_)));
const FENCE: FooterKey =
    FooterKey::action(Command::Fence, "fence", |it| !matches!(it, Intent::Fence(_, FenceAction::On)));
const FENCE_NODE: FooterKey = FooterKey { has_target: false, ..FENCE };
const POWER_ON: FooterKey =
    FooterKey::action(Command::Fence, "power on", |it| matches!(it, Intent::Fence(_, FenceAction::On)));
const STANDBY: FooterKey =
    FooterKey::action(Command::Standby, "standby", |it| matches!(it, Intent::Standby(_, Switch::On)));
const ONLINE: FooterKey =
    FooterKey::action(Command::Standby, "online", |it| matches!(it, Intent::Standby(_, Switch::Off)));
const START: FooterKey = FooterKey::action(Command::StartStop, "start", |it| matches!(it, Intent::Start(_)));
const STOP: FooterKey = FooterKey::action(Command::StartStop, "stop", |it| matches!(it, Intent::Stop(_)));
const RESTART: FooterKey = FooterKey::action(Command::Restart, "restart", |_| true);
const MANAGE: FooterKey =
    FooterKey::action(Command::StartStop, "manage", |it| matches!(it, Intent::Manage(_, Switch::On)));
const MAINTENANCE: FooterKey =
    FooterKey::action(Command::Maintenance, "maintenance", |it| switches_maintenance_of_rows(it, Switch::On));
const END_MAINTENANCE: FooterKey =
    FooterKey::action(Command::Maintenance, "end maintenance", |it| switches_maintenance_of_rows(it, Switch::Off));
const END_MAINTENANCE_MODE: FooterKey = FooterKey {
    has_target: false,
    ..FooterKey::action(Command::Maintenance, "end maintenance mode", |it| {
        *it == Intent::Maintenance(vec![ActionTarget::Cluster], Switch::Off)
    })
};
/// A start is planned from the disks of the nodes, which are read only after the choice.
const START_STACK: FooterKey = FooterKey::page(Command::Stack, "start");

fn switches_maintenance_of_rows(intent: &Intent, wanted: Switch) -> bool {
    matches!(intent, Intent::Maintenance(_, switch) if *switch == wanted) && !intent.is_about_the_whole_cluster()
}

/// The keys for a row.
#[derive(Default)]
struct RowKeys {
    /// They stand before the key for the details.
    likely: Vec<FooterKey>,
    others: Vec<FooterKey>,
}

impl RowKeys {
    fn likely(keys: &[FooterKey]) -> Self {
        Self { likely: keys.to_vec(), others: Vec::new() }
    }

    fn others(self, keys: &[FooterKey]) -> Self {
        Self { others: keys.to_vec(), ..self }
    }
}

impl App {
    /// The keys that suit the state, in order. A command can occur several times.
    pub(super) fn footer_candidates(&self) -> Vec<FooterKey> {
        let mut keys = self.cluster_keys();
        // With this command, a finding stands for its node or resource.
        if let Some(subject) = self.targets_of(Command::Why).first() {
            let row = self.row_keys(subject);
            let is_finding = self.screen().focus == Pane::Findings;
            keys.extend(is_finding.then(|| FooterKey::of(Command::Open)));
            keys.extend(row.likely);
            keys.push(FooterKey::of(Command::Open));
            keys.extend(row.others.into_iter().filter(|_| !is_finding));
            keys.push(FooterKey::of(Command::Logs));
        }
        keys.extend([Command::Filter, Command::Zoom].map(FooterKey::of));
        // In a split brain the service must not move before the copies are compared.
        if self.has_split_brain() {
            keys.retain(|key| ![FAILOVER.label, PROMOTE.label, STANDBY.label].contains(&key.label));
        }
        keys
    }

    /// The keys that the state of the session or of the whole cluster calls for.
    fn cluster_keys(&self) -> Vec<FooterKey> {
        let cluster = self.cluster();
        let mut keys = [Command::Earlier, Command::Later].map(FooterKey::of).to_vec();
        keys.extend(self.paused_since().map(|_| FooterKey::page(Command::Pause, "resume")));
        keys.extend(self.session.actions.is_running().then_some(FooterKey::page(Command::Action, "show action")));
        keys.push(FooterKey::of(Command::Cancel));
        keys.extend(self.has_split_brain().then_some(FooterKey::page(Command::Compare, "end split brain")));
        keys.extend(cluster.has_finding(Rule::ClusterDown).then_some(START_STACK));
        let maintenance_mode = cluster.state().status.as_ref().and_then(|status| status.options.maintenance_mode);
        keys.extend((maintenance_mode == Some(true)).then_some(END_MAINTENANCE_MODE));
        keys
    }

    fn row_keys(&self, subject: &Subject) -> RowKeys {
        if let Some(replica) = self.replica_of(subject) {
            return if replica.split().is_some() {
                RowKeys::default()
            } else if replica.ties.iter().any(DrbdConnection::is_standalone) {
                RowKeys::likely(&[DRBD, FooterKey::of(Command::Compare)])
            } else {
                RowKeys::likely(&[DRBD]).others(&[PROMOTE])
            };
        }
        match subject {
            Subject::Node(name) => self.node_keys(name),
            Subject::Resource(path) => self.resource_keys(path).unwrap_or_default(),
            Subject::Finding(key) if self.cluster().finding(key).and_then(Finding::left_over).is_some() => {
                RowKeys::likely(&[UNMOVE])
            }
            Subject::Quorum | Subject::Partition(_) | Subject::Link(..) => {
                RowKeys::default().others(&[FooterKey::of(Command::PerNode)])
            }
            Subject::Happening(_) => RowKeys::default()
                .others(&[FooterKey::of(Command::Events), FooterKey::page(Command::History, "history")]),
            _ => RowKeys::default(),
        }
    }

    fn node_keys(&self, name: &NodeName) -> RowKeys {
        let cluster = self.cluster();
        let Some(row) = cluster.state().node(name) else { return RowKeys::default() };
        let is_stopped = cluster.connected().any(|(node, view)| node == name && view.runs_pacemaker() == Some(false));
        let reboots = FooterKey::page(Command::Reboots, "reboot check");
        match row.state {
            _ if self.is_lost(name) => RowKeys::likely(&[FENCE]).others(&[FooterKey::of(Command::PerNode)]),
            _ if is_stopped && !cluster.has_finding(Rule::WithoutPacemaker) => RowKeys::likely(&[START_STACK]),
            state if state.is_gone() && !row.sight.is_fresh() => RowKeys::likely(&[POWER_ON]),
            _ if !cluster.state().has_fresh_status() => RowKeys::default(),
            NodeState::Online => RowKeys {
                likely: [STANDBY, PROMOTE].into_iter().chain(self.fencing_test_key()).collect(),
                others: vec![MAINTENANCE, reboots],
            },
            NodeState::Standby => RowKeys::likely(&[ONLINE]).others(&[reboots]),
            NodeState::StandbyOnFail => RowKeys::likely(&[CLEANUP]),
            NodeState::Maintenance => RowKeys::likely(&[END_MAINTENANCE]),
            _ => RowKeys::default(),
        }
    }

    fn resource_keys(&self, path: &ResourcePath) -> Option<RowKeys> {
        let status = self.cluster().state().status.as_deref()?;
        let (place, branch) = path.find(&status.resources)?;
        let root = status.resources.get(*place.first()?)?;
        let parts = branch.primitives();
        let why = FooterKey::of(Command::Why);
        let mut keys = if parts.iter().any(|part| part.has_failed()) {
            RowKeys::likely(&[CLEANUP, why, FooterKey::of(Command::Logs)])
        } else if parts.iter().any(|part| part.managed == Some(false)) {
            let is_maintained = parts.iter().any(|part| part.maintenance == Some(true));
            RowKeys::likely(&[if is_maintained { END_MAINTENANCE } else { MANAGE }, why])
        } else if parts.iter().all(|part| part.target == Some(Role::Stopped)) {
            RowKeys::likely(&[START, why])
        } else if parts.iter().all(|part| part.on.is_empty()) || root.is_down(&status.gone_nodes()) {
            let is_on_lost_node = root.only_node().is_some_and(|node| self.is_lost(node));
            RowKeys::likely(&[why, if is_on_lost_node { FENCE_NODE } else { UNMOVE }])
        } else {
            RowKeys {
                likely: self
                    .move_key(root)
                    .into_iter()
                    .chain([UNMOVE, PROMOTE])
                    .chain(self.fencing_test_key())
                    .chain([why])
                    .collect(),
                others: vec![RESTART, STOP, MAINTENANCE],
            }
        };
        if status.failed_resources().any(|id| parts.iter().any(|part| part.id == *id)) {
            keys.likely.insert(0, CLEANUP);
        }
        Some(keys)
    }

    /// The fencing of a node that is online. It is not suggested while that may be a survivor, or has the only good copy.
    fn fencing_test_key(&self) -> Option<FooterKey> {
        let state = self.cluster().state();
        let is_whole = state.nodes.iter().all(|row| row.state == NodeState::Online && !self.is_lost(&row.name));
        (is_whole && state.replicas.iter().all(ReplicaSet::is_in_sync)).then_some(FENCE_NODE)
    }

    fn move_key(&self, root: &Item) -> Option<FooterKey> {
        let is_confined = matches!(self.cluster().readiness().failovers.of_service(root), Some(Takeover::Confined));
        let is_movable = !is_confined && !root.primitives().all(Primitive::is_fence_device);
        is_movable.then_some(if root.is_promotable() { PROMOTE } else { FAILOVER })
    }

    pub(in crate::app) fn is_online(&self, node: &NodeName) -> bool {
        self.cluster().state().node(node).is_some_and(|row| row.state == NodeState::Online)
    }

    fn has_split_brain(&self) -> bool {
        self.cluster().state().replicas.iter().any(|replica| replica.split().is_some())
    }
}
