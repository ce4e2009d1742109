//! Tells a deliberate key from a text that was typed into the wrong window.
//!
//! The owner of a guard handles each key as usual, but only [requests](KeyGuard::request) what changes, cancels or ends something.
//! The guard then judges the key, and gives the act back once no other key has followed for a [`MOMENT`].

use core::time::Duration;

use super::Key;
use super::escape_tail::EscapeTail;
use crate::wire::Stamp;

/// Keys that are closer together than this belong together. A question also needs this long to be seen.
pub const MOMENT: Duration = Duration::from_millis(600);

/// So many letters in a row are a word, such as `ls`. Whatever they open needs a second confirmation.
const WORD_LETTERS: usize = 2;

/// So many are more than a quick walk through the tabs.
const TEXT_LETTERS: usize = 4;

const NOT_A_SHELL: &str = "this is not a shell: text runs nothing; pause, then press one key, or Esc";
const JUST_CHANGED: &str = "this page just changed, nothing was run: check it, then press again";
const WAITING: &str = "in a moment, unless another key follows";

/// What an act needs, besides that no key follows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ActKind {
    /// It cancels or ends something. Its key must be no part of a text.
    Stop,
    /// One key answers a question. The question must also have been seen, and no text may have opened or reached it.
    Answer,
    /// A typed name answers a question. The question must have been seen before the typing began.
    Name,
}

/// What a key was to the screen that got it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum KeyRole {
    Command,
    /// It went into a field, or opened one.
    Field,
    /// The open question has no such key.
    Stray,
}

/// Keys without a pause between them.
#[derive(Debug, Default)]
struct Burst {
    began: Stamp,
    last: Option<Stamp>,
    /// Whether it has a character outside a field, or the end of a line.
    has_text: bool,
    /// The letters outside a field since the last Esc. A repeated one counts once, and `j` and `k` only move.
    letters: Vec<char>,
    tail: EscapeTail,
}

impl Burst {
    fn add(&mut self, key: Key, role: KeyRole) {
        match key {
            Key::Enter => self.has_text = true,
            Key::Esc => self.letters.clear(),
            Key::Char(letter) if role != KeyRole::Field => {
                self.has_text = true;
                let counts = letter.is_alphabetic() && !matches!(letter, 'j' | 'k');
                if counts && self.letters.last() != Some(&letter) && self.letters.len() < TEXT_LETTERS {
                    self.letters.push(letter);
                }
            }
            _ => {}
        }
    }
}

#[derive(Debug)]
struct GuardedAct<A> {
    act: A,
    kind: ActKind,
}

/// The guard of one screen. `Q` tells its questions apart, and `A` is what a key can do.
#[derive(Debug)]
pub(crate) struct KeyGuard<Q, A> {
    moment: Duration,
    burst: Burst,
    question: Option<Q>,
    /// When the question, as it is now, was first drawn.
    drawn_at: Option<Stamp>,
    /// Whether text has opened the question, or has come since.
    is_disturbed: bool,
    /// What the key that is being handled asks for.
    requested: Option<GuardedAct<A>>,
    /// What the last key does if no other one follows.
    waiting: Option<GuardedAct<A>>,
}

impl<Q: PartialEq, A> KeyGuard<Q, A> {
    /// A guard for a clock that runs `speed` times as fast as real time.
    pub(crate) fn new(speed: u32) -> Self {
        Self {
            moment: MOMENT * speed,
            burst: Burst::default(),
            question: None,
            drawn_at: None,
            is_disturbed: false,
            requested: None,
            waiting: None,
        }
    }

    /// Takes the question that is open after an event. Returns a notice if its answer has become void.
    pub(crate) fn follow(&mut self, question: Option<Q>) -> Option<String> {
        if self.question == question {
            return None;
        }
        self.question = question;
        self.drawn_at = None;
        self.waiting.take_if(|waiting| waiting.kind != ActKind::Stop).map(|_| JUST_CHANGED.to_owned())
    }

    /// Notes that the question is on the terminal.
    pub(crate) fn mark_drawn(&mut self, now: Stamp) {
        if self.question.is_some() {
            self.drawn_at.get_or_insert(now);
        }
    }

    pub(crate) fn is_drawn(&self) -> bool {
        self.drawn_at.is_some()
    }

    /// Notes what the key that is being handled would do.
    pub(crate) fn request(&mut self, act: A, kind: ActKind) {
        self.requested = Some(GuardedAct { act, kind });
    }

    /// Sees a key of the keyboard first; `true`: it must not be handled.
    pub(crate) fn absorbs(&mut self, key: Key, now: Stamp) -> bool {
        if self.waiting.is_none() && self.burst.last.is_none_or(|last| now.since(last) >= self.moment) {
            self.burst = Burst { began: now, ..Burst::default() };
        }
        let is_tail = self.burst.tail.take(key);
        if is_tail {
            self.burst.last = Some(now);
            self.waiting = None;
        }
        is_tail
    }

    /// Notes that the last key has not come alone.
    pub(crate) fn note_joined_key(&mut self) -> Option<String> {
        self.waiting.take().map(|_| NOT_A_SHELL.to_owned())
    }

    /// Judges a key of the keyboard, after it was handled and before [`Self::follow`]. Returns a notice.
    pub(crate) fn judge_key(&mut self, key: Key, role: KeyRole, now: Stamp) -> Option<String> {
        let follows_text = self.burst.has_text;
        self.burst.last = Some(now);
        self.burst.add(key, role);

        let is_disturbing = self.burst.letters.len() >= WORD_LETTERS || role == KeyRole::Stray;
        let is_asking = self.question.is_some();
        self.is_disturbed = is_disturbing || (is_asking && self.is_disturbed);
        // Also one that is overdue: a busy machine may have read this key late.
        let has_stopped_act = self.waiting.take().is_some();

        let Some(request) = self.requested.take() else {
            let is_text = self.burst.letters.len() >= TEXT_LETTERS || (is_asking && is_disturbing);
            return (has_stopped_act || (is_text && role != KeyRole::Field)).then(|| NOT_A_SHELL.to_owned());
        };
        if request.kind != ActKind::Name && follows_text {
            return Some(NOT_A_SHELL.to_owned());
        }
        if request.kind != ActKind::Stop && !self.was_seen_at(self.burst.began) {
            return Some(JUST_CHANGED.to_owned());
        }
        if request.kind == ActKind::Answer && self.is_disturbed {
            // People press Enter again and again at a shell that does not answer, but no single letter.
            self.is_disturbed = key == Key::Enter;
            let next = if key == Key::Enter { "y".to_owned() } else { format!("{} again", key.label()) };
            return Some(format!("nothing was run: text was typed here; check this page, then press {next}"));
        }
        self.waiting = Some(request);
        Some(WAITING.to_owned())
    }

    /// Judges a click, after it was handled. No text has one, so it acts at once; the error is a notice.
    pub(crate) fn judge_click(&mut self, now: Stamp) -> Result<Option<A>, String> {
        self.waiting = None;
        self.is_disturbed &= self.question.is_some();
        match self.requested.take() {
            Some(request) if request.kind != ActKind::Stop && !self.was_seen_at(now) => Err(JUST_CHANGED.to_owned()),
            request => Ok(request.map(|request| request.act)),
        }
    }

    /// What was just requested, for a key that no person has typed.
    pub(crate) fn take_unjudged(&mut self) -> Option<A> {
        self.is_disturbed &= self.question.is_some();
        self.requested.take().map(|request| request.act)
    }

    /// Notes a paste, which is text whatever it contains.
    pub(crate) fn note_paste(&mut self) {
        self.waiting = None;
        self.is_disturbed = self.question.is_some();
    }

    /// When the waiting act is due; `None`: there is none.
    pub(crate) fn due_at(&self) -> Option<Stamp> {
        self.waiting.as_ref()?;
        Some(self.burst.last? + self.moment)
    }

    /// The act whose key has stayed the last one for a moment.
    pub(crate) fn take_due(&mut self, now: Stamp) -> Option<A> {
        if now < self.due_at()? {
            return None;
        }
        self.waiting.take().map(|waiting| waiting.act)
    }

    fn was_seen_at(&self, time: Stamp) -> bool {
        self.drawn_at.is_some_and(|drawn| time >= drawn + self.moment)
    }
}
