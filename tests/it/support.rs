//! Fixtures and helpers shared by the tests.

pub(crate) mod cases;
pub(crate) mod golden;
pub(crate) mod hostile;
pub(crate) mod key_session;
pub(crate) mod last_words;
pub(crate) mod paint;
pub(crate) mod positions;
#[path = "../../crates/provision/tests/plans/support/mod.rs"]
pub(crate) mod provisioning;
pub(crate) mod replicated;
pub(crate) mod reports;
pub(crate) mod scenes;
pub(crate) mod seeds;
pub(crate) mod situations;
pub(crate) mod sources;
pub(crate) mod texts;
pub(crate) mod world;

pub(crate) use provisioning::fixtures as provision_fixtures;
