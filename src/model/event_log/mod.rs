//! The events of this session, and those from before its start.

pub(super) mod events;
pub(super) mod history;
pub(super) mod memberships;
