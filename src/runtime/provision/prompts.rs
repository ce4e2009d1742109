//! The logins of existing machines that ask: at the first connection, and again after a reboot.

use core::time::Duration;
use std::sync::{Arc, Weak};

use tokio::time::sleep;

use super::Connections;
use crate::runtime::logins::{self, AskFor, FailedLogin};
use crate::transport::Transport;

/// The pause between two looks at the logins.
const POLL: Duration = Duration::from_millis(100);

/// The pause after the prompts, for a machine that was not reachable behind one.
const PAUSE: Duration = Duration::from_secs(2);

impl Connections {
    /// Whether a machine waits for an answer that the user can give.
    pub(super) fn awaits_answer(&self) -> bool {
        self.transports().iter().any(|node| self.is_waiting(node))
    }

    fn is_waiting(&self, node: &Transport) -> bool {
        let Some(target) = node.ssh().filter(|target| target.options.may_ask()) else { return false };
        // A machine that boots can refuse a key for a moment.
        if target.takes_key() { AskFor::Awaited } else { AskFor::Refused }.includes(node)
    }

    /// Waits until the user has answered for this machine; `false`: it waits for no answer.
    pub(super) async fn until_answered(&self, node: &Transport) -> bool {
        if !self.is_waiting(node) {
            return false;
        }
        while self.is_waiting(node) {
            sleep(POLL).await;
        }
        true
    }

    /// Asks on the terminal. If a login is still refused afterwards, nothing asks again.
    pub(super) async fn ask(&self) -> Result<(), FailedLogin> {
        let nodes = self.transports();
        let waiting: Vec<Transport> = nodes.iter().filter(|node| self.is_waiting(node)).cloned().collect();
        let result = logins::ask_again(&nodes, AskFor::Refused).await;
        if result.is_err()
            || waiting.iter().any(|node| self.is_waiting(node) && !node.ssh().is_some_and(|own| own.needs_prompt()))
        {
            nodes.iter().filter_map(Transport::ssh).for_each(|target| target.options.set_may_ask(false));
        }
        result
    }

    /// For a command in a shell: asks whenever a machine waits, for as long as these connections exist.
    pub(crate) fn ask_in_background(self: &Arc<Self>) {
        let connections: Weak<Self> = Arc::downgrade(self);
        tokio::spawn(async move {
            while let Some(connections) = connections.upgrade() {
                let has_asked = connections.awaits_answer();
                if has_asked {
                    let _ = connections.ask().await;
                }
                drop(connections);
                sleep(if has_asked { PAUSE } else { POLL }).await;
            }
        });
    }
}
