//! What-if questions, the matrix, safe to reboot and rolling maintenance: with a simple built-in scheduler, and with the real
//! preview program and scheduler if they are installed.
#![expect(clippy::expect_used, clippy::unwrap_used, reason = "a test that is not as it should be ends")]
#![expect(clippy::disallowed_methods, reason = "runs the preview program, and reads fixtures")]

mod asked;
mod questions;
mod real;
mod rolling;
mod session;
mod shown;
