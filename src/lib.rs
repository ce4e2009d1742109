//! hatui: monitors and manages Pacemaker, Corosync and DRBD clusters from a terminal.
//!
//! # Stability
//!
//! Every documented public item stays in later releases, with its signature; a renamed one keeps its old name too. From 0.2.0 on,
//! no struct, enum or variant gains a field or a variant, unless it is `#[non_exhaustive]` or has private fields. Where a released
//! type cannot hold newer data, the function returns an error instead of losing it.
//!
//! Release 0.2.0 did add fields and variants to types of 0.1.0; `docs/reference/compatibility.md` lists them.
//! Hidden items, `Debug` output and texts for people can change at any time.
//!
//! # Layers
//!
//! Each module is a layer. `ARCHITECTURE.md` has their order, and the ways of a fact and of an action through them.

pub mod action;
pub mod app;
pub mod cli;
pub mod commands;
pub mod config;
#[doc(hidden)]
pub mod edit;
pub mod error;
#[doc(hidden)]
pub mod forecast;
mod format;
mod history;
mod input;
pub mod model;
pub mod observe;
mod pages;
pub mod provision;
pub mod report;
pub mod runtime;
mod secrets;
#[doc(hidden)]
pub mod sequence;
#[doc(hidden)]
pub mod session;
pub mod sim;
#[doc(hidden)]
pub mod situation;
mod spelling;
pub mod steps;
#[doc(hidden)]
pub mod syntax;
#[doc(hidden)]
pub mod text;
pub mod transport;
pub mod ui;
pub mod wire;
pub mod wizard;
