//! The model of the cluster: a pure reducer over observations with timestamps.
//!
//! No I/O, no clock, no colour. The data of each node is kept apart ([`View`]). The cluster that is shown ([`ClusterState`])
//! combines the views and keeps the source of each fact. Differences between the views are facts too.

#[doc(hidden)]
pub mod agents;
mod attention;
pub mod bounds;
#[doc(hidden)]
pub mod cib;
mod cluster;
mod cluster_identity;
mod cluster_state;
mod config;
mod connection;
mod corosync;
pub(crate) mod downtime;
mod drbd_options;
pub(crate) mod equipment;
mod facts;
mod fence_setup;
mod fenceability;
pub mod findings;
mod first_round;
pub(crate) mod fixes;
pub mod generations;
mod guests;
mod headline;
mod history;
mod ids;
#[doc(hidden)]
pub mod listing;
pub(crate) mod locations;
mod log;
mod logs;
mod member;
#[doc(hidden)]
pub mod observation;
mod options;
mod pacemaker;
pub(crate) mod phrases;
mod placement_rules;
mod planned_stop;
mod readiness;
mod released;
mod replication;
mod replication_history;
mod resource;
mod resource_index;
mod restrictions;
mod simulation;
mod split;
mod state_macros;
mod status_refresh;
pub(crate) mod stored;
pub(crate) mod survival;
mod text;
mod tickets;
mod traffic;
mod transition;
pub mod units;
mod version;
mod view;

pub use cluster::Cluster;
pub use cluster_identity::cluster_mismatch;
pub use cluster_state::*;
pub use config::*;
pub use connection::*;
pub use corosync::*;
pub use drbd_options::*;
pub use facts::{Fact, FactKey, PerNodeView, Reported, facts_of, per_node};
pub use fence_setup::{FenceDevice, FenceLevel, FenceSetup, is_nonzero};
pub use findings::{Evidence, Finding, FindingKey, Severity, Verdict};
pub use generations::{Generations, Relation};
pub use headline::{headline, verdict_word};
pub use ids::*;
pub use log::{EventLog, LogEvent};
pub use logs::*;
pub use member::*;
pub use observation::{CibHeader, DrbdMode, Identity, KernelMismatch, Latest};
pub use pacemaker::*;
pub use replication::*;
pub use resource::*;
pub use simulation::*;
pub use split::*;
pub use text::Text;
pub use traffic::Traffic;
pub use view::{Stamped, ToolFailure, View};

pub(crate) use attention::Attention;
pub(crate) use fenceability::{FenceObstacle, Fenceability};
pub(crate) use findings::{FindingGroup, GroupRelation};
pub(crate) use findings::{Problem, Rule, Topic};
pub(crate) use fixes::{Fix, FixReader, Remedy, argv, fix};
pub(crate) use options::{old_option_name, option_name_in_force, option_names};
pub(crate) use pacemaker::exit_code_label;
pub(crate) use placement_rules::{
    AttributeColocation, Dependencies, LocationRule, PlacementRules, TicketRule, Utilization,
};
pub(crate) use planned_stop::LastCib;
pub(crate) use readiness::{
    Configuration, FailoverObstacle, Failovers, FencePair, ObstacleKind, Takeover, Takeovers, UnusableTool,
};
pub use released::*;
pub(crate) use resource_index::{Prerequisites, ResourceIndex};
pub(crate) use restrictions::{MetaAttributes, Restriction, RestrictionOrigin};
pub(crate) use state_macros::states;
pub(crate) use tickets::{TicketState, TicketStates};
pub(crate) use transition::{PlannedAction, TransitionGraph};
pub(crate) use version::Version;
