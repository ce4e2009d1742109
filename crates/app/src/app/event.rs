//! What happens to a screen: plain data, so that tests need no terminal, clock or connection.

use core::ops::Range;

use super::command::Command;
use super::form::FormSpot;
use super::history::HistoryPanel;
use super::{HistoryState, Pane};
use crate::model::Text;
use crate::session::{ClusterEvent, ClusterSummary};
use crate::text::Key;

/// An event: a key, a change of the terminal, or an event of the session.
#[derive(Debug, Clone)]
pub enum Event {
    /// A key was pressed. What it confirms, cancels or ends happens at the tick that `App::wake_at` asks for.
    Key(Key),
    /// Esc and this key have arrived together, or the key was pressed with Alt.
    JoinedKey(Key),
    /// A program has sent a key. It is never part of a text, so it acts at once.
    ScriptedKey(Key),
    /// Text was pasted.
    Paste(String),
    /// Several lines were pasted into a terminal that does not mark a paste. These follow the one in the open field.
    PastedLines(String),
    /// A click or the wheel.
    Mouse(Mouse),
    /// The new size of the terminal, in cells.
    Resize { columns: u16, rows: u16 },
    /// The faults that the demo offers now.
    Faults(Vec<FaultOffer>),
    /// One cluster of `clusters.toml` was read.
    ClusterRead(ClusterSummary),
    /// The reading of the history has advanced, or ended.
    History(HistoryState),
    /// What needs no screen.
    Session(ClusterEvent),
}

impl From<ClusterEvent> for Event {
    fn from(event: ClusterEvent) -> Self {
        Self::Session(event)
    }
}

/// A mouse event, with what is at the pointer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mouse {
    /// A click of the left button.
    Click(Hit),
    /// The wheel: rows down, negative for up.
    Wheel(Hit, i8),
}

/// What is at the pointer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Hit {
    /// A pane, and the row among its rows; `None`: its frame, or below the last row.
    Pane(Pane, Option<usize>),
    /// A panel of the history, and the incident or the row of the story; `None`: neither is there.
    History(HistoryPanel, Option<usize>),
    /// A page or box over the panes.
    Overlay,
    /// A key of the footer.
    Footer(Command),
    /// A tab, or one of its views.
    Tab(Command),
    /// A key that a page or a box shows, or its button.
    Key(Key),
    /// An entry of the list on top, or one of several buttons that have no key.
    Entry(usize),
    /// A field of a form, or one of its choices.
    Form(FormSpot),
    /// Nothing that can be clicked.
    Nothing,
}

/// A part of some lines that takes a click.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LineHit {
    pub line: usize,
    pub columns: Range<usize>,
    pub hit: Hit,
}

impl LineHit {
    pub fn whole(line: usize, hit: Hit) -> Self {
        Self { line, columns: 0..usize::MAX, hit }
    }

    /// The same, after so many lines were put above it.
    pub fn below(self, lines: usize) -> Self {
        Self { line: self.line + lines, ..self }
    }
}

/// A fault or repair that the demo offers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FaultOffer {
    /// The key after `!`.
    pub key: char,
    /// What it does.
    pub description: Text,
    /// Whether it is a repair.
    pub repairs: bool,
}
