//! The machines of `hatui provision`: connections, facts, steps, progress, tests of the failover.

mod access;
mod connections;
mod demo;
mod driver;
mod failover_test;
mod local_host;
mod log;
mod new_keys;
mod progress;
mod step;
mod wizard;

pub(crate) use access::{Access, Purpose, refuse_read_only, shares_a_node};
pub(crate) use connections::{Connections, Endpoint, proxy_command};
pub(crate) use driver::run_apply;
pub(crate) use failover_test::{run_all, test_failover};
pub(crate) use local_host::LocalHost;
pub(crate) use log::Log;
pub(crate) use progress::ProgressLines;
pub(crate) use wizard::{EffectRunner, FailoverTestFn, WizardFiles, run as run_wizard};
