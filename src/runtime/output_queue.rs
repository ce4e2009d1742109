//! Output that no step waits for. A terminal or a pipe can stop reading at any time, so another thread writes for the screens and for
//! confirmed commands. Both standard streams share one queue, which keeps their order.

use std::collections::VecDeque;
use std::io;
use std::sync::{Condvar, Mutex, MutexGuard, OnceLock, PoisonError};

use tokio::sync::Notify;

use super::stream::Stream;

/// With more writes than this in the queue, the reader has stopped.
const STALLED_WRITES: usize = 1000;

struct QueuedWrite {
    stream: Stream,
    bytes: Vec<u8>,
}

struct OutputQueue {
    is_used: bool,
    waiting: VecDeque<QueuedWrite>,
    /// The waiting writes, and the one under way.
    unfinished: usize,
    /// The first error of standard output that nobody has taken yet.
    error: Option<io::Error>,
}

static QUEUE: Mutex<OutputQueue> =
    Mutex::new(OutputQueue { is_used: false, waiting: VecDeque::new(), unfinished: 0, error: None });
static CHANGED: Condvar = Condvar::new();
static EMPTIED: Notify = Notify::const_new();

fn queue() -> MutexGuard<'static, OutputQueue> {
    QUEUE.lock().unwrap_or_else(PoisonError::into_inner)
}

fn queue_when(is_ready: fn(&OutputQueue) -> bool) -> MutexGuard<'static, OutputQueue> {
    CHANGED.wait_while(queue(), |queue| !is_ready(queue)).unwrap_or_else(PoisonError::into_inner)
}

/// From now until [`finish`], no write waits for its reader.
pub(crate) fn begin() {
    static HAS_WRITER: OnceLock<bool> = OnceLock::new();
    let start = || std::thread::Builder::new().name("output".to_owned()).spawn(write_queued).is_ok();
    queue().is_used = *HAS_WRITER.get_or_init(start);
}

/// Blocks until all is written, so no step may be running. Later writes wait again.
pub(crate) fn finish() -> io::Result<()> {
    let mut queue = queue_when(|queue| queue.unfinished == 0);
    queue.is_used = false;
    queue.error.take().map_or(Ok(()), Err)
}

/// Waits until the reader has taken all output.
pub(super) async fn taken() {
    loop {
        let emptied = EMPTIED.notified();
        if queue().unfinished == 0 {
            return;
        }
        emptied.await;
    }
}

pub(super) fn take_error() -> Option<io::Error> {
    queue().error.take()
}

/// Whether output that the next one replaces should be left out.
pub(super) fn is_stalled() -> bool {
    queue().unfinished > STALLED_WRITES
}

pub(super) fn write(stream: Stream, bytes: &[u8]) -> io::Result<()> {
    let mut queue = queue();
    if !queue.is_used {
        drop(queue);
        return stream.write_blocking(bytes);
    }
    queue.waiting.push_back(QueuedWrite { stream, bytes: bytes.to_vec() });
    queue.unfinished += 1;
    CHANGED.notify_all();
    Ok(())
}

fn write_queued() {
    loop {
        let next = queue_when(|queue| !queue.waiting.is_empty()).waiting.pop_front();
        let Some(QueuedWrite { stream, bytes }) = next else { continue };
        let result = stream.write_blocking(&bytes);

        let mut queue = queue();
        if stream == Stream::Output && queue.error.is_none() {
            queue.error = result.err();
        }
        queue.unfinished -= 1;
        if queue.unfinished == 0 {
            CHANGED.notify_all();
            EMPTIED.notify_waiters();
        }
    }
}
