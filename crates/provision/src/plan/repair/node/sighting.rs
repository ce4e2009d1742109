//! Stores what a failed test has shown of a fence device, so that each workstation sees it.

use crate::model::NodeName;
use crate::model::tools::fencing::evidence::{FailedCall, Refutation, Sighting};
use crate::observe::fence_setup;
use crate::observe::setup::plugs::DeviceReader;
use crate::plan::{Phase, Planner, Section};
use crate::wire::Exit;
use crate::{EndedStep, Input, Job, MachineId};

/// The exit code of `is_powered` and `await_power_off` if the device reports the other state.
const OTHER_STATE: u8 = 3;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeviceSighting {
    device: String,
    node: NodeName,
    sighting: Sighting,
}

impl DeviceSighting {
    /// `None`: the step has shown nothing of a device. One that gives no answer may only be out of this node's reach.
    pub(in crate::plan::repair) fn after(ended: &EndedStep) -> Option<Self> {
        let (Job::Run(argv, _), Exit::Code(code)) = (&ended.step.job, &ended.exit) else { return None };
        let [.., order, device, node, _limit] = argv.arguments() else { return None };
        let sighting = match (argv.program(), order.as_str(), *code) {
            ("await_power_off", _, OTHER_STATE) => Sighting::Refuted(Refutation::CallsStoppedOn),
            ("is_powered", "--check", OTHER_STATE) => Sighting::Refuted(Refutation::CallsRunningOff),
            ("is_powered", "--on", 1 | OTHER_STATE) => Sighting::Failed(FailedCall::On),
            _ => return None,
        };
        Some(Self { device: device.clone(), node: NodeName::new(node), sighting })
    }

    pub(in crate::plan::repair) fn store(&self, planner: &mut Planner<'_>) {
        planner.name_purpose(format!("store the result of the test of {}", self.device));
        planner.enter(Section::Fencing);
        planner.begin(Phase::Cluster);
        let inventory = planner.inventory;
        let Some(index) = planner.facts.lock_site().node else { return };
        let Some(cib) = inventory.node(index).and_then(|node| node.cib.root()) else { return };
        let setup = fence_setup(cib);
        let devices = DeviceReader::new(cib, &setup).targets(&self.node);
        let Some(mut device) = devices.into_iter().find(|device| device.id.as_str() == self.device) else { return };

        // The device is wrong only if the machine really is in the other state.
        let mut nodes = planner.spec.nodes.iter().zip(&planner.facts.nodes);
        let is_running = nodes.any(|(node, report)| node.name == self.node.as_str() && report.read().is_some());
        let sighting = match self.sighting {
            Sighting::Refuted(Refutation::CallsStoppedOn) if is_running => Sighting::Failed(FailedCall::Shutdown),
            Sighting::Refuted(Refutation::CallsRunningOff) if !is_running => return,
            sighting => sighting,
        };
        let result = device.describe(sighting);
        let commands = device.note(sighting);
        let last = commands.len().saturating_sub(1);
        for (number, command) in commands.into_iter().enumerate() {
            let work = if number == last {
                format!("store that {result}")
            } else {
                format!("end the verification of {}", self.device)
            };
            planner.step(MachineId::Node(index), work, Job::Run(command, Input::Empty), 1);
        }
    }
}
