//! A repeated reading of a node's records fetches only what is new, and gives the history of a whole reading.

use std::fmt::Write as _;

use hatui_base::wire::Stamp;
use hatui_history::collect::{Collector, KnownBlocks, argv};
use hatui_history::{CibVersions, History, Period, Records};
use jiff::tz::TimeZone;

use crate::node_programs::output_after;

const NONCE: &str = "0123456789abcdef";

/// 2026-01-10 00:00 UTC.
const MIDNIGHT: u64 = 1_768_003_200;

/// `record FIRST LAST` adds an input and some lines for each of these half hours after midnight.
const NODE: &str = r#"
mkdir -p /var/lib/pacemaker/pengine /var/log/pacemaker
cd /var/lib/pacemaker/pengine
log=/var/log/pacemaker/pacemaker.log journal=/var/log/all number=0
for tool in stonith_admin dmesg; do stub $tool 'exit 1'; done
stub cibadmin '[ -z "$CIB_file" ] && cd /var/lib/pacemaker/pengine && /bin/bzip2 -dc $(ls -t | head -n 1) | sed "s/ execution-date=[^>]*//"'
stub crm_node 'echo one'
stub date 'echo 1768200000.0'
stub journalctl 'case $* in *SYSLOG_IDENTIFIER*) awk -v since="${7#@}" "\$1 >= since" /var/log/all | cut -d " " -f 2- ;; esac'
record() {
  for step in $(seq $1 $2); do
    at=$((1768003200 + step * 1800)) number=$((number + 1))
    printf '<cib epoch="%s" dc-uuid="1" execution-date="%s">\n%s\n%s\n' $number $at \
      '<configuration><nodes><node id="1" uname="one"/></nodes><resources><primitive id="db"/></resources></configuration>' \
      '<status><node_state id="1" uname="one"/></status></cib>' | bzip2 >pe-input-$number.bz2
    touch -d @$at pe-input-$number.bz2
    iso=$(/bin/date -u -d @$at +%FT%T.000000+00:00) short=$(LC_ALL=C /bin/date -u -d @$at '+%b %d %T')
    for resource in db web mail files batch queue cache proxy; do
      for result in 'monitor error' 'stop ok' 'start ok'; do
        line="one pacemaker-controld[1]: notice: Result of ${result% *} operation for $resource on one: ${result#* }"
        echo "$at $iso $line" >>$journal
        echo "$short $line" >>$log
      done
    done
  done
}
record 0 48
"#;

struct NodeReading {
    sent: usize,
    history: String,
    blocks: KnownBlocks,
}

fn hours(since: u64, until: u64) -> Period {
    let at = |hour: u64| Some(Stamp::from_secs(MIDNIGHT + hour * 3600));
    Period { since: at(since), until: at(until), ..Period::default() }
}

fn read(change: &str, period: Period, known: Option<&KnownBlocks>) -> Option<NodeReading> {
    let output = output_after(&format!("{NODE}{change}"), &argv(NONCE, false, period, known))?;
    let mut records = Records::default();
    let mut collector = Collector::new(NONCE, "one", known);
    collector.push(output.as_bytes(), Stamp::from_secs(1_768_200_000), &mut records).unwrap();
    assert!(collector.is_complete(), "{output}");
    let history = History::of(records, period, TimeZone::UTC);
    assert!(!history.incidents.is_empty() && !history.states.is_empty(), "{output}");
    let History { incidents, warnings, services, coverage, gaps, states, .. } = &history;
    let mut text = format!("{incidents:?} {warnings:?} {services:?} {coverage:?} {gaps:?} {states:?}");
    for state in states {
        write!(text, "{}", history.document(state, &CibVersions::default())).unwrap();
    }
    Some(NodeReading { sent: output.len(), history: text, blocks: collector.into_blocks() })
}

fn first_reading() -> Option<NodeReading> {
    read("", hours(2, 24), Some(&KnownBlocks::default()))
}

#[test]
fn repeated_reading_fetches_only_what_is_new() {
    let Some(first) = first_reading() else { return };
    let second = read("record 49 50", hours(3, 25), Some(&first.blocks)).unwrap();
    assert!(second.sent < first.sent / 8, "{} of {} bytes", second.sent, first.sent);
    let third = read("record 49 50", hours(3, 25), Some(&second.blocks)).unwrap();
    assert!(third.sent < first.sent / 25, "{} of {} bytes", third.sent, first.sent);
    assert_eq!(third.history, second.history);
}

#[test]
fn repeated_reading_gives_the_history_of_a_whole_one() {
    let Some(first) = first_reading() else { return };
    for change in [
        "record 49 50",
        "gzip $log; record 49 50",
        ": >$log; record 49 50",
        ": >$journal; printf '\\0\\0\\0' >>$log; record 49 50",
        "record 20 22",
        "number=10; rm pe-input-30.bz2; record 49 50",
        "echo broken >pe-input-30.bz2; touch -r pe-input-29.bz2 pe-input-30.bz2",
        "stub sha256sum 'exit 127'",
    ] {
        let whole = read(change, hours(0, 25), None).unwrap();
        let repeated = read(change, hours(0, 25), Some(&first.blocks)).unwrap();
        assert!(repeated.history == whole.history, "{change}");
    }
}

#[test]
fn input_that_could_not_be_unpacked_is_fetched_again() {
    let failure = r#"stub bzip2 '[ "$2" != pe-input-30.bz2 ] && exec /bin/bzip2 "$@"'"#;
    let Some(failed) = read(failure, hours(2, 24), Some(&KnownBlocks::default())) else { return };
    let repeated = read("", hours(2, 24), Some(&failed.blocks)).unwrap();
    assert!(failed.history.contains("invalid XML") && !repeated.history.contains("invalid XML"));
}

#[test]
fn blocks_before_the_period_are_dropped() {
    let Some(first) = first_reading() else { return };
    let fresh = read("rm $log", hours(20, 24), Some(&KnownBlocks::default())).unwrap();
    let repeated = read("rm $log", hours(20, 24), Some(&first.blocks)).unwrap();
    assert_eq!(repeated.blocks.bytes(), fresh.blocks.bytes());
    assert!(repeated.blocks.bytes() < first.blocks.bytes() / 4);
}

#[test]
fn unknown_checksum_fails_the_reading() {
    let output = format!("@hatui {NONCE} same 0123456789ab\n");
    let result =
        Collector::new(NONCE, "one", None).push(output.as_bytes(), Stamp::from_secs(0), &mut Records::default());
    assert!(result.is_err());
}
