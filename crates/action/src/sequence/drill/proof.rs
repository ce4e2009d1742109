//! What the faults of a drill or of a failover test have proved.

use super::ClientEvidence;
use super::client::{ClientTarget, ServiceClient};
use super::engine::DrillOutcome;
use super::script::Drill;
use crate::model::claim::ClaimCondition::{Client, Faults};
use crate::model::claim::{Claim, ClaimEvidence, ClaimKind, ClaimStanding};
use crate::model::units::count;

impl DrillOutcome {
    /// `None`: the run has no end yet.
    pub fn evidence(outcome: Option<&Self>) -> ClaimEvidence {
        match outcome {
            Some(Self::Proved) => Faults.shown("each went as forecast, and was repaired"),
            Some(Self::Failed(why)) => Faults.refuted(why.clone()),
            Some(Self::Cancelled) => Faults.refuted("cancelled"),
            Some(Self::Unknown(why)) => Faults.is(ClaimStanding::Unknown, why.clone()),
            None => Faults.is(ClaimStanding::Unknown, "hatui is still at work, or was ended during a fault"),
        }
    }
}

impl Drill {
    pub fn proof(&self, client: &ServiceClient) -> Claim {
        let mut evidence = if self.course.outcome.is_none() && self.is_ready() {
            vec![Faults.is(ClaimStanding::Withheld, "only previewed")]
        } else {
            vec![DrillOutcome::evidence(self.course.outcome.as_ref()), self.client_evidence(client)]
        };
        if !self.omitted.is_empty() {
            evidence.push(Faults.is(ClaimStanding::Flawed, format!("{} left out", count(self.omitted.len(), "fault"))));
        }
        Claim::of(ClaimKind::Passed, evidence)
    }

    fn client_evidence(&self, client: &ServiceClient) -> ClaimEvidence {
        let service = &client.service;
        let doubt = match ClientEvidence::of(client, &self.results) {
            ClientEvidence::NoClient => return Client.not_checked("without a client"),
            ClientEvidence::Shown if matches!(client.target, Some(ClientTarget::Port(_))) => {
                return Client.not_checked("the client only connected").because("that shows no answer and no commit");
            }
            ClientEvidence::Shown => return Client.shown(format!("it has used {service}")),
            ClientEvidence::Unanswered => "the client had no answer before a fault".to_owned(),
            ClientEvidence::Unaffected(down) => {
                format!("the client noticed nothing while {service} was down for {down}, so it does not use {service}")
            }
            ClientEvidence::Untied => format!("no fault has shown that the client uses {service}"),
        };
        Client.is(ClaimStanding::Doubted, doubt)
    }
}
