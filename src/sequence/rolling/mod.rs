//! Rolling maintenance: one node after the other leaves the cluster, and returns.

pub mod by_hand;
pub(crate) mod itinerary;
pub(crate) mod order;
pub(crate) mod record;
pub mod request;
pub(crate) mod whole;

pub(crate) use by_hand::in_turn;
