//! Downtimes, planned stops, and what the nodes have on their disks while no daemon runs.

mod absence;
pub mod downtime;
pub(super) mod planned_stop;
pub mod stored;
pub mod survival;
