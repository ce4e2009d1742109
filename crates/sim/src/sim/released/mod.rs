//! The released forms of the items of `sim` that have changed.

mod old_names;

pub use crate::sim::FaultMenuEntry as FaultOffer;
pub use crate::sim::FaultTarget as What;
pub use crate::sim::SimulateOutput as Simulated;
pub use crate::sim::Unsupported as Outside;

pub(super) mod in_machines {
    pub use crate::sim::machines::InitialMachine as Before;
    pub use crate::sim::machines::PriorCluster as Past;
    pub use crate::sim::machines::StepCompletion as Done;
    pub use crate::sim::machines::StepFault as Mishap;
    pub use crate::sim::machines::Violation as Breach;
}
