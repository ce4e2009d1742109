//! The machines of `hatui provision`: connections, facts, steps, progress, tests of the failover.

mod access;
mod completion;
mod connections;
mod demo;
mod driver;
mod failover_test;
mod forecast;
mod known_hosts;
mod local_host;
mod log;
mod new_keys;
mod progress;
mod prompts;
mod records;
mod step;
mod survey;
mod test_run;
mod test_view;
mod wizard;
mod wizard_screen;

pub(crate) use access::{Access, Purpose, refuse_read_only, shares_a_node};
pub(crate) use completion::RunningCluster;
pub(crate) use connections::{Connections, Endpoint, proxy_command};
pub(crate) use demo::made_by_hand;
pub use demo::scenario_from_spec;
pub(crate) use driver::run_steps;
pub(crate) use known_hosts::KnownHosts;
pub(crate) use local_host::{LocalHost, read_secret};
pub(crate) use log::Log;
pub(crate) use progress::ProgressLines;
pub(crate) use test_run::{EndedTest, TestRun, TestedCluster};
pub(crate) use test_view::TestView;
pub(crate) use wizard::WizardFiles;
pub use wizard::{EffectRunner, WizardEnding};
pub(crate) use wizard_screen::run_wizard;
