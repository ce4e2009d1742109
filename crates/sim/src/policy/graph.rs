//! Actions and their dependencies: which are required, which are possible, and in which order.

use super::cluster::{NoQuorum, NodeIx, RscIx, RscKind, SimRole, WorkingSet};

/// The task of an action. For groups and clones, a task that ends in `ed` marks the end of the one before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum ActionTask {
    Probe,
    Start,
    Started,
    Stop,
    Stopped,
    Promote,
    Promoted,
    Demote,
    Demoted,
    Monitor,
    Cancel,
    Fence,
    Shutdown,
}

impl ActionTask {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Probe | Self::Monitor => "monitor",
            Self::Start => "start",
            Self::Started => "running",
            Self::Stop => "stop",
            Self::Stopped => "stopped",
            Self::Promote => "promote",
            Self::Promoted => "promoted",
            Self::Demote => "demote",
            Self::Demoted => "demoted",
            Self::Cancel => "cancel",
            Self::Fence => "stonith",
            Self::Shutdown => "do_shutdown",
        }
    }

    /// The task of the members behind this task of a group or clone.
    pub(super) const fn member_task(self) -> Self {
        match self {
            Self::Started => Self::Start,
            Self::Stopped => Self::Stop,
            Self::Promoted => Self::Promote,
            Self::Demoted => Self::Demote,
            other => other,
        }
    }

    /// The task that marks the end of this one for a group or clone.
    pub(super) const fn end_task(self) -> Self {
        match self {
            Self::Start => Self::Started,
            Self::Stop => Self::Stopped,
            Self::Promote => Self::Promoted,
            Self::Demote => Self::Demoted,
            other => other,
        }
    }

    pub(super) const fn inverse(self) -> Self {
        match self {
            Self::Start => Self::Stop,
            Self::Stop => Self::Start,
            Self::Promote => Self::Demote,
            Self::Demote => Self::Promote,
            other => other,
        }
    }
}

#[derive(Debug, Clone)]
pub(super) struct Action {
    pub(super) rsc: Option<RscIx>,
    pub(super) node: Option<NodeIx>,
    pub(super) task: ActionTask,
    pub(super) interval_ms: u64,
    /// Whether the transition does not require this action.
    pub(super) optional: bool,
    pub(super) runnable: bool,
    /// Nothing is executed: it is a mark, or implied by fencing.
    pub(super) pseudo: bool,
    pub(super) reason: Option<String>,
}

/// The effect of an action on a later one.
#[derive(Debug, Clone, Copy, Default)]
#[expect(clippy::struct_excessive_bools, reason = "the ways in which two actions depend are independent of each other")]
pub(super) struct OrderFlags {
    /// If the first is required, so is the second.
    pub(super) implies_then: bool,
    /// If the second is required, so is the first.
    pub(super) implies_first: bool,
    /// Like `implies_first`, but only if the resource of the second is promoted.
    pub(super) promoted_implies_first: bool,
    /// The second is possible only if the first is.
    pub(super) runnable_left: bool,
    /// Stop and start of one resource.
    pub(super) restart: bool,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Edge {
    pub(super) first: usize,
    pub(super) then: usize,
    pub(super) flags: OrderFlags,
}

#[derive(Default)]
pub(super) struct Graph {
    pub(super) actions: Vec<Action>,
    pub(super) edges: Vec<Edge>,
    /// The positions of the actions of each resource.
    of_resource: Vec<Vec<usize>>,
}

impl Graph {
    pub(super) fn add(&mut self, action: Action) -> usize {
        let at = self.actions.len();
        if let Some(rsc) = action.rsc {
            self.of_resource.resize_with(self.of_resource.len().max(rsc + 1), Vec::new);
            self.of_resource[rsc].push(at);
        }
        self.actions.push(action);
        at
    }

    fn of_task(&self, rsc: RscIx, task: ActionTask) -> impl Iterator<Item = usize> {
        let all = self.of_resource.get(rsc).map_or(&[][..], Vec::as_slice);
        all.iter().copied().filter(move |at| self.actions[*at].task == task)
    }

    /// The actions of a resource of this kind, on one node or on any.
    pub(super) fn find_all(&self, rsc: RscIx, task: ActionTask, node: Option<NodeIx>) -> Vec<usize> {
        self.of_task(rsc, task).filter(|at| node.is_none() || self.actions[*at].node == node).collect()
    }

    pub(super) fn find_first(&self, rsc: RscIx, task: ActionTask, node: Option<NodeIx>) -> Option<usize> {
        self.find_all(rsc, task, node).first().copied()
    }

    pub(super) fn order(&mut self, first: usize, then: usize, flags: OrderFlags) {
        if first != then {
            self.edges.push(Edge { first, then, flags });
        }
    }

    /// The action, created if it is missing. Once it is required, it stays required.
    pub(super) fn action(
        &mut self,
        cluster: &mut WorkingSet,
        rsc: RscIx,
        task: ActionTask,
        node: Option<NodeIx>,
        optional: bool,
    ) -> usize {
        let known = self.of_task(rsc, task).find(|at| self.actions[*at].node == node);
        let at = known.unwrap_or_else(|| {
            self.add(Action {
                rsc: Some(rsc),
                node,
                task,
                interval_ms: 0,
                optional: true,
                runnable: true,
                pseudo: false,
                reason: None,
            })
        });
        if !optional {
            self.actions[at].optional = false;
        }
        self.update_runnable(cluster, at);
        at
    }

    /// Marks an action as unrunnable if its node, its resource or the quorum prevents it.
    fn update_runnable(&mut self, cluster: &mut WorkingSet, at: usize) {
        let action = &mut self.actions[at];
        let Some(rsc) = action.rsc else { return };
        let resource = &cluster.rscs[rsc];
        let Some(node) = action.node else {
            action.runnable = false;
            return;
        };
        if !resource.managed && action.interval_ms == 0 && action.task != ActionTask::Probe {
            return;
        }
        let status = &cluster.nodes[node];
        if !status.online && !status.maintenance {
            action.runnable = false;
            action.reason = Some("node availability".to_owned());
            if resource.managed && action.task == ActionTask::Stop && !status.unclean {
                let why = format!("{} is thought to be active there", resource.id);
                cluster.nodes[node].unclean = true;
                cluster.nodes[node].fence = Some(why);
            }
            return;
        }
        if status.pending {
            action.runnable = false;
            action.reason = Some("node availability".to_owned());
            return;
        }
        let options = &cluster.options;
        if matches!(action.task, ActionTask::Start | ActionTask::Promote) && !options.quorum {
            let blocked = match options.no_quorum {
                NoQuorum::Stop => Some("no quorum"),
                NoQuorum::Freeze if resource.running.is_empty() || resource.next > resource.role => {
                    Some("quorum freeze")
                }
                NoQuorum::Freeze | NoQuorum::Ignore => None,
            };
            if let Some(why) = blocked {
                action.runnable = false;
                action.reason = Some(why.to_owned());
            }
        }
    }

    /// Adds a mark of a group or clone, or the fencing of a node.
    pub(super) fn mark(&mut self, rsc: Option<RscIx>, task: ActionTask, node: Option<NodeIx>) -> usize {
        self.add(Action {
            rsc,
            node,
            task,
            interval_ms: 0,
            optional: true,
            runnable: true,
            pseudo: rsc.is_some(),
            reason: None,
        })
    }

    /// Whether an action is optional, and whether it is possible; for the mark of a group or clone, from its members.
    pub(super) fn flags(&self, cluster: &WorkingSet, at: usize) -> (bool, bool) {
        let action = &self.actions[at];
        let (mut optional, mut runnable) = (action.optional, action.runnable);
        let Some(rsc) = action.rsc else { return (optional, runnable) };
        let task = action.task.member_task();
        match cluster.rscs[rsc].kind {
            RscKind::Primitive => {}
            RscKind::Group => {
                for member in &cluster.rscs[rsc].children {
                    match self.find_first(*member, task, None) {
                        Some(part) => {
                            optional &= self.actions[part].optional;
                            runnable &= self.actions[part].runnable;
                        }
                        None => runnable &= matches!(task, ActionTask::Stop | ActionTask::Demote),
                    }
                }
            }
            RscKind::Clone => {
                let mut any = false;
                for instance in &cluster.rscs[rsc].children {
                    let resource = &cluster.rscs[*instance];
                    let node = resource
                        .running
                        .first()
                        .copied()
                        .filter(|_| matches!(task, ActionTask::Stop | ActionTask::Demote));
                    let node = node.or(resource.assigned);
                    if let Some(part) = self.find_first(*instance, task, node) {
                        optional &= self.actions[part].optional;
                        any |= self.actions[part].runnable;
                    }
                }
                runnable &= any;
            }
        }
        (optional, runnable)
    }

    /// Applies all dependencies until nothing changes any more.
    pub(super) fn propagate(&mut self, cluster: &WorkingSet) {
        // Each round only removes flags.
        for _ in 0..=2 * self.actions.len() {
            let mut changed = false;
            for at in 0..self.edges.len() {
                changed |= self.apply(cluster, at);
            }
            if !changed {
                return;
            }
        }
    }

    fn describe(&self, cluster: &WorkingSet, at: usize) -> String {
        let action = &self.actions[at];
        let id = action.rsc.map_or("", |rsc| cluster.rscs[rsc].id.as_str());
        format!("{id} {}", action.task.name())
    }

    fn require(&mut self, at: usize, why: String) -> bool {
        let action = &mut self.actions[at];
        let changed = action.optional;
        action.optional = false;
        if changed && action.reason.is_none() {
            action.reason = Some(why);
        }
        changed
    }

    fn forbid(&mut self, at: usize, why: String) -> bool {
        let action = &mut self.actions[at];
        let changed = action.runnable;
        action.runnable = false;
        if changed {
            action.reason = Some(why);
        }
        changed
    }

    fn apply(&mut self, cluster: &WorkingSet, edge: usize) -> bool {
        let Edge { first, then, flags } = self.edges[edge];
        let (first_optional, first_runnable) = self.flags(cluster, first);
        let (then_optional, then_runnable) = self.flags(cluster, then);
        let mut changed = false;
        if flags.implies_first && !then_optional && first_optional {
            changed |= self.require(first, format!("required {}", self.describe(cluster, then)));
        }
        if flags.promoted_implies_first && !then_optional && first_optional {
            let promoted = self.actions[then].rsc.is_some_and(|rsc| cluster.rscs[rsc].role == SimRole::Promoted);
            if promoted {
                changed |= self.require(first, format!("required {}", self.describe(cluster, then)));
            }
        }
        if flags.promoted_implies_first && !first_optional && !first_runnable && then_runnable {
            changed |= self.forbid(then, format!("unrunnable {}", self.describe(cluster, first)));
        }
        if flags.runnable_left && !first_runnable && then_runnable {
            changed |= self.forbid(then, format!("unrunnable {}", self.describe(cluster, first)));
        }
        if flags.implies_then && !first_optional && then_optional {
            changed |= self.require(then, format!("required {}", self.describe(cluster, first)));
        }
        if flags.restart {
            changed |= self.apply_restart(cluster, first, then);
        }
        changed
    }

    /// A resource whose start is required must be stopped first, also if it cannot be started. One that cannot be
    /// stopped is not started elsewhere.
    fn apply_restart(&mut self, cluster: &WorkingSet, first: usize, then: usize) -> bool {
        let (first_optional, first_runnable) = self.flags(cluster, first);
        let (then_optional, then_runnable) = self.flags(cluster, then);
        let managed = self.actions[then].rsc.is_some_and(|rsc| cluster.rscs[rsc].managed);
        let mut changed = false;
        let wanted = !then_optional || (!then_runnable && managed);
        if wanted && first_optional && (first_runnable || !then_optional) {
            let why = if then_optional { "stop" } else { "restart" };
            let why = self.actions[then].reason.clone().unwrap_or_else(|| why.to_owned());
            changed |= self.require(first, why);
        }
        let (first_optional, _) = self.flags(cluster, first);
        if !first_optional && !first_runnable && then_runnable {
            changed |= self.forbid(then, format!("unrunnable {}", self.describe(cluster, first)));
        }
        changed
    }
}
