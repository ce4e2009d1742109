//! The page of the logs, and whose logs it shows.

use crate::app::screen::Overlay;
use crate::app::{App, Subject};
use crate::model::Text;
use crate::session::queries::LogSubject;
use std::collections::BTreeSet;

/// The scroll position of a page that stays at its end.
const END: usize = usize::MAX;

impl App {
    /// Whether the page follows new lines. It does not while the user reads older ones, which would move away.
    pub(in crate::app) fn follows_logs(&self) -> bool {
        self.paused_since().is_none() && self.screen().overlays.contains(&Overlay::Logs { scroll: END })
    }

    /// Keeps the page at its end, if it was scrolled to the position `last`.
    pub(in crate::app) fn keep_logs_at_end(&mut self, last: usize) {
        if let Some(Overlay::Logs { scroll }) = self.screen.overlays.last_mut()
            && *scroll == last
        {
            *scroll = END;
        }
    }

    /// Opens the page for the selection; on the page itself, reads the logs again.
    pub(in crate::app) fn open_logs(&mut self) {
        match self.log_target() {
            Some(target) => self.show_logs(target),
            None => self.session.context.notify("select a node or a resource first"),
        }
    }

    /// Whose logs the key shows. A page without a subject leaves that to the selection of the overview.
    pub(in crate::app) fn log_target(&self) -> Option<LogSubject> {
        match self.screen.overlays.last() {
            Some(Overlay::Logs { .. }) => self.session.logs().map(|logs| logs.of.clone()),
            Some(Overlay::History { .. }) if let Some(logs) = self.logs_of_history() => Some(logs),
            _ => self.logs_about(&self.targets().into_iter().next().or_else(|| self.selected())?),
        }
    }

    /// The logs of the subject of the selected incident. Without one, those of the DC, which has made the decisions.
    fn logs_of_history(&self) -> Option<LogSubject> {
        self.incident_subject().and_then(|subject| self.session.logs_of(&subject)).or_else(|| {
            let dc = self.session.live().state().status.as_ref()?.dc.name()?;
            self.logs_about(&Subject::Node(dc.clone()))
        })
    }

    /// Opens the page at its end, where the newest lines are.
    pub(in crate::app) fn show_logs(&mut self, of: LogSubject) {
        self.screen.open(Overlay::Logs { scroll: END });
        if self.session.logs().is_none_or(|logs| logs.of != of) {
            self.screen.page_filter.clear();
        }
        self.session.queries.query_logs(of, &mut self.session.context);
    }

    pub(in crate::app) fn logs_about(&self, subject: &Subject) -> Option<LogSubject> {
        match subject {
            // A resource may have the same name.
            Subject::Node(name) => Some(LogSubject { name: Text::new(name), names: BTreeSet::new() }),
            Subject::Resource(path) => self.session.logs_of(&path.id),
            Subject::Replica(name) | Subject::Copy(name, ..) | Subject::Sync(name, ..) | Subject::Tie(name, ..) => {
                self.session.logs_of(name)
            }
            Subject::Finding(key) => {
                let topic = &self.cluster().finding(key)?.subject;
                match (topic.resource(), topic.drbd()) {
                    (Some(resource), _) => self.session.logs_of(resource),
                    (None, Some(name)) => self.session.logs_of(name),
                    (None, None) => self.logs_about(&Subject::Node(topic.host()?.clone())),
                }
            }
            Subject::Happening(at) => self.session.logs_of(&self.cluster().log().get(*at)?.subject),
            Subject::Quorum | Subject::Partition(_) | Subject::Link(..) => None,
        }
    }
}
