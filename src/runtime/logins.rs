//! Lets ssh ask for passwords and codes on the terminal, for one node after the other. hatui sees no answer.

use core::time::Duration;
use std::io::IsTerminal as _;
use std::sync::Arc;

use rustix::process::{Pid, Signal, kill_process_group};
use tokio::sync::Semaphore;
use tokio::task::JoinSet;
use tokio::time::timeout;

use super::interrupts::Interrupt;
use super::node_task::{CONNECTING, MonitoredNode};
use crate::model::Text;
use crate::runtime::stream::{Stream, print_notice};
use crate::transport::{LoginFailure, SshTarget};

/// How long the start waits for each node, to learn whether its login asks. A node that is down must not keep the screen closed.
const NEXT_ANSWER: Duration = Duration::from_secs(1);

/// How much longer it waits for the first one.
const FIRST_ANSWER: Duration = Duration::from_secs(4);

/// A login that has ended the asking.
#[derive(Debug)]
pub(crate) struct FailedLogin {
    pub(crate) host: String,
    pub(crate) failure: LoginFailure,
}

impl FailedLogin {
    /// The message for the screen. It also catches the keys of a user who types the password again.
    pub(crate) fn message(&self) -> Option<Text> {
        let text = format!("login to {} refused; hatui does not try again by itself", self.host);
        self.failure.is_wrong_answer().then(|| text.into())
    }
}

/// The process group of hatui, and the one that has its terminal.
struct ProcessGroups {
    own: Pid,
    foreground: Pid,
}

impl ProcessGroups {
    /// `None`: there is no terminal, or a group is in another namespace, as after `nsenter`. `getpgrp` would panic then.
    #[expect(clippy::disallowed_methods, reason = "the runtime reads files")]
    fn read() -> Option<Self> {
        let status = std::fs::read_to_string("/proc/self/stat").ok()?;
        let fields = status.rsplit_once(") ")?.1.split(' ');
        let group = |at: usize| Pid::from_raw(fields.clone().nth(at)?.parse::<i32>().ok()?.max(0));
        Some(Self { own: group(2)?, foreground: group(5)? })
    }
}

/// Whether hatui runs in the foreground of a terminal, and can ask on it.
pub(crate) fn has_terminal() -> bool {
    let is_foreground = ProcessGroups::read().is_some_and(|groups| groups.own == groups.foreground);
    is_foreground && std::io::stdin().is_terminal() && Stream::Error.is_terminal()
}

/// Connects to the nodes, and asks for those that refuse.
pub(crate) async fn log_in(nodes: &[MonitoredNode]) -> Result<(), FailedLogin> {
    let targets: Vec<SshTarget> = nodes.iter().filter_map(MonitoredNode::ssh).cloned().collect();
    let turns = Arc::new(Semaphore::new(CONNECTING));
    let mut attempts = JoinSet::new();
    for target in targets.clone() {
        let turn = Arc::clone(&turns).acquire_owned();
        attempts.spawn(async move {
            let _turn = turn.await;
            target.prepare().await;
        });
    }
    let mut has_answer = timeout(NEXT_ANSWER, attempts.join_next()).await.is_ok();
    if !has_answer {
        show("connecting to the nodes");
        has_answer = timeout(FIRST_ANSWER, attempts.join_next()).await.is_ok();
    }
    while has_answer {
        has_answer = matches!(timeout(NEXT_ANSWER, attempts.join_next()).await, Ok(Some(_)));
    }
    // The slow ones go on while the user types.
    ask_each(&targets, SshTarget::is_refused).await
}

/// How the prompts of a running session have ended.
pub(crate) struct Asked {
    pub(crate) failed: Option<FailedLogin>,
    /// A signal that came meanwhile.
    pub(crate) signal: Option<Interrupt>,
}

/// Asks for each node that needs it, while `watch` passes one event after the other to the session.
pub(crate) async fn ask_while_watching(
    targets: &[SshTarget],
    needs: fn(&SshTarget) -> bool,
    mut watch: impl AsyncFnMut() -> Option<Interrupt>,
) -> Asked {
    let (mut asking, mut signal) = (core::pin::pin!(ask_each(targets, needs)), None);
    let result = loop {
        tokio::select! {
            result = &mut asking => break result,
            interrupt = watch() => signal = interrupt.or(signal),
        }
        // The user can have logged in on another terminal.
        if signal.is_some() || !targets.iter().any(needs) {
            end_prompt();
        }
    };
    Asked { failed: result.err().filter(|_| targets.iter().any(needs)), signal }
}

/// Asks for each node that needs it when its turn comes.
async fn ask_each(targets: &[SshTarget], needs: fn(&SshTarget) -> bool) -> Result<(), FailedLogin> {
    for target in targets.iter().filter(|target| needs(target) && has_terminal()) {
        show(&format!("{}: logging in", target.host));
        let result = target.ask(show).await;
        // What was typed for ssh is no key of hatui.
        let _ = rustix::termios::tcflush(std::io::stdin(), rustix::termios::QueueSelector::IFlush);
        if let Some(failure) = result.err().filter(LoginFailure::ends_asking) {
            return Err(FailedLogin { host: target.host.clone(), failure });
        }
    }
    Ok(())
}

/// Prints a line of ssh, which can come from a node.
pub(crate) fn show(line: &str) {
    print_notice(&format!("{}", Text::new(line)));
}

/// Ends a prompt as Ctrl-C does. ssh then has the terminal, in a process group of its own.
fn end_prompt() {
    if let Some(groups) = ProcessGroups::read().filter(|groups| groups.own != groups.foreground) {
        let _ = kill_process_group(groups.foreground, Signal::INT);
    }
}
