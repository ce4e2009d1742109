//! The feed `corosync`.

use super::bench::{Node, TIMINGS, until};

const STATS: &str = "stats.knet.node2.link0.connected (u8) = 1
stats.knet.node2.link0.latency_ave (u32) = 100
stats.knet.node2.link0.rx_ping_packets (u64) = 4711
stats.knet.node2.link0.mtu (u32) = 1446
";

fn quorum(node: &Node, date: &str, rest: &str) {
    node.put(
        "corosync-quorumtool.out",
        &format!("Quorum information\n------------------\nDate:             {date}\nRing ID: {rest}\n"),
    );
}

fn healthy(node: &Node) {
    node.put("corosync.out", "Corosync Cluster Engine, version '3.1.7'\nCopyright\n");
    node.put("pacemakerd.out", "Pacemaker 2.1.5\n");
    node.put("drbdadm.out", "DRBDADM_API_VERSION=2\nDRBDADM_VERSION=9.22.0\n");
    node.put("corosync-cfgtool.-s.out", "LINK ID 0 udp\n");
    node.put("corosync-cfgtool.-n.out", "nodeid: 2 reachable\n\n");
    node.put("corosync-cmapctl.out", STATS);
    quorum(node, "Mon", "1.d");
}

#[test]
fn each_source_is_sent_on_change() {
    let node = &Node::new();
    healthy(node);
    node.put(
        "corosync-cmapctl.runtime.config.totem.token_runtime.config.totem.consensus_runtime.config.totem.interface._nodelist.node..out",
        "runtime.config.totem.token (u32) = 1650\nruntime.config.totem.consensus (u32) = 2000\n\
         runtime.config.totem.interface.0.knet_ping_timeout (u32) = 825\n",
    );
    let watcher = node.watch("corosync");
    let units = watcher.nth("units", 1).text();
    assert!(units.starts_with("corosync Corosync Cluster Engine, version '3.1.7'\npacemakerd Pacemaker 2.1.5\n"));
    assert!(units.contains("\ndrbdadm DRBDADM_VERSION=9.22.0"), "{units}");
    // The token is queried only as root: other users would be refused.
    let root = std::os::unix::fs::MetadataExt::uid(&std::fs::metadata("/proc/self").unwrap()) == 0;
    assert_eq!(units.contains("\ntoken 1650\nconsensus 2000\nping-timeout 825"), root, "{units}");
    assert_eq!(watcher.nth("links", 1).text(), "LINK ID 0 udp\n");
    assert_eq!(watcher.nth("reach", 1).text(), "nodeid: 2 reachable\n\n");
    assert!(watcher.nth("quorum", 1).text().contains("1.d"));
    let latency = watcher.nth("latency", 1).text();
    assert!(latency.contains("latency_ave") && latency.contains("mtu") && !latency.contains("rx_ping"));
    node.put("corosync-cfgtool.-s.out", "LINK ID 0 udp disconnected\n");
    assert!(watcher.nth("links", 2).text().contains("disconnected"));
}

#[test]
fn transport_without_knet_has_no_latencies_and_no_failure() {
    let node = &Node::new();
    healthy(node);
    node.put("corosync-cmapctl.out", "");
    node.put("corosync-cmapctl.rc", "1");
    let watcher = node.watch("corosync");
    assert_eq!(watcher.nth("latency", 1).text(), "");
    assert!(watcher.frames_of("fail").is_empty());
}

#[test]
fn clock_is_sent_periodically_and_boot_units_once() {
    let node = &Node::new();
    healthy(node);
    node.put("systemctl.out", "disabled\n");
    node.put("systemctl.rc", "1");
    let now = || std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).unwrap().as_secs();
    // The clock that bash reads can be a tick behind.
    let mut earliest = now() - 1;
    let watcher = node.watch("corosync");
    let units = watcher.nth("units", 1).text();
    assert!(units.contains("\nsystemctl disabled"), "{units}");
    assert_eq!(node.calls("systemctl is-enabled_drbd.service"), 1);
    // The clock is sent each minute with intervals of ten seconds: here every 6 s.
    for count in 1..=2 {
        let clock = watcher.nth("clock", count);
        let s: u64 = clock.keys.trim().strip_prefix("s=").unwrap().parse().unwrap();
        assert!((earliest..=now()).contains(&s), "{s}");
        earliest = s + 1;
    }
    assert!(watcher.frames_of("units").len() == 1 && watcher.frames_of("fail").is_empty());
}

#[test]
fn quorum_date_change_is_not_sent() {
    let node = &Node::new();
    healthy(node);
    let watcher = node.watch("corosync");
    watcher.nth("quorum", 1);
    until("the waker", || node.calls("corosync-quorumtool -m") == 1);
    quorum(node, "Tue", "1.d");
    let queries = node.calls("corosync-quorumtool -s");
    node.trigger("membership");
    until("another look", || node.calls("corosync-quorumtool -s") > queries);
    watcher.wait_for_beats(1);
    assert_eq!(watcher.frames_of("quorum").len(), 1);
    quorum(node, "Wed", "1.e");
    node.trigger("membership");
    assert!(watcher.nth("quorum", 2).text().contains("1.e"));
}

#[test]
fn corosync_log_line_triggers_query() {
    let node = &Node::new();
    healthy(node);
    let log = node.dir.join("corosync.log");
    let append = |line: &str| {
        let mut file = std::fs::OpenOptions::new().create(true).append(true).open(&log).unwrap();
        std::io::Write::write_all(&mut file, line.as_bytes()).unwrap();
    };
    append("Dec 17 [KNET  ] link: host: 2 link: 0 is down\n");
    let keys = format!("logging.logfile (str) = {}\nlogging.to_logfile (str) = yes\n", log.display());
    node.put("corosync-cmapctl.logging..out", &keys);
    // Only root may query the path of the log. The stub answers every user.
    if !rustix::process::geteuid().is_root() {
        node.replace_limit(r#"[ "$UID" = 0 ]"#, "true");
    }
    let watcher = node.watch_without_polling("corosync");
    watcher.nth("latency", 1);
    until("who reads the log", || node.processes().iter().any(|(_, line)| line.starts_with("tail ")));
    watcher.wait_for_beats(2);
    let queries = || (node.calls("corosync-cfgtool -s"), node.calls("corosync-quorumtool -s"));
    assert_eq!(queries(), (1, 1), "what was logged before");
    node.put("corosync-cfgtool.-s.out", "LINK ID 0 udp disconnected\n");
    append("Dec 17 [KNET  ] link: host: 2 link: 0 is down\nDec 17 [CFG   ] something else\n");
    assert!(watcher.nth("links", 2).text().contains("disconnected"));
    assert_eq!(queries(), (2, 1));
    append("Dec 17 [KNET  ] pmtud: PMTUD link change for host: 2 link: 0 from 469 to 1397\n");
    append("Dec 17 [QUORUM] Members[1]: 1\n");
    until("a look at the quorum", || queries().1 == 2);
    watcher.wait_for_beats(1);
    assert_eq!(queries(), (2, 2), "the links did not change");
}

#[test]
fn lost_quorum_is_not_a_tool_failure() {
    let node = &Node::new();
    healthy(node);
    node.put("corosync-quorumtool.rc", "2");
    let watcher = node.watch("corosync");
    let quorum = watcher.nth("quorum", 1);
    assert!(quorum.keys.starts_with("rc=2 ") && quorum.text().contains("1.d"));
    assert!(watcher.frames_of("fail").is_empty());
}

#[test]
fn permission_error_is_reported_once_and_not_retried_soon() {
    let node = &Node::new();
    node.put("corosync-cfgtool.err", "Could not initialize corosync configuration API error 11\n");
    node.put("corosync-cfgtool.rc", "1");
    let watcher = node.watch_without_polling("corosync");
    let fail = watcher.nth("fail", 1);
    assert!(fail.keys.starts_with("tool=corosync-cfgtool kind=links rc=1 "));
    assert!(fail.text().contains("API error 11"));
    watcher.send("w");
    watcher.wait_for_beats(2);
    let queries =
        ["corosync-cfgtool -s", "corosync-quorumtool -s", "corosync-quorumtool -m"].map(|call| node.calls(call));
    assert_eq!((queries, watcher.frames_of("fail").len()), ([1, 0, 0], 1));
}

#[test]
fn sudo_uses_fixed_commands_and_no_quorum_monitor() {
    let node = &Node::new();
    healthy(node);
    let watcher = node.watch_as("corosync", "sudo", "document", TIMINGS);
    watcher.nth("latency", 1);
    assert_eq!(node.calls("sudo -n /usr/sbin/corosync-quorumtool -s"), 1);
    assert_eq!(node.calls("corosync-quorumtool -m"), 0);
}

#[test]
fn drbd_config_is_reduced_to_policies() {
    let node = &Node::new();
    healthy(node);
    let dump = "resource store {\n    net {\n        shared-secret    \"top secret\";\n        \
                after-sb-1pri    discard-secondary;\n    }\n}\n";
    node.put("drbdadm.-d_dump.out", dump);
    let watcher = node.watch("corosync");
    assert_eq!(watcher.nth("policies", 1).text(), "resource store {\nafter-sb-1pri    discard-secondary;");
    watcher.nth("clock", 1);
    let mut first_round = watcher.frames().into_iter().take_while(|frame| frame.kind != "clock");
    assert!(first_round.any(|frame| frame.kind == "policies"), "`hatui check` reads up to the clock");
    node.put("drbdadm.-d_dump.out", "resource store {\n}\n");
    assert_eq!(watcher.nth("policies", 2).text(), "resource store {");
    // The file was changed without `drbdadm adjust`.
    node.put("drbdsetup.show.out", dump);
    node.put("proc-drbd", "version: 9.2.18\n");
    assert!(watcher.nth("policies", 3).text().ends_with("{\nafter-sb-1pri    discard-secondary;"));
}

#[test]
fn endless_output_of_an_optional_tool_is_reported() {
    let node = &Node::new();
    node.put("drbdadm.-d_dump.flood", "");
    let watcher = node.watch_as("corosync", "-", "document", "20,60,1");
    until("the failure of drbdadm", || {
        watcher.frames_of("fail").iter().any(|fail| fail.keys.starts_with("tool=drbdadm kind=policies rc=153 "))
    });
}

fn install_kernel(node: &Node, release: &str) {
    for (folder, file) in [("boot", &*format!("vmlinuz-{release}")), (&format!("modules/{release}"), "modules.dep")] {
        std::fs::create_dir_all(node.dir.join(folder)).unwrap();
        node.put(&format!("{folder}/{file}"), "");
    }
}

fn has_run_modinfo(node: &Node) -> bool {
    std::fs::read_to_string(node.dir.join("calls")).unwrap().contains("modinfo")
}

#[test]
fn newest_kernel_is_reported_until_it_has_the_loaded_drbd() {
    const NEWEST: &str = "5.14.0-427.13.1.el9_4.x86_64";
    let node = &Node::new();
    for release in ["5.14.0-70.el9.x86_64", "5.14.0-427.el9.x86_64", "5.14.0-427.2.1.el9_4.x86_64", NEWEST] {
        install_kernel(node, release);
    }
    node.put("boot/vmlinuz-6.1.0-without-modules", "");
    node.put("proc-drbd", "version: 9.2.18 (api:2/proto:118-124)\n");
    node.put("modinfo.err", "modinfo: ERROR: Module drbd not found.\n");
    node.put("modinfo.rc", "1");
    let watcher = node.watch_as("corosync", "sudo", "document", TIMINGS);
    assert_eq!(watcher.nth("kernel", 1).text(), format!("{NEWEST} 9.2.18"));
    node.put("modinfo.out", "8.4.11\n");
    node.remove("modinfo.rc");
    assert_eq!(watcher.nth("kernel", 2).text(), format!("{NEWEST} 9.2.18 8.4.11"));
    node.put("modinfo.out", "9.3.0\n");
    assert_eq!(watcher.nth("kernel", 3).text(), "");
    assert_eq!(node.calls(&format!("sudo -n /usr/sbin/modinfo -k {NEWEST} -F version drbd")), 0);
}

#[test]
fn digits_of_a_flavour_do_not_make_a_kernel_newer() {
    let node = &Node::new();
    for release in ["6.12.115+deb13-amd64", "6.12.115+deb13.1-amd64"] {
        install_kernel(node, release);
    }
    node.put("proc-drbd", "version: 9.2.18 (api:2/proto:118-124)\n");
    node.put("modinfo.out", "8.4.11\n");
    assert_eq!(node.watch("corosync").nth("kernel", 1).text(), "6.12.115+deb13.1-amd64 9.2.18 8.4.11");
}

#[test]
fn kernel_is_not_reported_without_a_known_mismatch() {
    let nodes = ["not loaded", "no kernel", "no modinfo", "unreadable", "matching"].map(|case| {
        let node = Node::new();
        if case != "not loaded" {
            node.put("proc-drbd", "version: 8.4.11 (api:1/proto:86-101)\n");
        }
        if case != "no kernel" {
            install_kernel(&node, "6.1.0-28-amd64");
        }
        match case {
            "no modinfo" => node.remove("bin/modinfo"),
            "matching" => node.put("modinfo.out", "8.4.11\n"),
            _ => node.put("modinfo.rc", "1"),
        }
        (case, node.watch("corosync"), node)
    });
    for (case, watcher, node) in &nodes {
        until("a second round", || node.calls("drbdadm -d_dump") >= 2);
        watcher.wait_for_beats(1);
        assert!(watcher.frames().iter().all(|it| it.kind != "kernel" && !it.keys.contains("modinfo")), "{case}");
        assert_eq!(has_run_modinfo(node), ["unreadable", "matching"].contains(case), "{case}");
        assert!(*case != "matching" || node.calls("modinfo -k_6.1.0-28-amd64_-F_version_drbd") == 1);
    }
}

#[test]
fn refusal_of_sudo_rs_is_not_retried_soon() {
    let refusals = [
        "sudo-rs: interactive authentication is required",
        "sudo-rs: I'm sorry ops. I'm afraid I can't do that",
        "sudo-rs: Sorry, user ops may not run sudo on ha-node-1.",
    ];
    let nodes = refusals.map(|refusal| {
        let node = Node::new();
        node.put("corosync-cfgtool.err", refusal);
        node.put("corosync-cfgtool.rc", "1");
        (node.watch_as("corosync", "sudo", "document", "20,15,100"), node)
    });
    for (watcher, node) in &nodes {
        let refusal = watcher.nth("fail", 1).text();
        watcher.nth("beat", 3);
        assert_eq!(node.calls("corosync-cfgtool -s"), 1, "{refusal}");
    }
}

#[test]
fn chores_wait_while_the_budget_says_so_but_links_do_not() {
    let node = &Node::new();
    healthy(node);
    let watcher = node.watch("corosync");
    watcher.send("budget 10 0 0 1");
    watcher.nth("latency", 1);
    node.put("corosync-cmapctl.out", &STATS.replace("100", "200"));
    node.put("corosync-cfgtool.-s.out", "LINK ID 0 udp disconnected\n");
    watcher.nth("links", 2);
    watcher.wait_for_beats(3);
    assert_eq!(watcher.frames_of("latency").len(), 1);
    watcher.send("budget 10 0 1 1");
    watcher.nth("latency", 2);
}

#[test]
fn beats_name_the_query_that_hangs_and_its_answer_although_that_is_the_same() {
    let node = &Node::new();
    healthy(node);
    let watcher = node.watch("corosync");
    until("the first answer", || watcher.beats_with("answered=quorum") > 0);
    node.put("corosync-quorumtool.-s.hang", "");
    watcher.send("w");
    until("a beat during the query", || watcher.beats_with("waits=quorum") > 0);
    let answers = watcher.beats_with("answered=quorum");
    node.remove("corosync-quorumtool.-s.hang");
    watcher.send("w");
    until("the next answer", || watcher.beats_with("answered=quorum") > answers);
}

#[test]
fn optional_tool_that_times_out_is_reported() {
    let node = &Node::new();
    healthy(node);
    node.put("drbdadm.-d_dump.hang", "");
    let watcher = node.watch("corosync");
    assert!(watcher.nth("fail", 1).keys.starts_with("tool=drbdadm kind=policies rc=124"));
    node.remove("drbdadm.-d_dump.hang");
    assert_eq!(watcher.nth("ok", 1).keys, "tool=drbdadm kind=policies");
}

#[test]
fn wake_repeats_the_units_only_if_the_timers_have_changed() {
    let node = &Node::new();
    healthy(node);
    let set_token = |token: u32| {
        let timers =
            format!("runtime.config.totem.token (u32) = {token}\nruntime.config.totem.consensus (u32) = 6000\n");
        let keys = "runtime.config.totem.token_runtime.config.totem.consensus";
        node.put(&format!("corosync-cmapctl.{keys}_runtime.config.totem.interface._nodelist.node..out"), &timers);
        node.put(&format!("corosync-cmapctl.-g_{keys}.out"), &timers);
    };
    set_token(3000);
    // Only root may query the timers. The stub answers every user.
    if !rustix::process::geteuid().is_root() {
        node.replace_limit(r#"[ "$UID" = 0 ]"#, "true");
    }
    let watcher = node.watch_without_polling("corosync");
    watcher.nth("latency", 1);
    watcher.send("w");
    until("a look at the timers", || {
        node.calls("corosync-cmapctl -g_runtime.config.totem.token_runtime.config.totem.consensus") == 1
    });
    watcher.wait_for_beats(1);
    assert_eq!(node.calls("corosync -v"), 1);
    set_token(5000);
    watcher.send("w");
    assert!(watcher.nth("units", 2).text().contains("\ntoken 5000"));
}
