//! The types of release 0.8.0 with all their fields and variants, and their traits.

use super::*;

#[rustfmt::skip]
async fn released() {
    implements!(runtime::select::Selection: Clone + Debug + Send + Sync);
    { use action::why::Cause as T; match any::<action::why::Cause>() { T::Follower { constraint: _, because: _ } | T::Promotion(_) | T::Ban { constraint: _, score: _, promoted: _, origin: _, age: _ } | T::Better { node: _, score: _ } | T::StopAll | T::Stopped | T::Unmanaged | T::Blocked | T::With { constraint: _, with: _, role: _, on: _ } | T::Apart { constraint: _, with: _ } | T::After { constraint: _, first: _, promoted: _ } | T::Prefers { constraint: _, node: _, score: _, origin: _ } | T::Sticks { node: _, stickiness: _ } | T::Failures { count: _, threshold: _ } | T::Node(_) | T::ShuttingDown | T::NoQuorum | T::Instances { limit: _ } | T::CannotChange { kind: _, reason: _ } | T::NotToPromote | T::NoPromotionScore | T::PromotedOn { node: _, score: _, here: _ } | T::Named { constraint: _ } | T::Unexplained(_) | T::NoFenceDevice | T::HardFailure(_) | T::Attribute { constraint: _, name: _, value: _ } | T::NodeHealth | T::NotEnabled | T::Ticket { constraint: _, ticket: _ } | T::Capacity { name: _, needed: _, free: _, used: _ } | T::Locked(_) | T::Maintenance | T::MaintenanceMode | T::Default { name: _, value: _ } | T::Override { name: _, value: _ } | T::OnFail { failure: _, policy: _ } | T::Failed(_) | T::ActiveTwice(_) | T::Rule { constraint: _, condition: _ } | T::Exclusive { constraint: _ } | T::SameAttribute { constraint: _, with: _, name: _ } | T::TooFewInstances { constraint: _, first: _, running: _, needed: _ } | T::ZeroLimit(_) | T::NodeHealthYellow | T::NotOnRemote | T::NoConnection(_) => {} } }
}
