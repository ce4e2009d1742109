//! The simulator with the same interface: argv in, bytes out at their simulated time.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use tokio::sync::{Notify, mpsc};
use tokio::time::{Duration, sleep};

use super::lanes::LanePermit;
use super::spawn_task;
use super::streams::{ClosedSignal, Streams, streams};
use crate::sim::{FaultMenuEntry, Sim};
use crate::wire::TransportError;
use crate::wire::{Argv, Exit, NodeKey, Output, RunId, Stamp};

/// A simulated cluster, shared by several connections. It runs by the given clock.
#[derive(Clone)]
pub struct SimulatedCluster {
    shared: Arc<ClusterShared>,
}

struct ClusterShared {
    state: Mutex<SimState>,
    changed: Notify,
}

struct SimState {
    sim: Sim,
    now: Box<dyn Fn() -> Stamp + Send>,
    next_run: u64,
    outputs: BTreeMap<RunId, mpsc::UnboundedSender<Output>>,
}

/// No such fault is possible now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NoSuchFault;

impl core::fmt::Debug for SimulatedCluster {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.debug_struct("SimulatedCluster").finish_non_exhaustive()
    }
}

impl SimulatedCluster {
    /// A cluster that runs by the clock `now`. A task on the current runtime drives it until the last clone of this handle is
    /// dropped.
    pub fn new(sim: Sim, now: impl Fn() -> Stamp + Send + std::marker::Sync + 'static) -> Self {
        let state = SimState { sim, now: Box::new(now), next_run: 0, outputs: BTreeMap::new() };
        let shared = Arc::new(ClusterShared { state: Mutex::new(state), changed: Notify::new() });
        let weak = Arc::downgrade(&shared);
        spawn_task(async move {
            loop {
                let Some(shared) = weak.upgrade() else { return };
                let next = shared.advance();
                let wait = next.map_or(Duration::from_millis(50), |next| next.since((shared.lock().now)()));
                // Wakes regularly, so that the task ends with its cluster.
                let wait = wait.clamp(Duration::from_millis(1), Duration::from_millis(250));
                tokio::select! {
                    biased;
                    () = sleep(wait) => {}
                    () = shared.changed.notified() => {}
                }
            }
        });
        Self { shared }
    }

    /// Lets the cluster run on by another clock, which must not be behind the old one.
    pub(crate) fn set_clock(&self, now: impl Fn() -> Stamp + Send + 'static) {
        self.shared.lock().now = Box::new(now);
    }

    /// This cluster as one of its scheduler inputs has it.
    pub(crate) fn at_input(
        &self,
        file: &str,
        now: impl Fn() -> Stamp + Send + std::marker::Sync + 'static,
    ) -> Option<Self> {
        let past = self.shared.lock().sim.at_input(file)?;
        Some(Self::new(past, now))
    }

    /// The nodes.
    pub fn nodes(&self) -> Vec<NodeKey> {
        self.shared.lock().sim.nodes()
    }

    /// The faults and repairs that are possible now.
    pub fn faults(&self) -> Vec<FaultMenuEntry> {
        self.shared.lock().sim.faults()
    }

    /// Injects the fault or repair with this key.
    pub fn inject(&self, key: char) -> Result<FaultMenuEntry, NoSuchFault> {
        self.shared.advance();
        let offer = {
            let mut state = self.shared.lock();
            let offer = state.sim.fault_menu().into_iter().find(|offer| offer.key == key).ok_or(NoSuchFault)?;
            state.sim.inject(&offer.fault);
            offer
        };
        self.shared.changed.notify_one();
        Ok(offer)
    }

    /// Lets a test read or change the simulation behind hatui's back.
    pub fn with_sim<T>(&self, work: impl FnOnce(&mut Sim) -> T) -> T {
        self.shared.advance();
        let result = work(&mut self.shared.lock().sim);
        self.shared.changed.notify_one();
        result
    }

    /// Those of [`Self::faults`], and the entries of an outage.
    pub(crate) fn fault_menu(&self) -> Vec<FaultMenuEntry> {
        self.shared.lock().sim.fault_menu()
    }

    fn start(&self, node: &NodeKey, argv: &Argv) -> (mpsc::UnboundedReceiver<Output>, RunId) {
        self.shared.advance();
        let (sender, output) = mpsc::unbounded_channel();
        let mut state = self.shared.lock();
        state.next_run += 1;
        let run = RunId(state.next_run);
        state.outputs.insert(run, sender);
        state.sim.start(run, node, argv);
        drop(state);
        self.shared.changed.notify_one();
        (output, run)
    }
}

impl ClusterShared {
    fn lock(&self) -> std::sync::MutexGuard<'_, SimState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Advances the cluster to the current time, and returns the time of its next event.
    fn advance(&self) -> Option<Stamp> {
        let mut state = self.lock();
        let now = (state.now)();
        for (_, run, output) in state.sim.advance(now) {
            let is_exit = matches!(output, Output::Exit(_));
            if let Some(sender) = state.outputs.get(&run) {
                let _ = sender.send(output);
            }
            if is_exit {
                state.outputs.remove(&run);
            }
        }
        state.sim.next_event()
    }
}

#[derive(Debug)]
pub(super) struct SimulatedConnection {
    cluster: SimulatedCluster,
    node: NodeKey,
}

impl SimulatedConnection {
    pub(super) async fn open(cluster: SimulatedCluster, node: NodeKey) -> Result<Self, TransportError> {
        let (mut output, run) = cluster.start(&node, &Argv::new("true"));
        let guard = CancelOnDrop { cluster: cluster.clone(), run };
        while let Some(piece) = output.recv().await {
            match piece {
                Output::Exit(Exit::Code(_)) => return Ok(Self { cluster, node }),
                Output::Exit(exit) => {
                    let message = if let Exit::NotStarted(why) = exit { why.to_string() } else { exit.to_string() };
                    return Err(TransportError::Other(message));
                }
                Output::Stdout(_) | Output::Stderr(_) => {}
            }
        }
        drop(guard);
        Err(TransportError::Other("connection lost".to_owned()))
    }

    pub(super) fn start(&self, argv: &Argv, permit: LanePermit, mut closed: ClosedSignal) -> Streams {
        let (mut from_sim, run) = self.cluster.start(&self.node, argv);
        let (streams, (sender, mut stdin)) = streams();
        let cluster = self.cluster.clone();
        spawn_task(async move {
            let guard = CancelOnDrop { cluster: cluster.clone(), run };
            let mut permit = Some(permit);
            let mut listening = true;
            loop {
                tokio::select! {
                    biased;
                    piece = from_sim.recv() => {
                        let Some(piece) = piece else { break };
                        // For a lost node, the simulator reports each program as not started, as if each had its own connection.
                        let piece = match piece {
                            Output::Exit(Exit::NotStarted(_)) => Output::Exit(Exit::Lost),
                            piece => piece,
                        };
                        if matches!(piece, Output::Exit(_)) {
                            drop(permit.take());
                        }
                        if sender.send(piece).await.is_err() {
                            break;
                        }
                    }
                    bytes = stdin.recv(), if listening => {
                        cluster.shared.advance();
                        if let Some(bytes) = bytes {
                            cluster.shared.lock().sim.stdin(run, &bytes);
                        } else {
                            listening = false;
                            cluster.shared.lock().sim.close_stdin(run);
                        }
                        cluster.shared.changed.notify_one();
                    }
                    () = sender.closed() => break,
                    () = closed.wait() => break,
                }
            }
            drop((guard, permit));
        });
        streams
    }
}

/// Cancels an abandoned run.
struct CancelOnDrop {
    cluster: SimulatedCluster,
    run: RunId,
}

impl Drop for CancelOnDrop {
    fn drop(&mut self) {
        let mut state = self.cluster.shared.lock();
        state.outputs.remove(&self.run);
        state.sim.cancel(self.run);
    }
}
