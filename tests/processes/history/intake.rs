//! `--from` on whatever one is handed, and the times of `--since` and `--until`.

use std::io::Write as _;
use std::process::{Command, Stdio};

use hatui_test_harness::terminal::Terminal;
use ruzstd::encoding::{CompressionLevel, compress_to_vec};

use super::HATUI;
use crate::recorded::{cib, has_tools, lrm, operations};
use crate::scripts::{CommandOutput, Home};

const FAILURE: &str = "Result of monitor operation for db on a: not running";
const FAILED_AT: &str = "2021-12-17T08:03:32";

pub(super) fn write(home: &Home, name: &str, content: impl AsRef<[u8]>) {
    let path = home.0.join(name);
    std::fs::create_dir_all(path.parent().unwrap()).unwrap();
    std::fs::write(path, content).unwrap();
}

/// Runs in the home directory and in Central European Time.
pub(super) fn run(home: &Home, call: &str, input: impl AsRef<[u8]>) -> CommandOutput {
    let mut command = Command::new(HATUI);
    command.args(call.split('|')).current_dir(&home.0).env("HOME", &home.0).env("TZ", "CET-1CEST,M3.5.0,M10.5.0/3");
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    // After a usage error, nothing reads the input.
    let _ = child.stdin.take().unwrap().write_all(input.as_ref());
    let output = child.wait_with_output().unwrap();
    CommandOutput {
        code: output.status.code().unwrap(),
        out: String::from_utf8(output.stdout).unwrap(),
        err: String::from_utf8(output.stderr).unwrap(),
    }
}

pub(super) fn failure_after(head: &str) -> String {
    format!("{head} pacemaker-controld[7]:  notice: {FAILURE}\n")
}

pub(super) fn assert_failure_found(output: &CommandOutput, case: &str) {
    assert_eq!(output.code, 0, "{case}\n{}", output.err);
    let history = output.json();
    let line = &history["incidents"][0]["story"][0];
    let is_on_time = line["at"].as_str().is_some_and(|at| at.replace(' ', "T").starts_with(FAILED_AT));
    assert!(is_on_time && line["source"]["node"] == "a" && history["incidents"][1].is_null(), "{case}\n{history:#}");
}

fn running_db() -> String {
    let db = r#"<primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>"#;
    cib(db, [&lrm(&operations("db", "Dummy", &[("start", 0)])), ""])
}

#[test]
fn a_log_that_is_pasted_twice_tells_the_same() {
    let home = Home::new("intake-twice");
    let log = ["2021-12-17T08:03:32Z a", "2021-12-17T08:33:32Z a"].map(failure_after).concat();
    let once = run(&home, "history|--json|--from|-", &log).json();
    assert!(once["incidents"][0].is_object(), "{once:#}");
    assert_eq!(run(&home, "history|--json|--from|-", log.repeat(2)).json()["incidents"], once["incidents"]);
}

#[test]
fn the_log_of_another_cluster_corrects_no_clock() {
    let membership = "corosync[5]:   [TOTEM ] A new membership (1.5) was formed. Members joined: 1";
    let own = format!("2021-12-17T08:00:00Z a {membership}\n{}", failure_after("2021-12-17T08:03:32Z a"));
    let log = format!("{own}2021-12-17T15:07:00Z b {membership}\n");
    let output = run(&Home::new("intake-stranger"), "history|--from|-", log);
    assert!(output.out.contains("cannot be compared"), "{}", output.out);
}

#[test]
fn layers_that_need_much_memory_are_limited() {
    let home = Home::new("intake-layers");
    let mut packed = failure_after("2021-12-17T08:03:32Z a").into_bytes();
    for is_read in [true, true, false] {
        packed = compress_to_vec(packed.as_slice(), CompressionLevel::Uncompressed);
        let output = run(&home, "history|--from|-", &packed);
        assert_eq!(output.code == 0, is_read, "{}", output.err);
        assert_eq!(output.err.contains("too many layers"), !is_read, "{}", output.err);
    }
}

#[test]
fn each_format_of_a_log_gives_the_same_time_and_node() {
    let home = Home::new("intake-formats");
    let heads = [
        "Dec 17 09:03:32 a",
        "Dez 17 09:03:32.120000 A.example.org",
        "12月 17 09:03:32 localhost",
        "Dec 17 09:03:32",
        "2021-12-17T03:03:32-0500 host-7",
        "2021-12-17 09:03:32 a daemon.notice",
        "Fri 2021-12-17 08:03:32 UTC a",
        "1639728212.120000 a",
        "<29>Dec 17 09:03:32 a",
        "> /var/log/messages:12:Dec 17 09:03:32 a",
        "\u{feff}\x1b[0;1mDec\u{a0}17 09:03:32 a\x1b[0m",
    ];
    let json = serde_json::json!({ "MESSAGE": FAILURE, "__REALTIME_TIMESTAMP": "1639728212120000", "SYSLOG_IDENTIFIER": "crmd" });
    let others = [
        format!("Dec 17 09:03:32.120 a pacemaker-controld  [7] (log_executor_event) \tnotice: {FAILURE} | rc=7\r\n"),
        format!("Dec 17 09:03:32 [7] a       crmd:   notice: process_lrm_event:\t{FAILURE}"),
        format!("2021-12-17T08:03:32Z,a,pacemaker-controld[7]:, notice: {FAILURE}"),
        format!("2021-12-17T09:03:32,a,daemon,notice,pacemaker-controld,{FAILURE}"),
        format!("Dec 17 09:03:32, a, local4.notice, crmd[7]: {FAILURE}"),
        format!("<29>1 2021-12-17T08:03:32Z a crmd 7 - - notice: {FAILURE}"),
        format!("Fri 2021-12-17 09:03:32 CET a pacemaker.service[7]:  notice: {FAILURE}"),
        format!("__CURSOR=s=1\n__REALTIME_TIMESTAMP=1639728212120000\nMESSAGE={FAILURE}\nSYSLOG_IDENTIFIER=crmd\n"),
        format!("Fri 2021-12-17 09:03:32.120000 CET [s=1;i=2]\n    SYSLOG_IDENTIFIER=crmd\n    MESSAGE={FAILURE}\n"),
        format!("{json}"),
        format!("{json:#}"),
    ];
    for log in heads.map(failure_after).iter().chain(&others) {
        assert_failure_found(&run(&home, "history|--json|--from|-|--since|2021-12-01", log), log);
    }
}

fn zipped(content: &[u8]) -> Vec<u8> {
    let mut archive = rawzip::ZipArchiveWriter::new(Vec::new());
    let (mut entry, config) =
        archive.new_file("case/attachment").compression_method(rawzip::CompressionMethod::DEFLATE).start().unwrap();
    let mut writer = config.wrap(flate2::write::DeflateEncoder::new(&mut entry, flate2::Compression::fast()));
    writer.write_all(content).unwrap();
    let (encoder, descriptor) = writer.finish().unwrap();
    encoder.finish().unwrap();
    entry.finish(descriptor).unwrap();
    archive.finish().unwrap()
}

#[test]
fn zip_zstd_and_utf16_are_known_by_their_content() {
    let home = Home::new("intake-packed");
    let log = failure_after("2021-12-17T08:03:32Z a");
    let frames: Vec<u8> =
        log.as_bytes().chunks(60).flat_map(|part| compress_to_vec(part, CompressionLevel::Fastest)).collect();
    let utf16: Vec<u8> = format!("\u{feff}{log}\n").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let cut = utf16[..utf16.len() - 1].to_vec();
    write(&home, "unmarked", &utf16[2..]);
    let refusal = run(&home, "history|--from|unmarked", "");
    assert!(refusal.err.contains("as UTF-8"), "{}", refusal.err);
    for content in [zipped(&frames), frames, utf16, cut] {
        write(&home, "file", &content);
        assert_failure_found(&run(&home, "history|--json|--from|file", ""), "file");
        assert_failure_found(&run(&home, "history|--json|--from|-", content), "standard input");
    }
}

#[test]
fn year_and_zone_come_from_the_records_and_a_guess_is_named() {
    let home = Home::new("intake-year");
    let log = failure_after("Dec 17 17:03:32 a");
    let date = "Mon Jan  3 10:00:00 JST 2022\n";
    write(&home, "sos/var/log/messages", &log);
    write(&home, "sos/sos_commands/date/date", date);
    write(
        &home,
        "scc/ha.txt",
        format!("#==[ Command ]==#\n# /bin/date\n{date}\n#==[ Log File ]==#\n# /var/log/messages\n{log}"),
    );
    write(
        &home,
        "bare",
        format!("{log}Dec 17 17:03:32 a crmd[7]: info: Processing graph 1 (ref=pe_calc-dc-1639728212-9)"),
    );
    for path in ["sos", "scc", "bare"] {
        let output = run(&home, &format!("history|--json|--from|{path}"), "");
        assert_failure_found(&output, path);
        assert!(!output.out.contains("is assumed"), "{}", output.out);
    }
    assert!(run(&home, "history|--from|-", log).out.contains("the logs have no year"));
}

#[test]
fn all_paths_are_read_and_each_file_is_accounted_for() {
    let home = Home::new("intake-paths");
    write(&home, "one/1", failure_after("2021-12-17T08:03:32Z a"));
    write(&home, "one/copy", failure_after("2021-12-17T08:03:32Z a"));
    write(&home, "two", "2021-12-17T08:03:32Z b corosync[1]: [MAIN  ] Completed service synchronization");
    write(&home, "notes", "Hello");
    let output = run(&home, "--from|one|history|--json|--from=two|notes", "");
    assert_failure_found(&output, "three paths");
    let expected = serde_json::json!({
        "found": ["logs of a: 1", "logs of b: two"],
        "passed_over": ["lines that another log has too: copy", "neither a CIB nor a log: notes"],
    });
    assert_eq!(output.json()["records"], expected);
}

#[test]
fn a_file_that_cannot_answer_is_named_for_what_it_is() {
    let home = Home::new("intake-needs");
    let whole = running_db();
    let configuration = &whole[whole.find("<configuration").unwrap()..whole.find("<status").unwrap()];
    for (command, input, code, text) in [
        ("config", configuration, 0, "Dummy"),
        ("status", configuration, 3, "has no status"),
        ("history", configuration, 3, "CIB without status"),
        ("why|db", &failure_after("Dec 17 09:03:32 a"), 3, "`hatui history` reads logs"),
        ("status", &whole[..400], 3, "cut off"),
        ("config", &whole[..400], 64, "cut off"),
        ("status", "  * Current DC: a", 64, "the status as text"),
        ("history", "[  12.500000] drbd r0: Resync done", 64, "dmesg -T"),
        ("history", "2021-12-17T08:03:32Z,eth0,12.5,7", 64, "no records of a cluster"),
        ("history", "LPKSHHRH", 64, "journalctl --file"),
    ] {
        let output = run(&home, &format!("--from|-|{command}"), input);
        let all = output.out + &output.err;
        assert!(output.code == code && all.contains(text), "{command} {text}: {}\n{all}", output.code);
    }
}

#[test]
fn status_comes_from_a_pasted_cib_with_a_newer_schema_and_from_the_xml_of_crm_mon() {
    if !has_tools() {
        return;
    }
    let home = Home::new("intake-states");
    write(&home, "cib", running_db());
    let xml =
        Command::new("crm_mon").arg("--output-as=xml").env("CIB_file", home.0.join("cib")).output().unwrap().stdout;
    let pasted =
        format!("[root@a ~]# cibadmin -Q\n{}[root@a ~]# ", running_db().replace("pacemaker-3.2", "pacemaker-9.9"));
    for input in [pasted.replace('\n', "\r\n> ").as_bytes(), &xml] {
        let output = run(&home, "status|--from|-", input);
        assert!(output.code == 1 && output.out.contains("Started"), "{}{}", output.out, output.err);
    }
    assert!(run(&home, "why|db|--from|-", xml).err.contains("XML of crm_mon"));
}

#[test]
fn only_a_newer_cib_gets_the_advice_to_use_a_newer_pacemaker() {
    if !has_tools() {
        return;
    }
    let invalid = running_db().replace("<resources>", "<resources><nonsense/>");
    for (schema, fix) in [("pacemaker-3.2", "crm_verify"), ("pacemaker-9.9", "as new as")] {
        let output = run(&Home::new("intake-invalid"), "status|--from|-", invalid.replace("pacemaker-3.2", schema));
        assert!(output.err.contains(fix), "{}{}", output.out, output.err);
    }
}

#[test]
fn times_are_read_as_the_tools_print_them_and_unclear_ones_are_refused() {
    let home = Home::new("intake-times");
    let log = failure_after("2021-12-17T08:03:32Z a") + &failure_after("2021-12-18T01:00:00Z a");
    for since in [
        "3:00",
        "02:00+00:00",
        "3 AM",
        "Dec 17 03:00:00.201",
        "Fri Dec 17 03:00:00 2021",
        "Fri 2021-12-17 03:00:00 CET",
        "17.12.2021 3:00",
        "1639706400",
    ] {
        let output = run(&home, &format!("history|--from|-|--since|{since}|--until|10:00"), &log);
        let text = output.out.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(text.contains("2021-12-17 03:00:00 CET to 10:00:00"), "{since}: {text}{}", output.err);
    }
    for since in ["01/02/2021", "1M", "24", "2021-10-31 02:30", "2021-03-28 02:30", "3:00 CST"] {
        assert!(run(&home, &format!("history|--from|-|--since|{since}"), &log).err.contains("ambiguous"), "{since}");
    }
    assert!(run(&home, "history|--from|-|--since|-2h", log).err.contains("the records go from 2021-12-17 09:03:32"));
}

#[test]
fn a_file_above_the_limit_is_not_read_and_the_others_are() {
    let home = Home::new("intake-limit");
    std::fs::File::create(home.0.join("large")).unwrap().set_len(9 << 30).unwrap();
    let output = run(&home, "history|--json|--from|large|--from|-", failure_after("2021-12-17T08:03:32Z a"));
    assert_failure_found(&output, "limit");
    assert!(output.out.contains("the limit is 8 GiB"), "{}", output.out);
}

#[test]
fn the_monitor_shows_a_log_from_a_pipe_and_takes_keys() {
    let log = failure_after("2021-12-17T08:03:32Z a");
    let script = r#"echo "$1" | "$0" --from -; echo "exit code $?"; read -r _"#;
    let mut terminal = Terminal::start(&["sh", "-c", script, HATUI, &log], 120, 30, &[]);
    terminal.wait_for("monitor of db", 60);
    terminal.keys("\x03");
    terminal.wait_for("exit code", 60);
}

#[test]
fn an_excerpt_that_repeats_the_lines_of_a_log_is_passed_over() {
    let records = super::handmade::HandmadeRecords::new("intake-excerpt", &["a"], "10 a crmd[1]: error: Out of luck");
    let folder = records.0.0.join("records/a");
    let log = std::fs::read_to_string(folder.join("journal.log")).unwrap();
    std::fs::write(folder.join("analysis.txt"), log.repeat(20)).unwrap();
    let history = records.history(1000);
    assert_eq!(history["warnings"][0]["count"], 1, "{history:#}");
}

#[test]
fn the_excerpts_in_a_supportconfig_are_passed_over() {
    let home = Home::new("intake-supportconfig");
    let line = failure_after("2021-12-17T09:03:32.120000+01:00 a");
    write(&home, "scc/messages.txt", format!("#==[ Log File ]==#\n# /var/log/messages - Last 500 Lines\n{line}\n"));
    let sections = [
        format!("#==[ Command ]==#\n# /bin/systemctl status pacemaker.service\n{}", failure_after("Dec 17 09:03:32 a")),
        format!("#==[ Configuration File ]==#\n# /var/log/scc/crm_report/analysis.txt\n{}", line.repeat(3)),
        format!("#==[ Log File ]==#\n# grep -i db /var/log/messages - Last 500 Lines\n{line}"),
    ];
    write(&home, "scc/ha.txt", sections.join("\n"));
    let output = run(&home, "history|--json|--from|scc", "");
    assert_failure_found(&output, "supportconfig");
    assert_eq!(output.json()["records"]["found"], serde_json::json!(["logs of a: messages.txt:messages"]));
}

#[test]
fn a_failure_tells_the_year_and_a_missing_host_is_named() {
    let log = "Jul 01 15:51:03 pengine[1]: warning: Unexpected result (error) was recorded for monitor of db on a at Jul  1 15:51:03 2022";
    let text = run(&Home::new("intake-failure-year"), "history|--from|-", log).out;
    assert!(text.contains("2022-07-01") && text.contains("does not name its node"), "{text}");
}

#[test]
fn shadows_and_the_cibs_of_another_cluster_are_left_out() {
    let records =
        super::handmade::HandmadeRecords::new("intake-shadow", &["a", "b"], "").with_input(1, "").with_input(2, "");
    let own = std::fs::read_to_string(records.0.0.join("records/a/pe-input-2")).unwrap();
    write(&records.0, "records/a/shadow.7", own.replace("shop", "draft"));
    write(&records.0, "records/a/old.xml", own.replace("uname='", "uname='other-"));
    let history = records.history(1000);
    assert!(history["states"] == 2 && history["cluster"] == "shop", "{history:#}");
    assert!(history["gaps"].to_string().contains("old.xml is of another cluster"), "{history:#}");
}

#[test]
fn events_of_drbd_are_refused_as_what_they_are() {
    let events = "2021-12-17T08:03:32.104211+01:00 change resource name:store role:Primary\n";
    let output = run(&Home::new("intake-events"), "history|--from|-", events);
    assert!(output.err.contains("events of DRBD") && !output.err.contains("no times"), "{}", output.err);
}
