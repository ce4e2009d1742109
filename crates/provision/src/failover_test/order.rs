//! What the failover test asks of its caller.

use super::client::ClientOrder;
use crate::Step;
use crate::action::intent::Intent;

/// An order of the failover test.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TestOrder {
    /// Run an action, with its preview, and pass its end to `FailoverTest::handle`.
    Act(Intent),
    /// Run a step, and pass its end.
    Run(Box<Step>),
    /// Read the boot ids of the nodes, and whether the scheduler plans nothing.
    Check,
    /// Start the writer on this node, instead of an earlier one.
    Write(usize),
    /// Start the client of a service, and pass its events to `FailoverTest::handle_client`.
    Client(ClientOrder),
}
