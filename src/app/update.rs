//! The one way into a session and its screen: an event in, effects out.

use core::ops::DerefMut;

use super::command::remedy_key;
use super::event::{Effect, Event};
use super::screen::Overlay;
use super::{App, KeyTarget, Subject};
use crate::edit::prepare::EditNeed;
use crate::model::reports::observation::Observed;
use crate::model::{Feed, FixReader};
use crate::session::Session;
use crate::session::runs::CommandResult;
use crate::wire::Stamp;

impl Session {
    /// Takes the time, and the events that nothing reacts to. Returns any other one.
    fn admit(&mut self, event: Event, at: Stamp) -> Option<Event> {
        self.context.now = self.context.now.max(at);
        match event {
            Event::Contact(node, _)
            | Event::FeedStarted { node, .. }
            | Event::FeedBytes { node, .. }
            | Event::FeedEnded { node, .. }
                if self.feeds.dismissed.contains(&node) => {}
            Event::Request(request) => self.client.running.as_mut()?.requests.add(request),
            Event::Writer(news) => self.client.running.as_mut()?.take_writer_news(news, self.context.now),
            event => {
                // Bytes change something only if they decode to new data; every other event may.
                self.changed |= !matches!(event, Event::FeedBytes { .. } | Event::Logged(_));
                return Some(event);
            }
        }
        None
    }

    /// Takes what the nodes and the runtime report. Other events are for a screen.
    fn take_event(&mut self, event: Event) {
        // hatui may have to power a node on, and must change its mark, so only a second signal ends it at once.
        if matches!(event, Event::Terminate) && self.stop_run() {
            return self.hang_up();
        }
        let (feeds, context) = (&mut self.feeds, &mut self.context);
        match event {
            Event::Tick => feeds.tick(context),
            Event::Contact(node, contact) => feeds.observe(node, Observed::Contact(contact), context),
            Event::PromptedLogin(node) => feeds.observe(node, Observed::PromptedLogin, context),
            Event::LoginUser(node, user) => feeds.observe(node, Observed::LoginUser(user), context),
            Event::FeedStarted { node, feed, nonce } => feeds.start(node, feed, &nonce, context),
            Event::FeedBytes { feed: Feed::Drbd | Feed::Corosync, .. } if context.cluster.is_recorded() => {}
            Event::FeedBytes { node, feed, bytes } => feeds.bytes(&(node, feed), &bytes, context),
            Event::FeedEnded { node, feed, exit } => feeds.end(node, feed, &exit, context),
            Event::Ran { run, exit, stdout, stderr, nonce } => {
                self.on_run_ended(run, &CommandResult { exit, stdout, stderr, nonce });
            }
            Event::Past { left, times } => self.actions.load_history(left, times),
            Event::Logged(line) => context.log(line),
            Event::ReadForEdit(question, answer) => self.answer_edit(&EditNeed::Local(question), answer),
            Event::Changes(stored) => self.take_stored_changes(stored),
            Event::Notice(text) => context.notify(text),
            Event::Terminate => self.actions.terminate(context),
            Event::HangUp => self.hang_up(),
            _ => {}
        }
    }
}

/// What the runtime passes its events to: a session, with or without a screen.
#[doc(hidden)]
pub trait Recipient: DerefMut<Target = Session> {
    /// Handles an event at the time `at` and returns the effects.
    fn receive(&mut self, event: Event, at: Stamp) -> Vec<Effect>;
}

impl Recipient for Box<Session> {
    fn receive(&mut self, event: Event, at: Stamp) -> Vec<Effect> {
        let Some(event) = self.admit(event, at) else { return Vec::new() };
        self.take_event(event);
        if core::mem::take(&mut self.feeds.stale) {
            self.refresh();
        }
        self.poll_sequences();
        self.poll_changes();
        self.context.news.clear();
        self.take_effects()
    }
}

impl Recipient for App {
    fn receive(&mut self, event: Event, at: Stamp) -> Vec<Effect> {
        self.handle(event, at)
    }
}

impl App {
    /// Drops the screen, for a command in a shell.
    pub(crate) fn into_session(self) -> Box<Session> {
        Box::new(self.session)
    }

    /// Handles an event at the time `at` and returns the effects.
    #[doc(hidden)]
    pub fn handle(&mut self, event: Event, at: Stamp) -> Vec<Effect> {
        // Only the stage shows the client, and nothing waits for a single request.
        self.session.changed |=
            matches!(event, Event::Request(_) | Event::Writer(_)) && self.screen.overlays.contains(&Overlay::Stage);
        let Some(event) = self.session.admit(event, at) else { return Vec::new() };
        let is_of_user = matches!(event, Event::Key(_) | Event::ScriptedKey(_) | Event::Mouse(_));
        self.awaits_service &= !is_of_user;
        let is_of_cluster = !is_of_user && !matches!(event, Event::Tick | Event::Resize { .. });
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
        self.poll_times();
        self.poll_outlook();
        self.take_effects()
    }

    fn take_event(&mut self, event: Event) {
        let (screen, context) = (&mut self.screen, &mut self.session.context);
        match event {
            Event::Key(key) => self.type_key(key),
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
            Event::Tick => {
                self.perform_due_act();
                self.session.take_event(Event::Tick);
            }
            Event::Resize { columns, rows } => {
                screen.size = (columns, rows);
                screen.is_drawn = true;
                context.cluster.set_reader(if context.read_only {
                    FixReader::ReadOnlyScreen(remedy_key)
                } else {
                    FixReader::Screen(remedy_key)
                });
            }
            Event::Faults(faults) => self.faults = faults,
            Event::ClusterRead(summary) => self.add_summary(summary),
            Event::History(state) => self.set_history(state),
            Event::Failed(message) => {
                let failure = Overlay::Failure { message: message.to_string() };
                // On a full disk, each line that cannot be written fails in the same way.
                if !screen.overlays.contains(&failure) {
                    screen.pop_up(failure, context.now);
                }
            }
            event => self.session.take_event(event),
        }
    }

    pub(crate) fn take_effects(&mut self) -> Vec<Effect> {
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
        }
        self.select_awaited_service();
        self.follow_news();
        self.poll_rolling();
    }
}
