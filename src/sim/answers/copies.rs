//! Output of the program that reads the copies of a DRBD resource: its status, generations and use.

use core::fmt::Write as _;

use super::super::replication::{SimDiskState, SimDrbd};
use super::super::status::{Ix, SimRole};
use super::super::world::World;
use super::{ToolOutput, drbd};

/// The free space of every volume group, in KiB.
const FREE_KIB: u64 = 10_485_760;

/// The identifiers of a copy: its generation, the one that the peer had when it was lost, and two older ones.
fn identifiers(disk: &SimDrbd, end: usize) -> String {
    let (copy, peer, connected) = (&disk.copies[end], &disk.copies[1 - end], disk.connected());
    let number = |generation: u64| (generation + 1).wrapping_mul(0x9E37_79B9_7F4A_7C15) & !1;
    let mut past = copy.past_generations.iter().rev().map(|generation| number(*generation));
    let bitmap = if connected { None } else { past.next() };
    let numbers = [Some(number(copy.generation) | u64::from(copy.primary)), bitmap, past.next(), past.next()];
    let numbers = numbers.map(|number| format!("{:016X}", number.unwrap_or(0))).join(":");
    let flags = [
        copy.data != SimDiskState::Inconsistent,
        copy.data == SimDiskState::UpToDate,
        copy.primary,
        connected,
        false,
        if connected { peer.data == SimDiskState::Outdated } else { copy.saw_peer_outdated },
        copy.crashed,
    ];
    format!("{numbers}:{}", flags.map(|flag| if flag { "1" } else { "0" }).join(":"))
}

/// What uses a volume on the node: mount points and programs.
fn uses(world: &World, node: Ix, disk: &SimDrbd) -> Vec<(&'static str, String)> {
    let device = format!("/dev/drbd{}", disk.spec.minor);
    let runs = |id: &str| world.machines[node].lrm.get(id).is_some_and(|instance| instance.role != SimRole::Stopped);
    let mut uses = Vec::new();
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
        print(&format!("gi peer={} volume=0 set={}", 1 - end, identifiers(disk, end)));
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
    let lost = disk.lost.filter(|_| !disk.connected()).unwrap_or(world.now).secs();
    let written = if copy.primary { world.now.secs() } else { lost };
    let files =
        format!("{written} {} orders.log\n{} 5120 index.html", (1024 + copy.ahead) * 1024, lost - lost % 86_400);
    ToolOutput::text(format!("@hatui {nonce} files bytes={}\n{files}\n", files.len()), 1500)
}

/// The CIB and the metadata on the disks of a node, and the power of the others.
pub(super) fn stored(world: &World, node: Ix, nonce: &str) -> ToolOutput {
    let document = world.stored_cib(node).unwrap_or_default().to_string();
    let mut frames = vec![
        format!("cib bytes={}\n{document}", document.len()),
        format!("corosync qdevice=no two_node={}", if world.scenario.two_node { "yes" } else { "no" }),
    ];
    for (disk, end) in world.disks.iter().filter_map(|disk| Some((disk, disk.end(node)?))) {
        let name = &disk.spec.name;
        frames.push(format!("gi resource={name} volume=0 set={}", identifiers(disk, end)));
    }
    for other in (0..world.machines.len()).filter(|other| *other != node) {
        let code = if world.fence_broken.contains(&other) { 1 } else { 2 * u8::from(!world.machines[other].powered) };
        frames.extend(
            world.device_of(other).map(|device| format!("power node={} device={device} rc={code}", world.name(other))),
        );
    }
    frames.push("bye".to_owned());
    ToolOutput::text(frames.iter().fold(String::new(), |all, frame| format!("{all}@hatui {nonce} {frame}\n")), 300)
}
