//! The part of the feed `corosync` that reads the machine.

use super::bench::{Node, TIMINGS};

#[test]
fn figures_and_fill_levels_are_sent() {
    let node = &Node::new();
    node.put("df.out", "100 40 60 9 9 /dev/vda1 /var/log /\n");
    let watcher = node.watch("corosync");
    assert!(watcher.nth("fill", 1).text().ends_with("/var/log /"));
    watcher.nth("machine", 1);
}

#[test]
fn end_of_the_watcher_removes_no_mount_point() {
    let node = &Node::new();
    let volume = node.dir.join("volume");
    std::fs::create_dir(&volume).unwrap();
    node.put("mounts", &format!("/dev/vdb {} ext4 rw 0 0\n", volume.display()).repeat(70));
    node.put("df.out", "100 40 60 9 9 /dev/vda1 /var/log /\n");
    node.replace_limit("done </proc/mounts", r#"done <"$STUB/mounts""#);
    let mut watcher = node.watch("corosync");
    watcher.nth("fill", 1);
    watcher.close_stdin();
    watcher.assert_nothing_left("a closed input");
    assert!(volume.exists());
}

#[test]
fn hanging_df_blocks_nothing_and_is_not_started_again() {
    let node = &Node::new();
    node.replace_limit("over=$((now + 500))", "over=$now");
    node.replace_limit("chore fill_levels $((slow * 600))", "chore fill_levels 0");
    node.put("df.hang", "");
    let watcher = node.watch("corosync");
    assert_eq!(watcher.nth("fill", 1).text(), "");
    watcher.nth("clock", 1);
    watcher.wait_for_beats(2);
    assert_eq!(std::fs::read_to_string(node.dir.join("calls")).unwrap().matches("begin df ").count(), 1);
}

#[test]
fn long_log_gives_only_its_last_complaints() {
    let node = &Node::new();
    let line = |number| format!("Dec 30 10:00:00.000 n1 pacemaker-based [7] (write) \terror: failure {number}\n");
    node.put("pacemaker.log", &(0..50_000).map(line).collect::<String>());
    let errors = node.watch("corosync").nth("errors", 1).text();
    assert_eq!(errors.lines().count(), 200);
    assert!(errors.ends_with("failure 49999\n"), "{errors}");
}

#[test]
fn sbd_is_asked_for_the_slots_of_each_disk_with_a_header() {
    let node = &Node::new();
    node.put("sbd-settings", "# SBD_DEVICE=/dev/old\nSBD_DEVICE=\"/dev/vdc;/dev/vdd\"\r\nSBD_OPTS=-v\n");
    std::fs::create_dir_all(node.dir.join("sbd.-d_/dev")).unwrap();
    node.put("sbd.out", "== disk unreadable!\n");
    node.put("sbd.-d_/dev/vdc_dump.out", "Timeout (msgwait)  : 10\n");
    let text = node.watch_as("corosync", "sudo", "document", TIMINGS).nth("sbd", 1).text();
    let heads: Vec<_> = text.lines().filter(|line| line.starts_with(['@', 'S'])).collect();
    assert_eq!(heads, ["SBD_DEVICE=\"/dev/vdc;/dev/vdd\"", "@dump /dev/vdc", "@list /dev/vdc", "@dump /dev/vdd"]);
}
