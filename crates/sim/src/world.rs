//! The simulated world: machines, network, partitions, and the queue of events.
//!
//! The real state of a machine and its state in the CIB of a partition are separate: after a split or a loss they
//! differ.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::corosync::votes::RingVotes;
use super::drbd::replication::SimDrbd;
use super::fence_agent::FenceCall;
use super::pacemaker::cib_files::CibFile;
use super::pacemaker::status::{AgentTask, CibStatus, FenceAttempt, Instance, Ix};
use super::pacemaker::xml::Element;
use super::platform::FencePlatform;
use super::policy::TransitionStep;
use super::rng::Rng;
use super::scenario::Scenario;
use super::truth::FencingTruth;
use super::watcher::SimRun;
use crate::wire::{Output, RunId, Stamp};

/// A planned event.
#[derive(Debug, Clone)]
pub(super) enum SimEvent {
    /// knet detects changed links.
    Knet,
    /// Totem forms a new membership.
    Membership,
    /// qnetd decides which ring gets its vote.
    DeviceVote,
    Elect(u64),
    Joined(Ix),
    /// A DC has collected the history of its members.
    Collected(u64),
    /// After a change, the DC of a partition computes a new transition.
    Schedule(u64),
    /// A rule with a date ends, so each DC computes a new transition.
    Recheck,
    /// A resource crashes, if it still runs on this node.
    Crash(Ix, String),
    /// An operation ended: the DC starts the next one of its transition.
    Proceed(u64),
    Finished(Ix, ExecutorOperation),
    /// The next monitor of a failed resource.
    Monitor(Ix, String),
    /// An attempt to fence, by its number and the node that asked for it.
    Fenced(u64, Ix),
    PowerOn(Ix),
    /// The next stage of a boot, for the power-on with this number.
    SshUp(Ix, u64),
    CorosyncUp(Ix, u64),
    PacemakerUp(Ix, u64),
    /// DRBD checks its connection.
    DrbdConnect(usize),
    /// A step of a resync.
    Resync(usize),
    /// The next action of a watcher.
    Beat(RunId),
    /// The writer of a failover test writes a record.
    Record(RunId),
    /// The client of a failover test tries to add the record after this one.
    Request(RunId, u64),
    /// The cut of a drill ends, if the node has not lost its power since.
    PoliciesExpire(Ix, u64),
    Poll(RunId),
    Keepalive(RunId),
    Output(RunId, Output),
}

/// A machine.
#[derive(Debug, Clone, Default)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "what runs on a machine and what hangs are independent of each other"
)]
pub(super) struct SimNode {
    pub(super) powered: bool,
    /// Counts power-ons, so that events planned before the last one are dropped.
    pub(super) boot: u64,
    pub(super) booted_at: Stamp,
    /// What `systemctl enable` or `disable` has made of its stack; `None`: the scenario decides.
    pub(super) is_enabled: Option<bool>,
    pub(super) ssh: bool,
    pub(super) frozen: bool,
    pub(super) corosync: bool,
    pub(super) qdevice: bool,
    pub(super) pacemaker: bool,
    /// Pacemaker is about to start.
    pub(super) starts_pacemaker: bool,
    /// Its Pacemaker has joined a DC since its start. Before, its CIB contains no cluster status.
    pub(super) has_joined: bool,
    /// Its cluster stack is being stopped cleanly.
    pub(super) leaving: bool,
    /// The `systemctl stop` that waits for the end of Pacemaker, and whether Corosync stays then.
    pub(super) stop_request: Option<RunId>,
    /// Whether the machine turns off once Pacemaker has ended.
    pub(super) is_shutting_down: bool,
    pub(super) keeps_corosync: bool,
    /// The votes that `corosync-quorumtool -v` has given it.
    pub(super) votes: Option<usize>,
    /// The value that `corosync-cmapctl` has given to `quorum.device.votes`.
    pub(super) device_votes: Option<usize>,
    pub(super) partition: Option<u64>,
    /// The real state of the resources here, with their history, as the executor records it.
    pub(super) lrm: BTreeMap<String, Instance>,
    pub(super) attributes: BTreeMap<String, String>,
    /// Resources whose next monitor fails.
    pub(super) broken: BTreeSet<String>,
    pub(super) calls: u32,
}

impl SimNode {
    pub(super) const fn runs(&self) -> bool {
        self.powered && !self.frozen
    }

    /// Whether it currently takes part in the cluster.
    pub(super) const fn runs_corosync(&self) -> bool {
        self.runs() && self.corosync
    }
}

/// A running operation of an executor.
#[derive(Debug, Clone)]
pub(super) struct ExecutorOperation {
    pub(super) rsc: String,
    pub(super) task: AgentTask,
    pub(super) began: Stamp,
    /// The power-on of the machine that it belongs to.
    pub(super) boot: u64,
}

/// The author of the last change of the configuration.
#[derive(Debug, Clone, Default)]
pub(super) struct ChangeAuthor {
    pub(super) at: Stamp,
    pub(super) client: String,
    pub(super) origin: Ix,
}

/// The progress of an action of a transition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ActionProgress {
    Waiting,
    Running,
    Over,
}

/// A partition: nodes that share a ring, a CIB and a DC.
#[derive(Debug, Clone, Default)]
pub(super) struct SimPartition {
    pub(super) members: BTreeSet<Ix>,
    pub(super) seq: u64,
    pub(super) quorate: bool,
    pub(super) votes: RingVotes,
    pub(super) dc: Option<Ix>,
    /// A node has joined: the DC has deleted the history of all members, and collects it again.
    pub(super) is_collecting: bool,
    /// The configuration half of the CIB.
    pub(super) configuration: Element,
    pub(super) status: CibStatus,
    pub(super) admin_epoch: u64,
    pub(super) epoch: u64,
    /// Counts the changes of the configuration. The epoch does not: the CIB of another node can have the same.
    pub(super) loads: u64,
    pub(super) updates: u64,
    pub(super) change: ChangeAuthor,
    pub(super) fences: Vec<FenceAttempt>,
    /// When a node may be fenced again after an attempt that failed.
    pub(super) fence_after: BTreeMap<Ix, Stamp>,
    /// The running transition.
    pub(super) plan: Option<Vec<(TransitionStep, ActionProgress)>>,
}

/// The whole simulation.
#[derive(Debug)]
pub(super) struct World {
    pub(super) scenario: Scenario,
    pub(super) now: Stamp,
    pub(super) rng: Rng,
    /// In the order of the scenario; the Corosync node id of each is its position, from 1.
    pub(super) machines: Vec<SimNode>,
    pub(super) partitions: BTreeMap<u64, SimPartition>,
    /// Ports that are unplugged: node, link.
    pub(super) cut: BTreeSet<(Ix, usize)>,
    /// Links whose Corosync traffic a drill drops: node, link.
    pub(super) cut_by_policy: BTreeSet<(Ix, usize)>,
    /// The nodes on the far side of a split.
    pub(super) isolated: BTreeSet<Ix>,
    /// The links that knet reports as connected: lower node, higher node, link.
    pub(super) links: BTreeSet<(Ix, Ix, usize)>,
    pub(super) flaps: BTreeMap<(Ix, Ix, usize), u32>,
    pub(super) fence_broken: BTreeSet<Ix>,
    /// The resources that refuse their configuration on a node. Only a start shows that.
    pub(super) misconfigured: BTreeSet<(Ix, String)>,
    /// The resources whose stop fails on a node.
    pub(super) unstoppable: BTreeSet<(Ix, String)>,
    /// What the disks of the nodes have of a rolling maintenance.
    pub(super) rolling: BTreeMap<Ix, super::rolling::RollingFiles>,
    pub(super) disks: Vec<SimDrbd>,
    pub(super) runs: BTreeMap<RunId, SimRun>,
    pub(super) outputs: Vec<(Stamp, RunId, Output)>,
    /// Runs that wait for a fencing to end, by its number.
    pub(super) waiting: BTreeMap<u64, RunId>,
    /// A counter that increases whenever the output of Corosync's tools changes.
    pub(super) corosync_changes: u64,
    /// The CIB on the disk of each node.
    pub(super) cib_files: Vec<Option<CibFile>>,
    pub(super) is_qnetd_up: bool,
    /// The nodes that nothing powers on.
    pub(super) dead: BTreeSet<Ix>,
    /// The dead nodes whose host is dead too.
    pub(super) dead_hosts: BTreeSet<Ix>,
    pub(super) platform: FencePlatform,
    pub(super) fence_calls: Vec<FenceCall>,
    pub(super) fencings: Vec<FencingTruth>,
    /// `None`: the nodes keep none.
    pub(super) records: Option<super::pacemaker::records::SimRecords>,
    pub(super) hardships: super::hardships::Hardships,
    queue: BTreeMap<(Stamp, u64), SimEvent>,
    counter: u64,
}

impl World {
    pub(super) fn new(scenario: &Scenario, seed: u64, start: Stamp) -> Self {
        let machine = SimNode {
            powered: true,
            booted_at: start.before(Duration::from_hours(12 * 24)),
            ssh: true,
            corosync: true,
            pacemaker: true,
            has_joined: true,
            qdevice: scenario.qdevice,
            calls: 5,
            ..SimNode::default()
        };
        let mut world = Self {
            scenario: scenario.clone(),
            now: start,
            rng: Rng::new(seed),
            machines: vec![machine; scenario.node.len()],
            partitions: BTreeMap::new(),
            cut: BTreeSet::new(),
            cut_by_policy: BTreeSet::new(),
            isolated: BTreeSet::new(),
            links: BTreeSet::new(),
            flaps: BTreeMap::new(),
            fence_broken: BTreeSet::new(),
            misconfigured: BTreeSet::new(),
            unstoppable: BTreeSet::new(),
            rolling: BTreeMap::new(),
            disks: SimDrbd::all(scenario),
            runs: BTreeMap::new(),
            outputs: Vec::new(),
            waiting: BTreeMap::new(),
            corosync_changes: 0,
            cib_files: vec![Some(CibFile::initial(scenario, start)); scenario.node.len()],
            is_qnetd_up: true,
            dead: BTreeSet::new(),
            dead_hosts: BTreeSet::new(),
            platform: FencePlatform::default(),
            fence_calls: Vec::new(),
            fencings: Vec::new(),
            records: None,
            hardships: super::hardships::Hardships::default(),
            queue: BTreeMap::new(),
            counter: 0,
        };
        world.plug_in_other_machines();
        world.settle_at_start();
        world
    }

    pub(super) const fn next_id(&mut self) -> u64 {
        self.counter += 1;
        self.counter
    }

    pub(super) fn queue_at(&mut self, at: Stamp, event: SimEvent) {
        let order = self.next_id();
        self.queue.insert((at, order), event);
    }

    pub(super) fn after(&mut self, delay: Duration, event: SimEvent) {
        self.queue_at(self.now + delay, event);
    }

    /// Plans an event in about `milliseconds`.
    pub(super) fn soon(&mut self, milliseconds: u64, event: SimEvent) {
        let delay = self.rng.about(milliseconds);
        self.after(delay, event);
    }

    /// Whether the DC of a partition is about to compute a transition, or to continue one.
    pub(super) fn is_transition_due(&self, partition: u64) -> bool {
        self.queue
            .values()
            .any(|event| matches!(event, SimEvent::Schedule(id) | SimEvent::Proceed(id) if *id == partition))
    }

    pub(super) fn next_event(&self) -> Option<Stamp> {
        self.queue.first_key_value().map(|((at, _), _)| *at)
    }

    /// Simulates until `to`.
    pub(super) fn run_until(&mut self, to: Stamp) {
        while let Some(entry) = self.queue.first_entry() {
            if entry.key().0 > to {
                break;
            }
            let ((at, _), event) = entry.remove_entry();
            self.now = self.now.max(at);
            let is_output =
                matches!(event, SimEvent::Beat(_) | SimEvent::Poll(_) | SimEvent::Keepalive(_) | SimEvent::Output(..));
            self.dispatch(event);
            if !is_output {
                self.write_logs();
            }
        }
        self.now = self.now.max(to);
    }

    pub(super) fn drop_events(&mut self) {
        self.queue.clear();
    }

    fn dispatch(&mut self, event: SimEvent) {
        match event {
            SimEvent::Knet => self.update_links(),
            SimEvent::Membership => self.form_membership(),
            SimEvent::DeviceVote => self.update_device_vote(),
            SimEvent::Elect(partition) => self.elect(partition),
            SimEvent::Joined(node) => self.join_dc(node),
            SimEvent::Collected(partition) => self.finish_collecting(partition),
            SimEvent::Schedule(partition) => self.start_transition(partition),
            SimEvent::Recheck => {
                for partition in self.partitions.keys().copied().collect::<Vec<_>>() {
                    self.soon(60, SimEvent::Schedule(partition));
                }
            }
            SimEvent::Crash(node, rsc) => {
                if self.machines[node].lrm.get(&rsc).is_some_and(|own| own.is_active() && own.pending.is_none()) {
                    self.machines[node].broken.insert(rsc);
                }
            }
            SimEvent::Proceed(partition) => self.proceed(partition),
            SimEvent::Finished(node, operation) => self.finish_operation(node, operation),
            SimEvent::Monitor(node, rsc) => self.monitor_fails(node, &rsc),
            SimEvent::Fenced(id, origin) => self.finish_fencing(id, origin),
            SimEvent::PowerOn(node) => self.power_on(node),
            SimEvent::SshUp(node, boot) => self.ssh_up(node, boot),
            SimEvent::CorosyncUp(node, boot) => self.corosync_up(node, boot),
            SimEvent::PacemakerUp(node, boot) => self.pacemaker_up(node, boot),
            SimEvent::DrbdConnect(disk) => self.check_drbd_connection(disk),
            SimEvent::Resync(disk) => self.resync_step(disk),
            SimEvent::Record(run) => self.write_record(run, 1),
            SimEvent::Request(run, last) => self.send_request(run, last),
            SimEvent::PoliciesExpire(node, boot) if self.machines[node].boot == boot => self.remove_policies(node),
            SimEvent::PoliciesExpire(..) => {}
            SimEvent::Beat(run) => self.beat(run),
            SimEvent::Poll(run) => self.poll(run),
            SimEvent::Keepalive(run) => self.check_keepalive(run),
            SimEvent::Output(run, output) => self.emit(run, output),
        }
    }

    pub(super) fn find(&self, name: &str) -> Option<Ix> {
        self.scenario.node.iter().position(|node| node.name == name)
    }

    pub(super) fn name(&self, node: Ix) -> &str {
        &self.scenario.node[node].name
    }

    /// The partition that a node is in.
    pub(super) fn partition_of(&self, node: Ix) -> Option<&SimPartition> {
        self.partitions.get(&self.machines[node].partition?)
    }

    /// Wakes the watchers on the nodes of a partition after a change of its CIB.
    pub(super) fn wake_partition(&mut self, partition: u64) {
        let is_watcher = |run: &SimRun| run.wants_cib() && self.machines[run.node].partition == Some(partition);
        let runs: Vec<RunId> = self.runs.iter().filter(|(_, run)| is_watcher(run)).map(|(id, _)| *id).collect();
        for run in runs {
            self.soon(70, SimEvent::Poll(run));
        }
    }

    /// Records a change in the status half of a partition's CIB, and wakes the watchers.
    pub(super) fn touch(&mut self, id: u64) {
        if let Some(partition) = self.partitions.get_mut(&id) {
            partition.updates += 1;
        }
        self.wake_partition(id);
    }

    /// Copies the state of a resource from the executor to its partition's status, and wakes the watchers.
    pub(super) fn publish(&mut self, node: Ix, rsc: &str) {
        let machine = &self.machines[node];
        let (Some(id), Some(instance)) = (machine.partition, machine.lrm.get(rsc)) else { return };
        let Some(partition) = self.partitions.get_mut(&id).filter(|partition| partition.status.is_member(node)) else {
            return;
        };
        partition.status.node(node).instances.insert(rsc.to_owned(), instance.clone());
        self.touch(id);
    }

    /// Sets a transient attribute of a node, as an agent does through attrd.
    pub(super) fn set_attribute(&mut self, node: Ix, name: &str, value: Option<&str>) {
        let machine = &mut self.machines[node];
        let before = match value {
            Some(value) => machine.attributes.insert(name.to_owned(), value.to_owned()),
            None => machine.attributes.remove(name),
        };
        let Some(id) = machine.partition.filter(|_| before.as_deref() != value) else { return };
        let Some(partition) = self.partitions.get_mut(&id).filter(|partition| partition.status.is_member(node)) else {
            return;
        };
        partition.status.node(node).attributes.clone_from(&machine.attributes);
        self.touch(id);
        self.soon(40, SimEvent::Schedule(id));
    }
}
