//! Reads all nodes at once, each over a connection of its own: the watchers of a monitor must not wait.

use core::time::Duration;
use std::collections::BTreeMap;

use futures_util::future::join_all;
use jiff::tz::TimeZone;
use tokio::sync::Mutex;
use tokio::time::timeout;

use crate::error::UserError;
use crate::history::collect::{Collector, KnownBlocks, argv};
use crate::history::{History, Period, Records};
use crate::model::Text;
use crate::observe::{sudo_refused, transport_error};
use crate::runtime::Clock;
use crate::runtime::node_task::{MonitoredNode, nonce};
use crate::transport::{Connection, Lane, Transport};
use crate::wire::{NodeKey, Output};

/// The longest time without output: a search in a large journal is silent.
const SILENCE: Duration = Duration::from_mins(5);

/// The most error output that is kept, in bytes.
const MOST_ERRORS: usize = 300;

struct HistoryReading<Progress> {
    records: Records,
    progress: Progress,
}

/// The blocks of each node's last complete reading, which are not fetched again.
pub(crate) type KnownRecords = BTreeMap<NodeKey, KnownBlocks>;

/// `wait` is the timeout for connecting. `progress` gets the number of CIBs that are read.
pub(crate) async fn read_history(
    nodes: &[MonitoredNode],
    period: Period,
    clock: Clock,
    wait: Duration,
    mut known: Option<&mut KnownRecords>,
    progress: impl FnMut(usize),
) -> Result<History, UserError> {
    if let Some(known) = &mut known {
        known.retain(|key, _| nodes.iter().any(|node| node.key == *key));
        for node in nodes {
            known.entry(node.key.clone()).or_default();
        }
    }
    let reading = Mutex::new(HistoryReading { records: Records::default(), progress });
    let mut readings = Vec::new();
    for node in nodes {
        let blocks = known.as_deref().and_then(|known| known.get(&node.key));
        readings.push(connect_and_read(node, period, blocks, clock, wait, &reading));
    }
    let results = join_all(readings).await;
    let mut records = reading.into_inner().records;
    for (node, result) in nodes.iter().zip(results) {
        match (result, &mut known) {
            (Ok(blocks), Some(known)) => drop(known.insert(node.key.clone(), blocks)),
            (Ok(_), None) => {}
            (Err(why), _) => records.add_gap(&format!("cannot read {}: {why}", node.key)),
        }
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

async fn connect_and_read(
    node: &MonitoredNode,
    period: Period,
    known: Option<&KnownBlocks>,
    clock: Clock,
    wait: Duration,
    reading: &Mutex<HistoryReading<impl FnMut(usize)>>,
) -> Result<KnownBlocks, String> {
    let connection = node
        .transport
        .connect_with_rights(wait)
        .await
        .map_err(|error| transport_error(node.key.as_str(), &error).word())?;
    let result = read(&connection, node, period, known, clock, reading).await;
    connection.close().await;
    result
}

async fn read(
    connection: &Connection,
    node: &MonitoredNode,
    period: Period,
    known: Option<&KnownBlocks>,
    clock: Clock,
    reading: &Mutex<HistoryReading<impl FnMut(usize)>>,
) -> Result<KnownBlocks, String> {
    let nonce = nonce();
    let mut process = connection
        .start(&argv(&nonce, node.program_options().sudo, period, known), Lane::Command)
        .await
        .map_err(|exit| exit.to_string())?;
    process.close_input();
    let (mut collector, mut errors) = (Collector::new(&nonce, node.key.as_str(), known), Vec::new());
    while !collector.is_complete() {
        match timeout(SILENCE, process.next()).await.map_err(|_| format!("no output for {} s", SILENCE.as_secs()))? {
            Output::Stdout(bytes) => {
                let HistoryReading { records, progress } = &mut *reading.lock().await;
                let now = clock.now();
                for line in bytes.split_inclusive(|byte| *byte == b'\n') {
                    let count_before = records.cib_count();
                    collector.push(line, now, records)?;
                    // A short line can stand for several CIBs, and the node tasks share this thread.
                    if records.cib_count() > count_before + 1 {
                        tokio::task::yield_now().await;
                    }
                }
                progress(records.cib_count());
            }
            Output::Stderr(bytes) => errors.extend(bytes.into_iter().take(MOST_ERRORS - errors.len())),
            Output::Exit(_) if sudo_refused(&errors) => return Err("sudo has no rule for all commands".to_owned()),
            Output::Exit(exit) => return Err(format!("{exit} {}", String::from_utf8_lossy(&errors).trim())),
        }
    }
    Ok(collector.into_blocks())
}
