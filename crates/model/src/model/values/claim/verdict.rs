//! A claim in one word: the health of a cluster, or the outlook after a fault.

use super::{Claim, ClaimStanding};
use crate::model::values::state_macros::states;

states! {
    /// From the best to the worst.
    Verdict {
        /// No problem was found, or all services would be recovered.
        Healthy = "HEALTHY",
        /// A problem that stops no service, such as reduced redundancy.
        Degraded = "DEGRADED",
        /// Not enough data.
        Unknown = "UNKNOWN",
        /// A service is down or would stay down, or data is at risk.
        Critical = "CRITICAL",
    }
}

impl Verdict {
    /// Its word in an answer of what-if.
    pub fn outlook(self) -> &'static str {
        match self {
            Self::Healthy => "fine",
            Self::Degraded => "degraded",
            Self::Unknown => "unknown",
            Self::Critical => "down",
        }
    }

    /// The answer to "is it safe to reboot?".
    pub fn safe(self) -> &'static str {
        match self {
            Self::Healthy => "yes",
            Self::Degraded => "better wait",
            Self::Unknown => "unknown",
            Self::Critical => "no",
        }
    }

    /// The numbers of monitoring plugins.
    pub fn exit_code(self) -> u8 {
        match self {
            Self::Healthy => 0,
            Self::Degraded => 1,
            Self::Critical => 2,
            Self::Unknown => 3,
        }
    }

    /// The standing of evidence that alone leads to this verdict.
    pub fn standing(self) -> ClaimStanding {
        match self {
            Self::Healthy => ClaimStanding::Shown,
            Self::Degraded => ClaimStanding::Doubted,
            Self::Unknown => ClaimStanding::Unknown,
            Self::Critical => ClaimStanding::Refuted,
        }
    }
}

impl ClaimStanding {
    pub fn verdict(self) -> Verdict {
        match self {
            Self::Shown | Self::Accepted | Self::NotChecked | Self::Withheld => Verdict::Healthy,
            Self::Flawed | Self::Doubted => Verdict::Degraded,
            Self::Unknown => Verdict::Unknown,
            Self::Refuted => Verdict::Critical,
        }
    }
}

impl Claim {
    pub fn verdict(&self) -> Verdict {
        self.standing().verdict()
    }

    pub fn exit_code(&self) -> u8 {
        self.verdict().exit_code()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn verdicts_exit_as_monitoring_plugins_do() {
        let verdicts = [Verdict::Healthy, Verdict::Degraded, Verdict::Critical, Verdict::Unknown];
        assert_eq!(verdicts.map(Verdict::exit_code), [0, 1, 2, 3]);
        assert_eq!(verdicts.map(|verdict| verdict.standing().verdict()), verdicts);
    }
}
