//! A session without a screen, for the subcommands.

mod reading;

use core::time::Duration;

use tokio::sync::mpsc;
use tokio::task::{JoinHandle, spawn_blocking};
use tokio::time::{Instant, Interval, MissedTickBehavior, interval};

pub(crate) use self::reading::read_within;
use super::clock::{Clock, instant};
use super::effects::carry_out;
use super::interrupts::{Interrupt, Interrupts};
use super::logins::{self, AskFor, Asked, FailedLogin};
use super::node_command::QueryPriority;
use super::node_pool::NodePool;
use super::node_task::MonitoredNode;
use super::progress_line::{Awaited, ProgressLine};
use super::reader::ReadMode;
use super::state::StateDir;
use crate::edit::prepare::{LocalAnswer, LocalQuestion};
use crate::session::effect::Effect;
use crate::session::{ClusterEvent, Recipient, Session};
use crate::transport::{LoginFailure, Transport};
use crate::wire::Argv;

/// The pause after a prompt, for a node that was not reachable behind it.
const PROMPT_PAUSE: Duration = Duration::from_secs(10);

/// A session that no terminal drives. Only provisioning keeps the screen, because it draws the picture of the stage.
#[derive(Debug)]
pub(crate) struct HeadlessSession<A = Box<Session>> {
    pub(crate) inner: A,
    pool: NodePool,
    events: mpsc::Receiver<ClusterEvent>,
    clock: Clock,
    state: StateDir,
    /// The signal handlers, installed by [`HeadlessSession::listen`] or the first step. Before that, signals end the process.
    interrupts: Option<Interrupts>,
    tick: Interval,
    /// Whether the session has ended itself.
    quit: bool,
    /// `None`: ssh asks for no login.
    prompts: Option<Prompts>,
    progress: Option<ProgressLine>,
    awaited: Awaited,
}

/// The prompts for the login to a node that is back.
#[derive(Debug)]
struct Prompts {
    next_at: Instant,
    /// `hatui` with the options for this cluster, for the advice after a prompt that has failed.
    hatui: Argv,
}

/// The reason why [`HeadlessSession::step`] returned.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum StepResult {
    /// The session processed an event or a tick of 0.5 s.
    Handled,
    /// A signal to end.
    Interrupted(Interrupt),
    /// The session has ended itself, or all connections are closed.
    Ended,
}

impl HeadlessSession {
    /// A step of a drill or a rolling run. Only the signal that begins its stop is returned; the next one ends hatui.
    pub(crate) async fn step_in_run(&mut self) -> StepResult {
        self.give_way();
        match self.step().await {
            StepResult::Interrupted(Interrupt::Gone) => self.inner.finish_run(),
            StepResult::Interrupted(_) if !self.inner.stop_run() => self.send(ClusterEvent::Terminate),
            other => return other,
        }
        StepResult::Handled
    }

    /// Ends the session now. A running command goes into the audit log without an exit.
    pub(crate) fn quit(&mut self) {
        self.inner.context.quit();
        let effects = self.inner.take_effects();
        self.perform(effects);
    }

    /// Starts to connect.
    pub(crate) fn start(session: Session, nodes: Vec<MonitoredNode>, clock: Clock, state: StateDir) -> Self {
        Self::start_with(session, nodes, clock, state, ReadMode::Watch)
    }

    pub(crate) fn start_with(
        session: Session,
        nodes: Vec<MonitoredNode>,
        clock: Clock,
        state: StateDir,
        mode: ReadMode,
    ) -> Self {
        Self::connect(Box::new(session), nodes, clock, state, mode)
    }
}

impl<A: Recipient> HeadlessSession<A> {
    /// Starts to connect. Simulated and recorded nodes always have watchers, which cost nothing there.
    pub(crate) fn connect(
        mut inner: A,
        nodes: Vec<MonitoredNode>,
        clock: Clock,
        state: StateDir,
        mode: ReadMode,
    ) -> Self {
        let is_real = nodes.iter().all(|node| matches!(node.transport, Transport::Ssh(_) | Transport::Local));
        let mode = if is_real { mode } else { ReadMode::Watch };
        if mode == ReadMode::Once {
            inner.session_mut().check_with_readers();
        }
        let (pool, _, events) = NodePool::start_with(nodes, clock, mode);
        let mut tick = interval(Duration::from_millis(500));
        tick.set_missed_tick_behavior(MissedTickBehavior::Skip);
        Self {
            inner,
            pool,
            events,
            clock,
            state,
            interrupts: None,
            tick,
            quit: false,
            prompts: None,
            progress: None,
            awaited: Awaited::Checks,
        }
    }

    /// A person waits for the first answer, so its queries have the normal priority. That ends with [`Self::give_way`].
    pub(crate) fn hurry(&mut self) {
        self.pool.priority = QueryPriority::Awaited;
    }

    /// Keeps this line up to date, until it is replaced or the session stops. Nothing else may be printed meanwhile.
    pub(crate) fn show_progress(&mut self, line: Option<ProgressLine>) {
        self.progress = line;
    }

    fn await_next(&mut self, awaited: Awaited) {
        self.awaited = awaited;
        self.update_progress();
    }

    fn update_progress(&mut self) {
        if let Some(line) = &mut self.progress {
            line.update(&self.awaited, self.inner.session().live());
        }
    }

    /// From now on the queries repeat by themselves, and wait while the cluster works.
    pub(crate) fn give_way(&mut self) {
        self.pool.priority = QueryPriority::Periodic;
        self.inner.session_mut().context.wanted.is_continuous = true;
    }

    /// From now on, a signal does not end the process: [`HeadlessSession::step`] returns it.
    pub(crate) fn listen(&mut self) {
        self.interrupts = self.interrupts.take().or_else(|| Interrupts::listen().ok());
    }

    /// From now on, ssh asks for the login to a node that has rebooted, until one is refused or cancelled. hatui itself must not read the
    /// terminal then.
    pub(crate) fn ask_for_logins(&mut self, hatui: Argv) {
        self.prompts = self.inner.session().live().has_terminal().then(|| Prompts { next_at: instant(), hatui });
    }

    /// Lets ssh ask while the session goes on; `None`: no node needs that. Ctrl-C at the prompt counts as an interrupt.
    async fn log_in(&mut self) -> Option<StepResult> {
        let nodes = self.pool.transports();
        let is_needed = || nodes.iter().any(|node| AskFor::Awaited.includes(node));
        if !is_needed() {
            return None;
        }
        let watch = async || {
            tokio::select! {
                interrupt = next_interrupt(&mut self.interrupts) => return Some(interrupt),
                Some(event) = self.events.recv() => self.send(event),
                _ = self.tick.tick() => self.send(ClusterEvent::Tick),
            }
            None
        };
        let Asked { failed, mut signal } =
            logins::ask_while_watching(logins::ask_again(&nodes, AskFor::Awaited), is_needed, watch).await;
        let Prompts { hatui, .. } = self.prompts.take()?;
        match failed {
            Some(FailedLogin { host, failure: LoginFailure::OfSudo(cause) }) => {
                logins::show(&format!("{host}: {cause}"));
            }
            // What the user types next is not meant as a password.
            Some(FailedLogin { host, failure }) => {
                signal = signal.or((failure == LoginFailure::Cancelled).then_some(Interrupt::Key));
                logins::show(&format!("{host}: to log in again, run on another terminal: {hatui} connect --keep 1h"));
            }
            None => self.prompts = Some(Prompts { next_at: instant() + PROMPT_PAUSE, hatui }),
        }
        Some(signal.map_or(StepResult::Handled, StepResult::Interrupted))
    }

    /// Waits for the next event and passes it to the session.
    pub(crate) async fn step(&mut self) -> StepResult {
        if self.quit {
            return StepResult::Ended;
        }
        self.listen();
        if self.prompts.as_ref().is_some_and(|prompts| instant() >= prompts.next_at)
            && let Some(result) = self.log_in().await
        {
            return result;
        }
        // Each tick rebuilds the state, and that of a file does not age while the scheduler works on it.
        let is_still = self.inner.session().live().is_recorded() && self.inner.session().has_running_commands();
        let event = tokio::select! {
            interrupt = next_interrupt(&mut self.interrupts) => return StepResult::Interrupted(interrupt),
            event = self.events.recv() => event,
            _ = self.tick.tick(), if !is_still => Some(ClusterEvent::Tick),
        };
        let Some(event) = event else { return StepResult::Ended };
        self.send(event);
        StepResult::Handled
    }

    /// Reads what a change of the configuration needs from this machine.
    pub(crate) fn read_for_edit(&self, question: LocalQuestion) -> JoinHandle<LocalAnswer> {
        let state = self.state.clone();
        spawn_blocking(move || super::edit_input::answer(&question, &state))
    }

    /// Passes an event to the session and performs the effects.
    pub(crate) fn send(&mut self, event: ClusterEvent) {
        let effects = self.inner.receive(event, self.clock.now());
        self.perform(effects);
        self.update_progress();
    }

    /// Performs effects of the session.
    pub(crate) fn perform(&mut self, effects: Vec<Effect>) {
        for effect in effects {
            match carry_out(effect, &mut self.pool, &self.state) {
                Ok(Some(event)) => self.send(event),
                Ok(None) => {}
                Err(effect) => self.quit |= *effect == Effect::Quit,
            }
        }
    }

    /// Closes the connections.
    pub(crate) async fn stop(self) {
        drop(self.progress);
        self.pool.close(self.events).await;
        self.state.finish().await;
    }
}

async fn next_interrupt(interrupts: &mut Option<Interrupts>) -> Interrupt {
    match interrupts {
        Some(interrupts) => interrupts.next().await,
        None => core::future::pending().await,
    }
}
