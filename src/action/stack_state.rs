//! The states that a stop and a start pass through. Most are read from single nodes: there is no cluster status then.

use super::intent::list;
use super::situation::Situation;
use crate::model::stored::STOP_MARK;
use crate::model::{ConnectionErrorKind, Contact, DrbdName, DrbdRole, Feed, NodeConnection, NodeName, Relation, View};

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
            Self::Quorum => "the cluster has quorum".to_owned(),
            Self::StopsAll(on) => format!("stop-all-resources is {}", set(on)),
            Self::Marked(on) => format!("{STOP_MARK} is {}", set(on)),
            Self::ServicesStopped => "all services are stopped".to_owned(),
            Self::ServicesRun => "all services run".to_owned(),
            Self::NoPrimary(node) => format!("no DRBD resource is Primary on {node}"),
            Self::CopiesEqual(name) => format!("the copies of {name} are equal"),
            Self::Silent(node) => format!("{node} shows no sign of life"),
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
            Self::Quorum => require(situation.has_quorum().ok_or_else(unknown)?, || "no quorum".to_owned()),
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
                let mut copies = Vec::new();
                for (node, _) in cluster.connected() {
                    let state = cluster.stored(node).and_then(|report| report.state.as_ref().ok());
                    let state = state.filter(|state| !state.unread.contains_key(name)).ok_or_else(unknown)?;
                    copies.extend(state.copies.get(name).map(|copy| (node, copy)));
                }
                let ((first, own), others) = copies.split_first().ok_or_else(unknown)?;
                others.iter().try_for_each(|(node, copy)| {
                    let relation = own.relation(copy);
                    require(relation == Relation::Equal, || format!("{name}: {}", relation.explain(first, node)))
                })
            }
            Self::Silent(node) => sign_of_life(situation, node).map_or(Ok(()), |sign| Err(Unmet::Differs(sign))),
            Self::Unobserved => Err(unknown()),
        }
    }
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

/// What shows that a node is alive, where only one other node should be.
pub(super) fn sign_of_life(situation: Situation<'_>, node: &NodeName) -> Option<String> {
    let cluster = situation.cluster;
    let by_ssh = cluster.views().iter().find_map(|(key, view)| match &view.contact.value {
        Contact::Refused(error) => Some(format!("{key} answers over ssh: {}", error.kind)),
        Contact::Lost { trouble, .. }
            if trouble.kind != ConnectionErrorKind::Jump && trouble.cause.contains("refused") =>
        {
            Some(format!("{key} refuses the ssh connection, so it has power"))
        }
        _ => None,
    });
    let is_connected = matches!(cluster.state().node(node).map(|row| &row.sight), Some(NodeConnection::Connected(..)));
    let views = || cluster.connected().map(|(_, view)| view);
    let has_member = views().flat_map(|view| &view.quorum).any(|quorum| quorum.value.members.len() > 1);
    let resources = views().flat_map(|view| &view.drbd).flat_map(|status| status.value.resources.values());
    let has_peer = resources
        .flat_map(|resource| resource.peers.values())
        .any(|peer| peer.connection == Some(crate::model::ConnectionState::Connected));
    if is_connected {
        Some(format!("{node} answers over ssh"))
    } else if has_member {
        Some("Corosync has another member".to_owned())
    } else if has_peer {
        Some("DRBD is connected to a peer".to_owned())
    } else {
        by_ssh.or_else(|| {
            cluster
                .stored
                .iter()
                .find_map(|(reporter, report)| report.state.as_ref().ok()?.peers.as_ref()?.of_life(node, reporter))
        })
    }
}
