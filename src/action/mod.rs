//! Changes of the cluster: intent → plan → preview → confirmation → execution → verification → verdict.
//!
//! All of it is pure: commands come out as data, their results go in, and time is passed in. So each plan can be tested
//! quickly with a failure, a timeout, a lost connection and a cancel at each step.

mod basis;
mod catalog;
mod change;
mod command;
mod danger;
mod downtime;
mod evidence;
mod execution;
mod expect;
mod intent;
mod journal;
mod lease;
mod options;
mod plan;
pub mod preview;
mod remark;
pub mod rolling;
mod service_snapshot;
mod situation;
mod stopwatch;
mod syntax;
mod verdict;
pub mod whatif;
pub mod why;

pub use basis::{Basis, Moved};
pub use catalog::plan;
pub use command::native;
pub use danger::{Confirmation, Danger, Statement};
pub use downtime::{Downtime, Moment};
pub use execution::{Execution, Order, Progress};
pub use expect::{Expect, Held};
pub use intent::{DrbdTask, FenceAction, Intent, Of, Switch};
pub use journal::{Entry as JournalEntry, Left};
pub use lease::Lease;
pub use plan::{At, Guard, Plan, Request, Step, Undo, Wait};
pub use preview::Preview;
pub use remark::{Level, Refusal, Remark};
pub use service_snapshot::Phase;
pub use situation::{Situation, Still};
pub use stopwatch::{Mark, OutageTimeline, ServiceOutage, Stopwatch};
pub use syntax::{SyntaxError, completions, nearest, parse};
pub use verdict::{Outcome, Verdict};
pub use whatif::interrupted;

pub use crate::steps::RunTag;

pub use crate::compat::action::*;
