//! The traffic of replicated volumes, measured by DRBD's counters.

use core::time::Duration;
use std::collections::BTreeMap;

use super::replicas::ReplicaSet;
use crate::model::reports::connection::Feed;
use crate::model::reports::view::View;
use crate::model::tools::drbd::replication::DrbdResource;
use crate::model::values::ids::{DrbdName, NodeName};
use crate::wire::{NodeKey, Stamp};

/// The interval of the points, and of the queries for the counters.
pub const TRAFFIC_STEP: Duration = Duration::from_secs(2);

/// The number of points.
const TRAIL_LENGTH: usize = 60;

/// A counter that is unchanged for this long is idle: DRBD reports changed counters only, every 2 to 5 s.
const IDLE: Duration = Duration::from_secs(6);

/// The shortest time for a rate. DRBD reports the counters of one moment on several lines.
const MIN_RATE_SPAN: Duration = Duration::from_millis(500);

/// The traffic of a volume on one node, in KiB/s.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Traffic {
    /// Read from its disk.
    pub read: u64,
    /// Written to its disk.
    pub written: u64,
    /// Sent to its peers, with the data of a resync.
    pub sent: u64,
    /// Received from its peers.
    pub received: u64,
}

/// The traffic of all volumes, by node.
#[derive(Debug, Clone, Default)]
pub(in crate::model) struct Meters(BTreeMap<NodeName, NodeMeters>);

#[derive(Debug, Clone, Default)]
struct NodeMeters {
    /// The last moment with current data.
    updated_at: Stamp,
    /// The last change of its DRBD status.
    changed_at: Stamp,
    /// The last point of the trails.
    sampled_at: Stamp,
    volumes: BTreeMap<DrbdName, BTreeMap<u32, VolumeMeters>>,
}

#[derive(Debug, Clone, Default)]
struct VolumeMeters {
    /// Read, written, sent, received.
    meters: [Meter; 4],
    trail: Vec<Traffic>,
}

/// A counter of DRBD.
#[derive(Debug, Clone, Copy, Default)]
struct Meter {
    /// Its value in KiB, and since when; `None`: unknown.
    value: Option<(u64, Stamp)>,
    kib_s: u64,
}

impl Meter {
    fn update(&mut self, counter: Option<u64>, at: Stamp) {
        let (Some(counter), known) = (counter, self.value) else { return };
        if let Some((before, since)) = known {
            // After a pause, the traffic is from the last few seconds.
            let took = at.since(since).min(IDLE);
            if counter == before || took < MIN_RATE_SPAN {
                return;
            }
            let millis = u64::try_from(took.as_millis()).unwrap_or(u64::MAX);
            // The counter restarts at 0 with a new connection or disk.
            self.kib_s = counter.saturating_sub(before).saturating_mul(1000) / millis;
        }
        self.value = Some((counter, at));
    }

    fn kib_s(&self, now: Stamp) -> u64 {
        self.value.filter(|(_, since)| now.since(*since) < IDLE).map_or(0, |_| self.kib_s)
    }
}

impl Meters {
    /// Reads the counters of all nodes with current data.
    pub(in crate::model) fn read(&mut self, views: &BTreeMap<NodeKey, View>, now: Stamp) {
        for view in views.values().filter(|view| view.is_fresh(Feed::Drbd, now)) {
            let (Some(name), Some(drbd)) = (view.name(), &view.drbd) else { continue };
            let node = self.0.entry(name.clone()).or_default();
            if now.since(node.updated_at) > IDLE {
                // What was counted in the meantime is no rate.
                *node = NodeMeters::default();
            }
            node.updated_at = now;
            if drbd.since > node.changed_at {
                node.changed_at = drbd.since;
                node.volumes.retain(|name, _| drbd.value.resources.contains_key(name));
                for (name, resource) in &drbd.value.resources {
                    node.read(name, resource);
                }
            }
            if now.since(node.sampled_at) >= TRAFFIC_STEP {
                node.sampled_at = now;
                node.volumes.values_mut().flat_map(BTreeMap::values_mut).for_each(|volume| volume.add_sample(now));
            }
        }
    }

    /// The traffic of a volume on a node, oldest first: a point every 2 s for the last 2 minutes.
    pub(in crate::model) fn trail(&self, node: &NodeName, name: &DrbdName, volume: u32) -> &[Traffic] {
        let volumes = self.0.get(node).and_then(|node| node.volumes.get(name));
        volumes.and_then(|volumes| volumes.get(&volume)).map_or_default(|volume| volume.trail.as_slice())
    }
}

impl NodeMeters {
    fn read(&mut self, name: &DrbdName, resource: &DrbdResource) {
        let volumes = self.volumes.entry(name.clone()).or_default();
        volumes.retain(|number, _| resource.volumes.contains_key(number));
        for (number, own) in &resource.volumes {
            let peers = || resource.peers.values().filter_map(|peer| peer.volumes.get(number));
            let sent = peers().filter_map(|peer| peer.sent_kib).reduce(u64::saturating_add);
            let received = peers().filter_map(|peer| peer.received_kib).reduce(u64::saturating_add);
            let meters = &mut volumes.entry(*number).or_default().meters;
            for (meter, counter) in meters.iter_mut().zip([own.read_kib, own.written_kib, sent, received]) {
                meter.update(counter, self.changed_at);
            }
        }
    }
}

impl VolumeMeters {
    fn add_sample(&mut self, now: Stamp) {
        if self.trail.len() >= TRAIL_LENGTH {
            self.trail.remove(0);
        }
        let [read, written, sent, received] = self.meters.each_ref().map(|meter| meter.kib_s(now));
        self.trail.push(Traffic { read, written, sent, received });
    }
}

/// The rates of the running resyncs. DRBD's counters would include the writes of the application.
#[derive(Debug, Clone, Default)]
pub(in crate::model) struct ResyncRates {
    sampled_at: Stamp,
    /// By resource and target: the sum over its volumes, in KiB/s.
    trails: BTreeMap<(DrbdName, NodeName), Vec<u64>>,
}

impl ResyncRates {
    /// A trail ends with its resync, and begins again after an unknown rate.
    pub(in crate::model) fn read(&mut self, replicas: &[ReplicaSet], now: Stamp) {
        if now.since(self.sampled_at) < TRAFFIC_STEP {
            return;
        }
        self.sampled_at = now;
        let mut sums: BTreeMap<_, u64> = BTreeMap::new();
        for replica in replicas {
            for resync in replica.resyncs() {
                let is_still = resync.is_paused() || resync.stalled(now).is_some();
                if let Some(rate) = if is_still { Some(0) } else { resync.rate_kib_s } {
                    let sum = sums.entry((replica.name.clone(), resync.target.clone())).or_default();
                    *sum = sum.saturating_add(rate);
                }
            }
        }
        self.trails.retain(|key, _| sums.contains_key(key));
        for (key, sum) in sums {
            let trail = self.trails.entry(key).or_default();
            if trail.len() >= TRAIL_LENGTH {
                trail.remove(0);
            }
            trail.push(sum);
        }
    }

    pub(in crate::model) fn trail(&self, name: &DrbdName, target: &NodeName) -> &[u64] {
        self.trails.get(&(name.clone(), target.clone())).map_or_default(Vec::as_slice)
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::model;
    use crate::model::cluster::reducer::Cluster;
    use crate::model::reports::observation::{Identity, Observation, Observed};
    use crate::model::tools::drbd::replication::DrbdStatus;
    use crate::model::values::text::Text;

    #[test]
    fn traffic_rate_is_steady_under_load_and_zero_when_idle() {
        let key = NodeKey::new("a");
        let name = NodeName::new("ha-node-1");
        let store = DrbdName::new("store");
        let mut cluster = Cluster::new([key.clone()], Stamp::from_secs(100));
        let identity = Identity { host: Text::new("a"), name: Some(name.clone()), uid: None };
        let apply = |cluster: &mut Cluster, second: u64, observed: Observed| {
            let at = Stamp::from_secs(second);
            cluster.observe(&Observation { node: key.clone(), at, seen: observed });
            cluster.refresh(at);
        };
        apply(&mut cluster, 100, Observed::Hello(Feed::Drbd, identity));
        let with_written = |written: u64| {
            let volume = crate::model::tools::drbd::replication::DrbdVolume {
                written_kib: Some(written),
                ..model::DrbdVolume::default()
            };
            let resource = DrbdResource { volumes: BTreeMap::from([(0, volume)]), ..DrbdResource::default() };
            Observed::Drbd(Arc::new(DrbdStatus {
                resources: BTreeMap::from([(store.clone(), resource)]),
                values: Vec::new(),
            }))
        };
        // 3000 KiB/s for 10 s, then nothing.
        for second in (100..=110).step_by(2) {
            apply(&mut cluster, second, with_written(70_000 + 3000 * (second - 100)));
        }
        for second in 111..=124 {
            apply(&mut cluster, second, Observed::Beat(Feed::Drbd));
        }
        let trail: Vec<u64> = cluster.traffic(&name, &store, 0).iter().map(|point| point.written).collect();
        assert_eq!(trail, [0, 3000, 3000, 3000, 3000, 3000, 3000, 3000, 0, 0, 0, 0, 0]);
    }
}
