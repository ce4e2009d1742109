//! The user's permission to use a disk that is not blank: to erase it, or to import its file system.
//!
//! `--erase NODE:SERIAL:SIGNATURES` names the content by UUID; a step of its own removes these signatures. `--import`
//! is the same permission for writing only DRBD's metadata behind a file system. `Job::Erase` checks size, serial
//! number, signatures and their UUIDs again on the machine.

use core::fmt;

use super::{Disk, signature};

/// The permission to erase one disk, for one plan: `NODE:DISK:SIGNATURES`. It names one content, and is void once that is gone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Erasure {
    /// The name of the node.
    pub node: String,
    /// The serial number of the disk; its path if it has none.
    pub disk: String,
    /// The signatures on it, each with its UUID if it has one: `ext4=UUID`, `gpt`.
    pub signatures: Vec<String>,
    /// Whether its file system is imported instead.
    pub keeps: bool,
}

impl Erasure {
    /// The permission that `disk` needs on `node`.
    pub fn of(node: &str, disk: &Disk) -> Self {
        let name = if disk.serial.is_empty() { &disk.path } else { &disk.serial };
        Self { node: node.to_owned(), disk: name.clone(), signatures: disk.signatures_with_uuids(), keeps: false }
    }

    fn is_for_disk_of(&self, other: &Self) -> bool {
        self.node == other.node && self.disk == other.disk
    }

    /// Whether it allows importing a disk as it is now. The import itself adds DRBD's metadata. It destroys nothing, so the
    /// UUID may be left out.
    pub(super) fn imports(&self, current: &Self) -> bool {
        let [named, found] = [self, current].map(|erasure| {
            erasure.signatures.iter().filter(|signature| signature::kind(signature) != "drbd").collect::<Vec<_>>()
        });
        self.keeps && self.is_for_disk_of(current) && signatures_match(&named, &found)
    }

    /// Whether it asks to erase a disk as it is now, perhaps without the UUIDs that identify its content.
    pub(super) fn asks_for(&self, current: &Self) -> bool {
        !self.keeps && self.is_for_disk_of(current) && signatures_match(&self.signatures, &current.signatures)
    }

    /// Parses `NODE:DISK:SIGNATURES`.
    pub fn parse(text: &str) -> Option<Self> {
        let (node, rest) = text.split_once(':')?;
        let (disk, signatures) = rest.rsplit_once(':')?;
        let signatures: Vec<String> = signatures.split(',').map(str::to_owned).collect();
        let is_complete = !node.is_empty() && !disk.is_empty() && signatures.iter().all(|word| !word.is_empty());
        is_complete.then(|| Self { node: node.to_owned(), disk: disk.to_owned(), signatures, keeps: false })
    }
}

/// Whether each named signature is the one that was found, with its UUID or without any.
fn signatures_match(named: &[impl AsRef<str>], found: &[impl AsRef<str>]) -> bool {
    let is_same = |named: &str, found: &str| named == found || named == signature::kind(found);
    named.len() == found.len() && named.iter().zip(found).all(|(named, found)| is_same(named.as_ref(), found.as_ref()))
}

impl fmt::Display for Erasure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}:{}", self.node, self.disk, self.signatures.join(","))
    }
}
