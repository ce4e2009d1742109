//! The time from a line in the kernel's log to the screen. Both arrive over ssh.

use std::io::{BufRead as _, BufReader};
use std::process::Stdio;
use std::sync::mpsc::channel;
use std::time::{Duration, Instant};

use super::replication::{NewResource, copies_are_equal, copies_differ};
use super::{shell, user};
use hatui_test_harness::lab::Lab;

const TIMEOUT: Duration = Duration::from_mins(2);

pub(super) fn measure(lab: &Lab) {
    let terminal = user(lab).terminal;
    let _resource = NewResource::up(lab);
    let [first, second] = [lab.nodes[0], lab.nodes[1]];
    shell(lab, first, "drbdadm new-current-uuid --clear-bitmap fresh/0; drbdadm primary fresh");
    let mut log = lab.start(&["exec", second, "timeout", "600", "cat", "/dev/kmsg"], Stdio::piped());
    let (output, (sender, lines)) = (BufReader::new(log.stdout.take().unwrap()), channel());
    std::thread::spawn(move || {
        output.lines().map_while(Result::ok).try_for_each(|line| sender.send((Instant::now(), line)))
    });
    let mark = format!("hatui measures {}", std::process::id());
    shell(lab, second, &format!("echo {mark} >/dev/kmsg"));
    lines.iter().find(|(_, line)| line.contains(&mark)).unwrap();
    // In milliseconds; negative: the screen was first.
    let delay = |verb: &str, logged: &str, shown: &dyn Fn(&str) -> bool| {
        assert!(!shown(&terminal.screen()));
        lines.try_iter().for_each(drop);
        let began = Instant::now();
        let mut command = lab.start(&["exec", second, "drbdadm", verb, "fresh"], Stdio::null());
        terminal.wait(logged, TIMEOUT, shown);
        let on_screen = began.elapsed();
        command.wait().unwrap();
        let (at, _) = lines.iter().find(|(_, line)| line.contains(logged)).unwrap();
        let delay = (on_screen.as_secs_f64() - (at - began).as_secs_f64()) * 1000.0;
        eprintln!("       {verb}: {delay:.0} ms");
        delay
    };
    let mut all = [("lost connection", Vec::new()), ("split brain", Vec::new()), ("detached disk", Vec::new())];
    for _ in 0..10 {
        terminal.wait("equal copies", TIMEOUT, copies_are_equal);
        all[0].1.push(delay("disconnect", "conn( Connected ->", &copies_differ));
        shell(lab, second, "drbdadm primary fresh; drbdadm secondary fresh");
        all[1].1.push(delay("connect", "Split-Brain detected", &|screen| screen.contains("split brain, do not")));
        shell(lab, first, "drbdadm disconnect fresh || :");
        shell(lab, second, "drbdadm disconnect fresh || :; drbdadm connect --discard-my-data fresh");
        shell(lab, first, "drbdadm connect fresh");
        terminal.wait("equal copies", TIMEOUT, copies_are_equal);
        all[2].1.push(delay("detach", "-> Diskless", &|screen| screen.contains("Secondary Diskless")));
        shell(lab, second, "drbdadm attach fresh");
    }
    log.kill().unwrap();
    log.wait().unwrap();
    for (what, mut delays) in all {
        delays.sort_by(f64::total_cmp);
        eprintln!("       {what}: median {:.0} ms, worst {:.0} ms", delays[5], delays[9]);
    }
}
