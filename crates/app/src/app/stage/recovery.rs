//! The last outage as the stage shows it: its downtime so far, and its phases.

use core::time::Duration;

use crate::action::{OutagePhase, OutageTimeline, PhaseHints, PhaseLength, ServiceOutage};
use crate::app::App;
use crate::model::{Item, NodeRow, ResourceId, Text};
use crate::pages::phases;
use crate::session::actions::Stage;
use crate::session::ledger::OutageFigure;
use crate::text::Tone;
use crate::wire::Stamp;

/// An outage at the time that is shown.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Recovery<'a> {
    /// The first event, or the title of the action.
    pub title: &'a Text,
    pub began: Stamp,
    /// `None`: no service is interrupted, or only one whose client is answered.
    pub figure: Option<OutageFigure>,
    /// The interrupted services; while some are down, only these.
    pub services: Vec<&'a ResourceId>,
    pub phases: Vec<PhaseTick>,
}

/// A phase that has happened, or that must still happen.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PhaseTick {
    pub phase: OutagePhase,
    pub is_done: bool,
    /// Whether the service has gone to another node.
    has_moved: bool,
}

impl PhaseTick {
    /// The audience's word for it.
    pub fn name(self) -> &'static str {
        match self.phase {
            OutagePhase::Promoted if self.is_done && self.has_moved => "taken over",
            OutagePhase::Promoted => "data ready",
            phase => phase.word(),
        }
    }

    /// The tone of the phase that it ends.
    pub fn tone(self) -> Tone {
        phases::tone(match self.phase {
            OutagePhase::Lost | OutagePhase::Failed => PhaseLength::DETECTION,
            OutagePhase::Fenced => PhaseLength::FENCING,
            OutagePhase::Stopped => PhaseLength::STOPPING,
            OutagePhase::Promoted => PhaseLength::TAKING_OVER,
            _ => PhaseLength::STARTING,
        })
    }
}

/// While the display is paused, the stopwatch goes on: what happened after `now` does not count.
fn is_down(service: &ServiceOutage, now: Stamp) -> bool {
    service.back.is_none_or(|back| back.latest > now)
}

fn is_open(outage: &OutageTimeline, now: Stamp) -> bool {
    outage.ended.is_none_or(|ended| ended > now)
}

fn has_happened(outage: &OutageTimeline, phase: OutagePhase, now: Stamp) -> bool {
    outage.marks.iter().any(|mark| mark.phase == phase && mark.at <= now)
}

impl App {
    /// The last outage that interrupted a service, or the present loss of a node; `None`: there was none.
    pub fn recovery(&self) -> Option<Recovery<'_>> {
        let (stopwatch, now) = (self.session.actions().stopwatch(), self.shown_at());
        // The loser of a split reports the loss of the winner, and no one knows yet which is which.
        if self.is_undecided_split() {
            return None;
        }
        let is_shown = |outage: &&OutageTimeline| {
            let is_present_loss = is_open(outage, now) && has_happened(outage, OutagePhase::Lost, now);
            is_present_loss || outage.down.values().any(|service| service.from.latest <= now)
        };
        let outage = stopwatch.over().iter().chain(stopwatch.running()).rfind(is_shown)?;
        // While an action runs, the recovery from an earlier outage would look like its result.
        if let Some(Stage::Running { execution, .. }) = self.session.actions().current().map(|current| &current.stage)
            && outage.began < execution.began()
            && !outage.is_down()
            && !is_open(outage, now)
        {
            return None;
        }

        // Nor may it look like the end of a new fault.
        let is_part = |row: &NodeRow| outage.marks.iter().any(|mark| mark.of.as_str() == row.name.as_str());
        let is_new_loss = || self.cluster().state().nodes.iter().any(|row| !is_part(row) && self.is_lost(&row.name));
        let has_new_fault = self.last_fault_time().is_some_and(|at| at > outage.last);
        if !outage.is_down() && (has_new_fault || !is_open(outage, now) && is_new_loss()) {
            return None;
        }

        let down = self.interrupted(outage, |service| is_down(service, now));
        let phases = self.phases(outage, &down, now);
        let mut named = if down.is_empty() { self.interrupted(outage, |_| true) } else { down };
        // A DRBD disk is named only if nothing else is affected.
        if named.iter().any(|item| item.has_clients()) {
            named.retain(|item| item.has_clients());
        }
        let services = named.into_iter().map(Item::id).collect();
        Some(Recovery {
            title: &outage.title,
            began: outage.began,
            figure: self.ledger().figure_of(outage).cloned(),
            services,
            phases,
        })
    }

    /// The top-level resources with a part in the outage that matches.
    fn interrupted(&self, outage: &OutageTimeline, matches: impl Fn(&ServiceOutage) -> bool) -> Vec<&Item> {
        let resources = self.cluster().state().status.iter().flat_map(|status| &status.resources);
        resources
            .filter(|item| item.service_parts().iter().any(|part| outage.down.get(&part.id).is_some_and(&matches)))
            .collect()
    }

    /// The phases that have happened, and those that the resources which are `down` still wait for.
    fn phases(&self, outage: &OutageTimeline, down: &[&Item], now: Stamp) -> Vec<PhaseTick> {
        let is_awaited = |phase: OutagePhase| match phase {
            OutagePhase::Fenced => {
                let is_unrecorded = |row: &NodeRow| self.is_lost(&row.name) && !has_happened(outage, phase, now);
                let mut nodes = self.cluster().state().nodes.iter();
                nodes.any(|row| row.state.is_unclean() || is_unrecorded(row)) && is_open(outage, now)
            }
            OutagePhase::Promoted => down.iter().any(|item| item.is_promotable()),
            OutagePhase::Started => down.iter().any(|item| !item.is_promotable()),
            _ => false,
        };
        // What was on a lost node is not stopped; other resources are, or fail, and would only confuse.
        let is_loss = has_happened(outage, OutagePhase::Lost, now);
        let beginning: &[OutagePhase] =
            if is_loss { &[OutagePhase::Lost] } else { &[OutagePhase::Failed, OutagePhase::Stopped] };
        let order = beginning.iter().copied().chain([OutagePhase::Fenced, OutagePhase::Promoted, OutagePhase::Started]);
        let mut shown: Vec<_> = order.filter(|phase| is_awaited(*phase) || has_happened(outage, *phase, now)).collect();
        // What is still awaited comes last.
        shown
            .sort_by_key(|phase| if is_awaited(*phase) { None } else { outage.phase(*phase) }.unwrap_or(Duration::MAX));
        let has_moved = !PhaseHints::of(outage.down.values()).is_in_place;
        shown.into_iter().map(|phase| PhaseTick { phase, is_done: !is_awaited(phase), has_moved }).collect()
    }
}
