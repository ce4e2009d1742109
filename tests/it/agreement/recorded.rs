//! The frames of real failovers: what the watchers of two machines have printed, judged by the machines' own logs.
//!
//! `tests/recordings/README.md` describes the files.

use std::io::{BufRead, BufReader, Read};
use std::time::Duration;

use hatui_action::action::{OutagePhase, OutageTimeline};
use hatui_app::app::App;
use hatui_app::session::{ClusterEvent, ClusterKind};
use hatui_base::wire::{Exit, NodeKey, Stamp};
use hatui_model::model::cluster::findings::Severity;
use hatui_model::model::{Contact, Feed, Rule};
use hatui_model::observe::connection_error;

use super::frames::{Frame, FrameReader, RoleEvent};
use super::recorded_truth::{NODES, read_logs, stamp};
use super::truth::Truth;

const TICK: Duration = Duration::from_millis(500);

/// By how much a downtime may miss its bounds: the status of an emulated machine is some seconds late.
const ERROR: Duration = Duration::from_secs(5);

fn open(name: &str) -> impl BufRead + use<> {
    let path = format!("{}/tests/recordings/{name}.gz", env!("CARGO_MANIFEST_DIR"));
    BufReader::new(flate2::read::GzDecoder::new(std::fs::File::open(path).unwrap()))
}

fn read_event(streams: &mut impl BufRead) -> Option<(Stamp, ClusterEvent)> {
    let line = streams.by_ref().lines().next()?.unwrap();
    let fields: Vec<_> = line.splitn(5, ' ').collect();
    let (node, feed) = (NodeKey::new(fields[1]), || Feed::named(fields[3]).unwrap());
    let event = match fields[2] {
        "connecting" => ClusterEvent::Contact(node, Contact::Connecting),
        "connected" => ClusterEvent::Contact(node, Contact::Connected),
        "lost" => {
            let trouble = connection_error(fields[1], fields[4]);
            ClusterEvent::Contact(node, Contact::Lost { trouble, retry_at: stamp(fields[3]) })
        }
        "started" => ClusterEvent::FeedStarted { node, feed: feed(), nonce: fields[4].to_owned() },
        "ended" => ClusterEvent::FeedEnded { node, feed: feed(), exit: Exit::Lost },
        "output" => {
            let mut bytes = vec![0; fields[4].parse::<usize>().unwrap() + 1];
            streams.read_exact(&mut bytes).unwrap();
            bytes.pop();
            ClusterEvent::FeedBytes { node, feed: feed(), bytes }
        }
        other => panic!("unknown event: {other}"),
    };
    Some((stamp(fields[0]), event))
}

/// Each resource has a copy on each node, and no other.
fn assert_names_of_copies(app: &App) {
    for replica in &app.session.live().state().replicas {
        let holders: Vec<_> = replica.holders().into_iter().map(ToString::to_string).collect();
        assert!(holders.iter().all(|node| NODES.contains(&node.as_str())), "{holders:?}");
    }
}

/// Returns the monitor at the end, and its frames.
fn replay(name: &str, truth: &Truth) -> (App, Vec<Frame>) {
    let mut streams = open(&format!("{name}.streams"));
    let events: Vec<_> = std::iter::from_fn(|| read_event(&mut streams)).collect();
    let (nodes, start) = (NODES.map(NodeKey::new), events[0].0);
    let mut app = App::new(ClusterKind::Real, Some("test"), &nodes, start);
    let mut reader = FrameReader::new(&app, &nodes);
    let mut recent = Truth::default();
    let (mut frames, mut faults, mut tick) = (Vec::new(), Vec::new(), start);
    for (at, event) in events {
        let mut due = Vec::new();
        while tick + TICK < at {
            tick = tick + TICK;
            due.push((tick, ClusterEvent::Tick));
        }
        for (at, event) in due.into_iter().chain([(at, event)]) {
            app.handle(event, at);
            if !app.session.take_changed() {
                continue;
            }
            let known = truth.between(Stamp::default(), at + TICK);
            recent.moments.extend_from_slice(&known[recent.moments.len()..]);
            let frame = reader.read(&app);
            faults.extend(
                reader.faults(&frame, &recent).into_iter().map(|fault| format!("{} {fault}", at.micros() / 1000)),
            );
            assert_names_of_copies(&app);
            frames.push(frame);
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    (app, frames)
}

/// No stop, demotion, promotion or start is in a result more often than in the logs.
fn assert_true_marks(outage: &OutageTimeline, truth: &Truth) {
    let moments = truth.between(outage.began.before(ERROR), outage.last + ERROR);
    for mark in &outage.marks {
        let role = match mark.phase {
            OutagePhase::Stopped if mark.of == "store" => "Demoting",
            OutagePhase::Stopped => "Stopping",
            OutagePhase::Promoted => "Promoted",
            OutagePhase::Started => "Started",
            _ => continue,
        };
        let on = |node| RoleEvent { resource: mark.of.to_string(), role, node }.occurrences(moments);
        let same = outage.marks.iter().filter(|other| (other.phase, &other.of) == (mark.phase, &mark.of));
        assert!(same.count() <= on(0) + on(1), "{mark:?} in {:?}", outage.marks);
    }
}

/// Returns the number of outages.
fn judge(name: &str) -> usize {
    let mut logs = String::new();
    open(&format!("{name}.logs")).read_to_string(&mut logs).unwrap();
    let truth = read_logs(&logs);
    let (app, frames) = replay(name, &truth);

    for rule in [Rule::DrbdDiskless, Rule::DrbdLastPrimary, Rule::DrbdMayBeOld, Rule::NoFailover] {
        let found = frames.iter().find(|frame| frame.severity_of(rule) > Some(Severity::Info));
        assert!(found.is_none(), "{} {}", found.unwrap().at.micros() / 1000, found.unwrap());
    }
    for outage in app.session.actions().stopwatch().over() {
        assert_true_marks(outage, &truth);
    }
    let mut real = truth.outages();
    real.retain(|outage| outage.from > frames[0].at);
    let mut entries: Vec<_> = app.ledger().outages().filter_map(|entry| Some(entry.figure()?.length)).collect();
    entries.reverse();
    assert_eq!(entries.len(), real.len(), "{entries:?} {real:?}");
    for (entry, outage) in entries.iter().zip(&real) {
        let length = outage.back.unwrap().since(outage.from);
        assert!(entry.least() <= length + ERROR && length <= entry.most() + ERROR, "{entry:?}, and really {length:?}");
    }
    real.len()
}

/// A failover, a promotion, a fencing of the passive node, a power cut of the active one, and a fencing of the next active one.
#[test]
fn each_recorded_frame_of_drbd_9_is_true() {
    assert_eq!(judge("drbd-9"), 4);
}
