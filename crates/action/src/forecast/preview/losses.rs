//! The remarks on what a forecast costs: a fenced node, lost writes, and commits that hang.

use crate::forecast::settle::{Forecast, OldCopy};
use crate::model::cluster::copies::changes::{DataEffect, DataEffectKind};
use crate::model::cluster::equipment::LocalData;
use crate::model::cluster::findings::databases::problem;
use crate::model::tools::copies::{CopySet, DataCopy};
use crate::model::{DrbdName, Fix, NodeName, NodeState, QuorumPolicy, Rule, Topic, fix, own};
use crate::situation::Situation;
use crate::situation::remark::{Consequence, Remark, RemarkKind, RemarkLevel, RemarkMessage};

/// Whether a fencing of this node is neither due anyway, nor the restart of a guest.
pub(crate) fn is_healthy(node: &NodeName, situation: Situation<'_>) -> bool {
    let is_guest = situation.status().is_some_and(|status| status.host_of(node).is_some());
    situation.state(node).is_some_and(NodeState::is_up) && !is_guest
}

/// Whether the operator ignores the finding about this data.
pub(crate) fn is_accepted(data: &LocalData, situation: Situation<'_>) -> bool {
    let subject = Topic::from(&data.user.resource);
    situation.cluster.findings().iter().any(|own| own.is_ignored && own.is(Rule::DataOutsideVolume, &subject))
}

pub(crate) fn fencing(node: &NodeName, forecast: &Forecast, situation: Situation<'_>) -> Remark {
    let (text, fix) = match forecast.cause_of_fencing(node) {
        Some(failure) => (failure.fencing(), failure.fix.clone()),
        None if forecast.ends_quorum && situation.cluster.quorum_policy() == QuorumPolicy::Fence => (
            format!("{node} would be fenced by no-quorum-policy, because quorum is lost"),
            situation.cluster.bring_online_first("more nodes"),
        ),
        None => (
            format!("{node} would be fenced"),
            Fix::advice(format!("first repair and clean up what has failed on {node}")),
        ),
    };
    Remark::of_consequence(Consequence::Fencing(node.clone()), text).help(fix)
}

pub(crate) fn lost_writes(old: &OldCopy, situation: Situation<'_>) -> Remark {
    let cause = match situation.cluster.discarding_policy(&old.name) {
        Some(policy) => {
            format!("{}. When they connect, DRBD can discard the changes of one copy ({policy})", old.forecast())
        }
        None => old.forecast(),
    };
    Remark::lost_writes(&old.name, old.is_certain, &cause).help(way_to_newer_copy(&old.name, &old.newer, situation))
}

/// The writes that protocol A has not sent when these nodes are lost.
pub(crate) fn unsent_writes(lost: &[NodeName], situation: Situation<'_>) -> Vec<Remark> {
    let mut remarks = Vec::new();
    for replica in situation.cluster.state().replicas.iter().filter(|replica| replica.loses_last_writes(lost)) {
        let cause = format!("{} has protocol A, so its other copies can lack the last writes", replica.name);
        remarks.push(Remark::lost_writes(&replica.name, false, &cause));
    }
    remarks
}

pub(crate) fn way_to_newer_copy(name: &DrbdName, newer: &NodeName, situation: Situation<'_>) -> Fix {
    let replica = situation.replica(name);
    match situation.state(newer) {
        Some(NodeState::Standby) => fix!["first: ", own!["node", "online", newer]],
        Some(state) if !state.is_up() => fix![format!("first repair {newer}, then: "), own!["cluster", "start", newer]],
        _ => match replica.zip(replica.and_then(|replica| replica.split())) {
            Some((replica, connection)) => replica.way_out_of_split_brain(connection),
            None => Fix::advice(format!("first connect {name} to {newer}, and wait for the resync")),
        },
    }
}

/// The consequence of promoting a copy that does not follow.
pub(crate) fn loss_remark(set: &CopySet, copy: &DataCopy, is_certain: bool, situation: Situation<'_>) -> Remark {
    let (name, node, verb) = (&set.name, &copy.node, if is_certain { "is" } else { "can be" });
    let cause = format!("{name} {verb} promoted on {node}, whose copy is not replicating ({})", copy.trouble());
    Remark::lost_writes(name, is_certain, &cause).help(Fix::joined(problem(situation.cluster, set, copy).steps))
}

pub(crate) fn effect_remark(set: &CopySet, DataEffect { kind, text, fix }: DataEffect) -> Remark {
    let remark = match kind {
        DataEffectKind::NotChecked => {
            Remark { kind: RemarkKind::UncheckedCopy, ..Remark::new(RemarkLevel::Warn, text) }
        }
        DataEffectKind::Wait if set.primary().is_none() => Remark::new(RemarkLevel::Warn, text),
        DataEffectKind::Pause | DataEffectKind::Repair => Remark::new(RemarkLevel::Warn, text),
        DataEffectKind::Hang | DataEffectKind::Wait | DataEffectKind::NoPromotion => {
            Remark::new(RemarkLevel::Raise, RemarkMessage::outage(text))
        }
        DataEffectKind::NoTakeover => Remark::new(RemarkLevel::Raise, text),
        DataEffectKind::OldPrimary(node) => Remark::of_consequence(Consequence::OldPrimary(node), text),
        DataEffectKind::Emptied => Remark::lost_writes(&set.name, true, &text),
        DataEffectKind::StaleCopy => Remark::lost_writes(&set.name, false, &text),
    };
    remark.help(fix)
}
