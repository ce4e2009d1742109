//! What-if questions, the matrix, safe to reboot and rolling maintenance: with a simple built-in scheduler, and with the real
//! preview program and scheduler if they are installed.

mod goldens;
mod questions;
mod real;
mod rolling;
mod session;
pub(crate) mod stub_scheduler;
