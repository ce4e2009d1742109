//! The table of agents: what each one is, and what it needs. No other code has a list of their names.
//!
//! Each row needs a value in each column; `-` says that none applies. The values follow the sources of resource-agents 4.12,
//! fence-agents 4.12, Pacemaker 2.1, drbd-utils 9.22 and PAF 2.3, as far as these have the agent. The column `clone` also has
//! what resource-agents 4.18 adds.
//!
//! Code that reads the parameters of one agent names its variant. The units of systemd are no agents: `tables/servers.rs` and
//! `chain/known_data.rs` know their programs, to which the column `program` leads.

macro_rules! cell {
    ($column:ident -) => {
        None
    };
    ($column:ident $value:ident) => {
        Some($column::$value)
    };
    (-) => {
        None
    };
    ($text:tt) => {
        Some($text)
    };
}

macro_rules! list {
    ($module:ident -) => {
        &[]
    };
    ($module:ident $list:ident) => {
        $module::$list
    };
}

pub(crate) mod clones;
mod fence;
mod resource;
pub(crate) mod uses;
pub(crate) mod voids;

pub(crate) use fence::FencePlug;
pub use fence::{FenceSwitch, FenceTool, FenceTraits, KnownFenceAgent};
pub(crate) use resource::{AgentData, DatabaseKind, creates_cards, creates_devices};
pub use resource::{AgentJob, KnownAgent, program_of};
