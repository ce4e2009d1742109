//! The findings: problems of the cluster, each with its evidence and a fix.
//!
//! A rule has three results: found, not found, or unknown ([`RuleResult::Unknown`]). Unknown never counts as healthy.

use core::time::Duration;
use std::collections::BTreeMap;

use super::state_macros::states;
use super::{ClusterState, ReplicaSet, Text};
use crate::wire::{NodeKey, Stamp};

mod config;
mod context;
mod copies;
pub(crate) mod failover;
mod feeds;
mod fencing;
mod hosts;
mod ignored;
mod links;
mod nodes;
mod operations;
mod quorum;
mod readiness;
mod replication;
mod resources;
mod rules;
mod survival;

use context::RuleContext;
pub(crate) use fencing::{ADD_FENCE_DEVICE, manual_fencing_steps};
pub(crate) use ignored::{FindingPattern, PatternError};
pub(crate) use nodes::SHOW_HEALTH;
pub(crate) use quorum::START_MISSING;
pub use rules::names as rule_names;

pub use crate::compat::model_findings::*;
pub(super) use rules::{rank, run_rules};

states! {
    /// The severity of a finding or event.
    Severity {
        /// Information: no action needed.
        Info = "info",
        /// A problem that has not stopped a service yet.
        Warning = "warning",
        /// A service is down, or data is at risk.
        Critical = "critical",
    }
}

/// The identity of a finding over time.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FindingKey {
    /// The name of the rule: words joined by `-` (`no-quorum`).
    pub rule: &'static str,
    /// The node, resource or link; `cluster` for the whole cluster.
    pub subject: Text,
}

impl FindingKey {
    /// Whether its subject is this DRBD resource, or a volume of it: `store/1`.
    pub(crate) fn is_about(&self, replica: &ReplicaSet) -> bool {
        self.subject.split(' ').any(|word| word.split('/').next() == Some(replica.name.as_str()))
    }
}

/// A problem of the cluster, or information about it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Finding {
    /// The rule and its subject.
    pub key: FindingKey,
    /// The severity.
    pub severity: Severity,
    /// The title: state and cause in one line, without a full stop.
    pub words: Text,
    /// The consequence, unless the title contains it.
    pub meaning: Option<Text>,
    /// The facts it is based on, with their sources.
    pub evidence: Vec<Evidence>,
    /// Since when, by hatui's clock.
    pub since: Stamp,
    /// The fix: commands that work as written, or steps, one per line; empty: none. A command without a node runs on any
    /// node of the cluster, `ha-node-1# command` on this one.
    pub help: Vec<Text>,
}

/// A fact that a finding is based on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Evidence {
    /// The source: the node that reports it.
    pub node: NodeKey,
    /// Since when it reports it, by hatui's clock.
    pub at: Stamp,
    /// The fact, in the words of the tool.
    pub words: Text,
}

/// The result of a rule for one subject.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RuleResult {
    /// Found. Shown once it has lasted this long: many states are normal for a moment.
    Found(Finding, Duration),
    /// Not enough data: which data is missing.
    Unknown(FindingKey, Text),
}

impl Finding {
    /// A finding without evidence and fix, which begins when it is first found.
    pub fn new(rule: &'static str, subject: &str, severity: Severity, title: impl AsRef<str>) -> Self {
        Self {
            key: FindingKey { rule, subject: Text::new(subject) },
            severity,
            words: Text::new(title.as_ref()),
            meaning: None,
            evidence: Vec::new(),
            since: Stamp::from_micros(u64::MAX),
            help: Vec::new(),
        }
    }

    /// Sets the moment at which it began, where that is known.
    #[must_use]
    pub fn since(self, since: Stamp) -> Self {
        Self { since, ..self }
    }

    /// Adds a fact that a node has reported since `at`.
    #[must_use]
    pub fn evidence(mut self, node: &NodeKey, at: Stamp, text: impl AsRef<str>) -> Self {
        self.evidence.push(Evidence { node: node.clone(), at, words: Text::new(text.as_ref()) });
        self
    }

    /// Sets the consequence.
    #[must_use]
    pub fn meaning(mut self, text: impl AsRef<str>) -> Self {
        self.meaning = Some(Text::new(text.as_ref()));
        self
    }

    /// Adds a line to the fix.
    #[must_use]
    pub fn help(mut self, line: impl AsRef<str>) -> Self {
        self.help.push(Text::new(line.as_ref()));
        self
    }

    /// Adds several lines to the fix.
    #[must_use]
    pub fn steps(self, steps: impl IntoIterator<Item = String>) -> Self {
        steps.into_iter().fold(self, Self::help)
    }
}

// One constructor for each severity.
fn critical(rule: &'static str, subject: &str, title: impl AsRef<str>) -> Finding {
    Finding::new(rule, subject, Severity::Critical, title)
}
fn warning(rule: &'static str, subject: &str, title: impl AsRef<str>) -> Finding {
    Finding::new(rule, subject, Severity::Warning, title)
}
fn info(rule: &'static str, subject: &str, title: impl AsRef<str>) -> Finding {
    Finding::new(rule, subject, Severity::Info, title)
}

/// Found, and shown at once.
fn raise(finding: Finding) -> RuleResult {
    raise_after(finding, 0)
}

/// Found, and shown once it has lasted for some seconds.
fn raise_after(finding: Finding, seconds: u64) -> RuleResult {
    RuleResult::Found(finding, Duration::from_secs(seconds))
}

/// Not enough data: which data is missing.
fn unknown(rule: &'static str, subject: &str, missing: &str) -> RuleResult {
    RuleResult::Unknown(FindingKey { rule, subject: Text::new(subject) }, Text::new(missing))
}

/// A rule. A subject without a result has no problem.
pub(super) type Rule = fn(&RuleContext<'_>) -> Vec<RuleResult>;

/// The results of all rules at one moment.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct RuleResults {
    /// The findings, worst first, causes before their consequences.
    pub(super) findings: Vec<Finding>,
    /// The findings that could not be checked, with the missing data.
    pub(super) unknown: Vec<(FindingKey, Text)>,
}

/// Sorts the results: one finding for each key, each with the moment it began.
///
/// `since` keeps the first moment of each finding, also of those not shown yet. Evidence that is also in `old`, the
/// findings of the previous refresh, keeps its age.
pub(super) fn settle(
    results: Vec<RuleResult>,
    since: &mut BTreeMap<FindingKey, Stamp>,
    old: &[Finding],
    now: Stamp,
) -> RuleResults {
    let mut found: BTreeMap<FindingKey, (Finding, Duration)> = BTreeMap::new();
    let mut unknown = Vec::new();
    for result in results {
        let (finding, after) = match result {
            RuleResult::Found(finding, after) => (finding, after),
            RuleResult::Unknown(key, missing) => {
                unknown.push((key, missing));
                continue;
            }
        };
        let worse = found.get(&finding.key).is_none_or(|(known, _)| known.severity < finding.severity);
        if worse {
            found.insert(finding.key.clone(), (finding, after));
        }
    }
    since.retain(|key, _| found.contains_key(key));
    let mut findings = Vec::new();
    for (key, (mut finding, after)) in found {
        let began = since.get(&key).copied().unwrap_or(now).min(finding.since);
        since.insert(key.clone(), began);
        if now.since(began) < after {
            continue;
        }
        finding.since = began;
        let before = old.iter().find(|known| known.key == key);
        for evidence in &mut finding.evidence {
            let known = before.and_then(|known| {
                known.evidence.iter().find(|earlier| earlier.node == evidence.node && earlier.words == evidence.words)
            });
            evidence.at = known.map_or(evidence.at, |known| known.at.min(evidence.at));
        }
        findings.push(finding);
    }
    findings.sort_by(|a, b| (b.severity, rank(a.key.rule), &a.key).cmp(&(a.severity, rank(b.key.rule), &b.key)));
    RuleResults { findings, unknown }
}

states! {
    /// The state of the cluster in one word.
    Verdict {
        /// No problem found.
        Healthy = "HEALTHY",
        /// A problem that has not stopped a service yet.
        Degraded = "DEGRADED",
        /// A service is down, or data is at risk.
        Critical = "CRITICAL",
        /// Not enough data.
        Unknown = "UNKNOWN",
    }
}

impl Verdict {
    /// Its place in a list that begins with the worst.
    pub(crate) fn rank(self) -> u8 {
        match self {
            Self::Critical => 0,
            Self::Unknown => 1,
            Self::Degraded => 2,
            Self::Healthy => 3,
        }
    }

    /// The verdict for a cluster state with these findings.
    pub fn of(state: &ClusterState, findings: &[Finding]) -> Self {
        let worst = findings.iter().map(|finding| finding.severity).max();
        Self::with_worst(state, findings, worst, state.replicas.iter().find(|replica| !replica.is_in_sync()))
    }

    /// The same, if only this severity and this DRBD resource count.
    pub(super) fn with_worst(
        state: &ClusterState,
        findings: &[Finding],
        worst: Option<Severity>,
        out_of_sync: Option<&ReplicaSet>,
    ) -> Self {
        let fresh = state.has_fresh_status();
        if findings.iter().any(|finding| finding.key.rule == "cluster-down") {
            return Self::Critical;
        }
        if !fresh && !findings.iter().any(|finding| finding.key.rule == "without-pacemaker") {
            return Self::Unknown;
        }
        match worst {
            Some(Severity::Critical) => Self::Critical,
            Some(Severity::Warning) => Self::Degraded,
            // A node without data yet may report a problem.
            Some(Severity::Info) | None if state.awaits_first_data() => Self::Unknown,
            // A copy that is not connected yet reports UpToDate but may be old: for some seconds without a finding.
            Some(Severity::Info) | None if out_of_sync.is_some() => Self::Degraded,
            Some(Severity::Info) | None => Self::Healthy,
        }
    }
}
