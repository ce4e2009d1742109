//! Names, text and units, which all other parts use.

pub mod bounds;
pub mod claim;
pub mod fixes;
pub(super) mod ids;
pub mod phrases;
pub(super) mod state_macros;
pub mod text;
pub mod units;
pub(super) mod version;
