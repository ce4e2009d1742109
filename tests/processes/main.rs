//! The tests that mostly wait for real processes: the binary in a terminal and in scripts, sshd, sudo, the watchers.
#![expect(
    clippy::disallowed_methods,
    reason = "tests use real files, clocks and processes, and end at what they cannot set up"
)]

mod backup;
mod causes;
mod completion;
mod config;
mod demo;
mod demo_only;
mod devices;
/// Tests start in the order of their names. Those of the watchers mostly wait, and those of the scheduler and of sudo compute
/// meanwhile. At the end they would run alone.
#[path = "."]
mod early {
    mod scheduler;
    mod sudoers;
    mod watcher;
}
mod examples;
mod foreign;
#[path = "../it/support/golden.rs"]
mod golden;
mod habits;
mod help;
mod history;
mod key_bytes;
mod large_clusters;
mod monitoring;
mod notify;
mod options;
mod oracles;
mod paste;
mod patches;
mod pty;
mod reading_verbs;
mod recorded;
mod resolver;
mod scripts;
mod secrets;
mod shell;
mod transports;
mod undo_list;
mod versions;
