//! The second floor: what Pacemaker, Corosync, DRBD and the agents report, and what follows from one such document.

pub mod assets;
pub mod chain;
pub mod cib;
pub mod copies;
pub(crate) mod corosync;
pub mod drbd;
pub mod fencing;
pub mod known_agents;
pub mod listing;
pub mod logs;
pub mod outage;
pub mod pacemaker;
pub mod run_mark;
pub mod tool_value;
