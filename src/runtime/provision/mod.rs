//! The machines of `hatui provision`: connections, facts, steps, progress, tests of the failover.

mod access;
mod carry_out;
mod connections;
mod demo;
mod failover_test;
mod lines;
mod local_host;
mod log;
mod new_keys;
mod step;
mod wizard;

pub(crate) use access::{Access, Purpose, refuse_read_only, shares_a_node};
pub(crate) use carry_out::carry_out;
pub(crate) use connections::{Connections, Target, way};
pub(crate) use failover_test::{run_all, test_failover};
pub(crate) use lines::Lines;
pub(crate) use local_host::LocalHost;
pub(crate) use log::Log;
pub(crate) use wizard::{FailoverTestFn, Performer, WizardFiles, run as run_wizard};
