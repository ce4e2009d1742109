//! The conditions of a claim as lines, so that an operator can see why hatui says yes.

use super::{Line, PageBuilder, Tone, padded};
use crate::model::claim::{Claim, ClaimStanding};

/// The columns of the longest condition, and of the longest state, with a gap.
const CONDITION_WIDTH: usize = 11;
const STATE_WIDTH: usize = 13;

impl Tone {
    pub fn of_claim(claim: &Claim) -> Self {
        match claim.objection().map(|evidence| evidence.standing) {
            None => Self::Good,
            Some(standing) => Self::of_standing(standing),
        }
    }

    fn of_standing(standing: ClaimStanding) -> Self {
        match standing {
            ClaimStanding::Shown => Self::Good,
            ClaimStanding::NotChecked | ClaimStanding::Withheld | ClaimStanding::Unknown => Self::Dim,
            ClaimStanding::Accepted | ClaimStanding::Flawed | ClaimStanding::Doubted => Self::Warn,
            ClaimStanding::Refuted => Self::Bad,
        }
    }
}

impl Line {
    /// The text of a claim behind its sign.
    pub(crate) fn of_claim(claim: &Claim, text: &str) -> Self {
        let tone = Tone::of_claim(claim);
        let sign = match tone {
            Tone::Good => "●",
            Tone::Warn => "▲",
            Tone::Bad => "✗",
            _ => "?",
        };
        Self::of(tone, format!("{sign} {text}"))
    }
}

impl PageBuilder {
    pub(crate) fn conditions(&mut self, heading: &str, claim: &Claim) {
        self.heading(heading);
        for judged in claim.conditions() {
            let name = Line::plain(format!("  {}", padded(judged.condition.word(), CONDITION_WIDTH)));
            let start = name.and(Tone::of_standing(judged.standing), padded(judged.standing.word(), STATE_WIDTH));
            self.hanging(start, Line::plain(judged.evidence.join("; ")));
        }
    }
}
