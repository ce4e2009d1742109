//! Observations: the only input of the model.

use core::time::Duration;
use std::collections::BTreeMap;
use std::sync::Arc;

use super::connection::{ConnectionError, Contact, Feed};
use super::route::SshRoute;
use crate::model::tools::corosync::{Latencies, Link, QuorumStatus, ReachablePeers};
use crate::model::tools::drbd::replication::{DrbdPolicies, DrbdStatus};
use crate::model::tools::drbd::split::CopyReport;
use crate::model::tools::outage::planned_stop::LastCib;
use crate::model::tools::pacemaker::config::{ClusterOption, Location, NodeAttribute, Relations};
use crate::model::tools::pacemaker::status::PacemakerStatus;
use crate::model::values::ids::{CibVersion, DrbdName, NodeId, NodeName};
use crate::model::values::text::Text;
use crate::wire::{NodeKey, Stamp};

/// A fact with its source and the moment when hatui received it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Observation {
    /// The source: the node that reported it.
    pub node: NodeKey,
    /// When hatui received it, by its own clock.
    pub at: Stamp,
    /// The fact.
    pub seen: Observed,
}

/// An observation: data from a node, or the state of the connection to it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Observed {
    /// The version of the CIB.
    Cib(CibHeader),
    /// All constraints.
    Constraints { locations: Vec<Location>, relations: Relations },
    /// All cluster options in the CIB.
    Options(Vec<ClusterOption>),
    /// All permanent node attributes.
    NodeAttributes(Vec<NodeAttribute>),
    /// Quorum and membership.
    Quorum(QuorumStatus),
    /// The links of this node.
    Links(Vec<Link>),
    /// The reachable peers, with their addresses.
    Reach(ReachablePeers),
    /// The latency of the links.
    Latency(Latencies),
    /// The node ids by the addresses in Corosync's node list.
    NodeList(BTreeMap<Text, NodeId>),
    /// The state of `drbd.service` in systemd (`enabled`, `disabled`, `masked`, …).
    DrbdService(Text),
    /// The configuration of all DRBD resources.
    DrbdPolicies(BTreeMap<DrbdName, DrbdPolicies>),
    /// The LVM snapshots that keep the copy which the end of a split brain has discarded: `GROUP/VOLUME`.
    Snapshots(Vec<Text>),
    /// The kernel of the next boot, if it lacks the DRBD that is loaded.
    KernelMismatch(Option<KernelMismatch>),
    /// The DRBD status.
    Drbd(Arc<DrbdStatus>),
    /// The connection changed.
    Contact(Contact),
    /// A feed started: new data replaces the data of its last run.
    Hello(Feed, Identity),
    /// A heartbeat of a feed.
    Beat(Feed),
    /// The query for the state of a feed has run for so long, and has no answer yet.
    Waiting(Feed, Duration),
    /// A query has been answered after so long, also if the answer is the same as before.
    Answered(super::answers::AnsweredQuery, Duration),
    /// The watchers use sudo. They have no trigger, and notice a change only with their next query.
    WithoutTriggers,
    /// A feed ended, with the reason.
    Ended(Feed, Text),
    /// The Pacemaker status.
    Pacemaker(Arc<PacemakerStatus>),
    /// No Pacemaker status, with the reason.
    NoPacemaker(ConnectionError),
    /// The duration of the query for the next Pacemaker status, which is as old as the start of the query.
    Took(Duration),
    /// The processor time of the last query for the status.
    Price(Duration),
    /// The CIB on the disk, while Pacemaker does not run; `None`: the node has none that the user may read.
    LastCib(Option<LastCib>),
    /// Events of DRBD were lost: its status is unknown until the next one.
    DrbdLost,
    /// It is a Remote node. Its watcher runs no tool of Pacemaker until it is asked for documents.
    Remote,
    /// Its login has needed a password or a code.
    PromptedLogin,
    /// The user that ssh logs in as.
    LoginUser(Text),
    /// The way that ssh takes to it.
    Route(SshRoute),
    /// sudo runs any command of `cibadmin` without a password.
    BroadSudo,
    /// How this node is queried for DRBD.
    DrbdMode(DrbdMode),
    /// How far the clock of the node is ahead of hatui's, in milliseconds. A delay of the connection makes it
    /// look slower.
    Clock(i64),
    /// The versions of the components (`corosync`, `pacemaker`, `drbd`).
    Versions(Vec<(Text, Text)>),
    /// A tool failed: feed, tool, the kind of frame that is missing.
    ToolFailed(Feed, Text, Text, ConnectionError),
    /// A tool works again: feed, tool, the kind of frame.
    ToolWorks(Feed, Text, Text),
    /// Unreadable output: tool and position.
    Unreadable(Feed, Text),
    /// Corosync's timers.
    Timers(TotemTimers),
    /// A part of the report about the machine.
    Machine(super::machine::MachineUpdate),
    /// The copies of a DRBD resource, read on request.
    Copies(DrbdName, Arc<CopyReport>),
}

impl Observed {
    /// The feed that it is an update of, if any.
    pub(in crate::model) fn feed(&self) -> Option<Feed> {
        match self {
            Self::Contact(_) | Self::PromptedLogin | Self::LoginUser(_) | Self::Route(_) | Self::BroadSudo => None,
            Self::Ended(..) | Self::Copies(..) => None,
            // These come with a beat, a status or a failure, which counts as the update.
            Self::Waiting(..) | Self::Answered(..) | Self::WithoutTriggers | Self::LastCib(_) => None,
            Self::Hello(feed, _)
            | Self::Beat(feed)
            | Self::ToolFailed(feed, ..)
            | Self::ToolWorks(feed, ..)
            | Self::Unreadable(feed, _) => Some(*feed),
            Self::Pacemaker(_)
            | Self::NoPacemaker(_)
            | Self::Took(_)
            | Self::Price(_)
            | Self::Remote
            | Self::Cib(_)
            | Self::Constraints { .. }
            | Self::Options(_)
            | Self::NodeAttributes(_) => Some(Feed::Pacemaker),
            Self::Quorum(_)
            | Self::Links(_)
            | Self::Reach(_)
            | Self::Latency(_)
            | Self::Timers(_)
            | Self::NodeList(_)
            | Self::Clock(_)
            | Self::Versions(_)
            | Self::Machine(_)
            | Self::DrbdService(_)
            | Self::DrbdPolicies(_)
            | Self::Snapshots(_)
            | Self::KernelMismatch(_) => Some(Feed::Corosync),
            Self::Drbd(_) | Self::DrbdLost | Self::DrbdMode(_) => Some(Feed::Drbd),
        }
    }
}

/// The identity of the node that a feed runs on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Identity {
    /// `uname -n`.
    pub host: Text,
    /// The cluster node name (`crm_node -n`); `None`: unknown.
    pub name: Option<NodeName>,
    /// The user id that the tools run as.
    pub uid: Option<u32>,
}

/// The newest kernel of a node, which has no DRBD module, or one of another major version than the loaded one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KernelMismatch {
    /// The release of the kernel, as in `uname -r`.
    pub kernel: Text,
    /// The version of the loaded module.
    pub loaded: Text,
    /// The version of the module of that kernel; `None`: it has none.
    pub module: Option<Text>,
}

/// The timers that are in force in Corosync.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TotemTimers {
    /// `runtime.config.totem.token`.
    pub token: Duration,
    /// How long the members wait for each other after the token is lost.
    pub consensus: Option<Duration>,
    /// After this silence knet gives a link up; the longest of all links. `None` without knet.
    pub ping_timeout: Option<Duration>,
}

/// The header of a CIB.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CibHeader {
    /// The version.
    pub version: CibVersion,
    /// Whether the partition has quorum.
    pub have_quorum: Option<bool>,
}

/// How a node is queried for DRBD.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DrbdMode {
    /// By events, with statistics on request.
    Events,
    /// By regular queries: the installed version has no usable events.
    Polled,
    /// No DRBD on this node.
    Absent,
}
