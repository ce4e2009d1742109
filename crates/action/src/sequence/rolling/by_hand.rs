//! Rolling maintenance: for each node standby, idle, your work, online, healthy again. A state machine without I/O. Each change
//! is a normal action with plan, preview and confirmation.
//!
//! It only selects the next step: it does not matter who ran a standby, or ended it.

use super::request::RollingRequest as Request;
use super::standby;
use crate::action::intent::Intent;
use crate::forecast::whatif::Answer;
use crate::model::claim::Verdict;
use crate::model::{Item, NodeName, NodeState};
use crate::situation::gaps::{ClusterGaps, SlowAnswer};
use crate::situation::{Situation, Switch};

/// A node of the sequence.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RollingNode {
    /// The node.
    pub node: NodeName,
    /// Its progress.
    pub state: RollingNodeState,
    /// Why it was skipped; else empty.
    pub why: String,
}

/// The progress of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RollingNodeState {
    /// Not started.
    Waiting,
    /// The current node.
    Now,
    /// Done.
    Done,
    /// Skipped.
    Skipped,
}

/// The phase of the current node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RollingPhase {
    /// The cluster is asked whether the node is safe to reboot.
    Checking,
    /// Not safe, or unknown. The answer has the reasons.
    Held(Box<Answer>),
    /// Safe. The operator must continue.
    Ready(Box<Answer>),
    /// The standby is being planned, confirmed and run.
    Leaving,
    /// The node is in standby and idle: time for the operator's work.
    Work,
    /// The end of the standby is being planned, confirmed and run.
    Returning,
    /// The node is back, but not healthy yet; the missing states.
    Settling(Vec<String>),
    /// All nodes are done.
    Done,
    /// The sequence was cancelled; the node that is still in standby, if any.
    Aborted(Option<NodeName>),
}

/// Rolling maintenance.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Rolling {
    stops: Vec<RollingNode>,
    phase: RollingPhase,
    /// Whether the check of the current node was requested.
    check_requested: bool,
}

impl Rolling {
    /// The marked full members, or all of them if nothing is marked, in the order of their turns.
    pub fn new(situation: Situation<'_>, marked: &[NodeName]) -> Self {
        let stops = in_turn(situation, marked).into_iter();
        let stops =
            stops.map(|node| RollingNode { node, state: RollingNodeState::Waiting, why: String::new() }).collect();
        let mut rolling = Self { stops, phase: RollingPhase::Checking, check_requested: false };
        rolling.next_stop();
        rolling
    }

    /// The nodes in order.
    pub fn stops(&self) -> &[RollingNode] {
        &self.stops
    }

    /// The phase of the current node.
    pub fn phase(&self) -> &RollingPhase {
        &self.phase
    }

    /// The current node.
    pub fn node(&self) -> Option<&NodeName> {
        self.stops.iter().find(|stop| stop.state == RollingNodeState::Now).map(|stop| &stop.node)
    }

    /// Whether the sequence is finished.
    pub fn is_over(&self) -> bool {
        matches!(self.phase, RollingPhase::Done | RollingPhase::Aborted(None))
    }

    /// Whether no node was put in standby or skipped yet.
    pub fn is_untouched(&self) -> bool {
        matches!(self.phase, RollingPhase::Checking | RollingPhase::Held(_) | RollingPhase::Ready(_))
            && self.stops.iter().all(|stop| matches!(stop.state, RollingNodeState::Waiting | RollingNodeState::Now))
    }

    /// The node that stays in standby if the sequence ends now.
    pub fn in_standby(&self, situation: Situation<'_>) -> Option<&NodeName> {
        let node = if let RollingPhase::Aborted(left) = &self.phase { left.as_ref() } else { self.node() };
        node.filter(|node| standby(situation, node) == Some(true))
    }

    /// Ends the current node; `why` it was skipped, else empty.
    fn mark(&mut self, state: RollingNodeState, why: String) {
        if let Some(stop) = self.stops.iter_mut().find(|stop| stop.state == RollingNodeState::Now) {
            (stop.state, stop.why) = (state, why);
        }
    }

    fn next_stop(&mut self) {
        self.check_requested = false;
        self.phase = match self.stops.iter_mut().find(|stop| stop.state == RollingNodeState::Waiting) {
            Some(stop) => {
                stop.state = RollingNodeState::Now;
                RollingPhase::Checking
            }
            None => RollingPhase::Done,
        };
    }

    fn check_again(&mut self) {
        self.phase = RollingPhase::Checking;
        self.check_requested = false;
    }

    /// Continues after an update of the model. `acting`: an action is running, or waits for its confirmation.
    pub fn advance(&mut self, situation: Situation<'_>, acting: bool) -> Request {
        let Some(node) = self.node().cloned() else {
            if let RollingPhase::Aborted(Some(left)) = &self.phase
                && situation.is_fresh()
                && standby(situation, left) == Some(false)
            {
                self.phase = RollingPhase::Aborted(None);
            }
            return Request::Nothing;
        };
        let standby = standby(situation, &node).filter(|_| situation.is_fresh());
        match self.phase {
            // Standby counts, whoever set it.
            RollingPhase::Checking | RollingPhase::Held(_) | RollingPhase::Ready(_) if standby == Some(true) => {
                self.phase = RollingPhase::Leaving;
                return self.advance(situation, acting);
            }
            RollingPhase::Checking if !self.check_requested => {
                self.check_requested = true;
                return Request::Check(node);
            }
            RollingPhase::Leaving if standby == Some(true) && situation.is_idle(&node) => {
                self.phase = RollingPhase::Work;
            }
            // The action was refused or cancelled, or it failed.
            RollingPhase::Leaving if !acting && standby == Some(false) => {
                self.check_again();
                return self.advance(situation, acting);
            }
            RollingPhase::Work | RollingPhase::Returning if standby == Some(false) => {
                self.phase = RollingPhase::Settling(Vec::new());
                return self.advance(situation, acting);
            }
            RollingPhase::Returning if !acting => self.phase = RollingPhase::Work,
            RollingPhase::Settling(_) => {
                let missing = missing(situation, &node);
                if missing.is_empty() {
                    self.mark(RollingNodeState::Done, String::new());
                    self.next_stop();
                    return self.advance(situation, acting);
                }
                self.phase = RollingPhase::Settling(missing);
            }
            _ => {}
        }
        Request::Nothing
    }

    /// Takes the answer whether the current node is safe to reboot.
    pub fn answered(&mut self, answer: Answer) {
        if self.phase != RollingPhase::Checking
            || !self.check_requested
            || self.node().is_none_or(|node| !answer.question.lost().contains(node))
        {
            return;
        }
        let answer = Box::new(answer);
        self.phase =
            if answer.outlook <= Verdict::Degraded { RollingPhase::Ready(answer) } else { RollingPhase::Held(answer) };
    }

    /// Continues, on request of the operator.
    pub fn next_step(&mut self, situation: Situation<'_>) -> Request {
        let node = self.node().cloned();
        match (&self.phase, node) {
            (RollingPhase::Held(_), Some(_)) => {
                self.check_again();
                self.advance(situation, false)
            }
            (RollingPhase::Ready(_), Some(node)) => {
                self.phase = RollingPhase::Leaving;
                Request::Do(Intent::Standby(vec![node], Switch::On))
            }
            (RollingPhase::Work, Some(node)) => match situation.state(&node) {
                Some(NodeState::Standby | NodeState::StandbyOnFail) if situation.is_fresh() => {
                    self.phase = RollingPhase::Returning;
                    Request::Do(Intent::Standby(vec![node], Switch::Off))
                }
                _ if !situation.is_fresh() => {
                    Request::Refuse("no current Pacemaker status: wait until a node reports".to_owned())
                }
                Some(state) => {
                    Request::Refuse(format!("{node} is {}: wait until it is back in the cluster", state.word()))
                }
                None => Request::Refuse(format!("no such node: {node}")),
            },
            (RollingPhase::Aborted(Some(left)), _) => Request::Do(Intent::Standby(vec![left.clone()], Switch::Off)),
            (RollingPhase::Checking, _) => Request::Refuse("check still running".to_owned()),
            (RollingPhase::Settling(_), _) => {
                Request::Refuse("continues automatically once the node is healthy again".to_owned())
            }
            _ => Request::Nothing,
        }
    }

    /// Skips the current node, if it is not in standby yet.
    pub fn skip_node(&mut self, situation: Situation<'_>) -> Request {
        match self.phase {
            RollingPhase::Checking | RollingPhase::Held(_) | RollingPhase::Ready(_) => {
                let reason = if let RollingPhase::Held(answer) = &self.phase { answer.reasons.first() } else { None };
                let why = reason.map_or_else(|| "by the operator".to_owned(), |reason| reason.description.clone());
                self.mark(RollingNodeState::Skipped, why);
                self.next_stop();
                self.advance(situation, false)
            }
            RollingPhase::Done | RollingPhase::Aborted(_) => Request::Nothing,
            _ => Request::Refuse("already in standby: end standby first, or stop".to_owned()),
        }
    }

    /// Cancels the sequence. A node that is still in standby is reported. `acting`: an action is running.
    pub fn cancel(&mut self, situation: Situation<'_>, acting: bool) -> Request {
        if matches!(self.phase, RollingPhase::Done | RollingPhase::Aborted(_)) {
            return Request::Nothing;
        }
        if acting && matches!(self.phase, RollingPhase::Leaving | RollingPhase::Returning) {
            return Request::Refuse("an action is still running: stop it first".to_owned());
        }
        let left = self.in_standby(situation).cloned();
        self.mark(RollingNodeState::Skipped, "rolling maintenance stopped".to_owned());
        self.phase = RollingPhase::Aborted(left);
        Request::Nothing
    }
}

/// What is missing until a node has taken its place again. The operator judges the rest of the cluster.
fn missing(situation: Situation<'_>, node: &NodeName) -> Vec<String> {
    let mut gaps = ClusterGaps::of(situation);
    gaps.slow.take_if(|slow| *slow == SlowAnswer::Failover);
    gaps.judge(|gap| !gap.keeps_out(node)).err().map_or_default(|missing| missing.texts())
}

/// The marked full members, or all of them. Passive nodes go first, so that a service moves only once, and to a node that is done.
/// Among equals the DC is last, so that it changes only once.
pub fn in_turn(situation: Situation<'_>, marked: &[NodeName]) -> Vec<NodeName> {
    let dc = situation.status().and_then(|status| status.dc.name());
    let roots = situation.status().into_iter().flat_map(|status| &status.resources);
    let serving = |root: &Item| root.service_parts().first().map(|part| part.serving_nodes(&[].into()));
    let active: Vec<NodeName> = roots.filter_map(serving).filter(|nodes| nodes.len() == 1).flatten().collect();
    let is_wanted = |node: &&NodeName| situation.is_member(node) && (marked.is_empty() || marked.contains(node));
    let mut nodes: Vec<NodeName> = situation.nodes().into_iter().filter(is_wanted).cloned().collect();
    nodes.sort_by_key(|node| (active.iter().filter(|own| *own == node).count(), Some(node) == dc, node.clone()));
    nodes
}
