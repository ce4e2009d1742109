//! The times in which the lines of a node are there, but cannot be taken at their word.

use core::time::Duration;

use super::downtime::MissingRecord;
use super::timeline::{AT_ONCE, REACTION};
use super::{CauseCertainty, Incident, TimeSpan};
use crate::model::NodeName;

pub(super) struct RecordDoubt {
    pub(super) node: NodeName,
    pub(super) span: TimeSpan,
    pub(super) reason: DoubtReason,
}

#[derive(Clone, Copy)]
pub(super) enum DoubtReason {
    CutLines,
    /// The times can be wrong by this much.
    Clock(Duration),
}

impl RecordDoubt {
    /// Makes the cause and the downtimes as vague as the records are.
    pub(super) fn weaken(&self, incident: &mut Incident) {
        let last_evidence = match self.reason {
            DoubtReason::CutLines => incident.ended(),
            DoubtReason::Clock(_) => incident.began,
        };
        if self.span.overlaps(TimeSpan { from: incident.began.before(REACTION), to: last_evidence + REACTION })
            && incident.cause.certainty == CauseCertainty::Certain
            && let Some(evidence) = self.evidence()
        {
            incident.cause.certainty = CauseCertainty::Inferred;
            incident.cause.evidence = Some(evidence.into());
        }
        for downtime in incident.downtimes.iter_mut().filter(|downtime| downtime.span().overlaps(self.span)) {
            match (self.reason, &mut downtime.back) {
                (DoubtReason::Clock(error), Some((ended, _))) => {
                    ended.earliest = ended.earliest.before(error);
                    ended.latest = ended.latest + error;
                }
                _ if downtime.missing.is_none() => downtime.mark_unknown(MissingRecord::ANY_END),
                _ => {}
            }
        }
    }

    /// `None`: the error is too small to exchange a cause and its effect.
    fn evidence(&self) -> Option<String> {
        match self.reason {
            DoubtReason::CutLines => Some(format!("lines of {} are cut off, and could show another cause", self.node)),
            DoubtReason::Clock(error) => (error > AT_ONCE)
                .then(|| format!("the clock of {} may have jumped, so the order of the lines is uncertain", self.node)),
        }
    }
}
