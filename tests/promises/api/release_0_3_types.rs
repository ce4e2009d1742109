//! The types of release 0.3.0 with all their fields and variants, and their traits.

use super::*;

#[rustfmt::skip]
async fn released() {
    { use action::why::Cause as T; match any::<action::why::Cause>() { T::Follower { constraint: _, because: _ } | T::Promotion(_) | T::StopAll | T::Stopped | T::Unmanaged | T::Blocked | T::With { constraint: _, with: _, role: _, on: _ } | T::Apart { constraint: _, with: _ } | T::After { constraint: _, first: _, promoted: _ } | T::Ban { constraint: _, score: _, promoted: _, origin: _, age: _ } | T::Prefers { constraint: _, node: _, score: _, origin: _ } | T::Sticks { node: _, stickiness: _ } | T::Failures { count: _, threshold: _ } | T::Node(_) | T::ShuttingDown | T::NoQuorum | T::Instances { limit: _ } | T::CannotChange { kind: _, reason: _ } | T::NotToPromote | T::NoPromotionScore | T::PromotedOn { node: _, score: _, here: _ } | T::Named { constraint: _ } | T::Better { node: _, score: _ } | T::Unexplained(_) | T::NoFenceDevice | T::HardFailure(_) | T::Attribute { constraint: _, name: _, value: _ } | T::NodeHealth | T::NotEnabled | T::Ticket { constraint: _, ticket: _ } | T::Capacity { name: _, needed: _, free: _, used: _ } | T::Locked(_) | T::Maintenance | T::MaintenanceMode | T::Default { name: _, value: _ } | T::Override { name: _, value: _ } | T::OnFail { failure: _, policy: _ } | T::Failed(_) | T::ActiveTwice(_) | T::Rule { constraint: _, condition: _ } | T::Exclusive { constraint: _ } | T::SameAttribute { constraint: _, with: _, name: _ } | T::TooFewInstances { constraint: _, first: _, running: _, needed: _ } | T::ZeroLimit(_) | T::NodeHealthYellow | T::NotOnRemote | T::NoConnection(_) => {} } }
    { use action::StackState as T; match any::<action::StackState>() { T::Pacemaker(_, _) | T::Corosync(_, _) | T::Membership(_) | T::Joined(_) | T::Quorum | T::StopsAll(_) | T::Marked(_) | T::ServicesStopped | T::ServicesRun | T::NoPrimary(_) | T::CopiesEqual(_) | T::Silent(_) | T::Unobserved | T::ServicesUp(_) | T::RunsOn(_, _) | T::InSync(_, _) | T::EnoughVotes | _ => {} } }
    implements!(model::CibVersion: Clone + Copy + Debug + Default + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    let sim::Acknowledged { volume: _, node: _, record: _ } = any::<sim::Acknowledged>();
    implements!(sim::Acknowledged: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    let sim::CopyTruth { node: _, records: _, disk: _, is_up: _, is_primary: _, is_mounted: _, is_mounted_by_hand: _, may_write: _, connected: _, is_resyncing: _, is_standalone: _, quorum_is_overridden: _ } = any::<sim::CopyTruth>();
    implements!(sim::CopyTruth: Clone + Debug + Eq + PartialEq + Send + Sync);
}
