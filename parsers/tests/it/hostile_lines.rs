//! No output of a node makes the line-wise grammars panic, or puts control characters into their texts.
#![expect(clippy::unwrap_used, reason = "a test that cannot go on fails")]

use crate::support_lines::{damaged, fixture, fixtures, long};
use hatui_parsers::frame::{Bounds, Item, Nonce, WatchFrames};
use hatui_parsers::{ParseError, cfgtool, cmap, drbd_config, events2, proc_drbd, quorumtool};
use proptest::prelude::*;

fn assert_printable_error<T>(read: Result<T, ParseError>) {
    if let Err(error) = read {
        assert!(!error.to_string().chars().any(char::is_control), "{error:?}");
    }
}

fn events2_all(input: &[u8]) {
    input.split(|&b| b == b'\n').for_each(|line| assert_printable_error(events2::parse_line(line)));
}

fn cfgtool_all(input: &[u8]) {
    assert_printable_error(cfgtool::status(input));
    assert_printable_error(cfgtool::neighbours(input));
}

fn quorumtool_all(input: &[u8]) {
    assert_printable_error(quorumtool::status(input));
}

fn cmap_all(input: &[u8]) {
    assert_printable_error(cmap::parse(input));
}

fn drbd_all(input: &[u8]) {
    assert_printable_error(proc_drbd::parse(input));
    assert_printable_error(drbd_config::parse(input));
}

fn frames_all(input: &[u8]) {
    let mut frames = WatchFrames::new(&Nonce::new("01234567").unwrap(), Bounds { line: 300, payload: 300 });
    frames.push(input);
    while let Some(item) = frames.next() {
        if let Item::Error(message) = item {
            assert!(!message.chars().any(char::is_control), "{message:?}");
        }
    }
    let _ = frames.finish();
}

fn every_grammar(input: &[u8]) {
    events2_all(input);
    cfgtool_all(input);
    quorumtool_all(input);
    cmap_all(input);
    drbd_all(input);
    frames_all(input);
}

/// Damages the first fixtures of a kind, in long runs all.
fn damage(fits: impl Fn(&str) -> bool, check: fn(&[u8])) {
    let limit = if long() { usize::MAX } else { 4 };
    let mut found = fixtures(fits);
    // The first and the last fixtures by name differ most.
    let last = found.len().min(2);
    found.rotate_right(last);
    for (_, input) in found.iter().take(limit) {
        damaged(input, check);
    }
}

#[test]
fn damaged_events2_lines_never_panic() {
    // Line by line: damage to a line does not reach the next.
    let mut lines = std::collections::BTreeSet::new();
    for (_, stream) in fixtures(|name| name.contains("events2")) {
        for line in stream.split(|&b| b == b'\n') {
            // One line of each shape, ignoring digits.
            let shape: Vec<u8> = line.iter().filter(|b| !b.is_ascii_digit()).copied().collect();
            if lines.insert(shape) {
                damaged(line, events2_all);
            }
        }
    }
    assert!(lines.len() > 50);
}

#[test]
fn damaged_cfgtool_output_never_panics() {
    damage(|name| name.contains("cfgtool"), cfgtool_all);
    damage(|name| name.starts_with("hand-made/cfgtool"), cfgtool_all);
}

#[test]
fn damaged_quorumtool_output_never_panics() {
    damage(|name| name.contains("quorumtool"), quorumtool_all);
    damage(|name| name.starts_with("hand-made/quorumtool"), quorumtool_all);
}

#[test]
fn damaged_cmap_output_never_panics() {
    let input = fixture("corosync-3.1.7/healthy/node-2/corosync-cmapctl_stats.txt");
    damaged(if long() { &input } else { &input[..3000] }, cmap_all);
}

#[test]
fn damaged_drbd_files_never_panic() {
    damage(|name| name.ends_with("proc-drbd.out"), drbd_all);
    damage(|name| name.ends_with("drbdadm-dump.out") || name.ends_with("drbdsetup-show.out"), drbd_all);
}

/// Bytes that look like the tools' output without being it.
fn tool_like_bytes() -> impl Strategy<Value = Vec<u8>> {
    let fragments = [
        "exists",
        "change",
        " device",
        " peer-device",
        " name:r",
        " volume:0",
        " backing_dev:",
        " done:",
        " eta:nan",
        " suspended:",
        "a b",
        "Local node ID ",
        "1",
        ", transport ",
        "LINK ID ",
        "\tstatus",
        "\t= ",
        "\t\tnodeid",
        "  ",
        ":",
        "nodeid: ",
        "   LINK: ",
        "(",
        "->",
        ")",
        "mtu:",
        "    Nodeid      Votes    Qdevice Name",
        "         0          1            Qdevice",
        " (votes ",
        "(local)",
        " [",
        "]",
        "Ring ID: ",
        "Quorum: ",
        "stats.knet.node",
        ".link",
        ".",
        " (u32) = ",
        "4294967296",
        "-1",
        "version: ",
        " 0: cs:",
        " ro:",
        " ds:",
        "/",
        "    ns:",
        "\t[",
        "] sync'ed: ",
        "% (",
        ")K",
        "\tfinish: ",
        " speed: ",
        ",",
        "@hatui 01234567 ",
        "doc bytes=",
        "99999999999999999999",
        "\u{e4}",
    ];
    let piece = prop_oneof![
        8 => proptest::sample::select(fragments.to_vec()).prop_map(|word| word.as_bytes().to_vec()),
        3 => Just(b"\n".to_vec()),
        1 => proptest::collection::vec(any::<u8>(), 0..8),
    ];
    proptest::collection::vec(piece, 0..60).prop_map(|pieces| pieces.concat())
}

proptest! {
    #![proptest_config(ProptestConfig { cases: if cfg!(debug_assertions) { 500 } else { 5000 }, ..ProptestConfig::default() })]

    #[test]
    fn arbitrary_bytes_never_panic(input in proptest::collection::vec(any::<u8>(), 0..600)) {
        every_grammar(&input);
    }

    #[test]
    fn tool_like_bytes_never_panic(input in tool_like_bytes()) {
        every_grammar(&input);
    }
}
