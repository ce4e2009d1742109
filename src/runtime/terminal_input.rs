//! The events of the terminal, without its answer to the question for its background.
//!
//! Nothing waits for that answer: many terminals give none, and it can take any time over ssh. It arrives as keys, so it is taken
//! out of them whenever it comes.

use core::pin::Pin;
use core::task::{Context, Poll};
use core::time::Duration;
use std::collections::VecDeque;
use std::io;

use crossterm::event::{Event as Raw, EventStream, KeyCode, KeyModifiers};
use futures_util::Stream;
use tokio::time::{Instant, Sleep, sleep_until};

use super::clock::instant;
use crate::ui::{Appearance, Theme};

const ANSWER_START: &str = "\x1b]11;";
const LONGEST_ANSWER: usize = "\x1b]11;rgba:ffff/ffff/ffff/ffff\x1b\\".len();

/// How long the key Esc is held back, because it can be the first byte of the answer.
const ESCAPE_WAIT: Duration = Duration::from_millis(50);

/// The longest pause within the start of an answer. After it, these were keys.
const START_WAIT: Duration = Duration::from_secs(1);

/// Finds the answer among the events.
#[derive(Debug, Default)]
struct AnswerFilter {
    is_awaited: bool,
    /// What has come of it.
    text: String,
    /// The events of that text, while they can still be keys.
    held: Vec<Raw>,
    /// When the last of them came.
    last: Option<Instant>,
    passed: VecDeque<Raw>,
    theme: Option<Theme>,
}

impl AnswerFilter {
    fn take(&mut self, raw: Raw, now: Instant) {
        let Some(piece) = bytes_of(&raw).filter(|_| self.is_awaited) else {
            self.release();
            return self.passed.push_back(raw);
        };
        if self.text.starts_with(ANSWER_START) {
            return self.take_rest(raw, &piece);
        }
        let is_late = self.last.is_some_and(|last| now > last + START_WAIT);
        if is_late || !ANSWER_START.starts_with(&format!("{}{piece}", self.text)) {
            self.release();
            self.text.clear();
        }
        if !ANSWER_START.starts_with(&format!("{}{piece}", self.text)) {
            return self.passed.push_back(raw);
        }
        self.text.push_str(&piece);
        self.last = Some(now);
        self.held.push(raw);
        if self.text == ANSWER_START {
            self.held.clear();
        }
    }

    /// Takes what follows the start of the answer.
    fn take_rest(&mut self, raw: Raw, piece: &str) {
        if piece.ends_with(['\x07', '\\']) || self.text.len() >= LONGEST_ANSWER {
            self.is_awaited = false;
            self.theme = theme_for(&self.text);
        } else if piece.chars().all(|letter| letter.is_ascii_hexdigit() || "rg:/#\x1b".contains(letter)) {
            self.text.push_str(piece);
        } else {
            self.passed.push_back(raw);
        }
    }

    /// When the held events become keys; `None`: there are none.
    fn deadline(&self) -> Option<Instant> {
        let wait = if self.text == "\x1b" { ESCAPE_WAIT } else { START_WAIT };
        self.last.filter(|_| !self.held.is_empty()).map(|last| last + wait)
    }

    /// The text stays, so that the rest of an answer is still recognised.
    fn release(&mut self) {
        self.passed.extend(self.held.drain(..));
    }
}

/// What the terminal has sent for an event, if that can be a part of the answer.
fn bytes_of(raw: &Raw) -> Option<String> {
    let Raw::Key(key) = raw else { return None };
    match key.code {
        KeyCode::Esc => Some("\x1b".to_owned()),
        KeyCode::Char(letter) if key.modifiers.contains(KeyModifiers::CONTROL) => {
            (letter == 'g').then(|| "\x07".to_owned())
        }
        KeyCode::Char(letter) if key.modifiers.contains(KeyModifiers::ALT) => Some(format!("\x1b{letter}")),
        KeyCode::Char(letter) => Some(letter.to_string()),
        _ => None,
    }
}

/// The theme for a colour such as `rgb:ffff/ffff/dddd`, whose parts have one to four digits.
fn theme_for(answer: &str) -> Option<Theme> {
    let mut parts = answer.trim_end_matches('\x1b').split_once(':')?.1.split('/');
    let mut brightness = 0.0;
    for weight in [0.299, 0.587, 0.114] {
        let digits = parts.next().filter(|digits| digits.len() <= 4)?;
        let value = u16::from_str_radix(digits, 16).ok()?;
        brightness += weight * f64::from(value) / f64::from((1_u32 << (4 * digits.len())) - 1);
    }
    Some(if brightness > 0.5 { Theme::Light } else { Theme::Dark })
}

/// The keys, the mouse, pastes and resizes.
pub(super) struct TerminalInput {
    /// `None`: nothing reads the terminal. A new stream would wait for the reader of the old one.
    events: Option<EventStream>,
    filter: AnswerFilter,
    timer: Pin<Box<Sleep>>,
}

impl TerminalInput {
    /// The terminal must be in raw mode, or it would echo its answer.
    pub(super) fn new(asks_background: bool) -> Self {
        let is_awaited = asks_background && super::terminal::ask_for_background().is_ok();
        let filter = AnswerFilter { is_awaited, ..AnswerFilter::default() };
        Self { events: None, filter, timer: Box::pin(sleep_until(instant())) }
    }

    /// Leaves the terminal to another reader, until this is polled again.
    pub(super) fn stop_reading(&mut self) {
        self.events = None;
    }

    /// The appearance with the theme for the background, once the terminal has told that.
    pub(super) fn adapted(&self, appearance: Appearance) -> Appearance {
        Appearance { theme: self.filter.theme.unwrap_or(appearance.theme), ..appearance }
    }
}

impl Stream for TerminalInput {
    type Item = io::Result<Raw>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let Self { events, filter, timer } = &mut *self;
        while filter.passed.is_empty() {
            match Pin::new(events.get_or_insert_with(EventStream::new)).poll_next(context) {
                Poll::Ready(Some(Ok(raw))) => {
                    let before = filter.theme;
                    filter.take(raw, instant());
                    // A resize brings a new frame.
                    if filter.theme != before
                        && let Ok((columns, rows)) = crossterm::terminal::size()
                    {
                        filter.passed.push_back(Raw::Resize(columns, rows));
                    }
                }
                Poll::Ready(end) => return Poll::Ready(end),
                Poll::Pending => {
                    let Some(deadline) = filter.deadline() else { return Poll::Pending };
                    timer.as_mut().reset(deadline);
                    core::task::ready!(timer.as_mut().poll(context));
                    filter.release();
                }
            }
        }
        Poll::Ready(filter.passed.pop_front().map(Ok))
    }
}

#[cfg(test)]
mod tests {
    use crossterm::event::KeyEvent;

    use super::*;

    /// The events that crossterm makes of the bytes of one read.
    fn events(read: &str) -> Vec<Raw> {
        let (mut letters, mut events) = (read.chars(), Vec::new());
        while let Some(letter) = letters.next() {
            let (code, modifiers) = match letter {
                '\x07' => (KeyCode::Char('g'), KeyModifiers::CONTROL),
                '\x1b' => match letters.next() {
                    Some(next) => (KeyCode::Char(next), KeyModifiers::ALT),
                    None => (KeyCode::Esc, KeyModifiers::NONE),
                },
                _ => (KeyCode::Char(letter), KeyModifiers::NONE),
            };
            events.push(Raw::Key(KeyEvent::new(code, modifiers)));
        }
        events
    }

    /// The keys that pass, and the theme, after reads with a pause between them.
    fn filtered(reads: &[&str], pause: Duration) -> (String, Option<Theme>) {
        let (mut filter, mut now) = (AnswerFilter { is_awaited: true, ..AnswerFilter::default() }, instant());
        for read in reads {
            for raw in events(read) {
                filter.take(raw, now);
            }
            now += pause;
            if filter.deadline().is_some_and(|deadline| deadline <= now) {
                filter.release();
            }
        }
        (filter.passed.iter().filter_map(bytes_of).collect(), filter.theme)
    }

    #[test]
    fn answer_in_two_pieces_becomes_no_key() {
        for answer in ["\x1b]11;rgb:fdfd/f6f6/e3e3\x07", "\x1b]11;rgba:ff/ff/ff/ff\x1b\\"] {
            for at in 0..answer.len() {
                let (first, rest) = answer.split_at(at);
                let reads = ["f", first, rest, "c"];
                assert_eq!(filtered(&reads, ESCAPE_WAIT / 2), ("fc".to_owned(), Some(Theme::Light)), "{reads:?}");
                let keys = if first == "\x1b" { "f\x1bc" } else { "fc" };
                assert_eq!(filtered(&reads, START_WAIT / 2), (keys.to_owned(), Some(Theme::Light)), "{reads:?}");
            }
        }
    }

    #[test]
    fn keys_pass_in_their_order_without_an_answer() {
        for pause in [Duration::ZERO, START_WAIT / 2, START_WAIT * 2] {
            let reads = ["\x1b", "]", "1", "q", "\x1b", "\x1b", "11;"];
            assert_eq!(filtered(&reads, pause), (reads.concat(), None));
        }
    }

    #[test]
    fn only_a_readable_colour_selects_a_theme() {
        let theme = |colour: &str| filtered(&[&format!("\x1b]11;{colour}\x07")], Duration::ZERO);
        assert_eq!(theme("rgb:0000/2b2b/3636"), (String::new(), Some(Theme::Dark)));
        for unreadable in ["", "rgb:", "rgb:ff/ff", "rgb:00000/0/0", "#ffffff"] {
            assert_eq!(theme(unreadable), (String::new(), None), "{unreadable}");
        }
    }
}
