//! The reassuring words. Each is a [`Claim`] with a fixed list of conditions, and only a claim prints its word.
//!
//! ```text
//! evidence ─► each condition: shown | refuted | not checked ─► the word with its limits, or the worst objection; the exit code
//! ```
//!
//! A condition without evidence is not checked, and withholds the word. So a check that is forgotten cannot say yes.
//!
//! `phrases.rs` words a claim. `cluster/claims` collects the evidence of a cluster.

mod pause;
mod phrases;
mod verdict;

use std::borrow::Cow;

use serde::{Serialize, Serializer};

use super::state_macros::states;
pub use pause::WritePause;
pub use phrases::{ClaimWord, REBOOT_TITLE};
pub use verdict::Verdict;

states! {
    /// What is claimed.
    ClaimKind {
        /// Everything runs, and nothing stands against its failover.
        Healthy = "healthy",
        /// One service goes on elsewhere if its node is lost.
        Takeover = "takeover",
        /// All services outlast a fault.
        Recovery = "recovery",
        /// A node may be taken away, and returns.
        Reboot = "reboot",
        /// No client notices a change.
        NoInterruption = "no-interruption",
        /// No acknowledged write is lost.
        NoLoss = "no-loss",
        /// The cluster has no open gap.
        Whole = "whole",
        /// A drill or a test has proved its forecasts.
        Passed = "passed",
    }
}

states! {
    /// What a claim needs.
    ClaimCondition {
        /// The data of the nodes is current and complete.
        Status = "status",
        /// No rule has found a problem.
        Findings = "findings",
        /// The nodes are members, and can leave and return.
        Nodes = "nodes",
        /// The services run, or the scheduler has a place for them.
        Services = "services",
        /// A lost node can be fenced.
        Fencing = "fencing",
        /// There are enough votes and links.
        Quorum = "quorum",
        /// The copies have the data, and commits return.
        Copies = "copies",
        /// The next node has the programs and files.
        Equipment = "equipment",
        /// The next failover works.
        Failover = "failover",
        /// Each fault was caused, and went as forecast.
        Faults = "faults",
        /// A client has seen it.
        Client = "client",
    }
}

/// What evidence means for a claim, from the best to the worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ClaimStanding {
    Shown,
    /// Refuted, but tolerated. The word names it.
    Accepted,
    /// The word names it.
    NotChecked,
    /// Not checked, and the word is not said.
    Withheld,
    /// Refuted in a detail. The word names it, and the exit code is 1.
    Flawed,
    /// Refuted, while no service is at stake.
    Doubted,
    /// Not checked, and there is no answer without it.
    Unknown,
    Refuted,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClaimEvidence {
    pub condition: ClaimCondition,
    pub standing: ClaimStanding,
    /// A short clause.
    pub text: Cow<'static, str>,
    /// What only the details show.
    pub cause: Option<String>,
    /// Beside worse evidence than this, only the details have this limit.
    pub named_up_to: ClaimStanding,
    /// The pause of writes that the text describes.
    pub pause: Option<Box<WritePause>>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Claim {
    pub(crate) kind: ClaimKind,
    pub(crate) evidence: Vec<ClaimEvidence>,
}

impl ClaimKind {
    pub(crate) fn conditions(self) -> &'static [ClaimCondition] {
        use ClaimCondition::{
            Client, Copies, Equipment, Failover, Faults, Fencing, Findings, Nodes, Quorum, Services, Status,
        };
        match self {
            Self::Healthy => &[Status, Findings, Services, Copies, Failover],
            Self::Takeover | Self::Recovery => &[Services, Fencing, Quorum, Copies, Equipment],
            Self::Reboot => &[Nodes, Services, Fencing, Quorum, Copies, Equipment, Failover],
            Self::NoInterruption => &[Services, Copies],
            Self::NoLoss => &[Copies],
            Self::Whole => &[Nodes, Services, Quorum, Copies, Failover],
            Self::Passed => &[Faults, Client],
        }
    }
}

impl ClaimStanding {
    pub fn word(self) -> &'static str {
        match self {
            Self::Shown => "shown",
            Self::NotChecked | Self::Withheld | Self::Unknown => "not checked",
            Self::Accepted | Self::Flawed | Self::Doubted | Self::Refuted => "refuted",
        }
    }

    fn is_limit(self) -> bool {
        matches!(self, Self::Accepted | Self::NotChecked | Self::Flawed)
    }
}

impl ClaimCondition {
    pub fn is(self, standing: ClaimStanding, text: impl Into<Cow<'static, str>>) -> ClaimEvidence {
        ClaimEvidence {
            condition: self,
            standing,
            text: text.into(),
            cause: None,
            named_up_to: ClaimStanding::Refuted,
            pause: None,
        }
    }

    pub fn shown(self, by: impl Into<Cow<'static, str>>) -> ClaimEvidence {
        self.is(ClaimStanding::Shown, by)
    }

    pub fn not_checked(self, text: impl Into<Cow<'static, str>>) -> ClaimEvidence {
        self.is(ClaimStanding::NotChecked, text)
    }

    pub fn refuted(self, by: impl Into<Cow<'static, str>>) -> ClaimEvidence {
        self.is(ClaimStanding::Refuted, by)
    }
}

impl ClaimEvidence {
    pub fn because(self, cause: impl Into<String>) -> Self {
        Self { cause: Some(cause.into()), ..self }
    }

    pub(crate) fn named_up_to(self, named_up_to: ClaimStanding) -> Self {
        Self { named_up_to, ..self }
    }

    /// A limit that is not worth naming beside a problem.
    pub(crate) fn minor(self) -> Self {
        self.named_up_to(ClaimStanding::Withheld)
    }

    /// A limit that the rest of the line implies.
    pub(crate) fn implied(self) -> Self {
        self.named_up_to(ClaimStanding::Shown)
    }

    pub fn description(&self) -> String {
        self.cause.as_ref().map_or_else(|| self.text.to_string(), |cause| format!("{}: {cause}", self.text))
    }
}

impl Claim {
    pub fn of(kind: ClaimKind, evidence: Vec<ClaimEvidence>) -> Self {
        Self::completed(kind, evidence, ClaimStanding::Withheld)
    }

    /// A claim whose word is said even if a condition has no evidence, and names that condition.
    pub fn with_open_conditions(kind: ClaimKind, evidence: Vec<ClaimEvidence>) -> Self {
        Self::completed(kind, evidence, ClaimStanding::NotChecked)
    }

    fn completed(kind: ClaimKind, mut evidence: Vec<ClaimEvidence>, missing: ClaimStanding) -> Self {
        debug_assert!(evidence.iter().all(|own| kind.conditions().contains(&own.condition)), "{kind}: {evidence:?}");
        for condition in kind.conditions() {
            if evidence.iter().all(|own| own.condition != *condition) {
                evidence.push(condition.is(missing, format!("{condition} not checked")));
            }
        }
        Self { kind, evidence }
    }

    pub fn standing(&self) -> ClaimStanding {
        self.evidence.iter().map(|own| own.standing).max().unwrap_or(ClaimStanding::Unknown)
    }

    /// The first of the worst evidence that forbids the word. "No" and "nothing" allow no limit.
    pub fn objection(&self) -> Option<&ClaimEvidence> {
        let allows_limits = !matches!(self.kind, ClaimKind::NoInterruption | ClaimKind::NoLoss);
        let against = self.evidence.iter().filter(|own| own.standing != ClaimStanding::Shown);
        against.filter(|own| !(allows_limits && own.standing.is_limit())).rev().max_by_key(|own| own.standing)
    }

    pub fn holds(&self) -> bool {
        self.objection().is_none()
    }

    /// What the word must name.
    pub fn limits(&self) -> impl Iterator<Item = &ClaimEvidence> {
        let worst = self.standing();
        self.evidence.iter().filter(move |own| own.standing.is_limit() && worst <= own.named_up_to)
    }

    /// Each condition with what decides it: all that speaks against it, or else all that shows it.
    pub fn conditions(&self) -> Vec<JudgedCondition> {
        let mut judged = Vec::new();
        for &condition in self.kind.conditions() {
            let all = self.evidence.iter().filter(|own| own.condition == condition);
            let standing = all.clone().map(|own| own.standing).max().unwrap_or(ClaimStanding::Unknown);
            let mut evidence = Vec::new();
            for own in all.filter(|own| own.standing != ClaimStanding::Shown || standing == ClaimStanding::Shown) {
                if !evidence.contains(&own.description()) {
                    evidence.push(own.description());
                }
            }
            judged.push(JudgedCondition { condition, standing, evidence });
        }
        judged
    }
}

#[derive(Debug, Serialize)]
pub struct JudgedCondition {
    pub condition: ClaimCondition,
    #[serde(rename = "state")]
    pub standing: ClaimStanding,
    pub evidence: Vec<String>,
}

impl Serialize for ClaimStanding {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.word().replace(' ', "-"))
    }
}

impl Serialize for Claim {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        #[derive(Serialize)]
        struct ClaimJson {
            kind: &'static str,
            holds: bool,
            conditions: Vec<JudgedCondition>,
        }
        ClaimJson { kind: self.kind.word(), holds: self.holds(), conditions: self.conditions() }.serialize(serializer)
    }
}

#[cfg(test)]
mod tests {
    use super::ClaimCondition::{Client, Copies, Faults, Services};
    use super::*;

    #[test]
    fn condition_without_evidence_withholds_each_word_and_changes_no_exit_code() {
        for kind in ClaimKind::ALL {
            let all: Vec<_> = kind.conditions().iter().map(|condition| condition.shown("seen")).collect();
            assert!(Claim::of(kind, all.clone()).holds());
            for missing in 0..all.len() {
                let claim = Claim::of(kind, [&all[..missing], &all[missing + 1..]].concat());
                assert_eq!((claim.holds(), claim.exit_code()), (false, 0), "{claim:?}");
            }
        }
    }

    #[test]
    fn word_names_its_limits_or_gives_way_to_the_worst_objection() {
        let limited = Claim::of(ClaimKind::Passed, vec![Faults.shown("all"), Client.not_checked("no client")]);
        assert_eq!((limited.statement(ClaimWord::Passed).as_str(), limited.exit_code()), ("passed; no client", 0));
        let refuted = Claim::of(ClaimKind::Passed, vec![Faults.shown("one"), Faults.refuted("another")]);
        assert_eq!((refuted.statement(ClaimWord::Passed).as_str(), refuted.exit_code()), ("another", 2));
        let absolute = Claim::of(ClaimKind::NoInterruption, vec![Services.shown("all"), Copies.not_checked("unasked")]);
        assert_eq!(absolute.statement(ClaimWord::NoInterruption), "unasked");
    }
}
