//! The one way into a screen: an event in, effects out.

use super::command::remedy_key;
use super::event::Event;
use super::screen::{KeyTarget, Overlay};
use super::{App, Subject};
use crate::model::{FixReader, WatchCondition};
use crate::session::effect::Effect;
use crate::session::{ClusterEvent, Recipient, Session};
use crate::wire::Stamp;

impl Recipient for App {
    fn session(&self) -> &Session {
        &self.session
    }

    fn session_mut(&mut self) -> &mut Session {
        &mut self.session
    }

    fn receive(&mut self, event: ClusterEvent, at: Stamp) -> Vec<Effect> {
        self.handle(event, at)
    }
}

impl App {
    /// Handles an event at the time `at` and returns the effects.
    pub fn handle(&mut self, event: impl Into<Event>, at: Stamp) -> Vec<Effect> {
        let event = event.into();
        self.page_memo.follow(&event);
        let Some(event) = self.admit(event, at) else { return Vec::new() };
        let is_of_user = matches!(event, Event::Key(_) | Event::JoinedKey(_) | Event::ScriptedKey(_) | Event::Mouse(_));
        self.awaits_service &= !is_of_user;
        let is_of_cluster = !is_of_user && !matches!(event, Event::Session(ClusterEvent::Tick) | Event::Resize { .. });
        self.poll_drill_page();
        self.follow_news();
        self.follow_question();
        let page = self.screen.filtered_page();
        self.take_event(event);
        self.follow_news();
        self.screen.follow_filtered_page(page, &mut self.covered_filter);
        if core::mem::take(&mut self.session.feeds.stale) {
            self.session.changed = true;
            self.refresh();
        }
        if is_of_cluster && self.session.changed {
            self.planned.forget();
        }
        self.planned.follow_time(&self.session);
        self.session.poll_sequences();
        self.follow_news();
        self.poll_config();
        self.poll_changes_page();
        self.poll_history();
        self.take_effects()
    }

    /// Takes the time, and the events that nothing reacts to. Returns any other one.
    fn admit(&mut self, event: Event, at: Stamp) -> Option<Event> {
        let Event::Session(event) = event else {
            self.session.context.now = self.session.now().max(at);
            self.session.changed = true;
            return Some(event);
        };
        // Only the stage shows the client, and nothing waits for a single request.
        self.session.changed |= matches!(event, ClusterEvent::Request(_) | ClusterEvent::Writer(_))
            && self.screen.overlays.contains(&Overlay::Stage);
        self.session.admit(event, at).map(Event::Session)
    }

    fn take_event(&mut self, event: Event) {
        let (screen, context) = (&mut self.screen, &mut self.session.context);
        match event {
            Event::Key(key) => self.type_key(key),
            Event::JoinedKey(key) => self.type_joined_key(key),
            Event::ScriptedKey(key) => self.take_scripted_key(key),
            Event::Paste(text) => {
                self.guard.note_paste();
                self.paste(&text);
            }
            Event::PastedLines(lines) => {
                self.guard.note_paste();
                self.hold_pasted_lines(&lines);
            }
            Event::Mouse(mouse) => {
                self.mouse(mouse);
                self.finish_click();
            }
            Event::Session(ClusterEvent::Tick) => {
                self.perform_due_act();
                self.close_preview_of_text();
                self.session.take_event(ClusterEvent::Tick);
            }
            Event::Resize { columns, rows } => {
                screen.size = (columns, rows);
                screen.is_drawn = true;
                context.cluster.observe_condition(WatchCondition::Reader(if context.read_only {
                    FixReader::ReadOnlyScreen(remedy_key)
                } else {
                    FixReader::Screen(remedy_key)
                }));
            }
            Event::Faults(faults) => self.faults = faults,
            Event::ClusterRead(summary) => self.add_summary(summary),
            Event::History(state) => self.set_history(state),
            Event::Session(event) => self.session.take_event(event),
        }
    }

    pub fn take_effects(&mut self) -> Vec<Effect> {
        self.follow_news();
        self.follow_question();
        self.session.take_effects()
    }

    /// Refreshes the session, and notes whether that has changed what a key would act on.
    fn refresh(&mut self) {
        let before = self.marked_or_selected();
        self.session.refresh();
        let now = self.marked_or_selected();
        // A resource is the same at any place in the tree.
        let same = |(before, now): (&Subject, &Subject)| match (before, now) {
            (Subject::Resource(before), Subject::Resource(now)) => before.id == now.id,
            _ => before == now,
        };
        let unchanged = before.len() == now.len() && before.iter().zip(&now).all(same);
        if !unchanged && !before.is_empty() {
            self.screen.turned.insert(KeyTarget::Row, self.session.now());
            self.tell_removal(&before);
        }
        self.select_awaited_service();
        if self.screen.is_drawn {
            self.remember_shape();
        }
        self.follow_news();
        self.poll_rolling();
    }

    /// Says so if the keys act on another resource, because the selected one is gone.
    fn tell_removal(&mut self, before: &[Subject]) {
        let Some(target) = self.target().filter(|_| self.cluster().state().status.is_some()) else { return };
        for subject in before {
            if let Subject::Resource(path) = subject
                && self.resource_row(&path.id).is_none()
            {
                return self.session.context.notify(format!("{} is gone: the keys now act on {target}", path.id));
            }
        }
    }
}
