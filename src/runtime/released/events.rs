//! The released functions that pass events and effects. A task converts between a released channel and a working one.

use core::time::Duration;
use std::io;
use std::sync::Arc;

use crossterm::event::Event as Raw;
use tokio::sync::{Semaphore, mpsc, watch};
use tokio::time::timeout_at;

use crate::action::JournalEntry;
use crate::app::{App, Effect, Event, NodeJob};
use crate::runtime::clock::{Clock, instant};
use crate::runtime::node_command::NodeCommand;
use crate::runtime::node_task::{MonitoredNode, NodeOrder, TaskSetup, run_node};
use crate::runtime::state::{PendingWrite, StateDir};
use crate::runtime::{Background, MonitorSession, NodePool, effects, input, once, run_session};
use crate::secrets::without_secrets;
use crate::session::ClusterEvent;
use crate::transport::{SimulatedCluster, spawn_task};
use crate::ui::Appearance;
use crate::ui::hits::HitMap;
use crate::wire::{NodeKey, RunId};

/// Passes events on, until either channel is closed.
async fn forward(mut from: mpsc::Receiver<ClusterEvent>, to: EventSender) {
    let passing = async {
        while let Some(event) = from.recv().await {
            if let Some(event) = Event::of(event) {
                let _ = to.send(event).await;
            }
        }
    };
    tokio::select! {
        () = passing => {}
        () = to.closed() => {}
    }
}

/// A session of the monitor.
#[derive(Debug)]
pub struct Session {
    /// The application state.
    pub app: App,
    /// The connections to the nodes.
    pub crew: NodePool,
    /// Their events.
    pub seen: mpsc::Receiver<Event>,
    /// The simulator, if the cluster is simulated.
    pub demo: Option<SimulatedCluster>,
    /// Colours and symbols.
    pub look: Appearance,
    /// The clock.
    pub clock: Clock,
    /// Whether the mouse is used.
    pub mouse: bool,
    /// Journal, audit log and times on disk.
    pub state: StateDir,
}

/// Runs a session until the user quits.
pub async fn run(session: Session) -> io::Result<()> {
    let Session { app, crew: pool, seen: events, demo, look: appearance, clock, mouse, state } = session;
    Box::pin(run_session(MonitorSession {
        app,
        pool,
        events,
        demo,
        appearance,
        asks_background: false,
        clock,
        mouse,
        state,
        background: Background::new(None),
        recorder: None,
    }))
    .await
    .map(drop)
}

impl NodePool {
    /// Starts a task for each node. Their events arrive on the returned channel.
    pub fn start(nodes: Vec<MonitoredNode>, clock: Clock) -> (Self, mpsc::Sender<Event>, mpsc::Receiver<Event>) {
        let (pool, _, working) = Self::connect(nodes, clock);
        let (sender, receiver) = mpsc::channel(working.max_capacity());
        spawn_task(forward(working, sender.clone()));
        (pool, sender, receiver)
    }

    /// Runs a job on a node, after `first` is written to the journal: without that line, a crash would leave a change that no
    /// session undoes. `for_action`: it does not wait for commands that only answer a question. The end is always sent to the
    /// app as an event, without secrets.
    pub fn run(
        &self,
        run: RunId,
        node: &NodeKey,
        job: NodeJob,
        limit: Duration,
        for_action: bool,
        first: Option<PendingWrite>,
    ) {
        let command = NodeCommand { clean: without_secrets, ..self.command(node, job.into(), limit, for_action) };
        self.run_command(run, node, command, first);
    }

    /// Stops all node tasks and waits for them, for at most three seconds.
    ///
    /// This closes the standard input of the watchers on the nodes, which ends them, and stops the ssh masters.
    pub async fn stop(self, receiver: mpsc::Receiver<Event>) {
        self.close(receiver).await;
    }
}

impl StateDir {
    /// Records a change that may have to be undone. It is on disk when this returns.
    pub fn remember(&self, entry: &JournalEntry) -> io::Result<()> {
        self.add_to_journal(&entry.clone().into())
    }

    /// Removes the entry of a change that was undone.
    pub fn forget(&self, undone: &JournalEntry) -> io::Result<()> {
        self.remove_from_journal(&undone.clone().into())
    }

    /// Reads the times, and what earlier sessions left behind; `None` if the state is not saved. Entries of running sessions
    /// are skipped.
    pub fn read(&self) -> Option<Event> {
        Event::of(self.read_past()?)
    }

    /// [`StateDir::read`] outside the event loop, without a timeout.
    pub async fn past(&self) -> Option<Event> {
        Event::of(self.load_past().await?)
    }
}

/// The channel for the events of a node. The receiver adds the time.
pub type EventSender = mpsc::Sender<Event>;

/// Monitors a node until `stop` is set.
pub async fn node_task(
    watched: MonitoredNode,
    events: EventSender,
    orders: mpsc::Receiver<NodeOrder>,
    stop: watch::Receiver<bool>,
    connecting: Arc<Semaphore>,
    clock: Clock,
) {
    let (sender, working) = mpsc::channel(1);
    let setup = TaskSetup::new(connecting, clock, None);
    tokio::join!(run_node(watched, sender, orders, stop, setup), forward(working, events));
}

/// Performs an effect. Effects on the terminal or the simulator are returned as `Err`, for the caller.
///
/// A failure is reported to the app as an event, returned or sent later.
pub fn perform(effect: Effect, pool: &mut NodePool, state: &StateDir) -> Result<Option<Event>, Box<Effect>> {
    match effects::carry_out(effect.clone().into(), pool, state) {
        Ok(event) => Ok(event.and_then(Event::of)),
        Err(_) => Err(Box::new(effect)),
    }
}

/// The event for a terminal event; `None` if hatui does not use it.
pub fn event(raw: &Raw, app: &App, appearance: &Appearance) -> Option<Event> {
    let hits = if raw.is_mouse() { HitMap::of(app, appearance) } else { HitMap::default() };
    Event::of(input::event_of(raw, &hits)?)
}

/// Processes events until the data is complete or `wait` is over. `perform` runs the effects.
pub async fn gather(
    app: &mut App,
    events: &mut mpsc::Receiver<Event>,
    clock: Clock,
    wait: Duration,
    mut perform: impl FnMut(Effect) -> Option<Event>,
) {
    app.session.require_complete_data();
    let deadline = instant() + wait;
    while !once::is_complete(&app.session) {
        let Ok(Some(event)) = timeout_at(deadline, events.recv()).await else { break };
        let mut effects = std::collections::VecDeque::from(app.update(event, clock.now()));
        while let Some(effect) = effects.pop_front() {
            effects.extend(perform(effect).into_iter().flat_map(|event| app.update(event, clock.now())));
        }
    }
}
