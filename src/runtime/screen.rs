//! The event loop of the monitor: events in, effects out, a new frame after a change.

use core::time::Duration;
use std::io::{self};
use std::sync::Arc;

use crossterm::event::Event as Raw;
use futures_util::StreamExt as _;
use tokio::signal::unix::{Signal, SignalKind, signal};
use tokio::sync::mpsc;
use tokio::time::{Instant, Interval, MissedTickBehavior, interval, sleep, sleep_until};

use super::background::Background;
use super::clock::{Clock, instant};
use super::effects::{carry_out, dispatch};
use super::history::PastCluster;
use super::interrupts::{Interrupt, Interrupts};
use super::logins::{self, AskFor, Asked};
use super::monitor_records::RunRecorder;
use super::node_pool::NodePool;
use super::state::StateDir;
use super::terminal::{self, FullScreen};
use super::terminal_input::TerminalInput;
use super::unmarked_paste::AfterEnter;
use super::{fault_offers, input, unmarked_paste};
use crate::app::App;
use crate::app::NextScreen;
use crate::app::event::Event;
use crate::history::History;
use crate::model::Text;
use crate::runtime::stream::print_notice;
use crate::session::effect::Effect;
use crate::session::{CheckScope, ClusterEvent};
use crate::text::Key;
use crate::transport::SimulatedCluster;
use crate::ui::hits::HitMap;
use crate::ui::{self, Appearance};

/// The shortest time between two frames. Only differences are sent to the terminal, so that a slow line can keep up.
const FRAME: Duration = Duration::from_millis(33);

/// The longest wait for a recorded state before its screen opens.
const PAST_WAIT: Duration = Duration::from_secs(2);

/// A session of the monitor.
#[derive(Debug)]
pub(crate) struct MonitorSession {
    /// The application state.
    pub(crate) app: App,
    /// The connections to the nodes.
    pub(crate) pool: NodePool,
    /// Their events.
    pub(crate) events: mpsc::Receiver<ClusterEvent>,
    /// The simulator, if the cluster is simulated.
    pub(crate) demo: Option<SimulatedCluster>,
    /// Colours and symbols.
    pub(crate) appearance: Appearance,
    /// Whether the theme follows the terminal's background.
    pub(crate) asks_background: bool,
    /// The clock.
    pub(crate) clock: Clock,
    /// Whether the mouse is used.
    pub(crate) mouse: bool,
    /// Journal, audit log and times on disk.
    pub(crate) state: StateDir,
    /// The slow work, such as reading the history.
    pub(crate) background: Background,
    pub(crate) recorder: Option<RunRecorder>,
}

/// Runs a session until the user quits. Returns what the user has switched to.
pub(crate) async fn run(mut session: MonitorSession) -> io::Result<Option<NextScreen>> {
    session.app.set_cluster_names(session.background.cluster_names());
    let mut guard = FullScreen::take(session.mouse)?;
    let outcome = show(&mut session, &mut guard).await;
    drop(guard);
    for message in session.app.exit_messages() {
        print_notice(&format!("hatui: {message}"));
    }
    session.pool.close(session.events).await;
    session.state.finish().await;
    outcome.map(|()| session.app.next_screen().cloned())
}

/// What the sessions on one terminal share.
struct SharedTerminal<'a> {
    guard: &'a mut FullScreen,
    keys: TerminalInput,
    interrupts: Interrupts,
    /// Without a terminal nothing is drawn, but a running action is still finished.
    is_gone: bool,
    /// Whether SIGTERM or SIGINT has asked hatui to end.
    is_ending: bool,
}

/// The recorded state that the user has asked for; `None`: the session has ended.
type WantedState = Option<(Arc<History>, usize)>;

/// Shows a session, and the recorded states that the user opens from it.
async fn show(session: &mut MonitorSession, guard: &mut FullScreen) -> io::Result<()> {
    let mut console = SharedTerminal {
        guard,
        keys: TerminalInput::new(session.asks_background),
        interrupts: Interrupts::listen()?,
        is_gone: false,
        is_ending: false,
    };
    let state = session.state.clone();
    session.pool.send_when_ready(async move { state.load_past().await });
    let state = session.state.clone();
    session.pool.send_when_ready(async move {
        let warnings = state.warnings().await;
        (!warnings.is_empty()).then(|| ClusterEvent::Failed(Text::from(warnings.join("; "))))
    });
    while let Some(wanted) = event_loop(session, &mut console).await? {
        let past = Box::pin(show_past(Some(wanted), session.demo.clone(), session.appearance, &mut console));
        let shown = tokio::select! {
            shown = past => shown,
            () = session.keep_watching() => Ok(()),
        };
        if let Err(why) = shown {
            session.handle(ClusterEvent::Failed(Text::from(why)), console.guard);
        }
    }
    Ok(())
}

async fn show_past(
    mut wanted: WantedState,
    demo: Option<SimulatedCluster>,
    appearance: Appearance,
    console: &mut SharedTerminal<'_>,
) -> Result<(), String> {
    while let Some((history, position)) = wanted {
        let PastCluster { session, node, clock } =
            PastCluster::open(&history, position, demo.as_ref(), None).await.map_err(|error| error.in_one_line())?;
        let mut app = App::showing(session);
        app.show_recorded(history, position);
        app.set_nested();
        let (mut pool, _, mut events) = NodePool::connect(vec![node], clock);
        let state = StateDir::nowhere();
        // An empty screen between two states would hide what has changed.
        super::once::gather_data(&mut app, &mut events, clock, PAST_WAIT, |effect| {
            carry_out(effect, &mut pool, &state).ok().flatten()
        })
        .await;
        let appearance = Appearance { clock: app.session.utc_offset_s(), ..appearance };
        let mut past = MonitorSession {
            app: app.checking(CheckScope::Failover),
            pool,
            events,
            demo: None,
            appearance,
            asks_background: false,
            clock,
            mouse: false,
            state,
            background: Background::new(None),
            recorder: None,
        };
        let next = event_loop(&mut past, console).await;
        past.pool.close(past.events).await;
        wanted = next.map_err(|error| error.to_string())?;
    }
    Ok(())
}

/// What ends a wait of the event loop.
enum Wake {
    Interrupt(Interrupt),
    /// hatui was suspended, and runs again.
    Continued,
    FrameTaken(io::Result<()>),
    /// `None`: the terminal has ended.
    Input(Option<io::Result<Raw>>),
    FrameDue,
    Second,
    Event(Event),
    /// The pool of nodes has ended.
    NoMoreEvents,
}

/// The event loop of one session on the terminal.
struct EventLoop<'s, 't> {
    session: &'s mut MonitorSession,
    terminal: &'s mut SharedTerminal<'t>,
    continued: Signal,
    seconds: Interval,
    /// What the events so far ask for.
    wanted: LoopAction,
    last_frame: Option<Instant>,
    /// Whether the terminal has not taken the last frame yet.
    is_sending: bool,
    hits: HitMap,
    /// Why the terminal has failed, unless a signal explains it.
    failure: Option<io::Error>,
    /// The offset of the local time from UTC, in seconds.
    zone: i32,
}

async fn event_loop(session: &mut MonitorSession, terminal: &mut SharedTerminal<'_>) -> io::Result<WantedState> {
    let mut events = EventLoop::begin(session, terminal)?;
    while !events.wanted.quit {
        let signal_at_prompt = events.log_in_if_wanted().await;
        if let Err(error) = events.draw_if_due() {
            // A closed terminal fails before its signal arrives.
            events.lose_terminal(Some(error));
        }
        let wake = match signal_at_prompt {
            Some(interrupt) => Wake::Interrupt(interrupt),
            None if events.wanted.quit => break,
            None => events.wait().await,
        };
        events.react(wake).await;
        let wanted_state = events.session.app.take_wanted_state();
        if wanted_state.is_some() && !events.terminal.is_ending && !events.terminal.is_gone {
            return Ok(wanted_state);
        }
    }
    events.failure.map_or(Ok(None), Err)
}

impl<'s, 't> EventLoop<'s, 't> {
    fn begin(session: &'s mut MonitorSession, terminal: &'s mut SharedTerminal<'t>) -> io::Result<Self> {
        let continued = signal(SignalKind::from_raw(rustix::process::Signal::CONT.as_raw()))?;
        let seconds = watch_tick();
        let first = if terminal.is_ending {
            ClusterEvent::Terminate.into()
        } else if terminal.is_gone {
            ClusterEvent::HangUp.into()
        } else {
            let size = terminal.guard.size()?;
            Event::Resize { columns: size.width, rows: size.height }
        };
        // A menu that is filled after it has opened would refuse the first key.
        session.update_faults();
        let wanted = session.handle(first, terminal.guard);
        Ok(Self {
            session,
            terminal,
            continued,
            seconds,
            wanted,
            last_frame: None,
            is_sending: false,
            hits: HitMap::default(),
            failure: None,
            zone: super::clock::utc_offset_seconds(),
        })
    }

    /// Returns a signal that has ended a prompt.
    async fn log_in_if_wanted(&mut self) -> Option<Interrupt> {
        let effect = self.wanted.logs_in.take()?;
        self.wanted.draw = true;
        let SharedTerminal { guard, keys, interrupts, .. } = self.terminal;
        Box::pin(self.session.log_in(&effect, keys, guard, interrupts)).await
    }

    /// When the next frame may be drawn; `None`: none is wanted, or the terminal cannot take one.
    fn frame_due(&self) -> Option<Instant> {
        if !self.wanted.draw || self.is_sending || self.terminal.is_gone {
            return None;
        }
        Some(self.last_frame.map_or_else(instant, |last| last + FRAME))
    }

    fn draw_if_due(&mut self) -> io::Result<()> {
        if self.frame_due().is_none_or(|due| instant() < due) {
            return Ok(());
        }
        let session = &mut *self.session;
        session.appearance = self.terminal.keys.adapted(session.appearance);
        let drawn =
            self.terminal.guard.draw(|frame| self.hits = ui::draw_with_hits(frame, &session.app, session.appearance));
        session.app.frame_sent();
        self.last_frame = Some(instant());
        self.is_sending = true;
        self.wanted.draw = false;
        drawn
    }

    /// Of several causes, the first in this order wins.
    async fn wait(&mut self) -> Wake {
        let has_terminal = !self.terminal.is_gone;
        let frame_due = self.frame_due();
        let timer = self.session.app.wake_at().map(|at| at.since(self.session.clock.now()));
        tokio::select! {
            biased;
            interrupt = self.terminal.interrupts.next() => Wake::Interrupt(interrupt),
            _ = self.continued.recv() => Wake::Continued,
            taken = terminal::frame_taken(), if self.is_sending && has_terminal => Wake::FrameTaken(taken),
            raw = self.terminal.keys.next(), if has_terminal => Wake::Input(raw),
            // After the keys: one that waits to be read has followed at once.
            () = sleep(timer.unwrap_or_default()), if timer.is_some() => Wake::Event(ClusterEvent::Tick.into()),
            () = sleep_until(frame_due.unwrap_or_else(instant)), if frame_due.is_some() => Wake::FrameDue,
            Some(result) = self.session.background.results.recv() => Wake::Event(result),
            event = self.session.events.recv() => event.map_or(Wake::NoMoreEvents, |event| Wake::Event(event.into())),
            _ = self.seconds.tick() => Wake::Second,
        }
    }

    async fn react(&mut self, wake: Wake) {
        match wake {
            Wake::Interrupt(Interrupt::Gone) => self.lose_terminal(None),
            Wake::Interrupt(_) => {
                self.terminal.is_ending = true;
                self.handle(ClusterEvent::Terminate);
            }
            Wake::Continued => self.handle(Event::Key(Key::Ctrl('l'))),
            Wake::FrameTaken(Ok(())) => {
                self.is_sending = false;
                self.session.app.frame_taken(self.session.clock.now());
            }
            Wake::FrameTaken(Err(error)) => self.lose_terminal(Some(error)),
            Wake::Input(Some(Ok(raw))) => {
                let SharedTerminal { guard, keys, .. } = self.terminal;
                let action = self.session.handle_input(raw, keys, &self.hits, guard).await;
                self.wanted.add(action);
            }
            Wake::Input(_) => {
                self.terminal.is_gone = true;
                self.handle(ClusterEvent::HangUp);
            }
            Wake::FrameDue => {}
            Wake::Second => {
                self.session.follow_zone(&mut self.zone);
                self.session.update_faults();
                self.handle(ClusterEvent::Tick);
            }
            Wake::Event(event) => self.handle(event),
            Wake::NoMoreEvents => self.wanted.quit = true,
        }
    }

    fn handle(&mut self, event: impl Into<Event>) {
        let action = self.session.handle(event, self.terminal.guard);
        self.wanted.add(action);
    }

    /// `None`: a signal says so, which also explains an earlier failure.
    fn lose_terminal(&mut self, failure: Option<io::Error>) {
        self.terminal.is_gone = true;
        self.failure = failure;
        self.handle(ClusterEvent::HangUp);
    }
}

/// The result of an event for the loop.
#[derive(Debug, Clone, Default)]
struct LoopAction {
    quit: bool,
    draw: bool,
    /// The effect for which the screen is to be left.
    logs_in: Option<Effect>,
}

impl LoopAction {
    /// Adds the result of a later event.
    fn add(&mut self, later: Self) {
        *self = Self { quit: self.quit || later.quit, draw: self.draw || later.draw, logs_in: later.logs_in };
    }
}

/// A tick each second.
fn watch_tick() -> Interval {
    let mut tick = interval(Duration::from_secs(1));
    tick.set_missed_tick_behavior(MissedTickBehavior::Skip);
    tick
}

impl MonitorSession {
    /// Leaves the screen for the prompts of ssh and sudo. An action or a run goes on. Returns a signal that came meanwhile.
    async fn log_in(
        &mut self,
        wanted: &Effect,
        keys: &mut TerminalInput,
        guard: &mut FullScreen,
        interrupts: &mut Interrupts,
    ) -> Option<Interrupt> {
        keys.stop_reading();
        terminal::leave();
        let (nodes, monitored) = (self.pool.transports(), self.pool.nodes());
        let asking = async {
            super::output_queue::taken().await;
            let Effect::UseSudo(keys) = wanted else { return logins::ask_again(&nodes, AskFor::Refused).await };
            let denied = monitored.into_iter().filter(|node| keys.contains(&node.key));
            logins::use_sudo(&nodes, &denied.map(|node| node.transport).collect::<Vec<_>>()).await
        };
        let is_needed = || nodes.iter().any(|node| AskFor::Refused.includes(node));
        let mut tick = watch_tick();
        let watch = async || {
            tokio::select! {
                interrupt = interrupts.next() => Some(interrupt),
                () = self.watch_once(&mut tick) => None,
            }
        };
        let Asked { failed, signal } = logins::ask_while_watching(asking, is_needed, watch).await;
        let _ = guard.take_again();
        if let Some(message) = failed.and_then(|failed| failed.message()) {
            self.send(ClusterEvent::Failed(message));
        }
        signal
    }

    /// Follows the cluster while another session or ssh has the screen.
    async fn keep_watching(&mut self) {
        let mut tick = watch_tick();
        loop {
            self.watch_once(&mut tick).await;
        }
    }

    async fn watch_once(&mut self, tick: &mut Interval) {
        let event: Event = tokio::select! {
            Some(event) = self.events.recv() => event.into(),
            _ = tick.tick() => ClusterEvent::Tick.into(),
        };
        self.send(event);
    }

    /// Passes an event to the app, and performs the effects. Returns those on the terminal and the simulator.
    fn send(&mut self, event: impl Into<Event>) -> Vec<Effect> {
        let mut left = Vec::new();
        let effects = self.app.handle(event, self.clock.now());
        dispatch(&mut self.app, effects, self.clock, |effect| {
            carry_out(effect, &mut self.pool, &self.state).unwrap_or_else(|effect| {
                left.extend(self.background.start(*effect, &self.pool, &self.state, self.clock));
                None
            })
        });
        self.recorder.iter_mut().for_each(|recorder| recorder.follow(&mut self.app));
        left
    }

    /// Follows the begin and the end of summer time. A recorded state keeps the zone of its own time.
    fn follow_zone(&mut self, known: &mut i32) {
        let offset = super::clock::utc_offset_seconds();
        if core::mem::replace(known, offset) != offset && !self.app.session.live().is_recorded() {
            self.app.session.set_utc_offset(offset);
            self.appearance.clock = offset;
        }
    }

    /// Tells the app which faults of the demo are possible now.
    fn update_faults(&mut self) {
        let offers = self
            .demo
            .as_ref()
            .filter(|_| !self.app.session.is_drill_on_stage())
            .map(|demo| fault_offers(&demo.fault_menu()));
        if let Some(offers) = offers.filter(|offers| offers != self.app.faults()) {
            self.send(Event::Faults(offers));
        }
    }

    fn inject(&mut self, key: char) {
        if self.demo.as_ref().is_some_and(|demo| demo.inject(key).is_err()) {
            self.send(ClusterEvent::Failed(Text::new("fault not possible now")));
        }
        self.update_faults();
    }

    /// Handles a key, the mouse or a paste.
    async fn handle_input(
        &mut self,
        first: Raw,
        keys: &mut TerminalInput,
        hits: &HitMap,
        guard: &mut FullScreen,
    ) -> LoopAction {
        let ends_line = input::key(&first) == Some(Key::Enter) && self.app.is_typing();
        let ahead =
            if ends_line { unmarked_paste::keys_after_enter(keys).await } else { AfterEnter::Typed(Vec::new()) };
        let ahead = match ahead {
            AfterEnter::Typed(ahead) => ahead,
            AfterEnter::Pasted(lines) => return self.handle(Event::PastedLines(lines), guard),
        };

        let mut action = LoopAction::default();
        for raw in core::iter::once(first).chain(ahead) {
            if !action.quit
                && let Some(event) = input::event_of(&raw, hits)
            {
                action.add(self.handle(event, guard));
            }
        }
        action
    }

    /// Passes an event to the app and performs all effects. Errors of the terminal are ignored: the next frame fails too.
    fn handle(&mut self, event: impl Into<Event>, guard: &mut FullScreen) -> LoopAction {
        let effects = self.send(event);
        for effect in &effects {
            match effect {
                Effect::Suspend => drop(guard.suspend()),
                Effect::Redraw => drop(guard.clear()),
                Effect::Copy(text) => drop(terminal::copy(text)),
                Effect::Inject(key) => self.inject(*key),
                _ => {}
            }
        }
        LoopAction {
            quit: effects.contains(&Effect::Quit),
            draw: self.app.session.take_changed() || !effects.is_empty(),
            logs_in: effects.iter().find(|effect| matches!(effect, Effect::LogIn | Effect::UseSudo(_))).cloned(),
        }
    }
}
