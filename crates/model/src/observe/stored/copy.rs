//! DRBD's metadata and its lines in the kernel's log → the last known state of a copy.

use hatui_parsers::drbd_log::drbd_line;

use super::seconds;
use crate::model::tools::outage::stored::StoredVolume;
use crate::model::{DiskState, DrbdRole, NodeName};
use crate::observe::copies::generations;
use crate::wire::Stamp;

/// The number of flags in a set of DRBD 8.4.
const FLAGS_OF_8: usize = 7;

/// The states of a connection in which this copy has all data and gets each write.
const REPLICATING: [&str; 5] = ["Connected", "SyncSource", "PausedSyncS", "VerifyS", "VerifyT"];

/// Whether a word in the answer of `drbdadm get-gi` is a set, and no part of a message.
pub(super) fn is_set(word: &str) -> bool {
    word.find(':') == Some(16) && word.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'A'..=b'F' | b':'))
}

/// A set of `drbdadm get-gi`. DRBD 9 has more flags of its own, and its later versions have two more.
pub(super) fn volume(set: &str, peer: Option<NodeName>) -> Option<StoredVolume> {
    let flags: Vec<bool> = set.split(':').skip(4).map(|flag| flag == "1").collect();
    let is_peer_outdated = match flags[..] {
        [.., outdated, _] if flags.len() == FLAGS_OF_8 => outdated,
        [_, _, _, _, _, _, _, _, outdated, _, _, _] | [_, _, _, _, _, _, _, outdated, _, _] => outdated,
        // In an unknown layout, the peer counts as possibly newer.
        _ if flags.len() > FLAGS_OF_8 => false,
        _ => return None,
    };
    let disk = match flags[..] {
        [true, true, ..] => DiskState::Consistent,
        [true, ..] => DiskState::Outdated,
        _ => DiskState::Inconsistent,
    };
    Some(StoredVolume { peer, generations: generations(set)?, disk, last_role: last_role(&flags), is_peer_outdated })
}

/// DRBD 9 sets its flag "primary" on each node that sees a Primary, so only "crashed primary" tells the node's own role.
fn last_role(flags: &[bool]) -> Option<DrbdRole> {
    let was_primary = match *flags {
        [_, _, primary, _, _, _, crashed] => primary || crashed,
        [_, _, _, crashed, ..] if [10, 12].contains(&flags.len()) => crashed,
        _ => return None,
    };
    Some(if was_primary { DrbdRole::Primary } else { DrbdRole::Secondary })
}

/// The last moment in the log of one boot at which a resource replicated. `names`: the resource and its device.
pub(super) fn replicated_until(log: &str, names: [&str; 2], boot_ended: Option<Stamp>) -> Option<Stamp> {
    log.lines().rev().find_map(|line| {
        let (head, message) = line.split_once(" kernel: ")?;
        let change = drbd_line(message).filter(|line| names.contains(&line.name))?.change("conn")?;
        if REPLICATING.contains(&change.to) {
            return boot_ended;
        }
        seconds(head.split('.').next()?).filter(|_| REPLICATING.contains(&change.from))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn flags_of_both_versions_are_read() {
        for (flags, expected) in [
            ("1:1:1:1:0:0:0", (DiskState::Consistent, Some(DrbdRole::Primary), false)),
            ("1:1:0:0:0:1:0", (DiskState::Consistent, Some(DrbdRole::Secondary), true)),
            ("1:0:0:0:0:0:1", (DiskState::Outdated, Some(DrbdRole::Primary), false)),
            ("0:0:0:0:0:0:0:1:0:1:0:1", (DiskState::Inconsistent, Some(DrbdRole::Secondary), false)),
            ("1:1:0:1:0:0:0:0:1:0:0:1", (DiskState::Consistent, Some(DrbdRole::Primary), true)),
            ("1:1:1:0:0:0:0:1:0:1:0:1", (DiskState::Consistent, Some(DrbdRole::Secondary), false)),
            ("1:1:1:1:1:1:1:1:1:1:1:1:1:1", (DiskState::Consistent, None, false)),
        ] {
            let read = volume(&format!("A:0:0:0:{flags}"), None).unwrap();
            assert_eq!((read.disk, read.last_role, read.is_peer_outdated), expected, "{flags}");
        }
        assert_eq!(volume("A:0:0:0:1:1", None), None);
    }

    #[test]
    fn crashed_nodes_of_a_real_drbd_9_have_their_true_role() {
        for (sets, role) in [
            (include_str!("../../../../../tests/it/outage/drbd9/crashed-primary.gi"), DrbdRole::Primary),
            (include_str!("../../../../../tests/it/outage/drbd9/crashed-secondary.gi"), DrbdRole::Secondary),
            (include_str!("../../../../../tests/it/outage/drbd9/stopped.gi"), DrbdRole::Secondary),
        ] {
            let roles: Vec<_> = sets.lines().map(|set| volume(set, None).unwrap().last_role.unwrap()).collect();
            assert_eq!(roles, [role.clone(), role]);
        }
    }

    #[test]
    fn healed_disconnection_is_not_the_end_of_replication() {
        let lost = "100.5 a kernel: drbd store: conn( Connected -> NetworkFailure )\n";
        for (later, until) in [
            ("drbd store/0 drbd0: conn( SyncTarget -> Connected )", 900),
            ("block drbd0: conn( SyncTarget -> Connected )", 900),
            ("drbd store b: conn( Connecting -> Connected )", 900),
            ("drbd store2/0 drbd1: conn( SyncTarget -> Connected )", 100),
            ("drbd store: conn( Unconnected -> WFConnection )", 100),
            ("drbd store: Preparing remote state change 3: 0->1 conn( Connected )", 100),
        ] {
            let log = format!("{lost}200.0 a kernel: {later}");
            let found = replicated_until(&log, ["store", "drbd0"], Some(Stamp::from_secs(900)));
            assert_eq!(found, Some(Stamp::from_secs(until)), "{later}");
        }
    }
}
