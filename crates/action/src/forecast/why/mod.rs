//! Why a resource runs on its node, and why not on the others.
//!
//! The scores of the scheduler decide. The configuration and the status explain them. A reason that contradicts a score is
//! dropped, and a score without a known reason is shown as unexplained.

pub mod answer;
mod attraction;
mod capacity;
pub mod cause;
mod chain;
mod constraints;
mod context;
mod exclusion;
mod fix;
mod guests;
mod locations;
mod mistakes;
mod promotion;
mod reasons;
mod requirements;
mod settings;
pub mod stops;
mod stranded;
mod text;
mod waits;

pub(super) use exclusion::Exclusions;

use super::preview::PreviewStep;

/// The input for the preview program: the scores, the next changes of the cluster, and their order.
pub fn question() -> Vec<String> {
    [vec!["graph".to_owned()], PreviewStep::Plan(vec!["--show-scores".to_owned()]).args()].concat()
}
