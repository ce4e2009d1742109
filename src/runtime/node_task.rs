//! The node task, one per node: connects, runs the watchers, closes a silent connection, and reconnects.
//!
//! Node tasks share only the channel to the app, so that one node cannot delay another.
//!
//! A connection is closed after 15 s without data. Refused logins and unknown host keys are retried only every five
//! minutes, and a login that needs a prompt not at all.

use core::future::poll_fn;
use core::task::Poll;
use core::time::Duration;
use std::collections::BTreeMap;
use std::hash::{BuildHasher, Hasher};
use std::sync::Arc;

use tokio::sync::{Notify, Semaphore, broadcast, mpsc, watch};
use tokio::time::{Instant, sleep, sleep_until, timeout};

use super::backlog::Backlog;
use super::backoff::{HOST_KEY_PAUSE, REFUSED_PAUSE, pause};
use super::clock::{Clock, instant};
use super::reader::NodeReader;
use super::runs::RunRequest;
use crate::model::{ConnectionError, ConnectionErrorKind, Contact, Feed, SshHop, SshRoute, Text, access_fix};
use crate::observe::transport_error;
use crate::observe::{FeedOptions, STREAM_DEADLINE, WatcherBudget, connection_error, keepalive, watch_argv};
use crate::session::ClusterEvent;
use crate::session::effect::CommandLine;
use crate::transport::{Connection, Lane, Process, SshTarget, Transport, spawn_task};
use crate::wire::TransportError;
use crate::wire::{Exit, NodeKey, Output};

/// The timeout of a connection attempt.
pub(super) const CONNECT_TIMEOUT: Duration = Duration::from_secs(20);

/// The timeout for opening the channel of a watcher.
pub(super) const START_TIMEOUT: Duration = Duration::from_secs(10);

/// The pause before a login that only the user can make.
const NEVER: Duration = Duration::from_hours(24 * 365);

/// The most connections that are opened at the same time: sshd and jump hosts refuse more.
pub(crate) const CONNECTING: usize = 5;

/// A node to monitor.
#[derive(Debug, Clone)]
pub struct MonitoredNode {
    /// The address of the node.
    pub key: NodeKey,
    /// How to connect to it.
    pub transport: Transport,
    /// The options of its watchers.
    pub options: FeedOptions,
}

/// An order to a node task.
#[derive(Debug)]
pub enum NodeOrder {
    /// Run a command.
    Run(RunRequest),
    /// Send headers only (`true`) or whole documents.
    Pace(bool),
}

impl NodeOrder {
    /// Ends a command as not started, with the reason.
    pub fn refuse(self, why: &str) {
        if let Self::Run(ask) = self {
            ask.refuse(why);
        }
    }
}

impl MonitoredNode {
    pub(super) fn ssh(&self) -> Option<&SshTarget> {
        self.transport.ssh()
    }

    /// The options for the programs of a connection. With a password for sudo they run as root, and call no sudo themselves.
    pub(super) fn program_options(&self) -> FeedOptions {
        let Some(sudo) = self.transport.sudo() else { return self.options };
        FeedOptions { sudo: (self.options.sudo || sudo.has_rules()) && !sudo.takes_password(), ..self.options }
    }

    /// A number from 0 to 1: random, so that nodes are not retried at the same time. In the demo it is reproducible.
    fn jitter(&self, failures: u32) -> f64 {
        let bits = if matches!(self.transport, Transport::Simulated(..)) {
            std::hash::BuildHasherDefault::<std::hash::DefaultHasher>::default().hash_one((self.key.as_str(), failures))
        } else {
            random()
        };
        (bits >> 11) as f64 / (1_u64 << 53) as f64
    }
}

/// A failed connection, with its fix for a shell. A login is that of one user, so the fix names the whole address. `name` stands for
/// a node without ssh.
pub(crate) fn login_error(transport: &Transport, name: &str, failure: &TransportError) -> ConnectionError {
    let target = transport.ssh();
    let error = transport_error(&target.map_or_else(|| name.to_owned(), SshTarget::address), failure);
    let fix = access_fix(&error, target.and_then(SshTarget::known_user).as_deref());
    ConnectionError { hint: fix.to_string().into(), ..error }
}

/// The channel for the events of a node. The receiver adds the time.
pub(super) type NodeEvents = mpsc::Sender<ClusterEvent>;

/// What a task gets from its pool.
#[derive(Debug, Clone)]
pub(super) struct TaskSetup {
    pub(super) connecting: Arc<Semaphore>,
    pub(super) clock: Clock,
    /// The signal for the readers; `None`: the nodes run watchers.
    pub(super) read_again: Option<Arc<Notify>>,
    pub(super) budgets: watch::Receiver<WatcherBudget>,
    /// The feeds whose watchers must ask now.
    pub(super) wakeups: broadcast::Sender<Feed>,
}

/// How many wake-ups can wait for a node task.
pub(super) const WAKEUP_QUEUE: usize = 8;

impl TaskSetup {
    /// With a budget that never changes.
    pub(super) fn new(connecting: Arc<Semaphore>, clock: Clock, read_again: Option<Arc<Notify>>) -> Self {
        let (budgets, wakeups) = (watch::channel(WatcherBudget::FIRST).1, broadcast::Sender::new(WAKEUP_QUEUE));
        Self { connecting, clock, read_again, budgets, wakeups }
    }
}

pub(super) async fn run_node(
    watched: MonitoredNode,
    events: NodeEvents,
    mut orders: mpsc::Receiver<NodeOrder>,
    mut stop: watch::Receiver<bool>,
    setup: TaskSetup,
) {
    let clock = setup.clock;
    let mut failures = 0;
    // Sent only once: during later attempts the cause of the failure stays visible.
    if events.send(ClusterEvent::Contact(watched.key.clone(), Contact::Connecting)).await.is_err() {
        return;
    }
    loop {
        let mut renewals = watched.transport.sudo().map(|sudo| sudo.renewals());
        let outcome = attempt(&watched, &events, &mut orders, &mut stop, &setup, &mut failures, &mut renewals).await;
        let (contact, wait) = match outcome {
            Disconnect::Closed => return,
            Disconnect::Renewed => continue,
            Disconnect::Failed(error) => {
                let is_of_sudo = error.kind == ConnectionErrorKind::Denied;
                let is_refused = is_of_sudo || error.is_refused_login();
                failures += 1;
                let wait = if is_of_sudo || error.needs_login() {
                    NEVER
                } else if error.kind == ConnectionErrorKind::HostKey {
                    HOST_KEY_PAUSE
                } else if is_refused {
                    REFUSED_PAUSE
                } else {
                    pause(failures, watched.jitter(failures))
                };
                let retry_at = clock.now() + wait;
                (if is_refused { Contact::Refused(error) } else { Contact::Lost { trouble: error, retry_at } }, wait)
            }
        };
        log::info!("{}: {contact:?}", watched.key);
        let refusing =
            watched.ssh().filter(|_| matches!(&contact, Contact::Refused(error) if error.is_refused_login()));
        if events.send(ClusterEvent::Contact(watched.key.clone(), contact)).await.is_err() {
            return;
        }
        tokio::select! {
            biased;
            _ = stop.wait_for(|stop| *stop) => return,
            () = sleep(clock.real(wait)) => {}
            Some(()) = async { refusing?.until_shared().await; Some(()) } => {}
            () = renewed(&mut renewals) => {}
            () = refuse_all(&mut orders) => {}
        }
    }
}

/// Waits until the rights on the node have changed.
async fn renewed(renewals: &mut Option<watch::Receiver<()>>) {
    if let Some(renewals) = renewals
        && renewals.changed().await.is_ok()
    {
        return;
    }
    core::future::pending::<()>().await;
}

/// Refuses all orders while there is no connection. Never returns.
async fn refuse_all(orders: &mut mpsc::Receiver<NodeOrder>) {
    while let Some(order) = orders.recv().await {
        order.refuse("not connected");
    }
    core::future::pending::<()>().await;
}

pub(super) enum Disconnect {
    /// The app has ended, or the node task was stopped.
    Closed,
    /// A new connection has other rights.
    Renewed,
    /// The connection failed or was lost.
    Failed(ConnectionError),
}

impl Disconnect {
    pub(super) fn silent(node: &NodeKey) -> Self {
        let message = format!("closed after {} s without data", STREAM_DEADLINE.as_secs());
        Self::Failed(connection_error(node.as_str(), &message))
    }
}

/// Opens one connection and uses it until it ends.
async fn attempt(
    watched: &MonitoredNode,
    events: &NodeEvents,
    orders: &mut mpsc::Receiver<NodeOrder>,
    stop: &mut watch::Receiver<bool>,
    setup: &TaskSetup,
    failures: &mut u32,
    renewals: &mut Option<watch::Receiver<()>>,
) -> Disconnect {
    let key = &watched.key;
    let connect = async {
        let _turn = setup.connecting.acquire().await;
        let connection = Box::pin(watched.transport.connect_for_actions(CONNECT_TIMEOUT)).await?;
        if watched.program_options().sudo {
            connection.learn_sudo_rules().await?;
        }
        Ok::<_, TransportError>(connection)
    };
    let connected = tokio::select! {
        biased;
        _ = stop.wait_for(|stop| *stop) => return Disconnect::Closed,
        connected = connect => connected,
        () = refuse_all(orders) => return Disconnect::Closed,
    };
    let connected = connected.map_err(|error| login_error(&watched.transport, key.as_str(), &error));
    let is_logged_in = connected.as_ref().err().is_none_or(|error| error.kind == ConnectionErrorKind::Denied);
    if is_logged_in && let Some(user) = watched.ssh().and_then(SshTarget::known_user) {
        let _ = events.send(ClusterEvent::LoginUser(key.clone(), Text::from(user))).await;
    }
    let connection = match connected {
        Ok(connection) => Arc::new(connection),
        Err(error) => return Disconnect::Failed(error),
    };
    if let Some(target) = watched.ssh() {
        let _ = events.send(ClusterEvent::Route(key.clone(), route(target).await)).await;
    }
    if connection.has_broad_sudo() {
        let _ = events.send(ClusterEvent::BroadSudo(key.clone())).await;
    }
    if watched.ssh().is_some_and(SshTarget::needs_prompt) {
        let _ = events.send(ClusterEvent::PromptedLogin(key.clone())).await;
    }
    log::info!("{key}: connected");
    let mut feeds = Watchers {
        watched,
        connection: &connection,
        events,
        running: BTreeMap::new(),
        last_data: instant(),
        failures,
        clock: setup.clock,
        budgets: setup.budgets.clone(),
        wakeups: setup.wakeups.subscribe(),
    };
    let ended = tokio::select! {
        biased;
        _ = stop.wait_for(|stop| *stop) => Disconnect::Closed,
        () = renewed(renewals) => Disconnect::Renewed,
        ended = feeds.run(orders, setup.read_again.as_deref()) => ended,
    };
    drop(feeds);
    if matches!(ended, Disconnect::Renewed) {
        spawn_task(close_when_unused(connection));
        return ended;
    }
    // Stops the ssh master and ends all running commands. The timeout keeps a dead connection from delaying the next one.
    let _ = timeout(Duration::from_secs(3), connection.close()).await;
    ended
}

/// Lets the commands on a replaced connection end. Each of them holds it.
async fn close_when_unused(connection: Arc<Connection>) {
    while Arc::strong_count(&connection) > 1 {
        sleep(Duration::from_millis(100)).await;
    }
    connection.close().await;
}

/// A watcher that runs or waits for its restart.
struct WatcherState {
    process: Option<Process>,
    next_keepalive: Instant,
    start_at: Instant,
    failures: u32,
    began: Instant,
    backlog: Backlog,
}

struct Watchers<'a> {
    watched: &'a MonitoredNode,
    connection: &'a Arc<Connection>,
    events: &'a NodeEvents,
    running: BTreeMap<Feed, WatcherState>,
    last_data: Instant,
    failures: &'a mut u32,
    clock: Clock,
    budgets: watch::Receiver<WatcherBudget>,
    wakeups: broadcast::Receiver<Feed>,
}

async fn route(target: &SshTarget) -> SshRoute {
    let mut jump_hosts = Vec::new();
    for jump_host in target.jump_hosts().await {
        jump_hosts.push(hop(&jump_host).await);
    }
    SshRoute { destination: hop(target).await, jump_hosts }
}

async fn hop(target: &SshTarget) -> SshHop {
    let settings = target.settings().await;
    SshHop {
        name: Text::new(&target.host),
        host: Text::new(settings.get("hostname").unwrap_or(&target.host)),
        port: settings.get("port").and_then(|port| port.parse().ok()).unwrap_or(22),
    }
}

impl Watchers<'_> {
    async fn run(&mut self, orders: &mut mpsc::Receiver<NodeOrder>, read_again: Option<&Notify>) -> Disconnect {
        if let Err(ended) = self.send(ClusterEvent::Contact(self.watched.key.clone(), Contact::Connected)).await {
            return ended;
        }
        // The watchers take over from a reader that fails.
        if let Some(again) = read_again
            && let Err(ended) = NodeReader::new(self.watched, self.connection, self.events).run(orders, again).await
        {
            return ended;
        }
        let now = instant();
        for feed in Feed::ALL {
            let running = WatcherState {
                process: None,
                next_keepalive: now,
                start_at: now,
                failures: 0,
                began: now,
                backlog: Backlog::default(),
            };
            self.running.insert(feed, running);
        }
        self.last_data = now;
        loop {
            if let Err(ended) = self.start_due().await {
                return ended;
            }
            self.keep_alive();
            let next = self.next_deadline();
            let silent = self.last_data + STREAM_DEADLINE;
            // Orders first, so that much output cannot delay them. Then output, so that unread output does not count as
            // silence, for example after hatui itself was stopped.
            tokio::select! {
                biased;
                order = orders.recv() => match order {
                    Some(order) => self.order(order),
                    None => return Disconnect::Closed,
                },
                Ok(()) = self.budgets.changed() => self.send_budget(),
                Ok(feed) = self.wakeups.recv() => self.write_to(feed, b"w\n"),
                (feed, output) = next_output(&mut self.running) => {
                    if let Err(ended) = self.output(feed, output).await {
                        return ended;
                    }
                }
                () = sleep_until(next.min(silent)) => {
                    if matches!(self.watched.transport, Transport::Recorded(_)) {
                        // A record has no connection to lose.
                        self.last_data = instant();
                    } else if instant() >= silent && self.running.values().any(|running| running.process.is_some()) {
                        return Disconnect::silent(&self.watched.key);
                    }
                }
            }
        }
    }

    /// Starts the watchers that are due.
    async fn start_due(&mut self) -> Result<(), Disconnect> {
        let now = instant();
        for feed in Feed::ALL {
            let due =
                self.running.get(&feed).is_some_and(|running| running.process.is_none() && running.start_at <= now);
            if due {
                self.start(feed).await?;
            }
        }
        Ok(())
    }

    async fn start(&mut self, feed: Feed) -> Result<(), Disconnect> {
        let nonce = nonce();
        let Ok(parsed) = hatui_parsers::frame::Nonce::new(&nonce) else { return Ok(()) };
        let argv = watch_argv(feed, &parsed, self.watched.program_options());
        let node = self.watched.key.clone();
        self.send(ClusterEvent::FeedStarted { node: node.clone(), feed, nonce }).await?;
        let command = Text::from(format!("sh -c '…' hatui-watch {feed}"));
        self.send(ClusterEvent::Logged(CommandLine { node, description: command, ended: None })).await?;
        let started = timeout(START_TIMEOUT, self.connection.start(&argv, Lane::Stream)).await;
        let now = instant();
        match started {
            Ok(Ok(process)) => {
                if let Some(running) = self.running.get_mut(&feed) {
                    (running.process, running.began, running.next_keepalive) = (Some(process), now, now);
                    running.backlog = Backlog::default();
                }
                Ok(())
            }
            Ok(Err(exit)) => self.feed_ended(feed, exit).await,
            Err(_) => {
                Err(Disconnect::Failed(connection_error(self.watched.key.as_str(), "timed out starting a watcher")))
            }
        }
    }

    fn keep_alive(&mut self) {
        let now = instant();
        for (feed, running) in &mut self.running {
            let Some(process) = &running.process else { continue };
            if running.next_keepalive <= now {
                let (word, interval) = keepalive(*feed);
                let budget = self.budgets.borrow().line();
                process.write(if *feed == Feed::Drbd { word } else { budget.as_bytes() });
                running.next_keepalive = now + self.clock.real(interval);
            }
        }
    }

    fn send_budget(&self) {
        let budget = self.budgets.borrow().line();
        for feed in [Feed::Pacemaker, Feed::Corosync] {
            self.write_to(feed, budget.as_bytes());
        }
    }

    fn write_to(&self, feed: Feed, line: &[u8]) {
        if let Some(process) = self.running.get(&feed).and_then(|running| running.process.as_ref()) {
            process.write(line);
        }
    }

    fn next_deadline(&self) -> Instant {
        let far = instant() + STREAM_DEADLINE;
        self.running
            .values()
            .map(|running| if running.process.is_some() { running.next_keepalive } else { running.start_at })
            .min()
            .map_or(far, |next| next.min(far))
    }

    async fn output(&mut self, feed: Feed, output: Output) -> Result<(), Disconnect> {
        let node = self.watched.key.clone();
        match output {
            Output::Stdout(mut bytes) => {
                let mut exit = None;
                if let Some(WatcherState { process: Some(process), backlog, .. }) = self.running.get_mut(&feed) {
                    exit = backlog.gather(&mut bytes, |context| process.poll_next(context)).await;
                }
                self.last_data = instant();
                // The connection works: the next failure counts as the first one.
                *self.failures = 0;
                self.send(ClusterEvent::FeedBytes { node, feed, bytes }).await?;
                match exit {
                    Some(exit) => self.feed_ended(feed, exit).await,
                    None => Ok(()),
                }
            }
            // Output of login scripts, and tool errors that are also reported on standard output.
            Output::Stderr(bytes) => {
                log::debug!("{node}: {feed}: standard error: {}", Text::from_bytes(&bytes));
                Ok(())
            }
            Output::Exit(exit) => self.feed_ended(feed, exit).await,
        }
    }

    /// Schedules the restart of a watcher, with longer pauses if it fails repeatedly. If all watchers were lost, the
    /// connection counts as lost.
    async fn feed_ended(&mut self, feed: Feed, exit: Exit) -> Result<(), Disconnect> {
        let node = self.watched.key.clone();
        let now = instant();
        if let Some(running) = self.running.get_mut(&feed) {
            running.process = None;
            running.failures = if now - running.began > Duration::from_mins(1) { 1 } else { running.failures + 1 };
            running.start_at = now + pause(running.failures + 1, self.watched.jitter(running.failures));
        }
        let lost = exit == Exit::Lost || matches!(exit, Exit::NotStarted(_));
        let message = exit.to_string();
        log::info!("{node}: {feed} ended: {message}");
        self.send(ClusterEvent::FeedEnded { node, feed, exit }).await?;
        if lost && self.running.values().all(|running| running.process.is_none()) {
            return Err(Disconnect::Failed(connection_error(self.watched.key.as_str(), &message)));
        }
        Ok(())
    }

    fn order(&mut self, order: NodeOrder) {
        match order {
            NodeOrder::Pace(headers_only) => self.write_to(Feed::Pacemaker, if headers_only { b"h\n" } else { b"d\n" }),
            NodeOrder::Run(ask) => ask.start(Arc::clone(self.connection)),
        }
    }

    async fn send(&self, event: ClusterEvent) -> Result<(), Disconnect> {
        self.events.send(event).await.map_err(|_| Disconnect::Closed)
    }
}

/// The next output of any running watcher. Waits forever if none runs.
async fn next_output(running: &mut BTreeMap<Feed, WatcherState>) -> (Feed, Output) {
    poll_fn(|context| {
        let mut processes = running.iter_mut().filter_map(|(feed, running)| Some((*feed, running.process.as_mut()?)));
        let ready = processes.find_map(|(feed, process)| match process.poll_next(context) {
            Poll::Ready(output) => Some((feed, output)),
            Poll::Pending => None,
        });
        ready.map_or(Poll::Pending, Poll::Ready)
    })
    .await
}

/// Random bits, from the seed of the standard library's hash maps.
fn random() -> u64 {
    std::hash::RandomState::new().build_hasher().finish()
}

/// A nonce of 16 hexadecimal digits, which tools on a node cannot guess.
pub(super) fn nonce() -> String {
    format!("{:016x}", random())
}
