//! Why a resource runs on its node: situations with their reasons, and random clusters, for which the real scheduler shows
//! missing and wrong reasons.
#![expect(clippy::expect_used, clippy::unwrap_used, reason = "a test that is not as it should be ends")]
#![expect(
    clippy::disallowed_methods,
    clippy::print_stderr,
    reason = "runs the real scheduler, and says so if it cannot"
)]

mod real;
mod shown;
mod table;
