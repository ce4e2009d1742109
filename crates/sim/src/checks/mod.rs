//! The tests of the simulator.

mod drbd;
mod formats;
mod operator;
mod stack;
pub(super) mod world;
