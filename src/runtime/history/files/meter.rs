//! Counts the bytes that are read, for the limits and for the progress.

use core::cell::{Cell, RefCell};
use std::io::{self, Read};

/// An error after which nothing more is read.
pub(super) fn over_limit(text: impl Into<String>) -> io::Error {
    io::Error::new(io::ErrorKind::QuotaExceeded, text.into())
}

/// The bytes of all files and of all their layers.
pub(super) struct ByteMeter<'a> {
    bytes: Cell<u64>,
    limit: u64,
    progress: RefCell<&'a mut dyn FnMut(u64)>,
}

impl<'a> ByteMeter<'a> {
    /// `progress` gets each new number of MiB.
    pub(super) fn new(limit: u64, progress: &'a mut dyn FnMut(u64)) -> Self {
        Self { bytes: Cell::new(0), limit, progress: RefCell::new(progress) }
    }

    /// An error if so many more bytes would pass the limit.
    pub(super) fn check(&self, more: u64) -> io::Result<()> {
        if self.bytes.get().saturating_add(more) > self.limit {
            return Err(over_limit(format!("too large when unpacked: the limit is {} GiB", self.limit >> 30)));
        }
        Ok(())
    }

    pub(super) fn count(&self, more: u64) -> io::Result<()> {
        let before = self.bytes.replace(self.bytes.get() + more);
        if before >> 20 != self.bytes.get() >> 20 {
            self.progress.borrow_mut()(self.bytes.get() >> 20);
        }
        self.check(0)
    }
}

/// Gives the size of each piece to a function, which can end the reading.
pub(super) struct CountedReader<R, F> {
    pub(super) inner: R,
    pub(super) count: F,
}

impl<R: Read, F: Fn(u64) -> io::Result<()>> Read for CountedReader<R, F> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let length = self.inner.read(buffer)?;
        (self.count)(length as u64).map(|()| length)
    }
}
