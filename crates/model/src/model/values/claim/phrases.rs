//! The phrases of the claims. No other file has them: `tests/it/claims.rs` checks that.

use core::fmt::Write as _;

use super::{Claim, ClaimKind, ClaimStanding};

/// The name of the question, for tabs and steps.
pub const REBOOT_TITLE: &str = "safe to reboot";

/// One way to say a claim. A text is the nodes or the service that it is about.
#[derive(Debug, Clone, Copy)]
pub enum ClaimWord<'a> {
    CanTakeOver(&'a str),
    RecoversOn(&'a str),
    PromotedOn(&'a str),
    RecoverElsewhere(&'a str),
    Spares(&'a str),
    Spare,
    Recovers,
    Recover,
    AllRecover,
    Yes,
    SafeToReboot,
    CanBeRebooted(&'a str),
    NoInterruption,
    InterruptsNothing,
    NoDowntime,
    KeepsRunning,
    LosesNothing,
    Whole,
    WholeAgain,
    MayGo(&'a str),
    Passed,
    TestsPassed,
    FailoverProved,
}

impl ClaimWord<'_> {
    /// `None`: it is the word of another claim.
    fn phrase(self, kind: ClaimKind) -> Option<String> {
        use ClaimKind::{NoInterruption, NoLoss, Passed, Reboot, Recovery, Takeover, Whole};
        Some(match (kind, self) {
            (Takeover, Self::CanTakeOver(nodes)) => format!("{nodes} can take over"),
            (Takeover, Self::RecoversOn(nodes)) => format!("recovers on {nodes}"),
            (Takeover, Self::PromotedOn(nodes)) => format!("promoted on {nodes}"),
            (Takeover, Self::RecoverElsewhere(services)) => format!("recovery on another node: {services}"),
            (Takeover, Self::Spares(nodes)) => format!("spare: {nodes}"),
            (Takeover, Self::Spare) => "spare".to_owned(),
            (Recovery | Reboot, Self::Recovers) => "recovers".to_owned(),
            (Recovery | Reboot, Self::AllRecover) => "all services keep running or are recovered".to_owned(),
            (Recovery, Self::Recover) => "recover".to_owned(),
            (Reboot, Self::Yes) => "yes".to_owned(),
            (Reboot, Self::SafeToReboot) => REBOOT_TITLE.to_owned(),
            (Reboot, Self::CanBeRebooted(nodes)) => format!("{nodes} can be rebooted, one at a time"),
            (NoInterruption, Self::NoInterruption) => "no service interrupted".to_owned(),
            (NoInterruption, Self::InterruptsNothing) => "interrupts nothing".to_owned(),
            (NoInterruption, Self::NoDowntime) => "no downtime: the services keep running".to_owned(),
            (NoInterruption, Self::KeepsRunning) => "keeps running".to_owned(),
            (NoLoss, Self::LosesNothing) => "loses nothing".to_owned(),
            (Whole, Self::Whole) => "the cluster is fully redundant".to_owned(),
            (Whole, Self::WholeAgain) => "the cluster is fully redundant again".to_owned(),
            (Whole, Self::MayGo(node)) => format!("{node} may go"),
            (Passed, Self::Passed) => "passed".to_owned(),
            (Passed, Self::TestsPassed) => "tests passed".to_owned(),
            (Passed, Self::FailoverProved) => "failover proved".to_owned(),
            _ => return None,
        })
    }
}

impl Claim {
    /// One claim that holds only if all of these do.
    pub fn of_all(kind: ClaimKind, claims: impl IntoIterator<Item = Self>) -> Self {
        Self::of(kind, claims.into_iter().flat_map(|claim| claim.evidence).collect())
    }

    /// The word with its limits, or else the worst objection.
    pub fn statement(&self, word: ClaimWord<'_>) -> String {
        self.statement_with(word, "")
    }

    /// The same, with more words between the claim and its limits.
    pub fn statement_with(&self, word: ClaimWord<'_>, rest: &str) -> String {
        match self.phrase(word) {
            Some(phrase) => format!("{phrase}{rest}{}", self.clauses()),
            None => self.objection().map_or_default(super::ClaimEvidence::description),
        }
    }

    /// The word for a cell or a label, where a `*` stands for its limits. `None`: it does not hold.
    pub fn label(&self, word: ClaimWord<'_>) -> Option<String> {
        Some(self.phrase(word)? + if self.standing() == ClaimStanding::Shown { "" } else { "*" })
    }

    /// Each limit once, behind a semicolon.
    pub(crate) fn clauses(&self) -> String {
        let mut clauses = String::new();
        for (at, limit) in self.limits().enumerate() {
            if self.limits().take(at).all(|earlier| earlier.text != limit.text) {
                _ = write!(clauses, "; {}", limit.text);
            }
        }
        clauses
    }

    fn phrase(&self, word: ClaimWord<'_>) -> Option<String> {
        debug_assert!(word.phrase(self.kind).is_some(), "{word:?} does not say {}", self.kind);
        if self.holds() { word.phrase(self.kind) } else { None }
    }
}
