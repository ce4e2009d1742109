//! The released forms of the items of `forecast` that have changed. Their released paths are in `action`.

mod answer;
mod why;

pub(super) mod in_preview {
    pub use crate::forecast::preview::PreviewStep as Item;
}

pub(super) mod in_whatif {
    pub use crate::forecast::whatif::{
        AnswerReason as Reason, MatrixRow as Row, ResourceOutcome as Fate, ServiceOutcome as Service,
        command_node as asked,
    };
}

pub(super) mod in_why {
    pub use super::why::{Cause, NodeAnswer, Reason, WhyAnswer, explain};
    pub use crate::forecast::why::{NodeAnswer as Place, PlacementStatus as Standing, WhyAnswer as Why};
}
