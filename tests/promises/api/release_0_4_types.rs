//! The types of release 0.4.0 with all their fields and variants, and their traits.

use super::*;

#[rustfmt::skip]
async fn released() {
    let action::Preview { revision: _, simulation: _, cleared: _, then_unknown: _, skeleton: _, dry_run: _, missing: _ } = any::<action::Preview>();
    implements!(action::Preview: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    { use action::why::Cause as T; match any::<action::why::Cause>() { T::Follower { constraint: _, because: _ } | T::Promotion(_) | T::Ban { constraint: _, score: _, promoted: _, origin: _, age: _ } | T::StopAll | T::Stopped | T::Unmanaged | T::Blocked | T::With { constraint: _, with: _, role: _, on: _ } | T::Apart { constraint: _, with: _ } | T::After { constraint: _, first: _, promoted: _ } | T::Prefers { constraint: _, node: _, score: _, origin: _ } | T::Sticks { node: _, stickiness: _ } | T::Failures { count: _, threshold: _ } | T::Node(_) | T::ShuttingDown | T::NoQuorum | T::Instances { limit: _ } | T::CannotChange { kind: _, reason: _ } | T::NotToPromote | T::NoPromotionScore | T::PromotedOn { node: _, score: _, here: _ } | T::Named { constraint: _ } | T::Better { node: _, score: _ } | T::Unexplained(_) | T::NoFenceDevice | T::HardFailure(_) | T::Attribute { constraint: _, name: _, value: _ } | T::NodeHealth | T::NotEnabled | T::Ticket { constraint: _, ticket: _ } | T::Capacity { name: _, needed: _, free: _, used: _ } | T::Locked(_) | T::Maintenance | T::MaintenanceMode | T::Default { name: _, value: _ } | T::Override { name: _, value: _ } | T::OnFail { failure: _, policy: _ } | T::Failed(_) | T::ActiveTwice(_) | T::Rule { constraint: _, condition: _ } | T::Exclusive { constraint: _ } | T::SameAttribute { constraint: _, with: _, name: _ } | T::TooFewInstances { constraint: _, first: _, running: _, needed: _ } | T::ZeroLimit(_) | T::NodeHealthYellow | T::NotOnRemote | T::NoConnection(_) => {} } }
    { use action::StackState as T; match any::<action::StackState>() { T::Pacemaker(_, _) | T::Corosync(_, _) | T::Membership(_) | T::Joined(_) | T::Quorum | T::StopsAll(_) | T::Marked(_) | T::ServicesStopped | T::ServicesRun | T::NoPrimary(_) | T::CopiesEqual(_) | T::Silent(_) | T::Unobserved | T::ServicesUp(_) | T::RunsOn(_, _) | T::InSync(_, _) | T::EnoughVotes | T::CopiesRead(_) | _ => {} } }
    implements!(provision::Corosync: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    implements!(provision::Filesystem: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
    implements!(provision::SpecError: Clone + Debug + Default + Display + Eq + PartialEq + Send + Sync);
}
