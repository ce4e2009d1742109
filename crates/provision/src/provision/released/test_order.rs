//! The orders of the failover test as released.

use crate::action::{Intent, Stopwatch};
use crate::provision::failover_test::client::ClientEvent;
use crate::provision::failover_test::order::TestOrder as WorkingOrder;
use crate::provision::{FailoverTest, Step};
use crate::situation::Situation;

/// An order of [`FailoverTest`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TestOrder {
    /// Run an action, with its preview, and pass its end to [`FailoverTest::handle`].
    Act(Intent),
    /// Run a step, and pass its end.
    Run(Box<Step>),
    /// Read the boot ids of the nodes, and whether the scheduler plans nothing.
    Check,
    /// Start the writer on this node, instead of an earlier one.
    Write(usize),
}

impl FailoverTest {
    /// Returns the next order, if any. Call it after each event, and about once a second.
    pub fn poll(&mut self, situation: Situation<'_>, stopwatch: &Stopwatch) -> Option<TestOrder> {
        Some(match self.next_order(situation, stopwatch)? {
            WorkingOrder::Act(intent) => TestOrder::Act(intent.into()),
            WorkingOrder::Run(step) => TestOrder::Run(step),
            WorkingOrder::Check => TestOrder::Check,
            WorkingOrder::Write(node) => TestOrder::Write(node),
            WorkingOrder::Client(order) => {
                self.handle_client(
                    order.volume,
                    ClientEvent::Ended("this program starts no clients".to_owned()),
                    situation.now,
                );
                return None;
            }
        })
    }
}
