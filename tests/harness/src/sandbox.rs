//! The place for every test that writes to system paths. All of the host is read-only there, so no link can lead a write out.

use std::io::{BufRead as _, BufReader};
use std::process::{Child, Command, Stdio};

use crate::require;

/// The first process of the namespaces. It ends with its input, and all other processes end with it.
const INIT: &str = include_str!("sandbox.sh");

const NEEDS: &str = "root, unshare and overlayfs";

/// Mount and pid namespaces with an empty `/run` and `/dev/shm`, and with layers in memory over the folders that `sandbox.sh` lists.
/// The devices and the network are those of the host.
#[derive(Debug)]
pub struct Sandbox(Child);

impl Sandbox {
    /// `None`: this host cannot make one, and the test is reported as skipped.
    pub fn start() -> Option<Self> {
        let mut unshare = Command::new("unshare");
        // With the processes of the host, /proc/1/root would be a link that leads out.
        unshare.args(["--mount", "--pid", "--fork", "--mount-proc", "bash", "--norc", "-c", INIT]);
        unshare.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let Ok(mut init) = unshare.spawn() else { return skip(NEEDS) };
        let mut line = String::new();
        BufReader::new(init.stdout.take().unwrap()).read_line(&mut line).unwrap();
        if line == "ready\n" {
            return Some(Self(init));
        }
        let errors = init.wait_with_output().unwrap().stderr;
        skip(&format!("{NEEDS} ({})", String::from_utf8_lossy(&errors).trim()))
    }

    /// A command that runs in the sandbox, in `/`.
    pub fn command(&self, program: &str) -> Command {
        let namespaces = format!("/proc/{}/ns", self.0.id());
        let mut command = Command::new("nsenter");
        command.arg(format!("--mount={namespaces}/mnt")).arg(format!("--pid={namespaces}/pid_for_children"));
        command.args(["--", program]).env_remove("TMPDIR");
        command
    }

    /// Runs a script that must succeed, and returns its output, followed by its errors.
    pub fn shell(&self, script: &str) -> String {
        let output = self.command("sh").args(["-c", script]).output().unwrap();
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(output.status.success(), "{}: {script}\n{text}", output.status);
        text
    }

    /// A blank disk of 32 MiB.
    pub fn disk(&self) -> Option<String> {
        let output = self.shell("truncate -s 32M /run/disk && losetup -f --show /run/disk | tee -a /run/loops");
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
        // This closes its input first.
        let _ = self.0.wait();
    }
}

fn skip<T>(what: &str) -> Option<T> {
    require(false, what);
    None
}
