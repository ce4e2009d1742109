//! The timeline in the overview of a large screen.

use super::HistoryState;
use super::layout::{HistoryPanel, PanelPlace};
use super::view::{HistoryView, PanelView, listed};
use crate::app::App;
use crate::model::Item;
use crate::text::{Line, Tone};

/// The columns and rows from which the overview has room for it.
const MIN_SIZE: (u16, u16) = (160, 48);

/// The most resources that leave that room. Each takes a row, and so does its group or clone.
const MAX_RESOURCES: usize = 16;

impl App {
    /// Whether the overview has the timeline and the next failovers below its panes.
    pub fn shows_outlook(&self) -> bool {
        let screen = self.screen();
        let is_small = |items: &[Item]| items.iter().flat_map(Item::primitives).nth(MAX_RESOURCES).is_none();
        screen.size.0 >= MIN_SIZE.0
            && screen.size.1 >= MIN_SIZE.1
            && !screen.zoomed
            && !self.session.live().is_recorded()
            && !self.cluster().has_many_nodes()
            && self.known_resources().is_some_and(is_small)
    }

    pub fn outlook_timeline(&self, place: PanelPlace) -> PanelView {
        let Some(history) = &self.past.last else {
            let text = match &self.past.state {
                Some(HistoryState::Failed(why)) => why.clone(),
                _ => "reading the records of the nodes".to_owned(),
            };
            return PanelView {
                title: "History".to_owned(),
                lines: vec![Line::of(Tone::Dim, text)],
                ..PanelView::default()
            };
        };
        let view = HistoryView {
            history,
            browser: &self.past,
            filter: "",
            entries: listed(history, ""),
            position: 0,
            story: Vec::new(),
            focus: HistoryPanel::List,
            places: Vec::new(),
        };
        view.timeline(place)
    }
}
