//! When a watcher ends, everything that it started ends too.

use super::bench::{NONCE, Node, Watcher, kill, run_in_our_group, under_each_shell, until};

/// With a keepalive whose timeout a test can wait for.
const TIMINGS: &str = "5,15,1";

/// A feed with all processes that can run at the same time.
fn start_busy_watcher(node: &Node, feed: &str) -> Watcher {
    // On a busy machine, the main shell needs more time for its last frame.
    node.replace_limit("sleep 1; end", "sleep 8; end");
    node.replace_limit("sleep 2; break", "sleep 8; break");
    let watch = |feed| node.watch_as(feed, "-", "document", TIMINGS);
    let watcher = match feed {
        "drbd" => {
            node.put("proc-drbd", "version: 9.2.18 (api:2/proto:118-124)\n");
            node.put("drbdadm.out", "DRBDADM_VERSION=9.22.0\n");
            let watcher = watch("drbd");
            until("drbdsetup", || node.calls("drbdsetup events2_--full_--poll") == 1);
            watcher
        }
        "corosync" => {
            node.put("corosync-cfgtool.out", "LINK ID 0 udp\n");
            let watcher = watch("corosync");
            until("the waker", || node.calls("corosync-quorumtool -m") == 1);
            watcher
        }
        "hung" => {
            node.put("crm_mon.hang", "");
            let watcher = watch("pacemaker");
            until("a look", || node.calls("crm_mon -1_--output-as=xml_-r_-R_--fence-history=3") == 1);
            watcher
        }
        "starting" => {
            node.put("crm_mon.late", "");
            node.replace_limit("sleep 0.05", "sleep 2");
            let watcher = watch("pacemaker");
            until("the waker", || node.daemon_starts() == 1);
            assert!(node.daemon_pid_files()[0].parent().unwrap().exists());
            watcher
        }
        _ => {
            let watcher = watch("pacemaker");
            until("the waker", || node.daemon_starts() == 1);
            watcher
        }
    };
    watcher.nth("beat", 1);
    watcher
}

fn assert_nothing_left_after(why: &str, act: impl Fn(&Node, &mut Watcher) + Sync) {
    std::thread::scope(|scope| {
        for feed in ["pacemaker", "starting", "hung", "corosync", "drbd"] {
            let act = &act;
            scope.spawn(move || {
                under_each_shell(|node| {
                    let mut watcher = start_busy_watcher(node, feed);
                    act(node, &mut watcher);
                    watcher.assert_nothing_left(&format!("{why}, feed {feed}"));
                });
            });
        }
    });
}

#[test]
fn closed_stdin_ends_all_processes() {
    assert_nothing_left_after("the end of its input", |_, watcher| {
        watcher.close_stdin();
        assert_eq!(watcher.nth("bye", 1).keys, "why=input");
    });
}

#[test]
fn missing_keepalive_ends_all_processes() {
    assert_nothing_left_after("a missing keepalive", |_, watcher| {
        watcher.stop_keepalive();
        assert_eq!(watcher.nth("bye", 1).keys, "why=keepalive");
    });
}

#[test]
fn closed_stdout_ends_all_processes() {
    assert_nothing_left_after("a closed output", |_, watcher| watcher.close_stdout());
}

#[test]
fn sigterm_and_sighup_end_all_processes() {
    assert_nothing_left_after("SIGTERM", |_, watcher| {
        kill(watcher.pid(), "TERM");
        assert_eq!(watcher.nth("bye", 1).keys, "why=signal");
    });
    assert_nothing_left_after("SIGHUP", |_, watcher| {
        kill(watcher.pid(), "HUP");
        assert_eq!(watcher.nth("bye", 1).keys, "why=hangup");
    });
}

#[test]
fn killing_either_shell_ends_all_processes() {
    assert_nothing_left_after("SIGKILL of the main shell", |_, watcher| kill(watcher.pid(), "KILL"));
    assert_nothing_left_after("SIGKILL of the one that reads the keepalive", |node, watcher| {
        let shells = node.processes().into_iter().filter(|(_, line)| line.contains(" hatui-watch "));
        let children = shells.map(|(pid, _)| pid).filter(|pid| *pid != watcher.pid());
        // It is the first that was started. Pids begin again at the bottom when they have run out.
        kill(children.min_by_key(|pid| pid.wrapping_sub(watcher.pid())).unwrap(), "KILL");
    });
}

#[test]
fn process_list_is_short_and_names_feed_and_user() {
    under_each_shell(|node| {
        for (feed, most) in [("pacemaker", 4), ("corosync", 3), ("drbd", 3)] {
            let node = node.with_same_shell();
            let watcher = start_busy_watcher(&node, feed);
            watcher.wait_for_beats(1);
            let line = |pid: u32| std::fs::read(format!("/proc/{pid}/cmdline")).unwrap_or_default();
            let own = String::from_utf8(line(watcher.pid())).unwrap().replace('\0', " ");
            assert!(own.ends_with(&format!(" hatui-watch {feed} for root@10.0.0.5 ")), "{own}");
            // A tool may be running at the moment.
            until("few processes", || node.processes().len() <= most);
            let bytes: usize = node.processes().into_iter().map(|(pid, _)| line(pid).len()).sum();
            assert!(bytes < 800, "{bytes} bytes in the output of ps");
        }
    });
}

/// The two shells, the daemon of `crm_mon`, and its `awk`.
const LASTING_PROCESSES: usize = 4;

/// Awaited: a list of `/proc` lacks a process that is just starting, and has the tool that runs at the moment.
fn lasting_processes(node: &Node) -> Vec<(u32, String)> {
    let mut found = Vec::new();
    until("the lasting processes alone", || {
        found = node.processes();
        let has = |word| found.iter().any(|(_, line)| line.contains(word));
        found.len() == LASTING_PROCESSES && has("awk -W") && has("crm_mon -d")
    });
    found.sort_unstable();
    found
}

#[test]
fn disconnect_after_killing_any_process_leaves_nothing() {
    under_each_shell(|node| {
        // Each thread kills a different process of its watcher, in the order of their pids.
        std::thread::scope(|scope| {
            for victim in 0..LASTING_PROCESSES {
                scope.spawn(move || {
                    let node = node.with_same_shell();
                    let mut watcher = start_busy_watcher(&node, "pacemaker");
                    let (pid, line) = lasting_processes(&node).swap_remove(victim);
                    kill(pid, "KILL");
                    watcher.close_stdin();
                    watcher.assert_nothing_left(&format!("SIGKILL of {line:?}"));
                });
            }
        });
    });
}

#[test]
fn watcher_exits_despite_full_pipe() {
    under_each_shell(|node| {
        node.put("crm_mon.out", &"x".repeat(300_000));
        // No reads, no writes, and all pipes stay open.
        let mut child = node.start("pacemaker", [NONCE, "pacemaker", "-", "document", TIMINGS]);
        until("a look", || node.calls("crm_mon -1_--output-as=xml_-r_-R_--fence-history=3") == 1);
        until("an empty node", || {
            let _ = child.try_wait();
            node.processes().is_empty()
        });
    });
}

#[test]
fn watcher_refuses_shared_process_group() {
    let output = run_in_our_group();
    assert_eq!(output.status.code(), Some(64));
    assert!(String::from_utf8_lossy(&output.stderr).contains("no process group of its own"));
}

#[test]
fn invalid_arguments_exit_with_64() {
    under_each_shell(|node| {
        for bad in [
            ["0123456789abcde", "pacemaker", "-", "document", "2,2,1"],
            ["0123456789abcdeF", "pacemaker", "-", "document", "2,2,1"],
            ["0123456789abcdef", "drbd", "-", "document", "2,2,1"],
            ["0123456789abcdef", "pacemaker", "sh", "document", "2,2,1"],
            ["0123456789abcdef", "pacemaker", "-", "all", "2,2,1"],
            ["0123456789abcdef", "pacemaker", "-", "document", "2,2,1;id"],
            ["0123456789abcdef", "pacemaker", "-", "document", "2,2"],
        ] {
            let output = node.start("pacemaker", bad).wait_with_output().unwrap();
            assert_eq!(output.status.code(), Some(64), "{bad:?}");
            assert!(output.stdout.is_empty());
        }
    });
}
