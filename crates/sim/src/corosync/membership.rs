//! Corosync: links, rings and quorum.

use core::time::Duration;
use std::collections::BTreeSet;

use crate::pacemaker::status::{Ix, Join, NodeStatus};
use crate::world::{SimEvent, SimPartition, World};

/// How long `crm_mon` shows the members without their history: it shows later changes with a delay.
const COLLECT_DELAY: Duration = Duration::from_millis(1500);

impl World {
    pub(crate) fn link_count(&self) -> usize {
        self.scenario.node.first().map_or(0, |node| node.addresses.len())
    }

    /// Whether packets currently reach another node over a link.
    fn link_works(&self, a: Ix, b: Ix, link: usize) -> bool {
        let is_cut = |node: Ix| self.cut.contains(&(node, link)) || self.cut_by_policy.contains(&(node, link));
        let plugged = [a, b].iter().all(|node| self.machines[*node].runs_corosync() && !is_cut(*node));
        plugged && self.isolated.contains(&a) == self.isolated.contains(&b)
    }

    /// Plans the reaction to a changed network or node: first by knet, then by Totem.
    pub(crate) fn network_changed(&mut self, lost: bool) {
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
            self.after(delay, SimEvent::DrbdConnect(disk));
        }
    }

    pub(crate) fn update_links(&mut self) {
        for a in 0..self.machines.len() {
            for b in a + 1..self.machines.len() {
                for link in 0..self.link_count() {
                    let (key, works) = ((a, b, link), self.link_works(a, b, link));
                    let silent = !self.machines[a].runs() && !self.machines[b].runs();
                    if works && self.links.insert(key) {
                        self.corosync_changes += 1;
                    } else if !works && !silent && self.links.remove(&key) {
                        *self.flaps.entry(key).or_insert(0) += 1;
                        self.corosync_changes += 1;
                    }
                }
            }
        }
    }

    /// Whether knet reports the link between two nodes as connected.
    pub(crate) fn is_link_connected(&self, a: Ix, b: Ix, link: usize) -> bool {
        self.links.contains(&(a.min(b), a.max(b), link))
    }

    /// Starts all nodes and resources: a scenario begins healthy.
    pub(crate) fn settle_at_start(&mut self) {
        self.update_links();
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

    pub(crate) fn form_membership(&mut self) {
        let mut done = BTreeSet::new();
        for node in 0..self.machines.len() {
            if !self.machines[node].runs_corosync() || done.contains(&node) {
                continue;
            }
            let members = self.component(node);
            done.extend(members.iter().copied());
            let partition = self.machines[node].partition;
            let stay = members.iter().all(|member| self.machines[*member].partition == partition);
            if !stay || self.partition_of(node).is_none_or(|partition| partition.members != members) {
                self.form_ring(&members);
            }
        }
        self.partitions.retain(|id, _| self.machines.iter().any(|machine| machine.partition == Some(*id)));
        self.update_device_vote();
    }

    /// Forms a new ring of `members`.
    fn form_ring(&mut self, members: &BTreeSet<Ix>) {
        let from: BTreeSet<u64> = members.iter().filter_map(|node| self.machines[*node].partition).collect();
        let rank = |id: &u64| {
            self.partitions.get(id).map(|partition| {
                let staying = partition.members.intersection(members).count();
                (partition.dc.is_some(), partition.quorate, staying, partition.epoch, partition.updates)
            })
        };
        let running = members.iter().map(|node| &self.machines[*node]).filter(|machine| machine.pacemaker);
        let base = running.filter_map(|machine| machine.partition).max_by_key(|id| (rank(id), *id));
        let seq =
            from.iter().filter_map(|id| self.partitions.get(id)).map(|partition| partition.seq).max().unwrap_or(0x1b)
                + 4;
        let mut partition = self.merged_cibs(base, members);
        partition.seq = seq;
        partition.plan = None;
        partition.is_collecting = false;
        let fencing = partition.configuration.has_fencing();
        for lost in partition.members.difference(members) {
            let status = partition.status.node(*lost);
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
            let stays = base.is_some() && self.machines[*node].partition == base;
            if stays && partition.status.is_member(*node) {
                continue;
            }
            // The worst case for a lost node that returns with Corosync alone: "peer process is no longer available".
            let status = partition.status.node(*node);
            let machine = &self.machines[*node];
            if status.unclean && status.expected_up && !machine.pacemaker && !machine.starts_pacemaker {
                continue;
            }
            partition.status.nodes.insert(*node, NodeStatus { join: Join::Pending, ..NodeStatus::default() });
            if self.machines[*node].pacemaker {
                self.soon(1400, SimEvent::Joined(*node));
            }
        }
        partition.dc = partition.dc.filter(|dc| members.contains(dc) && self.machines[*dc].pacemaker);
        partition.members.clone_from(members);
        partition.votes = self.merged_votes(members);
        self.count_votes(&mut partition);
        let (wait, next) = match partition.dc {
            Some(_) => (300, SimEvent::Schedule(id)),
            None => (self.election_ms(members), SimEvent::Elect(id)),
        };
        self.partitions.insert(id, partition);
        for node in members {
            self.machines[*node].partition = Some(id);
        }
        self.corosync_changes += 1;
        self.soon(wait, next);
        self.touch(id);
    }

    /// The status of `base`, with the highest CIB of the members that run Pacemaker.
    fn merged_cibs(&self, base: Option<u64>, members: &BTreeSet<Ix>) -> SimPartition {
        let running = members.iter().copied().filter(|node| self.machines[*node].pacemaker);
        let joining = running.filter(|node| base.is_none() || self.machines[*node].partition != base);
        let mut files = joining.map(|node| self.held_cib(node));
        let mut partition = base.and_then(|id| self.partitions.get(&id)).cloned().unwrap_or_default();
        if base.is_none()
            && let Some(first) = files.next()
        {
            partition.begin_with(first, self.machines.len());
        }
        files.for_each(|file| partition.load_if_higher(file));
        partition
    }

    /// How long nodes without a DC wait before they elect one, in milliseconds. If all have just started, they wait for
    /// an answer of an existing DC (`dc-deadtime`).
    pub(crate) fn election_ms(&self, members: &BTreeSet<Ix>) -> u64 {
        if members.iter().any(|node| self.machines[*node].has_joined) { 900 } else { 20_000 }
    }

    pub(crate) fn elect(&mut self, id: u64) {
        let Some(partition) = self.partitions.get_mut(&id).filter(|partition| partition.dc.is_none()) else { return };
        let able = |node: &&Ix| self.machines[**node].pacemaker && !self.machines[**node].leaving;
        let member = partition.members.iter().filter(able).find(|node| partition.status.is_member(**node));
        let leaving = partition.members.iter().find(|node| self.machines[**node].pacemaker);
        let Some(dc) = member.or_else(|| partition.members.iter().find(able)).or(leaving).copied() else { return };
        let joins = |node: &&Ix| able(node) && !partition.status.is_member(**node) && **node != dc;
        let joining: Vec<Ix> = partition.members.iter().filter(joins).copied().collect();
        partition.dc = Some(dc);
        self.join_dc(dc);
        for node in joining {
            self.soon(700, SimEvent::Joined(node));
        }
        self.touch(id);
        self.soon(250, SimEvent::Schedule(id));
    }

    /// A node joins the DC, and sends its operation history.
    pub(crate) fn join_dc(&mut self, node: Ix) {
        let machine = &mut self.machines[node];
        if machine.powered && machine.frozen {
            self.soon(1000, SimEvent::Joined(node));
            return;
        }
        let Some(id) = machine.partition.filter(|_| machine.pacemaker && machine.runs_corosync()) else { return };
        // Without a DC, it joins after the election.
        let Some(partition) = self.partitions.get_mut(&id).filter(|partition| partition.dc.is_some()) else { return };
        if partition.status.is_member(node) {
            return;
        }
        let (attributes, instances) = (machine.attributes.clone(), machine.lrm.clone());
        let status = NodeStatus {
            join: Join::Member,
            expected_up: true,
            shutdown: machine.leaving,
            attributes,
            instances,
            ..NodeStatus::default()
        };
        partition.status.nodes.insert(node, status);
        partition.is_collecting = partition.dc.is_some_and(|dc| dc != node && partition.status.is_member(dc));
        if partition.is_collecting {
            self.after(COLLECT_DELAY, SimEvent::Collected(id));
        }
        self.machines[node].has_joined = true;
        self.touch(id);
        // Resources are started there only after the probes.
        self.soon(700, SimEvent::Schedule(id));
    }

    /// The DC has collected the history of all members.
    pub(crate) fn finish_collecting(&mut self, id: u64) {
        if let Some(partition) = self.partitions.get_mut(&id) {
            partition.is_collecting = false;
            partition.updates += 1;
        }
    }
}
