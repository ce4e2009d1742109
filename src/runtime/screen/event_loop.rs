//! The loop of one session on the terminal: draw, wait, react.

use core::time::Duration;
use std::io;

use crossterm::event::Event as Raw;
use futures_util::StreamExt as _;
use tokio::signal::unix::{Signal, SignalKind, signal};
use tokio::time::{Instant, Interval, sleep, sleep_until};

use super::{LoopAction, MonitorSession, SharedTerminal, WantedState, watch_tick};
use crate::app::event::Event;
use crate::runtime::clock::{instant, utc_offset_seconds};
use crate::runtime::interrupts::Interrupt;
use crate::runtime::terminal;
use crate::session::ClusterEvent;
use crate::text::Key;
use crate::ui;
use crate::ui::hits::HitMap;

/// The shortest time between two frames. Only differences are sent to the terminal, so that a slow line can keep up.
const FRAME: Duration = Duration::from_millis(33);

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

pub(super) async fn event_loop(
    session: &mut MonitorSession,
    terminal: &mut SharedTerminal<'_>,
) -> io::Result<WantedState> {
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
            zone: utc_offset_seconds(),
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
