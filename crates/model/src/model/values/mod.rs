//! Names, text and units, which all other parts use.

pub(crate) mod bounds;
pub mod claim;
pub(crate) mod fixes;
pub(super) mod ids;
pub mod phrases;
pub(super) mod progress;
pub(super) mod state_macros;
pub(crate) mod text;
pub mod units;
pub(super) mod version;
