//! The page of why.

use crate::app::command::Command;
use crate::app::screen::Overlay;
use crate::app::{App, Subject};
use crate::forecast::why::answer;
use crate::model::ResourceId;

impl App {
    /// Opens the page for the selected resource; on the page itself, refreshes it.
    pub(in crate::app) fn open_why(&mut self) {
        let shown = self.explanation().map(|explanation| explanation.resource.clone());
        let resource = match (self.screen.overlays.last(), self.targets_of(Command::Why).into_iter().next()) {
            (Some(Overlay::Why { .. }), _) => shown,
            (_, Some(Subject::Resource(path))) => Some(path.id),
            _ => None,
        };
        match resource {
            Some(resource) => self.show_why(&resource),
            None => self.session.context.notify("select a resource first"),
        }
    }

    /// Opens the page for a resource.
    pub(in crate::app) fn show_why(&mut self, resource: &ResourceId) {
        if !answer::can_explain(self.situation(), resource) {
            return self.session.context.notify(self.situation().no_such_resource(resource));
        }
        self.screen.open(Overlay::Why { scroll: 0 });
        self.session.start_explanation(resource);
    }
}
