//! Corosync's votequorum, by its `exec/votequorum.c`, and a qdevice with the algorithm `ffsplit`.

use std::collections::BTreeSet;

use crate::answers::ToolOutput;
use crate::pacemaker::status::Ix;
use crate::world::{SimEvent, SimPartition, World};

/// What the members of a ring agree on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct RingVotes {
    pub(crate) expected: usize,
    pub(crate) needed: usize,
    pub(crate) device_votes: usize,
    pub(crate) has_device_vote: bool,
    /// `wait_for_all` withholds quorum until all expected votes are there.
    is_waiting: bool,
}

impl RingVotes {
    pub(crate) const fn cast_by_device(self) -> usize {
        if self.has_device_vote { self.device_votes } else { 0 }
    }
}

/// A change of the votes by a command.
#[derive(Debug, Clone, Copy)]
pub(crate) enum VoteCommand {
    CancelWaitForAll,
    Expect(usize),
    OwnVotes(usize),
    DeviceVotes(usize),
    /// The values of `corosync.conf` are in force again.
    Reload,
}

impl VoteCommand {
    pub(crate) fn read(program: &str, args: &[&str]) -> Option<Self> {
        match (program, args) {
            ("corosync-cmapctl", ["-s", "quorum.cancel_wait_for_all", ..]) => Some(Self::CancelWaitForAll),
            ("corosync-quorumtool", ["-e", votes]) => Some(Self::Expect(votes.parse::<u16>().ok()?.into())),
            ("corosync-quorumtool", ["-v", votes]) => Some(Self::OwnVotes(votes.parse::<u16>().ok()?.into())),
            ("corosync-cmapctl", ["-s", "quorum.device.votes", "u32", votes]) => {
                Some(Self::DeviceVotes(votes.parse::<u16>().ok()?.into()))
            }
            ("corosync-cfgtool", ["-R"]) => Some(Self::Reload),
            _ => None,
        }
    }
}

impl World {
    /// `two_node` implies it.
    pub(crate) const fn waits_for_all(&self) -> bool {
        self.scenario.two_node || self.scenario.wait_for_all
    }

    /// The state of a Corosync that has just started. It expects the vote of a qdevice only when all nodes have joined.
    pub(crate) fn configured_votes(&self) -> RingVotes {
        let device_votes = usize::from(self.scenario.qdevice);
        let expected = self.machines.len() + if self.scenario.wait_for_all { device_votes } else { 0 };
        let needed = self.majority(expected, 0);
        RingVotes { expected, needed, device_votes, has_device_vote: false, is_waiting: self.waits_for_all() }
    }

    fn majority(&self, expected: usize, total: usize) -> usize {
        if self.scenario.two_node { 1 } else { expected.max(total) / 2 + 1 }
    }

    pub(crate) fn votes_of(&self, node: Ix) -> usize {
        self.machines[node].votes.unwrap_or(1)
    }

    /// `quorum.device.votes` in the running Corosync of a node.
    pub(crate) fn device_votes_on(&self, node: Ix) -> usize {
        self.machines[node].device_votes.unwrap_or(usize::from(self.scenario.qdevice))
    }

    pub(crate) fn member_votes(&self, members: &BTreeSet<Ix>) -> usize {
        members.iter().map(|node| self.votes_of(*node)).sum()
    }

    /// Of two halves that both run, qnetd prefers the one with the lowest node id.
    fn gets_device_vote(&self, members: &BTreeSet<Ix>) -> bool {
        let nodes = self.machines.len();
        let mut others = (0..nodes).filter(|node| !members.contains(node)).map(|node| &self.machines[node]);
        let wins_tie = members.contains(&0)
            || !others.all(|other| other.runs_corosync() && other.qdevice && other.partition.is_some());
        let is_asked = self.is_qnetd_up && members.iter().any(|node| self.machines[*node].qdevice);
        is_asked && (2 * members.len() > nodes || (2 * members.len() == nodes && wins_tie))
    }

    /// The state of a new ring. Nodes without quorum take the expected votes of those with quorum, even lower ones.
    pub(crate) fn merged_votes(&self, members: &BTreeSet<Ix>) -> RingVotes {
        let sides = members.iter().map(|node| {
            self.partition_of(*node).map_or((false, self.configured_votes()), |side| (side.quorate, side.votes))
        });
        sides.max_by_key(|(quorate, votes)| (*quorate, votes.expected)).map_or_default(|(_, votes)| votes)
    }

    /// Decides on quorum. The expected votes rise to those present, and a qdevice counts there even if it does not vote.
    pub(crate) fn count_votes(&mut self, partition: &mut SimPartition) {
        // `ffsplit` needs one vote on each node: otherwise corosync-qdevice exits.
        if partition.members.iter().any(|node| self.votes_of(*node) != 1) {
            self.end_qdevices(&partition.members);
        }
        let votes = &mut partition.votes;
        let of_members = self.member_votes(&partition.members);
        votes.has_device_vote = self.gets_device_vote(&partition.members);
        votes.device_votes = partition.members.iter().map(|node| self.device_votes_on(*node)).max().unwrap_or(0);
        let total = of_members + votes.cast_by_device();
        votes.expected = votes.expected.max(of_members + votes.device_votes);
        votes.needed = self.majority(votes.expected, total);
        partition.quorate = total >= votes.needed && (!votes.is_waiting || total == votes.expected);
        votes.is_waiting = self.waits_for_all() && !partition.quorate;
    }

    fn end_qdevices(&mut self, members: &BTreeSet<Ix>) {
        for node in members {
            self.machines[*node].qdevice = false;
        }
    }

    /// Each write to a key below `quorum` makes Corosync read its votes again, which undoes `-e` and `-v`.
    fn reread_votes(&mut self, node: Ix, votes: &mut RingVotes) {
        self.machines[node].votes = None;
        votes.expected = self.configured_votes().expected;
    }

    fn recount(&mut self, id: u64) {
        let Some(mut partition) = self.partitions.remove(&id) else { return };
        self.count_votes(&mut partition);
        self.partitions.insert(id, partition);
        self.corosync_changes += 1;
        self.touch(id);
        self.soon(200, SimEvent::Schedule(id));
    }

    /// Gives the vote of the qdevice to the ring that is due now.
    pub(crate) fn update_device_vote(&mut self) {
        let changed = self
            .partitions
            .iter()
            .filter(|(_, ring)| ring.votes.has_device_vote != self.gets_device_vote(&ring.members));
        for id in changed.map(|(id, _)| *id).collect::<Vec<_>>() {
            self.recount(id);
        }
    }

    pub(crate) fn change_votes(&mut self, node: Ix, command: VoteCommand) -> ToolOutput {
        let Some((id, ring)) = self.machines[node].partition.zip(self.partition_of(node)) else {
            return ToolOutput::error("Cannot initialize CMAP service\n", 1, 5);
        };
        let mut votes = ring.votes;
        let total = self.member_votes(&ring.members) + votes.cast_by_device();
        let members = ring.members.clone();
        match command {
            VoteCommand::CancelWaitForAll => {
                self.reread_votes(node, &mut votes);
                votes.is_waiting = false;
            }
            VoteCommand::DeviceVotes(count) => {
                self.reread_votes(node, &mut votes);
                self.machines[node].device_votes = Some(count);
            }
            VoteCommand::Expect(expected) => {
                if expected < total || (ring.quorate && self.majority(expected, total) > total) {
                    return ToolOutput::error("Unable to set expected votes: CS_ERR_INVALID_PARAM\n", 1, 10);
                }
                votes.expected = expected;
                if votes.device_votes == 0 {
                    self.end_qdevices(&members);
                }
            }
            VoteCommand::OwnVotes(own) => {
                let total = total - self.votes_of(node) + own;
                if self.majority(votes.expected, total) > total {
                    let message = format!("Unable to set votes {own} for nodeid: {}: CS_ERR_INVALID_PARAM\n", node + 1);
                    return ToolOutput::error(message, 1, 10);
                }
                self.machines[node].votes = Some(own);
            }
            VoteCommand::Reload => {
                for member in members {
                    self.reread_votes(member, &mut votes);
                    self.machines[member].device_votes = None;
                }
            }
        }
        if let Some(ring) = self.partitions.get_mut(&id) {
            ring.votes = votes;
        }
        self.recount(id);
        ToolOutput::text("", 10)
    }
}
