//! The requests of rolling maintenance as released.

use crate::action::Intent;
use crate::model::NodeName;
use crate::sequence::rolling::by_hand::Rolling;
use crate::sequence::rolling::request::RollingRequest as WorkingRequest;
use crate::situation::Situation;
use crate::wire::released::convert;

pub use crate::sequence::rolling::by_hand::RollingNode as Stop;
pub use crate::sequence::rolling::by_hand::RollingNodeState as StopState;
pub use crate::sequence::rolling::by_hand::RollingPhase as Phase;
pub use RollingRequest as Next;

/// A request to the caller.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RollingRequest {
    /// Nothing.
    Nothing,
    /// Ask whether this node is safe to reboot, and pass the answer to [`Rolling::answered`].
    Check(NodeName),
    /// Plan this action.
    Do(Intent),
    /// The request is refused; the reason.
    Refuse(String),
}

impl From<WorkingRequest> for RollingRequest {
    fn from(request: WorkingRequest) -> Self {
        convert!(request, WorkingRequest => Self: Nothing, Check(node), Do(intent), Refuse(reason))
    }
}

impl Rolling {
    /// Continues after an update of the model. `acting`: an action is running, or waits for its confirmation.
    pub fn poll(&mut self, situation: Situation<'_>, acting: bool) -> RollingRequest {
        self.advance(situation, acting).into()
    }

    /// Continues, on request of the operator.
    pub fn proceed(&mut self, situation: Situation<'_>) -> RollingRequest {
        self.next_step(situation).into()
    }

    /// Skips the current node, if it is not in standby yet.
    pub fn skip(&mut self, situation: Situation<'_>) -> RollingRequest {
        self.skip_node(situation).into()
    }

    /// Cancels the sequence. A node that is still in standby is reported. `acting`: an action is running.
    pub fn abort(&mut self, situation: Situation<'_>, acting: bool) -> RollingRequest {
        self.cancel(situation, acting).into()
    }

    /// The old name of [`Self::poll`].
    #[deprecated(since = "0.2.0", note = "use `poll`")]
    pub fn look(&mut self, situation: Situation<'_>, acting: bool) -> RollingRequest {
        self.poll(situation, acting)
    }

    /// The old name of [`Self::proceed`].
    #[deprecated(since = "0.2.0", note = "use `proceed`")]
    pub fn go_on(&mut self, situation: Situation<'_>) -> RollingRequest {
        self.proceed(situation)
    }
}
