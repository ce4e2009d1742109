//! What a node has on its disks: the program that reads it there, and its output → the model's types.

use core::time::Duration;

use hatui_parsers::cib::{Entry, configuration};
use hatui_parsers::frame::{Bounds, Frame, Item, Nonce, WatchFrames};
use hatui_parsers::skeleton::parse_bool;

use super::copies::generations;
use super::fence_setup::fence_setup;
use super::policies::policies;
use super::read_revision;
use super::sources::root_program;
use crate::model::stored::{
    FORCED_MARK, HandlerConstraint, ManagedDrbd, PROVISIONING_STOP_ID, PeerSigns, PowerReport, STOP_MARK, STOP_OPTION,
    StopMarks, StoredCib, StoredState, StoredVolume,
};
use crate::model::{DiskState, DrbdName, NodeName, ResourceId, Text};
use crate::wire::{Argv, Stamp};

/// The timeout of the program.
pub(crate) const LIMIT: Duration = Duration::from_secs(90);

/// The number of flags in a set of DRBD 8.4.
const FLAGS_OF_8: usize = 7;

pub(crate) fn argv(nonce: &str, sudo: bool, with_peers: bool) -> Argv {
    root_program("hatui-stored", include_str!("stored.sh"), sudo).arg(nonce).args(with_peers.then_some("peers"))
}

pub(crate) fn read(nonce: &str, output: &[u8], with_peers: bool) -> Result<StoredState, Text> {
    let mut frames = WatchFrames::new(&Nonce::new(nonce).map_err(|_| "not started")?, Bounds::default());
    frames.push(output);
    let (mut state, mut peers) = (StoredState::default(), PeerSigns::default());
    let mut options = std::collections::BTreeMap::new();
    while let Some(item) = frames.next() {
        let frame = match item {
            Item::Frame(frame) => frame,
            Item::Raw(_) => continue,
            Item::Error(error) => return Err(Text::from(format!("unreadable report: {error}"))),
        };
        let text = |key: &str| frame.text(key).unwrap_or_default();
        let (payload, resource) = (frame.payload.as_deref().unwrap_or_default(), DrbdName::new(text("resource")));
        match frame.kind.as_str() {
            "cib" => state.cib = Some(cib(payload).ok_or("its CIB is unreadable")?),
            "corosync" => {
                (state.has_qdevice, state.is_two_node) = (text("qdevice") == "yes", text("two_node") == "yes");
            }
            "drbd" => options = policies(payload),
            "gi" => {
                let (number, volume) =
                    text("volume").parse().ok().zip(volume(text("set"))).ok_or("unreadable DRBD metadata")?;
                let quorum = options.get(&resource).and_then(|options| options.quorum.as_deref());
                let copy = state.copies.entry(resource).or_default();
                copy.needs_quorum = quorum.is_some_and(|quorum| !["off", "1"].contains(&quorum));
                copy.volumes.entry(number).or_default().push(volume);
            }
            "unread" => drop(state.unread.insert(resource, Text::from_bytes(payload))),
            "replicated" => {
                if let Some(copy) = state.copies.get_mut(&resource) {
                    copy.replicated_until = text("until").parse::<u32>().ok().map(|at| Stamp::from_secs(at.into()));
                }
            }
            "answers" => peers.answering.push(Text::new(text("address"))),
            "power" => peers.power.push(power(&frame)),
            "bye" => return Ok(StoredState { peers: with_peers.then_some(peers), ..state }),
            _ => {}
        }
    }
    Err(Text::new("the report is incomplete"))
}

/// A fence agent exits with 0 for on, and with 2 for off.
fn power(frame: &Frame) -> PowerReport {
    PowerReport {
        node: NodeName::new(frame.text("node").unwrap_or_default()),
        device: ResourceId::new(frame.text("device").unwrap_or_default()),
        is_on: frame.number("rc").filter(|code| [0, 2].contains(code)).map(|code| code == 0),
    }
}

/// A set of `drbdadm get-gi`. DRBD 9 has more flags of its own, and its later versions have two more.
fn volume(set: &str) -> Option<StoredVolume> {
    let flags: Vec<bool> = set.split(':').skip(4).map(|flag| flag == "1").collect();
    let (crashed, is_peer_outdated) = match flags[..] {
        [.., outdated, crashed] if flags.len() == FLAGS_OF_8 => (crashed, outdated),
        [_, _, _, crashed, _, _, _, _, outdated, _, _, _] | [_, _, _, crashed, _, _, _, outdated, _, _] => {
            (crashed, outdated)
        }
        // In an unknown layout, the peer counts as possibly newer.
        [_, _, _, crashed, _, _, _, _, ..] => (crashed, false),
        _ => return None,
    };
    let disk = match flags[..] {
        [true, true, ..] => DiskState::Consistent,
        [true, ..] => DiskState::Outdated,
        _ => DiskState::Inconsistent,
    };
    Some(StoredVolume {
        generations: generations(set)?,
        disk,
        was_primary: crashed || *flags.get(2)?,
        is_peer_outdated,
    })
}

fn cib(document: &[u8]) -> Option<StoredCib> {
    let root = configuration(document).ok()?;
    let members = root.all("node").into_iter().filter(|node| node.get("type") != "remote");
    Some(StoredCib {
        version: read_revision(document)?,
        members: members.map(|node| NodeName::new(node.get("uname"))).filter(|name| !name.is_empty()).collect(),
        stops_all: root.option("stop-all-resources").and_then(parse_bool) == Some(true),
        has_stop_mark: root.option(STOP_MARK).is_some(),
        has_fencing: fence_setup(&root).is_enabled,
        drbd: root.all("primitive").into_iter().filter_map(|primitive| managed_drbd(&root, primitive)).collect(),
    })
}

pub(crate) fn stop_marks(root: &Entry<'_>) -> StopMarks {
    StopMarks {
        stops_all: root.option(STOP_OPTION).and_then(parse_bool) == Some(true),
        is_marked: root.option(STOP_MARK).is_some(),
        has_provisioning_stop: root.find(PROVISIONING_STOP_ID).is_some(),
    }
}

fn managed_drbd(root: &Entry<'_>, primitive: &Entry<'_>) -> Option<(DrbdName, ManagedDrbd)> {
    let name = primitive.value("drbd_resource")?;
    let clone = root.around(primitive.get("id")).get(1)?.get("id");
    let id = format!("drbd-fence-by-handler-{name}-{clone}");
    let handler_constraint = root.find(&id).map(|constraint| HandlerConstraint {
        role: Text::new(constraint.all("rule").first().map_or("Master", |rule| rule.get("role"))),
        is_forced: constraint.all("rule").iter().any(|rule| rule.get("id").ends_with(FORCED_MARK)),
        allowed: constraint.all("expression").iter().map(|test| NodeName::new(test.get("value"))).collect(),
    });
    Some((DrbdName::new(name), ManagedDrbd { clone: ResourceId::new(clone), handler_constraint }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn flags_of_both_versions_are_read() {
        for (flags, expected) in [
            ("1:1:1:1:0:0:0", (DiskState::Consistent, true, false)),
            ("1:1:0:0:0:1:0", (DiskState::Consistent, false, true)),
            ("1:0:0:0:0:0:1", (DiskState::Outdated, true, false)),
            ("0:0:0:0:0:0:0:1:0:1:0:1", (DiskState::Inconsistent, false, false)),
            ("1:1:0:1:0:0:0:0:1:0:0:1", (DiskState::Consistent, true, true)),
        ] {
            let read = volume(&format!("A:0:0:0:{flags}")).unwrap();
            assert_eq!((read.disk, read.was_primary, read.is_peer_outdated), expected, "{flags}");
        }
        assert_eq!(volume("A:0:0:0:1:1"), None);
    }
}
