//! The questions of a login, for one node after the other: ssh asks for host keys, passwords and codes, and hatui sees no answer.
//! Then hatui asks for sudo's password.

use core::time::Duration;
use std::io::IsTerminal as _;
use std::sync::Arc;

use rustix::process::{Pid, Signal, kill_process_group};
use tokio::sync::Semaphore;
use tokio::task::JoinSet;
use tokio::time::timeout;

use super::clock::instant;
use super::interrupts::Interrupt;
use super::node_task::{CONNECT_TIMEOUT, CONNECTING};
use super::sudo_password::{self, needs_password};
use crate::error::UserError;
use crate::model::Text;
use crate::runtime::stream::{Stream, print_notice};
use crate::transport::{LoginFailure, SshTarget, SudoScope, Transport};
use crate::wire::TransportError;

/// The least time that the start waits for a further node, to learn whether its login asks. A node that is down must not keep the
/// screen closed.
const NEXT_ANSWER: Duration = Duration::from_secs(1);

/// A login that has ended the asking.
#[derive(Debug)]
pub(crate) struct FailedLogin {
    pub(crate) host: String,
    pub(crate) failure: LoginFailure,
}

impl FailedLogin {
    /// The message for the screen. It also catches the keys of a user who types the password again.
    pub(crate) fn message(&self) -> Option<Text> {
        Some(format!("{}: {}; hatui does not try again by itself", self.host, self.cause()?).into())
    }

    /// `None`: the user has cancelled.
    pub(crate) fn cause(&self) -> Option<&str> {
        match &self.failure {
            LoginFailure::Cancelled => None,
            LoginFailure::Failed(_) => Some("login refused"),
            LoginFailure::OfSudo(cause) => Some(cause),
        }
    }

    /// The error of a command whose prompt was cancelled.
    pub(crate) fn error(&self) -> UserError {
        UserError::usage(format!("login to {} cancelled", self.host), "")
    }
}

/// The process group of hatui, and the one that has its terminal.
struct ProcessGroups {
    own: Pid,
    foreground: Pid,
}

impl ProcessGroups {
    /// `None`: there is no terminal, or its group is in another namespace, as after `nsenter`.
    fn read() -> Option<Self> {
        // This comes first, because `getpgrp` must not be called for a group in another namespace.
        let foreground = rustix::termios::tcgetpgrp(std::io::stdin()).ok()?;
        Some(Self { own: rustix::process::getpgrp(), foreground })
    }
}

/// Whether hatui runs in the foreground of a terminal, and can ask on it.
pub(crate) fn has_terminal() -> bool {
    let is_foreground = ProcessGroups::read().is_some_and(|groups| groups.own == groups.foreground);
    is_foreground && std::io::stdin().is_terminal() && Stream::Error.is_terminal()
}

/// What the first login to a node has shown.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum FirstLogin {
    Reached,
    Failed(TransportError),
    /// It had not ended when the others had.
    Slow,
}

/// Who is waited for at the start.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Patience {
    /// The first node. After it, each further one gets as long as that one took.
    FirstNode,
    AllNodes,
}

/// Connects to the nodes, and lets ssh ask for those that refuse.
pub(crate) async fn log_in(nodes: &[Transport], patience: Patience) -> Result<Vec<FirstLogin>, FailedLogin> {
    let mut results = vec![FirstLogin::Reached; nodes.len()];
    let turns = Arc::new(Semaphore::new(CONNECTING));
    let mut attempts = JoinSet::new();
    for (index, node) in nodes.iter().enumerate() {
        let Some(target) = node.ssh().cloned() else { continue };
        let turn = Arc::clone(&turns).acquire_owned();
        results[index] = FirstLogin::Slow;
        attempts.spawn(async move {
            let _turn = turn.await;
            (index, target.prepare().await)
        });
    }

    let began = instant();
    // `None`: no node has answered yet.
    let mut pause = None;
    let mut has_shown_progress = false;
    loop {
        // Where one node asks, the others will too, and their passwords must not go to the screen as keys.
        let asks = nodes.iter().filter_map(Transport::ssh).any(SshTarget::is_refused);
        let limit = pause.filter(|_| patience == Patience::FirstNode && !asks);
        let mut attempt = timeout(limit.unwrap_or(NEXT_ANSWER), attempts.join_next()).await;
        if attempt.is_err() && limit.is_none() {
            if !core::mem::replace(&mut has_shown_progress, true) {
                show("connecting to the nodes");
            }
            attempt = timeout(CONNECT_TIMEOUT, attempts.join_next()).await;
        }
        let Ok(Some(Ok((index, result)))) = attempt else { break };
        if result.is_ok() {
            pause.get_or_insert(NEXT_ANSWER.max(instant() - began));
        }
        results[index] = result.map_or_else(FirstLogin::Failed, |()| FirstLogin::Reached);
    }

    for (node, result) in nodes.iter().zip(&mut results) {
        if let Some(target) = node.ssh().filter(|target| target.is_refused()) {
            *result = ask_ssh(target).await?;
        }
    }
    Ok(results)
}

/// Asks for sudo's password where it is needed. `logins`: the results of [`log_in`] for these nodes. One that gets no password goes on
/// with `sudo -n`.
pub(crate) async fn unlock_sudo(nodes: &[Transport], logins: &[FirstLogin]) -> Result<(), FailedLogin> {
    let mut reached = Vec::new();
    for (node, login) in nodes.iter().zip(logins) {
        if *login == FirstLogin::Reached && node.sudo().is_some_and(|sudo| sudo.is_enabled()) {
            reached.push(node.clone());
        }
    }
    sudo_password::ask_for(nodes, &reached).await?;
    reached.iter().filter_map(Transport::sudo).filter(|sudo| needs_password(sudo)).for_each(|sudo| sudo.disable());
    Ok(())
}

/// The nodes for which a running session asks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AskFor {
    /// Those whose login only the user can end.
    Awaited,
    /// Also those whose refusal may pass by itself.
    Refused,
}

impl AskFor {
    fn needs_ssh(self, node: &Transport) -> bool {
        node.ssh().is_some_and(if self == Self::Awaited { SshTarget::awaits_login } else { SshTarget::is_refused })
    }

    pub(crate) fn includes(self, node: &Transport) -> bool {
        self.needs_ssh(node) || needs_sudo(node)
    }
}

fn needs_sudo(node: &Transport) -> bool {
    node.sudo().is_some_and(|sudo| needs_password(&sudo))
}

/// Asks what the nodes of a running session need, and lets them connect again.
pub(crate) async fn ask_again(nodes: &[Transport], wanted: AskFor) -> Result<(), FailedLogin> {
    let mut reached = Vec::new();
    for node in nodes {
        let mut is_due = needs_sudo(node);
        if let Some(target) = node.ssh().filter(|_| wanted.needs_ssh(node)) {
            is_due = ask_ssh(target).await? == FirstLogin::Reached;
        }
        if is_due && node.sudo().is_some_and(|sudo| sudo.is_enabled()) {
            reached.push(node.clone());
        }
    }
    sudo_password::ask_for(nodes, &reached).await
}

/// Begins to use sudo in a running session. `denied`: the nodes that lack a permission now. One whose sudo fails keeps the rights that it had.
pub(crate) async fn use_sudo(nodes: &[Transport], denied: &[Transport]) -> Result<(), FailedLogin> {
    let mut connected = Vec::new();
    for node in nodes {
        let Some(sudo) = node.sudo().filter(|sudo| !sudo.takes_password()) else { continue };
        if sudo.has_rules() && !denied.iter().filter_map(Transport::sudo).any(|other| Arc::ptr_eq(&other, &sudo)) {
            continue;
        }
        if sudo.refusal().is_none() {
            connected.push(node);
        }
        // Its rules allow watching, and have not been enough.
        sudo.enable(if sudo.has_rules() { SudoScope::Everything } else { SudoScope::Tools });
    }
    let mut result = sudo_password::ask_for(nodes, denied).await;
    for node in connected {
        let Some(sudo) = node.sudo() else { continue };
        if let Some(refusal) = sudo.refusal() {
            let failure = LoginFailure::OfSudo(refusal.cause().to_owned());
            result = result.and(Err(FailedLogin { host: node.host().to_owned(), failure }));
            sudo.disable();
        }
    }
    denied.iter().filter_map(Transport::sudo).for_each(|sudo| sudo.renew());
    result
}

/// How the prompts of a running session have ended.
pub(crate) struct Asked {
    pub(crate) failed: Option<FailedLogin>,
    /// A signal that came meanwhile.
    pub(crate) signal: Option<Interrupt>,
}

/// Runs `asking`, while `watch` passes one event after the other to the session. A signal ends it, and so does a prompt of ssh for
/// which `is_needed` no longer holds: the user can have logged in on another terminal.
pub(crate) async fn ask_while_watching(
    asking: impl Future<Output = Result<(), FailedLogin>>,
    is_needed: impl Fn() -> bool,
    mut watch: impl AsyncFnMut() -> Option<Interrupt>,
) -> Asked {
    let mut asking = core::pin::pin!(asking);
    let mut asked = Asked { failed: None, signal: None };
    let mut is_withdrawn = false;
    loop {
        tokio::select! {
            result = &mut asking => {
                asked.failed = result.err().filter(|_| !is_withdrawn);
                return asked;
            }
            interrupt = watch() => asked.signal = interrupt.or(asked.signal),
        }
        if let Some(ssh) = group_of_ssh() {
            is_withdrawn = !is_needed();
            if is_withdrawn || asked.signal.is_some() {
                // As Ctrl-C does.
                let _ = kill_process_group(ssh, Signal::INT);
            }
        } else if asked.signal.is_some() {
            return asked;
        }
    }
}

async fn ask_ssh(target: &SshTarget) -> Result<FirstLogin, FailedLogin> {
    if !has_terminal() {
        return Ok(FirstLogin::Slow);
    }
    show(&format!("{}: logging in", target.host));
    // ssh writes to the terminal itself.
    super::output_queue::taken().await;
    let result = target.ask(show).await;
    // What was typed for ssh is no key of hatui.
    let _ = rustix::termios::tcflush(std::io::stdin(), rustix::termios::QueueSelector::IFlush);
    match result {
        Ok(()) => Ok(FirstLogin::Reached),
        Err(ref failure @ LoginFailure::Failed(ref message)) if !failure.ends_asking() => {
            Ok(FirstLogin::Failed(TransportError::Other(message.clone())))
        }
        Err(failure) => Err(FailedLogin { host: target.host.clone(), failure }),
    }
}

/// Prints a line of ssh, which can come from a node.
pub(crate) fn show(line: &str) {
    print_notice(&format!("{}", Text::new(line)));
}

/// While ssh asks, it has the terminal, in a process group of its own.
fn group_of_ssh() -> Option<Pid> {
    ProcessGroups::read().filter(|groups| groups.own != groups.foreground).map(|groups| groups.foreground)
}

/// Asks a question whose default is yes. Ctrl-C cancels the login to `host`.
pub(crate) async fn confirm(question: &str, host: &str) -> Result<bool, FailedLogin> {
    match super::prompt::confirm(question, true).await {
        Err(super::prompt::NoAnswer::Cancelled) => {
            Err(FailedLogin { host: host.to_owned(), failure: LoginFailure::Cancelled })
        }
        answer => Ok(answer == Ok(true)),
    }
}
