//! The evidence that a cluster has for a claim.
//!
//! | file | answers |
//! |---|---|
//! | `health` | what is the evidence for the verdict of a cluster? |
//! | `data` | what do the databases show for any claim? |
//! | `failover` | what do the answers about the next failover leave open? |
//! | `pause` | do writes wait for the fencing of a lost node? |

mod data;
mod failover;
pub(crate) mod health;
mod pause;
