//! The one way into a session: an event in, effects out.

use super::context::SessionNews;
use super::effect::Effect;
use super::runs::CommandResult;
use super::{ClusterEvent, Session};
use crate::edit::prepare::EditNeed;
use crate::model::Feed;
use crate::model::reports::observation::Observed;
use crate::wire::Stamp;

impl Session {
    /// Takes the time, and the events that nothing reacts to. Returns any other one.
    pub(crate) fn admit(&mut self, event: ClusterEvent, at: Stamp) -> Option<ClusterEvent> {
        self.context.now = self.context.now.max(at);
        match event {
            ClusterEvent::Contact(node, _)
            | ClusterEvent::FeedStarted { node, .. }
            | ClusterEvent::FeedBytes { node, .. }
            | ClusterEvent::FeedEnded { node, .. }
                if self.feeds.dismissed.contains(&node) => {}
            ClusterEvent::Request(request) => self.client.running.as_mut()?.requests.add(request),
            ClusterEvent::Writer(news) => self.client.running.as_mut()?.take_writer_news(news, self.context.now),
            event => {
                // Bytes change something only if they decode to new data; every other event may.
                self.changed |= !matches!(event, ClusterEvent::FeedBytes { .. } | ClusterEvent::Logged(_));
                return Some(event);
            }
        }
        None
    }

    /// Takes what the nodes and the runtime report.
    pub fn take_event(&mut self, event: ClusterEvent) {
        // hatui may have to power a node on, and must change its mark, so only a second signal ends it at once.
        if matches!(event, ClusterEvent::Terminate) && self.stop_run() {
            return self.hang_up();
        }
        let (feeds, context) = (&mut self.feeds, &mut self.context);
        match event {
            ClusterEvent::Tick => feeds.tick(context),
            ClusterEvent::Contact(node, contact) => feeds.observe(node, Observed::Contact(contact), context),
            ClusterEvent::PromptedLogin(node) => feeds.observe(node, Observed::PromptedLogin, context),
            ClusterEvent::BroadSudo(node) => feeds.observe(node, Observed::BroadSudo, context),
            ClusterEvent::Route(node, route) => feeds.observe(node, Observed::Route(route), context),
            ClusterEvent::LoginUser(node, user) => feeds.observe(node, Observed::LoginUser(user), context),
            ClusterEvent::FeedStarted { node, feed, nonce } => feeds.start(node, feed, &nonce, context),
            ClusterEvent::FeedBytes { feed: Feed::Drbd | Feed::Corosync, .. } if context.cluster.is_recorded() => {}
            ClusterEvent::FeedBytes { node, feed, bytes } => feeds.bytes(&(node, feed), &bytes, context),
            ClusterEvent::FeedEnded { node, feed, exit } => feeds.end(node, feed, &exit, context),
            ClusterEvent::Ran { run, exit, stdout, stderr, nonce } => {
                self.on_run_ended(run, &CommandResult { exit, stdout, stderr, nonce });
            }
            ClusterEvent::Past { left, times } => self.actions.load_history(left, times),
            ClusterEvent::Logged(line) => context.log(line),
            ClusterEvent::ReadForEdit(question, answer) => self.answer_edit(&EditNeed::Local(question), answer),
            ClusterEvent::Changes(stored) => self.take_stored_changes(stored),
            ClusterEvent::Notice(text) => context.notify(text),
            ClusterEvent::Terminate => self.actions.terminate(context),
            ClusterEvent::HangUp => self.hang_up(),
            ClusterEvent::Failed(message) => context.news.push(SessionNews::Failed(message)),
            // `admit` has taken these.
            ClusterEvent::Request(_) | ClusterEvent::Writer(_) => {}
        }
    }
}

/// What the runtime passes its events to: a session, with or without a screen.
pub trait Recipient {
    /// The session.
    fn session(&self) -> &Session;

    /// The session, to change it.
    fn session_mut(&mut self) -> &mut Session;

    /// Handles an event at the time `at` and returns the effects.
    fn receive(&mut self, event: ClusterEvent, at: Stamp) -> Vec<Effect>;
}

impl Recipient for Box<Session> {
    fn session(&self) -> &Session {
        self
    }

    fn session_mut(&mut self) -> &mut Session {
        self
    }

    fn receive(&mut self, event: ClusterEvent, at: Stamp) -> Vec<Effect> {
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
