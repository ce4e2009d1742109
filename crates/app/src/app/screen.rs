//! The state of the screen: focus, selection, overlays, filter.
//!
//! For one second after the screen changed by itself, keys that would act on the new content are ignored (`KeyTarget`).

use core::mem::Discriminant;
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::command::KeyPage;
use super::menu::Menu;
use super::palette::Completion;
use super::subject::{Pane, Subject};
use crate::model::tools::pacemaker::tree::ResourcePath;
use crate::model::{DrbdName, NodeName};
use crate::session::actions::Offer;
use crate::session::context::SessionContext;
use crate::text::LineEdit;
use crate::wire::{NodeKey, Stamp};

/// The smallest size of the terminal, in columns and rows.
pub const MIN_SIZE: (u16, u16) = (60, 16);

const MAX_DIALOG_WIDTH: usize = 100;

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

/// The filter of a page that is not on top yet, or that the help covers.
#[derive(Debug)]
pub(super) struct CoveredFilter {
    page: Discriminant<Overlay>,
    text: String,
}

/// What a key acts on; it can change without user input.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum KeyTarget {
    /// The marked rows, or the selected one.
    Row,
    /// A menu or a message box.
    Box,
    /// The page of the action.
    Action,
}

impl Screen {
    /// Whether the terminal is smaller than [`MIN_SIZE`].
    pub(crate) fn is_too_small(&self) -> bool {
        self.size.0 < MIN_SIZE.0 || self.size.1 < MIN_SIZE.1
    }

    /// The rows between the header and the footer.
    pub(super) fn body_height(&self) -> usize {
        self.size.1.saturating_sub(self.header_height() + 1).into()
    }

    /// The rows inside the frame of a page.
    pub(super) fn page_height(&self) -> usize {
        self.body_height().saturating_sub(2)
    }

    /// The columns inside the frame and the margins of a page.
    pub(super) fn page_width(&self) -> usize {
        self.size.0.saturating_sub(4).into()
    }

    /// The columns for the text of an overlay. A dialog has short lines also on a wide screen.
    pub fn text_width(&self, overlay: &Overlay) -> usize {
        let most = if matches!(overlay, Overlay::Action { .. }) { MAX_DIALOG_WIDTH } else { usize::MAX };
        self.page_width().min(most)
    }

    /// Whether the target has not changed for a second, the time to see it. Before that, a key may be aimed at the old one.
    pub fn is_stable(&self, target: KeyTarget, now: Stamp) -> bool {
        self.turned.get(&target).is_none_or(|since| now.since(*since) >= Duration::from_secs(1))
    }

    /// Whether a key comes too soon after a change of the screen: it may be aimed at the previous content. Shows a notice
    /// then.
    pub(super) fn is_too_soon(&self, target: KeyTarget, context: &mut SessionContext) -> bool {
        let too_soon = !self.is_stable(target, context.now);
        if too_soon {
            context.notify(match target {
                KeyTarget::Row => "the selected row just changed: check it, then press again",
                KeyTarget::Box => "this box just appeared: read it, then press again",
                KeyTarget::Action => "this page just changed, nothing was run: check it, then press again",
            });
        }
        too_soon
    }

    /// The overlays above the configuration; all, if it is closed. Those below it stay as they are until it closes.
    pub(super) fn above_config(&self) -> &[Overlay] {
        self.overlays.rsplit(|overlay| *overlay == Overlay::Config).next().unwrap_or_default()
    }

    /// The kind of the page that [`Screen::page_filter`] applies to.
    pub(super) fn filtered_page(&self) -> Option<Discriminant<Overlay>> {
        self.above_config().iter().rev().find(|overlay| overlay.is_filtered()).map(core::mem::discriminant)
    }

    /// A filter for the page on top, which [`Screen::follow_filtered_page`] then applies.
    pub(super) fn filter_for_page(&self, text: &str) -> Option<CoveredFilter> {
        self.filtered_page().map(|page| CoveredFilter { page, text: text.to_owned() })
    }

    /// Clears the filter if it now applies to another page than `before`. A look at the help keeps it, in `covered`.
    pub(super) fn follow_filtered_page(
        &mut self,
        before: Option<Discriminant<Overlay>>,
        covered: &mut Option<CoveredFilter>,
    ) {
        let now = self.filtered_page();
        if now != before {
            let text = core::mem::take(&mut self.page_filter);
            if matches!(self.overlays.last(), Some(Overlay::Help { .. })) {
                let is_still_open =
                    self.above_config().iter().any(|overlay| Some(core::mem::discriminant(overlay)) == before);
                *covered = before.filter(|_| is_still_open).map(|page| CoveredFilter { page, text });
                return;
            }
            covered.take_if(|filter| Some(filter.page) != now);
        }
        if let Some(filter) = covered.take_if(|filter| Some(filter.page) == now) {
            self.page_filter = filter.text;
        }
    }

    /// The filter that `/` changes.
    pub(super) fn filter_mut(&mut self) -> &mut String {
        if self.filtered_page().is_some() { &mut self.page_filter } else { &mut self.filter }
    }

    /// Whether the page of the action is open.
    pub(super) fn shows_action(&self) -> bool {
        self.overlays.iter().any(|overlay| matches!(overlay, Overlay::Action { .. }))
    }

    /// Opens a page or box on top; there is only one of each kind.
    pub(super) fn open(&mut self, overlay: Overlay) {
        let kind = core::mem::discriminant(&overlay);
        self.close(|other| core::mem::discriminant(other) == kind);
        self.overlays.push(overlay);
        self.turned.remove(&KeyTarget::Box);
    }

    /// Closes some of the overlays above the configuration.
    pub(super) fn close(&mut self, is_closed: impl Fn(&Overlay) -> bool) {
        let covered = self.overlays.len() - self.above_config().len();
        self.overlays.extract_if(covered.., |overlay| is_closed(overlay)).for_each(drop);
    }

    /// Opens a box that the user did not ask for; several of one kind can be open, so that each failure is read.
    pub(super) fn pop_up(&mut self, overlay: Overlay, now: Stamp) {
        self.overlays.push(overlay);
        self.turned.insert(KeyTarget::Box, now);
    }
}

/// A page or box over the overview.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Overlay {
    /// The help.
    Help { scroll: usize },
    /// Details of one row.
    Details { subject: Subject, scroll: usize },
    /// Raw output of a tool.
    Raw {
        /// The node; if it has no output, the first one that has.
        node: NodeKey,
        /// The index of the output.
        which: usize,
        scroll: usize,
    },
    /// The per-node view.
    PerNode { scroll: usize, only_different: bool },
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
    Action { scroll: usize },
    /// What if nodes are lost or resources fail: one row per case.
    Matrix { chosen: usize, scroll: usize },
    /// One case of the matrix in detail.
    Answer { row: usize, scroll: usize },
    /// Which nodes are safe to reboot.
    Reboots { scroll: usize },
    /// Who can fence whom.
    Fencing { scroll: usize },
    /// Why a resource runs where it does.
    Why { scroll: usize },
    /// The last log lines of a node or resource.
    Logs {
        /// Lines scrolled; a value past the end means the end.
        scroll: usize,
    },
    /// A split brain: the copies side by side, and how to resolve it.
    Copies {
        name: DrbdName,
        /// The selected node, whose data is to be kept; `None`: the proposed one.
        keep: Option<NodeName>,
        scroll: usize,
    },
    /// Rolling maintenance.
    Rolling { scroll: usize },
    /// A drill: its preview, its progress and its record.
    Drill { scroll: usize },
    /// Durations of failovers and actions.
    Times {
        /// Lines scrolled from the newest.
        scroll: usize,
    },
    /// One's own actions and edits, each with its undo.
    Changes { scroll: usize },
    /// All that can be done.
    Menu(Menu),
    /// The actions of one key.
    Choose {
        title: String,
        offers: Vec<Offer>,
        /// The index of the selected one.
        chosen: usize,
    },
    /// The menu of faults in the demo.
    Faults,
    /// The command palette.
    Palette {
        line: LineEdit,
        /// The completions of that text, best first.
        offered: Vec<Completion>,
        /// The index of the selected completion; `None`: Enter runs the typed text.
        chosen: Option<usize>,
    },
    /// The input line of the filter.
    FilterInput { line: LineEdit },
    /// A part of hatui failed.
    Failure { message: String },
    /// The stage: the cluster as a picture.
    Stage,
    /// All clusters of `clusters.toml`.
    Clusters { scroll: usize },
    /// The incidents of the past.
    History { scroll: usize },
    /// The story of one of them.
    Incident { scroll: usize },
    /// The configuration: a list, a menu or a form. `app/configure` has their state, which can contain a password.
    Config,
}

impl Overlay {
    /// Whether it hides all that is below it. The others are boxes over the cluster, or over a page.
    pub fn is_page(&self) -> bool {
        !matches!(
            self,
            Self::FilterInput { .. }
                | Self::Palette { .. }
                | Self::Faults
                | Self::Failure { .. }
                | Self::Menu(_)
                | Self::Action { .. }
                | Self::Choose { .. }
        )
    }

    /// The keys that a page has besides the usual ones.
    pub(super) fn key_page(&self) -> Option<KeyPage> {
        Some(match self {
            Self::Config => KeyPage::Configuration,
            Self::History { .. } | Self::Incident { .. } => KeyPage::History,
            Self::Raw { .. } => KeyPage::Raw,
            Self::PerNode { .. } => KeyPage::PerNode,
            Self::Why { .. } => KeyPage::Why,
            Self::Logs { .. } => KeyPage::Logs,
            Self::Copies { .. } => KeyPage::Copies,
            Self::Matrix { .. } => KeyPage::Matrix,
            Self::Reboots { .. } => KeyPage::Reboots,
            Self::Fencing { .. } => KeyPage::Fencing,
            Self::Rolling { .. } => KeyPage::Rolling,
            Self::Drill { .. } => KeyPage::Drill,
            Self::Changes { .. } => KeyPage::Changes,
            Self::Clusters { .. } => KeyPage::Clusters,
            _ => return None,
        })
    }

    /// Whether the filter applies to its lines.
    pub(crate) fn is_filtered(&self) -> bool {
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
            | Self::Changes { scroll }
            | Self::Matrix { scroll, .. }
            | Self::Answer { scroll, .. }
            | Self::Reboots { scroll }
            | Self::Fencing { scroll }
            | Self::Why { scroll }
            | Self::Logs { scroll }
            | Self::Copies { scroll, .. }
            | Self::Rolling { scroll }
            | Self::Drill { scroll }
            | Self::Clusters { scroll }
            | Self::History { scroll }
            | Self::Incident { scroll }
            | Self::Events { scroll } => Some(scroll),
            _ => None,
        }
    }
}
