//! The monitor on its terminal: events in, effects out, a new frame after a change.

mod event_loop;

use core::time::Duration;
use std::io::{self};
use std::sync::Arc;

use crossterm::event::Event as Raw;
use tokio::sync::mpsc;
use tokio::time::{Interval, MissedTickBehavior, interval};

use self::event_loop::event_loop;
use super::background::Background;
use super::clock::Clock;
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
use crate::ui::Appearance;
use crate::ui::hits::HitMap;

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
