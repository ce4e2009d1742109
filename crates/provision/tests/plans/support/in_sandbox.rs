//! Runs the programs for machines in a `Sandbox`, as `apply` runs them on a machine.

use std::io::Write as _;
use std::process::{Child, Stdio};

use hatui_base::wire::{Argv, Stamp};
use hatui_provision::spec::Spec;
use hatui_provision::{Job, Machine, facts_argv, read_machine, step_argv};
use hatui_test_harness::Sandbox;

pub(crate) const NONCE: &str = "0123456789abcdef";

pub(crate) trait InSandbox {
    /// Starts a command with this standard input after its program.
    fn spawn(&self, argv: &Argv, input: &[u8]) -> Child;

    /// Runs a command, and returns its exit code and its output.
    fn run(&self, argv: &Argv, input: &[u8]) -> (Option<i32>, String) {
        let output = self.spawn(argv, input).wait_with_output().unwrap();
        (output.status.code(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
    }

    /// Does a job as `apply` does.
    fn step(&self, job: &Job, input: &str) -> (Option<i32>, String) {
        self.run(&argv_with_input_size(job, input.len()), input.as_bytes())
    }

    fn facts(&self) -> Machine {
        self.facts_within(None, 30)
    }

    /// Reads the facts for a cluster file, with a time limit for each tool, in seconds.
    fn facts_within(&self, spec: Option<&Spec>, limit: u64) -> Machine {
        let argv = facts_argv(NONCE, spec);
        let limited = Argv::new("env").arg(format!("HATUI_LIMIT={limit}")).args(argv.as_slice().iter().cloned());
        let (code, output) = self.run(&limited.with_input(argv.input()), b"");
        assert_eq!(code, Some(0), "{output}");
        read_machine(NONCE, output.as_bytes(), Stamp::from_secs(0), Stamp::from_secs(1)).unwrap()
    }
}

impl InSandbox for Sandbox {
    fn spawn(&self, argv: &Argv, input: &[u8]) -> Child {
        let mut command = self.command(argv.program());
        command.args(argv.arguments()).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().unwrap();
        // The command may end without reading its input.
        let _ = child.stdin.take().unwrap().write_all(&[argv.input().as_bytes(), input].concat());
        child
    }
}

/// The command of a job whose input has this size.
pub(crate) fn argv_with_input_size(job: &Job, size: usize) -> Argv {
    let argv = step_argv("a step", job).unwrap();
    Argv::new("env").arg(format!("HATUI_INPUT={size}")).args(argv.as_slice().iter().cloned()).with_input(argv.input())
}
