//! No input makes a parser panic or hang. `HATUI_LONG=1` tries every offset of every fixture but the largest.

use proptest::prelude::*;

use super::cpu_seconds;
use super::fixtures::{Fixture, all, texts};

/// Fixtures of [`EXHAUSTIVE`] up to this size are tried at every offset, others at a sample.
const SMALL: usize = 4096;
/// The time for all offsets grows with the square of the size. Larger fixtures repeat one resource hundreds of times.
const LARGE: usize = 64 << 10;
/// The folder of the fixtures that are tried at every offset.
const EXHAUSTIVE: &str = "pacemaker-2.1.5-namespaces/";
/// The number of offsets at which any other fixture is tried.
const SAMPLES: usize = 12;

/// A file of each grammar.
const FILES: [&str; 4] = ["x/crm_mon.xml", "x/cibadmin-Q.xml", "x/crm_simulate.xml", "x/crm_resource_why.xml"];

fn long() -> bool {
    std::env::var_os("HATUI_LONG").is_some()
}

/// Calls `check` with the fixture's bytes at offsets that are the same in every run, or at all offsets. A long run uses
/// all processors, because it parses billions of bytes.
fn check_offsets(fixture: &Fixture, seed: usize, check: impl Fn(&mut Vec<u8>, usize) + Sync) {
    let length = fixture.bytes.len();
    if long() || (length <= SMALL && fixture.name.starts_with(EXHAUSTIVE)) {
        let workers = if long() { std::thread::available_parallelism().map_or(1, usize::from) } else { 1 };
        let stride = if length > LARGE { 101 } else { 1 };
        std::thread::scope(|scope| {
            for first in 0..workers {
                let (mut bytes, check) = (fixture.bytes.clone(), &check);
                scope.spawn(move || (first..length).step_by(workers * stride).for_each(|at| check(&mut bytes, at)));
            }
        });
        return;
    }
    let mut state = 0x9e37_79b9_7f4a_7c15_u64 ^ (seed as u64) ^ (length as u64);
    let mut bytes = fixture.bytes.clone();
    for _ in 0..SAMPLES {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        check(&mut bytes, usize::try_from(state >> 33).unwrap() % length);
    }
}

#[test]
fn every_truncation_is_an_error_or_only_lacks_white_space() {
    for (seed, fixture) in all().iter().enumerate() {
        check_offsets(fixture, seed, |bytes, length| {
            let (kept, lost) = bytes.split_at(length);
            let whole = lost.iter().all(u8::is_ascii_whitespace);
            assert_eq!(fixture.can_parse(kept), whole, "{} cut at {length}", fixture.name);
        });
    }
}

#[test]
fn a_corrupted_byte_never_panics() {
    let replacements = [0, b'<', b'>', b'"', b'&', b'/', b'=', b' ', b'9', 0x1b, 0x80, 0xff];
    for (seed, fixture) in all().iter().enumerate() {
        // One replacement in eight is tried at each offset; all offsets together cover every replacement.
        let stride = if long() && fixture.bytes.len() <= 2 * SMALL { 1 } else { 8 };
        check_offsets(fixture, seed + 1000, |bytes, at| {
            let was = bytes[at];
            for &replacement in replacements.iter().skip(at % stride).step_by(stride) {
                bytes[at] = replacement;
                fixture.parse_ignoring_errors(bytes);
            }
            bytes[at] = was ^ 0x20;
            fixture.parse_ignoring_errors(bytes);
            bytes[at] = was;
        });
    }
}

#[test]
fn a_text_that_is_cut_or_corrupted_never_panics() {
    for (seed, fixture) in texts().iter().enumerate() {
        check_offsets(fixture, seed + 2000, |bytes, at| {
            fixture.parse_ignoring_errors(&bytes[..at]);
            let was = bytes[at];
            for replacement in [0, b'(', b')', b'\'', b' ', b'\n', b'>', 0x1b, 0xff] {
                bytes[at] = replacement;
                fixture.parse_ignoring_errors(bytes);
            }
            bytes[at] = was;
        });
    }
}

fn numbered(count: usize, name: &str) -> String {
    (0..count).flat_map(|number| [" ".to_owned(), name.to_owned(), number.to_string(), "='1'".to_owned()]).collect()
}

#[test]
fn nesting_attributes_and_size_have_bounds_and_a_document_type_is_refused() {
    let reads = |document: &str| hatui_parsers::crm_mon::parse(document.as_bytes()).is_ok();
    let deep = |depth: usize| format!("<crm_mon>{}{}</crm_mon>", "<a>".repeat(depth - 1), "</a>".repeat(depth - 1));
    assert!(reads(&deep(64)) && !reads(&deep(65)));
    let wide = |count: usize| format!("<crm_mon{}/>", numbered(count, "a"));
    assert!(reads(&wide(256)) && !reads(&wide(257)));
    assert!(!reads(&format!("<crm_mon>{}</crm_mon>", " ".repeat(hatui_parsers::xml::MAX_DOCUMENT_BYTES))));
    assert!(!reads("<!DOCTYPE crm_mon [<!ENTITY b \"c\">]><crm_mon>&b;</crm_mon>"));
    assert!(!reads("<crm_mon/><crm_mon/>") && !reads("<html/>"));
}

/// Such text occurs in the output of an agent, in a log or an exit reason.
#[test]
fn a_text_with_many_equals_signs_does_not_count_as_attributes() {
    let reads = |document: &str| hatui_parsers::crm_mon::parse(document.as_bytes()).is_ok();
    let many = "a = b\n".repeat(1000);
    for document in [
        format!("<crm_mon><output>{many}</output></crm_mon>"),
        format!("<crm_mon><output><![CDATA[1 <2 {many} 'x]]></output></crm_mon>"),
        format!("<crm_mon><!-- <a {many} --><a b=\"1\"/></crm_mon>"),
        format!("<crm_mon><a b=\"'>{many}\" c='\"{many}'/></crm_mon>"),
    ] {
        assert!(reads(&document), "{document:.60}…");
    }
    // Nothing before an element can hide its attributes.
    let wide = format!("<a{}/>", numbered(257, "a"));
    for before in ["'", "<!-- ' -->", "<!-- --><!-- ' <![CDATA[ -->", "<![CDATA[ <!-- ' ]]>", "<?x '?>", "<a b=\"'\"/>"]
    {
        assert!(reads(&format!("<crm_mon>{before}</crm_mon>")), "{before}");
        assert!(!reads(&format!("<crm_mon>{before}{wide}</crm_mon>")), "{before}");
    }
}

#[test]
fn pathological_documents_parse_in_linear_time() {
    // Each of these took quadratic time when the search started again each time.
    let many = 200_000;
    for document in [
        format!("<crm_mon>{}</crm_mon>", "<a b='1'/>".repeat(many)),
        format!("<crm_mon>{}</crm_mon>", "]]".repeat(many)),
        format!("<crm_mon>{}</crm_mon>", "<!---->".repeat(many)),
        format!("<crm_mon {}/>", "\n".repeat(many)),
        format!("<crm_mon>{}", "<a>".repeat(many)),
        format!("<crm_mon>{}</crm_mon>", "&#10;".repeat(many)),
        format!("<crm_mon {}/>", numbered(many, "a")),
        format!("<crm_mon {}>{}</crm_mon>", numbered(many, "xmlns:a"), "<a/>".repeat(many)),
    ] {
        let begin = cpu_seconds();
        drop(hatui_parsers::crm_mon::parse(document.as_bytes()));
        let took = cpu_seconds() - begin;
        assert!(took < 10, "{} bytes took {took} s of CPU: {:.40}…", document.len(), document);
    }
}

fn fragments() -> impl Strategy<Value = &'static str> {
    prop::sample::select(vec![
        "<pacemaker-result>",
        "</pacemaker-result>",
        "<crm_mon>",
        "<summary>",
        "</summary>",
        "<nodes>",
        "<node ",
        "<resources>",
        "<resource ",
        "<group ",
        "<clone ",
        "<bundle ",
        "<replica ",
        "id=\"",
        "online=\"",
        "true\"",
        "/>",
        ">",
        "</",
        "<failures>",
        "<failure ",
        "exitreason='",
        "&amp;",
        "&#",
        "x",
        ";",
        "<![CDATA[",
        "]]>",
        "<!--",
        "-->",
        "<cib ",
        "<constraints>",
        "<rsc_location ",
        "<rule ",
        "<date_expression ",
        "end=\"2026-11-23T09:36:35+99:99\"",
        "\u{202e}",
        "\n",
        " ",
        "weight=\"-1000000\"",
        "99999999999999999999ms",
        "<list>",
        "<primitive id='a' template='a'>",
        "</primitive>",
        "<op name='monitor' interval='PT",
        "<meta_attributes id-ref='a' id='a'>",
        "<reason running='",
        "<check id='",
        "<actions>",
        "<transition>",
        "<rsc_action ",
        "<node_action task=\"Fence (",
        "Transition Summary:\n",
        " * Move web (",
        "Started n1 -> n2",
        ") due to ",
        "<fence_event ",
    ])
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 256, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn arbitrary_bytes_never_panic(bytes in prop::collection::vec(any::<u8>(), 0..512)) {
        for file in FILES {
            Fixture { name: file.into(), bytes: Vec::new() }.parse_ignoring_errors(&bytes);
        }
    }

    #[test]
    fn pieces_of_documents_in_any_order_never_panic(pieces in prop::collection::vec(fragments(), 0..60)) {
        let document = pieces.concat();
        for file in FILES {
            Fixture { name: file.into(), bytes: Vec::new() }.parse_ignoring_errors(document.as_bytes());
        }
    }

    #[test]
    fn a_fixture_with_a_piece_moved_never_panics(
        which in any::<prop::sample::Index>(), from in any::<prop::sample::Index>(),
        length in 0_usize..200, to in any::<prop::sample::Index>(),
    ) {
        let fixtures = all();
        let fixture = which.get(&fixtures);
        let mut bytes = fixture.bytes.clone();
        let from = from.index(bytes.len());
        let piece: Vec<u8> = bytes.drain(from..(from + length).min(fixture.bytes.len())).collect();
        let to = to.index(bytes.len() + 1);
        bytes.splice(to..to, piece);
        fixture.parse_ignoring_errors(&bytes);
    }

    #[test]
    fn any_time_text_is_preserved(text in "[0-9A-Za-z: .,+-]{0,40}") {
        let time = hatui_parsers::crm_mon::Time::from(std::borrow::Cow::Owned(text.clone()));
        prop_assert_eq!(time.text, text);
    }
}
