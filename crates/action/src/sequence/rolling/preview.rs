//! The one preview of a run: its order, its interruptions, and what speaks against it.

use core::time::Duration;

use super::budget::lost_services;
use super::by_hand::in_turn;
use super::order::{Continuation, PatchLimits, PatchOrder, RebootPolicy};
use super::record::{CommandState, NodeCall, NodeStage};
use super::run::{PatchInput, PatchPhase, Patching, RollingOrder};
use super::state::RunCourse;
use super::steps::stopped_by;
use crate::action::intent::Intent;
use crate::forecast::returns::{Itinerary, NOT_TO_THE_END, ReturnQuestion};
use crate::forecast::whatif::{self, Answer, Matrix, Question};
use crate::model::claim::ClaimCondition;
use crate::model::claim::Verdict;
use crate::model::cluster::own_host::{OwnHostLoss, Removal, is_jump_host};
use crate::model::tools::run_mark::RunKind;
use crate::model::units::joined;
use crate::model::{Fix, NodeName, NodeState, Remedy, Rule, Text, argv, fix, own, shell};
use crate::sequence::guard::lacks_quorum;
use crate::sequence::surprise::Surprise;
use crate::sequence::{logins, mark};
use crate::situation::gaps::{self, ClusterGap, ClusterGaps, GapKind, NotWhole};
use crate::situation::operands::StackTask;
use crate::situation::remark::{Remark, RemarkLevel};
use crate::situation::{Situation, Switch};
use crate::wire::Stamp;

/// How long a node may be silent before the run.
const PATIENCE: Duration = Duration::from_secs(30);

/// How long the preview waits for a cluster that is busy, or for the check of its failovers.
const PREVIEW_LIMIT: Duration = Duration::from_mins(3);

/// How long a cluster may need to become whole before it is refused.
pub(super) const SETTLING: Duration = Duration::from_secs(5);

impl Patching {
    pub(super) fn refuse(&mut self, surprise: Surprise, now: Stamp) {
        self.remarks.insert(0, Remark { fix: surprise.fix, ..Remark::new(RemarkLevel::Refuse, surprise.cause) });
        self.enter(PatchPhase::Refused, now);
    }

    /// Takes the order and the mark of the run that has begun, if it is to be continued.
    fn take_earlier_run(&mut self, situation: Situation<'_>) -> Result<(), Surprise> {
        let wanted = self.run.order.clone();
        let mark = self.mark.foreign(situation);
        match &mark {
            Some(mark) if mark.kind == Some(RunKind::Rolling) && wanted.continuation != Continuation::New => {
                self.mark.take_over(mark);
            }
            Some(mark) if mark.kind != Some(RunKind::Rolling) || !mark.has_stopped || self.way_on().is_none() => {
                return Err(mark::refusal(mark, situation));
            }
            // The records say more.
            _ => {}
        }
        let begun = self.records.values().filter(|record| record.order.is_some());
        let earlier = begun.max_by_key(|record| (record.stage != NodeStage::Done, record.stage));
        match (earlier.and_then(|record| record.order.clone()), wanted.continuation) {
            (None, Continuation::New) => Ok(()),
            // Its hatui has died before the first record, or after the last one.
            (None, _) if mark.is_some() => {
                self.run.order.continuation = Continuation::Abandon;
                Ok(())
            }
            (None, _) => Err(Surprise::new("no rolling maintenance has begun on these nodes")),
            (Some(earlier), Continuation::New) => {
                let work = earlier.order.command_line().unwrap_or_else(|| "reboot".to_owned());
                let way = PatchOrder::with(self.way_on().unwrap_or("--resume"));
                let fix = fix![way, ", if need be with another command after --; or ", PatchOrder::with("--abandon")];
                Err(Surprise::new(format!("the earlier run of `{work}` has not ended")).help(fix))
            }
            (Some(earlier), continuation) => {
                self.run = earlier;
                let order = &mut self.run.order;
                (order.continuation, order.reboot) = (continuation, wanted.reboot.or(order.reboot));
                order.limits = PatchLimits { soak: wanted.limits.soak.or(order.limits.soak), ..wanted.limits };
                if !wanted.command.is_empty() {
                    order.command = wanted.command;
                }
                Ok(())
            }
        }
    }

    /// The records are deleted in order, once all nodes are done. Any other node without one has lost it, and is due.
    fn recall_finished_nodes(&mut self) {
        let has_record = |node: &&NodeName| self.records.get(*node).is_some_and(|record| record.order.is_some());
        let first = self.run.order.nodes.iter().position(|node| has_record(&node)).unwrap_or_default();
        let (finished, rest) = self.run.order.nodes.split_at(first);
        if rest.iter().all(|node| self.stage_of(node) == NodeStage::Done) {
            for node in finished {
                self.records.entry(node.clone()).and_modify(|record| record.stage = NodeStage::Done);
            }
        }
    }

    /// Refuses to go on behind a command that has failed, unless the operator has decided about it.
    fn check_failed_command(&self) -> Result<(), Surprise> {
        let failed = self.records.iter().find(|(_, record)| record.has_failed());
        match (failed, self.run.order.continuation) {
            (Some((node, record)), Continuation::Resume) => {
                let (retry, skip) = (PatchOrder::with("--retry"), PatchOrder::with("--skip-command"));
                let fix = fix!["to run it again: ", retry, "; if you have done its work: ", skip];
                Err(super::steps::failed_command(node, record.command).help(fix))
            }
            _ => Ok(()),
        }
    }

    /// Whether hatui runs on this node.
    pub(super) fn is_own_host(&self, node: &NodeName, input: &PatchInput<'_>) -> bool {
        let (cluster, host) = (input.situation.cluster, self.records.get(node).map(|record| record.host.as_str()));
        let loss = cluster.own_host().loss(&[(Removal::Machine, node)], host.as_slice(), cluster);
        matches!(loss, Some(OwnHostLoss::Node(_)))
    }

    /// Reads the records that are missing; `true`: there are none. Any node can have that of another run.
    pub(super) fn read_missing_records(&mut self, situation: Situation<'_>) -> Result<bool, Surprise> {
        let mut asked = in_turn(situation, &[]);
        // One that is not connected matters only if it takes part.
        asked.retain(|node| situation.key_of(node).is_some() && !self.records.contains_key(node));
        for node in &asked {
            let fix = "it needs root on each node: log in as root, or use --sudo with a rule for all commands";
            self.call(node, &NodeCall::Read, PATIENCE, situation)
                .map_err(|surprise| surprise.help(Fix::advice(fix)))?;
        }
        Ok(asked.is_empty())
    }

    pub(super) fn read_records(&mut self, situation: Situation<'_>) -> Result<(), Surprise> {
        let (members, named) = (in_turn(situation, &[]), self.run.order.nodes.clone());
        if let Some(node) = named.iter().find(|node| !members.contains(node)) {
            let known = members.iter().map(NodeName::as_str);
            let fix = format!("name some of {}; the command follows --", joined(&members, ", "));
            return Err(Surprise::new(crate::spelling::no_such("cluster node", node, known)).help(Fix::advice(fix)));
        }
        let awaits_mark = !situation.cluster.has_options() && situation.now.since(self.since) < PATIENCE;
        if !self.read_missing_records(situation)? || awaits_mark {
            return Ok(());
        }

        self.take_earlier_run(situation)?;
        if self.is_abandoning() {
            self.enter(PatchPhase::Previewing, situation.now);
            return Ok(());
        }
        if self.run.order.continuation == Continuation::New {
            self.run.order.nodes = in_turn(situation, &named);
        }
        if let Some(node) = self.run.order.nodes.iter().find(|node| !self.records.contains_key(*node)) {
            let fix = fix![
                "power it on if it is off, and wait until it has booted; ",
                shell!["status"],
                " shows why it cannot be reached"
            ];
            return Err(Surprise::new(format!("{node} is not connected")).help(fix));
        }
        if self.run.order.nodes.is_empty() {
            return Err(Surprise::new("no current Pacemaker status").help(shell!["status"]));
        }
        self.recall_finished_nodes();
        if !lacks_quorum(situation) {
            self.check_failed_command()?;
        }
        self.enter(PatchPhase::Previewing, situation.now);
        Ok(())
    }

    pub(super) fn judge_order(&mut self, input: &PatchInput<'_>) -> Result<(), Surprise> {
        let situation = input.situation;
        // The soak time and the client come from the configuration.
        if situation.is_fresh()
            && situation.cluster.cib().whole().is_none()
            && situation.now.since(self.since) < SETTLING
        {
            return Ok(());
        }
        let is_judged = if self.is_abandoning() {
            self.judge_abandoning(input.situation).map(|()| true)?
        } else {
            self.judge_cluster(input)?
        };
        if is_judged {
            if self.run.order.reboot_policy() != RebootPolicy::Never && !self.is_abandoning() {
                let due = self.run.order.nodes.iter().filter(|node| self.stage_of(node) != NodeStage::Done);
                let announced = logins::announcement(situation, &due.cloned().collect::<Vec<_>>())?;
                self.remarks.extend(announced.map(|text| Remark::new(RemarkLevel::Warn, text)));
            }
            self.warn_of_own_host(input);
            self.plan_soaks(situation);
            for ticket in situation.cluster.findings().iter().filter(|problem| problem.rule == Rule::TicketMissing) {
                self.remarks.push(Remark::new(RemarkLevel::Note, format!("{}; the run leaves it so", ticket.title)));
            }
            let doubt = self.itinerary.iter().flatten().find_map(|itinerary| itinerary.doubt.as_deref());
            self.remarks.extend(doubt.map(|why| Remark::new(RemarkLevel::Note, format!("{NOT_TO_THE_END}: {why}"))));
            for node in &self.run.order.nodes {
                let planned = match doubt {
                    Some(why) => ClaimCondition::Services.not_checked(NOT_TO_THE_END).because(why),
                    None => ClaimCondition::Services.shown("the scheduler stops none"),
                };
                let claim =
                    situation.cluster.undisturbed(planned, &[], &|set| set.stop_of(core::slice::from_ref(node)));
                self.undisturbed.insert(node.clone(), claim);
            }
            self.enter(PatchPhase::Planning(self.later_actions(situation)), situation.now);
        } else if situation.now.since(self.since) >= PREVIEW_LIMIT {
            return Err(
                Surprise::unknown("the cluster is busy, or its scheduler gives no answer").help(shell!["status"])
            );
        }
        Ok(())
    }

    /// The actions that take the nodes away, the last one first. While a node is away, the plans of the others would mislead.
    fn later_actions(&self, situation: Situation<'_>) -> Vec<Intent> {
        if self.is_abandoning() || self.open_node().is_some_and(|node| super::is_away(node, situation)) {
            return Vec::new();
        }
        let of_node =
            |node: NodeName| [Intent::Standby(vec![node.clone()], Switch::On), Intent::Stack(StackTask::Stop(node))];
        self.remaining_nodes().into_iter().flat_map(of_node).rev().collect()
    }

    pub(super) fn plan_actions(&mut self, mut intents: Vec<Intent>, input: &PatchInput<'_>) -> Result<(), Surprise> {
        let (now, has_tried_client) = (input.situation.now, self.has_tried_client(input));
        if let Some(intent) = intents.pop() {
            if self.try_out(intent, now)? {
                self.enter(PatchPhase::Planning(intents), now);
            }
        } else if has_tried_client {
            self.enter(PatchPhase::Ready, now);
        }
        Ok(())
    }

    /// `false`: an answer is still to come.
    fn judge_cluster(&mut self, input: &PatchInput<'_>) -> Result<bool, Surprise> {
        let situation = input.situation;
        let is_in_standby = |node: &&NodeName| {
            let is_untouched = !self.stage_of(node).is_open() && !self.stays_in_standby(node);
            is_untouched && situation.state(node) == Some(NodeState::Standby)
        };
        self.list(self.run.order.nodes.iter().filter(is_in_standby).map(ClusterGap::of_standby).collect());
        let ClusterGaps { gaps, slow, .. } = ClusterGaps::of(situation);
        let keeps_out = |gap: &&ClusterGap| self.run.order.nodes.iter().any(|node| gap.keeps_out(node));
        let refusing: Vec<ClusterGap> =
            gaps.iter().filter(keeps_out).filter(|gap| !self.tolerates(gap)).cloned().collect();
        // The scheduler cannot plan with a node that is away, so what was announced still holds.
        let is_away = |node: &NodeName| !refusing.is_empty() || super::soak::is_banned(node, situation);
        if self.remaining_nodes().is_empty() || self.open_node().is_some_and(is_away) {
            self.judge_gaps(gaps, situation)?;
            return Ok(true);
        }
        if !refusing.is_empty() {
            let missing = NotWhole::Gaps(refusing);
            let mut refusal = stopped_by(&missing, format!("the cluster is not fully redundant: {missing}"));
            if gaps::is_resyncing(situation) {
                refusal.fix =
                    refusal.fix.map(|fix| fix!["wait for the resync: ", shell!["cluster", "wait"], "; or ", fix]);
            }
            return if situation.now.since(self.since) < SETTLING { Ok(false) } else { Err(refusal) };
        }
        if !self.state.has_asked() {
            self.ask_scheduler(situation);
            return Ok(false);
        }
        let (None, Some(checks), Some(answer)) = (slow, input.checks, self.itinerary.clone()) else { return Ok(false) };
        let is_incomplete = answer.is_err() || checks.answers().any(|answer| answer.outlook == Verdict::Unknown);
        if is_incomplete && self.state.tries_again() {
            return Ok(false);
        }

        let itinerary = answer.map_err(|why| Surprise::unknown(format!("no preview from the scheduler: {why}")))?;
        let result = self.judge_gaps(gaps, situation).and_then(|()| self.judge_turns(&itinerary, checks, situation));
        // A refused preview shows them too.
        self.run.interruptions = itinerary.interruptions;
        result.map(|()| true)
    }

    fn judge_turns(
        &mut self,
        itinerary: &Itinerary,
        checks: &Matrix,
        situation: Situation<'_>,
    ) -> Result<(), Surprise> {
        for answer in checks.answers() {
            self.read_answer(answer, situation)?;
        }
        if let Some(failure) = &itinerary.failure {
            return Err(Surprise::new(&failure.cause).help(failure.fix.clone()));
        }
        let mut all = itinerary.interruptions.iter();
        let lost = all.find(|one| one.to.is_empty() && !one.is_implied && !self.may_stay_down(&one.service));
        lost.and_then(|lost| lost_services(&[&lost.service], &lost.node)).map_or(Ok(()), Err)
    }

    fn judge_gaps(&mut self, mut gaps: Vec<ClusterGap>, situation: Situation<'_>) -> Result<(), Surprise> {
        if let Some(next) = self.remaining_nodes().first() {
            self.put_services_first(&mut gaps, next, situation)?;
        }
        self.list_beside_open_node(gaps, situation);
        Ok(())
    }

    /// Lists the gaps, but for those that the work on the open node may have caused: the run waits for their repair.
    fn list_beside_open_node(&mut self, mut gaps: Vec<ClusterGap>, situation: Situation<'_>) {
        gaps.retain(|gap| !self.tolerates(gap));
        let Some(node) = self.open_node().cloned() else { return self.list(gaps) };
        if lacks_quorum(situation) {
            self.course = RunCourse::Rescue;
            let nodes = joined(self.nodes_away(), ", ");
            let warning = format!("the cluster has no quorum, so this only brings {nodes} back");
            return self.remarks.push(Remark::new(RemarkLevel::Warn, warning));
        }
        let (own, others): (Vec<ClusterGap>, Vec<ClusterGap>) =
            gaps.into_iter().partition(|gap| gap.nodes.is_empty() || gap.nodes.contains(&node));
        self.list(others);
        let is_away = own.iter().any(|gap| gap.kind == GapKind::Node);
        let own: Vec<ClusterGap> = own.into_iter().filter(|gap| gap.kind > GapKind::Stack && !is_away).collect();
        for line in gaps::lines(&own) {
            let warning = Remark::new(RemarkLevel::Warn, format!("{node} is not ready: {}", line.text));
            self.remarks.push(warning.help(gaps::allowing(&line.names)));
        }
    }

    /// Shows gaps in the preview. Once that is confirmed, they stop nothing.
    fn list(&mut self, gaps: Vec<ClusterGap>) {
        self.remarks.extend(gaps::lines(&gaps).into_iter().map(|line| Remark::new(RemarkLevel::Warn, line.text)));
        self.run.tolerated.add(&gaps);
        self.listed.extend(gaps);
    }

    /// The nodes that this run or another one has taken away.
    pub(super) fn nodes_away(&self) -> Vec<NodeName> {
        let away =
            self.records.iter().filter(|(_, record)| record.stage.is_open() && record.command != CommandState::Running);
        let mut nodes: Vec<NodeName> = away.map(|(node, _)| node).chain(self.open_node()).cloned().collect();
        nodes.sort();
        nodes.dedup();
        nodes
    }

    /// The nodes that are still to leave.
    fn remaining_nodes(&self) -> Vec<NodeName> {
        self.run.order.nodes.iter().filter(|node| self.stage_of(node) < NodeStage::Worked).cloned().collect()
    }

    fn ask_scheduler(&mut self, situation: Situation<'_>) {
        let Some((key, _)) = whatif::command_node(situation) else { return };
        let nodes = self.remaining_nodes();
        let in_standby = nodes.iter().filter(|node| self.stays_in_standby(node)).cloned().collect();
        self.orders
            .push(RollingOrder::Itinerary { key, question: ReturnQuestion { nodes: nodes.clone(), in_standby } });
        self.orders.push(RollingOrder::Check(nodes.into_iter().map(Question::Reboot).collect()));
        self.itinerary = None;
        self.state.ask();
    }

    /// Lists what reduces the redundancy without a node, and refuses for anything worse.
    fn read_answer(&mut self, answer: &Answer, situation: Situation<'_>) -> Result<(), Surprise> {
        let Question::Reboot(node) = &answer.question else { return Ok(()) };
        let gaps = self.departure_gaps(node, answer, situation);
        let gaps = gaps.map_err(|why| why.of(format_args!("{node} is not safe to reboot")))?;
        let too_old = situation.cluster.boot_findings(node).find(|problem| problem.rule == Rule::CannotRejoin);
        if let Some(problem) = too_old.filter(|_| self.run.order.command.is_empty()) {
            return Err(Surprise::new(problem.title.as_str()).help(Fix::advice("upgrade it with a command after --")));
        }
        self.list(gaps);
        Ok(())
    }

    fn warn_of_own_host(&mut self, input: &PatchInput<'_>) {
        let may_reboot = self.run.order.reboot_policy() != RebootPolicy::Never && !self.is_abandoning();
        let is_due = |node: &&NodeName| self.records.get(*node).is_some_and(|record| !record.has_rebooted);
        let nodes = self.remaining_nodes();
        if let Some(node) = nodes.iter().filter(is_due).find(|node| may_reboot && self.is_own_host(node, input)) {
            let warning = format!("hatui runs on {node}, and cannot reboot it: the run stops before that reboot");
            let fix = "run hatui on another machine, or reboot that node yourself and resume";
            self.remarks.push(Remark::new(RemarkLevel::Warn, warning).help(Fix::advice(fix)));
        }
        let cluster = input.situation.cluster;
        for node in nodes.iter().filter(is_due).filter(|node| may_reboot && is_jump_host(node, cluster)) {
            let warning = format!("hatui connects through {node}: the run stops before that node's reboot");
            let fix = "connect through another jump host, or reboot that node yourself and resume";
            self.remarks.push(Remark::new(RemarkLevel::Warn, warning).help(Fix::advice(fix)));
        }
    }

    /// Release 0.5.0 could begin two runs at once, so the records of any run are deleted.
    fn judge_abandoning(&mut self, situation: Situation<'_>) -> Result<(), Surprise> {
        let others =
            self.records.iter().filter(|(node, own)| own.order.is_some() && !self.run.order.nodes.contains(node));
        let others: Vec<NodeName> = others.map(|(node, _)| node.clone()).collect();
        self.run.order.nodes.extend(others);
        for node in &self.run.order.nodes {
            let Some(record) = self.records.get(node) else {
                let warning = Remark::new(RemarkLevel::Warn, format!("{node} is not connected, and keeps its record"));
                self.remarks.push(warning.help(Fix::advice("abandon the run again when it is back")));
                continue;
            };
            if record.command == CommandState::Running {
                return Err(Surprise::new(format!("the command is still running on {node}")));
            }
            if record.stage.is_open() {
                let fix =
                    fix!["to bring it back: ", own!["cluster", "start", node], ", then ", own!["node", "online", node]];
                let warning = Remark::new(RemarkLevel::Warn, format!("{node} stays as it is now"));
                self.remarks.push(warning.help(fix));
            }
            if super::soak::is_banned(node, situation) {
                let bans = super::soak::bans(node, situation);
                let removal = Remedy::Action(argv!["constraint", "remove"].args(bans.iter().map(Text::as_str)));
                let warning = format!("bans of the run keep the services off {node} for up to 1 h");
                self.remarks.push(Remark::new(RemarkLevel::Warn, warning).help(removal));
            }
        }
        Ok(())
    }
}
