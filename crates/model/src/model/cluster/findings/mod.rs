//! The findings: problems of the cluster, each with its evidence and a fix.
//!
//! A rule has three results: found, not found, or unknown. Unknown never counts as healthy.
//!
//! - **`rules.rs` is the table of rules**: for each its id, its check, and a column for each question about it.
//! - **Logic reads the types of a `Finding`**, and not its text: a `Rule`, a `Topic`, a severity and the steps of its fix.
//!   Screens and reports print that text, and `Cluster::problem` leads back from its key.
//! - **One function creates the problem for one fault.** `setup` checks the configuration and the files of the nodes,
//!   and calls the same functions as the rules on the status. `observe/setup` gives it its facts: from a CIB alone for
//!   an edit, and with the nodes' reports for the monitor and for an adopted cluster. A preview cites a problem with
//!   `Remark::citing`.
//! - **The list of findings is flat; readers get its outline.** `causes.rs` names what each can follow from, and
//!   `outline.rs` selects one cause for each. The headline, `status` and the pane show those groups.
//! - **A group is an incident, and has one explanation** (`explanation.rs`). `status`, `why`, the monitor and the history draw it.
//! - **The verdict is a claim** (`claim/health.rs`), which names the findings of `ignored.rs`. `delays.rs` says
//!   how long one answer waits for a finding with a delay.
//! - **A `Fix` becomes text when its reader is known** (`model/values/fixes.rs`). Its parts are advice, commands as lists of
//!   arguments, and hatui's own ways (`Remedy`): a key on the screen, `hatui …` in a shell. A name from a node enters a
//!   command only through `argv!`, which quotes it.

use core::cmp::Reverse;
use core::time::Duration;
use std::collections::BTreeMap;

use self::rule::Delay;
use crate::model::values::state_macros::states;
use crate::model::values::text::Text;
use crate::wire::Stamp;

mod beginning;
mod causes;
mod checks;
mod config;
mod context;
mod copies;
pub mod databases;
pub mod delays;
mod devices;
mod discarded_cib;
pub mod down_title;
mod errors;
pub mod explanation;
pub mod failover;
mod failures;
mod feeds;
mod fencing;
pub(in crate::model) mod finding;
mod first_failure;
mod foretold;
mod hosts;
mod ignored;
mod inspection;
mod instances;
mod involved;
mod last_change;
mod links;
mod machines;
mod needs;
pub(crate) mod network;
mod nodes;
mod operations;
pub(in crate::model) mod outline;
mod owners;
pub mod placement;
mod programs;
mod quorum;
mod readiness;
mod remote_nodes;
mod replication;
mod resources;
mod returns;
mod rule;
pub(in crate::model) mod rules;
mod runs;
mod sbd;
pub mod setup;
mod stranded;
mod survival;
mod tables;
mod tickets;
pub(in crate::model) mod topic;
mod unfencing;
mod values;

pub(crate) use crate::model::tools::pacemaker::status::UNFENCE;
pub use checks::rule_names;
pub(crate) use config::{drbd_fence_removal, end_of_rebuild};
pub use fencing::{ADD_FENCE_DEVICE, manual_fencing_steps};
pub use finding::Quote;
pub(in crate::model) use finding::{Finding, FindingKey};
pub use foretold::TroubledAction;
pub use ignored::{FindingPattern, PatternError};
pub(super) use instances::surplus_instances;
pub(super) use involved::chain_of;
pub(crate) use nodes::SHOW_HEALTH;
pub(crate) use outline::FindingOutline;
pub(in crate::model) use outline::{FindingGroup, GroupRelation};
pub(in crate::model) use rules::Rule;
pub(super) use runs::planned_findings;
pub(in crate::model) use topic::Topic;
pub use unfencing::Unfencing;

use checks::named;
pub(super) use checks::run_rules;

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

/// The result of a rule for one subject.
pub(super) enum RuleOutcome {
    /// Found. Shown once it has lasted this long: many states are normal for a moment.
    Found(Box<Finding>, Duration),
    /// Not enough data: which data is missing.
    Unknown(FindingKey, Text),
}

// One constructor for each severity.
fn critical(rule: Rule, subject: impl Into<Topic>, title: impl AsRef<str>) -> Finding {
    Finding::new(rule, subject, Severity::Critical, title)
}
fn warning(rule: Rule, subject: impl Into<Topic>, title: impl AsRef<str>) -> Finding {
    Finding::new(rule, subject, Severity::Warning, title)
}
fn info(rule: Rule, subject: impl Into<Topic>, title: impl AsRef<str>) -> Finding {
    Finding::new(rule, subject, Severity::Info, title)
}

/// Found, and shown after the fixed delay of its rule.
fn raise(finding: Finding) -> RuleOutcome {
    let seconds = finding.rule.delay_s();
    RuleOutcome::Found(Box::new(finding), Duration::from_secs(seconds))
}

/// Found, and shown once it has lasted for some seconds, which depend on the case.
fn raise_after(finding: Finding, seconds: u64) -> RuleOutcome {
    let delay = finding.rule.row().delay;
    debug_assert!([Delay::ByCase, Delay::Seconds(seconds)].contains(&delay), "{} has a fixed delay", finding.rule);
    RuleOutcome::Found(Box::new(finding), Duration::from_secs(seconds))
}

/// Not enough data: which data is missing.
fn unknown(rule: Rule, subject: impl Into<Topic>, missing: &str) -> RuleOutcome {
    RuleOutcome::Unknown(FindingKey::of(rule, &subject.into()), Text::new(missing))
}

/// The results of all rules at one moment.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct RuleResults {
    /// The findings, worst first, causes before their consequences.
    pub(crate) findings: Vec<Finding>,
    /// The findings that could not be checked, with the missing data.
    pub(crate) unknown: Vec<(FindingKey, Text)>,
    /// When each problem that is not shown yet becomes a finding. The wait for first data has a limit of its own.
    pub(super) due: Vec<Stamp>,
}

/// Sorts the results: one finding for each key, each with the moment it began.
///
/// `since` keeps the first moment of each finding, also of those not shown yet. Evidence that is also in `old`, the
/// findings of the previous refresh, keeps its age.
pub(super) fn settle(
    results: Vec<RuleOutcome>,
    since: &mut BTreeMap<FindingKey, Stamp>,
    old: &[Finding],
    now: Stamp,
) -> RuleResults {
    let mut found: BTreeMap<FindingKey, (Finding, Duration)> = BTreeMap::new();
    let mut unknown = Vec::new();
    for result in results {
        let (finding, after) = match result {
            RuleOutcome::Found(finding, after) => (*finding, after),
            RuleOutcome::Unknown(key, missing) => {
                unknown.push((key, missing));
                continue;
            }
        };
        let key = finding.key.clone();
        let worse = found.get(&key).is_none_or(|(known, _)| known.severity < finding.severity);
        if worse {
            found.insert(key, (finding, after));
        }
    }
    since.retain(|key, _| found.contains_key(key));
    let old: BTreeMap<&FindingKey, &Finding> = old.iter().map(|known| (&known.key, known)).collect();
    let mut findings = Vec::new();
    let mut due = Vec::new();
    for (key, (mut finding, after)) in found {
        let began = since.get(&key).copied().unwrap_or(now).min(finding.since);
        since.insert(key, began);
        if now.since(began) < after {
            due.extend((!finding.rule.is_missing_data() || after < delays::LONGEST_DELAY).then(|| began + after));
            continue;
        }
        finding.since = began;
        let before = old.get(&finding.key);
        for evidence in finding.quotes.iter_mut().map(|quote| &mut quote.line).chain(&mut finding.evidence) {
            let known = before.and_then(|known| {
                known
                    .all_evidence()
                    .find(|earlier| earlier.node == evidence.node && earlier.description == evidence.description)
            });
            evidence.at = known.map_or(evidence.at, |known| known.at.min(evidence.at));
        }
        findings.push(finding);
    }
    // The sort is stable, so the subjects of a rule stay in the order of their keys.
    findings.sort_by_key(|finding| (Reverse(finding.severity), finding.rule));
    RuleResults { findings, unknown, due }
}
