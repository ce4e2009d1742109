//! Streams cut anywhere.
#![expect(clippy::unwrap_used, reason = "a test that cannot go on fails")]

use hatui_parsers::frame::{Bounds, Item, Nonce, WatchFrames};
use proptest::prelude::*;

const NONCE: &str = "01234567";

fn nonce() -> Nonce {
    Nonce::new(NONCE).unwrap()
}

/// The result of the stream if it arrives in these parts, and the incomplete rest.
fn read(parts: &[&[u8]], bounds: Bounds) -> (Vec<Item>, Option<String>) {
    let mut frames = WatchFrames::new(&nonce(), bounds);
    let mut items = Vec::new();
    for part in parts {
        frames.push(part);
        while let Some(item) = frames.next() {
            items.push(item);
        }
    }
    (items, frames.finish())
}

fn whole(stream: &str) -> (Vec<Item>, Option<String>) {
    read(&[stream.as_bytes()], Bounds::default())
}

const SMALL: Bounds = Bounds { line: 48, payload: 8 };

/// Every kind of item and error that a stream can contain, with the bounds [`SMALL`].
fn sample() -> Vec<u8> {
    let lines = [
        "Last login: today\r\n",
        "@hatui ffffffffffffffff hello v=1\n",
        "@hatui 01234567 hello v=1 host=\n",
        "exists -\r\n\n",
        "@hatui 01234567 doc bytes=5 rc=0\n<a/>\n\n",
        "@hatui 01234567 doc bytes=0\n\n",
        "a line that is much longer than the bound of forty-eight bytes\n",
        "@hatui 01234567 doc bytes=9\n123456789\n",
        "@hatui 01234567 doc bytes=3\n12345\nlost\n",
        "@hatui 01234567 doc bytes=4\n123\n@hatui 01234567 beat\n",
        "@hatui 01234567 Bad\nkept\n",
        "@hatui 01234567 bad bytes=x\nlost\n",
        "@hatui 01234567 end\n@hatui 01234567 doc bytes=8\n12",
    ];
    lines.concat().into_bytes()
}

#[test]
fn frame_has_fields_and_exact_payload() {
    let (items, cut) = whole("@hatui 01234567 doc rc=0 bytes=6 x= took-ms=-12\n<a>\n\r\n\n");
    let [Item::Frame(frame)] = items.as_slice() else { panic!("{items:?}") };
    assert_eq!((frame.kind.as_str(), frame.payload.as_deref(), cut), ("doc", Some(&b"<a>\n\r\n"[..]), None));
    assert_eq!((frame.number("rc"), frame.number("took-ms"), frame.number("x")), (Some(0), Some(-12), None));
    assert_eq!((frame.text("x"), frame.text("bytes")), (Some(""), None));
}

#[test]
fn raw_lines_are_dropped_before_hello_and_kept_after() {
    let (items, _) = whole("motd\n@hatui 01234567 hello\nexists -\n@hatui 0000000000000000 doc\n");
    assert!(matches!(&items[0], Item::Frame(frame) if frame.kind == "hello" && frame.payload.is_none()));
    assert_eq!(items[1], Item::Raw(b"exists -".to_vec()));
    assert_eq!(items[2], Item::Raw(b"@hatui 0000000000000000 doc".to_vec()), "another nonce is no frame");
    let (items, _) = whole("@hatui 01234567 doc\nmotd\n@hatui 01234567 hello bytes=0\n\nexists -\n");
    assert_eq!((items.len(), &items[2]), (3, &Item::Raw(b"exists -".to_vec())), "only a hello ends the noise");
}

#[test]
fn errors_are_reported_and_parsing_continues() {
    let (items, cut) = read(&[&sample()], SMALL);
    let reported: Vec<String> = items
        .iter()
        .map(|item| match item {
            Item::Frame(frame) => format!("{} {:?}", frame.kind, frame.payload.as_deref().map(String::from_utf8_lossy)),
            Item::Raw(line) => format!("raw {}", String::from_utf8_lossy(line)),
            Item::Error(message) => message.clone(),
        })
        .collect();
    let expected = [
        "hello None",
        "raw exists -",
        "raw ",
        "doc Some(\"<a/>\\n\")",
        "doc Some(\"\")",
        "line too long: 62 bytes",
        "doc too large: 9 bytes",
        "doc not terminated after 3 bytes",
        "doc not terminated after 4 bytes",
        "beat None",
        "hatui watcher: expected a frame kind at line 1, column 17, found `Bad`",
        "raw kept",
        "hatui watcher: expected `bytes=` and a number at line 1, column 28, found end of input",
        "end None",
    ];
    assert_eq!(reported, expected);
    assert_eq!(cut.as_deref(), Some("stream ended within doc: 2 of 8 bytes"));
}

#[test]
fn any_two_cuts_of_the_sample_give_the_same_items() {
    let sample = sample();
    let expected = read(&[&sample], SMALL);
    for first in 0..=sample.len() {
        for second in first..=sample.len() {
            let parts = [&sample[..first], &sample[first..second], &sample[second..]];
            // Comparing costs more than parsing, so the results are not formatted.
            assert!(read(&parts, SMALL) == expected, "cut at {first} and {second}");
        }
    }
}

#[test]
fn a_stream_byte_by_byte_gives_the_same_items() {
    let sample = sample();
    let parts: Vec<&[u8]> = sample.chunks(1).collect();
    assert_eq!(read(&parts, SMALL), read(&[&sample], SMALL));
}

#[test]
fn line_length_limit_is_inclusive() {
    for (length, fits) in [(48, true), (49, false)] {
        let long = "x".repeat(length);
        let stream = format!("@hatui 01234567 hello\n{long}\nnext\n");
        for cut in 0..stream.len() {
            let (first, second) = stream.as_bytes().split_at(cut);
            let (items, _) = read(&[first, second], SMALL);
            let line = if fits {
                Item::Raw(long.clone().into_bytes())
            } else {
                Item::Error("line too long: 49 bytes".to_owned())
            };
            assert_eq!(items[1..], [line, Item::Raw(b"next".to_vec())], "cut at {cut}");
        }
    }
}

#[test]
fn overlong_line_error_reports_full_length() {
    let mut frames = WatchFrames::new(&nonce(), SMALL);
    for _ in 0..10_000 {
        frames.push(&[b'x'; 1000]);
        assert_eq!(frames.next(), None);
    }
    frames.push(b"\n");
    assert_eq!(frames.next(), Some(Item::Error("line too long: 10000000 bytes".to_owned())));
}

#[test]
fn frame_after_overstated_payload_size_is_kept() {
    for size in [4, 9] {
        // The line feed that should end the payload was counted in.
        let text = "x".repeat(size - 1);
        let stream = format!("@hatui 01234567 doc bytes={size}\n{text}\n@hatui 01234567 beat\n");
        for cut in 0..=stream.len() {
            let (first, second) = stream.as_bytes().split_at(cut);
            let (items, _) = read(&[first, second], SMALL);
            assert!(matches!(items.last(), Some(Item::Frame(frame)) if frame.kind == "beat"), "{size}: {items:?}");
        }
    }
}

#[test]
fn truncated_stream_end_is_reported() {
    let cut = |stream: &str| read(&[stream.as_bytes()], SMALL).1.unwrap_or_default();
    assert_eq!([cut("whole\n"), cut("par"), cut(&"x".repeat(50))], ["", "", ""], "a line may end there");
    assert_eq!(cut("@hatui 01234567 doc bytes=0\n"), "stream ended within doc: 0 of 0 bytes");
    let line_end = "its line end is missing";
    assert_eq!(cut("@hatui 01234567 doc bytes=3\n123"), "stream ended within doc: 3 of 3 bytes", "{line_end}");
    assert_eq!(cut("@hatui 01234567 doc bytes=9\n1234567"), "stream ended within doc: 7 of 9 bytes");
    assert_eq!(cut("@hatui 01234567 doc bytes=1\n1234\nab"), "stream ended after 6 unreadable bytes");
}

#[test]
fn huge_payload_size_does_not_allocate() {
    let (items, cut) = whole("@hatui 01234567 doc bytes=18446744073709551615\nxyz");
    assert_eq!(items, [Item::Error("doc too large: 18446744073709551615 bytes".to_owned())]);
    assert_eq!(cut.as_deref(), Some("stream ended within doc: 3 of 18446744073709551615 bytes"));
    let (items, _) = whole("@hatui 01234567 doc bytes=18446744073709551616\nxyz\n@hatui 01234567 end\n");
    assert!(matches!(items[0], Item::Error(_)));
    assert!(matches!(&items[1], Item::Frame(frame) if frame.kind == "end"));
}

#[test]
fn malformed_frame_lines_are_reported() {
    for bad in
        ["", "9x", "Doc", "doc ", "doc  a=1", "doc a", "doc A=1", "doc =1", "doc a=1 a=2", "doc bytes=", "doc\ta=1"]
    {
        let (items, _) = whole(&format!("@hatui 01234567 {bad}\n@hatui 01234567 end\n"));
        let [Item::Error(message), Item::Frame(end)] = items.as_slice() else { panic!("{bad:?}: {items:?}") };
        assert!(message.starts_with("hatui watcher: expected") && end.kind == "end", "{bad:?}: {items:?}");
    }
}

#[test]
fn a_nonce_is_8_to_32_hexadecimal_digits() {
    assert!(["01234567", &"f".repeat(32)].iter().all(|good| Nonce::new(good).is_ok()));
    assert!(["0123456", &"f".repeat(33), "0123456G", "ABCDEF01", ""].iter().all(|bad| Nonce::new(bad).is_err()));
}

/// Pieces that lead the reader into every state.
fn pieces() -> impl Strategy<Value = Vec<u8>> {
    let piece = prop_oneof![
        Just(b"@hatui 01234567 ".to_vec()),
        (0_u32..12).prop_map(|size| format!("@hatui 01234567 doc bytes={size}\n").into_bytes()),
        Just(b"@hatui 01234567 hello v=1\n".to_vec()),
        Just(b"\n".to_vec()),
        Just(b"\r\n".to_vec()),
        proptest::collection::vec(any::<u8>(), 0..60),
    ];
    proptest::collection::vec(piece, 0..20).prop_map(|pieces| pieces.concat())
}

proptest! {
    #[test]
    fn any_stream_in_any_parts_gives_the_same_items(
        stream in pieces(),
        sizes in proptest::collection::vec(1_usize..40, 1..40),
    ) {
        let mut parts = Vec::new();
        let mut rest = stream.as_slice();
        for size in sizes.iter().cycle() {
            if rest.is_empty() { break }
            let (part, after) = rest.split_at((*size).min(rest.len()));
            parts.push(part);
            rest = after;
        }
        prop_assert_eq!(read(&parts, SMALL), read(&[&stream], SMALL));
    }
}
