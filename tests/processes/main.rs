//! The tests that mostly wait for real processes: the binary in a terminal and in scripts, sshd, sudo, the watchers.

mod demo;
mod options;
mod pty;
mod scripts;
mod sudoers;
mod tape;
mod transports;
mod watcher;
