//! The decoder as release 0.3.0 has it: it leaves out the facts that the released observations have no variant for.

use crate::model::Observation;
use crate::observe::decode::Decoded as WorkingDecoded;
use crate::observe::{FeedDecoder, RawOutput};
use crate::wire::Stamp;

/// A decoded item.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Decoded {
    /// An observation.
    Observed(Observation),
    /// The whole output of a tool, for the raw view.
    Raw(RawOutput),
}

impl Decoded {
    fn of(item: WorkingDecoded) -> Option<Self> {
        match item {
            WorkingDecoded::Observed(observation) => Observation::of(observation).map(Self::Observed),
            WorkingDecoded::Raw(raw) => Some(Self::Raw(raw)),
        }
    }
}

impl FeedDecoder {
    /// Decodes bytes, and passes the items to `emit` in order.
    pub fn push(&mut self, bytes: &[u8], at: Stamp, mut emit: impl FnMut(Decoded)) {
        self.decode(bytes, at, |item| Decoded::of(item).into_iter().for_each(&mut emit));
    }

    /// Ends the stream, and reports an incomplete frame.
    pub fn finish(&mut self, at: Stamp, mut emit: impl FnMut(Decoded)) {
        self.end(at, |item| Decoded::of(item).into_iter().for_each(&mut emit));
    }
}
