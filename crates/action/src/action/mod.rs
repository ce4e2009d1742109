//! Changes of the cluster: intent → plan → preview → confirmation → execution → verification → verdict.
//!
//! All of it is pure: commands come out as data, their results go in, and time is passed in. So each plan can be tested
//! quickly with a failure, a timeout, a lost connection and a cancel at each step.
//!
//! | part | makes |
//! |---|---|
//! | `intent` | what the operator wants |
//! | `catalog` | the plan of each intent; `draft.rs` has the unfinished plan and the checks that many share |
//! | `review` | the remarks that a plan gets from its preview, and the summary of both |
//! | `execution` | the verdict |
//! | `stopwatch`, `service_snapshot` | the downtimes |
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
//!   an input like the disks: the refusal carries the next question, and `session/queries/stored.rs` stores the answer in
//!   the model. The question is the stored CIB with the status that the nodes will report, including the promotion
//!   scores that follow from the copies.

mod basis;
pub mod catalog;
mod danger;
mod draft;
mod evidence;
mod execution;
pub(crate) mod expect;
pub mod full_stop;
pub mod intent;
pub mod journal;
mod lease;
pub mod open_outage;
pub mod plan;
pub mod review;
mod service_snapshot;
mod stack_state;
mod stopwatch;
mod verdict;

pub use crate::model::tools::outage::downtime::{Downtime, TimeRange};
pub use danger::{Confirmation, Danger, Statement};
pub use execution::{Execution, ExecutionOrder};
pub use expect::{Expect, ExpectResult};
pub use lease::Lease;
pub use service_snapshot::OutagePhase;
pub use stack_state::StackState;
pub(crate) use stopwatch::PhaseMark;
pub use stopwatch::{OutageTimeline, ServiceOutage, Stopwatch};
pub use verdict::{ActionVerdict, Outcome};

pub use crate::steps::RunTag;

pub use stopwatch::{PhaseHints, PhaseLength, ServiceInterruption, phase_lengths, stored_end, stored_phase_lengths};
