//! A cluster file and what the machines report → checks and steps; and the programs that run on the machines.
#![expect(
    clippy::unwrap_used,
    clippy::disallowed_methods,
    reason = "tests use real files, clocks and processes, and end at what they cannot set up"
)]

mod accepted;
mod accepted_at_random;
mod accepted_storage;
mod client;
mod destroy;
mod erase;
mod fencing;
mod file;
mod programs;
mod replace;
mod service;
mod storage;
mod support;
mod system;
mod systems;
