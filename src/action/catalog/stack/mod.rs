//! Stopping and starting Pacemaker and Corosync.
//!
//! These plans need no journal: each is made from what the nodes have on their disks, and leaves out what is done. So any
//! workstation can repeat one that was interrupted.

mod copies;
mod start;
mod stop;
mod survive;

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::{
    ActionPlan, ActionStep, Expect, Guard, Intent, PlanDraft, PreviewRequest, Refusal, RemarkLevel, StepNode, Undo,
};
use crate::action::command::native;
use crate::action::intent::{StackTask, list};
use crate::action::situation::Situation;
use crate::action::stack_state::StackState;
use crate::model::stored::{STOP_MARK, StoredCib, StoredState};
use crate::model::{NodeName, View};
use crate::wire::Argv;

/// The timeout of `systemctl`. Pacemaker gives up a shutdown after 20 minutes, and SBD can delay a start.
const UNIT_LIMIT: Duration = Duration::from_mins(21);

/// The timeout of other commands, on a node that has just booted.
const COMMAND_LIMIT: Duration = Duration::from_mins(3);

/// The longest wait for the services.
const SERVICES_LIMIT: Duration = Duration::from_mins(20);

const UNFINISHED: &str = "the cluster stays as it is: run `cluster stop` or `cluster start` to continue";

/// The members of the cluster, as far as they can be read.
struct Members<'a> {
    names: BTreeSet<&'a NodeName>,
    connected: BTreeMap<&'a NodeName, ConnectedMember<'a>>,
}

#[derive(Clone, Copy)]
struct ConnectedMember<'a> {
    view: &'a View,
    stored: &'a StoredState,
}

#[derive(Clone, Copy)]
enum Daemon {
    Pacemaker,
    Corosync,
}

impl<'a> Members<'a> {
    fn read(draft: &PlanDraft<'a>) -> Result<Self, Refusal> {
        let situation = draft.situation;
        let refusal = |message: String, fix: &str| Refusal::because(draft.intent.title(), message, fix);
        let is_remote = |node: &NodeName| situation.member(node).is_some() && !situation.is_member(node);
        let mut connected = BTreeMap::new();
        for (node, view) in situation.cluster.connected().filter(|(node, _)| !is_remote(node)) {
            let stored = match situation.cluster.stored(node).map(|report| &report.state) {
                Some(Ok(stored)) => stored,
                Some(Err(why)) => {
                    let fix = "connect as root, or with --sudo and a rule for all commands";
                    return Err(refusal(format!("cannot read the disks of {node}: {why}"), fix));
                }
                None => return Err(refusal(format!("the disks of {node} are not read yet"), "wait until it reports")),
            };
            connected.insert(node, ConnectedMember { view, stored });
        }
        if connected.is_empty() {
            return Err(refusal("no node is connected".to_owned(), "power the nodes on"));
        }
        let mut members = Self { names: connected.keys().copied().collect(), connected };
        if let Some(cib) = members.cib().filter(|cib| !cib.members.is_empty()) {
            members.names = cib.members.iter().collect();
            members.connected.retain(|node, _| cib.members.contains(*node));
        }
        Ok(members)
    }

    /// The newest CIB: all nodes get it when they join.
    fn cib(&self) -> Option<&'a StoredCib> {
        self.connected.values().filter_map(|member| member.stored.cib.as_ref()).max_by_key(|cib| cib.version)
    }

    /// The nodes on which a daemon is known to run.
    fn running(&self, daemon: Daemon) -> Vec<&'a NodeName> {
        self.connected.iter().filter(|(_, member)| member.runs(daemon) == Some(true)).map(|(node, _)| *node).collect()
    }

    /// A node that the operator has named; `None`: it is refused.
    fn named(&self, draft: &mut PlanDraft<'_>, node: &NodeName) -> Option<ConnectedMember<'a>> {
        if !self.names.contains(node) {
            draft.refuse(
                format!("no such node: {node}"),
                format!("choose one of: {}", list(&Vec::from_iter(&self.names))),
            );
        } else if !self.connected.contains_key(node) {
            draft.refuse(format!("{node} is not connected"), "power it on, or add it with --node");
        }
        self.connected.get(node).copied()
    }
}

impl ConnectedMember<'_> {
    fn runs(self, daemon: Daemon) -> Option<bool> {
        match daemon {
            Daemon::Pacemaker => self.view.runs_pacemaker(),
            Daemon::Corosync => self.view.runs_corosync(),
        }
    }
}

pub(super) fn plan(mut draft: PlanDraft<'_>, task: &StackTask) -> Result<ActionPlan, Refusal> {
    let members = Members::read(&draft)?;
    draft.request =
        PreviewRequest::None("no preview from the scheduler: the plan follows the disks of the nodes".to_owned());
    let undo = match task {
        StackTask::StopAll => stop::all(&mut draft, &members),
        StackTask::Stop(node) => stop::one(&mut draft, &members, node),
        StackTask::Start(nodes) => start::plan(&mut draft, &members, nodes),
        StackTask::Survive(node) => survive::plan(&mut draft, &members, node),
    };
    draft.finish(undo)
}

/// What the operator can do after a plan has succeeded.
pub(in crate::action) fn closing_notes(plan: &ActionPlan, situation: Situation<'_>) -> Vec<String> {
    let states =
        || plan.expected.iter().filter_map(|expect| if let Expect::Stack(state) = expect { Some(state) } else { None });
    match &plan.intent {
        Intent::Stack(StackTask::StopAll | StackTask::Stop(_)) => {
            let equal =
                states().filter(|state| matches!(state, StackState::CopiesEqual(_))).map(StackState::description);
            let stopped =
                states().filter_map(|state| if let StackState::Corosync(node, _) = state { Some(node) } else { None });
            equal.chain([format!("safe to power off: {}", list(&stopped.collect::<Vec<_>>()))]).collect()
        }
        Intent::Stack(StackTask::Survive(node)) => survive::next_steps(node, situation),
        _ => Vec::new(),
    }
}

fn undo_by(task: StackTask) -> Undo {
    Undo::By(Intent::Stack(task))
}

impl PlanDraft<'_> {
    fn is_refused(&self) -> bool {
        self.remarks.iter().any(|remark| remark.level == RemarkLevel::Refuse)
    }

    /// Adds a step that does no harm if its effect exists. `node`: where it runs; `None`: on any node with Pacemaker.
    fn ensure(&mut self, node: Option<&NodeName>, description: impl Into<String>, argv: Argv, effect: Expect) {
        let at = node.cloned().map_or(StepNode::Asked, StepNode::Node);
        let deadline = if argv.program() == "systemctl" { UNIT_LIMIT } else { COMMAND_LIMIT };
        self.steps.push(ActionStep {
            at,
            deadline,
            ..ActionStep::new(description, argv, Guard::Holds(Vec::new()), vec![effect])
        });
    }

    /// Lets the steps from this one on run only while a state holds.
    fn guard_from(&mut self, first: usize, state: &Expect) {
        for step in self.steps.iter_mut().skip(first) {
            if let Guard::Holds(states) = &mut step.guard {
                states.push(state.clone());
            }
        }
    }

    /// Adds to what the last step waits for.
    fn wait_for(&mut self, description: &str, states: impl IntoIterator<Item = Expect>) {
        let earlier = self.steps.last_mut().and_then(|step| step.wait.take()).into_iter().flat_map(|wait| wait.until);
        self.wait(description, earlier.chain(states).collect(), UNFINISHED);
    }

    fn wait_for_services(&mut self, state: StackState) {
        self.wait_for(&format!("until {}", state.description()), [Expect::Stack(state)]);
        if let Some(wait) = self.steps.last_mut().and_then(|step| step.wait.as_mut()) {
            wait.at_most = SERVICES_LIMIT;
        }
    }

    /// Starts or stops a daemon.
    fn switch(&mut self, daemon: Daemon, node: &NodeName, member: ConnectedMember<'_>, on: bool) {
        let verb = if on { "start" } else { "stop" };
        let (name, units, effect): (_, &[&str], _) = match daemon {
            Daemon::Pacemaker => ("Pacemaker", &["pacemaker"], StackState::Pacemaker(node.clone(), on)),
            Daemon::Corosync if member.stored.has_qdevice => {
                ("Corosync", &["corosync", "corosync-qdevice"], StackState::Corosync(node.clone(), on))
            }
            Daemon::Corosync => ("Corosync", &["corosync"], StackState::Corosync(node.clone(), on)),
        };
        let (argv, effect) = (Argv::new("systemctl").arg(verb).args(units.iter().copied()), Expect::Stack(effect));
        self.ensure(Some(node), format!("{verb} {name} on {node}"), argv, effect);
    }

    /// The same, unless the daemon is known to be in that state.
    fn switch_if_due(&mut self, daemon: Daemon, node: &NodeName, member: ConnectedMember<'_>, on: bool) {
        if member.runs(daemon) != Some(on) {
            self.switch(daemon, node, member, on);
        }
    }

    /// Undoes what a stop has set, and waits for the services.
    fn release_services(&mut self, cib: Option<&StoredCib>) {
        if cib.is_some_and(|cib| cib.has_stop_mark) {
            let release = native::cluster_switch("stop-all-resources", false);
            self.ensure(None, "let the services start", release, Expect::Stack(StackState::StopsAll(false)));
            self.ensure(
                None,
                "remove the mark of the stop",
                native::cluster_switch(STOP_MARK, false),
                Expect::Stack(StackState::Marked(false)),
            );
        } else if cib.is_some_and(|cib| cib.stops_all) {
            let message = "the services stay down: stop-all-resources=true is not from hatui";
            return self.remark(RemarkLevel::Warn, message, "afterwards: crm_attribute -n stop-all-resources -D");
        }
        self.wait_for_services(StackState::ServicesRun);
        self.expected.push(Expect::Stack(StackState::ServicesRun));
    }
}
