//! The released forms of the items of `model` that have changed.

mod constructors;
mod observation;
mod old_names;
mod rule_result;

pub use observation::Observed as Seen;
pub use observation::{Observation, Observed};

pub use crate::model::BundleReplica as Replica;
pub use crate::model::ClusterState as Picture;
pub use crate::model::CompletedOperation as Operation;
pub use crate::model::ConnectionEnd as TieEnd;
pub use crate::model::ConnectionError as Trouble;
pub use crate::model::ConnectionErrorKind as TroubleKind;
pub use crate::model::CopyPair as Pair;
pub use crate::model::DrbdConnection as Tie;
pub use crate::model::DrbdVolume as Volume;
pub use crate::model::LEASE_LIFETIME as LEASE_LASTS;
pub use crate::model::LeftoverKind as LeftOver;
pub use crate::model::LogEvent as Happening;
pub use crate::model::NodeConnection as Sight;
pub use crate::model::Placement as Places;
pub use crate::model::PreviewOutput as Previewed;
pub use crate::model::PromotionRisk as Doubt;
pub use crate::model::ReachableLink as ReachedLink;
pub use crate::model::ReachablePeers as Reach;
pub use crate::model::RemainingCopies as Remaining;
pub use crate::model::ResourceConfig as Configured;
pub use crate::model::Resync as Sync;
pub use crate::model::SimulatedStatus as Afterwards;
pub use crate::model::SplitSide as Side;
pub use crate::model::ToolFailure as Failing;
pub use crate::model::VerifyResult as Verified;
pub use crate::model::VolumeCopy as Copy;
pub use crate::model::cluster_mismatch as strangers;
pub use crate::model::placements_of as places_of;

pub(super) mod in_findings {
    pub use super::rule_result::RuleResult;
    pub use crate::model::findings::RuleResult as Judgement;
}

pub(super) mod in_units {
    pub use crate::model::units::format_seconds as whole;
}
