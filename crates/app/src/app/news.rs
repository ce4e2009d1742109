//! Between a session and its screen: the screen states what it shows, and follows the news.

use super::screen::{KeyTarget, Overlay};
use super::{App, Subject};
use crate::session::context::SessionNews;
use crate::session::queries::ShownAnswer;

impl App {
    /// Tells the session which of its answers to keep current.
    pub(super) fn state_wishes(&mut self) {
        let follows_logs = self.follows_logs();
        let (screen, wanted) = (&self.screen, &mut self.session.context.wanted);
        wanted.has_screen = screen.is_drawn;
        wanted.is_user_busy = screen.overlays.iter().any(|overlay| *overlay != Overlay::Stage);
        wanted.shown = match screen.overlays.last() {
            Some(Overlay::Reboots { .. } | Overlay::Matrix { .. }) => ShownAnswer::Reboots,
            Some(Overlay::Why { .. }) => ShownAnswer::Why,
            Some(Overlay::Fencing { .. }) => ShownAnswer::Fencing,
            Some(Overlay::Changes { .. }) => ShownAnswer::Changes,
            Some(Overlay::Logs { .. }) if follows_logs => ShownAnswer::Logs,
            Some(Overlay::Copies { name, .. }) => ShownAnswer::Copies(name.clone()),
            Some(Overlay::Details { subject: Subject::Resource(_), .. }) => ShownAnswer::Resource,
            Some(Overlay::Details { subject: Subject::Finding(key), .. }) => ShownAnswer::Finding(key.clone()),
            Some(Overlay::Details { subject, .. }) if let Some(name) = subject.replica() => {
                ShownAnswer::Replica(name.clone())
            }
            _ => ShownAnswer::Nothing,
        };
    }

    /// Shows what the session has told since the last call.
    pub(super) fn follow_news(&mut self) {
        for news in core::mem::take(&mut self.session.context.news) {
            self.show_news(news);
        }
        self.open_on_trouble();
        self.state_wishes();
    }

    fn show_news(&mut self, news: SessionNews) {
        let (screen, now) = (&mut self.screen, self.session.now());
        match news {
            SessionNews::Notice(text) => screen.notice = Some(text),
            SessionNews::Failed(message) => {
                let failure = Overlay::Failure { message: message.to_string() };
                // On a full disk, each line that cannot be written fails in the same way.
                if !screen.overlays.contains(&failure) {
                    screen.pop_up(failure, now);
                }
            }
            // An action needs the live state.
            SessionNews::ActionBegun => self.paused = None,
            SessionNews::ActionPlanned { is_refresh: false } => {
                screen.open(Overlay::Action { scroll: 0 });
                screen.turned.remove(&KeyTarget::Action);
            }
            SessionNews::ActionPlanned { is_refresh: true } => {
                // It opens no closed page: the user may be typing elsewhere.
                if screen.shows_action() {
                    screen.open(Overlay::Action { scroll: 0 });
                }
                screen.turned.insert(KeyTarget::Action, now);
            }
            SessionNews::ActionChanged => drop(screen.turned.insert(KeyTarget::Action, now)),
            // Progress and verdict are at the top of the page.
            SessionNews::ActionAdvanced => {
                for overlay in &mut screen.overlays {
                    if let Overlay::Action { scroll } = overlay {
                        *scroll = 0;
                    }
                }
            }
            // The marks were for this action.
            SessionNews::ActionConfirmed => screen.marked.clear(),
            SessionNews::ActionInTheWay => screen.open(Overlay::Action { scroll: 0 }),
            SessionNews::ActionHidden => screen.close(|overlay| matches!(overlay, Overlay::Action { .. })),
            SessionNews::LeftOver(offers) => {
                let title = "left over from an earlier session".to_owned();
                screen.pop_up(Overlay::Choose { title, offers, chosen: 0 }, now);
            }
            SessionNews::RollingRunWanted => {
                screen.open(Overlay::Rolling { scroll: 0 });
                (self.rolling, self.paused) = (None, None);
                self.run_record.clear();
            }
            SessionNews::FaultCaused(caption) => self.announce_fault(caption, false),
        }
    }
}
