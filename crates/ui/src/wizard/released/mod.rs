//! The released forms of the items of `wizard` that have changed.

mod event;

use std::sync::Arc;

pub use event::{Discovery, WizardEffect, WizardEvent};

pub use crate::wizard::Discovery as Found;
pub use crate::wizard::WizardEffect as Effect;
pub use crate::wizard::WizardEvent as Event;
pub use crate::wizard::WizardPage as Page;
pub use crate::wizard::WizardPlanFn as Planner;
pub use crate::wizard::WizardView as View;

use super::Wizard;
use super::event::WizardPlanFn as WorkingPlanFn;
use crate::provision::{Draft, Erasure, Facts, Plan, Spec};
use crate::wire::Stamp;

/// Makes plans; the permissions to erase disks come last.
pub type WizardPlanFn = Arc<dyn Fn(&Spec, &Facts, &[Erasure]) -> Plan + Send + Sync>;

fn working(planner: WizardPlanFn) -> WorkingPlanFn {
    Arc::new(move |spec, facts, allowed| planner(&Spec::from_working(spec.clone()), facts, allowed))
}

impl Wizard {
    /// A new cluster. `libvirt`: whether new virtual machines on this host are proposed. `file`: the name of the cluster file;
    /// `None`: the machines are simulated, and nothing is saved.
    pub fn new(libvirt: bool, file: Option<String>, planner: WizardPlanFn) -> Self {
        Self::blank(libvirt, file, working(planner))
    }

    /// Continues with the answers of a cluster file.
    pub fn resume(draft: Draft, file: String, planner: WizardPlanFn) -> Self {
        Self::from_draft(draft.into(), file, working(planner))
    }

    /// The description of the cluster, if it is complete.
    pub fn spec(&self) -> Option<Spec> {
        self.checked_spec().map(Spec::from_working)
    }

    /// Takes an event at the time `now`, and returns the effects.
    pub fn update(&mut self, event: WizardEvent, now: Stamp) -> Vec<WizardEffect> {
        self.handle(event.working(), now).into_iter().map(WizardEffect::of).collect()
    }
}
