//! Keeps one session of a shared connection for the next action, because others can take all that are free.
//!
//! A shell waits in that session for an argument list, and replaces itself with it. It holds the permit of the lane for actions.

use core::time::Duration;

use tokio::sync::{Mutex, mpsc, oneshot};
use tokio::time::{sleep, timeout};

use super::lanes::{Lane, Lanes};
use super::ssh::SharedSession;
use super::streams::{ClosedSignal, Streams};
use super::{spawn_task, waiting_shell};
use crate::wire::TransportError;
use crate::wire::{Argv, Exit};

/// The pause after a session was refused.
const RETRY: Duration = Duration::from_millis(500);

#[derive(Debug)]
pub(super) struct ReservedSession(Mutex<mpsc::Receiver<Streams>>);

impl ReservedSession {
    /// Returns after the first attempt, so that this session is opened before the others.
    pub(super) async fn open(session: SharedSession, lanes: Lanes, closed: ClosedSignal) -> Self {
        let ((sender, receiver), (tried, first)) = (mpsc::channel(1), oneshot::channel::<()>());
        let shell = waiting_shell::command("hatui-action", "");
        spawn_task(async move {
            let mut tried = Some(tried);
            while let Ok(permit) = lanes.enter(Lane::Action, Duration::MAX, closed.clone()).await {
                let started = session.start(&shell, permit, closed.clone()).await;
                drop(tried.take());
                match started {
                    Ok(streams) => drop(sender.send(streams).await),
                    Err(_) => sleep(RETRY).await,
                }
            }
        });
        let _ = first.await;
        Self(Mutex::new(receiver))
    }

    /// Waits for the session, for at most `limit`, and starts a command in it.
    pub(super) async fn start(&self, argv: &Argv, limit: Duration) -> Result<Streams, Exit> {
        let request = waiting_shell::request(argv)?;
        let started = async {
            let mut sessions = self.0.lock().await;
            while let Some((output, input)) = sessions.recv().await {
                // A shell that has ended takes no input.
                if input.try_send(request.clone()).is_ok() {
                    return Ok((output, input));
                }
            }
            Err(Exit::NotStarted("connection lost".into()))
        };
        let busy = || {
            Err(Exit::NotStarted(
                format!("another change already running there, or {}", TransportError::NoFreeSession).into(),
            ))
        };
        timeout(limit, started).await.unwrap_or_else(|_| busy())
    }
}
