//! The user's own SSH: one master per node, with a channel per program.

use core::time::Duration;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};

use openssh::{Session, Stdio};
use tokio::sync::oneshot;

use super::folder::{OwnFolder, private_file};
use super::lanes::LanePermit;
use super::login_text::{LoginText, with_marker};
use super::logins::Logins;
use super::master::Master;
use super::spawn_task;
use super::ssh_config::connect_timeout;
use super::streams::{ClosedSignal, Streams, exit_of, relay, streams};
use crate::wire::TransportError;
use crate::wire::{Argv, Exit};

/// The time for the login, after the `ConnectTimeout` of ssh.
const LOGIN_TIME: Duration = Duration::from_secs(10);

/// How long a shared connection may take to open a session. That needs one round trip, and no program of the node.
const SILENCE: Duration = Duration::from_secs(3);

/// The host to connect to.
#[derive(Debug, Clone)]
pub struct SshTarget {
    /// The host, or an alias in the user's ssh configuration.
    pub host: String,
    /// The user; `None`: as configured for ssh.
    pub user: Option<String>,
    /// The port; `None`: as configured for ssh.
    pub port: Option<u16>,
    /// The options for all hosts.
    pub options: Arc<SshOptions>,
}

/// The options for all hosts of a cluster. Its folder is removed when this is dropped.
#[derive(Debug)]
pub struct SshOptions {
    pub(super) folder: Arc<SocketFolder>,
    /// The folder of all sessions of this user.
    pub(super) runtime: PathBuf,
    pub(super) logins: Mutex<Logins>,
    /// `false`: `ssh-options` has a proxy, behind which an address is another machine than for the user's `ControlPath`.
    pub(super) may_borrow: bool,
    /// The content of the file for `ssh -F`.
    pub(super) config_text: String,
    /// The `ConnectTimeout` of `ssh-options`.
    connect_timeout: Option<Duration>,
}

/// The folder of the configuration and the control sockets. Its path is short, because the length of a socket path is limited.
#[derive(Debug)]
pub(super) struct SocketFolder(pub(super) OwnFolder);

impl SshTarget {
    /// The node as on hatui's command line.
    pub(crate) fn address(&self) -> String {
        let (host, user) = (&self.host, self.user.as_ref().map_or_default(|user| format!("{user}@")));
        match self.port {
            Some(port) if host.contains(':') => format!("{user}[{host}]:{port}"),
            Some(port) => format!("{user}{host}:{port}"),
            None => format!("{user}{host}"),
        }
    }

    /// The last arguments of ssh.
    pub(super) fn destination(&self) -> Vec<String> {
        let user = self.user.iter().flat_map(|user| ["-l".to_owned(), user.clone()]);
        let port = self.port.iter().flat_map(|port| ["-p".to_owned(), port.to_string()]);
        user.chain(port).chain(["--".to_owned(), self.host.clone()]).collect()
    }
}

impl SshOptions {
    /// Writes the configuration, and creates the folder for control sockets in `directory`. Folders of killed sessions are
    /// removed.
    pub fn prepare(
        directory: &Path,
        user_config: Option<&Path>,
        options: &[(String, String)],
    ) -> std::io::Result<Self> {
        let has = |wanted: &str| options.iter().any(|(name, _)| name.eq_ignore_ascii_case(wanted));
        let prepared = Self {
            may_borrow: has("ControlPath") || !(has("ProxyJump") || has("ProxyCommand")),
            folder: Arc::new(SocketFolder(OwnFolder::create(directory)?)),
            runtime: directory.to_owned(),
            logins: Mutex::default(),
            config_text: super::ssh_config(user_config, options),
            connect_timeout: connect_timeout(options),
        };
        private_file(&prepared.config_file())?.write_all(prepared.config_text.as_bytes())?;
        Ok(prepared)
    }

    pub(crate) fn is_configured_as(&self, other: &Self) -> bool {
        self.config_text == other.config_text
    }

    /// The timeout of a connection attempt: `limit`, or more if ssh is configured to wait longer.
    pub(super) fn connect_limit(&self, limit: Duration) -> Duration {
        self.connect_timeout.map_or(limit, |timeout| limit.max(timeout.saturating_add(LOGIN_TIME)))
    }

    /// The file for `ssh -F`; see [`super::ssh_config()`].
    pub(super) fn config_file(&self) -> PathBuf {
        self.folder.0.path.join("config")
    }
}

impl Drop for SocketFolder {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.0.path);
    }
}

#[derive(Debug)]
pub(super) struct SshConnection {
    /// `None`: the master is not that of this connection, and is never stopped.
    master: Option<Master>,
    pub(super) session: SharedSession,
}

/// Why a master of somebody else cannot be used. The more telling reason is the greater one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum NotShared {
    Closed,
    Silent,
    Full,
}

/// The way to a master. Dropping it stops nothing.
#[derive(Debug, Clone)]
pub(super) struct SharedSession(Arc<Session>);

impl SshConnection {
    pub(super) async fn log_in(target: &SshTarget) -> Result<Self, TransportError> {
        super::jump_host::pass(target).await?;
        let master = Master::start(target).await?;
        Ok(Self { session: SharedSession::at(&master.socket()), master: Some(master) })
    }

    /// Uses a master that runs, if its node answers.
    pub(super) async fn share(socket: &Path) -> Result<Self, NotShared> {
        let session = SharedSession::at(socket);
        let mut probe = Arc::clone(&session.0).arc_command("true");
        let probe = probe.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null()).spawn();
        match tokio::time::timeout(SILENCE, probe).await {
            Ok(Ok(_)) => Ok(Self { master: None, session }),
            Ok(Err(error)) if is_full(&error) => Err(NotShared::Full),
            Ok(Err(_)) => Err(NotShared::Closed),
            Err(_) => Err(NotShared::Silent),
        }
    }

    pub(super) fn is_shared(&self) -> bool {
        self.master.is_none()
    }

    /// Whether the master still runs. It removes its socket when it ends.
    pub(super) fn is_open(&self) -> bool {
        self.session.0.control_socket().exists()
    }

    /// Stops its own master, and all programs that still run over it.
    pub(super) async fn close(&self) {
        if let Some(master) = &self.master {
            master.end().await;
        }
    }
}

impl SharedSession {
    fn at(socket: &Path) -> Self {
        Self(Arc::new(Session::resume_mux(socket.into(), None)))
    }

    /// Starts a program. Its channel stays in use until the program has ended on the node, even if it is abandoned.
    pub(super) async fn start(
        &self,
        argv: &Argv,
        permit: LanePermit,
        mut closed: ClosedSignal,
    ) -> Result<Streams, Exit> {
        let argv = with_marker(argv);
        let mut command = Arc::clone(&self.0).arc_command(argv.program().to_owned());
        command.args(argv.arguments()).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let (started, receiver) = oneshot::channel();
        // A separate task from the start: if the caller stops waiting, the program may still be started.
        spawn_task(async move {
            let spawned = tokio::select! {
                spawned = command.spawn() => spawned,
                () = closed.wait() => return,
            };
            let mut child = match spawned {
                Ok(child) => child,
                Err(error) => {
                    drop(permit);
                    let _ = started.send(Err(not_started(&error)));
                    return;
                }
            };
            let pipes = (child.stdin().take(), child.stdout().take(), child.stderr().take());
            let (streams, ends) = streams();
            let _ = started.send(Ok(streams));
            let end = async move { child.wait().await.map_or_else(|error| exit_of_error(&error), exit_of) };
            relay(pipes, ends, LoginText::Reading(Vec::new()), end, permit, closed).await;
        });
        receiver.await.unwrap_or(Err(Exit::Lost))
    }
}

fn is_full(error: &openssh::Error) -> bool {
    matches!(error, openssh::Error::SshMux(openssh_mux_client_error::Error::RequestFailure(_)))
}

/// The exit for a failed start. [`Exit::NotStarted`] only if the program certainly did not start: the error came before the
/// request to the master, or the master refused it. Such a program may be started on another node.
fn not_started(error: &openssh::Error) -> Exit {
    use openssh::Error::{ChildIo, CommandHasCwd, CommandHasEnv, InvalidCommand, SshMux};
    use openssh_mux_client_error::Error::PermissionDenied;
    match error {
        _ if is_full(error) => Exit::NotStarted(TransportError::NoFreeSession),
        InvalidCommand | CommandHasEnv | CommandHasCwd | ChildIo(_) | SshMux(PermissionDenied(_)) => {
            Exit::NotStarted(error_message(error).into())
        }
        _ => Exit::Lost,
    }
}

/// The exit of a program without an exit code.
fn exit_of_error(error: &openssh::Error) -> Exit {
    match error {
        // 127: the shell on the node did not find the program.
        openssh::Error::Remote(cause) if cause.kind() == std::io::ErrorKind::NotFound => Exit::Code(127),
        // It was started, but its exit is unknown.
        _ => Exit::Lost,
    }
}

/// An error with its causes, each once.
fn error_message(error: &openssh::Error) -> String {
    let mut text = error.to_string();
    let mut cause = std::error::Error::source(error);
    while let Some(deeper) = cause {
        let more = deeper.to_string();
        if !text.contains(&more) {
            text = format!("{text}: {more}");
        }
        cause = deeper.source();
    }
    text.trim().to_owned()
}

#[cfg(test)]
mod tests {
    use std::io;

    use super::*;

    #[test]
    fn not_started_is_reported_only_when_certain() {
        use openssh::Error;
        use openssh_mux_client_error::Error as Mux;
        let sure = [
            Error::InvalidCommand,
            Error::from(Mux::RequestFailure("Session open refused by peer".into())),
            Error::from(Mux::PermissionDenied("Permission denied".into())),
        ];
        for error in sure {
            assert!(matches!(not_started(&error), Exit::NotStarted(_)), "{error:?}");
        }
        let kinds = [io::ErrorKind::UnexpectedEof, io::ErrorKind::BrokenPipe, io::ErrorKind::ConnectionReset];
        let mut unsure: Vec<_> = kinds.map(|kind| Error::from(Mux::IOError(kind.into()))).into();
        unsure.extend([Error::Disconnected, Error::from(Mux::UnmatchedRequestId), Error::from(Mux::InvalidPid)]);
        for error in unsure {
            assert_eq!(not_started(&error), Exit::Lost, "{error:?}");
        }
    }
}
