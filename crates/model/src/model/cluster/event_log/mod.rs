//! The events of this session, and those from before its start or from a gap in its data.

pub(crate) mod events;
pub(super) mod gaps;
pub(super) mod history;
pub(super) mod memberships;
mod starts;
