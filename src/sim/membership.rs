//! Corosync: links, rings and quorum.

use core::time::Duration;
use std::collections::BTreeSet;

use super::status::{Ix, Join, NodeStatus};
use super::world::{ChangeAuthor, SimEvent, SimPartition, World};
use crate::wire::Stamp;

/// How long `crm_mon` shows the members without their history: it shows later changes with a delay.
const COLLECTS: Duration = Duration::from_millis(1500);

impl World {
    pub(super) fn link_count(&self) -> usize {
        self.scenario.node.first().map_or(0, |node| node.addresses.len())
    }

    /// Whether packets currently reach another node over a link.
    fn link_works(&self, a: Ix, b: Ix, link: usize) -> bool {
        let plugged = [a, b].iter().all(|node| self.machines[*node].talks() && !self.cut.contains(&(*node, link)));
        plugged && self.far.contains(&a) == self.far.contains(&b)
    }

    /// Plans the reaction to a changed network or node: first by knet, then by Totem.
    pub(super) fn wires_changed(&mut self, lost: bool) {
        if lost {
            self.soon(1000, SimEvent::Knet);
            let slack = self.rng.below(200);
            let wait = self.scenario.token_ms + self.scenario.consensus_ms;
            self.after(Duration::from_millis(wait.saturating_sub(slack)), SimEvent::Membership);
        } else {
            self.soon(800, SimEvent::Knet);
            self.soon(1300, SimEvent::Membership);
        }
        for disk in 0..self.disks.len() {
            let delay = if lost { self.rng.between(1500, 4500) } else { self.rng.between(900, 2200) };
            self.after(delay, SimEvent::Wire(disk));
        }
    }

    pub(super) fn notice_links(&mut self) {
        for a in 0..self.machines.len() {
            for b in a + 1..self.machines.len() {
                for link in 0..self.link_count() {
                    let (place, works) = ((a, b, link), self.link_works(a, b, link));
                    let silent = !self.machines[a].runs() && !self.machines[b].runs();
                    if works && self.links.insert(place) {
                        self.corosync_moves += 1;
                    } else if !works && !silent && self.links.remove(&place) {
                        *self.flaps.entry(place).or_insert(0) += 1;
                        self.corosync_moves += 1;
                    }
                }
            }
        }
    }

    /// Whether knet reports the link between two nodes as connected.
    pub(super) fn is_link_connected(&self, a: Ix, b: Ix, link: usize) -> bool {
        self.links.contains(&(a.min(b), a.max(b), link))
    }

    /// Starts all nodes and resources: a scenario begins healthy.
    pub(super) fn settle_at_start(&mut self) {
        self.notice_links();
        self.flaps.clear();
        self.form_membership();
        // The first placement takes no time, and is in the past: a healthy cluster has been up for a while.
        self.start_everything();
        self.connect_at_start();
        if let Some(changed) = self.scenario.split_kib {
            self.split_brain(0, changed);
        }
    }

    fn component(&self, from: Ix) -> BTreeSet<Ix> {
        let mut found = BTreeSet::from([from]);
        let mut open = vec![from];
        while let Some(a) = open.pop() {
            for b in 0..self.machines.len() {
                let joined = (0..self.link_count()).any(|link| self.link_works(a, b, link));
                if joined && found.insert(b) {
                    open.push(b);
                }
            }
        }
        found
    }

    pub(super) fn form_membership(&mut self) {
        let mut done = BTreeSet::new();
        for node in 0..self.machines.len() {
            if !self.machines[node].talks() || done.contains(&node) {
                continue;
            }
            let members = self.component(node);
            done.extend(members.iter().copied());
            let side = self.machines[node].side;
            let stay = members.iter().all(|member| self.machines[*member].side == side);
            if !stay || self.side_of(node).is_none_or(|side| side.members != members) {
                self.form(&members);
            }
        }
        self.sides.retain(|id, _| self.machines.iter().any(|machine| machine.side == Some(*id)));
    }

    /// Forms a new ring of `members`.
    fn form(&mut self, members: &BTreeSet<Ix>) {
        let from: BTreeSet<u64> = members.iter().filter_map(|node| self.machines[*node].side).collect();
        let rank = |id: &u64| {
            self.sides.get(id).map(|side| {
                let staying = side.members.intersection(members).count();
                (side.dc.is_some(), side.quorate, staying, side.epoch, side.updates)
            })
        };
        let base = from.iter().copied().max_by_key(rank);
        let seq = from.iter().filter_map(|id| self.sides.get(id)).map(|side| side.seq).max().unwrap_or(0x1b) + 4;
        let mut side = match base.and_then(|id| self.sides.get(&id)) {
            Some(side) => side.clone(),
            None => self.blank_partition(),
        };
        side.seq = seq;
        side.plan = None;
        side.collects = false;
        let fencing = side.configuration.has_fencing();
        if base.is_none() {
            // `startup-fencing`: nodes that never joined may run resources.
            for unseen in (0..self.machines.len()).filter(|node| !members.contains(node)) {
                side.status.node(unseen).unclean = fencing;
            }
        }
        for lost in side.members.difference(members) {
            let status = side.status.node(*lost);
            let was_up = status.join != Join::Down && status.expected_up;
            status.join = Join::Down;
            if was_up && fencing && !self.machines[*lost].leaving {
                status.unclean = true;
            } else if !status.unclean {
                *status = NodeStatus::default();
            }
        }
        let id = self.next_id();
        for node in members {
            let stays = base.is_some() && self.machines[*node].side == base;
            if stays && side.status.is_member(*node) {
                continue;
            }
            side.status.nodes.insert(*node, NodeStatus { join: Join::Pending, ..NodeStatus::default() });
            if self.machines[*node].pacemaker {
                self.soon(1400, SimEvent::Joined(*node));
            }
        }
        if members.len() == self.machines.len() {
            self.machines.iter_mut().for_each(|machine| machine.has_seen_all = true);
        }
        side.quorate = self.has_quorum(members);
        side.dc = side.dc.filter(|dc| members.contains(dc));
        side.members.clone_from(members);
        let (wait, next) = match side.dc {
            Some(_) => (300, SimEvent::Think(id)),
            None => (self.election_ms(members), SimEvent::Elect(id)),
        };
        self.sides.insert(id, side);
        for node in members {
            self.machines[*node].side = Some(id);
        }
        self.corosync_moves += 1;
        self.soon(wait, next);
        self.touch(id);
    }

    /// A ring of nodes that have just started: they have only the configuration on their disks.
    fn blank_partition(&self) -> SimPartition {
        let newest = self.sides.values().max_by_key(|side| (side.epoch, side.updates));
        let (configuration, epoch, change) = if let Some(side) = newest {
            (side.configuration.clone(), side.epoch, side.change.clone())
        } else {
            let at = Stamp::from_secs(self.now.secs().saturating_sub(86_477));
            (self.scenario.configuration.clone(), 24, ChangeAuthor { at, client: "cibadmin".to_owned(), origin: 0 })
        };
        SimPartition { configuration, epoch, change, ..SimPartition::default() }
    }

    /// The votes needed, by the expected votes.
    pub(super) fn quorum(&self) -> usize {
        if self.scenario.two_node { 1 } else { self.machines.len() / 2 + 1 }
    }

    fn has_quorum(&self, members: &BTreeSet<Ix>) -> bool {
        let waited = !self.scenario.two_node || members.iter().any(|node| self.machines[*node].has_seen_all);
        waited && members.len() >= self.quorum()
    }

    /// How long nodes without a DC wait before they elect one, in milliseconds. If all have just started, they wait for
    /// an answer of an existing DC (`dc-deadtime`).
    pub(super) fn election_ms(&self, members: &BTreeSet<Ix>) -> u64 {
        if members.iter().any(|node| self.machines[*node].taken_in) { 900 } else { 20_000 }
    }

    pub(super) fn elect(&mut self, id: u64) {
        let Some(side) = self.sides.get_mut(&id).filter(|side| side.dc.is_none()) else { return };
        let able = |node: &&Ix| self.machines[**node].pacemaker && !self.machines[**node].leaving;
        let member = side.members.iter().filter(able).find(|node| side.status.is_member(**node));
        let Some(dc) = member.or_else(|| side.members.iter().find(able)).copied() else { return };
        let joins = |node: &&Ix| able(node) && !side.status.is_member(**node) && **node != dc;
        let joining: Vec<Ix> = side.members.iter().filter(joins).copied().collect();
        side.dc = Some(dc);
        self.joined(dc);
        for node in joining {
            self.soon(700, SimEvent::Joined(node));
        }
        self.touch(id);
        self.soon(250, SimEvent::Think(id));
    }

    /// A node joins the DC, and sends its operation history.
    pub(super) fn joined(&mut self, node: Ix) {
        let machine = &mut self.machines[node];
        if machine.powered && machine.frozen {
            self.soon(1000, SimEvent::Joined(node));
            return;
        }
        let Some(id) = machine.side.filter(|_| machine.pacemaker && machine.talks()) else { return };
        // Without a DC, it joins after the election.
        let Some(side) = self.sides.get_mut(&id).filter(|side| side.dc.is_some()) else { return };
        if side.status.is_member(node) {
            return;
        }
        let (attributes, instances) = (machine.attributes.clone(), machine.lrm.clone());
        let status =
            NodeStatus { join: Join::Member, expected_up: true, attributes, instances, ..NodeStatus::default() };
        side.status.nodes.insert(node, status);
        side.collects = side.dc.is_some_and(|dc| dc != node && side.status.is_member(dc));
        if side.collects {
            self.after(COLLECTS, SimEvent::Collected(id));
        }
        self.machines[node].taken_in = true;
        self.touch(id);
        // Resources are started there only after the probes.
        self.soon(700, SimEvent::Think(id));
    }

    /// The DC has collected the history of all members.
    pub(super) fn collected(&mut self, id: u64) {
        if let Some(side) = self.sides.get_mut(&id) {
            side.collects = false;
            side.updates += 1;
        }
    }
}
