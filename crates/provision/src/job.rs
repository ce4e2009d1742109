//! What a step does on a machine, as data, and the program there that does it (`step.sh`).
//!
//! Secrets are the standard input of a step. Its length is checked: a lost connection must not leave half a file.
//! Secrets on the nodes are compared by their checksums (`Facts::secrets`), so that a changed password is a step. It
//! replaces the old one only after the device has accepted it. DRBD's secret is put into a resource file on its node;
//! everywhere else a mark stands for it.

use core::fmt;
use core::time::Duration;

use super::Disk;
use super::facts::FileRights;
use super::spec::Spec;
use crate::observe::node_program;
use crate::spec::{Node, Secret};
use crate::wire::Argv;

/// The program on a machine.
const PROGRAM: &str = concat!(
    include_str!("common.sh"),
    include_str!("os/debian.sh"),
    include_str!("plan/complete/steps.sh"),
    include_str!("plan/repair/steps.sh"),
    include_str!("step.sh")
);

/// A machine of the plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MachineId {
    /// The libvirt host with this index.
    Host(usize),
    /// The machine of the node with this index.
    Node(usize),
    /// The machine of the removed node with this index.
    Leaving(usize),
    /// The machine for `corosync-qnetd`.
    Qnetd,
}

impl MachineId {
    /// The name of the machine, for the screen.
    pub fn name(self, spec: &Spec) -> &str {
        match self {
            Self::Host(index) => spec.hosts().get(index).and_then(Option::as_deref).unwrap_or("libvirt"),
            _ => self.node(spec).map_or("qnetd", |node| &node.name),
        }
    }

    /// Its node, if it is one.
    pub fn node(self, spec: &Spec) -> Option<&Node> {
        match self {
            Self::Node(index) => spec.nodes.get(index),
            Self::Leaving(index) => spec.leaving.get(index),
            Self::Host(_) | Self::Qnetd => None,
        }
    }
}

/// The job of a step.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Job {
    /// Run a command, with this standard input.
    Run(Argv, Input),
    /// Run a command, if the disk is still as it was planned. The only way to write to a disk.
    Erase(ExpectedDisk, Argv),
    /// Install packages without starting their daemons.
    Install(Vec<String>),
    /// Write a file, and record its checksum in `/etc/hatui/files`.
    Write {
        /// Its absolute path.
        path: String,
        /// Its permissions: `0o600`.
        mode: u32,
        /// Its content.
        content: Input,
    },
    /// Remove files that hatui wrote.
    Remove(Vec<String>),
    /// Run a command elsewhere, and write its output to a file here. Secrets go this way from node to node.
    Fetch {
        /// The other machine.
        from: MachineId,
        /// The command there.
        argv: Argv,
        /// The absolute path of the file here.
        path: String,
        /// Its permissions.
        mode: u32,
    },
    /// Copy a file of the cluster's owner from another machine to the same path here. It does not become one of hatui's.
    Carry {
        from: MachineId,
        path: String,
        /// Its SHA-256 sum, which the copy must have. It goes before the content on standard input, since it can give a password away.
        sum: String,
        rights: FileRights,
        /// For its folder, if that is missing.
        folder_rights: FileRights,
    },
    /// Repeat a query, which changes nothing, until it succeeds, for at most this time.
    Await(Duration, Argv),
    /// Wait until the machine can be reached by ssh.
    Connect,
}

impl Job {
    /// A command without input.
    pub(super) fn run(program: &str, arguments: &[&str]) -> Self {
        Self::Run(Argv::new(program).args(arguments.iter().copied()), Input::Empty)
    }

    /// A text file that everybody may read.
    pub(super) fn text(path: &str, text: impl Into<String>) -> Self {
        Self::Write { path: path.to_owned(), mode: 0o644, content: Input::Text(text.into()) }
    }

    /// A copy of a file on another machine.
    pub(super) fn copy(from: MachineId, source: &str, path: &str, mode: u32) -> Self {
        Self::Fetch { from, argv: Argv::new("cat").arg(source), path: path.to_owned(), mode }
    }

    /// Its standard input, or the content of its file.
    pub fn input(&self) -> &Input {
        match self {
            Self::Run(_, input) | Self::Write { content: input, .. } => input,
            _ => &Input::Empty,
        }
    }
}

/// A disk as it was planned. If it differs when its step runs, the step fails and writes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ExpectedDisk {
    /// Its path.
    pub path: String,
    /// Its size in bytes.
    pub size: u64,
    /// Its serial number; empty if it has none.
    pub serial: String,
    /// The signatures on it, in the order of the report, each with its UUID if it has one: `ext4=UUID`. Empty unless the user
    /// confirmed them.
    pub signatures: Vec<String>,
    /// Whether the data on it stays: only DRBD's metadata is written.
    pub is_kept: bool,
}

impl ExpectedDisk {
    /// A disk as it is now.
    pub(super) fn of(disk: &Disk) -> Self {
        let (path, serial, signatures) =
            (disk.lasting_name().to_owned(), disk.serial.clone(), disk.signatures_with_uuids());
        Self { path, size: disk.size, serial, signatures, is_kept: false }
    }
}

/// Standard input, or the content of a file. It never appears in logs or messages.
#[derive(Clone, PartialEq, Eq, Default)]
pub enum Input {
    /// Nothing.
    #[default]
    Empty,
    /// A text without secrets.
    Text(String),
    /// Bytes that are secret.
    Hidden(Vec<u8>),
    /// A secret, read when the step runs.
    Secret(Secret),
}

impl fmt::Debug for Input {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Empty => f.write_str("nothing"),
            Self::Text(text) => fmt::Debug::fmt(text, f),
            Self::Hidden(bytes) => write!(f, "{} secret bytes", bytes.len()),
            Self::Secret(secret) => fmt::Debug::fmt(secret, f),
        }
    }
}

/// The command that does a job on a machine. `description` describes the step there while it runs. Its input follows on standard
/// input. `None`: [`Job::Connect`] has no command.
pub fn step_argv(description: &str, job: &Job) -> Option<Argv> {
    let program = node_program("hatui-step", PROGRAM).arg(description);
    Some(match job {
        Job::Run(argv, _) => program.arg("run").args(argv.as_slice().iter().cloned()),
        Job::Erase(expected, argv) => program
            .args([
                "erase",
                &expected.path,
                &expected.size.to_string(),
                &expected.serial,
                &expected.signatures.join(","),
            ])
            .args(argv.as_slice().iter().cloned()),
        Job::Install(packages) => program.arg("install").args(packages.iter().cloned()),
        Job::Write { path, mode, .. } | Job::Fetch { path, mode, .. } => {
            program.args(["write".to_owned(), format!("{mode:o}"), path.clone()])
        }
        Job::Carry { path, rights, folder_rights, .. } => program
            .args(["carry", &format!("{:o}", rights.mode), &rights.owner, path])
            .args([format!("{:o}", folder_rights.mode), folder_rights.owner.clone()]),
        Job::Remove(paths) => program.arg("remove").args(paths.iter().cloned()),
        Job::Await(limit, argv) => {
            let verb = if job.awaits_resync() { "watch" } else { "await" };
            program.args([verb, &limit.as_secs().to_string()]).args(argv.as_slice().iter().cloned())
        }
        Job::Connect => return None,
    })
}
