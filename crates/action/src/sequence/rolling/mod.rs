//! Rolling maintenance: one node after the other leaves the cluster, and returns.
//!
//! | file | answers |
//! |---|---|
//! | `by_hand` | which step is next, if the operator does the work and confirms each action? |
//! | `run` | how far is a run with a command? |
//! | `order` | what is to be done on each node? |
//! | `preview` | may the run begin, and which service is interrupted when? |
//! | `budget` | may the present step be taken? |
//! | `soak` | does what the command or the reboot has changed work, before a further node gets it? |
//! | `client` | who sends requests to the service, and when? |
//! | `way_back` | what does a run do about a service that is down? |
//! | `steps`, `actions`, `state` | is the present step over? |
//! | `calls`, `record`, `node.sh` | how far is a node, and what has become of the command? |

mod actions;
pub mod budget;
pub mod by_hand;
mod calls;
pub mod client;
pub mod order;
mod preview;
pub mod record;
pub mod request;
pub mod run;
mod soak;
pub mod state;
pub mod steps;
mod way_back;

use crate::model::{NodeName, NodeState};
use crate::situation::Situation;

/// Whether a node is in standby; `None`: unknown.
fn standby(situation: Situation<'_>, node: &NodeName) -> Option<bool> {
    situation.member(node)?.standby
}

/// Whether a node is not online, or its services are banned from it.
fn is_away(node: &NodeName, situation: Situation<'_>) -> bool {
    situation.state(node) != Some(NodeState::Online) || !soak::bans(node, situation).is_empty()
}
