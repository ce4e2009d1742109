//! Keeps a long page while it is only scrolled.

use core::cell::RefCell;
use core::mem::{Discriminant, discriminant};

use crate::app::event::Event;
use crate::app::screen::Overlay;
use crate::text::{Key, Page};

#[derive(Debug, Default)]
pub(in crate::app) struct PageMemo {
    is_scrolling: bool,
    last: RefCell<Option<KeptPage>>,
}

#[derive(Debug)]
struct KeptPage {
    overlay: Discriminant<Overlay>,
    width: usize,
    page: Page,
}

impl PageMemo {
    /// Any event but an arrow key can change the page.
    pub(in crate::app) fn follow(&mut self, event: &Event) {
        self.is_scrolling = matches!(event, Event::Key(Key::Up | Key::Down | Key::PageUp | Key::PageDown));
        self.last.get_mut().take_if(|_| !self.is_scrolling);
    }

    /// For a page without a selection.
    pub(super) fn page(&self, overlay: &Overlay, width: usize, make: impl FnOnce() -> Page) -> Page {
        if !self.is_scrolling {
            return make();
        }
        let mut last = self.last.borrow_mut();
        last.take_if(|kept| (kept.overlay, kept.width) != (discriminant(overlay), width));
        last.get_or_insert_with(|| KeptPage { overlay: discriminant(overlay), width, page: make() }).page.clone()
    }
}
