//! The controller: runs the actions of the scheduler, and processes their results.

use core::time::Duration;

use super::refusals::{NOT_CONFIGURED, refusal};
use super::status::{AgentTask, FinishedOperation, INFINITY, Instance, Ix, Join, SimRole};
use super::xml::Element;
use crate::answers::cib;
use crate::drbd::agent::AgentResult;
use crate::policy;
use crate::wire::Stamp;
use crate::world::{ActionProgress, ExecutorOperation, SimEvent, World};

/// Pacemaker's timeout of an operation that names none.
const DEFAULT_TIMEOUT: Duration = Duration::from_secs(20);

fn task(word: &str) -> AgentTask {
    match word {
        "stop" => AgentTask::Stop,
        "promote" => AgentTask::Promote,
        "demote" => AgentTask::Demote,
        _ => AgentTask::Start,
    }
}

impl World {
    /// Lets the DC of a partition compute a transition, and start its first actions.
    pub(crate) fn start_transition(&mut self, id: u64) {
        let Some(partition) = self.partitions.get(&id) else { return };
        let Some(dc) = partition.dc else { return };
        let joining = |node: &Ix| !partition.status.is_member(*node) && self.machines[*node].pacemaker;
        if !self.machines[dc].runs_corosync()
            || self.machines[dc].partition != Some(id)
            || partition.members.iter().any(joining)
        {
            return;
        }
        for node in partition.members.clone() {
            self.inspect_copies(node);
        }
        self.fence_unclean_nodes(id);
        if let Some(partition) = self.partitions.get_mut(&id) {
            partition.plan = None;
        }
        self.proceed(id);
    }

    /// The transition for a partition. Outside of the simulated subset nothing changes.
    fn steps(&self, id: u64) -> Vec<policy::TransitionStep> {
        policy::steps(&cib::document(self, &self.partitions[&id]), self.now.secs()).unwrap_or_default()
    }

    /// Starts the next actions of a transition. Running ones end before a new transition is computed.
    pub(crate) fn proceed(&mut self, id: u64) {
        let Some(partition) = self.partitions.get(&id).filter(|partition| partition.dc.is_some()) else { return };
        let plan = if let Some(plan) = &partition.plan {
            plan.clone()
        } else {
            let mut members = partition.members.iter().filter_map(|node| partition.status.nodes.get(node));
            if members.any(|state| state.join == Join::Member && state.busy()) {
                return;
            }
            self.save_input(id);
            self.steps(id).into_iter().map(|step| (step, ActionProgress::Waiting)).collect()
        };
        let is_done = |at: &usize| plan.get(*at).is_some_and(|(_, progress)| *progress == ActionProgress::Over);
        let ready = |(step, progress): &&(policy::TransitionStep, ActionProgress)| {
            *progress == ActionProgress::Waiting && !step.fenced && step.after.iter().all(is_done)
        };
        let next: Vec<policy::TransitionStep> = plan.iter().filter(ready).map(|(step, _)| step.clone()).collect();
        let idle = plan.iter().all(|(step, progress)| *progress == ActionProgress::Over || step.fenced);
        let ended = idle && plan.iter().any(|(_, progress)| *progress == ActionProgress::Over);
        if let Some(partition) = self.partitions.get_mut(&id) {
            partition.plan = Some(plan);
        }
        for step in next {
            self.begin_step(id, &step);
        }
        if ended {
            self.soon(30, SimEvent::Schedule(id));
        } else if idle {
            self.remove_shut_down_nodes(id);
        }
    }

    /// A primitive with its top-level resource, by the newest configuration that has it.
    pub(crate) fn configured(&self, rsc: &str) -> Option<(&Element, &Element)> {
        let newest = self.partitions.values().max_by_key(|partition| (partition.admin_epoch, partition.epoch));
        let edited = newest.and_then(|partition| partition.configuration.primitive(rsc));
        edited.or_else(|| self.scenario.configuration.primitive(rsc))
    }

    /// Why the agent refuses an operation with the present configuration.
    fn misconfiguration(&self, rsc: &str, task: AgentTask) -> Option<String> {
        self.configured(rsc).and_then(|(top, primitive)| refusal(top, primitive, task))
    }

    /// The digest of the parameters that a node has for a primitive.
    fn digest_on(&self, node: Ix, rsc: &str) -> Option<String> {
        let partition = self.partitions.get(&self.machines[node].partition?)?;
        partition.configuration.primitive(rsc).map(|(_, primitive)| primitive.parameter_digest())
    }

    /// The duration of one run of an operation.
    fn operation_duration(&mut self, rsc: &str, task: AgentTask) -> Duration {
        let primitive = self.configured(rsc);
        let agent = primitive.and_then(|(_, primitive)| self.scenario.takes_ms.get(&primitive.agent()));
        let milliseconds = agent.map_or(60, |agent| agent.get(task.name()).copied().unwrap_or(0));
        self.rng.about(milliseconds)
    }

    fn begin_step(&mut self, id: u64, step: &policy::TransitionStep) {
        self.set_progress(id, &step.rsc, &step.node, step.task, ActionProgress::Running);
        let Some(node) = self.find(&step.node) else { return };
        let (rsc, task, began) = (step.rsc.clone(), task(step.task), self.now);
        let duration = self.operation_duration(&rsc, task) + Duration::from_millis(6);
        let machine = &mut self.machines[node];
        if !machine.runs_corosync() || !machine.pacemaker {
            return;
        }
        let instance = machine.lrm.entry(rsc.clone()).or_default();
        (instance.pending, instance.pending_since) = (Some(task), began);
        let boot = machine.boot;
        let request =
            format!("notice: Requesting local execution of {} operation for {rsc} on {}", step.task, step.node);
        self.write_line(node, "pacemaker-controld", request);
        self.publish(node, &rsc);
        if task == AgentTask::Start && self.misconfiguration(&rsc, task).is_none() {
            self.begin_drbd_start(node, &rsc);
        }
        self.after(duration, SimEvent::Finished(node, ExecutorOperation { rsc, task, began, boot }));
    }

    fn set_progress(&mut self, id: u64, rsc: &str, node: &str, task: &str, progress: ActionProgress) {
        let plan = self.partitions.get_mut(&id).and_then(|partition| partition.plan.as_mut());
        let same = |step: &policy::TransitionStep| step.rsc == rsc && step.node == node && step.task == task;
        for (_, state) in plan.into_iter().flatten().filter(|(step, _)| same(step)) {
            *state = progress;
        }
    }

    /// An operation ended on a node.
    pub(crate) fn finish_operation(&mut self, node: Ix, operation: ExecutorOperation) {
        if self.machines[node].boot != operation.boot {
            return;
        }
        if self.machines[node].frozen {
            self.after(Duration::from_secs(1), SimEvent::Finished(node, operation));
            return;
        }
        let waited = self.now.since(operation.began);
        let result = match self.misconfiguration(&operation.rsc, operation.task) {
            Some(reason) => AgentResult::Failed(reason),
            None if waited < self.hardships.least_duration(&operation.rsc, operation.task) => AgentResult::Retries,
            None => self.run_storage_agent(node, &operation.rsc, operation.task, waited),
        };
        let refused = match result {
            AgentResult::Done => {
                let refused = self.device_start_error(&operation.rsc, operation.task);
                let missing = self.missing_program(node, &operation.rsc).filter(|_| operation.task == AgentTask::Start);
                let is_misconfigured =
                    operation.task == AgentTask::Start && self.misconfigured.contains(&(node, operation.rsc.clone()));
                let refused =
                    refused.or(missing).or_else(|| is_misconfigured.then(|| "invalid configuration".to_owned()));
                let is_stuck =
                    operation.task == AgentTask::Stop && self.unstoppable.contains(&(node, operation.rsc.clone()));
                let refused = refused.or_else(|| is_stuck.then(|| "still running".to_owned()));
                return self.record_operation(node, operation, refused.as_deref());
            }
            AgentResult::Retries if waited < self.timeout(&operation) => {
                return self.after(Duration::from_secs(1), SimEvent::Finished(node, operation));
            }
            AgentResult::Retries => "Resource agent did not complete in time".to_owned(),
            AgentResult::Failed(reason) => reason,
        };
        // What was to follow this operation must not begin.
        if let Some(partition) = self.machines[node].partition.and_then(|id| self.partitions.get_mut(&id)) {
            partition.plan = None;
        }
        self.record_operation(node, operation, Some(&refused));
    }

    fn timeout(&self, operation: &ExecutorOperation) -> Duration {
        let primitive = self.configured(&operation.rsc);
        let seconds = primitive.and_then(|(_, primitive)| primitive.timeout_seconds(operation.task));
        seconds.map_or(DEFAULT_TIMEOUT, Duration::from_secs)
    }

    /// Writes the result of an operation into the history. `refused`: the reason of its failure.
    fn record_operation(&mut self, node: Ix, operation: ExecutorOperation, refused: Option<&str>) {
        let ExecutorOperation { rsc, task, began, .. } = operation;
        let before = self.machines[node].lrm.get(&rsc).map_or(SimRole::Stopped, |instance| instance.role);
        let role = match (task, refused.is_some()) {
            (AgentTask::Start, false) if self.is_promotable(&rsc) => SimRole::Unpromoted,
            (AgentTask::Start, false) | (AgentTask::Monitor, _) => SimRole::Started,
            (AgentTask::Promote, false) => SimRole::Promoted,
            (AgentTask::Demote | AgentTask::Stop, true) => before,
            (AgentTask::Demote, false) | (AgentTask::Promote, true) => SimRole::Unpromoted,
            (AgentTask::Stop, false) | (AgentTask::Start, true) => SimRole::Stopped,
        };
        let monitor_ms = self.operation_duration(&rsc, AgentTask::Monitor).as_millis() as u32;
        let queue_ms = self.rng.below(6).saturating_sub(3) as u32;
        let (now, interval_ms) = (self.now, self.monitor_interval(&rsc, role));
        let exec_ms = now.since(began).as_millis() as u32;
        let digest = self.digest_on(node, &rsc);
        let rc = if self.misconfiguration(&rsc, task).is_some() { NOT_CONFIGURED } else { u8::from(refused.is_some()) };
        let machine = &mut self.machines[node];
        let Some(instance) = machine.lrm.get_mut(&rsc) else { return };
        machine.calls += 1;
        let call = machine.calls;
        let reason = refused.unwrap_or_default().to_owned();
        let done = FinishedOperation { call, task, rc, interval_ms: 0, at: began, exec_ms, queue_ms, reason };
        instance.pending = None;
        if task == AgentTask::Start {
            instance.digest = digest;
        }
        instance.role = role;
        instance.failed = refused.is_some() && role != SimRole::Stopped;
        if refused.is_some() {
            let is_fatal = matches!(task, AgentTask::Start | AgentTask::Stop);
            instance.fail_count = if is_fatal { INFINITY } else { instance.fail_count + 1 };
            instance.last_failure = Some(now);
            instance.failure = Some(done.clone());
        }
        instance.last = Some(done);
        instance.monitor = None;
        if role != SimRole::Stopped && refused.is_none() {
            machine.calls += 2;
            instance.monitor = Some(FinishedOperation::monitor(machine.calls, role, interval_ms, now, monitor_ms));
        }
        if task == AgentTask::Stop {
            machine.broken.remove(&rsc);
        }
        let lifetime = self.hardships.lifetimes.get(&(node, rsc.clone())).filter(|_| task == AgentTask::Start);
        if let Some(lifetime) = lifetime.copied() {
            self.after(lifetime, SimEvent::Crash(node, rsc.clone()));
            // The first monitor has just passed.
            self.after(Duration::from_millis(interval_ms.into()), SimEvent::Monitor(node, rsc.clone()));
        }
        self.update_agent_attributes(node, &rsc);
        self.publish(node, &rsc);
        if let Some(id) = self.machines[node].partition {
            let name = self.name(node).to_owned();
            self.set_progress(id, &rsc, &name, task.name(), ActionProgress::Over);
            let delay = self.rng.about(35) + self.hardships.operation_gap;
            self.after(delay, if refused.is_some() { SimEvent::Schedule(id) } else { SimEvent::Proceed(id) });
        }
    }

    fn is_promotable(&self, rsc: &str) -> bool {
        self.configured(rsc).is_some_and(|(top, _)| top.is_on("promotable"))
    }

    pub(crate) fn monitor_interval(&self, rsc: &str, role: SimRole) -> u32 {
        self.configured(rsc).map_or(0, |(_, primitive)| primitive.monitor_ms(role))
    }

    /// Sets the node attributes of an agent: the promotion score, or the attribute of a ping clone.
    pub(crate) fn update_agent_attributes(&mut self, node: Ix, rsc: &str) {
        let Some((top, member)) = self.configured(rsc) else { return };
        let role = self.machines[node].lrm.get(rsc).map_or(SimRole::Stopped, |instance| instance.role);
        if top.is_on("promotable") {
            let score = match (role, member.pair("drbd_resource")) {
                (SimRole::Stopped, _) => None,
                (_, Some(name))
                    if member.pair("remove_master_score_if_peer_primary") == Some("true")
                        && self.has_primary_peer(node, name) =>
                {
                    None
                }
                (_, Some(name)) => self.drbd_score(node, name),
                (SimRole::Promoted, None) if member.get("type") == Some("pgsqlms") => Some("1001"),
                (_, None) if member.get("type") == Some("pgsqlms") => Some("1000"),
                (SimRole::Promoted, None) => Some("10"),
                (_, None) => Some("5"),
            };
            self.set_attribute(node, &format!("master-{rsc}"), score);
        } else if member.get("type") == Some("ping") {
            self.set_attribute(node, "pingd", (role != SimRole::Stopped).then_some("100"));
        }
    }

    /// A monitor finds that a resource has died.
    pub(crate) fn monitor_fails(&mut self, node: Ix, rsc: &str) {
        let reason = self.scenario.fails_with.get(rsc).cloned().unwrap_or_default();
        let exec_ms = self.rng.about(45).as_millis() as u32;
        let now = self.now;
        let is_unexpected = self.has_unexpected_role(node, rsc);
        let machine = &mut self.machines[node];
        if !machine.broken.remove(rsc) && !is_unexpected {
            return;
        }
        let Some(instance) = machine.lrm.get_mut(rsc) else { return };
        if instance.role == SimRole::Stopped || instance.pending.is_some() {
            return;
        }
        machine.calls += 2;
        let interval_ms = instance.monitor.as_ref().map_or(10_000, |monitor| monitor.interval_ms);
        let (call, rc) = (machine.calls, if reason.is_empty() && !is_unexpected { 7 } else { 1 });
        let failed = FinishedOperation {
            call,
            task: AgentTask::Monitor,
            rc,
            interval_ms,
            at: now,
            exec_ms,
            queue_ms: 0,
            reason,
        };
        instance.failed = true;
        instance.fail_count += 1;
        instance.last_failure = Some(now);
        instance.monitor = Some(failed.clone());
        instance.failure = Some(failed);
        self.publish(node, rsc);
        if let Some(id) = self.machines[node].partition {
            self.soon(60, SimEvent::Schedule(id));
        }
    }

    /// Places and starts everything without a transition: the cluster has been up for hours.
    pub(crate) fn start_everything(&mut self) {
        let began = Stamp::from_secs(self.now.secs().saturating_sub(86_400));
        let Some(id) = self.machines.first().and_then(|machine| machine.partition) else { return };
        if let Some(partition) = self.partitions.get_mut(&id) {
            partition.dc = Some(self.machines.len() - 1);
        }
        for node in 0..self.machines.len() {
            self.join_dc(node);
        }
        // Several rounds: a promotion needs the scores of running instances.
        for _ in 0..6 {
            let steps = self.steps(id);
            if steps.is_empty() {
                break;
            }
            for step in steps {
                let Some(node) = self.find(&step.node) else { continue };
                let role = match task(step.task) {
                    AgentTask::Promote => SimRole::Promoted,
                    _ if self.is_promotable(&step.rsc) => SimRole::Unpromoted,
                    _ => SimRole::Started,
                };
                self.place(node, &step.rsc, role, began);
            }
        }
        if let Some(partition) = self.partitions.get_mut(&id) {
            partition.updates = 114;
        }
    }

    fn place(&mut self, node: Ix, rsc: &str, role: SimRole, began: Stamp) {
        let task = if role == SimRole::Promoted { AgentTask::Promote } else { AgentTask::Start };
        if role == SimRole::Promoted {
            self.run_storage_agent(node, rsc, AgentTask::Start, Duration::ZERO);
        }
        self.run_storage_agent(node, rsc, task, Duration::ZERO);
        let interval_ms = self.monitor_interval(rsc, role);
        let exec_ms = self.operation_duration(rsc, task).as_millis() as u32;
        let monitor_ms = self.operation_duration(rsc, AgentTask::Monitor).as_millis() as u32;
        let digest = self.digest_on(node, rsc);
        let machine = &mut self.machines[node];
        let at = began + Duration::from_millis(u64::from(machine.calls) * 90);
        let last =
            Some(FinishedOperation { call: machine.calls + 3, task, at, exec_ms, ..FinishedOperation::default() });
        machine.calls += 5;
        let monitor = Some(FinishedOperation::monitor(machine.calls, role, interval_ms, at, monitor_ms));
        machine.lrm.insert(rsc.to_owned(), Instance { role, last, monitor, digest, ..Instance::default() });
        self.update_agent_attributes(node, rsc);
        self.publish(node, rsc);
    }
}
