//! The orders of the failover test as released.

use crate::action::{Intent, Situation, Stopwatch};
use crate::provision::failover_test::order::TestOrder as WorkingOrder;
use crate::provision::{FailoverTest, Step};
use crate::wire::released::convert;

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
        let order = self.next_order(situation, stopwatch)?;
        Some(convert!(order, WorkingOrder => TestOrder: Act(intent), Run(step), Check, Write(node)))
    }
}
