//! Questions on a terminal that do not stop the event loop.

use std::io::stdin;

use rustix::termios::{QueueSelector, tcflush};
use tokio::task::{JoinHandle, spawn_blocking};

use super::logins::has_terminal;
use crate::runtime::stream::Stream;
use crate::secrets::Outgoing;

/// The place where an operator reads and answers.
pub(crate) trait Console {
    fn show(&mut self, text: &Outgoing);

    /// Shows a question. What was typed before is discarded, because it cannot be meant for this question.
    fn ask(&mut self, question: &str);

    /// The next line; `None`: the input has ended. No input is lost if the future is dropped.
    async fn answer(&mut self) -> Option<String>;
}

/// The terminal of this process.
pub(crate) struct TerminalConsole {
    reading: Option<JoinHandle<Option<String>>>,
}

impl TerminalConsole {
    /// `None`: a standard stream is redirected, or hatui runs in the background, where a read would stop it.
    pub(crate) fn open() -> Option<Self> {
        (has_terminal() && Stream::Output.is_terminal()).then_some(Self { reading: None })
    }
}

impl Console for TerminalConsole {
    fn show(&mut self, text: &Outgoing) {
        Stream::Error.show(text);
    }

    fn ask(&mut self, question: &str) {
        discard_typed_ahead();
        self.reading.take_if(|reading| reading.is_finished());
        self.show(&Outgoing::of(question));
    }

    async fn answer(&mut self) -> Option<String> {
        let line = self.reading.get_or_insert_with(|| spawn_blocking(read_line)).await;
        self.reading = None;
        line.ok().flatten().map(|line| line.trim().to_owned())
    }
}

/// Waits until the terminal has taken the preview, and discards what was typed until then. No step may be running.
pub(crate) fn discard_typed_ahead() {
    let _ = super::output_queue::finish();
    let _ = tcflush(stdin(), QueueSelector::IFlush);
}

/// Text that ends with Ctrl-D in place of Enter is no answer.
fn read_line() -> Option<String> {
    let mut line = String::new();
    stdin().read_line(&mut line).ok()?;
    line.strip_suffix('\n').map(str::to_owned)
}
