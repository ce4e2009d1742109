//! The names of hatui's volumes in a libvirt pool.

use super::Spec;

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

/// The names that the volumes of a machine can have.
pub(super) fn volumes_of(spec: &Spec, node: &str) -> Vec<String> {
    let data = spec.volume_names().map(|volume| data(node, volume));
    [system(node)].into_iter().chain(data).chain([seed(node)]).collect()
}
