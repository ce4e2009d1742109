//! The evidence for the health of a cluster. The worst condition gives the verdict, and no evidence depends on the verdict.

use core::cmp::Reverse;

use crate::model::cluster::findings::{Finding, Rule, Severity};
use crate::model::cluster::readiness::Failovers;
use crate::model::cluster::reducer::Cluster;
use crate::model::state::ClusterState;
use crate::model::tools::copies::CopyState;
use crate::model::values::claim::ClaimCondition::{Copies, Failover, Findings, Services, Status};
use crate::model::values::claim::ClaimStanding::{Accepted, Doubted, NotChecked, Refuted, Shown, Unknown, Withheld};
use crate::model::values::claim::{Claim, ClaimCondition, ClaimEvidence, ClaimKind, ClaimStanding, Verdict};
use crate::model::values::phrases::NOT_CHECKED;
use crate::model::values::units::{count, joined};

const OUT_OF_SYNC: &str = "a DRBD copy is not connected, or not UpToDate";

impl Severity {
    fn standing(self) -> ClaimStanding {
        match self {
            Self::Info => Shown,
            Self::Warning => Doubted,
            Self::Critical => Refuted,
        }
    }
}

impl Finding {
    /// Each finding speaks against the condition `findings`, and many against one more.
    fn refutes(&self, condition: ClaimCondition, state: &ClusterState) -> bool {
        let has_services = |node| state.status.iter().any(|status| !status.services_only_on(node).is_empty());
        let own = match self.rule.refuted_condition() {
            Some(own) => own,
            _ if self.rule.is_node_lost() && self.subject.node().is_some_and(has_services) => Services,
            _ if self.subject.drbd().is_some() => Copies,
            _ => Findings,
        };
        self.severity > Severity::Info && [own, Findings].contains(&condition)
    }
}

/// Without a status, what was found earlier is no evidence for any other condition.
fn missing_status(state: &ClusterState, is_found: &dyn Fn(Rule) -> bool) -> Option<ClaimEvidence> {
    if is_found(Rule::ClusterDown) {
        return Some(Status.refuted("Pacemaker runs on no node"));
    }
    (!state.has_fresh_status() && !is_found(Rule::WithoutPacemaker)).then(|| Status.is(Unknown, "no current status"))
}

/// Missing data does not hide a problem that was `found`. But a copy only seems out of sync until its node has reported.
fn status_evidence(state: &ClusterState, incomplete: Option<String>, found: &[ClaimEvidence]) -> ClaimEvidence {
    let mut problems = found.iter().filter(|own| own.standing >= Doubted);
    let lack = |has_finding| if has_finding { Withheld } else { Unknown };
    if state.awaits_first_data() {
        Status.is(lack(problems.any(|own| own.condition == Findings)), "a node has not reported yet")
    } else if let Some(missing) = incomplete {
        Status.is(lack(problems.next().is_some()), missing)
    } else {
        Status.shown("it is current and complete")
    }
}

/// A condition that lacks its data. If another one does too, that clause says enough.
fn unchecked(condition: ClaimCondition, text: &'static str, others: &[ClaimEvidence]) -> ClaimEvidence {
    match others.iter().find(|other| matches!(other.standing, NotChecked | Withheld)) {
        Some(other) => ClaimEvidence { condition, ..other.clone() },
        None => condition.not_checked(text).minor(),
    }
}

impl Cluster {
    /// The verdict.
    pub fn verdict(&self) -> Verdict {
        self.health().verdict()
    }

    /// The conditions of the verdict.
    pub fn health(&self) -> Claim {
        let state = self.state();
        let mut evidence = self.ignored_evidence();
        if let Some(missing) = missing_status(state, &|rule| self.has_finding(rule)) {
            evidence.push(missing);
            return Claim::of(ClaimKind::Healthy, evidence);
        }
        evidence.extend(self.finding_evidence());
        // A copy that is not connected yet reports UpToDate but may be old: for some seconds without a finding.
        evidence.extend(self.out_of_sync().map(|_| Copies.is(Doubted, OUT_OF_SYNC)));
        let status = status_evidence(state, self.incomplete_data(), &evidence);
        let has_unlisted = self.unlisted_resources() > 0 && status.standing != Unknown;
        evidence.push(status);
        evidence.extend(has_unlisted.then(|| Status.not_checked("resource list incomplete")));
        evidence.extend(self.database_limits());
        if state.status.is_none() {
            evidence.extend([Services, Failover].map(|own| own.not_checked("no Pacemaker status").implied()));
        } else {
            evidence.extend(self.unchecked_rules());
            evidence.extend(self.failover_evidence());
            evidence.push(self.table_evidence(&evidence));
        }
        let unread = || unchecked(Copies, "DRBD not checked", &evidence).because("no node reports a DRBD copy");
        let copies = state.reported_copies().unwrap_or_else(unread);
        evidence.push(copies);
        Claim::of(ClaimKind::Healthy, evidence)
    }

    /// The worst finding against each condition.
    fn finding_evidence(&self) -> Vec<ClaimEvidence> {
        let mut evidence = Vec::new();
        for &condition in ClaimKind::Healthy.conditions() {
            let against = self.counted_findings().filter(|problem| problem.refutes(condition, self.state()));
            if let Some(worst) = against.min_by_key(|problem| Reverse(problem.severity)) {
                evidence.push(condition.is(worst.severity.standing(), worst.title.to_string()));
            }
        }
        if evidence.is_empty() {
            evidence.push(Findings.shown("no rule finds a problem"));
        }
        evidence
    }

    /// An ignored finding still refutes its condition, but the operator has accepted that.
    fn ignored_evidence(&self) -> Vec<ClaimEvidence> {
        let ignored = || self.findings().iter().filter(|problem| problem.is_ignored);
        let number @ 1.. = ignored().count() else { return Vec::new() };
        let mut evidence = vec![Findings.is(Accepted, format!("{} ignored", count(number, "finding")))];
        for condition in [Status, Services, Copies, Failover] {
            if let Some(problem) = ignored().find(|problem| problem.refutes(condition, self.state())) {
                evidence.push(condition.is(Accepted, "ignored").because(problem.title.as_str()).implied());
            }
        }
        evidence
    }

    /// What no finding reports about the databases.
    fn database_limits(&self) -> Vec<ClaimEvidence> {
        let mut evidence = Vec::new();
        for set in &self.databases().sets {
            evidence.extend(set.unchecked().map(|copy| ClaimEvidence::of_unchecked_copies(&set.name, copy.trouble())));
            evidence.extend(set.lacks_spare().map(|limit| Failover.is(Accepted, limit)));
            for copy in set.copies.iter().filter(|copy| copy.state == CopyState::Unapplied) {
                let text = format!("{} is not replayed on {}", set.name, copy.node);
                evidence.push(Copies.is(Accepted, text).because(copy.trouble()));
            }
        }
        evidence.into_iter().map(ClaimEvidence::minor).collect()
    }

    /// Whether the nodes were compared with what the cluster reports. A difference is a finding.
    fn table_evidence(&self, others: &[ClaimEvidence]) -> ClaimEvidence {
        if !self.tables().is_compared {
            return unchecked(Services, "nodes not compared", others)
                .because("addresses, mounts and units not compared");
        }
        Services
            .shown(format!("addresses, mounts and units were compared on {}", joined(self.tables().nodes.keys(), ", ")))
    }

    /// The rules that lack their data. While the next failover is not checked, that says enough.
    fn unchecked_rules(&self) -> Option<ClaimEvidence> {
        if self.is_recorded() {
            return Some(Findings.not_checked("DRBD and Corosync not recorded"));
        }
        let failovers = &self.readiness().failovers;
        let has_own_clause = |rule: Rule| matches!(rule, Rule::NoFailover | Rule::CopyBehind);
        let mut causes: Vec<_> =
            self.unknown().iter().filter(|(key, _)| !has_own_clause(key.rule)).map(|(_, why)| why).collect();
        causes.dedup();
        let text = match failovers {
            _ if causes.is_empty() => return None,
            Failovers::NotWanted => return Some(Findings.is(Withheld, joined(causes, "; "))),
            Failovers::Pending => format!("{NOT_CHECKED} yet"),
            _ if self.unchecked_failover().is_some() => NOT_CHECKED.to_owned(),
            _ => "some checks lack their data".to_owned(),
        };
        Some(Findings.not_checked(text).minor().because(joined(causes, "; ")))
    }

    fn failover_evidence(&self) -> Vec<ClaimEvidence> {
        let readiness = self.readiness();
        if let Some(tool) = &readiness.unusable_tool {
            return vec![Failover.not_checked(tool.description())];
        }
        let mut evidence = vec![match (&readiness.failovers, self.unchecked_failover()) {
            // Such a session shows no verdict.
            (Failovers::NotWanted, _) => Failover.is(Withheld, NOT_CHECKED),
            (Failovers::Pending, _) => Failover.not_checked(format!("{NOT_CHECKED} yet")).minor(),
            (_, Some(why)) if self.is_recorded() => Failover.not_checked(NOT_CHECKED).because(why).minor(),
            (_, Some(why)) => Failover.not_checked(NOT_CHECKED).because(why).named_up_to(Doubted),
            (_, None) => Failover.shown("the loss of each node was simulated"),
        }];
        evidence.extend(self.failover_limits());
        let mut previous = None;
        for (node, _, takeover) in readiness.failovers.answers() {
            let Some(obstacle) = takeover.obstacle().filter(|_| previous != Some(node)) else { continue };
            previous = Some(node);
            let is_own = |problem: &&Finding| problem.rule == Rule::NoFailover && problem.subject.node() == Some(node);
            let standing = match self.findings().iter().find(is_own) {
                Some(problem) if problem.is_ignored => Accepted,
                Some(_) => continue,
                None => Doubted,
            };
            evidence.push(Failover.is(standing, "no failover").because(obstacle.description.as_str()).minor());
        }
        evidence
    }
}
