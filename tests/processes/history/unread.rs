//! What `--from` could not read never improves a verdict, and what it can read is not refused.

use std::time::{Duration, SystemTime};

use super::intake::{assert_failure_found, failure_after, run, write};
use crate::recorded::{DB, cib, has_tools, history_of_db};
use crate::scripts::Home;

/// When the scheduler ran for the input with the number 0.
const FIRST_RUN: u64 = 1_700_000_100;

/// A scheduler input in which db runs. A higher number is newer.
fn input(number: u64) -> String {
    let header = format!(r#"num_updates="{number}" execution-date="{}""#, FIRST_RUN + number);
    cib(DB, [&history_of_db(&[("start", 0)]), ""]).replace(r#"num_updates="1""#, &header)
}

/// Saves a file of the folder `report` with the time of that run of the scheduler.
fn save(home: &Home, name: &str, number: u64, content: impl AsRef<[u8]>) {
    write(home, &format!("report/{name}"), content);
    let file = std::fs::File::options().write(true).open(home.0.join("report").join(name)).unwrap();
    file.set_modified(SystemTime::UNIX_EPOCH + Duration::from_secs(FIRST_RUN + number)).unwrap();
}

fn utf16(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

/// The ways in which the file of an input can be unreadable.
fn unreadable_forms(number: u64) -> [(&'static str, Vec<u8>); 7] {
    let whole = input(number);
    [
        ("cut off", whole[..whole.len() / 2].into()),
        ("cut in its first line", whole[..30].into()),
        ("invalid", whole.replace("</nodes>", "</node>").into()),
        ("empty", Vec::new()),
        ("zeroed by a power loss", vec![0; 600]),
        ("damaged compression", b"BZh9 no".into()),
        ("UTF-16 without a mark", utf16(&whole)),
    ]
}

fn assert_status_unknown(home: &Home, source: &str, case: &str) {
    let text = run(home, &format!("status|--from|{source}"), "");
    assert!(text.code == 3 && text.out.starts_with("UNKNOWN"), "{case}: {}\n{}{}", text.code, text.out, text.err);
    assert!(text.err.contains("fix:"), "{case}: {}", text.err);
    let json = run(home, &format!("status|--json|--from|{source}"), "");
    let status = json.json();
    assert!(json.code == 3 && status["verdict"] == "unknown" && status["exit_code"] == 3, "{case}: {status:#}");
}

#[test]
fn unreadable_newest_input_makes_the_status_unknown() {
    for (case, content) in unreadable_forms(2) {
        let home = Home::new("unread-newest");
        save(&home, "pe-input-1", 1, input(1));
        save(&home, "pe-input-2", 2, content);
        assert_status_unknown(&home, "report", case);
        assert_status_unknown(&home, "report/pe-input-2", case);
        let headline = run(&home, "status|--json|--from|report", "").json()["headline"].to_string();
        assert!(headline.contains("pe-input-2"), "{case}: {headline}");
    }
}

#[test]
fn error_in_place_of_the_newest_cib_makes_the_status_unknown() {
    let home = Home::new("unread-error");
    save(&home, "pe-input-1", 1, input(1));
    save(&home, "cib.xml", 2, "Could not connect to the CIB: Transport endpoint is not connected\n");
    assert_status_unknown(&home, "report", "an error");
}

#[test]
fn each_command_with_a_verdict_says_unknown_and_the_others_still_answer() {
    let home = Home::new("unread-commands");
    save(&home, "pe-input-1", 1, input(1));
    save(&home, "pe-input-2", 2, "");
    for command in ["status|--line", "status|nodes", "why", "why|db", "what-if|matrix", "plan|resource|stop|db"] {
        let output = run(&home, &format!("{command}|--from|report"), "");
        assert!(output.code == 3 && output.err.contains("pe-input-2"), "{command}: {}", output.err);
    }
    for command in ["why|db", "what-if|reboot", "plan|resource|stop|db"] {
        let output = run(&home, &format!("{command}|--json|--from|report"), "");
        assert!(output.code == 3 && output.json()["error"].to_string().contains("pe-input-2"), "{}", output.out);
    }
    for command in ["config", "history"] {
        assert_eq!(run(&home, &format!("{command}|--from|report"), "").code, 0, "{command}");
    }
}

#[test]
fn input_with_a_lower_number_can_be_the_newest() {
    let home = Home::new("unread-wrapped");
    save(&home, "pe-input-3999", 1, input(1));
    save(&home, "pe-input-0", 2, "");
    assert_status_unknown(&home, "report", "the series has wrapped around");
}

#[test]
fn rest_of_an_archive_or_of_a_file_can_have_the_newest_state() {
    let home = Home::new("unread-rest");
    let mut archive = tar::Builder::new(Vec::new());
    for (name, content) in [("pe-input-1", input(1)), ("filler", "x".repeat(20_000)), ("pe-input-2", input(2))] {
        let mut header = tar::Header::new_gnu();
        header.set_size(content.len() as u64);
        archive.append_data(&mut header, name, content.as_bytes()).unwrap();
    }
    write(&home, "cut", &archive.into_inner().unwrap()[..10_000]);
    assert_status_unknown(&home, "cut", "an archive that is cut off");

    write(&home, "appended", [format!("{}\n", input(1)).into_bytes(), utf16(&input(2))].concat());
    assert_status_unknown(&home, "appended", "a second CIB in UTF-16");
}

#[test]
fn newest_input_that_pacemaker_refuses_makes_the_status_unknown() {
    if !has_tools() {
        return;
    }
    let home = Home::new("unread-schema");
    save(&home, "pe-input-1", 1, input(1));
    save(&home, "pe-input-2", 2, input(2).replace("<resources>", "<resources><nonsense/>"));
    assert_status_unknown(&home, "report", "it does not fit the schema");
}

#[test]
fn older_damage_and_other_files_leave_the_verdict_as_it_is() {
    if !has_tools() {
        return;
    }
    let verdict = |home: &Home| run(home, "status|--json|--wait|60|--from|report", "").json()["verdict"].clone();
    let home = Home::new("unread-older");
    save(&home, "pe-input-20", 20, input(20));
    let whole = verdict(&home);
    assert_ne!(whole, "unknown");

    for (number, (_, content)) in unreadable_forms(1).into_iter().enumerate() {
        save(&home, &format!("pe-input-{number}"), 1, content);
    }
    // A copy has a later time, but its first line still tells when the scheduler ran.
    save(&home, "pe-input-10", 90, &input(10)[..400]);
    save(&home, "messages.bz2", 90, b"BZh9 no");
    save(&home, "pe-input-20.png", 90, b"\x01\x02\x03\x04\x05\x06");
    save(&home, "b/cib.xml", 90, "");
    save(&home, "cib-7.raw", 90, &cib(DB, ["", ""])[..400]);
    assert_eq!(verdict(&home), whole);
}

#[test]
fn replacement_character_is_a_character_like_any_other() {
    let home = Home::new("unread-character");
    let odd = input(1).replace(r#"id="db" class"#, "id=\"db\" description=\"B\u{fffd}ro\" class");
    for content in [odd.clone().into_bytes(), format!("\u{feff}{odd}").into_bytes(), utf16(&format!("\u{feff}{odd}"))] {
        let output = run(&home, "config|--from|-", content);
        assert!(output.code == 0 && output.out.contains("Dummy"), "{}", output.err);
        assert!(!output.err.contains("damaged"), "{}", output.err);
    }
}

#[test]
fn damaged_character_costs_only_itself_and_its_line_is_named() {
    let home = Home::new("unread-damaged");
    let whole = input(1);
    let (start, end) = whole.split_once("<nodes>").unwrap();
    for mark in ["", "\u{feff}"] {
        let content = [mark.as_bytes(), start.as_bytes(), b"<!-- B\xfcro --><nodes>", end.as_bytes()].concat();
        let output = run(&home, "config|--from|-", content);
        assert!(output.code == 0 && output.out.contains("Dummy"), "{}", output.err);
        assert!(output.err.contains("is not UTF-8 in line 4"), "{}", output.err);
    }
}

#[test]
fn utf16_after_a_log_is_named_and_the_hole_of_a_power_loss_is_not() {
    let home = Home::new("unread-appended");
    let (first, second) = (failure_after("2021-12-17T08:03:32Z a"), failure_after("2021-12-17T09:00:00Z a"));
    for mark in ["", "\u{feff}"] {
        let appended = [first.as_bytes(), &utf16(&format!("{mark}{second}"))].concat();
        let output = run(&home, "history|--json|--from|-", appended);
        assert_failure_found(&output, "appended");
        assert!(output.json()["gaps"].to_string().contains("UTF-16 in line 2"), "{}", output.out);
    }
    let output = run(&home, "history|--json|--from|-", format!("2021-12-17T08:00:00Z a cro{}{first}", "\0".repeat(99)));
    assert_failure_found(&output, "power loss");
    assert!(!output.out.contains("UTF-16"), "{}", output.out);
}

#[test]
fn crlf_is_a_line_end_in_each_kind_of_file() {
    let read = |line_end: &str, command: &str| {
        let home = Home::new("unread-crlf");
        let files = [
            ("pe-input-1", input(1)),
            ("messages", failure_after("Nov 14 22:20:00 a")),
            ("date", "Tue Nov 14 23:00:00 UTC 2023\n".to_owned()),
            (
                "journal",
                "__REALTIME_TIMESTAMP=1700000500000000\n_HOSTNAME=b\nSYSLOG_IDENTIFIER=crmd\nMESSAGE=error: Lost\n"
                    .to_owned(),
            ),
        ];
        for (name, content) in files {
            save(&home, name, 1, content.replace('\n', line_end));
        }
        let output = run(&home, &format!("{command}|--from|report"), "");
        assert_eq!(output.code, 0, "{}", output.err);
        output.out
    };
    for command in ["history", "config"] {
        assert_eq!(read("\r\n", command), read("\n", command));
    }
}
