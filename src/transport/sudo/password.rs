//! The one secret that hatui holds, and where it may still go.
#![expect(
    clippy::disallowed_methods,
    reason = "a success is valid for a time, and core dumps are a setting of the process"
)]

use core::time::Duration;
use std::sync::{Arc, Mutex, PoisonError};

use rustix::process::{Resource, Rlimit, setrlimit};
use tokio::sync::{Mutex as AsyncMutex, OwnedMutexGuard};
use tokio::time::{Instant, timeout};

/// How long after a success the nodes that have accepted a password get it at the same time.
const TRUSTED_FOR: Duration = Duration::from_secs(5);

/// How long such a node waits for the call of another one, which may be down. sudo delays a refusal by about two seconds.
const LONGEST_WAIT: Duration = Duration::from_secs(3);

/// A password for sudo. Its clones are the same password: a refusal counts for all.
#[derive(Clone)]
pub(crate) struct Password(Arc<SharedPassword>);

struct SharedPassword {
    bytes: Vec<u8>,
    reach: Mutex<PasswordReach>,
    /// Held by the one call that tries it.
    trial: Arc<AsyncMutex<()>>,
    last_success: Mutex<Option<Instant>>,
}

/// The nodes that may get a password. It only shrinks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum PasswordReach {
    /// A node that had accepted it has refused it. It may have been changed for all.
    Nowhere,
    /// A node has refused it at the first try, and so has another one.
    WhereAccepted,
    Everywhere,
}

impl core::fmt::Debug for Password {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str("hidden")
    }
}

impl Password {
    pub(crate) fn new(bytes: Vec<u8>) -> Self {
        Self(Arc::new(SharedPassword {
            bytes,
            reach: Mutex::new(PasswordReach::Everywhere),
            trial: Arc::default(),
            last_success: Mutex::new(None),
        }))
    }

    /// Keeps the memory of this process out of core dumps. A handler behind a pipe can ignore the limit, but not the filter.
    pub(crate) fn forbid_core_dumps() {
        let _ = setrlimit(Resource::Core, Rlimit { current: Some(0), maximum: Some(0) });
        let _ = std::fs::write("/proc/self/coredump_filter", "0");
    }

    /// Whether it may go to a node that has accepted it before, or to one that has not.
    pub(crate) fn may_go(&self, was_accepted: bool) -> bool {
        let least = if was_accepted { PasswordReach::WhereAccepted } else { PasswordReach::Everywhere };
        *self.0.reach.lock().unwrap_or_else(PoisonError::into_inner) >= least
    }

    pub(super) fn mark_refused(&self, was_accepted: bool) {
        let mut reach = self.0.reach.lock().unwrap_or_else(PoisonError::into_inner);
        *reach = (*reach).min(if was_accepted { PasswordReach::Nowhere } else { PasswordReach::WhereAccepted });
    }

    pub(super) fn mark_accepted(&self) {
        *self.0.last_success.lock().unwrap_or_else(PoisonError::into_inner) = Some(Instant::now());
    }

    /// Waits until no other node tries it. After a pause, each call is a trial, because the password may have been changed for all.
    pub(super) async fn trial(&self, was_accepted: bool) -> Option<OwnedMutexGuard<()>> {
        let trial = Arc::clone(&self.0.trial).lock_owned();
        if !was_accepted {
            return Some(trial.await);
        }
        if self.has_just_worked() {
            return None;
        }
        timeout(LONGEST_WAIT, trial).await.ok().filter(|_| !self.has_just_worked())
    }

    fn has_just_worked(&self) -> bool {
        self.0.last_success.lock().unwrap_or_else(PoisonError::into_inner).is_some_and(|at| at.elapsed() < TRUSTED_FOR)
    }

    /// The answer to sudo's prompt.
    pub(super) fn line(&self) -> Vec<u8> {
        [&self.0.bytes[..], b"\n"].concat()
    }
}
