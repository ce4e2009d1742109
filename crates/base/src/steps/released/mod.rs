//! The released forms of the items of `steps` that have changed.

mod old_names;

pub use crate::steps::JobResult as Ended;
pub use crate::steps::JournalRecord as Record;
pub use crate::steps::RunOrder as Order;
pub use crate::steps::RunStep as Step;
pub use crate::steps::StepStage as Stage;
pub use crate::steps::UnsureCause as Missed;
pub use crate::steps::WaitState as Waited;
