//! What an operator is likely to want: first what ends an unusual state, then fail over, promote and fence, then daily
//! work. The menu has all the rest.

use super::FooterKey;
use crate::action::intent::Intent;
use crate::app::command::Command;
use crate::app::{App, Pane, Subject};
use crate::model::tools::pacemaker::tree::ResourcePath;
use crate::model::{DrbdConnection, Finding, NodeName, NodeState, Role, Rule};
use crate::situation::{ActionTarget, FenceAction, Switch};

const FAILOVER: FooterKey = FooterKey::action(Command::Failover, "fail over", |_| true);
const PROMOTE: FooterKey = FooterKey { has_target: false, ..FooterKey::action(Command::Promote, "promote", |_| true) };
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
    /// It ends an unusual state, and stands before the main keys.
    urgent: Option<FooterKey>,
    /// They stand before the key for the details.
    likely: Vec<FooterKey>,
    others: Vec<FooterKey>,
}

impl RowKeys {
    fn urgent(key: FooterKey) -> Self {
        Self { urgent: Some(key), ..Self::default() }
    }

    fn likely(self, keys: &[FooterKey]) -> Self {
        Self { likely: keys.to_vec(), ..self }
    }

    fn others(self, keys: &[FooterKey]) -> Self {
        Self { others: keys.to_vec(), ..self }
    }
}

impl App {
    /// The keys that suit the state, in order. A command can occur several times.
    pub(super) fn footer_candidates(&self) -> Vec<FooterKey> {
        // With this command, a finding stands for its node or resource.
        let row = self.targets_of(Command::Why).first().map(|subject| self.row_keys(subject));
        let is_finding = self.screen().focus == Pane::Findings;
        let mut keys = self.cluster_keys();
        if let Some(row) = &row {
            keys.extend(is_finding.then(|| FooterKey::of(Command::Open)));
            keys.extend(row.urgent);
        }
        keys.extend(self.main_candidates());
        for key in &mut keys {
            key.leads = true;
        }

        if let Some(row) = row {
            keys.extend(row.likely);
            keys.push(FooterKey::of(Command::Open));
            keys.extend(row.others.into_iter().filter(|_| !is_finding));
            keys.push(FooterKey::of(Command::Logs));
        }
        keys.extend([Command::Filter, Command::Zoom].map(FooterKey::of));
        keys.retain(|key| key.label != STANDBY.label || !self.has_split_brain());
        keys
    }

    /// Fail over, promote and fence. They suit each selection, because they ask for a target if it is none.
    pub(super) fn main_candidates(&self) -> Vec<FooterKey> {
        let mut keys = Vec::new();
        // In a split brain the service must not move before the copies are compared.
        if !self.has_split_brain() {
            let has_target = !self.offers(Command::Failover).is_empty();
            let is_pointless = has_target && self.targets().iter().all(|target| self.is_off(target));
            keys.extend((!is_pointless).then_some(FooterKey { has_target, ..FAILOVER }));
            keys.push(PROMOTE);
        }
        keys.extend((!self.would_fence_survivor()).then_some(FENCE_NODE));
        keys
    }

    /// Whether a row is a node or a resource from which nothing can fail over.
    fn is_off(&self, subject: &Subject) -> bool {
        match subject {
            Subject::Node(node) => !self.is_online(node) || self.is_lost(node),
            _ => self.resource_of(subject).is_some_and(|(root, _)| root.primitives().all(|part| part.on.is_empty())),
        }
    }

    /// While a node is lost, "fence" reads as advice, and must not lead to another node.
    fn would_fence_survivor(&self) -> bool {
        let is_survivor = |target: &Subject| matches!(target, Subject::Node(node) if !self.is_lost(node));
        self.cluster().state().nodes.iter().any(|row| self.is_lost(&row.name))
            && self.targets_of(Command::Fence).iter().any(is_survivor)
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
                RowKeys::urgent(DRBD).likely(&[FooterKey::of(Command::Compare)])
            } else {
                RowKeys::default().likely(&[DRBD])
            };
        }
        match subject {
            Subject::Node(name) => self.node_keys(name),
            Subject::Resource(path) => self.resource_keys(path).unwrap_or_default(),
            Subject::Finding(key) if self.cluster().finding(key).and_then(Finding::left_over).is_some() => {
                RowKeys::urgent(UNMOVE)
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
            _ if self.is_lost(name) => RowKeys::urgent(FENCE).others(&[FooterKey::of(Command::PerNode)]),
            _ if is_stopped && !cluster.has_finding(Rule::WithoutPacemaker) => RowKeys::urgent(START_STACK),
            state if state.is_gone() && !row.sight.is_fresh() => RowKeys::urgent(POWER_ON),
            _ if !cluster.state().has_fresh_status() => RowKeys::default(),
            NodeState::Online => RowKeys::default().likely(&[STANDBY]).others(&[MAINTENANCE, reboots]),
            NodeState::Standby => RowKeys::urgent(ONLINE).others(&[reboots]),
            NodeState::StandbyOnFail => RowKeys::urgent(CLEANUP),
            NodeState::Maintenance => RowKeys::urgent(END_MAINTENANCE),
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
            RowKeys::urgent(CLEANUP).likely(&[why, FooterKey::of(Command::Logs)])
        } else if parts.iter().any(|part| part.managed == Some(false)) {
            let is_maintained = parts.iter().any(|part| part.maintenance == Some(true));
            RowKeys::urgent(if is_maintained { END_MAINTENANCE } else { MANAGE }).likely(&[why])
        } else if parts.iter().all(|part| part.target == Some(Role::Stopped)) {
            RowKeys::urgent(START).likely(&[why])
        } else if parts.iter().all(|part| part.on.is_empty()) || root.is_down(&status.gone_nodes()) {
            RowKeys::urgent(why).likely(&[UNMOVE])
        } else {
            RowKeys::default().likely(&[UNMOVE, why]).others(&[RESTART, STOP, MAINTENANCE])
        };
        if status.failed_resources().any(|id| parts.iter().any(|part| part.id == *id)) {
            keys.likely.splice(0..0, keys.urgent.replace(CLEANUP));
        }
        Some(keys)
    }

    pub(in crate::app) fn is_online(&self, node: &NodeName) -> bool {
        self.cluster().state().node(node).is_some_and(|row| row.state == NodeState::Online)
    }

    fn has_split_brain(&self) -> bool {
        self.cluster().state().replicas.iter().any(|replica| replica.split().is_some())
    }
}
