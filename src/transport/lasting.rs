//! Logins that outlast a connection: those for which ssh has asked on the terminal, and those of `hatui connect --keep`.
//!
//! Their sockets are in the folder `kept`, named by the destination. One of a single process also has its process id.
#![expect(clippy::disallowed_methods, reason = "this starts ssh itself")]

use core::time::Duration;
use std::io::Write as _;
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use tokio::io::{AsyncBufReadExt as _, BufReader};

use super::folder::private_file;
use super::lifeline::without_comments;
use super::master::end_master;
use super::settings::SshSettings;
use super::ssh::SshTarget;
use super::ssh_config::with_prompts;
use crate::wire::sha256_hex;

/// The settings that decide which machine a login reaches, as whom, and which host keys it trusts.
const DESTINATION: [&str; 7] =
    ["hostname", "port", "user", "proxyjump", "proxycommand", "hostkeyalias", "userknownhostsfile"];

/// For a jump host that asks too: ssh counts that time as that of the connection to the node.
const ASKING_TIMEOUT: &str = "ConnectTimeout=120";

/// Longer than any process runs.
const NO_LIMIT: Duration = Duration::from_secs(u32::MAX as u64);

/// The control sockets that can lead to a node.
#[derive(Debug, Clone)]
pub(super) struct ControlSockets {
    /// That of a login which this process has asked for.
    pub(super) asked: PathBuf,
    pub(super) kept: PathBuf,
    /// The `ControlPath` of the user.
    pub(super) borrowed: Option<PathBuf>,
}

/// Why a login did not happen.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum LoginFailure {
    /// The user has pressed Ctrl-C.
    Cancelled,
    /// The message of ssh.
    Failed(String),
    /// ssh has logged in, and sudo has refused.
    OfSudo(String),
}

/// A login whose master stays.
pub(super) struct LastingLogin<'a> {
    pub(super) target: &'a SshTarget,
    pub(super) socket: &'a Path,
    /// `None`: it ends with this process.
    pub(super) limit: Option<Duration>,
    /// `None`: ssh asks nothing.
    pub(super) prompts: Option<NewHostKeys>,
}

/// What a login with prompts does about an unknown host key. A changed one is always refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum NewHostKeys {
    /// ssh asks the user, unless the user's configuration forbids that.
    #[default]
    Confirmed,
    /// As for plain ssh: the user's configuration can also accept it without a question.
    AsConfigured,
}

pub(super) fn folder(runtime: &Path) -> PathBuf {
    runtime.join("kept")
}

impl ControlSockets {
    pub(super) fn of(target: &SshTarget, settings: &SshSettings) -> Self {
        let mut destination = DESTINATION.map(|name| settings.get(name).unwrap_or_default()).join("\n");
        // ssh prints a proxy as it is written. Its meaning depends on the whole configuration, and can on the alias.
        if settings.get("hostname").is_none() || settings.proxy().is_some() {
            destination += &target.options.config_text;
            destination += &target.host;
        }
        // The path of a socket must be short.
        let mut name: String = sha256_hex(destination);
        name.truncate(10);
        let folder = folder(&target.options.runtime);
        Self {
            asked: folder.join(format!("{name}-{}", std::process::id())),
            kept: folder.join(name),
            borrowed: settings
                .get("controlpath")
                .map(PathBuf::from)
                .filter(|path| path.is_absolute() && target.options.may_borrow),
        }
    }

    /// The file that exists if the kept login has needed a prompt.
    pub(super) fn prompt_mark(&self) -> PathBuf {
        self.kept.with_extension("asked")
    }
}

impl LastingLogin<'_> {
    /// Logs in, and replaces what is at the socket. `show` gets each line that ssh prints beside its prompts.
    pub(super) async fn run(&self, mut show: impl FnMut(&str)) -> Result<(), LoginFailure> {
        let failed = |error: std::io::Error| LoginFailure::Failed(format!("cannot start ssh: {error}"));
        end_master(self.socket).await;
        let _ = std::fs::remove_file(self.socket);
        let mut child = self.command().await.and_then(|mut command| command.spawn()).map_err(failed)?;

        let (mut last_lines, mut lines) = (Vec::new(), child.stdout.take().map(|own| BufReader::new(own).split(b'\n')));
        // A proxy keeps the pipe open after the login.
        let status = loop {
            tokio::select! {
                biased;
                Some(line) = async { lines.as_mut()?.next_segment().await.ok()? } => {
                    let line = String::from_utf8_lossy(line.trim_ascii_end()).into_owned();
                    show(&line);
                    last_lines.push(line);
                    last_lines.drain(..last_lines.len().saturating_sub(10));
                }
                status = child.wait() => break status.map_err(failed)?,
            }
        };
        match status.code() {
            Some(0) => Ok(()),
            None | Some(129..=160) => Err(LoginFailure::Cancelled),
            Some(_) => Err(LoginFailure::Failed(last_lines.join("\n"))),
        }
    }

    /// Writes the configuration for a login with prompts, and returns its path.
    async fn asking_config(&self, host_keys: NewHostKeys) -> std::io::Result<PathBuf> {
        let options = &self.target.options;
        let file = options.config_file().with_extension("asking");
        let write = |checking: Option<&str>| {
            let _ = std::fs::remove_file(&file);
            private_file(&file)?.write_all(with_prompts(&options.config_text, checking).as_bytes())
        };
        write(None)?;
        write(Some(match (SshSettings::of(self.target, &file).await.get("stricthostkeychecking"), host_keys) {
            (Some("true"), _) => "yes",
            (Some("false" | "accept-new"), NewHostKeys::AsConfigured) => "accept-new",
            _ => "ask",
        }))?;
        Ok(file)
    }

    async fn command(&self) -> std::io::Result<tokio::process::Command> {
        let options = &self.target.options;
        std::fs::DirBuilder::new().recursive(true).mode(0o700).create(folder(&options.runtime))?;
        let owner = if self.limit.is_some() { String::new() } else { std::process::id().to_string() };
        let mut command = tokio::process::Command::new("sh");
        command.args(["-c", &without_comments(include_str!("lasting.sh")), "hatui-login"]);
        command.arg(if self.prompts.is_some() { "ask" } else { "batch" }).arg(self.socket).arg(owner);
        command.arg(self.limit.unwrap_or(NO_LIMIT).as_secs().to_string());
        command.args(["ssh", "-M", "-f", "-N", "-o", "ControlPersist=no", "-S"]).arg(self.socket).arg("-F");
        if let Some(host_keys) = self.prompts {
            command.arg(self.asking_config(host_keys).await?).args(["-o", ASKING_TIMEOUT]);
        } else {
            command.arg(options.config_file()).process_group(0).stderr(Stdio::null());
        }
        command.args(self.target.destination()).stdin(Stdio::null()).stdout(Stdio::piped());
        Ok(command)
    }
}

/// Ends all kept connections. Returns how many were open.
pub(crate) async fn close_all_kept(runtime: &Path) -> usize {
    let mut closed = 0;
    for entry in std::fs::read_dir(folder(runtime)).into_iter().flatten().flatten() {
        // Those with a process id belong to a hatui that runs.
        if !entry.file_name().as_encoded_bytes().contains(&b'-') {
            closed += usize::from(end_master(&entry.path()).await);
            let _ = std::fs::remove_file(entry.path());
        }
    }
    closed
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::{PermissionsExt as _, symlink};
    use std::process::Command;
    use std::sync::Arc;

    use hatui_test_harness::{TempFolder, wait_until};

    use super::*;
    use crate::transport::SshOptions;

    #[test]
    fn guard_ends_the_master_with_its_owner_in_each_shell() {
        for shell in ["/bin/sh", "/bin/bash"] {
            let folder = TempFolder::new("guard");
            let [mut master, mut owner] = [(); 2].map(|()| Command::new("sleep").arg("600").spawn().unwrap());
            let _socket = std::os::unix::net::UnixListener::bind(folder.join("socket")).unwrap();
            symlink(shell, folder.join("sh")).unwrap();
            symlink("/bin/sleep", folder.join("sleep")).unwrap();
            symlink("/bin/date", folder.join("date")).unwrap();
            // A function replaces ssh, because a file that was just written can be busy.
            let script =
                format!("ssh() {{ echo 'Master running (pid={})'; }}\n{}", master.id(), include_str!("lasting.sh"));
            let mut login = Command::new(shell);
            login.args(["-c", &script, "login", "batch"]).arg(folder.join("socket"));
            assert!(
                login.args([&owner.id().to_string(), "600", "true"]).env("PATH", &*folder).status().unwrap().success()
            );

            assert!(master.try_wait().unwrap().is_none());
            owner.kill().unwrap();
            owner.wait().unwrap();
            wait_until(shell, || master.try_wait().unwrap().is_some());
        }
    }

    #[tokio::test]
    async fn same_address_behind_another_jump_host_has_other_sockets() {
        let folder = TempFolder::new("sockets");
        let sockets = async |bastion: &str| {
            let file = folder.join(bastion);
            std::fs::write(&file, format!("ControlPath /shared\nHost bastion\nHostName {bastion}\n")).unwrap();
            std::fs::set_permissions(&file, std::fs::Permissions::from_mode(0o600)).unwrap();
            let jump = [("ProxyJump".to_owned(), "bastion".to_owned())];
            let options = Arc::new(SshOptions::prepare(&folder, Some(&file), &jump).unwrap());
            SshTarget { host: "node".to_owned(), user: None, port: None, options }.sockets().await
        };
        let (east, again, west) = (sockets("east").await, sockets("east").await, sockets("west").await);
        assert!(east.kept == again.kept && east.kept != west.kept && east.borrowed.is_none());
    }

    #[tokio::test]
    async fn two_names_of_one_destination_have_the_same_sockets() {
        let folder = TempFolder::new("aliases");
        let file = folder.join("config");
        private_file(&file).unwrap().write_all(b"Host short long.example\nHostName 192.0.2.1\n").unwrap();
        let options = Arc::new(SshOptions::prepare(&folder, Some(&file), &[]).unwrap());
        let kept = async |host: &str| {
            SshTarget { host: host.to_owned(), user: None, port: None, options: Arc::clone(&options) }
                .sockets()
                .await
                .kept
        };
        assert_eq!(kept("short").await, kept("long.example").await);
        assert_ne!(kept("short").await, kept("other").await);
    }
}
