//! The released state of the screen. It shows the configuration as the overview: neither its page, nor the pages below it.

use core::ops::{Deref, DerefMut};
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use crate::app::screen::{self as working, Overlay as WorkingOverlay};
use crate::app::{App, Completion, KeyTarget, MIN_SIZE, Offer, Pane, Subject, pages};
use crate::model::pacemaker::tree::ResourcePath;
use crate::model::{DrbdName, NodeName};
use crate::text::{LineEdit, Page};
use crate::wire::released::{Lent, convert, convert_all};
use crate::wire::{NodeKey, Stamp};

/// The state of the screen.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Screen {
    /// Columns and rows of the terminal.
    pub size: (u16, u16),
    /// Whether there is a terminal; without one, nothing is drawn.
    pub is_drawn: bool,
    /// The pane that has the focus.
    pub focus: Pane,
    /// Whether that pane fills the screen.
    pub zoomed: bool,
    /// The selection of each pane; without an entry it is the first row.
    pub selected: BTreeMap<Pane, Subject>,
    /// The marked rows.
    pub marked: BTreeSet<Subject>,
    /// Branches of the resource tree that are closed.
    pub closed: BTreeSet<ResourcePath>,
    /// The filter of the panes: text that rows must contain; empty: no filter.
    pub filter: String,
    /// The filter of the page on top, cleared when the page closes: a page always opens with all its lines.
    pub page_filter: String,
    /// The pages and boxes over the overview, the last on top.
    pub overlays: Vec<Overlay>,
    /// A message in the footer, until the next key.
    pub notice: Option<String>,
    /// When each key target last changed without user input.
    pub turned: BTreeMap<KeyTarget, Stamp>,
}

impl Screen {
    /// Whether the terminal is smaller than [`MIN_SIZE`].
    pub fn is_too_small(&self) -> bool {
        self.size.0 < MIN_SIZE.0 || self.size.1 < MIN_SIZE.1
    }

    /// Whether the target has not changed for a second, the time to see it. Before that, a key may be aimed at the old one.
    pub fn is_stable(&self, target: KeyTarget, now: Stamp) -> bool {
        self.turned.get(&target).is_none_or(|since| now.since(*since) >= Duration::from_secs(1))
    }
}

/// A page or box over the overview.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Overlay {
    /// The help.
    Help {
        /// Lines scrolled.
        scroll: usize,
    },
    /// Details of one row.
    Details {
        /// The row.
        subject: Subject,
        /// Lines scrolled.
        scroll: usize,
    },
    /// Raw output of a tool.
    Raw {
        /// The node; if it has no output, the first one that has.
        node: NodeKey,
        /// The index of the output.
        which: usize,
        /// Lines scrolled.
        scroll: usize,
    },
    /// The per-node view.
    PerNode {
        /// Rows scrolled.
        scroll: usize,
        /// Whether only differences are shown.
        only_different: bool,
    },
    /// The log of commands that hatui ran.
    CommandLog {
        /// Lines scrolled from the newest.
        scroll: usize,
    },
    /// All events.
    Events {
        /// Lines scrolled from the newest.
        scroll: usize,
    },
    /// The current action.
    Action {
        /// Lines scrolled.
        scroll: usize,
    },
    /// What if nodes are lost or resources fail: one row per case.
    Matrix {
        /// The selected row.
        chosen: usize,
        /// Rows scrolled.
        scroll: usize,
    },
    /// One case of the matrix in detail.
    Answer {
        /// Its row.
        row: usize,
        /// Lines scrolled.
        scroll: usize,
    },
    /// Which nodes are safe to reboot.
    Reboots {
        /// Lines scrolled.
        scroll: usize,
    },
    /// Who can fence whom.
    Fencing {
        /// Lines scrolled.
        scroll: usize,
    },
    /// Why a resource runs where it does.
    Why {
        /// Lines scrolled.
        scroll: usize,
    },
    /// The last log lines of a node or resource.
    Logs {
        /// Lines scrolled; a value past the end means the end.
        scroll: usize,
    },
    /// A split brain: the copies side by side, and how to resolve it.
    Copies {
        /// The DRBD resource.
        name: DrbdName,
        /// The selected node, whose data is to be kept; `None`: the proposed one.
        keep: Option<NodeName>,
        /// Lines scrolled.
        scroll: usize,
    },
    /// Rolling maintenance.
    Rolling {
        /// Lines scrolled.
        scroll: usize,
    },
    /// Durations of failovers and actions.
    Times {
        /// Lines scrolled from the newest.
        scroll: usize,
    },
    /// A menu of actions.
    Choose {
        /// The title.
        title: String,
        /// The actions.
        offers: Vec<Offer>,
        /// The index of the selected one.
        chosen: usize,
    },
    /// The menu of faults in the demo.
    Faults,
    /// The command palette.
    Palette {
        /// The typed text.
        line: LineEdit,
        /// The completions of that text, best first.
        offered: Vec<Completion>,
        /// The index of the selected completion; `None`: Enter runs the typed text.
        chosen: Option<usize>,
    },
    /// The input line of the filter.
    FilterInput {
        /// The typed text.
        line: LineEdit,
    },
    /// A part of hatui failed.
    Failure {
        /// The error.
        words: String,
    },
    /// The stage: the cluster as a picture.
    Stage,
    /// All clusters of `clusters.toml`.
    Clusters {
        /// Rows scrolled.
        scroll: usize,
    },
    /// The incidents of the past.
    History {
        /// Rows scrolled.
        scroll: usize,
    },
    /// The story of one of them.
    Incident {
        /// Rows scrolled.
        scroll: usize,
    },
}

impl Overlay {
    /// Whether the filter applies to its lines.
    pub fn is_filtered(&self) -> bool {
        matches!(
            self,
            Self::Help { .. }
                | Self::Events { .. }
                | Self::CommandLog { .. }
                | Self::PerNode { .. }
                | Self::Raw { .. }
                | Self::Logs { .. }
                | Self::History { .. }
        )
    }

    /// The scroll position; `None`: it does not scroll.
    pub fn scroll_mut(&mut self) -> Option<&mut usize> {
        match self {
            Self::Help { scroll }
            | Self::Details { scroll, .. }
            | Self::Raw { scroll, .. }
            | Self::PerNode { scroll, .. }
            | Self::CommandLog { scroll }
            | Self::Action { scroll }
            | Self::Times { scroll }
            | Self::Matrix { scroll, .. }
            | Self::Answer { scroll, .. }
            | Self::Reboots { scroll }
            | Self::Fencing { scroll }
            | Self::Why { scroll }
            | Self::Logs { scroll }
            | Self::Copies { scroll, .. }
            | Self::Rolling { scroll }
            | Self::Clusters { scroll }
            | Self::History { scroll }
            | Self::Incident { scroll }
            | Self::Events { scroll } => Some(scroll),
            _ => None,
        }
    }
}

impl Overlay {
    /// `None`: the page is newer than the release.
    fn of_working(overlay: WorkingOverlay) -> Option<Self> {
        Some(convert!(overlay, WorkingOverlay => Self:
            Help { scroll }, Details { subject, scroll }, Raw { node, which, scroll },
            PerNode { scroll, only_different }, CommandLog { scroll }, Events { scroll }, Action { scroll },
            Matrix { chosen, scroll }, Answer { row, scroll }, Reboots { scroll }, Fencing { scroll },
            Why { scroll }, Logs { scroll }, Copies { name, keep, scroll }, Rolling { scroll }, Times { scroll },
            Faults, Palette { line, offered, chosen }, FilterInput { line }, Stage, Clusters { scroll },
            History { scroll }, Incident { scroll };
            WorkingOverlay::Choose { title, offers, chosen } =>
                Self::Choose { title, offers: convert_all(offers), chosen },
            WorkingOverlay::Failure { message } => Self::Failure { words: message },
            _ => return None))
    }
}

impl From<Overlay> for WorkingOverlay {
    fn from(overlay: Overlay) -> Self {
        convert!(overlay, Overlay => Self:
            Help { scroll }, Details { subject, scroll }, Raw { node, which, scroll },
            PerNode { scroll, only_different }, CommandLog { scroll }, Events { scroll }, Action { scroll },
            Matrix { chosen, scroll }, Answer { row, scroll }, Reboots { scroll }, Fencing { scroll },
            Why { scroll }, Logs { scroll }, Copies { name, keep, scroll }, Rolling { scroll }, Times { scroll },
            Faults, Palette { line, offered, chosen }, FilterInput { line }, Stage, Clusters { scroll },
            History { scroll }, Incident { scroll };
            Overlay::Choose { title, offers, chosen } => Self::Choose { title, offers: convert_all(offers), chosen },
            Overlay::Failure { words } => Self::Failure { message: words })
    }
}

impl From<&working::Screen> for Screen {
    fn from(screen: &working::Screen) -> Self {
        Self {
            size: screen.size,
            is_drawn: screen.is_drawn,
            focus: screen.focus,
            zoomed: screen.zoomed,
            selected: screen.selected.clone(),
            marked: screen.marked.clone(),
            closed: screen.closed.clone(),
            filter: screen.filter.clone(),
            page_filter: screen.page_filter.clone(),
            overlays: screen.above_config().iter().cloned().filter_map(Overlay::of_working).collect(),
            notice: screen.notice.clone(),
            turned: screen.turned.clone(),
        }
    }
}

/// The working screen, with the copy that [`App::screen`] lends. Each mutable use empties that copy.
#[derive(Debug)]
pub(in crate::app) struct StoredScreen {
    screen: working::Screen,
    lent: Lent<Screen>,
}

impl From<working::Screen> for StoredScreen {
    fn from(screen: working::Screen) -> Self {
        Self { screen, lent: Lent::default() }
    }
}

impl Deref for StoredScreen {
    type Target = working::Screen;

    fn deref(&self) -> &Self::Target {
        &self.screen
    }
}

impl DerefMut for StoredScreen {
    fn deref_mut(&mut self) -> &mut Self::Target {
        self.lent.clear();
        &mut self.screen
    }
}

impl App {
    /// The state of the screen.
    pub fn screen(&self) -> &Screen {
        let stored = &self.screen;
        stored.lent.get_or_init(|| Screen::from(&stored.screen))
    }
}

/// The page of an overlay, in lines of at most `width` columns; `None`: it is a menu, an input line or the stage.
pub fn page(app: &App, overlay: &Overlay, width: usize) -> Option<Page> {
    pages::page(app, &overlay.clone().into(), width)
}
