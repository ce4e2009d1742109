//! Nodes that leave and join, and the quorum.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use hatui_parsers::history::meaning::{Meaning, TroubleTopic, WarningKind};

use super::super::occurrence::{NodeNews, OccurrenceKind};
use super::super::timeline::UNNAMED;
use super::LogReader;
use crate::wire::Stamp;

/// The lines of one change of the membership are at most this far apart.
const ONE_CHANGE: Duration = Duration::from_secs(5);

/// The longest time from the loss of the token to the next membership.
const CONSENSUS: Duration = Duration::from_mins(2);

/// The longest time from the start of Pacemaker to its first message about the quorum.
const START_UP: Duration = Duration::from_mins(1);

/// Several daemons log a shutdown, and the scheduler does so in each run.
const ONE_SHUTDOWN: Duration = Duration::from_mins(1);

#[derive(Default)]
pub(super) struct LoggedPeers<'a> {
    /// The last line about the shutdown of each node.
    leaving: BTreeMap<&'a str, Stamp>,
    /// The nodes that have joined since Pacemaker started, and not left.
    present: BTreeSet<String>,
    /// Whether the log has a start of Pacemaker, after which the controller has not listed the name of this node.
    can_have_alias: bool,
    /// The ids of the nodes that have left Corosync's membership.
    absent_ids: BTreeSet<&'a str>,
    /// When Pacemaker started, until it first has quorum.
    awaits_quorum: Option<Stamp>,
}

impl<'a> LogReader<'a> {
    pub(super) fn read_membership(&mut self, meaning: Meaning<'a>) {
        let own = self.own_node();
        // Corosync has only ids for the nodes, so any other record of the membership is preferred.
        let by_corosync = !self.has_named_members;
        match meaning {
            Meaning::Start => {
                self.peers.leaving.clear();
                self.peers.present.clear();
                self.peers.can_have_alias = true;
                self.peers.awaits_quorum = Some(self.at);
            }
            Meaning::Shutdown => self.read_shutdown(own),
            Meaning::ShutdownOf(node) if self.is_own_alias(node) => self.read_shutdown(own),
            Meaning::ShutdownOf(node) => self.read_shutdown(node),
            Meaning::Lost(node) if node != own => self.read_departure(node),
            Meaning::Member(node) if node != own => self.read_join(node),
            Meaning::Member(_) => self.peers.can_have_alias = false,
            Meaning::PeerStarted(node) if node != own && self.is_only_sign_of_join(node) => self.read_join(node),
            Meaning::QuorumLost if !self.is_first_quorum_state() => self.add_news(own, NodeNews::QuorumLost),
            Meaning::QuorumGained => {
                self.peers.awaits_quorum = None;
                self.add_news(own, NodeNews::QuorumGained);
            }
            Meaning::TokenLost { timeout_ms } => {
                self.add(OccurrenceKind::TokenLost(timeout_ms.map(|ms| Duration::from_millis(ms.into()))));
                self.add_remark("corosync", WarningKind::Echo, "A processor failed, forming new configuration");
            }
            Meaning::LinkDown { id, link } if !self.has_left(id) => {
                let text = format!("link {link} to node {id} is down");
                self.add_remark("corosync", WarningKind::Trouble(TroubleTopic::Network), &text);
            }
            Meaning::NoLeaveMessage(ids) => {
                self.add_remark("corosync", WarningKind::Echo, &format!("no leave message from node {ids}"));
            }
            Meaning::Membership { joined, left, .. } if by_corosync => self.read_ids(joined, left),
            Meaning::Membership { joined, .. } if !joined.is_empty() => {
                if let Some(node) = self.fencing_target_with_id(joined) {
                    self.read_join(node);
                }
            }
            Meaning::CorosyncQuorum { is_quorate } if by_corosync => {
                self.add_news(own, if is_quorate { NodeNews::QuorumGained } else { NodeNews::QuorumLost });
            }
            _ => {}
        }
    }

    /// Whether a "Quorum lost" only reports the state in which Pacemaker has found the cluster.
    fn is_first_quorum_state(&self) -> bool {
        let has_joined = self.after(ONE_CHANGE).any(|line| line == Meaning::Member(self.own_node()));
        has_joined || self.is_within(START_UP, self.peers.awaits_quorum)
    }

    fn read_shutdown(&mut self, node: &'a str) {
        let earlier = self.peers.leaving.insert(node, self.at);
        let is_forced = node == self.own_node() && self.has_just_given_up();
        if !is_forced && !self.is_within(ONE_SHUTDOWN, earlier) {
            self.add_news(node, NodeNews::Shutdown);
        }
    }

    /// A node that was renamed, as from the `node1` of Debian's package, was its own only member and stops with itself.
    fn is_own_alias(&self, node: &str) -> bool {
        self.peers.can_have_alias
            && self.peers.present.iter().eq([node])
            && self.around(ONE_CHANGE).any(|line| line == Meaning::Shutdown)
    }

    /// The controller logs no join if only Pacemaker restarts, and no name if corosync.conf has none.
    fn is_only_sign_of_join(&self, node: &str) -> bool {
        self.peers.leaving.contains_key(node)
            || !self.peers.present.contains(node) && self.after(START_UP).all(|line| line != Meaning::Member(node))
    }

    fn read_join(&mut self, node: &str) {
        self.peers.present.insert(node.to_owned());
        self.peers.leaving.remove(node);
        self.add_news(node, NodeNews::Joined);
    }

    fn read_departure(&mut self, node: &str) {
        self.peers.present.remove(node);
        self.peers.leaving.remove(node);
        if self.has_leave_message() {
            self.add_news(node, NodeNews::LeftCleanly { was_asked: self.were_asked_to_leave() });
        }
        self.add_news(node, NodeNews::Lost);
    }

    /// Whether each node that leaves in this change of the membership was asked to stop.
    fn were_asked_to_leave(&self) -> bool {
        let near = self.around(ONE_CHANGE).chain(self.lines[self.position].message);
        let lists = near.filter_map(|line| if let Meaning::Membership { left, .. } = line { Some(left) } else { None });
        let mut ids = lists.flat_map(str::split_whitespace);
        ids.all(|id| self.before(ONE_SHUTDOWN).any(|line| line == Meaning::CorosyncShutdownOf(id)))
    }

    /// Corosync logs only a missing leave message, so a clean departure is one without any sign of a failure.
    fn has_leave_message(&self) -> bool {
        let mut near = self.around(ONE_CHANGE).chain(self.lines[self.position].message);
        let mut signs = self.before(CONSENSUS).chain(self.after(ONE_CHANGE));
        near.any(|line| matches!(line, Meaning::Membership { left, .. } if !left.is_empty()))
            && !signs.any(|line| {
                matches!(line, Meaning::TokenLost { .. } | Meaning::NoLeaveMessage(_) | Meaning::WillBeFenced { .. })
            })
    }

    /// Whether the node with this id has just left. Its links then go down, also after a clean stop.
    fn has_left(&self, id: &str) -> bool {
        let last_change = self.before(ONE_SHUTDOWN).find_map(|line| match line {
            Meaning::Membership { joined, .. } if joined.split(' ').any(|other| other == id) => Some(false),
            Meaning::Membership { left, .. } if left.split(' ').any(|other| other == id) => Some(true),
            _ => None,
        });
        last_change.unwrap_or(false)
    }

    /// In an excerpt without the controller's membership, only the decision to fence names the node that has left.
    fn fencing_target_with_id(&self, id: &str) -> Option<&'a str> {
        let mut node = None;
        for line in self.before(CONSENSUS) {
            match line {
                Meaning::WillBeFenced { target, .. } => node = Some(target),
                Meaning::Membership { left, .. } => return node.filter(|_| left == id),
                Meaning::Lost(_) | Meaning::Booted => break,
                _ => {}
            }
        }
        None
    }

    fn read_ids(&mut self, joined: &'a str, left: &'a str) {
        // The limit of Corosync.
        const MOST_NODES: usize = 384;
        for id in left.split_whitespace().take(MOST_NODES) {
            if self.peers.absent_ids.insert(id) {
                self.read_departure(&format!("{UNNAMED}{id}"));
            }
        }
        for id in joined.split_whitespace() {
            if self.peers.absent_ids.remove(id) {
                self.read_join(&format!("{UNNAMED}{id}"));
            }
        }
    }
}
