//! What hatui's test programs share: a terminal, the labs, a sandbox, and the report of a test that cannot run.
#![expect(
    missing_docs,
    clippy::missing_panics_doc,
    clippy::disallowed_methods,
    reason = "code for tests with real processes"
)]

mod folder;
pub mod gaps;
pub mod lab;
pub mod operator;
pub mod random_cib;
mod require;
mod sandbox;
pub mod scenes;
pub mod screen;
pub mod secrets;
mod seeds;
pub mod terminal;

pub use folder::{TempFolder, write_executable};
pub use require::{
    may_skip, require, require_command, require_file, require_linux, require_pacemaker_2_1_5, require_ssh,
};
pub use sandbox::Sandbox;
pub use seeds::{case_count, first_seed, seeds};

/// The root of the repository.
const REPOSITORY: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

/// Waits until something outside this process is so, for at most 90 s.
pub fn wait_until(what: &str, mut is_so: impl FnMut() -> bool) {
    let start = std::time::Instant::now();
    while !is_so() {
        assert!(start.elapsed().as_secs() < 90, "timeout: {what}");
        std::thread::sleep(std::time::Duration::from_millis(100));
    }
}

/// The `kill` of the shell. The program of that name is in a package that small systems lack.
pub fn kill_command() -> std::process::Command {
    let mut command = std::process::Command::new("sh");
    command.args(["-c", r#"kill "$@""#, "kill"]);
    command
}
