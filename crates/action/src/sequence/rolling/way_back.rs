//! The service comes before the run: one that is down forbids each step forward, and never the way back.

use super::is_away;
use super::order::{Continuation, PatchOrder};
use super::record::{CommandState, NodeStage, RollingRecord};
use super::run::Patching;
use crate::action::full_stop::Daemon;
use crate::action::open_outage::OpenOutage;
use crate::model::units::joined;
use crate::model::{Item, NodeName, NodeState, ResourceId, fix, shell};
use crate::sequence::downtimes::FAILBACK_TIME;
use crate::sequence::guard::lacks_quorum;
use crate::sequence::surprise::Surprise;
use crate::situation::Situation;
use crate::situation::command::native;
use crate::situation::gaps::{self, ClusterGap, GapKind, NotWhole};
use crate::situation::remark::{Remark, RemarkLevel};

impl Surprise {
    pub(super) fn of_outage(outage: OpenOutage) -> Self {
        let names = outage.services.iter().map(|id| format!("--allow {}", ClusterGap::of_service(id).name()));
        let options = joined(names, " ");
        Self::new(outage.to_string()).help(fix![outage.fix, format!("; or accept that with {options}")])
    }
}

impl Patching {
    /// The services that may be down while this node is away: by their names, or as announced for its turn.
    pub(super) fn accepted_down(&self, away: Option<&NodeName>, situation: Situation<'_>) -> Vec<ResourceId> {
        let services = situation.status().into_iter().flat_map(|status| &status.resources).map(Item::id);
        let named = services.filter(|id| self.tolerates(&ClusterGap::of_service(id)));
        named.chain(away.into_iter().flat_map(|node| self.stays_down(node))).cloned().collect()
    }

    /// Takes the gaps out that no preview may merely list, and refuses for them. With a node away, the run brings that back.
    /// `next`: the node that would leave first.
    pub(super) fn put_services_first(
        &mut self,
        gaps: &mut Vec<ClusterGap>,
        next: &NodeName,
        situation: Situation<'_>,
    ) -> Result<(), Surprise> {
        let away = self.open_node().filter(|node| is_away(node, situation)).cloned();
        let outage = OpenOutage::beside(&self.accepted_down(away.as_ref(), situation), situation);
        let down = outage.as_ref().map_or_default(|outage| outage.services.as_slice());
        gaps.retain(|gap| gap.kind != GapKind::Service || !gap.resource.as_ref().is_some_and(|id| down.contains(id)));

        let failures: Vec<ClusterGap> =
            gaps.extract_if(.., |gap| self.is_failure_of_spare(gap, next, situation)).collect();
        let names: Vec<String> = failures.iter().map(ClusterGap::name).collect();
        let obstacle = match outage {
            Some(outage) => Surprise::of_outage(outage),
            None if failures.is_empty() => return Ok(()),
            None => Surprise::new(NotWhole::Gaps(failures).to_string()).help(gaps::allowing(&names)),
        };
        let Some(node) = away else { return Err(obstacle) };
        if !lacks_quorum(situation) {
            // The command would not run again, and without its success the node would stay in standby.
            let has_failed = self.records.get(&node).is_some_and(RollingRecord::has_failed);
            if has_failed && self.run.order.continuation == Continuation::Retry {
                let as_it_is = fix![format!("to bring {node} back as it is: "), PatchOrder::with("--skip-command")];
                let fix = fix![as_it_is, "; before a retry: ", obstacle.fix.clone().unwrap_or_default()];
                return Err(Surprise::new(obstacle.cause).help(fix));
            }
            let warning = format!("{}, so this only brings {node} back", obstacle.cause);
            self.remarks.insert(0, Remark { fix: obstacle.fix.clone(), ..Remark::new(RemarkLevel::Warn, warning) });
            self.obstacle = Some(obstacle.of("at the resume").help(shell!["status"]));
        }
        Ok(())
    }

    /// Whether a service has failed during the run, on a node that would have to take it.
    fn is_failure_of_spare(&self, gap: &ClusterGap, leaving: &NodeName, situation: Situation<'_>) -> bool {
        let service = gap.resource.as_ref().and_then(|id| situation.find(id));
        self.run.order.continuation != Continuation::New
            && gap.kind == GapKind::Failure
            && !gap.nodes.contains(leaving)
            && !self.tolerates(gap)
            && service.is_some_and(|found| !found.root.service_parts().is_empty())
    }

    /// Whether a service that is down may still start on the node that is back, as after a resync. The result then has its end.
    pub(super) fn awaits_recovery(&mut self, node: &NodeName, situation: Situation<'_>) -> bool {
        let is_back = situation.state(node) == Some(NodeState::Online);
        let Some(outage) = self.guard.outage(situation).filter(|_| is_back) else { return false };
        self.wait_for(node, format!("waiting: {outage}"));
        situation.now.since(self.since) < FAILBACK_TIME
    }

    /// A run starts nothing unattended, because a node can be half upgraded. So it names the commands while it is cut off.
    pub(super) fn name_way_back(&mut self, situation: Situation<'_>) {
        if !self.is_running() {
            return;
        }
        let Some(node) = self.open_node().filter(|_| situation.is_cut_off()).cloned() else {
            self.by_hand = None;
            return;
        };
        if self.by_hand.is_none() {
            let mut commands = vec![Daemon::Pacemaker.start()];
            commands.extend(super::soak::bans(&node, situation).iter().map(|id| native::remove_constraint(id)));
            commands.extend((!self.stays_in_standby(&node)).then(|| native::online(&node)));
            let text = format!(
                "no node answers; to bring {node} back, unless its work is half done, run there: {}",
                joined(commands, "; ")
            );
            self.log.add(&node, text.as_str(), false);
            self.by_hand = Some(text);
        }
    }

    /// Whether a node that has returned stays in standby, because its work is not finished. A due reboot weighs less than an outage.
    pub(super) fn only_votes(&self, node: &NodeName, situation: Situation<'_>) -> bool {
        let has_succeeded = matches!(self.command_on(node), CommandState::Exited(0) | CommandState::Skipped);
        let is_needed = has_succeeded && self.guard.outage(situation).is_some();
        self.stage_of(node) < NodeStage::Worked && (self.is_rescue() || (self.was_worked_on(node) && !is_needed))
    }
}
