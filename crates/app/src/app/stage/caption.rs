//! One sentence for an audience that does not know Pacemaker: what is happening, and why. Each state has one.

use core::time::Duration;

use super::{NodeTrouble, reason};
use crate::action::OutagePhase;
use crate::app::App;
use crate::model::claim::Verdict;
use crate::model::units::list;
use crate::model::{Item, LinkState, NodeName, Primitive, ReplicaSet, ResourceId, Role};
use crate::situation::Situation;
use crate::text::Tone;
use crate::wire::Stamp;

/// A fault that the cluster has not noticed by then is no news any more.
const ANNOUNCED_FOR: Duration = Duration::from_secs(12);

/// After this time without a step, a recovery counts as stuck.
const LONGEST_PAUSE: Duration = Duration::from_secs(20);

/// A fault or repair that a key has caused.
#[derive(Debug, Clone)]
pub(in crate::app) struct CausedFault {
    label: String,
    is_repair: bool,
    at: Stamp,
}

/// The sentence above the stage.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Caption {
    pub tone: Tone,
    pub text: String,
}

impl Caption {
    fn new(tone: Tone, text: impl Into<String>) -> Self {
        Self { tone, text: text.into() }
    }
}

/// `web is`, `db and web are`.
pub(super) fn with_verb<T: AsRef<str>>(names: &[T], [one, several]: [&str; 2]) -> String {
    format!("{} {}", list(names), if names.len() == 1 { one } else { several })
}

impl App {
    /// The gravest news comes first.
    pub fn caption(&self) -> Caption {
        let of_fault = || Some(Caption::new(Tone::Warn, &self.unnoticed_fault()?.label));
        let news = self.node_caption().or_else(|| self.service_caption()).or_else(of_fault);
        news.or_else(|| self.client_caption()).or_else(|| self.data_caption()).unwrap_or_else(|| self.calm_caption())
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
        let mut marks = self.session.actions().stopwatch().latest().into_iter().flat_map(|outage| &outage.marks);
        (!marks.any(|mark| (fault.at..=now).contains(&mark.at))).then_some(fault)
    }

    fn nodes_with(&self, trouble: NodeTrouble) -> Vec<&NodeName> {
        let nodes = self.cluster().state().nodes.iter();
        nodes.filter(|row| self.trouble_of(row) == Some(trouble)).map(|row| &row.name).collect()
    }

    /// The services that do not serve. The client knows better than the status, which can be that of the losing side of a split.
    fn services_down(&self) -> Vec<&Item> {
        let down = Situation { cluster: self.cluster(), now: self.shown_at() }.services_down().unwrap_or_default();
        let is_answered = self.client_picture(0).is_some_and(|client| client.is_answered == Some(true));
        let answered = self.session.client().filter(|_| is_answered).map(|client| &client.service);
        self.services().filter(|service| down.contains(service.id()) && Some(service.id()) != answered).collect()
    }

    fn node_caption(&self) -> Option<Caption> {
        let state = self.cluster().state();
        let [failed, fenced, silent] =
            [NodeTrouble::FencingFailed, NodeTrouble::BeingFenced, NodeTrouble::Silent].map(|one| self.nodes_with(one));
        let text = if !state.has_fresh_status() {
            "hatui has no current data from the cluster".to_owned()
        } else if self.is_undecided_split() {
            let has_failed = |node: &&NodeName| state.status.iter().any(|status| status.failed_fencing(node).is_some());
            let end = if self.nodes_with(NodeTrouble::CutOff).iter().any(has_failed) {
                ", and fencing has failed"
            } else {
                ""
            };
            format!("The nodes cannot see each other{end}")
        } else if !failed.is_empty() {
            let on_failed =
                self.services().filter(|service| service.only_node().is_some_and(|node| failed.contains(&node)));
            let held: Vec<_> = on_failed.map(Item::id).collect();
            let end = if held.is_empty() {
                String::new()
            } else {
                format!(", so {} not move", with_verb(&held, ["must"; 2]))
            };
            format!("Fencing {} has failed{end}", list(&failed))
        } else if !fenced.is_empty() {
            let them = if fenced.len() == 1 { "it" } else { "them" };
            format!("Fencing {}: switching {them} off, to protect the data", list(&fenced))
        } else if !silent.is_empty() {
            format!("{} not answer", with_verb(&silent, ["does", "do"]))
        } else {
            return None;
        };
        Some(Caption::new(Tone::Bad, text))
    }

    /// Only what the cluster reports as under way is announced: a service that stays down must not look busy.
    fn service_caption(&self) -> Option<Caption> {
        let resources = self.cluster().state().status.iter().flat_map(|status| &status.resources);
        let mut parts: Vec<_> = resources.flat_map(|item| item.primitives().map(move |part| (item, part))).collect();
        parts.retain(|(_, part)| !((part.role.is_moving() || part.has_failed()) && self.is_on_lost_node(part)));
        let down = self.services_down();
        let under_way = parts.iter().find_map(|(item, part)| {
            let (id, node, is_service) = (item.id(), part.on.first()?, item.has_clients());
            Some(match super::transition(part)? {
                Role::Demoting => format!("{node} hands over the data"),
                Role::Promoting if self.has_run_elsewhere(part, node) => format!("{node} takes over the data"),
                Role::Promoting => format!("{node} gets the data ready"),
                Role::Stopping if is_service && part.has_failed() => format!("{id} has failed on {node}"),
                Role::Stopping if is_service => format!("Stopping {id} on {node}"),
                _ if is_service => format!("Starting {id} on {node}"),
                _ => return None,
            })
        });
        if let Some(text) = under_way {
            return Some(Caption::new(Tone::Warn, text));
        }
        let failed =
            parts.iter().find(|(item, part)| part.has_failed() && down.iter().any(|own| own.id() == item.id()));
        if let Some((id, node)) = failed.and_then(|(item, part)| Some((item.id(), part.on.first()?))) {
            return Some(Caption::new(Tone::Bad, format!("{id} has failed on {node}")));
        }
        let service = *down.first()?;
        let ids: Vec<_> = down.iter().map(|service| service.id()).collect();
        let causes = self.cluster().causes_of(&ids, self.shown_at());
        let cause = *causes.first()?;
        if let Some(step) = self.last_step(service).filter(|_| cause.is_none_or(reason::can_pass)) {
            return Some(Caption::new(Tone::Warn, step));
        }
        let names: Vec<_> = ids.iter().zip(&causes).filter(|(_, own)| **own == cause).map(|(id, _)| *id).collect();
        Some(Caption::new(Tone::Bad, self.why_down(&names, cause)))
    }

    /// The status lists the resources of a lost node as they were.
    fn is_on_lost_node(&self, part: &Primitive) -> bool {
        part.on.first().is_some_and(|node| self.is_lost(node))
    }

    /// Whether a resource ran on another node before the last outage.
    fn has_run_elsewhere(&self, part: &Primitive, node: &NodeName) -> bool {
        let id = ResourceId::new(part.id.without_instance());
        let outage = self.session.actions().stopwatch().latest().and_then(|outage| outage.down.get(&id));
        outage.is_some_and(|outage| !outage.ran_on.contains(node))
    }

    /// The step that the cluster has just finished. The status shows nothing under way until the next one begins.
    fn last_step(&self, service: &Item) -> Option<String> {
        let (id, now) = (service.id(), self.shown_at());
        let mark = self.session.actions().stopwatch().latest()?.marks.iter().rfind(|mark| mark.at <= now)?;
        if now.since(mark.at) > LONGEST_PAUSE {
            return None;
        }
        let state = self.cluster().state();
        let mut nodes = state.nodes.iter().map(|row| &row.name);
        let host = nodes.find(|node| !self.is_lost(node) && super::presence(service, node).is_some());
        let mut parts = state.status.iter().flat_map(|status| status.primitives());
        Some(match (mark.phase, host) {
            // A fencing can reset another machine, so only silence shows that it has worked.
            (OutagePhase::Fenced, _) if self.cluster().is_silent(&NodeName::new(&mark.of), now) => {
                format!("{} is switched off, and can no longer write", mark.of)
            }
            (OutagePhase::Fenced, _) => format!("The cluster has fenced {}", mark.of),
            (OutagePhase::Stopped, Some(node)) => format!("Stopping {id} on {node}"),
            (OutagePhase::Stopped, None) => format!("{id} has stopped"),
            (OutagePhase::Started, Some(node)) => format!("Starting {id} on {node}"),
            (OutagePhase::Promoted | OutagePhase::Started, _) => {
                let part = parts.find(|part| {
                    part.role == Role::Promoted && mark.of == part.id.without_instance() && !self.is_on_lost_node(part)
                });
                match part.and_then(|part| part.on.first()) {
                    Some(node) => format!("The data is ready on {node}"),
                    None => format!("{id} has not started yet"),
                }
            }
            _ => return None,
        })
    }

    fn client_caption(&self) -> Option<Caption> {
        self.session.client()?.requests.running_pause(self.shown_at())?;
        Some(Caption::new(Tone::Bad, "The client gets no answer"))
    }

    fn data_caption(&self) -> Option<Caption> {
        let replicas = &self.cluster().state().replicas;
        if let Some(split) = replicas.iter().find(|replica| replica.split().is_some()) {
            return Some(Caption::new(Tone::Bad, format!("The copies of {} are no longer kept equal", split.name)));
        }
        let resync = replicas.iter().flat_map(ReplicaSet::resyncs).find(|resync| !resync.verify)?;
        Some(Caption::new(Tone::Accent, format!("{} catches up on the data that it missed", resync.target)))
    }

    /// Where the service runs, and what is not as it should be.
    fn calm_caption(&self) -> Caption {
        let state = self.cluster().state();
        let Some(service) = self.staged_service() else {
            return Caption::new(Tone::Warn, "The cluster has no service");
        };
        let id = service.id();
        let mut nodes: Vec<&NodeName> = state.nodes.iter().map(|row| &row.name).collect();
        nodes.retain(|node| super::presence(service, node).is_some());
        let runs =
            if nodes.is_empty() { format!("{id} is not running") } else { format!("{id} runs on {}", list(&nodes)) };
        let away: Vec<_> = state.nodes.iter().filter(|row| !row.state.is_up()).map(|row| &row.name).collect();
        let mut failures = state.status.iter().flat_map(|status| &status.failures);
        let rest = if !away.is_empty() {
            format!(", without {}", list(&away))
        } else if state.links.iter().any(|link| link.state() == Some(&LinkState::Disconnected)) {
            ", although a network link is down".to_owned()
        } else if !nodes.is_empty() && failures.any(|failure| service.primitives().any(|part| failure.is_of(&part.id)))
        {
            " after a failure".to_owned()
        } else if self.cluster().verdict() != Verdict::Healthy {
            ", but the cluster needs attention".to_owned()
        } else {
            String::new()
        };
        Caption::new(if rest.is_empty() && !nodes.is_empty() { Tone::Good } else { Tone::Warn }, runs + &rest)
    }
}
