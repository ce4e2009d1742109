//! A CIB in a file, which Pacemaker's tools of this host read through `CIB_file`.
//!
//! This host can be a node of a real cluster, so only programs that stay with the file are started.

use std::fs::File;
use std::io::{self, Write as _};
use std::os::fd::AsRawFd as _;
use std::sync::Arc;

use rustix::fs::{MemfdFlags, memfd_create};

use crate::wire::{Argv, Exit, NodeKey};

/// A CIB of the past. It can contain secrets, so its file is in memory and has no name.
#[derive(Debug, Clone)]
pub struct RecordedCib {
    node: NodeKey,
    file: Arc<File>,
}

impl RecordedCib {
    pub(crate) fn new(node: &NodeKey, text: &str) -> io::Result<Self> {
        let mut file = File::from(memfd_create("cib", MemfdFlags::CLOEXEC)?);
        file.write_all(text.as_bytes())?;
        Ok(Self { node: node.clone(), file: Arc::new(file) })
    }

    /// What runs on this host in place of a command for a node.
    pub(super) fn command(&self, argv: &Argv) -> Result<Argv, Exit> {
        let words: Vec<&str> = argv.arguments().iter().map(String::as_str).collect();
        let (variables, command) = words.split_at(words.iter().take_while(|word| word.contains('=')).count());
        let file = format!("CIB_file=/proc/{}/fd/{}", std::process::id(), self.file.as_raw_fd());
        let start = Argv::new("env").args(["-i", &file]).args(variables.iter().copied());
        let stays_with_file = match command {
            ["sh", "-c", _, "hatui-watch", nonce, feed, ..] => {
                return Ok(start.args([
                    "sh",
                    "-c",
                    include_str!("recorded.sh"),
                    "hatui-watch",
                    self.node.as_str(),
                    nonce,
                    feed,
                ]));
            }
            ["crm_mon", "-1"] | ["cibadmin", "--empty"] | ["cibadmin", "-Q" | "--query", ..] => true,
            ["crm_resource", options @ ..] => options.contains(&"--why"),
            _ => !argv.input().is_empty() && command.contains(&"hatui-preview"),
        };
        let local = start.args(command.iter().copied()).with_input(argv.input());
        if stays_with_file { Ok(local) } else { Err(Exit::NotStarted("not in the recorded state".to_owned())) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_command_reaches_a_cluster_of_this_host() {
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
