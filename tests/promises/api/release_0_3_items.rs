//! The items that release 0.3.0 added.

use super::*;

#[rustfmt::skip]
async fn released() {
    let _ = action::StackState::ServicesUp(any::<Vec<model::ResourceId>>());
    let _ = action::StackState::RunsOn(any::<model::ResourceId>(), any::<model::NodeName>());
    let _ = action::StackState::InSync(any::<model::DrbdName>(), any::<Vec<model::NodeName>>());
    let _ = action::StackState::EnoughVotes;
    { use sim::Acknowledged as _; }
    let _: usize = any::<sim::Acknowledged>().volume;
    let _: usize = any::<sim::Acknowledged>().node;
    let _: u64 = any::<sim::Acknowledged>().record;
    { use sim::CopyTruth as _; }
    let _: usize = any::<sim::CopyTruth>().node;
    let _: BTreeSet<u64> = any::<sim::CopyTruth>().records;
    let _: &str = any::<sim::CopyTruth>().disk;
    let _: bool = any::<sim::CopyTruth>().is_up;
    let _: bool = any::<sim::CopyTruth>().is_primary;
    let _: bool = any::<sim::CopyTruth>().is_mounted;
    let _: bool = any::<sim::CopyTruth>().is_mounted_by_hand;
    let _: bool = any::<sim::CopyTruth>().may_write;
    let _: Vec<usize> = any::<sim::CopyTruth>().connected;
    let _: bool = any::<sim::CopyTruth>().is_resyncing;
    let _: bool = any::<sim::CopyTruth>().is_standalone;
    let _: bool = any::<sim::CopyTruth>().quorum_is_overridden;
}
