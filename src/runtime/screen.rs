//! The event loop of the monitor: events in, effects out, a new frame after a change.

use core::future::poll_fn;
use core::time::Duration;
use std::io::{self, Write as _};
use std::sync::Arc;

use crossterm::event::{Event as Raw, EventStream};
use futures_util::Stream;
use tokio::signal::unix::{SignalKind, signal};
use tokio::sync::mpsc;
use tokio::time::{Instant, MissedTickBehavior, interval, sleep_until};

use super::background::Background;
use super::clock::{Clock, instant};
use super::effects::{dispatch, perform};
use super::fleet::Fleet;
use super::history::PastCluster;
use super::interrupts::{Interrupt, Interrupts};
use super::node_pool::NodePool;
use super::state::StateDir;
use super::terminal::TerminalGuard;
use super::{fault_menu, input, unmarked_paste};
use crate::app::event::{Effect, Event};
use crate::app::{App, CheckScope, Key};
use crate::history::History;
use crate::model::Text;
use crate::transport::SimulatedCluster;
use crate::ui::{self, Appearance};

/// The shortest time between two frames. Only differences are sent to the terminal, so that a slow line can keep up.
const FRAME: Duration = Duration::from_millis(33);

/// The longest wait for a recorded state before its screen opens.
const PAST_WAIT: Duration = Duration::from_secs(2);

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
    run_in(session, None).await.map(drop)
}

/// Runs the session of one cluster of several. Returns the cluster that the user has switched to.
pub(crate) async fn run_in(mut session: Session, fleet: Option<Fleet>) -> io::Result<Option<String>> {
    session.app.set_cluster_names(fleet.as_ref().map_or(&[], Fleet::names));
    let mut guard = TerminalGuard::take(session.mouse)?;
    let outcome = show(&mut session, &mut guard, Background::new(fleet)).await;
    drop(guard);
    for message in session.app.exit_messages() {
        let _ = writeln!(io::stderr(), "hatui: {message}");
    }
    session.crew.stop(session.seen).await;
    session.state.finish().await;
    outcome.map(|()| session.app.next_cluster().map(str::to_owned))
}

/// What the sessions on one terminal share.
struct Console<'a> {
    guard: &'a mut TerminalGuard,
    keys: EventStream,
    interrupts: Interrupts,
    /// Without a terminal nothing is drawn, but running actions are still finished or undone.
    is_gone: bool,
    /// Whether a signal has asked hatui to end.
    is_ending: bool,
}

/// The recorded state that the user has asked for; `None`: the session has ended.
type WantedState = Option<(Arc<History>, usize)>;

/// Shows a session, and the recorded states that the user opens from it.
async fn show(session: &mut Session, guard: &mut TerminalGuard, mut background: Background) -> io::Result<()> {
    let mut console = Console {
        guard,
        keys: EventStream::new(),
        interrupts: Interrupts::listen()?,
        is_gone: false,
        is_ending: false,
    };
    let state = session.state.clone();
    session.crew.send_when_ready(async move { state.past().await });
    let state = session.state.clone();
    session.crew.send_when_ready(async move {
        let warnings = state.warnings().await;
        (!warnings.is_empty()).then(|| Event::Failed(Text::from(warnings.join("; "))))
    });
    while let Some(wanted) = event_loop(session, &mut console, &mut background).await? {
        let past = Box::pin(show_past(Some(wanted), session.demo.clone(), session.look, &mut console));
        let shown = tokio::select! {
            shown = past => shown,
            () = session.keep_watching() => Ok(()),
        };
        if let Err(why) = shown {
            session.handle(Event::Failed(Text::from(why)), console.guard);
        }
    }
    Ok(())
}

async fn show_past(
    mut wanted: WantedState,
    demo: Option<SimulatedCluster>,
    look: Appearance,
    console: &mut Console<'_>,
) -> Result<(), String> {
    while let Some((history, position)) = wanted {
        let PastCluster { mut app, node, clock } =
            PastCluster::open(&history, position, demo.as_ref(), None).await.map_err(|error| error.in_one_line())?;
        app.set_nested();
        let (mut crew, _, mut seen) = NodePool::start(vec![node], clock);
        let state = StateDir::nowhere();
        // An empty screen between two states would hide what has changed.
        super::once::gather(&mut app, &mut seen, clock, PAST_WAIT, |effect| {
            perform(effect, &mut crew, &state).ok().flatten()
        })
        .await;
        let look = Appearance { clock: app.utc_offset_s(), ..look };
        let mut past = Session {
            app: app.checking(CheckScope::Failover),
            crew,
            seen,
            demo: None,
            look,
            clock,
            mouse: false,
            state,
        };
        let next = event_loop(&mut past, console, &mut Background::new(None)).await;
        past.crew.stop(past.seen).await;
        wanted = next.map_err(|error| error.to_string())?;
    }
    Ok(())
}

async fn event_loop(
    session: &mut Session,
    console: &mut Console<'_>,
    background: &mut Background,
) -> io::Result<WantedState> {
    let Console { guard, keys, interrupts, is_gone, is_ending } = console;
    let mut continued = signal(SignalKind::from_raw(SIGCONT))?;
    let mut tick = interval(Duration::from_secs(1));
    tick.set_missed_tick_behavior(MissedTickBehavior::Skip);
    let first = if *is_gone || *is_ending {
        Event::Terminate
    } else {
        let size = guard.terminal.size()?;
        Event::Resize { columns: size.width, rows: size.height }
    };
    // A menu that is filled after it has opened would refuse the first key.
    session.update_faults();
    let mut changed = session.handle(first, guard);
    let mut last_frame: Option<Instant> = None;
    let mut outcome = Ok(None);
    while !changed.quit {
        let due = last_frame.map_or_else(instant, |last| last + FRAME);
        if changed.draw && !*is_gone && instant() >= due {
            let failed = guard.terminal.draw(|frame| ui::draw(frame, &session.app, &session.look)).err();
            last_frame = Some(instant());
            changed.draw = false;
            if let Some(error) = failed {
                // A closed terminal fails before its signal arrives.
                (*is_gone, outcome) = (true, Err(error));
                changed = session.handle(Event::Terminate, guard);
                continue;
            }
        }
        let more = tokio::select! {
            biased;
            interrupt = interrupts.next() => {
                *is_ending = true;
                *is_gone |= interrupt == Interrupt::Gone;
                session.handle(Event::Terminate, guard)
            }
            _ = continued.recv() => session.handle(Event::Key(Key::Ctrl('l')), guard),
            raw = poll_fn(|context| Pin::new(&mut *keys).poll_next(context)), if !*is_gone => if let Some(Ok(raw)) = raw {
                session.handle_input(raw, keys, guard).await
            } else {
                *is_gone = true;
                session.handle(Event::Terminate, guard)
            },
            () = sleep_until(due), if changed.draw && !*is_gone => LoopAction::default(),
            Some(result) = background.results.recv() => {
                session.app.add_result(result);
                // A result can start a preview, whose effects leave the app with the next event.
                LoopAction { draw: true, ..session.handle(Event::Tick, guard) }
            }
            event = session.seen.recv() => match event {
                Some(event) => session.handle(event, guard),
                None => LoopAction { quit: true, draw: false },
            },
            _ = tick.tick() => {
                session.update_faults();
                session.handle(Event::Tick, guard)
            }
        };
        for job in session.app.take_jobs() {
            background.start(job, &session.crew, &session.state, session.clock);
        }
        if let Some(wanted) = session.app.take_wanted_state().filter(|_| !*is_ending) {
            return Ok(Some(wanted));
        }
        changed = LoopAction { quit: more.quit, draw: changed.draw || more.draw };
    }
    outcome
}

/// SIGCONT on Linux: hatui was stopped and is continued.
const SIGCONT: i32 = 18;

/// The result of an event for the loop.
#[derive(Debug, Clone, Copy, Default)]
struct LoopAction {
    quit: bool,
    draw: bool,
}

impl Session {
    /// Follows the cluster while another session has the screen.
    async fn keep_watching(&mut self) {
        let mut tick = interval(Duration::from_secs(1));
        tick.set_missed_tick_behavior(MissedTickBehavior::Skip);
        loop {
            let event = tokio::select! {
                Some(event) = self.seen.recv() => event,
                _ = tick.tick() => Event::Tick,
            };
            self.send(event);
        }
    }

    /// Passes an event to the app, and performs the effects. Returns those on the terminal and the simulator.
    fn send(&mut self, event: Event) -> Vec<Effect> {
        let mut left = Vec::new();
        dispatch(&mut self.app, event, self.clock, |effect| {
            perform(effect, &mut self.crew, &self.state).unwrap_or_else(|effect| {
                left.push(*effect);
                None
            })
        });
        left
    }

    /// Tells the app which faults of the demo are possible now.
    fn update_faults(&mut self) {
        let offers = self.demo.as_ref().map(fault_menu);
        if let Some(offers) = offers.filter(|offers| offers != self.app.faults()) {
            self.send(Event::Faults(offers));
        }
    }

    fn inject(&mut self, key: char) {
        if self.demo.as_ref().is_some_and(|demo| demo.press(key).is_err()) {
            self.send(Event::Failed(Text::new("fault not possible now")));
        }
        self.update_faults();
    }

    /// Handles a key, the mouse or a paste.
    async fn handle_input(&mut self, first: Raw, keys: &mut EventStream, guard: &mut TerminalGuard) -> LoopAction {
        let ends_line = input::key(&first) == Some(Key::Enter) && self.app.is_typing();
        let ahead = if ends_line { unmarked_paste::keys_after_enter(keys).await } else { Some(Vec::new()) };
        let Some(ahead) = ahead else {
            self.app.refuse_pasted_lines();
            return self.handle(Event::Tick, guard);
        };

        let mut action = LoopAction::default();
        for raw in core::iter::once(first).chain(ahead) {
            let event = if let Raw::Paste(text) = &raw {
                self.app.paste(text);
                Some(Event::Tick)
            } else {
                input::event(&raw, &self.app, &self.look)
            };
            if let Some(event) = event.filter(|_| !action.quit) {
                let next = self.handle(event, guard);
                action = LoopAction { quit: next.quit, draw: action.draw || next.draw };
            }
        }
        action
    }

    /// Passes an event to the app and performs all effects. Errors of the terminal are ignored: the next frame fails too.
    fn handle(&mut self, event: Event, guard: &mut TerminalGuard) -> LoopAction {
        let effects = self.send(event);
        for effect in &effects {
            match effect {
                Effect::Suspend => drop(guard.suspend()),
                Effect::Redraw => drop(guard.clear()),
                Effect::Copy(text) => drop(guard.copy(text)),
                Effect::Inject(key) => self.inject(*key),
                _ => {}
            }
        }
        LoopAction { quit: effects.contains(&Effect::Quit), draw: self.app.take_changed() || !effects.is_empty() }
    }
}
