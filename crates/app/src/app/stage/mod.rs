//! What the stage shows: the services on each node, and the last outage.
//!
//! The stage has no data of its own. It is derived from the model, the answers about the next failover, the
//! stopwatch and the ledger of outages; `ui/stage` draws it.

mod caption;
mod client;
mod figure;
mod nodes;
mod reason;
mod recovery;

pub(super) use caption::CausedFault;
pub use client::{ClientPicture, RequestSign};
pub use figure::StageFigure;
pub use nodes::NodeTrouble;
pub use recovery::Recovery;

use super::command::{Command, KeyLabel, KeyPage};
use super::screen::Overlay;
use super::{App, Subject};
use crate::model::claim::Claim;
use crate::model::tools::pacemaker::tree::ResourcePath;
use crate::model::{Item, NodeName, Primitive, ReplicaSet, ResourceId, Role, Takeover};
use crate::wire::Stepwise;

/// A service on one node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PlacedService<'a> {
    pub id: &'a ResourceId,
    pub presence: Presence,
    /// The claim that it fails over to this node.
    pub takeover: Option<&'a Claim>,
}

/// The state of a service on one node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Presence {
    Running,
    Starting,
    Stopping,
    /// Only some members of a group run.
    Partly {
        running: usize,
        members: usize,
    },
    Failed,
    /// It ran there when the node was lost, or when the last status came.
    Unknown,
    /// It runs elsewhere, and would fail over to this node.
    Next,
}

/// A member of a group on one node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StackPart<'a> {
    /// What it is, in the words of an audience.
    pub kind: &'static str,
    /// Its address, or else its id.
    pub name: &'a str,
    /// `None`: it is not on this node.
    pub presence: Option<Presence>,
}

/// What a resource is doing, if it is between two roles.
fn transition(part: &Primitive) -> Option<Role> {
    let roles = [Role::Stopping, Role::Demoting, Role::Starting, Role::Promoting];
    roles.into_iter().find(|role| part.role == *role || part.pending.as_deref() == Some(role.word()))
}

/// The state of parts that are on a node. `members`: how many there should be.
fn presence_of(parts: &[&Primitive], members: usize) -> Option<Presence> {
    let is_changing =
        |roles: [Role; 2]| parts.iter().filter_map(|part| transition(part)).any(|role| roles.contains(&role));
    Some(if parts.is_empty() {
        return None;
    } else if parts.iter().any(|part| part.has_failed()) {
        Presence::Failed
    } else if is_changing([Role::Stopping, Role::Demoting]) {
        Presence::Stopping
    } else if is_changing([Role::Starting, Role::Promoting]) {
        Presence::Starting
    } else if parts.len() < members {
        Presence::Partly { running: parts.len(), members }
    } else {
        Presence::Running
    })
}

/// The state of a service by its parts on a node; `None`: it has none there.
fn presence(service: &Item, node: &NodeName) -> Option<Presence> {
    let serves = |part: &&Primitive| {
        !service.is_promotable() || matches!(part.role, Role::Promoted | Role::Promoting | Role::Demoting)
    };
    let parts: Vec<&Primitive> = service.primitives().filter(|part| part.on.contains(node)).filter(serves).collect();
    presence_of(&parts, if let Item::Group(group) = service { group.members.len() } else { 0 })
}

impl App {
    /// The keys of the stage, with their labels.
    pub fn stage_keys(&self) -> Vec<KeyLabel> {
        if self.is_action_on_stage() {
            let page = KeyPage::RunningAction;
            let cancel = self.can_cancel().then(|| page.label(&[Command::Cancel], "cancel"));
            let others = [page.label(&[Command::CommandLog], "commands"), page.label(&[Command::Back], "back")];
            return cancel.into_iter().chain(others).collect();
        }
        let all = [
            (Command::Cancel, "cancel", self.obstacle(Command::Cancel).is_none()),
            (Command::Faults, "break", self.has_faults()),
            (Command::Action, "action and its commands", self.session.actions().current().is_some()),
            (Command::Times, "times", self.recovery().is_some()),
            (Command::StageDetails, "details", true),
            (Command::Pause, "pause", true),
            (Command::Back, "back", true),
        ];
        let own = all.into_iter().filter(|(.., applies)| *applies).map(|(command, label, _)| command.label(label));
        self.main_keys().into_iter().chain(own).collect()
    }

    /// Opens the stage at the start.
    #[must_use]
    pub fn on_stage(mut self, is_wanted: bool) -> Self {
        if is_wanted {
            self.toggle_stage();
        }
        self
    }

    pub(super) fn toggle_stage(&mut self) {
        let screen = &mut self.screen;
        if screen.overlays.pop_if(|overlay| *overlay == Overlay::Stage).is_none() {
            screen.open(Overlay::Stage);
        }
    }

    /// The services of the cluster, in the order of the configuration.
    pub fn services(&self) -> impl Iterator<Item = &Item> {
        Stepwise(
            self.cluster().state().status.iter().flat_map(|status| &status.resources).filter(|item| item.has_clients()),
        )
    }

    /// The services that run on one node, as targets of a failover.
    pub(super) fn movable_services(&self) -> Vec<Subject> {
        let resources = self.cluster().state().status.iter().flat_map(|status| &status.resources);
        let movable = resources.enumerate().filter(|(_, item)| item.has_clients() && item.only_node().is_some());
        movable.map(|(at, item)| Subject::Resource(ResourcePath { place: vec![at], id: item.id().clone() })).collect()
    }

    /// The service in question: that of the client, or one that the last outage has interrupted, or the first.
    pub fn staged_service(&self) -> Option<&Item> {
        let outage = self.session.actions().stopwatch().latest();
        self.services().min_by_key(|service| {
            let was_down =
                outage.is_some_and(|outage| service.primitives().any(|part| outage.down.contains_key(&part.id)));
            (self.session.client().is_none_or(|client| client.service != *service.id()), !was_down)
        })
    }

    /// The DRBD resources of that service; all, if it has none.
    pub fn staged_replicas(&self) -> Vec<&ReplicaSet> {
        let volumes = self.staged_service().into_iter().flat_map(|service| self.volumes_of(service));
        let names: Vec<_> = volumes.filter_map(|volume| volume.name.as_ref()).collect();
        let all = self.cluster().state().replicas.iter();
        all.filter(|replica| names.is_empty() || names.contains(&&replica.name)).collect()
    }

    /// Whether the stage has the operator's header and words.
    pub fn has_stage_details(&self) -> bool {
        self.has_stage_details
    }

    /// Whether the status can be trusted on what runs on a node.
    fn is_known(&self, node: &NodeName) -> bool {
        self.cluster().state().has_fresh_status() && !self.is_lost(node)
    }

    /// The members of the service in question, in the order of their start; empty unless that is a group.
    pub fn stack_on(&self, node: &NodeName) -> Vec<StackPart<'_>> {
        let Some(group @ Item::Group(_)) = self.staged_service() else { return Vec::new() };
        let is_known = self.is_known(node);
        let parts = group.primitives().map(|part| {
            let kind = if part.has_address() {
                "address"
            } else if part.is_mount() {
                "file system"
            } else {
                "application"
            };
            let name = self.session.address_of(&part.id).map_or(part.id.as_str(), |address| address.as_str());
            let presence = presence_of(&[part], 1).filter(|_| part.on.contains(node));
            StackPart { kind, name, presence: presence.map(|known| if is_known { known } else { Presence::Unknown }) }
        });
        parts.collect()
    }

    /// The services on a node, then those that would fail over to it.
    pub fn services_on(&self, node: &NodeName) -> Vec<PlacedService<'_>> {
        let cluster = self.cluster();
        let is_known = self.is_known(node);
        let placed = self.services().filter_map(|service| {
            let takeover = match cluster.readiness().failovers.of_service(service) {
                Some(Takeover::On(next)) if is_known && next.nodes.contains(node) => Some(&next.claim),
                _ => None,
            };
            let presence = match presence(service, node) {
                Some(_) if !is_known => Presence::Unknown,
                Some(presence) => presence,
                None if takeover.is_some_and(Claim::holds) => Presence::Next,
                None => return None,
            };
            Some(PlacedService { id: service.id(), presence, takeover })
        });
        let mut placed: Vec<PlacedService<'_>> = placed.collect();
        placed.sort_by_key(|service| service.presence == Presence::Next);
        placed
    }
}
