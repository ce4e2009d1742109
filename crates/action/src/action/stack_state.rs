//! The states that a stop and a start pass through. Most are read from single nodes: there is no cluster status then.

use core::time::Duration;
use std::collections::BTreeMap;

use crate::model::AccessObstacle;
use crate::model::tools::drbd::generations::Relation;
use crate::model::tools::outage::stored::{STOP_MARK, StoredCopy, StoredState};
use crate::model::{
    ConnectionErrorKind, ConnectionState, Contact, DiskState, DrbdName, DrbdRole, Feed, NodeConnection, NodeName,
    NodeState, ResourceId, View,
};
use crate::situation::Situation;
use crate::situation::operands::list;
use crate::wire::NodeKey;

/// The longest wait for the services.
pub(super) const SERVICES_LIMIT: Duration = Duration::from_mins(20);

/// A state during a stop or a start.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum StackState {
    /// Pacemaker runs on a node, or not.
    Pacemaker(NodeName, bool),
    /// Corosync runs on a node, or not.
    Corosync(NodeName, bool),
    /// These nodes are in one membership of Corosync.
    Membership(Vec<NodeName>),
    /// A node has joined the DC.
    Joined(NodeName),
    /// The DC no longer has a node as a member, and need not fence it.
    Left(NodeName),
    /// The cluster has quorum.
    Quorum,
    /// `stop-all-resources` is on, or not.
    StopsAll(bool),
    /// The mark of hatui's stop is set, or not.
    Marked(bool),
    /// No resource runs, except fence devices.
    ServicesStopped,
    /// All services that should run do.
    ServicesRun,
    /// No DRBD resource is Primary on a node.
    NoPrimary(NodeName),
    /// By their metadata, all copies of a DRBD resource have the same data.
    CopiesEqual(DrbdName),
    /// Nothing shows that a node is alive.
    Silent(NodeName),
    /// Only the exit code of its command shows this.
    Unobserved,
    /// These top-level resources serve.
    ServicesUp(Vec<ResourceId>),
    /// Pacemaker has started a primitive on a node.
    RunsOn(ResourceId, NodeName),
    /// The copies of a DRBD resource on these nodes are connected and UpToDate.
    InSync(DrbdName, Vec<NodeName>),
    /// The cluster has quorum, and so the step that would give it is left out.
    EnoughVotes,
    /// Each connected node has been asked for the present metadata of a DRBD resource.
    CopiesRead(DrbdName),
}

/// Why a state does not hold, or is unknown.
pub(super) enum Unmet {
    /// The actual state.
    Differs(String),
    /// The missing data.
    Unknown(String),
}

fn require(is_so: bool, actual: impl FnOnce() -> String) -> Result<(), Unmet> {
    if is_so { Ok(()) } else { Err(Unmet::Differs(actual())) }
}

impl StackState {
    pub(super) fn description(&self) -> String {
        let runs = |on: &bool| if *on { "runs" } else { "is stopped" };
        let set = |on: &bool| if *on { "set" } else { "not set" };
        match self {
            Self::Pacemaker(node, on) => format!("Pacemaker {} on {node}", runs(on)),
            Self::Corosync(node, on) => format!("Corosync {} on {node}", runs(on)),
            Self::Membership(nodes) => format!("Corosync has the members {}", list(nodes)),
            Self::Joined(node) => format!("{node} has joined"),
            Self::Left(node) => format!("{node} has left"),
            Self::Quorum | Self::EnoughVotes => "the cluster has quorum".to_owned(),
            Self::StopsAll(on) => format!("stop-all-resources is {}", set(on)),
            Self::Marked(on) => format!("{STOP_MARK} is {}", set(on)),
            Self::ServicesStopped => "all services are stopped".to_owned(),
            Self::ServicesRun => "all services run".to_owned(),
            Self::NoPrimary(node) => format!("no DRBD resource is Primary on {node}"),
            Self::CopiesEqual(name) => format!("the copies of {name} are equal"),
            Self::CopiesRead(name) => format!("the metadata of {name} is read"),
            Self::Silent(node) => format!("{node} shows no sign of life"),
            Self::ServicesUp(_) => "the services run".to_owned(),
            Self::RunsOn(id, node) => format!("{id} runs on {node}"),
            Self::InSync(name, _) => format!("the resync of {name} has ended"),
            Self::Unobserved => "the command has succeeded".to_owned(),
        }
    }

    pub(super) fn check(&self, situation: Situation<'_>) -> Result<(), Unmet> {
        let Situation { cluster, now } = situation;
        let unknown = || Unmet::Unknown(format!("unknown whether {}", self.description()));
        let view = |node: &NodeName, feed| {
            cluster.connected_view(node).filter(|view| view.is_fresh(feed, now)).ok_or_else(unknown)
        };
        let status = || situation.status().filter(|_| situation.is_fresh()).ok_or_else(unknown);
        match self {
            Self::Pacemaker(node, on) => {
                let runs = view(node, Feed::Pacemaker)?.runs_pacemaker().ok_or_else(unknown)?;
                require(runs == *on, || Self::Pacemaker(node.clone(), runs).description())
            }
            Self::Corosync(node, on) => {
                let runs = view(node, Feed::Corosync)?.runs_corosync().ok_or_else(unknown)?;
                require(runs == *on, || Self::Corosync(node.clone(), runs).description())
            }
            // One node that reports them all is enough. Without Pacemaker, members may have no names.
            Self::Membership(nodes) => {
                let reports = nodes.iter().filter_map(|node| view(node, Feed::Corosync).ok()?.quorum.as_ref());
                let most = reports.map(|quorum| quorum.value.members.len()).max().unwrap_or(0);
                require(most >= nodes.len(), || format!("Corosync has {most} of {} members", nodes.len()))
            }
            Self::Joined(node) => {
                let has_dc = status()?.dc.name().is_some();
                let member = situation.member(node).filter(|member| member.pending != Some(true));
                require(has_dc && member.is_some_and(|member| member.state().is_up()), || {
                    format!("{node} has not joined")
                })
            }
            Self::Left(node) => {
                status()?;
                let offline = [NodeState::Offline, NodeState::OfflineStandby, NodeState::OfflineMaintenance];
                require(situation.member(node).is_some_and(|member| offline.contains(&member.state())), || {
                    format!("{node} is not OFFLINE")
                })
            }
            Self::Quorum | Self::EnoughVotes => {
                require(situation.has_quorum().ok_or_else(unknown)?, || "no quorum".to_owned())
            }
            Self::StopsAll(on) => {
                require(stops_all(situation).ok_or_else(unknown)? == *on, || Self::StopsAll(!on).description())
            }
            Self::Marked(on) => {
                stops_all(situation).ok_or_else(unknown)?;
                require(cluster.option(STOP_MARK).is_some() == *on, || Self::Marked(!on).description())
            }
            Self::ServicesStopped => {
                let active = status()?.primitives().filter(|part| !part.on.is_empty() && !part.is_fence_device());
                let active: Vec<_> = active.map(|part| &part.id).collect();
                require(active.is_empty(), || format!("still running: {}", list(&active)))
            }
            Self::ServicesRun => {
                let down = situation.services_down().ok_or_else(unknown)?;
                require(down.is_empty(), || format!("still down: {}", list(&down)))
            }
            Self::NoPrimary(node) => match primaries(view(node, Feed::Drbd)?).next() {
                Some(name) => Err(Unmet::Differs(format!("{name} is Primary on {node}"))),
                None => Ok(()),
            },
            Self::CopiesEqual(name) => {
                let mut copies = stored_copies(situation, name).ok_or_else(unknown)?;
                let (first, own) = copies.pop_first().ok_or_else(unknown)?;
                copies.iter().try_for_each(|(node, copy)| {
                    let relation = own.relation(copy);
                    require(relation == Relation::Equal, || format!("{name}: {}", relation.explain(first, node)))
                })
            }
            Self::CopiesRead(_) => {
                cluster.connected().all(|(node, _)| cluster.stored(node).is_some()).then_some(()).ok_or_else(unknown)
            }
            Self::Silent(node) => sign_of_life(situation, node).map_or(Ok(()), |sign| Err(Unmet::Differs(sign))),
            Self::ServicesUp(ids) => {
                let down = status()?.resources.iter().filter(|item| {
                    let is_up =
                        item.serving_nodes().iter().any(|node| !situation.state(node).is_some_and(NodeState::is_gone));
                    ids.contains(item.id()) && !is_up
                });
                let down: Vec<_> = down.map(crate::model::Item::id).collect();
                require(down.is_empty(), || format!("still down: {}", list(&down)))
            }
            Self::RunsOn(id, node) => {
                let runs = status()?
                    .primitives()
                    .any(|part| part.id == *id && part.on.contains(node) && !part.role.is_moving());
                require(runs, || format!("{id} does not run on {node}"))
            }
            Self::InSync(name, nodes) => nodes.iter().try_for_each(|node| {
                let is_synced = is_in_sync(view(node, Feed::Drbd)?, name, nodes.len() - 1);
                require(is_synced, || format!("{name} on {node} is not connected and UpToDate"))
            }),
            Self::Unobserved => Err(unknown()),
        }
    }
}

impl Situation<'_> {
    /// Whether this is a Remote or guest node, which can tell its name only while the cluster runs.
    fn is_remote(&self, key: &NodeKey, view: &View) -> bool {
        let by_address = self.cluster.state().nodes.iter().find(|row| row.key.as_ref() == Some(key));
        let mut names = by_address.map(|row| &row.name).into_iter().chain(view.host());
        names.any(|name| self.member(name).is_some() && !self.is_member(name))
    }

    /// What a start must know, and a node that is booting does not report at once.
    pub fn missing_stack_state(&self) -> Option<String> {
        // A slow node must not be taken for a dead one.
        let slow = self.cluster.views().iter().find(|(key, view)| match view.contact.value {
            Contact::Connecting => true,
            Contact::Connected => view.name().is_none() && !self.is_remote(key, view),
            _ => false,
        });
        if let Some((key, _)) = slow {
            return Some(format!("{key} has not answered yet"));
        }
        let mut members =
            self.cluster.connected().filter(|(node, _)| self.member(node).is_none() || self.is_member(node));
        members.find_map(|(node, view)| match view.runs_pacemaker() {
            None => Some(format!("{node} has not reported whether Pacemaker runs yet")),
            Some(true) if !self.is_fresh() => Some(format!("{node} has no current Pacemaker status yet")),
            Some(_) => None,
        })
    }
}

/// The copies of a DRBD resource on the connected nodes; `None`: one of these nodes is not read.
pub(super) fn stored_copies<'a>(
    situation: Situation<'a>,
    name: &DrbdName,
) -> Option<BTreeMap<&'a NodeName, &'a StoredCopy>> {
    let mut copies = BTreeMap::new();
    for (node, _) in situation.cluster.connected() {
        let report = situation.cluster.stored(node)?;
        let state = report.state.as_ref().ok().filter(|state| !state.unread.contains_key(name))?;
        copies.extend(state.copies.get(name).map(|copy| (node, copy)));
    }
    Some(copies)
}

/// Whether a node reports its copy, and those of this many peers, as UpToDate.
fn is_in_sync(view: &View, name: &DrbdName, peers: usize) -> bool {
    let Some(resource) = view.drbd.as_ref().and_then(|status| status.value.resources.get(name)) else { return false };
    let synced = resource.peers.values().filter(|peer| {
        let is_connected = peer.connection == Some(ConnectionState::Connected) && !peer.volumes.is_empty();
        is_connected && peer.volumes.values().all(|volume| volume.disk == Some(DiskState::UpToDate))
    });
    synced.count() >= peers && resource.volumes.values().all(|volume| volume.disk == Some(DiskState::UpToDate))
}

/// Older versions show the option only in the CIB.
fn stops_all(situation: Situation<'_>) -> Option<bool> {
    let status = situation.status().filter(|_| situation.is_fresh() && situation.cluster.has_options())?;
    status
        .options
        .stop_all_resources
        .or_else(|| Some(situation.cluster.option("stop-all-resources").is_some_and(|value| value == "true")))
}

/// The DRBD resources that are Primary on a node.
pub(super) fn primaries(view: &View) -> impl Iterator<Item = &DrbdName> {
    let resources = view.drbd.iter().flat_map(|status| &status.value.resources);
    resources.filter(|(_, resource)| resource.role == Some(DrbdRole::Primary)).map(|(name, _)| name)
}

/// What shows that a node is alive, beside the connected ones.
pub(super) fn sign_of_life(situation: Situation<'_>, node: &NodeName) -> Option<String> {
    let cluster = situation.cluster;
    let by_ssh = cluster.views().iter().find_map(|(key, view)| match &view.contact.value {
        Contact::Refused(error) => Some(format!("{key} answers over ssh: {}", error.kind)),
        Contact::Lost { trouble, .. }
            if trouble.kind != ConnectionErrorKind::Jump && trouble.obstacle == Some(AccessObstacle::Refusal) =>
        {
            Some(format!("{key} refuses the ssh connection, so it has power"))
        }
        _ => None,
    });
    let is_connected = matches!(cluster.state().node(node).map(|row| &row.sight), Some(NodeConnection::Connected(..)));
    let states: Vec<_> = cluster.stored_reports().values().filter_map(|report| report.state.as_ref().ok()).collect();
    let cibs: Vec<_> = states.iter().filter_map(|state| state.cib.as_ref()).collect();
    let survivors = cluster.connected().filter(|(name, _)| cibs.iter().any(|cib| cib.members.contains_key(*name)));
    let views: Vec<_> = survivors.map(|(_, view)| view).collect();
    let has_member = views.iter().flat_map(|view| &view.quorum).any(|quorum| quorum.value.members.len() > views.len());
    let mut resources = views.iter().flat_map(|view| &view.drbd).flat_map(|status| &status.value.resources);
    let has_peer = resources.any(|(name, resource)| {
        let peers = resource.peers.values().filter(|peer| peer.connection == Some(ConnectionState::Connected));
        peers.count() >= surviving_hosts(situation, name).max(1)
    });
    if is_connected {
        Some(format!("{node} answers over ssh"))
    } else if has_member {
        Some("Corosync has another member".to_owned())
    } else if has_peer {
        Some("DRBD is connected to a peer".to_owned())
    } else {
        by_ssh.or_else(|| reported_sign_of_life(&states, node))
    }
}

/// The number of connected nodes that have a DRBD resource. DRBD 8.4 does not name its peer, so peers are only counted.
fn surviving_hosts(situation: Situation<'_>, name: &DrbdName) -> usize {
    let hosts = situation.cluster.connected().filter(|(node, _)| {
        let state = situation.cluster.stored_reports().get(*node).and_then(|report| report.state.as_ref().ok());
        state.is_some_and(|state| {
            let is_named =
                state.files.get(name).is_some_and(|file| file.holders.contains(*node) || file.diskless.contains(*node));
            is_named || state.copies.contains_key(name)
        })
    });
    hosts.count()
}

/// What the survivors have found out about a node.
fn reported_sign_of_life(states: &[&StoredState], node: &NodeName) -> Option<String> {
    let signs: Vec<_> = states.iter().filter_map(|state| state.peers.as_ref()).collect();
    let powered =
        signs.iter().flat_map(|own| &own.power).find(|report| report.is_on == Some(true) && report.node == *node);
    if let Some(report) = powered {
        return Some(format!("{} reports that {node} is on", report.device));
    }
    let mut answering = signs.iter().flat_map(|own| &own.answering);
    let address = answering.find(|address| !signs.iter().any(|own| own.own_addresses.contains(address)))?;
    Some(format!("{address} answers a ping"))
}
