//! What `cluster survive` has left, until `cluster start` ends it.

use super::context::RuleContext;
use super::{RuleResult, raise, warning};
use crate::model::stored::FORCED_MARK;
use crate::model::survival::{SURVIVAL_OPTION, Survival};
use crate::model::units::joined;

pub(super) fn survived(context: &RuleContext<'_>) -> Vec<RuleResult> {
    let Some(survival) = survival(context) else { return Vec::new() };
    let mut forced = forced_votes(context, &survival);
    forced.extend(
        survival.copies.iter().map(|(name, age)| format!("{name} taken as the newest copy ({})", age.description())),
    );
    forced.extend(survival.without_quorum.iter().map(|name| format!("DRBD's quorum of {name} off")));
    let forced = if forced.is_empty() { "the constraint and the votes".to_owned() } else { forced.join("; ") };
    let members = context.status().into_iter().flat_map(|status| &status.members);
    let down = joined(members.filter(|member| !member.state().is_up()).map(|member| &member.name), ", ");
    let first = if down.is_empty() { String::new() } else { format!("repair and power on {down}, then ") };
    let finding = warning("survived", "cluster", survival.summary())
        .meaning("Left by `cluster survive`. `cluster start` undoes it in order: votes, DRBD's quorum, constraint")
        .help(format!("forced: {forced}. To end that, {first}press O, or: hatui run cluster start"));
    vec![raise(context.with_status_evidence(finding, format!("{SURVIVAL_OPTION}: {survival}")))]
}

/// The record. Release 0.2.0 wrote none: it left a raised `admin_epoch`, and its rule in the constraint of DRBD's handler.
pub(super) fn survival(context: &RuleContext<'_>) -> Option<Survival> {
    if let Some(value) = context.cluster.option(SURVIVAL_OPTION) {
        return Some(Survival::parse(value));
    }
    let at = context.state.partitions.first()?.cib?.raised_at()?;
    let status = context.status()?;
    let banned: Vec<_> = status.bans.iter().filter(|ban| ban.id.ends_with(FORCED_MARK)).map(|ban| &ban.node).collect();
    let (dead, nodes) =
        status.members.iter().map(|member| member.name.clone()).partition(|node| banned.contains(&node));
    Some(Survival { at: Some(at), nodes, dead, ..Survival::default() })
        .filter(|found| !found.nodes.is_empty() && !found.dead.is_empty())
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
