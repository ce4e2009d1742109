//! Downtimes, planned stops, and what the nodes have on their disks while no daemon runs.

mod absence;
pub(crate) mod downtime;
pub(super) mod planned_stop;
pub(crate) mod stored;
pub(crate) mod survival;
