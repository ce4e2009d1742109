//! The event loop of the wizard on a terminal: keys, signals and reports in, a new frame after each.

use std::io;

use crossterm::event::Event as Raw;
use futures_util::StreamExt as _;

use super::{Connections, EffectRunner, WizardEnding};
use crate::runtime::input;
use crate::runtime::interrupts::{Interrupt, Interrupts};
use crate::runtime::logins::{Asked, ask_while_watching};
use crate::runtime::terminal::{FullScreen, frame_taken, leave};
use crate::runtime::terminal_input::TerminalInput;
use crate::text::Key;
use crate::ui::hits::HitMap;
use crate::ui::{Appearance, draw_wizard_with_hits};
use crate::wizard::Wizard;
use crate::wizard::event::WizardEvent;

/// Runs the wizard until the user leaves it.
pub(crate) async fn run_wizard(
    wizard: &mut Wizard,
    runner: &mut EffectRunner,
    appearance: Appearance,
    asks_background: bool,
    has_mouse: bool,
) -> io::Result<WizardEnding> {
    let mut guard = FullScreen::take(has_mouse)?;
    let ending = event_loop(wizard, runner, appearance, TerminalInput::new(asks_background), &mut guard).await;
    drop(guard);
    runner.close().await;
    ending
}

async fn event_loop(
    wizard: &mut Wizard,
    runner: &mut EffectRunner,
    appearance: Appearance,
    mut keys: TerminalInput,
    guard: &mut FullScreen,
) -> io::Result<WizardEnding> {
    let mut interrupts = Interrupts::listen()?;
    let size = guard.size()?;
    let mut event = WizardEvent::Resize { columns: size.width, rows: size.height };
    let mut hits = HitMap::default();
    // A frame that the terminal has not taken yet.
    let mut is_sending = false;
    let mut has_changed = false;
    loop {
        if matches!(event, WizardEvent::FrameTaken) {
            is_sending = false;
        } else {
            has_changed = true;
        }
        if let Some(ending) = runner.handle(wizard, event) {
            return Ok(ending);
        }
        if let Some(connections) = runner.awaiting_answer() {
            keys.stop_reading();
            let asked = log_in(&connections, wizard, runner, &mut interrupts).await;
            if guard.take_again().is_err() || asked.signal.is_some_and(|signal| signal != Interrupt::Key) {
                break;
            }
        }
        if has_changed && !is_sending {
            if guard.draw(|frame| hits = draw_wizard_with_hits(frame, wizard, keys.adapted(appearance))).is_err() {
                break;
            }
            wizard.frame_sent();
            (is_sending, has_changed) = (true, false);
        }
        event = tokio::select! {
            biased;
            interrupt = interrupts.next() => {
                if interrupt != Interrupt::Key {
                    break;
                }
                WizardEvent::Key(Key::Ctrl('c'))
            }
            taken = frame_taken(), if is_sending => match taken {
                Ok(()) => WizardEvent::FrameTaken,
                Err(_) => break,
            },
            raw = keys.next() => match raw {
                Some(Ok(Raw::Resize(columns, rows))) => WizardEvent::Resize { columns, rows },
                Some(Ok(Raw::Paste(text))) => {
                    wizard.paste(&text);
                    WizardEvent::Tick
                }
                Some(Ok(Raw::Mouse(mouse))) => input::mouse(mouse, &hits).map_or(WizardEvent::Tick, WizardEvent::Mouse),
                Some(Ok(raw)) if input::is_joined_to_esc(&raw) => WizardEvent::JoinedEsc,
                Some(Ok(raw)) => input::key(&raw).map_or(WizardEvent::Tick, WizardEvent::Key),
                Some(Err(_)) | None => break,
            },
            event = runner.next_event(wizard) => event,
        };
    }
    // hatui has to end. Steps run to their end on their machines, but a failover test needs this process.
    runner.finish_test().await;
    Ok(WizardEnding::Quit)
}

/// Leaves the screen for the prompts of ssh and sudo. A run or a test goes on meanwhile.
async fn log_in(
    connections: &Connections,
    wizard: &mut Wizard,
    runner: &mut EffectRunner,
    interrupts: &mut Interrupts,
) -> Asked {
    leave();
    let watch = async || {
        tokio::select! {
            interrupt = interrupts.next() => return Some(interrupt),
            event = runner.next_event(wizard) => runner.handle(wizard, event),
        };
        None
    };
    let asked = ask_while_watching(connections.ask(), || connections.awaits_answer(), watch).await;
    if asked.signal.is_some() {
        connections.stop_asking();
    }
    asked
}
