//! hatui: monitors and manages Pacemaker, Corosync and DRBD clusters from a terminal.
//!
//! # Stability
//!
//! Every documented public item stays in later releases, with its signature; a renamed one keeps its old name too. From 0.2.0 on,
//! no struct, enum or variant gains a field or a variant, unless it is `#[non_exhaustive]` or has private fields. Where a released
//! type cannot hold newer data, the function returns an error instead of losing it.
//!
//! Release 0.2.0 did add fields and variants to types of 0.1.0; `docs/upgrading.md` lists them. Hidden items, `Debug` output and
//! texts for people can change at any time.
//!
//! # Layers
//!
//! The layers, from the bottom up. Each may import only those below it; `tests/it/layers.rs` checks this.
//!
//! ```text
//! wire       node keys, commands, their output, timestamps
//! format     the versions of stored formats, and deprecated JSON keys (private)
//! spelling   suggestions for mistyped names (private)
//! input      reads what people write: encodings, TOML, sizes, durations (private)
//! model      the state of the cluster, and findings about it
//! observe    output of the node-side watcher → observations
//! steps      commands on nodes: run, retried, cancelled, undone
//! action     changes to the cluster: plan, preview, execution, verdict
//! provision  from the description of a cluster and the facts of its machines to steps
//! sim        a simulated cluster that answers commands with tool output
//! transport  runs commands: over ssh, locally, on the simulated cluster
//! history    logs and scheduler inputs → incidents
//! app        the application state: one event in, effects out
//! report     text and JSON for the command line
//! wizard     the questions of `hatui provision`, the run and its result
//! ui         draws the screen
//! runtime    event loop, connections, clock, terminal, files
//! commands   the subcommands
//! ```

pub mod action;
pub mod app;
pub mod cli;
pub mod commands;
pub mod config;
pub mod error;
mod format;
mod history;
mod input;
pub mod model;
pub mod observe;
pub mod provision;
pub mod report;
pub mod runtime;
pub mod sim;
mod spelling;
pub mod steps;
pub mod transport;
pub mod ui;
pub mod wire;
pub mod wizard;
