//! Which login a connection uses: one of its own, a lasting one, or the shared connection of the user.
//!
//! A node whose login needs a prompt is not tried again after a refusal, because failed logins lock accounts.

use core::time::Duration;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use super::lasting::{ControlSockets, LastingLogin, LoginFailure, NewHostKeys, folder};
use super::master::end_master;
use super::settings::SshSettings;
use super::ssh::{NotShared, SshConnection, SshOptions, SshTarget};
use super::sudo::NodeSudo;
use crate::wire::TransportError;
use crate::wire::UNKNOWN_HOST_KEY;

/// How often a refused node is checked for a connection that somebody has opened.
const SHARED_INTERVAL: Duration = Duration::from_secs(1);

/// When a session uses the shared connection of the user.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum Borrowing {
    /// Never, and no kept one either.
    #[default]
    Never,
    /// If its own login is refused.
    IfRefused,
    /// Whenever it is open. The session changes nothing.
    First,
}

/// What a session knows of its logins.
#[derive(Debug, Default)]
pub(super) struct Logins {
    borrowing: Borrowing,
    may_ask: bool,
    host_keys: NewHostKeys,
    nodes: BTreeMap<String, NodeLogin>,
}

#[derive(Debug, Default)]
struct NodeLogin {
    kind: LoginKind,
    /// Why its last login was refused.
    refusal: Option<LoginRefusal>,
    settings: Option<SshSettings>,
    sudo: Arc<NodeSudo>,
    /// A connection for the next one who needs it.
    prepared: Option<SshConnection>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
enum LoginKind {
    #[default]
    Unknown,
    Key,
    Prompt,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum LoginRefusal {
    /// The host key of the node or of its jump host is unknown.
    UnknownHost,
    /// The server takes only keys. One of them may have a passphrase.
    OfKeys,
    /// It would take a password or a code.
    WithPrompt,
}

impl NodeLogin {
    /// The user has logged in. After an unknown host key, it is still open whether the login needs a prompt.
    fn end_refusal(&mut self) {
        if self.refusal.take().is_some_and(|refusal| refusal != LoginRefusal::UnknownHost) {
            self.kind = LoginKind::Prompt;
        }
    }
}

impl LoginRefusal {
    /// Reads `user@host: Permission denied (publickey,password).`
    pub(super) fn of(message: &str) -> Option<Self> {
        if message.contains(UNKNOWN_HOST_KEY) {
            return Some(Self::UnknownHost);
        }
        let methods = message.lines().find_map(|line| line.split_once("Permission denied (")).map(|(_, rest)| rest)?;
        let asks = ["password", "keyboard-interactive"].iter().any(|method| methods.contains(method));
        Some(if asks { Self::WithPrompt } else { Self::OfKeys })
    }
}

impl LoginFailure {
    /// Whether a password or a code was wrong.
    fn is_wrong_answer(&self) -> bool {
        matches!(self, Self::Failed(message) if LoginRefusal::of(message) == Some(LoginRefusal::WithPrompt))
    }

    /// Whether no further node is asked for. One that cannot be reached, or takes only keys, has cost no password.
    pub(crate) fn ends_asking(&self) -> bool {
        match self {
            Self::Cancelled | Self::OfSudo(_) => true,
            Self::Failed(message) => self.is_wrong_answer() || message.contains("authentication failures"),
        }
    }
}

fn locked(logins: &Mutex<Logins>) -> std::sync::MutexGuard<'_, Logins> {
    logins.lock().unwrap_or_else(PoisonError::into_inner)
}

impl SshOptions {
    pub(crate) fn set_borrowing(&self, borrowing: Borrowing) {
        locked(&self.logins).borrowing = borrowing;
    }

    /// Tells whether somebody at a terminal can answer the prompts of ssh.
    pub(crate) fn set_may_ask(&self, may_ask: bool) {
        locked(&self.logins).may_ask = may_ask;
    }

    pub(crate) fn set_host_keys(&self, host_keys: NewHostKeys) {
        locked(&self.logins).host_keys = host_keys;
    }

    pub(crate) fn may_ask(&self) -> bool {
        locked(&self.logins).may_ask
    }

    pub(super) fn borrowing(&self) -> Borrowing {
        locked(&self.logins).borrowing
    }
}

impl SshTarget {
    fn with_login<T>(&self, work: impl FnOnce(&mut NodeLogin) -> T) -> T {
        work(locked(&self.options.logins).nodes.entry(self.address()).or_default())
    }

    pub(super) fn sudo(&self) -> Arc<NodeSudo> {
        self.with_login(|login| Arc::clone(&login.sudo))
    }

    /// Whether a login to this node has needed a prompt.
    pub(crate) fn needs_prompt(&self) -> bool {
        self.with_login(|login| login.kind == LoginKind::Prompt)
    }

    /// Whether a login to this node has worked without a prompt.
    pub(crate) fn takes_key(&self) -> bool {
        self.with_login(|login| login.kind == LoginKind::Key)
    }

    pub(crate) fn is_refused(&self) -> bool {
        self.with_login(|login| login.refusal.is_some())
    }

    /// Whether only the user can log in again. Where a key has worked or nobody can answer, a refusal may pass by itself.
    pub(crate) fn awaits_login(&self) -> bool {
        let may_ask = self.options.may_ask();
        self.with_login(|login| match login.kind {
            LoginKind::Prompt => login.refusal.is_some(),
            LoginKind::Unknown => may_ask && login.refusal == Some(LoginRefusal::WithPrompt),
            LoginKind::Key => false,
        })
    }

    pub(super) async fn open(&self) -> Result<SshConnection, TransportError> {
        // ssh would take a host with a leading dash for an option.
        if self.host.starts_with('-') {
            return Err(TransportError::Other(format!("invalid host name: {}", self.host)));
        }
        let borrowing = self.options.borrowing();
        if borrowing == Borrowing::Never {
            return SshConnection::log_in(self).await;
        }
        if let Some(prepared) = self.with_login(|login| login.prepared.take()).filter(SshConnection::is_open) {
            return Ok(prepared);
        }

        let borrows = borrowing == Borrowing::First || self.is_refused();
        let mut shared = self.open_shared(borrows).await;
        let mut error = TransportError::LoginNeeded;
        if shared.is_err() && !self.awaits_login() {
            match self.open_own().await {
                Err(refusal) if self.is_refused() => error = if self.awaits_login() { error } else { refusal },
                own => return own,
            }
            if !borrows {
                shared = self.open_shared(true).await;
            }
        }
        shared.map_err(|why| match why {
            NotShared::Closed => error,
            NotShared::Silent if self.awaits_login() => error,
            NotShared::Silent => TransportError::Other(format!("the shared connection does not answer; {error}")),
            NotShared::Full => TransportError::NoFreeSession,
        })
    }

    async fn open_own(&self) -> Result<SshConnection, TransportError> {
        let own = SshConnection::log_in(self).await;
        self.with_login(|login| {
            login.refusal = own.as_ref().err().and_then(|error| LoginRefusal::of(&error.to_string()));
            if own.is_ok() {
                login.kind = LoginKind::Key;
            }
        });
        own
    }

    pub(crate) async fn settings(&self) -> SshSettings {
        if let Some(known) = self.with_login(|login| login.settings.clone()) {
            return known;
        }
        let settings = SshSettings::of(self, &self.options.config_file()).await;
        self.with_login(|login| login.settings.insert(settings).clone())
    }

    /// The user that ssh has logged in as, or tried to.
    pub(crate) fn known_user(&self) -> Option<String> {
        self.with_login(|login| login.settings.as_ref()?.get("user").map(str::to_owned))
    }

    pub(super) async fn sockets(&self) -> ControlSockets {
        ControlSockets::of(self, &self.settings().await)
    }

    async fn open_shared(&self, borrows: bool) -> Result<SshConnection, NotShared> {
        let mut why = NotShared::Closed;
        if !borrows && !folder(&self.options.runtime).exists() {
            return Err(why);
        }
        let sockets = self.sockets().await;
        let borrowed = sockets.borrowed.iter().filter(|_| borrows);
        for socket in [&sockets.asked, &sockets.kept].into_iter().chain(borrowed) {
            match SshConnection::share(socket).await {
                Ok(connection) => {
                    let was_asked = *socket == sockets.kept && sockets.prompt_mark().exists();
                    self.with_login(|login| {
                        login.end_refusal();
                        if was_asked {
                            login.kind = LoginKind::Prompt;
                        }
                    });
                    return Ok(connection);
                }
                Err(other) => why = why.max(other),
            }
        }
        Err(why)
    }

    /// Connects, for the next [`Transport::connect`](super::Transport::connect).
    pub(crate) async fn prepare(&self) -> Result<(), TransportError> {
        self.keep_prepared(self.open().await?);
        Ok(())
    }

    pub(super) fn keep_prepared(&self, connection: SshConnection) {
        self.with_login(|login| login.prepared = Some(connection));
    }

    /// Waits until the user has opened a connection to this node. It tries no login.
    pub(crate) async fn until_shared(&self) {
        loop {
            tokio::time::sleep(SHARED_INTERVAL).await;
            if self.options.borrowing() != Borrowing::Never
                && let Ok(connection) = self.open_shared(true).await
            {
                return self.keep_prepared(connection);
            }
        }
    }

    /// Lets ssh ask on the terminal, once. The login lasts until this process ends.
    pub(crate) async fn ask(&self, show: impl FnMut(&str)) -> Result<(), LoginFailure> {
        let socket = self.sockets().await.asked;
        let prompts = Some(locked(&self.options.logins).host_keys);
        LastingLogin { target: self, socket: &socket, limit: None, prompts }.run(show).await?;
        self.with_login(NodeLogin::end_refusal);
        Ok(())
    }

    pub(crate) async fn is_kept(&self) -> bool {
        !matches!(SshConnection::share(&self.sockets().await.kept).await, Err(NotShared::Closed | NotShared::Silent))
    }

    /// Logs in for later commands. ssh asks only if it must, and may.
    pub(crate) async fn keep(&self, limit: Duration, show: impl FnMut(&str)) -> Result<(), LoginFailure> {
        let sockets = self.sockets().await;
        let _ = std::fs::remove_file(sockets.prompt_mark());
        let login = LastingLogin { target: self, socket: &sockets.kept, limit: Some(limit), prompts: None };
        let trial = match super::jump_host::pass(self).await {
            Ok(()) => login.run(|_| ()).await,
            Err(error) => Err(LoginFailure::Failed(error.to_string())),
        };
        let Err(LoginFailure::Failed(message)) = &trial else { return trial };
        if !self.options.may_ask() || LoginRefusal::of(message).is_none_or(|own| own == LoginRefusal::UnknownHost) {
            return trial;
        }
        let _ = super::private_file(&sockets.prompt_mark());
        LastingLogin { prompts: Some(NewHostKeys::Confirmed), ..login }.run(show).await
    }

    /// Ends the kept connection; `false`: there was none.
    pub(crate) async fn close_kept(&self) -> bool {
        end_master(&self.sockets().await.kept).await
    }
}
