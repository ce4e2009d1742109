//! The watcher that runs on nodes, run here under each POSIX shell with stub tools.
#![cfg(target_os = "linux")]
#![expect(
    clippy::print_stderr,
    clippy::unwrap_used,
    clippy::disallowed_methods,
    reason = "a test bench: it runs real shells and files, skips loudly, and what it cannot set up fails the test"
)]

mod bench;
mod corosync;
mod drbd;
mod lifetime;
mod pacemaker;
