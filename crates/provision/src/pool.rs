//! The names of hatui's volumes in a libvirt pool.

use super::spec::Spec;

/// The system disk of a machine in the pool.
pub(super) fn system(node: &str) -> String {
    format!("{node}.qcow2")
}

/// Its disk for a replicated volume.
pub(super) fn data(node: &str, volume: &str) -> String {
    format!("{node}-{volume}.qcow2")
}

/// Its disk for the first boot.
pub(super) fn seed(node: &str) -> String {
    format!("{node}-seed.iso")
}

/// Whether a volume is the disk for a first boot.
pub(super) fn is_seed(volume: &str) -> bool {
    volume.ends_with(&seed(""))
}

/// The names that the volumes of a machine can have.
pub(super) fn volumes_of(spec: &Spec, node: &str) -> Vec<String> {
    let data = spec.volume_names().map(|volume| data(node, volume));
    [system(node)].into_iter().chain(data).chain([seed(node)]).collect()
}

/// The start of the names that the data disk of a dead node gets until its new disk has all data.
pub(super) fn set_aside_prefix(node: &str, volume: &str) -> String {
    format!("{node}-{volume}.replaced-")
}

/// The start of the name of a replaced disk that may have the only copy of some writes. No release deletes it after the resync.
pub(super) fn kept_prefix(node: &str, volume: &str) -> String {
    format!("{node}-{volume}.kept.replaced-")
}

/// Whether a name or a path is that of a disk that was set aside.
pub(super) fn is_set_aside(name: &str) -> bool {
    name.rsplit_once(".replaced-")
        .is_some_and(|(_, tag)| tag.strip_suffix(".qcow2").is_some_and(|tag| !tag.contains('/')))
}
