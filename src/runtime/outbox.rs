//! Gives messages to the user's program, one at a time and beside the watching.
//!
//! After a failure, the newest message takes the place of all that wait, and names them. So the first one that arrives is current,
//! and a message that the program always rejects holds back no other.

use core::time::Duration;
use std::collections::VecDeque;

use tokio::task::JoinHandle;
use tokio::time::Instant;

use super::clock::instant;
use super::user_program;
use crate::report::message::{ClusterMessage, MessageFormat};
use crate::secrets::Outgoing;
use crate::transport::spawn_task;
use crate::wire::Argv;

/// The pause after the first failure. It doubles with each further one.
const FIRST_PAUSE: Duration = Duration::from_secs(2);
const LONGEST_PAUSE: Duration = Duration::from_mins(5);

#[derive(Debug, Clone)]
pub(crate) struct MessageProgram {
    pub(crate) argv: Argv,
    pub(crate) format: MessageFormat,
    pub(crate) timeout: Duration,
}

/// The end of one run of the program.
#[derive(Debug)]
pub(crate) enum Delivery {
    Done { subject: String },
    Failed { subject: String, cause: String, pause: Duration },
}

#[derive(Debug)]
pub(crate) struct Outbox {
    program: MessageProgram,
    /// Oldest first. A running program has the first.
    waiting: VecDeque<ClusterMessage>,
    running: Option<JoinHandle<Result<(), String>>>,
    /// The last pause; zero after a success.
    pause: Duration,
    next_try: Instant,
}

impl MessageProgram {
    /// Runs the program once. The error is its cause in words.
    pub(crate) fn deliver(&self, message: &ClusterMessage) -> impl Future<Output = Result<(), String>> + use<> {
        let argv = self.argv.clone().with_payload(Outgoing::of(&message.render(&self.format)).as_str());
        let timeout = self.timeout;
        async move { user_program::run(&argv, timeout).await }
    }
}

impl Outbox {
    pub(crate) fn new(program: MessageProgram) -> Self {
        Self { program, waiting: VecDeque::new(), running: None, pause: Duration::ZERO, next_try: instant() }
    }

    /// A new message does not wait for the pause after a failure.
    pub(crate) fn add(&mut self, message: ClusterMessage) {
        self.waiting.push_back(message);
        self.next_try = instant();
    }

    pub(crate) fn undelivered(&self) -> impl Iterator<Item = &str> {
        self.waiting.iter().map(ClusterMessage::subject)
    }

    /// Starts the run that is due, and returns the end of the last one. It never waits for the program.
    pub(crate) async fn advance(&mut self) -> Option<Delivery> {
        let ended = match self.running.take_if(|task| task.is_finished()) {
            Some(task) => self.end(task.await.unwrap_or_else(|error| Err(error.to_string()))),
            None => None,
        };
        if self.running.is_none() && instant() >= self.next_try {
            if !self.pause.is_zero() {
                self.keep_newest();
            }
            self.running = self.waiting.front().map(|message| spawn_task(self.program.deliver(message)));
        }
        ended
    }

    fn end(&mut self, result: Result<(), String>) -> Option<Delivery> {
        let subject = self.waiting.front()?.subject().to_owned();
        let Err(cause) = result else {
            self.waiting.pop_front();
            self.pause = Duration::ZERO;
            return Some(Delivery::Done { subject });
        };
        self.pause = (self.pause * 2).clamp(FIRST_PAUSE, LONGEST_PAUSE);
        let pause = if self.waiting.len() > 1 { Duration::ZERO } else { self.pause };
        self.next_try = instant() + pause;
        Some(Delivery::Failed { subject, cause, pause })
    }

    fn keep_newest(&mut self) {
        let newest = self.waiting.drain(..).reduce(|earlier, mut later| {
            later.replace(earlier);
            later
        });
        self.waiting.extend(newest);
    }
}
