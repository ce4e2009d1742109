//! The call that finds out what a sudo needs, and tries new passwords. It stays at its prompt while the user types, so that a typing
//! error costs one try, as it does by hand.

use core::time::Duration;
use std::sync::Arc;

use tokio::sync::OwnedMutexGuard;

use super::call::{CallFailure, CallState, SudoCall};
use super::{NodeSudo, SudoNeed, SudoScope};
use crate::transport::streams::Streams;
use crate::transport::{Connection, Lane, Transport, spawn_task};
use crate::wire::TransportError;
use crate::wire::{Argv, Exit, SudoRefusal};

/// How long sudo and its tool may take, before the password and after it.
const LIMIT: Duration = Duration::from_secs(15);

/// The timeout of the first root shell: longer than a trial on another node and its own call together.
const SHELL_LIMIT: Duration = Duration::from_secs(70);

/// A connection on which sudo is tried. The node gets no other call with a password meanwhile.
pub(crate) struct SudoTrial {
    prompt: Option<OpenPrompt>,
    connection: Connection,
    sudo: Arc<NodeSudo>,
    turn: OwnedMutexGuard<()>,
}

/// A sudo that waits for a password.
struct OpenPrompt {
    call: SudoCall,
    streams: Streams,
}

impl SudoTrial {
    /// The user whose password sudo asks for. With `targetpw` or `rootpw`, that is not the login.
    pub(crate) fn user(&self) -> Option<&str> {
        self.prompt.as_ref()?.call.user()
    }

    async fn begin(connection: Connection, sudo: Arc<NodeSudo>) -> Self {
        let turn = Arc::clone(&sudo.turn).lock_owned().await;
        Self { prompt: None, connection, sudo, turn }
    }

    /// Goes as far as it can without the user. That goes on if the caller stops waiting, because no refusal may be missed.
    async fn advance(mut self) -> Result<Self, TransportError> {
        let task = spawn_task(async move {
            if self.sudo.need() == SudoNeed::Unknown {
                let scope = self.sudo.facts().scope.unwrap_or(SudoScope::Tools);
                self.call(scope).await?;
            }
            if self.prompt.is_none() && self.sudo.takes_password() && !self.sudo.facts().is_unlocked() {
                self.call(SudoScope::Everything).await?;
            }
            self.answer().await?;
            Ok(self)
        });
        task.await.map_err(|error| TransportError::Other(error.to_string()))?
    }

    async fn call(&mut self, scope: SudoScope) -> Result<(), TransportError> {
        let mut call = SudoCall::new();
        let command = call.trial_command(scope, self.connection.is_local());
        let started = self.connection.starter().start(&command, Lane::Command).await;
        let mut streams = started.map_err(|exit| TransportError::Other(exit.to_string()))?;
        let need = if let CallState::Ended(exit) = call.next_state(&mut streams, LIMIT).await {
            drop(streams);
            self.need_without_prompt(&call, &exit).await?
        } else {
            self.prompt = Some(OpenPrompt { call, streams });
            SudoNeed::Password
        };
        self.sudo.facts().need = need;
        Ok(())
    }

    async fn need_without_prompt(&self, call: &SudoCall, exit: &Exit) -> Result<SudoNeed, TransportError> {
        let needed: Vec<&str> = call.stdout().lines().filter_map(|line| line.strip_prefix("needs ")).collect();
        match (call.stdout().trim(), call.failure(exit)) {
            ("root", _) => return Ok(SudoNeed::NoSudo),
            ("no-sudo", _) => return Ok(SudoNeed::Unusable(SudoRefusal::NotInstalled)),
            (_, CallFailure::Refused(refusal)) => return Ok(SudoNeed::Unusable(refusal)),
            (_, CallFailure::Interrupted(why)) if needed.is_empty() || *exit == Exit::Lost => {
                return Err(TransportError::Other(why));
            }
            _ if self.sudo.takes_password() => return Ok(SudoNeed::Password),
            _ => {}
        }
        let has_run = needed.first().copied().filter(|_| *exit != Exit::TimedOut);
        let rules = self.sudo.list_rules(&self.connection, has_run).await?;
        let lacks_rule = needed.iter().any(|command| !rules.allow(command));
        Ok(if lacks_rule && rules.password_may_help() { SudoNeed::Password } else { SudoNeed::Nothing })
    }

    /// Answers the prompt, if the node has a password to try.
    async fn answer(&mut self) -> Result<(), TransportError> {
        let Some(password) = self.sudo.facts().usable_password().cloned() else { return Ok(()) };
        if self.prompt.is_none() {
            return Ok(());
        }
        let _only_trial = password.trial(false).await;
        let Some(mut prompt) = self.prompt.take_if(|_| password.may_go(false)) else { return Ok(()) };
        prompt.call.send(&prompt.streams, &password);
        let failure = match prompt.call.next_state(&mut prompt.streams, LIMIT).await {
            CallState::Ready | CallState::Ended(Exit::Code(0)) => return Ok(()),
            CallState::Ended(exit) => match prompt.call.failure(&exit) {
                // The tool can fail or hang. The root shell shows whether the password works.
                CallFailure::Unclear(_) if !prompt.call.has_own_error() => return Ok(()),
                CallFailure::Interrupted(why) => return Err(TransportError::Other(why)),
                failure => failure,
            },
            CallState::Prompt => {
                let failure = prompt.call.why_asked_again();
                self.prompt = (failure == CallFailure::WrongPassword).then_some(prompt);
                failure
            }
        };
        self.sudo.note_failure(&failure, &password);
        Ok(())
    }

    /// The connection with its rights. A new password must start a root shell first.
    async fn finish(self, transport: &Transport) -> Result<Connection, TransportError> {
        let Self { prompt, mut connection, sudo, turn } = self;
        drop((prompt, turn));
        connection.sudo = sudo.takes_password().then(|| Arc::clone(&sudo));
        let is_untried = sudo.takes_password() && sudo.refusal().is_none() && !sudo.facts().is_accepted;
        let exit = if is_untried {
            connection.run(&Argv::new("true"), Lane::Check, SHELL_LIMIT).await.exit
        } else {
            Exit::Code(0)
        };
        if let Some(refusal) = sudo.refusal() {
            transport.hand_back(connection);
            return Err(TransportError::Sudo(refusal));
        }
        if exit == Exit::Code(0) { Ok(connection) } else { Err(TransportError::Other(exit.to_string())) }
    }
}

impl Transport {
    /// Connects with the rights that the user has asked for: as root, where sudo takes a password.
    pub(crate) async fn connect_with_rights(&self, limit: Duration) -> Result<Connection, TransportError> {
        let mut connection = self.connect(limit).await?;
        connection.rules_of = self.sudo();
        let Some(sudo) = self.sudo().filter(|sudo| sudo.is_enabled()) else { return Ok(connection) };
        let mut trial = SudoTrial::begin(connection, sudo).await;
        if trial.sudo.refusal().is_none() {
            trial = trial.advance().await?;
        }
        Box::pin(trial.finish(self)).await
    }

    /// Finds out what the node's sudo needs, and tries the password that it was offered. Returns the trial if sudo waits for a
    /// password; the caller offers one, and passes it as `earlier`.
    pub(crate) async fn try_sudo(&self, earlier: Option<SudoTrial>, limit: Duration) -> Option<SudoTrial> {
        // sudo's prompt has a timeout.
        let is_waiting = |trial: &SudoTrial| trial.prompt.as_ref().is_some_and(|prompt| !prompt.streams.1.is_closed());
        let trial = match earlier.filter(is_waiting) {
            Some(trial) => trial,
            None => SudoTrial::begin(self.connect(limit).await.ok()?, self.sudo()?).await,
        };
        let trial = trial.advance().await.ok()?;
        if trial.prompt.is_some() {
            return Some(trial);
        }
        self.hand_back(Box::pin(trial.finish(self)).await.ok()?);
        None
    }
}
