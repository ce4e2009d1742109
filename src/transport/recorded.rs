//! A CIB in a file, which Pacemaker's tools of this host read through `CIB_file`.
//!
//! This host can be a node of a real cluster, so only programs that stay with the file are started.

use std::fs::File;
use std::io::{self, Write as _};
use std::os::fd::{AsRawFd as _, OwnedFd};
use std::sync::Arc;

use crate::wire::{Argv, Exit, NodeKey};

/// The tools free many copies of the CIB, which is faster without glibc's caches of small blocks.
const ALLOCATOR: &str = "GLIBC_TUNABLES=glibc.malloc.mxfast=0:glibc.malloc.tcache_count=0";

/// A CIB of the past. It can contain secrets, so its file is in memory and has no name.
#[derive(Debug, Clone)]
pub struct RecordedCib {
    node: NodeKey,
    file: MemoryFile,
    /// The CIB for the tools that judge by the clock of this host.
    at_present: MemoryFile,
    /// The output of `crm_mon`, which the watcher sends.
    status: Arc<str>,
}

/// `None`: it is empty.
#[derive(Debug, Clone)]
struct MemoryFile(Option<Arc<File>>);

impl MemoryFile {
    fn new(text: &str) -> io::Result<Self> {
        if text.is_empty() {
            return Ok(Self(None));
        }
        // Pacemaker's tools need a regular file. On other systems, that would put the secrets on a disk.
        let created: io::Result<OwnedFd> = cfg_select! {
            target_os = "linux" => rustix::fs::memfd_create("cib", rustix::fs::MemfdFlags::CLOEXEC).map_err(Into::into),
            _ => Err(io::ErrorKind::Unsupported.into()),
        };
        let mut file = File::from(created?);
        file.write_all(text.as_bytes())?;
        Ok(Self(Some(Arc::new(file))))
    }

    fn path(&self) -> String {
        let Some(file) = &self.0 else { return "/dev/null".to_owned() };
        format!("/proc/{}/fd/{}", std::process::id(), file.as_raw_fd())
    }
}

impl RecordedCib {
    /// The arguments of `crm_mon` for the status.
    pub(crate) const STATUS_OPTIONS: [&str; 5] = ["-1", "--output-as=xml", "-r", "-R", "--fence-history=0"];

    pub(crate) fn new(node: &NodeKey, text: &str) -> io::Result<Self> {
        let file = MemoryFile::new(text)?;
        Ok(Self { node: node.clone(), at_present: file.clone(), file, status: Arc::default() })
    }

    /// Adds the CIB and its status with the times of the record.
    pub(crate) fn with_record(self, cib: &str, status: &str) -> io::Result<Self> {
        Ok(Self { file: MemoryFile::new(cib)?, status: status.into(), ..self })
    }

    /// What runs on this host in place of a command for a node.
    pub(super) fn command(&self, argv: &Argv) -> Result<Argv, Exit> {
        let words: Vec<&str> = argv.arguments().iter().map(String::as_str).collect();
        let (variables, command) = words.split_at(words.iter().take_while(|word| word.contains('=')).count());
        let uses_clock = matches!(command, ["crm_mon" | "crm_resource", ..]);
        let file = format!("CIB_file={}", if uses_clock { self.at_present.path() } else { self.file.path() });
        let start = Argv::new("env").args(["-i", &file, "HATUI_RECORDED=1", ALLOCATOR]).args(variables.iter().copied());
        let stays_with_file = match command {
            ["sh", "-c", _, "hatui-watch", nonce, feed, ..] => {
                let watcher = start.args(["sh", "-c", include_str!("recorded.sh"), "hatui-watch"]);
                let length = self.status.len().to_string();
                return Ok(watcher.args([self.node.as_str(), nonce, feed, &length]).with_payload(&self.status));
            }
            ["cibadmin", "--empty"] => true,
            // The XML of `crm_mon` comes without a CIB.
            _ if self.file.0.is_none() => false,
            // The tool would validate the whole CIB once more, only to print it.
            ["cibadmin", "-Q"] => return Ok(start.arg("cat").arg(self.file.path())),
            ["crm_mon", options @ ..] => *options == ["-1"] || *options == Self::STATUS_OPTIONS,
            ["cibadmin", "-Q" | "--query", ..] | ["crm_verify", "-L", "-V"] => true,
            ["bash", "--norc", "-c", _, "hatui-agents", ..] => !argv.input().is_empty(),
            ["crm_resource", options @ ..] => options.contains(&"--why"),
            _ => !argv.input().is_empty() && command.contains(&"hatui-preview"),
        };
        let local = start.args(command.iter().copied()).with_input(argv.input()).with_payload(argv.payload());
        if stays_with_file { Ok(local) } else { Err(Exit::NotStarted("not available in a recorded state".into())) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_command_reaches_a_cluster_of_this_host() {
        if !hatui_test_harness::require_linux() {
            return;
        }
        let cib = RecordedCib::new(&NodeKey::new("a"), "<cib/>").unwrap();
        let command = |line: &str| cib.command(&Argv::new("env").arg("TZ=UTC").args(line.split(' ')));
        for line in [
            "stonith_admin --list hatui-preview",
            "crm_resource --cleanup",
            "drbdadm dump",
            "cibadmin --erase",
            "sudo -n cibadmin -Q",
        ] {
            assert!(command(line).is_err(), "{line}");
        }
        assert!(command("cibadmin -Q").unwrap().to_string().contains("CIB_file=/proc/"));
    }
}
