//! Reads many clusters, a few at a time. One that only waits for a silent node or jump host makes room for the next.

use core::fmt;
use core::time::Duration;
use std::collections::BTreeMap;
use std::sync::Arc;

use futures_util::StreamExt as _;
use futures_util::future::BoxFuture;
use futures_util::stream::FuturesUnordered;
use tokio::sync::watch;

use super::clock::instant;
use super::headless::HeadlessSession;
use crate::error::UserError;
use crate::model::{Contact, View};
use crate::session::{CheckScope, ClusterSummary, Session};

/// A login that takes longer counts as waiting.
const USUAL_LOGIN: Duration = Duration::from_secs(1);

/// A further cluster is opened up to this number of logins. With its own, they are at most the ten that a jump host accepts.
const LOGINS: usize = 5;

/// The shortest wait for data after the last login.
const FIRST_DATA: Duration = Duration::from_secs(2);

type Opening = BoxFuture<'static, Result<HeadlessSession, UserError>>;

/// The clusters of `clusters.toml`.
#[derive(Clone)]
pub(crate) struct Fleet {
    names: Vec<String>,
    /// The longest wait for the data of one cluster.
    wait: Duration,
    open: Arc<dyn Fn(&str) -> Opening + Send + Sync>,
}

/// What the reading of one cluster costs now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ReadingLoad {
    Logins(usize),
    Data,
    Nothing,
}

impl fmt::Debug for Fleet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(&self.names).finish()
    }
}

impl Fleet {
    pub(crate) fn new(
        names: Vec<String>,
        wait: Duration,
        open: impl Fn(&str) -> Opening + Send + Sync + 'static,
    ) -> Self {
        Self { names, wait, open: Arc::new(open) }
    }

    pub(crate) fn names(&self) -> &[String] {
        &self.names
    }

    /// Reads each cluster once, and passes on its summary when it is complete.
    pub(crate) async fn read(&self, mut on_summary: impl FnMut(ClusterSummary)) {
        let (loads, mut changes) = watch::channel(BTreeMap::new());
        let loads = &loads;
        // Each takes some sixty file descriptors, and the processor for ssh.
        let most = std::thread::available_parallelism().map_or(3, |cores| cores.get().clamp(3, 12));
        let mut waiting = self.names.iter();
        let mut running = FuturesUnordered::new();
        loop {
            let has_room = has_room(&changes.borrow_and_update(), most);
            if has_room && let Some(name) = waiting.next() {
                let report = move |load| {
                    loads.send_if_modified(|all| all.insert(name.clone(), load) != Some(load));
                };
                report(ReadingLoad::Logins(LOGINS));
                running.push(self.summary(name, report));
            }
            tokio::select! {
                summary = running.next() => {
                    let Some(summary) = summary else { return };
                    loads.send_if_modified(|all| all.remove(&summary.name).is_some());
                    on_summary(summary);
                }
                _ = changes.changed() => {}
            }
        }
    }

    async fn summary(&self, name: &str, report: impl Fn(ReadingLoad)) -> ClusterSummary {
        let mut session = match (self.open)(name).await {
            Ok(session) => session,
            Err(UserError { what, cause, .. }) => return ClusterSummary::invalid(name, &what, &cause),
        };
        let began = instant();
        let is_logging_in = |session: &Session| {
            let views = session.live().views();
            let logins = views.values().filter(|view| view.contact.value == Contact::Connecting).count();
            report(if logins > 0 && began.elapsed() < USUAL_LOGIN {
                ReadingLoad::Logins(logins)
            } else if session.live().incomplete_nodes().is_empty() {
                ReadingLoad::Nothing
            } else {
                ReadingLoad::Data
            });
            logins > 0
        };
        session.wait_while(self.wait, is_logging_in).await;
        if session.inner.live().views().values().any(View::is_connected) {
            report(ReadingLoad::Data);
            session.gather(self.wait.saturating_sub(began.elapsed()).max(FIRST_DATA)).await;
            session.settle().await;
            session.check(CheckScope::Failover).await;
        }
        let summary = ClusterSummary::of(name, &session.inner);
        session.stop().await;
        summary
    }
}

fn has_room(loads: &BTreeMap<String, ReadingLoad>, most: usize) -> bool {
    let logins = loads.values().map(|load| if let ReadingLoad::Logins(count) = load { *count } else { 0 });
    logins.sum::<usize>() <= LOGINS && loads.values().filter(|load| **load != ReadingLoad::Nothing).count() < most
}
