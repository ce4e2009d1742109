//! The reader: all feeds once, and further questions, on one channel.

use super::bench::{Frame, Node, Watcher, until};

/// Waits until a feed has sent this text.
fn await_text(reader: &Watcher, feed: &str, text: &str) {
    let has_text = |part: &Frame| part.keys.contains(feed) && part.text().contains(text);
    until(&format!("`{text}` from {feed}"), || reader.frames_of("part").iter().any(has_text));
}

#[test]
fn each_tool_runs_once_and_again_only_on_request() {
    let node = &Node::new();
    node.put("proc-drbd", "version: 9.2.8\n");
    node.put("drbdadm.--version.out", "DRBDADM_VERSION=9.27.0\n");
    let reader = node.watch("once");
    await_text(&reader, "pacemaker", "what=\"first\"");
    await_text(&reader, "corosync", " clock s=");
    await_text(&reader, "drbd", " now rc=0");
    assert_eq!(node.calls("crm_mon -1_--output-as=xml_-r_-R_--fence-history=3"), 1);
    assert_eq!(node.calls("corosync-quorumtool -m") + node.calls("drbdsetup events2_--full_--poll"), 0);
    assert_eq!(node.daemon_starts(), 0);
    node.set_document("second");
    until("a second round", || {
        reader.send("w");
        reader.frames_of("part").iter().any(|part| part.text().contains("what=\"second\""))
    });
}

#[test]
fn round_without_a_change_shows_that_the_node_is_alive() {
    let node = &Node::new();
    let reader = node.watch("once");
    until("several rounds", || {
        reader.send("w");
        node.calls("corosync-cfgtool -s") >= 4
    });
    assert!(reader.frames_of("part").iter().all(|part| !part.text().is_empty()));
}

#[test]
fn latencies_are_asked_by_name_and_all_are_read_if_that_fails() {
    let node = &Node::new();
    node.put(
        "corosync-cfgtool.-s.out",
        "Local node ID 1\nLINK ID 1 udp\n\t\tnodeid:   1:\tlocalhost\n\t\tnodeid:   12:\tconnected\n",
    );
    let names = ["connected", "down_count", "latency_ave", "latency_max", "latency_samples", "mtu"];
    let keys = names.map(|name| format!("stats.knet.node12.link1.{name}")).join("_");
    node.put("corosync-cmapctl.rc", "1");
    await_text(&node.watch("once"), "corosync", " clock s=");
    assert_eq!(node.calls(&format!("corosync-cmapctl -m_stats_-g_{keys}")), 1);
    assert_eq!(node.calls("corosync-cmapctl -m_stats_stats.knet."), 1);
}

#[test]
fn hanging_tool_delays_no_other_feed_and_ends_with_the_input() {
    let node = &Node::new();
    node.put("crm_mon.hang", "");
    node.put("systemctl.out", "output\n");
    node.put("systemctl.err", "error\n");
    node.put("systemctl.rc", "3");
    let reader = node.watch_as("once", "-", "document", "20,600,1");
    reader.send("ask 7 20 systemctl $(id);*");
    await_text(&reader, "corosync", " clock s=");
    let answer = reader.nth("answer", 1);
    assert!(answer.keys.starts_with("id=7 rc=3 errors=5 "), "{answer:?}");
    assert_eq!(answer.text(), "erroroutput\n");
    assert_eq!(node.calls("systemctl $(id);*"), 1);
}

#[test]
fn with_sudo_only_the_sections_are_read_and_a_refused_list_is_not_repeated() {
    let node = &Node::new();
    node.put("stonith_admin.err", "sudo: a password is required\n");
    node.put("stonith_admin.rc", "1");
    let reader = node.watch_as("once", "sudo", "document", "20,15,1");
    reader.send("ask 1 20 sudo -n /usr/sbin/stonith_admin --list a");
    reader.send("ask 2 20 sudo -n /usr/sbin/stonith_admin --list b");
    await_text(&reader, "pacemaker", " attributes rc=0");
    assert_eq!(reader.nth("answer", 2).text(), "sudo: a password is required");
    assert_eq!(node.calls("cibadmin -Q") + node.calls("stonith_admin --list_b"), 0);
}
