//! Lines of `drbdsetup events2`: everything that real kernels and tools printed is read.
#![expect(clippy::unwrap_used, reason = "a test that cannot go on fails")]

use std::fmt::Write as _;

use crate::support_lines::{fixtures, golden, without_none};
use hatui_parsers::events2::*;

fn event(line: &str) -> Event<'_> {
    match parse_line(line.as_bytes()).unwrap() {
        Line::Event(event) => event,
        other => panic!("{other:?}"),
    }
}

fn device(line: &str) -> Device<'_> {
    match event(line).object {
        Object::Device(device) => device,
        other => panic!("{other:?}"),
    }
}

fn peer_device(line: &str) -> PeerDevice<'_> {
    match event(line).object {
        Object::PeerDevice(device) => device,
        other => panic!("{other:?}"),
    }
}

#[test]
fn recorded_lines_parse_with_known_objects() {
    let mut lines = 0;
    for (name, stream) in fixtures(|name| name.contains("events2")) {
        for line in String::from_utf8(stream).unwrap().lines() {
            lines += 1;
            let read = parse_line(line.as_bytes()).unwrap_or_else(|error| panic!("{name}: {error}"));
            let Line::Event(Event { object: Object::Other(object), .. }) = read else { continue };
            assert!(["path", "helper"].contains(&object), "{name}: {line}");
        }
    }
    assert!(lines > 1000, "only {lines} lines");
}

#[test]
fn selected_streams_match_goldens() {
    let selected = [
        "drbd-9.2.18/sc11-initial-sync/node-1/events2-stream.txt",
        "drbd-9.2.18/sc26-outdated-peer-NOT-a-split-brain/node-1/events2-stream.txt",
        "drbd-8.4.11/sc26-split-brain/node-1/events2-stream.txt",
        "hand-made/events2-full-9.34.txt",
    ];
    for name in selected {
        let stream = String::from_utf8(crate::support_lines::fixture(name)).unwrap();
        let mut facts = String::new();
        for line in stream.lines() {
            let read = parse_line(line.as_bytes()).unwrap();
            writeln!(facts, "{line}\n    {}", without_none(&format!("{read:?}"))).unwrap();
        }
        golden(&format!("{name}.facts"), &facts);
    }
}

#[test]
fn leading_timestamp_is_skipped() {
    let with = |rest: &str| parse_line(format!("2026-11-23T06:46:14.125793+00:00 {rest}").as_bytes()).is_ok();
    assert!(with("exists -") && with("exists resource name:r"));
    assert_eq!(parse_line(b"2026-11-23T06:46:14.125793+00:00 exists -"), Ok(Line::DumpEnd));
    assert_eq!(parse_line(b"- skipped 3"), Ok(Line::Skipped));
}

#[test]
fn backing_device_may_contain_spaces_and_colons() {
    let read = device("exists device name:r volume:0 minor:1 backing_dev:/dev/a b c:d disk:UpToDate client:no");
    assert_eq!((read.minor, read.disk, read.client), (Some(1), Some("UpToDate"), Some(false)));
}

#[test]
fn unsent_kernel_statistic_is_none() {
    let size = |size: &str| device(&format!("change device name:r volume:0 size:{size}")).size;
    assert_eq!(["9223372036854775807", "4611686018427387904"].map(size), [None; 2]);
    assert_eq!(size("4611686018427387903"), Some(4_611_686_018_427_387_903));
}

#[test]
fn resync_progress_is_clamped_to_0_to_100_percent() {
    let done = |text: &str| peer_device(&format!("change peer-device name:r volume:0 done:{text}")).done;
    let shares =
        ["0.00", "12.34", "100.00", "100.01", "1844674407370955.16", "99999999999999999999999", "-3.00", "7.5"];
    assert_eq!(shares.map(done), [0, 1234, 10_000, 10_000, 10_000, 10_000, 0, 750].map(Some));
    assert_eq!([done("nan"), done(""), done("1.2.3")], [None; 3]);
}

#[test]
fn unknown_values_keys_and_objects_are_tolerated() {
    let peer = peer_device(
        "change peer-device name:r volume:0 replication:? peer-disk:TOO_LARGE pending:->3 tls:yes resync-suspended:user,moon",
    );
    assert_eq!((peer.replication, peer.peer_disk), (Some("?"), Some("TOO_LARGE")));
    assert_eq!(peer.resync_suspended, Some("user,moon"));
    let parsed = event("change resource name:r suspended:no-data,moon role:Sun");
    let Object::Resource(resource) = &parsed.object else { panic!("{parsed:?}") };
    assert_eq!((resource.suspended, resource.role), (Some("no-data,moon"), Some("Sun")));
    let parsed = event("melt peer-group colour:a:b");
    assert_eq!((parsed.kind, parsed.object), ("melt", Object::Other("peer-group")));
    assert!(parse_line(format!("exists moon{}", " k:v".repeat(100)).as_bytes()).is_ok());
}

#[test]
fn lines_without_identifying_fields_are_errors() {
    let expected = |line: &str| parse_line(line.as_bytes()).unwrap_err().expected;
    assert_eq!(expected(""), "a kind and an object");
    assert_eq!(expected("exists"), "a kind and an object");
    assert_eq!(expected("exists device minor:1"), "name:");
    assert_eq!(expected("exists device name:r minor:1"), "volume:");
    assert_eq!(parse_line(b"exists resource name:\xff").unwrap_err().offset, 21);
}
