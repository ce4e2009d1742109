//! The actions that a key offers for the selected or marked rows.

use std::collections::BTreeSet;

use crate::action::intent::Intent;
use crate::action::{Expect, ExpectResult};
use crate::app::command::Command;
use crate::app::{App, Pane, Subject};
use crate::model::{
    DiskState, DrbdConnection, DrbdName, Item, Location, NodeName, NodeState, PacemakerStatus, ReplicaVolume,
    ResourceId, Resync, Role,
};
use crate::session::actions::Offer;
use crate::situation::{ActionTarget, DrbdTask, FenceAction, Situation, Switch};

/// A longer list is of no use: in such a cluster one selects the target first.
const MAX_ASKED_TARGETS: usize = 32;

fn pane_of_targets(command: Command) -> Pane {
    match command {
        Command::Fence | Command::Standby => Pane::Nodes,
        Command::Drbd => Pane::Replication,
        _ => Pane::Resources,
    }
}

fn offer(intent: Intent, label: impl Into<String>, doc: &str) -> Offer {
    Offer { intent, label: label.into(), doc: doc.to_owned() }
}

/// An offer with the title of the action as its label.
fn titled(intent: Intent, doc: &str) -> Offer {
    let label = intent.title();
    offer(intent, label, doc)
}

/// What a key offers.
pub(in crate::app) struct KeyOffers {
    pub(in crate::app) offers: Vec<Offer>,
    /// Whether the selection is none of its targets, so that the user chooses one.
    pub(in crate::app) lacks_target: bool,
}

impl App {
    /// The actions of a key for the selection, or else for each of its targets.
    pub(in crate::app) fn offers_of_key(&self, command: Command) -> KeyOffers {
        let offers = self.offers(command);
        let on_rows = self.screen.overlays.is_empty();
        // The selection follows a service out of a standby, so a second `s` may mean the node that it left.
        let is_ambiguous = command == Command::Standby
            && self.cluster().state().nodes.iter().any(|row| row.state == NodeState::Standby);
        let selects_target = on_rows && self.selects_target_of(command);
        let lacks_target =
            self.hides_target_of(command) || (!selects_target && (offers.is_empty() || (on_rows && is_ambiguous)));
        KeyOffers { offers: if lacks_target { self.offers_for_any_target(command) } else { offers }, lacks_target }
    }

    /// The actions of a key for the current target; empty in read-only mode, or if there are none.
    pub fn offers(&self, command: Command) -> Vec<Offer> {
        self.offers_for(command, &self.targets_of(command))
    }

    /// The actions of a key for each node, resource or volume: the choice if the selection is none of its targets.
    pub(in crate::app) fn offers_for_any_target(&self, command: Command) -> Vec<Offer> {
        let mut offers: Vec<Offer> = Vec::new();
        for row in self.rows(pane_of_targets(command)).into_iter().filter(|row| row.depth == 0).take(MAX_ASKED_TARGETS)
        {
            for offer in self.offers_for(command, &[row.subject]) {
                if !offers.contains(&offer) {
                    offers.push(offer);
                }
            }
        }
        offers
    }

    /// Whether the selection is the kind of thing that this key acts on. Then no other target is offered in its place.
    pub(in crate::app) fn selects_target_of(&self, command: Command) -> bool {
        let focus = self.screen.focus;
        focus == pane_of_targets(command)
            || (command == Command::Promote && matches!(focus, Pane::Nodes | Pane::Replication))
    }

    fn offers_for(&self, command: Command, targets: &[Subject]) -> Vec<Offer> {
        if command == Command::Stack && !self.session.is_read_only() {
            return self.stack_offers();
        }
        let is_for_drbd = matches!(command, Command::Drbd | Command::Promote) && self.cluster().is_without_pacemaker();
        let nothing = PacemakerStatus::default();
        let status = self.cluster().state().status.as_deref().or(is_for_drbd.then_some(&nothing));
        let Some(status) = status.filter(|_| !self.session.is_read_only()) else { return Vec::new() };
        let nodes: Vec<NodeName> = targets
            .iter()
            .filter_map(|subject| if let Subject::Node(name) = subject { Some(name.clone()) } else { None })
            .collect();
        // Several targets have their own offers; equal ones are listed once.
        let for_targets = |offers: fn(&Self, &Subject, &PacemakerStatus) -> Vec<Offer>| {
            let mut all: Vec<Offer> = Vec::new();
            for offer in targets.iter().flat_map(|target| offers(self, target, status)) {
                if !all.contains(&offer) {
                    all.push(offer);
                }
            }
            all
        };
        match command {
            // A node is emptied by standby.
            Command::Failover if !nodes.is_empty() => {
                vec![titled(Intent::Standby(nodes, Switch::On), "moves all its resources away")]
            }
            Command::Failover => for_targets(Self::failover_offers),
            Command::Promote => for_targets(Self::promote_offers),
            Command::Fence => for_targets(Self::fence_offers),
            Command::Standby => {
                let is_standby = |node: &NodeName| {
                    status.members.iter().any(|member| member.name == *node && member.standby == Some(true))
                };
                switch_offers(
                    nodes,
                    is_standby,
                    Intent::Standby,
                    "moves all its resources away, until it is online again",
                )
            }
            Command::Maintenance => self.maintenance_offers(targets),
            Command::Cleanup => self.cleanup_offers(targets, status),
            Command::StartStop => for_targets(Self::start_stop_offers),
            Command::Restart => {
                let mut offers = for_targets(Self::start_stop_offers);
                offers.retain(|offer| matches!(offer.intent, Intent::Restart(_)));
                offers
            }
            Command::Ban => for_targets(Self::ban_offers),
            Command::Unmove => self.clear_offers(targets),
            Command::Drbd => for_targets(Self::drbd_offers),
            _ => Vec::new(),
        }
    }

    /// The resource to move for a subject; for DRBD the clone that manages it.
    fn root_of(&self, subject: &Subject) -> Option<&Item> {
        match subject {
            Subject::Resource(_) => self.resource_of(subject).map(|(root, _)| root),
            Subject::Replica(name) | Subject::Copy(name, ..) | Subject::Sync(name, ..) | Subject::Tie(name, ..) => {
                let mut roots = self.cluster().state().status.iter().flat_map(|status| &status.resources);
                let database = subject.database(self.cluster());
                self.clone_of(name).or_else(|| roots.find(|root| database.is_some_and(|set| set.service == *root.id())))
            }
            _ => None,
        }
    }

    /// The promotable clone that manages a DRBD resource.
    fn clone_of(&self, name: &DrbdName) -> Option<&Item> {
        let agents = self.cluster().volume_agents();
        let agent = agents.agent_of(name)?;
        let resources = &self.cluster().state().status.as_deref()?.resources;
        resources.iter().find(|item| item.is_promotable() && item.primitives().any(|part| part.id == *agent))
    }

    fn is_managed(&self, name: &DrbdName) -> bool {
        self.cluster().state().status.is_some() && self.cluster().volume_agents().possible_agent_of(name).is_some()
    }

    fn failover_offers(&self, subject: &Subject, status: &PacemakerStatus) -> Vec<Offer> {
        self.root_of(subject).map_or_else(Vec::new, |root| move_offers(root, status))
    }

    fn ban_offers(&self, subject: &Subject, status: &PacemakerStatus) -> Vec<Offer> {
        let Some((root, _)) = self.resource_of(subject) else { return Vec::new() };
        let bans = status.members.iter().map(|member| Intent::Ban {
            resource: root.id().clone(),
            node: member.name.clone(),
            promoted_only: root.is_promotable(),
        });
        bans.map(|ban| titled(ban, "")).collect()
    }

    fn promote_offers(&self, subject: &Subject, status: &PacemakerStatus) -> Vec<Offer> {
        let roots: Vec<&Item> = match subject {
            Subject::Node(_) => status.resources.iter().collect(),
            Subject::Sync(..) | Subject::Tie(..) => Vec::new(),
            _ => self.root_of(subject).into_iter().collect(),
        };
        let promotable = roots.into_iter().filter(|item| item.is_promotable());
        let mut offers: Vec<Offer> = promotable.flat_map(|root| move_offers(root, status)).collect();
        if let Subject::Node(target_node) | Subject::Copy(_, _, target_node) = subject {
            offers.retain(|offer| matches!(&offer.intent, Intent::Move { to, .. } if to == target_node));
        }
        if let (true, Subject::Copy(name, _, node)) = (offers.is_empty(), subject)
            && !self.is_managed(name)
            && subject.database(self.cluster()).is_none()
        {
            let intent = Intent::Drbd { resource: name.clone(), node: node.clone(), task: DrbdTask::Primary };
            let doc = "DRBD only: not managed by Pacemaker";
            offers.push(offer(intent, format!("primary {name} on {node}"), doc));
        }
        offers
    }

    fn fence_offers(&self, subject: &Subject, _: &PacemakerStatus) -> Vec<Offer> {
        let Subject::Node(node) = subject else { return Vec::new() };
        let fence = |how| Intent::Fence(node.clone(), how);
        let mut offers = vec![
            offer(fence(FenceAction::Reboot), format!("reboot {node}"), "fence: power off and on"),
            offer(fence(FenceAction::Off), format!("power off {node}"), "fence: stays off"),
            offer(fence(FenceAction::On), format!("power on {node}"), ""),
        ];
        let state = self.cluster().state().node(node).map_or(NodeState::Unknown, |row| row.state);
        // The footer of a node that is off offers to power it on, so Enter must select that.
        if state.is_gone() && !state.is_unclean() {
            offers.rotate_right(1);
        }
        if state == NodeState::UncleanOffline {
            let doc = "only if you have checked that it is off";
            offers.push(titled(fence(FenceAction::Confirm), doc));
        }
        offers
    }

    /// The target nodes and resources, each once; `whole`: the group instead of its member.
    fn scopes(&self, targets: &[Subject], whole: bool) -> Vec<ActionTarget> {
        let mut scopes = Vec::new();
        for subject in targets {
            let scope = match (subject, self.resource_of(subject)) {
                (Subject::Node(name), _) => ActionTarget::Node(name.clone()),
                (_, Some((root, id))) => ActionTarget::Resource(if whole { root.id().clone() } else { id }),
                _ => continue,
            };
            if !scopes.contains(&scope) {
                scopes.push(scope);
            }
        }
        scopes
    }

    fn maintenance_offers(&self, targets: &[Subject]) -> Vec<Offer> {
        let in_maintenance = |scope: &ActionTarget| is_in_maintenance(scope, self.session.situation());
        let mut offers = switch_offers(
            self.scopes(targets, true),
            in_maintenance,
            Intent::Maintenance,
            "the cluster then leaves it alone",
        );
        let of_cluster = |switch| Intent::Maintenance(vec![ActionTarget::Cluster], switch);
        if in_maintenance(&ActionTarget::Cluster) {
            // The footer names the key for this.
            offers.insert(0, titled(of_cluster(Switch::Off), ""));
        } else {
            offers.push(offer(of_cluster(Switch::On), "maintenance of the whole cluster", ""));
        }
        offers
    }

    fn cleanup_offers(&self, targets: &[Subject], status: &PacemakerStatus) -> Vec<Offer> {
        let scopes = self.scopes(targets, false);
        let mut offers = Vec::new();
        if !scopes.is_empty() {
            let names = scopes.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ");
            offers.push(offer(
                Intent::Cleanup(scopes.clone()),
                format!("clean up {names}"),
                "removes the failure history",
            ));
        }
        if !status.failures.is_empty() {
            offers.push(offer(
                Intent::Cleanup(vec![ActionTarget::Cluster]),
                "clean up all failures",
                "removes the whole failure history",
            ));
        }
        if let [scope] = scopes.as_slice() {
            offers.push(offer(Intent::Refresh(scope.clone()), format!("refresh {scope}"), "checks its state again"));
        }
        offers
    }

    /// A cleanup for each resource that has failed.
    pub(in crate::app) fn cleanups_of_failures(&self) -> Vec<Offer> {
        let Some(status) = self.session.live().state().status.as_deref() else { return Vec::new() };
        let failed: BTreeSet<&ResourceId> = status.failed_resources().collect();
        let cleanup = |id: &ResourceId| Intent::Cleanup(vec![ActionTarget::Resource(id.clone())]);
        failed
            .into_iter()
            .map(|id| offer(cleanup(id), format!("clean up {id}"), "removes the failure history"))
            .collect()
    }

    fn start_stop_offers(&self, subject: &Subject, _: &PacemakerStatus) -> Vec<Offer> {
        let Some((root, id)) = self.resource_of(subject) else { return Vec::new() };
        let mut parts = Vec::new();
        root.each_primitive(&mut |primitive| parts.push(primitive));
        parts.retain(|primitive| primitive.id == id || id == *root.id());
        let mut offers = Vec::new();
        let is_stopped = parts.iter().all(|primitive| primitive.target == Some(Role::Stopped));
        let start = titled(Intent::Start(id.clone()), "");
        if !is_stopped {
            offers.push(titled(Intent::Stop(id.clone()), "stays stopped until started"));
            offers.push(titled(Intent::Restart(id.clone()), ""));
            if root.is_promotable()
                && Expect::ToldToDemote(id.clone(), true).holds(self.session.situation()) == ExpectResult::Yes
            {
                let label = format!("allow promotion of {id} again");
                offers.push(offer(Intent::PutBack { resource: id, role: None }, label, ""));
            } else if root.is_promotable() {
                offers.push(titled(Intent::Demote(id), "no promotion until allowed again"));
            }
        }
        let unmanaged = parts.iter().any(|primitive| primitive.managed == Some(false));
        let switch = if unmanaged { Switch::On } else { Switch::Off };
        offers.push(titled(Intent::Manage(root.id().clone(), switch), ""));
        offers.insert(if is_stopped { 0 } else { offers.len() }, start);
        offers
    }

    fn clear_offers(&self, targets: &[Subject]) -> Vec<Offer> {
        let Some(locations) = self.session.live().locations() else {
            return Vec::new();
        };
        let resources: Vec<&ResourceId> =
            targets.iter().filter_map(|subject| self.resource_of(subject)).map(|(root, _)| root.id()).collect();
        let named = targets.iter().filter_map(|subject| match subject {
            Subject::Finding(key) => self.cluster().finding(key)?.subject.constraint(),
            _ => None,
        });
        let named: Vec<_> = named.collect();
        let is_target = |location: &&Location| {
            location.is_left_over(self.session.now())
                && (resources.is_empty() || location.resource.as_ref().is_some_and(|id| resources.contains(&id)))
                && (named.is_empty() || named.contains(&&location.id))
        };
        let leftovers: Vec<&Location> = locations.value.iter().filter(is_target).collect();
        let clear_offer = |location: &&Location| {
            let resource = location.resource.as_ref().map_or("", ResourceId::as_str);
            titled(Intent::Clear(vec![location.id.clone()]), resource)
        };
        let mut offers: Vec<Offer> = leftovers.iter().map(clear_offer).collect();
        if leftovers.len() > 1 {
            let ids = leftovers.iter().map(|location| location.id.clone()).collect();
            offers.push(offer(Intent::Clear(ids), "remove all", ""));
        }
        offers
    }

    fn drbd_offers(&self, subject: &Subject, _: &PacemakerStatus) -> Vec<Offer> {
        self.drbd_commands(subject)
    }

    /// The commands of DRBD for a resource, or for one of its nodes.
    pub(in crate::app) fn drbd_commands(&self, subject: &Subject) -> Vec<Offer> {
        let Some(replica) = self.replica_of(subject) else { return Vec::new() };
        let name = &replica.name;
        let only = match subject {
            Subject::Copy(.., node) | Subject::Sync(.., node) | Subject::Tie(_, node, _) => Some(node),
            _ => None,
        };
        let nodes: BTreeSet<&NodeName> =
            replica.volumes.iter().flat_map(|row| &row.copies).map(|copy| &copy.node).collect();
        let managed = self.is_managed(name);
        let paused = replica.resyncs().any(Resync::is_suspended);
        let resyncing = replica.resyncs().next().is_some();
        let standalone = replica.ties.iter().any(DrbdConnection::is_standalone);
        let new = replica.volumes.iter().all(ReplicaVolume::is_new);
        let intent = |node: &NodeName, task| Intent::Drbd { resource: name.clone(), node: node.clone(), task };
        let mut offers = Vec::new();
        // One action connects all ends.
        let is_alone = |node: &&&NodeName| replica.is_alone(node);
        if let Some(node) = nodes.iter().find(is_alone).filter(|_| standalone || replica.ties.is_empty()) {
            offers.push(offer(intent(node, DrbdTask::Connect), format!("connect {name}"), ""));
        }
        for node in nodes.iter().copied().filter(|node| only.is_none_or(|only| only == *node)) {
            let primary = replica.is_primary(node);
            let detached = replica.copies_on(node).any(|copy| copy.disk == Some(DiskState::Diskless));
            for task in DrbdTask::ALL {
                let applies = match task {
                    DrbdTask::Connect | DrbdTask::Resize => false,
                    DrbdTask::Disconnect => !standalone,
                    DrbdTask::Primary => !managed && !primary && !new,
                    DrbdTask::Secondary => !managed && primary,
                    DrbdTask::PauseSync => resyncing && !paused,
                    DrbdTask::ResumeSync => paused && replica.is_paused_on(node),
                    DrbdTask::Verify => !resyncing && replica.is_in_sync(),
                    DrbdTask::Invalidate => !primary && !new,
                    DrbdTask::Attach => detached,
                    DrbdTask::FirstSync => new,
                };
                if applies {
                    let doc = match task {
                        DrbdTask::Invalidate => "discards its data, then full resync",
                        DrbdTask::FirstSync => "overwrites the other copies",
                        _ => "",
                    };
                    offers.push(offer(intent(node, task), format!("{} {name} on {node}", task.word()), doc));
                }
            }
        }
        if let Some(node) = nodes.first().filter(|_| only.is_none() && !resyncing && replica.is_in_sync()) {
            offers.push(offer(intent(node, DrbdTask::Resize), format!("resize {name}"), "after its disks have grown"));
        }
        offers
    }
}

/// Moves to each member where the resource does not run, or is not promoted.
fn move_offers(root: &Item, status: &PacemakerStatus) -> Vec<Offer> {
    let promotable = root.is_promotable();
    let mut on: Vec<&NodeName> = Vec::new();
    root.each_primitive(&mut |primitive| {
        if !promotable || primitive.role == Role::Promoted {
            on.extend(&primitive.on);
        }
    });
    let others = status.members.iter().filter(|member| !on.contains(&&member.name));
    let offers = others.map(|member| {
        let state = member.state();
        let doc = match state {
            NodeState::Online if promotable => "promotes its copy there",
            NodeState::Online => "",
            _ => state.word(),
        };
        titled(Intent::Move { resource: root.id().clone(), to: member.name.clone(), keep: false }, doc)
    });
    offers.collect()
}

/// Offers to switch on what is off, and to switch off what is on.
fn switch_offers<T>(
    items: Vec<T>,
    is_on: impl Fn(&T) -> bool,
    intent: fn(Vec<T>, Switch) -> Intent,
    doc: &str,
) -> Vec<Offer> {
    let (on, off): (Vec<T>, Vec<T>) = items.into_iter().partition(is_on);
    let all = [(off, Switch::On, doc), (on, Switch::Off, "")].into_iter().filter(|(items, ..)| !items.is_empty());
    all.map(|(items, switch, doc)| titled(intent(items, switch), doc)).collect()
}

fn is_in_maintenance(scope: &ActionTarget, situation: Situation<'_>) -> bool {
    let Some(status) = situation.cluster.state().status.as_deref() else { return false };
    match scope {
        ActionTarget::Cluster => status.options.maintenance_mode == Some(true),
        ActionTarget::Node(node) => {
            status.members.iter().any(|member| member.name == *node && member.maintenance == Some(true))
        }
        // Older versions of crm_mon report a resource in maintenance only as unmanaged.
        ActionTarget::Resource(id) | ActionTarget::ResourceOn(id, _) => {
            Expect::ResourceMaintenance(id.clone(), true).holds(situation) == ExpectResult::Yes
        }
    }
}
