//! The released forms of the items of `provision` that have changed.

mod draft;
mod functions;
mod old_names;
mod spec;
mod test_order;

pub use crate::provision::ApplyOutcome as Outcome;
pub use crate::provision::DrbdCopy as Replica;
pub use crate::provision::ExpectedDisk as Blank;
pub use crate::provision::FailoverTest as Proof;
pub use crate::provision::MachineId as Place;
pub use crate::provision::ModuleSource as Source;
pub use crate::provision::NewKeys as Fresh;
pub use crate::provision::PassedTest as Passed;
pub use crate::provision::PlanState as State;
pub use crate::provision::Probe as Seen;
pub use crate::provision::RunningStep as Current;
pub use crate::provision::SpecError as Wrong;
pub use crate::provision::TestEvent as ProofNews;
pub use crate::provision::TestOrder as ProofOrder;
pub use crate::provision::TestOutcome as ProofOutcome;
pub use crate::provision::TestPart as Part;
pub use crate::provision::is_tested as is_proved;
pub use crate::provision::record_failover_test as record_proof;
pub use draft::{Draft, ServiceDraft, adopt};
pub use functions::*;
pub use spec::{Origin, Service, Spec, Volume};
pub use test_order::TestOrder;
