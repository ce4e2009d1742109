//! One sentence for an audience that does not know Pacemaker: what is happening, and why.

use core::time::Duration;

use super::{Presence, Recovery, RecoveryState};
use crate::action::OutagePhase;
use crate::app::App;
use crate::model::{FenceStatus, Item, LinkState, NodeName, ReplicaSet, Role, Verdict, units};
use crate::text::Tone;
use crate::wire::Stamp;

/// A fault that the cluster has not noticed by then is no news any more.
const ANNOUNCED_FOR: Duration = Duration::from_secs(12);

/// A fault or repair that a key has caused.
#[derive(Debug, Clone)]
pub(in crate::app) struct CausedFault {
    label: String,
    is_repair: bool,
    at: Stamp,
}

/// The sentence above the stage.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Caption {
    pub(crate) tone: Tone,
    pub(crate) text: String,
}

impl Caption {
    fn new(tone: Tone, text: impl Into<String>) -> Self {
        Self { tone, text: text.into() }
    }
}

fn runs_whole(service: &Item) -> bool {
    service.only_node().and_then(|node| super::presence(service, node)) == Some(Presence::Running)
}

impl App {
    /// `None`: there is nothing to say beyond the headline.
    pub(crate) fn caption(&self) -> Option<Caption> {
        let recovery = self.recovery();
        let of_outage = recovery.as_ref().and_then(|recovery| self.outage_caption(recovery));
        let of_fault = || Some(Caption::new(Tone::Warn, &self.unnoticed_fault()?.label));
        of_outage.or_else(of_fault).or_else(|| self.state_caption())
    }

    /// Acknowledges a fault or a repair until the cluster notices it.
    pub(in crate::app) fn announce_fault(&mut self, label: String, is_repair: bool) {
        self.caused_fault = Some(CausedFault { label, is_repair, at: self.session.context.now });
        self.session.changed = true;
    }

    /// When the last fault was caused; `None`: a repair has followed.
    pub(super) fn last_fault_time(&self) -> Option<Stamp> {
        self.caused_fault.as_ref().filter(|fault| !fault.is_repair && fault.at <= self.shown_at()).map(|fault| fault.at)
    }

    /// The last fault, until the stopwatch has seen something of it.
    fn unnoticed_fault(&self) -> Option<&CausedFault> {
        let now = self.shown_at();
        let fault =
            self.caused_fault.as_ref().filter(|fault| fault.at <= now && now.since(fault.at) < ANNOUNCED_FOR)?;
        let mut marks = self.actions().stopwatch().latest().into_iter().flat_map(|outage| &outage.marks);
        (!marks.any(|mark| (fault.at..=now).contains(&mark.at))).then_some(fault)
    }

    /// Whether a node that is away was fenced in the last outage.
    pub(crate) fn is_fenced(&self, node: &NodeName) -> bool {
        let is_away =
            self.cluster().state().node(node).is_some_and(|row| !row.state.is_up() && !row.state.is_unclean());
        let mut marks = self.actions().stopwatch().latest().into_iter().flat_map(|outage| &outage.marks);
        is_away
            && marks
                .any(|mark| mark.phase == OutagePhase::Fenced && mark.of == node.as_str() && mark.at <= self.shown_at())
    }

    fn outage_caption(&self, recovery: &Recovery<'_>) -> Option<Caption> {
        let awaited = recovery.phases.iter().find(|tick| !tick.is_done).map(|tick| tick.phase);
        if awaited == Some(OutagePhase::Fenced) {
            let nodes = &self.cluster().state().nodes;
            let lost = nodes.iter().find(|row| self.is_lost(&row.name))?;
            let mut fencings = self.cluster().state().status.iter().flat_map(|status| status.fencing.iter().flatten());
            let is_fencing = fencings.any(|event| event.status == FenceStatus::Pending && event.target == lost.name);
            return Some(if is_fencing {
                Caption::new(Tone::Bad, format!("Fencing {}: switching it off, to protect the data", lost.name))
            } else {
                Caption::new(Tone::Bad, format!("{} does not answer", lost.name))
            });
        }
        if !matches!(recovery.state, RecoveryState::Down(_)) {
            return None;
        }

        // Only what the cluster reports as under way is announced: a service that stays down must not look busy.
        let resources = self.cluster().state().status.iter().flat_map(|status| &status.resources);
        let under_way =
            resources.flat_map(|item| item.primitives().map(move |part| (item, part))).find_map(|(item, part)| {
                let (id, node) = (item.id(), part.on.first()?);
                match super::transition(part)? {
                    Role::Stopping => Some(format!("Stopping {id} on {node}")),
                    Role::Demoting => Some(format!("{node} hands over the data")),
                    Role::Promoting => Some(format!("{node} takes over the data")),
                    _ => Some(format!("Starting {id} on {node}")),
                }
            });
        Some(match under_way {
            Some(text) => Caption::new(Tone::Warn, text),
            None => Caption::new(Tone::Bad, format!("Waiting for {}", units::list(&recovery.services))),
        })
    }

    fn state_caption(&self) -> Option<Caption> {
        let state = self.cluster().state();
        if let Some(lost) = state.nodes.iter().find(|row| self.is_lost(&row.name)) {
            return Some(Caption::new(Tone::Bad, format!("{} does not answer", lost.name)));
        }
        if self.client().is_some_and(|client| client.requests.running_pause(self.shown_at()).is_some()) {
            return Some(Caption::new(Tone::Bad, "The client gets no answer"));
        }
        if let Some(resync) = state.replicas.iter().flat_map(ReplicaSet::resyncs).find(|resync| !resync.verify) {
            return Some(Caption::new(
                Tone::Accent,
                format!("{} catches up on the data that it missed", resync.target),
            ));
        }

        let service = self.services().next().filter(|service| state.has_fresh_status() && runs_whole(service))?;
        let runs = format!("{} runs on {}", service.id(), service.only_node()?);
        match state.nodes.iter().find(|row| !row.state.is_up()) {
            Some(away) => Some(Caption::new(Tone::Warn, format!("{runs}, without {}", away.name))),
            None if state.links.iter().any(|link| link.state() == Some(&LinkState::Disconnected)) => {
                Some(Caption::new(Tone::Warn, format!("{runs}, although a network link is down")))
            }
            None => (self.cluster().verdict() == Verdict::Healthy).then(|| Caption::new(Tone::Good, runs)),
        }
    }
}
