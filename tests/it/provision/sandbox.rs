//! A place where the programs for machines run for real: a mount namespace in which all changes stay in memory. Where this is not
//! possible, a test prints `skipped`.

use std::io::{BufRead as _, BufReader, Write as _};
use std::process::{Child, Command, Stdio};

use hatui::provision::facts::facts_argv;
use hatui::provision::spec::Spec;
use hatui::provision::{Job, Machine, read_machine, step_argv};
use hatui::wire::{Argv, Stamp};

pub(crate) const NONCE: &str = "0123456789abcdef";

const START: &str = r#"
mount -t tmpfs tmpfs /run || exit
for at in /etc /usr/sbin /var/lib; do
  mkdir -p "/run/new$at" "/run/work$at" &&
    mount -t overlay overlay -o "lowerdir=$at,upperdir=/run/new$at,workdir=/run/work$at" "$at" || exit
done
: >/run/loops
echo ready
exec cat
"#;

/// The namespace exists as long as this process.
pub(crate) struct Sandbox(Child);

impl Sandbox {
    pub(crate) fn start() -> Option<Self> {
        let mut unshare = Command::new("unshare");
        unshare.args(["--mount", "sh", "-c", START]).stdin(Stdio::piped()).stdout(Stdio::piped());
        if let Ok(mut holder) = unshare.spawn() {
            let mut line = String::new();
            BufReader::new(holder.stdout.take().unwrap()).read_line(&mut line).unwrap();
            let sandbox = Self(holder);
            if line == "ready\n" {
                return Some(sandbox);
            }
        }
        skip("root, unshare and overlayfs")
    }

    /// Starts a command with this standard input after its program.
    pub(crate) fn spawn(&self, argv: &Argv, input: &[u8]) -> Child {
        let mut command = Command::new("nsenter");
        command.args(["--mount", "--target", &self.0.id().to_string()]).args(argv.as_slice());
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().unwrap();
        // The command may end without reading its input.
        let _ = child.stdin.take().unwrap().write_all(&[argv.input().as_bytes(), input].concat());
        child
    }

    /// Runs a command, and returns its exit code and its output.
    pub(crate) fn run(&self, argv: &Argv, input: &[u8]) -> (Option<i32>, String) {
        let output = self.spawn(argv, input).wait_with_output().unwrap();
        (output.status.code(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
    }

    /// Runs a script that must succeed.
    pub(crate) fn shell(&self, text: &str) -> String {
        let (code, output) = self.run(&Argv::new("sh").args(["-c", text]), b"");
        assert_eq!(code, Some(0), "{text}\n{output}");
        output
    }

    /// Does a job as `apply` does.
    pub(crate) fn step(&self, job: &Job, input: &str) -> (Option<i32>, String) {
        self.run(&argv_with_input_size(job, input.len()), input.as_bytes())
    }

    pub(crate) fn facts(&self) -> Machine {
        self.facts_within(None, 30)
    }

    /// Reads the facts for a cluster file, with a time limit for each tool, in seconds.
    pub(crate) fn facts_within(&self, spec: Option<&Spec>, limit: u64) -> Machine {
        let argv = facts_argv(NONCE, spec);
        let limited = Argv::new("env").arg(format!("HATUI_LIMIT={limit}")).args(argv.as_slice().iter().cloned());
        let (code, output) = self.run(&limited.with_input(argv.input()), b"");
        assert_eq!(code, Some(0), "{output}");
        read_machine(NONCE, output.as_bytes(), Stamp::from_secs(0), Stamp::from_secs(1)).unwrap()
    }

    /// A blank disk of 32 MiB.
    pub(crate) fn disk(&self) -> Option<String> {
        let argv = Argv::new("sh")
            .args(["-c", "truncate -s 32M /run/disk && losetup -f --show /run/disk | tee -a /run/loops"]);
        let (_, output) = self.run(&argv, b"");
        let path = output.trim();
        if path.starts_with("/dev/loop") && !path.contains(char::is_whitespace) {
            Some(path.to_owned())
        } else {
            skip("loop devices")
        }
    }
}

impl Drop for Sandbox {
    fn drop(&mut self) {
        let free = "for disk in $(cat /run/loops); do umount -q $disk; losetup -d $disk; done";
        let target = self.0.id().to_string();
        let _ = Command::new("nsenter").args(["--mount", "--target", &target, "sh", "-c", free]).output();
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// The command of a job whose input has this size.
pub(crate) fn argv_with_input_size(job: &Job, size: usize) -> Argv {
    let argv = step_argv("a step", job).unwrap();
    Argv::new("env").arg(format!("HATUI_INPUT={size}")).args(argv.as_slice().iter().cloned()).with_input(argv.input())
}

fn skip<T>(what: &str) -> Option<T> {
    hatui_test_harness::require(false, what);
    None
}
