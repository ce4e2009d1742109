//! The action of a fencing that the operator has asked for.

use crate::action::intent::Intent;
use crate::forecast::preview::Preview;
use crate::model::{SimulatedStep, Text};
use crate::situation::operands::FenceAction;

impl Preview {
    /// The preview with the requested action. The scheduler only simulates the loss of the node, and names `stonith-action`.
    pub fn with_fence_action(mut self, intent: &Intent) -> Self {
        let Intent::Fence(victim, action @ (FenceAction::Off | FenceAction::Reboot)) = intent else { return self };
        let Some(simulation) = &mut self.simulation else { return self };
        let requested = if *action == FenceAction::Off { "off" } else { "reboot" };
        for (_, task, _) in simulation.nodes.iter_mut().filter(|(node, ..)| node == victim) {
            *task = Text::from(format!("fencing ({requested})"));
        }
        for step in simulation.steps.iter_mut().flatten() {
            if matches!(step, SimulatedStep::Fence(_, node) if node == victim) {
                *step = SimulatedStep::Fence(Text::new(requested), victim.clone());
            }
        }
        self
    }
}
