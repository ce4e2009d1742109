//! The steps that all plans for the stack are made of.

use core::time::Duration;

use super::super::{ActionStep, Guard, StepNode};
use super::{ConnectedMember, Daemon, Expect, PlanDraft, RemarkLevel, StackState, cancel_result};
use crate::action::full_stop::StopStep;
use crate::action::stack_state::SERVICES_LIMIT;
use crate::model::NodeName;
use crate::wire::Argv;

/// The timeout of `systemctl` and of a fencing. Pacemaker gives up a shutdown after 20 minutes, and SBD can delay a start.
const UNIT_LIMIT: Duration = Duration::from_mins(21);

/// The timeout of other commands, on a node that has just booted.
const COMMAND_LIMIT: Duration = Duration::from_mins(3);

impl PlanDraft<'_> {
    pub(super) fn is_refused(&self) -> bool {
        self.remarks.iter().any(|remark| remark.level == RemarkLevel::Refuse)
    }

    /// Adds a step that does no harm if its effect exists. `node`: where it runs; `None`: on any node with Pacemaker.
    pub(super) fn ensure(
        &mut self,
        node: Option<&NodeName>,
        description: impl Into<String>,
        argv: Argv,
        effect: Expect,
    ) {
        let at = node.cloned().map_or(StepNode::Asked, StepNode::Node);
        let deadline =
            if ["systemctl", "stonith_admin"].contains(&argv.program()) { UNIT_LIMIT } else { COMMAND_LIMIT };
        self.steps.push(ActionStep {
            at,
            deadline,
            ..ActionStep::new(description, argv, Guard::Holds(Vec::new()), vec![effect])
        });
    }

    /// Notes that the description of the last step names this node.
    pub(in crate::action::catalog) fn name_node(&mut self, node: &NodeName) {
        if let Some(step) = self.steps.last_mut() {
            step.named_node = Some(node.clone());
        }
    }

    /// Adds a step whose description ends with its node.
    pub(super) fn ensure_on(&mut self, node: &NodeName, work: &str, argv: Argv, effect: Expect) {
        self.ensure(Some(node), format!("{work} on {node}"), argv, effect);
        self.name_node(node);
    }

    /// Lets the steps from this one on run only while a state holds.
    pub(super) fn guard_from(&mut self, first: usize, state: &Expect) {
        for step in self.steps.iter_mut().skip(first) {
            if let Guard::Holds(states) = &mut step.guard {
                states.push(state.clone());
            }
        }
    }

    /// Adds to what the last step waits for.
    pub(super) fn wait_for(&mut self, description: &str, states: impl IntoIterator<Item = Expect>) {
        let earlier = self.steps.last_mut().and_then(|step| step.wait.take()).into_iter().flat_map(|wait| wait.until);
        self.wait(description, earlier.chain(states).collect(), cancel_result(&self.intent).unwrap_or_default());
    }

    /// Lets some time pass after the last step, for something that no node reports.
    pub(super) fn pause(&mut self, description: &str, duration: Duration) {
        self.wait_for(description, []);
        if let Some(wait) = self.steps.last_mut().and_then(|step| step.wait.as_mut()) {
            wait.at_least = duration;
        }
    }

    pub(super) fn wait_long_for(&mut self, state: StackState) {
        self.wait_for(&format!("until {}", state.description()), [Expect::Stack(state)]);
        if let Some(wait) = self.steps.last_mut().and_then(|step| step.wait.as_mut()) {
            wait.at_most = SERVICES_LIMIT;
        }
    }

    /// Starts or stops a daemon.
    pub(super) fn switch(&mut self, daemon: Daemon, node: &NodeName, member: ConnectedMember<'_>, on: bool) {
        let verb = if on { "start" } else { "stop" };
        let has_qdevice = daemon == Daemon::Corosync && member.stored.votes.qdevice.is_some();
        let argv = if on { daemon.start() } else { daemon.stop() }.args(has_qdevice.then_some("corosync-qdevice"));
        let effect = match daemon {
            Daemon::Pacemaker => StackState::Pacemaker(node.clone(), on),
            Daemon::Corosync => StackState::Corosync(node.clone(), on),
        };
        self.ensure_on(node, &format!("{verb} {}", daemon.name()), argv, Expect::Stack(effect));
    }

    /// Starts or stops a daemon, unless it is known to be in that state.
    pub(super) fn switch_if_due(&mut self, daemon: Daemon, node: &NodeName, member: ConnectedMember<'_>, on: bool) {
        if member.runs(daemon) != Some(on) {
            self.switch(daemon, node, member, on);
        }
    }

    /// Adds a step whose effect only its exit code shows.
    pub(super) fn run_on(&mut self, node: &NodeName, description: impl Into<String>, argv: Argv) {
        self.ensure(Some(node), description, argv, Expect::Stack(StackState::Unobserved));
    }

    /// The same for a description that names the node.
    pub(super) fn run_on_named(&mut self, node: &NodeName, description: String, argv: Argv) {
        self.run_on(node, description, argv);
        self.name_node(node);
    }

    pub(super) fn add_stop_step(&mut self, step: StopStep) {
        let effect = match step {
            StopStep::Mark => StackState::Marked(true),
            StopStep::StopServices => StackState::StopsAll(true),
            StopStep::EndProvisioningStop => StackState::Unobserved,
            StopStep::ReleaseServices => StackState::StopsAll(false),
            StopStep::Unmark => StackState::Marked(false),
        };
        self.ensure(None, step.description(), step.argv(), Expect::Stack(effect));
    }
}
