//! The connections to all nodes. Each has its own node task.

use std::collections::BTreeMap;
use std::sync::Arc;

use core::time::Duration;
use tokio::sync::mpsc::error::TrySendError;
use tokio::sync::{Semaphore, broadcast, mpsc, oneshot, watch};
use tokio::task::{JoinHandle, JoinSet};
use tokio::time::timeout;

use super::client;
use super::clock::{Clock, instant};
use super::node_command::{NodeCommand, QueryPriority};
use super::node_task::{CONNECTING, MonitoredNode, NodeOrder, TaskSetup, WAKEUP_QUEUE, run_node};
use super::reader::ReadMode;
use super::runs::RunRequest;
use super::select::is_local_host;
use super::state::PendingWrite;
use crate::model::Feed;
use crate::observe::WatcherBudget;
use crate::secrets::errors_without_secrets;
use crate::sequence::drill::client::ClientTarget;
use crate::session::ClusterEvent;
use crate::session::effect::NodeJob;
use crate::transport::{Finished, Lane, SshOptions, SshTarget, SudoScope, Transport, spawn_task};
use crate::wire::{Argv, Exit, NodeKey, RunId};

/// The queue length for events from nodes. A node that sends too much has to wait; keys use another channel.
const EVENT_QUEUE: usize = 64;

/// The queue length for orders to a node. It may be asked about each other node at once.
const ORDER_QUEUE: usize = 256;

/// The tasks of all nodes.
#[derive(Debug)]
pub struct NodePool {
    tasks: BTreeMap<NodeKey, NodeTask>,
    events: mpsc::Sender<ClusterEvent>,
    setup: TaskSetup,
    pub(super) priority: QueryPriority,
    /// The name of this host.
    host: Option<String>,
    /// The connection settings for members found later: those of the first remote node.
    template: Option<Transport>,
    /// Each has at most one task, which ends with the pool.
    requests: JoinSet<()>,
    writer: JoinSet<()>,
}

#[derive(Debug)]
struct NodeTask {
    orders: mpsc::Sender<NodeOrder>,
    node: MonitoredNode,
    stop: watch::Sender<bool>,
    budget: watch::Sender<WatcherBudget>,
    wakeups: broadcast::Sender<Feed>,
    task: JoinHandle<()>,
}

impl NodePool {
    /// Starts a task for each node. Their events arrive on the returned channel.
    pub fn connect(
        nodes: Vec<MonitoredNode>,
        clock: Clock,
    ) -> (Self, mpsc::Sender<ClusterEvent>, mpsc::Receiver<ClusterEvent>) {
        Self::start_with(nodes, clock, ReadMode::Watch)
    }

    pub(super) fn start_with(
        nodes: Vec<MonitoredNode>,
        clock: Clock,
        mode: ReadMode,
    ) -> (Self, mpsc::Sender<ClusterEvent>, mpsc::Receiver<ClusterEvent>) {
        let read_again = (mode == ReadMode::Once).then(Arc::default);
        let (events, receiver) = mpsc::channel(EVENT_QUEUE);
        let mut transports = nodes.iter().map(|node| &node.transport);
        let template = transports.find(|transport| !matches!(transport, Transport::Local)).cloned();
        let mut pool = Self {
            tasks: BTreeMap::new(),
            events: events.clone(),
            setup: TaskSetup::new(Arc::new(Semaphore::new(CONNECTING)), clock, read_again),
            priority: QueryPriority::Periodic,
            host: None,
            template,
            requests: JoinSet::new(),
            writer: JoinSet::new(),
        };
        for node in nodes {
            pool.add(node);
        }
        (pool, events, receiver)
    }

    /// Sets how to connect to members found later: `host` is this host, and `ssh` is used if there is no remote node yet.
    #[must_use]
    pub fn with_defaults(mut self, host: Option<String>, ssh: Option<Arc<SshOptions>>) -> Self {
        let plain = |options| Transport::Ssh(SshTarget { host: String::new(), user: None, port: None, options });
        self.template = self.template.or_else(|| ssh.map(plain));
        self.host = host;
        self
    }

    fn add(&mut self, node: MonitoredNode) {
        let (orders, receiver) = mpsc::channel(ORDER_QUEUE);
        let (stop, stopped) = watch::channel(false);
        let (budget, budgets) = watch::channel(WatcherBudget::FIRST);
        let wakeups = broadcast::Sender::new(WAKEUP_QUEUE);
        let setup = TaskSetup { budgets, wakeups: wakeups.clone(), ..self.setup.clone() };
        let task = spawn_task(run_node(node.clone(), self.events.clone(), receiver, stopped, setup));
        self.tasks.insert(node.key.clone(), NodeTask { orders, node, stop, budget, wakeups, task });
    }

    /// Connects to a member by its name, with the settings of the other nodes; `false`: there are no such settings.
    pub fn watch(&mut self, key: &NodeKey) -> bool {
        if self.tasks.contains_key(key) {
            return true;
        }
        let transport = match &self.template {
            // ssh would parse this name as an option.
            _ if key.as_str().starts_with('-') => return false,
            _ if is_local_host(self.host.as_deref(), key.as_str()) => Transport::Local,
            Some(Transport::Ssh(target)) => Transport::Ssh(SshTarget { host: key.to_string(), ..target.clone() }),
            Some(Transport::Simulated(cluster, _)) => Transport::Simulated(cluster.clone(), key.clone()),
            Some(Transport::Local | Transport::Machine(..) | Transport::Recorded(_)) | None => return false,
        };
        let options = self.tasks.values().next().map_or_default(|node_task| node_task.node.options);
        if let Some(sudo) = transport.sudo() {
            sudo.require_own_password();
            if self.transports().iter().filter_map(Transport::sudo).any(|other| other.is_enabled()) {
                sudo.enable(SudoScope::Tools);
            }
        }
        self.add(MonitoredNode { key: key.clone(), transport, options });
        true
    }

    /// Sends an order to the task of a node. If that is not possible, a command ends as not started.
    pub fn order(&self, node: &NodeKey, order: NodeOrder) {
        send_order(self.tasks.get(node).map(|node_task| &node_task.orders), order);
    }

    pub(super) fn set_budget(&self, node: &NodeKey, budget: WatcherBudget) {
        if let Some(node_task) = self.tasks.get(node) {
            node_task.budget.send_replace(budget);
        }
    }

    /// A reader is not woken: it reads all feeds again while the cluster settles.
    pub(super) fn wake(&self, node: &NodeKey, feed: Feed) {
        if let Some(node_task) = self.tasks.get(node) {
            let _ = node_task.wakeups.send(feed);
        }
    }

    pub(super) fn start_client(&mut self, target: ClientTarget) {
        let demo =
            if let Some(Transport::Simulated(cluster, _)) = &self.template { Some(cluster.clone()) } else { None };
        self.requests = JoinSet::new();
        self.requests.spawn(client::send_requests(target, demo, self.events.clone(), self.setup.clock));
    }

    pub(super) fn stop_client(&mut self) {
        self.requests = JoinSet::new();
    }

    /// Ends the writer, and starts one on this node and mount point.
    pub(super) fn replace_writer(&mut self, place: Option<(NodeKey, String)>) {
        self.writer = JoinSet::new();
        let Some((key, mount)) = place else { return };
        if let Some(node) = self.nodes().into_iter().find(|node| node.key == key) {
            self.writer.spawn(client::write_records(node, mount, self.events.clone()));
        }
    }

    /// Lets the readers read their nodes again. Watchers need no request.
    pub(super) fn read_again(&self) {
        if let Some(signal) = &self.setup.read_again {
            signal.notify_waiters();
        }
    }

    /// Sends the event to the app when the future completes with one.
    pub(super) fn send_when_ready(&self, event: impl Future<Output = Option<ClusterEvent>> + Send + 'static) {
        let events = self.events.clone();
        spawn_task(async move {
            if let Some(event) = event.await {
                let _ = events.send(event).await;
            }
        });
    }

    pub(super) fn command(&self, node: &NodeKey, job: NodeJob, limit: Duration, for_action: bool) -> NodeCommand {
        let sudo = self.tasks.get(node).is_some_and(|node_task| node_task.node.program_options().sudo);
        NodeCommand::of(job, limit, if for_action { Lane::Check } else { Lane::Command }, self.priority, sudo)
    }

    /// Runs a command on a node, after `first` is written: without that line, a crash would leave a change that no session
    /// undoes. The end is always sent to the app as an event.
    pub(super) fn run_command(&self, run: RunId, node: &NodeKey, command: NodeCommand, first: Option<PendingWrite>) {
        let node_task = self.tasks.get(node);
        let NodeCommand { argv, lane, limit, nonce, clean } = command;
        // Without a result, a change may have run. A read-only command can simply be repeated.
        let fallback = if lane == Lane::Action { Exit::Lost } else { Exit::NotStarted("not connected".into()) };
        let (answer, result) = oneshot::channel();
        let order = NodeOrder::Run(RunRequest { argv, lane, limit, asked: instant(), answer });
        let (orders, events) = (node_task.map(|node_task| node_task.orders.clone()), self.events.clone());
        spawn_task(async move {
            let written = if let Some(first) = first { first.wait().await } else { Ok(()) };
            match written {
                Ok(()) => send_order(orders.as_ref(), order),
                Err(why) => {
                    log::error!("{why}");
                    order.refuse(&why);
                }
            }
            let fallback = Finished { exit: fallback, stdout: Vec::new(), stderr: Vec::new() };
            let Finished { exit, stdout, stderr } = result.await.unwrap_or(fallback);
            // All output of commands enters the app here, so secrets are removed here.
            let stdout = clean(stdout);
            let stderr = errors_without_secrets(stderr);
            let _ = events.send(ClusterEvent::Ran { run, exit, stdout, stderr, nonce }).await;
        });
    }

    /// Runs a command on a node and sends its result to the returned channel. The command is cancelled after `limit`, or
    /// when the receiver is dropped.
    pub fn start_run(&self, node: &NodeKey, argv: Argv, lane: Lane, limit: Duration) -> oneshot::Receiver<Finished> {
        let (answer, result) = oneshot::channel();
        self.order(node, NodeOrder::Run(RunRequest { argv, lane, limit, asked: instant(), answer }));
        result
    }

    /// The transports of the nodes that are not dismissed.
    pub(super) fn transports(&self) -> Vec<Transport> {
        self.nodes().into_iter().map(|node| node.transport).collect()
    }

    /// The nodes that are not dismissed.
    pub(super) fn nodes(&self) -> Vec<MonitoredNode> {
        self.tasks.values().filter(|task| !*task.stop.borrow()).map(|task| task.node.clone()).collect()
    }

    /// Disconnects from a node.
    pub fn dismiss(&self, node: &NodeKey) {
        if let Some(node_task) = self.tasks.get(node) {
            let _ = node_task.stop.send(true);
        }
    }

    /// Stops all node tasks and waits for them, for at most three seconds.
    ///
    /// This closes the standard input of the watchers on the nodes, which ends them, and stops the ssh masters.
    pub async fn close<E>(self, mut receiver: mpsc::Receiver<E>) {
        for node_task in self.tasks.values() {
            let _ = node_task.stop.send(true);
        }
        receiver.close();
        let all = async {
            for node_task in self.tasks.into_values() {
                let _ = node_task.task.await;
            }
        };
        let _ = timeout(Duration::from_secs(3), all).await;
    }
}

/// Sends an order to a node task, or refuses it.
fn send_order(orders: Option<&mpsc::Sender<NodeOrder>>, order: NodeOrder) {
    let Some(orders) = orders else {
        order.refuse("node not monitored");
        return;
    };
    match orders.try_send(order) {
        Ok(()) => {}
        Err(TrySendError::Full(order)) => order.refuse("too many commands for this node"),
        Err(TrySendError::Closed(order)) => order.refuse("node no longer monitored"),
    }
}
