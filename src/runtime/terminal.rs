//! Sets up the terminal, and always restores it: on quit, errors, panics and signals.

use super::output_queue;
use crate::runtime::stream::Stream;
use crate::secrets::Outgoing;
use core::mem::ManuallyDrop;
use std::io::{self, Stdout, Write};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError};

use crossterm::clipboard::CopyToClipboard;
use crossterm::cursor::{Hide, Show};
use crossterm::event::{DisableBracketedPaste, DisableMouseCapture, EnableBracketedPaste, EnableMouseCapture};
use crossterm::terminal::{
    BeginSynchronizedUpdate, Clear, ClearType, EndSynchronizedUpdate, EnterAlternateScreen, LeaveAlternateScreen,
    disable_raw_mode, enable_raw_mode,
};
use crossterm::{execute, queue};
use ratatui::backend::CrosstermBackend;
use ratatui::layout::{Rect, Size};
use ratatui::{Frame, Terminal};

/// Whether the terminal is set up for hatui. Restoring it twice must do nothing.
static TAKEN: AtomicBool = AtomicBool::new(false);

/// The texts that wait for the terminal to be restored.
static PENDING: Mutex<Vec<Outgoing>> = Mutex::new(Vec::new());

/// The terminal, for a program with its own loop: each frame waits until it is written. Dropping the guard restores it.
#[derive(Debug)]
pub struct TerminalGuard {
    /// The terminal to draw on. It is not dropped: ratatui would panic if the terminal is closed, and the last lines of the
    /// journal and the audit log would be lost.
    pub terminal: ManuallyDrop<Terminal<CrosstermBackend<Stdout>>>,
    mouse: bool,
}

impl TerminalGuard {
    /// Sets up the terminal. Pasted text arrives as keys.
    pub fn take(mouse: bool) -> io::Result<Self> {
        enter(mouse)?;
        let terminal = Terminal::new(CrosstermBackend::new(io::stdout())).inspect_err(|_| restore())?;
        Ok(Self { terminal: ManuallyDrop::new(terminal), mouse })
    }

    /// Restores the terminal and stops the process like Ctrl-Z in a shell. Sets the terminal up again when continued.
    pub fn suspend(&mut self) -> io::Result<()> {
        stop_process()?;
        enter(self.mouse)?;
        self.clear()
    }

    /// Copies text to the terminal's clipboard.
    pub fn copy(&mut self, text: &str) -> io::Result<()> {
        copy(text)
    }

    /// Clears the terminal, so that the next frame is drawn completely.
    pub fn clear(&mut self) -> io::Result<()> {
        clear(&mut self.terminal)
    }
}

impl Drop for TerminalGuard {
    fn drop(&mut self) {
        restore();
    }
}

/// Collects output for the screen, and passes it to the queue at each flush.
#[derive(Default)]
struct ScreenWriter(Vec<u8>);

impl Write for ScreenWriter {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        output_queue::write(Stream::Output, &core::mem::take(&mut self.0))
    }
}

/// The terminal of the monitor or the wizard. No frame waits for it, and a paste arrives as one event. Dropping this restores it.
pub(super) struct FullScreen {
    /// It is not dropped, as in [`TerminalGuard`].
    terminal: ManuallyDrop<Terminal<CrosstermBackend<ScreenWriter>>>,
    mouse: bool,
}

impl FullScreen {
    pub(super) fn take(mouse: bool) -> io::Result<Self> {
        let terminal = Terminal::new(CrosstermBackend::new(ScreenWriter::default()))?;
        let mut screen = Self { terminal: ManuallyDrop::new(terminal), mouse };
        screen.take_again()?;
        Ok(screen)
    }

    /// Sets the terminal up, also after [`leave`].
    pub(super) fn take_again(&mut self) -> io::Result<()> {
        output_queue::begin();
        enter(self.mouse)?;
        execute!(self.terminal.backend_mut(), EnableBracketedPaste)?;
        self.clear()
    }

    pub(super) fn size(&self) -> io::Result<Size> {
        self.terminal.size()
    }

    /// Sends a frame as synchronized output: a terminal that supports it shows no half frame, however slowly the bytes arrive.
    pub(super) fn draw(&mut self, render: impl FnOnce(&mut Frame<'_>)) -> io::Result<()> {
        queue!(self.terminal.backend_mut(), BeginSynchronizedUpdate)?;
        self.terminal.draw(render)?;
        execute!(self.terminal.backend_mut(), EndSynchronizedUpdate)
    }

    pub(super) fn suspend(&mut self) -> io::Result<()> {
        stop_process()?;
        self.take_again()
    }

    pub(super) fn clear(&mut self) -> io::Result<()> {
        clear(&mut self.terminal)
    }
}

impl Drop for FullScreen {
    fn drop(&mut self) {
        restore();
    }
}

/// Waits until the terminal has taken the frames that were sent.
pub(super) async fn frame_taken() -> io::Result<()> {
    output_queue::taken().await;
    output_queue::take_error().map_or(Ok(()), Err)
}

/// Copies through OSC 52, which also works over ssh. A terminal without it ignores the sequence.
pub(super) fn copy(text: &str) -> io::Result<()> {
    let mut sequence = Vec::new();
    queue!(sequence, CopyToClipboard::to_clipboard_from(Outgoing::of(text).as_bytes()))?;
    output_queue::write(Stream::Output, &sequence)
}

fn clear(terminal: &mut Terminal<CrosstermBackend<impl Write>>) -> io::Result<()> {
    // `Terminal::clear` requests the cursor position, and fails if the terminal does not answer.
    let size = terminal.size()?;
    terminal.resize(Rect::new(0, 0, size.width, size.height))
}

fn stop_process() -> io::Result<()> {
    restore();
    Ok(rustix::process::kill_process(rustix::process::getpid(), rustix::process::Signal::TSTP)?)
}

fn enter(mouse: bool) -> io::Result<()> {
    enable_raw_mode()?;
    TAKEN.store(true, Ordering::SeqCst);
    let mut out = ScreenWriter::default();
    // A terminal without an alternate screen, such as GNU screen by default, still shows the shell's text.
    execute!(out, EnterAlternateScreen, Clear(ClearType::All), Hide).inspect_err(|_| restore())?;
    if mouse {
        execute!(out, EnableMouseCapture).inspect_err(|_| restore())?;
    }
    Ok(())
}

/// Sends OSC 11. Some terminals answer wrongly if it ends with ST in place of BEL.
pub(super) fn ask_for_background() -> io::Result<()> {
    output_queue::write(Stream::Output, b"\x1b]11;?\x07")
}

/// Restores the terminal, if it was set up. Errors are ignored: nothing could show them.
pub(crate) fn restore() {
    leave();
    let _ = output_queue::finish();
}

/// The same without waiting for the terminal, while steps may be running.
pub(super) fn leave() {
    if TAKEN.swap(false, Ordering::SeqCst) {
        let mut out = ScreenWriter::default();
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
pub(crate) fn install_panic_hook(on_panic: impl Fn(String) + Send + Sync + 'static) {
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
