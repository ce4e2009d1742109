//! Thousands of CIBs in little memory: they share most of their lines.

use std::collections::HashMap;
use std::sync::Arc;

#[derive(Debug, Default)]
pub(super) struct Documents {
    lines: Vec<Arc<str>>,
    numbers: HashMap<Arc<str>, u32>,
    /// About the memory in use.
    pub(super) bytes: usize,
}

/// The numbers of the lines of one document.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) struct PackedDocument(Box<[u32]>);

/// What a line costs besides its text.
const LINE_OVERHEAD: usize = 128;

impl Documents {
    pub(super) fn add(&mut self, text: &str) -> PackedDocument {
        PackedDocument(text.split_inclusive('\n').map(|line| self.number(line)).collect())
    }

    /// Adds a document of `other` without copying its text.
    pub(super) fn share(&mut self, other: &Self, document: &PackedDocument) -> PackedDocument {
        let mut numbers = Vec::with_capacity(document.0.len());
        for number in &document.0 {
            if let Some(line) = other.lines.get(*number as usize) {
                numbers.push(self.number(Arc::clone(line)));
            }
        }
        PackedDocument(numbers.into())
    }

    fn number(&mut self, line: impl AsRef<str> + Into<Arc<str>>) -> u32 {
        self.bytes += size_of::<u32>();
        if let Some(number) = self.numbers.get(line.as_ref()) {
            return *number;
        }
        let line: Arc<str> = line.into();
        let number = self.lines.len() as u32;
        self.bytes += line.len() + LINE_OVERHEAD;
        self.numbers.insert(Arc::clone(&line), number);
        self.lines.push(line);
        number
    }

    pub(super) fn text(&self, document: &PackedDocument) -> String {
        document.0.iter().filter_map(|number| self.lines.get(*number as usize)).map(AsRef::<str>::as_ref).collect()
    }
}
