//! Where the panels of the history stand, between the header and the footer.

/// From this width on, the story stands beside the list.
const TWO_PANELS: usize = 76;

/// From this width on, the list stays while the story has the focus.
const WIDE: usize = 110;

/// The lines of a timeline that are no lanes: two of the frame, two of the axis.
pub(super) const AROUND_LANES: usize = 4;

/// The lines that a close-up must leave to the story.
const STORY_HEIGHT: usize = 24;

/// A panel of the history.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HistoryPanel {
    /// The timeline of the whole period.
    Timeline,
    /// The incidents.
    List,
    /// The timeline of the selected incident.
    CloseUp,
    /// The story of the selected incident.
    Story,
}

/// The place of a panel, with its frame.
#[derive(Debug, Clone, Copy, Default)]
pub struct PanelPlace {
    pub left: usize,
    pub top: usize,
    pub width: usize,
    pub height: usize,
}

impl PanelPlace {
    pub(super) fn columns(self) -> usize {
        self.width.saturating_sub(4)
    }

    pub(super) fn rows(self) -> usize {
        self.height.saturating_sub(2)
    }

    fn below(self, above: Self) -> Self {
        Self { top: self.top + above.height, height: self.height.saturating_sub(above.height), ..self }
    }
}

/// What the places depend on.
pub(super) struct HistoryLayout {
    pub(super) body: PanelPlace,
    pub(super) lanes: usize,
    pub(super) focus: HistoryPanel,
    pub(super) is_zoomed: bool,
    pub(super) has_incident: bool,
}

impl HistoryLayout {
    pub(super) fn places(&self) -> Vec<(HistoryPanel, PanelPlace)> {
        use HistoryPanel::{CloseUp, List, Story, Timeline};
        let body = self.body;
        if self.is_zoomed {
            return vec![(self.focus, body)];
        }
        let most = (body.height * 4 / 9).clamp(AROUND_LANES + 2, AROUND_LANES + 16);
        let top = PanelPlace { height: (self.lanes + AROUND_LANES).min(most), ..body };
        let lower = body.below(top);
        let is_reading = self.focus == Story;
        let list_width = match body.width {
            ..WIDE if is_reading => 0,
            ..TWO_PANELS => body.width,
            width => (width * 3 / 8).clamp(32, 64),
        };
        let story = PanelPlace { left: list_width, width: body.width - list_width, ..lower };
        let close_up = PanelPlace { height: top.height.min(AROUND_LANES + 6), ..story };
        let mut places = vec![(List, PanelPlace { width: list_width, ..lower })];
        if self.has_incident && story.width >= 60 && story.below(close_up).height >= STORY_HEIGHT {
            places.extend([(Timeline, top), (CloseUp, close_up), (Story, story.below(close_up))]);
        } else {
            places.extend([(if is_reading && self.has_incident { CloseUp } else { Timeline }, top), (Story, story)]);
        }
        places.retain(|(_, place)| place.width > 0);
        places
    }
}
