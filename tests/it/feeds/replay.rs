//! Recorded streams of `drbdsetup events2` of both nodes, played with their times: at each moment the model agrees with the log
//! of the recorder, which lists the commands.

use std::collections::VecDeque;
use std::time::Duration;

use hatui_base::wire::{NodeKey, Stamp};
use hatui_model::model::units::size;
use hatui_model::model::{Cluster, ConnectionState, Equality, Feed, NodeName, ReplicaVolume, Resync};
use hatui_model::observe::{Decoded, FeedDecoder};

use super::{NONCE, fixture, frame, hello};

/// The precision of the times.
const TICK: Duration = Duration::from_millis(100);

/// A node: its decoder, and what its feed sends, with the times.
type Node = (FeedDecoder, VecDeque<(Stamp, Vec<u8>)>);

/// A recording that is played.
struct Replay {
    log: String,
    nodes: Vec<Node>,
    cluster: Cluster,
    now: Stamp,
    /// The last state of the resync.
    resync: Option<Resync>,
}

/// `1795416374.691901 …`, in the log of the recorder.
fn log_time(line: &str) -> Stamp {
    let (seconds, micros) = line.split_once(' ').unwrap().0.split_once('.').unwrap();
    Stamp::from_micros(seconds.parse::<u64>().unwrap() * 1_000_000 + micros.parse::<u64>().unwrap())
}

/// `2026-11-23T06:46:14.125793+00:00 …`, in a stream.
fn stream_time(line: &str) -> Stamp {
    let whole = Stamp::from_utc(&format!("{}Z", &line[..19])).unwrap();
    whole + Duration::from_micros(line[20..26].parse().unwrap())
}

impl Replay {
    fn new(version: &str, scenario: &str) -> Self {
        let text = |path: &str| String::from_utf8(fixture(&format!("{version}/{path}"))).unwrap();
        let log = text(&format!("{scenario}/driver.log"));
        let old = version.contains("-8.");
        let nodes: Vec<Node> = ["node-1", "node-2"]
            .into_iter()
            .map(|node| {
                let stream = text(&format!("{scenario}/{node}/events2-stream.txt"));
                let mut sent: Vec<_> =
                    stream.lines().map(|line| (stream_time(line), format!("{line}\n").into_bytes())).collect();
                // With DRBD 8.4, the watcher sends /proc/drbd too. It was recorded in the snapshots.
                let snapshots = log.lines().filter(|line| old && !line.ends_with(" done"));
                for line in snapshots.filter(|line| line.contains(" snapshot ")) {
                    let path = format!("{version}/{}/{node}/proc-drbd.out", line.rsplit(' ').next().unwrap());
                    let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("parsers/fixtures");
                    if let Ok(bytes) = std::fs::read(root.join(path)) {
                        sent.push((log_time(line), frame("proc", "rc=0", Some(&bytes))));
                    }
                }
                let mode = if old { "mode=events" } else { "mode=poll" };
                let greeting = [hello(Feed::Drbd, node), frame("mode", mode, Some(b""))].concat();
                sent.push((Stamp::default(), greeting));
                sent.sort_by_key(|(at, _)| *at);
                (FeedDecoder::new(NodeKey::new(node), Feed::Drbd, NONCE).unwrap(), sent.into())
            })
            .collect();
        let now = nodes.iter().map(|(_, sent)| sent[1].0).min().unwrap();
        Self { log, nodes, cluster: Cluster::new(["node-1", "node-2"].map(NodeKey::new), now), now, resync: None }
    }

    fn tick(&mut self) {
        self.now = self.now + TICK;
        let Self { nodes, cluster, now, .. } = self;
        for (decoder, sent) in nodes {
            let mut feed_bytes = |bytes: &[u8]| {
                decoder.decode(bytes, *now, |decoded| {
                    if let Decoded::Observed(observation) = decoded {
                        cluster.observe(&observation);
                    }
                });
            };
            while sent.front().is_some_and(|(at, _)| *at <= *now) {
                feed_bytes(&sent.pop_front().unwrap().1);
            }
            feed_bytes(&frame("beat", "", None));
        }
        cluster.refresh(*now);
        let resync = self.volume().and_then(|volume| volume.syncs.first()).cloned();
        if let (Some(before), Some(resync)) = (&self.resync, &resync) {
            assert!(resync.done >= before.done, "progress went back: {before:?} {resync:?}");
        }
        self.resync = resync;
    }

    fn volume(&self) -> Option<&ReplicaVolume> {
        self.cluster.state().replicas.first()?.volumes.first()
    }

    /// Plays until some milliseconds after the first line of the log with this text.
    fn until(&mut self, text: &str, later: u64) -> String {
        let line = self.log.lines().find(|line| line.contains(text)).unwrap_or_else(|| panic!("{text}"));
        let moment = log_time(line) + Duration::from_millis(later);
        while self.now < moment {
            self.tick();
        }
        self.state()
    }

    /// The state of the resource in one line: role and copy of each node, connection, resync, differences.
    fn state(&self) -> String {
        let Some(replica) = self.cluster.state().replicas.first() else { return "down".to_owned() };
        let volume = self.volume().unwrap();
        let copies = volume.copies.iter().map(|copy| {
            let role = replica.roles.get(&copy.node).map_or("?", |role| role.word());
            format!("{role} {}", copy.disk.as_ref().map_or("?", |disk| disk.word()))
        });
        let mut parts: Vec<String> = copies.collect();
        for connection in &replica.ties {
            let [a, b] = [&connection.a_report, &connection.b_report]
                .map(|report| report.as_ref().map_or("?", ConnectionState::word));
            parts.push(if a == b { a.to_owned() } else { format!("{a} {b}") });
        }
        if let Some(connection) = replica.split() {
            parts.push(if connection.split_reported { "split brain" } else { "split brain?" }.to_owned());
        }
        for resync in &volume.syncs {
            let what = if resync.verify { "verify".to_owned() } else { format!("resync to {}", resync.target) };
            let paused = if resync.is_paused() { " paused" } else { "" };
            parts.push(format!("{what}{paused} {} %", resync.done.unwrap().whole_percent()));
        }
        if volume.is_new() {
            parts.push("new".to_owned());
            return parts.join(", ");
        }
        if let Some(kib) = volume.out_of_sync_kib.filter(|kib| *kib > 0 && volume.syncs.is_empty()) {
            parts.push(format!("{} differ", size(kib)));
        }
        let equality = match replica.equality() {
            Equality::Equal => "equal",
            Equality::Until(_) => "no longer equal",
            Equality::NotSeen => "never equal",
        };
        parts.push(equality.to_owned());
        parts.join(", ")
    }
}

/// Plays a recording, and compares the state at moments of its log.
fn check(version: &str, scenario: &str, moments: &[(&str, &str)]) -> Replay {
    let mut replay = Replay::new(version, scenario);
    for (moment, state) in moments {
        assert_eq!(replay.until(moment, 0), *state, "{version}/{scenario}: {moment}");
    }
    replay
}

const HEALTHY: &str = "Primary UpToDate, Secondary UpToDate, Connected, equal";

#[test]
fn drbd_8_4_replay_matches_recorded_states() {
    let cut = check(
        "drbd-8.4.11",
        "sc22-network-cut",
        &[
            ("CUT", HEALTHY),
            ("node-1 sees it", "Primary UpToDate, Secondary UpToDate, Connecting, 4.0 MiB differ, no longer equal"),
            (
                "s27-network-cut-after-writes",
                "Primary UpToDate, Secondary UpToDate, Connecting, 44.0 MiB differ, no longer equal",
            ),
        ],
    );
    // The connection was lost 19 s before, the cable cut 31 s before. DRBD 8.4 noticed that after 12 s.
    let (name, equality) = cut.cluster.state().longest_unequal().unwrap();
    let Equality::Until(since) = equality else { panic!("{equality:?}") };
    assert_eq!((name.as_str(), cut.now.since(since).as_secs()), ("store", 19));
    check(
        "drbd-8.4.11",
        "sc22-network-cut",
        &[
            (
                "s28-bitmap-resync",
                "Primary UpToDate, Secondary Inconsistent, Connected, resync to node-2 33 %, no longer equal",
            ),
            // Not the end of the snapshot "s28-bitmap-resync".
            (" resync done", HEALTHY),
        ],
    );
    check(
        "drbd-8.4.11",
        "sc23-disconnect",
        &[
            (
                "s29-node2-standalone",
                "Primary UpToDate, Secondary UpToDate, Connecting StandAlone, split brain?, no longer equal",
            ),
            (
                "s30-both-standalone",
                "Primary UpToDate, Secondary UpToDate, StandAlone, split brain?, 8.0 MiB differ, no longer equal",
            ),
            ("s31-reconnected", HEALTHY),
        ],
    );
    check(
        "drbd-8.4.11",
        "sc24-detach",
        &[
            ("s32-secondary-diskless", "Primary UpToDate, Secondary Diskless, Connected, no longer equal"),
            ("s33-secondary-reattached", HEALTHY),
            ("s34-primary-diskless", "Primary Diskless, Secondary UpToDate, Connected, no longer equal"),
        ],
    );
}

#[test]
fn drbd_8_4_split_brain_replay_matches_recorded_states() {
    check(
        "drbd-8.4.11",
        "sc26-split-brain",
        &[
            (
                "s39-both-primary-standalone",
                "Primary UpToDate, Primary UpToDate, StandAlone, split brain?, no longer equal",
            ),
            (
                "s40-split-brain",
                "Primary UpToDate, Primary UpToDate, StandAlone, split brain, 5.1 MiB differ, no longer equal",
            ),
            (
                "s41-split-brain-victim-waiting",
                "Primary UpToDate, Secondary UpToDate, StandAlone Connecting, split brain, 5.1 MiB differ, no longer equal",
            ),
            ("s42-split-brain-resolved", HEALTHY),
        ],
    );
}

#[test]
fn drbd_9_replay_matches_recorded_states() {
    let syncing = |what: &str| format!("Primary UpToDate, Secondary Inconsistent, Connected, resync to node-2{what} %");
    check(
        "drbd-9.2.18",
        "sc11-initial-sync",
        &[
            ("drbdadm primary store", "Secondary Inconsistent, Secondary Inconsistent, Connected, new"),
            ("s12-initial-sync-5s", &format!("{}, never equal", syncing(" 7"))),
            ("s14-sync-paused-by-target", &format!("{}, never equal", syncing(" paused 48"))),
            ("s15-sync-paused-by-source", &format!("{}, never equal", syncing(" paused 63"))),
            ("sync finished", HEALTHY),
        ],
    );
    // The peer is known to be older: no split brain.
    check(
        "drbd-9.2.18",
        "sc26-outdated-peer-NOT-a-split-brain",
        &[
            ("s39-both-primary-standalone", "Primary UpToDate, Secondary Outdated, StandAlone, no longer equal"),
            ("s40-split-brain", HEALTHY),
        ],
    );
    check(
        "drbd-9.2.18",
        "sc27-resize",
        &[("s44-resized-resync", &format!("{}, no longer equal", syncing(" 0"))), ("s45-resized", HEALTHY)],
    );
}

#[test]
fn resource_lifecycle_replay_matches_in_drbd_8_4_and_9() {
    let new = "Secondary Inconsistent, Secondary Inconsistent, Connected, new";
    let unused = "Secondary UpToDate, Secondary UpToDate, Connected, equal";
    for version in ["drbd-8.4.11", "drbd-9.2.18"] {
        check(version, "sc10-up", &[("s11-connected", new)]);
        check(
            version,
            "sc20-roles",
            &[("s20-secondary", unused), ("s21-primary", "Secondary UpToDate, Primary UpToDate, Connected, equal")],
        );
        let mut down = check(version, "sc30-down", &[("node-1: umount", HEALTHY)]);
        assert!(down.until("s50-node2-down", 0).ends_with("Connecting ?, no longer equal"), "{}", down.state());
        assert_eq!(down.until("s51-both-down", 0), "down");
    }
    check("drbd-9.2.18", "sc40-skip-initial-sync", &[("s60-uptodate", unused)]);
    let mut disconnected = Replay::new("drbd-9.2.18", "sc23-disconnect");
    // At the moment when the command returns.
    assert!(disconnected.until("node-2 rc=0", 0).contains("StandAlone"), "{}", disconnected.state());
    assert!(disconnected.until("s30-both", 0).contains(", StandAlone, "), "{}", disconnected.state());
    assert_eq!(disconnected.until("streams off", 0), HEALTHY);
    let mut resync = Replay::new("drbd-8.4.11", "sc11-initial-sync");
    for (moment, expected) in
        [("s12-", "resync to node-2 4 %"), ("s14-", "paused"), ("s15-", "paused"), ("s17-", HEALTHY)]
    {
        assert!(resync.until(moment, 0).contains(expected), "{moment}: {}", resync.state());
    }
    // The Primary was invalidated.
    let mut again = Replay::new("drbd-8.4.11", "sc25-invalidate");
    assert!(again.until("s37-", 0).contains("resync to node-1"), "{}", again.state());
}

#[test]
fn connected_does_not_count_before_drbd_has_compared_the_copies() {
    let mut replay = Replay::new("drbd-8.4.11", "sc26-split-brain");
    replay.until("s39-both-primary-standalone", 0);
    let (node, mut was_connected) = (NodeName::new("node-1"), false);
    while !replay.state().contains("split brain,") {
        replay.tick();
        let replica = &replay.cluster.state().replicas[0];
        was_connected |= replica.connection(&node) == Some(&ConnectionState::Connected);
        assert!(!replica.replicates(&node), "{}", replay.state());
    }
    assert!(was_connected);
}

#[test]
fn verify_replay_reports_progress_and_result() {
    let replay = check(
        "drbd-9.2.18",
        "sc21-verify",
        &[
            ("s22-verify-running done", "Primary UpToDate, Secondary UpToDate, Connected, verify 4 %, equal"),
            ("verify done", "Primary UpToDate, Secondary UpToDate, Connected, 160 KiB differ, no longer equal"),
        ],
    );
    assert_eq!(replay.volume().unwrap().pairs[0].verified.unwrap().found_kib, Some(160));
}

#[test]
fn resync_eta_matches_recording() {
    let mut replay = Replay::new("drbd-9.2.18", "sc25-invalidate");
    replay.until("snapshot s37", 9300);
    let resync = replay.resync.clone().unwrap();
    // It ended 11.2 s later. Its rate was between 16 and 47 MiB/s.
    assert!((9..=13).contains(&resync.eta_s.unwrap()), "{resync:?}");
    assert!((25_000..40_000).contains(&resync.smooth_kib_s.unwrap()), "{resync:?}");
    let sent = replay.cluster.traffic(&NodeName::new("node-1"), &replay.cluster.state().replicas[0].name, 0);
    assert!(sent.iter().any(|point| point.sent > 25_000), "{sent:?}");
}
