//! The model of the cluster: a pure reducer over observations with timestamps.
//!
//! No I/O, no clock, no colour. The data of each node is kept apart ([`View`]). The cluster that is shown ([`ClusterState`])
//! combines the views and keeps the source of each fact. Differences between the views are facts too.
//!
//! Its folders are floors, and each imports only those above it in this table. They import an item from the module that defines it; the
//! names at the end of this file are for the other layers.
//!
//! | floor | has |
//! |---|---|
//! | `values` | names, text and units, and the types `Fix` and `Claim` |
//! | `tools` | the data of Pacemaker, Corosync, DRBD and the agents |
//! | `reports` | what each node reports |
//! | `state` | the reports combined |
//! | `cluster` | [`Cluster`], its questions and the findings |
//!
//! | question | answered in |
//! |---|---|
//! | what does one node report, and how old is it? | `reports` |
//! | has each node sent all its data? | `cluster/first_round.rs` |
//! | do two nodes belong to one cluster? | `reports/cluster_identity.rs` |
//! | does a service serve? | `tools/pacemaker/serving.rs` |
//! | which nodes are lost, also before Pacemaker records it? | `cluster/absence.rs` |
//! | which agent manages which DRBD resource? | `cluster/drbd/agents.rs` |
//! | may a reassuring word be said? | `values/claim`, `cluster/claims` |
//! | what is wrong, and how is it fixed? | `cluster/findings`, `values/fixes` |
//! | how are the machines, and what do their logs complain of? | `reports/machine.rs`, `cluster/logged_errors.rs` |
//! | what keeps a resource off a node, as far as no scheduler is needed? | `cluster/obstacles.rs` |
//! | what will Pacemaker do next about a failure? | `cluster/outlook.rs` |
//! | will the next failover work? | `cluster/readiness.rs`, which `session/queries/failover.rs` fills |
//! | what does a service need, and does a node have it? | `cluster/equipment` |
//! | what does a node have right now, whatever the cluster reports? | `cluster/tables` |
//! | what is this agent, and what does it need? | `tools/known_agents` |
//! | what does an agent hold and refuse; is a service tied to its data? | `tools/chain` |
//! | what does a large cluster show first? | `cluster/attention.rs` |
//! | which value of the configuration is in force, and where is it set? | `tools/cib/resolver.rs` |
//! | what do the location constraints give a resource on a node? | `tools/pacemaker/locations.rs` |
//! | where are `target-role`, `is-managed` and `maintenance` set? | `tools/pacemaker/restrictions.rs` |
//! | what stands against the return of a node? | `cluster/returns.rs` |
//! | does a change take away the machine that hatui runs on? | `cluster/own_host.rs` |
//! | can a node be fenced? | `cluster/fencing/fenceability.rs` |
//! | which copies has a service, and what is lost if one takes over? | `cluster/copies` |
//! | which DRBD copies are good; is it a split brain? | `state/copies.rs` |
//! | is the newest copy on a node that is gone? | `cluster/drbd/stranded.rs` |
//! | what does each choice after a split brain lose? | `cluster/drbd/split.rs`, `tools/drbd/generations.rs` |
//! | was the cluster stopped, or did it crash? | `cluster/planned_stop.rs` |
//! | what has `cluster survive` left? | `tools/outage/survival.rs`: a record in the CIB |
//! | how long was a service down? | `tools/outage/downtime.rs`, with the times of `action/stopwatch.rs` or `history/uptime.rs`; for an incident, `history/downtime.rs` |

pub mod cluster;
pub mod reports;
pub(crate) mod state;
pub mod tools;
pub(crate) mod values;

pub use cluster::event_log::events::LogEvent;
pub use cluster::reducer::Cluster;
pub use cluster::reducer::inputs::{QueryAnswer, WatchCondition};
pub use reports::access::access_fix;
pub use reports::cluster_identity::cluster_mismatch;
pub use reports::connection::{AccessObstacle, ConnectionError, ConnectionErrorKind, Contact, Feed, Freshness};
pub(crate) use reports::connection::{OUTPUT_CUT, PERMIT};
pub use reports::facts::{Fact, FactKey, PerNodeView, per_node};
pub use reports::route::{SshHop, SshRoute};
pub use reports::view::{Stamped, View};
pub use state::traffic::{TRAFFIC_STEP, Traffic};
pub use tools::corosync::{Latencies, Latency, Link, LinkState, QuorumStatus, ReachableLink, ReachablePeers, Voter};
pub use tools::drbd::options::{DrbdOption, DrbdSetting, DrbdSettings};
pub use tools::drbd::replication::{
    ConnectionState, DiskState, DrbdPolicies, DrbdResource, DrbdRole, DrbdStatus, DrbdVolume, Peer, PeerVolume,
    Replication,
};
pub use tools::drbd::split::{Choice, CopyReport, LogicalVolume, Loss, NewFile, VolumeUse, proposal};
pub use tools::fencing::fence_setup::{FenceDevice, FenceLevel, FenceSetup, is_nonzero};
pub(crate) use tools::logs::NodeLog;
pub use tools::pacemaker::config::{
    BAN_PREFIX, Colocation, HANDLER_PREFIX, LEASE_LIFETIME, LEASE_PREFIX, LeftoverKind, Location, REBUILD_BAN_PREFIX,
    Relations, Score, StartOrder, TEMPORARY_STOP,
};
pub(crate) use tools::pacemaker::config::{ClusterOption, NodeAttribute};
pub use tools::pacemaker::member::{Health, Member, NodeKind, NodeState};
pub use tools::pacemaker::resource::{Bundle, BundleReplica, CloneSet, Group, Item, Primitive, Role};
pub use tools::pacemaker::simulation::{
    Change, ChangeKind, NodeScore, Placement, PreviewOutput, ResourceConfig, SimulatedStatus, SimulatedStep,
    Simulation, Skeleton, placements_of,
};
pub(crate) use tools::pacemaker::simulation::{DEFAULT_TIMEOUT, RecurringMonitor};
pub(crate) use tools::pacemaker::status::RunningOperation;
pub use tools::pacemaker::status::{
    Ban, ClusterOptions, CompletedOperation, Dc, FailCount, Failure, FenceEvent, FenceStatus, LastChange,
    PacemakerStatus, Task, UNFENCE,
};
pub(crate) use values::bounds;
pub use values::ids::{CibVersion, Count, DrbdName, NodeId, NodeName, ResourceId, RingId};
pub use values::progress::Progress;
pub use values::text::Text;
pub use values::units;

pub use cluster::attention::Attention;
pub use cluster::fencing::fenceability::{FenceObstacle, Fenceability, QuorumPolicy};
pub use cluster::findings::finding::{Evidence, Finding, FindingKey};
pub use cluster::findings::outline::{FindingGroup, GroupRelation};
pub use cluster::findings::rules::Rule;
pub use cluster::findings::topic::Topic;
pub use cluster::obstacles::StartObstacle;
pub(crate) use cluster::readiness::ConfiguredTimes;
pub use cluster::readiness::{
    Configuration, FailoverObstacle, Failovers, FencePair, NextPlace, ObstacleKind, Takeover, Takeovers, UnusableTool,
};
pub use cluster::resource_index::{Prerequisites, ResourceIndex};
pub use state::copies::PromotionRisk;
pub use state::replicas::{CopyPair, DrbdConnection, Equality, ReplicaSet, ReplicaVolume, Resync, VolumeCopy};
pub use state::{ClusterState, LinkRow, NodeConnection, NodeRow, Partition};
pub(crate) use tools::outage::planned_stop::LastCib;
pub use tools::pacemaker::options::{old_option_name, option_name_in_force, option_names};
pub(crate) use tools::pacemaker::placement_rules::TicketRule;
pub use tools::pacemaker::placement_rules::{
    AttributeColocation, Dependencies, LocationRule, PlacementRules, Utilization,
};
pub(crate) use tools::pacemaker::restrictions::MetaAttributes;
pub use tools::pacemaker::restrictions::{Restriction, RestrictionOrigin};
pub use tools::pacemaker::serving::{ServicePart, ServiceShape};
pub use tools::pacemaker::status::exit_code_label;
pub use tools::pacemaker::tickets::TicketState;
pub(crate) use tools::pacemaker::tickets::TicketStates;
pub(crate) use tools::pacemaker::transition::PlannedAction;
pub use tools::pacemaker::transition::TransitionGraph;
pub use values::fixes::Fix;
pub use values::fixes::Remedy;
pub use values::fixes::{FixReader, argv, fix, own, shell};
pub use values::fixes::{command, quoted, shell_line};
pub use values::state_macros::states;
pub use values::text::is_plain;
pub use values::version::Version;
pub use values::{claim, phrases};
