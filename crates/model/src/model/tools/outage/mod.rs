//! Downtimes, planned stops, and what the nodes have on their disks while no daemon runs.

pub mod downtime;
pub(crate) mod planned_stop;
pub mod stored;
pub mod survival;
