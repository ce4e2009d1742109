//! The released forms of the items of `wizard` that have changed.

pub use crate::wizard::Discovery as Found;
pub use crate::wizard::WizardEffect as Effect;
pub use crate::wizard::WizardEvent as Event;
pub use crate::wizard::WizardPage as Page;
pub use crate::wizard::WizardPlanFn as Planner;
pub use crate::wizard::WizardView as View;

use super::{Wizard, WizardPlanFn};
use crate::provision::Draft;

impl Wizard {
    /// Continues with the answers of a cluster file.
    pub fn resume(draft: Draft, file: String, planner: WizardPlanFn) -> Self {
        Self::from_draft(draft.into(), file, planner)
    }
}
