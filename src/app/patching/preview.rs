//! The one preview of a run: its order, its interruptions, and what speaks against it.

use core::time::Duration;

use super::{PatchPhase, Patching, Surprise};
use crate::action::RemarkLevel;
use crate::action::forecast::whatif::{self, Outlook, Question};
use crate::action::remark::Remark;
use crate::app::event::NodeJob;
use crate::app::{App, QueryKind};
use crate::model::units::joined;
use crate::model::{NodeName, fix, own};
use crate::sequence::rolling::order::{Continuation, PatchOrder, RebootPolicy};
use crate::sequence::rolling::record::{CommandState, NodeCall, NodeStage};
use crate::sequence::rolling::{in_turn, itinerary, whole};
use crate::wire::Stamp;

/// How long a node may be silent before the run.
const PATIENCE: Duration = Duration::from_secs(10);

/// How long the preview waits for a cluster that is busy, or for the check of its failovers.
const PREVIEW_LIMIT: Duration = Duration::from_mins(3);

/// How long a cluster may need to become whole before it is refused.
const SETTLING: Duration = Duration::from_secs(5);

impl Patching {
    pub(super) fn refuse(&mut self, surprise: Surprise, now: Stamp) {
        self.remarks.insert(0, Remark { fix: surprise.fix, ..Remark::new(RemarkLevel::Refuse, surprise.cause) });
        self.enter(PatchPhase::Refused, now);
    }

    /// Takes the order of the run that the nodes have begun, if it is to be continued.
    fn take_earlier_run(&mut self) -> Result<(), Surprise> {
        let wanted = self.run.order.clone();
        let begun = self.records.values().filter(|record| record.order.is_some());
        let earlier = begun.max_by_key(|record| (record.stage != NodeStage::Done, record.stage));
        match (earlier.and_then(|record| record.order.clone()), wanted.continuation) {
            (None, Continuation::New) => Ok(()),
            (None, _) => Err(Surprise::new("no rolling maintenance has begun on these nodes")),
            (Some(earlier), Continuation::New) => {
                let work = earlier.order.command_line().unwrap_or_else(|| "reboot".to_owned());
                let (verb, way) = (PatchOrder::VERB, self.way_on().unwrap_or_default());
                let fix = format!("{verb} {way}, if need be with another command after --; or {verb} --abandon");
                Err(Surprise::new(format!("the earlier run of `{work}` has not ended")).help(Some(fix)))
            }
            (Some(earlier), continuation) => {
                self.run = earlier;
                let order = &mut self.run.order;
                (order.continuation, order.reboot) = (continuation, wanted.reboot.or(order.reboot));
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
                let verb = PatchOrder::VERB;
                let fix = format!("to run it again: {verb} --retry; if you have done its work: {verb} --skip-command");
                Err(super::steps::failed_command(node, record.command).help(Some(fix)))
            }
            _ => Ok(()),
        }
    }
}

impl App {
    /// Whether hatui runs on this node.
    pub(super) fn is_own_host(&self, patching: &Patching, node: &NodeName) -> bool {
        patching.records.get(node).is_some_and(|record| self.own_host.as_ref() == Some(&record.host))
    }

    pub(super) fn read_records(&mut self, patching: &mut Patching) -> Result<(), Surprise> {
        let (members, named) = (in_turn(self.situation(), &[]), patching.run.order.nodes.clone());
        if let Some(node) = named.iter().find(|node| !members.contains(node)) {
            let (known, fix) = (
                members.iter().map(NodeName::as_str),
                format!("name some of {}; the command follows --", joined(&members, ", ")),
            );
            return Err(Surprise::new(crate::spelling::no_such("cluster node", node, known)).help(Some(fix)));
        }
        // Any node can have the record of another run. One that is not connected matters only if it takes part.
        let is_asked = |node: &&NodeName| self.situation().key_of(node).is_some();
        let mut asked: Vec<NodeName> = members.iter().filter(is_asked).cloned().collect();
        asked.retain(|node| !patching.records.contains_key(node));
        for node in &asked {
            let fix = "it needs root on each node: log in as root, or use --sudo with a rule for all commands";
            let called = patching.call(node, &NodeCall::Read, PATIENCE, &mut self.context);
            called.map_err(|surprise| surprise.help(Some(fix.to_owned())))?;
        }
        if !asked.is_empty() {
            return Ok(());
        }

        patching.take_earlier_run()?;
        if patching.run.order.continuation == Continuation::New {
            patching.run.order.nodes = in_turn(self.situation(), &named);
        }
        let mut nodes = patching.run.order.nodes.iter();
        if let Some(node) = nodes.find(|node| !patching.records.contains_key(*node) && !patching.is_abandoning()) {
            let fix = "wait until it has booted; hatui status shows why it cannot be reached";
            return Err(Surprise::new(format!("{node} is not connected")).help(Some(fix.to_owned())));
        }
        if patching.run.order.nodes.is_empty() {
            return Err(Surprise::new("no current Pacemaker status").help(Some("hatui status".to_owned())));
        }
        patching.recall_finished_nodes();
        patching.check_failed_command()?;
        patching.enter(PatchPhase::Previewing, self.context.now);
        Ok(())
    }

    pub(super) fn judge_order(&mut self, patching: &mut Patching) -> Result<(), Surprise> {
        if patching.is_abandoning() {
            return self.judge_abandoning(patching);
        }
        let waited = self.context.now.since(patching.since);
        if !patching.has_asked {
            let missing = whole::missing_on(self.situation(), &patching.run.order.nodes);
            // The scheduler cannot plan with a node that is away, so what was announced still holds.
            if Self::remaining_nodes(patching).is_empty() || (patching.open_node().is_some() && !missing.is_empty()) {
                self.warn_of_own_host(patching);
                patching.enter(PatchPhase::Ready, self.context.now);
                return Ok(());
            }
            if !missing.is_empty() {
                let fix = "hatui status names the cause; to wait for a resync: hatui cluster wait";
                let refusal = Surprise::new(format!("the cluster is not whole: {}", joined(missing, "; ")));
                return if waited < SETTLING { Ok(()) } else { Err(refusal.help(Some(fix.to_owned()))) };
            }
            self.ask_scheduler(patching)?;
        }

        let flaws = whole::flaws(self.situation());
        let is_answered = patching.simulation.is_none() && self.queries.is_over(QueryKind::Check);
        let Some(flaws) = flaws.filter(|_| is_answered) else {
            let refusal = Surprise::unknown("the cluster is busy, or its scheduler gives no answer");
            return if waited < PREVIEW_LIMIT { Ok(()) } else { Err(refusal.help(Some("hatui status".to_owned()))) };
        };
        self.read_itinerary(patching)?;
        for flaw in flaws {
            patching.run.tolerated.insert(flaw.key);
            patching.remarks.push(Remark::new(RemarkLevel::Warn, flaw.description));
        }
        self.read_answers(patching)?;
        if let Some(lost) = patching.run.interruptions.iter().find(|one| one.to.is_empty() && !one.is_implied) {
            let fix = fix!["let it run elsewhere, or stop it first: ", own!["resource", "stop", lost.service]];
            let fix = self.cluster().render(&fix);
            return Err(
                Surprise::new(format!("{} would stay down without {}", lost.service, lost.node)).help(Some(fix))
            );
        }
        self.warn_of_own_host(patching);
        patching.enter(PatchPhase::Ready, self.context.now);
        Ok(())
    }

    /// The nodes that are still to leave.
    fn remaining_nodes(patching: &Patching) -> Vec<NodeName> {
        patching.run.order.nodes.iter().filter(|node| patching.stage_of(node) < NodeStage::Worked).cloned().collect()
    }

    fn ask_scheduler(&mut self, patching: &mut Patching) -> Result<(), Surprise> {
        let (key, _) = whatif::command_node(self.situation())
            .ok_or_else(|| Surprise::unknown("no current Pacemaker status").help(Some("hatui status".to_owned())))?;
        let nodes = Self::remaining_nodes(patching);
        let steps = itinerary::steps(&nodes);
        let limit = self.context.preview_limit() * u32::try_from(nodes.len()).unwrap_or(1).max(1);
        patching.simulation = Some(self.context.run_check(key, NodeJob::preview(&steps), limit));
        let questions = nodes.into_iter().map(Question::Reboot).collect();
        self.queries.series.start(QueryKind::Check, questions, &mut self.context);
        patching.has_asked = true;
        Ok(())
    }

    fn read_itinerary(&self, patching: &mut Patching) -> Result<(), Surprise> {
        let (nodes, output) = (Self::remaining_nodes(patching), patching.itinerary.take().unwrap_or_default());
        patching.run.interruptions = itinerary::interruptions(&nodes, &output, self.situation())
            .map_err(|why| Surprise::unknown(format!("no preview from the scheduler: {why}")))?;
        Ok(())
    }

    /// Takes from the answers to "safe to reboot?" what reduces the redundancy, and refuses for anything worse.
    fn read_answers(&self, patching: &mut Patching) -> Result<(), Surprise> {
        for row in self.queries.of(QueryKind::Check).into_iter().flat_map(|query| query.matrix.rows()) {
            let node = joined(row.question.lost(), ", ");
            for reason in row.answer.iter().flat_map(|answer| &answer.reasons) {
                if reason.level > Outlook::Degraded {
                    let refusal = Surprise::new(format!("{node} is not safe to reboot: {}", reason.words));
                    return Err(
                        refusal.help(reason.helps.clone().or_else(|| Some(format!("hatui what-if reboot {node}"))))
                    );
                }
                if reason.level == Outlook::Degraded && patching.run.tolerated.insert(reason.words.clone()) {
                    let warning = Remark::new(RemarkLevel::Warn, format!("without {node}: {}", reason.words));
                    patching.remarks.push(Remark { fix: reason.helps.clone(), ..warning });
                }
            }
        }
        Ok(())
    }

    fn warn_of_own_host(&self, patching: &mut Patching) {
        let may_reboot = patching.run.order.reboot_policy() != RebootPolicy::Never;
        let is_due = |node: &&NodeName| patching.records.get(*node).is_some_and(|record| !record.has_rebooted);
        let nodes = Self::remaining_nodes(patching);
        if let Some(node) = nodes.iter().filter(is_due).find(|node| may_reboot && self.is_own_host(patching, node)) {
            let warning = format!("hatui runs on {node}, and cannot reboot it: the run stops before that reboot");
            let fix = "run hatui on another machine, or reboot that node yourself and resume";
            patching.remarks.push(Remark::new(RemarkLevel::Warn, warning).help(fix));
        }
    }

    fn judge_abandoning(&self, patching: &mut Patching) -> Result<(), Surprise> {
        let absent = patching.run.order.nodes.iter().filter(|node| !patching.records.contains_key(*node));
        let warning = |node| Remark::new(RemarkLevel::Warn, format!("{node} is not connected, and keeps its record"));
        patching.remarks = absent.map(|node| warning(node).help("abandon the run again when it is back")).collect();
        if let Some(node) = patching.open_node().cloned() {
            if patching.command_on(&node) == CommandState::Running {
                return Err(Surprise::new(format!("the command is still running on {node}")));
            }
            let fix =
                fix!["to bring it back: ", own!["cluster", "start", node], ", then ", own!["node", "online", node]];
            let fix = self.cluster().render(&fix);
            patching.remarks.push(Remark::new(RemarkLevel::Warn, format!("{node} stays as it is now")).help(fix));
        }
        patching.enter(PatchPhase::Ready, self.context.now);
        Ok(())
    }
}
