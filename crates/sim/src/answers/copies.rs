//! Output of the program that reads the copies of a DRBD resource: its status, generations and use.

use core::fmt::Write as _;

use super::super::drbd::replication::{NO_DATA, SimDiskState, SimDrbd};
use super::super::pacemaker::status::{Ix, SimRole};
use super::super::world::World;
use super::{ToolOutput, drbd};

/// The free space of every volume group, in KiB.
const FREE_KIB: u64 = 10_485_760;

/// The number that DRBD shows for a generation.
const fn uuid(generation: u64) -> u64 {
    if generation == NO_DATA { 4 } else { (generation + 1).wrapping_mul(0x9E37_79B9_7F4A_7C15) & !1 }
}

/// `drbdadm get-gi`: the generation of a copy, the one that the peer had when it was lost, two older ones, and flags.
pub(super) fn identifiers(disk: &SimDrbd, end: usize, peer: usize) -> String {
    let copy = &disk.copies[end];
    let known = &copy.peers[peer];
    let mut past = copy
        .past_generations
        .iter()
        .rev()
        .copied()
        .filter(|old| copy.peers.iter().all(|peer| peer.bitmap != Some(*old)));
    // The metadata keeps the role of a Primary that crashed, until the disk is attached again.
    let died_as_primary = !copy.up && copy.crashed && copy.was_written_to;
    let is_primary = copy.primary || died_as_primary;
    let is_connected = if copy.up { disk.sees(end, peer) } else { known.was_connected };
    let mut text = format!("{:016X}", uuid(copy.generation) | u64::from(is_primary));
    for generation in [known.bitmap, past.next(), past.next()] {
        let _ = write!(text, ":{:016X}", generation.map_or(0, uuid));
    }
    let mut flags = vec![copy.data >= SimDiskState::Outdated, copy.data >= SimDiskState::Consistent];
    if disk.has_metadata_of_9() {
        let is_log_clean = !copy.up && copy.is_blank();
        flags.extend([copy.was_written_to, copy.primary || copy.crashed, is_log_clean, false, copy.lost_quorum]);
        let has_met = !copy.is_blank();
        flags.extend([is_connected, known.is_outdated, has_met && disk.has_handlers(), false, has_met]);
    } else {
        flags.extend([is_primary, is_connected, false, known.is_outdated, copy.crashed && !died_as_primary]);
    }
    text.extend(flags.into_iter().map(|flag| if flag { ":1" } else { ":0" }));
    text
}

/// What uses a volume on the node: mount points and programs.
pub(super) fn uses(world: &World, node: Ix, disk: &SimDrbd) -> Vec<(&'static str, String)> {
    let device = format!("/dev/drbd{}", disk.spec.minor);
    let runs = |id: &str| world.machines[node].lrm.get(id).is_some_and(|instance| instance.role != SimRole::Stopped);
    let mut uses = Vec::new();
    if disk.end(node).is_some_and(|end| disk.copies[end].is_mounted_by_hand) {
        uses.push(("mount", "/mnt".to_owned()));
    }
    for top in world.scenario.configuration.resources() {
        let mount = top.members().find(|member| member.pair("device") == Some(device.as_str()) && runs(member.id()));
        let Some(mount) = mount else { continue };
        uses.push(("mount", mount.pair("directory").unwrap_or("/mnt").to_owned()));
        let services = top.members().filter(|member| member.get("class") == Some("systemd"));
        let programs = services.filter(|member| runs(member.id())).filter_map(|member| member.get("type"));
        uses.extend(programs.map(|program| ("program", program.to_owned())));
    }
    uses
}

/// The lines of `/proc/self/mountinfo` about DRBD devices, and the programs that use those mounts.
pub(super) fn openers(world: &World, node: Ix) -> ToolOutput {
    let (mut mounts, mut programs) = (String::new(), String::new());
    for disk in &world.disks {
        let (minor, mut directory) = (disk.spec.minor, String::new());
        for (kind, user) in uses(world, node, disk) {
            if kind == "mount" {
                let _ =
                    writeln!(mounts, "219 26 147:{minor} / {user} rw,relatime shared:90 - ext4 /dev/drbd{minor} rw");
                directory = user;
            } else {
                let _ = writeln!(programs, "1200\t{user}\t{user}.service\t\t{directory}");
            }
        }
        if disk.end(node).is_some_and(|end| disk.copies[end].is_busy) {
            let _ = writeln!(programs, "4711\ttar\tsession-3.scope\t\t{directory}");
        }
    }
    ToolOutput::text(format!("{mounts}programs:\n{programs}complete\n"), 8)
}

/// The copies of a resource on a node.
pub(super) fn copies(world: &World, node: Ix, nonce: &str, name: &str) -> ToolOutput {
    let mut out = format!("@hatui {nonce} hello v=1\n");
    let mut print = |line: &str| {
        let _ = writeln!(out, "@hatui {nonce} {line}");
    };
    let events = drbd::dump(&drbd::objects(world, node));
    let events = events.trim_end();
    print(&format!("events rc=0 bytes={}\n{events}", events.len()));
    let disk = world.disks.iter().find(|disk| disk.spec.name == name);
    if let Some((disk, end)) = disk.and_then(|disk| Some((disk, disk.end_up(node)?))) {
        let (copy, spec) = (&disk.copies[end], &disk.spec);
        let head = format!("resource {name} {{\n");
        print(&format!("policies bytes={}\n{head}", head.len()));
        for peer in disk.others(end) {
            print(&format!("gi peer={peer} volume=0 set={}", identifiers(disk, end, peer)));
        }
        if let Some(volume) = spec.backing.strip_prefix("/dev/") {
            print(&format!("lvm volume=0 is={volume}/{}.00/{FREE_KIB}.00/", spec.size_kib));
        }
        for (kind, user) in uses(world, node, disk) {
            print(&format!("{kind} volume=0 of={user}"));
        }
        print(&format!("writes volume=0 sectors={}", if copy.primary { spec.writes_kib * 2 } else { 0 }));
    }
    print("bye");
    ToolOutput::text(out, 1100)
}

/// The newest files on a logical volume: one that both copies have, and a log with what this one changed.
pub(super) fn files(world: &World, node: Ix, nonce: &str, volume: &str) -> ToolOutput {
    let disk = world.disks.iter().find(|disk| disk.spec.backing.strip_prefix("/dev/") == Some(volume));
    let Some((disk, copy)) = disk.and_then(|disk| Some((disk, &disk.copies[disk.end(node)?]))) else {
        return ToolOutput::error(format!("  Snapshot origin LV {volume} not found.\n"), 5, 100);
    };
    let lost = disk.lost.filter(|_| disk.pairs().any(|[a, b]| !disk.connected(a, b))).unwrap_or(world.now).secs();
    let written = if copy.primary { world.now.secs() } else { lost };
    let ahead = copy.peers.iter().map(|peer| peer.ahead).max().unwrap_or(0);
    let files = format!("{written} {} orders.log\n{} 5120 index.html", (1024 + ahead) * 1024, lost - lost % 86_400);
    ToolOutput::text(format!("@hatui {nonce} files bytes={}\n{files}\n", files.len()), 1500)
}
