//! The model of the cluster: a pure reducer over observations with timestamps.
//!
//! No I/O, no clock, no colour. The data of each node is kept apart ([`View`]). The cluster that is shown ([`ClusterState`])
//! combines the views and keeps the source of each fact. Differences between the views are facts too.
//!
//! | question | answered in |
//! |---|---|
//! | what does one node report, and how old is it? | `reports` |
//! | has each node sent all its data? | `reports/first_round.rs` |
//! | do two nodes belong to one cluster? | `reports/cluster_identity.rs` |
//! | does a service serve? | `pacemaker/serving.rs` |
//! | which nodes are lost, also before Pacemaker records it? | `outage/absence.rs` |
//! | which agent manages which DRBD resource? | `drbd/agents.rs` |
//! | may a reassuring word be said? | `claim` |
//! | what is wrong, and how is it fixed? | `findings`, `fixes` |
//! | how are the machines, and what do their logs complain of? | `reports/machine.rs`, `reports/errors.rs` |
//! | what keeps a resource off a node, as far as no scheduler is needed? | `obstacles.rs` |
//! | what will Pacemaker do next about a failure? | `pacemaker/outlook.rs` |
//! | will the next failover work? | `readiness.rs`, which `session/queries/failover.rs` fills |
//! | what does a service need, and does a node have it? | `equipment` |
//! | what does a node have right now, whatever the cluster reports? | `tables` |
//! | what is this agent, and what does it need? | `known_agents` |
//! | what does an agent hold and refuse; is a service tied to its data? | `chain` |
//! | what does a large cluster show first? | `attention.rs` |
//! | which value of the configuration is in force, and where is it set? | `cib/resolver.rs` |
//! | what do the location constraints give a resource on a node? | `pacemaker/locations.rs` |
//! | where are `target-role`, `is-managed` and `maintenance` set? | `pacemaker/restrictions.rs` |
//! | what stands against the return of a node? | `returns.rs` |
//! | does a change take away the machine that hatui runs on? | `own_host.rs` |
//! | can a node be fenced? | `fencing/fenceability.rs` |
//! | which copies has a service, and what is lost if one takes over? | `copies` |
//! | which DRBD copies are good; is it a split brain? | `cluster_state/copies.rs` |
//! | is the newest copy on a node that is gone? | `drbd/stranded.rs` |
//! | what does each choice after a split brain lose? | `drbd/split.rs`, `drbd/generations.rs` |
//! | was the cluster stopped, or did it crash? | `outage/planned_stop.rs` |
//! | what has `cluster survive` left? | `outage/survival.rs`: a record in the CIB |
//! | how long was a service down? | `outage/downtime.rs`, with the times of `action/stopwatch.rs` or `history/uptime.rs`; for an incident, `history/downtime.rs` |

mod attention;
pub mod chain;
pub mod cib;
pub mod claim;
mod cluster;
mod cluster_state;
pub mod copies;
pub mod drbd;
pub mod equipment;
mod event_log;
pub mod fencing;
pub mod findings;
pub mod fixes;
pub mod headline;
pub mod known_agents;
pub mod listing;
mod obstacles;
pub mod open_incident;
pub mod outage;
pub mod own_host;
pub mod pacemaker;
mod readiness;
pub mod reports;
pub mod returns;
pub mod run_mark;
pub mod tables;
pub mod values;
pub mod votes;

pub use cluster::Cluster;
pub use cluster::inputs::{QueryAnswer, WatchCondition};
pub use cluster_state::*;
pub use drbd::generations;
pub use drbd::generations::{Generations, Relation};
pub use drbd::options::*;
pub use drbd::replication::*;
pub use drbd::split::*;
pub use drbd::traffic::TRAFFIC_STEP;
pub use drbd::traffic::Traffic;
pub use event_log::events::{EventLog, LogEvent};
pub use fencing::fence_setup::{FenceDevice, FenceLevel, FenceSetup, is_nonzero};
pub use findings::{Evidence, Finding, FindingKey, Severity, Verdict};
pub use headline::{headline, verdict_word};
pub use pacemaker::agents;
pub use pacemaker::config::*;
pub use pacemaker::member::*;
pub use pacemaker::resource::*;
pub use pacemaker::simulation::*;
pub use pacemaker::status::*;
pub use reports::access::access_fix;
pub use reports::cluster_identity::cluster_mismatch;
pub use reports::connection::*;
pub use reports::corosync::*;
pub use reports::facts::{Fact, FactKey, PerNodeView, Reported, facts_of, per_node};
pub use reports::logs::*;
pub use reports::observation::{CibHeader, DrbdMode, Identity, KernelMismatch, Latest};
pub use reports::view::{Stamped, ToolFailure, View};
pub use values::ids::*;
pub use values::text::Text;
pub use values::{bounds, units};

pub use attention::Attention;
pub use fencing::fenceability::{FenceObstacle, Fenceability, QuorumPolicy};
pub use findings::{FindingGroup, GroupRelation};
pub use findings::{Rule, Topic};
pub use fixes::Fix;
pub use fixes::{FixReader, Remedy, argv, fix, own, shell};
pub use obstacles::StartObstacle;
pub(crate) use outage::planned_stop::LastCib;
pub use pacemaker::options::{old_option_name, option_name_in_force, option_names};
pub(crate) use pacemaker::placement_rules::TicketRule;
pub use pacemaker::placement_rules::{AttributeColocation, Dependencies, LocationRule, PlacementRules, Utilization};
pub use pacemaker::resource_index::{Prerequisites, ResourceIndex};
pub(crate) use pacemaker::restrictions::MetaAttributes;
pub use pacemaker::restrictions::{Restriction, RestrictionOrigin};
pub use pacemaker::serving::{ServicePart, ServiceShape};
pub use pacemaker::status::exit_code_label;
pub use pacemaker::tickets::TicketState;
pub(crate) use pacemaker::tickets::TicketStates;
pub(crate) use pacemaker::transition::PlannedAction;
pub use pacemaker::transition::TransitionGraph;
pub(crate) use readiness::ConfiguredTimes;
pub use readiness::{
    Configuration, FailoverObstacle, Failovers, FencePair, NextPlace, ObstacleKind, Takeover, Takeovers, UnusableTool,
};
pub use values::state_macros::states;
pub use values::version::Version;
