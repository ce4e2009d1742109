//! Reads all nodes at once, each over a connection of its own: the watchers of a monitor must not wait.

use core::time::Duration;
use std::collections::BTreeMap;

use futures_util::future::join_all;
use jiff::tz::TimeZone;
use tokio::sync::Mutex;
use tokio::time::timeout;

use crate::error::UserError;
use crate::history::collect::{Collector, argv};
use crate::history::{History, Period, Records};
use crate::model::Text;
use crate::observe::{connection_error, sudo_refused};
use crate::runtime::Clock;
use crate::runtime::node_task::{MonitoredNode, nonce};
use crate::transport::{Connection, Lane, Transport};
use crate::wire::{NodeKey, Output, Stamp};

/// The longest time without output: a search in a large journal is silent.
const SILENCE: Duration = Duration::from_mins(5);

/// The most error output that is kept, in bytes.
const MOST_ERRORS: usize = 300;

struct HistoryReading<Progress> {
    records: Records,
    progress: Progress,
}

/// The scheduler inputs of earlier readings, which are not fetched again.
#[derive(Debug, Default)]
pub(crate) struct KnownInputs {
    records: Records,
    /// The start of the period of the first of those readings.
    since: Option<Stamp>,
    /// The clock of each node at its last whole reading.
    read_at: BTreeMap<NodeKey, Stamp>,
}

impl KnownInputs {
    /// They must reach as far back as the period. They are also dropped when they reach twice as far, which bounds their memory.
    fn serve(&self, period: Period) -> bool {
        let (Some(known), Some(since), Some(until)) = (self.since, period.since, period.until) else { return false };
        known <= since && since.since(known) < until.since(since)
    }
}

/// `wait` is the timeout for connecting. `progress` gets the number of CIBs that are read.
pub(crate) async fn read_history(
    nodes: &[MonitoredNode],
    period: Period,
    clock: Clock,
    wait: Duration,
    known: Option<&mut KnownInputs>,
    progress: impl FnMut(usize),
) -> Result<History, UserError> {
    let mut first = KnownInputs { since: period.since, ..KnownInputs::default() };
    if let Some(known) = known.as_deref().filter(|known| known.serve(period)) {
        first = KnownInputs { records: known.records.inputs(), since: known.since, read_at: known.read_at.clone() };
    }
    let KnownInputs { records, since, mut read_at } = first;
    let reading = Mutex::new(HistoryReading { records, progress });
    let read_node = |node| connect_and_read(node, period, &read_at, clock, wait, &reading);
    let results = join_all(nodes.iter().map(read_node)).await;
    let mut records = reading.into_inner().records;
    for (node, result) in nodes.iter().zip(results) {
        match result {
            Ok(node_time) => read_at.extend(node_time.map(|at| (node.key.clone(), at))),
            Err(why) => records.add_gap(&format!("cannot read {}: {why}", node.key)),
        }
    }
    if let Some(known) = known {
        // A gap must be told again, and may have closed.
        let whole = records.gaps().is_empty().then(|| KnownInputs { records: records.inputs(), since, read_at });
        *known = whole.unwrap_or_default();
    }
    if records.is_empty() {
        let cause = records.gaps().iter().map(Text::as_str).collect::<Vec<_>>().join("; ");
        return Err(UserError::unknown(
            "no records from any node",
            cause,
            "check the nodes with `hatui status`; the history needs root",
        ));
    }
    let history = tokio::task::spawn_blocking(move || History::of(records, period, TimeZone::system())).await;
    let mut history = history
        .map_err(|error| UserError::outside("cannot evaluate the records", error.to_string(), "report this defect"))?;
    history.is_simulated = nodes.iter().any(|node| matches!(node.transport, Transport::Simulated(..)));
    Ok(history)
}

/// Returns the clock of the node.
async fn connect_and_read(
    node: &MonitoredNode,
    period: Period,
    read_at: &BTreeMap<NodeKey, Stamp>,
    clock: Clock,
    wait: Duration,
    reading: &Mutex<HistoryReading<impl FnMut(usize)>>,
) -> Result<Option<Stamp>, String> {
    let connection = node
        .transport
        .connect_with_rights(wait)
        .await
        .map_err(|error| connection_error(node.key.as_str(), &error.0).word())?;
    let result = read(&connection, node, period, read_at.get(&node.key).copied(), clock, reading).await;
    connection.close().await;
    result
}

async fn read(
    connection: &Connection,
    node: &MonitoredNode,
    period: Period,
    known: Option<Stamp>,
    clock: Clock,
    reading: &Mutex<HistoryReading<impl FnMut(usize)>>,
) -> Result<Option<Stamp>, String> {
    let nonce = nonce();
    let mut process = connection
        .start(&argv(&nonce, node.program_options().sudo, period, known), Lane::Command)
        .await
        .map_err(|exit| exit.to_string())?;
    process.close_input();
    let (mut collector, mut errors) = (Collector::new(&nonce, node.key.as_str()), Vec::new());
    while !collector.is_complete() {
        match timeout(SILENCE, process.next()).await.map_err(|_| format!("no output for {} s", SILENCE.as_secs()))? {
            Output::Stdout(bytes) => {
                let HistoryReading { records, progress } = &mut *reading.lock().await;
                collector.push(&bytes, clock.now(), records)?;
                progress(records.cib_count());
            }
            Output::Stderr(bytes) => errors.extend(bytes.into_iter().take(MOST_ERRORS - errors.len())),
            Output::Exit(_) if sudo_refused(&errors) => return Err("sudo has no rule for all commands".to_owned()),
            Output::Exit(exit) => return Err(format!("{exit} {}", String::from_utf8_lossy(&errors).trim())),
        }
    }
    Ok(collector.node_time())
}
