//! A new DRBD resource beside that of Pacemaker, by keys: initial sync, verify, a detached disk, resize.

use std::time::{Duration, Instant};

use regex::Regex;

use super::{shell, user};
use hatui_test_harness::lab::Lab;
use hatui_test_harness::operator::{Operator, Verdict};

const FIRST: &str = "ha-node-1";
const SECOND: &str = "ha-node-2";
const TIMEOUT: Duration = Duration::from_mins(2);

/// The resource file, with a fixed resync rate.
const FILE: &str = "resource fresh {
  device /dev/drbd1; disk /dev/lab/fresh; meta-disk internal;
  net { verify-alg crc32c; }
  disk { c-plan-ahead 0; c-min-rate 0; resync-rate 5M; }
  on ha-node-1 { address 10.77.2.11:7789; }
  on ha-node-2 { address 10.77.2.12:7789; }
}";

/// The DRBD resource `fresh`, connected and without an initial sync. It is removed on drop.
pub(super) struct NewResource<'a>(&'a Lab);

impl<'a> NewResource<'a> {
    pub(super) fn up(lab: &'a Lab) -> Self {
        let resource = Self(lab);
        let up = "lvcreate -y -L 500M -n fresh lab; drbdadm create-md --force fresh; drbdadm up fresh";
        for node in lab.nodes {
            shell(lab, node, &format!("echo '{FILE}' >/etc/drbd.d/fresh.res; {up}"));
        }
        shell(lab, FIRST, "drbdadm wait-connect fresh");
        resource
    }
}

impl Drop for NewResource<'_> {
    fn drop(&mut self) {
        for node in self.0.nodes {
            let down = "drbdadm down fresh; rm /etc/drbd.d/fresh.res; lvremove -y lab/fresh; sync";
            self.0.output(&["exec", node, "sh", "-c", down]);
        }
    }
}

pub(super) fn new_resource(lab: &Lab) {
    let mut operator = user(lab);
    let _resource = NewResource::up(lab);
    operator.terminal.wait_for("no initial sync yet", 60);
    run_successfully(&mut operator, "first-sync fresh on ha-node-1", Some(SECOND));
    run_successfully(&mut operator, "pause-sync fresh on ha-node-2", None);
    operator.terminal.wait_for("paused by hand on ha-node-2", 30);
    run_successfully(&mut operator, "resume-sync fresh on ha-node-2", None);
    follow_the_resync(lab, &operator);

    for node in lab.nodes {
        shell(lab, node, "drbdadm disk-options --resync-rate=60M fresh");
    }
    let corrupt_block = "dd if=/dev/urandom of=/dev/lab/fresh bs=4k count=1 seek=1000 oflag=direct";
    shell(lab, SECOND, corrupt_block);
    let verdict = run(&mut operator, "verify fresh on ha-node-1", None);
    assert!(verdict.contains("4 KiB differ between the copies"), "{}", verdict.page);
    operator.terminal.wait_for("4 KiB differ between UpToDate copies", 30);
    // The fix of that finding.
    shell(lab, FIRST, "drbdadm primary fresh");
    run_successfully(&mut operator, "disconnect fresh on ha-node-2", Some(SECOND));
    run_successfully(&mut operator, "connect fresh", None);
    operator.terminal.wait("equal copies", TIMEOUT, copies_are_equal);
    let block = "dd if=/dev/lab/fresh bs=4k count=1 skip=1000 iflag=direct | sha256sum";
    assert_eq!(shell(lab, FIRST, block), shell(lab, SECOND, block));

    shell(lab, SECOND, "drbdadm detach fresh");
    operator.terminal.wait_for("copy on ha-node-2 Diskless", 30);
    run_successfully(&mut operator, "attach fresh on ha-node-2", None);
    operator.terminal.wait("equal copies", TIMEOUT, copies_are_equal);

    for node in lab.nodes {
        shell(lab, node, "lvextend -L +8M lab/fresh");
    }
    run_successfully(&mut operator, "resize fresh", None);
    operator.terminal.wait_for("fresh  508 MiB", 30);
}

/// Whether the screen shows no difference between the copies.
pub(super) fn copies_are_equal(screen: &str) -> bool {
    screen.matches("2 of 2 copies UpToDate").count() == 2 && !copies_differ(screen)
}

/// Whether the frame of the replication shows since when the copies differ.
pub(super) fn copies_differ(screen: &str) -> bool {
    screen.lines().filter_map(|line| line.split_once("3 Replication")).any(|(_, frame)| frame.contains("fresh: "))
}

/// Chooses a command of DRBD in the menu of the resource, and confirms it. `typed`: the name to confirm with.
fn run(operator: &mut Operator, label: &str, typed: Option<&str>) -> Verdict {
    operator.press("3g", "the resource selected", |screen| screen.contains("▸fresh"));
    operator.terminal.wait_for_stable_screen();
    if label.starts_with("connect") {
        // Until the copies are read, it looks like a split brain.
        operator.press("d", "the copies", |screen| screen.contains("no split brain: the copies are only disconnected"));
    }
    operator.choose("d", label);
    operator
        .terminal
        .wait("the preview", TIMEOUT, |screen| screen.contains("to confirm: ") || screen.contains("[ Run it ]"));
    let screen = operator.terminal.screen();
    let title = screen.split_once("┏ ").and_then(|(_, rest)| rest.split_once(" ━")).unwrap().0;
    if let Some(name) = typed {
        operator.type_name(name, name);
    } else {
        operator.confirm();
    }
    let verdict = operator.verdict(title, TIMEOUT * 3);
    if label.starts_with("connect") {
        operator.press("\x1b", "the copies", |screen| screen.contains("copies of fresh"));
    }
    operator.close_page();
    verdict
}

fn run_successfully(operator: &mut Operator, label: &str, typed: Option<&str>) {
    let verdict = run(operator, label, typed);
    assert!(verdict.first.contains(": done in"), "{}", verdict.page);
}

/// Compares the progress on the screen with that of the kernel, and the time left with the real one.
fn follow_the_resync(lab: &Lab, operator: &Operator) {
    let of_kernel = Regex::new(r"sync'ed: *([\d.]+)%").unwrap();
    let of_hatui = Regex::new(r"fresh: resync ([\d.]+) ?%, (\d+) s left").unwrap();
    let (began, mut points, mut estimates) = (Instant::now(), Vec::new(), Vec::new());
    while let Some(kernel) = of_kernel.captures(&shell(lab, SECOND, "sleep 1; cat /proc/drbd")) {
        assert!(began.elapsed() < TIMEOUT * 3, "the resync does not end");
        let screen = operator.terminal.screen();
        let Some(shown) = of_hatui.captures(&screen) else { continue };
        let [kernel, percent, left] = [&kernel[1], &shown[1], &shown[2]].map(|number| number.parse::<f64>().unwrap());
        if (33.0..67.0).contains(&kernel) {
            estimates.push((Instant::now(), left));
        }
        points.push((kernel - percent).abs());
    }
    let errors = estimates.iter().map(|(at, left)| (left / at.elapsed().as_secs_f64() - 1.0).abs() * 100.0);
    for (what, mut all, limit) in
        [("points from the kernel", points, 2.0), ("% off in the time left", errors.collect(), 20.0)]
    {
        all.sort_by(f64::total_cmp);
        eprintln!("       at most {:.1} {what} (n={})", all.last().unwrap(), all.len());
        // A busy node can delay single reports by seconds.
        assert!(all.len() >= 5 && all[all.len() * 8 / 10] <= limit, "{all:?}");
    }
}
