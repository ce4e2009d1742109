//! What becomes of each service when nodes are lost. The scheduler's result holds only if the nodes can be fenced, the others
//! keep their quorum, and DRBD can promote a copy.
//!
//! For each service and node there is one `Takeover`: it recovers on these nodes, it is confined on purpose, it stays
//! down for this cause, or it is not checked. DRBD's handlers count too. `why/exclusion.rs` follows the scores to the
//! first cause. The check of the next failover, what-if, safe to reboot and `adopt` all use this code.

use std::collections::{BTreeMap, BTreeSet};

use super::super::preview::drbd_risks::promotions;
use super::super::preview::losses::{is_accepted, loss_remark, lost_writes};
use super::super::settle::{FailingTask, Forecast, ForeseenFailure, PlacedPrimitive};
use super::super::why::Exclusions;
use super::super::why::cause::{Cause, Reason};
use super::claims::{AnswerClaims, Grounds};
use super::handlers::missing_handler;
use super::outcome::is_being_stopped;
use super::{AnswerReason, Question, ResourceOutcome, ServiceOutcome, Votes};
use crate::model::claim::Verdict;
use crate::model::claim::{Claim, ClaimCondition, ClaimEvidence, ClaimKind, ClaimStanding};
use crate::model::cluster::equipment::LocalData;
use crate::model::tools::chain::agents::unsafe_value;
use crate::model::tools::copies::profiles::Election;
use crate::model::tools::copies::{CopyLoss, CopySet, CopyState, DataCopy};
use crate::model::units::joined;
use crate::model::{
    Change, FailoverObstacle, FenceObstacle, Fenceability, Fix, Item, NextPlace, NodeKind, NodeName, ObstacleKind,
    PreviewOutput, Primitive, ReplicaSet, ReplicaVolume, ResourceId, Rule, Takeover, Takeovers, Text, Topic,
    VolumeCopy,
};
use crate::situation::Situation;
use crate::situation::drbd_quorum::LeavingCopies;
use crate::situation::remark::RemarkLevel;

/// The loss of nodes, with its simulation.
pub(super) struct SimulatedLoss<'a> {
    pub(super) question: &'a Question,
    pub(super) situation: Situation<'a>,
    pub(super) previewed: &'a PreviewOutput,
    pub(super) changes: &'a [Change],
    pub(super) votes: &'a Votes,
    pub(super) forecast: &'a Forecast,
}

#[derive(Clone, Copy)]
struct Successor<'a> {
    set: &'a CopySet,
    copy: &'a DataCopy,
}

/// Obstacles by top-level resource.
type Blocked = BTreeMap<ResourceId, FailoverObstacle>;

fn obstacle(kind: ObstacleKind, description: impl Into<Text>, fix: Option<Fix>) -> FailoverObstacle {
    FailoverObstacle { kind, description: description.into(), fix, disabled: None, failing: None }
}

/// Why one of the nodes of a question could not be fenced. A reboot needs no fencing, and without another node nothing is
/// recovered anyway.
pub(super) fn fence_obstacle(question: &Question, situation: Situation<'_>) -> Option<FailoverObstacle> {
    let Question::NodesDown(lost) = question else { return None };
    lost.iter().find_map(|node| match situation.cluster.fenceability(node, lost) {
        Fenceability::Impossible(why) if why.reports_success() => {
            Some(obstacle(ObstacleKind::FalseFencing, why.description(node), Some(why.fix(node))))
        }
        Fenceability::Impossible(why) if why != FenceObstacle::NoNode => {
            let description = format!("{node} cannot be fenced ({})", why.description(node));
            Some(obstacle(ObstacleKind::Fencing, description, Some(why.fix(node))))
        }
        _ => None,
    })
}

/// A reason for each cause that votes and copies do not name themselves.
pub(super) fn reasons(takeovers: &Takeovers, situation: Situation<'_>) -> Grounds {
    let mut grounds = Grounds::default();
    for (service, takeover) in takeovers {
        let reason = match takeover {
            Takeover::Confined => AnswerReason::of_confined(service),
            Takeover::Impossible(obstacle) if !matches!(obstacle.kind, ObstacleKind::Quorum | ObstacleKind::Copies) => {
                as_reason(obstacle, Verdict::Critical, situation)
            }
            Takeover::On(_) | Takeover::Impossible(_) | Takeover::NotChecked(_) => continue,
        };
        if !grounds.reasons.contains(&reason) {
            grounds.add(takeover.obstacle().map_or(ClaimCondition::Services, |own| own.kind.condition()), [reason]);
        }
    }
    grounds
}

/// The loss of data, which is worse than all other reasons.
pub(super) fn lost_data(takeovers: &Takeovers, situation: Situation<'_>) -> impl Iterator<Item = AnswerReason> {
    let obstacles = takeovers.values().filter_map(Takeover::obstacle);
    obstacles
        .filter(|obstacle| obstacle.loses_data())
        .map(move |obstacle| as_reason(obstacle, Verdict::Critical, situation))
}

/// The reason why the fate of a service is unknown.
pub(super) fn undecided(takeover: &Takeover) -> Option<AnswerReason> {
    let Takeover::NotChecked(why) = takeover else { return None };
    Some(AnswerReason::new(Verdict::Unknown, why.to_string()))
}

pub(super) fn as_reason(obstacle: &FailoverObstacle, level: Verdict, situation: Situation<'_>) -> AnswerReason {
    AnswerReason::new(level, obstacle.description.to_string()).with_fix(obstacle.fix.as_ref(), situation)
}

impl SimulatedLoss<'_> {
    /// The answer for each service that is affected. One that the scheduler would recover in vain is marked as down.
    /// `shared`: the evidence that is the same for all services.
    pub(super) fn judge(
        &self,
        services: &mut [ServiceOutcome],
        shared: &[ClaimEvidence],
        claims: &AnswerClaims,
    ) -> Takeovers {
        if self.question.lost().is_empty() {
            return Takeovers::new();
        }
        let unknown = shared.iter().find(|own| own.standing == ClaimStanding::Unknown).map(ClaimEvidence::description);
        let missing = unknown.or_else(|| super::reasons::unchecked_fencing(self.question, self.situation));
        let mut blocked: Blocked =
            services.iter().filter_map(|service| Some((service.id.clone(), self.lack(service)?))).collect();
        for service in services.iter() {
            let obstacle = missing_handler(self.question, service, self.situation);
            blocked.extend(obstacle.map(|obstacle| (service.id.clone(), obstacle)));
        }
        for failure in self.forecast.failures.iter().filter(|failure| failure.task != FailingTask::Stop) {
            let root = self.situation.find(&failure.resource).map(|found| found.root.id().clone());
            blocked.extend(root.map(|root| (root, self.failure_obstacle(failure))));
        }
        let mut on_old_data = Blocked::new();
        for root in self.situation.status().into_iter().flat_map(|status| &status.resources) {
            let Some(obstacle) = self.storage_obstacle(root) else { continue };
            if obstacle.loses_data() { &mut on_old_data } else { &mut blocked }.insert(root.id().clone(), obstacle);
        }
        let mut successors = self.successors();
        for (service, Successor { set, copy }) in successors.iter().filter(|(_, own)| own.copy.loss().is_harm()) {
            let remark = loss_remark(set, copy, true, self.situation);
            on_old_data.insert(service.clone(), obstacle(ObstacleKind::OldCopy, remark.text, remark.fix));
        }
        for (service, Successor { set, .. }) in &successors {
            let moves =
                super::data::moves_without(set, self.question.lost(), self.question.departure(), self.situation);
            if let Some(refusal) = set.refused_promotion(&moves) {
                blocked.insert(service.clone(), obstacle(ObstacleKind::Copies, refusal.text, Some(refusal.fix)));
            }
        }
        self.situation.add_dependents(&mut successors);
        self.situation.add_dependents(&mut on_old_data);
        for (service, obstacle) in self.data_on_lost_nodes() {
            on_old_data.entry(service).or_insert(obstacle);
        }
        if let Some(obstacle) = fence_obstacle(self.question, self.situation) {
            let waiting = services.iter().filter(|service| self.is_hit(service) && self.needs_fencing(&service.id));
            let hindered = if obstacle.loses_data() { &mut on_old_data } else { &mut blocked };
            hindered.extend(waiting.map(|service| (service.id.clone(), obstacle.clone())));
        }
        self.situation.add_dependents(&mut blocked);
        let exclusions = Exclusions::new(self.situation, self.previewed);
        let mut takeovers = Takeovers::new();
        for service in services.iter_mut().filter(|service| !service.fence_device) {
            let obstacle = blocked.remove(&service.id);
            let successor = successors.get(&service.id);
            if let (Some(successor), ResourceOutcome::Recovered(nodes) | ResourceOutcome::Promoted(nodes)) =
                (successor, &mut service.fate)
                && successor
                    .set
                    .copies
                    .iter()
                    .any(|copy| self.is_chosen(successor.set, &copy.node) && nodes.remove(&copy.node))
            {
                nodes.insert(successor.copy.node.clone());
            }
            // DRBD can also stop a service that stays on its node.
            let lacks_copies = obstacle
                .as_ref()
                .is_some_and(|obstacle| matches!(obstacle.kind, ObstacleKind::Copies | ObstacleKind::Handler));
            let takeover = match (&service.fate, obstacle) {
                (ResourceOutcome::Unchanged | ResourceOutcome::Fewer(..), _) if !lacks_copies => continue,
                // It does not run now either.
                _ if service.now.is_empty() => continue,
                _ if self.situation.find(&service.id).is_some_and(|found| is_being_stopped(found.root)) => continue,
                (ResourceOutcome::Unknown, _) if !self.is_hit(service) => continue,
                (ResourceOutcome::Down, obstacle) => {
                    let takeover = match (self.cause(&service.id, &exclusions, obstacle), self.machine_of(service)) {
                        (Takeover::Confined, Some(machine)) => self.cause(machine, &exclusions, None),
                        (takeover, _) => takeover,
                    };
                    if let Takeover::NotChecked(_) = takeover {
                        service.fate = ResourceOutcome::Unknown;
                    }
                    takeover
                }
                (_, Some(obstacle)) => {
                    service.fate = ResourceOutcome::Down;
                    Takeover::Impossible(obstacle)
                }
                (ResourceOutcome::Recovered(_) | ResourceOutcome::Promoted(_), None)
                    if let Some(loss) = on_old_data.remove(&service.id) =>
                {
                    Takeover::Impossible(loss)
                }
                (ResourceOutcome::Recovered(nodes) | ResourceOutcome::Promoted(nodes), None) if missing.is_none() => {
                    Takeover::On(self.next_place(&service.id, nodes, successor, shared, claims))
                }
                _ => Takeover::NotChecked(Text::new(missing.as_deref().unwrap_or("no simulation"))),
            };
            takeovers.insert(service.id.clone(), takeover);
        }
        takeovers
    }

    /// The claim for a service against which no obstacle is known. What stands against other services is left out.
    fn next_place(
        &self,
        service: &ResourceId,
        nodes: &BTreeSet<NodeName>,
        successor: Option<&Successor<'_>>,
        shared: &[ClaimEvidence],
        claims: &AnswerClaims,
    ) -> NextPlace {
        let cluster = self.situation.cluster;
        let loss = successor.map(|own| super::data::loss_of(own.set, own.copy, self.question.departure()));
        let mut evidence =
            vec![ClaimCondition::Services.shown(format!("the scheduler places it on {}", joined(nodes, ", ")))];
        evidence.extend(loss.map(CopyLoss::evidence));
        evidence.extend(claims.data_of(service));
        if loss == Some(CopyLoss::NotChecked) {
            evidence.retain(|own| own.standing != ClaimStanding::NotChecked || own.cause.is_none());
        }
        let groups = cluster.databases().sets.iter().filter(|set| set.profile.election == Election::All);
        for set in groups.filter(|_| claims.data.contains_key(service)) {
            for copy in nodes.iter().filter_map(|node| set.copy(node)).filter(|copy| copy.state != CopyState::Current) {
                let standing = if copy.state.is_bad() { ClaimStanding::Accepted } else { ClaimStanding::NotChecked };
                evidence.push(
                    ClaimCondition::Copies.is(standing, format!("its copy is {}", copy.state)).because(copy.trouble()),
                );
            }
        }
        for own in shared {
            if own.standing <= ClaimStanding::Withheld {
                evidence.push(own.clone());
            } else if own.condition == ClaimCondition::Quorum {
                evidence.push(ClaimEvidence { standing: ClaimStanding::Accepted, ..own.clone() });
            }
        }
        evidence.extend(self.unsafe_fencing());
        evidence.extend(nodes.iter().map(|node| cluster.equipment_evidence(node, service)));
        NextPlace { nodes: nodes.clone(), loss, claim: Claim::of(ClaimKind::Takeover, evidence) }
    }

    /// A device of a lost node that can report a fencing too early.
    fn unsafe_fencing(&self) -> Option<ClaimEvidence> {
        let Question::NodesDown(lost) = self.question else { return None };
        let cluster = self.situation.cluster;
        let fencing = cluster.readiness().fence_setup()?;
        let mut devices = lost.iter().flat_map(|node| fencing.fence_methods(node)).flat_map(|(_, devices)| devices);
        let found = devices.find_map(|device| unsafe_value(cluster.configured_resource(&device.id)?))?;
        let text = format!("can run twice, because {}", found.setting);
        Some(ClaimCondition::Fencing.is(ClaimStanding::Accepted, text).because(found.harm))
    }

    /// The copy that each database goes on with, by its clone. A reboot loses no commit, and so needs no election.
    fn successors(&self) -> BTreeMap<ResourceId, Successor<'_>> {
        let sets = self.situation.cluster.databases().sets.iter().filter(|set| set.profile.election != Election::All);
        let successors = sets.filter_map(|set| {
            let chosen = set.copies.iter().find(|copy| self.is_chosen(set, &copy.node))?;
            let is_loss = matches!(self.question, Question::NodesDown(_));
            let copy = if is_loss { set.successor(&chosen.node, self.question.lost())? } else { chosen };
            Some((set.service.clone(), Successor { set, copy }))
        });
        successors.collect()
    }

    /// Whether the scheduler promotes the copy on a node.
    fn is_chosen(&self, set: &CopySet, node: &NodeName) -> bool {
        self.forecast.promoted.get(&PlacedPrimitive::new(&set.name, node)) == Some(&true)
    }

    /// The services that keep data on a lost node, unless the operator has accepted that.
    fn data_on_lost_nodes(&self) -> Blocked {
        let cluster = self.situation.cluster;
        let local = cluster.readiness().inspection.data.local.iter().filter(|data| self.is_lost(&data.node));
        let obstacles = local.filter_map(|data| {
            let found = self.situation.find(&data.user.resource).filter(|_| !is_accepted(data, self.situation))?;
            let service = found.root.id().clone();
            Some((service, obstacle(ObstacleKind::LocalData, data.loss(), Some(Fix::advice(LocalData::FIX)))))
        });
        obstacles.collect()
    }

    /// A reason for each operation that must fail, and for each check that lacks its data.
    pub(super) fn foreseen_reasons(&self) -> Grounds {
        let failures = self
            .forecast
            .failures
            .iter()
            .map(|failure| as_reason(&self.failure_obstacle(failure), Verdict::Critical, self.situation));
        let endangered = self.forecast.endangered.iter().map(|(id, problem)| {
            AnswerReason::new(Verdict::Degraded, format!("{} [{}]", Forecast::risk(id, problem), problem.rule))
        });
        // That of a lost node is part of the answer for its service.
        let left = self.forecast.left_data(self.situation).into_iter().filter(|data| !self.is_lost(&data.node));
        let without_data = left.map(|data| AnswerReason::new(Verdict::Degraded, data.loss()).help(LocalData::FIX));
        let ended = self.forecast.killed_programs.iter().chain(&self.forecast.ended_mounts);
        let unchecked = self.forecast.unchecked.iter().chain(&self.forecast.assumptions);
        let against = failures
            .chain(endangered)
            .chain(ended.map(|text| AnswerReason::new(Verdict::Degraded, text).help(Forecast::SPARE_PROGRAMS)))
            .chain(without_data);
        let mut grounds = Grounds::of(ClaimCondition::Services, against.collect());
        grounds.add(ClaimCondition::Copies, super::data::emptied_by(self.question, self.forecast, self.situation));
        grounds.reasons.extend(unchecked.map(|text| AnswerReason::new(Verdict::Healthy, text)));
        for text in &self.forecast.unchecked {
            grounds.evidence.push(ClaimCondition::Services.not_checked("some operations not checked").because(text));
        }
        grounds
    }

    fn failure_obstacle(&self, failure: &ForeseenFailure) -> FailoverObstacle {
        let has_fencing = self.situation.status().is_some_and(|status| status.options.fencing_enabled != Some(false));
        let description =
            if failure.task == FailingTask::Stop && has_fencing { failure.fencing() } else { failure.to_string() };
        let fix = failure.fix.clone();
        FailoverObstacle {
            failing: Some(failure.resource.clone()),
            ..obstacle(ObstacleKind::Placement, description, Some(fix))
        }
    }

    /// What the next node of a service lacks. The scheduler learns that only when the start fails.
    fn lack(&self, service: &ServiceOutcome) -> Option<FailoverObstacle> {
        let (ResourceOutcome::Recovered(nodes) | ResourceOutcome::Promoted(nodes)) = &service.fate else { return None };
        nodes.iter().find_map(|node| self.situation.cluster.lack_on(node, &service.id))
    }

    /// Whether a service runs only on lost nodes.
    fn is_hit(&self, service: &ServiceOutcome) -> bool {
        !service.now.is_empty() && service.now.iter().all(|node| self.is_lost(node))
    }

    /// The virtual machine in which a service runs. A service that may run only there goes where that machine goes.
    fn machine_of(&self, service: &ServiceOutcome) -> Option<&ResourceId> {
        self.situation.status()?.resource_of_guest(service.now.first()?)
    }

    fn is_lost(&self, node: &NodeName) -> bool {
        let host = self.situation.status().and_then(|status| status.host_of(node));
        self.question.lost().contains(host.unwrap_or(node))
    }

    /// Whether the cluster waits for the fencing before it recovers a resource.
    fn needs_fencing(&self, root: &ResourceId) -> bool {
        let parts = self.situation.find(root).map_or_default(|found| found.primitives());
        parts
            .iter()
            .any(|part| !matches!(self.requires(&part.id).or_else(|| self.requires(root)), Some("quorum" | "nothing")))
    }

    fn requires(&self, id: &ResourceId) -> Option<&str> {
        match self.situation.cluster.configured_resource(id) {
            Some(resource) => resource.meta("requires"),
            None => self.previewed.skeleton.own_meta(id, "requires").map(Text::as_str),
        }
    }

    /// Why DRBD would not carry out a promotion of this resource, or would not go on.
    fn storage_obstacle(&self, root: &Item) -> Option<FailoverObstacle> {
        let situation = self.situation;
        let disk = root.primitives().find(|part| part.is_drbd())?;
        let own = self.changes.iter().filter(|change| change.resource == disk.id);
        let mut remarks = promotions(own, situation).into_iter().map(|(_, remark)| remark);
        if let Some(remark) = remarks.find(|remark| remark.level > RemarkLevel::Warn) {
            return self.old_copy(disk).or_else(|| Some(obstacle(ObstacleKind::Copies, remark.text, remark.fix)));
        }
        let is_lost = |node: &NodeName| matches!(self.question, Question::NodesDown(lost) if lost.contains(node));
        let (replica, is_hit) = (situation.replica_of(disk)?, is_lost(root.only_node()?));
        let is_short = |volume: &ReplicaVolume| {
            let is_known = volume.copies.iter().all(|copy| copy.disk.is_some());
            let loses_copy = is_hit || volume.copies.iter().any(|copy| is_lost(&copy.node) && !copy.client);
            is_known && loses_copy && replica.without(volume, self.question.lost()).current.is_empty()
        };
        if replica.volumes.iter().any(is_short) || self.lacks_drbd_quorum(replica) {
            let fix = Fix::advice("wait until another copy is connected and UpToDate");
            return Some(obstacle(
                ObstacleKind::Copies,
                format!("too few UpToDate copies of {} would be left", replica.name),
                Some(fix),
            ));
        }
        let subject = Topic::from(&replica.name);
        let hangs =
            situation.cluster.findings().iter().find(|problem| is_hit && problem.is(Rule::FailoverHangs, &subject))?;
        let fix = hangs.steps.first().cloned();
        Some(obstacle(ObstacleKind::Handler, hangs.title.clone(), fix))
    }

    /// The loss of data if DRBD would promote an old copy. It refuses none that is UpToDate and has quorum.
    fn old_copy(&self, disk: &Primitive) -> Option<FailoverObstacle> {
        let replica = self.situation.replica_of(disk).filter(|replica| !self.lacks_drbd_quorum(replica))?;
        let mut promoted = self.forecast.old_copies.iter().filter(|old| old.name == replica.name);
        let old = promoted.find(|old| replica.copies_on(&old.node).all(VolumeCopy::is_good))?;
        let remark = lost_writes(old, self.situation);
        Some(obstacle(ObstacleKind::OldCopy, remark.text, remark.fix))
    }

    fn lacks_drbd_quorum(&self, replica: &ReplicaSet) -> bool {
        let Self { situation, question, .. } = *self;
        LeavingCopies { situation, replica, nodes: question.lost(), departure: question.departure() }
            .shortage()
            .is_some()
    }

    /// Why the scheduler would leave a service down. If no node is excluded, it waits for the `known` obstacle.
    fn cause(&self, service: &ResourceId, exclusions: &Exclusions<'_>, known: Option<FailoverObstacle>) -> Takeover {
        let members = self.situation.status().into_iter().flat_map(|status| &status.members);
        let others = members.filter(|member| !matches!(member.kind, NodeKind::Guest(_))).map(|member| &member.name);
        let others: Vec<&NodeName> = others.filter(|node| !self.question.lost().contains(node)).collect();
        let reasons: Vec<_> = others.iter().map(|node| (*node, exclusions.of(service, node))).collect();
        let is_intended = |reason: Option<&Reason>| reason.is_some_and(|reason| exclusions.is_intended(reason));
        let mut unintended: Vec<_> = reasons.into_iter().filter(|(_, reason)| !is_intended(reason.as_ref())).collect();
        // A node that is only offline is the weakest cause.
        unintended.sort_by_key(|(_, reason)| reason.as_ref().map_or(2, |reason| u8::from(is_node_state(reason))));
        let Some((node, reason)) = unintended.into_iter().next() else { return Takeover::Confined };
        // An agent offers an instance for promotion only once it runs.
        if let Some(new) = reason.as_ref().filter(|reason| reason.cause == Cause::NotRunningYet)
            && known.is_none()
            && !self.votes.stops_recovery()
        {
            let why = format!("{} would first start on {node}, so its promotion score there is unknown", new.resource);
            return Takeover::NotChecked(Text::from(why));
        }
        Takeover::Impossible(match reason {
            _ if self.votes.stops_recovery() => {
                let votes = self.votes.reason();
                obstacle(ObstacleKind::Quorum, votes.description, votes.helps.map(Fix::advice))
            }
            Some(reason) => {
                let kind = match reason.cause {
                    Cause::NoFenceDevice => ObstacleKind::Fencing,
                    _ if is_node_state(&reason) => ObstacleKind::Nodes,
                    _ => ObstacleKind::Placement,
                };
                let fix = match reason.cause {
                    // `why` also reads the fail counts that the status lacks.
                    Cause::Unexplained(_) => Some(Fix::ask_why(service).without_keys()),
                    _ => reason.fix_in_hatui(node, self.situation.cluster),
                };
                let disabled = (reason.cause == Cause::Stopped).then(|| reason.resource.clone());
                FailoverObstacle { disabled, ..obstacle(kind, reason.description_on(node), fix) }
            }
            None => known.unwrap_or_else(|| {
                obstacle(
                    ObstacleKind::Placement,
                    format!("{service} has no other node"),
                    Some(Fix::ask_why(service).without_keys()),
                )
            }),
        })
    }
}

fn is_node_state(reason: &Reason) -> bool {
    matches!(reason.cause, Cause::Node(_) | Cause::ShuttingDown | Cause::NoConnection(_))
}
