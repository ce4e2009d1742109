//! What `cluster survive` has left, until `cluster start` ends it.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::context::RuleContext;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, raise, warning};
use crate::model::reports::connection::Freshness;
use crate::model::tools::outage::survival::{SURVIVAL_OPTION, Survival};
use crate::model::values::fixes::{Remedy, fix};
use crate::model::values::ids::{DrbdName, NodeName};
use crate::model::values::units::joined;

/// The longest time until a watcher reports a change of DRBD's options.
const POLICIES_DELAY: Duration = Duration::from_secs(70);

pub(super) fn survived(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let Some(survival) = survival(context) else { return Vec::new() };
    let mut forced = forced_votes(context, &survival);
    forced.extend(
        survival.copies.iter().map(|(name, age)| format!("{name} taken as the newest copy ({})", age.description())),
    );
    forced.extend(survival.without_quorum.iter().map(|name| format!("DRBD's quorum of {name} off")));
    forced.extend(survival.disabled_units.keys().map(|node| format!("no start at boot on {node}")));
    let forced = if forced.is_empty() { "the constraint and the votes".to_owned() } else { forced.join("; ") };
    let members = context.status().into_iter().flat_map(|status| &status.members);
    let down = joined(members.filter(|member| !member.state().is_up()).map(|member| &member.name), ", ");
    let first = if down.is_empty() { String::new() } else { format!("repair and power on {down}, then ") };
    let finding = warning(Rule::Survived, Topic::Cluster, survival.summary())
        .meaning("Left by `cluster survive`. `cluster start` undoes it in order: votes, DRBD's quorum, constraint")
        .help(fix![format!("forced: {forced}. To end that: {first}"), Remedy::StartCluster]);
    vec![raise(context.with_status_evidence(finding, format!("{SURVIVAL_OPTION}: {survival}")))]
}

/// The record, or what release 0.2.0 has left in its place. The status shows a rule as one ban for each node that it excludes.
pub(super) fn survival(context: &RuleContext<'_>) -> Option<Survival> {
    if let Some(value) = context.cluster.option(SURVIVAL_OPTION) {
        return Some(Survival::parse(value));
    }
    let version = context.state.partitions.first()?.cib.filter(|version| version.raised_at().is_some())?;
    let status = context.status()?;
    let mut banned: BTreeMap<&str, BTreeSet<NodeName>> = BTreeMap::new();
    for ban in &status.bans {
        banned.entry(ban.id.as_str()).or_default().insert(ban.node.clone());
    }
    banned.into_iter().find_map(|(rule_id, dead)| {
        let allowed = status.members.iter().map(|member| &member.name).filter(|node| !dead.contains(*node));
        let found = Survival::unrecorded(Some(version.admin_epoch), rule_id, allowed.cloned().collect())?;
        Some(Survival { dead, ..found })
    })
}

/// Whether `cluster survive` explains the `quorum off` that a node reports. The report can outlast the record, because a watcher
/// reads DRBD's options only once a minute.
pub(super) fn explains_quorum_off(context: &RuleContext<'_>, name: &DrbdName, node: &NodeName) -> bool {
    if let Some(survival) = survival(context) {
        return survival.without_quorum.contains(name);
    }
    let Some(view) = context.cluster.connected_view(node) else { return false };
    let has_survived = view.cib.as_ref().is_some_and(|cib| cib.value.version.raised_at().is_some());
    let Some(policies) = view.drbd_policies.as_ref().filter(|_| has_survived) else { return false };
    context.configured(|view| view.options.as_ref()).is_some_and(|(_, options)| {
        // The first reports of a session arrive together, and show no change.
        options.since.since(policies.since) > Freshness::SILENT && context.now.since(options.since) < POLICIES_DELAY
    })
}

/// Votes are not in the record, because they last only until Corosync restarts.
fn forced_votes(context: &RuleContext<'_>, survival: &Survival) -> Vec<String> {
    let Some(quorum) = &context.state.quorum else { return Vec::new() };
    let added = quorum
        .members
        .iter()
        .filter_map(|voter| Some(format!("{} has {} votes", voter.name, voter.votes.filter(|votes| *votes > 1)?)));
    let nodes = survival.nodes.len() + survival.dead.len();
    let lowered = quorum.expected_votes.filter(|votes| (*votes as usize) < nodes);
    added.chain(lowered.map(|votes| format!("expected votes lowered to {votes}"))).collect()
}
