//! Watches the simulated cluster for its last minutes before the demo, so that the charts are filled in the first frame.

use core::time::Duration;

use hatui_parsers::frame::Nonce;

use crate::model::{Cluster, Feed};
use crate::observe::{Decoded, FeedDecoder, FeedOptions, keepalive, watch_argv};
use crate::sim::Sim;
use crate::wire::{Output, RunId, Stamp};

/// The width of a chart.
pub(super) const WARM_UP: Duration = Duration::from_secs(126);

const NONCE: &str = "0123456789abcdef";

/// The runs of the demo itself are counted from 1.
const FIRST_RUN: u64 = 1 << 62;

struct SimulatedWatcher {
    run: RunId,
    feed: Feed,
    decoder: FeedDecoder,
}

/// Runs the simulator from `start` for [`WARM_UP`], and returns what its watchers of DRBD and Corosync have reported.
pub(super) fn watch(sim: &mut Sim, start: Stamp) -> Option<Cluster> {
    let nonce = Nonce::new(NONCE).ok()?;
    let mut cluster = Cluster::new(sim.nodes(), start);
    let mut watchers: Vec<SimulatedWatcher> = Vec::new();
    for node in sim.nodes() {
        for feed in [Feed::Drbd, Feed::Corosync] {
            let run = RunId(FIRST_RUN + watchers.len() as u64);
            watchers.push(SimulatedWatcher { run, feed, decoder: FeedDecoder::new(node.clone(), feed, NONCE)? });
            sim.start(run, &node, &watch_argv(feed, &nonce, FeedOptions::default()));
        }
    }

    for second in (2..=WARM_UP.as_secs()).step_by(2) {
        let now = start + Duration::from_secs(second);
        for (at, run, output) in sim.advance(now) {
            let watcher = watchers.iter_mut().find(|watcher| watcher.run == run);
            let (Some(watcher), Output::Stdout(bytes)) = (watcher, output) else { continue };
            watcher.decoder.decode(&bytes, at, |decoded| {
                if let Decoded::Observed(observation) = decoded {
                    cluster.observe(&observation);
                }
            });
        }
        cluster.refresh(now);
        for watcher in &watchers {
            sim.stdin(watcher.run, keepalive(watcher.feed).0);
        }
    }
    for watcher in watchers {
        sim.cancel(watcher.run);
    }
    Some(cluster)
}
