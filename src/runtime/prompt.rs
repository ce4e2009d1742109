//! A question on the terminal that can be withdrawn. It leaves no thread that would read the keys of a later screen.

use core::time::Duration;
use std::fs::File;
use std::io::{ErrorKind, Read as _};
use std::os::unix::fs::OpenOptionsExt as _;

use rustix::fs::OFlags;
use rustix::termios::{
    LocalModes, OptionalActions, QueueSelector, SpecialCodeIndex, Termios, tcflush, tcgetattr, tcsetattr,
};
use tokio::time::sleep;

use super::logins::has_terminal;
use crate::runtime::stream::{Stream, print_notice};
use crate::secrets::Outgoing;

/// The pause between two looks at the terminal.
const POLL: Duration = Duration::from_millis(20);

const CTRL_C: u8 = 3;

/// Whether the terminal shows what is typed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Echo {
    On,
    Off,
}

/// Why a question has no answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum NoAnswer {
    /// Ctrl-C.
    Cancelled,
    /// Ctrl-D, or there is no terminal.
    Ended,
}

/// The terminal with other modes. They are restored when it is dropped.
pub(super) struct ChangedTerminal {
    terminal: File,
    before: Termios,
    /// Whether the cursor is behind a question.
    needs_newline: bool,
}

/// Hides what is typed. Whoever notices a typing error begins the password again before the next question is there.
pub(super) fn without_echo() -> Option<ChangedTerminal> {
    ChangedTerminal::open(|modes| modes.local_modes.remove(LocalModes::ECHO))
}

/// Asks, and returns the line without its end. What was typed before is discarded, because it cannot be meant for this question.
pub(crate) async fn ask(question: &str, echo: Echo) -> Result<Vec<u8>, NoAnswer> {
    super::output_queue::taken().await;
    // Ctrl-C ends the line and sends no signal, which would end hatui with the echo off.
    let prompt = ChangedTerminal::open(|modes| {
        modes.local_modes.remove(LocalModes::ISIG);
        modes.local_modes.insert(LocalModes::ICANON);
        modes.local_modes.set(LocalModes::ECHO, echo == Echo::On);
        modes.special_codes[SpecialCodeIndex::VEOL] = CTRL_C;
    });
    let mut prompt = prompt.ok_or(NoAnswer::Ended)?;
    prompt.needs_newline = true;
    Stream::Error.show(&Outgoing::of(question));
    let mut line = vec![0; 4096];
    loop {
        match prompt.terminal.read(&mut line) {
            Ok(length) => break line.truncate(length),
            Err(error) if matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::Interrupted) => sleep(POLL).await,
            Err(_) => return Err(NoAnswer::Ended),
        }
    }
    match line.pop() {
        Some(b'\n') => {
            prompt.needs_newline = echo == Echo::Off;
            Ok(line)
        }
        Some(CTRL_C) => Err(NoAnswer::Cancelled),
        _ => Err(NoAnswer::Ended),
    }
}

/// Asks for yes or no, until it gets one of them. Enter alone gives `default`.
pub(crate) async fn confirm(question: &str, default: bool) -> Result<bool, NoAnswer> {
    let question = format!("{question} [{}] ", if default { "Y/n" } else { "y/N" });
    loop {
        match ask(&question, Echo::On).await?.trim_ascii().to_ascii_lowercase().as_slice() {
            b"" => return Ok(default),
            b"y" | b"yes" => return Ok(true),
            b"n" | b"no" => return Ok(false),
            _ => print_notice("type y or n"),
        }
    }
}

impl ChangedTerminal {
    fn open(change: impl FnOnce(&mut Termios)) -> Option<Self> {
        if !has_terminal() {
            return None;
        }
        let without_waiting = OFlags::NONBLOCK.bits().cast_signed();
        let terminal = File::options().read(true).custom_flags(without_waiting).open("/dev/tty").ok()?;
        let before = tcgetattr(&terminal).ok()?;
        let mut modes = before.clone();
        change(&mut modes);
        set_modes(&terminal, &modes).ok()?;
        Some(Self { terminal, before, needs_newline: false })
    }
}

impl Drop for ChangedTerminal {
    fn drop(&mut self) {
        // Half a secret must not reach the shell.
        let _ = set_modes(&self.terminal, &self.before);
        if self.needs_newline {
            print_notice("");
        }
    }
}

/// Also discards what was typed. `OptionalActions::Flush` would wait for a terminal that takes no output.
fn set_modes(terminal: &File, modes: &Termios) -> rustix::io::Result<()> {
    tcsetattr(terminal, OptionalActions::Now, modes)?;
    tcflush(terminal, QueueSelector::IFlush)
}
