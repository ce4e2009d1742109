//! Fixtures and helpers shared by the tests.

pub(crate) mod cases;
pub(crate) mod generate;
pub(crate) mod given;
pub(crate) mod histories;
pub(crate) mod hostile;
pub(crate) mod paint;
pub(crate) mod played;
pub(crate) mod replicated;
pub(crate) mod scenes;
pub(crate) mod situations;
pub(crate) mod world;
