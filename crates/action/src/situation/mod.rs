//! What edits, forecasts and actions share: the cluster at a moment, the commands that change it, and remarks on them.
//!
//! | file | has |
//! |---|---|
//! | `moment.rs` | `Situation`: the model with the time, and the questions to it. `dependencies.rs`, `options.rs` and `names.rs` add more |
//! | `operands.rs` | targets, switches and tasks |
//! | `command.rs` | the commands of the cluster's own tools |
//! | `change.rs` | a change of the configuration, for the cluster and for a copy of the CIB |
//! | `ban.rs` | the constraints of hatui that expire |
//! | `remark.rs` | refusals, dangers, warnings and notes |
//! | `headline.rs` | the first line, which is selected from the details |
//! | `gaps.rs` | what keeps the cluster from being whole. Runs, gates and the answer about a reboot ask it |
//! | `scheduler.rs` | the node whose Pacemaker will plan a change |
//! | `drbd_quorum.rs` | whether a running DRBD volume keeps its quorum without some copies |

pub(crate) mod ban;
pub(crate) mod change;
pub(crate) mod command;
pub mod delays;
pub(crate) mod dependencies;
pub(crate) mod drbd_quorum;
pub mod gaps;
pub(crate) mod headline;
mod moment;
pub mod names;
pub(crate) mod operands;
pub(crate) mod options;
pub mod remark;
mod scheduler;

pub use command::native;
pub use headline::{Detail, WorstFirst};
pub use moment::Situation;
pub(crate) use moment::{FoundResource, progress_suffix};
pub use operands::{ActionTarget, DrbdTask, FenceAction, ResyncAtStop, StackTask, Switch};
