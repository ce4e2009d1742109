//! The copies that remain when nodes are lost. The scheduler does not consider them.

use super::super::preview::losses::effect_remark;
use super::{AnswerReason, Outlook};
use crate::model::copies::profiles::Election;
use crate::model::copies::{CopyLoss, CopyRole, CopySet, DataCopy};
use crate::model::{DiskState, NodeName, ReplicaSet, ReplicaVolume};
use crate::situation::drbd_quorum::{Departure, LeavingCopies};
use crate::situation::operands::list;
use crate::situation::remark::RemarkLevel;
use crate::situation::{Situation, is_drbd, progress_suffix};

/// The reasons from the copies if these nodes are lost.
pub(crate) fn reasons_without(situation: Situation<'_>, lost: &[NodeName], departure: Departure) -> Vec<AnswerReason> {
    let databases = situation.cluster.databases.sets.iter();
    let of_databases = databases.flat_map(|set| database_reasons(set, lost, departure, situation));
    drbd_reasons(situation, lost, departure).into_iter().chain(of_databases).collect()
}

fn database_reasons(
    set: &CopySet,
    lost: &[NodeName],
    departure: Departure,
    situation: Situation<'_>,
) -> Vec<AnswerReason> {
    let moves = if departure == Departure::Stop { set.stop_of(lost) } else { set.loss_of(lost) };
    let mut reasons = Vec::new();
    for effect in situation.cluster.data_effects(set, &moves) {
        let remark = effect_remark(set, effect);
        let level = if remark.level > RemarkLevel::Warn { Outlook::Down } else { Outlook::Fine };
        reasons.push(AnswerReason::new(level, remark.text).with_fix(remark.fix.as_ref(), situation));
    }
    let Some(primary) = set.primary().filter(|_| set.profile.election != Election::All) else { return reasons };
    let (name, is_hit) = (&set.name, lost.contains(&primary.node));

    let (gone, left): (Vec<&DataCopy>, Vec<&DataCopy>) =
        set.copies.iter().filter(|copy| copy.role == CopyRole::Standby).partition(|copy| lost.contains(&copy.node));
    let follows = |copy: &&DataCopy| !copy.state.is_bad();
    if !is_hit && gone.iter().any(follows) && !left.is_empty() && !left.iter().any(follows) {
        reasons.push(AnswerReason::new(Outlook::Degraded, format!("no standby of {name} that follows would be left")));
    }
    // Only an agent that compares the copies hands the last commits over.
    let is_handover = departure == Departure::Stop && set.profile.election == Election::Newest;
    for copy in left.into_iter().filter(|copy| is_hit && copy.veto.is_none()) {
        let loss = if is_handover && copy.loss() == CopyLoss::LastCommits { CopyLoss::Nothing } else { copy.loss() };
        reasons.push(AnswerReason::new(Outlook::Fine, format!("if {name} is promoted on {}: {loss}", copy.node)));
    }
    reasons
}

fn drbd_reasons(situation: Situation<'_>, lost: &[NodeName], departure: Departure) -> Vec<AnswerReason> {
    let replicas = &situation.cluster.state().replicas;
    if replicas.is_empty() && situation.primitives().any(is_drbd) {
        let message = "state of the DRBD copies unknown";
        return vec![AnswerReason::new(Outlook::Unknown, message)];
    }
    replicas
        .iter()
        .flat_map(|replica| replica_reasons(LeavingCopies { situation, replica, nodes: lost, departure }))
        .collect()
}

fn replica_reasons(leaving: LeavingCopies<'_>) -> Vec<AnswerReason> {
    let replica = leaving.replica;
    let mut reasons: Vec<AnswerReason> = Vec::new();
    let many = replica.volumes.len() > 1;
    for volume in &replica.volumes {
        let name = if many { format!("{}/{}", replica.name, volume.number) } else { replica.name.to_string() };
        reasons.extend(volume_reasons(&name, replica, volume, leaving.nodes));
        let shortage = leaving.shortage_of(volume);
        reasons.extend(shortage.map(|shortage| {
            AnswerReason::new(Outlook::Down, shortage).with_fix(Some(&leaving.fix()), leaving.situation)
        }));
    }
    reasons
}

fn volume_reasons(name: &str, replica: &ReplicaSet, volume: &ReplicaVolume, lost: &[NodeName]) -> Vec<AnswerReason> {
    let copies = || volume.copies.iter().filter(|copy| !copy.client);
    if !copies().any(|copy| lost.contains(&copy.node)) {
        return Vec::new();
    }
    let rest: Vec<_> = copies().filter(|copy| !lost.contains(&copy.node)).collect();
    let left = replica.without(volume, lost);
    let mut reasons = Vec::new();
    match left.current.as_slice() {
        [] if rest.iter().any(|copy| copy.disk.is_none()) => {
            let message = format!("state of the remaining copies of {name} unknown");
            reasons.push(AnswerReason::new(Outlook::Unknown, message));
        }
        [] if !left.maybe_old.is_empty() => {
            let message =
                format!("remaining copies of {name} are not connected and may be outdated: {}", list(&left.maybe_old));
            reasons
                .push(AnswerReason::new(Outlook::Down, message).help("connect them and wait until they are UpToDate"));
        }
        [] if rest.is_empty() => {
            reasons.push(AnswerReason::new(Outlook::Down, format!("no copy of {name} would be left")));
        }
        [] => {
            let describe = |copy: &&crate::model::VolumeCopy| {
                format!("{} {}", copy.node, copy.disk.as_ref().map_or("unknown", DiskState::word))
            };
            let states: Vec<String> = rest.iter().map(describe).collect();
            let message = format!("no UpToDate copy of {name} would be left: {}", list(&states));
            reasons.push(AnswerReason::new(Outlook::Down, message).help("wait until another copy is UpToDate"));
        }
        [one] => {
            reasons.push(AnswerReason::new(Outlook::Fine, format!("1 UpToDate copy of {name} left: {one}")));
        }
        more => {
            let message = format!("{} UpToDate copies of {name} left: {}", more.len(), list(more));
            reasons.push(AnswerReason::new(Outlook::Fine, message));
        }
    }
    for resync in volume.resyncs() {
        let (source, target) = (lost.contains(&resync.source), lost.contains(&resync.target));
        if source || target {
            let message = format!(
                "resync of {name} from {} to {}{} would stop",
                resync.source,
                resync.target,
                progress_suffix(resync)
            );
            reasons.push(AnswerReason::new(Outlook::Degraded, message).help("wait for the resync"));
        }
    }
    reasons
}
