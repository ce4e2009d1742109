//! Corosync: memberships and votes.

pub(super) mod membership;
pub(super) mod votes;
