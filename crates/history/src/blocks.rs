//! What a node need not send again. The node compares checksums, so no block depends on a clock or on the name of a log.

use std::collections::BTreeMap;
use std::io::{self, Read as _};
use std::sync::Arc;

use flate2::Compression;
use flate2::bufread::{DeflateDecoder, DeflateEncoder};

use super::SavedCib;
use super::documents::Documents;
use crate::model::NodeName;

/// The most blocks of a node. Their checksums must fit in one argument.
const MOST_BLOCKS: usize = 4096;

const CHECKSUM_DIGITS: usize = 12;

/// The blocks of one reading of a node.
#[derive(Debug, Default)]
pub struct KnownBlocks {
    blocks: BTreeMap<String, RecordBlock>,
    /// The lines of the inputs.
    pub(super) documents: Documents,
}

#[derive(Debug)]
pub(super) enum RecordBlock {
    Lines(PackedLines),
    Inputs(Vec<KnownInput>),
}

/// Compressed lines of a log or a CIB, because their text would take more memory than the history that is made from it.
#[derive(Debug, Clone)]
pub(super) struct PackedLines(Arc<[u8]>);

#[derive(Debug)]
pub(super) struct KnownInput {
    pub(super) cib: SavedCib,
    pub(super) members: Vec<NodeName>,
}

/// A block that the node is sending.
#[derive(Default)]
pub(super) struct ArrivingBlock {
    checksum: String,
    pub(super) lines: String,
    pub(super) inputs: Vec<KnownInput>,
}

impl PackedLines {
    fn new(text: &str) -> io::Result<Self> {
        let mut packed = Vec::new();
        DeflateEncoder::new(text.as_bytes(), Compression::default()).read_to_end(&mut packed)?;
        Ok(Self(packed.into()))
    }

    pub(super) fn text(&self) -> io::Result<String> {
        io::read_to_string(DeflateDecoder::new(&*self.0))
    }
}

impl ArrivingBlock {
    /// `None`: the text is not a checksum.
    pub(super) fn new(checksum: &str) -> Option<Self> {
        let is_valid = checksum.len() == CHECKSUM_DIGITS && checksum.bytes().all(|byte| byte.is_ascii_hexdigit());
        is_valid.then(|| Self { checksum: checksum.to_owned(), ..Self::default() })
    }

    pub(super) fn finish(self, blocks: &mut KnownBlocks) {
        if !self.inputs.is_empty() {
            blocks.add(&self.checksum, RecordBlock::Inputs(self.inputs));
        } else if let Ok(lines) = PackedLines::new(&self.lines) {
            blocks.add(&self.checksum, RecordBlock::Lines(lines));
        }
    }
}

impl KnownBlocks {
    /// About the memory in use.
    pub fn bytes(&self) -> usize {
        let mut bytes = self.documents.bytes;
        for block in self.blocks.values() {
            if let RecordBlock::Lines(lines) = block {
                bytes += lines.0.len();
            }
        }
        bytes
    }

    pub(super) fn get(&self, checksum: &str) -> Option<&RecordBlock> {
        self.blocks.get(checksum)
    }

    pub(super) fn add(&mut self, checksum: &str, block: RecordBlock) {
        if self.blocks.len() < MOST_BLOCKS {
            self.blocks.insert(checksum.to_owned(), block);
        }
    }

    /// The argument KNOWN of `collect.sh`.
    pub(super) fn checksums(&self) -> String {
        let checksums: Vec<&str> = self.blocks.keys().map(String::as_str).collect();
        if checksums.is_empty() { "none".to_owned() } else { checksums.join(",") }
    }
}

impl KnownInput {
    /// A copy whose lines are in `to`.
    pub(super) fn share(&self, from: &Documents, to: &mut Documents) -> Self {
        Self { cib: self.cib.share(from, to), members: self.members.clone() }
    }
}
