//! Output of the program that reads what a node has on its disks.

use super::super::drbd::quorum::{QuorumOptions, QuorumSize};
use super::super::pacemaker::status::Ix;
use super::super::world::World;
use super::copies::identifiers;
use super::drbd::yes;
use super::{ToolOutput, drbd_config};

fn with_payload(head: &str, payload: &str) -> String {
    format!("{head} bytes={}\n{payload}", payload.len())
}

/// The CIB and the metadata on the disks of a node.
pub(super) fn stored(world: &World, node: Ix, nonce: &str) -> ToolOutput {
    let scenario = &world.scenario;
    let mut frames = Vec::new();
    if let Some(cib) = world.stored_cib(node) {
        frames.push(with_payload(&format!("cib written={}", world.held_cib(node).change.at.secs()), &cib.to_string()));
    }
    let qdevice = if scenario.qdevice { ",corosync-qdevice" } else { "" };
    let units =
        if world.starts_at_boot(node) { format!(" at_boot=corosync{qdevice},pacemaker") } else { String::new() };
    let head = format!("corosync{units}");
    frames.push(with_payload(&head, &super::equipment::corosync_conf(world, node)));
    frames.push(with_payload("drbd", &drbd_config::policies(world, node)));
    for (index, disk) in world.disks.iter().enumerate() {
        if let Some(end) = disk.end(node) {
            frames.extend(copy_frames(world, index, end));
        }
    }
    frames.push("bye".to_owned());
    let out: String = frames.iter().flat_map(|frame| ["@hatui ", nonce, " ", frame, "\n"]).collect();
    ToolOutput::text(out, 300)
}

fn copy_frames(world: &World, index: usize, end: usize) -> Vec<String> {
    let disk = &world.disks[index];
    let name = &disk.spec.name;
    let own = &disk.spec.nodes[end];
    let mut frames = vec![with_payload(&format!("layout resource={name} own={own} disk=yes"), &drbd_config::xml(disk))];
    let sets: Vec<_> = disk.others(end).map(|peer| identifiers(disk, end, peer)).collect();
    frames.push(with_payload(&format!("gi resource={name} volume=0"), &sets.join("\n")));
    for (peer, set) in disk.others(end).zip(&sets).filter(|_| disk.has_metadata_of_9()) {
        frames.push(with_payload(&format!("gi resource={name} volume=0 peer={}", disk.spec.nodes[peer]), set));
    }
    if disk.spec.quorum != QuorumSize::Off {
        let suspended = yes(disk.copies[end].quorum_in_file == QuorumOptions::SwitchedOff);
        frames.push(with_payload(&format!("file resource={name} suspended={suspended}"), &disk.spec.file()));
    }
    if world.is_mounted(index, end) {
        frames.push(format!("mounted resource={name}"));
    }
    frames
}
