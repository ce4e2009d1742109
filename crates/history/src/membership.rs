//! What a change of the membership was, judged by the records of all nodes and by what followed.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::occurrence::{CallTask, NodeNews, Occurrence, OccurrenceKind};
use super::timeline::{AT_ONCE, REACTION, SCHEDULER_DELAY, Timeline, UNNAMED};
use crate::model::NodeName;
use crate::wire::Stamp;

/// How long after a split a fencing still decides it.
const SPLIT_DECIDED: Duration = Duration::from_mins(10);

/// The usual time from the first line of a node to the start of Pacemaker, at the most.
const BOOT: Duration = Duration::from_mins(2);

/// What a node did while another one was down without a record.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PeerFate {
    Restarted,
    /// The other node did not find it after its own start.
    Missed,
    /// It ran, or nothing is known.
    Other,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum RemoteConnection {
    Open,
    Failed,
    Stopped,
}

impl NodeNews {
    fn is_fencing_result(&self) -> bool {
        matches!(self, Self::FenceAgent { is_done: true, .. } | Self::Fenced { is_done: true, .. })
    }

    /// Whether a node itself has logged that it is fenced.
    pub(super) fn is_own_fencing(&self) -> bool {
        match self {
            Self::ResetsItself { .. } => true,
            Self::DaemonFailed { reason, .. } => reason.contains("just fenced"),
            _ => false,
        }
    }
}

impl Occurrence {
    pub(super) fn news_of(&self, node: &NodeName) -> Option<&NodeNews> {
        match &self.what {
            OccurrenceKind::Node(subject, news) if subject == node => Some(news),
            _ => None,
        }
    }
}

impl Timeline {
    /// When two nodes lose each other, both are alive and keep their logs. Only one that is fenced goes down.
    pub(super) fn decide_splits(&mut self) {
        let apart: Vec<bool> = self.occurrences.iter().map(|occurrence| self.is_apart(occurrence)).collect();
        for (occurrence, _) in self.occurrences.iter_mut().zip(apart).filter(|(_, is_apart)| *is_apart) {
            if let OccurrenceKind::Node(_, news) = &mut occurrence.what {
                *news = NodeNews::Apart;
            }
        }
    }

    fn is_apart(&self, occurrence: &Occurrence) -> bool {
        let OccurrenceKind::Node(other, NodeNews::Lost) = &occurrence.what else { return false };
        let own = &occurrence.source.node;
        let is_mutual = self
            .while_apart(occurrence.at, [own, other])
            .any(|known| known.source.node == *other && known.news_of(own) == Some(&NodeNews::Lost));
        if !is_mutual {
            return self.has_lost_race(occurrence, other);
        }
        let mut later = self.between(occurrence.at, occurrence.at + SPLIT_DECIDED).iter();
        let end = later.find(|known| {
            let news = known.news_of(own).or(known.news_of(other));
            matches!(news, Some(NodeNews::Fenced { is_done: true, .. } | NodeNews::Joined))
        });
        !matches!(end.and_then(|end| end.news_of(other)), Some(NodeNews::Fenced { .. }))
    }

    /// Whether the reporter of a loss went down before it had fenced the other node, which has no log.
    /// That is how a split reads on its losing side.
    fn has_lost_race(&self, loss: &Occurrence, other: &NodeName) -> bool {
        let own = &loss.source.node;
        if loss.is_from_input() || self.has_log(other, loss.at) || !self.is_sudden(loss, other) {
            return false;
        }
        let mut has_ended = false;
        for later in self.between(loss.at, loss.at + SPLIT_DECIDED) {
            match (later.news_of(own), later.news_of(other)) {
                (Some(NodeNews::Started | NodeNews::Booted), _) => has_ended = true,
                (Some(news), _) if news.is_own_fencing() => has_ended = true,
                (Some(NodeNews::Shutdown | NodeNews::RebootAsked { .. }), _) => break,
                // A node that is cut off from the storage learns of its fencing only when the links are back.
                (_, Some(NodeNews::Joined)) => return has_ended || self.learns_of_fencing(own, later.at),
                (_, Some(NodeNews::Fenced { is_done: true, .. } | NodeNews::Booted)) => return false,
                (_, Some(NodeNews::WillBeFenced { .. })) if has_ended => return false,
                _ => {}
            }
        }
        has_ended
    }

    fn learns_of_fencing(&self, node: &NodeName, at: Stamp) -> bool {
        self.between(at, at + REACTION).iter().filter_map(|next| next.news_of(node)).any(NodeNews::is_own_fencing)
    }

    /// Whether nothing has announced the loss of a cluster node, and no third node confirms it.
    fn is_sudden(&self, loss: &Occurrence, node: &NodeName) -> bool {
        let earlier = self.between(loss.at.before(SPLIT_DECIDED), loss.at).iter();
        let earlier = earlier.take_while(|known| !core::ptr::eq(*known, loss));
        let near = self.between(loss.at.before(REACTION), loss.at + REACTION);
        matches!(earlier.filter_map(|known| known.news_of(node)).last(), None | Some(NodeNews::Joined))
            && near.iter().all(|known| known.what != loss.what || known.source.node == loss.source.node)
            && near.iter().filter_map(Occurrence::agent_call).all(|call| call.resource.as_str() != node.as_str())
    }

    /// The occurrences around a loss, back and forth to a start or a join of one of two nodes.
    fn while_apart<'a>(&'a self, at: Stamp, nodes: [&'a NodeName; 2]) -> impl Iterator<Item = &'a Occurrence> {
        let earlier = self.between(at.before(REACTION), at).iter().rev();
        let later = self.between(at, at + REACTION).iter();
        earlier
            .take_while(move |known| !is_arrival(known, nodes))
            .chain(later.take_while(move |known| !is_arrival(known, nodes)))
    }

    /// Whether a node has itself recorded that it lost the reporter of its loss.
    pub(super) fn was_cut_off(&self, node: &NodeName, loss: &Occurrence) -> bool {
        let reporter = &loss.source.node;
        self.while_apart(loss.at, [node, reporter]).filter(|known| known.source.node == *node).any(|known| {
            matches!(known.news_of(reporter), Some(NodeNews::Lost | NodeNews::Apart))
                || known.news_of(node) == Some(&NodeNews::QuorumLost)
        })
    }

    /// A host on the other side of a split that only Corosync has logged. Hosts on the same side lose the same ids.
    pub(super) fn host_across_split(&self, loss: &Occurrence) -> Option<&NodeName> {
        let mut lost_ids: BTreeMap<&NodeName, BTreeSet<&NodeName>> = BTreeMap::new();
        for near in self.between(loss.at.before(REACTION), loss.at + REACTION) {
            match &near.what {
                OccurrenceKind::Node(_, NodeNews::Joined) if near.at > loss.at => break,
                OccurrenceKind::Node(_, NodeNews::Joined) => lost_ids.clear(),
                OccurrenceKind::Node(id, NodeNews::Lost) if id.as_str().starts_with(UNNAMED) => {
                    lost_ids.entry(&near.source.node).or_default().insert(id);
                }
                _ => {}
            }
        }
        let own = lost_ids.get(&loss.source.node)?;
        lost_ids.iter().find(|(_, ids)| ids.is_disjoint(own)).map(|(host, _)| *host)
    }

    /// Whether the fencing of a node was decided before a time, and is carried out after it.
    pub(super) fn awaits_fencing(&self, node: &NodeName, at: Stamp) -> bool {
        // A node that the cluster uses again is fenced for another reason.
        let later = self.between(at, at + SPLIT_DECIDED).iter().take_while(|known| {
            !known
                .agent_call()
                .is_some_and(|call| call.node == *node && matches!(call.task, CallTask::Probe | CallTask::Start))
        });
        let mut later = later.filter_map(|known| known.news_of(node));
        self.has_open_fencing(node, at) && later.any(NodeNews::is_fencing_result)
    }

    /// Whether the fencing of a node was decided before a time, and had no result until then.
    pub(super) fn has_open_fencing(&self, node: &NodeName, at: Stamp) -> bool {
        let earlier = self.between(at.before(SPLIT_DECIDED), at).iter().filter_map(|known| known.news_of(node));
        let mut steps =
            earlier.filter(|news| news.is_fencing_result() || matches!(news, NodeNews::WillBeFenced { .. }));
        steps.next_back().is_some_and(|last| !last.is_fencing_result())
    }

    /// Whether a node has lost quorum and several other nodes at once.
    pub(super) fn is_left_alone(&self, node: &NodeName, at: Stamp) -> bool {
        let mut own = self.between(at.before(AT_ONCE), at + AT_ONCE).iter().filter(|near| near.source.node == *node);
        let losses = own.clone().filter(|near| matches!(near.what, OccurrenceKind::Node(_, NodeNews::Lost)));
        let lost: BTreeSet<_> = losses.map(Occurrence::trigger_subject).collect();
        lost.len() > 1 && own.any(|near| near.news_of(node) == Some(&NodeNews::QuorumLost))
    }

    /// Whether a node is reported as a member, or as missing, shortly after a time.
    pub(super) fn names_members_soon(&self, at: Stamp) -> bool {
        self.between(at, at + REACTION * 2)
            .iter()
            .any(|next| matches!(next.what, OccurrenceKind::Node(_, NodeNews::Joined | NodeNews::WillBeFenced { .. })))
    }

    /// Whether Pacemaker on a node is between its start and its first operation.
    pub(super) fn is_starting(&self, node: &NodeName, at: Stamp) -> bool {
        let before = self.between(at.before(SCHEDULER_DELAY), at).iter().rfind(|near| is_start_or_call(near, node));
        let after = self.between(at, at + SCHEDULER_DELAY).iter().find(|near| is_start_or_call(near, node));
        before.is_some_and(|before| before.agent_call().is_none()) && after.and_then(Occurrence::agent_call).is_some()
    }

    /// `start`: when the other node started again.
    pub(super) fn fate_of(&self, peer: &NodeName, start: Stamp) -> PeerFate {
        let mut fate = PeerFate::Other;
        let mut joined = None;
        for later in self.between(start, start + Duration::from_hours(24 * 365)) {
            match later.news_of(peer) {
                // Corosync joins before Pacemaker starts.
                _ if joined.is_some_and(|joined| later.at.since(joined) > SCHEDULER_DELAY) => break,
                // Lines from before its boot show that the peer ran on, also if none of them is understood.
                Some(NodeNews::Started | NodeNews::Booted) if self.has_lines(peer, start, later.at.before(BOOT)) => {
                    break;
                }
                Some(NodeNews::Started | NodeNews::Booted) => return PeerFate::Restarted,
                Some(NodeNews::Joined) => joined = joined.or(Some(later.at)),
                Some(NodeNews::Lost | NodeNews::WillBeFenced { .. } | NodeNews::Fenced { .. }) => {
                    if joined.is_some() {
                        break;
                    }
                    fate = PeerFate::Missed;
                }
                Some(NodeNews::Shutdown) => break,
                _ if later.agent_call().is_some_and(|call| call.node == *peer) => break,
                _ => {}
            }
        }
        fate
    }

    fn has_lines(&self, node: &NodeName, from: Stamp, to: Stamp) -> bool {
        let next = self.logged.get(node).and_then(|times| times.get(times.partition_point(|at| *at < from)));
        next.is_some_and(|at| *at < to)
    }

    /// A Remote or guest node leaves whenever the cluster stops its connection, which has the name of the node.
    pub(super) fn drop_remote_stops(&mut self) {
        let mut connections: BTreeMap<&str, RemoteConnection> = BTreeMap::new();
        let mut kept = Vec::with_capacity(self.occurrences.len());
        for occurrence in &self.occurrences {
            if let Some(call) = occurrence.agent_call() {
                let state = connections.entry(call.resource.as_str()).or_insert(RemoteConnection::Open);
                match call.task {
                    _ if call.is_failure() => *state = RemoteConnection::Failed,
                    CallTask::Start | CallTask::Migrate => *state = RemoteConnection::Open,
                    CallTask::Stop if *state == RemoteConnection::Open => *state = RemoteConnection::Stopped,
                    _ => {}
                }
            }
            kept.push(match &occurrence.what {
                OccurrenceKind::Node(node, NodeNews::Lost | NodeNews::LeftCleanly { .. }) => {
                    match connections.get(node.as_str()) {
                        Some(RemoteConnection::Failed) => true,
                        Some(RemoteConnection::Stopped) => false,
                        _ => !self.stops_connection(node, occurrence.at),
                    }
                }
                _ => true,
            });
        }
        let mut kept = kept.into_iter();
        self.occurrences.retain(|_| kept.next().unwrap_or(true));
    }

    fn stops_connection(&self, node: &NodeName, at: Stamp) -> bool {
        let mut calls = self.between(at, at + AT_ONCE).iter().filter_map(Occurrence::agent_call);
        let next = calls.find(|call| call.resource.as_str() == node.as_str());
        next.is_some_and(|call| call.task == CallTask::Stop && !call.is_failure())
    }
}

fn is_start_or_call(occurrence: &Occurrence, node: &NodeName) -> bool {
    occurrence.news_of(node) == Some(&NodeNews::Started)
        || occurrence.agent_call().is_some_and(|call| call.node == *node)
}

fn is_arrival(occurrence: &Occurrence, nodes: [&NodeName; 2]) -> bool {
    nodes.iter().any(|node| matches!(occurrence.news_of(node), Some(NodeNews::Started | NodeNews::Joined)))
}
