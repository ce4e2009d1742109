//! What keeps the DRBD devices of a node open: the program that reads it there, and its output → the model's types.

use std::collections::BTreeMap;

use super::node_program;
use crate::model::drbd::openers::{Opener, OpenerKind};
use crate::model::{DrbdName, Text, View};
use crate::wire::Argv;

/// Begins the device number of each DRBD device.
const MAJOR: &str = "147:";

pub(crate) fn argv() -> Argv {
    node_program("hatui-openers", include_str!("openers.sh"))
}

/// The openers in the output of a node. Its view has the resource of each minor number.
pub(crate) fn read(output: &[u8], view: &View) -> Vec<Opener> {
    let resources = view.drbd.iter().flat_map(|status| &status.value.resources);
    let minors =
        resources.flat_map(|(name, own)| own.volumes.values().filter_map(move |volume| Some((volume.minor?, name))));
    let minors = minors.collect();
    String::from_utf8_lossy(output).lines().filter_map(|line| opener(line, &minors)).collect()
}

fn opener(line: &str, minors: &BTreeMap<u32, &DrbdName>) -> Option<Opener> {
    if let Some(path) = line.strip_prefix("/sys/block/drbd") {
        let minor = path.split_once('/')?.0.parse().ok()?;
        let resource = (*minors.get(&minor)?).clone();
        return Some(Opener {
            resource,
            minor,
            kind: OpenerKind::MappedDevice,
            place: Text::new(path.split_once(':')?.1),
        });
    }

    let (mount, file_system) = line.split_once(" - ")?;
    let [_, _, device, "/", directory, ..] = mount.split(' ').collect::<Vec<_>>()[..] else { return None };
    // Btrfs has device numbers of its own.
    let minor = device.strip_prefix(MAJOR).or_else(|| file_system.split(' ').nth(1)?.strip_prefix("/dev/drbd"))?;
    let minor = minor.parse().ok()?;
    let resource = (*minors.get(&minor)?).clone();
    Some(Opener { resource, minor, kind: OpenerKind::Mount, place: Text::from(directory.replace("\\040", " ")) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whole_mounts_and_mapped_devices_of_known_minors_are_openers() {
        let store = DrbdName::new("store");
        for (line, place) in [
            (r"36 25 147:1 / /srv/my\040data rw shared:1 - ext4 /dev/drbd1 rw", Some("/srv/my data")),
            ("36 25 0:50 / /mnt rw - btrfs /dev/drbd1 rw", Some("/mnt")),
            ("/sys/block/drbd1/holders/dm-3/dm/name:data-www", Some("data-www")),
            ("36 25 147:1 /nfs /var/lib/nfs rw - ext4 /dev/drbd1 rw", None),
            ("36 25 147:10 / /mnt rw - ext4 /dev/drbd10 rw", None),
        ] {
            let found = opener(line, &BTreeMap::from([(1, &store)]));
            assert_eq!(found.as_ref().map(|found| found.place.as_str()), place, "{line}");
        }
    }
}
