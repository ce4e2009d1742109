//! What the cluster would do, by its own scheduler on a copy of the CIB.
//!
//! | folder | answers |
//! |---|---|
//! | `settle` | what do the agents do with the plan of the scheduler, and where does the cluster come to rest? |
//! | `preview` | what does the scheduler plan after a change, and what does that risk? |
//! | `returns.rs` | what happens when a node that has left comes back? |
//! | `impact.rs` | what does a change without an intent interrupt, such as a provisioning plan? |
//! | `whatif` | what if a node, a link or a resource is lost? `takeover.rs` corrects the scheduler by fencing, votes, DRBD and what the next node lacks |
//! | `why` | why does a resource not run on a node? The scores decide, the configuration explains them, the transition has the waits |
//!
//! A tool has worked when its answer is complete, whatever its exit code. `preview/scheduler.sh` tries the ways to ask `crm_simulate` in
//! turn, and reads no version number: distributions carry patches, and during an upgrade the nodes differ. In a large cluster the
//! scheduler only plans, and `observe/preview/after.rs` derives the resulting state.

pub mod impact;
pub mod preview;
pub mod returns;
pub mod settle;
pub mod whatif;
pub mod why;
