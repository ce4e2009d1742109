//! Sets up the terminal, and always restores it: on quit, errors, panics and signals.

use crate::runtime::stream::Stream;
use crate::secrets::Outgoing;
use core::mem::ManuallyDrop;
use std::io::{self, Stdout, Write};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError};

use crossterm::cursor::{Hide, Show};
use crossterm::event::{DisableBracketedPaste, DisableMouseCapture, EnableBracketedPaste, EnableMouseCapture};
use crossterm::terminal::{
    EndSynchronizedUpdate, EnterAlternateScreen, LeaveAlternateScreen, disable_raw_mode, enable_raw_mode,
};
use crossterm::{SynchronizedUpdate, execute};
use ratatui::backend::CrosstermBackend;
use ratatui::layout::Rect;
use ratatui::{Frame, Terminal};

pub use super::released::in_terminal::*;

/// Whether the terminal is set up for hatui. Restoring it twice must do nothing.
static TAKEN: AtomicBool = AtomicBool::new(false);

/// The texts that wait for the terminal to be restored.
static PENDING: Mutex<Vec<Outgoing>> = Mutex::new(Vec::new());

/// The terminal. Dropping the guard restores it.
#[derive(Debug)]
pub struct TerminalGuard {
    /// The terminal to draw on. It is not dropped: ratatui would panic if the terminal is closed, and the last lines of the
    /// journal and the audit log would be lost.
    pub terminal: ManuallyDrop<Terminal<CrosstermBackend<Stdout>>>,
    mouse: bool,
    marks_pastes: bool,
}

impl TerminalGuard {
    /// Sets up the terminal. Pasted text arrives as keys.
    pub fn take(mouse: bool) -> io::Result<Self> {
        enter(mouse)?;
        let terminal = Terminal::new(CrosstermBackend::new(io::stdout())).inspect_err(|_| restore())?;
        Ok(Self { terminal: ManuallyDrop::new(terminal), mouse, marks_pastes: false })
    }

    /// Asks the terminal to send a paste as one event, for a loop that handles it.
    pub(crate) fn marking_pastes(mut self) -> io::Result<Self> {
        self.marks_pastes = true;
        execute!(io::stdout(), EnableBracketedPaste)?;
        Ok(self)
    }

    /// Draws a frame as synchronized output: a terminal that supports it shows no half frame, however slowly the bytes arrive.
    pub(super) fn draw(&mut self, render: impl FnOnce(&mut Frame<'_>)) -> io::Result<()> {
        io::stdout().sync_update(|_| self.terminal.draw(render).map(drop))?
    }

    /// Restores the terminal and stops the process like Ctrl-Z in a shell. Sets the terminal up again when continued.
    pub fn suspend(&mut self) -> io::Result<()> {
        restore();
        rustix::process::kill_process(rustix::process::getpid(), rustix::process::Signal::TSTP)?;
        self.take_again()
    }

    /// Sets the terminal up again after [`restore`].
    pub(super) fn take_again(&mut self) -> io::Result<()> {
        enter(self.mouse)?;
        if self.marks_pastes {
            execute!(io::stdout(), EnableBracketedPaste)?;
        }
        self.clear()
    }

    /// Copies text to the terminal's clipboard.
    pub fn copy(&mut self, text: &str) -> io::Result<()> {
        let mut out = io::stdout();
        out.write_all(super::clipboard::sequence(Outgoing::of(text).as_str()).as_bytes())?;
        out.flush()
    }

    /// Clears the terminal, so that the next frame is drawn completely.
    pub fn clear(&mut self) -> io::Result<()> {
        // `Terminal::clear` requests the cursor position, and fails if the terminal does not answer.
        let size = self.terminal.size()?;
        self.terminal.resize(Rect::new(0, 0, size.width, size.height))
    }
}

impl Drop for TerminalGuard {
    fn drop(&mut self) {
        restore();
    }
}

fn enter(mouse: bool) -> io::Result<()> {
    enable_raw_mode()?;
    TAKEN.store(true, Ordering::SeqCst);
    let mut out = io::stdout();
    execute!(out, EnterAlternateScreen, Hide).inspect_err(|_| restore())?;
    if mouse {
        execute!(out, EnableMouseCapture).inspect_err(|_| restore())?;
    }
    Ok(())
}

/// Sends OSC 11. Some terminals answer wrongly if it ends with ST in place of BEL.
pub(super) fn ask_for_background() -> io::Result<()> {
    let mut out = io::stdout();
    out.write_all(b"\x1b]11;?\x07")?;
    out.flush()
}

/// Restores the terminal, if it was set up. Errors are ignored: nothing could show them.
pub fn restore() {
    if TAKEN.swap(false, Ordering::SeqCst) {
        let mut out = io::stdout();
        // A panic can have interrupted a frame.
        let _ = execute!(
            out,
            EndSynchronizedUpdate,
            DisableBracketedPaste,
            DisableMouseCapture,
            LeaveAlternateScreen,
            Show
        );
        let _ = disable_raw_mode();
        let _ = out.flush();
    }
    print_pending();
}

/// Prints a text to standard error: now, or when the terminal is restored.
pub(super) fn print_when_restored(text: Outgoing) {
    PENDING.lock().unwrap_or_else(PoisonError::into_inner).push(text);
    if !TAKEN.load(Ordering::SeqCst) {
        print_pending();
    }
}

fn print_pending() {
    let texts = core::mem::take(&mut *PENDING.lock().unwrap_or_else(PoisonError::into_inner));
    for text in texts {
        Stream::Error.show(&(text + Outgoing::of("\n")));
    }
}

/// Installs the panic hook of a full screen. A panic on the drawing thread restores the terminal and is printed there. On any
/// other thread the screen stays, and the message is passed to `on_panic`; the report follows when the screen is closed.
pub fn install_panic_hook(on_panic: impl Fn(String) + Send + Sync + 'static) {
    let report = std::panic::take_hook();
    let drawing = std::thread::current().id();
    std::panic::set_hook(Box::new(move |info| {
        if std::thread::current().id() == drawing {
            restore();
            report(info);
        } else {
            super::crash::report_panic(info);
            on_panic(info.to_string());
        }
    }));
}
