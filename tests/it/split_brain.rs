//! Which copy to keep after a split brain: random histories of writes, cuts, crashes and reconnects on two small disks. And the
//! program that reads the copies on a node.

use std::collections::BTreeSet;
use std::process::Command;

use hatui_base::wire::{NodeKey, Stamp};
use hatui_model::model::reports::observation::{Identity, Observation, Observed};
use hatui_model::model::tools::drbd::generations::Generations;
use hatui_model::model::{Choice, Cluster, Contact, DrbdName, DrbdStatus, Feed, Loss, NodeName, Text, proposal};
use hatui_model::observe::read_copies;
use hatui_test_harness::{TempFolder, write_executable};
use proptest::prelude::*;

const NONCE: &str = "0123456789abcdef";
const NODES: [&str; 2] = ["ha-node-1", "ha-node-2"];
const BLOCKS: usize = 6;

/// How many of the last written blocks DRBD marks as changed after a Primary crashed (its activity log).
const ACTIVE: usize = 2;

/// A copy, as DRBD 8.4 keeps it. Writes are numbered from 1.
#[derive(Debug, Clone)]
#[expect(clippy::struct_excessive_bools, reason = "facts that do not depend on each other")]
struct Disk {
    up: bool,
    /// Its state, as DRBD names it.
    state: &'static str,
    primary: bool,
    /// The last write of each block.
    blocks: [u32; BLOCKS],
    /// Every write that the data contains, or contained before it was overwritten.
    contained: BTreeSet<u32>,
    /// The blocks that are marked as changed without the peer.
    marks: BTreeSet<usize>,
    /// Whether some of the marked blocks may be unchanged.
    marks_inexact: bool,
    recent: Vec<usize>,
    crashed: bool,
    generations: Generations,
    /// All generations that the data comes from.
    origin: BTreeSet<u64>,
}

#[derive(Debug, Clone, Copy)]
enum Event {
    Write(usize, usize),
    Cut,
    Repair,
    Crash(usize),
    Boot(usize),
    Promote(usize),
    Demote(usize),
    /// `drbdadm outdate`, as the resource agent can do it when it stops.
    Outdate(usize),
    /// The split brain is ended: this copy is kept.
    Keep(usize),
}

#[derive(Debug, Clone)]
struct World {
    disks: [Disk; 2],
    network: bool,
    connected: bool,
    split: bool,
    /// The last write, and the last generation.
    writes: u32,
    last: u64,
}

impl World {
    fn new() -> Self {
        let disk = Disk {
            up: true,
            state: "UpToDate",
            primary: false,
            blocks: [0; BLOCKS],
            contained: BTreeSet::from([0]),
            marks: BTreeSet::new(),
            marks_inexact: false,
            recent: Vec::new(),
            crashed: false,
            generations: Generations { current: 16, bitmap: 0, history: [0; 2] },
            origin: BTreeSet::from([16]),
        };
        Self { disks: [disk.clone(), disk], network: true, connected: true, split: false, writes: 0, last: 16 }
    }

    /// A Primary without its peer begins a new generation, also if it writes nothing.
    fn diverge(&mut self, at: usize) {
        let disk = &mut self.disks[at];
        if disk.primary && disk.generations.bitmap == 0 {
            self.last += 16;
            disk.generations.bitmap = disk.generations.current;
            disk.generations.current = self.last;
            disk.origin.insert(self.last);
        }
    }

    fn disconnect(&mut self) {
        if core::mem::take(&mut self.connected) {
            (0..2).for_each(|at| self.diverge(at));
        }
    }

    fn resync(&mut self, from: usize) {
        let source = &mut self.disks[from];
        let Generations { bitmap, history, .. } = source.generations;
        if bitmap != 0 {
            (source.generations.bitmap, source.generations.history) = (0, [bitmap, history[0]]);
        }
        source.marks.clear();
        (source.marks_inexact, source.state) = (false, "UpToDate");
        let data = source.clone();
        let target = &mut self.disks[1 - from];
        *target = Disk { primary: false, recent: Vec::new(), crashed: false, ..data };
        self.connected = true;
    }

    /// Both copies compare their generations, if they can.
    fn connect(&mut self) {
        if self.connected || self.split || !self.network || !self.disks.iter().all(|disk| disk.up) {
            return;
        }
        let [a, b] = &self.disks;
        let descends_from = |this: &Disk, other: &Disk| this.origin.contains(&other.generations.current);
        match (descends_from(a, b), descends_from(b, a)) {
            (true, true) => {
                assert_eq!(a.blocks, b.blocks, "the same generation, but not the same data");
                let from = usize::from(b.primary);
                self.resync(from);
            }
            (true, false) => self.resync(0),
            (false, true) => self.resync(1),
            (false, false) => self.split = true,
        }
    }

    fn apply(&mut self, event: Event) {
        match event {
            Event::Write(at, block) if self.disks[at].up && self.disks[at].primary => {
                self.writes += 1;
                let write = self.writes;
                let alone = !self.connected;
                for disk in if alone { &mut self.disks[at..=at] } else { &mut self.disks[..] } {
                    disk.blocks[block] = write;
                    disk.contained.insert(write);
                }
                let disk = &mut self.disks[at];
                disk.recent.retain(|other| *other != block);
                disk.recent.push(block);
                if alone {
                    disk.marks.insert(block);
                }
            }
            Event::Cut => {
                self.network = false;
                self.disconnect();
            }
            Event::Repair => self.network = true,
            Event::Crash(at) if self.disks[at].up => {
                let disk = &mut self.disks[at];
                (disk.up, disk.crashed) = (false, disk.primary);
                disk.primary = false;
                self.disconnect();
            }
            Event::Boot(at) if !self.disks[at].up => {
                let disk = &mut self.disks[at];
                (disk.up, disk.state) = (true, "Consistent");
                if core::mem::take(&mut disk.crashed) {
                    let active: Vec<usize> = disk.recent.iter().rev().take(ACTIVE).copied().collect();
                    disk.marks_inexact |= active.iter().any(|block| !disk.marks.contains(block));
                    disk.marks.extend(active);
                }
            }
            Event::Promote(at) if self.disks[at].up && !(self.connected && self.disks[1 - at].primary) => {
                (self.disks[at].primary, self.disks[at].state) = (true, "UpToDate");
                if !self.connected {
                    self.diverge(at);
                }
            }
            Event::Demote(at) => self.disks[at].primary = false,
            Event::Outdate(at) if !self.connected && !self.disks[at].primary => self.disks[at].state = "Outdated",
            Event::Keep(at) if self.split && self.network && self.disks.iter().all(|disk| disk.up) => {
                self.split = false;
                self.resync(at);
            }
            _ => {}
        }
        self.connect();
    }

    /// Whether an acknowledged write is lost if this copy is replaced by the other one.
    fn is_lost(&self, discard: usize) -> bool {
        self.disks[discard].blocks.iter().any(|write| !self.disks[1 - discard].contained.contains(write))
    }

    /// What the program that reads the copies prints on a node.
    fn output(&self, at: usize) -> String {
        let disk = &self.disks[at];
        let (role, state, changed) =
            (if disk.primary { "Primary" } else { "Secondary" }, disk.state, 4 * disk.marks.len());
        let events = format!(
            "exists resource name:store role:{role}\nexists connection name:store peer-node-id:0 connection:StandAlone\n\
             exists device name:store volume:0 minor:0 disk:{state}\n\
             exists peer-device name:store peer-node-id:0 volume:0 replication:Off out-of-sync:{changed}"
        );
        let Generations { current, bitmap, history: [younger, older] } = disk.generations;
        format!(
            "@hatui {NONCE} events rc=0 bytes={}\n{events}\n\
             @hatui {NONCE} gi peer=0 volume=0 set={current:X}:{bitmap:X}:{younger:X}:{older:X}\n",
            events.len()
        )
    }

    /// The choice that discards a copy, as hatui derives it from that output.
    fn choice(&self, discard: usize) -> Choice {
        self.choice_read_at(self, discard)
    }

    /// The choice that discards a copy, if the copies were read in the state `earlier`.
    fn choice_read_at(&self, earlier: &Self, discard: usize) -> Choice {
        let cluster = self.cluster(earlier);
        cluster.choices(&cluster.state().replicas[0]).swap_remove(1 - discard)
    }

    fn cluster(&self, earlier: &Self) -> Cluster {
        let (store, at) = (DrbdName::new("store"), Stamp::from_secs(1));
        let mut cluster = Cluster::new(NODES.map(NodeKey::new), at);
        for (index, node) in NODES.into_iter().enumerate() {
            let [now, report] =
                [self, earlier].map(|world| read_copies(NONCE, world.output(index).as_bytes(), &store, at).unwrap());
            let identity = Identity { host: Text::new(node), name: Some(NodeName::new(node)), uid: Some(0) };
            let status = DrbdStatus { resources: [(store.clone(), now.status)].into(), values: Vec::new() };
            for observed in [
                Observed::Contact(Contact::Connected),
                Observed::Hello(Feed::Drbd, identity),
                Observed::Drbd(status.into()),
                Observed::Copies(store.clone(), report.into()),
            ] {
                cluster.observe(&Observation { node: NodeKey::new(node), at, seen: observed });
            }
        }
        cluster.refresh(at);
        cluster
    }

    /// Checks the choices of a split brain.
    fn check(&self) {
        let choices = [self.choice(0), self.choice(1)];
        let lost = [self.is_lost(0), self.is_lost(1)];
        for (at, choice) in choices.iter().enumerate() {
            let is_safe = choice.loss == Loss::Nothing;
            assert!(!(is_safe && lost[at]), "{choice:?} loses an acknowledged write: {self:#?}");
            if self.disks[1 - at].state == "Outdated" {
                assert_eq!(choice.loss, Loss::NoCopy(0));
                continue;
            }
            // After a crash, DRBD marks blocks that may be equal: then nothing is promised.
            assert!(is_safe || lost[at] || self.disks[at].marks_inexact, "{choice:?} loses nothing: {self:#?}");
            assert!(is_safe || matches!(choice.loss, Loss::Changes(1..)), "{choice:?}: the loss is not listed");
        }
        let proposed = proposal(&choices).map(|choice| &choice.discard);
        if self.disks.iter().all(|disk| !disk.marks_inexact && disk.state != "Outdated") {
            let only = match lost {
                [false, true] => Some(&choices[0].discard),
                [true, false] => Some(&choices[1].discard),
                _ => None,
            };
            assert_eq!(proposed, only, "{self:#?}");
        }
    }
}

fn event() -> impl Strategy<Value = Event> {
    let at = || 0..2_usize;
    prop_oneof![
        6 => (at(), 0..BLOCKS).prop_map(|(at, block)| Event::Write(at, block)),
        3 => Just(Event::Cut),
        3 => Just(Event::Repair),
        1 => at().prop_map(Event::Crash),
        3 => at().prop_map(Event::Boot),
        4 => at().prop_map(Event::Promote),
        2 => at().prop_map(Event::Demote),
        1 => at().prop_map(Event::Outdate),
        1 => at().prop_map(Event::Keep),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(hatui_test_harness::case_count(50, 300)))]

    #[test]
    fn the_only_choice_that_loses_no_acknowledged_write_is_proposed(history in prop::collection::vec(event(), 20..80)) {
        let mut world = World::new();
        for event in history {
            world.apply(event);
            if world.split {
                world.check();
            }
        }
    }
}

/// Both nodes were Primary without a connection, and wrote this many blocks.
fn split(writes: [usize; 2]) -> World {
    let mut world = World::new();
    world.apply(Event::Promote(0));
    world.apply(Event::Write(0, 5));
    world.apply(Event::Cut);
    world.apply(Event::Promote(1));
    for (at, count) in writes.into_iter().enumerate() {
        (0..count).for_each(|block| world.apply(Event::Write(at, block)));
    }
    world.apply(Event::Repair);
    assert!(world.split, "{world:#?}");
    world.check();
    world
}

#[test]
fn the_finding_follows_the_generation_identifiers() {
    let is_found =
        |world: &World| world.cluster(world).findings().iter().any(|finding| finding.title.contains("split brain"));
    let mut disconnected = World::new();
    for event in [Event::Promote(0), Event::Cut, Event::Write(0, 1)] {
        disconnected.apply(event);
    }
    assert!(is_found(&split([1, 1])) && !is_found(&disconnected));
}

#[test]
fn a_write_after_the_copies_were_read_counts() {
    let mut world = World::new();
    for event in [Event::Promote(0), Event::Cut, Event::Write(0, 1)] {
        world.apply(event);
    }
    let earlier = world.clone();
    assert_eq!(earlier.choice(1).loss, Loss::Nothing);
    world.apply(Event::Promote(1));
    world.apply(Event::Write(1, 2));
    assert_eq!(world.choice_read_at(&earlier, 1).loss, Loss::Changes(4));
}

#[test]
fn proposal_keeps_only_changed_copy() {
    let proposed = |writes| {
        let world = split(writes);
        proposal(&[world.choice(0), world.choice(1)]).map(|choice| choice.keep.to_string())
    };
    assert_eq!(proposed([3, 0]).as_deref(), Some("ha-node-1"));
    assert_eq!(proposed([0, 1]).as_deref(), Some("ha-node-2"));
    assert_eq!(proposed([2, 1]), None);
    assert_eq!(proposed([0, 0]), None, "no copy has changes: both can be kept");
    assert_eq!(split([2, 1]).choice(0).loses(), "loses 8 KiB changed on ha-node-1");
}

/// What the tools print on a node after a split brain, DRBD 9. The configuration contains a secret.
const TOOLS: &[(&str, &str)] = &[
    (
        "drbdsetup",
        "case $1 in
events2)
  echo 'exists resource name:store role:Primary suspended:no'
  echo 'exists connection name:store peer-node-id:1 conn-name:ha-node-2 connection:StandAlone role:Unknown'
  echo 'exists device name:store volume:0 minor:99 backing_dev:/dev/vg0/store disk:UpToDate client:no quorum:yes'
  echo 'exists peer-device name:store peer-node-id:1 conn-name:ha-node-2 volume:0 replication:Off out-of-sync:8220'
  echo 'exists -' ;;
show) printf 'resource store {\\n net {\\n  after-sb-1pri   \\tdiscard-secondary;\\n  shared-secret \"hunter2\";\\n' ;;
get-gi) [ \"$*\" = 'get-gi store 1 0' ] && echo 852785405B458BE3:A2A5880687BED837:0000000000000000:0000000000000000:1:1 ;;
esac",
    ),
    ("drbdadm", "echo /dev/vg0/store"),
    ("lvs", "echo '  vg0/store/4194304.00/10485760.00/'"),
];

#[test]
fn the_program_reads_the_copies_and_prints_no_secrets() {
    if !hatui_test_harness::require_linux() {
        return;
    }
    let folder = TempFolder::new("copies");
    for (tool, script) in TOOLS {
        let path = folder.join(tool);
        write_executable(&path, format!("#!/bin/sh\n{script}\n"));
    }
    let path = format!("{}:{}", folder.display(), std::env::var("PATH").unwrap());
    let program = concat!(
        include_str!("../../crates/model/src/observe/prelude.sh"),
        include_str!("../../crates/model/src/observe/copies.sh")
    );
    let output = Command::new("sh")
        .args(["-c", program, "hatui-copies", NONCE, "-", "store"])
        .env("PATH", path)
        .output()
        .unwrap();
    let text = String::from_utf8(output.stdout).unwrap();
    assert!(output.status.success() && !text.contains("hunter2"), "{text}");
    let report = read_copies(NONCE, text.as_bytes(), &DrbdName::new("store"), Stamp::from_secs(1)).unwrap();
    let side = report.side(&NodeName::new("ha-node-2"), 0);
    assert_eq!((side.changed_kib, side.generations.map(|set| set.bitmap)), (Some(8220), Some(0xA2A5_8806_87BE_D837)));
    let policies = report.after_split.unwrap().map(|policy| policy.map(|policy| policy.to_string()));
    assert_eq!(policies, [None, Some("discard-secondary".to_owned()), None]);
    assert_eq!(report.uses[&0].lvm.as_ref().map(|lvm| lvm.free_kib), Some(10_485_760));
}
