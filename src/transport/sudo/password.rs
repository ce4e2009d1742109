//! The one secret that hatui holds, and where it may still go.

use std::sync::{Arc, Mutex, PoisonError};

use rustix::process::{Resource, Rlimit, setrlimit};
use tokio::sync::{Mutex as AsyncMutex, MutexGuard};

/// A password for sudo. Its clones are the same password: a refusal counts for all.
#[derive(Clone)]
pub(crate) struct Password(Arc<SharedPassword>);

struct SharedPassword {
    bytes: Vec<u8>,
    reach: Mutex<Reach>,
    /// Held by the one call that tries it on a further node.
    trial: AsyncMutex<()>,
}

/// The nodes that may get a password. It only shrinks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Reach {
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
        Self(Arc::new(SharedPassword { bytes, reach: Mutex::new(Reach::Everywhere), trial: AsyncMutex::new(()) }))
    }

    /// Keeps the memory of this process out of core dumps. A handler behind a pipe can ignore the limit, but not the filter.
    #[expect(clippy::disallowed_methods, reason = "this is a setting of the process")]
    pub(crate) fn forbid_core_dumps() {
        let _ = setrlimit(Resource::Core, Rlimit { current: Some(0), maximum: Some(0) });
        let _ = std::fs::write("/proc/self/coredump_filter", "0");
    }

    /// Whether it may go to a node that has accepted it before, or to one that has not.
    pub(crate) fn may_go(&self, was_accepted: bool) -> bool {
        let least = if was_accepted { Reach::WhereAccepted } else { Reach::Everywhere };
        *self.0.reach.lock().unwrap_or_else(PoisonError::into_inner) >= least
    }

    pub(super) fn mark_refused(&self, was_accepted: bool) {
        let mut reach = self.0.reach.lock().unwrap_or_else(PoisonError::into_inner);
        *reach = (*reach).min(if was_accepted { Reach::Nowhere } else { Reach::WhereAccepted });
    }

    /// Waits until no other node tries it.
    pub(super) async fn trial(&self) -> MutexGuard<'_, ()> {
        self.0.trial.lock().await
    }

    /// The answer to sudo's prompt.
    pub(super) fn line(&self) -> Vec<u8> {
        [&self.0.bytes[..], b"\n"].concat()
    }
}
