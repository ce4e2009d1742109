//! Signatures with the identity of what they mark: `ext4=UUID`, or `gpt` for one that has no UUID.

use super::Disk;

/// What separates the kind of a signature from its UUID.
const SEPARATOR: char = '=';

/// The kind of a signature: `ext4`.
pub(crate) fn kind(signature: &str) -> &str {
    signature.split_once(SEPARATOR).map_or(signature, |(kind, _)| kind)
}

/// The kinds of these signatures.
pub fn kinds(signatures: &[String]) -> Vec<&str> {
    signatures.iter().map(|signature| kind(signature)).collect()
}

/// The kind and the UUID of a signature that has one.
pub(super) fn split(signature: &str) -> Option<(String, String)> {
    let (kind, uuid) = signature.split_once(SEPARATOR)?;
    Some((kind.to_owned(), uuid.to_owned()))
}

impl Disk {
    /// Its signatures with their UUIDs. They differ after each `mkfs`; serial number, size and kinds do not.
    pub(crate) fn signatures_with_uuids(&self) -> Vec<String> {
        let with_uuid = |kind: &String| match self.uuids.get(kind) {
            Some(uuid) => format!("{kind}{SEPARATOR}{uuid}"),
            None => kind.clone(),
        };
        self.signatures.iter().map(with_uuid).collect()
    }
}
