//! The handlers `crm-fence-peer` and `crm-unfence-peer`: a constraint that keeps old copies from being promoted.

use core::time::Duration;

use super::replication::{SimDiskState, SimDrbd};
use crate::answers;
use crate::pacemaker::xml::Element;
use crate::world::{SimEvent, SimPartition, World};

/// How long the handler waits for the fencing of a peer.
const TIMEOUT: Duration = Duration::from_secs(90);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum HandlerResult {
    /// DRBD may count the absent peers as Outdated.
    PeersExcluded,
    Failed,
    Waits,
}

impl super::replication::SimDrbd {
    pub(crate) fn fence_handler(&self) -> &'static str {
        if self.is_84 { "/usr/lib/drbd/crm-fence-peer.sh" } else { "/usr/lib/drbd/crm-fence-peer.9.sh" }
    }
}

/// The nodes that a constraint names, sorted.
fn named_nodes(constraint: &Element) -> Vec<&str> {
    let tests = constraint.children.iter().flat_map(|rule| &rule.children);
    let mut names: Vec<&str> = tests.filter_map(|test| test.get("value")).collect();
    names.sort_unstable();
    names
}

fn rejects(constraint: &Element, node: &str) -> bool {
    constraint.children.iter().any(|rule| rule.children.iter().all(|test| test.get("value") != Some(node)))
}

/// `cibadmin --modify`: it adds the elements with new ids, and removes none.
fn merge(existing: &mut Element, wanted: Element) {
    for child in wanted.children {
        match existing.children.iter_mut().find(|old| old.id() == child.id()) {
            Some(old) => merge(old, child),
            None => existing.children.push(child),
        }
    }
}

fn placed<'a>(partition: &'a SimPartition, wanted: &Element) -> Option<&'a Element> {
    partition.configuration.child("constraints")?.find_id(wanted.id())
}

impl World {
    /// The constraint that allows a promotion only on an end and on its UpToDate peers.
    fn handler_constraint(&self, disk: &SimDrbd, end: usize) -> Option<Element> {
        let clone = &disk.agent.as_ref()?.clone;
        let prefix = format!("drbd-fence-by-handler-{}", disk.spec.name);
        let rule_id = format!("{prefix}-rule-{clone}");
        let mut rule = Element::new("rule", &[("role", "Master"), ("score", "-INFINITY"), ("id", &rule_id)]);
        for allowed in disk.ends().filter(|other| *other == end || disk.good_copies(end).any(|good| good == *other)) {
            let id =
                if disk.is_84 { format!("{prefix}-expr-{clone}") } else { format!("{prefix}-expr-{allowed}-{clone}") };
            let name = self.name(disk.copies[allowed].node);
            let test = [("attribute", "#uname"), ("operation", "ne"), ("value", name), ("id", id.as_str())];
            rule.children.push(Element::new("expression", &test));
        }
        Some(Element::new("rsc_location", &[("rsc", clone), ("id", &format!("{prefix}-{clone}"))]).with(rule))
    }

    /// Runs `crm-fence-peer` on an end, where it has waited for this long.
    pub(crate) fn fence_peers(&mut self, index: usize, end: usize, waited: Duration) -> HandlerResult {
        let disk = &self.disks[index];
        let node = disk.copies[end].node;
        if self.lacks(node, disk.fence_handler()) {
            return HandlerResult::Failed;
        }
        let Some(partition) = answers::pacemaker(self, node) else { return HandlerResult::Failed };
        let Some(wanted) = self.handler_constraint(disk, end) else { return HandlerResult::Failed };
        let allowed = named_nodes(&wanted);
        let existing = placed(partition, &wanted);
        match existing {
            Some(existing) if named_nodes(existing) == allowed => return HandlerResult::PeersExcluded,
            Some(existing) if disk.is_84 || rejects(existing, self.name(node)) => return HandlerResult::Failed,
            _ => {}
        }
        let mut are_reachable = true;
        for peer in disk.copies.iter().map(|copy| copy.node) {
            let name = self.name(peer);
            if allowed.contains(&name) || existing.is_some_and(|existing| rejects(existing, name)) {
                continue;
            }
            let is_member = partition.status.is_member(peer);
            let is_alive = self.machines[peer].runs_corosync();
            let replies = is_member && is_alive && self.isolated.contains(&peer) == self.isolated.contains(&node);
            let is_unclean = partition.status.nodes.get(&peer).is_some_and(|status| status.unclean);
            if !replies && (is_member || is_unclean) && waited < TIMEOUT {
                return HandlerResult::Waits;
            }
            are_reachable &= replies;
        }
        let needed = if are_reachable { SimDiskState::Consistent } else { SimDiskState::UpToDate };
        // Only the handler of DRBD 9 asks for Pacemaker's quorum.
        if disk.copies[end].data < needed || !(disk.is_84 || partition.quorate) {
            return HandlerResult::Failed;
        }
        let verb = if existing.is_some() { "--replace" } else { "--create" };
        let mut constraint = existing.unwrap_or(&wanted).clone();
        for rule in &mut constraint.children {
            rule.children.retain(|test| test.get("value").is_some_and(|name| allowed.contains(&name)));
        }
        self.edit_cib(node, "cibadmin", &[verb, "--xml-text", &constraint.to_string()]);
        HandlerResult::PeersExcluded
    }

    /// Runs the handler of each Primary that has lost a peer. If it fails, the writes stay suspended until the peer
    /// returns. Returns whether one has succeeded.
    pub(crate) fn continue_fence_handlers(&mut self, index: usize) -> bool {
        let mut has_succeeded = false;
        let mut is_waiting = false;
        for end in self.disks[index].ends() {
            let disk = &mut self.disks[index];
            let Some(since) = disk.copies[end].fences_since.take().filter(|_| disk.is_suspended(end)) else { continue };
            let is_frozen = self.machines[disk.copies[end].node].frozen;
            let result =
                if is_frozen { HandlerResult::Waits } else { self.fence_peers(index, end, self.now.since(since)) };
            match result {
                HandlerResult::PeersExcluded => {
                    self.disks[index].outdate_absent_peers(end);
                    has_succeeded = true;
                }
                HandlerResult::Waits => {
                    self.disks[index].copies[end].fences_since = Some(since);
                    is_waiting = true;
                }
                HandlerResult::Failed => {}
            }
        }
        if is_waiting && self.disks[index].next_handler_poll <= self.now {
            self.disks[index].next_handler_poll = self.now + Duration::from_secs(2);
            self.queue_at(self.disks[index].next_handler_poll, SimEvent::DrbdConnect(index));
        }
        has_succeeded
    }

    /// Runs `crm-unfence-peer` on an end: the constraint goes when all copies are UpToDate, and widens before.
    pub(crate) fn unfence_peers(&mut self, index: usize, end: usize) {
        let disk = &self.disks[index];
        let node = disk.copies[end].node;
        if !disk.has_handlers() || disk.copies[end].data != SimDiskState::UpToDate {
            return;
        }
        let Some(partition) = answers::pacemaker(self, node) else { return };
        let Some(wanted) = self.handler_constraint(disk, end) else { return };
        let Some(mut constraint) = placed(partition, &wanted).cloned() else { return };
        let may_widen = partition.quorate && !rejects(&constraint, self.name(node));
        if disk.good_copies(end).count() == disk.copies.len() {
            self.edit_cib(node, "cibadmin", &["--delete", "--xml-text", &wanted.to_string()]);
        } else if may_widen && named_nodes(&constraint) != named_nodes(&wanted) {
            merge(&mut constraint, wanted);
            self.edit_cib(node, "cibadmin", &["--replace", "--xml-text", &constraint.to_string()]);
        }
    }
}
