//! Fixtures and helpers. The tests of provisioning in `tests/it` use them too.
#![allow(dead_code, reason = "each of the two test programs uses a part")]

pub(crate) mod fixtures;
pub(crate) mod in_sandbox;
pub(crate) mod reports;
pub(crate) mod volumes;
