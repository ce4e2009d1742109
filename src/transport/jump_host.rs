//! One trial for all logins behind a jump host.
//!
//! From OpenSSH 9.8 on, sshd blocks an address after four failed logins in a row. The logins to all nodes would each fail at the
//! jump host, and a master with `ControlPersist` does not even print why.
#![expect(clippy::disallowed_methods, reason = "this starts ssh itself, and a trial is valid for a time")]

use core::time::Duration;
use std::collections::BTreeMap;
use std::process::Stdio;
use std::sync::{Arc, Mutex, PoisonError};

use tokio::sync::Mutex as AsyncMutex;
use tokio::time::{Instant, timeout};

use super::SshTarget;
use super::logins::LoginRefusal;
use super::master::error_message;
use crate::wire::TransportError;

/// How long a trial keeps the next one waiting. It also waits for its node, which may be down. At this pace, a slow jump host
/// adds a penalty of 5 s for each trial, and forgets 3 s of it.
const LONGEST_TURN: Duration = Duration::from_secs(3);

/// How long a jump host that has let a login pass is trusted to do so again. A key can leave its agent.
const PASSED_FOR: Duration = Duration::from_secs(10);

/// How long a refusal stands.
const REFUSED_FOR: Duration = Duration::from_mins(1);

/// What ssh says of a proxy that has ended, since OpenSSH 8.2 and before it.
const CLOSED_BY_PROXY: [&str; 2] = ["closed by UNKNOWN port 65535", "exchange_identification"];

/// By the proxy and the configuration that gives it its meaning. Several clusters can be behind one.
static JUMP_HOSTS: Mutex<BTreeMap<String, Arc<JumpHost>>> = Mutex::new(BTreeMap::new());

#[derive(Default)]
struct JumpHost {
    turn: AsyncMutex<()>,
    last_trial: Mutex<Option<JumpTrial>>,
}

struct JumpTrial {
    result: Result<(), TransportError>,
    valid_until: Instant,
}

/// Fails if the jump host of a node refuses a login without a prompt, and if a trial has just shown that the node does.
pub(super) async fn pass(target: &SshTarget) -> Result<(), TransportError> {
    let settings = target.settings().await;
    let Some(proxy) = settings.proxy() else { return Ok(()) };
    let name = format!("{proxy}\n{}", target.options.config_text);
    let jump_host = Arc::clone(JUMP_HOSTS.lock().unwrap_or_else(PoisonError::into_inner).entry(name).or_default());

    let turn = jump_host.turn.lock().await;
    if let Some(last) = &*jump_host.last_trial.lock().unwrap_or_else(PoisonError::into_inner)
        && Instant::now() < last.valid_until
    {
        return last.result.clone();
    }
    let mut trial = core::pin::pin!(jump_host.try_login(target));
    if let Ok(result) = timeout(LONGEST_TURN, &mut trial).await {
        return result;
    }
    drop(turn);
    trial.await
}

impl JumpHost {
    async fn try_login(&self, target: &SshTarget) -> Result<(), TransportError> {
        let mut command = tokio::process::Command::new("ssh");
        command.args(["-S", "none", "-o", "ControlPersist=no", "-F"]).arg(target.options.config_file());
        command.args(target.destination()).arg("true").stdin(Stdio::null()).kill_on_drop(true);
        let message = match command.output().await {
            Ok(output) if output.status.code() == Some(255) => error_message(&String::from_utf8_lossy(&output.stderr)),
            // The login that follows reports any other failure.
            _ => String::new(),
        };
        let is_refused = LoginRefusal::of(&message).is_some();
        let is_closed = CLOSED_BY_PROXY.iter().any(|part| message.contains(part));
        let trial = if is_refused && is_closed {
            JumpTrial { result: Err(TransportError::Other(message.clone())), valid_until: Instant::now() + REFUSED_FOR }
        } else {
            JumpTrial { result: Ok(()), valid_until: Instant::now() + PASSED_FOR }
        };
        *self.last_trial.lock().unwrap_or_else(PoisonError::into_inner) = Some(trial);
        if is_refused || is_closed { Err(TransportError::Other(message)) } else { Ok(()) }
    }
}
