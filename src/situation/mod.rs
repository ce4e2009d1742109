//! What edits, forecasts and actions share: the cluster at a moment, the commands that change it, and remarks on them.
//!
//! | file | has |
//! |---|---|
//! | `moment.rs` | `Situation`: the model with the time, and the questions to it. `dependencies.rs`, `options.rs` and `names.rs` add more |
//! | `operands.rs` | targets, switches and tasks |
//! | `command.rs` | the commands of the cluster's own tools |
//! | `change.rs` | a change of the configuration, for the cluster and for a copy of the CIB |
//! | `remark.rs` | refusals, dangers, warnings and notes |
//! | `headline.rs` | the first line, which is selected from the details |
//! | `drbd_quorum.rs` | whether a running DRBD volume keeps its quorum without some copies |

pub(crate) mod change;
pub(crate) mod command;
pub(crate) mod dependencies;
pub(crate) mod drbd_quorum;
pub(crate) mod gaps;
pub(crate) mod headline;
mod moment;
pub(crate) mod names;
pub mod operands;
pub(crate) mod options;
pub mod remark;

pub use command::native;
pub(crate) use headline::{Detail, WorstFirst};
pub(crate) use moment::{FoundResource, is_drbd, progress_suffix};
pub use moment::{RemainingResource, Situation};
pub use operands::{ActionTarget, DrbdTask, FenceAction, Switch};
pub use remark::RemarkLevel;
