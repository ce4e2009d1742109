//! File access outside the event loop: a hanging home directory delays only changes that need a journal entry first.
//!
//! Files are written on another thread, in order. After 10 s without its journal entry, a command counts as not
//! started.

use core::time::Duration;
use std::io;
use std::sync::PoisonError;

use tokio::sync::oneshot;
use tokio::task::spawn_blocking;
use tokio::time::timeout;

use super::StateDir;
use crate::runtime::stream::print_notice;
use crate::session::ClusterEvent;
use crate::transport::spawn_task;

/// The timeout for writing a line.
const WRITE_TIMEOUT: Duration = Duration::from_secs(10);

/// The timeout for the last lines at the end of a session.
const FINISH_TIMEOUT: Duration = Duration::from_secs(2);

/// A pending write.
#[derive(Debug)]
pub struct PendingWrite {
    outcome: oneshot::Receiver<io::Result<()>>,
    /// The file and its directory, for error messages.
    destination: String,
    directory: String,
    is_needed_on_full_disk: bool,
}

impl PendingWrite {
    /// Lets the write count as done if the disk is full.
    pub(crate) fn unless_disk_is_full(self) -> Self {
        Self { is_needed_on_full_disk: false, ..self }
    }

    /// Waits until the line is written, for at most ten seconds. The error is a message for the user.
    pub async fn wait(self) -> Result<(), String> {
        let why = match timeout(WRITE_TIMEOUT, self.outcome).await {
            Ok(Ok(Ok(()))) => return Ok(()),
            Ok(Ok(Err(error))) if is_full(&error) && !self.is_needed_on_full_disk => return Ok(()),
            Ok(Ok(Err(error))) if is_full(&error) => return Err(no_space(&self.directory)),
            Ok(Ok(Err(error))) => error.to_string(),
            Ok(Err(_)) | Err(_) => format!("no answer for {} s", WRITE_TIMEOUT.as_secs()),
        };
        Err(format!("cannot write {}: {why}", self.destination))
    }
}

fn is_full(error: &io::Error) -> bool {
    matches!(error.kind(), io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded)
}

/// The message is the same for all files, so that the screen shows it once.
fn no_space(directory: &str) -> String {
    format!("no space for the journal and the audit log in {directory}; fix: free some space, or set XDG_STATE_HOME")
}

impl StateDir {
    /// Starts a write after all earlier ones, and returns immediately. `file` is its name in error messages.
    pub fn write(&self, file: &str, write: impl FnOnce(&Self) -> io::Result<()> + Send + 'static) -> PendingWrite {
        let destination = format!("{file} in {}", self.place());
        let failure = format!("cannot write {destination}");
        let noting = move |state: &Self| {
            write(state).inspect_err(|error| {
                let message = if is_full(error) { no_space(&state.place()) } else { format!("{failure}: {error}") };
                let _ = state.failure.set(message);
            })
        };
        PendingWrite {
            outcome: self.in_background(noting),
            destination,
            directory: self.place(),
            is_needed_on_full_disk: true,
        }
    }

    /// [`StateDir::read_past`] outside the event loop, without a timeout.
    pub(crate) async fn load_past(&self) -> Option<ClusterEvent> {
        self.in_background(Self::read_past).await.ok().flatten()
    }

    /// The messages about lines of a later release, read outside the event loop and without a timeout.
    pub(crate) async fn warnings(&self) -> Vec<String> {
        self.in_background(Self::newer_formats).await.unwrap_or_default()
    }

    /// Waits for all writes, for at most two seconds. Prints a warning if they are not finished, or if one has failed.
    pub async fn finish(&self) {
        if timeout(FINISH_TIMEOUT, self.in_background(|_| ())).await.is_err() {
            let place = self.place();
            print_notice(&format!("hatui: {place} does not respond: the end of the audit log may be missing"));
        }
        if let Some(failure) = self.failure.get() {
            print_notice(&format!("hatui: {failure}"));
        }
    }

    /// Runs `work` on another thread, after all earlier work, and sends the result to the returned channel.
    pub(super) fn in_background<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Self) -> T + Send + 'static,
    ) -> oneshot::Receiver<T> {
        let (done, outcome) = oneshot::channel();
        if self.directory.is_none() {
            let _ = done.send(work(self));
            return outcome;
        }
        let state = self.clone();
        let mut last = self.last_task.lock().unwrap_or_else(PoisonError::into_inner);
        let before = last.take();
        *last = Some(spawn_task(async move {
            if let Some(before) = before {
                let _ = before.await;
            }
            let work = move || {
                let result = work(&state);
                // Release the session's lock before the result is received.
                drop(state);
                let _ = done.send(result);
            };
            let _ = spawn_blocking(Box::new(work) as Box<dyn FnOnce() + Send>).await;
        }));
        outcome
    }
}
