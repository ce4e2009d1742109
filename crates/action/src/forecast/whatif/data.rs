//! The copies that remain when nodes are lost. The scheduler does not consider them.

use std::collections::BTreeMap;

use super::super::preview::losses::effect_remark;
use super::claims::Grounds;
use super::{AnswerReason, Question};
use crate::forecast::settle::Forecast;
use crate::model::claim::Verdict;
use crate::model::claim::{ClaimCondition, ClaimEvidence, ClaimStanding, WritePause};
use crate::model::cluster::copies::changes::{DataEffectKind, InstanceMoves};
use crate::model::tools::copies::profiles::Election;
use crate::model::tools::copies::{CopyLoss, CopyRole, CopySet, DataCopy};
use crate::model::{DiskState, DrbdName, DrbdPolicies, NodeName, Primitive, ReplicaSet, ReplicaVolume, ResourceId};
use crate::situation::drbd_quorum::{Departure, LeavingCopies};
use crate::situation::operands::list;
use crate::situation::remark::RemarkLevel;
use crate::situation::{Situation, progress_suffix};

/// The reasons from the copies if these nodes are lost.
pub(crate) fn reasons_without(situation: Situation<'_>, lost: &[NodeName], departure: Departure) -> Vec<AnswerReason> {
    grounds_without(situation, lost, departure).reasons
}

pub(super) fn grounds_without(situation: Situation<'_>, lost: &[NodeName], departure: Departure) -> Grounds {
    let mut grounds = Grounds::of(ClaimCondition::Copies, drbd_reasons(situation, lost, departure));
    if grounds.evidence.is_empty() {
        grounds.evidence.push(ClaimCondition::Copies.shown("no DRBD copy is lost"));
    }
    for reason in
        situation.cluster.databases().sets.iter().flat_map(|set| database_reasons(set, lost, departure, situation))
    {
        // A note on a database shows nothing: `evidence_by_service` does.
        if reason.level == Verdict::Healthy {
            grounds.reasons.push(reason);
        } else {
            grounds.add(ClaimCondition::Copies, [reason]);
        }
    }
    grounds
}

/// What the databases show for themselves, and for the services that depend on them.
pub(super) fn evidence_by_service(
    question: &Question,
    forecast: &Forecast,
    situation: Situation<'_>,
) -> BTreeMap<ResourceId, Vec<ClaimEvidence>> {
    let mut all: BTreeMap<ResourceId, Vec<ClaimEvidence>> = BTreeMap::new();
    for set in &situation.cluster.databases().sets {
        let moves = match question {
            Question::ResourceFails(id, node) if id.without_instance() == set.name.as_str() => {
                forecast.moves_of(set, Some(node))
            }
            Question::ResourceFails(..) | Question::LinkDown(_) => forecast.moves_of(set, None),
            Question::NodesDown(lost) => moves_without(set, lost, Departure::Loss, situation),
            Question::Reboot(_) => moves_without(set, question.lost(), Departure::Stop, situation),
        };
        let mut own = BTreeMap::from([(set.service.clone(), situation.cluster.data_evidence(set, &moves))]);
        situation.add_dependents(&mut own);
        for (service, evidence) in own {
            all.entry(service).or_default().extend(evidence);
        }
    }
    if let Question::NodesDown(lost) = question {
        for (service, volume) in on_volumes(situation, |replica| replica.loses_last_writes(lost)) {
            let text = format!("{volume} can lose its last writes (protocol A)");
            all.entry(service).or_default().push(ClaimCondition::Copies.is(ClaimStanding::Accepted, text));
        }
    }
    all
}

/// The databases that start empty after a failure of their instance.
pub(super) fn emptied_by(question: &Question, forecast: &Forecast, situation: Situation<'_>) -> Vec<AnswerReason> {
    let Question::ResourceFails(id, node) = question else { return Vec::new() };
    let Some(set) = situation.cluster.databases().of(id) else { return Vec::new() };
    let effects = situation.cluster.data_effects(set, &forecast.moves_of(set, Some(node))).into_iter();
    let losses =
        effects.filter(|effect| effect.kind == DataEffectKind::Emptied).map(|effect| effect_remark(set, effect));
    losses.map(|loss| AnswerReason::new(Verdict::Critical, loss.text).with_fix(loss.fix.as_ref(), situation)).collect()
}

/// The services that need one of these volumes, with its name.
fn on_volumes(situation: Situation<'_>, is_meant: impl Fn(&ReplicaSet) -> bool) -> BTreeMap<ResourceId, DrbdName> {
    let mut services = BTreeMap::new();
    for part in situation.primitives() {
        if let Some(replica) = situation.replica_of(part).filter(|replica| is_meant(replica))
            && let Some(found) = situation.find(&part.id)
        {
            services.insert(found.root.id().clone(), replica.name.clone());
        }
    }
    situation.add_dependents(&mut services);
    services
}

/// The volumes whose Primary goes on writing in a split, and whose policy then discards the writes of one side.
pub(super) fn discards_after_split(situation: Situation<'_>) -> Vec<AnswerReason> {
    let is_guarded = |own: &DrbdPolicies| {
        own.fencing.as_deref() == Some("resource-and-stonith") || own.quorum.as_deref().is_some_and(|own| own != "off")
    };
    let mut reasons = Vec::new();
    for replica in &situation.cluster.state().replicas {
        let policy = situation.cluster.discarding_policy(&replica.name);
        if let Some(policy) = policy.filter(|_| !replica.policies.values().all(is_guarded)) {
            let message = format!("DRBD can then discard the writes to {} of one side ({policy})", replica.name);
            reasons.push(AnswerReason::new(Verdict::Degraded, message).help("set that policy to disconnect"));
        }
    }
    reasons
}

/// The pause of writes after the loss of nodes, for each service that needs one of its volumes.
pub(super) fn pauses_by_service(lost: &[NodeName], situation: Situation<'_>) -> BTreeMap<ResourceId, WritePause> {
    let Some(pause) = situation.cluster.write_pause(lost) else { return BTreeMap::new() };
    let services = on_volumes(situation, |replica| pause.volumes.contains(&replica.name));
    services.into_keys().map(|service| (service, pause.clone())).collect()
}

/// An instance in a bundle goes with its host.
pub(super) fn moves_without(
    set: &CopySet,
    lost: &[NodeName],
    departure: Departure,
    situation: Situation<'_>,
) -> InstanceMoves {
    let gone = super::guests::with_guests(situation, lost);
    if departure == Departure::Stop { set.stop_of(&gone) } else { set.loss_of(&gone) }
}

fn database_reasons(
    set: &CopySet,
    lost: &[NodeName],
    departure: Departure,
    situation: Situation<'_>,
) -> Vec<AnswerReason> {
    let moves = moves_without(set, lost, departure, situation);
    let mut reasons = Vec::new();
    for effect in situation.cluster.data_effects(set, &moves) {
        let remark = effect_remark(set, effect);
        let level = if remark.level > RemarkLevel::Warn { Verdict::Critical } else { Verdict::Healthy };
        reasons.push(AnswerReason::new(level, remark.text).with_fix(remark.fix.as_ref(), situation));
    }
    if set.profile.election == Election::All || set.odd_shape.is_some() {
        return reasons;
    }
    let Some(primary) = set.primary() else { return reasons };
    let (name, is_hit) = (&set.name, lost.contains(&primary.node));

    let (gone, left): (Vec<&DataCopy>, Vec<&DataCopy>) =
        set.copies.iter().filter(|copy| copy.role == CopyRole::Replica).partition(|copy| lost.contains(&copy.node));
    let follows = |copy: &&DataCopy| !copy.state.is_bad();
    if !is_hit && gone.iter().any(follows) && !left.is_empty() && !left.iter().any(follows) {
        reasons
            .push(AnswerReason::new(Verdict::Degraded, format!("no replica of {name} that replicates would be left")));
    }
    for copy in left.into_iter().filter(|copy| is_hit && copy.veto.is_none()) {
        let loss = loss_of(set, copy, departure);
        reasons.push(AnswerReason::new(Verdict::Healthy, format!("if {name} is promoted on {}: {loss}", copy.node)));
    }
    reasons
}

/// Only an agent that compares the copies hands the last commits over.
pub(super) fn loss_of(set: &CopySet, copy: &DataCopy, departure: Departure) -> CopyLoss {
    let is_handover = departure == Departure::Stop && set.profile.election == Election::Newest;
    if is_handover && copy.loss() == CopyLoss::LastCommits { CopyLoss::Nothing } else { copy.loss() }
}

fn drbd_reasons(situation: Situation<'_>, lost: &[NodeName], departure: Departure) -> Vec<AnswerReason> {
    let replicas = &situation.cluster.state().replicas;
    if replicas.is_empty() && situation.primitives().any(Primitive::is_drbd) {
        let message = "state of the DRBD copies unknown";
        return vec![AnswerReason::new(Verdict::Unknown, message)];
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
            AnswerReason::new(Verdict::Critical, shortage).with_fix(Some(&leaving.fix()), leaving.situation)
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
            reasons.push(AnswerReason::new(Verdict::Unknown, message));
        }
        [] if !left.maybe_old.is_empty() => {
            let message =
                format!("remaining copies of {name} are not connected and may be outdated: {}", list(&left.maybe_old));
            reasons.push(
                AnswerReason::new(Verdict::Critical, message).help("connect them and wait until they are UpToDate"),
            );
        }
        [] if rest.is_empty() => {
            reasons.push(AnswerReason::new(Verdict::Critical, format!("no copy of {name} would be left")));
        }
        [] => {
            let describe = |copy: &&crate::model::VolumeCopy| {
                format!("{} {}", copy.node, copy.disk.as_ref().map_or("unknown", DiskState::word))
            };
            let states: Vec<String> = rest.iter().map(describe).collect();
            let message = format!("no UpToDate copy of {name} would be left ({})", list(&states));
            reasons.push(AnswerReason::new(Verdict::Critical, message).help("wait until another copy is UpToDate"));
        }
        [one] => {
            reasons.push(AnswerReason::new(Verdict::Healthy, format!("1 UpToDate copy of {name} left: {one}")));
        }
        more => {
            let message = format!("{} UpToDate copies of {name} left: {}", more.len(), list(more));
            reasons.push(AnswerReason::new(Verdict::Healthy, message));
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
            reasons.push(AnswerReason::new(Verdict::Degraded, message).help("wait for the resync"));
        }
    }
    reasons
}
