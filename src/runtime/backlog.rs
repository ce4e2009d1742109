//! Output that has queued up behind a hung connection. Passed on piece by piece, its old states would be shown as the present.

use core::future::poll_fn;
use core::task::{Context, Poll};
use core::time::Duration;

use tokio::time::{Instant, timeout_at};

use super::clock::instant;
use crate::wire::{Exit, Output};

/// A watcher sends a beat every 2 s, so a longer silence is that of its connection.
const SILENCE: Duration = Duration::from_secs(4);

/// For how long a backlog is gathered, and up to which size.
const GATHERING_TIME: Duration = Duration::from_millis(100);
const MOST_BYTES: usize = 1 << 20;

/// The backlog of one watcher.
#[derive(Default)]
pub(super) struct Backlog {
    last_output: Option<Instant>,
}

impl Backlog {
    /// Adds to the first bytes after a silence all that follows at once. Returns the exit of a watcher that has ended meanwhile.
    pub(super) async fn gather(
        &mut self,
        bytes: &mut Vec<u8>,
        mut poll_next: impl FnMut(&mut Context<'_>) -> Poll<Output>,
    ) -> Option<Exit> {
        let now = instant();
        self.last_output.replace(now).filter(|last| now - *last > SILENCE)?;
        while bytes.len() < MOST_BYTES {
            match timeout_at(now + GATHERING_TIME, poll_fn(&mut poll_next)).await.ok()? {
                Output::Stdout(more) => bytes.extend(more),
                Output::Stderr(_) => break,
                Output::Exit(exit) => return Some(exit),
            }
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn only_output_after_a_silence_is_gathered() {
        let mut backlog = Backlog::default();
        for (silence_s, gathered) in [(60, "old"), (2, "old"), (5, "old new")] {
            tokio::time::advance(Duration::from_secs(silence_s)).await;
            let mut queued = vec![Output::Stdout(b" new".to_vec())];
            let mut bytes = b"old".to_vec();
            let exit = backlog.gather(&mut bytes, |_| queued.pop().map_or(Poll::Pending, Poll::Ready)).await;
            assert_eq!((bytes, exit), (gathered.into(), None));
        }
    }
}
