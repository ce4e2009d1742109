//! Drills: faults on a real cluster, one at a time, each from a whole cluster. No I/O.
//!
//! - **One engine** (`engine.rs`) waits, checks the machines and counts their restarts. A script tells it what a whole cluster
//!   is and which fault is next: that of `hatui drill` (`script.rs`), or that of `hatui provision test`.
//! - **Each fault is planned when it is due** (`plan.rs`), from a new survey of the nodes and new what-if answers. The preview
//!   shows the same plans for the present state, and what it leaves out stays out.
//! - **A fault ends by itself.** Links are cut by `IPsec` policies, because the kernel removes these after a time (`cut.rs`).
//!   A node that can be left off is in the journal before the fault.
//! - **The client stands outside** (`client.rs`), and knows nothing of Pacemaker. `records.rs` looks for lost writes.

pub(crate) mod cut;
pub(crate) mod engine;
pub(crate) mod records;
