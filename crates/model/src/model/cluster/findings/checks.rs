//! Runs the checks of the table in `rules.rs`.

use super::context::RuleContext;
use super::rule::{Counts, Needs, RuleCheck};
use super::rules::{RULES, Rule};
use super::topic::Topic;
use super::{RuleOutcome, databases, errors, network, runs, unknown};
use crate::model::cluster::reducer::Cluster;
use crate::model::reports::connection::Feed;
use crate::model::reports::observation::DrbdMode;
use crate::wire::Stamp;

impl Needs {
    /// Whether the data is current. Otherwise a rule can only repeat the last known state.
    fn is_met(self, context: &RuleContext<'_>) -> bool {
        match self {
            Self::Status => context.status_is_fresh(),
            Self::Quorum => context.status_is_fresh() || context.cluster.has_current_quorum(context.now),
            Self::Links => context.fresh(Feed::Corosync).any(|(_, view)| view.links.is_some()),
            Self::Drbd => context
                .fresh(Feed::Drbd)
                .any(|(_, view)| view.drbd.is_some() || view.drbd_mode == Some(DrbdMode::Absent)),
            Self::Options => context.fresh(Feed::Pacemaker).any(|(_, view)| view.options.is_some()),
            Self::Machines => context.fresh(Feed::Corosync).next().is_some(),
        }
    }

    fn missing(self) -> &'static str {
        match self {
            Self::Status => "no current cluster status",
            Self::Quorum => "no current quorum data",
            Self::Links => "no current link data",
            Self::Drbd => "no current DRBD data",
            Self::Options => "no current cluster options",
            Self::Machines => "no data of the machines",
        }
    }
}

/// The names of all possible findings, causes first.
pub fn rule_names() -> impl Iterator<Item = &'static str> {
    Rule::monitored().map(Rule::id)
}

/// The rule with an id that comes from outside.
pub(in crate::model) fn named(id: &str) -> Option<Rule> {
    Rule::monitored().find(|rule| rule.id().eq_ignore_ascii_case(id))
}

/// Runs all rules.
pub(in crate::model) fn run_rules(cluster: &Cluster, now: Stamp) -> Vec<RuleOutcome> {
    let context = RuleContext::new(cluster, now);
    let mut results = Vec::new();
    for row in RULES.iter().filter(|row| row.checked_with() == Some(row.rule)) {
        if let Some(needs) = row.needs
            && !needs.is_met(&context)
        {
            for unchecked in RULES.iter().filter(|other| other.checked_with() == Some(row.rule)) {
                results.push(unknown(unchecked.rule, Topic::Cluster, needs.missing()));
            }
        }
        if let RuleCheck::Own(check) = row.check {
            results.extend(check(&context));
        }
    }
    network::explain(&context, &mut results);
    super::stranded::correct_fixes(&context, &mut results);
    for result in &mut results {
        if let RuleOutcome::Found(problem, _) = result {
            cluster.check_premises(&mut problem.steps);
        }
    }
    runs::correct_fixes(&context, &mut results);
    errors::quote(&context, &mut results);
    databases::correct_fixes(&context, &mut results);
    super::returns::correct_fixes(&context, &mut results);
    super::returns::offer_ways_back(&context, &mut results);
    for result in &mut results {
        if let RuleOutcome::Found(_, delay) = result {
            *delay = super::delays::in_force(*delay, cluster);
        }
    }
    if cluster.is_recorded() {
        results.retain(|result| {
            let RuleOutcome::Found(finding, _) = result else { return true };
            finding.rule.row().counts != Some(Counts::Live)
        });
    }
    results
}
