//! A new DRBD resource beside that of Pacemaker, by keys: initial sync, verify, a detached disk, resize.

use std::time::{Duration, Instant};

use regex::Regex;

use super::{shell, user};
use hatui_test_harness::lab::Lab;
use hatui_test_harness::operator::{Operator, Verdict};

const FIRST: &str = "ha-node-1";
const SECOND: &str = "ha-node-2";
const SOON: Duration = Duration::from_mins(2);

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
    let mut hand = user(lab);
    let _resource = NewResource::up(lab);
    hand.terminal.wait_for("no initial sync yet", 60);
    done(&mut hand, "first-sync fresh on ha-node-1", Some(SECOND));
    done(&mut hand, "pause-sync fresh on ha-node-2", None);
    hand.terminal.wait_for("paused by hand on ha-node-2", 30);
    done(&mut hand, "resume-sync fresh on ha-node-2", None);
    follow_the_resync(lab, &hand);

    for node in lab.nodes {
        shell(lab, node, "drbdadm disk-options --resync-rate=60M fresh");
    }
    let behind_its_back = "dd if=/dev/urandom of=/dev/lab/fresh bs=4k count=1 seek=1000 oflag=direct";
    shell(lab, SECOND, behind_its_back);
    let verdict = run(&mut hand, "verify fresh on ha-node-1", None);
    assert!(verdict.contains("4 KiB differ between the copies"), "{}", verdict.page);
    hand.terminal.wait_for("4 KiB differ between UpToDate copies", 30);
    // The fix of that finding.
    shell(lab, FIRST, "drbdadm primary fresh");
    done(&mut hand, "disconnect fresh on ha-node-2", Some(SECOND));
    done(&mut hand, "connect fresh", None);
    hand.terminal.wait("equal copies", SOON, is_equal);
    let block = "dd if=/dev/lab/fresh bs=4k count=1 skip=1000 iflag=direct | sha256sum";
    assert_eq!(shell(lab, FIRST, block), shell(lab, SECOND, block));

    shell(lab, SECOND, "drbdadm detach fresh");
    hand.terminal.wait_for("copy on ha-node-2 Diskless", 30);
    done(&mut hand, "attach fresh on ha-node-2", None);
    hand.terminal.wait("equal copies", SOON, is_equal);

    for node in lab.nodes {
        shell(lab, node, "lvextend -L +8M lab/fresh");
    }
    done(&mut hand, "resize fresh", None);
    hand.terminal.wait_for("fresh  508 MiB", 30);
}

/// Whether the screen shows no difference between the copies.
pub(super) fn is_equal(screen: &str) -> bool {
    screen.matches("2 of 2 copies UpToDate").count() == 2 && !is_apart(screen)
}

/// Whether the header shows since when the copies differ.
pub(super) fn is_apart(screen: &str) -> bool {
    screen.lines().nth(1).is_some_and(|line| line.contains("fresh: "))
}

/// Chooses a command of DRBD in the menu of the resource, and confirms it. `typed`: the name to confirm with.
fn run(hand: &mut Operator, offer: &str, typed: Option<&str>) -> Verdict {
    hand.press("3g", "the resource selected", |screen| screen.contains("▸fresh"));
    hand.terminal.moment();
    if offer.starts_with("connect") {
        // Until the copies are read, it looks like a split brain.
        hand.press("d", "the copies", |screen| screen.contains("no split brain: the copies are only disconnected"));
    }
    hand.choose("d", offer);
    if let Some(name) = typed {
        hand.type_name(name, name);
    } else {
        hand.ready("fresh");
        hand.confirm();
    }
    let screen = hand.terminal.screen();
    let title = screen.split_once("┏ ").and_then(|(_, rest)| rest.split_once(" ━")).unwrap().0;
    let verdict = hand.verdict(title, SOON * 3);
    if offer.starts_with("connect") {
        hand.press("\x1b", "the copies", |screen| screen.contains("copies of fresh"));
    }
    hand.leave();
    verdict
}

fn done(hand: &mut Operator, offer: &str, typed: Option<&str>) {
    let verdict = run(hand, offer, typed);
    assert!(verdict.first.contains(": done in"), "{}", verdict.page);
}

/// Compares the progress on the screen with that of the kernel, and the time left with the real one.
fn follow_the_resync(lab: &Lab, hand: &Operator) {
    let of_kernel = Regex::new(r"sync'ed: *([\d.]+)%").unwrap();
    let of_hatui = Regex::new(r"fresh: resync ([\d.]+) ?%, (\d+) s left").unwrap();
    let (began, mut points, mut promised) = (Instant::now(), Vec::new(), Vec::new());
    while let Some(kernel) = of_kernel.captures(&shell(lab, SECOND, "sleep 1; cat /proc/drbd")) {
        assert!(began.elapsed() < SOON * 3, "the resync does not end");
        let screen = hand.terminal.screen();
        let Some(shown) = of_hatui.captures(&screen) else { continue };
        let [kernel, percent, left] = [&kernel[1], &shown[1], &shown[2]].map(|number| number.parse::<f64>().unwrap());
        if (33.0..67.0).contains(&kernel) {
            promised.push((Instant::now(), left));
        }
        points.push((kernel - percent).abs());
    }
    let errors = promised.iter().map(|(at, left)| (left / at.elapsed().as_secs_f64() - 1.0).abs() * 100.0);
    for (what, mut all, limit) in
        [("points from the kernel", points, 2.0), ("% off in the time left", errors.collect(), 20.0)]
    {
        all.sort_by(f64::total_cmp);
        eprintln!("       at most {:.1} {what} (n={})", all.last().unwrap(), all.len());
        // A busy node can delay single reports by seconds.
        assert!(all.len() >= 5 && all[all.len() * 8 / 10] <= limit, "{all:?}");
    }
}
