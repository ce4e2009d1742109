//! The ssh master of a connection: in the foreground until the login is complete, then in the background.
#![expect(clippy::disallowed_methods, reason = "this starts ssh itself")]

use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use super::SshTarget;
use super::ssh::SocketFolder;
use crate::wire::TransportError;

/// How long a master without programs keeps running, in seconds, in case hatui cannot stop it.
const PERSIST: u8 = 10;

/// The number of the next master. Each has its own folder.
static NEXT: AtomicU64 = AtomicU64::new(1);

/// A running or starting master. It is stopped when dropped.
#[derive(Debug)]
pub(super) struct Master {
    folder: PathBuf,
    /// Keeps the parent folder locked as long as there is a master.
    _parent: Arc<SocketFolder>,
    ended: AtomicBool,
}

impl Master {
    /// Logs in. If this is dropped before the login is complete, ssh is killed.
    pub(super) async fn start(target: &SshTarget) -> Result<Self, TransportError> {
        let folder = target.options.folder.0.path.join(NEXT.fetch_add(1, Ordering::Relaxed).to_string());
        std::fs::DirBuilder::new().mode(0o700).create(&folder).map_err(|error| {
            TransportError::Other(format!(
                "cannot create the folder {} for ssh's control socket: {error}",
                folder.display()
            ))
        })?;
        let master = Self { folder, _parent: Arc::clone(&target.options.folder), ended: AtomicBool::new(false) };
        let log = master.folder.join("log");
        let mut command = tokio::process::Command::new("ssh");
        command.args(["-M", "-f", "-N", "-S"]).arg(master.socket()).arg("-E").arg(&log);
        command.arg("-F").arg(target.options.config_file()).arg("-o").arg(format!("ControlPersist={PERSIST}s"));
        command.args(target.destination());
        command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null()).kill_on_drop(true);
        let status =
            command.status().await.map_err(|error| TransportError::Other(format!("cannot start ssh: {error}")))?;
        if status.success() {
            return Ok(master);
        }
        let log_bytes = tokio::fs::read(&log).await.unwrap_or_default();
        master.ended.store(true, Ordering::Relaxed);
        let _ = std::fs::remove_dir_all(&master.folder);
        let message = error_message(&String::from_utf8_lossy(&log_bytes));
        Err(TransportError::Other(if message.is_empty() { format!("ssh failed: {status}") } else { message }))
    }

    /// The control socket.
    pub(super) fn socket(&self) -> PathBuf {
        self.folder.join("master")
    }

    /// Stops the master, with all programs that still run over it.
    pub(super) async fn end(&self) {
        self.ended.store(true, Ordering::Relaxed);
        end_master(&self.socket()).await;
        let _ = std::fs::remove_dir_all(&self.folder);
    }
}

impl Drop for Master {
    fn drop(&mut self) {
        if *self.ended.get_mut() {
            return;
        }
        if self.socket().exists() {
            // Waiting is not possible here. The folder stays, because ssh needs the socket, and is removed with its parent.
            let _ = exit(&self.socket()).spawn();
        } else {
            // The login was not complete, and its ssh is killed. A command that is never waited for would stay as a zombie.
            let _ = std::fs::remove_dir_all(&self.folder);
        }
    }
}

/// Stops a master; `false`: none runs at this socket.
pub(super) async fn end_master(socket: &Path) -> bool {
    let status = tokio::process::Command::from(exit(socket)).kill_on_drop(true).status().await;
    status.is_ok_and(|status| status.success())
}

/// The command that stops a master.
fn exit(socket: &Path) -> std::process::Command {
    let mut command = std::process::Command::new("ssh");
    command.args(["-F", "/dev/null", "-O", "exit", "-S"]).arg(socket).arg("master");
    command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    command
}

/// The error message of ssh: the last 2000 characters of its log, since a banner may come first.
pub(super) fn error_message(log: &str) -> String {
    let log = log.trim();
    let start = log.char_indices().rev().nth(1999).map_or(0, |(at, _)| at);
    let log = log.get(start..).unwrap_or(log);
    log.strip_prefix("ssh: ").unwrap_or(log).to_owned()
}

#[cfg(test)]
mod tests {
    use hatui_test_harness::TempFolder;

    use core::time::Duration;

    use super::*;
    use crate::transport::SshOptions;

    /// Logins that hang, for example in a name lookup, are retried all night.
    #[tokio::test]
    async fn an_abandoned_login_leaves_nothing() {
        let silent = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let directory = TempFolder::new("login");
        let options = Arc::new(SshOptions::prepare(&directory, None, &[]).unwrap());
        let port = Some(silent.local_addr().unwrap().port());
        let target = SshTarget { host: "127.0.0.1".to_owned(), user: None, port, options };
        let login = tokio::time::timeout(Duration::from_millis(500), Master::start(&target)).await;
        assert!(!matches!(login, Ok(Ok(_))), "{login:?}");
        let left = std::fs::read_dir(&target.options.folder.0.path).unwrap().flatten();
        let folders = left.filter(|entry| entry.path().is_dir()).count();
        assert_eq!(folders, 0);
        drop(target);
    }
}
