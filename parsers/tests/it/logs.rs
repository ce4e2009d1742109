//! Logs of a real node in each of their forms.

use crate::support_lines::fixture;
use hatui_parsers::log::{Entry, When, dmesg, file, journal};

fn text(name: &str) -> String {
    String::from_utf8_lossy(&fixture(&format!("logs-debian-12/{name}"))).into_owned()
}

/// Program, level and text of the first entry that contains the given text.
fn find_entry<'a>(entries: &[Entry<'a>], needle: &str) -> (&'a str, Option<u8>, &'a str) {
    let entry = entries.iter().find(|entry| entry.text.contains(needle));
    entry.map_or_else(|| panic!("no entry has {needle}"), |entry| (entry.program, entry.level, entry.text))
}

fn wall(hour: u64, minute: u64, millis: u64) -> When {
    When::Wall { month: 12, day: 17, micros: (hour * 3600 + minute * 60) * 1_000_000 + millis * 1000 }
}

#[test]
fn journal_entries_have_time_program_and_level() {
    let text = text("hatui-logs.txt");
    let entries = journal(&text);
    assert_eq!(entries.len(), text.matches("__REALTIME_TIMESTAMP=").count());
    assert_eq!(
        find_entry(&entries, "Scheduling"),
        ("pacemaker-schedulerd", Some(4), "Scheduling node node-2 for fencing")
    );
    assert_eq!(
        find_entry(&entries, "link: 0 is down"),
        ("corosync", Some(6), "[KNET  ] link: host: 2 link: 0 is down")
    );
    assert_eq!(find_entry(&entries, "PingAck"), ("kernel", Some(3), "drbd store: PingAck did not arrive in time."));
    assert!(entries.iter().all(|entry| matches!(entry.when, When::Epoch(1_797_498_000_000_000..))));
}

#[test]
fn log_file_entries_have_time_program_and_level() {
    let text = text("pacemaker.log");
    let entries = file(&text);
    assert_eq!(entries.len(), text.lines().count());
    assert_eq!(entries[0].when, wall(8, 59, 33_000));
    assert_eq!(find_entry(&entries, "eth0 up"), ("IPaddr2(p_ip)", Some(6), "Bringing device eth0 up"));
    assert_eq!(find_entry(&entries, "Couldn't").1, Some(4));
    let fencing = "Operation 'reboot' targeting node-2 by node-1 for pacemaker-controld.332@node-1: OK (complete)";
    assert_eq!(find_entry(&entries, "targeting node-2 by"), ("pacemaker-fenced", Some(5), fencing));
    let text = self::text("corosync.log");
    let entries = file(&text);
    assert_eq!(entries.len(), text.lines().count());
    assert_eq!((entries[0].when, entries[0].program), (wall(9, 2, 50_760), "corosync"));
    assert_eq!(find_entry(&entries, "no active"), ("corosync", Some(4), "[KNET  ] host: host: 2 has no active links"));
}

#[test]
fn dmesg_times_count_from_boot() {
    let text = text("dmesg.txt");
    let entries = dmesg(&text);
    assert_eq!(entries.len(), text.lines().count());
    assert_eq!(entries[0].when, When::Boot(355_244_562));
    assert_eq!(
        find_entry(&entries, "detected"),
        ("kernel", Some(6), "drbd0: detected capacity change from 0 to 1048472")
    );
}

#[test]
fn handmade_log_formats_are_parsed() {
    for (line, program, level, text) in [
        (
            "Nov 23 06:49:09 [1234] node1       crmd:   notice: do_state_transition:\tIdle",
            "crmd",
            Some(5),
            "do_state_transition:\tIdle",
        ),
        (
            "Dec  7 09:03:49 node-1 kernel: [  111.6] drbd store: Connection closed",
            "kernel",
            None,
            "drbd store: Connection closed",
        ),
        (
            "2026-12-17T09:02:47.572408+01:00 node-1 corosync[301]:   [KNET  ] link down",
            "corosync",
            None,
            "[KNET  ] link down",
        ),
        (
            "2026-12-17T09:03:21-05:00 n pacemaker-controld[332]:  error: Result of start",
            "pacemaker-controld",
            Some(3),
            "Result of start",
        ),
    ] {
        let entries = file(line);
        assert_eq!(entries.len(), 1, "{line}");
        assert_eq!((entries[0].program, entries[0].level, entries[0].text), (program, level, text), "{line}");
    }
    // The journal prints a message of several lines in another way: its text is left out.
    let entries = journal("__REALTIME_TIMESTAMP=7\nMESSAGE\nPRIORITY=3\nSYSLOG_IDENTIFIER=x\n");
    assert_eq!(entries, [Entry { when: When::Epoch(7), program: "x", level: Some(3), text: "" }]);
}

#[test]
fn malformed_log_lines_are_skipped() {
    for line in [
        "",
        "Dec",
        "Dec 17",
        "Dec 17 09:03:32",
        "Dec 17 9:3 x y: z",
        "Dec 17 99:99:99 [",
        "Dec 17 09:03:32 [1] n corosync",
        "2026-T",
        "Dec 17 09:03:32 ü",
        "<6>",
        "<6>[ x] y",
        "=",
        "MESSAGE=x",
        "Dec 999 09:03:32 n p[1]: x",
        "Décembre",
    ] {
        assert!(file(line).is_empty() && dmesg(line).is_empty() && journal(line).is_empty(), "{line}");
    }
}
