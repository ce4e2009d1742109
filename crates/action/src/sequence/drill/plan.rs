//! The plan of one fault for the present state, or why it is left out.

use core::time::Duration;
use std::collections::BTreeSet;

use super::cut::{CutTraffic, corosync_traffic, replication_traffic};
use super::engine::ExpectedLoss;
use super::measured::TimeSpan;
use super::survey::{DrillSurvey, PowerSwitch, node_call};
use super::{DrillFault, devices, guards, service_item, verification};
use crate::action::catalog;
use crate::action::intent::Intent;
use crate::action::plan::ActionPlan;
use crate::forecast::preview::Preview;
use crate::forecast::returns::{Itinerary, NOT_TO_THE_END};
use crate::forecast::whatif::timing::FailoverTime;
use crate::forecast::whatif::{Answer, Question, ResourceOutcome, Votes};
use crate::model::claim::Verdict;
use crate::model::claim::{Claim, ClaimCondition, ClaimWord};
use crate::model::tools::run_mark::RunTurn;
use crate::model::{Item, NodeName, Primitive, ResourceId};
use crate::observe::setup::plugs::shows_shutdown;
use crate::sequence::surprise::Surprise;
use crate::situation::delays::token;
use crate::situation::operands::{FenceAction, list};
use crate::situation::remark::{Remark, RemarkKind, RemarkLevel};
use crate::situation::{Situation, Switch};
use crate::wire::Argv;

/// The shortest cut of one link.
const LINK_CUT: Duration = Duration::from_secs(15);

/// The shortest split. It is longer than both sides need to notice it and to fence each other.
const SPLIT: Duration = Duration::from_mins(2);

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FaultPlan {
    pub fault: DrillFault,
    /// An imperative phrase: `cut the power of ha-node-1`.
    pub description: String,
    /// The same as news, for an audience: `Power cut on ha-node-1`.
    pub caption: String,
    pub cause: FaultCause,
    /// The node that it is aimed at.
    pub target: NodeName,
    /// The nodes of which one is restarted.
    pub victims: Vec<NodeName>,
    /// Where the service may run afterwards.
    pub places: BTreeSet<NodeName>,
    /// What happens, as clauses.
    pub forecast: String,
    /// Whether its clients notice the fault if it stays on its node.
    pub stay: Claim,
    /// Whether the service can be interrupted.
    pub interrupts: bool,
    /// The node to which the service moves when the victim is back.
    pub returns_to: Option<NodeName>,
    pub may_return_twice: bool,
    /// `None`: the service keeps running, or no such fault was measured.
    pub downtime: Option<TimeSpan>,
    /// How long such faults have taken until the cluster was whole again.
    pub length: Option<TimeSpan>,
    /// The phases that the settings lead to; `None`: the cluster need not detect a lost node.
    pub time: Option<FailoverTime>,
    /// The switch with which hatui cuts the power, and restores it.
    pub(crate) switch: Option<PowerSwitch>,
    /// The other services that it interrupts.
    pub others: Vec<ResourceId>,
    pub(super) cut: Option<LinkCut>,
    /// The primitive that is meant to fail.
    pub killed: Option<ResourceId>,
    /// The databases whose agent reports the crash of a victim as a failure, and recovers from it.
    pub(super) crashed: Vec<ResourceId>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FaultCause {
    Action(Intent),
    Command { node: NodeName, argv: Argv },
    Switch { switch: Box<PowerSwitch>, on: bool },
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct LinkCut {
    pub(super) duration: Duration,
    /// What ends it early.
    pub(super) lift: Argv,
}

impl FaultPlan {
    pub fn has_cut(&self) -> bool {
        self.cut.is_some()
    }

    /// The nodes that the mark of the drill names.
    pub(super) fn nodes(&self) -> Vec<NodeName> {
        if self.victims.is_empty() { vec![self.target.clone()] } else { self.victims.clone() }
    }

    /// What the mark of the drill announces for it.
    pub(super) fn turn(&self, now: crate::wire::Stamp) -> RunTurn {
        RunTurn {
            has_fencing: !self.victims.is_empty() && self.fault != DrillFault::Shutdown,
            failing: self.killed.iter().chain(&self.crashed).cloned().collect(),
            has_cut: self.has_cut(),
            ..RunTurn::new(now)
        }
    }

    pub(super) fn loss(&self) -> ExpectedLoss {
        match self.victims.as_slice() {
            [] => ExpectedLoss::None,
            [node] => ExpectedLoss::Node(node.clone()),
            _ => ExpectedLoss::AnyNode,
        }
    }
}

/// The unit of a primitive that systemd runs.
pub fn unit_of(part: &Primitive) -> Option<&str> {
    part.agent.strip_prefix("systemd:").or_else(|| part.agent.strip_prefix("service:"))
}

pub(super) fn has_clients(situation: Situation<'_>, id: &ResourceId) -> bool {
    service_item(situation, id).is_some_and(Item::has_clients)
}

/// The action of the fault `move`.
pub fn move_intent(survey: &DrillSurvey) -> Intent {
    Intent::Move { resource: survey.service.clone(), to: survey.passive.clone(), keep: false }
}

/// The other services that a previewed move interrupts. `Err`: what speaks against it.
pub fn moved_too(plan: &ActionPlan, preview: &Preview, situation: Situation<'_>) -> Result<Vec<ResourceId>, String> {
    if let Some(objection) = objection(plan) {
        return Err(objection.cause);
    }
    let roots = preview
        .changes()
        .iter()
        .filter_map(|change| situation.find(&ResourceId::new(change.resource.without_instance())));
    let others = roots.map(|found| found.root.id()).filter(|id| !plan.about.contains(id) && has_clients(situation, id));
    Ok(others.collect::<BTreeSet<_>>().into_iter().cloned().collect())
}

/// The remark for which a drill does not run an action.
pub fn objection(plan: &ActionPlan) -> Option<Surprise> {
    let is_harm = |remark: &Remark| {
        remark.kind.is_outage()
            || matches!(
                remark.kind,
                RemarkKind::LostData | RemarkKind::LeftData | RemarkKind::ReplacedPin | RemarkKind::Consequence(_)
            )
    };
    plan.remarks.iter().find(|remark| remark.level >= RemarkLevel::Raise || is_harm(remark)).map(Surprise::of_remark)
}

/// What the plans must know from the scheduler.
pub fn questions(situation: Situation<'_>, survey: &DrillSurvey) -> Vec<Question> {
    let parts = service_item(situation, &survey.service).into_iter().flat_map(Item::primitives);
    let units = parts.filter(|part| unit_of(part).is_some() && part.on.contains(&survey.active));
    let failures = units.map(|part| Question::ResourceFails(part.id.clone(), survey.active.clone()));
    let losses = survey.nodes_at_risk().into_iter().map(|node| Question::NodesDown(vec![node]));
    losses.chain(failures).collect()
}

/// The shutdown of a node for the preview. That of a later turn is like the first, because the nodes will have changed their roles.
pub(super) fn plan_turn(
    node: Option<&NodeName>,
    survey: &DrillSurvey,
    situation: Situation<'_>,
) -> Result<FaultPlan, String> {
    let node = node.ok_or("it needs its own confirmation, so run it alone")?;
    let first = plan_fault(DrillFault::Shutdown, survey, situation)?;
    if first.target == *node {
        return Ok(first);
    }
    let users: Vec<NodeName> = survey.machines.keys().cloned().collect();
    let planner = FaultPlanner { fault: DrillFault::Shutdown, survey, situation };
    let later = planner.shutdown_of(node, devices::power_switch(node, &users, situation)?, first)?;
    guards::check(&later, survey, situation)?;
    Ok(later)
}

/// `Err`: why the fault is left out.
pub(crate) fn plan_fault(
    fault: DrillFault,
    survey: &DrillSurvey,
    situation: Situation<'_>,
) -> Result<FaultPlan, String> {
    let planner = FaultPlanner { fault, survey, situation };
    let plan = match fault {
        DrillFault::Move => planner.moving(),
        DrillFault::FencePassive => planner.fencing(&survey.passive),
        DrillFault::FenceActive => planner.fencing(&survey.active),
        DrillFault::Power => planner.power_cut(),
        DrillFault::Corosync => planner.killed_corosync(),
        DrillFault::Application => planner.killed_application(),
        DrillFault::Link => planner.cut_link(),
        DrillFault::Split => planner.split(),
        DrillFault::Shutdown => planner.shutdown(),
    }?;
    guards::check(&plan, survey, situation)?;
    let plan = planner.with_crashes(planner.with_returns(plan)?)?;
    let downtime = survey.measured.downtime(fault).filter(|_| plan.interrupts);
    Ok(FaultPlan { downtime, length: survey.measured.length(fault), ..plan })
}

#[derive(Clone, Copy)]
struct FaultPlanner<'a> {
    fault: DrillFault,
    survey: &'a DrillSurvey,
    situation: Situation<'a>,
}

impl<'a> FaultPlanner<'a> {
    /// A fault on the active node that interrupts nothing.
    fn harmless(self, description: String, caption: String, cause: FaultCause) -> FaultPlan {
        let members = ClaimCondition::Services.shown("the membership stays the same");
        let stay = self.situation.cluster.undisturbed(members, &[], &|set| set.loss_of(&[]));
        FaultPlan {
            fault: self.fault,
            description,
            caption,
            cause,
            target: self.survey.active.clone(),
            victims: Vec::new(),
            places: BTreeSet::from([self.survey.active.clone()]),
            forecast: self.staying(&stay),
            stay,
            interrupts: false,
            returns_to: None,
            may_return_twice: false,
            downtime: None,
            length: None,
            time: None,
            switch: None,
            others: Vec::new(),
            cut: None,
            killed: None,
            crashed: Vec::new(),
        }
    }

    fn staying(self, stay: &Claim) -> String {
        let place = if stay.holds() { "" } else { "does not move; " };
        format!("{} {place}{}", self.survey.service, stay.statement(ClaimWord::KeepsRunning))
    }

    fn on_active(self, argv: Argv) -> FaultCause {
        FaultCause::Command { node: self.survey.active.clone(), argv }
    }

    /// `Err`: the action is refused.
    fn action(self, intent: Intent) -> Result<FaultCause, String> {
        let remarks =
            catalog::plan(&intent, self.situation).map_or_else(|refusal| refusal.reasons, |plan| plan.remarks);
        let refusal = remarks.into_iter().find(|remark| remark.level == RemarkLevel::Refuse);
        refusal.map_or(Ok(FaultCause::Action(intent)), |remark| Err(remark.text))
    }

    /// `Err`: a service would stay down or lose data, or that is unknown.
    fn answer(self, question: &Question) -> Result<&'a Answer, String> {
        let answer = self.survey.answers.answers().find(|answer| answer.question == *question);
        let answer = answer.ok_or_else(|| format!("no answer to what happens if {}", question.title()))?;
        if answer.outlook >= Verdict::Unknown {
            return Err(format!("if {}: {}", question.title(), answer.objection().unwrap_or_default()));
        }
        Ok(answer)
    }

    /// Fills a plan in from the scheduler's answer.
    fn foreseen(self, plan: FaultPlan, question: &Question) -> Result<FaultPlan, String> {
        let (answer, service) = (self.answer(question)?, &self.survey.service);
        let fenced = answer.fences.iter().map(|(node, ..)| node).filter(|node| self.situation.is_member(node));
        let victims: BTreeSet<&NodeName> = fenced.chain(question.lost()).collect();
        let claims = self.survey.answers.claims(question);
        let stay = claims.stay_of(service);
        let mut plan =
            FaultPlan { victims: victims.into_iter().cloned().collect(), forecast: self.staying(&stay), stay, ..plan };
        for outcome in answer.services.iter().filter(|outcome| !outcome.fence_device) {
            let (ResourceOutcome::Recovered(nodes) | ResourceOutcome::Promoted(nodes)) = &outcome.fate else {
                continue;
            };
            if outcome.id != *service {
                plan.others.extend(has_clients(self.situation, &outcome.id).then(|| outcome.id.clone()));
                continue;
            }
            let names = list(&nodes.iter().collect::<Vec<_>>());
            let place =
                if claims.recovery_of(service).holds() { String::new() } else { format!("is planned on {names}; ") };
            plan.forecast =
                format!("{service} {place}{}", claims.recovery_statement(service, ClaimWord::RecoversOn(&names)));
            plan.interrupts = true;
            plan.places.clone_from(nodes);
        }
        let switch = self.survey.measured.switch_time(&plan.target);
        if let Some(time) = FailoverTime::of(answer, &claims, switch, self.situation) {
            plan.time = (!matches!(plan.cause, FaultCause::Action(_))).then_some(time);
        }
        if !plan.victims.is_empty() && !matches!(plan.cause, FaultCause::Action(_)) {
            plan.forecast = format!("{} is fenced; {}", list(&plan.victims), plan.forecast);
        }
        Ok(plan)
    }

    /// Adds what the return of a victim interrupts.
    fn with_returns(self, mut plan: FaultPlan) -> Result<FaultPlan, String> {
        for (node, answer) in self.survey.returns.iter().filter(|(node, _)| plan.victims.contains(node)) {
            let Itinerary { interruptions, failure, doubt } =
                answer.as_ref().map_err(|why| format!("no preview of the return of {node}: {why}"))?;
            if let Some(failure) = failure {
                return Err(failure.cause.clone());
            }
            if doubt.is_some() {
                plan.forecast = format!("{}; {NOT_TO_THE_END} for the return of {node}", plan.forecast);
            }
            for one in interruptions.iter().filter(|one| one.standby == Switch::Off) {
                if one.service == self.survey.service {
                    (plan.interrupts, plan.returns_to) = (true, one.to.first().cloned());
                    plan.may_return_twice = one.may_repeat(interruptions);
                } else if has_clients(self.situation, &one.service) && !plan.others.contains(&one.service) {
                    plan.others.push(one.service.clone());
                }
            }
        }
        Ok(plan)
    }

    fn with_crashes(self, mut plan: FaultPlan) -> Result<FaultPlan, String> {
        let sets = self.situation.cluster.databases().sets.iter().filter(|set| set.profile.fails_after_crash);
        for set in sets.filter(|set| plan.victims.iter().any(|node| set.copy(node).is_some())) {
            self.require_no_failures(&set.name)?;
            plan.forecast = format!("{}; {} fails once at its return, and is cleaned up", plan.forecast, set.name);
            plan.crashed.push(set.name.clone());
        }
        Ok(plan)
    }

    /// The cleanup after a fault would delete them too.
    fn require_no_failures(self, id: &ResourceId) -> Result<(), String> {
        let has_failed = self.situation.status().is_some_and(|status| status.failed_resources().any(|own| own == id));
        if has_failed { Err(format!("{id} has earlier failures; clean them up first")) } else { Ok(()) }
    }

    fn loss_of_active(self, plan: FaultPlan) -> Result<FaultPlan, String> {
        self.foreseen(plan, &Question::NodesDown(vec![self.survey.active.clone()]))
    }

    fn moving(self) -> Result<FaultPlan, String> {
        let DrillSurvey { service, passive, .. } = self.survey;
        let cause = self.action(move_intent(self.survey))?;
        Ok(FaultPlan {
            others: self.survey.moved_too.clone()?,
            places: BTreeSet::from([passive.clone()]),
            forecast: format!("{service} moves to {passive}"),
            interrupts: true,
            ..self.harmless(format!("move {service} to {passive}"), format!("Moving {service} to {passive}"), cause)
        })
    }

    fn fencing(self, node: &NodeName) -> Result<FaultPlan, String> {
        let cause = self.action(Intent::Fence(node.clone(), FenceAction::Reboot))?;
        let role = if *node == self.survey.active { "active" } else { "passive" };
        let plan = self.harmless(format!("fence {node} ({role})"), format!("Fencing {node}: switching it off"), cause);
        let plan = FaultPlan { target: node.clone(), ..plan };
        self.foreseen(plan, &Question::NodesDown(vec![node.clone()]))
    }

    fn power_cut(self) -> Result<FaultPlan, String> {
        let (switch, active) = (self.survey.switch.as_ref().map_err(String::clone)?, &self.survey.active);
        let cause = FaultCause::Switch { switch: Box::new(switch.clone()), on: false };
        if switch.target.is_disabled {
            return Err(format!("{} is disabled", switch.target.id));
        }
        let description = format!("cut the power of {active} with {}", switch.target.id);
        let plan = self.harmless(description, format!("Power cut on {active}"), cause);
        self.loss_of_active(FaultPlan { switch: Some(switch.clone()), ..plan })
    }

    fn shutdown(self) -> Result<FaultPlan, String> {
        let node = self.survey.resting.as_ref().unwrap_or(&self.survey.passive);
        let plan = self.harmless(String::new(), String::new(), self.on_active(Argv::new("true")));
        let plan = self.foreseen(plan, &Question::NodesDown(vec![node.clone()]))?;
        if plan.interrupts {
            return Err(format!("{} needs {node}", self.survey.service));
        }
        self.shutdown_of(node, self.survey.switch.clone()?, plan)
    }

    /// `like`: a plan with the effects of the loss of a passive node.
    fn shutdown_of(self, node: &NodeName, switch: PowerSwitch, like: FaultPlan) -> Result<FaultPlan, String> {
        let (cluster, device) = (self.situation.cluster, switch.target.id.clone());
        let mut open = cluster.device_states(node).unwrap_or_default();
        open.retain(verification::is_open);
        if let Some(other) = open.first().filter(|_| open.iter().all(|own| !own.target.can_follow)) {
            return Err(format!("a shutdown cannot verify {}; fix: {}", other.target.id, cluster.render(&other.fix())));
        }
        if !cluster.whole_cib().and_then(|cib| cib.configuration().find(&device)).is_some_and(shows_shutdown) {
            return Err(format!("the outlet of {device} would stay on"));
        }
        let start = if switch.target.is_disabled { "; hatui then enables that device" } else { "" };
        let stay = like.stay.without_write_pause();
        Ok(FaultPlan {
            description: format!("shut {node} down from inside, while it is passive"),
            caption: format!("{node} shuts down"),
            cause: FaultCause::Command { node: node.clone(), argv: Argv::new("systemctl").args(["poweroff"]) },
            target: node.clone(),
            victims: vec![node.clone()],
            forecast: format!("{device} must report it as off, and then powers it on{start}; {}", self.staying(&stay)),
            stay,
            time: None,
            switch: Some(switch),
            ..like
        })
    }

    fn killed_corosync(self) -> Result<FaultPlan, String> {
        let active = &self.survey.active;
        // Not that of a container.
        let kill = Argv::new("env").args(["pkill", "-KILL", "--ns", "1", "--nslist", "pid", "-x", "corosync"]);
        let caption = format!("The cluster software crashes on {active}");
        self.loss_of_active(self.harmless(format!("kill Corosync on {active}"), caption, self.on_active(kill)))
    }

    fn killed_application(self) -> Result<FaultPlan, String> {
        let DrillSurvey { service, active, machines, .. } = self.survey;
        let has_process = |unit: &str| machines.get(active).is_some_and(|own| own.running_units.contains(unit));
        let parts = service_item(self.situation, service).into_iter().flat_map(Item::primitives);
        let units = parts.filter_map(|part| Some((&part.id, unit_of(part).filter(|unit| has_process(unit))?)));
        let (id, unit) = units.last().ok_or_else(|| format!("{service} has no systemd unit with a process"))?;
        self.require_no_failures(id)?;

        let kill = self.on_active(Argv::new("systemctl").args(["kill", "--signal=KILL", "--", unit]));
        let plan = self.harmless(format!("kill {unit} on {active}"), format!("{unit} crashes on {active}"), kill);
        let plan = FaultPlan { killed: Some(id.clone()), ..plan };
        self.foreseen(plan, &Question::ResourceFails(id.clone(), active.clone()))
    }

    /// A cut on the active node that lasts for some token timeouts, or `at_least`.
    fn cutting(self, traffic: &BTreeSet<CutTraffic>, tokens: u32, at_least: Duration) -> Result<FaultPlan, String> {
        let active = &self.survey.active;
        if !self.survey.machines.get(active).is_some_and(|own| own.can_cut) {
            return Err(format!("`ip xfrm policy` does not work on {active}"));
        }
        let duration = at_least.max(token(self.situation).ok_or("the token timeout is unknown")? * tokens);
        let selectors = || traffic.iter().flat_map(|traffic| traffic.selectors());
        let cut = node_call("cut", [duration.as_secs().to_string()].into_iter().chain(selectors()));
        let plan = self.harmless(String::new(), String::new(), self.on_active(cut));
        Ok(FaultPlan { cut: Some(LinkCut { duration, lift: node_call("lift", selectors()) }), ..plan })
    }

    fn link_numbers(self) -> BTreeSet<u32> {
        self.situation.cluster.state().links.iter().map(|link| link.number).collect()
    }

    /// The drill begins only while all links are connected.
    fn cut_link(self) -> Result<FaultPlan, String> {
        let (numbers, active) = (self.link_numbers(), &self.survey.active);
        let number = *numbers.first().filter(|_| numbers.len() > 1).ok_or("Corosync has no second link")?;
        let plan = self.cutting(&corosync_traffic(self.survey, number, self.situation)?, 2, LINK_CUT)?;
        let seconds = plan.cut.as_ref().map_or(0, |cut| cut.duration.as_secs());
        Ok(FaultPlan {
            description: format!("cut link {number} of {active} for {seconds} s"),
            caption: format!("One network link of {active} is cut"),
            ..plan
        })
    }

    fn split(self) -> Result<FaultPlan, String> {
        let DrillSurvey { service, active, passive, .. } = self.survey;
        let mut traffic = BTreeSet::new();
        for number in self.link_numbers() {
            traffic.extend(corosync_traffic(self.survey, number, self.situation)?);
        }
        if traffic.is_empty() {
            return Err("the links of Corosync are unknown".to_owned());
        }
        let replication = replication_traffic(self.survey, self.situation);
        let spared = if replication.is_some() { "" } else { ", but not DRBD's" };
        traffic.extend(replication.into_iter().flatten());
        let plan = self.loss_of_active(FaultPlan {
            description: format!("cut all links of {active}{spared}"),
            caption: format!("{active} is cut off from the others"),
            ..self.cutting(&traffic, 5, SPLIT)?
        })?;

        let others: Vec<NodeName> = self.survey.machines.keys().filter(|node| *node != active).cloned().collect();
        if Votes::without(self.situation, &others).stops_recovery() {
            return Ok(plan);
        }
        guards::check_race(&others, self.survey, self.situation)?;
        let claims = self.survey.answers.claims(&Question::NodesDown(vec![active.clone()]));
        let recovery = claims.recovery_statement(service, ClaimWord::RecoversOn(passive));
        let reverse = self.foreseen(plan.clone(), &Question::NodesDown(vec![passive.clone()]))?;
        Ok(FaultPlan {
            victims: vec![active.clone(), passive.clone()],
            places: plan.places.iter().chain([active]).cloned().collect(),
            forecast: format!("one node is fenced; {}, or {recovery}", self.staying(&reverse.stay)),
            others: reverse.others,
            ..plan
        })
    }
}
