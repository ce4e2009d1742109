//! Every public path of both crates in the releases, with its fields, variants and signature, as rustdoc listed them.
//!
//! Nothing here runs. If an item goes or changes, or a type gains a field or a variant, this test program no longer compiles.
//! ARCHITECTURE.md says how a released type can grow.
#![allow(deprecated, unused, clippy::all, clippy::pedantic, reason = "one statement for each item, under its old name")]

/// Compiles only if a type has these traits.
macro_rules! implements {
    ($type:ty: $($traits:tt)+) => {{
        fn check<T: $($traits)+>() {}
        check::<$type>();
    }};
}

mod action_items;
mod app_items;
mod cli_items;
mod commands_items;
mod config_items;
mod error_items;
mod model_items;
mod observe_items;
mod parsers_items;
mod provision_items;
mod release_0_2_items;
mod release_0_2_types;
mod release_0_3_items;
mod release_0_3_types;
mod release_0_4_items;
mod release_0_4_types;
mod release_0_8_types;
mod report_items;
mod runtime_items;
mod sim_items;
mod steps_items;
mod transport_items;
mod ui_items;
mod wire_items;
mod wizard_items;

use core::error::Error;
use core::fmt::{Debug, Display};
use core::hash::Hash;
use core::time::Duration;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::net::IpAddr;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Arc;

use hatui::*;
use hatui_parsers as parsers;
use serde::Serialize;

/// A value of any type.
fn any<T>() -> T {
    unreachable!()
}

/// A program's own implementation of the only public trait.
struct OwnChecks;

#[rustfmt::skip]
impl<J> steps::Checks<J> for OwnChecks {
    fn now(&self) -> wire::Stamp { any() }
    fn node(&mut self, _: usize, _: u32) -> Option<wire::NodeKey> { any() }
    fn holds(&mut self, _: usize) -> Option<bool> { any() }
    fn stays(&mut self, _: usize, _: &str) -> (String, bool) { any() }
    fn may_begin(&mut self, _: usize) -> steps::Gate<J> { any() }
    fn answered(&mut self, _: usize, _: &steps::Ended<'_>) -> steps::Gate<J> { any() }
    fn waited(&mut self, _: usize, _: wire::Stamp) -> steps::Waited { any() }
    fn refused(&mut self, _: usize, _: u8) -> Option<&'static str> { any() }
}
