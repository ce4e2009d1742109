//! A Pacemaker, Corosync and DRBD cluster in memory: argv in, output of the tools out.
//!
//! For `hatui demo` and for tests. It shares nothing with the code that reads its output: it must not import the
//! parsers, the model, or anything else but [`crate::wire`].
//! It has no clock and no randomness of its own: the same scenario, seed and calls give the same bytes.
//!
//! Its scheduler (`policy`) reads a CIB and answers like `crm_simulate`; `tests/processes/scheduler.rs` compares the
//! two. `answers` has the output of the tools, and `machines` simulates machines that are no cluster yet.
//!
//! Begin with [`Sim`], and with a scenario in `scenarios`.
//!
//! This crate is a part of `hatui`, and promises nothing by itself.
#![allow(missing_docs, reason = "most items are public only for the other crates of hatui")]

mod answers;
mod built;
#[cfg(test)]
mod checks;
mod corosync;
mod drbd;
mod drill;
mod faults;
mod feeds;
mod fence_agent;
mod hardships;
pub mod machines;
mod outage_faults;
mod pacemaker;
mod platform;
mod policy;
mod rng;
mod rolling;
mod scenario;
mod stack;
mod truth;
mod watcher;
mod world;

use hatui_base::wire;

pub use built::{BuiltCluster, BuiltDelays, BuiltNode, BuiltResource};
pub use drbd::data::CopyTruth;
pub use faults::{Fault, FaultMenuEntry, FaultTarget};
pub use fence_agent::FenceCall;
pub use platform::{FencePlatform, PluggedMachine, PowerAction};
pub use policy::simulate;
pub use scenario::Scenario;
pub use truth::{NodeTruth, RecordedService, RingTruth, RoleTruth};

use crate::wire::{Argv, NodeKey, Output, RunId, Stamp};
use world::World;

/// A simulated cluster.
#[derive(Debug)]
pub struct Sim {
    world: World,
}

impl Sim {
    /// The cluster of `scenario`, which has been healthy for a day at `start`.
    pub fn new(scenario: &Scenario, seed: u64, start: Stamp) -> Self {
        Self { world: World::new(scenario, seed, start) }
    }

    /// The nodes, in the order of the scenario.
    pub fn nodes(&self) -> Vec<NodeKey> {
        self.world.scenario.node.iter().map(|node| NodeKey::new(&node.name)).collect()
    }

    /// Starts a command or a stream on a node, at the time of the last [`Self::advance`]. Later calls
    /// of that return its output and its end.
    pub fn start(&mut self, run: RunId, node: &NodeKey, argv: &Argv) {
        self.world.start(run, node, argv);
    }

    /// Writes to the standard input of a run.
    pub fn stdin(&mut self, run: RunId, bytes: &[u8]) {
        self.world.stdin(run, bytes);
    }

    /// Ends the standard input of a run; a watcher then ends too.
    pub fn close_stdin(&mut self, run: RunId) {
        self.world.close_stdin(run);
    }

    /// Cancels a run: it ends as cancelled, without further output.
    pub fn cancel(&mut self, run: RunId) {
        self.world.cancel(run);
    }

    /// Injects a fault or a repair. An impossible one has no effect.
    pub fn inject(&mut self, fault: &Fault) {
        self.world.inject(fault);
    }

    /// Simulates until `to`. Returns the output and the ends of runs, in order.
    pub fn advance(&mut self, to: Stamp) -> Vec<(Stamp, RunId, Output)> {
        self.world.run_until(to);
        core::mem::take(&mut self.world.outputs)
    }

    /// The time of the next event; `None`: none is planned.
    pub fn next_event(&self) -> Option<Stamp> {
        if self.world.outputs.is_empty() { self.world.next_event() } else { Some(self.world.now) }
    }

    /// The faults and repairs that are possible now, each with its key.
    pub fn faults(&self) -> Vec<FaultMenuEntry> {
        self.world.offers()
    }
}
