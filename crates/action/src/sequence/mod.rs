//! Sequences of actions that run with nobody watching: drills and rolling runs. No I/O: each script returns orders.
//!
//! A sequence goes on only on evidence. It needs a `WholeCluster`, and only `situation/gaps.rs` can make one.
//!
//! | file | answers |
//! |---|---|
//! | `departure` | what speaks against taking one node away? |
//! | `follower` | how is an action run to its end without an operator? |
//! | `guard` | is the cluster within what the preview has announced? |
//! | `mark` | how does a run keep a second one out? |
//! | `downtimes` | how long was each service down? |
//! | `user_command` | can the user's command run at all? |
//! | `drill`, `rolling` | which step is next? |

pub mod departure;
pub mod downtimes;
pub mod drill;
pub mod follower;
pub mod guard;
pub mod logins;
pub mod mark;
pub mod rolling;
pub mod surprise;
pub mod user_command;
