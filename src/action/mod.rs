//! Changes of the cluster: intent → plan → preview → confirmation → execution → verification → verdict.
//!
//! All of it is pure: commands come out as data, their results go in, and time is passed in. So each plan can be tested
//! quickly with a failure, a timeout, a lost connection and a cancel at each step.
//!
//! | part | makes |
//! |---|---|
//! | `syntax` | an `Intent` from a typed command |
//! | `edit` | the intent of a change of the configuration, and its plan when `catalog` asks |
//! | `catalog` | the plan of each intent; `draft.rs` has the unfinished plan and the checks that many share |
//! | `forecast` | previews, what-if and why |
//! | `execution` | the verdict |
//! | `stopwatch`, `service_snapshot` | the downtimes |
//! | `record`, `undo_list` | what is stored of an ended action; the list of all changes, each with its undo |
//! | `drbd_quorum` | whether a running DRBD volume keeps its quorum without some copies |
//! | `full_stop` | the stop of all services and daemons, also for provisioning |
//!
//! The imports among them have no cycle; `tests/it/layers.rs` has their order.
//!
//! - **A plan is bound to its preview**: to the CIB epoch and the facts it depends on (`basis.rs`).
//! - **An execution has two parts.** `steps` runs, retries, cancels and undoes commands. `execution` judges their
//!   effect by the model.
//! - **Temporary changes are undone.** Each is in the journal before it is made (`journal.rs`). The constraint of a
//!   move also expires (`lease.rs`).
//! - **Start and survive know first, and force last.** Their plan depends on the scheduler's answer, so that answer is
//!   an input like the disks: the refusal carries the next question, and `app/queries/stored.rs` stores the answer in
//!   the model. The question is the stored CIB with the status that the nodes will report, including the promotion
//!   scores that follow from the copies.

mod basis;
#[doc(hidden)]
pub mod catalog;
pub(crate) mod change;
mod command;
mod danger;
mod dependencies;
mod draft;
mod drbd_quorum;
#[doc(hidden)]
pub mod edit;
mod evidence;
mod execution;
mod expect;
#[doc(hidden)]
pub mod forecast;
pub(crate) mod full_stop;
mod headline;
#[doc(hidden)]
pub mod intent;
#[doc(hidden)]
pub mod journal;
mod lease;
pub(crate) mod names;
#[doc(hidden)]
pub mod operands;
mod options;
#[doc(hidden)]
pub mod plan;
pub(crate) mod record;
mod released;
#[doc(hidden)]
pub mod remark;
mod service_snapshot;
pub(crate) mod situation;
mod stack_state;
mod stopwatch;
#[doc(hidden)]
pub mod syntax;
pub(crate) mod undo_list;
mod verdict;

pub use crate::model::outage::downtime::{Downtime, TimeRange};
pub use basis::{Basis, BasisChange};
pub use command::native;
pub use danger::{Confirmation, Danger, Statement};
pub use execution::{Execution, ExecutionOrder, ExecutionProgress};
pub use expect::{Expect, ExpectResult};
pub use forecast::preview::Preview;
pub use forecast::whatif::interrupted;
pub use forecast::{preview, whatif, why};
pub(crate) use headline::{Detail, WorstFirst};
pub use journal::TemporaryChange;
pub use lease::Lease;
pub use operands::{ActionTarget, DrbdTask, FenceAction, Switch};
pub use plan::{ActionStep, Guard, PreviewRequest, StepNode, Wait};
pub use remark::RemarkLevel;
pub use service_snapshot::OutagePhase;
pub use situation::{RemainingResource, Situation};
pub use stack_state::StackState;
pub use stopwatch::{OutageTimeline, PhaseMark, ServiceOutage, Stopwatch};
pub(crate) use syntax::parse_request;
pub(crate) use syntax::{
    LiteralSecrets, completion_question, edit_completions, is_edit, join_command, names_action, parse_edit,
    refused_edit, usage_with, without_prompt, without_tool,
};
pub use syntax::{SyntaxError, completions, nearest};
#[doc(hidden)]
pub use syntax::{parse_edit_file, to_command};
pub use verdict::{ActionVerdict, Outcome};

pub use crate::steps::RunTag;

pub use released::*;
