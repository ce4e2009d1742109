//! The feed `pacemaker`.

use super::bench::{Node, TIMINGS, Watcher, kill, until};

const STATUS: &str = "crm_mon -1_--output-as=xml_-r_-R_--fence-history=3";
const HEADER: &str = "cibadmin -Q_-n";
/// The call of `crm_mon` that triggers queries if it cannot print XML as a daemon.
const TEXT_MODE: &str = "crm_mon -N_-i_10";

/// The file that controls the queries: `hang`, `out`, `rc`.
fn status_stub_file(extension: &str) -> String {
    format!("{}.{extension}", STATUS.replace(' ', "."))
}

#[test]
fn first_frame_is_hello_with_identity() {
    let node = &Node::new();
    let watcher = node.watch("pacemaker");
    watcher.nth("document", 1);
    let hello = watcher.frames()[0].clone();
    assert_eq!(hello.kind, "hello");
    for key in ["v=1 ", "feed=pacemaker ", "uid=", "host=", "node=ha-node-1 ", "pid="] {
        assert!(hello.keys.contains(key), "{key} in {}", hello.keys);
    }
}

#[test]
fn invalid_node_name_is_omitted_from_hello() {
    let node = &Node::new();
    node.put("crm_node.out", "x pid=1\u{1b}[2J\n");
    let watcher = node.watch("pacemaker");
    assert!(watcher.nth("hello", 1).keys.contains("node= sudo="));
}

#[test]
fn document_is_resent_only_on_change() {
    let node = &Node::new();
    let watcher = node.watch("pacemaker");
    assert!(watcher.nth("document", 1).text().contains("first"));
    until("the waker", || node.daemon_starts() == 1);
    until("its first word", || node.calls("brought") == 1);
    let queries = node.calls(STATUS);
    let text = std::fs::read_to_string(node.dir.join("crm_mon.out")).unwrap();
    node.put("crm_mon.out", &text.replace("now", "later"));
    watcher.send("w");
    until("another look", || node.calls(STATUS) > queries);
    let text = text.replace("now", "then").replace("crm_mon -1\">\n", "crm_mon -d\">\n");
    assert!(text.contains("then") && text.contains("-d"));
    node.put("crm_mon.out", &text);
    node.trigger("draw");
    until("another word", || node.calls("brought") == 2);
    watcher.wait_for_beats(1);
    assert_eq!(watcher.frames_of("document").len(), 1, "only its last_update and the request differ");
    node.set_document("second");
    node.trigger("draw");
    assert!(watcher.nth("document", 2).text().contains("second"));
}

#[test]
fn payload_equals_tool_output() {
    let node = &Node::new();
    let odd = "<a>\n é ☃ %s %n \\n \\0 \\\\ $(id) `id` \"'\t*\n@hatui 0123456789abcdef beat\n</a>\n\n\n";
    node.put("crm_mon.out", odd);
    let watcher = node.watch("pacemaker");
    assert_eq!(watcher.nth("document", 1).text(), odd);
    node.put("crm_mon.out", &odd.repeat(3000));
    watcher.send("w");
    assert_eq!(watcher.nth("document", 2).text(), odd.repeat(3000));
    node.put("crm_mon.out", "<a>\0</a>");
    watcher.send("w");
    assert_eq!(watcher.nth("document", 3).text(), "<a></a>");
}

#[test]
fn daemon_document_is_sent_at_once_without_header_change() {
    let node = &Node::new();
    // The interval is so long that no periodic query runs during this test.
    let watcher = node.watch_as("pacemaker", "-", "document", "20,6,100");
    until("its first word", || node.calls("brought") == 1);
    watcher.wait_for_beats(3);
    let odd = "<a>\n é ☃ %s %n \\n \\0 \\\\ $(id) `id` \"'\t*\n@hatui 0123456789abcdef beat\n12:</a>\n\n".repeat(3000);
    let second = format!("<pacemaker-result >\n{odd}<status code=\"0\"/>\n</pacemaker-result>\n");
    node.put("crm_mon.out", &second);
    let queries = node.calls(STATUS);
    watcher.wait_for_beats(1);
    assert_eq!((node.calls(STATUS), watcher.frames_of("document").len()), (queries, 1), "quiet");
    // Status queries hang meanwhile: only the daemon can deliver a document.
    node.put(&status_stub_file("hang"), "");
    node.trigger("draw");
    assert!(watcher.nth("document", 2).text() == second, "byte for byte");
    node.remove(&status_stub_file("hang"));
    for (count, what) in (3..).zip(["third", "fourth"]) {
        node.set_document(what);
        node.trigger("draw");
        assert!(watcher.nth("document", count).text().contains(what));
    }
    let files = node.daemon_pid_files();
    assert!(files.len() == 1 && !files[0].parent().unwrap().exists(), "left: {files:?}");
}

#[test]
fn daemon_rests_while_the_budget_says_so() {
    let node = &Node::new();
    let watcher = node.watch_without_polling("pacemaker");
    until("its first word", || node.calls("brought") == 1);
    watcher.send("budget 10 300 0 0");
    until("the end of the daemon", || {
        node.trigger("draw");
        !node.processes().iter().any(|(_, line)| line.contains("awk ") || line.contains("crm_mon -d"))
    });
    node.set_document("second");
    node.set_cib_updates(2);
    assert!(watcher.nth("document", 2).text().contains("second"));
    watcher.wait_for_beats(3);
    assert_eq!(node.daemon_starts(), 1);
    watcher.send("budget 10 0 1 1");
    until("another daemon", || node.daemon_starts() == 2);
}

#[test]
fn garbled_budget_is_ignored() {
    let node = &Node::new();
    let watcher = node.watch_without_polling("pacemaker");
    watcher.nth("document", 1);
    for line in ["budget 99999 0 1", "budget 99999 0 1 x[$(crm_node)]", "budget 099999 0 1 1"] {
        watcher.send(line);
    }
    watcher.wait_for_beats(1);
    node.set_document("second");
    watcher.send("w");
    watcher.nth("document", 2);
    assert_eq!(node.calls("crm_node "), 0);
}

#[test]
fn daemon_document_is_followed_by_query() {
    let node = &Node::new();
    let document = |what: &str| {
        let status = "<status code=\"0\"/>\n</pacemaker-result>\n";
        format!("<pacemaker-result >\n<x what=\"{what}\"/>\n{status}")
    };
    node.put(&status_stub_file("out"), &document("so it is"));
    node.put("crm_mon.out", &document("so it is"));
    let watcher = node.watch_without_polling("pacemaker");
    until("its first word", || node.calls("brought") == 1);
    watcher.wait_for_beats(3);
    // A late document of the daemon, computed before the last query.
    node.put("crm_mon.out", &document("so it was"));
    node.trigger("draw");
    assert!(watcher.nth("document", 2).text().contains("so it was"));
    assert!(watcher.nth("document", 3).text().contains("so it is"));
}

/// On a slow node, much time passes between the end of a query and the next look at the daemon's output.
#[test]
fn daemon_document_from_the_time_of_a_query_is_not_sent_after_it() {
    let node = &Node::new();
    let document =
        |what: &str| format!("<pacemaker-result >\n<x what=\"{what}\"/>\n<status code=\"0\"/>\n</pacemaker-result>\n");
    node.put(&status_stub_file("out"), &document("first"));
    node.put("crm_mon.out", &document("first"));
    let watcher = node.watch_without_polling("pacemaker");
    until("its first word", || node.calls("brought") == 1);
    watcher.wait_for_beats(3);
    let queries = node.calls(STATUS);
    // The query lasts until this pipe is closed.
    let answer = node.dir.join(status_stub_file("out"));
    node.remove(&status_stub_file("out"));
    assert!(std::process::Command::new("mkfifo").arg(&answer).status().unwrap().success());
    watcher.send("w");
    let mut answer = std::fs::File::options().write(true).open(answer).unwrap();
    node.put("crm_mon.out", &document("older"));
    node.trigger("draw");
    until("another word", || node.calls("brought") == 2);
    // A long answer keeps the shell busy.
    let newer = document(&"newer\n".repeat(200_000));
    node.put(&status_stub_file("out"), &newer);
    std::io::Write::write_all(&mut answer, newer.as_bytes()).unwrap();
    drop(answer);
    assert!(watcher.nth("document", 2).text().contains("newer"));
    until("the query that replaces it", || node.calls(STATUS) > queries + 1);
    assert!(watcher.frames_of("document").iter().all(|frame| !frame.text().contains("older")));
}

#[test]
fn daemon_error_document_triggers_query() {
    let node = &Node::new();
    let watcher = node.watch_without_polling("pacemaker");
    until("its first word", || node.calls("brought") == 1);
    watcher.wait_for_beats(3);
    let queries = node.calls(STATUS);
    let disconnected = "<pacemaker-result>\n<crm-mon-disconnected/>\n<status code=\"107\"/>\n</pacemaker-result>\n";
    node.put("crm_mon.out", disconnected);
    node.trigger("draw");
    until("a look", || node.calls(STATUS) > queries);
}

#[test]
fn daemon_is_restarted_after_much_output() {
    let node = &Node::new();
    // Room for one document.
    node.replace_limit("most_kept=8000000", "most_kept=200");
    let _watcher = node.watch_without_polling("pacemaker");
    until("its first document", || node.calls("brought") == 1);
    node.trigger("draw");
    until("another daemon", || node.daemon_starts() == 2);
}

#[test]
fn text_mode_triggers_queries_without_xml_daemon() {
    let node = &Node::new();
    node.put("crm_mon.old", "");
    let watcher = node.watch_without_polling("pacemaker");
    until("crm_mon as a text", || node.calls(TEXT_MODE) == 1);
    watcher.wait_for_beats(3);
    node.set_document("second");
    let queries = node.calls(STATUS);
    watcher.wait_for_beats(1);
    assert_eq!((node.calls(STATUS), watcher.frames_of("document").len()), (queries, 1), "quiet");
    node.trigger("draw");
    assert!(watcher.nth("document", 2).text().contains("second"));
    assert_eq!(node.daemon_starts(), 1, "not tried again");
}

#[test]
fn daemon_runs_without_the_option_for_its_pid() {
    let node = &Node::new();
    node.put("crm_mon.next", "");
    let _watcher = node.watch("pacemaker");
    until("a second start", || node.daemon_starts() == 2);
    node.trigger("draw");
    assert_eq!(node.calls(TEXT_MODE), 0);
}

#[test]
fn watcher_without_any_trigger_says_so_and_polls() {
    let node = &Node::new();
    node.put("crm_mon.old", "");
    node.put("crm_mon.next", "");
    let watcher = node.watch("pacemaker");
    assert!(watcher.nth("fail", 1).text().contains("Unknown option -N"));
    let polls = node.calls("cibadmin -Q_-n");
    until("polls", || node.calls("cibadmin -Q_-n") >= polls + 3);
}

#[test]
fn header_polling_detects_changes_without_trigger() {
    let node = &Node::new();
    node.put("crm_mon.old", "");
    node.put("crm_mon.gone", "");
    let watcher = node.watch("pacemaker");
    watcher.nth("document", 1);
    node.set_document("second");
    node.set_cib_updates(2);
    assert!(watcher.nth("document", 2).text().contains("second"));
    assert!(watcher.nth("cib", 2).text().contains("num_updates=\"2\""));
}

#[test]
fn slow_tool_does_not_delay_heartbeats() {
    let node = &Node::new();
    node.put("crm_mon.delay", "3");
    let watcher = node.watch_as("pacemaker", "-", "document", "20,15,10");
    let sent = watcher.nth("document", 1);
    let beats: Vec<_> = watcher.frames_of("beat").into_iter().filter(|beat| beat.at < sent.at).collect();
    assert!(!beats.is_empty(), "no beat while crm_mon worked for 3 s");
}

#[test]
fn hung_tool_is_killed_and_failure_and_recovery_are_reported() {
    let node = &Node::new();
    node.put("crm_mon.hang", "");
    let watcher = node.watch_as("pacemaker", "-", "document", "20,4,1");
    let fail = watcher.nth("fail", 1);
    assert!(fail.keys.starts_with("tool=crm_mon kind=document rc=124 "), "{}", fail.keys);
    assert!(!watcher.frames_of("beat").is_empty(), "beats went on");
    node.remove("crm_mon.hang");
    watcher.nth("ok", 1);
    assert!(watcher.nth("document", 1).text().contains("first"));
    assert_eq!(watcher.frames_of("fail").len(), 1, "told once");
}

#[test]
fn endless_output_is_cut_and_reported_before_the_timeout() {
    for sudo in ["-", "sudo"] {
        let node = &Node::new();
        node.put("crm_mon.flood", "");
        let watcher = node.watch_as("pacemaker", sudo, "document", "20,60,1");
        let fail = watcher.nth("fail", 1);
        assert!(fail.keys.starts_with("tool=crm_mon kind=document rc=153 "), "{}", fail.keys);
        assert!(node.calls("cut crm_mon") > 0, "all output was written");
        node.remove("crm_mon.flood");
        assert!(watcher.nth("document", 1).text().contains("first"));
        assert_eq!(watcher.nth("ok", 1).keys, "tool=crm_mon kind=document");
    }
}

#[test]
fn endless_output_of_the_daemon_is_cut() {
    let node = &Node::new();
    node.put("crm_mon.endless", "");
    let _watcher = node.watch("pacemaker");
    until("a failed write of the daemon", || node.calls("cut crm_mon") > 0);
}

#[test]
fn tool_ignoring_sigterm_is_killed() {
    let node = &Node::new();
    node.put("crm_mon.stubborn", "");
    let watcher = node.watch_as("pacemaker", "-", "document", "20,4,1");
    let fail = watcher.nth("fail", 1);
    assert!(fail.keys.starts_with("tool=crm_mon kind=document rc=124 "), "{}", fail.keys);
}

#[test]
fn stopped_cluster_and_its_restart_are_reported() {
    let node = &Node::new();
    node.put("crm_mon.out", "<pacemaker-result><status code=\"102\"/></pacemaker-result>\n");
    node.put("crm_mon.rc", "102");
    node.put("cibadmin.rc", "102");
    node.put("cibadmin.-Q_-n.out", "");
    node.put("cibadmin.err", "Could not connect to the CIB: Transport endpoint is not connected\n");
    let watcher = node.watch("pacemaker");
    assert!(watcher.nth("document", 1).keys.starts_with("rc=102 "));
    assert!(watcher.nth("fail", 1).text().starts_with("Could not connect to the CIB"));
    watcher.wait_for_beats(3);
    assert_eq!(watcher.frames_of("document").len(), 1, "told once");
    assert_eq!(watcher.frames_of("fail").len(), 1, "told once");
    node.set_document("back");
    node.set_cib_updates(1);
    node.remove("crm_mon.rc");
    node.remove("cibadmin.rc");
    until("the new document", || watcher.frames_of("document").iter().any(|frame| frame.text().contains("back")));
    assert_eq!(watcher.nth("ok", 1).keys, "tool=cibadmin kind=cib");
    watcher.nth("cib", 1);
}

#[test]
fn mark_of_a_stop_comes_from_the_file_or_else_from_the_last_options() {
    const OPTIONS: &str = "<crm_config>\n<nvpair id=\"a\" name=\"hatui-stopped\" value=\"true\"/>\n</crm_config>\n";
    const HEADER_ON_DISK: &str = "<cib epoch=\"9\" admin_epoch=\"2\" cib-last-written=\"Mon Jan  5 15:59:00 2026\">\n";
    let written =
        jiff::civil::datetime(2026, 1, 5, 15, 59, 0, 0).to_zoned_datetime(jiff::tz::TimeZone::UTC).unwrap().timestamp();
    let node = &Node::new();
    node.put("cibadmin.-Q_-o_crm_config.out", OPTIONS);
    node.set_cib_version(7, 1);
    let watcher = node.watch("pacemaker");
    watcher.nth("options", 1);
    node.put("crm_mon.rc", "102");
    watcher.send("w");
    assert!(watcher.nth("stopped", 1).keys.contains(" epoch=7 mark=yes"));
    drop(watcher);

    node.put("cib.xml", &format!("{HEADER_ON_DISK}{OPTIONS}"));
    let later = node.watch("pacemaker");
    assert!(later.nth("document", 1).keys.starts_with("rc=102 "));
    let keys = later.frames_of("stopped").remove(0).keys;
    let seconds: i64 = keys.strip_prefix("admin_epoch=2 epoch=9 mark=yes written=").unwrap().parse().unwrap();
    assert!((seconds - written.as_second()).abs() <= 14 * 3600, "in no time zone: {keys}");

    node.put("cib.xml", HEADER_ON_DISK);
    assert!(later.nth("stopped", 2).keys.contains("mark=no"));
}

#[test]
fn permission_error_is_reported_once_and_not_retried_soon() {
    let node = &Node::new();
    node.put("crm_mon.rc", "4");
    node.put("crm_mon.out", "<status code=\"4\" message=\"Insufficient privileges\"/>\n");
    node.put("cibadmin.-Q_-n.out", "");
    node.put("cibadmin.rc", "102");
    let watcher = node.watch_without_polling("pacemaker");
    let fail = watcher.nth("fail", 2);
    assert!(fail.keys.starts_with("tool=crm_mon kind=document rc=4 "), "{}", fail.keys);
    assert!(fail.text().contains("Insufficient privileges"), "what it said instead of its standard error");
    watcher.wait_for_beats(2);
    assert_eq!((node.calls(STATUS), node.calls(HEADER), watcher.frames_of("fail").len()), (1, 1, 2));
    assert!(watcher.frames_of("document").is_empty());
}

#[test]
fn old_crm_mon_gets_legacy_options() {
    let node = &Node::new();
    node.put("crm_mon.-1_--output-as=xml_-r_-R_--fence-history=3.rc", "64");
    node.put("crm_mon.-1_--output-as=xml_-r_-R_--fence-history=3.out", "usage: crm_mon\n");
    let watcher = node.watch("pacemaker");
    assert!(watcher.nth("document", 1).text().contains("first"));
    node.set_document("second");
    node.set_cib_updates(2);
    assert!(watcher.nth("document", 2).text().contains("second"));
    assert_eq!(node.calls(STATUS), 1, "remembered");
}

#[test]
fn change_burst_causes_few_queries_and_last_state_is_sent() {
    let node = &Node::new();
    node.stop_clock();
    let watcher = node.watch("pacemaker");
    watcher.send("budget 40 0 1 1");
    watcher.nth("document", 1);
    node.pass(200);
    until("the query after the daemon's first document", || node.calls(STATUS) >= 2);
    // If the clock jumped during a query, the watcher would rest for as long.
    node.pass(1);
    node.pass(500);

    let before = node.calls(STATUS);
    let mut passed = 200;
    for change in 2..=101 {
        node.set_document(&format!("change {change}"));
        node.set_cib_updates(change);
        if change % 5 == 0 {
            node.trigger("draw");
        }
        node.pass(2);
        if change % 40 == 0 {
            until("a query during the burst", || {
                node.pass(1);
                passed += 1;
                node.calls(STATUS) - before >= change as usize / 40
            });
        }
    }
    // At most one in each pause.
    let queries = node.calls(STATUS) - before;
    assert!(queries <= passed / 40 + 1, "{queries} queries in {passed}");

    until("the last change", || {
        node.pass(10);
        watcher.frames_of("document").last().is_some_and(|last| last.text().contains("change 101"))
    });
    let calls = std::fs::read_to_string(node.dir.join("calls")).unwrap();
    let mut at_once = 0;
    for line in calls.lines().filter(|line| line.ends_with(STATUS)) {
        at_once = if line.starts_with("begin") { at_once + 1 } else { at_once - 1 };
        assert!(at_once <= 1, "two at once");
    }
}

/// A watcher whose queries wait until nothing has changed for `settle` hundredths of a second.
fn listening(node: &Node, settle: u32) -> Watcher {
    let watcher = node.watch_without_polling("pacemaker");
    watcher.send(&format!("budget 10 {settle} 1 1"));
    until("the first document of the daemon", || node.calls("brought") == 1);
    watcher
}

#[test]
fn each_query_tells_its_processor_time() {
    let node = &Node::new();
    node.put("crm_mon.burn", "100000");
    let watcher = node.watch("pacemaker");
    watcher.nth("document", 1);
    let prices = watcher.frames().into_iter().filter_map(|frame| frame.keys.strip_prefix("cpu=")?.parse::<u32>().ok());
    assert!(prices.max() > Some(0));
}

#[test]
fn listener_uses_daemon_documents_instead_of_queries() {
    let node = &Node::new();
    // The query after a quiet time is never due, however long the steps of this test take.
    let watcher = listening(node, 40_000);
    for change in 2..8 {
        watcher.wait_for_beats(1);
        node.set_document(&format!("change {change}"));
        node.trigger("draw");
        assert!(watcher.nth("document", change).text().contains(&format!("change {change}")));
    }
    assert!(node.calls(STATUS) <= 2, "more than the first query, and one for a document during that");
}

#[test]
fn end_of_the_work_in_the_log_starts_a_query_at_once() {
    let node = &Node::new();
    node.put("pacemaker.log", "");
    let watcher = listening(node, 40_000);
    watcher.wait_for_beats(2);
    node.set_document("settled");
    let mut log = std::fs::OpenOptions::new().append(true).open(node.dir.join("pacemaker.log")).unwrap();
    let mut write = |state: &str| {
        let line = format!("Jan 03 pacemaker-controld notice: State transition S_IDLE -> {state} | input=I_TE\n");
        std::io::Write::write_all(&mut log, line.as_bytes()).unwrap();
    };
    let queries = node.calls(STATUS);
    write("S_POLICY_ENGINE");
    watcher.wait_for_beats(1);
    assert_eq!(node.calls(STATUS), queries);
    until("a query", || {
        write("S_IDLE");
        node.calls(STATUS) > queries
    });
    assert!(watcher.nth("document", 2).text().contains("settled"));
}

#[test]
fn listener_finds_a_change_that_the_daemon_does_not_print() {
    let node = &Node::new();
    let watcher = listening(node, 300);
    node.put(&status_stub_file("out"), "<pacemaker-result >\n<unprinted/>\n</pacemaker-result>\n");
    node.set_document("printed");
    node.trigger("draw");
    until("the result of a query", || {
        watcher.frames_of("document").iter().any(|document| document.text().contains("<unprinted/>"))
    });
}

#[test]
fn configuration_is_sent_on_epoch_change_if_different() {
    let node = &Node::new();
    node.put("cibadmin.-Q_-o_constraints.out", "<constraints/>\n");
    node.put("cibadmin.-Q_-o_crm_config.out", "<crm_config/>\n");
    node.put("cibadmin.-Q_-o_nodes.out", "<nodes/>\n");
    let watcher = node.watch("pacemaker");
    assert_eq!(watcher.nth("constraints", 1).text(), "<constraints/>\n");
    assert_eq!(watcher.nth("options", 1).text(), "<crm_config/>\n");
    assert_eq!(watcher.nth("attributes", 1).text(), "<nodes/>\n");
    node.put("cibadmin.-Q_-o_constraints.out", "<constraints><a/></constraints>\n");
    node.set_cib_updates(2);
    watcher.send("w");
    watcher.nth("cib", 2);
    watcher.wait_for_beats(1);
    assert_eq!(watcher.frames_of("constraints").len(), 1, "only num_updates moved");
    node.set_cib_version(6, 0);
    watcher.send("w");
    assert!(watcher.nth("constraints", 2).text().contains("<a/>"));
    watcher.wait_for_beats(1);
    assert_eq!(watcher.frames_of("options").len(), 1, "it does not differ");
}

#[test]
fn one_query_reads_the_sections_and_a_missing_one_is_asked_for() {
    const NODES: &str = "  <nodes>\n    <node id=\"1\"/>\n  </nodes>\n";
    let node = &Node::new();
    node.put("cibadmin.out", &format!("<xpath-query>\n  <crm_config/>\n{NODES}</xpath-query>\n"));
    node.put("cibadmin.-Q_-o_constraints.out", "<constraints/>\n");
    let watcher = node.watch("pacemaker");
    assert_eq!(watcher.nth("constraints", 1).text(), "<constraints/>\n");
    assert_eq!(watcher.nth("options", 1).text(), "  <crm_config/>\n");
    assert_eq!(watcher.nth("attributes", 1).text(), NODES);
    assert_eq!(node.calls("cibadmin -Q_-o_crm_config") + node.calls("cibadmin -Q_-o_nodes"), 0);
}

#[test]
fn log_is_followed_only_where_the_dc_is_or_may_be() {
    const OTHER_DC: &str = "<current_dc present=\"true\" name=\"ha-node-10\"/>";
    let node = &Node::new();
    node.put("pacemaker.log", "");
    let watcher = node.watch_without_polling("pacemaker");
    let await_followers = |summary: &str, count: usize| {
        let end = "<status code=\"0\"/>\n</pacemaker-result>\n";
        node.put("crm_mon.out", &format!("<pacemaker-result >\n{summary}\n{end}"));
        watcher.send("w");
        until(summary, || {
            let is_follower = |line: &str| line.starts_with("tail ") || line.starts_with("grep ");
            node.processes().iter().filter(|(_, line)| is_follower(line)).count() == count
        });
    };
    await_followers("<current_dc present=\"true\" name=\"ha-node-1\"/>", 2);
    await_followers(OTHER_DC, 0);
    await_followers("<current_dc present=\"false\"/>", 2);
    await_followers(OTHER_DC, 0);
    await_followers(&format!("{OTHER_DC}\n<node name=\"ha-node-10\" shutdown=\"true\"/>"), 2);
}

#[test]
fn header_mode_runs_no_status_query() {
    let node = &Node::new();
    let watcher = node.watch_as("pacemaker", "-", "header", TIMINGS);
    watcher.nth("cib", 1);
    node.set_cib_updates(2);
    watcher.nth("cib", 2);
    assert!(watcher.frames_of("document").is_empty());
    assert_eq!((node.calls(STATUS), node.daemon_starts(), node.calls("cibadmin -Q_-o_nodes")), (0, 0, 0));
    watcher.send("d");
    watcher.nth("document", 1);
    until("the waker", || node.daemon_starts() == 1);
    watcher.send("h");
    // The daemon ends with its next output.
    until("the end of the daemon", || {
        node.trigger("draw");
        !node.processes().iter().any(|(_, line)| line.contains("awk ") || line.contains("crm_mon -d"))
    });
    watcher.send("d");
    assert!(watcher.nth("document", 2).text().contains("first"), "an unchanged document is sent again");
}

/// Asserts that the watcher sleeps after its start, and wakes almost only for heartbeats.
fn assert_idle(watcher: &Watcher) {
    let woken = || -> u32 {
        let status = std::fs::read_to_string(format!("/proc/{}/status", watcher.pid())).unwrap();
        let line = status.lines().find_map(|line| line.strip_prefix("voluntary_ctxt_switches:")).unwrap();
        line.trim().parse().unwrap()
    };
    watcher.wait_for_beats(3);
    let before = woken();
    watcher.wait_for_beats(2);
    let woken = woken() - before;
    // One status query causes about ten context switches.
    assert!(woken <= 100, "woke {woken} times in some 4 s for nothing");
}

/// Gives a test time to act before such a query is due, also on a busy machine. `assert_idle` takes longer.
fn delay_configuration_queries(node: &Node) {
    node.replace_limit("sections_delay=100", "sections_delay=600");
}

#[test]
fn command_that_arrives_as_the_wait_ends_is_obeyed() {
    let node = &Node::new();
    let watcher = node.watch_as("pacemaker", "-", "header", TIMINGS);
    let other_node = Node::new();
    let timer = other_node.watch("drbd");
    watcher.nth("cib", 1);
    until("a sleeping shell", || watcher.is_sleeping());
    // As on a node that is too busy to run the shell before the timeout of its `read`.
    kill(watcher.pid(), "STOP");
    watcher.send("d");
    timer.wait_for_beats(3);
    kill(watcher.pid(), "CONT");
    watcher.nth("document", 1);
}

#[test]
fn switch_to_header_mode_defers_pending_queries_and_idles() {
    let node = &Node::new();
    delay_configuration_queries(node);
    let watcher = node.watch_without_polling("pacemaker");
    watcher.nth("attributes", 1);
    node.put("cibadmin.-Q_-o_nodes.out", "<nodes><changed/></nodes>\n");
    node.set_cib_version(6, 0);
    watcher.send("w");
    watcher.nth("cib", 2);
    watcher.send("h");
    assert_idle(&watcher);
    assert_eq!(node.calls("cibadmin -Q_-o_nodes"), 1, "asked for, after all");
    watcher.send("d");
    watcher.nth("attributes", 2);
}

#[test]
fn reverted_epoch_triggers_no_configuration_query() {
    let node = &Node::new();
    delay_configuration_queries(node);
    let watcher = node.watch_without_polling("pacemaker");
    watcher.nth("attributes", 1);
    for (count, epoch) in [(2, 6), (3, 5)] {
        node.set_cib_version(epoch, 1);
        watcher.nth("cib", count);
    }
    assert_idle(&watcher);
    assert_eq!(node.calls("cibadmin -Q_-o_nodes"), 1, "it is the same again");
}

#[test]
fn failed_configuration_query_is_retried() {
    let node = &Node::new();
    let part = "cibadmin.-Q_-o_crm_config";
    node.put(&format!("{part}.rc"), "107");
    let watcher = node.watch("pacemaker");
    assert!(watcher.nth("fail", 1).keys.contains("kind=options rc=107"));
    watcher.nth("attributes", 1);
    node.remove(&format!("{part}.rc"));
    watcher.nth("options", 1);
    assert_eq!(watcher.frames_of("attributes").len(), 1, "what is the same is sent once");
}

#[test]
fn daemon_stopped_before_first_document_causes_no_text_fallback() {
    let node = &Node::new();
    node.put("crm_mon.late", "");
    let watcher = node.watch("pacemaker");
    until("the waker", || node.daemon_starts() == 1);
    watcher.send("h");
    until("the end of the daemon", || !node.processes().iter().any(|(_, line)| line.contains("awk ")));
    node.remove("crm_mon.late");
    watcher.wait_for_beats(1);
    watcher.send("d");
    until("another daemon", || node.daemon_starts() == 2);
    assert_eq!(node.calls(TEXT_MODE), 0);
}

#[test]
fn mode_toggle_during_query_resends_document() {
    let node = &Node::new();
    let watcher = node.watch_without_polling("pacemaker");
    watcher.nth("attributes", 1);
    watcher.wait_for_beats(3);
    let queries = node.calls(STATUS);
    node.put("crm_mon.delay", "1");
    watcher.send("w");
    until("a look", || node.calls(STATUS) > queries);
    watcher.send("h");
    watcher.send("d");
    assert_eq!(watcher.nth("document", 2).payload, watcher.nth("document", 1).payload);
}

#[test]
fn failed_query_does_not_resend_header() {
    let node = &Node::new();
    let watcher = node.watch_without_polling("pacemaker");
    watcher.nth("attributes", 1);
    node.put(&status_stub_file("rc"), "124");
    watcher.send("w");
    watcher.nth("fail", 1);
    watcher.wait_for_beats(3);
    assert_eq!(watcher.frames_of("cib").len(), 1);
}

#[test]
fn sudo_uses_fixed_commands_and_no_daemon() {
    let node = &Node::new();
    let watcher = node.watch_as("pacemaker", "sudo", "document", TIMINGS);
    watcher.nth("document", 1);
    assert!(node.calls("sudo -n /usr/sbin/crm_mon -1 --output-as=xml -r -R --fence-history=3") >= 1);
    assert!(node.calls("sudo -n /usr/sbin/cibadmin -Q -n") >= 1);
    watcher.wait_for_beats(1);
    assert_eq!((node.daemon_starts(), node.calls(TEXT_MODE)), (0, 0), "what cannot be ended is not begun");
}

#[test]
fn late_line_of_a_stopped_daemon_causes_no_text_fallback() {
    let node = &Node::new();
    node.replace_limit("most_kept=8000000", "most_kept=200");
    let watcher = node.watch_without_polling("pacemaker");
    until("its first document", || node.calls("brought") == 1);
    let has_awk = || node.processes().iter().any(|(_, line)| line.contains("awk "));
    until("the reader of the daemon", has_awk);
    node.trigger("draw");
    until("the end of the daemon", || !has_awk() || node.daemon_starts() == 2);
    // The line for a document that was read together with the one before it.
    std::fs::write(format!("/proc/{}/fd/6", watcher.pid()), "brought\n").unwrap();
    until("another trigger", || node.daemon_starts() + node.calls(TEXT_MODE) >= 2);
    assert_eq!(node.calls(TEXT_MODE), 0);
}
