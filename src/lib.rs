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
//! Each module is a layer. The pure ones come from the crates `hatui-*`, whose own paths promise nothing.
//! `ARCHITECTURE.md` has their order, and the ways of a fact and of an action through them.

pub mod cli;
pub mod commands;
pub mod config;
pub mod error;
pub mod runtime;
pub mod transport;

pub use hatui_action::action;
pub use hatui_app::app;
pub use hatui_base::{steps, wire};
pub use hatui_model::{model, observe};
pub use hatui_provision::provision;
pub use hatui_sim::sim;
pub use hatui_ui::{report, ui, wizard};

#[doc(hidden)]
pub use hatui_action::{edit, forecast, sequence, situation, syntax};
#[doc(hidden)]
pub use hatui_app::{session, text};

use hatui_app::pages;
use hatui_base::{format, input, secrets, spelling};
use hatui_history::history;
