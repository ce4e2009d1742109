//! Removal of left-over constraints, each by its exact id.

use super::super::review::lost_protection;
use super::{ActionPlan, ConfigChange, Expect, NodeName, PlanDraft, Refusal, RemarkLevel, ResourceId, Text, Undo};
use crate::model::{Fix, LeftoverKind, Location, Remedy, Score, fix};
use crate::situation::command::native;

/// Removes constraints.
pub(super) fn clear(mut draft: PlanDraft<'_>, ids: &[Text]) -> Result<ActionPlan, Refusal> {
    let situation = draft.situation;
    draft.name = ids.first().map_or_default(ToString::to_string);
    let Some(locations) = situation.locations() else {
        draft.refuse("constraints unknown", Fix::advice("wait until a node reports them"));
        return draft.finish(Undo::No(String::new()));
    };
    if ids.is_empty() {
        draft.refuse_needless("no constraint is left over");
    }
    draft.require_dc();
    if situation.has_quorum() == Some(false) {
        draft.remark(
            RemarkLevel::Warn,
            "no quorum: the change may be refused, or lost when other nodes join",
            Fix::advice("bring more nodes online"),
        );
    }
    let mut until = Vec::new();
    for id in ids {
        if !native::is_id(id) {
            draft.refuse(
                format!("invalid constraint id: {id}"),
                fix!["see ", Remedy::Pane("findings"), " for left-over constraints"],
            );
            continue;
        }
        let Some(location) = locations.iter().find(|location| location.id == *id) else {
            let known = locations.iter().map(|location| location.id.as_str());
            let message = crate::situation::remark::no_such("location constraint", id, known);
            draft.refuse(message, fix!["see ", Remedy::Pane("findings"), " for left-over constraints"]);
            continue;
        };
        match location.left_by_move() {
            Some(LeftoverKind::DrbdHandler) if situation.cluster.state().is_in_sync_for(location) => {
                draft.note(format!("{id}: set by DRBD's fence-peer handler; all copies are UpToDate again"));
            }
            Some(LeftoverKind::DrbdHandler) => draft.remarks.extend(lost_protection(location, situation)),
            Some(LeftoverKind::Lease) if location.lease_ends().is_none() => {
                draft.note(format!("{id}: constraint of a hatui move, kept on purpose"));
            }
            Some(LeftoverKind::Lease) if location.is_under_way(situation.now) => draft.remark(
                RemarkLevel::Warn,
                format!("{id}: constraint of a hatui move that may still be running"),
                Fix::advice("wait until the move is finished"),
            ),
            Some(LeftoverKind::Lease) if location.is_over(situation.now) => {
                draft.note(format!("{id}: expired constraint of a hatui move, without effect"));
            }
            Some(LeftoverKind::Lease) => {
                draft.note(format!("{id}: left over from an interrupted hatui move"));
            }
            Some(LeftoverKind::Ban | LeftoverKind::Prefer) => {}
            None => draft.remark(
                RemarkLevel::Raise,
                format!("{id}: not left over from a move, probably set on purpose"),
                Fix::advice("ask the other administrators first"),
            ),
        }
        if let Some(resource) = &location.resource {
            draft.note(format!("{id}: {}", describe_effect(location)));
            draft.about.push(resource.clone());
            draft.keys.extend(situation.keys(&[resource]));
        }
        let removed = Expect::Constraint(id.clone(), false);
        until.push(removed.clone());
        draft.expected.push(removed.clone());
        draft.change(
            format!("remove constraint {id}"),
            ConfigChange::constraint(native::remove_constraint(id)),
            vec![removed],
        );
    }
    let what = if ids.len() == 1 { "the constraint is" } else { "the constraints are" };
    draft.wait(format!("until {what} removed"), until, "removed constraints stay removed");
    draft.request = draft.preview_request();
    draft.finish(Undo::Words("repeat the move, ban or constraint".to_owned()))
}

/// The effect of a constraint as text.
fn describe_effect(location: &Location) -> String {
    let resource = location.resource.as_ref().map_or("resources", ResourceId::as_str);
    let node = location.node.as_ref().map_or("some nodes", NodeName::as_str);
    let role = location.role.as_ref().map_or_else(String::new, |role| format!(" ({role})"));
    let until = location.ends.as_ref().map_or_else(String::new, |ends| format!(" until {ends}"));
    match location.score {
        Some(Score::MinusInfinity) => format!("bans {resource}{role} from {node}{until}"),
        Some(Score::Infinity) => format!("pins {resource}{role} to {node}{until}"),
        Some(Score::Of(score)) => format!("score {score} for {resource}{role} on {node}"),
        None => format!("rule for {resource}{role} on {node}"),
    }
}
